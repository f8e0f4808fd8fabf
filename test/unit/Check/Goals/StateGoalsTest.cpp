//===- StateGoalsTest.cpp - Invariants, targets and freedom from ERROR ----===//

#include "Lower/LoweredText.h"
#include "Methods.h"
#include "TextGrammar.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Runs/Animation.h"
#include "tenon/Lower/ProgramLowering.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

namespace {

/// The values of First.x, Second.x and g.
using WatchedValues = std::array<int64_t, 3>;

/// A condition in the language and in C++. It has no value if it divides by zero or leaves an array.
struct KnownCondition {
  const char *text;
  std::optional<bool> (*value)(WatchedValues);
};

const std::vector<KnownCondition> KnownConditions = {
    {"First.x + Second.x < 3", [](WatchedValues v) { return std::optional(v[0] + v[1] < 3); }},
    {"First.x + Second.x == 3", [](WatchedValues v) { return std::optional(v[0] + v[1] == 3); }},
    {"First.x != 2 || g == 1", [](WatchedValues v) { return std::optional(v[0] != 2 || v[2] == 1); }},
    {"First.x == 1 && g == 1", [](WatchedValues v) { return std::optional(v[0] == 1 && v[2] == 1); }},
    {"Second.x > 0", [](WatchedValues v) { return std::optional(v[1] > 0); }},
    {"forall [i:1..2] (First.x != i || Second.x != i)",
     [](WatchedValues v) { return std::optional(v[0] == 0 || v[0] != v[1]); }},
    {"2 / (2 - First.x) > 1", [](WatchedValues v) { return v[0] == 2 ? std::nullopt : std::optional(v[0] == 1); }},
    {"!Second.never[Second.x]", [](WatchedValues v) { return v[1] == 2 ? std::nullopt : std::optional(true); }}};

std::string randomStateGoals(RandomSystems &random, const KnownCondition &condition) {
  static const TextGrammar Steps = {{'s',
                                     {"x = $n;", "x = (x + 1) % 3;", "x = (x + 1) % 3;", "meet;", "meet;", "goal;",
                                      "when (x == $n) goal;", "$c", "$c", "$g", "$f", "$f", "$f"}},
                                    {'c', {"c!x;", "c?x;", "c!$n;", "atomic { meet; x = $n; }"}},
                                    {'g', {"x = g;", "g = x % 2;", "when (g == 1) x = 2;"}},
                                    {'f', {"assert(x != $n);", "x = x + 1;", "assume(x != $n);"}},
                                    {'S', {"$s", "$s $s", "$s $s", "if (x == $n) $s else $s", "select { $s or $s }"}},
                                    {'B', {"$S $S", "$S", "while (true) { $S }", "while (true) { $S $S }"}},
                                    {'n', {"0", "1", "2"}},
                                    {'i', {"0", "0", "0", "1"}},
                                    {'T', {"", "", "", "|| GATE", "|| FAULTY"}}};
  std::string text = derived(Steps, R"(channel c : 0..2;
shared 0..1 g = 0;
component First { 0..2 x = $i; $B if (false) { c!x; c?x; goal; g = 0; } }
component Second { 0..2 x = 0; bool never[2] = false; $B if (false) { c!x; c?x; } }
GATE = (meet -> goal -> GATE | shut -> STOP).
FAULTY = (meet -> goal -> ERROR).
||S = (First || Second $T).
)",
                             random);
  // The methods that divide a system treat shared variables apart, so half of the models have none.
  if (random.chance(0.5) && !llvm::StringRef(condition.text).contains(" g "))
    for (llvm::StringRef owner : {"component First {", "component Second {"})
      text.insert(text.find(owner) + owner.size(), " 0..1 g = 0;");
  if (llvm::StringRef(text).contains("{ 0..1 g"))
    text.erase(text.find("shared"), strlen("shared 0..1 g = 0;"));
  return text + "invariant I = " + condition.text + ";\ncheck S satisfies I;\ncheck S reaches [" + condition.text +
         "];\ncheck S reaches goal;\ncheck errorfree S;\n";
}

/// Visits all states breadth first, and keeps the least number of steps to each kind of event.
class NaiveDistances {
public:
  NaiveDistances(const ProgramSystem &source, const KnownCondition &condition) : system(source) {
    ConcreteState first{initialPlace(system), {}};
    for (const ProgramVariable &variable : system.variables)
      first.values.push_back(variable.initial ? valueAt(first, variable.initial) : valueNearestZero(variable));
    std::vector<std::pair<ConcreteState, size_t>> states{{first, 0}};
    for (size_t next = 0; next < states.size(); ++next) {
      auto [state, depth] = states[next];
      note(condition.value(watchedIn(state)) == true ? met : broken, depth);
      for (const SystemStep &step : stepsFrom(system, state.place)) {
        if (valueAt(state, step.guard).scalar() == Rational())
          continue;
        if (describeStep(system, step) == "goal")
          note(goal, depth + 1);
        ConcreteState after{step.target, state.values};
        if (isViolation(system, step.target)) {
          note(error, depth + 1);
          continue;
        }
        for (const SystemStep::Update &update : step.updates)
          after.values[update.variable] = valueAt(state, update.value);
        if (!llvm::is_contained(llvm::make_first_range(states), after))
          states.emplace_back(after, depth + 1);
      }
    }
  }

  WatchedValues watchedIn(const ConcreteState &state) const {
    WatchedValues values{};
    for (auto [value, name] : llvm::zip(values, std::array{"First.x", "Second.x", "g"}))
      for (auto [variable, now] : llvm::zip(system.variables, state.values))
        if (variable.name == name)
          value = int64_t(now.scalar().numerator);
    return values;
  }

  std::optional<size_t> met, broken, goal, error;

private:
  static void note(std::optional<size_t> &least, size_t depth) { least = least.value_or(depth); }
  static DataValue valueAt(const ConcreteState &state, Term term) {
    return evaluate(term, [&](VariableId id) { return state.values[id]; });
  }

  const ProgramSystem &system;
};

class StateGoalComparison {
public:
  StateGoalComparison(const std::string &source, const KnownCondition &known, std::map<std::string, unsigned> &counts)
      : text(source), condition(known), tally(counts) {}

  void run() {
    ASSERT_TRUE(text.ok()) << text.diagnostics();
    text.budget.onProgress = nullptr;
    programs = lowerSystem(*text.model().findSystem("S"), *text.lowering);
    NaiveDistances naive(*programs, condition);
    compare(0, naive.broken || naive.error, naive.error ? std::nullopt : naive.broken);
    compare(1, naive.met.has_value(), naive.met);
    compare(2, naive.goal.has_value(), naive.goal);
    compare(3, naive.error.has_value(), naive.error);
    tally["reached in spite of ERROR"] += naive.met && naive.error && naive.error < naive.met;
    EXPECT_TRUE(text.ok()) << text.diagnostics();
  }

private:
  /// Asks a goal of the text by every method, and under both readings of constraints.
  void compare(size_t number, bool hasRun, std::optional<size_t> length) {
    static const CheckOptions options{.engines = standardEngines(), .certify = true, .reviewsResults = false};
    const Goal &goal = text.model().goals[number];
    Verdict expected = hasRun == (goal.kind == Goal::Kind::Reaches) ? Verdict::Holds : Verdict::Violated;
    ++tally[std::to_string(number) + " " + verdictName(expected).str()];
    Question question(options, goal);
    for (llvm::StringRef name : options.engines->methodNames()) {
      SCOPED_TRACE("goal " + std::to_string(number) + " by " + name.str());
      const Engine *engine = question.method.engine = options.engines->findMethod(name)->engine;
      if (name == "circular" && text.lowering->operands(*text.model().findDefinition("S"))->size() > 2)
        continue;
      question.semantics.constraintSemantics =
          ++tally["questions"] % 3 ? ConstraintReading::Urgent : ConstraintReading::Interleaved;
      Answer result = Checker(*text.lowering, options).ask(question).at(0);
      if (result.verdict == Verdict::Unknown && onlyRefutes(*options.engines, engine))
        continue;
      ASSERT_EQ(verdictName(result.verdict).str(), verdictName(expected).str()) << result.reason;
      EXPECT_EQ(result.certified, true);
      ASSERT_EQ(result.counterexample.has_value(), hasRun);
      tally["by " + name.str()] += result.answeredBy == engine;
      if (hasRun)
        replay(*result.counterexample, number);
      if (hasRun && length && (name == "direct" || name == "auto")) {
        EXPECT_EQ(result.counterexample->trace.size(), *length);
      }
    }
  }

  void replay(const Run &run, size_t number) {
    std::unique_ptr<Animation> animation = animate(*programs);
    ASSERT_EQ(llvm::toString(animation->follow(run).takeError()), "");
    bool fails = animation->ending() == tenon::Run::Ending::Error;
    WatchedValues values{};
    for (const Valuation &valuation : animation->values())
      for (auto [value, name] : llvm::zip(values, std::array{"First.x", "Second.x", "g"}))
        if (valuation.variable == name)
          value = int64_t(valuation.value.scalar().numerator);
    bool isTrue = condition.value(values) == true;
    EXPECT_TRUE((std::array{fails || !isTrue, !fails && isTrue, !run.trace.empty() && run.trace.back().action == "goal",
                            fails}[number]));
    EXPECT_EQ(run.condition.has_value(), number < 2 && !fails);
  }

  LoweredText text;
  const KnownCondition &condition;
  std::map<std::string, unsigned> &tally;
  Lowered<ProgramSystem> programs = notLowered();
};

TEST(StateGoals, AllMethodsAgreeWithAnEnumeration) {
  std::map<std::string, unsigned> tally;
  uint64_t wanted = systemsToTry(80), first = GTEST_FLAG_GET(random_seed);
  for (uint64_t seed = first; seed < first + wanted; ++seed) {
    RandomSystems random(seed);
    const KnownCondition &condition = KnownConditions[seed % KnownConditions.size()];
    std::string source = randomStateGoals(random, condition);
    StateGoalComparison(source, condition, tally).run();
    ASSERT_FALSE(HasFailure()) << "// model " << seed << "\n" << source;
  }
  if (isLongSuite()) {
    for (const char *goal : {"0", "1", "2", "3"})
      for (const char *verdict : {" holds", " violated"})
        EXPECT_GT(tally[std::string(goal) + verdict], wanted / 20) << goal << verdict;
  }
  for (const auto &[what, count] : isSoakRun() ? tally : decltype(tally)())
    llvm::outs() << what << ": " << count << '\n';
}

} // namespace
