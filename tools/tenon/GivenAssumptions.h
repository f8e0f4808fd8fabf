//===- GivenAssumptions.h - The automata of --assumption ------------------===//

#ifndef TENON_TOOLS_TENON_GIVENASSUMPTIONS_H
#define TENON_TOOLS_TENON_GIVENASSUMPTIONS_H

#include "Session.h"

namespace tenon::driver {

/// In a file with the assumptions of several goals, the names of those for this one begin with the result.
std::string assumptionPrefixOf(const Question &question);

/// Reads the assumptions for a question. One goes to the question, and those for single sides go to `how`, which gets
/// the rule for simulation if the file is from that. Anything but success has been reported.
ExitCode readAssumptions(Session &session, const Model &model, Question &question, VerifyOptions &how);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENASSUMPTIONS_H
