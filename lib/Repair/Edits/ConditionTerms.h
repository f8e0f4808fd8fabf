//===- ConditionTerms.h - The terms that a synthesized condition can use --===//

#ifndef TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H
#define TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H

#include "CodeContents.h"
#include "EditText.h"

#include "tenon/Repair/Edits/ConditionSites.h"

namespace tenon {

/// Describes the code around a place where a condition can be changed or added.
struct SiteScope {
  llvm::StringRef function;
  bool isAtomic = false;
  /// True if a condition may read shared variables here. That is false for a step that synchronizes with another thread
  /// and does not already use them.
  bool mayReadSharedVariables = true;
};

struct SiteTerm : ConditionTerm {
  /// Where the term comes from. A CopiedCall is a call from another definition, whose operation may be unavailable in
  /// this one.
  enum class Origin { Variables, Call, CopiedCall };
  Origin origin = Origin::Variables;
  std::string intValueText =
      {}; ///< An expression of type `int` for the term's value, used to instrument the condition.
};

/// Finds the expressions that a synthesized condition can use at each place in one definition.
class SiteTermFinder {
public:
  SiteTermFinder(const EditContext &editContext, const ast::Definition &own);

  std::vector<SiteTerm> termsIn(llvm::SMLoc place, const SiteScope &scope, bool mayCall);

private:
  using Role = ConditionTerm::Role;
  void addTerm(llvm::StringRef text, const SourceType &type, Role role, llvm::StringRef isDefined = {});
  bool isBooleanType(const SourceType &type) const;
  std::vector<llvm::StringRef> variablesOfType(const SourceType &member);
  void addBooleanTerm(llvm::StringRef text, llvm::StringRef negatedText, llvm::StringRef isDefined = {});
  void addSetMembershipTerms();
  bool usesOnlyLocalScalars(const CodeContents &used) const;
  void addArrayElementTerms(const Symbol &array);
  bool isReadOnlyOperation(const ast::FunctionStatement &operation) const;
  void addReadOnlyCalls(const CodeContents::Call &call);
  void collectArithmetic(const ast::Expr &expression);
  void addArithmeticTerm(const ast::Expr &formula);
  void addConstants();

  const EditContext &editContext;
  const Meanings &meanings = *editContext.meanings;
  const ast::Definition &editedDefinition;
  bool isComponentCode;
  /// The names and calls in this definition, and those in all other components and functions.
  CodeContents contents, otherContents;
  llvm::StringSet<> unreadableVariables;
  std::vector<const ast::Expr *> arithmeticExprs;
  NormalizedCodeCache normalizedCode;
  // The remaining members describe the place whose terms are being collected.
  std::vector<const Symbol *> visibleVariables;
  std::vector<SiteTerm> terms;
  std::vector<const ast::Expr *> rangeBounds; ///< The range bounds of the terms' types, such as `N` in `0..N`.
  SiteTerm::Origin currentOrigin = SiteTerm::Origin::Variables;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H
