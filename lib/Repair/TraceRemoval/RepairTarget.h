//===- RepairTarget.h - What a repair is about ------------------*- C++ -*-===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTARGET_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTARGET_H

#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Repair/TraceRemoval/TraceRemoval.h"

namespace tenon {

/// What the paper's loop works on: a system, its property, and a component, of which it may have several copies.
struct RepairTarget {
  const Model *model = nullptr;
  ProgramSystem system;
  std::string definition;       ///< Of the component.
  std::vector<uint32_t> copies; ///< Their positions in the system.
  /// For each copy: null where it is a process of FSP.
  std::vector<const ComponentModel *> models;
  /// For each copy: as its definition has it, with its own labels and variables' own names.
  std::vector<Program> own;
  std::vector<std::string> editable; ///< All definitions of components that this text may change.
  bool isExtended = false;           ///< The system has constructs that the paper's programs do not have.
  bool hasPriority = false;          ///< `system` ignores it, and so has more traces.
  bool needsSolver = false; ///< Its inputs cannot be listed, but its components meet only as those of the paper do.

  bool needsGuards() const { return isExtended && !needsSolver && !models.empty() && models.front(); }
};

/// Lowers the system and finds the component, which may be named by its definition or by its place in the system.
/// Without a name it is the first editable one. Systems without data become programs without variables.
/// Choices are written out, except with `mayKeepChoices` for a target that needsGuards().
llvm::Expected<RepairTarget> targetOf(LoadedModel &loaded, const RemovalQuestion &question,
                                      bool mayKeepChoices = false);

/// The program with the labels of `own`, whose locations and transitions are those of `lowered`, the component as the
/// system has it. Nullopt if a label of the program has none.
std::optional<Program> withOwnLabels(const Program &program, const Program &lowered, const Program &own,
                                     const LabelTable &labels);

/// The system's variables with the names that the component itself uses.
std::vector<ProgramVariable> withOwnNames(const ProgramSystem &system, uint32_t component);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_REPAIRTARGET_H
