//===- Diagnosis.h - Why a premise fails ----------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_DIAGNOSIS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_DIAGNOSIS_H

#include "Premise.h"

namespace tenon::rely {

/// The cause of a premise's failure, found in the last step of its counterexample.
struct Diagnosis {
  enum class Kind {
    Error,               ///< A program reaches ERROR.
    UnlockOfUnheldMutex, ///< A program frees a mutex that it does not hold.
    Guarantee,           ///< The checked definition violates its guarantee `name`.
    Assumption,          ///< The assumption `name` of the instance `assumingPart` is violated.
    Goal,
    UntrackedVariable, ///< The goal reads the local variable `name` of a thread whose contract constrains it too
                       ///< little.
  };
  Kind kind = Kind::Error;
  std::string name, assumingPart;
  const Goal *contract = nullptr; ///< The contract that has the clause.
  std::optional<ContractReport::UnmetAssumption> unmetAssumption;
  std::optional<Run> run; ///< The counterexample. It is missing only after an internal error.
};

/// Explains why a premise fails. The premise must have a counterexample.
Diagnosis diagnose(const Premise &premise);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_DIAGNOSIS_H
