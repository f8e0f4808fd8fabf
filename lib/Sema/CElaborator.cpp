//===- CElaborator.cpp - The AST of C to a sequential program -------------===//

#include "CElaborator.h"

#include "CLibrary.h"

#include "llvm/ADT/StringSwitch.h"

namespace tenon::seq {

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

CElaborator::Symbol *CElaborator::find(llvm::StringRef name) {
  for (Scope &scope : llvm::reverse(scopes))
    if (auto found = scope.find(name); found != scope.end())
      return &found->second;
  if (file < statics.size())
    if (auto found = statics[file].find(name); found != statics[file].end())
      return &found->second;
  auto found = globals.find(name);
  return found == globals.end() ? nullptr : &found->second;
}

void CElaborator::bind(Scope &scope, const ast::CName &name, const Symbol &symbol) {
  auto [entry, isNew] = scope.insert({name.name, symbol});
  if (isNew)
    return;
  if (symbol.kind != Symbol::Kind::Bad && entry->second.kind != Symbol::Kind::Bad)
    diagnostics.error(name.source.range, "`" + name.name + "` is declared twice")
        .note(entry->second.range, "it is declared here, too");
  entry->second = symbol;
}

llvm::StringRef CElaborator::suggestion(llvm::StringRef name) const {
  llvm::StringRef nearest;
  unsigned best = static_cast<unsigned>(name.size()) / 3 + 2;
  auto look = [&](const Scope &scope) {
    for (const auto &entry : scope)
      if (unsigned distance = name.edit_distance(entry.getKey(), true, best);
          distance < best || (distance == best && !nearest.empty() && entry.getKey() < nearest)) {
        best = distance;
        nearest = entry.getKey();
      }
  };
  for (const Scope &scope : scopes)
    look(scope);
  if (file < statics.size())
    look(statics[file]);
  look(globals);
  return nearest;
}

//===----------------------------------------------------------------------===//
// Variables
//===----------------------------------------------------------------------===//

std::optional<uint64_t> CElaborator::arrayLength(const ast::CDeclarator &declarator) {
  constexpr int64_t Most = 65536;
  if (!declarator.size) {
    const ast::CInitializer *initial = declarator.initial;
    if (!initial)
      return std::nullopt;
    if (initial->value)
      return initial->value->text.size() + 1;
    return std::max<uint64_t>(1, initial->items.size());
  }
  if (declarator.size->kind == ast::CExpr::Kind::Bad)
    return 1;
  std::optional<int64_t> length = constantValue(declarator.size, "the size of an array");
  if (!length)
    return 1;
  if (*length < 1 || *length > Most) {
    error(declarator.size, "an array has 1 to " + llvm::Twine(Most) + " elements, not " + llvm::Twine(*length));
    return 1;
  }
  return static_cast<uint64_t>(*length);
}

VarId CElaborator::addVariable(const ast::CDeclarator &declarator, llvm::StringRef name) {
  std::optional<uint64_t> length = declarator.isArray ? arrayLength(declarator) : std::nullopt;
  Variable variable;
  variable.name = name.str();
  variable.type = scalar(declarator.type);
  variable.isArray = declarator.isArray;
  variable.length = length.value_or(0);
  variable.function = function;
  variable.range = isLibrary ? llvm::SMRange() : declarator.name.source.range;
  program.variables.push_back(variable);
  return static_cast<VarId>(program.variables.size() - 1);
}

/// Of a variable that exists from the start.
std::vector<int64_t> CElaborator::initialValues(const ast::CDeclarator &declarator, VarId id) {
  std::vector<int64_t> result;
  const ast::CInitializer *initial = declarator.initial;
  if (!initial)
    return result;
  ScalarType type = program.variables[id].type;
  auto add = [&](const ast::CExpr *expr) {
    int64_t value = constantValue(expr, "the initial value of a global variable").value_or(0);
    result.push_back(program.isMath ? value : Program::normalize(type, value));
  };
  if (initial->value && initial->value->kind == ast::CExpr::Kind::String) {
    result.assign(initial->value->text.begin(), initial->value->text.end());
    return result;
  }
  if (initial->value) {
    if (program.variables[id].isArray)
      error(initial->value, "the initial value of an array is a list in braces, or a string");
    else
      add(initial->value);
    return result;
  }
  for (const ast::CInitializer *item : initial->items)
    if (item->value)
      add(item->value);
    else
      diagnostics.error(item->range, "arrays of arrays are outside the subset of C");
  uint64_t most = program.variables[id].isArray ? program.variables[id].length : 1;
  if (result.size() > most)
    diagnostics.error(initial->range, "there are more initial values than elements");
  return result;
}

void CElaborator::declareGlobal(const ast::CDeclaration &declaration, const ast::CDeclarator &item) {
  Symbol symbol;
  symbol.range = item.name.source.range;
  symbol.isConst = declaration.isConst;
  Scope &scope = declaration.isStatic ? statics[file] : globals;
  if (item.isBad || item.isUnusedPointer) {
    if (item.isUnusedPointer)
      diagnostics.error(item.name.source.range, "pointers are outside the subset of C");
    bind(scope, item.name, symbol);
    return;
  }
  if (item.type.kind == ast::CType::Kind::Void) {
    diagnostics.error(item.name.source.range, "a variable cannot be `void`");
    return;
  }
  FunctionId outer = std::exchange(function, None);
  auto known = scope.find(item.name.name);
  if (known != scope.end() && known->second.kind == Symbol::Kind::Variable) {
    // Declared again: extern, or without an initial value.
    Variable &variable = program.variables[known->second.id];
    bool isSame = variable.type == scalar(item.type) && variable.isArray == item.isArray;
    if (!isSame) {
      diagnostics.error(symbol.range, "`" + item.name.name + "` is declared with another type")
          .note(known->second.range, "it is declared here, too");
    } else if (item.initial && !variable.initial.empty()) {
      diagnostics.error(symbol.range, "`" + item.name.name + "` has two initial values")
          .note(known->second.range, "it has one here");
    }
    if (isSame && item.isArray && (item.size || item.initial)) {
      uint64_t length = arrayLength(item).value_or(0);
      Variable &array = program.variables[known->second.id];
      if (array.length && length != array.length)
        diagnostics.error(symbol.range, "`" + item.name.name + "` is declared with another size")
            .note(known->second.range, "it is declared here, too");
      array.length = length;
    }
    if (isSame && item.initial)
      program.variables[known->second.id].initial = initialValues(item, known->second.id);
    if (outer == None)
      program.variables[known->second.id].declared.push_back(symbol.range);
    function = outer;
    return;
  }
  VarId id = addVariable(item, item.name.name);
  symbol.kind = Symbol::Kind::Variable;
  symbol.id = id;
  bind(scope, item.name, symbol);
  program.variables[id].initial = initialValues(item, id);
  if (outer == None)
    program.variables[id].declared.push_back(symbol.range);
  function = outer;
}

void CElaborator::declareGlobals(const ast::CDeclaration &declaration) {
  for (const ast::CDeclarator &item : declaration.items)
    declareGlobal(declaration, item);
}

void CElaborator::declareConstants(llvm::ArrayRef<ast::CConstant> constants) {
  int64_t next = 0;
  for (const ast::CConstant &constant : constants) {
    if (constant.value)
      next = constantValue(constant.value, "the value of an enumeration's constant").value_or(next);
    Symbol symbol;
    symbol.kind = Symbol::Kind::Constant;
    symbol.value = next++;
    symbol.range = constant.name.source.range;
    bind(statics[file], constant.name, symbol);
  }
}

//===----------------------------------------------------------------------===//
// Functions
//===----------------------------------------------------------------------===//

static bool isSameType(const ast::CType &a, const ast::CType &b) {
  bool isVoid = a.kind == ast::CType::Kind::Void;
  return a.kind == b.kind && (isVoid || (a.width == b.width && a.isSigned == b.isSigned));
}

void CElaborator::declareFunction(const ast::CFunction &declared) {
  Symbol symbol;
  symbol.kind = Symbol::Kind::Function;
  symbol.range = declared.name.source.range;
  auto own = statics[file].find(declared.name.name);
  bool isStatic = declared.isStatic || (own != statics[file].end() && own->second.kind == Symbol::Kind::Function);
  Scope &scope = isStatic ? statics[file] : globals;
  auto known = scope.find(declared.name.name);
  if (known != scope.end() && known->second.kind == Symbol::Kind::Function) {
    Callable &callable = callables[known->second.id];
    callable.declared.push_back(symbol.range);
    const ast::CFunction &before = callable.declaration;
    if (callable.isDefined && declared.body)
      diagnostics.error(symbol.range, "`" + declared.name.name + "` is defined twice")
          .note(known->second.range, "it is defined here, too");
    bool bothKnown = before.hasParameters && declared.hasParameters;
    bool isSame = before.isBad || declared.isBad ||
                  (isSameType(before.result, declared.result) &&
                   (!bothKnown || before.parameters.size() == declared.parameters.size()));
    if (!isSame)
      diagnostics.error(symbol.range, "`" + declared.name.name + "` is declared with another type")
          .note(known->second.range, "it is declared here, too");
    if (declared.body && !callable.isDefined) {
      callable.declaration = declared;
      callable.isDefined = true;
      callable.file = file;
      known->second.range = symbol.range;
    }
    return;
  }
  symbol.id = static_cast<uint32_t>(callables.size());
  Callable callable;
  callable.declaration = declared;
  callable.isDefined = declared.body != nullptr;
  callable.file = file;
  callable.declared.push_back(symbol.range);
  callables.push_back(callable);
  bind(scope, declared.name, symbol);
}

void CElaborator::defineParameters(const ast::CFunction &declared, Function &result) {
  for (const ast::CDeclarator &formal : declared.parameters) {
    Symbol symbol;
    symbol.range = formal.name.source.range;
    if (formal.isBad || formal.isUnusedPointer) {
      if (!formal.isBad)
        symbol.kind = Symbol::Kind::Pointer;
      if (!formal.name.name.empty())
        bind(scopes.back(), formal.name, symbol);
      continue;
    }
    ast::CDeclarator single = formal;
    VarId id = addVariable(single, formal.name.name);
    program.variables[id].isArrayParameter = formal.isArray;
    result.parameters.push_back(id);
    symbol.kind = Symbol::Kind::Variable;
    symbol.id = id;
    if (!formal.name.name.empty())
      bind(scopes.back(), formal.name, symbol);
  }
}

void CElaborator::defineFunction(uint32_t number) {
  const ast::CFunction declared = callables[number].declaration;
  file = callables[number].file;
  caller = number;
  function = callables[number].id;
  undeclared.clear();
  scopes.clear();
  scopes.emplace_back();
  Function result;
  result.name = declared.name.name.str();
  result.isLibrary = callables[number].isLibrary;
  result.range = shown(declared.name.source).range;
  result.declared = callables[number].declared;
  defineParameters(declared, result);
  if (declared.result.kind != ast::CType::Kind::Void) {
    result.result = scalar(declared.result);
    ast::CDeclarator place;
    place.type = declared.result;
    result.resultVariable = addVariable(place, result.name);
    program.variables[result.resultVariable].isHidden = true;
  }
  program.functions[function] = result;
  StmtId body = block(declared.body);
  program.functions[function].body = body;
  scopes.clear();
  function = None;
  caller = None;
}

/// Made when it is first used, aside from the function at work.
uint32_t CElaborator::callableOfLibrary(llvm::StringRef name) {
  for (uint32_t i = 0; i < callables.size(); ++i)
    if (callables[i].isLibrary && callables[i].declaration.name.name == name)
      return i;
  Callable callable;
  callable.declaration = parseLibrary(libraryText(name));
  callable.isDefined = callable.isLibrary = true;
  callable.id = static_cast<FunctionId>(program.functions.size());
  program.functions.emplace_back();
  callables.push_back(callable);
  uint32_t number = static_cast<uint32_t>(callables.size() - 1);
  auto outer = std::tuple(std::move(scopes), file, caller, function, unit, loopDepth, inClaim, isStatement, undeclared);
  isLibrary = true;
  loopDepth = 0;
  inClaim = false;
  defineFunction(number);
  isLibrary = false;
  std::tie(scopes, file, caller, function, unit, loopDepth, inClaim, isStatement, undeclared) = std::move(outer);
  return number;
}

//===----------------------------------------------------------------------===//
// The whole program
//===----------------------------------------------------------------------===//

void CElaborator::declareAll(const ast::CFile &source) {
  statics.emplace_back();
  for (const ast::CExternal &item : source.items) {
    declareConstants(item.constants);
    if (item.function)
      declareFunction(*item.function);
    if (item.declaration)
      declareGlobals(*item.declaration);
  }
}

/// Each function that can come to call itself, at the first call that leads back to it.
void CElaborator::reportRecursion() {
  for (uint32_t start = 0; start < callables.size(); ++start) {
    for (const Callable::Site &first : callables[start].calls) {
      llvm::SmallVector<uint32_t, 8> pending{first.callee};
      std::vector<bool> seen(callables.size());
      bool isBack = false;
      while (!pending.empty() && !isBack) {
        uint32_t next = pending.pop_back_val();
        isBack = next == start;
        if (seen[next])
          continue;
        seen[next] = true;
        for (const Callable::Site &site : callables[next].calls)
          pending.push_back(site.callee);
      }
      if (!isBack)
        continue;
      const ast::CFunction &declared = callables[start].declaration;
      diagnostics.error(first.range, "recursion is outside the subset of C: `" + declared.name.name + "` calls itself" +
                                         (first.callee == start ? "" : " through this call"));
      break;
    }
  }
}

/// Its parameters have arbitrary values.
void CElaborator::makeEntry(Callable &callable) {
  program.entry = callable.id;
  std::vector<StmtId> items;
  size_t position = 0;
  for (const ast::CDeclarator &formal : callable.declaration.parameters) {
    if (formal.isBad || formal.isUnusedPointer)
      continue;
    VarId id = program.functions[program.entry].parameters[position++];
    Variable &variable = program.variables[id];
    if (variable.isArray && variable.length == 0) {
      diagnostics.error(formal.name.source.range, "the size of `" + variable.name + "` is not known: nothing calls `" +
                                                      callable.declaration.name.name + "`");
      continue;
    }
    variable.isArrayParameter = false;
    StmtId made = add(StmtKind::Arbitrary, formal.name.source.range);
    program.stmts[made].variable = id;
    program.stmts[made].input = static_cast<InputId>(program.inputs.size());
    program.inputs.push_back({variable.name, variable.type, variable.isArray ? id : None, formal.name.source.range});
    items.push_back(made);
  }
  if (items.empty())
    return;
  items.push_back(program.functions[program.entry].body);
  StmtId body = add(StmtKind::Block, callable.declaration.range);
  program.stmts[body].items = std::move(items);
  program.functions[program.entry].body = body;
}

void CElaborator::chooseEntry() {
  std::vector<bool> isCalled(callables.size());
  for (const Callable &callable : callables)
    for (const Callable::Site &site : callable.calls)
      isCalled[site.callee] = true;
  std::vector<Callable *> candidates;
  for (uint32_t i = 0; i < callables.size(); ++i) {
    Callable &callable = callables[i];
    if (!callable.isDefined || callable.isLibrary)
      continue;
    if (callable.declaration.name.name == "main")
      return makeEntry(callable);
    if (!isCalled[i])
      candidates.push_back(&callable);
  }
  if (candidates.size() == 1)
    return makeEntry(*candidates.front());
  if (candidates.empty())
    diagnostics.error(llvm::SMRange(), "there is no function to start with: `main` is missing");
  else
    diagnostics.error(candidates[1]->declaration.name.source.range,
                      "it is not clear where the program starts: `main` is missing, and nothing calls `" +
                          candidates[0]->declaration.name.name + "` or `" + candidates[1]->declaration.name.name + "`");
}

void CElaborator::run(const std::deque<ast::CFile> &files) {
  for (const ast::CFile &source : files) {
    file = statics.size();
    declareAll(source);
  }
  size_t written = callables.size();
  for (uint32_t i = 0; i < written; ++i)
    if (callables[i].isDefined) {
      callables[i].id = static_cast<FunctionId>(program.functions.size());
      program.functions.emplace_back();
    }
  for (uint32_t i = 0; i < written; ++i)
    if (callables[i].isDefined)
      defineFunction(i);
  for (const auto &entry : globals) {
    const Symbol &symbol = entry.second;
    if (symbol.kind == Symbol::Kind::Variable && program.variables[symbol.id].isArray &&
        program.variables[symbol.id].length == 0)
      diagnostics.error(symbol.range, "the size of the array `" + entry.getKey() + "` is not declared");
  }
  reportRecursion();
  if (!diagnostics.hasErrors())
    chooseEntry();
}

//===----------------------------------------------------------------------===//
// Statements of C
//===----------------------------------------------------------------------===//

StmtId CElaborator::add(StmtKind kind, llvm::SMRange range) {
  Stmt result;
  result.kind = kind;
  result.range = isLibrary ? llvm::SMRange() : range;
  program.stmts.push_back(std::move(result));
  return static_cast<StmtId>(program.stmts.size() - 1);
}

StmtId CElaborator::evaluation(ExprId expr, llvm::SMRange range) {
  if (expr == None)
    return None;
  StmtId id = add(StmtKind::Evaluate, range);
  program.stmts[id].expr = expr;
  return id;
}

ExprId CElaborator::condition(const ast::CExpr *expr, UnitKind kind, bool isFixed) {
  UnitScope scope(*this, newUnit(kind, expr->source.range, isFixed));
  ExprId result = operand(expr, false);
  return result;
}

StmtId CElaborator::block(const ast::CStmt *stmt) {
  scopes.emplace_back();
  StmtId id = add(StmtKind::Block, stmt->range);
  std::vector<StmtId> items;
  for (const ast::CStmt *item : stmt->items) {
    if (item->kind == ast::CStmt::Kind::Declare)
      declare(item->declaration, items);
    else if (StmtId made = statement(item); made != None)
      items.push_back(made);
  }
  program.stmts[id].items = std::move(items);
  scopes.pop_back();
  return id;
}

StmtId CElaborator::statement(const ast::CStmt *stmt) {
  switch (stmt->kind) {
  case ast::CStmt::Kind::Block:
    return block(stmt);
  case ast::CStmt::Kind::Declare: {
    // As the body of an `if`: in no block.
    std::vector<StmtId> items;
    StmtId id = add(StmtKind::Block, stmt->range);
    declare(stmt->declaration, items);
    program.stmts[id].items = std::move(items);
    return id;
  }
  case ast::CStmt::Kind::Expression:
    return expressionStatement(stmt->expr, stmt->range);
  case ast::CStmt::Kind::If: {
    StmtId id = add(StmtKind::If, stmt->expr->source.range);
    ExprId test = condition(stmt->expr, UnitKind::Condition);
    StmtId first = statement(stmt->first), second = stmt->second ? statement(stmt->second) : None;
    program.stmts[id].expr = test;
    program.stmts[id].first = first;
    program.stmts[id].second = second;
    return id;
  }
  case ast::CStmt::Kind::While:
  case ast::CStmt::Kind::DoWhile:
  case ast::CStmt::Kind::For:
    return loop(stmt);
  case ast::CStmt::Kind::Break:
    return jump(stmt, StmtKind::Break, "break");
  case ast::CStmt::Kind::Continue:
    return jump(stmt, StmtKind::Continue, "continue");
  case ast::CStmt::Kind::Return:
    return returnStatement(stmt);
  case ast::CStmt::Kind::Empty:
    return None;
  }
  return None;
}

StmtId CElaborator::jump(const ast::CStmt *stmt, StmtKind kind, llvm::StringRef word) {
  if (loopDepth == 0)
    diagnostics.error(stmt->range, "`" + word + "` outside of a loop");
  return add(kind, stmt->range);
}

StmtId CElaborator::loop(const ast::CStmt *stmt) {
  scopes.emplace_back();
  std::vector<StmtId> items;
  if (!stmt->declaration.items.empty())
    declare(stmt->declaration, items);
  if (stmt->initial)
    if (StmtId made = expressionStatement(stmt->initial, stmt->initial->source.range); made != None)
      items.push_back(made);
  StmtId id = add(StmtKind::Loop, stmt->range);
  ExprId test = None;
  if (stmt->kind != ast::CStmt::Kind::DoWhile && stmt->expr)
    test = condition(stmt->expr, UnitKind::Condition);
  ++loopDepth;
  StmtId body = statement(stmt->first);
  --loopDepth;
  if (stmt->kind == ast::CStmt::Kind::DoWhile)
    test = condition(stmt->expr, UnitKind::Condition);
  StmtId step = stmt->step ? expressionStatement(stmt->step, stmt->step->source.range) : None;
  Stmt &result = program.stmts[id];
  result.expr = test;
  result.first = body;
  result.second = step;
  result.isDoWhile = stmt->kind == ast::CStmt::Kind::DoWhile;
  result.isUnbounded = isLibrary;
  scopes.pop_back();
  if (items.empty())
    return id;
  items.push_back(id);
  StmtId all = add(StmtKind::Block, stmt->range);
  program.stmts[all].items = std::move(items);
  return all;
}

StmtId CElaborator::returnStatement(const ast::CStmt *stmt) {
  StmtId id = add(StmtKind::Return, stmt->range);
  VarId place = program.functions[function].resultVariable;
  if (!stmt->expr)
    return id;
  if (place == None) {
    diagnostics.error(stmt->expr->source.range,
                      "`" + program.functions[function].name + "` is `void`: it gives back no value");
    return id;
  }
  UnitScope scope(*this, newUnit(UnitKind::Returned, stmt->expr->source.range));
  ExprId result = value(stmt->expr);
  if (result == None)
    return id;
  result = convert(integer(result), program.variables[place].type);
  program.stmts[id].expr = result;
  program.stmts[id].variable = place;
  return id;
}

//===----------------------------------------------------------------------===//
// Expressions as statements
//===----------------------------------------------------------------------===//

StmtId CElaborator::claim(const ast::CExpr *call, bool isAssert, llvm::SMRange range) {
  bool hasReason = call->operands.size() == 2 && call->name == "__CPROVER_assert";
  if (call->operands.size() != 1 && !hasReason) {
    diagnostics.error(call->mark.range, "`" + call->name + "` has one condition");
    return None;
  }
  inClaim = true;
  ExprId test = condition(call->operands[0], UnitKind::Condition, true);
  inClaim = false;
  if (test == None)
    return None;
  StmtId id = add(isAssert ? StmtKind::Assert : StmtKind::Assume, range);
  program.stmts[id].expr = test;
  return id;
}

/// `strcpy(array, nondet())`
StmtId CElaborator::arbitraryString(const ast::CExpr *call, llvm::SMRange range) {
  ast::CDeclarator formal;
  formal.isArray = true;
  formal.type.width = 8;
  std::optional<VarId> array = arrayArgument(call->operands[0], formal);
  if (!array)
    return None;
  Input input;
  input.name = call->operands[0]->name.str();
  input.type = program.variables[*array].type;
  input.array = *array;
  input.range = call->operands[0]->source.range;
  StmtId id = add(StmtKind::ArbitraryString, range);
  program.stmts[id].variable = *array;
  program.stmts[id].input = static_cast<InputId>(program.inputs.size());
  program.inputs.push_back(input);
  return id;
}

StmtId CElaborator::expressionStatement(const ast::CExpr *expr, llvm::SMRange range) {
  using E = ast::CExpr::Kind;
  if (expr->kind == E::Comma) {
    StmtId first = expressionStatement(expr->operands[0], expr->operands[0]->source.range);
    StmtId second = expressionStatement(expr->operands[1], expr->operands[1]->source.range);
    StmtId id = add(StmtKind::Block, range);
    for (StmtId item : {first, second})
      if (item != None)
        program.stmts[id].items.push_back(item);
    return id;
  }
  if (expr->kind == E::Cast && expr->type.kind == ast::CType::Kind::Void)
    return expressionStatement(expr->operands[0], range);
  if (expr->kind == E::Call) {
    Symbol *symbol = find(expr->name);
    bool isDefined = symbol && symbol->kind == Symbol::Kind::Function && callables[symbol->id].isDefined;
    if (!isDefined) {
      bool isAssert = expr->name == "assert" || expr->name == "__CPROVER_assert";
      bool isAssume = expr->name == "assume" || expr->name == "__CPROVER_assume" || expr->name == "__VERIFIER_assume";
      if (isAssert || isAssume)
        return claim(expr, isAssert, range);
      bool isCopy = expr->name == "strcpy" && expr->operands.size() == 2 && expr->operands[1]->kind == E::Call;
      if (isCopy && nondetType(expr->operands[1]->name))
        return arbitraryString(expr, range);
      bool isUnknown = symbol && symbol->kind == Symbol::Kind::Function;
      if (isUnknown && callables[symbol->id].declaration.result.kind == ast::CType::Kind::Void &&
          expr->name.starts_with("nondet"))
        return None;
    }
  }
  UnitScope scope(*this, newUnit(UnitKind::Effect, expr->source.range));
  isStatement = expr->kind == E::Call;
  ExprId made = value(expr);
  isStatement = false;
  return evaluation(made, range);
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

void CElaborator::declare(const ast::CDeclaration &declaration, std::vector<StmtId> &items) {
  for (const ast::CDeclarator &item : declaration.items)
    declareLocal(declaration, item, items);
}

void CElaborator::declareLocal(const ast::CDeclaration &declaration, const ast::CDeclarator &item,
                               std::vector<StmtId> &items) {
  Symbol symbol;
  symbol.range = item.name.source.range;
  symbol.isConst = declaration.isConst;
  if (declaration.isExtern) {
    // Another name for what is outside.
    if (!globals.count(item.name.name))
      declareGlobal(declaration, item);
    bind(scopes.back(), item.name, globals[item.name.name]);
    return;
  }
  if (item.isBad || item.isUnusedPointer) {
    if (item.isUnusedPointer)
      diagnostics.error(item.name.source.range, "pointers are outside the subset of C");
    bind(scopes.back(), item.name, symbol);
    return;
  }
  if (item.type.kind == ast::CType::Kind::Void) {
    diagnostics.error(item.name.source.range, "a variable cannot be `void`");
    bind(scopes.back(), item.name, symbol);
    return;
  }
  VarId id = addVariable(item, item.name.name);
  symbol.kind = Symbol::Kind::Variable;
  symbol.id = id;
  if (declaration.isStatic) {
    program.variables[id].initial = initialValues(item, id);
    program.variables[id].owner = std::exchange(program.variables[id].function, None);
    bind(scopes.back(), item.name, symbol);
    return;
  }
  if (item.isArray && item.initial) {
    bind(scopes.back(), item.name, symbol);
    return initializeArray(item, id, items);
  }
  if (!item.initial) {
    bind(scopes.back(), item.name, symbol);
    Input input{item.name.name.str(), program.variables[id].type, item.isArray ? id : None, item.name.source.range};
    StmtId made = add(StmtKind::Arbitrary, item.name.source.range);
    program.stmts[made].variable = id;
    program.stmts[made].input = static_cast<InputId>(program.inputs.size());
    program.inputs.push_back(input);
    items.push_back(made);
    return;
  }
  // The name is known in its own initial value, as in C.
  bind(scopes.back(), item.name, symbol);
  const ast::CInitializer *initial = item.initial;
  while (!initial->value && initial->items.size() == 1)
    initial = initial->items[0];
  if (!initial->value) {
    diagnostics.error(initial->range, "a single variable has a single initial value");
    return;
  }
  UnitScope scope(*this, newUnit(UnitKind::Assignment, initial->range));
  ExprId given = value(initial->value);
  if (given == None)
    return;
  ast::CExpr target;
  target.source = {llvm::SMRange(item.name.source.range.Start, initial->value->source.range.End), {}, {}};
  target.mark = item.name.source;
  items.push_back(
      evaluation(assign({id, None, None, program.variables[id].type}, given, &target), target.source.range));
}

void CElaborator::initializeArray(const ast::CDeclarator &item, VarId variable, std::vector<StmtId> &items) {
  const Variable info = program.variables[variable];
  UnitScope scope(*this, newUnit(UnitKind::Assignment, item.initial->range));
  auto put = [&](uint64_t position, ExprId given, const ast::CExpr &where) {
    if (given == None)
      return;
    ExprId index = number(static_cast<int64_t>(position), ScalarType::integer(), &where, true);
    program.exprs[index].source = program.exprs[index].mark = SourceSpan();
    Place target{variable, index, None, info.type};
    items.push_back(evaluation(assign(target, given, &where), where.source.range));
  };
  ast::CExpr rest;
  rest.source.range = rest.mark.range = item.initial->range;
  uint64_t position = 0;
  if (const ast::CExpr *text = item.initial->value) {
    if (text->kind != ast::CExpr::Kind::String) {
      error(text, "the initial value of an array is a list in braces, or a string");
      return;
    }
    for (char c : text->text.take_front(info.length))
      put(position++, number(static_cast<signed char>(c), info.type, text, true), *text);
  }
  for (const ast::CInitializer *part : item.initial->items) {
    if (position == info.length) {
      diagnostics.error(part->range, "the array has " + llvm::Twine(info.length) + " elements only");
      return;
    }
    if (!part->value) {
      diagnostics.error(part->range, "arrays of arrays are outside the subset of C");
      return;
    }
    put(position++, value(part->value), *part->value);
  }
  while (position < info.length)
    put(position++, number(0, info.type, &rest, true), rest);
}

//===----------------------------------------------------------------------===//
// Expressions of C
//===----------------------------------------------------------------------===//

using Kind = ast::CExpr::Kind;

//===----------------------------------------------------------------------===//
// Nodes
//===----------------------------------------------------------------------===//

ExprId CElaborator::make(Op op, ScalarType type, const SourceSpan &source, const SourceSpan &mark,
                         llvm::ArrayRef<ExprId> operands) {
  Expr result;
  result.op = op;
  result.type = type;
  result.unit = unit;
  result.source = shown(source);
  result.mark = shown(mark);
  result.operands.assign(operands.begin(), operands.end());
  return program.addExpr(std::move(result));
}

ExprId CElaborator::number(int64_t value, ScalarType type, const ast::CExpr *expr, bool isImplicit) {
  ExprId id = make(Op::Constant, type, expr->source, expr->mark);
  program.exprs[id].constant = program.isMath ? value : Program::normalize(type, value);
  program.exprs[id].isImplicit = isImplicit;
  return id;
}

ExprId CElaborator::convert(ExprId id, ScalarType type, bool isImplicit) {
  Expr &from = program.exprs[id];
  if (from.type == type)
    return id;
  bool isNumber = from.op == Op::Constant && !from.type.isTruth() && type.width > 1;
  if (isNumber && (program.isMath || Program::normalize(type, from.constant) == from.constant)) {
    from.type = type;
    return id;
  }
  ExprId result = make(Op::Convert, type, from.source, from.mark, {id});
  program.exprs[result].unit = program.exprs[id].unit;
  program.exprs[result].isImplicit = isImplicit;
  if (isLibrary)
    return result;
  program.exprs[result].source = program.exprs[id].source;
  program.exprs[result].mark = program.exprs[id].mark;
  return result;
}

ExprId CElaborator::integer(ExprId id) {
  return node(id).type.isTruth() ? convert(id, ScalarType::integer()) : id;
}

/// `e != 0`, where the text has `e`.
ExprId CElaborator::truth(ExprId id) {
  if (node(id).type.isTruth())
    return id;
  ExprId zero = make(Op::Constant, node(id).type, {}, {});
  program.exprs[zero].isImplicit = true;
  ExprId result = make(Op::NotEqual, ScalarType::truth(), {}, {}, {id, zero});
  Expr &test = program.exprs[result];
  test.isImplicit = true;
  test.source = test.mark = program.exprs[id].source;
  program.exprs[zero].source = program.exprs[zero].mark = program.exprs[id].source;
  return result;
}

ExprId CElaborator::promoted(ExprId id) {
  id = integer(id);
  return node(id).type.width < 32 ? convert(id, ScalarType::integer()) : id;
}

/// The usual arithmetic conversions.
ScalarType CElaborator::common(ExprId left, ExprId right) const {
  ScalarType a = node(left).type, b = node(right).type;
  ScalarType result = ScalarType::integer();
  result.width = std::max({a.width, b.width, result.width});
  result.isSigned = (a.width < result.width || a.isSigned) && (b.width < result.width || b.isSigned);
  return result;
}

ScalarType CElaborator::scalar(const ast::CType &type) {
  if (type.kind == ast::CType::Kind::Bool)
    return ScalarType::boolean();
  return {static_cast<uint8_t>(type.width), type.isSigned};
}

bool CElaborator::hasCall(const ast::CExpr *expr) {
  return expr->kind == Kind::Call || llvm::any_of(expr->operands, hasCall);
}

bool CElaborator::hasEffect(const ast::CExpr *expr) {
  return expr->kind == Kind::Call || expr->kind == Kind::Assign || expr->kind == Kind::Step ||
         llvm::any_of(expr->operands, hasEffect);
}

UnitId CElaborator::newUnit(UnitKind kind, llvm::SMRange range, bool isFixed) {
  program.units.push_back({kind, function, isFixed || isLibrary || inClaim, isLibrary ? llvm::SMRange() : range});
  return static_cast<UnitId>(program.units.size() - 1);
}

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

ExprId CElaborator::value(const ast::CExpr *expr) {
  switch (expr->kind) {
  case Kind::Bad:
    return None;
  case Kind::Integer:
    return number(static_cast<int64_t>(expr->value), scalar(expr->type), expr, false);
  case Kind::String:
    error(expr, "a string can be an argument or an array's initial value, nothing else");
    return None;
  case Kind::Name:
    return name(expr);
  case Kind::Element:
    return element(expr);
  case Kind::Call:
    return call(expr);
  case Kind::Unary:
    return unary(expr);
  case Kind::Step:
    return step(expr);
  case Kind::Binary:
    return binary(expr);
  case Kind::Conditional:
    return conditional(expr);
  case Kind::Assign:
    return assignment(expr);
  case Kind::Comma: {
    ExprId first = value(expr->operands[0]), second = value(expr->operands[1]);
    if (first == None || second == None)
      return None;
    return make(Op::Comma, node(second).type, expr->source, expr->mark, {first, second});
  }
  case Kind::Cast: {
    ExprId inner = value(expr->operands[0]);
    if (inner == None || expr->type.kind == ast::CType::Kind::Void)
      return inner;
    inner = integer(inner);
    if (node(inner).type == scalar(expr->type))
      return inner;
    ExprId result = make(Op::Convert, scalar(expr->type), expr->source, expr->mark, {inner});
    return result;
  }
  case Kind::SizeOf:
    return sizeOf(expr);
  }
  return None;
}

ExprId CElaborator::name(const ast::CExpr *expr) {
  Symbol *symbol = find(expr->name);
  if (!symbol) {
    if (undeclared.insert(expr->name).second) {
      llvm::StringRef near = suggestion(expr->name);
      Diagnostic &message = error(expr, "`" + expr->name + "` is not declared");
      if (!near.empty())
        message.note("did you mean `" + near + "`?");
    }
    return None;
  }
  switch (symbol->kind) {
  case Symbol::Kind::Bad:
    return None;
  case Symbol::Kind::Constant: {
    ExprId id = number(symbol->value, ScalarType::integer(), expr, false);
    return id;
  }
  case Symbol::Kind::Function:
    error(expr, "pointers to functions are outside the subset of C: `" + expr->name + "` is a function");
    return None;
  case Symbol::Kind::Pointer:
    error(expr, "pointers are outside the subset of C: `" + expr->name + "` can be a parameter, but cannot be used")
        .note(symbol->range, "it is declared here");
    return None;
  case Symbol::Kind::Variable:
    break;
  }
  const Variable &variable = program.variables[symbol->id];
  if (variable.isArray) {
    error(expr, "pointers are outside the subset of C: `" + expr->name + "` is an array")
        .note("an array can be an argument, or one of its elements can be used: `" + expr->name + "[…]`");
    return None;
  }
  ExprId id = make(Op::Variable, variable.type, expr->source, expr->mark);
  program.exprs[id].variable = symbol->id;
  return id;
}

ExprId CElaborator::element(const ast::CExpr *expr) {
  std::optional<Place> where = place(expr, true);
  return where ? read(*where, expr) : None;
}

ExprId CElaborator::unary(const ast::CExpr *expr) {
  ExprId inner = value(expr->operands[0]);
  if (inner == None)
    return None;
  switch (expr->unaryOp) {
  case ast::UnaryOperator::Plus:
    return promoted(inner);
  case ast::UnaryOperator::Minus:
    inner = promoted(inner);
    return make(Op::Negate, node(inner).type, expr->source, expr->mark, {inner});
  case ast::UnaryOperator::Not:
    return make(Op::Not, ScalarType::truth(), expr->source, expr->mark, {truth(inner)});
  case ast::UnaryOperator::Complement:
    if (refuseMath(Op::Complement, expr))
      return None;
    inner = promoted(inner);
    return make(Op::Complement, node(inner).type, expr->source, expr->mark, {inner});
  }
  return None;
}

static Op operatorOf(ast::BinaryOperator op) {
  using B = ast::BinaryOperator;
  switch (op) {
  case B::Or:
    return Op::Or;
  case B::And:
    return Op::And;
  case B::BitOr:
    return Op::BitOr;
  case B::BitXor:
    return Op::BitXor;
  case B::BitAnd:
    return Op::BitAnd;
  case B::Equal:
    return Op::Equal;
  case B::NotEqual:
    return Op::NotEqual;
  case B::Less:
    return Op::Less;
  case B::LessEqual:
    return Op::LessEqual;
  case B::Greater:
    return Op::Greater;
  case B::GreaterEqual:
    return Op::GreaterEqual;
  case B::ShiftLeft:
    return Op::ShiftLeft;
  case B::ShiftRight:
    return Op::ShiftRight;
  case B::Add:
    return Op::Add;
  case B::Subtract:
    return Op::Subtract;
  case B::Multiply:
    return Op::Multiply;
  case B::Divide:
    return Op::Divide;
  default:
    return Op::Remainder;
  }
}

static bool isBitOperator(Op op) {
  return op == Op::BitAnd || op == Op::BitOr || op == Op::BitXor || op == Op::ShiftLeft || op == Op::ShiftRight ||
         op == Op::Complement;
}

bool CElaborator::refuseMath(Op op, const ast::CExpr *expr) {
  if (!program.isMath || !isBitOperator(op))
    return false;
  diagnostics.error(expr->mark.range, "mathematical integers have no bits: this operator needs `--int=32`");
  return true;
}

ExprId CElaborator::arithmetic(Op op, ExprId left, ExprId right, const ast::CExpr *expr) {
  if (left == None || right == None || refuseMath(op, expr))
    return None;
  left = promoted(left);
  right = promoted(right);
  bool isShift = op == Op::ShiftLeft || op == Op::ShiftRight;
  ScalarType type = isShift ? node(left).type : common(left, right);
  bool isComparison = op >= Op::Less && op <= Op::NotEqual;
  // A count of more bits must not lose them: then all are shifted in its width.
  ScalarType wide = type;
  if (isShift)
    wide.width = std::max(wide.width, node(right).type.width);
  left = convert(left, wide);
  right = convert(right, wide);
  ExprId result = make(op, isComparison ? ScalarType::truth() : wide, expr->source, expr->mark, {left, right});
  return wide == type ? result : convert(result, type);
}

ExprId CElaborator::binary(const ast::CExpr *expr) {
  Op op = operatorOf(expr->binaryOp);
  if (op == Op::And || op == Op::Or)
    return logical(expr);
  ExprId left = value(expr->operands[0]);
  return arithmetic(op, left, value(expr->operands[1]), expr);
}

/// An operand of a logical operator; perhaps as a unit of its own.
ExprId CElaborator::operand(const ast::CExpr *expr, bool isUnit) {
  UnitScope scope(*this, isUnit ? newUnit(UnitKind::Operand, expr->source.range) : unit);
  // `assert(c && "why")`
  if (expr->kind == Kind::String)
    return truth(number(1, ScalarType::integer(), expr, true));
  ExprId result = value(expr);
  return result == None ? None : truth(result);
}

ExprId CElaborator::logical(const ast::CExpr *expr) {
  bool areUnits = hasCall(expr->operands[1]);
  ExprId left = operand(expr->operands[0], areUnits), right = operand(expr->operands[1], areUnits);
  if (left == None || right == None)
    return None;
  return make(operatorOf(expr->binaryOp), ScalarType::truth(), expr->source, expr->mark, {left, right});
}

ExprId CElaborator::conditional(const ast::CExpr *expr) {
  bool areUnits = hasCall(expr->operands[1]) || hasCall(expr->operands[2]);
  auto branch = [&](const ast::CExpr *part) {
    UnitScope scope(*this, areUnits ? newUnit(UnitKind::Operand, part->source.range) : unit);
    return value(part);
  };
  ExprId condition = operand(expr->operands[0], areUnits);
  ExprId first = branch(expr->operands[1]), second = branch(expr->operands[2]);
  if (condition == None || first == None || second == None)
    return None;
  ScalarType type = ScalarType::truth();
  if (!node(first).type.isTruth() || !node(second).type.isTruth()) {
    first = promoted(first);
    second = promoted(second);
    type = common(first, second);
    first = convert(first, type);
    second = convert(second, type);
  }
  return make(Op::Conditional, type, expr->source, expr->mark, {condition, first, second});
}

ExprId CElaborator::sizeOf(const ast::CExpr *expr) {
  auto bytes = [](ScalarType type) { return type.width == 1 ? 1 : type.width / 8; };
  ScalarType sizeType{64, false};
  if (expr->operands.empty())
    return number(bytes(scalar(expr->type)), sizeType, expr, false);
  const ast::CExpr *operand = expr->operands[0];
  if (operand->kind == Kind::String)
    return number(static_cast<int64_t>(operand->text.size()) + 1, sizeType, expr, false);
  if (operand->kind == Kind::Name)
    if (Symbol *symbol = find(operand->name); symbol && symbol->kind == Symbol::Kind::Variable) {
      const Variable &variable = program.variables[symbol->id];
      if (variable.isArrayParameter) {
        error(operand, "`" + operand->name + "` is a parameter: its size is not known here");
        return None;
      }
      if (variable.isArray)
        return number(bytes(variable.type) * static_cast<int64_t>(variable.length), sizeType, expr, false);
    }
  size_t mark = program.exprs.size();
  ExprId inner = value(operand); // For its type only: it is not evaluated.
  if (inner == None)
    return None;
  ScalarType type = node(integer(inner)).type;
  program.exprs.resize(mark);
  return number(bytes(type), sizeType, expr, false);
}

//===----------------------------------------------------------------------===//
// Assignments
//===----------------------------------------------------------------------===//

std::optional<CElaborator::Place> CElaborator::place(const ast::CExpr *expr, bool isRead) {
  bool isElement = expr->kind == Kind::Element;
  if (expr->kind != Kind::Name && !isElement) {
    if (expr->kind != Kind::Bad)
      error(expr, "only a variable or an element of an array can be changed");
    return std::nullopt;
  }
  const ast::CExpr *base = isElement ? expr->operands[0] : expr;
  Symbol *symbol = find(base->name);
  if (!symbol || symbol->kind != Symbol::Kind::Variable || program.variables[symbol->id].isArray != isElement) {
    if (symbol && symbol->kind == Symbol::Kind::Variable && isElement)
      error(base, "`" + base->name + "` is no array").note(symbol->range, "it is declared here");
    else if (symbol && symbol->kind == Symbol::Kind::Constant)
      error(base, "`" + base->name + "` is a constant");
    else
      (void)name(base);
    if (isElement)
      (void)value(expr->operands[1]);
    return std::nullopt;
  }
  if (symbol->isConst && !isRead)
    error(base, "`" + base->name + "` is constant").note(symbol->range, "it is declared here");
  Place result;
  result.variable = symbol->id;
  result.type = program.variables[symbol->id].type;
  if (!isElement)
    return result;
  result.index = value(expr->operands[1]);
  if (result.index == None)
    return std::nullopt;
  result.index = promoted(result.index);
  return result;
}

ExprId CElaborator::read(const Place &place, const ast::CExpr *expr) {
  ExprId id = place.index == None ? make(Op::Variable, place.type, expr->source, expr->mark)
                                  : make(Op::Element, place.type, expr->source, expr->mark, {place.index});
  program.exprs[id].variable = place.variable;
  return id;
}

ExprId CElaborator::assign(const Place &place, ExprId value, const ast::CExpr *expr) {
  value = convert(integer(value), place.type);
  ExprId id = make(Op::Assign, place.type, expr->source, expr->mark, {value});
  program.exprs[id].variable = place.variable;
  if (place.index != None)
    program.exprs[id].operands.push_back(place.index);
  ExprId taken = value;
  while (node(taken).op == Op::Convert)
    taken = node(taken).operands[0];
  if (node(taken).op == Op::Input && !program.variables[place.variable].isHidden)
    program.inputs[node(taken).input].name = program.variables[place.variable].name;
  return id;
}

/// An index that does something is evaluated once, into a variable of its own.
static bool needsOwnIndex(const ast::CExpr *target, bool (*hasEffect)(const ast::CExpr *)) {
  return target->kind == Kind::Element && hasEffect(target->operands[1]);
}

ExprId CElaborator::assignment(const ast::CExpr *expr) {
  const ast::CExpr *target = expr->operands[0], *source = expr->operands[1];
  UnitScope scope(*this, newUnit(UnitKind::Assignment, expr->source.range));
  std::optional<Place> where = place(target, false);
  if (where && expr->isCompound && needsOwnIndex(target, hasEffect)) {
    ast::CDeclarator declarator;
    VarId variable = addVariable(declarator, "index#" + std::to_string(++hidden));
    program.variables[variable].isHidden = true;
    program.variables[variable].type = node(where->index).type;
    Place own{variable, None, None, node(where->index).type};
    where->before = assign(own, where->index, target->operands[1]);
    where->index = read(own, target->operands[1]);
  }
  ExprId right = value(source);
  if (!where || right == None)
    return None;
  if (expr->isCompound) {
    ExprId left = read(*where, target);
    right = arithmetic(operatorOf(expr->binaryOp), left, right, expr);
    if (right == None)
      return None;
    ExprId shown = node(right).op == Op::Convert ? node(right).operands[0] : right;
    program.exprs[shown].isCompound = true;
  }
  ExprId result = assign(*where, right, expr);
  return where->before == None ? result
                               : make(Op::Comma, node(result).type, expr->source, expr->mark, {where->before, result});
}

ExprId CElaborator::step(const ast::CExpr *expr) {
  const ast::CExpr *target = expr->operands[0];
  UnitScope scope(*this, newUnit(UnitKind::Assignment, expr->source.range));
  std::optional<Place> where = place(target, false);
  if (!where)
    return None;
  ExprId before = None;
  if (needsOwnIndex(target, hasEffect)) {
    ast::CDeclarator declarator;
    VarId variable = addVariable(declarator, "index#" + std::to_string(++hidden));
    program.variables[variable].isHidden = true;
    program.variables[variable].type = node(where->index).type;
    Place own{variable, None, None, node(where->index).type};
    before = assign(own, where->index, target->operands[1]);
    where->index = read(own, target->operands[1]);
  }
  ExprId left = read(*where, target);
  ExprId sum = arithmetic(operatorOf(expr->binaryOp), left, number(1, ScalarType::integer(), expr, true), expr);
  program.exprs[sum].isCompound = true;
  ExprId result = assign(*where, sum, expr);
  program.exprs[result].isPostfix = expr->isPostfix;
  return before == None ? result : make(Op::Comma, node(result).type, expr->source, expr->mark, {before, result});
}

//===----------------------------------------------------------------------===//
// Calls of C
//===----------------------------------------------------------------------===//

/// `nondet_int`, `__VERIFIER_nondet_uint`
std::optional<ScalarType> CElaborator::nondetType(llvm::StringRef name) const {
  name.consume_front("__VERIFIER_");
  if (!name.consume_front("nondet"))
    return std::nullopt;
  name.consume_front("_");
  bool isUnsigned = name.consume_front("unsigned_") || (name.size() > 1 && name.consume_front("u"));
  unsigned width = llvm::StringSwitch<unsigned>(name)
                       .Cases("bool", "_Bool", 1)
                       .Case("char", 8)
                       .Case("short", 16)
                       .Cases("long", "longlong", "long_long", 64)
                       .Default(32);
  return ScalarType{static_cast<uint8_t>(width), width != 1 && !isUnsigned};
}

ExprId CElaborator::call(const ast::CExpr *expr) {
  Symbol *symbol = find(expr->name);
  if (symbol && symbol->kind == Symbol::Kind::Bad)
    return None;
  if (symbol && symbol->kind != Symbol::Kind::Function) {
    diagnostics.error(expr->mark.range, "`" + expr->name + "` is no function")
        .note(symbol->range, "it is declared here");
    return None;
  }
  bool isDefined = symbol && callables[symbol->id].isDefined;
  if (!isDefined && !libraryText(expr->name).empty())
    return functionCall(expr, callableOfLibrary(expr->name));
  if (symbol && isDefined)
    return functionCall(expr, symbol->id);
  if (llvm::StringRef what = refusedLibrary(expr->name); !what.empty()) {
    diagnostics.error(expr->mark.range, what + " outside the subset of C: `" + expr->name + "`");
    return None;
  }
  bool isClaim =
      llvm::is_contained({"assert", "assume", "__CPROVER_assume", "__CPROVER_assert", "__VERIFIER_assume"}, expr->name);
  if (isClaim) {
    diagnostics.error(expr->mark.range, "`" + expr->name + "` is a statement: it has no value");
    return None;
  }
  if (symbol) {
    const ast::CFunction &declared = callables[symbol->id].declaration;
    if (declared.result.kind == ast::CType::Kind::Void) {
      diagnostics.error(expr->mark.range, "`" + expr->name + "` is declared, but defined nowhere")
          .note("a function that gives back a number may be without a definition: its values are arbitrary");
      return None;
    }
    return inputCall(expr, scalar(declared.result));
  }
  if (std::optional<ScalarType> type = nondetType(expr->name))
    return inputCall(expr, *type);
  llvm::StringRef near = suggestion(expr->name);
  Diagnostic &message = diagnostics.error(expr->mark.range, "the function `" + expr->name + "` is not declared");
  if (!near.empty())
    message.note("did you mean `" + near + "`?");
  else
    message.note("arbitrary values come from functions with names like `nondet_int`");
  for (const ast::CExpr *argument : expr->operands)
    if (argument->kind != Kind::String && argument->kind != Kind::Name)
      (void)value(argument);
  return None;
}

/// A value from outside, whatever the arguments are.
ExprId CElaborator::inputCall(const ast::CExpr *expr, ScalarType type) {
  isStatement = false;
  ExprId id = make(Op::Input, type, expr->source, expr->mark);
  Input input;
  input.name = expr->name.str();
  input.type = type;
  input.range = shown(expr->source).range;
  program.exprs[id].input = static_cast<InputId>(program.inputs.size());
  program.inputs.push_back(input);
  for (const ast::CExpr *argument : expr->operands) {
    if (argument->kind == Kind::String)
      continue;
    ExprId before = value(argument);
    if (before != None && hasEffect(argument))
      id = make(Op::Comma, type, expr->source, expr->mark, {before, id});
  }
  return id;
}

bool CElaborator::checkCount(const ast::CExpr *expr, const ast::CFunction &declared) {
  size_t wanted = declared.parameters.size(), given = expr->operands.size();
  if (wanted == given)
    return true;
  Diagnostic &message = diagnostics.error(expr->mark.range, "`" + expr->name + "` has " + llvm::Twine(wanted) +
                                                                (wanted == 1 ? " parameter" : " parameters") +
                                                                ", not " + llvm::Twine(given));
  if (!isLibrary && declared.name.source.range.isValid() && libraryText(expr->name).empty())
    message.note(declared.name.source.range, "it is declared here");
  return false;
}

seq::VarId CElaborator::literalArray(const ast::CExpr *literal) {
  ast::CDeclarator declarator;
  declarator.isArray = true;
  VarId id = addVariable(declarator, "text#" + std::to_string(++hidden));
  Variable &variable = program.variables[id];
  variable.isHidden = true;
  variable.function = None;
  variable.type = ScalarType::character();
  variable.length = literal->text.size() + 1;
  variable.initial.assign(literal->text.begin(), literal->text.end());
  return id;
}

std::optional<VarId> CElaborator::arrayArgument(const ast::CExpr *expr, const ast::CDeclarator &formal) {
  ScalarType wanted = scalar(formal.type);
  if (expr->kind == Kind::String && wanted.width == 8)
    return literalArray(expr);
  if (expr->kind == Kind::Bad)
    return std::nullopt;
  Symbol *symbol = expr->kind == Kind::Name ? find(expr->name) : nullptr;
  if (symbol && symbol->kind == Symbol::Kind::Bad)
    return std::nullopt;
  if (!symbol || symbol->kind != Symbol::Kind::Variable || !program.variables[symbol->id].isArray) {
    if (expr->kind == Kind::Name && !symbol)
      (void)name(expr);
    else
      error(expr, "this argument must be the name of an array" +
                      llvm::Twine(wanted.width == 8 ? " of characters, or a string" : ""));
    return std::nullopt;
  }
  const Variable &variable = program.variables[symbol->id];
  if (variable.type.width != wanted.width) {
    error(expr, "the elements of `" + expr->name + "` have another type than those of the parameter")
        .note(symbol->range, "it is declared here");
    return std::nullopt;
  }
  return symbol->id;
}

/// `NULL`, or an `argv` that is passed on: nothing uses it.
bool CElaborator::isUnusedArgument(const ast::CExpr *argument) {
  Symbol *symbol = argument->kind == Kind::Name ? find(argument->name) : nullptr;
  if (argument->kind == Kind::Integer || (symbol && symbol->kind == Symbol::Kind::Pointer))
    return true;
  if (argument->kind != Kind::Bad)
    error(argument, "pointers are outside the subset of C: only `NULL` can be passed here");
  return false;
}

ExprId CElaborator::functionCall(const ast::CExpr *expr, uint32_t callable) {
  bool mayBeVoid = std::exchange(isStatement, false);
  if (caller != None)
    callables[caller].calls.push_back({callable, expr->mark.range});
  const ast::CFunction &declared = callables[callable].declaration;
  if (declared.isBad || !checkCount(expr, declared))
    return None;
  llvm::SmallVector<ExprId, 4> arguments;
  llvm::SmallVector<VarId, 1> arrays;
  bool isGood = true;
  for (size_t i = 0; i < expr->operands.size(); ++i) {
    const ast::CDeclarator &formal = declared.parameters[i];
    const ast::CExpr *argument = expr->operands[i];
    if (formal.isBad)
      return None;
    if (formal.isUnusedPointer) {
      isGood &= isUnusedArgument(argument);
      continue;
    }
    if (formal.isArray) {
      std::optional<VarId> array = arrayArgument(argument, formal);
      isGood &= array.has_value();
      arrays.push_back(array.value_or(0));
      continue;
    }
    UnitScope scope(*this, newUnit(UnitKind::Argument, argument->source.range));
    ExprId given = value(argument);
    isGood &= given != None;
    if (given != None)
      arguments.push_back(convert(integer(given), scalar(formal.type)));
  }
  if (!isGood)
    return None;
  bool isVoid = declared.result.kind == ast::CType::Kind::Void;
  ExprId id =
      make(Op::Call, isVoid ? ScalarType::integer() : scalar(declared.result), expr->source, expr->mark, arguments);
  program.exprs[id].callee = callables[callable].id;
  program.exprs[id].arrays = arrays;
  if (isVoid && !mayBeVoid) {
    diagnostics.error(expr->mark.range, "`" + expr->name + "` gives back no value");
    return None;
  }
  return id;
}

//===----------------------------------------------------------------------===//
// Constant expressions of C
//===----------------------------------------------------------------------===//

static std::optional<int64_t> foldBinary(Op op, ScalarType type, int64_t a, int64_t b) {
  uint64_t x = static_cast<uint64_t>(a), y = static_cast<uint64_t>(b);
  bool isLess = type.isSigned ? a < b : x < y, isGreater = type.isSigned ? a > b : x > y;
  switch (op) {
  case Op::Add:
    return static_cast<int64_t>(x + y);
  case Op::Subtract:
    return static_cast<int64_t>(x - y);
  case Op::Multiply:
    return static_cast<int64_t>(x * y);
  case Op::Divide:
  case Op::Remainder:
    if (b == 0 || (type.isSigned && b == -1))
      return op == Op::Divide && b != 0 ? std::optional(static_cast<int64_t>(-x))
             : b                        ? std::optional<int64_t>(0)
                                        : std::nullopt;
    if (!type.isSigned)
      return static_cast<int64_t>(op == Op::Divide ? x / y : x % y);
    return op == Op::Divide ? a / b : a % b;
  case Op::BitAnd:
    return a & b;
  case Op::BitOr:
    return a | b;
  case Op::BitXor:
    return a ^ b;
  case Op::ShiftLeft:
    return y < type.width ? std::optional(static_cast<int64_t>(x << y)) : std::nullopt;
  case Op::ShiftRight:
    if (y >= type.width)
      return std::nullopt;
    return type.isSigned ? a >> y : static_cast<int64_t>(x >> y);
  case Op::Less:
    return isLess;
  case Op::LessEqual:
    return !isGreater;
  case Op::Greater:
    return isGreater;
  case Op::GreaterEqual:
    return !isLess;
  case Op::Equal:
    return a == b;
  case Op::NotEqual:
    return a != b;
  default:
    return std::nullopt;
  }
}

std::optional<int64_t> CElaborator::fold(ExprId id) const {
  const Expr &expr = node(id);
  llvm::SmallVector<int64_t, 3> operands;
  for (ExprId operand : expr.operands) {
    std::optional<int64_t> value = fold(operand);
    if (!value)
      return std::nullopt;
    operands.push_back(*value);
  }
  switch (expr.op) {
  case Op::Constant:
    return expr.constant;
  case Op::Not:
    return !operands[0];
  case Op::Negate:
    return Program::normalize(expr.type, static_cast<int64_t>(-static_cast<uint64_t>(operands[0])));
  case Op::Complement:
    return Program::normalize(expr.type, ~operands[0]);
  case Op::Convert:
    return Program::normalize(expr.type, operands[0]);
  case Op::And:
    return operands[0] && operands[1];
  case Op::Or:
    return operands[0] || operands[1];
  case Op::Conditional:
    return operands[0] ? operands[1] : operands[2];
  case Op::Variable:
  case Op::Element:
  case Op::Input:
  case Op::Call:
  case Op::Assign:
  case Op::Comma:
  case Op::Unknown:
    return std::nullopt;
  default:
    break;
  }
  std::optional<int64_t> result = foldBinary(expr.op, node(expr.operands[0]).type, operands[0], operands[1]);
  return result ? std::optional(Program::normalize(expr.type, *result)) : std::nullopt;
}

/// The nodes that this takes are no sites: they go again.
std::optional<int64_t> CElaborator::constantValue(const ast::CExpr *expr, llvm::StringRef what) {
  size_t errors = diagnostics.errorCount(), inputs = program.inputs.size();
  ExprId mark = static_cast<ExprId>(program.exprs.size());
  size_t units = program.units.size();
  ExprId id = value(expr);
  std::optional<int64_t> result = id == None ? std::nullopt : fold(id);
  program.exprs.resize(mark);
  program.units.resize(units);
  program.inputs.resize(inputs);
  if (!result && id != None && diagnostics.errorCount() == errors)
    error(expr, what + " must be constant");
  return result;
}

} // namespace tenon::seq
