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
class RaceRunReplayer {
public:
  RaceRunReplayer(RaceSystem given, ArrayRef<Valuation> initial, Lowering &lowering)
      : instrumented(std::move(given)), lowering(lowering), currentState{initialPlace(system), {}} {
    for (const Valuation &valuation : initial)
      currentState.values.push_back(valuation.value);
  }

  /// Replays a move of the instrumented system, and returns the matching move of the original system. Returns nullopt
  /// for the added steps that mark the race's first access or detect its second.
  std::optional<ConcreteMove> replayAndTranslate(const ConcreteMove &found, const ProgramSystem &from) {
    ConcreteMove move = *translateMove(system, from, found);
    const auto *special = find_if(move.movers, [&](Mover mover) { return originOf(mover).kind != Origin::Kind::Step; });
    if (special != move.movers.end() && originOf(*special).kind == Origin::Kind::Probe) {
      int64_t scalar = firstRacingScalar(move, *special);
      racingAccesses = {accessOf(firstAccessTransition, firstAccessTransition, scalar),
                        accessOf(*special, move.movers.front(), scalar)};
      return std::nullopt;
    }
    ConcreteState before = std::exchange(currentState, cantFail(replayMove(system, currentState, move)));
    if (special != move.movers.end()) {
      firstAccessTransition = *special;
      return std::nullopt;
    }
    trackLockCall(move);
    for (Mover &mover : move.movers) {
      trackMutexes(mover, before);
      trackReadWriteLocks(mover, before);
      mover.second = originOf(mover).originalTransitionIndex;
    }
    return move;
  }

  std::vector<Run::RacingAccess> racingAccesses;

private:
  using Mover = std::pair<uint32_t, uint32_t>;
  using Origin = RaceSystem::TransitionOrigin;

  const Origin &originOf(Mover mover) const { return instrumented.origins[mover.first][mover.second]; }

  void trackMutexes(Mover mover, const ConcreteState &before) {
    for (VariableId id : transitionAt(system, mover).action.variablesWritten()) {
      if (!system.variables[id].sourcePath || !system.variables[id].sourcePath->isMutex)
        continue;
      for (auto [element, value] : enumerate(currentState.values[id].elements)) {
        if (value == before.values[id].elements[element])
          continue;
        std::string name = valuationOf(system, id, currentState.values[id]).shownName(element);
        erase_if(heldLocks, [&](const auto &lock) { return lock.second == name; });
        if (value != Rational())
          heldLocks.emplace_back(mover.first, std::move(name));
      }
    }
  }

  /// Returns true if a lowered variable is the counter of one of the library's read-write locks. That counter counts
  /// the readers, and is negative while a writer holds the lock.
  static bool isReadWriteLockCounter(const ColumnPath &column) {
    std::optional<ArrayRef<PartStep>> steps = stepsToPrimitive(column);
    if (!steps || isHiddenMember(column))
      return false;
    DataType type = column.variableType;
    for (const PartStep &step : *steps)
      type = type.isArray() ? type.element() : type.part(*type.findMember(step.member));
    return is_contained({primitiveTypeName("sync", "RWMutex"), primitiveTypeName("sync", "ReadWriteLock")},
                        type.name());
  }

  void trackReadWriteLocks(Mover mover, const ConcreteState &before) {
    for (VariableId id : transitionAt(system, mover).action.variablesWritten()) {
      const ColumnPath *column = system.variables[id].sourcePath.get();
      if (!column || !isReadWriteLockCounter(*column))
        continue;
      for (auto [element, old, value] : enumerate(before.values[id].elements, currentState.values[id].elements)) {
        bool isForWriting = old < Rational() || value < Rational();
        std::pair lock(mover.first, primitiveNameAt(*column, element) + (isForWriting ? "" : " for reading"));
        if (isForWriting ? value < old : old < value) {
          heldLocks.push_back(std::move(lock));
        } else if (old != value) {
          // Prefer the thread's own entry, but allow it to release a lock that another thread holds.
          auto own = find(heldLocks, lock);
          own = own != heldLocks.end()
                    ? own
                    : find_if(heldLocks, [&](const auto &other) { return other.second == lock.second; });
          if (own != heldLocks.end())
            heldLocks.erase(own);
        }
      }
    }
  }

  /// Tracks calls of `lock` and `unlock`. A component that provides these operations counts as a lock, as it does for
  /// `synchronized`.
  void trackLockCall(const ConcreteMove &move) {
    const ProgramAction &call = transitionAt(system, move.movers.front()).action;
    if (!call.isOperation() || move.movers.size() < 2)
      return;
    std::pair lock(move.movers.front().first, system.components[move.movers[1].first].name);
    StringRef operation = system.labels->path(call.label).back().text();
    if (operation == "lock")
      heldLocks.push_back(std::move(lock));
    else if (auto own = find(heldLocks, lock); operation == "unlock" && own != heldLocks.end())
      heldLocks.erase(own);
  }

  /// Returns the first scalar that both accesses of the race touch. Finds it by binary search, restricting the step
  /// that detects the second access to half of the range each time.
  int64_t firstRacingScalar(const ConcreteMove &move, Mover probe) {
    auto first = static_cast<int64_t>(currentState.values[instrumented.claimedOffsetVariable].scalar().numerator);
    ProgramAction &action = system.components[probe.first].transitions[probe.second].action;
    for (int64_t count = originOf(firstAccessTransition).accesses.front().site->scalarCount; count > 1;) {
      SaveAndRestore whole(action);
      int64_t half = count / 2;
      instrumented.restrictProbeToScalars(action, originOf(probe), first, half);
      bool isBehind = errorToBool(replayMove(system, currentState, move).takeError());
      first += isBehind ? half : 0;
      count = isBehind ? count - half : half;
    }
    return first;
  }

  std::string describeCall(StringRef function, SMRange range) const {
    SourcePlace place{range};
    addSourceInfo(place, lowering);
    return function.str() + (place.line == 0 ? "" : ", called at " + place.text());
  }

  /// Describes one access of the race. An access inside an operation is attributed to the calling thread, `leader`.
  Run::RacingAccess accessOf(Mover mover, Mover leader, int64_t scalar) const {
    const SharedAccess &made = originOf(mover).accesses.front();
    const ir::AccessSite &site = *made.site;
    const ProgramAction &action = transitionAt(system, mover).action;
    bool isCalled = action.isOperation() && mover != leader;
    uint32_t thread = (isCalled ? leader : mover).first;
    bool isOfEnvironment = action.isOperation() && action.kind == ActionKind::Read && mover == leader;
    Run::RacingAccess access{isOfEnvironment ? "environment" : system.components[thread].name,
                             site.placeNameAt(scalar),
                             made.isWrite,
                             site.isAtomic,
                             shortSourceText(site.statement),
                             {site.statement},
                             {},
                             {}};
    addSourceInfo(access.source, lowering);
    for (const ir::AccessSite::Call &call : reverse(site.callStack))
      access.callStack.push_back(describeCall(call.function, call.range));
    if (isCalled)
      access.callStack.push_back(
          describeCall(system.labels->plainText(action.label), transitionAt(system, leader).range));
    for (const auto &[holder, lock] : heldLocks)
      if (holder == thread && !isOfEnvironment && !is_contained(access.heldLocks, lock))
        access.heldLocks.push_back(lock);
    return access;
  }

  RaceSystem instrumented;
  ProgramSystem &system = instrumented.programs;
  Lowering &lowering;
  ConcreteState currentState;
  Mover firstAccessTransition;
  std::vector<std::pair<uint32_t, std::string>> heldLocks; ///< The held locks with their threads, in acquisition order.
};

} // namespace

Run runToRace(const Run &found, RaceSystem probed, const std::shared_ptr<const ProgramSystem> &system,
              Lowering &lowering) {
  RaceRunReplayer follower(std::move(probed), found.initialValues, lowering);
  InternedVector<ConcreteMove> moves;
  for (const ConcreteMove &probedMove : movesOf(found.trace))
    if (std::optional<ConcreteMove> move = follower.replayAndTranslate(probedMove, *found.programs))
      moves.append(*move);
  ArrayRef<Valuation> initial = ArrayRef(found.initialValues).take_front(system->variables.size());
  Run run = runWithoutMonitor(*system, initial, moves, system, detailOf(found));
  run.race = std::move(follower.racingAccesses);
  assert(!run.race.empty() && "only a probe goes to ERROR");
  return run;
}

} // namespace tenon
