//===- ParametricNames.cpp - Labels whose indices depend on N -------------===//
//
// The bounds of an index, as in `a[i]`, determine the alphabet, and a larger alphabet blocks more of other components'
// actions. The bounds are wider for a symbolic N than for a concrete one. So an index is accepted only if it has the
// same bounds in both cases, is the running thread's own number, or belongs to an action that no other component sees.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"
#include "tenon/IR/Code/Interpreter.h"

using namespace llvm;

namespace tenon::ir {

/// Returns true if, for a concrete N, a variable keeps its declared type and is never replaced by a constant. That
/// excludes a local with Variable::initial, which is the index of a `for` or a `choose` and may be unrolled.
static bool staysVariableForConcreteN(const Variable &variable, const ParametricUnit &own) {
  if (variable.storage == Storage::Local || variable.storage == Storage::Temporary)
    return variable.isAssigned && !variable.initial;
  return (variable.storage == Storage::Own || variable.storage == Storage::Shared) &&
         !is_contained(own.possibleConstants, &variable);
}

bool hasSameBoundsForEveryN(const Expr &e, const ParametricUnit &own) {
  return !own.mayDependOnSymbols || e.constant ||
         (!dependsOnSymbols(e) &&
          all_of(freeVariablesOf(e), [&](const VariableRef &one) { return staysVariableForConcreteN(*one, own); }));
}

/// Returns true if, for each concrete N, the bounds of `index` include all of `range`, which depends on N.
static bool indexCoversRange(DataType range, const Expr &index, const ParametricUnit &own) {
  const Variable *root = rootVariableOf(index);
  auto bound = own.indexRanges.find(root ? root->range.Start.getPointer() : nullptr);
  if (!root || (bound == own.indexRanges.end() && !staysVariableForConcreteN(*root, own)))
    return false;
  DataType type = bound == own.indexRanges.end() ? storedType(index) : bound->second;
  return type == DataType() || (type.parametricOffset() >= range.parametricOffset() && type.low() <= range.low());
}

std::optional<DataType> parametricRangeOfChoice(const Stmt &choice) {
  const ExprRef &domain = choice.value();
  if (choice.target->variable->isOrderIndependent)
    return std::nullopt;
  if (isParametricContainer(domain->type) && rootVariableOf(*domain))
    return domain->type.element();
  return domain->op == Op::Span ? parametricRangeOf(domain->operands[0], domain->operands[1]) : std::nullopt;
}

void collectIndexRanges(const Unit &unit, ParametricUnit &own) {
  auto note = [&](const Stmt &s) {
    if (std::optional<CountedLoop> loop = asCountedLoopBlock(s); loop && loop->counter->initial)
      if (std::optional<DataType> range = parametricRangeOf(loop->low, loop->high))
        own.indexRanges[loop->counter->range.Start.getPointer()] = *range;
    if (std::optional<DataType> range = s.kind == Kind::Choose ? parametricRangeOfChoice(s) : std::nullopt)
      own.indexRanges[s.target->variable->range.Start.getPointer()] = *range;
  };
  walk(unit, {.statement = note, .entersCalls = true});
}

namespace {

class ParametricNameLowering final : public Rewriter {
public:
  ParametricNameLowering(LabelTable &labels, ParametricContext &open, const ParametricUnit &own)
      : labels(labels), systemContext(open), unitInfo(own) {}

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (!s->name)
      return rewriteParts(s);
    for (const Name::Part &part : s->name->parts)
      for (LabelId label : part.labels)
        if (auto found = systemContext.perThreadChannels.find(labels.path(label).front().text());
            found != systemContext.perThreadChannels.end())
          return lowerPerThreadChannel(s, found->second);
    auto plain = std::make_shared<Name>(*s->name);
    std::vector<StmtRef> parts;
    for (Name::Part &part : plain->parts) {
      if (!part.index || hasSameBoundsForEveryN(*part.index, unitInfo))
        continue;
      if (part.index->mayFail)
        parts.push_back(simpleStmt(Kind::Evaluate, s->range, nullptr, part.index));
      std::optional<int64_t> offset = constantOffsetFrom(part.index, *positionSymbol());
      if (s->kind == Kind::Action && !mayClearBuffer(*plain) && systemContext.hasPrivateActions)
        part = {{labels.intern("_")}};
      else if (s->kind == Kind::Action && !mayClearBuffer(*plain) && offset && unitInfo.memberIndexLabel)
        part = {{unitInfo.memberIndexLabel(*offset)}};
      else
        systemContext.reportUnsupported(s->name->range, "the index in this name may depend on the thread, or on " +
                                                            systemContext.sizeConstantName);
    }
    Stmt copy = *s;
    copy.name = plain;
    parts.push_back(make(std::move(copy)));
    return parts.size() == 1 ? parts.front() : atomic(s->range, std::move(parts));
  }

private:
  /// Lowers a send or receive on a channel such as `reply[i]`, which exists once for each of N threads. Such a thread
  /// may use only its own channel. Any other component gets one branch for each of the two threads that represent the
  /// N.
  StmtRef lowerPerThreadChannel(const StmtRef &s, const PerThreadChannels &channels) {
    auto withIndex = [&](LabelId label) {
      Stmt copy = *s;
      copy.name = std::make_shared<const Name>(Name{{s->name->parts[0], {{label}}}, s->name->range});
      return make(std::move(copy));
    };
    bool hasTwoPartName = (s->kind == Kind::Send || s->kind == Kind::Receive) && s->name->parts.size() == 2;
    ExprRef index = hasTwoPartName ? s->name->parts[1].index : nullptr;
    std::optional<int64_t> offset = index ? constantOffsetFrom(index, *positionSymbol()) : std::nullopt;
    if (offset && is_contained(channels.representativeLabels, unitInfo.memberIndexLabel(*offset)))
      return withIndex(unitInfo.memberIndexLabel(*offset));
    if (!index || unitInfo.memberIndexLabel || !indexCoversRange(channels.range, *index, unitInfo)) {
      systemContext.reportUnsupported(
          s->name->range, unitInfo.memberIndexLabel
                              ? "a thread uses the channel of another, and that is no `shared channel` with a buffer"
                              : "this singles out some of the channels of the threads");
      return s;
    }
    auto branch = [&](const ExprRef &condition, const StmtRef &use) {
      return block(s->range, {simpleStmt(Kind::BranchCondition, {}, nullptr, condition), use});
    };
    std::vector<StmtRef> branches{
        branch(negation(isInDomain(index, spanOf(channels.range))), compoundStmt(Kind::Fail, s->range))};
    for (unsigned side : {0, 1}) {
      ExprRef partner = plusConstant(variableExpr(partnerPositionSymbol(side)), int64_t(channels.range.low()));
      branches.push_back(branch(binary(Op::Equal, index, partner), withIndex(channels.representativeLabels[side])));
    }
    return atomic(s->range, {compoundStmt(Kind::Select, s->range, std::move(branches))});
  }

  bool mayClearBuffer(const Name &action) const {
    return any_of(action.parts.back().labels,
                  [&](LabelId label) { return lastWordOf(labels.path(label)).ltrim('_') == "clear"; });
  }

  LabelTable &labels;
  ParametricContext &systemContext;
  const ParametricUnit &unitInfo;
};

} // namespace

void lowerParametricNames(Unit &unit, LabelTable &labels, ParametricContext &open, const ParametricUnit &own) {
  ParametricNameLowering(labels, open, own).run(unit);
}

} // namespace tenon::ir
