//===- QueueCode.cpp - The statements of a bounded queue ------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Passes/QueueCode.h"

using namespace llvm;

namespace tenon::ir {

static StmtRef storeSafely(const ExprRef &place, const ExprRef &value) {
  return simple(Kind::Store, {}, place, value);
}

std::vector<QueueCode::SendOutcome> QueueCode::sendOutcomes() const {
  std::vector<SendOutcome> all{SendOutcome::Kept};
  if (queue.traits().duplicates)
    all.push_back(SendOutcome::Duplicated);
  if (queue.traits().loses)
    all.push_back(SendOutcome::Lost);
  return all;
}

ExprRef QueueCode::isSlotInUse(uint32_t place) const {
  return binary(Op::Less, number(place), fields[0]);
}

ExprRef QueueCode::hasRoom() const {
  return binary(Op::Less, fields[0], number(queue.size()));
}

ExprRef QueueCode::messageAt(uint32_t place) const {
  return partOf(fields[1], place);
}

StmtRef QueueCode::adjustLength(int64_t by) const {
  return storeSafely(fields[0], binary(Op::Add, fields[0], number(by)));
}

ExprRef QueueCode::sortsBeforeMessage(uint32_t place, const ExprRef &message) const {
  return bothOf(isSlotInUse(place), negation(lexicographicLess(message, messageAt(place))));
}

StmtRef QueueCode::insert(const ExprRef &message, SendOutcome fate) const {
  if (fate == SendOutcome::Lost)
    return block({});
  std::vector<StmtRef> stores;
  for (size_t row = fields.size(); --row > 0;) {
    ExprRef value = row == 1 ? message : truth(fate == SendOutcome::Duplicated);
    if (!isSorted && (row == 1 || fate == SendOutcome::Duplicated))
      stores.push_back(storeSafely(elementOf(fields[row], fields[0]), value));
    for (uint32_t i = isSorted ? queue.size() : 0; i-- > 0;) {
      ExprRef moved =
          i == 0 ? value : conditionalOf(sortsBeforeMessage(i - 1, message), value, partOf(fields[row], i - 1));
      stores.push_back(storeSafely(partOf(fields[row], i),
                                   conditionalOf(sortsBeforeMessage(i, message), partOf(fields[row], i), moved)));
    }
  }
  stores.push_back(adjustLength(1));
  return block({}, std::move(stores));
}

StmtRef QueueCode::remove(uint32_t place) const {
  // Shift the later messages of a short queue slot by slot, since constant indices suit saturation and the solver. In a
  // long queue, shift them with one block Copy.
  constexpr uint32_t FewPlaces = 32;
  std::vector<StmtRef> stores{adjustLength(-1)};
  for (const ExprRef &row : drop_begin(fields)) {
    // In an array of queues, a Copy would touch the slots of all queues, so it is not used there.
    if (queue.size() > FewPlaces && indicesOf(*row).empty()) {
      ExprRef later = binary(Op::Subtract, fields[0], number(place));
      stores.push_back(storeSafely(row, make({Op::Copy, row->type, {row, number(place), later, row, number(1)}})));
      stores.push_back(simple(Kind::Reset, {}, elementOf(row, fields[0])));
      continue;
    }
    for (uint32_t i = place; i + 1 < queue.size(); ++i)
      stores.push_back(storeSafely(partOf(row, i), partOf(row, i + 1)));
    stores.push_back(simple(Kind::Reset, {}, partOf(row, queue.size() - 1)));
  }
  if (!queue.traits().duplicates)
    return block({}, std::move(stores));
  ExprRef isDoubled = partOf(fields[2], place);
  return ifElse({}, isDoubled, simple(Kind::Reset, {}, isDoubled), block({}, std::move(stores)));
}

StmtRef QueueCode::clear() const {
  std::vector<StmtRef> resets;
  resets.reserve(fields.size());
  for (const ExprRef &field : fields)
    resets.push_back(simple(Kind::Reset, {}, field));
  return block({}, std::move(resets));
}

} // namespace tenon::ir
