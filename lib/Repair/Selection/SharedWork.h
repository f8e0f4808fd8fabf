//===- SharedWork.h - A loop whose rounds run side by side ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_SHAREDWORK_H
#define TENON_LIB_REPAIR_SELECTION_SHAREDWORK_H

#include "tenon/Support/Budget.h"
#include "tenon/Support/Parcel.h"
#include "tenon/Support/WorkerPool.h"

#include <algorithm>

namespace tenon {

/// Returns `compute(i)` for each i below `count`. The numbers are dealt out in slices to this process and to at most
/// `jobs` - 1 workers, so `compute` must not rely on what it has done in another slice. A result travels in a Parcel.
/// Those that the end of the budget has cut off have their default value.
template <typename Result>
std::vector<Result> computeInSlices(size_t count, size_t sliceSize, unsigned jobs, const Budget &budget,
                                    llvm::function_ref<Result(size_t)> compute) {
  size_t shares = std::clamp<size_t>((count + sliceSize / 2) / sliceSize, 1, hasWorkers() ? jobs : 1);
  auto shareOf = [&](size_t i) { return i / sliceSize % shares; };
  auto isCancelled = [&] { return budget.exceeded() != Budget::Limit::None; };
  auto take = [&](size_t share) {
    std::vector<Result> results(count);
    for (size_t i = 0; i < count && !isCancelled(); ++i)
      if (shareOf(i) == share)
        results[i] = compute(i);
    return results;
  };
  WorkerPool pool(shares - 1);
  for (size_t share = 1; share < shares; ++share)
    pool.start(share, [&] { return packParcel(take(share)); });
  std::vector<std::optional<std::vector<Result>>> taken(shares);
  taken.front() = take(0);
  while (std::optional<EndedJob> ended = pool.wait(isCancelled))
    taken[ended->job] = unpackParcel<std::vector<Result>>(ended->answer);
  std::vector<Result> results(count);
  for (size_t i = 0; i < count; ++i) {
    std::optional<std::vector<Result>> &own = taken[shareOf(i)];
    // The share of a worker that has crashed or could not start is taken here.
    if (!own)
      own = take(shareOf(i));
    results[i] = std::move((*own)[i]);
  }
  return results;
}

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_SHAREDWORK_H
