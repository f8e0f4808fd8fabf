//===- GivenRevision.cpp - What a given text has changed ------------------===//

#include "GivenRevision.h"

#include "QuestionChanges.h"

#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Repair/Edits/Synchronization.h"

using namespace llvm;

namespace tenon {

static std::vector<ModelEdit> claimingEditsOf(LoadedModel &given, FaultyModel &faulty) {
  std::vector<RepairQuestion> questions;
  for (const Aim &aim : faulty.aims)
    questions.push_back(aim.question);
  auto wordsOf = [&](LoadedModel &loaded) {
    return expectedToStdOptional(wordsFor(loaded, Mentions(loaded), faulty.question, questions, faulty.settings.sema));
  };
  std::optional<EditWords> before = wordsOf(faulty.original), after = given.isGood() ? wordsOf(given) : std::nullopt;
  if (!before || !after)
    return {};
  before->guessesConditions = false;
  std::vector<ModelEdit> edits = editsOf(*before);
  addSynchronizations(edits, *before);
  if (std::optional<ModelEdit> condition = changedConditionOf(*before, *after))
    edits.push_back(*condition);
  const std::string &system = faulty.question.system;
  assignClaims(edits, *before, faulty.regret.factsAbout(system), system, faulty.original.lowering());
  // The search has reasons to call some locks a guess.
  erase_if(edits,
           [](const ModelEdit &edit) { return edit.claim == RepairKind::Guess && edit.kind != EditKind::NewLock; });
  spareTests(edits, *before, faulty.regret.forbiddenWords());
  edits = editsThatGive(before->text, after->text, edits);
  if (std::optional<ModelEdit> locks = edits.empty() ? addedLocksOf(before->text, after->text) : std::nullopt)
    edits.push_back(*locks);
  return edits;
}

static bool declaresSeveralNames(const ast::Definition &definition) {
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&definition))
    return shared->declaration.items.size() > 1;
  const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition);
  return channel && channel->names.size() > 1;
}

/// The name of the definition within which some code stands. It is empty if there is none, or no single one.
static std::string ownerOfCode(StringRef code, const LoadedModel &loaded) {
  for (const ast::Definition *definition : loaded.frontend().files().back().definitions)
    if (StringRef text = spellingOf(definition->range); text.begin() < code.begin() && code.end() <= text.end())
      return declaresSeveralNames(*definition) ? "" : nameOf(*definition).str();
  return "";
}

std::vector<FoundRepair::Change> changesByLines(const LoadedModel &original, const LoadedModel &given) {
  std::vector<FoundRepair::Change> changes;
  for (const ChangedLines &lines : changedLinesOf(original.text(), given.text()))
    changes.push_back({lines.before.empty() ? ownerOfCode(lines.after, given) : ownerOfCode(lines.before, original),
                       lines.description,
                       static_cast<unsigned>(std::count(original.text().begin(), lines.before.begin(), '\n') + 1)});
  return changes;
}

Revision revisionOf(LoadedModel &given, FaultyModel &faulty) {
  Revision revision;
  revision.isByHand = true;
  FoundRepair &repair = revision.repair;
  repair.text = given.text();
  StringRef text = faulty.original.text();
  auto lineAt = [&](size_t offset) { return static_cast<unsigned>(text.take_front(offset).count('\n') + 1); };
  LoadedModel edited = faulty.load(withGoalsOf(faulty.original, given));
  Mentions mentions(faulty.original);
  for (const ModelEdit &edit : claimingEditsOf(edited, faulty)) {
    repair.kind = edit.claim;
    revision.kinds.push_back(edit.kind);
    revision.evidence = edit.evidence;
    append_range(revision.exempt, edit.actions);
    for (StringSet<> changed = mentions.changedBy(faulty.original, edit.changes); StringRef name : changed.keys())
      revision.changed.insert(name);
    if (!edit.description.empty())
      repair.changes.push_back({edit.definition.str(), edit.description, lineAt(edit.changes.front().offset)});
  }
  if (repair.changes.empty())
    repair.changes = changesByLines(faulty.original, edited.isGood() ? edited : given);
  return revision;
}

} // namespace tenon
