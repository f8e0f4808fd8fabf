//===- CommandHelp.cpp - The help that a terminal shows -------------------===//

#include "OptionEntries.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Unicode.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon {

constexpr size_t HelpWidth = 80, HelpColumn = 24;

/// Writes a term, and a text that is wrapped between `column` and the margin. A long term has a line of its own.
static void writeHelpRow(const std::string &term, size_t column, const std::string &text, raw_ostream &os) {
  os << term;
  size_t at = sys::unicode::columnWidthUTF8(term);
  bool isFirst = true;
  for (StringRef word : split(text, ' ')) {
    if (isFirst ? at > 0 && at + 2 > column : at + 1 + word.size() > HelpWidth) {
      os << '\n';
      at = 0;
    }
    size_t gap = at <= column ? column - at : 1;
    os.indent(gap) << word;
    at += gap + word.size();
    isFirst = false;
  }
  os << '\n';
}

static void writeOptionGroup(const OptionGroup &group, ArrayRef<OptionEntry> options, raw_ostream &os) {
  if (options.empty())
    return;
  os << '\n' << group.title << ":\n";
  for (const OptionEntry &option : options) {
    StringRef text = option.text;
    text.consume_front(group.mark);
    std::string sentence = text.take_front().upper() + text.drop_front().str() + (option.choices.empty() ? '.' : ':');
    writeHelpRow("  " + option.usage(), HelpColumn, sentence, os);
    for (const auto &[value, meaning] : option.choices)
      writeHelpRow("      " + value.str(), HelpColumn, meaning.str(), os);
  }
}

static void writeGroupedOptions(const ProgramEntry &program, const CommandEntry &command, raw_ostream &os) {
  std::vector<OptionEntry> own;
  std::vector<std::vector<OptionEntry>> grouped(program.groups.size());
  for (const OptionEntry &option : optionEntries(program, command)) {
    auto group = find_if(program.groups, [&](const OptionGroup &candidate) {
      return is_contained(split(candidate.names, ' '), option.name) ||
             (!candidate.mark.empty() && option.text.starts_with(candidate.mark));
    });
    if (group != program.groups.end())
      grouped[group - program.groups.begin()].push_back(option);
    else
      own.push_back(option);
  }
  writeOptionGroup({"Options", "", ""}, own, os);
  for (size_t i = 0; i < grouped.size(); ++i)
    writeOptionGroup(program.groups[i], grouped[i], os);
}

static void writeCommandList(const ProgramEntry &program, raw_ostream &os) {
  constexpr size_t Column = 14;
  os << "\nCommands:\n";
  for (const CommandEntry &entry : program.commands)
    writeHelpRow("  " + entry.command->getName().str(), Column, entry.command->getDescription().str() + '.', os);
  os << "\n'" << program.name << " help COMMAND' has an example and the options of a command.\n'" << program.name
     << " --version' prints the version.\n";
}

void writeHelp(const ProgramEntry &program, const CommandEntry *command, raw_ostream &os) {
  StringRef summary = command ? command->command->getDescription() : program.summary;
  writeHelpRow("", 0, summary.take_front().upper() + summary.drop_front().str() + '.', os);
  os << "\nExample: " << program.exampleOf(command) << "\nUsage:   " << program.name << ' ';
  if (command) {
    os << command->command->getName() << " [OPTION...]" << (command->arguments.empty() ? "" : " ") << command->arguments
       << '\n';
    writeGroupedOptions(program, *command, os);
  } else {
    os << "COMMAND [OPTION...] ARGUMENT...\n";
    writeCommandList(program, os);
  }
  os << "\nExit codes:\n";
  for (StringRef line : split(program.exitStatusOf(command), '\n')) {
    auto [code, text] = line.split(' ');
    writeHelpRow("  " + code.str(), code.size() + 4, text.str(), os);
  }
}

} // namespace tenon
