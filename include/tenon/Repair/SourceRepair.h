//===- tenon/Repair/SourceRepair.h - Repairs as edits of the source -------===//
//
// What a repair changes in the user's own text: a constraint goes where it belongs and nothing else is touched; where
// the text has no place for a change, the component is printed anew as an automaton.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SOURCEREPAIR_H
#define TENON_REPAIR_SOURCEREPAIR_H

#include "tenon/Repair/ComponentRepair.h"
#include "tenon/Sema/ComponentModel.h"

#include "tenon/Edit/SourceEdit.h"

namespace tenon {

/// The text of one component.
class ComponentText {
public:
  /// `program` is what has become of the component in a system; its positions must be in `buffer`.
  ComponentText(const Program &program, const ComponentModel &component, llvm::StringRef buffer);

  /// Whether a constraint can be written where control is at this location: before a statement that is no loop; behind
  /// each action that leads there, in the automaton form.
  bool hasPlaceFor(Location location) const;
  /// Whether one can be written in front of these actions, which begin at one location, so that it is about no other:
  /// before a statement, also the first one of a branch of `select`; before the action, in the automaton form.
  bool hasPlaceBefore(llvm::ArrayRef<ProgramTransition> actions) const;

  /// The edits that make the repair; nullopt if it needs more than constraints at such places.
  std::optional<std::vector<SourceEdit>> edits(const ComponentRepair &repair,
                                               llvm::ArrayRef<ProgramVariable> variables) const;

private:
  size_t offsetOf(llvm::SMLoc place) const { return static_cast<size_t>(place.getPointer() - buffer.data()); }
  bool contains(llvm::SMRange range) const;
  std::vector<SourceEdit> assumeAt(Location location, llvm::StringRef condition) const;
  std::vector<SourceEdit> assumeBefore(llvm::ArrayRef<ProgramTransition> actions, llvm::StringRef condition) const;
  llvm::StringRef codeBefore(size_t offset) const;
  std::vector<SourceEdit> assumeBefore(llvm::SMRange range, llvm::StringRef condition) const;
  size_t endOf(const Statement &statement) const;

  const Program &program;
  const ComponentModel &component;
  llvm::StringRef buffer;
};

} // namespace tenon

#endif // TENON_REPAIR_SOURCEREPAIR_H
