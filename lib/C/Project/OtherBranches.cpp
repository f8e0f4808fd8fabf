//===- OtherBranches.cpp - Where a compiler takes other #if branches ------===//

#include "OtherBranches.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::seq {

using Origin = MacroName::Origin;

/// Returns true if C reserves the name for the compiler and its headers.
static bool isReserved(StringRef name) {
  return name.size() > 1 && name[0] == '_' && (name[1] == '_' || isUpper(name[1]));
}

/// Returns the macro that a `#define` defines, or null for other directives and for reserved names. A reserved macro
/// such as `_GNU_SOURCE` configures the system headers, which may redefine it.
static const MacroName *userMacroDefinedBy(const FollowedDirective &directive) {
  bool isOwn = !directive.conditionValue && !directive.names.empty() && !isReserved(directive.names.front().name);
  return isOwn ? &directive.names.front() : nullptr;
}

bool mayDependOnCompilerMacros(const FollowedDirectives &directives) {
  auto testsName = [](const FollowedDirective &one) { return one.conditionValue && !one.names.empty(); };
  return any_of(directives, testsName) || std::any_of(find_if(directives, userMacroDefinedBy), directives.end(),
                                                      std::mem_fn(&FollowedDirective::isInclusion));
}

namespace {

/// Builds a test input for Clang's preprocessor from the directives that the built-in reader followed. Its output has a
/// numbered marker for each macro that Clang defines differently.
class PreprocessorProbe {
public:
  explicit PreprocessorProbe(const FollowedDirectives &directives);

  const MacroName *firstDifferingMacroIn(StringRef output) const;

  static constexpr StringLiteral EndMarker = "\"end of the directives\"";
  std::string text;

private:
  static constexpr StringLiteral MacroMarkerPrefix = "\"another branch by ";
  void addInclusion(const FollowedDirective &inclusion);
  void addCondition(const FollowedDirective &condition);
  std::string newMarkerFor(const MacroName &tested);

  std::vector<const MacroName *> macroOfMarker;
  MapVector<StringRef, const MacroName *> userMacros; ///< The macros that the program has defined so far.
};

} // namespace

PreprocessorProbe::PreprocessorProbe(const FollowedDirectives &directives) {
  for (const FollowedDirective &directive : directives) {
    if (const MacroName *macro = userMacroDefinedBy(directive))
      userMacros[macro->name] = macro;
    else if (StringRef name = directive.text; name.consume_front("undef "))
      userMacros.erase(name);
    if (directive.isInclusion())
      addInclusion(directive);
    else if (directive.conditionValue)
      addCondition(directive);
    else
      text += "#" + directive.text + "\n";
  }
  text += EndMarker.str() + "\n";
}

std::string PreprocessorProbe::newMarkerFor(const MacroName &tested) {
  macroOfMarker.push_back(&tested);
  return (MacroMarkerPrefix + Twine(macroOfMarker.size() - 1) + "\"\n").str();
}

/// Appends an `#include` of a standard header to the probe. The program's own macros are undefined around it, to detect
/// whether the header defines them too.
void PreprocessorProbe::addInclusion(const FollowedDirective &inclusion) {
  for (StringRef name : make_first_range(userMacros))
    text += formatv("#pragma push_macro(\"{0}\")\n#undef {0}\n", name);
  // Guard the `#include` with `__has_include`, since the built-in reader also accepts headers that this system lacks.
  text += formatv("#if __has_include({0})\n#include {0}\n#endif\n", StringRef(inclusion.text).split(' ').second);
  for (auto [name, macro] : userMacros)
    text += formatv("#ifdef {0}\n{1}#endif\n#pragma pop_macro(\"{0}\")\n", name, newMarkerFor(*macro));
}

/// Appends an `#if` to the probe, with a marker for each tested macro in the branch that the built-in reader did not
/// take. Only the first marker is reported, so the likeliest causes come first. A macro that only Clang defines is
/// marked in either branch, since its value may vary between compilers.
void PreprocessorProbe::addCondition(const FollowedDirective &condition) {
  for (const MacroName &tested : condition.names)
    text += (tested.origin == Origin::Undefined ? "#ifdef " : "#ifndef ") + tested.name + "\n" + newMarkerFor(tested) +
            "#endif\n";
  text += "#" + condition.text + (*condition.conditionValue ? "\n#else\n" : "\n");
  for (Origin origin : {Origin::Standard, Origin::Program, Origin::Undefined})
    for (const MacroName &tested : condition.names)
      if (tested.origin == origin)
        text += newMarkerFor(tested);
  text += "#endif\n";
}

const MacroName *PreprocessorProbe::firstDifferingMacroIn(StringRef output) const {
  size_t number = 0;
  bool isFound = !output.split(MacroMarkerPrefix).second.consumeInteger(10, number) && number < macroOfMarker.size();
  return isFound ? macroOfMarker[number] : nullptr;
}

Expected<const MacroName *> findBranchChangingMacro(const TranslationUnit &unit, const FollowedDirectives &directives,
                                                    const Budget &budget) {
  PreprocessorProbe probe(directives);
  Expected<PreprocessedText> result = preprocessWithClang(unit, probe.text, budget);
  if (!result)
    return result.takeError();
  // Ignore Clang's errors if the output has a marker. After a differing macro, the probe contains directives that Clang
  // would never reach in the real program.
  const MacroName *blamed = probe.firstDifferingMacroIn(result->text);
  if (!blamed && !result->errors.empty())
    return problem(result->errors);
  if (!blamed && !StringRef(result->text).contains(PreprocessorProbe::EndMarker))
    return problem("Clang has not preprocessed the directives");
  return blamed;
}

const MacroName *guessBranchChangingMacro(ArrayRef<FollowedDirectives> files, bool onlyReserved) {
  for (const FollowedDirectives &directives : files)
    for (const FollowedDirective &directive : directives)
      for (const MacroName &tested : directive.names)
        if (tested.origin == Origin::Undefined && !tested.isDefinedAtEnd && tested.name != "__cplusplus" &&
            (isReserved(tested.name) || !onlyReserved))
          return &tested;
  return nullptr;
}

const MacroName *firstTestedPredefinedMacro(ArrayRef<FollowedDirectives> files) {
  for (const FollowedDirectives &directives : files)
    for (const FollowedDirective &directive : directives)
      for (const MacroName &tested : directive.names)
        if (tested.origin == Origin::Standard)
          return &tested;
  return nullptr;
}

} // namespace tenon::seq
