//===- GuestOutlines.cpp - What a rule reads of an extra thread -----------===//

#include "GuestOutlines.h"

using namespace llvm;

namespace tenon {

BitVector GuestOutlines::fieldsSeenBy(const FamilyRule &rule, bool isLeader) const {
  const FamilySystem &system = proof.system;
  BitVector readFields;
  for (const Field &field : system.fields)
    readFields.push_back(field.role != Field::Role::Data && field.role != Field::Role::Location);
  auto isOfOthers = [&](Term index) {
    bool isOfLeader = !rule.movers.empty() && index->op() == TermOp::Variable && index->variable() == FirstInput;
    return index == system.elementIndex || (isOfLeader && !isLeader);
  };
  auto lookInto = [&](Term whole) {
    for (Term part : subtermsOf(whole))
      if (part->op() == TermOp::Select && !isOfOthers(part->operand(1)))
        readFields.set(part->operand(0)->variable());
      else if (part->op() == TermOp::Variable && part->variable() < FirstInput && part->sort().kind != SortKind::Array)
        readFields.set(part->variable());
  };
  lookInto(rule.guard);
  for (const FamilyRule::Update &update : rule.updates)
    lookInto(update.value);
  return readFields;
}

int32_t GuestOutlines::outlineOf(int32_t row, const FamilyRule &rule, bool isLeader) {
  Role &role = roles[2 * (&rule - proof.system.rules.data()) + isLeader];
  if (row >= std::ssize(role.outlines))
    role.outlines.resize(row + 1, -1);
  if (role.outlines[row] >= 0)
    return role.outlines[row];
  if (role.readFields.empty())
    role.readFields = fieldsSeenBy(rule, isLeader);
  FamilyId family = store.familyOf(row);
  std::vector<ViewCode> codes = store.codesOfMember(row);
  for (auto [difference, code] : zip_equal(proof.shape.perMember[family], codes))
    if (!role.readFields[difference.left.field] ||
        (difference.right.field != NoField && !role.readFields[difference.right.field]))
      code = DeadCode;
  return role.outlines[row] = store.memberRowOf(family, codes);
}

} // namespace tenon
