//===- ConditionTerms.h - What a computed condition can see ---------------===//

#ifndef TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H
#define TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H

#include "Contents.h"
#include "EditText.h"

#include "tenon/Repair/Edits/ConditionSites.h"

namespace tenon {

/// What is declared at a site.
struct SiteScope {
  struct Variable {
    llvm::StringRef name;
    ResolvedType type = {}; ///< For an array, it is that of the elements.
    llvm::ArrayRef<const ast::Expr *> sizes = {};
    bool isShared = false, isParameter = false;
  };
  std::vector<Variable> variables;
  llvm::StringRef function;
  bool isAtomic = false;
  bool seesShared = true; ///< A step that communicates or calls cannot also read shared variables.
};

struct SiteTerm : ConditionTerm {
  /// What another definition calls is borrowed, and may have no provider for this one.
  enum class Source { Data, Call, BorrowedCall };
  Source source = Source::Data;
  std::string value = {}; ///< This expression of type `int` reveals it.
};

/// Finds the terms for the sites of one definition.
class SiteTermFinder {
public:
  SiteTermFinder(const EditWords &words, const ast::Definition &own);

  std::vector<SiteTerm> termsIn(const SiteScope &scope, bool mayCall);

private:
  using Role = ConditionTerm::Role;
  void addTerm(llvm::StringRef text, const ResolvedType &type, Role role, llvm::StringRef isDefined = {});
  bool standsForTruth(const ResolvedType &type) const;
  void addMemberships(const SiteScope &scope);
  void addElements(const SiteScope::Variable &array, const SiteScope &scope);
  bool onlyReads(const ast::FunctionStatement &operation, const ast::Definition &provider) const;
  void addCallsLike(const Contents::Call &call, const SiteScope &scope);
  void collectFormulas(const ast::Expr &expression);
  void addFormula(const ast::Expr &formula);
  void addConstants();

  const EditWords &words;
  const ast::Definition &own;
  bool hasData;
  Contents contents, ofOthers;
  std::vector<const ast::Expr *> formulas;
  CodeKeys keys;
  // These are about the present site.
  std::vector<SiteTerm> terms;
  std::vector<const ast::Expr *> bounds; ///< Of the types of the terms.
  SiteTerm::Source source = SiteTerm::Source::Data;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_CONDITIONTERMS_H
