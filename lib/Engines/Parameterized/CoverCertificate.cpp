//===- CoverCertificate.cpp - Checks views against the interpreter --------===//

#include "CoverCertificate.h"
#include "SourceFields.h"

#include "tenon/Check/Goals/SourceSteps.h"
#include "tenon/Front/Sema/Evaluator.h"
#include "tenon/Front/Sema/Sema.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class ViewCoverChecker {
public:
  ViewCoverChecker(const ViewInvariant &invariant, const SystemModel &sized, int64_t size)
      : invariant(invariant), fields(invariant.proof.system, sized, size) {
    for (FamilyId family = 0; family < invariant.proof.system.families.size(); ++family)
      for (int64_t position = 0; position < fields.threadCountOf(family); ++position)
        allThreads.push_back({family, position});
  }

  bool covers(reference::System &source, reference::State state) {
    fields.load(source, state);
    bool hasAll = true;
    for (unsigned size = 0; size <= invariant.proof.threadsPerView; ++size)
      forEachCombination(size, allThreads.size(), [&](ArrayRef<unsigned> choice) { hasAll &= hasViewOf(choice); });
    return hasAll;
  }

  uint64_t lookupCount = 0; ///< The number of combinations of threads that have been looked up in the views.

private:
  struct ReplicatedThread {
    FamilyId family;
    int64_t position;
  };
  using PartialRow = std::vector<std::optional<ClampedValue>>;

  bool hasViewOf(ArrayRef<unsigned> choice) {
    ++lookupCount;
    auto valueOf = [&](FieldId field, unsigned place) -> std::optional<Rational> {
      if (field == NoField)
        return Rational();
      return fields.valueOf(field,
                            invariant.proof.system.fields[field].isPerThread ? allThreads[choice[place]].position : 0);
    };
    FamilyTuple families(map_range(choice, [&](unsigned member) { return allThreads[member].family; }));
    const ViewTable &table = invariant.viewsByFamilies.at(families);
    PartialRow codes;
    for (const DifferenceInView &difference : table.differences) {
      std::optional<Rational> left = valueOf(difference.left.field, difference.leftThread);
      std::optional<Rational> right = valueOf(difference.right.field, difference.rightThread);
      codes.push_back(left && right ? std::optional(difference.clampToWindow(left->numerator - right->numerator))
                                    : std::nullopt);
    }
    auto [answer, isNew] = lookupCache[families].try_emplace(codes);
    if (isNew)
      answer->second = table.rows.matchesPartialRow(codes);
    return answer->second;
  }

  const ViewInvariant &invariant;
  SourceFields fields;
  std::vector<ReplicatedThread> allThreads;
  std::map<FamilyTuple, std::map<PartialRow, bool>> lookupCache;
};

} // namespace

/// Returns the definition of the property that a parametric system checks: either an invariant, or a property process
/// that is a component of `parametric` but not of `parts`. May return null.
static const ast::Definition *parametricPropertyOf(const ParametricSystem &parametric, const SystemModel &parts,
                                                   const Model &model) {
  const char *place = parametric.violationRange.Start.getPointer();
  for (const ast::Definition *definition : model.source.definitions)
    if (isa<ast::InvariantDefinition>(definition) && std::less_equal()(definition->range.Start.getPointer(), place) &&
        std::less()(place, definition->range.End.getPointer()))
      return definition;
  for (const Program &program : parametric.programs.components) {
    const ProcessModel *process = model.findProcess(program.name);
    if (process && process->modifiers.property &&
        !is_contained(map_range(parts.leaves, std::mem_fn(&SystemLeaf::definition)), program.name))
      return propertyInSource(program.name, nullptr, model);
  }
  return nullptr;
}

static bool failsInSource(const reference::Expansion &state) {
  auto fails = [](const reference::Step &step) {
    return step.target == reference::ErrorState && !step.isFailureUncertain;
  };
  return !state.conditionValues.all() || (state.areAllLeavesAccepting && state.monitorFails) ||
         any_of(state.steps, fails);
}

static std::optional<bool> coversStatesOf(reference::System &source, ViewCoverChecker &cover, const Budget &budget) {
  if (source.initialState() == reference::ErrorState)
    return false;
  bool isCovered = true;
  reference::explore(source, tuning::MaxViewCoverStates, budget,
                     [&](reference::State number, const reference::Expansion &state) {
                       // Skip states that only choose initial values or that `initially` rules out, since their
                       // components have no state yet.
                       bool isReal = !state.endedOrIdleLeaves.empty();
                       isCovered = !isReal || (!failsInSource(state) && cover.covers(source, number));
                       return isCovered && cover.lookupCount < tuning::MaxViewCoverLookups &&
                              budget.spend(tuning::WorkPerViewCoverStep * state.steps.size()) == Budget::Limit::None;
                     });
  return budget.exceeded() == Budget::Limit::None ? std::optional(isCovered) : std::nullopt;
}

std::optional<bool> certifyViewsCoverStates(const ViewInvariant &invariant, const Model &model,
                                            const SourceMgr &sources, int64_t size, const Budget &budget) {
  const FamilySystem &system = invariant.proof.system;
  DiagnosticEngine diagnostics(sources);
  LanguageOptions language;
  auto resize = [&](SemaOptions &options) {
    options.overrides[system.parameterName] = std::to_string(size);
    language = options.language;
  };
  std::unique_ptr<Model> resized = model.analyzeAgain(resize, diagnostics);
  if (!resized)
    return std::nullopt;
  Evaluator evaluator(*resized->labels, diagnostics, language);
  std::optional<SystemModel> parts = flattenToProcesses(system.name, *resized, evaluator);
  if (!parts)
    return std::nullopt;
  const SystemModel &sized = resized->hasData(system.name) ? *resized->findSystem(system.name) : *parts;
  Lowering lowering(*resized, diagnostics, budget, language);
  std::unique_ptr<reference::System> source;
  reference::SystemOptions options{.property = parametricPropertyOf(*system.parametric, *parts, *resized)};
  if (errorToBool(createInterpreter(sized, lowering, options).moveInto(source)))
    return std::nullopt;
  ViewCoverChecker cover(invariant, sized, size);
  return coversStatesOf(*source, cover, budget);
}

} // namespace tenon
