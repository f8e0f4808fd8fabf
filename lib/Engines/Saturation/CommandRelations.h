//===- CommandRelations.h - Relations computed on demand from commands ----===//
//
// The transitions from one value of a diagram level are computed when saturation first asks for them. The value is
// substituted into the terms of the guarded commands, and what remains of them, a *residual command*, is the relation
// for the levels below. Equal residual commands are shared. So a condition on all components, or the shift of a queue,
// costs time in proportion to the variables that it involves. A table of whole short vectors, as in LTSmin (Kant et
// al., 2015), would grow with the product of their values.
//
// If an assigned value or an array index depends on a lower level, the value of that level is guessed: there is a
// transition for each value that the level has had so far, guarded by the condition that the guess is right. Values
// that appear later only add transitions that older nodes cannot take, so cached results stay valid.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_COMMANDRELATIONS_H
#define TENON_LIB_ENGINES_SATURATION_COMMANDRELATIONS_H

#include "Relations.h"

#include "tenon/Core/CompiledSteps/Commands.h"

#include "llvm/Support/Allocator.h"

namespace tenon::diagram {

class CommandRelations final : public RelationTable {
public:
  /// A state variable with a wide range counts as unbounded if it takes more values than this, or needs more than 32
  /// bits. The meter is then stopped with Limit::States.
  static constexpr size_t MaxValuesOfWideVariable = 1024;
  /// The ID of what remains of a guarded command after the values of the upper levels are substituted. EmptyRelation
  /// and IdentityRelation are such IDs too.
  using ResidualCommandId = uint32_t;

  /// The arguments must outlive this object, which sets `hasOverflowed` when it stops the meter.
  CommandRelations(CommandSystem &system, llvm::ArrayRef<uint32_t> levelOf, bool &hasOverflowed, Meter &meter);

  /// Interns a guarded command, with nothing substituted yet. If `writes` is false, the assignments are left out, so
  /// that only the enabling condition remains.
  ResidualCommandId residualCommandOf(const Command &command, bool writes);
  uint32_t topLevelOfCommand(ResidualCommandId residue) const { return residualCommands[residue].topLevel; }
  RelationId unite(std::vector<ResidualCommandId> members);
  /// Returns the inverse of a relation, restricted to the steps from values that registerValue() has seen so far. No
  /// further values may be registered afterwards.
  RelationId inverseOf(RelationId forward);

  /// Returns the number of a value at a level. Values are numbered in order of discovery.
  uint32_t internValue(uint32_t level, Term constant);
  Term constantAt(uint32_t level, uint32_t value) const { return levels[level].constants[value]; }
  void registerValue(uint32_t level, uint32_t value) override;

  size_t registeredValueCount = 0; ///< The number of (level, value) pairs that have occurred in diagram nodes.

private:
  /// A term whose value must be known on reaching `level`, because it is assigned to that level's variable, or is the
  /// index of an array whose elements lie at that level and below.
  struct RequiredTerm {
    uint32_t level;
    bool isAssignedValue;
    Term term;
    friend bool operator==(const RequiredTerm &, const RequiredTerm &) = default;
    friend llvm::hash_code hash_value(const RequiredTerm &need) { // NOLINT(*-identifier-naming)
      return llvm::hash_combine(need.level, need.isAssignedValue, need.term);
    }
  };
  using RequiredTerms = llvm::SmallVector<RequiredTerm, 4>;
  struct ResidualCommand {
    Term guard = nullptr;
    llvm::ArrayRef<RequiredTerm> requiredTerms = {};
    uint32_t topLevel = 0;
  };
  /// A relation that is the union of `members`, which are partially evaluated commands with the same top level, and of
  /// the relation `lowerRelation`, which starts further down.
  struct CommandUnion {
    llvm::ArrayRef<ResidualCommandId> members = {};
    RelationId lowerRelation = EmptyRelation;
    /// The members, keyed by the constant that their guard requires of the top level's variable, such as a control
    /// location. Members without such a test have the key null.
    llvm::SmallDenseMap<Term, llvm::SmallVector<ResidualCommandId, 2>, 2> membersByTestedValue{};
    llvm::DenseMap<uint32_t, llvm::ArrayRef<Move>> moveCache{};
    RelationId inverse = EmptyRelation; ///< The inverse relation, built on demand.
    RelationId invertedRelation =
        EmptyRelation; ///< If set, this relation has no members of its own, and is the inverse of `invertedRelation`.
  };
  struct Level {
    Term variableTerm = nullptr;
    bool hasWideRange = false;
    std::vector<Term> constants, registeredConstants;
    std::vector<bool> isValueRegistered;
    llvm::DenseMap<Term, uint32_t> valueOfConstant;
    /// The (relation, source value) pairs whose cached moves have guessed this level's value. These moves must be
    /// recomputed when the level gets a new value.
    std::vector<std::pair<RelationId, uint32_t>> dependentMoves;
  };
  struct TermCacheEntry {
    uint32_t topLevel = UINT32_MAX;
    uint64_t epoch = 0; ///< The number of the substitute() call in which the term simplified to `substituted`.
    Term substituted = nullptr;
  };
  /// The moves that are being computed for one source value of a relation. The `next` of each move is still a
  /// ResidualCommandId, and not a RelationId.
  struct PendingMoves {
    RelationId relation;
    uint32_t value;
    std::vector<Move> moves = {};
  };

  TermCacheEntry &cacheEntryOf(Term term);
  uint32_t topLevelOfTerm(Term term);
  bool substitute(Term part, Term constant, Term &guard, RequiredTerms &requiredTerms);
  Term subtermToGuess(Term term);
  ResidualCommandId intern(Term guard, RequiredTerms requiredTerms);
  void computeTopLevelMoves(RelationId id, LevelMoves &rows) override;
  void invert(RelationId forward, LevelMoves &rows);
  llvm::ArrayRef<Move> movesOf(RelationId id, uint32_t value);
  void addMoves(Term guard, RequiredTerms requiredTerms, PendingMoves &pending);

  TermContext &terms;
  Term trueTerm, falseTerm;
  llvm::ArrayRef<uint32_t> levelOf;
  bool &hasOverflowed;
  Meter &meter;
  llvm::BumpPtrAllocator memory;
  std::vector<Level> levels;
  std::vector<TermCacheEntry> termCache; ///< Indexed by term ID.
  uint64_t substitutionEpoch = 0;
  std::vector<ResidualCommand> residualCommands;
  std::deque<CommandUnion> unions;
  llvm::DenseMap<std::pair<Term, llvm::ArrayRef<RequiredTerm>>, ResidualCommandId> residualCommandIds;
  llvm::DenseMap<std::pair<RelationId, llvm::ArrayRef<ResidualCommandId>>, RelationId> unionIds;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_COMMANDRELATIONS_H
