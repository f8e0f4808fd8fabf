//===- Marking.cpp - From one file to its marks ---------------------------===//

#include "Marking.h"

#include "Hints.h"

#include "tenon/Edit/FileDiff.h"
#include "tenon/Formats/Formats.h"
#include "tenon/Lower/Participants.h"
#include "tenon/Lts/Minimize.h"
#include "tenon/Syntax/Tokens.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SHA256.h"

using namespace llvm;

namespace tenon {

namespace {

class Marking {
public:
  Marking(Exercise &exercise, const HandedFile &file, HintLevel level, const Budget &budget)
      : exercise(exercise), file(file), level(level) {
    limits.inherit(budget);
    limits.setMaxStates(exercise.options.searchStates);
  }

  Submission run() {
    if (Error error = readSavedText(file.path).moveInto(result.text))
      result.diagnostics.push_back({"error", toString(std::move(error))});
    else if (StringRef(result.text).trim().empty())
      result.diagnostics.push_back({"error", "the file is empty"});
    else if (load())
      judge();
    // A warning often tells the edit.
    if (loaded && (result.status == "error" || level == HintLevel::Edit))
      result.diagnostics = placed(diagnostics());
    for (const PlacedDiagnostic &diagnostic : result.diagnostics)
      if (diagnostic.severity == "error" && result.likeness.empty())
        result.likeness = diagnostic.message;
    return result;
  }

private:
  DiagnosticEngine &diagnostics() { return loaded->frontend().diagnosticEngine(); }

  bool definesSystem(StringRef text) const {
    Frontend other;
    other.overlay = [](StringRef) { return "//"; };
    other.parseText(text, "");
    return any_of(other.files().back().definitions,
                  [&](const ast::Definition *one) { return one->name.name == exercise.mainSystem(); });
  }

  /// A loose file has no folder of its own where other submissions lie: a file beside it may belong to any that is
  /// graded with it, and a folder beside it to anybody.
  bool isOwn(StringRef real) const {
    if (!isWithin(real, file.home) || is_contained(exercise.files, real))
      return false;
    if (!file.isLoose)
      return true;
    bool isBeside = sys::path::parent_path(real) == file.home;
    return none_of(
        isBeside ? exercise.handedIn : modelsBelow(file.home, exercise.files), [&](const std::string &other) {
          if (!isWithin(other, file.home) || other == realPathOf(file.path) || is_contained(exercise.files, other))
            return false;
          std::string text = expectedToStdOptional(readSavedText(other)).value_or("");
          return StringRef(text).contains(exercise.mainSystem()) && definesSystem(text);
        });
  }

  /// A file that may not be read is replaced by a comment, so that no message can quote it.
  std::optional<std::string> readIncluded(StringRef path) {
    if (auto handout = exercise.handouts.find(sys::path::filename(path, sys::path::Style::windows));
        handout != exercise.handouts.end())
      return handout->second;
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

  bool load() {
    auto overlay = [this](StringRef path) { return readIncluded(path); };
    loaded = std::make_unique<LoadedModel>(result.text, file.path, exercise.settings, limits, overlay);
    if (!loaded->isGood()) {
      // The student's own goals do not count, so neither do mistakes in them.
      std::string text = result.text;
      for (const ast::Definition *definition : loaded->frontend().files().back().definitions)
        for (const char &c : isa<ast::GoalDefinition>(definition) ? spellingOf(definition->range) : "")
          text[&c - loaded->text().begin()] = c == '\n' ? c : ' ';
      loaded = std::make_unique<LoadedModel>(text, file.path, exercise.settings, limits, overlay);
    }
    result.lacksSystem = !(loaded->isGood() ? loaded->theModel().findDefinition(exercise.mainSystem()).has_value()
                                            : StringRef(result.text).contains(exercise.mainSystem()));
    if (!refused.empty())
      reportRefused();
    else if (loaded->isGood() && result.lacksSystem)
      diagnostics().error(loaded->definitions().back()->name.range,
                          Twine(loaded->theModel().definitions.empty() ? "the file has no process; " : "") +
                              "the system has to be called '" + exercise.mainSystem() + "'");
    return !diagnostics().hasErrors();
  }

  /// No goal can object to what it does not see.
  void refuseHiding(const GradedSystem &system, const Alphabet &visible, ArrayRef<Participant> participants) {
    const Model &model = loaded->theModel();
    for (const Participant &who : participants) {
      std::vector<LabelId> written;
      for (const Participant::Part &part : who.parts)
        written.push_back(part.written);
      if (const ProcessModel *process = model.findProcess(who.leaf.definition); process && process->hiding) {
        ProcessModel open = *process;
        open.hiding.reset();
        if (LtsRef lts = exercise.unwatched(loaded->lowering(), system).process(open, who.leaf.arguments))
          written = lts->alphabet().labels();
      }
      SystemLeaf leaf = who.leaf;
      erase_if(leaf.operations, [](const auto &operation) { return operation->kind >= LabelOperation::Kind::Hide; });
      for (LabelId own : written)
        for (LabelId label : labelsInSystem(own, leaf, *model.labels))
          if (StringRef name = model.labels->text(label); system.watched.contains(label) && !visible.contains(label) &&
                                                          none_of(visible.labels(), [&](LabelId shown) {
                                                            return isLabelPrefix(name, model.labels->text(shown));
                                                          })) {
            diagnostics().error(placeOfAction(who, own, model),
                                "'" + name + "' counts in this exercise, and must not be hidden by `\\` or `@`");
            return;
          }
    }
  }

  void findLines(const std::string &action, ArrayRef<Participant> participants) {
    const LabelTable &labels = *loaded->theModel().labels;
    std::set<int> lines;
    for (const Participant &who : participants)
      for (const Participant::Part &part : who.parts)
        if (StringRef name = labels.text(part.label); part.isChannel ? isLabelPrefix(name, action) : name == action)
          if (const ast::Definition *definition = loaded->definitionOf(who.leaf.definition))
            for (const TextToken &token : tokenize(spellingOf(definition->range)))
              if (token.text == lastWordOf(labels.text(part.written)))
                lines.insert(int(std::count(loaded->text().begin(), token.text.begin(), '\n') + 1));
    result.lines[action].assign(lines.begin(), lines.end());
  }

  /// The least deterministic system with some runs is unique, and so is the numbering of its states.
  std::string digestOfRuns(const Lts &visible) const {
    std::string text;
    raw_string_ostream os(text);
    writeAut(cantFail(minimized(visible, Equivalence::Trace, Budget())), os);
    return toHex(SHA256::hash(arrayRefFromStringRef(text)));
  }

  void judge() {
    Lowering lowering = exercise.unwatched(loaded->lowering(), exercise.systems.front());
    SystemVersions versions = exercise.lowerSystems(lowering, exercise.systems.front());
    std::vector<Participant> participants;
    for (auto [system, version] : zip(exercise.systems, versions))
      if (version) {
        std::vector<Participant> own = participantsOf(system.name, lowering);
        refuseHiding(system, version->network.visibleAlphabet(), own);
        append_range(participants, own);
      }
    if (diagnostics().hasErrors())
      return;
    Mark behavior = exercise.compareAll(versions, lowering);
    if (versions.empty() || (behavior.verdict == "unknown" && exercise.needsSameBehavior())) {
      result.status = "undecided";
      result.reason = lowering.describeLimit();
      return;
    }
    result.marks = exercise.checkGoals(versions, lowering, *loaded, loaded->text());
    result.marks.push_back(behavior);
    bool passes = all_of(drop_end(result.marks, exercise.needsSameBehavior() ? 0 : 1), std::mem_fn(&Mark::holds));
    result.status = passes ? "passed" : "failed";
    if (!result.marks.back().holds())
      for (std::optional<SystemVersion> &version : versions)
        result.likeness += !version                                ? "missing"
                           : version->compose(FewStates, lowering) ? digestOfRuns(*version->visible)
                                                                   : result.text;
    for (auto [criterion, mark] : zip(exercise.criteria, result.marks)) {
      result.points += mark.holds() ? criterion.points : 0;
      result.likeness += mark.verdict;
      if (level < HintLevel::Run || (&mark == &result.marks.back() && !exercise.needsSameBehavior()))
        mark = {mark.verdict};
      for (const std::string &action : concat<std::string>(mark.trace, mark.cycle))
        if (!result.lines.contains(action))
          findLines(action, participants);
    }
    if (!passes && level >= HintLevel::Place && !is_contained(versions, std::nullopt))
      addHints(versions, lowering);
  }

  void addHints(SystemVersions &versions, Lowering &lowering) {
    // Where the behavior has to be the same and is not, only a system that differs is worth editing.
    bool isAnySuspect = result.marks.back().holds() || !exercise.needsSameBehavior();
    std::optional<MendedText> mended;
    for (auto [system, version] : zip(exercise.systems, versions))
      if (!mended && (isAnySuspect || !exercise.compare(system, *version, lowering).holds()) &&
          system.reference.compose(UINT64_MAX, lowering))
        mended = findHints(exercise, system, *loaded, file.path);
    if (!mended)
      return;
    for (const GradeHint &hint : mended->hints)
      result.hints.push_back({hint.line, level == HintLevel::Edit ? hint.edit : ""});
    if (level == HintLevel::Edit)
      result.diff = diffOfFiles(FileChange{file.path, loaded->text(), mended->text});
  }

  Exercise &exercise;
  const HandedFile &file;
  HintLevel level;
  Budget limits;
  std::unique_ptr<LoadedModel> loaded;
  std::vector<std::string> refused;
  Submission result;
};

} // namespace

Submission markFile(Exercise &exercise, const HandedFile &file, HintLevel level, const Budget &budget) {
  return Marking(exercise, file, level, budget).run();
}

} // namespace tenon
