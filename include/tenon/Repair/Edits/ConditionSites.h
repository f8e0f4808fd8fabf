//===- tenon/Repair/Edits/ConditionSites.h - Where a condition could stand -===//

#ifndef TENON_REPAIR_EDITS_CONDITIONSITES_H
#define TENON_REPAIR_EDITS_CONDITIONSITES_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// The names that a probe adds to a model begin with this.
constexpr llvm::StringLiteral SiteProbe = "probe_";
/// In the label of a probe, this part stands before each value.
constexpr llvm::StringLiteral SiteProbeGap = "probe_v";

/// Something that a condition may look at.
struct ConditionTerm {
  enum class Role { Variable, Parameter, Constant };
  std::string text; ///< `r.term`, `flag[1-Me]`, `count.get()`, `N`
  Role role = Role::Variable;
  bool isTruth = false;                  ///< It is a condition by itself.
  std::vector<std::string> members = {}; ///< Of an enumeration, whose values are their positions.
  std::string opposite = {};             ///< Of a condition that a `!` in front would not negate, as `x in s`.
};

/// A condition, or a place that could get one.
struct ConditionSite {
  enum class Form { Written, NewGuard, NewIf };
  Form form = Form::Written;
  llvm::StringRef definition, function;
  /// The condition as it is written, what the guard would stand before, or the statements that the `if` would skip.
  llvm::StringRef text;
  llvm::StringRef name;       ///< What a description calls the guarded step or operation.
  bool hasOtherWay = false;   ///< Where the condition fails, something else happens. Otherwise the step waits.
  bool isRun = false;         ///< NewIf: the text is several statements.
  bool lacksBraces = false;   ///< NewIf: an `else` may follow the text.
  bool handlesValues = false; ///< NewIf: the text stores, sends or receives.
  std::vector<ConditionTerm> terms;

  /// Each of these changes makes the condition a free choice and reveals the terms. The first that compiles is the
  /// most faithful. The list is empty if there is no way to do so.
  ///
  /// A process gets an action with the choice, the negation of the written condition and the terms, as in
  /// `probe_[1].probe_v[!(i>0)].probe_v[i]`. It comes right after the guarded action, or in the place of an `if`.
  /// A component stores 2 in `probe_0` if the written condition holds and else 1, then the terms in `probe_1` and so
  /// on, and then reads the choice from `probe_free`.
  std::vector<std::vector<SourceEdit>> probes;

  enum class Use { Alone, Narrowing, Widening };
  /// The edit that puts a condition here, in the place of the written one or beside it. `file` is EditWords::text.
  ModelEdit editWith(const std::string &condition, Use use, llvm::StringRef file) const;
};

/// The sites of the editable definitions that have something to look at: by form, the shorter of two new `if`s first,
/// and then in the order of the text. An `assert`, and a way that leads straight to ERROR, are tests and have none.
/// No new `if` spans two statements with calls. The time is linear in the text for each site.
std::vector<ConditionSite> conditionSitesOf(const EditWords &words);

} // namespace tenon

#endif // TENON_REPAIR_EDITS_CONDITIONSITES_H
