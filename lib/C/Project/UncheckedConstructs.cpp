//===- UncheckedConstructs.cpp - What the built-in reader would miss ------===//

#include "UncheckedConstructs.h"

#include "tenon/Support/Tuning.h"

#include <set>

using namespace llvm;

namespace tenon::seq {

/// Returns a Doubt (a reason to distrust a proof) at this location, unless the location is in the library or has a `//
/// tenon: allow` comment.
static std::optional<Doubt> doubtAt(const Program &program, SMRange place, StringRef reason) {
  if (!place.isValid() || program.isWarningAllowed(Warning::IgnoredConstruct, place))
    return std::nullopt;
  return Doubt{Warning::IgnoredConstruct, place, reason.str()};
}

/// Returns a Doubt (a reason to distrust a proof) at the first expression in the user's code that satisfies `test`.
static std::optional<Doubt> findDoubtAtMatchingExpr(const Program &program, function_ref<bool(const Expr &)> test,
                                                    StringRef reason) {
  for (const Expr &node : program.exprs)
    if (node.source.range.isValid() && test(node))
      if (std::optional<Doubt> doubt = doubtAt(program, node.source.range, reason))
        return doubt;
  return std::nullopt;
}

static bool anySubexpression(const Program &program, const Expr &node, function_ref<bool(const Expr &)> test) {
  return test(node) ||
         any_of(node.operands, [&](ExprId id) { return anySubexpression(program, program.expr(id), test); });
}

static const Expr &withoutConversions(const Program &program, const Expr &node) {
  return node.op == Op::Convert ? withoutConversions(program, program.expr(node.operands.front())) : node;
}

static std::optional<Doubt> findAssertEffectUnderNdebug(const CFrontend &frontend) {
  auto defines = [](const FollowedDirective &one) { return one.text.starts_with("define NDEBUG"); };
  if (!frontend.givenMacros().contains("NDEBUG") &&
      none_of(frontend.followedDirectives(), [&](const FollowedDirectives &own) { return any_of(own, defines); }))
    return std::nullopt;
  const Program &program = frontend.program();
  auto hasEffect = [](const Expr &node) {
    return is_contained({Op::Assign, Op::Store, Op::Call, Op::IndirectCall, Op::StatementExpression}, node.op);
  };
  for (const Stmt &claim : program.stmts)
    if (claim.kind == StmtKind::Assert && anySubexpression(program, program.expr(claim.expr), hasEffect))
      if (auto doubt = doubtAt(program, claim.range, "NDEBUG removes an assertion that may have side effects"))
        return doubt;
  return std::nullopt;
}

static std::optional<Doubt> findLargeFrame(const Program &program) {
  int64_t bytes = 0;
  for (const Variable &variable : program.variables) {
    if (variable.function == None || variable.aggregateType == None)
      continue;
    int64_t size = program.types[variable.aggregateType].sizeInBytes;
    bool mayAddUp = size * tuning::AssumedCRecursionDepth > DefaultStackSize;
    bytes += mayAddUp && program.transitiveCalleesOf(variable.function)[variable.function]
                 ? size * tuning::AssumedCRecursionDepth
                 : size;
    if (bytes > DefaultStackSize)
      if (auto doubt = doubtAt(program, variable.range, "the local variables may need more room than the stack has"))
        return doubt;
  }
  return std::nullopt;
}

/// Returns true if a pointer is the address of a scalar member, or a decayed row of a multidimensional array.
static bool pointsIntoMemberOrRow(const Program &program, const Expr &pointer) {
  if (pointer.op == Op::Offset)
    return pointer.isMemberAccess && program.types[pointer.type.pointee].kind == ObjectType::Kind::Scalar;
  if (pointer.op != Op::Convert || program.types[pointer.type.pointee].kind != ObjectType::Kind::Scalar)
    return false;
  const Expr &row = program.expr(pointer.operands.front());
  return row.op == Op::Offset && !row.isMemberAccess && program.types[row.type.pointee].kind == ObjectType::Kind::Array;
}

/// Finds a pointer to a scalar member or an array row that is stored or passed on. The built-in reader would not notice
/// if it later left that member or row. Such a pointer counts only if the program does arithmetic on some stored
/// pointer of the same type.
static std::optional<Doubt> findUnboundedPointer(const Program &program) {
  std::set<TypeId> moved;
  for (const Expr &node : program.exprs)
    if (node.op == Op::Offset && !node.isMemberAccess &&
        is_contained({Op::Variable, Op::Load}, program.expr(node.operands.front()).op))
      moved.insert(node.type.pointee);
  auto mayLeavePart = [&](ExprId id) {
    const Expr &passed = program.expr(id);
    return passed.type.isPointer() && moved.contains(passed.type.pointee) && pointsIntoMemberOrRow(program, passed);
  };
  auto passesOneOn = [&](const Expr &node) {
    if (node.op == Op::Assign || node.op == Op::Store)
      return mayLeavePart(node.operands.front());
    return (node.op == Op::Call || node.op == Op::IndirectCall) && any_of(node.operands, mayLeavePart);
  };
  return findDoubtAtMatchingExpr(program, passesOneOn,
                                 "the built-in reader would not keep a pointer within its row or member");
}

/// Returns true if a node accesses memory that another function can reach.
static bool accessesNonlocalMemory(const Program &program, const Expr &node) {
  if (node.op != Op::Variable && node.op != Op::Assign && node.op != Op::Element)
    return node.op == Op::Load || node.op == Op::Store || node.op == Op::Primitive;
  return program.variables[node.variable].function == None || program.variables[node.variable].isAddressTaken;
}

/// Returns, for each function, whether a call may access memory that other functions can reach.
static std::vector<bool> findImpureFunctions(const Program &program) {
  std::vector<bool> isImpure(program.functions.size());
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const Expr &node : program.exprs) {
      FunctionId function = node.repairUnit == None ? None : program.repairUnits[node.repairUnit].function;
      if (function != None && !isImpure[function] &&
          (accessesNonlocalMemory(program, node) || node.op == Op::IndirectCall ||
           (node.op == Op::Call && isImpure[node.callee])))
        hasGrown = isImpure[function] = true;
    }
  return isImpure;
}

/// Finds an assignment whose evaluation order matters. The built-in reader evaluates the target's address before the
/// right side, and Clang after it.
static std::optional<Doubt> findOrderDependentAssignment(const Program &program) {
  std::vector<bool> isImpure = findImpureFunctions(program);
  auto callsProgram = [&](const Expr &node) {
    return node.op == Op::IndirectCall ||
           (node.op == Op::Call && !program.functions[node.callee].isLibrary && isImpure[node.callee]);
  };
  auto readsMemory = [&](const Expr &node) { return accessesNonlocalMemory(program, node) || callsProgram(node); };
  auto hasOpenOrder = [&](const Expr &node) {
    return (node.op == Op::Assign || node.op == Op::Store) && node.operands.size() == 2 &&
           anySubexpression(program, program.expr(node.operands[0]), callsProgram) &&
           anySubexpression(program, program.expr(node.operands[1]), readsMemory);
  };
  return findDoubtAtMatchingExpr(program, hasOpenOrder,
                                 "a call may change the target of an assignment, which Clang evaluates later");
}

/// Finds a use of an array in a returned struct. That struct dies at the end of its expression, but the built-in reader
/// keeps it for the whole block.
static std::optional<Doubt> findArrayInReturnedStruct(const Program &program) {
  auto isArrayInResult = [&](const Expr &node) {
    if (node.op != Op::Offset || !node.isMemberAccess ||
        program.types[node.type.pointee].kind != ObjectType::Kind::Array)
      return false;
    const Expr *whole = &node;
    while (whole->op == Op::Convert || (whole->op == Op::Offset && whole->isMemberAccess))
      whole = &program.expr(whole->operands.front());
    return (whole->op == Op::Call || whole->op == Op::IndirectCall) && whole->type.isStruct;
  };
  return findDoubtAtMatchingExpr(program, isArrayInResult,
                                 "the built-in reader would keep a returned array alive for too long");
}

static bool typeContainsBool(const Program &program, TypeId layout) {
  const ObjectType &inner = program.types[program.innermostElementType(layout)];
  if (inner.kind == ObjectType::Kind::Scalar)
    return inner.scalar == ScalarType::boolean();
  return any_of(inner.members,
                [&](const ObjectType::Member &member) { return typeContainsBool(program, member.type); });
}

/// Finds a cast or a `memset`-like call that may write a `_Bool` as another type, the only way to give it an invalid
/// value.
static std::optional<Doubt> findTypePunnedBoolWrite(const Program &program) {
  auto targetOf = [&](const Expr &node) {
    const Expr &pointer = withoutConversions(program, node);
    return pointer.type.isPointer() ? program.innermostElementType(pointer.type.pointee) : None;
  };
  auto isData = [&](TypeId type) { return type != None && program.types[type].kind != ObjectType::Kind::Void; };
  auto differInBool = [&](TypeId one, TypeId other) {
    return isData(one) && isData(other) && typeContainsBool(program, one) != typeContainsBool(program, other);
  };
  auto mayWriteBytes = [&](const Expr &node) {
    if (node.op == Op::Convert)
      return node.type.isPointer() && differInBool(node.type.pointee, targetOf(node));
    if (node.op != Op::Call || !program.functions[node.callee].isLibrary ||
        !is_contained({"memset", "memcpy", "memmove"}, program.functions[node.callee].name))
      return false;
    TypeId target = targetOf(program.expr(node.operands[0]));
    const Expr &source = withoutConversions(program, program.expr(node.operands[1]));
    bool isZeroOrOne = source.op == Op::Constant && (source.constant == 0 || source.constant == 1);
    return target != None && typeContainsBool(program, target) && !isZeroOrOne && targetOf(source) != target;
  };
  return findDoubtAtMatchingExpr(program, mayWriteBytes,
                                 "the built-in reader would not notice an invalid value of a `_Bool`");
}

std::optional<Doubt> findIgnoredConstruct(CFrontend &frontend) {
  for (const Diagnostic &diagnostic : frontend.diagnosticEngine().reported())
    if (diagnostic.name == warningName(Warning::IgnoredConstruct))
      return Doubt{Warning::IgnoredConstruct, diagnostic.range, diagnostic.message};
  return findOrderDependentAssignment(frontend.program());
}

std::optional<Doubt> findUncheckedConstruct(CFrontend &frontend) {
  const Program &program = frontend.program();
  return findIgnoredConstruct(frontend)
      .or_else([&] { return findAssertEffectUnderNdebug(frontend); })
      .or_else([&] { return findLargeFrame(program); })
      .or_else([&] { return findUnboundedPointer(program); })
      .or_else([&] { return findArrayInReturnedStruct(program); })
      .or_else([&] { return findTypePunnedBoolWrite(program); });
}

} // namespace tenon::seq
