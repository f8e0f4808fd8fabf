//===- Probes.cpp - Conditions on variables as properties of actions ------===//

#include "tenon/Lower/Properties/Probes.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Finite/RuleMeanings.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

class ProbeBuilder {
public:
  /// `programs` must not have been through gatherVariables().
  ProbeBuilder(ProgramSystem &programs, const BoundObserver &observer, const SystemModel &system,
               const GuessedRanges &imposed, DescriptionsByRule &meanings)
      : programs(programs), system(system), guessedRanges(imposed), ruleDescriptions(meanings), terms(*programs.terms),
        systemWithGlobalVariables(programs), property(programs.labels) {
    gatherVariables(systemWithGlobalVariables);
    std::vector<Term> disjuncts;
    for (const ProgramTransition &transition :
         lowerMonitor(observer, system, systemWithGlobalVariables).program.transitions) {
      Term defined = transition.action.defined ? transition.action.defined : terms.boolean(true);
      disjuncts.push_back(isTarget(observer.name) ? terms.andOf({defined, transition.action.guard})
                                                  : terms.implies(defined, transition.action.guard));
    }
    violationCondition = terms.orOf(disjuncts);
  }

  Expected<LtsRef> run(const std::string &name) {
    property.reserveStates(2);
    stateOfResidual.insert({violationCondition, Lts::initial()});
    if (violationCondition == terms.boolean(true))
      property.add(Lts::initial(), LabelTable::Tau, ErrorState);
    MapVector<uint32_t, std::vector<StepInput>> shown;
    for (VariableId id : variablesOf(violationCondition)) {
      const ProgramVariable &variable = systemWithGlobalVariables.variables[id];
      StepInput input{terms.variable(id, variable.sort), variable.low, variable.high};
      if (auto count = static_cast<int64_t>(sparseValuesOf(input).size()); count > 0)
        input = {input.name, Rational(), Rational(DynamicAPInt(count - 1))};
      shown[variable.component].push_back(std::move(input));
    }
    for (const auto &[component, variables] : shown) {
      if (countValues(variables) > MaxProbedValuations)
        return problem("the condition reads more than " + Twine(MaxProbedValuations) + " values of '" +
                       programs.components[component].name + "'");
      addProbesOfComponent(component, variables);
    }
    // The property expects the probe actions in the order of the components. After one out of order, it accepts
    // everything.
    for (StateId state = 0; state < property.stateCount(); ++state)
      for (LabelId probe : probeLabels)
        if (!handledStateProbePairs.contains({state, probe}))
          property.add(state, probe, AcceptAllState);
    return std::make_shared<const Lts>(property.build(name));
  }

private:
  static constexpr uint64_t MaxProbedValuations = 4096;
  static constexpr size_t MaxShownExampleValuations = 3;
  static constexpr StateId AcceptAllState = 1;

  /// Returns a variable's GuessedRange::sparseValues, if any. Only these values are enumerated, since any other value
  /// takes the component to ERROR.
  ArrayRef<int64_t> sparseValuesOf(const StepInput &shown) const {
    auto found = guessedRanges.find(systemWithGlobalVariables.variables[shown.name->variable()].name);
    return found == guessedRanges.end() ? ArrayRef<int64_t>() : ArrayRef(found->second.sparseValues);
  }

  std::string textOfValues(ArrayRef<StepInput> variables, ArrayRef<DataValue> values) const {
    std::vector<std::string> texts;
    for (auto [shown, value] : zip(variables, values)) {
      const ProgramVariable &variable = systemWithGlobalVariables.variables[shown.name->variable()];
      texts.push_back(variable.name + " = " + printValue(value, variable.elementType));
    }
    return join(texts, ", ");
  }

  void addProbesOfComponent(uint32_t component, ArrayRef<StepInput> variables) {
    auto offset = static_cast<VariableId>(find_if(systemWithGlobalVariables.variables,
                                                  [&](const ProgramVariable &v) { return v.component == component; }) -
                                          systemWithGlobalVariables.variables.begin());
    MapVector<Term, StateId> before = std::exchange(stateOfResidual, {});
    std::map<std::vector<StateId>, std::vector<Term>> classes; // The valuations, grouped by their target states.
    std::map<std::vector<StateId>, std::string> examples;
    forEachValue(variables, [&](std::vector<DataValue> values) {
      for (auto [variable, value] : zip(variables, values))
        if (ArrayRef<int64_t> numbers = sparseValuesOf(variable); !numbers.empty())
          for (Rational &element : value.elements.edit())
            element = Rational(DynamicAPInt(numbers[static_cast<size_t>(static_cast<int64_t>(element.numerator))]));
      DenseMap<VariableId, Term> constants;
      std::vector<Term> tests;
      for (auto [variable, value] : zip(variables, values)) {
        Term constant = constants[variable.name->variable()] = constantOf(terms, value);
        tests.push_back(terms.equal(terms.variable(variable.name->variable() - offset, value.sort), constant));
      }
      std::vector<StateId> targets;
      for (Term rest : make_first_range(before))
        targets.push_back(
            stateForResidualCondition(terms.substitute(rest, [&](VariableId id) { return constants.lookup(id); })));
      if (size_t known = classes[targets].size(); known < MaxShownExampleValuations)
        examples[targets] += (known == 0 ? "the goal sees " : "; or ") + textOfValues(variables, values);
      classes[targets].push_back(terms.andOf(tests));
    });
    Program &program = programs.components[component];
    auto stopped = static_cast<Location>(program.locations.size());
    for (ProgramLocation &location : program.locations)
      location.end = false; // END states are merged, which would lose the values.
    program.locations.emplace_back().name = "Shown";
    size_t first = probeLabels.size();
    for (const auto &[targets, tests] : classes) {
      ProgramAction probe;
      probe.label =
          probeLabels.emplace_back(freshLabel("probe." + Twine(component) + "." + Twine(probeLabels.size() - first)));
      probe.guard = terms.orOf(tests);
      ruleDescriptions[probe.label] = {
          actionPrefixOf(system.leaves[component]) + ".shows." + std::to_string(probeLabels.size() - first - 1),
          examples[targets] + (tests.size() > MaxShownExampleValuations ? "; or others" : "")};
      program.events.push_back(probe.label);
      for (Location from = 0; from < stopped; ++from)
        program.transitions.push_back({from, probe, stopped, {}, {}});
      for (auto [state, target] : zip(make_second_range(before), targets)) {
        property.add(state, probe.label, target);
        handledStateProbePairs.insert({state, probe.label});
      }
    }
    llvm::sort(program.events);
    std::ranges::stable_sort(program.transitions, {}, &ProgramTransition::from);
  }

  StateId stateForResidualCondition(Term rest) {
    if (variablesOf(rest).empty())
      return evaluate(rest, [](VariableId) { return DataValue(); }).scalar() == Rational() ? AcceptAllState
                                                                                           : ErrorState;
    auto [entry, isNew] = stateOfResidual.insert({rest, 0});
    return isNew ? entry->second = property.addState() : entry->second;
  }

  LabelId freshLabel(const Twine &wanted) const {
    for (std::string text = wanted.str();; text.insert(0, "_"))
      if (LabelId label = programs.labels->intern(text); none_of(programs.components, [&](const Program &program) {
            return is_contained(program.events, label) ||
                   any_of(program.channels, [&](LabelId channel) { return programs.labels->covers(channel, label); });
          }))
        return label;
  }

  ProgramSystem &programs;
  const SystemModel &system;
  const GuessedRanges &guessedRanges;
  DescriptionsByRule &ruleDescriptions;
  TermContext &terms;
  ProgramSystem systemWithGlobalVariables;
  Term violationCondition = nullptr;
  LtsBuilder property;
  MapVector<Term, StateId> stateOfResidual; ///< Maps what remains of the condition, after substituting the values of
                                            ///< the components so far, to a state of the property.
  std::vector<LabelId> probeLabels;
  DenseSet<std::pair<StateId, LabelId>> handledStateProbePairs;
};

} // namespace

Expected<LtsRef> addProbes(ProgramSystem &parts, const BoundObserver &observer, const SystemModel &system,
                           const GuessedRanges &imposed, Lowering &lowering) {
  return ProbeBuilder(parts, observer, system, imposed, ruleDescriptionsOf(system.name, lowering)).run(observer.name);
}

} // namespace tenon
