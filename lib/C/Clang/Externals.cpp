//===- Externals.cpp - Models of external functions -----------------------===//

#include "Externals.h"

#include "Linkage.h"

#include "tenon/C/Read/FloatingPoint.h"

using namespace llvm;

namespace tenon::seq::bitcode {

const LibraryExtension &clangOnlyLibrary() {
  static const LibraryExtension Extension(
      (SystemFunctionsSource + FileFunctionsSource + CxxFunctionsSource + ExceptionFunctionsSource +
       DebugModeFunctionsSource + CxxLockFunctionsSource + WaitFunctionsSource + EnvironmentFunctionsSource)
          .str(),
      (SystemVariablesSource + FileVariablesSource + CxxVariablesSource + ExceptionVariablesSource +
       DebugModeVariablesSource + WaitVariablesSource + EnvironmentVariablesSource)
          .str());
  return Extension;
}

namespace {

struct StreamFunction {
  StringLiteral name;
  size_t streamArgumentIndex;
  StringLiteral streamCheckFunction, streamlessEquivalent = "";
};

} // namespace

/// The library functions that take a `FILE *`. Their models omit that parameter, since only the standard streams are
/// supported.
static constexpr StreamFunction StreamFunctions[] = {
    {"fprintf", 0, "__use_output", "printf"},
    {"vfprintf", 0, "__use_output", "vprintf"},
    {"fputs", 1, "__use_output"},
    {"fputc", 1, "__use_output"},
    {"putc", 1, "__use_output"},
    {"fwrite", 3, "__use_output"},
    {"fscanf", 0, "__use_input", "scanf"},
    {"fgets", 2, "__use_input"},
    {"fgetc", 0, "__use_input"},
    {"getc", 0, "__use_input"},
    {"fflush", 0, "__use_any_streams"},
    {"setbuf", 0, "__use_stream"},
    {"setvbuf", 0, "__use_stream"},
};

/// Returns true if a name may be an internal helper of Tenon's library: it begins with two underscores, and is not one
/// of the listed system functions.
static bool isInternalLibraryName(StringRef symbol) {
  return symbol.consume_front("__") &&
         none_of(std::array{"assert_", "atomic_", "sync_", "builtin_", "cxa_", "ubsan_", "VERIFIER_", "ESBMC_",
                            "CPROVER_", "dynamic_cast", "errno_location", "once_proxy", "sigsetjmp", "sched_cpucount"},
                 [&](StringRef start) { return symbol.starts_with(start); });
}

ExternalFunctionModel modelOfExternal(StringRef symbol) {
  if (std::optional<ExternalFunctionModel> thrower = exceptionModelFor(symbol))
    return *thrower;
  if (StringRef wait = waitModelFor(symbol); !wait.empty())
    return {wait.str()};
  if (symbol.starts_with("_Z"))
    return {cxxModelFor(symbol).str()};
  // Strip the prefix of glibc's standard-specific variants, such as `__isoc99_scanf`.
  (void)(symbol.consume_front("__isoc99_") || symbol.consume_front("__isoc23_"));
  ExternalFunctionModel external;
  if (isInternalLibraryName(symbol))
    return external;
  if (const auto *found = find_if(StreamFunctions, [&](const StreamFunction &one) { return one.name == symbol; });
      found != std::end(StreamFunctions)) {
    external = {"", found->streamArgumentIndex, found->streamCheckFunction};
    symbol = found->streamlessEquivalent.empty() ? symbol : StringRef(found->streamlessEquivalent);
  }
  external.hasFormat = is_contained({"printf", "sprintf", "snprintf", "scanf", "sscanf"}, symbol);
  if (std::string adapted = ("__system_" + symbol).str(); LibraryLinker::hasFunction(adapted, clangOnlyLibrary()))
    external.function = adapted;
  else if (external.hasFormat || LibraryLinker::hasFunction(symbol, clangOnlyLibrary()))
    external.function = symbol;
  return external;
}

size_t formatArgumentIndex(StringRef function) {
  return function == "snprintf" ? 2 : function == "sprintf" || function == "sscanf" ? 1 : 0;
}

std::optional<bytecode::Code> assertOrAssumeCodeOf(StringRef name) {
  if (is_contained({"assume", "__CPROVER_assume", "__VERIFIER_assume"}, name))
    return bytecode::Code::Assume;
  if (is_contained({"assert", "__CPROVER_assert", "__VERIFIER_assert"}, name))
    return bytecode::Code::Assert;
  return std::nullopt;
}

bool isModelled(StringRef symbol) {
  auto isMath = [&](const MathFunction &known) {
    StringRef ending = symbol;
    return ending.consume_front(known.name) && is_contained({"", "f", "l"}, ending);
  };
  std::string name = demangledName(symbol);
  return symbol.starts_with("llvm.") || symbol.starts_with("__ubsan_expect_") ||
         !modelOfExternal(symbol).function.empty() || any_of(mathFunctions(), isMath) || assertOrAssumeCodeOf(name) ||
         typeOfInputFunction(name) || !debugModeModelFor(symbol, "").empty();
}

std::string describeUnmodelledCall(StringRef symbol) {
  std::string name = demangledName(symbol);
  if (StringRef(name).starts_with("std::__throw_"))
    return "the exception that `" + name + "` throws";
  return "the call of `" + name + "`, which has no body,";
}

} // namespace tenon::seq::bitcode
