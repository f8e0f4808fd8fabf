//===- MethodBench.cpp - The default beside each single method ------------===//

#include "Bench.h"
#include "Methods.h"
#include "SourceFolder.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Front/Sema/Frontend.h"

#include <cstdio>
#include <filesystem>
#include <set>

using namespace tenon;
using namespace tenon::bench;

namespace {

constexpr unsigned LimitSeconds = 10, LimitGiB = 4;

/// The winner is a position in methodsOfNetworks().
enum Figure { Winner, IsDecided, IsAsWanted };

std::vector<std::string> methodsOfNetworks() {
  std::vector<std::string> names;
  std::shared_ptr<const EngineTable> table = standardEngines();
  for (const Engine &engine : table->engines())
    if (engine.input == Engine::Input::Network)
      names.push_back(engine.name.str());
  return names;
}

/// A whole run with one job, from the source to the verdict on the model's goal.
Measurement checkModel(const std::string &path, const std::string &method) {
  Frontend frontend;
  const Model *model = frontend.parse(path) ? frontend.analyze({}) : nullptr;
  if (!model)
    _Exit(1);
  Budget budget;
  Lowering lowering(*model, frontend.diagnosticEngine(), budget, {});
  CheckOptions options = test::optionsFor(method);
  std::vector<Answer> results = Checker(lowering, options).run();
  const Answer &result = results.at(0);
  std::vector<std::string> methods = methodsOfNetworks();
  Measurement m;
  m.states = result.statistics.states;
  m.figures[Winner] = result.answeredBy ? llvm::find(methods, result.answeredBy->name) - methods.begin() : 0;
  m.figures[IsDecided] = result.verdict != Verdict::Unknown;
  m.figures[IsAsWanted] = result.asWanted();
  return m;
}

/// Returns the measurement, after it has printed its cell.
Measurement printCell(const std::string &path, const std::string &method, llvm::ArrayRef<std::string> methods) {
  Measurement m = measure([&] { return checkModel(path, method); }, LimitSeconds, LimitGiB);
  int width = std::max(7, static_cast<int>(method.size()));
  if (m.completed && m.figures[IsDecided] && !m.figures[IsAsWanted])
    fail(method + " has the wrong verdict on " + path);
  if (m.completed && method != "auto" && methods[m.figures[Winner]] != method)
    std::printf(" %*s", width, "");
  else if (!m.completed || !m.figures[IsDecided])
    std::printf(" %*s", width, "-");
  else
    std::printf(" %*.2f", width, m.cpuSeconds);
  std::fflush(stdout);
  return m;
}

void printMethods() {
  std::printf(
      "The default and each single method on the models of test/bench/Inputs/large, in CPU seconds with one job.\n"
      "-: undecided after %u s. Blank: the method does not apply.\n\n%-11s %7s %-13s",
      LimitSeconds, "family", "default", "by");
  std::vector<std::string> methods = methodsOfNetworks();
  for (const std::string &method : methods)
    std::printf(" %7s", method.c_str());
  std::printf("\n");
  std::filesystem::directory_iterator folder(tenon::test::sourceFolder() + "/test/bench/Inputs/large");
  for (const std::filesystem::path &path : std::set<std::filesystem::path>(begin(folder), end(folder))) {
    std::printf("%-11s", path.stem().c_str());
    Measurement m = printCell(path, "auto", methods);
    std::printf(" %-13s", m.completed ? methods[m.figures[Winner]].c_str() : "");
    for (const std::string &method : methods)
      printCell(path, method, methods);
    std::printf("\n");
  }
  std::printf("\n");
}

const BenchTable MethodTable("engines", printMethods);

} // namespace
