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
  FamilyFinder(ParametricSystem &system, const ParametricConstant &open) : system(system), parametricConstant(open) {}

  void run() {
    for (auto [number, leaf] : enumerate(parametricConstant.leaves))
      if (leaf.representative)
        componentsByRepresentative[leaf.representative->representativeNumber].push_back(number);
    if (!llvm::equal(componentsByRepresentative[0], componentsByRepresentative[1],
                     [&](uint32_t one, uint32_t other) { return areCopiesOfSameComponent(one, other); }))
      return parametricConstant.passContext.reportUnsupported(
          {}, "the copies do not all use the same buffers and variables");
    familyOfPair.grow(componentsByRepresentative[0].size());
    for (unsigned side : {0, 1})
      for (unsigned pair = 0; pair < componentsByRepresentative[0].size(); ++pair)
        groupByExclusiveLabels({pair, side});
    for (uint32_t number = 0; number < parametricConstant.leaves.size(); ++number)
      if (!parametricConstant.leaves[number].representative)
        bindPartnerPositions(number);
    addFamilies();
  }

private:
  /// Identifies one component of one of the two members that represent a family of N:
  /// `componentsByRepresentative[representative][pairIndex]`.
  struct RepresentativeComponent {
    unsigned pairIndex, representative;
  };

  uint32_t componentOf(RepresentativeComponent owner) const {
    return componentsByRepresentative[owner.representative][owner.pairIndex];
  }
  DataType memberIndexRangeOf(unsigned pair) const {
    return parametricConstant.leaves[componentsByRepresentative[0][pair]].representative.value_or(MemberIndex()).range;
  }
  bool indexDenotesComponent(MemberIndex index, RepresentativeComponent owner) const {
    return index.representativeNumber == owner.representative &&
           ir::sizeOffsetOf(index.range) == ir::sizeOffsetOf(memberIndexRangeOf(owner.pairIndex));
  }

  bool areCopiesOfSameComponent(uint32_t one, uint32_t other) const {
    const SystemLeaf &a = parametricConstant.system.leaves[one], &b = parametricConstant.system.leaves[other];
    auto isSame = [](const VariableModel &x, const VariableModel &y) { return x.name == y.name && x.type == y.type; };
    return a.component->range.Start == b.component->range.Start && a.range.Start == b.range.Start &&
           llvm::equal(a.component->variables, b.component->variables, isSame) &&
           llvm::equal(a.component->shared, b.component->shared, isSame) &&
           programs.components[one].locations.size() == programs.components[other].locations.size();
  }

  void declineAction(uint32_t component, LabelId label, const Twine &why) const {
    parametricConstant.passContext.reportUnsupported(parametricConstant.system.leaves[component].range,
                                                     "the action '" + lastWordOf(labels.path(label)) + "' " + why);
  }

  void groupByExclusiveLabels(RepresentativeComponent owner) {
    uint32_t number = componentOf(owner);
    const Program &own = programs.components[number],
                  &twin = programs.components[componentOf({owner.pairIndex, 1 - owner.representative})];
    for (LabelId label : concat<const LabelId>(own.events, own.channels)) {
      std::optional<MemberIndex> index = parametricConstant.memberIndexIn(labels.path(label));
      if (is_contained(twin.events, label))
        declineAction(number, label, "needs all copies at once");
      else if (index && !indexDenotesComponent(*index, owner))
        declineAction(number, label, "joins different copies");
      if (is_contained(twin.channels, label))
        continue;
      RepresentativeComponent first = ownerOfExclusiveLabel.try_emplace(label, owner).first->second;
      if (!indexDenotesComponent({memberIndexRangeOf(first.pairIndex), first.representative}, owner))
        declineAction(number, label, "joins different copies");
      familyOfPair.join(first.pairIndex, owner.pairIndex);
    }
  }

  /// If a label such as `go[i]` has a family member's index but no member has that action, adds it to a matching member
  /// as a self-loop at every location. The member's position variable then gives the value of the index.
  void addSelfLoopsToIndexedMember(LabelId label) {
    std::optional<MemberIndex> index = parametricConstant.memberIndexIn(labels.path(label));
    for (unsigned pair = 0; index && pair < componentsByRepresentative[0].size(); ++pair)
      if (RepresentativeComponent owner{pair, index->representativeNumber};
          indexDenotesComponent(*index, owner) && ownerOfExclusiveLabel.try_emplace(label, owner).second) {
        Program &program = programs.components[componentOf(owner)];
        program.events.insert(lower_bound(program.events, label), label);
        for (Location at = 0; at < program.locations.size(); ++at)
          program.transitions.emplace_back(ProgramTransition{at, {}, at, {}, {}}).action.label = label;
        sortBySourceLocation(program);
      }
  }

  void bindPartnerPositions(uint32_t number) {
    Program &program = programs.components[number];
    for (LabelId channel : program.channels)
      if (program.isBuffer && ownerOfExclusiveLabel.contains(channel))
        declineAction(number, channel, "uses a buffer that each copy hides or renames");
    for (ProgramTransition &transition : program.transitions)
      for (unsigned side : {0, 1}) {
        ProgramAction &action = transition.action;
        Term symbol = termOfSymbol(ir::partnerPositionSymbol(side), *programs.terms);
        if (none_of(action.terms(), [&](Term term) { return term->mentionsIndex(symbol); }))
          continue;
        addSelfLoopsToIndexedMember(action.label);
        auto owner = ownerOfExclusiveLabel.find(action.label);
        if (owner == ownerOfExclusiveLabel.end() || owner->second.representative != side)
          return parametricConstant.passContext.reportUnsupported(transition.range,
                                                                  "the index of this action depends on " +
                                                                      parametricConstant.passContext.sizeConstantName +
                                                                      ", and is not the number of a copy");
        Term position = findGeneratedVariable(programs, componentOf(owner->second), PositionVariableName);
        action.rewrite([&](Term term) { return programs.terms->instantiate(term, symbol, position); });
      }
  }

  /// Returns the label prefix before the member index, such as `w` for `w[i]`, or an empty string.
  std::string prefixBeforeMemberIndex(unsigned pair) const {
    const SystemLeaf &leaf = parametricConstant.system.leaves[componentsByRepresentative[0][pair]];
    return sourceName(LabelPath(leaf.prefix).take_until([&](PathPart part) {
      return parametricConstant.memberIndexIn(part).has_value();
    }));
  }

  void addFamilies() {
    for (unsigned pair = 0; pair < componentsByRepresentative[0].size(); ++pair)
      for (unsigned other = 0; other < pair; ++other)
        if (!prefixBeforeMemberIndex(pair).empty() && prefixBeforeMemberIndex(pair) == prefixBeforeMemberIndex(other) &&
            memberIndexRangeOf(pair) == memberIndexRangeOf(other))
          familyOfPair.join(pair, other);
    familyOfPair.compress();
    system.families.resize(familyOfPair.getNumClasses());
    for (unsigned side : {0, 1})
      for (unsigned pair = 0; pair < componentsByRepresentative[0].size(); ++pair) {
        ParametricSystem::Family &family = system.families[familyOfPair[pair]];
        uint32_t number = componentOf({pair, side});
        const SystemLeaf &leaf = parametricConstant.system.leaves[number];
        if (family.name.empty())
          family = {leaf.parentLeafIndex || prefixBeforeMemberIndex(pair).empty() ? leaf.definition
                                                                                  : prefixBeforeMemberIndex(pair),
                    int64_t(memberIndexRangeOf(pair).low()), ir::sizeOffsetOf(memberIndexRangeOf(pair))};
        family.componentsByRepresentative[side].push_back(number);
        family.positionVariables.push_back(findGeneratedVariable(programs, number, PositionVariableName)->variable());
      }
  }

  ParametricSystem &system;
  const ParametricConstant &parametricConstant;
  ProgramSystem &programs = system.programs;
  const LabelTable &labels = *programs.labels;
  /// The components of each of the two representative members. The two at the same index are copies of each other, and
  /// form a *pair*.
  std::array<std::vector<uint32_t>, 2> componentsByRepresentative;
  IntEqClasses familyOfPair; ///< Groups the pairs that belong to the same family.
  DenseMap<LabelId, RepresentativeComponent>
      ownerOfExclusiveLabel; ///< Maps each label that only one of the two representatives has to the first component
                             ///< that has it.
};

} // namespace

void findFamilies(ParametricSystem &system, const ParametricConstant &open) {
  FamilyFinder(system, open).run();
}

} // namespace tenon
