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
/// The words in a path that mark an expected output, the most reliable first. If both `x.ans` and `x.out` exist, the
/// latter is probably just the output of some run.
static constexpr StringLiteral OutputWords[] = {"ans", "answer", "answers", "expected", "exp",   "ok",
                                                "sol", "out",    "output",  "outputs",  "stdout"};

namespace {

struct TestFile {
  explicit TestFile(StringRef name) : path(name), extension(sys::path::extension(name).substr(1).lower()) {
    for (StringRef rest = name; !rest.empty();) {
      StringRef word = isAlpha(rest.front()) ? rest.take_while(isAlpha) : rest.take_front();
      bool isRole = is_contained(InputWords, word.lower()) || is_contained(OutputWords, word.lower());
      if (isRole)
        inputOutputWords.push_back(word.lower());
      pathPattern += isRole ? "*" : word;
      rest = rest.drop_front(word.size());
    }
  }

  std::string path, extension;
  std::string
      pathPattern; ///< The path with `*` for each of the InputWords and OutputWords, such as `test3.*` for `test3.in`.
  std::vector<std::string> inputOutputWords; ///< The words that `*` replaces in `pathPattern`, in lower case.
};

/// An input file and an output file whose paths differ only in words like `in` and `out`, such as `1.in` and `1.out`.
struct TestFilePair {
  /// How uncertain a pairing is, since a word like `in` may also be part of a test's own name. The smallest value wins.
  struct Ambiguity {
    size_t inputWordCount = 0, unchangedWordCount = 0, firstChangedWord = SIZE_MAX;
    auto operator<=>(const Ambiguity &) const = default;
  };
  std::string inputPath, outputPath;
  Ambiguity ambiguity;
  ptrdiff_t outputWordRank = 0; ///< The index in OutputWords of the word that marks the output file.
};

} // namespace

static std::optional<TestFilePair> pairByWords(const TestFile &input, const TestFile &output) {
  if (input.inputOutputWords == output.inputOutputWords || is_contained(OutputWords, input.extension) ||
      is_contained(InputWords, output.extension))
    return std::nullopt;
  TestFilePair pair{input.path, output.path, {}};
  for (size_t i = 0; i < std::min(input.inputOutputWords.size(), output.inputOutputWords.size()); ++i) {
    bool isInputWord = is_contained(InputWords, input.inputOutputWords[i]);
    if (isInputWord)
      ++pair.ambiguity.inputWordCount;
    if (input.inputOutputWords[i] == output.inputOutputWords[i]) {
      ++pair.ambiguity.unchangedWordCount;
      continue;
    }
    if (!isInputWord || !is_contained(OutputWords, output.inputOutputWords[i]))
      return std::nullopt;
    pair.ambiguity.firstChangedWord = std::min(pair.ambiguity.firstChangedWord, i);
    pair.outputWordRank =
        std::max(pair.outputWordRank, find(OutputWords, output.inputOutputWords[i]) - std::begin(OutputWords));
  }
  return pair;
}

/// Returns all plausible pairs of an input and an output file, best first.
static std::vector<TestFilePair> possibleTestPairs(ArrayRef<std::string> names) {
  std::map<std::string, std::vector<TestFile>> byPattern;
  for (const std::string &name : names) {
    TestFile file(name);
    byPattern[file.pathPattern].push_back(file);
  }
  std::vector<TestFilePair> pairs;
  for (const std::vector<TestFile> &files : make_second_range(byPattern))
    for (const TestFile &input : files)
      for (const TestFile &output : files)
        if (std::optional<TestFilePair> pair = pairByWords(input, output))
          pairs.push_back(std::move(*pair));
  stable_sort(pairs, [](const TestFilePair &a, const TestFilePair &b) {
    return std::tie(a.ambiguity, a.outputWordRank) < std::tie(b.ambiguity, b.outputWordRank);
  });
  return pairs;
}

/// Maps each input file to its output file, or to an empty name if that is missing.
static std::map<std::string, std::string> pairTestFiles(ArrayRef<std::string> sorted) {
  std::map<std::string, std::string> pairs;
  std::map<std::string, TestFilePair::Ambiguity> taken;
  for (const TestFilePair &pair : possibleTestPairs(sorted)) {
    auto hasBetter = [&](const std::string &name) { return taken.contains(name) && taken[name] < pair.ambiguity; };
    if (hasBetter(pair.inputPath) || hasBetter(pair.outputPath))
      continue;
    taken[pair.inputPath] = taken[pair.outputPath] = pair.ambiguity;
    pairs.try_emplace(pair.inputPath, pair.outputPath);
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
static std::string withUnixLineEndings(StringRef text) {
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
    std::string written = withUnixLineEndings((*output)->getBuffer());
    tests.push_back({inputName, withUnixLineEndings((*input)->getBuffer()), trimmedOutput(written), written});
  }
  if (tests.empty())
    return problem("there are no tests in '" + folder + "': they are pairs like 1.in and 1.out, or input1 and output1");
  stable_sort(tests, [](const ProgramTest &a, const ProgramTest &b) { return a.input.size() < b.input.size(); });
  return tests;
}

} // namespace tenon::seq
