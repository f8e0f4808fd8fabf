//===- OtherBranches.cpp - Where a compiler reads other code --------------===//

#include "OtherBranches.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

using Origin = TestedName::Origin;

/// Neither reader defines `__cplusplus` in C, and both keep assertions.
static bool isOfCompiler(const TestedName &tested) {
  return tested.origin != Origin::Program && tested.name != "__cplusplus" && tested.name != "NDEBUG";
}

bool dependsOnCompiler(const FollowedDirectives &directives) {
  return any_of(directives, [](const FollowedDirective &directive) { return any_of(directive.names, isOfCompiler); });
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
  void addCondition(const FollowedDirective &condition);
  std::string markOf(const TestedName &tested);

  std::vector<const TestedName *> marked;
};

} // namespace

BranchProbe::BranchProbe(const FollowedDirectives &directives) {
  for (const FollowedDirective &directive : directives) {
    // The built-in reader also knows headers of other systems.
    if (StringRef header = directive.text; header.consume_front("include "))
      text += ("#if __has_include(" + header + ")\n#include " + header + "\n#endif\n").str();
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

/// The first mark counts, so the names come in the order in which they are likely to be the cause.
void BranchProbe::addCondition(const FollowedDirective &condition) {
  text += "#" + condition.text + (*condition.outcome ? "\n#else\n" : "\n");
  for (const TestedName &tested : condition.names)
    text +=
        (tested.origin == Origin::Missing ? "#ifdef " : "#ifndef ") + tested.name + "\n" + markOf(tested) + "#endif\n";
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
  Expected<std::string> output = preprocessWithClang(clang, unit, probe.text, budget);
  if (!output)
    return output.takeError();
  return probe.firstBlamedIn(*output);
}

/// C leaves these names to the compiler and its headers.
static bool isReserved(StringRef name) {
  return name.size() > 1 && name[0] == '_' && (name[1] == '_' || isUpper(name[1]));
}

const TestedName *guessOtherBranch(const FollowedDirectives &directives) {
  for (const FollowedDirective &directive : directives)
    for (const TestedName &tested : directive.names)
      if (tested.origin == Origin::Missing && !tested.isDefinedLater && isOfCompiler(tested) && isReserved(tested.name))
        return &tested;
  return nullptr;
}

} // namespace tenon::seq
