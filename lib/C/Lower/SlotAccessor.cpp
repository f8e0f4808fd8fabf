//===- SlotAccessor.cpp - Reading and writing the variables of the IR -----===//

#include "SlotAccessor.h"

#include "tenon/Support/Tuning.h"

namespace tenon::seq::lowering {

std::string SlotAccessor::freshName(const Slot &slot) {
  std::string name = slot.name;
  if (useCountOfName.contains(name) && !slot.functionName.empty())
    name = slot.functionName.str() + "::" + name;
  unsigned count = ++useCountOfName[name];
  return count == 1 ? name : name + "'" + std::to_string(count);
}

ir::VariableRef SlotAccessor::variableOf(const Slot &slot) {
  ir::VariableRef &known = usageOfSlot[&slot].variable;
  if (known && known->type == slot.type)
    return known;
  auto variable = ir::newVariable(freshName(slot), slot.type, slot.isShared ? ir::Storage::Shared : ir::Storage::Own);
  uint64_t length = slot.type.scalarCount();
  if (slot.initial && length > tuning::MaxTranslatedCGlobalLength) {
    writer.abandonTranslation("the use of a very long global array");
  } else if (!slot.startsArbitrary && (slot.initial || length <= tuning::MaxZeroedCLocalArrayLength)) {
    std::vector<Rational> values = slot.initial.value_or(std::vector<Rational>());
    values.resize(length);
    variable->initial = std::make_shared<const std::vector<Rational>>(std::move(values));
  }
  return known = variable;
}

/// Records an access, and marks the slot as shared or concurrently written if another thread has used it. A thread is
/// translated at the call that starts it, which is never in a loop. So the accesses recorded so far for its ancestors
/// happen before its start, and are not concurrent.
void SlotAccessor::recordAccess(Slot &slot, bool isWrite) {
  std::map<uint32_t, bool> &units = usageOfSlot[&slot].hasWrittenByUnit;
  for (auto [unit, hasWritten] : units) {
    if (unit == writer.currentUnit)
      continue;
    facts.recordFact(slot.isShared);
    if ((isWrite || hasWritten) && !llvm::is_contained(ancestorUnits, unit))
      facts.recordFact(slot.isConcurrentlyWritten);
  }
  units[writer.currentUnit] |= isWrite;
  if (slot.isConcurrentlyWritten && slot.isRead)
    writer.recordConcurrentAccess();
}

ExprRef SlotAccessor::read(Slot &slot, const ExprRef &index) {
  if (!writer.isCurrentPointReachable())
    return ir::literalNearestZero(slot.type.innermostElement());
  recordAccess(slot, /*isWrite=*/false);
  if (ExprRef constant = writer.flow.constantValueOf(slot))
    return constant;
  facts.recordFact(slot.isRead);
  ExprRef value = ir::variableExpr(variableOf(slot));
  if (index)
    value = asNonFailingExpr(ir::elementOf(value, index));
  return slot.isConcurrentlyWritten ? writer.snapshot(value) : value;
}

void SlotAccessor::write(Slot &slot, const ExprRef &value, const ExprRef &index) {
  if (!writer.isCurrentPointReachable())
    return;
  bool changes = !areSameConstant(value, writer.flow.constantValueOf(slot));
  recordAccess(slot, changes);
  if (!changes)
    return;
  for (Loop *loop : enclosingLoops)
    facts.recordFact(loop->modifiedSlots, &slot);
  writer.flow.constants[&slot] = value->constant ? value : nullptr;
  if (!slot.isRead)
    return;
  ExprRef whole = ir::variableExpr(variableOf(slot));
  if (index || !slot.type.isArray())
    return writer.store(index ? ir::elementOf(whole, index) : whole, value);
  // Fill from a temporary, since a constant array would store each of its elements.
  ExprRef element = writer.newTemporary(value->type);
  writer.store(element, value);
  writer.store(whole, ir::make(ir::Expr{ir::Op::Fill, slot.type, {element}}));
}

} // namespace tenon::seq::lowering
