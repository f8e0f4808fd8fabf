//===- ComponentPorts.cpp - The actions, channels and calls of a component -===//

#include "ComponentPorts.h"
#include "ExprChecker.h"
#include "LibraryCalls.h"

#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

void ComponentPorts::refuseChannelAsAction(LabelPath action, SMRange range) {
  LabelPath owner = action.drop_back();
  StringRef verb = action.back().text();
  std::optional<LabelId> name = owner.empty() ? std::nullopt : labels.find(owner);
  const ChannelModel *channel = name ? analyzer.findChannel(*name) : nullptr;
  if (!channel)
    return;
  bool clears = verb == channel->bufferWord("clear");
  if (clears && !channel->buffer)
    diagnostics.refuse(Warning::ChannelAction, range,
                       "channel '" + sourceName(owner) +
                           "' has no buffer, so this is a plain action that clears nothing");
  else if (!clears && !channel->valuesNamed(action.take_back()))
    diagnostics
        .refuse(Warning::ChannelAction, range,
                "'" + verb + "' is no operation of channel '" + sourceName(owner) +
                    "', so this is a plain action that does nothing to it")
        .note("a channel has only `!`, `?` and, with a buffer, `clear`; to tell the reader something, send a value");
}

bool ComponentPorts::checkAction(LabelId label, SMRange range) {
  if (const ChannelModel *found = analyzer.findChannel(label)) {
    diagnostics.error(range, "'" + found->name + "' is a channel: read from it or write to it")
        .note(found->range, "it is declared here")
        .note("`" + found->name + "?x` reads into a variable, `" + found->name + "!e` writes a value");
    return false;
  }
  StringRef text = labels.text(label);
  // An action may have the name of a library function on a primitive. A call of that function has an argument, so the
  // two cannot be confused.
  const ast::FunctionStatement *function = analyzer.functions.lookup(text);
  if (analyzer.operationSignatures.contains(text) ||
      (function && !isPrimitiveFunction(*function, analyzer) && !analyzer.isInLibrary(range))) {
    diagnostics.error(range, "'" + text + "' is " +
                                 (analyzer.operationSignatures.contains(text) ? "an operation" : "a function") +
                                 ": call it with parentheses, `" + text + "(…)`");
    return false;
  }
  refuseChannelAsAction(labels.path(label), range);
  return analyzer.checkLabelIsNotMessage(label, range);
}

bool ComponentPorts::checkAction(const ir::Name &name) {
  return any_of(name.parts, [](const ir::Name::Part &part) { return part.index != nullptr; }) ||
         all_of(labelCasesOf(name, labels).front().labels,
                [&](LabelId label) { return checkAction(label, name.range); });
}

bool ComponentPorts::addNamedStep(LabelId label, const ir::Name &name) {
  StringRef word = labels.path(label).back().text();
  if (analyzer.findChannel(label) || analyzer.operationSignatures.contains(word)) {
    diagnostics
        .error(name.range,
               "'" + word + "' is the name of " + (analyzer.findChannel(label) ? "a channel" : "an operation"))
        .note("give the step another name");
    return false;
  }
  ChannelModel step{label, sourceName(labels.path(label)), {}, name.range};
  auto &spelled = analyzer.model->source.spelledSteps;
  if (auto known = spelled.find(word); known != spelled.end()) {
    if (!known->second)
      known->second = name.signature;
    if (*known->second != *name.signature) {
      diagnostics
          .error(name.range, "another step '" + word + "' has other types of arguments, and a label names their values")
          .note("give the two steps different names, or the same types");
      return false;
    }
    step.message = name.signature->parameters.empty() ? nullptr : known->second;
  }
  if (!component.isStep(label))
    component.steps.push_back(std::move(step));
  return true;
}

bool ComponentPorts::registerAction(LabelId label, const ir::Name &name) {
  if (name.signature ? !component.isStep(label) && is_contained(component.alphabet, label) : component.isStep(label)) {
    diagnostics.error(name.range, "'" + sourceName(labels.path(label)) + "' is the name of a step and of an action")
        .note("an action waits for its partners and a step does not, so give them different names");
    return false;
  }
  component.alphabet.push_back(label);
  if (name.signature)
    return addNamedStep(label, name);
  return checkAction(label, name.range);
}

/// For each position in `label`, which is an expansion of `name`, returns the words that a non-constant index could put
/// there. For `c[b]` with a bool b, position 1 gets `false` and `true`.
static std::vector<StringSet<>> possibleWordsOfDataIndices(LabelPath label, const ir::Name &name,
                                                           const LabelTable &labels) {
  std::vector<StringSet<>> words(label.size());
  size_t at = 0;
  for (const ir::Name::Part &part : name.parts) {
    if (at >= label.size())
      break;
    DataType type = part.index ? part.index->type : DataType();
    if (type.isEnum() || type == DataType::boolean())
      for (DynamicAPInt value(0); value < type.valueCount(); ++value)
        words[at].insert(textOf(type, Rational(value)));
    size_t length = 1;
    for (LabelId written : part.labels)
      if (startsWith(label.drop_front(at), labels.path(written)))
        length = std::max(length, labels.path(written).size());
    at += length;
  }
  return words;
}

bool ComponentPorts::clearsUndeclaredBuffer(LabelId label, const ir::Name &name) {
  LabelPath path = labels.path(label);
  if (path.size() < 2 || !path.back().text().ends_with("clear"))
    return false;
  if (std::optional<LabelId> owner = labels.find(path.drop_back()); owner && analyzer.findChannel(*owner))
    return false;
  // A number in the label may always be an index. A word counts as an index only if it is computed from data, since the
  // constant `c[all]` is just the label `c.all`.
  std::vector<StringSet<>> computed = possibleWordsOfDataIndices(path, name, labels);
  return any_of(channels, [&](const ChannelModel &channel) {
    LabelPath declared = channel.buffer ? labels.path(channel.buffer->alphabet.front()) : LabelPath();
    return declared.size() == path.size() && declared.back() == path.back() && all_of(seq(path.size()), [&](size_t at) {
             return declared[at] == path[at] || (declared[at].isNumber() && path[at].isNumber()) ||
                    (!declared[at].isNumber() && computed[at].contains(declared[at].text()));
           });
  });
}

const ChannelModel *ComponentPorts::denotedChannel(LabelId label, const ir::Name &name) const {
  LabelPath rest = labels.path(label);
  for (const ir::Name::Part &part : ArrayRef(name.parts).take_front(name.prefixPartCount))
    rest = rest.drop_front(part.index ? 1 : labels.path(part.labels.front()).size());
  std::optional<LabelId> own = name.prefixPartCount == 0 ? std::nullopt : labels.find(rest);
  return analyzer.findChannel(own && is_contained(analyzer.model->unprefixed, *own) ? *own : label);
}

std::optional<PathBuffer> ComponentPorts::matchChannelName(const ChannelModel &channel, LabelId label,
                                                           const ir::Name &name) const {
  size_t first =
      name.prefixPartCount != 0 && is_contained(analyzer.model->unprefixed, channel.label) ? name.prefixPartCount : 0;
  PathBuffer found(first, PathPart(""));
  LabelPath rest = labels.path(label);
  for (const ir::Name::Part &part : drop_begin(name.parts, first)) {
    LabelPath own = part.index ? rest.take_front() : labels.path(part.labels.front());
    if (rest.empty() || rest.take_front(own.size()) != own)
      return std::nullopt;
    found.push_back(rest.front());
    rest = rest.drop_front(own.size());
  }
  return rest.empty() && !channel.isOperation() ? std::optional(found) : std::nullopt;
}

std::optional<ir::Interval> ComponentPorts::declaredIndices(const ir::Name &name, size_t part) const {
  std::vector<int64_t> all;
  for (const ChannelModel &channel : channels)
    for (LabelId label : {channel.label, channel.buffer ? channel.buffer->alphabet.front() : channel.label})
      if (std::optional<PathBuffer> indices = matchChannelName(channel, label, name))
        if (std::optional<int64_t> value = (*indices)[part].number())
          all.push_back(*value);
  if (all.empty())
    return std::nullopt;
  return ir::Interval{DynamicAPInt(*llvm::min_element(all)), DynamicAPInt(*llvm::max_element(all))};
}

SmallVector<const ChannelModel *, 1> ComponentPorts::findChannels(const ir::Name &name) const {
  SmallVector<const ChannelModel *, 1> found;
  std::vector<ir::LabelCase> cases = labelCasesOf(name, labels);
  for (const ir::LabelCase &one : cases)
    if (const ChannelModel *channel = denotedChannel(one.labels.front(), name))
      found.push_back(channel);
  // If an index has an unbounded type, its labels cannot be listed, so match the name against every channel.
  for (const ChannelModel &channel : cases.empty() ? ArrayRef(channels) : ArrayRef<ChannelModel>())
    if (matchChannelName(channel, channel.label, name))
      found.push_back(&channel);
  return found;
}

void ComponentPorts::reportUnknownChannel(const ir::Name &name, bool isVariable) const {
  std::vector<ir::LabelCase> cases = labelCasesOf(name, labels);
  std::string text =
      cases.empty() ? writtenText(name.range).str() : sourceName(labels.path(cases.front().labels.front()));
  Diagnostic &error =
      diagnostics.wrongName(name.range, "no channel named '" + text + "'",
                            nearestName(diagnostics, text, map_range(channels, std::mem_fn(&ChannelModel::name))));
  std::string parts;
  for (const ChannelModel &known :
       !cases.empty() && diagnostics.maySuggest() ? ArrayRef(channels) : ArrayRef<ChannelModel>())
    if (labels.covers(cases.front().labels.front(), known.label) && parts.size() < 40)
      parts += (parts.empty() ? "" : ", ") + known.name;
  if (!parts.empty())
    error.note("its channels have indices: " + parts);
  else if (isVariable)
    error.note("it is a variable; a channel is declared outside of components, `channel c : int;`");
  else
    error.note("a channel is declared with the type of its values: `channel " + text + " : int;`");
}

std::optional<ir::Ports::Channel> ComponentPorts::resolveChannel(LabelId label, const ir::Stmt &use) {
  const ChannelModel *found = denotedChannel(label, *use.name);
  if (!found)
    return std::nullopt;
  bool reads = use.kind == ir::Stmt::Kind::Receive;
  uint32_t number =
      reads && found->buffer ? found->buffer->writes.front() : analyzer.channelIndexOfLabel.lookup(found->label);
  (reads ? component.reads : component.writes).push_back(number);
  return Channel{number, found->type};
}

std::optional<uint32_t> ComponentPorts::operationChannel(LabelId label, SMRange range) {
  std::string text = sourceName(labels.path(label));
  if (const ChannelModel *channel = analyzer.findChannel(label)) {
    diagnostics.error(range, "'" + text + "' is the name of a channel and of an operation")
        .note(channel->range, "the channel is declared here");
    return std::nullopt;
  }
  auto [entry, isNew] = analyzer.channelIndexOfOperation.try_emplace(label, static_cast<uint32_t>(channels.size()));
  const auto &[declared, message] = analyzer.operationSignatures.at(labels.path(label).back().text());
  if (isNew)
    channels.push_back({label, text, {}, declared, message});
  return entry->second;
}

/// A call such as `p[i].f()` may denote several operations. The system needs to provide only one of them.
bool ComponentPorts::addOperationCallSite(ir::Name &name, StringRef operation) {
  name.signature = analyzer.operationSignatures.at(operation).messageType;
  name.callSiteId = static_cast<uint32_t>(callSites.size());
  callSites.push_back({{name.range, {}}});
  for (const ir::LabelCase &one : labelCasesOf(name, labels))
    for (LabelId label : one.labels) {
      std::optional<uint32_t> number = operationChannel(label, name.range);
      if (!number)
        return false;
      callSites.back().call.channels.push_back(*number);
    }
  return true;
}

std::optional<uint32_t> ComponentPorts::resolveOperation(LabelId label, const ir::Name &name) {
  std::optional<uint32_t> number = operationChannel(label, name.range);
  if (!number)
    return std::nullopt;
  component.writes.push_back(*number);
  OperationCallSite &site = callSites[name.callSiteId];
  site.isUsed = true;
  if (!is_contained(site.call.channels, *number))
    site.call.channels.push_back(*number);
  return number;
}

void ComponentPorts::extendAlphabet(const ast::LabelSet &extension) {
  unsigned errors = diagnostics.errorCount();
  const SetPattern *set = analyzer.resolve(extension);
  std::vector<LabelId> all;
  if (diagnostics.errorCount() != errors || !analyzer.evaluator.expandSet(*set, analyzer.environment, all))
    return;
  for (LabelId label : all)
    if (analyzer.findChannel(label))
      component.writes.push_back(component.reads.emplace_back(analyzer.channelIndexOfLabel.lookup(label)));
    else
      component.alphabet.push_back(label);
}

void ComponentPorts::sortCollectedLabels() {
  for (std::vector<uint32_t> *numbers : {&component.alphabet, &component.reads, &component.writes}) {
    sort(*numbers);
    numbers->erase(llvm::unique(*numbers), numbers->end());
  }
  for (OperationCallSite &site : callSites)
    if (site.isUsed)
      component.calls.push_back(std::move(site.call));
}

} // namespace tenon
