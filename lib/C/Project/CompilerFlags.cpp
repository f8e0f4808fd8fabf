//===- CompilerFlags.cpp - The flags of gcc and clang ---------------------===//

#include "tenon/C/Project/CompilerFlags.h"

#include "tenon/C/Clang/TranslationUnit.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::seq {

namespace {

struct FlagWithValue {
  enum class ValueKind : uint8_t { Dropped, Text, Path, Header };
  StringLiteral name;
  ValueKind valueKind = ValueKind::Dropped;
};

} // namespace

/// The flags that take a value, either attached or as the next word. The first prefix match wins, so `-include-pch`
/// must precede `-include`.
static constexpr FlagWithValue FlagsWithValues[] = {
    {"-D", FlagWithValue::ValueKind::Text},
    {"-U", FlagWithValue::ValueKind::Text},
    {"-x", FlagWithValue::ValueKind::Text},
    {"--std=", FlagWithValue::ValueKind::Text},
    {"-I", FlagWithValue::ValueKind::Path},
    {"-isystem", FlagWithValue::ValueKind::Path},
    {"-iquote", FlagWithValue::ValueKind::Path},
    {"-idirafter", FlagWithValue::ValueKind::Path},
    {"-include-pch"},
    {"-include", FlagWithValue::ValueKind::Header},
    {"-imacros", FlagWithValue::ValueKind::Header},
    {"--sysroot=", FlagWithValue::ValueKind::Path},
    {"-L"},
    {"-l"},
    {"-MF"},
    {"-MT"},
    {"-MQ"},
    {"-Xclang"},
    {"-Xlinker"},
    {"-Xassembler"},
    {"-mllvm"},
    {"-dumpbase-ext"},
    {"-dumpbase"},
    {"-dumpdir"},
    {"-aux-info"},
};

/// The `-f` features that change the meaning of a source. Each also has a `-fno-` form.
static constexpr StringLiteral SemanticFeatureFlags =
    "PIC PIE aligned-new builtin char8_t common elide-constructors exceptions exec-charset freestanding gnu89-inline "
    "hosted macro-prefix-map ms-extensions openmp pack-struct pic pie rtti short-enums short-wchar signed-char "
    "sized-deallocation "
    "strict-flex-arrays strict-overflow threadsafe-statics trivial-auto-var-init "
    "unsigned-char wrapv";

/// Prefixes of the `-f` and `-m` flags that affect only diagnostics, optimization, hardening, instrumentation or code
/// layout, or only permit more of the language. They do not change a run without undefined behavior.
static constexpr StringLiteral HarmlessFlagPrefixes =
    "64 accumulate addrsig align- ansi-escape asm asynchronous-unwind bracket-depth branch- caret cmodel color "
    "compare-debug concepts constexpr- coroutines coverage data-sections debug- delete-null-pointer deps- devirtualize "
    "diagnostics dump- elide-type eliminate- error-limit fat-lto function-sections gcse harden- ident indirect-branch "
    "inline input-charset=UTF-8 ipa- jump-tables lifetime-dse limit-debug loop- lto macro-backtrace max-errors merge- "
    "message-length module omit- opt-info optimize- outline pch- permissive plt prefetch profile- random-seed record- "
    "red-zone reorder- retpoline sanitize- schedule- semantic-interposition show- shstk split- stack-check stack-clash "
    "stack-usage standalone-debug strict-aliasing syntax-only template- test-coverage time- tls- track-macro "
    "trapping-math tree- tune= unit-at-a-time unroll- unwind-tables use-ld use-linker var-tracking vectorize verbose "
    "visibility zero-call-used";

/// The sanitizers whose findings Tenon's own checks already cover.
static constexpr StringLiteral CoveredSanitizers =
    "address alignment bool bounds enum float-cast-overflow fuzzer fuzzer-no-link integer-divide-by-zero leak memory "
    "null shift signed-integer-overflow thread undefined vla-bound vptr";

static const FlagWithValue *flagWithValue(StringRef word) {
  const auto *found = find_if(FlagsWithValues, [&](const FlagWithValue &flag) { return word.starts_with(flag.name); });
  return found == std::end(FlagsWithValues) ? nullptr : found;
}

static bool isSemanticFlag(StringRef word) {
  if (word.consume_front("-fno-") || word.consume_front("-f"))
    return is_contained(split(SemanticFeatureFlags, ' '), word.split('=').first) || word.starts_with("builtin-");
  if (is_contained({"-pthread", "-ansi", "-trigraphs", "-nostdinc", "-nostdinc++", "-m32", "-mx32", "-mms-bitfields"},
                   word) ||
      word.starts_with("-std=") || word.starts_with("-stdlib="))
    return true;
  // These `-m` flags control the predefined macros for instruction sets.
  return (word.consume_front("-mno-") || word.consume_front("-m")) &&
         any_of(std::array{"arch=", "cx16", "sse", "ssse", "avx", "bmi", "fma", "f16c", "aes", "pclmul", "popcnt",
                           "lzcnt"},
                [&](StringRef start) { return word.starts_with(start); });
}

bool isPassedToClang(StringRef flag) {
  return flagWithValue(flag) || isSemanticFlag(flag);
}

SmallVector<StringRef> macrosOfFlag(StringRef flag) {
  if (flag.starts_with("-O") && flag != "-Ofast")
    return {"__OPTIMIZE_", "__NO_INLINE__"};
  auto isCovered = [](StringRef name) { return is_contained(split(CoveredSanitizers, ' '), name); };
  if (flag.consume_front("-fsanitize=") && all_of(split(flag, ','), isCovered))
    return {"__SANITIZE_",      "address_sanitizer",  "memory_sanitizer",
            "thread_sanitizer", "behavior_sanitizer", "leak_sanitizer"};
  constexpr std::pair<StringLiteral, StringLiteral> Macros[] = {
      {"stack-protector", "__SSP_"}, {"cf-protection", "__CET__"}, {"math-errno", "__NO_MATH_ERRNO__"}};
  if (flag.consume_front("-fno-") || flag.consume_front("-f"))
    for (auto [feature, macro] : Macros)
      if (flag.starts_with(feature))
        return {macro};
  return {};
}

/// Returns true if these linker arguments redirect a symbol to another function.
static bool redirectsSymbol(StringRef words) {
  return words.contains("-wrap") || words.contains("-defsym");
}

/// Returns true if a flag that is not passed to Clang may still change the program's behavior.
static bool droppedFlagMayChangeBehavior(StringRef word) {
  if (word.starts_with("-O"))
    return word != "-O0";
  if (word.starts_with("-Wl,"))
    return redirectsSymbol(word);
  if (word.starts_with("-fno-sanitize") || word == "-fno-fast-math")
    return false;
  if (word.consume_front("-f") || word.consume_front("-m")) {
    word.consume_front("no-");
    return none_of(split(HarmlessFlagPrefixes, ' '), [&](StringRef start) { return word.starts_with(start); });
  }
  // GCC treats an unknown `--name` as `-fname`, so assume that any unlisted long flag matters.
  if (word.consume_front("--"))
    return none_of(std::array{"coverage", "debug", "driver-mode", "gcc-", "no-warnings", "output", "param", "pedantic",
                              "pipe", "save-temps", "serialize-diagnostics", "target", "verbose"},
                   [&](StringRef start) { return word.starts_with(start); });
  return any_of(std::array{"-i", "-A", "-undef", "-traditional", "-nostdlibinc", "-nobuiltininc"},
                [&](StringRef start) { return word.starts_with(start); });
}

size_t wordCountOfFirstFlag(ArrayRef<StringRef> words) {
  StringRef word = words.front();
  if (const FlagWithValue *flag = flagWithValue(word))
    return word == flag->name && words.size() > 1 ? 2 : 1;
  bool isOfFamily = word.size() >= 2 && word[0] == '-' && StringRef("OWMfgm").contains(word[1]);
  return isOfFamily || isSemanticFlag(word) ||
         is_contained({"-c", "-w", "-pipe", "-pedantic", "-pedantic-errors", "-static", "-rdynamic", "-no-pie"}, word);
}

/// Normalizes flags: replaces long names with short ones, and unwraps flags that are forwarded, as with `-Wp,`.
static SmallVector<StringRef> normalizeFlags(ArrayRef<StringRef> words) {
  // GCC also accepts abbreviations of these long flags. The first match wins, so `--include` must precede
  // `--include-directory`.
  constexpr std::pair<StringLiteral, StringLiteral> LongNames[] = {
      {"--define-macro", "-D"},      {"--undefine-macro", "-U"},  {"--include", "-include"},
      {"--include-directory", "-I"}, {"--imacros", "-imacros"},   {"--language", "-x"},
      {"--std", "--std="},           {"--sysroot", "--sysroot="}, {"--include-directory-after", "-idirafter"}};
  SmallVector<StringRef> usual, passedOn;
  bool isPassedOn = false;
  for (StringRef word : words) {
    auto [name, value] = word.split('=');
    const auto *known =
        find_if(LongNames, [name = name](const auto &one) { return name.size() > 2 && one.first.starts_with(name); });
    if (std::exchange(isPassedOn, word == "-Xpreprocessor" || word == "-Xclang"))
      passedOn.push_back(word);
    else if (word.consume_front("-Wp,"))
      word.split(passedOn, ',');
    else if (word == "-ftrapv") // Tenon reports overflow anyway, so `-ftrapv` only cancels `-fwrapv`.
      usual.push_back("-fno-wrapv");
    else if (known != std::end(LongNames) && !value.empty())
      usual.append({known->second, value});
    else if (word != "-Xpreprocessor" && word != "-Xclang")
      usual.push_back(known == std::end(LongNames) ? word : StringRef(known->second));
  }
  // Forwarded flags go last, since compilers apply them after their own `-D` and `-U`.
  if (!passedOn.empty())
    usual.append(normalizeFlags(passedOn));
  return usual;
}

std::vector<std::string> extractSemanticFlags(ArrayRef<StringRef> given, StringRef folder) {
  using Use = FlagWithValue::ValueKind;
  SmallVector<StringRef> usual = normalizeFlags(given);
  ArrayRef<StringRef> words = usual;
  std::vector<std::string> kept;
  for (size_t length = 0; !(words = words.drop_front(length)).empty();) {
    length =
        words.front() == "-o" ? std::min<size_t>(words.size(), 2) : std::max<size_t>(wordCountOfFirstFlag(words), 1);
    const FlagWithValue *flag = flagWithValue(words.front());
    // Reduce `-ffile-prefix-map` to its effect on `__FILE__`, since reports need the real paths in the debug
    // information.
    if (StringRef mapping = words.front(); mapping.consume_front("-ffile-prefix-map="))
      kept.push_back("-fmacro-prefix-map=" + mapping.str());
    else if (!flag && (isSemanticFlag(words.front()) || droppedFlagMayChangeBehavior(words.front())))
      kept.push_back(words.front().str());
    StringRef value = !flag ? "" : length == 2 ? words[1] : words.front().drop_front(flag->name.size());
    if (!value.empty() && flag->name == "-Xlinker" && redirectsSymbol(value))
      kept.push_back("-Wl," + value.str());
    if (value.empty() || flag->valueKind == Use::Dropped ||
        (flag->name == "-x" && !is_contained({"c", "c++", "none"}, value)))
      continue;
    // Prefix a relative path with a folder or a dot, so that it cannot combine with the flag's name into another flag.
    SmallString<128> path(sys::path::is_absolute(value) ? "" : folder.empty() ? "." : folder);
    sys::path::append(path, value);
    // If a forced header does not exist at that path, quote it so that it is looked up on the include path.
    bool isPath = flag->valueKind == Use::Path || (flag->valueKind == Use::Header && sys::fs::exists(path));
    StringRef quote = flag->valueKind == Use::Header && !isPath ? "\"" : "";
    kept.push_back((flag->name + quote + (isPath ? path.str() : value) + quote).str());
  }
  return kept;
}

bool isResponseFile(StringRef word) {
  return word.starts_with("@") || (word.starts_with("-Wp,") && word.contains(",@")) ||
         is_contained({"--config", "-specs", "--specs"}, word.split('=').first);
}

bool needsClang(StringRef flag) {
  // C89 has different scope rules, and no line comments.
  if (StringRef standard = standardNamedBy(flag); !standard.empty())
    return is_contained({"c89", "c90", "gnu89", "gnu90", "iso9899:1990", "iso9899:199409"}, standard);
  return isPassedToClang(flag) && flag != "-pthread" && flag != "-fno-wrapv" && flag.lower() != "-fpic" &&
         flag.lower() != "-fpie";
}

} // namespace tenon::seq
