//===- DataQuantifiers.cpp - Quantifiers over data, written out -----------===//

#include "DataValues.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// A quantifier, with those within it, may take this many values.
static constexpr int64_t MaxQuantified = 65536;

bool hasNamedDomain(const ast::IndexSpec &index) {
  const auto *name = index.kind == ast::IndexSpec::Kind::Expression ? dyn_cast<ast::NameExpr>(index.low) : nullptr;
  return index.kind == ast::IndexSpec::Kind::Set || (name && isUpper(name->name.front()));
}

const IndexValue *DataTyper::findQuantified(StringRef name) const {
  for (const auto &variable : reverse(quantified))
    if (variable.first == name)
      return &variable.second;
  return nullptr;
}

std::optional<StringRef> DataTyper::labelOf(const ast::Expr &index) {
  if (const auto *quoted = dyn_cast<ast::LabelConstantExpr>(&index); quoted && quoted->label->parts.size() == 1)
    return quoted->label->parts.front().name;
  const auto *name = dyn_cast<ast::NameExpr>(&index);
  if (const IndexValue *value = name ? findQuantified(name->name) : nullptr)
    return value->label.empty() ? std::nullopt : std::optional(value->label);
  return name ? names.member(name->name) : std::nullopt;
}

std::optional<IndexDomain> DataTyper::domainOf(const ast::IndexSpec &index) {
  if (index.setVariable())
    return membersOf(*index.low);
  if (!index.variable || (index.kind != ast::IndexSpec::Kind::Range && !hasNamedDomain(index))) {
    diagnostics.error(index.range, "a quantifier needs a variable and a range or a set")
        .note("write `[i:0..3]`, or `[i:R]` with the name of a range or set");
    return std::nullopt;
  }
  if (hasNamedDomain(index))
    return names.domain(index);
  IndexDomain domain;
  for (auto [written, bound] : {std::pair(index.low, &domain.low), std::pair(index.high, &domain.high)}) {
    DataExprRef value = convert(type(*written), DataType(), "the bound of a quantifier", /*isNeeded=*/true);
    if (value && !value->isConstant())
      diagnostics.error(written->range, "the bound of a quantifier must be known when the model is compiled")
          .note("take all values, and test the bound inside: `forall [i:0..N] (i > n || …)`");
    if (!value || !value->isConstant())
      return std::nullopt;
    *bound = value->constant.numerator;
  }
  return domain;
}

/// False as soon as `visit` is, or after an error.
bool DataTyper::bindFrom(ArrayRef<ast::IndexSpec> indices, function_ref<bool()> visit) {
  if (indices.empty())
    return visit();
  std::optional<IndexDomain> domain = domainOf(indices.front());
  if (!domain)
    return false;
  DynamicAPInt count = std::max(domain->high - domain->low + 1, DynamicAPInt(std::ssize(domain->listed)));
  if (count > MaxQuantified - static_cast<int64_t>(instances)) {
    diagnostics
        .error(outermost->range,
               "this quantifier has more than " + Twine(MaxQuantified) + " values, with those within it")
        .note(indices.front().range, "quantifiers are written out; use smaller ranges");
    return false;
  }
  instances += static_cast<size_t>(static_cast<int64_t>(count));
  allInstances += static_cast<size_t>(static_cast<int64_t>(count));
  for (DynamicAPInt value = domain->low; value <= domain->high; ++value)
    domain->listed.push_back({constantInt(value, {})});
  return all_of(domain->listed, [&](const IndexValue &value) {
    quantified.emplace_back(indices.front().variable->name, value);
    bool goesOn = bindFrom(indices.drop_front(), visit);
    quantified.pop_back();
    return goesOn;
  });
}

bool DataTyper::forEachInstance(const ast::QuantifierExpr &e, ArrayRef<ast::IndexSpec> indices,
                                function_ref<bool()> visit) {
  if (!outermost)
    instances = 0;
  SaveAndRestore within(outermost, outermost ? outermost : &e);
  bool isStopped = false;
  return bindFrom(indices, [&] { return !(isStopped = !visit()); }) || isStopped;
}

/// The tree is balanced, and evaluated from the left.
static DataExprRef joinInstances(DataOp op, ArrayRef<DataExprRef> parts) {
  size_t half = parts.size() / 2;
  return half == 0 ? parts.front()
                   : DataTyper::test(op, joinInstances(op, parts.take_front(half)),
                                     joinInstances(op, parts.drop_front(half)));
}

/// Types an operand that counts only if the innermost variable is in its set, which may never hold some of its values.
DataExprRef DataTyper::ifMember(DataExprRef &isMember, function_ref<DataExprRef()> operand) {
  isMember = quantified.back().second.isMember;
  if (!isMember) {
    isMember = truthValue(true);
    return operand();
  }
  SaveAndRestore deferred(defersFailures, true);
  // Nobody has written this test, so a trace must not take the name of the set for its text.
  SMRange set = isMember->range;
  isMember = placed(isMember, {});
  DataExprRef value = names.onlyIf(isMember, true, operand);
  isMember = placed(isMember, set);
  return value;
}

DataTyper::Tally DataTyper::combine(ast::QuantifierExpr::Word word, ArrayRef<Tally> parts) {
  using Word = ast::QuantifierExpr::Word;
  if (parts.size() < 2)
    return parts.empty() ? Tally{truthValue(word < Word::Min), numberValue(0)} : parts.front();
  Tally a = combine(word, parts.take_front(parts.size() / 2)), b = combine(word, parts.drop_front(parts.size() / 2));
  if (word < Word::Min)
    return {a.exists, compute(DataOp::Add, a.value, b.value)};
  DataExprRef wins = compute(word == Word::Min ? DataOp::LessEqual : DataOp::GreaterEqual, a.value, b.value);
  return {compute(DataOp::BitOr, a.exists, b.exists),
          choiceOf(bothOf(a.exists, eitherOf(negation(b.exists), wins)), a.value, b.value)};
}

DataTyper::Tally DataTyper::tally(const ast::QuantifierExpr &e, ArrayRef<ast::IndexSpec> indices) {
  using Word = ast::QuantifierExpr::Word;
  if (indices.empty()) {
    DataExprRef value = convert(type(*e.operand), e.word == Word::Count ? truthValue(true)->type : DataType(),
                                "what '" + e.spelling() + "' is given", /*isNeeded=*/true);
    return {truthValue(true), value ? ordinalOf(value) : nullptr};
  }
  std::vector<Tally> parts;
  bool failed = false;
  bool good = forEachInstance(e, indices.take_front(), [&] {
    Tally inner;
    DataExprRef isMember;
    failed = !ifMember(isMember, [&] { return (inner = tally(e, indices.drop_front())).value; });
    if (failed)
      return false;
    if (e.word >= Word::Min)
      parts.push_back({bothOf(isMember, inner.exists), inner.value});
    else if (parts.empty() || !inner.value->isConstant() || inner.value->constant.numerator != 0)
      parts.push_back({inner.exists, choiceOf(isMember, inner.value, numberValue(0))});
    return true;
  });
  return good && !failed ? combine(e.word, parts) : Tally();
}

DataExprRef DataTyper::quantifier(const ast::QuantifierExpr &e, ArrayRef<ast::IndexSpec> indices) {
  if (e.isAggregate()) {
    Tally whole = tally(e, indices);
    StringRef why =
        e.word == ast::QuantifierExpr::Word::Min ? "`min` is taken of no values" : "`max` is taken of no values";
    return whole.value ? finish(providedThat(whole.exists, whole.value, why), e.range) : nullptr;
  }
  if (indices.empty())
    return condition(*e.operand, "what '" + e.spelling() + "' is given (put a comparison in parentheses)");
  // A set is read only if the values before it have not decided the whole.
  size_t taken = any_of(indices, std::mem_fn(&ast::IndexSpec::setVariable)) ? 1 : indices.size();
  DataOp op = e.isUniversal() ? DataOp::And : DataOp::Or;
  DataExprRef neutral = constantBool(e.isUniversal(), e.range);
  // Each part of the stack joins a power of two of instances, as the bits of a counter do. So what the earlier
  // instances have found is at hand for each later one, and the tree stays flat.
  std::vector<DataExprRef> stack;
  DataExprRef whole = neutral;
  size_t count = 0;
  bool failed = false;
  bool good = forEachInstance(e, indices.take_front(taken), [&] {
    DataExprRef kept = whole;
    DataExprRef part = names.onlyIf(kept, e.isUniversal(), [&] {
      DataExprRef isMember, inner = ifMember(isMember, [&] { return quantifier(e, indices.drop_front(taken)); });
      if (!inner || (!stack.empty() && isSurely(e.isUniversal(), inner)))
        return inner;
      return e.isUniversal() ? eitherOf(negation(isMember), inner) : bothOf(isMember, inner);
    });
    failed = !part;
    if (kept != whole) {
      whole = kept;
      stack = {kept};
      count = 1;
    }
    if (failed || (part->isConstant() && part->constant == neutral->constant))
      return !failed;
    stack.push_back(part);
    for (size_t carry = count++; carry % 2 == 1; carry /= 2) {
      stack.end()[-2] = test(op, stack.end()[-2], stack.back());
      stack.pop_back();
    }
    whole = joinInstances(op, stack);
    return !part->isConstant();
  });
  if (!good || failed)
    return nullptr;
  return whole->isConstant() ? constantBool(whole->constant.numerator != 0, e.range)
                             : make(op, neutral->type, e.range, {whole, neutral});
}

} // namespace tenon
