//===- tenon/Check/Certify/Obstacles.h - Why a check has no result --------===//

#ifndef TENON_CHECK_CERTIFY_OBSTACLES_H
#define TENON_CHECK_CERTIFY_OBSTACLES_H

#include "tenon/Check/Certify/Certify.h"

namespace tenon {

struct FormulaCertificate {
  std::optional<bool> result;
  /// The unsupported feature that prevented a result. Empty if the cause was the system's size or the budget.
  llvm::StringRef obstacle = {};
};

/// Like certifyFormula() and certifyViolation(), but the result also names an unsupported feature that prevented the
/// check.
FormulaCertificate certificateOfFormula(const Network &network, const FormulaQuestion &question, const Budget &budget);
FormulaCertificate certificateOfViolation(const Network &network, const FormulaQuestion &question, const Lasso &run,
                                          const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_OBSTACLES_H
