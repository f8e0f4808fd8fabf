//===- DecisionNumbers.cpp - Choices within a loop ------------------------===//

#include "tenon/Core/Program/DecisionNumbers.h"

#include "tenon/Core/Program/ProgramSystem.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// These IDs lie between those of the source's binders, the order marks, and the other generated indices.
static constexpr uint32_t SuccessorMarkId = 1U << 28, FirstDecisionNumberId = 3U << 29, DecisionNumberCount = 1U << 28;

Term makeDecisionNumber(uint32_t serial, std::optional<DynamicAPInt> most, TermContext &terms) {
  assert(serial < DecisionNumberCount && "a step has a limited number of statements");
  return terms.index(FirstDecisionNumberId + serial, DynamicAPInt(0), std::move(most));
}

bool isDecisionNumber(Term index) {
  return index->variable() >= FirstDecisionNumberId && index->variable() < FirstDecisionNumberId + DecisionNumberCount;
}

bool hasDecisionNumbers(const ProgramSystem &system) {
  auto isNumber = [](const StepChoice &choice) { return isDecisionNumber(choice.index); };
  return llvm::any_of(system.components, [&](const Program &program) {
    return llvm::any_of(program.transitions, [&](const ProgramTransition &transition) {
      return llvm::any_of(transition.action.choices, isNumber);
    });
  });
}

/// The successor is the default value of a search that always succeeds: the first index from `number` to `number`.
Term markSuccessor(Term number, Term successor, TermContext &terms) {
  Term index = terms.index(SuccessorMarkId, std::nullopt, std::nullopt);
  return terms.equal(terms.bind(TermOp::First, index, number, number, terms.boolean(true), index, successor), number);
}

Term numberOfSuccessorMark(Term binder) {
  bool isMark = binder->op() == TermOp::First && binder->operand(0)->variable() == SuccessorMarkId;
  return isMark ? BinderParts(binder).low : nullptr;
}

Term findSuccessor(Term condition, Term number) {
  Term successor = nullptr;
  SmallSetVector<Term, 16> parts;
  parts.insert(condition);
  for (size_t i = 0; i < parts.size(); ++i) {
    if (numberOfSuccessorMark(parts[i]) == number) {
      if (successor)
        return nullptr;
      successor = BinderParts(parts[i]).otherwise;
      continue;
    }
    for (Term operand : parts[i]->operands())
      if (operand->hasBinders())
        parts.insert(operand);
  }
  bool isInScope =
      successor && all_of(successor->freeIndices(), [&](Term one) { return condition->mentionsIndex(one); });
  return isInScope ? successor : nullptr;
}

Term findSuccessorOfIndex(Term binder) {
  if (binder->op() != TermOp::Exists || !isDecisionNumber(binder->operand(0)))
    return nullptr;
  return findSuccessor(BinderParts(binder).body, binder->operand(0));
}

} // namespace tenon
