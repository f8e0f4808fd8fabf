//===- OpenNames.cpp - Labels whose indices depend on the symbols ---------===//
//
// The bounds of an index decide the alphabet, and a larger alphabet blocks more. They are wider with symbols than with
// their values. So an index must have the same bounds in both cases, be the number of its own member, or belong to an
// action that nobody else sees.
//
//===----------------------------------------------------------------------===//

#include "OpenPassList.h"
#include "tenon/IR/Code/Interpreter.h"

using namespace llvm;

namespace tenon::ir {

/// Whether the model has it as a variable too, with the type that is written. Only the index of a `for` or a `choose`
/// is local and has an initial value.
static bool keepsItsType(const Variable &variable, const OpenUnit &own) {
  if (variable.storage == Storage::Local || variable.storage == Storage::Temporary)
    return variable.isAssigned && !variable.initial;
  return (variable.storage == Storage::Own || variable.storage == Storage::Shared) &&
         !is_contained(own.doubtful, &variable);
}

static bool hasSameBounds(const Expr &e, const OpenUnit &own) {
  return !own.varies || e.constant || (!dependsOnSymbols(e) && all_of(freeVariablesOf(e), [&](const VariableRef &one) {
    return keepsItsType(*one, own);
  }));
}

/// Whether the bounds that an index has in the model allow all values of an open range.
static bool allowsAllOf(DataType range, const Expr &index, const OpenUnit &own) {
  const Variable *root = rootOf(index);
  auto bound = own.indexRanges.find(root ? root->range.Start.getPointer() : nullptr);
  if (!root || (bound == own.indexRanges.end() && !keepsItsType(*root, own)))
    return false;
  DataType type = bound == own.indexRanges.end() ? storedType(index) : bound->second;
  return type == DataType() || (type.openOffset() >= range.openOffset() && type.low() <= range.low());
}

/// Whether some code adds anything to the alphabet that others can notice.
template <typename Code> static bool hasSeenLabels(const Code &code, const OpenContext &open) {
  bool found = false;
  auto note = [&](const Stmt &s) {
    found |= (s.meetsPartner() || s.name) && !(s.kind == Kind::Action && open.hasPrivateActions);
  };
  walk(code, {note, [&](const Expr &e) { found |= e.name != nullptr; }, /*entersCalls=*/true});
  return found;
}

/// The model drops the values that a quantifier does not need, and the other arm of a `?:` that is a constant.
static bool mayLoseLabels(const Expr &e, const OpenContext &open, const OpenUnit &own) {
  return (isBinder(e.op) || e.op == Op::Conditional) && e.effects.has(Effects::Acts) &&
         !hasSameBounds(isBinder(e.op) ? e : e.operand(0), own) && hasSeenLabels(e, open);
}

/// The head of a `choose` belongs to its first step, and so sees what a partner stores in that step. Code that takes no
/// step in the model may take one with the symbols, and so come between the two.
static bool mayPartHeadFromPartner(const Stmt &choice, const OpenContext &open) {
  bool reads = choice.value()->effects.has(Effects::ReadsShared), parts = false;
  auto note = [&](const Stmt &s) {
    reads |= s.kind == Kind::Prelude && s.effects.has(Effects::ReadsShared);
    parts |= reads && (s.kind == Kind::Receive || (s.kind == Kind::Action && !open.hasPrivateActions));
  };
  walk(choice, {.statement = note, .entersCalls = true});
  return parts;
}

/// The body of a `choose` counts for the alphabet with each value that the bounds of its domain allow.
void checkOpenChoices(const Unit &unit, OpenContext &open, OpenUnit &own) {
  auto check = [&](const Stmt &s) {
    if (std::optional<CountedLoop> loop = loopWithOwnCounter(s); loop && loop->counter->initial)
      if (std::optional<DataType> range = openRangeOf(loop->low, loop->high))
        own.indexRanges[loop->counter->range.Start.getPointer()] = *range;
    if (s.kind == Kind::Choose && mayPartHeadFromPartner(s, open))
      open.decline(s.range,
                   "this `choose` reads shared variables, and its first step may depend on the thread, or on " +
                       open.constant);
    if (s.kind != Kind::Choose || s.target->variable->isAnyPosition || !hasSeenLabels(s, open))
      return;
    ExprRef domain =
        isOpenContainer(s.value()->type) && rootOf(*s.value()) ? spanOf(s.value()->type.element()) : s.value();
    if (std::optional<DataType> range =
            domain->op == Op::Span ? openRangeOf(domain->operands[0], domain->operands[1]) : std::nullopt)
      own.indexRanges[s.target->variable->range.Start.getPointer()] = open.admit(*range);
    else if (!hasSameBounds(*domain, own))
      open.decline(s.range, "the actions of this `choose` may differ from thread to thread, or with " + open.constant);
  };
  auto checkValue = [&](const Expr &e) {
    if (mayLoseLabels(e, open, own))
      open.decline(e.range, "the calls in this expression may differ from thread to thread, or with " + open.constant);
  };
  walk(unit, {check, checkValue, /*entersCalls=*/true});
}

namespace {

class OpenNameLowering final : public Rewriter {
public:
  OpenNameLowering(LabelTable &labels, OpenContext &open, const OpenUnit &own) : labels(labels), open(open), own(own) {}

  StmtRef statement(const StmtRef &s) override {
    if (!s->name)
      return rewriteParts(s);
    for (const Name::Part &part : s->name->parts)
      for (LabelId label : part.labels)
        if (auto found = open.channels.find(labels.path(label).front().text()); found != open.channels.end())
          return onMemberChannel(s, found->second);
    auto plain = std::make_shared<Name>(*s->name);
    std::vector<StmtRef> parts;
    for (Name::Part &part : plain->parts) {
      if (!part.index || hasSameBounds(*part.index, own))
        continue;
      if (part.index->mayFail)
        parts.push_back(simple(Kind::Evaluate, s->range, nullptr, part.index));
      std::optional<int64_t> offset = offsetFrom(part.index, *positionSymbol());
      if (s->kind == Kind::Action && !mayClear(*plain) && open.hasPrivateActions)
        part = {{labels.intern("_")}};
      else if (s->kind == Kind::Action && !mayClear(*plain) && offset && own.ownNumber)
        part = {{own.ownNumber(*offset)}};
      else
        open.decline(s->name->range, "the index in this name may depend on the thread, or on " + open.constant);
    }
    Stmt copy = *s;
    copy.name = plain;
    parts.push_back(make(std::move(copy)));
    return parts.size() == 1 ? parts.front() : atomic(s->range, std::move(parts));
  }

private:
  /// A member can use its own channel. A single thread has a branch for that of each representative.
  StmtRef onMemberChannel(const StmtRef &s, const MemberChannels &channels) {
    auto withIndex = [&](LabelId label) {
      Stmt copy = *s;
      copy.name = std::make_shared<const Name>(Name{{s->name->parts[0], {{label}}}, s->name->range});
      return make(std::move(copy));
    };
    bool isSimple = (s->kind == Kind::Send || s->kind == Kind::Receive) && s->name->parts.size() == 2;
    ExprRef index = isSimple ? s->name->parts[1].index : nullptr;
    std::optional<int64_t> offset = index ? offsetFrom(index, *positionSymbol()) : std::nullopt;
    if (offset && is_contained(channels.indices, own.ownNumber(*offset)))
      return withIndex(own.ownNumber(*offset));
    if (!index || own.ownNumber || !allowsAllOf(channels.range, *index, own)) {
      open.decline(s->name->range,
                   own.ownNumber ? "a thread uses the channel of another, and that is no `shared channel` with a buffer"
                                 : "this singles out some of the channels of the threads");
      return s;
    }
    auto branch = [&](const ExprRef &condition, const StmtRef &use) {
      return block(s->range, {simple(Kind::Branch, {}, nullptr, condition), use});
    };
    std::vector<StmtRef> branches{
        branch(negation(isInDomain(index, spanOf(channels.range))), compound(Kind::Fail, s->range))};
    for (unsigned side : {0, 1}) {
      ExprRef partner = shifted(use(partnerSymbol(side)), int64_t(channels.range.low()));
      branches.push_back(branch(binary(Op::Equal, index, partner), withIndex(channels.indices[side])));
    }
    return atomic(s->range, {compound(Kind::Select, s->range, std::move(branches))});
  }

  bool mayClear(const Name &action) const {
    return any_of(action.parts.back().labels,
                  [&](LabelId label) { return lastWordOf(labels.path(label)).ltrim('_') == "clear"; });
  }

  LabelTable &labels;
  OpenContext &open;
  const OpenUnit &own;
};

} // namespace

void lowerOpenNames(Unit &unit, LabelTable &labels, OpenContext &open, const OpenUnit &own) {
  OpenNameLowering(labels, open, own).run(unit);
}

} // namespace tenon::ir
