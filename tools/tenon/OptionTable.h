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

/// What the conditions of an option are tested on.
struct Invocation {
  const Options &options;
  /// The inputs of a command that takes both models and C programs. The list is empty for other commands, and until
  /// `tenon test` has searched its folders.
  llvm::ArrayRef<std::string> files;
};

/// A situation in which an option does not apply.
struct OptionCondition {
  enum class Response {
    Remark,  ///< The command runs, and a remark says that the option has no effect.
    Refusal, ///< The command does not run, and exits with 2.
  };

  Response response;
  bool (*holds)(const Invocation &);
  std::string text; ///< The reason for a remark, or the message of a refusal, in which `{}` stands for the option.
};

/// How an option differs in some of its commands. An empty member is the same as in the row.
struct OptionVariant {
  CommandSet commands;
  llvm::StringRef help;
  std::string defaultValue = {};          ///< It is written as on the command line.
  std::vector<OptionChoice> choices = {}; ///< These commands accept only these values.
};

/// A heading of the help. `--help` drops `prefix` from the descriptions below it, and the manuals keep it.
struct OptionHeading {
  llvm::StringRef title, prefix = "";
};

/// One option. Two rows may have the same name if they have no command in common.
struct OptionRow {
  llvm::StringRef name; ///< The name has no dashes.
  CommandSet commands;
  OptionValue value;
  llvm::StringRef help; ///< An option without help is accepted, but is not listed.
  OptionHeading heading;
  std::vector<OptionVariant> variants = {};
  std::vector<OptionCondition> conditions = {};

  OptionRow &except(OptionVariant variant) {
    variants.push_back(std::move(variant));
    return *this;
  }
  OptionRow &unless(OptionCondition condition) {
    conditions.push_back(std::move(condition));
    return *this;
  }

  /// Returns null if the command has the option as the row describes it.
  const OptionVariant *variantFor(Command command) const;
  bool isGiven(const Options &options) const;
  /// Says whether `word` is just the option's name, so that the next word of the command line is its value.
  bool takesWordAfter(llvm::StringRef word) const {
    return value.arity != OptionValue::Arity::Flag && word.ltrim('-') == name;
  }
  /// Says whether a word of the command line gives this option, as `--jobs`, `--jobs=2` and `-DN=3` do.
  bool matches(llvm::StringRef word) const;
  /// Returns the first condition with this response that holds, or null. It is also null if the option is not given.
  const OptionCondition *findCondition(OptionCondition::Response response, const Invocation &call) const;
};

struct OptionTable {
  /// The rows store their values here. It has the defaults until the command line is parsed.
  Options parsed;
  /// The help shows the headings in the order of the rows, and the parser stores the values in that order.
  std::deque<OptionRow> rows;
};

/// The heading of the options that only repair by mutation has.
inline constexpr OptionHeading MutationHeading = {"Repair by mutation", "Repair by mutation: "};

OptionTable &optionTable();

/// Returns the option of the command that a word of the command line gives, or null.
const OptionRow *findOption(llvm::StringRef word, Command command);

/// Returns the name of an option with its dashes, as in `-o` and `--quiet`.
std::string spellingOf(llvm::StringRef name);

/// Returns the invocation as far as the command line shows it.
Invocation invocationOf(const Options &options);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OPTIONTABLE_H
