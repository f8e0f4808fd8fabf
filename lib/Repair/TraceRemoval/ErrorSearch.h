//===- ErrorSearch.h - Error traces with a component replaced -------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_ERRORSEARCH_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_ERRORSEARCH_H

#include "tenon/Engines/AssumeGuarantee/TraceLanguage.h"
#include "tenon/Engines/Provers/ProgramChecker.h"

namespace tenon {

/// What is known of a system with another component in the place of one.
struct SearchAnswer {
  Verdict verdict = Verdict::Unknown;
  std::vector<SystemStep> run; ///< Violated: a shortest one.
  std::string reason;          ///< Unknown: why.
};

/// Looks for violations of a system in which one component changes.
class ErrorSearch {
public:
  ErrorSearch(const ProgramSystem &system, uint32_t component, ProgramCheckOptions options, const Budget &budget,
              uint64_t maxWork = UINT64_MAX)
      : trial(system), component(component), options(options), budget(budget), workLeft(maxWork) {
    this->options.wantsSmallInvariant = false;
  }

  /// With `program` as the component. Data is looked at only where locations alone lead to a violation.
  SearchAnswer check(const Program &program);
  /// The system that was checked last.
  const ProgramSystem &system() const { return trial; }
  void spend(uint64_t work) { workLeft -= std::min(work, workLeft); }
  bool isSpent() const { return workLeft == 0; }

private:
  std::optional<std::vector<SystemStep>> shortestWay(bool &isComplete);

  ProgramSystem trial;
  uint32_t component;
  ProgramCheckOptions options;
  const Budget &budget;
  uint64_t workLeft;
};

/// A step that fails needs all who have its action, but does not list them as movers. This returns the transitions by
/// which such a component may take part from a location.
std::vector<uint32_t> unlistedPartsIn(const SystemStep &step, const ProgramSystem &system, uint32_t component,
                                      Location location);

/// Transitions of the program along which it does the word, to an accepting location if there is such a run; the first
/// in the order of the transitions. Nullopt if it cannot do the word.
std::optional<std::vector<uint32_t>> runOn(const TraceAutomaton &automaton, llvm::ArrayRef<Letter> word);

/// The run with the component's steps replaced by these transitions of `program`, which has the same letters.
std::vector<SystemStep> transferred(llvm::ArrayRef<SystemStep> run, uint32_t component, const Program &program,
                                    llvm::ArrayRef<uint32_t> transitions);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_ERRORSEARCH_H
