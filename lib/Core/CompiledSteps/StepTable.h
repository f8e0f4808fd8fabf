//===- StepTable.h - The steps of a system, compiled on demand --*- C++ -*-===//
//
// The steps of a rule (SystemRules.h) are compiled once for each combination of locations that occurs.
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

/// A compiled SystemStep, valid in every state in which its participants are at the same locations.
struct PackedStep {
  PackedStep(const PackedLayout &layout, SystemStep from) : source(std::move(from)), code(layout, source.inputs) {}

  /// Returns the inputs that the environment sends, without the step's own choices.
  llvm::ArrayRef<StepInput> receivedInputs() const { return llvm::ArrayRef(source.inputs).drop_back(choices.size()); }
  /// Compiles a CandidateScan for the values of a choice with which `inputGuard` may hold.
  uint32_t addCandidateScan(size_t choice, PackedCode &into) const;

  SystemStep source;
  PackedCode code;
  PackedCode::CompiledTerm guard,
      inputGuard; ///< The conjuncts of the guard that do not mention the inputs, and those that do.
  std::vector<std::pair<VariableId, PackedCode::CompiledTerm>> updates;
  /// The state bits that the step clears and sets, to reset dead variables and to store the new locations.
  llvm::SmallVector<uint64_t, 4> bitsToClear, bitsToSet;
  llvm::SmallVector<std::pair<uint32_t, Location>, 3>
      targetLocations; ///< The new locations of the components that move.
  llvm::SmallVector<uint32_t, 2>
      locallyEagerComponents; ///< The components whose next local steps may be merged into this one.
  uint32_t bufferEagerComponents =
      0; ///< Bit c % 32 is set if component c may next have a buffer step that goes first (is eager).
  llvm::SmallVector<PackedCode::CompiledTerm, 1>
      message; ///< The values of the message. Compiled only with StepPlan::namesSteps.
  std::vector<std::vector<PackedCode::CompiledTerm>>
      fairnessDutyValues; ///< The values of each fairness obligation. Compiled only with StepPlan::namesSteps.
  PackedCode::CompiledTerm blindWriteCondition; ///< The condition for NamedStep::isBlindSharedWrite. Compiled only with
                                                ///< StepPlan::namesSteps.
  llvm::SmallVector<uint64_t, 4> sharedOrReaderBits; ///< The bits whose change sets NamedStep::changesSharedOrReader.
  std::vector<DataType>
      columnMessageTypes; ///< The types of the message's parts, if it passes long lists as arrays (columns).
  /// For the step to the initial states, the column in ProgramSystem::initialRows of each scalar of its inputs.
  std::vector<std::optional<uint32_t>> initialRowColumns;
  /// An input whose value a component chooses nondeterministically.
  struct Choice {
    uint32_t candidateScan;
    SmallDomain values;
    /// For a decision number, its successor (Program/DecisionNumbers.h), which replaces the scan of `values`.
    PackedCode::CompiledTerm successor = {};
  };
  llvm::SmallVector<Choice, 1> choices;
  uint64_t inputCombinationCount = 1; ///< The number of combinations of values that the environment can send.
  bool leadsToError = false;
  bool hasCode = false; ///< False while the step is not compiled. Its CompiledTerms then have terms, but no routines.
};

/// Returns the operands of a conjunction, or else the condition itself, or nothing if it is null.
inline llvm::ArrayRef<Term> conjunctsOf(const PackedCode::CompiledTerm &condition) {
  if (!condition.term)
    return {};
  return condition.term->op() == TermOp::And ? condition.term->operands() : llvm::ArrayRef(condition.term);
}

/// Returns the conjuncts of a step's guard and filter, except the `given` ones.
llvm::SmallVector<Term, 2> conjunctsExcept(const PackedStep &step, llvm::ArrayRef<Term> given);

/// The compiled steps of a system. Threads share one table.
class StepTable {
public:
  using Partner = SystemRule::Partner;
  /// A copy of the SystemRule with the same index, minus the partners that can always take part (having one location).
  struct Rule : SystemRule {
    /// If the rule is in a bundle, the index of the bundle's first rule. A bundle is the branches of one `choose`, or
    /// the many paths through one statement. These share most of their terms, and are compiled together.
    std::optional<uint32_t> firstRuleOfBundle = {};
  };
  /// One location of one component, with the rules that apply there.
  struct LocationRules {
    std::vector<uint32_t> rules; ///< The rules that this component initiates here, in the order of stepsFrom().
    std::vector<uint32_t>
        eagerRules; ///< The rules that go first under partial-order reduction. A receive uses the buffer's rule.
    std::optional<PackedCode> code;
    PackedCode::CompiledTerm eagerCondition;
    bool hasLocalEagerRules = false;
  };

  StepTable(const ProgramSystem &source, StepPlan given, bool stopsAtViolation);

  /// Returns the index in `locationRules` of a component's location in a state.
  LLVM_ATTRIBUTE_ALWAYS_INLINE size_t locationIndexIn(uint32_t component, const uint64_t *state) const {
    const BitField &field = layout.locationFields[component];
    return firstLocationIndex[component] + ((state[field.word] & field.mask) >> field.shift);
  }
  size_t locationIndexOf(uint32_t component, Location location) const {
    return firstLocationIndex[component] + static_cast<int32_t>(location) - layout.locationFields[component].domain.low;
  }
  uint32_t ruleOf(const StaticStep &step) const;
  /// Returns the compiled form of a step. Takes a lock.
  const PackedStep &compiledStepOf(const StaticStep &step);
  /// Returns the compiled steps of a rule whose components can all take part in this state. Takes a lock.
  const std::vector<PackedStep> &stepsOf(uint32_t rule, const uint64_t *state);
  /// Like stepsOf(), but does not compile the steps, for callers that compile several of them into one routine.
  const std::vector<PackedStep> &uncompiledStepsOf(uint32_t rule, const uint64_t *state);
  /// The condition that at least one of several steps leads to ERROR.
  struct JointFailure {
    Term condition; ///< The disjunction of the failing steps' guards, with common conjuncts factored out.
    llvm::DenseSet<Term>
        successConjuncts; ///< Guard conjuncts that are true whenever `condition` is false, and so need no test.
  };
  /// Returns the condition that one of the steps leads to ERROR, assuming that the `given` conjuncts hold. Takes a
  /// lock.
  JointFailure jointFailureOf(llvm::ArrayRef<const PackedStep *> steps, llvm::ArrayRef<Term> given);
  /// Returns the step to the initial states. Its inputs are the live variables without initializers.
  const PackedStep &stepToInitialStates() const { return *initialStep; }
  bool isLive(const Place &place, VariableId variable) const;

  const ProgramSystem &system;
  const StepPlan plan;
  const PackedLayout layout;
  const PlacesOfRest validEndPlaces;
  std::vector<Rule> rules;
  std::vector<LocationRules> locationRules;
  std::vector<uint32_t> leadingComponents,
      eagerComponents; ///< The components that initiate rules, and those with rules that may go first.
  /// True if a violation depends on the locations of all components, because some component has non-accepting
  /// locations.
  bool violationNeedsAllLocations = false;
  /// The work of compiling. Each step counts once, although each thread makes its own code for it.
  Work workOfCompiling = 0;
  std::atomic<bool> isIncomplete = false, hasSeenStepCutByBound = false;
  /// The bits of a state that some step has changed. The step to the initial states does not count.
  std::vector<std::atomic<uint64_t>> changedBits = std::vector<std::atomic<uint64_t>>(layout.words());
  struct {
    std::mutex lock;
    llvm::StringMap<Action> actions;
    std::deque<NamedStep> steps;
  } namedStepRegistry;

private:
  LocationRules &locationRulesAt(uint32_t component, Location location) {
    return locationRules[locationIndexOf(component, location)];
  }
  void addEagerRules(uint32_t component, Location location);
  void addStepToInitialStates();
  void findRuleBundles(llvm::ArrayRef<uint32_t> rest);
  std::vector<PackedStep> &preparedSteps(uint32_t number, const uint64_t *state);
  PackedStep prepareStep(SystemStep source, const Place *from, bool isInBundle);
  void splitGuard(PackedStep &step, bool isInBundle) const;
  void compile(PackedStep &step) const;
  void markEagerComponents(PackedStep &step, uint32_t component) const;

  bool failsAtViolation;
  ShortLoopUnroller unroller;
  GuardFactorizer factorizer{*system.terms};
  std::vector<size_t> firstLocationIndex;
  const SystemRules systemRules{system};
  std::optional<PackedStep> initialStep;
  std::mutex lock;
  std::map<llvm::SmallVector<uint32_t, 4>, std::vector<PackedStep>>
      packedStepCache; ///< The steps, by rule and SystemRule::relevantLocationsIn().
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPTABLE_H
