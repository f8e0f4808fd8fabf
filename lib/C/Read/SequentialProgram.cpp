//===- SequentialProgram.cpp - A C program after semantic analysis --------===//

#include "tenon/C/Read/SequentialProgram.h"

#include "tenon/C/Read/ProgramEnds.h"

namespace tenon::seq {

ExprId Program::addExpr(Expr expr) {
  exprs.push_back(std::move(expr));
  return static_cast<ExprId>(exprs.size() - 1);
}

std::optional<FunctionId> Program::findFunction(llvm::StringRef name) const {
  for (FunctionId id = 0; id < functions.size(); ++id)
    if (functions[id].name == name)
      return id;
  return std::nullopt;
}

bool Program::mentionsArbitraryValues() const {
  return llvm::any_of(exprs, [](const Expr &node) { return node.op == Op::Input; }) ||
         llvm::any_of(stmts, [](const Stmt &statement) {
           return statement.kind == StmtKind::Arbitrary || statement.kind == StmtKind::ArbitraryString;
         });
}

const Program &Program::versionToSearch() const {
  // The version read by Clang has fixed command-line arguments, and cannot express arbitrary variables or strings.
  bool prefersSecond = otherReaderVersion && !clangBytecode && !hasArbitraryVariables() &&
                       otherReaderVersion->takesArguments == takesArguments;
  return prefersSecond ? *otherReaderVersion : *this;
}

bool Program::dependsOnInput(VarId ignored) const {
  std::vector<bool> isReached = transitiveCalleesOf(entry);
  isReached[entry] = true;
  auto isAsked = [&](const Expr &node) {
    FunctionId function = node.repairUnit == None ? None : repairUnits[node.repairUnit].function;
    bool isInput = node.op == Op::Input ? inputs[node.input].range.isValid()
                                        : node.op == Op::Call && functions[node.callee].isLibrary &&
                                              readsStandardInput(functions[node.callee].name);
    return isInput && (function == None || isReached[function]);
  };
  return hasArbitraryVariables(ignored) || llvm::any_of(exprs, isAsked);
}

bool Program::hasArbitraryVariables(VarId ignored) const {
  return llvm::any_of(stmts, [&](const Stmt &statement) {
    return statement.kind == StmtKind::ArbitraryString ||
           (statement.kind == StmtKind::Arbitrary && statement.variable != ignored &&
            llvm::any_of(exprs, [&](const Expr &use) { return use.variable == statement.variable; }));
  });
}

std::vector<bool> Program::transitiveCalleesOf(FunctionId caller) const {
  std::vector<std::vector<FunctionId>> callees(functions.size());
  std::vector<bool> callsThrough(functions.size()), isCalled(functions.size());
  for (const Expr &node : exprs) {
    FunctionId function = node.repairUnit == None ? None : repairUnits[node.repairUnit].function;
    if (function != None && node.op == Op::Call)
      callees[function].push_back(node.callee);
    else if (function != None && (node.op == Op::IndirectCall || node.op == Op::ThreadOperation) &&
             !callsThrough[function]) {
      callsThrough[function] = true;
      llvm::append_range(callees[function], addressTakenFunctions);
    }
  }
  for (std::vector<FunctionId> open{caller}; !open.empty();) {
    FunctionId next = open.back();
    open.pop_back();
    for (FunctionId callee : callees[next])
      if (!isCalled[callee]) {
        isCalled[callee] = true;
        open.push_back(callee);
      }
  }
  return isCalled;
}

int64_t Program::maxCellsOnStack(const Variable &array) const {
  const ObjectType &element = types[innermostElementType(array.aggregateType)];
  return DefaultStackSize / std::max<int64_t>(element.sizeInBytes, 1) * element.sizeInCells;
}

TypeId Program::innermostElementType(TypeId type) const {
  while (types[type].kind == ObjectType::Kind::Array)
    type = types[type].element;
  return type;
}

static const ObjectType::Member &memberAt(const ObjectType &type, int64_t cell) {
  return *std::prev(llvm::partition_point(type.members, [&](const auto &member) { return member.cellOffset <= cell; }));
}

ScalarType Program::cellType(TypeId type, int64_t cell) const {
  const ObjectType &inner = types[innermostElementType(type)];
  if (inner.kind != ObjectType::Kind::Struct)
    return inner.scalar;
  cell %= inner.sizeInCells;
  const ObjectType::Member &member = memberAt(inner, cell);
  cell -= member.cellOffset;
  return cell < types[member.type].sizeInCells ? cellType(member.type, cell) : ScalarType::truthValue();
}

int64_t Program::byteOfCell(TypeId type, int64_t cell) const {
  const ObjectType &inner = types[innermostElementType(type)];
  if (inner.kind != ObjectType::Kind::Struct)
    return cell * inner.sizeInBytes;
  const ObjectType::Member &member = memberAt(inner, cell % inner.sizeInCells);
  return cell / inner.sizeInCells * inner.sizeInBytes + member.byteOffset +
         byteOfCell(member.type, cell % inner.sizeInCells - member.cellOffset);
}

bool Program::isFlexibleArray(const Expr &node) const {
  if (!node.isMemberAccess || types[node.type.pointee].length != 1)
    return false;
  const Expr *step = &node;
  for (; step->op == Op::Offset || step->op == Op::Convert; step = &expr(step->operands[0])) {
    if (!step->isMemberAccess)
      continue;
    const ObjectType &record = types[expr(step->operands[0]).type.pointee];
    if (record.members.empty() || record.members.back().cellOffset != expr(step->operands[1]).constant)
      return false;
  }
  return step->op != Op::Address;
}

int64_t Program::cellAtByte(TypeId type, int64_t byte) const {
  const ObjectType &inner = types[innermostElementType(type)];
  int64_t first = byte / inner.sizeInBytes * inner.sizeInCells, rest = byte % inner.sizeInBytes;
  if (inner.members.empty())
    return first;
  const auto &member =
      *std::prev(llvm::partition_point(inner.members, [&](const auto &m) { return m.byteOffset <= rest; }));
  return first + member.cellOffset +
         cellAtByte(member.type, std::min(rest - member.byteOffset, types[member.type].sizeInBytes - 1));
}

bool Program::hasCompatibleLayout(TypeId a, TypeId b) const {
  const ObjectType &x = types[innermostElementType(a)], &y = types[innermostElementType(b)];
  if (&x == &y || x.kind != y.kind)
    return &x == &y;
  if (x.kind != ObjectType::Kind::Struct)
    return x.scalar.hasSameRepresentation(y.scalar);
  auto isAlike = [&](const ObjectType::Member &m, const ObjectType::Member &n) {
    return m.cellOffset == n.cellOffset && m.byteOffset == n.byteOffset && hasCompatibleLayout(m.type, n.type);
  };
  return x.sizeInCells == y.sizeInCells && x.sizeInBytes == y.sizeInBytes &&
         std::ranges::equal(x.members, y.members, isAlike);
}

bool Program::isOpaqueCell(TypeId type, int64_t cell) const {
  if (type == None || types[innermostElementType(type)].kind != ObjectType::Kind::Struct)
    return false;
  const ObjectType &inner = types[innermostElementType(type)];
  const ObjectType::Member &member = memberAt(inner, cell % inner.sizeInCells);
  return inner.isOpaque || isOpaqueCell(member.type, cell % inner.sizeInCells - member.cellOffset);
}

std::string Program::cellName(const Variable &variable, int64_t cell) const {
  std::string name = variable.name;
  for (TypeId id = variable.aggregateType;
       id != None && types[id].kind != ObjectType::Kind::Scalar && !types[id].isOpaque;) {
    if (types[id].kind == ObjectType::Kind::Struct) {
      const ObjectType::Member &member = memberAt(types[id], cell);
      name += member.name.empty() ? "" : "." + member.name;
      cell -= member.cellOffset;
      id = member.type;
      continue;
    }
    id = types[id].element;
    // If an inner array has a variable length, its size is unknown here, so print `a[0][n]` with n counted from the
    // start of `a`.
    int64_t step = types[id].sizeInCells;
    name += "[" + std::to_string(step ? cell / step : 0) + "]";
    cell = step ? cell % step : cell;
  }
  return name;
}

bool Program::isDeclaredBefore(llvm::ArrayRef<llvm::SMRange> declarations, llvm::SMLoc place) const {
  if (!place.isValid() || files.empty())
    return true;
  auto isIn = [](llvm::SMRange file, llvm::SMLoc where) {
    return file.Start.getPointer() <= where.getPointer() && where.getPointer() <= file.End.getPointer();
  };
  // A declaration outside the program's main files, as in a header, counts as visible everywhere.
  for (llvm::SMRange declared : declarations)
    if (llvm::none_of(files, [&](llvm::SMRange file) { return isIn(file, declared.Start); }))
      return true;
  return llvm::any_of(files, [&](llvm::SMRange file) {
    return isIn(file, place) && llvm::any_of(declarations, [&](llvm::SMRange declared) {
             return isIn(file, declared.Start) && declared.Start.getPointer() < place.getPointer();
           });
  });
}

} // namespace tenon::seq
