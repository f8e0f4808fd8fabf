//===- OptionUses.h - What shared options mean in each command ------------===//
//
// Commands accept more options than they use, as they did in earlier releases. Their help shows only the options and
// values that have an effect, with their own defaults.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TOOLS_TENON_OPTIONUSES_H
#define TENON_TOOLS_TENON_OPTIONUSES_H

#include "tenon/Support/CommandManual.h"

namespace tenon::driver {

/// Returns where a command differs from the declarations in Options.cpp.
std::vector<OptionUse> optionUsesOf(llvm::StringRef command);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONUSES_H
