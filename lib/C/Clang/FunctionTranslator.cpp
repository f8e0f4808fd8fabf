//===- FunctionTranslator.cpp - Translating values and control flow -------===//

#include "FunctionTranslator.h"

#include "Externals.h"

#include "tenon/C/Machine/LongDouble.h"

#include "llvm/IR/Constants.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq::bitcode {

FunctionTranslator::FunctionTranslator(ProgramTranslator &translator, llvm::Function &source)
    : translator(translator), source(source), id(translator.functionFor(&source)),
      isUserCode(program.functions[id].isUserCode()),
      returnEndsProgram(source.getName() == "main" && source.use_empty()), writer(translator, id) {}

//===-- Values ------------------------------------------------------------===//

/// Splits a type into register-sized scalars. The result is empty if registers cannot hold the type, and an instruction
/// with such a value ends the run as unsupported.
RegisterParts FunctionTranslator::partsOf(llvm::Type *type) const {
  return bitcode::partsOf(type, translator).value_or(RegisterParts());
}

/// Emits a constant. A `long double` that does not fit into an instruction is loaded from a new variable.
Register FunctionTranslator::emitConstant(Constant *scalar) {
  if (bytecode::Value value = translator.valueOf(scalar); !bytecode::needsLongDoublePrecision(value))
    return writer.emitValue(value);
  auto *holder = new GlobalVariable(*source.getParent(), scalar->getType(), /*isConstant=*/true,
                                    GlobalValue::PrivateLinkage, scalar);
  holder->setAlignment(translator.layout.getABITypeAlign(scalar->getType()));
  return writer.load(writer.emitValue(translator.valueOf(holder)), partsOf(scalar->getType()).front());
}

FunctionTranslator::Registers FunctionTranslator::registersOf(llvm::Value *value) {
  Registers parts;
  if (auto *constant = dyn_cast<Constant>(value)) {
    for (Constant *scalar : scalarsOf(constant))
      parts.push_back(emitConstant(scalar));
    return parts;
  }
  auto [entry, isNew] = registersOfValue.try_emplace(value);
  for (size_t count = isNew ? partsOf(value->getType()).size() : 0; count > 0; --count)
    entry->second.push_back(writer.newRegister());
  return entry->second;
}

/// Returns the register of a value that fits into a single one. For a bit field, also emits the check that it is
/// initialized.
Register FunctionTranslator::registerOf(llvm::Value *value) {
  Register in = registersOf(value).front();
  if (!partlyInitializedValues.contains(value))
    return in;
  return writer.emitWithResult(
      {.code = Code::ReadVariable, .operands = {in}, .constant = addTemporary(1), .type = typeOf(value)});
}

/// Binds a value to these registers. If an earlier block already gave it registers, emits moves into those instead.
void FunctionTranslator::bindValueToRegisters(llvm::Value *value, ArrayRef<Register> parts) {
  if (auto [entry, isNew] = registersOfValue.try_emplace(value, parts); !isNew)
    for (auto [to, from] : zip(entry->second, parts))
      writer.move(to, from);
}

/// Returns a pointer to the thread-local slots for results that need more than one register.
Register FunctionTranslator::emitResultSlotsAddress() {
  return writer.emitValue(bytecode::Value::pointer(translator.library.linkVariable("__results") + 1));
}

/// Uses the source location of `instruction` for the bytecode that is emitted next.
void FunctionTranslator::setSourceLocation(const llvm::Instruction &instruction) {
  SourceMap::PhraseLocation spot =
      isUserCode ? translator.sources.phraseLocationOf(instruction.getDebugLoc()) : SourceMap::PhraseLocation();
  // For a call such as `a.f()`, use the range of the whole statement or condition, since Clang's location points after
  // the dot.
  bool isMemberCall = isa<CallBase>(instruction) && spot.fromColumnToEnd.Start != spot.phrase.Start &&
                      StringRef(".>").contains(spot.fromColumnToEnd.Start.getPointer()[-1]);
  writer.range = isMemberCall ? spot.phrase : spot.fromColumnToEnd;
  writer.statement = None;
  if (!spot.phrase.isValid())
    return;
  auto [entry, isNew] = statementBySourceStart.try_emplace(spot.phrase.Start.getPointer(), program.stmts.size());
  writer.statement = entry->second;
  if (!isNew)
    return;
  Stmt &made = program.stmts.emplace_back();
  made.kind = StmtKind::Evaluate;
  made.range = spot.phrase;
  program.stmts[program.functions[id].body].items.push_back(entry->second);
}

//===-- Control -----------------------------------------------------------===//

/// Returns true for a scalar poison value, which Clang produces for a constant division by 0 and the like. Aggregates
/// are excluded, since Clang also builds structs and vectors from poison.
static bool isUndefinedConstant(const llvm::Value *value) {
  return isa<PoisonValue>(value) && value->getType()->isSingleValueType() && !value->getType()->isVectorTy();
}

/// Returns an instruction's debug scope, or null. A branch gives null, since it may carry the enclosing scope although
/// it jumps into an inner one.
static const DIScope *scopeOf(const llvm::Instruction &instruction) {
  const DebugLoc &place = instruction.getDebugLoc();
  return !isa<DbgInfoIntrinsic, BranchInst>(instruction) && place && place.getLine() ? place->getScope() : nullptr;
}

/// Returns the first debug scope among the instructions that execute from the start of `block`. Returns null if a
/// conditional branch comes first.
static const DIScope *firstScopeFrom(const BasicBlock *block) {
  for (SmallPtrSet<const BasicBlock *, 4> seen; block && seen.insert(block).second; block = block->getSingleSuccessor())
    for (const llvm::Instruction &instruction : *block)
      if (const DIScope *scope = scopeOf(instruction))
        return scope;
  return nullptr;
}

/// Emits the jump between two blocks, with the moves for `phi` nodes. `isLast` is true for the last jump of `from`.
void FunctionTranslator::emitJumpBetweenBlocks(BasicBlock *from, BasicBlock *to, bool isLast) {
  SmallVector<std::pair<Register, Register>> moves;
  for (PHINode &phi : to->phis())
    if (Registers targets = registersOf(&phi); !targets.empty())
      for (auto [target, given] : zip(targets, registersOf(phi.getIncomingValueForBlock(from))))
        moves.emplace_back(target, given);
  // Copy through temporaries, since the source of one move may be the target of another.
  if (moves.size() > 1)
    for (Register &given : make_second_range(moves))
      given = writer.emitWithResult({.operands = {given}});
  for (auto [target, given] : moves)
    writer.move(target, given);
  if (any_of(to->phis(), [&](PHINode &phi) { return isUndefinedConstant(phi.getIncomingValueForBlock(from)); }))
    writer.callLibrary("__bad_constant", {});
  if (const DIScope *next = firstScopeFrom(to))
    leaveScopes(scope, next);

  Label label = labels.lookup(to);
  if (!writer.isPlaced(label)) {
    // Omit a jump to the next block, unless the current block would become empty. Two nested loops could then have the
    // same head address.
    if (!isLast || to != from->getNextNode() || writer.nextAddress() == startOfBlock)
      writer.emit({.code = Code::Jump, .target = label});
    return;
  }
  // Give the back jump the location of the loop head, by which reports name the loop.
  SaveAndRestore range(writer.range);
  SaveAndRestore statement(writer.statement);
  auto head = find_if(*to, [](const llvm::Instruction &first) { return bool(first.getDebugLoc()); });
  setSourceLocation(head == to->end() ? to->front() : *head);
  if (writer.statement == None)
    writer.statement = program.functions[id].body;
  writer.emit({.code = Code::BackJump, .target = label});
}

/// Guesses from a block's name whether it is the true or the false successor of an `if` or a loop condition.
static std::optional<bool> guessBranchOutcomeOf(const BasicBlock *block) {
  StringRef name = block->getName().rtrim("0123456789");
  if (name.ends_with(".body") || name == "if.then")
    return true;
  if (is_contained({"if.else", "if.end", "while.end", "while.exit", "for.end", "for.cond.cleanup", "do.end"}, name))
    return false;
  return std::nullopt;
}

void FunctionTranslator::translateBranch(BranchInst &branch) {
  BasicBlock *first = branch.getSuccessor(0);
  if (branch.isUnconditional())
    return emitJumpBetweenBlocks(branch.getParent(), first, /*isLast=*/true);
  BasicBlock *second = branch.getSuccessor(1);
  Register condition = registerOf(branch.getCondition());
  // Give the branch the source location of its condition. A trace shows the outcome only if this branch decides the
  // whole condition of an `if` or a loop that no macro generated.
  if (auto *test = dyn_cast<llvm::Instruction>(branch.getCondition()); test && test->getDebugLoc())
    setSourceLocation(*test);
  bool decides = writer.statement != None && guessBranchOutcomeOf(first) && guessBranchOutcomeOf(second) &&
                 guessBranchOutcomeOf(first) != guessBranchOutcomeOf(second) &&
                 translator.sources.isCondition(program.stmt(writer.statement).range);
  if (decides && guessBranchOutcomeOf(second) == true) {
    condition = writer.emitOperator(Op::Not, ScalarType::boolean(), condition);
    std::swap(first, second);
  }
  bool isDirect =
      second->phis().empty() && !writer.isPlaced(labels.lookup(second)) &&
      none_of(make_second_range(locals), [&](const Local &local) { return isNestedIn(scope, local.lifetimeScope); });
  Label otherwise = isDirect ? labels.lookup(second) : writer.newLabel();
  writer.emit({.code = Code::Branch,
               .target = otherwise,
               .operands = {condition},
               .statement = decides ? writer.statement : None});
  emitJumpBetweenBlocks(branch.getParent(), first, isDirect);
  if (isDirect)
    return;
  writer.placeLabel(otherwise);
  emitJumpBetweenBlocks(branch.getParent(), second, /*isLast=*/true);
}

void FunctionTranslator::translateSwitch(SwitchInst &choice) {
  if (partsOf(choice.getCondition()->getType()).size() != 1)
    return writer.emitUnsupported("the `switch` on 128 bits");
  Operand value = operandOf(choice.getCondition());
  for (const auto &option : choice.cases()) {
    Label next = writer.newLabel();
    writer.jumpUnless(
        writer.emitOperator(Op::Equal, value.type, {value.valueRegister, registerOf(option.getCaseValue())}), next);
    emitJumpBetweenBlocks(choice.getParent(), option.getCaseSuccessor(), /*isLast=*/false);
    writer.placeLabel(next);
  }
  emitJumpBetweenBlocks(choice.getParent(), choice.getDefaultDest(), /*isLast=*/true);
}

void FunctionTranslator::translateSelect(SelectInst &choice) {
  Register condition = registerOf(choice.getCondition());
  for (bool side : {true, false}) {
    if (!isUndefinedConstant(side ? choice.getTrueValue() : choice.getFalseValue()))
      continue;
    Label other = writer.newLabel();
    writer.jumpUnless(side ? condition : writer.emitOperator(Op::Not, ScalarType::boolean(), condition), other);
    writer.callLibrary("__bad_constant", {});
    writer.placeLabel(other);
  }
  Registers results;
  for (auto [a, b] : zip(registersOf(choice.getTrueValue()), registersOf(choice.getFalseValue())))
    results.push_back(writer.emitSelect(condition, a, b));
  bindValueToRegisters(&choice, results);
}

void FunctionTranslator::translateReturn(ReturnInst &exit) {
  Registers results = exit.getReturnValue() ? registersOf(exit.getReturnValue()) : Registers();
  // Check the exit status that `main` returns. If `main` has several `return` statements, the status comes from the
  // return slot, and each store to that slot has already been checked.
  auto *stored = dyn_cast_or_null<LoadInst>(exit.getReturnValue());
  if (returnEndsProgram && results.size() == 1 && !(stored && isReturnSlot(stored->getPointerOperand())))
    emitExitStatusCheck(exit.getReturnValue());
  invalidateDestroyedObject();
  releaseLocals();
  if (results.size() > 1)
    for (auto [i, part, result] : enumerate(partsOf(source.getReturnType()), results))
      writer.store(emitResultSlotsAddress(), {part.type, 16 * static_cast<int64_t>(i)}, result);
  if (program.functions[id].isAtomic)
    writer.emitThreadPrimitive(ThreadPrimitive::EndAtomic);
  if (isDebugModeBookkeeping(source))
    writer.emitThreadPrimitive(ThreadPrimitive::EndUnobserved);
  writer.emit(
      {.code = Code::Return,
       .operands = {results.size() == 1 ? results[0] : writer.emitWithResult({.code = Code::MakeUninitialized})}});
}

void FunctionTranslator::translate(llvm::Instruction &instruction) {
  auto isHeld = [&](const llvm::Value *value) {
    return value->getType()->isLabelTy() || value->getType()->isMetadataTy() ||
           bitcode::partsOf(value->getType(), translator);
  };
  if (!isHeld(&instruction) || !all_of(instruction.operand_values(), isHeld))
    return writer.emitUnsupported("the type of a value");
  if (!isa<PHINode, SelectInst>(instruction) && any_of(instruction.operand_values(), isUndefinedConstant))
    writer.callLibrary("__bad_constant", {});
  switch (instruction.getOpcode()) {
  case llvm::Instruction::PHI:
    return;
  case llvm::Instruction::Fence:
    // For a fence between threads that is weaker than `seq_cst`, emit an empty atomic section, which tells the search
    // that the program uses weak memory.
    if (auto &fence = cast<FenceInst>(instruction);
        fence.getOrdering() != AtomicOrdering::SequentiallyConsistent && fence.getSyncScopeID() == SyncScope::System) {
      beginAtomic(fence.getOrdering());
      writer.emitThreadPrimitive(ThreadPrimitive::EndAtomic);
    }
    return;
  case llvm::Instruction::Br:
    return translateBranch(cast<BranchInst>(instruction));
  case llvm::Instruction::Switch:
    return translateSwitch(cast<SwitchInst>(instruction));
  case llvm::Instruction::Ret:
    return translateReturn(cast<ReturnInst>(instruction));
  case llvm::Instruction::Unreachable:
    writer.callLibrary("__llvm_unreachable", {});
    return writer.emit({.code = Code::Unsupported});
  case llvm::Instruction::Call:
    return translateCall(cast<CallBase>(instruction));
  case llvm::Instruction::Invoke:
    translateCall(cast<CallBase>(instruction));
    return emitJumpBetweenBlocks(instruction.getParent(), cast<InvokeInst>(instruction).getNormalDest(),
                                 /*isLast=*/true);
  case llvm::Instruction::LandingPad:
    return translateLandingPad(cast<LandingPadInst>(instruction));
  case llvm::Instruction::Resume:
    return translateResume(cast<ResumeInst>(instruction));
  case llvm::Instruction::Alloca:
    return translateAlloca(cast<AllocaInst>(instruction));
  case llvm::Instruction::Load:
    return translateLoad(cast<LoadInst>(instruction));
  case llvm::Instruction::Store:
    return translateStore(cast<StoreInst>(instruction));
  case llvm::Instruction::AtomicCmpXchg:
    return compareAndExchange(cast<AtomicCmpXchgInst>(instruction));
  case llvm::Instruction::AtomicRMW:
    return translateAtomicRmw(cast<AtomicRMWInst>(instruction));
  case llvm::Instruction::ExtractValue:
    return translateExtractOrInsert(instruction, cast<ExtractValueInst>(instruction).getIndices());
  case llvm::Instruction::InsertValue:
    return translateExtractOrInsert(instruction, cast<InsertValueInst>(instruction).getIndices());
  default:
    break;
  }
  auto isVector = [](const llvm::Value *value) { return value->getType()->isVectorTy(); };
  if (auto *conversion = dyn_cast<BitCastInst>(&instruction))
    return translateBitcast(*conversion);
  if (isVector(&instruction) || any_of(instruction.operand_values(), isVector))
    return writer.emitUnsupported("the operation on a vector");
  if (auto *path = dyn_cast<GetElementPtrInst>(&instruction))
    return translateGep(*path);
  if (auto *choice = dyn_cast<SelectInst>(&instruction))
    return translateSelect(*choice);
  auto isWide = [](const llvm::Value *value) { return value->getType()->isIntegerTy(128); };
  if (isWide(&instruction) || any_of(instruction.operand_values(), isWide))
    return translate128BitOperation(instruction);
  if (auto *operation = dyn_cast<BinaryOperator>(&instruction))
    return translateBinaryOperator(*operation);
  if (auto *comparison = dyn_cast<CmpInst>(&instruction))
    return translateComparison(*comparison);
  if (auto *conversion = dyn_cast<CastInst>(&instruction))
    return translateCast(*conversion);
  if (instruction.getOpcode() == llvm::Instruction::FNeg)
    return bindValueToRegisters(
        &instruction, writer.emitOperator(Op::Negate, typeOf(&instruction), registerOf(instruction.getOperand(0))));
  writer.emitUnsupported(Twine("the instruction `") + instruction.getOpcodeName() + "`");
}

//===-- The whole ---------------------------------------------------------===//

/// Declares the parameters, which occupy the first registers. They are unnamed, so a trace shows an argument only when
/// it is stored into the parameter's local variable.
void FunctionTranslator::addParameters() {
  auto add = [&](ScalarType type) {
    VarId parameter = addTemporary(type.bytes());
    program.variables[parameter].type = type;
    program.functions[id].parameters.push_back(parameter);
  };
  for (Argument &argument : source.args()) {
    registersOf(&argument);
    for (RegisterPart part : partsOf(argument.getType()))
      add(part.type);
  }
  if (source.isVarArg()) {
    variadicArgumentsPointer = writer.newRegister();
    add(translator.types.genericPointerType());
  }
  if (RegisterParts result = partsOf(source.getReturnType()); result.size() == 1)
    program.functions[id].resultType = result.front().type;
}

/// Emits the assertion that SV-COMP's rules attach to a function such as `reach_error`, regardless of its body.
void FunctionTranslator::addSvCompAssertion() {
  bool isError = is_contained({"reach_error", "__VERIFIER_error", "__assert_fail"}, source.getName());
  if (isError || (source.getName() == "__VERIFIER_assert" && source.arg_size() == 1))
    writer.emit({.code = Code::Assert, .operands = {isError ? writer.emitConstant(0) : registerOf(source.getArg(0))}});
}

void FunctionTranslator::run() {
  program.functions[id].body = static_cast<StmtId>(program.stmts.size());
  program.stmts.emplace_back().range = program.functions[id].range;
  translator.code.addressOfStatement.resize(program.stmts.size(), None);
  translator.code.addressOfStatement.back() = writer.nextAddress();
  addParameters();
  if (program.functions[id].isAtomic)
    writer.emitThreadPrimitive(ThreadPrimitive::BeginAtomic);
  if (isDebugModeBookkeeping(source))
    writer.emitThreadPrimitive(ThreadPrimitive::BeginUnobserved);
  addSvCompAssertion();
  addLocals();

  for (BasicBlock &block : source)
    labels[&block] = writer.newLabel();
  for (BasicBlock &block : source) {
    writer.placeLabel(labels.lookup(&block));
    startOfBlock = writer.nextAddress();
    scope = nullptr;
    for (llvm::Instruction &instruction : block) {
      if (isa<DbgInfoIntrinsic>(instruction))
        continue;
      if (const DIScope *next = scopeOf(instruction))
        leaveScopes(std::exchange(scope, next), next);
      setSourceLocation(instruction);
      StmtId statement = writer.statement;
      bytecode::Address first = writer.nextAddress();
      translate(instruction);
      // Record each statement's first instruction for coverage. Skip jumps, which may belong to the next statement.
      translator.code.addressOfStatement.resize(program.stmts.size(), None);
      if (statement != None && writer.nextAddress() > first &&
          !isa<BranchInst, UnreachableInst, LandingPadInst>(instruction) &&
          *program.stmt(statement).range.Start.getPointer() != '}')
        translator.code.addressOfStatement[statement] = std::min(translator.code.addressOfStatement[statement], first);
    }
  }
  writer.finish();
}

} // namespace tenon::seq::bitcode
