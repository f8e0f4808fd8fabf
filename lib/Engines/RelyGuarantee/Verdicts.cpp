//===- Verdicts.cpp - Turns checked premises into verdicts and reports ----===//

#include "Verdicts.h"

#include "Diagnosis.h"
#include "Overflows.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::rely {

static SearchStatistics statisticsOf(const Premise &premise) {
  unsigned bits = 0;
  for (const BddScalar *scalar : premise.symbolicSystem.allScalars)
    bits += scalar->bitCount;
  APInt states = APInt::getZero(bits + 64);
  for (const Exploration::Node &node : make_second_range(premise.exploration.controlStates()))
    states += node.reachedStates.countSatisfying(bits).zext(states.getBitWidth());
  SearchStatistics statistics;
  statistics.states = states.getLimitedValue(INT64_MAX);
  if (states.ugt(INT64_MAX))
    statistics.manyStates = llvm::toString(states, 10, /*Signed=*/false);
  return statistics;
}

static ContractReport::Premise reportEntryOf(const Premise &premise) {
  const Subject &subject = premise.subject;
  ContractReport::Premise entry;
  entry.subject = subject.system.name;
  entry.verdict = *premise.verdict;
  entry.statistics = statisticsOf(premise);
  entry.arguments = subject.arguments;
  if (subject.contracts.empty())
    return entry;
  entry.goalIndex = subject.contracts.front() - premise.context.model.goals.data();
  for (const Goal *goal : subject.contracts)
    for (const ContractModel::Condition &clause : goal->contract->conditions)
      if (clause.isNamed)
        (clause.isGuarantee ? entry.guarantees : entry.assumptions).emplace_back(clause.name.text);
      else
        (clause.isGuarantee ? entry.guaranteedConditions : entry.assumedConditions).emplace_back(clause.name.text);
  if (!premise.parts.empty())
    return entry;
  for (const ActionClause &clause : premise.loweredSubject.actionClauses.front())
    if (!clause.isFromProtocol)
      (clause.isAssumption ? entry.assumptions : entry.guarantees).push_back(clause.automaton.name);
    else if (clause.isAssumption)
      entry.followedProtocols.push_back(clause.automaton.name);
  return entry;
}

/// Adds the decided premises to the report, each after its parts. Returns the last one, which is the failing one if any
/// fails.
static const Premise *addPremisesToReport(const Premise &premise, std::vector<std::string> copies,
                                          ContractReport &report) {
  for (const PremisePart &part : premise.parts) {
    if (!part.premise->verdict && &part != premise.failedPart)
      continue;
    std::vector<std::string> names;
    append_range(names,
                 map_range(part.copyIndices, [&](uint32_t copy) { return premise.loweredSubject.copies[copy].name; }));
    const Premise *last = addPremisesToReport(*part.premise, std::move(names), report);
    if (&part == premise.failedPart)
      return last;
  }
  report.premises.emplace_back(reportEntryOf(premise)).copies = std::move(copies);
  return &premise;
}

static void addAssumptionDependencies(const Premise &premise, ContractReport &report) {
  // Use up to two instances of each definition as representatives, since listing all pairs of threads would add
  // nothing.
  MapVector<StringRef, SmallVector<uint32_t, 2>> samples;
  for (auto [number, copy] : enumerate(premise.loweredSubject.copies))
    if (samples[copy.definition].size() < 2)
      samples[copy.definition].push_back(number);
  for (ArrayRef<uint32_t> reliers : make_second_range(samples)) {
    const Premise &assumingPart = *premise.partOf(reliers.front()).premise;
    for (const Condition &assumption : assumingPart.conditions.assumptions)
      for (ArrayRef<uint32_t> movers : make_second_range(samples)) {
        const SymbolicSystem &mover = premise.partOf(movers.back()).premise->symbolicSystem;
        auto isWritten = [&](VariableId id) {
          return assumingPart.loweredSubject.variableRoles[id] == VariableRole::Shared &&
                 any_of(assumingPart.symbolicSystem.scalarsOf(id),
                        [&](const BddScalar *scalar) { return mover.writtenScalars.contains(scalar); });
        };
        if (movers.back() != reliers.front() && any_of(assumption.readVariables, isWritten))
          report.dependencies.push_back({premise.loweredSubject.copies[reliers.front()].name, assumption.name,
                                         premise.loweredSubject.copies[movers.back()].name});
      }
  }
}

/// Returns the words that refer to a clause in a message, such as "its guarantee Fits". A condition in brackets is too
/// long to quote, and is shown below the message anyway.
static std::string describeClause(StringRef kind, const Diagnosis &found) {
  if (StringRef(found.name).starts_with("["))
    return ("one of its " + kind + "s").str();
  return ("its " + kind + " " + found.name).str();
}

/// Returns the first words of the message that the parts' guarantees do not suffice. They mention any variable or join
/// that the premise cannot track, which may be the real cause.
static std::string weakGuaranteesMessagePrefix(const Premise &premise) {
  for (auto [leaf, id] : premise.plan->observedVariables())
    if (!premise.plan->canTrackVariable(*premise.loweredSubject.copyOfLeaf[leaf], id))
      return "the proof cannot follow " +
             premise.loweredSubject.programs.variables[premise.loweredSubject.firstVariableOfLeaf[leaf] + id].name +
             " from step to step, and without that the guarantees do not ";
  if (premise.loweredSubject.hasConditionalJoin)
    return "the proof cannot follow a join on only some paths of a step, and without that the guarantees do not ";
  return "the guarantees are too weak: they do not ";
}

/// Returns the message that explains a failed premise. `who` names the checked system or thread.
static std::string failureMessageFor(const Diagnosis &found, const Premise &premise, const std::string &who) {
  const std::string weak = weakGuaranteesMessagePrefix(premise);
  bool isAlone = premise.parts.empty();
  switch (found.kind) {
  case Diagnosis::Kind::UntrackedVariable:
    return weak + "say enough about " + found.name;
  case Diagnosis::Kind::Error:
    return isAlone ? who + " reaches ERROR, although no assumption is broken"
                   : weak + "keep " + found.name + " from ERROR";
  case Diagnosis::Kind::UnlockOfUnheldMutex:
    return (isAlone ? who : "a part without a contract") + " frees a mutex that it does not hold";
  case Diagnosis::Kind::Assumption:
    if (found.unmetAssumption && found.unmetAssumption->actingPart.empty())
      return found.assumingPart + " starts while " + describeClause("assumption", found) + " is false";
    if (found.unmetAssumption && premise.counterexample->back().edge.programStep)
      return found.unmetAssumption->actingPart + " may deny " + found.assumingPart + " " +
             describeClause("assumption", found);
    return weak + "give " + found.assumingPart + " " + describeClause("assumption", found);
  case Diagnosis::Kind::Guarantee:
    return isAlone ? who + " breaks " + describeClause("guarantee", found)
                   : weak + "give " + premise.subject.system.name + " " + describeClause("guarantee", found);
  case Diagnosis::Kind::Goal:
    return weak + "imply " + found.name;
  }
  llvm_unreachable("all kinds have a reason");
}

/// Makes the verdict unknown if an `int` may have left its encoded range, because the premise has omitted such steps.
static void reportIntOverflow(AssumeGuaranteeEvidence &evidence, const Premise &premise) {
  Context &context = premise.context;
  std::string name =
      context.encoding.hasUnboundedInts && !context.mayTruncateInts ? nameOfOverflowingValue(premise) : "";
  if (!context.mayTruncateInts && name.empty())
    return;
  DynamicAPInt size = powerOfTwo(context.encoding.intBits);
  evidence.verdict = evidence.contracts->premises.back().verdict = Verdict::Unknown;
  evidence.reason = (context.mayTruncateInts ? "the other threads may make an int" : "the clauses let '" + name + "'") +
                    " leave " + DataType::range(-size, size - 1).name() + ", and the proof follows an int no further";
  if (context.mayTruncateInts)
    evidence.notes.emplace_back("give the variable a range, or limit it by an assumption");
  // Request a costly retry with more bits, unless one step of the environment can take an `int` from well inside the
  // range to beyond it, which more bits would not prevent.
  if (!context.mayTruncateInts || !mayJumpOutOfIntRange(premise))
    context.requiredIntBits = std::max(context.requiredIntBits, Context::WideIntBits);
}

std::optional<AssumeGuaranteeEvidence> evidenceOf(const Premise &premise) {
  AssumeGuaranteeEvidence evidence;
  evidence.rule = ContractsMethod;
  ContractReport &report = evidence.contracts.emplace();
  const Premise &last = *addPremisesToReport(premise, {}, report);
  addAssumptionDependencies(premise, report);
  if (!last.counterexample) {
    evidence.verdict = *last.verdict;
    reportIntOverflow(evidence, premise);
    return evidence;
  }
  ContractReport::Premise &entry = report.premises.back();
  Diagnosis found = diagnose(last);
  evidence.reason =
      failureMessageFor(found, last, entry.copies.size() != 1 ? entry.subject : "the part " + entry.copies.front());
  if (!found.run)
    return std::nullopt;
  if (any_of(premise.context.model.systems, std::mem_fn(&SystemModel::hasBoundRestriction)))
    evidence.notes.emplace_back("contracts have to hold without `bound`");
  if (found.kind == Diagnosis::Kind::Guarantee)
    entry.goalIndex = found.contract - premise.context.model.goals.data();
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
  for (const Exploration::Node &node : make_second_range(premise.exploration.controlStates())) {
    starts |= !node.reachedStates.isFalse();
    for (const Edge &edge : node.edges) {
      if (edge.kind != Edge::Kind::Environment && node.reachedStates.intersects(edge.relation))
        return "";
      couldMove |= edge.programStep != nullptr;
    }
  }
  if (!starts)
    return "the assumptions are false at the start";
  return couldMove ? "the assumptions let " + premise.subject.system.name + " take no step" : "";
}

} // namespace tenon::rely
