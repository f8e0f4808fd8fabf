//===- GivenEdits.cpp - The edits that a person has made ------------------===//

#include "tenon/Repair/Edits/GivenEdits.h"

#include "EditText.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Repair/Edits/Differences.h"

#include <map>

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

/// The text from the word `begin` to before `end`. If these are the same, it is empty and stands in front of that word.
static StringRef textOfWords(ArrayRef<StringRef> words, size_t begin, size_t end, StringRef text) {
  if (begin == end)
    return begin < words.size() ? words[begin].take_front(0) : text.take_back(0);
  return between(words[begin].begin(), words[end - 1].end());
}

/// Returns the position behind the bracket that closes the one at `open`.
static size_t behindBrackets(ArrayRef<StringRef> words, size_t open) {
  int depth = 0;
  do {
    depth += int(is_contained({"(", "[", "{"}, words[open])) - int(is_contained({")", "]", "}"}, words[open]));
  } while (++open < words.size() && depth > 0);
  return open;
}

std::string codeOf(StringRef text) {
  return keyOf(text);
}

std::string quotedCode(StringRef text) {
  return quote(withoutSemicolon(text));
}

//===----------------------------------------------------------------------===//
// Lines
//===----------------------------------------------------------------------===//

namespace {

/// The lines of a text that have code.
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

  CodeWords words;
  std::vector<size_t> starts; ///< The first word of each line, and the end of the last one.
  std::vector<std::string> keys;
};

} // namespace

std::vector<ChangedLines> changedLinesOf(StringRef before, StringRef after) {
  constexpr size_t Context = 3; // So many words that stay are shown on either side, and those that touch them.
  CodeLines old(before), now(after);
  std::vector<ChangedLines> changes;
  for (const ListDifference &lines :
       differencesOf(CodeWords(old.keys.begin(), old.keys.end()), CodeWords(now.keys.begin(), now.keys.end()))) {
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
    // What is appended to a line belongs to that line, and not to the next word.
    if (from.empty() && start > 0 && !between(added[start - 1].end(), to.begin()).contains('\n'))
      from = removed[start - 1].take_back(0);
    changes.push_back({from, to,
                       from.empty() ? cat(quote(to), " is put in")
                       : to.empty() ? cat(quote(from), " is left out")
                                    : cat(quote(from), " becomes ", quote(to))});
  }
  return changes;
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

/// Returns for each condition that may be edited its first word, and the one behind it.
static std::vector<std::pair<size_t, size_t>> conditionsAmong(ArrayRef<StringRef> code, const EditWords &words) {
  auto positionOf = [&](SMLoc place) {
    return partition_point(code, [&](StringRef word) { return word.begin() < place.getPointer(); }) - code.begin();
  };
  std::vector<std::pair<size_t, size_t>> conditions;
  for (const ast::Definition *definition : words.editable)
    for (Outline outline(*definition, words); const Outline::Expression &expression : outline.expressions)
      if (expression.isCondition) {
        size_t begin = positionOf(expression.root->range.Start), end = positionOf(expression.root->range.End);
        bool isEnclosed = code[begin - 1] == "(" && code[end] == ")";
        conditions.emplace_back(begin - isEnclosed, end + isEnclosed);
      }
  return conditions;
}

std::optional<ModelEdit> changedConditionOf(const EditWords &before, const EditWords &after) {
  CodeWords old = codeWordsOf(before.text), now = codeWordsOf(after.text);
  size_t start = commonStartOf(old, now), rest = commonEndOf(old, now);
  std::vector<std::pair<size_t, size_t>> oldConditions = conditionsAmong(old, before);
  for (auto [begin, end] : conditionsAmong(now, after)) {
    StringRef condition = textOfWords(now, begin, end, after.text);
    auto holdsAllChanges = [&](size_t from, size_t to) { return from <= start && now.size() - to <= rest; };
    auto editOf = [&](EditKind kind, size_t from, size_t to) {
      ModelEdit edit;
      edit.kind = kind;
      edit.condition = condition;
      edit.changes = {EditText(before.text)
                          .edit(textOfWords(old, from, to + old.size() - now.size(), before.text),
                                textOfWords(now, from, to, after.text).str())};
      return edit;
    };
    if (holdsAllChanges(begin, end) && is_contained(oldConditions, std::pair(begin, end + old.size() - now.size())))
      return editOf(EditKind::Operand, begin, end);
    size_t head = begin - 1, added = end - head;
    if (!is_contained({"when", "if", "while"}, now[head]))
      continue;
    EditKind kind = now[head] == "when" ? EditKind::Guard : EditKind::Skip;
    size_t close = now[end] == "{" ? behindBrackets(now, end) : end;
    if (old.size() + added == now.size() && holdsAllChanges(head, end))
      return editOf(kind, head, close);
    if (close > end && old.size() + added + 2 == now.size() && holdsAllChanges(head, close) &&
        ArrayRef(old).slice(head, close - end - 2) == ArrayRef(now).slice(end + 1, close - end - 2))
      return editOf(kind, head, close);
  }
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Locks
//===----------------------------------------------------------------------===//

namespace {

/// A text taken apart into its uses of locks and the rest.
struct LockedCode {
  explicit LockedCode(StringRef text);

  CodeWords rest;
  /// Each use has the number of the other words before it, and its lock. The flag tells whether it takes that.
  std::vector<std::tuple<size_t, std::string, bool>> uses;
};

} // namespace

LockedCode::LockedCode(StringRef text) {
  CodeWords all = codeWordsOf(text);
  ArrayRef<StringRef> words = all;
  std::map<size_t, std::string> closings;
  for (size_t at = 0; at < words.size();) {
    auto isAt = [&](size_t position, ArrayRef<StringRef> some) {
      return position <= words.size() && words.drop_front(position).take_front(some.size()) == some;
    };
    size_t call = at;
    while (isAt(call + 1, {"."}) || isAt(call + 1, {"["}))
      call = isAt(call + 1, {"."}) ? call + 2 : behindBrackets(words, call + 1) - 1;
    if (isAt(at, {"shared", "mutex"})) {
      at = find(words.drop_front(at), ";") - words.begin() + 1;
    } else if (isAt(at, {"synchronized", "("}) || isAt(at, {"synchronized", "{"})) {
      size_t body = words[at + 1] == "(" ? behindBrackets(words, at + 1) : at + 1;
      std::string lock = join(words.slice(at, body - at), "");
      uses.emplace_back(rest.size(), lock, true);
      at = body;
      if (isAt(body, {"{"}))
        closings[behindBrackets(words, at++) - 1] = lock;
    } else if (auto closing = closings.find(at); closing != closings.end()) {
      uses.emplace_back(rest.size(), closing->second, false);
      ++at;
    } else if (isAt(call, {MutexLock, "(", ")", ";"}) || isAt(call, {MutexUnlock, "(", ")", ";"})) {
      uses.emplace_back(rest.size(), join(words.slice(at, call - at), ""), words[call] == MutexLock);
      at = call + 4;
    } else {
      rest.push_back(words[at++]);
    }
  }
}

std::optional<ModelEdit> addedLocksOf(StringRef before, StringRef after) {
  LockedCode old(before), now(after);
  size_t kept = 0;
  StringSet<> taken;
  for (const auto &use : now.uses) {
    const auto &[position, lock, takes] = use;
    if (kept < old.uses.size() && use == old.uses[kept])
      ++kept;
    else if (takes)
      taken.insert(lock);
    else if (!taken.contains(lock))
      return std::nullopt;
  }
  if (old.rest != now.rest || kept < old.uses.size() || taken.empty())
    return std::nullopt;
  ModelEdit edit;
  edit.kind = EditKind::NewLock;
  edit.claim = RepairKind::Synchronization;
  return edit;
}

//===----------------------------------------------------------------------===//
// The edits that Tenon knows
//===----------------------------------------------------------------------===//

static bool comesBefore(const ModelEdit &first, const ModelEdit &second) {
  return all_of(first.changes, [&](const SourceEdit &one) {
    return all_of(second.changes, [&](const SourceEdit &other) { return one.offset + one.length <= other.offset; });
  });
}

std::vector<ModelEdit> editsThatGive(StringRef before, StringRef after, ArrayRef<ModelEdit> edits) {
  CodeWords old = codeWordsOf(before), wanted = codeWordsOf(after);
  size_t start = commonStartOf(old, wanted), end = commonEndOf(old, wanted);
  std::vector<const ModelEdit *> firsts, seconds;
  for (const ModelEdit &edit : edits) {
    std::string text = applyEdits(before, edit.changes);
    CodeWords made = codeWordsOf(text);
    if (made == wanted)
      return {edit};
    if (edit.claim == RepairKind::Synchronization && commonStartOf(made, wanted) > start)
      firsts.push_back(&edit);
    if (edit.claim == RepairKind::Synchronization && commonEndOf(made, wanted) > end)
      seconds.push_back(&edit);
  }
  for (const ModelEdit *first : firsts)
    for (const ModelEdit *second : seconds) {
      // Within one thread, an edit of another kind may only make up for the first.
      if (!comesBefore(*first, *second) || (first->definition == second->definition && first->kind != second->kind))
        continue;
      std::vector<SourceEdit> both = first->changes;
      append_range(both, second->changes);
      if (codeWordsOf(applyEdits(before, both)) == wanted)
        return {*first, *second};
    }
  return {};
}

} // namespace tenon
