//===- ThreadProjections.cpp - What a rule reads of an extra thread -------===//

#include "ThreadProjections.h"

using namespace llvm;

namespace tenon {

BitVector ThreadProjections::fieldsReadBy(const FamilyRule &rule, bool isLeader) const {
  const FamilySystem &system = proof.system;
  BitVector readFields;
  for (const Field &field : system.fields)
    readFields.push_back(field.role != Field::Role::Data && field.role != Field::Role::Location);
  auto isOfOthers = [&](Term index) {
    bool isOfLeader =
        !rule.participantFamilies.empty() && index->op() == TermOp::Variable && index->variable() == FirstInput;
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

int32_t ThreadProjections::projectOntoReadFields(int32_t row, const FamilyRule &rule, bool isLeader) {
  RuleCache &cache = ruleCaches[2 * (&rule - proof.system.rules.data()) + isLeader];
  if (row >= std::ssize(cache.projectionOfRow))
    cache.projectionOfRow.resize(row + 1, -1);
  if (cache.projectionOfRow[row] >= 0)
    return cache.projectionOfRow[row];
  if (cache.readFields.empty())
    cache.readFields = fieldsReadBy(rule, isLeader);
  FamilyId family = store.familyOf(row);
  std::vector<ClampedValue> codes = store.valuesOfThreadRow(row);
  for (auto [difference, code] : zip_equal(proof.shape.threadDifferences[family], codes))
    if (!cache.readFields[difference.left.field] ||
        (difference.right.field != NoField && !cache.readFields[difference.right.field]))
      code = NotLiveValue;
  return cache.projectionOfRow[row] = store.internThreadRow(family, codes);
}

} // namespace tenon
