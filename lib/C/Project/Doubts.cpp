//===- Doubts.cpp - Doubts about compiler flags ---------------------------===//

#include "Doubts.h"

#include "tenon/C/Project/CompilerFlags.h"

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
  if (!unit.crossCompiler.empty())
    program.doubts.push_back({Warning::DroppedFlag,
                              {},
                              "the program is built with `" + unit.crossCompiler +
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
  if (!isDraft && unit.standardOrigin != TranslationUnit::StandardOrigin::Guessed)
    return;
  SMRange mention = unit.isCxx() ? findMention({"__cpp_", "__cplusplus >", "__cplusplus <", "__cplusplus =="}, sources)
                                 : findMention({"__STDC_VERSION__"}, sources);
  if (mention.isValid())
    program.doubts.push_back({Warning::CompilerMacro, mention,
                              isDraft ? "this Clang has only a draft of C23, and the program tests its standard"
                                      : "no -std= names the standard, which the program tests"});
}

} // namespace tenon::seq
