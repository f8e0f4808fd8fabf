//===- Installation.cpp - Which Clang there is, and what it defines -------===//

#include "ClangProcess.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Config/llvm-config.h"
#include "llvm/Support/Process.h"
#include "llvm/Support/Program.h"
#include "llvm/TargetParser/Host.h"
#include "llvm/TargetParser/Triple.h"

using namespace llvm;

namespace tenon::seq {

/// LLVM reads the bitcode of all earlier versions, but Clang says only since 14 which arguments need a value.
static constexpr unsigned OldestClang = 14, NewestClang = LLVM_VERSION_MAJOR;

/// Its version is 0 if the program does not answer as Clang does.
static ClangInstallation installationAt(const std::string &path) {
  ClangInstallation clang{path};
  Budget unlimited;
  std::optional<std::string> macros =
      expectedToStdOptional(bitcode::ClangProcess(clang, unlimited).ask({"-E", "-dM", "-xc", "-"}));
  StringRef version = macros ? StringRef(*macros).split("#define __clang_major__ ").second : "";
  (void)version.consumeInteger(10, clang.version);
  return clang;
}

static std::optional<std::string> chosenClang() {
  std::optional<std::string> chosen = sys::Process::GetEnv("TENON_CLANG");
  return chosen == "" ? std::nullopt : chosen;
}

/// The names of the programs to try, in their order.
static std::vector<std::string> namesOfClang() {
  if (std::optional<std::string> chosen = chosenClang())
    return {*chosen};
  std::vector<std::string> names{"clang"};
  for (unsigned version = NewestClang; version >= OldestClang; --version)
    names.push_back("clang-" + std::to_string(version));
  return names;
}

Expected<ClangInstallation> findClang() {
  std::string versions = std::to_string(OldestClang) + " to " + std::to_string(NewestClang);
  std::optional<ClangInstallation> unfit;
  for (const std::string &name : namesOfClang()) {
    ErrorOr<std::string> path = sys::findProgramByName(name);
    ClangInstallation found = path ? installationAt(*path) : ClangInstallation();
    if (found.version >= OldestClang && found.version <= NewestClang)
      return found;
    if (found.version && !unfit)
      unfit = found;
  }
  if (unfit)
    return problem("'" + unfit->path + "' is Clang " + Twine(unfit->version) + ", but this Tenon reads the output of " +
                   "Clang " + versions + "; install one of those, or name it in TENON_CLANG");
  if (std::optional<std::string> chosen = chosenClang())
    return problem("TENON_CLANG names '" + *chosen + "', which is no Clang that can be started");
  return problem("Clang is not installed; install a version from " + versions +
                 ", as with `apt install clang`, or name it in TENON_CLANG");
}

Expected<PreprocessedText> preprocessWithClang(const TranslationUnit &unit, StringRef text, const Budget &budget) {
  for (const std::string &name : namesOfClang())
    if (ErrorOr<std::string> path = sys::findProgramByName(name)) {
      ClangInstallation clang{*path};
      return bitcode::ClangProcess(clang, budget).preprocess(unit, text);
    }
  return problem("Clang is not installed");
}

bool isThisMachine(StringRef triple) {
  Triple target(Triple::normalize(triple)), own(sys::getProcessTriple());
  return target.getArch() == own.getArch() && target.getOS() == own.getOS() && !target.isX32();
}

} // namespace tenon::seq
