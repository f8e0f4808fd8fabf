//===- RepairProgramCommand.cpp - tenon repair, of C programs -------------===//

#include "Session.h"

#include "tenon/C/Repair/RepairReport.h"
#include "tenon/C/Repair/RepairedText.h"
#include "tenon/C/Repair/TestFiles.h"
#include "tenon/C/Sync/FixTrial.h"
#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::driver {

/// The numbers of the old lines that have one of these signs in the diff of one file. A new line counts for the next.
static std::vector<unsigned> linesWithSign(StringRef diff, StringRef signs) {
  std::vector<unsigned> numbers;
  unsigned number = 0;
  char previous = ' ';
  for (StringRef line : split(diff.substr(diff.find("\n@@ -")), '\n')) {
    if (line.empty() || (line.consume_front("@@ -") && !line.consumeInteger(10, number)))
      continue;
    char sign = line.front();
    if (signs.contains(sign) && (sign != '+' || previous == ' '))
      numbers.push_back(number);
    number += sign == ' ' || sign == '-';
    previous = sign;
  }
  return numbers;
}

/// Whether a diff changes a line that a later one has to find.
static bool spoilsDiff(StringRef earlier, StringRef later) {
  std::vector<unsigned> needed = linesWithSign(later, " -");
  return any_of(linesWithSign(earlier, "+-"), [&](unsigned line) { return is_contained(needed, line); });
}

/// As of other repairs: what there is to say, then the diff, which alone is the output that a file gets.
static Error writeFirstAsDiff(const Session &session, ArrayRef<MutationReport> reports) {
  const Options &options = session.options();
  for (const MutationReport &report : reports)
    writeFirstRepairWithoutDiff(report, session.outcome().textReportOptions(), outs());
  outs().flush();
  SetVector<StringRef> diffs;
  for (const MutationReport &report : reports)
    if (!report.repairs.empty())
      diffs.insert(report.repairs.front().diff);
  for (auto [i, earlier] : enumerate(diffs))
    for (StringRef later : drop_begin(diffs, i + 1))
      if (spoilsDiff(earlier, later))
        return problem("--diff: the goals have different repairs whose patches overlap; --component, --system and "
                       "--property choose one");
  // A file that was asked for is there, also where there is nothing to repair.
  bool isFine = all_of(reports, [](const MutationReport &r) { return r.verdict == Verdict::Holds; });
  if (diffs.empty() && !(isFine && options.output != "-"))
    return Error::success();
  return session.outcome().print([&](raw_ostream &os) { os << join(diffs, ""); });
}

static Error writeAll(const Session &session, ArrayRef<MutationReport> reports) {
  const Options &options = session.options();
  return session.outcome().print([&](raw_ostream &os) {
    if (options.json)
      return writeJson(reports, session.outcome().diagnostics(), session.seconds(), os);
    for (const MutationReport &report : reports)
      writeText(report, session.outcome().textReportOptions(), os);
  });
}

/// Each goal is repaired in the file as it was, so different repairs are not known to be right together.
static Error writeFirstAsSource(const Options &options, ArrayRef<MutationReport> reports, ExitCode code) {
  if (options.emitSource.empty())
    return Error::success();
  std::vector<std::string> texts;
  for (const MutationReport &report : reports)
    if (!report.repairs.empty())
      texts.push_back(report.repairs.front().source);
  if (const MutationReport &first = reports.front();
      first.files.size() > 1 && !texts.empty() &&
      first.repairs.front().diff !=
          diffOfFiles(FileChange{first.files.front().name, first.files.front().text, texts.front()}))
    return problem("--emit-source: the repair changes a header; --diff has the changes of several files");
  if (!all_equal(texts))
    return problem("--emit-source: the goals have different repairs; --component, --system and --property choose one");
  if (!texts.empty())
    return writeSource(options, options.emitSource, texts.front());
  return code == ExitCode::Success ? writeSource(options, options.emitSource, reports.front().files.front().text)
                                   : Error::success();
}

ExitCode writeMutations(const Session &session, ArrayRef<MutationReport> reports) {
  const Options &options = session.options();
  bool isOneDiff = options.diff && !options.json;
  ExitCode all = ExitCode::Success;
  for (const MutationReport &report : reports)
    all = worseOf(all, exitCodeOf(report));
  auto report = [&] { return isOneDiff ? writeFirstAsDiff(session, reports) : writeAll(session, reports); };
  return writeWithFiles(session, all, report, [&] { return writeFirstAsSource(options, reports, all); });
}

/// A name that no function has is a slip: then everything would be mutated.
static Error checkNames(const seq::Program &program, StringRef option, ArrayRef<std::string> functions) {
  for (const std::string &name : functions)
    if (!program.findFunction(name))
      return problem(option + ": there is no function '" + name + "'");
  return Error::success();
}

/// A new source stands for the first file, and a new header for the one of its name.
static Expected<std::string> findChangedFile(ArrayRef<seq::SourceFile> files, const std::string &tried) {
  if (isCFile(tried))
    return files.front().name;
  SetVector<StringRef> names;
  for (const seq::SourceFile &file : files)
    if (sys::path::filename(file.name) == sys::path::filename(tried))
      names.insert(file.name);
  if (names.empty())
    return problem("--try: '" + tried + "' is neither a source of C or C++ nor named like a header of the program");
  if (names.size() > 1)
    return problem("--try: '" + tried + "' could stand for '" + names[0] + "' or for '" + names[1] + "'");
  return names.front().str();
}

static seq::SyncRepairOptions syncOptionsOf(const Session &session, ArrayRef<std::string> testFiles) {
  const Options &options = session.options();
  return {.checkOptions = session.programOptions().threads,
          .maxAlternatives = std::max<size_t>(options.mutation.maxRepairs, 1),
          .maxEditsPerPatch = options.givenNames.contains("max-size") ? options.mutation.maxSize : 0,
          .protectedFunctions = options.mutation.mutations.unmutatedFunctions,
          .testFiles = testFiles,
          .allowsTrivialPatch = options.repair.allowTrivial,
          .allowsUnverifiedPatch = options.repair.allowsGuess,
          .hasTimeLimit = options.timeout > 0};
}

/// The new text is read in the place of its file, so that it gets the flags and the headers of that file.
static ExitCode tryFix(Session &session, seq::ProgramReader &faulty, ArrayRef<std::string> testFiles) {
  const Options &options = session.options();
  seq::FixTrialOptions trial{.checkOptions = session.programOptions(),
                             .files = options.arguments,
                             .testFiles = testFiles,
                             .allowsTrivialFix = options.repair.allowTrivial,
                             .allowsUnverifiedFix = options.repair.allowsGuess};
  if (Error error = findChangedFile(seq::sourceFilesOf(faulty), *options.tried).moveInto(trial.changedFile.name))
    return session.fail(std::move(error));
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = readInput(*options.tried);
  if (!buffer)
    return session.fail(problem("cannot read '" + *options.tried + "': " + buffer.getError().message()));
  trial.changedFile.text = (*buffer)->getBuffer();
  seq::ReaderOptions asCheck = faulty.options;
  asCheck.needsSyntaxTrees = options.isUnwindGiven;
  seq::ProgramReader fixed(seq::withFileOverlay(std::move(asCheck), trial.changedFile));
  if (session.load(fixed, options.arguments))
    return writeMutations(session, seq::tryFix(faulty, fixed, trial, session.budget()));
  if (session.limitOfLoad(fixed))
    return session.failToLoad(fixed);
  // The new text may be right, and meant for another file than the first.
  return session.fail(problem("these errors are in the program with the text of '" + *options.tried + "' in place of " +
                              (isCFile(*options.tried) ? "the first file, '" : "'") + trial.changedFile.name + "'"));
}

static ExitCode repairThreads(Session &session, seq::ProgramReader &reader, ArrayRef<std::string> testFiles) {
  const Options &options = session.options();
  for (const char *name : {"tests", "method", "level", "mutate", "explain", "localization", "replay"})
    if (options.givenNames.contains(name))
      return session.fail(
          problem(Twine("--") + name +
                  " is for repair by mutation; in a program with threads, the synchronization is repaired"));
  const seq::Program &program = reader.program();
  session.outcome().setCurrentQuestion(CheckKind::Repair, program.functions[program.entry].name, "", "synchronization");
  if (options.tried)
    return tryFix(session, reader, testFiles);
  MutationReport report =
      seq::repairSynchronization(program, reader.diagnostics().sourceManager(), reader.builtInFrontendIfChosen(),
                                 syncOptionsOf(session, testFiles), session.budget());
  if (!reader.builtInFrontendIfChosen())
    report.notes.insert(report.notes.begin(), reader.readerChoiceNote());
  return writeMutations(session, report);
}

/// Mutations need trees. The user is shown what the built-in reader objects to, if it could have read the files at all.
static ExitCode refuseMutations(const Session &session, const seq::ProgramReader &reader) {
  if (session.options().reader == seq::Reader::Auto && reader.hasTriedBuiltIn()) {
    seq::ReaderOptions reading = reader.options;
    reading.reader = seq::Reader::BuiltIn;
    seq::ProgramReader own(reading);
    session.load(own, session.options().arguments);
  }
  return session.fail(problem("a program without threads is repaired only if the built-in reader reads it"));
}

/// A repair is about the program as it has been read, so `check` may leave the repaired one unknown.
static void remarkOnDoubts(const Session &session, seq::ProgramReader &reader) {
  const seq::Program &program = reader.program();
  DiagnosticEngine remarks(reader.diagnostics().sourceManager());
  for (const seq::Doubt &doubt : program.doubts)
    if (doubt.warning != Warning::IgnoredConstruct)
      remarks.remark(doubt.warning, doubt.range, doubt.reason + ", so the repair may be about other code");
  if (program.firstWeakMemoryOrder.isValid() && program.startsThreads)
    remarks.remark(Warning::WeakMemoryOrder, program.firstWeakMemoryOrder,
                   "this memory order is checked as if it were `memory_order_seq_cst`, and so are all others");
  session.printRemarks(remarks);
}

ExitCode runRepairProgram(Session &session) {
  const Options &options = session.options();
  seq::ReadingOptions reading{options.definitions, options.unwind, options.checkBounds, options.checkUndefined,
                              options.headerFolders};
  // Programs that are written for judges read a file instead of the standard input without it.
  if (options.tests)
    reading.macros.try_emplace("ONLINE_JUDGE", "1");
  seq::ReaderOptions how = session.readerOptions();
  how.macros = reading.macros;
  seq::ProgramReader reader(how);
  if (!session.load(reader, options.arguments))
    return session.failToLoad(reader);
  if (!reader.builtInFrontendIfChosen() && !reader.program().hasThreads)
    return refuseMutations(session, reader);
  remarkOnDoubts(session, reader);
  how.reader = seq::Reader::BuiltIn;
  seq::ProgramReader referenceReader(how);
  if (options.reference && !session.load(referenceReader, *options.reference))
    return ExitCode::BadInput;
  CFrontend &reference = *referenceReader.builtInFrontendIfChosen();
  if (Error unknown = checkNames(reader.program(), "--mutate", options.mutation.mutations.nonReferenceFunctions))
    return session.fail(std::move(unknown));
  if (Error unknown = checkNames(reader.program(), "--no-mutate", options.mutation.mutations.unmutatedFunctions))
    return session.fail(std::move(unknown));
  std::vector<seq::SourceFile> files = seq::sourceFilesOf(reader);
  if (Error wrong = seq::findTestFiles(files, options.testFiles).moveInto(reading.testFiles))
    return session.fail(problem("--test-file: " + toString(std::move(wrong))));
  if (reader.program().hasThreads)
    return repairThreads(session, reader, reading.testFiles);
  CFrontend &frontend = *reader.builtInFrontendIfChosen();
  seq::Program &program = frontend.program();
  if (options.tried)
    return session.fail(
        problem("--try is for models and programs with threads; 'tenon check' checks a new version of this program"));
  if (options.repair.allowTrivial)
    return session.fail(problem("--allow-trivial is for models and programs with threads"));
  if (!options.repair.allowsGuess)
    return session.fail(problem("--no-guess is for components and programs with threads"));
  if (options.reference && reference.program().hasThreads)
    return session.fail(problem("--reference takes a program without threads"));
  seq::MutationRepairOptions search = options.mutation;
  search.write = [&](ArrayRef<seq::Mutation> mutations, const seq::ProgramRepair &repair) {
    return seq::writeRepair(program, mutations, repair, files, reading, session.budget());
  };
  session.outcome().setCurrentQuestion(CheckKind::Repair, program.functions[program.entry].name, "", "mutation");
  if (options.tests) {
    Expected<std::vector<seq::ProgramTest>> tests = seq::readTests(*options.tests);
    if (!tests)
      return session.fail(tests.takeError());
    if (!session.checkOutputs())
      return ExitCode::BadInput;
    seq::TestOptions testing{options.exactOutput, options.reference ? &reference : nullptr, options.engines.seed};
    Expected<seq::TestRepairResult> result =
        seq::repairByTests(frontend, *tests, testing, reading, search, session.budget());
    if (!result)
      return session.fail(result.takeError());
    return writeMutations(session, reportOf(program, *result, files, session.budget()));
  }
  seq::protectTestFiles(program, files, reading.testFiles);
  seq::MutationRepairResult result = seq::repairByMutation(program, search, session.budget());
  MutationReport report = reportOf(program, result, files, search, session.budget());
  return writeMutations(session, report);
}

} // namespace tenon::driver
