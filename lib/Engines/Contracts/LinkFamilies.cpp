//===- LinkFamilies.cpp - One parameterized property for similar links ----===//

#include "LinkFamilies.h"

#include "FoldedStates.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// The numbers or names that several protocols have at the same placeholder (gap) of their common text template.
using GapFillings = std::vector<std::string>;

/// Parses the values as integers. Returns an empty list if one is not a number.
static std::vector<int64_t> asNumbers(const GapFillings &gapValues) {
  std::vector<int64_t> numbers;
  for (StringRef filling : gapValues)
    if (filling.getAsInteger(10, numbers.emplace_back()))
      return {};
  return numbers;
}

static std::string asArgument(const std::string &filling) {
  return PathPart(filling).isNumber() ? filling : "'" + filling;
}

/// Returns an expression over `variable` that maps the `given` values to the `wanted` ones, or an empty string. The
/// expression is linear, as in `2*I+1`, or modular, as in `(I+1)%4`.
static std::string inTermsOf(const std::string &variable, const GapFillings &given, const GapFillings &wanted) {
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
static std::string formulaOver(ArrayRef<LinkedInstance> instances, const GapFillings &wanted,
                               const LabelTable &labels) {
  if (all_equal(wanted))
    return asArgument(wanted.front());
  for (size_t position = 0; position < instances.front().arguments.size(); ++position) {
    GapFillings given;
    for (const LinkedInstance &instance : instances)
      given.push_back(StringRef(argumentText(instance.arguments[position], labels)).ltrim('\'').str());
    if (std::string text = inTermsOf(parameterName(position), given, wanted); !text.empty())
      return text;
  }
  return "";
}

/// Like uniformExpression(), but adds special cases such as `I == 0 ? 3 : …` if needed. The first or last instance often
/// differs from the others.
static std::string argumentOver(ArrayRef<LinkedInstance> instances, ArrayRef<std::string> wanted,
                                const LabelTable &labels) {
  auto caseOf = [&](size_t number) {
    std::vector<std::string> tests;
    for (auto [position, value] : enumerate(instances[number].arguments))
      tests.push_back(parameterName(position) + " == " + argumentText(value, labels));
    return join_items("", join(tests, " && "), " ? ", asArgument(wanted[number]), " : ");
  };
  for (std::string cases;; instances = instances.drop_front(), wanted = wanted.drop_front()) {
    if (std::string formula = formulaOver(instances, wanted, labels); !formula.empty())
      return cases + formula;
    if (std::string formula = formulaOver(instances.drop_back(), wanted.drop_back(), labels);
        !formula.empty() && formulaOver(instances.drop_front(), wanted.drop_front(), labels).empty())
      return join_items("", cases, caseOf(instances.size() - 1), formula);
    cases += caseOf(0);
  }
}

namespace {

/// The protocols whose text differs only in numbers and channel names. They are printed as one parameterized property.
struct LinkFamily {
  std::vector<const LinkPattern *> members;
  std::string name;
  std::vector<size_t> parameters; ///< The indices of the template's placeholders (gaps) that become parameters of the property.

  GapFillings fillingsAt(size_t gap) const {
    GapFillings gapValues;
    append_range(gapValues, map_range(members, [&](const LinkPattern *member) { return member->gapValues[gap]; }));
    return gapValues;
  }

  /// Returns an expression over the property's parameters for the value at a placeholder (gap) of the template. Adds a new
  /// parameter if no existing one determines the value.
  std::string expressionAt(size_t gap) {
    for (auto [position, known] : enumerate(parameters))
      if (std::string text = inTermsOf(parameterName(position), fillingsAt(known), fillingsAt(gap)); !text.empty())
        return text;
    parameters.push_back(gap);
    return parameterName(parameters.size() - 1);
  }

  std::string textAt(size_t gap) {
    auto kind = static_cast<LinkPattern::Gap>(members.front()->fixedPieces[gap].back());
    bool isFixed = all_equal(fillingsAt(gap));
    std::string text = isFixed ? members.front()->gapValues[gap] : expressionAt(gap);
    if (kind == LinkPattern::Gap::Number)
      return all_of(text, isAlnum) ? text : "(" + text + ")";
    if (!isFixed || PathPart(text).isNumber())
      return "[" + text + "]";
    return kind == LinkPattern::Gap::FirstPart ? text : "." + text;
  }

  std::string define() {
    const LinkPattern &first = *members.front();
    std::string body;
    for (size_t gap = 0; gap < first.gapValues.size(); ++gap)
      body += StringRef(first.fixedPieces[gap]).drop_back().str() + textAt(gap);
    std::vector<std::string> defaults;
    for (auto [position, gap] : enumerate(parameters))
      defaults.push_back(parameterName(position) + "=" + asArgument(first.gapValues[gap]));
    return formatv("property {0} = {1}\n", with(defaults),
                   withAllReplaced(body + first.fixedPieces.back(), LinkPattern::Name, name));
  }

  std::string with(ArrayRef<std::string> arguments) const {
    return arguments.empty() ? name : name + "(" + join(arguments, ", ") + ")";
  }
};

} // namespace

std::optional<DraftedProtocols> writeProtocols(const LinkedDefinitions &definitions, const Model &model) {
  std::map<std::vector<std::string>, LinkFamily> families;
  for (const auto &[definition, instances] : definitions)
    for (const LinkedInstance &instance : instances)
      for (auto [link, ofFirst] : zip(instance.links, instances.front().links)) {
        if (link.fixedPieces != ofFirst.fixedPieces)
          return std::nullopt;
        families[link.fixedPieces].members.push_back(&link);
      }
  DraftedProtocols drafted;
  StringSet<> taken;
  for (const auto &[definition, instances] : definitions)
    for (auto [number, link] : enumerate(instances.front().links)) {
      if (link.fixedPieces.empty())
        continue;
      LinkFamily &family = families[link.fixedPieces];
      if (family.name.empty()) {
        family.name = unusedName("Link", model, taken);
        drafted.properties += family.define();
      }
      std::vector<std::string> arguments;
      for (size_t gap : family.parameters) {
        GapFillings wanted;
        for (const LinkedInstance &instance : instances)
          wanted.push_back(instance.links[number].gapValues[gap]);
        arguments.push_back(argumentOver(instances, wanted, *model.labels));
      }
      drafted.followed[definition].push_back(family.with(arguments));
    }
  for (auto &entry : drafted.followed)
    llvm::sort(entry.second, [](StringRef a, StringRef b) { return a.compare_numeric(b) < 0; });
  return drafted;
}

} // namespace tenon
