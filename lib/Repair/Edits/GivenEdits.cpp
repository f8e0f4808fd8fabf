//===- GivenEdits.cpp - The edits in a fix that the user supplies ---------===//

#include "tenon/Repair/Edits/GivenEdits.h"

#include "EditText.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Repair/Edits/Differences.h"

using namespace llvm;

namespace tenon {

using TokenTexts = std::vector<StringRef>;

static TokenTexts tokenTextsOf(StringRef text) {
  TokenTexts words;
  for (const TextToken &token : codeTokensOf(text))
    words.push_back(token.text);
  return words;
}

static size_t commonPrefixLength(ArrayRef<StringRef> one, ArrayRef<StringRef> other) {
  return std::ranges::mismatch(one, other).in1 - one.begin();
}

static size_t commonSuffixLength(ArrayRef<StringRef> one, ArrayRef<StringRef> other) {
  return std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first - one.rbegin();
}

/// Returns the source text of the tokens in [begin, end). For an empty range, returns an empty slice just before token
/// `begin`.
static StringRef textOfTokens(ArrayRef<StringRef> words, size_t begin, size_t end, StringRef text) {
  if (begin == end)
    return begin < words.size() ? words[begin].take_front(0) : text.take_back(0);
  return textBetween(words[begin].begin(), words[end - 1].end());
}

std::string codeWithoutLayout(StringRef text) {
  return normalizedCodeOf(text);
}

std::string quotedCode(StringRef text) {
  return quote(withoutSemicolon(text));
}

namespace {

/// The tokens of a text, grouped into lines. Lines without code are omitted.
struct CodeLines {
  explicit CodeLines(StringRef text) : tokens(tokenTextsOf(text)) {
    for (auto [position, word] : enumerate(tokens)) {
      if (position == 0 || textBetween(tokens[position - 1].end(), word.begin()).contains('\n')) {
        firstTokenOfLine.push_back(position);
        normalizedLines.emplace_back();
      }
      normalizedLines.back() += cat(word, " ");
    }
    firstTokenOfLine.push_back(tokens.size());
  }

  /// Returns the first two tokens of each of `count` lines, starting at line `first`. They are used to match a changed
  /// line with its old version.
  std::vector<StringRef> leadingTokensOfLines(size_t first, size_t count) const {
    constexpr size_t LeadingTokenCount = 2;
    std::vector<StringRef> heads;
    for (size_t line = first; line < first + count; ++line)
      heads.push_back(textBetween(
          tokens[firstTokenOfLine[line]].begin(),
          tokens[std::min(firstTokenOfLine[line] + LeadingTokenCount, firstTokenOfLine[line + 1]) - 1].end()));
    return heads;
  }

  TokenTexts tokens;
  std::vector<size_t> firstTokenOfLine; ///< The index of each line's first token, followed by the number of tokens.
  std::vector<std::string> normalizedLines;
};

} // namespace

/// Returns the hunks of a line diff. Within a hunk, an old and a new line that start with the same tokens become a hunk
/// of their own.
static std::vector<DiffHunk> differencesOfLines(const CodeLines &old, const CodeLines &now) {
  std::vector<DiffHunk> found;
  for (const DiffHunk &block : diffHunksOf(TokenTexts(old.normalizedLines.begin(), old.normalizedLines.end()),
                                           TokenTexts(now.normalizedLines.begin(), now.normalizedLines.end()))) {
    size_t oldLine = block.oldPosition, newLine = block.newPosition;
    auto add = [&](size_t removed, size_t added) {
      found.push_back({oldLine, removed, newLine, added});
      oldLine += removed;
      newLine += added;
    };
    for (const DiffHunk &unlike : diffHunksOf(old.leadingTokensOfLines(block.oldPosition, block.removedCount),
                                              now.leadingTokensOfLines(block.newPosition, block.addedCount))) {
      while (oldLine < block.oldPosition + unlike.oldPosition)
        add(1, 1);
      add(unlike.removedCount, unlike.addedCount);
    }
    while (oldLine < block.oldPosition + block.removedCount)
      add(1, 1);
  }
  return found;
}

std::vector<ChangedLines> changedLinesOf(StringRef before, StringRef after) {
  // The number of unchanged tokens shown on each side of a change. Further tokens are included until there is a space.
  constexpr size_t ContextTokenCount = 3;
  CodeLines old(before), now(after);
  std::vector<ChangedLines> changes;
  for (const DiffHunk &lines : differencesOfLines(old, now)) {
    size_t oldBegin = old.firstTokenOfLine[lines.oldPosition],
           oldEnd = old.firstTokenOfLine[lines.oldPosition + lines.removedCount];
    size_t newBegin = now.firstTokenOfLine[lines.newPosition],
           newEnd = now.firstTokenOfLine[lines.newPosition + lines.addedCount];
    ArrayRef<StringRef> removed = ArrayRef(old.tokens).slice(oldBegin, oldEnd - oldBegin),
                        added = ArrayRef(now.tokens).slice(newBegin, newEnd - newBegin);
    if (removed == added)
      continue;
    size_t start = commonPrefixLength(removed, added),
           end = commonSuffixLength(removed.drop_front(start), added.drop_front(start));
    auto endsStatement = [](StringRef word) { return is_contained({";", "{", "}"}, word); };
    auto isShown = [&](size_t shown, size_t gap) {
      return shown < ContextTokenCount || removed[gap - 1].end() == removed[gap].begin();
    };
    for (size_t shown = 0; start > 0 && isShown(shown, start) && !endsStatement(removed[start - 1]); ++shown)
      --start;
    auto isWhole = [&](ArrayRef<StringRef> words) {
      return words.size() == start + end || endsStatement(words[words.size() - end - 1]);
    };
    for (size_t shown = 0; end > 0 && isShown(shown, removed.size() - end) && !(isWhole(removed) && isWhole(added));
         ++shown)
      --end;
    StringRef from = textOfTokens(old.tokens, oldBegin + start, oldEnd - end, before),
              to = textOfTokens(now.tokens, newBegin + start, newEnd - end, after);
    // If text is appended to a line, locate the change at the end of that line, not at the next token.
    if (from.empty() && start > 0 && !textBetween(added[start - 1].end(), to.begin()).contains('\n'))
      from = removed[start - 1].take_back(0);
    changes.push_back({from, to,
                       from.empty() ? cat(quote(to), " is put in")
                       : to.empty() ? cat(quote(from), " is left out")
                                    : cat(quote(from), " becomes ", quote(to))});
  }
  return changes;
}

} // namespace tenon
