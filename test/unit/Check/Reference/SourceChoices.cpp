//===- SourceChoices.cpp - The random decisions for one model -------------===//

#include "SourceChoices.h"

namespace tenon::test::source {

/// Features that meet most others are frequent, and those that push others aside are rare.
static int chanceOf(Feature feature) {
  switch (feature) {
  case Feature::Functions:
  case Feature::Shared:
  case Feature::Errors:
  case Feature::Branches:
    return 60;
  case Feature::Arrays:
  case Feature::Atomic:
  case Feature::Loops:
  case Feature::Junctions:
  case Feature::Locals:
  case Feature::Shadowing:
  case Feature::Operations:
  case Feature::When:
  case Feature::Assume:
  case Feature::Idle:
  case Feature::Ints:
    return 45;
  case Feature::Reals:
  case Feature::Marks:
  case Feature::Library:
    return 8;
  case Feature::Bits:
  case Feature::Enumerations:
  case Feature::Records:
  case Feature::Unset:
  case Feature::Automata:
  case Feature::Processes:
  case Feature::Prefixes:
  case Feature::Renaming:
  case Feature::Locks:
    return 18;
  case Feature::Crashes:
    return 25;
  default:
    return 35;
  }
}

/// The translation treats each of these groups of features together. By chance alone, few models would have all of one.
static std::vector<std::vector<Feature>> themes() {
  using enum Feature;
  return {{Shared, Arrays, Atomic, Loops},
          {Shared, Functions, Locals, Shadowing},
          {Shared, Functions, Junctions, Assume},
          {Operations, Functions, Junctions, Quantifiers},
          {Locks, Functions, Loops, Jumps},
          {Idle, Select, Functions, Constants},
          {Shared, Atomic, When, Channels, Synchronization},
          {Shared, Atomic, Operations, Locks},
          {Protocols, Quantifiers, Arithmetic, Functions}};
}

Choices::Choices(uint64_t seed) : state(seed) {
  bool hasTheme = percent(30);
  for (size_t i = 0; i < stress.size(); ++i)
    if (percent(chanceOf(static_cast<Feature>(i)) / (hasTheme ? 2 : 1)))
      stress[i] = !hasTheme && percent(25) ? 3 : 1;
  for (Feature feature : hasTheme ? pick(themes()) : std::vector<Feature>())
    stress[static_cast<size_t>(feature)] = 3;
}

int Choices::below(int count) {
  uint64_t mixed = state += 0x9e3779b97f4a7c15;
  mixed = (mixed ^ (mixed >> 30)) * 0xbf58476d1ce4e5b9;
  mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111eb;
  return static_cast<int>((mixed ^ (mixed >> 31)) % static_cast<uint64_t>(count));
}

} // namespace tenon::test::source
