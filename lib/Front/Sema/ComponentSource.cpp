//===- ComponentSource.cpp - How components are written -------------------===//

#include "tenon/Front/Sema/ComponentSource.h"

#include "tenon/Front/Syntax/AstComponent.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Whether all names that some member of the set spells out are among these.
static bool hasMemberOf(LabelPath names, const ast::LabelSet &set, const Model &model) {
  auto isAmong = [&](PathPart name) { return is_contained(names, name); };
  if (set.kind == ast::LabelSet::Kind::Difference)
    return hasMemberOf(names, *set.left, model);
  if (set.kind == ast::LabelSet::Kind::Named)
    return any_of(model.source.sets.lookup(set.name.name),
                  [&](LabelId member) { return all_of(model.labels->path(member), isAmong); });
  return any_of(set.elements, [&](const ast::LabelElement *element) {
    return all_of(element->parts, [&](const ast::LabelPart &part) {
      return part.kind == ast::LabelPart::Kind::Set
                 ? hasMemberOf(names, *part.set, model)
                 : part.kind == ast::LabelPart::Kind::Index || isAmong(PathPart(part.name));
    });
  });
}

bool mayBeInExtension(LabelId label, const ComponentModel &component, const Model &model) {
  return any_of(model.source.definitions, [&](const ast::Definition *definition) {
    const auto *written = dyn_cast<ast::ComponentDefinition>(definition);
    return written && written->name.name == component.declaredName && written->extension &&
           hasMemberOf(model.labels->path(label), *written->extension, model);
  });
}

/// The block of a call has the stores to the parameters, if there are any, and then the body.
static bool passesArgument(const Statement &call, SMRange argument) {
  return call.kind == Statement::Kind::Block && !call.callee.empty() && call.children.size() == 2 &&
         any_of(call.children.front()->children, [&](const StatementRef &store) {
           return store->action.range.Start == argument.Start && store->action.range.End == argument.End;
         });
}

SMRange callWithArgument(SMRange argument, const Model &model) {
  SetVector<const Statement *> all;
  auto add = [&](const StatementRef &statement) {
    if (statement)
      all.insert(statement.get());
  };
  for (const ComponentModel &component : model.components) {
    add(component.body);
    for (const DataAction &operation : component.operations)
      add(operation.body);
    for (const ComponentState &state : component.states)
      for (const ComponentTransition &transition : state.transitions)
        add(transition.action.body);
  }
  for (size_t next = 0; argument.isValid() && next < all.size(); ++next) {
    const Statement &statement = *all[next];
    if (passesArgument(statement, argument))
      return statement.range;
    for_each(statement.children, add);
    add(statement.action.body);
    add(statement.test);
    add(statement.before);
  }
  return {};
}

} // namespace tenon
