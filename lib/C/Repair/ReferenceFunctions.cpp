//===- ReferenceFunctions.cpp - Functions as reference solutions ----------===//

#include "tenon/C/Repair/Mutation.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

namespace {

/// The call graph of the user's functions, and which of them write to memory other than their own locals.
class UserCallGraph {
public:
  explicit UserCallGraph(const Program &sequential)
      : program(sequential), calleesOfFunction(sequential.functions.size()) {
    for (; currentFunction < calleesOfFunction.size(); ++currentFunction)
      visit(program.functions[currentFunction].body);
  }

  /// Returns the entry function, followed by all functions that it can reach without calling one in `avoided`. Calls
  /// within assertions and assumptions count only with `throughClaims`.
  SetVector<FunctionId> reachableFromEntry(ArrayRef<FunctionId> avoided, bool throughClaims) const {
    SetVector<FunctionId> result;
    result.insert(program.entry);
    for (size_t i = 0; i < result.size(); ++i)
      for (auto [callee, isInClaim] : calleesOfFunction[result[i]])
        if ((throughClaims || !isInClaim) && !is_contained(avoided, callee))
          result.insert(callee);
    return result;
  }
  bool writesNonLocalMemory(FunctionId function) const { return nonLocalWriters.contains(function); }

private:
  bool pointsToLocal(const Expr &pointer) const {
    if (pointer.op == Op::Offset || pointer.op == Op::Convert)
      return pointsToLocal(program.expr(pointer.operands[0]));
    return pointer.op == Op::Address && program.variables[pointer.variable].function == currentFunction;
  }
  void visit(StmtId id) {
    if (id == None)
      return;
    const Stmt &statement = program.stmt(id);
    if (statement.expr != None)
      visit(program.expr(statement.expr), statement.kind == StmtKind::Assert || statement.kind == StmtKind::Assume);
    visit(statement.first);
    visit(statement.second);
    for (StmtId item : statement.items)
      visit(item);
  }
  void visit(const Expr &node, bool isInClaim) {
    if (node.op == Op::Call && !program.functions[node.callee].isLibrary)
      calleesOfFunction[currentFunction].emplace_back(node.callee, isInClaim);
    if ((node.op == Op::Store && !pointsToLocal(program.expr(node.operands[1]))) ||
        (node.op == Op::Assign && program.variables[node.variable].function == None))
      nonLocalWriters.insert(currentFunction);
    for (ExprId operand : node.operands)
      visit(program.expr(operand), isInClaim);
  }

  const Program &program;
  std::vector<std::vector<std::pair<FunctionId, bool>>> calleesOfFunction;
  DenseSet<FunctionId> nonLocalWriters;
  FunctionId currentFunction = 0;
};

} // namespace

/// Returns true if a function's name marks it as a reference solution, like `sort_correct`. A name like `ref_count` may
/// mean something else, so it counts only if a function `count` exists too.
static bool isNamedAsReference(const Program &program, StringRef name) {
  std::string words = convertToSnakeFromCamelCase(name);
  auto [first, afterFirst] = StringRef(words).split('_');
  auto [beforeLast, last] = StringRef(words).rsplit('_');
  auto isTelling = [](StringRef word) {
    return is_contained({"wanted", "correct", "reference", "ref", "expected", "spec", "oracle", "golden"}, word);
  };
  auto exists = [&](StringRef twin) {
    return any_of(program.functions,
                  [&](const Function &other) { return convertToSnakeFromCamelCase(other.name) == twin; });
  };
  return isTelling(words) || name.starts_with("AllRepair_correct") || last == "correct" ||
         (isTelling(first) && exists(afterFirst)) || (isTelling(last) && exists(beforeLast));
}

ReferenceFunctions findReferences(const Program &program, const MutationOptions &options) {
  UserCallGraph uses(program);
  SetVector<FunctionId> all = uses.reachableFromEntry({}, true), working = uses.reachableFromEntry({}, false);
  auto isFixed = [&](FunctionId id) { return is_contained(options.unmutatedFunctions, program.functions[id].name); };
  auto isFree = [&](FunctionId id) { return is_contained(options.nonReferenceFunctions, program.functions[id].name); };
  std::vector<FunctionId> named, claimed;
  for (FunctionId id : drop_begin(all)) {
    if (!isFree(id) && isNamedAsReference(program, program.functions[id].name))
      named.push_back(id);
    if (!isFree(id) && !working.contains(id) && !uses.writesNonLocalMemory(id))
      claimed.push_back(id);
  }
  ReferenceFunctions result;
  result.isGuess = named.empty();
  // No function is named like a reference solution, so the guess would be those that only assertions call. Do not guess
  // if that is all of them, since the tested code is then among them, or if the user has protected a function.
  if (result.isGuess && (working.size() == 1 || any_of(drop_begin(all), isFixed)))
    return result;
  SetVector<FunctionId> rest = uses.reachableFromEntry(result.isGuess ? claimed : named, true);
  for (FunctionId id : all)
    if (!rest.contains(id) && !isFixed(id) && !isFree(id) && !all_of(rest, isFixed))
      result.names.push_back(program.functions[id].name);
  return result;
}

} // namespace tenon::seq
