//===- SourceComponents.h - Random functions and components ---------------===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCECOMPONENTS_H
#define TENON_TEST_UNIT_REFERENCE_SOURCECOMPONENTS_H

#include "SourceScope.h"

namespace tenon::test::source {

struct Component {
  std::string name;
  std::string text = {};
  /// Conditions outside of the component can name these.
  std::vector<Variable> variables = {};
  std::vector<Callable> operations = {};
  /// The parameter is 0 or 1.
  bool hasParameter = false;
  /// This is a rough estimate of the states that the component has by itself.
  int positions = 1;
};

/// Defines a function, and adds it to the scope.
std::string randomFunction(Draft &draft, Scope &scope, const std::string &name);

/// Defines a function with the name and types of an operation of the scope, which calls it and takes its place.
std::string randomWrapper(Draft &draft, Scope &scope, size_t operation);

/// The size is about the number of statements at the top level.
Component randomComponent(Draft &draft, Scope scope, const std::string &name, int size, bool isProvider);

/// The local processes of a component in the automaton form, from the `=` to the end of the last one.
std::string randomAutomaton(Draft &draft, Scope &scope, int size);

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCECOMPONENTS_H
