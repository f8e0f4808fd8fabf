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

/// The path with `*` for each of the words, in any case; empty if it has none of them.
static std::string withWordsMasked(StringRef path, ArrayRef<StringRef> words) {
  std::string masked;
  for (StringRef rest = path; !rest.empty();) {
    StringRef word = isAlpha(rest.front()) ? rest.take_while(isAlpha) : rest.take_front();
    masked += is_contained(words, word.lower()) ? "*" : word;
    rest = rest.drop_front(word.size());
  }
  return masked == path ? "" : masked;
}

/// For each input among the files, its output; an empty name if that is missing.
static std::map<std::string, std::string> pairTestFiles(ArrayRef<std::string> sorted) {
  std::map<std::string, std::string> pairs, outputs;
  // An `x.out` beside an `x.ans` is what some run has printed, so the latter comes first.
  std::vector<StringRef> words;
  for (StringRef word :
       {"ans", "answer", "answers", "expected", "exp", "ok", "sol", "out", "output", "outputs", "stdout"}) {
    words.push_back(word);
    for (const std::string &name : sorted)
      outputs.try_emplace(withWordsMasked(name, words), name);
  }
  for (const std::string &name : sorted) {
    StringRef stem = name;
    bool isInput = stem.consume_back_insensitive(".in");
    std::string key = withWordsMasked(name, {"in", "inp", "input", "inputs", "stdin"});
    if (!key.empty() && outputs.contains(key))
      pairs[name] = outputs[key];
    for (const char *ending : {".ans", ".a", ".expected", ".out", ".ANS", ".A", ".EXPECTED", ".OUT"})
      if (binary_search(sorted, stem.str() + ending) && (isInput || !sys::path::has_extension(name)))
        pairs.try_emplace(name, stem.str() + ending);
    if (isInput ||
        (sys::path::filename(key).starts_with("*") && is_contained({"", ".txt"}, sys::path::extension(name).lower())))
      pairs.try_emplace(name);
  }
  return pairs;
}

/// Editors on Windows add a byte order mark and carriage returns, which are no part of a test.
static std::string plainTestText(StringRef text) {
  text.consume_front("\xEF\xBB\xBF");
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
