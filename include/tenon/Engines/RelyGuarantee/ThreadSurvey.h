//===- tenon/Engines/RelyGuarantee/ThreadSurvey.h - One thread's behavior -===//
//
// A thread that does nothing satisfies any guarantee. So a repair needs to know what the thread does, not just the
// verdict on its contract.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_RELYGUARANTEE_THREADSURVEY_H
#define TENON_ENGINES_RELYGUARANTEE_THREADSURVEY_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Lower/Lower.h"

#include <map>
#include <set>

namespace tenon {

/// Identifies one instance of a definition with contracts. It stays valid across edited versions of a model that share
/// a label table.
struct ThreadInstance {
  std::string definition;
  std::vector<std::string> contractTitles; ///< The titles of the contracts, as findContract() takes them.
  std::vector<Value> arguments;
  /// The initial shared values and arguments of a spawned thread. Other variables start as declared.
  std::map<std::string, DataValue> startValues = {};
};

/// A useful effect of a thread, which a repair should preserve.
struct ThreadEffect {
  enum class Kind : uint8_t {
    Action,
    VariableChange, ///< A change of a shared variable other than a mutex, or of a variable that a clause reads.
    Assertion,
    End
  };
  Kind kind = Kind::End;
  std::string name = {};

  bool operator<(const ThreadEffect &other) const { return kind != other.kind ? kind < other.kind : name < other.name; }
};

/// A summary of a set of steps: the source text of their statements, and their effects.
struct ThreadSteps {
  std::set<std::string> statements;
  std::set<std::string> readVariables; ///< The shared variables that the steps read, except mutexes.
  std::set<ThreadEffect> effects;
  std::set<ThreadEffect> effectsOnCycles; ///< The effects that lie on a cycle of the steps.
};

struct ThreadSurvey {
  Verdict verdict = Verdict::Unknown;
  uint32_t stepsToViolation = 0;  ///< The number of the thread's own steps up to the violation of its contract.
  std::string violatingStatement; ///< The statement that violates the contract.
  std::vector<std::string>
      mutexesInClauses; ///< The mutexes, other than array elements, that the thread's clauses read.

  // The remaining members describe the runs that satisfy the contract.
  ThreadSteps stepsInCode;                   ///< All steps in the code, reachable or not.
  ThreadSteps reachableSteps;                ///< The steps that some run takes.
  std::set<std::string> violatingStatements; ///< The statements that can violate the contract at the end of a run that
                                             ///< has satisfied it so far.
  std::set<std::string>
      blockingStatements; ///< The statements at which the thread can block forever under its assumptions.
  bool canLoseAllEffects =
      false; ///< True if the thread can reach a state from which no run leads to a ThreadEffect or a violation.
  bool canEndHoldingMutex = false; ///< True if the thread can end while holding a mutex.
  /// The number of distinct (before, after) pairs of shared values in steps that change them, as a decimal string.
  std::string sharedChangeCount;
};

/// Checks a thread in any environment that its assumptions allow, and summarizes its runs. If the thread violates its
/// contract, the summary is computed only with `despiteFault`. Takes one forward and one backward BDD search of one
/// premise. The verdict is unknown if the budget runs out, the model has an error, or the engine does not apply.
ThreadSurvey surveyThread(const ThreadInstance &thread, bool despiteFault, Lowering &lowering, const Budget &budget);

/// Returns the argument lists with which the systems of a model spawn a definition.
std::vector<std::vector<Value>> spawnedArgumentsOf(llvm::StringRef definition, const Model &model);

} // namespace tenon

#endif // TENON_ENGINES_RELYGUARANTEE_THREADSURVEY_H
