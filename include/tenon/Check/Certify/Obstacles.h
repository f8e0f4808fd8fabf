//===- tenon/Check/Certify/Obstacles.h - Why a check has no result --------===//

#ifndef TENON_CHECK_CERTIFY_OBSTACLES_H
#define TENON_CHECK_CERTIFY_OBSTACLES_H

#include "tenon/Check/Certify/Certify.h"

namespace tenon {

struct FormulaCertificate {
  std::optional<bool> result;
  /// What the independent check cannot do, if that is why there is no result. Otherwise a size or the budget is.
  llvm::StringRef obstacle = {};
};

/// The results of certifyFormula() and certifyViolation(), each with its obstacle.
FormulaCertificate certificateOfFormula(const Network &network, const FormulaQuestion &question, const Budget &budget);
FormulaCertificate certificateOfViolation(const Network &network, const FormulaQuestion &question, const Lasso &run,
                                          const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_OBSTACLES_H
