//===- tenon/Engines/AssumeGuarantee/Verifier.h - Verification by rules ---===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_VERIFIER_H
#define TENON_ENGINES_ASSUMEGUARANTEE_VERIFIER_H

#include "tenon/Check/Goals/Evidence.h"
#include "tenon/Engines/AssumeGuarantee/Assumption.h"
#include "tenon/Engines/AssumeGuarantee/CircularAssumptions.h"
#include "tenon/Engines/AssumeGuarantee/Decomposition.h"
#include "tenon/Engines/AssumeGuarantee/LearnedAssumption.h"

#include "llvm/Support/Error.h"

#include <map>
#include <string>
#include <vector>

namespace tenon {

/// An assume-guarantee rule, with the way in which its assumptions are found.
enum class Rule {
  AsymLearn,  ///< The asymmetric rule with a learned assumption.
  AsymSat,    ///< The asymmetric rule with the smallest assumption, by SAT.
  Symmetric,  ///< The symmetric rule with learned assumptions.
  Circular,   ///< The circular rule for two sides, with the smallest assumptions.
  NWay,       ///< The circular rule for any number of sides, with alphabet refinement.
  Simulation, ///< Rule AG-NC: whether the property, any process, simulates the system, with a learned assumption.
};

/// `asym-learn`, …
llvm::StringRef ruleName(Rule rule);
/// Its line in the help.
llvm::StringRef ruleSummary(Rule rule);

/// The names of assumptions. Where each side has one, its number follows.
constexpr llvm::StringLiteral AssumptionName = "Assumption", SimulatingName = "SimulatingAssumption";

struct VerifyOptions {
  Rule rule = Rule::AsymLearn;
  Split split;
  /// The side that the assumption is about; empty: the second.
  std::string assume;
  /// Check the rule with this assumption instead of looking for one. It is over actions between the sides,
  /// deterministic and without ERROR. Where the other side has ERROR of its own and the assumption does not speak of
  /// it, it is forbidden. For Rule::Simulation, it is any process without ERROR.
  LtsRef assumption;
  /// The same for the rules with an assumption for each side, by the number of the side, which counts from 1. A side
  /// without one promises or needs nothing.
  std::map<unsigned, LtsRef> assumptionsOfSides;
  /// If this is set, the assumptions go into a file, and their names begin with it. The rule for simulation then also
  /// finds a process that it can read back.
  std::optional<std::string> savedAs;
  LearningOptions learning; ///< Its alphabet refinement is also the n-way rule's.
  SatEncoding encoding = SatEncoding::OneHot;
  /// A violation's trace is the shortest if the whole system has no more states than this.
  uint64_t shortestTraceStates = uint64_t(1) << 22;
  /// Rule::Simulation: the specification is a `property`, which has no opinion on where the system ends.
  bool allowsEnd = false;
  /// Rule::Simulation: the evidence is about safety, and a violation has a run in place of a tree.
  bool asksForRun = false;
  /// What messages call an action. Without this, they print its label.
  std::function<std::string(LabelId)> nameOf;
  unsigned jobs = 1;
  bool certify = false;
};

/// Decides by a rule whether a system satisfies a safety property: whether their composition can come to ERROR, be it
/// the property's or a component's own.
///
/// A proof never composes the two sides; the circular rules first search a few states of the whole for a violation.
/// When a rule finds a violation, it composes them along that word alone to get a run of the whole, unless the whole is
/// small enough to be searched for a shortest one. Fails if the rule does not apply to the system; a budget that ends
/// gives the verdict Unknown. Rule::Simulation asks whether the property simulates the system: the evidence says so,
/// and has a tree instead of a trace.
llvm::Expected<AssumeGuaranteeEvidence> verify(const Network &network, llvm::ArrayRef<Operand> operands,
                                               llvm::StringRef property, const LtsRef &monitor,
                                               const VerifyOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_VERIFIER_H
