//===- UnsetLocals.cpp - Variables that are read before they are set ------===//
//
// A local variable without an initializer has an arbitrary value only if its declaration runs once, outside of an
// atomic step. Elsewhere it is zero or keeps an old value, so a read before it is set could hide a fault.
//
// This is a definite assignment analysis, for each scalar of a variable. It propagates constants and unrolls loops with
// constant bounds, so it sees that a counting loop fills an array.
//
//===----------------------------------------------------------------------===//

#include "UnsetLocals.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static bool lacksInitializer(const ir::Stmt &s) {
  return s.kind == ir::Stmt::Kind::Declare && s.operands.empty() && s.target->variable->storage == ir::Storage::Local;
}

namespace {

/// The dataflow facts at one program point, joined over all paths that reach it.
struct AssignmentFacts {
  using ScalarsByVariable = DenseMap<const ir::Variable *, BitVector>;

  bool isReachable = false;
  ScalarsByVariable possiblyUnsetScalars =
      ScalarsByVariable();                 ///< The scalars that some path has not set. No entry is empty.
  ir::Bindings constants = ir::Bindings(); ///< The values of scalar variables on which all paths agree.

  bool hasConstant(const ir::Variable *variable, const ir::ExprRef &value) const {
    ir::ExprRef own = constants.lookup(variable);
    return own && *own->constant == *value->constant;
  }

  void join(AssignmentFacts other) {
    if (!isReachable)
      std::swap(*this, other);
    if (!other.isReachable)
      return;
    for (const auto &[variable, scalars] : other.possiblyUnsetScalars)
      possiblyUnsetScalars[variable] |= scalars;
    for (const auto &[variable, value] : ir::Bindings(constants))
      if (!other.hasConstant(variable, value))
        constants.erase(variable);
  }
};

class UnsetLocals {
public:
  void analyzeUnit(const ir::Unit &unit) {
    mayRunRepeatedly = unit.restartStep || !unit.states.empty();
    for (const ir::StmtRef &statement : statementsOf(unit)) {
      currentFacts = {.isReachable = true};
      analyzeStatement(*statement);
    }
  }

  void analyzeCondition(const ir::ExprRef &value) {
    isWithinStep = true;
    analyzeExpression(value);
  }

  bool report(DiagnosticEngine &diagnostics) const {
    bool isGood = true;
    for (const auto &[variable, use] : firstUnsetReads) {
      std::string message = "'" + variable->name + "' can be read before it is set";
      StringRef flaw = whyValueIsNotArbitrary.lookup(variable);
      if (flaw.empty()) {
        diagnostics.warning(Warning::UnsetLocal, use, message).note(variable->range, "it starts with any value");
        continue;
      }
      isGood &= diagnostics.allows(Warning::UnsetLocal, use);
      diagnostics.refuse(Warning::UnsetLocal, use, message)
          .note(variable->range, flaw)
          .note("give it an initializer; `any(T)` is an arbitrary value of the type T");
    }
    return isGood;
  }

private:
  using Facts = AssignmentFacts;
  using Kind = ir::Stmt::Kind;

  /// An interval of positions among the scalars of a variable, which contains the accessed element or member.
  struct ScalarRange {
    unsigned begin = 0, end = 0;
    bool coversWholeRange =
        true; ///< True if the access covers the whole interval, and false if it covers an unknown part, as `a[i]` does.
  };

  ir::ExprRef constantOf(const ir::ExprRef &e) const {
    ir::ExprRef value = e->type.isScalar() ? substitute(e, currentFacts.constants) : nullptr;
    return value && value->constant ? value : nullptr;
  }

  ScalarRange scalarRangeOf(const ir::Expr &place) const {
    if (place.op == ir::Op::Variable)
      return {0, static_cast<unsigned>(place.type.scalarCount())};
    ScalarRange outer = scalarRangeOf(place.operand(0));
    DataType whole = place.operand(0).type;
    ir::ExprRef index = place.op == ir::Op::Element ? constantOf(place.operands[1]) : nullptr;
    bool isKnown = whole.is(DataType::Kind::Record) || (whole.isArray() && index && index->constantInteger() >= 0 &&
                                                        index->constantInteger() < int64_t(whole.size()));
    if (!outer.coversWholeRange || !isKnown)
      return {outer.begin, outer.end, /*coversWholeRange=*/false};
    uint64_t begin = outer.begin + whole.offsetOf(index ? int64_t(index->constantInteger()) : place.field);
    return {static_cast<unsigned>(begin), static_cast<unsigned>(begin + place.type.scalarCount())};
  }

  void declare(const ir::Variable &variable) {
    currentFacts.constants.erase(&variable);
    // A list, an option or a union that is declared within a step starts as `{}`, just as elsewhere, so it counts as
    // set.
    if (variable.initial || (isWithinStep && variable.type.innermostElement().hasVariants()))
      return;
    currentFacts.possiblyUnsetScalars[&variable] = BitVector(variable.type.scalarCount(), true);
    if (isWithinStep)
      whyValueIsNotArbitrary[&variable] =
          "declared within one step, it would start with one fixed value, and not with any value";
    else if (mayRunRepeatedly || !declaredVariables.insert(&variable).second)
      whyValueIsNotArbitrary[&variable] =
          "this declaration can run again, and the variable would then keep the value that it had";
  }

  void recordLoad(const ir::Expr &place) {
    auto found = currentFacts.possiblyUnsetScalars.find(rootVariableOf(place));
    if (found == currentFacts.possiblyUnsetScalars.end())
      return;
    if (ScalarRange part = scalarRangeOf(place); found->second.find_first_in(part.begin, part.end) >= 0)
      firstUnsetReads.insert({found->first, place.range.isValid() ? place.range : found->first->range});
  }

  /// Records the value of a variable. `value` is null unless it is a constant.
  void setKnownConstant(const ir::Variable &variable, const ir::ExprRef &value) {
    currentFacts.constants.erase(&variable);
    // Do not track shared variables or those of the component's outermost block, since other threads and operations can
    // change them.
    if (value && variable.storage != ir::Storage::Own && variable.storage != ir::Storage::Shared)
      currentFacts.constants[&variable] = value;
  }

  void recordStore(const ir::Expr &place, const ir::ExprRef &constant) {
    if (place.op == ir::Op::Variable)
      setKnownConstant(*place.variable, constant);
    auto found = currentFacts.possiblyUnsetScalars.find(rootVariableOf(place));
    if (found == currentFacts.possiblyUnsetScalars.end())
      return;
    if (ScalarRange part = scalarRangeOf(place); part.coversWholeRange)
      found->second.reset(part.begin, part.end);
    if (found->second.none())
      currentFacts.possiblyUnsetScalars.erase(found);
  }

  /// Analyzes the evaluation of an expression whose value does not matter.
  void analyzeExpression(const ir::ExprRef &e) {
    auto isUnset = [&](const ir::Variable &variable) { return currentFacts.possiblyUnsetScalars.contains(&variable); };
    if (!currentFacts.isReachable || e->constant ||
        (!e->effects.has(ir::Effects::HasCalls) && !mentionsVariable(*e, isUnset)))
      return;
    if (is_contained({ir::Op::And, ir::Op::Or, ir::Op::Conditional, ir::Op::Call}, e->op)) {
      Facts whenFalse = analyzeBranchCondition(e);
      return currentFacts.join(std::move(whenFalse));
    }
    if (rootVariableOf(*e)) {
      for_each(indicesOf(*e), [&](const ir::ExprRef &index) { analyzeExpression(index); });
      return recordLoad(*e);
    }
    if (!isBinder(e->op))
      return void(for_each(expressionsOf(*e), [&](const ir::ExprRef &operand) { analyzeExpression(operand); }));
    analyzeExpression(e->operands[0]);
    SaveAndRestore again(mayRunRepeatedly, true);
    forgetConstantsAssignedIn(*e);
    Facts withoutValues = currentFacts;
    analyzeExpression(e->operands[1]);
    currentFacts.join(std::move(withoutValues));
  }

  /// Analyzes a condition. Leaves the facts for the true outcome in `currentFacts`, and returns those for the false
  /// outcome.
  Facts analyzeBranchCondition(const ir::ExprRef &e) {
    if (!currentFacts.isReachable)
      return {};
    if (e->op == ir::Op::Not) {
      Facts whenFalse = analyzeBranchCondition(e->operands[0]);
      return std::exchange(currentFacts, std::move(whenFalse));
    }
    if (e->op == ir::Op::Call && !e->constant)
      return analyzeCall(*e);
    if (!is_contained({ir::Op::And, ir::Op::Or, ir::Op::Conditional}, e->op)) {
      ir::ExprRef value = e->type == DataType::boolean() ? constantOf(e) : nullptr;
      analyzeExpression(e);
      return !value ? currentFacts : value->isConstantBool(false) ? std::exchange(currentFacts, {}) : Facts();
    }
    // `a && b` is `a ? b : false`, and `a || b` is `a ? true : b`.
    Facts otherwise = analyzeBranchCondition(e->operands[0]);
    Facts whenFalse = e->op == ir::Op::Or ? Facts() : analyzeBranchCondition(e->operands[1]);
    Facts whenTrue = std::exchange(currentFacts, std::move(otherwise));
    whenFalse.join(e->op == ir::Op::And ? std::exchange(currentFacts, {}) : analyzeBranchCondition(e->operands.back()));
    currentFacts.join(std::move(whenTrue));
    return whenFalse;
  }

  /// Analyzes a call. Leaves the facts for a true result in `currentFacts`, and returns those for a false result. The
  /// difference matters if a function sets a reference parameter only when it returns true.
  Facts analyzeCall(const ir::Expr &e) {
    for_each(e.operands, [&](const ir::ExprRef &argument) { analyzeExpression(argument); });
    // A function that takes no steps has no reference parameters and initializes all its variables, so its body needs
    // no analysis.
    if (e.function->form() != ir::Function::Form::StatementsAreSteps)
      return currentFacts;
    bool areSteady =
        none_of(e.operands, [](const ir::ExprRef &one) { return one->effects.has(ir::Effects::HasSideEffects); });
    for (auto [parameter, argument] : zip(e.function->parameters, e.operands))
      setKnownConstant(*parameter, areSteady ? constantOf(argument) : nullptr);
    SaveAndRestore outerTrue(factsAtReturn, Facts()), outerFalse(factsAtFalseReturn, Facts());
    analyzeStatement(*e.function->body);
    currentFacts.join(std::move(factsAtReturn));
    return std::move(factsAtFalseReturn);
  }

  template <typename Code> void forgetConstantsAssignedIn(const Code &code) {
    auto forget = [&](const ir::Stmt &s) {
      if (s.target)
        currentFacts.constants.erase(rootVariableOf(*s.target));
    };
    walk(code, {.statement = forget, .entersCalls = true});
  }

  void analyzeIteration(const ir::Stmt &loop) {
    if (loop.kind == Kind::While)
      factsAtBreak.join(analyzeBranchCondition(loop.test().value()));
    analyzeStatement(*loop.loopBody());
    currentFacts.join(std::exchange(factsAtContinue, {}));
    analyzeStatement(*loop.loopStep());
    if (loop.kind == Kind::DoWhile)
      factsAtBreak.join(analyzeBranchCondition(loop.test().value()));
  }

  /// Analyzes a loop. The loop is unrolled as long as its iterations change known constants, such as a counter. Then
  /// the constants that it assigns are forgotten, and one more iteration is analyzed. That covers all later iterations,
  /// because they begin with at least as many variables set.
  void analyzeLoop(const ir::Stmt &loop) {
    SaveAndRestore outerBreak(factsAtBreak, Facts()), outerContinue(factsAtContinue, Facts());
    SaveAndRestore again(mayRunRepeatedly, true);
    for (bool counts = true; counts && !factsAtBreak.isReachable && !currentFacts.possiblyUnsetScalars.empty() &&
                             analyzedStatementCount < tuning::MaxUnrolledDefiniteAssignment;) {
      Facts before = currentFacts;
      analyzeIteration(loop);
      counts = any_of(currentFacts.constants,
                      [&](const auto &entry) { return !before.hasConstant(entry.first, entry.second); });
    }
    forgetConstantsAssignedIn(loop);
    analyzeIteration(loop);
    currentFacts = std::move(factsAtBreak);
  }

  void analyzeAlternatives(ArrayRef<ir::StmtRef> branches) {
    Facts before = std::exchange(currentFacts, {}), after;
    for (const ir::StmtRef &branch : branches) {
      currentFacts = before;
      analyzeStatement(*branch);
      after.join(std::move(currentFacts));
    }
    currentFacts = std::move(after);
  }

  /// Analyzes the reads and stores of a statement itself, without its children.
  void analyzeWithoutChildren(const ir::Stmt &s) {
    bool stores = is_contained({Kind::Declare, Kind::Assign, Kind::Store}, s.kind) && !s.operands.empty();
    ir::ExprRef constant = stores                   ? constantOf(s.value())
                           : s.kind == Kind::Update ? constantOf(binary(s.op, s.target, s.value()))
                                                    : nullptr;
    if (is_contained({Kind::Update, Kind::Insert, Kind::Remove}, s.kind))
      recordLoad(*s.target);
    SaveAndRestore guard(isWithinStep, isWithinStep || s.kind == Kind::Choose);
    for_each(evaluatedExpressionsOf(s), [&](const ir::ExprRef &value) { analyzeExpression(value); });
    if (lacksInitializer(s))
      declare(*s.target->variable);
    else if (s.target && rootVariableOf(*s.target))
      recordStore(*s.target, constant);
  }

  void analyzeStatement(const ir::Stmt &s) {
    if (!currentFacts.isReachable)
      return;
    ++analyzedStatementCount;
    SaveAndRestore within(isWithinStep, isWithinStep || s.isAtomic());
    switch (s.kind) {
    case Kind::While:
    case Kind::DoWhile:
      return analyzeLoop(s);
    case Kind::If: {
      Facts otherwise = analyzeBranchCondition(s.test().value());
      analyzeStatement(*s.thenBranch());
      std::swap(currentFacts, otherwise);
      analyzeStatement(*s.elseBranch());
      return currentFacts.join(std::move(otherwise));
    }
    case Kind::Select:
      return analyzeAlternatives(s.children);
    case Kind::Switch: {
      analyzeExpression(s.value());
      SaveAndRestore outer(factsAtBreak, Facts());
      analyzeAlternatives(s.children);
      return currentFacts.join(std::move(factsAtBreak));
    }
    case Kind::Break:
      return factsAtBreak.join(std::exchange(currentFacts, {}));
    case Kind::Continue:
      return factsAtContinue.join(std::exchange(currentFacts, {}));
    case Kind::Return:
      factsAtFalseReturn.join(s.operands.empty() ? Facts() : analyzeBranchCondition(s.value()));
      return factsAtReturn.join(std::exchange(currentFacts, {}));
    case Kind::Assert:
    case Kind::Assume: {
      SaveAndRestore again(mayRunRepeatedly, mayRunRepeatedly || s.kind == Kind::Assume);
      return void(analyzeBranchCondition(s.value()));
    }
    default:
      analyzeWithoutChildren(s);
      for (const ir::StmtRef &child : s.children)
        analyzeStatement(*child);
    }
  }

  Facts currentFacts{.isReachable = true};
  Facts factsAtBreak, factsAtContinue, factsAtReturn, factsAtFalseReturn;
  bool isWithinStep = false, mayRunRepeatedly = false;
  size_t analyzedStatementCount = 0;
  DenseSet<const ir::Variable *> declaredVariables;
  /// For each variable, why its value before the first store is not arbitrary.
  DenseMap<const ir::Variable *, StringRef> whyValueIsNotArbitrary;
  MapVector<const ir::Variable *, SMRange> firstUnsetReads;
};

} // namespace

template <typename Code> static bool hasUnsetLocals(const Code &code) {
  bool isFound = false;
  auto note = [&](const ir::Stmt &s) { isFound |= lacksInitializer(s) && !s.target->variable->initial; };
  walk(code, {.statement = note, .entersCalls = true});
  return isFound;
}

std::vector<SMLoc> localsWithoutInitializer(const ComponentModel &component) {
  std::vector<SMLoc> declarations;
  auto note = [&](const ir::Stmt &s) {
    if (lacksInitializer(s))
      declarations.push_back(s.range.Start);
  };
  walk(*component.checked, {.statement = note, .entersCalls = true});
  return declarations;
}

bool checkUnsetLocals(const ir::Unit &unit, DiagnosticEngine &diagnostics) {
  UnsetLocals analysis;
  if (hasUnsetLocals(unit))
    analysis.analyzeUnit(unit);
  return analysis.report(diagnostics);
}

bool checkUnsetLocals(const ir::ExprRef &value, DiagnosticEngine &diagnostics) {
  UnsetLocals analysis;
  if (hasUnsetLocals(*value))
    analysis.analyzeCondition(value);
  return analysis.report(diagnostics);
}

} // namespace tenon
