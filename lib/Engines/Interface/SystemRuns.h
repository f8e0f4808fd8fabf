//===- SystemRuns.h - The runs of a system over an interface's alphabet ---===//
//
// A safe interface of a thread forbids every run of the real system in which that thread or its property fails. These
// functions turn the explored state graph (SystemSurvey) into a transition system with ERROR for those failures, so
// that findWronglyAllowed() can test this, however the interface was found. A run ends before an access that the user's
// `--alphabet` prefixes leave out, because the interface claims nothing about it. The time is linear in the graph's
// size.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H
#define TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H

#include "OtherThreads.h"

namespace tenon {

/// Returns true if the monitor or one of the components marked in the bit vector fails in a run that the survey has
/// explored.
bool failsInSystem(const SystemSurvey &survey, const llvm::BitVector &isOwn);

/// Returns the explored state graph of the system, labeled with the `letters` of a thread's interface.
LtsRef runsOverThreadAlphabet(const SystemSurvey &survey, const ThreadWithEnvironment &thread,
                              llvm::ArrayRef<std::string> prefixes, llvm::ArrayRef<LabelId> letters);

/// Maps the system's name of each action or channel of a thread to its name in the isolated definition.
using IsolatedLabelBySystemLabel = std::map<LabelId, LabelId>;

/// A callback for an interface whose labels have conditions on values, such as "`put` with a value above 0". Returns
/// the label for `name` whose condition the `values` satisfy, or tau if there is none.
using LetterByCondition = std::function<LabelId(LabelPath name, llvm::ArrayRef<Rational> values)>;

/// Returns the explored state graph of the system, labeled with the `alphabet` of an interface of the thread's isolated
/// definition. Such an interface also sees the thread's own actions, and sees a step with several accesses as a
/// sequence of them. `letterByCondition` is empty if no label has a condition on values.
LtsRef runsOverDefinitionAlphabet(const SystemSurvey &survey, const ThreadWithEnvironment &thread,
                                  llvm::ArrayRef<std::string> prefixes, const IsolatedLabelBySystemLabel &names,
                                  const Alphabet &alphabet, const LetterByCondition &letterByCondition);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H
