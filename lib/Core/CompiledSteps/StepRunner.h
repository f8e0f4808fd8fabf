//===- StepRunner.h - Successors by running compiled steps ------*- C++ -*-===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H

#include "StepTable.h"

namespace tenon {

/// What some rules do in one state. Each outcome is a word with its action and PackedStep::wakes above it, and then the
/// bits in which the successor differs.
struct StepOutcomes {
  const uint64_t *data = nullptr;
  uint32_t count = 0;
  uint32_t actions = 0; ///< The number of steps, also of those that are not enabled. Actions count from 0.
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
  /// The same for the step from the zero vector.
  StepOutcomes start(const uint64_t *zero);
  /// Any state that has these bits as in the last run() has the same outcomes.
  llvm::ArrayRef<uint64_t> footprint() const { return machine.touched; }
  /// If it records, these are the steps of an outcome.
  const Trail &trail(size_t outcome) const { return trails[outcome]; }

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
    std::vector<uint64_t> data;
    std::vector<const PackedStep *> steps;
  };

  struct KnownGuard {
    struct Word {
      uint64_t mask, bits;
    };
    const PackedStep *step = nullptr;
    llvm::SmallVector<Word, 2> read;
    bool holds = false;
  };

  uint32_t collect(llvm::ArrayRef<uint32_t> rules, const StepTable::Station *eager, const uint64_t *state, Found &into);
  void collect(const PackedStep &step, uint32_t action, const uint64_t *state, Found &into);
  bool addRows(const PackedStep &step, size_t settled, Chosen &rows, uint64_t &tries);
  void addOutcome(const PackedStep &step, uint32_t action, const uint64_t *state, Found &into);
  Result complete(const PackedStep &step, const uint64_t *state, uint64_t *after);
  Action nameOf(const PackedStep &step, const uint64_t *state, const uint64_t *after);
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
  bool isEager = false;
  std::vector<int64_t> sent;
  Chosen chosen;
  Found found, next;
  std::vector<Trail> trails;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPRUNNER_H
