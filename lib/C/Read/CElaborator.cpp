//===- CElaborator.cpp - Semantic analysis of C, from AST to Program ------===//

#include "CElaborator.h"

#include "tenon/C/Read/Literals.h"

#include "CLibrary.h"

#include "tenon/C/Read/ClaimNames.h"
#include "tenon/C/Read/ProgramEnds.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq {

using TypeKind = ObjectType::Kind;

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

CElaborator::Symbol *CElaborator::findSymbol(llvm::StringRef name) {
  Symbol *declared = findDeclared(name);
  if (isInLibrary)
    return declared;
  program.readsErrno |= name == "__errno_location";
  // With errno.h, `errno` is a macro, so it always means the library's variable, whatever the program declares.
  if (name == "errno" &&
      (!declared || (currentFile < standardHeaders.size() && standardHeaders[currentFile].contains("errno.h")))) {
    program.readsErrno = true;
    return findInLibrary(name);
  }
  return declared;
}

CElaborator::Symbol *CElaborator::findDeclared(llvm::StringRef name) {
  for (Scope &scope : llvm::reverse(scopes))
    if (auto found = scope.find(name); found != scope.end())
      return &found->second;
  if (isInLibrary)
    return findInLibrary(name);
  if (currentFile < staticScopeOfFile.size())
    if (auto found = staticScopeOfFile[currentFile].find(name); found != staticScopeOfFile[currentFile].end())
      return &found->second;
  auto found = globals.find(name);
  return found == globals.end() ? nullptr : &found->second;
}

CElaborator::Symbol *CElaborator::findInLibrary(llvm::StringRef name) {
  if (auto found = libraryGlobals.find(name); found != libraryGlobals.end())
    return &found->second;
  const ast::CDeclaration *declaration = libraryDeclaration(name);
  if (!declaration && libraryExtension)
    declaration = declarationsIn(libraryExtension->variableDeclarations).lookup(name);
  if (!declaration)
    return nullptr;
  llvm::SaveAndRestore inLibrary(isInLibrary, true);
  llvm::SaveAndRestore constants(scopes, std::vector<Scope>(1));
  declareGlobals(*declaration);
  for (const auto &[word, symbol] : scopes.back())
    libraryGlobals[word] = symbol;
  for (const ast::CDeclarator &item : declaration->items)
    program.variables[libraryGlobals[item.name.name].id].isIndexedByThread =
        item.type.size && item.type.size->name == "THREADS";
  return &libraryGlobals[name];
}

/// Returns the scope that an `extern` declaration or a prototype of `name` refers to: the current file's scope if the
/// file has declared the name `static`, and otherwise the global scope.
CElaborator::Scope &CElaborator::linkageScopeOf(llvm::StringRef name) {
  auto own = staticScopeOfFile[currentFile].find(name);
  return own != staticScopeOfFile[currentFile].end() && own->second.kind != Symbol::Kind::Constant
             ? staticScopeOfFile[currentFile]
             : globals;
}

void CElaborator::bindName(Scope &scope, const ast::CName &name, const Symbol &symbol) {
  auto [entry, isNew] = scope.insert({name.name, symbol});
  if (isNew)
    return;
  if (symbol.kind != Symbol::Kind::Bad && entry->second.kind != Symbol::Kind::Bad)
    diagnostics.error(name.source.range, "`" + name.name + "` is declared twice")
        .note(entry->second.range, "it is declared here, too");
  entry->second = symbol;
}

llvm::StringRef CElaborator::findSimilarName(llvm::StringRef name) const {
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
  if (currentFile < staticScopeOfFile.size())
    look(staticScopeOfFile[currentFile]);
  look(globals);
  return nearest;
}

//===----------------------------------------------------------------------===//
// Variables
//===----------------------------------------------------------------------===//

void CElaborator::setType(VarId id, TypeId type) {
  Variable &variable = program.variables[id];
  const ObjectType &info = program.types[type];
  variable.type = valueType(program.innermostElementType(type));
  variable.isAtomic = info.isAtomic;
  if (info.kind == TypeKind::Scalar)
    return;
  variable.aggregateType = type;
  variable.length = static_cast<uint64_t>(info.sizeInCells);
  variable.isArray = hasTypeKind(info.element, TypeKind::Scalar);
  variable.isAggregate = !variable.isArray;
}

VarId CElaborator::addVariable(TypeId type, const ast::CName &name) {
  auto id = static_cast<VarId>(program.variables.size());
  Variable &variable = program.variables.emplace_back();
  variable.name = name.name.empty() ? "#" + std::to_string(++generatedVariableCount) : name.name.str();
  variable.isGenerated = name.name.empty() || isInLibrary;
  variable.function = currentFunction;
  variable.range = spanUnlessInLibrary(name.source).range;
  setType(id, type);
  recordFloatingPointUse(variable.type, variable.range);
  return id;
}

VarId CElaborator::addTemporary(TypeId type) {
  VarId id = addVariable(type, {});
  if (currentFunction != None) {
    temporaryDeclarations.push_back(addStatement(StmtKind::Declare, {}));
    program.stmts.back().variable = id;
  }
  return id;
}

StmtId CElaborator::makeArbitraryValueStmt(VarId id, StmtKind kind) {
  const Variable &variable = program.variables[id];
  StmtId made = addStatement(kind, variable.range);
  program.stmts[made].variable = id;
  if (variable.sizeInCells() > 0 && variable.sizeInCells() <= MaxArbitraryCells) {
    program.stmts[made].input = static_cast<InputId>(program.inputs.size());
    program.inputs.push_back({variable.name, variable.type, variable.isScalar() ? None : id, variable.range});
  } else if (kind == StmtKind::Arbitrary) {
    diagnostics.error(variable.range, "`" + variable.name + "` is too large to take arbitrary values");
  }
  for (int64_t i = 0; kind == StmtKind::Arbitrary && i < std::min(variable.sizeInCells(), MaxArbitraryCells); ++i)
    if (program.cellType(variable, i).isPointer()) {
      diagnostics.error(variable.range, "it is not known what `" + program.cellName(variable, i) + "` points to")
          .note("write a `main` that says so");
      break;
    }
  return made;
}

/// Returns true if two array types have different known lengths in some dimension.
static bool haveDifferentLengths(const Program &program, TypeId a, TypeId b) {
  const ObjectType &x = program.types[a], &y = program.types[b];
  return x.kind == TypeKind::Array && y.kind == TypeKind::Array &&
         ((x.length && y.length && x.length != y.length) || haveDifferentLengths(program, x.element, y.element));
}

void CElaborator::declareGlobal(const ast::CDeclaration &declaration, const ast::CDeclarator &item) {
  Symbol symbol;
  symbol.range = item.name.source.range;
  symbol.isConst = item.type.isConst;
  Scope &scope = isInLibrary            ? libraryGlobals
                 : declaration.isStatic ? staticScopeOfFile[currentFile]
                                        : linkageScopeOf(item.name.name);
  bool mayBeIncomplete = item.type.kind == ast::CType::Kind::Struct && !item.initial;
  TypeId type = mayBeIncomplete ? resolveType(item.type) : declaredType(item);
  if (type == None)
    return bindName(scope, item.name, symbol);
  llvm::SaveAndRestore outer(currentFunction, None);
  auto known = scope.find(item.name.name);
  if (known != scope.end() && known->second.kind == Symbol::Kind::Variable) {
    symbol.id = known->second.id;
    TypeId before = lvalueOfVariable(symbol.id).type;
    int64_t cells = program.types[type].sizeInCells, cellsBefore = program.types[before].sizeInCells;
    bool isSame =
        isSameInAllFiles(before, type) && program.variables[symbol.id].isThreadLocal == declaration.isThreadLocal;
    llvm::StringRef clash = haveDifferentLengths(program, before, type) ? "is declared with another size"
                            : !isSame                                   ? "is declared with another type"
                            : item.initial && !program.variables[symbol.id].initialValues.empty()
                                ? "has two initial values"
                                : "";
    if (!clash.empty()) {
      diagnostics.error(symbol.range, "`" + item.name.name + "` " + clash)
          .note(known->second.range, "it is declared here, too");
      return;
    }
    if (cells || (!cellsBefore && !declaration.isExtern))
      setType(symbol.id, type);
  } else {
    symbol.kind = Symbol::Kind::Variable;
    symbol.id = addVariable(type, item.name);
    program.variables[symbol.id].isThreadLocal = declaration.isThreadLocal;
    bindName(scope, item.name, symbol);
  }
  program.variables[symbol.id].isLiteral |= item.type.isConst;
  isGlobalDefined[symbol.id] |= !declaration.isExtern || item.initial;
  initializeStatic(symbol.id, item.initial);
  if (outer.get() == None && !isInLibrary)
    program.variables[symbol.id].declarationRanges.push_back(symbol.range);
}

void CElaborator::declareGlobals(const ast::CDeclaration &declaration) {
  defineTypes(declaration, nullptr);
  for (const ast::CDeclarator &item : declaration.items)
    declareGlobal(declaration, item);
}

void CElaborator::checkGlobalSizes() {
  for (auto [id, isDefined] : isGlobalDefined) {
    const Variable &variable = program.variables[id];
    if (variable.sizeInCells() != 0)
      continue;
    if (!hasTypeKind(variable.aggregateType, TypeKind::Struct))
      diagnostics.error(variable.range, "the size of the array `" + variable.name + "` is not declared");
    else if (isDefined || variable.isAddressTaken)
      checkCompleteType(variable.aggregateType, variable.range);
    else // The variable is unused and its struct is incomplete. Give it one `char`, since no object may be empty.
      setType(id, arrayOf(typeIdOfScalar(ScalarType::character()), 1));
  }
}

//===----------------------------------------------------------------------===//
// Functions
//===----------------------------------------------------------------------===//

static bool isSameType(const ast::CType &a, const ast::CType &b) {
  bool isVoid = a.kind == ast::CType::Kind::Void;
  return a.kind == b.kind &&
         (isVoid || a.enumeration || b.enumeration || (a.width == b.width && a.isSigned == b.isSigned));
}

void CElaborator::declareFunction(const ast::CFunction &declared) {
  Symbol symbol;
  symbol.kind = Symbol::Kind::Function;
  symbol.range = declared.name.source.range;
  Scope &scope = declared.isStatic ? staticScopeOfFile[currentFile] : linkageScopeOf(declared.name.name);
  auto known = scope.find(declared.name.name);
  if (known != scope.end() && known->second.kind == Symbol::Kind::Function) {
    Callable &callable = callables[known->second.id];
    callable.declarationRanges.push_back(symbol.range);
    callable.prototypes.push_back({declared, currentFile, prototypeCount++});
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
      callable.fileIndex = currentFile;
      known->second.range = symbol.range;
    }
    return;
  }
  symbol.id = static_cast<uint32_t>(callables.size());
  Callable callable;
  callable.declaration = declared;
  callable.isDefined = declared.body != nullptr;
  callable.fileIndex = currentFile;
  callable.declarationRanges.push_back(symbol.range);
  callable.prototypes.push_back({declared, currentFile, prototypeCount++});
  callables.push_back(callable);
  bindName(scope, declared.name, symbol);
}

void CElaborator::resolveSignature(Callable &callable) {
  callable.id = static_cast<FunctionId>(program.functions.size());
  program.functions.emplace_back();
  llvm::SaveAndRestore ownScope(scopes, std::vector<Scope>(1));
  callable.resultType = resolveType(callable.declaration.result);
  if (callable.resultType != None && !hasTypeKind(callable.resultType, TypeKind::Void) &&
      !checkCompleteType(callable.resultType, callable.declaration.result.range))
    callable.resultType = None;
  for (const ast::CDeclarator &formal : callable.declaration.parameters)
    callable.parameterTypes.push_back(parameterType(formal.type, nullptr));
}

/// Declares the parameters, and returns the statements that compute the variable lengths in their types.
std::vector<StmtId> CElaborator::defineParameters(const ast::CFunction &declared) {
  std::vector<StmtId> items;
  for (const ast::CDeclarator &formal : declared.parameters) {
    Symbol symbol;
    symbol.range = formal.name.source.range;
    if (TypeId type = parameterType(formal.type, &items); checkCompleteType(type, symbol.range)) {
      symbol.kind = Symbol::Kind::Variable;
      symbol.id = addVariable(type, formal.name);
      program.functions[currentFunction].parameters.push_back(symbol.id);
    }
    if (!formal.name.name.empty())
      bindName(scopes.back(), formal.name, symbol);
  }
  return items;
}

/// Copies each parameter that must live in memory (a struct, or one whose address is taken) into a local variable, so
/// that calls pass only scalars.
void CElaborator::copyObjectParameters(std::vector<StmtId> &items) {
  RepairUnitScope scope(*this, None);
  for (VarId &parameter : program.functions[currentFunction].parameters) {
    if (!program.variables[parameter].isObject())
      continue;
    Lvalue local = lvalueOfVariable(parameter);
    items.push_back(addStatement(StmtKind::Declare, {}));
    program.stmts.back().variable = parameter;
    parameter = addVariable(typeIdOfScalar(ScalarType::integer()), {});
    program.variables[parameter].type = valueType(local.type);
    program.variables[parameter].name = program.variables[local.variable].name;
    currentRepairUnit = addRepairUnit(RepairUnitKind::Assignment, {}, true);
    ExprId given = makeExpr(Op::Variable, valueType(local.type), {}, {});
    program.exprs[given].variable = parameter;
    items.push_back(makeEvaluateStmt(makeAssignment(local, given, &noSource), {}));
  }
}

/// The SV-COMP functions whose call is itself the error, whatever their bodies do.
static constexpr llvm::StringLiteral ErrorFunctions[] = {"reach_error", "__VERIFIER_error", "__assert_fail"};

static bool mentionsName(const ast::CExpr *expr, llvm::StringRef name) {
  return expr && (expr->name == name ||
                  llvm::any_of(expr->operands, [&](const ast::CExpr *part) { return mentionsName(part, name); }));
}

static bool mentionsAssertOrError(const ast::CStmt *stmt) {
  auto isNamed = [&](llvm::StringRef name) { return mentionsName(stmt->expr, name); };
  return stmt && (isNamed("assert") || llvm::any_of(ErrorFunctions, isNamed) || mentionsAssertOrError(stmt->first) ||
                  mentionsAssertOrError(stmt->second) || llvm::any_of(stmt->items, mentionsAssertOrError));
}

/// Returns an assertion to insert at the start of an SV-COMP function, or None: `assert(0)` for `reach_error` and the
/// like, and `assert(c)` for a `__VERIFIER_assert(c)` whose body does not report the failure itself.
StmtId CElaborator::implicitAssertionOf(const ast::CFunction &declared) {
  bool isError = llvm::is_contained(ErrorFunctions, declared.name.name);
  if (!isError && (declared.name.name != "__VERIFIER_assert" || declared.parameters.size() != 1 ||
                   declared.parameters.front().name.name.empty() || mentionsAssertOrError(declared.body)))
    return None;
  llvm::SaveAndRestore isFixed(isInAssertion, true);
  ast::CExpr claimed;
  claimed.source = claimed.mark = declared.name.source;
  ExprId test = None;
  if (isError) {
    RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Condition, claimed.source.range, true));
    test = toTruthValue(makeConstant(0, ScalarType::integer(), &claimed, true));
  } else {
    claimed.kind = ast::CExpr::Kind::Name;
    claimed.name = declared.parameters.front().name.name;
    test = elaborateCondition(&claimed, RepairUnitKind::Condition, true);
  }
  if (test == None)
    return None;
  // Give the assertion the location of the body's first statement, which is usually the one that reports the error.
  llvm::ArrayRef<const ast::CStmt *> items = declared.body->items;
  StmtId id = addStatement(StmtKind::Assert, items.empty() ? claimed.source.range : items.front()->range);
  program.stmts[id].expr = test;
  return id;
}

void CElaborator::defineFunction(uint32_t number) {
  const Callable &callable = callables[number];
  const ast::CFunction &declared = callable.declaration;
  currentFile = callable.fileIndex;
  currentCallable = number;
  currentFunction = callable.id;
  currentInstantiation = callable.instantiation;
  llvm::SaveAndRestore inLibrary(isInLibrary, callable.isLibrary);
  llvm::SaveAndRestore isFixed(isInAssertion, isAssertOrAssume(declared.name.name));
  reportedUndeclaredNames.clear();
  scopes.assign(1, Scope());
  std::vector<StmtId> prologue = defineParameters(declared);
  Function &result = program.functions[currentFunction];
  result.name = declared.name.name.str();
  result.isLibrary = isInLibrary;
  result.isAtomic = !isInLibrary && declared.name.name.starts_with("__VERIFIER_atomic_");
  result.range = spanUnlessInLibrary(declared.name.source).range;
  result.declarationRanges = callable.declarationRanges;
  if (callable.resultType != None && !hasTypeKind(callable.resultType, TypeKind::Void)) {
    result.resultType = valueType(callable.resultType);
    // The caller allocates a struct result, and passes its address as the last argument.
    TypeId type =
        result.resultType->isStruct ? typeIdOfScalar(ScalarType::pointer(callable.resultType)) : callable.resultType;
    if (result.resultType->isStruct)
      result.parameters.push_back(addVariable(type, {}));
    result.resultVariable = addVariable(type, {declared.name.name, {}});
    program.variables.back().isGenerated = true;
  }
  if (StmtId assertOrAssume = isInLibrary ? None : implicitAssertionOf(declared); assertOrAssume != None)
    prologue.push_back(assertOrAssume);
  StmtId body = elaborateBlock(declared.body);
  std::vector<StmtId> first = std::exchange(temporaryDeclarations, {});
  copyObjectParameters(first);
  llvm::append_range(first, prologue);
  std::vector<StmtId> &items = program.stmts[body].items;
  items.insert(items.begin(), first.begin(), first.end());
  program.functions[currentFunction].body = body;
  scopes.clear();
  currentFunction = None;
  currentCallable = None;
}

//===----------------------------------------------------------------------===//
// The whole program
//===----------------------------------------------------------------------===//

void CElaborator::declareFileItems(const ast::CFile &source) {
  staticScopeOfFile.emplace_back();
  standardHeaders.push_back(source.headers);
  for (const ast::CExternal &item : source.items) {
    if (item.function) {
      declareFunction(*item.function);
      program.isSvCompTask |= marksSvCompTask(item.function->name.name);
    }
    if (item.declaration)
      declareGlobals(*item.declaration);
  }
}

/// Makes `callable` the entry function. Its parameters, and the variables that no file defines, get arbitrary values.
void CElaborator::setEntryFunction(Callable &callable) {
  program.entry = callable.id;
  currentFile = callable.fileIndex;
  auto isUsed = [&](VarId id) {
    return llvm::any_of(program.exprs, [&](const Expr &use) { return use.variable == id; });
  };
  std::vector<StmtId> items;
  for (auto [id, isDefined] : isGlobalDefined)
    if (!isDefined && isUsed(id))
      items.push_back(makeArbitraryValueStmt(id, StmtKind::Arbitrary));
  auto pointToNew = [&](VarId parameter, TypeId type, const ast::CName &name) {
    VarId object = addVariable(type, name);
    RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Assignment, {}, true));
    ScalarType pointer = program.variables[parameter].type;
    ExprId given = makeExpr(Op::Assign, pointer, {}, {}, makeAddressOf(lvalueOfVariable(object), pointer, &noSource));
    program.exprs[given].variable = parameter;
    items.push_back(makeEvaluateStmt(given, {}));
    return object;
  };
  const std::vector<VarId> parameters = program.functions[program.entry].parameters;
  // Give `main` the user's command-line arguments if the program has threads or reads `argv`. Otherwise `argc` is
  // arbitrary.
  bool readsWords =
      firstArgvAccess.isValid() && llvm::any_of(llvm::drop_begin(parameters, !parameters.empty()), isUsed);
  program.takesArguments = (program.hasThreads || readsWords) && callable.declaration.name.name == "main";
  if (program.takesArguments) {
    items.push_back(passArgumentsToMain(parameters));
    program.startupStatement = makeBlock(std::move(items));
    return;
  }
  for (auto [formal, id] : llvm::zip(callable.declaration.parameters, parameters)) {
    ScalarType type = program.variables[id].type;
    if (!type.isPointer()) {
      items.push_back(makeArbitraryValueStmt(id, StmtKind::Arbitrary));
    } else if (type.isStruct || formal.type.size) {
      if (TypeId object = resolveType(formal.type); object != None)
        items.push_back(makeArbitraryValueStmt(pointToNew(id, object, formal.name), StmtKind::Arbitrary));
    } else if (spellType(type.pointee) != "char *") {
      diagnostics.error(formal.name.source.range, "the size of `" + formal.name.name +
                                                      "` is not known: nothing calls `" +
                                                      callable.declaration.name.name + "`");
    } else if (isUsed(id)) {
      pointToNew(id, arrayOf(type.pointee, 1), {});
      if (firstArgvAccess.isValid())
        diagnostics.error(ErrorCause::OutsideSubset, firstArgvAccess,
                          "the arguments of a program are outside the subset of C: `" + formal.name.name +
                              "` can only be passed on");
    }
  }
  if (hasTypeKind(callable.resultType, TypeKind::Struct))
    pointToNew(parameters.back(), callable.resultType, {});
  program.startupStatement = makeBlock(std::move(items));
}

void CElaborator::chooseEntry() {
  std::vector<Callable *> candidates;
  for (Callable &callable : callables) {
    if (!callable.isDefined || callable.isLibrary)
      continue;
    if (callable.declaration.name.name == "main")
      return setEntryFunction(callable);
    if (!callable.isCalled)
      candidates.push_back(&callable);
  }
  if (candidates.size() == 1)
    return setEntryFunction(*candidates.front());
  if (candidates.empty())
    diagnostics.error(ErrorCause::NoEntry, llvm::SMRange(), "there is no function to start with: `main` is missing");
  else
    diagnostics.error(ErrorCause::NoEntry, candidates[1]->declaration.name.source.range,
                      "it is not clear where the program starts: `main` is missing, and nothing calls `" +
                          candidates[0]->declaration.name.name + "` or `" + candidates[1]->declaration.name.name + "`");
}

void CElaborator::defineAllFunctions() {
  for (uint32_t i = 0; i < callables.size(); ++i)
    if (callables[i].isDefined)
      defineFunction(i);
  checkGlobalSizes();
  for (FunctionId &pointed : program.addressTakenFunctions)
    pointed = callables[pointed].id;
}

void CElaborator::run(const std::deque<ast::CFile> &files, llvm::ArrayRef<std::string> arguments) {
  programArguments = arguments;
  for (const ast::CFile &source : files) {
    currentFile = staticScopeOfFile.size();
    declareFileItems(source);
  }
  // Loop by index, since library functions are appended when they are first called.
  for (uint32_t i = 0; i < callables.size(); ++i) // NOLINT(modernize-loop-convert)
    if (callables[i].isDefined && !callables[i].isLibrary) {
      currentFile = callables[i].fileIndex;
      resolveSignature(callables[i]);
    }
  defineAllFunctions();
  if (program.usesUnboundedIntegers && program.firstFloatingPointUse.isValid())
    diagnostics.error(ErrorCause::OutsideSubset, program.firstFloatingPointUse,
                      "floating point numbers are outside the subset of C with `--int=math`");
  if (!diagnostics.hasErrors())
    chooseEntry();
  if (!diagnostics.hasErrors())
    refuseMissingBodies();
  if (!diagnostics.hasErrors())
    checkExitStatus();
}

//===----------------------------------------------------------------------===//
// Statements of C
//===----------------------------------------------------------------------===//

StmtId CElaborator::addStatement(StmtKind kind, llvm::SMRange range) {
  Stmt result;
  result.kind = kind;
  result.range = isInLibrary ? llvm::SMRange() : range;
  program.stmts.push_back(std::move(result));
  return static_cast<StmtId>(program.stmts.size() - 1);
}

StmtId CElaborator::makeEvaluateStmt(ExprId expr, llvm::SMRange range) {
  if (expr == None)
    return None;
  StmtId id = addStatement(StmtKind::Evaluate, range);
  program.stmts[id].expr = expr;
  return id;
}

ExprId CElaborator::elaborateCondition(const ast::CExpr *expr, RepairUnitKind kind, bool isFixed) {
  RepairUnitScope scope(*this, addRepairUnit(kind, expr->source.range, isFixed));
  ExprId result = elaborateLogicalOperand(expr, false);
  return result;
}

StmtId CElaborator::makeBlock(std::vector<StmtId> items, llvm::SMRange range) {
  llvm::erase(items, None);
  StmtId id = addStatement(StmtKind::Block, range);
  program.stmts[id].items = std::move(items);
  return id;
}

/// Elaborates a block, with `items` before its own statements.
StmtId CElaborator::elaborateBlock(const ast::CStmt *stmt, std::vector<StmtId> items) {
  scopes.emplace_back();
  llvm::SaveAndRestore outerLiterals(compoundLiteralDeclarations, {});
  for (const ast::CStmt *item : stmt->items)
    if (item->kind == ast::CStmt::Kind::Label)
      labelsInScope[item->label] = stmtIdOfLabel[item] = addStatement(StmtKind::Label, item->range);
  for (const ast::CStmt *item : stmt->items) {
    if (item->kind == ast::CStmt::Kind::Declare)
      declareLocals(item->declaration, items);
    else if (StmtId made = item->first ? elaborateSubstatement(item) : elaborateStatement(item); made != None)
      items.push_back(made);
  }
  scopes.pop_back();
  for (const ast::CStmt *item : stmt->items)
    if (item->kind == ast::CStmt::Kind::Label)
      labelsInScope.erase(item->label);
  items.insert(items.begin(), compoundLiteralDeclarations.begin(), compoundLiteralDeclarations.end());
  // Hoist the declarations above the labels, since a variable exists even if a jump skips its declaration.
  auto isLabel = [&](StmtId id) { return program.stmts[id].kind == StmtKind::Label; };
  auto end = std::find_if(items.rbegin(), items.rend(), isLabel).base();
  std::stable_partition(items.begin(), end, [&](StmtId id) {
    const Stmt &item = program.stmts[id];
    if (item.kind == StmtKind::Declare && item.expr != None)
      diagnostics.error(ErrorCause::OutsideSubset, item.range,
                        "an array of variable length before a label of its block is outside the subset of C");
    return item.kind == StmtKind::Declare;
  });
  return makeBlock(std::move(items), stmt->range);
}

StmtId CElaborator::makeGoto(StmtId label, llvm::SMRange range) {
  StmtId id = addStatement(StmtKind::Goto, range);
  program.stmts[id].label = label;
  program.stmts[id].isBackwardGoto = elaboratedLabels.contains(label);
  return id;
}

/// Lowers a `switch` to a chain of comparisons, one for each case.
StmtId CElaborator::switchStatement(const ast::CStmt *stmt) {
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Assignment, stmt->expr->source.range));
  ExprId given = rejectIfFloating(elaborateAsNumber(stmt->expr), stmt->expr);
  given = given == None ? makeConstant(0, ScalarType::integer(), &noSource, true) : applyIntegerPromotion(given);
  Lvalue chosen = lvalueOfVariable(addTemporary(typeIdOfScalar(exprAt(given).type)));
  std::vector<StmtId> items{
      makeEvaluateStmt(markImplicit(makeAssignment(chosen, given, stmt->expr)), stmt->expr->source.range)};
  llvm::SaveAndRestore outer(switchEndLabel, addStatement(StmtKind::Label, {}));
  StmtId otherwise = switchEndLabel;
  llvm::SaveAndRestore outerCases(currentSwitchCases, SwitchCases());
  for (const ast::CStmt *item : stmt->first->items) {
    if (item->kind != ast::CStmt::Kind::Case)
      continue;
    StmtId label = stmtIdOfLabel[item] = addStatement(StmtKind::Label, item->range);
    if (!item->expr) {
      otherwise = label;
      continue;
    }
    currentRepairUnit = addRepairUnit(RepairUnitKind::Condition, item->range, true);
    SourceSpan source;
    source.range = {item->range.Start, item->expr->source.range.End};
    ExprId test = makeExpr(Op::Equal, ScalarType::truthValue(), source, source,
                           {makeLoad(chosen, &noSource), makeConstant(0, valueType(chosen.type), &noSource, true)});
    currentSwitchCases.constantNodeOfCase[item] = exprAt(test).operands[1];
    StmtId leap = makeGoto(label, {});
    items.push_back(addStatement(StmtKind::If, item->range));
    program.stmts.back().expr = test;
    program.stmts.back().first = leap;
  }
  items.push_back(makeGoto(otherwise, {}));
  if (stmt->first->kind != ast::CStmt::Kind::Block)
    diagnostics.error(ErrorCause::OutsideSubset, stmt->range, "`switch` without braces is outside the subset of C");
  return makeBlock({elaborateBlock(stmt->first, std::move(items)), switchEndLabel}, stmt->range);
}

/// Evaluates a case label. This happens in source order, since it can depend on earlier declarations within the
/// `switch`.
void CElaborator::evaluateCase(const ast::CStmt *stmt) {
  ExprId id = currentSwitchCases.constantNodeOfCase.lookup(stmt);
  std::optional<int64_t> wanted = constantValue(stmt->expr, "a case", typeIdOfScalar(exprAt(id).type));
  if (wanted && !currentSwitchCases.seenValues.insert(*wanted).second)
    error(stmt->expr, "this case is there twice");
  program.exprs[id].constant = wanted.value_or(0);
}

/// Elaborates a statement in a new scope. An `if`, a `switch`, a loop and their substatements are scopes even without
/// braces.
StmtId CElaborator::elaborateSubstatement(const ast::CStmt *stmt) {
  scopes.emplace_back();
  llvm::SaveAndRestore outerLiterals(compoundLiteralDeclarations, {});
  StmtId id = elaborateStatement(stmt);
  scopes.pop_back();
  if (compoundLiteralDeclarations.empty())
    return id;
  compoundLiteralDeclarations.push_back(id);
  return makeBlock(compoundLiteralDeclarations, stmt->range);
}

StmtId CElaborator::elaborateStatement(const ast::CStmt *stmt) {
  switch (stmt->kind) {
  case ast::CStmt::Kind::Block:
    return elaborateBlock(stmt);
  case ast::CStmt::Kind::Declare: {
    // This declaration is not a block item, as when it is the body of an `if`, so wrap it in a block.
    std::vector<StmtId> items;
    StmtId id = addStatement(StmtKind::Block, stmt->range);
    declareLocals(stmt->declaration, items);
    program.stmts[id].items = std::move(items);
    return id;
  }
  case ast::CStmt::Kind::Expression:
    return stmt == valueStatement ? storeStatementValue(stmt) : expressionStatement(stmt->expr, stmt->range);
  case ast::CStmt::Kind::If: {
    StmtId id = addStatement(StmtKind::If, stmt->expr->source.range);
    ExprId test = elaborateCondition(stmt->expr, RepairUnitKind::Condition);
    StmtId first = elaborateSubstatement(stmt->first),
           second = stmt->second ? elaborateSubstatement(stmt->second) : None;
    program.stmts[id].expr = test;
    program.stmts[id].first = first;
    program.stmts[id].second = second;
    return id;
  }
  case ast::CStmt::Kind::While:
  case ast::CStmt::Kind::DoWhile:
  case ast::CStmt::Kind::For:
    return elaborateLoop(stmt);
  case ast::CStmt::Kind::Break:
    return switchEndLabel != None ? makeGoto(switchEndLabel, stmt->range)
                                  : elaborateBreakOrContinue(stmt, StmtKind::Break, "break");
  case ast::CStmt::Kind::Switch:
    return switchStatement(stmt);
  case ast::CStmt::Kind::Goto:
    if (labelsInScope.contains(stmt->label))
      return makeGoto(labelsInScope[stmt->label], stmt->range);
    diagnostics.error(ErrorCause::OutsideSubset, stmt->range,
                      "this `goto` is outside the subset of C: its label has to stand in a block around it");
    return None;
  case ast::CStmt::Kind::Case:
  case ast::CStmt::Kind::Label:
    if (currentSwitchCases.constantNodeOfCase.contains(stmt))
      evaluateCase(stmt);
    if (stmtIdOfLabel.contains(stmt))
      return *elaboratedLabels.insert(stmtIdOfLabel[stmt]).first;
    diagnostics.error(ErrorCause::OutsideSubset, stmt->range,
                      "a label within another statement is outside the subset of C");
    return None;
  case ast::CStmt::Kind::Continue:
    return elaborateBreakOrContinue(stmt, StmtKind::Continue, "continue");
  case ast::CStmt::Kind::Return:
    return returnStatement(stmt);
  case ast::CStmt::Kind::Empty:
    return None;
  }
  return None;
}

StmtId CElaborator::elaborateBreakOrContinue(const ast::CStmt *stmt, StmtKind kind, llvm::StringRef word) {
  if (loopDepth == 0)
    diagnostics.error(stmt->range, "`" + word + "` outside of a loop");
  return addStatement(kind, stmt->range);
}

StmtId CElaborator::elaborateLoop(const ast::CStmt *stmt) {
  std::vector<StmtId> items;
  declareLocals(stmt->declaration, items);
  if (stmt->initial)
    if (StmtId made = expressionStatement(stmt->initial, stmt->initial->source.range); made != None)
      items.push_back(made);
  StmtId id = addStatement(StmtKind::Loop, stmt->range);
  ExprId test = None;
  if (stmt->kind != ast::CStmt::Kind::DoWhile && stmt->expr)
    test = elaborateCondition(stmt->expr, RepairUnitKind::Condition);
  llvm::SaveAndRestore outer(switchEndLabel, None);
  ++loopDepth;
  StmtId body = elaborateSubstatement(stmt->first);
  --loopDepth;
  if (stmt->kind == ast::CStmt::Kind::DoWhile)
    test = elaborateCondition(stmt->expr, RepairUnitKind::Condition);
  StmtId step = stmt->step ? expressionStatement(stmt->step, stmt->step->source.range) : None;
  Stmt &result = program.stmts[id];
  result.expr = test;
  result.first = body;
  result.second = step;
  result.isDoWhile = stmt->kind == ast::CStmt::Kind::DoWhile;
  llvm::StringRef owner = program.functions[currentFunction].name;
  result.ignoresUnwindingBound = isInLibrary && !owner.starts_with("__any") && owner != "qsort";
  if (items.empty())
    return id;
  items.push_back(id);
  StmtId all = addStatement(StmtKind::Block, stmt->range);
  program.stmts[all].items = std::move(items);
  return all;
}

StmtId CElaborator::returnStatement(const ast::CStmt *stmt) {
  StmtId id = addStatement(StmtKind::Return, stmt->range);
  VarId place = program.functions[currentFunction].resultVariable;
  if (!stmt->expr || callables[currentCallable].resultType == None)
    return id;
  if (place == None)
    return makeBlock({expressionStatement(stmt->expr, stmt->range), id});
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::ReturnValue, stmt->expr->source.range));
  TypeId type = callables[currentCallable].resultType;
  ExprId result = elaborateAsType(stmt->expr, valueType(type));
  if (result != None && hasTypeKind(type, TypeKind::Struct))
    result = makeAssignment(
        {type, None, None, makeLoad(lvalueOfVariable(program.functions[currentFunction].parameters.back()), &noSource)},
        result, stmt->expr);
  program.stmts[id].expr = result;
  program.stmts[id].variable = place;
  return id;
}

//===----------------------------------------------------------------------===//
// Expressions as statements
//===----------------------------------------------------------------------===//

StmtId CElaborator::assertOrAssume(const ast::CExpr *call, bool isAssert, llvm::SMRange range) {
  bool hasReason = call->operands.size() == 2 && call->name == "__CPROVER_assert";
  if (call->operands.size() != 1 && !hasReason) {
    diagnostics.error(call->mark.range, "`" + call->name + "` has one condition");
    return None;
  }
  llvm::SaveAndRestore isFixed(isInAssertion, true);
  ExprId test = elaborateCondition(call->operands[0], RepairUnitKind::Condition, true);
  if (test == None)
    return None;
  StmtId id = addStatement(isAssert ? StmtKind::Assert : StmtKind::Assume, range);
  program.stmts[id].expr = test;
  return id;
}

/// Elaborates `strcpy(array, nondet())`, which fills the array with an arbitrary string.
StmtId CElaborator::elaborateNondetStrcpy(const ast::CExpr *call, llvm::SMRange range) {
  const ast::CExpr *array = call->operands[0];
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Argument, array->source.range, true));
  ExprId pointer = elaborateAsType(array, ScalarType::pointer(typeIdOfScalar(ScalarType::character())));
  if (pointer == None)
    return None;
  if (array->kind != ast::CExpr::Kind::Name || !findSymbol(array->name)) {
    error(array, "this argument must be the name of an array of characters");
    return None;
  }
  StmtId id = addStatement(StmtKind::ArbitraryString, range);
  program.stmts[id].expr = pointer;
  program.stmts[id].input = static_cast<InputId>(program.inputs.size());
  program.inputs.push_back(
      {array->name.str(), ScalarType::character(), findSymbol(array->name)->id, array->source.range});
  return id;
}

void CElaborator::markValueUnused(const ast::CExpr *expr) {
  discardedExprs.insert(expr);
  if (expr->kind == ast::CExpr::Kind::Comma || expr->kind == ast::CExpr::Kind::Conditional)
    for (const ast::CExpr *part : expr->operands.drop_front())
      markValueUnused(part);
}

StmtId CElaborator::expressionStatement(const ast::CExpr *expr, llvm::SMRange range) {
  using E = ast::CExpr::Kind;
  if (expr->kind == E::Comma) {
    StmtId first = expressionStatement(expr->operands[0], expr->operands[0]->source.range);
    StmtId second = expressionStatement(expr->operands[1], expr->operands[1]->source.range);
    StmtId id = addStatement(StmtKind::Block, range);
    for (StmtId item : {first, second})
      if (item != None)
        program.stmts[id].items.push_back(item);
    return id;
  }
  if (expr->kind == E::Cast && expr->type.kind == ast::CType::Kind::Void)
    return expressionStatement(expr->operands[0], range);
  // Protect a statement expression from being mutated by a repair, since GCC's headers expand `assert` to one.
  if (expr->kind == E::Block) {
    llvm::SaveAndRestore isFixed(isInAssertion, true);
    return elaborateBlock(expr->body);
  }
  // Drop `(void)x;`, which only silences a warning. With threads, keep the read of a global, since it can race.
  if (Symbol *named = expr->kind == E::Name ? findSymbol(expr->name) : nullptr;
      named &&
      !(program.hasThreads && named->kind == Symbol::Kind::Variable && program.variables[named->id].function == None))
    return None;
  if (isInLibrary && (expr->name == "__exit" || expr->name == "__unsupported"))
    return addStatement(expr->name == "__exit" ? StmtKind::Exit : StmtKind::Unsupported, range);
  if (isInLibrary && expr->name == "__unsupported_if") {
    StmtId id = assertOrAssume(expr, /*isAssert=*/false, range);
    program.stmts[id].kind = StmtKind::Unsupported;
    return id;
  }
  if (expr->kind == E::Call) {
    Symbol *symbol = findSymbol(expr->name);
    bool isDefined = symbol && symbol->kind == Symbol::Kind::Function && callables[symbol->id].isDefined;
    if (!isDefined) {
      bool isAssert = llvm::is_contained({"assert", "__CPROVER_assert", "__VERIFIER_assert"}, expr->name);
      bool isAssume =
          llvm::is_contained({"assume", "__CPROVER_assume", "__VERIFIER_assume", "assume_abort_if_not"}, expr->name);
      if (isAssert || isAssume)
        return assertOrAssume(expr, isAssert, range);
      bool isCopy = expr->name == "strcpy" && expr->operands.size() == 2 && expr->operands[1]->kind == E::Call;
      if (isCopy && isProvidedByTenon(expr->operands[1]->name) && typeOfInputFunction(expr->operands[1]->name))
        return elaborateNondetStrcpy(expr, range);
      bool isUnknown = symbol && symbol->kind == Symbol::Kind::Function;
      if (isUnknown && callables[symbol->id].declaration.result.kind == ast::CType::Kind::Void &&
          expr->name.starts_with("nondet"))
        return None;
    }
  }
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::ExpressionStatement, expr->source.range));
  markValueUnused(expr);
  return makeEvaluateStmt(elaborateExpression(expr), range);
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

void CElaborator::declareLocals(const ast::CDeclaration &declaration, std::vector<StmtId> &items) {
  defineTypes(declaration, &items);
  for (const ast::CName &prototype : declaration.functions)
    scopes.back()[prototype.name] = linkageScopeOf(prototype.name).lookup(prototype.name);
  for (const ast::CDeclarator &item : declaration.items)
    declareLocal(declaration, item, items);
}

void CElaborator::declareLocal(const ast::CDeclaration &declaration, const ast::CDeclarator &item,
                               std::vector<StmtId> &items) {
  Symbol symbol;
  symbol.range = item.name.source.range;
  symbol.isConst = item.type.isConst;
  if (declaration.isExtern) {
    // A local `extern` declaration binds the name to the file-scope variable.
    Scope &outside = linkageScopeOf(item.name.name);
    if (!isInLibrary || !outside.contains(item.name.name))
      declareGlobal(declaration, item);
    if (symbol = outside[item.name.name]; scopes.back().lookup(item.name.name).range.Start != symbol.range.Start)
      bindName(scopes.back(), item.name, symbol);
    return;
  }
  TypeId type = declaredType(item, declaration.isStatic || (item.initial && item.type.size) ? nullptr : &items);
  if (!checkCompleteType(type, symbol.range))
    return bindName(scopes.back(), item.name, symbol);
  VarId id = addVariable(type, item.name);
  symbol.kind = Symbol::Kind::Variable;
  symbol.id = id;
  // Bind the name first, since in C it is in scope within its own initializer.
  bindName(scopes.back(), item.name, symbol);
  if (declaration.isStatic) {
    program.variables[id].isThreadLocal = declaration.isThreadLocal;
    program.variables[id].isLiteral = item.type.isConst;
    program.variables[id].functionOfStaticLocal = std::exchange(program.variables[id].function, None);
    return initializeStatic(id, item.initial);
  }
  bool mayBeUnset = !item.initial || mentionsName(item.initial->value, item.name.name) || switchEndLabel != None ||
                    !labelsInScope.empty();
  StmtId made = mayBeUnset && !isInLibrary ? makeArbitraryValueStmt(id, StmtKind::Declare)
                                           : addStatement(StmtKind::Declare, symbol.range);
  program.stmts[made].variable = id;
  items.push_back(made);
  if (program.types[type].sizeInCells == 0) {
    RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Operand, symbol.range, true));
    program.stmts[made].expr = makeSizeExpr(type, &ObjectType::sizeInCells);
    program.exprs[program.stmts[made].expr].source = spanUnlessInLibrary(item.name.source);
  }
  if (!item.initial)
    return;
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Assignment, item.initial->range));
  for (ExprId step : makeInitializingExprs(id, item))
    items.push_back(makeEvaluateStmt(step, program.hasThreads
                                               ? llvm::SMRange(symbol.range.Start, item.initial->range.End)
                                               : exprAt(step).source.range));
}

//===----------------------------------------------------------------------===//
// Expressions of C
//===----------------------------------------------------------------------===//

using Kind = ast::CExpr::Kind;

//===----------------------------------------------------------------------===//
// Nodes
//===----------------------------------------------------------------------===//

ExprId CElaborator::makeExpr(Op op, ScalarType type, const SourceSpan &source, const SourceSpan &mark,
                             llvm::ArrayRef<ExprId> operands) {
  Expr result;
  result.op = op;
  result.type = type;
  result.repairUnit = currentRepairUnit;
  result.source = spanUnlessInLibrary(source);
  result.mainToken = spanUnlessInLibrary(mark);
  result.operands.assign(operands.begin(), operands.end());
  recordFloatingPointUse(type, result.source.range);
  return program.addExpr(std::move(result));
}

void CElaborator::recordFloatingPointUse(ScalarType type, llvm::SMRange where) {
  if (type.isFloat && !program.firstFloatingPointUse.isValid())
    program.firstFloatingPointUse = where;
}

ExprId CElaborator::makeConstant(int64_t value, ScalarType type, const ast::CExpr *expr, bool isImplicit) {
  ExprId id = makeExpr(Op::Constant, type, expr->source, expr->mark);
  program.exprs[id].constant = program.usesUnboundedIntegers ? value : Program::normalize(type, value);
  program.exprs[id].isImplicit = isImplicit;
  return id;
}

ExprId CElaborator::convert(ExprId id, ScalarType type, bool isImplicit) {
  Expr &from = program.exprs[id];
  if (from.type == type)
    return id;
  bool isNumber = from.op == Op::Constant && !from.type.isTruthValue() && type.width > 1 && !from.type.isFloat &&
                  !type.isFloat && (from.constant == 0 || from.type.isPointer() == type.isPointer());
  if (isNumber && (program.usesUnboundedIntegers || Program::normalize(type, from.constant) == from.constant)) {
    from.type = type;
    return id;
  }
  ExprId result = makeExpr(Op::Convert, type, from.source, from.mainToken, {id});
  program.exprs[result].repairUnit = program.exprs[id].repairUnit;
  program.exprs[result].isImplicit = isImplicit;
  if (isInLibrary)
    return result;
  program.exprs[result].source = program.exprs[id].source;
  program.exprs[result].mainToken = program.exprs[id].mainToken;
  return result;
}

ExprId CElaborator::truthValueToInt(ExprId id) {
  return exprAt(id).type.isTruthValue() ? convert(id, ScalarType::integer()) : id;
}

/// Converts a value `e` to a truth value, with an implicit `e != 0`.
ExprId CElaborator::toTruthValue(ExprId id) {
  if (exprAt(id).type.isTruthValue())
    return id;
  if (exprAt(id).type.isStruct)
    diagnostics.error(exprAt(id).source.range, "a struct is no condition");
  ExprId zero = makeExpr(Op::Constant, exprAt(id).type, {}, {});
  program.exprs[zero].isImplicit = true;
  ExprId result = makeExpr(Op::NotEqual, ScalarType::truthValue(), {}, {}, {id, zero});
  Expr &test = program.exprs[result];
  test.isImplicit = true;
  test.source = test.mainToken = program.exprs[id].source;
  program.exprs[zero].source = program.exprs[zero].mainToken = program.exprs[id].source;
  return result;
}

ExprId CElaborator::applyIntegerPromotion(ExprId id) {
  id = truthValueToInt(id);
  return exprAt(id).type.width < 32 ? convert(id, ScalarType::integer()) : id;
}

/// Returns the common type under the usual arithmetic conversions.
ScalarType CElaborator::commonArithmeticType(ExprId left, ExprId right) const {
  ScalarType a = exprAt(left).type, b = exprAt(right).type;
  if (a.isFloat || b.isFloat)
    return !b.isFloat || (a.isFloat && a.width > b.width) ? a : b;
  ScalarType result = ScalarType::integer();
  result.width = std::max({a.width, b.width, result.width});
  result.isSigned = (a.width < result.width || a.isSigned) && (b.width < result.width || b.isSigned);
  return result;
}

ScalarType CElaborator::scalarTypeOf(const ast::CType &type) const {
  if (auto known = enumerations.find(type.enumeration); known != enumerations.end())
    return known->second.type;
  if (type.kind == ast::CType::Kind::Bool)
    return ScalarType::boolean();
  if (type.kind == ast::CType::Kind::Floating)
    return ScalarType::floating(static_cast<uint8_t>(type.width));
  return {static_cast<uint8_t>(type.width), type.isSigned};
}

bool CElaborator::hasCall(const ast::CExpr *expr) {
  return expr->kind == Kind::Call || llvm::any_of(expr->operands, hasCall);
}

bool CElaborator::hasSideEffect(const ast::CExpr *expr) {
  return expr->kind == Kind::Call || expr->kind == Kind::CallThrough || expr->kind == Kind::Block ||
         expr->kind == Kind::Assign || expr->kind == Kind::Step || expr->kind == Kind::Literal ||
         llvm::any_of(expr->operands, hasSideEffect);
}

UnitId CElaborator::addRepairUnit(RepairUnitKind kind, llvm::SMRange range, bool isFixed) {
  program.repairUnits.push_back(
      {kind, currentFunction, isFixed || isInLibrary || isInAssertion, isInLibrary ? llvm::SMRange() : range});
  return static_cast<UnitId>(program.repairUnits.size() - 1);
}

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

ExprId CElaborator::elaborateExpression(const ast::CExpr *expr) {
  switch (expr->kind) {
  case Kind::Bad:
    return None;
  case Kind::Block:
    return elaborateStatementExpr(expr);
  case Kind::CallThrough:
    return elaborateIndirectCall(expr, expr->operands[0], expr->operands.drop_front());
  case Kind::Integer:
    return integerLiteral(expr);
  case Kind::Floating:
    return makeConstant(static_cast<int64_t>(expr->value), scalarTypeOf(expr->type), expr, false);
  case Kind::Name:
    return elaborateName(expr);
  case Kind::String:
  case Kind::Element:
  case Kind::Dereference:
  case Kind::Member:
  case Kind::Literal: {
    std::optional<Lvalue> where = elaborateLvalue(expr);
    return where ? makeLoad(*where, expr) : None;
  }
  case Kind::Address: {
    std::optional<Lvalue> where =
        elaborateLvalue(expr->operands[0], /*mayBeEnd=*/!dereferencedAddresses.contains(expr));
    return where ? makeAddressOf(*where, ScalarType::pointer(where->type), expr) : None;
  }
  case Kind::Call:
    return elaborateCall(expr);
  case Kind::Unary:
    return elaborateUnary(expr);
  case Kind::Binary:
    return elaborateBinary(expr);
  case Kind::Conditional:
    return elaborateConditional(expr);
  case Kind::Step:
  case Kind::Assign:
    return elaborateAssignment(expr);
  case Kind::Comma: {
    markValueUnused(expr->operands[0]);
    ExprId first = elaborateExpression(expr->operands[0]), second = elaborateExpression(expr->operands[1]);
    if (first == None || second == None)
      return None;
    return makeExpr(Op::Comma, exprAt(second).type, expr->source, expr->mark, {first, second});
  }
  case Kind::Cast:
    return elaborateCast(expr);
  case Kind::SizeOf:
    return sizeOf(expr);
  }
  return None;
}

/// Elaborates an integer literal. A constant node holds an int64_t, so under `--int=math` a literal n >= 2^63 is built
/// as `(n / 2) * 2 + n % 2`.
ExprId CElaborator::integerLiteral(const ast::CExpr *expr) {
  ScalarType type = scalarTypeOf(expr->type);
  if (!program.usesUnboundedIntegers || type.isSigned || expr->value <= INT64_MAX)
    return makeConstant(static_cast<int64_t>(expr->value), type, expr, false);
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Operand, expr->source.range, true));
  auto piece = [&](uint64_t amount) { return makeConstant(static_cast<int64_t>(amount), type, &noSource, true); };
  ExprId even = markImplicit(makeExpr(Op::Multiply, type, {}, {}, {piece(expr->value / 2), piece(2)}));
  return makeExpr(Op::Add, type, expr->source, expr->mark, {even, piece(expr->value % 2)});
}

ExprId CElaborator::elaborateName(const ast::CExpr *expr) {
  Symbol *symbol = findSymbol(expr->name);
  if (!symbol && isInLibrary && expr->name == "__compare")
    return pointerToCallable(currentInstantiation.qsortComparator, expr);
  if (!symbol && !(libraryFunctionSource(expr->name) + threadFunctionSource(expr->name)).empty())
    return functionPointer(expr);
  if (!symbol) {
    if (reportedUndeclaredNames.insert(expr->name).second) {
      llvm::StringRef near = findSimilarName(expr->name);
      Diagnostic &message = error(expr, "`" + expr->name + "` is not declared");
      if (!near.empty())
        message.note("did you mean `" + near + "`?");
    }
    return None;
  }
  switch (symbol->kind) {
  case Symbol::Kind::Bad:
    return None;
  case Symbol::Kind::Constant:
    return makeConstant(symbol->value, symbol->type, expr, false);
  case Symbol::Kind::Function:
    return functionPointer(expr);
  case Symbol::Kind::Variable:
    break;
  }
  return makeLoad(lvalueOfVariable(symbol->id), expr);
}

ExprId CElaborator::elaborateAsNumber(const ast::CExpr *expr) {
  ExprId id = elaborateExpression(expr);
  return id != None && exprAt(id).type.isPointer() ? coerce(id, ScalarType::integer(), expr) : id;
}

ExprId CElaborator::rejectIfFloating(ExprId id, const ast::CExpr *expr) {
  if (id == None || !exprAt(id).type.isFloat)
    return id;
  error(expr, "an integer is needed here, not a `" + spellType(typeIdOfScalar(exprAt(id).type)) + "`");
  return None;
}

ExprId CElaborator::elaborateCast(const ast::CExpr *expr) {
  TypeId type = resolveType(expr->type);
  if (type == None)
    return None;
  if (hasTypeKind(type, TypeKind::Void)) {
    markValueUnused(expr->operands[0]);
    return elaborateExpression(expr->operands[0]);
  }
  ScalarType wanted = valueType(type);
  if (wanted.isPointer() && hasTypeKind(wanted.pointee, TypeKind::Function) && !isInLibrary)
    diagnostics.remark(Warning::IgnoredConstruct, expr->source.range,
                       "the type of a function is not checked after this cast");
  if (wanted.isPointer())
    return elaborateAsType(expr->operands[0], wanted, /*isCast=*/true);
  ExprId inner = elaborateExpression(expr->operands[0]);
  // Fold the `offsetof` idiom, which casts the address of a member of NULL to an integer.
  if (inner != None && exprAt(inner).type.isPointer() && !exprAt(inner).type.isStruct && !wanted.isFloat)
    if (std::optional<int64_t> byte = foldConstant(inner); byte && objectOf(*byte) == 0)
      return makeConstant(*byte, wanted, expr, true);
  if (inner == None || exprAt(inner).type.isPointer())
    return coerce(inner, wanted, expr, /*isCast=*/true);
  inner = truthValueToInt(inner);
  return exprAt(inner).type == wanted ? inner : makeExpr(Op::Convert, wanted, expr->source, expr->mark, {inner});
}

ExprId CElaborator::elaborateUnary(const ast::CExpr *expr) {
  ExprId inner = expr->unaryOp == ast::UnaryOperator::Not ? elaborateExpression(expr->operands[0])
                                                          : elaborateAsNumber(expr->operands[0]);
  if (inner == None)
    return None;
  switch (expr->unaryOp) {
  case ast::UnaryOperator::Address:
  case ast::UnaryOperator::Size:
    llvm_unreachable("C has no sets");
  case ast::UnaryOperator::Plus:
    return applyIntegerPromotion(inner);
  case ast::UnaryOperator::Minus:
    inner = applyIntegerPromotion(inner);
    return makeExpr(Op::Negate, exprAt(inner).type, expr->source, expr->mark, {inner});
  case ast::UnaryOperator::Not:
    return makeExpr(Op::Not, ScalarType::truthValue(), expr->source, expr->mark, {toTruthValue(inner)});
  case ast::UnaryOperator::Complement:
    if (rejectUnderMathInts(Op::Complement, expr) || rejectIfFloating(inner, expr) == None)
      return None;
    inner = applyIntegerPromotion(inner);
    return makeExpr(Op::Complement, exprAt(inner).type, expr->source, expr->mark, {inner});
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

bool CElaborator::rejectUnderMathInts(Op op, const ast::CExpr *expr) {
  if (!program.usesUnboundedIntegers || !isBitOperator(op))
    return false;
  diagnostics.error(expr->mark.range, "mathematical integers have no bits: this operator needs `--int=32`");
  return true;
}

ExprId CElaborator::makeBinaryOperation(Op op, ExprId left, ExprId right, const ast::CExpr *expr) {
  if (left == None || right == None || rejectUnderMathInts(op, expr))
    return None;
  bool hasPointer = exprAt(left).type.isPointer() || exprAt(right).type.isPointer();
  if ((hasPointer || op == Op::Remainder || isBitOperator(op)) &&
      (rejectIfFloating(left, expr) == None || rejectIfFloating(right, expr) == None))
    return None;
  if (hasPointer)
    return pointerArithmetic(op, left, right, expr);
  left = applyIntegerPromotion(left);
  right = applyIntegerPromotion(right);
  bool isShift = op == Op::ShiftLeft || op == Op::ShiftRight;
  ScalarType type = isShift ? exprAt(left).type : commonArithmeticType(left, right);
  bool isComparison = op >= Op::Less && op <= Op::NotEqual;
  // If the type of a shift count is wider than the left operand, shift in the wider type, so that the count is not
  // truncated.
  ScalarType wide = type;
  if (isShift)
    wide.width = std::max(wide.width, exprAt(right).type.width);
  left = convert(left, wide);
  right = convert(right, wide);
  ExprId result = makeExpr(op, isComparison ? ScalarType::truthValue() : wide, expr->source, expr->mark, {left, right});
  if (wide != type)
    program.exprs[result].constant = type.width;
  return wide == type ? result : convert(result, type);
}

ExprId CElaborator::elaborateBinary(const ast::CExpr *expr) {
  Op op = operatorOf(expr->binaryOp);
  if (op == Op::And || op == Op::Or)
    return elaborateLogicalOperator(expr);
  ExprId left = elaborateExpression(expr->operands[0]);
  return makeBinaryOperation(op, left, elaborateExpression(expr->operands[1]), expr);
}

/// Elaborates an operand of `&&`, `||` or `?:` as a truth value. With `isUnit`, the operand is a RepairUnit of its own.
ExprId CElaborator::elaborateLogicalOperand(const ast::CExpr *expr, bool isUnit) {
  RepairUnitScope scope(*this, isUnit ? addRepairUnit(RepairUnitKind::Operand, expr->source.range) : currentRepairUnit);
  // A string literal is true, as in `assert(c && "why")`.
  if (expr->kind == Kind::String)
    return toTruthValue(makeConstant(1, ScalarType::integer(), expr, true));
  ExprId result = elaborateExpression(expr);
  return result == None ? None : toTruthValue(result);
}

ExprId CElaborator::elaborateLogicalOperator(const ast::CExpr *expr) {
  bool areUnits = hasCall(expr->operands[1]);
  ExprId left = elaborateLogicalOperand(expr->operands[0], areUnits),
         right = elaborateLogicalOperand(expr->operands[1], areUnits);
  if (left == None || right == None)
    return None;
  return makeExpr(operatorOf(expr->binaryOp), ScalarType::truthValue(), expr->source, expr->mark, {left, right});
}

/// Returns the type of a conditional with a pointer operand (C11 6.5.15). Like compilers, uses `void *` for
/// incompatible pointers.
ScalarType CElaborator::commonPointerType(ExprId first, const ast::CExpr *firstText, ExprId second,
                                          const ast::CExpr *secondText) {
  auto yields = [&](ExprId id, const ast::CExpr *text) {
    bool isQualified = text->kind == Kind::Cast && text->type.inner && text->type.inner->isConst;
    return !exprAt(id).type.isPointer() ||
           (hasTypeKind(exprAt(id).type.pointee, TypeKind::Void) && !isQualified && foldConstant(id) == 0);
  };
  ScalarType a = exprAt(first).type, b = exprAt(second).type;
  if (b.isPointer() && yields(first, firstText))
    return b;
  bool fits = yields(second, secondText) || a.isStruct || b.isStruct || isCompatible(a.pointee, b.pointee);
  return fits ? a : ScalarType::pointer(internType({}));
}

ExprId CElaborator::elaborateConditional(const ast::CExpr *expr) {
  bool areUnits = hasCall(expr->operands[1]) || hasCall(expr->operands[2]);
  auto branch = [&](const ast::CExpr *part) {
    RepairUnitScope scope(*this,
                          areUnits ? addRepairUnit(RepairUnitKind::Operand, part->source.range) : currentRepairUnit);
    return elaborateExpression(part);
  };
  ExprId condition = elaborateLogicalOperand(expr->operands[0], areUnits);
  ExprId first = branch(expr->operands[1]), second = branch(expr->operands[2]);
  if (condition == None || first == None || second == None)
    return None;
  ScalarType type = ScalarType::truthValue();
  if (exprAt(first).type.isPointer() || exprAt(second).type.isPointer()) {
    type = commonPointerType(first, expr->operands[1], second, expr->operands[2]);
    first = coerce(first, type, expr->operands[1]);
    second = coerce(second, type, expr->operands[2]);
    if (first == None || second == None)
      return None;
  } else if (!exprAt(first).type.isTruthValue() || !exprAt(second).type.isTruthValue()) {
    first = applyIntegerPromotion(first);
    second = applyIntegerPromotion(second);
    type = commonArithmeticType(first, second);
    first = convert(first, type);
    second = convert(second, type);
  }
  return makeExpr(Op::Conditional, type, expr->source, expr->mark, {condition, first, second});
}

ExprId CElaborator::sizeOf(const ast::CExpr *expr) {
  TypeId type = expr->operands.empty() ? resolveType(expr->type) : typeOfSizeofOperand(expr->operands[0]);
  if (!checkCompleteType(type, expr->source.range))
    return None;
  ScalarType sizeType{64, false};
  if (int64_t bytes = program.types[type].sizeInBytes)
    return makeConstant(bytes, sizeType, expr, false);
  // A variable-length array with a negative length gets size 0. This matters only if undefined behavior is ignored.
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Operand, expr->source.range, true));
  auto zero = [&] { return makeConstant(0, ScalarType::int64(), &noSource, true); };
  ExprId isNegative = markImplicit(
      makeExpr(Op::Less, ScalarType::truthValue(), {}, {}, {makeSizeExpr(type, &ObjectType::sizeInCells), zero()}));
  ExprId total = markImplicit(makeExpr(Op::Conditional, ScalarType::int64(), {}, {},
                                       {isNegative, zero(), makeSizeExpr(type, &ObjectType::sizeInBytes)}));
  return makeExpr(Op::Convert, sizeType, expr->source, expr->mark, total);
}

//===----------------------------------------------------------------------===//
// Assignments
//===----------------------------------------------------------------------===//

ExprId CElaborator::elaborateAssignment(const ast::CExpr *expr) {
  const ast::CExpr *left = expr->operands[0];
  bool isStep = expr->kind == Kind::Step;
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Assignment, expr->source.range));
  std::optional<Lvalue> where = elaborateAssignmentTarget(left);
  if (!where) {
    if (!isStep)
      (void)elaborateExpression(expr->operands[1]);
    return None;
  }
  if (!isStep && !expr->isCompound)
    return makeAssignment(*where, elaborateAsType(expr->operands[1], valueType(where->type)), expr);
  // If the target's index or address has side effects, evaluate it once into a temporary.
  ExprId before = None;
  if (hasSideEffect(left)) {
    ExprId &indexOrAddress = where->index != None ? where->index : where->address;
    const ast::CExpr *text = where->index != None ? left->operands[1] : left;
    Lvalue own = lvalueOfVariable(addTemporary(typeIdOfScalar(exprAt(indexOrAddress).type)));
    before = makeAssignment(own, indexOrAddress, text);
    indexOrAddress = makeLoad(own, text);
  }
  ExprId right = isStep ? makeConstant(1, ScalarType::integer(), expr, true) : elaborateExpression(expr->operands[1]);
  right = makeBinaryOperation(operatorOf(expr->binaryOp), makeLoad(*where, left), right, expr);
  if (right == None)
    return None;
  program.exprs[exprAt(right).op == Op::Convert ? exprAt(right).operands[0] : right].isInCompoundAssignment = true;
  ExprId result = makeAssignment(*where, right, expr);
  if (result == None)
    return None;
  program.exprs[result].isPostfix = expr->isPostfix;
  return before == None ? result : makeExpr(Op::Comma, exprAt(result).type, expr->source, expr->mark, {before, result});
}

//===----------------------------------------------------------------------===//
// Calls of C
//===----------------------------------------------------------------------===//

/// Recognizes names such as `nondet_int` and `__VERIFIER_nondet_uint`.
std::optional<ScalarType> typeOfInputFunction(llvm::StringRef name) {
  name.consume_front("__VERIFIER_");
  if (!name.consume_front("nondet"))
    return std::nullopt;
  name.consume_front("_");
  name.consume_back("_t");
  bool isUnsigned = name.consume_front("unsigned") || name.consume_front("u") || name == "size";
  name.consume_front("signed");
  name.consume_front("_");
  name.consume_back("_int");
  unsigned width = llvm::StringSwitch<unsigned>(name)
                       .Cases({"bool", "Bool"}, 1)
                       .Cases({"char", "schar", "int8", "8", "i8", "s8"}, 8)
                       .Cases({"short", "int16", "16", "i16", "s16"}, 16)
                       .Cases({"", "int", "int32", "32", "i32", "s32"}, 32)
                       .Cases({"long", "longlong", "long_long", "llong", "ll", "int64", "64", "i64", "s64"}, 64)
                       .Cases({"size", "ssize", "ptrdiff", "intptr", "intmax"}, 64)
                       .Default(0);
  return ScalarType{static_cast<uint8_t>(width), width > 1 && !isUnsigned};
}

/// Returns true if the program does not define this name, so that Tenon may provide it.
bool CElaborator::isProvidedByTenon(llvm::StringRef name) {
  Symbol *symbol = findSymbol(name);
  return !symbol || (symbol->kind == Symbol::Kind::Function && !callables[symbol->id].isDefined);
}

ExprId CElaborator::elaborateCall(const ast::CExpr *expr) {
  Symbol *symbol = findSymbol(expr->name);
  if (symbol && symbol->kind == Symbol::Kind::Bad)
    return None;
  if (symbol && symbol->kind == Symbol::Kind::Variable) {
    ast::CExpr pointer = *expr;
    pointer.kind = Kind::Name;
    pointer.source = expr->mark;
    return elaborateIndirectCall(expr, &pointer, expr->operands);
  }
  if (symbol && symbol->kind != Symbol::Kind::Function) {
    diagnostics.error(expr->mark.range, "`" + expr->name + "` is no function")
        .note(symbol->range, "it is declared here");
    return None;
  }
  if (!isProvidedByTenon(expr->name)) {
    llvm::SaveAndRestore isFixed(isInAssertion, isInAssertion || isAssertOrAssume(expr->name));
    uint32_t callee = symbol->id;
    return adaptToDeclaration(expr, functionCall(expr, callee), callee);
  }
  if (std::optional<ExprId> made = libraryCall(expr))
    return adaptLibraryCall(expr, *made);
  if (llvm::StringRef what = whyUnsupported(expr->name, /*mayOwnName=*/symbol && !program.hasThreads); !what.empty()) {
    diagnostics.error(ErrorCause::OutsideSubset, expr->mark.range,
                      what + " outside the subset of C: `" + expr->name + "`");
    return None;
  }
  bool isClaim =
      llvm::is_contained({"assert", "assume", "__CPROVER_assume", "__CPROVER_assert", "__VERIFIER_assume"}, expr->name);
  if (isClaim && discardedExprs.contains(expr))
    return wrapStatementInExpr(expressionStatement(expr, expr->source.range), expr);
  if (isClaim) {
    diagnostics.error(expr->mark.range, "`" + expr->name + "` is a statement: it has no value");
    return None;
  }
  if (symbol) {
    const ast::CFunction &declared = callables[symbol->id].declaration;
    if (declared.isBad)
      return None;
    if (declared.result.kind == ast::CType::Kind::Floating) {
      reportUnsupported(expr, "arbitrary floating point numbers are outside the subset of C: `" + expr->name +
                                  "` is defined nowhere");
      return None;
    }
    if (declared.result.kind != ast::CType::Kind::Integer && declared.result.kind != ast::CType::Kind::Bool) {
      diagnostics.error(expr->mark.range, "`" + expr->name + "` is declared, but defined nowhere")
          .note("a function that gives back a number may be without a definition: its values are arbitrary");
      return None;
    }
    if (!typeOfInputFunction(expr->name))
      callsWithoutBody.push_back({currentFunction, {expr->name, expr->mark}});
    return elaborateNondetCall(expr, scalarTypeOf(declared.result));
  }
  if (std::optional<ScalarType> type = typeOfInputFunction(expr->name)) {
    if (!type->isTruthValue())
      return elaborateNondetCall(expr, *type);
    if (llvm::any_of(std::array{"float", "double", "128", "pointer"},
                     [&](const char *word) { return expr->name.contains(word); }))
      reportUnsupported(expr, "the type of `" + expr->name + "` is outside the subset of C");
    else
      diagnostics.warning(Warning::AssumedType, expr->mark.range,
                          "`" + expr->name +
                              "` gives an `int`, because neither its name nor a prototype tells another type");
    return elaborateNondetCall(expr, ScalarType::integer());
  }
  llvm::StringRef near = findSimilarName(expr->name);
  Diagnostic &message = diagnostics.error(expr->mark.range, "the function `" + expr->name + "` is not declared");
  if (!near.empty())
    message.note("did you mean `" + near + "`?");
  else
    message.note("arbitrary values come from functions with names like `nondet_int`");
  for (const ast::CExpr *argument : expr->operands)
    if (argument->kind != Kind::String && argument->kind != Kind::Name)
      (void)elaborateExpression(argument);
  return None;
}

/// Elaborates a call that returns an arbitrary input. Its arguments are ignored.
ExprId CElaborator::elaborateNondetCall(const ast::CExpr *expr, ScalarType type) {
  ExprId id = makeExpr(Op::Input, type, expr->source, expr->mark);
  Input input;
  input.name = isInLibrary ? "stdin" : expr->name.str();
  if (!currentInstantiation.inputNames.empty() && type.width > 1) {
    input.name = currentInstantiation.inputNames.front();
    currentInstantiation.inputNames.erase(currentInstantiation.inputNames.begin());
  }
  input.type = type;
  input.range = spanUnlessInLibrary(expr->source).range;
  program.exprs[id].input = static_cast<InputId>(program.inputs.size());
  program.inputs.push_back(input);
  for (const ast::CExpr *argument : llvm::reverse(expr->operands)) {
    if (argument->kind == Kind::String)
      continue;
    ExprId before = elaborateExpression(argument);
    if (before != None && exprAt(before).type.isPointer())
      error(argument, "`" + expr->name + "` is defined nowhere, so it is not known what it does with this argument");
    if (before != None)
      id = makeExpr(Op::Comma, type, expr->source, expr->mark, {before, id});
  }
  return id;
}

bool CElaborator::checkArgumentCount(const ast::CExpr *expr, size_t wanted, llvm::SMRange declared) {
  size_t given = expr->operands.size();
  if (wanted == given)
    return true;
  Diagnostic &message = diagnostics.error(expr->mark.range, "`" + expr->name + "` has " + llvm::Twine(wanted) +
                                                                (wanted == 1 ? " parameter" : " parameters") +
                                                                ", not " + llvm::Twine(given));
  if (!isProvidedByTenon(expr->name))
    message.note(declared, "it is declared here");
  return false;
}

ExprId CElaborator::functionCall(const ast::CExpr *expr, uint32_t number) {
  Callable &callable = callables[number];
  callable.isCalled |= currentCallable != number;
  if (callable.declaration.isBad || callable.resultType == None ||
      !checkArgumentCount(expr, callable.declaration.parameters.size(), callable.declaration.name.source.range))
    return None;
  llvm::SmallVector<ExprId, 4> arguments;
  for (auto [argument, type] : llvm::zip(expr->operands, callable.parameterTypes)) {
    RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Argument, argument->source.range));
    arguments.push_back(type == None ? None : elaborateAsType(argument, valueType(type)));
  }
  if (llvm::is_contained(arguments, None))
    return None;
  if (hasTypeKind(callable.resultType, TypeKind::Struct))
    arguments.push_back(markImplicit(makeAddressOf(lvalueOfVariable(addTemporary(callable.resultType)),
                                                   ScalarType::pointer(callable.resultType), &noSource)));
  ExprId id = makeExpr(Op::Call, valueType(callable.resultType), expr->source, expr->mark, arguments);
  program.exprs[id].callee = callable.id;
  program.exprs[id].isResultDiscarded = discardedExprs.contains(expr);
  if (hasTypeKind(callable.resultType, TypeKind::Void) && !exprAt(id).isResultDiscarded) {
    diagnostics.error(expr->mark.range, "`" + expr->name + "` gives back no value");
    return None;
  }
  return id;
}

//===----------------------------------------------------------------------===//
// Constant expressions of C
//===----------------------------------------------------------------------===//

std::optional<int64_t> CElaborator::foldConstant(ExprId id) const {
  const Expr &expr = exprAt(id);
  llvm::SmallVector<int64_t, 3> operands;
  for (ExprId operand : expr.operands) {
    std::optional<int64_t> value = foldConstant(operand);
    if (!value)
      return std::nullopt;
    operands.push_back(*value);
  }
  bool isOperator = (expr.op >= Op::Negate && expr.op <= Op::NotEqual) || expr.op == Op::Math;
  if (isOperator && (expr.type.isFloat || exprAt(expr.operands[0]).type.isFloat)) {
    FloatingResult result = computeFloating(expr, exprAt(expr.operands[0]).type, operands.front(), operands.back());
    return result.isDefined ? std::optional(result.value) : std::nullopt;
  }
  switch (expr.op) {
  case Op::Constant:
    return expr.constant;
  case Op::Not:
    return !operands[0];
  case Op::Negate:
    return WordArithmetic::binary(Op::Subtract, expr.type, 0, operands[0]);
  case Op::Complement:
    return Program::normalize(expr.type, ~operands[0]);
  case Op::Convert:
    if (exprAt(expr.operands[0]).type.isPointer() && !expr.type.isPointer() && objectOf(operands[0]) != 0)
      return std::nullopt;
    if (!exprAt(expr.operands[0]).type.isPointer() && expr.type.isPointer() && looksLikePointer(operands[0]))
      return std::nullopt;
    return Program::normalize(expr.type, operands[0]);
  case Op::And:
    return operands[0] && operands[1];
  case Op::Or:
    return operands[0] || operands[1];
  case Op::Conditional:
    return operands[0] ? operands[1] : operands[2];
  case Op::Address:
    return program.variables[expr.variable].function == None && !program.variables[expr.variable].isThreadLocal
               ? std::optional(pointerTo(expr.variable + 1))
               : std::nullopt;
  case Op::Offset:
    return foldOffset(expr, operands[0], operands[1]);
  case Op::CheckedIndex:
    return operands[0];
  default:
    break;
  }
  if (!isOperator)
    return std::nullopt;
  ScalarType type = exprAt(expr.operands[0]).type;
  if (expr.op >= Op::Less)
    return WordArithmetic::compare(expr.op, type, operands[0], operands[1]);
  if (((expr.op == Op::Divide || expr.op == Op::Remainder) && operands[1] == 0) ||
      (expr.op >= Op::ShiftLeft && static_cast<uint64_t>(operands[1]) >= type.width))
    return std::nullopt;
  return WordArithmetic::binary(expr.op, expr.type, operands[0], operands[1]);
}

/// Folds the addition of a constant index to a constant pointer. An address that points to no object, as in `offsetof`,
/// moves by bytes. A pointer into a global moves by cells (scalar slots), so its type must match the global's layout.
std::optional<int64_t> CElaborator::foldOffset(const Expr &offset, int64_t pointer, int64_t index) const {
  if (index < 0 || index > MaxObjectCells / std::abs(offset.constant))
    return std::nullopt;
  const Expr &base = exprAt(offset.operands[0]);
  int64_t cells = index * offset.constant;
  if (!looksLikePointer(pointer) || objectOf(pointer) > std::ssize(program.variables))
    return pointer + (cells < 0 ? -1 : 1) * program.byteOfCell(base.type.pointee, std::abs(cells));
  for (const Expr *cast = &base; cast->op == Op::Convert; cast = &exprAt(cast->operands[0]))
    if (TypeId from = exprAt(cast->operands[0]).type.pointee;
        from == None || !program.hasCompatibleLayout(from, base.type.pointee))
      return std::nullopt;
  // Give up if moving by cells and moving by bytes reach different places, as when the offset crosses padding or enters
  // the next member.
  TypeId layout = program.variables[objectOf(pointer) - 1].aggregateType;
  int64_t from = cellOf(pointer), to = from + cells;
  if (layout != None && std::min(from, to) >= 0 &&
      std::abs(program.byteOfCell(layout, to) - program.byteOfCell(layout, from)) !=
          program.byteOfCell(base.type.pointee, std::abs(cells)))
    return std::nullopt;
  return pointer + cells;
}

/// Like foldConstant(), but under `--int=math` it computes with unbounded integers, which do not wrap around.
std::optional<llvm::DynamicAPInt> CElaborator::foldUnboundedConstant(ExprId id) const {
  using Exact = llvm::DynamicAPInt;
  const Expr &expr = exprAt(id);
  if (!program.usesUnboundedIntegers || expr.op < Op::Not || expr.op > Op::Conditional || expr.type.isFloat ||
      exprAt(expr.operands[0]).type.isFloat) {
    std::optional<int64_t> word = foldConstant(id);
    return word ? std::optional(Exact(*word)) : std::nullopt;
  }
  llvm::SmallVector<Exact, 3> operands;
  for (ExprId operand : expr.operands) {
    std::optional<Exact> value = foldUnboundedConstant(operand);
    if (!value)
      return std::nullopt;
    operands.push_back(*value);
  }
  const Exact &first = operands.front(), &last = operands.back();
  switch (expr.op) {
  case Op::Not:
    return Exact(first == 0);
  case Op::Negate:
    return -first;
  case Op::Convert:
    return MathArithmetic::normalize(expr.type, first);
  case Op::And:
    return Exact(first != 0 && last != 0);
  case Op::Or:
    return Exact(first != 0 || last != 0);
  case Op::Conditional:
    return first != 0 ? operands[1] : last;
  default:
    break;
  }
  if (expr.op >= Op::Less)
    return Exact(compareValues(expr.op, first, last));
  if (MathArithmetic::fault(expr, first, last))
    return std::nullopt;
  return MathArithmetic::binary(expr.op, expr.type, first, last);
}

std::optional<int64_t> CElaborator::constantValue(const ast::CExpr *expr, llvm::StringRef what, TypeId type) {
  size_t errors = diagnostics.errorCount();
  NodeRollbackScope trial(program);
  ExprId id = type != None ? elaborateAsType(expr, valueType(type)) : rejectIfFloating(elaborateAsNumber(expr), expr);
  std::optional<llvm::DynamicAPInt> result =
      id == None || exprAt(id).type.isStruct ? std::nullopt : foldUnboundedConstant(id);
  if (!result && id != None && diagnostics.errorCount() == errors && !what.empty())
    error(expr, what + " must be constant");
  if (!result)
    return std::nullopt;
  if (*result >= INT64_MIN && *result <= INT64_MAX)
    return static_cast<int64_t>(*result);
  if (!what.empty())
    error(expr, what + " must fit into 64 bits with a sign, even with `--int=math`");
  return std::nullopt;
}

} // namespace tenon::seq
