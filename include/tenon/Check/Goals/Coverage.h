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
  /// A piece of source code that no run has executed. Code nested in it, or following it in a chain such as `a -> b ->
  /// P`, is not listed separately.
  struct Gap {
    enum class Kind { Statement, Function, Alternative, Action };
    Kind kind = Kind::Statement;
    std::string definition; ///< The process, component or function that contains the gap.
    std::string text;
    SourcePlace source;
  };
  std::vector<Gap> gaps; ///< In the order of the source.
  /// One sentence for each system whose search was incomplete. If there are any, a gap may still be reachable.
  std::vector<std::string> incompleteSearchNotes;
  /// The processes for which no gaps are listed, because their transitions cannot be traced to the source.
  std::vector<std::string> skippedProcesses;
};

llvm::StringRef gapKindName(Coverage::Gap::Kind kind);

/// Finds the parts of processes and components that never run in any closed system of these answers. Properties and the
/// built-in library are skipped. The reference interpreter visits the states of each system until everything has run,
/// the budget ends, or it has seen a million states.
Coverage findCoverage(llvm::ArrayRef<Answer> answers, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_COVERAGE_H
