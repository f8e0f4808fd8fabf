//===- tenon/Check/Runs/DeclaredVariables.h - Reassembling source variables -===//

#ifndef TENON_CHECK_RUNS_DECLAREDVARIABLES_H
#define TENON_CHECK_RUNS_DECLAREDVARIABLES_H

#include "tenon/Core/Program/DecisiveReads.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Program/ValueParts.h"

namespace tenon {

class Model;

/// A part of a variable that is neither an array nor a record, such as `table[2].epoch`. Reports show it as one value.
struct VariablePart {
  DataType type;
  uint64_t offset = 0; ///< The index of the part's first scalar among all scalars of the variable.
  std::string path;    ///< The access path from the variable, such as `[2].epoch`.

  llvm::ArrayRef<Rational> sliceOf(llvm::ArrayRef<Rational> whole) const {
    return whole.slice(offset, type.scalarCount());
  }
};

/// A variable as the source declares it. Lowering splits it into *columns*, such as one for each record member, and
/// each column is a program variable.
struct DeclaredVariable {
  std::string ownerPrefix, name; ///< The two halves of the name that reports show, such as `Client(1).` and `table`.
  DataType type;
  std::vector<VariableId> columns;
  /// For each of the lowered variables in `columns`, the positions of its scalars in the whole value. See
  /// scalarsByColumn().
  std::vector<std::vector<uint32_t>> scalarPositions = {};

  std::vector<Rational> valueIn(llvm::ArrayRef<DataValue> state) const;
  void store(llvm::ArrayRef<Rational> value, llvm::MutableArrayRef<DataValue> state) const;
  /// Returns the part of the variable, such as `[2].epoch`, that contains the scalar with this index.
  VariablePart partAt(uint64_t scalar) const;
  std::vector<VariablePart> parts() const;
};

/// The variables of a system that the source declares, excluding those of buffers.
class DeclaredVariables {
public:
  explicit DeclaredVariables(const ProgramSystem &system);

  llvm::ArrayRef<DeclaredVariable> all() const { return variables; }
  /// Returns the source variable that the lowered variable `column` is a part of, or null.
  const DeclaredVariable *find(VariableId column) const;
  /// Returns the part of a source variable that contains this element of a lowered variable. find() must succeed for
  /// that lowered variable.
  VariablePart partOf(VariableElement element) const;
  /// Returns the texts of those members of a set that were read. A set is stored as one flag per possible member:
  /// `element` is any flag of the set, and `read` lists the flags that were read. The result is empty if the set is
  /// small, or if all its members were read.
  std::vector<std::string> textsOfReadMembers(VariableElement element, llvm::ArrayRef<VariableElement> read,
                                              llvm::ArrayRef<DataValue> state) const;

private:
  std::vector<DeclaredVariable> variables;
  /// For each lowered variable (a column), the index of its source variable in `variables`, and its index among that
  /// variable's columns.
  llvm::DenseMap<VariableId, std::pair<size_t, size_t>> indicesOfColumn;
};

/// The difference between two versions of a container: the positions of the removed and of the added members. Among
/// equal members, the first ones count as removed and the last ones as added.
struct MemberChanges {
  MemberChanges(const ContainerMembers &before, const ContainerMembers &after);
  std::vector<size_t> removedAt, addedAt;
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_DECLAREDVARIABLES_H
