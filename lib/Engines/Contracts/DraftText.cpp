//===- DraftText.cpp - Prints drafted contracts as source -----------------===//

#include "DraftText.h"

#include "Clauses.h"
#include "FoldedStates.h"

#include "tenon/Core/Formats/Formats.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

#include <set>

using namespace llvm;

namespace tenon {

std::string propertyText(const Lts &lts, StringRef name) {
  std::string text;
  raw_string_ostream os(text);
  Lts reached = reachable(lts);
  if (errorToBool(writeFsp(reached, name, os, {.property = true, .readableNames = true})))
    return "";
  std::string folded = foldedPropertyText(reached, name);
  return !folded.empty() && folded.size() < text.size() ? folded : text;
}

std::string argumentText(const Value &value, const LabelTable &labels) {
  return value.isLabel() ? "'" + spellLabel(labels.text(value.label())).value_or("") : std::to_string(value.number());
}

std::string unusedName(const Twine &wanted, const Model &model, StringSet<> &taken) {
  for (unsigned number = 1;; ++number) {
    std::string name = wanted.str() + (number == 1 ? "" : std::to_string(number));
    if (!model.findDefinition(name) && !model.findAssertion(name) && !model.findObserver(name) &&
        taken.insert(name).second)
      return name;
  }
}

Lts withoutSelfLoopLabels(const Lts &lts, function_ref<bool(LabelId)> kept) {
  return mapLabels(lts, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    auto stays = [&](StateId s) {
      ArrayRef<Transition> next = lts.successors(s, *lts.alphabet().find(label));
      return !next.empty() && next.front().target == s;
    };
    if ((kept && kept(label)) || !all_of(seq(lts.stateCount()), stays))
      images.push_back(label);
  });
}

std::string parameterName(size_t position) {
  return position == 0 ? "I" : "I" + std::to_string(position + 1);
}

std::string withAllReplaced(StringRef text, StringRef old, StringRef replacement) {
  SmallVector<StringRef> pieces;
  text.split(pieces, old);
  return join(pieces, replacement);
}

namespace {

/// Identifies where an index occurs: the parts of the label with all numbers blanked, and the position of one number.
/// For the 3 in `in.3.ack`, that is `({"in", "", "ack"}, 1)`.
using IndexPositionInLabel = std::pair<std::vector<StringRef>, size_t>;

/// Prints the clauses of several instances, expressing the indices in which they differ by one parameter, as in
/// `in[I+1]`. During printing, a placeholder word stands for each expression.
class IndexParameterizer {
public:
  /// If `allowsModulo` is set, an index may be printed as in `(I+1)%4`, which suits the neighbors in a ring.
  IndexParameterizer(ArrayRef<LtsRef> clauses, ArrayRef<DraftedContract> instances, size_t parameter, bool allowsModulo)
      : clauses(clauses), variableName(parameterName(parameter)), allowsModulo(allowsModulo) {
    for (size_t i = 0; i < clauses.size(); ++i) {
      parameterValues.push_back(instances[i].arguments[parameter].number());
      for (Action action : clauses[i]->alphabet().actions())
        mapIndices(clauses[i]->alphabet().path(action), [&](const IndexPositionInLabel &place, int64_t index) {
          indexValuesAtPosition.try_emplace(place, clauses.size()).first->second[i].insert(index);
          return std::string();
        });
    }
  }

  std::string textOf(size_t instance, StringRef title) {
    LabelTable &labels = *clauses[instance]->alphabet().table();
    auto fold = [&](const IndexPositionInLabel &place, int64_t index) {
      return placeholderForIndex(indexValuesAtPosition.at(place), index, parameterValues[instance]);
    };
    auto foldLabel = [&](LabelId label, SmallVectorImpl<LabelId> &images) {
      std::vector<std::string> parts = mapIndices(labels.path(label), fold);
      PathBuffer path;
      for (const std::string &part : parts)
        path.emplace_back(part);
      images.push_back(labels.withPath(label, path));
    };
    std::string text = propertyText(mapLabels(*clauses[instance], foldLabel), title);
    for (const auto &[expression, word] : placeholderOfExpression) {
      std::string index = "[" + expression + "]", inLabel = "folded" + word + "Index",
                  inState = "Folded" + word + "Index";
      text = withAllReplaced(withAllReplaced(text, join_items("", ".", inLabel), index), inLabel, index);
      text = withAllReplaced(text, inState, word);
    }
    return text;
  }

private:
  /// Returns the parts of a label, with each number replaced by the result of `map`.
  static std::vector<std::string> mapIndices(LabelPath label,
                                             function_ref<std::string(const IndexPositionInLabel &, int64_t)> map) {
    std::vector<StringRef> pattern;
    append_range(pattern,
                 map_range(label, [](const PathPart &part) { return part.number() ? StringRef() : part.text(); }));
    std::vector<std::string> parts;
    parts.reserve(label.size());
    for (auto [position, part] : enumerate(label))
      parts.push_back(part.number() ? map({pattern, position}, *part.number()) : part.text().str());
    return parts;
  }

  std::string placeholderForIndex(ArrayRef<std::set<int64_t>> used, int64_t index, int64_t value) {
    if (all_equal(used))
      return std::to_string(index);
    std::set<int64_t> all;
    for (const std::set<int64_t> &some : used)
      all.insert(some.begin(), some.end());
    int64_t low = *all.begin(), size = *all.rbegin() - low + 1, shift = ((index - low - value) % size + size) % size;
    std::string expression = withOffset(variableName, index - value);
    if (allowsModulo && value >= 0 &&
        any_of(parameterValues, [&](int64_t other) { return (other + shift) % size + low - other != index - value; }))
      expression = withOffset(
          (shift == 0 ? variableName : "(" + withOffset(variableName, shift) + ")") + "%" + std::to_string(size), low);
    size_t others = placeholderOfExpression.size() - placeholderOfExpression.count(variableName);
    std::string word = expression == variableName ? "Own" : "Other" + (others == 0 ? "" : std::to_string(others + 1));
    return "folded" + placeholderOfExpression.try_emplace(expression, word).first->second + "Index";
  }

  ArrayRef<LtsRef> clauses;
  std::string variableName;
  bool allowsModulo;
  std::vector<int64_t> parameterValues; ///< The parameter's value in each instance.
  std::map<IndexPositionInLabel, std::vector<std::set<int64_t>>>
      indexValuesAtPosition; ///< For each place in a label, the index values that each instance uses there.
  std::map<std::string, std::string> placeholderOfExpression; ///< The placeholder word that stands for each index
                                                              ///< expression, such as `I+1`, during printing.
};

class DraftWriter {
public:
  explicit DraftWriter(const Model &model) : model(model) {}

  std::string run(const DraftedContracts &drafts, const DraftedProtocols &protocols) {
    // Print the guarantees first, so that an assumption that equals one reuses its name.
    std::vector<std::string> guarantees;
    auto saysNothing = [](const DraftedContract &one) { return one.guarantee->alphabet().empty(); };
    for (const auto &[definition, instances] : drafts)
      guarantees.push_back(protocols.protocolsByDefinition.contains(definition) && all_of(instances, saysNothing)
                               ? ""
                               : emitClauseForInstances(definition + "_Does", instances,
                                                        [](const DraftedContract &one) { return one.guarantee; }));
    auto behind = [](const char *word, const std::string &clauses) { return clauses.empty() ? "" : word + clauses; };
    std::string contracts;
    for (auto [draft, guarantee] : zip(drafts, guarantees)) {
      std::vector<std::string> assumptions;
      auto hasMore = [&](const DraftedContract &one) { return assumptions.size() < one.assumptions.size(); };
      while (any_of(draft.second, hasMore))
        assumptions.push_back(
            emitClauseForInstances(draft.first + "_Needs", draft.second, [&](const DraftedContract &one) {
              return hasMore(one) ? one.assumptions[assumptions.size()] : universalProperty(model.labels);
            }));
      contracts += join_items("", "contract ", draft.first, parametersWithDefaults(draft.second.front()),
                              behind(" follows ", join(protocols.protocolsByDefinition.lookup(draft.first), ", ")),
                              behind(" assumes ", join(assumptions, ", ")), behind(" guarantees ", guarantee), ";\n");
    }
    return areAllLabelsPrintable ? protocols.propertySource + propertySource + contracts : "";
  }

private:
  static constexpr StringLiteral PlaceholderName = "UnnamedClause";

  /// Prints an instance's parameters, with `sign` between each name and its value: `(I=0, I2=1)` for `=`. If `sign` is
  /// empty, prints only the names: `(I, I2)`.
  std::string printParameterList(const DraftedContract &instance, StringRef sign, StringRef separator) const {
    std::vector<std::string> items;
    for (auto [position, value] : enumerate(instance.arguments))
      items.push_back(parameterName(position) + (sign.empty() ? "" : sign.str() + argumentText(value, *model.labels)));
    return items.empty() ? "" : "(" + join(items, separator) + ")";
  }
  std::string parametersWithDefaults(const DraftedContract &instance) const {
    return printParameterList(instance, "=", ", ");
  }

  /// Emits a property unless an equal one has been emitted, and returns the text by which a contract refers to it.
  std::string emitProperty(const Twine &wanted, const std::string &text, const DraftedContract *instance) {
    areAllLabelsPrintable &= !text.empty();
    std::string arguments = instance ? printParameterList(*instance, "", ", ") : "";
    auto [known, isNew] = nameOfPropertyText.try_emplace(text + arguments);
    if (isNew) {
      bool isTrivial = text == propertyText(*universalProperty(model.labels), PlaceholderName);
      known->second = unusedName(isTrivial ? "Anything" : wanted.str(), model, usedNames);
      auto [front, rest] = StringRef(text).split(PlaceholderName);
      propertySource += join_items("", front, known->second, instance ? parametersWithDefaults(*instance) : "",
                                   withAllReplaced(rest, PlaceholderName, known->second), "\n");
    }
    return known->second + arguments;
  }

  /// Returns the text of each instance's clause, with its indices expressed by a parameter, as in `in[I+1]`. Chooses
  /// the parameter that leaves the fewest distinct texts. `best` holds the texts with literal indices, which are the
  /// fallback.
  static std::vector<std::string> parameterizedTexts(std::vector<std::string> best, ArrayRef<LtsRef> clauses,
                                                     ArrayRef<DraftedContract> instances) {
    auto variety = [](ArrayRef<std::string> texts) { return std::set(texts.begin(), texts.end()).size(); };
    for (size_t parameter = 0; parameter < instances.front().arguments.size(); ++parameter)
      for (bool allowsModulo : {false, true}) {
        if (any_of(instances, [&](const DraftedContract &one) { return one.arguments[parameter].isLabel(); }))
          continue;
        IndexParameterizer folder(clauses, instances, parameter, allowsModulo);
        std::vector<std::string> texts(clauses.size());
        for (auto [instance, text] : enumerate(texts))
          text = folder.textOf(instance, PlaceholderName);
        if (variety(texts) < variety(best))
          best = std::move(texts);
      }
    return best;
  }

  /// Emits one clause that covers all instances, and returns the text by which their contract refers to it.
  std::string emitClauseForInstances(const Twine &wanted, ArrayRef<DraftedContract> instances,
                                     function_ref<LtsRef(const DraftedContract &)> clauseOf) {
    std::vector<LtsRef> clauses;
    std::vector<std::string> plain, uses;
    for (const DraftedContract &instance : instances)
      plain.push_back(propertyText(*clauses.emplace_back(clauseOf(instance)), PlaceholderName));
    std::vector<std::string> texts = parameterizedTexts(plain, clauses, instances);
    for (auto [instance, text, unfolded] : zip(instances, texts, plain))
      uses.push_back(
          emitProperty(wanted + (all_equal(texts) ? "" : "Case"), text, text == unfolded ? nullptr : &instance));
    if (all_equal(uses))
      return uses.front();
    std::string usual = std::ranges::max(uses, {}, [&](const std::string &use) { return count(uses, use); }), choice;
    for (auto [instance, use] : zip(instances, uses))
      if (use != usual)
        choice += formatv("if {0} then {1} else ", printParameterList(instance, " == ", " && "), use);
    return emitProperty(wanted, formatv("property ||{0} = {1}{2}.\n", PlaceholderName, choice, usual),
                        &instances.front());
  }

  const Model &model;
  std::string propertySource;
  StringMap<std::string> nameOfPropertyText; ///< The name of each emitted property, by its text.
  StringSet<> usedNames;
  bool areAllLabelsPrintable = true;
};

} // namespace

std::string writeDrafts(const DraftedContracts &drafts, const Model &model, const DraftedProtocols &protocols) {
  return DraftWriter(model).run(drafts, protocols);
}

} // namespace tenon
