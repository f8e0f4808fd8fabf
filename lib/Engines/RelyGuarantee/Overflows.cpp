//===- Overflows.cpp - Numbers that a proof cannot follow -----------------===//

#include "Overflows.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"

using namespace llvm;

namespace tenon::rely {

/// The shared values with which each name may overflow.
static std::map<std::string, Bdd> overflowsOf(const Premise &premise) {
  std::map<std::string, Bdd> all;
  Bdd hidden = bitsOf(cellsWithout(premise.scene.all, premise.scene.shared), Before);
  std::map<const Part *, std::map<std::string, Bdd>> inner;
  for (const Part &part : premise.parts)
    inner[&part] = overflowsOf(*part.premise);
  for (const auto &[situation, node] : premise.exploration.situations()) {
    auto add = [&, reached = node.reached](const std::map<std::string, Bdd> &overflows) {
      for (const auto &[name, states] : overflows)
        if (reached.meets(states))
          all[name] |= reached.forget(hidden, states);
    };
    for (const Edge &edge : node.edges)
      if (edge.move)
        add(edge.move->overflows);
    for (uint32_t copy : situation.running)
      add(inner[&premise.partOf(copy)]);
  }
  return all;
}

std::string overflowIn(const Premise &premise) {
  std::map<std::string, Bdd> all = overflowsOf(premise);
  return all.empty() ? "" : all.begin()->first;
}

bool isEnvironmentCut(const Premise &premise) {
  const Scene &scene = premise.scene;
  CellList numbers;
  for (auto [id, variable, role] : enumerate(scene.programs.variables, premise.cast.roles))
    if (role == VariableRole::Shared && lacksRange(variable))
      append_range(numbers, scene.cellsOf(id));
  for (const Exploration::Node &node : make_second_range(premise.exploration.situations()))
    for (const Cell *cell : numbers) {
      // A clause may allow only every other value, so the outer half of the values counts as the end.
      const Word &value = cell->value[Before];
      if (node.reached.meets(~value.isWithin(cell->low.shifted(-1), cell->high.shifted(-1))))
        return true;
    }
  return scene.receivesAnyInt;
}

/// Splits a condition at each `&&`, and at each `forall` over constant bounds.
static void addConjuncts(Term term, TermContext &terms, std::vector<Term> &conjuncts) {
  if (term->op() == TermOp::And) {
    for (Term part : term->operands())
      addConjuncts(part, terms, conjuncts);
    return;
  }
  if (term->op() != TermOp::Not || term->operand(0)->op() != TermOp::Exists)
    return conjuncts.push_back(term);
  BinderParts parts(term->operand(0));
  if (!isConstant(parts.low) || !isConstant(parts.high))
    return conjuncts.push_back(term);
  Term body = terms.implies(parts.filter, terms.notOf(parts.body));
  for (DynamicAPInt i = parts.low->constant().numerator; i <= parts.high->constant().numerator; ++i)
    addConjuncts(terms.instantiate(body, parts.index, terms.number(Sort::integer(), i)), terms, conjuncts);
}

/// The members need bits for the whole capacity here. So the parts of assumptions that read none come first, and mostly
/// settle the question.
Bdd statesWithLongerLists(const Premise &premise, const Bdd &steps, ArrayRef<VariableId> open) {
  const Scene &scene = premise.scene;
  Cells &cells = premise.context.cells;
  std::map<VariableId, CellList> whole;
  CellList added;
  auto makeWhole = [&](VariableId id) {
    if (!whole.contains(id))
      append_range(added, whole[id] = cells.unshortenedOf(scene.programs.variables[id]));
  };
  std::set<VariableId> members;
  Bdd longer;
  for (VariableId id : open) {
    if (!isAnyShortened(scene.cellsOf(id)))
      continue;
    if (capacityOfColumn(scene.programs.variables[id]) == 0) {
      members.insert(id);
      continue;
    }
    makeWhole(id);
    for (const Cell *length : whole[id])
      longer |= Word(cells.room).isLess(length->value[After]) & length->admits(length->value[After]);
  }
  longer &= steps & scene.wellFormed & allInRange(scene.shared, Before);

  for (bool withMembers : {false, true})
    for (const Condition &assumption : premise.conditions.assumptions) {
      std::vector<Term> conjuncts;
      addConjuncts(assumption.term, *scene.programs.terms, conjuncts);
      for (Term part : conjuncts) {
        std::vector<VariableId> read = variablesOf(part);
        llvm::erase_if(read, [&](VariableId id) { return !members.contains(id); });
        if (longer.isFalse() || read.empty() == withMembers)
          continue;
        llvm::for_each(read, makeWhole);
        Bdd holds = scene.stepsOf(part, whole);
        longer &= assumption.isLasting ? holds : assumption.states.implies(holds);
      }
    }
  return longer.forget(bitsOf(added, After) & bitsOf(scene.all, After));
}

} // namespace tenon::rely
