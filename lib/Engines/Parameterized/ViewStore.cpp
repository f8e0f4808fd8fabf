//===- ViewStore.cpp - The set of views, and their extensions -------------===//

#include "ViewStore.h"

#include <bit>

using namespace llvm;

namespace tenon {

std::pair<int32_t, bool> RowInterner::insert(ArrayRef<int32_t> row) {
  if (std::optional<int32_t> known = find(row))
    return {*known, false};
  rows.push_back(row.copy(memory));
  idOfRow[rows.back()] = size() - 1;
  return {size() - 1, true};
}

std::optional<int32_t> RowInterner::find(ArrayRef<int32_t> row) const {
  auto found = idOfRow.find(row);
  return found == idOfRow.end() ? std::nullopt : std::optional(found->second);
}

ViewConfiguration ViewConfiguration::projectedOnto(uint32_t members) const {
  ViewConfiguration result(sharedRow());
  for (unsigned later = 0; later < numThreads; ++later) {
    if (!(members >> later & 1))
      continue;
    ++result.numThreads;
    result.rowIds.push_back(threadRow(later));
    for (unsigned earlier = 0; earlier < later; ++earlier)
      if (members >> earlier & 1)
        result.rowIds.push_back(pairRow(earlier, later));
  }
  return result;
}

ViewConfiguration ViewConfiguration::withThreadInserted(unsigned place, int32_t row) const {
  ViewConfiguration result(sharedRow());
  result.numThreads = numThreads + 1;
  result.rowIds.resize(offsetOf(result.numThreads));
  result.threadRow(place) = row;
  for (unsigned later = 0; later < numThreads; ++later) {
    result.threadRow(later + (later >= place)) = threadRow(later);
    for (unsigned earlier = 0; earlier < later; ++earlier)
      result.pairRow(earlier + (earlier >= place), later + (later >= place)) = pairRow(earlier, later);
  }
  return result;
}

ViewStore::ViewStore(unsigned members) : threadsPerView(members) {
  internRow({});
}

int32_t ViewStore::internThreadRow(FamilyId family, ArrayRef<ClampedValue> row) {
  SmallVector<int32_t, 32> tagged{static_cast<int32_t>(family)};
  append_range(tagged, row);
  return threadRows.insert(tagged).first;
}

ViewValues ViewStore::valuesOf(const ViewConfiguration &configuration) const {
  ViewValues all;
  all.sharedValues = sharedAndPairRows[configuration.sharedRow()];
  for (unsigned later = 0; later < configuration.threadCount(); ++later) {
    all.threadFamilies.push_back(familyOf(configuration.threadRow(later)));
    all.threadValues.push_back(valuesOfThreadRow(configuration.threadRow(later)));
    for (unsigned earlier = 0; earlier < later; ++earlier)
      all.pairValues.push_back(sharedAndPairRows[configuration.pairRow(earlier, later)]);
  }
  return all;
}

ViewId ViewStore::add(const ViewConfiguration &view) {
  if (std::optional<ViewId> known = views.find(view.key()))
    return *known;
  SmallVector<ViewId, 4> parts;
  for (unsigned place = 0; place < view.threadCount(); ++place)
    parts.push_back(add(view.projectedOnto(~(uint32_t(1) << place))));
  ViewId number = views.insert(view.key()).first;
  extensionsOfView.emplace_back();
  newestViewContaining.push_back(number);
  for (unsigned place = 0; place < view.threadCount(); ++place) {
    ViewId singleView = singleThreadViewOf(view, place);
    extensionsOfView[parts[place]].push_back({number, {singleView, view.threadRow(place), place}});
    newestViewContaining[singleView] = number;
  }
  if (view.threadCount() == 2)
    twoThreadViews[{parts[1], parts[0]}].push_back(number);
  return number;
}

/// Enumerates the extensions of a configuration by one thread. The candidates come from the stored extensions of a
/// *prefix* view, which has the configuration's first few threads. Two-thread views then supply the new thread's
/// relation to each remaining thread. Finally, all larger views within the result are looked up in the store.
class ViewStore::ExtensionEnumerator {
public:
  ExtensionEnumerator(const ViewStore &store, const ViewConfiguration &given, ViewId since,
                      function_ref<bool(const ExtraThread &, const ViewConfiguration &)> visit)
      : store(store), baseConfiguration(given), firstNewView(since),
        prefixThreadCount(std::min(given.threadCount(), store.threadsPerView - 1)), visit(visit) {
    for (unsigned member = 0; member < given.threadCount(); ++member)
      singleThreadViews.push_back(store.singleThreadViewOf(given, member));
  }

  uint64_t run(function_ref<bool(const ExtraThread &)> isWanted) {
    // A new extension needs a new view that contains one of the given threads.
    if (baseConfiguration.threadCount() > 0 && store.threadsPerView > 1 &&
        all_of(singleThreadViews, [&](ViewId view) { return store.newestViewContaining[view] < firstNewView; }))
      return baseConfiguration.threadCount();
    ViewId anchored = *store.views.find(baseConfiguration.projectedOnto((uint32_t(1) << prefixThreadCount) - 1).key());
    for (size_t i = 0, count = store.extensionsOfView[anchored].size(); i < count && shouldContinue; ++i) {
      StoredExtension completion = store.extensionsOfView[anchored][i];
      unsigned last = completion.addedThread.insertIndex < prefixThreadCount ? completion.addedThread.insertIndex
                                                                             : baseConfiguration.threadCount();
      for (extraThread = completion.addedThread; extraThread.insertIndex <= last;
           ++extraThread.insertIndex, ++triedCandidateCount)
        if (isWanted(extraThread))
          tryInsertingThread(completion);
    }
    return triedCandidateCount;
  }

private:
  void tryInsertingThread(const StoredExtension &completion) {
    ++triedCandidateCount;
    unsigned place = extraThread.insertIndex;
    FamilyId family = store.familyOf(extraThread.row);
    if ((place > 0 && store.familyOf(baseConfiguration.threadRow(place - 1)) > family) ||
        (place < baseConfiguration.threadCount() && store.familyOf(baseConfiguration.threadRow(place)) < family))
      return;
    candidatePairViews.clear();
    ViewId latest = completion.view;
    for (unsigned other = prefixThreadCount; store.threadsPerView > 1 && other < baseConfiguration.threadCount();
         ++other) {
      auto entry =
          store.twoThreadViews.find(other < place ? std::pair(singleThreadViews[other], extraThread.singleThreadView)
                                                  : std::pair(extraThread.singleThreadView, singleThreadViews[other]));
      if (entry == store.twoThreadViews.end())
        return;
      candidatePairViews.emplace_back(ArrayRef(entry->second));
      latest = std::max(latest, entry->second.back());
    }
    if (store.threadsPerView <= 2 && latest < firstNewView)
      return;
    ViewConfiguration whole = baseConfiguration.withThreadInserted(place, extraThread.row),
                      view = store[completion.view];
    for (unsigned anchor = 0; anchor < prefixThreadCount; ++anchor)
      whole.pairRow(anchor + (anchor >= place), place) =
          view.pairRow(anchor + (anchor >= completion.addedThread.insertIndex), completion.addedThread.insertIndex);
    choosePairRows(whole, 0, completion.view);
  }

  void choosePairRows(ViewConfiguration &whole, unsigned done, ViewId latest) {
    if (done == candidatePairViews.size())
      return visitIfAllViewsKnown(whole, latest);
    unsigned other = prefixThreadCount + done;
    for (ViewId view : candidatePairViews[done]) {
      whole.pairRow(other + (other >= extraThread.insertIndex), extraThread.insertIndex) = store.views[view].back();
      choosePairRows(whole, done + 1, std::max(latest, view));
    }
  }

  void visitIfAllViewsKnown(const ViewConfiguration &whole, ViewId latest) {
    triedCandidateCount += whole.threadCount();
    for (uint32_t some = 0; store.threadsPerView > 2 && some < uint32_t(1) << whole.threadCount(); ++some) {
      if (static_cast<unsigned>(std::popcount(some)) != store.threadsPerView || !(some >> extraThread.insertIndex & 1))
        continue;
      triedCandidateCount += 2 * store.threadsPerView;
      std::optional<ViewId> view = store.views.find(whole.projectedOnto(some).key());
      if (!view)
        return;
      latest = std::max(latest, *view);
    }
    shouldContinue = shouldContinue && (latest < firstNewView || visit(extraThread, whole));
  }

  const ViewStore &store;
  const ViewConfiguration &baseConfiguration;
  const ViewId firstNewView;
  const unsigned prefixThreadCount;
  const function_ref<bool(const ExtraThread &, const ViewConfiguration &)> visit;
  SmallVector<ViewId, 4> singleThreadViews;
  ExtraThread extraThread{};
  SmallVector<SmallVector<ViewId, 12>, 4>
      candidatePairViews; ///< For each thread after the prefix, the two-thread views that pair it with the new thread.
  uint64_t triedCandidateCount = 0;
  bool shouldContinue = true;
};

uint64_t ViewStore::forEachExtension(const ViewConfiguration &given, ViewId since,
                                     function_ref<bool(const ExtraThread &)> isWanted,
                                     function_ref<bool(const ExtraThread &, const ViewConfiguration &)> visit) const {
  return ExtensionEnumerator(*this, given, since, visit).run(isWanted);
}

} // namespace tenon
