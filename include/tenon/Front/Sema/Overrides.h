//===- tenon/Front/Sema/Overrides.h - What -D would change ----------------===//

#ifndef TENON_FRONT_SEMA_OVERRIDES_H
#define TENON_FRONT_SEMA_OVERRIDES_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

class Model;

/// Whether -D with the value that a constant has would leave the model as it is. That is not certain if a parameter
/// has the same name, because -D also sets its default.
bool isSameWithOverride(const Model &model, llvm::StringRef constant);

} // namespace tenon

#endif // TENON_FRONT_SEMA_OVERRIDES_H
