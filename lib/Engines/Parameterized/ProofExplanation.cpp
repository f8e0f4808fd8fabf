//===- ProofExplanation.cpp - Explains a proof by views in the model's terms -===//

#include "ProofExplanation.h"

#include "FieldNames.h"
#include "NumberUses.h"

#include "tenon/Lower/SourceText.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/SourceMgr.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// For each recorded difference of fields, the range of values that it has in a set of views. A field that is not live counts as having any value.
class SeenCodes {
public:
  explicit SeenCodes(ArrayRef<FieldDifference> differences) : differences(differences), codes(differences.size()) {}

  void add(ArrayRef<ViewCode> row) {
    for (auto [difference, seen, code] : zip_equal(differences, codes, row))
      seen.add(code == DeadCode ? NumberWindow{difference.low, difference.high} : NumberWindow{code, code});
  }

  ArrayRef<FieldDifference> differences;
  std::vector<NumberWindow> codes;
};

/// Describes the value ranges of fields in English, as in "`count` is at most 1".
class FactWriter {
public:
  explicit FactWriter(const FamilySystem &system) : system(system) {}

  /// Returns phrases for the bounds that hold in the subset `some` of the views, but not in `all` views.
  std::vector<std::string> factsOf(const SeenCodes &some, const SeenCodes &all) const {
    std::vector<std::string> facts;
    std::set<FieldId> settled;
    for (auto [difference, seen, usual] : zip_equal(some.differences, some.codes, all.codes)) {
      std::string subject = nameOf(difference.left.field);
      const Field &field = system.fields[difference.left.field];
      bool isPlain = difference.right.field == NoField;
      bool hasLow = seen.low > usual.low && !(isPlain && field.low == seen.low);
      bool hasHigh = seen.high < usual.high && !(isPlain && field.high == seen.high);
      bool isExact = seen.low == seen.high && difference.low < seen.low && seen.low < difference.high;
      FieldId right = difference.right.field;
      if (subject.empty() || (!isPlain && nameOf(right).empty()) || (!hasLow && !hasHigh) ||
          field.role != Field::Role::Data || settled.contains(difference.left.field))
        continue;
      subject += " is ";
      if (isExact) {
        settled.insert(difference.left.field);
        facts.push_back(subject + valueText(difference, seen.low));
      } else if (isPlain || right == FamilySystem::SizeField) {
        subject += hasLow && hasHigh ? "between " + valueText(difference, seen.low) + " and "
                   : hasLow          ? "at least "
                                     : "at most ";
        facts.push_back(subject + valueText(difference, hasHigh ? seen.high : seen.low));
      }
    }
    return facts;
  }

  std::string valueText(const FieldDifference &difference, int64_t code) const {
    if (difference.right.field != NoField) {
      const Field &right = system.fields[difference.right.field];
      code -= right.role == Field::Role::Position ? system.families[right.family].firstNumber : 0;
      return nameOf(difference.right.field) +
             (code == 0 ? "" : (code > 0 ? " + " : " - ") + std::to_string(std::abs(code)));
    }
    const ProgramVariable *variable = declarationOf(difference.left.field, system);
    if (variable && variable->written->isMutex)
      return code ? "held" : "free";
    Rational value{DynamicAPInt(code)};
    return variable && variable->item.holds(value) ? textOf(variable->item, value) : std::to_string(code);
  }

private:
  std::string nameOf(FieldId number) const {
    const Field &field = system.fields[number];
    if (field.role == Field::Role::Size || field.role == Field::Role::Position)
      return field.isColumn ? "its number" : system.constant;
    std::string name = fieldName(number, system);
    if (name.empty() || field.location != NoField)
      return name.empty() || !field.isColumn || field.mayBePostponed ? "" : "its " + name;
    return field.isColumn ? "its element of " + name : name;
  }

  const FamilySystem &system;
};

/// Builds the sentences that explain a proof for one thread of a family.
class ThreadExplainer {
public:
  ThreadExplainer(const ViewProof &proof, FieldId location, const SourceMgr &sources)
      : proof(proof), thread(location), family(proof.system.fields[location].family),
        name(proof.system.families[family].name),
        program(proof.system.parametric->programs.components[proof.system.fields[location].component]),
        sources(sources), anywhere(blankStop()) {
    ArrayRef<FieldDifference> row = proof.shape.perMember[family];
    codeOfLocation = find_if(row, [&](const FieldDifference &one) { return one.left.field == location; }) - row.begin();
    for (const ViewCodes &view : proof.views)
      if (view.members.size() <= 2 && count(view.families, family) == std::ssize(view.members))
        note(view);
  }

  void write(std::vector<std::string> &sentences) const {
    using Facts = std::vector<std::string>;
    FactWriter writer(proof.system);
    MapVector<std::string, Keys, std::map<std::string, unsigned>> stopsByFact;
    // Omit the facts about a thread's own variables that already hold when the thread starts.
    auto start = stops.find(findKey(program.initial));
    Facts initial = start == stops.end() ? Facts() : writer.factsOf(start->second.own, anywhere.own);
    for (const auto &[key, stop] : stops) {
      Facts facts = writer.factsOf(stop.shared, anywhere.shared);
      for (const std::string &fact : writer.factsOf(stop.own, anywhere.own))
        if (!is_contained(initial, fact))
          facts.push_back(fact);
      for (const std::string &fact : facts)
        stopsByFact[fact].insert(key);
    }
    for (const Keys &section : exclusiveSections()) {
      Facts facts;
      for (auto &[fact, keys] : stopsByFact)
        if (std::ranges::includes(keys, section)) {
          facts.push_back(fact);
          keys = keys == section ? Keys() : keys;
        }
      sentences.push_back("at most one " + name + " is " + placeText(section) +
                          (facts.empty() ? "" : ", and then " + joinAsProse(facts)));
    }
    std::map<Keys, Facts> factsByStops;
    for (const auto &[fact, keys] : stopsByFact)
      if (!keys.empty())
        factsByStops[keys].push_back(fact);
    for (const auto &[keys, facts] : factsByStops)
      sentences.push_back("while any " + name + " is " + placeText(keys) + ", " + joinAsProse(facts));
  }

private:
  /// Identifies a control location by the line and text of its next statement. Equal statements in one line are identified, since a reader cannot tell them apart.
  using Key = std::pair<unsigned, std::string>;
  using Keys = std::set<Key>;
  struct Stop {
    SeenCodes shared, own;
  };

  Stop blankStop() const { return {SeenCodes(proof.shape.shared), SeenCodes(proof.shape.perMember[family])}; }

  /// Returns the line and text of the next statement at a location. Where there is no source line, as at the end or in an FSP process, the line is 0 and the text is a description.
  Key findKey(Location at) const {
    ArrayRef<ProgramTransition> next = program.from(at);
    if (next.empty())
      return {0, "at its end"};
    if (program.isSpawned && at == program.initial)
      return {0, "not yet running"};
    if (SMRange range = next.front().range; range.isValid() && sources.FindBufferContainingLoc(range.Start))
      return {sources.FindLineNumber(range.Start), sourceText(range)};
    return {0, "about to do `" +
                   proof.system.parametric->programs.labels->path(next.front().action.label).back().text().str() + "`"};
  }

  /// Returns the statements at which a thread may really be if a view shows it at location `rest`: that location, or any that follows by postponed local steps (LocalSteps.h).
  const Keys &keysOf(Location rest) {
    auto [entry, isNew] = keysByLocation.try_emplace(rest);
    SetVector<Location> reached;
    reached.insert(rest);
    for (size_t next = 0; isNew && next < reached.size(); ++next) {
      entry->second.insert(findKey(reached[next]));
      for (auto [field, from, to] : proof.system.postponedSteps)
        if (field == thread && from == reached[next])
          reached.insert(to);
    }
    return entry->second;
  }

  void note(const ViewCodes &view) {
    if (view.members.size() == 2)
      notePair(view.members[0][codeOfLocation], view.members[1][codeOfLocation]);
    if (view.members.size() != 1)
      return;
    for (const Key &key : keysOf(view.members[0][codeOfLocation]))
      for (Stop *stop : {&anywhere, &stops.try_emplace(key, blankStop()).first->second}) {
        stop->shared.add(view.shared);
        stop->own.add(view.members[0]);
      }
  }

  void notePair(Location one, Location other) {
    if (!notedPairs.insert({one, other}).second)
      return;
    for (const Key &first : keysOf(one))
      for (const Key &second : keysOf(other))
        together.insert(std::minmax(first, second));
  }

  std::vector<Keys> exclusiveSections() const {
    std::vector<Keys> sections;
    for (const Key &key : make_first_range(stops)) {
      auto meets = [&](const Key &other) { return together.contains(std::minmax(key, other)); };
      if (proof.members < 2 || meets(key))
        continue;
      auto section = find_if(sections, [&](const Keys &keys) { return none_of(keys, meets); });
      (section == sections.end() ? sections.emplace_back() : *section).insert(key);
    }
    return sections;
  }

  /// Describes a set of locations, as in "in lines 7 to 9, or at `x++` in line 12". A whole line is named if all its
  /// locations are in the set.
  std::string placeText(const Keys &keys) const {
    std::map<unsigned, bool> isWhole{{0, false}};
    for (const Key &key : make_first_range(stops))
      isWhole.try_emplace(key.first, true).first->second &= keys.contains(key);
    std::vector<std::string> parts;
    for (auto line = isWhole.begin(); line != isWhole.end(); ++line) {
      std::string first = std::to_string(line->first);
      if (!line->second) {
        for (const auto &[number, text] : keys)
          if (number == line->first)
            parts.push_back(number == 0 ? text : formatv("at `{0}` in line {1}", text, first).str());
        continue;
      }
      while (std::next(line) != isWhole.end() && std::next(line)->second)
        ++line;
      std::string last = std::to_string(line->first);
      parts.push_back(first == last ? "in line " + first : formatv("in lines {0} to {1}", first, last).str());
    }
    return joinAsProse(parts, "or");
  }

  const ViewProof &proof;
  const FieldId thread;
  const FamilyId family;
  const std::string &name;
  const Program &program;
  const SourceMgr &sources;
  size_t codeOfLocation = 0;
  Stop anywhere;
  std::map<Location, Keys> keysByLocation;
  std::set<std::pair<Location, Location>> notedPairs;
  std::map<Key, Stop> stops;
  std::set<std::pair<Key, Key>> together; ///< The pairs of statements at which two threads can be at the same time.
};

} // namespace

static std::string ledgerText(const Ledger &ledger, const ViewProof &proof) {
  std::vector<std::string> parts;
  for (FieldId share : ledger.shares) {
    FamilyId family = proof.system.fields[share].family;
    SeenCodes seen(proof.shape.perMember[family]);
    for (const ViewCodes &view : proof.views)
      if (ArrayRef(view.families) == ArrayRef(family))
        seen.add(view.members.front());
    for (auto [difference, codes] : zip_equal(seen.differences, seen.codes))
      if (difference.left.field == share)
        parts.push_back(formatv("the share of each {0} is between {1} and {2}", proof.system.families[family].name,
                                codes.low, codes.high));
  }
  return fieldName(ledger.counter, proof.system) + " is a counter, in which " + joinAsProse(parts);
}

std::vector<std::string> explainProof(const ViewProof &proof, const SourceMgr &sources) {
  const FamilySystem &system = proof.system;
  SeenCodes seen(proof.shape.shared), possible(proof.shape.shared);
  for (const ViewCodes &view : proof.views)
    if (view.members.empty())
      seen.add(view.shared);
  for (auto [difference, codes] : zip_equal(possible.differences, possible.codes))
    codes = {difference.low, difference.high};

  std::vector<std::string> sentences{
      formatv("the views are for {0} from {1} on, and smaller sizes are searched", system.constant, proof.leastSize)};
  if (std::vector<std::string> facts = FactWriter(system).factsOf(seen, possible);
      !facts.empty() && !proof.views.empty())
    sentences.push_back("in every state, " + joinAsProse(facts));
  for (const Ledger &ledger : system.ledgers)
    if (!fieldName(ledger.counter, system).empty())
      sentences.push_back(ledgerText(ledger, proof));
  for (auto [number, field] : enumerate(system.fields))
    if (field.role == Field::Role::Location && field.isColumn)
      ThreadExplainer(proof, number, sources).write(sentences);
  return sentences;
}

} // namespace tenon
