//===- Doubts.cpp - Where a reading may differ from the user's program ----===//

#include "Doubts.h"

#include "tenon/C/Machine/Machine.h"
#include "tenon/C/Project/CompilerFlags.h"

#include <set>

using namespace llvm;

namespace tenon::seq {

static SMRange findMention(ArrayRef<StringRef> words, const SourceMgr &sources) {
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
    for (StringRef word : words)
      if (StringRef text = sources.getMemoryBuffer(id)->getBuffer(); text.contains(word))
        return SourceSpan::of(text.substr(text.find(word), word.size())).range;
  return {};
}

void addDoubtsOnFlags(const TranslationUnit &unit, unsigned clang, const SourceMgr &sources, Program &program) {
  if (!unit.foreignTool.empty())
    program.doubts.push_back({Warning::DroppedFlag,
                              {},
                              "the program is built with `" + unit.foreignTool +
                                  "`, and read with the types and macros that Clang has on this machine"});
  for (const std::string &flag : unit.droppedFlags) {
    SmallVector<StringRef> macros = macrosOfFlag(flag);
    if (macros.empty())
      program.doubts.push_back({Warning::DroppedFlag, {}, "the program is read without `" + flag + "` of its command"});
    else if (SMRange mention = findMention(macros, sources); mention.isValid())
      program.doubts.push_back(
          {Warning::DroppedFlag, mention, "the program is read without `" + flag + "`, and tests a macro of it"});
  }
  constexpr unsigned FirstWithC23 = 18;
  bool isDraft = clang && clang < FirstWithC23 && !unit.isCxx() && unit.standard().ends_with("23");
  if (!isDraft && unit.origin != TranslationUnit::Standard::Guessed)
    return;
  SMRange mention = unit.isCxx() ? findMention({"__cpp_", "__cplusplus >", "__cplusplus <", "__cplusplus =="}, sources)
                                 : findMention({"__STDC_VERSION__"}, sources);
  if (mention.isValid())
    program.doubts.push_back({Warning::CompilerMacro, mention,
                              isDraft ? "this Clang has only a draft of C23, and the program tests its standard"
                                      : "no -std= names the standard, which the program tests"});
}

static bool hasEffect(const Program &program, ExprId id) {
  const Expr &node = program.expr(id);
  return is_contained({Op::Assign, Op::Store, Op::Call, Op::CallThrough, Op::Statements}, node.op) ||
         any_of(node.operands, [&](ExprId operand) { return hasEffect(program, operand); });
}

static std::optional<Doubt> findEffectUnderNdebug(const CFrontend &frontend) {
  auto defines = [](const FollowedDirective &one) { return one.text.starts_with("define NDEBUG"); };
  if (!frontend.givenMacros().contains("NDEBUG") &&
      none_of(frontend.followedDirectives(), [&](const FollowedDirectives &own) { return any_of(own, defines); }))
    return std::nullopt;
  const Program &program = frontend.program();
  for (const Stmt &claim : program.stmts)
    if (claim.kind == StmtKind::Assert && claim.range.isValid() && hasEffect(program, claim.expr) &&
        !program.allows(Warning::IgnoredConstruct, claim.range))
      return Doubt{Warning::IgnoredConstruct, claim.range, "NDEBUG removes an assertion that may have side effects"};
  return std::nullopt;
}

static std::optional<Doubt> findLargeFrame(const Program &program) {
  int64_t bytes = 0;
  for (const Variable &variable : program.variables)
    if (variable.function != None && variable.layout != None &&
        (bytes += program.types[variable.layout].bytes) > bytecode::UsualStack &&
        !program.allows(Warning::IgnoredConstruct, variable.range))
      return Doubt{Warning::IgnoredConstruct, variable.range,
                   "the local variables may need more room than the stack has"};
  return std::nullopt;
}

/// Whether a pointer is the address of a member that is no array, or a row that has decayed.
static bool leadsIntoPart(const Program &program, const Expr &pointer) {
  if (pointer.op == Op::Offset)
    return pointer.isMember && program.types[pointer.type.pointee].kind == ObjectType::Kind::Scalar;
  if (pointer.op != Op::Convert || program.types[pointer.type.pointee].kind != ObjectType::Kind::Scalar)
    return false;
  const Expr &row = program.expr(pointer.operands.front());
  return row.op == Op::Offset && !row.isMember && program.types[row.type.pointee].kind == ObjectType::Kind::Array;
}

/// Such a pointer can only leave its part if some pointer in a variable, to the same type, is moved.
static std::optional<Doubt> findUnboundedPointer(const Program &program) {
  std::set<TypeId> moved;
  for (const Expr &node : program.exprs)
    if (node.op == Op::Offset && !node.isMember &&
        is_contained({Op::Variable, Op::Load}, program.expr(node.operands.front()).op))
      moved.insert(node.type.pointee);
  for (const Expr &node : program.exprs) {
    bool isCall = node.op == Op::Call || node.op == Op::CallThrough;
    if (!node.source.range.isValid() || (!isCall && node.op != Op::Assign && node.op != Op::Store))
      continue;
    for (ExprId id : ArrayRef(node.operands).take_front(isCall ? node.operands.size() : 1))
      if (const Expr &passed = program.expr(id); passed.type.isPointer() && moved.contains(passed.type.pointee) &&
                                                 leadsIntoPart(program, passed) &&
                                                 !program.allows(Warning::IgnoredConstruct, node.source.range))
        return Doubt{Warning::IgnoredConstruct, node.source.range,
                     "the built-in reader would not keep a pointer within its row or member"};
  }
  return std::nullopt;
}

std::optional<Doubt> findIgnoredConstruct(CFrontend &frontend) {
  for (const Diagnostic &diagnostic : frontend.diagnosticEngine().reported())
    if (diagnostic.name == warningName(Warning::IgnoredConstruct))
      return Doubt{Warning::IgnoredConstruct, diagnostic.range, diagnostic.message};
  return std::nullopt;
}

std::optional<Doubt> findUncheckedConstruct(CFrontend &frontend) {
  const Program &program = frontend.program();
  return findIgnoredConstruct(frontend)
      .or_else([&] { return findEffectUnderNdebug(frontend); })
      .or_else([&] { return findLargeFrame(program); })
      .or_else([&] { return findUnboundedPointer(program); });
}

} // namespace tenon::seq
