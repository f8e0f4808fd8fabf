//===- Isolation.cpp - A contract as a plain goal -------------------------===//

#include "tenon/Engines/Contracts/Isolation.h"

#include "Localize.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Lts/ErrorTransform.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// Composes all clauses into one property. If one clause mentions the channel `c` and another the message `c.1`, the
/// first observes `c.1` too.
static LtsRef conjunctionOf(std::vector<Component> clauses, const MessagesByChannel &values, Lowering &lowering) {
  for (Component &clause : clauses)
    clause.lts = std::make_shared<const Lts>(withValues(*clause.lts, values));
  return clauses.empty() ? universalProperty(lowering.theModel().labels)
                         : composedIfSmall(std::move(clauses), lowering.theBudget());
}

static Lts mostGeneralEnvironment(const Lts &assumed, const Lts &guaranteed, const Alphabet &labels) {
  auto after = [](const Lts &clause, StateId s, LabelId label) {
    std::optional<Action> action = clause.alphabet().find(label);
    return !action                                 ? s
           : clause.successors(s, *action).empty() ? ErrorState
                                                   : clause.successors(s, *action).front().target;
  };
  LtsBuilder builder(labels);
  MapVector<std::pair<StateId, StateId>, StateId> pairs;
  pairs[{Lts::initial(), Lts::initial()}] = 0;
  for (StateId s = 0; s < pairs.size(); ++s) {
    builder.addState();
    auto [a, g] = pairs.begin()[s].first;
    for (Action action : labels.actions()) {
      StateId nextA = after(assumed, a, labels.label(action)), nextG = after(guaranteed, g, labels.label(action));
      std::pair next(nextA == ErrorState ? a : nextA, nextG == ErrorState ? g : nextG);
      if (nextA != ErrorState || nextG == ErrorState)
        builder.addAction(s, action, pairs.insert({next, pairs.size()}).first->second);
    }
  }
  return builder.build("environment");
}

Expected<IsolatedContract> isolateContract(const ContractModel &contract, ArrayRef<Value> arguments, StringSet<> &taken,
                                           Lowering &lowering) {
  const Model &model = lowering.theModel();
  StringRef name = contract.definition.text;
  Lowered<LeafNetwork> alone = notLowered();
  if (Error obstacle = isolatedLeafNetwork(name, arguments, lowering).moveInto(alone))
    return obstacle;
  if (!alone)
    return problem(alone.error().reason);
  DefinitionCopy copy = isolatedCopyOf(name, arguments, *alone, lowering);
  Lowered<Clauses> clauses = clausesOf(contract, copy, lowering, /*isStrict=*/false);
  if (!clauses)
    return problem(clauses.error().isLimit() ? clauses.error().reason : "the contract has an error");
  std::vector<LabelId> named;
  for (const Component &clause : concat<Component>(clauses->assumptions, clauses->guarantees))
    append_range(named, clause.lts->alphabet().labels());
  Alphabet labels(model.labels, std::move(named));
  MessagesByChannel values = channelValuesAmong(labels, copy);
  LtsRef assumed = conjunctionOf(clauses->assumptions, values, lowering),
         guaranteed = conjunctionOf(clauses->guarantees, values, lowering);
  if (!assumed || !guaranteed)
    return problem("the clauses of the contract of '" + name + "' have too many states together");
  Expected<Lts> environment =
      minimized(mostGeneralEnvironment(*assumed, *guaranteed, labels), Equivalence::Strong, lowering.theBudget());
  if (!environment)
    return environment.takeError();
  // Keep a message such as `c.1` even if it only has self-loops. Otherwise it would be treated as an occurrence of `c`.
  Lts world = withoutSelfLoopLabels(*environment, [&](LabelId label) {
    return any_of(values, [&](const auto &channel) { return is_contained(channel.second, label); });
  });

  IsolatedContract isolated{unusedName(name + "_alone", model, taken), unusedName(name + "_guarantees", model, taken),
                            ""};
  raw_string_ostream os(isolated.source);
  auto texts = map_range(arguments, [&](const Value &value) { return argumentText(value, *model.labels); });
  std::string parts = arguments.empty() ? name.str() : name.str() + "(" + join(texts, ", ") + ")";
  if (!world.alphabet().empty()) {
    std::string worldName = unusedName(name + "_assumes", model, taken);
    if (Error error = writeFsp(world, worldName, os << "given "))
      return error;
    parts += " || " + worldName;
  }
  if (Error error = writeFsp(withoutError(*guaranteed), isolated.property, os, {.property = true}))
    return error;
  os << formatv("||{0} = ({1}).\ncheck {0} satisfies {2};\n", isolated.system, parts, isolated.property);
  return isolated;
}

std::vector<std::vector<Value>> argumentListsIn(StringRef system, StringRef definition, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const CompositeModel *composite = model.findComposite(system);
  auto staysWhole = [&](const CompositeModel &inner) {
    return mustStayOneLeaf(inner) || inner.name.text == definition;
  };
  std::optional<SystemModel> parts =
      composite ? flatten(composite, {}, model, lowering.theEvaluator(), {staysWhole}) : std::nullopt;
  std::vector<std::vector<Value>> all;
  for (const SystemLeaf &leaf : parts ? ArrayRef(parts->leaves) : ArrayRef<SystemLeaf>())
    if (leaf.definition == definition && !is_contained(all, allArgumentsOf(leaf, model)))
      all.push_back(allArgumentsOf(leaf, model));
  return all;
}

} // namespace tenon
