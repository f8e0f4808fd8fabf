//===- ProgramReader.cpp - Choosing between Clang and the built-in reader -===//

#include "tenon/C/Project/ProgramReader.h"

#include "Doubts.h"
#include "FileChoice.h"
#include "OtherBranches.h"
#include "UncheckedConstructs.h"

#include "tenon/C/Project/CompilerFlags.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/InputFormat.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace tenon::seq {

ProgramReader::ProgramReader(ReaderOptions given)
    : options(std::move(given)), frontend(options.macros, options.includeFolders) {
  frontend.arguments = options.arguments;
  frontend.homeFolder = options.homeFolder;
}

/// Returns what rules out the built-in reader from the start, such as C++, if anything does.
std::optional<std::string> ProgramReader::reasonForClang(ArrayRef<std::string> files) const {
  if (any_of(files, isCxxFile))
    return "C++";
  if (!options.database.empty())
    return "a compilation database";
  if (auto flag = find_if(options.flags, needsClang); flag != options.flags.end())
    return "the flag " + *flag;
  return options.reader == Reader::Clang ? std::optional("--reader=clang") : std::nullopt;
}

/// Adds a `-std=` flag with the default language standard of the unit's compiler. If that compiler cannot be queried,
/// guesses the standard from the system's `cc` or `c++`.
void ProgramReader::addDefaultStandard(TranslationUnit &unit) {
  auto ask = [&](const std::string &compiler) {
    auto [entry, isNew] = defaultStandards.try_emplace({compiler, unit.isCxx()});
    return isNew ? entry->second = defaultStandardOf(compiler, unit.isCxx()) : entry->second;
  };
  std::string usual = unit.isCxx() ? "c++" : "cc";
  std::optional<std::string> standard = ask(unit.compiler.empty() ? usual : unit.compiler);
  bool isKnown = standard || unit.compiler.empty();
  standard = standard.or_else([&] { return ask(usual); });
  unit.flags.insert(unit.flags.begin(), "-std=" + standard.value_or(unit.isCxx() ? "gnu++17" : "gnu17"));
  unit.standardOrigin = isKnown ? TranslationUnit::StandardOrigin::Default : TranslationUnit::StandardOrigin::Guessed;
}

/// Adds the user's flags to a unit. Include folders go first and other flags last, so that they take precedence. A
/// standard for the other language (C or C++) is dropped.
TranslationUnit ProgramReader::addUserFlags(TranslationUnit unit) {
  std::vector<std::string> folders;
  for (const std::string &folder : options.includeFolders)
    append_range(folders, extractSemanticFlags({"-I", folder}, ""));
  auto namesFolder = [](StringRef flag) {
    return flag.starts_with("-isystem") || flag.starts_with("-iquote") || flag.starts_with("-idirafter");
  };
  copy_if(options.flags, std::back_inserter(folders), namesFolder);
  if (options.homeFolder)
    append_range(folders, extractSemanticFlags({"-iquote", *options.homeFolder}, ""));
  unit.flags.insert(unit.flags.begin(), folders.begin(), folders.end());
  // Assume `-fno-common` unless the database's flags override it. With `-fcommon`, each global variable without an
  // initializer would start a search of all files for a stronger definition.
  if (!options.database.empty())
    unit.flags.insert(unit.flags.begin(), "-fno-common");
  // The project's own assertions are checked too, even if its database is that of a release build.
  unit.flags.emplace_back(UndefineNdebugFlag);
  copy_if(options.flags, std::back_inserter(unit.flags), std::not_fn(namesFolder));
  bool isCxx = unit.isCxx();
  erase_if(unit.flags, [&](StringRef flag) { return !standardNamedBy(flag).empty() && flag.contains("++") != isCxx; });
  auto isDropped = [](StringRef flag) { return !isPassedToClang(flag) && flag != UndefineNdebugFlag; };
  copy_if(unit.flags, std::back_inserter(unit.droppedFlags), isDropped);
  erase_if(unit.flags, isDropped);
  if (unit.standard().empty())
    addDefaultStandard(unit);
  return unit;
}

const Program *ProgramReader::readBuiltIn(ArrayRef<std::string> files) {
  if (options.overlay)
    frontend.onHeaderLookup = [this](StringRef header) {
      if (std::optional<std::string> text = options.overlay(header); text && !StringRef(*text).contains('\0'))
        frontend.provideHeader(*text, header);
    };
  for (const std::string &file : files)
    if (std::optional<std::string> text = options.overlay ? options.overlay(file) : std::nullopt)
      frontend.parseText(*text, file);
    else
      frontend.parse(file);
  const Program *program = frontend.analyze(options.usesMathIntegers);
  hasSyntaxTrees = program;
  return program;
}

Program *ProgramReader::readByClang(const ClangInstallation &clang, ArrayRef<std::string> files, StringRef reason,
                                    const Budget &budget) {
  clangResult = std::make_unique<ClangResult>(frontend.sourceManager());
  readerNote = ("read by Clang " + Twine(clang.version) + (reason.empty() ? "" : ", since ") + reason).str();
  ClangRequest request{{}, options.macros, options.arguments, options.overlay, options.overlaidFiles};
  request.userNamedFiles = files;
  std::vector<TranslationUnit> units;
  request.onUnitLinked = [&](const TranslationUnit &unit) { units.push_back(unit); };
  std::optional<FileChoice> project;
  if (options.database.empty()) {
    for (const std::string &file : files)
      request.units.push_back(addUserFlags({file}));
  } else if (Expected<CompilationDatabase> database = CompilationDatabase::load(options.database)) {
    project.emplace(std::move(*database), [this](TranslationUnit unit) { return addUserFlags(std::move(unit)); });
    project->configureRequest(request);
  } else {
    clangResult->diagnostics.error(SMRange(), toString(database.takeError()));
    return nullptr;
  }
  clangResult->program = readWithClang(clang, request, frontend.sourceManager(), clangResult->diagnostics, budget);
  Program *program = clangResult->program.get();
  if (!program)
    return nullptr;
  for (const TranslationUnit &unit : units)
    addDoubtsOnFlags(unit, clang.version, frontend.sourceManager(), *program);
  if (project) {
    readerNote += project->describe();
    for (const std::string &doubt : project->uncertainFileWarnings)
      clangResult->diagnostics.remark(Warning::UncertainFile, program->functions[program->entry].range, doubt);
  }
  // If the built-in reader saw threads, mark Clang's version as having threads too, so that both readers give the same
  // list of goals.
  program->hasThreads |= any_of(frontend.files(), std::mem_fn(&ast::CFile::hasThreads));
  return program;
}

/// Returns the Clang that can read these files. Clang can substitute a file's text only if the file exists on disk.
static Expected<ClangInstallation> clangFor(ArrayRef<std::string> files) {
  for (const std::string &file : files)
    if (!sys::fs::exists(file))
      return problem("'" + file + "' has to be saved before Clang can read it");
  return findClang();
}

/// Returns the first macro that Clang defines differently from the built-in reader, in a way that can change which code
/// is read. Returns null if there is none.
Expected<const MacroName *> ProgramReader::findDivergentMacro(ArrayRef<std::string> files, const Budget &budget) {
  for (auto [file, directives] : zip(files, frontend.followedDirectives())) {
    if (!mayDependOnCompilerMacros(directives))
      continue;
    if (Expected<const MacroName *> macro = findBranchChangingMacro(addUserFlags({file}), directives, budget);
        !macro || *macro)
      return macro;
  }
  return nullptr;
}

/// Finds a call of `strdup` under a strict standard such as `-std=c11`. The headers then do not declare `strdup`, so a
/// compiler truncates its result to `int`. No other nonstandard function of the built-in library returns a pointer.
static std::optional<MacroName> findStrdupUnderStrictStandard(const Program &program, const TranslationUnit &unit) {
  if (unit.standard().empty() || unit.standard().starts_with("gnu"))
    return std::nullopt;
  for (const Expr &expr : program.exprs)
    if (expr.op == Op::Call && program.functions[expr.callee].isLibrary &&
        program.functions[expr.callee].name == "strdup")
      return MacroName{"__STRICT_ANSI__", expr.source.range};
  return std::nullopt;
}

/// Returns a doubt if a compiler would take other `#if` branches than the built-in reader did.
std::optional<Doubt> ProgramReader::findReaderMismatch(ArrayRef<std::string> files, const Budget &budget) {
  const MacroName *macro = nullptr;
  bool hasFailed = errorToBool(findDivergentMacro(files, budget).moveInto(macro));
  bool hasClang = hasFailed && !errorToBool(clangFor(files).takeError());
  // If Clang gave no answer, guess which macro differs. If Clang is not installed, suspect only reserved names, so that
  // not every `#ifdef DEBUG` makes the verdict unknown.
  if (hasFailed)
    macro = guessBranchChangingMacro(frontend.followedDirectives(), /*onlyReserved=*/!hasClang);
  std::optional<MacroName> strictness =
      findStrdupUnderStrictStandard(frontend.program(), {files.front(), options.flags});
  if (!macro && strictness)
    macro = &*strictness;
  // Clang may have failed because of a flag that changes the predefined macros, so also suspect any tested macro that
  // the built-in reader predefines.
  if (!macro && hasClang)
    macro = firstTestedPredefinedMacro(frontend.followedDirectives());
  if (!macro || frontend.program().isWarningAllowed(Warning::CompilerMacro, macro->range))
    return std::nullopt;
  std::string verb = hasFailed ? "may define" : "defines";
  return Doubt{Warning::CompilerMacro, macro->range,
               "a real compiler " + verb + " `" + macro->name + "`" +
                   (macro->origin == MacroName::Origin::Undefined ? "" : " in another way or not at all")};
}

/// Reads a program again with Clang after the built-in reader has accepted it, and keeps the built-in reader's
/// warnings. Returns null if Clang is missing or rejects the program.
Program *ProgramReader::rereadWithClang(ArrayRef<std::string> files, const Budget &budget) {
  std::optional<ClangInstallation> clang = expectedToStdOptional(clangFor(files));
  Program *program = clang ? readByClang(*clang, files, "", budget) : nullptr;
  if (!program)
    return nullptr;
  bool hasSameText = none_of(frontend.followedDirectives(), mayDependOnCompilerMacros);
  for (const Diagnostic &own : frontend.diagnosticEngine().all())
    if (own.severity == Severity::Warning && (hasSameText || own.name != warningName(Warning::WarningDirective)))
      clangResult->diagnostics.add(own);
  return program;
}

/// Returns true if the program reads input or calls `rand`, so that deciding it may take a symbolic proof.
static bool needsSymbolicProof(const Program &program) {
  return program.dependsOnInput() || any_of(program.inputs, [](const Input &one) { return one.maxValue.has_value(); });
}

/// Chooses between Clang's and the built-in reader's version of a program that the built-in reader has accepted. The
/// built-in version is kept if the options or a symbolic proof need it, or if Clang rejects the text, as when headers
/// or `main` are missing.
const Program *ProgramReader::choosePrimaryVersion(ArrayRef<std::string> files, const Budget &budget) {
  Program &own = frontend.program();
  bool mayHandOver = options.reader == Reader::Auto && !options.needsSyntaxTrees && !options.usesMathIntegers &&
                     own.functions[own.entry].name == "main";
  Program *other = mayHandOver ? rereadWithClang(files, budget) : nullptr;
  if (other && !needsSymbolicProof(own)) {
    other->otherReaderVersion = &own;
    other->trustsOtherReaderVersion = [this, files = files.vec()](Program::Evidence evidence) {
      auto findDoubt = evidence == Program::Evidence::Proof ? findUncheckedConstruct : findIgnoredConstruct;
      return !findDoubt(frontend) && !findReaderMismatch(files, Budget());
    };
    return other;
  }
  std::optional<Doubt> doubt =
      findReaderMismatch(files, budget).or_else([&] { return findUncheckedConstruct(frontend); });
  if (budget.exceeded() != Budget::Limit::None)
    return nullptr;
  if (other && doubt) {
    readerNote += ", since " + doubt->reason;
    return other;
  }
  // Fail with Clang's errors, since the built-in reader's verdict would be about a branch that no compiler takes.
  if (clangResult && doubt && doubt->warning == Warning::CompilerMacro) {
    diagnostics().remark(Warning::CompilerMacro, SMRange(), "Clang reads this program, since " + doubt->reason);
    return nullptr;
  }
  secondaryClangResult = std::move(clangResult);
  readerNote.clear();
  // Do not keep Clang's version as a second one if the program has an arbitrary string input, since Clang reads its
  // placeholder as an ordinary pointer.
  if (!is_contained(map_range(own.stmts, std::mem_fn(&Stmt::kind)), StmtKind::ArbitraryString))
    own.otherReaderVersion = other;
  if (doubt)
    own.doubts.push_back(*doubt);
  TranslationUnit unit;
  copy_if(options.flags, std::back_inserter(unit.droppedFlags), std::not_fn(isPassedToClang));
  addDoubtsOnFlags(unit, /*clang=*/0, frontend.sourceManager(), own);
  return &own;
}

static std::optional<std::pair<std::string, unsigned>> lineOf(const Diagnostic &diagnostic, const SourceMgr &sources) {
  unsigned buffer = diagnostic.range.isValid() ? sources.FindBufferContainingLoc(diagnostic.range.Start) : 0;
  if (!buffer)
    return std::nullopt;
  return std::pair(realPathOf(sources.getMemoryBuffer(buffer)->getBufferIdentifier()),
                   sources.FindLineNumber(diagnostic.range.Start, buffer));
}

/// Tries Clang after the built-in reader has reported errors, which may be real or may only show that reader's limits.
/// If Clang fails too, the built-in reader's errors are shown when Clang rejects the same line, names no line, or
/// misses `main`.
const Program *ProgramReader::retryWithClang(ArrayRef<std::string> files, const Budget &budget) {
  DiagnosticEngine &own = frontend.diagnosticEngine();
  std::vector<Diagnostic> errors = own.reported();
  erase_if(errors, [](const Diagnostic &one) { return one.severity != Severity::Error; });
  const Diagnostic &first = errors.front();
  // Do not retry for mismatched calls: Clang compiles some of them as intended where GCC does not, which would hide the
  // fault.
  bool hasOnlyWrongCalls = all_of(errors, [](const Diagnostic &one) { return one.cause == ErrorCause::WrongCall; });
  if (options.reader == Reader::BuiltIn || options.usesMathIntegers || first.cause == ErrorCause::NoEntry ||
      hasOnlyWrongCalls || !first.range.isValid())
    return nullptr;
  Expected<ClangInstallation> clang = clangFor(files);
  if (!clang) {
    if (options.overlay) {
      // In an editor, do not suggest installing Clang, since every typo would trigger that remark.
      consumeError(clang.takeError());
      return nullptr;
    }
    own.remark(Warning::MissingClang, errors.back().range,
               "if a compiler accepts this program, Tenon can read it with Clang")
        .note(toString(clang.takeError()));
    return nullptr;
  }
  if (const Program *program =
          readByClang(*clang, files, "the built-in reader refuses the program (" + first.message + ")", budget))
    return program;
  auto line = lineOf(first, own.sourceManager());
  if (any_of(clangResult->diagnostics.all(), [&](const Diagnostic &other) {
        bool agrees = !other.range.isValid() || lineOf(other, own.sourceManager()) == line;
        return other.cause == ErrorCause::NoEntry || (first.cause != ErrorCause::OutsideSubset && agrees);
      })) {
    clangResult.reset();
    readerNote.clear();
  }
  return nullptr;
}

const Program *ProgramReader::read(ArrayRef<std::string> files, const Budget &budget) {
  std::optional<std::string> reason = reasonForClang(files);
  if (!reason)
    return readBuiltIn(files) ? choosePrimaryVersion(files, budget) : retryWithClang(files, budget);
  DiagnosticEngine &own = frontend.diagnosticEngine();
  for (const std::string &file : files)
    if (std::error_code error =
            options.overlay && options.overlay(file) ? std::error_code() : readInput(file).getError())
      own.error(SMRange(), "cannot read '" + file + "': " + error.message());
  if (is_contained(options.flags, "-xc") && is_contained(options.flags, "-xc++"))
    own.error(SMRange(), "-x is for all files, so it can name only one language");
  if (options.reader == Reader::BuiltIn || options.usesMathIntegers)
    own.error(SMRange(), *reason + " needs Clang, and " +
                             (options.usesMathIntegers ? "--int=math" : "--reader=built-in") + " rules that out");
  if (own.hasErrors())
    return nullptr;
  Expected<ClangInstallation> clang = clangFor(files);
  if (clang)
    return readByClang(*clang, files, "", budget);
  own.error(SMRange(), *reason + " needs Clang, but " + toString(clang.takeError()));
  return nullptr;
}

} // namespace tenon::seq
