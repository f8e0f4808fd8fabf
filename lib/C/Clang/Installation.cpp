//===- Installation.cpp - Finding Clang and querying compilers ------------===//

#include "ClangProcess.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Config/llvm-config.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Process.h"
#include "llvm/Support/Program.h"
#include "llvm/TargetParser/Host.h"
#include "llvm/TargetParser/Triple.h"

using namespace llvm;

namespace tenon::seq {

/// The supported versions. LLVM reads any older bitcode, but Clang marks arguments as `noundef` only since version 14.
static constexpr unsigned OldestClang = 14, NewestClang = LLVM_VERSION_MAJOR;

/// Runs a compiler's preprocessor, and returns the leading number in the value of a predefined macro, or 0 if it is
/// undefined. Returns an error if the compiler does not run.
static Expected<unsigned> queryPredefinedMacro(const std::string &compiler, StringRef macro, bool isCxx) {
  Expected<ProgramOutput> output =
      runProgram({compiler, "-E", "-dM", "-nostdinc", isCxx ? "-xc++" : "-xc", "-"}, {.outputPipeCount = 2}, Budget());
  if (!output)
    return output.takeError();
  if (StringRef message = StringRef(output->outputOfDescriptor[2]).split('\n').first; output->exitCode != 0)
    return problem("'" + compiler + "' " + output->exitDescription + (message.empty() ? "" : ": ") + message);
  unsigned value = 0;
  (void)StringRef(output->outputOfDescriptor[1])
      .split(("#define " + macro + " ").str())
      .second.consumeInteger(10, value);
  return value;
}

static std::optional<std::string> clangFromEnvironment() {
  std::optional<std::string> chosen = sys::Process::GetEnv("TENON_CLANG");
  return chosen == "" ? std::nullopt : chosen;
}

static bool isSupported(const ClangInstallation &clang) {
  return clang.version >= OldestClang && clang.version <= NewestClang;
}

/// Finds the newest `clang-N` on the PATH. Its name gives the version, so it need not be run.
static ClangInstallation newestNumberedClang() {
  for (unsigned version = NewestClang; version >= OldestClang; --version)
    if (ErrorOr<std::string> path = sys::findProgramByName("clang-" + std::to_string(version)))
      return {*path, version};
  return {};
}

Expected<ClangInstallation> findClang() {
  ClangInstallation numbered = clangFromEnvironment() ? ClangInstallation() : newestNumberedClang();
  if (numbered.version == NewestClang)
    return numbered;
  ErrorOr<std::string> path = sys::findProgramByName(clangFromEnvironment().value_or("clang"));
  ClangInstallation plain{path ? *path : ""};
  std::string failure =
      path ? toString(queryPredefinedMacro(*path, "__clang_major__", false).moveInto(plain.version)) : "";
  if (isSupported(plain) && plain.version >= numbered.version)
    return plain;
  if (numbered.version)
    return numbered;
  if (!failure.empty())
    return problem(failure);
  std::string versions = std::to_string(OldestClang) + " to " + std::to_string(NewestClang);
  if (plain.version)
    return problem("'" + plain.path + "' is Clang " + Twine(plain.version) + ", but this Tenon reads the output of " +
                   "Clang " + versions + "; install one of those, or name it in TENON_CLANG");
  if (std::optional<std::string> chosen = clangFromEnvironment())
    return problem("TENON_CLANG names '" + *chosen + "', which is no Clang that can be started");
  return problem("Clang is not installed; install a version from " + versions +
                 ", as with `apt install clang`, or name it in TENON_CLANG");
}

Expected<PreprocessedText> preprocessWithClang(const TranslationUnit &unit, StringRef text, const Budget &budget) {
  Expected<ClangInstallation> clang = findClang();
  if (!clang)
    return clang.takeError();
  return bitcode::ClangProcess(*clang, budget).preprocess(unit, text);
}

static std::optional<std::string> findOnPath(StringRef program) {
  std::string path = sys::Process::GetEnv("PATH").value_or("");
  SmallVector<StringRef> folders(split(path, sys::EnvPathSeparator));
  erase_if(folders, [&](StringRef folder) {
    return !sys::path::is_absolute(folder) ||
           (sys::path::has_parent_path(program) && folder.rtrim('/') != sys::path::parent_path(program));
  });
  if (folders.empty())
    return std::nullopt;
  ErrorOr<std::string> found = sys::findProgramByName(sys::path::filename(program), folders);
  return found ? std::optional(*found) : std::nullopt;
}

std::optional<std::string> defaultStandardOf(StringRef compiler, bool isCxx) {
  using Edition = std::pair<unsigned, StringLiteral>;
  static constexpr Edition CStandards[] = {{199409, "89"},
                                           {199901, "99"},
                                           {201112, "11"},
                                           {201710, "17"},
                                           {202311, "23"}},
                           CxxStandards[] = {{199711, "98"}, {201103, "11"}, {201402, "14"}, {201703, "17"},
                                             {202002, "20"}, {202302, "23"}, {202603, "26"}};
  std::optional<std::string> path = findOnPath(compiler);
  if (!path)
    return std::nullopt;
  unsigned version =
      expectedToStdOptional(queryPredefinedMacro(*path, isCxx ? "__cplusplus" : "__STDC_VERSION__", isCxx)).value_or(0);
  if (version == 0)
    return std::nullopt;
  // Choose the first standard whose version number is not lower, since a draft has a lower number than its final
  // standard.
  for (auto [published, year] : isCxx ? ArrayRef(CxxStandards) : ArrayRef(CStandards))
    if (version <= published)
      return ((isCxx ? "gnu++" : "gnu") + year).str();
  return std::nullopt;
}

bool tripleMatchesHost(StringRef triple) {
  Triple target(Triple::normalize(triple)), own(sys::getProcessTriple());
  return target.getArch() == own.getArch() && target.getOS() == own.getOS() && !target.isX32();
}

} // namespace tenon::seq
