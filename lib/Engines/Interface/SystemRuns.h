//===- SystemRuns.h - The runs of a system, as an interface sees them -----===//
//
// An interface that is safe for a thread forbids each run of the real system in which that thread or its property
// fails. These functions write the surveyed runs as a transition system with ERROR for those failures, so that
// findWronglyAllowed() can test this. The test does not depend on how the interface was found. A run ends before an
// access that the prefixes leave out, because the interface claims nothing about that. The time is linear in the
// survey.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H
#define TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H

#include "OtherThreads.h"

namespace tenon {

/// Whether the monitor or one of these components fails in a surveyed run.
bool failsInSystem(const SystemSurvey &survey, const llvm::BitVector &isOwn);

/// The runs over the visible letters of a thread.
LtsRef runsOverLetters(const SystemSurvey &survey, const ThreadAmongOthers &thread,
                       llvm::ArrayRef<std::string> prefixes, llvm::ArrayRef<LabelId> letters);

/// For each name that a system gives to an action or channel of a thread, the name in its definition by itself.
using NamesAlone = std::map<LabelId, LabelId>;

/// Gives the letter whose condition these values of a channel or access meet, or else tau.
using LetterByCondition = std::function<LabelId(LabelPath name, llvm::ArrayRef<Rational> values)>;

/// The runs over the alphabet of an interface of the thread's definition. That sees the thread's own actions too, and
/// takes a step with several accesses as a row of them. `byCondition` is empty if no letter has a condition.
LtsRef runsOverAccesses(const SystemSurvey &survey, const ThreadAmongOthers &thread,
                        llvm::ArrayRef<std::string> prefixes, const NamesAlone &names, const Alphabet &alphabet,
                        const LetterByCondition &byCondition);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SYSTEMRUNS_H
