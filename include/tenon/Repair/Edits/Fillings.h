//===- tenon/Repair/Edits/Fillings.h - The texts for a hole ---------------===//
//
// Expressions are built bottom-up, by size. One that has the same values as an earlier one, on a fixed sample of
// valuations, is left out. That can lose a text, but it cannot make a wrong one pass.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_EDITS_FILLINGS_H
#define TENON_REPAIR_EDITS_FILLINGS_H

#include "tenon/Repair/Edits/Holes.h"

#include <map>
#include <set>

namespace tenon {

/// The size of a text is the number of its names, numbers and operators. The texts of a size are made when they are
/// first asked for, and there are at most some thousands of each sort. Some of them do not compile.
class Fillings {
public:
  static constexpr unsigned MaxSize = 7;

  struct Text {
    std::string text;
    bool cutsCodeOff = false; ///< It is a jump, which may meet a goal by skipping code.
    bool isIdle = false;      ///< It is a constant condition or the empty statement, which is never taken.
  };

  explicit Fillings(Hole hole);

  /// The plainer texts come first. They stay where they are as long as this object lives.
  llvm::ArrayRef<Text> ofSize(unsigned size);

  const Hole hole;

private:
  struct Expression {
    std::string text;
    Tightness tightness;
    HoleTerm::Role role;        ///< It is that of its least constant term.
    std::vector<double> values; ///< It has one for each valuation, unless it is too large to be an operand.

    std::string within(Tightness outer) const { return tightness < outer ? "(" + text + ")" : text; }
  };
  struct Operator;

  std::vector<double> sample(const HoleTerm &sampled, unsigned seed) const;
  const std::vector<Expression> &expressions(DataType sort, unsigned size);
  void keep(DataType sort, unsigned size, Expression expression);
  void addTerms(DataType sort, unsigned size);
  void combine(const Operator &op, DataType operands, DataType sort, unsigned size);
  void addValues(unsigned size);
  void addAssignments(unsigned size);
  void addCalls(const std::string &head, llvm::ArrayRef<DataType> operands, unsigned rest, unsigned size);
  void addSteps(unsigned size);

  std::vector<DataType> sorts; ///< These are the sorts of the terms, except for truth values.
  std::map<std::pair<llvm::StringRef, unsigned>, std::vector<Expression>> built; ///< By the name of a sort, and size.
  std::set<std::pair<llvm::StringRef, uint64_t>> seen; ///< It has a hash of the values of each expression.
  std::map<unsigned, std::vector<Text>> texts;
};

} // namespace tenon

#endif // TENON_REPAIR_EDITS_FILLINGS_H
