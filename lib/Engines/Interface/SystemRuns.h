//===- SystemRuns.h - The runs of a system over an interface's alphabet ---===//
//
// A safe interface of a thread forbids every run of the real system in which that thread or its property fails. These
// functions turn the surveyed runs into a transition system with ERROR for those failures, so that findWronglyAllowed()
// can test this, however the interface was found. A run ends before an access that the prefixes leave out, because the
// interface claims nothing about it. They take time linear in the size of the survey.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H
#define TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H

#include "OtherThreads.h"

namespace tenon {

/// Returns true if the monitor or one of the components in `isOwn` fails in a surveyed run.
bool failsInSystem(const SystemSurvey &survey, const llvm::BitVector &isOwn);

/// Returns the surveyed runs over the visible letters of a thread.
LtsRef runsOverLetters(const SystemSurvey &survey, const ThreadWithEnvironment &thread,
                       llvm::ArrayRef<std::string> prefixes, llvm::ArrayRef<LabelId> letters);

/// Maps the system's name of each action or channel of a thread to its name in the isolated definition.
using IsolatedNames = std::map<LabelId, LabelId>;

/// A callback that returns the letter whose condition these values of a channel or access satisfy, or tau if none does.
using LetterByCondition = std::function<LabelId(LabelPath name, llvm::ArrayRef<Rational> values)>;

/// Returns the surveyed runs over the alphabet of an interface of the thread's definition. Such an interface also sees
/// the thread's own actions, and sees a step with several accesses as a sequence of them. `letterByCondition` is empty
/// if no letter has a condition.
LtsRef runsOverAccesses(const SystemSurvey &survey, const ThreadWithEnvironment &thread,
                        llvm::ArrayRef<std::string> prefixes, const IsolatedNames &names, const Alphabet &alphabet,
                        const LetterByCondition &letterByCondition);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H
