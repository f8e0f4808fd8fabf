//===- VariedTests.cpp - More tests from a reference solution -------------===//
//
// Nobody describes the inputs of a task, but the reference shows their shape by how it reads them. Words that the same
// place of it reads are of one kind, and are varied alike. A place that reads several times reads a list, and an
// earlier number that equals its length is its count. A varied input has kept the shape if the reference leaves as many
// words unread, and meets the end of the input as often, as in the test.
//
//===----------------------------------------------------------------------===//

#include "VariedTests.h"

#include "tenon/CProgram/FloatingPoint.h"
#include "tenon/Edit/SourceEdit.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"

#include <cmath>
#include <random>
#include <set>

using namespace llvm;

namespace tenon::seq {

namespace {

/// The call that reads a word, the position among the words of that call, and whether the word is a sign like `+`.
using WordKind = std::tuple<ExprId, size_t, bool>;

struct InputWord {
  size_t offset;
  std::string text;
  std::optional<double> number;
  WordKind kind = {};
  size_t round = 0; ///< The call has read words so often before.

  size_t end() const { return offset + text.size(); }
};

/// Splits a text into numbers, other runs of letters and digits, and single signs.
std::vector<InputWord> inputWords(StringRef text) {
  std::vector<InputWord> words;
  for (StringRef rest = text.ltrim(); !rest.empty(); rest = rest.drop_front(words.back().text.size()).ltrim()) {
    size_t offset = text.size() - rest.size();
    bool isMinus =
        rest.front() == '-' && rest.size() > 1 && isDigit(rest[1]) && (!offset || !isAlnum(text[offset - 1]));
    size_t length =
        isMinus + rest.drop_front(isMinus).take_while([](char c) { return isAlnum(c) || !isASCII(c); }).size();
    if (length && length + 1 < rest.size() && isDigit(rest[length - 1]) && rest[length] == '.' &&
        isDigit(rest[length + 1]))
      length += 1 + rest.drop_front(length + 1).take_while(isDigit).size();
    StringRef word = rest.take_front(std::max<size_t>(length, 1));
    // Longer numbers would lose digits in a `double`, so they are varied like words.
    double number = 0;
    bool isNumber = word.size() <= 15 && word.find_first_not_of("-.0123456789") == StringRef::npos &&
                    isDigit(word.back()) && to_float(word, number);
    words.push_back({offset, word.str(), isNumber ? std::optional(number) : std::nullopt});
  }
  return words;
}

/// A run of the reference.
struct InputReading {
  std::string input, output = {};
  bool isStrict = true;
  Outcome outcome = {};
  std::vector<InputWord> words = {};    ///< Those that were read.
  std::map<ExprId, size_t> rounds = {}; ///< How often each call has read words.
  size_t unread = 0, endings = 0;
};

class InputWatcher final : public RunObserver {
public:
  InputWatcher(const Program &reference, InputReading &result)
      : program(reference), interpreter(reference), reading(result) {}

  void run(uint64_t steps) {
    auto isCursor = [](const Variable &variable) { return variable.isHidden && variable.name == "__in"; };
    cursor = static_cast<VarId>(find_if(program.variables, isCursor) - program.variables.begin());
    reading.words = inputWords(reading.input);
    RunOptions options{NoBound, false, steps, reading.isStrict, LoopRounds(), reading.input};
    options.output = [&](char c) {
      reading.output += c;
      return true;
    };
    reading.outcome = interpreter.run({}, options, Substitution(), {}, this);
    reading.unread = reading.words.size() - next;
    reading.words.resize(next);
  }

  void entered(ExprId call, FunctionId) override { calls.push_back(call); }
  void left(FunctionId function) override {
    ExprId call = calls.pop_back_val();
    const Function &callee = program.functions[function];
    if (!callee.isLibrary || !program.exprs[call].source.range.isValid() ||
        !is_contained({"scanf", "fscanf", "getchar", "getc", "fgetc", "gets", "fgets"}, StringRef(callee.name)))
      return;
    auto position = static_cast<size_t>(cellOf(static_cast<int64_t>(interpreter.valueOf(cursor))));
    reading.endings += position >= reading.input.size();
    size_t first = next;
    for (; next < reading.words.size() && reading.words[next].offset < position; ++next) {
      InputWord &word = reading.words[next];
      word.kind = {call, next - first, isASCII(word.text) && !isAlnum(word.text.back())};
      word.round = reading.rounds[call];
    }
    if (next > first)
      ++reading.rounds[call];
  }

private:
  const Program &program;
  Interpreter interpreter;
  InputReading &reading;
  SmallVector<ExprId> calls;
  VarId cursor = None;
  size_t next = 0;
};

/// What the tests have for one kind of word.
struct WordRange {
  std::vector<std::string> words;
  std::string letters;
  double least = HUGE_VAL, most = -HUGE_VAL;
  size_t shortest = SIZE_MAX, longest = 0, decimals = 0, width = 0;
  bool hasText = false, isKeyword = false;

  /// Rows of bits are no numbers to the task.
  bool isNumeric() const { return !hasText && (longest <= 2 || letters.find_first_not_of("01") != std::string::npos); }
  bool has(const InputWord &word) const {
    if (isNumeric())
      return word.number && *word.number >= least && *word.number <= most;
    return isKeyword ? is_contained(words, word.text)
                     : word.text.size() >= shortest && word.text.size() <= longest &&
                           word.text.find_first_not_of(letters) == std::string::npos;
  }
};

class TestVariation {
public:
  TestVariation(const Program &reference, uint64_t seed);
  void learn(const InputReading &test);
  bool isWithin(const InputReading &reading) const;
  std::string varied(const InputReading &base) { return below(4) ? withOtherWords(base) : withOtherLength(base); }
  size_t below(size_t limit) { return static_cast<size_t>(random() % limit); }

private:
  template <typename Range> const auto &anyOf(const Range &range) { return range[below(range.size())]; }
  bool isCount(const InputReading &base, size_t position) const;
  std::string otherNumber(const InputReading &base, const InputWord &word, const WordRange &range, bool staysWithin);
  std::string otherText(const InputWord &word, const WordRange &range, bool staysWithin);
  std::string withOtherWords(const InputReading &base);
  std::string withOtherLength(const InputReading &base);

  std::mt19937_64 random;
  std::vector<double> constants{1}; ///< The reference is likely to change its behavior at these.
  std::set<std::string> literals;
  std::map<WordKind, WordRange> ranges;
  /// The kinds of two numbers in a row, and whether the first is less. Tasks often promise an order.
  std::set<std::tuple<WordKind, WordKind, bool>> orders;
};

} // namespace

TestVariation::TestVariation(const Program &reference, uint64_t seed) : random(seed) {
  for (const Expr &node : reference.exprs)
    if (node.op == Op::Constant && !node.isImplicit && node.source.range.isValid() && node.constant)
      constants.push_back(node.type.isFloat ? realOf(node.constant) : static_cast<double>(node.constant));
  for (const Variable &variable : reference.variables)
    if (variable.isLiteral)
      literals.emplace(variable.initial.begin(), variable.initial.end());
}

void TestVariation::learn(const InputReading &test) {
  for (auto [i, word] : enumerate(test.words)) {
    WordRange &range = ranges[word.kind];
    range.words.push_back(word.text);
    range.letters += word.text;
    range.shortest = std::min(range.shortest, word.text.size());
    range.longest = std::max(range.longest, word.text.size());
    range.hasText |= !word.number;
    range.isKeyword |= literals.contains(word.text);
    if (!word.number)
      continue;
    range.least = std::min(range.least, *word.number);
    range.most = std::max(range.most, *word.number);
    auto [whole, fraction] = StringRef(word.text).split('.');
    range.decimals = std::max(range.decimals, fraction.size());
    if (whole.size() > 1 && whole.front() == '0')
      range.width = word.text.size();
    if (i > 0 && test.words[i - 1].number && test.words[i - 1].number != word.number)
      orders.emplace(test.words[i - 1].kind, word.kind, test.words[i - 1].number < word.number);
  }
}

bool TestVariation::isWithin(const InputReading &reading) const {
  for (auto [i, word] : enumerate(reading.words)) {
    auto range = ranges.find(word.kind);
    if (range == ranges.end() || !range->second.has(word))
      return false;
    const InputWord &before = reading.words[i ? i - 1 : 0];
    bool isLess = before.number < word.number;
    if (before.number && word.number && before.number != word.number &&
        orders.contains({before.kind, word.kind, !isLess}) && !orders.contains({before.kind, word.kind, isLess}))
      return false;
  }
  return true;
}

/// Whether a number may say how many rounds, words of a line or letters follow.
bool TestVariation::isCount(const InputReading &base, size_t position) const {
  std::optional<double> count = base.words[position].number;
  return count && any_of(drop_begin(base.words, position + 1), [&](const InputWord &later) {
           auto [call, place, isSign] = later.kind;
           return later.round == 0 &&
                  ((!ranges.at(later.kind).isNumeric() && !isSign && *count == double(later.text.size())) ||
                   (*count > 1 && (*count == double(base.rounds.at(call)) ||
                                   (call != std::get<0>(base.words[position].kind) && *count == double(place + 1)))));
         });
}

std::string TestVariation::otherNumber(const InputReading &base, const InputWord &word, const WordRange &range,
                                       bool staysWithin) {
  double unit = std::pow(10, -double(range.decimals)), size = std::max({-range.least, range.most, 5.0});
  double least = staysWithin ? range.least : below(2) ? -size : 0, most = staysWithin ? range.most : 2 * size;
  double any = least + (most - least + unit) * std::ldexp(double(random() >> 11), -53) - unit / 2;
  double step = unit * (double(below(3)) - 1), constant = anyOf(constants);
  // Slips show at ties, at the ends of a range, and where the reference compares or divides.
  double choices[] = {any,
                      any,
                      any,
                      std::round(any),
                      anyOf(base.words).number.value_or(any),
                      anyOf(base.words).number.value_or(any) + step,
                      *word.number + step,
                      below(2) ? least : most,
                      step,
                      constant + step,
                      std::round(any / constant) * constant};
  double number = choices[below(std::size(choices))];
  number = std::round((number >= least && number <= most ? number : any) / unit) * unit + 0.0; // There is no "-0".
  std::string text;
  raw_string_ostream(text) << format("%0*.*f", int(range.width), int(range.decimals), number);
  return text;
}

std::string TestVariation::otherText(const InputWord &word, const WordRange &range, bool staysWithin) {
  if (std::get<bool>(word.kind) || range.isKeyword || !below(4))
    return anyOf(range.words);
  std::string text = word.text;
  for (size_t edits = 1 + below(3); edits > 0; --edits) {
    size_t place = below(text.size());
    char letter = below(2) ? anyOf(text) : anyOf(range.letters);
    if (!staysWithin && isAlpha(letter) && below(2))
      letter = static_cast<char>((below(4) ? 'a' : 'A') + below(26));
    if (size_t way = below(5); way == 0 && text.size() > 1)
      text.erase(place, 1);
    else if (way == 1)
      text.insert(place + below(2), 1, letter);
    else if (way == 2)
      std::reverse_copy(text.data(), text.data() + text.size() / 2, text.end() - std::ssize(text) / 2);
    else
      text[place] = letter;
  }
  // Half of a character of UTF-8 is none.
  return isASCII(range.letters) ? text : anyOf(range.words);
}

std::string TestVariation::withOtherWords(const InputReading &base) {
  std::vector<SourceEdit> edits;
  std::set<double> counts;
  bool staysWithin = below(3);
  size_t rarity = below(2) ? 1 + below(2) : base.words.size();
  for (auto [i, word] : enumerate(base.words)) {
    const WordRange &range = ranges.at(word.kind);
    if (word.round == 0 && isCount(base, i)) {
      counts.insert(*word.number);
    } else if (!below(rarity)) {
      std::string text =
          range.isNumeric() ? otherNumber(base, word, range, staysWithin) : otherText(word, range, staysWithin);
      if (range.isNumeric() || text.size() == word.text.size() || !counts.contains(double(word.text.size())))
        edits.push_back({word.offset, word.text.size(), text});
    }
  }
  return applyEdits(base.input, edits);
}

/// Drops or repeats one round of all lists that have some length, and corrects their count.
std::string TestVariation::withOtherLength(const InputReading &base) {
  auto lengthOf = [&](const InputWord &word) { return base.rounds.at(std::get<0>(word.kind)); };
  size_t length = base.words.empty() ? 0 : lengthOf(anyOf(base.words));
  if (length < 2)
    return withOtherWords(base);
  size_t round = 1 + below(length - 1);
  bool isLonger = !below(3);
  auto isChosen = [&](size_t i) {
    return i < base.words.size() && base.words[i].round == round && lengthOf(base.words[i]) == length;
  };
  std::vector<SourceEdit> edits;
  std::optional<size_t> count;
  for (size_t i = 0; i < base.words.size(); ++i) {
    if (edits.empty() && lengthOf(base.words[i]) < length && base.words[i].number == double(length))
      count = i;
    if (!isChosen(i))
      continue;
    size_t begin = base.words[i - 1].end();
    while (isChosen(i + 1))
      ++i;
    std::string text = base.input.substr(begin, base.words[i].end() - begin);
    edits.push_back({begin, text.size(), isLonger ? text + text : ""});
  }
  if (count)
    edits.push_back(
        {base.words[*count].offset, base.words[*count].text.size(), utostr(isLonger ? length + 1 : length - 1)});
  return applyEdits(base.input, edits);
}

VariedTests varyTests(const Program &reference, ArrayRef<ProgramTest> tests, bool checkUndefined, uint64_t seed,
                      const Budget &budget) {
  constexpr size_t Shortest = 30, Attempts = 3000, MostWithin = 300, MostBeyond = 150;
  constexpr uint64_t FewSteps = 100'000, Growth = 4, AllSteps = 100'000'000;
  TestVariation variation(reference, seed);
  std::vector<InputReading> bases;
  std::set<std::string> known;
  uint64_t steps = FewSteps, spent = 0;
  for (const ProgramTest &test : tests) {
    known.insert(test.input);
    // Where the tests allow it, undefined behavior drops an input even if it is otherwise ignored.
    for (bool isStrict : {true, checkUndefined}) {
      if (bases.size() == Shortest)
        break;
      InputReading reading{.input = test.input, .isStrict = isStrict};
      InputWatcher(reference, reading).run(bases.empty() ? AllSteps : std::max(steps, AllSteps / MostWithin));
      if (reading.outcome.kind != Outcome::Kind::Finished)
        continue;
      steps = std::max(steps, Growth * reading.outcome.steps);
      variation.learn(bases.emplace_back(std::move(reading)));
      break;
    }
  }
  VariedTests result;
  size_t given = bases.size();
  for (size_t i = 0; given && i < Attempts && spent < AllSteps && result.within.size() < MostWithin &&
                     budget.exceeded() == Budget::Limit::None;
       ++i) {
    const InputReading &base = bases[variation.below(i % 2 ? bases.size() : given)];
    InputReading reading{.input = variation.varied(base), .isStrict = base.isStrict};
    if (!known.insert(reading.input).second)
      continue;
    InputWatcher(reference, reading).run(steps);
    spent += reading.outcome.steps;
    result.dropped += reading.outcome.kind != Outcome::Kind::Finished;
    if (reading.outcome.kind != Outcome::Kind::Finished || reading.unread != base.unread ||
        reading.endings != base.endings)
      continue;
    ProgramTest test{"", reading.input, trimmedOutput(reading.output), reading.output, reading.outcome.steps};
    if (variation.isWithin(reading)) {
      result.within.push_back(std::move(test));
      bases.push_back(std::move(reading));
    } else if (result.beyond.size() < MostBeyond) {
      result.beyond.push_back(std::move(test));
    }
  }
  for (std::vector<ProgramTest> *some : {&result.within, &result.beyond})
    stable_sort(*some, [](const ProgramTest &a, const ProgramTest &b) { return a.input.size() < b.input.size(); });
  return result;
}

} // namespace tenon::seq
