//===- StepRunner.h - Successors by running compiled steps ------*- C++ -*-===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H

#include "SlowStatements.h"
#include "StepTable.h"

namespace tenon {

/// The outcomes of some rules in one state. Each outcome is a head word, with the action in its low bits and
/// PackedStep::wakes above, followed by the XOR of the state and the successor.
struct StepOutcomes {
  const uint64_t *data = nullptr;
  uint32_t count = 0;
  uint32_t actions = 0; ///< The number of steps, including disabled ones. Actions count from 0.
};

/// Computes the XOR of two vectors. `result` may be `vector`.
inline void flipBits(const uint64_t *vector, const uint64_t *bits, size_t words, uint64_t *result) {
  // Compilers emit one vector instruction for each pair of words.
  for (size_t w = 1; w < words; w += 2) {
    uint64_t first = vector[w - 1] ^ bits[w - 1], second = vector[w] ^ bits[w];
    result[w - 1] = first;
    result[w] = second;
  }
  if (words % 2 != 0)
    result[words - 1] = vector[words - 1] ^ bits[words - 1];
}

/// Rules of one StepTable::Station that run together. Once they have run often, a StepRunner fuses adjacent rules into
/// one routine, and later translates that to machine code.
class RuleGroup {
public:
  explicit RuleGroup(llvm::ArrayRef<uint32_t> members) : rules(members) {}

  llvm::ArrayRef<uint32_t> rules;

private:
  friend class StepRunner;
  struct Part {
    llvm::ArrayRef<uint32_t> rules;
    std::vector<const PackedStep *> steps = {};
    std::shared_ptr<PackedCode> code = {}; ///< The fused code. If it is null, the steps run one by one.
    uint32_t routine = 0;
    bool omitsFailures = false; ///< True if the routine gives up in a state in which a step fails.
    /// If the steps have choices, the routine runs for each combination of values that these conditions allow.
    std::vector<PackedCode::CompiledTerm> commonGuards = {};
    llvm::SmallVector<PackedStep::Choice, 1> choices = {};
  };
  struct Version {
    uint64_t runs = 0;
    std::vector<Part> parts;
  };
  std::vector<Version> versions; ///< A version for each location of the monitor, or only one unless `dependsOnMonitor`.
  bool dependsOnMonitor = false;
};

/// Runs compiled steps on packed states. Each thread needs its own runner.
class StepRunner {
public:
  using StepSequence = llvm::SmallVector<const PackedStep *, 2>;
  /// The greatest number of consecutive eager steps without a stored state.
  static constexpr unsigned MaxChain = 1000;

  StepRunner(StepTable &steps, bool records)
      : table(steps), machine(steps.layout), words(steps.layout.words()), recordsSteps(records),
        stepCache(steps.rules.size()) {
    machine.isIncomplete = &steps.isIncomplete;
  }

  /// Returns the outcomes of the rules, each followed by the local eager steps that come next. If a station is given,
  /// there are none unless it is eager. The result is valid until the next call.
  StepOutcomes run(llvm::ArrayRef<uint32_t> rules, const StepTable::Station *eager, const uint64_t *state);
  StepOutcomes run(RuleGroup &group, const StepTable::Station *eager, const uint64_t *state, bool needsFootprint);
  /// Like run(), for the step from the zero vector to the initial states.
  StepOutcomes start(const uint64_t *zero);
  /// Returns the bits that the last run() has touched. Any state that agrees in them has the same outcomes.
  llvm::ArrayRef<uint64_t> footprint() const { return machine.touchedBits; }
  /// Returns the work done since the last call.
  Work takeWork() {
    slowStatements.count(machine.work);
    return std::exchange(machine.work, 0);
  }
  /// Returns the steps of an outcome, if the runner records them.
  const StepSequence &trail(size_t outcome) const { return trails[outcome]; }

  /// Returns the action for a named step after which these symmetries were applied.
  Action nameWithImages(Action plain, llvm::ArrayRef<uint32_t> symmetries);

  enum class Result { Disabled, Taken, Failed };

  Result takeStep(const PackedStep &step, const int64_t *inputs, const uint64_t *state, uint64_t *after);
  /// Returns true if a condition of a step holds.
  bool holds(const PackedStep &step, PackedCode::CompiledTerm condition, const int64_t *inputs, const uint64_t *state);
  /// Returns true if the guard of a step holds. The result is cached in `slot`, a small number, and reused while the
  /// step and the bits that the guard has read are the same.
  bool guardHolds(const PackedStep &step, uint32_t slot, const uint64_t *state);
  /// Returns the steps of a rule, or nothing unless its partners are ready.
  llvm::ArrayRef<PackedStep> stepsOf(uint32_t rule, const uint64_t *state);
  /// Rows with a value for each choice of a step. Without choices, there is one empty row.
  struct ChoiceRows {
    std::vector<int64_t> values;
    uint64_t count = 0;

    llvm::ArrayRef<int64_t> row(const PackedStep &step, uint64_t number) const {
      return llvm::ArrayRef(values).slice(number * step.choices.size(), step.choices.size());
    }
  };
  /// Lists in ascending order the rows with which PackedStep::filter may hold.
  void listChoices(const PackedStep &step, const uint64_t *state, ChoiceRows &rows);
  /// Returns the scalars of all inputs, valid until the next call. `sending` is the index of what the environment
  /// sends, in the order of CompiledSteps::runAlong().
  const int64_t *inputsOf(const PackedStep &step, uint64_t sending, llvm::ArrayRef<int64_t> chosenValues);

private:
  /// Outcomes under construction, which hold the successor itself and not its XOR with the state.
  struct OutcomeList {
    size_t maxOutcomes; ///< Once there are this many outcomes, the remaining steps need not be tried.
    std::vector<uint64_t> data = {};
    std::vector<const PackedStep *> steps = {};
  };

  /// A step that receives values cannot be fused. Once it has run for long, it gets a private copy of its code for JIT
  /// compilation.
  struct PrivateCode {
    Work work = 0;
    std::unique_ptr<PackedCode> copy;
  };
  struct CachedGuard {
    struct Word {
      uint64_t mask, bits;
    };
    const PackedStep *step = nullptr;
    llvm::SmallVector<Word, 2> read;
    bool holds = false;
  };

  bool begin(const StepTable::Station *eager, const uint64_t *state, OutcomeList &into);
  std::vector<RuleGroup::Part> fuseRules(llvm::ArrayRef<uint32_t> rules, const uint64_t *state, bool onlyBundles);
  void compile(RuleGroup::Part &part, const uint64_t *state);
  /// Returns the same rules with a routine that omits no failures, which is compiled on first use.
  const RuleGroup::Part &withFailures(const RuleGroup::Part &part, const uint64_t *state);
  bool runCommands(const RuleGroup::Part &part, uint32_t action, OutcomeList &into);
  bool runCommandsWithChoices(const RuleGroup::Part &part, uint32_t action, OutcomeList &into);
  llvm::ArrayRef<RuleGroup::Part> partsOf(RuleGroup &group, const uint64_t *state);
  /// These overloads take the action of their first step, and return the action after their last.
  uint32_t collect(llvm::ArrayRef<uint32_t> rules, uint32_t action, const uint64_t *state, OutcomeList &into);
  uint32_t collect(const RuleGroup::Part &part, uint32_t action, const uint64_t *state, OutcomeList &into);
  uint32_t collectExactly(const RuleGroup::Part &part, uint32_t action, const uint64_t *state, OutcomeList &into);
  uint32_t collect(RuleGroup &group, const uint64_t *state, OutcomeList &into);
  void collect(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into);
  void collectWithInputs(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into);
  void listChoicesOfLoaded(llvm::ArrayRef<PackedStep::Choice> choices, size_t inputs, ChoiceRows &rows);
  bool addChoiceRows(llvm::ArrayRef<PackedStep::Choice> choices, size_t settled, ChoiceRows &rows, uint64_t &tries);
  void addOutcome(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into);
  Result computeSuccessor(const PackedStep &step, const uint64_t *state, uint64_t *after);
  Action nameOf(const PackedStep &step, const uint64_t *state, const uint64_t *after);
  llvm::SMLoc statementOf(uint32_t rule) const { return table.rules[rule].transition->range.Start; }
  void recordCutSteps(OutcomeList &outcomes);
  void recordChangedBits(StepOutcomes outcomes);
  void goOn(uint32_t component, size_t outcome);
  StepOutcomes finish(uint32_t actions, const uint64_t *state);

  StepTable &table;
  PackedMachine machine;
  size_t words;
  bool recordsSteps;
  /// The compiled steps at the nodes of a trie for each rule. The root has the rule's number, and a path lists the
  /// locations that matter.
  std::vector<const std::vector<PackedStep> *> stepCache;
  llvm::DenseMap<uint64_t, uint32_t> children;
  llvm::StringMap<Action> names; ///< A local cache of StepTable::named, which avoids its lock.
  std::vector<CachedGuard> guards;
  llvm::DenseMap<const PackedStep *, PrivateCode> privateCodes;
  /// The fused bundles, by their rules and the location of the monitor.
  std::map<std::pair<std::vector<uint32_t>, int64_t>, RuleGroup::Part> bundles;
  /// The results of withFailures(), by the code of the bundle that omits the failures.
  std::map<const PackedCode *, RuleGroup::Part> partsWithFailures;
  SlowStatements slowStatements;
  bool isEager = false;
  std::vector<int64_t> sent;
  ChoiceRows chosen;
  OutcomeList found{SIZE_MAX}, next{2};
  llvm::DenseMap<const StepTable::Station *, RuleGroup> localGroups;
  std::vector<StepSequence> trails;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
