//===- Diagnosis.h - Why a premise fails ----------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_DIAGNOSIS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_DIAGNOSIS_H

#include "Premise.h"

namespace tenon::rely {

/// What is wrong with the last step of a premise's path.
struct Diagnosis {
  enum class Kind {
    Error,      ///< A program reaches ERROR.
    Unlock,     ///< A program frees a mutex that it does not hold.
    Guarantee,  ///< The subject violates its clause `name`.
    Assumption, ///< The assumption `name` of the copy `assumingPart` is violated.
    Goal,
    UntrackedVariable, ///< The goal reads a copy's variable `name`, which the contracts constrain too little.
  };
  Kind kind = Kind::Error;
  std::string name, assumingPart;
  const Goal *contract = nullptr; ///< The contract that has the clause.
  std::optional<ContractReport::UnmetAssumption> unmetAssumption;
  std::optional<Run> run; ///< Missing only after an internal error.
};

/// Explains the fault of a premise, which must have one.
Diagnosis diagnose(const Premise &premise);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_DIAGNOSIS_H
