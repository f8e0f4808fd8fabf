//===- Assumptions.cpp - Bounds and fairness in a grade -------------------===//

#include "Assumptions.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

std::vector<const ast::Definition *> restrictionsOf(StringRef system, const Model &model) {
  std::vector<const ast::Definition *> all;
  if (const SystemModel *data = model.findSystem(system))
    for (const Restriction &restriction : data->restrictions)
      if (restriction.sourceDefinition)
        all.push_back(restriction.sourceDefinition);
  return all;
}

static bool restrictsGradedSystem(const ast::Definition *definition, ArrayRef<GradedSystem> graded,
                                  const Model &model) {
  return any_of(
      graded, [&](const GradedSystem &system) { return is_contained(restrictionsOf(system.name, model), definition); });
}

static bool isBoundDefinition(const ast::Definition *definition) {
  const auto *restriction = dyn_cast<ast::RestrictionDefinition>(definition);
  return restriction && restriction->isBound;
}

std::vector<const ast::Definition *> ungradedRestrictions(const LoadedModel &exercise, ArrayRef<GradedSystem> graded) {
  std::vector<const ast::Definition *> all = exercise.definitions();
  erase_if(all, [&](const ast::Definition *one) {
    return !isa<ast::RestrictionDefinition>(one) || restrictsGradedSystem(one, graded, exercise.theModel());
  });
  return all;
}

std::vector<const ast::Definition *> boundsOfReference(const Exercise &exercise) {
  std::vector<const ast::Definition *> all = exercise.sourceModel().definitions();
  erase_if(all, [&](const ast::Definition *one) {
    return !isBoundDefinition(one) || !restrictsGradedSystem(one, exercise.systems, exercise.sourceModel().theModel());
  });
  return all;
}

std::vector<TextOverwrite> editsRemovingBounds(const LoadedModel &submission) {
  std::vector<TextOverwrite> places;
  for (const ast::Definition *definition : submission.definitions())
    if (isBoundDefinition(definition))
      places.push_back({spellingOf(definition->range)});
  return places;
}

static std::vector<const ComponentModel *> componentsIn(StringRef system, const Model &model) {
  std::vector<const ComponentModel *> components;
  if (const SystemModel *data = model.findSystem(system))
    for (const SystemLeaf &leaf : data->leaves)
      if (leaf.component)
        components.push_back(leaf.component);
  return components;
}

std::vector<TextOverwrite> editsRemovingExcessFairness(const LoadedModel &submission, const Exercise &exercise) {
  bool hasMarks = false, hasStrong = false;
  for (const GradedSystem &system : exercise.systems)
    for (const ComponentModel *component : componentsIn(system.name, exercise.sourceModel().theModel())) {
      hasMarks |= component->fairness.isValid();
      hasStrong |= component->hasStrongFairness;
    }
  std::vector<TextOverwrite> words;
  for (const ast::Definition *definition : submission.definitions())
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *fair = node.as<ast::FairStatement>(); fair && !(fair->isStrong ? hasStrong : hasMarks))
        words.push_back({spellingOf(fair->range).take_front(fair->word().size()), hasMarks ? "weak" : ""});
      return true;
    });
  return words;
}

static bool hasToken(StringRef text, StringRef word) {
  return is_contained(map_range(tokenize(text), std::mem_fn(&TextToken::text)), word);
}

static bool beginsByLockingMutex(const ast::Statement *statement) {
  if (const auto *block = dyn_cast<ast::BlockStatement>(statement))
    return !block->items.empty() && beginsByLockingMutex(block->items.front());
  const auto *simple = dyn_cast<ast::StepStatement>(statement);
  return isa<ast::SynchronizedStatement>(statement) ||
         (simple && simple->step.kind == ast::SimpleStatement::Kind::Call &&
          spellingOf(simple->step.target->range).split('(').first.rtrim().ends_with(".lock"));
}

static std::vector<const ast::IdleStatement *> idleStatementsIn(const ast::Definition *definition) {
  std::vector<const ast::IdleStatement *> found;
  ast::walk(definition, [&](ast::Node node) {
    if (const auto *idle = node.as<ast::IdleStatement>())
      found.push_back(idle);
    return true;
  });
  return found;
}

/// Adds edits that erase the submission's `idle` annotations unless the reference solution justifies them.
/// - A component keeps `idle` if the reference's component of the same name can be idle.
/// - A component that the reference lacks may be a server. It keeps `idle` if the reference uses `idle` or has fewer
///   components than the submission.
/// - `idle` on a mutex acquisition stays only if the reference has such an annotation too.
static void addEditsRemovingExcessIdle(const LoadedModel &submission, const Exercise &exercise,
                                       std::vector<TextOverwrite> &words) {
  const LoadedModel &reference = exercise.sourceModel();
  StringSet<> idleNames, components;
  bool locksIdly = false;
  for (const ast::Definition *definition : reference.definitions()) {
    if (hasToken(spellingOf(definition->range), "idle"))
      idleNames.insert(definition->name.name);
    if (isa<ast::ComponentDefinition>(definition))
      components.insert(definition->name.name);
    for (const ast::IdleStatement *idle : idleStatementsIn(definition))
      locksIdly |= beginsByLockingMutex(idle->marked);
  }
  DefinitionGraph mentions(reference);
  auto isIdle = [&](const StringSet<> &parts) {
    return any_of(parts.keys(), [&](StringRef part) { return idleNames.contains(part); });
  };
  bool mayHaveServer = any_of(exercise.systems, [&](const GradedSystem &system) {
    return isIdle(mentions.dependenciesOf(system.name)) ||
           componentsIn(system.gradedDefinition, submission.theModel()).size() >
               componentsIn(system.name, reference.theModel()).size();
  });
  for (const ast::SourceFile &file : submission.frontend().files())
    for (const ast::Definition *definition :
         file.isLibrary ? ArrayRef<const ast::Definition *>() : ArrayRef(file.definitions)) {
      StringRef name = definition->name.name;
      bool counts =
          components.contains(name)
              ? isIdle(mentions.dependenciesOf(name, [&](StringRef part) { return components.contains(part); }))
              : mayHaveServer;
      for (const ast::IdleStatement *idle : idleStatementsIn(definition))
        if (!counts || (beginsByLockingMutex(idle->marked) && !locksIdly))
          words.push_back({spellingOf(idle->range).take_front(StringRef("idle").size())});
    }
}

std::vector<TextOverwrite> editsRemovingWaitAnnotations(const LoadedModel &submission, const Exercise &exercise) {
  std::vector<TextOverwrite> words;
  if (!submission.isLoaded())
    return words;
  addEditsRemovingExcessIdle(submission, exercise, words);
  auto isInExercise = [&](StringRef word) {
    return any_of(exercise.sourceModel().definitions(),
                  [&](const ast::Definition *one) { return hasToken(spellingOf(one->range), word); });
  };
  for (const ast::Definition *definition : submission.definitions())
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition);
        component && component->crash.isValid() && !isInExercise(component->restarts ? "restart" : "crash")) {
      StringRef whole = spellingOf(component->range), crash = spellingOf(component->crash);
      size_t offset = crash.begin() - whole.begin();
      bool keepsDot = component->isAutomaton && !whole.take_front(offset).rtrim().ends_with(".");
      words.push_back({keepsDot ? crash : whole.substr(offset)});
    }
  StringRef open = warningName(Warning::OpenChannel);
  if (!exercise.sourceModel().theModel().spawned.empty() && !exercise.sourceModel().text().contains(open))
    for (const ast::SourceFile &file : submission.frontend().files())
      for (const ast::Comment &comment : file.comments)
        if (StringRef text = spellingOf(comment.range); text.contains(open) && !file.isLibrary)
          words.push_back({text});
  return words;
}

bool hasUnfairStatement(StringRef system, const Model &model) {
  return any_of(componentsIn(system, model), [](const ComponentModel *one) { return one->unfair.isValid(); });
}

} // namespace tenon
