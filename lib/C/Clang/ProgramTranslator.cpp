//===- ProgramTranslator.cpp - Translating LLVM modules to a Program ------===//

#include "ProgramTranslator.h"

#include "Externals.h"
#include "FunctionTranslator.h"
#include "SanitizerChecks.h"

#include "tenon/C/Machine/Gap.h"
#include "tenon/C/Machine/LongDouble.h"
#include "tenon/C/Read/ProgramEnds.h"

#include "llvm/IR/Constants.h"
#include "llvm/IR/Instructions.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

using ValueKind = bytecode::Value::Kind;

static bytecode::Value platformDependentValue(Gap::Kind why) {
  return {static_cast<int64_t>(why), ValueKind::PlatformDependent};
}

static bool redefinesModelledFunction(const Linkage &linkage) {
  // Redefinitions of the functions in SurroundingsLibrary.cpp do not count, since no modeled part of libstdc++ calls
  // them.
  static const LibraryExtension Surroundings(EnvironmentFunctionsSource, "");
  return any_of(linkage.modules(), [](const std::unique_ptr<Module> &module) {
    // Inline functions do not count, since they are only copies of the library's own definitions.
    return any_of(module->global_values(), [](const GlobalValue &value) {
      return !value.isDeclarationForLinker() && (value.hasExternalLinkage() || value.hasWeakAnyLinkage()) &&
             value.getValueType()->isFunctionTy() && !modelOfExternal(value.getName()).function.empty() &&
             !Surroundings.sourceOfFunction.contains(value.getName());
    });
  });
}

static bool isSourceOfInput(const GlobalValue *used) {
  return isa<llvm::Function>(used) && used->isDeclaration() &&
         (typeOfInputFunction(demangledName(used->getName())) ||
          readsStandardInput(modelOfExternal(used->getName()).function));
}

ProgramTranslator::ProgramTranslator(const Linkage &linkage, SourceMap &sources, const DiagnosticEngine &diagnostics,
                                     DiagnosticEngine &libraryDiagnostics)
    : linkage(linkage), layout(linkage.modules().front()->getDataLayout()), sources(sources), types(program, sources),
      library(program, clangOnlyLibrary(), libraryDiagnostics),
      replacesSystemFunction(redefinesModelledFunction(linkage)), reachableSymbols(linkage.reachableSymbols()) {
  program.isWarningAllowed = [&diagnostics](Warning kind, SMRange place) { return diagnostics.allows(kind, place); };
  for (const std::unique_ptr<Module> &module : linkage.modules())
    program.isSvCompTask |=
        any_of(*module, [](const llvm::Function &function) { return marksSvCompTask(function.getName()); });
  checksExitStatus = !program.isSvCompTask && none_of(reachableSymbols, isSourceOfInput);
}

int64_t ProgramTranslator::addUnsupportedFeature(const Twine &description) {
  code.unsupportedFeatures.push_back(description.str());
  return std::ssize(code.unsupportedFeatures);
}

//===-- Functions ---------------------------------------------------------===//

/// Returns a function's name with its class, but without namespaces and template arguments.
static std::string displayNameOf(const DISubprogram &function) {
  auto plain = [](StringRef name) { return name.starts_with("operator") ? name : name.split('<').first; };
  const auto *owner = dyn_cast_or_null<DICompositeType>(function.getScope());
  if (owner && owner->getName().empty() && function.getName().starts_with("operator()"))
    return "a lambda";
  return (owner ? plain(owner->getName()) + "::" : Twine()).concat(plain(function.getName())).str();
}

static bool isInStandardLibrary(const DIScope *scope) {
  while (scope && scope->getScope() && !isa<DIFile>(scope->getScope()))
    scope = scope->getScope();
  return isa_and_nonnull<DINamespace>(scope) && is_contained({"std", "__gnu_cxx"}, scope->getName());
}

size_t countMemoryOrderParameters(const llvm::Function &function) {
  std::string name = demangledName(function.getName(), /*withParameters=*/true);
  size_t count = 0;
  for (StringRef rest = StringRef(name).rtrim(')'); rest.consume_back("std::memory_order"); rest = rest.rtrim(", "))
    ++count;
  return count;
}

/// Returns true for the libstdc++ functions, such as `shared_ptr::use_count`, that expose a reference count without
/// guaranteeing synchronization.
static bool revealsUseCount(const DISubprogram &function) {
  return is_contained({"use_count", "unique", "expired", "lock", "__exchange_and_add", "__exchange_and_add_dispatch"},
                      function.getName());
}

FunctionId ProgramTranslator::functionFor(llvm::Function *function) {
  auto [entry, isNew] = idOfGlobal.try_emplace(function, program.functions.size());
  if (!isNew)
    return entry->second;
  globalsToTranslate.push_back(function);
  limitAtomicSpinToOneTry(*function);
  Function &made = program.functions.emplace_back();
  const DISubprogram *debug = function->getSubprogram();
  made.name = debug ? displayNameOf(*debug) : demangledName(function->getName());
  // Treat compiler-generated functions, such as implicit copy constructors, as system code with no statements to show.
  bool isMadeUp = debug && debug->isArtificial() && debug->getDeclaration();
  made.isFromSystemHeader = !debug || !sources.has(debug->getFile()) || isMadeUp;
  made.ignoresWeakOrders = made.isFromSystemHeader && isInStandardLibrary(debug);
  made.forwardsMemoryOrder =
      made.ignoresWeakOrders && (countMemoryOrderParameters(*function) > 0 || revealsUseCount(*debug));
  made.isConstructorOrDestructor = isConstructorOrDestructor(function->getName());
  made.typeHash = typeHashOf(*function);
  made.isAtomic = function->getName().starts_with("__VERIFIER_atomic_");
  made.range = debug ? sources.startOfLine(debug->getFile(), debug->getLine()) : SMRange();
  return entry->second;
}

/// Returns the ID for a function whose address is taken. A function without a definition gets a thunk, because library
/// models can only be called directly.
FunctionId ProgramTranslator::addressTakenFunctionFor(llvm::Function *function) {
  if (function->isDeclaration()) {
    auto isSame = [&](GlobalValue *other) { return other->isDeclaration() && other->getName() == function->getName(); };
    if (const auto *first = find_if(reachableSymbols, isSame);
        first != reachableSymbols.end() && isa<llvm::Function>(*first))
      function = cast<llvm::Function>(*first);
    llvm::Function *&thunk = thunks[function];
    if (!thunk) {
      thunk =
          llvm::Function::Create(function->getFunctionType(), GlobalValue::PrivateLinkage, "", function->getParent());
      BasicBlock *block = BasicBlock::Create(thunk->getContext(), "", thunk);
      CallInst *call =
          CallInst::Create(function, to_vector_of<llvm::Value *>(make_pointer_range(thunk->args())), "", block);
      ReturnInst::Create(thunk->getContext(), call->getType()->isVoidTy() ? nullptr : call, block);
      program.functions[functionFor(thunk)].name = demangledName(function->getName());
    }
    function = thunk;
  }
  addressTakenFunctions.insert(functionFor(function));
  return functionFor(function);
}

/// Looks for an `invoke` in the chain of callers of `function`, whose landing pad could run a destructor. The model of
/// `pthread_exit` does not unwind the stack, and would skip it.
bool ProgramTranslator::callersMayHaveCleanups(llvm::Function *function) const {
  SetVector<llvm::Function *> callers;
  callers.insert(function);
  for (size_t next = 0; next < callers.size(); ++next)
    for (auto *other : make_filter_range(reachableSymbols, IsaPred<llvm::Function>))
      for (BasicBlock &block : *cast<llvm::Function>(other))
        for (llvm::Instruction &instruction : block) {
          auto *call = dyn_cast<CallBase>(&instruction);
          llvm::Function *callee = call ? linkage.calleeOf(*call) : nullptr;
          if (callee ? callee != callers[next]
                     : !call || call->isInlineAsm() || call->getFunctionType() != callers[next]->getFunctionType())
            continue;
          if (isa<InvokeInst>(call))
            return true;
          callers.insert(cast<llvm::Function>(other));
        }
  return false;
}

//===-- Variables and constants -------------------------------------------===//

VarId ProgramTranslator::addVariable(StringRef name, const DIType *type, int64_t bytes, int64_t alignment) {
  TypeId shape = type ? types.layoutOf(type) : types.byteArrayType(bytes);
  auto id = static_cast<VarId>(program.variables.size());
  Variable &variable = program.variables.emplace_back();
  variable.name = name;
  variable.isGenerated = name.empty();
  variable.isAddressTaken = true;
  variable.type = program.types[shape].scalar;
  if (program.types[shape].kind != ObjectType::Kind::Scalar) {
    variable.isAggregate = true;
    variable.aggregateType = shape;
    variable.length = static_cast<uint64_t>(program.types[shape].sizeInCells);
  }
  storage[id] = {bytes, alignment};
  return id;
}

VarId ProgramTranslator::variableFor(GlobalVariable *global) {
  if (auto known = idOfGlobal.find(global); known != idOfGlobal.end())
    return known->second;
  const DIGlobalVariable *debug = debugInfoOf(*global);
  VarId id = addVariable(debug ? debug->getName() : "", debug ? debug->getType() : nullptr,
                         static_cast<int64_t>(layout.getTypeAllocSize(global->getValueType())),
                         static_cast<int64_t>(global->getPointerAlignment(global->getDataLayout()).value()));
  Variable &variable = program.variables[id];
  variable.isThreadLocal = global->isThreadLocal();
  variable.isLiteral = global->isConstant();
  variable.range = debug ? sources.startOfLine(debug->getFile(), debug->getLine()) : SMRange();
  globalsToTranslate.push_back(global);
  return idOfGlobal[global] = id;
}

bytecode::Value ProgramTranslator::addressOf(GlobalValue *named) {
  GlobalValue *global = linkage.resolve(named);
  if (auto *function = dyn_cast<llvm::Function>(global)) {
    if (!function->hasExternalWeakLinkage() || isModelled(function->getName()))
      return {addressTakenFunctionFor(function), ValueKind::Function};
    // An undefined weak thread-local initializer (`_ZTH…`) is null, since only a file of the program could define it.
    // Any other undefined weak function may come from a library, so its address is unknown.
    return function->getName().starts_with("_ZTH") ? bytecode::Value()
                                                   : platformDependentValue(Gap::Kind::UndefinedExternal);
  }
  auto *variable = dyn_cast<GlobalVariable>(global);
  VarId id = !variable                   ? None
             : variable->isDeclaration() ? library.linkVariable(variable->getName())
                                         : variableFor(variable);
  return id == None ? platformDependentValue(Gap::Kind::UndefinedExternal) : bytecode::Value::pointer(id + 1);
}

bytecode::Value ProgramTranslator::valueOf(Constant *constant) {
  if (isa<UndefValue>(constant))
    return {0, ValueKind::Uninitialized};
  if (constant->isNullValue())
    return {};
  if (auto *integer = dyn_cast<ConstantInt>(constant))
    return {integer->getBitWidth() == 1 ? 1 : integer->getSExtValue()};
  if (auto *real = dyn_cast<ConstantFP>(constant))
    return bytecode::valueOfFloatConstant(real->getValueAPF());
  if (auto *global = dyn_cast<GlobalValue>(constant))
    return addressOf(global);
  auto *computed = dyn_cast<ConstantExpr>(constant);
  if (computed && computed->isCast() && layout.getTypeSizeInBits(computed->getType()) == 64 &&
      layout.getTypeSizeInBits(computed->getOperand(0)->getType()) == 64)
    return valueOf(computed->getOperand(0));
  APInt offset(64, 0);
  if (auto *path = dyn_cast<GEPOperator>(constant); path && path->accumulateConstantOffset(layout, offset)) {
    bytecode::Value base = valueOf(computed->getOperand(0));
    if (base.kind == ValueKind::Number)
      return {(offset + base.bits).getSExtValue()};
    if (base.kind != ValueKind::Function)
      return base.kind == ValueKind::Pointer ? base.movedBy(offset.getSExtValue()) : base;
  }
  return platformDependentValue(Gap::Kind::AddressValueNeeded);
}

/// Appends the nonzero parts of an initializer. Undefined bytes stay 0, like all padding of a global variable.
void ProgramTranslator::addInitialValues(Constant *constant, int64_t offset,
                                         std::vector<bytecode::Bytecode::InitialValue> &values) {
  if (constant->isNullValue() || isa<UndefValue>(constant))
    return;
  llvm::Type *type = constant->getType();
  if (type->isAggregateType()) {
    for (unsigned i = 0; Constant *element = constant->getAggregateElement(i); ++i)
      addInitialValues(element, offset + offsetOfElement(type, i, layout), values);
    return;
  }
  std::optional<RegisterParts> parts = partsOf(type, *this);
  if (!parts)
    return values.push_back({offset, 1, platformDependentValue(Gap::Kind::NumberBytesNeeded)});
  for (auto [part, value] : zip(*parts, scalarsOf(constant)))
    values.push_back(
        {offset + part.offset, part.size(), toMemoryRepresentation(valueOf(value), part.type, /*isMath=*/false)});
}

//===-- The whole ---------------------------------------------------------===//

/// Adds the variables for the program's arguments, and returns `argv`.
VarId ProgramTranslator::addArgvVariables(ArrayRef<std::string> arguments) {
  std::vector<std::string> words{"a.out"};
  append_range(words, arguments);
  VarId table = addVariable("", nullptr, 8 * (std::ssize(words) + 1), 8);
  for (auto [i, word] : enumerate(words)) {
    VarId text = addVariable("argv[" + std::to_string(i) + "]", nullptr, std::ssize(word) + 1, 1);
    for (auto [position, letter] : enumerate(word))
      storage[text].initial.push_back({static_cast<int64_t>(position), 1, {static_cast<signed char>(letter)}});
    storage[table].initial.push_back({8 * static_cast<int64_t>(i), 8, bytecode::Value::pointer(text + 1)});
  }
  return table;
}

void ProgramTranslator::addUnwindHelper() {
  unwindHelperId = static_cast<FunctionId>(program.functions.size());
  program.functions.emplace_back().isFromSystemHeader = true;
  CodeWriter writer(*this, unwindHelperId);
  writer.emit({.code = bytecode::Code::Unwind});
  writer.finish();
}

/// Adds the entry function, which runs the constructors, `main` and `exit`.
void ProgramTranslator::addEntryFunction(ArrayRef<std::string> arguments) {
  auto *main = cast<llvm::Function>(linkage.resolve(linkage.definitionOf("main")));
  FunctionId own = functionFor(main);
  program.entry = static_cast<FunctionId>(program.functions.size());
  program.functions.push_back(Function(program.functions[own]));
  program.functions.back().isFromSystemHeader = true;
  program.takesArguments = any_of(main->args(), [](Argument &word) {
    auto *slot = word.hasOneUse() ? dyn_cast<StoreInst>(word.user_back()) : nullptr;
    return !slot || !slot->getPointerOperand()->hasOneUse();
  });

  CodeWriter writer(*this, program.entry);
  for (const std::unique_ptr<Module> &module : linkage.modules()) {
    if (!module->ifunc_empty())
      writer.emitUnsupported("the attribute `ifunc`");
    // Reject top-level assembly, except the line with which libstdc++ requests its own initialization.
    if (StringRef text = StringRef(module->getModuleInlineAsm()).trim();
        !text.empty() && text != ".globl _ZSt21ios_base_library_initv")
      writer.emitUnsupported("the assembler outside of functions");
    for (const GlobalVariable &global : module->globals()) {
      if (global.hasImplicitSection())
        writer.emitUnsupported("`#pragma clang section`");
      for (StringRef section : {".preinit_array", ".init_array", ".fini_array", ".ctors", ".dtors"})
        if (global.getSection().starts_with(section))
          writer.emitUnsupported("the section `" + section + "`");
    }
  }
  for (llvm::Function *destructor : linkage.destructors())
    writer.callLibrary("atexit", {{writer.emitValue(addressOf(destructor)), types.genericPointerType()}});
  auto call = [&](llvm::Function *callee) {
    bytecode::Value table = bytecode::Value::pointer(addArgvVariables(arguments) + 1);
    bytecode::Value environment = bytecode::Value::pointer(library.linkVariable("__settings") + 1);
    int64_t count = std::ssize(arguments) + 1;
    bytecode::Instruction made{.code = bytecode::Code::Call, .isResultUnused = true, .constant = functionFor(callee)};
    for (size_t i = 0; i < callee->arg_size() + callee->isVarArg(); ++i)
      made.operands.push_back(writer.emitValue(i == 0 ? bytecode::Value{count} : i == 1 ? table : environment));
    return writer.emitWithResult(std::move(made));
  };
  for_each(linkage.constructors(), call);
  Register status = call(main);
  // If the program also calls `main` itself, check the exit status here. Otherwise each `return` in `main` checks it.
  writer.range = program.functions[own].range;
  if (checksExitStatus && !main->use_empty() && main->getReturnType()->isIntegerTy(32) &&
      !program.isWarningAllowed(Warning::ExitStatus, writer.range))
    writer.callLibrary(CheckStatusFunction, {{status, ScalarType::integer()}});
  writer.range = {};
  writer.callLibrary("__end_program", {});
  writer.emit({.code = bytecode::Code::Unsupported});
  writer.finish();
  code.start = code.routines[program.entry].entry;
}

void ProgramTranslator::translatePending() {
  // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
  for (size_t next = 0; next < globalsToTranslate.size(); ++next) {
    if (auto *function = dyn_cast<llvm::Function>(globalsToTranslate[next])) {
      FunctionTranslator(*this, *function).run();
    } else {
      auto *variable = cast<GlobalVariable>(globalsToTranslate[next]);
      addInitialValues(variable->getInitializer(), 0, storage[idOfGlobal.lookup(variable)].initial);
    }
  }
}

std::unique_ptr<Program> ProgramTranslator::run(ArrayRef<std::string> arguments) {
  program.startsThreads = program.hasPointerCasts = true;
  program.readsErrno =
      any_of(reachableSymbols, [](GlobalValue *used) { return used->getName() == "__errno_location"; });
  addUnwindHelper();
  addEntryFunction(arguments);
  translatePending();
  library.finish();
  append_range(program.addressTakenFunctions, addressTakenFunctions);
  code = compile(program, bytecode::CompilationPurpose::Search, std::move(code));
  for (auto &[variable, own] : storage)
    code.storage[variable] = std::move(own);
  // Mark `__guessed_truth` as non-library code. If library code branches on an abstracted number, the search makes that
  // number concrete, whereas other code first takes both branches. The library tests numbers through this function
  // where concrete values would cost too much.
  for (Function &function : program.functions)
    if (function.isLibrary && function.name == "__guessed_truth") {
      function.isLibrary = false;
      function.isFromSystemHeader = true;
    }

  auto uses = [&](ThreadPrimitive primitive, bool onlyOwn) {
    return any_of(code.instructions, [&](const bytecode::Instruction &now) {
      return now.code == bytecode::Code::Thread && now.constant == static_cast<int64_t>(primitive) &&
             (!onlyOwn || program.functions[now.function].isUserCode());
    });
  };
  program.startsThreads = uses(ThreadPrimitive::Start, /*onlyOwn=*/false);
  program.hasThreads = program.startsThreads || uses(ThreadPrimitive::Await, /*onlyOwn=*/false) ||
                       uses(ThreadPrimitive::BeginAtomic, /*onlyOwn=*/true);
  program.clangBytecode = std::make_shared<const bytecode::Bytecode>(std::move(code));
  return std::move(result);
}

} // namespace tenon::seq::bitcode
