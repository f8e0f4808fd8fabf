//===- HoleSketch.cpp - A text with holes ---------------------------------===//

#include "HoleSketch.h"

#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon {

static bool isAtHole(const Diagnostic &diagnostic) {
  return diagnostic.severity == Severity::Error && spellingOf(diagnostic.range) == HoleSpelling;
}

bool hasHoles(Frontend &frontend) {
  return frontend.format() == InputFormat::Source && !frontend.files().empty() &&
         any_of(frontend.diagnosticEngine().all(), isAtHole);
}

/// Removes the errors that merely report a hole (`??`), and returns their ranges. The parser emits these first, so a
/// second error at the same hole is a real one and is kept.
static std::vector<SMRange> extractHoleErrors(DiagnosticEngine &diagnostics) {
  std::vector<SMRange> places;
  DenseSet<const char *> seen;
  for (const Diagnostic &diagnostic : diagnostics.takeSince(0))
    if (isAtHole(diagnostic) && seen.insert(diagnostic.range.Start.getPointer()).second)
      places.push_back(diagnostic.range);
    else
      diagnostics.add(diagnostic);
  return places;
}

/// Returns true if a hole is allowed at `place`, and otherwise reports an error. `hole` is null if the syntax there
/// cannot be filled.
static bool checkPlaceOfHole(SMRange place, const HoleSite *hole, Frontend &frontend) {
  const ast::Definition *around = nullptr;
  for (const ast::Definition *definition : frontend.files().back().definitions)
    if (StringRef text = spellingOf(definition->range);
        text.begin() <= place.Start.getPointer() && place.End.getPointer() <= text.end())
      around = definition;
  const auto *process = dyn_cast_or_null<ast::ProcessDefinition>(around);
  DiagnosticEngine &diagnostics = frontend.diagnosticEngine();
  if (!around)
    diagnostics.error(place, "a hole cannot stand in an included file")
        .note("move this definition into the file that you repair");
  else if (around->given)
    diagnostics.error(place, "a hole cannot stand in a `given` definition")
        .note("a repair never changes what is given; remove that word, or write out what is meant");
  else if (isa<ast::GoalDefinition, ast::InvariantDefinition, ast::FormulaDefinition, ast::FluentDefinition,
               ast::ProgressDefinition, ast::RestrictionDefinition>(around) ||
           (process && (process->modifiers.property || process->modifiers.observer)))
    diagnostics.error(place, "a hole cannot stand in a property or a goal")
        .note("these decide how holes are filled, so write out what is meant");
  else if (!hole)
    diagnostics.error(place, "a hole cannot stand here")
        .note("`??` stands for a condition, a value or one simple statement of a component, outside of types and "
              "`assert`, or for a guard or an index of a process");
  else
    return true;
  return false;
}

HoleSketch::HoleSketch(Frontend &frontend) : frontend(frontend) {
  const MemoryBuffer &buffer = *frontend.sourceManager().getMemoryBuffer(frontend.files().back().bufferId);
  text = buffer.getBuffer();
  file = buffer.getBufferIdentifier();
}

bool HoleSketch::findHolesAndMakeDraft(const SemaOptions &options, const Budget &budget) {
  return locateHoles(options) && makeDraft(options, budget);
}

bool HoleSketch::locateHoles(SemaOptions options) {
  constexpr size_t MaxHoles = 32;
  DiagnosticEngine &diagnostics = frontend.diagnosticEngine();
  std::vector<SMRange> places = extractHoleErrors(diagnostics);
  if (places.size() > MaxHoles)
    diagnostics.error(places[MaxHoles], "a file can have at most " + Twine(MaxHoles) + " holes")
        .note("each hole multiplies the search, so write out those that you know");
  if (diagnostics.hasErrors())
    return false;
  NamedValues values;
  options.values = &values;
  Meanings meanings(frontend.files());
  meanings.check(frontend.sourceManager(), options);
  ArrayRef<HoleSite> found = meanings.holes();
  for (SMRange place : places) {
    const HoleSite *hole = find_if(found, [&](const HoleSite &one) { return one.range.Start == place.Start; });
    if (checkPlaceOfHole(place, hole == found.end() ? nullptr : hole, frontend))
      holes.emplace_back(holeWithVocabulary(*hole, meanings, values, text));
  }
  return !diagnostics.hasErrors();
}

/// Searches greedily for a filling that compiles. It starts with the shortest texts, and changes one hole at a time if
/// that reduces the errors.
bool HoleSketch::makeDraft(const SemaOptions &options, const Budget &budget) {
  std::vector<std::vector<const Fillings::Candidate *>> tries;
  for (Fillings &fillings : holes) {
    std::vector<const Fillings::Candidate *> &own = tries.emplace_back();
    for (unsigned size = 0; size <= tuning::MaxDraftTextSize; ++size)
      for (const Fillings::Candidate &one : fillings.candidatesOfSize(size).take_front(tuning::MaxDraftTextsPerSize))
        own.push_back(&one);
    if (own.empty()) {
      frontend.diagnosticEngine()
          .error(fillings.hole.range, "nothing that is in scope fits this hole")
          .note("declare a variable for it, or write a record with a hole for each field, as in `{??, ??}`");
      return false;
    }
    draftFilling.push_back(own.front());
  }
  // Sema may stop at the first error of a statement, so a later error position also counts as progress.
  auto badness = [&](LoadedModel &loaded, const HoleFilling &filling) {
    const DiagnosticEngine &found = loaded.frontend().diagnosticEngine();
    const SourceMgr &sources = found.sourceManager();
    std::vector<ptrdiff_t> rests;
    for (const Diagnostic &one : found.all())
      if (one.severity == Severity::Error &&
          sources.FindBufferContainingLoc(one.range.Start) == sources.getMainFileID())
        rests.push_back(text.end() - locationInSketch(one.range.Start, sources, filling).getPointer());
    return std::pair(found.errorCount(), rests);
  };
  draft = std::make_unique<LoadedModel>(filledText(draftFilling), file, options, budget);
  for (auto [hole, own] : enumerate(tries))
    for (size_t next = 1; next < own.size() && !draft->isLoaded(); ++next) {
      if (budget.exceeded() != Budget::Limit::None)
        return false;
      HoleFilling other = draftFilling;
      other[hole] = own[next];
      auto loaded = std::make_unique<LoadedModel>(filledText(other), file, options, budget);
      if (badness(*loaded, other) < badness(*draft, draftFilling)) {
        draft = std::move(loaded);
        draftFilling = other;
      }
    }
  if (!draft->isLoaded())
    adoptDiagnostics(*draft, draftFilling);
  return draft->isLoaded();
}

/// Returns the offset of a hole's text in the filled source.
size_t HoleSketch::offsetOf(size_t hole, const HoleFilling &filling) const {
  size_t offset = holes[hole].hole.range.Start.getPointer() - text.begin();
  for (const Fillings::Candidate *earlier : ArrayRef(filling).take_front(hole))
    offset = offset + earlier->text.size() - HoleSpelling.size();
  return offset;
}

std::string HoleSketch::filledText(const HoleFilling &filling) const {
  std::string filled = text.str();
  for (auto [hole, one] : enumerate(filling))
    filled.replace(offsetOf(hole, filling), HoleSpelling.size(), one->text);
  return filled;
}

SourceEdit HoleSketch::editOfDraft(size_t hole, const Fillings::Candidate &other) const {
  return {offsetOf(hole, draftFilling), draftFilling[hole]->text.size(), other.text};
}

/// Maps a location in the filled source back to the source with holes. Both include the same files in the same order.
/// Returns an invalid location for an imported file.
SMLoc HoleSketch::locationInSketch(SMLoc place, const SourceMgr &filled, const HoleFilling &filling) const {
  unsigned id = filled.FindBufferContainingLoc(place);
  if (id == 0 || id > frontend.sourceManager().getNumBuffers())
    return {};
  size_t offset = place.getPointer() - filled.getMemoryBuffer(id)->getBufferStart();
  for (size_t hole = id == filled.getMainFileID() ? holes.size() : 0; hole-- > 0;) {
    size_t begin = offsetOf(hole, filling), end = begin + filling[hole]->text.size();
    SMRange range = holes[hole].hole.range;
    if (offset >= begin)
      return offset < end ? range.Start : SMLoc::getFromPointer(range.End.getPointer() + (offset - end));
  }
  return SMLoc::getFromPointer(frontend.sourceManager().getMemoryBuffer(id)->getBuffer().substr(offset).data());
}

void HoleSketch::adoptDiagnostics(LoadedModel &filled, const HoleFilling &filling) {
  const DiagnosticEngine &found = filled.frontend().diagnosticEngine();
  auto relocate = [&](Diagnostic &diagnostic) {
    diagnostic.range = {locationInSketch(diagnostic.range.Start, found.sourceManager(), filling),
                        locationInSketch(diagnostic.range.End, found.sourceManager(), filling)};
  };
  frontend.diagnosticEngine().takeSince(0); // Drop the parser's warnings, which the filled text repeats.
  for (Diagnostic diagnostic : found.all()) {
    // If there are errors, omit the warnings, which may be about the draft's arbitrary filling.
    if (found.hasErrors() && diagnostic.severity != Severity::Error)
      continue;
    relocate(diagnostic);
    for_each(diagnostic.notes, relocate);
    frontend.diagnosticEngine().add(diagnostic);
  }
}

} // namespace tenon
