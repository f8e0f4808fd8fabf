//===- tenon/Repair/TraceRemoval/SourceRepair.h - Repairs as edits of the source -===//
//
// A constraint is a step of its own: `assume(c);` among statements, or `[c] ->` in a component written as an automaton.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_TRACEREMOVAL_SOURCEREPAIR_H
#define TENON_REPAIR_TRACEREMOVAL_SOURCEREPAIR_H

#include "tenon/Front/Sema/ComponentModel.h"
#include "tenon/Repair/TraceRemoval/ComponentRepair.h"

#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon {

/// Inserts constraints into the source text of one lowered component.
class ComponentText {
public:
  /// `program` is the component as it was lowered into a system; its positions must be in `buffer`.
  ComponentText(const Program &program, const ComponentModel &component, llvm::StringRef buffer);

  /// Returns true if a constraint can be inserted at this control location: before a statement that is not a loop or,
  /// in the automaton form, after each action that leads there.
  bool canInsertAt(Location location) const;
  /// Returns true if a constraint can be inserted that guards only these actions, which start at one location. It can
  /// precede a statement, including the first one of a `select` branch, or the action in the automaton form.
  bool canInsertBefore(llvm::ArrayRef<ProgramTransition> actions) const;

  /// Return the edits that insert the constraint `condition`, at a place that the functions above allow.
  std::vector<SourceEdit> insertAssumeAt(Location location, llvm::StringRef condition) const;
  std::vector<SourceEdit> insertAssumeBefore(llvm::ArrayRef<ProgramTransition> actions,
                                             llvm::StringRef condition) const;

private:
  size_t offsetOf(llvm::SMLoc place) const { return static_cast<size_t>(place.getPointer() - buffer.data()); }
  bool contains(llvm::SMRange range) const;
  llvm::StringRef codeBefore(size_t offset) const;
  std::vector<SourceEdit> insertAssumeBefore(llvm::SMRange range, llvm::StringRef condition) const;
  size_t endOf(const ir::Stmt &statement) const;

  const Program &program;
  const ComponentModel &component;
  llvm::StringRef buffer;
};

} // namespace tenon

#endif // TENON_REPAIR_TRACEREMOVAL_SOURCEREPAIR_H
