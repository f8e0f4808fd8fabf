//===- StepRunner.h - Successors by running compiled steps ------*- C++ -*-===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H

#include "SlowStatements.h"
#include "StepTable.h"

namespace tenon {

/// The successors that some rules produce in one state. Each *outcome* is a header word followed by the XOR of the
/// state and the successor. The header has the action in its low half, and PackedStep::bufferEagerComponents in its
/// high half.
struct StepOutcomes {
  const uint64_t *data = nullptr;
  uint32_t count = 0;
  uint32_t actionCount = 0; ///< The number of action numbers used: one for each step, even a disabled one.
};

/// Computes the XOR of two vectors. `result` may be `vector`.
inline void xorWords(const uint64_t *vector, const uint64_t *bits, size_t words, uint64_t *result) {
  // Compilers emit one vector instruction for each pair of words.
  for (size_t w = 1; w < words; w += 2) {
    uint64_t first = vector[w - 1] ^ bits[w - 1], second = vector[w] ^ bits[w];
    result[w - 1] = first;
    result[w] = second;
  }
  if (words % 2 != 0)
    result[words - 1] = vector[words - 1] ^ bits[words - 1];
}

/// Rules of one location that run together. Once they have run often, a StepRunner fuses adjacent rules into one
/// routine, and later translates that routine to machine code.
class RuleGroup {
public:
  explicit RuleGroup(llvm::ArrayRef<uint32_t> members) : rules(members) {}

  llvm::ArrayRef<uint32_t> rules;

private:
  friend class StepRunner;
  struct FusedPart {
    llvm::ArrayRef<uint32_t> rules;
    std::vector<const PackedStep *> steps = {};
    std::shared_ptr<PackedCode> code = {}; ///< The fused code. If it is null, the steps run one by one.
    uint32_t routine = 0;
    bool omitsFailures =
        false; ///< True if the routine lacks the steps to ERROR, and gives up in a state where one is enabled.
    /// If the steps have choices, the guard conjuncts that all of them share. They are tested once, before any value is
    /// tried.
    std::vector<PackedCode::CompiledTerm> commonGuards = {};
    llvm::SmallVector<PackedStep::Choice, 1> choices = {};
  };
  struct MonitorVariant {
    uint64_t runCount = 0;
    std::vector<FusedPart> parts;
  };
  std::vector<MonitorVariant>
      monitorVariants; ///< One variant for each location of the monitor if `dependsOnMonitor`, and otherwise only one.
  bool dependsOnMonitor = false;
};

/// Runs compiled steps on packed states. Each thread needs its own runner.
class StepRunner {
public:
  using StepSequence = llvm::SmallVector<const PackedStep *, 2>;

  StepRunner(StepTable &steps, bool records)
      : table(steps), machine(steps.layout), wordsPerState(steps.layout.words()), recordsSteps(records),
        stepCache(steps.rules.size()) {
    machine.isIncomplete = &steps.isIncomplete;
  }

  /// Returns the successors by these rules, each continued by the deterministic local steps that partial-order
  /// reduction merges into it. If `eager` is given, there are none unless its `eagerCondition` holds. Valid until the
  /// next call.
  StepOutcomes run(llvm::ArrayRef<uint32_t> rules, const StepTable::LocationRules *eager, const uint64_t *state);
  StepOutcomes run(RuleGroup &group, const StepTable::LocationRules *eager, const uint64_t *state, bool needsFootprint);
  /// Like run(), for the step from the artificial all-zero start state to the initial states.
  StepOutcomes runInitialStep(const uint64_t *zero);
  /// Returns the state bits that the last run() has read or written. A state that agrees in them has the same outcomes.
  llvm::ArrayRef<uint64_t> footprint() const { return machine.touchedBits; }
  /// Returns the work done since the last call.
  Work takeWork() {
    slowStatements.addTotalWork(machine.work);
    return std::exchange(machine.work, 0);
  }
  /// Returns the steps that led to a successor of the last run(), if the runner records steps.
  const StepSequence &stepsOfOutcome(size_t outcome) const { return recordedSteps[outcome]; }

  /// Returns the action number of a NamedStep that is like the action `plain`, but followed by these symmetries.
  Action actionWithSymmetries(Action plain, llvm::ArrayRef<uint32_t> symmetries);

  enum class Result { Disabled, Taken, Failed };

  Result takeStep(const PackedStep &step, const int64_t *inputs, const uint64_t *state, uint64_t *after);
  /// Returns true if a condition of a step holds.
  bool holds(const PackedStep &step, PackedCode::CompiledTerm condition, const int64_t *inputs, const uint64_t *state);
  /// Returns true if the guard of a step holds. The result is cached under the small index `slot`, and reused while the
  /// step and the state bits that the guard has read stay the same.
  bool guardHolds(const PackedStep &step, uint32_t slot, const uint64_t *state);
  /// Returns the steps of a rule, or nothing unless all its other components are at locations where they can take part.
  llvm::ArrayRef<PackedStep> stepsOf(uint32_t rule, const uint64_t *state);
  /// Combinations of values for a step's nondeterministic choices, one per row. Without choices, there is one empty
  /// row.
  struct ChoiceRows {
    std::vector<int64_t> values;
    uint64_t count = 0;

    llvm::ArrayRef<int64_t> row(const PackedStep &step, uint64_t number) const {
      return llvm::ArrayRef(values).slice(number * step.choices.size(), step.choices.size());
    }
  };
  /// Lists in ascending order the combinations of choice values with which PackedStep::inputGuard may hold.
  void listChoices(const PackedStep &step, const uint64_t *state, ChoiceRows &rows);
  /// Returns the scalars of all inputs of the step, valid until the next call: combination number `sending` of the
  /// values that the environment can send, in the order of CompiledSteps::runToFault(), followed by `chosenValues`.
  const int64_t *buildInputValues(const PackedStep &step, uint64_t sending, llvm::ArrayRef<int64_t> chosenValues);

private:
  /// A list of outcomes under construction. Unlike StepOutcomes, it holds each successor itself, and not an XOR.
  struct OutcomeList {
    size_t maxOutcomes; ///< Once there are this many outcomes, the remaining steps need not be tried.
    std::vector<uint64_t> data = {};
    std::vector<const PackedStep *> steps = {};
  };

  /// A step that receives values cannot be fused with others. Once it has run for long, each thread copies its code for
  /// JIT compilation.
  struct ThreadLocalCode {
    Work work = 0;
    std::unique_ptr<PackedCode> copy;
  };
  struct CachedGuard {
    struct MaskedWord {
      uint64_t mask, bits;
    };
    const PackedStep *step = nullptr;
    llvm::SmallVector<MaskedWord, 2> readBits;
    bool holds = false;
  };

  bool beginOutcomeList(const StepTable::LocationRules *eager, const uint64_t *state, OutcomeList &into);
  std::vector<RuleGroup::FusedPart> fuseRules(llvm::ArrayRef<uint32_t> rules, const uint64_t *state, bool onlyBundles);
  void compileFusedPart(RuleGroup::FusedPart &part, const uint64_t *state);
  /// Returns the same rules with a routine that includes the steps to ERROR. That routine is compiled on first use.
  const RuleGroup::FusedPart &partIncludingFailures(const RuleGroup::FusedPart &part, const uint64_t *state);
  bool runCommands(const RuleGroup::FusedPart &part, uint32_t action, OutcomeList &into);
  bool runCommandsWithChoices(const RuleGroup::FusedPart &part, uint32_t action, OutcomeList &into);
  llvm::ArrayRef<RuleGroup::FusedPart> fusedPartsOf(RuleGroup &group, const uint64_t *state);
  /// These overloads append outcomes to `into`. They number their steps from `action` on, and return the next free
  /// number.
  uint32_t collectOutcomes(llvm::ArrayRef<uint32_t> rules, uint32_t action, const uint64_t *state, OutcomeList &into);
  uint32_t collectOutcomes(const RuleGroup::FusedPart &part, uint32_t action, const uint64_t *state, OutcomeList &into);
  uint32_t collectAfterGivingUp(const RuleGroup::FusedPart &part, uint32_t action, const uint64_t *state,
                                OutcomeList &into);
  uint32_t collectOutcomes(RuleGroup &group, const uint64_t *state, OutcomeList &into);
  void collectOutcomes(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into);
  void collectWithInputs(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into);
  void listChoicesOfLoadedCode(llvm::ArrayRef<PackedStep::Choice> choices, size_t inputs, ChoiceRows &rows);
  bool hasFarTooManyPaths(PackedCode::CompiledTerm successor, int64_t &input);
  std::optional<llvm::SmallVector<int64_t>> listDecisionNumbers(PackedCode::CompiledTerm successor, int64_t &input);
  bool addChoiceRows(llvm::ArrayRef<PackedStep::Choice> choices, size_t settled, ChoiceRows &rows, uint64_t &tries);
  void addOutcome(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into);
  Result computeSuccessor(const PackedStep &step, const uint64_t *state, uint64_t *after);
  Action internNamedStep(const PackedStep &step, const uint64_t *state, const uint64_t *after);
  llvm::SMLoc statementOf(uint32_t rule) const { return table.rules[rule].transition->range.Start; }
  void handleStepsCutByBound(OutcomeList &outcomes);
  void recordChangedBits(StepOutcomes outcomes);
  void takeLocalEagerSteps(uint32_t component, size_t outcome);
  StepOutcomes finishOutcomes(uint32_t actions, const uint64_t *state);

  StepTable &table;
  PackedMachine machine;
  size_t wordsPerState;
  bool recordsSteps;
  /// The compiled steps at each node of a trie. Node i is the root for rule i, and the edges are labeled with the
  /// locations of the rule's other components.
  std::vector<const std::vector<PackedStep> *> stepCache;
  llvm::DenseMap<uint64_t, uint32_t> stepCacheEdges;
  llvm::StringMap<Action>
      actionOfKeyCache; ///< A per-thread cache of StepTable::namedStepRegistry, which avoids its lock.
  std::vector<CachedGuard> guardCache;
  llvm::DenseMap<const PackedStep *, ThreadLocalCode> threadLocalCodeOfStep;
  /// The fused code of each bundle (the branches of one statement), by its rules and the location of the monitor.
  std::map<std::pair<std::vector<uint32_t>, int64_t>, RuleGroup::FusedPart> fusedBundleCache;
  /// The results of partIncludingFailures(), keyed by the code that lacks the steps to ERROR.
  std::map<const PackedCode *, RuleGroup::FusedPart> partsWithFailures;
  SlowStatements slowStatements;
  bool isRunningEagerRules = false;
  std::vector<int64_t> inputValues;
  ChoiceRows choiceRowBuffer;
  OutcomeList currentOutcomes{SIZE_MAX}, eagerStepOutcomes{2};
  llvm::DenseMap<const StepTable::LocationRules *, RuleGroup> eagerGroupOfLocation;
  std::vector<StepSequence> recordedSteps;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
