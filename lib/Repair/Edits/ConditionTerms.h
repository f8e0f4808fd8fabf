//===- ConditionTerms.h - The terms that a synthesized condition can use --===//

#ifndef TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H
#define TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H

#include "CodeContents.h"
#include "EditText.h"

#include "tenon/Repair/Edits/ConditionSites.h"

namespace tenon {

/// The context of a condition site.
struct SiteScope {
  llvm::StringRef function;
  bool isAtomic = false;
  /// False for a step that synchronizes with a partner and does not already use shared variables.
  bool seesShared = true;
};

struct SiteTerm : ConditionTerm {
  /// A BorrowedCall is a call copied from another definition, and may have no provider for this one.
  enum class Source { Data, Call, BorrowedCall };
  Source source = Source::Data;
  std::string value = {}; ///< An expression of type `int` that exposes the term's value in a probe.
};

/// Finds the terms for the sites of one definition.
class SiteTermFinder {
public:
  SiteTermFinder(const EditContext &editContext, const ast::Definition &own);

  std::vector<SiteTerm> termsIn(llvm::SMLoc place, const SiteScope &scope, bool mayCall);

private:
  using Role = ConditionTerm::Role;
  void addTerm(llvm::StringRef text, const SourceType &type, Role role, llvm::StringRef isDefined = {});
  bool isBooleanType(const SourceType &type) const;
  std::vector<llvm::StringRef> variablesOfType(const SourceType &member);
  void addRelation(llvm::StringRef text, llvm::StringRef negatedText, llvm::StringRef isDefined = {});
  void addMemberships();
  bool usesOnlyPlainVariables(const CodeContents &used) const;
  void addElements(const Symbol &array);
  bool onlyReads(const ast::FunctionStatement &operation) const;
  void addReadOnlyCalls(const CodeContents::Call &call);
  void collectArithmetic(const ast::Expr &expression);
  void addArithmeticTerm(const ast::Expr &formula);
  void addConstants();

  const EditContext &editContext;
  const Meanings &meanings = *editContext.meanings;
  const ast::Definition &own;
  bool hasData;
  /// The contents of this definition, and of all other components and functions.
  CodeContents contents, otherContents;
  std::vector<const ast::Expr *> arithmeticExprs;
  CodeKeys keys;
  // The remaining members describe the current site.
  std::vector<const Symbol *> variables;
  std::vector<SiteTerm> terms;
  std::vector<const ast::Expr *> bounds; ///< The bounds of the terms' types.
  SiteTerm::Source source = SiteTerm::Source::Data;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H
