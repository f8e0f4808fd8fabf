//===- StepTable.h - The steps of a system, compiled on demand --*- C++ -*-===//
//
// The steps of a rule (SystemRules.h) are compiled once for each combination of locations that turns up.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPTABLE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPTABLE_H

#include "FactoredGuards.h"
#include "PackedMachine.h"
#include "ShortLoops.h"

#include "tenon/Core/CompiledSteps/SystemRules.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/StepAccess.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringMap.h"

#include <atomic>
#include <map>
#include <mutex>

namespace tenon {

/// A SystemStep, for every place where its movers are at the same locations.
struct PackedStep {
  PackedStep(const PackedLayout &layout, SystemStep from) : source(std::move(from)), code(layout, source.inputs) {}

  /// The inputs without the choices.
  llvm::ArrayRef<StepInput> received() const { return llvm::ArrayRef(source.inputs).drop_back(choices.size()); }
  /// Compiles the search for the values of a choice with which the filter may hold.
  uint32_t addScan(size_t choice, PackedCode &into) const;

  SystemStep source;
  PackedCode code;
  PackedCode::Root guard, filter; ///< The filter is the part of the guard that is about the inputs.
  std::vector<std::pair<VariableId, PackedCode::Root>> updates;
  llvm::SmallVector<uint64_t, 4> cleared, raised;              ///< The bits of dead variables and of new locations.
  llvm::SmallVector<std::pair<uint32_t, Location>, 3> targets; ///< Of the components that go elsewhere.
  llvm::SmallVector<uint32_t, 2> goOn;                         ///< These may have eager local steps next.
  uint32_t wakes = 0; ///< Bit c % 32 is set if component c may have become eager at a buffer.
  llvm::SmallVector<PackedCode::Root, 1> message;    ///< It is compiled only if steps are named.
  std::vector<std::vector<PackedCode::Root>> duties; ///< So are the values of these.
  PackedCode::Root overwrites;                       ///< So is this, if the source has it.
  llvm::SmallVector<uint64_t, 4> bitsOfReader;       ///< A change of these is a NamedStep::changesReader.
  std::vector<DataType> partsInColumns;              ///< Those of the message, if it passes in columns.
  /// For the step to the initial states, this says where each number of its inputs stands in
  /// ProgramSystem::initialRows.
  std::vector<std::optional<uint32_t>> columns;
  /// An input that a mover chooses.
  struct Choice {
    uint32_t scan;
    SmallDomain values;
  };
  llvm::SmallVector<Choice, 1> choices;
  uint64_t inputCount = 1; ///< The environment has so many rows of values to send.
  bool fails = false;
  bool hasCode = false; ///< Until then, its roots have only their terms.
};

/// The operands of a condition that is a conjunction, or else that condition, if there is one.
inline llvm::ArrayRef<Term> conjunctsOf(const PackedCode::Root &condition) {
  if (!condition.term)
    return {};
  return condition.term->op() == TermOp::And ? condition.term->operands() : llvm::ArrayRef(condition.term);
}

/// The conjuncts of the guard and the filter of a step, apart from the `given` ones.
llvm::SmallVector<Term, 2> conjunctsBeyond(const PackedStep &step, llvm::ArrayRef<Term> given);

/// Threads share it.
class StepTable {
public:
  using Partner = SystemRule::Partner;
  /// It has the number of its SystemRule, and lacks the partners that have only one location and are ready there.
  struct Rule : SystemRule {
    /// The branches of one `choose`, and the many ways through one statement, have most of their terms in common. They
    /// are compiled together, and all have the number of the first one here.
    std::optional<uint32_t> bundle = {};
  };
  /// What one component can do at one location.
  struct Station {
    std::vector<uint32_t> rules; ///< In the order of stepsFrom().
    std::vector<uint32_t> eager; ///< The rules of its safe transitions. A buffer leads those that it is read by.
    std::optional<PackedCode> code;
    PackedCode::Root isEager;
    bool isLocal = false;
  };

  StepTable(const ProgramSystem &source, StepPlan given, bool stopsAtViolation);

  /// The number in `stations` of the location that a component has in a state.
  LLVM_ATTRIBUTE_ALWAYS_INLINE size_t stationOf(uint32_t component, const uint64_t *state) const {
    const BitField &field = layout.locations[component];
    return firstStation[component] + ((state[field.word] & field.mask) >> field.shift);
  }
  size_t stationNumber(uint32_t component, Location location) const {
    return firstStation[component] + static_cast<int32_t>(location) - layout.locations[component].domain.low;
  }
  uint32_t ruleOf(const StaticStep &step) const;
  /// It takes a lock.
  const PackedStep &compiledOf(const StaticStep &step);
  /// The steps of a rule whose partners are ready in this state. It takes a lock.
  const std::vector<PackedStep> &stepsOf(uint32_t rule, const uint64_t *state);
  /// The same for those who only fuse them.
  const std::vector<PackedStep> &stepsWithoutCode(uint32_t rule, const uint64_t *state);
  /// What it means that some of several steps fail.
  struct JointFailure {
    Term condition;                 ///< It tests once what their guards have in common.
    llvm::DenseSet<Term> otherwise; ///< These conjuncts of guards hold wherever it does not.
  };
  /// It is only about the states in which the `given` conjuncts hold. It takes a lock.
  JointFailure jointFailureOf(llvm::ArrayRef<const PackedStep *> steps, llvm::ArrayRef<Term> given);
  /// Its inputs are the live variables without initializers.
  const PackedStep &start() const { return *beginning; }
  bool isLive(const Place &place, VariableId variable) const;

  const ProgramSystem &system;
  const StepPlan plan;
  const PackedLayout layout;
  const PlacesOfRest rest;
  std::vector<Rule> rules;
  std::vector<Station> stations;
  std::vector<uint32_t> leaders, eagerComponents; ///< The components with rules, and those with eager ones.
  /// Whether a step violates depends on the whole place, because some locations of components do not accept.
  bool asksWholePlace = false;
  /// It counts each step once, although each thread makes its own code of it.
  Work workOfCompiling = 0;
  std::atomic<bool> isIncomplete = false, hasSeenCut = false;
  /// The bits of a state that some step has changed. The step to the initial states does not count.
  std::vector<std::atomic<uint64_t>> changedBits = std::vector<std::atomic<uint64_t>>(layout.words());
  struct {
    std::mutex lock;
    llvm::StringMap<Action> actions;
    std::deque<NamedStep> steps;
  } named;

private:
  Station &stationAt(uint32_t component, Location location) { return stations[stationNumber(component, location)]; }
  void addEagerRules(uint32_t component, Location location);
  void addStart();
  void findBundles(llvm::ArrayRef<uint32_t> rest);
  std::vector<PackedStep> &preparedSteps(uint32_t number, const uint64_t *state);
  PackedStep prepare(SystemStep source, const Place *from, bool isInBundle);
  void divideGuard(PackedStep &step, bool isInBundle) const;
  void compile(PackedStep &step) const;
  void addWakes(PackedStep &step, uint32_t component) const;

  bool failsAtViolation;
  ShortLoopUnroller unroller;
  GuardFactorizer factorizer{*system.terms};
  std::vector<size_t> firstStation;
  const SystemRules systemRules{system};
  std::optional<PackedStep> beginning;
  std::mutex lock;
  std::map<llvm::SmallVector<uint32_t, 4>, std::vector<PackedStep>>
      compiled; ///< By rule and the locations that matter.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPTABLE_H
