//===- Differences.cpp - Chooses the differences that views track ---------===//

#include "Differences.h"

using namespace llvm;

namespace tenon {

namespace {

class ShapeBuilder {
public:
  ShapeBuilder(const FamilySystem &system, const ClassifiedSystem &classified, unsigned members)
      : system(system), classified(classified), members(members) {
    shape.perMember.resize(system.families.size());
    shape.perPair.assign(system.families.size(), shape.perMember);
  }

  ViewShape run() {
    add(FamilySystem::SizeField, NoField, classified.classOf(FamilySystem::SizeField).nearZero);
    std::vector<FieldId> related;
    for (FieldId field = FamilySystem::SizeField + 1; field < classified.uses.size(); ++field) {
      if (!system.fields[field].isRelevant)
        continue;
      addValue(field, field);
      if (isPosition(field) || (!hasFewValues(system.fields[field]) && !classified.uses[field].isComparisonBound))
        related.push_back(field);
    }
    for (const Ledger &ledger : system.ledgers) {
      addValue(ledger.base, ledger.counter);
      for (FieldId share : ledger.shares)
        add(share, NoField, NumberWindow{-1, 1}.widened((members + 1) * strideOf(classified.classOf(ledger.counter))));
    }
    for (auto [count, later] : enumerate(related))
      for (FieldId earlier : ArrayRef(related).take_front(count + 1))
        if (classified.uses[earlier].numberClass == classified.uses[later].numberClass)
          relate(later, earlier);
    return std::move(shape);
  }

private:
  bool isPosition(FieldId field) const { return system.fields[field].role == Field::Role::Position; }
  static int64_t strideOf(const NumberClass &all) { return std::max<int64_t>(all.maxIncrement, 1); }

  static void addTo(std::vector<FieldDifference> &row, FieldDifference::Operand left, FieldDifference::Operand right,
                    NumberWindow window) {
    auto codeOf = [](int64_t number) {
      return static_cast<ViewCode>(std::clamp<int64_t>(number, -INT32_MAX, INT32_MAX));
    };
    if (codeOf(window.low) < codeOf(window.high))
      row.push_back({left, right, codeOf(window.low), codeOf(window.high)});
  }

  FamilyId familyOf(FieldId field) const { return field == NoField ? NoFamily : system.fields[field].family; }

  /// Makes views record `left - right`, where the two fields are shared or belong to the same thread.
  void add(FieldId left, FieldId right, NumberWindow window) {
    FamilyId family = std::min(familyOf(left), familyOf(right));
    addTo(family == NoFamily ? shape.shared : shape.perMember[family], {left}, {right}, window);
  }

  /// Makes views record `field` and `field - N`, exactly within the ranges that suit the uses of the field `like`.
  void addValue(FieldId field, FieldId like) {
    const Field &type = system.fields[like];
    if (hasFewValues(type))
      return add(field, NoField, NumberWindow{*type.low, *type.high}.widened(1));
    if (type.sort.kind == SortKind::Bits)
      return add(field, NoField, {-1, FewFieldValues});
    const FieldUse &use = classified.uses[like];
    const NumberClass &all = classified.classOf(like);
    NumberWindow nearZero = all.nearZero.shifted(use.origin), nearSize = all.nearSize.shifted(use.origin);
    for (FamilyId number : all.families) {
      const MemberFamily &family = system.families[number];
      int64_t first = use.origin - classified.uses[family.position].origin;
      nearZero.add({first - 1, first});
      nearSize.add(NumberWindow{-1, 1}.shifted(first + family.sizeOffset));
    }
    if (isPosition(field)) {
      nearZero.low = 0;
      nearSize.high = system.families[type.family].sizeOffset - 1;
    } else if (use.isComparisonBound) {
      nearZero = use.nearZero;
      nearSize = use.nearSize;
    } else if (all.families.empty()) {
      // Widen the exactly tracked range, since a value may move past the constants that it is compared with, and later come back. A product or remainder needs a larger margin.
      constexpr int64_t MarginOfComputed = 8;
      nearZero =
          nearZero.widened((members - 1) * (all.hasNonlinearUse ? MarginOfComputed * strideOf(all) : all.maxIncrement));
    }
    add(field, NoField, nearZero);
    add(field, FamilySystem::SizeField, nearSize);
  }

  /// Makes views record the useful differences between two fields of the same NumberClass. Both may be the same per-thread array, which is then read at two threads.
  void relate(FieldId left, FieldId right) {
    const NumberClass &all = classified.classOf(left);
    bool isCompared = classified.comparedFields.contains({right, left});
    bool isCounted = all.hasCounter || (all.families.empty() &&
                                        (all.maxIncrement > 0 || all.maxComparedDistance > 0 || all.hasNonlinearUse));
    NumberWindow order = NumberWindow{-1, 1}.shifted(classified.uses[left].origin - classified.uses[right].origin);
    if (isPosition(left) && isPosition(right)) {
      if (left == right ? all.maxComparedDistance > 0 : isCompared)
        addBetweenMembers(left, right, order.widened(all.maxComparedDistance));
    } else if (isPosition(left) || isPosition(right)) {
      addWithinMember(left, right, order.widened(all.maxComparedDistance));
      addBetweenMembers(left, right, order);
    } else if (isCounted) {
      addWithinMember(left, right, order.widened(std::max(all.maxIncrement, all.maxComparedDistance)));
      if (all.isShared)
        addBetweenMembers(left, right, order);
    } else if (isCompared) {
      addWithinMember(left, right, order);
    }
  }

  void addWithinMember(FieldId left, FieldId right, NumberWindow window) {
    if (left != right &&
        (familyOf(left) == familyOf(right) || familyOf(left) == NoFamily || familyOf(right) == NoFamily))
      add(left, right, window);
  }

  void addBetweenMembers(FieldId left, FieldId right, NumberWindow window) {
    FamilyId ofLeft = familyOf(left), ofRight = familyOf(right);
    if (members < 2 || ofLeft == NoFamily || ofRight == NoFamily)
      return;
    if (ofLeft >= ofRight)
      addTo(shape.perPair[ofRight][ofLeft], {left, true}, {right, false}, window);
    if (ofLeft <= ofRight && left != right)
      addTo(shape.perPair[ofLeft][ofRight], {left, false}, {right, true}, window);
  }

  const FamilySystem &system;
  const ClassifiedSystem &classified;
  const int64_t members;
  ViewShape shape;
};

} // namespace

ViewShape viewShapeFor(const FamilySystem &system, const ClassifiedSystem &classified, unsigned members) {
  return ShapeBuilder(system, classified, members).run();
}

} // namespace tenon
