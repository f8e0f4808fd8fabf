//===- FiniteValues.cpp ---------------------------------------------------===//

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/MessageColumns.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

#include "llvm/Support/MathExtras.h"
#include <limits>

using namespace tenon;

static constexpr int64_t MaxDomainSize = 1 << 16;

RowLayout::RowLayout(llvm::ArrayRef<ProgramVariable> variables) : offsets{0} {
  for (const ProgramVariable &variable : variables) {
    sorts.push_back(variable.sort);
    offsets.push_back(offsets.back() + (variable.sort.kind == SortKind::Array ? variable.sort.length : 1));
  }
}

DataValue RowLayout::valueOf(VariableId id, ValueRow row) const {
  std::vector<Rational> elements;
  elements.reserve(size(id));
  for (int64_t number : row.slice(offset(id), size(id)))
    elements.emplace_back(llvm::DynamicAPInt(number));
  return {sorts[id], std::move(elements)};
}

std::optional<SmallDomain> tenon::smallDomainOf(const ProgramVariable &variable) {
  SortKind kind = variable.sort.kind == SortKind::Array ? variable.sort.element : variable.sort.kind;
  SmallDomain domain;
  if (kind == SortKind::Bool) {
    domain.high = 1;
  } else if (kind == SortKind::Bits && variable.sort.width <= 16) {
    domain.high = (int64_t(1) << variable.sort.width) - 1;
  } else if (kind == SortKind::Int && variable.low) {
    const llvm::DynamicAPInt &low = variable.low->numerator, &high = variable.high->numerator;
    if (low < std::numeric_limits<int32_t>::min() || high > std::numeric_limits<int32_t>::max() ||
        high - low >= MaxDomainSize)
      return std::nullopt;
    domain = {static_cast<int64_t>(low), static_cast<int64_t>(high)};
  } else {
    return std::nullopt;
  }
  return domain;
}

static std::optional<SmallDomain> domainOfInput(const StepInput &input) {
  SmallDomain word{INT32_MIN, INT32_MAX};
  if (input.low && *input.high < *input.low)
    return SmallDomain{1, 0};
  if (input.low && word.contains(*input.low) && word.contains(*input.high))
    return SmallDomain{static_cast<int64_t>(input.low->numerator), static_cast<int64_t>(input.high->numerator)};
  return smallDomainOf(input.asVariable());
}

uint64_t tenon::countValues(llvm::ArrayRef<StepInput> inputs) {
  uint64_t count = 1;
  for (const StepInput &input : inputs) {
    std::optional<SmallDomain> domain = domainOfInput(input);
    for (uint64_t i = 0; i < std::max<uint64_t>(input.name->sort().length, 1); ++i)
      count = llvm::SaturatingMultiply(count, domain ? domain->size() : UINT64_MAX);
  }
  return count;
}

void tenon::forEachValue(llvm::ArrayRef<StepInput> inputs, llvm::function_ref<void(llvm::ArrayRef<DataValue>)> visit) {
  if (countValues(inputs) == 0)
    return;
  llvm::SmallVector<DataValue, 1> values(inputs.size());
  llvm::SmallVector<std::pair<llvm::DynamicAPInt *, SmallDomain>, 2> digits;
  for (auto [input, value] : llvm::zip(inputs, values)) {
    SmallDomain domain = *domainOfInput(input);
    value.sort = input.name->sort();
    value.elements.edit().resize(std::max<uint64_t>(value.sort.length, 1));
    for (Rational &number : value.elements.edit())
      digits.emplace_back(&(number.numerator = domain.low), domain);
  }
  while (true) {
    visit(values);
    auto digit = digits.rbegin();
    for (; digit != digits.rend() && *digit->first == digit->second.high; ++digit)
      *digit->first = digit->second.low;
    if (digit == digits.rend())
      return;
    ++*digit->first;
  }
}

std::optional<std::vector<DataValue>> tenon::chooseValues(llvm::ArrayRef<StepInput> inputs,
                                                          llvm::function_ref<int64_t(SmallDomain)> choose) {
  std::vector<DataValue> values;
  for (const StepInput &input : inputs) {
    std::optional<SmallDomain> domain = domainOfInput(input);
    if (!domain && input.low)
      return std::nullopt;
    DataValue &value = values.emplace_back(DataValue{input.name->sort(), {}});
    value.elements.edit().resize(std::max<uint64_t>(value.sort.length, 1));
    for (Rational &number : value.elements.edit())
      number.numerator = choose(domain.value_or(SmallDomain{0, UINT8_MAX}));
  }
  return values;
}

static std::string textOfElement(const DataValue &value, const Rational &element, DataType type) {
  return printValue({value.sort.kind == SortKind::Array ? value.sort.elementSort() : value.sort, {element}}, type);
}

/// Returns the label parts for a message whose long lists are passed as arrays (MessageColumns.h). The unused elements
/// of a list are all equal, so their text is formatted only once, and an array may omit all but the first of them.
static PathBuffer pathOfColumns(const MessageType &type, llvm::ArrayRef<DataValue> message,
                                llvm::function_ref<PathPart(llvm::StringRef)> partOf) {
  PathBuffer path;
  path.reserve(type.scalarTypes.size());
  std::vector<std::optional<PathPart>> latest(message.size());
  for (auto [value, position] : sourcesOfScalars(message, partsOfMessage(type))) {
    llvm::ArrayRef<Rational> column = message[value].elements;
    if (position == 0 || (position < column.size() && column[position] != column[position - 1]))
      latest[value] = partOf(textOfElement(message[value], column[position], type.scalarTypes[path.size()]));
    path.push_back(*latest[value]);
  }
  return path;
}

LabelId tenon::valueLabel(LabelTable &labels, const ProgramAction &action, llvm::ArrayRef<DataValue> message,
                          Delivery delivery) {
  if (action.signature && !action.communicates()) // A step's arguments are not part of its label.
    message = {};
  llvm::BumpPtrAllocator texts;
  PathBuffer path;
  auto partOf = [&](llvm::StringRef text) { return PathPart(text.copy(texts)); };
  if (passesColumns(action)) {
    path = pathOfColumns(*action.message, message, partOf);
  } else {
    for (auto [i, value] : llvm::enumerate(message))
      for (const Rational &number : value.elements)
        path.push_back(
            partOf(textOfElement(value, number, action.message ? action.message->scalarTypes[i] : DataType())));
  }
  if (delivery != Delivery::Complete)
    path.push_back(partOf(failedValuePlaceholder(action.message.get(), delivery)));
  return labels.withValues(action.label, path);
}

std::vector<llvm::BitVector> tenon::liveVariables(const Program &program, size_t variableCount) {
  std::vector<llvm::BitVector> live(program.locations.size(), llvm::BitVector(static_cast<unsigned>(variableCount)));
  std::vector<llvm::BitVector> used;
  for (const ProgramTransition &transition : program.transitions) {
    llvm::BitVector &uses = used.emplace_back(static_cast<unsigned>(variableCount));
    const ProgramAction &action = transition.action;
    for (VariableId id : action.variablesRead())
      uses.set(id);
    for (const ProgramAction::Store &store : action.stores)
      if (store.index) // A store to one element keeps the others live.
        uses.set(store.variable);
  }
  for (bool changed = true; changed;) {
    changed = false;
    for (size_t i = program.transitions.size(); i-- > 0;) {
      const ProgramTransition &transition = program.transitions[i];
      const ProgramAction &action = transition.action;
      llvm::BitVector before = used[i];
      if (transition.to != ErrorLocation) {
        llvm::BitVector after = live[transition.to];
        for (const ProgramAction::Store &store : action.stores)
          after.reset(store.variable);
        before |= after;
      }
      if (before.test(live[transition.from])) {
        live[transition.from] |= before;
        changed = true;
      }
    }
  }
  return live;
}
