//===- FieldClasses.cpp - Thread IDs, counters and other integers ---------===//

#include "FieldClasses.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class Classifier {
public:
  Classifier(FamilySystem given, NumberUses uses) : result{std::move(given)}, found(std::move(uses)) {}

  ClassifiedSystem run() {
    joinLinked();
    result.classes.resize(found.holders);
    for (FieldId field = 0; field < fieldCount; ++field)
      result.uses.push_back({places[field].root, places[field].origin});
    for (auto [number, family] : enumerate(system.families))
      classOf(family.position).families.push_back(number);
    for (FieldId field = 0; field < fieldCount; ++field)
      if (system.fields[field].arraySurplus && system.fields[field].isRelevant)
        findFamilyOf(field);
    for (Holder holder = 0; holder < found.holders; ++holder)
      if (classOf(holder).families.empty())
        places[holder].origin = 0;
    for (const NumberUses::Link &link : found.links)
      noteLink(link);
    findCounters();
    for (const NumberUses::ConstantUse &mark : found.constantUses)
      noteMark(mark);
    for (Holder holder : found.nonlinearHolders)
      classOf(holder).hasNonlinearUse = true;
    for (FieldId field = 0; field < fieldCount; ++field)
      noteField(field);
    return std::move(result);
  }

private:
  using Holder = NumberUses::Holder;
  using Kind = NumberUses::Kind;

  struct HolderPlace {
    Holder root;
    int64_t origin = 0; ///< The quantity's offset, relative to that of `root`.
  };

  NumberClass &classOf(Holder holder) { return result.classes[places[holder].root]; }

  /// Merges quantities that are compared or assigned into classes, as in union-find, and computes the offset of each within its class. Links may imply contradictory offsets, as `i = i + 1` does. Then the more reliable kind of link wins, and next the one with the smaller constant.
  void joinLinked() {
    std::vector<std::vector<Holder>> members;
    for (Holder holder = 0; holder < found.holders; ++holder) {
      places.push_back({holder});
      members.push_back({holder});
    }
    std::ranges::stable_sort(found.links, {}, [](const NumberUses::Link &link) {
      return std::tuple(link.isPartial, link.kind, std::abs(link.distance));
    });
    for (const NumberUses::Link &link : found.links) {
      Holder moved = places[link.left].root, kept = places[link.right].root;
      int64_t shift = mismatchOf(link) - (link.kind == Kind::Order ? link.distance : 0);
      if (moved == kept)
        continue;
      if (members[moved].size() > members[kept].size()) {
        std::swap(moved, kept);
        shift = -shift;
      }
      for (Holder holder : members[moved])
        places[holder] = {kept, places[holder].origin + shift};
      append_range(members[kept], std::exchange(members[moved], {}));
    }
  }

  int64_t mismatchOf(const NumberUses::Link &link) const {
    return places[link.right].origin + link.distance - places[link.left].origin;
  }

  /// Assigns an array to the first thread family that indexes it by the thread's own index. Failing that, takes any family whose thread indices are in the same class as the array's index.
  void findFamilyOf(FieldId column) {
    Holder index = fieldCount + column;
    std::vector<FamilyId> &families = classOf(index).families;
    if (families.empty()) {
      families.push_back(system.add(MemberFamily{.name = {}, .sizeOffset = *system.fields[column].arraySurplus}));
      result.uses.push_back({places[index].root, places[index].origin});
    }
    auto direct = find_if(found.links, [&](const NumberUses::Link &link) {
      return link.left == index && link.right < fieldCount && system.fields[link.right].role == Field::Role::Position;
    });
    Field &field = system.fields[column];
    field.family = direct == found.links.end() ? families.front() : system.fields[direct->right].family;
    field.offset = places[index].origin - result.uses[system.families[field.family].position].origin;
  }

  /// Returns the field that a quantity denotes, or NoField. The index of a per-thread array counts as the ThreadIndex field of the array's family.
  FieldId fieldOf(Holder holder) const {
    if (holder >= 2 * fieldCount)
      return NoField;
    return holder < fieldCount ? holder : system.families[system.fields[holder - fieldCount].family].position;
  }

  void noteLink(const NumberUses::Link &link) {
    NumberClass &all = classOf(link.left);
    FieldId left = fieldOf(link.left), right = fieldOf(link.right);
    if (link.kind == Kind::Assign) {
      all.maxIncrement = std::max<int64_t>({all.maxIncrement, std::abs(mismatchOf(link)), link.isPartial});
      if (left != NoField && (left != right || link.distance != 0 || link.isPartial))
        result.uses[left].isComparisonBound = false;
      return;
    }
    // Subtract 1 for an inequality, because `a < b` is recorded as `a + 1 <= b`.
    all.maxComparedDistance =
        std::max(all.maxComparedDistance, link.isPartial ? 0 : std::abs(mismatchOf(link)) - (link.kind == Kind::Order));
    for (FieldId field : {left, right})
      if (field != NoField && link.kind != Kind::Order)
        result.uses[field].isComparisonBound = false;
    if (left == NoField || right == NoField)
      return;
    result.comparedFields.insert(std::minmax(left, right));
    if (link.left >= fieldCount && result.uses[right].indexedFamily == NoFamily)
      result.uses[right].indexedFamily = system.fields[left].family;
  }

  /// Marks the counters: scalars that replicated threads write, and whose new value is computed from the old one with some change, as in `x = x + 1` or `t = x; x = t + 1`.
  void findCounters() {
    std::vector<std::vector<const NumberUses::Link *>> sources(found.holders);
    for (const NumberUses::Link &link : found.links)
      if (link.kind == Kind::Assign)
        sources[link.left].push_back(&link);
    std::set<FieldId> written;
    for (const FamilyRule &rule : system.rules)
      for (const FamilyRule::Update &update : rule.updates)
        if (!rule.movers.empty() && !system.fields[update.field].isColumn)
          written.insert(update.field);
    for (FieldId field : written) {
      SetVector<std::pair<Holder, unsigned>> reached; // The number is 1 once the value has changed.
      reached.insert({field, 0});
      for (size_t next = 0; next < reached.size(); ++next)
        for (const NumberUses::Link *link : sources[reached[next].first])
          reached.insert({link->right, reached[next].second || link->distance != 0 || link->isPartial});
      result.uses[field].isCounter = reached.contains({field, 1});
      classOf(field).hasCounter |= result.uses[field].isCounter;
    }
  }

  /// Extends the exactly tracked ranges of a class to cover one use of a constant. Skips the assignment of an ordinary thread number to a thread ID, as at the start of a loop, since views need not track that value.
  void noteMark(const NumberUses::ConstantUse &mark) {
    NumberClass &all = classOf(mark.holder);
    NumberWindow window = mark.window.shifted(-places[mark.holder].origin);
    if (mark.kind == Kind::Assign && mark.holder < fieldCount)
      (mark.isNearSize ? result.uses[mark.holder].nearSize : result.uses[mark.holder].nearZero).add(mark.window);
    if (mark.kind == Kind::Assign && !all.families.empty() && !all.hasCounter) {
      const MemberFamily &family = system.families[all.families.front()];
      int64_t first = -result.uses[family.position].origin;
      if (mark.isNearSize ? window.low < first + family.sizeOffset - 1 : window.high > first)
        return;
    }
    (mark.isNearSize ? all.nearSize : all.nearZero).add(window);
  }

  void noteField(FieldId number) {
    const Field &field = system.fields[number];
    FieldUse &use = result.uses[number];
    use.origin = places[number].origin;
    use.isComparisonBound &= field.initial != nullptr;
    classOf(number).isShared |= !field.isColumn || field.arraySurplus;
    if (hasFewValues(field))
      classOf(number).nearZero.add(NumberWindow{*field.low, *field.high}.widened(1).shifted(-use.origin));
  }

  ClassifiedSystem result;
  FamilySystem &system = result.system;
  NumberUses found;
  const FieldId fieldCount = system.fields.size(); ///< Excludes the position fields that are added later.
  std::vector<HolderPlace> places;
};

} // namespace

ClassifiedSystem classify(FamilySystem system, NumberUses uses) {
  return Classifier(std::move(system), std::move(uses)).run();
}

} // namespace tenon
