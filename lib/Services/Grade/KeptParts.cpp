//===- KeptParts.cpp - Threads and assertions that a submission must keep -===//

#include "KeptParts.h"

#include "tenon/Check/Runs/StateSpace.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Threads
//===----------------------------------------------------------------------===//

/// Returns true for a real thread, as opposed to a buffer, shared memory, a provider of operations, library code or a
/// property.
static bool isUserThread(const SystemLeaf &leaf, const Model &model) {
  const ComponentModel *code = leaf.component;
  return code ? !code->isBuffer && !code->isShared && code->operations.empty() &&
                    !model.library.contains(code->declaredName)
              : !leaf.isProperty;
}

/// Returns true if a step has an action or uses shared data, and so does more than start or join a thread.
static bool hasActionOrSharedAccess(const ProgramTransition &step, const ProgramSystem &programs) {
  auto isData = [&](VariableId id) { return programs.variables[id].isShared && !programs.variables[id].linksThreads; };
  return step.action.label != LabelTable::Tau || any_of(step.action.variablesRead(), isData) ||
         any_of(step.action.variablesWritten(), isData);
}

static bool canActOrAccessSharedData(size_t leaf, StateSpace &space, StateId state) {
  return any_of(space.edges(state), [&](const SpaceEdge &edge) {
    return any_of(space.transitionsOf(edge.stepId), [&](std::pair<uint32_t, uint32_t> mover) {
      return mover.first == leaf && hasActionOrSharedAccess(transitionAt(*space.programs(), mover), *space.programs());
    });
  });
}

namespace {

struct Concurrency {
  unsigned maxConcurrentThreads = 0;
  bool isExact = true; ///< True if the search saw all states, or found enough threads.
};

} // namespace

/// Returns the maximum number of the `counted` threads that run in one reachable state, and stops once that reaches
/// `enough`. Threads that only spawn and join are ignored. Any other parent thread counts only in states where it can
/// perform an action or access shared data.
static Concurrency concurrencyOf(const SystemModel &system, std::vector<size_t> counted, size_t enough,
                                 Lowering &lowering) {
  std::unique_ptr<StateSpace> space = stateSpaceOf(system.name, lowering, {});
  if (!space || !space->programs())
    return {.isExact = false};
  space->maxWork = tuning::MaxOptionalGradingStates;
  erase_if(counted, [&](size_t leaf) {
    return none_of(space->programs()->components[leaf].transitions,
                   [&](const ProgramTransition &step) { return hasActionOrSharedAccess(step, *space->programs()); });
  });
  unsigned most = 0;
  DenseSet<StateId> seen{0};
  for (std::vector<StateId> pending{0}; !pending.empty() && most < enough;) {
    StateId state = pending.back();
    pending.pop_back();
    for (const SpaceEdge &edge : space->edges(state))
      if (edge.target != ErrorState && seen.insert(edge.target).second)
        pending.push_back(edge.target);
    Place place = space->locationsOf(state);
    auto isRunning = [&](size_t leaf) {
      const Program &program = space->programs()->components[leaf];
      if (const ComponentModel *code = system.leaves[leaf].component; code && !code->threads.empty())
        return canActOrAccessSharedData(leaf, *space, state);
      return place[leaf] != ErrorLocation && !program.locations[place[leaf]].end &&
             !(program.isSpawned && place[leaf] == program.initial);
    };
    most = std::max<unsigned>(most, place.empty() ? 0 : count_if(counted, isRunning));
  }
  return {most, most >= enough || space->isExact()};
}

unsigned requiredThreadCount(StringRef name, Lowering &lowering) {
  const SystemModel *system = lowering.theModel().findSystem(name);
  std::vector<size_t> all, childless;
  for (auto [number, leaf] : enumerate(system ? ArrayRef(system->leaves) : ArrayRef<SystemLeaf>()))
    if (const ComponentModel *code = leaf.component;
        code && isUserThread(leaf, lowering.theModel()) &&
        (leaf.parentLeafIndex || !code->shared.empty() || !code->threads.empty())) {
      all.push_back(number);
      if (code->threads.empty())
        childless.push_back(number);
    }
  if (all.size() < 2)
    return 0;
  unsigned threads = concurrencyOf(*system, childless, childless.size(), lowering).maxConcurrentThreads;
  return threads > 1 ? threads : std::min(concurrencyOf(*system, all, 2, lowering).maxConcurrentThreads, 2U);
}

static bool runsEnoughThreads(const GradedSystem &graded, Lowering &lowering) {
  const SystemModel *system = lowering.theModel().findSystem(graded.gradedDefinition);
  std::vector<size_t> counted;
  for (auto [number, leaf] : enumerate(system ? ArrayRef(system->leaves) : ArrayRef<SystemLeaf>()))
    if (isUserThread(leaf, lowering.theModel()))
      counted.push_back(number);
  if (counted.size() < graded.requiredConcurrentThreads)
    return false;
  Concurrency found = concurrencyOf(*system, counted, graded.requiredConcurrentThreads, lowering);
  return found.maxConcurrentThreads >= graded.requiredConcurrentThreads || !found.isExact;
}

/// Returns the name of a thread of the exercise that the submission defines but omits from its system, or an empty
/// string.
static StringRef droppedThreadOf(const Exercise &exercise, const GradedSystem &graded, const LoadedModel &submission) {
  const Model &model = exercise.sourceModel().theModel();
  const SystemModel *wanted = model.findSystem(graded.name),
                    *own = submission.theModel().findSystem(graded.gradedDefinition);
  if (!wanted || !own)
    return {};
  for (const SystemLeaf &leaf : wanted->leaves) {
    if (!leaf.component || !isUserThread(leaf, model))
      continue;
    StringRef name = leaf.component->declaredName;
    auto isCopy = [&](const SystemLeaf &one) { return one.component && one.component->declaredName == name; };
    if (isa_and_present<ast::ComponentDefinition>(submission.definitionOf(name)) && none_of(own->leaves, isCopy))
      return name;
  }
  return {};
}

//===----------------------------------------------------------------------===//
// Assertions
//===----------------------------------------------------------------------===//

namespace {

struct WrittenAssertion {
  const ast::Definition *enclosingDefinition;
  StringRef statement, condition; ///< Both are empty if this denotes the insertion point at the end of a component, and
                                  ///< not a real assertion.
  bool isGuarded = false; ///< True if an enclosing `if` tests a variable of the assertion's condition, and so may keep
                          ///< the assertion from seeing bad values.
};

/// Tests whether a condition can fail at a position of a model that cannot reach ERROR. It puts `assert(condition)`
/// there, and searches for ERROR.
struct AssertionProbe {
  /// Returns whether `assert(condition)` can fail at `place`, or nothing if it does not compile there.
  std::optional<bool> canFail(const WrittenAssertion &place, StringRef condition) const {
    StringRef text = probedModel.text();
    if (place.statement.begin() < text.begin() || place.statement.end() > text.end())
      return std::nullopt;
    SourceEdit edit{size_t(place.statement.begin() - text.begin()), place.statement.size(),
                    formatv("assert({0});", condition)};
    LoadedModel variant(applyEdits(text, {edit}), file, exercise.settings.sema, budget, probedModel.frontend().overlay);
    if (!variant.isLoaded())
      return std::nullopt;
    Lowering lowering = exercise.loweringWithoutProperties(variant.lowering(), system);
    Lowered<Network> network = lowering.networkNamed(systemName);
    if (!network)
      return std::nullopt;
    return !findErrorOrDeadlockTrace(*exercise.options.checkOptions.engines, *network, /*isDeadlock=*/false, budget)
                .holds();
  }

  const Exercise &exercise;
  const GradedSystem &system;
  const LoadedModel &probedModel;
  StringRef file, systemName;
  const Budget &budget;
};

} // namespace

static StringRef mainFileOf(const LoadedModel &loaded) {
  const SourceMgr &sources = loaded.frontend().sourceManager();
  return sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier();
}

static std::vector<const ast::Definition *> definitionsOfSystem(StringRef system, const LoadedModel &loaded) {
  StringSet<> parts = DefinitionGraph(loaded).dependenciesOf(system);
  std::vector<const ast::Definition *> definitions;
  for (const ast::SourceFile &file : loaded.frontend().files())
    if (!file.isLibrary)
      copy_if(file.definitions, std::back_inserter(definitions),
              [&](const ast::Definition *one) { return parts.contains(one->name.name); });
  return definitions;
}

static std::set<StringRef> lowercaseNamesIn(StringRef text) {
  std::set<StringRef> names;
  for (const TextToken &token : tokenize(text))
    if (token.kind == TextToken::Kind::LowerName)
      names.insert(token.text);
  return names;
}

static std::vector<WrittenAssertion> assertionsIn(ArrayRef<const ast::Definition *> definitions) {
  std::vector<WrittenAssertion> found;
  std::vector<const ast::IfStatement *> around;
  auto isTested = [&](StringRef name) {
    return any_of(around, [&](const ast::IfStatement *test) {
      return any_of(test->branches,
                    [&](const auto &one) { return lowercaseNamesIn(spellingOf(one.head)).contains(name); });
    });
  };
  for (const ast::Definition *definition : definitions) {
    auto enter = [&](ast::Node node) {
      if (const auto *test = node.as<ast::IfStatement>())
        around.push_back(test);
      if (const auto *claim = node.as<ast::ClaimStatement>(); claim && claim->isAssert) {
        StringRef condition = spellingOf(claim->condition->range);
        found.push_back(
            {definition, spellingOf(claim->range), condition, any_of(lowercaseNamesIn(condition), isTested)});
      }
      return true;
    };
    ast::walk(definition, enter, [&](ast::Node node) { around.resize(around.size() - node.is<ast::IfStatement>()); });
  }
  return found;
}

/// Returns true if the definitions mention all variables and functions that a condition names.
static bool mentionAllNamesOf(StringRef condition, ArrayRef<const ast::Definition *> definitions) {
  StringSet<> words;
  for (const ast::Definition *definition : definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
      for (const TextToken &token : tokenize(spellingOf(definition->range)))
        words.insert(token.text);
  return !words.empty() && all_of(lowercaseNamesIn(condition), [&](StringRef name) { return words.contains(name); });
}

/// If the exercise's assertion `wanted` is the last statement of its component, returns the insertion point at the end
/// of the submission's component of the same name.
static std::optional<WrittenAssertion> endOfMatchingComponent(const WrittenAssertion &wanted,
                                                              const LoadedModel &submission) {
  const auto *owner = dyn_cast<ast::ComponentDefinition>(wanted.enclosingDefinition);
  const auto *own =
      dyn_cast_or_null<ast::ComponentDefinition>(submission.definitionOf(wanted.enclosingDefinition->name.name));
  if (!owner || !own || owner->items.empty() || spellingOf(owner->items.back()->range).end() != wanted.statement.end())
    return std::nullopt;
  return WrittenAssertion{own, spellingOf(own->braces).take_back().take_front(0), {}};
}

/// Looks in `own`, the submission's assertions, for one that matches the exercise's assertion `wanted`. On success,
/// removes the match and returns true. A match must be reachable, and `wanted`'s condition must hold at its position.
/// If that condition does not compile there, any assertion that names a variable matches.
static bool consumeMatchingAssertion(const WrittenAssertion &wanted, std::vector<WrittenAssertion> &own,
                                     const AssertionProbe &submission, const AssertionProbe &reference) {
  std::optional<WrittenAssertion> end = endOfMatchingComponent(wanted, submission.probedModel);
  std::optional<bool> failsAtEnd = end ? submission.canFail(*end, wanted.condition) : std::nullopt;
  if (failsAtEnd == true)
    return false;
  auto isSame = [&](const WrittenAssertion &one) {
    return codeWithoutLayout(one.condition) == codeWithoutLayout(wanted.condition);
  };
  std::ranges::stable_partition(own, isSame);
  auto counterpart = find_if(own, [&](const WrittenAssertion &one) {
    return (wanted.isGuarded || !one.isGuarded) &&
           (isSame(one) ||
            !submission.canFail(one, wanted.condition).value_or(lowercaseNamesIn(one.condition).empty())) &&
           submission.canFail(one, "false").value_or(true);
  });
  if (counterpart == own.end() && failsAtEnd == false && submission.canFail(*end, "false") == true)
    return true;
  // If the reference never reaches the assertion, as in `if (isWrong) assert(false);`, accept any assertion.
  if (counterpart == own.end() && reference.canFail(wanted, "false") == false)
    counterpart = own.begin();
  if (counterpart == own.end())
    return false;
  own.erase(counterpart);
  return true;
}

/// Describes the first of the exercise's assertions (`wanted`) that the submission lacks, or returns an empty string.
/// In a single-threaded exercise, an assertion is not required if the submission lacks its variables, since the student
/// has then solved the task in another way.
static std::string describeDroppedAssertion(const Exercise &exercise, const GradedSystem &system,
                                            ArrayRef<WrittenAssertion> wanted, const LoadedModel &submission,
                                            const Budget &budget) {
  std::vector<const ast::Definition *> definitions = definitionsOfSystem(system.gradedDefinition, submission);
  std::vector<WrittenAssertion> own = assertionsIn(definitions);
  AssertionProbe probe{exercise, system, submission, mainFileOf(submission), system.gradedDefinition, budget};
  AssertionProbe reference{exercise,    system, exercise.sourceModel(), mainFileOf(exercise.sourceModel()),
                           system.name, budget};
  for (const WrittenAssertion &one : wanted)
    if ((system.requiredConcurrentThreads > 1 || mentionAllNamesOf(one.condition, definitions)) &&
        !consumeMatchingAssertion(one, own, probe, reference))
      return formatv("it lacks an assertion that the exercise has in {0}, or has weakened it",
                     one.enclosingDefinition->name.name);
  return "";
}

std::string describeDroppedPart(const Exercise &exercise, const SystemVersions &versions, Lowering &lowering,
                                const LoadedModel &loaded, StringRef text) {
  for (auto [system, version] : zip(exercise.systems, versions)) {
    if (!version)
      continue;
    std::vector<WrittenAssertion> wanted = assertionsIn(definitionsOfSystem(system.name, exercise.sourceModel()));
    // The number of threads matters only if the exercise has assertions or goals about internal state, or if it spawns
    // threads and the submission has components.
    bool needsThreads =
        !wanted.empty() || exercise.hasInternalStateGoal(system) ||
        (lowering.theModel().hasData(system.gradedDefinition) && !exercise.sourceModel().theModel().spawned.empty());
    if (system.requiredConcurrentThreads > 1 && needsThreads) {
      if (!runsEnoughThreads(system, lowering))
        return formatv("it never runs {0} threads at the same time, as the exercise does",
                       system.requiredConcurrentThreads);
      if (StringRef thread = droppedThreadOf(exercise, system, loaded); !thread.empty())
        return formatv("it defines {0}, but does not run it as the exercise does", thread);
    }
    if (wanted.empty() || !version->errorCheckResult.holds() || !system.reference.errorCheckResult.holds())
      continue;
    LoadedModel submission(text, mainFileOf(loaded), exercise.settings.sema, lowering.theBudget(),
                           loaded.frontend().overlay);
    if (std::string dropped = submission.isLoaded()
                                  ? describeDroppedAssertion(exercise, system, wanted, submission, lowering.theBudget())
                                  : "";
        !dropped.empty())
      return dropped;
  }
  return "";
}

} // namespace tenon
