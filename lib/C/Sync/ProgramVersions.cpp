//===- ProgramVersions.cpp - Which statement has become which -------------===//

#include "ProgramVersions.h"

using namespace llvm;

namespace tenon::seq::sync {

namespace {

/// A statement with all that the alignment compares.
struct Comparable {
  const Node *node;
  std::string shape, exact;
  unsigned depth = 0;

  explicit Comparable(const Node *node)
      : node(node), shape(keyOf(*node, Detail::Shape)), exact(keyOf(*node, Detail::Exact)) {
    for (const Node *outer = node->parent; outer; outer = outer->parent)
      depth += outer->form != Form::Block;
  }
};

} // namespace

const Node &bodyAround(const Node &node) {
  return node.parent ? bodyAround(*node.parent) : node;
}

static std::vector<const Node *> statementsOf(const Node &body) {
  std::vector<const Node *> all = body.all();
  erase_if(all, [](const Node *node) { return node->form == Form::Block || node->form == Form::Empty; });
  return all;
}

/// Patches move what synchronizes, so other statements count for more. Equal constants and depths break ties.
static unsigned likenessOf(const Comparable &a, const Comparable &b) {
  constexpr unsigned OfSynchronization = 4, OfOthers = 16;
  if (a.shape != b.shape)
    return 0;
  return (a.node->operation.role ? OfSynchronization : OfOthers) + (a.exact == b.exact ? 2 : 0) + (a.depth == b.depth);
}

/// The positions of the common subsequence that has the greatest likeness.
static std::vector<std::pair<size_t, size_t>> commonPositions(ArrayRef<Comparable> a, ArrayRef<Comparable> b) {
  std::vector<std::pair<size_t, size_t>> common;
  if (std::ranges::equal(a, b, {}, &Comparable::exact, &Comparable::exact)) {
    for (size_t i = 0; i < a.size(); ++i)
      common.emplace_back(i, i);
    return common;
  }
  std::vector best(a.size() + 1, std::vector<unsigned>(b.size() + 1));
  for (size_t i = a.size(); i-- > 0;)
    for (size_t j = b.size(); j-- > 0;)
      best[i][j] = std::max({best[i + 1][j], best[i][j + 1], best[i + 1][j + 1] + likenessOf(a[i], b[j])});
  for (size_t i = 0, j = 0; i < a.size() && j < b.size();) {
    if (unsigned likeness = likenessOf(a[i], b[j]); likeness && best[i][j] == best[i + 1][j + 1] + likeness)
      common.emplace_back(i++, j++);
    else if (best[i][j] == best[i + 1][j])
      ++i;
    else
      ++j;
  }
  return common;
}

/// The statements lie between the same two that have stayed, of which `next` is the second.
void ProgramVersions::pairChanged(ArrayRef<const Node *> earlier, ArrayRef<const Node *> later, const Node *next) {
  for (const Node *node : earlier) {
    const auto *other = find_if(later, [&](const Node *candidate) {
      return !counterparts.count(candidate) && candidate->form == node->form &&
             candidate->operation.role == node->operation.role;
    });
    successors[node] = next;
    if (counterparts.count(node) || other == later.end())
      continue;
    counterparts[node] = *other;
    counterparts[*other] = node;
  }
}

void ProgramVersions::align(const Statements &earlier, const Statements &later) {
  std::vector<Comparable> a(earlier.begin(), earlier.end()), b(later.begin(), later.end());
  auto pair = [&](const Node *x, const Node *y) {
    twins[x] = counterparts[x] = y;
    twins[y] = counterparts[y] = x;
  };
  std::vector<std::pair<size_t, size_t>> common = commonPositions(a, b);
  for (auto [i, j] : common)
    pair(earlier[i], later[j]);
  for (const Comparable &x : a)
    for (const Comparable &y : b)
      if (!twins.count(x.node) && !twins.count(y.node) && x.exact == y.exact)
        pair(x.node, y.node);
  common.emplace_back(a.size(), b.size());
  size_t firstEarlier = 0, firstLater = 0;
  for (auto [i, j] : common) {
    pairChanged(ArrayRef(earlier).slice(firstEarlier, i - firstEarlier),
                ArrayRef(later).slice(firstLater, j - firstLater), j < later.size() ? later[j] : nullptr);
    firstEarlier = i + 1;
    firstLater = j + 1;
  }
}

ProgramVersions::ProgramVersions(const CodeOutline &old, const CodeOutline &now) : old(old), now(now) {
  for (const Node *earlier : old.bodies)
    for (const Node *later : now.bodies) {
      if (earlier->function->name.name != later->function->name.name ||
          old.fileOf(earlier->text)->name != now.fileOf(later->text)->name)
        continue;
      counterparts[earlier] = later;
      counterparts[later] = earlier;
      align(statementsOf(*earlier), statementsOf(*later));
    }
}

const Node *ProgramVersions::otherBodyOf(const Node &node) const {
  return counterpartOf(bodyAround(node));
}

} // namespace tenon::seq::sync
