//===- Verdicts.cpp - Turns checked premises into verdicts and reports ----===//

#include "Verdicts.h"

#include "Diagnosis.h"
#include "Overflows.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::rely {

static SearchStatistics statisticsOf(const Premise &premise) {
  unsigned bits = 0;
  for (const Cell *cell : premise.symbolic.all)
    bits += cell->bitCount;
  APInt states = APInt::getZero(bits + 64);
  for (const Exploration::Node &node : make_second_range(premise.exploration.situations()))
    states += node.reached.count(bits).zext(states.getBitWidth());
  SearchStatistics statistics;
  statistics.states = states.getLimitedValue(INT64_MAX);
  if (states.ugt(INT64_MAX))
    statistics.manyStates = llvm::toString(states, 10, /*Signed=*/false);
  return statistics;
}

static ContractReport::Premise entryOf(const Premise &premise) {
  const Subject &subject = premise.subject;
  ContractReport::Premise entry;
  entry.subject = subject.system.name;
  entry.verdict = *premise.verdict;
  entry.statistics = statisticsOf(premise);
  entry.arguments = subject.arguments;
  if (subject.contracts.empty())
    return entry;
  entry.goal = subject.contracts.front() - premise.context.model.goals.data();
  for (const Goal *goal : subject.contracts)
    for (const ContractModel::Condition &clause : goal->contract->conditions)
      if (clause.isNamed)
        (clause.isGuarantee ? entry.guarantees : entry.assumptions).emplace_back(clause.name.text);
      else
        (clause.isGuarantee ? entry.guaranteedConditions : entry.assumedConditions).emplace_back(clause.name.text);
  if (!premise.parts.empty())
    return entry;
  for (const ActionClause &clause : premise.lowered.actionClauses.front())
    if (!clause.isFromProtocol)
      (clause.isAssumption ? entry.assumptions : entry.guarantees).push_back(clause.automaton.name);
    else if (clause.isAssumption)
      entry.followed.push_back(clause.automaton.name);
  return entry;
}

/// Adds the decided premises to the report, each after its parts. Returns the last one, which is the failing one if any
/// fails.
static const Premise *addEntries(const Premise &premise, std::vector<std::string> copies, ContractReport &report) {
  for (const Part &part : premise.parts) {
    if (!part.premise->verdict && &part != premise.failedPart)
      continue;
    std::vector<std::string> names;
    append_range(names, map_range(part.copies, [&](uint32_t copy) { return premise.lowered.copies[copy].name; }));
    const Premise *last = addEntries(*part.premise, std::move(names), report);
    if (&part == premise.failedPart)
      return last;
  }
  report.premises.emplace_back(entryOf(premise)).copies = std::move(copies);
  return &premise;
}

static void addReliances(const Premise &premise, ContractReport &report) {
  // Use up to two instances of each definition as representatives, since listing all pairs of threads would add nothing.
  MapVector<StringRef, SmallVector<uint32_t, 2>> samples;
  for (auto [number, copy] : enumerate(premise.lowered.copies))
    if (samples[copy.definition].size() < 2)
      samples[copy.definition].push_back(number);
  for (ArrayRef<uint32_t> reliers : make_second_range(samples)) {
    const Premise &assumingPart = *premise.partOf(reliers.front()).premise;
    for (const Condition &assumption : assumingPart.conditions.assumptions)
      for (ArrayRef<uint32_t> movers : make_second_range(samples)) {
        const SymbolicSystem &mover = premise.partOf(movers.back()).premise->symbolic;
        auto isWritten = [&](VariableId id) {
          return assumingPart.lowered.roles[id] == VariableRole::Shared &&
                 any_of(assumingPart.symbolic.cellsOf(id),
                        [&](const Cell *cell) { return mover.written.contains(cell); });
        };
        if (movers.back() != reliers.front() && any_of(assumption.reads, isWritten))
          report.dependencies.push_back({premise.lowered.copies[reliers.front()].name, assumption.name,
                                         premise.lowered.copies[movers.back()].name});
      }
  }
}

/// Returns the words that refer to a clause in a message, such as "its guarantee Fits". A condition in brackets is too long to quote, and is shown below the message anyway.
static std::string clauseNamed(StringRef kind, const Diagnosis &found) {
  if (StringRef(found.name).starts_with("["))
    return ("one of its " + kind + "s").str();
  return ("its " + kind + " " + found.name).str();
}

/// Returns the first words of the message that the parts' guarantees do not suffice. They mention any variable or join that the premise cannot track, which may be the real cause.
static std::string shortcomingOf(const Premise &premise) {
  for (auto [leaf, id] : premise.plan->observedVariables())
    if (!premise.plan->canTrack(*premise.lowered.copyOfLeaf[leaf], id))
      return "the proof cannot follow " +
             premise.lowered.programs.variables[premise.lowered.firstVariables[leaf] + id].name +
             " from step to step, and without that the guarantees do not ";
  if (premise.lowered.hasConditionalJoin)
    return "the proof cannot follow a join on only some paths of a step, and without that the guarantees do not ";
  return "the guarantees are too weak: they do not ";
}

/// Returns the message that explains a failed premise. `who` names the checked system or thread.
static std::string reasonFor(const Diagnosis &found, const Premise &premise, const std::string &who) {
  const std::string weak = shortcomingOf(premise);
  bool isAlone = premise.parts.empty();
  switch (found.kind) {
  case Diagnosis::Kind::UntrackedVariable:
    return weak + "say enough about " + found.name;
  case Diagnosis::Kind::Error:
    return isAlone ? who + " reaches ERROR, although no assumption is broken"
                   : weak + "keep " + found.name + " from ERROR";
  case Diagnosis::Kind::Unlock:
    return (isAlone ? who : "a part without a contract") + " frees a mutex that it does not hold";
  case Diagnosis::Kind::Assumption:
    if (found.unmetAssumption && found.unmetAssumption->mover.empty())
      return found.assumingPart + " starts while " + clauseNamed("assumption", found) + " is false";
    if (found.unmetAssumption && premise.fault->back().edge.move)
      return found.unmetAssumption->mover + " may deny " + found.assumingPart + " " + clauseNamed("assumption", found);
    return weak + "give " + found.assumingPart + " " + clauseNamed("assumption", found);
  case Diagnosis::Kind::Guarantee:
    return isAlone ? who + " breaks " + clauseNamed("guarantee", found)
                   : weak + "give " + premise.subject.system.name + " " + clauseNamed("guarantee", found);
  case Diagnosis::Kind::Goal:
    return weak + "imply " + found.name;
  }
  llvm_unreachable("all kinds have a reason");
}

/// Makes the verdict unknown if an `int` may have left its encoded range, because the premise has omitted such steps.
static void reportIntOverflow(RuleEvidence &evidence, const Premise &premise) {
  Context &context = premise.context;
  std::string name = context.cells.hasInts && !context.mayTruncateInts ? overflowIn(premise) : "";
  if (!context.mayTruncateInts && name.empty())
    return;
  DynamicAPInt size = powerOfTwo(context.cells.intBits);
  evidence.verdict = evidence.contracts->premises.back().verdict = Verdict::Unknown;
  evidence.reason = (context.mayTruncateInts ? "the other threads may make an int" : "the clauses let '" + name + "'") +
                    " leave " + DataType::range(-size, size - 1).name() + ", and the proof follows an int no further";
  if (context.mayTruncateInts)
    evidence.notes.emplace_back("give the variable a range, or limit it by an assumption");
  // Request a costly retry with more bits, unless one step of the environment can take an `int` from well inside the range to beyond it, which more bits would not prevent.
  if (!context.mayTruncateInts || !mayJumpBeyondCells(premise))
    context.wantedBits = std::max(context.wantedBits, Context::WideIntBits);
}

std::optional<RuleEvidence> evidenceOf(const Premise &premise) {
  RuleEvidence evidence;
  evidence.rule = ContractsMethod;
  ContractReport &report = evidence.contracts.emplace();
  const Premise &last = *addEntries(premise, {}, report);
  addReliances(premise, report);
  if (!last.fault) {
    evidence.verdict = *last.verdict;
    reportIntOverflow(evidence, premise);
    return evidence;
  }
  ContractReport::Premise &entry = report.premises.back();
  Diagnosis found = diagnose(last);
  evidence.reason =
      reasonFor(found, last, entry.copies.size() != 1 ? entry.subject : "the part " + entry.copies.front());
  if (!found.run)
    return std::nullopt;
  if (any_of(premise.context.model.systems, std::mem_fn(&SystemModel::hasBound)))
    evidence.notes.emplace_back("contracts have to hold without `bound`");
  if (found.kind == Diagnosis::Kind::Guarantee)
    entry.goal = found.contract - premise.context.model.goals.data();
  if (premise.parts.empty() && !premise.subject.contracts.empty()) {
    evidence.verdict = Verdict::Violated;
    evidence.counterexample = std::move(found.run);
  } else {
    report.unmetAssumption = std::move(found.unmetAssumption);
    report.run = std::move(found.run);
  }
  return evidence;
}

std::string whyVacuous(const Premise &premise) {
  bool starts = false, couldMove = false;
  for (const Exploration::Node &node : make_second_range(premise.exploration.situations())) {
    starts |= !node.reached.isFalse();
    for (const Edge &edge : node.edges) {
      if (edge.kind != Edge::Kind::Environment && node.reached.intersects(edge.relation))
        return "";
      couldMove |= edge.move != nullptr;
    }
  }
  if (!starts)
    return "the assumptions are false at the start";
  return couldMove ? "the assumptions let " + premise.subject.system.name + " take no step" : "";
}

} // namespace tenon::rely
