//===- LivenessBench.cpp - Progress and formulas, direct and compositional ===//

#include "Bench.h"
#include "Families.h"
#include "Methods.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Front/Sema/Frontend.h"

#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace tenon::bench {

static constexpr unsigned DirectSeconds = 10;

/// From the text to the verdict of its only goal. The figures are the verdict, and whether the method applied.
static Measurement measureGoal(const std::string &text, StringRef method) {
  return measure(
      [&] {
        Frontend frontend;
        const Model *model = frontend.parseText(text, "benchmark") ? frontend.analyze({}) : nullptr;
        if (!model)
          std::abort();
        Budget budget;
        Lowering lowering(*model, frontend.diagnosticEngine(), budget, {});

        Answer result = Checker(lowering, test::optionsFor(method)).run().at(0);
        return Measurement{.states = result.statistics.states,
                           .figures = {static_cast<uint64_t>(result.verdict), result.method == method}};
      },
      DirectSeconds);
}

static void printGoal(StringRef name, StringRef question, const std::string &text) {
  Measurement direct = measureGoal(text, "direct"), composed = measureGoal(text, "compositional");
  if (!composed.completed || (direct.completed && direct.figures[0] != composed.figures[0]))
    return fail(name.str() + ": the methods do not agree");
  StringRef over = direct.completed ? "" : "> ";
  double seconds = direct.completed ? direct.cpuSeconds : DirectSeconds;
  outs() << formatv("| {0} | {1} | {2} | {3} | {4}{5:f3} | {6} | {7:f3} | {4}{8:f2} |\n", name, question,
                    verdictName(static_cast<Verdict>(composed.figures[0])),
                    direct.completed ? std::to_string(direct.states) : "", over, seconds,
                    composed.figures[1] ? std::to_string(composed.states) : "does not apply", composed.cpuSeconds,
                    seconds / composed.cpuSeconds);
  outs().flush();
}

static void printLiveness() {
  outs() << "| system | question | verdict | direct: states | s | compositional: states | s | ratio "
            "|\n|---|---|---|---|---|---|---|---|\n";
  auto ask = [](StringRef name, const std::string &source, const std::string &goal) {
    bool isProgress = goal.starts_with('{');
    printGoal(name, isProgress ? "progress" : "formula",
              source + (isProgress ? "progress" : "assert") + " GOAL = " + goal + "\ncheck SYSTEM satisfies GOAL;");
  };
  std::string reversed = R"(
GUEST(I=0) = (sit -> if (I == 0) then (left.get -> right.get -> EAT) else (right.get -> left.get -> EAT)),
  EAT = (eat -> left.put -> right.put -> GUEST).
FORK = (get -> put -> FORK).
||SYSTEM = forall [i:0..9] (g[i]:GUEST(i) || {g[i].left, g[(i+1)%10].right}::FORK).
)";
  printGoal("reversed ring 10", "deadlock", reversed + "check deadlockfree SYSTEM;");
  ask("reversed ring 10", reversed, "{g[1].eat}");
  ask("reversed ring 10", reversed, "[](g[1].left.get -> <>g[1].left.put)");

  StringMap<std::string> goals{
      {"dining", "{guest[0].eat}"}, {"buffers", "[](cell[1].in[0] -> <>cell[N].out[0])"}, {"readers", "{w[1].change}"},
      {"ring", "[]<>s[0].take[1]"}, {"token", "[](c[0].want -> <>c[0].enter)"},           {"sorter", "{bin[3].empty}"}};
  for (const Family &family : families())
    if (goals.contains(family.name))
      ask(family.name + " " + std::to_string(family.small),
          family.source.substr(family.source.find('\n', 1)).insert(0, "const N = " + std::to_string(family.small)),
          goals[family.name]);

  for (auto [file, question, goal] : std::initializer_list<std::array<StringRef, 3>>{
           {"chapter11_lts__AbstractPrimes", "progress", "APRIMES satisfies END"},
           {"chapter11_lts__BoxMover", "progress", "ANNOUNCER_LISTENER satisfies ANNOUNCE"},
           {"chapter14_lts__DatabaseRing", "formula", "DATABASE_RING satisfies LIVE"},
           {"chapter14_lts__SingleLaneBridge_fluent", "formula", "SingleLaneBridge satisfies ONEWAY"}})
    if (auto text = MemoryBuffer::getFile(corpusFolder() + "/ltsa/" + file + ".lts"))
      printGoal(file.rsplit("__").second, question, ((*text)->getBuffer() + "\ncheck " + goal + ";").str());
    else
      outs() << file << " is skipped: set TENON_CORPUS\n";
}

static const BenchTable LivenessTable("liveness", printLiveness);

} // namespace tenon::bench
