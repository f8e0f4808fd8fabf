//===- tenon/Check/Runs/DeclaredVariables.h - Columns put together again --===//

#ifndef TENON_CHECK_RUNS_DECLAREDVARIABLES_H
#define TENON_CHECK_RUNS_DECLAREDVARIABLES_H

#include "tenon/Core/Program/DecisiveReads.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Program/ValueParts.h"

namespace tenon {

class Model;

/// A part of a variable that is neither an array nor a record. People see it as one value.
struct VariableCell {
  DataType type;
  uint64_t offset = 0; ///< Of its first scalar in the variable.
  std::string path;    ///< It leads there from the variable: `[2].epoch`.

  llvm::ArrayRef<Rational> in(llvm::ArrayRef<Rational> whole) const { return whole.slice(offset, type.scalarCount()); }
};

/// A variable as the source declares it. Programs have one of their variables for each of its columns.
struct DeclaredVariable {
  std::string owner, root; ///< People see both in a row: `Client(1).` and `table`.
  DataType type;
  std::vector<VariableId> columns;
  std::vector<std::vector<uint32_t>> positions = {}; ///< As by scalarsByColumn().

  std::vector<Rational> valueIn(llvm::ArrayRef<DataValue> state) const;
  void store(llvm::ArrayRef<Rational> value, llvm::MutableArrayRef<DataValue> state) const;
  /// The cell that has this scalar.
  VariableCell cellAt(uint64_t scalar) const;
  std::vector<VariableCell> cells() const;
};

/// The variables of a system that the source declares. Those of buffers are not among them.
class DeclaredVariables {
public:
  explicit DeclaredVariables(const ProgramSystem &system);

  llvm::ArrayRef<DeclaredVariable> all() const { return variables; }
  /// The variable that has this column, or null.
  const DeclaredVariable *find(VariableId column) const;
  /// The cell that has an element of a column that find() knows.
  VariableCell cellOf(VariableElement element) const;
  /// The texts of the members whose flags are among `read`, in the set that has the flag `element`. There are none if
  /// the set is short, or if that leaves no member out.
  std::vector<std::string> membersRead(VariableElement element, llvm::ArrayRef<VariableElement> read,
                                       llvm::ArrayRef<DataValue> state) const;

private:
  std::vector<DeclaredVariable> variables;
  llvm::DenseMap<VariableId, std::pair<size_t, size_t>> places; ///< For each column, its variable and position in that.
};

/// The positions of the old members that have left a container, and of the new ones that have come. Of equal members,
/// the first ones leave and the last ones come.
struct MemberChanges {
  MemberChanges(const ContainerMembers &before, const ContainerMembers &after);
  std::vector<size_t> gone, come;
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_DECLAREDVARIABLES_H
