//===- StepRunner.h - Successors by running compiled steps ------*- C++ -*-===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H

#include "SlowStatements.h"
#include "StepTable.h"

namespace tenon {

/// What some rules do in one state. Each outcome is a word with its action and PackedStep::wakes above it, and then the
/// bits in which the successor differs.
struct StepOutcomes {
  const uint64_t *data = nullptr;
  uint32_t count = 0;
  uint32_t actions = 0; ///< The number of steps, also of those that are not enabled. Actions count from 0.
};

/// The exclusive or of two vectors. The result may be the first.
inline void flipBits(const uint64_t *vector, const uint64_t *bits, size_t words, uint64_t *result) {
  // Compilers make one instruction for each pair.
  for (size_t w = 1; w < words; w += 2) {
    uint64_t first = vector[w - 1] ^ bits[w - 1], second = vector[w] ^ bits[w];
    result[w - 1] = first;
    result[w] = second;
  }
  if (words % 2 != 0)
    result[words - 1] = vector[words - 1] ^ bits[words - 1];
}

/// Rules of one station that run together. Once they have done so often, a StepRunner compiles neighbors to one
/// routine, and later to machine code .
class RuleGroup {
public:
  explicit RuleGroup(llvm::ArrayRef<uint32_t> members) : rules(members) {}

  llvm::ArrayRef<uint32_t> rules;

private:
  friend class StepRunner;
  struct Part {
    llvm::ArrayRef<uint32_t> rules;
    std::vector<const PackedStep *> steps = {};
    std::shared_ptr<PackedCode> code = {}; ///< Without it, the steps run one by one.
    uint32_t routine = 0;
    bool omitsFailures = false; ///< The routine gives up in a state in which a step fails.
    /// If the steps have choices, the routine runs for each row of values that these conditions leave.
    std::vector<PackedCode::Root> commonGuards = {};
    llvm::SmallVector<PackedStep::Choice, 1> choices = {};
  };
  struct Version {
    uint64_t runs = 0;
    std::vector<Part> parts;
  };
  std::vector<Version> versions; ///< By the location of the monitor, if that matters.
  bool isWatched = false;
};

/// Each thread needs its own.
class StepRunner {
public:
  using Trail = llvm::SmallVector<const PackedStep *, 2>;
  /// The most eager steps that follow each other without a stored state.
  static constexpr unsigned MaxChain = 1000;

  StepRunner(StepTable &steps, bool records)
      : table(steps), machine(steps.layout), words(steps.layout.words()), keepsTrails(records),
        known(steps.rules.size()) {
    machine.isIncomplete = &steps.isIncomplete;
  }

  /// The outcomes of the rules, with the local eager steps that follow. With a station, there are none unless it is
  /// eager. They are good until the next call.
  StepOutcomes run(llvm::ArrayRef<uint32_t> rules, const StepTable::Station *eager, const uint64_t *state);
  StepOutcomes run(RuleGroup &group, const StepTable::Station *eager, const uint64_t *state, bool needsFootprint);
  /// The same for the step from the zero vector.
  StepOutcomes start(const uint64_t *zero);
  /// Any state that has these bits as in the last run() has the same outcomes.
  llvm::ArrayRef<uint64_t> footprint() const { return machine.touched; }
  /// What it has done since the last call.
  Work takeWork() {
    slow.count(machine.work);
    return std::exchange(machine.work, 0);
  }
  /// If it records, these are the steps of an outcome.
  const Trail &trail(size_t outcome) const { return trails[outcome]; }

  /// The name of a named step after which these symmetries were applied.
  Action nameWithImages(Action plain, llvm::ArrayRef<uint32_t> symmetries);

  enum class Result { Disabled, Taken, Failed };

  Result takeWith(const PackedStep &step, const int64_t *inputs, const uint64_t *state, uint64_t *after);
  /// Whether a condition of a step holds.
  bool holds(const PackedStep &step, PackedCode::Root condition, const int64_t *inputs, const uint64_t *state);
  /// Whether the guard of a step holds. It is evaluated only if the last call with this `slot`, a small number, had
  /// another step, or a state that differs in a bit which the guard has read.
  bool guardHolds(const PackedStep &step, uint32_t slot, const uint64_t *state);
  /// There are none unless the partners of the rule are ready.
  llvm::ArrayRef<PackedStep> stepsOf(uint32_t rule, const uint64_t *state);
  /// Rows with a value for each choice of a step. Without choices, there is one empty row.
  struct Chosen {
    std::vector<int64_t> values;
    uint64_t count = 0;

    llvm::ArrayRef<int64_t> row(const PackedStep &step, uint64_t number) const {
      return llvm::ArrayRef(values).slice(number * step.choices.size(), step.choices.size());
    }
  };
  /// Lists in ascending order the rows with which the filter of a step may hold.
  void listChoices(const PackedStep &step, const uint64_t *state, Chosen &rows);
  /// The numbers of all inputs, which are good until the next call. What the environment sends is counted by `sending`,
  /// in the order of CompiledSteps::runAlong().
  const int64_t *inputsOf(const PackedStep &step, uint64_t sending, llvm::ArrayRef<int64_t> chosenValues);

private:
  /// Here an outcome has the successor itself.
  struct Found {
    size_t enough; ///< The steps behind so many outcomes need not be tried.
    std::vector<uint64_t> data = {};
    std::vector<const PackedStep *> steps = {};
  };

  /// A step that receives values cannot be fused. Once it has run for long, it gets a copy of its code to translate.
  struct OwnCode {
    Work work = 0;
    std::unique_ptr<PackedCode> copy;
  };
  struct KnownGuard {
    struct Word {
      uint64_t mask, bits;
    };
    const PackedStep *step = nullptr;
    llvm::SmallVector<Word, 2> read;
    bool holds = false;
  };

  bool begin(const StepTable::Station *eager, const uint64_t *state, Found &into);
  std::vector<RuleGroup::Part> fuse(llvm::ArrayRef<uint32_t> rules, const uint64_t *state, bool onlyBundles);
  void compile(RuleGroup::Part &part, const uint64_t *state);
  /// The same rules with a routine that omits no failures. It is compiled when it is first needed.
  const RuleGroup::Part &withFailures(const RuleGroup::Part &part, const uint64_t *state);
  bool runCommands(const RuleGroup::Part &part, uint32_t action, Found &into);
  bool runCommandsWithChoices(const RuleGroup::Part &part, uint32_t action, Found &into);
  llvm::ArrayRef<RuleGroup::Part> partsOf(RuleGroup &group, const uint64_t *state);
  /// These two get the action of their first step, and return the one behind their last.
  uint32_t collect(llvm::ArrayRef<uint32_t> rules, uint32_t action, const uint64_t *state, Found &into);
  uint32_t collect(const RuleGroup::Part &part, uint32_t action, const uint64_t *state, Found &into);
  uint32_t collectExactly(const RuleGroup::Part &part, uint32_t action, const uint64_t *state, Found &into);
  uint32_t collect(RuleGroup &group, const uint64_t *state, Found &into);
  void collect(const PackedStep &step, uint32_t action, const uint64_t *state, Found &into);
  void collectWithInputs(const PackedStep &step, uint32_t action, const uint64_t *state, Found &into);
  void listChoicesOfLoaded(llvm::ArrayRef<PackedStep::Choice> choices, size_t inputs, Chosen &rows);
  bool addRows(llvm::ArrayRef<PackedStep::Choice> choices, size_t settled, Chosen &rows, uint64_t &tries);
  void addOutcome(const PackedStep &step, uint32_t action, const uint64_t *state, Found &into);
  Result complete(const PackedStep &step, const uint64_t *state, uint64_t *after);
  Action nameOf(const PackedStep &step, const uint64_t *state, const uint64_t *after);
  llvm::SMLoc statementOf(uint32_t rule) const { return table.rules[rule].transition->range.Start; }
  void noteCuts(Found &outcomes);
  void noteChanges(StepOutcomes outcomes);
  void goOn(uint32_t component, size_t outcome);
  StepOutcomes finish(uint32_t actions, const uint64_t *state);

  StepTable &table;
  PackedMachine machine;
  size_t words;
  bool keepsTrails;
  /// The nodes of a tree for each rule, whose root has its number. A path lists the locations that matter.
  std::vector<const std::vector<PackedStep> *> known;
  llvm::DenseMap<uint64_t, uint32_t> children;
  llvm::StringMap<Action> names; ///< It spares the lock of the table.
  std::vector<KnownGuard> guards;
  llvm::DenseMap<const PackedStep *, OwnCode> ownCodes;
  /// By their rules and the location of the monitor.
  std::map<std::pair<std::vector<uint32_t>, int64_t>, RuleGroup::Part> bundles;
  /// By the code of a bundle that omits them.
  std::map<const PackedCode *, RuleGroup::Part> partsWithFailures;
  SlowStatements slow;
  bool isEager = false;
  std::vector<int64_t> sent;
  Chosen chosen;
  Found found{SIZE_MAX}, next{2};
  llvm::DenseMap<const StepTable::Station *, RuleGroup> localGroups;
  std::vector<Trail> trails;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
