//===- TranslatedStatements.cpp - What the statements of bytecode do ------===//

#include "TranslatedStatements.h"

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Read/RoughTokens.h"
#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

/// The library and the headers of the system have assertions, ends and stores of their own, which are not the
/// program's. `ofFunctions` has the effects of all calls so far.
static unsigned effectsOf(const bytecode::Instruction &now, const Program &program, ArrayRef<unsigned> ofFunctions) {
  using bytecode::Code;
  using enum TranslatedStatements::Effect;
  if (now.code == Code::Thread && now.constant == static_cast<int64_t>(ThreadPrimitive::Start))
    return StartsThread;
  unsigned starts = now.code == Code::Call ? ofFunctions[now.constant] & StartsThread : 0;
  if (!program.functions[now.function].isOwn())
    return starts;
  const Function *callee = now.code == Code::Call ? &program.functions[now.constant] : nullptr;
  StringRef name = callee ? StringRef(callee->name) : "";
  if (now.code == Code::CallThrough || (callee && callee->isOwn()))
    return CallsOwn | starts;
  if (is_contained({Code::Store, Code::Fill, Code::Copy}, now.code))
    return Stores;
  if (now.code == Code::Assert || is_contained({"__assert_fail", "__VERIFIER_error", "reach_error"}, name))
    return Asserts;
  if (now.code == Code::Assume ||
      is_contained({"abort", "__allowed_abort", "exit", "_exit", "_Exit", "__system_exit"}, name))
    return Quits;
  return starts;
}

TranslatedStatements::TranslatedStatements(const Program &program, const ThreadSurvey &survey) {
  ArrayRef<bytecode::Instruction> code = program.translated->instructions;
  std::vector<unsigned> ofFunctions(program.functions.size());
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const bytecode::Instruction &now : code) {
      unsigned fresh = effectsOf(now, program, ofFunctions) & ~ofFunctions[now.function];
      ofFunctions[now.function] |= fresh;
      hasGrown |= fresh != 0;
    }

  DenseSet<const char *> counted;
  for (const bytecode::Instruction &now : code) {
    const Function &function = program.functions[now.function];
    if (!function.isOwn() || now.within == None || now.within == function.body)
      continue;
    SMRange range = program.stmt(now.within).range;
    StringRef text(range.Start.getPointer(), range.End.getPointer() - range.Start.getPointer());
    auto [place, isNew] = byEnd.try_emplace(text.end());
    if (isNew)
      place->second = {function.name, join(roughTokensOf(text), " ")};
    Statement &statement = all.try_emplace(place->second, Statement{range}).first->second;
    statement.effects |= effectsOf(now, program, ofFunctions);
    statement.runningCopies += survey.reached[now.within] && counted.insert(text.end()).second;
  }
}

TranslatedStatements::Key TranslatedStatements::keyAt(SMLoc place) const {
  auto found = byEnd.upper_bound(place.getPointer());
  return found == byEnd.end() || !place.isValid() ? Key() : found->second;
}

} // namespace tenon::seq::sync
