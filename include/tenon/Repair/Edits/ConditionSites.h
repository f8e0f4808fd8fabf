//===- tenon/Repair/Edits/ConditionSites.h - Places where a condition can be changed or added -===//

#ifndef TENON_REPAIR_EDITS_CONDITIONSITES_H
#define TENON_REPAIR_EDITS_CONDITIONSITES_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// The prefix of all names that the instrumentation of a condition (ConditionSite::probes) adds to a model.
constexpr llvm::StringLiteral ConditionProbePrefix = "probe_";
/// The label part that separates the values in the action that instruments a condition, as in `probe_[1].probe_v[i]`.
constexpr llvm::StringLiteral ProbeValueSeparator = "probe_v";

/// An expression that a synthesized condition may use as an operand.
struct ConditionTerm {
  enum class Role { Variable, Parameter, Constant };
  std::string text; ///< The source text, such as `r.term`, `flag[1-Me]`, `count.get()` or `N`.
  Role role = Role::Variable;
  bool isBoolean = false; ///< True if the term is Boolean, and so a condition by itself.
  std::vector<std::string> enumMembers =
      {};                       ///< If the term has an enumeration type, its members. A member's value is its index.
  std::string negatedText = {}; ///< The negation, if a leading `!` would not give it, as for `x in s`.
};

/// An existing condition, or a place where a guard or an `if` could be added.
struct ConditionSite {
  enum class Form { ExistingCondition, NewGuard, NewIf };
  Form form = Form::ExistingCondition;
  llvm::StringRef definition, function;
  /// The source text of the condition, of the step that a new guard would precede, or of a new `if`'s body.
  llvm::StringRef text;
  llvm::StringRef guardedStepName; ///< The name of the guarded step or operation, for descriptions.
  /// True if another branch runs when the condition is false, and false if the step blocks then.
  bool hasElseBranch = false;
  bool hasSeveralStatements = false; ///< For NewIf: true if the new `if` would enclose several statements.
  bool needsBraces = false; ///< For NewIf: true if an `else` may follow, so that the new `if` needs braces around it.
  bool assignsOrCommunicates = false; ///< For NewIf: true if the enclosed code assigns, sends or receives.
  std::vector<ConditionTerm> terms;

  /// Alternative instrumentations, each of which makes the condition a nondeterministic choice and exposes the values
  /// of the terms. They are ordered by accuracy, so use the first that compiles. Empty if the site cannot be
  /// instrumented.
  ///
  /// An FSP process gets an action that carries the choice, the negation of the original condition and the terms, as in
  /// `probe_[1].probe_v[!(i>0)].probe_v[i]`. That action comes right after the guarded action, or in the place of an
  /// `if`. A component stores 2 in `probe_0` if the original condition holds and else 1, then the terms in `probe_1`
  /// and so on, and then reads the choice from `probe_free`.
  std::vector<std::vector<SourceEdit>> probes;

  enum class Combination { Replace, Conjoin, Disjoin };
  /// Returns the edit that puts `condition` at this site. `use` says whether it replaces the written condition, or is
  /// joined to it by `&&` or `||`. `file` is EditContext::text.
  ModelEdit editWithCondition(const std::string &condition, Combination use, llvm::StringRef file) const;
};

/// Returns the places in the editable definitions where a condition can be changed or added, and a non-constant term is
/// available. They are sorted by form, then with single-statement `if`s first, then in source order. An `assert` and a
/// branch that leads straight to ERROR are part of the specification, and have no site. No new `if` spans two
/// statements with calls. Takes time linear in the text for each site.
std::vector<ConditionSite> conditionSitesOf(const EditContext &editContext);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_CONDITIONSITES_H
