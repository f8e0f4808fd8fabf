//===- tenon/Core/Program/Features.h - What an engine must support --------===//
//
// An algorithm that ignores a language feature, such as `bound`, still gives an answer, which may be wrong. So each
// engine, proof rule, reduction and export lists the features that it handles, and declines a system that uses any
// other. A new feature is then declined everywhere, until somebody adds it to a list.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_FEATURES_H
#define TENON_CORE_PROGRAM_FEATURES_H

#include <cstdint>
#include <initializer_list>
#include <string>

namespace tenon {

struct ProgramSystem;

enum class Feature : uint8_t {
  Bound,
  Initially,
  Invariant,
  Old,           ///< An invariant uses `old` to compare the states before and after a step.
  Acceptance,    ///< A component has a non-accepting location.
  Fairness,      ///< A step is `weak`, `strong` or `unfair`.
  StepArguments, ///< A named step has arguments that are not part of its label.
  StepValues,    ///< A named step has arguments whose values are part of its label.
};

class FeatureSet {
public:
  constexpr FeatureSet() = default;
  constexpr FeatureSet(std::initializer_list<Feature> features) {
    for (Feature feature : features)
      insert(feature);
  }

  constexpr void insert(Feature feature) { bits |= bitOf(feature); }
  constexpr bool empty() const { return bits == 0; }
  constexpr bool contains(Feature feature) const { return (bits & bitOf(feature)) != 0; }
  constexpr bool isSubsetOf(FeatureSet other) const { return without(other).empty(); }
  constexpr FeatureSet without(FeatureSet other) const { return ofBits(bits & ~other.bits); }
  constexpr FeatureSet operator|(FeatureSet other) const { return ofBits(bits | other.bits); }

  /// Names the features in the words of the language, as in "`bound` and `old`".
  std::string describe() const;

private:
  static constexpr uint32_t bitOf(Feature feature) { return uint32_t(1) << static_cast<unsigned>(feature); }
  static constexpr FeatureSet ofBits(uint32_t bits) {
    FeatureSet set;
    set.bits = bits;
    return set;
  }

  uint32_t bits = 0;
};

/// The features that are already encoded in the steps that stepsFrom() returns. So any algorithm that decides safety or
/// deadlock from those steps supports them.
constexpr FeatureSet FeaturesOfSteps{Feature::Bound,    Feature::Invariant,     Feature::Old,
                                     Feature::Fairness, Feature::StepArguments, Feature::StepValues};

/// Returns the features of a system and its monitor, in time linear in the transitions. Acceptance counts only with a
/// monitor, since nothing else looks at it.
FeatureSet featuresOf(const ProgramSystem &system);

/// Returns a clause that names the `used` features that are not `handled`, such as "the model uses `bound`", or an
/// empty string if there are none.
std::string whyDeclined(FeatureSet used, FeatureSet handled);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_FEATURES_H
