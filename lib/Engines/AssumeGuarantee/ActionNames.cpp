//===- ActionNames.cpp - Readable names for synchronization rules ---------===//

#include "tenon/Engines/AssumeGuarantee/ActionNames.h"

#include "RuleReport.h"

#include "tenon/Core/Formats/Formats.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Maps each label that an assumption may use to the synchronization rules that it denotes. `lock` denotes the rules
/// whose visible label is `lock` or, if there are none, those in which `lock` has been hidden. A numbered name such as
/// `lock._1` denotes a single rule.
static StringMap<SmallVector<LabelId, 1>> rulesByName(const Network &network) {
  StringMap<SmallVector<LabelId, 1>> rules;
  Alphabet shown = network.alphabet();
  for (LabelId rule : network.rules().labels()) {
    const LabelTable &table = *network.table;
    std::set<std::string> names{hiddenLabelText(table.parts(rule)),
                                hiddenLabelText(table.parts(table.original(rule).value_or(rule))),
                                table.plainText(rule).str()};
    for (const std::string &name : names)
      if (network.labelOf(rule) != LabelTable::Tau || !shown.find(name))
        rules[name].push_back(rule);
  }
  return rules;
}

/// Returns the label to print for an action of an assumption: `lock` if the assumption has the same transitions for all
/// synchronization rules named `lock`, and otherwise the tagged label, such as `lock#1`.
static LabelParts untaggedLabelIfUnambiguous(Action own, const Lts &assumption,
                                             const StringMap<SmallVector<LabelId, 1>> &rules) {
  auto isAlike = [&](LabelId rule) {
    std::optional<Action> other = assumption.alphabet().find(rule);
    return other && all_of(seq(assumption.stateCount()), [&](StateId s) {
             return std::ranges::equal(assumption.successors(s, own), assumption.successors(s, *other), {},
                                       &Transition::target, &Transition::target);
           });
  };
  LabelParts label = assumption.alphabet().parts(own);
  SmallVector<LabelId, 1> namesakes = rules.lookup(dottedText(label.path));
  bool isPlain = is_contained(namesakes, assumption.alphabet().label(own)) && all_of(namesakes, isAlike);
  return isPlain ? LabelParts{label.path} : label;
}

AssumptionReport describeAssumptionIn(const Network &network, const Lts &assumption, std::string about) {
  if (network.labelOfRenamedRule.empty())
    return describe(assumption, std::move(about));
  StringMap<SmallVector<LabelId, 1>> rules = rulesByName(network);
  auto rename = [&](Action own, LabelTable &table) {
    return table.intern(untaggedLabelIfUnambiguous(own, assumption, rules));
  };
  return describe(withLabels(assumption, rename), std::move(about));
}

static std::string explanatoryCommentLine(StringRef name, const RuleDescription &meaning, const SourceMgr &sources) {
  SmallVector<StringRef, 8> words;
  SplitString(meaning.text, words);
  std::string line = "//   " + sourceName(readPath(name)) + ": " + join(words, " ");
  if (meaning.range.isValid() && sources.FindBufferContainingLoc(meaning.range.Start) == sources.getMainFileID())
    line += ", line " + std::to_string(sources.FindLineNumber(meaning.range.Start));
  return line + "\n";
}

ActionNames::ActionNames(const Network &network, Lowering &lowering)
    : network(network), rulesOfName(rulesByName(network)) {
  LabelTable &table = *network.table;
  DescriptionsByRule meanings = ruleDescriptionsOf(network.name, lowering);
  std::vector<LabelId> labels = network.rules().labels();
  meanings[labels.emplace_back(table.intern(EndAction))] = {"all.ended", "the system is at its END"};
  meanings[labels.emplace_back(table.intern(InitialChoiceAction))] = {"all.begin", "the initial values are chosen"};

  StringSet<> taken;
  for (StringRef name : rulesOfName.keys())
    for (; !name.empty(); name = name.contains('.') ? name.rsplit('.').first : "")
      taken.insert(name);
  DenseMap<LabelId, ReadableName> stems;
  StringMap<unsigned> counts;
  for (const auto &[label, meaning] : meanings) {
    std::string name = meaning.name;
    while (!taken.insert(name).second)
      name = meaning.name + std::to_string(++counts[meaning.name] + 1);
    stems[label] = {name, explanations.size()};
    explanations.push_back(explanatoryCommentLine(name, meaning, lowering.theDiagnostics().sourceManager()));
  }

  for (LabelId rule : labels) {
    // Look up the rule without its message values, which follow the last tag of the label.
    LabelParts parts = table.parts(rule);
    size_t length = parts.tags.empty() ? parts.path.size() : parts.tags.back().position;
    auto stem = stems.find(table.find(LabelParts{parts.path.take_front(length), parts.tags}).value_or(rule));
    if (stem == stems.end())
      continue;
    std::string text = dottedText(joinedPath(readPath(stem->second.text), parts.path.drop_front(length)));
    nameOfRule[rule] = {text, stem->second.explanationIndex};
    rulesOfName[text].push_back(rule);
  }
}

LtsRef ActionNames::translateToRules(const Lts &assumption) const {
  return std::make_shared<const Lts>(mapLabels(assumption, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images = rulesOfName.lookup(network.table->text(label));
    if (images.empty())
      images.push_back(label);
  }));
}

VerifyOptions ActionNames::translateToRules(VerifyOptions options) const {
  if (options.assumption)
    options.assumption = translateToRules(*options.assumption);
  for (LtsRef &assumption : make_second_range(options.assumptionsOfSides))
    assumption = translateToRules(*assumption);
  options.nameOf = [this](LabelId rule) {
    return nameOfRule.contains(rule) ? sourceName(readPath(nameOfRule.at(rule).text)) : network.table->text(rule).str();
  };
  return options;
}

bool ActionNames::usesReadableNames(const VerifyOptions &options) const {
  auto usesName = [&](const LtsRef &given) {
    return given && any_of(make_second_range(nameOfRule),
                           [&](const ReadableName &name) { return given->alphabet().find(name.text).has_value(); });
  };
  return usesName(options.assumption) || any_of(make_second_range(options.assumptionsOfSides), usesName);
}

Network ActionNames::networkWithReadableLabels() const {
  Network named = network;
  auto rename = [&](LabelId rule, SmallVectorImpl<LabelId> &images) {
    images.push_back(nameOfRule.contains(rule) ? named.table->intern(nameOfRule.at(rule).text) : rule);
    if (images.back() != rule)
      named.labelOfRenamedRule[images.back()] = network.labelOf(rule);
  };
  for (Component &component : named.components) {
    if (isThreadLink(component))
      component.name = "the start and the end of threads";
    if (component.origin)
      component.lts = std::make_shared<const Lts>(mapLabels(*component.lts, rename));
  }
  return named;
}

/// Returns the FSP source of an assumption, or an empty string if one of its labels is not valid in FSP.
std::string ActionNames::sourceOf(const Lts &assumption, const std::string &name, bool isProperty) const {
  std::set<size_t> explained;
  Lts named = withLabels(assumption, [&](Action action, LabelTable &table) {
    if (auto known = nameOfRule.find(assumption.alphabet().label(action)); known != nameOfRule.end()) {
      explained.insert(known->second.explanationIndex);
      return table.intern(known->second.text);
    }
    LabelParts label = untaggedLabelIfUnambiguous(action, assumption, rulesOfName);
    return label.tags.empty() ? table.intern(label) : table.intern(hiddenLabelText(label));
  });
  std::string source;
  raw_string_ostream os(source);
  for (size_t number : explained)
    os << explanations[number];
  return errorToBool(writeFsp(named, name, os, {isProperty, true})) ? "" : source;
}

void ActionNames::writeAssumptionSources(AssumeGuaranteeEvidence &result, const VerifyOptions &options) const {
  std::string prefix = options.savedAs.value_or("");
  for (AssumptionReport &report : result.assumptions) {
    LtsRef found = std::exchange(report.lts, nullptr);
    if (found && options.rule == Rule::Simulation) {
      report.automaton.source += sourceOf(*found, prefix + SimulatingName.str(), /*isProperty=*/false);
    } else if (found) {
      report = describeAssumptionIn(network, *found, report.satisfyingPart);
      report.automaton.source = sourceOf(*found, prefix + found->name(), /*isProperty=*/true);
    }
  }
}

} // namespace tenon
