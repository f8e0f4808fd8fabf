//===- UnsetLocals.cpp - Variables that are read before they are set ------===//
//
// This is the analysis of definite assignment, with two exceptions that keep it quiet about right code: setting one
// element sets an array, and a loop that counts or fills an array is taken to run at least once.
//
//===----------------------------------------------------------------------===//

#include "UnsetLocals.h"

#include "tenon/Front/Sema/LockedBlock.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetOperations.h"
#include "llvm/Support/SaveAndRestore.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

class UnsetLocals {
public:
  UnsetLocals(const ComponentModel &component, ArrayRef<SMLoc> declarations, DiagnosticEngine &diagnostics)
      : component(component), declarations(declarations), diagnostics(diagnostics) {}

  void run() {
    Variables locals;
    for (const auto *variables : {&component.variables, &component.temporaries})
      for (auto [number, variable] : enumerate(*variables))
        if (is_contained(declarations, variable.range.Start))
          locals.insert(static_cast<uint32_t>(number) + (variables == &component.variables ? 0 : FirstTemporary));
    if (locals.empty())
      return;
    auto start = [&](const auto &part) {
      unset = locals;
      follow(part);
    };
    if (component.body)
      start(*component.body);
    for (const DataAction &operation : component.operations)
      start(operation);
    for (const ComponentState &state : component.states)
      for (const ComponentTransition &transition : state.transitions)
        start(transition.action);
  }

private:
  using Variables = std::set<uint32_t>;

  void warn(uint32_t number, SMRange use) {
    SMRange declared = component.variable(number).range;
    if (!warned.insert(declared.Start.getPointer()).second)
      return;
    StringRef name(declared.Start.getPointer(), declared.End.getPointer() - declared.Start.getPointer());
    diagnostics
        .warning(Warning::UnsetLocal, use.isValid() ? use : declared, "'" + name + "' can be read before it is set")
        .note(declared, number >= FirstTemporary
                            ? "declared within one step, it starts with one fixed value, and not with any value"
                            : "it has any value only the first time, and then keeps the one that it had")
        .note("give it an initializer, or let `select` choose its value");
  }

  void read(const DataExprRef &root) {
    SmallVector<const DataExpr *> pending{root.get()};
    DenseSet<const DataExpr *> seen; // Inlined functions share their operands.
    while (!pending.empty() && !unset.empty()) {
      const DataExpr *e = pending.pop_back_val();
      if (!e || !seen.insert(e).second)
        continue;
      if ((e->op == DataOp::Variable || e->op == DataOp::Element) && unset.contains(e->variable.variable))
        warn(e->variable.variable, e->range);
      for (const DataExprRef &operand : reverse(e->operands))
        pending.push_back(operand.get());
    }
  }

  void store(const DataTarget &target) {
    read(target.index);
    for (const DataTarget &part : target.parts)
      store(part);
    if (target.parts.empty())
      unset.erase(target.variable);
  }

  /// Whether the action only gives a variable without an initializer its fixed value at the declaration.
  bool isDefault(const DataAction &action) const {
    return action.kind == DataAction::Kind::Assign && is_contained(declarations, action.range.Start);
  }

  void follow(const DataAction &action) {
    if (isDefault(action))
      return;
    read(action.value);
    if (action.body)
      follow(*action.body);
    // A call without a result has no target.
    if (action.kind == DataAction::Kind::Assign || action.target.range.isValid() || !action.target.parts.empty())
      store(action.target);
  }

  void followEither(ArrayRef<StatementRef> branches, bool maySkip) {
    Variables before = unset, after = maySkip ? unset : Variables();
    for (const StatementRef &branch : branches) {
      unset = before;
      follow(*branch);
      after.merge(unset);
    }
    unset = std::move(after);
  }

  /// One round is enough, because later ones begin with more variables set.
  void followLoop(const Statement &loop) {
    SaveAndRestore outerBreak(atBreak, Variables()), outerContinue(atContinue, Variables());
    if (loop.testFirst)
      test(loop);
    if (loop.testFirst && loop.condition && !loop.hasStep)
      for (uint32_t number : unset)
        if (!component.variable(number).type.isArray())
          atBreak.insert(number);
    for (const StatementRef &part : loop.children) {
      follow(*part);
      set_union(unset, std::exchange(atContinue, {}));
    }
    test(loop);
    if (!loop.condition)
      unset.clear();
    unset.merge(atBreak);
  }

  /// Only the ways that return from the body get to the step that stores the result.
  void followHandOver(const LockedBlock &locked) {
    Variables earlier = std::exchange(atReturn, {});
    follow(*locked.body);
    SaveAndRestore atEnd(unset, std::exchange(atReturn, std::move(earlier)));
    follow(*locked.handOver);
  }

  void test(const Statement &statement) {
    for (const StatementRef &steps : {statement.before, statement.test})
      if (steps)
        follow(*steps);
    follow(statement.action);
    read(statement.condition);
  }

  void follow(const Statement &statement) {
    using Kind = Statement::Kind;
    if (statement.kind == Kind::Loop)
      return followLoop(statement);
    if (std::optional<LockedBlock> locked = LockedBlock::of(statement); locked && locked->handOver)
      return followHandOver(*locked);
    test(statement);
    switch (statement.kind) {
    case Kind::If:
    case Kind::Select:
      return followEither(statement.children, statement.kind == Kind::If && statement.children.size() < 2);
    case Kind::Break:
      return atBreak.merge(std::exchange(unset, {}));
    case Kind::Continue:
      return atContinue.merge(std::exchange(unset, {}));
    case Kind::Return:
      return atReturn.merge(std::exchange(unset, {}));
    case Kind::Call: {
      SaveAndRestore outer(atReturn, Variables());
      for (const StatementRef &child : statement.children)
        follow(*child);
      return unset.merge(atReturn);
    }
    default:
      for (const StatementRef &child : statement.children)
        follow(*child);
    }
    // Nothing follows `assert(false)` or `assume(false)`.
    const DataExprRef &claim =
        statement.action.kind == DataAction::Kind::Constraint ? statement.action.value : statement.condition;
    if (claim && claim->isConstant() && claim->constant.numerator == 0)
      unset.clear();
  }

  const ComponentModel &component;
  ArrayRef<SMLoc> declarations;
  DiagnosticEngine &diagnostics;
  Variables unset; ///< It is empty where control cannot be.
  Variables atBreak, atContinue, atReturn;
  DenseSet<const char *> warned;
};

} // namespace

void warnOfUnsetLocals(const ComponentModel &component, ArrayRef<SMLoc> declarations, DiagnosticEngine &diagnostics) {
  UnsetLocals(component, declarations, diagnostics).run();
}

} // namespace tenon
