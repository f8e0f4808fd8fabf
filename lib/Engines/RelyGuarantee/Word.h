//===- Word.h - Symbolic integers as vectors of BDDs ----------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_WORD_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_WORD_H

#include "Bdd.h"

#include "llvm/ADT/DynamicAPInt.h"
#include "llvm/ADT/STLFunctionalExtras.h"

#include <map>

namespace tenon::rely {

/// An integer in two's complement, with a BDD for each bit. It grows as needed, so nothing wraps around. A Boolean is 0
/// or 1.
class Word {
public:
  Word() : bits(1) {}
  explicit Word(llvm::DynamicAPInt constant);
  explicit Word(int64_t constant) : Word(llvm::DynamicAPInt(constant)) {}
  /// Builds a word from its bits. The least significant bit comes first, and the last one is the sign.
  explicit Word(std::vector<Bdd> given);
  static Word fromBoolean(const Bdd &truth) { return Word(std::vector{truth, Bdd()}); }

  size_t width() const { return bits.size(); }
  Bdd operator[](size_t position) const { return bits[std::min(position, width() - 1)]; }
  Bdd isNegative() const { return bits.back(); }
  /// Returns the least value where `within` holds, which must not be false.
  llvm::DynamicAPInt minValue(Bdd within = Bdd::constant(true)) const;
  llvm::DynamicAPInt maxValue() const { return -(~*this).minValue() - 1; }

  Bdd equals(const Word &other) const;
  Bdd isLess(const Word &other) const;
  Bdd isWithin(const Word &low, const Word &high) const { return ~(isLess(low) | high.isLess(*this)); }

  /// Returns this word where the condition holds, and `otherwise` elsewhere.
  Word selectIf(const Bdd &condition, const Word &otherwise = {}) const;
  Word bitwise(const Word &other, llvm::function_ref<Bdd(const Bdd &, const Bdd &)> combine) const;
  /// Returns the number modulo 2 to the power of `count`.
  Word lowBits(size_t count) const;
  /// Returns the number times 2 to the power of `distance`, rounded down.
  Word shifted(int64_t distance) const;
  /// Returns the quotient and the remainder, as in C. Division by 0 gives 0 and the dividend.
  std::pair<Word, Word> dividedBy(const Word &divisor) const;

  Word operator~() const;
  Word operator-() const { return Word() - *this; }
  Word operator+(const Word &other) const { return plus(other, Bdd()); }
  Word operator-(const Word &other) const { return plus(~other, Bdd::constant(true)); }
  Word operator*(const Word &other) const;
  bool operator==(const Word &) const = default;

private:
  Word plus(const Word &other, Bdd carry) const;
  Word negatedIf(const Bdd &condition) const {
    return condition.isFalse() ? *this : (-*this).selectIf(condition, *this);
  }

  std::vector<Bdd> bits;
};

/// The symbolic value of a term. An array is sparse, so the unused slots of a list cost nothing.
struct SymbolicValue {
  Word defaultValue; ///< The value of a scalar, or of each element that is not listed.
  std::map<int64_t, Word> listedElements = {};

  const Word &operator[](int64_t position) const {
    auto found = listedElements.find(position);
    return found == listedElements.end() ? defaultValue : found->second;
  }
  const Word &front() const { return (*this)[0]; }
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_WORD_H
