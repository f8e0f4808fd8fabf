//===- FamilyRules.cpp - Generalizes two sample threads to any thread -----===//

#include "FieldTerms.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/CompiledSteps/SystemRules.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/DenseSet.h"

#include <set>

using namespace llvm;

namespace tenon {

static Sort scalarSortOf(const Sort &sort) {
  return sort.kind == SortKind::Array ? sort.elementSort() : sort;
}

static uint32_t scalarCountOf(const Sort &sort) {
  return sort.kind == SortKind::Array ? static_cast<uint32_t>(sort.length) : 1;
}

/// Returns the sort and the bounds of one element of a variable.
static FamilyRule::Input elementDomainOf(const ProgramVariable &variable) {
  Sort sort = scalarSortOf(variable.sort);
  std::optional<int64_t> low, high;
  if (sort.kind == SortKind::Bool || sort.kind == SortKind::Bits) {
    low = 0;
    high = toInt64IfTracked(powerOfTwo(sort.kind == SortKind::Bool ? 1 : sort.width) - 1);
  } else if (variable.low) {
    low = toInt64IfTracked(*variable.low);
    high = toInt64IfTracked(*variable.high);
  }
  return low && high ? FamilyRule::Input{sort, low, high} : FamilyRule::Input{sort};
}

namespace {

class FamilySystemBuilder {
public:
  /// `room` is the number of elements of each list that the state stores, or 0 for the full capacity.
  FamilySystemBuilder(std::shared_ptr<const ParametricSystem> given, unsigned room, const Budget &budget)
      : system{.parameterName = {}, .name = {}, .parametric = std::move(given)}, storedListCapacity(room),
        meter(budget) {}

  /// Builds the system, or returns nullopt if some list may start with more than `room` elements.
  std::optional<std::variant<FamilySystem, ParametricObstacle>> run() {
    assert(!programs.monitor && !programs.bound && "an open system has neither");
    constexpr uint32_t UnusedIndex = (uint32_t(1) << 31) - (uint32_t(1) << 16);
    system.elementIndex = terms.index(UnusedIndex, std::nullopt, std::nullopt);
    system.add(Field{.role = Field::Role::ParameterN});
    addFamilies();
    addLocations();
    addVariables();
    if (!unsupportedReason) {
      addInitialValues();
      if (!doInitialListsFit())
        return std::nullopt;
      computeLiveFields();
      addSteps();
      addViolationRule();
      sliceIrrelevantFields();
    }
    if (unsupportedReason)
      return *unsupportedReason;
    return std::move(system);
  }

private:
  void reportUnsupported(SMRange range, const std::string &clause) {
    if (!unsupportedReason && !clause.empty())
      unsupportedReason = ParametricObstacle{range, clause};
  }

  /// Charges `work`, plus the work for the terms created since the last call. Returns false if the budget has run out,
  /// or the system has turned out to be unsupported.
  bool chargeWork(Work work) {
    size_t before = std::exchange(chargedTermCount, terms.size());
    if (!unsupportedReason && !meter.spend(work + tuning::WorkPerFamilyRuleTerm * (chargedTermCount - before)))
      reportUnsupported({}, meter.budget.describe(meter.limit()));
    return !unsupportedReason;
  }

  bool isSecondRepresentative(uint32_t component) const {
    return representativeOfComponent[component] && representativeOfComponent[component]->second == 1;
  }

  void addFamilies() {
    for (const ParametricSystem::Family &family : parametric.families) {
      FamilyId number = system.add(ReplicatedThreadFamily{family.name, family.firstMemberIndex, family.sizeOffset});
      for (auto [first, second] :
           zip_equal(family.componentsByRepresentative[0], family.componentsByRepresentative[1])) {
        representativeOfComponent[first] = {number, 0};
        representativeOfComponent[second] = {number, 1};
        correspondingComponents.emplace_back(first, second);
      }
      for (VariableId id : family.positionVariables)
        variableFields[id] = {.firstField = system.families[number].threadIndexField,
                              .owner = representativeOfComponent[programs.variables[id].component]};
    }
  }

  void addLocations() {
    for (auto [component, program, owner] : enumerate(programs.components, representativeOfComponent)) {
      if (program.initial == ErrorLocation)
        reportUnsupported({}, "the system begins in ERROR");
      if (program.locations.size() > 1 && !isSecondRepresentative(component))
        locationFieldOfComponent[component] = system.add(Field{.role = Field::Role::Location,
                                                               .low = 0,
                                                               .high = std::ssize(program.locations) - 1,
                                                               .initial = terms.integer(program.initial),
                                                               .isPerThread = owner.has_value(),
                                                               .family = owner ? owner->first : NoFamily,
                                                               .component = static_cast<uint32_t>(component)});
    }
    for (auto [first, second] : correspondingComponents) {
      assert(programs.components[first].locations.size() == programs.components[second].locations.size());
      locationFieldOfComponent[second] = locationFieldOfComponent[first];
    }
  }

  void addVariables() {
    std::vector<std::vector<VariableId>> owned(programs.components.size());
    for (auto [id, variable] : enumerate(programs.variables)) {
      bool isSize = parametric.size == terms.variable(id, variable.sort);
      bool isSelector = is_contained(
          map_range(parametric.memberVariableArrays, std::mem_fn(&ParametricSystem::MemberVariableArray::array)), id);
      if (isSize || isSelector || variableFields[id].firstField != NoField)
        continue;
      owned[variable.component].push_back(id);
      if (!isSecondRepresentative(variable.component))
        addFieldsOf(id);
    }
    for (auto [first, second] : correspondingComponents)
      for (auto [original, copy] : zip_equal(owned[first], owned[second])) {
        variableFields[copy] = variableFields[original];
        variableFields[copy].owner = representativeOfComponent[second];
      }
    for (const ParametricSystem::MemberVariableArray &selector : parametric.memberVariableArrays) {
      VariableFields &home = variableFields[selector.array] = variableFields[selector.variable];
      home.isParametric = true;
      home.owner.reset();
    }
  }

  void addFieldsOf(VariableId id) {
    // Limit the size of arrays, because a step that indexes one gets a case for each element.
    constexpr uint32_t MaxElements = 1024;
    const ProgramVariable &variable = variables[id];
    auto array = find_if(parametric.arrays, [&](const ParametricSystem::Array &one) { return one.variable == id; });
    VariableFields &home = variableFields[id];
    home.firstField = static_cast<FieldId>(system.fields.size());
    home.isParametric = array != parametric.arrays.end();
    home.elementCount = home.isParametric ? array->width : scalarCountOf(variable.sort);
    home.owner = representativeOfComponent[variable.component];
    assert(!(home.isParametric && home.owner) && "an open array belongs to no member");
    BitVector spare = elementsBeyondLength(variable, storedListCapacity);
    spare.resize(home.elementCount);
    home.storedElements.clear();
    for (unsigned element : spare.flip().set_bits())
      home.storedElements.push_back(element);
    if (home.storedElements.size() > MaxElements)
      return reportUnsupported(variable.range, "a variable has more than " + std::to_string(MaxElements) + " elements");
    FamilyRule::Input type = elementDomainOf(variable);
    if (type.sort.kind == SortKind::Real)
      return reportUnsupported(variable.range, "a variable is `real`");
    home.padding = terms.number(type.sort, valueNearestZero(variable).elements.front());
    for (uint32_t element : home.storedElements)
      system.add(Field{.sort = type.sort,
                       .low = type.low,
                       .high = type.high,
                       .isPerThread = home.isParametric || home.owner,
                       .family = home.owner ? home.owner->first : NoFamily,
                       .arrayLengthMinusN = home.isParametric ? std::optional(array->sizeOffset) : std::nullopt,
                       .variable = id,
                       .element = element});
  }

  void addInitialValues() {
    for (Field &field : system.fields) {
      if (field.role != Field::Role::Data || !programs.variables[field.variable].initial)
        continue;
      FieldTerms translator(system, variableFields, variables);
      translator.indexOfRepresentative[{field.family, 0}] = system.elementIndex;
      field.initial = translator.fieldValueOf(programs.variables[field.variable].initial,
                                              variableFields[field.variable], field.element);
      reportUnsupported(programs.variables[field.variable].range, translator.whyUntranslatable);
    }
    Term whole = programs.initially ? programs.initially : terms.boolean(true);
    std::vector<Term> conditions;
    for (Term part : whole->op() == TermOp::And ? whole->operands() : ArrayRef(whole))
      conditions.push_back(initialCondition(part));
    system.initially = terms.andOf(conditions);
  }

  bool isLengthOfTruncatedList(VariableId id) const {
    return storedListCapacity != 0 && capacityOfLengthVariable(variables[id]) > storedListCapacity;
  }

  bool doInitialListsFit() {
    for (auto [id, variable, home] : enumerate(variables, variableFields)) {
      bool hasFields = home.firstField != NoField && system.fields[home.firstField].variable == id;
      if (!hasFields || (!isLengthOfTruncatedList(id) && home.storedElements.size() == home.elementCount))
        continue;
      // An array with an element per thread needs its lists at full capacity, because no rule checks their lengths.
      if (!variable.initial || home.isParametric)
        return false;
      FieldTerms translator(system, variableFields, variables);
      for (uint32_t element = 0; element < home.elementCount; ++element) {
        Term value = translator.fieldValueOf(variable.initial, home, element);
        if (!binary_search(home.storedElements, element) && value != home.padding)
          return false;
        if (isLengthOfTruncatedList(id) && exceedsListCapacity(value) != terms.boolean(false))
          return false;
      }
    }
    return true;
  }

  Term exceedsListCapacity(Term length) const { return terms.less(terms.integer(storedListCapacity), length); }

  /// Translates one conjunct of `initially`. A condition on the first representative thread of a family is generalized
  /// to all its threads. An untranslatable conjunct is dropped, which only adds initial states.
  Term initialCondition(Term part) {
    FieldTerms plain(system, variableFields, variables);
    if (Term condition = plain.translateScalar(part); plain.whyUntranslatable.empty())
      return condition;
    for (FamilyId family = 0; family < system.families.size(); ++family) {
      FieldTerms translator(system, variableFields, variables);
      translator.indexOfRepresentative[{family, 0}] = system.elementIndex;
      if (Term condition = translator.translateScalar(part); translator.whyUntranslatable.empty())
        return terms.notOf(terms.bind(TermOp::Exists, system.elementIndex, terms.integer(0),
                                      system.lastThreadIndex(family), terms.boolean(true), terms.notOf(condition)));
    }
    return terms.boolean(true);
  }

  void computeLiveFields() {
    std::vector<Term> watching = parametric.extraGuards;
    watching.push_back(parametric.violation);
    std::set<FieldId> watched;
    for (Term term : watching)
      for (VariableId id : term ? variablesOf(term) : std::vector<VariableId>())
        watched.insert(variableFields[id].firstField);
    std::vector<std::vector<BitVector>> live;
    live.reserve(programs.components.size());
    for (const Program &program : programs.components)
      live.push_back(liveVariables(program, programs.variables.size()));
    for (Field &field : system.fields) {
      if (field.role != Field::Role::Data || field.arrayLengthMinusN)
        continue;
      const ProgramVariable &variable = programs.variables[field.variable];
      field.ownerLocationField = variable.isShared ? NoField : locationFieldOfComponent[variable.component];
      for (const BitVector &at : live[variable.component])
        field.isLiveAt.push_back(at[field.variable] || watched.contains(variableFields[field.variable].firstField));
    }
  }

  void addSteps() {
    SystemRules rules(programs);
    for (const SystemRule &rule : rules.all()) {
      Place place = initialPlace(programs);
      place[rule.component] = rule.transition->from;
      if (std::optional<FamilyId> family = fullySynchronizedFamily(rule))
        reportUnsupported(rule.transition->range,
                          "all copies of '" + system.families[*family].name + "' take one step together");
      forEachPartnerLocation(rule.partners, place, [&] {
        for (const SystemStep &step : rules.stepsOf(rule, place))
          addRule(rule, place, step);
      });
    }
  }

  static SmallVector<uint32_t, 4> participantsOf(const SystemRule &rule) {
    SmallVector<uint32_t, 4> components{rule.component};
    for (const SystemRule::Partner *partner : rule.partners)
      components.push_back(partner->component);
    return components;
  }

  /// Returns a thread family whose threads all synchronize in the rule, if any. That is the case if both of the
  /// family's two representative threads take part, unless one is the writer and the other the reader.
  std::optional<FamilyId> fullySynchronizedFamily(const SystemRule &rule) const {
    SmallVector<uint32_t, 4> components = participantsOf(rule);
    for (uint32_t follower : drop_begin(components, rule.reader ? 2 : 1))
      for (uint32_t other : components)
        if (representativeOfComponent[follower] &&
            representativeOfComponent[other] == Representative(representativeOfComponent[follower]->first,
                                                               1 - representativeOfComponent[follower]->second))
          return representativeOfComponent[follower]->first;
    return std::nullopt;
  }

  void forEachPartnerLocation(ArrayRef<const SystemRule::Partner *> partners, Place &place,
                              function_ref<void()> visit) {
    if (!chargeWork(tuning::WorkPerFamilyRuleLocation))
      return;
    if (partners.empty())
      return visit();
    for (Location at : partners.front()->readyLocations.set_bits()) {
      place[partners.front()->component] = at;
      forEachPartnerLocation(partners.drop_front(), place, visit);
    }
  }

  Term addInput(FamilyRule &rule, const FamilyRule::Input &input) const {
    rule.inputs.push_back(input);
    return terms.variable(FirstInput + rule.inputs.size() - 1, input.sort);
  }

  void addRule(const SystemRule &source, const Place &place, const SystemStep &step) {
    FamilyRule rule{.fails = is_contained(step.target, ErrorLocation), .range = source.transition->range};
    FieldTerms translator(system, variableFields, variables);
    for (uint32_t component : participantsOf(source))
      if (const auto &owner = representativeOfComponent[component];
          owner && !translator.indexOfRepresentative.contains(*owner)) {
        rule.participantFamilies.push_back(owner->first);
        translator.indexOfRepresentative[*owner] = addInput(rule, {});
      }
    for (const StepInput &input : step.inputs) {
      std::vector<Term> &elements = translator.inputs.emplace_back();
      while (elements.size() < scalarCountOf(input.name->sort()))
        elements.push_back(addInput(rule, elementDomainOf(input.asVariable())));
    }

    std::vector<Term> conditions;
    for (uint32_t component : participantsOf(source)) {
      Term position = representativeOfComponent[component]
                          ? translator.indexOfRepresentative.at(*representativeOfComponent[component])
                          : nullptr;
      if (FieldId location = locationFieldOfComponent[component]; location != NoField) {
        rule.locationChanges.push_back(
            {location, position ? position->variable() - FirstInput : 0, place[component], step.target[component]});
        conditions.push_back(terms.equal(position ? system.element(location, position) : system.scalar(location),
                                         terms.integer(place[component])));
        if (step.target[component] != place[component])
          addUpdate(rule, location, position, terms.integer(step.target[component]));
      }
      if (!parametric.extraGuards.empty() && parametric.extraGuards[component])
        conditions.push_back(translator.translateScalar(parametric.extraGuards[component]));
    }
    conditions.push_back(translator.translateScalar(step.guard));
    rule.guard = terms.andOf(conditions);
    std::vector<Term> overflows;
    for (const SystemStep::Update &update : step.updates) {
      const VariableFields &home = variableFields[update.variable];
      for (uint32_t part = 0; part < home.storedElements.size() &&
                              chargeWork(tuning::WorkPerFamilyRuleElementPair * home.storedElements.size());
           ++part) {
        Term value = translator.fieldValueOf(update.value, home, home.storedElements[part]);
        addUpdate(rule, home.firstField + part, home.owner ? translator.indexOfRepresentative.at(*home.owner) : nullptr,
                  value);
        if (isLengthOfTruncatedList(update.variable))
          overflows.push_back(exceedsListCapacity(value));
      }
    }
    for (auto mover : step.movers)
      if (SMRange range = transitionAt(programs, mover).range;
          step.target[mover.first] == ErrorLocation && range.isValid())
        rule.range = range;
    reportUnsupported(rule.range, translator.whyUntranslatable);
    if (!rule.fails && !overflows.empty()) {
      addRuleIfNew({.participantFamilies = rule.participantFamilies,
                    .inputs = rule.inputs,
                    .locationChanges = rule.locationChanges,
                    .guard = terms.andOf({rule.guard, terms.orOf(overflows)}),
                    .fails = true,
                    .overflowsList = true,
                    .range = rule.range});
      // Disable the normal rule if a list overflows. Otherwise a step that is later merged with this one could read
      // padding instead of a list element.
      rule.guard = terms.andOf({rule.guard, terms.notOf(terms.orOf(overflows))});
    }
    addRuleIfNew(std::move(rule));
  }

  /// Adds an assignment to the rule. If `position` is set, the field is a per-thread array, and only the element at
  /// `position` is assigned.
  void addUpdate(FamilyRule &rule, FieldId field, Term position, Term value) const {
    if (rule.fails || value == system.unchangedValueOf(field))
      return;
    auto update = find_if(rule.updates, [&](const FamilyRule::Update &one) { return one.field == field; });
    if (update == rule.updates.end())
      update = rule.updates.insert(update, {field, system.unchangedValueOf(field)});
    update->value =
        position ? terms.ifThenElse(terms.equal(system.elementIndex, position), value, update->value) : value;
  }

  /// Adds a rule unless it has no effect or is a duplicate. Duplicates arise because the two representative threads of
  /// a family yield the same rules.
  void addRuleIfNew(FamilyRule rule) {
    std::vector<int64_t> key{rule.fails, rule.guard->id(), std::ssize(rule.participantFamilies),
                             std::ssize(rule.inputs)};
    append_range(key, rule.participantFamilies);
    for (const FamilyRule::Input &input : rule.inputs)
      key.insert(key.end(), {input.low.value_or(INT64_MIN), input.high.value_or(INT64_MAX)});
    for (const FamilyRule::Update &update : rule.updates)
      key.insert(key.end(), {update.field, update.value->id()});
    bool isRelevant = rule.guard != terms.boolean(false) && (rule.fails || !rule.updates.empty());
    if (isRelevant && addedRuleKeys.insert(std::move(key)).second)
      system.rules.push_back(std::move(rule));
  }

  void addViolationRule() {
    if (!parametric.violation)
      return;
    FieldTerms translator(system, variableFields, variables);
    addRuleIfNew(
        {.guard = translator.translateScalar(parametric.violation), .fails = true, .range = parametric.violationRange});
    reportUnsupported(parametric.violationRange, translator.whyUntranslatable);
  }

  void sliceIrrelevantFields() {
    std::vector<std::vector<Term>> values(system.fields.size());
    std::vector<Term> pending{system.initially};
    for (const FamilyRule &rule : system.rules) {
      pending.push_back(rule.guard);
      for (const FamilyRule::Update &update : rule.updates)
        values[update.field].push_back(update.value);
    }
    for (Field &field : system.fields)
      field.isRelevant = field.role != Field::Role::Data;
    // Visit each subterm only once, because the values of an array's elements share most of them.
    for (DenseSet<Term> seen; !pending.empty();) {
      Term term = pending.back();
      pending.pop_back();
      if (!seen.insert(term).second)
        continue;
      append_range(pending, term->operands());
      if (term->op() != TermOp::Variable)
        continue;
      if (VariableId id = term->variable(); id < FirstInput && !std::exchange(system.fields[id].isRelevant, true))
        append_range(pending, values[id]);
    }
    for (FamilyRule &rule : system.rules)
      llvm::erase_if(rule.updates,
                     [&](const FamilyRule::Update &update) { return !system.fields[update.field].isRelevant; });
  }

  FamilySystem system;
  const unsigned storedListCapacity;
  WorkMeter meter;
  const ParametricSystem &parametric = *system.parametric;
  const ProgramSystem &programs = parametric.programs;
  const std::vector<ProgramVariable> variables =
      storedListCapacity == 0 ? programs.variables : withShortLists(programs.variables, storedListCapacity);
  TermContext &terms = *programs.terms;
  size_t chargedTermCount = terms.size();
  std::vector<VariableFields> variableFields{programs.variables.size()};
  std::vector<std::optional<Representative>> representativeOfComponent{programs.components.size()};
  std::vector<FieldId> locationFieldOfComponent = std::vector(programs.components.size(), NoField);
  std::vector<std::pair<uint32_t, uint32_t>>
      correspondingComponents; ///< Pairs of corresponding components in the first and the second representative thread
                               ///< of a family.
  std::set<std::vector<int64_t>> addedRuleKeys;
  std::optional<ParametricObstacle> unsupportedReason;
};

} // namespace

std::variant<FamilySystem, ParametricObstacle> familySystemOf(const std::shared_ptr<const ParametricSystem> &parametric,
                                                              ListRoom &room, const Budget &budget) {
  for (;; room.growForNextProof(maxListCapacityOf(parametric->programs)))
    if (auto made = FamilySystemBuilder(parametric, room.reservedCapacity().listItems, budget).run())
      return std::move(*made);
}

} // namespace tenon
