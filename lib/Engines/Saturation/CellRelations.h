//===- CellRelations.h - Relations that are learned from commands ---------===//
//
// The moves of a value are computed when saturation first asks for them. The value is substituted into the terms of the
// commands, and the remainder, the *residue*, is the relation for the levels below. Equal residues are one relation, so
// a condition on all components, or the shift of a queue, costs in proportion to its cells. A table of whole short
// vectors, as in LTSmin (Kant et al., 2015), would grow with the product of their values.
//
// If a written value or an index depends on a lower level, it is guessed: there is a move for each value that this
// level has had so far, on the condition that the guess is right. Later values only add moves that older nodes cannot
// take, so cached results stay valid.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_CELLRELATIONS_H
#define TENON_LIB_ENGINES_SATURATION_CELLRELATIONS_H

#include "Relations.h"

#include "tenon/Core/CompiledSteps/Commands.h"

#include "llvm/Support/Allocator.h"

namespace tenon::diagram {

class CellRelations final : public RelationTable {
public:
  /// A cell with a wide range counts as unbounded if it takes more values than this, or needs more than 32 bits. The
  /// meter is then stopped with Limit::States.
  static constexpr size_t MaxWideValues = 1024;
  /// What remains of a command after the values of the upper levels are substituted. Never and Same are residues too.
  using Residue = uint32_t;

  /// The arguments must outlive this object, which sets `hasOverflowed` when it stops the meter.
  CellRelations(CommandSystem &system, llvm::ArrayRef<uint32_t> levelOf, bool &hasOverflowed, Meter &meter);

  /// Returns the residue of a whole command or, without `writes`, of its enabling condition only.
  Residue residueOf(const Command &command, bool writes);
  uint32_t topOfResidue(Residue residue) const { return residues[residue].top; }
  RelationId unite(std::vector<Residue> members);
  /// Returns the inverse relation, for the steps that start from values noted so far. No more values may be noted
  /// afterwards.
  RelationId inverseOf(RelationId forward);

  /// Returns the number of a value at a level. Values are numbered in order of discovery.
  uint32_t numberOf(uint32_t level, Term constant);
  Term constantAt(uint32_t level, uint32_t value) const { return levels[level].constants[value]; }
  void noteValue(uint32_t level, uint32_t value) override;

  size_t notedCount = 0; ///< The number of values that have occurred in nodes.

private:
  /// A term whose value must be known at a level, because it is written there, or indexes cells from there down.
  struct RequiredTerm {
    uint32_t level;
    bool isWrite;
    Term term;
    friend bool operator==(const RequiredTerm &, const RequiredTerm &) = default;
    friend llvm::hash_code hash_value(const RequiredTerm &need) { // NOLINT(*-identifier-naming)
      return llvm::hash_combine(need.level, need.isWrite, need.term);
    }
  };
  using RequiredTerms = llvm::SmallVector<RequiredTerm, 4>;
  struct Parts {
    Term guard = nullptr;
    llvm::ArrayRef<RequiredTerm> requiredTerms = {};
    uint32_t top = 0;
  };
  /// A union of residues with the same top level, and the relation of the lower ones.
  struct Union {
    llvm::ArrayRef<Residue> members = {};
    RelationId lower = Never;
    /// The members, indexed by the one value that they test first, such as a location. Members without such a test are
    /// under null.
    llvm::SmallDenseMap<Term, llvm::SmallVector<Residue, 2>, 2> byValue{};
    llvm::DenseMap<uint32_t, llvm::ArrayRef<Move>> moves{};
    RelationId inverse = Never; ///< The inverse relation, built on demand.
    RelationId forward = Never; ///< If set, the union has no members, and is the inverse of this relation.
  };
  struct Level {
    Term name = nullptr;
    bool isWide = false;
    std::vector<Term> constants, notedConstants;
    std::vector<bool> isNoted;
    llvm::DenseMap<Term, uint32_t> numbers;
    /// The (relation, source value) pairs whose moves guessed this level's value. A new value invalidates those moves.
    std::vector<std::pair<RelationId, uint32_t>> dependentMoves;
  };
  struct TermFacts {
    uint32_t top = UINT32_MAX;
    uint64_t epoch = 0; ///< The call of assume() in which the term simplified to `result`.
    Term result = nullptr;
  };
  /// The moves that are being computed for one value of a relation. The `next` of each move is a residue.
  struct PendingMoves {
    RelationId relation;
    uint32_t value;
    std::vector<Move> moves = {};
  };

  TermFacts &factsOf(Term term);
  uint32_t topOf(Term term);
  bool assume(Term part, Term constant, Term &guard, RequiredTerms &requiredTerms);
  Term pivotOf(Term term);
  Residue intern(Term guard, RequiredTerms requiredTerms);
  void expand(RelationId id, Rows &rows) override;
  void invert(RelationId forward, Rows &rows);
  llvm::ArrayRef<Move> movesOf(RelationId id, uint32_t value);
  void addMoves(Term guard, RequiredTerms requiredTerms, PendingMoves &lesson);

  TermContext &terms;
  Term truth, falsity;
  llvm::ArrayRef<uint32_t> levelOf;
  bool &hasOverflowed;
  Meter &meter;
  llvm::BumpPtrAllocator memory;
  std::vector<Level> levels;
  std::vector<TermFacts> facts; ///< Indexed by term ID.
  uint64_t epoch = 0;
  std::vector<Parts> residues;
  std::deque<Union> unions;
  llvm::DenseMap<std::pair<Term, llvm::ArrayRef<RequiredTerm>>, Residue> residueNumbers;
  llvm::DenseMap<std::pair<RelationId, llvm::ArrayRef<Residue>>, RelationId> unionNumbers;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_CELLRELATIONS_H
