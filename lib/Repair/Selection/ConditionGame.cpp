//===- ConditionGame.cpp - Conditions that win a game ---------------------===//

#include "tenon/Repair/Selection/ConditionGame.h"

#include "GameArena.h"
#include "SharedWork.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

#include <deque>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

//===----------------------------------------------------------------------===//
// Comparisons
//===----------------------------------------------------------------------===//

/// A comparison of `left + secondLeftSign * secondLeftOperand` with `right + constantOffset`. The three operands are
/// indices into a valuation, where 0 means that the operand is absent.
struct GameAtom {
  enum Outcome : unsigned { Less = 1, Equal = 2, AtMost = 3, Greater = 4, NotEqual = 5, AtLeast = 6 };
  unsigned acceptedOutcomes =
      0; ///< The set of orderings (Less, Equal, Greater) for which the comparison is true, as a bit mask.
  size_t left = 0, right = 0;
  int64_t constantOffset = 0;
  size_t secondLeftOperand = 0;
  int64_t secondLeftSign = 0;
  /// How natural the comparison looks, best first. SumOrLiteral has a sum, or a literal instead of a named constant.
  /// InstanceSpecific compares a parameter or constant with a literal, as in `id == 2`.
  enum Style { Plain, SumOrLiteral, InstanceSpecific } style = Plain;
  std::string text = {};

  bool holds(const GameArena::Valuation &values) const {
    int64_t difference =
        values[left] + secondLeftSign * values[secondLeftOperand] - (right ? values[right] : 0) - constantOffset;
    return acceptedOutcomes & (difference < 0 ? Less : difference == 0 ? Equal : Greater);
  }
};

/// The concatenated tokens of a file, for finding code regardless of its layout.
class SourceTokenIndex {
public:
  explicit SourceTokenIndex(StringRef file) {
    for (const TextToken &token : tokenize(file))
      if (token.kind != TextToken::Kind::Comment) {
        joinedTokens += token.text;
        tokenBoundaries.insert(joinedTokens.size());
        if (int64_t value = 0; token.kind == TextToken::Kind::Number && to_integer(token.text, value))
          integerLiterals.insert({value, -value});
      }
  }

  /// Returns true if `code`, which must have no comments, occurs in the file as a sequence of whole tokens.
  bool containsCode(std::string code) const {
    std::erase_if(code, isSpace);
    for (size_t at = joinedTokens.find(code); at != std::string::npos; at = joinedTokens.find(code, at + 1))
      if (tokenBoundaries.contains(at) && tokenBoundaries.contains(at + code.size()))
        return true;
    return false;
  }

  std::set<int64_t> integerLiterals; ///< The literals of the file and their negations.

private:
  std::string joinedTokens;
  std::set<size_t> tokenBoundaries{0};
};

/// Generates the candidate comparisons over the terms in scope at a condition, the most natural ones first.
class GameAtomGenerator {
public:
  GameAtomGenerator(ArrayRef<ConditionTerm> terms, ArrayRef<GameArena::Valuation> valuations,
                    const SourceTokenIndex &code)
      : terms(terms), sourceTokens(code) {
    std::vector<size_t> variables, names;
    for (auto [i, term] : enumerate(terms))
      if (term.isBoolean || !term.enumMembers.empty())
        addBoolOrEnumTests(i + 1);
      else
        (term.role == ConditionTerm::Role::Variable ? variables : names).push_back(i + 1);
    for (size_t v : variables)
      addWithEachOperator({0, v}, "0");
    for (size_t v : variables)
      for (size_t name : names)
        addWithEachOperator({0, v, name}, textOf(name));
    for (size_t v = 1; v <= terms.size(); ++v)
      for (size_t w = v + 1; w <= terms.size(); ++w)
        if (terms[v - 1].role == ConditionTerm::Role::Variable && terms[w - 1].role == ConditionTerm::Role::Variable &&
            terms[v - 1].isBoolean == terms[w - 1].isBoolean && terms[v - 1].enumMembers == terms[w - 1].enumMembers)
          addWithEachOperator({0, v, w}, textOf(w));
    currentStyle = GameAtom::SumOrLiteral;
    for (size_t v : variables)
      for (size_t name : names)
        for (int64_t step : {-1, 1})
          addWithEachOperator({0, v, name, step}, textOf(name) + (step < 0 ? "-1" : "+1"));
    addLiteralComparisons(variables, valuations);
    addSumComparisons(variables, names);
    currentStyle = GameAtom::InstanceSpecific;
    addLiteralComparisons(names, valuations);
  }

  std::vector<GameAtom> generatedAtoms;

private:
  const std::string &textOf(size_t position) const { return terms[position - 1].text; }

  void add(GameAtom atom, unsigned outcomes, std::string text) {
    atom.acceptedOutcomes = outcomes;
    atom.style = currentStyle;
    atom.text = std::move(text);
    generatedAtoms.push_back(std::move(atom));
  }

  /// Adds `atom` once for each comparison operator. If the right side is a constant, `>` and `<` come first, and if it
  /// is a variable, `==` does.
  void addWithEachOperator(const GameAtom &atom, StringRef right) {
    static constexpr StringLiteral Signs[] = {"", " < ", " == ", " <= ", " > ", " != ", " >= "};
    const ConditionTerm &term = terms[atom.left - 1];
    bool isBound = !atom.right || terms[atom.right - 1].role != ConditionTerm::Role::Variable;
    std::string left = atom.secondLeftOperand ? join_items("", term.text, atom.secondLeftSign > 0 ? " + " : " - ",
                                                           textOf(atom.secondLeftOperand))
                                              : term.text;
    using enum GameAtom::Outcome;
    for (unsigned outcomes : isBound ? std::array{Greater, Less, Equal, AtLeast, AtMost, NotEqual}
                                     : std::array{Equal, Less, Greater, NotEqual, AtMost, AtLeast})
      if ((!term.isBoolean && term.enumMembers.empty()) || outcomes == Equal || outcomes == NotEqual)
        add(atom, outcomes, join_items("", left, Signs[outcomes], right));
  }

  void addBoolOrEnumTests(size_t position) {
    if (terms[position - 1].isBoolean) {
      add({0, position}, GameAtom::NotEqual, textOf(position));
      const std::string &negatedText = terms[position - 1].negatedText;
      add({0, position}, GameAtom::Equal, negatedText.empty() ? "!" + textOf(position) : negatedText);
    }
    for (bool isEqual : {true, false})
      for (auto [value, member] : enumerate(terms[position - 1].enumMembers))
        add({0, position, 0, static_cast<int64_t>(value)}, isEqual ? GameAtom::Equal : GameAtom::NotEqual,
            join_items("", textOf(position), isEqual ? " == " : " != ", member));
  }

  /// Returns the values to try as bounds. If `seen` is large, these are only the extreme values and those next to a
  /// literal of the file.
  std::set<int64_t> likelyBounds(const std::set<int64_t> &seen) const {
    if (seen.size() <= tuning::MaxGameBoundsPerTerm)
      return seen;
    std::set<int64_t> bounds(seen.begin(), std::next(seen.begin(), tuning::ExtremeGameBoundCount));
    bounds.insert(std::prev(seen.end(), tuning::ExtremeGameBoundCount), seen.end());
    for (int64_t number : sourceTokens.integerLiterals)
      if (number > *seen.begin() && number < *seen.rbegin() && bounds.size() < tuning::MaxGameBoundsPerTerm)
        bounds.insert(std::prev(seen.lower_bound(number)), std::next(seen.upper_bound(number)));
    return bounds;
  }

  void addLiteralComparisons(ArrayRef<size_t> positions, ArrayRef<GameArena::Valuation> valuations) {
    auto first = static_cast<ptrdiff_t>(generatedAtoms.size());
    for (size_t v : positions) {
      std::set<int64_t> seen;
      for (const GameArena::Valuation &valuation : valuations)
        seen.insert(valuation[v]);
      if (seen.size() > 1)
        for (int64_t number : likelyBounds(seen))
          addWithEachOperator({0, v, 0, number}, std::to_string(number));
    }
    std::stable_partition(generatedAtoms.begin() + first, generatedAtoms.end(),
                          [](const GameAtom &atom) { return has_single_bit(atom.acceptedOutcomes); });
  }

  void addSumComparisons(ArrayRef<size_t> variables, ArrayRef<size_t> names) {
    variables = variables.take_front(tuning::MaxVariablesInGameSums);
    for (size_t v : variables)
      for (size_t w : variables) {
        if (v == w)
          continue;
        addWithEachOperator({0, v, w, 1}, textOf(w) + "+1");
        for (size_t limit : concat<const size_t>(names, variables))
          if (v > w && limit != v && limit != w)
            addWithEachOperator({0, v, limit, 0, w, 1}, textOf(limit));
        for (size_t name : names)
          addWithEachOperator({0, v, name, 0, w, -1}, textOf(name));
      }
  }

  ArrayRef<ConditionTerm> terms;
  const SourceTokenIndex &sourceTokens;
  GameAtom::Style currentStyle = GameAtom::Plain;
};

/// A candidate condition of up to three comparisons, such as `a`, `a && b` or `a || (b && c)`. It replaces the model's
/// original condition, or is joined to it by `&&` or `||`.
struct GameStrategy {
  ConditionSite::Combination combinationMode = ConditionSite::Combination::Replace;
  const GameAtom *firstAtom = nullptr, *secondAtom = nullptr, *thirdAtom = nullptr;
  bool isOuterAnd = true, isInnerAnd = true;

  /// Evaluates the condition on a valuation. A strategy without atoms evaluates the model's original condition.
  bool holds(const GameArena::Valuation &values) const {
    if (bool written = values.front(); !firstAtom || combinationMode == (written ? ConditionSite::Combination::Disjoin
                                                                                 : ConditionSite::Combination::Conjoin))
      return written;
    if (bool first = firstAtom->holds(values); !secondAtom || first != isOuterAnd)
      return first;
    bool second = secondAtom->holds(values);
    return !thirdAtom || second != isInnerAnd ? second : thirdAtom->holds(values);
  }

  std::string text() const {
    std::string inner = !secondAtom  ? ""
                        : !thirdAtom ? secondAtom->text
                                     : join_items("", secondAtom->text, isInnerAnd ? " && " : " || ", thirdAtom->text);
    bool isMixed = thirdAtom && isOuterAnd != isInnerAnd;
    return !secondAtom ? firstAtom->text
                       : join_items("", firstAtom->text, isOuterAnd ? " && " : " || ", isMixed ? "(" : "", inner,
                                    isMixed ? ")" : "");
  }
};

//===----------------------------------------------------------------------===//
// The game of one site
//===----------------------------------------------------------------------===//

struct WinningCondition {
  std::string condition;
  GameStrategy
      strategy; ///< The winning strategy. Its atom pointers are valid only while the SiteGame that found it exists.
  std::pair<unsigned, GameAtom::Style>
      complexity; ///< The number of comparisons, and the least natural GameAtom::Style among them. Less is better.
  size_t lostMoveKindCount =
      0; ///< The number of distinct actions and silent steps (GameMove::Kind) that the condition makes impossible.
  double keptMoveFraction = 0;  ///< The fraction of the original system's moves that remain possible.
  bool isPartialRepair = false; ///< True if the condition prevents only some of the violated goal's failures.
  const ConditionSite *site = nullptr;

  /// Returns true if this condition Pareto-dominates `other`. A condition for a new `if` never does, since skipping
  /// statements keeps many moves even if they become pointless.
  bool dominates(const WinningCondition &other) const {
    return !isPartialRepair && site->form != ConditionSite::Form::NewIf &&
           lostMoveKindCount <= other.lostMoveKindCount && complexity <= other.complexity &&
           keptMoveFraction >= other.keptMoveFraction &&
           (complexity < other.complexity || keptMoveFraction > other.keptMoveFraction);
  }
};

void serializeMembers(Parcel &parcel, WinningCondition &winner) {
  parcel.serialize(winner.condition, winner.strategy.combinationMode, winner.complexity, winner.lostMoveKindCount,
                   winner.keptMoveFraction, winner.isPartialRepair);
}

class SiteGame {
public:
  SiteGame(const ConditionSite &site, GameArena &arena, const SourceTokenIndex &code, const Budget &budget,
           uint64_t maxWork)
      : site(site), arena(arena), sourceTokens(code), budget(budget), maxWork(maxWork) {
    if (site.form != ConditionSite::Form::ExistingCondition)
      return;
    // The order matters: of several equivalent conditions, the one that is tried first is kept.
    combinationModes = {Use::Conjoin, Use::Disjoin, Use::Replace};
    originalConditionTokens = tokenize(site.text);
  }

  /// Returns the best conditions for this site. First tries to prevent all failures. If that loses behavior, tolerates
  /// the existing failures that the goal does not ask about. With `wantsPartial`, finally tolerates all existing kinds
  /// of failure except the one found first.
  std::vector<WinningCondition> solve(bool isAboutDeadlock, bool wantsPartial) {
    auto isAim = [&](Kind kind) { return isAboutDeadlock == (kind == Deadlock); };
    Play nearest = play({}, isAim);
    hasSeenFailure = nearest.failure.has_value();
    if (nearest.causingDecisions.empty())
      return {};
    // Explore the original system with half of the remaining work. The rest is for states that only other strategies
    // reach.
    uint64_t all = std::exchange(arena.maxWork, (arena.work + arena.maxWork) / 2);
    originalPlay = play({}, [](Kind) { return false; });
    arena.maxWork = all;
    std::set<Kind> beside = originalPlay.seenFailureKinds, others = originalPlay.seenFailureKinds;
    std::erase_if(beside, isAim);
    others.erase(*nearest.failure);
    std::vector<WinningCondition> best;
    std::vector<std::set<Kind>> levels{{}, beside, wantsPartial ? others : beside};
    for (auto [i, level] : enumerate(levels)) {
      if ((i > 0 && level == levels[i - 1]) || (!best.empty() && best.back().lostMoveKindCount == 0))
        continue;
      toleratedFailures = level;
      excludedDecisionSets = {nearest.causingDecisions};
      search();
      for (size_t least = best.empty() ? SIZE_MAX : best.back().lostMoveKindCount;
           WinningCondition & winner : takeBestWinners())
        if (winner.lostMoveKindCount < least)
          best.emplace_back(std::move(winner)).isPartialRepair = i == 2;
    }
    return best;
  }

  /// True if the game found the original system's failure. If not, the state space is too large, or the game cannot
  /// represent the violation.
  bool hasSeenFailure = false;
  uint64_t work() const { return arena.work + evaluationSteps / tuning::GameStepsPerWorkUnit; }
  bool isWorkExhausted() const { return work() > maxWork || budget.exceeded() != Budget::Limit::None; }

private:
  using Kind = GameMove::Kind;
  using Use = ConditionSite::Combination;
  using Decisions = std::vector<GameMove::Decision>;
  /// Special failure kinds for a state without enabled moves. It is an InducedDeadlock if the original condition would
  /// enable a move there, and otherwise a Deadlock.
  static constexpr Kind Deadlock = ~0U, InducedDeadlock = Deadlock - 1;

  struct Play {
    std::optional<Kind> failure; ///< The failure that ended the play, if any.
    Decisions causingDecisions;  ///< The outcomes of the condition that lead to `failure`. Any strategy with these
                                 ///< outcomes fails too.
    std::set<Kind> seenFailureKinds;
    BitVector reachedStates, takenMoveKinds, takenDecisions;
    size_t keptMoveCount = 0;
  };

  static bool setBitIfNew(BitVector &bits, size_t bit) {
    if (bit >= bits.size())
      bits.resize(2 * bit + 1);
    bool isNew = !bits.test(bit);
    bits.set(bit);
    return isNew;
  }

  bool makesDecisions(const GameStrategy &strategy, GameMove::Decision decision) {
    ++evaluationSteps;
    return strategy.holds(arena.valuations[decision / 2]) == bool(decision % 2);
  }

  bool makesDecisions(const GameStrategy &strategy, const Decisions &decisions) {
    return all_of(decisions, [&](GameMove::Decision decision) { return makesDecisions(strategy, decision); });
  }

  /// Returns the strategy's decision that disables `move`, or nothing if the move is enabled.
  std::optional<GameMove::Decision> disablingDecision(const GameStrategy &strategy, const GameMove &move) {
    for (GameMove::Decision decision : move.requiredDecisions)
      if (!makesDecisions(strategy, decision))
        return decision ^ 1;
    return std::nullopt;
  }

  struct Visit {
    StateId state;
    uint32_t parent;
    const GameMove *move;
  };

  /// Returns the condition outcomes that the run to `last` depends on. They enable the run's moves, and disable any
  /// move that has higher priority or would leave the final deadlock.
  Decisions decisionsLeadingTo(const GameStrategy &strategy, ArrayRef<Visit> visits, Visit last) {
    std::set<GameMove::Decision> cause;
    for (;; last = visits[last.parent]) {
      if (last.move)
        cause.insert(last.move->requiredDecisions.begin(), last.move->requiredDecisions.end());
      for (const GameMove &other : arena.edges(visits[last.parent].state))
        if (auto decision = !last.move || (last.move->hasLowPriority && !other.hasLowPriority)
                                ? disablingDecision(strategy, other)
                                : std::nullopt)
          cause.insert(*decision);
      if (last.parent == 0)
        return {cause.begin(), cause.end()};
    }
  }

  /// Explores the states that a strategy allows, until it finds a failure that `counts` accepts. It starts
  /// breadth-first, because a short counterexample refutes more strategies, and then continues depth-first.
  Play play(const GameStrategy &strategy, function_ref<bool(Kind)> counts) {
    Play result;
    std::vector<Visit> visits{{0, 0, nullptr}};
    setBitIfNew(result.reachedStates, 0);
    auto endsWith = [&](Kind kind, const Visit &last) {
      result.seenFailureKinds.insert(kind);
      if (counts(kind)) {
        result.failure = kind;
        result.causingDecisions = decisionsLeadingTo(strategy, visits, last);
      }
      return result.failure.has_value();
    };
    for (std::deque<uint32_t> open{0}; !open.empty();) {
      auto chosen = visits.size() < tuning::BreadthFirstGameStates ? open.begin() : std::prev(open.end());
      uint32_t next = *chosen;
      open.erase(chosen);
      Visit visit = visits[next];
      ArrayRef<GameMove> moves = arena.edges(visit.state);
      evaluationSteps += 2 + 2 * moves.size();
      bool hasMoved = false, hasHigh = false, wasOpen = false;
      for (const GameMove &move : moves)
        hasHigh = hasHigh || (!move.hasLowPriority && !disablingDecision(strategy, move));
      for (const GameMove &move : moves) {
        bool wasAllowed = !disablingDecision({}, move);
        wasOpen |= wasAllowed;
        if (auto decision = disablingDecision(strategy, move); decision || (move.hasLowPriority && hasHigh)) {
          if (decision)
            setBitIfNew(result.takenDecisions, *decision);
          continue;
        }
        hasMoved = true;
        for (GameMove::Decision decision : move.requiredDecisions)
          setBitIfNew(result.takenDecisions, decision);
        if (move.target == ErrorState) {
          if (endsWith(move.kind == GameMove::MonitorMoveKind && visit.move ? visit.move->kind : move.kind,
                       {0, next, &move}))
            return result;
          continue;
        }
        setBitIfNew(result.takenMoveKinds, move.kind);
        result.keptMoveCount +=
            wasAllowed && (!strategy.firstAtom || (visit.state < originalPlay.reachedStates.size() &&
                                                   originalPlay.reachedStates.test(visit.state)));
        if (setBitIfNew(result.reachedStates, move.target)) {
          open.push_back(visits.size());
          visits.push_back({move.target, next, &move});
        }
      }
      if (!hasMoved && !arena.mayBeValidEndState(visit.state) &&
          endsWith(wasOpen ? InducedDeadlock : Deadlock, {0, next, nullptr}))
        break;
    }
    return result;
  }

  /// Returns true if `condition` mentions all names in the original condition. If not, the original may have a purpose
  /// that no goal checks, so it must not be replaced.
  bool mayReplaceOriginal(StringRef condition) const {
    return all_of(originalConditionTokens, [&](const TextToken &old) {
      return (old.kind != TextToken::Kind::LowerName && old.kind != TextToken::Kind::UpperName) ||
             (condition.contains(old.text) && std::ranges::count(tokenize(condition), old.text, &TextToken::text) > 0);
    });
  }

  /// Plays a strategy, and records it if it wins. Skips it if it repeats the decisions of a known losing play, or
  /// deviates from the original condition wherever a known winner does.
  void tryStrategy(const GameStrategy &strategy) {
    auto known =
        find_if(excludedDecisionSets, [&](const Decisions &decisions) { return makesDecisions(strategy, decisions); });
    if (known != excludedDecisionSets.end())
      return std::iter_swap(excludedDecisionSets.begin() + (known - excludedDecisionSets.begin()) / 2,
                            known); // Move the matching set forward, so that it is tested earlier next time.
    std::string text = strategy.text();
    evaluationSteps += 2 * tuning::GameStepsPerWorkUnit;
    if ((strategy.combinationMode == Use::Replace && !mayReplaceOriginal(text)) || isWorkExhausted())
      return;
    Play result = play(strategy, [&](Kind kind) { return !toleratedFailures.contains(kind); });
    Decisions &learned = excludedDecisionSets.emplace_back(std::move(result.causingDecisions));
    if (result.failure)
      return;
    std::array<bool, 2> hasBeen{};
    for (GameMove::Decision decision : result.takenDecisions.set_bits()) {
      hasBeen[decision % 2] = true;
      if (!makesDecisions({}, decision))
        learned.push_back(decision);
    }
    WinningCondition winner{text,
                            strategy,
                            {},
                            BitVector(originalPlay.takenMoveKinds).reset(result.takenMoveKinds).count(),
                            static_cast<double>(result.keptMoveCount) /
                                static_cast<double>(originalPlay.keptMoveCount)};
    for (const GameAtom *atom : {strategy.firstAtom, strategy.secondAtom, strategy.thirdAtom})
      if (atom)
        winner.complexity = {winner.complexity.first + 1, std::max(winner.complexity.second, atom->style)};
    if (!hasBeen[0] || !hasBeen[1])
      return; // The condition is constant, so deleting the step or the condition is the simpler edit.
    std::erase_if(winners, [&](const WinningCondition &old) {
      return old.complexity.first == winner.complexity.first && old.lostMoveKindCount >= winner.lostMoveKindCount &&
             winner.complexity.second != GameAtom::InstanceSpecific && makesDecisions(old.strategy, learned);
    });
    winners.push_back(std::move(winner));
  }

  /// Returns one comparison from each class of those that agree on all known valuations. Prefers one that already
  /// occurs in the model.
  std::vector<GameAtom> distinctAtoms() {
    std::vector<GameAtom> atoms = GameAtomGenerator(site.terms, arena.valuations, sourceTokens).generatedAtoms;
    // A new `if` can meet many goals just by skipping code, so allow only Plain comparisons, and bounds that occur in
    // the file.
    if (site.form == ConditionSite::Form::NewIf)
      std::erase_if(atoms, [&](const GameAtom &atom) {
        bool isKnownBound = atom.style == GameAtom::SumOrLiteral && !atom.right &&
                            sourceTokens.integerLiterals.contains(atom.constantOffset) &&
                            is_contained({GameAtom::Less, GameAtom::Greater}, atom.acceptedOutcomes);
        return atom.style != GameAtom::Plain && !isKnownBound;
      });

    std::vector<GameAtom> distinct;
    std::map<std::vector<bool>, std::pair<size_t, bool>> classes;
    for (GameAtom &atom : atoms) {
      std::vector<bool> truths(arena.valuations.size());
      transform(arena.valuations, truths.begin(), [&](const auto &values) { return atom.holds(values); });
      evaluationSteps += truths.size() / 2 + 2 * tuning::GameStepsPerWorkUnit;
      auto [entry, isNew] = classes.try_emplace(std::move(truths), distinct.size(), false);
      auto &[position, isSpelled] = entry->second;
      if (isNew)
        distinct.push_back(atom);
      if (!isSpelled && atom.style == GameAtom::Plain && (isSpelled = sourceTokens.containsCode(atom.text)))
        distinct[position] = std::move(atom);
    }
    return distinct;
  }

  void tryEachCombinationMode(GameStrategy strategy) {
    for (Use use : combinationModes) {
      strategy.combinationMode = use;
      tryStrategy(strategy);
    }
  }

  /// Enumerates the conditions with one, two and three atoms. Longer conditions draw from a shorter list of atoms.
  void search() {
    ArrayRef<GameAtom> atoms;
    // Repeat while plays discover new valuations, since those distinguish more comparisons.
    for (size_t known = 0; known < arena.valuations.size() && !isWorkExhausted();) {
      known = arena.valuations.size();
      atoms = atomStorage.emplace_back(distinctAtoms());
      for (Use use : combinationModes)
        for (const GameAtom &atom : atoms)
          tryStrategy({use, &atom});
    }
    auto isHopeless = [&] { return any_of(excludedDecisionSets, std::mem_fn(&Decisions::empty)) || isWorkExhausted(); };
    for (size_t b = 1; b < std::min(atoms.size(), tuning::MaxAtomsForConditionPairs) && !isHopeless(); ++b)
      for (size_t a = 0; a < b; ++a)
        for (bool isAnd : {true, false})
          tryEachCombinationMode({{}, &atoms[a], &atoms[b], nullptr, isAnd});
    if (site.form == ConditionSite::Form::NewIf ||
        any_of(winners, [](const WinningCondition &winner) { return winner.lostMoveKindCount == 0; }))
      return;
    for (size_t c = 2; c < std::min(atoms.size(), tuning::MaxAtomsForConditionTriples) && !isHopeless(); ++c)
      for (size_t b = 1; b < c; ++b)
        for (size_t a = 0; a < b; ++a)
          for (bool isAnd : {true, false}) {
            tryEachCombinationMode({{}, &atoms[a], &atoms[b], &atoms[c], isAnd, isAnd});
            for (auto [outer, x, y] : {std::array{a, b, c}, {b, a, c}, {c, a, b}})
              tryEachCombinationMode({{}, &atoms[outer], &atoms[x], &atoms[y], isAnd, !isAnd});
          }
  }

  /// Returns the shortest of the winning conditions that disable the fewest distinct moves, and a longer one if it
  /// preserves more of the original moves.
  std::vector<WinningCondition> takeBestWinners() {
    std::ranges::stable_sort(winners, {}, [](const WinningCondition &w) {
      return std::tuple(w.lostMoveKindCount, w.complexity, -w.keptMoveFraction);
    });
    std::vector<WinningCondition> best;
    double most = 0;
    for (WinningCondition &winner : std::exchange(winners, {})) {
      const WinningCondition &first = best.empty() ? winner : best.front();
      bool isShortest = winner.complexity == first.complexity;
      if (winner.lostMoveKindCount == first.lostMoveKindCount &&
          best.size() < tuning::MaxShortestGameWinners + size_t(!isShortest) &&
          (isShortest || (winner.keptMoveFraction > most && winner.complexity.second != GameAtom::InstanceSpecific))) {
        most = std::max(most, winner.keptMoveFraction);
        best.push_back(std::move(winner));
      }
    }
    return best;
  }

  const ConditionSite &site;
  GameArena &arena;
  const SourceTokenIndex &sourceTokens;
  const Budget &budget;
  uint64_t maxWork, evaluationSteps = 0;
  SmallVector<Use, 3> combinationModes{Use::Replace};
  std::vector<TextToken> originalConditionTokens;
  Play originalPlay;
  std::set<Kind> toleratedFailures;
  std::deque<std::vector<GameAtom>> atomStorage;
  std::vector<Decisions> excludedDecisionSets;
  std::vector<WinningCondition> winners;
};

//===----------------------------------------------------------------------===//
// All sites
//===----------------------------------------------------------------------===//

/// The result of solving the safety game for one condition in the source.
struct SiteOutcome {
  std::vector<WinningCondition> winners;
  uint64_t work = 0;
  bool isComplete =
      false; ///< True if the game was solved exhaustively, so that no other condition can help at this site.
  bool hasTooManyInputValues = false; ///< True if the environment has too many values to choose from.
  bool isTooLarge = false;            ///< True if the work ran out before any failure was found.
};

void serializeMembers(Parcel &parcel, SiteOutcome &outcome) {
  parcel.serialize(outcome.winners, outcome.work, outcome.isComplete, outcome.hasTooManyInputValues,
                   outcome.isTooLarge);
}

struct SiteGameRunner {
  LoadedModel &base;
  DefinitionGraph &definitionGraph;
  ArrayRef<RepairQuestion> questions;
  const RepairSettings &settings;
  const Budget &budget;
  SourceTokenIndex sourceTokens;

  SiteOutcome solveSite(const ConditionSite &site, uint64_t maxWork, bool wantsPartial) const {
    SiteOutcome outcome;
    std::unique_ptr<GameArena> arena;
    std::optional<ModelVersion> version;
    for (size_t i = 0; i < site.probes.size() && !arena; ++i) {
      version.emplace(base, definitionGraph, site.probes[i], settings, budget, maxWork / 16);
      if (version->lowering())
        arena = GameArena::create(site, *version->lowering(), questions, settings.check.semantics.constraintSemantics);
      outcome.work += version->work;
    }
    if (!arena) {
      // If the instrumentation for a new guard does not compile, the statement is not a single step and cannot be
      // guarded.
      outcome.isComplete = site.form == ConditionSite::Form::NewGuard && version && !version->lowering();
      return outcome;
    }
    arena->maxWork = maxWork / 2;
    SiteGame game(site, *arena, sourceTokens, budget, maxWork);
    outcome.winners = game.solve(questions.front().kind == Goal::Kind::DeadlockFree, wantsPartial);
    outcome.work += game.work();
    outcome.isComplete = arena->isExact() && game.hasSeenFailure && !game.isWorkExhausted();
    outcome.hasTooManyInputValues = arena->hasTooManyInputValues;
    outcome.isTooLarge = !arena->isExact() && !game.hasSeenFailure;
    return outcome;
  }
};

} // namespace

ComputedConditions computeConditions(LoadedModel &base, DefinitionGraph &mentions, const EditContext &words,
                                     ArrayRef<RepairQuestion> questions, const RepairSettings &settings,
                                     const Budget &budget, uint64_t maxWork) {
  ComputedConditions result;
  if (questions.empty() || !isSafetyGame(questions.front(), base.lowering()))
    return result;
  result.isComplete = true;
  // Limit the share of the work that one site gets, especially if the state space may be infinite.
  const SystemModel *data = base.theModel().findSystem(questions.front().system);
  uint64_t share = maxWork / (data && !whyUnbounded(*data, base.lowering()).empty() ? 32 : 4);
  // The many sites for a new `if` come last, and skipping them does not make the result incomplete.
  auto isOptional = [](const ConditionSite &site) { return site.form == ConditionSite::Form::NewIf; };
  SiteGameRunner player{base, mentions, questions, settings, budget, SourceTokenIndex(words.text)};
  std::vector<ConditionSite> sites = conditionSitesOf(words);
  ArrayRef<ConditionSite> rest = sites;
  std::vector<WinningCondition> winners;
  size_t leastLost = SIZE_MAX; // The least `lostMoveKindCount` among the conditions that prevent all failures.
  bool isTooLarge = false;     // If one site's game is too large, so are the others.
  for (uint64_t dearest = share;
       !rest.empty() && !isTooLarge && result.work < maxWork && budget.exceeded() == Budget::Limit::None;) {
    uint64_t left = maxWork - result.work;
    ArrayRef<ConditionSite> batch =
        rest.take_front(std::clamp<size_t>(left / dearest / 2, 2, tuning::MaxGamesPerBatch));
    rest = rest.drop_front(batch.size());
    std::vector<SiteOutcome> outcomes =
        computeInSlices<SiteOutcome>(batch.size(), 1, settings.check.jobs, budget, [&](size_t i) {
          return player.solveSite(batch[i], std::min(share, left), /*wantsPartial=*/leastLost > 0);
        });
    dearest = 1;
    for (auto [site, outcome] : zip(batch, outcomes)) {
      result.work += outcome.work;
      if (outcome.hasTooManyInputValues)
        return {{}, {}, false, result.work};
      for (WinningCondition &winner : outcome.winners) {
        leastLost = std::min(leastLost, winner.isPartialRepair ? SIZE_MAX : winner.lostMoveKindCount);
        winners.emplace_back(std::move(winner)).site = &site;
      }
      result.isComplete &= isOptional(site) || outcome.isComplete;
      isTooLarge |= outcome.isTooLarge;
      dearest = std::max(dearest, outcome.work);
    }
  }
  result.isComplete &= all_of(rest, isOptional);
  std::ranges::stable_sort(winners, {}, [](const WinningCondition &winner) {
    return std::tuple(winner.lostMoveKindCount, winner.isPartialRepair, -winner.keptMoveFraction);
  });
  for (const WinningCondition &winner : winners)
    if (!winner.isPartialRepair || winner.lostMoveKindCount < leastLost)
      (any_of(winners, [&](const WinningCondition &other) { return other.dominates(winner); })
           ? result.dominatedEdits
           : result.paretoOptimalEdits)
          .push_back(winner.site->editWithCondition(winner.condition, winner.strategy.combinationMode, words.text));
  return result;
}

} // namespace tenon
