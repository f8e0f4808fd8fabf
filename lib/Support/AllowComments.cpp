//===- AllowComments.cpp - Comments that silence warnings -----------------===//
//
// Models, C, Graphviz and HOA have the same syntax for comments and strings, so one scanner serves them all.
//
//===----------------------------------------------------------------------===//

#include "tenon/Support/AllowComments.h"

#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static constexpr StringLiteral AllowMark = "tenon:", LineBreaks = "\r\n", WhiteSpace = " \t\r\n";

static std::vector<StringRef> commentsIn(StringRef text) {
  std::vector<StringRef> comments;
  while (!text.empty()) {
    size_t length = 1;
    if (text.starts_with("//") || text.starts_with("/*")) {
      length = text[1] == '/' ? text.find_first_of(LineBreaks) : std::min(text.find("*/", 2), text.size()) + 2;
      comments.push_back(text.take_front(length));
    } else if (text.starts_with("'\"") || text.starts_with("\\\"")) {
      length = 2;
    } else if (text.front() == '"') {
      while (length < text.size() && text[length] != '"' && !LineBreaks.contains(text[length]))
        length += text[length] == '\\' ? 2 : 1;
      ++length;
    }
    text = text.substr(length);
  }
  return comments;
}

/// Returns the start and end offsets of the text that an `allow` comment at offset `at` covers, or nullopt if it covers
/// the whole file. `code` is the text with its comments blanked out.
static std::optional<std::pair<size_t, size_t>> rangeCoveredByComment(size_t at, StringRef code) {
  auto lineBegin = [&](size_t offset) { return code.find_last_of(LineBreaks, offset) + 1; }; // npos + 1 wraps to 0.
  auto lineEnd = [&](size_t offset) { return code.find_first_of(LineBreaks, offset); };
  size_t first = code.find_first_not_of(WhiteSpace, lineBegin(at));
  if (first < lineEnd(at))
    return std::pair(lineBegin(at), lineEnd(at));
  if (first == StringRef::npos || first == code.find_first_not_of(WhiteSpace))
    return std::nullopt;
  size_t indentation = first - lineBegin(first);
  for (size_t end = lineEnd(first);;) {
    size_t next = code.find_first_not_of(WhiteSpace, end);
    if (next == StringRef::npos || next - lineBegin(next) <= indentation)
      return std::pair(at, end);
    end = lineEnd(next);
  }
}

std::vector<StringRef> AllowComments::namesIn(StringRef comment) {
  StringRef rest = comment.ltrim("/* \t");
  if (!rest.consume_front(AllowMark))
    return {};
  auto nextWord = [&] {
    StringRef word = rest.ltrim().take_while([](char c) { return isAlnum(c) || c == '-' || c == '_'; });
    rest = rest.ltrim().drop_front(word.size()).ltrim();
    return word;
  };
  auto warn = [&](StringRef where, const Twine &message) -> Diagnostic & {
    return diagnostics.warning(Warning::UnknownWarning,
                               SMRange(SMLoc::getFromPointer(where.begin()), SMLoc::getFromPointer(where.end())),
                               message);
  };
  if (StringRef verb = nextWord(); verb != "allow") {
    if (std::string meant = suggestion(verb, {"allow"}); !meant.empty())
      warn(verb, "'" + verb + "' silences nothing" + meant);
    return {};
  }
  std::vector<StringRef> names;
  for (bool needsName = true;; needsName = rest.consume_front(",")) {
    StringRef word = nextWord();
    if (is_contained(WarningNames, word))
      names.push_back(word);
    else if (!needsName) // The rest of the comment is free text.
      return names;
    else if (word.empty())
      warn(comment, "the name of a warning is missing here").note("write it as in `// tenon: allow lone-action`");
    else
      warn(word, "there is no warning named '" + word + "'" + suggestion(word, WarningNames))
          .note("each warning ends with its name in brackets");
  }
}

void AllowComments::read(StringRef text, bool isMain) {
  std::vector<StringRef> comments = commentsIn(text);
  std::string code = text.str();
  for (StringRef comment : comments)
    for (char &c : MutableArrayRef(&code[comment.begin() - text.begin()], comment.size()))
      if (!LineBreaks.contains(c))
        c = ' ';
  for (StringRef comment : comments)
    for (StringRef name : namesIn(comment)) {
      auto part = rangeCoveredByComment(comment.begin() - text.begin(), code);
      suppressions.push_back({name, part ? text.slice(part->first, part->second) : text, isMain && !part});
    }
}

AllowComments::AllowComments(const SourceMgr &sources) : diagnostics(sources) {
  StringSet<> files;
  for (unsigned id = 1; id <= sources.getNumBuffers(); ++id) {
    const MemoryBuffer &buffer = *sources.getMemoryBuffer(id);
    size_t mark = diagnostics.all().size();
    if (buffer.getBuffer().contains(AllowMark))
      read(buffer.getBuffer(), id == sources.getMainFileID());
    // Headers and automata can be read more than once, so drop the repeated diagnostics.
    if (!files.insert(buffer.getBufferIdentifier()).second)
      diagnostics.takeSince(mark);
  }
}

bool AllowComments::silences(const Diagnostic &diagnostic) const {
  const char *at = diagnostic.range.Start.getPointer();
  return any_of(suppressions, [&](const Suppression &one) {
    return one.name == diagnostic.name &&
           (one.coversAllFiles || (at >= one.coveredText.begin() && at <= one.coveredText.end()));
  });
}

} // namespace tenon
