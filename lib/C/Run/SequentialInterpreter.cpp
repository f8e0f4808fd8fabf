//===- SequentialInterpreter.cpp - Running a C program --------------------===//

#include "tenon/C/Run/SequentialInterpreter.h"

#include "SequentialMemory.h"
#include "tenon/C/Read/CLibraryFaults.h"

#include "tenon/Support/Host/Stack.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Format.h"

#include <algorithm>

namespace tenon::seq {

class Interpreter::Machine {
public:
  virtual ~Machine() = default;
  virtual Outcome run(const InputValues &inputs, const RunOptions &options, const Substitution &mutants,
                      llvm::ArrayRef<Number> unknowns, RunObserver *observer) = 0;
  virtual Number valueOf(VarId variable, uint64_t element) = 0;
};

template <typename Arithmetic> class Interpreter::MachineOf final : public Machine {
  using Value = typename Arithmetic::Value;
  enum class Flow : uint8_t { Next, Break, Continue, Return, Goto, Stop };
  using Memory = SequentialMemory<Value>;
  using Object = typename Memory::Object;
  /// The value of a scalar, or the pointer to the object of a variable.
  struct Slot {
    Value value = Value(0);
    bool isSet = true, isObject = false;
  };

public:
  explicit MachineOf(const Program &sequential)
      : program(sequential), memory(sequential), localsOf(sequential.functions.size()) {
    for (VarId id = 0; id < program.variables.size(); ++id) {
      const Variable &variable = program.variables[id];
      int64_t first = variable.isObject() ? pointerTo(id + 1) : variable.initial.empty() ? 0 : variable.initial[0];
      initial.push_back({Value(first), true, variable.isObject()});
      if (variable.function != None)
        localsOf[variable.function].push_back(id);
    }
  }

  Outcome run(const InputValues &values, const RunOptions &runOptions, const Substitution &mutants,
              llvm::ArrayRef<Number> unknownValues, RunObserver *runObserver) override {
    for (size_t id = resolved.size(); id < program.exprs.size(); ++id)
      resolved.push_back(static_cast<ExprId>(id));
    for (auto [site, replacement] : mutants)
      resolved[site] = replacement;
    slots = initial;
    memory.reset();
    depths.assign(program.functions.size(), 0);
    depths[program.entry] = 1;
    stackBase = reinterpret_cast<uintptr_t>(__builtin_frame_address(0));
    stackRoom = stackSize().value_or(UsualStack) / 2;
    textPointer = digitsPointer = 0;
    stopped = false;
    taken.assign(program.inputs.size(), 0);
    inputs = &values;
    options = runOptions;
    options.checkBounds |= options.checkUndefined;
    options.checkUnset |= options.checkUndefined;
    unknowns = unknownValues;
    observer = runObserver;
    steps = 0;
    outcome = {};
    if (observer)
      observer->entered(None, program.entry);
    execute(program.start);
    execute(program.functions[program.entry].body);
    outcome.steps = steps;
    for (auto [site, replacement] : mutants)
      resolved[site] = site;
    return outcome;
  }

  Number valueOf(VarId variable, uint64_t element) override {
    const Variable &info = program.variables[variable];
    auto cell = static_cast<int64_t>(element);
    if (cell >= info.cells() || slots.empty())
      return Number(0);
    Value held =
        info.isObject() ? memory.get(memory.at(addressOf(variable)), cell).value_or(Value(0)) : slots[variable].value;
    return Arithmetic::toNumber(program.cellType(info, cell), held);
  }

private:
  LLVM_ATTRIBUTE_NOINLINE Flow stop(Outcome::Kind kind, StmtId statement, ExprId expr, const char *what = "",
                                    const llvm::Twine &detail = "") {
    if (!std::exchange(stopped, true))
      outcome = {kind, statement, expr, what, detail.str()};
    return Flow::Stop;
  }
  bool isStopped() const { return stopped; }
  void undefined(ExprId site, const char *what, const llvm::Twine &detail = "") {
    if (options.checkUndefined)
      stop(Outcome::Kind::Undefined, None, site, what, detail);
  }
  bool spend(int64_t count) {
    steps += static_cast<uint64_t>(count);
    if (steps > options.maxSteps || memory.isExhausted())
      stop(Outcome::Kind::StepsExhausted, None, None);
    return !isStopped();
  }

  //===-- Memory ----------------------------------------------------------===//

  static int64_t asInteger(const Value &value) { return Arithmetic::toIndex(ScalarType::wide(), value); }
  int64_t addressOf(VarId variable) const { return asInteger(slots[variable].value); }
  /// The value of an index, a count or a pointer.
  int64_t integer(ExprId site) { return Arithmetic::toIndex(program.exprs[resolved[site]].type, value(site)); }

  std::string nameOf(const Object &object, std::optional<int64_t> cell = std::nullopt) const {
    if (object.variable == None)
      return "memory of the heap";
    const Variable &variable = program.variables[object.variable];
    if (variable.isHidden)
      return variable.isLiteral ? "a string literal" : "a temporary value";
    return "`" + (cell ? program.cellName(variable, *cell) : variable.name) + "`";
  }

  /// Says why a cell of the object of a pointer is not there.
  LLVM_ATTRIBUTE_NOINLINE void miss(ExprId site, int64_t pointer, int64_t cell,
                                    const char *what = "access outside of the array") {
    if (!options.checkBounds)
      return;
    const Object &object = memory.at(pointer);
    auto report = [&](const char *why, const llvm::Twine &detail) {
      stop(Outcome::Kind::OutOfBounds, None, site, why, detail);
    };
    if (!object.stamp)
      return report(objectOf(pointer) ? "use of an invalid pointer" : "use of a NULL pointer", "");
    if (!object.lives)
      return report("use of a dangling pointer",
                    nameOf(object) + (object.variable == None ? " has been freed" : " exists no more"));
    if (cell >= 0 && cell < object.count)
      return report("access beyond a member or with a wrong type", "in " + nameOf(object));
    int64_t step = object.structure == None ? 1 : program.types[program.innermost(object.structure)].cells;
    report(what, "index " + llvm::Twine(llvm::divideFloorSigned(cell, step)) + " of " + nameOf(object) +
                     ", whose length is " + llvm::Twine(object.count / step));
  }

  /// The object that has these cells, or null: then the run may have stopped.
  Object *reach(ExprId site, int64_t pointer, int64_t cell, std::optional<ScalarType> type, int64_t count,
                bool isWrite) {
    Object &object = memory.at(pointer);
    if (!object.lives || cell < 0 || count < 0 || count > object.count - cell)
      miss(site, pointer, cell < 0 ? cell : std::max(cell, object.count));
    else if (type && !memory.fits(object, cell, *type, count))
      miss(site, pointer, cell);
    else if (isWrite && object.isLiteral && options.checkUndefined)
      undefined(site, "write to a string literal");
    else if (!isStopped())
      return &object;
    return nullptr;
  }

  LLVM_ATTRIBUTE_NOINLINE Value unset(ExprId site, const Object &object, int64_t cell) {
    stop(Outcome::Kind::Undefined, None, site, "uninitialized read", nameOf(object, cell) + " has no value");
    return Value(0);
  }

  Value load(ExprId site, int64_t pointer, int64_t cell, ScalarType type) {
    const Object *object = reach(site, pointer, cell, type, 1, false);
    if (!object)
      return Value(0);
    std::optional<Value> held = memory.get(*object, cell);
    return held ? Arithmetic::normalize(type, *held) : unset(site, *object, cell);
  }

  LLVM_ATTRIBUTE_NOINLINE Value readVariable(ExprId site, const Expr &node) {
    if (slots[node.variable].isObject)
      return load(site, addressOf(node.variable), 0, node.type);
    Object scalar;
    scalar.variable = node.variable;
    return unset(site, scalar, 0);
  }

  Value offset(ExprId site, const Expr &node) {
    int64_t pointer = integer(node.operands[0]), index = integer(node.operands[1]);
    int64_t most = MostCells / std::abs(node.constant);
    int64_t cell = cellOf(pointer) + std::clamp<int64_t>(index, -pointerTo(1), pointerTo(1)) * node.constant;
    if (const Object &object = memory.at(pointer); index && (!object.lives || cell < 0 || cell > object.count))
      miss(site, pointer, cell, node.isImplicit ? "access outside of the array" : "pointer outside of the array");
    return Value(pointerTo(objectOf(pointer)) + (index < -most || index > most ? -2 * MostCells : cellOf(cell)));
  }

  LLVM_ATTRIBUTE_NOINLINE Value checkedIndex(ExprId site, const Expr &node) {
    Value result = value(node.operands[0]);
    int64_t index = Arithmetic::toIndex(node.type, result), length = integer(node.operands[1]);
    if (options.checkBounds && (index < 0 || index >= length))
      stop(Outcome::Kind::OutOfBounds, None, site, "access outside of the array",
           "index " + llvm::Twine(index) + ", but the length is " + llvm::Twine(length));
    return result;
  }

  LLVM_ATTRIBUTE_NOINLINE int64_t distance(ExprId site, const Expr &node) {
    int64_t a = integer(node.operands[0]), b = integer(node.operands[1]);
    if (objectOf(a) != objectOf(b))
      undefined(site, "pointers into different objects");
    return cellOf(a) - cellOf(b);
  }

  /// What new memory holds that takes no arbitrary values.
  int blank() const { return options.checkUnset || !options.input ? Memory::Unset : 0; }

  void fillOrCopy(ExprId site, const Expr &node, int64_t to, int64_t from, int64_t count) {
    bool isFill = static_cast<Primitive>(node.constant) == Primitive::Fill;
    std::optional<ScalarType> type = scalarPointee(program, node);
    Object *target = reach(site, to, cellOf(to), type, count, true);
    const Object *source = isFill ? target : reach(site, from, cellOf(from), type, count, false);
    if (target && isFill && count == target->count)
      return memory.clear(*target, static_cast<int>(from));
    if (!target || !source || !spend(count))
      return;
    for (int64_t done = 0; done < count; ++done) {
      int64_t i = to < from ? done : count - 1 - done, cell = cellOf(to) + i;
      memory.put(*target, cell,
                 isFill ? Value(filledWith(memory.typeAt(*target, cell), from))
                        : memory.get(*source, cellOf(from) + i));
    }
  }

  /// The object is never written to, so its length may change.
  int64_t digitsOf(const Expr &node, double real, char letter, int precision, bool hasPoint) {
    std::string format = (hasPoint ? "%#.*" : "%.*") + std::string(1, letter), printed;
    llvm::raw_string_ostream(printed) << llvm::format(format.c_str(), precision, real);
    digits.assign(printed.begin(), printed.end());
    if (!digitsPointer)
      digitsPointer = memory.create(None, node.type.pointee, 0, 0);
    memory.at(digitsPointer).initial = digits;
    memory.at(digitsPointer).count = std::ssize(digits) + 1;
    return digitsPointer;
  }

  /// The length and the value of the number with which a string begins.
  std::pair<int64_t, double> readReal(ExprId site, int64_t pointer, int64_t most, bool isFloat) {
    std::string word;
    for (int64_t i = 0; i < most && spend(1); ++i) {
      auto c = static_cast<char>(asInteger(load(site, pointer, cellOf(pointer) + i, ScalarType::character())));
      if (!llvm::isAlnum(c) && !llvm::StringRef("+-.").contains(c))
        break;
      word += c;
    }
    char *end = nullptr;
    double real = isFloat ? std::strtof(word.c_str(), &end) : std::strtod(word.c_str(), &end);
    return {end - word.c_str(), real};
  }

  LLVM_ATTRIBUTE_NOINLINE int64_t primitive(ExprId site, const Expr &node) {
    int64_t given[4] = {};
    for (size_t i = 0; i < node.operands.size(); ++i)
      given[i] = integer(node.operands[i]);
    if (!spend(0))
      return 0;
    if (node.constant == IsStrictPrimitive)
      return options.checkUndefined;
    if (node.constant == IsKnownPrimitive)
      return 1;
    if (node.constant >= FirstFaultPrimitive) {
      const LibraryFault &fault = LibraryFaults[node.constant - FirstFaultPrimitive];
      std::string detail = fault.detail;
      for (size_t i = 0; i < node.operands.size(); ++i)
        detail.replace(detail.find('#'), 1, std::to_string(given[i]));
      undefined(site, fault.what, detail);
      return 0;
    }
    switch (static_cast<Primitive>(node.constant)) {
    case Primitive::Allocate:
      return given[0] < 0 || given[0] > MostCells ? 0 : memory.create(None, node.type.pointee, given[0], blank());
    case Primitive::Free:
      if (Object &object = memory.at(given[0]); object.lives && object.variable == None && cellOf(given[0]) == 0)
        object.lives = false;
      else
        undefined(site, "invalid `free`",
                  object.lives || object.variable != None ? "`malloc` has not given this pointer"
                                                          : "the memory has been freed before");
      return 0;
    case Primitive::Extent:
      return memory.at(given[0]).lives ? memory.at(given[0]).count : -1;
    case Primitive::Fill:
    case Primitive::Copy:
      fillOrCopy(site, node, given[0], given[1], given[2]);
      return given[0];
    case Primitive::Text:
      if (options.input && !textPointer) {
        text.assign(options.input->begin(), options.input->end());
        textPointer = memory.create(None, node.type.pointee, std::ssize(text) + 1, 0);
        memory.at(textPointer).initial = text;
      }
      return textPointer;
    case Primitive::Digits:
      return digitsOf(node, realOf(given[0]), static_cast<char>(given[1]), static_cast<int>(given[2]), given[3]);
    case Primitive::Span:
      return readReal(site, given[0], given[1], false).first;
    case Primitive::Real:
      return bitsOf(readReal(site, given[0], given[1], given[2]).second);
    case Primitive::Put:
      if (options.output && !options.output(static_cast<char>(given[0])))
        stop(Outcome::Kind::WrongOutput, None, site, "wrong output");
      return 0;
    }
    return 0;
  }

  //===-- Inputs ----------------------------------------------------------===//

  Value take(InputId input, ScalarType type, uint64_t element) {
    size_t position = taken[input]++;
    Value value(0);
    if (input < inputs->size() && position < (*inputs)[input].size())
      value = Arithmetic::normalize(type, Arithmetic::fromNumber((*inputs)[input][position]));
    if (observer)
      observer->took(input, element, Arithmetic::toNumber(type, value));
    return value;
  }

  /// A pointer has no arbitrary value: it is NULL.
  void takeAll(const Stmt &statement) {
    const Variable &variable = program.variables[statement.variable];
    for (int64_t i = 0; i < variable.cells(); ++i) {
      ScalarType type = program.cellType(variable, i);
      Value given = take(statement.input, type, static_cast<uint64_t>(i));
      if (type.isPointer())
        continue;
      if (variable.isObject())
        memory.put(memory.at(addressOf(statement.variable)), i, given);
      else
        slots[statement.variable].value = given;
    }
  }

  LLVM_ATTRIBUTE_NOINLINE void takeString(const Stmt &statement) {
    int64_t pointer = integer(statement.expr), first = cellOf(pointer);
    const Object *object = reach(statement.expr, pointer, first, ScalarType::character(), 1, false);
    for (int64_t i = first; object && i < object->count; ++i)
      memory.put(*object, i,
                 i + 1 == object->count
                     ? Value(0)
                     : take(statement.input, ScalarType::character(), static_cast<uint64_t>(i - first)));
  }

  LLVM_ATTRIBUTE_NOINLINE void declare(const Stmt &statement) {
    const Variable &variable = program.variables[statement.variable];
    bool isArbitrary = !options.checkUnset && statement.input != None;
    slots[statement.variable] = {Value(0), !options.checkUnset, variable.isObject()};
    if (variable.isObject()) {
      int64_t count = statement.expr == None ? variable.cells() : integer(statement.expr);
      if (count < 1 || count > MostCells) {
        undefined(statement.expr, "invalid length of an array",
                  "`" + variable.name + "` would hold " + llvm::Twine(count) + " values");
        count = 0;
      }
      slots[statement.variable].value =
          Value(memory.create(statement.variable, variable.layout, count, isArbitrary ? 0 : blank()));
      spend(0);
    }
    if (isArbitrary && !isStopped() && (!options.input || statement.input < inputs->size()))
      takeAll(statement);
  }

  //===-- Expressions -----------------------------------------------------===//

  bool isTrue(ExprId id) { return value(id) != 0; }

  LLVM_ATTRIBUTE_NOINLINE void reportArithmetic(ExprId site, const Expr &node, const char *what, const Value &a,
                                                const Value &b) {
    undefined(site, what,
              describeOperation(node.op, Arithmetic::toNumber(node.type, a), Arithmetic::toNumber(node.type, b)));
  }

  LLVM_ATTRIBUTE_NOINLINE Value floating(ExprId site, const Expr &node) {
    ScalarType from = program.exprs[resolved[node.operands[0]]].type;
    int64_t a = asInteger(value(node.operands[0])),
            b = node.operands.size() > 1 ? asInteger(value(node.operands[1])) : 0;
    FloatingResult result = computeFloating(node, from, a, b);
    if (!result.isDefined)
      undefined(site, "conversion out of range",
                printFloating(from, a) + " does not fit into " + (node.type.isSigned ? "a signed" : "an unsigned") +
                    " integer of " + llvm::Twine(unsigned(node.type.width)) + " bits");
    return Value(result.value);
  }

  Value arithmetic(ExprId site, const Expr &node) {
    if (node.type.isFloat)
      return floating(site, node);
    Value a = node.op == Op::Negate ? Value(0) : value(node.operands[0]), b = value(node.operands.back());
    if (const char *what = options.checkUndefined ? Arithmetic::fault(node, a, b) : nullptr)
      reportArithmetic(site, node, what, a, b);
    return Arithmetic::binary(node.op == Op::Negate ? Op::Subtract : node.op, node.type, a, b);
  }

  Value compare(ExprId site, const Expr &node) {
    ScalarType type = program.exprs[resolved[node.operands[0]]].type;
    if (type.isFloat)
      return floating(site, node);
    bool isOrder = type.isPointer() && node.op < Op::Equal;
    Value a = isOrder ? Value(distance(site, node)) : value(node.operands[0]),
          b = isOrder ? Value(0) : value(node.operands[1]);
    return Value(Arithmetic::compare(node.op, type, a, b));
  }

  /// The index or the pointer comes before the value.
  LLVM_ATTRIBUTE_NOINLINE Value assign(ExprId id, const Expr &node) {
    int64_t way = node.operands.size() > 1 ? integer(node.operands[1]) : 0;
    Value now = value(node.operands[0]), before(0);
    VarId variable = node.variable;
    int64_t cell = node.op == Op::Store ? cellOf(way) : way;
    if (isStopped())
      return now;
    if (node.op == Op::Assign && !slots[variable].isObject) {
      before = std::exchange(slots[variable].value, now);
      slots[variable].isSet = true;
    } else if (Object *object = reach(id, node.op == Op::Store ? way : addressOf(variable), cell, node.type, 1, true)) {
      if (node.isPostfix)
        before = Arithmetic::normalize(node.type, memory.get(*object, cell).value_or(before));
      memory.put(*object, cell, now);
      variable = object->variable;
    } else {
      return node.isPostfix ? before : now;
    }
    if (observer)
      observer->assigned(id, variable, static_cast<uint64_t>(cell), Arithmetic::toNumber(node.type, now));
    return node.isPostfix ? before : now;
  }

  /// This tells a runaway recursion from a deep one. Without optimization, a call with an argument takes at least 32
  /// bytes, and a cell at least one. Large arrays in a few calls are not held against a program.
  bool overflowsUsualStack() const {
    constexpr size_t FewCalls = 10'000, LeastFrame = 32;
    return openCalls > FewCalls && openCalls * LeastFrame + memory.localCells() > UsualStack;
  }

  LLVM_ATTRIBUTE_NOINLINE Value call(ExprId id, const Expr &node) {
    const Function &callee = program.functions[node.callee];
    llvm::SmallVector<Value, 8> values;
    for (ExprId argument : node.operands)
      values.push_back(value(argument));
    if (depths[node.callee] > options.bound)
      stop(Outcome::Kind::BoundReached, None, id);
    if (overflowsUsualStack())
      stop(Outcome::Kind::StackOverflow, None, id);
    if (stackBase - reinterpret_cast<uintptr_t>(__builtin_frame_address(0)) > stackRoom)
      stop(Outcome::Kind::TooDeep, None, id);
    if (isStopped())
      return Value(0);
    if (observer)
      observer->entered(id, node.callee);
    if (depths[node.callee]++ > 0)
      for (VarId local : localsOf[node.callee])
        aside.push_back(slots[local]);
    for (size_t i = 0; i < values.size(); ++i) {
      VarId parameter = callee.parameters[i];
      slots[parameter].value = values[i];
      if (observer)
        observer->passed(id, parameter, Arithmetic::toNumber(program.variables[parameter].type, values[i]));
    }
    if (callee.result)
      slots[callee.resultVariable] = {Value(0), false};
    ++openCalls;
    execute(callee.body);
    --openCalls;
    // The library has no text to show, so its errors are those of the call.
    if (isStopped() && callee.isLibrary && outcome.isUndefined() && outcome.expr != None &&
        !program.exprs[outcome.expr].source.range.isValid())
      outcome.expr = id;
    if (isStopped() && callee.isLibrary && outcome.kind == Outcome::Kind::AssertionFailed && outcome.expr == None &&
        !program.stmts[outcome.statement].range.isValid())
      outcome.expr = id;
    if (isStopped() && callee.isLibrary && outcome.kind == Outcome::Kind::BoundReached && outcome.statement != None &&
        program.stmts[outcome.statement].kind == StmtKind::Unsupported)
      outcome.expr = id;
    Slot result = callee.result ? slots[callee.resultVariable] : Slot();
    if (--depths[node.callee] > 0)
      for (VarId local : llvm::reverse(localsOf[node.callee]))
        slots[local] = aside.pop_back_val();
    if (observer && !isStopped())
      observer->left(node.callee);
    if (!result.isSet && !node.isDiscarded)
      undefined(id, "missing return value", "`" + llvm::Twine(callee.name) + "` gives back no value");
    return result.value;
  }

  Value value(ExprId site) {
    ExprId id = resolved[site];
    if (++steps > options.maxSteps)
      stop(Outcome::Kind::StepsExhausted, None, None);
    if (isStopped())
      return Value(0);
    const Expr &node = program.exprs[id];
    switch (node.op) {
    case Op::Constant:
      return Arithmetic::fromConstant(node.constant);
    case Op::Unknown: {
      size_t number = static_cast<size_t>(node.constant);
      return number < unknowns.size() ? Arithmetic::normalize(node.type, Arithmetic::fromNumber(unknowns[number]))
                                      : Value(0);
    }
    case Op::Variable:
      if (const Slot &slot = slots[node.variable]; slot.isSet && !slot.isObject)
        return slot.value;
      return readVariable(site, node);
    case Op::Element:
      return load(site, addressOf(node.variable), integer(node.operands[0]), node.type);
    case Op::Load: {
      int64_t pointer = integer(node.operands[0]);
      return load(site, pointer, cellOf(pointer), node.type);
    }
    case Op::Address:
      return slots[node.variable].value;
    case Op::Offset:
      return offset(site, node);
    case Op::Index:
      return checkedIndex(site, node);
    case Op::Distance:
      return Value(distance(site, node) / node.constant);
    case Op::Primitive:
      return Value(primitive(site, node));
    case Op::Input:
      return take(node.input, node.type, 0);
    case Op::Not:
      return Value(!isTrue(node.operands[0]));
    case Op::Complement:
      return Arithmetic::binary(Op::Subtract, node.type, Value(-1), value(node.operands[0]));
    case Op::Convert:
      if (node.type.isFloat || program.exprs[node.operands[0]].type.isFloat)
        return floating(site, node);
      return Arithmetic::normalize(node.type, value(node.operands[0]));
    case Op::Less:
    case Op::LessEqual:
    case Op::Greater:
    case Op::GreaterEqual:
    case Op::Equal:
    case Op::NotEqual:
      return compare(site, node);
    case Op::And:
      return Value(isTrue(node.operands[0]) && isTrue(node.operands[1]));
    case Op::Or:
      return Value(isTrue(node.operands[0]) || isTrue(node.operands[1]));
    case Op::Conditional:
      return value(node.operands[isTrue(node.operands[0]) ? 1 : 2]);
    case Op::Call:
      return call(site, node);
    case Op::Assign:
    case Op::Store:
      return assign(site, node);
    case Op::Comma:
      value(node.operands[0]);
      return value(node.operands[1]);
    default:
      return arithmetic(site, node);
    }
  }

  //===-- Statements ------------------------------------------------------===//

  bool decide(StmtId id, ExprId condition) {
    bool result = isTrue(condition);
    if (observer && !isStopped())
      observer->decided(id, result);
    return result;
  }

  Flow loop(StmtId id, const Stmt &statement, bool isBounded) {
    for (uint64_t entered = 0;; ++entered) {
      bool isTested = statement.expr != None && !(statement.isDoWhile && entered == 0);
      if (isTested && !decide(id, statement.expr))
        break;
      if (isStopped())
        return Flow::Stop;
      if (isBounded && entered >= options.bound && entered >= options.rounds.lookup(id))
        return stop(Outcome::Kind::BoundReached, id, None);
      if (++steps > options.maxSteps)
        return stop(Outcome::Kind::StepsExhausted, id, None);
      Flow flow = execute(statement.first);
      if (flow == Flow::Break)
        break;
      if (flow == Flow::Return || flow == Flow::Goto || flow == Flow::Stop)
        return flow;
      if (statement.second != None && execute(statement.second) == Flow::Stop)
        return Flow::Stop;
    }
    return isStopped() ? Flow::Stop : Flow::Next;
  }

  Flow claim(StmtId id, const Stmt &statement) {
    bool isTrue = decide(id, statement.expr);
    if (isStopped())
      return Flow::Stop;
    if (isTrue)
      return Flow::Next;
    return stop(statement.kind == StmtKind::Assert ? Outcome::Kind::AssertionFailed : Outcome::Kind::AssumptionFailed,
                id, None);
  }

  Flow giveBack(StmtId id, const Stmt &statement) {
    if (statement.expr == None)
      return Flow::Return;
    Value result = value(statement.expr);
    if (isStopped())
      return Flow::Stop;
    VarId place = statement.variable;
    slots[place] = {result};
    if (observer)
      observer->returned(id, Arithmetic::toNumber(program.variables[place].type, result));
    return Flow::Return;
  }

  Flow block(const Stmt &statement) {
    size_t mark = memory.mark();
    Flow flow = Flow::Next;
    for (StmtId item : statement.items)
      if (flow == Flow::Next || (flow == Flow::Goto && item == label))
        flow = execute(item);
    memory.release(mark);
    return flow;
  }

  Flow execute(StmtId id) {
    if (id == None)
      return Flow::Next;
    const Stmt &statement = program.stmts[id];
    switch (statement.kind) {
    case StmtKind::Evaluate:
      value(statement.expr);
      break;
    case StmtKind::If: {
      bool isThen = decide(id, statement.expr);
      return isStopped() ? Flow::Stop : execute(isThen ? statement.first : statement.second);
    }
    case StmtKind::Loop:
      return loop(id, statement, !statement.isUnbounded);
    case StmtKind::Block:
      return block(statement);
    case StmtKind::Goto:
      label = statement.label;
      return Flow::Goto;
    case StmtKind::Label:
      break;
    case StmtKind::Exit:
      return stop(Outcome::Kind::Finished, None, None);
    case StmtKind::Unsupported:
      return stop(Outcome::Kind::BoundReached, id, None);
    case StmtKind::Declare:
      declare(statement);
      break;
    case StmtKind::Break:
      return Flow::Break;
    case StmtKind::Continue:
      return Flow::Continue;
    case StmtKind::Return:
      return giveBack(id, statement);
    case StmtKind::Assume:
    case StmtKind::Assert:
      return claim(id, statement);
    case StmtKind::Arbitrary:
      takeAll(statement);
      break;
    case StmtKind::ArbitraryString:
      takeString(statement);
      break;
    }
    return isStopped() ? Flow::Stop : Flow::Next;
  }

  const Program &program;
  Memory memory;
  std::vector<Slot> initial, slots;
  std::vector<std::vector<VarId>> localsOf;
  std::vector<unsigned> depths;     ///< How many calls of each function have not returned.
  llvm::SmallVector<Slot, 0> aside; ///< The locals of all but the last of them.
  static constexpr size_t UsualStack = 8 << 20;
  size_t openCalls = 0, stackRoom = 0;
  uintptr_t stackBase = 0;
  std::vector<int64_t> text;   ///< The standard input.
  std::vector<int64_t> digits; ///< What Primitive::Digits has given last.
  int64_t textPointer = 0, digitsPointer = 0;
  StmtId label = None; ///< Of Flow::Goto.
  bool stopped = false;
  std::vector<ExprId> resolved; ///< What stands at each site.
  std::vector<size_t> taken;    ///< Of each input.
  const InputValues *inputs = nullptr;
  RunOptions options;
  llvm::ArrayRef<Number> unknowns;
  RunObserver *observer = nullptr;
  uint64_t steps = 0;
  Outcome outcome;
};

Interpreter::Interpreter(const Program &program) {
  if (program.isMath)
    machine = std::make_unique<MachineOf<MathArithmetic>>(program);
  else
    machine = std::make_unique<MachineOf<WordArithmetic>>(program);
}

Interpreter::~Interpreter() = default;

Outcome Interpreter::run(const InputValues &inputs, const RunOptions &options, const Substitution &mutants,
                         llvm::ArrayRef<Number> unknowns, RunObserver *observer) {
  return machine->run(inputs, options, mutants, unknowns, observer);
}

Number Interpreter::valueOf(VarId variable, uint64_t element) const {
  return machine->valueOf(variable, element);
}

} // namespace tenon::seq
