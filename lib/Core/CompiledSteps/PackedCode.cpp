//===- PackedCode.cpp - Terms over packed states --------------------------===//

#include "PackedCode.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/TermInterpreter.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

PackedLayout::PackedLayout(const ProgramSystem &system, unsigned listLength, const BitVector &pinned)
    : variables(system.variables), rows(variables),
      cells(rows.offset(static_cast<VariableId>(system.variables.size()))), flags(variables.size()) {
  unsigned used = 0;
  auto fieldFor = [&](SmallDomain domain) {
    unsigned bits = Log2_64_Ceil(domain.size());
    if (bits == 0)
      return BitField{.domain = domain};
    if (used + bits > 64) {
      ends.push_back(0);
      used = 0;
    }
    unsigned shift = std::exchange(used, used + bits);
    ends.back() |= uint64_t(1) << (used - 1);
    return BitField{static_cast<uint32_t>(words() - 1), shift, maskTrailingOnes<uint64_t>(bits) << shift, domain};
  };
  auto addVariable = [&](VariableId id) {
    constexpr uint64_t LeastSaving = 4;
    const Sort &sort = variables[id].sort;
    PackedFlags &set = flags[id];
    set.length = sort.element == SortKind::Bool ? static_cast<int64_t>(sort.length) : 0;
    set.firstBit = static_cast<int64_t>(64 * (words() - 1) + used);
    if (set.length != 0 && !(id < pinned.size() && pinned[id]) &&
        LeastSaving * listLength * Log2_64_Ceil(sort.length + 1) <= sort.length)
      while (set.list.size() < listLength)
        set.list.push_back(fieldFor({0, set.length}));
    SmallDomain domain = *FiniteStates::domainOf(variables[id]);
    for (size_t i = 0; set.list.empty() && i < rows.size(id); ++i)
      cells[rows.offset(id) + i] = fieldFor(domain);
  };
  hasBegun = fieldFor({0, 1});
  for (auto [component, program] : enumerate(system.components)) {
    locations.push_back(fieldFor({0, std::max<int64_t>(std::ssize(program.locations), 1) - 1}));
    for (auto [id, variable] : enumerate(system.variables))
      if (variable.component == component)
        addVariable(id);
  }
  if (system.monitor) // ERROR is -1.
    locations.push_back(fieldFor({-1, std::ssize(system.monitor->program.locations) - 1}));
}

PackedLayout::PackedLayout(ArrayRef<ProgramVariable> rowVariables)
    : variables(rowVariables), rows(variables), cells(rows.offset(static_cast<VariableId>(variables.size()))),
      flags(variables.size()), ends(cells.size(), uint64_t(1) << 63) {
  for (auto [word, cell] : enumerate(cells))
    cell = {static_cast<uint32_t>(word), 0, UINT64_MAX, {}};
}

Place PackedLayout::placeOf(const uint64_t *state) const {
  Place place;
  for (const BitField &field : locations)
    place.push_back(static_cast<Location>(field.get(state)));
  return place;
}

//===----------------------------------------------------------------------===//
// Compiling
//===----------------------------------------------------------------------===//

PackedCode::PackedCode(const PackedLayout &fields, ArrayRef<StepInput> inputs) : layout(fields) {
  for (const StepInput &input : inputs) {
    inputOffsets.push_back(domains.size());
    inputSorts.push_back(input.name->sort());
    chooseValues(input, [&](SmallDomain domain) { return domains.emplace_back(domain).low; });
  }
}

std::vector<DataValue> PackedCode::inputValues(const int64_t *sent) const {
  std::vector<DataValue> values;
  for (const Sort &sort : inputSorts) {
    values.push_back({sort, {}});
    for (uint64_t i = 0; i < std::max<uint64_t>(sort.length, 1); ++i)
      values.back().elements.emplace_back(DynamicAPInt(*sent++));
  }
  return values;
}

PackedCode::Node PackedCode::compile(Term term) {
  constexpr uint32_t MaxDepth = 500; // The machine recurses.
  constexpr unsigned MaxWidth = 32;  // A shift must fit before it wraps around.
  Sort sort = term->sort().kind == SortKind::Array ? term->sort().elementSort() : term->sort();
  if (sort.kind == SortKind::Real || (sort.kind == SortKind::Bits && sort.width > MaxWidth))
    return {};
  if (isConstant(term)) {
    const DynamicAPInt &number = term->constant().numerator;
    if (number < INT64_MIN || number > INT64_MAX)
      return {};
    return {.kind = Kind::Constant, .number = static_cast<int64_t>(number)};
  }
  if (term->op() == TermOp::Index)
    return compileIndex(term);
  if (term->op() == TermOp::Variable) {
    VariableId id = term->variable();
    if (id >= FirstInput && !knowsInputs)
      return term->sort().kind == SortKind::Array ? Node() : Node{.kind = Kind::Input, .number = id - FirstInput};
    if (id >= FirstInput)
      return {.kind = Kind::Input, .clocks = 1, .number = static_cast<int64_t>(inputOffsets[id - FirstInput])};
    return {.kind = Kind::Cell, .first = id, .number = static_cast<int64_t>(layout.rows.offset(id))};
  }
  Node node{.kind = Kind::Operator,
            .op = term->op(),
            .width = static_cast<uint8_t>(sort.kind == SortKind::Bits ? sort.width : 0),
            .first = static_cast<uint32_t>(operands.size()),
            .count = static_cast<uint32_t>(term->operands().size()),
            .number = static_cast<int64_t>(term->operand(0)->sort().length)};
  for (Term index : term->freeIndices())
    node.clocks |= nodes[numbers.lookup(index)].clocks;
  for (Term operand : term->operands()) {
    const Node &part = nodes[operands.emplace_back(numbers.lookup(operand))];
    node.depth = std::max(node.depth, part.depth + 1);
    node.clocks |= part.clocks & 1;
  }
  // What a loop does not change is computed once.
  for (uint32_t operand : ArrayRef(operands).drop_front(node.first))
    nodes[operand].isShared |= nodes[operand].clocks != node.clocks || isBinder(node.op);
  if (isBinder(node.op))
    compileLoop(term, node);
  return node.depth > MaxDepth ? Node{.depth = node.depth} : node;
}

PackedCode::Root PackedCode::add(Term term) {
  if (auto found = numbers.find(term); found != numbers.end()) {
    nodes[found->second].isShared = true;
    return {term, found->second};
  }
  SmallDenseSet<Term, 16> unused;
  for (Term part : subtermsOf(term)) {
    if (!numbers.try_emplace(part, static_cast<uint32_t>(nodes.size())).second)
      continue;
    for (Term operand : part->operands())
      nodes[numbers.lookup(operand)].isShared |= !unused.erase(operand);
    nodes.push_back(compile(part));
    unused.insert(part);
  }
  return {term, numbers.lookup(term)};
}

//===----------------------------------------------------------------------===//
// Running
//===----------------------------------------------------------------------===//

/// The loops of one step may take so many values in one state, which takes about a second. The interpreter is slower.
static constexpr int64_t MaxRounds = int64_t(1) << 26, MaxSlowRounds = MaxRounds / 32;

void PackedMachine::load(const PackedCode &source, const uint64_t *before, const int64_t *sent) {
  code = &source;
  state = before;
  inputs = sent;
  loadedAt = ++epoch;
  roundsLeft = MaxRounds;
  if (indices.size() < source.indexRanges.size())
    indices.resize(source.indexRanges.size());
  if (known.size() < source.nodes.size())
    known.resize(source.nodes.size());
}

int64_t PackedMachine::apply(const Node &node) {
  ArrayRef<uint32_t> operands(&code->operands[node.first], node.count);
  switch (node.op) {
  case TermOp::And:
  case TermOp::Or:
    for (uint32_t operand : operands)
      if ((valueOf(operand) != 0) == (node.op == TermOp::Or))
        return node.op == TermOp::Or;
    return node.op == TermOp::And;
  case TermOp::IfThenElse:
    return valueOf(operands[valueOf(operands[0]) != 0 ? 1 : 2]);
  case TermOp::Select: {
    int64_t index = valueOf(operands[1]);
    return index < 0 || index >= node.number ? 0 : elementOf(operands[0], index);
  }
  case TermOp::Exists:
  case TermOp::Sum:
  case TermOp::Minimum:
  case TermOp::Maximum:
  case TermOp::First:
    return runLoop(node);
  case TermOp::Equal:
    for (int64_t index = 0; index < node.number; ++index)
      if (elementOf(operands[0], index) != elementOf(operands[1], index))
        return 0;
    return node.number != 0 || valueOf(operands[0]) == valueOf(operands[1]);
  default:
    break;
  }
  int64_t result = valueOf(operands.front());
  if (operands.size() == 1)
    return combine(node, result, 0);
  for (uint32_t operand : operands.drop_front())
    result = combine(node, result, valueOf(operand));
  return result;
}

static std::optional<int64_t> smallPower(int64_t base, int64_t exponent) {
  int64_t result = exponent >= 0;
  for (; exponent > 0; exponent /= 2)
    if ((exponent % 2 != 0 && __builtin_mul_overflow(result, base, &result)) ||
        (exponent > 1 && __builtin_mul_overflow(base, base, &base)))
      return std::nullopt;
  return result;
}

/// This is applyScalar() for small numbers.
int64_t PackedMachine::combine(const Node &node, int64_t a, int64_t b) {
  int64_t result = 0;
  switch (node.op) {
  case TermOp::Not:
    return a == 0;
  case TermOp::Less:
    return a < b;
  case TermOp::LessEqual:
    return a <= b;
  case TermOp::Add:
    return __builtin_add_overflow(a, b, &result) ? giveUp() : result;
  case TermOp::Multiply:
    return __builtin_mul_overflow(a, b, &result) ? giveUp() : result;
  case TermOp::Negate:
    return a == INT64_MIN ? giveUp() : -a;
  case TermOp::Divide:
    return b == 0 ? 0 : a == INT64_MIN ? giveUp() : a / b;
  case TermOp::Remainder:
    return b == 0 ? a : b == -1 ? 0 : a % b;
  case TermOp::BitAnd:
    return a & b;
  case TermOp::BitOr:
    return a | b;
  case TermOp::BitXor:
    return a ^ b;
  case TermOp::BitNot:
    return ~a;
  case TermOp::ShiftLeft:
    if (b < 0 || a == 0 || (node.width != 0 && b >= node.width))
      return 0;
    return b > 62 || __builtin_mul_overflow(a, int64_t(1) << b, &result) ? giveUp() : result;
  case TermOp::ShiftRight:
    return b < 0 ? 0 : a >> std::min<int64_t>(b, 63);
  case TermOp::Power:
    if (std::optional<int64_t> power = smallPower(a, b))
      return *power;
    return giveUp();
  case TermOp::BitsToInt:
  case TermOp::IntToBits:
    return a;
  default:
    return giveUp();
  }
}

/// The index is inside the array.
int64_t PackedMachine::elementOf(uint32_t array, int64_t index) {
  for (;;) {
    const Node &node = code->nodes[array];
    if (node.kind == Kind::Cell && layout.isListed(node.first))
      return layout.flags[node.first].next(state, index, index, touched.data()) == index;
    if (node.kind == Kind::Cell)
      return read(layout.cells[node.number + index], state);
    if (node.kind != Kind::Operator)
      return node.kind == Kind::Input ? inputs[node.number + index] : giveUp();
    const uint32_t *operands = &code->operands[node.first];
    if (node.op == TermOp::Fill)
      return valueOf(operands[0]);
    if (node.op == TermOp::Tabulate) {
      int64_t outer = setIndex(node, index), element = valueOf(operands[1]);
      setIndex(node, outer);
      return element;
    }
    if (node.op == TermOp::Store && valueOf(operands[1]) == index)
      return valueOf(operands[2]);
    array = operands[node.op == TermOp::Store ? 0 : valueOf(operands[0]) != 0 ? 1 : 2];
  }
}

std::optional<int64_t> PackedMachine::quickly(PackedCode::Root value) {
  isExact = true;
  int64_t number = valueOf(value.node);
  return isExact ? std::optional(number) : std::nullopt;
}

DataValue PackedMachine::variableIn(VariableId variable, const uint64_t *from) {
  DataValue value{layout.variables[variable].sort, {}};
  for (const BitField &field : layout.cellsOf(variable))
    value.elements.emplace_back(DynamicAPInt(read(field, from)));
  if (layout.isListed(variable))
    for (const Rational &entry : std::exchange(value.elements, std::vector<Rational>(value.sort.length)))
      if (entry.numerator != 0)
        value.elements[static_cast<int64_t>(entry.numerator) - 1] = truth(true);
  return value;
}

DataValue PackedMachine::slowly(Term term) {
  loadedAt = ++epoch; // Shared nodes may have wrong values.
  auto given = [&](VariableId id) {
    return id < FirstInput ? variableIn(id, state) : code->inputValues(inputs)[id - FirstInput];
  };
  if (!isIncomplete || !needsInterpreter(term))
    return evaluate(term, given);
  TermInterpreter interpreter(given, roundsLeft < 0 ? 0 : MaxSlowRounds);
  DataValue value = interpreter.valueOf(term);
  if (interpreter.hasGivenUp())
    *isIncomplete = true;
  return value;
}

bool PackedMachine::holds(PackedCode::Root condition) {
  if (!condition.term)
    return true;
  isExact = true;
  bool result = valueOf(condition.node) != 0;
  return isExact ? result : slowly(condition.term).scalar().numerator != 0;
}

void PackedMachine::spell(PackedCode::Root value, SmallVectorImpl<char> &bytes) {
  isExact = value.term->sort().kind != SortKind::Array;
  int64_t number = isExact ? valueOf(value.node) : 0;
  bytes.push_back(isExact ? '=' : '~');
  if (isExact)
    bytes.append(reinterpret_cast<const char *>(&number), reinterpret_cast<const char *>(&number + 1));
  else
    append_range(bytes, printValue(slowly(value.term)) + ";");
}

void PackedMachine::write(const BitField &field, int64_t value, uint64_t *after) {
  touched[field.word] |= field.mask;
  if (value < field.domain.low || value > field.domain.high)
    giveUp();
  else
    field.set(after, value);
}

void PackedMachine::writeElement(VariableId variable, int64_t index, int64_t value, uint64_t *after) {
  if (layout.flags[variable].length == 0)
    write(layout.cellsOf(variable)[index], value, after);
  else if (!layout.flags[variable].set(after, index, value != 0, touched.data()))
    giveUp();
}

/// Most assignments to an array change a few elements, for which the others need not be looked at.
void PackedMachine::assignArray(VariableId variable, uint32_t array, uint64_t *after) {
  const Node &node = code->nodes[array];
  auto last = static_cast<int64_t>(layout.rows.size(variable)) - 1;
  if (node.kind == Kind::Cell && node.first == variable)
    return;
  if (node.op == TermOp::IfThenElse || node.op == TermOp::Store) {
    const uint32_t *operands = &code->operands[node.first];
    if (node.op == TermOp::IfThenElse)
      return assignArray(variable, operands[valueOf(operands[0]) != 0 ? 1 : 2], after);
    assignArray(variable, operands[0], after);
    if (int64_t index = valueOf(operands[1]); index >= 0 && index <= last)
      writeElement(variable, index, valueOf(operands[2]), after);
    return;
  }
  bool isSet = layout.flags[variable].length != 0;
  if (isSet)
    layout.flags[variable].clear(after, touched.data());
  auto nextFrom = [&](int64_t index) { return isSet ? nextMember(array, index, last) : index; };
  for (int64_t index = nextFrom(0); index <= last; index = nextFrom(index + 1))
    writeElement(variable, index, elementOf(array, index), after);
}

bool PackedMachine::assign(VariableId variable, PackedCode::Root value, uint64_t *after) {
  isExact = true;
  if (value.term->sort().kind == SortKind::Array)
    assignArray(variable, value.node, after);
  else
    write(layout.cellsOf(variable).front(), valueOf(value.node), after);
  if (isExact)
    return true;
  DataValue exact = slowly(value.term);
  isExact = true;
  if (layout.isListed(variable))
    layout.flags[variable].clear(after, touched.data());
  for (auto [index, number] : enumerate(exact.elements)) {
    if (!layout.cellsOf(variable).front().domain.contains(number))
      return false;
    writeElement(variable, static_cast<int64_t>(index), static_cast<int64_t>(number.numerator), after);
  }
  return isExact;
}

} // namespace tenon
