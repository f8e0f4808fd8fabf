//===- CircularAssumptions.cpp - Circular rules ---------------------------===//
//
// The rule is sound for all alphabets that include the property's: a shortest word of the system that leaves some g_i
// is in all assumptions without its last letter, so premise i puts it into g_i after all. It is complete because the
// sides' own languages satisfy their premises.
//
// The n-way rule therefore tries these languages first. A word that refutes the last premise is a violation if the
// sides' runs agree, and otherwise shows which letters to add. The product of the languages doubles with each stage of
// a pipeline, so a chain is kept in reserve: from the leaves towards the property, each assumption is what a side shows
// to the later ones while the earlier ones keep to theirs.
//
//===----------------------------------------------------------------------===//

#include "tenon/Engines/AssumeGuarantee/CircularAssumptions.h"

#include "CircularSearch.h"
#include "Projection.h"
#include "SharedLetters.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <numeric>

using namespace llvm;

namespace tenon {

namespace {

/// Sides, and the letters that are looked at.
struct View {
  std::vector<uint32_t> taking; ///< Numbers of the sides.
  std::vector<LtsRef> sides;
  Alphabet letters;
};

/// Four times as much in each round, up to more than there is time for.
CircularEffort effortOf(const CircularEffort &first, unsigned round) {
  auto grown = [round](uint64_t effort) {
    unsigned shift = std::min(2 * round, 40U);
    return effort << shift >> shift == effort ? effort << shift : ~uint64_t(0);
  };
  return {grown(first.conjectures), grown(first.premiseStates), grown(first.conflicts), grown(first.projection)};
}

/// The search over growing alphabets.
class CircularProof {
public:
  CircularProof(const CircularProblem &p, const CircularOptions &o, const Budget &b)
      : problem(p), options(o), budget(b), shared(p.sides, p.property), everyone(p.sides.size()) {
    std::iota(everyone.begin(), everyone.end(), 0);
  }
  CircularResult run();

private:
  bool attempt();
  void findChain();
  void takeChain();
  void proveSomehow(const View &view, CircularSearch &search);
  void improve(const View &view, const CircularSearch &search, ArrayRef<Conjecture> found);
  View narrowed(const View &view, const std::vector<bool> &needed) const;
  View viewOf(const Alphabet &letters, const std::vector<uint32_t> &among) const;
  void accept(const View &view, const CircularSearch &search, ArrayRef<Conjecture> conjectures);
  void count(const CircularSearch &search);

  const CircularProblem &problem;
  const CircularOptions &options;
  const Budget &budget;
  SharedLetters shared;
  std::vector<uint32_t> everyone;
  CircularResult chain; ///< A proof in reserve, if it has assumptions.
  CircularResult result;
};

CircularResult CircularProof::run() {
  if (!options.smallest && problem.sides.size() > 2)
    findChain();
  if (!options.refineAlphabet)
    shared.showAll();
  result.interface = shared.all();
  while (!attempt() && (result.limit = budget.exceeded()) == Budget::Limit::None) {
  }
  return std::move(result);
}

/// The sides among these that have some of the letters.
View CircularProof::viewOf(const Alphabet &letters, const std::vector<uint32_t> &among) const {
  View view{{}, {}, letters};
  for (uint32_t side : among)
    if (any_of(letters.labels(), [&](LabelId l) { return problem.sides[side]->alphabet().contains(l); })) {
      view.taking.push_back(side);
      view.sides.push_back(problem.sides[side]);
    }
  return view;
}

void CircularProof::count(const CircularSearch &search) {
  result.iterations += search.iterations();
  if (search.sat().variableCount() > result.satVariables) {
    result.satVariables = search.sat().variableCount();
    result.satClauses = search.sat().clauseCount();
  }
}

void CircularProof::accept(const View &view, const CircularSearch &search, ArrayRef<Conjecture> conjectures) {
  result.largestPremise = search.largestPremise();
  result.assumptions.emplace(problem.sides.size());
  for (size_t i = 0; i < conjectures.size(); ++i)
    if (options.smallest || search.needed()[i])
      (*result.assumptions)[view.taking[i]] = conjectureLts(conjectures[i], lettersOf(*view.sides[i], view.letters));
  result.reliesOn.assign(problem.sides.size() + 1, {});
  for (size_t premise = 0; premise <= conjectures.size(); ++premise)
    for (size_t i = 0; i < conjectures.size(); ++i)
      if (search.reliesOn(premise, i))
        result.reliesOn[premise < conjectures.size() ? view.taking[premise] : problem.sides.size()].push_back(
            view.taking[i]);
}

/// Whether there is an answer; otherwise there are more letters to try with.
bool CircularProof::attempt() {
  View view = viewOf(shared.visible(), everyone);
  CircularSearch search(view.sides, problem.property, view.letters, options, budget);
  if (!options.smallest) {
    proveSomehow(view, search);
  } else if (std::optional<std::vector<Conjecture>> found = search.run({})) {
    accept(view, search, *found);
  }
  count(search);
  if (result.assumptions)
    return true;
  if (!search.suspicion()) {
    result.limit = budget.exceeded() == Budget::Limit::None ? search.limit() : budget.exceeded();
    return true;
  }
  std::vector<LabelId> word;
  for (Action letter : *search.suspicion())
    word.push_back(view.letters.label(letter));
  for (const LtsRef &side : problem.sides)
    budget.spend(60 * result.interface.size() + 10 * side->transitionCount() + 200 * word.size());
  result.violation = shared.findCommonRun(word);
  return result.violation.has_value();
}

void CircularProof::findChain() {
  View view = viewOf(shared.all(), everyone);
  std::optional<std::vector<Conjecture>> links =
      chainedProjections(view.sides, problem.property, view.letters, options.improving, budget);
  CircularSearch search(view.sides, problem.property, view.letters, options, budget);
  if (!links || !search.proves(*links, options.improving))
    return;
  accept(view, search, *links);
  std::swap(chain, result);
}

void CircularProof::takeChain() {
  ++result.iterations;
  result.assumptions = chain.assumptions;
  result.reliesOn = chain.reliesOn;
  result.largestPremise = chain.largestPremise;
}

/// The sides' own languages, those of a chain, or the smallest assumptions, whichever can be checked first.
void CircularProof::proveSomehow(const View &view, CircularSearch &search) {
  // Limit::States is the end of the effort of a round, unless it is that of the budget.
  auto isOver = [&] {
    return search.suspicion() || search.limit() != Budget::Limit::States || budget.exceeded() != Budget::Limit::None;
  };
  for (unsigned round = 0;; ++round) {
    CircularEffort effort = effortOf(options.first, round);
    // If the chained projections already give a proof, do not search products that are much larger than its premises.
    if (chain.assumptions)
      effort.premiseStates =
          std::min(effort.premiseStates, tuning::MaxPremiseFactorOverKnownProof * chain.largestPremise);
    if (std::optional<std::vector<Conjecture>> own = search.runWithProjections(effort))
      return improve(view, search, *own);
    if (isOver())
      return;
    if (chain.assumptions)
      return takeChain();
    if (std::optional<std::vector<Conjecture>> found = search.run(effort))
      return accept(view, search, *found);
    if (isOver())
      return;
  }
}

/// What a proof is about: the sides that it needs, and the letters that are not a single one's.
View CircularProof::narrowed(const View &view, const std::vector<bool> &needed) const {
  std::vector<uint32_t> taking;
  for (size_t i = 0; i < needed.size(); ++i)
    if (needed[i])
      taking.push_back(view.taking[i]);
  std::vector<LabelId> labels;
  for (LabelId label : view.letters.labels())
    if (problem.property.alphabet().contains(label) ||
        count_if(taking, [&](uint32_t side) { return problem.sides[side]->alphabet().contains(label); }) > 1)
      labels.push_back(label);
  return viewOf(Alphabet(view.letters.table(), std::move(labels)), taking);
}

/// The proof may be about few of the sides, and smaller assumptions may do.
void CircularProof::improve(const View &view, const CircularSearch &search, ArrayRef<Conjecture> found) {
  accept(view, search, found);
  if (!options.improves)
    return;
  View narrow = narrowed(view, search.needed());
  CircularSearch second(narrow.sides, problem.property, narrow.letters, options, budget);
  if (std::optional<std::vector<Conjecture>> own = second.runWithProjections(options.improving))
    accept(narrow, second, *own);
  if (std::optional<std::vector<Conjecture>> smallest = second.run(options.improving))
    accept(narrow, second, *smallest);
  else if (chain.assumptions && chain.largestPremise < result.largestPremise)
    takeChain();
  count(second);
}

} // namespace

CircularResult findCircularAssumptions(const CircularProblem &problem, const CircularOptions &options,
                                       const Budget &budget) {
  return CircularProof(problem, options, budget).run();
}

} // namespace tenon
