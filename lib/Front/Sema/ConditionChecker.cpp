//===- ConditionChecker.cpp - Conditions over the variables of a system ---===//

#include "ConditionChecker.h"
#include "ExprChecker.h"
#include "ParametricAnalysis.h"
#include "UnsetLocals.h"

#include "tenon/IR/Passes/Passes.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/NameSuggestion.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;

/// Returns the prefixes of a leaf, followed by the name of its definition.
static PathBuffer fullNameOf(const SystemLeaf &leaf) {
  return joinedPath(leaf.prefix, readPath(leaf.component ? leaf.component->declaredName : leaf.definition));
}

bool isRootOf(const SystemLeaf &leaf, StringRef name) {
  return fullNameOf(leaf).front().text() == name;
}

/// Returns the name of a leaf with an explicit thread number. A single thread `Worker` is also called `Worker[0]`, so
/// that one goal works for any number of threads.
static PathBuffer numberedNameOf(const SystemLeaf &leaf) {
  return leaf.parent && !leaf.prefix.back().isNumber() ? joinedPath(leaf.prefix, PathPart("0")) : fullNameOf(leaf);
}

/// Whether `key` names this leaf. For `c[1]:Client`, the keys are `c.1` and `c.1.Client`. Without prefixes, the key is `Client`.
static bool goesBy(const SystemLeaf &leaf, LabelPath key) {
  return leaf.component && !leaf.component->isShared &&
         (key == LabelPath(leaf.prefix) || key == LabelPath(numberedNameOf(leaf)));
}

static bool hasPartAt(DataType type, ArrayRef<ast::PathStep> steps) {
  for (const ast::PathStep &step : steps) {
    if (type.hasVariants())
      return true;
    std::optional<uint32_t> field = type.hasFields() ? type.find(step.name.name) : std::nullopt;
    if (step.index ? !type.isArray() : !field)
      return false;
    type = type.part(field.value_or(0));
  }
  return true;
}

namespace {

/// Checks a condition against a system. If the system is null, paths into components have no value, and no error is
/// reported for them.
class ConditionChecker final : public UnitChecker {
public:
  ConditionChecker(Analyzer &analyzer, DiagnosticEngine &diagnostics, const SystemModel *system)
      : UnitChecker(analyzer, diagnostics), system(system) {}

  std::optional<StringRef> memberNamed(StringRef name) const override {
    std::optional<StringRef> member = analyzer.memberNamed(name);
    return member != name || analyzer.isInSomeSet(name) ? member : std::nullopt;
  }

  void reportUnknown(const ast::Identifier &name, StringRef, const ExprChecker &, std::optional<DataType>) override {
    if (analyzer.isInSomeSet(name.name))
      diagnostics.error(name.range, "'" + name.name + "' is a member of a set, and none is expected here");
    else
      analyzer.diagnostics
          .wrongName(name.range, "variable '" + name.name + "' is not defined here",
                     nearestName(diagnostics, name.name, analyzer.shared->keys(), own[0].keys()))
          .note(present ? "a contract sees the shared variables, and those of its component's outermost block"
                        : "a variable of a component is written with the component's name: `Client." + name.name.str() +
                              "`");
  }

  /// A shared variable that no component of the system uses evaluates to its initial value.
  ExprRef sharedVariable(const ast::Identifier &name, const CheckContext &checkContext) override {
    sharedUses.push_back(name);
    const ir::VariableRef &declared = analyzer.shared->at(name.name).variable;
    if (!declared || !system)
      return declared ? use(declared, name.range) : nullptr;
    for (auto [number, leaf] : enumerate(system->leaves))
      if (ir::VariableRef found =
              leaf.component && leaf.component->isShared
                  ? observe(number, name.name, checkContext.isOld, checkContext.isHeld && declared->isMutex)
                  : nullptr)
        return use(found, name.range);
    if (declared->initial)
      return ir::literal(declared->type, *declared->initial, name.range);
    diagnostics.error(name.range, "no component of '" + system->name + "' uses the shared variable '" + name.name + "'")
        .note(declared->range, "it is declared here");
    return nullptr;
  }

  /// In `a.x`, `a` can be both a shared variable and a component's prefix. The variable takes precedence if it has the member or element that the path selects.
  bool isPathIntoComponent(const ast::PathExpr &path) const override {
    auto declared = analyzer.shared->find(path.root.name);
    if (declared == analyzer.shared->end())
      return true;
    const ir::VariableRef &variable = declared->second.variable;
    if (all_of(path.steps, [](const ast::PathStep &step) { return step.index; }) ||
        (variable && hasPartAt(variable->type, path.steps)))
      return false;
    return !system || any_of(system->leaves, [&](const SystemLeaf &leaf) {
      return !leaf.prefix.empty() && isRootOf(leaf, path.root.name);
    });
  }

  ExprRef valueInComponent(const ast::PathExpr &path, ExprChecker &checker) override {
    if (system)
      return find(path, path.steps, PathPart(path.root.name), nullptr, checker);
    for (const ast::PathStep &step : path.steps)
      if (step.index && !checker.labelOf(*step.index))
        checker.check(*step.index);
    return nullptr;
  }

  /// Lets the condition name the variables and constants of `component` without qualification. The component must be the system's first leaf.
  void lookInto(const ComponentModel &component, const ExprChecker &checker) {
    present = &checker.checkContext;
    for (bool isOld : {false, true}) {
      for (const VariableModel &column : component.variables)
        if (auto variable = observe(component, positionOf(0, isOld, false), declaredNameOf(column)))
          own[isOld][declaredNameOf(column)] = {{declaredNameOf(column), column.range}, variable};
      for (const auto &[name, value] : component.constants)
        own[isOld][name] = {.name = {name, value->range}, .value = value, .isConst = true};
    }
  }

  const DataSymbol *ownVariable(StringRef name) const override {
    const StringMap<DataSymbol> &symbols = own[present && present->isOld];
    auto found = symbols.find(name);
    return found == symbols.end() ? nullptr : &found->second;
  }

  std::vector<ast::Identifier> sharedUses;
  bool trustsRanges = true;

private:
  /// Returns the leaf number under which a condition reads a leaf's variables. There are four rows of leaves: the values after the step, those before it (`old`), and the same two for `holds(…)` (ContractScope.h).
  uint32_t positionOf(uint32_t leaf, bool isOld, bool isHeld) const {
    return (system ? system->leaves.size() : 1) * (isOld + 2 * isHeld) + leaf;
  }

  ir::VariableRef observe(uint32_t leaf, StringRef name, bool isOld, bool isHeld = false) {
    return observe(*system->leaves[leaf].component, positionOf(leaf, isOld, isHeld), name);
  }

  std::shared_ptr<ir::Variable> observe(const ComponentModel &component, uint32_t position, StringRef name) {
    for (auto [number, column] : enumerate(component.variables))
      if (!column.isLocal && column.declared && declaredNameOf(column) == name) {
        std::shared_ptr<ir::Variable> &known = observed[{position, number}];
        if (!known) {
          known = ir::newVariable(name, trustsRanges ? *column.declared : column.declared->valueType(),
                                  ir::Storage::Observed, column.range);
          known->number = number;
          known->leaf = position;
        }
        return known;
      }
    return nullptr;
  }

  /// Combines the variables of an unshared buffer into one queue, whose length says which items exist.
  ExprRef queueOf(uint32_t buffer, bool isOld) {
    ir::VariableRef length = observe(buffer, "length", isOld), items = observe(buffer, "item", isOld);
    DataType type = DataType::queue(items->type.element(), items->type.size(), {});
    return ir::make({ir::Op::Aggregate, type, {use(length), use(items)}});
  }

  /// Returns the indices of the leaves that `key` may name. The result comes from a table, because a path such as `Worker[i].x` needs one lookup for each thread.
  ArrayRef<uint32_t> leavesNamedLike(LabelPath key) {
    if (leavesByName.empty())
      for (auto [number, leaf] : enumerate(system->leaves)) {
        leavesByName[dottedText(leaf.prefix)].push_back(number);
        leavesByName[dottedText(numberedNameOf(leaf))].push_back(number);
      }
    return leavesByName[dottedText(key)];
  }

  /// Resolves the remaining `steps` of a path such as `c[1].buffer[i]`. `key` is the part already consumed, and `nearest` is the last leaf that a prefix of `key` has named. Shorter component names are tried first, so the example is an array element of the component `c[1]`.
  ExprRef find(const ast::PathExpr &path, ArrayRef<ast::PathStep> steps, LabelPath key, const SystemLeaf *nearest,
               ExprChecker &checker) {
    if (steps.empty())
      return nearest ? reportNoVariable(path, *nearest->component) : reportNoComponent(path);
    auto goOn = [&](StringRef part) {
      return find(path, steps.drop_front(), joinedPath(key, readPath(part)), nearest, checker);
    };
    const ast::PathStep &step = steps.front();
    if (step.index)
      return select(*step.index, key, goOn, checker);
    SmallVector<std::pair<ExprRef, SMRange>, 2> found;
    for (uint32_t number : leavesNamedLike(key))
      if (const SystemLeaf &leaf = system->leaves[number]; goesBy(leaf, key)) {
        nearest = nearest && goesBy(*nearest, key) ? nearest : &leaf;
        if (leaf.component->isBuffer && step.name.name == "item")
          return checker.follow(queueOf(number, checker.checkContext.isOld), steps, step.name.name, path.range);
        if (ir::VariableRef variable = observe(number, step.name.name, checker.checkContext.isOld))
          found.emplace_back(use(variable), leaf.range);
        for (const auto &[name, value] : leaf.component->constants)
          if (name == step.name.name)
            found.emplace_back(value, leaf.range);
      }
    if (found.size() < 2)
      return found.empty() ? goOn(step.name.name)
                           : checker.follow(found.front().first, steps.drop_front(), step.name.name, path.range);
    Diagnostic &error =
        diagnostics.error(path.range, "'" + dottedText(key) + "." + step.name.name + "' could be a variable of " +
                                          Twine(found.size()) + " components of '" + system->name + "'");
    for (SMRange candidate : make_second_range(found))
      error.note(candidate, "one of them is here");
    error.note("give them different prefixes in the composition: `(a:P || b:P)`, then `a." + step.name.name + "`");
    return nullptr;
  }

  /// Resolves an index in a component's name, such as `i` in `c[i].x`. A non-constant index selects at run time among the components that have a variable `x`, and fails for any other value.
  ExprRef select(const ast::Expr &written, LabelPath key, function_ref<ExprRef(StringRef)> goOn, ExprChecker &checker) {
    if (std::optional<StringRef> label = checker.labelOf(written))
      return goOn(*label);
    ExprRef index = checker.check(written);
    if (index && !index->type.isEnum())
      index = checker.operators().convert(index, DataType(), "the index of a component", /*isNeeded=*/true);
    std::optional<PathPart> member =
        index && analyzer.parametric ? analyzer.parametric->memberIndexAfter(key, *index) : std::nullopt;
    if (!index || (index->constant && !member))
      return index ? goOn(textOf(index->type, *index->constant)) : nullptr;
    std::map<int64_t, std::string> names;
    for (const SystemLeaf &leaf : system->leaves)
      if (PathBuffer name = numberedNameOf(leaf);
          name.size() > key.size() && LabelPath(name).take_front(key.size()) == key) {
        PathPart part = name[key.size()];
        if (std::optional<int64_t> value =
                index->type.isEnum() ? std::optional<int64_t>(index->type.find(part.text())) : part.number())
          names[*value] = part.text();
      }
    ir::VariableRef kept = ir::newVariable("index", index->type, ir::Storage::Bound);
    ExprRef rest = member ? analyzer.parametric->generalizeToMember(goOn(member->text()), *member, use(kept)) : nullptr;
    if (member && !rest)
      return nullptr;
    for (const auto &entry : reverse(names)) {
      ExprRef value;
      checker.attempt([&] { value = goOn(entry.second); });
      if (!value)
        continue;
      ExprRef isMeant =
          binary(ir::Op::Equal, use(kept), ir::literal(index->type, {Rational(DynamicAPInt(entry.first))}));
      rest = checker.operators().conditional(
          isMeant, value, rest ? rest : ir::failure(value->type, "no component has this index"), value->range);
      if (!rest)
        return nullptr;
    }
    return rest ? let(kept, index, rest) : goOn(names.empty() ? "0" : names.begin()->second);
  }

  ExprRef reportNoVariable(const ast::PathExpr &path, const ComponentModel &component) {
    const ast::PathStep &last = *find_if(reverse(path.steps), [](const ast::PathStep &step) { return !step.index; });
    diagnostics
        .wrongName(
            last.name.range, "component '" + component.declaredName + "' has no variable '" + last.name.name + "'",
            nearestName(diagnostics, last.name.name, map_range(component.variables, std::mem_fn(&VariableModel::name))))
        .note(component.range, "the component is defined here");
    return nullptr;
  }

  ExprRef reportNoComponent(const ast::PathExpr &path) {
    constexpr size_t MaxListed = 8;
    SmallVector<StringRef, 16> candidates;
    for (const SystemLeaf &leaf : system->leaves)
      if (leaf.component && !leaf.component->isShared)
        candidates.push_back(leaf.name);
    SMRange named = path.root.range;
    for (size_t i = 0; i + 1 < path.steps.size() && path.steps[i].index; ++i)
      named.End = path.steps[i].range.End;
    diagnostics
        .wrongName(path.root.range, "'" + system->name + "' has no component named '" + writtenText(named) + "'",
                   nearestName(diagnostics, path.root.name, candidates, analyzer.shared->keys()))
        .note(candidates.empty() ? "it has no components with variables at all"
                                 : "its components are " + join(ArrayRef(candidates).take_front(MaxListed), ", ") +
                                       (candidates.size() > MaxListed ? ", …" : ""));
    return nullptr;
  }

  const SystemModel *system;
  StringMap<SmallVector<uint32_t, 1>> leavesByName;
  DenseMap<std::pair<uint32_t, size_t>, std::shared_ptr<ir::Variable>> observed;
  StringMap<DataSymbol> own[2]; ///< The component's own variables after the step (0) and before it (1).
  const CheckContext *present = nullptr;
};

} // namespace

/// Reports only unknown names. Other errors in the condition are reported when a goal uses it.
UnboundConstraint Analyzer::unboundConstraint(const ast::Expr &e, bool allowsOld) {
  DiagnosticEngine unheard(diagnostics.sourceManager());
  ConditionChecker unit(*this, unheard, nullptr);
  ExprChecker(unit, {.isWithinStep = true, .defersFailures = true, .allowsOld = allowsOld}).check(e);
  return {&e,        declarations,       model->labels,      options.language,          order, scope, environment,
          allowsOld, /*isClause=*/false, /*hasOwner=*/false, std::move(unit.sharedUses)};
}

UnboundConstraint Analyzer::unboundClause(const ast::Expr &e, const ComponentModel *owner) {
  DiagnosticEngine unheard(diagnostics.sourceManager());
  ConditionChecker unit(*this, unheard, nullptr);
  ExprChecker checker(unit, {.isWithinStep = true, .defersFailures = true, .allowsOld = true, .allowsHolds = true});
  if (owner)
    unit.lookInto(*owner, checker);
  checker.check(e);
  return {&e,
          declarations,
          model->labels,
          options.language,
          order,
          scope,
          environment,
          /*allowsOld=*/true,
          /*isClause=*/true,
          owner != nullptr,
          std::move(unit.sharedUses)};
}

static CheckedCondition checkWithin(const UnboundConstraint &condition, const SystemModel &system,
                                    DiagnosticEngine &diagnostics, function_ref<ExprRef(ExprChecker &)> check) {
  SemaOptions options;
  options.language = condition.language;
  options.labels = condition.labels;
  Analyzer analyzer(options, diagnostics, condition.declarations);
  analyzer.order = condition.order;
  analyzer.scope = condition.scope;
  analyzer.environment = condition.environment;
  ConditionChecker unit(analyzer, diagnostics, &system);
  unit.trustsRanges = !condition.isBound;
  ExprChecker checker(unit,
                      {.isWithinStep = true, .allowsOld = condition.allowsOld, .allowsHolds = condition.isClause});
  if (condition.hasOwner)
    unit.lookInto(*system.leaves.front().component, checker);
  ExprRef value = check(checker);
  return {value, std::move(unit.sharedUses)};
}

CheckedCondition checkCondition(const UnboundConstraint &condition, const SystemModel &system,
                                DiagnosticEngine &diagnostics, StringRef what) {
  return checkWithin(condition, system, diagnostics,
                     [&](ExprChecker &checker) { return checker.condition(*condition.expression, what); });
}

CheckedCondition checkValue(const UnboundConstraint &value, const SystemModel &system, DiagnosticEngine &diagnostics,
                            std::optional<DataType> wanted, StringRef what) {
  return checkWithin(value, system, diagnostics, [&](ExprChecker &checker) {
    return wanted ? checker.checkAs(*value.expression, *wanted, what) : checker.check(*value.expression);
  });
}

ExprRef compileCondition(const ExprRef &checked, DiagnosticEngine &diagnostics) {
  ir::Unit unit{.name = {}, .condition = checked};
  return checked && runPasses(unit, {diagnostics}) && checkUnsetLocals(checked, diagnostics) ? unit.condition : nullptr;
}

ExprRef bindCondition(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics) {
  return compileCondition(checkCondition(condition, system, diagnostics).value, diagnostics);
}

} // namespace tenon
