//===- BoundedLoops.cpp - Termination analysis of loops -------------------===//

#include "BoundedLoops.h"

#include "ControlFlow.h"
#include "PromotedVariables.h"

#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq::threads {

namespace {

/// A set of instructions of one function, as sorted addresses.
using Region = std::vector<Address>;

/// An assignment that adds a constant to its variable or divides it by a constant, such as `i += 2` or `n /= 10`.
struct CounterUpdate {
  Address address = 0;
  int64_t stride = 0; ///< The amount added. A division counts as -1, since it lowers a positive number by at least 1.
  bool mayWrap = false;
  bool divides = false; ///< True for a division or right shift, which leaves 0 unchanged.
  /// True for a signed division, which lowers only positive numbers and raises negative ones.
  bool needsPositiveValue = false;
  bool isOnlyWrite = false; ///< True if nothing else in the cycle writes the variable.
  Address onlyGuard =
      None; ///< If set, the only branch that counts as a guard of the update. That branch is a test like `i != n`.
};

class LoopRanker {
public:
  LoopRanker(const Bytecode &code, const Program &program, bool checksOverflow)
      : result{BitVector(code.instructions.size()), BitVector(code.instructions.size())}, code(code), program(program),
        checksOverflow(checksOverflow) {}

  /// Finds the cycles within `region`, and adds to `result` the loops for which no ranking function is found.
  void classifyLoops(const Region &region);

  UnboundedLoops result;
  decltype(PromotedVariables::registersWrittenByCall) registersWrittenByCall;

private:
  SmallVector<Register, 2> registersSetAt(Address at) const;
  SmallVector<Address, 2> feasibleSuccessors(Address at) const;
  std::vector<Region> cyclesIn(const Region &region) const;
  const Instruction &withoutConversions(const Instruction &value, unsigned width) const;
  std::optional<CounterUpdate> counterUpdateAt(Address write) const;
  bool isInvariant(const Instruction &value, const Region &cycle) const;
  bool branchBoundsUpdate(Address branch, bool outcome, const CounterUpdate &change, const Region &cycle) const;
  bool isGuarded(const CounterUpdate &change, ArrayRef<Address> writes, const Region &cycle) const;
  bool alwaysReachesLimit(CounterUpdate change, const Region &cycle) const;
  bool isMonotone(ArrayRef<Address> writes, const Region &cycle) const;

  const Bytecode &code;
  const Program &program;
  const bool checksOverflow;
};

} // namespace

SmallVector<Register, 2> LoopRanker::registersSetAt(Address at) const {
  SmallVector<Register, 2> registers = registersWrittenByCall.lookup(at);
  registers.push_back(code.instructions[at].destination);
  return registers;
}

/// Returns the successors of an instruction, skipping a branch whose outcome is known. For example, the branch on `a &&
/// b` is decided on the path where `a` was false.
SmallVector<Address, 2> LoopRanker::feasibleSuccessors(Address at) const {
  const Instruction &now = code.instructions[at];
  if (now.code != Code::Move)
    return successorsOf(code, at);
  Address next = at + 1;
  while (code.instructions[next].code == Code::Jump)
    next = code.instructions[next].target;
  const Instruction &branch = code.instructions[next], &moved = definitionOfOperand(code, now, 0);
  if (branch.code != Code::Branch || branch.operands.front() != now.destination || moved.code != Code::Constant)
    return {at + 1};
  return {moved.constant ? next + 1 : branch.target};
}

std::vector<Region> LoopRanker::cyclesIn(const Region &region) const {
  std::vector<SmallVector<uint32_t, 2>> edges(region.size());
  for (auto [from, targets] : zip(region, edges))
    for (Address next : feasibleSuccessors(from))
      if (auto found = lower_bound(region, next); found != region.end() && *found == next)
        targets.push_back(static_cast<uint32_t>(found - region.begin()));
  Components components = findComponents(static_cast<uint32_t>(region.size()), [&](uint32_t node, size_t i) {
    return i < edges[node].size() ? std::optional(edges[node][i]) : std::nullopt;
  });
  std::vector<Region> cycles(components.count());
  for (auto [at, component] : zip(region, components.componentOfNode))
    if (!components.isTrivial[component])
      cycles[component].push_back(at);
  erase_if(cycles, std::mem_fn(&Region::empty));
  return cycles;
}

/// Returns the source of a value, looking through integer conversions that keep at least `width` bits.
const Instruction &LoopRanker::withoutConversions(const Instruction &value, unsigned width) const {
  bool converts = value.code == Code::Compute && value.op == Op::Convert && value.type.width >= width &&
                  !value.type.isFloat && !value.operandType.isFloat;
  return converts ? withoutConversions(definitionOfOperand(code, value, 0), width) : value;
}

std::optional<CounterUpdate> LoopRanker::counterUpdateAt(Address at) const {
  constexpr int64_t MaxStride = int64_t(1) << 32;
  const Instruction &write = code.instructions[at];
  if (write.code != Code::WriteVariable || write.type.isFloat || write.type.width < 8)
    return std::nullopt;
  const Instruction &stored = definitionOfOperand(code, write, 0), &step = withoutConversions(stored, write.type.width);
  if ((step.code != Code::Compute && step.code != Code::Offset) || step.operands.size() != 2)
    return std::nullopt;
  const Instruction &old = withoutConversions(definitionOfOperand(code, step, 0), write.type.width),
                    &amount = withoutConversions(definitionOfOperand(code, step, 1), write.type.width);
  if (old.code != Code::ReadVariable || old.operands.front() != write.destination || amount.code != Code::Constant ||
      amount.constant == 0 || amount.constant < -MaxStride || amount.constant > MaxStride)
    return std::nullopt;
  if (step.code == Code::Offset)
    return step.constant ? std::optional(CounterUpdate{at, step.constant < 0 ? -amount.constant : amount.constant,
                                                       !checksOverflow || !step.mustStayInObject})
                         : std::nullopt;
  // An unsigned division of a widened negative number may leave the variable unchanged, so it is not progress.
  bool keepsValue = step.type.isSigned || step.type.width == write.type.width;
  if (keepsValue &&
      ((step.op == Op::Divide && amount.constant > 1) || (step.op == Op::ShiftRight && amount.constant > 0)))
    return step.op == Op::Divide || !step.type.isSigned
               ? std::optional(CounterUpdate{at, -1, true, true, step.type.isSigned})
               : std::nullopt;
  if (step.op != Op::Add && step.op != Op::Subtract)
    return std::nullopt;
  bool overflowFails =
      checksOverflow && !program.usesUnboundedIntegers && step.type.isSigned && !step.overflowWraps && &stored == &step;
  return CounterUpdate{at, step.op == Op::Add ? amount.constant : -amount.constant, !overflowFails};
}

bool LoopRanker::isInvariant(const Instruction &value, const Region &cycle) const {
  if (value.code == Code::ReadVariable)
    return none_of(cycle, [&](Address at) { return is_contained(registersSetAt(at), value.operands.front()); });
  return value.code == Code::Constant ||
         (value.code == Code::Compute && isInvariant(definitionOfOperand(code, value, 0), cycle) &&
          isInvariant(definitionOfOperand(code, value, value.operands.size() - 1), cycle));
}

static Op withSwappedOperands(Op comparison) {
  return comparison == Op::Less           ? Op::Greater
         : comparison == Op::LessEqual    ? Op::GreaterEqual
         : comparison == Op::Greater      ? Op::Less
         : comparison == Op::GreaterEqual ? Op::LessEqual
                                          : comparison;
}

static Op negatedComparison(Op comparison) {
  return comparison == Op::Less           ? Op::GreaterEqual
         : comparison == Op::LessEqual    ? Op::Greater
         : comparison == Op::Greater      ? Op::LessEqual
         : comparison == Op::GreaterEqual ? Op::Less
         : comparison == Op::Equal        ? Op::NotEqual
                                          : Op::Equal;
}

/// Returns true if this outcome of a branch shows that the update cannot move its variable past a limit, as `i < n`
/// does for `i++`.
bool LoopRanker::branchBoundsUpdate(Address branch, bool outcome, const CounterUpdate &change,
                                    const Region &cycle) const {
  const Instruction &write = code.instructions[change.address],
                    &test = definitionOfOperand(code, code.instructions[branch], 0);
  if (test.code != Code::Compute || test.op < Op::Less || test.op > Op::NotEqual || test.operandType.isFloat)
    return false;
  auto readsVariable = [&](size_t side) {
    const Instruction &read = withoutConversions(definitionOfOperand(code, test, side), write.type.width);
    // In `while (n--)`, the test reads the old value of `n`, and still shows that this decrement has not wrapped
    // around.
    auto overwrites = [&](const Instruction &now) {
      return now.destination == write.destination && !(change.isOnlyWrite && &now == &write);
    };
    return read.code == Code::ReadVariable && read.operands.front() == write.destination &&
           std::none_of(&read, &code.instructions[branch], overwrites);
  };
  size_t side = readsVariable(0) ? 0 : 1;
  if (!readsVariable(side))
    return false;
  Op relation = outcome ? test.op : negatedComparison(test.op);
  relation = side == 0 ? relation : withSwappedOperands(relation);
  const Instruction &limit = definitionOfOperand(code, test, 1 - side);
  bool rises = change.stride > 0, isStrict = relation == (rises ? Op::Less : Op::Greater);
  if (change.onlyGuard != None) {
    bool isOfType = limit.code == Code::Constant
                        ? limit.constant >= 0 && limit.constant <= maxIntN(write.type.width)
                        : test.operandType.width == write.type.width && isInvariant(limit, cycle);
    return branch == change.onlyGuard && relation == Op::NotEqual && isOfType;
  }
  // A variable that is decremented by 1 or divided eventually reaches 0, even if it wraps around first.
  if (relation == Op::NotEqual)
    return !program.usesUnboundedIntegers && change.stride == -1 && !change.needsPositiveValue &&
           limit.code == Code::Constant && limit.constant == 0;
  if (!isStrict && relation != (rises ? Op::LessEqual : Op::GreaterEqual))
    return false;
  if (change.needsPositiveValue && !test.operandType.isSigned)
    return false;
  if (limit.code == Code::Constant && limit.constant >= 0) {
    int64_t room = rises ? maxIntN(write.type.width) - limit.constant : limit.constant;
    return room >= std::abs(change.stride) - isStrict;
  }
  if (change.divides && (test.operandType.isSigned || program.usesUnboundedIntegers))
    return false;
  if (program.usesUnboundedIntegers)
    return isInvariant(limit, cycle);
  // A strict comparison with any limit of the same width rules out wraparound in the next step. Clang's unsigned
  // comparisons use 64 bits, which does not count as widening.
  const Instruction &compared = definitionOfOperand(code, test, side);
  bool isWidened = test.operandType.width != write.type.width &&
                   !(program.clangBytecode && !test.operandType.isSigned && limit.type.width == write.type.width);
  return isStrict && std::abs(change.stride) == 1 && compared.code == Code::ReadVariable && !isWidened;
}

/// Returns true if every path from a write of the variable to this update passes a branch that satisfies
/// branchBoundsUpdate(). Then the update can wrap around only the first time that it runs.
bool LoopRanker::isGuarded(const CounterUpdate &change, ArrayRef<Address> writes, const Region &cycle) const {
  SmallVector<Address> worklist;
  for (Address write : writes)
    worklist.push_back(write + 1);
  for (DenseSet<Address> seen; !worklist.empty();) {
    Address at = worklist.pop_back_val();
    if (at == change.address)
      return false;
    if (!binary_search(cycle, at) || !seen.insert(at).second)
      continue;
    for (Address next : feasibleSuccessors(at))
      if (code.instructions[at].code != Code::Branch || !branchBoundsUpdate(at, next == at + 1, change, cycle))
        worklist.push_back(next);
  }
  return true;
}

/// Returns true if the variable only counts by 1, and each iteration tests it for a limit. Such a variable takes every
/// value of its type, so it reaches the limit.
bool LoopRanker::alwaysReachesLimit(CounterUpdate change, const Region &cycle) const {
  if (program.usesUnboundedIntegers || !change.isOnlyWrite || change.divides || std::abs(change.stride) != 1 ||
      definitionOfOperand(code, code.instructions[change.address], 0).code == Code::Offset)
    return false;
  return any_of(cycle, [&](Address at) {
    change.onlyGuard = at;
    return code.instructions[at].code == Code::Branch &&
           (branchBoundsUpdate(at, true, change, cycle) || branchBoundsUpdate(at, false, change, cycle)) &&
           isGuarded(change, change.address, cycle);
  });
}

/// Returns true if a variable moves in only one direction. `writes` are all of its writes within the cycle.
bool LoopRanker::isMonotone(ArrayRef<Address> writes, const Region &cycle) const {
  bool onlyDivides =
      all_of(writes, [&](Address write) { return counterUpdateAt(write).value_or(CounterUpdate()).divides; });
  std::optional<bool> rises;
  return all_of(writes, [&](Address write) {
    std::optional<CounterUpdate> change = counterUpdateAt(write);
    if (!change || std::exchange(rises, change->stride > 0) == (change->stride < 0))
      return false;
    change->needsPositiveValue &= !onlyDivides;
    change->isOnlyWrite = writes.size() == 1;
    return !change->mayWrap || isGuarded(*change, writes, cycle) || alwaysReachesLimit(*change, cycle);
  });
}

void LoopRanker::classifyLoops(const Region &region) {
  for (Region &cycle : cyclesIn(region)) {
    std::map<Register, SmallVector<Address>> writes;
    for (Address at : cycle)
      for (Register set : registersSetAt(at))
        writes[set].push_back(at);
    SmallVector<Address> removed;
    for (ArrayRef<Address> ofVariable : make_second_range(writes))
      if (isMonotone(ofVariable, cycle))
        append_range(removed, ofVariable);
    // Without a monotone variable, mark the outermost loop as unbounded. Its inner loops may still be bounded.
    if (removed.empty())
      for (Address at : cycle) {
        result.loopBodies.set(at);
        if (is_contained(feasibleSuccessors(at), cycle.front())) {
          result.backJumps.set(at);
          removed.push_back(at);
        }
      }
    erase_if(cycle, [&](Address at) { return is_contained(removed, at); });
    classifyLoops(cycle);
  }
}

UnboundedLoops findUnboundedLoops(const Bytecode &code, const Program &program, bool checksOverflow) {
  std::vector<Region> functions(code.routines.size());
  BitVector hasLoop(code.routines.size());
  for (auto [at, now] : enumerate(code.instructions)) {
    functions[now.function].push_back(static_cast<Address>(at));
    hasLoop[now.function] = hasLoop[now.function] || now.code == Code::BackJump;
  }
  std::optional<PromotedVariables> promoted = promoteVariables(code, program);
  LoopRanker ranker(promoted ? promoted->code : code, program, checksOverflow);
  if (promoted)
    ranker.registersWrittenByCall = std::move(promoted->registersWrittenByCall);
  for (FunctionId function : hasLoop.set_bits())
    ranker.classifyLoops(functions[function]);
  return std::move(ranker.result);
}

} // namespace tenon::seq::threads
