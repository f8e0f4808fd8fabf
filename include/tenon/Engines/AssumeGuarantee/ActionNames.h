//===- tenon/Engines/AssumeGuarantee/ActionNames.h - Names of rules -------===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H
#define TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H

#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Lower/Finite/RuleMeanings.h"

namespace tenon {

/// The two actions that the assume-guarantee rule for simulation adds to a system.
constexpr llvm::StringLiteral EndAction = "END", InitialChoiceAction = "(initial values)";

/// Returns the report of an assumption about a part of `network`. Plain labels replace the network's synchronization
/// rules where they are unambiguous.
AssumptionReport describeAssumptionIn(const Network &network, const Lts &assumption, std::string about);

/// Translates between the synchronization rules of a network and the labels in the source text of an assumption. A rule
/// that has a meaningful name is printed by that name. Input may also use the rule's numbered label, such as `lock._1`.
class ActionNames {
public:
  /// The network must outlive this object. Takes time linear in the number of its rules.
  ActionNames(const Network &network, Lowering &lowering);

  /// Returns a copy of the options in which the given assumptions use rules instead of names, and messages print rules
  /// by their names. The result refers to this object.
  VerifyOptions translateToRules(VerifyOptions options) const;
  /// Returns true if a given assumption in the options uses one of these names rather than only numbered labels.
  bool usesNames(const VerifyOptions &options) const;
  /// Writes the source text of each assumption in `result`, which was found with these options.
  void writeSources(RuleEvidence &result, const VerifyOptions &options) const;
  /// Returns a copy of the network with these names as its labels, for export.
  Network namedNetwork() const;

private:
  struct Name {
    std::string text;
    size_t explanationIndex = 0;
  };

  LtsRef translateToRules(const Lts &assumption) const;
  std::string sourceOf(const Lts &assumption, const std::string &name, bool isProperty) const;

  const Network &network;
  llvm::StringMap<llvm::SmallVector<LabelId, 1>> rules;
  llvm::DenseMap<LabelId, Name> names;
  std::vector<std::string> explanations; ///< Comment lines that explain the names.
};

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H
