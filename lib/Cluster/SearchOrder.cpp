//===- SearchOrder.cpp - What rank 0 asks of the others -------------------===//

#include "SearchOrder.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon::detail {

namespace {

struct OrderWriter {
  std::vector<uint64_t> words;

  template <typename... Numbers> void put(Numbers... numbers) { (words.push_back(numbers), ...); }
  template <typename List> void putList(const List &list) {
    put(list.size());
    llvm::append_range(words, list);
  }
  void putMatcher(const LabelMatcher &matcher, const LabelTable &table) {
    std::vector<LabelId> matched;
    for (LabelId label = 0; label < table.size(); ++label)
      if (matcher.matches(label))
        matched.push_back(label);
    putList(matched);
  }
  void putProfile(const RestProfile &profile) {
    const auto &[hasEnd, hasIdle, needsMark, endCounts, labels, awaited, inner, serves] = profile;
    put(hasEnd, hasIdle, needsMark, endCounts);
    for (const std::vector<LabelId> *list : {&labels, &awaited, &inner})
      putList(*list);
    putList(serves);
  }
  void putLts(const Lts &lts) {
    putList(lts.alphabet().labels());
    put(lts.stateCount());
    for (StateId s = 0; s < lts.stateCount(); ++s) {
      put(lts.end() == s, lts.isIdle(s), lts.successors(s).size());
      for (const Transition &t : lts.successors(s))
        put(t.action, t.target);
    }
  }
};

struct OrderReader {
  const uint64_t *next;
  std::shared_ptr<LabelTable> table = std::make_shared<LabelTable>();

  uint64_t get() { return *next++; }
  bool getFlag() { return get() != 0; }
  template <typename List = std::vector<LabelId>> List getList() {
    size_t size = get();
    next += size;
    return List(next - size, next);
  }
  std::shared_ptr<const RestProfile> getProfile() {
    return std::make_shared<const RestProfile>(RestProfile{getFlag(), getFlag(), getFlag(), getFlag(), getList(),
                                                           getList(), getList(), getList<std::vector<bool>>()});
  }
  LtsRef getLts() {
    LtsBuilder builder(Alphabet(table, getList()));
    builder.reserveStates(get());
    for (StateId s = 0; s < builder.stateCount(); ++s) {
      if (getFlag())
        builder.setEnd(s);
      if (getFlag())
        builder.setIdle(s);
      for (size_t left = get(); left > 0; --left) {
        Action action = get();
        builder.addAction(s, action, get());
      }
    }
    return std::make_shared<const Lts>(builder.build("", LtsBuilder::Keep::All));
  }
};

} // namespace

std::vector<uint64_t> encodeOrder(const Network &network, const SafetyOptions &options) {
  // A new member of Network is an error here, until it is sent, too.
  const auto &[name, table, components, priority, hiding, ltsaEndRule, observer, seenAs] = network;
  OrderWriter out;
  out.put(options.wantError, options.wantDeadlock, options.stopAtFirst, options.maxStates, ltsaEndRule, table->size());
  for (LabelId label = 0; label < table->size(); ++label)
    out.putList(table->text(label));
  out.put(components.size());
  for (const Component &component : components) {
    out.putLts(*component.lts);
    out.putProfile(component.rest ? *component.rest : restProfileOf(*component.lts));
  }
  out.put(seenAs.size());
  for (auto [rule, label] : seenAs)
    out.put(rule, label);
  out.put(priority.has_value());
  if (priority) {
    out.putMatcher(priority->matcher, *table);
    out.put(priority->listedAreLow);
  }
  out.put(hiding.has_value());
  if (hiding) {
    out.putMatcher(hiding->matcher, *table);
    out.put(hiding->expose);
  }
  out.put(observer.has_value());
  if (observer) {
    out.putLts(*observer->lts);
    out.put(observer->stutters);
  }
  return std::move(out.words);
}

SearchOrder decodeOrder(llvm::ArrayRef<uint64_t> words) {
  OrderReader in{words.data()};
  SafetyOptions options{
      .wantError = in.getFlag(), .wantDeadlock = in.getFlag(), .stopAtFirst = in.getFlag(), .maxStates = in.get()};
  Network network;
  network.table = in.table;
  network.ltsaEndRule = in.getFlag();
  for (size_t left = in.get(); left > 0; --left)
    in.table->intern(in.getList<std::string>());
  for (size_t left = in.get(); left > 0; --left)
    network.components.push_back({"", in.getLts(), in.getProfile()});
  for (size_t left = in.get(); left > 0; --left) {
    LabelId rule = in.get();
    network.seenAs[rule] = in.get();
  }
  if (in.getFlag())
    network.priority = Priority{LabelMatcher(in.table, in.getList()), in.getFlag()};
  if (in.getFlag())
    network.hiding = Hiding{LabelMatcher(in.table, in.getList()), in.getFlag()};
  if (in.getFlag())
    network.observer = Observer{"", in.getLts(), in.getFlag()};
  return {std::move(network), options};
}

} // namespace tenon::detail
