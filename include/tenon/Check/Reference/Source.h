//===- tenon/Check/Reference/Source.h - The interpreter's input -----------===//
//
// The reference interpreter checks the translation (Sema and Lower), so the two share only what this header declares.
// The library depends on neither Sema nor Lts, and the build fails if it includes one of their headers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_REFERENCE_SOURCE_H
#define TENON_CHECK_REFERENCE_SOURCE_H

#include "tenon/Check/Reference/Datum.h"
#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringSet.h"

#include <functional>
#include <map>

namespace tenon::reference {

/// States are numbered from 0, which is the initial one.
using State = uint32_t;
constexpr State ErrorState = ~State(0);

/// A plain FSP process, as an explicit LTS of its reachable states.
struct Process {
  static constexpr uint32_t Silent = ~uint32_t(0);
  struct Transition {
    uint32_t action = Silent; ///< A position in the alphabet.
    /// The target state, or ErrorState.
    State target = 0;
    llvm::SMRange range = {}; ///< The source range of the action, if it has one.
  };
  struct StateInfo {
    std::vector<Transition> transitions = {};
    bool isEnd = false, isIdle = false;
  };
  std::vector<LabelWords> alphabet;
  std::vector<StateInfo> states;
};

constexpr size_t MaxComposedStates = 50'000;

/// Maps a channel's name to the labels of some of its messages, such as `c` to `c.1` and `c.2`.
using MessagesByChannel = std::map<LabelWords, std::vector<LabelWords>>;

/// The threads that a component may spawn, as the translation has predicted them. A `spawn` without an entry here
/// fails.
struct ThreadPlan {
  struct Entry {
    llvm::SMLoc spawnLocation; ///< The location of the name after `spawn`.
    std::string component;
    std::vector<LabelWords> arguments; ///< The thread's arguments, with `?` for each that is not constant.
  };
  std::vector<Entry> threads;
  /// True if the component joins its threads.
  bool joinsThreads = false;
};

/// The syntax trees of a model that has compiled, and the values of its constants. The trees must outlive this object.
struct Source {
  std::vector<const ast::Definition *> definitions;
  /// The value of each constant, as the parts of a label. A number has a single part.
  llvm::StringMap<LabelWords> constants;
  llvm::StringSet<> overriddenConstants; ///< The constants whose values come from -D.
  llvm::DenseMap<const char *, LabelWords>
      parameterDefaults; ///< Default values, keyed by the position of the parameter's name.
  llvm::StringMap<std::pair<int32_t, int32_t>> ranges;
  llvm::StringMap<std::vector<LabelWords>> sets;

  std::vector<const ast::Definition *>
      sharedBufferedChannels; ///< The buffered channels that are shared, or are treated as shared.
  std::map<std::pair<std::string, std::vector<LabelWords>>, ThreadPlan>
      threadPlans; ///< The threads that each component spawns, keyed by its name and arguments.
  std::vector<const char *> assignedParameters; ///< The positions of the names of parameters that are assigned to.
  llvm::StringSet<> stepsWithArgumentLabels;    ///< The names of the steps whose labels include their arguments.
  llvm::StringSet<> libraryDefinitionNames;     ///< The names of the definitions that come from the built-in library.
  bool hasIdle = false;           ///< True if any definition has an idle state. The interpreter verifies this.
  bool isLtsaCompatible = false;  ///< True if expressions are evaluated as with `--compat=ltsa`.
  bool ignoresProperties = false; ///< True if each `property` is replaced by a process without actions.
  const Budget *budget = nullptr; ///< Limits the work of building a system.

  /// Builds an LTS with the regular translation, or returns nullopt after an error. The interpreter uses this callback
  /// for:
  /// - imports, formulas used as processes, controllers, and `minimal` processes;
  /// - compositions that must become one LTS, if they have components or follow LTSA's semantics;
  /// - any product or determinization with more than MaxComposedStates states.
  ///
  /// Without arguments, the defaults apply. In each part of the definition, a channel's plain name also matches those
  /// of the given messages that the part does not name itself.
  std::function<std::optional<Process>(const ast::Definition &, llvm::ArrayRef<LabelWords> arguments,
                                       const MessagesByChannel &)>
      translate;
};

/// Returns the definition that a name in a composition or goal refers to, or null. A process or component takes
/// precedence over a composition. The time is linear in the number of definitions.
const ast::Definition *definitionNamed(llvm::StringRef name, llvm::ArrayRef<const ast::Definition *> definitions);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SOURCE_H
