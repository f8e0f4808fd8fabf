//===- Effects.cpp - The effects of source code ---------------------------===//

#include "tenon/Front/Sema/Effects.h"

#include "tenon/Front/Sema/BuiltinWords.h"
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
    effects.statementCount += node.is<ast::Statement>();
    if (node.is<ast::FunctionStatement, ast::TypeName>())
      return;
    if (const auto *loop = node.as<ast::LoopStatement>())
      return visitLoop(*loop);
    SaveAndRestore looping(isInLoop, isInLoop || node.is<ast::ForEachStatement>());
    SaveAndRestore inside(isInSwitch, isInSwitch || node.is<ast::SwitchStatement>());
    if (const auto *locked = node.as<ast::SynchronizedStatement>())
      return visitSynchronized(*locked);
    const auto *claim = node.as<ast::ClaimStatement>();
    bool awaits = claim ? !claim->isAssert : node.is<ast::WhenStatement, ast::ChooseStatement>();
    forEachChild(node, [&](ast::Node child) {
      effects.mayWait |= visitAndTestIfShared(child) && awaits && !child.is<ast::Statement>();
    });
    effects.hasAssertion |= claim && claim->isAssert;
    effects.mayWait |= node.is<ast::IdleStatement>();
    effects.mayJumpOut |= node.is<ast::ReturnStatement>() && callStack.empty();
    jumpAndReturnCount += node.is<ast::JumpStatement, ast::ReturnStatement>();
    if (node.is<ast::NameExpr, ast::PathExpr>())
      recordAccess(node.as<ast::Expr>()->range, /*writes=*/false);
    else if (const auto *called = node.as<ast::CallExpr>(); called && called->label)
      recordCall(*called->label, called->arguments);
    else if (const auto *item = node.as<ast::Declarator>())
      effects.writes.insert(item->name.name);
    else if (const auto *step = node.as<ast::SimpleStatement>())
      visitSimpleStatement(*step);
    else if (const auto *jump = node.as<ast::JumpStatement>())
      effects.mayJumpOut |= jump->word != ast::JumpStatement::Word::Accept && !isInLoop &&
                            !(isInSwitch && jump->word == ast::JumpStatement::Word::Break);
  }

  Effects effects;

private:
  /// Visits a condition, and returns whether another thread can change its value.
  bool visitAndTestIfShared(ast::Node condition) {
    size_t before = sharedReadCount + effects.calls.size();
    visit(condition);
    return sharedReadCount + effects.calls.size() > before;
  }

  void visitSimpleStatement(const ast::SimpleStatement &step) {
    using Kind = ast::SimpleStatement::Kind;
    if (step.kind == Kind::Call) {
      recordCall(*step.target, step.arguments);
    } else if (step.kind == Kind::Label) {
      effects.hasPlainAction = true;
    } else if (step.kind == Kind::Assign || step.kind == Kind::Step) {
      effects.stores.push_back(&step);
      if (step.op)
        recordAccess(step.target->range, /*writes=*/false);
      recordAccess(step.target->range, /*writes=*/true);
    } else {
      const ast::ChannelDefinition *channel = finder.meanings.channelOf(*step.target);
      bool isBuffered = channel && channel->capacity;
      effects.communicates = true;
      effects.mayWait |= step.place || !isBuffered;
      if (step.place)
        recordAccess(step.place->range, /*writes=*/true);
      if (isBuffered) // A send or receive on a buffered channel counts as a write, since an expression can read the
                      // buffer's length.
        recordAccess(step.target->range, /*writes=*/true);
    }
  }

  void visitLoop(const ast::LoopStatement &loop) {
    SaveAndRestore inside(isInLoop, true);
    if (loop.declaration)
      visit(&*loop.declaration);
    if (loop.initial)
      visit(&*loop.initial);
    bool dependsOnOthers = loop.condition && visitAndTestIfShared(loop.condition);
    size_t stores = effects.stores.size(), earlierExits = jumpAndReturnCount;
    visit(loop.body);
    if (loop.step)
      visit(&*loop.step);
    effects.hasEndlessLoop |= jumpAndReturnCount == earlierExits && isEndlessLoop(loop);
    // A loop whose condition reads shared state and whose body stores nothing can be ended only by another thread, so
    // it counts as waiting.
    effects.mayWait |= dependsOnOthers && effects.stores.size() == stores;
  }

  void visitSynchronized(const ast::SynchronizedStatement &locked) {
    ArrayRef<ast::LabelPart> lock = locked.lock ? locked.lock->parts : ArrayRef<ast::LabelPart>();
    if (locked.lock)
      visit(locked.lock);
    recordOperationCall(lock, MutexLock);
    visit(locked.body);
    recordOperationCall(lock, MutexUnlock);
  }

  void recordAccess(SMRange name, bool writes) {
    // The name of a library primitive only selects the object of a call, so it does not count as a read.
    if (const Symbol *symbol = finder.meanings.symbolAt(name);
        symbol && (writes || !isLibraryPrimitive(finder.meanings.typeOf(*symbol).type.innermostElement())))
      recordAccess(symbol->name, symbol->kind == SymbolKind::SharedVariable, writes);
  }

  void recordAccess(StringRef name, bool isShared, bool writes) {
    (writes ? effects.writes : effects.reads).insert(name);
    (writes ? effects.writesShared : effects.readsShared) |= isShared;
    sharedReadCount += isShared && !writes;
    if (isShared)
      effects.sharedVariables.insert(name);
  }

  std::string prefixFor(ArrayRef<ast::LabelPart> parts) const {
    return parts.empty()
               ? inheritedCallPrefix
               : inheritedCallPrefix + textWithoutWhitespace({parts.front().range.Start, parts.back().range.End}) + ".";
  }

  static std::string textWithoutWhitespace(SMRange code) {
    std::string whole;
    const char *start = code.Start.getPointer();
    for (const TextToken &token : tokenize({start, static_cast<size_t>(code.End.getPointer() - start)}))
      if (token.kind != TextToken::Kind::Comment)
        whole += token.text;
    return whole;
  }

  /// Records a write for an argument that is passed by reference.
  void recordReferenceArgument(const ast::Expr &argument) {
    const auto *address = dyn_cast<ast::UnaryExpr>(&withoutParentheses(argument));
    address ? recordReferenceArgument(*address->operand)
            : recordAccess(withoutParentheses(argument).range, /*writes=*/true);
  }

  /// Records a built-in call that has no object. Such a call manages threads, changes its first argument, or only
  /// computes a value, as `max` does.
  void recordBuiltinCall(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments) {
    StringRef name = callee.parts.back().name;
    if (callee.form == ast::CallForm::Spawn || arguments.empty()) {
      effects.communicates |= name != "any";
      effects.mayWait |= name == "join" || name == "joinAll";
    } else if (name != "any" && !findBuiltin(BuiltinWord::Kind::Function, name)) {
      recordReferenceArgument(*arguments.front());
    }
  }

  void recordCall(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments) {
    const Symbol *symbol = finder.meanings.symbolAt(callee.parts.back().range);
    const ast::FunctionStatement *function = symbol ? symbol->as<ast::FunctionStatement>() : nullptr;
    if (symbol && symbol->as<ast::MacroDefinition>())
      return;
    if (!function && (callee.parts.size() == 1 || callee.parts.back().name == "join"))
      return recordBuiltinCall(callee, arguments);
    if (function && !arguments.empty() && finder.meanings.usesPrimitive(*function))
      return recordPrimitiveCall(*function, arguments);
    for (auto [formal, argument] : zip(function ? function->formals : ArrayRef<ast::Formal>(), arguments))
      if (formal.isReference && !formal.isConst)
        recordReferenceArgument(*argument);
    if (!function || function->isOperation || is_contained(callStack, function))
      return recordOperationCall(callee.parts.drop_back(), callee.parts.back().name);
    SaveAndRestore inner(inheritedCallPrefix, prefixFor(callee.parts.drop_back()));
    effects.callsFunction = true;
    callStack.push_back(function);
    visit(function->body);
    callStack.pop_back();
  }

  /// Records a call on a library primitive as an operation call, and not as reads and writes, since the primitive's
  /// members are not data of the model.
  void recordPrimitiveCall(const ast::FunctionStatement &function, ArrayRef<const ast::Expr *> arguments) {
    for (auto [formal, argument] : drop_begin(zip(function.formals, arguments)))
      if (formal.isReference)
        recordReferenceArgument(*argument);
    effects.calls.push_back({.prefix = textWithoutWhitespace(arguments.front()->range) + ".",
                             .name = function.name.name,
                             .primitiveTypeName = function.formals.front().type.name.name});
    Walk inner(finder);
    inner.visit(function.body);
    effects.communicates |= inner.effects.communicates;
    effects.mayWait |= inner.effects.communicates;
  }

  void recordOperationCall(ArrayRef<ast::LabelPart> parts, StringRef name) {
    OperationCall &made = effects.calls.emplace_back(OperationCall{prefixFor(parts), name});
    const Symbol *root = parts.empty() ? nullptr : finder.meanings.symbolAt(parts.front().range);
    StringRef type = root && root->type ? root->type->name.name : "";
    made.isMutexCall = (root && root->isMutex()) || type == ast::MutexWord;
    made.isCondCall = type == ast::CondWord || (made.isMutexCall && name != MutexLock && name != MutexUnlock);
    for (const ast::Definition *definition : finder.systemDefinitions)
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
    effects.communicates |= inner.effects.communicates;
    for (StringRef variable : inner.effects.sharedVariables)
      for (bool writes : {false, true})
        if ((writes ? inner.effects.writes : inner.effects.reads).contains(variable))
          recordAccess(variable, /*isShared=*/true, writes);
  }

  const EffectFinder &finder;
  std::vector<const ast::FunctionStatement *> callStack;
  std::string inheritedCallPrefix; ///< The prefix of the current function's call, which the calls inside it inherit.
  size_t sharedReadCount = 0, jumpAndReturnCount = 0;
  bool isInLoop = false, isInSwitch = false, isInOperation = false;
};

Effects EffectFinder::effectsOf(ast::Node code) const {
  Walk walk(*this);
  walk.visit(code);
  return std::move(walk.effects);
}

} // namespace tenon
