//===- ClangProcess.cpp - Running Clang -----------------------------------===//

#include "ClangProcess.h"

#include "tenon/C/Read/NeededHeaders.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// A wrapper for pthread.h that makes the macros for cleanup handlers call Tenon's library. glibc's macros use `setjmp`
/// or destructors.
static constexpr StringLiteral PthreadHeader = R"c(
#include_next <pthread.h>
#undef pthread_cleanup_push
#undef pthread_cleanup_pop
#ifdef __cplusplus
extern "C" {
#endif
void pthread_cleanup_push(void (*)(void *), void *);
void pthread_cleanup_pop(int);
#ifdef __cplusplus
}
#endif
#define pthread_cleanup_push(routine, argument) do { (pthread_cleanup_push)(routine, argument); do {
#define pthread_cleanup_pop(runs) do {} while (0); } while (0); (pthread_cleanup_pop)(runs); } while (0)
)c";

/// A wrapper for assert.h that keeps assertions enabled even if the program defines NDEBUG.
static constexpr StringLiteral AssertHeader = R"c(
#ifdef NDEBUG
#pragma comment(lib, "tenon-ndebug")
#endif
#pragma push_macro("NDEBUG")
#undef NDEBUG
#include_next <assert.h>
#pragma pop_macro("NDEBUG")
)c";

static constexpr const char *BitcodeFlags[] = {
    "-c", "-emit-llvm", "-O0", "-g", "-fstandalone-debug", "-Xclang", "-disable-llvm-passes",
    // The record layouts show which bit fields are adjacent, and so share a memory location (BitFieldRuns.h).
    "-Xclang", "-fdump-record-layouts-simple",
    // The translator relies on LLVM value names to recognize bit field accesses and the two branches of a condition.
    "-fno-discard-value-names",
    // Without optimization, Clang emits lifetime markers for locals only with this flag.
    "-Xclang", "-fsanitize-address-use-after-scope",
    // Ask for UBSan's checks, which SanitizerChecks.h then adapts to Tenon's interpreter.
    "-fsanitize=alignment,array-bounds,bool,enum,nonnull-attribute,null,returns-nonnull-attribute,shift,vla-bound",
    // Keep Clang from folding calls of these functions, since the program may define them, or a call may read out of
    // bounds.
    "-fno-builtin-memset", "-fno-builtin-memcpy", "-fno-builtin-memmove", "-fno-builtin-memcmp", "-fno-builtin-memchr",
    "-fno-builtin-bcmp",
    // Tenon prints the source line of a diagnostic itself.
    "-fno-caret-diagnostics", "-fno-color-diagnostics"};

/// The descriptors to which Clang writes.
enum ClangOutput : unsigned { StandardOutput = 1, MessageOutput, BitcodeOutput, MakeRuleOutput };

static std::string pathOfOutput(ClangOutput output) {
  return "/dev/fd/" + std::to_string(output);
}

/// Replaces a 2023 standard with the name of its draft, such as `c++2b`, which all versions of Clang accept.
static std::string withDraftStandardName(StringRef flag) {
  if (!standardNamedBy(flag).ends_with("23"))
    return flag.str();
  return flag.drop_back().str() + (flag.contains("++") ? "b" : "x");
}

/// Returns true if `delete` also passes the object's size, as it does from C++14 on.
static bool hasSizedDelete(const TranslationUnit &unit) {
  return !is_contained({"98", "03", "0x", "11"}, unit.standard().take_back(2));
}

/// Returns the memory limit for the Clang process, which is about what the budget has left. Without a limit, a few
/// nested macros can make Clang use all memory.
static size_t clangMemoryLimit(const Budget &budget) {
  constexpr size_t MinLimitBytes = size_t(512) << 20, MaxLimitBytes = size_t(64) << 30;
  size_t bytes = MaxLimitBytes;
  while (bytes > MinLimitBytes && !budget.allows(bytes))
    bytes /= 2;
  return bytes;
}

ClangProcess::ClangProcess(const ClangInstallation &clang, const Budget &budget, bool isRelease)
    : clang(clang), budget(budget), isRelease(isRelease) {
  folder.write("pthread.h", PthreadHeader);
  if (!isRelease)
    folder.write("assert.h", AssertHeader);
}

Expected<ProgramOutput> ClangProcess::runClangOn(const TranslationUnit &unit, std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), clang.path);
  // `-fno-crash-diagnostics` keeps a crashing Clang from leaving a copy of the program in TMPDIR.
  append_range(arguments, std::array{"-w", "-D__NO_CTYPE", "-fno-crash-diagnostics"});
  if (unit.isCxx()) {
    // Allow narrowing a variable in braces, which GCC only warns about.
    append_range(arguments, std::array{"-xc++", "-std=gnu++17", "-Wno-c++11-narrowing"});
    // GCC enables sized deallocation by default, but Clang only from version 19 on.
    if (hasSizedDelete(unit))
      arguments.emplace_back("-fsized-deallocation");
    // The debug mode of libstdc++ checks iterators. The user's flags come later, and can turn it off.
    arguments.emplace_back("-D_GLIBCXX_DEBUG");
  } else {
    // Accept the old-style C that newer versions of Clang reject. GCC 12 and Clang 14 only warn about it.
    append_range(arguments,
                 std::array{"-xc", "-fcommon", "-Wno-error=implicit-function-declaration", "-Wno-error=implicit-int",
                            "-Wno-error=int-conversion", "-Wno-error=incompatible-pointer-types",
                            "-Wno-error=incompatible-function-pointer-types", "-Wno-error=return-type"});
  }
  for (const std::string &given : unit.flags) {
    if (isRelease && given == UndefineNdebugFlag)
      continue;
    std::string flag = withDraftStandardName(given);
    // Pass `-include` through `-Xclang`, since the driver would pick up an adjacent precompiled header that was built
    // with other macros.
    if (flag.starts_with("-include"))
      arguments.emplace_back("-Xclang");
    auto [kind, header] = StringRef(flag).split('"');
    if (kind != "-include" && kind != "-imacros") {
      arguments.push_back(flag);
      continue;
    }
    // Include a forced header through a stub file. Otherwise Clang would look for it in Tenon's working directory
    // first, which the project's build does not do.
    std::string name = ".forced" + std::to_string(arguments.size());
    arguments.push_back(kind.str() + folder.write(name, ("#include \"" + header + "\n").str()));
  }
  // `_GLIBCXX_ASSERTIONS` makes libstdc++ check indices and keep all of std::string in its headers. It comes last so
  // that no user flag overrides it.
  if (unit.isCxx())
    arguments.emplace_back("-D_GLIBCXX_ASSERTIONS");
  // Prefix a path that Clang would mistake for a flag or a response file.
  arguments.push_back((is_contained({'-', '@'}, unit.path.front()) ? "./" : "") + unit.path);
  Expected<ProgramOutput> output =
      runProgram(arguments, {.outputPipeCount = MakeRuleOutput, .maxDataBytes = clangMemoryLimit(budget)}, budget);
  if (!output || output->exitCode == 0)
    return output;
  StringRef firstMessage = StringRef(output->outputOfDescriptor[MessageOutput]).split('\n').first;
  if (output->exitCode != 1 || firstMessage.empty())
    return problem("'" + clang.path + "' " + output->exitDescription + (firstMessage.empty() ? "" : ": ") +
                   firstMessage);
  return output;
}

Expected<PreprocessedText> ClangProcess::preprocess(TranslationUnit unit, StringRef text) {
  unit.path = folder.write("directives.c", text);
  Expected<ProgramOutput> output = runClangOn(unit, {"-E", "-P", "-fno-caret-diagnostics", "-fno-color-diagnostics"});
  if (!output)
    return output.takeError();
  return PreprocessedText{output->outputOfDescriptor[StandardOutput],
                          output->exitCode == 0 ? "" : output->outputOfDescriptor[MessageOutput]};
}

/// Appends the flags that have Clang read these texts instead of the files with these paths.
void ClangProcess::appendFileRemapFlags(const std::map<std::string, std::string> &texts,
                                        std::vector<std::string> &arguments) {
  for (const auto &[path, text] : texts) {
    std::string copy = folder.write(".text" + Twine(arguments.size()), text);
    std::string pair = (Twine(StringRef(path).starts_with("@") ? "./" : "") + path + ";" + copy).str();
    append_range(arguments, std::array<std::string, 4>{"-Xclang", "-remap-file", "-Xclang", pair});
  }
}

Expected<std::string> ClangProcess::listMacroDefinitions(const TranslationUnit &unit,
                                                         const std::map<std::string, std::string> &texts) {
  std::vector<std::string> arguments{"-E", "-dD"};
  appendFileRemapFlags(texts, arguments);
  Expected<ProgramOutput> output = runClangOn(unit, std::move(arguments));
  if (!output)
    return output.takeError();
  return std::move(output->outputOfDescriptor[StandardOutput]);
}

/// Returns the prerequisites of the Makefile rule that `-MMD` writes.
static std::vector<std::string> prerequisitesOf(StringRef rule) {
  std::vector<std::string> paths(1);
  for (StringRef rest = rule.split(':').second; !rest.empty(); rest = rest.drop_front()) {
    if (rest.starts_with("\\\n"))
      continue;
    if (rest.starts_with("\\ ") || rest.starts_with("\\#") || rest.starts_with("$$"))
      paths.back() += (rest = rest.drop_front()).front();
    else if (isSpace(rest.front()))
      paths.emplace_back();
    else
      paths.back() += rest.front();
  }
  erase(paths, "");
  return paths;
}

/// Returns true if the flags make signed overflow wrap around.
static bool signedOverflowWraps(const TranslationUnit &unit) {
  auto last = find_if(reverse(unit.flags), [](StringRef flag) {
    return is_contained({"-fwrapv", "-fno-wrapv", "-fno-strict-overflow", "-fstrict-overflow"}, flag);
  });
  return last != unit.flags.rend() && (*last == "-fwrapv" || *last == "-fno-strict-overflow");
}

Expected<Compilation> ClangProcess::compile(const TranslationUnit &unit,
                                            const std::map<std::string, std::string> &texts) {
  std::vector<std::string> arguments(std::begin(BitcodeFlags), std::end(BitcodeFlags));
  append_range(arguments, std::array<std::string, 2>{"-o", pathOfOutput(BitcodeOutput)});
  // Disable the built-ins for which Clang, unlike GCC, knows the result type even if their header is not included.
  for (const NeededHeader &needed : NeededHeaders)
    arguments.push_back(("-fno-builtin-" + needed.function).str());
  append_range(arguments, std::array<std::string, 4>{"-MMD", "-MTunit", "-MF" + pathOfOutput(MakeRuleOutput),
                                                     "-isystem" + folder.path()});
  appendFileRemapFlags(texts, arguments);
  if (!signedOverflowWraps(unit))
    arguments.emplace_back("-fsanitize=signed-integer-overflow");
  // Clang attaches type hashes to functions only from version 17 on.
  if (clang.version >= 17)
    arguments.emplace_back("-fsanitize=function");
  if (unit.isCxx() && !is_contained(unit.flags, "-fno-rtti"))
    arguments.emplace_back("-fsanitize=vptr");
  Expected<ProgramOutput> output = runClangOn(unit, std::move(arguments));
  if (!output)
    return output.takeError();
  Compilation result{.messages = std::move(output->outputOfDescriptor[MessageOutput]),
                     .nonSystemFiles = prerequisitesOf(output->outputOfDescriptor[MakeRuleOutput]),
                     .recordLayoutDump = std::move(output->outputOfDescriptor[StandardOutput])};
  if (output->exitCode == 0) {
    if (output->outputOfDescriptor[BitcodeOutput].empty())
      return problem("'" + clang.path + "' has written no bitcode");
    result.bitcode = MemoryBuffer::getMemBufferCopy(output->outputOfDescriptor[BitcodeOutput]);
  }
  erase_if(result.nonSystemFiles, [&](StringRef path) { return path.starts_with(folder.path() + "/"); });
  return result;
}

} // namespace tenon::seq::bitcode
