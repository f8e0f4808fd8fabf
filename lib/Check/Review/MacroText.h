//===- MacroText.h - Macros that C would read differently -----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_MACROTEXT_H
#define TENON_LIB_CHECK_REVIEW_MACROTEXT_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// A `#define` is a constant or a function, while C puts its text in place. This remarks on the first use of each at
/// which the operators of that text would group differently, or an argument would take its steps more than once.
void remarkOnMacroText(Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_MACROTEXT_H
