//===- ClangProcess.cpp - Running Clang -----------------------------------===//

#include "ClangProcess.h"

#include "tenon/C/Read/NeededHeaders.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Program.h"

#include <csignal>
#include <thread>

using namespace llvm;

namespace tenon::seq::bitcode {

/// glibc's macros for cleanup handlers use `setjmp` or destructors. This header has them call Tenon's library instead.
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

/// Assertions are checked even if the program itself turns them off.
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
    // BitFieldRuns.h says what only the layouts tell.
    "-Xclang", "-fdump-record-layouts-simple",
    // The names of values tell bit fields and the two sides of a condition.
    "-fno-discard-value-names",
    // Without optimization, only this flag has Clang mark where the life of a local variable ends.
    "-Xclang", "-fsanitize-address-use-after-scope",
    // SanitizerChecks.h says what becomes of these.
    "-fsanitize=alignment,array-bounds,bool,enum,nonnull-attribute,null,returns-nonnull-attribute,shift,vla-bound",
    // Clang would replace the calls of these, although the program may define them, or they may read too far.
    "-fno-builtin-memset", "-fno-builtin-memcpy", "-fno-builtin-memmove", "-fno-builtin-memcmp", "-fno-builtin-memchr",
    "-fno-builtin-bcmp",
    // Tenon prints the line below a message itself.
    "-fno-caret-diagnostics", "-fno-color-diagnostics"};

/// Older versions of Clang know the standards of 2023 only by the names of their drafts, which all versions accept.
static std::string withDraftName(StringRef flag) {
  if (!standardNamedBy(flag).ends_with("23"))
    return flag.str();
  return flag.drop_back().str() + (flag.contains("++") ? "b" : "x");
}

/// From C++14 on, `delete` also passes the size of the object.
static bool hasSizedDelete(const TranslationUnit &unit) {
  return !is_contained({"98", "03", "0x", "11"}, unit.standard().take_back(2));
}

Expected<ClangProcess::Ending> ClangProcess::runOn(const TranslationUnit &unit, std::vector<std::string> arguments) {
  if (Error error = makeFolder())
    return error;
  append_range(arguments, std::array{"-w", "-D__NO_CTYPE"});
  if (unit.isCxx()) {
    // GCC only warns if braces narrow a variable.
    append_range(arguments, std::array{"-xc++", "-std=gnu++17", "-Wno-c++11-narrowing"});
    // GCC does this by default, but Clang only from version 19 on.
    if (hasSizedDelete(unit))
      arguments.emplace_back("-fsized-deallocation");
    // The debug mode of libstdc++ tests iterators. The user's flags come later, and can turn it off.
    arguments.emplace_back("-D_GLIBCXX_DEBUG");
  } else {
    // GCC 12 and Clang 14 only warn of these.
    append_range(arguments,
                 std::array{"-xc", "-fcommon", "-Wno-error=implicit-function-declaration", "-Wno-error=implicit-int",
                            "-Wno-error=int-conversion", "-Wno-error=incompatible-pointer-types",
                            "-Wno-error=incompatible-function-pointer-types", "-Wno-error=return-type"});
  }
  for (const std::string &given : unit.flags) {
    if (isRelease && given == CancelsNdebug)
      continue;
    std::string flag = withDraftName(given);
    // The driver would take a precompiled header that lies beside this one, which was built with other macros.
    if (flag.starts_with("-include"))
      arguments.emplace_back("-Xclang");
    auto [kind, header] = StringRef(flag).split('"');
    if (kind != "-include" && kind != "-imacros") {
      arguments.push_back(flag);
      continue;
    }
    // Clang would look for such a header in Tenon's working folder first, which the project's compiler never saw.
    std::string name = ".forced" + std::to_string(arguments.size());
    if (Error error = write(name, ("#include \"" + header + "\n").str()))
      return error;
    arguments.push_back(kind.str() + pathOf(name));
  }
  // With its assertions, libstdc++ tests indices and has all of std::string in its headers. No flag may take them away.
  if (unit.isCxx())
    arguments.emplace_back("-D_GLIBCXX_ASSERTIONS");
  // Clang would take such a name for a flag, or for a file of flags.
  arguments.push_back((is_contained({'-', '@'}, unit.path.front()) ? "./" : "") + unit.path);
  return run(arguments);
}

ClangProcess::~ClangProcess() {
  if (!folder.empty())
    (void)sys::fs::remove_directories(folder);
}

Error ClangProcess::makeFolder() {
  if (!folder.empty())
    return Error::success();
  if (std::error_code error = sys::fs::createUniqueDirectory("tenon-clang", folder)) {
    folder.clear();
    return problem("cannot make a temporary folder for Clang: " + error.message());
  }
  if (Error error = isRelease ? Error::success() : write("assert.h", AssertHeader))
    return error;
  return write("pthread.h", PthreadHeader);
}

Error ClangProcess::write(const Twine &name, StringRef text) const {
  return writeToOutput(pathOf(name), [&](raw_ostream &file) {
    file << text;
    return Error::success();
  });
}

Expected<ClangProcess::Ending> ClangProcess::run(ArrayRef<std::string> arguments) {
  if (Error error = makeFolder())
    return error;
  SmallVector<StringRef> words{clang.path};
  append_range(words, arguments);
  std::string output = pathOf(".output"), messages = pathOf(".messages"), failure;
  for (StringRef stale : {output, messages})
    (void)sys::fs::remove(stale);
  const std::optional<StringRef> streams[] = {"", output, messages};
  // A few macros can make Clang take all memory, so it gets only what the budget has left.
  constexpr unsigned LeastMebibytes = 512;
  unsigned mebibytes = 1 << 16;
  while (mebibytes > LeastMebibytes && !budget.allows(size_t(mebibytes) << 20))
    mebibytes /= 2;
  sys::ProcessInfo child = sys::ExecuteNoWait(clang.path, words, std::nullopt, streams, mebibytes, &failure), ended;
  if (!child.Pid)
    return problem("cannot start '" + clang.path + "': " + failure);
  while (!(ended = sys::Wait(child, /*SecondsToWait=*/0, &failure)).Pid) {
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None) {
      kill(child.Pid, SIGKILL);
      sys::Wait(child, std::nullopt);
      return createStringError(std::make_error_code(std::errc::operation_canceled), budget.describe(limit));
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  auto written = MemoryBuffer::getFile(output, false, false, /*IsVolatile=*/true),
       said = MemoryBuffer::getFile(messages);
  if (ended.ReturnCode < 0 || !written || !said)
    return problem("'" + clang.path + "' has failed: " + failure);
  return Ending{ended.ReturnCode == 0, std::move(*written), (*said)->getBuffer().str()};
}

Expected<std::string> ClangProcess::ask(ArrayRef<std::string> arguments) {
  Expected<Ending> ending = run(arguments);
  if (!ending)
    return ending.takeError();
  if (!ending->succeeded)
    return problem(ending->messages);
  return ending->output->getBuffer().str();
}

Expected<PreprocessedText> ClangProcess::preprocess(TranslationUnit unit, StringRef text) {
  constexpr StringLiteral Name = "directives.c";
  if (Error error = makeFolder())
    return error;
  if (Error error = write(Name, text))
    return error;
  unit.path = pathOf(Name);
  std::vector<std::string> arguments{"-E", "-P", "-fno-caret-diagnostics", "-fno-color-diagnostics"};
  Expected<Ending> ending = runOn(unit, std::move(arguments));
  if (!ending)
    return ending.takeError();
  if (!ending->succeeded && ending->messages.empty())
    return problem("'" + clang.path + "' has failed");
  return PreprocessedText{ending->output->getBuffer().str(), ending->succeeded ? "" : std::move(ending->messages)};
}

/// Appends the flags that have Clang read these texts instead of the files with these paths.
Error ClangProcess::addReplacements(const std::map<std::string, std::string> &texts,
                                    std::vector<std::string> &arguments) {
  if (Error error = makeFolder())
    return error;
  for (const auto &[path, text] : texts) {
    std::string name = ".text" + std::to_string(arguments.size());
    if (Error error = write(name, text))
      return error;
    std::string pair = (StringRef(path).starts_with("@") ? "./" : "") + path + ";" + pathOf(name);
    append_range(arguments, std::array<std::string, 4>{"-Xclang", "-remap-file", "-Xclang", pair});
  }
  return Error::success();
}

Expected<std::string> ClangProcess::listDefinitions(const TranslationUnit &unit,
                                                    const std::map<std::string, std::string> &texts) {
  std::vector<std::string> arguments{"-E", "-dD"};
  if (Error error = addReplacements(texts, arguments))
    return error;
  Expected<Ending> ending = runOn(unit, std::move(arguments));
  if (!ending)
    return ending.takeError();
  return ending->output->getBuffer().str();
}

/// Reads the rule that `-MMD` writes for `make`.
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

/// Whether the flags define what a signed overflow gives.
static bool wrapsAround(const TranslationUnit &unit) {
  auto last = find_if(reverse(unit.flags), [](StringRef flag) {
    return is_contained({"-fwrapv", "-fno-wrapv", "-fno-strict-overflow", "-fstrict-overflow"}, flag);
  });
  return last != unit.flags.rend() && (*last == "-fwrapv" || *last == "-fno-strict-overflow");
}

Expected<Compilation> ClangProcess::compile(const TranslationUnit &unit,
                                            const std::map<std::string, std::string> &texts) {
  if (Error error = makeFolder())
    return error;
  std::string rule = pathOf(".rule"), bitcode = pathOf(".bitcode");
  for (StringRef stale : {rule, bitcode})
    (void)sys::fs::remove(stale);
  std::vector<std::string> arguments(std::begin(BitcodeFlags), std::end(BitcodeFlags));
  append_range(arguments, std::array<std::string, 2>{"-o", bitcode});
  // Clang would know the results of these without their header.
  for (const NeededHeader &needed : NeededHeaders)
    arguments.push_back(("-fno-builtin-" + needed.function).str());
  append_range(arguments, std::array<std::string, 4>{"-MMD", "-MTunit", "-MF" + rule, "-isystem" + folder.str().str()});
  if (Error error = addReplacements(texts, arguments))
    return error;
  if (!wrapsAround(unit))
    arguments.emplace_back("-fsanitize=signed-integer-overflow");
  // Clang gives a function the hash of its type from version 17 on.
  if (clang.version >= 17)
    arguments.emplace_back("-fsanitize=function");
  if (unit.isCxx() && !is_contained(unit.flags, "-fno-rtti"))
    arguments.emplace_back("-fsanitize=vptr");
  Expected<Ending> ending = runOn(unit, std::move(arguments));
  if (!ending)
    return ending.takeError();
  Compilation result{.messages = std::move(ending->messages), .layouts = std::move(ending->output)};
  if (ending->succeeded) {
    auto written = MemoryBuffer::getFile(bitcode, false, false, /*IsVolatile=*/true);
    if (!written)
      return problem("'" + clang.path + "' has written no bitcode");
    result.bitcode = std::move(*written);
  }
  if (auto written = MemoryBuffer::getFile(rule))
    result.ownFiles = prerequisitesOf((*written)->getBuffer());
  erase_if(result.ownFiles, [&](StringRef path) { return path.starts_with(pathOf("")); });
  return result;
}

} // namespace tenon::seq::bitcode
