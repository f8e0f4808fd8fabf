//===- ConditionNames.cpp - What the names in a condition stand for -------===//

#include "ObserverElaborator.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Notes what has to be known of a condition, or of a function that it calls, when the analysis is over.
class ConditionNames {
public:
  /// The functions so far. One that is null is being read.
  using Callees = StringMap<std::shared_ptr<const UnboundConstraint>>;

  ConditionNames(Analyzer &analyzer, Callees &known) : analyzer(analyzer), known(known) {
    found.shared = analyzer.shared;
  }

  void visit(const ast::Expr *e) {
    if (e)
      anyPart(*e, [&](const ast::Expr &part) {
        note(part);
        return false;
      });
  }

  UnboundConstraint found;

private:
  bool isBound(StringRef name, SMRange use) const {
    return any_of(bound, [&, at = use.Start.getPointer()](const ast::Identifier &variable) {
      return variable.name == name && variable.range.Start.getPointer() <= at && at < variable.range.End.getPointer();
    });
  }

  void note(const ast::Expr &part) {
    if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&part))
      noteIndices(*quantifier);
    else if (const auto *call = dyn_cast<ast::CallExpr>(&part); call && call->label)
      noteCall(*call);
    else if (const auto *size = dyn_cast<ast::SetSizeExpr>(&part))
      found.sizes[size] = analyzer.sizeOf(*size);
    else if (const auto *path = dyn_cast<ast::PathExpr>(&part);
             path && found.shared->contains(path->root.name) && !isBound(path->root.name, part.range))
      found.sharedUses.push_back({path->root.name, part.range});
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    if (name && analyzer.isShared(name->name) && !isBound(name->name, part.range))
      found.sharedUses.push_back({name->name, part.range});
    if (!name || isDataOnly(part) || domainNames.contains(&part) || isBound(name->name, part.range))
      return;
    if (std::optional<StringRef> member = analyzer.memberNamed(name->name);
        member && (*member != name->name || analyzer.isInSomeSet(*member)))
      found.members[name->name] = *member;
    else if (!analyzer.isShared(name->name))
      noteConstant({name->name, part.range});
  }

  void noteIndices(const ast::QuantifierExpr &quantifier) {
    for (const ast::IndexSpec &index : quantifier.indices) {
      if (index.variable)
        bound.push_back({index.variable->name, {index.range.End, quantifier.range.End}});
      if (!hasNamedDomain(index))
        continue;
      domainNames.insert(index.low);
      SaveAndRestore outer(analyzer.scope);
      for (const Scope::Variable &variable : outer.get().all())
        if (isBound(variable.name, index.range))
          analyzer.scope.hide(variable.name);
      found.domains[&index] = analyzer.domainOf(index).value_or(IndexDomain());
    }
  }

  void noteConstant(const ast::Identifier &name) {
    bool exists = false;
    if (DataExprRef value = analyzer.constantNamed(name, exists))
      found.values.emplace_back(name.name.str(), int32_t(int64fromDynamicAPInt(value->constant.numerator)));
    else if (!exists)
      diagnostics
          .wrongName(name.range, "variable '" + name.name + "' is not defined here",
                     nearestName(diagnostics, name.name, found.shared->keys()))
          .note("a variable of a component is written with the component's name: `Client." + name.name + "`");
  }

  void noteCall(const ast::CallExpr &call) {
    const auto &[name, where] = call.callee;
    if (analyzer.macroNames.contains(name)) {
      found.macros[&call] = analyzer.macroOf(call);
      return;
    }
    const ast::FunctionStatement *function = analyzer.functions.lookup(name);
    if (!function || call.label->parts.size() > 1) {
      diagnostics
          .wrongName(where, "a condition can call only a def or a function of the file, without a prefix",
                     nearestName(diagnostics, name, analyzer.functions.keys()))
          .note("define it outside of the components");
      return;
    }
    if (known.try_emplace(name).second) {
      SaveAndRestore outside(analyzer.scope, Scope());
      SaveAndRestore place(analyzer.order, std::max(analyzer.order, analyzer.functionOrders.lookup(function)));
      ConditionNames inner(analyzer, known);
      inner.visit(*function, where);
      known[name] = std::make_shared<const UnboundConstraint>(std::move(inner.found));
    }
    if (!known[name] || call.arguments.size() != function->formals.size())
      diagnostics
          .error(where, "function '" + name + (known[name] ? "' takes another number of arguments" : "' calls itself"))
          .note(function->name.range, "it is defined here");
    else if (found.callees.try_emplace(name, known[name]).second)
      append_range(found.sharedUses, known[name]->sharedUses);
  }

  void noteType(const ast::Identifier &name, const ast::TypeName &type, ArrayRef<const ast::Expr *> sizes = {}) {
    analyzer.withConstants([&](DataTyper &typer) {
      found.types[&name] = analyzer.arrayOf(analyzer.resolveType(type, typer), sizes, typer).value_or(DataType());
    });
  }

  void visit(const ast::FunctionStatement &function, SMRange where) {
    found.function = &function;
    caller = where;
    noteType(function.name, function.result);
    for (const ast::Formal &formal : function.formals) {
      noteType(formal.name, formal.type);
      bound.push_back({formal.name.name, function.range});
    }
    require(function.result.kind != ast::TypeName::Kind::Void, function.result.range);
    visit(function.body, function.range);
  }

  void require(bool onlyComputes, SMRange where) {
    if (!onlyComputes)
      diagnostics
          .error(caller,
                 "a condition cannot call '" + found.function->name.name + "', which does more than compute a value")
          .note(where, "it may have initialized variables, assignments to these, `if` and `return`; a quantifier can "
                       "replace a loop");
  }

  void visit(const ast::Statement *statement, SMRange around) {
    if (!statement || isa<ast::EmptyStatement>(statement))
      return;
    if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
      for (const ast::Statement *item : block->items)
        visit(item, block->range);
    } else if (const auto *declared = dyn_cast<ast::DeclareStatement>(statement)) {
      for (const ast::Declarator &item : declared->declaration.items) {
        require(item.initial != nullptr, item.name.range);
        visit(item.initial);
        noteType(item.name, declared->declaration.type, item.sizes);
        bound.push_back({item.name.name, around});
      }
    } else if (const auto *choice = dyn_cast<ast::IfStatement>(statement)) {
      for (const ast::IfStatement::Branch &branch : choice->branches) {
        visit(branch.condition);
        visit(branch.body, branch.body->range);
      }
      visit(choice->otherwise, choice->range);
    } else if (const auto *simple = dyn_cast<ast::StepStatement>(statement)) {
      const ast::SimpleStatement &step = simple->step;
      require((step.op || step.kind == ast::SimpleStatement::Kind::Assign) &&
                  isBound(step.target->parts.front().name, step.range),
              step.range);
      for (const ast::LabelPart &part : step.target->parts)
        visit(part.index.low);
      visit(step.value);
    } else {
      const auto *returned = dyn_cast<ast::ReturnStatement>(statement);
      require(returned && returned->value, statement->range);
      visit(returned ? returned->value : nullptr);
    }
  }

  Analyzer &analyzer;
  DiagnosticEngine &diagnostics = analyzer.diagnostics;
  Callees &known;
  SMRange caller;
  /// The variables of quantifiers and functions, with the text in which they count.
  std::vector<ast::Identifier> bound;
  DenseSet<const ast::Expr *> domainNames;
};

UnboundConstraint Analyzer::unboundConstraint(const ast::Expr &e) {
  unsigned errors = diagnostics.errorCount();
  ConditionNames::Callees callees;
  ConditionNames names(*this, callees);
  names.found.expression = &e;
  names.visit(&e);
  if (diagnostics.errorCount() != errors)
    names.found.callees.clear();
  return std::move(names.found);
}

} // namespace tenon
