//===- OpenNames.cpp - Labels whose indices depend on the symbols ---------===//
//
// The bounds of an index decide the alphabet, and a larger alphabet blocks more. They are wider with symbols than with
// their values. So an index must have the same bounds in both cases, be the number of its own member, or belong to an
// action that nobody else sees.
//
//===----------------------------------------------------------------------===//

#include "OpenPassList.h"

using namespace llvm;

namespace tenon::ir {

static bool hasSameBounds(const Expr &e, const OpenUnit &own) {
  auto isDeclared = [&](const VariableRef &variable) {
    return (variable->storage == Storage::Own || variable->storage == Storage::Shared) &&
           !is_contained(own.doubtful, variable.get());
  };
  return e.constant || (!dependsOnSymbols(e) && all_of(freeVariablesOf(e), isDeclared));
}

/// The body of a `choose` counts for the alphabet with each value that the bounds of its domain allow.
void checkOpenChoices(const Unit &unit, OpenContext &open, const OpenUnit &own) {
  auto isSeen = [&](const Stmt &s) { return s.meetsPartner() && !(s.kind == Kind::Action && open.hasPrivateActions); };
  auto check = [&](const Stmt &s) {
    if (s.kind != Kind::Choose || s.target->variable->isAnyPosition)
      return;
    const Expr &domain = *s.value();
    if (std::optional<DataType> range =
            domain.op == Op::Span ? openRangeOf(domain.operands[0], domain.operands[1]) : std::nullopt)
      open.admit(*range);
    else if (!rootOf(domain) && !hasSameBounds(domain, own) && reaches(s, isSeen))
      open.decline(s.range, "the actions of this `choose` may differ from thread to thread, or with " + open.constant);
  };
  walk(unit, {.statement = check, .entersCalls = true});
}

namespace {

class OpenNameLowering final : public Rewriter {
public:
  OpenNameLowering(LabelTable &labels, OpenContext &open, const OpenUnit &own) : labels(labels), open(open), own(own) {}

  StmtRef statement(const StmtRef &s) override {
    if (!s->name)
      return rewriteParts(s);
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
