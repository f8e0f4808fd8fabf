//===- SourceScope.h - What generated code may name and do ----------------===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCESCOPE_H
#define TENON_TEST_UNIT_REFERENCE_SOURCESCOPE_H

#include "SourceTypes.h"

#include <algorithm>
#include <optional>
#include <set>

namespace tenon::test::source {

struct Variable {
  /// A counter belongs to its loop, so nothing else changes it. A constant is known when the model is compiled.
  enum class Kind { Own, Local, Shared, Counter, Constant };

  std::string name;
  Type type;
  Kind kind = Kind::Own;
  /// This says how often the variable is picked, compared with others.
  int weight = 1;
};

/// What a piece of code may do, within the limits that the language sets for `atomic`, `when` and operations.
struct Rights {
  /// The code must fit into one step. It then has only bounded loops, no marks, and one action on each path.
  bool isOneStep = false;
  bool mayShare = true;
  bool mayAct = true;
  /// This covers channels and calls of operations.
  bool mayCommunicate = true;

  static Rights computing() { return {true, false, false, false}; }
  static Rights sharing() { return {true, true, false, false}; }
  static Rights communicating() { return {true, false, true, true}; }
  static Rights oneStep() { return {true, true, true, true}; }

  bool allows(const Rights &needed) const {
    return (needed.isOneStep || !isOneStep) && (mayShare || !needed.mayShare) && (mayAct || !needed.mayAct) &&
           (mayCommunicate || !needed.mayCommunicate);
  }
  /// Notes an action, a communication or a call of an operation.
  void spend() {
    if (isOneStep)
      mayAct = mayCommunicate = false;
  }
};

/// A function or an operation.
struct Callable {
  /// A call has a prefix `m.`, or a prefix such as `m[1].` with an index from 0 to 1.
  enum class Prefix { None, Plain, Indexed };

  std::string name;
  std::vector<Type> parameters = {};
  std::optional<Type> result = {};
  Rights needs = {true, false, false, true};
  Prefix prefix = Prefix::None;
  /// This is set only where it is certain, since a function need not do all that it may.
  bool takesSteps = true;
};

struct Channel {
  std::string name;
  Type type;
  /// Such a channel has an index from 0 to 1.
  bool isIndexed = false;
  bool isBuffered = false;
  bool mayRead = true, mayWrite = true;
};

/// Two calls of the library that belong together, and the calls that are legal only between them.
struct Bracket {
  std::string open, close;
  std::vector<Callable> within = {};
};

/// A mutex, or the prefix of a provider with `lock` and `unlock`, which may be empty.
struct Lock {
  std::string name;
  /// Each index is from 0 to 1.
  int indices = 0;
  bool isMutex = true;
};

struct Scope {
  /// A later variable hides an earlier one of its name.
  std::vector<Variable> variables;
  /// The variables of the innermost block begin here.
  size_t blockStart = 0;
  std::vector<Callable> callables;
  std::vector<Channel> channels;
  std::vector<Bracket> brackets;
  std::vector<Lock> locks;
  Rights rights;
  /// No other component has an action of this name.
  std::string ownAction;
  /// Code may go to ERROR only if this is set.
  bool mayFail = false;
  /// A condition is to call the code, so it changes only local variables, and neither waits nor chooses.
  bool isForCondition = false;

  /// Keeps only so many variables. Those that the others have hidden are likely to be used next.
  void leaveBlock(size_t outer) {
    for (size_t kept = 0; kept < outer; ++kept)
      for (size_t gone = outer; gone < variables.size(); ++gone)
        if (variables[kept].name == variables[gone].name && variables[kept].weight != 0)
          variables[kept].weight = 20;
    variables.resize(outer);
  }
};

/// What all parts of a model have in common.
struct Draft {
  explicit Draft(uint64_t seed) : choices(seed), palette(choices) {}

  Choices choices;
  Palette palette;
  /// The labels that the components have used so far, for processes and properties to name.
  std::set<std::string> labels;
  /// This is the number of ways in which the variables can start.
  int starts = 1;

  void noteUnset(const Type &type) { starts = std::min(starts * type.valueCount(), 1 << 12); }
  /// Decides whether a variable of the type does without an initializer.
  bool leavesUnset(const Type &type) {
    bool isUnset = type.isFinite() && type.valueCount() <= 4 && choices.uses(Feature::Unset, 20);
    if (isUnset)
      noteUnset(type);
    return isUnset;
  }
};

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCESCOPE_H
