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

  ArrayRef<uint32_t> of(const ThreadFamily &family) const { return ArrayRef(family).slice(first, length); }
  /// Returns how the cycle renames thread identities, if the family's first thread has the identity `start`.
  ValueRenaming renaming(int64_t start) const {
    ValueRenaming values;
    for (size_t member : seq(length))
      values[start + int64_t(first + member)] = start + int64_t(first + (member + 1) % length);
    return values;
  }
};

class TypeGuesser {
public:
  TypeGuesser(const SymmetryContext &given, std::vector<Asymmetry> &reasons, const Budget &budget)
      : failures(reasons), subject(given), graph(given.system, given.steps), circuit(SymmetryProof::MaxWork, budget),
        proof(given, circuit) {}

  void permute(const ThreadFamily &family, ArrayRef<ThreadFamily> families);

  std::vector<StepSymmetry> found;

private:
  using Wire = Circuit::Wire;
  using Guess = std::vector<Wire>;

  std::vector<StepSymmetry::Image> placesFor(ArrayRef<ThreadFamily> families, FamilyCycle cycle);
  void addSites(StateMap &map, int64_t count, FamilyCycle cycle);
  std::optional<Guess> leastGuess(ArrayRef<SymmetryProof::GuessConstraint> demands, std::optional<SMLoc> without);
  SMRange culpritAmong(ArrayRef<SymmetryProof::GuessConstraint> demands);
  std::optional<StateMap> mapFor(std::vector<StepSymmetry::Image> places, const ThreadFamily &family,
                                 FamilyCycle cycle);
  std::optional<StepSymmetry> symmetryOf(const StateMap &map, ArrayRef<ThreadFamily> families, FamilyCycle cycle) const;
  bool attempt(ArrayRef<ThreadFamily> families, FamilyCycle cycle, Asymmetry &failure);
  void addEarlierExchanges(ArrayRef<ThreadFamily> families);

  std::vector<Asymmetry> &failures;
  const SymmetryContext &subject;
  const ProgramSystem &system = subject.system;
  PlaceMatching graph;
  Circuit circuit;
  SymmetryProof proof;
  std::vector<Wire> unknowns;
  Guess proved; ///< The guess that was proved last for the current family, which the next attempt tries first.
};

} // namespace

std::vector<StepSymmetry::Image> TypeGuesser::placesFor(ArrayRef<ThreadFamily> families, FamilyCycle cycle) {
  std::vector<uint32_t> threads, targets;
  for (const ThreadFamily &family : families) {
    append_range(threads, family);
    append_range(targets, family);
    auto first = targets.end() - ptrdiff_t(family.size() - cycle.first);
    std::rotate(first, first + 1, first + ptrdiff_t(cycle.length));
  }
  std::optional<PlaceMatch> match = graph.extend(threads, targets);
  circuit.spend(std::exchange(graph.work, 0));
  if (match)
    return std::move(match->images);
  std::vector<StepSymmetry::Image> images;
  for (unsigned component : seq(subject.slots.slotOf(0)))
    images.push_back({component});
  for (auto [thread, target] : zip(threads, targets))
    images[thread].slot = target;
  return images;
}

/// Adds to the map the candidate renamings for each scalar and array index that may hold thread identities, with a guess
/// variable for each. The identities of `count` threads may start at the least value of the type, at 0 or at 1, or end
/// at its greatest value. Instances of one declaration share their guess variables.
void TypeGuesser::addSites(StateMap &map, int64_t count, FamilyCycle cycle) {
  constexpr uint64_t MaxValues = 64;
  unknowns.clear();
  std::map<std::tuple<const char *, std::string, size_t, size_t>, size_t> firstUnknown;
  for (ArrayRef<size_t> own : subject.variablesByComponent)
    for (auto [rank, number] : enumerate(own)) {
      const DeclaredSlots &variable = subject.data.variables[number];
      for (auto [site, values] : enumerate(variable.sites)) {
        SmallVector<int64_t, 4> starts;
        for (int64_t start : {values.low, int64_t(0), int64_t(1), values.high + 1 - count})
          if (start >= values.low && start + count - 1 <= values.high && values.size() <= MaxValues &&
              !is_contained(starts, start))
            starts.push_back(start);
        auto [first, isNew] = firstUnknown.try_emplace({system.variables[variable.first].range.Start.getPointer(),
                                                        variable.type.name() + utostr(starts.size()), rank, site},
                                                       unknowns.size());
        Circuit::Number chosen = isNew ? circuit.input({0, std::ssize(starts)}) : 0;
        for (auto [option, start] : enumerate(starts)) {
          if (isNew)
            unknowns.push_back(circuit.equal(chosen, circuit.constant(int64_t(option) + 1)));
          map.sites[number].push_back({first->second + option, variable.changeAt(site, cycle.renaming(start))});
          circuit.spend(32 * variable.slotsInUse + variable.slots.size() / 4);
        }
      }
    }
}

/// Returns an assignment to the guess variables that satisfies all constraints except those from the statement
/// `without`, and sets a minimal set of them to true. Returns nullopt if there is none.
std::optional<TypeGuesser::Guess> TypeGuesser::leastGuess(ArrayRef<SymmetryProof::GuessConstraint> demands,
                                                          std::optional<SMLoc> without) {
  CircuitSolver solver(circuit);
  for (const SymmetryProof::GuessConstraint &demand : demands)
    if (demand.statement.Start != without)
      solver.require(demand.wire);
  Guess guess(unknowns.size());
  auto solveWith = [&](Wire wire) {
    if (!solver.solve(wire))
      return false;
    for (auto [value, unknown] : zip(guess, unknowns))
      value = solver.holds(unknown);
    return true;
  };
  if (!solveWith(1))
    return std::nullopt;
  for (size_t i = guess.size(); i-- > 0;)
    if (guess[i] == 0 || solveWith(Circuit::negated(unknowns[i])))
      solver.require(Circuit::negated(unknowns[i]));
  return guess;
}

/// Returns the statement to blame for contradictory constraints, such as those of `owner = Me` and `owner < 1`. It is
/// the statement whose removal gives the minimal guess with the most true guess variables.
SMRange TypeGuesser::culpritAmong(ArrayRef<SymmetryProof::GuessConstraint> demands) {
  SMRange culprit = demands.back().statement;
  ptrdiff_t most = -1;
  for (const SymmetryProof::GuessConstraint &demand : reverse(demands))
    if (std::optional<Guess> guess = leastGuess(demands, demand.statement.Start); guess && count(*guess, 1U) > most) {
      most = count(*guess, 1U);
      culprit = demand.statement;
    }
  return culprit;
}

std::optional<StateMap> TypeGuesser::mapFor(std::vector<StepSymmetry::Image> places, const ThreadFamily &family,
                                            FamilyCycle cycle) {
  std::optional<StateMap> map = subject.mapFor(std::move(places));
  if (!map || !subject.imagesUnder(*map, {}))
    return std::nullopt;
  addSites(*map, std::ssize(family), cycle);
  return map;
}

/// Builds the symmetry for a map from `lastProvedGuess` and the step counterparts that the last proof has found.
std::optional<StepSymmetry> TypeGuesser::symmetryOf(const StateMap &map, ArrayRef<ThreadFamily> families,
                                                    FamilyCycle cycle) const {
  std::optional<StepSymmetry> symmetry = subject.imagesUnder(map, proved);
  if (!symmetry)
    return std::nullopt;
  symmetry->counterparts = proof.counterpartsOfSteps();
  symmetry->order = cycle.length;
  symmetry->description =
      (cycle.length == 2 ? "exchange " : "rotate ") + subject.namesOf(cycle.of(families.front())) + "\n";
  for (const ThreadFamily &family : drop_begin(families))
    symmetry->description += "  with the components " + subject.namesOf(cycle.of(family)) + "\n";
  symmetry->description += subject.places.describeData(*symmetry);
  return symmetry;
}

bool TypeGuesser::attempt(ArrayRef<ThreadFamily> families, FamilyCycle cycle, Asymmetry &failure) {
  std::optional<StateMap> map =
      circuit.hasGivenUp() ? std::nullopt : mapFor(placesFor(families, cycle), families.front(), cycle);
  if (!map)
    return false;
  std::optional<Guess> guess = proved;
  guess->resize(unknowns.size());
  std::vector<SymmetryProof::GuessConstraint> demands;
  while (std::optional<SymmetryProof::GuessConstraint> demand =
             guess ? proof.refute(*map, *guess, unknowns) : std::nullopt) {
    if (demand->mayBeSpurious)
      circuit.giveUp();
    demands.push_back(*demand);
    guess = leastGuess(demands, std::nullopt);
  }
  failure.isUndecided = circuit.hasGivenUp();
  if (failure.isUndecided || !guess) {
    failure.statement = failure.isUndecided ? proof.statement() : culpritAmong(demands);
    // In a family with several indices, other threads might have to be permuted too. That was not tried, so the failure
    // is inconclusive.
    failure.isUndecided |= any_of(system.components, [&](const Program &program) {
      return count(program.name, '[') > 1 && hasStatementAt(program, failure.statement);
    });
    return false;
  }

  proved = std::move(*guess);
  std::optional<StepSymmetry> symmetry = symmetryOf(*map, families, cycle);
  if (symmetry)
    found.push_back(std::move(*symmetry));
  return symmetry.has_value();
}

/// Once the swap of the family's last two threads is proved, derives the other swaps of adjacent threads. If the same
/// guess also proves a rotation of the family, these swaps follow by conjugation, without further proofs.
void TypeGuesser::addEarlierExchanges(ArrayRef<ThreadFamily> families) {
  const ThreadFamily &family = families.front();
  FamilyCycle all{0, family.size()}, pair{family.size() - 2, 2};
  std::optional<StateMap> exchange =
                              mapFor(ArrayRef(found.back().images).take_front(subject.slots.slotOf(0)), family, pair),
                          turn = mapFor(placesFor(families, all), family, all);
  if (!exchange || !turn || proof.refute(*turn, proved, unknowns) || circuit.hasGivenUp())
    return;
  std::optional<StepSymmetry> rotation = symmetryOf(*turn, families, all);
  if (!rotation)
    return;
  Conjugates conjugates(*rotation, *turn);
  while (pair.first-- > 0 && conjugates.appliesTo(*exchange)) {
    exchange = mapFor(conjugates.placesOfPrecedingSwap(exchange->places), family, pair);
    std::optional<StepSymmetry> symmetry = exchange ? symmetryOf(*exchange, families, pair) : std::nullopt;
    if (!symmetry)
      return;
    symmetry->counterparts = conjugates.counterpartsOfPreceding(found.back().counterparts);
    found.push_back(std::move(*symmetry));
  }
}

/// Returns the groups of thread families to try permuting together: `family` alone, with each other family of its size,
/// and with all of those. For example, `Client[i]` and `Proxy[i]` may have to move together.
static std::vector<std::vector<ThreadFamily>> familiesMovingWith(const ThreadFamily &family,
                                                                 ArrayRef<ThreadFamily> families) {
  std::vector<std::vector<ThreadFamily>> companies{{family}};
  std::vector<ThreadFamily> all{family};
  for (const ThreadFamily &other : families)
    if (other != family && other.size() == family.size())
      companies.push_back({family, all.emplace_back(other)});
  if (all.size() > 2)
    companies.push_back(std::move(all));
  return companies;
}

/// Looks for the symmetries of one family. It tries the swaps of adjacent threads, which generate all permutations. If
/// none holds, it tries a rotation, since the threads may form a ring.
void TypeGuesser::permute(const ThreadFamily &family, ArrayRef<ThreadFamily> families) {
  std::vector<std::vector<ThreadFamily>> companies = familiesMovingWith(family, families);
  auto succeeds = [&](FamilyCycle cycle, Asymmetry &failure) {
    auto working = find_if(companies, [&](ArrayRef<ThreadFamily> company) { return attempt(company, cycle, failure); });
    if (working != companies.end())
      std::iter_swap(companies.begin(), working);
    return working != companies.end();
  };
  proved.clear();
  // Go from the last pair of threads to the first. The first thread's identity is also the value of unused elements, so
  // the swap that involves it is the hardest to prove.
  ptrdiff_t foundBefore = std::ssize(found), failedBefore = std::ssize(failures);
  for (size_t position = family.size() - 1; position-- > 0 && !circuit.hasGivenUp();) {
    uint32_t first = family[position], second = family[position + 1];
    if (IntEqClasses orbits = orbitsUnder(system, found); orbits[first] == orbits[second])
      continue;
    Asymmetry failure{first, second, firstDifference(system.components[first], system.components[second])};
    if (!succeeds({position, 2}, failure))
      failures.push_back(failure);
    else if (position == family.size() - 2 && position > 1)
      addEarlierExchanges(companies.front());
  }
  std::reverse(found.begin() + foundBefore, found.end());
  std::reverse(failures.begin() + failedBefore, failures.end());
  if (Asymmetry unused{family.front(), family.back()};
      family.size() > 2 && std::ssize(failures) - failedBefore == std::ssize(family) - 1)
    succeeds({0, family.size()}, unused);
}

std::vector<StepSymmetry> symmetriesByTypes(const SymmetryContext &subject, ArrayRef<ThreadFamily> families,
                                            std::vector<Asymmetry> &failures, const Budget &budget) {
  TypeGuesser guesser(subject, failures, budget);
  for (const ThreadFamily &family : families)
    guesser.permute(family, families);
  return std::move(guesser.found);
}

} // namespace tenon
