//===- Help.cpp - What the help says beside the options -------------------===//

#include "Help.h"

#include "OptionChecks.h"
#include "OptionUses.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon::driver {

namespace {

struct Guidance {
  StringRef command;
  StringRef example;          ///< Its models are among the examples.
  StringRef success, failure; ///< What the exit codes 0 and 1 mean. An empty one does not occur.
  StringRef undecided = "Undecided: a limit was reached, or the question cannot be decided.";
};

} // namespace

static ArrayRef<Guidance> guidanceTable() {
  static const Guidance rows[] = {
      {"check", "spin_locks.fsp", "Every goal came out as expected.", "A goal failed, or checked nothing"},
      {"test", "lock.fsp mqtt.fsp --junit results.xml", "Every file passed or was skipped.",
       "A file failed, or has a warning"},
      {"verify", "channel.fsp --system Channel --property Order", "The property holds.",
       "It is violated, or checked nothing"},
      {"interface", "channel.fsp --component Output --property Order", "There is an interface, or yours is right.",
       "No environment will do, or your interface is wrong"},
      {"repair", "lost_wakeup.fsp --diff", "There is a repair or a guess, or nothing needs one.",
       "No repair was found"},
      {"synthesize", "water_tank.fsp", "The controllers are written.", "A controller does not exist"},
      {"lts", "lock.fsp CAREFUL --emit svg -o lock.svg", "The output is written.", ""},
      {"compare", "vending.fsp Open Moody", "The relation holds.", "It does not hold"},
      {"animate", "lock.fsp CAREFUL", "The session has ended.", ""},
      {"view", "mqtt.fsp -o mqtt.html", "The report is written, whatever the verdicts are.", ""},
      {"follow", "pool/pool.fsp server.jsonl", "Every log is accepted.", "A log is rejected, or violates a goal"},
      {"drive", "pool/pool.fsp --system Pool -- ./adapter", "The program passed all tests.", "A test failed"},
      {"grade", "exercise.fsp submissions --hints 2", "Every submission passed.", "A submission failed or has errors",
       "A submission is undecided, or may have been skipped."},
      {"fmt", "-i lock.fsp", "The files are formatted.", "With --check, a file needs formatting",
       "A limit was reached."},
      {"lsp", "--timeout 300", "The editor has shut the server down.", "The session has ended in another way", ""},
      {"guide", "-o SKILL.md", "The guide is written.", "", ""},
      {"help", "repair", "The help is written.", "", ""},
      {"completion", "bash -o tenon.bash", "The script is written.", "", ""},
      {"man", "check -o tenon-check.1", "The man page is written.", "", ""},
  };
  return rows;
}

static std::string exitStatusText(const Guidance &row, bool hasStrict) {
  std::string text = "0 " + row.success.str();
  if (!row.failure.empty())
    text += "\n1 " + row.failure.str() + (hasStrict ? "; or --strict met a warning." : ".");
  else if (hasStrict)
    text += "\n1 --strict met a warning.";
  text += "\n2 The input or the usage is wrong, or the output cannot be written.";
  return row.undecided.empty() ? text : text + "\n3 " + row.undecided.str();
}

static bool hasEffect(const CommandEntry &entry, StringRef option) {
  return entry.command->OptionsMap.contains(option) &&
         none_of(entry.uses, [&](const OptionUse &use) { return use.name == option && use.isHidden; });
}

void addGuidance(ProgramEntry &program) {
  program.groups = {
      {"How to search", "method without seed learner abstraction max-predicates place", ""},
      {"How to read logs", "pattern field number null by merge skew ignore-others from-anywhere require-end", ""},
      {"What goals mean", "fair constraints", ""},
      {"Proofs by parts (assume-guarantee, rely-guarantee)",
       "split assume assumption emit-assumption emit-contracts alphabet-refinement encoding", ""},
      {"Repair by mutation", "", "Repair by mutation: "},
      {"For C programs", "", "C: "},
      {"How to read the source", "D compat", ""},
      {"Limits", "timeout max-memory max-states jobs", ""},
      {"Output", "format o quiet verbose", ""},
  };
  for (CommandEntry &entry : program.commands)
    for (const Guidance &row : guidanceTable())
      if (row.command == entry.command->getName()) {
        entry.example = row.example;
        entry.uses = optionUsesOf(row.command);
        entry.exitStatus = exitStatusText(row, hasEffect(entry, "strict"));
      }
}

/// Empty if no command has the option.
static std::string commandsWithOption(StringRef name) {
  std::vector<StringRef> names;
  for (const CommandEntry &entry : programEntry().commands)
    if (entry.command->OptionsMap.contains(name))
      names.push_back(entry.command->getName());
  return join(names, ", ");
}

std::optional<ExitCode> answerBeforeParsing(ArrayRef<char *> words) {
  const CommandEntry *command = words.empty() ? nullptr : programEntry().find(words.front());
  const cl::SubCommand &scope = command ? *command->command : cl::SubCommand::getTopLevel();
  std::string mistake;
  for (size_t i = 0; i < words.size() && StringRef(words[i]) != "--"; ++i) {
    StringRef word = words[i], spelling = word.split('=').first, name = spelling.ltrim('-');
    if (!word.starts_with("-"))
      continue;
    if (name == "help" || name == "h") {
      writeHelp(programEntry(), command, outs());
      return ExitCode::Success;
    }
    if (const cl::Option *option = scope.OptionsMap.lookup(name)) {
      if (option->getValueExpectedFlag() == cl::ValueRequired && word == spelling)
        ++i;
    } else if (std::string owners = commandsWithOption(name); command && !owners.empty() && mistake.empty()) {
      mistake = (scope.getName() + " has no option " + spelling + "; it is for " + owners).str();
    }
  }
  if (mistake.empty())
    return std::nullopt;
  usageError(mistake);
  return ExitCode::BadInput;
}

} // namespace tenon::driver
