//===- Compiler.cpp - Trees to instructions -------------------------------===//

#include "Bytecode.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq::threads {

namespace {

class FunctionCompiler {
public:
  FunctionCompiler(const Program &program, const BitVector &assigned, FunctionId id, Bytecode &out)
      : program(program), assigned(assigned), function(id), out(out) {}

  void run() {
    const Function &source = program.functions[function];
    for (VarId parameter : source.parameters)
      registerOf(parameter);
    Address first = here();
    if (function == program.entry) {
      out.start = first;
      statement(program.start);
    }
    out.routines[function].entry = here();
    if (source.isAtomic)
      primitive(ThreadPrimitive::Begin);
    out.statements[source.body] = here();
    block(program.stmt(source.body), /*returns=*/true);
    for (Instruction &made : drop_begin(out.instructions, first))
      if (made.target != None)
        made.target = labels[made.target].address;
    out.routines[function].registers = registers;
  }

private:
  using LabelId = uint32_t;
  struct Label {
    size_t depth; ///< So many blocks are open there.
    Address address = None;
  };

  Address here() const { return static_cast<Address>(out.instructions.size()); }
  LabelId newLabel() {
    labels.push_back({blocks.size()});
    return static_cast<LabelId>(labels.size() - 1);
  }
  void place(LabelId label) { labels[label].address = here(); }

  Register emit(Instruction instruction) {
    instruction.function = function;
    instruction.expr = current;
    instruction.within = currentStatement;
    return out.instructions.emplace_back(std::move(instruction)).to;
  }
  Register produce(Instruction instruction) {
    instruction.to = registers++;
    return emit(std::move(instruction));
  }
  Register constant(int64_t number) { return produce({.code = Code::Constant, .constant = number}); }
  void primitive(ThreadPrimitive which) { produce({.code = Code::Thread, .constant = static_cast<int64_t>(which)}); }

  bool isInRegister(VarId id) const {
    return id != None && program.variables[id].function != None && !program.variables[id].isObject();
  }
  Register registerOf(VarId id) {
    auto [entry, isNew] = variables.try_emplace(id, registers);
    registers += isNew;
    return entry->second;
  }

  //===-- Expressions -----------------------------------------------------===//

  Register offset(Register pointer, Register index, int64_t cells = 1) {
    return produce({.code = Code::Offset, .from = {pointer, index}, .constant = cells});
  }
  Register locate(VarId variable) { return produce({.code = Code::Locate, .constant = variable}); }

  /// The pointer to what a node reads or writes. `way` is its index or its pointer, if it has one.
  Register pointerOf(const Expr &node, ArrayRef<ExprId> way) {
    if (node.op == Op::Load || node.op == Op::Store)
      return value(way.front());
    Register whole = locate(node.variable);
    return way.empty() ? whole : offset(whole, value(way.front()));
  }

  Register read(const Expr &node) {
    // A parameter of the library always has a value, and needs no copy unless it changes.
    if (const Function &own = program.functions[function];
        own.isLibrary && is_contained(own.parameters, node.variable) && !assigned[node.variable] &&
        !is_contained(program.pointedFunctions, function))
      return registerOf(node.variable);
    if (isInRegister(node.variable))
      return produce(
          {.code = Code::Read, .from = {registerOf(node.variable)}, .constant = node.variable, .type = node.type});
    Register pointer = pointerOf(node, node.operands);
    if (node.isAtomic)
      primitive(ThreadPrimitive::Begin);
    Register result = produce({.code = Code::Load, .from = {pointer}, .type = node.type});
    if (node.isAtomic)
      primitive(ThreadPrimitive::End);
    return result;
  }

  ExprId withoutConversions(ExprId id) const {
    const Expr &node = program.expr(id);
    bool converts = node.op == Op::Convert || (node.op == Op::NotEqual && node.isImplicit);
    return converts ? withoutConversions(node.operands[0]) : id;
  }

  Register assign(const Expr &node) {
    ArrayRef<ExprId> way = ArrayRef(node.operands).drop_front();
    for (ExprId id : way)
      value(id);
    const Expr &operation = program.expr(withoutConversions(node.operands[0]));
    if (node.isAtomic) {
      value(operation.isCompound ? operation.operands[1] : node.operands[0]);
      primitive(ThreadPrimitive::Begin);
    }
    Register now = value(node.operands[0]);
    if (isInRegister(node.variable))
      emit({.code = Code::Write,
            .to = registerOf(node.variable),
            .from = {now},
            .constant = node.variable,
            .type = node.type});
    else
      emit({.code = Code::Store, .from = {pointerOf(node, way), now}, .type = node.type});
    if (node.isAtomic)
      primitive(ThreadPrimitive::End);
    return node.isPostfix ? value(withoutConversions(operation.operands[0])) : now;
  }

  /// Translates `&&`, `||` and `?:`.
  Register choice(const Expr &node) {
    Register result = registers++;
    LabelId otherwise = newLabel(), end = newLabel();
    emit({.code = Code::Branch, .from = {value(node.operands[0])}, .target = otherwise});
    emit({.to = result, .from = {node.op == Op::Or ? constant(1) : value(node.operands[1])}});
    jump(end);
    place(otherwise);
    emit({.to = result, .from = {node.op == Op::And ? constant(0) : value(node.operands.back())}});
    place(end);
    return result;
  }

  /// Each cell is an access of its own, so that another thread can see half of a struct.
  Register fillOrCopy(const Expr &node, bool fills) {
    Register to = value(node.operands[0]), from = value(node.operands[1]), count = value(node.operands[2]);
    Register done = constant(0);
    LabelId next = newLabel(), end = newLabel();
    if (fills)
      emit({.code = Code::FillNew, .from = {to, from, count}, .target = end});
    place(next);
    Register position = produce({.code = Code::Sweep, .from = {to, count, done, fills ? to : from}, .target = end});
    Register cell =
        fills ? from : produce({.code = Code::Load, .from = {offset(from, position)}, .type = ScalarType::truth()});
    emit({.code = fills ? Code::FillCell : Code::Store,
          .from = {offset(to, position), cell},
          .type = ScalarType::truth()});
    jump(next);
    place(end);
    return to;
  }

  Register apply(Code code, ArrayRef<ExprId> operands, int64_t detail) {
    Instruction made{.code = code, .constant = detail, .type = program.expr(current).type};
    made.needsAllValues =
        is_contained({Op::Divide, Op::Remainder}, program.expr(current).op) && !knownValue(operands[1]);
    for (ExprId operand : operands)
      made.from.push_back(value(operand));
    return produce(std::move(made));
  }

  Register translate(const Expr &node) {
    switch (node.op) {
    case Op::Constant:
      return constant(node.constant);
    case Op::Variable:
    case Op::Element:
    case Op::Load:
      return read(node);
    case Op::Assign:
    case Op::Store:
      return assign(node);
    case Op::Input:
      return apply(Code::Input, {}, node.input);
    case Op::And:
    case Op::Or:
    case Op::Conditional:
      return choice(node);
    case Op::Comma:
      value(node.operands[0]);
      return value(node.operands[1]);
    case Op::Address:
      return locate(node.variable);
    case Op::Offset:
      return knownValue(node.operands[1]) == 0 ? value(node.operands[0])
                                               : apply(Code::Offset, node.operands, node.constant);
    case Op::Call:
      return apply(Code::Call, node.operands, node.callee);
    case Op::CallThrough:
      return apply(Code::CallThrough, node.operands, 0);
    case Op::Statements:
      statement(static_cast<StmtId>(node.constant));
      return constant(0);
    case Op::Primitive:
      if (auto which = static_cast<Primitive>(node.constant); which == Primitive::Fill || which == Primitive::Copy)
        return fillOrCopy(node, which == Primitive::Fill);
      return apply(Code::Primitive, node.operands, node.constant);
    case Op::Thread: {
      auto operands = node.operands;
      if (static_cast<ThreadPrimitive>(node.constant) == ThreadPrimitive::Start)
        append_range(operands, program.expr(operands.pop_back_val()).operands);
      return apply(Code::Thread, operands, node.constant);
    }
    default:
      if (node.op != Op::Convert || !node.type.isPointer())
        return apply(Code::Compute, node.operands, 0);
      TypeId from = program.expr(node.operands[0]).type.pointee;
      bool widens = from != None && program.types[from].bytes <= 1 && program.types[node.type.pointee].bytes > 1;
      return widens ? apply(Code::Adopt, node.operands, 0) : value(node.operands[0]);
    }
  }

  /// A node is evaluated once. Only the read and the write of a compound assignment share some.
  Register value(ExprId id) {
    if (auto known = values.find(id); known != values.end())
      return known->second;
    SaveAndRestore within(current, id);
    Register result = translate(program.expr(id));
    return values[id] = result;
  }

  /// This folds the tests by which the library leaves out what nobody looks at, such as the digits of `printf`.
  std::optional<int64_t> knownValue(ExprId id) const {
    const Expr &node = program.expr(id);
    if (node.op == Op::Constant)
      return node.constant;
    if (node.op == Op::Primitive && static_cast<Primitive>(node.constant) == Primitive::Text)
      return 0;
    if (!is_contained({Op::Not, Op::Or, Op::NotEqual}, node.op) ||
        !all_of(node.operands, [&](ExprId operand) { return knownValue(operand) == 0; }))
      return std::nullopt;
    return node.op == Op::Not;
  }

  //===-- Statements ------------------------------------------------------===//

  void releaseDownTo(size_t depth) {
    for (ArrayRef<VarId> objects : drop_begin(blocks, depth))
      for (VarId object : objects)
        emit({.code = Code::Release, .constant = object});
  }

  void jump(LabelId label) {
    releaseDownTo(labels[label].depth);
    emit({.code = labels[label].address == None ? Code::Jump : Code::Round, .target = label});
  }

  void leave(ExprId result, StmtId id) {
    Register given = result == None ? produce({.code = Code::Forget}) : value(result);
    if (function == program.entry)
      emit({.code = Code::LeaveEntry});
    releaseDownTo(0);
    if (program.functions[function].isAtomic)
      primitive(ThreadPrimitive::End);
    emit({.code = Code::Return, .from = {given}, .statement = id});
  }

  void block(const Stmt &source, bool returns = false) {
    blocks.emplace_back();
    for (StmtId item : source.items)
      if (program.stmt(item).kind == StmtKind::Label)
        named[item] = newLabel();
    for (StmtId item : source.items)
      statement(item);
    if (returns)
      leave(None, None);
    else
      releaseDownTo(blocks.size() - 1);
    blocks.pop_back();
  }

  void test(StmtId id, LabelId otherwise) {
    if (ExprId condition = program.stmt(id).expr; condition != None)
      emit({.code = Code::Branch, .from = {value(condition)}, .target = otherwise, .statement = id});
  }

  void branches(StmtId id, const Stmt &source) {
    if (std::optional<int64_t> known = knownValue(source.expr); known && program.functions[function].isLibrary)
      return statement(*known ? source.first : source.second);
    LabelId otherwise = newLabel(), end = newLabel();
    test(id, otherwise);
    statement(source.first);
    if (source.second != None)
      jump(end);
    place(otherwise);
    statement(source.second);
    place(end);
  }

  void loop(StmtId id, const Stmt &source) {
    LabelId head = newLabel();
    SaveAndRestore outerEnd(loopEnd, newLabel()), outerNext(loopNext, newLabel());
    place(head);
    if (!source.isDoWhile)
      test(id, loopEnd);
    statement(source.first);
    place(loopNext);
    statement(source.second);
    if (source.isDoWhile)
      test(id, loopEnd);
    jump(head);
    place(loopEnd);
  }

  void declare(StmtId id, const Stmt &source) {
    if (isInRegister(source.variable)) {
      emit({.code = Code::Forget, .to = registerOf(source.variable)});
      return;
    }
    Instruction made{.code = Code::Declare, .constant = source.variable, .statement = id};
    if (source.expr != None)
      made.from = {value(source.expr)};
    emit(std::move(made));
    blocks.back().push_back(source.variable);
  }

  /// The last cell of a string gets a 0.
  void arbitrary(VarId id, InputId input, bool isString) {
    const Variable &variable = program.variables[id];
    for (int64_t cell = 0; cell < variable.cells(); ++cell) {
      ScalarType type = program.cellType(variable, cell);
      Register any = type.isTruth() || (isString && cell + 1 == variable.cells())
                         ? constant(0)
                         : produce({.code = Code::Input, .constant = input, .type = type});
      if (isInRegister(id))
        emit({.to = registerOf(id), .from = {any}});
      else
        emit({.code = Code::Store, .from = {offset(locate(id), constant(cell)), any}, .type = type});
    }
  }

  void statement(StmtId id) {
    if (id == None)
      return;
    const Stmt &source = program.stmt(id);
    SaveAndRestore outside(current, None), within(currentStatement, id);
    Address first = here();
    switch (source.kind) {
    case StmtKind::Evaluate:
      value(source.expr);
      break;
    case StmtKind::If:
      branches(id, source);
      break;
    case StmtKind::Loop:
      loop(id, source);
      break;
    case StmtKind::Block:
      block(source);
      break;
    case StmtKind::Break:
      jump(loopEnd);
      break;
    case StmtKind::Continue:
      jump(loopNext);
      break;
    case StmtKind::Goto:
      jump(named.at(source.label));
      break;
    case StmtKind::Label:
      place(named.at(id));
      break;
    case StmtKind::Return:
      leave(source.expr, id);
      break;
    case StmtKind::Assume:
    case StmtKind::Assert:
      emit({.code = source.kind == StmtKind::Assume ? Code::Assume : Code::Assert,
            .from = {value(source.expr)},
            .statement = id});
      break;
    case StmtKind::Declare:
      declare(id, source);
      break;
    case StmtKind::Arbitrary:
      arbitrary(source.variable, source.input, /*isString=*/false);
      break;
    case StmtKind::ArbitraryString:
      if (VarId array = program.inputs[source.input].array; program.variables[array].length)
        arbitrary(array, source.input, /*isString=*/true);
      else
        emit({.code = Code::Unsupported, .statement = id});
      break;
    case StmtKind::Exit:
      emit({.code = Code::Exit});
      break;
    case StmtKind::Unsupported:
      emit({.code = Code::Unsupported});
      break;
    }
    if (here() != first)
      out.statements[id] = first;
  }

  const Program &program;
  const BitVector &assigned; ///< By variable.
  FunctionId function;
  Bytecode &out;
  Register registers = 0;
  DenseMap<VarId, Register> variables;
  DenseMap<ExprId, Register> values;
  std::vector<Label> labels;
  DenseMap<StmtId, LabelId> named;
  std::vector<std::vector<VarId>> blocks; ///< The objects that each open block has declared so far.
  LabelId loopEnd = None, loopNext = None;
  ExprId current = None;
  StmtId currentStatement = None;
};

} // namespace

Bytecode compile(const Program &program) {
  Bytecode code;
  code.routines.resize(program.functions.size());
  code.statements.assign(program.stmts.size(), None);
  BitVector assigned(program.variables.size());
  for (const Expr &node : program.exprs)
    if (node.op == Op::Assign)
      assigned.set(node.variable);
  for (FunctionId id = 0; id < program.functions.size(); ++id)
    FunctionCompiler(program, assigned, id, code).run();
  analyzeRegisters(code);
  return code;
}

} // namespace tenon::seq::threads
