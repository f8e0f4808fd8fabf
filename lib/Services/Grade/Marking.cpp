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

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SHA256.h"

using namespace llvm;

namespace tenon {

static std::vector<TextOverwrite> withoutGoals(const LoadedModel &submission) {
  std::vector<TextOverwrite> places;
  for (const ast::Definition *definition : submission.definitions())
    if (isa<ast::GoalDefinition>(definition))
      places.push_back({spellingOf(definition->range)});
  return places;
}

namespace {

/// Grades one interpretation of a submitted file: the text as written, or a variant that lenient grading has produced.
class Marking {
public:
  Marking(Exercise &exercise, const SubmittedFile &file, HintLevel level, const Budget &budget)
      : exercise(exercise), file(file), level(std::min(level, exercise.options.hints)) {
    limits.inherit(budget);
    limits.setMaxStates(exercise.options.searchStates);
  }

  LoadedModel &compile(const Reading &chosen) {
    reading = chosen;
    overwritten.clear();
    keepsBounds = false;
    useReading();
    loaded = load();
    // If the text has errors, blank out the student's own goals, which are not graded, and try again.
    if (!loaded->isGood() && overwrite(withoutGoals(*loaded)))
      loaded = load();
    if (overwrite(withoutExcessFairness(*loaded, exercise)))
      loaded = load();
    if (overwrite(withoutWaitAnnotations(*loaded, exercise)))
      loaded = load();
    exchangeBounds();
    spelledSteps = exercise.settings.sema.spelledSteps;
    return *loaded;
  }

  /// Compiles and grades an interpretation of the student's original `text`.
  void run(const std::string &text, const Reading &chosen) {
    result.text = text;
    result.assumptions = chosen.assumptions;
    compile(chosen);
    if (!isComplete())
      return;
    judge();
    // After an error, retry with plain step labels (`put` for `put[1]`), since labels with arguments fail if an action has the same name as a step.
    if (diagnostics().hasErrors() && !wantedSteps.empty()) {
      wantedSteps.clear();
      versions.clear();
      withoutMonitors.reset();
      compile(chosen);
      judge();
    }
    if (keepsBounds)
      result.remarks.emplace_back("its own `bound` counts, because it lacks a variable of the exercise's");
  }

  /// Adds the hints, partial credit and diagnostics. `slips` is the number of typos already corrected in the text.
  Submission finish(bool searchesEdits, unsigned slips) {
    useReading();
    if (result.status == Submission::Status::Failed && searchesEdits && !is_contained(versions, std::nullopt))
      addHints();
    if (exercise.modes.partialCredit &&
        (result.status == Submission::Status::Failed || (result.status == Submission::Status::Passed && slips > 0)))
      giveCredit(slips);
    // Show warnings only with errors or at the highest hint level, since they often reveal the fix.
    if (result.status == Submission::Status::Error || level == HintLevel::Edit)
      result.diagnostics = placed(diagnostics());
    erase_if(result.diagnostics, [&](const PlacedDiagnostic &one) {
      return !reading.appendedSource.empty() && one.file == file.path &&
             one.begin.line > StringRef(result.text).count('\n') + 1;
    });
    return result;
  }

  Submission result;

private:
  void useReading() {
    exercise.settings.sema.spelledSteps = spelledSteps;
    for (auto [number, system] : enumerate(exercise.systems))
      std::tie(system.submittedName, system.own) =
          reading.names.empty() ? std::pair(system.name, system.name) : reading.names[number];
  }

  std::unique_ptr<LoadedModel> load() {
    auto overlay = [this](StringRef path) -> std::optional<std::string> {
      if (auto found = overwritten.find(path); found != overwritten.end())
        return found->second + "\n//"; // Append a comment, since an empty file is an error.
      return readIncluded(path);
    };
    std::string text =
        (overwritten.contains(file.path) ? overwritten[file.path].substr(0, reading.text.size()) : reading.text) +
        reading.appendedSource;
    return loadWithArguments(wantedSteps, exercise.settings.sema, [&] {
      return std::make_unique<LoadedModel>(text, file.path, exercise.settings.sema, limits, overlay);
    });
  }

  /// Overwrites parts of the files for the next load, preserving all positions. Returns true if there were any changes.
  bool overwrite(ArrayRef<TextOverwrite> changes) {
    const SourceMgr &sources = loaded->frontend().sourceManager();
    for (const TextOverwrite &change : changes) {
      const MemoryBuffer &buffer =
          *sources.getMemoryBuffer(sources.FindBufferContainingLoc(SMLoc::getFromPointer(change.place.begin())));
      std::string &text = overwritten.try_emplace(buffer.getBufferIdentifier(), buffer.getBuffer()).first->second;
      size_t offset = change.place.begin() - buffer.getBufferStart();
      blankOut(text, offset, change.place.size());
      text.replace(offset, change.text.size(), change.text);
    }
    return !changes.empty();
  }

  /// Appends a bound of the exercise to the text. Returns false if it does not compile with the submission's variables.
  bool addBound(const ast::Definition &bound, size_t number) {
    std::string before = reading.appendedSource;
    for (bool usesSubmissionTypes : {false, true}) {
      reading.appendedSource = before + boundToAdd(bound, number, exercise.source(), exercise.systems,
                                                   exercise.settings.sema, {usesSubmissionTypes, {}, {}});
      if (load()->isGood())
        return true;
    }
    reading.appendedSource = before;
    return false;
  }

  /// Replaces the student's `bound` definitions with the exercise's. If one of the exercise's does not compile in the submission, which then has different variables, the student's are kept.
  void exchangeBounds() {
    std::vector<TextOverwrite> own = withoutBounds(*loaded);
    std::vector<const ast::Definition *> bounds = boundsOfReference(exercise);
    if (own.empty() && bounds.empty())
      return;
    StringMap<std::string> before = overwritten;
    overwrite(own);
    for (auto [number, bound] : enumerate(bounds))
      keepsBounds |= !addBound(*bound, number) && !own.empty();
    if (keepsBounds)
      overwritten = std::move(before);
    loaded = load();
  }

  DiagnosticEngine &diagnostics() { return loaded->frontend().diagnosticEngine(); }

  bool definesSystem(StringRef text) const {
    Frontend other;
    other.overlay = [](StringRef) { return "//"; };
    other.parseText(text, "");
    return any_of(other.files().back().definitions,
                  [&](const ast::Definition *one) { return one->name.name == exercise.mainSystem(); });
  }

  /// Returns true if the file at the canonical path `real` belongs to this submission, and so may be included. If the submission has no folder of its own, the file belongs to it only if no other submission could claim it.
  bool isOwn(StringRef real) const {
    if (!isWithin(real, file.includeRoot) || is_contained(exercise.files, real))
      return false;
    if (!file.lacksOwnFolder)
      return true;
    bool isBeside = sys::path::parent_path(real) == file.includeRoot;
    return none_of(isBeside ? exercise.submittedPaths : modelsBelow(file.includeRoot, exercise.files),
                   [&](const std::string &other) {
                     if (!isWithin(other, file.includeRoot) || other == realPathOf(file.path) ||
                         is_contained(exercise.files, other))
                       return false;
                     std::string text = expectedToStdOptional(readSavedText(other)).value_or("");
                     // With lenient grading, the graded system may have any name, so every file that this submission does not mention may be another submission.
                     return (StringRef(text).contains(exercise.mainSystem()) && definesSystem(text)) ||
                            (exercise.modes.lenient && !StringRef(reading.text).contains(sys::path::filename(other)));
                   });
  }

  static const char *whyWithoutText(const SavedFile &saved) {
    if (!saved.problem.empty())
      return "it could not be read";
    return isModelName(saved.path) || saved.path.ends_with(".aut") ? "it is empty"
                                                                   : "its name does not end in .fsp, .lts or .txt";
  }

  /// Returns the text of an included file from the student's in-memory files. If no path matches, matches by file name alone, since Moodle and Canvas exports change paths. A file that is not found is treated as empty.
  std::string readSaved(StringRef path) {
    SmallString<128> plain = path;
    sys::path::remove_dots(plain, /*remove_dot_dot=*/true);
    StringRef name = sys::path::filename(path, sys::path::Style::windows);
    auto found =
        find_if(file.own, [&](const SavedFile &one) { return sys::path::remove_leading_dotslash(one.path) == plain; });
    if (found == file.own.end())
      found = find_if(file.own, [&](const SavedFile &one) {
        return name.equals_insensitive(one.name) ||
               (one.upload && one.path.ends_with(std::to_string(one.upload) + "_" + name.str()));
      });
    if (found == file.own.end() || found->text.empty()) {
      leftOut.insert(
          "'" + name.str() + "' is left out, because " +
          (found == file.own.end() ? "it is no handout and none of this student's files" : whyWithoutText(*found)));
      return "//";
    }
    // Return a file's text only for the first path that matched it. The front end detects repeated includes by path, so it would otherwise include the file twice.
    return found->path != file.path && paths.try_emplace(found->path, plain).first->second == plain ? found->text
                                                                                                    : "//";
  }

  /// Returns the text of an included file. A forbidden file is replaced by an empty comment, so that no message can
  /// quote it.
  std::optional<std::string> readIncluded(StringRef path) {
    if (auto handout = exercise.handouts.find(sys::path::filename(path, sys::path::Style::windows));
        handout != exercise.handouts.end())
      return handout->second;
    if (!file.own.empty())
      return readSaved(path);
    std::string real = realPathOf(path);
    if (real.empty() && !sys::fs::exists(path))
      return std::nullopt;
    if (isOwn(real))
      if (std::optional<std::string> text = expectedToStdOptional(readSavedText(real)); text && !definesSystem(*text)) {
        if (!is_contained(result.includes, real))
          result.includes.push_back(real);
        return text;
      }
    refused.push_back(path.str());
    return "//";
  }

  void reportRefused() {
    diagnostics().takeSince(0);
    SMRange place;
    for (const ast::Definition *definition : loaded->definitions())
      if (isa<ast::IncludeDefinition, ast::ImportDefinition>(definition) &&
          spellingOf(definition->range).contains(sys::path::filename(refused.front())))
        place = definition->range;
    diagnostics().error(place, "a submission may read only handouts, and files that do not define " +
                                   exercise.mainSystem() + " in a folder that is its own alone");
  }

  bool isComplete() {
    result.lacksSystem = !(loaded->isGood() ? loaded->theModel().findDefinition(exercise.mainSystem()).has_value()
                                            : StringRef(result.text).contains(exercise.mainSystem()));
    bool isMissing = loaded->isGood() && !loaded->theModel().findDefinition(exercise.systems.front().own);
    if (!loaded->isGood() || isMissing)
      append_range(result.remarks, leftOut);
    if (!refused.empty())
      reportRefused();
    else if (isMissing)
      diagnostics().error(loaded->definitions().back()->name.range,
                          Twine(loaded->theModel().definitions.empty() ? "the file has no process; " : "") +
                              "the system has to be called '" + exercise.mainSystem() + "'");
    return !diagnostics().hasErrors();
  }

  /// Reports an error if the submission hides a graded action, which the goals could then not observe.
  void refuseHiding(const GradedSystem &system, const Alphabet &visible, ArrayRef<Participant> participants) {
    const Model &model = loaded->theModel();
    for (const Participant &who : participants) {
      std::vector<LabelId> written;
      for (const Participant::Part &part : who.parts)
        written.push_back(part.written);
      if (const ProcessModel *process = model.findProcess(who.leaf.definition); process && process->hiding) {
        ProcessModel open = *process;
        open.hiding.reset();
        if (LtsRef lts = exercise.withoutMonitors(loaded->lowering(), system).process(open, who.leaf.arguments).value_or(nullptr))
          written = lts->alphabet().labels();
      }
      SystemLeaf leaf = who.leaf;
      erase_if(leaf.operations, [](const auto &operation) { return operation->kind >= LabelOperation::Kind::Hide; });
      for (LabelId own : written)
        for (LabelId label : labelsInSystem(own, leaf, *model.labels))
          if (StringRef name = model.labels->text(label);
              system.watchedLabels.contains(label) && !visible.contains(label) &&
              none_of(visible.labels(), [&](LabelId shown) { return model.labels->covers(label, shown); })) {
            diagnostics().error(placeOfAction(who, own, model),
                                "'" + name + "' counts in this exercise, and must not be hidden by `\\` or `@`");
            return;
          }
    }
  }

  void findLines(const std::string &action, ArrayRef<Participant> participants) {
    const LabelTable &labels = *loaded->theModel().labels;
    LabelId done = LabelTable::Tau;
    labels.lookup(action, done);
    std::set<int> lines;
    for (const Participant &who : participants)
      for (const Participant::Part &part : who.parts)
        if (part.isChannel ? labels.covers(part.label, done) : part.label == done)
          if (const ast::Definition *definition = loaded->definitionOf(who.leaf.definition))
            for (const TextToken &token : tokenize(spellingOf(definition->range)))
              if (token.text == lastWordOf(labels.path(part.written)))
                lines.insert(int(std::count(loaded->text().begin(), token.text.begin(), '\n') + 1));
    result.lines[action].assign(lines.begin(), lines.end());
  }

  /// Returns a hash of the traces of an LTS. Equal trace sets give equal hashes, since the minimal deterministic LTS and its state numbering are unique.
  std::string digestOfRuns(const Lts &visible) const {
    std::string text;
    raw_string_ostream os(text);
    writeAut(cantFail(minimized(visible, Equivalence::Trace, Budget())), os);
    return toHex(SHA256::hash(arrayRefFromStringRef(text)));
  }

  void judge() {
    Lowering &lowering =
        withoutMonitors.emplace(exercise.withoutMonitors(loaded->lowering(), exercise.systems.front()));
    Lowered<SystemVersions> lowered = exercise.lowerSystems(lowering, exercise.systems.front());
    versions = lowered ? std::move(*lowered) : SystemVersions();
    std::vector<Participant> participants;
    for (auto [system, version] : zip(exercise.systems, versions))
      if (version) {
        std::vector<Participant> own = participantsOf(system.own, lowering);
        refuseHiding(system, version->network.visibleAlphabet(), own);
        exercise.reportModelErrors(system, lowering);
        append_range(participants, own);
      }
    if (diagnostics().hasErrors())
      return;
    Mark behavior = exercise.compareAll(versions, lowering);
    if (versions.empty() || (behavior.verdict == Mark::Verdict::Unknown && exercise.needsSameBehavior())) {
      result.status = Submission::Status::Undecided;
      result.reason = (lowered ? LoweringFailure::fromExhaustedBudget(lowering.theBudget()) : lowered.error()).reason;
      return;
    }
    result.marks = exercise.checkGoals(versions, lowering, *loaded, loaded->text());
    result.marks.push_back(behavior);
    if (std::string dropped = describeDroppedPart(exercise, versions, lowering, *loaded, loaded->text());
        !dropped.empty()) {
      result.groupingKey += dropped;
      for (Mark &mark : result.marks)
        if (mark.holds())
          mark = {.verdict = Mark::Verdict::Vacuous, .reason = dropped};
    }
    bool passes = all_of(drop_end(result.marks, exercise.needsSameBehavior() ? 0 : 1), std::mem_fn(&Mark::holds));
    result.status = passes ? Submission::Status::Passed : Submission::Status::Failed;
    if (!result.marks.back().holds())
      for (std::optional<SystemVersion> &version : versions)
        result.groupingKey += !version                                ? "missing"
                              : version->compose(FewStates, lowering) ? digestOfRuns(*version->visible)
                                                                      : result.text;
    for (auto [criterion, mark] : zip(exercise.criteria, result.marks)) {
      result.points += mark.holds() ? criterion.points : 0;
      result.groupingKey += mark.word();
      if (level < HintLevel::Run || (&mark == &result.marks.back() && !exercise.needsSameBehavior()))
        mark = {mark.verdict};
      for (const std::string &action : concat<std::string>(mark.trace, mark.cycle))
        if (!result.lines.contains(action))
          findLines(action, participants);
    }
  }

  void addHints() {
    Lowering &lowering = *withoutMonitors;
    // If the submission must match the reference's behavior and does not, edit only the systems that differ from their references.
    bool isAnySuspect = result.marks.back().holds() || !exercise.needsSameBehavior();
    for (auto [system, version] : zip(exercise.systems, versions))
      if (!mended && (isAnySuspect || !exercise.compare(system, *version, lowering).holds()) &&
          system.reference.compose(UINT64_MAX, lowering))
        mended = findHints(exercise, system.forComparisonWith(*version), *loaded, file.path);
    if (!mended || level < HintLevel::Place)
      return;
    for (const GradeHint &hint : mended->hints)
      result.hints.push_back({hint.line, level == HintLevel::Edit ? hint.edit : ""});
    if (mended->needsReview)
      result.remarks.emplace_back("the hints need review: with them the goals hold, but the behavior differs from the "
                                  "solution's");
    // Exclude from the diff what was blanked or appended for grading.
    auto own = [&](StringRef text) { return text.drop_back(reading.appendedSource.size()); };
    if (level == HintLevel::Edit)
      result.diff = diffOfFiles(FileChange{file.path, result.text,
                                           applyEdits(result.text, lineEdits(own(loaded->text()), own(mended->text)))});
  }

  /// Returns the mean similarity of the submitted systems to their references, from 0 to 1. A system that is too large to compose scores 1, since it is clearly a serious attempt. A small system scores 0 if its reference is too large to compose.
  double closeness() {
    double sum = 0;
    for (auto [system, version] : zip(exercise.systems, versions))
      if (version && !version->compose(FewStates, *withoutMonitors))
        sum += 1;
      else if (SystemVersion reference = version ? system.forComparisonWith(*version).reference : SystemVersion();
               version && reference.compose(ManyStates, *withoutMonitors))
        sum += closenessOf(*version->visible, *reference.visible);
    return sum / double(versions.size());
  }

  /// Awards partial credit: 80% if one small edit fixes the submission, and 60% for two small edits or a large one. Otherwise the credit is lower, in proportion to the similarity to the reference solution.
  void giveCredit(unsigned slips) {
    constexpr double OneEdit = 0.8, TwoEdits = 0.6;
    double most = 0;
    for (const Criterion &criterion : exercise.criteria)
      most += criterion.points;
    unsigned edits = slips + (result.status == Submission::Status::Passed ? 0
                              : !mended                                   ? 3
                              : mended->isSmallEdit                       ? 1
                                                                          : 2);
    if (edits <= 2) {
      result.points = most * (edits == 1 ? OneEdit : TwoEdits);
      result.remarks.emplace_back(edits == 1 ? "partial credit: one small edit fixes it"
                                             : "partial credit: two small edits or a larger one fix it");
    } else {
      double share = closeness();
      result.points = TwoEdits * share * (result.points + most) / 2;
      result.remarks.push_back(formatv("partial credit: its closeness to the solution is {0:F0}%", 100 * share));
    }
    result.points = std::round(100 * result.points) / 100;
  }

  Exercise &exercise;
  const SubmittedFile &file;
  HintLevel level;
  Budget limits;
  Reading reading;
  std::unique_ptr<LoadedModel> loaded;
  StringMap<std::string> overwritten; ///< Maps a file's path to the modified text that is loaded instead of the file.
  StringSet<> wantedSteps = exercise.spelledSteps;
  std::optional<StringSet<>> spelledSteps; ///< The subset of `requestedStepsWithArguments` with which the submission compiles.
  bool keepsBounds = false;
  std::vector<std::string> refused;
  std::set<std::string> leftOut;
  StringMap<std::string> paths; ///< Maps each in-memory file to the path by which it was first included.
  std::optional<Lowering> withoutMonitors;
  SystemVersions versions;
  std::optional<HintedText> mended;
};

} // namespace

/// Grades a text as written and, with `--lenient`, under alternative interpretations. An interpretation never lowers the points, except with partial credit, which uses the interpretation closest to the reference solution.
static Submission markText(Exercise &exercise, const SubmittedFile &file, const std::string &text, unsigned slips,
                           HintLevel level, const Budget &budget) {
  auto mark = [&](const Reading &reading) {
    auto marking = std::make_unique<Marking>(exercise, file, level, budget);
    marking->run(text, reading);
    return marking;
  };
  std::unique_ptr<Marking> best = mark({text});
  bool gaveUp = false;
  if (exercise.modes.lenient && best->result.status != Submission::Status::Passed) {
    Marking scratch(exercise, file, level, budget);
    auto load = [&](const Reading &reading) -> LoadedModel & { return scratch.compile(reading); };
    for (auto [rank, reading] : enumerate(lenientReadings(exercise, text, load, gaveUp))) {
      if (best->result.status == Submission::Status::Passed || reading.assumptions.empty())
        continue;
      std::unique_ptr<Marking> next = mark(reading);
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
  return best->finish(level >= HintLevel::Place, slips);
}

/// Gives a text with errors the points that it would earn after the best single-token correction. Its status remains
/// Error.
static void creditSlip(Submission &result, Exercise &exercise, const SubmittedFile &file, HintLevel level,
                       const Budget &budget) {
  auto first = std::ranges::find(result.diagnostics, PlacedDiagnostic::Error, &PlacedDiagnostic::severity);
  if (first == result.diagnostics.end() || first->file != file.path)
    return;
  for (const std::string &text : singleTokenFixes(result.text, *first))
    if (Marking(exercise, file, level, budget).compile({text}).isGood())
      if (Submission next = markText(exercise, file, text, 1, level, budget); next.points > result.points)
        std::tie(result.points, result.remarks) = std::tie(next.points, next.remarks);
}

Submission gradeFile(Exercise &exercise, const SubmittedFile &file, HintLevel level, const Budget &budget) {
  auto saved = std::ranges::find(file.own, file.path, &SavedFile::path);
  Expected<std::string> text = saved == file.own.end()  ? readSavedText(file.path)
                               : saved->problem.empty() ? Expected<std::string>(saved->text)
                                                        : problem(saved->problem);
  Submission result;
  if (!text)
    result.diagnostics.push_back({PlacedDiagnostic::Error, toString(text.takeError())});
  else if (StringRef(*text).trim().empty())
    result.diagnostics.push_back({PlacedDiagnostic::Error, "the file is empty"});
  else
    result = markText(exercise, file, *text, 0, level, budget);
  if (exercise.modes.partialCredit && result.status == Submission::Status::Error)
    creditSlip(result, exercise, file, level, budget);
  for (const PlacedDiagnostic &diagnostic : result.diagnostics)
    if (diagnostic.severity == PlacedDiagnostic::Error && result.groupingKey.empty())
      result.groupingKey = diagnostic.message;
  result.groupingKey += std::to_string(result.points);
  return result;
}

} // namespace tenon
