//===- FamilyRules.cpp - Generalizes two sample threads to any thread -----===//

#include "FieldTerms.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/CompiledSteps/SystemRules.h"
#include "tenon/Core/Program/FiniteValues.h"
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
static FamilyRule::Input scalarsOf(const ProgramVariable &variable) {
  Sort sort = scalarSortOf(variable.sort);
  std::optional<int64_t> low, high;
  if (sort.kind == SortKind::Bool || sort.kind == SortKind::Bits) {
    low = 0;
    high = trackedNumber(powerOfTwo(sort.kind == SortKind::Bool ? 1 : sort.width) - 1);
  } else if (variable.low) {
    low = trackedNumber(*variable.low);
    high = trackedNumber(*variable.high);
  }
  return low && high ? FamilyRule::Input{sort, low, high} : FamilyRule::Input{sort};
}

namespace {

class FamilyBuilder {
public:
  /// `room` is the number of elements of each list that the state stores, or 0 for the full capacity.
  FamilyBuilder(std::shared_ptr<const ParametricSystem> given, unsigned room, const Budget &budget)
      : system{.constant = {}, .name = {}, .parametric = std::move(given)}, room(room), meter(budget) {}

  /// Builds the system, or returns nullopt if some list may start with more than `room` elements.
  std::optional<std::variant<FamilySystem, SizeObstacle>> run() {
    assert(!programs.monitor && !programs.bound && "an open system has neither");
    constexpr uint32_t UnusedIndex = (uint32_t(1) << 31) - (uint32_t(1) << 16);
    system.elementIndex = terms.index(UnusedIndex, std::nullopt, std::nullopt);
    system.add(Field{.role = Field::Role::Size});
    addFamilies();
    addLocations();
    addVariables();
    if (!obstacle) {
      addInitialValues();
      if (!startsWithinRoom())
        return std::nullopt;
      addLiveness();
      addSteps();
      addViolation();
      dropWhatNoGuardReads();
    }
    if (obstacle)
      return *obstacle;
    return std::move(system);
  }

private:
  void refuse(SMRange range, const std::string &clause) {
    if (!obstacle && !clause.empty())
      obstacle = SizeObstacle{range, clause};
  }

  /// Charges `work`, plus the work for the terms created since the last call. Returns false if the budget has run out, or the system has turned out to be unsupported.
  bool goesOn(Work work) {
    constexpr Work WorkOfTerm = 1000;
    size_t before = std::exchange(termsPaid, terms.size());
    if (!obstacle && !meter.spend(work + WorkOfTerm * (termsPaid - before)))
      refuse({}, meter.budget.describe(meter.limit()));
    return !obstacle;
  }

  bool isSecond(uint32_t component) const { return owners[component] && owners[component]->second == 1; }

  void addFamilies() {
    for (const ParametricSystem::Family &family : parametric.families) {
      FamilyId number = system.add(MemberFamily{family.name, family.firstNumber, family.sizeOffset});
      for (auto [first, second] : zip_equal(family.components[0], family.components[1])) {
        owners[first] = {number, 0};
        owners[second] = {number, 1};
        twins.emplace_back(first, second);
      }
      for (VariableId id : family.positions)
        variableFields[id] = {.first = system.families[number].position,
                              .owner = owners[programs.variables[id].component]};
    }
  }

  void addLocations() {
    for (auto [component, program, owner] : enumerate(programs.components, owners)) {
      if (program.initial == ErrorLocation)
        refuse({}, "the system begins in ERROR");
      if (program.locations.size() > 1 && !isSecond(component))
        locations[component] = system.add(Field{.role = Field::Role::Location,
                                                .low = 0,
                                                .high = std::ssize(program.locations) - 1,
                                                .initial = terms.integer(program.initial),
                                                .isColumn = owner.has_value(),
                                                .family = owner ? owner->first : NoFamily,
                                                .component = static_cast<uint32_t>(component)});
    }
    for (auto [first, second] : twins) {
      assert(programs.components[first].locations.size() == programs.components[second].locations.size());
      locations[second] = locations[first];
    }
  }

  void addVariables() {
    std::vector<std::vector<VariableId>> owned(programs.components.size());
    for (auto [id, variable] : enumerate(programs.variables)) {
      bool isSize = parametric.size == terms.variable(id, variable.sort);
      bool isSelector =
          is_contained(map_range(parametric.selectors, std::mem_fn(&ParametricSystem::Selector::array)), id);
      if (isSize || isSelector || variableFields[id].first != NoField)
        continue;
      owned[variable.component].push_back(id);
      if (!isSecond(variable.component))
        addFieldsOf(id);
    }
    for (auto [first, second] : twins)
      for (auto [original, copy] : zip_equal(owned[first], owned[second])) {
        variableFields[copy] = variableFields[original];
        variableFields[copy].owner = owners[second];
      }
    for (const ParametricSystem::Selector &selector : parametric.selectors) {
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
    home.first = static_cast<FieldId>(system.fields.size());
    home.isParametric = array != parametric.arrays.end();
    home.width = home.isParametric ? array->width : scalarCountOf(variable.sort);
    home.owner = owners[variable.component];
    assert(!(home.isParametric && home.owner) && "an open array belongs to no member");
    BitVector spare = spareElementsOf(variable, room);
    spare.resize(home.width);
    home.kept.clear();
    for (unsigned element : spare.flip().set_bits())
      home.kept.push_back(element);
    if (home.kept.size() > MaxElements)
      return refuse(variable.range, "a variable has more than " + std::to_string(MaxElements) + " elements");
    FamilyRule::Input type = scalarsOf(variable);
    if (type.sort.kind == SortKind::Real)
      return refuse(variable.range, "a variable is `real`");
    home.padding = terms.number(type.sort, leastValue(variable).elements.front());
    for (uint32_t element : home.kept)
      system.add(Field{.sort = type.sort,
                       .low = type.low,
                       .high = type.high,
                       .isColumn = home.isParametric || home.owner,
                       .family = home.owner ? home.owner->first : NoFamily,
                       .arraySurplus = home.isParametric ? std::optional(array->sizeOffset) : std::nullopt,
                       .variable = id,
                       .element = element});
  }

  void addInitialValues() {
    for (Field &field : system.fields) {
      if (field.role != Field::Role::Data || !programs.variables[field.variable].initial)
        continue;
      FieldTerms translator(system, variableFields, variables);
      translator.positions[{field.family, 0}] = system.elementIndex;
      field.initial = translator.fieldValueOf(programs.variables[field.variable].initial,
                                              variableFields[field.variable], field.element);
      refuse(programs.variables[field.variable].range, translator.whyUntranslatable);
    }
    Term whole = programs.initially ? programs.initially : terms.boolean(true);
    std::vector<Term> conditions;
    for (Term part : whole->op() == TermOp::And ? whole->operands() : ArrayRef(whole))
      conditions.push_back(initialCondition(part));
    system.initially = terms.andOf(conditions);
  }

  bool isShortenedLength(VariableId id) const { return room != 0 && capacityOfColumn(variables[id]) > room; }

  bool startsWithinRoom() {
    for (auto [id, variable, home] : enumerate(variables, variableFields)) {
      bool hasFields = home.first != NoField && system.fields[home.first].variable == id;
      if (!hasFields || (!isShortenedLength(id) && home.kept.size() == home.width))
        continue;
      // An array with an element per thread needs its lists at full capacity, because no rule checks their lengths.
      if (!variable.initial || home.isParametric)
        return false;
      FieldTerms translator(system, variableFields, variables);
      for (uint32_t element = 0; element < home.width; ++element) {
        Term value = translator.fieldValueOf(variable.initial, home, element);
        if (!binary_search(home.kept, element) && value != home.padding)
          return false;
        if (isShortenedLength(id) && isTooLong(value) != terms.boolean(false))
          return false;
      }
    }
    return true;
  }

  Term isTooLong(Term length) const { return terms.less(terms.integer(room), length); }

  /// Translates one conjunct of `initially`. A condition on the first representative thread of a family is generalized to all its threads. An untranslatable conjunct is dropped, which only adds initial states.
  Term initialCondition(Term part) {
    FieldTerms plain(system, variableFields, variables);
    if (Term condition = plain.scalarOf(part); plain.whyUntranslatable.empty())
      return condition;
    for (FamilyId family = 0; family < system.families.size(); ++family) {
      FieldTerms translator(system, variableFields, variables);
      translator.positions[{family, 0}] = system.elementIndex;
      if (Term condition = translator.scalarOf(part); translator.whyUntranslatable.empty())
        return terms.notOf(terms.bind(TermOp::Exists, system.elementIndex, terms.integer(0),
                                      system.lastPosition(family), terms.boolean(true), terms.notOf(condition)));
    }
    return terms.boolean(true);
  }

  void addLiveness() {
    std::vector<Term> watching = parametric.extraGuards;
    watching.push_back(parametric.violation);
    std::set<FieldId> watched;
    for (Term term : watching)
      for (VariableId id : term ? variablesOf(term) : std::vector<VariableId>())
        watched.insert(variableFields[id].first);
    std::vector<std::vector<BitVector>> live;
    live.reserve(programs.components.size());
    for (const Program &program : programs.components)
      live.push_back(liveVariables(program, programs.variables.size()));
    for (Field &field : system.fields) {
      if (field.role != Field::Role::Data || field.arraySurplus)
        continue;
      const ProgramVariable &variable = programs.variables[field.variable];
      field.location = variable.isShared ? NoField : locations[variable.component];
      for (const BitVector &at : live[variable.component])
        field.isLiveAt.push_back(at[field.variable] || watched.contains(variableFields[field.variable].first));
    }
  }

  void addSteps() {
    SystemRules rules(programs);
    for (const SystemRule &rule : rules.all()) {
      Place place = initialPlace(programs);
      place[rule.component] = rule.transition->from;
      if (std::optional<FamilyId> family = familyThatAllJoin(rule))
        refuse(rule.transition->range, "all copies of '" + system.families[*family].name + "' take one step together");
      forEachPlace(rule.partners, place, [&] {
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

  /// Returns a thread family whose threads all synchronize in the rule, if any. That is the case if both of the family's two representative threads take part, unless one is the writer and the other the reader.
  std::optional<FamilyId> familyThatAllJoin(const SystemRule &rule) const {
    SmallVector<uint32_t, 4> components = participantsOf(rule);
    for (uint32_t follower : drop_begin(components, rule.reader ? 2 : 1))
      for (uint32_t other : components)
        if (owners[follower] && owners[other] == Representative(owners[follower]->first, 1 - owners[follower]->second))
          return owners[follower]->first;
    return std::nullopt;
  }

  void forEachPlace(ArrayRef<const SystemRule::Partner *> partners, Place &place, function_ref<void()> visit) {
    constexpr Work WorkOfPlace = 10'000;
    if (!goesOn(WorkOfPlace))
      return;
    if (partners.empty())
      return visit();
    for (Location at : partners.front()->isReady.set_bits()) {
      place[partners.front()->component] = at;
      forEachPlace(partners.drop_front(), place, visit);
    }
  }

  Term addInput(FamilyRule &rule, const FamilyRule::Input &input) const {
    rule.inputs.push_back(input);
    return terms.variable(FirstInput + rule.inputs.size() - 1, input.sort);
  }

  void addRule(const SystemRule &source, const Place &place, const SystemStep &step) {
    constexpr Work WorkOfSource = 200;
    FamilyRule rule{.fails = is_contained(step.target, ErrorLocation), .range = source.transition->range};
    FieldTerms translator(system, variableFields, variables);
    for (uint32_t component : participantsOf(source))
      if (const auto &owner = owners[component]; owner && !translator.positions.contains(*owner)) {
        rule.movers.push_back(owner->first);
        translator.positions[*owner] = addInput(rule, {});
      }
    for (const StepInput &input : step.inputs) {
      std::vector<Term> &elements = translator.inputs.emplace_back();
      while (elements.size() < scalarCountOf(input.name->sort()))
        elements.push_back(addInput(rule, scalarsOf(input.type())));
    }

    std::vector<Term> conditions;
    for (uint32_t component : participantsOf(source)) {
      Term position = owners[component] ? translator.positions.at(*owners[component]) : nullptr;
      if (FieldId location = locations[component]; location != NoField) {
        rule.locationChanges.push_back(
            {location, position ? position->variable() - FirstInput : 0, place[component], step.target[component]});
        conditions.push_back(terms.equal(position ? system.element(location, position) : system.scalar(location),
                                         terms.integer(place[component])));
        if (step.target[component] != place[component])
          addUpdate(rule, location, position, terms.integer(step.target[component]));
      }
      if (!parametric.extraGuards.empty() && parametric.extraGuards[component])
        conditions.push_back(translator.scalarOf(parametric.extraGuards[component]));
    }
    conditions.push_back(translator.scalarOf(step.guard));
    rule.guard = terms.andOf(conditions);
    std::vector<Term> overflows;
    for (const SystemStep::Update &update : step.updates) {
      const VariableFields &home = variableFields[update.variable];
      for (uint32_t part = 0; part < home.kept.size() && goesOn(WorkOfSource * home.kept.size()); ++part) {
        Term value = translator.fieldValueOf(update.value, home, home.kept[part]);
        addUpdate(rule, home.first + part, home.owner ? translator.positions.at(*home.owner) : nullptr, value);
        if (isShortenedLength(update.variable))
          overflows.push_back(isTooLong(value));
      }
    }
    for (auto mover : step.movers)
      if (SMRange range = transitionAt(programs, mover).range;
          step.target[mover.first] == ErrorLocation && range.isValid())
        rule.range = range;
    refuse(rule.range, translator.whyUntranslatable);
    if (!rule.fails && !overflows.empty()) {
      keep({.movers = rule.movers,
            .inputs = rule.inputs,
            .locationChanges = rule.locationChanges,
            .guard = terms.andOf({rule.guard, terms.orOf(overflows)}),
            .fails = true,
            .overflowsList = true,
            .range = rule.range});
      // Disable the normal rule if a list overflows. Otherwise a step that is later merged with this one could read padding instead of a list element.
      rule.guard = terms.andOf({rule.guard, terms.notOf(terms.orOf(overflows))});
    }
    keep(std::move(rule));
  }

  /// Adds an assignment to the rule. If `position` is set, the field is a per-thread array, and only the element at `position` is assigned.
  void addUpdate(FamilyRule &rule, FieldId field, Term position, Term value) const {
    if (rule.fails || value == system.unchanged(field))
      return;
    auto update = find_if(rule.updates, [&](const FamilyRule::Update &one) { return one.field == field; });
    if (update == rule.updates.end())
      update = rule.updates.insert(update, {field, system.unchanged(field)});
    update->value =
        position ? terms.ifThenElse(terms.equal(system.elementIndex, position), value, update->value) : value;
  }

  /// Adds a rule unless it has no effect or is a duplicate. Duplicates arise because the two representative threads of a family yield the same rules.
  void keep(FamilyRule rule) {
    std::vector<int64_t> key{rule.fails, rule.guard->id(), std::ssize(rule.movers), std::ssize(rule.inputs)};
    append_range(key, rule.movers);
    for (const FamilyRule::Input &input : rule.inputs)
      key.insert(key.end(), {input.low.value_or(INT64_MIN), input.high.value_or(INT64_MAX)});
    for (const FamilyRule::Update &update : rule.updates)
      key.insert(key.end(), {update.field, update.value->id()});
    bool isRelevant = rule.guard != terms.boolean(false) && (rule.fails || !rule.updates.empty());
    if (isRelevant && kept.insert(std::move(key)).second)
      system.rules.push_back(std::move(rule));
  }

  void addViolation() {
    if (!parametric.violation)
      return;
    FieldTerms translator(system, variableFields, variables);
    keep({.guard = translator.scalarOf(parametric.violation), .fails = true, .range = parametric.violationRange});
    refuse(parametric.violationRange, translator.whyUntranslatable);
  }

  void dropWhatNoGuardReads() {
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
  const unsigned room;
  WorkMeter meter;
  const ParametricSystem &parametric = *system.parametric;
  const ProgramSystem &programs = parametric.programs;
  const std::vector<ProgramVariable> variables =
      room == 0 ? programs.variables : withShortLists(programs.variables, room);
  TermContext &terms = *programs.terms;
  size_t termsPaid = terms.size();
  std::vector<VariableFields> variableFields{programs.variables.size()};
  std::vector<std::optional<Representative>> owners{programs.components.size()};
  std::vector<FieldId> locations = std::vector(programs.components.size(), NoField);
  std::vector<std::pair<uint32_t, uint32_t>> twins; ///< Pairs of corresponding components in the first and the second representative thread of a family.
  std::set<std::vector<int64_t>> kept;
  std::optional<SizeObstacle> obstacle;
};

} // namespace

std::variant<FamilySystem, SizeObstacle> familySystemOf(const std::shared_ptr<const ParametricSystem> &parametric,
                                                        ListRoom &room, const Budget &budget) {
  for (;; room.growTowards(greatestCapacityOf(parametric->programs)))
    if (auto made = FamilyBuilder(parametric, room.stateRoom().items, budget).run())
      return std::move(*made);
}

} // namespace tenon
