//===- SourceEdit.cpp - Changes of a text, and their diff -----------------===//

#include "tenon/Repair/Edits/SourceEdit.h"

#include "tenon/Repair/Edits/Differences.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon {

std::string applyEdits(StringRef source, std::vector<SourceEdit> edits) {
  stable_sort(edits, [](const SourceEdit &a, const SourceEdit &b) { return a.offset < b.offset; });
  std::string result;
  size_t at = 0;
  for (const SourceEdit &edit : edits) {
    assert(edit.offset >= at && "edits overlap");
    result += source.slice(at, edit.offset);
    result += edit.text;
    at = edit.offset + edit.length;
  }
  return result + source.drop_front(at).str();
}

std::string withLineEndsOf(StringRef original, std::string text) {
  bool isUniform = original.contains('\n') && original.count('\n') == original.count("\r\n");
  if (!isUniform)
    return text;
  std::string result;
  for (char c : text) {
    if (c == '\n' && !StringRef(result).ends_with("\r"))
      result += '\r';
    result += c;
  }
  return result;
}

//===----------------------------------------------------------------------===//
// Differences
//===----------------------------------------------------------------------===//

namespace {

/// A line of a diff, which is unchanged, removed or added.
struct DiffLine {
  char marker; ///< The line's prefix in the diff: ' ', '-' or '+'.
  StringRef text;
};

} // namespace

/// Splits a text into lines, each including its line end.
static std::vector<StringRef> linesOf(StringRef text) {
  std::vector<StringRef> lines;
  while (!text.empty()) {
    size_t end = text.find('\n');
    size_t length = end == StringRef::npos ? text.size() : end + 1;
    lines.push_back(text.take_front(length));
    text = text.drop_front(length);
  }
  return lines;
}

static std::vector<DiffLine> compareLines(ArrayRef<StringRef> before, ArrayRef<StringRef> after) {
  std::vector<DiffLine> result;
  auto add = [&](char kind, ArrayRef<StringRef> lines) {
    for (StringRef line : lines)
      result.push_back({kind, line});
  };
  size_t done = 0;
  for (const DiffHunk &difference : diffHunksOf(before, after)) {
    add(' ', before.slice(done, difference.oldPosition - done));
    add('-', before.slice(difference.oldPosition, difference.removedCount));
    add('+', after.slice(difference.newPosition, difference.addedCount));
    done = difference.oldPosition + difference.removedCount;
  }
  add(' ', before.drop_front(done));
  return result;
}

std::vector<SourceEdit> lineEdits(StringRef before, StringRef after) {
  std::vector<SourceEdit> edits;
  size_t offset = 0;
  char previous = ' ';
  for (const DiffLine &line : compareLines(linesOf(before), linesOf(after))) {
    if (previous == ' ' && line.marker != ' ')
      edits.push_back({offset, 0, ""});
    if (line.marker == '-')
      edits.back().length += line.text.size();
    if (line.marker == '+')
      edits.back().text += line.text;
    else
      offset += line.text.size();
    previous = line.marker;
  }
  return edits;
}

static std::string hunkHeaderRange(size_t start, size_t count) {
  // In a hunk header, an empty range has the number of the line before it.
  std::string text = std::to_string(count == 0 ? start : start + 1);
  return count == 1 ? text : text + "," + std::to_string(count);
}

/// Quotes a file name as GNU diff does, if it has spaces or characters that are not printable ASCII.
static std::string quotedName(StringRef file) {
  std::string quoted;
  for (char c : file) {
    auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\')
      quoted += '\\';
    if (byte >= 32 && byte < 127)
      quoted += c;
    else
      quoted += {'\\', static_cast<char>('0' + (byte >> 6)), static_cast<char>('0' + (byte >> 3 & 7)),
                 static_cast<char>('0' + (byte & 7))};
  }
  return quoted == file && !file.contains(' ') ? quoted : '"' + quoted + '"';
}

std::string unifiedDiff(StringRef before, StringRef after, StringRef file) {
  if (before == after)
    return {};
  constexpr size_t ContextLineCount = 3;
  std::vector<StringRef> oldLines = linesOf(before), newLines = linesOf(after);
  std::vector<DiffLine> lines = compareLines(oldLines, newLines);
  std::string result = "--- " + quotedName(file) + "\n+++ " + quotedName(file) + "\n";
  size_t oldLine = 0, newLine = 0;
  for (size_t i = 0; i < lines.size();) {
    size_t change = i;
    while (change < lines.size() && lines[change].marker == ' ')
      ++change;
    if (change == lines.size())
      break;
    size_t start = std::max(i, change - std::min(change, ContextLineCount));
    oldLine += start - i;
    newLine += start - i;
    // Extend the hunk until enough unchanged lines follow for the next change to get its own hunk.
    size_t end = change, kept = 0;
    for (size_t at = change; at < lines.size() && kept <= 2 * ContextLineCount; ++at) {
      kept = lines[at].marker == ' ' ? kept + 1 : 0;
      if (kept == 0)
        end = at + 1;
    }
    end = std::min(end + ContextLineCount, lines.size());
    size_t oldCount = 0, newCount = 0;
    std::string body;
    for (size_t at = start; at < end; ++at) {
      oldCount += lines[at].marker != '+';
      newCount += lines[at].marker != '-';
      body += lines[at].marker;
      body += lines[at].text;
      if (!lines[at].text.ends_with("\n"))
        body += "\n\\ No newline at end of file\n";
    }
    result += "@@ -" + hunkHeaderRange(oldLine, oldCount) + " +" + hunkHeaderRange(newLine, newCount) + " @@\n" + body;
    oldLine += oldCount;
    newLine += newCount;
    i = end;
  }
  return result;
}

} // namespace tenon
