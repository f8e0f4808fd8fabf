//===- ObserverElaborator.cpp - Properties and observers with data --------===//

#include "ObserverElaborator.h"

#include "DataSyntax.h"
#include "DataTyper.h"

#include "DataPlaces.h"
#include "tenon/Front/Sema/Conditions.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Elaboration
//===----------------------------------------------------------------------===//

std::shared_ptr<const UnboundObserver> ObserverElaborator::run() {
  StringRef kind = definition.modifiers.observer ? "an observer" : "a property with constraints or marked states";
  auto refuse = [&](SMRange range, StringRef what) { analyzer.diagnostics.error(range, kind + " cannot be " + what); };
  const ast::Modifiers &modifiers = definition.modifiers;
  if (modifiers.deterministic || modifiers.minimal || modifiers.compose)
    refuse(definition.name.range, modifiers.deterministic ? "'deterministic'"
                                  : modifiers.minimal     ? "'minimal'"
                                                          : "'compose'");
  if (definition.hasRelabels && !definition.relabels.empty())
    refuse(definition.relabels.front()->range, "relabelled: write the labels as the system has them");
  if (definition.hiding)
    refuse(definition.hiding->range, "hidden in part");
  result->states = build(definition.locals);
  for (const RawState &state : result->states)
    for (const RawTransition &transition : state.transitions)
      if (transition.action.isElse &&
          any_of(state.transitions, [](const RawTransition &t) { return t.guard && !t.isConstraint; }))
        analyzer.diagnostics
            .error(transition.action.range, "in a property or observer, `[else]` cannot stand beside a guarded action")
            .note("a constraint is taken at once, so the action would never be seen; write the action again with the "
                  "opposite guard");
  if (definition.extension) {
    unsigned errors = analyzer.diagnostics.errorCount();
    const SetPattern *set = analyzer.resolve(*definition.extension);
    if (analyzer.diagnostics.errorCount() == errors)
      analyzer.evaluator.expandSet(*set, analyzer.environment, result->alphabet);
  }
  sort(result->alphabet);
  result->alphabet.erase(std::unique(result->alphabet.begin(), result->alphabet.end()), result->alphabet.end());
  return result;
}

/// FSP's index label has constants and index variables only.
bool ObserverElaborator::isConstraint(const ast::Expr &e) {
  return anyPart(e, [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    Slot slot;
    bool isLower = name && !(name->name.front() >= 'A' && name->name.front() <= 'Z');
    return isDataOnly(part) || (isLower && !analyzer.scope.find(name->name, slot));
  });
}

size_t ObserverElaborator::constraint(const ast::Expr &e) {
  result->constraints.push_back(analyzer.unboundConstraint(e));
  return result->constraints.size() - 1;
}

//===----------------------------------------------------------------------===//
// Binding
//===----------------------------------------------------------------------===//

namespace {

/// The names of a constraint: those of the system's components.
class SystemNames final : public DataNames {
public:
  SystemNames(const SystemModel &system, DiagnosticEngine &diagnostics)
      : ownTyper(*this, diagnostics), system(system), diagnostics(diagnostics) {}

  const UnboundConstraint *constraint = nullptr;
  DataTyper ownTyper;

  DataExprRef name(const ast::Identifier &name) override {
    for (const auto &[known, value] : constraint->values)
      if (known == name.name)
        return DataTyper::constantInt(DynamicAPInt(value), name.range);
    if (constraint->shared->contains(name.name))
      return sharedValue(name, {}, name.range, &ownTyper);
    diagnostics.error(name.range, "'" + name.name + "' is a member of a set, and none is expected here");
    return nullptr;
  }
  std::optional<StringRef> member(StringRef name) override {
    return constraint->members.contains(name) ? std::optional(constraint->members.lookup(name)) : std::nullopt;
  }
  bool isShared(StringRef name) const override { return constraint->shared->contains(name); }
  DataExprRef sizeOf(const ast::SetSizeExpr &size) override { return constraint->sizes.lookup(&size); }
  std::optional<IndexDomain> domain(const ast::IndexSpec &index) override { return constraint->domains.lookup(&index); }
  DataExprRef path(const ast::PathExpr &path, DataTyper &typer) override;
  DataExprRef call(const ast::CallExpr &call, DataTyper &typer) override {
    return callInCondition(call, constraint, typer, statements, diagnostics);
  }
  const DataType &declaredType(const VariableRef &variable) const override {
    return system.leaves[variable.component].component->variables[variable.variable].type;
  }

private:
  bool isShared(const ast::PathExpr &path) const;
  DataExprRef sharedValue(const ast::Identifier &name, ArrayRef<ast::PathStep> steps, SMRange range, DataTyper *typer);
  bool matches(const SystemLeaf &leaf, LabelPath key) const;
  DataExprRef reportUnknown(const ast::PathExpr &path, LabelPath key, bool keyFound);

  const SystemModel &system;
  DiagnosticEngine &diagnostics;
  size_t statements = 0;
};

} // namespace

/// The prefixes of a leaf, and then the name of its definition.
static PathBuffer fullNameOf(const SystemLeaf &leaf) {
  return joinedPath(leaf.prefix, readPath(leaf.component ? leaf.component->declaredName : leaf.definition));
}

bool isRootOf(const SystemLeaf &leaf, StringRef name) {
  return fullNameOf(leaf).front().text() == name;
}

/// By its prefixes, or its own name if there are none, or both.
bool SystemNames::matches(const SystemLeaf &leaf, LabelPath key) const {
  if (!leaf.component || leaf.component->isShared)
    return false;
  return key == LabelPath(fullNameOf(leaf)) || (!leaf.prefix.empty() && key == LabelPath(leaf.prefix));
}

static bool hasPartAt(DataType type, ArrayRef<ast::PathStep> steps) {
  for (const ast::PathStep &step : steps) {
    bool isRecord = type.kind == DataType::Kind::Record && !type.isArray() && !type.isSet();
    std::optional<uint32_t> member = isRecord ? type.named->find(step.name.name) : std::nullopt;
    if (step.index ? !type.isArray() : !member)
      return false;
    type = member ? DataType(type.named->types[*member]) : type.element();
  }
  return true;
}

/// A prefix of components can have the name of a shared variable, whose own parts come first.
bool SystemNames::isShared(const ast::PathExpr &path) const {
  auto declared = constraint->shared->find(path.root.name);
  if (declared == constraint->shared->end())
    return false;
  ArrayRef<VariableModel> variables = declared->second.variables;
  return all_of(path.steps, [](const ast::PathStep &step) { return step.index; }) ||
         (!variables.empty() && hasPartAt(*variables.front().declared, path.steps)) ||
         none_of(system.leaves,
                 [&](const SystemLeaf &leaf) { return !leaf.prefix.empty() && isRootOf(leaf, path.root.name); });
}

/// What a place starts with, if that is one value and known.
static DataExprRef initialValueAt(const DataTarget &place, ArrayRef<VariableModel> variables) {
  std::vector<DataExprRef> values;
  for (const DataTarget &scalar : scalarsOf(place)) {
    const std::optional<std::vector<Rational>> &initial = variables[scalar.variable].initial;
    if (!initial || (scalar.index && !scalar.index->isConstant()))
      return nullptr;
    auto value = std::make_shared<DataExpr>();
    value->type = scalar.type.valueType();
    value->range = place.range;
    value->constant = (*initial)[scalar.index ? size_t(int64_t(scalar.index->constant.numerator)) : 0];
    values.push_back(std::move(value));
  }
  return place.type.isArray() || place.type.isCompound()
             ? DataTyper::make(DataOp::Aggregate, place.type.valueType(), place.range, std::move(values))
             : values.front();
}

/// A variable that no component of the system uses has no provider, and keeps its initial value.
DataExprRef SystemNames::sharedValue(const ast::Identifier &name, ArrayRef<ast::PathStep> steps, SMRange range,
                                     DataTyper *typer) {
  const SharedDeclaration &declared = constraint->shared->find(name.name)->second;
  if (declared.variables.empty())
    return nullptr;
  DataTarget place = wholeOf(0, *declared.variables.front().declared, range);
  if (!steps.empty() && !typer->follow(place, steps, name.name, declared.indices))
    return nullptr;
  for (auto [number, leaf] : enumerate(system.leaves))
    for (uint32_t v = 0; leaf.component && leaf.component->isShared && v < leaf.component->variables.size(); ++v)
      if (declaredNameOf(leaf.component->variables[v]) == name.name) {
        place.variable += v;
        return typer->read(place, static_cast<uint32_t>(number));
      }
  DataExprRef initial = initialValueAt(place, declared.variables);
  if (!initial)
    diagnostics.error(name.range, "no component of '" + system.name + "' uses the shared variable '" + name.name + "'")
        .note(declared.range, "it is declared here");
  return initial;
}

/// The longest names are tried last: `c[1].buffer[i]` is the element of an array, `c[1]` the component.
DataExprRef SystemNames::path(const ast::PathExpr &path, DataTyper &typer) {
  if (isShared(path))
    return sharedValue(path.root, path.steps, path.range, &typer);
  PathBuffer key{PathPart(path.root.name)}, lastKey;
  std::deque<std::string> numbers; // The texts of its parts that are numbers.
  bool keyFound = false;
  for (size_t i = 0; i < path.steps.size(); ++i) {
    const ast::PathStep &step = path.steps[i];
    if (!step.index) {
      SmallVector<VariableRef, 2> found;
      for (uint32_t l = 0; l < system.leaves.size(); ++l) {
        const SystemLeaf &leaf = system.leaves[l];
        if (!matches(leaf, key))
          continue;
        keyFound = true;
        lastKey = key;
        for (uint32_t v = 0; v < leaf.component->variables.size(); ++v)
          if (const VariableModel &variable = leaf.component->variables[v];
              !variable.isLocal && variable.declared && declaredNameOf(variable) == step.name.name)
            found.push_back({l, v});
      }
      if (found.size() > 1) {
        Diagnostic &error =
            diagnostics.error(path.range, "'" + dottedText(key) + "." + step.name.name + "' could be a variable of " +
                                              Twine(found.size()) + " components of '" + system.name + "'");
        for (const VariableRef &candidate : found)
          error.note(system.leaves[candidate.component].range, "one of them is here");
        error.note("give them different prefixes in the composition: `(a:P || b:P)`, then `a." + step.name.name + "`");
        return nullptr;
      }
      if (found.size() == 1) {
        auto [component, variable] = found.front();
        DataTarget place =
            wholeOf(variable, *system.leaves[component].component->variables[variable].declared, path.range);
        if (!typer.follow(place, path.steps.drop_front(i + 1), step.name.name))
          return nullptr;
        return typer.read(place, component);
      }
      key.emplace_back(step.name.name);
      continue;
    }
    if (std::optional<StringRef> label = typer.labelOf(*step.index)) {
      key.append(readPath(*label));
      continue;
    }
    std::optional<DynamicAPInt> index = typer.constant(*step.index, "the index of a component");
    if (!index)
      return nullptr;
    key.emplace_back(numbers.emplace_back(printInteger(*index)));
  }
  return reportUnknown(path, keyFound ? lastKey : key, keyFound);
}

DataExprRef SystemNames::reportUnknown(const ast::PathExpr &path, LabelPath key, bool keyFound) {
  SmallVector<StringRef, 16> candidates;
  if (keyFound) {
    const SystemLeaf *first = nullptr;
    for (const SystemLeaf &leaf : system.leaves)
      if (matches(leaf, key)) {
        first = first ? first : &leaf;
        for (const VariableModel &variable : leaf.component->variables)
          candidates.push_back(variable.name);
      }
    const ast::PathStep &last =
        path.steps.back().index && path.steps.size() > 1 ? path.steps[path.steps.size() - 2] : path.steps.back();
    diagnostics
        .wrongName(last.index ? last.range : last.name.range,
                   "component '" + first->component->declaredName + "' has no variable '" +
                       (last.index ? StringRef() : last.name.name) + "'",
                   nearestName(diagnostics, last.name.name, candidates))
        .note(first->component->range, "the component is defined here");
    return nullptr;
  }
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component && !leaf.component->isShared)
      candidates.push_back(leaf.name);
  SMRange named = path.root.range;
  for (size_t i = 0; i + 1 < path.steps.size() && path.steps[i].index; ++i)
    named.End = path.steps[i].range.End;
  StringRef root = path.root.name;
  StringRef written(named.Start.getPointer(), named.End.getPointer() - named.Start.getPointer());
  Diagnostic &error =
      diagnostics.wrongName(path.root.range, "'" + system.name + "' has no component named '" + written + "'",
                            nearestName(diagnostics, root, candidates, constraint->shared->keys()));
  if (candidates.empty()) {
    error.note("it has no components with variables at all");
    return nullptr;
  }
  std::string all;
  for (StringRef candidate : ArrayRef(candidates).take_front(8))
    all += (all.empty() ? "" : ", ") + candidate.str();
  error.note("its components are " + all + (candidates.size() > 8 ? ", …" : ""));
  return nullptr;
}

void withTyperOf(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics,
                 function_ref<void(DataTyper &)> use) {
  SystemNames names(system, diagnostics);
  names.constraint = &condition;
  use(names.ownTyper);
}

DataExprRef bindCondition(const UnboundConstraint &condition, const SystemModel &system,
                          DiagnosticEngine &diagnostics) {
  unsigned errors = diagnostics.errorCount();
  DataExprRef bound;
  withTyperOf(condition, system, diagnostics,
              [&](DataTyper &typer) { bound = typer.condition(*condition.expression, "a condition"); });
  return diagnostics.errorCount() == errors ? bound : nullptr;
}

std::shared_ptr<const BoundObserver> bindObserver(const ObserverModel &observer, const SystemModel &system,
                                                  const Model &, DiagnosticEngine &diagnostics) {
  if (!observer.unbound)
    return bindConditions(observer, system, diagnostics);
  unsigned errors = diagnostics.errorCount();
  SystemNames names(system, diagnostics);
  std::vector<DataExprRef> constraints;
  for (const UnboundConstraint &constraint : observer.unbound->constraints) {
    names.constraint = &constraint;
    constraints.push_back(names.ownTyper.condition(*constraint.expression, "a constraint"));
  }
  if (diagnostics.errorCount() != errors)
    return nullptr;
  auto bound = std::make_shared<BoundObserver>();
  bound->name = observer.name;
  bound->range = observer.range;
  bound->isProperty = observer.isProperty;
  bound->alphabet = observer.unbound->alphabet;
  for (const RawState &state : observer.unbound->states) {
    ObserverState &result = bound->states.emplace_back();
    result.name = state.name;
    result.range = state.range;
    result.rejecting = !state.accepting;
    for (const RawTransition &transition : state.transitions) {
      ObserverTransition &step = result.transitions.emplace_back();
      step.range = transition.action.range;
      step.labels = transition.action.labels;
      step.isElse = transition.action.isElse;
      step.target = transition.target;
      (transition.isConstraint ? step.constraint : step.guard) = conditionOf(transition, state, constraints);
    }
  }
  return diagnostics.errorCount() == errors ? bound : nullptr;
}

bool ObserverState::hasConstraints() const {
  return any_of(transitions, [](const ObserverTransition &t) { return t.constraint != nullptr; });
}

} // namespace tenon
