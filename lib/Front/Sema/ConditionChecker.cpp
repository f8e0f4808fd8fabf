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

bool leafPathStartsWith(const SystemLeaf &leaf, StringRef name) {
  return fullNameOf(leaf).front().text() == name;
}

/// Returns the name of a leaf with an explicit thread number. A single thread `Worker` is also called `Worker[0]`, so
/// that one goal works for any number of threads.
static PathBuffer numberedNameOf(const SystemLeaf &leaf) {
  return leaf.parentLeafIndex && !leaf.prefix.back().isNumber() ? joinedPath(leaf.prefix, PathPart("0"))
                                                                : fullNameOf(leaf);
}

/// Whether `key` names this leaf. For `c[1]:Client`, the keys are `c.1` and `c.1.Client`. Without prefixes, the key is
/// `Client`.
static bool leafIsNamedBy(const SystemLeaf &leaf, LabelPath key) {
  return leaf.component && !leaf.component->isShared &&
         (key == LabelPath(leaf.prefix) || key == LabelPath(numberedNameOf(leaf)));
}

static bool hasPartAt(DataType type, ArrayRef<ast::PathStep> steps) {
  for (const ast::PathStep &step : steps) {
    if (type.hasVariants())
      return true;
    std::optional<uint32_t> field = type.hasFields() ? type.findMember(step.name.name) : std::nullopt;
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

  std::optional<StringRef> setMemberNamed(StringRef name) const override {
    std::optional<StringRef> member = analyzer.setMemberNamed(name);
    return member != name || analyzer.isInSomeSet(name) ? member : std::nullopt;
  }

  void reportUnknown(const ast::Identifier &name, StringRef, const ExprChecker &, std::optional<DataType>) override {
    if (analyzer.isInSomeSet(name.name))
      diagnostics.error(name.range, "'" + name.name + "' is a member of a set, and none is expected here");
    else
      analyzer.diagnostics
          .wrongName(name.range, "variable '" + name.name + "' is not defined here",
                     nearestName(diagnostics, name.name, analyzer.sharedDeclarations->keys(), ownVariables[0].keys()))
          .note(clauseCheckContext
                    ? "a contract sees the shared variables, and those of its component's outermost block"
                    : "a variable of a component is written with the component's name: `Client." + name.name.str() +
                          "`");
  }

  /// A shared variable that no component of the system uses evaluates to its initial value.
  ExprRef useSharedVariable(const ast::Identifier &name, const CheckContext &checkContext) override {
    sharedVariableUses.push_back(name);
    const ir::VariableRef &declared = analyzer.sharedDeclarations->at(name.name).variable;
    if (!declared || !system)
      return declared ? variableExpr(declared, name.range) : nullptr;
    for (auto [number, leaf] : enumerate(system->leaves))
      if (ir::VariableRef found = leaf.component && leaf.component->isShared
                                      ? observedVariable(number, name.name, checkContext.isInsideOldCall,
                                                         checkContext.isInsideHoldsCall && declared->isMutex)
                                      : nullptr)
        return variableExpr(found, name.range);
    if (declared->initial)
      return ir::literal(declared->type, *declared->initial, name.range);
    diagnostics.error(name.range, "no component of '" + system->name + "' uses the shared variable '" + name.name + "'")
        .note(declared->range, "it is declared here");
    return nullptr;
  }

  /// In `a.x`, `a` can be both a shared variable and a component's prefix. The variable takes precedence if it has the
  /// member or element that the path selects.
  bool isPathIntoComponent(const ast::PathExpr &path) const override {
    auto declared = analyzer.sharedDeclarations->find(path.root.name);
    if (declared == analyzer.sharedDeclarations->end())
      return true;
    const ir::VariableRef &variable = declared->second.variable;
    if (all_of(path.steps, [](const ast::PathStep &step) { return step.index; }) ||
        (variable && hasPartAt(variable->type, path.steps)))
      return false;
    return !system || any_of(system->leaves, [&](const SystemLeaf &leaf) {
      return !leaf.prefix.empty() && leafPathStartsWith(leaf, path.root.name);
    });
  }

  ExprRef checkPathIntoComponent(const ast::PathExpr &path, ExprChecker &checker) override {
    if (system)
      return resolveComponentPath(path, path.steps, PathPart(path.root.name), nullptr, checker);
    for (const ast::PathStep &step : path.steps)
      if (step.index && !checker.labelDenotedBy(*step.index))
        checker.check(*step.index);
    return nullptr;
  }

  /// Lets the condition name the variables and constants of `component` without qualification. The component must be
  /// the system's first leaf.
  void exposeVariablesOf(const ComponentModel &component, const ExprChecker &checker) {
    clauseCheckContext = &checker.checkContext;
    for (bool isOld : {false, true}) {
      for (const VariableModel &column : component.variables)
        if (auto variable = observedVariable(component, rowPositionOfLeaf(0, isOld, false), declaredNameOf(column)))
          ownVariables[isOld][declaredNameOf(column)] = {{declaredNameOf(column), column.range}, variable};
      for (const auto &[name, value] : component.constants)
        ownVariables[isOld][name] = {.name = {name, value->range}, .value = value, .isConst = true};
    }
  }

  const DataSymbol *ownVariable(StringRef name) const override {
    const StringMap<DataSymbol> &symbols = ownVariables[clauseCheckContext && clauseCheckContext->isInsideOldCall];
    auto found = symbols.find(name);
    return found == symbols.end() ? nullptr : &found->second;
  }

  std::vector<ast::Identifier> sharedVariableUses;
  bool assumesValuesAreInRange = true;

private:
  /// Returns the leaf number under which a condition reads a leaf's variables. There are four rows of leaves: the
  /// values after the step, those before it (`old`), and the same two for `holds(…)` (ContractScope.h).
  uint32_t rowPositionOfLeaf(uint32_t leaf, bool isOld, bool isHeld) const {
    return (system ? system->leaves.size() : 1) * (isOld + 2 * isHeld) + leaf;
  }

  ir::VariableRef observedVariable(uint32_t leaf, StringRef name, bool isOld, bool isHeld = false) {
    return observedVariable(*system->leaves[leaf].component, rowPositionOfLeaf(leaf, isOld, isHeld), name);
  }

  std::shared_ptr<ir::Variable> observedVariable(const ComponentModel &component, uint32_t position, StringRef name) {
    for (auto [number, column] : enumerate(component.variables))
      if (!column.isLocal && column.declaredType && declaredNameOf(column) == name) {
        std::shared_ptr<ir::Variable> &known = observedVariableCache[{position, number}];
        if (!known) {
          known =
              ir::newVariable(name, assumesValuesAreInRange ? *column.declaredType : column.declaredType->valueType(),
                              ir::Storage::Observed, column.range);
          known->firstColumnId = number;
          known->ownerLeaf = position;
        }
        return known;
      }
    return nullptr;
  }

  /// Combines the variables of an unshared buffer into one queue, whose length says which items exist.
  ExprRef queueValueOfBuffer(uint32_t buffer, bool isOld) {
    ir::VariableRef length = observedVariable(buffer, "length", isOld), items = observedVariable(buffer, "item", isOld);
    DataType type = DataType::queue(items->type.element(), items->type.size(), {});
    return ir::make({ir::Op::Aggregate, type, {variableExpr(length), variableExpr(items)}});
  }

  /// Returns the indices of the leaves that `key` may name. The result comes from a table, because a path such as
  /// `Worker[i].x` needs one lookup for each thread.
  ArrayRef<uint32_t> candidateLeavesNamed(LabelPath key) {
    if (leavesByName.empty())
      for (auto [number, leaf] : enumerate(system->leaves)) {
        leavesByName[dottedText(leaf.prefix)].push_back(number);
        leavesByName[dottedText(numberedNameOf(leaf))].push_back(number);
      }
    return leavesByName[dottedText(key)];
  }

  /// Resolves the remaining `steps` of a path such as `c[1].buffer[i]`. `key` is the part already consumed, and
  /// `nearest` is the last leaf that a prefix of `key` has named. Shorter component names are tried first, so the
  /// example is an array element of the component `c[1]`.
  ExprRef resolveComponentPath(const ast::PathExpr &path, ArrayRef<ast::PathStep> steps, LabelPath key,
                               const SystemLeaf *nearest, ExprChecker &checker) {
    if (steps.empty())
      return nearest ? reportUnknownVariable(path, *nearest->component) : reportUnknownComponent(path);
    auto resolveRest = [&](StringRef part) {
      return resolveComponentPath(path, steps.drop_front(), joinedPath(key, readPath(part)), nearest, checker);
    };
    const ast::PathStep &step = steps.front();
    if (step.index)
      return resolveComponentIndex(*step.index, key, resolveRest, checker);
    SmallVector<std::pair<ExprRef, SMRange>, 2> found;
    for (uint32_t number : candidateLeavesNamed(key))
      if (const SystemLeaf &leaf = system->leaves[number]; leafIsNamedBy(leaf, key)) {
        nearest = nearest && leafIsNamedBy(*nearest, key) ? nearest : &leaf;
        if (leaf.component->isBuffer && step.name.name == "item")
          return checker.applyPathSteps(queueValueOfBuffer(number, checker.checkContext.isInsideOldCall), steps,
                                        step.name.name, path.range);
        if (ir::VariableRef variable = observedVariable(number, step.name.name, checker.checkContext.isInsideOldCall))
          found.emplace_back(variableExpr(variable), leaf.range);
        for (const auto &[name, value] : leaf.component->constants)
          if (name == step.name.name)
            found.emplace_back(value, leaf.range);
      }
    if (found.size() < 2)
      return found.empty()
                 ? resolveRest(step.name.name)
                 : checker.applyPathSteps(found.front().first, steps.drop_front(), step.name.name, path.range);
    Diagnostic &error =
        diagnostics.error(path.range, "'" + dottedText(key) + "." + step.name.name + "' could be a variable of " +
                                          Twine(found.size()) + " components of '" + system->name + "'");
    for (SMRange candidate : make_second_range(found))
      error.note(candidate, "one of them is here");
    error.note("give them different prefixes in the composition: `(a:P || b:P)`, then `a." + step.name.name + "`");
    return nullptr;
  }

  /// Resolves an index in a component's name, such as `i` in `c[i].x`. A non-constant index selects at run time among
  /// the components that have a variable `x`, and fails for any other value.
  ExprRef resolveComponentIndex(const ast::Expr &written, LabelPath key, function_ref<ExprRef(StringRef)> resolveRest,
                                ExprChecker &checker) {
    if (std::optional<StringRef> label = checker.labelDenotedBy(written))
      return resolveRest(*label);
    ExprRef index = checker.check(written);
    if (index && !index->type.isEnum())
      index = checker.operatorChecker().convert(index, DataType(), "the index of a component", /*isNeeded=*/true);
    std::optional<PathPart> member =
        index && analyzer.parametric ? analyzer.parametric->memberIndexAfter(key, *index) : std::nullopt;
    if (!index || (index->constant && !member))
      return index ? resolveRest(textOf(index->type, *index->constant)) : nullptr;
    std::map<int64_t, std::string> names;
    for (const SystemLeaf &leaf : system->leaves)
      if (PathBuffer name = numberedNameOf(leaf);
          name.size() > key.size() && LabelPath(name).take_front(key.size()) == key) {
        PathPart part = name[key.size()];
        if (std::optional<int64_t> value =
                index->type.isEnum() ? std::optional<int64_t>(index->type.findMember(part.text())) : part.number())
          names[*value] = part.text();
      }
    ir::VariableRef kept = ir::newVariable("index", index->type, ir::Storage::Bound);
    ExprRef rest =
        member ? analyzer.parametric->valueForFamilyMember(resolveRest(member->text()), *member, variableExpr(kept))
               : nullptr;
    if (member && !rest)
      return nullptr;
    for (const auto &entry : reverse(names)) {
      ExprRef value;
      checker.checkTentatively([&] { value = resolveRest(entry.second); });
      if (!value)
        continue;
      ExprRef isMeant =
          binary(ir::Op::Equal, variableExpr(kept), ir::literal(index->type, {Rational(DynamicAPInt(entry.first))}));
      rest = checker.operatorChecker().conditional(
          isMeant, value, rest ? rest : ir::failingExpr(value->type, "no component has this index"), value->range);
      if (!rest)
        return nullptr;
    }
    return rest ? let(kept, index, rest) : resolveRest(names.empty() ? "0" : names.begin()->second);
  }

  ExprRef reportUnknownVariable(const ast::PathExpr &path, const ComponentModel &component) {
    const ast::PathStep &last = *find_if(reverse(path.steps), [](const ast::PathStep &step) { return !step.index; });
    diagnostics
        .wrongName(
            last.name.range, "component '" + component.declaredName + "' has no variable '" + last.name.name + "'",
            nearestName(diagnostics, last.name.name, map_range(component.variables, std::mem_fn(&VariableModel::name))))
        .note(component.range, "the component is defined here");
    return nullptr;
  }

  ExprRef reportUnknownComponent(const ast::PathExpr &path) {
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
                   nearestName(diagnostics, path.root.name, candidates, analyzer.sharedDeclarations->keys()))
        .note(candidates.empty() ? "it has no components with variables at all"
                                 : "its components are " + join(ArrayRef(candidates).take_front(MaxListed), ", ") +
                                       (candidates.size() > MaxListed ? ", …" : ""));
    return nullptr;
  }

  const SystemModel *system;
  StringMap<SmallVector<uint32_t, 1>> leavesByName;
  DenseMap<std::pair<uint32_t, size_t>, std::shared_ptr<ir::Variable>> observedVariableCache;
  StringMap<DataSymbol> ownVariables[2]; ///< The component's own variables after the step (0) and before it (1).
  const CheckContext *clauseCheckContext = nullptr;
};

} // namespace

/// Reports only unknown names. Other errors in the condition are reported when a goal uses it.
UnboundConstraint Analyzer::captureCondition(const ast::Expr &e, bool allowsOld) {
  DiagnosticEngine unheard(diagnostics.sourceManager());
  ConditionChecker unit(*this, unheard, nullptr);
  ExprChecker(unit, {.isWithinStep = true, .defersFailuresToRunTime = true, .allowsOldCalls = allowsOld}).check(e);
  return {&e,
          declarations,
          model->labels,
          options.language,
          currentSourceOrder,
          scope,
          environment,
          allowsOld,
          /*isContractClause=*/false,
          /*seesVariablesOfFirstLeaf=*/false,
          std::move(unit.sharedVariableUses)};
}

UnboundConstraint Analyzer::captureContractClause(const ast::Expr &e, const ComponentModel *owner) {
  DiagnosticEngine unheard(diagnostics.sourceManager());
  ConditionChecker unit(*this, unheard, nullptr);
  ExprChecker checker(
      unit, {.isWithinStep = true, .defersFailuresToRunTime = true, .allowsOldCalls = true, .allowsHoldsCalls = true});
  if (owner)
    unit.exposeVariablesOf(*owner, checker);
  checker.check(e);
  return {&e,
          declarations,
          model->labels,
          options.language,
          currentSourceOrder,
          scope,
          environment,
          /*allowsOldCalls=*/true,
          /*isContractClause=*/true,
          owner != nullptr,
          std::move(unit.sharedVariableUses)};
}

static CheckedCondition checkInCapturedScope(const UnboundConstraint &condition, const SystemModel &system,
                                             DiagnosticEngine &diagnostics,
                                             function_ref<ExprRef(ExprChecker &)> check) {
  SemaOptions options;
  options.language = condition.language;
  options.labels = condition.labels;
  Analyzer analyzer(options, diagnostics, condition.declarations);
  analyzer.currentSourceOrder = condition.sourceOrder;
  analyzer.scope = condition.scope;
  analyzer.environment = condition.environment;
  ConditionChecker unit(analyzer, diagnostics, &system);
  unit.assumesValuesAreInRange = !condition.isBoundRestriction;
  ExprChecker checker(unit, {.isWithinStep = true,
                             .allowsOldCalls = condition.allowsOldCalls,
                             .allowsHoldsCalls = condition.isContractClause});
  if (condition.seesVariablesOfFirstLeaf)
    unit.exposeVariablesOf(*system.leaves.front().component, checker);
  ExprRef value = check(checker);
  return {value, std::move(unit.sharedVariableUses)};
}

CheckedCondition checkCondition(const UnboundConstraint &condition, const SystemModel &system,
                                DiagnosticEngine &diagnostics, StringRef what) {
  return checkInCapturedScope(condition, system, diagnostics, [&](ExprChecker &checker) {
    return checker.checkAsCondition(*condition.expression, what);
  });
}

CheckedCondition checkValue(const UnboundConstraint &value, const SystemModel &system, DiagnosticEngine &diagnostics,
                            std::optional<DataType> wanted, StringRef what) {
  return checkInCapturedScope(value, system, diagnostics, [&](ExprChecker &checker) {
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
