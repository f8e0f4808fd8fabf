//===- RaceList.h - The distinct races of a program -----------------------===//

#ifndef TENON_LIB_C_THREADS_RACELIST_H
#define TENON_LIB_C_THREADS_RACELIST_H

#include "ThreadRuns.h"

#include "tenon/Support/AllowComments.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::threads {

class RaceList {
public:
  RaceList(const StepMachine &machine, const llvm::SourceMgr &sources) : machine(machine), sources(sources) {}

  /// Returns true if a comment `tenon: allow data-race` covers one of the accesses, or the declaration of what they
  /// access.
  bool isIntended(const NextSteps::Race &race);
  /// Records a race. Returns true if one of its accesses is on a source line that no earlier race on the same variable
  /// or member has involved.
  bool add(const NextSteps::Race &race);
  std::set<std::string> objectsWithIntendedRaces; ///< The user-visible names of the objects with intended races.

private:
  /// Returns the source locations that declare the variable at a memory location, and the nested members that contain
  /// the byte, such as those of `a`, `b` and `c` for `a.b.c`.
  std::vector<llvm::SMLoc> declarationsOf(PlaceId id, unsigned byteOfPlace = 0, bool onlyCertain = false) const;

  const StepMachine &machine;
  const llvm::SourceMgr &sources;
  std::optional<AllowComments> allowComments;
  llvm::DenseMap<std::tuple<PlaceId, Address, Address>, bool> isIntendedCache;
  llvm::DenseSet<std::pair<PlaceId, Address>> seenAccesses;
  std::set<std::tuple<uint32_t, const char *, std::string>> listedSourceLines;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_RACELIST_H
