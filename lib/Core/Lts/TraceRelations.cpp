//===- TraceRelations.cpp - Comparing the traces of two LTSs --------------===//

#include "TraceRelations.h"

#include "tenon/Core/Lts/Failures.h"
#include "tenon/Core/Lts/Refinement.h"
#include "tenon/Core/Lts/Subsets.h"

#include "llvm/ADT/DenseSet.h"

#include <algorithm>
#include <set>

namespace tenon {

MergedLabels::MergedLabels(const Alphabet &left, const Alphabet &right)
    : texts{"tau"}, parts{left.parts(TauAction)}, fromLeft(left.size() + 1, 0), fromRight(right.size() + 1, 0) {
  Action l = 1, r = 1;
  while (l <= left.size() || r <= right.size()) {
    int order = l > left.size() ? 1 : r > right.size() ? -1 : compareLabels(left.parts(l), right.parts(r));
    auto place = static_cast<uint32_t>(texts.size());
    texts.push_back((order <= 0 ? left.text(l) : right.text(r)).str());
    parts.push_back(order <= 0 ? left.parts(l) : right.parts(r));
    if (order <= 0)
      fromLeft[l++] = place;
    if (order >= 0)
      fromRight[r++] = place;
  }
}

namespace {

/// What a stable state offers: the places of its labels in ascending order, or `None` alone if it is END.
using Offer = std::vector<uint32_t>;

/// The subset automaton of an LTS over the places of its labels. It keeps the rows that have been asked for.
class SubsetRows {
public:
  using Id = Subsets::Id;
  SubsetRows(const Lts &input, llvm::ArrayRef<uint32_t> placeOfAction, Subsets::OnError onError, WorkMeter &workMeter)
      : lts(input), places(placeOfAction), meter(workMeter), sets(input, onError) {}

  Id initial() { return close(Lts::initial()); }
  bool hasError(Id set) const { return sets.hasError(set); }
  /// Whether it has a member besides ERROR.
  bool hasState(Id set) const { return !sets[set].empty() && sets[set].front() != ErrorState; }

  /// The offers of its stable states. It must not have ERROR.
  std::set<Offer> offers(Id set) {
    std::set<Offer> all;
    for (StateId s : sets[set]) {
      Offer offer(lts.end() == s, None);
      for (const Transition &t : lts.successors(s))
        if (offer.empty() || offer.back() != places[t.action])
          offer.push_back(places[t.action]);
      meter.spend(offer.size() + 4);
      if (offer.empty() || offer.front() != places[TauAction])
        all.insert(std::move(offer));
    }
    return all;
  }

  /// Successors by the place of the label, ascending.
  llvm::ArrayRef<std::pair<uint32_t, Id>> successors(Id set) {
    rows.resize(sets.size());
    std::optional<Row> &row = rows[set];
    if (!row) {
      row.emplace();
      for (const Subsets::Move &move : sets.movesOf(set))
        row->emplace_back(places[move.action], close(move.targets));
    }
    return *row;
  }
  std::optional<Id> after(Id set, uint32_t place) {
    auto row = successors(set);
    auto step = std::lower_bound(row.begin(), row.end(), std::pair(place, Id(0)));
    return step != row.end() && step->first == place ? std::optional(step->second) : std::nullopt;
  }

private:
  using Row = std::vector<std::pair<uint32_t, Id>>;

  Id close(llvm::ArrayRef<StateId> states) {
    Id set = sets.closureOf(states);
    meter.spend(3 * (states.size() + sets.lastClosureCost().states.size()) + 12);
    return set;
  }

  const Lts &lts;
  llvm::ArrayRef<uint32_t> places;
  WorkMeter &meter;
  Subsets sets;
  std::vector<std::optional<Row>> rows; ///< By set.
};

/// How a point of the search was reached, to read the trace off.
struct Link {
  uint32_t parent, place;
};

std::vector<std::string> readTrace(const std::vector<Link> &links, uint32_t at, const MergedLabels &labels) {
  std::vector<std::string> trace;
  for (; at != 0; at = links[at].parent)
    trace.push_back(labels.texts[links[at].place]);
  std::reverse(trace.begin(), trace.end());
  return trace;
}

/// Breadth-first search of pairs of subsets for a label that only one of them has, or that only leads one to ERROR.
/// With `seesRefusals`, it also compares what the stable states of each pair offer.
class TraceComparison {
public:
  TraceComparison(const Lts &left, const Lts &right, const Budget &budget, bool seesRefusals)
      : seesRefusals(seesRefusals), labels(left.alphabet(), right.alphabet()), meter(budget, LtsSteps),
        leftSets(left, labels.fromLeft, Subsets::OnError::Absorb, meter),
        rightSets(right, labels.fromRight, Subsets::OnError::Absorb, meter) {}

  llvm::Expected<FailuresComparison> run() {
    visit(leftSets.initial(), rightSets.initial(), {0, 0});
    for (uint32_t at = 0; at < pairs.size() && result.equivalent; ++at) {
      auto [l, r] = pairs[at];
      std::vector<std::pair<uint32_t, Subsets::Id>> leftRow = leftSets.successors(l),
                                                    rightRow = rightSets.successors(r);
      for (size_t i = 0, k = 0; result.equivalent && (i < leftRow.size() || k < rightRow.size());) {
        uint32_t place =
            std::min(i < leftRow.size() ? leftRow[i].first : None, k < rightRow.size() ? rightRow[k].first : None);
        std::optional<Subsets::Id> left, right;
        if (i < leftRow.size() && leftRow[i].first == place)
          left = leftRow[i++].second;
        if (k < rightRow.size() && rightRow[k].first == place)
          right = rightRow[k++].second;
        visit(left, right, {at, place});
      }
      if (!meter.spend(2 * (leftRow.size() + rightRow.size()) + 8))
        return budgetError(meter, "trace comparison");
    }
    return std::move(result);
  }

private:
  void visit(std::optional<Subsets::Id> left, std::optional<Subsets::Id> right, Link link) {
    bool leftError = left && leftSets.hasError(*left), rightError = right && rightSets.hasError(*right);
    if (left.has_value() == right.has_value() && leftError == rightError) {
      if (!leftError && seen.insert({*left, *right}).second) {
        pairs.push_back({*left, *right});
        links.push_back(link);
        if (seesRefusals)
          compareOffers(leftSets.offers(*left), rightSets.offers(*right));
      }
      return;
    }
    result.equivalent = false;
    result.leftHas = left.has_value() != right.has_value() ? left.has_value() : leftError;
    result.endsInError = leftError || rightError;
    if (link.place != 0) {
      links.push_back(link);
      result.trace = readTrace(links, static_cast<uint32_t>(links.size() - 1), labels);
    }
  }

  /// A state's refusals are the other side's too if some state there offers no more than it does.
  void compareOffers(const std::set<Offer> &left, const std::set<Offer> &right) {
    for (auto [own, other] : {std::pair(&left, &right), std::pair(&right, &left)})
      for (const Offer &offer : *own) {
        if (other->contains(offer) || !meter.spend(other->size()))
          continue;
        bool isMatched = llvm::any_of(*other, [&](const Offer &less) { return std::ranges::includes(offer, less); });
        // A deadlock refuses all that END does, so END differs from it only by the step that it offers.
        if (isMatched && offer != Offer{None})
          continue;
        result.equivalent = false;
        result.leftHas = own == &left;
        result.trace = readTrace(links, static_cast<uint32_t>(links.size() - 1), labels);
        if (isMatched) {
          result.trace.emplace_back("END");
          return;
        }
        std::set<uint32_t> refused;
        for (const Offer &more : *other)
          std::ranges::set_difference(more, offer, std::inserter(refused, refused.end()));
        result.refusalSet.emplace();
        for (uint32_t place : refused)
          result.refusalSet->push_back(place == None ? "END" : labels.texts[place]);
        return;
      }
  }

  const bool seesRefusals;
  MergedLabels labels;
  WorkMeter meter;
  SubsetRows leftSets, rightSets;
  std::vector<std::pair<Subsets::Id, Subsets::Id>> pairs;
  std::vector<Link> links; ///< Of each pair.
  llvm::DenseSet<std::pair<uint32_t, uint32_t>> seen;
  FailuresComparison result;
};

/// Breadth-first search of pairs of a left state and the subset of right states after the same trace. Pairs reached by
/// one trace form a group; groups are visited in order of their traces, so that the first finding is the least.
class TraceRefinement {
public:
  TraceRefinement(const Lts &input, const Lts &right, const Budget &budget)
      : left(input), labels(left.alphabet(), right.alphabet()), meter(budget, LtsSteps),
        rightSets(right, labels.fromRight, Subsets::OnError::Keep, meter), isRightLabel(labels.texts.size(), false) {
    for (Action a = 1; a <= right.alphabet().size(); ++a)
      isRightLabel[labels.fromRight[a]] = true;
  }

  llvm::Expected<ComparisonResult> run() {
    addGroup({{Lts::initial(), rightSets.initial()}}, {0, 0});
    for (uint32_t at = 0; at < groups.size() && result.equivalent; ++at) {
      expand(at);
      groups[at] = {};
      if (!meter.spend(1))
        return budgetError(meter, "trace refinement");
    }
    return std::move(result);
  }

private:
  struct Item {
    StateId state;
    Subsets::Id set;
  };

  void expand(uint32_t at) {
    std::vector<std::pair<uint32_t, Item>> steps; // With the state that is left.
    for (const Item &item : groups[at])
      for (const Transition &t : left.successors(item.state))
        if (t.action != TauAction)
          steps.push_back({labels.fromLeft[t.action], {t.target, item.set}});
    std::stable_sort(steps.begin(), steps.end(), [](const auto &a, const auto &b) { return a.first < b.first; });
    for (size_t begin = 0, end = 0; begin < steps.size() && result.equivalent; begin = end) {
      uint32_t place = steps[begin].first;
      std::vector<Item> next;
      bool lacks = false, errs = false, hasActions = false;
      for (; end < steps.size() && steps[end].first == place; ++end) {
        auto [target, set] = steps[end].second;
        std::optional<Subsets::Id> after = isRightLabel[place] ? rightSets.after(set, place) : std::optional(set);
        hasActions |= after.has_value();
        if (target == ErrorState)
          errs |= !after || !rightSets.hasError(*after);
        else if (!after || !rightSets.hasState(*after))
          lacks = true;
        else
          next.push_back({target, *after});
      }
      if (lacks || errs)
        report({at, place}, !lacks, hasActions);
      else
        addGroup(next, {at, place});
    }
  }

  void addGroup(const std::vector<Item> &candidates, Link link) {
    std::vector<Item> group;
    auto visit = [&](Item item) {
      if (seen.insert({item.state, item.set}).second)
        group.push_back(item);
    };
    for (const Item &item : candidates)
      visit(item);
    for (size_t next = 0; next != group.size();) {
      Item item = group[next++];
      for (const Transition &t : left.successors(item.state)) {
        if (t.action != TauAction)
          break;
        if (t.target != ErrorState)
          visit({t.target, item.set});
        else if (!rightSets.hasError(item.set))
          return report(link, /*endsInError=*/true, /*differsOnlyInError=*/true);
      }
    }
    meter.spend(6 * (candidates.size() + group.size()) + 8);
    if (group.empty())
      return;
    groups.push_back(std::move(group));
    links.push_back(link);
  }

  void report(Link link, bool endsInError, bool differsOnlyInError) {
    result.differsOnlyInError = differsOnlyInError;
    result.equivalent = false;
    result.leftHas = true;
    result.endsInError = endsInError;
    if (link.place != 0) {
      links.push_back(link);
      result.trace = readTrace(links, static_cast<uint32_t>(links.size() - 1), labels);
    }
  }

  const Lts &left;
  MergedLabels labels;
  WorkMeter meter;
  SubsetRows rightSets;
  std::vector<bool> isRightLabel; ///< By place.
  std::vector<std::vector<Item>> groups;
  std::vector<Link> links; ///< Of each group.
  llvm::DenseSet<std::pair<uint32_t, uint32_t>> seen;
  ComparisonResult result;
};

} // namespace

llvm::Expected<ComparisonResult> compareTraces(const Lts &left, const Lts &right, const Budget &budget) {
  return TraceComparison(left, right, budget, /*seesRefusals=*/false).run();
}

llvm::Expected<FailuresComparison> compareFailures(const Lts &left, const Lts &right, const Budget &budget) {
  return TraceComparison(left, right, budget, /*seesRefusals=*/true).run();
}

llvm::Expected<ComparisonResult> refinesTraces(const Lts &left, const Lts &right, const Budget &budget) {
  return TraceRefinement(left, right, budget).run();
}

} // namespace tenon
