//===- OptionUses.cpp - What shared options mean in each command ----------===//

#include "OptionUses.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::driver {

namespace {

/// Lists of commands and of options are separated by spaces.
struct HiddenOptions {
  StringRef commands, options;
};

struct OwnMeaning {
  StringRef commands;
  OptionUse use;
};

} // namespace

static constexpr HiddenOptions Hidden[] = {
    {"test", "strict"},
    {"lts", "quiet"},
    {"animate", "o quiet"},
    {"view", "quiet verbose"},
    {"follow drive", "jobs"},
    {"grade", "verbose"},
    {"fmt", "format verbose max-states jobs compat D"},
    {"lsp", "format o quiet verbose stdio clientProcessId"},
    {"guide help completion", "format"},
    {"guide help completion man", "quiet verbose timeout max-memory max-states jobs compat D"},
};

static ArrayRef<OwnMeaning> ownMeanings() {
  static const OwnMeaning rows[] = {
      {"check test verify", {"format", "", {{"text", ""}, {"json", ""}, {"sarif", ""}}}},
      {"interface repair synthesize lts compare animate follow drive", {"format", "", {{"text", ""}, {"json", ""}}}},
      {"view", {"format", "What is written", {{"text", "the HTML report (default)"}, {"json", "only its data"}}}},
      {"grade", {"format", "", {{"text", ""}, {"json", ""}, {"csv", ""}}}},
      {"man", {"format", "What is written", {{"text", "a man page (default)"}, {"markdown", ""}}}},
      {"man", {"o", "Write to this file, or all man pages into this folder"}},

      {"test grade", {"quiet", "Leave out the files that pass"}},
      {"follow", {"quiet", "Leave out the accepted logs"}},
      {"drive", {"quiet", "Print nothing if all tests pass"}},
      {"fmt", {"quiet", "With --check, list no files"}},
      {"test", {"verbose", "Print the whole report of each file"}},
      {"lts", {"verbose", "Log the progress"}},
      {"animate", {"verbose", "Also show the library's variables, and all waiting threads"}},
      {"follow drive", {"verbose", "Shorten no list or trace, and add statistics"}},

      {"test", {"timeout", "The time for each file (default: 60)"}},
      {"grade", {"timeout", "The time for each submission (default: 10)"}},
      {"lsp", {"timeout", "The time for each check or repair (default: 60)"}},
      {"test", {"max-memory", "The memory for each file (default: 2)"}},
      {"grade", {"max-memory", "The memory for each submission (default: 1)"}},
      {"lsp", {"max-memory", "The memory for each check or repair (default: 4)"}},
      {"view", {"max-states", "Build graphs of at most N states (default: 100000)"}},
      {"check verify", {"jobs", "Use up to N threads (default: all processors, at most 64)"}},
      {"repair", {"jobs", "Try up to N edits at once (default: all processors, at most 8)"}},
      {"test grade", {"jobs", "Check N files at once (default: as processors and memory allow)"}},

      {"check test repair view lsp", {"D", "Override a constant, the default of a parameter, or a C macro"}},
      {"check test view", {"system", "Ignore the goals, and run the default checks on this process or composite"}},
      {"compare", {"system", "With two files, the definition to compare in each"}},
      {"interface", {"component", "The component whose interface is wanted"}},
      {"interface", {"property", "The property that must hold"}},
      {"repair view", {"unwind", "C: the bound on loops and recursion in bounded model checking (default: 5)"}},
      {"follow", {"coverage", "List the parts of the model that no log reaches"}},
      {"drive", {"coverage", "List the parts of the model that no test reaches"}},
      {"repair", {"seed", "The seed of random walks and of the inputs for --reference (default: 1)"}},
      {"drive", {"seed", "The same seed gives the same random tests (default: 1)"}},
      {"follow", {"explain", "Show the run that explains an accepted log"}},
      {"view", {"alternatives", "Show up to N repairs of a model (default: 3)"}},
      {"view", {"max-size", "Make at most N mutations in one repair (default: 1)"}},
  };
  return rows;
}

std::vector<OptionUse> optionUsesOf(StringRef command) {
  std::vector<OptionUse> uses;
  for (const HiddenOptions &row : Hidden)
    if (is_contained(split(row.commands, ' '), command))
      for (StringRef name : split(row.options, ' '))
        uses.push_back({.name = name, .isHidden = true});
  for (const OwnMeaning &row : ownMeanings())
    if (is_contained(split(row.commands, ' '), command))
      uses.push_back(row.use);
  return uses;
}

} // namespace tenon::driver
