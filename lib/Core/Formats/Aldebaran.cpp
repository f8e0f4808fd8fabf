//===- Aldebaran.cpp - LTSs in .aut format --------------------------------===//

#include "TextCursor.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Formats/LabelNames.h"
#include "tenon/Support/Characters.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/Twine.h"

#include <algorithm>

namespace tenon {

//===----------------------------------------------------------------------===//
// Writing
//===----------------------------------------------------------------------===//

static std::string autLabel(llvm::StringRef text) {
  bool isPlain = !text.empty() && text != "i" &&
                 llvm::all_of(text, [](char c) { return llvm::isAlnum(c) || c == '_' || c == '.' || c == '-'; });
  if (isPlain)
    return text.str();
  std::string quoted = "\"";
  for (char c : text) {
    quoted += c;
    if (c == '"')
      quoted += c;
  }
  return quoted + '"';
}

void writeAut(const Lts &lts, llvm::raw_ostream &os, LabelStyle style) {
  std::vector<std::string> labels;
  for (Action a = 0; a <= lts.alphabet().size(); ++a)
    labels.push_back(autLabel(styledLabel(lts.alphabet(), a, style)));
  if (style == LabelStyle::Cadp) {
    // To CADP, `i` is silent in quotes too, so an action of that name needs another.
    std::string visible = "_i";
    while (llvm::is_contained(labels, visible))
      visible.insert(0, "_");
    std::replace(labels.begin(), labels.end(), autLabel("i"), visible);
    labels[TauAction] = "i";
  }
  os << "des(0," << lts.transitionCount() + llvm::count(lts.idleStates(), true) << ',' << lts.stateCount() << ")\n";
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s)) {
      os << '(' << s << ',' << labels[t.action] << ',';
      t.target == ErrorState ? os << "-1)\n" : os << t.target << ")\n";
    }
  // The format has no marks. To other tools, a state with this loop is no deadlock either.
  for (StateId s = 0; s < lts.stateCount(); ++s)
    if (lts.isIdle(s))
      os << '(' << s << ',' << autLabel(IdleStateMark) << ',' << s << ")\n";
}

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

namespace {

/// The limit of what an Lts numbers.
constexpr uint64_t MaxStates = (uint64_t(1) << 31) - 1;

class AutReader {
public:
  AutReader(llvm::StringRef text, const std::shared_ptr<LabelTable> &table, DiagnosticEngine &diagnostics)
      : cursor(text, diagnostics), labels(table, diagnostics), builder(table), labelTable(*table) {}
  std::optional<Lts> read(std::string name);

private:
  void skipBlanks() {
    cursor.takeWhile([](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\f'; });
  }
  void skipEmptyLines() {
    cursor.takeWhile([](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\f' || c == '\n'; });
  }
  bool expect(char c);
  bool expectEndOfLine();
  /// Not negative.
  std::optional<uint64_t> number(const char *what);
  /// A number of the header, as it is written, and the sign behind it.
  bool readField(const char *what, uint64_t &value, llvm::StringRef &text, char next);
  bool readHeader();
  bool readTransition();
  std::optional<StateId> state(bool isTarget);
  std::optional<LabelId> label();
  std::optional<LabelId> quotedLabel();
  std::optional<LabelId> plainLabel();

  TextCursor cursor;
  ImportedLabels labels;
  LtsBuilder builder;
  const LabelTable &labelTable;
  uint64_t wantedTransitions = 0, states = 0;
  StateId initial = 0;                         ///< In the file; it changes places with 0, where an Lts begins.
  llvm::StringRef transitionsText, statesText; ///< In the header.
  bool hasQuotedI = false;
};

} // namespace

bool AutReader::expect(char c) {
  skipBlanks();
  if (cursor.peek() != c)
    return cursor.fail("expected '" + llvm::Twine(c) + "'");
  cursor.skip();
  return true;
}

bool AutReader::expectEndOfLine() {
  skipBlanks();
  if (cursor.atEnd() || cursor.peek() == '\n')
    return true;
  llvm::StringRef line = cursor.rest().take_until([](char c) { return c == '\n'; }).rtrim();
  return cursor.fail(line, "unexpected '" + line.take_front(20) + "' after ')'");
}

std::optional<uint64_t> AutReader::number(const char *what) {
  skipBlanks();
  llvm::StringRef digits = cursor.takeWhile([](char c) { return llvm::isDigit(c); });
  if (digits.empty()) {
    cursor.fail(llvm::Twine("expected ") + what);
    return std::nullopt;
  }
  return TextCursor::numberOf(digits);
}

bool AutReader::readField(const char *what, uint64_t &value, llvm::StringRef &text, char next) {
  skipBlanks();
  const char *begin = cursor.position();
  std::optional<uint64_t> read = number(what);
  value = read.value_or(0);
  text = cursor.from(begin);
  return read && expect(next);
}

bool AutReader::readHeader() {
  skipEmptyLines();
  if (!cursor.accept("des"))
    return cursor.fail("expected the header 'des(first,transitions,states)'");
  uint64_t first = 0;
  llvm::StringRef firstText;
  if (!expect('(') || !readField("the number of the first state", first, firstText, ',') ||
      !readField("the number of transitions", wantedTransitions, transitionsText, ',') ||
      !readField("the number of states", states, statesText, ')') || !expectEndOfLine())
    return false;
  if (states < 1 || states > MaxStates)
    return cursor.fail(statesText, "the number of states must be between 1 and " + llvm::Twine(MaxStates));
  if (first >= states)
    return cursor.fail(firstText, "there is no state " + firstText + "; the header announces " + llvm::Twine(states) +
                                      (states == 1 ? " state" : " states"));
  initial = static_cast<StateId>(first);
  return true;
}

std::optional<StateId> AutReader::state(bool isTarget) {
  skipBlanks();
  const char *begin = cursor.position();
  bool isNegative = cursor.accept("-");
  std::optional<uint64_t> value = number(isTarget ? "the number of a state, or -1 for ERROR" : "the number of a state");
  if (!value)
    return std::nullopt;
  if (isNegative && isTarget && *value == 1)
    return ErrorState;
  if (!isNegative && *value < states)
    return *value == 0 ? initial : *value == initial ? 0 : static_cast<StateId>(*value);
  llvm::StringRef text = cursor.from(begin);
  cursor.fail(text, "there is no state " + text + "; the header announces " + llvm::Twine(states) +
                        (states == 1 ? " state" : " states"));
  return std::nullopt;
}

std::optional<LabelId> AutReader::quotedLabel() {
  const char *begin = cursor.position();
  std::string text;
  bool hasQuotes = false;
  do {
    cursor.skip();
    text += hasQuotes ? "\"" : "";
    text += cursor.takeWhile([](char c) { return c != '"' && c != '\n'; });
    if (cursor.peek() != '"') {
      cursor.fail(llvm::StringRef(begin, 1), "the label has no closing '\"'");
      return std::nullopt;
    }
    cursor.skip();
    hasQuotes = true;
  } while (cursor.peek() == '"');
  llvm::StringRef written = cursor.from(begin);
  if (text.empty()) {
    cursor.fail(written, "expected a label");
    return std::nullopt;
  }
  if (text == "i" && !std::exchange(hasQuotedI, true))
    cursor.diagnostics()
        .warning(Warning::QuotedSilentStep, TextCursor::rangeOf(written),
                 "\"i\" in quotes is read as the visible action i, as Tenon writes it")
        .note("other tools, such as CADP, may mean the silent step; for that, write i without quotes, or tau");
  return labels.intern(text, TextCursor::rangeOf(written));
}

std::optional<LabelId> AutReader::plainLabel() {
  // A comma between brackets belongs to the label: `snd(1,true)`.
  unsigned depth = 0;
  llvm::StringRef text = cursor
                             .takeWhile([&](char c) {
                               depth += c == '(' || c == '[' || c == '{';
                               depth -= depth > 0 && (c == ')' || c == ']' || c == '}');
                               return c != '\n' && (c != ',' || depth > 0);
                             })
                             .rtrim();
  if (text.empty()) {
    cursor.fail("expected a label");
    return std::nullopt;
  }
  bool isSilent = llvm::isASCII(text) ? text == "i" : canonicalName(text) == "i";
  return isSilent ? LabelTable::Tau : labels.intern(text, TextCursor::rangeOf(text));
}

std::optional<LabelId> AutReader::label() {
  skipBlanks();
  return cursor.peek() == '"' ? quotedLabel() : plainLabel();
}

bool AutReader::readTransition() {
  if (!expect('('))
    return false;
  std::optional<StateId> from = state(/*isTarget=*/false);
  if (!from || !expect(','))
    return false;
  std::optional<LabelId> action = label();
  if (!action || !expect(','))
    return false;
  std::optional<StateId> to = state(/*isTarget=*/true);
  if (!to || !expect(')') || !expectEndOfLine())
    return false;
  if (*from == *to && labelTable.text(*action) == IdleStateMark)
    builder.setIdle(*from);
  else
    builder.add(*from, *action, *to);
  return true;
}

std::optional<Lts> AutReader::read(std::string name) {
  if (!readHeader())
    return std::nullopt;
  uint64_t transitions = 0;
  for (skipEmptyLines(); !cursor.atEnd(); skipEmptyLines()) {
    if (++transitions > wantedTransitions) {
      cursor.fail("more transitions than the " + llvm::Twine(wantedTransitions) + " that the header announces");
      return std::nullopt;
    }
    if (!readTransition())
      return std::nullopt;
  }
  if (transitions < wantedTransitions) {
    cursor.fail(transitionsText,
                "the header announces " + transitionsText + " transitions, but there are " + llvm::Twine(transitions));
    return std::nullopt;
  }
  // A slip in the header is no reason to make room for a billion states.
  if (states / 64 > transitions + 10000) {
    cursor.fail(statesText, "the header announces " + statesText + " states, far more than the transitions can reach");
    return std::nullopt;
  }
  builder.reserveStates(static_cast<StateId>(states));
  return builder.build(std::move(name), LtsBuilder::Keep::All);
}

std::optional<Lts> readAut(llvm::StringRef text, std::string name, const std::shared_ptr<LabelTable> &table,
                           DiagnosticEngine &diagnostics) {
  return AutReader(text, table, diagnostics).read(std::move(name));
}

} // namespace tenon
