//===- OptionParser.cpp - Parsing the command line ------------------------===//

#include "OptionParser.h"

#include "CommandTable.h"
#include "GivenFlags.h"
#include "OptionChecks.h"
#include "OptionTable.h"
#include "Version.h"

#include "tenon/Config/Version.h"
#include "tenon/Support/CommandLine.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon::driver {

namespace {

/// The objects that register the commands and options with LLVM's parser.
struct OptionRegistration {
  /// A registered option. `givenValues` returns one string for each value on the command line, and an empty string for
  /// a flag that is set.
  struct RegisteredOption {
    const OptionRow *row;
    std::unique_ptr<cl::Option> option;
    std::function<std::vector<std::string>()> givenValues;
  };

  /// A modifier for the constructor of an LLVM option, which configures the option from a row.
  struct RowModifier {
    const OptionRow &row;
    OptionRegistration &owner;

    void apply(cl::Option &option) const {
      option.setArgStr(row.name);
      option.setDescription(row.help);
      option.setValueStr(row.value.placeholder);
      option.addCategory(owner.category);
      if (row.value.arity == OptionValue::Arity::CommaSeparated)
        option.setMiscFlag(cl::CommaSeparated);
      if (row.value.arity == OptionValue::Arity::Attached)
        option.setFormattingFlag(cl::Prefix);
      for (auto [command, subcommand] : zip_equal(commandTable(), owner.subcommands))
        if (row.commands.contains(command.command))
          option.addSubCommand(subcommand);
    }
  };

  static std::deque<cl::SubCommand> makeSubcommands() {
    std::deque<cl::SubCommand> all;
    for (const CommandRow &row : commandTable())
      all.emplace_back(row.name, row.summary);
    return all;
  }

  OptionRegistration() {
    for (const OptionRow &row : optionTable().rows)
      entries.push_back(registerOption(row));
  }

  RegisteredOption registerOption(const OptionRow &row) {
    RowModifier modifier{row, *this};
    if (row.value.arity == OptionValue::Arity::Flag) {
      auto flag = std::make_unique<cl::opt<bool>>(modifier);
      auto given = [isSet = flag.get()] { return std::vector<std::string>(*isSet ? 1 : 0); };
      return {&row, std::move(flag), given};
    }
    if (row.value.choices.empty()) {
      auto list = std::make_unique<cl::list<std::string>>(modifier);
      auto given = [texts = list.get()] { return std::vector<std::string>(texts->begin(), texts->end()); };
      return {&row, std::move(list), given};
    }
    auto list = std::make_unique<ChoiceListOption<const OptionChoice *>>(modifier);
    for (const OptionChoice &choice : row.value.choices)
      list->getParser().addLiteralOption(choice.first, &choice, choice.second);
    auto given = [chosen = list.get()] {
      std::vector<std::string> names;
      for (const OptionChoice *choice : *chosen)
        names.push_back(choice->first.str());
      return names;
    };
    return {&row, std::move(list), given};
  }

  cl::OptionCategory category{"Options"};
  std::deque<cl::SubCommand> subcommands = makeSubcommands(); ///< In the order of commandTable().
  /// Must follow `subcommands`, since LLVM adds a positional option only to existing subcommands.
  cl::list<std::string> arguments{cl::Positional, cl::desc("FILE..."), cl::sub(cl::SubCommand::getAll()),
                                  cl::cat(category)};
  std::vector<RegisteredOption> entries;
};

} // namespace

static OptionRegistration &registration() {
  static OptionRegistration instance;
  return instance;
}

//===----------------------------------------------------------------------===//
// The description for the help and the manuals
//===----------------------------------------------------------------------===//

static CommandEntry describeCommand(const CommandRow &command, cl::SubCommand &subcommand) {
  CommandEntry entry{&subcommand, command.argumentSynopsis, "", command.example,
                     command.describeExitCodes(findOption("--strict", command.command) != nullptr)};
  if (command.command == Command::Completion)
    entry.words = "bash zsh fish";
  if (command.command == Command::Help || command.command == Command::Man)
    entry.words = join(map_range(commandTable(), [](const CommandRow &row) { return row.name; }), " ");
  for (const OptionRow &row : optionTable().rows)
    if (const OptionVariant *variant = row.variantFor(command.command))
      entry.uses.push_back({row.name, variant->help, variant->choices});
    else if (row.help.empty())
      entry.uses.push_back({.name = row.name, .isHidden = true});
  return entry;
}

/// Returns the option groups of the help. A heading with a prefix, such as "Repair by mutation: ", selects the options
/// whose descriptions start with it. Any other heading lists its options by name.
static std::vector<OptionGroup> describeHeadings() {
  static std::map<StringRef, std::string> names;
  MapVector<StringRef, StringRef> prefixes;
  for (const OptionRow &row : optionTable().rows)
    if (!row.heading.title.empty()) {
      prefixes[row.heading.title] = row.heading.prefix;
      if (row.heading.prefix.empty())
        names[row.heading.title] += row.name.str() + ' ';
    }
  std::vector<OptionGroup> groups;
  for (auto [title, prefix] : prefixes)
    groups.push_back({title, names[title], prefix});
  return groups;
}

const ProgramEntry &programHelpDescription() {
  static const ProgramEntry program = [] {
    ProgramEntry entry = {"tenon",
                          TENON_VERSION_STRING,
                          "check and repair models of concurrent systems, and C programs",
                          &registration().category,
                          {},
                          "fsp|lts|aut|dot|gv|hoa|agr|c",
                          "0 Every goal is as wanted, or what was asked for is written.\n"
                          "1 A goal is not as wanted, or nothing could be repaired.\n"
                          "2 The input or the usage is wrong.\n"
                          "3 Undecided: a budget ran out, or the question cannot be decided here.",
                          describeHeadings()};
    for (auto [command, subcommand] : zip_equal(commandTable(), registration().subcommands))
      entry.commands.push_back(describeCommand(command, subcommand));
    return entry;
  }();
  return program;
}

//===----------------------------------------------------------------------===//
// Parsing
//===----------------------------------------------------------------------===//

/// Returns a phrase such as "a file name" if the option takes a name, or else an empty string.
static StringRef expectedNamePhrase(const OptionRow &row) {
  StringRef kind = row.value.placeholder;
  return kind == "file" ? "a file name" : kind == "folder" ? "a folder name" : kind == "name" ? "a name" : "";
}

/// Returns the error message if the word is an option of other commands only, or else an empty string.
static std::string otherCommandsOptionMessage(StringRef word, const CommandRow &command) {
  CommandSet owners;
  std::string spelling;
  for (const OptionRow &row : optionTable().rows)
    if (row.matches(word)) {
      owners = owners | row.commands;
      spelling = nameWithDashes(row.name);
    }
  if (owners.empty())
    return "";
  return command.name.str() + " has no option " + spelling + "; it is for " + commandNames("and", owners);
}

/// Handles `--help`, and reports the mistakes that LLVM's parser would miss or explain badly. `words` follow the
/// program's name, and `command` is null if they do not begin with a command. Returns an exit code if the run ends
/// here.
static std::optional<ExitCode> handleHelpAndEarlyErrors(ArrayRef<char *> words, const CommandRow *command) {
  std::string mistake;
  for (size_t i = 0; i < words.size() && StringRef(words[i]) != "--"; ++i) {
    StringRef word = words[i], name = word.split('=').first.ltrim('-');
    if (word.starts_with("-") && (name == "help" || name == "h")) {
      if (word.contains('=')) {
        mistake = (word.split('=').first + " takes no value").str();
        break;
      }
      writeHelp(programHelpDescription(), command ? programHelpDescription().find(command->name) : nullptr, outs());
      return ExitCode::Success;
    }
    const OptionRow *row = command ? findOption(word, command->command) : nullptr;
    if (row && row->takesNextWordAsValue(word) && i + 1 < words.size()) {
      StringRef value = words[++i];
      if (mistake.empty() && !expectedNamePhrase(*row).empty() && value.starts_with("-") && value != "-")
        mistake = (word + " takes " + expectedNamePhrase(*row) + ", but '" + value + "' looks like an option").str();
    } else if (!row && command && mistake.empty()) {
      mistake = otherCommandsOptionMessage(word, *command);
    }
  }
  if (StringRef first = words.empty() ? "" : words.front(); !command && first != "--version")
    mistake = first.empty() || first.starts_with("-") ? "a command is needed: " + commandNames("or")
                                                      : unknownCommandMessage(first);
  if (mistake.empty())
    return std::nullopt;
  usageError(mistake);
  return ExitCode::BadInput;
}

/// Returns the commands in which the option accepts the value `choice`.
static CommandSet commandsWithChoice(const OptionRow &row, StringRef choice) {
  CommandSet commands = row.commands;
  for (const OptionVariant &variant : row.variants)
    if (!variant.choices.empty() && !is_contained(make_first_range(variant.choices), choice))
      commands = commands - variant.commands;
  return commands;
}

/// Stores the values of one option, or the command's default if there are none. Returns false after a usage error.
static bool storeValues(const OptionRow &row, std::vector<std::string> given, Command command) {
  std::string spelling = nameWithDashes(row.name);
  if (given.size() > 1 && row.value.arity == OptionValue::Arity::Single)
    return usageError(spelling + " takes one value, but is given more than once: '" + join(given, "', '") + "'");
  if (const OptionVariant *variant = row.variantFor(command);
      given.empty() && variant && !variant->defaultValue.empty())
    given.push_back(variant->defaultValue);
  for (StringRef value : given) {
    if (value.empty() && !expectedNamePhrase(row).empty())
      return usageError(spelling + " takes " + expectedNamePhrase(row));
    if (CommandSet owners = commandsWithChoice(row, value); !owners.contains(command))
      return usageError(spelling + "=" + value + " is for " + commandNames("and", owners));
    if (Error error = row.value.store(value))
      return usageError(spelling + " " + toString(std::move(error)));
  }
  return true;
}

std::expected<Options, ExitCode> parseCommandWords(ArrayRef<char *> words) {
  OptionRegistration &registered = registration();
  acceptOnly(registered.category, to_vector(make_pointer_range(registered.subcommands)));
  cl::SetVersionPrinter(printVersion);
  const CommandRow *command = words.size() > 1 ? findCommand(words[1]) : nullptr;
  if (std::optional<ExitCode> answer = handleHelpAndEarlyErrors(words.drop_front(), command))
    return std::unexpected(*answer);
  if (!command) { // Without a command, the only valid argument is --version.
    printVersion(outs());
    return std::unexpected(ExitCode::Success);
  }

  Options &options = optionTable().parsedOptions;
  options.command = command->command;
  options.run = command->run;
  std::vector<const char *> own = withoutCompilerFlags(words, options);
  if (!cl::ParseCommandLineOptions(static_cast<int>(own.size()), own.data(), "", &errs()))
    return std::unexpected(ExitCode::BadInput);
  if (hasShortHelp()) { // handleHelpAndEarlyErrors() has already handled a lone -h.
    usageError("-h cannot be combined with other letters");
    return std::unexpected(ExitCode::BadInput);
  }
  options.words.assign(own.begin(), own.end());
  options.arguments.assign(registered.arguments.begin(), registered.arguments.end());
  for (const OptionRegistration::RegisteredOption &entry : registered.entries) {
    std::vector<std::string> given = entry.givenValues();
    if (!given.empty())
      options.givenNames.insert(entry.row->name.str());
    if (!storeValues(*entry.row, std::move(given), options.command))
      return std::unexpected(ExitCode::BadInput);
  }
  return options;
}

} // namespace tenon::driver
