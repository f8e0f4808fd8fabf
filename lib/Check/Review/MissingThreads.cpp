//===- MissingThreads.cpp - Fewer threads than it seems -------------------===//

#include "MissingThreads.h"

#include "tenon/Lower/Processes/StateNames.h"

using namespace llvm;

namespace tenon {

namespace {
/// The source positions of the components that have already been reported.
struct ReportedComponents : DenseSet<const char *> {};
/// The operands of compositions whose prefix ends in an index, keyed by the word before the index: `w` for `w[2]:P`.
struct IndexedOperands : std::optional<StringMap<std::vector<const CompositeBodyModel *>>> {};
} // namespace

/// Whether another copy of the participant synchronizes on this action, and nothing shows that this is intended.
static bool isSynchronizedByAccident(const Participant &who, const Participant::ParticipantAction &part,
                                     const SystemActions &actions) {
  const ComponentModel &component = *who.leaf.component;
  ArrayRef<SystemActions::ActionUse> uses = actions.usesOf(part.labelInSystem);
  LabelPath written = actions.pathOf(part.labelInDefinition);
  if (uses.size() < 2 || part.isChannel || !part.hasTransition ||
      (component.crash && is_contained(component.crash->labels, part.labelInDefinition)) ||
      actions.pathOf(part.labelInSystem) != LabelPath(joinedPath(who.leaf.prefix, written)) ||
      any_of(uses, [](const auto &use) {
        return use.action->isChannel || use.action->role != Participant::ParticipantAction::Role::Plain;
      }))
    return false;
  // An indexed action may be shared on purpose by copies with different arguments, such as neighbors in a ring.
  bool hasIndex = any_of(written, std::mem_fn(&PathPart::isNumber));
  return any_of(uses, [&](const SystemActions::ActionUse &use) {
    const SystemLeaf &other = use.participant->leaf;
    return use.participant != &who && other.component && other.definition == who.leaf.definition &&
           use.action->hasTransition && other.prefix == who.leaf.prefix &&
           use.action->labelInDefinition == part.labelInDefinition &&
           (!hasIndex || other.component->name == component.name);
  });
}

/// Whether the copies of a component look like independent threads. They do not if they differ in their arguments and
/// use no channels or shared variables, since shared actions are then their only way to cooperate, as in FSP.
static bool copiesLookIndependent(const Participant &who, const SystemActions &actions) {
  const ComponentModel &component = *who.leaf.component;
  return !component.shared.empty() || !component.reads.empty() || !component.writes.empty() ||
         any_of(actions.participants, [&](const Participant &other) {
           return &other != &who && other.leaf.component && other.leaf.component->name == component.name &&
                  other.leaf.prefix == who.leaf.prefix;
         });
}

void reviewSynchronizedCopies(const SystemActions &actions, Lowering &lowering) {
  auto &reported = lowering.memo<ReportedComponents>();
  for (const Participant &who : actions.participants) {
    const ComponentModel *component = who.leaf.component;
    if (!component || component->isBuffer || reported.contains(component->range.Start.getPointer()) ||
        lowering.theDiagnostics().allows(Warning::JointAction, who.leaf.range))
      continue;
    std::vector<LabelId> joint;
    for (const Participant::ParticipantAction &part : who.actions)
      if (isSynchronizedByAccident(who, part, actions))
        joint.push_back(part.labelInDefinition);
    if (joint.empty())
      continue;
    reported.insert(component->range.Start.getPointer());
    const std::string &name = who.leaf.definition;
    std::string text = "in " + actions.system + ", the copies of " + name + " wait for each other at " +
                       actions.describe(joint) + ", and do " + (joint.size() > 1 ? "each" : "it") + " as one step";
    DiagnosticEngine &diagnostics = lowering.theDiagnostics();
    Diagnostic &finding = copiesLookIndependent(who, actions)
                              ? diagnostics.refuse(Warning::JointAction, who.leaf.range, text)
                              : diagnostics.remark(Warning::JointAction, who.leaf.range, text);
    finding.note("for each to act alone, start them with `spawn`, or give them prefixes, as in `t[1..2]:" + name + "`");
  }
}

static void collectIndexedOperands(const CompositeBodyModel *body, IndexedOperands &operands) {
  if (!body)
    return;
  using Kind = LabelPattern::Part::Kind;
  if (ArrayRef parts = body->prefix ? body->prefix->parts.take_back(2) : ArrayRef<LabelPattern::Part>();
      parts.size() == 2 && parts[0].kind == Kind::Text && parts[1].kind == Kind::Index)
    (*operands)[parts[0].text].push_back(body);
  for (const CompositeBodyModel::Branch &branch : body->branches)
    collectIndexedOperands(branch.body, operands);
  collectIndexedOperands(body->otherwise, operands);
  for (const CompositeBodyModel *operand : body->operands)
    collectIndexedOperands(operand, operands);
  // Skip the body of a `forall`, whose author evidently knows how to make copies.
}

/// Maps each word in the system's prefixes to the index that follows it, so `w[2]:P` maps `w` to 2. A word that occurs
/// with several indices is mapped to 0.
static MapVector<StringRef, int64_t> uniqueIndexOfPrefixWords(const SystemActions &actions) {
  MapVector<StringRef, int64_t> indices;
  for (const Participant &who : actions.participants)
    for (LabelPath rest = who.leaf.prefix; rest.size() > 1; rest = rest.drop_front())
      if (std::optional<int64_t> number = rest[1].number())
        if (int64_t &known = indices.insert({rest[0].text(), *number}).first->second; known != *number)
          known = 0;
  return indices;
}

void reviewSingleIndexPrefixes(const SystemActions &actions, Lowering &lowering) {
  auto &operands = lowering.memo<IndexedOperands>();
  if (!operands) {
    operands.emplace();
    for (const CompositeModel &composite : lowering.theModel().composites)
      collectIndexedOperands(composite.body, operands);
  }
  for (auto [word, number] : uniqueIndexOfPrefixWords(actions)) {
    if (number < 2)
      continue;
    std::vector<const CompositeBodyModel *> namesakes = std::exchange((*operands)[word], {});
    if (namesakes.empty() || any_of(namesakes, [&](const CompositeBodyModel *body) {
          return body->prefix->parts.back().index.kind != IndexPattern::Kind::Expression ||
                 shortSourceText(body->prefix->range) != shortSourceText(namesakes.front()->prefix->range);
        }))
      continue;
    const CompositeBodyModel &body = *namesakes.front();
    bool isComponent = body.kind == CompositeBodyModel::Kind::Instance && body.target == DefinitionKind::Component;
    DiagnosticEngine &diagnostics = lowering.theDiagnostics();
    std::string text =
        ("`" + shortSourceText(body.prefix->range) + ":` makes one copy, which has the index " + Twine(number)).str();
    Diagnostic &finding = lowering.theModel().hasData(actions.system)
                              ? diagnostics.refuse(Warning::SingleCopy, body.prefix->range, text)
                              : diagnostics.remark(Warning::SingleCopy, body.prefix->range, text);
    finding.note("for " + Twine(number) + " copies, write `" + word + "[1.." +
                 shortSourceText(body.prefix->parts.back().index.range) + "]:`" +
                 (isComponent ? ", or start each with `spawn`" : ""));
  }
}

} // namespace tenon
