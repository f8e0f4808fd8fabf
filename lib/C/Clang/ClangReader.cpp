//===- ClangReader.cpp - From files to linked modules ---------------------===//

#include "tenon/C/Clang/ClangReader.h"

#include "BitFieldRuns.h"
#include "ClangMessages.h"
#include "ClangProcess.h"
#include "Externals.h"
#include "ProgramTranslator.h"
#include "Redefinitions.h"
#include "SanitizerChecks.h"

#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/IR/DebugInfoMetadata.h"
#include "llvm/IR/LLVMContext.h"
#include "llvm/TargetParser/Triple.h"

#include <set>

using namespace llvm;

namespace tenon::seq {
namespace bitcode {

namespace {

class ModuleLoader {
public:
  ModuleLoader(const ClangInstallation &clang, const ClangRequest &request, SourceMap &sources,
               DiagnosticEngine &diagnostics, const Budget &budget, bool isRelease)
      : sources(sources), request(request), diagnostics(diagnostics), budget(budget),
        process(clang, budget, isRelease) {}

  /// Returns false after errors, or if the budget has ended.
  bool loadAll();

private:
  LLVMContext context; ///< Declared first, since it must outlive the modules.

public:
  SourceMap &sources;
  Linkage linkage;
  bool hasNdebug = false; ///< True if the user's build defines NDEBUG for some unit of the program.

private:
  /// A compiled unit from the database, which may or may not become part of the program.
  struct CompiledUnit {
    std::unique_ptr<Module> module;
    std::vector<std::string> nonSystemFiles = {};
    std::string messages = {};
    TranslationUnit unit = {};
    std::string redefinedSystemFunction =
        {}; ///< A system function that the program calls and this module defines, if any.
  };

  bool addSource(const std::string &path, std::map<std::string, std::string> &texts);
  Error overrideMacroDefinitions(const TranslationUnit &unit, std::map<std::string, std::string> &texts);
  std::optional<CompiledUnit> compileWithGivenStandard(const TranslationUnit &unit);
  std::optional<CompiledUnit> compile(const TranslationUnit &unit);
  bool link(CompiledUnit &compiled);
  std::optional<bool> findAndLinkDefinition(const GlobalValue &missing);
  bool checkNamedFiles();
  bool checkUnprototypedCalls();

  const ClangRequest &request;
  DiagnosticEngine &diagnostics;
  const Budget &budget;
  ClangProcess process;
  std::vector<std::string> linkedFiles;
  std::map<std::string, CompiledUnit> compiledUnitByPath; ///< Keyed by real path. A linked candidate's module is null.
};

} // namespace

/// Returns the text that Clang reads in place of this file, or null. Paths are compared after resolving links.
static std::string *replacementTextOf(const std::string &path, std::map<std::string, std::string> &texts) {
  auto found = find_if(texts, [&](const auto &entry) { return realPathOf(entry.first) == realPathOf(path); });
  return found == texts.end() ? nullptr : &found->second;
}

/// Adds a file to the source map. If Clang must read a text other than the file on disk, such as an editor's buffer,
/// adds that text to `texts`. Returns true if `texts` has grown.
bool ModuleLoader::addSource(const std::string &path, std::map<std::string, std::string> &texts) {
  std::optional<std::string> given = request.overlay ? request.overlay(path) : std::nullopt;
  ErrorOr<std::unique_ptr<MemoryBuffer>> saved = readInput(path);
  if (!given && !saved)
    return false;
  StringRef text = given ? *given : (*saved)->getBuffer();
  sources.add(path, text);
  // Clang also gets a decoded copy of a file with a byte order mark, since it cannot read UTF-16 and counts the mark in
  // its columns.
  bool isOther = (given && (!saved || *given != (*saved)->getBuffer())) || savedEncodingOf(path) != FileEncoding::Bytes;
  return isOther && !replacementTextOf(path, texts) && texts.try_emplace(path, text).second;
}

Error ModuleLoader::overrideMacroDefinitions(const TranslationUnit &unit, std::map<std::string, std::string> &texts) {
  while (!request.macros.empty()) {
    Expected<std::string> listing = process.listMacroDefinitions(unit, texts);
    if (!listing)
      return listing.takeError();
    std::optional<Redefinition> definition = findDefinitionToOverride(*listing, request.macros);
    if (!definition)
      break;
    if (request.overlay && request.overlay(definition->path) && addSource(definition->path, texts))
      continue; // List the definitions again, now with the overlay's text of that file.
    if (auto saved = readInput(definition->path); saved && !replacementTextOf(definition->path, texts))
      texts.try_emplace(definition->path, (*saved)->getBuffer());
    if (std::string *text = replacementTextOf(definition->path, texts); !text || !renameDefinition(*definition, *text))
      return problem("-D cannot override the definition of `" + definition->name + "` in '" + definition->path + "'");
  }
  return Error::success();
}

/// Compiles a unit with its own flags. The module is null if the source has errors. Returns nothing if Clang failed or
/// was stopped.
std::optional<ModuleLoader::CompiledUnit> ModuleLoader::compileWithGivenStandard(const TranslationUnit &given) {
  TranslationUnit unit = given;
  for (const auto &[name, value] : request.macros)
    unit.flags.push_back(("-D" + Twine(name) + "=" + value).str());
  std::map<std::string, std::string> texts;
  addSource(unit.path, texts);
  for (const std::string &path : request.overlaidFiles)
    addSource(path, texts);
  Compilation compilation;
  // Recompile as long as some included header turns out to need a replacement text. Only compiling reveals which
  // headers the unit includes.
  for (bool hasNewTexts = true; std::exchange(hasNewTexts, false);) {
    Error error = overrideMacroDefinitions(unit, texts);
    if (!error)
      error = process.compile(unit, texts).moveInto(compilation);
    if (error) {
      std::string message = toString(std::move(error));
      if (budget.exceeded() == Budget::Limit::None)
        diagnostics.error(SMRange(), message);
      return std::nullopt;
    }
    for (const std::string &path : compilation.nonSystemFiles)
      hasNewTexts |= addSource(path, texts);
  }
  CompiledUnit result{nullptr, std::move(compilation.nonSystemFiles), std::move(compilation.messages), given};
  if (!compilation.bitcode)
    return result;
  if (Error error =
          parseWithBitFieldRuns(*compilation.bitcode, compilation.recordLayoutDump, context).moveInto(result.module)) {
    diagnostics.error(SMRange(),
                      "cannot read what Clang has made of '" + unit.path + "': " + toString(std::move(error)));
    return std::nullopt;
  }
  result.module->setModuleIdentifier(unit.path);
  simplifySanitizerChecks(*result.module);
  return result;
}

/// Compiles a unit. If the user named no language standard and the default one gives errors, retries with C17 or C++17,
/// assuming that the real build uses an older standard.
std::optional<ModuleLoader::CompiledUnit> ModuleLoader::compile(const TranslationUnit &unit) {
  std::optional<CompiledUnit> usual = compileWithGivenStandard(unit);
  if (!usual || usual->module || unit.standardOrigin == TranslationUnit::StandardOrigin::Given)
    return usual;
  TranslationUnit older = unit;
  older.flags.front() = unit.isCxx() ? "-std=gnu++17" : "-std=gnu17";
  older.standardOrigin = TranslationUnit::StandardOrigin::Guessed;
  if (older.flags == unit.flags)
    return usual;
  std::optional<CompiledUnit> other = compileWithGivenStandard(older);
  auto errorsOf = [](const CompiledUnit &one) { return StringRef(one.messages).count("error: "); };
  return !other || errorsOf(*other) < errorsOf(*usual) ? std::move(other) : std::move(usual);
}

/// Returns true if the flags define NDEBUG, or the source does so before it includes assert.h.
static bool definesNdebug(const TranslationUnit &unit, const Module &module) {
  auto last =
      find_if(reverse(unit.flags), [](StringRef flag) { return flag.split('=').first.drop_front(2) == "NDEBUG"; });
  const NamedMDNode *libraries = module.getNamedMetadata("llvm.dependent-libraries");
  return (last != unit.flags.rend() && last->starts_with("-D")) ||
         (libraries && any_of(libraries->operands(), [](const MDNode *library) {
            return cast<MDString>(library->getOperand(0))->getString() == NdebugMarker;
          }));
}

bool ModuleLoader::link(CompiledUnit &compiled) {
  if (!compiled.module) {
    reportClangMessages(compiled.messages, sources, diagnostics);
    return false;
  }
  if (Triple target(compiled.module->getTargetTriple());
      !target.isOSLinux() || !target.isLittleEndian() || compiled.module->getDataLayout().getPointerSize() != 8) {
    diagnostics.error(SMRange(), "Clang compiles for " + target.str() + ", but Tenon knows only Linux with 64 bits");
    return false;
  }
  append_range(linkedFiles, compiled.nonSystemFiles);
  compiled.messages.clear();
  hasNdebug |= definesNdebug(compiled.unit, *compiled.module);
  if (request.onUnitLinked)
    request.onUnitLinked(compiled.unit);
  std::optional<Linkage::SymbolClash> clash = linkage.add(std::move(compiled.module));
  if (clash)
    diagnostics.error(SMRange(), "`" + demangledName(clash->first->getName()) + "` is defined twice, in '" +
                                     clash->first->getParent()->getModuleIdentifier() + "' and in '" +
                                     clash->second->getParent()->getModuleIdentifier() + "'");
  return !clash;
}

/// Returns true if another file may override this definition, because it is weak or tentative. Clang 14 marks a weak
/// constant as `weak_odr` without a comdat, whereas a template has a comdat. The type information of the standard
/// exceptions (`_ZT…`) looks like such a constant, and is excluded.
static bool isOverridableDefinition(const GlobalValue &value) {
  // An inline-only body needs a real definition if its address is taken.
  if (const auto *function = dyn_cast<llvm::Function>(&value); function && function->hasAvailableExternallyLinkage())
    return function->hasAddressTaken();
  return value.hasWeakAnyLinkage() || value.hasCommonLinkage() ||
         (value.hasWeakODRLinkage() && !value.hasComdat() && !value.getName().starts_with("_ZT"));
}

/// Finds the project file that defines a symbol and links it. Returns whether such a file exists, or nothing after
/// errors.
std::optional<bool> ModuleLoader::findAndLinkDefinition(const GlobalValue &missing) {
  CompiledUnit *definer = nullptr, *broken = nullptr;
  // For a weak symbol, try every file that mentions it. An overlooked definition of an undefined symbol gets reported,
  // but an overlooked override would silently leave the weak definition in use.
  bool isWeak = isOverridableDefinition(missing);
  std::vector<TranslationUnit> units = request.findUnitsDefining(identifierOf(missing.getName()), isWeak);
  size_t likely = isModelled(missing.getName()) && !isWeak ? 0 : units.size();
  // Also try the sources named like the included headers (`a.c` for `a.h`), since a macro may have generated the
  // symbol's name or definition.
  if (!isModelled(missing.getName()))
    append_range(
        units, request.findUnitsForHeaders(linkedFiles, likely == 0 || isWeak ? identifierOf(missing.getName()) : ""));
  // Also try all files that mention a variable, since a definition with constructor arguments looks like a prototype.
  if (!isModelled(missing.getName()) && likely == 0 && isa<GlobalVariable>(missing))
    append_range(units, request.findUnitsDefining(identifierOf(missing.getName()), /*allMentions=*/true));
  for (auto [position, unit] : enumerate(units)) {
    auto [entry, isNew] = compiledUnitByPath.try_emplace(realPathOf(unit.path));
    CompiledUnit &candidate = entry->second;
    if (isNew) {
      std::optional<CompiledUnit> compiled = compile(unit);
      if (!compiled)
        return std::nullopt;
      candidate = std::move(*compiled);
    }
    if (position < likely && request.onCandidateFile)
      request.onCandidateFile(unit.path);
    if (!broken && !candidate.module && !candidate.messages.empty() && position < likely &&
        (missing.isDeclaration() || isWeak))
      broken = &candidate;
    auto defines = [&](StringRef name) {
      GlobalValue *value = candidate.module ? candidate.module->getNamedValue(name) : nullptr;
      return value && !value->hasLocalLinkage() &&
             (name == "main" ? value->isStrongDefinitionForLinker()
                             : linkageStrengthOf(*value) > linkageStrengthOf(missing));
    };
    // A file with a `main` of its own belongs to another program.
    if (!defines(missing.getName()) || defines("main") || &candidate == definer)
      continue;
    // Do not link a file that defines a function which Tenon's library models. The file may be another test's mock, and
    // the user would have no way to exclude it.
    if (isModelled(missing.getName()) && missing.isDeclaration()) {
      candidate.redefinedSystemFunction = demangledName(missing.getName());
      continue;
    }
    if (definer && candidate.module->getNamedValue(missing.getName())->isStrongDefinitionForLinker()) {
      if (definer->module->getNamedValue(missing.getName())->isStrongDefinitionForLinker()) {
        diagnostics
            .error(SMRange(), "both '" + definer->module->getModuleIdentifier() + "' and '" + unit.path + "' define `" +
                                  demangledName(missing.getName()) + "`")
            .note("name the one that belongs to the program on the command line");
        return std::nullopt;
      }
      definer = nullptr;
    }
    definer = definer ? definer : &candidate;
  }
  // Report the errors of a candidate file that fails to compile. It may hold the real definition, while the candidate
  // that does compile may be a mock.
  if (broken) {
    link(*broken);
    if (definer)
      diagnostics
          .error(SMRange(), "'" + definer->module->getModuleIdentifier() + "' defines `" +
                                demangledName(missing.getName()) + "`, but so may the file with these errors")
          .note("name the one that belongs to the program on the command line");
    return std::nullopt;
  }
  if (!definer)
    return false;
  if (request.onFileAdded)
    request.onFileAdded(definer->module->getModuleIdentifier());
  return link(*definer) ? std::optional(true) : std::nullopt;
}

/// Checks that each file that the user named is really part of the program, and that one of them has its `main`. The
/// unit chosen for a named file may skip its `#include` or have another `main`, and the verdict would then be about a
/// different program.
bool ModuleLoader::checkNamedFiles() {
  auto isAmong = [](StringRef path, ArrayRef<std::string> files) {
    return any_of(files, [real = realPathOf(path)](StringRef file) { return realPathOf(file) == real; });
  };
  for (const std::string &file : request.userNamedFiles)
    if (!compiledUnitByPath.contains(realPathOf(file)) && !isAmong(file, linkedFiles))
      diagnostics
          .error(SMRange(), "'" + file + "' has no command, and the source that has an #include of it skips that")
          .note("without -p, Tenon takes the files and flags that you give");
  if (diagnostics.hasErrors())
    return false;
  const auto *start = dyn_cast_or_null<llvm::Function>(linkage.definitionOf("main"));
  if (!start) {
    diagnostics.error(ErrorCause::NoEntry, SMRange(), "there is no function to start with: `main` is missing");
    return false;
  }
  StringRef unit = start->getParent()->getModuleIdentifier();
  const DISubprogram *source = start->getSubprogram();
  if (!isAmong(unit, request.userNamedFiles) &&
      !(source && isAmong(pathOf(*source->getFile()), request.userNamedFiles)))
    diagnostics.error(SMRange(), "'" + unit + "' is compiled with a `main` that is in none of the named files")
        .note("name that file to check its program");
  return !diagnostics.hasErrors();
}

/// Reports functions with neither a prototype nor a body, which are probably typos. C assumes that they return `int`.
bool ModuleLoader::checkUnprototypedCalls() {
  for (GlobalValue *used : linkage.reachableSymbols()) {
    auto *function = dyn_cast<llvm::Function>(used);
    if (!function || !function->isDeclaration() || !function->isVarArg() || !function->arg_empty() ||
        !function->getReturnType()->isIntegerTy(32) || isModelled(function->getName()))
      continue;
    for (const User *user : function->users())
      if (const auto *call = dyn_cast<llvm::Instruction>(user))
        diagnostics.error(sources.phraseLocationOf(call->getDebugLoc()).fromColumnToEnd,
                          "the function `" + function->getName() + "` has no prototype, and no file defines it");
  }
  return !diagnostics.hasErrors();
}

bool ModuleLoader::loadAll() {
  // Add the first named file first, since reports treat the first source as the main one.
  std::map<std::string, std::string> unused;
  addSource(request.userNamedFiles.front(), unused);
  bool isGood = true;
  for (const TranslationUnit &unit : request.units) {
    std::optional<CompiledUnit> compiled = compile(unit);
    if (!compiled)
      return false;
    isGood &= link(*compiled);
    compiledUnitByPath.try_emplace(realPathOf(unit.path));
  }
  if (isGood && !checkNamedFiles())
    return false;
  linkage.add(makeStandardExceptionModule(context));
  std::set<std::pair<StringRef, int>> asked;
  for (bool hasGrown = isGood && request.findUnitsDefining; std::exchange(hasGrown, false);)
    for (GlobalValue *used : linkage.reachableSymbols()) {
      // Also look for a regular definition that overrides a weak or tentative one.
      if (!(used->isDeclaration() || isOverridableDefinition(*used)) || used->getName().starts_with("llvm.") ||
          !asked.emplace(used->getName(), linkageStrengthOf(*used)).second)
        continue;
      std::optional<bool> isFound = findAndLinkDefinition(*used);
      if (!isFound)
        return false;
      hasGrown |= *isFound;
    }
  for (const auto &[path, candidate] : compiledUnitByPath)
    if (candidate.module && !candidate.redefinedSystemFunction.empty() && request.onFileOmitted)
      request.onFileOmitted(path, candidate.redefinedSystemFunction);
  return isGood && checkUnprototypedCalls();
}

static std::unique_ptr<Program> translate(ModuleLoader &loader, const ClangRequest &request,
                                          const DiagnosticEngine &diagnostics) {
  if (!loader.loadAll())
    return nullptr;
  SourceMgr none;
  DiagnosticEngine libraryDiagnostics(none);
  std::unique_ptr<Program> program =
      ProgramTranslator(loader.linkage, loader.sources, diagnostics, libraryDiagnostics).run(request.arguments);
  if (libraryDiagnostics.hasErrors())
    libraryDiagnostics.print(errs());
  assert(!libraryDiagnostics.hasErrors() && "the texts of the library are within the subset");
  return program;
}

} // namespace bitcode

std::unique_ptr<Program> readWithClang(const ClangInstallation &clang, const ClangRequest &request, SourceMgr &sources,
                                       DiagnosticEngine &diagnostics, const Budget &budget) {
  bitcode::SourceMap files(sources);
  bitcode::ModuleLoader loader(clang, request, files, diagnostics, budget, /*isRelease=*/false);
  std::unique_ptr<Program> program = bitcode::translate(loader, request, diagnostics);
  if (!program || !loader.hasNdebug)
    return program;
  bitcode::ModuleLoader ofRelease(clang, request, files, diagnostics, budget, /*isRelease=*/true);
  program->ndebugVersion = bitcode::translate(ofRelease, request, diagnostics);
  return program->ndebugVersion ? std::move(program) : nullptr;
}

} // namespace tenon::seq
