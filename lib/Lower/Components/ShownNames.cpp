//===- ShownNames.cpp - User-visible names of variables and locations -----===//

#include "tenon/Lower/Components/ShownNames.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/SourceText.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Variables
//===----------------------------------------------------------------------===//

bool isAuxiliary(const ProgramVariable &variable, const ProgramSystem &system) {
  return variable.isScratch || variable.linksThreads || programAt(system, variable.component).isBuffer ||
         (variable.sourcePath && isHiddenMember(*variable.sourcePath));
}

std::string declaredName(const ProgramVariable &column) {
  if (column.isScratch && column.range.isValid())
    return sourceText(column.range);
  return column.sourcePath ? column.sourcePath->variableName : column.name;
}

/// Returns the source expression for the selector field of an option, a union or a list, such as `#jobs` for a length.
static std::string selectorFieldExpression(DataType type, const std::string &whole) {
  if (type.isOption())
    return "(" + whole + " != none)";
  return type.isUnion() ? "(tag of " + whole + ")" : "#" + whole;
}

/// Returns a lowered variable as a source expression, prefixed by `owner`. Omits trailing array indices, which the
/// caller adds per element.
static std::string columnExpressionWithPrefix(StringRef owner, const ProgramVariable &column) {
  if (!column.sourcePath)
    return column.name;
  std::string path = owner.str() + declaredName(column), indices;
  if (column.isScratch)
    return path;
  DataType type = column.sourcePath->variableType;
  for (const PartStep &step : column.sourcePath->steps) {
    if (type.isArray()) {
      indices += "[..]";
      type = type.element();
      continue;
    }
    std::optional<uint32_t> field = type.hasFields() ? type.findMember(step.member) : std::nullopt;
    if (!field || isLibraryPrimitive(type))
      break;
    bool isRecord = type.is(DataType::Kind::Record);
    if (!isRecord && *field == 0)
      return selectorFieldExpression(type, path);
    if (isRecord || type.isUnion())
      path += std::exchange(indices, {}) + "." + step.member;
    else if (*field > 1)
      return "(doubled in " + path + ")";
    type = type.part(*field);
  }
  return path;
}

std::string displayNameOfColumn(const ProgramVariable &column) {
  return columnExpressionWithPrefix("", column);
}

static const std::string &displayNameOfProgram(const Program &program) {
  return program.shownName.empty() ? program.name : program.shownName;
}

std::string displayNameOfColumn(const ProgramSystem &system, VariableId id) {
  const ProgramVariable &column = system.variables[id];
  const Program &owner = programAt(system, column.component);
  return columnExpressionWithPrefix(owner.isShared || column.isScratch ? "" : displayNameOfProgram(owner) + ".",
                                    column);
}

/// Weakens a condition by replacing each atom over auxiliary variables by true, or by false under a negation.
static Term abstractAuxiliaryAtoms(Term condition, bool isWanted, const ProgramSystem &system) {
  TermContext &terms = *system.terms;
  if (condition->op() == TermOp::Not)
    return terms.notOf(abstractAuxiliaryAtoms(condition->operand(0), !isWanted, system));
  if (condition->op() == TermOp::And || condition->op() == TermOp::Or) {
    std::vector<Term> operands;
    for (Term operand : condition->operands())
      operands.push_back(abstractAuxiliaryAtoms(operand, isWanted, system));
    return condition->op() == TermOp::And ? terms.andOf(operands) : terms.orOf(operands);
  }
  bool isHidden = any_of(variablesOf(condition), [&](VariableId id) {
    return id < system.variables.size() && isAuxiliary(system.variables[id], system);
  });
  return isHidden ? terms.boolean(isWanted) : condition;
}

Term withoutAuxiliaryVariables(Term condition, const ProgramSystem &system) {
  return abstractAuxiliaryAtoms(condition, /*isWanted=*/true, system);
}

//===----------------------------------------------------------------------===//
// Locations
//===----------------------------------------------------------------------===//

std::string describeLocationForUser(const Program &program, Location location) {
  if (location == ErrorLocation)
    return "ERROR";
  const ProgramLocation &own = program.locations[location];
  if (own.end)
    return "END";
  if (program.isSpawned && location == program.initial)
    return "not started";
  if (program.isBuffer || program.isShared)
    return "idle";
  // If the source text of the location equals its name, it is a local process, such as `IDLE`.
  if (own.range.isValid() && sourceText(own.range) == own.name)
    return own.name;
  if (own.idle)
    return "idle";
  ArrayRef<ProgramTransition> next = program.transitionsFrom(location);
  SMRange statement = own.range.isValid() || next.empty() ? own.range : next.front().range;
  if (!statement.isValid() || !program.sourceLtsName.empty())
    return "state " + std::to_string(location);
  return "`" + shortSourceText(statement) + "`";
}

std::string describeLocationsForUser(const ProgramSystem &system, const Place &place) {
  std::vector<std::string> named;
  std::string last;
  for (auto [number, location] : enumerate(place)) {
    const Program &program = programAt(system, number);
    if (program.locations.size() == 1 && location != ErrorLocation)
      continue;
    last = describeLocationForUser(program, location);
    named.push_back(displayNameOfProgram(program) + ": " + last);
  }
  if (named.empty())
    return "all times";
  return named.size() == 1 ? last : "(" + join(named, ", ") + ")";
}

} // namespace tenon
