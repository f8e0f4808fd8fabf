//===- Unroll.cpp - Unrolling the binders that cannot stay loops ----------===//
//
// A quantifier is unrolled if it is part of a label. So is one whose body takes steps or has effects, unless its domain
// depends on the state and it would have many copies. The `order` pass then turns it into a loop. But it is still
// unrolled if a solver would otherwise have to multiply or divide an unbounded number by a variable.
//
// A `choose` whose body is one step is not unrolled, unless it has a short, constant range. A `choose` with labels or
// further steps is unrolled if it has few values, because reductions work better with constants. It is also unrolled if
// its steps or its alphabet depend on the variable being constant. Otherwise it keeps its value in a scratch variable.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"
#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Cursor.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

static bool isOneStep(const Stmt &s) {
  switch (s.kind) {
  case Kind::Atomic:
    return true;
  case Kind::Block:
  case Kind::Idle:
  case Kind::Unfair:
  case Kind::Choose:
    return s.children.size() == 1 && isOneStep(s.child(0));
  case Kind::ConfinedSelect: // Created by withHeadInFirstStep(), so the body is the last child.
    return isOneStep(*s.child(0).children.back());
  case Kind::Select:
    return all_of(make_pointee_range(s.children), isOneStep);
  default:
    return s.children.empty() && s.kind != Kind::Return && s.effects.accessCount + directAccessCountOf(s) <= 1;
  }
}

/// Returns true if an expression calls a function with a loop that does not simply count up or down. Such a loop may
/// get a bound on its iterations only from constant arguments.
static bool hasUncountedLoop(const Expr &e) {
  DenseSet<const Stmt *> counted;
  bool isFound = false;
  walk(e, {[&](const Stmt &s) {
         if (asCountedLoopBlock(s))
           counted.insert(s.children.back().get());
         isFound |= s.isLoop() && !s.type.isFinite() && !counted.contains(&s);
       }});
  return isFound;
}

/// Returns true if an expression applies a nonlinear operator such as `*` to two non-constants, one of them unbounded.
static bool hasNonlinearArithmetic(const Expr &whole) {
  auto isUnbounded = [](const ExprRef &e) {
    return !e->bounds && (e->type.is(DataType::Kind::Int) || e->type.is(DataType::Kind::Real));
  };
  bool isFound = false;
  walk(whole, {.expression = [&](const Expr &e) {
         isFound |=
             is_contained({Op::Multiply, Op::Divide, Op::Remainder, Op::Power, Op::ShiftLeft, Op::ShiftRight}, e.op) &&
             any_of(e.operands, isUnbounded) && none_of(e.operands, [](const ExprRef &one) { return one->constant; });
       }});
  return isFound;
}

/// Returns true if, depending on the state, an expression may skip all its shared reads and calls, as `x == me ||
/// up[x]` does. One step can then run through many unrolled copies of it, and the number of paths multiplies.
static bool maySkipAccesses(const Expr &whole) {
  auto isTestWithinStep = [](const Expr &test) {
    return test.effects.accessCount == 0 &&
           mentionsVariable(test, [](const Variable &variable) { return variable.storage != Storage::Bound; });
  };
  bool isFound = false;
  walk(whole, {[&](const Stmt &s) { isFound |= s.kind == Kind::Test && s.value() && isTestWithinStep(*s.value()); },
               [&](const Expr &e) {
                 bool isLazy = isBinder(e.op) || is_contained({Op::And, Op::Or, Op::Conditional}, e.op);
                 isFound |= isLazy && e.effects.accessCount != 0 && isTestWithinStep(e.operand(0));
               }});
  return isFound;
}

namespace {

/// Analyzes how the body of a `choose` uses the chosen variable, and the variables that depend on it.
class ChooseVariableUses {
public:
  explicit ChooseVariableUses(const Stmt &choice)
      : chosenVariable(choice.target->variable.get()), dependentVariables{chosenVariable} {
    walk(choice.child(0), {[&](const Stmt &s) { visit(s); }, [&](const Expr &e) { visit(e); }});
  }

  bool isInLabel = false;
  bool decidesAlphabet = false;    ///< True if each value has its own label, or the variable's bounds would add labels.
  bool affectsEnabledness = false; ///< True if unrolling could make a test constant, which removes its step, or could
                                   ///< give a loop a constant bound.

private:
  bool dependsOnChoice(const ExprRef &e) const {
    return e && mentionsVariable(*e, [&](const Variable &variable) { return dependentVariables.contains(&variable); });
  }

  void visit(const NameRef &name) {
    for (const Name::Part &part : name ? ArrayRef(name->parts) : ArrayRef<Name::Part>())
      if (dependsOnChoice(part.index)) {
        isInLabel = true;
        decidesAlphabet |= rootVariableOf(*part.index) != chosenVariable || part.index->op == Op::Variable ||
                           count_if(name->parts, [](const Name::Part &other) { return other.index != nullptr; }) > 1;
      }
  }

  void visit(const Stmt &s) {
    visit(s.name);
    if (s.kind == Kind::Choose && dependsOnChoice(s.value()))
      dependentVariables.insert(s.target->variable.get());
    affectsEnabledness |= (s.kind == Kind::Test && !s.takesStep && dependsOnChoice(s.value())) ||
                          (s.isAtomic() && s.effects.has(Effects::HasLoops));
  }

  void visit(const Expr &e) {
    visit(e.name);
    if (e.op == Op::InlinedCall)
      for (auto [parameter, argument] : zip(e.function->parameters, e.operands))
        if (dependsOnChoice(argument))
          dependentVariables.insert(parameter.get());
  }

  const Variable *chosenVariable;
  DenseSet<const Variable *> dependentVariables;
};

class Unroller final : public Rewriter {
public:
  explicit Unroller(const PassContext &context) : context(context) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    bool hasSteps = e->effects.has(Effects::HasCalls) || (!isWithinStep && e->effects.accessCount != 0);
    if (!e->effects.has(Effects::HasBinders | Effects::MayWaitOrChoose) || (!hasSteps && !isInLabel) || hasFailed)
      return e;
    if (!isBinder(e->op))
      return rewriteParts(e);
    if (e->constant)
      return foldIfConstant(e);
    if (binderBodyNeedsStatements(e->binderBody(), isWithinStep))
      return lowerBinderWithSteps(e);
    // Unroll a quantifier inside a label, so that the label's index gets exact bounds. Also unroll one whose body calls
    // a function with a loop, which may need a constant bound.
    bool boundsLoops = e->binderBody().effects.has(Effects::HasLoops) && !e->variable->isOrderIndependent &&
                       (!hasLargeDynamicDomain(*e) || hasUncountedLoop(e->binderBody()));
    return (isInLabel || boundsLoops) && fitsCopyLimit(e->operand(0), tuning::MaxCopiesOfPureQuantifier)
               ? unroll(e)
               : rewriteParts(e);
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (!s->effects.has(Effects::HasBinders | Effects::MayWaitOrChoose) || hasFailed)
      return s;
    SaveAndRestore within(isInRetryLoop, isInRetryLoop || s->kind == Kind::RetryLoop);
    if (s->kind != Kind::Choose)
      return rewriteParts(s);
    const Expr &domain = *s->value();
    bool isSingle = isWithinStep || isOneStep(s->child(0));
    bool hasFixedValues = domain.op == Op::AllValues ||
                          (domain.op == Op::Span && domain.operand(0).constant && domain.operand(1).constant);
    ChooseVariableUses uses(*s);
    bool needsCopies = uses.decidesAlphabet || (!isSingle && uses.affectsEnabledness);
    const Variable &bound = *s->target->variable;
    // Never unroll a choice among the positions of a list or sorted set. A constant position does not make the member
    // constant, so the copies would gain nothing.
    if (!bound.isOrderIndependent &&
        fitsCopyLimit(domain, needsCopies                   ? MaxCopies
                              : uses.isInLabel || !isSingle ? tuning::MaxCopiesOfMultiStepChoose
                              : hasFixedValues              ? tuning::MaxUnrolledShortRange
                                                            : 0))
      return unroll(*s);
    std::shared_ptr<Variable> kept =
        newVariable(bound.name, memberType(domain), isSingle ? Storage::Temporary : Storage::Scratch, bound.range);
    kept->isOrderIndependent = bound.isOrderIndependent;
    return rewriteParts(substitute(s, {{&bound, variableExpr(kept)}}));
  }

  bool hasFailed = false;

private:
  static constexpr int64_t MaxCopies = 65536;

  /// Returns true for a `first` over the members of a non-constant `set<T>`, whose domain is all positions of that set.
  static bool isFirstOverBitSet(const Expr &binder) {
    bool testsFlag = false;
    if (binder.op == Op::First)
      walk(binder.binderBody(), {.expression = [&](const Expr &e) {
             testsFlag |= e.op == Op::Element && e.operand(0).type.isSet() && !e.operand(0).constant &&
                          e.operand(1).op == Op::Variable && e.operand(1).variable == binder.variable;
           }});
    return testsFlag;
  }

  /// Returns true if a binder's domain depends on the state, and unrolling it with `copiesOfEach` copies per value
  /// would exceed tuning::MaxUnrolledShortRange copies.
  static bool hasLargeDynamicDomain(const Expr &binder, int64_t copiesOfEach = 1) {
    const Expr &domain = binder.domain();
    std::optional<DynamicAPInt> count = capacityOf(domain);
    return count && *count * copiesOfEach > tuning::MaxUnrolledShortRange &&
           ((!hasFixedValues(domain) && !domain.constant) || isFirstOverBitSet(binder));
  }

  /// Returns true if a quantifier whose body takes steps may become a loop instead of being unrolled. Labels and loops
  /// in a called function may need a constant index, unless the index is a list position, which makes no member
  /// constant. A retrying `assume` needs the copies, because it remembers what each has read.
  bool canBecomeLoop(const Expr &binder) const {
    if (context.unrollsStepQuantifiers || isInLabel || isInRetryLoop)
      return false;
    Effects body = binder.binderBody().effects;
    return binder.variable->isOrderIndependent || (body.isPure() && !body.has(Effects::HasSteps));
  }

  /// Returns the largest domain size among the quantifiers in `whole` whose bodies take steps, or 1 if there is none.
  int64_t maxNestedDomainSize(const Expr &whole) const {
    int64_t most = 1;
    walk(whole, {.expression = [&](const Expr &e) {
           if (isBinder(e.op) && binderBodyNeedsStatements(e.binderBody(), isWithinStep))
             most = std::max(most, domainSizeOf(e));
         }});
    return most;
  }

  static int64_t domainSizeOf(const Expr &binder) {
    return int64_t(std::min(capacityOf(binder.domain()).value_or(DynamicAPInt(1)), DynamicAPInt(MaxCopies)));
  }

  /// Returns true if unrolling a binder may make its arithmetic linear for the solver, and the copies are affordable.
  bool needsCopiesForSolver(const Expr &binder) const {
    return !binder.variable->isOrderIndependent && hasNonlinearArithmetic(binder.binderBody()) &&
           outerDomainProduct * domainSizeOf(binder) * maxNestedDomainSize(binder.binderBody()) <=
               tuning::MaxCopiesForLinearArithmetic &&
           !maySkipAccesses(binder.binderBody());
  }

  /// Unrolls a quantifier or aggregate whose body takes steps, or prepares it to become a loop. For nested quantifiers
  /// over list positions, the limit applies to the product of their sizes, since their paths multiply within a step.
  /// For others it applies to each alone, because their constant values decide tests and help the provers.
  ExprRef lowerBinderWithSteps(const ExprRef &binder) {
    int64_t copiesOfEach =
        binder->variable->isOrderIndependent ? outerDomainProduct * maxNestedDomainSize(binder->binderBody()) : 1;
    bool isLoop =
        canBecomeLoop(*binder) && hasLargeDynamicDomain(*binder, copiesOfEach) && !needsCopiesForSolver(*binder);
    SaveAndRestore nested(outerDomainProduct, std::min(outerDomainProduct * domainSizeOf(*binder), MaxCopies));
    return isLoop ? asBinderOverPositions(rewriteParts(binder)) : unroll(binder);
  }

  NameRef rewriteName(const NameRef &written) override {
    SaveAndRestore within(isInLabel, true);
    return Rewriter::rewriteName(written);
  }

  /// Returns true if unrolling a domain gives at most `most` copies, counting those of the enclosing binders.
  bool fitsCopyLimit(const Expr &domain, int64_t most) const {
    std::optional<DynamicAPInt> count = capacityOf(domain);
    return count && *count * copyCount <= most;
  }

  int64_t copyCountAfterUnrolling(const Expr &domain) const {
    return copyCount * int64_t(capacityOf(domain).value_or(DynamicAPInt(1)));
  }

  ExprRef unroll(const ExprRef &e) {
    const ExprRef &written = e->operands.front();
    if (!fitsCopyLimit(*written, MaxCopies)) {
      context.diagnostics
          .error(e->range,
                 "each value of this quantifier takes steps of its own, and it can have more than " + Twine(MaxCopies))
          .note("give its bounds small ranges, or test it in one step, within `when` or `atomic`");
      hasFailed = true;
      return e;
    }
    std::vector<std::pair<VariableRef, ExprRef>> kept;
    auto keep = [&](const ExprRef &value) {
      if (value->constant || value->op == Op::AllValues)
        return value;
      return variableExpr(
          kept.emplace_back(newVariable("domain", storedType(*value), Storage::Bound), rewriteExpr(value)).first);
    };
    ExprRef domain = written->op == Op::Span
                         ? withOperands(written, {keep(written->operands[0]), keep(written->operands[1])})
                         : keep(written);
    std::vector<ExprRef> instances = unrolledBodiesOf(*e, domain);
    // Join the copies of the body as a chain, not as a balanced tree. One step skips all values that the domain lacks,
    // and in a tree the number of such paths would double with each possible member.
    if (e->op <= Op::Exists && !kept.empty() && !isWithinStep && instances.size() <= tuning::MaxChainedQuantifierCopies)
      for (; instances.size() > 2; instances.pop_back())
        instances.end()[-2] = joinUnrolledBinder(e->op, ArrayRef(instances).take_back(2), e->range);
    ExprRef whole = e->op == Op::First ? firstAmong(instances, memberType(*domain).low())
                                       : joinUnrolledBinder(e->op, instances, e->range, e->type);
    for (const auto &[variable, value] : reverse(kept))
      whole = let(variable, value, whole);
    return withSourceRange(whole, e->range);
  }

  /// Returns the first number whose condition holds, where `conditions[i]` belongs to the number `least + i`.
  static ExprRef firstAmong(ArrayRef<ExprRef> conditions, const DynamicAPInt &least) {
    ExprRef first = neutralValueOf(Op::First);
    for (int64_t i = std::ssize(conditions); i-- > 0;)
      first = conditionalOf(conditions[i], number(least + i), first);
    return first;
  }

  std::vector<ExprRef> unrolledBodiesOf(const Expr &e, const ExprRef &domain) {
    SaveAndRestore more(copyCount, copyCountAfterUnrolling(*domain));
    std::vector<ExprRef> instances;
    forEachPossibleValue(*domain, [&](const ExprRef &value) {
      ExprRef part = rewriteExpr(substitute(e.operands[1], {{e.variable.get(), value}}));
      ExprRef counts = isInDomain(value, domain);
      instances.push_back(e.op == Op::Forall ? eitherOf(negation(counts), part)
                          : e.op == Op::Exists || e.op == Op::First
                              ? bothOf(counts, part)
                              : conditionalOf(counts, part, neutralValueOf(e.op, part->type)));
      return !hasFailed && !shortCircuits(e.op, *instances.back());
    });
    return instances;
  }

  /// Returns the statement that assumes that the domain of a `choose` contains `value`, or null if it always does.
  StmtRef assumeInDomain(const Stmt &choice, const ExprRef &value) {
    ExprRef counts = isInDomain(value, choice.value());
    if (counts->isConstantBool(true))
      return nullptr;
    StmtRef test = rewriteStmt(atomic(choice.range, {assume(counts)}));
    return isWithinStep ? test : compoundStmt(Kind::Prelude, choice.range, {test});
  }

  StmtRef unroll(const Stmt &choice) {
    SaveAndRestore more(copyCount, copyCountAfterUnrolling(*choice.value()));
    const Variable &variable = *choice.target->variable;
    std::vector<StmtRef> branches;
    forEachPossibleValue(*choice.value(), [&](const ExprRef &value) {
      Stmt instance{
          Kind::UnrolledChoice,
          choice.range,
          {assumeInDomain(choice, value), rewriteStmt(substitute(choice.children.front(), {{&variable, value}}))}};
      if (!variable.name.empty())
        instance.text = variable.name + " = " + textOf(value->type, *value->constant);
      branches.push_back(make(std::move(instance)));
      return !hasFailed;
    });
    if (branches.empty())
      return block(choice.range, {choice.value()->mayFail ? assumeInDomain(choice, number(0)) : nullptr,
                                  assume(boolLiteral(false, choice.range))});
    return compoundStmt(Kind::ConfinedSelect, choice.range, std::move(branches));
  }

  const PassContext &context;
  int64_t copyCount = 1;          ///< The number of unrolled copies of the current code.
  int64_t outerDomainProduct = 1; ///< The product of the domain sizes of the enclosing quantifiers with steps.
  bool isInLabel = false, isInRetryLoop = false;
};

} // namespace

bool unrollBinders(Unit &unit, const PassContext &context) {
  Unroller unroller(context);
  unroller.run(unit);
  return !unroller.hasFailed;
}

} // namespace tenon::ir
