//===- Marking.cpp - Grades one file --------------------------------------===//

#include "Marking.h"

#include "Assumptions.h"
#include "GradedSteps.h"
#include "Hints.h"
#include "InnerGoals.h"
#include "KeptParts.h"
#include "Readings.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SHA256.h"

using namespace llvm;

namespace tenon {

static std::vector<TextOverwrite> editsRemovingGoals(const LoadedModel &submission) {
  std::vector<TextOverwrite> places;
  for (const ast::Definition *definition : submission.definitions())
    if (isa<ast::GoalDefinition>(definition))
      places.push_back({spellingOf(definition->range)});
  return places;
}

namespace {

/// Grades one interpretation of a submitted file: the text as written, or a variant that lenient grading has produced.
class SubmissionGrader {
public:
  SubmissionGrader(Exercise &exercise, const SubmittedFile &file, HintLevel level, const Budget &budget)
      : exercise(exercise), file(file), hintLevel(std::min(level, exercise.options.hintLevel)) {
    limits.inherit(budget);
    limits.setMaxStates(exercise.options.maxSystemStates);
  }

  LoadedModel &compile(const Interpretation &chosen) {
    interpretation = chosen;
    overwrittenTextOfFile.clear();
    keepsStudentBounds = false;
    applyInterpretation();
    loadedSubmission = load();
    // If the text has errors, blank out the student's own goals, which are not graded, and try again.
    if (!loadedSubmission->isLoaded() && applyOverwrites(editsRemovingGoals(*loadedSubmission)))
      loadedSubmission = load();
    if (applyOverwrites(editsRemovingExcessFairness(*loadedSubmission, exercise)))
      loadedSubmission = load();
    if (applyOverwrites(editsRemovingWaitAnnotations(*loadedSubmission, exercise)))
      loadedSubmission = load();
    useBoundsOfExercise();
    actualStepsWithArguments = exercise.settings.sema.spelledSteps;
    return *loadedSubmission;
  }

  /// Compiles and grades an interpretation of the student's original `text`.
  void run(const std::string &text, const Interpretation &chosen) {
    result.text = text;
    result.assumptions = chosen.assumptions;
    compile(chosen);
    if (!validateLoadedModel())
      return;
    checkAllCriteria();
    // After an error, retry with plain step labels (`put` for `put[1]`), since labels with arguments fail if an action
    // has the same name as a step.
    if (diagnostics().hasErrors() && !requestedStepsWithArguments.empty()) {
      requestedStepsWithArguments.clear();
      submittedSystems.clear();
      propertyFreeLowering.reset();
      compile(chosen);
      checkAllCriteria();
    }
    if (keepsStudentBounds)
      result.remarks.emplace_back("its own `bound` counts, because it lacks a variable of the exercise's");
  }

  /// Adds the hints, partial credit and diagnostics. `slips` is the number of typos already corrected in the text.
  Submission finishWithHintsAndCredit(bool searchesEdits, unsigned slips) {
    applyInterpretation();
    if (result.status == Submission::Status::Failed && searchesEdits && !is_contained(submittedSystems, std::nullopt))
      addHints();
    if (exercise.modes.partialCredit &&
        (result.status == Submission::Status::Failed || (result.status == Submission::Status::Passed && slips > 0)))
      awardPartialCredit(slips);
    // Show warnings only with errors or at the highest hint level, since they often reveal the fix.
    if (result.status == Submission::Status::Error || hintLevel == HintLevel::SuggestedEdit)
      result.diagnostics = toPlacedDiagnostic(diagnostics());
    erase_if(result.diagnostics, [&](const PlacedDiagnostic &one) {
      return !interpretation.appendedSource.empty() && one.file == file.path &&
             one.begin.line > StringRef(result.text).count('\n') + 1;
    });
    return result;
  }

  Submission result;

private:
  void applyInterpretation() {
    exercise.settings.sema.spelledSteps = actualStepsWithArguments;
    for (auto [number, system] : enumerate(exercise.systems))
      std::tie(system.submittedName, system.gradedDefinition) =
          interpretation.systemNames.empty() ? std::pair(system.name, system.name) : interpretation.systemNames[number];
  }

  std::unique_ptr<LoadedModel> load() {
    auto overlay = [this](StringRef path) -> std::optional<std::string> {
      if (auto found = overwrittenTextOfFile.find(path); found != overwrittenTextOfFile.end())
        return found->second + "\n//"; // Append a comment, since an empty file is an error.
      return readIncluded(path);
    };
    std::string text = (overwrittenTextOfFile.contains(file.path)
                            ? overwrittenTextOfFile[file.path].substr(0, interpretation.text.size())
                            : interpretation.text) +
                       interpretation.appendedSource;
    return loadWithStepArguments(requestedStepsWithArguments, exercise.settings.sema, [&] {
      return std::make_unique<LoadedModel>(text, file.path, exercise.settings.sema, limits, overlay);
    });
  }

  /// Overwrites parts of the files for the next load, preserving all positions. Returns true if there were any changes.
  bool applyOverwrites(ArrayRef<TextOverwrite> changes) {
    const SourceMgr &sources = loadedSubmission->frontend().sourceManager();
    for (const TextOverwrite &change : changes) {
      const MemoryBuffer &buffer =
          *sources.getMemoryBuffer(sources.FindBufferContainingLoc(SMLoc::getFromPointer(change.replacedText.begin())));
      std::string &text =
          overwrittenTextOfFile.try_emplace(buffer.getBufferIdentifier(), buffer.getBuffer()).first->second;
      size_t offset = change.replacedText.begin() - buffer.getBufferStart();
      blankOut(text, offset, change.replacedText.size());
      text.replace(offset, change.replacement.size(), change.replacement);
    }
    return !changes.empty();
  }

  /// Appends a bound of the exercise to the text. Returns false if it does not compile with the submission's variables.
  bool addBound(const ast::Definition &bound, size_t number) {
    std::string before = interpretation.appendedSource;
    for (bool usesSubmissionTypes : {false, true}) {
      interpretation.appendedSource = before + boundTextToAdd(bound, number, exercise.sourceModel(), exercise.systems,
                                                              exercise.settings.sema, {usesSubmissionTypes, {}, {}});
      if (load()->isLoaded())
        return true;
    }
    interpretation.appendedSource = before;
    return false;
  }

  /// Replaces the student's `bound` definitions with the exercise's. If one of the exercise's does not compile in the
  /// submission, which then has different variables, the student's are kept.
  void useBoundsOfExercise() {
    std::vector<TextOverwrite> own = editsRemovingBounds(*loadedSubmission);
    std::vector<const ast::Definition *> bounds = boundsOfReference(exercise);
    if (own.empty() && bounds.empty())
      return;
    StringMap<std::string> before = overwrittenTextOfFile;
    applyOverwrites(own);
    for (auto [number, bound] : enumerate(bounds))
      keepsStudentBounds |= !addBound(*bound, number) && !own.empty();
    if (keepsStudentBounds)
      overwrittenTextOfFile = std::move(before);
    loadedSubmission = load();
  }

  DiagnosticEngine &diagnostics() { return loadedSubmission->frontend().diagnosticEngine(); }

  bool definesSystem(StringRef text) const {
    Frontend other;
    other.overlay = [](StringRef) { return "//"; };
    other.parseText(text, "");
    return any_of(other.files().back().definitions,
                  [&](const ast::Definition *one) { return one->name.name == exercise.mainSystem(); });
  }

  /// Returns true if the file at the canonical path `real` belongs to this submission, and so may be included. If the
  /// submission has no folder of its own, the file belongs to it only if no other submission could claim it.
  bool belongsToSubmission(StringRef real) const {
    if (!isWithin(real, file.includeRoot) || is_contained(exercise.exerciseFilePaths, real))
      return false;
    if (!file.lacksOwnFolder)
      return true;
    bool isBeside = sys::path::parent_path(real) == file.includeRoot;
    return none_of(isBeside ? exercise.submittedPaths : modelsBelow(file.includeRoot, exercise.exerciseFilePaths),
                   [&](const std::string &other) {
                     if (!isWithin(other, file.includeRoot) || other == realPathOf(file.path) ||
                         is_contained(exercise.exerciseFilePaths, other))
                       return false;
                     std::string text = expectedToStdOptional(readSavedText(other)).value_or("");
                     // With lenient grading, the graded system may have any name, so every file that this submission
                     // does not mention may be another submission.
                     return (StringRef(text).contains(exercise.mainSystem()) && definesSystem(text)) ||
                            (exercise.modes.lenient &&
                             !StringRef(interpretation.text).contains(sys::path::filename(other)));
                   });
  }

  static const char *reasonForMissingText(const SavedFile &saved) {
    if (!saved.readError.empty())
      return "it could not be read";
    return hasPossibleModelExtension(saved.path) || saved.path.ends_with(".aut")
               ? "it is empty"
               : "its name does not end in .fsp, .lts or .txt";
  }

  /// Returns the text of an included file from the student's in-memory files. If no path matches, matches by file name
  /// alone, since Moodle and Canvas exports change paths. A file that is not found is treated as empty.
  std::string readInMemoryInclude(StringRef path) {
    SmallString<128> plain = path;
    sys::path::remove_dots(plain, /*remove_dot_dot=*/true);
    StringRef name = sys::path::filename(path, sys::path::Style::windows);
    auto found = find_if(file.filesOfStudent,
                         [&](const SavedFile &one) { return sys::path::remove_leading_dotslash(one.path) == plain; });
    if (found == file.filesOfStudent.end())
      found = find_if(file.filesOfStudent, [&](const SavedFile &one) {
        return name.equals_insensitive(one.originalName) ||
               (one.canvasUploadNumber &&
                one.path.ends_with(std::to_string(one.canvasUploadNumber) + "_" + name.str()));
      });
    if (found == file.filesOfStudent.end() || found->text.empty()) {
      missingIncludeRemarks.insert("'" + name.str() + "' is left out, because " +
                                   (found == file.filesOfStudent.end()
                                        ? "it is no handout and none of this student's files"
                                        : reasonForMissingText(*found)));
      return "//";
    }
    // Return a file's text only for the first path that matched it. The front end detects repeated includes by path, so
    // it would otherwise include the file twice.
    return found->path != file.path && firstIncludePathOfFile.try_emplace(found->path, plain).first->second == plain
               ? found->text
               : "//";
  }

  /// Returns the text of an included file. A forbidden file is replaced by an empty comment, so that no message can
  /// quote it.
  std::optional<std::string> readIncluded(StringRef path) {
    if (auto handout = exercise.handouts.find(sys::path::filename(path, sys::path::Style::windows));
        handout != exercise.handouts.end())
      return handout->second;
    if (!file.filesOfStudent.empty())
      return readInMemoryInclude(path);
    std::string real = realPathOf(path);
    if (real.empty() && !sys::fs::exists(path))
      return std::nullopt;
    if (belongsToSubmission(real))
      if (std::optional<std::string> text = expectedToStdOptional(readSavedText(real)); text && !definesSystem(*text)) {
        if (!is_contained(result.includes, real))
          result.includes.push_back(real);
        return text;
      }
    forbiddenIncludePaths.push_back(path.str());
    return "//";
  }

  void reportForbiddenInclude() {
    diagnostics().takeSince(0);
    SMRange place;
    for (const ast::Definition *definition : loadedSubmission->definitions())
      if (isa<ast::IncludeDefinition, ast::ImportDefinition>(definition) &&
          spellingOf(definition->range).contains(sys::path::filename(forbiddenIncludePaths.front())))
        place = definition->range;
    diagnostics().error(place, "a submission may read only handouts, and files that do not define " +
                                   exercise.mainSystem() + " in a folder that is its own alone");
  }

  bool validateLoadedModel() {
    result.lacksGradedSystem =
        !(loadedSubmission->isLoaded() ? loadedSubmission->theModel().findDefinition(exercise.mainSystem()).has_value()
                                       : StringRef(result.text).contains(exercise.mainSystem()));
    bool isMissing = loadedSubmission->isLoaded() &&
                     !loadedSubmission->theModel().findDefinition(exercise.systems.front().gradedDefinition);
    if (!loadedSubmission->isLoaded() || isMissing)
      append_range(result.remarks, missingIncludeRemarks);
    if (!forbiddenIncludePaths.empty())
      reportForbiddenInclude();
    else if (isMissing)
      diagnostics().error(loadedSubmission->definitions().back()->name.range,
                          Twine(loadedSubmission->theModel().definitions.empty() ? "the file has no process; " : "") +
                              "the system has to be called '" + exercise.mainSystem() + "'");
    return !diagnostics().hasErrors();
  }

  /// Reports an error if the submission hides a graded action, which the goals could then not observe.
  void rejectHiddenGradedActions(const GradedSystem &system, const Alphabet &visible,
                                 ArrayRef<Participant> participants) {
    const Model &model = loadedSubmission->theModel();
    for (const Participant &who : participants) {
      std::vector<LabelId> written;
      for (const Participant::ParticipantAction &part : who.actions)
        written.push_back(part.labelInDefinition);
      if (const ProcessModel *process = model.findProcess(who.leaf.definition); process && process->hiding) {
        ProcessModel open = *process;
        open.hiding.reset();
        if (LtsRef lts = exercise.loweringWithoutProperties(loadedSubmission->lowering(), system)
                             .process(open, who.leaf.arguments)
                             .value_or(nullptr))
          written = lts->alphabet().labels();
      }
      SystemLeaf leaf = who.leaf;
      erase_if(leaf.operations, [](const auto &operation) { return operation->kind >= LabelOperation::Kind::Hide; });
      for (LabelId own : written)
        for (LabelId label : labelsInSystem(own, leaf, *model.labels))
          if (StringRef name = model.labels->text(label);
              system.gradedOrObservedLabels.contains(label) && !visible.contains(label) &&
              none_of(visible.labels(), [&](LabelId shown) { return model.labels->covers(label, shown); })) {
            diagnostics().error(sourceRangeOfAction(who, own, model),
                                "'" + name + "' counts in this exercise, and must not be hidden by `\\` or `@`");
            return;
          }
    }
  }

  void recordLinesOfAction(const std::string &action, ArrayRef<Participant> participants) {
    const LabelTable &labels = *loadedSubmission->theModel().labels;
    LabelId done = LabelTable::Tau;
    labels.lookup(action, done);
    std::set<int> lines;
    for (const Participant &who : participants)
      for (const Participant::ParticipantAction &part : who.actions)
        if (part.isChannel ? labels.covers(part.labelInSystem, done) : part.labelInSystem == done)
          if (const ast::Definition *definition = loadedSubmission->definitionOf(who.leaf.definition))
            for (const TextToken &token : tokenize(spellingOf(definition->range)))
              if (token.text == lastWordOf(labels.path(part.labelInDefinition)))
                lines.insert(int(std::count(loadedSubmission->text().begin(), token.text.begin(), '\n') + 1));
    result.linesOfAction[action].assign(lines.begin(), lines.end());
  }

  /// Returns a hash of the traces of an LTS. Equal trace sets give equal hashes, since the minimal deterministic LTS
  /// and its state numbering are unique.
  std::string hashOfTraces(const Lts &visible) const {
    std::string text;
    raw_string_ostream os(text);
    writeAut(cantFail(minimized(visible, Equivalence::Trace, Budget())), os);
    return toHex(SHA256::hash(arrayRefFromStringRef(text)));
  }

  void checkAllCriteria() {
    Lowering &lowering = propertyFreeLowering.emplace(
        exercise.loweringWithoutProperties(loadedSubmission->lowering(), exercise.systems.front()));
    Lowered<SystemVersions> lowered = exercise.lowerSystems(lowering, exercise.systems.front());
    submittedSystems = lowered ? std::move(*lowered) : SystemVersions();
    std::vector<Participant> participants;
    for (auto [system, version] : zip(exercise.systems, submittedSystems))
      if (version) {
        std::vector<Participant> own = participantsOf(system.gradedDefinition, lowering);
        rejectHiddenGradedActions(system, version->network.visibleAlphabet(), own);
        exercise.reportModelErrors(system, lowering);
        append_range(participants, own);
      }
    if (diagnostics().hasErrors())
      return;
    Mark behavior = exercise.compareAllWithReferences(submittedSystems, lowering);
    if (submittedSystems.empty() ||
        (behavior.verdict == Mark::Verdict::Unknown && exercise.requiresReferenceBehavior())) {
      result.status = Submission::Status::Undecided;
      result.reason = (lowered ? LoweringFailure::fromExhaustedBudget(lowering.theBudget()) : lowered.error()).reason;
      return;
    }
    result.marks = exercise.checkGoals(submittedSystems, lowering, *loadedSubmission, loadedSubmission->text());
    result.marks.push_back(behavior);
    if (std::string dropped =
            describeDroppedPart(exercise, submittedSystems, lowering, *loadedSubmission, loadedSubmission->text());
        !dropped.empty()) {
      result.groupingKey += dropped;
      for (Mark &mark : result.marks)
        if (mark.holds())
          mark = {.verdict = Mark::Verdict::Vacuous, .reason = dropped};
    }
    bool passes =
        all_of(drop_end(result.marks, exercise.requiresReferenceBehavior() ? 0 : 1), std::mem_fn(&Mark::holds));
    result.status = passes ? Submission::Status::Passed : Submission::Status::Failed;
    if (!result.marks.back().holds())
      for (std::optional<SystemVersion> &version : submittedSystems)
        result.groupingKey += !version ? "missing"
                              : version->compose(tuning::MaxStatesToComposeInGrading, lowering)
                                  ? hashOfTraces(*version->gradedLts)
                                  : result.text;
    for (auto [criterion, mark] : zip(exercise.criteria, result.marks)) {
      result.points += mark.holds() ? criterion.points : 0;
      result.groupingKey += mark.verdictText();
      if (hintLevel < HintLevel::Counterexample ||
          (&mark == &result.marks.back() && !exercise.requiresReferenceBehavior()))
        mark = {mark.verdict};
      for (const std::string &action : concat<std::string>(mark.trace, mark.cycle))
        if (!result.linesOfAction.contains(action))
          recordLinesOfAction(action, participants);
    }
  }

  void addHints() {
    Lowering &lowering = *propertyFreeLowering;
    // If the submission must match the reference's behavior and does not, edit only the systems that differ from their
    // references.
    bool isAnySuspect = result.marks.back().holds() || !exercise.requiresReferenceBehavior();
    for (auto [system, version] : zip(exercise.systems, submittedSystems))
      if (!fixedSubmission && (isAnySuspect || !exercise.compare(system, *version, lowering).holds()) &&
          system.reference.compose(UINT64_MAX, lowering))
        fixedSubmission = findHints(exercise, system.forComparisonWith(*version), *loadedSubmission, file.path);
    if (!fixedSubmission || hintLevel < HintLevel::LineToEdit)
      return;
    for (const GradeHint &hint : fixedSubmission->hints)
      result.hints.push_back({hint.line, hintLevel == HintLevel::SuggestedEdit ? hint.edit : ""});
    if (fixedSubmission->needsReview)
      result.remarks.emplace_back("the hints need review: with them the goals hold, but the behavior differs from the "
                                  "solution's");
    // Exclude from the diff what was blanked or appended for grading.
    auto own = [&](StringRef text) { return text.drop_back(interpretation.appendedSource.size()); };
    if (hintLevel == HintLevel::SuggestedEdit)
      result.diff = diffOfFiles(
          FileChange{file.path, result.text,
                     applyEdits(result.text, lineEdits(own(loadedSubmission->text()), own(fixedSubmission->text)))});
  }

  /// Returns the mean similarity of the submitted systems to their references, from 0 to 1. A system that is too large
  /// to compose scores 1, since it is clearly a serious attempt. A small system scores 0 if its reference is too large
  /// to compose.
  double similarityToReferences() {
    double sum = 0;
    for (auto [system, version] : zip(exercise.systems, submittedSystems))
      if (version && !version->compose(tuning::MaxStatesToComposeInGrading, *propertyFreeLowering))
        sum += 1;
      else if (SystemVersion reference = version ? system.forComparisonWith(*version).reference : SystemVersion();
               version && reference.compose(tuning::MaxOptionalGradingStates, *propertyFreeLowering))
        sum += similarityOf(*version->gradedLts, *reference.gradedLts);
    return sum / double(submittedSystems.size());
  }

  /// Awards partial credit: 80% if one small edit fixes the submission, and 60% for two small edits or a large one.
  /// Otherwise the credit is lower, in proportion to the similarity to the reference solution.
  void awardPartialCredit(unsigned slips) {
    constexpr double CreditForOneEdit = 0.8, CreditForTwoEdits = 0.6;
    double most = 0;
    for (const Criterion &criterion : exercise.criteria)
      most += criterion.points;
    unsigned edits = slips + (result.status == Submission::Status::Passed ? 0
                              : !fixedSubmission                          ? 3
                              : fixedSubmission->isSmallEdit              ? 1
                                                                          : 2);
    if (edits <= 2) {
      result.points = most * (edits == 1 ? CreditForOneEdit : CreditForTwoEdits);
      result.remarks.emplace_back(edits == 1 ? "partial credit: one small edit fixes it"
                                             : "partial credit: two small edits or a larger one fix it");
    } else {
      double share = similarityToReferences();
      result.points = CreditForTwoEdits * share * (result.points + most) / 2;
      result.remarks.push_back(formatv("partial credit: its closeness to the solution is {0:F0}%", 100 * share));
    }
    result.points = std::round(100 * result.points) / 100;
  }

  Exercise &exercise;
  const SubmittedFile &file;
  HintLevel hintLevel;
  Budget limits;
  Interpretation interpretation;
  std::unique_ptr<LoadedModel> loadedSubmission;
  StringMap<std::string>
      overwrittenTextOfFile; ///< Maps a file's path to the modified text that is loaded instead of the file.
  StringSet<> requestedStepsWithArguments = exercise.stepsLabeledWithArguments;
  std::optional<StringSet<>>
      actualStepsWithArguments; ///< The subset of `requestedStepsWithArguments` with which the submission compiles.
  bool keepsStudentBounds = false;
  std::vector<std::string> forbiddenIncludePaths;
  std::set<std::string> missingIncludeRemarks;
  StringMap<std::string>
      firstIncludePathOfFile; ///< Maps each in-memory file to the path by which it was first included.
  std::optional<Lowering> propertyFreeLowering;
  SystemVersions submittedSystems;
  std::optional<FixedSubmission> fixedSubmission;
};

} // namespace

/// Grades a text as written and, with `--lenient`, under alternative interpretations. An interpretation never lowers
/// the points, except with partial credit, which uses the interpretation closest to the reference solution.
static Submission gradeText(Exercise &exercise, const SubmittedFile &file, const std::string &text, unsigned slips,
                            HintLevel level, const Budget &budget) {
  auto mark = [&](const Interpretation &reading) {
    auto marking = std::make_unique<SubmissionGrader>(exercise, file, level, budget);
    marking->run(text, reading);
    return marking;
  };
  std::unique_ptr<SubmissionGrader> best = mark({text});
  bool gaveUp = false;
  if (exercise.modes.lenient && best->result.status != Submission::Status::Passed) {
    SubmissionGrader scratch(exercise, file, level, budget);
    auto load = [&](const Interpretation &reading) -> LoadedModel & { return scratch.compile(reading); };
    for (auto [rank, reading] : enumerate(lenientInterpretations(exercise, text, load, gaveUp))) {
      if (best->result.status == Submission::Status::Passed || reading.assumptions.empty())
        continue;
      std::unique_ptr<SubmissionGrader> next = mark(reading);
      bool isBetter = next->result.status == Submission::Status::Error
                          ? best->result.status == Submission::Status::Error && reading.appendedSource.empty()
                          : next->result.points >= best->result.points || exercise.modes.partialCredit;
      if (next->result.status == Submission::Status::Passed || (rank == 0 && isBetter))
        best = std::move(next);
    }
  }
  if (gaveUp && best->result.status != Submission::Status::Passed)
    best->result.remarks.emplace_back(
        "the search for other names of its actions gave up, so it may be right under some");
  return best->finishWithHintsAndCredit(level >= HintLevel::LineToEdit, slips);
}

/// Gives a text with errors the points that it would earn after the best single-token correction. Its status remains
/// Error.
static void awardCreditForTypo(Submission &result, Exercise &exercise, const SubmittedFile &file, HintLevel level,
                               const Budget &budget) {
  auto first = std::ranges::find(result.diagnostics, PlacedDiagnostic::Error, &PlacedDiagnostic::severity);
  if (first == result.diagnostics.end() || first->file != file.path)
    return;
  for (const std::string &text : singleTokenFixes(result.text, *first))
    if (SubmissionGrader(exercise, file, level, budget).compile({text}).isLoaded())
      if (Submission next = gradeText(exercise, file, text, 1, level, budget); next.points > result.points)
        std::tie(result.points, result.remarks) = std::tie(next.points, next.remarks);
}

Submission gradeFile(Exercise &exercise, const SubmittedFile &file, HintLevel level, const Budget &budget) {
  auto saved = std::ranges::find(file.filesOfStudent, file.path, &SavedFile::path);
  Expected<std::string> text = saved == file.filesOfStudent.end() ? readSavedText(file.path)
                               : saved->readError.empty()         ? Expected<std::string>(saved->text)
                                                                  : problem(saved->readError);
  Submission result;
  if (!text)
    result.diagnostics.push_back({PlacedDiagnostic::Error, toString(text.takeError())});
  else if (StringRef(*text).trim().empty())
    result.diagnostics.push_back({PlacedDiagnostic::Error, "the file is empty"});
  else
    result = gradeText(exercise, file, *text, 0, level, budget);
  if (exercise.modes.partialCredit && result.status == Submission::Status::Error)
    awardCreditForTypo(result, exercise, file, level, budget);
  for (const PlacedDiagnostic &diagnostic : result.diagnostics)
    if (diagnostic.severity == PlacedDiagnostic::Error && result.groupingKey.empty())
      result.groupingKey = diagnostic.message;
  result.groupingKey += std::to_string(result.points);
  return result;
}

} // namespace tenon
