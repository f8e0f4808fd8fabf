//===- Touches.cpp - The accesses of an expression ------------------------===//

#include "../Components/DataTerms.h"

using namespace llvm;

namespace tenon {

void addAccesses(std::vector<SharedAccess> &list, ArrayRef<SharedAccess> more, Term condition, TermContext &terms) {
  for (SharedAccess access : more) {
    access.condition = terms.andOf({condition, access.condition});
    auto same = find_if(list, [&](const SharedAccess &other) {
      return other.site == access.site && other.offset == access.offset && other.isWrite == access.isWrite &&
             other.indices == access.indices;
    });
    if (same != list.end())
      same->condition = terms.orOf({same->condition, access.condition});
    else if (access.condition != terms.boolean(false))
      list.push_back(std::move(access));
  }
}

std::vector<SharedAccess> ExprToTermTranslator::accessesOf(const ir::Expr &e) {
  if (accessCache.empty() || !e.mayFail || e.op == ir::Op::Tabulate)
    return {};
  if (auto known = accessCache.find(&e); known != accessCache.end())
    return known->second;
  std::vector<SharedAccess> all;
  if (isBinder(e.op)) {
    all = accessesOfBinder(e);
  } else if (is_contained({ir::Op::And, ir::Op::Or, ir::Op::Conditional}, e.op)) {
    DefinedTerm first = lower(e.operand(0));
    all = accessesOf(e.operand(0));
    for (size_t i = 1; i < e.operands.size(); ++i) {
      Term isNeeded = i == 1 && e.op != ir::Op::Or ? first.value : terms.notOf(first.value);
      addAccesses(all, accessesOf(e.operand(i)), terms.andOf({first.defined, isNeeded}), terms);
    }
  } else if (e.op != ir::Op::Do) {
    for (Term isReached = terms.boolean(true); const ir::ExprRef &operand : e.operands) {
      addAccesses(all, accessesOf(*operand), isReached, terms);
      isReached = terms.andOf({isReached, lower(*operand).defined});
    }
  }
  return accessCache[&e] = all;
}

/// Returns the shared accesses of a binder, which evaluates its instances in order until one fails or decides the
/// result.
std::vector<SharedAccess> ExprToTermTranslator::accessesOfBinder(const ir::Expr &e) {
  const ir::Expr &span = e.domain();
  DefinedTerm low = lower(span.low()), high = lower(span.high()), counts = lower(span.filter()),
              body = lower(e.binderBody());
  std::vector<SharedAccess> all = accessesOf(span.low()), inner;
  addAccesses(all, accessesOf(span.high()), low.defined, terms);
  if (e.op > ir::Op::Sum) // Only the filter of a Min or Max contains accesses that the user wrote.
    inner = accessesOf(span.filter());
  else
    counts.defined = terms.boolean(true);
  addAccesses(inner, accessesOf(e.binderBody()), terms.andOf({counts.defined, counts.value}), terms);
  Term decides = e.op >= ir::Op::Sum      ? terms.boolean(false)
                 : e.op == ir::Op::Exists ? body.value
                                          : terms.notOf(body.value);
  Term stops = terms.implies(counts.defined, terms.andOf({counts.value, terms.implies(body.defined, decides)}));
  Term index = termOf(*e.variable);
  Term last = terms.bind(TermOp::First, index, low.value, high.value, stops, index, high.value);
  for (SharedAccess &access : inner) {
    access.condition = terms.andOf({access.condition, terms.lessEqual(index, last)});
    access.indices.insert(access.indices.begin(), {index, low.value, high.value});
  }
  addAccesses(all, inner, terms.andOf({low.defined, high.defined}), terms);
  return all;
}

} // namespace tenon
