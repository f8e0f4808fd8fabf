//===- FieldTerms.h - Translates program terms to terms over fields -------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H

#include "FamilySystem.h"

#include <map>

namespace tenon {

/// One of the two threads that represent a whole family of replicated threads, as (family, 0 or 1).
using Representative = std::pair<FamilyId, unsigned>;

/// The fields that hold the elements of a program variable.
struct VariableFields {
  FieldId firstField = NoField;
  uint32_t elementCount =
      1; ///< The number of elements: per thread if the array's length depends on N, and otherwise in total.
  /// True for an array whose length depends on N. It is split into `elementCount` per-thread arrays: element i is at
  /// index `i / elementCount` of array `i % elementCount`.
  bool isParametric = false;
  /// The replicated thread that the variable is local to, if any. The fields are then per-thread arrays, which are read
  /// at that thread's index.
  std::optional<Representative> owner = {};
  /// The indices of the elements that are stored, in consecutive fields. All other elements are unused list slots, and
  /// have the value `padding`.
  std::vector<uint32_t> storedElements = {0};
  Term padding = nullptr;
};

/// Translates the terms of one step from program variables to the fields of a FamilySystem.
class FieldTerms {
public:
  /// `variables` are the program variables, with their ranges narrowed to the values that the fields can hold.
  FieldTerms(const FamilySystem &system, llvm::ArrayRef<VariableFields> variableFields,
             llvm::ArrayRef<ProgramVariable> variables)
      : system(system), terms(system.terms()), variableFields(variableFields), variables(variables) {}

  Term translateScalar(Term term);
  /// Translates one element of `value`, which is a value for the whole variable that `home` describes.
  Term fieldValueOf(Term value, const VariableFields &home, uint32_t element);

  std::map<Representative, Term> indexOfRepresentative;
  std::vector<std::vector<Term>> inputs; ///< The elements of each input of the step.
  std::string whyUntranslatable;         ///< After an untranslatable term, a user-visible phrase that says why.

private:
  Term translateScalarUncached(Term term);
  Term translateArrayElement(Term array, Term index);
  Term translateElementUncached(Term array, Term index);
  Term fieldOf(Term variable, uint32_t part);
  Term parametricElement(const VariableFields &home, Term index);
  Term selectElement(Term index, uint32_t count, llvm::function_ref<Term(uint32_t)> valueAt);
  Term selectElement(Term index, const VariableFields &home, llvm::function_ref<Term(uint32_t)> valueOfPart);
  Term equalArrays(Term a, Term b);
  Term translateBinder(Term term);
  Term unrollLoopResult(Term result);
  bool isParametric(Term array);
  Term markUntranslatable(const Sort &sort, llvm::StringRef why);

  const FamilySystem &system;
  TermContext &terms;
  llvm::ArrayRef<VariableFields> variableFields;
  llvm::ArrayRef<ProgramVariable> variables;
  llvm::DenseMap<std::pair<Term, Term>, Term>
      translations; ///< The translated terms, keyed by the original term and, for an array element, the index.
  llvm::DenseMap<Term, std::vector<Term>> unrolledLoopResults; ///< The results of the loops that have been unrolled.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_FIELDTERMS_H
