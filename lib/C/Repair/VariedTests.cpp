//===- VariedTests.cpp - Generating tests from a reference solution -------===//
//
// An exercise does not describe its inputs, but the way a correct program reads them reveals their format. Words that
// the same statement reads are of one *kind*, and are mutated randomly in the same way. A new input is kept if the
// program reads it like a test, and each word has only properties that its kind has in the tests.
//
//===----------------------------------------------------------------------===//

#include "VariedTests.h"

#include "ExpectedOutput.h"

#include "tenon/C/Read/FloatingPoint.h"
#include "tenon/Repair/Edits/SourceEdit.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"

#include <cmath>
#include <random>
#include <set>

using namespace llvm;

namespace tenon::seq {

namespace {

/// The role of a word (a token of the test input): the call that reads it, its position among the words that this call reads, and whether it is a symbol like `+`.
using WordKind = std::tuple<ExprId, size_t, bool>;

struct InputWord {
  size_t offset;
  std::string text;
  WordKind kind;
  std::optional<double> number = {};
};

/// One test input, split into the words that the program read, with the output and outcome of that run.
struct InputReading {
  std::string input, output = {};
  Outcome outcome = {};
  std::vector<InputWord> words = {}; ///< The words that the program read.
  size_t end = 0; ///< The offset in `input` at which the last word that was read ends.
  size_t endings = 0;
};

class InputWatcher final : public RunObserver {
public:
  InputWatcher(const Program &watched, const Budget &budget) : program(watched), runner(watched, budget) {}

  InputReading read(const std::string &input, uint64_t steps, bool checkUndefined) {
    reading = {input};
    words = splitWords(reading.input);
    erase_if(words, [](StringRef word) { return word.trim().empty(); });
    RunOptions options{NoBound, false, steps, checkUndefined, LoopIterations(), input, appendingTo(reading.output)};
    reading.outcome = runner.run({}, options, Substitution(), {}, this);
    return std::move(reading);
  }

  void entered(ExprId call, FunctionId) override { calls.push_back(call); }
  void left(FunctionId function) override {
    ExprId call = calls.pop_back_val();
    const Function &callee = program.functions[function];
    if (!callee.isLibrary || !program.exprs[call].source.range.isValid() ||
        !is_contained({"scanf", "fscanf", "getchar", "getc", "fgetc", "gets", "fgets"}, StringRef(callee.name)))
      return;
    auto isCursor = [](const Variable &variable) { return variable.isHidden && variable.name == "__in"; };
    auto cursor = static_cast<VarId>(find_if(program.variables, isCursor) - program.variables.begin());
    auto position = static_cast<size_t>(static_cast<int64_t>(runner.valueOf(cursor)));
    reading.endings += position >= reading.input.size();
    for (auto [place, word] : enumerate(ArrayRef(words).drop_front(reading.words.size()))) {
      auto offset = static_cast<size_t>(word.data() - reading.input.data());
      if (offset >= position)
        break;
      reading.words.push_back({offset, word.str(), {call, place, isASCII(word) && !isAlnum(word.back())}});
      // Treat longer numbers as text, since a `double` would lose digits.
      if (double number = 0; word.size() <= 15 && word.ltrim("-.0123456789").empty() && to_float(word, number))
        reading.words.back().number = number;
      reading.end = offset + word.size();
    }
  }

private:
  const Program &program;
  Runner runner;
  InputReading reading;
  std::vector<StringRef> words;
  SmallVector<ExprId> calls;
};

/// Properties of a number in a test input. A generated number may only have those that occur in the user's tests. So a number that always gives the length of a list still does, and a list that is always sorted stays sorted.
enum WordTrait : unsigned { NoCount = 1, NoLength = 2, Above = 4, Below = 8, Rising = 16, Falling = 32 };

/// The values and properties that the input words of one WordKind have in the user's tests.
struct WordRange {
  std::vector<std::string> words;
  double least = HUGE_VAL, most = -HUGE_VAL;
  size_t shortest = SIZE_MAX, longest = 0, decimals = 0, width = 0;
  unsigned traits = 0;
  bool hasText = false, isKeyword = false, hasOnlyBits = true;

  /// Returns true if the words are numbers. Strings of three or more binary digits count as text.
  bool isNumeric() const { return !hasText && (longest <= 2 || !hasOnlyBits); }
  bool has(const InputWord &word) const {
    return isNumeric() ? word.number >= least && word.number <= most
                       : word.text.size() >= shortest && word.text.size() <= longest;
  }
};

class TestVariation {
public:
  TestVariation(const Program &program, const VariationOptions &options);
  void learn(const InputReading &test);
  bool fits(const InputReading &reading) const;
  std::string varied(const InputReading &base);
  size_t below(size_t limit) { return static_cast<size_t>(random() % limit); }

private:
  template <typename Range> const auto &anyOf(const Range &range) { return range[below(range.size())]; }
  std::string otherNumber(const InputReading &base, const InputWord &word, const WordRange &range);
  std::string otherText(std::string text, const WordRange &range);

  bool exceedsTestRanges;
  std::mt19937_64 random;
  std::vector<double> constants{1}; ///< The program's constants, near which its behavior is likely to change.
  std::set<std::string> literals;
  std::map<WordKind, WordRange> ranges;
};

} // namespace

static std::vector<unsigned> traitsOf(ArrayRef<InputWord> words) {
  std::map<WordKind, size_t> rounds;
  std::set<double> counts, lengths;
  for (const InputWord &word : words) {
    ++rounds[word.kind];
    counts.insert(double(std::get<size_t>(word.kind) + 1));
    if (!word.number || word.text.size() > 1)
      lengths.insert(double(word.text.size()));
  }
  for (size_t count : make_second_range(rounds))
    counts.insert(double(count));
  std::vector<unsigned> traits(words.size());
  for (auto [i, word] : enumerate(words)) {
    const InputWord &last = words[i ? i - 1 : 0];
    if (word.number)
      traits[i] = NoCount * !counts.contains(*word.number) | NoLength * !lengths.contains(*word.number);
    if (bool isList = last.kind == word.kind; word.number && last.number && word.number != last.number)
      traits[i] |= word.number > last.number ? (isList ? Rising : Above) : (isList ? Falling : Below);
  }
  return traits;
}

TestVariation::TestVariation(const Program &program, const VariationOptions &options)
    : exceedsTestRanges(options.exceedsTestRanges), random(options.seed) {
  for (const Expr &node : program.exprs)
    if (node.op == Op::Constant && !node.isImplicit && node.source.range.isValid() && node.constant)
      constants.push_back(node.type.isFloat ? realOf(node.constant) : static_cast<double>(node.constant));
  for (const Variable &variable : program.variables)
    if (variable.isLiteral && variable.isHidden)
      literals.emplace(variable.initial.begin(), variable.initial.end());
}

void TestVariation::learn(const InputReading &test) {
  for (auto [word, traits] : zip(test.words, traitsOf(test.words))) {
    WordRange &range = ranges[word.kind];
    range.words.push_back(word.text);
    range.traits |= traits;
    range.shortest = std::min(range.shortest, word.text.size());
    range.longest = std::max(range.longest, word.text.size());
    range.hasText |= !word.number;
    range.hasOnlyBits &= word.text.find_first_not_of("01") == std::string::npos;
    // Treat non-ASCII words as keywords, which are only replaced whole, since an edit could split a UTF-8 character.
    range.isKeyword |= std::get<bool>(word.kind) || literals.contains(word.text) || !isASCII(word.text);
    range.least = std::min(range.least, word.number.value_or(HUGE_VAL));
    range.most = std::max(range.most, word.number.value_or(-HUGE_VAL));
    auto [whole, fraction] = StringRef(word.text).split('.');
    range.decimals = std::max(range.decimals, fraction.size());
    if (whole.size() > 1 && whole.front() == '0')
      range.width = word.text.size();
  }
}

bool TestVariation::fits(const InputReading &reading) const {
  for (auto [word, traits] : zip(reading.words, traitsOf(reading.words))) {
    auto range = ranges.find(word.kind);
    if (range == ranges.end())
      return false;
    unsigned added = traits & ~range->second.traits;
    if (exceedsTestRanges ? (added & (NoCount | NoLength)) != 0 : added || !range->second.has(word))
      return false;
  }
  return true;
}

std::string TestVariation::otherNumber(const InputReading &base, const InputWord &word, const WordRange &range) {
  constexpr double Small = 10;
  // Even beyond the range of the tests, generate negative numbers only if the tests have some, since most exercises rule them out.
  double least = exceedsTestRanges ? std::min(2 * range.least, 0.0) : range.least;
  double most = exceedsTestRanges ? std::max(2 * range.most, Small) : range.most;
  double unit = std::pow(10, -double(range.decimals)), step = unit * (double(below(3)) - 1);
  double any = least + (most - least) * std::ldexp(double(random() >> 11), -53), constant = anyOf(constants);
  // Prefer values that expose mistakes: ties, the ends of the range, and the program's constants and their multiples.
  double edges[] = {anyOf(base.words).number.value_or(any), *word.number, below(2) ? least : most, constant,
                    std::round(any / constant) * constant};
  double number = below(3) ? anyOf(ArrayRef(edges)) : any;
  number += below(2) ? step : 0;
  // Adding 0.0 avoids "-0".
  number = std::round((number >= least && number <= most ? number : any) / unit) * unit + 0.0;
  std::string text;
  raw_string_ostream(text) << format("%0*.*f", int(range.width), int(range.decimals), number);
  return text;
}

std::string TestVariation::otherText(std::string text, const WordRange &range) {
  if (range.isKeyword)
    return anyOf(range.words);
  // Each edit replaces, inserts or drops a letter.
  for (size_t edits = 1 + below(3); edits > 0; --edits) {
    size_t place = below(text.size()), dropped = below(2), added = text.size() > 1 ? below(2) : 1;
    text.replace(place, dropped, added, anyOf(anyOf(range.words)));
  }
  return text;
}

std::string TestVariation::varied(const InputReading &base) {
  std::vector<SourceEdit> edits;
  size_t rarity = below(2) ? 1 + below(2) : base.words.size();
  for (const InputWord &word : base.words)
    if (const WordRange &range = ranges.at(word.kind); !below(rarity))
      edits.push_back(
          {word.offset, word.text.size(),
           range.isNumeric() && word.number ? otherNumber(base, word, range) : otherText(word.text, range)});
  return applyEdits(base.input, edits);
}

std::vector<ProgramTest> generateTests(const Program &program, ArrayRef<ProgramTest> tests,
                                       const VariationOptions &options, const Budget &budget) {
  constexpr size_t Shortest = 30, AttemptsForTest = 10;
  constexpr uint64_t StepsForTest = 300'000, Growth = 4;
  TestVariation variation(program, options);
  InputWatcher watcher(program, budget);
  uint64_t steps = StepsForTest, spent = 0, allSteps = StepsForTest * options.count;
  auto read = [&](const std::string &input, uint64_t most) {
    InputReading reading = watcher.read(input, most, options.checkUndefined);
    spent += reading.outcome.steps;
    return reading;
  };
  auto goesOn = [&] { return spent < allSteps && budget.exceeded() == Budget::Limit::None; };
  std::vector<InputReading> bases;
  std::set<std::string> known;
  for (const ProgramTest &test : tests.take_front(Shortest)) {
    known.insert(test.input);
    // Spend at most half of the steps on running the given tests.
    if (InputReading reading = read(test.input, (allSteps - std::min(2 * spent, allSteps)) / 2);
        reading.outcome.kind == Outcome::Kind::Finished) {
      steps = std::max(steps, Growth * reading.outcome.steps);
      variation.learn(bases.emplace_back(std::move(reading)));
    }
  }
  std::vector<ProgramTest> result;
  size_t given = bases.size();
  for (size_t i = 0; given && i < AttemptsForTest * options.count && result.size() < options.count && goesOn(); ++i) {
    const InputReading &base = bases[variation.below(i % 2 ? bases.size() : given)];
    InputReading reading = read(variation.varied(base), steps);
    // If a mutated count made the program read fewer words, drop the unread ones, so that the list matches its count.
    if (std::string cut = reading.input.substr(0, reading.end) + base.input.substr(base.end); cut != reading.input)
      reading = read(cut, steps);
    if (reading.outcome.kind != Outcome::Kind::Finished || reading.endings != base.endings ||
        !variation.fits(reading) || !known.insert(reading.input).second)
      continue;
    result.push_back({"", reading.input, trimmedOutput(reading.output), reading.output, reading.outcome.steps});
    bases.push_back(std::move(reading));
  }
  stable_sort(result, [](const ProgramTest &a, const ProgramTest &b) { return a.input.size() < b.input.size(); });
  return result;
}

} // namespace tenon::seq
