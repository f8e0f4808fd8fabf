//===- OptionTable.h - The table of all options ---------------------------===//
//
// Each option has one row, with its commands, its value and default, its help, and the conditions under which it
// applies. The parser, the help, the man pages, docs/options.md and the shell completions all read this table. To add
// an option, add a member to `Options` and a row to OptionTable.cpp.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TOOLS_TENON_OPTIONTABLE_H
#define TENON_TOOLS_TENON_OPTIONTABLE_H

#include "OptionValues.h"
#include "Options.h"

#include <deque>

namespace tenon::driver {

/// The options and input files of one run of `tenon`, which decide whether an option applies.
struct Invocation {
  const Options &options;
  /// The inputs of a command that takes both models and C programs. The list is empty for other commands, and until
  /// `tenon test` has searched its folders.
  llvm::ArrayRef<std::string> files;
};

/// A situation in which an option does not apply.
struct InapplicableCase {
  enum class Response {
    Remark,  ///< The command runs, and a remark says that the option has no effect.
    Refusal, ///< The command does not run, and exits with 2.
  };

  Response response;
  bool (*appliesTo)(const Invocation &);
  std::string text; ///< The reason for a remark, or the message of a refusal. `{}` in the message is replaced by the
                    ///< option's name.
};

/// How an option differs in some of its commands. An empty member inherits the row's value.
struct OptionVariant {
  CommandSet commands;
  llvm::StringRef help;
  std::string defaultValue = {};          ///< The default, written as on the command line.
  std::vector<OptionChoice> choices = {}; ///< If not empty, the only values that these commands accept.
};

/// A heading of the help. `--help` drops `prefix` from the descriptions below it, and the manuals keep it.
struct OptionHeading {
  llvm::StringRef title, prefix = "";
};

/// One option. Two rows may have the same name if they have no command in common.
struct OptionRow {
  llvm::StringRef name; ///< The name without dashes.
  CommandSet commands;
  OptionValue value;
  llvm::StringRef help; ///< The description. If it is empty, the option is accepted but not listed.
  OptionHeading heading;
  std::vector<OptionVariant> variants = {};
  std::vector<InapplicableCase> inapplicableCases = {};

  OptionRow &withVariant(OptionVariant variant) {
    variants.push_back(std::move(variant));
    return *this;
  }
  OptionRow &inapplicableWhen(InapplicableCase condition) {
    inapplicableCases.push_back(std::move(condition));
    return *this;
  }

  /// Returns the option's variant for a command, or null if the row applies unchanged.
  const OptionVariant *variantFor(Command command) const;
  bool isGiven(const Options &options) const;
  /// Returns true if `word` is just the option's name, so that the next word of the command line is its value.
  bool takesNextWordAsValue(llvm::StringRef word) const {
    return value.arity != OptionValue::Arity::Flag && word.ltrim('-') == name;
  }
  /// Returns true if a word of the command line gives this option, as `--jobs`, `--jobs=2` and `-DN=3` do.
  bool matches(llvm::StringRef word) const;
  /// Returns the first of `inapplicableCases` that has this response and applies to the invocation. Returns null if
  /// there is none, or if the option is not given.
  const InapplicableCase *findInapplicableCase(InapplicableCase::Response response, const Invocation &call) const;
};

struct OptionTable {
  /// The variables into which the rows store their values. Holds the defaults until the command line is parsed.
  Options parsedOptions;
  /// All options. Their order determines the order of the help's headings, and the order in which values are stored.
  std::deque<OptionRow> rows;
};

/// The heading of the options that only repair by mutation has.
inline constexpr OptionHeading MutationHeading = {"Repair by mutation", "Repair by mutation: "};

OptionTable &optionTable();

/// Returns the option of the command that a word of the command line gives, or null.
const OptionRow *findOption(llvm::StringRef word, Command command);

/// Returns the name of an option with its dashes, as in `-o` and `--quiet`.
std::string nameWithDashes(llvm::StringRef name);

/// Returns the Invocation with the input files that the command line names directly.
Invocation invocationOf(const Options &options);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONTABLE_H
