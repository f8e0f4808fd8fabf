//===- SystemChannels.cpp - The channels and operations of a whole system -===//

#include "SystemChannels.h"

#include "DataTerms.h"
#include "SystemLeaves.h"

#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Program/FiniteValues.h"

using namespace llvm;

namespace tenon {

SystemChannels::SystemChannels(const SystemModel &system, const Model &model) : system(system), labels(*model.labels) {
  LabelOperations operations;
  for (auto [position, leaf] : enumerate(system.leaves)) {
    if (!leaf.component)
      continue;
    LeafLabels names(leaf, model.labels, operations);
    for (bool reads : {true, false})
      for (uint32_t number : reads ? leaf.component->reads : leaf.component->writes)
        for (LabelId label : names.imagesOf(model.channels[number].label)) {
          Users &users = channels[label];
          users.channel = &model.channels[number];
          (reads ? users.readers : users.writers).push_back(position);
        }
    for (LabelId action : leaf.component->alphabet)
      for (LabelId label : names.imagesOf(action))
        actions.insert(label);
  }
}

//===----------------------------------------------------------------------===//
// Values in labels
//===----------------------------------------------------------------------===//

std::optional<SystemChannels::Suffix> SystemChannels::suffixOf(LabelId label) const {
  StringRef text = labels.text(label).split('#').first, scope = labels.text(label).substr(text.size());
  for (size_t dot = text.rfind('.'); dot != StringRef::npos && !channels.contains(label);
       dot = text.take_front(dot).rfind('.'))
    if (LabelId name = 0; labels.lookup((text.take_front(dot) + scope).str(), name) && channels.contains(name)) {
      const ChannelModel *channel = channels.at(name).channel;
      return Suffix{name, channel, text.substr(dot + 1), channel->valuesNamed(text.substr(dot + 1))};
    }
  return std::nullopt;
}

/// The whole message, as the events that join a communication see it.
static std::vector<StepInput> messageOf(const ChannelModel &channel, TermContext &terms) {
  std::vector<StepInput> fields;
  for (const DataType &type : channel.message ? ArrayRef(channel.message->scalars) : ArrayRef(channel.type)) {
    ProgramVariable field = variableOf({}, type);
    fields.push_back(
        {terms.variable(FirstInput + static_cast<VariableId>(fields.size()), field.sort), field.low, field.high});
  }
  return fields;
}

/// Whether the end of a label stands for a message that is not whole. Interfaces have such labels.
static bool namesFailure(StringRef suffix) {
  return suffix == "undefined" || suffix == "failed" || suffix.ends_with(".failed");
}

bool SystemChannels::checkValues(const Program &program, bool isMonitor, SMRange where,
                                 DiagnosticEngine &diagnostics) const {
  constexpr uint64_t MaxNamedValues = 256;
  TermContext terms;
  for (LabelId label : program.events) {
    std::optional<Suffix> suffix = suffixOf(label);
    if (!suffix || actions.contains(label) || namesFailure(suffix->text))
      continue;
    const ChannelModel &channel = *suffix->channel;
    if (suffix->values ? countValues(messageOf(channel, terms)) <= MaxNamedValues || whyInfinite(system).empty()
                       : !isMonitor)
      continue;
    StringRef name = labels.text(suffix->name), kind = channel.isOperation() ? "operation" : "channel";
    diagnostics
        .error(where,
               "'" + program.name + "' has the label '" + labels.text(label) + "', but " +
                   (suffix->values ? (kind + " '" + name + "' has more than " + Twine(MaxNamedValues) + " values").str()
                                   : ("that is no value of " + kind + " '" + name + "'").str()))
        .note(channel.range,
              channel.isOperation() ? "a label names all arguments, then the result" : "the channel is declared here")
        .note("`" + name + "` stands for every value, and a constraint `[…]` can test the variable that gets it");
    return false;
  }
  return true;
}

/// When the message has these single values.
static Term isMessage(const ChannelModel &channel, ArrayRef<int64_t> values, TermContext &terms) {
  std::vector<StepInput> fields = messageOf(channel, terms);
  std::vector<Term> parts;
  for (auto [i, value] : enumerate(values)) {
    Term scalar = !channel.message && channel.type.isArray()
                      ? terms.select(fields.front().name, terms.integer(static_cast<int64_t>(i)))
                      : fields[i].name;
    Term number = terms.number(scalar->sort(), DynamicAPInt(value));
    parts.push_back(number->constant().numerator == value ? terms.equal(scalar, number) : terms.boolean(false));
  }
  return terms.andOf(parts);
}

void SystemChannels::followValues(Program &program, TermContext &terms) const {
  DenseMap<LabelId, ProgramAction> picks;
  MapVector<LabelId, ProgramAction> others; // By channel.
  for (LabelId label : program.events)
    if (std::optional<Suffix> suffix = suffixOf(label); suffix && (suffix->values || namesFailure(suffix->text))) {
      ProgramAction &pick = picks[label], &rest = others[suffix->name];
      pick.label = rest.label = suffix->name;
      pick.guardAfter = suffix->values ? isMessage(*suffix->channel, *suffix->values, terms) : terms.boolean(false);
      pick.takesUndefined = !suffix->values;
      rest.guardAfter =
          terms.andOf({rest.guardAfter ? rest.guardAfter : terms.boolean(true), terms.notOf(pick.guardAfter)});
      rest.takesUndefined &= !pick.takesUndefined;
    }
  if (picks.empty())
    return;
  erase_if(program.events, [&](LabelId label) { return picks.contains(label); });
  picks.insert(others.begin(), others.end());
  for (ProgramTransition &transition : program.transitions)
    if (auto pick = picks.find(transition.action.label); pick != picks.end()) {
      transition.text = labels.text(transition.action.label);
      transition.action.label = pick->second.label;
      transition.action.guardAfter = pick->second.guardAfter;
      transition.action.takesUndefined = pick->second.takesUndefined;
    }
  for (const auto &[channel, rest] : others) {
    if (is_contained(program.events, channel))
      continue;
    program.events.push_back(channel);
    for (Location at = 0; at < program.locations.size(); ++at)
      program.transitions.push_back({at, rest, at, {}, {}, {}, /*isBystander=*/true});
  }
  llvm::sort(program.events);
  stable_sort(program.transitions,
              [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

void followValues(Program &program, const SystemModel &system, const Model &model, TermContext &terms) {
  SystemChannels(system, model).followValues(program, terms);
}

//===----------------------------------------------------------------------===//
// Calls
//===----------------------------------------------------------------------===//

/// As a plain action, `c.clear` would happen by itself without a user, and would wait for all of several users.
void SystemChannels::settleClearing(std::vector<Program> &programs, size_t buffer, LabelId clear) const {
  static const auto Call = std::make_shared<const MessageType>(true, std::vector<DataType>(), std::nullopt);
  std::vector<size_t> users{buffer};
  bool isUsed = false;
  for (auto [i, leaf] : enumerate(system.leaves))
    if (binary_search(programs[i].events, clear) && !leaf.isProperty && !(leaf.component && leaf.component->isBuffer)) {
      isUsed = true;
      if (leaf.component)
        users.push_back(i);
    }
  if (!isUsed)
    erase_if(programs[buffer].transitions, [&](const ProgramTransition &t) { return t.action.label == clear; });
  // One that was renamed is meant to happen together with something else.
  if (isUsed && (users.size() <= 2 || !labels.text(clear).split('#').first.ends_with(".clear")))
    return;
  for (size_t i : users) {
    llvm::erase(programs[i].events, clear);
    programs[i].channels.insert(lower_bound(programs[i].channels, clear), clear);
    for (ProgramTransition &transition : programs[i].transitions)
      if (transition.action.label == clear) {
        transition.action.kind = i == buffer ? ActionKind::Read : ActionKind::Write;
        transition.action.message = Call;
      }
  }
}

void SystemChannels::settleCalls(std::vector<Program> &programs, bool isOpen, TermContext &terms) const {
  DenseSet<const MessageType *> offered;
  for (const Users &users : make_second_range(channels))
    if (!users.readers.empty())
      offered.insert(users.channel->message.get());
  for (size_t i = 0; i < programs.size() && !isOpen; ++i) {
    auto lacksPartner = [&](const ProgramAction &action, ActionKind kind) {
      return action.kind == kind && action.isOperation() &&
             all_of(kind == ActionKind::Read ? channels.at(action.label).writers : channels.at(action.label).readers,
                    [&](size_t other) { return other == i; });
    };
    erase_if(programs[i].transitions,
             [&](const ProgramTransition &t) { return lacksPartner(t.action, ActionKind::Read); });
    for (ProgramTransition &call : programs[i].transitions)
      if (lacksPartner(call.action, ActionKind::Write) &&
          (offered.contains(call.action.message.get()) || channels.at(call.action.label).writers.size() > 1)) {
        call.text = ("nobody offers " + labels.text(call.action.label).split('#').first).str();
        call.action = ProgramAction::constraint(call.action.guard ? call.action.guard : terms.boolean(true));
        call.to = ErrorLocation;
      }
  }
  for (auto [i, leaf] : enumerate(system.leaves))
    if (leaf.component && leaf.component->isBuffer)
      for (LabelId clear : std::vector(programs[i].events))
        settleClearing(programs, i, clear);
}

} // namespace tenon
