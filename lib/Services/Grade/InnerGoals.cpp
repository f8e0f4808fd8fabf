//===- InnerGoals.cpp - Goals that look at variables or threads -----------===//

#include "InnerGoals.h"

#include "Assumptions.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Lower/Finite/SystemGraph.h"

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

static bool readsVariables(const TemporalFormula &formula, const Model &model) {
  return (formula.op == TemporalFormula::Op::Fluent && model.fluents[formula.fluent].condition) ||
         (formula.lhs && readsVariables(*formula.lhs, model)) || (formula.rhs && readsVariables(*formula.rhs, model));
}

bool needsInternalState(const Goal &goal, const Model &model) {
  const ObserverModel *observer = model.findObserver(goal.property.text);
  const AssertionModel *assertion = model.findAssertion(goal.property.text);
  // A liveness goal under the default fairness, or with crashes, depends on the submission's threads, which an LTS does
  // not show.
  const SystemModel *data = model.findSystem(goal.subject.text);
  bool needsThreads =
      data && (goal.fairness == Goal::Fairness::Default || canCrash(*data)) &&
      (assertion ? !isSafety(model, *assertion->formula) : !model.findProgressTests(goal.property.text).empty());
  return goal.kind == Goal::Kind::StuckFree || goal.kind == Goal::Kind::RaceFree ||
         goal.fairness == Goal::Fairness::Weak || needsThreads || !goal.mapping.empty() ||
         (observer && !observer->conditions.empty()) || (assertion && readsVariables(*assertion->formula, model));
}

std::string sourceOfGoal(const Goal &goal) {
  if (!goal.isPart)
    return spellingOf(goal.range).str();
  if (goal.kind == Goal::Kind::Satisfies)
    return formatv("check {0} satisfies {1};", goal.subject.text, goal.property.text);
  StringRef aim = goal.kind == Goal::Kind::ErrorFree      ? "errorfree"
                  : goal.kind == Goal::Kind::DeadlockFree ? "deadlockfree"
                                                          : "stuckfree";
  return formatv("check {0} {1};", aim, goal.subject.text);
}

static std::vector<TextToken> codeTokensOf(StringRef text) {
  std::vector<TextToken> tokens = tokenize(text);
  erase_if(tokens, [](const TextToken &token) { return token.kind == TextToken::Kind::Comment; });
  return tokens;
}

/// Returns true if the token is a lowercase name followed by `(`, which distinguishes a function from an action or a
/// variable.
static bool isFunctionNameAt(ArrayRef<TextToken> tokens, size_t position) {
  return tokens[position].kind == TextToken::Kind::LowerName && position + 1 < tokens.size() &&
         tokens[position + 1].text == "(";
}

/// Returns the names of the functions that are declared as operations. An operation's name is also an action, so no
/// function with such a name may be renamed.
static StringSet<> namesOfOperations(ArrayRef<const ast::Definition *> definitions) {
  StringSet<> names;
  auto note = [&](const ast::Statement *statement) {
    if (const auto *function = dyn_cast<ast::FunctionStatement>(statement); function && function->isOperation)
      names.insert(function->name.name);
  };
  for (const ast::Definition *definition : definitions)
    if (const auto *function = dyn_cast<ast::FunctionDefinition>(definition))
      note(function->function);
    else if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for_each(component->items, note);
  return names;
}

/// Returns the names of the sets, records and typedefs that are used where variables are declared.
static StringSet<> namesOfTypes(ArrayRef<const ast::Definition *> definitions) {
  StringSet<> words, names;
  for (const ast::Definition *definition : definitions)
    if (isa<ast::SharedDefinition, ast::ChannelDefinition, ast::StructDefinition, ast::TypedefDefinition,
            ast::ComponentDefinition>(definition))
      for (const TextToken &token : tokenize(spellingOf(definition->range)))
        if (token.text != definition->name.name)
          words.insert(token.text);
  for (const ast::Definition *definition : definitions)
    if (isa<ast::SetDefinition, ast::StructDefinition, ast::TypedefDefinition>(definition) &&
        words.contains(definition->name.name))
      names.insert(definition->name.name);
  return names;
}

/// Returns the source positions of all names that refer to a constant, a type, a component or an invariant.
/// Capitalization cannot identify such names, since they may be lowercase like actions and variables.
static DenseSet<const char *> placesOfDefinedNames(const LoadedModel &exercise) {
  using Kind = SymbolKind;
  SymbolTable symbols = Meanings(exercise.frontend().files()).symbolTable();
  DenseSet<const char *> places;
  for (const Occurrence &name : symbols.occurrences())
    if (is_contained(
            {Kind::Constant, Kind::Range, Kind::Set, Kind::Record, Kind::Type, Kind::Component, Kind::Invariant},
            symbols[name.symbol].kind))
      places.insert(name.range.Start.getPointer());
  return places;
}

namespace {

/// Copies pieces of the exercise and the definitions that they need, with a suffix appended to each definition's name.
class DefinitionCopier {
public:
  DefinitionCopier(const LoadedModel &exercise, ArrayRef<GradedSystem> graded, const GoalAdaptation &fit,
                   std::string suffix)
      : exerciseDefinitions(exercise.definitions()), definedNamePositions(placesOfDefinedNames(exercise)),
        adaptation(fit), suffix(std::move(suffix)),
        neededDefinitions(fit.sharedVariablesToCopy.begin(), fit.sharedVariablesToCopy.end()) {
    DefinitionGraph mentions(exercise);
    StringSet<> parts;
    for (const GradedSystem &system : graded) {
      gradedSystemByName[system.name] = &system;
      for (const auto &part : mentions.dependenciesOf(system.name))
        parts.insert(part.getKey());
    }
    StringSet<> operations = namesOfOperations(exerciseDefinitions),
                types = fit.usesSubmissionTypes ? namesOfTypes(exerciseDefinitions) : StringSet<>();
    for (const ast::Definition *definition : exerciseDefinitions)
      if (StringRef name = definition->name.name; !gradedSystemByName.contains(name) && !operations.contains(name) &&
                                                  !types.contains(name) &&
                                                  !(isa<ast::ComponentDefinition>(definition) && parts.contains(name)))
        copyableDefinitionsByName[name].push_back(definition);
  }

  enum class TextKind { PlainSource, Composition, GeneratedGoal };

  /// Returns `text` with the names of copied definitions and graded systems replaced, and records the definitions that
  /// it refers to. `text` must point into the exercise's source, unless `piece` is GeneratedGoal.
  std::string renameReferences(StringRef text, TextKind piece = TextKind::PlainSource) {
    std::vector<SourceEdit> edits;
    std::vector<TextToken> tokens = codeTokensOf(text);
    for (auto [position, token] : enumerate(tokens))
      if (auto found = copyableDefinitionsByName.find(token.text);
          found != copyableDefinitionsByName.end() &&
          (token.kind == TextToken::Kind::UpperName || isFunctionNameAt(tokens, position) ||
           definedNamePositions.contains(token.text.data()) || piece == TextKind::GeneratedGoal)) {
        edits.push_back({size_t(token.text.end() - text.begin()), 0, suffix});
        neededDefinitions.insert(found->second.begin(), found->second.end());
      } else if (const GradedSystem *system = gradedSystemByName.lookup(token.text)) {
        // For a variable access `System.x`, use the student's own definition, since the generated composition that
        // relabels it has no variables.
        StringRef rest = text.substr(token.text.end() - text.begin());
        bool hasVariable = rest.size() > 1 && rest.front() == '.';
        std::string name = hasVariable ? system->submittedName : system->gradedDefinition;
        if (piece == TextKind::Composition && adaptation.blockedActionsOfSystem.contains(system->name))
          name = system->name + "_blocking";
        edits.push_back({size_t(token.text.begin() - text.begin()), token.text.size(), name});
      }
    return "\n" + applyEdits(text, edits);
  }

  /// Returns the renamed source of all definitions that earlier calls of renameReferences() need, directly or
  /// indirectly.
  std::string sourceOfNeededDefinitions(const SemaOptions &options) {
    // NOLINTNEXTLINE(modernize-loop-convert): the loop appends to the list.
    for (size_t next = 0; next < neededDefinitions.size(); ++next)
      renameReferences(spellingOf(neededDefinitions[next]->range));
    std::string text;
    for (const ast::Definition *definition : exerciseDefinitions) {
      if (!neededDefinitions.contains(definition))
        continue;
      std::string name = definition->name.name.str();
      const auto *constant = dyn_cast<ast::ConstDefinition>(definition);
      auto value = constant ? options.overrides.find(name) : options.overrides.end();
      bool isOverridden = value != options.overrides.end();
      if (constant &&
          constant->type) // Print a typed constant separately, since its declaration may define other constants too.
        text += formatv("\nconst{0} {1}{2} = {3};", renameReferences(spellingOf(constant->type->range)), name, suffix,
                        isOverridden ? value->second : renameReferences(spellingOf(constant->value->range)));
      else if (isOverridden)
        text += formatv(constant->isDirective ? "\n#define {0}{1} {2}" : "\nconst {0}{1} = {2}", name, suffix,
                        value->second);
      else if (!definition->continues)
        text +=
            renameReferences(spellingOf(definition->range),
                             isa<ast::CompositeDefinition>(definition) ? TextKind::Composition : TextKind::PlainSource);
    }
    return text;
  }

private:
  std::vector<const ast::Definition *> exerciseDefinitions;
  DenseSet<const char *> definedNamePositions;
  const GoalAdaptation &adaptation;
  std::string suffix;
  StringMap<const GradedSystem *> gradedSystemByName;
  StringMap<SmallVector<const ast::Definition *, 1>> copyableDefinitionsByName;
  SetVector<const ast::Definition *> neededDefinitions;
};

} // namespace

std::string goalTextToAdd(const Goal &goal, const LoadedModel &exercise, ArrayRef<GradedSystem> graded,
                          const SemaOptions &options, const GoalAdaptation &fit) {
  DefinitionCopier lender(exercise, graded, fit, "_");
  std::string last;
  for (const ast::Definition *restriction : ungradedRestrictions(exercise, graded))
    if (is_contained(restrictionsOf(goal.subject.text, exercise.theModel()), restriction) ||
        is_contained(restrictionsOf(goal.property.text, exercise.theModel()), restriction))
      last += lender.renameReferences(spellingOf(restriction->range));
  last += goal.isPart ? lender.renameReferences(sourceOfGoal(goal), DefinitionCopier::TextKind::GeneratedGoal)
                      : lender.renameReferences(spellingOf(goal.range));
  std::string text = lender.sourceOfNeededDefinitions(options);
  for (const GradedSystem &system : graded)
    if (fit.blockedActionsOfSystem.contains(system.name))
      text += formatv("\n{0}_lacks = END + {{{1}}.\n||{0}_blocking = ({2} || {0}_lacks).", system.name,
                      fit.blockedActionsOfSystem.lookup(system.name), system.gradedDefinition);
  return text + last + "\n";
}

std::string boundTextToAdd(const ast::Definition &bound, size_t number, const LoadedModel &exercise,
                           ArrayRef<GradedSystem> graded, const SemaOptions &options, const GoalAdaptation &fit) {
  DefinitionCopier lender(exercise, graded, fit, "_bound" + std::to_string(number));
  std::string last = lender.renameReferences(spellingOf(bound.range));
  return lender.sourceOfNeededDefinitions(options) + last + "\n";
}

StringSet<> builtinsShadowedBy(const LoadedModel &submission, StringRef added, const LoadedModel &exercise) {
  std::vector<const ast::Definition *> definitions = submission.definitions();
  StringSet<> own = namesOfOperations(definitions), hidden;
  for (const ast::Definition *definition : definitions)
    if (isa<ast::FunctionDefinition>(definition))
      own.insert(definition->name.name);
  // The exercise's functions have been renamed, so any other call in `added` is of an operation or a built-in function.
  StringSet<> operations = namesOfOperations(exercise.definitions());
  std::vector<TextToken> tokens = codeTokensOf(added);
  for (auto [position, token] : enumerate(tokens))
    if (isFunctionNameAt(tokens, position) && own.contains(token.text) && !operations.contains(token.text) &&
        (position == 0 || (tokens[position - 1].text != "." && tokens[position - 1].text != "step")))
      hidden.insert(token.text);
  return hidden;
}

std::string withFunctionsRenamed(StringRef text, const StringSet<> &names) {
  if (names.empty())
    return text.str();
  std::vector<SourceEdit> edits;
  std::vector<TextToken> tokens = codeTokensOf(text);
  for (auto [position, token] : enumerate(tokens))
    if (names.contains(token.text) && isFunctionNameAt(tokens, position))
      edits.push_back({size_t(token.text.end() - text.begin()), 0, "_own"});
  return applyEdits(text, edits);
}

} // namespace tenon
