//===- ViewStore.cpp - The set of views, and what it covers ---------------===//

#include "ViewStore.h"

#include <bit>

using namespace llvm;

namespace tenon {

std::pair<int32_t, bool> CodeRows::insert(ArrayRef<int32_t> row) {
  if (std::optional<int32_t> known = find(row))
    return {*known, false};
  rows.push_back(row.copy(memory));
  numbers[rows.back()] = size() - 1;
  return {size() - 1, true};
}

std::optional<int32_t> CodeRows::find(ArrayRef<int32_t> row) const {
  auto found = numbers.find(row);
  return found == numbers.end() ? std::nullopt : std::optional(found->second);
}

Configuration Configuration::part(uint32_t members) const {
  Configuration result(shared());
  for (unsigned later = 0; later < count; ++later) {
    if (!(members >> later & 1))
      continue;
    ++result.count;
    result.rows.push_back(member(later));
    for (unsigned earlier = 0; earlier < later; ++earlier)
      if (members >> earlier & 1)
        result.rows.push_back(pair(earlier, later));
  }
  return result;
}

Configuration Configuration::with(unsigned place, int32_t row) const {
  Configuration result(shared());
  result.count = count + 1;
  result.rows.resize(offsetOf(result.count));
  result.member(place) = row;
  for (unsigned later = 0; later < count; ++later) {
    result.member(later + (later >= place)) = member(later);
    for (unsigned earlier = 0; earlier < later; ++earlier)
      result.pair(earlier + (earlier >= place), later + (later >= place)) = pair(earlier, later);
  }
  return result;
}

ViewStore::ViewStore(unsigned members) : members(members) {
  rowOf({});
}

int32_t ViewStore::memberRowOf(FamilyId family, ArrayRef<ViewCode> row) {
  SmallVector<int32_t, 32> tagged{static_cast<int32_t>(family)};
  append_range(tagged, row);
  return memberCodes.insert(tagged).first;
}

ViewCodes ViewStore::codesOf(const Configuration &configuration) const {
  ViewCodes all;
  all.shared = codes[configuration.shared()];
  for (unsigned later = 0; later < configuration.size(); ++later) {
    all.families.push_back(familyOf(configuration.member(later)));
    all.members.push_back(memberCodes[configuration.member(later)].drop_front());
    for (unsigned earlier = 0; earlier < later; ++earlier)
      all.pairs.push_back(codes[configuration.pair(earlier, later)]);
  }
  return all;
}

ViewId ViewStore::add(const Configuration &view) {
  if (std::optional<ViewId> known = views.find(view.key()))
    return *known;
  SmallVector<ViewId, 4> parts;
  for (unsigned place = 0; place < view.size(); ++place)
    parts.push_back(add(view.part(~(uint32_t(1) << place))));
  ViewId number = views.insert(view.key()).first;
  completions.emplace_back();
  for (unsigned place = 0; place < view.size(); ++place)
    completions[parts[place]].push_back({number, viewOfMember(view, place), place});
  if (view.size() == 2)
    pairs[{parts[1], parts[0]}].push_back(number);
  return number;
}

/// It takes the new member from the completions of a view of the first few members, which are its *anchors*. The views
/// of two give the pairs with the other members, and then the larger views are looked up.
class ViewStore::Join {
public:
  Join(const ViewStore &store, const Configuration &given, ViewId since, uint64_t &tried)
      : store(store), given(given), since(since), anchors(std::min(given.size(), store.members - 1)), tried(tried) {
    for (unsigned member = 0; member < given.size(); ++member)
      alone.push_back(store.viewOfMember(given, member));
  }

  std::vector<Extension> run(function_ref<bool(ViewId)> isWanted) {
    ViewId anchored = *store.views.find(given.part((uint32_t(1) << anchors) - 1).key());
    for (const Completion &completion : store.completions[anchored]) {
      if (!isWanted(completion.alone))
        continue;
      unsigned last = completion.place < anchors ? completion.place : given.size();
      for (unsigned place = completion.place; place <= last; ++place)
        tryPlace(completion, place);
    }
    return std::move(found);
  }

private:
  void tryPlace(const Completion &completion, unsigned place) {
    ++tried;
    int32_t row = store.views[completion.alone].back();
    FamilyId family = store.familyOf(row);
    if ((place > 0 && store.familyOf(given.member(place - 1)) > family) ||
        (place < given.size() && store.familyOf(given.member(place)) < family))
      return;
    candidates.clear();
    ViewId newest = completion.view;
    for (unsigned other = anchors; store.members > 1 && other < given.size(); ++other) {
      auto entry = store.pairs.find(other < place ? std::pair(alone[other], completion.alone)
                                                  : std::pair(completion.alone, alone[other]));
      if (entry == store.pairs.end())
        return;
      candidates.push_back(entry->second);
      newest = std::max(newest, entry->second.back());
    }
    if (store.members <= 2 && newest < since)
      return;
    Extension extension{given.with(place, row), place, completion.alone};
    Configuration view = store[completion.view];
    for (unsigned anchor = 0; anchor < anchors; ++anchor)
      extension.whole.pair(anchor + (anchor >= place), place) =
          view.pair(anchor + (anchor >= completion.place), completion.place);
    addPairs(extension, 0, completion.view);
  }

  void addPairs(Extension &extension, unsigned done, ViewId newest) {
    if (done == candidates.size())
      return keepIfCovered(extension, newest);
    unsigned other = anchors + done;
    for (ViewId view : candidates[done]) {
      extension.whole.pair(other + (other >= extension.place), extension.place) = store.views[view].back();
      addPairs(extension, done + 1, std::max(newest, view));
    }
  }

  void keepIfCovered(const Extension &extension, ViewId newest) {
    for (uint32_t some = 0; store.members > 2 && some < uint32_t(1) << extension.whole.size(); ++some) {
      if (static_cast<unsigned>(std::popcount(some)) != store.members || !(some >> extension.place & 1))
        continue;
      tried += store.members;
      std::optional<ViewId> view = store.views.find(extension.whole.part(some).key());
      if (!view)
        return;
      newest = std::max(newest, *view);
    }
    if (newest >= since)
      found.push_back(extension);
  }

  const ViewStore &store;
  const Configuration &given;
  const ViewId since;
  const unsigned anchors;
  uint64_t &tried;
  SmallVector<ViewId, 4> alone;
  SmallVector<ArrayRef<ViewId>, 4> candidates; ///< For each member behind the anchors.
  std::vector<Extension> found;
};

std::vector<ViewStore::Extension> ViewStore::extensionsOf(const Configuration &given, ViewId since,
                                                          function_ref<bool(ViewId)> isWanted, uint64_t &tried) const {
  return Join(*this, given, since, tried).run(isWanted);
}

} // namespace tenon
