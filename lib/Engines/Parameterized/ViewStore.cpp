//===- ViewStore.cpp - The set of views, and their extensions -------------===//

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

Configuration Configuration::projectedOnto(uint32_t members) const {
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

Configuration Configuration::withMember(unsigned place, int32_t row) const {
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
    all.members.push_back(codesOfMember(configuration.member(later)));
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
    parts.push_back(add(view.projectedOnto(~(uint32_t(1) << place))));
  ViewId number = views.insert(view.key()).first;
  completions.emplace_back();
  newestViewWith.push_back(number);
  for (unsigned place = 0; place < view.size(); ++place) {
    ViewId singleView = viewOfMember(view, place);
    completions[parts[place]].push_back({number, {singleView, view.member(place), place}});
    newestViewWith[singleView] = number;
  }
  if (view.size() == 2)
    pairs[{parts[1], parts[0]}].push_back(number);
  return number;
}

/// Enumerates the extensions of a configuration by one thread. The candidates come from the stored extensions of a *prefix* view, which has the configuration's first few threads. Two-thread views then supply the new thread's relation to each remaining thread. Finally, all larger views within the result are looked up in the store.
class ViewStore::Join {
public:
  Join(const ViewStore &store, const Configuration &given, ViewId since,
       function_ref<bool(const Guest &, const Configuration &)> visit)
      : store(store), given(given), since(since), anchors(std::min(given.size(), store.members - 1)), visit(visit) {
    for (unsigned member = 0; member < given.size(); ++member)
      singleView.push_back(store.viewOfMember(given, member));
  }

  uint64_t run(function_ref<bool(const Guest &)> isWanted) {
    // A new extension needs a new view that contains one of the given threads.
    if (given.size() > 0 && store.members > 1 &&
        all_of(singleView, [&](ViewId view) { return store.newestViewWith[view] < since; }))
      return given.size();
    ViewId anchored = *store.views.find(given.projectedOnto((uint32_t(1) << anchors) - 1).key());
    for (size_t i = 0, count = store.completions[anchored].size(); i < count && goesOn; ++i) {
      Completion completion = store.completions[anchored][i];
      unsigned last = completion.guest.place < anchors ? completion.guest.place : given.size();
      for (guest = completion.guest; guest.place <= last; ++guest.place, ++tried)
        if (isWanted(guest))
          tryPlace(completion);
    }
    return tried;
  }

private:
  void tryPlace(const Completion &completion) {
    ++tried;
    unsigned place = guest.place;
    FamilyId family = store.familyOf(guest.row);
    if ((place > 0 && store.familyOf(given.member(place - 1)) > family) ||
        (place < given.size() && store.familyOf(given.member(place)) < family))
      return;
    candidates.clear();
    ViewId latest = completion.view;
    for (unsigned other = anchors; store.members > 1 && other < given.size(); ++other) {
      auto entry = store.pairs.find(other < place ? std::pair(singleView[other], guest.singleView)
                                                  : std::pair(guest.singleView, singleView[other]));
      if (entry == store.pairs.end())
        return;
      candidates.emplace_back(ArrayRef(entry->second));
      latest = std::max(latest, entry->second.back());
    }
    if (store.members <= 2 && latest < since)
      return;
    Configuration whole = given.withMember(place, guest.row), view = store[completion.view];
    for (unsigned anchor = 0; anchor < anchors; ++anchor)
      whole.pair(anchor + (anchor >= place), place) =
          view.pair(anchor + (anchor >= completion.guest.place), completion.guest.place);
    addPairs(whole, 0, completion.view);
  }

  void addPairs(Configuration &whole, unsigned done, ViewId latest) {
    if (done == candidates.size())
      return visitIfCovered(whole, latest);
    unsigned other = anchors + done;
    for (ViewId view : candidates[done]) {
      whole.pair(other + (other >= guest.place), guest.place) = store.views[view].back();
      addPairs(whole, done + 1, std::max(latest, view));
    }
  }

  void visitIfCovered(const Configuration &whole, ViewId latest) {
    tried += whole.size();
    for (uint32_t some = 0; store.members > 2 && some < uint32_t(1) << whole.size(); ++some) {
      if (static_cast<unsigned>(std::popcount(some)) != store.members || !(some >> guest.place & 1))
        continue;
      tried += 2 * store.members;
      std::optional<ViewId> view = store.views.find(whole.projectedOnto(some).key());
      if (!view)
        return;
      latest = std::max(latest, *view);
    }
    goesOn = goesOn && (latest < since || visit(guest, whole));
  }

  const ViewStore &store;
  const Configuration &given;
  const ViewId since;
  const unsigned anchors;
  const function_ref<bool(const Guest &, const Configuration &)> visit;
  SmallVector<ViewId, 4> singleView;
  Guest guest{};
  SmallVector<SmallVector<ViewId, 12>, 4> candidates; ///< For each thread after the prefix, the two-thread views that pair it with the new thread.
  uint64_t tried = 0;
  bool goesOn = true;
};

uint64_t ViewStore::forEachExtension(const Configuration &given, ViewId since,
                                     function_ref<bool(const Guest &)> isWanted,
                                     function_ref<bool(const Guest &, const Configuration &)> visit) const {
  return Join(*this, given, since, visit).run(isWanted);
}

} // namespace tenon
