//===- tenon/C/Repair/Mutation.h - Mutations of a sequential program ------===//
//
// The mutation scheme: which expressions may stand in the place of which (Frenkel, Grumberg, Rothenberg and Sheinvald,
// "Automated program repair using formal verification techniques", 2022, section 2.1). A mutation changes one site of
// one unit; a patch has at most one mutation for each unit, and its size is the number of units that it changes.
//
// Levels 1 and 2 are those of AllRepair (Rothenberg and Grumberg, "Sound and complete mutation-based program repair",
// 2016), at the level of the source: && and || also in front of calls.
//
//   level 1: < and <=; > and >=; && and ||; + and -; / and %; &, | and ^; << and >>
//   level 2: also each of < <= > >= to the three others; == and !=; + to *, - to *, * to + and -;
//            a constant c to c+1, c-1, 0 (unless c is -1, 0 or 1) and -c
//   level 3: also each comparison to the five others; a constant to any other (Op::UnknownConstant); variables, arrays
//   and
//            constants to variables of the type in scope; operands of - / % << >> and of ?: swapped; truth values
//            negated; operands of && and || dropped; conditions of the program added with && and ||, also negated;
//            calls of functions without effects to each other, and variables and arithmetic to calls
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_REPAIR_MUTATION_H
#define TENON_C_REPAIR_MUTATION_H

#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Repair/Selection/MutationSearch.h"

#include "llvm/ADT/ArrayRef.h"

#include <string>
#include <vector>

namespace tenon::seq {

/// The functions that specify the correct result, and the functions that only they call.
struct ReferenceFunctions {
  std::vector<std::string> names;
  bool isGuess = false; ///< They were chosen because only assertions call them, not by their names.
};
ReferenceFunctions findReferences(const Program &program, const MutationOptions &options);

struct Mutation {
  enum class Kind : uint8_t {
    Operator, ///< Another operator on the same operands.
    Constant, ///< Another constant.
    Unknown,  ///< Any other constant: see `unknown`.
    Name,     ///< Another variable, or an element of another array.
    Call,     ///< A call of `callee` with the same arguments, or without.
    Swap,     ///< The last two operands in each other's place.
    Negate,   ///< The negation,
    Affirm,   ///< or the operand of one.
    Left,     ///< Only the left operand,
    Right,    ///< or only the right one.
    Conjunct, ///< `site && added`
    Disjunct, ///< `site || added`
  };
  Kind kind = Kind::Operator;
  UnitId unit = None;
  ExprId site = None;
  ExprId replacement = None;
  ExprId parent = None;     ///< The expression that has the site as an operand; None at the root.
  ExprId added = None;      ///< Conjunct, Disjunct: the condition, without the negation.
  bool isNegated = false;   ///< Whether `added` is negated.
  bool isStatement = false; ///< The site, or the assignment around it, is a statement: nothing reads its value.
  uint32_t unknown = None;  ///< Unknown: the number of Op::UnknownConstant.
  /// There are calls in the replacement that are not in the site, or the site's are not evaluated any more: the
  /// formula must know it (FormulaRun::isAlternative()).
  bool isAlternative = false;
};

/// Collects all mutations, in the order of the program. Their replacements are added to the program. Code that comes
/// from assume, assert, a library function, a function that `entry` does not call, or one of the fixed functions has
/// none. The time is linear in their number, which at level 3 is quadratic in the program.
std::vector<Mutation> collectMutations(Program &program, const MutationOptions &options);

/// The replacements of a patch. Those with unknown constants refer to them by number.
Substitution substitutionOf(llvm::ArrayRef<Mutation> mutations, llvm::ArrayRef<size_t> patch);

} // namespace tenon::seq

#endif // TENON_C_REPAIR_MUTATION_H
