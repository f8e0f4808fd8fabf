//===- ResolveSpecs.cpp - Goals of controllers, and macros ----------------===//

#include "Analyzer.h"

#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace tenon {

void Analyzer::defineMacro(const ast::MacroDefinition &definition) {
  // The limit on a macro's expanded length bounds the time and stack depth of one evaluation, which cannot be
  // interrupted.
  constexpr uint64_t MaxExpandedMacroLength = 50'000;
  for (const ast::Identifier &formal : definition.formals)
    declareVariable(formal);
  scope.setPending(0, false);
  expandedMacroLength = definition.range.End.getPointer() - definition.range.Start.getPointer();
  const Expression *body = resolve(*definition.value);
  if (expandedMacroLength > MaxExpandedMacroLength) {
    diagnostics.error(definition.name.range, "'" + definition.name.name + "' has more than " +
                                                 Twine(MaxExpandedMacroLength) +
                                                 " characters when its calls are written out");
    body = constantExpression(0, definition.range);
    expandedMacroLength = 0;
  }
  macros.try_emplace(definition.name.name,
                     Macro{body, definition.formals.size(), scope.slotCount(), expandedMacroLength});
}

const Expression *Analyzer::calledMacroBody(const ast::CallExpr &call) {
  const auto &[name, where] = call.callee;
  auto macro = macros.find(name);
  if (!macroNames.contains(name)) {
    diagnostics.wrongName(where, "no def named '" + name + "'", nearestName(diagnostics, name, macroNames.keys()));
  } else if (macro == macros.end()) {
    diagnostics.error(where, "'" + name + "' is used before it is defined")
        .note(macroNames.lookup(name), "a def must come before its use, and cannot call itself");
  } else if (size_t count = macro->second.parameterCount; count != call.arguments.size()) {
    diagnostics
        .error(where, "'" + name + "' takes " + Twine(count) + (count == 1 ? " argument" : " arguments") +
                          " and is given " + Twine(call.arguments.size()))
        .note(macroNames.lookup(name), "it is defined here");
  } else {
    return macro->second.body;
  }
  return nullptr;
}

const Expression *Analyzer::resolveMacroCall(const ast::CallExpr &call) {
  if (!calledMacroBody(call))
    return constantExpression(0, call.range);
  const Macro &macro = macros.at(call.callee.name);
  auto *e = model->create<Expression>();
  e->op = ExprOp::Call;
  e->range = call.range;
  e->lhs = macro.body;
  e->slot = macro.slotCount;
  e->arguments = resolveArguments(call.callee, call.arguments, macro.parameterCount, {});
  expandedMacroLength += macro.expandedLength;
  return e;
}

void Analyzer::checkControllerSpecCondition(const Name &name) {
  if (const AssertionModel *assertion = model->findAssertion(name.text)) {
    if (!isPropositional(*assertion->formula))
      diagnostics
          .error(name.range, "'" + name.text + "' has a temporal operator, and a condition on states is needed here")
          .note(assertion->name.range, "it is defined here; a controllerSpec puts `[]<>` in front by itself");
  } else if (const ast::FluentDefinition *fluent = fluents.lookup(name.text); !fluent) {
    diagnostics.wrongName(name.range, "no fluent or assertion named '" + name.text + "'",
                          nearestName(diagnostics, name.text, formulas.keys(), fluents.keys()));
  } else if (!model->findFluent(name.text)) {
    diagnostics.error(name.range,
                      "the fluent '" + name.text + "' has " +
                          (fluent->indices.empty() ? "an error" : "indices; an `assert` can say which are meant"));
  }
}

void Analyzer::defineControllerSpec(const ast::SpecDefinition &definition) {
  StringMap<ast::SpecDefinition::Member> members;
  for (const ast::SpecDefinition::Member &member : definition.members) {
    if (auto earlier = members.find(member.word.name); earlier != members.end())
      diagnostics
          .remark(Warning::IgnoredConstruct, earlier->second.word.range,
                  "this `" + member.word.name + "` is ignored, because a later one replaces it")
          .note(member.word.range, "write all that is meant here");
    members[member.word.name] = member;
  }
  size_t mark = diagnostics.all().size();
  auto conditions = [&](StringRef word) {
    std::vector<Name> names;
    for (const ast::Identifier &item : members.lookup(word).items)
      checkControllerSpecCondition(names.emplace_back(nameOf(item)));
    return names;
  };
  auto labels = [&](StringRef word) {
    SpecModel::Labels result;
    if (const ast::LabelSet *written = members.lookup(word).labels) {
      scope = Scope();
      const SetPattern *set = resolve(*written);
      result.range = written->range;
      if (diagnostics.all().size() == mark)
        evaluator.expandSet(*set, Environment(scope.slotCount()), result.labels);
    }
    return result;
  };
  SpecModel &spec = model->specs.emplace_back();
  spec.name = nameOf(definition.name);
  for (const ast::Identifier &item : members.lookup("safety").items)
    if (formulas.contains(item.name) || checkSystemName(item))
      spec.safety.push_back(nameOf(item));
  spec.assumptions = conditions("assumption");
  spec.liveness = conditions("liveness");
  spec.failures = conditions("failure");
  spec.buchi = conditions("buchi");
  spec.controllable = labels("controllable");
  spec.marking = labels("marking");
  spec.disturbances = labels("disturbances");
  if (spec.buchi.size() > 1)
    diagnostics.error(spec.buchi[1].range, "`buchi` takes one assertion at most");
  if (!members.contains("controllable") && !members.contains("marking"))
    diagnostics.error(spec.name.range, "'" + spec.name.text + "' does not say what is controllable")
        .note("list the actions that a controller may forbid: `controllable = {a, b}`");
  spec.deferredErrors = diagnostics.takeSince(mark);
}

void Analyzer::resolveControllerSpecUse(const ast::CompositeDefinition &definition, CompositeModel &composite) {
  StringRef word = definition.control.name;
  composite.control = llvm::StringSwitch<ControlKind>(word)
                          .Cases({"controller", "gr"}, ControlKind::Controller)
                          .Case("heuristic", ControlKind::Heuristic)
                          .Case("monolithicDirector", ControlKind::Director)
                          .Case("checkCompatibility", ControlKind::Compatibility)
                          .Case("plant", ControlKind::Plant)
                          .Case("controlled_det", ControlKind::Determinized)
                          .Default(ControlKind::None);
  if (!definition.spec) {
    if (!word.empty())
      diagnostics.error(definition.control.range,
                        "`" + word + "` needs a controllerSpec behind the plant: `(PLANT)~{GOAL}`");
    return;
  }
  const auto &[name, where] = composite.spec = nameOf(definition.spec->name);
  if (!specNames.contains(name))
    diagnostics.wrongName(where, "no controllerSpec named '" + name + "'",
                          nearestName(diagnostics, name, specNames.keys()));
  else if (word.empty())
    diagnostics.warning(Warning::IgnoredConstruct, where,
                        "'" + name + "' has no effect without `controller` in front of the definition");
  for (const ast::LabelSet *set : {definition.spec->before, definition.spec->after})
    if (set)
      diagnostics.warning(Warning::IgnoredConstruct, set->range,
                          "Tenon ignores this set; actions that must not happen belong into a property under `safety`");
}

} // namespace tenon
