//===- ComponentRestart.cpp - `or restart` and `durable` ------------------===//

#include "ComponentElaborator.h"

using namespace llvm;

namespace tenon {

void ComponentElaborator::noteDurable(const ast::Declaration &declaration, const ast::Declarator &item,
                                      bool isAtBeginning) {
  if (!declaration.isDurable)
    return;
  durable.push_back(item.name.range.Start);
  if (!isAtBeginning && definition.restarts)
    diagnostics
        .error(item.name.range,
               "a restart would run the declaration of the durable variable '" + item.name.name + "' again")
        .note("declare it at the beginning of the component, before anything but constant initializers");
}

static StatementRef assignAnyValue(const DataTarget &scalar) {
  std::shared_ptr<Statement> choice = makeStatement(Statement::Kind::Select, {});
  for (DynamicAPInt i(0); i < valueCountOf(scalar.type); ++i)
    choice->children.push_back(makeAssign(scalar, constantFrom(scalar.type, Rational(scalar.type.low + i)), {}));
  return choice;
}

void ComponentElaborator::addRestart() {
  constexpr int64_t MaxStarts = 256;
  analyzer.model->hasIdle = true;
  std::vector<StatementRef> parts{makeAction(*component.crash)};
  DynamicAPInt starts(1);
  for (auto [number, variable] : enumerate(component.variables)) {
    if (is_contained(durable, variable.range.Start))
      continue;
    DataTarget whole = wholeOf(number, variable.type, {});
    if (variable.initial || variable.isLocal) {
      parts.push_back(
          makeAssign(whole, variable.initial ? constantFrom(whole.type, *variable.initial) : leastOf(whole.type), {}));
      continue;
    }
    for (const DataTarget &scalar : scalarsOf(whole)) {
      if (!scalar.type.isFinite() || (starts *= valueCountOf(scalar.type)) > MaxStarts) {
        diagnostics
            .error(variable.range, "'" + declaredNameOf(variable) + "' has no initializer, so '" +
                                       definition.name.name + "' could restart in more than " + Twine(MaxStarts) +
                                       " ways")
            .note("give it an initializer, or declare it `durable`");
        return;
      }
      parts.push_back(assignAnyValue(scalar));
    }
  }
  component.restart = makeAtomic(definition.crash, std::move(parts));
}

} // namespace tenon
