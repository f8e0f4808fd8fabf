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

static int64_t byteOfCell(const Program &program, const Variable &variable, int64_t cell) {
  return variable.isAggregate ? program.byteOfCell(variable.layout, cell) : cell * variable.type.bytes();
}

namespace {

class FunctionCompiler {
public:
  FunctionCompiler(const Program &program, Purpose purpose, const Substitution &mutants, FunctionId id, Bytecode &out)
      : program(program), purpose(purpose), mutants(mutants), function(id), out(out) {}

  void run(ArrayRef<VarId> locals) {
    const Function &source = program.functions[function];
    for (VarId variable : concat<const VarId>(source.parameters, locals))
      nextRegister += variables.try_emplace(variable, nextRegister).second;
    Address first = here();
    if (function == program.entry) {
      out.start = first;
      statement(program.start);
    }
    out.routines[function].entry = here();
    if (source.isAtomic)
      primitive(ThreadPrimitive::Begin);
    out.statements[source.body] = here();
    if (const Stmt &body = program.stmt(source.body); body.kind == StmtKind::Block) {
      block(body, /*returns=*/true);
    } else {
      statement(source.body);
      leave(None, None);
    }
    for (Instruction &made : drop_begin(out.instructions, first))
      if (made.target != None)
        made.target = labels[made.target].address;
    out.routines[function].registers = registers;
  }

private:
  using LabelId = uint32_t;
  struct Label {
    size_t objects; ///< The number of local objects that are live at the label.
    Address address = None;
  };

  Address here() const { return static_cast<Address>(out.instructions.size()); }
  LabelId newLabel() {
    labels.push_back({living.size()});
    return static_cast<LabelId>(labels.size() - 1);
  }
  void place(LabelId label) { labels[label] = {living.size(), here()}; }
  Register newRegister() {
    registers = std::max(registers, nextRegister + 1);
    return nextRegister++;
  }

  Register emit(Instruction instruction) {
    instruction.function = function;
    instruction.expr = current;
    instruction.within = currentStatement;
    if (instruction.statement != None) {
      const Stmt &source = program.stmt(instruction.statement);
      instruction.range = instruction.code == Code::Branch ? program.expr(source.expr).source.range : source.range;
    } else if (current != None) {
      instruction.range = program.expr(current).source.range;
    }
    return out.instructions.emplace_back(std::move(instruction)).to;
  }
  Register produce(Instruction instruction) {
    instruction.to = newRegister();
    return emit(std::move(instruction));
  }
  Register constant(int64_t number) { return produce({.code = Code::Constant, .constant = number}); }
  void primitive(ThreadPrimitive which) { produce({.code = Code::Thread, .constant = static_cast<int64_t>(which)}); }

  bool isLocal(VarId id) const { return id != None && program.variables[id].function != None; }
  bool isInRegister(VarId id) const { return isLocal(id) && !program.variables[id].isObject(); }
  /// Returns the expression `site`, or its replacement if a mutation has changed it.
  const Expr &nodeAt(ExprId site) const {
    auto mutant = mutants.find(site);
    return program.expr(mutant == mutants.end() ? site : mutant->second);
  }
  /// Returns the type in which the interpreter computes values of `type`. With mathematical integers, every integer type becomes a 64-bit one, whose results grow into big integers instead of overflowing.
  ScalarType computed(ScalarType type) const {
    return program.isMath && type.width > 1 && !type.isPointer() ? ScalarType::wide() : type;
  }

  //===-- Memory ----------------------------------------------------------===//

  Register locate(VarId id) {
    if (isLocal(id))
      return variables.at(id);
    return produce(
        {.code = program.variables[id].isThreadLocal ? Code::ThreadLocalAddress : Code::GlobalAddress, .constant = id});
  }

  void expectAligned(Register pointer, int64_t alignment) {
    if (program.hasPointerCasts && alignment > 1 && !program.functions[function].isLibrary)
      emit({.code = Code::ExpectObject, .from = {pointer}, .size = alignment});
  }

  /// Emits the address that a node reads or writes. `addressOperands` holds the node's index or pointer operand, if it has one.
  Register pointerOf(const Expr &node, ArrayRef<ExprId> way) {
    if (node.op == Op::Load || node.op == Op::Store) {
      Register pointer = value(way.front());
      expectAligned(pointer, node.type.bytes());
      return pointer;
    }
    Register whole = locate(node.variable);
    if (way.empty())
      return whole;
    return produce({.code = Code::Offset,
                    .from = {whole, value(way.front())},
                    .constant = node.type.bytes(),
                    .operandType = computed(nodeAt(way.front()).type)});
  }

  /// Emits the division that converts a number of scalars (cells) into a number of values of the type `element`, such as structs.
  Register elementsOf(Register cells, const ObjectType &element) {
    if (element.cells == 1)
      return cells;
    return produce({.code = Code::Compute,
                    .op = Op::Divide,
                    .from = {cells, constant(element.cells)},
                    .type = ScalarType::wide(),
                    .operandType = ScalarType::wide()});
  }

  Register offset(const Expr &node) {
    Register pointer = value(node.operands[0]);
    const ObjectType &pointee = program.types[node.type.pointee];
    if (node.isMember) {
      TypeId whole = nodeAt(node.operands[0]).type.pointee;
      expectAligned(pointer, program.types[whole].alignment);
      int64_t byte = program.byteOfCell(whole, nodeAt(node.operands[1]).constant);
      return produce({.code = Code::Member,
                      .isChecked = true,
                      .isFlexibleArray = program.isFlexibleArray(node),
                      .from = {pointer},
                      .constant = byte,
                      .size = pointee.kind == ObjectType::Kind::Array ? pointee.bytes : 0});
    }
    // If the pointee is a variable-length array, the index has already been multiplied by that array's number of scalars.
    const ObjectType &step = pointee.cells ? pointee : program.types[program.innermost(node.type.pointee)];
    Register index = value(node.operands[1]);
    return produce({.code = Code::Offset,
                    .isChecked = true,
                    .usesPlusOrMinus = !node.isImplicit,
                    .from = {pointer, pointee.cells ? index : elementsOf(index, step)},
                    .constant = node.constant < 0 ? -step.bytes : step.bytes,
                    .operandType = computed(nodeAt(node.operands[1]).type)});
  }

  Instruction access(Code code, const Expr &node) const {
    return {.code = code, .size = std::min(node.type.bytes(), MaxValueBytes), .type = node.type};
  }

  Register read(const Expr &node) {
    bool isCopied = &node == copied;
    if (isInRegister(node.variable))
      return produce({.code = Code::Read,
                      .isCopied = isCopied,
                      .from = {variables.at(node.variable)},
                      .constant = node.variable,
                      .type = node.type});
    Instruction load = access(Code::Load, node);
    load.isCopied = isCopied;
    load.from = {pointerOf(node, node.operands)};
    if (node.isAtomic)
      primitive(ThreadPrimitive::Begin);
    Register result = produce(std::move(load));
    if (node.isAtomic)
      primitive(ThreadPrimitive::End);
    return result;
  }

  ExprId withoutConversions(ExprId id) const {
    const Expr &node = program.expr(id);
    bool converts = node.op == Op::Convert || (node.op == Op::NotEqual && node.isImplicit);
    return converts ? withoutConversions(node.operands[0]) : id;
  }

  /// If an assignment only copies one byte, as in `*to = *from` on `char`, returns its right side, and otherwise null. That byte may be uninitialized, since C allows copying any object bytewise, including its padding.
  const Expr *copiedByte(const Expr &assignment) const {
    const Expr &source = program.expr(withoutConversions(assignment.operands[0]));
    bool isCopy = program.hasPointerCasts && assignment.type.width == 8 && source.type.width == 8 &&
                  (source.op != Op::Variable || byteCopies.contains(source.variable)) &&
                  &nodeAt(assignment.operands[0]) == &source && currentStatement != None &&
                  program.stmt(currentStatement).kind == StmtKind::Evaluate &&
                  program.stmt(currentStatement).expr == current;
    return isCopy ? &source : nullptr;
  }

  /// Compiles an assignment. A compound one such as `*p += y` evaluates `p` once, then `y`, and only then reads `*p`.
  Register assign(const Expr &node) {
    SaveAndRestore outer(evaluated);
    SaveAndRestore copying(copied, copiedByte(node));
    if (copied && node.variable != None)
      byteCopies.insert(node.variable);
    auto evaluateOnce = [&](ExprId id) { return evaluated.emplace_back(id, value(id)).second; };
    ArrayRef<ExprId> way = ArrayRef(node.operands).drop_front();
    for (ExprId id : way)
      evaluateOnce(id);
    ExprId operation = withoutConversions(node.operands[0]);
    if (nodeAt(operation).isCompound)
      evaluateOnce(nodeAt(operation).operands[1]);
    else if (node.isAtomic)
      evaluateOnce(node.operands[0]);
    if (node.isAtomic)
      primitive(ThreadPrimitive::Begin);
    Register before = node.isPostfix ? evaluateOnce(withoutConversions(program.expr(operation).operands[0])) : None;
    Register now = value(node.operands[0]);
    if (isInRegister(node.variable)) {
      emit({.code = Code::Write,
            .to = variables.at(node.variable),
            .from = {now},
            .constant = node.variable,
            .type = node.type});
    } else {
      Instruction store = access(Code::Store, node);
      store.from = {pointerOf(node, way), now};
      emit(std::move(store));
    }
    if (node.isAtomic)
      primitive(ThreadPrimitive::End);
    return node.isPostfix ? before : now;
  }

  //===-- Expressions -----------------------------------------------------===//

  /// Translates `&&`, `||` and `?:`.
  Register choice(const Expr &node) {
    Register result = newRegister();
    LabelId otherwise = newLabel(), end = newLabel();
    Register condition = value(node.operands[0]);
    emit({.code = Code::Branch, .target = otherwise, .from = {condition}});
    emit({.to = result, .from = {node.op == Op::Or ? constant(1) : value(node.operands[1])}});
    jump(end);
    place(otherwise);
    emit({.to = result, .from = {node.op == Op::And ? constant(0) : value(node.operands.back())}});
    place(end);
    return result;
  }

  Register apply(Instruction made, ArrayRef<ExprId> operands) {
    for (ExprId operand : operands)
      made.from.push_back(value(operand));
    if (made.code == Code::Fill || made.code == Code::Copy)
      made.from.append({constant(0), constant(0), constant(0)});
    return produce(std::move(made));
  }

  Register compute(const Expr &node) {
    ScalarType from = nodeAt(node.operands[0]).type;
    Instruction made{.code = Code::Compute,
                     .op = node.op,
                     .wraps = node.isCompound && node.op <= Op::Subtract && nodeAt(node.operands[0]).isAtomic,
                     .constant = node.constant,
                     .type = computed(node.type),
                     .operandType = computed(from)};
    // Compile `p < q` as `p - q < 0`, which checks that both point into the same object, as C requires. Programs with threads are exempt, since they sort locks by address.
    if (!from.isPointer() || node.op < Op::Less || node.op > Op::GreaterEqual || program.startsThreads)
      return apply(std::move(made), node.operands);
    made.from = {apply({.code = Code::Distance, .constant = 1}, node.operands), constant(0)};
    return produce(std::move(made));
  }

  Register convert(const Expr &node) {
    ScalarType from = computed(nodeAt(node.operands[0]).type), to = computed(node.type);
    if (to.isPointer()) {
      bool tellsType = program.types[to.pointee].bytes > 1 && from.pointee != to.pointee;
      return tellsType ? apply({.code = Code::Cast, .type = to}, node.operands) : value(node.operands[0]);
    }
    bool keepsValue = !from.isFloat && !to.isFloat && !from.isPointer() &&
                      (from == to || (from.width < to.width && to.width > 1 && (to.isSigned || !from.isSigned)));
    return keepsValue ? value(node.operands[0]) : compute(node);
  }

  Register callPrimitive(const Expr &node) {
    if (node.constant == PaddingPrimitive) {
      Instruction made{.code = Code::Primitive, .constant = node.constant};
      for (ExprId operand : node.operands) {
        SaveAndRestore copying(copied, &nodeAt(operand));
        made.from.push_back(value(operand));
      }
      return produce(std::move(made));
    }
    switch (static_cast<Primitive>(node.constant)) {
    case Primitive::Fill:
      return apply({.code = Code::Fill, .type = node.type}, node.operands);
    case Primitive::Copy:
      return apply({.code = Code::Copy, .type = node.type}, node.operands);
    case Primitive::Allocate:
      return apply({.code = Code::Allocate, .size = program.largestBlock(node.type.pointee), .type = node.type},
                   node.operands);
    default:
      return apply({.code = Code::Primitive, .constant = node.constant}, node.operands);
    }
  }

  Register callThread(const Expr &node) {
    Instruction made{.code = Code::Thread, .constant = node.constant, .type = node.type};
    auto operands = node.operands;
    if (is_contained({ThreadPrimitive::Start, ThreadPrimitive::Defer}, static_cast<ThreadPrimitive>(node.constant))) {
      const Expr &call = program.expr(operands.pop_back_val());
      made.size = call.callee;
      append_range(operands, call.operands);
    }
    return apply(std::move(made), operands);
  }

  Register callThrough(const Expr &node) {
    auto signature = std::ssize(out.signatures);
    std::vector<ScalarType> &types = out.signatures.emplace_back();
    for (ExprId argument : drop_begin(node.operands))
      types.push_back(computed(nodeAt(argument).type));
    return apply({.code = Code::CallThrough, .isDiscarded = node.isDiscarded, .constant = signature, .type = node.type},
                 node.operands);
  }

  Register translate(const Expr &node) {
    switch (node.op) {
    case Op::Constant:
      if (FunctionId pointed = node.type.isPointer() ? pointedFunction(program, node.constant) : None; pointed != None)
        return produce({.code = Code::FunctionAddress, .constant = pointed});
      return constant(node.constant);
    case Op::Unknown:
      return produce({.code = Code::Unknown, .constant = node.constant, .type = node.type});
    case Op::Variable:
    case Op::Element:
    case Op::Load:
      return read(node);
    case Op::Assign:
    case Op::Store:
      return assign(node);
    case Op::Input:
      return produce({.code = Code::Input, .constant = node.input, .type = node.type});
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
      return offset(node);
    case Op::Distance:
      return apply({.code = Code::Distance, .constant = program.types[nodeAt(node.operands[0]).type.pointee].bytes},
                   node.operands);
    case Op::Convert:
      return convert(node);
    case Op::Call:
      return apply({.code = Code::Call, .isDiscarded = node.isDiscarded, .constant = node.callee}, node.operands);
    case Op::CallThrough:
      return callThrough(node);
    case Op::Statements:
      statement(static_cast<StmtId>(node.constant));
      return constant(0);
    case Op::Primitive:
      return callPrimitive(node);
    case Op::Thread:
      return callThread(node);
    default:
      return compute(node);
    }
  }

  Register value(ExprId site) {
    for (auto [id, known] : evaluated)
      if (id == site)
        return known;
    SaveAndRestore within(current, site);
    return translate(nodeAt(site));
  }

  /// When compiling for a search, returns an expression's value if it is constant there. This folds the conditions under which the library skips work that only test runs need, such as formatting the digits of `printf`.
  std::optional<int64_t> knownValue(ExprId id) const {
    const Expr &node = program.expr(id);
    if (purpose != Purpose::Search)
      return std::nullopt;
    if (node.op == Op::Constant)
      return node.constant;
    if (node.op == Op::Primitive && static_cast<Primitive>(node.constant) == Primitive::Text)
      return 0;
    if (!is_contained({Op::Not, Op::Or, Op::NotEqual}, node.op))
      return std::nullopt;
    std::optional<int64_t> a = knownValue(node.operands.front()), b = knownValue(node.operands.back());
    if (!a || !b)
      return std::nullopt;
    return node.op == Op::Not ? !*a : node.op == Op::Or ? *a || *b : *a != *b;
  }

  //===-- Statements ------------------------------------------------------===//

  void releaseDownTo(size_t objects) {
    for (VarId object : reverse(drop_begin(living, objects)))
      emit({.code = Code::Release, .from = {variables.at(object)}});
  }

  void jump(LabelId label) {
    releaseDownTo(labels[label].objects);
    emit({.code = labels[label].address == None ? Code::Jump : Code::BackJump, .target = label});
  }

  void leave(ExprId result, StmtId id) {
    Register given = result == None ? produce({.code = Code::Forget}) : value(result);
    releaseDownTo(0);
    if (function == program.entry)
      emit({.code = Code::LeaveEntry, .from = {given}, .statement = id});
    if (program.functions[function].isAtomic)
      primitive(ThreadPrimitive::End);
    emit({.code = Code::Return, .from = {given}, .statement = id});
  }

  /// Compiles a block. Each of its declarations must come either before all its labels and the jumps to them, or after
  /// all its labels.
  void block(const Stmt &source, bool returns = false) {
    size_t outer = living.size();
    SmallVector<LabelId> ahead;
    for (StmtId item : source.items)
      if (program.stmt(item).kind == StmtKind::Label)
        ahead.push_back(named[item] = newLabel());
    for (StmtId item : source.items) {
      statement(item);
      for (LabelId label : ahead)
        if (labels[label].address == None)
          labels[label].objects = living.size();
    }
    if (returns)
      leave(None, None);
    else
      releaseDownTo(outer);
    living.resize(outer);
  }

  void test(StmtId id, LabelId otherwise) {
    if (ExprId condition = program.stmt(id).expr; condition != None) {
      Register holds = value(condition);
      emit({.code = Code::Branch, .target = otherwise, .from = {holds}, .statement = id});
    }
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
    Register rounds = purpose == Purpose::Run && !source.isUnbounded ? constant(0) : None;
    bool isTested = source.expr != None && knownValue(source.expr).value_or(0) == 0;
    LabelId head = newLabel();
    SaveAndRestore outerEnd(loopEnd, newLabel()), outerNext(loopNext, newLabel());
    // Emit a jump to the next instruction, so that this loop's head gets a different address from an enclosing loop's. Loops are identified by that address.
    jump(head);
    place(head);
    if (isTested && !source.isDoWhile)
      test(id, loopEnd);
    if (rounds != None)
      emit({.code = Code::Count, .to = rounds, .from = {rounds}, .statement = id});
    statement(source.first);
    place(loopNext);
    statement(source.second);
    if (isTested && source.isDoWhile)
      test(id, loopEnd);
    jump(head);
    place(loopEnd);
  }

  void declare(StmtId id, const Stmt &source) {
    const Variable &variable = program.variables[source.variable];
    Instruction made{.code = variable.isObject() ? Code::Declare : Code::Forget,
                     .to = variables.at(source.variable),
                     .constant = source.variable,
                     .size = out.storage[source.variable].bytes,
                     .statement = id};
    if (source.expr != None) {
      const ObjectType &element = program.types[program.innermost(variable.layout)];
      made.from = {elementsOf(value(source.expr), element)};
      made.size = element.bytes;
    }
    SaveAndRestore blamed(current, source.expr);
    emit(std::move(made));
    if (variable.isObject())
      living.push_back(source.variable);
  }

  void arbitrary(StmtId id, const Stmt &source) {
    if (source.kind == StmtKind::ArbitraryString) {
      Register string = value(source.expr);
      SaveAndRestore blamed(current, source.expr);
      emit({.code = Code::AnyString, .from = {string}, .constant = source.input, .statement = id});
    } else if (isInRegister(source.variable)) {
      emit({.code = Code::Input,
            .to = variables.at(source.variable),
            .constant = source.input,
            .type = program.variables[source.variable].type});
    } else {
      Register whole = locate(source.variable);
      emit({.code = Code::Arbitrary, .from = {whole}, .constant = source.input, .size = source.variable});
    }
  }

  void translate(StmtId id, const Stmt &source) {
    switch (source.kind) {
    case StmtKind::Evaluate:
      value(source.expr);
      return;
    case StmtKind::If:
      return branches(id, source);
    case StmtKind::Loop:
      return loop(id, source);
    case StmtKind::Block:
      return block(source);
    case StmtKind::Break:
      return jump(loopEnd);
    case StmtKind::Continue:
      return jump(loopNext);
    case StmtKind::Goto:
      return jump(named.at(source.label));
    case StmtKind::Label:
      return place(named.at(id));
    case StmtKind::Return:
      return leave(source.expr, id);
    case StmtKind::Assume:
    case StmtKind::Assert: {
      Register holds = value(source.expr);
      emit({.code = source.kind == StmtKind::Assume ? Code::Assume : Code::Assert, .from = {holds}, .statement = id});
      return;
    }
    case StmtKind::Declare:
      return declare(id, source);
    case StmtKind::Arbitrary:
    case StmtKind::ArbitraryString:
      return arbitrary(id, source);
    case StmtKind::Exit:
    case StmtKind::Unsupported:
      emit({.code = source.kind == StmtKind::Exit ? Code::Exit : Code::Unsupported, .statement = id});
      return;
    }
  }

  /// Compiles a statement. The registers of its expressions are reused afterward.
  void statement(StmtId id) {
    if (id == None)
      return;
    SaveAndRestore outside(current, None), within(currentStatement, id), used(nextRegister);
    Address first = here();
    translate(id, program.stmt(id));
    if (here() != first)
      out.statements[id] = first;
  }

  const Program &program;
  Purpose purpose;
  const Substitution &mutants;
  FunctionId function;
  Bytecode &out;
  Register registers = 0, nextRegister = 0;
  DenseMap<VarId, Register> variables;
  /// The operands that the enclosing assignments have already evaluated.
  SmallVector<std::pair<ExprId, Register>, 4> evaluated;
  const Expr *copied = nullptr;
  DenseSet<VarId> byteCopies; ///< The variables that received a copied byte, which may be uninitialized.
  std::vector<Label> labels;
  DenseMap<StmtId, LabelId> named;
  std::vector<VarId> living; ///< The local objects that have been declared in the open blocks.
  LabelId loopEnd = None, loopNext = None;
  ExprId current = None;
  StmtId currentStatement = None;
};

} // namespace

static Value initialValueOf(const Program &program, ScalarType type, int64_t bits) {
  if (!type.isPointer())
    return inMemory({bits}, type, program.isMath);
  if (FunctionId function = pointedFunction(program, bits); function != None)
    return {function, Value::Kind::Function};
  int64_t object = objectOf(bits), cell = cellOf(bits);
  if (!looksLikePointer(bits) || object > std::ssize(program.variables) || !program.variables[object - 1].isObject())
    return {bits};
  int64_t distance = byteOfCell(program, program.variables[object - 1], std::abs(cell));
  return Value::pointer(static_cast<ObjectId>(object), cell < 0 ? -distance : distance);
}

static Bytecode::Storage storageOf(const Program &program, const Variable &variable) {
  Bytecode::Storage storage{byteOfCell(program, variable, variable.cells()),
                            variable.isAggregate ? program.types[variable.layout].alignment : variable.type.bytes()};
  // The x86-64 ABI aligns every array of at least 16 bytes to 16.
  if (variable.layout != None && program.types[variable.layout].kind == ObjectType::Kind::Array &&
      (storage.bytes >= 16 || variable.length == 0))
    storage.alignment = 16;
  for (auto [cell, bits] : enumerate(variable.initial))
    if (ScalarType type = program.cellType(variable, static_cast<int64_t>(cell)); bits)
      storage.initial.push_back({byteOfCell(program, variable, static_cast<int64_t>(cell)),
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

Bytecode compile(const Program &program, Purpose purpose, Bytecode given) {
  Bytecode code = std::move(given);
  code.instructions.reserve(code.instructions.size() + program.exprs.size() + program.stmts.size());
  code.routines.resize(program.functions.size());
  code.statements.resize(program.stmts.size(), None);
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
  FunctionCompiler(program, Purpose::Run, mutants, function, code).run(localsOfFunctions(program)[function]);
}

} // namespace tenon::seq::bytecode
