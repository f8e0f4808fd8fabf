//===- Buffer.cpp - The buffer of a channel -------------------------------===//
//
// A component may read a buffer's contents as `c.length` or `c.item[i]`. Such a read changes neither the buffer's actions
// nor what the environment does. A channel that no part of the system uses reads as empty, and a position after the
// last message does not count as a wrong index.
//
// Any one component can do `c.clear` without synchronizing with the other components. That also holds for an action
// that is renamed to `c.clear`, if the system has the buffer `c` or a component that clears it. But `c.clear` becomes a
// plain action if a relabelling renames only one of `c` and `c.clear`, or gives the name `c.clear` to a channel. All
// parts with that action then synchronize, even within a named composition. `c.all.clear`, whose index is a fixed word
// or a value of another type, is a plain action too.
//
//===----------------------------------------------------------------------===//

#include "Leaves.h"

using namespace llvm;

namespace tenon::reference {
namespace {

/// A channel's buffer as a part of the system. "`channel c : T buffer 3;` queues up to three values, and blocks the
/// writer when it is full." Properties can read the number of values as `c.length`, and the first as `c.item[0]`.
class BufferLeaf final : public Leaf {
public:
  BufferLeaf(const Channel &channel, Definitions &file, ThreadStore &store)
      : file(file), store(store), names{{"length", channel.range}, {"item", channel.range}, {"twice", channel.range}},
        definition(channel.definition), input(file.nameOf(channel.name)), output(file.nameOf(channel.output->name)),
        clear(file.clearLabelOf(channel)), type(channel.type) {
    capacity = static_cast<int64_t>(Machine(file.globalScope).compute(*definition->capacity).number.numerator);
  }

  Outcome start(const LeafContext &) override { return {stateOf({})}; }

  LeafOffers offersAt(uint32_t state, const LeafContext &) override {
    Queue queue = queueOf(state);
    LeafOffers prospect{{}, std::nullopt, /*hasEnded=*/false, /*isIdle=*/true};
    if (queue.size() < capacity)
      prospect.offers.push_back(
          {Offer::Kind::Read, input, {}, type, nullptr, false, [this, queue](const Datum &value, const Memory &) {
             return written(queue, value);
           }});
    // Offer the first value to readers, or every queued value if the channel is declared `reordering`.
    for (size_t i = 0; i < queue.size() && (i == 0 || definition->reordering); ++i)
      prospect.offers.push_back(
          {Offer::Kind::Write, output, queue[i].value, nullptr, nullptr, false,
           [this, queue, i](const Datum &, const Memory &) { return Outcomes{{{stateOf(without(queue, i))}}}; }});
    // "`c.clear;` empties the buffer."
    prospect.offers.push_back(
        {Offer::Kind::Action, clear, {}, nullptr, nullptr, false, [this](const Datum &, const Memory &) {
           return Outcomes{{{stateOf({})}}};
         }});
    return prospect;
  }

  /// A buffer is always idle, since values that are left in it at the end are not a deadlock.
  LeafSummary profile(bool, const LeafContext &) override { return {.hasIdle = true}; }

private:
  struct Item {
    Datum value;
    bool isDoubled = false;
  };
  using Queue = std::vector<Item>;
  enum { Length, Items, Twice };

  /// Returns the possible queues after a write. A `lossy` channel may lose the value. A `duplicating` one may double it,
  /// and both copies then share one slot.
  Outcomes written(Queue queue, const Datum &value) {
    Outcomes outcomes;
    if (definition->lossy)
      outcomes.all.push_back({stateOf(queue)});
    queue.push_back({*convert(value, *type)});
    outcomes.all.push_back({stateOf(queue)});
    queue.back().isDoubled = true;
    if (definition->duplicating)
      outcomes.all.push_back({stateOf(queue)});
    return outcomes;
  }

  static Queue without(Queue queue, size_t position) {
    if (!std::exchange(queue[position].isDoubled, false))
      queue.erase(queue.begin() + static_cast<ptrdiff_t>(position));
    return queue;
  }

  /// Returns the state for a queue. Unused slots hold the value nearest to zero.
  uint32_t stateOf(const Queue &queue) {
    Thread thread;
    thread.variables = {{&names[Length], Datum::ofInt(std::ssize(queue))},
                        {&names[Items], Datum::filled(file.arrayType(*type, capacity), Datum::Kind::Number)}};
    thread.variables[Items].messages = queue.size();
    if (definition->duplicating)
      thread.variables.push_back(
          {&names[Twice], Datum::filled(file.arrayType(boolType(), capacity), Datum::Kind::Number)});
    for (auto [i, item] : enumerate(queue)) {
      thread.variables[Items].value.parts[i] = item.value;
      if (item.isDoubled)
        thread.variables[Twice].value.parts[i] = Datum::ofBool(true);
    }
    return store.numberOf(std::move(thread));
  }

  Queue queueOf(uint32_t state) {
    const Variables &variables = store[state].variables;
    Queue queue(static_cast<int64_t>(variables[Length].value.number.numerator));
    for (auto [i, item] : enumerate(queue))
      item = {variables[Items].value.parts[i],
              definition->duplicating && isTrue(variables[Twice].value.parts[i].number)};
    return queue;
  }

  Definitions &file;
  ThreadStore &store;
  ast::Identifier names[3];
  const ast::ChannelDefinition *definition = nullptr;
  Name input, output, clear;
  const Type *type = nullptr;
  uint32_t capacity = 0;
};

} // namespace

std::unique_ptr<Leaf> bufferLeaf(const Channel &channel, Definitions &file, ThreadStore &store) {
  return std::make_unique<BufferLeaf>(channel, file, store);
}

} // namespace tenon::reference
