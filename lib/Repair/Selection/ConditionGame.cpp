//===- ConditionGame.cpp - Conditions that win a game ---------------------===//

#include "tenon/Repair/Selection/ConditionGame.h"

#include "GameArena.h"
#include "SharedWork.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"

#include "llvm/ADT/StringExtras.h"

#include <deque>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

//===----------------------------------------------------------------------===//
// Comparisons
//===----------------------------------------------------------------------===//

/// A comparison of `left + secondLeftSign * secondLeftOperand` with `right + constantOffset`. The three operands are indices into a valuation, where 0 means that the operand is absent.
struct GameAtom {
  enum Outcome : unsigned { Less = 1, Equal = 2, AtMost = 3, Greater = 4, Unlike = 5, AtLeast = 6 };
  unsigned outcomes = 0; ///< The set of orderings (Less, Equal, Greater) for which the comparison is true, as a bit mask.
  size_t left = 0, right = 0;
  int64_t number = 0;
  size_t middle = 0;
  int64_t sign = 0;
  /// How natural the comparison looks, best first. SumOrLiteral has a sum, or a literal instead of a named constant. InstanceSpecific compares a parameter or constant with a literal, as in `id == 2`.
  enum Style { Plain, Odd, Biased } style = Plain;
  std::string text = {};

  bool holds(const GameArena::Valuation &values) const {
    int64_t difference = values[left] + sign * values[middle] - (right ? values[right] : 0) - number;
    return outcomes & (difference < 0 ? Less : difference == 0 ? Equal : Greater);
  }
};

/// The concatenated tokens of a file, for finding code regardless of its layout.
class WrittenCode {
public:
  explicit WrittenCode(StringRef file) {
    for (const TextToken &token : tokenize(file))
      if (token.kind != TextToken::Kind::Comment) {
        row += token.text;
        borders.insert(row.size());
        if (int64_t value = 0; token.kind == TextToken::Kind::Number && to_integer(token.text, value))
          numbers.insert({value, -value});
      }
  }

  /// Returns true if `code`, which must have no comments, occurs in the file as a sequence of whole tokens.
  bool has(std::string code) const {
    std::erase_if(code, isSpace);
    for (size_t at = row.find(code); at != std::string::npos; at = row.find(code, at + 1))
      if (borders.contains(at) && borders.contains(at + code.size()))
        return true;
    return false;
  }

  std::set<int64_t> numbers; ///< The literals of the file and their negations.

private:
  std::string row;
  std::set<size_t> borders{0};
};

/// Generates the candidate comparisons over the terms in scope at a condition, the most natural ones first.
class GameAtoms {
public:
  GameAtoms(ArrayRef<ConditionTerm> terms, ArrayRef<GameArena::Valuation> valuations, const WrittenCode &code)
      : terms(terms), code(code) {
    std::vector<size_t> variables, names;
    for (auto [i, term] : enumerate(terms))
      if (term.isTruth || !term.members.empty())
        addValuesOf(i + 1);
      else
        (term.role == ConditionTerm::Role::Variable ? variables : names).push_back(i + 1);
    for (size_t v : variables)
      compare({0, v}, "0");
    for (size_t v : variables)
      for (size_t name : names)
        compare({0, v, name}, textOf(name));
    for (size_t v = 1; v <= terms.size(); ++v)
      for (size_t w = v + 1; w <= terms.size(); ++w)
        if (terms[v - 1].role == ConditionTerm::Role::Variable && terms[w - 1].role == ConditionTerm::Role::Variable &&
            terms[v - 1].isTruth == terms[w - 1].isTruth && terms[v - 1].members == terms[w - 1].members)
          compare({0, v, w}, textOf(w));
    style = GameAtom::Odd;
    for (size_t v : variables)
      for (size_t name : names)
        for (int64_t step : {-1, 1})
          compare({0, v, name, step}, textOf(name) + (step < 0 ? "-1" : "+1"));
    addNumbers(variables, valuations);
    addSums(variables, names);
    style = GameAtom::Biased;
    addNumbers(names, valuations);
  }

  std::vector<GameAtom> all;

private:
  const std::string &textOf(size_t position) const { return terms[position - 1].text; }

  void add(GameAtom atom, unsigned outcomes, std::string text) {
    atom.outcomes = outcomes;
    atom.style = style;
    atom.text = std::move(text);
    all.push_back(std::move(atom));
  }

  /// Adds `atom` once for each comparison operator. If the right side is a constant, `>` and `<` come first, and if it is a variable, `==` does.
  void compare(const GameAtom &atom, StringRef right) {
    static constexpr StringLiteral Signs[] = {"", " < ", " == ", " <= ", " > ", " != ", " >= "};
    const ConditionTerm &term = terms[atom.left - 1];
    bool isBound = !atom.right || terms[atom.right - 1].role != ConditionTerm::Role::Variable;
    std::string left =
        atom.middle ? join_items("", term.text, atom.sign > 0 ? " + " : " - ", textOf(atom.middle)) : term.text;
    using enum GameAtom::Outcome;
    for (unsigned outcomes : isBound ? std::array{Greater, Less, Equal, AtLeast, AtMost, Unlike}
                                     : std::array{Equal, Less, Greater, Unlike, AtMost, AtLeast})
      if ((!term.isTruth && term.members.empty()) || outcomes == Equal || outcomes == Unlike)
        add(atom, outcomes, join_items("", left, Signs[outcomes], right));
  }

  void addValuesOf(size_t position) {
    if (terms[position - 1].isTruth) {
      add({0, position}, GameAtom::Unlike, textOf(position));
      const std::string &negatedText = terms[position - 1].negatedText;
      add({0, position}, GameAtom::Equal, negatedText.empty() ? "!" + textOf(position) : negatedText);
    }
    for (bool isEqual : {true, false})
      for (auto [value, member] : enumerate(terms[position - 1].members))
        add({0, position, 0, static_cast<int64_t>(value)}, isEqual ? GameAtom::Equal : GameAtom::Unlike,
            join_items("", textOf(position), isEqual ? " == " : " != ", member));
  }

  /// Returns the values to try as bounds. If `seen` is large, these are only the extreme values and those next to a
  /// literal of the file.
  std::set<int64_t> likelyBounds(const std::set<int64_t> &seen) const {
    constexpr size_t MaxNumbers = 64;
    constexpr ptrdiff_t AtEachEnd = 8;
    if (seen.size() <= MaxNumbers)
      return seen;
    std::set<int64_t> bounds(seen.begin(), std::next(seen.begin(), AtEachEnd));
    bounds.insert(std::prev(seen.end(), AtEachEnd), seen.end());
    for (int64_t number : code.numbers)
      if (number > *seen.begin() && number < *seen.rbegin() && bounds.size() < MaxNumbers)
        bounds.insert(std::prev(seen.lower_bound(number)), std::next(seen.upper_bound(number)));
    return bounds;
  }

  void addNumbers(ArrayRef<size_t> positions, ArrayRef<GameArena::Valuation> valuations) {
    auto first = static_cast<ptrdiff_t>(all.size());
    for (size_t v : positions) {
      std::set<int64_t> seen;
      for (const GameArena::Valuation &valuation : valuations)
        seen.insert(valuation[v]);
      if (seen.size() > 1)
        for (int64_t number : likelyBounds(seen))
          compare({0, v, 0, number}, std::to_string(number));
    }
    std::stable_partition(all.begin() + first, all.end(),
                          [](const GameAtom &atom) { return has_single_bit(atom.outcomes); });
  }

  void addSums(ArrayRef<size_t> variables, ArrayRef<size_t> names) {
    constexpr size_t MaxVariables = 6;
    variables = variables.take_front(MaxVariables);
    for (size_t v : variables)
      for (size_t w : variables) {
        if (v == w)
          continue;
        compare({0, v, w, 1}, textOf(w) + "+1");
        for (size_t limit : concat<const size_t>(names, variables))
          if (v > w && limit != v && limit != w)
            compare({0, v, limit, 0, w, 1}, textOf(limit));
        for (size_t name : names)
          compare({0, v, name, 0, w, -1}, textOf(name));
      }
  }

  ArrayRef<ConditionTerm> terms;
  const WrittenCode &code;
  GameAtom::Style style = GameAtom::Plain;
};

/// A candidate condition of up to three comparisons, such as `a`, `a && b` or `a || (b && c)`. It replaces the model's original condition, or is joined to it by `&&` or `||`.
struct GameStrategy {
  ConditionSite::Use use = ConditionSite::Use::Alone;
  const GameAtom *a = nullptr, *b = nullptr, *c = nullptr;
  bool isAnd = true, isInnerAnd = true;

  /// Evaluates the condition on a valuation. A strategy without atoms evaluates the model's original condition.
  bool holds(const GameArena::Valuation &values) const {
    if (bool written = values.front();
        !a || use == (written ? ConditionSite::Use::Widening : ConditionSite::Use::Narrowing))
      return written;
    if (bool first = a->holds(values); !b || first != isAnd)
      return first;
    bool second = b->holds(values);
    return !c || second != isInnerAnd ? second : c->holds(values);
  }

  std::string text() const {
    std::string inner = !b ? "" : !c ? b->text : join_items("", b->text, isInnerAnd ? " && " : " || ", c->text);
    bool isMixed = c && isAnd != isInnerAnd;
    return !b ? a->text
              : join_items("", a->text, isAnd ? " && " : " || ", isMixed ? "(" : "", inner, isMixed ? ")" : "");
  }
};

//===----------------------------------------------------------------------===//
// The game of one site
//===----------------------------------------------------------------------===//

struct GameWinner {
  std::string condition;
  GameStrategy strategy; ///< The winning strategy. Its atom pointers are valid only while the SiteGame that found it exists.
  std::pair<unsigned, GameAtom::Style> length; ///< The number of comparisons, and the least natural GameAtom::Style among them. Less is better.
  size_t lost = 0; ///< The number of distinct actions and silent steps (GameMove::Kind) that the condition makes impossible.
  double kept = 0;                             ///< The fraction of the original system's moves that remain possible.
  bool isPartial = false; ///< True if the condition prevents only some of the violated goal's failures.
  const ConditionSite *site = nullptr;

  /// Returns true if this condition Pareto-dominates `other`. A condition for a new `if` never does, since skipping statements keeps many moves even if they become pointless.
  bool beats(const GameWinner &other) const {
    return !isPartial && site->form != ConditionSite::Form::NewIf && lost <= other.lost && length <= other.length &&
           kept >= other.kept && (length < other.length || kept > other.kept);
  }
};

void serializeMembers(Parcel &parcel, GameWinner &winner) {
  parcel.serialize(winner.condition, winner.strategy.use, winner.length, winner.lost, winner.kept, winner.isPartial);
}

class SiteGame {
public:
  SiteGame(const ConditionSite &site, GameArena &arena, const WrittenCode &code, const Budget &budget, uint64_t maxWork)
      : site(site), arena(arena), code(code), budget(budget), maxWork(maxWork) {
    if (site.form != ConditionSite::Form::Written)
      return;
    // The order matters: of several equivalent conditions, the one that is tried first is kept.
    uses = {Use::Narrowing, Use::Widening, Use::Alone};
    writtenTokens = tokenize(site.text);
  }

  /// Returns the best conditions for this site. First tries to prevent all failures. If that loses behavior, tolerates the existing failures that the goal does not ask about. With `wantsPartial`, finally tolerates all existing kinds of failure except the one found first.
  std::vector<GameWinner> solve(bool isAboutDeadlock, bool wantsPartial) {
    auto isAim = [&](Kind kind) { return isAboutDeadlock == (kind == Deadlock); };
    Play nearest = play({}, isAim);
    hasSeenFailure = nearest.failure.has_value();
    if (nearest.cause.empty())
      return {};
    // Explore the original system with half of the remaining work. The rest is for states that only other strategies
    // reach.
    uint64_t all = std::exchange(arena.maxWork, (arena.work + arena.maxWork) / 2);
    written = play({}, [](Kind) { return false; });
    arena.maxWork = all;
    std::set<Kind> beside = written.failures, others = written.failures;
    std::erase_if(beside, isAim);
    others.erase(*nearest.failure);
    std::vector<GameWinner> best;
    std::vector<std::set<Kind>> levels{{}, beside, wantsPartial ? others : beside};
    for (auto [i, level] : enumerate(levels)) {
      if ((i > 0 && level == levels[i - 1]) || (!best.empty() && best.back().lost == 0))
        continue;
      tolerated = level;
      refuted = {nearest.cause};
      search();
      for (size_t least = best.empty() ? SIZE_MAX : best.back().lost; GameWinner & winner : takeBest())
        if (winner.lost < least)
          best.emplace_back(std::move(winner)).isPartial = i == 2;
    }
    return best;
  }

  /// True if the game found the original system's failure. If not, the state space is too large, or the game cannot represent the violation.
  bool hasSeenFailure = false;
  uint64_t work() const { return arena.work + steps / StepsPerWork; }
  bool isOver() const { return work() > maxWork || budget.exceeded() != Budget::Limit::None; }

private:
  using Kind = GameMove::Kind;
  using Use = ConditionSite::Use;
  using Decisions = std::vector<GameMove::Decision>;
  /// Special failure kinds for a state without enabled moves. It is an InducedDeadlock if the original condition would enable a move there, and otherwise a Deadlock.
  static constexpr Kind Deadlock = ~0U, Stall = Deadlock - 1;
  static constexpr uint64_t StepsPerWork = 16;

  struct Play {
    std::optional<Kind> failure; ///< The failure that ended the play, if any.
    Decisions cause; ///< The outcomes of the condition that lead to `failure`. Any strategy with these outcomes fails too.
    std::set<Kind> failures;
    BitVector reached, done, decided;
    size_t kept = 0;
  };

  static bool mark(BitVector &bits, size_t bit) {
    if (bit >= bits.size())
      bits.resize(2 * bit + 1);
    bool isNew = !bits.test(bit);
    bits.set(bit);
    return isNew;
  }

  bool agrees(const GameStrategy &strategy, GameMove::Decision decision) {
    ++steps;
    return strategy.holds(arena.valuations[decision / 2]) == bool(decision % 2);
  }

  bool agrees(const GameStrategy &strategy, const Decisions &decisions) {
    return all_of(decisions, [&](GameMove::Decision decision) { return agrees(strategy, decision); });
  }

  /// Returns the strategy's decision that disables `move`, or nothing if the move is enabled.
  std::optional<GameMove::Decision> obstacle(const GameStrategy &strategy, const GameMove &move) {
    for (GameMove::Decision decision : move.requiredDecisions)
      if (!agrees(strategy, decision))
        return decision ^ 1;
    return std::nullopt;
  }

  struct Visit {
    StateId state;
    uint32_t parent;
    const GameMove *move;
  };

  /// Returns the condition outcomes that the run to `last` depends on. They enable the run's moves, and disable any move that has higher priority or would leave the final deadlock.
  Decisions causeOf(const GameStrategy &strategy, ArrayRef<Visit> visits, Visit last) {
    std::set<GameMove::Decision> cause;
    for (;; last = visits[last.parent]) {
      if (last.move)
        cause.insert(last.move->requiredDecisions.begin(), last.move->requiredDecisions.end());
      for (const GameMove &other : arena.edges(visits[last.parent].state))
        if (auto decision = !last.move || (last.move->isLow && !other.isLow) ? obstacle(strategy, other) : std::nullopt)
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
    mark(result.reached, 0);
    auto endsWith = [&](Kind kind, const Visit &last) {
      result.failures.insert(kind);
      if (counts(kind)) {
        result.failure = kind;
        result.cause = causeOf(strategy, visits, last);
      }
      return result.failure.has_value();
    };
    for (std::deque<uint32_t> open{0}; !open.empty();) {
      constexpr size_t NearStates = 5000;
      auto chosen = visits.size() < NearStates ? open.begin() : std::prev(open.end());
      uint32_t next = *chosen;
      open.erase(chosen);
      Visit visit = visits[next];
      ArrayRef<GameMove> moves = arena.edges(visit.state);
      steps += 2 + 2 * moves.size();
      bool hasMoved = false, hasHigh = false, wasOpen = false;
      for (const GameMove &move : moves)
        hasHigh = hasHigh || (!move.isLow && !obstacle(strategy, move));
      for (const GameMove &move : moves) {
        bool wasAllowed = !obstacle({}, move);
        wasOpen |= wasAllowed;
        if (auto decision = obstacle(strategy, move); decision || (move.isLow && hasHigh)) {
          if (decision)
            mark(result.decided, *decision);
          continue;
        }
        hasMoved = true;
        for (GameMove::Decision decision : move.requiredDecisions)
          mark(result.decided, decision);
        if (move.target == ErrorState) {
          if (endsWith(move.kind == GameMove::Verdict && visit.move ? visit.move->kind : move.kind, {0, next, &move}))
            return result;
          continue;
        }
        mark(result.done, move.kind);
        result.kept +=
            wasAllowed && (!strategy.a || (visit.state < written.reached.size() && written.reached.test(visit.state)));
        if (mark(result.reached, move.target)) {
          open.push_back(visits.size());
          visits.push_back({move.target, next, &move});
        }
      }
      if (!hasMoved && !arena.mayRest(visit.state) && endsWith(wasOpen ? Stall : Deadlock, {0, next, nullptr}))
        break;
    }
    return result;
  }

  /// Returns true if `condition` mentions all names in the original condition. If not, the original may have a purpose that no goal checks, so it must not be replaced.
  bool mayReplace(StringRef condition) const {
    return all_of(writtenTokens, [&](const TextToken &old) {
      return (old.kind != TextToken::Kind::LowerName && old.kind != TextToken::Kind::UpperName) ||
             (condition.contains(old.text) && std::ranges::count(tokenize(condition), old.text, &TextToken::text) > 0);
    });
  }

  /// Plays a strategy, and records it if it wins. Skips it if it repeats the decisions of a known losing play, or deviates from the original condition wherever a known winner does.
  void consider(const GameStrategy &strategy) {
    auto known = find_if(refuted, [&](const Decisions &decisions) { return agrees(strategy, decisions); });
    if (known != refuted.end())
      return std::iter_swap(refuted.begin() + (known - refuted.begin()) / 2, known); // Move the matching set forward, so that it is tested earlier next time.
    std::string text = strategy.text();
    steps += 2 * StepsPerWork;
    if ((strategy.use == Use::Alone && !mayReplace(text)) || isOver())
      return;
    Play result = play(strategy, [&](Kind kind) { return !tolerated.contains(kind); });
    Decisions &learned = refuted.emplace_back(std::move(result.cause));
    if (result.failure)
      return;
    std::array<bool, 2> hasBeen{};
    for (GameMove::Decision decision : result.decided.set_bits()) {
      hasBeen[decision % 2] = true;
      if (!agrees({}, decision))
        learned.push_back(decision);
    }
    GameWinner winner{text,
                      strategy,
                      {},
                      BitVector(written.done).reset(result.done).count(),
                      static_cast<double>(result.kept) / static_cast<double>(written.kept)};
    for (const GameAtom *atom : {strategy.a, strategy.b, strategy.c})
      if (atom)
        winner.length = {winner.length.first + 1, std::max(winner.length.second, atom->style)};
    if (!hasBeen[0] || !hasBeen[1])
      return; // The condition is constant, so deleting the step or the condition is the simpler edit.
    std::erase_if(winners, [&](const GameWinner &old) {
      return old.length.first == winner.length.first && old.lost >= winner.lost &&
             winner.length.second != GameAtom::Biased && agrees(old.strategy, learned);
    });
    winners.push_back(std::move(winner));
  }

  /// Returns one comparison from each class of those that agree on all known valuations. Prefers one that already
  /// occurs in the model.
  std::vector<GameAtom> distinctAtoms() {
    std::vector<GameAtom> atoms = GameAtoms(site.terms, arena.valuations, code).all;
    // A new `if` can meet many goals just by skipping code, so allow only Plain comparisons, and bounds that occur in the file.
    if (site.form == ConditionSite::Form::NewIf)
      std::erase_if(atoms, [&](const GameAtom &atom) {
        bool isKnownBound = atom.style == GameAtom::Odd && !atom.right && code.numbers.contains(atom.number) &&
                            is_contained({GameAtom::Less, GameAtom::Greater}, atom.outcomes);
        return atom.style != GameAtom::Plain && !isKnownBound;
      });

    std::vector<GameAtom> distinct;
    std::map<std::vector<bool>, std::pair<size_t, bool>> classes;
    for (GameAtom &atom : atoms) {
      std::vector<bool> truths(arena.valuations.size());
      transform(arena.valuations, truths.begin(), [&](const auto &values) { return atom.holds(values); });
      steps += truths.size() / 2 + 2 * StepsPerWork;
      auto [entry, isNew] = classes.try_emplace(std::move(truths), distinct.size(), false);
      auto &[position, isSpelled] = entry->second;
      if (isNew)
        distinct.push_back(atom);
      if (!isSpelled && atom.style == GameAtom::Plain && (isSpelled = code.has(atom.text)))
        distinct[position] = std::move(atom);
    }
    return distinct;
  }

  void considerEachUse(GameStrategy strategy) {
    for (Use use : uses) {
      strategy.use = use;
      consider(strategy);
    }
  }

  /// Enumerates the conditions with one, two and three atoms. Longer conditions draw from a shorter list of atoms.
  void search() {
    constexpr size_t InPairs = 120, InTriples = 24;
    ArrayRef<GameAtom> atoms;
    // Repeat while plays discover new valuations, since those distinguish more comparisons.
    for (size_t known = 0; known < arena.valuations.size() && !isOver();) {
      known = arena.valuations.size();
      atoms = allAtoms.emplace_back(distinctAtoms());
      for (Use use : uses)
        for (const GameAtom &atom : atoms)
          consider({use, &atom});
    }
    auto isHopeless = [&] { return any_of(refuted, std::mem_fn(&Decisions::empty)) || isOver(); };
    for (size_t b = 1; b < std::min(atoms.size(), InPairs) && !isHopeless(); ++b)
      for (size_t a = 0; a < b; ++a)
        for (bool isAnd : {true, false})
          considerEachUse({{}, &atoms[a], &atoms[b], nullptr, isAnd});
    if (site.form == ConditionSite::Form::NewIf ||
        any_of(winners, [](const GameWinner &winner) { return winner.lost == 0; }))
      return;
    for (size_t c = 2; c < std::min(atoms.size(), InTriples) && !isHopeless(); ++c)
      for (size_t b = 1; b < c; ++b)
        for (size_t a = 0; a < b; ++a)
          for (bool isAnd : {true, false}) {
            considerEachUse({{}, &atoms[a], &atoms[b], &atoms[c], isAnd, isAnd});
            for (auto [outer, x, y] : {std::array{a, b, c}, {b, a, c}, {c, a, b}})
              considerEachUse({{}, &atoms[outer], &atoms[x], &atoms[y], isAnd, !isAnd});
          }
  }

  /// Returns the shortest of the winning conditions that disable the fewest distinct moves, and a longer one if it preserves more of the original moves.
  std::vector<GameWinner> takeBest() {
    constexpr size_t MaxShortest = 3;
    std::ranges::stable_sort(winners, {}, [](const GameWinner &w) { return std::tuple(w.lost, w.length, -w.kept); });
    std::vector<GameWinner> best;
    double most = 0;
    for (GameWinner &winner : std::exchange(winners, {})) {
      const GameWinner &first = best.empty() ? winner : best.front();
      bool isShortest = winner.length == first.length;
      if (winner.lost == first.lost && best.size() < MaxShortest + size_t(!isShortest) &&
          (isShortest || (winner.kept > most && winner.length.second != GameAtom::Biased))) {
        most = std::max(most, winner.kept);
        best.push_back(std::move(winner));
      }
    }
    return best;
  }

  const ConditionSite &site;
  GameArena &arena;
  const WrittenCode &code;
  const Budget &budget;
  uint64_t maxWork, steps = 0;
  SmallVector<Use, 3> uses{Use::Alone};
  std::vector<TextToken> writtenTokens;
  Play written;
  std::set<Kind> tolerated;
  std::deque<std::vector<GameAtom>> allAtoms;
  std::vector<Decisions> refuted;
  std::vector<GameWinner> winners;
};

//===----------------------------------------------------------------------===//
// All sites
//===----------------------------------------------------------------------===//

/// The result of solving the safety game for one condition in the source.
struct SiteOutcome {
  std::vector<GameWinner> winners;
  uint64_t work = 0;
  bool isComplete = false; ///< True if the game was solved exhaustively, so that no other condition can help at this site.
  bool isUnbounded = false; ///< True if the environment has too many values to choose from.
  bool isTooLarge = false;  ///< True if the work ran out before any failure was found.
};

void serializeMembers(Parcel &parcel, SiteOutcome &outcome) {
  parcel.serialize(outcome.winners, outcome.work, outcome.isComplete, outcome.isUnbounded, outcome.isTooLarge);
}

struct SitePlayer {
  LoadedModel &base;
  DefinitionGraph &mentions;
  ArrayRef<RepairQuestion> aims;
  const RepairSettings &settings;
  const Budget &budget;
  WrittenCode code;

  SiteOutcome play(const ConditionSite &site, uint64_t maxWork, bool wantsPartial) const {
    SiteOutcome outcome;
    std::unique_ptr<GameArena> arena;
    std::optional<ModelVersion> version;
    for (size_t i = 0; i < site.probes.size() && !arena; ++i) {
      version.emplace(base, mentions, site.probes[i], settings, budget, maxWork / 16);
      if (version->lowering())
        arena = GameArena::of(site, *version->lowering(), aims, settings.check.meaning.reading);
      outcome.work += version->work;
    }
    if (!arena) {
      // If the instrumentation for a new guard does not compile, the statement is not a single step and cannot be guarded.
      outcome.isComplete = site.form == ConditionSite::Form::NewGuard && version && !version->lowering();
      return outcome;
    }
    arena->maxWork = maxWork / 2;
    SiteGame game(site, *arena, code, budget, maxWork);
    outcome.winners = game.solve(aims.front().kind == Goal::Kind::DeadlockFree, wantsPartial);
    outcome.work += game.work();
    outcome.isComplete = arena->isExact() && game.hasSeenFailure && !game.isOver();
    outcome.isUnbounded = arena->isUnbounded;
    outcome.isTooLarge = !arena->isExact() && !game.hasSeenFailure;
    return outcome;
  }
};

} // namespace

ComputedConditions computeConditions(LoadedModel &base, DefinitionGraph &mentions, const EditContext &words,
                                     ArrayRef<RepairQuestion> aims, const RepairSettings &settings,
                                     const Budget &budget, uint64_t maxWork) {
  constexpr size_t MaxRound = 8; // The number of games that run in parallel as one batch.
  ComputedConditions result;
  if (aims.empty() || !isSafetyGame(aims.front(), base.lowering()))
    return result;
  result.isComplete = true;
  // Limit the share of the work that one site gets, especially if the state space may be infinite.
  const SystemModel *data = base.theModel().findSystem(aims.front().system);
  uint64_t share = maxWork / (data && !whyUnbounded(*data, base.lowering()).empty() ? 32 : 4);
  // The many sites for a new `if` come last, and skipping them does not make the result incomplete.
  auto isOptional = [](const ConditionSite &site) { return site.form == ConditionSite::Form::NewIf; };
  SitePlayer player{base, mentions, aims, settings, budget, WrittenCode(words.text)};
  std::vector<ConditionSite> sites = conditionSitesOf(words);
  ArrayRef<ConditionSite> rest = sites;
  std::vector<GameWinner> winners;
  size_t leastLost = SIZE_MAX; // The least `lostMoveKindCount` among the conditions that prevent all failures.
  bool isTooLarge = false;     // If one site's game is too large, so are the others.
  for (uint64_t dearest = share;
       !rest.empty() && !isTooLarge && result.work < maxWork && budget.exceeded() == Budget::Limit::None;) {
    uint64_t left = maxWork - result.work;
    ArrayRef<ConditionSite> round = rest.take_front(std::clamp<size_t>(left / dearest / 2, 2, MaxRound));
    rest = rest.drop_front(round.size());
    std::vector<SiteOutcome> outcomes =
        computeInSlices<SiteOutcome>(round.size(), 1, settings.check.jobs, budget, [&](size_t i) {
          return player.play(round[i], std::min(share, left), /*wantsPartial=*/leastLost > 0);
        });
    dearest = 1;
    for (auto [site, outcome] : zip(round, outcomes)) {
      result.work += outcome.work;
      if (outcome.isUnbounded)
        return {{}, {}, false, result.work};
      for (GameWinner &winner : outcome.winners) {
        leastLost = std::min(leastLost, winner.isPartial ? SIZE_MAX : winner.lost);
        winners.emplace_back(std::move(winner)).site = &site;
      }
      result.isComplete &= isOptional(site) || outcome.isComplete;
      isTooLarge |= outcome.isTooLarge;
      dearest = std::max(dearest, outcome.work);
    }
  }
  result.isComplete &= all_of(rest, isOptional);
  std::ranges::stable_sort(
      winners, {}, [](const GameWinner &winner) { return std::tuple(winner.lost, winner.isPartial, -winner.kept); });
  for (const GameWinner &winner : winners)
    if (!winner.isPartial || winner.lost < leastLost)
      (any_of(winners, [&](const GameWinner &other) { return other.beats(winner); }) ? result.dominated : result.edits)
          .push_back(winner.site->editWith(winner.condition, winner.strategy.use, words.text));
  return result;
}

} // namespace tenon
