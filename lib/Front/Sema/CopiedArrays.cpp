//===- CopiedArrays.cpp - Arrays that C would pass by reference -----------===//

#include "Misreadings.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

/// Returns the first store into an element of the named array, or null. Also returns null if an inner variable has the
/// same name.
static const ast::SimpleStatement *firstStoreInto(StringRef array, const ast::Statement &body) {
  using Kind = ast::SimpleStatement::Kind;
  const ast::SimpleStatement *store = nullptr;
  bool isHidden = false;
  ast::walk(&body, [&](ast::Node node) {
    if (const auto *declarator = node.as<ast::Declarator>())
      isHidden |= declarator->name.name == array;
    if (const auto *step = node.as<ast::SimpleStatement>(); step && !store) {
      const ast::LabelElement *place =
          step->kind == Kind::Assign || step->kind == Kind::Step ? step->target : step->place;
      if (place && place->parts.size() > 1 && place->parts.front().name == array)
        store = step;
    }
    return !node.is<ast::Expr>();
  });
  return isHidden ? nullptr : store;
}

static void refuseStoresToArrayParameters(const ast::FunctionStatement &function, DiagnosticEngine &diagnostics) {
  if (function.isOperation || !function.body || !function.result.sizes.empty())
    return;
  for (const ast::Formal &formal : function.formals) {
    if (formal.isReference || formal.type.sizes.empty())
      continue;
    if (const ast::SimpleStatement *store = firstStoreInto(formal.name.name, *function.body))
      diagnostics
          .refuse(Warning::OwnCopy, store->range,
                  "'" + function.name.name + "' has its own copy of the array '" + formal.name.name +
                      "', so its caller does not see this store")
          .note(formal.name.range, "to pass the array by reference as C does, write `&" + formal.name.name + "` here");
  }
}

void refuseStoresToCopiedArrays(ArrayRef<const ast::Definition *> definitions, DiagnosticEngine &diagnostics) {
  for (const ast::Definition *definition : definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
      ast::walk(definition, [&](ast::Node node) {
        if (const auto *function = node.as<ast::FunctionStatement>())
          refuseStoresToArrayParameters(*function, diagnostics);
        return !node.is<ast::Statement>();
      });
}

} // namespace tenon
