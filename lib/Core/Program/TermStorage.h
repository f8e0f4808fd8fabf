//===- TermStorage.h - Hash-consing of terms ------------------------------===//

#ifndef TENON_LIB_CORE_PROGRAM_TERMSTORAGE_H
#define TENON_LIB_CORE_PROGRAM_TERMSTORAGE_H

#include "tenon/Core/Program/Term.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/Allocator.h"

#include <deque>
#include <forward_list>
#include <map>

namespace tenon::uniquing {

/// The fields that make two terms equal. They point into a TermNode of the context, or into the stack for a lookup.
struct TermKey {
  TermOp op;
  Sort sort;
  llvm::ArrayRef<Term> operands;
  VariableId variable;
  const Rational *constant;
  const IndexRange *range = nullptr;

  static TermKey of(Term term) {
    bool isConstant = term->op() == TermOp::Constant;
    return {term->op(),
            term->sort(),
            term->operands(),
            term->variable(),
            isConstant ? &term->constant() : nullptr,
            term->op() == TermOp::Index ? &term->range() : nullptr};
  }
};

/// A term in the hash table of its context. Storing the hash and the id here lets the table be searched, grown and
/// copied without touching the terms, which are scattered in memory.
struct TableEntry {
  Term term;
  uint32_t hash, id;
};

struct HashedTermKey {
  explicit HashedTermKey(const TermKey &given) : key(given) {
    // Use a simple multiplicative hash, because llvm::hash_combine would take a third of the time of lowering a
    // component.
    constexpr uint64_t GoldenRatio = 0x9E3779B97F4A7C15;
    uint64_t sum = 0;
    auto add = [&](uint64_t part) { sum = ((sum >> 32 ^ sum) + part) * GoldenRatio; };
    add(static_cast<uint64_t>(key.op) << 32 | key.variable);
    add(uint64_t(key.sort.width) << 32 | key.sort.length);
    for (Term operand : key.operands)
      add(operand->id());
    if (key.constant) {
      add(hashOf(key.constant->numerator));
      add(hashOf(key.constant->denominator));
    }
    hash = static_cast<uint32_t>(sum >> 32);
  }

  const TermKey &key;
  uint32_t hash;
};

struct TermKeyInfo {
  static TableEntry getEmptyKey() { return {llvm::DenseMapInfo<Term>::getEmptyKey(), 0, 0}; }
  static TableEntry getTombstoneKey() { return {llvm::DenseMapInfo<Term>::getTombstoneKey(), 0, 0}; }
  static unsigned getHashValue(const HashedTermKey &wanted) { return wanted.hash; }
  static unsigned getHashValue(const TableEntry &entry) { return entry.hash; }
  static bool isEqual(const HashedTermKey &wanted, const TableEntry &entry) {
    if (wanted.hash != entry.hash || isEqual(entry, getEmptyKey()) || isEqual(entry, getTombstoneKey()))
      return false;
    const TermKey &shape = wanted.key, other = TermKey::of(entry.term);
    return shape.op == other.op && shape.sort == other.sort && shape.operands == other.operands &&
           shape.variable == other.variable && (!shape.constant || *shape.constant == *other.constant) &&
           (!shape.range || *shape.range == *other.range);
  }
  static bool isEqual(const TableEntry &a, const TableEntry &b) { return a.term == b.term; }
};

} // namespace tenon::uniquing

namespace tenon {

/// A cache of the results of substituting values for indices.
using TermInstances = llvm::SmallDenseMap<Term, Term, 32>;

class TermContext::Storage {
public:
  Term unique(const uniquing::TermKey &shape);
  size_t size() const { return terms.size(); }
  void adopt(std::shared_ptr<const TermContext> from, size_t count);

  Term booleanConstants[2] = {}; ///< `false` and `true`, once they have been created.
  /// Caches instantiate() for renamings. The key is an index variable, and the variable that replaces it.
  std::map<std::pair<Term, Term>, TermInstances> renamingCache;

private:
  void summarize(TermNode &node);

  std::shared_ptr<const TermContext> adoptedFrom; ///< The TermContext that owns the terms added by adopt().
  llvm::BumpPtrAllocator allocator;
  std::deque<Rational> constants;
  std::forward_list<IndexRange> ranges;
  llvm::DenseSet<uniquing::TableEntry, uniquing::TermKeyInfo> terms;
};

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_TERMSTORAGE_H
