//===- GivenEdits.cpp - The edits in a fix that the user supplies ---------===//

#include "tenon/Repair/Edits/GivenEdits.h"

#include "EditText.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Repair/Edits/Differences.h"

using namespace llvm;

namespace tenon {

using CodeWords = std::vector<StringRef>;

static CodeWords codeWordsOf(StringRef text) {
  CodeWords words;
  for (const TextToken &token : codeTokensOf(text))
    words.push_back(token.text);
  return words;
}

static size_t commonStartOf(ArrayRef<StringRef> one, ArrayRef<StringRef> other) {
  return std::ranges::mismatch(one, other).in1 - one.begin();
}

static size_t commonEndOf(ArrayRef<StringRef> one, ArrayRef<StringRef> other) {
  return std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first - one.rbegin();
}

/// Returns the source text of the tokens in [begin, end). For an empty range, returns an empty slice just before token
/// `begin`.
static StringRef textOfWords(ArrayRef<StringRef> words, size_t begin, size_t end, StringRef text) {
  if (begin == end)
    return begin < words.size() ? words[begin].take_front(0) : text.take_back(0);
  return between(words[begin].begin(), words[end - 1].end());
}

std::string codeOf(StringRef text) {
  return keyOf(text);
}

std::string quotedCode(StringRef text) {
  return quote(withoutSemicolon(text));
}

namespace {

/// The tokens of a text, grouped into lines. Lines without code are omitted.
struct CodeLines {
  explicit CodeLines(StringRef text) : words(codeWordsOf(text)) {
    for (auto [position, word] : enumerate(words)) {
      if (position == 0 || between(words[position - 1].end(), word.begin()).contains('\n')) {
        starts.push_back(position);
        keys.emplace_back();
      }
      keys.back() += cat(word, " ");
    }
    starts.push_back(words.size());
  }

  /// Returns the first two tokens of each of `count` lines, starting at line `first`. They are used to match a changed line with its old version.
  std::vector<StringRef> headsOf(size_t first, size_t count) const {
    constexpr size_t HeadWords = 2;
    std::vector<StringRef> heads;
    for (size_t line = first; line < first + count; ++line)
      heads.push_back(
          between(words[starts[line]].begin(), words[std::min(starts[line] + HeadWords, starts[line + 1]) - 1].end()));
    return heads;
  }

  CodeWords words;
  std::vector<size_t> starts; ///< The index of each line's first token, followed by the number of tokens.
  std::vector<std::string> keys;
};

} // namespace

/// Returns the hunks of a line diff. Within a hunk, an old and a new line that start with the same tokens become a hunk
/// of their own.
static std::vector<DiffHunk> differencesOfLines(const CodeLines &old, const CodeLines &now) {
  std::vector<DiffHunk> found;
  for (const DiffHunk &block :
       diffHunksOf(CodeWords(old.keys.begin(), old.keys.end()), CodeWords(now.keys.begin(), now.keys.end()))) {
    size_t oldLine = block.oldPosition, newLine = block.newPosition;
    auto add = [&](size_t removed, size_t added) {
      found.push_back({oldLine, removed, newLine, added});
      oldLine += removed;
      newLine += added;
    };
    for (const DiffHunk &unlike :
         diffHunksOf(old.headsOf(block.oldPosition, block.removed), now.headsOf(block.newPosition, block.added))) {
      while (oldLine < block.oldPosition + unlike.oldPosition)
        add(1, 1);
      add(unlike.removed, unlike.added);
    }
    while (oldLine < block.oldPosition + block.removed)
      add(1, 1);
  }
  return found;
}

std::vector<ChangedLines> changedLinesOf(StringRef before, StringRef after) {
  // The number of unchanged tokens shown on each side of a change. Further tokens are included until there is a space.
  constexpr size_t Context = 3;
  CodeLines old(before), now(after);
  std::vector<ChangedLines> changes;
  for (const DiffHunk &lines : differencesOfLines(old, now)) {
    size_t oldBegin = old.starts[lines.oldPosition], oldEnd = old.starts[lines.oldPosition + lines.removed];
    size_t newBegin = now.starts[lines.newPosition], newEnd = now.starts[lines.newPosition + lines.added];
    ArrayRef<StringRef> removed = ArrayRef(old.words).slice(oldBegin, oldEnd - oldBegin),
                        added = ArrayRef(now.words).slice(newBegin, newEnd - newBegin);
    if (removed == added)
      continue;
    size_t start = commonStartOf(removed, added), end = commonEndOf(removed.drop_front(start), added.drop_front(start));
    auto endsStatement = [](StringRef word) { return is_contained({";", "{", "}"}, word); };
    auto isShown = [&](size_t shown, size_t gap) {
      return shown < Context || removed[gap - 1].end() == removed[gap].begin();
    };
    for (size_t shown = 0; start > 0 && isShown(shown, start) && !endsStatement(removed[start - 1]); ++shown)
      --start;
    auto isWhole = [&](ArrayRef<StringRef> words) {
      return words.size() == start + end || endsStatement(words[words.size() - end - 1]);
    };
    for (size_t shown = 0; end > 0 && isShown(shown, removed.size() - end) && !(isWhole(removed) && isWhole(added));
         ++shown)
      --end;
    StringRef from = textOfWords(old.words, oldBegin + start, oldEnd - end, before),
              to = textOfWords(now.words, newBegin + start, newEnd - end, after);
    // If text is appended to a line, locate the change at the end of that line, not at the next token.
    if (from.empty() && start > 0 && !between(added[start - 1].end(), to.begin()).contains('\n'))
      from = removed[start - 1].take_back(0);
    changes.push_back({from, to,
                       from.empty() ? cat(quote(to), " is put in")
                       : to.empty() ? cat(quote(from), " is left out")
                                    : cat(quote(from), " becomes ", quote(to))});
  }
  return changes;
}

} // namespace tenon
