//===- CellRelations.h - Relations that are learned from commands ---------===//
//
// The moves of a value are found when saturation first asks for them. The value is put into the terms of the commands,
// and what is left of those is the relation for the levels below. Equal residues are one relation, so a condition on
// all components, or the shift of a queue, costs in proportion to its cells. A table of whole short vectors, as in
// LTSmin (Kant et al., 2015), would grow with the product of their values.
//
// Where a written value or an index depends on a lower level, there is a move for each value that this level has had so
// far, with the condition that the guess is right. Later values only add moves that older nodes cannot take, so the
// results in the caches stay true.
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
  /// A wide cell with more values is taken to be unbounded, and so is one that needs more than 32 bits. The meter is
  /// then stopped with Limit::States.
  static constexpr size_t MostWideValues = 1024;
  /// What is left to do of a command. Never and Same are two of them.
  using Residue = uint32_t;

  /// The arguments must outlive it. It sets `hasOverflowed` when it stops the meter.
  CellRelations(CommandSystem &system, llvm::ArrayRef<uint32_t> levelOf, bool &hasOverflowed, Meter &meter);

  /// Without `writes`, it is only the condition that the command is enabled.
  Residue residueOf(const Command &command, bool writes);
  uint32_t topOfResidue(Residue residue) const { return residues[residue].top; }
  RelationId unite(std::vector<Residue> members);
  /// The same steps backwards, as far as they begin with values that have been noted. No more may be noted afterwards.
  RelationId inverseOf(RelationId forward);

  /// The values of a level are numbered in the order in which they turn up.
  uint32_t numberOf(uint32_t level, Term constant);
  Term constantAt(uint32_t level, uint32_t value) const { return levels[level].constants[value]; }
  void noteValue(uint32_t level, uint32_t value) override;

  size_t notedCount = 0; ///< So many values have been in nodes.

private:
  /// A term whose value must be known at a level. It is written there, or else it is an index of cells from there down.
  struct Need {
    uint32_t level;
    bool isWrite;
    Term term;
    friend bool operator==(const Need &, const Need &) = default;
    friend llvm::hash_code hash_value(const Need &need) { // NOLINT(*-identifier-naming)
      return llvm::hash_combine(need.level, need.isWrite, need.term);
    }
  };
  using Needs = llvm::SmallVector<Need, 4>;
  struct Parts {
    Term guard = nullptr;
    llvm::ArrayRef<Need> needs = {};
    uint32_t top = 0;
  };
  /// Residues with the same top level, and the relation of those that lie lower.
  struct Union {
    llvm::ArrayRef<Residue> members = {};
    RelationId lower = Never;
    /// Most members begin with a test for one value, such as a location. They are filed under it, and the others under
    /// null.
    llvm::SmallDenseMap<Term, llvm::SmallVector<Residue, 2>, 2> byValue{};
    llvm::DenseMap<uint32_t, llvm::ArrayRef<Move>> moves{};
    RelationId inverse = Never; ///< It is made on demand.
    RelationId forward = Never; ///< If this is set, it has no members, and is the inverse of that relation.
  };
  struct Level {
    Term name = nullptr;
    bool isWide = false;
    std::vector<Term> constants, noted;
    std::vector<bool> isNoted;
    llvm::DenseMap<Term, uint32_t> numbers;
    /// These relations have guessed its value for their moves from these values. A new value outdates those moves.
    std::vector<std::pair<RelationId, uint32_t>> guessers;
  };
  struct TermFacts {
    uint32_t top = UINT32_MAX;
    uint64_t epoch = 0; ///< In this call of assume(), the term became `result`.
    Term result = nullptr;
  };
  /// A value of a relation whose moves are being found. The `next` of each is a residue.
  struct Lesson {
    RelationId relation;
    uint32_t value;
    std::vector<Move> moves = {};
  };

  TermFacts &factsOf(Term term);
  uint32_t topOf(Term term);
  bool assume(Term part, Term constant, Term &guard, Needs &needs);
  Term pivotOf(Term term);
  Residue intern(Term guard, Needs needs);
  void expand(RelationId id, Rows &rows) override;
  void invert(RelationId forward, Rows &rows);
  llvm::ArrayRef<Move> movesOf(RelationId id, uint32_t value);
  void addMoves(Term guard, Needs needs, Lesson &lesson);

  TermContext &terms;
  Term truth, falsity;
  llvm::ArrayRef<uint32_t> levelOf;
  bool &hasOverflowed;
  Meter &meter;
  llvm::BumpPtrAllocator memory;
  std::vector<Level> levels;
  std::vector<TermFacts> facts; ///< By the ids of the terms.
  uint64_t epoch = 0;
  std::vector<Parts> residues;
  std::deque<Union> unions;
  llvm::DenseMap<std::pair<Term, llvm::ArrayRef<Need>>, Residue> residueNumbers;
  llvm::DenseMap<std::pair<RelationId, llvm::ArrayRef<Residue>>, RelationId> unionNumbers;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_CELLRELATIONS_H
