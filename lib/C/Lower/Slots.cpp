//===- Slots.cpp - Reading and writing the variables of the IR ------------===//

#include "Slots.h"

namespace tenon::seq::lowering {

std::string Slots::freshName(const Slot &slot) {
  std::string name = slot.name;
  if (names.contains(name) && !slot.function.empty())
    name = slot.function.str() + "::" + name;
  unsigned count = ++names[name];
  return count == 1 ? name : name + "'" + std::to_string(count);
}

ir::VariableRef Slots::variableOf(const Slot &slot) {
  constexpr uint64_t ShortRow = 4096, LongestRow = 1 << 20;
  ir::VariableRef &known = uses[&slot].variable;
  if (known && known->type == slot.type)
    return known;
  auto variable = ir::newVariable(freshName(slot), slot.type, slot.isShared ? ir::Storage::Shared : ir::Storage::Own);
  uint64_t length = slot.type.scalarCount();
  if (slot.initial && length > LongestRow) {
    writer.abandonTranslation("the use of a very long global array");
  } else if (!slot.isArbitrary && (slot.initial || length <= ShortRow)) {
    std::vector<Rational> values = slot.initial.value_or(std::vector<Rational>());
    values.resize(length);
    variable->initial = std::make_shared<const std::vector<Rational>>(std::move(values));
  }
  return known = variable;
}

/// Records an access, and marks the slot as shared or concurrently written if another thread has used it. A thread is translated at the call that starts it, which is never in a loop. So the accesses recorded so far for its ancestors happen before its start, and are not concurrent.
void Slots::noteUse(Slot &slot, bool isWrite) {
  std::map<uint32_t, bool> &units = uses[&slot].units;
  for (auto [unit, hasWritten] : units) {
    if (unit == writer.unit)
      continue;
    facts.note(slot.isShared);
    if ((isWrite || hasWritten) && !llvm::is_contained(ancestorUnits, unit))
      facts.note(slot.isConcurrentlyWritten);
  }
  units[writer.unit] |= isWrite;
  if (slot.isConcurrentlyWritten && slot.isRead)
    writer.noteConcurrentAccess();
}

ExprRef Slots::read(Slot &slot, const ExprRef &index) {
  if (!writer.isReached())
    return ir::leastOf(slot.type.innermost());
  noteUse(slot, /*isWrite=*/false);
  if (ExprRef constant = writer.flow.constantIn(slot))
    return constant;
  facts.note(slot.isRead);
  ExprRef value = ir::use(variableOf(slot));
  if (index)
    value = withoutFailure(ir::elementOf(value, index));
  return slot.isConcurrentlyWritten ? writer.snapshot(value) : value;
}

void Slots::write(Slot &slot, const ExprRef &value, const ExprRef &index) {
  if (!writer.isReached())
    return;
  bool changes = !areSameConstant(value, writer.flow.constantIn(slot));
  noteUse(slot, changes);
  if (!changes)
    return;
  for (Loop *loop : loops)
    facts.note(loop->changed, &slot);
  writer.flow.constants[&slot] = value->constant ? value : nullptr;
  if (!slot.isRead)
    return;
  ExprRef whole = ir::use(variableOf(slot));
  if (index || !slot.type.isArray())
    return writer.store(index ? ir::elementOf(whole, index) : whole, value);
  // Fill from a temporary, since a constant array would store each of its elements.
  ExprRef element = writer.newTemporary(value->type);
  writer.store(element, value);
  writer.store(whole, ir::make(ir::Expr{ir::Op::Fill, slot.type, {element}}));
}

} // namespace tenon::seq::lowering
