//===- Options.h - The command line of tenon ------------------------------===//
//
// `Options` is the result of parsing. OptionTable.cpp describes each option, and sets the default of its member.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TOOLS_TENON_OPTIONS_H
#define TENON_TOOLS_TENON_OPTIONS_H

#include "tenon/C/Project/ProgramReader.h"
#include "tenon/C/Repair/MutationRepair.h"
#include "tenon/Core/Formats/LabelNames.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Lts/Simulation.h"
#include "tenon/Services/Logs/Drive.h"
#include "tenon/Services/Workspace/Workspace.h"
#include "tenon/Support/ExitCode.h"
#include "tenon/Support/InputFormat.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tenon::driver {

class Session;

enum class Command {
  Check,
  Test,
  Verify,
  Interface,
  Repair,
  Synthesize,
  Lts,
  Compare,
  Fmt,
  Animate,
  View,
  Follow,
  Drive,
  Grade,
  Lsp,
  Guide,
  Help,
  Completion,
  Man
};

/// A set of commands, which is written as in `Command::Check | Command::Test`.
class CommandSet {
public:
  constexpr CommandSet() = default;
  constexpr CommandSet(Command command) : bits(1U << std::to_underlying(command)) {}
  static constexpr CommandSet all() { return CommandSet(~0U); }

  constexpr bool empty() const { return bits == 0; }
  constexpr bool contains(Command command) const { return (bits & CommandSet(command).bits) != 0; }
  constexpr CommandSet operator|(CommandSet other) const { return CommandSet(bits | other.bits); }
  constexpr CommandSet operator-(CommandSet other) const { return CommandSet(bits & ~other.bits); }

private:
  explicit constexpr CommandSet(unsigned mask) : bits(mask) {}

  unsigned bits = 0;
};

constexpr CommandSet operator|(Command a, CommandSet b) {
  return CommandSet(a) | b;
}

enum class EmitFormat { Fsp, Aut, Dot, Hoa, Svg, Json, Promela };

/// The command line, parsed and checked.
struct Options {
  Command command = Command::Help;
  ExitCode (*run)(Session &) = nullptr; ///< The function that implements the command.
  std::vector<std::string> arguments;   ///< Files, then names, as the command takes them.
  std::set<std::string> givenNames;     ///< The names of the options on the command line, without dashes.
  std::vector<std::string> words;       ///< The whole command line.

  bool json = false, sarif = false, quiet = false, verbose = false, strict = false;
  std::string output = "-";
  double timeout = 0;                   ///< Seconds; 0: none.
  double maxMemory = 0;                 ///< GiB; 0: most of the machine's.
  uint64_t maxStates = 0;               ///< Of a component with data, as a transition system.
  std::optional<uint64_t> searchStates; ///< The same, if it was given. It also limits searches, or the graphs of view.
  unsigned jobs = 1;
  const Engine *method = nullptr; ///< An engine of methodTable(), or null for auto.
  EngineOptions engines;
  bool ltsa = false;
  std::map<std::string, std::string> definitions;

  std::string system;
  bool each = false, certify = false, coverage = false;
  SemanticOptions meaning;
  std::optional<Sizes> every;

  unsigned unwind = 0; ///< C: the greatest number of iterations of a loop in bounded model checking.
  bool isUnwindGiven = false;
  bool isMath = false; ///< C: integers are mathematical.
  bool checkBounds = false, checkUndefined = true;
  unsigned maxThreads = 0, maxBlocks = 0;
  bool hasSpurious = true, stuckfree = false;
  std::vector<std::string> programArguments; ///< C: the words after `--`.
  std::vector<std::string> headerFolders;
  seq::Reader reader = seq::Reader::Auto;
  std::string database;                   ///< C: the argument of -p.
  std::vector<std::string> compilerFlags; ///< C: those that were given and change the meaning of a source.
  std::vector<std::string> droppedFlags;  ///< C: those that choose a feature which Tenon does not pass on.
  std::optional<std::string> tests;       ///< The folder.
  std::optional<std::string> reference;   ///< The file of a correct program.
  std::vector<std::string> testFiles;     ///< A repair leaves these files of the program alone.
  bool exactOutput = false;

  seq::MutationRepairOptions mutation;
  bool stopsAtFirstRepair = false, liftsMaxSize = false;
  std::string forMutations; ///< A given option that only repair by mutation has, such as `--level`, or empty.

  std::string property;
  std::string assumptionFile, emitAssumption, emitContracts;

  std::optional<EmitFormat> emit;
  LabelStyle labelStyle = LabelStyle::Plain;
  std::optional<Equivalence> minimize;
  bool stats = false;

  Equivalence relation = Equivalence::Trace;
  bool failures = false;                       ///< Compare: refusals count as well as traces.
  std::optional<SimulationOptions> simulation; ///< Compare: instead of an equivalence.
  bool inPlace = false, checkFormat = false;

  std::string component;
  std::vector<std::string> alphabet; ///< Lists of labels as they were typed, which only a model can expand.
  std::string given;                 ///< A file with an interface to check.

  std::optional<RepairMethod> repairMethod; ///< None: the goal's, or the best.

  RepairSettings repair;
  std::optional<unsigned> alternatives;
  bool diff = false, editIncludes = false;
  std::string emitSource;
  std::optional<std::string> tried; ///< The file of --try.

  unsigned hints = 1;
  bool csv = false, lenient = false, partialCredit = false, byStudent = false;
  std::string pages;
  double secondsEach = 0, memoryEach = 0; ///< Grade and test: the limits are those of each file, not of the run.

  std::string junit;                 ///< Test: the file for the XML, or empty.
  std::vector<std::string> excluded; ///< Test: patterns of paths.
  bool markdown = false;

  logs::FollowOptions follow;
  logs::DriveOptions drive;
  std::string page, save; ///< Follow and drive: the files for the page and for a failing test, or empty.
  double replySeconds = 0;

  bool isGiven(llvm::StringRef name) const { return givenNames.contains(name.str()); }
  /// Whether the engine divides a system into sides, and finds assumptions about them.
  static bool isRule(const Engine &engine) {
    return engine.input == Engine::Input::Source && !engine.name.empty() && engine.name != ContractsMethod;
  }
  bool usesRule() const { return method && isRule(*method); }
  /// Whether the report is a single document, which has the diagnostics too and is written however the run ends.
  bool writesDocument() const { return json || sarif; }
  bool uses(Rule rule) const { return method && method->name == ruleName(rule); }
  bool isMutation() const { return repairMethod == RepairMethod::Mutation; }
  /// Repair: of C programs, by mutation.
  bool isProgramRepair() const { return std::any_of(arguments.begin(), arguments.end(), isCFile); }
};

/// Parses the command line. Help, the version and errors are printed here; the exit code is then in `exitCode`.
std::optional<Options> parseCommandLine(int argc, char **argv, int &exitCode);

/// Returns the engines that `--method` can name. They live until the process ends.
const EngineTable &methodTable();

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONS_H
