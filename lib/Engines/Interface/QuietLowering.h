//===- QuietLowering.h - Lowering without diagnostics ---------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_QUIETLOWERING_H
#define TENON_LIB_ENGINES_INTERFACE_QUIETLOWERING_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// A lowering for an attempt that the user has not asked for. It reports nothing, and can have limits of its own.
struct QuietLowering {
  explicit QuietLowering(Lowering &outer)
      : discardedDiagnostics(outer.theDiagnostics().sourceManager()),
        lowering(outer.theModel(), discardedDiagnostics, limits, outer.language()) {
    limits.inherit(outer.theBudget());
  }

  Budget limits;
  DiagnosticEngine discardedDiagnostics;
  Lowering lowering;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_QUIETLOWERING_H
