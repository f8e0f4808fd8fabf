//===- QuestionChanges.h - What a fix may not change ----------------------===//
//
// A fix may change the program, but not the question. That consists of the goals and assertions, the constants, bounds
// and initial conditions, the marks for fairness and idleness, what is `given` or comes from the library, crashes, the
// faults of channels, and arbitrary values.
//
// These are compared in the text. Some real fixes change them too, so each change comes with the edits that undo it,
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
    Other,  ///< The question is another one, whatever the fix needs.
    Easier, ///< It makes the environment kinder or the question smaller, so a fix must not rest on it.
    Fair,   ///< A fix may rest on it, as on a larger buffer.
  };
  Effect effect;
  std::string sentence;              ///< `it changes Disk, which is given`
  std::vector<SourceEdit> undo = {}; ///< They edit the new text. There are none if it cannot be undone.
  bool needsPassingRun = false;      ///< If no run passes, the fault may lie in what has changed.
};

/// Compares the questions. The `ghosts` are those of the old version. It is no change if a goal that
/// expected a violation no longer does. The `system` is the one under repair.
std::vector<QuestionChange> changesOfQuestion(const CodeAlignment &versions, const GhostCode &ghosts,
                                              llvm::StringRef system);

/// The words of the goals, and of the definitions that say what has to hold.
llvm::StringSet<> wordsOfGoals(const LoadedModel &loaded, llvm::StringRef system);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONCHANGES_H
