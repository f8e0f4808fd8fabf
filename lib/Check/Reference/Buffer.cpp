//===- Buffer.cpp - The buffer of a channel -------------------------------===//
//
// A component may read a buffer's contents as `c.length` or `c.item[i]`. Such a read changes neither the buffer's
// actions nor what the environment does. A channel that no part of the system uses reads as empty, and a position after
// the last message does not count as a wrong index.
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
      : file(file),
        store(store), variableNames{{"length", channel.range}, {"item", channel.range}, {"twice", channel.range}},
        definition(channel.definition), inputLabel(file.internLabel(channel.name)),
        outputLabel(file.internLabel(channel.outputEnd->name)), clearLabel(file.clearLabelOf(channel)),
        type(channel.type) {
    capacity =
        static_cast<int64_t>(Machine(file.globalScope).evaluateStatically(*definition->capacity).number.numerator);
  }

  Outcome start(const LeafContext &) override { return {stateOf({})}; }

  LeafOffers offersAt(uint32_t state, const LeafContext &) override {
    Queue queue = queueOf(state);
    LeafOffers leafOffers{{}, std::nullopt, /*hasEnded=*/false, /*isIdle=*/true};
    if (queue.size() < capacity)
      leafOffers.offers.push_back(
          {Offer::Kind::Read,
           inputLabel,
           {},
           type,
           nullptr,
           false,
           [this, queue](const Datum &value, const SharedVariablesPtr &) { return outcomesOfWrite(queue, value); }});
    // Offer the first value to readers, or every queued value if the channel is declared `reordering`.
    for (size_t i = 0; i < queue.size() && (i == 0 || definition->reordering); ++i)
      leafOffers.offers.push_back({Offer::Kind::Write, outputLabel, queue[i].value, nullptr, nullptr, false,
                                   [this, queue, i](const Datum &, const SharedVariablesPtr &) {
                                     return Outcomes{{{stateOf(queueAfterRead(queue, i))}}};
                                   }});
    // "`c.clear;` empties the buffer."
    leafOffers.offers.push_back(
        {Offer::Kind::Action,
         clearLabel,
         {},
         nullptr,
         nullptr,
         false,
         [this](const Datum &, const SharedVariablesPtr &) { return Outcomes{{{stateOf({})}}}; }});
    return leafOffers;
  }

  /// A buffer is always idle, since values that are left in it at the end are not a deadlock.
  LeafSummary summarize(bool, const LeafContext &) override { return {.hasIdle = true}; }

private:
  struct Item {
    Datum value;
    bool isDuplicated = false;
  };
  using Queue = std::vector<Item>;
  enum { Length, Items, DuplicateFlags };

  /// Returns the possible queues after a write. A `lossy` channel may lose the value. A `duplicating` one may double
  /// it, and both copies then share one slot.
  Outcomes outcomesOfWrite(Queue queue, const Datum &value) {
    Outcomes outcomes;
    if (definition->lossy)
      outcomes.alternatives.push_back({stateOf(queue)});
    queue.push_back({*convert(value, *type)});
    outcomes.alternatives.push_back({stateOf(queue)});
    queue.back().isDuplicated = true;
    if (definition->duplicating)
      outcomes.alternatives.push_back({stateOf(queue)});
    return outcomes;
  }

  static Queue queueAfterRead(Queue queue, size_t position) {
    if (!std::exchange(queue[position].isDuplicated, false))
      queue.erase(queue.begin() + static_cast<ptrdiff_t>(position));
    return queue;
  }

  /// Returns the state for a queue. Unused slots hold the value nearest to zero.
  uint32_t stateOf(const Queue &queue) {
    Thread thread;
    thread.variables = {
        {&variableNames[Length], Datum::ofInt(std::ssize(queue))},
        {&variableNames[Items], Datum::filledWithKind(file.arrayType(*type, capacity), Datum::Kind::Number)}};
    thread.variables[Items].bufferedMessageCount = queue.size();
    if (definition->duplicating)
      thread.variables.push_back({&variableNames[DuplicateFlags],
                                  Datum::filledWithKind(file.arrayType(boolType(), capacity), Datum::Kind::Number)});
    for (auto [i, item] : enumerate(queue)) {
      thread.variables[Items].value.parts[i] = item.value;
      if (item.isDuplicated)
        thread.variables[DuplicateFlags].value.parts[i] = Datum::ofBool(true);
    }
    return store.intern(std::move(thread));
  }

  Queue queueOf(uint32_t state) {
    const Variables &variables = store[state].variables;
    Queue queue(static_cast<int64_t>(variables[Length].value.number.numerator));
    for (auto [i, item] : enumerate(queue))
      item = {variables[Items].value.parts[i],
              definition->duplicating && isTrue(variables[DuplicateFlags].value.parts[i].number)};
    return queue;
  }

  Definitions &file;
  ThreadStore &store;
  ast::Identifier variableNames[3];
  const ast::ChannelDefinition *definition = nullptr;
  InternedLabel inputLabel, outputLabel, clearLabel;
  const Type *type = nullptr;
  uint32_t capacity = 0;
};

} // namespace

std::unique_ptr<Leaf> makeBufferLeaf(const Channel &channel, Definitions &file, ThreadStore &store) {
  return std::make_unique<BufferLeaf>(channel, file, store);
}

} // namespace tenon::reference
