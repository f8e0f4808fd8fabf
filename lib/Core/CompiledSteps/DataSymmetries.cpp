//===- DataSymmetries.cpp - Guessing symmetries from declared types -------===//
//
// Types do not say which numbers are thread identities, since `Id` and `0..2` are the same type. So each scalar and
// array index in a type (a *site*, DeclaredData.h) has Boolean guess variables that say whether it holds identities,
// and from which value on. The search guesses that as few sites as possible do. Each failed proof yields a constraint
// on the guess variables, until a guess is proved or the constraints are unsatisfiable.
//
//===----------------------------------------------------------------------===//

#include "Conjugates.h"
#include "PlaceMatching.h"
#include "SymmetryProof.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the first statement at which two instances have different transitions, or an invalid range.
static SMRange firstDifference(const Program &a, const Program &b) {
  for (auto [one, other] : {std::pair(&a, &b), std::pair(&b, &a)})
    for (const ProgramTransition &transition : one->transitions)
      if (!hasStatementAt(*other, transition.range))
        return transition.range;
  for (auto [x, y] : zip(a.transitions, b.transitions))
    if (x.from != y.from || x.to != y.to || x.range.Start != y.range.Start)
      return x.range;
  return {};
}

namespace {

/// A cyclic permutation of `length` adjacent threads of a family. Each takes the place of the next, and the last that
/// of the first.
struct FamilyCycle {
  size_t first, length;

  ArrayRef<uint32_t> threadsIn(const ThreadFamily &family) const { return ArrayRef(family).slice(first, length); }
  /// Returns how the cycle renames thread identities, if the family's first thread has the identity `start`.
  ValueRenaming identityRenaming(int64_t start) const {
    ValueRenaming values;
    for (size_t member : seq(length))
      values[start + int64_t(first + member)] = start + int64_t(first + (member + 1) % length);
    return values;
  }
};

class TypeSymmetryGuesser {
public:
  TypeSymmetryGuesser(const SymmetryContext &given, std::vector<Asymmetry> &reasons, const Budget &budget)
      : failures(reasons), symmetryContext(given), stepGraph(given.system, given.steps),
        circuit(tuning::MaxSymmetryProofWork, budget), proof(given, circuit) {}

  void findFamilySymmetries(const ThreadFamily &family, ArrayRef<ThreadFamily> families);

  std::vector<StepSymmetry> provedSymmetries;

private:
  using Wire = Circuit::Wire;
  using Guess = std::vector<Wire>;

  std::vector<StepSymmetry::SlotImage> componentImagesFor(ArrayRef<ThreadFamily> families, FamilyCycle cycle);
  void addCandidatePermutations(StateMap &map, int64_t count, FamilyCycle cycle);
  std::optional<Guess> minimalGuess(ArrayRef<SymmetryProof::GuessConstraint> demands, std::optional<SMLoc> without);
  SMRange statementToBlame(ArrayRef<SymmetryProof::GuessConstraint> demands);
  std::optional<StateMap> candidateMapFor(std::vector<StepSymmetry::SlotImage> places, const ThreadFamily &family,
                                          FamilyCycle cycle);
  std::optional<StepSymmetry> symmetryOf(const StateMap &map, ArrayRef<ThreadFamily> families, FamilyCycle cycle) const;
  bool tryProveCycle(ArrayRef<ThreadFamily> families, FamilyCycle cycle, Asymmetry &failure);
  void deriveRemainingSwaps(ArrayRef<ThreadFamily> families);

  std::vector<Asymmetry> &failures;
  const SymmetryContext &symmetryContext;
  const ProgramSystem &system = symmetryContext.system;
  PlaceMatching stepGraph;
  Circuit circuit;
  SymmetryProof proof;
  std::vector<Wire> guessVariables;
  Guess lastProvedGuess; ///< The guess that was proved last for the current family, which the next attempt tries first.
};

} // namespace

std::vector<StepSymmetry::SlotImage> TypeSymmetryGuesser::componentImagesFor(ArrayRef<ThreadFamily> families,
                                                                             FamilyCycle cycle) {
  std::vector<uint32_t> threads, targets;
  for (const ThreadFamily &family : families) {
    append_range(threads, family);
    append_range(targets, family);
    auto first = targets.end() - ptrdiff_t(family.size() - cycle.first);
    std::rotate(first, first + 1, first + ptrdiff_t(cycle.length));
  }
  std::optional<PlaceMatch> match = stepGraph.extendPermutation(threads, targets);
  circuit.spendOperations(std::exchange(stepGraph.visitedEdgeCount, 0));
  if (match)
    return std::move(match->componentImages);
  std::vector<StepSymmetry::SlotImage> images;
  for (unsigned component : seq(symmetryContext.slots.slotOf(0)))
    images.push_back({component});
  for (auto [thread, target] : zip(threads, targets))
    images[thread].targetSlot = target;
  return images;
}

/// Adds to the map the candidate renamings for each scalar and array index that may hold thread identities, with a
/// guess variable for each. The identities of `count` threads may start at the least value of the type, at 0 or at 1,
/// or end at its greatest value. Instances of one declaration share their guess variables.
void TypeSymmetryGuesser::addCandidatePermutations(StateMap &map, int64_t count, FamilyCycle cycle) {
  guessVariables.clear();
  std::map<std::tuple<const char *, std::string, size_t, size_t>, size_t> firstUnknown;
  for (ArrayRef<size_t> own : symmetryContext.variablesByComponent)
    for (auto [rank, number] : enumerate(own)) {
      const DeclaredSlots &variable = symmetryContext.declaredData.variables[number];
      for (auto [site, values] : enumerate(variable.identitySiteDomains)) {
        SmallVector<int64_t, 4> starts;
        for (int64_t start : {values.low, int64_t(0), int64_t(1), values.high + 1 - count})
          if (start >= values.low && start + count - 1 <= values.high &&
              values.size() <= tuning::MaxIdentitySiteValues && !is_contained(starts, start))
            starts.push_back(start);
        auto [first, isNew] =
            firstUnknown.try_emplace({system.variables[variable.firstVariable].range.Start.getPointer(),
                                      variable.type.name() + utostr(starts.size()), rank, site},
                                     guessVariables.size());
        Circuit::Number chosen = isNew ? circuit.input({0, std::ssize(starts)}) : 0;
        for (auto [option, start] : enumerate(starts)) {
          if (isNew)
            guessVariables.push_back(circuit.equal(chosen, circuit.constant(int64_t(option) + 1)));
          map.permutationsOfVariable[number].push_back(
              {first->second + option, variable.permutationAtSite(site, cycle.identityRenaming(start))});
          circuit.spendOperations(32 * variable.usableSlotCount + variable.slotOfScalar.size() / 4);
        }
      }
    }
}

/// Returns an assignment to the guess variables that satisfies all constraints except those from the statement
/// `without`, and sets a minimal set of them to true. Returns nullopt if there is none.
std::optional<TypeSymmetryGuesser::Guess>
TypeSymmetryGuesser::minimalGuess(ArrayRef<SymmetryProof::GuessConstraint> demands, std::optional<SMLoc> without) {
  CircuitSolver solver(circuit);
  for (const SymmetryProof::GuessConstraint &demand : demands)
    if (demand.statement.Start != without)
      solver.require(demand.wire);
  Guess guess(guessVariables.size());
  auto solveWith = [&](Wire wire) {
    if (!solver.solve(wire))
      return false;
    for (auto [value, unknown] : zip(guess, guessVariables))
      value = solver.holds(unknown);
    return true;
  };
  if (!solveWith(1))
    return std::nullopt;
  for (size_t i = guess.size(); i-- > 0;)
    if (guess[i] == 0 || solveWith(Circuit::negated(guessVariables[i])))
      solver.require(Circuit::negated(guessVariables[i]));
  return guess;
}

/// Returns the statement to blame for contradictory constraints, such as those of `owner = Me` and `owner < 1`. It is
/// the statement whose removal gives the minimal guess with the most true guess variables.
SMRange TypeSymmetryGuesser::statementToBlame(ArrayRef<SymmetryProof::GuessConstraint> demands) {
  SMRange culprit = demands.back().statement;
  ptrdiff_t most = -1;
  for (const SymmetryProof::GuessConstraint &demand : reverse(demands))
    if (std::optional<Guess> guess = minimalGuess(demands, demand.statement.Start); guess && count(*guess, 1U) > most) {
      most = count(*guess, 1U);
      culprit = demand.statement;
    }
  return culprit;
}

std::optional<StateMap> TypeSymmetryGuesser::candidateMapFor(std::vector<StepSymmetry::SlotImage> places,
                                                             const ThreadFamily &family, FamilyCycle cycle) {
  std::optional<StateMap> map = symmetryContext.stateMapFor(std::move(places));
  if (!map || !symmetryContext.symmetryForGuess(*map, {}))
    return std::nullopt;
  addCandidatePermutations(*map, std::ssize(family), cycle);
  return map;
}

/// Builds the symmetry for a map from `lastProvedGuess` and the step counterparts that the last proof has found.
std::optional<StepSymmetry> TypeSymmetryGuesser::symmetryOf(const StateMap &map, ArrayRef<ThreadFamily> families,
                                                            FamilyCycle cycle) const {
  std::optional<StepSymmetry> symmetry = symmetryContext.symmetryForGuess(map, lastProvedGuess);
  if (!symmetry)
    return std::nullopt;
  symmetry->counterparts = proof.counterpartsOfSteps();
  symmetry->cycleLength = cycle.length;
  symmetry->description = (cycle.length == 2 ? "exchange " : "rotate ") +
                          symmetryContext.describeThreadNames(cycle.threadsIn(families.front())) + "\n";
  for (const ThreadFamily &family : drop_begin(families))
    symmetry->description +=
        "  with the components " + symmetryContext.describeThreadNames(cycle.threadsIn(family)) + "\n";
  symmetry->description += symmetryContext.placeProof.describeMovedData(*symmetry);
  return symmetry;
}

bool TypeSymmetryGuesser::tryProveCycle(ArrayRef<ThreadFamily> families, FamilyCycle cycle, Asymmetry &failure) {
  std::optional<StateMap> map = circuit.hasGivenUp()
                                    ? std::nullopt
                                    : candidateMapFor(componentImagesFor(families, cycle), families.front(), cycle);
  if (!map)
    return false;
  std::optional<Guess> guess = lastProvedGuess;
  guess->resize(guessVariables.size());
  std::vector<SymmetryProof::GuessConstraint> demands;
  while (std::optional<SymmetryProof::GuessConstraint> demand =
             guess ? proof.refuteGuess(*map, *guess, guessVariables) : std::nullopt) {
    if (demand->mayBeSpurious)
      circuit.giveUp();
    demands.push_back(*demand);
    guess = minimalGuess(demands, std::nullopt);
  }
  failure.isUndecided = circuit.hasGivenUp();
  if (failure.isUndecided || !guess) {
    failure.statement = failure.isUndecided ? proof.lastExaminedStatement() : statementToBlame(demands);
    // In a family with several indices, other threads might have to be permuted too. That was not tried, so the failure
    // is inconclusive.
    failure.isUndecided |= any_of(system.components, [&](const Program &program) {
      return count(program.name, '[') > 1 && hasStatementAt(program, failure.statement);
    });
    return false;
  }

  lastProvedGuess = std::move(*guess);
  std::optional<StepSymmetry> symmetry = symmetryOf(*map, families, cycle);
  if (symmetry)
    provedSymmetries.push_back(std::move(*symmetry));
  return symmetry.has_value();
}

/// Once the swap of the family's last two threads is proved, derives the other swaps of adjacent threads. If the same
/// guess also proves a rotation of the family, these swaps follow by conjugation, without further proofs.
void TypeSymmetryGuesser::deriveRemainingSwaps(ArrayRef<ThreadFamily> families) {
  const ThreadFamily &family = families.front();
  FamilyCycle all{0, family.size()}, pair{family.size() - 2, 2};
  std::optional<StateMap> exchange = candidateMapFor(
                              ArrayRef(provedSymmetries.back().images).take_front(symmetryContext.slots.slotOf(0)),
                              family, pair),
                          turn = candidateMapFor(componentImagesFor(families, all), family, all);
  if (!exchange || !turn || proof.refuteGuess(*turn, lastProvedGuess, guessVariables) || circuit.hasGivenUp())
    return;
  std::optional<StepSymmetry> rotation = symmetryOf(*turn, families, all);
  if (!rotation)
    return;
  Conjugates conjugates(*rotation, *turn);
  while (pair.first-- > 0 && conjugates.appliesTo(*exchange)) {
    exchange = candidateMapFor(conjugates.imagesOfPrecedingSwap(exchange->componentImages), family, pair);
    std::optional<StepSymmetry> symmetry = exchange ? symmetryOf(*exchange, families, pair) : std::nullopt;
    if (!symmetry)
      return;
    symmetry->counterparts = conjugates.counterpartsOfPrecedingSwap(provedSymmetries.back().counterparts);
    provedSymmetries.push_back(std::move(*symmetry));
  }
}

/// Returns the groups of thread families to try permuting together: `family` alone, with each other family of its size,
/// and with all of those. For example, `Client[i]` and `Proxy[i]` may have to move together.
static std::vector<std::vector<ThreadFamily>> candidateFamilyGroups(const ThreadFamily &family,
                                                                    ArrayRef<ThreadFamily> families) {
  std::vector<std::vector<ThreadFamily>> familyGroups{{family}};
  std::vector<ThreadFamily> all{family};
  for (const ThreadFamily &other : families)
    if (other != family && other.size() == family.size())
      familyGroups.push_back({family, all.emplace_back(other)});
  if (all.size() > 2)
    familyGroups.push_back(std::move(all));
  return familyGroups;
}

/// Looks for the symmetries of one family. It tries the swaps of adjacent threads, which generate all permutations. If
/// none holds, it tries a rotation, since the threads may form a ring.
void TypeSymmetryGuesser::findFamilySymmetries(const ThreadFamily &family, ArrayRef<ThreadFamily> families) {
  std::vector<std::vector<ThreadFamily>> familyGroups = candidateFamilyGroups(family, families);
  auto succeeds = [&](FamilyCycle cycle, Asymmetry &failure) {
    auto working = find_if(
        familyGroups, [&](ArrayRef<ThreadFamily> familyGroup) { return tryProveCycle(familyGroup, cycle, failure); });
    if (working != familyGroups.end())
      std::iter_swap(familyGroups.begin(), working);
    return working != familyGroups.end();
  };
  lastProvedGuess.clear();
  // Go from the last pair of threads to the first. The first thread's identity is also the value of unused elements, so
  // the swap that involves it is the hardest to prove.
  ptrdiff_t foundBefore = std::ssize(provedSymmetries), failedBefore = std::ssize(failures);
  for (size_t position = family.size() - 1; position-- > 0 && !circuit.hasGivenUp();) {
    uint32_t first = family[position], second = family[position + 1];
    if (IntEqClasses orbits = orbitsUnder(system, provedSymmetries); orbits[first] == orbits[second])
      continue;
    Asymmetry failure{first, second, firstDifference(system.components[first], system.components[second])};
    if (!succeeds({position, 2}, failure))
      failures.push_back(failure);
    else if (position == family.size() - 2 && position > 1)
      deriveRemainingSwaps(familyGroups.front());
  }
  std::reverse(provedSymmetries.begin() + foundBefore, provedSymmetries.end());
  std::reverse(failures.begin() + failedBefore, failures.end());
  if (Asymmetry unused{family.front(), family.back()};
      family.size() > 2 && std::ssize(failures) - failedBefore == std::ssize(family) - 1)
    succeeds({0, family.size()}, unused);
}

std::vector<StepSymmetry> symmetriesByTypes(const SymmetryContext &subject, ArrayRef<ThreadFamily> families,
                                            std::vector<Asymmetry> &failures, const Budget &budget) {
  TypeSymmetryGuesser guesser(subject, failures, budget);
  for (const ThreadFamily &family : families)
    guesser.findFamilySymmetries(family, families);
  return std::move(guesser.provedSymmetries);
}

} // namespace tenon
