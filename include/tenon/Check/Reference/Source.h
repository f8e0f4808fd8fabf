//===- tenon/Check/Reference/Source.h - What the interpreter is given -----===//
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

/// A process of plain FSP, with its reachable states written out.
struct Process {
  static constexpr uint32_t Silent = ~uint32_t(0);
  struct Transition {
    uint32_t action = Silent; ///< A position in the alphabet.
    State target = 0;
    llvm::SMRange range = {}; ///< Where the action is written, if it is.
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

/// The threads that a component may start. Each `spawn` that runs checks that this list has room for it.
struct ThreadPlan {
  struct Entry {
    llvm::SMLoc site; ///< Where the name behind `spawn` begins.
    std::string component;
    std::vector<Words> arguments; ///< One that is not fixed is `?`.
  };
  std::vector<Entry> threads;
  bool joins = false;
};

/// The syntax trees of a model that has compiled, and the values of its constants. The trees have to outlive it.
struct Source {
  std::vector<const ast::Definition *> definitions;
  /// A value is a path. A number is one word.
  llvm::StringMap<Words> constants;
  llvm::StringSet<> overridden;                 ///< The constants whose values come from -D.
  llvm::DenseMap<const char *, Words> defaults; ///< By where the name of the parameter begins.
  llvm::StringMap<std::pair<int32_t, int32_t>> ranges;
  llvm::StringMap<std::vector<Words>> sets;

  std::vector<const ast::Definition *> queues; ///< The channels with buffers that are shared, or count as shared.
  std::map<std::pair<std::string, std::vector<Words>>, ThreadPlan> plans; ///< By component and arguments.
  std::vector<const char *> assignedParameters;                           ///< By where their names begin.
  llvm::StringSet<> spelledSteps; ///< The labels of the steps with these names have their arguments.
  llvm::StringSet<> library;      ///< The names of the definitions that come from the built-in library.
  bool hasIdle = false;           ///< Some definition, in any system, has an idle state. This is checked.
  bool isLikeLtsa = false;        ///< Expressions are evaluated as with `--compat=ltsa`.
  bool ignoresProperties = false; ///< Each `property` is a process without actions.
  const Budget *budget = nullptr; ///< It limits the work of putting a system together.

  /// Gives a process that the interpreter does not write out, or nothing after an error. These are imports, formulas
  /// that are processes, controllers, and what is `minimal`. So is what is composed first, run in sequence or
  /// `deterministic` if it has more than MaxComposedStates, and such a composition with components or read like LTSA.
  ///
  /// Without arguments, the defaults apply. The name of a channel also stands for its `Messages`, in each part that
  /// does not name them.
  std::function<std::optional<Process>(const ast::Definition &, llvm::ArrayRef<Words> arguments, const Messages &)>
      translate;
};

/// What a name means in a composition or a goal, or null. A process or a component comes before a composition. The time
/// is linear in the number of definitions.
const ast::Definition *definitionNamed(llvm::StringRef name, llvm::ArrayRef<const ast::Definition *> definitions);

} // namespace tenon::reference

#endif // TENON_CHECK_REFERENCE_SOURCE_H
