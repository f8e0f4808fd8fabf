//===- Evaluator.cpp - Expressions, labels and sets to values -------------===//

#include "tenon/Front/Sema/Evaluator.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon {

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

std::optional<int32_t> Evaluator::evaluateNumber(const Expression &e, const Environment &env) {
  std::optional<Value> value = evaluate(e, env);
  if (!value)
    return std::nullopt;
  if (value->isLabel()) {
    diagnostics.error(e.range, "a number is needed here, and this is the label '" + table.text(value->label()) + "'");
    return std::nullopt;
  }
  return value->number();
}

std::optional<bool> Evaluator::evaluateCondition(const Expression &e, const Environment &env) {
  std::optional<int32_t> number = evaluateNumber(e, env);
  if (!number)
    return std::nullopt;
  return *number != 0;
}

std::optional<Value> Evaluator::evaluateExactly(const Expression &e, const Environment &env) {
  llvm::SaveAndRestore exact(mayWrap, false);
  return evaluate(e, env);
}

/// FSP has Java's arithmetic of 32 bits. Unless `isExact`, the number is what that makes of a shift that is too long.
std::optional<Value> Evaluator::wrapped(int64_t number, const Expression &e, bool isExact) {
  bool fits = isExact && number == static_cast<int32_t>(number);
  if (!fits && mayWrap && wraps)
    wraps->push_back(e.range);
  if (fits || mayWrap)
    return Value(static_cast<int32_t>(number));
  diagnostics.error(e.range, "this does not fit into 32 bits, with which it is computed here")
      .note("only a constant of FSP, as in `const N = …`, wraps around");
  return std::nullopt;
}

std::optional<Value> Evaluator::evaluate(const Expression &e, const Environment &env) {
  switch (e.op) {
  case ExprOp::Constant:
    if (!e.typed || e.constant.isNumber())
      return e.constant;
    diagnostics
        .error(e.range,
               "this constant is " + table.text(e.constant.label()) + ", and only an integer of 32 bits can stand here")
        .note("the code of a component, and a condition, can compute with it");
    return std::nullopt;
  case ExprOp::Variable:
    return env[e.slot];
  case ExprOp::Label: {
    std::vector<LabelId> labels;
    if (!expandAll(*e.label, env, labels))
      return std::nullopt;
    if (labels.size() != 1) {
      diagnostics.error(e.range, "a label constant must denote exactly one label, and this one denotes " +
                                     llvm::Twine(labels.size()));
      return std::nullopt;
    }
    return Value::ofLabel(labels.front(), table);
  }
  case ExprOp::SetSize: {
    std::vector<LabelId> labels;
    if (!expandSet(*e.set, env, labels))
      return std::nullopt;
    return Value(static_cast<int32_t>(labels.size()));
  }
  case ExprOp::SetElement:
    return evaluateSetElement(e, env);
  case ExprOp::Conditional: {
    std::optional<bool> condition = evaluateCondition(*e.arguments.front(), env);
    return condition ? evaluate(*condition ? *e.lhs : *e.rhs, env) : std::nullopt;
  }
  case ExprOp::Call: {
    Environment inner(e.slot);
    for (size_t i = 0; i < e.arguments.size(); ++i) {
      std::optional<Value> argument = evaluate(*e.arguments[i], env);
      if (!argument)
        return std::nullopt;
      inner[i] = *argument;
    }
    size_t known = wraps ? wraps->size() : 0;
    std::optional<Value> result = evaluate(*e.lhs, inner);
    if (wraps && wraps->size() > known) {
      wraps->resize(known);
      wraps->push_back(e.range);
    }
    return result;
  }
  case ExprOp::Plus:
  case ExprOp::Minus:
  case ExprOp::Not: {
    std::optional<int32_t> operand = evaluateNumber(*e.lhs, env);
    if (!operand)
      return std::nullopt;
    if (e.op == ExprOp::Plus)
      return Value(*operand);
    if (e.op == ExprOp::Minus)
      return wrapped(-int64_t(*operand), e);
    return Value(options.ltsa ? *operand <= 0 : *operand == 0);
  }
  default:
    return evaluateBinary(e, env);
  }
}

std::optional<Value> Evaluator::evaluateSetElement(const Expression &e, const Environment &env) {
  std::vector<LabelId> labels;
  std::optional<int32_t> position = evaluateNumber(*e.lhs, env);
  if (!position || !expandSet(*e.set, env, labels))
    return std::nullopt;
  auto size = static_cast<int32_t>(labels.size());
  if (options.ltsa && *position == size && size > 0)
    --*position;
  if (*position < 0 || *position >= size) {
    diagnostics.error(e.range, "there is no element " + llvm::Twine(*position) + ": the set has " +
                                   llvm::Twine(labels.size()) + (labels.size() == 1 ? " element" : " elements") +
                                   ", numbered from 0");
    return std::nullopt;
  }
  return Value::ofLabel(labels[*position], table);
}

/// The operands have 32 bits, so nothing overflows.
static int64_t applyOperator(ExprOp op, int64_t a, int64_t b) {
  switch (op) {
  case ExprOp::Or:
    return a != 0 || b != 0;
  case ExprOp::And:
    return a != 0 && b != 0;
  case ExprOp::BitOr:
    return a | b;
  case ExprOp::BitXor:
    return a ^ b;
  case ExprOp::BitAnd:
    return a & b;
  case ExprOp::Less:
    return a < b;
  case ExprOp::LessEqual:
    return a <= b;
  case ExprOp::Greater:
    return a > b;
  case ExprOp::GreaterEqual:
    return a >= b;
  case ExprOp::ShiftLeft:
    return a * (int64_t(1) << (b & 31));
  case ExprOp::ShiftRight:
    return a >> (b & 31);
  case ExprOp::Add:
    return a + b;
  case ExprOp::Subtract:
    return a - b;
  case ExprOp::Multiply:
    return a * b;
  case ExprOp::Divide:
    return a / b;
  case ExprOp::Remainder:
    return a % b;
  default:
    llvm_unreachable("all binary operators on numbers are covered");
  }
}

std::optional<Value> Evaluator::evaluateBinary(const Expression &e, const Environment &env) {
  if (e.op == ExprOp::Equal || e.op == ExprOp::NotEqual) {
    std::optional<Value> a = evaluate(*e.lhs, env), b = evaluate(*e.rhs, env);
    if (!a || !b)
      return std::nullopt;
    return Value((*a == *b) == (e.op == ExprOp::Equal));
  }
  std::optional<int32_t> a = evaluateNumber(*e.lhs, env), b = evaluateNumber(*e.rhs, env);
  if (!a || !b)
    return std::nullopt;
  if ((e.op == ExprOp::Divide || e.op == ExprOp::Remainder) && *b == 0) {
    diagnostics.error(e.range, "division by zero");
    return std::nullopt;
  }
  bool shifts = e.op == ExprOp::ShiftLeft || e.op == ExprOp::ShiftRight;
  return wrapped(applyOperator(e.op, *a, *b), e, !shifts || *b == (*b & 31));
}

//===----------------------------------------------------------------------===//
// Labels and sets
//===----------------------------------------------------------------------===//

static void reportTooManyLabels(DiagnosticEngine &diagnostics, llvm::SMRange range) {
  diagnostics.error(range, "this set has more than " + llvm::Twine(Evaluator::MaxSetSize) + " labels")
      .note("each value of a range becomes a label; a component can send a large number as one message");
}

/// How many labels the parts of a pattern denote, or some number above MaxSetSize. There is none after an error.
static std::optional<uint64_t> countLabels(Evaluator &evaluator, llvm::ArrayRef<LabelPattern::Part> parts,
                                           Environment &env) {
  if (parts.empty())
    return 1;
  const LabelPattern::Part &first = parts.front();
  if (first.kind == LabelPattern::Part::Kind::Text)
    return countLabels(evaluator, parts.drop_front(), env);
  IndexPattern index = first.index;
  if (first.kind == LabelPattern::Part::Kind::Set) {
    index.kind = IndexPattern::Kind::Set;
    index.set = first.set;
  }
  uint64_t count = 0;
  bool isComplete = evaluator.forEachIndex(index, env, [&](llvm::ArrayRef<Value>) {
    std::optional<uint64_t> rest = countLabels(evaluator, parts.drop_front(), env);
    count += rest.value_or(0);
    return rest && count <= Evaluator::MaxSetSize;
  });
  return isComplete || count > Evaluator::MaxSetSize ? std::optional(count) : std::nullopt;
}

bool Evaluator::expand(const LabelPattern &pattern, Environment &env, llvm::function_ref<bool(LabelId)> each) {
  // Making all labels up to the limit would take gigabytes, so a pattern that turns out to be large is counted first.
  constexpr size_t LargePattern = MaxSetSize / 64;
  PathBuffer path;
  size_t made = 0;
  return expandFrom(pattern, 0, path, env, [&](LabelId label) {
    if (++made != LargePattern)
      return each(label);
    Environment counting = env;
    std::optional<uint64_t> count = countLabels(*this, pattern.parts, counting);
    if (count > MaxSetSize)
      reportTooManyLabels(diagnostics, pattern.range);
    return count && *count <= MaxSetSize && each(label);
  });
}

bool Evaluator::expandFrom(const LabelPattern &pattern, size_t part, PathBuffer &path, Environment &env,
                           llvm::function_ref<bool(LabelId)> each) {
  if (part == pattern.parts.size())
    return each(table.intern(path));
  const LabelPattern::Part &p = pattern.parts[part];
  auto withParts = [&](LabelPath parts) {
    llvm::append_range(path, parts);
    bool more = expandFrom(pattern, part + 1, path, env, each);
    path.pop_back_n(parts.size());
    return more;
  };
  auto withValue = [&](const Value &value) {
    if (p.index.slot != NoSlot)
      env[p.index.slot] = value;
    return value.isLabel() ? withParts(table.path(value.label())) : withParts(PathPart(std::to_string(value.number())));
  };
  bool more = true;
  if (p.kind == LabelPattern::Part::Kind::Text) {
    more = withParts(PathPart(p.text));
  } else if (p.kind == LabelPattern::Part::Kind::Set) {
    std::vector<LabelId> labels;
    more = expandSet(*p.set, env, labels);
    for (size_t i = 0; more && i < labels.size(); ++i)
      more = withParts(table.path(labels[i]));
  } else if (p.index.kind == IndexPattern::Kind::Expression) {
    std::optional<Value> value = evaluate(*p.index.low, env);
    more = value && withValue(*value);
  } else if (p.index.kind == IndexPattern::Kind::Range) {
    std::optional<Bounds> bounds = evaluateBounds(p.index, env);
    more = bounds.has_value();
    for (int64_t i = more ? bounds->low : 1, end = more ? bounds->high : 0; more && i <= end; ++i)
      more = withValue(Value(static_cast<int32_t>(i)));
  } else {
    std::vector<Value> values;
    more = indexValues(p.index, env, values);
    for (size_t i = 0; more && i < values.size(); ++i)
      more = withValue(values[i]);
  }
  return more;
}

bool Evaluator::expandAll(const LabelPattern &pattern, const Environment &env, std::vector<LabelId> &labels) {
  Environment scratch = env;
  return expand(pattern, scratch, [&](LabelId label) {
    if (labels.size() == MaxSetSize) {
      reportTooManyLabels(diagnostics, pattern.range);
      return false;
    }
    labels.push_back(label);
    return true;
  });
}

bool Evaluator::expandSet(const SetPattern &set, const Environment &env, std::vector<LabelId> &labels) {
  if (set.kind == SetPattern::Kind::Constant) {
    labels.insert(labels.end(), set.constant.begin(), set.constant.end());
    return true;
  }
  std::vector<LabelId> all;
  llvm::DenseSet<LabelId> excluded;
  if (set.kind == SetPattern::Kind::Explicit) {
    for (const LabelPattern *element : set.elements)
      if (!expandAll(*element, env, all))
        return false;
  } else {
    std::vector<LabelId> right;
    if (!expandSet(*set.left, env, all) || !expandSet(*set.right, env, right))
      return false;
    excluded.insert(right.begin(), right.end());
  }
  for (LabelId label : all)
    if (excluded.insert(label).second)
      labels.push_back(label);
  return true;
}

//===----------------------------------------------------------------------===//
// Indices
//===----------------------------------------------------------------------===//

std::optional<Evaluator::Bounds> Evaluator::evaluateBounds(const IndexPattern &index, const Environment &env) {
  assert(index.kind != IndexPattern::Kind::Set);
  std::optional<int32_t> low = evaluateNumber(*index.low, env);
  if (index.kind == IndexPattern::Kind::Expression)
    return low ? std::optional<Bounds>({*low, *low}) : std::nullopt;
  std::optional<int32_t> high = evaluateNumber(*index.high, env);
  if (!low || !high)
    return std::nullopt;
  if (*low > *high) {
    Diagnostic &error = diagnostics.error(index.range, "the range " + llvm::Twine(*low) + ".." + llvm::Twine(*high) +
                                                           " is empty: it has no values");
    llvm::StringRef advice = "a range is written from its least value to its greatest";
    bool isElsewhere = index.low->range.Start.getPointer() < index.range.Start.getPointer() ||
                       index.low->range.Start.getPointer() > index.range.End.getPointer();
    if (isElsewhere && index.low->range.isValid())
      error.note({index.low->range.Start, index.high->range.End}, advice);
    else
      error.note(advice);
    return std::nullopt;
  }
  return Bounds{*low, *high};
}

/// What one index of forEachIndex runs over: a range is not written out.
class Evaluator::IndexCursor {
public:
  bool open(Evaluator &evaluator, const IndexPattern &index, const Environment &env) {
    if (index.kind == IndexPattern::Kind::Range) {
      std::optional<Bounds> bounds = evaluator.evaluateBounds(index, env);
      if (bounds)
        range = *bounds;
      isRange = true;
      return bounds.has_value();
    }
    return evaluator.indexValues(index, env, values);
  }
  bool empty() const { return !isRange && values.empty(); }
  Value current() const {
    return isRange ? Value(static_cast<int32_t>(range.low + static_cast<int64_t>(position))) : values[position];
  }
  /// False after the last value, and then at the first again.
  bool advance() {
    uint64_t size = isRange ? static_cast<uint64_t>(static_cast<int64_t>(range.high) - range.low + 1) : values.size();
    if (++position < size)
      return true;
    position = 0;
    return false;
  }

private:
  bool isRange = false;
  Bounds range{0, 0};
  std::vector<Value> values;
  uint64_t position = 0;
};

bool Evaluator::indexValues(const IndexPattern &index, const Environment &env, std::vector<Value> &values) {
  assert(index.kind != IndexPattern::Kind::Range && "ranges are not written out");
  if (index.kind == IndexPattern::Kind::Expression) {
    std::optional<Value> value = evaluate(*index.low, env);
    if (value)
      values.push_back(*value);
    return value.has_value();
  }
  std::vector<LabelId> labels;
  if (!expandSet(*index.set, env, labels))
    return false;
  for (LabelId label : labels)
    values.push_back(Value::ofLabel(label, table));
  return true;
}

bool Evaluator::forEachIndex(llvm::ArrayRef<IndexPattern> indices, Environment &env,
                             llvm::function_ref<bool(llvm::ArrayRef<Value>)> each) {
  std::vector<IndexCursor> cursors(indices.size());
  for (size_t i = 0; i < indices.size(); ++i)
    if (!cursors[i].open(*this, indices[i], env))
      return false;
  for (const IndexCursor &cursor : cursors)
    if (cursor.empty())
      return true;
  llvm::SmallVector<Value, 4> current(indices.size());
  while (true) {
    for (size_t i = 0; i < indices.size(); ++i) {
      current[i] = cursors[i].current();
      if (indices[i].slot != NoSlot)
        env[indices[i].slot] = current[i];
    }
    if (!each(current))
      return false;
    size_t i = indices.size();
    while (i > 0 && !cursors[i - 1].advance())
      --i;
    if (i == 0)
      return true;
  }
}

bool Evaluator::expandRelabels(llvm::ArrayRef<const RelabelPattern *> clauses, Environment &env,
                               std::vector<std::pair<LabelId, LabelId>> &oldToNew) {
  auto fits = [&](size_t pairs, llvm::SMRange range) {
    if (pairs > MaxSetSize)
      diagnostics.error(range, "this relabelling has more than " + llvm::Twine(MaxSetSize) + " pairs of labels");
    return pairs <= MaxSetSize;
  };
  for (const RelabelPattern *clause : clauses) {
    bool good;
    if (!clause->newLabel) {
      size_t least = oldToNew.size();
      good = forEachIndex(clause->indices, env,
                          [&](llvm::ArrayRef<Value>) { return fits(++least, clause->indices.front().range); }) &&
             forEachIndex(clause->indices, env,
                          [&](llvm::ArrayRef<Value>) { return expandRelabels(clause->clauses, env, oldToNew); });
    } else {
      good = expand(*clause->newLabel, env, [&](LabelId newLabel) {
        return expand(*clause->oldLabel, env, [&](LabelId oldLabel) {
          oldToNew.push_back({oldLabel, newLabel});
          return fits(oldToNew.size(), clause->oldLabel->range);
        });
      });
    }
    if (!good)
      return false;
  }
  return true;
}

} // namespace tenon
