//===- StateCells.h - The parts of a state that one access is about -------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_STATECELLS_H
#define TENON_LIB_ENGINES_INTERFACE_STATECELLS_H

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Core/Program/FiniteValues.h"

#include <map>

namespace tenon {

using CellValue = std::vector<int64_t>;

/// What one step reads from a cell, and what it leaves there.
struct CellAccess {
  std::optional<CellValue> read, written;
  friend auto operator<=>(const CellAccess &, const CellAccess &) = default;
};

/// A variable, an element, a member of a record, or the flag of a set for one possible member.
struct StateCell {
  enum class Kind { Value, Flag, Mutex, Link };
  Kind kind = Kind::Value;
  std::string name; ///< It has dots between its parts. That of a link is not for people.
  DataType type;
  std::vector<VariableElement> scalars;
  std::string member = {}; ///< A flag is about this member, as in `.3`.

  /// The end of a label, as in `.3.ack`. A list has its length and its members.
  std::string suffixOf(const CellValue &value) const;
  /// What follows the name in the label of an access, as in `.read.0.write.1`.
  std::string suffixOf(const CellAccess &access) const;
};

/// The variables that the monitor, the bound or `initially` of a system reads.
llvm::BitVector watchedVariablesOf(const ProgramSystem &system);

/// The cells through which the threads of a system affect each other or its monitor. Condition variables have none: a
/// wait may end without a signal, so a signal allows nothing new.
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
  std::map<VariableElement, uint32_t> numbers;
};

/// `Worker[1].x` as the label `Worker.1.x`.
std::string withDots(std::string name);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_STATECELLS_H
