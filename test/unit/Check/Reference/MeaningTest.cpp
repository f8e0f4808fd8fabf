//===- MeaningTest.cpp - What the interpreter makes of small models -------===//
//
// These models get no further than the parser, so the answers owe nothing to the translation.
//
//===----------------------------------------------------------------------===//

#include "Front/Syntax/RoundTrip.h"

#include "tenon/Check/Reference/Search.h"

#include <gtest/gtest.h>

#include <set>

namespace tenon::test {
namespace {

/// The model has no constants, named ranges, parameters or buffers.
reference::Source sourceOf(const ParsedText &parsed) {
  reference::Source source;
  source.definitions = parsed.file.definitions;
  for (const ast::Definition *definition : source.definitions)
    if (const auto *set = llvm::dyn_cast<ast::SetDefinition>(definition))
      for (const ast::LabelElement *member : set->value->elements)
        source.sets[set->name.name].push_back({member->parts.front().name.str()});
  return source;
}

/// All that can happen in the system `S`, in alphabetical order: its labels, ERROR, DEADLOCK, and FALSE if the
/// invariant `I` does not hold.
std::string eventsOf(const std::string &text) {
  ParsedText parsed(text);
  if (!parsed.ok())
    return parsed.errors();
  reference::SystemOptions options{.property = reference::definitionNamed("I", parsed.file.definitions)};
  std::unique_ptr<reference::System> system = llvm::cantFail(
      reference::System::create(sourceOf(parsed), reference::definitionNamed("S", parsed.file.definitions), options));
  std::set<std::string> events;
  auto note = [&](reference::State, const reference::Expansion &state) {
    if (state.isDeadlock)
      events.insert("DEADLOCK");
    if (!state.conditionValues.all())
      events.insert("FALSE");
    for (const reference::Step &step : state.steps)
      events.insert(step.target == reference::ErrorState ? "ERROR" : reference::textOf(step.label));
    return true;
  };
  if (reference::explore(*system, 100'000, Budget(), note) != reference::ExploreResult::Complete)
    events.insert("MORE");
  events.erase("");
  return llvm::join(events, " ");
}

/// The value of a number or a condition, as `is.VALUE`.
std::string valueOf(const std::string &e) {
  return eventsOf(R"(set Kind = {ask, ack} set Answer = {no, ack, yes}
    struct Pair { 0..3 a; Kind k; bits[2] w[2]; }
    Pair make(int a) { return {a, ack, {1, 3}}; }
    channel is : int;
    component S {
      int n = -6, two = 2; bool b = true; bits[2] w = 3; Kind k = ack; 0..9 a[3] = {4, 5, 6};
      set<0..3> s = {1}, t = {1, 2};
      is!int()" + e +
                  "); }");
}

void expectValues(std::initializer_list<std::pair<const char *, int>> cases) {
  for (auto [e, value] : cases)
    EXPECT_EQ(valueOf(e), "is." + std::to_string(value)) << e;
}

TEST(Meaning, OfSigns) {
  expectValues({{"!!b", 1}, {"- -n", -6}, {"-~n", -5}, {"~-w", 2}});
}

TEST(Meaning, OfMembersAndOrders) {
  expectValues({{"a[ack]", 5}, {"yes", 2}, {"a[b ? yes : no]", 6}, {"ask < k", 1}, {"k > ack", 0}, {"ack < yes", 1}});
  expectValues({{"s < t", 1}, {"t < t", 0}, {"t >= t", 1}, {"s > t", 0}, {"{0, 1} > s", 1}});
  EXPECT_EQ(eventsOf("set Kind = {ask, ack} shared 0..3 ack = 3; component S { go[int(ack)]; }"), "go.3");
}

TEST(Meaning, OfArithmetic) {
  expectValues({{"n * n", 36}, {"n / two", -3}, {"7 % n", 1}, {"n ** two", 36}, {"w ** two", 1}});
  expectValues({{"n & 7", 2}, {"n & -3", -8}, {"n | 3", -5}, {"n ^ -1", 5}, {"n >> two", -2}, {"n >> 99", -1}});
  expectValues({{"n << two", -24}, {"1 << w", 8}, {"w << two-1", 2}, {"w << 9", 0}, {"w >> bits[8](1)", 1}});
  expectValues({{"w & ~1", 2}, {"~0 == w", 1}, {"w - 3 == 1 << two", 1}});
  for (const char *e : {"1 << n", "w >> n", "1 ** n"})
    EXPECT_EQ(valueOf(e), "ERROR") << e;
}

TEST(Meaning, OfPartsOfValues) {
  expectValues({{"make(two).a", 2},
                {"make(0).w[ack] + 1", 0},
                {"(a)[two]", 6},
                {"(b ? {1, ask, {3, 0}} : make(0)).w[0] + 2", 1}});
  EXPECT_EQ(valueOf("make(0).w[two]"), "ERROR");
  EXPECT_EQ(valueOf("make(n).k"), "ERROR");
}

TEST(Meaning, OfVariableDomains) {
  expectValues({{"sum [i:1..two] (a[i])", 11}, {"count [i:n..two][j:i..n+1] (b)", 3}, {"forall [i:0..n] (false)", 1}});
  expectValues(
      {{"sum [m:{3} | t - s] (m)", 5}, {"count [p:bool][q:bool] (p || q)", 3}, {"exists [i:0..1 << 40] (i > two)", 1}});
  EXPECT_EQ(valueOf("max [i:0..n] (i)"), "ERROR");
  EXPECT_EQ(eventsOf("int low() { l; return 0; } int high() { h; return 2; } P = (l -> h -> END). "
                     "component A { go[count [i:low()..high()] (true)]; } ||S = (A || P)."),
            "go.3 h l");
}

TEST(Meaning, OfVariableChoices) {
  EXPECT_EQ(eventsOf("component S { 0..3 n = 2; choose [i:1..n] go[i]; }"), "go.1 go.2");
  EXPECT_EQ(eventsOf("component S { 0..3 n = 0; choose [i:1..n] go[i]; }"), "DEADLOCK");
  EXPECT_EQ(eventsOf("component S { int n = 0; choose [i:1..n] idle go; }"), "");
  EXPECT_EQ(eventsOf("component A { 0..3 n = 1; choose [i:1..n] go[i]; } P = (go[3] -> END). ||S = (A || P)."),
            "DEADLOCK go.1");
  EXPECT_EQ(eventsOf("component S { choose [i:0..9999] when (i == 7777) go[i % 10]; }"), "go.7");
  EXPECT_EQ(eventsOf("component S { 0..299 n; idle when (n == 299) go; } or restart;"), "go restart");
}

/// `note(d)` appends a digit to a shared number, which `is` then shows.
std::string ordersOf(const std::string &components) {
  return eventsOf("channel c : bool; channel is : int; shared int order = 0; void note(int d) { order = 10*order + d; }"
                  "component Show { when (order > 0) is!order; }" +
                  components);
}

TEST(Meaning, OfHalvesOfACommonStep) {
  EXPECT_EQ(ordersOf("component A { atomic { note(1); c!true; note(3); } }"
                     "component B { bool x; when (order == 1) atomic { note(2); c?x; note(4); } }"
                     "||S = (B || A || Show)."),
            "c.true is.1234");
  EXPECT_EQ(ordersOf("component A { atomic { note(1); f(); note(4); } } component C { atomic { note(3); a; note(5); } }"
                     "component B { operation void f() when (order == 1) { note(2); } }"
                     "||S = (C || B || A || Show)/{f/a}."),
            "f is.12345");
  EXPECT_EQ(ordersOf("component A { atomic { note(1); a; note(3); } } component B { atomic { note(2); a; note(4); } }"
                     "||S = (A || B || Show)."),
            "a is.1234 is.2143");
  EXPECT_EQ(ordersOf("component A { when (order == 2) a; } component B { atomic { note(2); a; } }"
                     "||S = (A || B || Show)."),
            "a is.2");
  EXPECT_EQ(ordersOf("component A { atomic { note(1); assert(order == 0); c!true; } }"
                     "component B { bool x; when (order == 0) c?x; } ||S = (A || B)."),
            "ERROR");
}

TEST(Meaning, OfMutexesWithinSteps) {
  std::string mutexes = "shared mutex m, n; invariant I = m == n;";
  EXPECT_EQ(eventsOf(mutexes + "component S { atomic { m.lock(); n.lock(); a; } atomic { b; m.lock(); } }"),
            "DEADLOCK a");
  EXPECT_EQ(eventsOf(mutexes + "component S { while (true) atomic { synchronized (m) break; } a; }"), "a");
  EXPECT_EQ(eventsOf(mutexes + "component S { operation bool f() { synchronized (m) return true; } }"), "f.true");
}

TEST(Meaning, OfFunctionsInConditionsAndConstants) {
  std::string root =
      "int root(int n) { int r = 0; assert(n >= 0); while (r < 9) { if (r*r >= n) break; r++; } return r; }";
  EXPECT_EQ(
      eventsOf(root + "shared 0..root(9) g = root(4); invariant I = root(g) == 2; component S { g++; go[g]; g++; }"),
      "ERROR go.3");
  EXPECT_EQ(eventsOf(root + "invariant I = root(S.x) >= 0; component S { int x = 0; x--; }"), "FALSE");
  std::string turns = "shared 0..2 turn = 0; component T { set<bool> s = {}; } ||S = (t[0..1]:T || A). "
                      "invariant I = {} == t[turn].s;";
  EXPECT_EQ(eventsOf(turns + "component A { turn = 1; }"), "");
  EXPECT_EQ(eventsOf(turns + "component A { turn = 2; }"), "FALSE");
}

TEST(Meaning, OfHiddenVariables) {
  EXPECT_EQ(eventsOf("component S { 0..3 x = 1; void f(0..3 x) { x++; a[x]; } void g() { b[x]; }"
                     "{ 0..3 x = 2; f(x); g(); choose [x:x..3] c[x]; } d[x]; }"),
            "a.3 b.1 c.2 c.3 d.1");
}

TEST(Meaning, OfLongLoopsWithinAStep) {
  std::string loop = "for (int i = 0; i < 1000; i++) n++;";
  EXPECT_EQ(eventsOf("channel is : int; component S { int n = 0; atomic { " + loop + " is!n; } }"), "is.1000");
  EXPECT_EQ(eventsOf("component S { 0..9 n = 0; atomic { " + loop + " a; } }"), "ERROR");
}

} // namespace
} // namespace tenon::test
