//===- OptionReference.cpp - The options as a page of the documentation ---===//

#include "OptionEntries.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/raw_ostream.h"

#include <map>

using namespace llvm;

namespace tenon {

/// Converts help text to Markdown. Options become code, the names of documentation pages become links, and the rest is
/// escaped.
static std::string markdownText(StringRef text) {
  std::vector<std::string> words;
  for (StringRef word : split(text, ' ')) {
    StringRef core = word.rtrim(".,;:)"), end = word.drop_front(core.size());
    std::string shown;
    if (core.size() > 1 && core.starts_with("-"))
      shown = ("`" + core + "`").str();
    else if (!core.contains('/') && (core.ends_with(".md") || core.ends_with(".json")))
      shown = ("[" + core + "](" + core + ")").str();
    else
      for (char c : core)
        shown += StringRef("\\`*_[]<|").contains(c) ? std::string{'\\', c} : std::string{c};
    words.push_back(shown + end.str());
  }
  return join(words, " ");
}

static void writeOptionList(ArrayRef<OptionEntry> options, raw_ostream &os) {
  if (options.empty())
    return;
  os << '\n';
  for (const OptionEntry &option : options) {
    os << "- `" << option.usage() << "`: " << markdownText(option.text) << (option.choices.empty() ? '.' : ':');
    for (const auto &[value, text] : option.choices)
      os << "<br>`" << value << "`: " << markdownText(text);
    os << '\n';
  }
}

void writeOptionReference(const ProgramEntry &program, raw_ostream &os) {
  os << "# Options\n\nThis page explains every option of `" << program.name << "`, in the words of `" << program.name
     << " COMMAND --help`.\n`" << program.name << " man --format=markdown` writes it, so do not edit it by hand.\n\n"
     << "The value of a long option follows `=` or a space: `--timeout=60` and `--timeout 60` are the same.\n";
  // One option name can mean different things in different commands, so its help text and allowed values are part of
  // the key.
  std::map<std::tuple<StringRef, StringRef, std::vector<OptionUse::Choice>>, StringRef> explainedUnder;
  for (const CommandEntry &entry : program.commands) {
    StringRef name = entry.command->getName();
    os << "\n## " << program.name << ' ' << name << "\n\n`" << program.name << ' ' << name << " [OPTION...]"
       << (entry.arguments.empty() ? "" : " ") << entry.arguments << "`\n\n"
       << markdownText(entry.command->getDescription()) << ".\n";
    std::vector<OptionEntry> own;
    MapVector<StringRef, std::vector<std::string>> shared;
    for (const OptionEntry &option : optionEntries(program, entry)) {
      StringRef first = explainedUnder.try_emplace({option.name, option.text, option.choices}, name).first->second;
      if (first == name)
        own.push_back(option);
      else
        shared[first].push_back("`" + option.spelling() + "`");
    }
    writeOptionList(own, os);
    for (const auto &[first, names] : shared)
      os << "\nAs in [" << first << "](#" << program.name << '-' << first << "): " << join(names, ", ") << ".\n";
  }
}

} // namespace tenon
