//===- Effects.cpp - What a statement reads, writes and waits for ---------===//

#include "Effects.h"

#include "Contents.h"
#include "EditText.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

std::vector<const ast::FunctionStatement *> operationsOf(const ast::ComponentDefinition &provider) {
  std::vector<const ast::FunctionStatement *> operations;
  for (const ast::Statement *item : provider.items)
    if (const auto *function = dyn_cast<ast::FunctionStatement>(item);
        function && function->isOperation && function->body)
      operations.push_back(function);
  return operations;
}

class EffectFinder::Walk {
public:
  Walk(const EffectFinder &finder, const ast::Definition &owner) : finder(finder), owner(owner) {}

  void visit(const ast::Expr *expression) {
    if (!expression)
      return;
    if (const auto *name = dyn_cast<ast::NameExpr>(expression)) {
      read(name->name);
    } else if (const auto *path = dyn_cast<ast::PathExpr>(expression)) {
      read(path->root.name);
      for (const ast::PathStep &step : path->steps)
        visit(step.index);
    } else if (const auto *unary = dyn_cast<ast::UnaryExpr>(expression)) {
      visit(unary->operand);
    } else if (const auto *binary = dyn_cast<ast::BinaryExpr>(expression)) {
      visitAll({binary->lhs, binary->rhs});
    } else if (const auto *parentheses = dyn_cast<ast::ParenExpr>(expression)) {
      visit(parentheses->inner);
    } else if (const auto *choice = dyn_cast<ast::ConditionalExpr>(expression)) {
      visitAll({choice->condition, choice->whenTrue, choice->whenFalse});
    } else if (const auto *list = dyn_cast<ast::ListExpr>(expression)) {
      visitAll(list->items);
    } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(expression)) {
      for (const ast::IndexSpec &index : quantifier->indices)
        visit(index.setVariable());
      visit(quantifier->operand);
    } else if (const auto *called = dyn_cast<ast::CallExpr>(expression)) {
      visitAll(called->arguments);
      if (called->label)
        call(*called->label);
    }
  }

  void visit(const ast::Statement *statement) {
    if (!statement)
      return;
    ++found.statements;
    exits += isa<ast::JumpStatement, ast::ReturnStatement>(statement);
    if (const auto *simple = dyn_cast<ast::StepStatement>(statement)) {
      visit(simple->step);
    } else if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
      for (const ast::Statement *item : block->items)
        visit(item);
    } else if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement)) {
      visit(declare->declaration);
    } else if (const auto *conditional = dyn_cast<ast::IfStatement>(statement)) {
      for (const ast::IfStatement::Branch &branch : conditional->branches) {
        visit(branch.condition);
        visit(branch.body);
      }
      visit(conditional->otherwise);
    } else if (const auto *loop = dyn_cast<ast::LoopStatement>(statement)) {
      visitLoop(*loop);
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        for (const ast::Statement *item : branch)
          visit(item);
    } else if (const auto *jump = dyn_cast<ast::JumpStatement>(statement)) {
      found.jumps |= jump->word != ast::JumpStatement::Word::Accept && !isInLoop;
    } else if (const auto *result = dyn_cast<ast::ReturnStatement>(statement)) {
      visit(result->value);
      found.jumps |= callers.empty();
    } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(statement)) {
      found.asserts |= claim->isAssert;
      found.waits |= visitsShared(claim->condition) && !claim->isAssert;
    } else if (const auto *guarded = dyn_cast<ast::WhenStatement>(statement)) {
      found.waits |= visitsShared(guarded->condition);
      visit(guarded->step);
    } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(statement)) {
      visit(atomic->body);
    } else if (const auto *choice = dyn_cast<ast::ChooseStatement>(statement)) {
      for (const ast::IndexSpec &index : choice->indices)
        found.waits |= visitsShared(index.setVariable());
      visit(choice->body);
    } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(statement)) {
      visit(unfair->body);
    } else if (const auto *idle = dyn_cast<ast::IdleStatement>(statement)) {
      found.waits = true;
      visit(idle->marked);
    } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
      ArrayRef<ast::LabelPart> lock = locked->lock ? locked->lock->parts : ArrayRef<ast::LabelPart>();
      callOperation(lock, MutexLock);
      visit(locked->body);
      callOperation(lock, MutexUnlock);
    }
  }

  Effects found;

private:
  void visitAll(ArrayRef<const ast::Expr *> expressions) {
    for (const ast::Expr *expression : expressions)
      visit(expression);
  }

  void visitIndices(ArrayRef<ast::LabelPart> parts) {
    for (const ast::LabelPart &part : parts)
      visit(part.index.low);
  }

  /// Visits a condition, and says whether another thread can change its value.
  bool visitsShared(const ast::Expr *condition) {
    size_t before = sharedReads + found.calls.size();
    visit(condition);
    return sharedReads + found.calls.size() > before;
  }

  void visit(const ast::Declaration &declaration) {
    for (const ast::Declarator &item : declaration.items) {
      visit(item.initial);
      found.writes.insert(item.name.name);
    }
  }

  void visit(const ast::SimpleStatement &step) {
    using Kind = ast::SimpleStatement::Kind;
    visit(step.value);
    visitAll(step.arguments);
    switch (step.kind) {
    case Kind::Call:
      return call(*step.target);
    case Kind::Assign:
    case Kind::Step:
      if (step.op)
        read(step.target->parts.front().name);
      found.stores.push_back(&step);
      return write(*step.target);
    case Kind::Read:
      write(*step.place);
      found.communicates = found.waits = true;
      break;
    case Kind::Write:
      found.communicates = true;
      found.waits |= !isBuffered(*step.target);
      break;
    case Kind::Label:
      found.acts = true;
      break;
    }
    // An expression can read the length of a buffer.
    if (step.kind != Kind::Label && isBuffered(*step.target))
      found.writes.insert(step.target->parts.front().name);
    visitIndices(step.target->parts);
  }

  void visitLoop(const ast::LoopStatement &loop) {
    SaveAndRestore inside(isInLoop, true);
    if (loop.declaration)
      visit(*loop.declaration);
    if (loop.initial)
      visit(*loop.initial);
    bool dependsOnOthers = visitsShared(loop.condition);
    size_t stores = found.stores.size(), earlierExits = exits;
    visit(loop.body);
    if (loop.step)
      visit(*loop.step);
    found.isEndless |= exits == earlierExits && isEndlessLoop(loop);
    // A loop that stores nothing is left when another thread has done something.
    found.waits |= dependsOnOthers && found.stores.size() == stores;
  }

  void read(StringRef variable) {
    found.reads.insert(variable);
    if (finder.findShared(variable)) {
      found.readsShared = true;
      ++sharedReads;
    }
  }

  void write(const ast::LabelElement &place) {
    visitIndices(place.parts);
    found.writes.insert(place.parts.front().name);
    found.writesShared |= finder.findShared(place.parts.front().name) != nullptr;
  }

  bool isBuffered(const ast::LabelElement &label) const {
    return any_of(finder.system, [&](const ast::Definition *definition) {
      const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
      return channel && channel->capacity && any_of(channel->names, [&](const ast::LabelElement *declared) {
               return declared->parts.front().name == label.parts.front().name;
             });
    });
  }

  std::string prefixFor(ArrayRef<ast::LabelPart> parts) const {
    if (parts.empty())
      return prefix;
    std::string own = keyOf(spellingOf({parts.front().range.Start, parts.back().range.End}));
    std::erase(own, ' ');
    return cat(prefix, own, ".");
  }

  /// Within a function, its own name means the operation of that name.
  const ast::FunctionStatement *findFunction(StringRef name) const {
    auto isMeant = [&](const ast::FunctionStatement *function) {
      return function && !function->isOperation && function->name.name == name && !is_contained(callers, function);
    };
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(&owner))
      for (const ast::Statement *item : component->items)
        if (isMeant(dyn_cast<ast::FunctionStatement>(item)))
          return cast<ast::FunctionStatement>(item);
    for (const ast::Definition *definition : finder.system)
      if (const auto *global = dyn_cast<ast::FunctionDefinition>(definition);
          global && global != &owner && isMeant(global->function))
        return global->function;
    return nullptr;
  }

  void call(const ast::LabelElement &callee) {
    StringRef name = callee.parts.back().name;
    const ast::FunctionStatement *function = findFunction(name);
    if (!function)
      return callOperation(callee.parts.drop_back(), name);
    visitIndices(callee.parts);
    SaveAndRestore inner(prefix, prefixFor(callee.parts.drop_back()));
    found.callsFunction = true;
    callers.push_back(function);
    visit(function->body);
    callers.pop_back();
  }

  void callOperation(ArrayRef<ast::LabelPart> parts, StringRef name) {
    visitIndices(parts);
    OperationCall &made = found.calls.emplace_back(OperationCall{prefixFor(parts), name});
    const ast::SharedDefinition *shared = parts.empty() ? nullptr : finder.findShared(parts.front().name);
    made.isOfMutex = shared && shared->isMutex;
    for (const ast::Definition *definition : finder.system)
      if (const auto *provider = dyn_cast<ast::ComponentDefinition>(definition); provider && !made.isOfMutex)
        for (const ast::FunctionStatement *operation : operationsOf(*provider))
          if (operation->name.name == name && !made.operation) {
            made.operation = operation;
            made.provider = provider;
          }
  }

  const EffectFinder &finder;
  const ast::Definition &owner;
  std::vector<const ast::FunctionStatement *> callers;
  std::string prefix; ///< The calls within a function get the prefix with which it was called.
  size_t sharedReads = 0, exits = 0;
  bool isInLoop = false;
};

Effects EffectFinder::of(const ast::Statement &statement, const ast::Definition &owner) const {
  Walk walk(*this, owner);
  walk.visit(&statement);
  return std::move(walk.found);
}

Effects EffectFinder::of(const ast::Expr &expression, const ast::Definition &owner) const {
  Walk walk(*this, owner);
  walk.visit(&expression);
  return std::move(walk.found);
}

const ast::SharedDefinition *EffectFinder::findShared(StringRef name) const {
  for (const ast::Definition *definition : system)
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition))
      for (const ast::Declarator &item : shared->declaration.items)
        if (item.name.name == name)
          return shared;
  return nullptr;
}

} // namespace tenon
