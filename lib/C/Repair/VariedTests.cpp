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
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"

#include <cmath>
#include <random>
#include <set>

using namespace llvm;

namespace tenon::seq {

namespace {

/// The role of a word (a token of the test input): the call that reads it, its position among the words that this call
/// reads, and whether it is a symbol like `+`.
using WordKind = std::tuple<ExprId, size_t, bool>;

struct InputWord {
  size_t offset;
  std::string text;
  WordKind kind;
  std::optional<double> numericValue = {};
};

/// One test input, split into the words that the program read, with the output and outcome of that run.
struct ObservedInput {
  std::string input, output = {};
  Outcome outcome = {};
  std::vector<InputWord> words = {}; ///< The words that the program read.
  size_t endOfLastWord = 0;          ///< The offset in `input` at which the last word that was read ends.
  size_t readsAtEndOfInput = 0;
};

class InputWatcher final : public RunObserver {
public:
  InputWatcher(const Program &watched, const Budget &budget) : program(watched), runner(watched, budget) {}

  ObservedInput observeRun(const std::string &input, uint64_t steps, bool checkUndefined) {
    observation = {input};
    words = splitWords(observation.input);
    erase_if(words, [](StringRef word) { return word.trim().empty(); });
    RunOptions options{NoBound, false, steps, checkUndefined, LoopIterations(), input, appendingTo(observation.output)};
    observation.outcome = runner.run({}, options, Substitution(), {}, this);
    return std::move(observation);
  }

  void entered(ExprId call, FunctionId) override { callStack.push_back(call); }
  void left(FunctionId function) override {
    ExprId call = callStack.pop_back_val();
    const Function &callee = program.functions[function];
    if (!callee.isLibrary || !program.exprs[call].source.range.isValid() ||
        !is_contained({"scanf", "fscanf", "getchar", "getc", "fgetc", "gets", "fgets"}, StringRef(callee.name)))
      return;
    auto isCursor = [](const Variable &variable) { return variable.isGenerated && variable.name == "__in"; };
    auto cursor = static_cast<VarId>(find_if(program.variables, isCursor) - program.variables.begin());
    auto position = static_cast<size_t>(static_cast<int64_t>(runner.valueOf(cursor)));
    observation.readsAtEndOfInput += position >= observation.input.size();
    for (auto [place, word] : enumerate(ArrayRef(words).drop_front(observation.words.size()))) {
      auto offset = static_cast<size_t>(word.data() - observation.input.data());
      if (offset >= position)
        break;
      observation.words.push_back({offset, word.str(), {call, place, isASCII(word) && !isAlnum(word.back())}});
      // Treat longer numbers as text, since a `double` would lose digits.
      if (double number = 0; word.size() <= 15 && word.ltrim("-.0123456789").empty() && to_float(word, number))
        observation.words.back().numericValue = number;
      observation.endOfLastWord = offset + word.size();
    }
  }

private:
  const Program &program;
  Runner runner;
  ObservedInput observation;
  std::vector<StringRef> words;
  SmallVector<ExprId> callStack;
};

/// Properties of a number in a test input. A generated number may only have those that occur in the user's tests. So a
/// number that always gives the length of a list still does, and a list that is always sorted stays sorted.
enum WordTrait : unsigned {
  IsNotAListLength = 1,
  IsNotAWordLength = 2,
  AbovePreviousNumber = 4,
  BelowPreviousNumber = 8,
  AscendsInList = 16,
  DescendsInList = 32
};

/// The values and properties that the input words of one WordKind have in the user's tests.
struct WordKindProfile {
  std::vector<std::string> seenWords;
  double minValue = HUGE_VAL, maxValue = -HUGE_VAL;
  size_t minLength = SIZE_MAX, maxLength = 0, decimalPlaces = 0, zeroPaddedWidth = 0;
  unsigned seenTraits = 0;
  bool hasNonNumericWord = false, isKeyword = false, hasOnlyBinaryDigits = true;

  /// Returns true if the words are numbers. Strings of three or more binary digits count as text.
  bool isNumeric() const { return !hasNonNumericWord && (maxLength <= 2 || !hasOnlyBinaryDigits); }
  bool isInRange(const InputWord &word) const {
    return isNumeric() ? word.numericValue >= minValue && word.numericValue <= maxValue
                       : word.text.size() >= minLength && word.text.size() <= maxLength;
  }
};

class InputMutator {
public:
  InputMutator(const Program &program, const VariationOptions &options);
  void learnInputFormat(const ObservedInput &test);
  bool matchesInputFormat(const ObservedInput &reading) const;
  std::string mutateInput(const ObservedInput &base);
  size_t randomBelow(size_t limit) { return static_cast<size_t>(random() % limit); }

private:
  template <typename Range> const auto &randomElementOf(const Range &range) { return range[randomBelow(range.size())]; }
  std::string mutateNumber(const ObservedInput &base, const InputWord &word, const WordKindProfile &range);
  std::string mutateText(std::string text, const WordKindProfile &range);

  bool exceedsTestRanges;
  std::mt19937_64 random;
  std::vector<double> programConstants{1}; ///< The program's constants, near which its behavior is likely to change.
  std::set<std::string> programStringLiterals;
  std::map<WordKind, WordKindProfile> profileOfKind;
};

} // namespace

static std::vector<unsigned> traitsOf(ArrayRef<InputWord> words) {
  std::map<WordKind, size_t> wordCountOfKind;
  std::set<double> counts, lengths;
  for (const InputWord &word : words) {
    ++wordCountOfKind[word.kind];
    counts.insert(double(std::get<size_t>(word.kind) + 1));
    if (!word.numericValue || word.text.size() > 1)
      lengths.insert(double(word.text.size()));
  }
  for (size_t count : make_second_range(wordCountOfKind))
    counts.insert(double(count));
  std::vector<unsigned> traits(words.size());
  for (auto [i, word] : enumerate(words)) {
    const InputWord &last = words[i ? i - 1 : 0];
    if (word.numericValue)
      traits[i] = IsNotAListLength * !counts.contains(*word.numericValue) |
                  IsNotAWordLength * !lengths.contains(*word.numericValue);
    if (bool isList = last.kind == word.kind;
        word.numericValue && last.numericValue && word.numericValue != last.numericValue)
      traits[i] |= word.numericValue > last.numericValue ? (isList ? AscendsInList : AbovePreviousNumber)
                                                         : (isList ? DescendsInList : BelowPreviousNumber);
  }
  return traits;
}

InputMutator::InputMutator(const Program &program, const VariationOptions &options)
    : exceedsTestRanges(options.exceedsTestRanges), random(options.seed) {
  for (const Expr &node : program.exprs)
    if (node.op == Op::Constant && !node.isImplicit && node.source.range.isValid() && node.constant)
      programConstants.push_back(node.type.isFloat ? doubleFromBits(node.constant)
                                                   : static_cast<double>(node.constant));
  for (const Variable &variable : program.variables)
    if (variable.isLiteral && variable.isGenerated)
      programStringLiterals.emplace(variable.initialValues.begin(), variable.initialValues.end());
}

void InputMutator::learnInputFormat(const ObservedInput &test) {
  for (auto [word, traits] : zip(test.words, traitsOf(test.words))) {
    WordKindProfile &range = profileOfKind[word.kind];
    range.seenWords.push_back(word.text);
    range.seenTraits |= traits;
    range.minLength = std::min(range.minLength, word.text.size());
    range.maxLength = std::max(range.maxLength, word.text.size());
    range.hasNonNumericWord |= !word.numericValue;
    range.hasOnlyBinaryDigits &= word.text.find_first_not_of("01") == std::string::npos;
    // Treat non-ASCII words as keywords, which are only replaced whole, since an edit could split a UTF-8 character.
    range.isKeyword |= std::get<bool>(word.kind) || programStringLiterals.contains(word.text) || !isASCII(word.text);
    range.minValue = std::min(range.minValue, word.numericValue.value_or(HUGE_VAL));
    range.maxValue = std::max(range.maxValue, word.numericValue.value_or(-HUGE_VAL));
    auto [whole, fraction] = StringRef(word.text).split('.');
    range.decimalPlaces = std::max(range.decimalPlaces, fraction.size());
    if (whole.size() > 1 && whole.front() == '0')
      range.zeroPaddedWidth = word.text.size();
  }
}

bool InputMutator::matchesInputFormat(const ObservedInput &reading) const {
  for (auto [word, traits] : zip(reading.words, traitsOf(reading.words))) {
    auto range = profileOfKind.find(word.kind);
    if (range == profileOfKind.end())
      return false;
    unsigned added = traits & ~range->second.seenTraits;
    if (exceedsTestRanges ? (added & (IsNotAListLength | IsNotAWordLength)) != 0
                          : added || !range->second.isInRange(word))
      return false;
  }
  return true;
}

std::string InputMutator::mutateNumber(const ObservedInput &base, const InputWord &word, const WordKindProfile &range) {
  // Even beyond the range of the tests, generate negative numbers only if the tests have some, since most exercises
  // rule them out.
  double least = exceedsTestRanges ? std::min(2 * range.minValue, 0.0) : range.minValue;
  double most = exceedsTestRanges ? std::max(2 * range.maxValue, tuning::MinWidenedInputMaximum) : range.maxValue;
  double unit = std::pow(10, -double(range.decimalPlaces)), step = unit * (double(randomBelow(3)) - 1);
  double any = least + (most - least) * std::ldexp(double(random() >> 11), -53),
         constant = randomElementOf(programConstants);
  // Prefer values that expose mistakes: ties, the ends of the range, and the program's constants and their multiples.
  double edges[] = {randomElementOf(base.words).numericValue.value_or(any), *word.numericValue,
                    randomBelow(2) ? least : most, constant, std::round(any / constant) * constant};
  double number = randomBelow(3) ? randomElementOf(ArrayRef(edges)) : any;
  number += randomBelow(2) ? step : 0;
  // Adding 0.0 avoids "-0".
  number = std::round((number >= least && number <= most ? number : any) / unit) * unit + 0.0;
  std::string text;
  raw_string_ostream(text) << format("%0*.*f", int(range.zeroPaddedWidth), int(range.decimalPlaces), number);
  return text;
}

std::string InputMutator::mutateText(std::string text, const WordKindProfile &range) {
  if (range.isKeyword)
    return randomElementOf(range.seenWords);
  // Each edit replaces, inserts or drops a letter.
  for (size_t edits = 1 + randomBelow(3); edits > 0; --edits) {
    size_t place = randomBelow(text.size()), dropped = randomBelow(2), added = text.size() > 1 ? randomBelow(2) : 1;
    text.replace(place, dropped, added, randomElementOf(randomElementOf(range.seenWords)));
  }
  return text;
}

std::string InputMutator::mutateInput(const ObservedInput &base) {
  std::vector<SourceEdit> edits;
  size_t rarity = randomBelow(2) ? 1 + randomBelow(2) : base.words.size();
  for (const InputWord &word : base.words)
    if (const WordKindProfile &range = profileOfKind.at(word.kind); !randomBelow(rarity))
      edits.push_back(
          {word.offset, word.text.size(),
           range.isNumeric() && word.numericValue ? mutateNumber(base, word, range) : mutateText(word.text, range)});
  return applyEdits(base.input, edits);
}

std::vector<ProgramTest> generateTests(const Program &program, ArrayRef<ProgramTest> tests,
                                       const VariationOptions &options, const Budget &budget) {
  InputMutator variation(program, options);
  InputWatcher watcher(program, budget);
  uint64_t steps = tuning::StepsPerGeneratedTest, spent = 0,
           allSteps = tuning::StepsPerGeneratedTest * options.testCount;
  auto read = [&](const std::string &input, uint64_t most) {
    ObservedInput reading = watcher.observeRun(input, most, options.checkUndefined);
    spent += reading.outcome.steps;
    return reading;
  };
  auto goesOn = [&] { return spent < allSteps && budget.exceeded() == Budget::Limit::None; };
  std::vector<ObservedInput> bases;
  std::set<std::string> known;
  for (const ProgramTest &test : tests.take_front(tuning::MaxSeedTestsForGeneration)) {
    known.insert(test.input);
    // Spend at most half of the steps on running the given tests.
    if (ObservedInput reading = read(test.input, (allSteps - std::min(2 * spent, allSteps)) / 2);
        reading.outcome.kind == Outcome::Kind::Finished) {
      steps = std::max(steps, tuning::GeneratedTestStepFactor * reading.outcome.steps);
      variation.learnInputFormat(bases.emplace_back(std::move(reading)));
    }
  }
  std::vector<ProgramTest> result;
  size_t given = bases.size();
  for (size_t i = 0; given && i < tuning::AttemptsPerGeneratedTest * options.testCount &&
                     result.size() < options.testCount && goesOn();
       ++i) {
    const ObservedInput &base = bases[variation.randomBelow(i % 2 ? bases.size() : given)];
    ObservedInput reading = read(variation.mutateInput(base), steps);
    // If a mutated count made the program read fewer words, drop the unread ones, so that the list matches its count.
    if (std::string cut = reading.input.substr(0, reading.endOfLastWord) + base.input.substr(base.endOfLastWord);
        cut != reading.input)
      reading = read(cut, steps);
    if (reading.outcome.kind != Outcome::Kind::Finished || reading.readsAtEndOfInput != base.readsAtEndOfInput ||
        !variation.matchesInputFormat(reading) || !known.insert(reading.input).second)
      continue;
    result.push_back({"", reading.input, trimmedOutput(reading.output), reading.output, reading.outcome.steps});
    bases.push_back(std::move(reading));
  }
  stable_sort(result, [](const ProgramTest &a, const ProgramTest &b) { return a.input.size() < b.input.size(); });
  return result;
}

} // namespace tenon::seq
