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

/// For each recorded difference of fields, the range of values that it has in a set of views. A field that is not live
/// counts as having any value.
class ValueRanges {
public:
  explicit ValueRanges(ArrayRef<FieldDifference> differences)
      : differences(differences), rangeOfDifference(differences.size()) {}

  void includeRow(ArrayRef<ClampedValue> row) {
    for (auto [difference, seen, code] : zip_equal(differences, rangeOfDifference, row))
      seen.extendToInclude(code == NotLiveValue ? NumberWindow{difference.low, difference.high}
                                                : NumberWindow{code, code});
  }

  ArrayRef<FieldDifference> differences;
  std::vector<NumberWindow> rangeOfDifference;
};

/// Describes the value ranges of fields in English, as in "`count` is at most 1".
class FactWriter {
public:
  explicit FactWriter(const FamilySystem &system) : system(system) {}

  /// Returns phrases for the bounds that hold in the subset `some` of the views, but not in `all` views.
  std::vector<std::string> factsOf(const ValueRanges &some, const ValueRanges &all) const {
    std::vector<std::string> facts;
    std::set<FieldId> settled;
    for (auto [difference, seen, usual] : zip_equal(some.differences, some.rangeOfDifference, all.rangeOfDifference)) {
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
      code -= right.role == Field::Role::ThreadIndex ? system.families[right.family].firstThreadNumber : 0;
      return nameOf(difference.right.field) +
             (code == 0 ? "" : (code > 0 ? " + " : " - ") + std::to_string(std::abs(code)));
    }
    const ProgramVariable *variable = declarationOf(difference.left.field, system);
    if (variable && variable->sourcePath->isMutex)
      return code ? "held" : "free";
    Rational value{DynamicAPInt(code)};
    return variable && variable->elementType.containsValue(value) ? textOf(variable->elementType, value)
                                                                  : std::to_string(code);
  }

private:
  std::string nameOf(FieldId number) const {
    const Field &field = system.fields[number];
    if (field.role == Field::Role::ParameterN || field.role == Field::Role::ThreadIndex)
      return field.isPerThread ? "its number" : system.parameterName;
    std::string name = fieldName(number, system);
    if (name.empty() || field.ownerLocationField != NoField)
      return name.empty() || !field.isPerThread || field.isUpdatePostponed ? "" : "its " + name;
    return field.isPerThread ? "its element of " + name : name;
  }

  const FamilySystem &system;
};

/// Builds the sentences that explain a proof for one thread of a family.
class ThreadExplainer {
public:
  ThreadExplainer(const ViewProof &proof, FieldId location, const SourceMgr &sources)
      : proof(proof), threadLocationField(location), family(proof.system.fields[location].family),
        familyName(proof.system.families[family].name),
        program(proof.system.parametric->programs.components[proof.system.fields[location].component]),
        sources(sources), rangesOverAllStatements(emptyRanges()) {
    ArrayRef<FieldDifference> row = proof.shape.threadDifferences[family];
    locationIndexInRow =
        find_if(row, [&](const FieldDifference &one) { return one.left.field == location; }) - row.begin();
    for (const ViewValues &view : proof.views)
      if (view.threadValues.size() <= 2 && count(view.threadFamilies, family) == std::ssize(view.threadValues))
        recordView(view);
  }

  void appendSentences(std::vector<std::string> &sentences) const {
    using Facts = std::vector<std::string>;
    FactWriter writer(proof.system);
    MapVector<std::string, StatementSet, std::map<std::string, unsigned>> stopsByFact;
    // Omit the facts about a thread's own variables that already hold when the thread starts.
    auto start = rangesByStatement.find(statementAt(program.initial));
    Facts initial = start == rangesByStatement.end()
                        ? Facts()
                        : writer.factsOf(start->second.threadRanges, rangesOverAllStatements.threadRanges);
    for (const auto &[key, stop] : rangesByStatement) {
      Facts facts = writer.factsOf(stop.sharedRanges, rangesOverAllStatements.sharedRanges);
      for (const std::string &fact : writer.factsOf(stop.threadRanges, rangesOverAllStatements.threadRanges))
        if (!is_contained(initial, fact))
          facts.push_back(fact);
      for (const std::string &fact : facts)
        stopsByFact[fact].insert(key);
    }
    for (const StatementSet &section : exclusiveSections()) {
      Facts facts;
      for (auto &[fact, keys] : stopsByFact)
        if (std::ranges::includes(keys, section)) {
          facts.push_back(fact);
          keys = keys == section ? StatementSet() : keys;
        }
      sentences.push_back("at most one " + familyName + " is " + describeStatements(section) +
                          (facts.empty() ? "" : ", and then " + joinAsProse(facts)));
    }
    std::map<StatementSet, Facts> factsByStops;
    for (const auto &[fact, keys] : stopsByFact)
      if (!keys.empty())
        factsByStops[keys].push_back(fact);
    for (const auto &[keys, facts] : factsByStops)
      sentences.push_back("while any " + familyName + " is " + describeStatements(keys) + ", " + joinAsProse(facts));
  }

private:
  /// Identifies a control location by the line and text of its next statement. Equal statements in one line are
  /// identified, since a reader cannot tell them apart.
  using StatementKey = std::pair<unsigned, std::string>;
  using StatementSet = std::set<StatementKey>;
  struct RangesAtStatement {
    ValueRanges sharedRanges, threadRanges;
  };

  RangesAtStatement emptyRanges() const {
    return {ValueRanges(proof.shape.sharedDifferences), ValueRanges(proof.shape.threadDifferences[family])};
  }

  /// Returns the line and text of the next statement at a location. Where there is no source line, as at the end or in
  /// an FSP process, the line is 0 and the text is a description.
  StatementKey statementAt(Location at) const {
    ArrayRef<ProgramTransition> next = program.transitionsFrom(at);
    if (next.empty())
      return {0, "at its end"};
    if (program.isSpawned && at == program.initial)
      return {0, "not yet running"};
    if (SMRange range = next.front().range; range.isValid() && sources.FindBufferContainingLoc(range.Start))
      return {sources.FindLineNumber(range.Start), sourceText(range)};
    return {0, "about to do `" +
                   proof.system.parametric->programs.labels->path(next.front().action.label).back().text().str() + "`"};
  }

  /// Returns the statements at which a thread may really be if a view shows it at location `rest`: that location, or
  /// any that follows by postponed local steps (LocalSteps.h).
  const StatementSet &possibleStatementsAt(Location rest) {
    auto [entry, isNew] = possibleStatementCache.try_emplace(rest);
    SetVector<Location> reached;
    reached.insert(rest);
    for (size_t next = 0; isNew && next < reached.size(); ++next) {
      entry->second.insert(statementAt(reached[next]));
      for (auto [field, from, to] : proof.system.postponedSteps)
        if (field == threadLocationField && from == reached[next])
          reached.insert(to);
    }
    return entry->second;
  }

  void recordView(const ViewValues &view) {
    if (view.threadValues.size() == 2)
      recordConcurrentLocations(view.threadValues[0][locationIndexInRow], view.threadValues[1][locationIndexInRow]);
    if (view.threadValues.size() != 1)
      return;
    for (const StatementKey &key : possibleStatementsAt(view.threadValues[0][locationIndexInRow]))
      for (RangesAtStatement *stop :
           {&rangesOverAllStatements, &rangesByStatement.try_emplace(key, emptyRanges()).first->second}) {
        stop->sharedRanges.includeRow(view.sharedValues);
        stop->threadRanges.includeRow(view.threadValues[0]);
      }
  }

  void recordConcurrentLocations(Location one, Location other) {
    if (!recordedLocationPairs.insert({one, other}).second)
      return;
    for (const StatementKey &first : possibleStatementsAt(one))
      for (const StatementKey &second : possibleStatementsAt(other))
        concurrentStatements.insert(std::minmax(first, second));
  }

  std::vector<StatementSet> exclusiveSections() const {
    std::vector<StatementSet> sections;
    for (const StatementKey &key : make_first_range(rangesByStatement)) {
      auto meets = [&](const StatementKey &other) { return concurrentStatements.contains(std::minmax(key, other)); };
      if (proof.threadsPerView < 2 || meets(key))
        continue;
      auto section = find_if(sections, [&](const StatementSet &keys) { return none_of(keys, meets); });
      (section == sections.end() ? sections.emplace_back() : *section).insert(key);
    }
    return sections;
  }

  /// Describes a set of locations, as in "in lines 7 to 9, or at `x++` in line 12". A whole line is named if all its
  /// locations are in the set.
  std::string describeStatements(const StatementSet &keys) const {
    std::map<unsigned, bool> isWhole{{0, false}};
    for (const StatementKey &key : make_first_range(rangesByStatement))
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
  const FieldId threadLocationField;
  const FamilyId family;
  const std::string &familyName;
  const Program &program;
  const SourceMgr &sources;
  size_t locationIndexInRow = 0;
  RangesAtStatement rangesOverAllStatements;
  std::map<Location, StatementSet> possibleStatementCache;
  std::set<std::pair<Location, Location>> recordedLocationPairs;
  std::map<StatementKey, RangesAtStatement> rangesByStatement;
  std::set<std::pair<StatementKey, StatementKey>>
      concurrentStatements; ///< The pairs of statements at which two threads can be at the same time.
};

} // namespace

static std::string describeCounterShares(const CounterDecomposition &decomposition, const ViewProof &proof) {
  std::vector<std::string> parts;
  for (FieldId share : decomposition.shares) {
    FamilyId family = proof.system.fields[share].family;
    ValueRanges seen(proof.shape.threadDifferences[family]);
    for (const ViewValues &view : proof.views)
      if (ArrayRef(view.threadFamilies) == ArrayRef(family))
        seen.includeRow(view.threadValues.front());
    for (auto [difference, codes] : zip_equal(seen.differences, seen.rangeOfDifference))
      if (difference.left.field == share)
        parts.push_back(formatv("the share of each {0} is between {1} and {2}", proof.system.families[family].name,
                                codes.low, codes.high));
  }
  return fieldName(decomposition.counter, proof.system) + " is a counter, in which " + joinAsProse(parts);
}

std::vector<std::string> explainProof(const ViewProof &proof, const SourceMgr &sources) {
  const FamilySystem &system = proof.system;
  ValueRanges seen(proof.shape.sharedDifferences), possible(proof.shape.sharedDifferences);
  for (const ViewValues &view : proof.views)
    if (view.threadValues.empty())
      seen.includeRow(view.sharedValues);
  for (auto [difference, codes] : zip_equal(possible.differences, possible.rangeOfDifference))
    codes = {difference.low, difference.high};

  std::vector<std::string> sentences{formatv("the views are for {0} from {1} on, and smaller sizes are searched",
                                             system.parameterName, proof.leastSize)};
  if (std::vector<std::string> facts = FactWriter(system).factsOf(seen, possible);
      !facts.empty() && !proof.views.empty())
    sentences.push_back("in every state, " + joinAsProse(facts));
  for (const CounterDecomposition &decomposition : system.counterDecompositions)
    if (!fieldName(decomposition.counter, system).empty())
      sentences.push_back(describeCounterShares(decomposition, proof));
  for (auto [number, field] : enumerate(system.fields))
    if (field.role == Field::Role::Location && field.isPerThread)
      ThreadExplainer(proof, number, sources).appendSentences(sentences);
  return sentences;
}

} // namespace tenon
