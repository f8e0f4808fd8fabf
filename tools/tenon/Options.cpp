//===- Options.cpp - The command line of tenon ----------------------------===//
//
// The parser stores the value of each option in one member of `Options`. This file derives the settings that depend on
// several options or on the machine.
//
//===----------------------------------------------------------------------===//

#include "Options.h"

#include "OptionChecks.h"
#include "OptionParser.h"
#include "OptionTable.h"

#include "tenon/Support/Characters.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace tenon::driver {

const EngineTable &methodTable() {
  static const std::shared_ptr<const EngineTable> table = standardEngines();
  return *table;
}

static void deriveJobs(Options &options) {
  // More threads than this, and than processors, are of no use, and the system may not give them.
  constexpr unsigned MaxJobs = 64;
  // A repair has thousands of edits to try, but few enough at a time that more jobs than these would wait.
  constexpr unsigned JobsOfRepair = 8;
  if (!options.isGiven("jobs") && options.command == Command::Repair)
    options.jobs = std::min(processorCount(), JobsOfRepair);
  else if (!options.isGiven("jobs") && (Command::Check | Command::Verify).contains(options.command))
    options.jobs = std::min(processorCount(), MaxJobs);
  size_t mostJobs = std::clamp<size_t>(systemLimits().reservationLimit() / tuning::MinReservableBytesPerJob, 1,
                                       std::max(MaxJobs, processorCount()));
  options.jobs = std::clamp<size_t>(options.jobs, 1, mostJobs);
}

/// The commands grade and test work on each file in a process of its own, and their limits apply to each process.
static void deriveLimitsOfFiles(Options &options) {
  if (!(Command::Grade | Command::Test).contains(options.command))
    return;
  options.secondsEach = std::exchange(options.timeout, 0);
  options.memoryEach = std::exchange(options.maxMemory, 0);
  if (options.command == Command::Test && !options.isGiven("max-memory"))
    options.memoryEach = std::min(options.memoryEach, defaultMaxMemory());
  if (!options.isGiven("jobs")) {
    double fitting = defaultMaxMemory(systemLimits().container) / options.memoryEach;
    options.jobs = static_cast<unsigned>(std::max(1.0, std::min<double>(fitting, processorCount())));
  }
}

static void deriveSearchSettings(Options &options) {
  if (options.isGiven("max-states"))
    options.searchStates = options.maxStates;
  options.isUnwindGiven = options.isGiven("unwind");
  options.engines.interface.learner = options.engines.assumeGuarantee.learning.learner;
  // An option about assumptions selects a rule that has one.
  if (options.command == Command::Verify && !options.isGiven("method") &&
      (options.isGiven("assume") || options.isGiven("assumption") || options.isGiven("emit-assumption")))
    options.method = methodTable().findMethod(ruleName(Rule::AsymLearn))->engine;
}

static void deriveRepairSettings(Options &options) {
  RepairSettings &repair = options.repair;
  repair.needsAssumption = !options.emitAssumption.empty();
  repair.showsAssumption = options.json || options.verbose || options.command != Command::Repair;
  repair.learner = options.engines.assumeGuarantee.learning.learner;
  if (options.isGiven("alternatives"))
    options.alternatives = repair.maxGuesses = repair.maxAlternatives;
  options.diff |= options.editIncludes;

  seq::MutationRepairOptions &mutation = options.mutation;
  if (options.tests && !options.isGiven("level"))
    mutation.mutations.level = 3;
  mutation.bound = options.unwind;
  mutation.checkBounds = options.checkBounds;
  mutation.checkUndefined = options.checkUndefined;
  if (options.liftsMaxSize)
    mutation.maxSize = 0;
  mutation.maxRepairs = options.stopsAtFirstRepair ? 1 : options.alternatives.value_or(0);
  for (const OptionRow &row : optionTable().rows)
    if (row.heading.title == MutationHeading.title && row.isGiven(options) && options.forMutations.empty())
      options.forMutations = nameWithDashes(row.name);
}

static void deriveLogSettings(Options &options) {
  options.follow.system = options.system;
  options.follow.certify = options.certify;
  options.follow.coverage = options.coverage;
  options.drive.seed = options.engines.seed;
  if (!options.save.empty())
    options.drive.testName = options.save;
}

/// In some commands, the names of definitions follow the file.
static void normalizeDefinitionNames(Options &options) {
  if (options.command == Command::Lts || options.command == Command::Animate ||
      (options.command == Command::Compare && options.arguments.size() == 3))
    for (size_t i = 1; i < options.arguments.size(); ++i)
      options.arguments[i] = canonicalName(options.arguments[i]);
}

/// After a C file, the words behind `--` are the arguments of its program. They stay files if all are sources or
/// folders.
static void readProgramArguments(ArrayRef<char *> words, Options &options) {
  ArrayRef<char *> rest = words.drop_until([](StringRef word) { return word == "--"; });
  rest = rest.drop_front(!rest.empty());
  auto isInputFile = [](StringRef word) {
    return isCFile(word) || word.ends_with(".fsp") || word.ends_with(".lts") || sys::fs::is_directory(word);
  };
  if (!is_contained({Command::Check, Command::Test, Command::Repair, Command::View}, options.command) ||
      rest.size() >= options.arguments.size() || all_of(rest, isInputFile) ||
      none_of(drop_end(options.arguments, rest.size()), isCFile))
    return;
  options.programArguments.assign(rest.begin(), rest.end());
  options.arguments.resize(options.arguments.size() - rest.size());
}

std::optional<Options> parseCommandLine(int argc, char **argv, int &exitCode) {
  ArrayRef<char *> words(argv, argc);
  std::expected<Options, ExitCode> options = parseCommandWords(words);
  exitCode = static_cast<int>(options.error_or(ExitCode::BadInput));
  if (!options)
    return std::nullopt;
  readProgramArguments(words, *options);
  normalizeDefinitionNames(*options);
  deriveJobs(*options);
  deriveLimitsOfFiles(*options);
  deriveSearchSettings(*options);
  deriveRepairSettings(*options);
  deriveLogSettings(*options);
  if (!checkArguments(*options))
    return std::nullopt;
  return std::move(*options);
}

} // namespace tenon::driver
