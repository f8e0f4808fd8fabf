//===- DataSymmetries.cpp - Exchanging threads through declared types -----===//
//
// Types do not say which numbers are identities, since `Id` and `0..2` are one type. So each site (DeclaredData.h) has
// unknowns that say whether it holds them, and from which value on. The search guesses that as few do as possible. Each
// proof that fails yields a demand on the unknowns, until a guess is proved or the demands contradict each other.
//
//===----------------------------------------------------------------------===//

#include "ExchangeProof.h"
#include "PlaceMatching.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/Program/Expansion.h"

#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

#include <cmath>
#include <numeric>

using namespace llvm;

namespace tenon {

using Family = std::vector<uint32_t>;

static bool hasStatementAt(const Program &program, SMRange wanted) {
  return any_of(program.transitions, [&](const ProgramTransition &t) { return t.range.Start == wanted.Start; });
}

/// A condition on a parameter can give copies different statements. Then their names tell that they belong together.
static bool areCopies(const Program &a, const Program &b) {
  auto stemOf = [](std::string name) {
    std::erase_if(name, isDigit);
    return name;
  };
  if (stemOf(a.name) == stemOf(b.name))
    return any_of(a.transitions, [&](const ProgramTransition &t) { return hasStatementAt(b, t.range); });
  return a.locations.size() == b.locations.size() &&
         a.transitions.front().range.Start == b.transitions.front().range.Start &&
         a.transitions.back().range.Start == b.transitions.back().range.Start;
}

static std::vector<Family> familiesOfCopies(const ProgramSystem &system) {
  std::vector<Family> families;
  for (uint32_t component : seq<uint32_t>(system.components.size())) {
    const Program &program = system.components[component];
    if (program.isBuffer || program.transitions.empty() || !program.transitions.front().range.isValid())
      continue;
    auto own = find_if(families, [&](const Family &one) { return areCopies(system.components[one.front()], program); });
    (own == families.end() ? families.emplace_back() : *own).push_back(component);
  }
  std::erase_if(families, [](const Family &family) { return family.size() < 2; });
  return families;
}

double bitsOfSymmetry(const ProgramSystem &system) {
  double bits = 0;
  for (const Family &family : familiesOfCopies(system))
    for (size_t members = 2; members <= family.size(); ++members)
      bits += std::log2(double(members));
  return bits;
}

/// Where two copies first have different steps.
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

static IntEqClasses orbitsUnder(const ProgramSystem &system, ArrayRef<StepSymmetry> symmetries) {
  IntEqClasses orbits(system.components.size());
  for (const StepSymmetry &symmetry : symmetries)
    for (unsigned component : seq(system.components.size()))
      orbits.join(component, symmetry.images[component].slot);
  orbits.compress();
  return orbits;
}

namespace {

class ExchangeFinder {
public:
  ExchangeFinder(const ProgramSystem &source, const StepPlan &given, const StepReductions &reductions,
                 const Budget &budget)
      : system(source), slots(*reductions.slots), steps(withEmptyStarts(source, reductions.steps)),
        data(source, given, slots, reductions.steps), graph(source, steps), formulas(budget),
        places(source, given, slots, formulas), circuit(MaxWork, budget),
        proof(source, given, slots, steps, data, places, circuit), owned(source.components.size()) {
    for (auto [number, variable] : enumerate(data.variables))
      owned[system.variables[variable.first].component].push_back(number);
  }

  void run(ArrayRef<Family> families);

  std::vector<StepSymmetry> found;
  std::vector<Asymmetry> failures;

private:
  using Wire = Circuit::Wire;
  using Guess = std::vector<Wire>;
  static constexpr Work MaxWork = 10'000 * WorkPerMillisecond;

  std::vector<StepSymmetry::Image> placesFor(ArrayRef<Family> families, size_t position);
  bool addTargets(DataExchange &map) const;
  void addSites(DataExchange &map, int64_t count, int64_t position);
  std::optional<StepSymmetry> symmetryOf(const DataExchange &map, const Guess &guess) const;
  std::optional<Guess> leastGuess(ArrayRef<ExchangeProof::Demand> demands, std::optional<SMLoc> without);
  SMRange culpritAmong(ArrayRef<ExchangeProof::Demand> demands);
  bool attempt(ArrayRef<Family> families, size_t position, Asymmetry &failure);

  const ProgramSystem &system;
  const StepSlots &slots;
  std::vector<StaticStep> steps;
  DeclaredData data;
  PlaceMatching graph;
  SlotFormulas formulas;
  SymmetryProof places;
  Circuit circuit;
  ExchangeProof proof;
  std::vector<std::vector<size_t>> owned; ///< The declared variables of each component.
  std::vector<Wire> unknowns;
  Guess proved; ///< What has worked for the last two members of the family.
};

} // namespace

/// In each family, the member at the position changes places with the next.
std::vector<StepSymmetry::Image> ExchangeFinder::placesFor(ArrayRef<Family> families, size_t position) {
  Family threads, targets;
  for (Family family : families) {
    append_range(threads, family);
    std::swap(family[position], family[position + 1]);
    append_range(targets, family);
  }
  std::optional<PlaceMatch> match = graph.extend(threads, targets);
  circuit.spend(std::exchange(graph.work, 0));
  if (match)
    return std::move(match->images);
  std::vector<StepSymmetry::Image> images;
  for (unsigned component : seq(slots.slotOf(0)))
    images.push_back({component});
  for (auto [thread, target] : zip(threads, targets))
    images[thread].slot = target;
  return images;
}

bool ExchangeFinder::addTargets(DataExchange &map) const {
  map.targets.resize(data.variables.size());
  map.sites.resize(data.variables.size());
  for (auto [own, image] : zip_first(owned, map.places)) {
    if (image.slot >= owned.size() || own.size() != owned[image.slot].size())
      return false;
    for (auto [number, target] : zip(own, owned[image.slot])) {
      const TypedSlots &a = data.variables[number], &b = data.variables[map.targets[number] = target];
      if (a.type != b.type || !data.slots[a.begin].fixed != !data.slots[b.begin].fixed)
        return false;
    }
  }
  return true;
}

/// The identities of `count` threads begin with the least value of a site, or with 0 or 1, or end with its greatest.
/// The copies of one declaration have the same unknowns.
void ExchangeFinder::addSites(DataExchange &map, int64_t count, int64_t position) {
  constexpr uint64_t MaxValues = 64;
  unknowns.clear();
  std::map<std::tuple<const char *, std::string, size_t, size_t>, size_t> firstUnknown;
  for (ArrayRef<size_t> own : owned)
    for (auto [rank, number] : enumerate(own)) {
      const TypedSlots &variable = data.variables[number];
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
          map.sites[number].push_back({first->second + option, variable.exchangeAt(site, start + position)});
          circuit.spend(32 * variable.slots.size());
        }
      }
    }
}

/// There is none if the map does not keep what SymmetryProof::keepsPlaces() asks for.
std::optional<StepSymmetry> ExchangeFinder::symmetryOf(const DataExchange &map, const Guess &guess) const {
  constexpr uint64_t MaxTable = 1024;
  StepSymmetry symmetry;
  symmetry.images = map.places;
  symmetry.images.resize(slots.size());
  auto rename = [&](unsigned slot, int64_t a, int64_t b) {
    SmallDomain domain = data.slots[slot].domain;
    StepSymmetry::Image &image = symmetry.images[slot];
    append_range(image.values, seq<uint32_t>(domain.size()));
    std::swap(image.values[a - domain.low], image.values[b - domain.low]);
    image.exemptions = data.slots[slot].unused;
  };
  std::vector<unsigned> sources(slots.size());
  std::iota(sources.begin(), sources.end(), 0);
  for (auto [variable, target, sites] : zip(data.variables, map.targets, map.sites)) {
    bool isChanged = false;
    for (const auto &[unknown, exchange] : sites) {
      if (guess[unknown] == 0)
        continue;
      isChanged = true;
      for (auto [a, b] : exchange.swapped)
        std::swap(sources[a], sources[b]);
      for (unsigned slot : exchange.renamed)
        rename(slot, exchange.value, exchange.value + 1);
    }
    if (isChanged)
      append_range(symmetry.sets, data.variables[target].sets);
    for (unsigned slot : seq(variable.begin, variable.end)) {
      unsigned there = symmetry.images[sources[slot]].slot = slot - variable.begin + data.variables[target].begin;
      const DeclaredData::Slot &from = data.slots[slot], &to = data.slots[there];
      if (from.fixed == to.fixed)
        continue;
      if (from.domain.size() > MaxTable || !from.domain.contains(DynamicAPInt(*to.fixed)))
        return std::nullopt;
      rename(slot, *from.fixed, *to.fixed);
    }
  }
  places.exemptDead(symmetry);
  return places.keepsPlaces(symmetry) ? std::optional(std::move(symmetry)) : std::nullopt;
}

/// Values of the unknowns that meet the demands, except those of one statement. None is true without need.
std::optional<ExchangeFinder::Guess> ExchangeFinder::leastGuess(ArrayRef<ExchangeProof::Demand> demands,
                                                                std::optional<SMLoc> without) {
  CircuitSolver solver(circuit);
  for (const ExchangeProof::Demand &demand : demands)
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

/// `owner = Me` and `owner < 1` contradict each other. To blame is the one without which most sites hold identities.
SMRange ExchangeFinder::culpritAmong(ArrayRef<ExchangeProof::Demand> demands) {
  SMRange culprit = demands.back().statement;
  ptrdiff_t most = -1;
  for (const ExchangeProof::Demand &demand : reverse(demands))
    if (std::optional<Guess> guess = leastGuess(demands, demand.statement.Start); guess && count(*guess, 1U) > most) {
      most = count(*guess, 1U);
      culprit = demand.statement;
    }
  return culprit;
}

bool ExchangeFinder::attempt(ArrayRef<Family> families, size_t position, Asymmetry &failure) {
  if (circuit.hasGivenUp())
    return false;
  DataExchange map{placesFor(families, position)};
  if (!addTargets(map) || !symmetryOf(map, {}))
    return false;
  addSites(map, std::ssize(families.front()), int64_t(position));
  std::optional<Guess> guess = proved;
  guess->resize(unknowns.size());
  std::vector<ExchangeProof::Demand> demands;
  while (std::optional<ExchangeProof::Demand> demand = guess ? proof.refute(map, *guess, unknowns) : std::nullopt) {
    demands.push_back(*demand);
    guess = leastGuess(demands, std::nullopt);
  }
  failure.isUndecided = circuit.hasGivenUp();
  if (failure.isUndecided || !guess) {
    failure.statement = failure.isUndecided ? proof.statement() : culpritAmong(demands);
    // The members of a family with several indices may have to move along, and that has not been tried.
    failure.isUndecided |= any_of(system.components, [&](const Program &program) {
      return count(program.name, '[') > 1 && hasStatementAt(program, failure.statement);
    });
    return false;
  }
  std::optional<StepSymmetry> symmetry = symmetryOf(map, *guess);
  if (!symmetry)
    return false;
  proved = std::move(*guess);
  for (const Family &family : families)
    symmetry->description += (symmetry->description.empty() ? "exchange " : "  with the components ") +
                             system.components[family[position]].name + " and " +
                             system.components[family[position + 1]].name + "\n";
  symmetry->description += places.describeData(*symmetry);
  found.push_back(std::move(*symmetry));
  return true;
}

/// Exchanges of neighbors generate all permutations. Families of one size may share their index, and then move
/// together.
void ExchangeFinder::run(ArrayRef<Family> families) {
  for (const Family &family : families) {
    std::vector<std::vector<Family>> companies{{family}};
    std::vector<Family> all{family};
    for (const Family &other : families)
      if (other != family && other.size() == family.size())
        companies.push_back({family, all.emplace_back(other)});
    if (all.size() > 2)
      companies.push_back(std::move(all));
    proved.clear();
    // The first identity is also the value of unused places, so its proof is the hardest, and comes last.
    ptrdiff_t foundBefore = std::ssize(found), failedBefore = std::ssize(failures);
    for (size_t position = family.size() - 1; position-- > 0 && !circuit.hasGivenUp();) {
      uint32_t first = family[position], second = family[position + 1];
      if (IntEqClasses orbits = orbitsUnder(system, found); orbits[first] == orbits[second])
        continue;
      Asymmetry failure{first, second, firstDifference(system.components[first], system.components[second])};
      auto working = find_if(companies, [&](ArrayRef<Family> company) { return attempt(company, position, failure); });
      if (working != companies.end())
        std::iter_swap(companies.begin(), working);
      else
        failures.push_back(failure);
    }
    std::reverse(found.begin() + foundBefore, found.end());
    std::reverse(failures.begin() + failedBefore, failures.end());
  }
}

/// The two kinds of symmetries are not mixed, since an image under one of findSymmetries() may be no value of its type.
void addSymmetries(const ProgramSystem &system, const StepPlan &plan, StepReductions &reductions,
                   const Budget &budget) {
  constexpr unsigned MaxSlots = 4096;
  if (budget.exceeded() != Budget::Limit::None)
    return;
  std::vector<Family> families = familiesOfCopies(system);
  IntEqClasses orbits = orbitsUnder(system, {});
  auto isApart = [&](const Family &family) {
    return any_of(family, [&](uint32_t member) { return orbits[member] != orbits[family.front()]; });
  };
  auto offer = [&](std::vector<StepSymmetry> symmetries) {
    if (IntEqClasses own = orbitsUnder(system, symmetries); own.getNumClasses() < orbits.getNumClasses()) {
      reductions.symmetries = std::move(symmetries);
      orbits = std::move(own);
    }
  };
  // findSymmetries() is quicker on plain data, and mostly in vain on variants and on the guards that a bound makes.
  bool isWrittenOut = !needsExpansion(system),
       beginsWithTypes = (hasVariants(system) || system.bound) && !families.empty();
  if (isWrittenOut && !beginsWithTypes)
    offer(findSymmetries(system, plan, *reductions.slots, reductions.steps, budget));
  auto apart = find_if(families, isApart);
  if (apart == families.end() || !FiniteStates::canEnumerate(system))
    return;
  std::vector<Asymmetry> failures{{apart->front(), apart->back(), {}, /*isUndecided=*/true}};
  if (reductions.slots->size() <= MaxSlots) {
    ExchangeFinder finder(system, plan, reductions, budget);
    finder.run(families);
    failures = std::move(finder.failures);
    offer(std::move(finder.found));
  }
  if (isWrittenOut && beginsWithTypes && any_of(families, isApart))
    offer(findSymmetries(system, plan, *reductions.slots, reductions.steps, budget));
  for (const Asymmetry &failure : failures)
    if (orbits[failure.first] != orbits[failure.second] && none_of(reductions.asymmetries, [&](const Asymmetry &known) {
          return known.statement.Start == failure.statement.Start;
        }))
      reductions.asymmetries.push_back(failure);
}

} // namespace tenon
