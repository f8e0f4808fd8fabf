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

/// Returns the macro that a `#define` defines, or null for other directives and for reserved names. A reserved macro such as `_GNU_SOURCE` configures the system headers, which may redefine it.
static const MacroName *ownMacroOf(const FollowedDirective &directive) {
  bool isOwn = !directive.outcome && !directive.names.empty() && !isReserved(directive.names.front().name);
  return isOwn ? &directive.names.front() : nullptr;
}

bool dependsOnCompiler(const FollowedDirectives &directives) {
  auto testsName = [](const FollowedDirective &one) { return one.outcome && !one.names.empty(); };
  return any_of(directives, testsName) ||
         std::any_of(find_if(directives, ownMacroOf), directives.end(), std::mem_fn(&FollowedDirective::isInclusion));
}

namespace {

/// Builds a test input for Clang's preprocessor from the directives that the built-in reader followed. Its output has a numbered marker for each macro that Clang defines differently.
class BranchProbe {
public:
  explicit BranchProbe(const FollowedDirectives &directives);

  const MacroName *firstBlamedIn(StringRef output) const;

  static constexpr StringLiteral End = "\"end of the directives\"";
  std::string text;

private:
  static constexpr StringLiteral Mark = "\"another branch by ";
  void addInclusion(const FollowedDirective &inclusion);
  void addCondition(const FollowedDirective &condition);
  std::string markOf(const MacroName &tested);

  std::vector<const MacroName *> marked;
  MapVector<StringRef, const MacroName *> own; ///< The macros that the program has defined so far.
};

} // namespace

BranchProbe::BranchProbe(const FollowedDirectives &directives) {
  for (const FollowedDirective &directive : directives) {
    if (const MacroName *macro = ownMacroOf(directive))
      own[macro->name] = macro;
    else if (StringRef name = directive.text; name.consume_front("undef "))
      own.erase(name);
    if (directive.isInclusion())
      addInclusion(directive);
    else if (directive.outcome)
      addCondition(directive);
    else
      text += "#" + directive.text + "\n";
  }
  text += End.str() + "\n";
}

std::string BranchProbe::markOf(const MacroName &tested) {
  marked.push_back(&tested);
  return (Mark + Twine(marked.size() - 1) + "\"\n").str();
}

/// Appends an `#include` of a standard header to the probe. The program's own macros are undefined around it, to detect whether the header defines them too.
void BranchProbe::addInclusion(const FollowedDirective &inclusion) {
  for (StringRef name : make_first_range(own))
    text += formatv("#pragma push_macro(\"{0}\")\n#undef {0}\n", name);
  // Guard the `#include` with `__has_include`, since the built-in reader also accepts headers that this system lacks.
  text += formatv("#if __has_include({0})\n#include {0}\n#endif\n", StringRef(inclusion.text).split(' ').second);
  for (auto [name, macro] : own)
    text += formatv("#ifdef {0}\n{1}#endif\n#pragma pop_macro(\"{0}\")\n", name, markOf(*macro));
}

/// Appends an `#if` to the probe, with a marker for each tested macro in the branch that the built-in reader did not take. Only the first marker is reported, so the likeliest causes come first. A macro that only Clang defines is marked in either branch, since its value may vary between compilers.
void BranchProbe::addCondition(const FollowedDirective &condition) {
  for (const MacroName &tested : condition.names)
    text +=
        (tested.origin == Origin::Missing ? "#ifdef " : "#ifndef ") + tested.name + "\n" + markOf(tested) + "#endif\n";
  text += "#" + condition.text + (*condition.outcome ? "\n#else\n" : "\n");
  for (Origin origin : {Origin::Standard, Origin::Program, Origin::Missing})
    for (const MacroName &tested : condition.names)
      if (tested.origin == origin)
        text += markOf(tested);
  text += "#endif\n";
}

const MacroName *BranchProbe::firstBlamedIn(StringRef output) const {
  size_t number = 0;
  bool isFound = !output.split(Mark).second.consumeInteger(10, number) && number < marked.size();
  return isFound ? marked[number] : nullptr;
}

Expected<const MacroName *> findBranchChangingMacro(const TranslationUnit &unit, const FollowedDirectives &directives,
                                                    const Budget &budget) {
  BranchProbe probe(directives);
  Expected<PreprocessedText> result = preprocessWithClang(unit, probe.text, budget);
  if (!result)
    return result.takeError();
  // Ignore Clang's errors if the output has a marker. After a differing macro, the probe contains directives that Clang would never reach in the real program.
  const MacroName *blamed = probe.firstBlamedIn(result->text);
  if (!blamed && !result->errors.empty())
    return problem(result->errors);
  if (!blamed && !StringRef(result->text).contains(BranchProbe::End))
    return problem("Clang has not preprocessed the directives");
  return blamed;
}

const MacroName *guessBranchChangingMacro(ArrayRef<FollowedDirectives> files, bool onlyReserved) {
  for (const FollowedDirectives &directives : files)
    for (const FollowedDirective &directive : directives)
      for (const MacroName &tested : directive.names)
        if (tested.origin == Origin::Missing && !tested.isDefinedAtEnd && tested.name != "__cplusplus" &&
            (isReserved(tested.name) || !onlyReserved))
          return &tested;
  return nullptr;
}

const MacroName *firstStandardMacro(ArrayRef<FollowedDirectives> files) {
  for (const FollowedDirectives &directives : files)
    for (const FollowedDirective &directive : directives)
      for (const MacroName &tested : directive.names)
        if (tested.origin == Origin::Standard)
          return &tested;
  return nullptr;
}

} // namespace tenon::seq
