//===- tenon/Engines/AssumeGuarantee/ActionNames.h - Rules for people -----===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H
#define TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H

#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Lower/RuleMeanings.h"

namespace tenon {

/// The rule for simulation adds these two actions.
constexpr llvm::StringLiteral EndAction = "END", InitialChoiceAction = "(initial values)";

/// An assumption about a part of this network, with plain labels in place of its rules where they are enough.
AssumptionReport describeIn(const Network &network, const Lts &assumption, std::string about);

/// Translates between the rules of a network and the labels in the source of an assumption. A rule with a meaning is
/// written by its name. Its numbered label is read, too, since earlier releases wrote that.
class ActionNames {
public:
  /// The network must outlive this. The time is linear in its rules.
  ActionNames(const Network &network, Lowering &lowering);

  /// Makes the given assumptions of the options speak of rules, and their messages of names. The result refers to this.
  VerifyOptions withRules(VerifyOptions options) const;
  /// Whether a given assumption of the options has one of these names, and so is not from an earlier release.
  bool areUsedBy(const VerifyOptions &options) const;
  /// Writes the sources of the assumptions that a rule has found with these options.
  void writeSources(RuleEvidence &result, const VerifyOptions &options) const;
  /// The same network with these names as its labels, for an export.
  Network namedNetwork() const;

private:
  struct Name {
    std::string text;
    size_t explanation = 0;
  };

  LtsRef withRules(const Lts &assumption) const;
  std::string sourceOf(const Lts &assumption, const std::string &name, bool isProperty) const;

  const Network &network;
  llvm::StringMap<llvm::SmallVector<LabelId, 1>> rules;
  llvm::DenseMap<LabelId, Name> names;
  std::vector<std::string> explanations; ///< Each is a line of comment.
};

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_ACTIONNAMES_H
