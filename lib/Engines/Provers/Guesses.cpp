//===- Guesses.cpp - Candidate invariants ---------------------------------===//

#include "Guesses.h"

#include "FittedEquations.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

static bool readsArray(Term term) {
  return any_of(subtermsOf(term), [](Term part) { return part->sort().kind == SortKind::Array; });
}

static bool multipliesVariables(Term term) {
  return any_of(subtermsOf(term), [](Term part) {
    bool divides = part->op() == TermOp::Divide || part->op() == TermOp::Remainder;
    return (divides || (part->op() == TermOp::Multiply && !isConstant(part->operand(0)))) &&
           !isConstant(part->operand(1));
  });
}

/// Returns true for a constant so large that it is probably the limit of a machine type, and irrelevant to the
/// program's logic.
static bool isHugeNumber(Term term) {
  return isConstant(term) && abs(term->constant().numerator) >= INT32_MAX;
}

namespace {

class InvariantGuesser {
public:
  InvariantGuesser(const StepGraph &graph, const Budget &budget)
      : graph(graph), terms(graph.terms()), samples(sampleStates(graph, budget)) {}

  std::vector<NodeLemmas> run();

private:
  void collectTermsOfStep(const GraphStep &step);
  void collectComparison(Term comparison);
  void collectElementProperty(Term property, Term index);
  bool isLiveAt(uint32_t node, Term term) const;
  std::vector<Term> liveIntegersAt(uint32_t node) const;
  std::vector<Term> filterBySamples(uint32_t node, std::vector<Term> guesses) const;
  std::vector<Term> simpleGuesses(uint32_t node) const;
  std::vector<Term> disjunctiveGuesses(uint32_t node) const;
  std::vector<Lemma> guessesOnArrays(uint32_t node) const;

  const StepGraph &graph;
  TermContext &terms;
  std::vector<std::vector<SampledState>> samples;
  Term quantifiedIndex = terms.variable(graph.firstFree(), Sort::integer());
  SetVector<Term> constants, remainders;
  SetVector<Term> comparisons;       ///< The comparisons in the system, and their negations.
  SetVector<Term> derivedConditions; ///< The comparisons as `<=` in both directions, also relaxed by 1, and the
                                     ///< equations that were fitted to the samples.
  SetVector<Term> elementProperties; ///< Conditions on the array element at `quantifiedIndex`, taken from the system's
                                     ///< stores to and tests of array elements.
};

} // namespace

void InvariantGuesser::collectElementProperty(Term property, Term index) {
  for (Term counter : variableTermsOf(index))
    if (counter->sort() == quantifiedIndex->sort())
      elementProperties.insert(terms.substitute(
          property, [&](VariableId id) { return id == counter->variable() ? quantifiedIndex : nullptr; }));
}

void InvariantGuesser::collectComparison(Term comparison) {
  if (readsArray(comparison)) {
    for (Term part : subtermsOf(comparison))
      if (part->op() == TermOp::Select)
        for (Term property : {comparison, terms.notOf(comparison)})
          collectElementProperty(property, part->operand(1));
    return;
  }
  comparisons.insert(comparison);
  comparisons.insert(terms.notOf(comparison));
  // Also relax each comparison by 1, because a loop ends just past the values that satisfy its condition.
  for (unsigned side : {0U, 1U})
    for (int64_t slack : {0, 1})
      derivedConditions.insert(
          terms.lessEqual(comparison->operand(side), terms.add(comparison->operand(1 - side), terms.integer(slack))));
}

void InvariantGuesser::collectTermsOfStep(const GraphStep &step) {
  SmallVector<Term> roots{step.guard};
  append_range(roots, make_second_range(step.updates));
  for (Term root : roots)
    for (Term term : subtermsOf(root)) {
      bool compares = is_contained({TermOp::Equal, TermOp::Less, TermOp::LessEqual}, term->op());
      if (isHugeNumber(term) || any_of(term->operands(), isHugeNumber))
        continue;
      if (compares && term->operand(0)->sort() == Sort::integer())
        collectComparison(term);
      else if (term->op() == TermOp::Store)
        collectElementProperty(terms.equal(terms.select(term->operand(0), term->operand(1)), term->operand(2)),
                               term->operand(1));
      else if (term->sort() != Sort::integer())
        continue;
      else if (isConstant(term) && abs(term->constant().numerator) > 1 &&
               constants.size() < tuning::MaxConstantsInGuesses)
        constants.insert(term);
      else if (term->op() == TermOp::Remainder && isConstant(term->operand(1)) && !readsArray(term))
        remainders.insert(term);
    }
}

bool InvariantGuesser::isLiveAt(uint32_t node, Term term) const {
  return all_of(variablesOf(term), [&](VariableId id) {
    return id == quantifiedIndex->variable() ||
           (id < graph.view().firstFree() && graph.node(node).live.test(static_cast<unsigned>(graph.positionOf(id))));
  });
}

std::vector<Term> InvariantGuesser::liveIntegersAt(uint32_t node) const {
  std::vector<Term> numbers;
  for (unsigned live : graph.node(node).live.set_bits()) {
    const CellView::Variable &variable = graph.view().variables()[live];
    if (variable.term->sort() == Sort::integer() && !variable.element && numbers.size() < tuning::MaxVariablesInGuesses)
      numbers.push_back(variable.term);
  }
  return numbers;
}

/// Returns the guesses whose variables are live at a node, and that its sampled states do not refute.
std::vector<Term> InvariantGuesser::filterBySamples(uint32_t node, std::vector<Term> guesses) const {
  erase_if(guesses, [&](Term guess) { return guess == terms.boolean(true) || !isLiveAt(node, guess); });
  for (size_t i = 0; i < samples[node].size(); i += 1 + samples[node].size() / tuning::MaxSamplesToFilterGuesses) {
    auto valueOf = [&](VariableId id) {
      Term value = samples[node][i][graph.positionOf(id)];
      return DataValue{value->sort(), {value->constant()}};
    };
    TermInterpreter interpreter(valueOf);
    erase_if(guesses, [&](Term guess) { return !interpreter.holds(guess); });
  }
  return guesses;
}

std::vector<Term> InvariantGuesser::simpleGuesses(uint32_t node) const {
  SetVector<Term> guesses = derivedConditions;
  guesses.set_union(comparisons);
  std::vector<Term> numbers = liveIntegersAt(node);
  Term one = terms.integer(1);
  for (Term x : numbers) {
    guesses.insert(terms.lessEqual(terms.integer(0), x));
    guesses.insert(terms.lessEqual(one, x));
    for (Term y : numbers) {
      if (x == y)
        continue;
      guesses.insert(terms.lessEqual(x, y));
      // Guess that x grows by at most, or at least, a constant for each increment of y.
      for (Term rate : constants) {
        guesses.insert(terms.lessEqual(x, terms.multiply(rate, y)));
        guesses.insert(terms.lessEqual(x, terms.multiply(rate, terms.add(y, one))));
        guesses.insert(terms.lessEqual(terms.multiply(rate, y), x));
      }
    }
  }
  return filterBySamples(node, {guesses.begin(), guesses.end()});
}

/// Returns disjunctions of two conditions, as needed for a loop that has phases, or that may not have iterated yet.
std::vector<Term> InvariantGuesser::disjunctiveGuesses(uint32_t node) const {
  SetVector<Term> all = comparisons;
  for (Term number : liveIntegersAt(node))
    all.insert(terms.equal(number, terms.integer(0)));
  all.set_union(derivedConditions);
  all.remove_if([&](Term one) { return !isLiveAt(node, one) || multipliesVariables(one); });
  ArrayRef<Term> chosen = all.getArrayRef().take_front(tuning::MaxConditionsInGuesses);
  std::vector<Term> pairs;
  for (auto [i, first] : enumerate(chosen))
    for (Term second : chosen.take_front(i))
      if (variablesOf(first) != variablesOf(second))
        pairs.push_back(terms.orOf({second, first}));
  return filterBySamples(node, std::move(pairs));
}

std::vector<Lemma> InvariantGuesser::guessesOnArrays(uint32_t node) const {
  std::vector<Term> numbers = liveIntegersAt(node), spans;
  for (Term end : concat<const Term>(numbers, constants)) {
    for (int64_t begin : {0, 1})
      spans.push_back(
          terms.andOf({terms.lessEqual(terms.integer(begin), quantifiedIndex), terms.less(quantifiedIndex, end)}));
    for (Term begin : numbers)
      if (begin != end)
        for (Term isBehind : {terms.lessEqual(begin, quantifiedIndex), terms.less(begin, quantifiedIndex)})
          spans.push_back(terms.andOf({isBehind, terms.less(quantifiedIndex, end)}));
  }
  std::vector<Lemma> guesses;
  for (Term property : elementProperties.getArrayRef().take_front(tuning::MaxConditionsInGuesses))
    if (isLiveAt(node, property))
      for (Term span : spans)
        guesses.push_back({{quantifiedIndex}, terms.implies(span, property)});
  return guesses;
}

std::vector<NodeLemmas> InvariantGuesser::run() {
  std::vector<uint32_t> nodes;
  for (uint32_t node = 0; node < graph.size(); ++node)
    if (graph.node(node).isRelevant && !graph.node(node).violation)
      nodes.push_back(node);
  for (uint32_t node : nodes)
    for (const GraphStep &step : graph.node(node).steps)
      collectTermsOfStep(step);
  // Try the equations that were fitted at one node at all nodes, since the random runs may never get past a long loop.
  for (uint32_t node : nodes) {
    std::vector<Term> factors = liveIntegersAt(node);
    copy_if(remainders, std::back_inserter(factors), [&](Term rest) { return isLiveAt(node, rest); });
    derivedConditions.set_union(fitEquations(graph, factors, samples[node]));
  }
  NodeLemmas linear(graph.size()), onArrays(graph.size()), paired(graph.size()), nonlinear(graph.size());
  for (uint32_t node : nodes) {
    for (Term guess : simpleGuesses(node))
      (multipliesVariables(guess) ? nonlinear : linear)[node].push_back({{}, guess});
    onArrays[node] = guessesOnArrays(node);
    paired[node] = linear[node];
    for (Term guess : disjunctiveGuesses(node))
      paired[node].push_back({{}, guess});
  }
  return {linear, onArrays, paired, nonlinear};
}

std::vector<NodeLemmas> guessLemmas(const StepGraph &graph, const Budget &budget) {
  return InvariantGuesser(graph, budget).run();
}

} // namespace tenon
