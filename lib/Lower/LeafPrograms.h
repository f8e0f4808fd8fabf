//===- LeafPrograms.h - Translating each part of a system only once -------===//
//
// Equal leaves, the goals about one system, and the versions of a model in a repair all share their programs.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_LEAFPROGRAMS_H
#define TENON_LIB_LOWER_LEAFPROGRAMS_H

#include "AtomicSteps.h"
#include "ComponentLabels.h"

#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// All that the program of a component depends on, beside the options and the channels of its model.
struct PartSource {
  const void *code = nullptr; ///< It identifies the code, or else the component. It is null for a process.
  llvm::BitVector elastic = {}, ignoredByBound = {};

  bool operator==(const PartSource &) const = default;
};

/// The parts of a system with what they were made of, so that equal ones need not be translated again.
struct TracedParts {
  /// Appends a copy of a part of `known` that has an equal source, if there is one. Its terms must be among the own.
  bool takeFrom(const TracedParts &known, const PartSource &source);
  void add(PartSource source, Program program, ComponentLabels ownLabels);

  SystemParts parts;
  std::vector<PartSource> sources = {};
  std::vector<ComponentLabels> labels = {};
  llvm::DenseMap<const void *, std::vector<size_t>> positions{}; ///< By PartSource::code.
};

/// The goals about a system and their review all begin with the same parts.
struct LatestParts : TracedParts {
  const SystemModel *system = nullptr;
  std::optional<ProgramSystem> connected = {};
};

LatestParts &latestPartsOf(Lowering &lowering, bool inColumns);
/// Whether the parts of a system go there. The program of a process can be too large to keep twice.
bool areKept(const SystemModel &system, const Lowering &lowering, const ProgramOptions &options);

/// lowerParts(), with long messages in columns or without.
Lowered<SystemParts> partsInForm(const SystemModel &system, Lowering &lowering, const ProgramOptions &options,
                                 bool inColumns);
/// Whether columns may fit. Only the rules of the connected parts tell for sure who sends a list.
bool triesColumns(const SystemModel &system, Lowering &lowering);

/// Translates a component, and reports its errors. The options complete the rules.
Lowered<Program> programWithinBudget(const ComponentModel &component, Lowering &lowering, TermContext &terms,
                                     const ProgramOptions &options, StepRules rules = {},
                                     ComponentLabels *labels = nullptr);

} // namespace tenon

#endif // TENON_LIB_LOWER_LEAFPROGRAMS_H
