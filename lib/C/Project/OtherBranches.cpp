//===- OtherBranches.cpp - Where a compiler reads other code --------------===//

#include "OtherBranches.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::seq {

using Origin = TestedName::Origin;

/// C leaves these names to the compiler and its headers.
static bool isReserved(StringRef name) {
  return name.size() > 1 && name[0] == '_' && (name[1] == '_' || isUpper(name[1]));
}

static bool isOfCompiler(const TestedName &tested) {
  // No compiler of C defines these by itself.
  if (tested.name == "__cplusplus" || tested.name == "NDEBUG")
    return false;
  // A reserved name that is defined before a header, such as `_GNU_SOURCE`, is a message to that header.
  if (tested.origin == Origin::Contested)
    return !isReserved(tested.name);
  return tested.origin != Origin::Program || isReserved(tested.name);
}

const TestedName *firstNameOfCompiler(const FollowedDirectives &directives) {
  for (const FollowedDirective &directive : directives)
    if (auto found = find_if(directive.names, isOfCompiler); found != directive.names.end())
      return &*found;
  return nullptr;
}

namespace {

/// A text of directives, of which the preprocessor leaves a numbered mark for each name that is to blame.
class BranchProbe {
public:
  explicit BranchProbe(const FollowedDirectives &directives);

  const TestedName *firstBlamedIn(StringRef output) const;

  std::string text;

private:
  static constexpr StringLiteral Mark = "\"another branch by ";
  void addInclusion(const FollowedDirective &inclusion);
  void addCondition(const FollowedDirective &condition);
  std::string markOf(const TestedName &tested);

  std::vector<const TestedName *> marked;
};

} // namespace

BranchProbe::BranchProbe(const FollowedDirectives &directives) {
  for (const FollowedDirective &directive : directives) {
    if (StringRef(directive.text).starts_with("include "))
      addInclusion(directive);
    else if (directive.outcome)
      addCondition(directive);
    else
      text += "#" + directive.text + "\n";
  }
}

std::string BranchProbe::markOf(const TestedName &tested) {
  marked.push_back(&tested);
  return (Mark + Twine(marked.size() - 1) + "\"\n").str();
}

/// The program's own definitions are put aside meanwhile, so that it shows whether the header has one too.
void BranchProbe::addInclusion(const FollowedDirective &inclusion) {
  auto contested = make_filter_range(inclusion.names, isOfCompiler);
  for (const TestedName &own : contested)
    text += formatv("#pragma push_macro(\"{0}\")\n#undef {0}\n", own.name);
  // The built-in reader also knows headers of other systems.
  text += formatv("#if __has_include({0})\n#include {0}\n#endif\n", StringRef(inclusion.text).split(' ').second);
  for (const TestedName &own : contested)
    text += formatv("#ifdef {0}\n{1}#endif\n#pragma pop_macro(\"{0}\")\n", own.name, markOf(own));
}

/// The first mark counts, so the names come in the order in which they are likely to be the cause. A missing name that
/// the compiler has counts whatever the outcome, since its value may differ from one compiler to the next.
void BranchProbe::addCondition(const FollowedDirective &condition) {
  for (const TestedName &tested : condition.names)
    text +=
        (tested.origin == Origin::Missing ? "#ifdef " : "#ifndef ") + tested.name + "\n" + markOf(tested) + "#endif\n";
  text += "#" + condition.text + (*condition.outcome ? "\n#else\n" : "\n");
  for (Origin origin : {Origin::Standard, Origin::Program, Origin::Missing})
    for (const TestedName &tested : condition.names)
      if (tested.origin == origin)
        text += markOf(tested);
  text += "#endif\n";
}

const TestedName *BranchProbe::firstBlamedIn(StringRef output) const {
  size_t number = 0;
  bool isFound = !output.split(Mark).second.consumeInteger(10, number) && number < marked.size();
  return isFound ? marked[number] : nullptr;
}

Expected<const TestedName *> findOtherBranch(const ClangInstallation &clang, const TranslationUnit &unit,
                                             const FollowedDirectives &directives, const Budget &budget) {
  BranchProbe probe(directives);
  Expected<PreprocessedText> result = preprocessWithClang(clang, unit, probe.text, budget);
  if (!result)
    return result.takeError();
  // Behind the first mark, Clang follows directives that it would never reach, so errors mean nothing there.
  const TestedName *blamed = probe.firstBlamedIn(result->text);
  if (!blamed && !result->errors.empty())
    return problem(result->errors);
  return blamed;
}

const TestedName *guessOtherBranch(const FollowedDirectives &directives) {
  for (const FollowedDirective &directive : directives)
    for (const TestedName &tested : directive.names)
      if (tested.origin == Origin::Missing && !tested.isDefinedInTheEnd && isOfCompiler(tested) &&
          isReserved(tested.name))
        return &tested;
  return nullptr;
}

} // namespace tenon::seq
