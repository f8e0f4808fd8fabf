//===- FieldTerms.h - Translates program terms to terms over fields -------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H

#include "FamilySystem.h"

#include <map>

namespace tenon {

/// A family, and the index of one of its two representative members.
using Representative = std::pair<FamilyId, unsigned>;

/// The fields that hold the elements of a program variable.
struct VariableFields {
  FieldId first = NoField;
  uint32_t width = 1; ///< The number of elements, in total or per member.
  /// True for an array whose length depends on N. Its element i is element i / width of column i % width.
  bool isParametric = false;
  /// The member that owns the variable, if any. Its fields are then columns, read at this member.
  std::optional<Representative> owner = {};
  /// The elements that have fields; their fields are consecutive. All other elements are unused list slots, and hold
  /// `padding`.
  std::vector<uint32_t> kept = {0};
  Term padding = nullptr;
};

/// Translates the terms of one step.
class FieldTerms {
public:
  /// `variables` are the program variables, with the ranges of their fields.
  FieldTerms(const FamilySystem &system, llvm::ArrayRef<VariableFields> variableFields,
             llvm::ArrayRef<ProgramVariable> variables)
      : system(system), terms(system.terms()), variableFields(variableFields), variables(variables) {}

  Term scalarOf(Term term);
  /// Returns the value of the field for one element of a variable, given the value of the whole variable.
  Term fieldValueOf(Term value, const VariableFields &home, uint32_t element);

  std::map<Representative, Term> positions;
  std::vector<std::vector<Term>> inputs; ///< The elements of each input of the step.
  std::string whyUntranslatable;         ///< After an untranslatable term, a user-visible phrase that says why.

private:
  Term translate(Term term);
  Term elementOf(Term array, Term index);
  Term translateElement(Term array, Term index);
  Term fieldOf(Term variable, uint32_t part);
  Term parametricElement(const VariableFields &home, Term index);
  Term selectElement(Term index, uint32_t count, llvm::function_ref<Term(uint32_t)> valueAt);
  Term selectElement(Term index, const VariableFields &home, llvm::function_ref<Term(uint32_t)> valueOfPart);
  Term equalArrays(Term a, Term b);
  Term binder(Term term);
  Term unrollResult(Term result);
  bool isParametric(Term array);
  Term refuse(const Sort &sort, llvm::StringRef why);

  const FamilySystem &system;
  TermContext &terms;
  llvm::ArrayRef<VariableFields> variableFields;
  llvm::ArrayRef<ProgramVariable> variables;
  llvm::DenseMap<std::pair<Term, Term>, Term>
      translations;                              ///< A cache, keyed by the term and, for an array, the index.
  llvm::DenseMap<Term, std::vector<Term>> loops; ///< The results of the loops that have been unrolled.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H
