//===- CProgramEnds.cpp - Exit statuses, and functions without a body -----===//

#include "CElaborator.h"
#include "CLibrary.h"

#include "tenon/C/Read/ProgramEnds.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

/// Such a function may well be defined in a file that the user has not named, and do more than give a number.
void CElaborator::refuseMissingBodies() {
  if (callsWithoutBody.empty())
    return;
  std::vector<bool> isReached = program.calledFrom(program.entry);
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

/// Returns the node that checks a status before it is passed on. The status is then a part of the specification.
ExprId CElaborator::checkedStatus(ExprId status, SMRange place) {
  if (fold(status) == 0 || node(status).type != ScalarType::integer() || diagnostics.allows(Warning::ExitStatus, place))
    return status;
  SaveAndRestore within(unit, node(status).unit);
  program.units[unit].isFixed = true;
  FunctionId check = callables[callableOfLibrary(libraryText(CheckOfStatus), {})].id;
  SourceSpan source = node(status).source;
  ExprId call = make(Op::Call, ScalarType::integer(), source, source, {status});
  program.exprs[call].callee = check;
  return call;
}

void CElaborator::checkExitStatus() {
  if (program.isTask || program.hasInput())
    return;
  size_t defined = callables.size();
  for (ExprId id = 0, end = program.exprs.size(); id < end; ++id) {
    if (node(id).op != Op::Call || !node(id).source.range.isValid())
      continue;
    if (const Function &callee = program.functions[node(id).callee]; callee.isLibrary && takesExitStatus(callee.name)) {
      ExprId status = checkedStatus(node(id).operands.front(), node(id).source.range);
      program.exprs[id].operands.front() = status;
    }
  }
  // What a `main` gives back that the program calls itself need not be the status.
  auto isEntry = [&](const Callable &one) { return one.id == program.entry && !one.isCalled; };
  const Function entry = program.functions[program.entry];
  if (entry.name == "main" && entry.resultVariable != None && any_of(callables, isEntry))
    for (StmtId id = 0; id < program.stmts.size(); ++id)
      if (const Stmt own = program.stmt(id);
          own.kind == StmtKind::Return && own.variable == entry.resultVariable && own.expr != None)
        program.stmts[id].expr = checkedStatus(own.expr, own.range);
  if (callables.size() > defined)
    defineFunction(static_cast<uint32_t>(defined));
}

} // namespace tenon::seq
