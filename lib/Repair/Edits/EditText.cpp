//===- EditText.cpp - Formatting of edits and their descriptions ----------===//

#include "EditText.h"

#include "CodeContents.h"

using namespace llvm;

namespace tenon {

std::vector<TextToken> codeTokensOf(StringRef text) {
  std::vector<TextToken> tokens = tokenize(text);
  erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
  return tokens;
}

bool hasComments(StringRef code) {
  return code.contains("//") || code.contains("/*");
}

std::string withoutComments(StringRef code) {
  if (!hasComments(code))
    return code.str();
  std::string text;
  const char *rest = code.begin();
  for (const TextToken &token : tokenize(code))
    if (token.kind == TextToken::Kind::Comment) {
      text += textBetween(rest, token.text.begin()).rtrim();
      rest = token.text.end();
      if (rest != code.end() && !isSpace(*rest))
        text += ' ';
    }
  return cat(text, textBetween(rest, code.end()));
}

std::string oneLineOf(StringRef code) {
  std::string text = withoutComments(code);
  SmallVector<StringRef, 16> words;
  SplitString(text, words);
  return join(words, " ");
}

StringRef withoutSemicolon(StringRef statement) {
  if (!statement.consume_back(";") || !hasComments(statement))
    return statement.rtrim();
  return textBetween(statement.begin(), codeTokensOf(statement).back().text.end());
}

std::string parenthesizedIfHas(StringRef condition, StringRef sign) {
  std::string code = withoutComments(condition);
  return StringRef(code).contains(sign) || is_contained(code, '?') ? cat("(", condition, ")") : condition.str();
}

std::string shiftedByOne(const ast::Expr &expression, int by) {
  StringRef text = spellingOf(expression.range);
  using enum ast::BinaryOperator;
  if (const auto *sum = dyn_cast<ast::BinaryExpr>(&expression); sum && (sum->op == Add || sum->op == Subtract) &&
                                                                isa<ast::IntegerExpr>(sum->rhs) &&
                                                                !isNumberLiteral(*sum->rhs, 0)) {
    std::string rest = shiftedByOne(*sum->rhs, sum->op == Add ? by : -by);
    return rest == "0" ? spellingOf(sum->lhs->range).str() : withPartReplaced(text, spellingOf(sum->rhs->range), rest);
  }
  int64_t number = 0;
  if (!isa<ast::IntegerExpr>(expression) || text.getAsInteger(0, number) || number == INT64_MAX)
    return cat(text, by < 0 ? "-1" : "+1");
  return std::to_string(number + by);
}

std::string cyclicSuccessorText(StringRef name, const ast::Expr &last) {
  if (isNumberLiteral(last, 1))
    return cat("1-", name);
  std::string size = shiftedByOne(last, 1);
  return cat("(", name, "+1)%", codeTokensOf(size).size() == 1 ? size : cat("(", size, ")"));
}

static constexpr size_t MaxQuotedWords = 12;

/// Joins the words in backquotes, with an ellipsis in place of the first `head` and the last `tail` words.
static std::string quoteWords(ArrayRef<StringRef> words, size_t head, size_t tail) {
  return cat(head > 0 ? "`... " : "`", join(words.drop_front(head).drop_back(tail), " "), tail > 0 ? " ...`" : "`");
}

std::string quote(StringRef text) {
  std::string code = withoutComments(text);
  SmallVector<StringRef, 16> words;
  SplitString(code, words);
  return quoteWords(words, 0, words.size() - std::min(words.size(), MaxQuotedWords));
}

std::string describeReplacement(StringRef before, StringRef after) {
  constexpr size_t ContextWordCount = 3;
  std::string oldCode = withoutComments(before), newCode = withoutComments(after);
  SmallVector<StringRef, 16> old, now;
  SplitString(oldCode, old);
  SplitString(newCode, now);
  size_t head = 0, tail = 0;
  if (std::max(old.size(), now.size()) > MaxQuotedWords) {
    head = std::ranges::mismatch(old, now).in1 - old.begin();
    while (head + tail < std::min(old.size(), now.size()) && old[old.size() - 1 - tail] == now[now.size() - 1 - tail])
      ++tail;
    head -= std::min(head, ContextWordCount);
    tail -= std::min(tail, ContextWordCount);
  }
  return cat(quoteWords(old, head, tail), " becomes ", quoteWords(now, head, tail));
}

std::string normalizedCodeOf(StringRef text) {
  return NormalizedCodeCache().keyOf(text).str();
}

const NormalizedCodeCache::Entry &NormalizedCodeCache::lookUp(StringRef text) {
  auto [found, isNew] = entryOfText.try_emplace(text);
  Entry &entry = found->second;
  if (!isNew)
    return entry;
  for (const TextToken &token : codeTokensOf(text)) {
    bool isNumber = token.kind == TextToken::Kind::Number;
    entry.normalizedCode += token.text;
    entry.normalizedCode += ' ';
    ++entry.size.tokens;
    entry.size.symbolCharCount += isNumber || token.kind == TextToken::Kind::Operator ? std::ssize(token.text) : 0;
    entry.size.hasNumber |= isNumber && token.text != "0";
  }
  return entry;
}

std::string NormalizedCodeCache::keyOf(const ModelEdit &edit) {
  std::string key;
  for (const SourceEdit &change : edit.changes)
    key += cat(std::to_string(change.offset), "+", std::to_string(change.length), ":", keyOf(change.text));
  return key;
}

std::string describePosition(const Outline::StepSequence &sequence, size_t at) {
  return sequence.steps.size() == 1       ? ""
         : at + 1 < sequence.steps.size() ? " before " + quote(sequence.steps[at].text)
                                          : " after " + quote(sequence.steps[at - 1].text);
}

SourceEdit EditText::edit(StringRef old, std::string text) const {
  auto runTogether = [](StringRef left, StringRef right) {
    auto isOfWord = [](char c) { return isAlnum(c) || c == '_'; };
    return !left.empty() && !right.empty() &&
           ((isOfWord(left.back()) && isOfWord(right.front())) || (left.back() == '/' && right.front() == '/'));
  };
  StringRef before = textBetween(fileText.begin(), old.begin()), after = textBetween(old.end(), fileText.end());
  if (runTogether(before, text.empty() ? after : StringRef(text)))
    text.insert(0, " ");
  if (runTogether(text, after))
    text += ' ';
  return {static_cast<size_t>(old.data() - fileText.data()), old.size(), std::move(text)};
}

SourceEdit EditText::insertion(const Outline::StepSequence &sequence, size_t at, StringRef step) const {
  StringRef next = sequence.steps[at].text,
            end = step.ends_with("}") && is_contained(withoutComments(step), ';') ? "" : ";";
  if (sequence.alternative)
    return edit(next.take_front(0), cat(step, " -> "));
  step = step.rtrim(';');
  if (StringRef only = sequence.steps.front().text; sequence.lacksBraces)
    return edit(only, at == 0 ? cat("{ ", step, end, " ", only, " }") : cat("{ ", only, " ", step, end, " }"));
  return edit(next.take_front(0), next.empty() ? cat(separatorBefore(sequence.steps[at - (at > 0)].text), step, end)
                                               : cat(step, end, separatorBefore(next)));
}

SourceEdit EditText::removal(const Outline::StepSequence &sequence, size_t at) const {
  StringRef step = sequence.steps[at].text, after = textBetween(step.end(), sequence.steps[at + 1].text.begin());
  if (sequence.lacksBraces)
    return edit(step, "{}");
  // For the last step of a sequence, also remove the white space before it. Keep that space if it ends a line comment,
  // which would otherwise swallow the code after the step.
  StringRef before = textBetween(fileText.begin(), step.begin()).rtrim();
  StringRef rest = textBetween(step.end(), fileText.end()).split('\n').first.trim();
  bool endsComment = !rest.empty() && hasComments(before.substr(before.rfind('\n') + 1));
  if (!sequence.alternative && at + 2 == sequence.steps.size() && !rest.starts_with("}") && !endsComment)
    return edit(textBetween(before.end(), step.end()), "");
  return edit(textBetween(step.begin(), sequence.alternative ? after.end() : after.ltrim().begin()), "");
}

SourceEdit EditText::wrapInBlock(StringRef head, StringRef old, StringRef statements) const {
  std::string gap = separatorBefore(old);
  if (gap == " " || !statements.contains('\n'))
    return edit(old, cat(head, " { ", statements, " }"));
  std::string deeper = gap + (gap.back() == '\t' ? "\t" : "  ");
  return edit(old, cat(head, " {", deeper, join(split(statements, gap), deeper), gap, "}"));
}

std::string EditText::separatorBefore(StringRef statement) const {
  StringRef before = textBetween(fileText.begin(), statement.begin()), line = before.substr(before.rfind('\n') + 1);
  return line.trim().empty() ? cat("\n", line) : " ";
}

std::string EditText::reindentedFor(StringRef text, StringRef place) const {
  auto marginOf = [&](StringRef part) {
    StringRef before = textBetween(fileText.begin(), part.begin());
    return cat("\n", fileText.substr(before.rfind('\n') + 1).take_while([](char c) { return c == ' ' || c == '\t'; }));
  };
  return join(split(text, marginOf(text)), marginOf(place));
}

} // namespace tenon
