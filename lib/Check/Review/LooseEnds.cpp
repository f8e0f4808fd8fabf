//===- LooseEnds.cpp - Unconnected channels and processes -----------------===//
//
// A channel is *open* if the environment is its only partner. A system with `spawn` is a whole program, so an open
// channel is an error there. It is also reported under `check Main;`, and if a single component is searched for
// deadlocks or stuck threads. Other compositions may be open on purpose. They get a warning only for a buffered
// channel, or if no component starts by reading an input from the environment.
//
//===----------------------------------------------------------------------===//

#include "LooseEnds.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// A channel that only one component or buffer uses.
struct OpenChannelEnd {
  SystemActions::ActionUse use;
  const ChannelModel *channel;
  bool isInput;
};

} // namespace

static std::vector<OpenChannelEnd> findOpenChannelEnds(const SystemActions &actions, const Model &model) {
  std::vector<OpenChannelEnd> ends;
  for (const Participant &who : actions.participants)
    for (const Participant::ParticipantAction &part : who.actions)
      if (std::optional<uint32_t> number = part.isChannel ? model.findChannel(part.labelInDefinition) : std::nullopt;
          number && part.hasTransition && !model.channels[*number].isOperation() &&
          !isRendezvous(model.channels[*number].type) && actions.usesOf(part.labelInSystem).size() == 1)
        ends.push_back({{&who, &part}, &model.channels[*number], is_contained(who.leaf.component->reads, *number)});
  return ends;
}

/// Whether a component can read this open channel before it communicates with any other component. The value is then a
/// real input of the system, and not a reply from a missing partner.
static bool isReadBeforeCommunicating(const OpenChannelEnd &end, const SystemActions &actions, const Model &model) {
  if (!end.isInput || end.channel->buffer)
    return false;
  DenseSet<LabelId> connected;
  for (const Participant::ParticipantAction &part : end.use.participant->actions)
    if (part.isChannel && part.role == Participant::ParticipantAction::Role::Plain &&
        actions.usesOf(part.labelInSystem).size() > 1)
      connected.insert(part.labelInDefinition);
  TermContext terms;
  Program program = lowerComponent(*end.use.participant->leaf.component, model, terms, {/*clean=*/false});
  SetVector<Location> reached; // Never holds ErrorLocation, which is a reserved key of DenseSet.
  if (program.initial != ErrorLocation)
    reached.insert(program.initial);
  for (size_t next = 0; next < reached.size(); ++next)
    for (const ProgramTransition &transition : program.transitionsFrom(reached[next])) {
      if (transition.action.label == end.use.action->labelInDefinition)
        return true;
      if (transition.to != ErrorLocation && !connected.contains(transition.action.label))
        reached.insert(transition.to);
    }
  return false;
}

/// Whether no run uses a channel, which is in the alphabet only because of a variable index, like `net[Me][Me]` for
/// `net[Me][j]`. This is tested only if other channels of its declaration have partners. With `isSure`, all states are
/// searched, and otherwise only about tuning::StatesForUnusedChannel.
static bool isUnusedInAllRuns(const OpenChannelEnd &end, bool isSure, const SystemActions &actions,
                              Lowering &lowering) {
  const Model &model = lowering.theModel();
  const SystemModel &system = *model.findSystem(actions.system);
  auto isOfFamily = [&](uint32_t number) { return model.channels[number].range.Start == end.channel->range.Start; };
  auto isPartner = [&](const Participant &who) {
    const ComponentModel *component = who.leaf.component;
    return component && !component->isBuffer && any_of(end.isInput ? component->writes : component->reads, isOfFamily);
  };
  if ((end.channel->buffer ? end.isInput : !isSure) || none_of(actions.participants, isPartner) ||
      !whyNotExplicit(system).empty())
    return false;
  auto isUsedIn = [&](const SystemGraph &graph) {
    return any_of(graph.threadRoles.roleOfRule, [&](const auto &rule) {
      return startsWith(actions.pathOf(rule.first), actions.pathOf(end.use.action->labelInSystem));
    });
  };
  auto graph =
      lowering.graph(system, {.firstSubgraphSize = tuning::StatesForUnusedChannel,
                              .acceptsSubgraph = [&](const SystemGraph &part) { return !isSure || isUsedIn(part); }});
  return graph && !isUsedIn(**graph);
}

/// Whether the system is meant as a whole program, without an environment. That is assumed if it has `spawn` or `check
/// S;`, or if a goal asks whether a single component can wait forever.
static bool isMeantAsClosedProgram(const SystemActions &actions, bool isSingle, const Model &model) {
  return any_of(actions.participants, [](const Participant &who) { return who.leaf.parentLeafIndex.has_value(); }) ||
         any_of(model.goalsAbout(actions.system), [&](const Goal *goal) {
           return goal->isPart ||
                  (isSingle && (goal->kind == Goal::Kind::DeadlockFree || goal->kind == Goal::Kind::StuckFree));
         });
}

static void warnOfOpenChannels(const SystemActions &actions, bool isSingle, const StringSet<> &lone,
                               Lowering &lowering) {
  const Model &model = lowering.theModel();
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  bool isProgram = isMeantAsClosedProgram(actions, isSingle, model);
  if (isSingle && !isProgram)
    return;
  std::vector<OpenChannelEnd> ends = findOpenChannelEnds(actions, model);
  bool looksOpen =
      any_of(ends, [&](const OpenChannelEnd &end) { return isReadBeforeCommunicating(end, actions, model); });
  bool hasThreads =
      any_of(actions.participants, [](const Participant &who) { return who.leaf.parentLeafIndex.has_value(); });
  for (const OpenChannelEnd &end : ends) {
    StringRef name = actions.nameOf(end.use.action->labelInSystem);
    auto isSame = [&](const Diagnostic &other) {
      return other.range.Start == end.channel->range.Start && other.name == warningName(Warning::OpenChannel);
    };
    bool isRemark = isSingle || (looksOpen && !end.channel->buffer);
    bool isExcused = hasThreads ? diagnostics.allows(Warning::OpenChannel, end.channel->range)
                                : lone.contains(name) || (isRemark && !isProgram);
    if (isExcused || any_of(diagnostics.all(), isSame) || isUnusedInAllRuns(end, hasThreads, actions, lowering))
      continue;
    std::string channel =
        end.channel->buffer ? end.use.participant->leaf.name : actions.describe(end.use.action->labelInSystem);
    std::string text = "in " + actions.system + ", only the environment " + (end.isInput ? "writes to" : "reads from") +
                       " channel '" + channel + "'";
    StringRef effect = end.isInput ? "it sends any value at any time, so no reader waits in vain; is a `!` missing?"
                                   : "it takes every value at any time, so no writer waits in vain; is a `?` missing?";
    if ((isRemark || hasThreads) && end.isInput &&
        is_contained(end.use.participant->leaf.component->writes, model.findChannel(end.channel->label))) {
      text = "in " + actions.system + ", only " + end.use.participant->leaf.name + " uses channel '" + channel +
             "', so the environment takes the other end";
      effect = "it is always ready, so neither `!` nor `?` waits in vain; is a `spawn` missing?";
    }
    Diagnostic &finding = hasThreads ? diagnostics.refuse(Warning::OpenChannel, end.channel->range, text)
                          : isRemark ? diagnostics.remark(Warning::OpenChannel, end.channel->range, text)
                                     : diagnostics.warning(Warning::OpenChannel, end.channel->range, text);
    finding.note(effect);
    if (isRemark || hasThreads)
      finding.note("to keep the environment out, " +
                   (end.channel->buffer
                        ? "declare it as a `shared channel`"
                        : "let another thread name the channel, as in `if (false) " + end.channel->name + "!VALUE;`"));
  }
}

/// Remarks on calls of operations that no component of the system provides. This applies only under `check S;`, which
/// is about a whole program, so the providing component was probably forgotten.
static void remarkOnAbsentProviders(const SystemActions &actions, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (none_of(model.goalsAbout(actions.system), std::mem_fn(&Goal::isPart)))
    return;
  using Role = Participant::ParticipantAction::Role;
  StringMap<StringRef> providers;
  for (const ast::Definition *definition : model.source.definitions)
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition);
        component && none_of(actions.participants,
                             [&](const Participant &who) { return who.leaf.definition == component->name.name; }))
      for (const ast::FunctionStatement *operation : operationsOf(*component))
        providers.try_emplace(operation->name.name, component->name.name);
  StringSet<> remarked;
  for (const Participant &who : actions.participants)
    for (const Participant::ParticipantAction &part : who.actions) {
      if (part.role != Role::Call ||
          any_of(actions.usesOf(part.labelInSystem), [](const auto &use) { return use.action->role != Role::Call; }))
        continue;
      StringRef word = actions.pathOf(part.labelInDefinition).back().text(), provider = providers.lookup(word);
      if (!provider.empty() && remarked.insert(provider).second)
        lowering.theDiagnostics()
            .remark(Warning::OpenChannel, sourceRangeOfAction(who, part.labelInDefinition, model),
                    actions.system + " has no " + provider + ", so the environment answers each call of '" + word +
                        "' at once")
            .note("check a composition with it, as in `||Whole = (" + actions.system + " || " + provider + ").`");
    }
}

static bool sharesActionAcrossDefinitions(const Participant &who, const SystemActions &actions) {
  return !who.isProperty && any_of(who.actions, [&](const Participant::ParticipantAction &part) {
    ArrayRef<SystemActions::ActionUse> uses = actions.usesOf(part.labelInSystem);
    return !uses.empty() && uses.front().participant->leaf.definition != who.leaf.definition;
  });
}

static bool sharesVariables(ArrayRef<Participant> participants) {
  StringMap<StringRef> firstUsers;
  return any_of(participants, [&](const Participant &who) {
    return who.leaf.component && any_of(who.leaf.component->shared, [&](const VariableModel &variable) {
             return firstUsers.try_emplace(variable.name, who.leaf.definition).first->second != who.leaf.definition;
           });
  });
}

void warnOfUnconnectedParts(const SystemActions &actions, const StringSet<> &lone, Lowering &lowering) {
  size_t processes = 0;
  SetVector<StringRef> definitions;
  for (const Participant &who : actions.participants)
    if (!who.isProperty && !(who.leaf.component && who.leaf.component->isBuffer)) {
      ++processes;
      definitions.insert(who.leaf.definition);
    }
  warnOfOpenChannels(actions, /*isSingle=*/processes < 2, lone, lowering);
  remarkOnAbsentProviders(actions, lowering);
  // Skip the system DEFAULT, which the user has not composed, and synthesis models, where a controller connects the
  // parts.
  const CompositeModel *composite = lowering.theModel().findComposite(actions.system);
  if (!composite || !lowering.theModel().specs.empty() || definitions.size() < 2 || !lone.empty() ||
      sharesVariables(actions.participants) ||
      any_of(actions.participants, [&](const Participant &who) { return sharesActionAcrossDefinitions(who, actions); }))
    return;
  lowering.theDiagnostics()
      .warning(Warning::NoSharedAction, composite->name.range,
               "in " + actions.system + ", " + join(definitions.getArrayRef().drop_back(), ", ") + " and " +
                   definitions.back() + " share no action")
      .note("they never wait for each other; equal names or a relabelling, `/{new/old}`, connect them");
}

} // namespace tenon
