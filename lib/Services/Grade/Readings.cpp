//===- Readings.cpp - What a student may have meant -----------------------===//

#include "Readings.h"

#include "BrokenText.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

void blankOut(std::string &text, size_t offset, size_t size) {
  for (char &c : MutableArrayRef(text.data() + offset, size))
    c = c == '\n' ? c : ' ';
}

/// Returns the main file's definitions that contain errors, once for each error.
static std::vector<BrokenPiece> definitionsWithErrors(LoadedModel &loaded) {
  auto offsetOf = [&](const char *place) { return size_t(place - loaded.text().begin()); };
  std::vector<BrokenPiece> pieces;
  for (const Diagnostic &error : loaded.frontend().diagnosticEngine().all())
    for (const ast::Definition *definition : loaded.frontend().files().back().definitions) {
      StringRef own = spellingOf(definition->range);
      const char *place = error.range.Start.getPointer();
      if (error.severity == Severity::Error && own.begin() <= place && place < own.end())
        pieces.push_back(
            {offsetOf(own.begin()), offsetOf(own.end()), offsetOf(place), error.message, definition->name.name.str()});
    }
  return pieces;
}

/// Blanks out the parts of the main file that have errors, and adds the names that they define to `broken`.
static void blankOutErroneousParts(LoadedModel &loaded, Interpretation &reading, StringSet<> &broken) {
  std::vector<BrokenPiece> pieces = findBrokenPieces(reading.text);
  if (pieces.empty())
    pieces = definitionsWithErrors(loaded);
  for (const BrokenPiece &piece : pieces) {
    StringRef text = reading.text;
    if (text.slice(piece.begin, piece.end).trim().empty())
      continue;
    reading.assumptions.push_back(formatv("line {0} does not matter, although it has an error: {1}",
                                          text.take_front(piece.errorOffset).count('\n') + 1, piece.message));
    blankOut(reading.text, piece.begin, piece.end - piece.begin);
    broken.insert(piece.definedName);
  }
}

/// Returns the definitions that the student could have meant as the graded `system`. Specifications and parts of other
/// definitions are excluded, since they may be correct even if the student's whole system is wrong. A part is allowed
/// if its name matches apart from case, or if the exercise has several graded systems.
static std::vector<StringRef> candidateDefinitionsFor(const GradedSystem &system, const Exercise &exercise,
                                                      LoadedModel &loaded) {
  const Model &model = loaded.theModel();
  if (model.findDefinition(system.name))
    return {system.name};
  DefinitionGraph mentions(loaded);
  StringSet<> means;
  std::vector<StringRef> names;
  for (const ast::Definition *definition : loaded.definitions()) {
    StringRef name = definition->name.name;
    if (loaded.definitionOf(name) != definition || isDeclaredProperty(name, model) != system.isProperty)
      continue;
    names.push_back(name);
    // A composite that only adds a priority to one process is usually a test of it, so that process stays a candidate.
    const auto *composite = dyn_cast<ast::CompositeDefinition>(definition);
    if (exercise.systems.size() == 1 &&
        !(composite && composite->priority && spellingOf(definition->range).count("||") == 1))
      for (StringSet<> parts = mentions.dependenciesOf(name); StringRef part : parts.keys())
        if (part != name)
          means.insert(part);
  }
  for (const Goal &goal : model.goals)
    if (!system.isProperty)
      means.insert(subjectAndPropertyOf(goal).second);
  auto isAlike = [&](StringRef name) { return name.equals_insensitive(system.name); };
  erase_if(names, [&](StringRef name) {
    return !isAlike(name) &&
           (means.contains(name) || std::ranges::count(exercise.systems, name, &GradedSystem::name) > 0);
  });
  std::stable_partition(names.begin(), names.end(), isAlike);
  names.resize(std::min(names.size(), tuning::MaxLenientSystemCandidates));
  return names;
}

using NamedRenaming = std::pair<StringRef, Renaming>;

/// Finds renamings for each candidate definition in `names`. Returns them all, sorted by similarity to the reference
/// solution, best first.
static std::vector<NamedRenaming> rankedRenamingsOf(const GradedSystem &system, ArrayRef<StringRef> names,
                                                    const Exercise &exercise, LoadedModel &loaded, bool &gaveUp) {
  std::vector<NamedRenaming> all;
  for (StringRef name : names) {
    Lowering lowering = exercise.loweringWithoutProperties(loaded.lowering(), system);
    Lowered<SystemVersion> version = SystemVersion::lower(*exercise.options.checkOptions.engines, name, lowering);
    lowering.theDiagnostics().takeSince(0);
    std::vector<Renaming> found;
    if (version) {
      version->gradedLabels = version->network.visibleAlphabet();
      found = findRenamings(exercise, system.forComparisonWith(*version), version->network, gaveUp);
    }
    // Without a renaming, as for a system too large to search, assume that the action names are right. Grading will
    // show whether they are.
    if (found.empty())
      found.push_back({.matchesReference = version.has_value()});
    for (Renaming &renaming : found)
      all.emplace_back(name, std::move(renaming));
  }
  std::ranges::stable_sort(all, std::greater(), [](const NamedRenaming &one) {
    return std::pair(one.second.matchesReference, one.second.similarityToReference);
  });
  return all;
}

static void addRenamingAssumptions(const GradedSystem &system, const NamedRenaming &meaning, const Model &model,
                                   Interpretation &reading) {
  const auto &[name, renaming] = meaning;
  reading.systemNames.emplace_back(name, name);
  if (name != system.name)
    reading.assumptions.push_back(formatv("{0} stands for {1}", name, system.name));
  for (const auto &[from, to] : renaming.changedPatterns)
    reading.assumptions.push_back(formatv("{0} stands for {1}", from, to));
  if (renaming.changedPatterns.empty())
    return;
  std::set<std::string> pairs;
  for (auto [own, wanted] : renaming.newLabelOf) {
    LabelPath from = system.labels->path(own), to = system.labels->path(wanted);
    // In a system with data, relabel a whole channel at once (`c/d` rather than `c[0]/d[0]`). Otherwise list even the
    // unchanged labels, so that relabeling `a` does not also affect `a.b`.
    bool hasData = model.findSystem(name) != nullptr;
    while (hasData && from.size() > 1 && to.size() > 1 && from.back() == to.back()) {
      from = from.drop_back();
      to = to.drop_back();
    }
    if (!hasData || from != to)
      pairs.insert(sourceName(to) + "/" + sourceName(from));
  }
  reading.systemNames.back().second = system.name + "_renamed";
  reading.appendedSource +=
      formatv("\n||{0} = ({1})/{{{2}}.", reading.systemNames.back().second, name, join(pairs, ", "));
}

std::vector<Interpretation> lenientInterpretations(const Exercise &exercise, const std::string &text,
                                                   function_ref<LoadedModel &(const Interpretation &)> load,
                                                   bool &gaveUp) {
  Interpretation plain{text};
  StringSet<> broken;
  LoadedModel *loaded = &load(plain);
  for (size_t iteration = 0; !loaded->isLoaded(); ++iteration, loaded = &load(plain)) {
    size_t before = plain.assumptions.size();
    blankOutErroneousParts(*loaded, plain, broken);
    if (iteration == tuning::MaxLenientErrorRemovalPasses || plain.assumptions.size() == before)
      return {};
  }
  DefinitionGraph mentions(*loaded);
  auto isBroken = [&](StringRef name) { return broken.contains(name); };
  std::vector<std::vector<NamedRenaming>> meanings;
  for (const GradedSystem &system : exercise.systems) {
    if (!loaded->theModel().findDefinition(system.name) &&
        any_of(broken.keys(), [&](StringRef name) { return name.equals_insensitive(system.name); }))
      return {};
    std::vector<StringRef> names = candidateDefinitionsFor(system, exercise, *loaded);
    // Exclude candidates that depend on a name whose definition was blanked out for an error, since that name may have
    // been defined twice. Also exclude candidates already chosen for an earlier system.
    erase_if(names, [&](StringRef name) {
      StringSet<> parts = mentions.dependenciesOf(name);
      return any_of(parts.keys(), isBroken) ||
             any_of(meanings, [&](const auto &earlier) { return !earlier.empty() && earlier.front().first == name; });
    });
    std::vector<NamedRenaming> &own =
        meanings.emplace_back(rankedRenamingsOf(system, names, exercise, *loaded, gaveUp));
    // The student's real definition of the system may have errors or be missing. In that case, do not grade a
    // dissimilar definition in its place.
    if (!own.empty() && !own.front().first.equals_insensitive(system.name) && !own.front().second.matchesReference &&
        own.front().second.similarityToReference < 0.5 && (!broken.empty() || meanings.size() > 1))
      own.clear();
    if (own.empty() && (meanings.size() == 1 || loaded->theModel().findDefinition(system.name)))
      return {};
  }
  std::vector<Interpretation> readings;
  for (size_t rank = 0; rank < tuning::MaxLenientInterpretations; ++rank) {
    Interpretation reading = plain;
    bool isNew = false;
    for (auto [system, own] : zip(exercise.systems, meanings)) {
      bool mayPass = rank < own.size() && (own[rank].second.matchesReference || !exercise.requiresReferenceBehavior());
      isNew |= mayPass;
      addRenamingAssumptions(system, own.empty() ? NamedRenaming(system.name, {}) : own[mayPass ? rank : 0],
                             loaded->theModel(), reading);
    }
    if (rank == 0 || isNew)
      readings.push_back(std::move(reading));
  }
  return readings;
}

std::vector<std::string> singleTokenFixes(StringRef text, const PlacedDiagnostic &error) {
  size_t line = 0;
  for (size_t number = 1; number < error.begin.line; ++number)
    line = text.find('\n', line) + 1;
  std::vector<TextToken> tokens = tokenize(text);
  erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
  auto offsetOf = [&](const TextToken &token) { return size_t(token.text.begin() - text.begin()); };
  size_t at =
      partition_point(tokens, [&](const TextToken &token) { return offsetOf(token) + 1 < line + error.begin.column; }) -
      tokens.begin();
  std::vector<std::string> texts;
  if (at < tokens.size() && !error.suggestedName.empty())
    texts.push_back(applyEdits(text, {{offsetOf(tokens[at]), tokens[at].text.size(), error.suggestedName}}));
  for (size_t i = at - std::min<size_t>(at, 2); i < std::min(at + 1, tokens.size()); ++i)
    for (StringRef sign : {"", ".", ",", "(", ")", "[", "]", "{", "}", "->", "|", "||", "=", "==", ";", ":", ".."}) {
      size_t begin = offsetOf(tokens[i]), size = tokens[i].text.size();
      texts.push_back(applyEdits(text, {{begin, size, sign.str() + " "}}));
      if (!sign.empty())
        texts.push_back(applyEdits(text, {{begin + size, 0, sign.str() + " "}}));
    }
  // A wrong arrow, such as `=>` or `- >`, may be two tokens.
  for (size_t i = at - std::min<size_t>(at, 1); i <= at && i + 1 < tokens.size(); ++i)
    if (tokens[i].kind == TextToken::Kind::Operator && tokens[i + 1].text == ">")
      texts.push_back(
          applyEdits(text, {{offsetOf(tokens[i]), tokens[i].text.size(), ""}, {offsetOf(tokens[i + 1]), 1, "->"}}));
  return texts;
}

} // namespace tenon
