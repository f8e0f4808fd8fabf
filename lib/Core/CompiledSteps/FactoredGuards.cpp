//===- FactoredGuards.cpp - Guards that test each condition once ----------===//

#include "FactoredGuards.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon {

Term GuardFactorizer::factoredDisjunctionOf(ArrayRef<ArrayRef<Term>> cases) {
  // Flatten nested disjunctions first, because their cases may share a prefix with the others.
  auto isDisjunction = [](ArrayRef<Term> parts) { return parts.size() == 1 && parts.front()->op() == TermOp::Or; };
  if (cases.size() > 1 && any_of(cases, isDisjunction))
    return factored(
        terms.orOf(to_vector<8>(map_range(cases, [&](ArrayRef<Term> parts) { return terms.andOf(parts); }))));
  MapVector<Term, SmallVector<ArrayRef<Term>, 2>> byFirst;
  for (ArrayRef<Term> parts : cases) {
    if (parts.empty())
      return terms.boolean(true);
    byFirst[parts.front()].push_back(parts);
  }
  SmallVector<Term, 8> groups;
  for (MutableArrayRef<ArrayRef<Term>> group : make_second_range(byFirst)) {
    ArrayRef<Term> common = group.front();
    for (ArrayRef<Term> parts : group)
      common = common.take_front(std::ranges::mismatch(common, parts).in1 - common.begin());
    auto all = to_vector<8>(map_range(common, [&](Term part) { return factored(part); }));
    for (ArrayRef<Term> &parts : group)
      parts = parts.drop_front(common.size());
    all.push_back(factoredDisjunctionOf(group));
    groups.push_back(terms.andOf(all));
  }
  return terms.orOf(groups);
}

Term GuardFactorizer::factored(Term condition) {
  TermOp op = condition->op();
  if (op != TermOp::And && op != TermOp::Or && op != TermOp::Not)
    return condition;
  if (Term known = factoredTermCache.lookup(condition))
    return known;
  Term result = nullptr;
  if (op == TermOp::Or) {
    SmallVector<ArrayRef<Term>, 8> cases;
    for (const Term &part : condition->operands())
      cases.push_back(part->op() == TermOp::And ? part->operands() : ArrayRef(part));
    result = factoredDisjunctionOf(cases);
  } else {
    result = terms.make(op, to_vector<8>(map_range(condition->operands(), [&](Term part) { return factored(part); })),
                        condition->sort());
  }
  return factoredTermCache[condition] = result;
}

} // namespace tenon
