//===- ProgramStatements.cpp - The statements that the user has written ---===//

#include "ProgramStatements.h"

#include "tenon/C/Read/RoughTokens.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq {

std::string tokenTextOf(SMRange range) {
  const char *start = range.Start.getPointer(), *end = range.End.getPointer();
  std::vector<StringRef> tokens = roughTokensOf(start < end ? StringRef(start, end - start) : "");
  return StringRef(join(tokens, " ")).rtrim("; ").str();
}

} // namespace tenon::seq

namespace tenon::seq::threads {

StringRef libraryCallOf(const Instruction &instruction, const Program &program) {
  if (instruction.code != Code::Call || program.functions[instruction.function].isLibrary ||
      !program.functions[instruction.constant].isLibrary)
    return "";
  StringRef name = program.functions[instruction.constant].name;
  name.consume_front("__system_");
  return name;
}

bool isOutputFunction(StringRef name) {
  return name.starts_with("__print") || name.starts_with("__drop_") ||
         is_contained({"printf", "eprintf", "vprintf", "__any_printf", "puts", "fputs", "putchar", "putc", "fputc",
                       "fwrite", "write", "perror"},
                      name);
}

/// Returns the range of a statement, or of its condition for an `if` or a loop. The range is invalid for a block or a
/// declaration.
static SMRange rangeWithoutBody(const Stmt &statement, const Program &program) {
  if (statement.kind == StmtKind::If || statement.kind == StmtKind::Loop)
    return statement.expr == None ? SMRange() : program.expr(statement.expr).source.range;
  return statement.kind == StmtKind::Block || statement.kind == StmtKind::Declare ? SMRange() : statement.range;
}

ProgramStatements::ProgramStatements(const Program &program, const Bytecode &code)
    : indexOfStatementId(program.stmts.size(), None) {
  DenseMap<const char *, uint32_t> byStart;
  for (auto [id, start] : enumerate(code.addressOfStatement)) {
    if (start == None || !program.functions[code.instructions[start].function].isUserCode())
      continue;
    SMRange range = rangeWithoutBody(program.stmts[id], program);
    if (!range.isValid())
      continue;
    auto [entry, isNew] = byStart.try_emplace(range.Start.getPointer(), all.size());
    if (isNew)
      all.push_back({range, tokenTextOf(range)});
    all[indexOfStatementId[id] = entry->second].ids.push_back(static_cast<StmtId>(id));
  }
  for (const Instruction &instruction : code.instructions) {
    if (indexContaining(instruction) == None)
      continue;
    ProgramStatement &statement = all[indexContaining(instruction)];
    StringRef callee = libraryCallOf(instruction, program);
    statement.asserts |= instruction.code == Code::Assert || callee == "__assert_fail";
    statement.prints |= isOutputFunction(callee);
    statement.stores |= instruction.code == Code::Store;
    statement.reads |= is_contained({Code::Load, Code::ReadVariable, Code::CallIndirect}, instruction.code) ||
                       (instruction.code == Code::Call && callee.empty());
  }
}

} // namespace tenon::seq::threads
