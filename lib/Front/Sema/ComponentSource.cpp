//===- ComponentSource.cpp - Queries on a component's source --------------===//

#include "tenon/Front/Sema/ComponentSource.h"

#include "tenon/Front/Syntax/AstComponent.h"

#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

/// Whether the set has a member whose names, ignoring indices, all occur in `names`.
static bool hasMemberMadeOfNames(LabelPath names, const ast::LabelSet &set, const Model &model) {
  auto isAmong = [&](PathPart name) { return is_contained(names, name); };
  if (set.kind == ast::LabelSet::Kind::Difference)
    return hasMemberMadeOfNames(names, *set.left, model);
  if (set.kind == ast::LabelSet::Kind::Named)
    return any_of(model.source.sets.lookup(set.name.name),
                  [&](LabelId member) { return all_of(model.labels->path(member), isAmong); });
  return any_of(set.elements, [&](const ast::LabelElement *element) {
    return all_of(element->parts, [&](const ast::LabelPart &part) {
      return part.kind == ast::LabelPart::Kind::Set
                 ? hasMemberMadeOfNames(names, *part.set, model)
                 : part.kind == ast::LabelPart::Kind::Index || isAmong(PathPart(part.name));
    });
  });
}

bool mayBeInAlphabetExtension(LabelId label, const ComponentModel &component, const Model &model) {
  return any_of(model.source.definitions, [&](const ast::Definition *definition) {
    const auto *written = dyn_cast<ast::ComponentDefinition>(definition);
    return written && written->name.name == component.declaredName && written->extension &&
           hasMemberMadeOfNames(model.labels->path(label), *written->extension, model);
  });
}

/// Whether a call passes the argument that has this source range. If the callee has parameters, the call's first child
/// holds the stores to them.
static bool passesArgument(const ir::Stmt &call, SMRange argument) {
  return call.kind == ir::Stmt::Kind::PassArguments && call.children.size() == 2 &&
         any_of(call.child(0).children, [&](const ir::StmtRef &store) {
           return store->range.Start == argument.Start && store->range.End == argument.End;
         });
}

SMRange callWithArgument(SMRange argument, const Model &model) {
  SMRange call;
  for (const ComponentModel &component : model.components)
    if (argument.isValid() && !call.isValid())
      walk(*component.code, {[&](const ir::Stmt &s) { call = passesArgument(s, argument) ? s.range : call; }});
  return call;
}

} // namespace tenon
