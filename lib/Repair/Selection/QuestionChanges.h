//===- QuestionChanges.h - What a fix may not change ----------------------===//
//
// A fix may change the program, but not the question. The question consists of the goals and assertions, the constants,
// bounds and initial conditions, the marks for fairness and idleness, what is `given` or comes from the library,
// crashes, the faults of channels, and arbitrary values.
//
// These are compared syntactically. Some real fixes change them too, so each change comes with the edits that undo it,
// and QuestionJudge.h finds out whether the fix needs it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONCHANGES_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONCHANGES_H

#include "CodeItems.h"

namespace tenon {

class GhostCode;

/// One difference between the questions that two versions of a model ask.
struct QuestionChange {
  enum class Effect {
    Other,  ///< The change makes it a different question, whether or not the fix needs it.
    Easier, ///< The change restricts the environment or weakens the question, so a fix must not rely on it.
    Fair,   ///< A fix may rely on the change, such as a larger buffer.
  };
  Effect effect;
  std::string sentence;              ///< A description, such as "it changes Disk, which is given".
  std::vector<SourceEdit> undo = {}; ///< Edits of the new text that undo the change. Empty if it cannot be undone.
  /// True if the change is objectionable only when some run passes. Otherwise the fault may lie in what has changed.
  bool needsPassingRun = false;
};

/// Returns the changes between the questions of two versions. `ghosts` belongs to the old version, and `system` is the
/// one under repair. A goal that stops expecting a violation is no change.
std::vector<QuestionChange> changesOfQuestion(const CodeAlignment &versions, const GhostCode &ghosts,
                                              llvm::StringRef system);

/// Returns the words that occur in the goals, and in the definitions that specify what has to hold.
llvm::StringSet<> tokensOfGoals(const LoadedModel &loaded, llvm::StringRef system);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONCHANGES_H
