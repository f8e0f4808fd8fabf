//===- Verdicts.h - Turns checked premises into verdicts and reports ------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VERDICTS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VERDICTS_H

#include "Premise.h"

#include "tenon/Check/Goals/Evidence.h"

namespace tenon::rely {

/// Returns the evidence of a checked premise and its parts, or nullopt if a counterexample does not replay. The verdict
/// is Violated only if the premise checks contracts and has replaced no part by a contract, since only then is its
/// counterexample real.
std::optional<AssumeGuaranteeEvidence> evidenceOf(const Premise &premise);

/// Explains why a contract holds only vacuously, or returns an empty string.
std::string whyVacuous(const Premise &premise);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VERDICTS_H
