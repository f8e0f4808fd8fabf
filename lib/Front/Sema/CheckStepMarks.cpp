//===- CheckStepMarks.cpp - The names, the fairness and the common guards of steps -===//

#include "StatementChecker.h"

#include "tenon/IR/Code/Build.h"

#include "llvm/Support/SaveAndRestore.h"
#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace tenon {

ir::StmtRef StatementChecker::nameOfStep(const ast::AtomicStatement &written) {
  if (values.situation.isInOperation) {
    diagnostics.error(written.name->range, "an operation is one step, and has its name already")
        .note("leave `step` and this name out");
    return nullptr;
  }
  std::shared_ptr<ir::Name> name = values.withPrefix(values.nameOf(*written.name));
  std::vector<ir::ExprRef> arguments;
  std::vector<DataType> types;
  for (const ast::Expr *argument : written.arguments) {
    ir::ExprRef value = values.check(*argument);
    if (value && !value->effects.isPure())
      value = values.operators().reject(
          argument->range, "an argument of a step is only shown, so it cannot change, choose or wait for anything",
          "do that in the statement of the step, or in a `choose` before it");
    if (!value)
      return nullptr;
    arguments.push_back(value);
    types.push_back(value->type);
  }
  if (!name)
    return nullptr;
  name->signature = std::make_shared<const MessageType>(false, std::move(types), std::nullopt);
  return ir::make(ir::Stmt{.kind = Kind::Action, .range = written.name->range, .operands = arguments, .name = name});
}

/// Appends numbers that tell a place from all others: where its variable is declared, and then its members and indices.
static void appendIdentity(const ir::Expr &place, const SourceMgr &sources, std::vector<ir::ExprRef> &numbers) {
  if (place.op != ir::Op::Variable) {
    appendIdentity(place.operand(0), sources, numbers);
    return numbers.push_back(place.op == ir::Op::Member ? ir::number(place.field) : place.operands.back());
  }
  SMLoc declaration = place.variable->range.Start;
  unsigned file = sources.FindBufferContainingLoc(declaration);
  numbers.push_back(ir::number(file));
  if (file != 0)
    numbers.push_back(ir::number(declaration.getPointer() - sources.getMemoryBuffer(file)->getBufferStart()));
}

StatementChecker::Flow StatementChecker::fair(const ast::FairStatement &written) {
  SMRange word(written.range.Start, SMLoc::getFromPointer(written.range.Start.getPointer() + written.word().size()));
  if (values.situation.isInOperation) {
    diagnostics.error(word, "an operation runs when it is called, so it has no fairness of its own")
        .note("write `" + written.word() + "` in front of the call");
    return {};
  }
  ir::Stmt duty{written.isStrong ? Kind::Strong : Kind::Weak, word};
  for (const DataSymbol &symbol : values.symbols) {
    bool isParameter =
        owner && symbol.kind == DataSymbol::Kind::Variable && any_of(owner->formals, [&](const ast::Formal &formal) {
          return formal.name.range.Start == symbol.name.range.Start;
        });
    if (symbol.variable && (isParameter || symbol.kind == DataSymbol::Kind::Chosen))
      duty.operands.push_back(symbol.value ? symbol.value : ir::use(symbol.variable));
    else if (symbol.kind == DataSymbol::Kind::Reference && symbol.value && rootOf(*symbol.value))
      appendIdentity(*symbol.value, diagnostics.sourceManager(), duty.operands);
  }
  Flow body = nested(*written.body);
  if (body.statement)
    body.statement = withHead(written.range, ir::make(std::move(duty)), body.statement, values.situation.isWithinStep);
  return body;
}

StatementChecker::Flow StatementChecker::guardedSelect(const ast::WhenStatement &written) {
  ExprChecker::Region region(values);
  bool isWithinStep = std::exchange(values.situation.isWithinStep, true);
  ir::ExprRef guard = values.condition(*written.condition, "the condition of 'when'");
  if (guard && guard->effects.has(ir::Effects::Acts))
    guard = values.operators().reject(
        written.condition->range,
        "the condition of a whole `select` or `choose` cannot change anything, or call an operation",
        "write the `when` in front of each branch");
  values.situation.isWithinStep = isWithinStep;
  values.situation.defersFailures |= alwaysGives(false, guard);
  SaveAndRestore guarded(heads, written.heads);
  Flow body = statement(*written.step);
  body.statement =
      guard && body.statement ? withHead(written.range, assume(guard), body.statement, isWithinStep) : nullptr;
  return body;
}

StatementChecker::Flow StatementChecker::guardedHead(const ast::Statement &written) {
  SaveAndRestore within(values.situation.isWithinStep, true);
  Flow body = statement(written);
  return {body.statement ? ir::atomic(written.range, {body.statement}) : nullptr, body.completes};
}

} // namespace tenon
