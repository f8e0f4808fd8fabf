//===- Queues.cpp - Shared channels with buffers --------------------------===//
//
// The buffer of a `shared channel` is represented as a shared variable. Other buffered channels count as shared too, if
// an `atomic` block anywhere in the file begins by using several of them. That applies to all channels of their
// declarations, whose users then cannot have prefixes.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

namespace {
enum QueueMember { QueueLength, QueueItems, QueueDuplicateFlags };
} // namespace

static size_t toSize(const Datum &value) {
  return static_cast<size_t>(static_cast<int64_t>(value.number.numerator));
}

/// Returns the shared variable that represents a buffer, with the members `length` and `item`.
Variable Machine::makeInitialVariable(const SharedChannel &channel) const {
  Datum capacity = evaluateStatically(*channel.definition->capacity);
  Type queue{Type::Kind::Record};
  queue.memberNames = {"length", "item", "twice"};
  queue.parts = {&file().rangeType(Integer(0), capacity.number.numerator),
                 &file().arrayType(typeOf(channel.definition->type), toSize(capacity))};
  if (channel.definition->duplicating)
    queue.parts.push_back(&file().arrayType(boolType(), toSize(capacity)));
  const Type *type = &file().intern(std::move(queue));
  for (const ast::LabelPart &part : reverse(channel.indices))
    type = &file().arrayType(*type, toSize(valuesOf(part).back()) + 1);
  return {&channel.name, Datum::filledWithKind(*type, Datum::Kind::Number)};
}

const SharedChannel *Machine::sharedChannelNamedBy(const ast::LabelElement &label) const {
  auto channel = file().queueChannelsByName.find(label.parts.front().name);
  return channel == file().queueChannelsByName.end() || !channel->second.unsharedBuffers.empty() ||
                 findVariable(channel->first)
             ? nullptr
             : &channel->second;
}

/// Like evaluateIndices(), but for the indices of a shared channel. It expects their declared types, so an
/// enumeration's member takes precedence over a shared variable of the same name. Returns true at once if `name` is no
/// such channel.
bool Machine::evaluateQueueIndices(Frame &frame, StringRef name, ArrayRef<ast::PathStep> steps) {
  auto channel = file().queueChannelsByName.find(name);
  if (channel == file().queueChannelsByName.end() || findVariable(name) ||
      (file().isReadableBuffer(name) && !findShared(name)))
    return true;
  ArrayRef<ast::LabelPart> indices = channel->second.indices;
  for (size_t i = 0; i < std::min(indices.size(), steps.size()); ++i) {
    if (i < frame.values.size() && frame.values[i].kind != Datum::Kind::Label)
      continue;
    const Type *type = Machine(file().globalScope).valuesOf(indices[i]).front().type;
    if (i == frame.values.size()) {
      evaluate(*steps[i].index, type);
      return false;
    }
    frame.values[i] = convertOrFail(frame.values[i], *type);
  }
  return true;
}

/// Returns the queue that the indices of a shared channel select. The step fails if an index is not declared.
Machine::Lvalue Machine::locateQueue(const SharedChannel &channel, ArrayRef<ast::PathStep> steps,
                                     ArrayRef<Datum> indices) {
  std::vector<Datum> positions;
  for (auto [part, index] : zip(channel.indices, indices)) {
    std::vector<Datum> all = Machine(file().globalScope).valuesOf(part);
    auto same = find_if(all, [text = index.text()](const Datum &one) { return one.text() == text; });
    positions.push_back(same != all.end() ? *same : index.kind == Datum::Kind::Undefined ? index : fail());
  }
  return locate(channel.name, steps, positions);
}

/// Whether a place is an item at or after the length of its buffer. Reading such an item is an ERROR.
bool Machine::isBeyondQueueLength(const Lvalue &place) const {
  ArrayRef<uint32_t> path = place.address.path;
  if (place.variable->bufferedMessageCount)
    return !path.empty() && path.front() >= *place.variable->bufferedMessageCount;
  auto channel = file().queueChannelsByName.find(place.address.name->name);
  if (place.address.leaf != VariableAddress::SharedLeaf || channel == file().queueChannelsByName.end())
    return false;
  size_t depth = channel->second.indices.size();
  if (path.size() < depth + 2 || path[depth] != QueueItems)
    return false;
  const Datum *queue = &place.variable->value;
  for (uint32_t position : path.take_front(depth))
    queue = &queue->parts[position];
  const Datum &length = queue->parts[QueueLength];
  return length.kind == Datum::Kind::Number && path[depth + 1] >= toSize(length);
}

/// Runs `c!e`, `c?x` or `c.clear` on a shared channel. Each of them is one atomic access.
void Machine::runSharedChannelStatement(Frame &frame, const ast::SimpleStatement &simple,
                                        const SharedChannel &channel) {
  size_t indices = channel.indices.size();
  AccessPath steps = pathOf(*simple.target), into = simple.place ? pathOf(*simple.place) : AccessPath();
  steps.resize(indices);
  if (!evaluateQueueIndices(frame, channel.name.name, steps) || !evaluateIndices(frame, into, indices))
    return;
  if (simple.value && frame.values.size() == indices)
    return evaluate(*simple.value, &typeOf(channel.name, steps)->part(QueueItems).part(0));
  if (frame.count == 0) {
    frame.count = tryBeginAccess() ? 1 : 0;
    return;
  }
  Lvalue place = locateQueue(channel, steps, frame.values);
  Lvalue target = simple.place
                      ? locate({simple.place->parts.front().name, {}}, into, ArrayRef(frame.values).drop_front(indices))
                      : Lvalue();
  if (simple.value)
    enqueue(place, convertOrFail(frame.values.back(), place.type->part(QueueItems).part(0)), *channel.definition);
  else if (simple.place)
    dequeue(place, target, *channel.definition);
  else
    store(place, Datum::filledWithKind(*place.type, Datum::Kind::Number));
  popFrame();
  endStep();
}

static bool comesBefore(const Datum &a, const Datum &b) {
  return a.parts.empty() ? a.number < b.number : std::ranges::lexicographical_compare(a.parts, b.parts, comesBefore);
}

/// Adds a value to a shared buffer, and blocks while that is full. A `reordering` buffer keeps its values sorted.
void Machine::enqueue(const Lvalue &place, const Datum &value, const ast::ChannelDefinition &channel) {
  Datum queue = *load(place);
  size_t length = toSize(queue.parts[QueueLength]), position = length;
  ArrayRef<Datum> items = queue.parts[QueueItems].parts;
  bool isKnown = !hasFailed && !queue.containsKind(Datum::Kind::Undefined);
  if (!passOrBlock(isKnown ? Datum::ofBool(length < items.size()) : Datum()) || !isKnown)
    return store(place, {});
  size_t fate = choose(1 + channel.lossy + channel.duplicating);
  if (channel.lossy && fate == 1)
    return;
  while (channel.reordering && position > 0 && comesBefore(value, items[position - 1]))
    --position;
  for (size_t row = QueueItems; row < queue.parts.size(); ++row) {
    std::vector<Datum> &values = queue.parts[row].parts;
    values.pop_back();
    values.insert(values.begin() + ptrdiff_t(position), row == QueueDuplicateFlags ? Datum::ofBool(fate != 0) : value);
  }
  queue.parts[QueueLength] = Datum::ofInt(int64_t(length) + 1);
  store(place, queue);
}

void Machine::dequeue(const Lvalue &place, const Lvalue &target, const ast::ChannelDefinition &channel) {
  Datum queue = *load(place), value;
  size_t length = toSize(queue.parts[QueueLength]);
  bool isKnown = !hasFailed && !queue.containsKind(Datum::Kind::Undefined);
  if (passOrBlock(isKnown ? Datum::ofBool(length > 0) : Datum()) && isKnown) {
    size_t position = choose(channel.reordering ? length : 1);
    value = queue.parts[QueueItems].parts[position];
    if (!channel.duplicating ||
        !isTrue(std::exchange(queue.parts[QueueDuplicateFlags].parts[position], Datum::ofBool(false)).number)) {
      for (Datum &row : drop_begin(queue.parts)) {
        row.parts.erase(row.parts.begin() + ptrdiff_t(position));
        row.parts.push_back(Datum::filledWithKind(row.type->part(0), Datum::Kind::Number));
      }
      queue.parts[QueueLength] = Datum::ofInt(int64_t(length) - 1);
    }
  }
  store(place, isKnown ? queue : Datum());
  store(target, value);
}

} // namespace tenon::reference
