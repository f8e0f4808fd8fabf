//===- Walker.cpp - Random walks with changing biases ---------------------===//

#include "tenon/Core/Search/Walkable.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MathExtras.h"

namespace tenon {

static constexpr size_t FewWalkedStates = size_t(1) << 14;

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
  constexpr unsigned Biases = 6, Strengths = 5;
  bias = static_cast<Bias>(randomBelow(Biases));
  tournamentSize = bias == Bias::None ? 1 : 2U << randomBelow(Strengths);
  stretchSeed = random();
}

/// Returns the pseudo-random weight of a rule, a component or a word of a label in the current phase of the walk. Weights differ by orders of magnitude, so that one of them often dominates a rule's score.
int64_t Walker::weightOf(uint64_t trait) const {
  uint64_t bits = splitMix64(stretchSeed + trait);
  return (static_cast<int64_t>(bits) >> 32) >> (bits & 7);
}

int64_t Walker::scoreOf(uint32_t rule) {
  RuleInfo &info = infoOf(rule);
  if (bias == Bias::Seldom)
    return -info.uses;
  if (bias == Bias::Novel)
    return info.novelty;
  if (std::exchange(info.stretchSeed, stretchSeed) == stretchSeed)
    return info.score;
  info.score = bias == Bias::Rules ? weightOf(rule) : 0;
  system.count(15);
  if (bias == Bias::Parts) {
    for (uint32_t part : system.partsOf(rule))
      info.score += weightOf(part);
    system.count(3 * system.partsOf(rule).size());
  }
  // Weigh the words of the label without their digits, so that a family of components, such as all producers, or an
  // operation gets one weight.
  if (bias == Bias::Words) {
    for (const PathPart &word : system.labelOf(rule)) {
      uint64_t hash = 0;
      for (char letter : word.text())
        hash = llvm::isDigit(letter) ? hash : hash * 131 + static_cast<unsigned char>(letter);
      info.score += hash == 0 ? 0 : weightOf(hash);
      system.count(20);
    }
  }
  return info.score;
}

/// Picks a rule by tournament selection: the best-scoring of a few random ones. This takes bounded time, and gives
/// every rule a chance.
uint32_t Walker::choose(llvm::ArrayRef<uint32_t> rules) {
  uint32_t best = rules[randomBelow(rules.size())];
  int64_t bestScore = scoreOf(best);
  size_t rivals = std::min<size_t>(tournamentSize - 1, 4 * (rules.size() - 1));
  for (size_t i = 0; i < rivals; ++i) {
    uint32_t rival = rules[randomBelow(rules.size())];
    if (int64_t score = scoreOf(rival); score > bestScore) {
      best = rival;
      bestScore = score;
    }
  }
  ++infos[best].uses;
  system.count(25 + 6 * rivals);
  return best;
}

//===----------------------------------------------------------------------===//
// Walks
//===----------------------------------------------------------------------===//

void Walker::noteRareValues(uint32_t rule) {
  bool isRarest = false;
  int64_t &novelty = infoOf(rule).novelty = 0;
  for (Walkable::Change change : system.changes()) {
    size_t slot = Walkable::hashOf(change.cell, system.state()[change.cell]) & (visits.size() - 1);
    visits[slot] += visits[slot] != UINT32_MAX;
    int64_t before = visits[Walkable::hashOf(change.cell, change.before) & (visits.size() - 1)], after = visits[slot];
    novelty += (before - after) * 1024 / (before + after);
    if (visits[slot] <= rarestVisits) {
      rarestVisits = visits[slot];
      rarestPoint.slot = slot;
      isRarest = true;
    }
  }
  system.count(12 * system.changes().size());
  if (!isRarest)
    return;
  rarestPoint.state = system.state();
  rarestPoint.steps = currentPath.size();
  system.count(10 + rarestPoint.state.size() / 4);
}

bool Walker::walk(size_t length) {
  constexpr unsigned MaxIdleTries = 64;
  ++walkCounts.walks;
  currentPath.clear();
  size_t stretchEnd = 0, longestStretch = length >> randomBelow(4);
  for (size_t step = 0, idle = 0; !system.isFault(); ++step) {
    llvm::ArrayRef<uint32_t> rules = system.enabled();
    if (step == length || rules.empty() || idle > MaxIdleTries + rules.size() || !system.goesOn())
      return false;
    if (step == stretchEnd) {
      drawBias();
      stretchEnd += 1 + longestStretch / 2 + randomBelow(longestStretch + 1);
    }
    ++walkCounts.steps;
    // After a try without effect, choose uniformly, because the bias may keep preferring the same useless rule.
    Walkable::Move move{idle == 0 ? choose(rules) : rules[randomBelow(rules.size())],
                        random() | Walkable::RandomChoice};
    idle = system.take(move) && !system.changes().empty() ? 0 : idle + 1;
    if (idle != 0)
      continue;
    currentPath.push_back(move);
    if (!visits.empty())
      noteRareValues(move.rule);
    if (tracksSeenStates && seen.size() < FewWalkedStates && seen.insert(system.hash() >> 1).second)
      lastNewStateStep = walkCounts.steps + walkCounts.walks;
  }
  return true;
}

void Walker::updateRestartPoint(bool beganThere) {
  constexpr size_t FarthestOutpost = size_t(1) << 20;
  if (rarestPoint.steps == 0 || (!pathToRestart.empty() && visits[rarestPoint.slot] > visits[restartPoint.slot]))
    return;
  if (!beganThere)
    pathToRestart.clear();
  llvm::append_range(pathToRestart, llvm::ArrayRef(currentPath).take_front(rarestPoint.steps));
  system.count(4 * rarestPoint.steps);
  std::swap(restartPoint, rarestPoint);
  if (pathToRestart.size() > FarthestOutpost)
    pathToRestart.clear();
}

bool Walker::hasStalled() const {
  constexpr uint64_t LeastSteps = 1000, StepsOfState = 100;
  return seen.size() < FewWalkedStates &&
         walkCounts.steps + walkCounts.walks - lastNewStateStep > LeastSteps + StepsOfState * seen.size();
}

bool Walker::run(Work until, bool stopsWhenStale) {
  constexpr uint64_t ShortestWalk = 128, LongestWalk = uint64_t(1) << 20, Slots = uint64_t(1) << 16;
  system.count(Slots - visits.size());
  visits.resize(Slots);
  tracksSeenStates = stopsWhenStale;
  while (system.work() < until && system.goesOn() && !(stopsWhenStale && hasStalled())) {
    bool resumes = !pathToRestart.empty() && randomBelow(2) == 0;
    if (resumes) {
      system.load(restartPoint.state);
      ++visits[restartPoint.slot];
    } else {
      system.restart();
    }
    rarestPoint.steps = 0;
    rarestVisits = UINT32_MAX;
    system.count(100);
    Work before = system.work();
    bool isFault = walk(std::min(ShortestWalk * lubyAt(walkCounts.walks + 1), LongestWalk));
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
