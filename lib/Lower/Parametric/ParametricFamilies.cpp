//===- ParametricFamilies.cpp - Grouping components into family members ---===//
//
// Two components belong to the same family member if they have the same prefix, or share an action that the family's
// other representative lacks.
//
//===----------------------------------------------------------------------===//

#include "ParametricLowering.h"

#include "llvm/ADT/IntEqClasses.h"

using namespace llvm;

namespace tenon {

namespace {

class FamilyFinder {
public:
  FamilyFinder(ParametricSystem &system, const ParametricConstant &open) : system(system), open(open) {}

  void run() {
    for (auto [number, leaf] : enumerate(open.leaves))
      if (leaf.member)
        sides[leaf.member->side].push_back(number);
    if (!llvm::equal(sides[0], sides[1], [&](uint32_t one, uint32_t other) { return areTwins(one, other); }))
      return open.code.decline({}, "the copies do not all use the same buffers and variables");
    together.grow(sides[0].size());
    for (unsigned side : {0, 1})
      for (unsigned pair = 0; pair < sides[0].size(); ++pair)
        noteLabels({pair, side});
    for (uint32_t number = 0; number < open.leaves.size(); ++number)
      if (!open.leaves[number].member)
        connectSingle(number);
    addFamilies();
  }

private:
  /// Identifies one component of one of the two members that represent a family of N: `componentsByRepresentative[representative][pairIndex]`.
  struct Owner {
    unsigned pair, side;
  };

  uint32_t componentOf(Owner owner) const { return sides[owner.side][owner.pair]; }
  DataType numbersOf(unsigned pair) const { return open.leaves[sides[0][pair]].member.value_or(MemberIndex()).range; }
  bool fits(MemberIndex index, Owner owner) const {
    return index.side == owner.side && ir::sizeOffsetOf(index.range) == ir::sizeOffsetOf(numbersOf(owner.pair));
  }

  bool areTwins(uint32_t one, uint32_t other) const {
    const SystemLeaf &a = open.system.leaves[one], &b = open.system.leaves[other];
    auto isSame = [](const VariableModel &x, const VariableModel &y) { return x.name == y.name && x.type == y.type; };
    return a.component->range.Start == b.component->range.Start && a.range.Start == b.range.Start &&
           llvm::equal(a.component->variables, b.component->variables, isSame) &&
           llvm::equal(a.component->shared, b.component->shared, isSame) &&
           programs.components[one].locations.size() == programs.components[other].locations.size();
  }

  void refuse(uint32_t component, LabelId label, const Twine &why) const {
    open.code.decline(open.system.leaves[component].range,
                      "the action '" + lastWordOf(labels.path(label)) + "' " + why);
  }

  void noteLabels(Owner owner) {
    uint32_t number = componentOf(owner);
    const Program &own = programs.components[number],
                  &twin = programs.components[componentOf({owner.pair, 1 - owner.side})];
    for (LabelId label : concat<const LabelId>(own.events, own.channels)) {
      std::optional<MemberIndex> index = open.memberIndexIn(labels.path(label));
      if (is_contained(twin.events, label))
        refuse(number, label, "needs all copies at once");
      else if (index && !fits(*index, owner))
        refuse(number, label, "joins different copies");
      if (is_contained(twin.channels, label))
        continue;
      Owner first = owners.try_emplace(label, owner).first->second;
      if (!fits({numbersOf(first.pair), first.side}, owner))
        refuse(number, label, "joins different copies");
      together.join(first.pair, owner.pair);
    }
  }

  /// If a label such as `go[i]` has a family member's index but no member has that action, adds it to a matching member as a self-loop at every location. The member's position variable then gives the value of the index.
  void adopt(LabelId label) {
    std::optional<MemberIndex> index = open.memberIndexIn(labels.path(label));
    for (unsigned pair = 0; index && pair < sides[0].size(); ++pair)
      if (Owner owner{pair, index->side}; fits(*index, owner) && owners.try_emplace(label, owner).second) {
        Program &program = programs.components[componentOf(owner)];
        program.events.insert(lower_bound(program.events, label), label);
        for (Location at = 0; at < program.locations.size(); ++at)
          program.transitions.emplace_back(ProgramTransition{at, {}, at, {}, {}}).action.label = label;
        sortBySourceLocation(program);
      }
  }

  void connectSingle(uint32_t number) {
    Program &program = programs.components[number];
    for (LabelId channel : program.channels)
      if (program.isBuffer && owners.contains(channel))
        refuse(number, channel, "uses a buffer that each copy hides or renames");
    for (ProgramTransition &transition : program.transitions)
      for (unsigned side : {0, 1}) {
        ProgramAction &action = transition.action;
        Term symbol = termOfSymbol(ir::partnerSymbol(side), *programs.terms);
        if (none_of(action.terms(), [&](Term term) { return term->mentionsIndex(symbol); }))
          continue;
        adopt(action.label);
        auto owner = owners.find(action.label);
        if (owner == owners.end() || owner->second.side != side)
          return open.code.decline(transition.range, "the index of this action depends on " + open.code.constant +
                                                         ", and is not the number of a copy");
        Term position = addedVariableOf(programs, componentOf(owner->second), PositionName);
        action.rewrite([&](Term term) { return programs.terms->instantiate(term, symbol, position); });
      }
  }

  /// Returns the label prefix before the member index, such as `w` for `w[i]`, or an empty string.
  std::string stemOf(unsigned pair) const {
    const SystemLeaf &leaf = open.system.leaves[sides[0][pair]];
    return sourceName(
        LabelPath(leaf.prefix).take_until([&](PathPart part) { return open.memberIndexIn(part).has_value(); }));
  }

  void addFamilies() {
    for (unsigned pair = 0; pair < sides[0].size(); ++pair)
      for (unsigned other = 0; other < pair; ++other)
        if (!stemOf(pair).empty() && stemOf(pair) == stemOf(other) && numbersOf(pair) == numbersOf(other))
          together.join(pair, other);
    together.compress();
    system.families.resize(together.getNumClasses());
    for (unsigned side : {0, 1})
      for (unsigned pair = 0; pair < sides[0].size(); ++pair) {
        ParametricSystem::Family &family = system.families[together[pair]];
        uint32_t number = componentOf({pair, side});
        const SystemLeaf &leaf = open.system.leaves[number];
        if (family.name.empty())
          family = {leaf.parent || stemOf(pair).empty() ? leaf.definition : stemOf(pair),
                    int64_t(numbersOf(pair).low()), ir::sizeOffsetOf(numbersOf(pair))};
        family.components[side].push_back(number);
        family.positions.push_back(addedVariableOf(programs, number, PositionName)->variable());
      }
  }

  ParametricSystem &system;
  const ParametricConstant &open;
  ProgramSystem &programs = system.programs;
  const LabelTable &labels = *programs.labels;
  /// The components of each of the two representative members. The two at the same index are copies of each other, and form a *pair*.
  std::array<std::vector<uint32_t>, 2> sides;
  IntEqClasses together;           ///< Groups the pairs that belong to the same family.
  DenseMap<LabelId, Owner> owners; ///< Maps each label that only one of the two representatives has to the first component that has it.
};

} // namespace

void findFamilies(ParametricSystem &system, const ParametricConstant &open) {
  FamilyFinder(system, open).run();
}

} // namespace tenon
