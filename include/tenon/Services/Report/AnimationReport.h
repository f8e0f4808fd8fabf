//===- tenon/Services/Report/AnimationReport.h - An animation for programs -===//

#ifndef TENON_SERVICES_REPORT_ANIMATIONREPORT_H
#define TENON_SERVICES_REPORT_ANIMATIONREPORT_H

#include "tenon/Check/Runs/Animation.h"
#include "tenon/Services/Report/Report.h"

namespace tenon {

/// What one command has done to an animation.
struct AnimationReply {
  std::string system;
  std::optional<std::string> command = {}; ///< The reply that tells the initial state has none.
  std::optional<std::string> refusal = {}; ///< Why the command was not carried out, or only in part.
  std::vector<size_t> steps = {};          ///< The indices in the trace of the steps that it has taken or listed.
  std::vector<size_t> moves = {};          ///< The indices of the moves that are offered now.
  std::string text = {};                   ///< What a person would have been told.
  std::vector<PlacedDiagnostic> diagnostics = {}; ///< Those that no earlier reply has had.
};

/// Writes the object `animation` of docs/schema.json as one line, with the state that the animation is in.
void writeJson(const AnimationReply &reply, const Animation &animation, Lowering &lowering, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_ANIMATIONREPORT_H
