//===- CProgramEnds.cpp - Exit statuses, and functions without a body -----===//

#include "CElaborator.h"
#include "CLibrary.h"

#include "tenon/C/Read/ProgramEnds.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

/// Reports reachable calls of functions without a body. Such a function may be defined in a file that the user did not
/// name, and do more than return a number.
void CElaborator::refuseMissingBodies() {
  if (callsWithoutBody.empty())
    return;
  std::vector<bool> isReached = program.transitiveCalleesOf(program.entry);
  isReached[program.entry] = true;
  StringSet<> named;
  for (auto [within, call] : callsWithoutBody)
    if ((within == None || isReached[within]) && !diagnostics.allows(Warning::MissingBody, call.source.range) &&
        named.insert(call.name).second)
      diagnostics.refuse(Warning::MissingBody, call.source.range, "`" + call.name + "` has no body")
          .note("if another file defines it, check the two files together")
          .note("if it only gives an arbitrary number, write `// tenon: allow missing-body` at the call")
          .cause = ErrorCause::OutsideSubset;
}

/// Wraps an exit status in a call that fails if the status signals an error. Unless `count` is None, that variable
/// holds an arbitrary `argc`, and the status is checked only where `argc` matches the user's command-line arguments.
ExprId CElaborator::wrapInExitStatusCheck(ExprId status, SMRange place, VarId count) {
  if (foldConstant(status) == 0 || exprAt(status).type != ScalarType::integer() ||
      diagnostics.allows(Warning::ExitStatus, place))
    return status;
  SaveAndRestore within(currentRepairUnit, exprAt(status).repairUnit);
  program.repairUnits[currentRepairUnit].isProtected = true;
  SmallVector<ExprId> operands{status};
  if (count != None)
    operands.append({makeLoad(lvalueOfVariable(count), &noSource),
                     makeConstant(std::ssize(programArguments) + 1, ScalarType::integer(), &noSource, true)});
  StringRef name = count == None ? StringRef(CheckStatusFunction) : "__check_status_for";
  FunctionId check = callables[instantiateLibraryFunction(libraryFunctionSource(name), {})].id;
  SourceSpan source = exprAt(status).source;
  ExprId call = makeExpr(Op::Call, ScalarType::integer(), source, source, operands);
  program.exprs[call].callee = check;
  return call;
}

/// Returns a global variable that gets the value of `argc` at the start.
VarId CElaborator::saveArgcInGlobal(VarId parameter) {
  SaveAndRestore outside(currentFunction, None);
  VarId count = addVariable(typeIdOfScalar(ScalarType::integer()), {});
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Assignment, {}, true));
  StmtId copy = makeEvaluateStmt(
      makeAssignment(lvalueOfVariable(count), makeLoad(lvalueOfVariable(parameter), &noSource), &noSource), {});
  program.startupStatement = makeBlock({program.startupStatement, copy});
  return count;
}

void CElaborator::checkExitStatus() {
  const Function entry = program.functions[program.entry];
  VarId parameter = entry.name == "main" && entry.parameters.size() >= 2 ? entry.parameters.front() : None;
  if (program.isSvCompTask || program.dependsOnInput(parameter))
    return;
  VarId count = program.dependsOnInput() ? saveArgcInGlobal(parameter) : None;
  size_t defined = callables.size();
  for (ExprId id = 0, end = program.exprs.size(); id < end; ++id) {
    if (exprAt(id).op != Op::Call || !exprAt(id).source.range.isValid())
      continue;
    if (const Function &callee = program.functions[exprAt(id).callee];
        callee.isLibrary && takesExitStatus(callee.name)) {
      ExprId status = wrapInExitStatusCheck(exprAt(id).operands.front(), exprAt(id).source.range, count);
      program.exprs[id].operands.front() = status;
    }
  }
  // Check the values that `main` returns as exit statuses, unless the program calls `main` itself.
  auto isEntry = [&](const Callable &one) { return one.id == program.entry && !one.isCalled; };
  if (entry.name == "main" && entry.resultVariable != None && any_of(callables, isEntry))
    for (StmtId id = 0; id < program.stmts.size(); ++id)
      if (const Stmt own = program.stmt(id);
          own.kind == StmtKind::Return && own.variable == entry.resultVariable && own.expr != None)
        program.stmts[id].expr = wrapInExitStatusCheck(own.expr, own.range, count);
  for (; defined < callables.size(); ++defined)
    defineFunction(static_cast<uint32_t>(defined));
}

} // namespace tenon::seq
