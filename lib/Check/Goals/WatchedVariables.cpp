//===- WatchedVariables.cpp - Variables that are mistaken for actions -----===//

#include "WatchedVariables.h"

#include "WatchedLabels.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Processes/Participants.h"

using namespace llvm;

namespace tenon {

namespace {

class VariableAsActionChecker {
public:
  VariableAsActionChecker(const SystemModel &system, Lowering &lowering)
      : system(system), lowering(lowering), model(lowering.theModel()) {
    for (const SystemLeaf &leaf : system.leaves)
      if (leaf.component)
        addVariables(leaf);
  }

  bool run(const Question &question) {
    isReachabilityGoal = isTarget(question.property);
    forEachLabelInProperties(question, system, lowering, std::bind_front(&VariableAsActionChecker::checkLabel, this));
    return !reportedVariables.empty();
  }

private:
  struct InstanceVariable {
    const SystemLeaf *leaf;
    const VariableModel *variable;
  };

  /// Returns the variable's name in the source. A record `r` is split into one variable for each member, such as `r.x`,
  /// and the result is `r` for all.
  static std::string nameOf(const VariableModel &variable) { return variable.name.substr(0, variable.name.find('.')); }

  void addVariables(const SystemLeaf &leaf) {
    std::string prefix = leaf.prefix.empty() ? "" : dottedText(leaf.prefix) + ".";
    std::vector<std::string> owners{prefix};
    if (!leaf.component->isBuffer && !leaf.component->isShared)
      owners.insert(owners.end(), {prefix + leaf.component->declaredName + ".", ""});
    for (const std::string &owner : owners)
      for (const VariableModel &variable : leaf.component->variables)
        if (variable.declaredType)
          variableOfLabel.try_emplace(owner + nameOf(variable), InstanceVariable{&leaf, &variable});
  }

  /// Whether `rest`, the label parts after a variable's name, could denote a member, an element or a value of a
  /// variable of this type.
  static bool isValidSuffixForType(const DataType &type, LabelPath rest) {
    if (!type.isScalar() || rest.empty())
      return true;
    StringRef value = rest.front().text();
    return rest.size() == 1 && (rest.front().isNumber() || value == "true" || value == "false" ||
                                (type.isEnum() && type.findMember(value)));
  }

  /// Whether the text of a process mentions the action, even if a guard keeps it out of the alphabet.
  bool isMentionedInProcess(const Participant &participant, LabelPath name) const {
    const ProcessModel *process = model.findProcess(participant.leaf.definition);
    std::optional<LabelId> label = model.labels->find(name);
    return process && label && sourceRangeOfAction(participant, *label, model).Start != process->name.range.Start;
  }

  bool hasAction(const Participant &participant, LabelPath name) const {
    if (isPropertyOrConstraint(participant.leaf))
      return false;
    return isMentionedInProcess(participant, name) ||
           any_of(participant.actions, [&](const Participant::ParticipantAction &part) {
             LabelPath action = model.labels->path(part.labelInSystem);
             std::optional<uint32_t> channel = model.findChannel(part.labelInDefinition);
             return startsWith(action, name) || (channel && startsWith(name, action) &&
                                                 model.channels[*channel].valuesNamed(name.drop_front(action.size())));
           });
  }

  /// Whether any definition has this action. One formula can be asked of several systems, of which only some have it.
  bool isAction(LabelPath name) {
    auto isIn = [&](StringRef definition) {
      auto [entry, isNew] = participantsByDefinition.try_emplace(definition);
      if (isNew)
        entry->second = participantsOf(definition, lowering);
      return any_of(entry->second, [&](const Participant &participant) { return hasAction(participant, name); });
    };
    // If the system's instances could not be listed, as when the budget has ended, its actions are unknown. Then assume
    // that the name is an action.
    return isIn(system.name) || participantsByDefinition[system.name].empty() ||
           any_of(model.definitions, [&](const DefinitionRef &other) { return isIn(model.definitionName(other)); });
  }

  void checkLabel(LabelId label, function_ref<SMRange()> place) {
    LabelPath path = model.labels->path(label);
    for (LabelPath name = path; !name.empty(); name = name.drop_back())
      if (auto found = variableOfLabel.find(dottedText(name));
          found != variableOfLabel.end() && !reportedVariables.contains(found->second.variable) &&
          isValidSuffixForType(*found->second.variable->declaredType, path.drop_front(name.size())) &&
          !isAction(name) && !isAction(path))
        return reportVariableAsAction(found->second, place());
  }

  void reportVariableAsAction(const InstanceVariable &owned, SMRange place) {
    reportedVariables.insert(owned.variable);
    std::string name = nameOf(*owned.variable);
    bool isShared = owned.leaf->component->isShared;
    std::string what = isShared ? "a shared variable" : "a variable of '" + owned.leaf->name + "'";
    Diagnostic &error =
        lowering.theDiagnostics().error(place, "'" + name + "' is " + what + ", but only actions can be named here");
    std::string test = (isShared ? "" : owned.leaf->name + ".") + name +
                       (owned.variable->declaredType->isArray() ? "[…]" : "") +
                       (owned.variable->declaredType->innermostElement() == DataType::boolean() ? "" : " == …");
    if (!owned.leaf->component->isBuffer)
      error.note(owned.variable->range, "it is declared here");
    if (owned.variable->isLocal)
      error.note("declare it at the top of the component, where a condition can see it, or do an action where it "
                 "changes, as in `atomic { enter; " +
                 name + " = …; }`");
    else if (isReachabilityGoal)
      error.note("a condition stands in brackets: `reaches [" + test + "]`");
    else
      error
          .note("a formula can use `fluent F = [" + test + "]`, and `invariant I = " + test +
                ";` says that it always holds")
          .note("a `property` can test it in a constraint: `[" + test + "] -> ERROR`");
  }

  const SystemModel &system;
  Lowering &lowering;
  const Model &model;
  bool isReachabilityGoal = false;
  StringMap<InstanceVariable> variableOfLabel; ///< The system's variables, each under every label that a user might
                                               ///< write for it, such as `x` and `Comp.x`.
  StringMap<std::vector<Participant>> participantsByDefinition;
  DenseSet<const VariableModel *> reportedVariables;
};

} // namespace

bool rejectVariablesUsedAsActions(const Question &question, Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  return data && VariableAsActionChecker(*data, lowering).run(question);
}

} // namespace tenon
