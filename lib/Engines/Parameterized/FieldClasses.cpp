//===- FieldClasses.cpp - Thread IDs, counters and other integers ---------===//

#include "FieldClasses.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class IntegerClassifier {
public:
  IntegerClassifier(FamilySystem given, NumberUses uses) : result{std::move(given)}, numberUses(std::move(uses)) {}

  ClassifiedSystem run() {
    mergeLinkedQuantities();
    result.numberClasses.resize(numberUses.quantityCount);
    for (FieldId field = 0; field < fieldCount; ++field)
      result.fieldUses.push_back({memberships[field].root, memberships[field].offsetFromRoot});
    for (auto [number, family] : enumerate(system.families))
      classOf(family.threadIndexField).families.push_back(number);
    for (FieldId field = 0; field < fieldCount; ++field)
      if (system.fields[field].arrayLengthMinusN && system.fields[field].isRelevant)
        assignFamilyToArray(field);
    for (Quantity quantity = 0; quantity < numberUses.quantityCount; ++quantity)
      if (classOf(quantity).families.empty())
        memberships[quantity].offsetFromRoot = 0;
    for (const NumberUses::Link &link : numberUses.links)
      applyLinkToClass(link);
    findCounters();
    for (const NumberUses::ConstantUse &mark : numberUses.constantUses)
      extendWindowsByConstant(mark);
    for (Quantity quantity : numberUses.nonlinearQuantities)
      classOf(quantity).hasNonlinearUse = true;
    for (FieldId field = 0; field < fieldCount; ++field)
      finishFieldUse(field);
    return std::move(result);
  }

private:
  using Quantity = NumberUses::Quantity;
  using Kind = NumberUses::Kind;

  struct ClassMembership {
    Quantity root;
    int64_t offsetFromRoot = 0; ///< The quantity's offset, relative to that of `root`.
  };

  NumberClass &classOf(Quantity quantity) { return result.numberClasses[memberships[quantity].root]; }

  /// Merges quantities that are compared or assigned into classes, as in union-find, and computes the offset of each
  /// within its class. Links may imply contradictory offsets, as `i = i + 1` does. Then the more reliable kind of link
  /// wins, and next the one with the smaller constant.
  void mergeLinkedQuantities() {
    std::vector<std::vector<Quantity>> members;
    for (Quantity quantity = 0; quantity < numberUses.quantityCount; ++quantity) {
      memberships.push_back({quantity});
      members.push_back({quantity});
    }
    std::ranges::stable_sort(numberUses.links, {}, [](const NumberUses::Link &link) {
      return std::tuple(link.hasMoreSummands, link.kind, std::abs(link.distance));
    });
    for (const NumberUses::Link &link : numberUses.links) {
      Quantity moved = memberships[link.left].root, kept = memberships[link.right].root;
      int64_t shift = offsetMismatchOf(link) - (link.kind == Kind::Inequality ? link.distance : 0);
      if (moved == kept)
        continue;
      if (members[moved].size() > members[kept].size()) {
        std::swap(moved, kept);
        shift = -shift;
      }
      for (Quantity quantity : members[moved])
        memberships[quantity] = {kept, memberships[quantity].offsetFromRoot + shift};
      append_range(members[kept], std::exchange(members[moved], {}));
    }
  }

  int64_t offsetMismatchOf(const NumberUses::Link &link) const {
    return memberships[link.right].offsetFromRoot + link.distance - memberships[link.left].offsetFromRoot;
  }

  /// Assigns an array to the first thread family that indexes it by the thread's own index. Failing that, takes any
  /// family whose thread indices are in the same class as the array's index.
  void assignFamilyToArray(FieldId column) {
    Quantity index = fieldCount + column;
    std::vector<FamilyId> &families = classOf(index).families;
    if (families.empty()) {
      families.push_back(system.add(
          ReplicatedThreadFamily{.name = {}, .threadCountMinusN = *system.fields[column].arrayLengthMinusN}));
      result.fieldUses.push_back({memberships[index].root, memberships[index].offsetFromRoot});
    }
    auto direct = find_if(numberUses.links, [&](const NumberUses::Link &link) {
      return link.left == index && link.right < fieldCount &&
             system.fields[link.right].role == Field::Role::ThreadIndex;
    });
    Field &field = system.fields[column];
    field.family = direct == numberUses.links.end() ? families.front() : system.fields[direct->right].family;
    field.threadIndexOffset = memberships[index].offsetFromRoot -
                              result.fieldUses[system.families[field.family].threadIndexField].offsetInClass;
  }

  /// Returns the field that a quantity denotes, or NoField. The index of a per-thread array counts as the ThreadIndex
  /// field of the array's family.
  FieldId fieldOf(Quantity quantity) const {
    if (quantity >= 2 * fieldCount)
      return NoField;
    return quantity < fieldCount ? quantity
                                 : system.families[system.fields[quantity - fieldCount].family].threadIndexField;
  }

  void applyLinkToClass(const NumberUses::Link &link) {
    NumberClass &all = classOf(link.left);
    FieldId left = fieldOf(link.left), right = fieldOf(link.right);
    if (link.kind == Kind::Assign) {
      all.maxIncrement = std::max<int64_t>({all.maxIncrement, std::abs(offsetMismatchOf(link)), link.hasMoreSummands});
      if (left != NoField && (left != right || link.distance != 0 || link.hasMoreSummands))
        result.fieldUses[left].isComparisonBound = false;
      return;
    }
    // Subtract 1 for an inequality, because `a < b` is recorded as `a + 1 <= b`.
    all.maxComparedDistance =
        std::max(all.maxComparedDistance,
                 link.hasMoreSummands ? 0 : std::abs(offsetMismatchOf(link)) - (link.kind == Kind::Inequality));
    for (FieldId field : {left, right})
      if (field != NoField && link.kind != Kind::Inequality)
        result.fieldUses[field].isComparisonBound = false;
    if (left == NoField || right == NoField)
      return;
    result.comparedFields.insert(std::minmax(left, right));
    if (link.left >= fieldCount && result.fieldUses[right].indexedFamily == NoFamily)
      result.fieldUses[right].indexedFamily = system.fields[left].family;
  }

  /// Marks the counters: scalars that replicated threads write, and whose new value is computed from the old one with
  /// some change, as in `x = x + 1` or `t = x; x = t + 1`.
  void findCounters() {
    std::vector<std::vector<const NumberUses::Link *>> sources(numberUses.quantityCount);
    for (const NumberUses::Link &link : numberUses.links)
      if (link.kind == Kind::Assign)
        sources[link.left].push_back(&link);
    std::set<FieldId> written;
    for (const FamilyRule &rule : system.rules)
      for (const FamilyRule::Update &update : rule.updates)
        if (!rule.participantFamilies.empty() && !system.fields[update.field].isPerThread)
          written.insert(update.field);
    for (FieldId field : written) {
      SetVector<std::pair<Quantity, unsigned>> reached; // The number is 1 once the value has changed.
      reached.insert({field, 0});
      for (size_t next = 0; next < reached.size(); ++next)
        for (const NumberUses::Link *link : sources[reached[next].first])
          reached.insert({link->right, reached[next].second || link->distance != 0 || link->hasMoreSummands});
      result.fieldUses[field].isCounter = reached.contains({field, 1});
      classOf(field).hasCounter |= result.fieldUses[field].isCounter;
    }
  }

  /// Extends the exactly tracked ranges of a class to cover one use of a constant. Skips the assignment of an ordinary
  /// thread number to a thread ID, as at the start of a loop, since views need not track that value.
  void extendWindowsByConstant(const NumberUses::ConstantUse &mark) {
    NumberClass &all = classOf(mark.quantity);
    NumberWindow window = mark.window.shifted(-memberships[mark.quantity].offsetFromRoot);
    if (mark.kind == Kind::Assign && mark.quantity < fieldCount)
      (mark.isRelativeToN ? result.fieldUses[mark.quantity].windowNearN
                          : result.fieldUses[mark.quantity].windowNearZero)
          .extendToInclude(mark.window);
    if (mark.kind == Kind::Assign && !all.families.empty() && !all.hasCounter) {
      const ReplicatedThreadFamily &family = system.families[all.families.front()];
      int64_t first = -result.fieldUses[family.threadIndexField].offsetInClass;
      if (mark.isRelativeToN ? window.low < first + family.threadCountMinusN - 1 : window.high > first)
        return;
    }
    (mark.isRelativeToN ? all.windowNearN : all.windowNearZero).extendToInclude(window);
  }

  void finishFieldUse(FieldId number) {
    const Field &field = system.fields[number];
    FieldUse &use = result.fieldUses[number];
    use.offsetInClass = memberships[number].offsetFromRoot;
    use.isComparisonBound &= field.initial != nullptr;
    classOf(number).isShared |= !field.isPerThread || field.arrayLengthMinusN;
    if (hasFewValues(field))
      classOf(number).windowNearZero.extendToInclude(
          NumberWindow{*field.low, *field.high}.widened(1).shifted(-use.offsetInClass));
  }

  ClassifiedSystem result;
  FamilySystem &system = result.system;
  NumberUses numberUses;
  const FieldId fieldCount = system.fields.size(); ///< Excludes the position fields that are added later.
  std::vector<ClassMembership> memberships;
};

} // namespace

ClassifiedSystem classifyIntegers(FamilySystem system, NumberUses uses) {
  return IntegerClassifier(std::move(system), std::move(uses)).run();
}

} // namespace tenon
