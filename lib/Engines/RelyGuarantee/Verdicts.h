//===- Verdicts.h - Premises as evidence ----------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VERDICTS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VERDICTS_H

#include "Premise.h"

#include "tenon/Check/Goals/Evidence.h"

namespace tenon::rely {

/// Returns the evidence of a checked premise and its parts, or nullopt if a run does not replay. The verdict is
/// Violated only if the premise has contracts and no parts, so that its run is real.
std::optional<RuleEvidence> evidenceOf(const Premise &premise);

/// Explains why a contract holds only vacuously, or returns an empty string.
std::string whyVacuous(const Premise &premise);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VERDICTS_H
