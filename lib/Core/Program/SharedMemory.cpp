//===- SharedMemory.cpp - Steps with shared variables ---------------------===//

#include "tenon/Core/Program/SharedMemory.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/StepConditions.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

bool mentionsShared(Term term, llvm::ArrayRef<ProgramVariable> variables) {
  return term && llvm::any_of(variablesOf(term), [&](VariableId id) {
           return isResumed(id) || (id < variables.size() && variables[id].isShared);
         });
}

bool storesShared(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables) {
  return llvm::any_of(action.variablesWritten(), [&](VariableId id) { return variables[id].isShared; });
}

std::vector<VariableId> sharedVariablesOf(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables) {
  std::vector<VariableId> ids = action.variablesRead();
  llvm::append_range(ids, action.variablesWritten());
  for (const SharedAccess &access : action.accesses)
    for (Term term : {access.condition, access.offset})
      for (VariableId id : variablesOf(term))
        if (id < FirstInput)
          ids.push_back(declaredVariable(id));
  llvm::erase_if(ids, [&](VariableId id) { return !variables[id].isShared; });
  return ids;
}

SplitCondition splitBySharing(Term condition, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms) {
  if (!mentionsShared(condition, variables))
    return {condition ? condition : terms.boolean(true), terms.boolean(true)};
  bool isNor = condition->op() == TermOp::Not && condition->operand(0)->op() == TermOp::Or;
  if (!isNor && condition->op() != TermOp::And)
    return {terms.boolean(true), condition};
  std::vector<Term> own, shared;
  for (Term part : (isNor ? condition->operand(0) : condition)->operands()) {
    SplitCondition divided = splitBySharing(isNor ? terms.notOf(part) : part, variables, terms);
    own.push_back(divided.localPart);
    shared.push_back(divided.sharedPart);
  }
  return {terms.andOf(own), terms.andOf(shared)};
}

llvm::SmallVector<uint32_t, 2> memoriesOf(const ProgramSystem &system,
                                          llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers) {
  llvm::SmallVector<uint32_t, 2> memories;
  for (auto mover : movers)
    llvm::append_range(memories, transitionAt(system, mover).sharedVariableOwners);
  llvm::sort(memories);
  memories.erase(llvm::unique(memories), memories.end());
  return memories;
}

std::vector<const ProgramTransition *> usesOfMemory(const ProgramSystem &system, uint32_t memory) {
  std::vector<const ProgramTransition *> uses;
  if (!system.components[memory].isShared)
    return uses;
  for (const Program &user : system.components)
    for (const ProgramTransition &transition : user.transitions)
      if (llvm::is_contained(transition.sharedVariableOwners, memory))
        uses.push_back(&transition);
  return uses;
}

std::vector<llvm::BitVector> liveVariables(const ProgramSystem &system, uint32_t component) {
  std::vector<llvm::BitVector> live = liveVariables(system.components[component], system.variables.size());
  for (const ProgramTransition *use : usesOfMemory(system, component))
    for (VariableId id : use->action.variablesRead())
      live.front().set(id);
  for (VariableId id : observedVariables(system))
    for (llvm::BitVector &at : live)
      at.set(id);
  return live;
}

} // namespace tenon
