//===- PartnerOrders.cpp - The distinct orders of a step's partners -------===//

#include "OrderedSteps.h"

#include "tenon/Core/Program/SharedMemory.h"

#include "llvm/ADT/STLExtras.h"

#include <set>

namespace tenon {
namespace {

/// The variables and array elements that the halves of an action read and write, for deciding whether two actions
/// commute.
class Footprint {
public:
  Footprint(const ProgramAction &action, llvm::ArrayRef<ProgramVariable> variables) : halves(action.halves) {
    for (ProgramAction &half : halves) {
      llvm::erase_if(half.stores, [&](const ProgramAction::Store &store) {
        return !variables[store.variable].isShared && !mentionsShared(store.value, variables);
      });
      for (Term condition : {half.guard, half.defined})
        if (condition)
          recordReads(condition);
      for (const ProgramAction::Store &store : half.stores)
        recordStore(store, &half == &halves.front() ? store.variable : FirstResumed + store.variable);
    }
  }

  bool commutesWith(const Footprint &other) const {
    return halves == other.halves ||
           (!overlap(writes, other.reads) && !overlap(writes, other.writes) && !overlap(reads, other.writes));
  }

private:
  /// A set of array elements, each a variable with a constant index. A null index stands for the whole variable.
  using Elements = std::set<std::pair<VariableId, Term>>;

  static bool overlap(const Elements &some, const Elements &others) {
    for (auto [variable, index] : some)
      for (auto [otherVariable, otherIndex] : others)
        if (variable == otherVariable && (!index || !otherIndex || index == otherIndex))
          return true;
    return false;
  }

  void recordReads(Term term) {
    auto note = [&](Term part, Term index) {
      if (part->op() == TermOp::Variable)
        reads.emplace(declaredVariable(part->variable()), index);
    };
    note(term, nullptr);
    for (Term part : subtermsOf(term))
      for (Term operand : part->operands())
        note(operand, part->op() == TermOp::Select && isConstant(part->operand(1)) ? part->operand(1) : nullptr);
  }

  /// Records the writes and reads of a store. `old` is the id of the variable's value before the store.
  void recordStore(const ProgramAction::Store &store, VariableId old) {
    Term rest = store.value;
    for (; rest->op() == TermOp::Store && isConstant(rest->operand(1)); rest = rest->operand(0)) {
      writes.emplace(store.variable, rest->operand(1));
      recordReads(rest->operand(2));
    }
    if (rest->op() == TermOp::Variable && rest->variable() == old)
      return;
    writes.emplace(store.variable, nullptr);
    recordReads(rest);
  }

  std::vector<ProgramAction> halves;
  Elements reads, writes;
};

class OrderFinder {
public:
  OrderFinder(const ProgramSystem &system, const StepMovers &movers) {
    std::vector<Footprint> footprints;
    for (auto mover : movers) {
      const ProgramAction &action = transitionAt(system, mover).action;
      (action.communicates() ? order : events).push_back(mover);
      if (!action.communicates())
        footprints.emplace_back(action, system.variables);
    }
    for (const Footprint &one : footprints) {
      llvm::BitVector &row = conflicts.emplace_back();
      for (const Footprint &other : footprints)
        row.push_back(!one.commutesWith(other));
    }
  }

  std::vector<StepMovers> run() {
    enumerateOrders(llvm::BitVector(events.size(), true), llvm::BitVector(events.size()));
    return std::move(completeOrders);
  }

private:
  /// Enumerates the orders of the events in `rest`. An event in `asleep` is not taken next, because that would repeat
  /// an equivalent order (Godefroid's sleep sets).
  void enumerateOrders(const llvm::BitVector &rest, llvm::BitVector asleep) {
    if (rest.none())
      completeOrders.push_back(order);
    for (unsigned next : rest.set_bits()) {
      if (!asleep[next]) {
        order.push_back(events[next]);
        enumerateOrders(llvm::BitVector(rest).reset(next), llvm::BitVector(asleep).reset(conflicts[next]));
        order.pop_back();
        asleep.set(next);
      }
      if (!conflicts[next].anyCommon(rest)) // No remaining event conflicts with `next`, so it would sleep forever.
        return;
    }
  }

  StepMovers order, events;
  std::vector<llvm::BitVector> conflicts;
  std::vector<StepMovers> completeOrders;
};

} // namespace

std::vector<StepMovers> distinctExecutionOrders(const ProgramSystem &system, const StepMovers &movers) {
  return OrderFinder(system, movers).run();
}

} // namespace tenon
