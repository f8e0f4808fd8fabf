//===- tenon/Check/Reference/Source.h - The input of the reference interpreter -===//
//
// This is all that the reference interpreter has in common with the translation. The library depends on neither Sema
// nor Lts, so the build fails if it includes one of their headers.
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
  struct Place {
    std::vector<Transition> transitions = {};
    bool isEnd = false, isIdle = false;
  };
  std::vector<Words> alphabet;
  std::vector<Place> states;
};

constexpr size_t MaxComposedStates = 50'000;

/// The labels of some messages, by the names of their channels.
using Messages = std::map<Words, std::vector<Words>>;

/// The threads that a component may start. Each executed `spawn` checks that this list has an entry for it.
struct ThreadPlan {
  struct Entry {
    llvm::SMLoc site; ///< The location of the name after `spawn`.
    std::string component;
    std::vector<Words> arguments; ///< The arguments. One that is not constant is `?`.
  };
  std::vector<Entry> threads;
  /// True if the component joins its threads.
  bool joins = false;
};

/// The syntax trees of a model that has compiled, and the values of its constants. The trees must outlive this object.
struct Source {
  std::vector<const ast::Definition *> definitions;
  /// The value of each constant, as a label path. A number is a single word.
  llvm::StringMap<Words> constants;
  llvm::StringSet<> overridden;                 ///< The constants whose values come from -D.
  llvm::DenseMap<const char *, Words> defaults; ///< Default values, keyed by the position of the parameter's name.
  llvm::StringMap<std::pair<int32_t, int32_t>> ranges;
  llvm::StringMap<std::vector<Words>> sets;

  std::vector<const ast::Definition *> queues; ///< The buffered channels that are shared, or are treated as shared.
  std::map<std::pair<std::string, std::vector<Words>>, ThreadPlan> plans; ///< Keyed by component and arguments.
  std::vector<const char *> assignedParameters; ///< The positions of the names of parameters that are assigned to.
  llvm::StringSet<> spelledSteps;               ///< The names of the steps whose labels include their arguments.
  llvm::StringSet<> library;                    ///< The names of the definitions that come from the built-in library.
  bool hasIdle = false;           ///< True if any definition has an idle state. The interpreter verifies this.
  bool isLikeLtsa = false;        ///< True if expressions are evaluated as with `--compat=ltsa`.
  bool ignoresProperties = false; ///< True if each `property` is replaced by a process without actions.
  const Budget *budget = nullptr; ///< Limits the work of assembling a system.

  /// Translates a process that the interpreter does not build itself, or returns nullopt after an error. This applies
  /// to imports, formulas used as processes, controllers, and `minimal` processes. It also applies to a process that is
  /// composed first, run in sequence or `deterministic` if it has more than MaxComposedStates states, and to such a
  /// composition if it has components or follows LTSA's semantics.
  ///
  /// Without arguments, the defaults apply. The name of a channel also stands for its `Messages`, in each part that
  /// does not name them.
  std::function<std::optional<Process>(const ast::Definition &, llvm::ArrayRef<Words> arguments, const Messages &)>
      translate;
};

/// Returns the definition that a name in a composition or goal refers to, or null. A process or component takes
/// precedence over a composition. The time is linear in the number of definitions.
const ast::Definition *definitionNamed(llvm::StringRef name, llvm::ArrayRef<const ast::Definition *> definitions);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SOURCE_H
