//===- NaiveThreads.h - Threads, from the definitions ---------------------===//

#ifndef TENON_TEST_UNIT_MEANING_NAIVETHREADS_H
#define TENON_TEST_UNIT_MEANING_NAIVETHREADS_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Program/Replay.h"

#include <set>

namespace tenon::test {

/// All states of a closed system with all their values, and what the manual says of fairness and of stuck threads. It
/// shares only stepsFrom() with the product, and its time is cubic in the states.
class NaiveThreads {
public:
  /// The variables of the system must have initializers, and it must read nothing from the environment.
  NaiveThreads(const ProgramSystem &source, size_t maxStates);

  bool isTooLarge() const { return next < states.size(); }
  bool reachesError() const { return error; }
  bool hasStuckThread() const;
  /// Whether on some weakly fair run, after the action `request`, the variable is never true and `answer` never
  /// happens. Either name may be empty.
  bool starves(llvm::StringRef request, llvm::StringRef answer, llvm::StringRef variable) const;

private:
  struct Edge {
    size_t target;
    std::string label;
    std::set<uint32_t> movers, actors;
    bool isCrash;
  };
  void expand(size_t from);
  std::set<size_t> reachable(size_t from, llvm::function_ref<bool(const Edge &)> mayTake) const;
  bool isAble(uint32_t thread, size_t state) const;

  const ProgramSystem &system;
  std::vector<ConcreteState> states;
  std::vector<std::vector<Edge>> edges;
  size_t next = 0;
  bool error = false;
};

} // namespace tenon::test

#endif // TENON_TEST_UNIT_MEANING_NAIVETHREADS_H
