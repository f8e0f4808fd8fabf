//===- Buffers.cpp - Buffered channels as components ----------------------===//

#include "Buffers.h"

#include "DataPlaces.h"
#include "DataTyper.h"

using namespace llvm;

namespace tenon {
namespace {

class BufferBuilder {
public:
  BufferBuilder(ComponentModel &buffer, const DataType &type, uint32_t capacity, bool duplicates)
      : buffer(buffer), capacity(capacity) {
    DataType count;
    count.kind = DataType::Kind::Range;
    count.high = DynamicAPInt(capacity);
    length = declare("length", count);
    rows.push_back(declare("item", type.arrayOf(capacity)));
    // A copy is a mark on the original, so that the smallest buffer can duplicate, too.
    if (duplicates)
      rows.push_back(declare("twice", DataTyper::constantBool(true, {})->type.arrayOf(capacity)));
    buffer.temporaries = variablesFor("lost", type, buffer.range);
    lost = wholeOf(FirstTemporary, type, {});
  }

  void addWrites(bool loses) {
    StatementRef hasRoom = makeAssume(DataTyper::test(DataOp::Less, valueAt(length), number(capacity)));
    DataTarget free = elementOf(rows.front(), valueAt(length));
    add({hasRoom, take(free, ""), grow(1)});
    if (rows.size() > 1)
      add({hasRoom, take(free, "duplicated"),
           makeAssign(elementOf(rows.back(), valueAt(length)), DataTyper::constantBool(true, {}), {}), grow(1)});
    if (loses)
      add({hasRoom, take(lost, "lost")});
  }

  void addRead(uint32_t position) {
    DataAction give;
    give.kind = DataAction::Kind::Write;
    give.channel = buffer.writes.front();
    give.value = valueAt(elementOf(rows.front(), number(position)));
    std::shared_ptr<Statement> removal = makeStatement(Statement::Kind::Block, {}, {grow(-1)});
    for (const DataTarget &row : rows)
      for (uint32_t i = position; i < capacity; ++i)
        removal->children.push_back(
            makeAssign(elementOf(row, number(i)),
                       i + 1 < capacity ? valueAt(elementOf(row, number(i + 1))) : leastOf(row.type.element()), {}));
    if (rows.size() > 1) {
      DataTarget twice = elementOf(rows.back(), number(position));
      removal = makeStatement(Statement::Kind::If, {}, {reset(twice), removal});
      removal->condition = valueAt(twice);
    }
    add({makeAssume(DataTyper::test(DataOp::Less, number(position), valueAt(length))), makeAction(give), removal});
  }

  void addClear() {
    DataAction clear;
    clear.labels = buffer.alphabet;
    add({makeAction(clear), reset(length), reset(rows.front()), reset(rows.back())});
  }

private:
  static DataExprRef number(int64_t value) { return DataTyper::constantInt(DynamicAPInt(value), {}); }
  static StatementRef reset(const DataTarget &place) { return makeAssign(place, leastOf(place.type), {}); }
  StatementRef grow(int64_t by) const {
    return makeAssign(length, DataTyper::make(DataOp::Add, {}, {}, {valueAt(length), number(by)}), {});
  }

  StatementRef take(const DataTarget &place, StringRef remark) const {
    DataAction read;
    read.kind = DataAction::Kind::Read;
    read.channel = buffer.reads.front();
    read.target = withParts(place);
    read.remark = remark;
    return makeAction(read);
  }

  DataTarget declare(const std::string &name, const DataType &type) {
    DataTarget place = wholeOf(static_cast<uint32_t>(buffer.variables.size()), type, {});
    append_range(buffer.variables, variablesFor(name, type, buffer.range));
    initialize(buffer.variables, place, leastOf(type));
    return place;
  }

  void add(std::vector<StatementRef> statements) {
    buffer.states.front().transitions.push_back({makeAtomic(buffer.range, std::move(statements)), 0});
  }

  ComponentModel &buffer;
  uint32_t capacity;
  DataTarget length, lost;
  std::vector<DataTarget> rows; ///< The items, and perhaps which of them will be read twice.
};

} // namespace

std::shared_ptr<const ComponentModel> makeBuffer(const Model &model, uint32_t input, uint32_t output, uint32_t capacity,
                                                 const ast::ChannelDefinition &definition) {
  const ChannelModel &channel = model.channels[input];
  auto buffer = std::make_shared<ComponentModel>();
  buffer->name = "buffer " + std::to_string(capacity) + (definition.lossy ? " lossy" : "") +
                 (definition.duplicating ? " duplicating" : "") + (definition.reordering ? " reordering" : "");
  buffer->declaredName = channel.name;
  buffer->range = buffer->extended = channel.range;
  buffer->definitionRange = definition.range;
  buffer->isAutomaton = buffer->isBuffer = true;
  buffer->reads = {input};
  buffer->writes = {output};
  buffer->alphabet = {model.labels->extended(channel.label, PathPart(channel.bufferWord("clear")))};
  buffer->states.emplace_back().name = "Buffer";
  buffer->states.front().isIdle = true;
  BufferBuilder builder(*buffer, channel.type, capacity, definition.duplicating);
  builder.addWrites(definition.lossy);
  for (uint32_t position = 0; position < (definition.reordering ? capacity : 1); ++position)
    builder.addRead(position);
  builder.addClear();
  return buffer;
}

} // namespace tenon
