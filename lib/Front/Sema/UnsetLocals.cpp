//===- UnsetLocals.cpp - Variables that are read before they are set ------===//
//
// This is the analysis of definite assignment, with two exceptions that keep it quiet about right code: setting one
// element sets an array, and a loop that counts or fills an array is taken to run at least once.
//
//===----------------------------------------------------------------------===//

#include "UnsetLocals.h"

#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"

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
    for (const ir::StmtRef &statement : statementsOf(*component.code)) {
      unset = locals;
      follow(*statement);
    }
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

  void read(const ir::ExprRef &root) {
    SmallVector<const ir::Expr *> pending{root.get()};
    DenseSet<const ir::Expr *> seen; // Inlined functions share their operands.
    while (!pending.empty() && !unset.empty()) {
      const ir::Expr *e = pending.pop_back_val();
      if (!e || !seen.insert(e).second)
        continue;
      if (e->op == ir::Op::Variable && e->variable->storage != ir::Storage::Bound &&
          unset.contains(e->variable->number))
        warn(e->variable->number, e->range);
      // These also read the elements that an assignment leaves as they are.
      if (e->op == ir::Op::Tabulate || e->op == ir::Op::Copy)
        continue;
      if (e->body)
        follow(*e->body);
      for (const ir::ExprRef &operand : reverse(e->operands))
        pending.push_back(operand.get());
    }
  }

  void store(const ir::Expr &target) {
    if (const ir::Variable *root = rootOf(target))
      unset.erase(root->number);
    else
      for (const ir::ExprRef &part : target.operands)
        store(*part);
  }

  /// Whether it only gives a variable without an initializer its fixed value at the declaration.
  bool isDefault(const ir::Stmt &s) const {
    return s.kind == ir::Stmt::Kind::Store && is_contained(declarations, s.range.Start);
  }

  void followEither(ArrayRef<ir::StmtRef> branches) {
    Variables before = unset, after;
    for (const ir::StmtRef &branch : branches) {
      unset = before;
      follow(*branch);
      after.merge(unset);
    }
    unset = std::move(after);
  }

  /// One round is enough, because later ones begin with more variables set.
  void followLoop(const ir::Stmt &loop) {
    SaveAndRestore outerBreak(atBreak, Variables()), outerContinue(atContinue, Variables());
    bool testsFirst = loop.kind == ir::Stmt::Kind::While, isEndless = loop.child(0).isDecided(true);
    if (testsFirst)
      follow(loop.child(0));
    if (testsFirst && !isEndless && !loop.child(2).range.isValid())
      for (uint32_t number : unset)
        if (!component.variable(number).type.isArray())
          atBreak.insert(number);
    for (const ir::StmtRef &part : drop_begin(loop.children)) {
      follow(*part);
      set_union(unset, std::exchange(atContinue, {}));
    }
    follow(loop.child(0));
    if (isEndless)
      unset.clear();
    unset.merge(atBreak);
  }

  /// Only the ways that return from the body get to the step that stores the result.
  void followHandOver(const ir::Stmt &locked) {
    Variables earlier = std::exchange(atReturn, {});
    follow(locked.child(0));
    SaveAndRestore atEnd(unset, std::exchange(atReturn, std::move(earlier)));
    follow(locked.child(2));
  }

  void follow(const ir::Stmt &statement) {
    using Kind = ir::Stmt::Kind;
    if (statement.isLoop())
      return followLoop(statement);
    if (statement.kind == Kind::Locked && statement.children.size() > 2)
      return followHandOver(statement);
    switch (statement.kind) {
    case Kind::If:
      follow(statement.child(0));
      return followEither(ArrayRef(statement.children).drop_front());
    case Kind::Select:
    case Kind::Confined:
      return followEither(statement.children);
    case Kind::Break:
      return atBreak.merge(std::exchange(unset, {}));
    case Kind::Continue:
      return atContinue.merge(std::exchange(unset, {}));
    case Kind::Return:
      return atReturn.merge(std::exchange(unset, {}));
    case Kind::Breakable: {
      SaveAndRestore outer(atBreak, Variables());
      for (const ir::StmtRef &child : statement.children)
        follow(*child);
      return unset.merge(atBreak);
    }
    case Kind::Body: {
      SaveAndRestore outer(atReturn, Variables());
      for (const ir::StmtRef &child : statement.children)
        follow(*child);
      return unset.merge(atReturn);
    }
    default:
      for (const ir::StmtRef &child : statement.children)
        follow(*child);
    }
    for (const ir::ExprRef &value : valuesOf(statement))
      read(value);
    if (statement.target && !isDefault(statement))
      store(*statement.target);
    // Nothing follows `assert(false)` or `assume(false)`.
    bool claims = statement.kind == Kind::Assert || statement.kind == Kind::Assume;
    if (statement.kind == Kind::Fail || (claims && statement.value()->isSurely(false)))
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

std::vector<SMLoc> localsWithoutInitializer(const ComponentModel &component) {
  std::vector<SMLoc> declarations;
  auto note = [&](const ir::Stmt &s) {
    if (s.kind == ir::Stmt::Kind::Declare && s.operands.empty() && s.target->variable->storage == ir::Storage::Local)
      declarations.push_back(s.range.Start);
  };
  walk(*component.checked, {.statement = note, .entersCalls = true});
  return declarations;
}

void warnOfUnsetLocals(const ComponentModel &component, DiagnosticEngine &diagnostics) {
  UnsetLocals(component, localsWithoutInitializer(component), diagnostics).run();
}

} // namespace tenon
