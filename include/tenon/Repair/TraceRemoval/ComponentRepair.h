//===- tenon/Repair/TraceRemoval/ComponentRepair.h - Changes to a component -===//
//
// How an error trace is taken out of a component (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or
// repair", 2022, sections 8.3 and 8.4), and when taking out one after the other does not end (Lemma 9).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_TRACEREMOVAL_COMPONENTREPAIR_H
#define TENON_REPAIR_TRACEREMOVAL_COMPONENTREPAIR_H

#include "tenon/Engines/AssumeGuarantee/TraceLanguage.h"

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// How a trace is removed where no constraint blocks it.
enum class SyntacticMethod {
  Exact,       ///< This trace and no other: the product with the complement of the trace.
  Approximate, ///< Its last transition leads to a copy of the location that does not accept.
  Aggressive,  ///< The location at its end does not accept.
};

/// A component that is being repaired.
class ComponentRepair {
public:
  explicit ComponentRepair(Program original);

  const Program &program() const { return current; }
  /// Maps each location to the original location that it comes from.
  llvm::ArrayRef<Location> origins() const { return origin; }
  /// Counts the program's locations as the published tables do, including the unreachable ones that a product with a
  /// trace creates.
  uint64_t fullSize() const { return full; }

  /// Removes a trace of the component. With `withExtensions` it also removes all traces that begin with it, because
  /// steps after a failure are worthless. `word` is over letters of `alphabet`, which may grow. O(length ×
  /// transitions).
  void removeTrace(llvm::ArrayRef<Letter> word, SyntacticMethod method, bool withExtensions, TraceAlphabet &alphabet);

  /// Splits `location`, so that a run that arrives there goes on only if the condition holds (figure 7). With `atEnd`,
  /// the location itself no longer accepts. With `fromStart`, a run that begins there has to meet the condition, too.
  /// If all ways in or all ways out pass constraints that were inserted before, those are strengthened instead.
  void insertConstraint(Location location, Term condition, bool atEnd, bool fromStart, SmtContext &context,
                        const Budget &budget);
  /// Guards the transition at this position with the condition, along with all transitions that have the same source
  /// position and start location. Other branches from there stay as they are.
  void insertBefore(uint32_t transition, Term condition, SmtContext &context, const Budget &budget);
  /// Lets a run accept or go on after the transition at this position only if the condition holds. That includes the
  /// transitions with the same source position and ends. Other ways to their target stay as they are.
  void insertAfter(uint32_t transition, Term condition, SmtContext &context, const Budget &budget);
  /// Positions of the constraints that the last insertion has made or made stronger.
  std::vector<uint32_t> lastInserted() const;
  /// The actions of the source that the transition stands for: itself with those at the same place of the source, or,
  /// if it is a constraint that was inserted, what is behind it. All begin at one location.
  std::vector<ProgramTransition> actionsAt(uint32_t transition) const;
  /// Removes the parts that lead to no accepted trace. The trace language T() is unchanged.
  void trim();
  /// A condition that was inserted.
  struct Gate {
    uint32_t transition; ///< Its position.
    Location origin;     ///< Where it stands, in the original.
    Term condition;
    bool isAtEnd;                            ///< A location that accepted does not accept any more.
    bool isBranch;                           ///< Other branches leave the location without passing this condition.
    std::vector<ProgramTransition> guarded;  ///< The transitions that the condition guards.
    std::vector<ProgramTransition> arrivals; ///< The transitions that lead to it, with their original locations.
  };
  /// Returns the inserted conditions that are still there, in the order of their transitions.
  std::vector<Gate> gates() const;
  /// Whether no trace was removed.
  bool onlyConstraints() const { return constraintsOnly; }

private:
  Location copyOf(Location location);
  bool isInserted(const ProgramTransition &transition) const;
  void sortTransitions();
  void removeExactly(llvm::ArrayRef<Letter> word, bool withExtensions, TraceAlphabet &alphabet);
  void divert(llvm::ArrayRef<Letter> word, Location end, TraceAlphabet &alphabet);
  void cut(llvm::ArrayRef<Letter> word, bool aggressive, TraceAlphabet &alphabet);
  void strengthen(llvm::ArrayRef<ProgramTransition *> constraints, Term condition, SmtContext &context,
                  const Budget &budget);
  bool strengthenAround(Location location, Term condition, SmtContext &context, const Budget &budget);
  void addGate(Location location, Location behind, Term condition);

  Program current;
  std::vector<Location> origin;
  std::vector<std::string> originalNames;
  std::vector<bool> originalAccepting;
  std::vector<Term> inserted;
  std::vector<std::pair<Location, Location>> last; ///< Ends of the constraints of the last insertion.
  uint64_t full;
  bool constraintsOnly = true;
};

/// A condition, with the names that the component itself has for the variables of its system.
std::string printWithin(const Program &component, Term condition, llvm::ArrayRef<ProgramVariable> variables);

/// Whether infinitely many error traces of the component have no constraints (Lemma 9), so that removing one after the
/// other does not end. If so, it returns the steps of a cycle on which they can be pumped, as they print. The lemma
/// wants a trace longer than the product has states; the cycle is looked for in the product instead, before any such
/// trace is known. Returns nothing also if the product has more than 100,000 places.
std::vector<std::string> findPumpableCycle(const ProgramSystem &system, uint32_t component);

/// Whether a violation at this place stays one whatever follows: a component or the monitor is in ERROR.
bool isFinalViolation(const ProgramSystem &system, const Place &place);

} // namespace tenon

#endif // TENON_REPAIR_TRACEREMOVAL_COMPONENTREPAIR_H
