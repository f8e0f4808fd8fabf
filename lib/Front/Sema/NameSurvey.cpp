//===- NameSurvey.cpp - Names in code that is never elaborated ------------===//
//
// Elaboration reads only what the constants leave open. It skips a `choose` or a quantifier without values, an
// alternative behind a false guard, and a function that nobody calls. This walk reads all of the text. It runs when
// there is no error, so each name that it cannot find stands in such a place.
//
//===----------------------------------------------------------------------===//

#include "Analyzer.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

class NameSurvey {
public:
  NameSurvey(Analyzer &analyzer, const ast::Definition &definition) : analyzer(analyzer), definition(definition) {}

  void run() {
    if (const auto *function = dyn_cast<ast::FunctionDefinition>(&definition))
      return visit(*function->function);
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition))
      return visit(component->parameters, component->items, component->locals);
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition); process && analyzer.isObserver(*process))
      visit(process->parameters, {}, process->locals);
  }

private:
  //===--------------------------------------------------------------------===//
  // Names
  //===--------------------------------------------------------------------===//

  /// The names that are declared while it lasts end with it.
  class Region {
  public:
    explicit Region(NameSurvey &owner) : owner(owner), mark(owner.declared.size()) {}
    ~Region() {
      while (owner.declared.size() > mark)
        owner.declared.pop_back();
    }
    Region(const Region &) = delete;
    Region &operator=(const Region &) = delete;

  private:
    NameSurvey &owner;
    size_t mark;
  };

  void require(bool isKnown, StringRef what, const ast::Identifier &name) {
    if (!isKnown)
      analyzer.diagnostics.remark(Warning::UnknownName, name.range, "no " + what + " named '" + name.name + "'")
          .note("this is no error only because the code is never used, at least with the present constants");
  }

  /// Returns whether a function of the file can get the name from a component.
  bool remarkOnParameter(const ast::Identifier &name) {
    auto hasIt = [&](const auto &component) {
      return any_of(component.second->parameters,
                    [&](const ast::Parameter &one) { return one.name.name == name.name; });
    };
    if (!isa<ast::FunctionDefinition>(definition) || none_of(analyzer.componentDefinitions, hasIt))
      return false;
    analyzer.diagnostics
        .remark(Warning::CallersName, name.range,
                "'" + name.name + "' is no constant, so '" + definition.name.name +
                    "' takes it from the parameters of the component that calls it")
        .note("pass it as an argument, or define the function within the component");
    return true;
  }

  void use(const ast::Identifier &used) {
    StringRef name = used.name;
    if (name.empty() || declared.contains(name) || name == "true" || name == "false")
      return;
    if (!llvm::isUpper(name.front()))
      return require(analyzer.shared->contains(name) || analyzer.isInSomeSet(name), "variable", used);
    require(analyzer.constants.contains(name) || analyzer.ranges.contains(name) || analyzer.sets.contains(name) ||
                analyzer.records.contains(name) || remarkOnParameter(used),
            "constant, parameter or type", used);
  }

  void useCallee(const ast::LabelElement &callee) {
    const ast::LabelPart &last = callee.parts.back();
    require(functions.contains(last.name) || analyzer.functions.contains(last.name) ||
                analyzer.operations.contains(last.name) || analyzer.macroNames.contains(last.name) ||
                analyzer.shared->contains(callee.parts.front().name),
            "function or operation", {last.name, last.range});
    visit(&callee);
  }

  /// The prefix of a call may stand before the name.
  void useChannel(const ast::LabelElement &label) {
    const ast::LabelPart &first = label.parts.front();
    auto hasName = [&](const ChannelModel &channel) {
      return is_contained(analyzer.model->labels->path(channel.label), PathPart(first.name));
    };
    require(first.name.empty() || analyzer.shared->contains(first.name) || any_of(analyzer.model->channels, hasName),
            "channel", {first.name, first.range});
    visit(&label);
  }

  void usePlace(const ast::LabelElement *place) {
    if (place)
      use({place->parts.front().name, place->parts.front().range});
    visit(place);
  }

  //===--------------------------------------------------------------------===//
  // Expressions and labels
  //===--------------------------------------------------------------------===//

  template <typename Items> void visitAll(const Items &items) {
    for (const auto &item : items)
      visit(item);
  }

  template <typename... Nodes> void visitEach(const Nodes &...nodes) { (visit(nodes), ...); }

  void visit(const ast::IndexSpec &index) {
    visitEach(index.low, index.high, index.set);
    if (index.variable)
      declared.insert(index.variable->name);
  }

  void visit(const ast::LabelElement *label) {
    for (const ast::LabelPart &part : label ? label->parts : ArrayRef<ast::LabelPart>())
      visitEach(part.set, part.index);
  }

  void visit(const ast::LabelSet *set) {
    if (!set)
      return;
    Region region(*this);
    use(set->name);
    visitEach(set->left, set->right);
    visitAll(set->elements);
  }

  /// A condition, and so a function of the file, can name the components of a system.
  void visit(const ast::PathExpr &path) {
    auto indices = map_range(path.steps, std::mem_fn(&ast::PathStep::index));
    if (isa<ast::ComponentDefinition>(definition) || !is_contained(indices, nullptr))
      use(path.root);
    visitAll(indices);
  }

  void visit(const ast::Expr *e) {
    if (!e)
      return;
    if (const auto *name = dyn_cast<ast::NameExpr>(e)) {
      use({name->name, e->range});
    } else if (const auto *path = dyn_cast<ast::PathExpr>(e)) {
      visit(*path);
    } else if (const auto *call = dyn_cast<ast::CallExpr>(e)) {
      call->label ? useCallee(*call->label) : visit(call->width);
      visitAll(call->arguments);
    } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(e)) {
      Region region(*this);
      visitAll(quantifier->indices);
      visit(quantifier->operand);
    } else if (const auto *unary = dyn_cast<ast::UnaryExpr>(e)) {
      visit(unary->operand);
    } else if (const auto *binary = dyn_cast<ast::BinaryExpr>(e)) {
      visitEach(binary->lhs, binary->rhs);
    } else if (const auto *paren = dyn_cast<ast::ParenExpr>(e)) {
      visit(paren->inner);
    } else if (const auto *choice = dyn_cast<ast::ConditionalExpr>(e)) {
      visitEach(choice->condition, choice->whenTrue, choice->whenFalse);
    } else if (const auto *list = dyn_cast<ast::ListExpr>(e)) {
      visitAll(list->items);
    } else if (const auto *size = dyn_cast<ast::SetSizeExpr>(e)) {
      visit(size->set);
    }
  }

  //===--------------------------------------------------------------------===//
  // Statements
  //===--------------------------------------------------------------------===//

  void visit(const ast::TypeName &type) {
    if (type.kind == ast::TypeName::Kind::Named)
      use(type.name);
    if (type.member)
      visit(*type.member);
    visitEach(type.width, type.low, type.high);
    visitAll(type.sizes);
  }

  void visit(const ast::Declaration &declaration) {
    visit(declaration.type);
    for (const ast::Declarator &item : declaration.items) {
      visitAll(item.sizes);
      visit(item.initial);
      declared.insert(item.name.name);
    }
  }

  void visit(const ast::FunctionStatement &function) {
    Region region(*this);
    visit(function.result);
    for (const ast::Formal &formal : function.formals) {
      visit(formal.type);
      declared.insert(formal.name.name);
    }
    visitEach(function.guard, function.body);
  }

  void visit(const ast::SimpleStatement &step) {
    using Kind = ast::SimpleStatement::Kind;
    if (step.kind == Kind::Call)
      useCallee(*step.target);
    else if (step.kind == Kind::Read || step.kind == Kind::Write)
      useChannel(*step.target);
    else
      step.kind == Kind::Label ? visit(step.target) : usePlace(step.target);
    usePlace(step.place);
    visit(step.value);
    visitAll(step.arguments);
  }

  void visitBlock(ArrayRef<const ast::Statement *> items) {
    Region region(*this);
    visitAll(items);
  }

  void visit(const ast::LoopStatement &loop) {
    if (loop.declaration)
      visit(*loop.declaration);
    if (loop.initial)
      visit(*loop.initial);
    if (loop.step)
      visit(*loop.step);
    visitEach(loop.condition, loop.body);
  }

  void visit(const ast::Statement *statement) {
    if (!statement)
      return;
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement))
      return visit(declare->declaration);
    if (const auto *idle = dyn_cast<ast::IdleStatement>(statement))
      return visit(idle->marked);
    Region region(*this);
    if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
      visitAll(block->items);
    } else if (const auto *choice = dyn_cast<ast::IfStatement>(statement)) {
      for (const ast::IfStatement::Branch &branch : choice->branches) {
        visit(branch.condition);
        visitBlock(branch.body);
      }
      visit(choice->otherwise);
    } else if (const auto *loop = dyn_cast<ast::LoopStatement>(statement)) {
      visit(*loop);
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        visitBlock(branch);
    } else if (const auto *returned = dyn_cast<ast::ReturnStatement>(statement)) {
      visit(returned->value);
    } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(statement)) {
      visit(claim->condition);
    } else if (const auto *simple = dyn_cast<ast::StepStatement>(statement)) {
      visit(simple->step);
    } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(statement)) {
      visit(atomic->body);
    } else if (const auto *when = dyn_cast<ast::WhenStatement>(statement)) {
      visitEach(when->condition, when->step);
    } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
      visitEach(locked->lock, locked->body);
    } else if (const auto *chosen = dyn_cast<ast::ChooseStatement>(statement)) {
      visitAll(chosen->indices);
      visit(chosen->body);
    } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(statement)) {
      visit(unfair->body);
    }
  }

  //===--------------------------------------------------------------------===//
  // The automaton form, and whole definitions
  //===--------------------------------------------------------------------===//

  void visit(const ast::Action *action) {
    using Kind = ast::Action::Kind;
    if (action->kind == Kind::Read || action->kind == Kind::Write)
      useChannel(*action->label);
    else
      action->kind == Kind::Assign ? usePlace(action->label) : visit(action->label);
    usePlace(action->place);
    visitEach(action->value, action->statement);
  }

  void visit(const ast::ProcessBody *body) {
    if (const auto *reference = dyn_cast_or_null<ast::ReferenceBody>(body)) {
      const ast::Identifier &target = reference->target;
      require(isReserved(target.name) || states.contains(target.name), "local process", target);
      visitAll(reference->indices);
    } else if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body)) {
      for (const ast::IfBody::Branch &branch : conditional->branches)
        visitEach(branch.condition, branch.body);
      visit(conditional->otherwise);
    } else if (body) {
      for (const ast::Alternative *alternative : cast<ast::ChoiceBody>(body)->alternatives) {
        Region region(*this);
        visit(alternative->guard);
        visitAll(alternative->actions);
        visit(alternative->body);
      }
    }
  }

  /// The functions of a component come after its statements, because they can see all variables at its top.
  void visit(ArrayRef<ast::Parameter> parameters, ArrayRef<const ast::Statement *> items,
             ArrayRef<ast::LocalProcess> locals) {
    auto own = make_filter_range(items, IsaPred<ast::FunctionStatement>);
    for (const ast::Parameter &parameter : parameters)
      declared.insert(parameter.name.name);
    for (const ast::Statement *function : own)
      functions.insert(cast<ast::FunctionStatement>(function)->name.name);
    for (const ast::LocalProcess &local : locals)
      states.insert(local.name.name);
    visitAll(items);
    for (const ast::Statement *function : own)
      visit(*cast<ast::FunctionStatement>(function));
    for (const ast::LocalProcess &local : locals) {
      Region region(*this);
      visitAll(local.indices);
      visit(local.body);
    }
  }

  Analyzer &analyzer;
  const ast::Definition &definition;
  SetVector<StringRef> declared; ///< The variables, parameters and indices in scope.
  StringSet<> functions, states;
};

void Analyzer::surveyNames(const ast::Definition &definition) {
  NameSurvey(*this, definition).run();
}

} // namespace tenon
