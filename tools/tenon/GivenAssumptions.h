//===- GivenAssumptions.h - Reading the automata of --assumption ----------===//

#ifndef TENON_TOOLS_TENON_GIVENASSUMPTIONS_H
#define TENON_TOOLS_TENON_GIVENASSUMPTIONS_H

#include "Session.h"

namespace tenon::driver {

/// Returns the prefix, such as `Channel_Order_`, that marks the assumptions for this question in a file that has the
/// assumptions of several goals.
std::string assumptionPrefixOf(const Question &question);

/// Reads the assumptions for a question. A single assumption is stored in `question`, and assumptions for the
/// individual sides of a proof rule in `how`. If the file holds an assumption for the simulation rule and --method is
/// not given, selects that rule in `how`. Prints any error itself.
ExitCode readAssumptions(Session &session, const Model &model, Question &question, VerifyOptions &how);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_GIVENASSUMPTIONS_H
