//===- DataQuantifiers.cpp - Quantifiers over data, written out -----------===//

#include "DataTyper.h"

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
  for (DynamicAPInt value = domain->low; value <= domain->high; ++value)
    domain->listed.push_back({constantInt(value, {})});
  return all_of(domain->listed, [&](const IndexValue &value) {
    quantified.emplace_back(indices.front().variable->name, value);
    bool goesOn = bindFrom(indices.drop_front(), visit);
    quantified.pop_back();
    return goesOn;
  });
}

bool DataTyper::forEachInstance(const ast::QuantifierExpr &e, function_ref<bool()> visit) {
  if (!outermost)
    instances = 0;
  SaveAndRestore within(outermost, outermost ? outermost : &e);
  bool isStopped = false;
  return bindFrom(e.indices, [&] { return !(isStopped = !visit()); }) || isStopped;
}

/// The tree is balanced, and evaluated from the left.
static DataExprRef joinInstances(DataOp op, ArrayRef<DataExprRef> parts) {
  size_t half = parts.size() / 2;
  return half == 0 ? parts.front()
                   : DataTyper::test(op, joinInstances(op, parts.take_front(half)),
                                     joinInstances(op, parts.drop_front(half)));
}

DataExprRef DataTyper::quantifier(const ast::QuantifierExpr &e) {
  DataOp op = e.universal ? DataOp::And : DataOp::Or;
  DataExprRef neutral = constantBool(e.universal, e.range);
  // Each part of the stack joins a power of two of instances, as the bits of a counter do. So what the earlier
  // instances have found is at hand for each later one, and the tree stays flat.
  std::vector<DataExprRef> stack;
  size_t count = 0;
  bool failed = false;
  bool good = forEachInstance(e, [&] {
    DataExprRef earlier = stack.empty() ? neutral : joinInstances(op, stack), kept = earlier;
    DataExprRef part = names.onlyIf(kept, e.universal, [&] {
      return condition(*e.operand, e.universal ? "what 'forall' is given (put a comparison in parentheses)"
                                               : "what 'exists' is given (put a comparison in parentheses)");
    });
    failed = !part;
    if (kept != earlier) {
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
    return !part->isConstant();
  });
  if (!good || failed)
    return nullptr;
  DataExprRef whole = stack.empty() ? neutral : joinInstances(op, stack);
  return whole->isConstant() ? constantBool(whole->constant.numerator != 0, e.range)
                             : make(op, neutral->type, e.range, {whole, neutral});
}

} // namespace tenon
