//===- tenon/Repair/Edits/Fillings.h - Candidate fillings of a hole -------===//
//
// Expressions are enumerated bottom-up, by size. An expression is skipped if it has the same values as an earlier one
// on a fixed sample of valuations. This can miss a filling, but cannot make a wrong one pass.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_FILLINGS_H
#define TENON_REPAIR_EDITS_FILLINGS_H

#include "tenon/Repair/Edits/Holes.h"

#include <map>
#include <set>

namespace tenon {

/// Enumerates the source texts that could fill a hole (`?`) in a model. A text's size is the number of its names,
/// numbers and operators. The texts of each size are generated on demand, at most a few thousand per type. Some of them
/// do not compile.
class Fillings {
public:
  static constexpr unsigned MaxSize = 7;

  struct Candidate {
    std::string text;
    bool skipsCode = false; ///< True if the text is a jump, which may satisfy a goal merely by skipping code.
    bool isTrivial =
        false; ///< True for a constant condition or the empty statement, which is never reported as the filling.
  };

  explicit Fillings(Hole hole);

  /// Returns the texts of this size, the simpler ones first. The result is valid as long as this object.
  llvm::ArrayRef<Candidate> candidatesOfSize(unsigned size);

  const Hole hole;

private:
  struct Expression {
    std::string text;
    FillingPrecedence precedence;
    HoleTerm::Role role; ///< The role of the expression's most variable operand, such as Variable for `x + 1`.
    /// One value per sampled valuation. Empty if the expression is too large to be an operand.
    std::vector<double> sampledValues;

    std::string parenthesizedFor(FillingPrecedence outer) const { return precedence < outer ? "(" + text + ")" : text; }
  };
  struct Operator;

  std::vector<double> sampleValuesOf(const HoleTerm &sampled, unsigned seed) const;
  const std::vector<Expression> &expressionsOfSize(DataType sort, unsigned size);
  void addIfDistinct(DataType sort, unsigned size, Expression expression);
  void addTerms(DataType sort, unsigned size);
  void addBinaryExpressions(const Operator &op, DataType operands, DataType sort, unsigned size);
  void addExpressionCandidates(unsigned size);
  void addAssignments(unsigned size);
  void addCalls(const std::string &head, llvm::ArrayRef<DataType> operands, unsigned rest, unsigned size);
  void addStatementCandidates(unsigned size);

  std::vector<DataType> sorts; ///< The types (fillingSortOf) of the available terms, except `bool`.
  std::map<std::pair<llvm::StringRef, unsigned>, std::vector<Expression>>
      expressionCache; ///< The distinct expressions, keyed by type name and size.
  /// The type name and a hash of the sampled values of each expression so far, to detect equivalent ones.
  std::set<std::pair<llvm::StringRef, uint64_t>> seenValueHashes;
  std::map<unsigned, std::vector<Candidate>> candidatesBySize;
};

} // namespace tenon

#endif // TENON_REPAIR_EDITS_FILLINGS_H
