//===- CompilationDatabase.cpp - compile_commands.json --------------------===//

#include "tenon/C/Project/CompilationDatabase.h"

#include "DefinedNames.h"

#include "tenon/C/Project/CompilerFlags.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/InputFormat.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::seq {

static constexpr StringLiteral DatabaseName = "compile_commands.json";
static constexpr StringLiteral SeveralCommandsWarning = "has the flags of the first of its commands, which differ";

static std::string joinedPath(StringRef folder, StringRef path) {
  SmallString<128> whole(sys::path::is_absolute(path) ? "" : folder);
  sys::path::append(whole, path);
  return std::string(whole);
}

/// Returns the leading words of a command: any launchers such as `ccache`, followed by the compiler.
static ArrayRef<std::string> launchersAndCompilerOf(ArrayRef<std::string> words) {
  return words.take_until([](StringRef word) { return word.find_first_of("-@$`") == 0 || isCFile(word); });
}

/// Returns true if the compiler treats even C files as C++, as `g++` does.
static bool treatsCAsCxx(ArrayRef<std::string> words) {
  ArrayRef<std::string> programs = launchersAndCompilerOf(words);
  return (!programs.empty() && sys::path::filename(programs.back()).contains("++")) ||
         is_contained(words, "--driver-mode=g++");
}

/// Returns true if a word of a compile command may hide further flags, because interpreting it takes a shell or another
/// file, as with `$CFLAGS`, `&&` or `@file`.
static bool hidesFlags(StringRef word) {
  bool setsEnvironment = !word.starts_with("-") && word.contains("PATH=");
  return isResponseFile(word) || word.starts_with("#") || is_contained({"&&", "||", ";"}, word) || setsEnvironment ||
         (word.find_first_of("$`") != StringRef::npos && !word.starts_with("-Wl,"));
}

/// Returns true if a program is GCC or Clang for the host, such as `x86_64-linux-gnu-g++-12`.
static bool isHostGccOrClang(StringRef path) {
  StringRef name = sys::path::filename(path).rtrim("0123456789.-");
  auto [target, driver] = name.contains('-') ? name.rsplit('-') : std::pair(StringRef(), name);
  return is_contained({"cc", "c++", "gcc", "g++", "clang", "clang++"}, driver) &&
         (target.empty() || tripleMatchesHost(target));
}

/// Returns the name of a command's compiler or target if it may be a cross-compilation, with other types and macros
/// than the host's.
static std::optional<std::string> crossCompilerOrTargetOf(ArrayRef<std::string> words) {
  if (ArrayRef<std::string> programs = launchersAndCompilerOf(words);
      !programs.empty() && !isHostGccOrClang(programs.back()))
    return sys::path::filename(programs.back()).str();
  for (auto [position, given] : enumerate(words)) {
    StringRef word = given;
    bool isValue = position > 0 && (words[position - 1] == "-target" || words[position - 1] == "-arch");
    if ((isValue || word.consume_front("--target=")) && !tripleMatchesHost(word))
      return word.str();
  }
  return std::nullopt;
}

/// Parses one entry of the database. `home` is the database's folder.
static Expected<TranslationUnit> unitOfEntry(const json::Value &entry, StringRef home) {
  std::string folder, file;
  std::optional<std::string> command;
  std::optional<std::vector<std::string>> arguments;
  json::Path::Root root("an entry");
  json::ObjectMapper members(entry, root);
  if (!members || !members.map("directory", folder) || !members.map("file", file) || !members.map("command", command) ||
      !members.map("arguments", arguments))
    return root.getError();
  if (!command && !arguments)
    return problem("the entry for '" + file + "' has neither `command` nor `arguments`");
  folder = joinedPath(home, folder);

  std::vector<std::string> words;
  if (Error error = splitCommand(arguments, command.value_or(""), folder).moveInto(words))
    return error;
  TranslationUnit unit{joinedPath(folder, file), extractSemanticFlags(to_vector_of<StringRef>(words), folder)};
  if (auto unread = find_if(words, hidesFlags); unread != words.end())
    unit.droppedFlags.push_back(*unread);
  if (std::optional<std::string> tool = crossCompilerOrTargetOf(words))
    unit.crossCompiler = *tool;
  else if (ArrayRef<std::string> programs = launchersAndCompilerOf(words); !programs.empty())
    unit.compiler = programs.back();
  if ((treatsCAsCxx(words) || file.ends_with(".C")) && !isCxxFile(file)) {
    std::ranges::replace(unit.flags, std::string("-xnone"), std::string("-xc++"));
    unit.flags.insert(unit.flags.begin(), "-xc++");
  }
  return unit;
}

/// Returns a file's text, or an empty string on an error. Unlike readInput(), this does not record the file as an input
/// that the check depends on.
static std::string readFileUntracked(StringRef path) {
  ErrorOr<std::unique_ptr<MemoryBuffer>> saved = MemoryBuffer::getFile(path);
  ErrorOr<DecodedText> decoded = saved ? decodedText((*saved)->getBuffer()) : saved.getError();
  return decoded ? std::move(decoded->text) : "";
}

/// Returns the C or C++ sources that a file includes, as in a unity build. Conditional directives are not evaluated.
static std::vector<std::string> sourcesIncludedBy(StringRef path, ArrayRef<std::string> flags) {
  SmallVector<StringRef> folders{sys::path::parent_path(path)};
  for (StringRef flag : flags)
    if (flag.consume_front("-I") || flag.consume_front("-iquote") || flag.consume_front("-isystem") ||
        flag.consume_front("-idirafter"))
      folders.push_back(flag);
  auto locate = [&](StringRef name) {
    const auto *home = find_if(folders, [&](StringRef folder) { return sys::fs::exists(joinedPath(folder, name)); });
    return joinedPath(home == folders.end() ? folders.front() : *home, name);
  };
  std::vector<std::string> sources;
  std::string text = readFileUntracked(path);
  for (StringRef line : split(text, '\n'))
    if ((line = line.ltrim()).consume_front("#") && (line = line.ltrim()).consume_front("include"))
      if (StringRef name = line.ltrim().substr(1); isCFile(name = name.take_front(name.find_first_of("\">"))))
        sources.push_back(locate(name));
  return sources;
}

void CompilationDatabase::findIncludedSources() {
  StringMap<const TranslationUnit *> owners;
  for (const TranslationUnit &unit : units)
    owners[realPathOf(unit.path)] = &unit;
  for (const TranslationUnit &unit : units) {
    std::vector<std::string> &own = sourcesOfUnit.emplace_back(std::vector{realPathOf(unit.path)});
    for (size_t next = 0; next < own.size(); ++next)
      for (const std::string &included : sourcesIncludedBy(next == 0 ? unit.path : own[next], unit.flags)) {
        std::string real = realPathOf(included);
        if (real.empty()) {
          missingFiles.push_back(included);
          continue;
        }
        const TranslationUnit &owner = *owners.try_emplace(real, &unit).first->second;
        if (owner.flags != unit.flags)
          flagWarningsByPath[real].emplace_back(SeveralCommandsWarning);
        // Do not attribute an included source to this unit if the source has its own compile command, as when a test
        // includes it. Other programs use that command.
        if (realPathOf(owner.path) != real && !is_contained(own, real))
          own.push_back(real);
      }
  }
}

Expected<CompilationDatabase> CompilationDatabase::load(StringRef given) {
  std::string path = sys::fs::is_directory(given) ? joinedPath(given, DatabaseName) : given.str();
  auto wrong = [&](const Twine &why) { return problem("cannot read '" + path + "': " + why); };
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = readInput(path);
  if (!buffer)
    return wrong(buffer.getError().message() + "; CMake writes a database with -DCMAKE_EXPORT_COMPILE_COMMANDS=ON");
  Expected<json::Value> parsed = json::parse((*buffer)->getBuffer());
  if (!parsed)
    return wrong(toString(parsed.takeError()));
  if (!parsed->getAsArray())
    return wrong("it is no array of commands");
  CompilationDatabase database;
  StringMap<size_t> known;
  for (const json::Value &entry : *parsed->getAsArray()) {
    Expected<TranslationUnit> unit = unitOfEntry(entry, sys::path::parent_path(path));
    if (!unit)
      return wrong(toString(unit.takeError()));
    if (!isCFile(unit->path))
      continue;
    std::string real = realPathOf(unit->path);
    if (real.empty()) {
      database.missingFiles.push_back(unit->path);
      continue;
    }
    unit->path =
        joinedPath(realPathOf(joinedPath(sys::path::parent_path(unit->path), ".")), sys::path::filename(unit->path));
    if (auto [first, isNew] = known.try_emplace(real, database.units.size()); isNew)
      database.units.push_back(std::move(*unit));
    else if (const TranslationUnit &other = database.units[first->second];
             other.flags != unit->flags || other.path != unit->path)
      database.flagWarningsByPath[real].emplace_back(SeveralCommandsWarning);
  }
  database.findIncludedSources();
  if (database.units.empty())
    return wrong("it lists no file of C or C++ that exists; has the project been moved?");
  return database;
}

std::string CompilationDatabase::findDatabaseFor(StringRef source) {
  for (StringRef folder = source; !(folder = sys::path::parent_path(folder)).empty();)
    for (const std::string &place : {folder.str(), joinedPath(folder, "build")})
      if (auto database = expectedToStdOptional(load(joinedPath(place, DatabaseName)));
          database && database->containsSource(source))
        return place;
  return "";
}

const TranslationUnit &CompilationDatabase::nearestUnitTo(StringRef path) const {
  std::string real = realPathOf(path);
  if (auto whole = find_if(sourcesOfUnit, [&](const auto &own) { return is_contained(own, real); });
      whole != sourcesOfUnit.end())
    return units[static_cast<size_t>(whole - sourcesOfUnit.begin())];
  auto nearness = [&](const TranslationUnit &unit) {
    return std::tuple(unit.isCxx() == isCxxFile(path), std::ranges::mismatch(unit.path, real).in1 - unit.path.begin());
  };
  return *std::ranges::max_element(units, {}, nearness);
}

TranslationUnit CompilationDatabase::unitFor(StringRef path) const {
  const TranslationUnit &nearest = nearestUnitTo(path);
  if (realPathOf(nearest.path) == realPathOf(path))
    return {path.str(), nearest.flags, nearest.droppedFlags, nearest.compiler, nearest.crossCompiler};
  if (containsSource(path))
    return nearest;
  TranslationUnit unit{path.str(), {}, nearest.droppedFlags, nearest.compiler, nearest.crossCompiler};
  copy_if(nearest.flags, std::back_inserter(unit.flags), [&](StringRef flag) {
    return nearest.isCxx() == isCxxFile(path) || (standardNamedBy(flag).empty() && !flag.starts_with("-x"));
  });
  StringSet<> known;
  for (const TranslationUnit &other : units)
    for (StringRef flag : other.flags)
      if (flag.starts_with("-I") && known.insert(flag).second)
        unit.flags.push_back(flag.str());
  return unit;
}

std::vector<std::string> CompilationDatabase::sourceFolders() const {
  std::vector<std::string> folders;
  StringSet<> known;
  for (const std::vector<std::string> &own : sourcesOfUnit)
    for (StringRef source : own)
      if (StringRef folder = sys::path::parent_path(source); known.insert(folder).second)
        folders.push_back(folder.str());
  return folders;
}

bool CompilationDatabase::containsSource(StringRef path) const {
  return any_of(sourcesOfUnit, [real = realPathOf(path)](const auto &own) { return is_contained(own, real); });
}

std::vector<TranslationUnit> CompilationDatabase::unitsDefining(StringRef name) {
  if (!unitsByDefinedName) {
    unitsByDefinedName.emplace();
    for (auto [position, own] : enumerate(sourcesOfUnit))
      for (const std::string &source : own)
        for (std::string text = readFileUntracked(source); StringRef defined : namesDefinedIn(text))
          if (std::vector<size_t> &known = (*unitsByDefinedName)[defined]; !is_contained(known, position))
            known.push_back(position);
  }
  std::vector<TranslationUnit> found;
  for (size_t position : unitsByDefinedName->lookup(name))
    found.push_back(units[position]);
  return found;
}

std::vector<TranslationUnit> CompilationDatabase::unitsWithSource(function_ref<bool(StringRef)> isWanted) const {
  std::vector<TranslationUnit> found;
  for (auto [unit, own] : zip(units, sourcesOfUnit))
    if (any_of(own, isWanted))
      found.push_back(unit);
  return found;
}

std::vector<TranslationUnit> CompilationDatabase::unitsMentioning(StringRef name) const {
  return unitsWithSource([&](StringRef source) {
    auto text = readInput(source);
    return text && (*text)->getBuffer().contains(name);
  });
}

static bool seemsToDefine(StringRef path, StringRef name) {
  auto text = readInput(path);
  return text && (*text)->getBuffer().contains(name) && is_contained(namesDefinedIn((*text)->getBuffer()), name);
}

std::vector<TranslationUnit> CompilationDatabase::unitsForHeaders(ArrayRef<std::string> headers, StringRef name) const {
  StringSet<> stems, known;
  for (StringRef header : headers)
    stems.insert(sys::path::stem(header));
  std::vector<TranslationUnit> found =
      unitsWithSource([&](StringRef source) { return stems.contains(sys::path::stem(source)); });
  // A single-header library has its definitions in the header, so also add the sources that mention the header. One of
  // them may enable the definitions with a macro.
  if (!name.empty())
    for (StringRef header : headers)
      if (known.insert(header).second && seemsToDefine(header, name))
        append_range(found, unitsMentioning(sys::path::filename(header)));
  return found;
}

} // namespace tenon::seq
