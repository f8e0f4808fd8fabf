//===- StateCells.h - The memory locations that threads access ------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_STATECELLS_H
#define TENON_LIB_ENGINES_INTERFACE_STATECELLS_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Core/Program/FiniteValues.h"

#include <map>

namespace tenon {

using CellValue = std::vector<int64_t>;

/// The value that one step reads from a memory location (StateCell), and the value that it writes there.
struct CellAccess {
  std::optional<CellValue> read, written;
  friend auto operator<=>(const CellAccess &, const CellAccess &) = default;
};

/// A memory location as the interface of a thread sees it: a variable, an array element, a record member, or the flag
/// that says whether a set contains one value.
struct StateCell {
  enum class Kind { Value, SetMembership, Mutex, ThreadLink };
  Kind kind = Kind::Value;
  /// The location's name, such as `Worker.1.x`. The name of a ThreadLink, which starts or joins threads, is never
  /// shown.
  std::string name;
  DataType type;
  std::vector<VariableElement> scalars;
  std::string setMemberSuffix = {}; ///< For a SetMembership flag, the value whose membership it records, as in `.3`.

  /// Returns a value as the end of a label, as in `.3.ack`. A list gives its length and its elements.
  std::string labelSuffixOf(const CellValue &value) const;
  /// Returns what follows the cell's name in the label of an access, as in `.read.0.write.1`.
  std::string labelSuffixOf(const CellAccess &access) const;
};

/// Returns the variables that a system's monitor, `bound` or `initially` reads.
llvm::BitVector variablesReadByConstraints(const ProgramSystem &system);

/// The memory locations through which the threads of a system affect each other or its monitor. Condition variables are
/// left out: a wait may wake spuriously, so a signal allows nothing new.
class StateCells {
public:
  explicit StateCells(const ProgramSystem &system);

  llvm::ArrayRef<StateCell> all() const { return cells; }
  std::optional<uint32_t> find(VariableElement element) const;
  CellValue valueOf(uint32_t cell, ValueRow row) const;

  const RowLayout layout;

private:
  void addCells(const DeclaredVariable &variable, const ProgramSystem &system);
  void add(StateCell cell);

  std::vector<StateCell> cells;
  std::map<VariableElement, uint32_t> cellIndexOfScalar;
};

/// Converts a name like `Worker[1].x` to the label `Worker.1.x`.
std::string nameToLabelText(std::string name);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_STATECELLS_H
