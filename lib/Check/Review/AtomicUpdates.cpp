//===- AtomicUpdates.cpp - Changes of shared containers that nothing protects -===//

#include "AtomicUpdates.h"

#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/Support/SaveAndRestore.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// The containers that have their remark.
struct RemarkedContainers : DenseSet<const ir::Variable *> {};

/// Follows the statements of a component in the order of the text, and notes the updates that nothing protects.
class BareUpdates {
public:
  /// With `startsAll`, no other thread runs before the component's first `spawn` and after its `joinAll()`.
  BareUpdates(const ir::Unit &unit, bool startsAll) : startsAll(startsAll), now{.isAlone = startsAll} {
    for (const ir::StmtRef &statement : statementsOf(unit))
      follow(*statement);
  }

  MapVector<const ir::Variable *, const ir::Stmt *> found;

private:
  using Kind = ir::Stmt::Kind;

  struct Protection {
    bool isAlone = false, isWithinStep = false;
    unsigned locks = 0;
    auto operator<=>(const Protection &) const = default;
  };

  void followCalls(const ir::Expr &e) {
    if (!e.effects.has(ir::Effects::Calls))
      return;
    for (const ir::ExprRef &operand : e.operands)
      followCalls(*operand);
    if (!e.function)
      return;
    auto [entry, isNew] = afterCall.try_emplace({e.function.get(), now});
    if (isNew) {
      follow(*e.function->body);
      entry->second = now;
    }
    now = entry->second;
  }

  static bool startsThread(const ir::Stmt &loop) {
    bool starts = false;
    walk(loop, {.statement = [&](const ir::Stmt &s) { starts |= s.kind == Kind::Spawn; }, .entersCalls = true});
    return starts;
  }

  void follow(const ir::Stmt &s) {
    for (const ir::ExprRef &value : valuesOf(s))
      followCalls(*value);
    if ((s.kind == Kind::Insert || s.kind == Kind::Remove) && isSharedPlace(*s.target) && now == Protection())
      found.insert({rootOf(*s.target), &s});
    if (s.kind == Kind::Spawn || (s.isLoop() && now.isAlone && startsThread(s)))
      now.isAlone = false;
    if (s.kind == Kind::Join && s.operands.empty())
      now.isAlone = startsAll;
    now.locks += s.kind == Kind::Lock || s.kind == Kind::Synchronized;
    SaveAndRestore within(now.isWithinStep, now.isWithinStep || s.isAtomic());
    for (const ir::StmtRef &child : s.children)
      follow(*child);
    now.locks -= now.locks > 0 && (s.kind == Kind::Unlock || s.kind == Kind::Synchronized);
  }

  bool startsAll;
  Protection now;
  std::map<std::pair<const ir::Function *, Protection>, Protection> afterCall;
};

} // namespace

static bool usesContainer(const SystemLeaf &leaf) {
  return leaf.component && leaf.component->checked && any_of(leaf.component->shared, [](const VariableModel &column) {
           return column.item.isSet() || column.written.type.isPadded();
         });
}

/// For each shared variable, the leaves that store in it.
static DenseMap<const ir::Variable *, SmallPtrSet<const SystemLeaf *, 4>> writersIn(const SystemModel &system) {
  DenseMap<const ir::Variable *, SmallPtrSet<const SystemLeaf *, 4>> writers;
  for (const SystemLeaf &leaf : make_filter_range(system.leaves, usesContainer)) {
    auto note = [&](const ir::Stmt &s) {
      if (s.target && isSharedPlace(*s.target))
        writers[rootOf(*s.target)].insert(&leaf);
    };
    walk(*leaf.component->checked, {.statement = note, .entersCalls = true});
  }
  return writers;
}

void remarkOnAtomicUpdates(StringRef name, Lowering &lowering) {
  const SystemModel *system = lowering.theModel().findSystem(name);
  if (!system)
    return;
  auto writers = writersIn(*system);
  auto runsFromStart = [](const SystemLeaf &leaf) {
    return !leaf.parent && leaf.component && (usesContainer(leaf) || !leaf.component->threads.empty());
  };
  bool hasOneRoot = count_if(system->leaves, runsFromStart) == 1;
  for (const SystemLeaf &leaf : make_filter_range(system->leaves, usesContainer)) {
    BareUpdates updates(*leaf.component->checked, hasOneRoot && !leaf.parent);
    for (auto [container, update] : updates.found)
      if (writers[container].size() > 1 && lowering.memo<RemarkedContainers>().insert(container).second)
        lowering.theDiagnostics()
            .remark(Warning::AtomicUpdate, update->range,
                    Twine(update->kind == ir::Stmt::Kind::Insert ? "`+=`" : "`-=`") + " changes '" + container->name +
                        "' in one step, so no other thread's update is lost, as it could be in a program")
            .note(
                "if that is meant, write `atomic { … }`; otherwise copy it into a variable, change that, and store it");
  }
}

} // namespace tenon
