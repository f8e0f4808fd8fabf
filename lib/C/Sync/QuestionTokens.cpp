//===- QuestionTokens.cpp - Detecting fixes that change the specification -===//

#include "QuestionTokens.h"

#include "tenon/C/Read/RoughTokens.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/C/Threads/ThreadSurvey.h"
#include "tenon/Support/AllowComments.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::seq::sync {

static SMRange rangeOfText(StringRef text) {
  return {SMLoc::getFromPointer(text.begin()), SMLoc::getFromPointer(text.end())};
}

//===-- Constants ---------------------------------------------------------===//

static StringRef suffixOf(StringRef literal) {
  return literal.substr(literal.rtrim("uUlLzZ").size());
}

Replacement NamedConstant::incrementEdit() const {
  return {literal, std::to_string(value + 1) + suffixOf(literal).str()};
}

static void addIfInteger(StringRef name, StringRef literal, std::vector<NamedConstant> &constants) {
  if (uint64_t value = 0; !literal.drop_back(suffixOf(literal).size()).getAsInteger(0, value))
    constants.push_back({name, literal, value});
}

static void addMacroConstants(StringRef text, std::vector<NamedConstant> &constants) {
  for (StringRef line : split(text, '\n')) {
    if (line = line.ltrim(); !line.consume_front("#"))
      continue;
    std::vector<StringRef> tokens = roughTokensOf(line);
    if (tokens.size() == 3 && tokens[0] == "define")
      addIfInteger(tokens[1], tokens[2], constants);
    else if (tokens.size() == 5 && tokens[0] == "define" && tokens[2] == "(")
      addIfInteger(tokens[1], tokens[3], constants);
  }
}

static void addDeclaredConstants(StringRef text, std::vector<NamedConstant> &constants) {
  std::vector<StringRef> tokens = roughTokensOf(text);
  bool isConstant = false;
  for (size_t i = 0; i + 3 < tokens.size(); ++i) {
    if (is_contained({"const", "constexpr", "enum"}, tokens[i]))
      isConstant = true;
    else if (is_contained({";", ")", "}"}, tokens[i]))
      isConstant = false;
    else if (isConstant && tokens[i + 1] == "=" && is_contained({";", ",", "}"}, tokens[i + 3]))
      addIfInteger(tokens[i], tokens[i + 2], constants);
  }
}

std::vector<NamedConstant> namedConstantsIn(ArrayRef<SourceFile> files) {
  std::vector<NamedConstant> constants;
  for (const SourceFile &file : files) {
    addMacroConstants(file.text, constants);
    addDeclaredConstants(file.text, constants);
  }
  return constants;
}

/// Adds a change for each named constant whose value differs. A name may have several definitions, so a value counts as
/// changed only if no definition in the other version has it.
static void addChangedConstants(ArrayRef<SourceFile> old, ArrayRef<SourceFile> now,
                                std::vector<SpecificationChange> &changes) {
  std::vector<NamedConstant> before = namedConstantsIn(old), after = namedConstantsIn(now);
  auto isAmong = [](const NamedConstant &one, ArrayRef<NamedConstant> all) {
    return any_of(all, [&](const NamedConstant &other) { return other.name == one.name && other.value == one.value; });
  };
  for (const NamedConstant &fresh : after) {
    auto gone =
        find_if(before, [&](const NamedConstant &one) { return one.name == fresh.name && !isAmong(one, after); });
    if (gone != before.end() && !isAmong(fresh, before))
      changes.push_back({formatv("it changes the constant `{0}` from {1} to {2}", fresh.name, gone->value, fresh.value),
                         {{fresh.literal, gone->literal.str()}},
                         fresh.value > gone->value});
  }
}

//===-- Assertions and assumptions ----------------------------------------===//

/// Returns the text of each call of these functions, from the name to the closing parenthesis.
static std::vector<StringRef> callsOf(ArrayRef<StringRef> functions, ArrayRef<SourceFile> files) {
  std::vector<StringRef> calls;
  for (const SourceFile &file : files) {
    std::vector<StringRef> tokens = roughTokensOf(file.text);
    for (size_t i = 1; i + 1 < tokens.size(); ++i) {
      if (!is_contained(functions, tokens[i]) || tokens[i + 1] != "(" || tokens[i - 1] == "void")
        continue;
      size_t last = i + 1;
      for (int depth = 1; depth > 0 && last + 1 < tokens.size(); depth += (tokens[last] == "(") - (tokens[last] == ")"))
        ++last;
      calls.emplace_back(tokens[i].begin(), tokens[last].end() - tokens[i].begin());
    }
  }
  return calls;
}

/// Returns the calls of these functions that occur in `files` but not in `others`.
static std::vector<StringRef> callsOnlyIn(ArrayRef<SourceFile> files, ArrayRef<SourceFile> others,
                                          ArrayRef<StringRef> functions) {
  std::set<std::string> known;
  for (StringRef call : callsOf(functions, others))
    known.insert(tokenTextOf(rangeOfText(call)));
  std::vector<StringRef> calls = callsOf(functions, files);
  erase_if(calls, [&](StringRef call) { return known.contains(tokenTextOf(rangeOfText(call))); });
  return calls;
}

static constexpr std::array<StringRef, 3> AssertionFunctions{"assert", "__VERIFIER_assert", "__CPROVER_assert"};

StringRef findLostAssertion(ArrayRef<SourceFile> old, ArrayRef<SourceFile> now) {
  std::vector<StringRef> lost = callsOnlyIn(old, now, AssertionFunctions);
  return lost.size() <= callsOnlyIn(now, old, AssertionFunctions).size() ? "" : lost.front();
}

/// Adds the rewritten assertions. A correct fix may have to rewrite one, for example when its variable becomes atomic.
static void addChangedAssertions(ArrayRef<SourceFile> old, ArrayRef<SourceFile> now,
                                 std::vector<SpecificationChange> &changes) {
  std::vector<StringRef> added = callsOnlyIn(now, old, AssertionFunctions);
  for (StringRef before : callsOnlyIn(old, now, AssertionFunctions)) {
    std::vector<StringRef> tokens = roughTokensOf(before);
    auto countKept = [&](StringRef after) {
      std::vector<StringRef> others = roughTokensOf(after);
      return count_if(tokens, [&](StringRef token) { return is_contained(others, token); });
    };
    auto closest = std::ranges::max_element(added, {}, countKept);
    if (closest == added.end())
      return;
    changes.push_back({.description = "it changes `" + textOf(rangeOfText(before)) + "`",
                       .undoEdits = {{*closest, before.str()}},
                       .changesAssertion = true});
    added.erase(closest);
  }
}

static void addNewAssumptions(ArrayRef<SourceFile> old, ArrayRef<SourceFile> now,
                              std::vector<SpecificationChange> &changes) {
  for (StringRef call :
       callsOnlyIn(now, old, {"assume", "__VERIFIER_assume", "__CPROVER_assume", "assume_abort_if_not"}))
    changes.push_back(
        {"it adds the assumption `" + textOf(rangeOfText(call)) + "`", {{call.split('(').first, "(void)"}}});
}

/// Returns the lines that the user's compiler may treat differently than the check: conditional directives, and uses of
/// verifier constructs such as atomic sections.
static std::multiset<StringRef> compilerDependentLinesIn(ArrayRef<SourceFile> files) {
  std::multiset<StringRef> lines;
  for (const SourceFile &file : files)
    for (StringRef line : split(file.text, '\n')) {
      StringRef directive = line.ltrim().starts_with('#') ? line.ltrim("# \t") : "";
      if (directive.starts_with("if") || directive.starts_with("elif") || directive.contains("##") ||
          line.contains("__VERIFIER_atomic") || directive.contains("NDEBUG"))
        lines.insert(line.trim());
    }
  return lines;
}

static void addCompilerDependentLines(ArrayRef<SourceFile> old, ArrayRef<SourceFile> now,
                                      std::vector<SpecificationChange> &changes) {
  std::vector<StringRef> added;
  std::ranges::set_difference(compilerDependentLinesIn(now), compilerDependentLinesIn(old), std::back_inserter(added));
  if (!added.empty())
    changes.push_back({formatv("it adds `{0}`, which your compiler may read in another way", added.front())});
}

//===-- Marks -------------------------------------------------------------===//

namespace {

/// The `tenon: allow` comments for one warning, in one version of the program.
struct AllowCommentCoverage {
  AllowCommentCoverage(const SourceMgr &sources, const AllowComments &comments, StringRef name);

  bool coversWholeProgram = false;
  std::multiset<StringRef> coveredLines;
  /// The `tenon:` token of each comment. The key is the comment's line, plus the next non-blank line if the comment is
  /// alone on its own.
  std::multimap<StringRef, StringRef> markerTokenOfComment;
};

} // namespace

AllowCommentCoverage::AllowCommentCoverage(const SourceMgr &sources, const AllowComments &comments, StringRef name) {
  constexpr StringLiteral Word = "tenon:";
  auto covers = [&](SMRange range) { return comments.silences({Severity::Remark, range, "", {}, name}); };
  coversWholeProgram = covers({});
  for (const SourceFile &file : sourceFilesIn(sources))
    for (StringRef untrimmed : split(file.text, '\n')) {
      StringRef line = untrimmed.trim();
      bool isComment = line.starts_with("//") || line.starts_with("/*");
      if (!line.empty() && covers(rangeOfText(line)) && !roughTokensOf(line).empty())
        coveredLines.insert(line);
      if (!line.contains(Word) || !line.contains(name))
        continue;
      StringRef rest(line.end(), file.text.end() - line.end()), next = rest.ltrim().split('\n').first;
      markerTokenOfComment.emplace(isComment ? StringRef(line.begin(), next.end() - line.begin()) : line,
                                   line.substr(line.find(Word), Word.size()));
    }
}

/// Adds a change for each warning that `tenon: allow` comments now silence on new lines. It gets undo edits only if
/// comments were added, not if one merely moved or its line was edited.
static void addNewAllowComments(const SourceMgr &old, const SourceMgr &now, std::vector<SpecificationChange> &changes) {
  AllowComments oldComments(old), newComments(now);
  for (StringRef name : WarningNames) {
    if (none_of(sourceFilesIn(now), [&](const SourceFile &file) { return file.text.contains(name); }))
      continue;
    AllowCommentCoverage before(old, oldComments, name), after(now, newComments, name);
    if (before.coversWholeProgram || std::ranges::includes(before.coveredLines, after.coveredLines))
      continue;
    SpecificationChange &change = changes.emplace_back(("it allows `" + name + "` on other lines than before").str());
    for (auto [place, word] : after.markerTokenOfComment)
      if (after.markerTokenOfComment.size() > before.markerTokenOfComment.size() &&
          !before.markerTokenOfComment.contains(place))
        change.undoEdits.push_back({word, ""});
  }
}

std::vector<SpecificationChange> findSpecificationChanges(const SourceMgr &old, const SourceMgr &now) {
  std::vector<SourceFile> oldFiles = sourceFilesIn(old), newFiles = sourceFilesIn(now);
  std::vector<SpecificationChange> changes;
  addChangedConstants(oldFiles, newFiles, changes);
  addChangedAssertions(oldFiles, newFiles, changes);
  addNewAssumptions(oldFiles, newFiles, changes);
  addCompilerDependentLines(oldFiles, newFiles, changes);
  addNewAllowComments(old, now, changes);
  return changes;
}

} // namespace tenon::seq::sync
