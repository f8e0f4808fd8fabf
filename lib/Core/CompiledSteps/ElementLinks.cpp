//===- ElementLinks.cpp - The elements of arrays that each step uses ------===//

#include "ElementLinks.h"

#include "StepCases.h"

#include "tenon/Core/Program/StepParts.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Finds the array indices that one step uses, as StepValueLinks, by visiting its terms.
struct ElementLinker {
  enum AccessKind : uint32_t { Read = 1, Written, Copied };

  void run();
  void visit(Term term);
  std::optional<VariableId> arrayAccessedBy(Term access) const;
  void linkAccess(Term access);
  void linkStoreToSources(Term store, Term source);
  uint32_t linkRoleOf(AccessKind use, VariableId array, std::optional<VariableId> other) const;

  const ProgramSystem &system;
  const ValueMatching &valueMatching;
  const PlaceProof &placeProof;
  ArrayRef<uint32_t>
      variablePositions; ///< The position of each variable within its component, which is the same in all instances.
  const StaticStep &step;
  uint32_t stepIndex;
  StepCases caseEvaluator;
  /// The conditions under which the current term is evaluated. They keep a computed index within its row of a flattened
  /// array.
  SmallVector<StepCases::Condition, 8> pathConditions = {};
  DenseSet<Term> visited{};
  std::set<StepValueLink> links = {};
  std::optional<VariableId> assignedVariable = {}; ///< The variable whose new value is being visited.
};

} // namespace

/// Returns the array variable that a Select or a Store accesses. An array that is built from scratch counts as the
/// variable that it is assigned to.
std::optional<VariableId> ElementLinker::arrayAccessedBy(Term access) const {
  Term array = access->operand(0);
  while (array->op() == TermOp::Store || array->op() == TermOp::IfThenElse)
    array = array->operand(array->op() == TermOp::Store ? 0 : 2);
  if (array->op() == TermOp::Fill && access->op() == TermOp::Store && assignedVariable &&
      system.variables[*assignedVariable].sort == access->sort())
    return assignedVariable;
  if (array->op() != TermOp::Variable || array->variable() >= FirstInput)
    return std::nullopt;
  return array->variable();
}

uint32_t ElementLinker::linkRoleOf(AccessKind use, VariableId array, std::optional<VariableId> other) const {
  return use +
         Copied * (variablePositions[array] + variablePositions.size() * (other ? variablePositions[*other] + 1 : 0));
}

void ElementLinker::linkAccess(Term access) {
  std::optional<VariableId> array = arrayAccessedBy(access);
  Term index = access->operand(1);
  bool isFixed = caseEvaluator.valuesOf(index).size() == 1;
  // Ignore computed indices in a failing step, which may fail precisely because the index is out of range.
  if (!array || (step.leadsToError && !isFixed))
    return;
  AccessKind use = access->op() == TermOp::Select ? Read : Written;
  caseEvaluator.forEachCase(index, ArrayRef(pathConditions).take_front(isFixed ? 0 : pathConditions.size()),
                            [&](int64_t position, ArrayRef<StepCases::SlotValue> cases) {
                              if (static_cast<uint64_t>(position) >= system.variables[*array].sort.length)
                                return;
                              InferredTypeAndValue element(valueMatching.inferredIndexType(*array), position);
                              links.insert({stepIndex, linkRoleOf(use, *array, std::nullopt), element, element});
                              for (auto [slot, value] : cases) {
                                InferredTypeAndValue cause(valueMatching.inferredValueType(stepIndex, slot), value);
                                VariableId owner =
                                    slot < placeProof.slotDomains.size() ? placeProof.variableOf(slot) : *array;
                                links.insert({stepIndex, linkRoleOf(use, *array, owner), element, cause});
                              }
                            });
}

/// Links the element that `store` writes to the elements that `source` reads. If a step loops over a whole array, it
/// accesses all elements, so only these links show which elements belong together.
void ElementLinker::linkStoreToSources(Term store, Term source) {
  auto elementOf = [&](Term access, TermOp op) -> std::optional<InferredTypeAndValue> {
    std::optional<VariableId> array = access->op() == op ? arrayAccessedBy(access) : std::nullopt;
    if (!array)
      return std::nullopt;
    SmallVector<int64_t, 4> positions = caseEvaluator.valuesOf(access->operand(1));
    if (positions.size() != 1)
      return std::nullopt;
    return InferredTypeAndValue(valueMatching.inferredIndexType(*array), positions.front());
  };
  std::optional<InferredTypeAndValue> stored = elementOf(store, TermOp::Store);
  DenseSet<Term> seen;
  for (SmallVector<Term, 8> pending{source}; stored && !pending.empty();) {
    Term part = pending.pop_back_val();
    if (part->sort().kind == SortKind::Array || !seen.insert(part).second)
      continue;
    if (std::optional<InferredTypeAndValue> read = elementOf(part, TermOp::Select))
      links.insert({stepIndex, linkRoleOf(Copied, *arrayAccessedBy(store), arrayAccessedBy(part)), *stored, *read});
    append_range(pending, part->operands());
  }
}

void ElementLinker::visit(Term term) {
  if (term->operands().empty() || !visited.insert(term).second)
    return;
  TermOp op = term->op();
  if (op == TermOp::IfThenElse) {
    visit(term->operand(0));
    for (unsigned branch : {2U, 1U}) {
      Term value = term->operand(branch);
      pathConditions.emplace_back(term->operand(0), branch == 1);
      visit(value);
      pathConditions.pop_back();
      if (value->op() == TermOp::Store && is_contained(term->operands(), value->operand(0)))
        linkStoreToSources(value, term->operand(0));
    }
    return;
  }
  if (op == TermOp::Select || op == TermOp::Store)
    linkAccess(term);
  if (op == TermOp::Store)
    linkStoreToSources(term, term->operand(2));
  bool isJunction = op == TermOp::And || op == TermOp::Or;
  pathConditions.append(isJunction, {term, op == TermOp::And});
  for (Term operand : term->operands())
    visit(operand);
  pathConditions.pop_back_n(isJunction);
}

void ElementLinker::run() {
  // Skip the conjuncts of the guard that let the monitor move first. All steps have them, so the elements that they
  // read would hide those that are specific to this step.
  if (const StaticStep::StepParticipant &last = step.participants.back();
      step.participants.size() > 1 && last.component == system.components.size() && last.from != ErrorLocation) {
    Term waits = monitorAllowsMoves(system, last.from);
    for (Term conjunct : waits->op() == TermOp::And ? waits->operands() : ArrayRef(waits))
      visited.insert(conjunct);
  }
  visit(step.step.guard);
  pathConditions.emplace_back(step.step.guard, true);
  for (SystemStep::Update update : step.step.updates) {
    assignedVariable = update.variable;
    visit(update.value);
  }
}

std::vector<StepValueLink> findArrayElementLinks(const SymmetryContext &subject, const ValueMatching &values,
                                                 const Budget &budget) {
  const ProgramSystem &system = subject.system;
  std::vector<uint32_t> counts(system.components.size()), ranks(system.variables.size());
  for (auto [variable, rank] : zip(system.variables, ranks))
    rank = counts[variable.component]++;
  std::vector<StepValueLink> links;
  Work work = 0;
  for (auto [number, step] : enumerate(subject.steps)) {
    ElementLinker linker{system,
                         values,
                         subject.placeProof,
                         ranks,
                         step,
                         uint32_t(number),
                         {subject.slots, subject.placeProof.slotDomains, step}};
    linker.run();
    append_range(links, linker.links);
    work += tuning::WorkOfElementLinkTerm * linker.caseEvaluator.visitedTermCount;
    if (links.size() > tuning::MaxArrayElementLinks || work > tuning::MaxElementLinkWork ||
        budget.spend(tuning::WorkOfElementLinkTerm * linker.caseEvaluator.visitedTermCount) != Budget::Limit::None)
      return {};
  }
  return links;
}

} // namespace tenon
