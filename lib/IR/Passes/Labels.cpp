//===- Labels.cpp - Resolving names to labels -----------------------------===//
//
// A name with a variable index, such as `c[i]`, becomes one step with a branch for each value. A branch whose channel
// is not declared fails. Unreachable code adds its labels to the alphabet here, and is then dropped.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Passes/Stretching.h"
#include "tenon/IR/Types/ValueText.h"

using namespace llvm;

namespace tenon::ir {

std::vector<LabelCase> labelCasesOf(const Name &name, LabelTable &labels, ExprRef *widest, const Ports *channels) {
  std::vector<LabelCase> cases;
  ExprRef isDeclared = boolLiteral(true);
  auto areFew = [&](const Interval &all) {
    return (all.high - all.low + 1) * std::max<int64_t>(std::ssize(cases), 1) <= MaxLabelCases;
  };
  for (auto [number, part] : enumerate(name.parts)) {
    // An index may be temporarily out of range (Stretching.h), but the alphabet follows from the declared types.
    ExprRef plain = part.index ? withoutStretching(part.index) : nullptr;
    std::optional<Interval> all = plain ? plain->bounds : std::nullopt;
    if (channels && part.index && part.index->type == DataType() && !(all && areFew(*all))) {
      all = channels->declaredIndices(name, number);
      if (all)
        isDeclared = bothOf(isDeclared, isWithin(part.index, DataType::range(all->low, all->high)));
    } else if (all && plain != part.index && plain->type == DataType()) {
      ExprRef stretched = make({Op::ToInt, {}, {part.index}, part.index->range});
      isDeclared = bothOf(isDeclared, isWithin(stretched, DataType::range(all->low, all->high)));
    }
    std::vector<LabelCase> ends;
    if (!part.index) {
      ends.push_back({part.labels, nullptr});
    } else if (all && areFew(*all)) {
      for (DynamicAPInt value = all->low; value <= all->high; ++value)
        ends.push_back({{labels.intern(textOf(part.index->type, Rational(value)))},
                        binary(Op::Equal, part.index, literal(part.index->type, {Rational(value)}))});
    } else {
      if (widest)
        *widest = part.index;
      return {};
    }
    for (const LabelCase &start : std::exchange(cases, cases.empty() ? ends : std::vector<LabelCase>()))
      for (const LabelCase &end : ends) {
        cases.push_back({{},
                         !start.condition ? end.condition
                         : end.condition  ? bothOf(start.condition, end.condition)
                                          : start.condition});
        for (LabelId first : start.labels)
          for (LabelId second : end.labels)
            cases.back().labels.push_back(labels.extended(first, labels.path(second)));
      }
  }
  if (!isDeclared->isConstantBool(true))
    cases.push_back({{}, negation(isDeclared)});
  return cases;
}

namespace {

class LabelResolver final : public Rewriter {
public:
  explicit LabelResolver(const PassContext &context) : context(context) {}

  StmtRef rewriteStmt(const StmtRef &s) override {
    StmtRef result = rewriteParts(s);
    return s->kind == Kind::Unreached ? block({}) : s->name ? resolve(*result) : result;
  }

  bool hasFailed = false;

private:
  StmtRef resolve(const Stmt &s) {
    ExprRef widest;
    std::vector<StmtRef> branches;
    const Ports *channels = s.kind == Kind::Invoke ? nullptr : context.ports;
    for (const LabelCase &one : labelCasesOf(*s.name, *context.labels, &widest, channels)) {
      StmtRef own = one.labels.empty() && one.condition ? atomic(s.range, {compoundStmt(Kind::Fail, s.range)})
                    : s.kind == Kind::Action            ? resolveAction(s, one.labels)
                    : s.kind == Kind::Invoke            ? resolveOperationCall(s, one.labels)
                                                        : resolveSendOrReceive(s, one.labels);
      if (!one.condition)
        return own;
      branches.push_back(block(s.range, {simpleStmt(Kind::BranchCondition, {}, nullptr, one.condition), own}));
    }
    if (widest)
      context.diagnostics
          .error(widest->range,
                 "this index has too many values: a name can stand for " + Twine(MaxLabelCases) + " alternatives")
          .note("give its variables a range, such as `0..3`; that of a counter includes the value that ends its loop");
    hasFailed |= widest != nullptr;
    return atomic(s.range, {compoundStmt(Kind::Select, s.range, std::move(branches))});
  }

  static StmtRef withResolvedChannel(Stmt s, uint32_t channel) {
    s.name = nullptr;
    s.channel = channel;
    return make(std::move(s));
  }

  StmtRef resolveAction(const Stmt &s, std::vector<LabelId> labels) {
    auto fails = [&](LabelId label) {
      return !s.name->signature && context.ports->clearsUndeclaredBuffer(label, *s.name);
    };
    if (std::erase_if(labels, fails) == 0)
      return registerAction(s, labels);
    StmtRef failure = atomic(s.range, {compoundStmt(Kind::Fail, s.range)});
    return labels.empty()
               ? failure
               : atomic(s.range, {compoundStmt(Kind::Select, s.range, {registerAction(s, labels), failure})});
  }

  StmtRef registerAction(const Stmt &s, ArrayRef<LabelId> labels) {
    hasFailed |= !all_of(labels, [&](LabelId label) { return context.ports->registerAction(label, *s.name); });
    return make(Stmt{.kind = Kind::Action,
                     .range = s.range,
                     .operands = s.operands,
                     .labels = labels,
                     .signature = s.name->signature});
  }

  StmtRef resolveOperationCall(const Stmt &s, ArrayRef<LabelId> labels) {
    std::vector<StmtRef> alternatives;
    for (LabelId label : labels) {
      std::optional<uint32_t> channel = context.ports->resolveOperation(label, *s.name);
      hasFailed |= !channel;
      Stmt own = s;
      own.signature = s.name->signature;
      alternatives.push_back(withResolvedChannel(std::move(own), channel.value_or(0)));
    }
    return atomic(
        s.range, {alternatives.size() == 1 ? alternatives.front() : compoundStmt(Kind::Select, s.range, alternatives)});
  }

  StmtRef resolveSendOrReceive(Stmt s, ArrayRef<LabelId> labels) {
    std::optional<Ports::Channel> channel =
        labels.empty() ? std::nullopt : context.ports->resolveChannel(labels.front(), s);
    if (!channel)
      return atomic(s.range, {compoundStmt(Kind::Fail, s.range)});
    // The channels of one name, such as `c[i]`, can have different types, so check the type for this channel. Sema has
    // checked a receive's target only against the first channel, and has given a sent value a type that covers all of
    // them.
    const ExprRef &own = s.target ? s.target : s.value();
    ExprRef passed =
        s.target ? converted(newTemporaryExpr({}, channel->type, {}), own->type) : converted(own, channel->type);
    if (s.target && own->type != channel->type.valueType() && !(own->type.isScalar() && channel->type.isScalar()))
      passed = nullptr;
    if (!passed)
      context.diagnostics.error(own->range, "channel '" + sourceName(context.labels->path(labels.front())) +
                                                "' carries values of type " + channel->type.name() +
                                                ", and this is of type " + own->type.name());
    else if (!s.target)
      s.operands = {passed};
    hasFailed |= !passed;
    return withResolvedChannel(std::move(s), channel->number);
  }

  const PassContext &context;
};

} // namespace

bool resolveLabels(Unit &unit, const PassContext &context) {
  LabelResolver resolver(context);
  resolver.run(unit);
  return !resolver.hasFailed;
}

} // namespace tenon::ir
