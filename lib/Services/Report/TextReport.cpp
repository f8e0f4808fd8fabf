//===- TextReport.cpp - Results as text -----------------------------------===//

#include "tenon/Services/Report/Report.h"

#include "tenon/Services/Report/ReportParts.h"

#include "RunText.h"

#include "tenon/Support/Advice.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/LabelSets.h"
#include "tenon/Support/WrappedLines.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

static std::string exactCountOf(uint64_t count, StringRef digits, StringRef noun) {
  return digits.empty() ? countWithNoun(count, noun) : (digits + " " + noun + "s").str();
}

std::string describeQuestion(const Answer &result) {
  std::string text = checkKindName(result.kind).str();
  switch (result.kind) {
  case CheckKind::Deadlock:
    return result.removedProperties.empty() ? "no deadlock"
                                            : "no deadlock without " + join(result.removedProperties, ", ");
  case CheckKind::Reachability:
    return "reaches " + result.property;
  case CheckKind::Ltl:
    return text + " " + result.property + (result.fairness.empty() ? "" : " fair " + result.fairness);
  case CheckKind::Stuck:
    return "no stuck thread";
  case CheckKind::Race:
    return "no race";
  case CheckKind::Equivalence:
    return (result.method + " equivalence to " + result.property);
  case CheckKind::Controller:
    return "controller for " + result.property;
  case CheckKind::Refinement:
    return "refines " + result.property;
  case CheckKind::Simulation:
    return (result.method.empty() ? "simulates " : "simulated by ") + result.property;
  case CheckKind::Repair:
    return text + " " + (result.repair() ? result.repair()->component + " for " : "") + result.property;
  case CheckKind::Safety:
    if (result.counterexample && !result.counterexample->network && !result.property.empty())
      return text + " " + result.counterexample->displayNameOf(result.property);
    [[fallthrough]];
  default:
    return result.property.empty() ? text : text + " " + result.property;
  }
}

/// The maximum number of assumptions that a verdict line lists individually.
static constexpr size_t MaxListedAssumptions = 3;

/// Returns a summary such as `20 assumptions of 2 to 3 states, 44 in all`.
static std::string summarizeAssumptions(ArrayRef<AssumptionReport> assumptions) {
  uint64_t least = ~uint64_t(0), most = 0, all = 0;
  for (const AssumptionReport &assumption : assumptions) {
    least = std::min(least, assumption.automaton.stateCount);
    most = std::max(most, assumption.automaton.stateCount);
    all += assumption.automaton.stateCount;
  }
  std::string range = least == most ? "" : std::to_string(least) + " to ";
  return countWithNoun(assumptions.size(), "assumption") + " of " + range + countWithNoun(most, "state") + ", " +
         std::to_string(all) + " in all";
}

/// Returns the text that follows a verdict, such as sizes, reason and method. With `isBrief`, omits the number of
/// transitions.
static std::string verdictDetails(const Answer &result, const ReportOptions &options, bool isBrief) {
  std::string certified = result.trustsTranslation ? "certified after translation" : "certified";
  if (result.repair() && !options.verbose && result.certified != false)
    return result.reason + (result.certified ? "; " + certified : "");
  std::vector<std::string> parts;
  if (result.expectation == Expectation::Violated && !result.vacuous)
    parts.push_back(result.meetsExpectation() ? "as expected" : "expected: violated");
  if (result.expectation == Expectation::Vacuous)
    parts.push_back(result.meetsExpectation() ? "as expected" : "expected: vacuous");
  // Omit the counts if the engine needed no search, for example because no component has ERROR.
  bool isCounted = (result.statistics.states != 0 || result.method.empty()) && !result.hasCountsOfOtherGoal;
  bool hasOnlyStates = isBrief || (result.kind == CheckKind::Contract && result.statistics.states > 1 &&
                                   result.statistics.transitions == 0);
  if (result.hasStatistics && result.verdict != Verdict::Unknown && !result.vacuous && isCounted)
    parts.push_back(exactCountOf(result.statistics.states, result.statistics.manyStates, "state") +
                    (hasOnlyStates ? ""
                                   : ", " + exactCountOf(result.statistics.transitions,
                                                         result.statistics.manyTransitions, "transition")));
  if (result.assumptions.size() > MaxListedAssumptions)
    parts.push_back(summarizeAssumptions(result.assumptions));
  else
    for (const AssumptionReport &assumption : result.assumptions)
      parts.push_back(countWithNoun(assumption.automaton.stateCount, "state") + " of assumption about " +
                      assumption.satisfyingPart);
  if (result.contracts() && result.verdict == Verdict::Holds)
    parts.push_back("by contracts, in " + countWithNoun(result.contracts()->premises.size(), "premise"));
  if (!result.reason.empty())
    parts.push_back(result.reason);
  for (const EngineProgress &attempt : result.engineProgress)
    parts.push_back(attempt.engine + ": " + attempt.progress);
  if (result.hasStatistics && result.verdict == Verdict::Unknown && result.engineProgress.empty())
    parts.push_back(countWithNoun(result.statistics.states, "state") + " searched to depth " +
                    std::to_string(result.statistics.depth));
  if (result.membershipQueries)
    parts.push_back(countWithNoun(*result.membershipQueries, "membership query", "membership queries") + ", " +
                    countWithNoun(result.equivalenceQueries.value_or(0), "equivalence query", "equivalence queries"));
  if (result.certified)
    parts.push_back(*result.certified ? certified : "NOT CERTIFIED: the independent check disagrees");
  // For a system with data, the engine that `auto` picks may vary between runs, so only --verbose names it.
  bool isScheduled = result.method == AutoMethod && result.hasStatistics && result.engine != DirectMethod;
  StringRef method = isScheduled ? result.engine : result.method;
  // Also name a method that decides a goal without reporting a state count, such as counting or random walks.
  bool isDecidedByMethod = result.verdict != Verdict::Unknown && result.networkEngine == method;
  if (!method.empty() && (isScheduled || result.engine.empty() || result.engine == method) &&
      result.engineProgress.empty() &&
      (result.iterations || isDecidedByMethod ||
       (result.hasStatistics && result.kind != CheckKind::Simulation && !result.contracts())))
    parts.push_back("by the " + method.str() + " method");
  if (options.verbose && !result.engine.empty())
    parts.push_back("answered by " + result.engine);
  if (options.verbose)
    parts.push_back(formatv("{0:F3} s", result.seconds).str());
  return join(parts, "; ");
}

/// Writes the speed and memory use of a search. If several results share one search, only the first carries these
/// statistics.
static void writeSearchStatistics(const Answer &result, raw_ostream &os) {
  const SearchStatistics &s = result.statistics;
  // Less than a byte per state means that decision diagrams were used. Skip those, since states per second are
  // meaningless there.
  if (!result.hasStatistics || result.seconds <= 0 || s.storageBytes == 0 || s.storageBytes < s.states)
    return;
  auto states = static_cast<double>(s.states);
  os << formatv("  {0:F2} M states/s, {1:F2} M transitions/s, depth {2}", states / 1e6 / result.seconds,
                static_cast<double>(s.transitions) / 1e6 / result.seconds, s.depth);
  os << formatv(", {0:F1} bytes a state", static_cast<double>(s.storageBytes) / states);
  if (s.tableLoad != 0)
    os << formatv(", table load {0:F2}", s.tableLoad);
  os << '\n';
}

/// Writes the inductive invariant of a proof, one line per location.
static void writeInvariant(const Answer &result, raw_ostream &os) {
  constexpr size_t MaxListedLocations = 50;
  ArrayRef<std::string> lines = result.invariant() ? ArrayRef(result.invariant()->lines) : ArrayRef<std::string>();
  for (const std::string &line : lines.take_front(MaxListedLocations))
    os << "  at " << line << '\n';
  if (lines.size() > MaxListedLocations)
    os << "  and at " << countWithNoun(lines.size() - MaxListedLocations, "more place") << '\n';
}

/// Writes the number of views in a proof by view abstraction (`--every N`), and the proof's explanation.
static void writeViewProofExplanation(const Answer &result, raw_ostream &os) {
  if (!result.sizeReport || result.sizeReport->threadsPerView == 0)
    return;
  os << "  the proof has " << countWithNoun(result.sizeReport->viewCount, "view") << " of "
     << countWithNoun(result.sizeReport->threadsPerView, "thread") << '\n';
  for (const std::string &sentence : result.sizeReport->justification)
    os << "  " << sentence << '\n';
}

/// Writes the names of the components that suffice to prove the goal, if the proof has identified them.
static void writeComponentsNeededByProof(const Answer &result, const ReportOptions &options, raw_ostream &os) {
  constexpr size_t MaxListedComponents = 6, MaxNameListLength = 90;
  if (result.verdict != Verdict::Holds || result.vacuous || result.componentsInProof.empty())
    return;
  std::string names = result.componentsInProof.front();
  ArrayRef<std::string> rest = ArrayRef(result.componentsInProof).drop_front();
  for (size_t listed = 1; !rest.empty(); ++listed, rest = rest.drop_front()) {
    if (!options.verbose && rest.size() > 1 && (listed >= MaxListedComponents || names.size() > MaxNameListLength))
      break;
    names += ", " + rest.front();
  }
  os << "  the proof needs only " << countWithNoun(result.componentsInProof.size(), "component") << ": " << names
     << (rest.empty() ? "" : " and " + std::to_string(rest.size()) + " more") << '\n';
}

/// Writes the statistics of an assume-guarantee rule, and the sizes of its assumptions if the verdict line only
/// summarized them.
static void writeAssumeGuaranteeStats(const Answer &result, raw_ostream &os) {
  if (result.assumptions.size() > MaxListedAssumptions)
    for (const AssumptionReport &assumption : result.assumptions)
      os << "  " << countWithNoun(assumption.automaton.stateCount, "state") << " about " << assumption.satisfyingPart
         << '\n';
  std::vector<std::string> parts;
  auto add = [&](const std::optional<uint64_t> &count, StringRef one, StringRef many) {
    if (count)
      parts.push_back(countWithNoun(*count, one, many));
  };
  add(result.iterations, "conjecture", "conjectures");
  add(result.membershipQueries, "membership query", "membership queries");
  add(result.satVariables, "variable", "variables");
  add(result.satClauses, "clause", "clauses");
  if (!parts.empty())
    os << "  " << join(parts, ", ") << '\n';
}

/// Returns a contract keyword such as `assumes`, followed by its clauses. Conditions are long, so they are only counted
/// unless --verbose is given.
static std::string keywordWithClauses(StringRef word, std::vector<std::string> names, ArrayRef<std::string> conditions,
                                      const ReportOptions &options) {
  if (options.verbose)
    append_range(names, conditions);
  else if (!conditions.empty())
    names.push_back(countWithNoun(conditions.size(), "condition"));
  return names.empty() ? "" : " " + word.str() + " " + join(names, ", ");
}

static std::string describePremise(const ContractReport::Premise &premise, const ReportOptions &options) {
  if (premise.copies.empty())
    return "the guarantees imply the assumptions and the goal";
  return premise.subject + keywordWithClauses("follows", premise.followedProtocols, {}, options) +
         keywordWithClauses("assumes", premise.assumptions, premise.assumedConditions, options) +
         keywordWithClauses("guarantees", premise.guarantees, premise.guaranteedConditions, options);
}

static void writeUnmetAssumption(const ContractReport::UnmetAssumption &unmetAssumption, raw_ostream &os) {
  auto writeState = [&](StringRef title, ArrayRef<std::string> values) {
    if (!values.empty())
      os << "    " << title << join(values, ", ") << '\n';
  };
  os << "  " << (unmetAssumption.assumingPart.empty() ? "the goal is " : unmetAssumption.assumingPart + " assumes ")
     << unmetAssumption.clause << '\n';
  if (unmetAssumption.actingPart.empty()) {
    os << "  that is false at the start\n";
    writeState("", unmetAssumption.valuesAfter.empty() ? unmetAssumption.valuesBefore : unmetAssumption.valuesAfter);
    return;
  }
  for (const std::string &guarantee : unmetAssumption.guarantees)
    os << "  " << unmetAssumption.actingPart << " guarantees " << guarantee << '\n';
  os << "  this step of " << unmetAssumption.actingPart
     << (unmetAssumption.guarantees.empty() ? "" : " keeps its guarantees, and") << " breaks the "
     << (unmetAssumption.assumingPart.empty() ? "goal" : "assumption") << ":\n";
  writeState("before: ", unmetAssumption.valuesBefore);
  writeState("after:  ", unmetAssumption.valuesAfter);
}

/// Writes the premises of a proof by contracts, or the step that violates one.
static void writeContracts(const Answer &result, const ReportOptions &options, raw_ostream &os) {
  constexpr size_t MaxListedPremises = 3; // The limit applies per contract.
  const ContractReport &report = *result.contracts();
  if (report.unmetAssumption)
    writeUnmetAssumption(*report.unmetAssumption, os);
  if (result.verdict != Verdict::Holds || result.vacuous)
    return;
  std::map<uint32_t, size_t> listed;
  size_t leftOut = 0;
  for (const ContractReport::Premise &premise : report.premises) {
    if (!premise.copies.empty() && ++listed[premise.goalIndex] > MaxListedPremises && !options.verbose) {
      ++leftOut;
      continue;
    }
    if (premise.copies.empty() && leftOut != 0)
      os << "  " << countWithNoun(leftOut, "premise") << " with other arguments"
         << optionAdvice(" (--verbose shows all)") << "\n";
    os << "  " << describePremise(premise, options) << ": "
       << exactCountOf(premise.statistics.states, premise.statistics.manyStates, "state");
    if (premise.copies.size() > 1)
      os << ", for " << premise.copies.size() << " copies";
    os << (premise.engine.empty() ? "" : ", by the " + premise.engine + " method") << '\n';
  }
}

static void writeInterface(const InterfaceReport &report, raw_ostream &os) {
  os << "  environments see " << formatLabelSet(report.alphabet);
  if (!report.internalActions.empty())
    os << "; internal: " << formatLabelSet(report.internalActions);
  os << '\n';
  auto writeWord = [&](StringRef title, const std::optional<std::vector<std::string>> &word) {
    if (word)
      os << "  " << title << ": " << (word->empty() ? "the empty word" : join(*word, " ")) << '\n';
  };
  writeWord("wrongly allowed", report.wronglyAllowedTrace);
  writeWord("wrongly forbidden", report.wronglyForbiddenTrace);
  StringRef place;
  for (const InterfaceReport::Predicate &predicate : report.predicates) {
    bool isFirst = &predicate == &report.predicates.front();
    if (isFirst || predicate.programLocation != place)
      os << (isFirst ? "  predicates: " : "; ")
         << (predicate.programLocation.empty() ? "" : "at " + predicate.programLocation + " ");
    else
      os << ", ";
    os << '[' << predicate.condition << ']';
    place = predicate.programLocation;
  }
  if (!report.predicates.empty())
    os << '\n';
  writeWord("allowed by the permissive one only", report.distinguishingTrace);
}

/// Writes a tree of actions, with each unbranched chain on one line and its branches below it.
static void writeActionTrees(ArrayRef<ActionTree> branches, const std::string &indent, bool isRoot, raw_ostream &os) {
  for (auto [number, branch] : enumerate(branches)) {
    bool isLast = number + 1 == branches.size(), isMarked = !isRoot || branches.size() > 1;
    os << indent << (isMarked ? isLast ? "└─ " : "├─ " : "");
    const ActionTree *end = &branch;
    os << end->action;
    while (end->children.size() == 1) {
      end = &end->children.front();
      os << " -> " << end->action;
    }
    os << '\n';
    writeActionTrees(end->children, indent + (isMarked ? isLast ? "   " : "│  " : ""), false, os);
  }
}

/// The prefix for each diff line of an alternative repair. It keeps `patch` from applying those diffs along with the
/// chosen repair.
static constexpr StringLiteral AlternativeDiffPrefix = "    | ";

/// Writes the alternative repairs with their diffs. Context lines are shown only for a repair of the kind Guess, which
/// the user must review.
static void writeAlternatives(ArrayRef<RepairReport::Alternative> alternatives, raw_ostream &os) {
  for (auto [number, alternative] : enumerate(alternatives)) {
    os << "  alternative " << number + 1 << (number == 0 ? " (taken): " : ": ") << join(alternative.changes, "; ")
       << '\n';
    // Do not repeat what was written above the list: the kind and justification of the chosen repair, and the advice
    // that applies to all guessed repairs.
    bool isGuess = alternative.kind == RepairKind::Guess;
    if (number != 0 && alternative.kind)
      os << "    " << repairKindName(*alternative.kind) << (alternative.justification.empty() ? "" : ": ")
         << join(ArrayRef(alternative.justification).take_front(isGuess ? 1 : SIZE_MAX), "; ") << '\n';
    for (const std::string &cost : alternative.sideEffects)
      os << "    but: " << cost << '\n';
    if (!alternative.differenceFromBest.empty())
      os << "    " << alternative.differenceFromBest << '\n';
    SmallVector<StringRef> lines;
    StringRef(alternative.diff).split(lines, '\n');
    for (size_t i = 0; i < lines.size(); ++i)
      if (i + 2 < lines.size() && lines[i].starts_with("--- ") && lines[i + 1].starts_with("+++ ") &&
          lines[i + 2].starts_with("@@"))
        ++i; // Skip the two lines of the file header.
      else if (lines[i].starts_with("-") || lines[i].starts_with("+") || (isGuess && !lines[i].trim().empty()))
        os << AlternativeDiffPrefix << lines[i] << '\n';
  }
}

/// Writes the output of `content` with its lines wrapped, except for the lines of a diff.
static void writeWrappedExceptDiffs(size_t width, raw_ostream &os, function_ref<void(raw_ostream &)> content) {
  std::string text;
  raw_string_ostream unwrapped(text);
  content(unwrapped);
  for (StringRef rest = text; !rest.empty(); rest = rest.split('\n').second)
    if (StringRef line = rest.split('\n').first; width == 0 || line.starts_with(AlternativeDiffPrefix))
      os << line << '\n';
    else
      writeWrapped(line, width, os);
}

/// Writes the system, the question and the verdict in columns of these widths, followed by the sizes and reasons.
static void writeVerdict(const Answer &result, size_t systemWidth, size_t questionWidth, const ReportOptions &options,
                         raw_ostream &os) {
  constexpr size_t MinDetailsWidth = 32, Indentation = 6;
  std::string start;
  raw_string_ostream(start) << left_justify(result.system, systemWidth) << "  "
                            << left_justify(describeQuestion(result), questionWidth) << "  "
                            << left_justify(result.verdictText(), 8) << "  ";
  std::string rest = verdictDetails(result, options, /*isBrief=*/false);
  const size_t used = columnsOf(start);
  auto fits = [&] { return options.width == 0 || used + columnsOf(rest) <= options.width; };
  if (!fits() && !options.verbose)
    rest = verdictDetails(result, options, /*isBrief=*/true);
  if (rest.empty() || (!fits() && used + MinDetailsWidth > options.width))
    writeWrapped(StringRef(start + rest).rtrim(), 0, Indentation, options.width, os);
  else
    writeWrapped(rest, used, used, options.width, os << start);
}

/// Writes everything about a result other than its verdict and its runs, such as notes, repairs and statistics.
static void writeResultDetails(const Answer &result, const ReportOptions &options, raw_ostream &os) {
  if (result.interface())
    writeInterface(*result.interface(), os);
  for (const std::string &note : result.notes)
    os << "  " << note << '\n';
  for (const std::string &sentence : result.repair() ? ArrayRef(result.repair()->diagnosis) : ArrayRef<std::string>())
    os << "  " << sentence << '\n';
  if (result.repair() && result.repair()->alternatives.size() > 1)
    writeAlternatives(result.repair()->alternatives, os);
  if (result.repair() && options.verbose)
    for (const std::string &detail : result.repair()->details)
      os << "  " << detail << '\n';
  writeComponentsNeededByProof(result, options, os);
  if (result.contracts())
    writeContracts(result, options, os);
  if (!options.verbose)
    return;
  for (const std::string &note : result.verboseNotes)
    os << "  " << note << '\n';
  writeSearchStatistics(result, os);
  writeAssumeGuaranteeStats(result, os);
  writeInvariant(result, os);
  writeViewProofExplanation(result, os);
}

static void writeTree(const Answer &result, raw_ostream &os) {
  if (result.control())
    os << "  how the environment wins (`!` marks what cannot be forbidden):\n";
  else
    os << (result.counterexampleTree->empty() ? "  tree: no action at all\n" : "  tree:\n");
  writeActionTrees(*result.counterexampleTree, "    ", true, os);
}

static void writeFile(const FileReport &report, const ReportOptions &options, raw_ostream &os) {
  size_t systemWidth = 0, questionWidth = 0;
  for (const Answer &result : report.answersForColumnWidths.empty() ? report.results : report.answersForColumnWidths) {
    systemWidth = std::max(systemWidth, result.system.size());
    questionWidth = std::max(questionWidth, describeQuestion(result).size());
  }
  systemWidth = std::min<size_t>(systemWidth, options.width == 0 ? 32 : options.width / 4);
  questionWidth = std::min<size_t>(questionWidth, options.width == 0 ? 40 : options.width / 3);
  RunWriter runs(options, os);
  for (const Answer &result : report.results) {
    if (options.quiet && result.meetsExpectation())
      continue;
    writeVerdict(result, systemWidth, questionWidth, options, os);
    writeWrappedExceptDiffs(options.width, os, [&](raw_ostream &lines) { writeResultDetails(result, options, lines); });
    if (result.contracts() && result.contracts()->run && (!result.counterexample || options.verbose))
      runs.writeOtherRun(*result.contracts()->run, "the run that breaks the premise");
    if (result.counterexample)
      runs.writeCounterexample(result);
    if (result.counterexampleTree)
      writeWrappedExceptDiffs(options.width, os, [&](raw_ostream &lines) { writeTree(result, lines); });
  }
}

std::string warningSuffix(const ReportOptions &options) {
  return options.warningCount == 0 ? "" : "; " + countWithNoun(options.warningCount, "warning");
}

static void writeTimeAndMemory(double seconds, raw_ostream &os) {
  os << formatv("{0:F3} s, {1:F1} MiB\n", seconds, Budget::peakResidentBytes() / 1048576.0);
}

static void writeAsSource(ArrayRef<FileReport> reports, const ReportOptions &options, double seconds, raw_ostream &os) {
  if (!options.quiet) {
    std::string report;
    raw_string_ostream reportStream(report);
    for (const FileReport &file : reports)
      writeFile(file, options, reportStream);
    if (options.warningCount != 0)
      reportStream << countWithNoun(options.warningCount, "warning") << '\n';
    if (options.verbose)
      writeTimeAndMemory(seconds, reportStream);
    for (StringRef line : split(StringRef(report).rtrim(), '\n'))
      os << "// " << line << '\n';
  }
  for (const FileReport &file : reports)
    for (const Answer &result : file.results) {
      if (result.control() && result.control()->automaton)
        os << (options.quiet ? "" : "\n") << result.control()->automaton->source;
      if (!result.interface())
        continue;
      const InterfaceReport &interface = *result.interface();
      auto writeSource = [&](StringRef remark, const std::optional<AutomatonReport> &automaton) {
        if (!automaton)
          return;
        os << (options.quiet ? "" : "\n") << remark << automaton->source;
      };
      writeSource("", interface.automaton);
      writeSource("// Safe: it allows nothing that leads to ERROR.\n", interface.bestSafe);
      writeSource("// Permissive: it forbids nothing but what leads to ERROR.\n", interface.bestPermissive);
    }
}

std::string summaryLine(ArrayRef<FileReport> reports, const ReportOptions &options) {
  size_t holds = 0, vacuous = 0, violated = 0, unknown = 0, unwanted = 0, blind = 0;
  for (const FileReport &report : reports) {
    for (const Answer &result : report.results) {
      (result.verdict == Verdict::Holds      ? (result.vacuous ? vacuous : holds)
       : result.verdict == Verdict::Violated ? violated
                                             : unknown)++;
      unwanted += !result.meetsExpectation();
      blind += result.vacuous && result.verdict != Verdict::Holds;
    }
  }
  std::vector<std::string> parts;
  if (holds)
    parts.push_back(countWithNoun(holds, "holds", "hold"));
  if (vacuous)
    parts.push_back((Twine(vacuous) + " vacuous").str());
  if (violated)
    parts.push_back((Twine(violated) + " violated").str());
  if (unknown)
    parts.push_back((Twine(unknown) + " unknown").str());
  std::string line;
  raw_string_ostream os(line);
  os << countWithNoun(holds + vacuous + violated + unknown, "goal") << ": " << join(parts, ", ");
  if (blind)
    os << "; " << blind << " checked nothing";
  if ((violated || vacuous) && !unwanted)
    os << ", all as wanted";
  return line + warningSuffix(options);
}

void writeText(ArrayRef<FileReport> reports, const ReportOptions &options, double seconds, raw_ostream &os) {
  if (options.writesFspSource)
    return writeAsSource(reports, options, seconds, os);
  for (const FileReport &report : reports) {
    if (reports.size() > 1 || options.showsFileNames)
      os << report.file << ":\n";
    writeFile(report, options, os);
    if (report.coverage)
      writeWrappedExceptDiffs(options.width, os, [&](raw_ostream &lines) { writeCoverage(*report.coverage, lines); });
  }
  if (options.quiet || !options.hasSummary)
    return;
  writeWrapped(summaryLine(reports, options), options.width, os);
  if (options.verbose)
    writeTimeAndMemory(seconds, os);
}

void writeStatisticsText(ArrayRef<DefinitionStatistics> rows, raw_ostream &os) {
  size_t width = 10, digits = 12;
  for (const DefinitionStatistics &row : rows) {
    width = std::max(width, row.name.size());
    digits = std::max({digits, row.states.size(), row.transitions.size()});
  }
  auto writeRow = [&](StringRef kind, StringRef states, StringRef transitions, StringRef alphabet, StringRef deadlocks,
                      StringRef errors) {
    os << left_justify(kind, 11) << right_justify(states, digits) << ' ' << right_justify(transitions, digits)
       << formatv(" {0,9} {1,10} {2,12}\n", alphabet, deadlocks, errors);
  };
  os << left_justify("definition", width + 2);
  writeRow("kind", "states", "transitions", "alphabet", "deadlocks", "into ERROR");
  for (const DefinitionStatistics &row : rows) {
    os << left_justify(row.name, width + 2);
    if (row.isComputed)
      writeRow(row.kind, row.states, row.transitions, std::to_string(row.alphabetSize), row.deadlockStates,
               row.errorTransitions);
    else
      os << formatv("{0,-10} {1}\n", row.kind, "unknown: " + row.failureReason);
  }
}

} // namespace tenon
