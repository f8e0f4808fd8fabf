//===- QueueCode.cpp - The statements of a bounded queue ------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Passes/QueueCode.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::ir {

static StmtRef uncheckedStore(const ExprRef &place, const ExprRef &value) {
  return simpleStmt(Kind::Store, {}, place, value);
}

std::vector<QueueCode::SendOutcome> QueueCode::sendOutcomes() const {
  std::vector<SendOutcome> all{SendOutcome::StoredOnce};
  if (queueType.traits().duplicates)
    all.push_back(SendOutcome::Duplicated);
  if (queueType.traits().loses)
    all.push_back(SendOutcome::Lost);
  return all;
}

ExprRef QueueCode::isSlotInUse(uint32_t place) const {
  return binary(Op::Less, number(place), fields[0]);
}

ExprRef QueueCode::hasRoom() const {
  return binary(Op::Less, fields[0], number(queueType.size()));
}

ExprRef QueueCode::messageAt(uint32_t place) const {
  return partOf(fields[1], place);
}

StmtRef QueueCode::adjustLength(int64_t by) const {
  return uncheckedStore(fields[0], binary(Op::Add, fields[0], number(by)));
}

ExprRef QueueCode::sortsBeforeMessage(uint32_t place, const ExprRef &message) const {
  return bothOf(isSlotInUse(place), negation(lexicographicLess(message, messageAt(place))));
}

StmtRef QueueCode::insert(const ExprRef &message, SendOutcome fate) const {
  if (fate == SendOutcome::Lost)
    return block({});
  std::vector<StmtRef> stores;
  for (size_t row = fields.size(); --row > 0;) {
    ExprRef value = row == 1 ? message : boolLiteral(fate == SendOutcome::Duplicated);
    if (!isSorted && (row == 1 || fate == SendOutcome::Duplicated))
      stores.push_back(uncheckedStore(elementOf(fields[row], fields[0]), value));
    for (uint32_t i = isSorted ? queueType.size() : 0; i-- > 0;) {
      ExprRef moved =
          i == 0 ? value : conditionalOf(sortsBeforeMessage(i - 1, message), value, partOf(fields[row], i - 1));
      stores.push_back(uncheckedStore(partOf(fields[row], i),
                                      conditionalOf(sortsBeforeMessage(i, message), partOf(fields[row], i), moved)));
    }
  }
  stores.push_back(adjustLength(1));
  return block({}, std::move(stores));
}

StmtRef QueueCode::remove(uint32_t place) const {
  // Shift the later messages of a short queue slot by slot, since constant indices suit saturation and the solver. In a
  // long queue, shift them with one block Copy.
  std::vector<StmtRef> stores{adjustLength(-1)};
  for (const ExprRef &row : drop_begin(fields)) {
    // In an array of queues, a Copy would touch the slots of all queues, so it is not used there.
    if (queueType.size() > tuning::MaxSlotwiseBufferCapacity && indicesOf(*row).empty()) {
      ExprRef later = binary(Op::Subtract, fields[0], number(place));
      stores.push_back(uncheckedStore(row, make({Op::Copy, row->type, {row, number(place), later, row, number(1)}})));
      stores.push_back(simpleStmt(Kind::Reset, {}, elementOf(row, fields[0])));
      continue;
    }
    for (uint32_t i = place; i + 1 < queueType.size(); ++i)
      stores.push_back(uncheckedStore(partOf(row, i), partOf(row, i + 1)));
    stores.push_back(simpleStmt(Kind::Reset, {}, partOf(row, queueType.size() - 1)));
  }
  if (!queueType.traits().duplicates)
    return block({}, std::move(stores));
  ExprRef isDoubled = partOf(fields[2], place);
  return ifElse({}, isDoubled, simpleStmt(Kind::Reset, {}, isDoubled), block({}, std::move(stores)));
}

StmtRef QueueCode::clear() const {
  std::vector<StmtRef> resets;
  resets.reserve(fields.size());
  for (const ExprRef &field : fields)
    resets.push_back(simpleStmt(Kind::Reset, {}, field));
  return block({}, std::move(resets));
}

} // namespace tenon::ir
