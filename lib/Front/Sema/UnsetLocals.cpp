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

  bool isReached = false;
  ScalarsByVariable unset = ScalarsByVariable(); ///< The scalars that some path has not set. No entry is empty.
  ir::Bindings constants = ir::Bindings();       ///< The values of scalar variables on which all paths agree.

  bool hasConstant(const ir::Variable *variable, const ir::ExprRef &value) const {
    ir::ExprRef own = constants.lookup(variable);
    return own && *own->constant == *value->constant;
  }

  void join(AssignmentFacts other) {
    if (!isReached)
      std::swap(*this, other);
    if (!other.isReached)
      return;
    for (const auto &[variable, scalars] : other.unset)
      unset[variable] |= scalars;
    for (const auto &[variable, value] : ir::Bindings(constants))
      if (!other.hasConstant(variable, value))
        constants.erase(variable);
  }
};

class UnsetLocals {
public:
  void followUnit(const ir::Unit &unit) {
    isRepeated = unit.restart || !unit.states.empty();
    for (const ir::StmtRef &statement : statementsOf(unit)) {
      now = {.isReached = true};
      follow(*statement);
    }
  }

  void followCondition(const ir::ExprRef &value) {
    isWithinStep = true;
    read(value);
  }

  bool report(DiagnosticEngine &diagnostics) const {
    bool isGood = true;
    for (const auto &[variable, use] : firstReads) {
      std::string message = "'" + variable->name + "' can be read before it is set";
      StringRef flaw = flaws.lookup(variable);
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
  struct Scalars {
    unsigned begin = 0, end = 0;
    bool areExact = true; ///< True if the access covers the whole interval, and false if it covers an unknown part, as `a[i]` does.
  };

  ir::ExprRef constantOf(const ir::ExprRef &e) const {
    ir::ExprRef value = e->type.isScalar() ? substitute(e, now.constants) : nullptr;
    return value && value->constant ? value : nullptr;
  }

  Scalars scalarsOf(const ir::Expr &place) const {
    if (place.op == ir::Op::Variable)
      return {0, static_cast<unsigned>(place.type.scalarCount())};
    Scalars outer = scalarsOf(place.operand(0));
    DataType whole = place.operand(0).type;
    ir::ExprRef index = place.op == ir::Op::Element ? constantOf(place.operands[1]) : nullptr;
    bool isKnown = whole.is(DataType::Kind::Record) ||
                   (whole.isArray() && index && index->number() >= 0 && index->number() < int64_t(whole.size()));
    if (!outer.areExact || !isKnown)
      return {outer.begin, outer.end, /*areExact=*/false};
    uint64_t begin = outer.begin + whole.offsetOf(index ? int64_t(index->number()) : place.field);
    return {static_cast<unsigned>(begin), static_cast<unsigned>(begin + place.type.scalarCount())};
  }

  void declare(const ir::Variable &variable) {
    now.constants.erase(&variable);
    // A list, an option or a union that is declared within a step starts as `{}`, just as elsewhere, so it counts as set.
    if (variable.initial || (isWithinStep && variable.type.innermost().hasVariants()))
      return;
    now.unset[&variable] = BitVector(variable.type.scalarCount(), true);
    if (isWithinStep)
      flaws[&variable] = "declared within one step, it would start with one fixed value, and not with any value";
    else if (isRepeated || !declared.insert(&variable).second)
      flaws[&variable] = "this declaration can run again, and the variable would then keep the value that it had";
  }

  void load(const ir::Expr &place) {
    auto found = now.unset.find(rootOf(place));
    if (found == now.unset.end())
      return;
    if (Scalars part = scalarsOf(place); found->second.find_first_in(part.begin, part.end) >= 0)
      firstReads.insert({found->first, place.range.isValid() ? place.range : found->first->range});
  }

  /// Records the value of a variable. `value` is null unless it is a constant.
  void remember(const ir::Variable &variable, const ir::ExprRef &value) {
    now.constants.erase(&variable);
    // Do not track shared variables or those of the component's outermost block, since other threads and operations can change them.
    if (value && variable.storage != ir::Storage::Own && variable.storage != ir::Storage::Shared)
      now.constants[&variable] = value;
  }

  void store(const ir::Expr &place, const ir::ExprRef &constant) {
    if (place.op == ir::Op::Variable)
      remember(*place.variable, constant);
    auto found = now.unset.find(rootOf(place));
    if (found == now.unset.end())
      return;
    if (Scalars part = scalarsOf(place); part.areExact)
      found->second.reset(part.begin, part.end);
    if (found->second.none())
      now.unset.erase(found);
  }

  /// Analyzes the evaluation of an expression whose value does not matter.
  void read(const ir::ExprRef &e) {
    auto isUnset = [&](const ir::Variable &variable) { return now.unset.contains(&variable); };
    if (!now.isReached || e->constant || (!e->effects.has(ir::Effects::Calls) && !mentions(*e, isUnset)))
      return;
    if (is_contained({ir::Op::And, ir::Op::Or, ir::Op::Conditional, ir::Op::Call}, e->op)) {
      Facts whenFalse = split(e);
      return now.join(std::move(whenFalse));
    }
    if (rootOf(*e)) {
      for_each(indicesOf(*e), [&](const ir::ExprRef &index) { read(index); });
      return load(*e);
    }
    if (!isBinder(e->op))
      return void(for_each(expressionsOf(*e), [&](const ir::ExprRef &operand) { read(operand); }));
    read(e->operands[0]);
    SaveAndRestore again(isRepeated, true);
    forgetChangesOf(*e);
    Facts withoutValues = now;
    read(e->operands[1]);
    now.join(std::move(withoutValues));
  }

  /// Analyzes a condition. Leaves the facts for the true outcome in `currentFacts`, and returns those for the false outcome.
  Facts split(const ir::ExprRef &e) {
    if (!now.isReached)
      return {};
    if (e->op == ir::Op::Not) {
      Facts whenFalse = split(e->operands[0]);
      return std::exchange(now, std::move(whenFalse));
    }
    if (e->op == ir::Op::Call && !e->constant)
      return call(*e);
    if (!is_contained({ir::Op::And, ir::Op::Or, ir::Op::Conditional}, e->op)) {
      ir::ExprRef value = e->type == DataType::boolean() ? constantOf(e) : nullptr;
      read(e);
      return !value ? now : value->isConstantBool(false) ? std::exchange(now, {}) : Facts();
    }
    // `a && b` is `a ? b : false`, and `a || b` is `a ? true : b`.
    Facts otherwise = split(e->operands[0]);
    Facts whenFalse = e->op == ir::Op::Or ? Facts() : split(e->operands[1]);
    Facts whenTrue = std::exchange(now, std::move(otherwise));
    whenFalse.join(e->op == ir::Op::And ? std::exchange(now, {}) : split(e->operands.back()));
    now.join(std::move(whenTrue));
    return whenFalse;
  }

  /// Analyzes a call. Leaves the facts for a true result in `currentFacts`, and returns those for a false result. The difference matters if a function sets a reference parameter only when it returns true.
  Facts call(const ir::Expr &e) {
    for_each(e.operands, [&](const ir::ExprRef &argument) { read(argument); });
    // A function that takes no steps has no reference parameters and initializes all its variables, so its body needs no analysis.
    if (e.function->form() != ir::Function::Form::Steps)
      return now;
    bool areSteady =
        none_of(e.operands, [](const ir::ExprRef &one) { return one->effects.has(ir::Effects::HasSideEffects); });
    for (auto [parameter, argument] : zip(e.function->parameters, e.operands))
      remember(*parameter, areSteady ? constantOf(argument) : nullptr);
    SaveAndRestore outerTrue(atReturn, Facts()), outerFalse(atFalseReturn, Facts());
    follow(*e.function->body);
    now.join(std::move(atReturn));
    return std::move(atFalseReturn);
  }

  template <typename Code> void forgetChangesOf(const Code &code) {
    auto forget = [&](const ir::Stmt &s) {
      if (s.target)
        now.constants.erase(rootOf(*s.target));
    };
    walk(code, {.statement = forget, .entersCalls = true});
  }

  void followIteration(const ir::Stmt &loop) {
    if (loop.kind == Kind::While)
      atBreak.join(split(loop.test().value()));
    follow(*loop.loopBody());
    now.join(std::exchange(atContinue, {}));
    follow(*loop.loopStep());
    if (loop.kind == Kind::DoWhile)
      atBreak.join(split(loop.test().value()));
  }

  /// Analyzes a loop. The loop is unrolled as long as its iterations change known constants, such as a counter. Then the constants that it assigns are forgotten, and one more iteration is analyzed. That covers all later iterations, because they begin with at least as many variables set.
  void followLoop(const ir::Stmt &loop) {
    constexpr size_t MaxUnrolled = 100'000; // The limit on the analyzed statements of the whole unit.
    SaveAndRestore outerBreak(atBreak, Facts()), outerContinue(atContinue, Facts());
    SaveAndRestore again(isRepeated, true);
    for (bool counts = true; counts && !atBreak.isReached && !now.unset.empty() && followed < MaxUnrolled;) {
      Facts before = now;
      followIteration(loop);
      counts = any_of(now.constants, [&](const auto &entry) { return !before.hasConstant(entry.first, entry.second); });
    }
    forgetChangesOf(loop);
    followIteration(loop);
    now = std::move(atBreak);
  }

  void followEither(ArrayRef<ir::StmtRef> branches) {
    Facts before = std::exchange(now, {}), after;
    for (const ir::StmtRef &branch : branches) {
      now = before;
      follow(*branch);
      after.join(std::move(now));
    }
    now = std::move(after);
  }

  /// Analyzes the reads and stores of a statement itself, without its children.
  void followOwnPart(const ir::Stmt &s) {
    bool stores = is_contained({Kind::Declare, Kind::Assign, Kind::Store}, s.kind) && !s.operands.empty();
    ir::ExprRef constant = stores                   ? constantOf(s.value())
                           : s.kind == Kind::Update ? constantOf(binary(s.op, s.target, s.value()))
                                                    : nullptr;
    if (is_contained({Kind::Update, Kind::Insert, Kind::Remove}, s.kind))
      load(*s.target);
    SaveAndRestore guard(isWithinStep, isWithinStep || s.kind == Kind::Choose);
    for_each(valuesOf(s), [&](const ir::ExprRef &value) { read(value); });
    if (lacksInitializer(s))
      declare(*s.target->variable);
    else if (s.target && rootOf(*s.target))
      store(*s.target, constant);
  }

  void follow(const ir::Stmt &s) {
    if (!now.isReached)
      return;
    ++followed;
    SaveAndRestore within(isWithinStep, isWithinStep || s.isAtomic());
    switch (s.kind) {
    case Kind::While:
    case Kind::DoWhile:
      return followLoop(s);
    case Kind::If: {
      Facts otherwise = split(s.test().value());
      follow(*s.thenBranch());
      std::swap(now, otherwise);
      follow(*s.elseBranch());
      return now.join(std::move(otherwise));
    }
    case Kind::Select:
      return followEither(s.children);
    case Kind::Switch: {
      read(s.value());
      SaveAndRestore outer(atBreak, Facts());
      followEither(s.children);
      return now.join(std::move(atBreak));
    }
    case Kind::Break:
      return atBreak.join(std::exchange(now, {}));
    case Kind::Continue:
      return atContinue.join(std::exchange(now, {}));
    case Kind::Return:
      atFalseReturn.join(s.operands.empty() ? Facts() : split(s.value()));
      return atReturn.join(std::exchange(now, {}));
    case Kind::Assert:
    case Kind::Assume: {
      SaveAndRestore again(isRepeated, isRepeated || s.kind == Kind::Assume);
      return void(split(s.value()));
    }
    default:
      followOwnPart(s);
      for (const ir::StmtRef &child : s.children)
        follow(*child);
    }
  }

  Facts now{.isReached = true};
  Facts atBreak, atContinue, atReturn, atFalseReturn;
  bool isWithinStep = false, isRepeated = false;
  size_t followed = 0;
  DenseSet<const ir::Variable *> declared;
  /// For each variable, why its value before the first store is not arbitrary.
  DenseMap<const ir::Variable *, StringRef> flaws;
  MapVector<const ir::Variable *, SMRange> firstReads;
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
    analysis.followUnit(unit);
  return analysis.report(diagnostics);
}

bool checkUnsetLocals(const ir::ExprRef &value, DiagnosticEngine &diagnostics) {
  UnsetLocals analysis;
  if (hasUnsetLocals(*value))
    analysis.followCondition(value);
  return analysis.report(diagnostics);
}

} // namespace tenon
