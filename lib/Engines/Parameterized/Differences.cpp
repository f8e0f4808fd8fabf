//===- Differences.cpp - Chooses the differences that views track ---------===//

#include "Differences.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class ViewShapeBuilder {
public:
  ViewShapeBuilder(const FamilySystem &system, const ClassifiedSystem &classified, unsigned members)
      : system(system), classified(classified), threadsPerView(members) {
    shape.threadDifferences.resize(system.families.size());
    shape.pairDifferences.assign(system.families.size(), shape.threadDifferences);
  }

  ViewShape run() {
    addDifference(FamilySystem::SizeField, NoField, classified.classOf(FamilySystem::SizeField).windowNearZero);
    std::vector<FieldId> related;
    for (FieldId field = FamilySystem::SizeField + 1; field < classified.fieldUses.size(); ++field) {
      if (!system.fields[field].isRelevant)
        continue;
      addDifferencesToZeroAndN(field, field);
      if (isThreadIndex(field) ||
          (!hasFewValues(system.fields[field]) && !classified.fieldUses[field].isComparisonBound))
        related.push_back(field);
    }
    for (const CounterDecomposition &decomposition : system.counterDecompositions) {
      addDifferencesToZeroAndN(decomposition.base, decomposition.counter);
      for (FieldId share : decomposition.shares)
        addDifference(
            share, NoField,
            NumberWindow{-1, 1}.widened((threadsPerView + 1) * strideOf(classified.classOf(decomposition.counter))));
    }
    for (auto [count, later] : enumerate(related))
      for (FieldId earlier : ArrayRef(related).take_front(count + 1))
        if (classified.fieldUses[earlier].numberClass == classified.fieldUses[later].numberClass)
          addDifferencesBetween(later, earlier);
    return std::move(shape);
  }

private:
  bool isThreadIndex(FieldId field) const { return system.fields[field].role == Field::Role::ThreadIndex; }
  static int64_t strideOf(const NumberClass &all) { return std::max<int64_t>(all.maxIncrement, 1); }

  static void appendDifference(std::vector<FieldDifference> &row, FieldDifference::Operand left,
                               FieldDifference::Operand right, NumberWindow window) {
    auto codeOf = [](int64_t number) {
      return static_cast<ClampedValue>(std::clamp<int64_t>(number, -INT32_MAX, INT32_MAX));
    };
    if (codeOf(window.low) < codeOf(window.high))
      row.push_back({left, right, codeOf(window.low), codeOf(window.high)});
  }

  FamilyId familyOf(FieldId field) const { return field == NoField ? NoFamily : system.fields[field].family; }

  /// Makes views record `left - right`, where the two fields are shared or belong to the same thread.
  void addDifference(FieldId left, FieldId right, NumberWindow window) {
    FamilyId family = std::min(familyOf(left), familyOf(right));
    appendDifference(family == NoFamily ? shape.sharedDifferences : shape.threadDifferences[family], {left}, {right},
                     window);
  }

  /// Makes views record `field` and `field - N`, exactly within the ranges that suit the uses of the field `like`.
  void addDifferencesToZeroAndN(FieldId field, FieldId like) {
    const Field &type = system.fields[like];
    if (hasFewValues(type))
      return addDifference(field, NoField, NumberWindow{*type.low, *type.high}.widened(1));
    if (type.sort.kind == SortKind::Bits)
      return addDifference(field, NoField, {-1, tuning::MaxExactViewFieldValues});
    const FieldUse &use = classified.fieldUses[like];
    const NumberClass &all = classified.classOf(like);
    NumberWindow nearZero = all.windowNearZero.shifted(use.offsetInClass),
                 nearSize = all.windowNearN.shifted(use.offsetInClass);
    for (FamilyId number : all.families) {
      const ReplicatedThreadFamily &family = system.families[number];
      int64_t first = use.offsetInClass - classified.fieldUses[family.threadIndexField].offsetInClass;
      nearZero.extendToInclude({first - 1, first});
      nearSize.extendToInclude(NumberWindow{-1, 1}.shifted(first + family.threadCountMinusN));
    }
    if (isThreadIndex(field)) {
      nearZero.low = 0;
      nearSize.high = system.families[type.family].threadCountMinusN - 1;
    } else if (use.isComparisonBound) {
      nearZero = use.windowNearZero;
      nearSize = use.windowNearN;
    } else if (all.families.empty()) {
      // Widen the exactly tracked range, since a value may move past the constants that it is compared with, and later
      // come back. A product or remainder needs a larger margin.
      nearZero = nearZero.widened((threadsPerView - 1) * (all.hasNonlinearUse
                                                              ? tuning::NonlinearViewWindowMargin * strideOf(all)
                                                              : all.maxIncrement));
    }
    addDifference(field, NoField, nearZero);
    addDifference(field, FamilySystem::SizeField, nearSize);
  }

  /// Makes views record the useful differences between two fields of the same NumberClass. Both may be the same
  /// per-thread array, which is then read at two threads.
  void addDifferencesBetween(FieldId left, FieldId right) {
    const NumberClass &all = classified.classOf(left);
    bool isCompared = classified.comparedFields.contains({right, left});
    bool isCounted = all.hasCounter || (all.families.empty() &&
                                        (all.maxIncrement > 0 || all.maxComparedDistance > 0 || all.hasNonlinearUse));
    NumberWindow order = NumberWindow{-1, 1}.shifted(classified.fieldUses[left].offsetInClass -
                                                     classified.fieldUses[right].offsetInClass);
    if (isThreadIndex(left) && isThreadIndex(right)) {
      if (left == right ? all.maxComparedDistance > 0 : isCompared)
        addBetweenThreads(left, right, order.widened(all.maxComparedDistance));
    } else if (isThreadIndex(left) || isThreadIndex(right)) {
      addWithinThread(left, right, order.widened(all.maxComparedDistance));
      addBetweenThreads(left, right, order);
    } else if (isCounted) {
      addWithinThread(left, right, order.widened(std::max(all.maxIncrement, all.maxComparedDistance)));
      if (all.isShared)
        addBetweenThreads(left, right, order);
    } else if (isCompared) {
      addWithinThread(left, right, order);
    }
  }

  void addWithinThread(FieldId left, FieldId right, NumberWindow window) {
    if (left != right &&
        (familyOf(left) == familyOf(right) || familyOf(left) == NoFamily || familyOf(right) == NoFamily))
      addDifference(left, right, window);
  }

  void addBetweenThreads(FieldId left, FieldId right, NumberWindow window) {
    FamilyId ofLeft = familyOf(left), ofRight = familyOf(right);
    if (threadsPerView < 2 || ofLeft == NoFamily || ofRight == NoFamily)
      return;
    if (ofLeft >= ofRight)
      appendDifference(shape.pairDifferences[ofRight][ofLeft], {left, true}, {right, false}, window);
    if (ofLeft <= ofRight && left != right)
      appendDifference(shape.pairDifferences[ofLeft][ofRight], {left, false}, {right, true}, window);
  }

  const FamilySystem &system;
  const ClassifiedSystem &classified;
  const int64_t threadsPerView;
  ViewShape shape;
};

} // namespace

ViewShape viewShapeFor(const FamilySystem &system, const ClassifiedSystem &classified, unsigned members) {
  return ViewShapeBuilder(system, classified, members).run();
}

} // namespace tenon
