//===- PackedCode.cpp - Terms over packed states --------------------------===//

#include "PackedCode.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

PackedLayout::PackedLayout(const ProgramSystem &system)
    : variables(system.variables), rows(variables),
      cells(rows.offset(static_cast<VariableId>(system.variables.size()))) {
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
  hasBegun = fieldFor({0, 1});
  for (auto [component, program] : enumerate(system.components)) {
    locations.push_back(fieldFor({0, std::max<int64_t>(std::ssize(program.locations), 1) - 1}));
    for (auto [id, variable] : enumerate(system.variables))
      if (variable.component == component)
        for (size_t i = 0; i < rows.size(id); ++i)
          cells[rows.offset(id) + i] = fieldFor(*FiniteStates::domainOf(variable));
  }
  if (system.monitor) // ERROR is -1.
    locations.push_back(fieldFor({-1, std::ssize(system.monitor->program.locations) - 1}));
}

PackedLayout::PackedLayout(ArrayRef<ProgramVariable> rowVariables)
    : variables(rowVariables), rows(variables), cells(rows.offset(static_cast<VariableId>(variables.size()))),
      ends(cells.size(), uint64_t(1) << 63) {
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
  if (term->op() == TermOp::Index || isBinder(term->op()) || sort.kind == SortKind::Real ||
      (sort.kind == SortKind::Bits && sort.width > MaxWidth))
    return {};
  if (isConstant(term)) {
    const DynamicAPInt &number = term->constant().numerator;
    if (number < INT64_MIN || number > INT64_MAX)
      return {};
    return {.kind = Kind::Constant, .number = static_cast<int64_t>(number)};
  }
  if (term->op() == TermOp::Variable) {
    VariableId id = term->variable();
    if (id >= FirstInput && !knowsInputs)
      return term->sort().kind == SortKind::Array ? Node() : Node{.kind = Kind::Input, .number = id - FirstInput};
    return {.kind = id < FirstInput ? Kind::Cell : Kind::Input,
            .number = static_cast<int64_t>(id < FirstInput ? layout.rows.offset(id) : inputOffsets[id - FirstInput])};
  }
  Node node{.kind = Kind::Operator,
            .op = term->op(),
            .width = static_cast<uint8_t>(sort.kind == SortKind::Bits ? sort.width : 0),
            .first = static_cast<uint32_t>(operands.size()),
            .count = static_cast<uint32_t>(term->operands().size()),
            .number = static_cast<int64_t>(term->operand(0)->sort().length)};
  for (Term operand : term->operands())
    node.depth = std::max(node.depth, nodes[operands.emplace_back(numbers.lookup(operand))].depth + 1);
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

void PackedMachine::load(const PackedCode &source, const uint64_t *before, const int64_t *sent) {
  code = &source;
  state = before;
  inputs = sent;
  ++epoch;
  if (known.size() < source.nodes.size())
    known.resize(source.nodes.size());
}

inline int64_t PackedMachine::valueOf(uint32_t number) {
  const Node &node = code->nodes[number];
  if (node.kind == Kind::Constant)
    return node.number;
  if (node.kind == Kind::Cell)
    return read(layout.cells[node.number], state);
  if (node.kind != Kind::Operator)
    return node.kind == Kind::Input ? inputs[node.number] : giveUp();
  if (node.isShared && known[number].epoch == epoch)
    return known[number].value;
  int64_t value = apply(node);
  if (node.width != 0)
    value &= (int64_t(1) << node.width) - 1;
  known[number] = {epoch, value};
  return value;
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
    if (node.kind == Kind::Cell)
      return read(layout.cells[node.number + index], state);
    if (node.kind != Kind::Operator)
      return node.kind == Kind::Input ? inputs[node.number + index] : giveUp();
    const uint32_t *operands = &code->operands[node.first];
    if (node.op == TermOp::Fill)
      return valueOf(operands[0]);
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

DataValue PackedMachine::slowly(Term term) {
  ++epoch; // Shared nodes may have wrong values.
  return evaluate(term, [&](VariableId id) {
    if (id >= FirstInput)
      return code->inputValues(inputs)[id - FirstInput];
    DataValue value{layout.variables[id].sort, {}};
    for (const BitField &field : layout.cellsOf(id))
      value.elements.emplace_back(DynamicAPInt(read(field, state)));
    return value;
  });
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

/// Most assignments to an array change a few elements, for which the others need not be looked at.
void PackedMachine::assignArray(ArrayRef<BitField> cells, uint32_t array, uint64_t *after) {
  const Node &node = code->nodes[array];
  if (node.kind == Kind::Cell && &layout.cells[node.number] == cells.data())
    return;
  if (node.kind != Kind::Operator || node.op == TermOp::Fill) {
    for (auto [index, field] : enumerate(cells))
      write(field, elementOf(array, static_cast<int64_t>(index)), after);
    return;
  }
  const uint32_t *operands = &code->operands[node.first];
  if (node.op == TermOp::IfThenElse)
    return assignArray(cells, operands[valueOf(operands[0]) != 0 ? 1 : 2], after);
  assignArray(cells, operands[0], after);
  if (int64_t index = valueOf(operands[1]); index >= 0 && index < std::ssize(cells))
    write(cells[index], valueOf(operands[2]), after);
}

bool PackedMachine::assign(VariableId variable, PackedCode::Root value, uint64_t *after) {
  ArrayRef<BitField> cells = layout.cellsOf(variable);
  isExact = true;
  if (value.term->sort().kind == SortKind::Array)
    assignArray(cells, value.node, after);
  else
    write(cells.front(), valueOf(value.node), after);
  if (isExact)
    return true;
  DataValue exact = slowly(value.term);
  for (auto [field, number] : zip(cells, exact.elements)) {
    if (!field.domain.contains(number))
      return false;
    write(field, static_cast<int64_t>(number.numerator), after);
  }
  return true;
}

} // namespace tenon
