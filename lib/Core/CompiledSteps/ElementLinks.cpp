//===- ElementLinks.cpp - The elements of arrays that each step uses ------===//

#include "ElementLinks.h"

#include "StepCases.h"

#include "tenon/Core/Program/StepParts.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Finds the array indices that one step uses, as StepValueLinks, by visiting its terms.
struct ElementLinker {
  enum Use : uint32_t { Read = 1, Written, Copied };

  void run();
  void visit(Term term);
  std::optional<VariableId> arrayAccessedBy(Term access) const;
  void linkAccess(Term access);
  void linkSources(Term store, Term source);
  uint32_t roleOf(Use use, VariableId array, std::optional<VariableId> other) const;

  const ProgramSystem &system;
  const ValueMatching &values;
  const PlaceProof &places;
  ArrayRef<uint32_t> ranks; ///< The position of each variable within its component, which is the same in all instances.
  const StaticStep &step;
  uint32_t number;
  StepCases terms;
  /// The conditions under which the current term is evaluated. They keep a computed index within its row of a flattened
  /// array.
  SmallVector<StepCases::Condition, 8> context = {};
  DenseSet<Term> visited{};
  std::set<DataLink> links = {};
  std::optional<VariableId> assigned = {}; ///< The variable whose new value is being visited.
};

} // namespace

/// Returns the array variable that a Select or a Store accesses. An array that is built from scratch counts as the
/// variable that it is assigned to.
std::optional<VariableId> ElementLinker::arrayAccessedBy(Term access) const {
  Term array = access->operand(0);
  while (array->op() == TermOp::Store || array->op() == TermOp::IfThenElse)
    array = array->operand(array->op() == TermOp::Store ? 0 : 2);
  if (array->op() == TermOp::Fill && access->op() == TermOp::Store && assigned &&
      system.variables[*assigned].sort == access->sort())
    return assigned;
  if (array->op() != TermOp::Variable || array->variable() >= FirstInput)
    return std::nullopt;
  return array->variable();
}

uint32_t ElementLinker::roleOf(Use use, VariableId array, std::optional<VariableId> other) const {
  return use + Copied * (ranks[array] + ranks.size() * (other ? ranks[*other] + 1 : 0));
}

void ElementLinker::linkAccess(Term access) {
  std::optional<VariableId> array = arrayAccessedBy(access);
  Term index = access->operand(1);
  bool isFixed = terms.valuesOf(index).size() == 1;
  // Ignore computed indices in a failing step, which may fail precisely because the index is out of range.
  if (!array || (step.fails && !isFixed))
    return;
  Use use = access->op() == TermOp::Select ? Read : Written;
  terms.forEachCase(index, ArrayRef(context).take_front(isFixed ? 0 : context.size()),
                    [&](int64_t position, ArrayRef<StepCases::Case> cases) {
                      if (static_cast<uint64_t>(position) >= system.variables[*array].sort.length)
                        return;
                      KindAndValue element(values.kindOfIndices(*array), position);
                      links.insert({number, roleOf(use, *array, std::nullopt), element, element});
                      for (auto [slot, value] : cases) {
                        KindAndValue cause(values.kindOfValues(number, slot), value);
                        VariableId owner = slot < places.domains.size() ? places.variableOf(slot) : *array;
                        links.insert({number, roleOf(use, *array, owner), element, cause});
                      }
                    });
}

/// Links the element that `store` writes to the elements that `source` reads. If a step loops over a whole array, it
/// accesses all elements, so only these links show which elements belong together.
void ElementLinker::linkSources(Term store, Term source) {
  auto elementOf = [&](Term access, TermOp op) -> std::optional<KindAndValue> {
    std::optional<VariableId> array = access->op() == op ? arrayAccessedBy(access) : std::nullopt;
    if (!array)
      return std::nullopt;
    SmallVector<int64_t, 4> positions = terms.valuesOf(access->operand(1));
    if (positions.size() != 1)
      return std::nullopt;
    return KindAndValue(values.kindOfIndices(*array), positions.front());
  };
  std::optional<KindAndValue> stored = elementOf(store, TermOp::Store);
  DenseSet<Term> seen;
  for (SmallVector<Term, 8> pending{source}; stored && !pending.empty();) {
    Term part = pending.pop_back_val();
    if (part->sort().kind == SortKind::Array || !seen.insert(part).second)
      continue;
    if (std::optional<KindAndValue> read = elementOf(part, TermOp::Select))
      links.insert({number, roleOf(Copied, *arrayAccessedBy(store), arrayAccessedBy(part)), *stored, *read});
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
      context.emplace_back(term->operand(0), branch == 1);
      visit(value);
      context.pop_back();
      if (value->op() == TermOp::Store && is_contained(term->operands(), value->operand(0)))
        linkSources(value, term->operand(0));
    }
    return;
  }
  if (op == TermOp::Select || op == TermOp::Store)
    linkAccess(term);
  if (op == TermOp::Store)
    linkSources(term, term->operand(2));
  bool isJunction = op == TermOp::And || op == TermOp::Or;
  context.append(isJunction, {term, op == TermOp::And});
  for (Term operand : term->operands())
    visit(operand);
  context.pop_back_n(isJunction);
}

void ElementLinker::run() {
  // Skip the conjuncts of the guard that let the monitor move first. All steps have them, so the elements that they read
  // would hide those that are specific to this step.
  if (const StaticStep::Part &last = step.parts.back();
      step.parts.size() > 1 && last.component == system.components.size() && last.from != ErrorLocation) {
    Term waits = monitorAllowsMoves(system, last.from);
    for (Term conjunct : waits->op() == TermOp::And ? waits->operands() : ArrayRef(waits))
      visited.insert(conjunct);
  }
  visit(step.step.guard);
  context.emplace_back(step.step.guard, true);
  for (SystemStep::Update update : step.step.updates) {
    assigned = update.variable;
    visit(update.value);
  }
}

std::vector<DataLink> linksToElements(const SymmetryContext &subject, const ValueMatching &values,
                                      const Budget &budget) {
  constexpr size_t MaxLinks = 200'000;
  constexpr Work WorkOfTerm = 40, MaxWork = 300 * WorkPerMillisecond;
  const ProgramSystem &system = subject.system;
  std::vector<uint32_t> counts(system.components.size()), ranks(system.variables.size());
  for (auto [variable, rank] : zip(system.variables, ranks))
    rank = counts[variable.component]++;
  std::vector<DataLink> links;
  Work work = 0;
  for (auto [number, step] : enumerate(subject.steps)) {
    ElementLinker linker{
        system, values, subject.places, ranks, step, uint32_t(number), {subject.slots, subject.places.domains, step}};
    linker.run();
    append_range(links, linker.links);
    work += WorkOfTerm * linker.terms.work;
    if (links.size() > MaxLinks || work > MaxWork ||
        budget.spend(WorkOfTerm * linker.terms.work) != Budget::Limit::None)
      return {};
  }
  return links;
}

} // namespace tenon
