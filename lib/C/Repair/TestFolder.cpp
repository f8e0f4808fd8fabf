//===- TestFolder.cpp - Inputs and expected outputs in files --------------===//

#include "tenon/C/Repair/TestRepair.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::seq {

static constexpr StringLiteral InputWords[] = {"in", "inp", "input", "inputs", "stdin"};
/// The words in a path that mark an expected output, the most reliable first. If both `x.ans` and `x.out` exist, the latter is probably just the output of some run.
static constexpr StringLiteral OutputWords[] = {"ans", "answer", "answers", "expected", "exp",   "ok",
                                                "sol", "out",    "output",  "outputs",  "stdout"};

namespace {

struct TestFile {
  explicit TestFile(StringRef name) : path(name), extension(sys::path::extension(name).substr(1).lower()) {
    for (StringRef rest = name; !rest.empty();) {
      StringRef word = isAlpha(rest.front()) ? rest.take_while(isAlpha) : rest.take_front();
      bool isRole = is_contained(InputWords, word.lower()) || is_contained(OutputWords, word.lower());
      if (isRole)
        words.push_back(word.lower());
      pattern += isRole ? "*" : word;
      rest = rest.drop_front(word.size());
    }
  }

  std::string path, extension;
  std::string pattern; ///< The path with `*` for each of the InputWords and OutputWords, such as `test3.*` for `test3.in`.
  std::vector<std::string> words; ///< The words that `*` replaces in `pattern`, in lower case.
};

/// An input file and an output file whose paths differ only in words like `in` and `out`, such as `1.in` and `1.out`.
struct TestFilePair {
  /// How uncertain a pairing is, since a word like `in` may also be part of a test's own name. The smallest value wins.
  struct Doubt {
    size_t inputWords = 0, keptWords = 0, firstChange = SIZE_MAX;
    auto operator<=>(const Doubt &) const = default;
  };
  std::string input, output;
  Doubt doubt;
  ptrdiff_t wordRank = 0; ///< The index in OutputWords of the word that marks the output file.
};

} // namespace

static std::optional<TestFilePair> pairByWords(const TestFile &input, const TestFile &output) {
  if (input.words == output.words || is_contained(OutputWords, input.extension) ||
      is_contained(InputWords, output.extension))
    return std::nullopt;
  TestFilePair pair{input.path, output.path, {}};
  for (size_t i = 0; i < std::min(input.words.size(), output.words.size()); ++i) {
    bool isInputWord = is_contained(InputWords, input.words[i]);
    if (isInputWord)
      ++pair.doubt.inputWords;
    if (input.words[i] == output.words[i]) {
      ++pair.doubt.keptWords;
      continue;
    }
    if (!isInputWord || !is_contained(OutputWords, output.words[i]))
      return std::nullopt;
    pair.doubt.firstChange = std::min(pair.doubt.firstChange, i);
    pair.wordRank = std::max(pair.wordRank, find(OutputWords, output.words[i]) - std::begin(OutputWords));
  }
  return pair;
}

/// Returns all plausible pairs of an input and an output file, best first.
static std::vector<TestFilePair> possibleTestPairs(ArrayRef<std::string> names) {
  std::map<std::string, std::vector<TestFile>> byPattern;
  for (const std::string &name : names) {
    TestFile file(name);
    byPattern[file.pattern].push_back(file);
  }
  std::vector<TestFilePair> pairs;
  for (const std::vector<TestFile> &files : make_second_range(byPattern))
    for (const TestFile &input : files)
      for (const TestFile &output : files)
        if (std::optional<TestFilePair> pair = pairByWords(input, output))
          pairs.push_back(std::move(*pair));
  stable_sort(pairs, [](const TestFilePair &a, const TestFilePair &b) {
    return std::tie(a.doubt, a.wordRank) < std::tie(b.doubt, b.wordRank);
  });
  return pairs;
}

/// Maps each input file to its output file, or to an empty name if that is missing.
static std::map<std::string, std::string> pairTestFiles(ArrayRef<std::string> sorted) {
  std::map<std::string, std::string> pairs;
  std::map<std::string, TestFilePair::Doubt> taken;
  for (const TestFilePair &pair : possibleTestPairs(sorted)) {
    auto hasBetter = [&](const std::string &name) { return taken.contains(name) && taken[name] < pair.doubt; };
    if (hasBetter(pair.input) || hasBetter(pair.output))
      continue;
    taken[pair.input] = taken[pair.output] = pair.doubt;
    pairs.try_emplace(pair.input, pair.output);
  }
  for (const std::string &name : sorted) {
    if (taken.contains(name))
      continue;
    StringRef stem = name;
    bool isInput = stem.consume_back_insensitive(".in");
    for (const char *ending : {".ans", ".a", ".expected", ".out", ".ANS", ".A", ".EXPECTED", ".OUT"})
      if (binary_search(sorted, stem.str() + ending) && (isInput || !sys::path::has_extension(name)))
        pairs.try_emplace(name, stem.str() + ending);
    if (isInput || (is_contained(InputWords, sys::path::filename(name).take_while(isAlpha).lower()) &&
                    is_contained({"", ".txt"}, sys::path::extension(name).lower())))
      pairs.try_emplace(name);
  }
  return pairs;
}

/// Converts Windows line endings, whose carriage returns are not part of a test.
static std::string plainTestText(StringRef text) {
  SmallVector<StringRef> lines;
  text.split(lines, "\r\n");
  return join(lines, "\n");
}

Expected<std::vector<ProgramTest>> readTests(StringRef folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (sys::fs::recursive_directory_iterator file(folder, error, /*follow_symlinks=*/false), end; !error && file != end;
       file.increment(error))
    if (sys::path::filename(file->path()).starts_with("."))
      file.no_push();
    else if (sys::fs::is_regular_file(file->path()))
      names.push_back(StringRef(file->path()).substr(folder.size()).ltrim('/').str());
  if (error)
    return problem("cannot read the folder '" + folder + "': " + error.message());
  llvm::sort(names);
  std::vector<ProgramTest> tests;
  for (const auto &[inputName, outputName] : pairTestFiles(names)) {
    if (outputName.empty())
      return problem("the input '" + inputName + "' in '" + folder + "' has no expected output");
    auto input = readInput((folder + "/" + inputName).str()), output = readInput((folder + "/" + outputName).str());
    if (!input || !output)
      return problem("cannot read '" + folder + "/" + (input ? outputName : inputName) +
                     "': " + (input ? output : input).getError().message());
    std::string written = plainTestText((*output)->getBuffer());
    tests.push_back({inputName, plainTestText((*input)->getBuffer()), trimmedOutput(written), written});
  }
  if (tests.empty())
    return problem("there are no tests in '" + folder + "': they are pairs like 1.in and 1.out, or input1 and output1");
  stable_sort(tests, [](const ProgramTest &a, const ProgramTest &b) { return a.input.size() < b.input.size(); });
  return tests;
}

} // namespace tenon::seq
