//===- SourceChoices.h - The random decisions for one model ---------------===//

#ifndef TENON_TEST_UNIT_REFERENCE_SOURCECHOICES_H
#define TENON_TEST_UNIT_REFERENCE_SOURCECHOICES_H

#include "llvm/ADT/STLFunctionalExtras.h"

#include <array>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

namespace tenon::test::source {

/// The parts of the language that a model may use or do without.
enum class Feature {
  Bits,
  Enumerations,
  Records,
  Arrays,
  Ints,
  Reals,
  Unset,
  LateDeclarations,
  Locals,
  Shadowing,
  Arithmetic,
  Junctions,
  Conditionals,
  Quantifiers,
  Constants,
  Errors,
  Functions,
  Branches,
  Loops,
  Jumps,
  Atomic,
  When,
  Select,
  Idle,
  Assume,
  Shared,
  Locks,
  Operations,
  Library,
  Channels,
  Buffers,
  Synchronization,
  Indices,
  Crashes,
  Marks,
  Automata,
  Processes,
  Prefixes,
  Renaming,
  Protocols,
  Count
};

template <typename Result> struct Option {
  int weight;
  llvm::function_ref<Result()> make;
};

/// The numbers come from SplitMix64, because the distributions of the standard library differ between platforms.
class Choices {
public:
  explicit Choices(uint64_t seed);

  int below(int count);
  int between(int low, int high) { return low + below(high - low + 1); }
  bool percent(int chance) { return below(100) < chance; }
  template <typename T> T pick(const std::vector<T> &items) { return items[below(static_cast<int>(items.size()))]; }
  std::string word(std::initializer_list<const char *> words) { return pick<const char *>(words); }

  /// Runs one of the options, with a chance in proportion to its weight. Some weight must be positive.
  template <typename Result = std::string> Result oneOf(std::initializer_list<Option<Result>> options) {
    int total = 0;
    for (const Option<Result> &option : options)
      total += option.weight;
    const Option<Result> *chosen = options.begin();
    for (int rest = below(total); rest >= chosen->weight; ++chosen)
      rest -= chosen->weight;
    return chosen->make();
  }

  bool has(Feature feature) const { return weight(feature, 1) != 0; }
  /// It is 0 if the model lacks the feature, and more than usual if the model stresses it.
  int weight(Feature feature, int usual) const { return usual * stress[static_cast<size_t>(feature)]; }
  bool uses(Feature feature, int chance) { return percent(weight(feature, chance)); }

private:
  uint64_t state;
  std::array<int, static_cast<size_t>(Feature::Count)> stress{};
};

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_SOURCECHOICES_H
