//===- Walker.cpp - Random walks with changing biases ---------------------===//

#include "tenon/Core/Search/Walkable.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MathExtras.h"

namespace tenon {

std::string WalkCounts::text() const {
  return std::to_string(walks) + (walks == 1 ? " walk with " : " walks with ") + std::to_string(steps) +
         (steps == 1 ? " step" : " steps");
}

/// Returns an element of the Luby sequence 1, 1, 2, 1, 1, 2, 4, 1, ..., counting from index 1.
static uint64_t lubyAt(uint64_t index) {
  while (!llvm::isPowerOf2_64(index + 1))
    index -= llvm::bit_floor(index) - 1;
  return (index + 1) / 2;
}

//===----------------------------------------------------------------------===//
// Biases
//===----------------------------------------------------------------------===//

void Walker::drawBias() {
  constexpr unsigned BiasKindCount = 6;
  bias = static_cast<Bias>(randomBelow(BiasKindCount));
  tournamentSize = bias == Bias::None ? 1 : 2U << randomBelow(tuning::WalkTournamentSizeCount);
  phaseSeed = random();
}

/// Returns the pseudo-random weight of a rule, a component or a word of a label in the current phase of the walk.
/// Weights differ by orders of magnitude, so that one of them often dominates a rule's score.
int64_t Walker::weightOf(uint64_t trait) const {
  uint64_t bits = splitMix64(phaseSeed + trait);
  return (static_cast<int64_t>(bits) >> 32) >> (bits & 7);
}

int64_t Walker::scoreOf(uint32_t rule) {
  RuleInfo &info = infoOf(rule);
  if (bias == Bias::LeastTaken)
    return -info.useCount;
  if (bias == Bias::RarestValues)
    return info.novelty;
  if (std::exchange(info.scoredForSeed, phaseSeed) == phaseSeed)
    return info.score;
  info.score = bias == Bias::ByRule ? weightOf(rule) : 0;
  system.countWork(15);
  if (bias == Bias::ByComponent) {
    for (uint32_t part : system.partsOf(rule))
      info.score += weightOf(part);
    system.countWork(3 * system.partsOf(rule).size());
  }
  // Weigh the words of the label without their digits, so that a family of components, such as all producers, or an
  // operation gets one weight.
  if (bias == Bias::ByLabelWord) {
    for (const PathPart &word : system.labelOf(rule)) {
      uint64_t hash = 0;
      for (char letter : word.text())
        hash = llvm::isDigit(letter) ? hash : hash * 131 + static_cast<unsigned char>(letter);
      info.score += hash == 0 ? 0 : weightOf(hash);
      system.countWork(20);
    }
  }
  return info.score;
}

/// Picks a rule by tournament selection: the best-scoring of a few random ones. This takes bounded time, and gives
/// every rule a chance.
uint32_t Walker::choose(llvm::ArrayRef<uint32_t> rules) {
  uint32_t best = rules[randomBelow(rules.size())];
  int64_t bestScore = scoreOf(best);
  size_t competitorCount = std::min<size_t>(tournamentSize - 1, 4 * (rules.size() - 1));
  for (size_t i = 0; i < competitorCount; ++i) {
    uint32_t competitor = rules[randomBelow(rules.size())];
    if (int64_t score = scoreOf(competitor); score > bestScore) {
      best = competitor;
      bestScore = score;
    }
  }
  ++infos[best].useCount;
  system.countWork(25 + 6 * competitorCount);
  return best;
}

//===----------------------------------------------------------------------===//
// Walks
//===----------------------------------------------------------------------===//

void Walker::countChangedValues(uint32_t rule) {
  bool isRarest = false;
  int64_t &novelty = infoOf(rule).novelty = 0;
  for (Walkable::Change change : system.changes()) {
    size_t counter = Walkable::hashOf(change.slot, system.state()[change.slot]) & (valueCounts.size() - 1);
    valueCounts[counter] += valueCounts[counter] != UINT32_MAX;
    int64_t before = valueCounts[Walkable::hashOf(change.slot, change.oldValue) & (valueCounts.size() - 1)],
            after = valueCounts[counter];
    novelty += (before - after) * 1024 / (before + after);
    if (valueCounts[counter] <= rarestValueCount) {
      rarestValueCount = valueCounts[counter];
      rarestPoint.counterIndex = counter;
      isRarest = true;
    }
  }
  system.countWork(12 * system.changes().size());
  if (!isRarest)
    return;
  rarestPoint.state = system.state();
  rarestPoint.steps = currentPath.size();
  system.countWork(10 + rarestPoint.state.size() / 4);
}

bool Walker::walk(size_t length) {
  ++walkCounts.walks;
  currentPath.clear();
  size_t phaseEnd = 0, phaseLength = length >> randomBelow(4);
  for (size_t step = 0, idle = 0; !system.isFault(); ++step) {
    llvm::ArrayRef<uint32_t> rules = system.enabledRules();
    if (step == length || rules.empty() || idle > tuning::MaxIneffectiveWalkTries + rules.size() ||
        !system.isWithinBudget())
      return false;
    if (step == phaseEnd) {
      drawBias();
      phaseEnd += 1 + phaseLength / 2 + randomBelow(phaseLength + 1);
    }
    ++walkCounts.steps;
    // After a try without effect, choose uniformly, because the bias may keep preferring the same useless rule.
    Walkable::Move move{idle == 0 ? choose(rules) : rules[randomBelow(rules.size())],
                        random() | Walkable::RandomChoice};
    idle = system.tryMove(move) && !system.changes().empty() ? 0 : idle + 1;
    if (idle != 0)
      continue;
    currentPath.push_back(move);
    if (!valueCounts.empty())
      countChangedValues(move.rule);
    if (tracksSeenStates && seenStates.size() < tuning::MaxRecordedWalkStates &&
        seenStates.insert(system.hash() >> 1).second)
      lastNewStateStep = walkCounts.steps + walkCounts.walks;
  }
  return true;
}

void Walker::updateRestartPoint(bool beganThere) {
  if (rarestPoint.steps == 0 ||
      (!pathToRestart.empty() && valueCounts[rarestPoint.counterIndex] > valueCounts[restartPoint.counterIndex]))
    return;
  if (!beganThere)
    pathToRestart.clear();
  llvm::append_range(pathToRestart, llvm::ArrayRef(currentPath).take_front(rarestPoint.steps));
  system.countWork(4 * rarestPoint.steps);
  std::swap(restartPoint, rarestPoint);
  if (pathToRestart.size() > tuning::MaxWalkRestartDepth)
    pathToRestart.clear();
}

bool Walker::hasStalled() const {
  return seenStates.size() < tuning::MaxRecordedWalkStates &&
         walkCounts.steps + walkCounts.walks - lastNewStateStep >
             tuning::MinStaleWalkSteps + tuning::StaleWalkStepsPerState * seenStates.size();
}

bool Walker::run(Work until, bool stopsWhenStale) {
  system.countWork(tuning::WalkValueCounterCount - valueCounts.size());
  valueCounts.resize(tuning::WalkValueCounterCount);
  tracksSeenStates = stopsWhenStale;
  while (system.work() < until && system.isWithinBudget() && !(stopsWhenStale && hasStalled())) {
    bool resumes = !pathToRestart.empty() && randomBelow(2) == 0;
    if (resumes) {
      system.load(restartPoint.state);
      ++valueCounts[restartPoint.counterIndex];
    } else {
      system.restart();
    }
    rarestPoint.steps = 0;
    rarestValueCount = UINT32_MAX;
    system.countWork(100);
    Work before = system.work();
    bool isFault =
        walk(std::min(tuning::RandomWalkLengthUnit * lubyAt(walkCounts.walks + 1), tuning::MaxRandomWalkLength));
    walkCounts.depth = std::max<uint64_t>(walkCounts.depth, currentPath.size() + (resumes ? pathToRestart.size() : 0));
    if (isFault) {
      if (resumes)
        currentPath.insert(currentPath.begin(), pathToRestart.begin(), pathToRestart.end());
      return true;
    }
    updateRestartPoint(resumes);
    if (before / WorkPerMillisecond != system.work() / WorkPerMillisecond)
      system.theBudget().progress({.text = walkCounts.text()});
  }
  return false;
}

} // namespace tenon
