//===- AssumptionCheck.cpp - Checks a component against an assumption -----===//

#include "AssumptionCheck.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Solver/Smt.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

std::optional<TransitionSequence>
findUnacceptedTrace(const Program &program, const Program &other,
                    function_ref<bool(const ProgramAction &, const ProgramAction *)> follows) {
  using Position = std::pair<Location, std::set<Location>>;
  auto accepts = [](const Program &one, Location at) { return at == ErrorLocation || one.locations[at].accepting; };
  std::vector<std::pair<Position, TransitionSequence>> pending{{{program.initial, {other.initial}}, {}}};
  std::set<Position> seen{pending.front().first};
  for (size_t i = 0; i < pending.size(); ++i) {
    auto [position, row] = std::move(pending[i]);
    Location at = position.first;
    std::set<Location> &theirs = position.second;
    std::erase_if(theirs, [&](Location their) { return (their == ErrorLocation) != (at == ErrorLocation); });
    if (accepts(program, at) && none_of(theirs, [&](Location their) { return accepts(other, their); }))
      return row;
    for (const ProgramTransition &step : program.transitionsFrom(at)) {
      Position next{step.to, follows(step.action, nullptr) ? theirs : std::set<Location>()};
      for (Location their : theirs)
        for (const ProgramTransition &answer : other.transitionsFrom(their))
          if (follows(step.action, &answer.action))
            next.second.insert(answer.to);
      if (seen.insert(next).second)
        pending.emplace_back(std::move(next), row).second.push_back(&step);
    }
  }
  return std::nullopt;
}

namespace {

/// The semantics of a step as terms, so that steps that are written differently can be compared.
struct StepSemantics {
  Term failsBeforeCommunication, isEnabled, failsAfterCommunication, succeeds;
  std::vector<Term> valuesAfterStep; ///< The value of each variable after the step.

  StepSemantics(const ProgramAction &action, ArrayRef<ProgramVariable> variables, TermContext &terms) {
    auto holds = [&](Term condition) { return condition ? condition : terms.boolean(true); };
    for (auto [id, variable] : enumerate(variables))
      valuesAfterStep.push_back(terms.variable(static_cast<VariableId>(id), variable.sort));
    Term defined = holds(action.definedAfter);
    for (auto [id, index, value] : action.stores) {
      if (!action.isCompound)
        defined = terms.andOf({defined, withinRange(terms, variables[id], value, index != nullptr)});
      valuesAfterStep[id] = index ? terms.store(valuesAfterStep[id], index, value) : value;
    }
    failsBeforeCommunication = terms.notOf(holds(action.defined));
    isEnabled = terms.andOf({holds(action.defined), holds(action.guard)});
    failsAfterCommunication = terms.andOf({isEnabled, terms.notOf(defined)});
    succeeds = terms.andOf({isEnabled, defined, holds(action.guardAfter)});
    if (!action.communicates())
      failsBeforeCommunication = failsAfterCommunication =
          terms.orOf({failsBeforeCommunication, failsAfterCommunication});
  }
};

} // namespace

/// Returns true if a communication partner may fail as soon as the action is enabled, even if the partner then refuses
/// the message.
static bool mayPartnerFail(const ProgramAction &action, const ProgramSystem &system) {
  return action.communicates() && any_of(system.components, [&](const Program &program) {
           return any_of(program.transitions, [&](const ProgramTransition &t) {
             return t.action.communicates() && t.action.kind != action.kind &&
                    (t.action.defined || action.kind == ActionKind::Write);
           });
         });
}

/// Returns true if the arguments of named steps, such as the 3 in `put(3)`, are part of the system's labels. In a
/// system of one component they are only displayed.
static bool labelsIncludeStepArguments(const ProgramSystem &system) {
  return any_of(system.components, [](const Program &program) {
    return any_of(program.transitions,
                  [](const ProgramTransition &t) { return t.action.signature && t.action.communicates(); });
  });
}

static bool takeSameArguments(const ProgramAction &a, const ProgramAction &b) {
  return a.signature && b.signature ? *a.signature == *b.signature : a.arguments.empty() && b.arguments.empty();
}

/// Returns a formula that is valid if the step `wide` has every behavior of the step `narrow`.
static Term stepInclusionFormula(const ProgramAction &narrow, const ProgramAction &wide,
                                 ArrayRef<ProgramVariable> variables, const ProgramSystem &system,
                                 bool argumentsCount) {
  TermContext &terms = *system.terms;
  StepSemantics own(narrow, variables, terms), their(wide, variables, terms);
  std::vector<Term> known, claims{terms.implies(own.failsBeforeCommunication, their.failsBeforeCommunication),
                                  terms.implies(own.failsAfterCommunication, their.failsAfterCommunication),
                                  terms.implies(own.succeeds, their.succeeds)};
  if (mayPartnerFail(narrow, system))
    claims.push_back(terms.implies(own.isEnabled, their.isEnabled));
  for (auto [a, b] : zip(narrow.sentValues, wide.sentValues))
    claims.push_back(terms.implies(narrow.kind == ActionKind::Write ? own.isEnabled : own.succeeds, terms.equal(a, b)));
  for (auto [a, b] : zip(narrow.arguments, argumentsCount ? ArrayRef(wide.arguments) : ArrayRef<Term>()))
    claims.push_back(terms.implies(terms.orOf({own.isEnabled, own.failsBeforeCommunication}), terms.equal(a, b)));
  for (auto [a, b] : zip(narrow.inputs, wide.inputs)) {
    claims.push_back(terms.implies(a.boundsCondition(terms, a.name), b.boundsCondition(terms, a.name)));
    // Assume that the received value is within its bounds only for operation calls and non-numeric messages. The bounds
    // of a numeric message are those of the receiving variable, which the sender may exceed.
    if (narrow.isOperation() || (narrow.message && !narrow.message->parameters.front().innermostElement().isNumeric()))
      known.push_back(a.boundsCondition(terms, a.name));
  }
  for (auto [id, variable] : enumerate(variables)) {
    known.push_back(withinRange(terms, variable, terms.variable(static_cast<VariableId>(id), variable.sort)));
    claims.push_back(terms.implies(own.succeeds, terms.equal(own.valuesAfterStep[id], their.valuesAfterStep[id])));
  }
  return terms.implies(terms.andOf(known), terms.andOf(claims));
}

bool doPartnersShareVariables(const ProgramSystem &system) {
  DenseMap<LabelId, const Program *> users;
  for (const Program &program : system.components)
    for (const ProgramTransition &t : program.transitions)
      if (!t.sharedVariableOwners.empty() && !t.isSilentSharedAccess() &&
          users.try_emplace(t.action.label, &program).first->second != &program)
        return true;
  return false;
}

std::optional<TransitionSequence> findUnimpliedTrace(const Program &part, const Program &assumption,
                                                     const ProgramSystem &system, const Budget &budget) {
  SmtContext context(*system.terms);
  DenseMap<Term, bool> answers;
  bool partnersUseMemory = doPartnersShareVariables(system);
  bool argumentsCount = labelsIncludeStepArguments(system);
  auto usesMemory = [&](const ProgramAction &action) { return !sharedVariablesOf(action, part.variables).empty(); };
  return findUnacceptedTrace(part, assumption, [&](const ProgramAction &own, const ProgramAction *their) {
    if (!their)
      return own.label == LabelTable::Tau && own.stores.empty() && !own.defined;
    if (own == *their)
      return true;
    if (own.label != their->label || (own.label != LabelTable::Tau && own.kind != their->kind))
      return false;
    if (argumentsCount && !takeSameArguments(own, *their))
      return false;
    // Equivalent steps may still differ in which shared accesses come before and after the communication (their
    // `halves`). A partner that uses shared variables can observe that.
    if (own.halves != their->halves && (partnersUseMemory || own.halves.empty()) &&
        (usesMemory(own) || usesMemory(*their)))
      return false;
    auto [answer, isNew] =
        answers.try_emplace(stepInclusionFormula(own, *their, part.variables, system, argumentsCount));
    if (isNew)
      answer->second = isValid(context, answer->first, budget).value_or(false);
    return answer->second;
  });
}

} // namespace tenon
