//===- LinePattern.cpp - Records from lines of text -----------------------===//

#include "LinePattern.h"

#include "Edn.h"
#include "JsonValues.h"
#include "RecordPositions.h"

#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

#include <re2/re2.h>

using namespace llvm;

namespace tenon::logs {

/// Returns the length of the escape, character class or single character at the start of a regular expression.
static size_t lengthOfAtom(StringRef text) {
  if (text.starts_with("\\Q"))
    return std::min(text.find("\\E"), text.size()) + 2;
  if (!text.starts_with("["))
    return text.starts_with("\\") ? 2 : 1;
  size_t first = text.starts_with("[^") ? 2 : 1, end = first;
  while (end < text.size() && (text[end] != ']' || end == first))
    if (text.substr(end).starts_with("[:") && text.substr(end).contains(":]"))
      end = text.find(":]", end) + 2;
    else
      end += text[end] == '\\' ? 2 : 1;
  return end + 1;
}

/// Returns the expression with its group names removed and its unnamed groups made non-capturing, and records the
/// names. This is needed because versions of RE2 differ in whether they accept `(?<name>` and duplicate names.
std::string LinePattern::extractGroupNames(StringRef text) {
  std::string plain;
  std::vector<size_t> namesBefore; // The number of named groups that precede each open group.
  for (StringRef whole = text; !text.empty();) {
    StringRef atom = text.take_front(lengthOfAtom(text));
    text = text.substr(atom.size());
    plain += atom;
    maxLineCount += atom == "\\n" || atom == "\n";
    if (atom == ")" && !namesBefore.empty()) {
      if (namesBefore.back() < groupNames.size() && text.take_front().find_first_of("*+{") == 0)
        repeatedGroup = groupNames[namesBefore.back()];
      if (namesBefore.back() < groupNames.size())
        prefixPatterns[groupNames[namesBefore.back()]] =
            whole.drop_back(text.size()).str() + std::string(namesBefore.size() - 1, ')');
      namesBefore.pop_back();
    }
    if (atom != "(")
      continue;
    namesBefore.push_back(groupNames.size());
    for (StringRef opener : {"?=", "?!", "?<=", "?<!"})
      if (text.starts_with(opener))
        lookaroundOpener = "(" + opener.str();
    StringRef rest = text;
    if (!text.starts_with("?")) {
      plain += "?:";
    } else if ((rest.consume_front("?<") || rest.consume_front("?P<")) && rest.contains('>') &&
               !StringRef("=!>").contains(rest.front())) {
      groupNames.push_back(rest.split('>').first.str());
      text = rest.split('>').second;
    }
  }
  return plain;
}

Expected<LinePattern> LinePattern::create(StringRef text) {
  LinePattern pattern;
  pattern.expression = std::make_shared<const RE2>(pattern.extractGroupNames(toValidUtf8(text)), RE2::Quiet);
  if (!pattern.lookaroundOpener.empty())
    return problem("--pattern cannot look ahead or behind, as " + pattern.lookaroundOpener + "...) does");
  if (RE2::ErrorCode code = pattern.expression->error_code();
      code == RE2::ErrorBadPerlOp || code == RE2::ErrorBadNamedCapture)
    return problem("--pattern has no group that begins with " + toValidUtf8(pattern.expression->error_arg()) +
                   "; a group is written (...), (?:...), (?<name>...) or with flags, as in (?i)");
  if (!pattern.expression->ok())
    return problem("--pattern is no regular expression: " + pattern.expression->error());
  if (pattern.groupNames.empty())
    return problem("--pattern needs named groups, such as (?<action>\\w+)");
  return pattern;
}

std::optional<json::Value> CellParser::parse(StringRef text, bool isEdn) {
  size_t column = 0;
  std::optional<json::Value> value = expectedToOptional((isEdn ? parseEdn : parseJsonValue)(text, column));
  if (value && text.contains('{'))
    findRepeatedKeys(*value, text, isEdn, text.count(':'), repeatedKeys);
  return value;
}

json::Value CellParser::valueOf(StringRef text, StringRef openers) {
  if (text.empty() || text == "null" || text == "nil")
    return nullptr;
  if (openers.contains(text.front()))
    for (bool isEdn : {false, true})
      if (std::optional<json::Value> value = parse(text, isEdn))
        return std::move(*value);
  return text.str();
}

json::Value CellParser::valuesOfList(StringRef text) {
  if (std::optional<json::Value> all = parse(("[" + text + "]").str(), /*isEdn=*/false))
    if (all->getAsArray()->size() > 1)
      return std::move(*all);
  if (json::Value one = valueOf(text); one.getAsString() != text)
    return one;
  json::Array parts;
  for (StringRef part : split(text, ','))
    parts.push_back(valueOf(part.trim()));
  return parts;
}

bool hasWord(StringRef text) {
  return any_of(text, [](char c) { return isAlnum(c) || !isASCII(c); });
}

std::optional<LinePattern::Match> LinePattern::match(StringRef text) const {
  SmallVector<re2::StringPiece, 8> groups(groupNames.size() + 1);
  if (!expression->Match({text.data(), text.size()}, 0, text.size(), RE2::UNANCHORED, groups.data(),
                         static_cast<int>(groups.size())) ||
      text.take_front(groups.front().data() - text.data()).contains('\n'))
    return std::nullopt;
  json::Object record;
  CellParser parts;
  for (auto [name, group] : zip(groupNames, drop_begin(groups))) {
    StringRef found(group.data(), group.size());
    bool isQuoted = !found.empty() && found.begin() != text.begin() && found.end() != text.end() &&
                    StringRef("\"'").contains(*found.end()) && *(found.begin() - 1) == *found.end();
    found = isQuoted ? found : found.trim();
    if (found.empty() || !json::isUTF8(found))
      continue;
    if (count(groupNames, name) > 1)
      record.try_emplace(name, json::Array()).first->second.getAsArray()->push_back(parts.valueOf(found));
    else
      record[name] = name == "values" && found.contains(',') ? parts.valuesOfList(found) : parts.valueOf(found);
  }
  // Groups with the same name may be alternatives. If only one of them matched, unwrap its value from the array.
  for (auto &[name, value] : record)
    if (json::Array *all = value.getAsArray(); all && all->size() == 1 && count(groupNames, name.str()) > 1)
      if (json::Value only = all->front(); !only.getAsArray() || name != "values")
        value = std::move(only);
  StringRef whole(groups.front().data(), groups.front().size()), covered = whole.rtrim();
  Match result{std::move(record), static_cast<unsigned>(covered.count('\n') + 1),
               static_cast<unsigned>(whole.count('\n') + 1)};
  result.repeatedKeys = std::move(parts.repeatedKeys);
  StringRef before = text.take_front(covered.begin() - text.begin());
  StringRef after = text.substr(covered.end() - text.begin()).split('\n').first;
  if (hasWord(before) || (before.ends_with("-") && !covered.empty() && isDigit(covered.front())))
    result.unmatchedTexts.push_back(before.trim().str());
  for (StringRef line : split(covered, '\n')) {
    auto isInLine = [&](re2::StringPiece group) {
      return !group.empty() && group.data() < line.end() && line.begin() < group.data() + group.size();
    };
    if (hasWord(line) && none_of(drop_begin(groups), isInLine))
      result.unmatchedTexts.push_back(line.trim().str());
  }
  if (hasWord(after))
    result.unmatchedTexts.push_back(after.trim().str());
  return result;
}

} // namespace tenon::logs
