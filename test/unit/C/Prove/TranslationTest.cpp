//===- TranslationTest.cpp - The IR agrees with the interpreter -----------===//

#include "RandomC.h"
#include "RandomSystems.h"

#include "tenon/C/Prove/TranslatedSystem.h"
#include "tenon/C/Read/CFrontend.h"

#include <gtest/gtest.h>

using namespace tenon;
using seq::InputValues;
using seq::Number;
using seq::TranslatedSystem;

namespace {

/// `$` and a letter stand for one of the texts of that letter. The first of each leads to an end.
const std::map<char, std::vector<std::string>> Grammar = {
    {'T', {"int", "unsigned", "char", "unsigned char", "short", "long", "unsigned long", "_Bool"}},
    {'O', {"+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>", "<", "=="}},
    {'K', {"1", "0", "2", "3", "-1", "12", "31", "255", "-6", "2147483647", "4294967294u", "40l", "-1ul"}},
    {'W', {"nondet_int()", "($T)nondet_long()", "($T)nondet_long()", "$K", "($T)($W $O $W)", "~$W", "- $W"}},
    {'I', {"1", "0", "2", "(x & 1)", "(y & 1)", "(y & 3)"}},
    {'P', {"g", "a", "p", "p", "h", "v", "s.row", "(x > y ? g : h)", "(g + $I)", "pick(p, a)", "(int *)u", "m[$I]"}},
    {'R', {"s", "t[$I]", "(*r)"}},
    {'L', {"x", "y", "z", "*$P", "$P[$I]", "a[$I]", "u[$I]", "$R.n", "$R.k", "$R.row[$I]", "*s.to"}},
    {'E',
     {"y", "$L", "$L", "$I", "($E - $E)", "($L)++", "($L = $E)", "($E && $E)", "($E || $E)", "($E ? $E : $E)",
      "nondet_char()", "twice($E)", "(p == $P)", "strlen(\"abc\" + $I)"}},
    {'S',
     {"x++;",
      "$L = $E;",
      "$L = $E;",
      "$L += $E;",
      "p = $P;",
      "s.to = &$L;",
      "r = &$R;",
      "$R = $R;",
      "seen = seen * 3 + $E;",
      "if ($E) { $S } else { $S }",
      "if ($E > 2) free($P);",
      "if ($E) goto end;",
      "for (int i = 0; i < 3; i++) { $P[i] = $E; if ($E) continue; $S if ($E) break; }",
      "{ int j = 0; do { $S } while (++j < 2); }",
      "switch ($E) { case 0: $S case 1: $S break; default: $S }",
      "{ int inner[3] = {$E}; p = inner; $S }",
      "{ int unset; if ($E) unset = 1; x = unset; }",
      "h = calloc(3, sizeof(int));",
      "memset(g, 1, $I * sizeof(int));",
      "memmove(g + $I, g + 1, $I * sizeof(int));",
      "memcpy(a, g, sizeof g);",
      "scanf(\"%d\", $P); printf(\"%d\", x);"}},
};

constexpr const char *WithWords = "unsigned long seen; int main(void) { seen = $W $O $W; assume(seen != 77); }";

constexpr const char *WithMemory = R"c(
struct S { int n; int row[3]; unsigned k; int *to; } t[3];
int g[5] = {4, 5, -6}, m[3][3], z;
unsigned u[4] = {-1, 2}, seen;
int *pick(int *a, int *b) { if (z++ % 2) return a; return b; }
int twice(int n) { n += n; if (n != 4) return n; }
int main(void) {
  int x = nondet_char(), y = nondet_char(), a[5], v[LENGTH], *p = g, *h = malloc(3 * sizeof(int));
  struct S s = {1, {2, 3}, 4, &z}, *r = t;
  a[1] = a[0] = v[0] = v[1] = h[0] = h[1] = y;
  { $S $S $S end: ; }
  seen = seen * 7 + x + y + z + g[0] + 2u * g[1] + g[2] + a[1] + s.n + t[1].k + $L;
  assume(seen != 77);
})c";

std::string expanded(llvm::StringRef text, std::mt19937 &random, unsigned depth = 0) {
  std::string result;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '$') {
      result += text[i];
      continue;
    }
    const std::vector<std::string> &choices = Grammar.at(text[++i]);
    result += expanded(choices[depth > 3 ? 0 : random() % choices.size()], random, depth + 1);
  }
  return result;
}

/// Each time that an array takes arbitrary values, it gets the same.
InputValues randomInputs(const seq::Program &program, std::mt19937 &random) {
  constexpr int64_t Centers[] = {0, 0, 0, 0, 0, 30, 128, INT32_MAX, INT32_MIN, UINT32_MAX, INT64_MAX, INT64_MIN};
  InputValues inputs;
  for (const seq::Input &input : program.inputs) {
    std::vector<Number> &values = inputs.emplace_back();
    for (unsigned i = 0; i < 40; ++i) {
      Number near(Centers[random() % std::size(Centers)]);
      values.push_back(seq::InputRange(program, input.type).clamp(near + int64_t(random() % 8) - 3));
    }
    if (input.array != seq::None)
      values.assign(400, Number(1));
  }
  return inputs;
}

ConcreteState initialState(const ProgramSystem &system) {
  ConcreteState state{initialPlace(system), {}};
  for (const ProgramVariable &variable : system.variables)
    state.values.push_back(
        variable.initial ? evaluate(variable.initial, [](VariableId) { return DataValue(); })
                         : DataValue{variable.sort, std::vector<Rational>(std::min<size_t>(variable.sort.length, 8),
                                                                          Rational(Number(1)))});
  return state;
}

/// Takes steps as long as there are some. The inputs decide which, except that several may fail.
ConcreteState finalState(const TranslatedSystem &translated, const InputValues &inputs) {
  const ProgramSystem &system = translated.system;
  const Program &main = system.components.front();
  std::vector<size_t> taken(inputs.size());
  ConcreteState state = initialState(system);
  for (unsigned steps = 0; steps < 10'000 && !main.locations[state.place[0]].end; ++steps) {
    std::vector<std::pair<ConcreteState, const seq::InputChannel *>> successors;
    for (const ProgramTransition &transition : main.transitionsFrom(state.place[0])) {
      ConcreteMove move{{{0, static_cast<uint32_t>(&transition - main.transitions.data())}}, {}};
      const seq::InputChannel *intake = translated.inputChannelOf(move);
      if (intake) {
        const std::vector<Number> &values = inputs[intake->input];
        size_t next = taken[intake->input];
        move.inputs.push_back({Sort::integer(), {next < values.size() ? values[next] : Number(0)}});
      }
      std::optional<ConcreteState> after = llvm::expectedToOptional(replayMove(system, state, move));
      if (after && after->place[0] == ErrorLocation)
        return *after;
      if (after)
        successors.emplace_back(*after, intake);
    }
    if (successors.size() != 1)
      break;
    state = successors[0].first;
    if (const seq::InputChannel *intake = successors[0].second)
      ++taken[intake->input];
  }
  EXPECT_TRUE(main.locations[state.place[0]].end);
  return state;
}

class TranslationTest : public testing::Test {
protected:
  void compare(const std::string &text, uint32_t seed, bool isMath = false) {
    SCOPED_TRACE(text + "\nseed " + std::to_string(seed));
    seq::TranslationOptions options{seed % 3 == 1, seed % 3 == 2, seed % 4 == 0};
    // The full translation has more flags for an array of varying length than a run has room for.
    std::map<std::string, std::string> macros{{"LENGTH", options.isOptimistic ? "2 + (x & 1)" : "3"}};
    CFrontend frontend(macros);
    frontend.parseText(text, "random.c");
    const seq::Program *program = frontend.analyze(isMath);
    if (!program)
      return;
    std::optional<TranslatedSystem> translated = TranslatedSystem::of(translate(*program, options, Budget()));
    std::mt19937 random(seed);
    for (unsigned round = 0; translated && round < 8 && !HasFailure(); ++round)
      compareRuns(*program, *translated, options, randomInputs(*program, random));
  }

  void compareRuns(const seq::Program &program, const TranslatedSystem &translated,
                   const seq::TranslationOptions &options, const InputValues &inputs) {
    Budget budget;
    seq::Runner runner(program, budget);
    seq::Outcome outcome = runner.run(inputs, {4, options.checkBounds, 10'000, options.checkUndefined});
    if (outcome.kind >= seq::Outcome::Kind::BoundReached)
      return;
    ConcreteState last = finalState(translated, inputs);
    bool fails = last.place[0] == ErrorLocation;
    if (fails && !outcome.isError() && (options.isOptimistic || mayGiveUp)) {
      givenUp += !options.isOptimistic;
      return;
    }
    ASSERT_EQ(fails, outcome.isError()) << outcome.what << ": " << outcome.detail;
    ++(fails ? errors : finished);
    for (auto [id, global] : llvm::enumerate(program.variables))
      for (auto [variable, value] : llvm::zip(translated.system.variables, last.values))
        if (!fails && global.name == "seen" && variable.name == global.name) {
          EXPECT_TRUE(value.scalar().numerator == runner.valueOf(static_cast<seq::VarId>(id)));
        }
  }

  /// Both outcomes have to be common, or the comparison says nothing.
  void TearDown() override {
    EXPECT_GT(errors, test::casesToSee(50));
    EXPECT_GT(finished, test::casesToSee(50));
    EXPECT_LT(givenUp * 10, finished);
  }

  bool mayGiveUp = false; ///< The programs do some things that the translation does not follow.
  unsigned errors = 0, finished = 0, givenUp = 0;
};

} // namespace

TEST_F(TranslationTest, AgreesOnStatementsAndCalls) {
  for (uint32_t seed = 0; seed < test::systemsToTry(150) && !HasFailure(); ++seed)
    compare(test::randomC(seed), seed);
}

TEST_F(TranslationTest, AgreesOnMathematicalIntegers) {
  for (uint32_t seed = 0; seed < test::systemsToTry(100) && !HasFailure(); ++seed)
    compare(test::randomC(seed, {.hasBits = false}), seed, /*isMath=*/true);
}

TEST_F(TranslationTest, AgreesOnTheOperatorsOfAllTypes) {
  std::mt19937 random;
  for (uint32_t seed = 0; seed < test::systemsToTry(800) && !HasFailure(); ++seed)
    compare(expanded(WithWords, random), seed);
}

TEST_F(TranslationTest, AgreesOnMemoryAndJumps) {
  mayGiveUp = true;
  std::mt19937 random;
  for (uint32_t seed = 0; seed < test::systemsToTry(200) && !HasFailure(); ++seed)
    compare(expanded(WithMemory, random), seed);
}
