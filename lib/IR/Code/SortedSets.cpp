//===- SortedSets.cpp - The operators of sorted sets, place by place ------===//
//
// An operator lists the values that its result may have. The place of each is the number of those that come before it.
//
//===----------------------------------------------------------------------===//

#include "Sequences.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Rewriter.h"

using namespace llvm;

namespace tenon::ir {

/// `ifEqual` is the outcome if the two are equal.
static ExprRef isBeforeOr(const ExprRef &a, const ExprRef &b, ExprRef ifEqual) {
  if (a->type == DataType::boolean())
    return choiceOf(binary(Op::Equal, a, b), ifEqual, b);
  if (a->type.isScalar())
    return eitherOf(binary(Op::Less, a, b), bothOf(ifEqual, binary(Op::Equal, a, b)));
  for (uint32_t part = a->type.partCount(); part-- > 0;)
    ifEqual = isBeforeOr(partOf(a, part), partOf(b, part), ifEqual);
  return ifEqual;
}

ExprRef isBefore(const ExprRef &a, const ExprRef &b) {
  return isBeforeOr(a, b, truth(false));
}

bool keepsOrder(DataType from, DataType to) {
  if (from.isOption() || to.isOption())
    return keepsOrder(from.isOption() ? from.element() : from, to.isOption() ? to.element() : to);
  return !from.isContainer() || (from.isSet() == to.isSet() && keepsOrder(from.element(), to.element()));
}

ExprRef inserted(const ExprRef &set, const ExprRef &value, const ExprRef &sorts) {
  ExprRef isKnown = hasItem(set, value), followsLesser = truth(true);
  return sequenceOf(set->type, binary(Op::Add, lengthOf(set), ordinalOf(negation(isKnown))), [&](uint32_t place) {
    ExprRef old = itemOf(set, place), fresh = choiceOf(followsLesser, value, itemOf(set, place - 1));
    followsLesser = bothOf(sorts, bothOf(isFilled(set, place), isBefore(old, value)));
    return choiceOf(eitherOf(isKnown, followsLesser), old, fresh);
  });
}

namespace {

class Candidates {
public:
  explicit Candidates(ExprRef sorts) : sorts(std::move(sorts)) {}
  /// Adds the members of a set where the condition holds. It looks into unions, so that they are sorted only once.
  void add(const ExprRef &set, const ExprRef &condition) {
    if (condition->isSurely(false))
      return;
    if (set->constant || !addParts(*set, condition))
      addMembers(set, condition);
  }

  bool addParts(const Expr &set, const ExprRef &condition) {
    switch (set.op) {
    case Op::SetOf:
      for (const ExprRef &member : set.operands)
        all.push_back({condition, member, ++runs});
      return true;
    case Op::Union:
      add(set.operands[0], condition);
      [[fallthrough]];
    case Op::Then:
      add(set.operands[1], condition);
      return true;
    case Op::Conditional:
      add(set.operands[1], bothOf(condition, set.operands[0]));
      add(set.operands[2], bothOf(condition, negation(set.operands[0])));
      return true;
    case Op::Collect:
      forEachCandidate(set.operand(0), [&](const ExprRef &value) {
        add(substitute(set.operands[1], {{set.variable.get(), value}}),
            bothOf(condition, isInDomain(value, set.operands[0])));
        return true;
      });
      return true;
    default:
      return false;
    }
  }

  void addMembers(const ExprRef &set, const ExprRef &condition) {
    DataType member = set->type.element();
    ++runs;
    for (uint32_t place : seq(set->type.size()))
      if (ExprRef counts = set->type.isSet() ? partOf(set, place) : isFilled(set, place); !counts->isSurely(false))
        all.push_back({bothOf(condition, counts),
                       set->type.isSet() ? literal(member, member.valueAt(DynamicAPInt(place))) : itemOf(set, place),
                       runs});
  }

  void keep(function_ref<ExprRef(const ExprRef &value, uint32_t number)> isKept) {
    for (auto [number, one] : enumerate(all))
      one.counts = bothOf(one.counts, isKept(one.value, number));
  }

  ExprRef sorted(DataType type) && {
    for (Candidate &one : all) {
      if (!keepsOrder(one.value->type, type.element()))
        one.run = ++runs;
      one.value = converted(one.value, type.element());
    }
    for (size_t i = all.size(); i-- > 0;)
      for (const Candidate &earlier : ArrayRef(all).take_front(i))
        if (earlier.run != all[i].run)
          all[i].counts =
              bothOf(all[i].counts, negation(bothOf(earlier.counts, binary(Op::Equal, earlier.value, all[i].value))));
    std::vector<ExprRef> places;
    append_range(places, map_range(all, [&](const Candidate &one) { return countBefore(&one); }));
    return sequenceOf(type, countBefore(nullptr), [&](uint32_t place) {
      ExprRef item = leastOf(type.element());
      for (auto [one, own] : zip(all, places))
        if (storedType(*own).high() >= int64_t(place))
          item = choiceOf(bothOf(one.counts, binary(Op::Equal, own, number(place))), one.value, item);
      return item;
    });
  }

private:
  /// Those of one run ascend.
  struct Candidate {
    ExprRef counts, value;
    unsigned run;
  };

  /// Null stands for the end.
  ExprRef countBefore(const Candidate *limit) const {
    std::vector<ExprRef> terms{number(0)};
    for (const Candidate &one : all)
      if (limit && one.run != limit->run)
        terms.push_back(
            ordinalOf(bothOf(one.counts, choiceOf(sorts, isBefore(one.value, limit->value), truth(&one < limit)))));
      else if (!limit || &one < limit)
        terms.push_back(ordinalOf(one.counts));
    return joinAll(terms, [](const ExprRef &a, const ExprRef &b) { return binary(Op::Add, a, b); });
  }

  ExprRef sorts;
  std::vector<Candidate> all;
  unsigned runs = 0;
};

} // namespace

/// The last member has the lowest bit of the number, so subsets come in the same order as those of a set of flags.
static ExprRef isInSubset(const ExprRef &set, const ExprRef &mask, uint32_t place) {
  ExprRef bit = number(0);
  for (uint32_t later : seq(set->type.size() - place))
    bit = choiceOf(binary(Op::Equal, lengthOf(set), number(place + 1 + later)),
                   binary(Op::Remainder, binary(Op::Divide, mask, number(int64_t(1) << later)), number(2)), bit);
  return binary(Op::Equal, bit, number(1));
}

ExprRef sortedResult(const Expr &e, const ExprRef &sorts) {
  Candidates candidates(sorts);
  if (!candidates.addParts(e, truth(true)))
    candidates.addMembers(e.operands.front(), truth(true));
  candidates.keep([&](const ExprRef &value, uint32_t place) {
    return e.op == Op::Subset         ? isInSubset(e.operands[0], e.operands[1], place)
           : e.op == Op::Intersection ? hasItem(e.operands[1], value)
           : e.op == Op::Difference   ? negation(hasItem(e.operands[1], value))
                                      : truth(true);
  });
  return std::move(candidates).sorted(e.type);
}

} // namespace tenon::ir
