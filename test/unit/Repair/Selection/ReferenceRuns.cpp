//===- ReferenceRuns.cpp - The runs of an EditableModel, by the reference interpreter -===//

#include "ReferenceRuns.h"

#include "Lower/LoweredText.h"

#include "tenon/Check/Goals/SourceSteps.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Lower/ProgramLowering.h"

#include <deque>

using namespace llvm;

namespace tenon::test {

class ReferenceRuns::Explorer {
public:
  Explorer(LoweredText &text, StringRef source) : spawns(source.contains("spawn")), joins(source.contains("joinAll")) {
    const SystemModel &model = *text.model().findSystem("S");
    system = cantFail(createInterpreter(model, *text.lowering, {.recordsStatements = true}));
    for (const SystemLeaf &leaf : model.leaves)
      names.push_back(leaf.name);
    for (const ast::Definition *definition : text.frontend.files().back().definitions)
      ast::walk(definition, [&](ast::Node node) {
        if (const auto *statement = node.as<ast::StepStatement>())
          statements[{statement->range.Start.getPointer(), statement->range.End.getPointer()}] = &statement->step;
        if (node.is<ast::StepStatement, ast::ClaimStatement>() && !definition->given)
          dead.insert(node.as<ast::Statement>()->range.Start.getPointer());
        return true;
      });
  }

  std::optional<ReferenceRuns> run() {
    constexpr size_t MaxStates = 600;
    if (system->initialState() == reference::ErrorState)
      return std::nullopt;
    while (expansions.size() < system->size()) {
      expansions.push_back(system->expand(expansions.size()));
      if (expansions.size() > MaxStates)
        return std::nullopt;
    }
    ReferenceRuns runs;
    for (const reference::Expansion &expansion : expansions) {
      State &state = runs.states.emplace_back();
      for (unsigned leaf : expansion.endedOrIdleLeaves.set_bits())
        state.resting |= bitOf(leaf);
      for (const reference::Step &step : expansion.steps)
        runs.reachesError |= !state.steps.emplace_back(stepOf(step, expansion)).target;
      state.hasEnded = expansion.steps.empty() && !expansion.mayBeDeadlock;
      runs.deadlocks |= expansion.mayBeDeadlock;
    }
    for (const char *start : dead)
      runs.deadStatements.push_back(StringRef(start).take_until([](char c) { return c == ';'; }).str());
    runs.findGoodStates();
    return runs;
  }

private:
  unsigned bitOf(size_t leaf) const { return names[leaf] == "A" ? 1 : names[leaf] == "B" ? 2 : 0; }

  /// Each variable has a name of one letter.
  Event storeOf(StringRef name, const reference::Step &step, unsigned threads) {
    Event event{Event::Store, "", threads};
    system->forEachValue(step.target, [&](const reference::ScalarSlot &slot, const Rational &value) {
      if (*slot.declaration.getPointer() != name.front() || (slot.leaf && !is_contained(step.leaves, *slot.leaf)))
        return;
      event.variable = (slot.leaf ? names[*slot.leaf] + "." : "") + name.str();
      event.text = event.variable + (value == Rational() ? " = 0" : " = 1") +
                   (slot.leaf && bitOf(*slot.leaf) != 0 ? ""
                    : threads == 1                      ? " by A"
                                                        : " by B");
    });
    return event;
  }

  Step stepOf(const reference::Step &step, const reference::Expansion &from) {
    Step made{.events = {}, .isRestart = step.isCrash};
    for (uint32_t leaf : step.leaves)
      made.threads |= bitOf(leaf);
    if (step.target == reference::ErrorState)
      return made;
    made.target = step.target;
    for (SMRange range : step.isCrash ? ArrayRef<SMRange>() : ArrayRef(step.executedRanges))
      dead.erase(range.Start.getPointer());
    auto add = [&](Event::Kind kind, std::string text) {
      made.events.push_back({kind, std::move(text), made.threads});
    };
    if (!step.name.empty())
      add(step.name.back() == "put" || step.name.back() == "get" ? Event::Call : Event::Action,
          reference::textOf(step.label));
    for (uint32_t leaf : step.leaves)
      if (spawns && bitOf(leaf) == 2 &&
          (from.endedOrIdleLeaves[leaf] || (joins && expansions[step.target].endedOrIdleLeaves[leaf])))
        add(Event::Link, from.endedOrIdleLeaves[leaf] ? "B starts" : "B ends");
    std::set<const ast::SimpleStatement *> executedRanges;
    for (SMRange range : step.executedRanges)
      if (const ast::SimpleStatement *simple = statements.lookup({range.Start.getPointer(), range.End.getPointer()}))
        executedRanges.insert(simple);
    for (const ast::SimpleStatement *simple : step.isCrash ? decltype(executedRanges)() : executedRanges) {
      StringRef name = simple->target->parts.front().name;
      if (simple->kind == ast::SimpleStatement::Kind::Assign)
        made.events.push_back(storeOf(name, step, made.threads));
      else if (simple->kind == ast::SimpleStatement::Kind::Call && name != "put")
        add(Event::Link, name == "joinAll" ? "A joins" : "A spawns");
    }
    if (step.isCrash)
      made.events.push_back(storeOf("t", step, made.threads));
    std::ranges::stable_sort(made.events, {}, &Event::variable);
    return made;
  }

  bool spawns, joins;
  std::set<const char *> dead;
  std::unique_ptr<reference::System> system;
  std::vector<std::string> names;
  DenseMap<std::pair<const char *, const char *>, const ast::SimpleStatement *> statements;
  std::vector<reference::Expansion> expansions;
};

std::optional<ReferenceRuns> ReferenceRuns::of(const EditableModel &model) {
  LoweredText text(model.text());
  // Only lowering finds a step with two actions.
  bool compiles = text.ok() && lowerSystem(*text.model().findSystem("S"), *text.lowering) && text.ok();
  return compiles ? Explorer(text, model.text()).run() : std::nullopt;
}

/// A good run can end properly, or go on for ever while each thread moves or is unable to, again and again.
void ReferenceRuns::findGoodStates() {
  for (State &state : states) {
    state.reaches.resize(states.size());
    for (std::deque<const State *> pending{&state}; !pending.empty(); pending.pop_front())
      for (const Step &step : pending.front()->steps)
        if (step.target && !state.reaches[*step.target]) {
          state.reaches[*step.target] = true;
          pending.push_back(&states[*step.target]);
        }
  }
  for (size_t last = 0; last < states.size(); ++last) {
    auto isOnCycle = [&](size_t other) { return states[last].reaches[other] && states[other].reaches[last]; };
    unsigned served = 0;
    for (size_t other = 0; other < states.size(); ++other) {
      if (!isOnCycle(other))
        continue;
      unsigned unable = 3;
      for (const Step &step : states[other].steps) {
        unable &= ~step.threads;
        served |= step.target && isOnCycle(*step.target) ? step.threads : 0;
      }
      served |= unable;
    }
    for (auto [number, state] : enumerate(states))
      state.isGood |= (served == 3 || states[last].hasEnded) && (number == last || state.reaches[last]);
  }
}

ReferenceRuns::Positions ReferenceRuns::closed(Positions positions, const View &view) const {
  for (std::deque<Position> pending(positions.begin(), positions.end()); !pending.empty(); pending.pop_front()) {
    auto [number, events, running] = pending.front();
    if (!events.empty() || number == states.size())
      continue;
    const State &state = states[number];
    if (Event end{Event::End, "(end)"}; state.hasEnded && view.counts(end))
      positions.insert({states.size(), {end.text}, 0});
    bool goesOn =
        any_of(state.steps, [busy = running](const Step &step) { return (step.threads & busy) && !step.isRestart; });
    for (const Step &step : state.steps) {
      if (!step.target || (view.onlyGood && !states[*step.target].isGood) || (goesOn && !(step.threads & running)))
        continue;
      Word seen;
      for (const Event &event : make_filter_range(step.events, view.counts))
        seen.push_back(event.text);
      Position next{*step.target, seen, view.onlyUninterrupted ? step.threads & ~states[*step.target].resting : 0};
      if (positions.insert(next).second)
        pending.push_back(next);
    }
  }
  return positions;
}

ReferenceRuns::Positions ReferenceRuns::after(const Positions &positions, const std::string &event,
                                              const View &view) const {
  Positions next;
  for (auto [state, events, running] : positions)
    if (auto found = find(events, event); found != events.end() && (view.inAnyOrder || found == events.begin())) {
      events.erase(found);
      next.emplace(state, events, running);
    }
  return closed(next, view);
}

std::optional<ReferenceRuns::Word> ReferenceRuns::lostIn(const ReferenceRuns &other, const View &view,
                                                         bool amongGood) const {
  View all{.counts = view.counts, .onlyGood = amongGood, .inAnyOrder = true};
  std::set<std::pair<Positions, Positions>> seen;
  std::deque<std::tuple<Positions, Positions, Word>> pending{
      {closed({Position()}, view), other.closed({Position()}, all), {}}};
  for (; !pending.empty(); pending.pop_front()) {
    const auto &[own, theirs, run] = pending.front();
    if (theirs.empty())
      return run;
    if (!seen.emplace(own, theirs).second)
      continue;
    std::set<std::string> possible;
    for (const auto &[state, events, running] : own)
      if (!events.empty())
        possible.insert(events.front());
    for (const std::string &event : possible)
      pending.emplace_back(after(own, event, view), other.after(theirs, event, all),
                           reference::concatLabels(run, event));
  }
  return std::nullopt;
}

bool ReferenceRuns::does(const std::string &action) const {
  for (const State &state : states)
    for (const Step &step : state.steps)
      if (any_of(step.events, [&](const Event &event) { return event.text.ends_with(action); }))
        return true;
  return false;
}

} // namespace tenon::test
