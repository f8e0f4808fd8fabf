//===- Locks.cpp - The steps of mutexes and `synchronized` ----------------===//
//
// A mutex is a shared bool. `synchronized` becomes the step that takes the lock, followed by a LockedBlock, to which
// Lower adds the release on every exit. The first step also saves the index of a lock such as `m[i]`, for the release.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Code/Rewriter.h"

using namespace llvm;

namespace tenon::ir {

static StmtRef takeMutex(const ExprRef &mutex, SMRange range, const StmtRef &remember = nullptr) {
  return atomic(range, {assume(negation(mutex)), remember, assign(mutex, boolLiteral(true), range)}, "takes the lock");
}

static StmtRef releaseMutex(const ExprRef &mutex, SMRange range) {
  return atomic(range, {simpleStmt(Kind::Assert, range, nullptr, mutex), assign(mutex, boolLiteral(false), range)},
                "releases the lock");
}

namespace {

class LockLowering final : public Rewriter {
public:
  explicit LockLowering(LabelTable *labels) : labels(labels) {}

  StmtRef rewriteStmt(const StmtRef &s) override {
    switch (s->kind) {
    case Kind::Lock:
      return takeMutex(s->target, s->range);
    case Kind::Unlock:
      return releaseMutex(s->target, s->range);
    case Kind::Synchronized:
      return lowerSynchronized(*rewriteParts(s));
    default:
      return rewriteParts(s);
    }
  }

private:
  StmtRef lowerSynchronized(const Stmt &s) const {
    std::vector<StmtRef> stores;
    auto remember = [&](const ExprRef &index, DataType type) {
      if (index->constant || dependsOnlyOnSymbols(*index))
        return index;
      ExprRef kept = isWithinStep ? newTemporaryExpr("lock", type, index->range) : newScratchExpr(type, index->range);
      stores.push_back(assign(kept, index, s.range));
      return kept;
    };
    StmtRef take, release;
    if (s.target) {
      auto position = [&](const ExprRef &index, DataType array) {
        return remember(index, isParametricContainer(array) ? DataType() : DataType::zeroBasedRange(array.size()));
      };
      release = releaseMutex(mapIndices(s.target, position), s.range);
      take = takeMutex(s.target, s.range, block(s.range, stores));
    } else {
      auto unlock = std::make_shared<Name>(
          *mapIndices(s.name, [&](const ExprRef &index) { return remember(index, storedType(*index)); }));
      unlock->parts.back().labels = {labels->intern("unlock")};
      ++unlock->callSiteId;
      release = make(Stmt{.kind = Kind::Invoke, .range = s.range, .name = unlock});
      take =
          atomic(s.range, {make(Stmt{.kind = Kind::Invoke, .range = s.range, .name = s.name}), block(s.range, stores)});
    }
    StmtRef handOver = s.children.size() > 1 ? s.children.back() : nullptr;
    return block(s.range, {take, compoundStmt(Kind::LockedBlock, s.range, {s.children.front(), release, handOver})});
  }

  LabelTable *labels;
};

} // namespace

bool lowerLocks(Unit &unit, const PassContext &context) {
  if (hasStatement(unit, {Kind::Lock, Kind::Unlock, Kind::Synchronized}))
    LockLowering(context.labels).run(unit);
  return true;
}

} // namespace tenon::ir
