//===- Effects.cpp - The effects of source code ---------------------------===//

#include "tenon/Front/Sema/Effects.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/IR/Types/Primitives.h"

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

const ast::Expr &withoutParentheses(const ast::Expr &expression) {
  const auto *parentheses = dyn_cast<ast::ParenExpr>(&expression);
  return parentheses ? withoutParentheses(*parentheses->inner) : expression;
}

bool isEndlessLoop(const ast::LoopStatement &loop) {
  if (!loop.condition)
    return true;
  const auto *name = dyn_cast<ast::NameExpr>(&withoutParentheses(*loop.condition));
  return name && name->name == "true";
}

ast::SimpleStatement asSimpleStatement(const ast::Action &action) {
  ast::SimpleStatement step;
  if (action.kind == ast::Action::Kind::Read)
    step.kind = ast::SimpleStatement::Kind::Read;
  else if (action.kind == ast::Action::Kind::Write)
    step.kind = ast::SimpleStatement::Kind::Write;
  else if (action.kind == ast::Action::Kind::Assign)
    step.kind = ast::SimpleStatement::Kind::Assign;
  step.range = action.range;
  step.target = action.label;
  step.place = action.place;
  step.value = action.value;
  return step;
}

class EffectFinder::Walk {
public:
  explicit Walk(const EffectFinder &finder) : finder(finder) {}

  void visit(ast::Node node) {
    found.statements += node.is<ast::Statement>();
    if (node.is<ast::FunctionStatement, ast::TypeName>())
      return;
    if (const auto *loop = node.as<ast::LoopStatement>())
      return visitLoop(*loop);
    SaveAndRestore looping(isInLoop, isInLoop || node.is<ast::ForEachStatement>());
    SaveAndRestore inside(isInSwitch, isInSwitch || node.is<ast::SwitchStatement>());
    if (const auto *locked = node.as<ast::SynchronizedStatement>())
      return visitLocked(*locked);
    const auto *claim = node.as<ast::ClaimStatement>();
    bool awaits = claim ? !claim->isAssert : node.is<ast::WhenStatement, ast::ChooseStatement>();
    forEachChild(node,
                 [&](ast::Node child) { found.waits |= visitsShared(child) && awaits && !child.is<ast::Statement>(); });
    found.asserts |= claim && claim->isAssert;
    found.waits |= node.is<ast::IdleStatement>();
    found.mayJumpOut |= node.is<ast::ReturnStatement>() && callers.empty();
    exits += node.is<ast::JumpStatement, ast::ReturnStatement>();
    if (node.is<ast::NameExpr, ast::PathExpr>())
      access(node.as<ast::Expr>()->range, /*writes=*/false);
    else if (const auto *called = node.as<ast::CallExpr>(); called && called->label)
      call(*called->label, called->arguments);
    else if (const auto *item = node.as<ast::Declarator>())
      found.writes.insert(item->name.name);
    else if (const auto *step = node.as<ast::SimpleStatement>())
      perform(*step);
    else if (const auto *jump = node.as<ast::JumpStatement>())
      found.mayJumpOut |= jump->word != ast::JumpStatement::Word::Accept && !isInLoop &&
                          !(isInSwitch && jump->word == ast::JumpStatement::Word::Break);
  }

  Effects found;

private:
  /// Visits a condition, and returns whether another thread can change its value.
  bool visitsShared(ast::Node condition) {
    size_t before = sharedReads + found.calls.size();
    visit(condition);
    return sharedReads + found.calls.size() > before;
  }

  void perform(const ast::SimpleStatement &step) {
    using Kind = ast::SimpleStatement::Kind;
    if (step.kind == Kind::Call) {
      call(*step.target, step.arguments);
    } else if (step.kind == Kind::Label) {
      found.acts = true;
    } else if (step.kind == Kind::Assign || step.kind == Kind::Step) {
      found.stores.push_back(&step);
      if (step.op)
        access(step.target->range, /*writes=*/false);
      access(step.target->range, /*writes=*/true);
    } else {
      const ast::ChannelDefinition *channel = finder.meanings.channelOf(*step.target);
      bool isBuffered = channel && channel->capacity;
      found.communicates = true;
      found.waits |= step.place || !isBuffered;
      if (step.place)
        access(step.place->range, /*writes=*/true);
      if (isBuffered) // A send or receive on a buffered channel counts as a write, since an expression can read the buffer's length.
        access(step.target->range, /*writes=*/true);
    }
  }

  void visitLoop(const ast::LoopStatement &loop) {
    SaveAndRestore inside(isInLoop, true);
    if (loop.declaration)
      visit(&*loop.declaration);
    if (loop.initial)
      visit(&*loop.initial);
    bool dependsOnOthers = loop.condition && visitsShared(loop.condition);
    size_t stores = found.stores.size(), earlierExits = exits;
    visit(loop.body);
    if (loop.step)
      visit(&*loop.step);
    found.isEndless |= exits == earlierExits && isEndlessLoop(loop);
    // A loop whose condition reads shared state and whose body stores nothing can be ended only by another thread, so it counts as waiting.
    found.waits |= dependsOnOthers && found.stores.size() == stores;
  }

  void visitLocked(const ast::SynchronizedStatement &locked) {
    ArrayRef<ast::LabelPart> lock = locked.lock ? locked.lock->parts : ArrayRef<ast::LabelPart>();
    if (locked.lock)
      visit(locked.lock);
    callOperation(lock, MutexLock);
    visit(locked.body);
    callOperation(lock, MutexUnlock);
  }

  void access(SMRange name, bool writes) {
    // The name of a library primitive only selects the object of a call, so it does not count as a read.
    if (const Symbol *symbol = finder.meanings.symbolAt(name);
        symbol && (writes || !isPrimitive(finder.meanings.typeOf(*symbol).type.innermost())))
      access(symbol->name, symbol->kind == SymbolKind::SharedVariable, writes);
  }

  void access(StringRef name, bool isShared, bool writes) {
    (writes ? found.writes : found.reads).insert(name);
    (writes ? found.writesShared : found.readsShared) |= isShared;
    sharedReads += isShared && !writes;
    if (isShared)
      found.shared.insert(name);
  }

  std::string prefixFor(ArrayRef<ast::LabelPart> parts) const {
    return parts.empty() ? prefix : prefix + withoutSpace({parts.front().range.Start, parts.back().range.End}) + ".";
  }

  static std::string withoutSpace(SMRange code) {
    std::string whole;
    const char *start = code.Start.getPointer();
    for (const TextToken &token : tokenize({start, static_cast<size_t>(code.End.getPointer() - start)}))
      if (token.kind != TextToken::Kind::Comment)
        whole += token.text;
    return whole;
  }

  /// Records a write for an argument that is passed by reference.
  void passByReference(const ast::Expr &argument) {
    const auto *address = dyn_cast<ast::UnaryExpr>(&withoutParentheses(argument));
    address ? passByReference(*address->operand) : access(withoutParentheses(argument).range, /*writes=*/true);
  }

  /// Records a built-in call that has no object. Such a call either changes its first argument or manages threads.
  void callBuiltin(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments) {
    StringRef name = callee.parts.back().name;
    if (callee.form == ast::CallForm::Spawn || arguments.empty()) {
      found.communicates |= name != "any";
      found.waits |= name == "join" || name == "joinAll";
    } else if (name != "any") {
      passByReference(*arguments.front());
    }
  }

  void call(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments) {
    const Symbol *symbol = finder.meanings.symbolAt(callee.parts.back().range);
    const ast::FunctionStatement *function = symbol ? symbol->as<ast::FunctionStatement>() : nullptr;
    if (symbol && symbol->as<ast::MacroDefinition>())
      return;
    if (!function && (callee.parts.size() == 1 || callee.parts.back().name == "join"))
      return callBuiltin(callee, arguments);
    if (function && !arguments.empty() && finder.meanings.usesPrimitive(*function))
      return callPrimitive(*function, arguments);
    for (auto [formal, argument] : zip(function ? function->formals : ArrayRef<ast::Formal>(), arguments))
      if (formal.isReference && !formal.isConst)
        passByReference(*argument);
    if (!function || function->isOperation || is_contained(callers, function))
      return callOperation(callee.parts.drop_back(), callee.parts.back().name);
    SaveAndRestore inner(prefix, prefixFor(callee.parts.drop_back()));
    found.callsFunction = true;
    callers.push_back(function);
    visit(function->body);
    callers.pop_back();
  }

  /// Records a call on a library primitive as an operation call, and not as reads and writes, since the primitive's members are not data of the model.
  void callPrimitive(const ast::FunctionStatement &function, ArrayRef<const ast::Expr *> arguments) {
    for (auto [formal, argument] : drop_begin(zip(function.formals, arguments)))
      if (formal.isReference)
        passByReference(*argument);
    found.calls.push_back({.prefix = withoutSpace(arguments.front()->range) + ".",
                           .name = function.name.name,
                           .primitive = function.formals.front().type.name.name});
    Walk inner(finder);
    inner.visit(function.body);
    found.communicates |= inner.found.communicates;
    found.waits |= inner.found.communicates;
  }

  void callOperation(ArrayRef<ast::LabelPart> parts, StringRef name) {
    OperationCall &made = found.calls.emplace_back(OperationCall{prefixFor(parts), name});
    const Symbol *root = parts.empty() ? nullptr : finder.meanings.symbolAt(parts.front().range);
    StringRef type = root && root->type ? root->type->name.name : "";
    made.isMutexCall = (root && root->isMutex()) || type == ast::MutexWord;
    made.isCondCall = type == ast::CondWord || (made.isMutexCall && name != MutexLock && name != MutexUnlock);
    for (const ast::Definition *definition : finder.system)
      if (const auto *provider = dyn_cast<ast::ComponentDefinition>(definition);
          provider && !made.isMutexCall && !made.isCondCall)
        for (const ast::FunctionStatement *operation : operationsOf(*provider))
          if (operation->name.name == name && !made.operation) {
            made.operation = operation;
            made.provider = provider;
          }
    if (made.operation && !isInOperation)
      addSharedUsesOf(*made.operation);
  }

  void addSharedUsesOf(const ast::FunctionStatement &operation) {
    Walk inner(finder);
    inner.isInOperation = true;
    ast::forEachChild(&operation, [&](ast::Node child) { inner.visit(child); });
    found.communicates |= inner.found.communicates;
    for (StringRef variable : inner.found.shared)
      for (bool writes : {false, true})
        if ((writes ? inner.found.writes : inner.found.reads).contains(variable))
          access(variable, /*isShared=*/true, writes);
  }

  const EffectFinder &finder;
  std::vector<const ast::FunctionStatement *> callers;
  std::string prefix; ///< The prefix of the current function's call, which the calls inside it inherit.
  size_t sharedReads = 0, exits = 0;
  bool isInLoop = false, isInSwitch = false, isInOperation = false;
};

Effects EffectFinder::of(ast::Node code) const {
  Walk walk(*this);
  walk.visit(code);
  return std::move(walk.found);
}

} // namespace tenon
