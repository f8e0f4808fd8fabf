//===- tenon/Front/Sema/Overrides.h - What -D would change ----------------===//

#ifndef TENON_FRONT_SEMA_OVERRIDES_H
#define TENON_FRONT_SEMA_OVERRIDES_H

#include "llvm/ADT/StringRef.h"

namespace tenon {

class Model;

/// Returns true if overriding a constant with its current value (-D) would leave the model unchanged. That is not
/// certain if a parameter has the same name, because -D also sets the parameter's default.
bool isSameValueOverrideHarmless(const Model &model, llvm::StringRef constant);

} // namespace tenon

#endif // TENON_FRONT_SEMA_OVERRIDES_H
