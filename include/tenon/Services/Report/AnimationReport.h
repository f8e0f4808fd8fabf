//===- tenon/Services/Report/AnimationReport.h - JSON output of an animation -===//

#ifndef TENON_SERVICES_REPORT_ANIMATIONREPORT_H
#define TENON_SERVICES_REPORT_ANIMATIONREPORT_H

#include "tenon/Check/Runs/Animation.h"
#include "tenon/Services/Report/Report.h"

namespace tenon {

/// The response to one command of `tenon animate`, the interactive simulator.
struct AnimationReply {
  std::string system;
  std::optional<std::string> command = {};      ///< The command. Not set in the reply that shows the initial state.
  std::optional<std::string> errorMessage = {}; ///< Why the command was rejected, or carried out only in part.
  std::vector<size_t> stepIndices = {}; ///< The trace indices of the steps that the command has taken or listed.
  std::vector<size_t> enabledMoveIndices =
      {};                ///< The indices in Animation::moves() of the moves that the user can choose next.
  std::string text = {}; ///< The reply as the text interface would print it.
  std::vector<PlacedDiagnostic> diagnostics = {}; ///< The diagnostics that no earlier reply has included.
};

/// Writes the object `animation` of docs/schema.json on one line, with the animation's current state.
void writeJson(const AnimationReply &reply, const Animation &animation, Lowering &lowering, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_ANIMATIONREPORT_H
