//===- ShortLoops.cpp - Unrolling short loops -----------------------------===//

#include "ShortLoops.h"

#include "tenon/Core/Program/Expansion.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

Term ShortLoopUnroller::unrolledBinders(Term binder) {
  auto isFiltered = [](Term part) {
    if (part->op() == TermOp::Copy || part->op() == TermOp::Loop)
      return true;
    if (!isBinder(part->op()) || part->op() == TermOp::Tabulate)
      return false;
    const IndexRange &range = part->operand(0)->range();
    auto hasMoreThan = [&](int64_t count) {
      return !range.least || !range.most || *range.most - *range.least >= count;
    };
    BinderParts parts(part);
    return (parts.filter->hasVariables() && hasMoreThan(tuning::MaxUnrolledSetLoopLength)) ||
           ((parts.low->hasVariables() || parts.high->hasVariables()) &&
            hasMoreThan(tuning::MaxUnrolledListLoopLength));
  };
  if (isFiltered(binder) || any_of(subtermsOf(binder), isFiltered) ||
      expandBinders(binder, system.variables, *system.terms, Budget(),
                    {.maxInstances = tuning::MaxUnrolledBinderInstances}))
    return nullptr;
  return rangeSimplifier.simplified(binder);
}

/// Unrolls the short binders of a term bottom-up. Independent binders are unrolled separately, so only nested ones that
/// depend on each other share a size limit.
Term ShortLoopUnroller::unrolled(Term term) {
  if (!term->hasBinders())
    return term;
  if (Term known = unrolledTermCache.lookup(term))
    return known;
  SmallVector<Term, 6> operands;
  for (Term operand : term->operands())
    operands.push_back(unrolled(operand));
  Term result = system.terms->make(term->op(), operands, term->sort());
  // Also unroll a tiny innermost loop that depends on an enclosing one.
  auto isTiny = [](const IndexRange &range) {
    return range.least && range.most && *range.most - *range.least < tuning::MaxUnrolledInnerLoopLength;
  };
  auto mayGo = [&] {
    return result->freeIndices().empty() ||
           (isTiny(result->operand(0)->range()) && none_of(term->operands(), std::mem_fn(&TermNode::hasBinders)));
  };
  Term plain = isBinder(result->op()) && mayGo() ? unrolledBinders(result) : nullptr;
  return unrolledTermCache[term] = plain ? plain : result;
}

void ShortLoopUnroller::unroll(SystemStep &step) {
  step.guard = unrolled(step.guard);
  for (SystemStep::Update &update : step.updates)
    update.value = unrolled(update.value);
}

} // namespace tenon
