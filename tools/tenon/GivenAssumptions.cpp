//===- GivenAssumptions.cpp - Reading the automata of --assumption --------===//

#include "GivenAssumptions.h"

#include "GivenFile.h"

#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::driver {

std::string assumptionPrefixOf(const Question &question) {
  std::string prefix = question.system + "_" + (question.property.empty() ? "errorfree" : question.property) + "_";
  std::ranges::replace_if(prefix, std::not_fn(isAlnum), '_');
  return prefix;
}

ExitCode readAssumptions(Session &session, const Model &model, Question &question, VerifyOptions &how) {
  StringRef file = session.options().assumptionFile;
  std::unique_ptr<Workspace> given = openAutomataFile(session, file);
  if (!given)
    return ExitCode::BadInput;
  std::vector<StringRef> names;
  for (const DefinitionRef &definition : given->model().definitions)
    names.push_back(given->model().definitionName(definition));
  std::string prefix = assumptionPrefixOf(question);
  if (none_of(names, [&](StringRef name) { return name.starts_with(prefix); }))
    prefix.clear();

  auto read = [&](StringRef name, LtsRef &assumption) {
    ExitCode code = ExitCode::BadInput;
    LtsRef lts = loadAutomaton(session, file, name, code, given);
    if (!lts)
      return code;
    if (how.rule != Rule::Simulation)
      return session.finish(asAssumption(*lts, model.labels).moveInto(assumption));
    assumption = withoutFailures(*lts, model.labels);
    return ExitCode::Success;
  };
  std::string single = prefix + AssumptionName.str(), simulating = prefix + SimulatingName.str();
  if (is_contained(names, simulating) && !session.options().givenNames.contains("method"))
    how.rule = Rule::Simulation;
  if (how.rule == Rule::Simulation)
    return read(is_contained(names, simulating) ? simulating : single, question.assumption);

  // If the file has an unnumbered assumption, ignore the numbered ones, which are only intermediate steps of its proof.
  for (StringRef name : is_contained(names, single) ? ArrayRef<StringRef>() : ArrayRef(names))
    if (unsigned side = 0; name.starts_with(single) && to_integer(name.drop_front(single.size()), side, 10))
      if (ExitCode code = read(name, how.assumptionsOfSides[side]); code != ExitCode::Success)
        return code;
  if (how.rule == Rule::AsymLearn || how.rule == Rule::AsymSat)
    return how.assumptionsOfSides.empty() || names.size() == 1 ? read(single, question.assumption) : ExitCode::Success;
  if (how.assumptionsOfSides.empty())
    return session.fail(problem("the " + ruleName(how.rule) + " method has an assumption for each side, and '" + file +
                                "' has none; they are called Assumption1, Assumption2 and so on"));
  return ExitCode::Success;
}

} // namespace tenon::driver
