//===- TextReport.cpp - Results for people --------------------------------===//

#include "tenon/Services/Report/Report.h"

#include "tenon/Services/Report/ReportParts.h"

#include "WrappedLines.h"

#include "tenon/Support/Advice.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

static std::string exactCountOf(uint64_t count, StringRef digits, StringRef noun) {
  return digits.empty() ? countOf(count, noun) : (digits + " " + noun + "s").str();
}

std::string describeQuestion(const Answer &result) {
  std::string text = checkKindName(result.kind).str();
  switch (result.kind) {
  case CheckKind::Deadlock:
    return result.without.empty() ? "no deadlock" : "no deadlock without " + join(result.without, ", ");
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
      return text + " " + result.counterexample->shown(result.property);
    [[fallthrough]];
  default:
    return result.property.empty() ? text : text + " " + result.property;
  }
}

/// Up to so many assumptions are listed one by one.
static constexpr size_t ListedAssumptions = 3;

/// `20 assumptions of 2 to 3 states, 44 in all`.
static std::string summary(ArrayRef<AssumptionReport> assumptions) {
  uint64_t least = ~uint64_t(0), most = 0, all = 0;
  for (const AssumptionReport &assumption : assumptions) {
    least = std::min(least, assumption.automaton.states);
    most = std::max(most, assumption.automaton.states);
    all += assumption.automaton.states;
  }
  std::string range = least == most ? "" : std::to_string(least) + " to ";
  return countOf(assumptions.size(), "assumption") + " of " + range + countOf(most, "state") + ", " +
         std::to_string(all) + " in all";
}

static std::string remark(const Answer &result, const ReportOptions &options) {
  std::string certified = result.isAfterTranslation ? "certified after translation" : "certified";
  if (result.repair() && !options.verbose && result.certified != false)
    return result.reason + (result.certified ? "; " + certified : "");
  std::vector<std::string> parts;
  if (result.expectation == Expectation::Violated && !result.vacuous)
    parts.push_back(result.asWanted() ? "as expected" : "expected: violated");
  if (result.expectation == Expectation::Vacuous)
    parts.push_back(result.asWanted() ? "as expected" : "expected: vacuous");
  // An engine may have needed no search, for example because no component has ERROR.
  bool isCounted = (result.statistics.states != 0 || result.method.empty()) && !result.hasForeignCounts;
  bool hasOnlyStates =
      result.kind == CheckKind::Contract && result.statistics.states > 1 && result.statistics.transitions == 0;
  if (result.searched && result.verdict != Verdict::Unknown && !result.vacuous && isCounted)
    parts.push_back(exactCountOf(result.statistics.states, result.statistics.manyStates, "state") +
                    (hasOnlyStates ? ""
                                   : ", " + exactCountOf(result.statistics.transitions,
                                                         result.statistics.manyTransitions, "transition")));
  if (result.assumptions.size() > ListedAssumptions)
    parts.push_back(summary(result.assumptions));
  else
    for (const AssumptionReport &assumption : result.assumptions)
      parts.push_back(countOf(assumption.automaton.states, "state") + " of assumption about " + assumption.about);
  if (result.contracts() && result.verdict == Verdict::Holds)
    parts.push_back("by contracts, in " + countOf(result.contracts()->premises.size(), "premise"));
  if (!result.reason.empty())
    parts.push_back(result.reason);
  for (const Attempt &attempt : result.attempts)
    parts.push_back(attempt.engine + ": " + attempt.progress);
  if (result.searched && result.verdict == Verdict::Unknown && result.attempts.empty())
    parts.push_back(countOf(result.statistics.states, "state") + " searched to depth " +
                    std::to_string(result.statistics.depth));
  if (result.membershipQueries)
    parts.push_back(countOf(*result.membershipQueries, "membership query", "membership queries") + ", " +
                    countOf(result.equivalenceQueries.value_or(0), "equivalence query", "equivalence queries"));
  if (result.certified)
    parts.push_back(*result.certified ? certified : "NOT CERTIFIED: the independent check disagrees");
  // Which engine for data answers may change from run to run, so only --verbose tells that.
  bool isScheduled = result.method == AutoMethod && result.searched && result.engine != DirectMethod;
  StringRef method = isScheduled ? result.engine : result.method;
  // Counting and walks may decide a goal without a number of states to show.
  bool isDecidedByMethod = result.verdict != Verdict::Unknown && result.networkEngine == method;
  if (!method.empty() && (isScheduled || result.engine.empty() || result.engine == method) && result.attempts.empty() &&
      (result.iterations || isDecidedByMethod ||
       (result.searched && result.kind != CheckKind::Simulation && !result.contracts())))
    parts.push_back("by the " + method.str() + " method");
  if (options.verbose && !result.engine.empty())
    parts.push_back("answered by " + result.engine);
  if (options.verbose)
    parts.push_back(formatv("{0:F3} s", result.seconds).str());
  return join(parts, "; ");
}

/// How the search went; on results that share a search, only with the first.
static void writeSearch(const Answer &result, raw_ostream &os) {
  const SearchStatistics &s = result.statistics;
  // A diagram takes far less than a byte for a state, and its states are not visited one by one.
  if (!result.searched || result.seconds <= 0 || s.storageBytes == 0 || s.storageBytes < s.states)
    return;
  auto states = static_cast<double>(s.states);
  os << formatv("  {0:F2} M states/s, {1:F2} M transitions/s, depth {2}", states / 1e6 / result.seconds,
                static_cast<double>(s.transitions) / 1e6 / result.seconds, s.depth);
  os << formatv(", {0:F1} bytes a state", static_cast<double>(s.storageBytes) / states);
  if (s.tableLoad != 0)
    os << formatv(", table load {0:F2}", s.tableLoad);
  os << '\n';
}

/// What is true where.
static void writeInvariant(const Answer &result, raw_ostream &os) {
  constexpr size_t ListedPlaces = 50;
  ArrayRef<std::string> lines = result.invariant() ? ArrayRef(result.invariant()->lines) : ArrayRef<std::string>();
  for (const std::string &line : lines.take_front(ListedPlaces))
    os << "  at " << line << '\n';
  if (lines.size() > ListedPlaces)
    os << "  and at " << countOf(lines.size() - ListedPlaces, "more place") << '\n';
}

/// What a proof for every size rests on.
static void writeGrounds(const Answer &result, raw_ostream &os) {
  if (!result.every || !result.every->isProved)
    return;
  os << "  the proof has " << countOf(result.every->views, "view") << " of " << countOf(result.every->members, "thread")
     << '\n';
  for (const std::string &sentence : result.every->grounds)
    writeWrapped("  " + sentence, /*indentation=*/6, os);
}

/// The components that a proof rests on.
static void writeNeeded(const Answer &result, const ReportOptions &options, raw_ostream &os) {
  constexpr size_t ListedComponents = 6, LongLine = 90;
  if (result.verdict != Verdict::Holds || result.vacuous || result.components.empty())
    return;
  std::string names = result.components.front();
  ArrayRef<std::string> rest = ArrayRef(result.components).drop_front();
  for (size_t listed = 1; !rest.empty(); ++listed, rest = rest.drop_front()) {
    if (!options.verbose && rest.size() > 1 && (listed >= ListedComponents || names.size() > LongLine))
      break;
    names += ", " + rest.front();
  }
  os << "  the proof needs only " << countOf(result.components.size(), "component") << ": " << names
     << (rest.empty() ? "" : " and " + std::to_string(rest.size()) + " more") << '\n';
}

/// What a rule found, where that does not fit the first line, and what it did.
static void writeEffort(const Answer &result, raw_ostream &os) {
  if (result.assumptions.size() > ListedAssumptions)
    for (const AssumptionReport &assumption : result.assumptions)
      os << "  " << countOf(assumption.automaton.states, "state") << " about " << assumption.about << '\n';
  std::vector<std::string> parts;
  auto add = [&](const std::optional<uint64_t> &count, StringRef one, StringRef many) {
    if (count)
      parts.push_back(countOf(*count, one, many));
  };
  add(result.iterations, "conjecture", "conjectures");
  add(result.membershipQueries, "membership query", "membership queries");
  add(result.satVariables, "variable", "variables");
  add(result.satClauses, "clause", "clauses");
  if (!parts.empty())
    os << "  " << join(parts, ", ") << '\n';
}

/// Traces up to this length are printed whole.
static constexpr size_t LongTrace = 200;
/// So many terminal sets, too.
static constexpr size_t ListedSets = 3;

/// The cells are those of writeSteps(). If they do not fit into one line, what the step chooses, reads and sets stands
/// below it.
static void writeStepRow(StringRef margin, const Run::Step &step, MutableArrayRef<std::string> cells,
                         ArrayRef<size_t> widths, raw_ostream &os) {
  constexpr size_t ValuesColumn = 2;
  const std::string start = formatv("    {0,4}  ", margin);
  const size_t indentation = start.size() + 2;
  auto joined = [&] {
    std::string line = start;
    for (size_t i = 0; i + 1 < cells.size(); ++i)
      if (widths[i] != 0)
        raw_string_ostream(line) << left_justify(cells[i], widths[i]) << "  ";
    return line + cells.back();
  };
  std::vector<std::string> below;
  if (joined().size() > MaxTraceLine && (!step.reads.empty() || !step.namedAsides.empty())) {
    below.push_back(StringRef(step.namedAsides + (step.reads.empty() ? "" : " " + step.shownReads())).ltrim().str());
    cells.front() = step.namedText.empty() ? step.text : step.namedText;
  }
  if (joined().size() > MaxTraceLine && cells.size() > ValuesColumn && !cells[ValuesColumn].empty())
    below.push_back(std::exchange(cells[ValuesColumn], {}));
  writeWrapped(joined(), indentation, os);
  for (const std::string &text : below)
    writeWrapped(std::string(indentation, ' ') + text, indentation, os);
}

static std::string valuationText(ArrayRef<Valuation> values, bool withInner) {
  return join(describeValues(values, withInner), ", ");
}

void writeSteps(const Run &run, ArrayRef<Run::Step> steps, const ReportOptions &options, raw_ostream &os,
                ArrayRef<std::string> margins) {
  // The columns are the action, the movers, fluents and values, and the lines. A longer cell pushes the rest aside.
  constexpr std::array<size_t, 4> MaxWidths{60, 40, 40, 0};
  std::vector<SmallVector<std::string, MaxWidths.size()>> rows;
  std::array<size_t, MaxWidths.size()> widths{};
  for (const Run::Step &step : steps) {
    std::string movers = join(map_range(step.movers, [&](const std::string &name) { return run.shown(name); }), ", ");
    std::string fluents = join(step.fluents, " && "), values = valuationText(step.values, options.verbose);
    auto &row = rows.emplace_back();
    row = {step.hiddenAction.empty() || !step.text.empty() ? step.named()
                                                           : step.action + " (" + step.hiddenAction + ")",
           step.isAlone ? movers + " (alone)" : movers,
           join_items(fluents.empty() || values.empty() ? "" : "  ", fluents, values), step.lines()};
    while (row.size() > 1 && row.back().empty())
      row.pop_back();
    // The folders in front of a line of C take no room from its statement.
    size_t folders = step.code && !step.text.empty() ? step.code->path.size() - step.code->file.size() : 0;
    for (size_t i = 0; i < std::max<size_t>(row.size() - 1, 1); ++i)
      widths[i] = std::max(widths[i], std::min(row[i].size(), MaxWidths[i] + (i == 0 ? folders : 0)));
  }
  for (auto [number, row] : enumerate(rows)) {
    // Both ends of a very long trace say more than its middle; JSON has all of it.
    bool shortened = !options.verbose && steps.size() > LongTrace;
    if (shortened && number == LongTrace / 2)
      os << "     ...  " << countOf(steps.size() - LongTrace, "step") << " left out"
         << optionAdvice(" (--verbose shows all)") << "\n";
    if (shortened && number >= LongTrace / 2 && number < steps.size() - LongTrace / 2)
      continue;
    writeStepRow(margins.empty() ? std::to_string(number + 1) : margins[number], steps[number], row, widths, os);
  }
}

namespace {

/// The runs of a report that have been printed, so that one cause is shown once.
class PrintedRuns {
public:
  /// The earlier result with a run that reads the same, or null, after which the run counts as printed. Systems that
  /// are made of each other share their deadlocks; other runs are compared within one system.
  const Answer *find(const Run &run, const Answer &result) {
    bool rests = run.rests();
    bool ends = result.kind == CheckKind::Deadlock || rests || (!result.terminalSets().empty() && run.cycle.empty());
    if (ends ? run.trace.empty() : result.terminalSets().empty())
      return nullptr;
    std::string key = ends && run.trace.size() > 1 ? "" : result.system;
    for (ArrayRef<Run::Step> steps : {ArrayRef(run.trace), ArrayRef(run.cycle).drop_front(rests)}) {
      key += '\n';
      for (const Run::Step &step : steps)
        key += join_items(' ', step.shown(), step.hiddenAction, join(step.movers, ","),
                          valuationText(step.values, /*withInner=*/true), step.lines(), ";");
    }
    key += valuationText(run.initialValues, /*withInner=*/true) + join(run.describeEnding(/*complete=*/true), "\n");
    const Answer *owner = owners.try_emplace(key, &result).first->second;
    return owner == &result ? nullptr : owner;
  }

private:
  StringMap<const Answer *> owners;
};

} // namespace

/// A run that breaks a formula may happen to be stuck as well. That is told only if the question `isAboutEnd`.
static void writeRun(const Run &run, const Twine &title, const Answer *earlier, bool isAboutEnd,
                     const ReportOptions &options, raw_ostream &os) {
  if (earlier && !options.verbose) {
    os << "  " << title << ": see `" << earlier->system << ' ' << describeQuestion(*earlier) << "` above\n";
  } else {
    std::vector<Run::Step> trace = run.trace;
    erase_if(trace, [](const Run::Step &step) { return step.isInitialChoice; });
    os << "  " << title << (trace.empty() ? ": the initial state\n" : ":\n");
    if (std::string values = valuationText(run.initialValues, options.verbose); !values.empty())
      writeWrapped((run.areInputs ? "    inputs     " : "    initially  ") + values, /*indentation=*/15, os);
    writeSteps(run, trace, options, os);
    if (run.rests()) {
      os << "  then nothing happens for ever" << (run.cycle.front().fluents.empty() ? "" : ", with ")
         << join(run.cycle.front().fluents, " && ") << '\n';
    } else if (!run.cycle.empty()) {
      os << "  then for ever:\n";
      writeSteps(run, run.cycle, options, os);
    }
    if (isAboutEnd || run.failure || run.condition || !run.race.empty())
      for (const std::string &line : run.describeEnding(options.verbose))
        writeWrapped("  " + line, /*indentation=*/6, os);
  }
  if (!run.starving.empty())
    os << "  starving: " << compactSet(run.starving) << '\n';
}

static void writeTerminalSets(const Answer &result, PrintedRuns &printed, const ReportOptions &options,
                              raw_ostream &os) {
  uint64_t count = std::get<TerminalSets>(result.evidence).count;
  for (auto [number, set] : enumerate(result.terminalSets())) {
    std::string title = "trace to terminal set";
    if (count > 1)
      title += formatv(" {0} of {1}", number + 1, count).str();
    if (set.states == 0)
      title = "trace to a part that is never left";
    else if (set.actions.empty())
      title += ", where nothing happens any more";
    else
      title += ", " + countOf(set.states, "state") + " with actions " + compactSet(set.actions);
    if (!set.missing.empty())
      title += ", without " + compactSet(set.missing);
    writeRun(set.run, title, printed.find(set.run, result), /*isAboutEnd=*/true, options, os);
    // The first is the easiest to read; the others are most often like it.
    if (!options.verbose && number + 1 == ListedSets && count > ListedSets) {
      os << "  " << countOf(count - ListedSets, "more terminal set")
         << optionAdvice(" (--verbose and --format=json show more)") << "\n";
      break;
    }
  }
}

/// A word of a contract with its clauses. Conditions are long, so only --verbose spells them out.
static std::string clausesBehind(StringRef word, std::vector<std::string> names, ArrayRef<std::string> conditions,
                                 const ReportOptions &options) {
  if (options.verbose)
    append_range(names, conditions);
  else if (!conditions.empty())
    names.push_back(countOf(conditions.size(), "condition"));
  return names.empty() ? "" : " " + word.str() + " " + join(names, ", ");
}

static std::string statementOf(const ContractReport::Premise &premise, const ReportOptions &options) {
  if (premise.copies.empty())
    return "the guarantees imply the assumptions and the goal";
  return premise.subject + clausesBehind("follows", premise.followed, {}, options) +
         clausesBehind("assumes", premise.assumptions, premise.assumedConditions, options) +
         clausesBehind("guarantees", premise.guarantees, premise.guaranteedConditions, options);
}

static void writeGap(const ContractReport::Gap &gap, raw_ostream &os) {
  auto writeState = [&](StringRef title, ArrayRef<std::string> values) {
    if (!values.empty())
      os << "    " << title << join(values, ", ") << '\n';
  };
  os << "  " << (gap.relier.empty() ? "the goal is " : gap.relier + " assumes ") << gap.clause << '\n';
  if (gap.mover.empty()) {
    os << "  that is false at the start\n";
    writeState("", gap.after.empty() ? gap.before : gap.after);
    return;
  }
  for (const std::string &guarantee : gap.guarantees)
    os << "  " << gap.mover << " guarantees " << guarantee << '\n';
  os << "  this step of " << gap.mover << (gap.guarantees.empty() ? "" : " keeps its guarantees, and") << " breaks the "
     << (gap.relier.empty() ? "goal" : "assumption") << ":\n";
  writeState("before: ", gap.before);
  writeState("after:  ", gap.after);
}

/// The premises of a proof, or else the run that breaks one.
static void writeContracts(const Answer &result, const ReportOptions &options, raw_ostream &os) {
  constexpr size_t ListedPremises = 3; // Of each contract.
  const ContractReport &report = *result.contracts();
  if (report.gap)
    writeGap(*report.gap, os);
  if (report.run && (!result.counterexample || options.verbose))
    writeRun(*report.run, "the run that breaks the premise", nullptr, /*isAboutEnd=*/false, options, os);
  if (result.verdict != Verdict::Holds || result.vacuous)
    return;
  std::map<uint32_t, size_t> listed;
  size_t leftOut = 0;
  for (const ContractReport::Premise &premise : report.premises) {
    if (!premise.copies.empty() && ++listed[premise.goal] > ListedPremises && !options.verbose) {
      ++leftOut;
      continue;
    }
    if (premise.copies.empty() && leftOut != 0)
      os << "  " << countOf(leftOut, "premise") << " with other arguments" << optionAdvice(" (--verbose shows all)")
         << "\n";
    os << "  " << statementOf(premise, options) << ": "
       << exactCountOf(premise.statistics.states, premise.statistics.manyStates, "state");
    if (premise.copies.size() > 1)
      os << ", for " << premise.copies.size() << " copies";
    os << (premise.engine.empty() ? "" : ", by the " + premise.engine + " method") << '\n';
  }
}

static void writeInterface(const InterfaceReport &report, raw_ostream &os) {
  os << "  environments see " << compactSet(report.alphabet);
  if (!report.internal.empty())
    os << "; internal: " << compactSet(report.internal);
  os << '\n';
  auto writeWord = [&](StringRef title, const std::optional<std::vector<std::string>> &word) {
    if (word)
      os << "  " << title << ": " << (word->empty() ? "the empty word" : join(*word, " ")) << '\n';
  };
  writeWord("wrongly allowed", report.allowed);
  writeWord("wrongly forbidden", report.forbidden);
  StringRef place;
  for (const InterfaceReport::Predicate &predicate : report.predicates) {
    bool isFirst = &predicate == &report.predicates.front();
    if (isFirst || predicate.place != place)
      os << (isFirst ? "  predicates: " : "; ") << (predicate.place.empty() ? "" : "at " + predicate.place + " ");
    else
      os << ", ";
    os << '[' << predicate.condition << ']';
    place = predicate.place;
  }
  if (!report.predicates.empty())
    os << '\n';
  writeWord("allowed by the permissive one only", report.difference);
}

static void writeCounterexample(const Answer &result, PrintedRuns &printed, const ReportOptions &options,
                                raw_ostream &os) {
  if (!result.terminalSets().empty())
    return writeTerminalSets(result, printed, options, os);
  const Run &counterexample = *result.counterexample;
  std::string title = result.kind == CheckKind::Deadlock       ? "trace to deadlock"
                      : result.kind == CheckKind::Stuck        ? "trace to a stuck thread"
                      : result.kind == CheckKind::Race         ? "trace to a data race"
                      : result.kind == CheckKind::Reachability ? "a run that gets there"
                      : result.kind == CheckKind::Safety || result.kind == CheckKind::Invariant ||
                              result.kind == CheckKind::Repair || result.kind == CheckKind::Interface ||
                              result.kind == CheckKind::Contract ||
                              (result.kind == CheckKind::Ltl && counterexample.cycle.empty())
                          ? "trace to violation"
                          : "trace";
  if (!counterexample.culprit.empty())
    title += (result.kind == CheckKind::Reachability ? ", and to ERROR in " : " in ") +
             counterexample.shown(counterexample.culprit);
  for (const std::string &other : counterexample.otherCulprits)
    title += " and " + counterexample.shown(other);
  writeRun(counterexample, title, printed.find(counterexample, result),
           result.kind == CheckKind::Deadlock || result.kind == CheckKind::Stuck || counterexample.rests(), options,
           os);
}

/// A chain of actions on one line, what branches below it.
static void writeBranches(ArrayRef<ActionTree> branches, const std::string &indent, bool isRoot, raw_ostream &os) {
  for (auto [number, branch] : enumerate(branches)) {
    bool isLast = number + 1 == branches.size(), isMarked = !isRoot || branches.size() > 1;
    os << indent << (isMarked ? isLast ? "└─ " : "├─ " : "");
    const ActionTree *end = &branch;
    os << end->action;
    while (end->then.size() == 1) {
      end = &end->then.front();
      os << " -> " << end->action;
    }
    os << '\n';
    writeBranches(end->then, indent + (isMarked ? isLast ? "   " : "│  " : ""), false, os);
  }
}

/// The diffs stand behind a bar, so that `patch` applies none of them with the repair that is taken. A
/// guess has to be read, so it comes with the lines around it.
static void writeAlternatives(ArrayRef<RepairReport::Alternative> alternatives, raw_ostream &os) {
  for (auto [number, alternative] : enumerate(alternatives)) {
    os << "  alternative " << number + 1 << (number == 0 ? " (taken): " : ": ") << join(alternative.changes, "; ")
       << '\n';
    // The lines above the list say this of the one that is taken, and give the advice on holes for all guesses.
    bool isGuess = alternative.kind == RepairKind::Guess;
    if (number != 0 && alternative.kind)
      os << "    " << repairKindName(*alternative.kind) << (alternative.grounds.empty() ? "" : ": ")
         << join(ArrayRef(alternative.grounds).take_front(isGuess ? 1 : SIZE_MAX), "; ") << '\n';
    for (const std::string &cost : alternative.costs)
      os << "    but: " << cost << '\n';
    if (!alternative.difference.empty())
      os << "    " << alternative.difference << '\n';
    SmallVector<StringRef> lines;
    StringRef(alternative.diff).split(lines, '\n');
    for (size_t i = 0; i < lines.size(); ++i)
      if (i + 2 < lines.size() && lines[i].starts_with("--- ") && lines[i + 1].starts_with("+++ ") &&
          lines[i + 2].starts_with("@@"))
        ++i; // These two lines name a file.
      else if (lines[i].starts_with("-") || lines[i].starts_with("+") || (isGuess && !lines[i].trim().empty()))
        os << "    | " << lines[i] << '\n';
  }
}

static void writeFile(const FileReport &report, const ReportOptions &options, raw_ostream &os) {
  size_t systemWidth = 0, questionWidth = 0;
  for (const Answer &result : report.outline.empty() ? report.results : report.outline) {
    systemWidth = std::max(systemWidth, result.system.size());
    questionWidth = std::max(questionWidth, describeQuestion(result).size());
  }
  systemWidth = std::min<size_t>(systemWidth, 32);
  questionWidth = std::min<size_t>(questionWidth, 40);
  PrintedRuns printed;
  for (const Answer &result : report.results) {
    if (options.quiet && result.asWanted())
      continue;
    os << left_justify(result.system, systemWidth) << "  " << left_justify(describeQuestion(result), questionWidth)
       << "  ";
    if (std::string rest = remark(result, options); rest.empty())
      os << result.word() << '\n';
    else
      os << left_justify(result.word(), 8) << "  " << rest << '\n';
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
    writeNeeded(result, options, os);
    if (result.contracts())
      writeContracts(result, options, os);
    if (options.verbose) {
      for (const std::string &note : result.verboseNotes)
        os << "  " << note << '\n';
      writeSearch(result, os);
      writeEffort(result, os);
      writeInvariant(result, os);
      writeGrounds(result, os);
    }
    if (result.counterexample)
      writeCounterexample(result, printed, options, os);
    if (!result.tree)
      continue;
    if (result.control())
      os << "  how the environment wins (`!` marks what cannot be forbidden):\n";
    else
      os << (result.tree->empty() ? "  tree: no action at all\n" : "  tree:\n");
    writeBranches(*result.tree, "    ", true, os);
  }
}

std::string warningTally(const ReportOptions &options) {
  return options.warnings == 0 ? "" : "; " + countOf(options.warnings, "warning");
}

static void writeRunLine(double seconds, raw_ostream &os) {
  os << formatv("{0:F3} s, {1:F1} MiB\n", seconds, Budget::peakResidentBytes() / 1048576.0);
}

static void writeAsSource(ArrayRef<FileReport> reports, const ReportOptions &options, double seconds, raw_ostream &os) {
  if (!options.quiet) {
    std::string report;
    raw_string_ostream reportStream(report);
    for (const FileReport &file : reports)
      writeFile(file, options, reportStream);
    if (options.warnings != 0)
      reportStream << countOf(options.warnings, "warning") << '\n';
    if (options.verbose)
      writeRunLine(seconds, reportStream);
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
      unwanted += !result.asWanted();
      blind += result.vacuous && result.verdict != Verdict::Holds;
    }
  }
  std::vector<std::string> parts;
  if (holds)
    parts.push_back(countOf(holds, "holds", "hold"));
  if (vacuous)
    parts.push_back((Twine(vacuous) + " vacuous").str());
  if (violated)
    parts.push_back((Twine(violated) + " violated").str());
  if (unknown)
    parts.push_back((Twine(unknown) + " unknown").str());
  std::string line;
  raw_string_ostream os(line);
  os << countOf(holds + vacuous + violated + unknown, "goal") << ": " << join(parts, ", ");
  if (blind)
    os << "; " << blind << " checked nothing";
  if ((violated || vacuous) && !unwanted)
    os << ", all as wanted";
  return line + warningTally(options);
}

void writeText(ArrayRef<FileReport> reports, const ReportOptions &options, double seconds, raw_ostream &os) {
  if (options.asSource)
    return writeAsSource(reports, options, seconds, os);
  for (const FileReport &report : reports) {
    if (reports.size() > 1 || options.namesFiles)
      os << report.file << ":\n";
    writeFile(report, options, os);
    if (report.coverage)
      writeCoverage(*report.coverage, os);
  }
  if (options.quiet || !options.hasSummary)
    return;
  os << summaryLine(reports, options) << '\n';
  if (options.verbose)
    writeRunLine(seconds, os);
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
    if (row.known)
      writeRow(row.kind, row.states, row.transitions, std::to_string(row.alphabet), row.deadlockStates,
               row.errorTransitions);
    else
      os << formatv("{0,-10} {1}\n", row.kind, "unknown: " + row.reason);
  }
}

} // namespace tenon
