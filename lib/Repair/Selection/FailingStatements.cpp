//===- FailingStatements.cpp - What all failing runs have in common -------===//

#include "FailingStatements.h"

#include "ModelGraph.h"

#include "tenon/Repair/Edits/GivenEdits.h"

#include "llvm/ADT/SmallBitVector.h"
#include "llvm/ADT/StringExtras.h"

#include <deque>

using namespace llvm;

namespace tenon {

namespace {

/// Numbers the statements of a file that have an action or use shared data, in source order.
class VisibleStatements {
public:
  VisibleStatements(const ProgramSystem &programs, StringRef file) : programs(programs) {
    for (const Program &program : programs.components)
      for (const ProgramTransition &step : program.transitions)
        if (StringRef text = spellingOf(step.range);
            text.begin() >= file.begin() && text.end() <= file.end() && !step.text.empty() && isVisible(step))
          indexOfStatement.try_emplace({text.begin(), step.text});
    for (auto [position, entry] : enumerate(indexOfStatement))
      entry.second = position;
  }

  void markExecuted(SmallBitVector &passed, ArrayRef<std::pair<uint32_t, uint32_t>> movers) const {
    for (auto mover : movers)
      if (const ProgramTransition &step = transitionAt(programs, mover);
          indexOfStatement.contains({step.range.Start.getPointer(), step.text}))
        passed.set(indexOfStatement.at({step.range.Start.getPointer(), step.text}));
  }

  /// The number of each statement, by its position and text.
  std::map<std::pair<const char *, StringRef>, size_t> indexOfStatement;

private:
  bool isVisible(const ProgramTransition &step) const {
    auto isData = [&](VariableId id) { return programs.variables[id].isShared && !programs.variables[id].isScratch; };
    return step.action.label != LabelTable::Tau || any_of(step.action.variablesRead(), isData) ||
           any_of(step.action.variablesWritten(), isData);
  }

  const ProgramSystem &programs;
};

} // namespace

/// Intersects `common` with `passed`, where an unset `common` is the full set. Returns true if it changed.
static bool meetWith(std::optional<SmallBitVector> &common, const SmallBitVector &passed) {
  SmallBitVector both = common ? *common & passed : passed;
  return std::exchange(common, both) != both;
}

std::optional<std::string> describeFailingStatements(FaultyModel &faulty) {
  constexpr size_t MaxListedStatements = 10;
  const RepairQuestion &asked = faulty.question;
  std::unique_ptr<StateSpace> space =
      faulty.isRefutableByRun(asked)
          ? faulty.regressionChecker.spaceFor(asked.system, asked.property, faulty.original.lowering())
          : nullptr;
  std::optional<StateId> count =
      space && space->programs() ? exploreAllStates(*space, FullExplorationWork) : std::nullopt;
  if (!count)
    return std::nullopt;
  StringRef text = faulty.original.text();
  VisibleStatements statements(*space->programs(), text);
  std::vector<std::optional<SmallBitVector>> before(*count);
  before[0].emplace(statements.indexOfStatement.size());
  std::optional<SmallBitVector> ofFailures, ofEnds;
  for (std::deque<StateId> pending{0}; !pending.empty(); pending.pop_front()) {
    StateId state = pending.front();
    if (space->edges(state).empty())
      meetWith(asked.kind == Goal::Kind::DeadlockFree && space->isDeadlock(state) ? ofFailures : ofEnds,
               *before[state]);
    for (const SpaceEdge &edge : space->edges(state)) {
      SmallBitVector passed = *before[state];
      statements.markExecuted(passed, space->transitionsOf(edge.stepId));
      if (edge.target == ErrorState && faulty.failsByErrorStep(asked))
        meetWith(ofFailures, passed);
      else if (edge.target != ErrorState && meetWith(before[edge.target], passed))
        pending.push_back(edge.target);
    }
  }
  if (!ofFailures || ofFailures->none())
    return std::nullopt;
  bool isTelling = ofEnds && ofFailures->test(*ofEnds);
  if (isTelling)
    ofFailures->reset(*ofEnds);
  std::vector<std::string> named;
  for (const auto &[statement, number] : statements.indexOfStatement)
    if (std::string line = faulty.settings.nameOfLine(std::count(text.begin(), statement.first, '\n') + 1, text);
        ofFailures->test(number) && !line.empty())
      named.push_back(quotedCode(statement.second) + " (" + line + ")");
  if (size_t all = named.size(); all > MaxListedStatements + 1) {
    named.resize(MaxListedStatements);
    named.push_back("and " + std::to_string(all - MaxListedStatements) + " more");
  }
  return join_items("", "all failing runs pass these statements",
                    isTelling ? ", which a run that ends well need not" : "", ": ", join(named, ", "));
}

} // namespace tenon
