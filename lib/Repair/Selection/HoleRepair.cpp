//===- HoleRepair.cpp - Filling the holes of a model ----------------------===//

#include "tenon/Repair/Selection/HoleRepair.h"

#include "FillingSearch.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

namespace {

class HoleRepairer {
public:
  HoleRepairer(HoleSketch &sketch, const RepairSettings &settings, const Budget &budget, Answer &result)
      : sketch(sketch), settings(settings), budget(budget), judge(*sketch.draft, settings, budget), result(result),
        report(std::get<RepairReport>(result.evidence)) {}

  void run() {
    if (judge.questions.empty() && sketch.draft->frontend().diagnosticEngine().hasErrors())
      return sketch.adoptDiagnostics(*sketch.draft, sketch.draftFilling);
    if (!checkHolesAreConstrained())
      return;
    result.system = join(judge.systems, ", ");
    result.property = judge.questions.size() == 1 ? judge.questions.front().goalText() : "all goals";
    FillingSearchResult found = searchFillings(sketch, judge, settings, budget);
    Budget::Limit reachedLimit = budget.exceeded();
    report.details = {formatv("{0} fillings tried, {1} checked in full", found.triedCount, found.proofAttemptCount)};
    if (found.fillings.empty())
      return reportFailure(found, reachedLimit);
    if (!certify(found.fillings.front().texts)) {
      result.reason = "the filled text could not be proved and certified";
      return;
    }
    reportFillings(found.fillings);
    if (reachedLimit != Budget::Limit::None)
      result.notes.push_back(
          "this is the best filling so far, proved but not certified; the search was cut short, as " +
          budget.describe(reachedLimit));
    else if (!result.certified)
      result.notes.emplace_back("proved, but the independent check has not covered all goals");
  }

private:
  /// Returns true if one of `names` is the question's property, or a function or fluent in its `reaches` target.
  bool isSpecifiedBy(const RepairQuestion &question, const StringSet<> &names) const {
    if (question.kind != Goal::Kind::Reaches)
      return names.contains(question.property);
    StringSet<> named, called;
    StringRef before;
    for (const TextToken &token : tokenize(question.property)) {
      named.insert(token.text);
      if (token.text == "(")
        called.insert(before);
      if (token.kind != TextToken::Kind::Comment)
        before = token.text;
    }
    return any_of(sketch.draft->definitions(), [&](const ast::Definition *definition) {
      StringRef name = definition->name.name;
      return names.contains(name) && (isa<ast::FluentDefinition>(definition) ? named : called).contains(name) &&
             isa<ast::FluentDefinition, ast::FunctionDefinition, ast::MacroDefinition>(definition);
    });
  }

  /// Reports an error for each hole that no goal constrains, or that is part of a specification. Returns true if there
  /// is none.
  bool checkHolesAreConstrained() {
    DefinitionGraph mentions(*sketch.draft);
    DiagnosticEngine &diagnostics = sketch.frontend.diagnosticEngine();
    for (const Fillings &fillings : sketch.holes) {
      const Hole &hole = fillings.hole;
      StringRef name = hole.definition->name.name;
      const StringSet<> &users = mentions.dependentsOf(name);
      if (any_of(judge.questions, [&](const RepairQuestion &question) { return isSpecifiedBy(question, users); }))
        diagnostics.error(hole.range, "a hole cannot stand in '" + name + "', which a goal uses as its specification")
            .note("the goals decide how holes are filled, so write out what is meant");
      else if (none_of(judge.systems, [&](StringRef system) { return users.contains(system); }))
        diagnostics.error(hole.range, "no goal says how to fill this hole")
            .note("add a goal about a system that uses '" + name + "'");
    }
    return !diagnostics.hasErrors();
  }

  bool certify(const HoleFilling &filling) {
    if (budget.exceeded() != Budget::Limit::None)
      return true;
    LoadedModel filled(sketch.filledText(filling), sketch.file, settings.sema, budget);
    Answer all = judge.checkAllGoals(filled, /*certifies=*/true);
    sketch.adoptDiagnostics(filled, filling);
    if (all.verdict == Verdict::Violated)
      return false;
    result.certified = all.certified;
    result.trustsTranslation = all.trustsTranslation;
    return true;
  }

  void reportFailure(const FillingSearchResult &found, Budget::Limit reachedLimit) {
    if (reachedLimit != Budget::Limit::None) {
      result.reason = budget.describe(reachedLimit);
    } else if (found.undecidedCount > 0) {
      result.reason = "some fillings might meet the goals, but none could be proved";
    } else {
      result.verdict = Verdict::Violated;
      report.outcome = RepairOutcome::Unrepairable;
      result.reason = "no filling was found that meets the goals";
      if (!found.trivialFillingNote.empty())
        report.diagnosis.push_back(found.trivialFillingNote);
      if (std::string goal = judge.mostOftenViolatedGoal(); !goal.empty())
        report.diagnosis.push_back(formatv(
            "{0} short fillings were tried, and the goal that ruled out the most is that {1}", found.triedCount, goal));
      report.diagnosis.emplace_back("the fault may lie elsewhere, or the text may be too long to find: write out a "
                                    "part of it, as in `?? && n > 0`");
    }
    if (found.compiledCount == 0 && reachedLimit == Budget::Limit::None) {
      Checker(sketch.draft->lowering(), settings.check).run();
      sketch.adoptDiagnostics(*sketch.draft, sketch.draftFilling);
    }
  }

  static std::string quotedTextOf(const Fillings::Candidate *filling) { return "`" + filling->text + "`"; }

  RepairReport::Alternative describe(const ProvedFilling &filling) const {
    RepairReport::Alternative alternative;
    alternative.source = sketch.filledText(filling.texts);
    alternative.diff = diffOfFiles(FileChange{sketch.file, sketch.text, alternative.source});
    alternative.sideEffects = filling.flaws;
    std::string met = "all goals are met";
    for (const RepairQuestion &question : judge.questions)
      if (judge.expectedVerdictOf(question) == Verdict::Violated) {
        alternative.sideEffects.push_back("it does not hold that " + question.statement() +
                                          ", since that goal says `expect violated`");
      } else if (judge.expectsViolation(question)) {
        alternative.sideEffects.push_back("it holds that " + question.statement() +
                                          ", as one goal asks, although another says `expect violated`");
        met = "all other goals are met";
      }
    alternative.kind = RepairKind::Hole;
    alternative.justification = {met + ", and nothing but the holes has changed"};
    if (!filling.differenceFromBest.empty())
      alternative.differenceFromBest = "unlike the first repair, it " + filling.differenceFromBest;
    for (auto [fillings, text] : zip(sketch.holes, filling.texts)) {
      unsigned line = sketch.frontend.sourceManager().FindLineNumber(fillings.hole.range.Start);
      alternative.changedLines.push_back(line);
      alternative.changes.push_back(formatv("in {0}, `??` becomes {2} (line {1})", fillings.hole.definition->name.name,
                                            line, quotedTextOf(text)));
    }
    return alternative;
  }

  void reportFillings(ArrayRef<ProvedFilling> fillings) {
    for (const ProvedFilling &filling : fillings.take_front(std::max(settings.maxAlternatives, 1U)))
      report.alternatives.push_back(describe(filling));
    const RepairReport::Alternative &best = report.alternatives.front();
    result.verdict = Verdict::Holds;
    result.reason = "repaired";
    report.outcome = RepairOutcome::Repaired;
    report.source = best.source;
    report.diff = best.diff;
    report.remarks = best.changes;
    report.sideEffects = best.sideEffects;
    append_range(result.notes, best.changes);
    append_range(result.notes, best.sideEffects);
    result.notes.push_back("hole: " + best.justification.front());
    if (fillings.size() > 1)
      result.notes.push_back(formatv("the goals allow fillings that behave differently: with {0}, a run {1}",
                                     join(to_vector(map_range(fillings[1].texts, quotedTextOf)), " and "),
                                     fillings[1].differenceFromBest));
  }

  HoleSketch &sketch;
  const RepairSettings &settings;
  const Budget &budget;
  FillingJudge judge;
  Answer &result;
  RepairReport &report;
};

} // namespace

std::optional<Answer> fillHoles(Frontend &frontend, RepairSettings settings, const Budget &budget) {
  Stopwatch watch;
  HoleSketch sketch(frontend);
  bool isRead = sketch.findHolesAndMakeDraft(settings.sema, budget);
  SetVector<StringRef> definitions;
  for (const Fillings &fillings : sketch.holes)
    definitions.insert(fillings.hole.definition->name.name);
  Answer result;
  result.kind = CheckKind::Repair;
  result.property = "all goals";
  RepairReport &report = result.evidence.emplace<RepairReport>();
  result.system = report.component = join(definitions, ", ");
  report.method = repairMethodName(RepairMethod::Best);
  report.outcome = RepairOutcome::Unknown;
  if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None) {
    result.reason = budget.describe(limit);
  } else if (isRead) {
    settings.sema.labels = sketch.draft->theModel().labels;
    HoleRepairer(sketch, settings, budget, result).run();
  }
  result.seconds = watch.seconds();
  return frontend.diagnosticEngine().hasErrors() ? std::nullopt : std::optional(std::move(result));
}

} // namespace tenon
