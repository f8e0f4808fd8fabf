//===- CellRelations.h - Relations computed on demand from commands -------===//
//
// The transitions from one value of a diagram level are computed when saturation first asks for them. The value is substituted into the terms of the guarded commands, and what remains of them, a *residual command*, is the relation for the levels below. Equal residual commands are shared. So a condition on all components, or the shift of a queue, costs time in proportion to the variables that it involves. A table of whole short vectors, as in LTSmin (Kant et al., 2015), would grow with the product of their values.
//
// If an assigned value or an array index depends on a lower level, the value of that level is guessed: there is a transition for each value that the level has had so far, guarded by the condition that the guess is right. Values that appear later only add transitions that older nodes cannot take, so cached results stay valid.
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
  /// A state variable with a wide range counts as unbounded if it takes more values than this, or needs more than 32 bits. The meter is then stopped with Limit::States.
  static constexpr size_t MaxWideValues = 1024;
  /// The ID of what remains of a guarded command after the values of the upper levels are substituted. EmptyRelation and IdentityRelation are such IDs too.
  using Residue = uint32_t;

  /// The arguments must outlive this object, which sets `hasOverflowed` when it stops the meter.
  CellRelations(CommandSystem &system, llvm::ArrayRef<uint32_t> levelOf, bool &hasOverflowed, Meter &meter);

  /// Interns a guarded command, with nothing substituted yet. If `writes` is false, the assignments are left out, so that only the enabling condition remains.
  Residue residueOf(const Command &command, bool writes);
  uint32_t topOfResidue(Residue residue) const { return residues[residue].top; }
  RelationId unite(std::vector<Residue> members);
  /// Returns the inverse of a relation, restricted to the steps from values that registerValue() has seen so far. No further values may be registered afterwards.
  RelationId inverseOf(RelationId forward);

  /// Returns the number of a value at a level. Values are numbered in order of discovery.
  uint32_t numberOf(uint32_t level, Term constant);
  Term constantAt(uint32_t level, uint32_t value) const { return levels[level].constants[value]; }
  void noteValue(uint32_t level, uint32_t value) override;

  size_t notedCount = 0; ///< The number of (level, value) pairs that have occurred in diagram nodes.

private:
  /// A term whose value must be known on reaching `level`, because it is assigned to that level's variable, or is the index of an array whose elements lie at that level and below.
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
  /// A relation that is the union of `members`, which are partially evaluated commands with the same top level, and of the relation `lowerRelation`, which starts further down.
  struct Union {
    llvm::ArrayRef<Residue> members = {};
    RelationId lower = Never;
    /// The members, keyed by the constant that their guard requires of the top level's variable, such as a control location. Members without such a test have the key null.
    llvm::SmallDenseMap<Term, llvm::SmallVector<Residue, 2>, 2> byValue{};
    llvm::DenseMap<uint32_t, llvm::ArrayRef<Move>> moves{};
    RelationId inverse = Never; ///< The inverse relation, built on demand.
    RelationId forward = Never; ///< If set, this relation has no members of its own, and is the inverse of `invertedRelation`.
  };
  struct Level {
    Term name = nullptr;
    bool isWide = false;
    std::vector<Term> constants, notedConstants;
    std::vector<bool> isNoted;
    llvm::DenseMap<Term, uint32_t> numbers;
    /// The (relation, source value) pairs whose cached moves have guessed this level's value. These moves must be recomputed when the level gets a new value.
    std::vector<std::pair<RelationId, uint32_t>> dependentMoves;
  };
  struct TermFacts {
    uint32_t top = UINT32_MAX;
    uint64_t epoch = 0; ///< The number of the substitute() call in which the term simplified to `substituted`.
    Term result = nullptr;
  };
  /// The moves that are being computed for one source value of a relation. The `next` of each move is still a ResidualCommandId, and not a RelationId.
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
