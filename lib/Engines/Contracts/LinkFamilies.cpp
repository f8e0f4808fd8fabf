//===- LinkFamilies.cpp - One parameterized property for similar links ----===//

#include "LinkFamilies.h"

#include "FoldedStates.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// The numbers or names that several protocols have at the same placeholder (gap) of their common text template.
using PlaceholderValues = std::vector<std::string>;

/// Parses the values as integers. Returns an empty list if one is not a number.
static std::vector<int64_t> asNumbers(const PlaceholderValues &gapValues) {
  std::vector<int64_t> numbers;
  for (StringRef filling : gapValues)
    if (filling.getAsInteger(10, numbers.emplace_back()))
      return {};
  return numbers;
}

static std::string asFspArgument(const std::string &filling) {
  return PathPart(filling).isNumber() ? filling : "'" + filling;
}

/// Returns an expression over `variable` that maps the `given` values to the `wanted` ones, or an empty string. The
/// expression is linear, as in `2*I+1`, or modular, as in `(I+1)%4`.
static std::string fitLinearOrModularExpression(const std::string &variable, const PlaceholderValues &given,
                                                const PlaceholderValues &wanted) {
  if (given == wanted)
    return variable;
  std::vector<int64_t> xs = asNumbers(given), ys = asNumbers(wanted);
  if (xs.empty() || ys.empty() || all_equal(xs))
    return "";
  auto fits = [&](function_ref<int64_t(int64_t)> function) { return llvm::equal(map_range(xs, function), ys); };
  size_t other = find_if(xs, [&](int64_t x) { return x != xs[0]; }) - xs.begin();
  int64_t slope = (ys[other] - ys[0]) / (xs[other] - xs[0]), offset = ys[0] - slope * xs[0];
  if (slope > 0 && fits([&](int64_t x) { return slope * x + offset; }))
    return withOffset(slope == 1 ? variable : std::to_string(slope) + "*" + variable, offset);
  int64_t low = *min_element(ys), size = *max_element(ys) - low + 1,
          shift = ((ys[0] - low - xs[0]) % size + size) % size;
  if (fits([&](int64_t x) { return (x + shift) % size + low; }))
    return withOffset(formatv(shift == 0 ? "{0}%{1}" : "({0})%{1}", withOffset(variable, shift), size), low);
  return "";
}

/// Returns one expression over the parameters that gives each instance its `wanted` value, or an empty string.
static std::string uniformExpression(ArrayRef<InstanceProtocols> instances, const PlaceholderValues &wanted,
                                     const LabelTable &labels) {
  if (all_equal(wanted))
    return asFspArgument(wanted.front());
  for (size_t position = 0; position < instances.front().arguments.size(); ++position) {
    PlaceholderValues given;
    for (const InstanceProtocols &instance : instances)
      given.push_back(StringRef(argumentText(instance.arguments[position], labels)).ltrim('\'').str());
    if (std::string text = fitLinearOrModularExpression(parameterName(position), given, wanted); !text.empty())
      return text;
  }
  return "";
}

/// Like uniformExpression(), but adds special cases such as `I == 0 ? 3 : …` if needed. The first or last instance
/// often differs from the others.
static std::string expressionWithSpecialCases(ArrayRef<InstanceProtocols> instances, ArrayRef<std::string> wanted,
                                              const LabelTable &labels) {
  auto caseOf = [&](size_t number) {
    std::vector<std::string> tests;
    for (auto [position, value] : enumerate(instances[number].arguments))
      tests.push_back(parameterName(position) + " == " + argumentText(value, labels));
    return join_items("", join(tests, " && "), " ? ", asFspArgument(wanted[number]), " : ");
  };
  for (std::string cases;; instances = instances.drop_front(), wanted = wanted.drop_front()) {
    if (std::string formula = uniformExpression(instances, wanted, labels); !formula.empty())
      return cases + formula;
    if (std::string formula = uniformExpression(instances.drop_back(), wanted.drop_back(), labels);
        !formula.empty() && uniformExpression(instances.drop_front(), wanted.drop_front(), labels).empty())
      return join_items("", cases, caseOf(instances.size() - 1), formula);
    cases += caseOf(0);
  }
}

namespace {

/// The protocols whose text differs only in numbers and channel names. They are printed as one parameterized property.
struct LinkFamily {
  std::vector<const LinkPattern *> patterns;
  std::string name;
  std::vector<size_t>
      parameterGaps; ///< The indices of the template's placeholders (gaps) that become parameters of the property.

  PlaceholderValues valuesAtGap(size_t gap) const {
    PlaceholderValues gapValues;
    append_range(gapValues, map_range(patterns, [&](const LinkPattern *member) { return member->gapValues[gap]; }));
    return gapValues;
  }

  /// Returns an expression over the property's parameters for the value at a placeholder (gap) of the template. Adds a
  /// new parameter if no existing one determines the value.
  std::string expressionForGap(size_t gap) {
    for (auto [position, known] : enumerate(parameterGaps))
      if (std::string text =
              fitLinearOrModularExpression(parameterName(position), valuesAtGap(known), valuesAtGap(gap));
          !text.empty())
        return text;
    parameterGaps.push_back(gap);
    return parameterName(parameterGaps.size() - 1);
  }

  std::string textForGap(size_t gap) {
    auto kind = static_cast<LinkPattern::GapKind>(patterns.front()->fixedPieces[gap].back());
    bool isFixed = all_equal(valuesAtGap(gap));
    std::string text = isFixed ? patterns.front()->gapValues[gap] : expressionForGap(gap);
    if (kind == LinkPattern::GapKind::Number)
      return all_of(text, isAlnum) ? text : "(" + text + ")";
    if (!isFixed || PathPart(text).isNumber())
      return "[" + text + "]";
    return kind == LinkPattern::GapKind::FirstNamePart ? text : "." + text;
  }

  std::string printProperty() {
    const LinkPattern &first = *patterns.front();
    std::string body;
    for (size_t gap = 0; gap < first.gapValues.size(); ++gap)
      body += StringRef(first.fixedPieces[gap]).drop_back().str() + textForGap(gap);
    std::vector<std::string> defaults;
    for (auto [position, gap] : enumerate(parameterGaps))
      defaults.push_back(parameterName(position) + "=" + asFspArgument(first.gapValues[gap]));
    return formatv("property {0} = {1}\n", nameWithArguments(defaults),
                   withAllReplaced(body + first.fixedPieces.back(), LinkPattern::NamePlaceholder, name));
  }

  std::string nameWithArguments(ArrayRef<std::string> arguments) const {
    return arguments.empty() ? name : name + "(" + join(arguments, ", ") + ")";
  }
};

} // namespace

std::optional<DraftedProtocols> writeProtocols(const ProtocolsByDefinition &definitions, const Model &model) {
  std::map<std::vector<std::string>, LinkFamily> families;
  for (const auto &[definition, instances] : definitions)
    for (const InstanceProtocols &instance : instances)
      for (auto [link, ofFirst] : zip(instance.linkPatterns, instances.front().linkPatterns)) {
        if (link.fixedPieces != ofFirst.fixedPieces)
          return std::nullopt;
        families[link.fixedPieces].patterns.push_back(&link);
      }
  DraftedProtocols drafted;
  StringSet<> taken;
  for (const auto &[definition, instances] : definitions)
    for (auto [number, link] : enumerate(instances.front().linkPatterns)) {
      if (link.fixedPieces.empty())
        continue;
      LinkFamily &family = families[link.fixedPieces];
      if (family.name.empty()) {
        family.name = unusedName("Link", model, taken);
        drafted.propertySource += family.printProperty();
      }
      std::vector<std::string> arguments;
      for (size_t gap : family.parameterGaps) {
        PlaceholderValues wanted;
        for (const InstanceProtocols &instance : instances)
          wanted.push_back(instance.linkPatterns[number].gapValues[gap]);
        arguments.push_back(expressionWithSpecialCases(instances, wanted, *model.labels));
      }
      drafted.protocolsByDefinition[definition].push_back(family.nameWithArguments(arguments));
    }
  for (auto &entry : drafted.protocolsByDefinition)
    llvm::sort(entry.second, [](StringRef a, StringRef b) { return a.compare_numeric(b) < 0; });
  return drafted;
}

} // namespace tenon
