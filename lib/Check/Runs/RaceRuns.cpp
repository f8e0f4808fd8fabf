//===- RaceRuns.cpp - Runs to a data race ---------------------------------===//

#include "tenon/Check/Runs/RaceRuns.h"

#include "Recorder.h"

#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/IR/Passes/AccessSites.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

namespace {

/// Replays a run of a system that is instrumented to detect races, and tracks who holds which lock. A *claim* step
/// marks the first access of the race, and a *probe* step detects the second.
class RaceFollower {
public:
  RaceFollower(RaceSystem given, ArrayRef<Valuation> initial, Lowering &lowering)
      : probed(std::move(given)), lowering(lowering), now{initialPlace(system), {}} {
    for (const Valuation &valuation : initial)
      now.values.push_back(valuation.value);
  }

  /// Replays a move of the instrumented system, and returns the matching move of the original system. Returns nullopt for the added steps that mark the race's first access or detect its second.
  std::optional<ConcreteMove> take(const ConcreteMove &found, const ProgramSystem &from) {
    ConcreteMove move = *translateMove(system, from, found);
    const auto *special = find_if(move.movers, [&](Mover mover) { return originOf(mover).kind != Origin::Kind::Step; });
    if (special != move.movers.end() && originOf(*special).kind == Origin::Kind::Probe) {
      int64_t scalar = commonScalar(move, *special);
      race = {accessOf(claim, claim, scalar), accessOf(*special, move.movers.front(), scalar)};
      return std::nullopt;
    }
    ConcreteState before = std::exchange(now, cantFail(replayMove(system, now, move)));
    if (special != move.movers.end()) {
      claim = *special;
      return std::nullopt;
    }
    noteCalledLock(move);
    for (Mover &mover : move.movers) {
      noteMutexes(mover, before);
      noteReadWriteLocks(mover, before);
      mover.second = originOf(mover).position;
    }
    return move;
  }

  std::vector<Run::Access> race;

private:
  using Mover = std::pair<uint32_t, uint32_t>;
  using Origin = RaceSystem::Origin;

  const Origin &originOf(Mover mover) const { return probed.origins[mover.first][mover.second]; }

  void noteMutexes(Mover mover, const ConcreteState &before) {
    for (VariableId id : transitionAt(system, mover).action.variablesWritten()) {
      if (!system.variables[id].written || !system.variables[id].written->isMutex)
        continue;
      for (auto [element, value] : enumerate(now.values[id].elements)) {
        if (value == before.values[id].elements[element])
          continue;
        std::string name = valuationOf(system, id, now.values[id]).shownName(element);
        erase_if(held, [&](const auto &lock) { return lock.second == name; });
        if (value != Rational())
          held.emplace_back(mover.first, std::move(name));
      }
    }
  }

  /// Returns true if a lowered variable is the counter of one of the library's read-write locks. That counter counts the readers, and is negative while a writer holds the lock.
  static bool countsHolders(const ColumnPath &column) {
    std::optional<ArrayRef<PartStep>> steps = stepsToPrimitive(column);
    if (!steps || isHiddenMember(column))
      return false;
    DataType type = column.type;
    for (const PartStep &step : *steps)
      type = type.isArray() ? type.element() : type.part(*type.find(step.member));
    return is_contained({primitiveName("sync", "RWMutex"), primitiveName("sync", "ReadWriteLock")}, type.name());
  }

  void noteReadWriteLocks(Mover mover, const ConcreteState &before) {
    for (VariableId id : transitionAt(system, mover).action.variablesWritten()) {
      const ColumnPath *column = system.variables[id].written.get();
      if (!column || !countsHolders(*column))
        continue;
      for (auto [element, old, value] : enumerate(before.values[id].elements, now.values[id].elements)) {
        bool isForWriting = old < Rational() || value < Rational();
        std::pair lock(mover.first, primitiveAt(*column, element) + (isForWriting ? "" : " for reading"));
        if (isForWriting ? value < old : old < value) {
          held.push_back(std::move(lock));
        } else if (old != value) {
          // Prefer the thread's own entry, but allow it to release a lock that another thread holds.
          auto own = find(held, lock);
          own = own != held.end() ? own : find_if(held, [&](const auto &other) { return other.second == lock.second; });
          if (own != held.end())
            held.erase(own);
        }
      }
    }
  }

  /// Tracks calls of `lock` and `unlock`. A component that provides these operations counts as a lock, as it does for `synchronized`.
  void noteCalledLock(const ConcreteMove &move) {
    const ProgramAction &call = transitionAt(system, move.movers.front()).action;
    if (!call.isOperation() || move.movers.size() < 2)
      return;
    std::pair lock(move.movers.front().first, system.components[move.movers[1].first].name);
    StringRef operation = system.labels->path(call.label).back().text();
    if (operation == "lock")
      held.push_back(std::move(lock));
    else if (auto own = find(held, lock); operation == "unlock" && own != held.end())
      held.erase(own);
  }

  /// Returns the first scalar that both accesses of the race touch. Finds it by binary search, restricting the step that detects the second access to half of the range each time.
  int64_t commonScalar(const ConcreteMove &move, Mover probe) {
    auto first = static_cast<int64_t>(now.values[probed.claimedOffset].scalar().numerator);
    ProgramAction &action = system.components[probe.first].transitions[probe.second].action;
    for (int64_t count = originOf(claim).accesses.front().site->size; count > 1;) {
      SaveAndRestore whole(action);
      int64_t half = count / 2;
      probed.restrictProbe(action, originOf(probe), first, half);
      bool isBehind = errorToBool(replayMove(system, now, move).takeError());
      first += isBehind ? half : 0;
      count = isBehind ? count - half : half;
    }
    return first;
  }

  std::string describeCall(StringRef function, SMRange range) const {
    SourcePlace place{range};
    locate(place, lowering);
    return function.str() + (place.line == 0 ? "" : ", called at " + place.text());
  }

  /// Describes one access of the race. An access inside an operation is attributed to the calling thread, `leader`.
  Run::Access accessOf(Mover mover, Mover leader, int64_t scalar) const {
    const SharedAccess &made = originOf(mover).accesses.front();
    const ir::AccessSite &site = *made.site;
    const ProgramAction &action = transitionAt(system, mover).action;
    bool isCalled = action.isOperation() && mover != leader;
    uint32_t thread = (isCalled ? leader : mover).first;
    bool isOfEnvironment = action.isOperation() && action.kind == ActionKind::Read && mover == leader;
    Run::Access access{isOfEnvironment ? "environment" : system.components[thread].name,
                       site.placeAt(scalar),
                       made.isWrite,
                       site.isAtomic,
                       shortSourceText(site.statement),
                       {site.statement},
                       {},
                       {}};
    locate(access.source, lowering);
    for (const ir::AccessSite::Call &call : reverse(site.calls))
      access.calls.push_back(describeCall(call.function, call.range));
    if (isCalled)
      access.calls.push_back(describeCall(system.labels->plainText(action.label), transitionAt(system, leader).range));
    for (const auto &[holder, lock] : held)
      if (holder == thread && !isOfEnvironment && !is_contained(access.locks, lock))
        access.locks.push_back(lock);
    return access;
  }

  RaceSystem probed;
  ProgramSystem &system = probed.programs;
  Lowering &lowering;
  ConcreteState now;
  Mover claim;
  std::vector<std::pair<uint32_t, std::string>> held; ///< The held locks with their threads, in acquisition order.
};

} // namespace

Run runToRace(const Run &found, RaceSystem probed, const std::shared_ptr<const ProgramSystem> &system,
              Lowering &lowering) {
  RaceFollower follower(std::move(probed), found.initialValues, lowering);
  InternedVector<ConcreteMove> moves;
  for (const ConcreteMove &probedMove : movesOf(found.trace))
    if (std::optional<ConcreteMove> move = follower.take(probedMove, *found.programs))
      moves.append(*move);
  ArrayRef<Valuation> initial = ArrayRef(found.initialValues).take_front(system->variables.size());
  Run run = runWithoutMonitor(*system, initial, moves, system, detailOf(found));
  run.race = std::move(follower.race);
  assert(!run.race.empty() && "only a probe goes to ERROR");
  return run;
}

} // namespace tenon
