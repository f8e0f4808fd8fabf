//===- Options.h - The command line of tenon ------------------------------===//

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
#include <vector>

namespace tenon {
struct ProgramEntry;
} // namespace tenon

namespace tenon::driver {

class Session;

enum class Command {
  None,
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
enum class EmitFormat { Fsp, Aut, Dot, Hoa, Svg, Json, Promela };

/// The command line, parsed and checked.
struct Options {
  Command command = Command::None;
  ExitCode (*run)(Session &) = nullptr; ///< What carries the command out.
  std::vector<std::string> arguments;   ///< Files, then names, as the command takes them.
  std::set<std::string> givenNames;     ///< Those of the options on the command line, without dashes.
  std::vector<std::string> words;       ///< The whole command line.

  bool json = false, sarif = false, quiet = false, verbose = false, strict = false;
  std::string output = "-";
  double timeout = 0;                   ///< Seconds; 0: none.
  double maxMemory = 0;                 ///< GiB; 0: most of the machine's.
  uint64_t maxStates = 0;               ///< Of a component with data, as a transition system.
  std::optional<uint64_t> searchStates; ///< The same, if it was given. It also limits searches, or the graphs of view.
  unsigned jobs = 1;
  const Engine *method = nullptr; ///< Null: auto. It is a row of the table that the help lists.
  EngineOptions engines;
  bool ltsa = false;
  std::map<std::string, std::string> definitions;

  std::string system;
  bool each = false, certify = false, coverage = false;
  Meaning meaning;
  std::optional<Sizes> every;

  unsigned unwind = 5; ///< C: so often the body of a loop is entered at most.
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
  /// Repair: those that were given of the options that only mutations, C programs or components have, as they are
  /// typed.
  std::string forMutations, forPrograms, forComponents;
  bool hasPlace = false;   ///< Repair: --place was given.
  bool hasNoNames = false; ///< Repair: a name was given that is empty.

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
  std::vector<std::string> repeatedNames; ///< Of the options for logs that take one value, but were given several.
  std::string page, save; ///< Follow and drive: the files for the page and for a failing test, or empty.
  double replySeconds = 0;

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

/// The commands and options, as manuals and completions need them.
const ProgramEntry &programEntry();

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONS_H
