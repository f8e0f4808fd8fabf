//===- tenon/Engines/AssumeGuarantee/ActionNames.h - Readable labels ------===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H
#define TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H

#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Lower/Finite/RuleMeanings.h"

namespace tenon {

/// The extra actions that stand for termination and for the choice of initial values in a proof by simulation.
constexpr llvm::StringLiteral EndAction = "END", InitialChoiceAction = "(initial values)";

/// Returns the report of an assumption about a part of `network`. The assumption's labels are synchronization rules,
/// such as `lock#1`. The report shows the plain label, `lock`, wherever that is unambiguous.
AssumptionReport describeAssumptionIn(const Network &network, const Lts &assumption, std::string about);

/// Translates between the synchronization rules of a network and the labels in the source text of an assumption. A rule
/// that has a meaningful name is printed by that name. Input may also use the rule's numbered label, such as `lock._1`.
class ActionNames {
public:
  /// The network must outlive this object. Takes time linear in the number of its rules.
  ActionNames(const Network &network, Lowering &lowering);

  /// Returns a copy of the options in which the user's assumptions are relabeled from readable names to synchronization
  /// rules, and `nameOf` maps the rules back for messages. The result refers to this object.
  VerifyOptions translateToRules(VerifyOptions options) const;
  /// Returns true if a user's assumption in the options has a readable name such as `all.ended`, rather than only plain
  /// or numbered labels.
  bool usesReadableNames(const VerifyOptions &options) const;
  /// Writes the source text of each assumption in `result`, which was found with these options.
  void writeAssumptionSources(AssumeGuaranteeEvidence &result, const VerifyOptions &options) const;
  /// Returns a copy of the network whose synchronization rules are relabeled with their readable names, for export.
  Network networkWithReadableLabels() const;

private:
  struct ReadableName {
    std::string text;
    size_t explanationIndex = 0;
  };

  LtsRef translateToRules(const Lts &assumption) const;
  std::string sourceOf(const Lts &assumption, const std::string &name, bool isProperty) const;

  const Network &network;
  llvm::StringMap<llvm::SmallVector<LabelId, 1>> rulesOfName;
  llvm::DenseMap<LabelId, ReadableName> nameOfRule;
  std::vector<std::string>
      explanations; ///< For each readable name, a comment line that explains it in a printed assumption.
};

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H
