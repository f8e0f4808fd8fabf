//===- CoverCertificate.cpp - Checks views against the interpreter --------===//

#include "CoverCertificate.h"
#include "SourceFields.h"

#include "tenon/Check/Goals/SourceSteps.h"
#include "tenon/Front/Sema/Evaluator.h"
#include "tenon/Front/Sema/Sema.h"

using namespace llvm;

namespace tenon {

namespace {

class StateCover {
public:
  StateCover(const ViewInvariant &invariant, const SystemModel &sized, int64_t size)
      : invariant(invariant), fields(invariant.proof.system, sized, size) {
    for (FamilyId family = 0; family < invariant.proof.system.families.size(); ++family)
      for (int64_t position = 0; position < fields.countOf(family); ++position)
        members.push_back({family, position});
  }

  bool covers(reference::System &source, reference::State state) {
    fields.load(source, state);
    bool hasAll = true;
    for (unsigned size = 0; size <= invariant.proof.members; ++size)
      forEachCombination(size, members.size(), [&](ArrayRef<unsigned> choice) { hasAll &= hasViewOf(choice); });
    return hasAll;
  }

  uint64_t choices = 0; ///< The number of combinations of threads that have been looked up in the views.

private:
  struct Member {
    FamilyId family;
    int64_t position;
  };
  using KnownCodes = std::vector<std::optional<ViewCode>>;

  bool hasViewOf(ArrayRef<unsigned> choice) {
    ++choices;
    auto valueOf = [&](FieldId field, unsigned place) -> std::optional<Rational> {
      if (field == NoField)
        return Rational();
      return fields.valueOf(field, invariant.proof.system.fields[field].isColumn ? members[choice[place]].position : 0);
    };
    FamilyTuple families(map_range(choice, [&](unsigned member) { return members[member].family; }));
    const ViewTable &table = invariant.tables.at(families);
    KnownCodes codes;
    for (const PlacedDifference &difference : table.differences) {
      std::optional<Rational> left = valueOf(difference.left.field, difference.leftPlace);
      std::optional<Rational> right = valueOf(difference.right.field, difference.rightPlace);
      codes.push_back(left && right ? std::optional(difference.codeOf(left->numerator - right->numerator))
                                    : std::nullopt);
    }
    auto [answer, isNew] = answers[families].try_emplace(codes);
    if (isNew)
      answer->second = table.rows.agreesWith(codes);
    return answer->second;
  }

  const ViewInvariant &invariant;
  SourceFields fields;
  std::vector<Member> members;
  std::map<FamilyTuple, std::map<KnownCodes, bool>> answers;
};

} // namespace

/// Returns the definition of the property that a parametric system checks: either an invariant, or a property process that is a component of `parametric` but not of `parts`. May return null.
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
  auto fails = [](const reference::Step &step) { return step.target == reference::ErrorState && !step.isDoubtful; };
  return !state.conditions.all() || (state.allAccept && state.monitorFails) || any_of(state.steps, fails);
}

static std::optional<bool> coversStatesOf(reference::System &source, StateCover &cover, const Budget &budget) {
  constexpr size_t MaxStates = 20'000, MaxChoices = 2'000'000;
  constexpr Work WorkOfStep = 20'000;
  if (source.initial() == reference::ErrorState)
    return false;
  bool isCovered = true;
  reference::explore(source, MaxStates, budget, [&](reference::State number, const reference::Expansion &state) {
    // Skip states that only choose initial values or that `initially` rules out, since their components have no state
    // yet.
    bool isReal = !state.resting.empty();
    isCovered = !isReal || (!failsInSource(state) && cover.covers(source, number));
    return isCovered && cover.choices < MaxChoices &&
           budget.spend(WorkOfStep * state.steps.size()) == Budget::Limit::None;
  });
  return budget.exceeded() == Budget::Limit::None ? std::optional(isCovered) : std::nullopt;
}

std::optional<bool> certifyCover(const ViewInvariant &invariant, const Model &model, const SourceMgr &sources,
                                 int64_t size, const Budget &budget) {
  const FamilySystem &system = invariant.proof.system;
  DiagnosticEngine diagnostics(sources);
  LanguageOptions language;
  auto resize = [&](SemaOptions &options) {
    options.overrides[system.constant] = std::to_string(size);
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
  StateCover cover(invariant, sized, size);
  return coversStatesOf(*source, cover, budget);
}

} // namespace tenon
