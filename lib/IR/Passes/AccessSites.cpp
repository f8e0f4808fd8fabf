//===- AccessSites.cpp - Recording accesses for race detection ------------===//

#include "tenon/IR/Passes/AccessSites.h"

#include "PassList.h"
#include "RewriteCache.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/IR/Types/ValueText.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

std::string AccessSite::placeNameAt(uint64_t scalar) const {
  std::string name = variable->name;
  DataType type = variable->type;
  for (unsigned level = 0; level < selectorCount && !isLibraryPrimitive(type); ++level) {
    uint32_t part = 0;
    while (part + 1 < type.partCount() && type.offsetOf(part + 1) <= scalar)
      ++part;
    name += type.isArray() ? "[" + textOf(type.index(), Rational(type.index().low() + part)) + "]"
                           : "." + type.memberNames()[part];
    scalar -= type.offsetOf(part);
    type = type.part(part);
  }
  return name;
}

/// Returns true if `e` is a shared variable or a part of one, other than a mutex, a condition variable, a queue, or a
/// variable that starts or joins threads.
static bool canRace(const Expr &e) {
  const Variable *root = rootVariableOf(e);
  return isSharedPlace(e) && !root->isMutex && !root->isCond && !root->isThreadLink &&
         !root->type.innermostElement().is(DataType::Kind::Queue);
}

/// Returns the prefixes of a place, such as `a`, `a[i]` and `a[i].x`, stopping at the first container.
static ExprList prefixesOfPlace(const ExprRef &place) {
  if (place->op == Op::Variable)
    return {place};
  ExprList path = prefixesOfPlace(place->operands.front());
  if (path.back()->type.isArray() || path.back()->type.is(DataType::Kind::Record))
    path.push_back(place);
  return path;
}

static ExprRef withSite(const ExprRef &place, std::shared_ptr<const AccessSite> site) {
  Expr copy = *place;
  if (place->op == Op::Variable)
    copy.accessSite = std::move(site);
  else
    copy.operands.front() = withSite(place->operands.front(), std::move(site));
  return make(std::move(copy));
}

static bool isReadModifyWrite(const Stmt &s) {
  return is_contained({Kind::Update, Kind::Insert, Kind::Remove}, s.kind);
}

namespace {

/// The base of rewriters that replace each read of shared data.
class ReadRewriter : public Rewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override {
    if (!e->effects.has(Effects::ReadsShared | Effects::HasCalls))
      return e;
    return rewriteCache.getOrCompute(e, [&] { return canRace(*e) ? rewriteRead(rewriteIndices(e)) : rewriteParts(e); });
  }

protected:
  virtual ExprRef rewriteRead(const ExprRef &place) = 0;

  ExprRef rewriteIndices(const ExprRef &place) {
    return mapIndices(place, [&](const ExprRef &index, DataType) { return rewriteExpr(index); });
  }

  /// Rewrites all parts of a statement except its target, which is replaced by `target`.
  StmtRef rewriteWithTarget(Stmt s, ExprRef target) {
    s.target = newTemporaryExpr({}, s.target->type, {});
    s = *rewriteParts(make(s));
    s.target = std::move(target);
    return make(std::move(s));
  }

  RewriteCache rewriteCache;
};

/// Attaches an AccessSite to each use of a shared variable. Runs right after inlining, while calls and atomic blocks
/// are still as in the source.
class SiteMarker final : public ReadRewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override {
    // Record the call for the call stack, unless it is built in (and so has no source of its own) or has no source
    // range.
    if (e->op == Op::InlinedCall && e->range.isValid() && e->function->range.Start != e->range.Start)
      callOfBody[e->body.get()] = {e->function->name, e->range};
    return ReadRewriter::rewriteExpr(e);
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    SaveAndRestore fresh(rewriteCache, RewriteCache());
    SaveAndRestore outerStatement(statementRange, s->range.isValid() ? s->range : statementRange);
    SaveAndRestore outerCalls(callStack);
    if (auto call = callOfBody.find(s.get()); call != callOfBody.end())
      callStack.push_back(call->second);
    if (s->wrapsNonAtomicAccess)
      return withChildren(s, rewriteParts(block(s->range, s->children))->children);
    if (s->target && canRace(*s->target))
      return rewriteWithTarget(*s, withNewSite(rewriteIndices(s->target), isReadModifyWrite(*s)));
    return rewriteParts(s);
  }

private:
  ExprRef rewriteRead(const ExprRef &place) override { return withNewSite(place, /*isRead=*/true); }

  ExprRef withNewSite(const ExprRef &place, bool isRead) const {
    ExprList path = prefixesOfPlace(place);
    bool isRacing = isRead && place->op == Op::Member && isLibraryPrimitive(place->operand(0).type) &&
                    place->operand(0).type.memberNames()[place->field] == NonAtomicMemberName;
    AccessSite site{.variable = path.front()->variable,
                    .selectorCount = static_cast<unsigned>(path.size() - 1),
                    .scalarCount = static_cast<int64_t>(path.back()->type.scalarCount()),
                    .isAtomic = isWithinStep && !isRacing,
                    .isRead = isRead,
                    .statement = statementRange,
                    .callStack = callStack};
    return withSite(place, std::make_shared<const AccessSite>(std::move(site)));
  }

  SMRange statementRange;
  std::vector<AccessSite::Call> callStack;
  DenseMap<const Stmt *, AccessSite::Call> callOfBody; ///< The call that each inlined function body belongs to.
};

/// Replaces each AccessSite by a RecordAccess before the access. Runs before the `layout` pass splits variables into
/// arrays of scalars.
class AccessRecordInserter final : public ReadRewriter {
public:
  StmtRef rewriteStmt(const StmtRef &s) override {
    if (!s->target || !canRace(*s->target))
      return withOperandsEvaluatedFirst(rewriteParts(s));
    ExprRef target = rewriteIndices(s->target), touches = accessRecordFor(target, /*isWrite=*/true);
    StmtRef own = rewriteWithTarget(*s, withSite(target, nullptr));
    if (isReadModifyWrite(*s))
      touches = afterEvaluating(touches, afterEvaluating(own->value(), accessRecordFor(target, /*isWrite=*/false)));
    return block(s->range, {simpleStmt(Kind::Evaluate, s->range, nullptr, touches), withOperandsEvaluatedFirst(own)});
  }

private:
  /// Evaluates a statement's operands and indices in front of the statement. Their reads must be recorded even if the
  /// target is out of bounds, which later passes may test first.
  static StmtRef withOperandsEvaluatedFirst(const StmtRef &s) {
    if (!s->target || !s->target->mayFail || !s->effects.has(Effects::ReadsShared))
      return s;
    std::vector<StmtRef> parts;
    for (const ExprRef &value : evaluatedExpressionsOf(*s))
      parts.push_back(simpleStmt(Kind::Evaluate, s->range, nullptr, value));
    parts.push_back(s);
    return block(s->range, std::move(parts));
  }

  ExprRef rewriteRead(const ExprRef &place) override {
    ExprRef plain = withSite(place, nullptr);
    return prefixesOfPlace(place).front()->accessSite->isRead
               ? afterEvaluating(accessRecordFor(place, /*isWrite=*/false), plain)
               : plain;
  }

  /// Returns the RecordAccess for a place, preceded by the evaluation of its indices. An out-of-bounds read fails
  /// before it is recorded, and an out-of-bounds write fails later in its step.
  static ExprRef accessRecordFor(const ExprRef &place, bool isWrite) {
    ExprList path = prefixesOfPlace(place), before = indicesOf(*place);
    std::shared_ptr<const AccessSite> site = path.front()->accessSite;
    ExprRef offset = number(0);
    for (const ExprRef &part : ArrayRef(path).slice(1, site->selectorCount))
      offset = binary(Op::Add, offset,
                      part->op == Op::Member
                          ? number(int64_t(part->operand(0).type.offsetOf(part->field)))
                          : binary(Op::Multiply, number(int64_t(part->type.scalarCount())), part->operands.back()));
    if (!isWrite)
      before.push_back(withSite(path[site->selectorCount], nullptr));
    ExprRef touch = make(Expr{.op = Op::RecordAccess,
                              .type = DataType::boolean(),
                              .operands = {markCannotFail(offset)},
                              .field = isWrite,
                              .accessSite = site});
    for (const ExprRef &earlier : reverse(before))
      touch = earlier->mayFail ? afterEvaluating(earlier, touch) : touch;
    return touch;
  }
};

} // namespace

bool runPassesWithSites(Unit &unit, const PassContext &context) {
  return runPasses(unit, context, [&] {
    Unit old = unit; // Keeps the old function bodies alive, since SiteMarker identifies them by address.
    if (old.stage == Stage::Inline)
      SiteMarker().run(unit);
    else if (old.stage == Stage::Restart)
      AccessRecordInserter().run(unit);
  });
}

} // namespace tenon::ir
