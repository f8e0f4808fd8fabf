//===- Lists.cpp - The operators of lists, place by place -----------------===//

#include "Sequences.h"

using namespace llvm;

namespace tenon::ir {

ExprRef itemOf(const ExprRef &sequence, uint32_t place) {
  return place < sequence->type.size() ? partOf(memberOf(sequence, 1), place) : leastOf(sequence->type.element());
}

ExprRef isFilled(const ExprRef &sequence, uint32_t place) {
  return place < sequence->type.size() ? binary(Op::Less, number(place), lengthOf(sequence)) : truth(false);
}

ExprRef sequenceOf(DataType type, const ExprRef &length, function_ref<ExprRef(uint32_t)> itemAt) {
  std::vector<ExprRef> items(type.size());
  for (auto [place, item] : enumerate(items))
    item = itemAt(place);
  return make({Op::Aggregate, type, {length, make({Op::Aggregate, type.part(1), std::move(items)})}});
}

ExprRef forAllPlaces(const ExprRef &sequence, function_ref<ExprRef(uint32_t)> holdsIfFilled) {
  std::vector<ExprRef> tests(sequence->type.size());
  for (auto [place, test] : enumerate(tests))
    test = eitherOf(negation(isFilled(sequence, place)), holdsIfFilled(place));
  return joinAll(tests, bothOf);
}

ExprRef hasItem(const ExprRef &sequence, const ExprRef &value) {
  return negation(
      forAllPlaces(sequence, [&](uint32_t place) { return binary(Op::NotEqual, itemOf(sequence, place), value); }));
}

ExprRef withoutFirst(const ExprRef &sequence, const ExprRef &value, const ExprRef &clearsLast) {
  std::vector<ExprRef> movesUp{truth(false)};
  for (uint32_t place : seq(sequence->type.size()))
    movesUp.push_back(
        eitherOf(movesUp.back(), bothOf(isFilled(sequence, place), binary(Op::Equal, itemOf(sequence, place), value))));
  ExprRef length = lengthOf(sequence);
  // Under a bound, a step goes on with items that are only counted. If the value might be one of them, the bound must
  // not cut the step for its sake.
  ExprRef isFound = eitherOf(movesUp.back(), binary(Op::Less, number(sequence->type.size()), length));
  // The second test lets the ranges show that the new length is not negative.
  ExprRef shorter = choiceOf(bothOf(isFound, isFilled(sequence, 0)), binary(Op::Subtract, length, number(1)), length);
  movesUp.back() = bothOf(clearsLast, movesUp.back());
  return sequenceOf(sequence->type, shorter, [&](uint32_t place) {
    return choiceOf(movesUp[place + 1], itemOf(sequence, place + 1), itemOf(sequence, place));
  });
}

ExprRef appended(const ExprRef &list, const ExprRef &value) {
  return sequenceOf(list->type, binary(Op::Add, lengthOf(list), number(1)), [&](uint32_t place) {
    return choiceOf(binary(Op::Equal, lengthOf(list), number(place)), value, itemOf(list, place));
  });
}

/// The item at a computed place, or the least value beyond the capacity.
static ExprRef itemOrLeast(const ExprRef &list, const ExprRef &place) {
  return choiceOf(isWithin(place, DataType::positions(list->type.size())), elementOf(memberOf(list, 1), place),
                  leastOf(list->type.element()));
}

ExprRef concatenated(DataType type, const ExprRef &a, const ExprRef &b) {
  return sequenceOf(type, binary(Op::Add, lengthOf(a), lengthOf(b)), [&](uint32_t place) {
    return choiceOf(isFilled(a, place), itemOf(a, place),
                    itemOrLeast(b, binary(Op::Subtract, number(place), lengthOf(a))));
  });
}

ExprRef sliced(const ExprRef &list, const ExprRef &first, const ExprRef &last) {
  ExprRef count = binary(Op::Add, binary(Op::Subtract, last, first), number(1));
  return sequenceOf(list->type, binary(Op::Larger, count, number(0)), [&](uint32_t place) {
    ExprRef from = binary(Op::Add, first, number(place));
    return choiceOf(binary(Op::LessEqual, from, last), itemOrLeast(list, from), leastOf(list->type.element()));
  });
}

/// The digits of the number in the factorial system are the Lehmer code of the permutation. Those of free places are 0.
ExprRef permuted(DataType type, const ExprRef &sequence, const ExprRef &code) {
  std::vector<ExprRef> sources(type.size(), number(0));
  for (uint32_t place = type.size(); place-- > 0;) {
    for (int64_t rest = 2, weight = 1; place + rest <= type.size(); weight *= rest++)
      sources[place] =
          choiceOf(binary(Op::Equal, lengthOf(sequence), number(place + rest)),
                   binary(Op::Remainder, binary(Op::Divide, code, number(weight)), number(rest)), sources[place]);
    for (ExprRef &later : drop_begin(sources, place + 1))
      later = binary(Op::Add, later, ordinalOf(binary(Op::GreaterEqual, later, sources[place])));
  }
  return sequenceOf(type, lengthOf(sequence), [&](uint32_t place) {
    return choiceOf(isFilled(sequence, place), itemOrLeast(sequence, sources[place]), leastOf(type.element()));
  });
}

} // namespace tenon::ir
