//===- ContractsTest.cpp - Proofs by contracts against the direct search --===//

#include "Methods.h"
#include "RandomSystems.h"

#include "tenon/Services/Workspace/ContractDrafts.h"

#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>

#include <random>
#include <set>

using namespace tenon;
using llvm::join;
using llvm::join_items;
using std::string;
using std::to_string;

namespace {

using Words = std::vector<string>;

/// A system S of the definitions D0, D1, D2 and Pair, with a property P, and contracts that are often true.
class RandomContracts {
public:
  RandomContracts(unsigned seed, bool hasData) : random(seed), hasData(hasData) {
    if (hasData)
      model = "channel c : 0..1;\nchannel d : 0..1" + pick({"", "", " buffer 1", " buffer 2 lossy"}) + ";\n";
    isBuffered = model.find("buffer") != string::npos;
    model += "property Common = " + propertyOver({"a", "b"}) + ".\n";
    for (const char *name : {"D0", "D1", "D2"})
      addContract(name, hasData && !oneIn(5) ? addComponent(name) : addProcess(name));
    model += "||Pair = (D0 || D1)" + pick({"", "", hasData ? "" : " >> {a}"}) + pick({"", " \\ {c}"}) + ".\n";
    addContract("Pair", {"a", "b"});
    Words parts{decorated(pick({"D0", "Pair"})), decorated(pick({"D1", "D2"})), decorated("D2")};
    parts.resize(2 + below(2));
    if (model.find("take(") != string::npos) {
      model += "component Store { bool full = true; operation bool take(0..1 n) { assert(full || n == 0); full = "
               "!full; return full; } }\n";
      model += "property Calls = " + propertyOver({pick({"take", "take[1].{true, false}"})}) + ".\n";
      contracts += pick({"", "property None = STOP.\ncontract Store assumes Calls guarantees None;\n"});
      parts.emplace_back("Store || {x, y}::Store");
    }
    model += "||S = (" + join(parts, " || ") + ")" + (!hasData && oneIn(6) ? " << {b}" : "") +
             (oneIn(6) ? " \\ {d}" : "") + ".\n";
    model += oneIn(2) ? "property ||P = (Common).\n" : clause("P", {"a", "b", "x.a", hasData ? "c[1]" : "c", "d"});
  }

  string model, contracts;

private:
  size_t below(size_t count) { return random() % count; }
  bool oneIn(size_t count) { return below(count) == 0; }
  string pick(const Words &words) { return words[below(words.size())]; }

  string propertyOver(const Words &labels) {
    string first = pick(labels), second = pick(labels);
    return pick({"STOP + {" + first + "}", "(" + first + " -> STOP)", "Q, Q = (" + first + " -> " + second + " -> Q)",
                 "(" + first + " -> Q), Q = ({" + first + ", " + second + "} -> Q)"});
  }

  string clause(const string &name, const Words &labels) {
    string first = pick(labels), second = pick(labels);
    return oneIn(6) ? "assert " + name + " = (!" + first + " W " + second + ")\n"
                    : "property " + name + " = " + propertyOver(labels) + ".\n";
  }

  Words addProcess(const string &name) {
    Words labels{"a", "b", hasData ? "c[1]" : "c"}, states;
    if (!hasData && oneIn(2))
      labels.emplace_back("d");
    size_t count = 1 + below(3);
    for (size_t s = 0; s < count; ++s) {
      Words choices(1 + below(2));
      for (string &choice : choices) {
        choice = oneIn(12) ? "own" : pick(labels);
        choice += oneIn(25) ? " -> ERROR" : " -> Q" + to_string(below(count));
      }
      states.push_back(join_items("", "Q", to_string(s), " = (", join(choices, " | "), ")"));
    }
    model += name + " = Q0, " + join(states, ", ") + " + {" + join(labels, ", ") + "} \\ {own}.\n";
    return labels;
  }

  Words addComponent(const string &name) {
    Words labels{"a", "b"}, branches(1 + below(2));
    for (string &branch : branches)
      for (size_t steps = 1 + below(3); steps > 0; --steps) {
        string step = oneIn(8) ? pick({"assert(v == 0);", "c!v+v;", "if (take(v)) a;"})
                               : pick({"a;", "b;", "c!v;", "c?v;", "d!v;", "d?v;", "v = 1-v;", "if (v == 1) b;"});
        branch += step;
        if (string channel = step == "d?v;" && isBuffered ? "d.out" : step.substr(0, 1);
            step[1] == '!' || step[1] == '?')
          llvm::append_values(labels, channel, channel + "[1]");
      }
    string body = (branches.size() > 1 ? "select { " : "{ ") + join(branches, " or ") + " }";
    model += "component " + name + " { 0..1 v = 0; while (true) " + body + " a; b; }\n";
    return labels;
  }

  void addContract(const string &name, const Words &labels) {
    if (oneIn(4))
      return;
    Words watched = labels;
    watched.emplace_back("d");
    contracts += clause(name + "A", watched);
    contracts += clause(name + "G", labels);
    contracts +=
        "contract " + name +
        pick({"", " assumes Common", " assumes Common", " assumes " + name + "A", " assumes Common, " + name + "A"});
    contracts += " guarantees " + pick({"Common", "Common", name + "G", name + "G, Common"}) + ";\n";
  }

  string decorated(const string &name) {
    string front = oneIn(5) ? pick({"x:", "{x, y}:", "{x, y}::"}) : "";
    return front + name +
           (oneIn(4) ? pick({"/{a/b}", "/{a/b, b/a}", "/{{a, e}/a}", "/{a/x.a, a/y.a}", "/{c/x.c}",
                             hasData ? "/{e/c}" : "/{a/c, b/d}"})
                     : "");
  }

  std::mt19937 random;
  bool hasData, isBuffered = false;
};

struct Loaded {
  explicit Loaded(const string &text) {
    isGood = workspace.frontend().parseText(text, "model.fsp") && workspace.analyze();
  }

  static WorkspaceOptions options() {
    static const CheckOptions Unreviewed{.engines = standardEngines(), .reviewsResults = false};
    return {.check = Unreviewed};
  }
  Question question(llvm::StringRef method) const {
    Question asked = workspace.question("S", Goal::Kind::Satisfies, "P");
    asked.method = *workspace.options().check.engines->findMethod(method);
    return asked;
  }
  string errors() const {
    string text;
    for (const Diagnostic &diagnostic : workspace.diagnostics().all())
      if (diagnostic.severity == Severity::Error)
        text += diagnostic.message + "\n";
    return text;
  }

  Budget budget;
  Workspace workspace{options(), budget};
  bool isGood = false;
};

void compareWithSearch(unsigned count, bool hasData) {
  std::map<string, unsigned> tally;
  for (unsigned seed = 0; seed < count; ++seed) {
    RandomContracts text(seed, hasData);
    SCOPED_TRACE(text.model + text.contracts);
    Loaded loaded(text.model + text.contracts);
    ASSERT_TRUE(loaded.isGood) << loaded.errors();
    std::vector<Answer> answers = loaded.workspace.ask(loaded.question("contracts"));
    ASSERT_EQ(loaded.errors(), "");
    const Answer &answer = answers.at(0);
    ASSERT_TRUE(answer.contracts()) << answer.reason;
    if (!answer.contracts()->premises.front().copies.empty())
      ++tally[verdictName(answer.verdict).str()];
    if (answer.verdict == Verdict::Unknown)
      continue;
    tally["proved with assumptions"] += answer.verdict == Verdict::Holds && !answer.contracts()->dependencies.empty();
    Answer searched = loaded.workspace.ask(loaded.question(hasData ? "auto" : "direct")).at(0);
    ASSERT_EQ(verdictName(answer.verdict).str(), verdictName(searched.verdict).str()) << searched.reason;
  }
  for (const auto &[what, number] : tally)
    std::cout << what << ": " << number << "\n";
  EXPECT_GE(tally["holds"], count / 10);
  EXPECT_GE(tally["violated"], count / 10);
  EXPECT_GE(tally["proved with assumptions"], count / 20);
}

TEST(Contracts, NeverContradictTheSearchOfProcesses) {
  compareWithSearch(test::systemsToTry(5000), /*hasData=*/false);
}

TEST(Contracts, NeverContradictTheSearchOfComponents) {
  compareWithSearch(test::systemsToTry(1000), /*hasData=*/true);
}

/// A row of relays with requests and replies on each link. Most of them keep the protocol, and some fail if others do
/// not.
class RandomLinks {
public:
  explicit RandomLinks(unsigned seed) : random(seed) {
    string buffer = pick({"", "", "", " buffer 1", " buffer 2 lossy"});
    model = "channel q[0..3], r[0..3] : 0..1" + buffer + ";\n";
    model += "property Link(L=0) = " + pick({"(q[L] -> r[L] -> Link).", "(q[L][0] -> r[L][0] -> Link) + {q[L], r[L]}.",
                                             "(q[L][v:0..1] -> r[L][v] -> Link).", "(q[L][0] -> Link) + {q[L][1]}."});
    model += "\nproperty P = " + pick({"(q[3] -> r[3] -> P).", "STOP + {q[2][1]}.", "STOP."});
    addComponent("Head", {"q[0]!v;", "r[0]?v;"});
    addComponent("Relay(I=0)", {"q[I]?v;", "q[I+1]!v;", "r[I+1]?v;", "r[I]!v;"});
    addComponent("Tail", {"q[3]?v;", "r[3]!v;"});
    model += "||Two = (Relay(0) || Relay(1))" + pick({"", " \\ {q[1], r[1]}"}) + ".\n||Three = (Two || Relay(2)).\n";
    model += "||S = (Three || Tail || " + pick({"Head", "Head", "Head || Head", "x:Head/{q/x.q, r/x.r}"}) + ").\n";
    for (const char *contract :
         {"Relay(I=0) follows Link(I), Link(I+1)", "Two follows Link(0), Link(2)", "Tail follows Link(3)"})
      if (random() % 5 != 0)
        contracts += join_items("", "contract ", contract, ";\n");
    contracts += "property Zero = STOP + {q[0][1]}.\n" +
                 pick({"", "contract Head follows Link(0) guarantees Zero;\n", "contract Head follows Link(0);\n"});
    outer = "contract Three follows " + pick({"Link(0), Link(3)", "Link(0), Link(3)", "Link(3)"}) + ";\n";
  }

  string model, contracts, outer;

private:
  string pick(const Words &words) { return words[random() % words.size()]; }

  void addComponent(const string &header, Words steps) {
    if (random() % 3 == 0) {
      string extra = pick({"assert(v == 0);", "assert(v == 0);", "v = 1-v;", pick(steps)});
      steps[random() % steps.size()] += extra;
    }
    model += "\ncomponent " + header + " { 0..1 v = 0; while (true) { " + join(steps, " ") + " } }\n";
  }

  std::mt19937 random;
};

TEST(Contracts, WithProtocolsNeverContradictTheSearch) {
  std::map<Verdict, unsigned> tally;
  for (unsigned seed = 0; seed < test::systemsToTry(200); ++seed) {
    RandomLinks text(seed);
    string source = text.model + text.contracts + (seed % 2 == 0 ? text.outer : "");
    Loaded loaded(source);
    ASSERT_TRUE(loaded.isGood) << loaded.errors() << source;
    Verdict verdict = loaded.workspace.ask(loaded.question("contracts")).at(0).verdict;
    ++tally[verdict];
    ASSERT_TRUE(verdict == Verdict::Unknown || verdict == loaded.workspace.ask(loaded.question("direct")).at(0).verdict)
        << source;
  }
  std::cout << tally[Verdict::Holds] << " hold, " << tally[Verdict::Violated] << " violated\n";
  EXPECT_GE(tally[Verdict::Holds], test::casesToSee(30));
  EXPECT_GE(tally[Verdict::Violated], test::casesToSee(1));
}

TEST(Contracts, OfPartsChangeNoVerdictOfAComposition) {
  unsigned nested = 0, violated = 0;
  for (unsigned seed = 0; seed < test::systemsToTry(100); ++seed) {
    RandomLinks text(seed);
    Loaded with(text.model + text.outer + text.contracts), without(text.model + text.outer);
    auto outerIn = [](Workspace &workspace) {
      return workspace.ask(workspace.question(workspace.model().goals.front())).at(0);
    };
    Answer answer = outerIn(with.workspace);
    ASSERT_EQ(answer.verdict, outerIn(without.workspace).verdict) << text.model << text.outer << text.contracts;
    nested += answer.contracts() != nullptr;
    violated += answer.verdict == Verdict::Violated;
  }
  std::cout << nested << " nested, " << violated << " violated\n";
  EXPECT_GE(std::min(nested, violated), test::casesToSee(15));
}

/// The definition of the manual, for a process. The first `assumed` clauses are its assumptions.
bool keepsContract(const Lts &process, const std::vector<LtsRef> &clauses, ptrdiff_t assumed) {
  std::set<std::pair<StateId, std::vector<StateId>>> seen{{0, std::vector<StateId>(clauses.size())}};
  for (std::vector pending(seen.begin(), seen.end()); !pending.empty();) {
    auto [state, watching] = pending.back();
    pending.pop_back();
    std::vector<std::pair<LabelId, StateId>> moves;
    for (const Transition &t : process.successors(state))
      moves.emplace_back(process.alphabet().label(t.action), t.target);
    for (const LtsRef &clause : clauses)
      for (LabelId label : clause->alphabet().labels())
        if (!process.alphabet().contains(label))
          moves.emplace_back(label, state);
    for (auto [label, target] : moves) {
      std::vector<StateId> next = watching;
      for (auto [clause, s] : llvm::zip(clauses, next))
        if (Action action = clause->alphabet().find(label).value_or(TauAction))
          s = clause->successors(s, action).front().target;
      bool isExcused = std::count(next.begin(), next.begin() + assumed, ErrorState) > 0;
      if (std::count(next.begin() + assumed, next.end(), ErrorState) > 0 || (target == ErrorState && !isExcused))
        return false;
      if (!isExcused && seen.emplace(target, next).second)
        pending.emplace_back(target, next);
    }
  }
  return true;
}

TEST(Contracts, MeanWhatTheManualSays) {
  std::map<bool, unsigned> tally;
  for (unsigned seed = 0; seed < test::systemsToTry(500); ++seed) {
    RandomContracts text(seed, /*hasData=*/false);
    if (text.contracts.find("assert") != string::npos)
      continue;
    Loaded loaded(text.model + text.contracts);
    Lowering &lowering = loaded.workspace.lowering();
    for (const Goal &goal : loaded.workspace.model().goals) {
      std::vector<LtsRef> clauses;
      for (const auto &clause :
           llvm::concat<const ContractModel::Clause>(goal.contract->assumptions, goal.contract->guarantees))
        clauses.push_back(lowering.ltsNamed(clause.name.text).value_or(nullptr));
      bool isKept =
          keepsContract(**lowering.ltsNamed(goal.subject.text), clauses, std::ssize(goal.contract->assumptions));
      ++tally[isKept];
      ASSERT_EQ(loaded.workspace.ask(loaded.workspace.question(goal)).at(0).verdict,
                isKept ? Verdict::Holds : Verdict::Violated)
          << goal.subject.text.str() << " in\n"
          << text.model << text.contracts;
    }
  }
  EXPECT_GE(std::min(tally[false], tally[true]), test::casesToSee(100));
}

/// The goal is the process itself, so a draft proves it only if it allows exactly the same.
TEST(Contracts, AreDraftedWithFoldedStates) {
  unsigned folded = 0;
  for (unsigned seed = 0; seed < test::systemsToTry(200); ++seed) {
    std::mt19937 random(seed);
    auto pick = [&](const Words &words) { return string(words[random() % words.size()]); };
    string body = "X[2]";
    for (const char *local : {",\nX[v:1..3] = (", ",\nY[v:1..3] = ("}) {
      body += local + pick({"a[v]", "a[v-2].b", "[v].a", "a[v][0..1]", "a"});
      body += pick({" -> Y[v]", " -> X[v%3+1]", " -> e -> Y[v]", " -> Y[4-v]", " -> Y[1]"});
      body += pick({")", " | c[w:0..2] -> X[w+1])", " | {c, c[-1..1]} -> X[v])", " | d[v] -> STOP)"});
    }
    body += pick({".\n", " + {f[0..1], g}.\n"});
    Loaded loaded(llvm::join_items("", "M = ", body, "property P = ", body, "||S = (M)."));
    ASSERT_TRUE(loaded.isGood) << loaded.errors();
    Question question = loaded.question("direct");
    Answer answer = loaded.workspace.ask(question).at(0);
    std::optional<ContractDraft> draft =
        llvm::expectedToStdOptional(draftAndProveContracts(loaded.workspace, question, answer));
    ASSERT_TRUE(draft && draft->source.find("contract M") != string::npos) << body;
    folded += draft->source.find("[v:") != string::npos;
  }
  EXPECT_GE(folded, test::casesToSee(20));
}

TEST(Contracts, AreDraftedForWhatHolds) {
  unsigned wanted = 0, drafted = 0;
  for (unsigned seed = 0; seed < test::systemsToTry(300); ++seed) {
    RandomContracts text(seed, /*hasData=*/seed % 3 == 0);
    SCOPED_TRACE(text.model);
    Loaded loaded(text.model);
    Question question = loaded.question(Words{"nway", "asym-learn", "parts", "symmetric"}[seed % 4]);
    question.method.isEngineRequired = false;
    Answer answer = loaded.workspace.ask(question).at(0);
    if (answer.verdict != Verdict::Holds || text.model.find("<<") != string::npos)
      continue;
    ++wanted;
    std::optional<ContractDraft> draft =
        llvm::expectedToStdOptional(draftAndProveContracts(loaded.workspace, question, answer));
    if (!draft)
      continue;
    ++drafted;
    Loaded both(draft->source + text.model + "check S satisfies P using contracts;");
    ASSERT_TRUE(both.isGood) << both.errors() << draft->source;
    // A contract by itself says nothing about other users of a channel of which its definition has both ends.
    auto isClosedToOthers = [](const Answer &result) {
      return result.verdict == Verdict::Unknown && result.reason.find("has both ends") != string::npos;
    };
    for (const Answer &result : both.workspace.check())
      ASSERT_TRUE(result.kind == CheckKind::Contract ? result.meetsExpectation() || isClosedToOthers(result)
                                                     : result.verdict == Verdict::Holds)
          << draft->source;
    ASSERT_EQ(both.errors(), "");
  }
  std::cout << drafted << " of " << wanted << " drafted\n";
  EXPECT_GE(drafted, std::max<uint64_t>(test::casesToSee(50), wanted * 9 / 10));
}

} // namespace
