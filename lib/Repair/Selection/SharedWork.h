//===- SharedWork.h - A parallel loop over worker processes ---------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_SHAREDWORK_H
#define TENON_LIB_REPAIR_SELECTION_SHAREDWORK_H

#include "tenon/Support/Budget.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Parcel.h"
#include "tenon/Support/WorkerPool.h"

#include <algorithm>

namespace tenon {

/// Returns `compute(i)` for each i below `count`. This process and up to `jobs` - 1 workers each take the next slice of
/// indices when free, so `compute` must not rely on side effects from another slice. Results are serialized in a
/// Parcel. Any result that is not computed before the budget ends has its default value.
template <typename Result>
std::vector<Result> computeInSlices(size_t count, size_t sliceSize, unsigned jobs, const Budget &budget,
                                    llvm::function_ref<Result(size_t)> compute) {
  auto isCancelled = [&] { return budget.exceeded() != Budget::Limit::None; };
  std::map<size_t, Result> done;
  auto computeSlice = [&](size_t first) {
    for (size_t i = first; i < std::min(count, first + sliceSize) && !isCancelled(); ++i)
      done[i] = compute(i);
  };
  if (size_t hands = std::min<size_t>((count + sliceSize / 2) / sliceSize, hasWorkers() ? jobs : 1); hands > 1) {
    std::shared_ptr<std::atomic<size_t>> next = makeSharedCounter();
    auto takeSlices = [&] {
      for (size_t first = next->fetch_add(sliceSize); first < count; first = next->fetch_add(sliceSize))
        computeSlice(first);
    };
    WorkerPool pool(hands - 1);
    for (size_t worker = 1; worker < hands; ++worker)
      pool.start(worker, [&] {
        takeSlices();
        return packParcel(std::move(done));
      });
    takeSlices();
    while (std::optional<EndedJob> ended = done.size() < count ? pool.wait(isCancelled) : std::nullopt)
      if (auto answer = unpackParcel<std::map<size_t, Result>>(ended->answer))
        done.merge(*answer);
  }
  // Compute the remaining slices here. There are some if no workers were used, or if one crashed.
  for (size_t first = 0; first < count; first += sliceSize)
    if (!done.contains(first))
      computeSlice(first);
  std::vector<Result> results(count);
  for (auto &[i, result] : done)
    results[i] = std::move(result);
  return results;
}

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_SHAREDWORK_H
