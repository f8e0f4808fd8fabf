//===- LoopChoices.cpp - The choices of a loop within a step --------------===//

#include "LoopChoices.h"

#include "tenon/IR/Code/Walk.h"

#include <cmath>

using namespace llvm;

namespace tenon {

/// The products saturate here. No search could try a few rounds with so many branches.
static constexpr int64_t TooManyBranches = 1 << 16;

static int64_t limitedProduct(int64_t a, int64_t b) {
  return std::min(a * b, TooManyBranches);
}

static int64_t branchesOf(const ir::Stmt &s);

static int64_t branchesOfAll(ArrayRef<ir::StmtRef> statements) {
  int64_t product = 1;
  for (const ir::StmtRef &one : statements)
    product = limitedProduct(product, branchesOf(*one));
  return product;
}

static int64_t branchesOfOne(ArrayRef<ir::StmtRef> statements) {
  int64_t most = 1;
  for (const ir::StmtRef &one : statements)
    most = std::max(most, branchesOf(*one));
  return most;
}

static int64_t branchesOf(const ir::Stmt &s) {
  if (selectsBranch(s))
    return limitedProduct(std::clamp<int64_t>(std::ssize(s.children), 1, TooManyBranches), branchesOfOne(s.children));
  if (s.kind == ir::Stmt::Kind::If)
    return limitedProduct(branchesOf(s.test()), branchesOfOne(ArrayRef(s.children).drop_front()));
  int64_t once = branchesOfAll(s.children);
  if (!s.isLoop() || once == 1)
    return once;
  if (!s.type.isFinite())
    return TooManyBranches;
  // The last position only ends the loop.
  int64_t all = 1;
  for (DynamicAPInt position(1); position < s.type.valueCount() && all < TooManyBranches; ++position)
    all = limitedProduct(all, once);
  return all;
}

std::optional<int64_t> branchesOfRound(const ir::Stmt &loop) {
  auto needsOwnWay = [](const ir::Stmt &s) {
    return s.meetsPartner() || s.asksFairness() || s.kind == ir::Stmt::Kind::Pick || s.kind == ir::Stmt::Kind::Reply;
  };
  int64_t branches = branchesOfAll(loop.children);
  return branches < TooManyBranches && !contains(loop, needsOwnWay) ? std::optional(branches) : std::nullopt;
}

LoopGrowth::LoopGrowth(const DynamicAPInt &capacity)
    : roundsLeft(static_cast<double>(static_cast<int64_t>(std::min(capacity, DynamicAPInt(INT32_MAX))))) {}

void LoopGrowth::addRound(size_t ways, unsigned statements) {
  double previous = factor;
  factor = static_cast<double>(ways) / static_cast<double>(std::max<size_t>(lastWays, 1));
  isEven = isEven && factor >= previous;
  lastWays = ways;
  lastStatements = statements;
  ++rounds;
  --roundsLeft;
}

double LoopGrowth::statementsToCome() const {
  // A counter that limits the decisions, as in `if (faults < 3)`, slows the growth only after some rounds.
  constexpr unsigned FewWays = 32, FewRounds = 3;
  if (lastWays <= FewWays || rounds <= FewRounds || roundsLeft <= 0)
    return 0;
  if (!isEven || factor <= 1)
    return lastStatements * roundsLeft;
  return lastStatements * factor * (std::pow(factor, roundsLeft) - 1) / (factor - 1);
}

} // namespace tenon
