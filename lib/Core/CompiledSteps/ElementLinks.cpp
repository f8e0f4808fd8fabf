//===- ElementLinks.cpp - The elements of arrays that each step uses ------===//

#include "ElementLinks.h"

#include "tenon/Core/Program/StepParts.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Finds the links of one step.
struct ElementLinker {
  using Formula = SlotFormulas::Formula;
  enum Use : uint32_t { Read = 1, Written, Copied };

  void run();
  void visit(Term term, Formula context);
  std::optional<VariableId> arrayAccessedBy(Term access) const;
  void linkAccess(Term access, Formula context);
  void linkSources(Term store, Term source);
  uint32_t roleOf(Use use, VariableId array, std::optional<VariableId> other) const;

  const ProgramSystem &system;
  const ValueMatching &values;
  SymmetryProof &proof;
  SlotFormulas &formulas;
  ArrayRef<uint32_t> ranks; ///< The position of each variable within its component, which copies have in common.
  const StaticStep &step;
  uint32_t number;
  TermFormulas terms = proof.formulasOf(step);
  DenseSet<Term> visited{};
  std::set<DataLink> links = {};
  std::optional<VariableId> assigned = {}; ///< The variable whose new value is being visited.
};

} // namespace

/// The variable that a Select or a Store is about. An array that is built anew counts as the variable that gets it.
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

void ElementLinker::linkAccess(Term access, Formula context) {
  std::optional<VariableId> array = arrayAccessedBy(access);
  Formula index = terms.of(access->operand(1));
  bool isFixed = formulas.valuesOf(index).size() == 1;
  // A step may fail just because a computed index has left its row.
  if (!array || (step.fails && !isFixed))
    return;
  Use use = access->op() == TermOp::Select ? Read : Written;
  SmallVector<SlotFormulas::Case, 4> path;
  formulas.forEachCase(isFixed ? 1 : context, index, path, [&](int64_t position, ArrayRef<SlotFormulas::Case> cases) {
    if (static_cast<uint64_t>(position) >= system.variables[*array].sort.length)
      return;
    KindAndValue element(values.kindOfIndices(*array), position);
    links.insert({number, roleOf(use, *array, std::nullopt), element, element});
    for (auto [slot, value] : cases) {
      KindAndValue cause(values.kindOfValues(number, slot), proof.domainOf(step, slot).low + value);
      VariableId owner = slot < proof.domains.size() ? proof.variableOf(slot) : *array;
      links.insert({number, roleOf(use, *array, owner), element, cause});
    }
  });
}

/// A loop within one step uses all elements, and only this tells which of them belong together.
void ElementLinker::linkSources(Term store, Term source) {
  auto elementOf = [&](Term access, TermOp op) -> std::optional<KindAndValue> {
    std::optional<VariableId> array = access->op() == op ? arrayAccessedBy(access) : std::nullopt;
    if (!array)
      return std::nullopt;
    SmallVector<int64_t, 4> positions = formulas.valuesOf(terms.of(access->operand(1)));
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

/// The term matters only where the context holds. That keeps a computed index within its row.
void ElementLinker::visit(Term term, Formula context) {
  if (term->operands().empty() || !visited.insert(term).second)
    return;
  auto given = [&](Term condition, bool holds) {
    Formula formula = terms.of(condition);
    return formulas.apply(TermOp::And, {context, holds ? formula : formulas.apply(TermOp::Not, formula)});
  };
  TermOp op = term->op();
  if (op == TermOp::IfThenElse) {
    visit(term->operand(0), context);
    for (unsigned branch : {2U, 1U}) {
      Term value = term->operand(branch);
      visit(value, given(term->operand(0), branch == 1));
      if (value->op() == TermOp::Store && is_contained(term->operands(), value->operand(0)))
        linkSources(value, term->operand(0));
    }
    return;
  }
  if (op == TermOp::Select || op == TermOp::Store)
    linkAccess(term, context);
  if (op == TermOp::Store)
    linkSources(term, term->operand(2));
  Formula inner = op == TermOp::And || op == TermOp::Or ? given(term, op == TermOp::And) : context;
  for (Term operand : term->operands())
    visit(operand, inner);
}

void ElementLinker::run() {
  // All steps wait for an urgent monitor, and what that reads would cover up their own elements.
  if (const StaticStep::Part &last = step.parts.back();
      step.parts.size() > 1 && last.component == system.components.size() && last.from != ErrorLocation) {
    Term waits = monitorWaits(system, last.from);
    for (Term conjunct : waits->op() == TermOp::And ? waits->operands() : ArrayRef(waits))
      visited.insert(conjunct);
  }
  visit(step.step.guard, 1);
  for (SystemStep::Update update : step.step.updates) {
    assigned = update.variable;
    visit(update.value, terms.of(step.step.guard));
  }
}

std::vector<DataLink> linksToElements(const ProgramSystem &system, ArrayRef<StaticStep> steps,
                                      const ValueMatching &values, SymmetryProof &proof, SlotFormulas &formulas) {
  constexpr size_t MaxLinks = 200'000;
  std::vector<uint32_t> counts(system.components.size()), ranks(system.variables.size());
  for (auto [variable, rank] : zip(system.variables, ranks))
    rank = counts[variable.component]++;
  std::vector<DataLink> links;
  for (uint32_t number = 0; number < steps.size(); ++number) {
    ElementLinker linker{system, values, proof, formulas, ranks, steps[number], number};
    linker.run();
    append_range(links, linker.links);
    if (links.size() > MaxLinks || formulas.hasGivenUp())
      return {};
  }
  return links;
}

} // namespace tenon
