//===- tenon/Check/Goals/Coverage.h - What no run reaches -----------------===//
//
// A goal may hold only because the part of the model that it is about never runs. Spin lists such statements after
// every search; `check --coverage` does the same (docs/results.md).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_COVERAGE_H
#define TENON_CHECK_GOALS_COVERAGE_H

#include "tenon/Check/Goals/Answer.h"

namespace tenon {

struct Coverage {
  /// A part of the source that no run has reached. What lies within it, or behind it in a chain of actions, is not
  /// listed again.
  struct Gap {
    enum class Kind { Statement, Function, Alternative, Action };
    Kind kind = Kind::Statement;
    std::string definition; ///< The process, component or function that it is in.
    std::string text;
    SourcePlace source;
  };
  std::vector<Gap> gaps; ///< In the order of the source.
  /// One sentence for each system whose search was incomplete. If there are any, a gap may still be reachable.
  std::vector<std::string> obstacles;
  /// The processes for which no gaps are listed, because their transitions cannot be traced to the source.
  std::vector<std::string> skipped;
};

llvm::StringRef gapKindName(Coverage::Gap::Kind kind);

/// Finds the parts of the processes and components that none of the closed systems of these answers ever runs.
/// Properties and the built-in library are left out. It visits the states of each system in the reference interpreter,
/// until everything has run, the budget ends, or it has seen a million.
Coverage findCoverage(llvm::ArrayRef<Answer> answers, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_COVERAGE_H
