//===- FieldTerms.h - The terms of programs as terms over fields ----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H

#include "FamilySystem.h"

#include <map>

namespace tenon {

/// A family, and which of its two representatives is meant.
using Representative = std::pair<FamilyId, unsigned>;

/// Where the elements of a variable of the programs are among the fields.
struct FieldHome {
  FieldId first = NoField;
  uint32_t width = 1;                       ///< It has so many elements, or so many for each member.
  bool isOpen = false;                      ///< Its element i is the element i / width of the column i % width.
  std::optional<Representative> owner = {}; ///< Its fields are columns, in which it has the elements of this member.
  /// Those of the elements that have fields, which stand in a row. The others are spare places, and have the padding.
  std::vector<uint32_t> kept = {0};
  Term padding = nullptr;
};

/// Translates the terms of one step.
class FieldTerms {
public:
  /// `variables` are those of the programs, with the ranges that their fields have.
  FieldTerms(const FamilySystem &system, llvm::ArrayRef<FieldHome> homes, llvm::ArrayRef<ProgramVariable> variables)
      : system(system), terms(system.terms()), homes(homes), variables(variables) {}

  Term scalarOf(Term term);
  /// What the field for an element of a variable holds if the variable has this value.
  Term partOf(Term value, const FieldHome &home, uint32_t element);

  std::map<Representative, Term> positions;
  std::vector<std::vector<Term>> inputs; ///< The elements of each input of the step.
  std::string problem;                   ///< After a term that it cannot translate, this clause says why.

private:
  Term translate(Term term);
  Term elementOf(Term array, Term index);
  Term translateElement(Term array, Term index);
  Term fieldOf(Term variable, uint32_t part);
  Term openElement(const FieldHome &home, Term index);
  Term oneOf(Term index, uint32_t count, llvm::function_ref<Term(uint32_t)> valueAt);
  Term oneOf(Term index, const FieldHome &home, llvm::function_ref<Term(uint32_t)> valueOfPart);
  Term equalArrays(Term a, Term b);
  Term binder(Term term);
  Term writtenOut(Term result);
  bool isOpen(Term array);
  Term refuse(const Sort &sort, llvm::StringRef why);

  const FamilySystem &system;
  TermContext &terms;
  llvm::ArrayRef<FieldHome> homes;
  llvm::ArrayRef<ProgramVariable> variables;
  llvm::DenseMap<std::pair<Term, Term>, Term> known; ///< By the term, and the index if it is an array.
  llvm::DenseMap<Term, std::vector<Term>> loops;     ///< The results of those that have been written out.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H
