//===- QuestionChanges.h - What a fix may not change ----------------------===//
//
// A fix may change the program, but not the *question*, that is, the specification and the environment. The question
// consists of the goals and assertions, the constants, bounds and initial conditions, the fairness and `idle` keywords,
// `given` and library code, crashes, channel faults, and `any` values.
//
// These parts are compared syntactically. Some correct fixes change them too, so each change comes with edits that undo
// it, and QuestionJudge.h checks whether the fix still works without it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONCHANGES_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONCHANGES_H

#include "CodeItems.h"

namespace tenon {

class GhostCode;

/// One difference in the specification or the environment between two versions of a model.
struct QuestionChange {
  enum class Effect {
    DifferentQuestion, ///< The change alters a goal or an assertion, and is rejected whether or not the fix needs it.
    EasierQuestion,    ///< The change restricts the environment or weakens the specification, so a fix must not rely on
                       ///< it.
    Permitted,         ///< A fix may rely on the change, as on a larger buffer.
  };
  Effect effect;
  std::string description;                ///< A description, such as "it changes Disk, which is given".
  std::vector<SourceEdit> undoEdits = {}; ///< Edits of the new text that undo the change. Empty if it cannot be undone.
  /// True if the change is objectionable only when the faulty model has a passing run. Without one, the changed code
  /// may itself be the bug.
  bool mattersOnlyIfRunsPass = false;
};

/// Returns the changes to the specification and the environment between two versions. `ghosts` belongs to the old
/// version, and `system` is the one under repair. Removing `expect violated` from a goal does not count as a change.
std::vector<QuestionChange> changesOfQuestion(const CodeAlignment &versions, const GhostCode &ghosts,
                                              llvm::StringRef system);

/// Returns the words that occur in the goals, and in the definitions that specify what has to hold.
llvm::StringSet<> tokensOfGoals(const LoadedModel &loaded, llvm::StringRef system);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONCHANGES_H
