//===- Compiler.cpp - Compiling a Program to bytecode ---------------------===//

#include "tenon/C/Machine/Bytecode.h"

#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/Literals.h"
#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon::seq::bytecode {

/// Returns the function that an encoded pointer constant points to, or None.
static FunctionId pointedFunction(const Program &program, int64_t bits) {
  auto position = static_cast<uint64_t>(-1 - objectOf(bits));
  return cellOf(bits) == 0 && position < program.addressTakenFunctions.size() ? program.addressTakenFunctions[position]
                                                                              : None;
}

static int64_t byteOffsetOfScalar(const Program &program, const Variable &variable, int64_t cell) {
  return variable.isAggregate ? program.byteOfCell(variable.aggregateType, cell) : cell * variable.type.bytes();
}

namespace {

class FunctionCompiler {
public:
  FunctionCompiler(const Program &program, CompilationPurpose purpose, const Substitution &mutants, FunctionId id,
                   Bytecode &out)
      : program(program), purpose(purpose), mutants(mutants), function(id), out(out) {}

  void run(ArrayRef<VarId> locals) {
    const Function &source = program.functions[function];
    for (VarId variable : concat<const VarId>(source.parameters, locals))
      nextRegister += registerOfVariable.try_emplace(variable, nextRegister).second;
    Address first = nextAddress();
    if (function == program.entry) {
      out.start = first;
      compileStatement(program.startupStatement);
    }
    out.routines[function].entry = nextAddress();
    if (source.isAtomic)
      emitThreadPrimitive(ThreadPrimitive::BeginAtomic);
    out.addressOfStatement[source.body] = nextAddress();
    if (const Stmt &body = program.stmt(source.body); body.kind == StmtKind::Block) {
      compileBlock(body, /*returns=*/true);
    } else {
      compileStatement(source.body);
      compileReturn(None, None);
    }
    for (Instruction &made : drop_begin(out.instructions, first))
      if (made.target != None)
        made.target = labels[made.target].address;
    out.routines[function].registerCount = registerCount;
  }

private:
  using LabelId = uint32_t;
  struct Label {
    size_t liveObjectCount; ///< The number of local objects that are live at the label.
    Address address = None;
  };

  Address nextAddress() const { return static_cast<Address>(out.instructions.size()); }
  LabelId newLabel() {
    labels.push_back({liveLocalObjects.size()});
    return static_cast<LabelId>(labels.size() - 1);
  }
  void placeLabel(LabelId label) { labels[label] = {liveLocalObjects.size(), nextAddress()}; }
  Register newRegister() {
    registerCount = std::max(registerCount, nextRegister + 1);
    return nextRegister++;
  }

  Register emit(Instruction instruction) {
    instruction.function = function;
    instruction.expr = currentExpr;
    instruction.enclosingStatement = currentStatement;
    if (instruction.statement != None) {
      const Stmt &source = program.stmt(instruction.statement);
      instruction.range = instruction.code == Code::Branch ? program.expr(source.expr).source.range : source.range;
    } else if (currentExpr != None) {
      instruction.range = program.expr(currentExpr).source.range;
    }
    return out.instructions.emplace_back(std::move(instruction)).destination;
  }
  Register emitWithResult(Instruction instruction) {
    instruction.destination = newRegister();
    return emit(std::move(instruction));
  }
  Register emitConstant(int64_t number) { return emitWithResult({.code = Code::Constant, .constant = number}); }
  void emitThreadPrimitive(ThreadPrimitive which) {
    emitWithResult({.code = Code::Thread, .constant = static_cast<int64_t>(which)});
  }

  bool isLocal(VarId id) const { return id != None && program.variables[id].function != None; }
  bool isInRegister(VarId id) const { return isLocal(id) && !program.variables[id].isObject(); }
  /// Returns the expression `site`, or its replacement if a mutation has changed it.
  const Expr &exprOrMutant(ExprId site) const {
    auto mutant = mutants.find(site);
    return program.expr(mutant == mutants.end() ? site : mutant->second);
  }
  /// Returns the type in which the interpreter computes values of `type`. With mathematical integers, every integer
  /// type becomes a 64-bit one, whose results grow into big integers instead of overflowing.
  ScalarType computationTypeOf(ScalarType type) const {
    return program.usesUnboundedIntegers && type.width > 1 && !type.isPointer() ? ScalarType::int64() : type;
  }

  //===-- Memory ----------------------------------------------------------===//

  Register emitVariableAddress(VarId id) {
    if (isLocal(id))
      return registerOfVariable.at(id);
    return emitWithResult(
        {.code = program.variables[id].isThreadLocal ? Code::ThreadLocalAddress : Code::GlobalAddress, .constant = id});
  }

  void emitAlignmentCheck(Register pointer, int64_t alignment) {
    if (program.hasPointerCasts && alignment > 1 && !program.functions[function].isLibrary)
      emit({.code = Code::CheckPointer, .operands = {pointer}, .size = alignment});
  }

  /// Emits the address that a node reads or writes. `addressOperands` holds the node's index or pointer operand, if it
  /// has one.
  Register emitAccessAddress(const Expr &node, ArrayRef<ExprId> addressOperands) {
    if (node.op == Op::Load || node.op == Op::Store) {
      Register pointer = compileExpr(addressOperands.front());
      emitAlignmentCheck(pointer, node.type.bytes());
      return pointer;
    }
    Register whole = emitVariableAddress(node.variable);
    if (addressOperands.empty())
      return whole;
    return emitWithResult({.code = Code::Offset,
                           .operands = {whole, compileExpr(addressOperands.front())},
                           .constant = node.type.bytes(),
                           .operandType = computationTypeOf(exprOrMutant(addressOperands.front()).type)});
  }

  /// Emits the division that converts a number of scalars (cells) into a number of values of the type `element`, such
  /// as structs.
  Register scalarCountToElements(Register cells, const ObjectType &element) {
    if (element.sizeInCells == 1)
      return cells;
    return emitWithResult({.code = Code::Compute,
                           .op = Op::Divide,
                           .operands = {cells, emitConstant(element.sizeInCells)},
                           .type = ScalarType::int64(),
                           .operandType = ScalarType::int64()});
  }

  Register compilePointerOffset(const Expr &node) {
    Register pointer = compileExpr(node.operands[0]);
    const ObjectType &pointee = program.types[node.type.pointee];
    if (node.isMemberAccess) {
      TypeId whole = exprOrMutant(node.operands[0]).type.pointee;
      emitAlignmentCheck(pointer, program.types[whole].alignment);
      int64_t byte = program.byteOfCell(whole, exprOrMutant(node.operands[1]).constant);
      return emitWithResult({.code = Code::Member,
                             .mustStayInObject = true,
                             .isFlexibleArray = program.isFlexibleArray(node),
                             .operands = {pointer},
                             .constant = byte,
                             .size = pointee.kind == ObjectType::Kind::Array ? pointee.sizeInBytes : 0});
    }
    // If the pointee is a variable-length array, the index has already been multiplied by that array's number of
    // scalars.
    const ObjectType &step =
        pointee.sizeInCells ? pointee : program.types[program.innermostElementType(node.type.pointee)];
    Register index = compileExpr(node.operands[1]);
    return emitWithResult({.code = Code::Offset,
                           .mustStayInObject = true,
                           .usesPlusOrMinus = !node.isImplicit,
                           .operands = {pointer, pointee.sizeInCells ? index : scalarCountToElements(index, step)},
                           .constant = node.constant < 0 ? -step.sizeInBytes : step.sizeInBytes,
                           .operandType = computationTypeOf(exprOrMutant(node.operands[1]).type)});
  }

  Instruction makeAccessInstruction(Code code, const Expr &node) const {
    return {.code = code, .size = std::min(node.type.bytes(), MaxValueBytes), .type = node.type};
  }

  Register compileRead(const Expr &node) {
    bool isCopied = &node == copyOnlyRead;
    if (isInRegister(node.variable))
      return emitWithResult({.code = Code::ReadVariable,
                             .isOnlyCopied = isCopied,
                             .operands = {registerOfVariable.at(node.variable)},
                             .constant = node.variable,
                             .type = node.type});
    Instruction load = makeAccessInstruction(Code::Load, node);
    load.isOnlyCopied = isCopied;
    load.operands = {emitAccessAddress(node, node.operands)};
    if (node.isAtomic)
      emitThreadPrimitive(ThreadPrimitive::BeginAtomic);
    Register result = emitWithResult(std::move(load));
    if (node.isAtomic)
      emitThreadPrimitive(ThreadPrimitive::EndAtomic);
    return result;
  }

  ExprId withoutConversions(ExprId id) const {
    const Expr &node = program.expr(id);
    bool converts = node.op == Op::Convert || (node.op == Op::NotEqual && node.isImplicit);
    return converts ? withoutConversions(node.operands[0]) : id;
  }

  /// If an assignment only copies one byte, as in `*to = *from` on `char`, returns its right side, and otherwise null.
  /// That byte may be uninitialized, since C allows copying any object bytewise, including its padding.
  const Expr *sourceOfByteCopy(const Expr &assignment) const {
    const Expr &source = program.expr(withoutConversions(assignment.operands[0]));
    bool isCopy = program.hasPointerCasts && assignment.type.width == 8 && source.type.width == 8 &&
                  (source.op != Op::Variable || variablesWithCopiedByte.contains(source.variable)) &&
                  &exprOrMutant(assignment.operands[0]) == &source && currentStatement != None &&
                  program.stmt(currentStatement).kind == StmtKind::Evaluate &&
                  program.stmt(currentStatement).expr == currentExpr;
    return isCopy ? &source : nullptr;
  }

  /// Compiles an assignment. A compound one such as `*p += y` evaluates `p` once, then `y`, and only then reads `*p`.
  Register compileAssignment(const Expr &node) {
    SaveAndRestore outer(evaluatedOperands);
    SaveAndRestore copying(copyOnlyRead, sourceOfByteCopy(node));
    if (copyOnlyRead && node.variable != None)
      variablesWithCopiedByte.insert(node.variable);
    auto evaluateOnce = [&](ExprId id) { return evaluatedOperands.emplace_back(id, compileExpr(id)).second; };
    ArrayRef<ExprId> addressOperands = ArrayRef(node.operands).drop_front();
    for (ExprId id : addressOperands)
      evaluateOnce(id);
    ExprId operation = withoutConversions(node.operands[0]);
    if (exprOrMutant(operation).isInCompoundAssignment)
      evaluateOnce(exprOrMutant(operation).operands[1]);
    else if (node.isAtomic)
      evaluateOnce(node.operands[0]);
    if (node.isAtomic)
      emitThreadPrimitive(ThreadPrimitive::BeginAtomic);
    Register before = node.isPostfix ? evaluateOnce(withoutConversions(program.expr(operation).operands[0])) : None;
    Register now = compileExpr(node.operands[0]);
    if (isInRegister(node.variable)) {
      emit({.code = Code::WriteVariable,
            .destination = registerOfVariable.at(node.variable),
            .operands = {now},
            .constant = node.variable,
            .type = node.type});
    } else {
      Instruction store = makeAccessInstruction(Code::Store, node);
      store.operands = {emitAccessAddress(node, addressOperands), now};
      emit(std::move(store));
    }
    if (node.isAtomic)
      emitThreadPrimitive(ThreadPrimitive::EndAtomic);
    return node.isPostfix ? before : now;
  }

  //===-- Expressions -----------------------------------------------------===//

  /// Translates `&&`, `||` and `?:`.
  Register compileShortCircuit(const Expr &node) {
    Register result = newRegister();
    LabelId otherwise = newLabel(), end = newLabel();
    Register condition = compileExpr(node.operands[0]);
    emit({.code = Code::Branch, .target = otherwise, .operands = {condition}});
    emit({.destination = result, .operands = {node.op == Op::Or ? emitConstant(1) : compileExpr(node.operands[1])}});
    jump(end);
    placeLabel(otherwise);
    emit({.destination = result,
          .operands = {node.op == Op::And ? emitConstant(0) : compileExpr(node.operands.back())}});
    placeLabel(end);
    return result;
  }

  Register emitWithOperands(Instruction made, ArrayRef<ExprId> operands) {
    for (ExprId operand : operands)
      made.operands.push_back(compileExpr(operand));
    if (made.code == Code::Fill || made.code == Code::Copy)
      made.operands.append({emitConstant(0), emitConstant(0), emitConstant(0)});
    return emitWithResult(std::move(made));
  }

  Register compileOperator(const Expr &node) {
    ScalarType from = exprOrMutant(node.operands[0]).type;
    Instruction made{.code = Code::Compute,
                     .op = node.op,
                     .overflowWraps = node.isInCompoundAssignment && node.op <= Op::Subtract &&
                                      exprOrMutant(node.operands[0]).isAtomic,
                     .constant = node.constant,
                     .type = computationTypeOf(node.type),
                     .operandType = computationTypeOf(from)};
    // Compile `p < q` as `p - q < 0`, which checks that both point into the same object, as C requires. Programs with
    // threads are exempt, since they sort locks by address.
    if (!from.isPointer() || node.op < Op::Less || node.op > Op::GreaterEqual || program.startsThreads)
      return emitWithOperands(std::move(made), node.operands);
    made.operands = {emitWithOperands({.code = Code::PointerDifference, .constant = 1}, node.operands),
                     emitConstant(0)};
    return emitWithResult(std::move(made));
  }

  Register convert(const Expr &node) {
    ScalarType from = computationTypeOf(exprOrMutant(node.operands[0]).type), to = computationTypeOf(node.type);
    if (to.isPointer()) {
      bool tellsType = program.types[to.pointee].sizeInBytes > 1 && from.pointee != to.pointee;
      return tellsType ? emitWithOperands({.code = Code::Cast, .type = to}, node.operands)
                       : compileExpr(node.operands[0]);
    }
    bool keepsValue = !from.isFloat && !to.isFloat && !from.isPointer() &&
                      (from == to || (from.width < to.width && to.width > 1 && (to.isSigned || !from.isSigned)));
    return keepsValue ? compileExpr(node.operands[0]) : compileOperator(node);
  }

  Register callPrimitive(const Expr &node) {
    if (node.constant == PaddingPrimitive) {
      Instruction made{.code = Code::Primitive, .constant = node.constant};
      for (ExprId operand : node.operands) {
        SaveAndRestore copying(copyOnlyRead, &exprOrMutant(operand));
        made.operands.push_back(compileExpr(operand));
      }
      return emitWithResult(std::move(made));
    }
    switch (static_cast<Primitive>(node.constant)) {
    case Primitive::Fill:
      return emitWithOperands({.code = Code::Fill, .type = node.type}, node.operands);
    case Primitive::Copy:
      return emitWithOperands({.code = Code::Copy, .type = node.type}, node.operands);
    case Primitive::Allocate:
      return emitWithOperands(
          {.code = Code::Allocate, .size = program.maxHeapBlockBytes(node.type.pointee), .type = node.type},
          node.operands);
    default:
      return emitWithOperands({.code = Code::Primitive, .constant = node.constant}, node.operands);
    }
  }

  Register compileThreadPrimitive(const Expr &node) {
    Instruction made{.code = Code::Thread, .constant = node.constant, .type = node.type};
    auto operands = node.operands;
    if (is_contained({ThreadPrimitive::Start, ThreadPrimitive::Defer}, static_cast<ThreadPrimitive>(node.constant))) {
      const Expr &call = program.expr(operands.pop_back_val());
      made.size = call.callee;
      append_range(operands, call.operands);
    }
    return emitWithOperands(std::move(made), operands);
  }

  Register compileIndirectCall(const Expr &node) {
    auto signature = std::ssize(out.signatures);
    std::vector<ScalarType> &types = out.signatures.emplace_back();
    for (ExprId argument : drop_begin(node.operands))
      types.push_back(computationTypeOf(exprOrMutant(argument).type));
    return emitWithOperands({.code = Code::CallIndirect,
                             .isResultUnused = node.isResultDiscarded,
                             .constant = signature,
                             .type = node.type},
                            node.operands);
  }

  Register translate(const Expr &node) {
    switch (node.op) {
    case Op::Constant:
      if (FunctionId pointed = node.type.isPointer() ? pointedFunction(program, node.constant) : None; pointed != None)
        return emitWithResult({.code = Code::FunctionAddress, .constant = pointed});
      return emitConstant(node.constant);
    case Op::UnknownConstant:
      return emitWithResult({.code = Code::UnknownConstant, .constant = node.constant, .type = node.type});
    case Op::Variable:
    case Op::Element:
    case Op::Load:
      return compileRead(node);
    case Op::Assign:
    case Op::Store:
      return compileAssignment(node);
    case Op::Input:
      return emitWithResult({.code = Code::Input, .constant = node.input, .type = node.type});
    case Op::And:
    case Op::Or:
    case Op::Conditional:
      return compileShortCircuit(node);
    case Op::Comma:
      compileExpr(node.operands[0]);
      return compileExpr(node.operands[1]);
    case Op::Address:
      return emitVariableAddress(node.variable);
    case Op::Offset:
      return compilePointerOffset(node);
    case Op::PointerDifference:
      return emitWithOperands({.code = Code::PointerDifference,
                               .constant = program.types[exprOrMutant(node.operands[0]).type.pointee].sizeInBytes},
                              node.operands);
    case Op::Convert:
      return convert(node);
    case Op::Call:
      return emitWithOperands({.code = Code::Call, .isResultUnused = node.isResultDiscarded, .constant = node.callee},
                              node.operands);
    case Op::IndirectCall:
      return compileIndirectCall(node);
    case Op::StatementExpression:
      compileStatement(static_cast<StmtId>(node.constant));
      return emitConstant(0);
    case Op::Primitive:
      return callPrimitive(node);
    case Op::ThreadOperation:
      return compileThreadPrimitive(node);
    default:
      return compileOperator(node);
    }
  }

  Register compileExpr(ExprId site) {
    for (auto [id, known] : evaluatedOperands)
      if (id == site)
        return known;
    SaveAndRestore within(currentExpr, site);
    return translate(exprOrMutant(site));
  }

  /// When compiling for a search, returns an expression's value if it is constant there. This folds the conditions
  /// under which the library skips work that only test runs need, such as formatting the digits of `printf`.
  std::optional<int64_t> constantValueInSearch(ExprId id) const {
    const Expr &node = program.expr(id);
    if (purpose != CompilationPurpose::Search)
      return std::nullopt;
    if (node.op == Op::Constant)
      return node.constant;
    if (node.op == Op::Primitive && static_cast<Primitive>(node.constant) == Primitive::TestInput)
      return 0;
    if (!is_contained({Op::Not, Op::Or, Op::NotEqual}, node.op))
      return std::nullopt;
    std::optional<int64_t> a = constantValueInSearch(node.operands.front()),
                           b = constantValueInSearch(node.operands.back());
    if (!a || !b)
      return std::nullopt;
    return node.op == Op::Not ? !*a : node.op == Op::Or ? *a || *b : *a != *b;
  }

  //===-- Statements ------------------------------------------------------===//

  void releaseLocalsAbove(size_t objects) {
    for (VarId object : reverse(drop_begin(liveLocalObjects, objects)))
      emit({.code = Code::Release, .operands = {registerOfVariable.at(object)}});
  }

  void jump(LabelId label) {
    releaseLocalsAbove(labels[label].liveObjectCount);
    emit({.code = labels[label].address == None ? Code::Jump : Code::BackJump, .target = label});
  }

  void compileReturn(ExprId result, StmtId id) {
    Register given = result == None ? emitWithResult({.code = Code::MakeUninitialized}) : compileExpr(result);
    releaseLocalsAbove(0);
    if (function == program.entry)
      emit({.code = Code::ExitIfOutermostCall, .operands = {given}, .statement = id});
    if (program.functions[function].isAtomic)
      emitThreadPrimitive(ThreadPrimitive::EndAtomic);
    emit({.code = Code::Return, .operands = {given}, .statement = id});
  }

  /// Compiles a block. Each of its declarations must come either before all its labels and the jumps to them, or after
  /// all its labels.
  void compileBlock(const Stmt &source, bool returns = false) {
    size_t outer = liveLocalObjects.size();
    SmallVector<LabelId> ahead;
    for (StmtId item : source.items)
      if (program.stmt(item).kind == StmtKind::Label)
        ahead.push_back(labelOfStatement[item] = newLabel());
    for (StmtId item : source.items) {
      compileStatement(item);
      for (LabelId label : ahead)
        if (labels[label].address == None)
          labels[label].liveObjectCount = liveLocalObjects.size();
    }
    if (returns)
      compileReturn(None, None);
    else
      releaseLocalsAbove(outer);
    liveLocalObjects.resize(outer);
  }

  void compileCondition(StmtId id, LabelId otherwise) {
    if (ExprId condition = program.stmt(id).expr; condition != None) {
      Register holds = compileExpr(condition);
      emit({.code = Code::Branch, .target = otherwise, .operands = {holds}, .statement = id});
    }
  }

  void compileIf(StmtId id, const Stmt &source) {
    if (std::optional<int64_t> known = constantValueInSearch(source.expr);
        known && program.functions[function].isLibrary)
      return compileStatement(*known ? source.first : source.second);
    LabelId otherwise = newLabel(), end = newLabel();
    compileCondition(id, otherwise);
    compileStatement(source.first);
    if (source.second != None)
      jump(end);
    placeLabel(otherwise);
    compileStatement(source.second);
    placeLabel(end);
  }

  void compileLoop(StmtId id, const Stmt &source) {
    Register iterationCount =
        purpose == CompilationPurpose::Run && !source.ignoresUnwindingBound ? emitConstant(0) : None;
    bool isTested = source.expr != None && constantValueInSearch(source.expr).value_or(0) == 0;
    LabelId head = newLabel();
    SaveAndRestore outerEnd(breakLabel, newLabel()), outerNext(continueLabel, newLabel());
    // Emit a jump to the next instruction, so that this loop's head gets a different address from an enclosing loop's.
    // Loops are identified by that address.
    jump(head);
    placeLabel(head);
    if (isTested && !source.isDoWhile)
      compileCondition(id, breakLabel);
    if (iterationCount != None)
      emit(
          {.code = Code::CountIteration, .destination = iterationCount, .operands = {iterationCount}, .statement = id});
    compileStatement(source.first);
    placeLabel(continueLabel);
    compileStatement(source.second);
    if (isTested && source.isDoWhile)
      compileCondition(id, breakLabel);
    jump(head);
    placeLabel(breakLabel);
  }

  void declare(StmtId id, const Stmt &source) {
    const Variable &variable = program.variables[source.variable];
    Instruction made{.code = variable.isObject() ? Code::Declare : Code::MakeUninitialized,
                     .destination = registerOfVariable.at(source.variable),
                     .constant = source.variable,
                     .size = out.storage[source.variable].bytes,
                     .statement = id};
    if (source.expr != None) {
      const ObjectType &element = program.types[program.innermostElementType(variable.aggregateType)];
      made.operands = {scalarCountToElements(compileExpr(source.expr), element)};
      made.size = element.sizeInBytes;
    }
    SaveAndRestore blamed(currentExpr, source.expr);
    emit(std::move(made));
    if (variable.isObject())
      liveLocalObjects.push_back(source.variable);
  }

  void compileArbitraryInput(StmtId id, const Stmt &source) {
    if (source.kind == StmtKind::ArbitraryString) {
      Register string = compileExpr(source.expr);
      SaveAndRestore blamed(currentExpr, source.expr);
      emit({.code = Code::FillWithArbitraryString, .operands = {string}, .constant = source.input, .statement = id});
    } else if (isInRegister(source.variable)) {
      emit({.code = Code::Input,
            .destination = registerOfVariable.at(source.variable),
            .constant = source.input,
            .type = program.variables[source.variable].type});
    } else {
      Register whole = emitVariableAddress(source.variable);
      emit({.code = Code::FillWithInputs, .operands = {whole}, .constant = source.input, .size = source.variable});
    }
  }

  void translate(StmtId id, const Stmt &source) {
    switch (source.kind) {
    case StmtKind::Evaluate:
      compileExpr(source.expr);
      return;
    case StmtKind::If:
      return compileIf(id, source);
    case StmtKind::Loop:
      return compileLoop(id, source);
    case StmtKind::Block:
      return compileBlock(source);
    case StmtKind::Break:
      return jump(breakLabel);
    case StmtKind::Continue:
      return jump(continueLabel);
    case StmtKind::Goto:
      return jump(labelOfStatement.at(source.label));
    case StmtKind::Label:
      return placeLabel(labelOfStatement.at(id));
    case StmtKind::Return:
      return compileReturn(source.expr, id);
    case StmtKind::Assume:
    case StmtKind::Assert: {
      Register holds = compileExpr(source.expr);
      emit({.code = source.kind == StmtKind::Assume ? Code::Assume : Code::Assert,
            .operands = {holds},
            .statement = id});
      return;
    }
    case StmtKind::Declare:
      return declare(id, source);
    case StmtKind::Arbitrary:
    case StmtKind::ArbitraryString:
      return compileArbitraryInput(id, source);
    case StmtKind::Exit:
    case StmtKind::Unsupported:
      emit({.code = source.kind == StmtKind::Exit ? Code::Exit : Code::Unsupported, .statement = id});
      return;
    }
  }

  /// Compiles a statement. The registers of its expressions are reused afterward.
  void compileStatement(StmtId id) {
    if (id == None)
      return;
    SaveAndRestore outside(currentExpr, None), within(currentStatement, id), used(nextRegister);
    Address first = nextAddress();
    translate(id, program.stmt(id));
    if (nextAddress() != first)
      out.addressOfStatement[id] = first;
  }

  const Program &program;
  CompilationPurpose purpose;
  const Substitution &mutants;
  FunctionId function;
  Bytecode &out;
  Register registerCount = 0, nextRegister = 0;
  DenseMap<VarId, Register> registerOfVariable;
  /// The operands that the enclosing assignments have already evaluated.
  SmallVector<std::pair<ExprId, Register>, 4> evaluatedOperands;
  const Expr *copyOnlyRead = nullptr;
  DenseSet<VarId> variablesWithCopiedByte; ///< The variables that received a copied byte, which may be uninitialized.
  std::vector<Label> labels;
  DenseMap<StmtId, LabelId> labelOfStatement;
  std::vector<VarId> liveLocalObjects; ///< The local objects that have been declared in the open blocks.
  LabelId breakLabel = None, continueLabel = None;
  ExprId currentExpr = None;
  StmtId currentStatement = None;
};

} // namespace

static Value initialValueOf(const Program &program, ScalarType type, int64_t bits) {
  if (!type.isPointer())
    return toMemoryRepresentation({bits}, type, program.usesUnboundedIntegers);
  if (FunctionId function = pointedFunction(program, bits); function != None)
    return {function, Value::Kind::Function};
  int64_t object = objectOf(bits), cell = cellOf(bits);
  if (!looksLikePointer(bits) || object > std::ssize(program.variables) || !program.variables[object - 1].isObject())
    return {bits};
  int64_t distance = byteOffsetOfScalar(program, program.variables[object - 1], std::abs(cell));
  return Value::pointer(static_cast<ObjectId>(object), cell < 0 ? -distance : distance);
}

static Bytecode::Storage storageOf(const Program &program, const Variable &variable) {
  Bytecode::Storage storage{byteOffsetOfScalar(program, variable, variable.sizeInCells()),
                            variable.isAggregate ? program.types[variable.aggregateType].alignment
                                                 : variable.type.bytes()};
  // The x86-64 ABI aligns every array of at least 16 bytes to 16.
  if (variable.aggregateType != None && program.types[variable.aggregateType].kind == ObjectType::Kind::Array &&
      (storage.bytes >= 16 || variable.length == 0))
    storage.alignment = 16;
  for (auto [cell, bits] : enumerate(variable.initialValues))
    if (ScalarType type = program.cellType(variable, static_cast<int64_t>(cell)); bits)
      storage.initial.push_back({byteOffsetOfScalar(program, variable, static_cast<int64_t>(cell)),
                                 std::min(type.bytes(), MaxValueBytes), initialValueOf(program, type, bits)});
  return storage;
}

static std::vector<std::vector<VarId>> localsOfFunctions(const Program &program) {
  std::vector<std::vector<VarId>> locals(program.functions.size());
  for (auto [id, variable] : enumerate(program.variables))
    if (variable.function != None)
      locals[variable.function].push_back(static_cast<VarId>(id));
  return locals;
}

Bytecode compile(const Program &program, CompilationPurpose purpose, Bytecode given) {
  Bytecode code = std::move(given);
  code.instructions.reserve(code.instructions.size() + program.exprs.size() + program.stmts.size());
  code.routines.resize(program.functions.size());
  code.addressOfStatement.resize(program.stmts.size(), None);
  code.storage.reserve(program.variables.size());
  for (const Variable &variable : program.variables)
    code.storage.push_back(storageOf(program, variable));
  Substitution none;
  for (auto [id, locals] : enumerate(localsOfFunctions(program)))
    if (code.routines[id].entry == None)
      FunctionCompiler(program, purpose, none, static_cast<FunctionId>(id), code).run(locals);
  return code;
}

void recompile(Bytecode &code, const Program &program, FunctionId function, const Substitution &mutants) {
  FunctionCompiler(program, CompilationPurpose::Run, mutants, function, code).run(localsOfFunctions(program)[function]);
}

} // namespace tenon::seq::bytecode
