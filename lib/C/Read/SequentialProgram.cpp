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

bool Program::takesInput() const {
  return llvm::any_of(exprs, [](const Expr &node) { return node.op == Op::Input; }) ||
         llvm::any_of(stmts, [](const Stmt &statement) {
           return statement.kind == StmtKind::Arbitrary || statement.kind == StmtKind::ArbitraryString;
         });
}

const Program &Program::readingToSearch() const {
  // The version read by Clang has fixed command-line arguments, and cannot express arbitrary variables or strings.
  bool prefersSecond =
      secondReading && !clangBytecode && !hasArbitraryVariables() && secondReading->takesArguments == takesArguments;
  return prefersSecond ? *secondReading : *this;
}

bool Program::hasInput(VarId ignored) const {
  std::vector<bool> isReached = calledFrom(entry);
  isReached[entry] = true;
  auto isAsked = [&](const Expr &node) {
    FunctionId function = node.unit == None ? None : units[node.unit].function;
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

std::vector<bool> Program::calledFrom(FunctionId caller) const {
  std::vector<std::vector<FunctionId>> callees(functions.size());
  std::vector<bool> callsThrough(functions.size()), isCalled(functions.size());
  for (const Expr &node : exprs) {
    FunctionId function = node.unit == None ? None : units[node.unit].function;
    if (function != None && node.op == Op::Call)
      callees[function].push_back(node.callee);
    else if (function != None && (node.op == Op::CallThrough || node.op == Op::Thread) && !callsThrough[function]) {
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

int64_t Program::mostCellsOf(const Variable &array) const {
  const ObjectType &element = types[innermost(array.layout)];
  return DefaultStackSize / std::max<int64_t>(element.bytes, 1) * element.cells;
}

TypeId Program::innermost(TypeId type) const {
  while (types[type].kind == ObjectType::Kind::Array)
    type = types[type].element;
  return type;
}

static const ObjectType::Member &memberAt(const ObjectType &type, int64_t cell) {
  return *std::prev(llvm::partition_point(type.members, [&](const auto &member) { return member.cell <= cell; }));
}

ScalarType Program::cellType(TypeId type, int64_t cell) const {
  const ObjectType &inner = types[innermost(type)];
  if (inner.kind != ObjectType::Kind::Struct)
    return inner.scalar;
  cell %= inner.cells;
  const ObjectType::Member &member = memberAt(inner, cell);
  cell -= member.cell;
  return cell < types[member.type].cells ? cellType(member.type, cell) : ScalarType::truth();
}

int64_t Program::byteOfCell(TypeId type, int64_t cell) const {
  const ObjectType &inner = types[innermost(type)];
  if (inner.kind != ObjectType::Kind::Struct)
    return cell * inner.bytes;
  const ObjectType::Member &member = memberAt(inner, cell % inner.cells);
  return cell / inner.cells * inner.bytes + member.byte + byteOfCell(member.type, cell % inner.cells - member.cell);
}

bool Program::isFlexibleArray(const Expr &node) const {
  if (!node.isMember || types[node.type.pointee].length != 1)
    return false;
  const Expr *step = &node;
  for (; step->op == Op::Offset || step->op == Op::Convert; step = &expr(step->operands[0])) {
    if (!step->isMember)
      continue;
    const ObjectType &record = types[expr(step->operands[0]).type.pointee];
    if (record.members.empty() || record.members.back().cell != expr(step->operands[1]).constant)
      return false;
  }
  return step->op != Op::Address;
}

int64_t Program::cellAtByte(TypeId type, int64_t byte) const {
  const ObjectType &inner = types[innermost(type)];
  int64_t first = byte / inner.bytes * inner.cells, rest = byte % inner.bytes;
  if (inner.members.empty())
    return first;
  const auto &member = *std::prev(llvm::partition_point(inner.members, [&](const auto &m) { return m.byte <= rest; }));
  return first + member.cell + cellAtByte(member.type, std::min(rest - member.byte, types[member.type].bytes - 1));
}

bool Program::hasCompatibleLayout(TypeId a, TypeId b) const {
  const ObjectType &x = types[innermost(a)], &y = types[innermost(b)];
  if (&x == &y || x.kind != y.kind)
    return &x == &y;
  if (x.kind != ObjectType::Kind::Struct)
    return x.scalar.isLike(y.scalar);
  auto isAlike = [&](const ObjectType::Member &m, const ObjectType::Member &n) {
    return m.cell == n.cell && m.byte == n.byte && hasCompatibleLayout(m.type, n.type);
  };
  return x.cells == y.cells && x.bytes == y.bytes && std::ranges::equal(x.members, y.members, isAlike);
}

bool Program::isOpaqueCell(TypeId type, int64_t cell) const {
  if (type == None || types[innermost(type)].kind != ObjectType::Kind::Struct)
    return false;
  const ObjectType &inner = types[innermost(type)];
  const ObjectType::Member &member = memberAt(inner, cell % inner.cells);
  return inner.isOpaque || isOpaqueCell(member.type, cell % inner.cells - member.cell);
}

std::string Program::cellName(const Variable &variable, int64_t cell) const {
  std::string name = variable.name;
  for (TypeId id = variable.layout; id != None && types[id].kind != ObjectType::Kind::Scalar && !types[id].isOpaque;) {
    if (types[id].kind == ObjectType::Kind::Struct) {
      const ObjectType::Member &member = memberAt(types[id], cell);
      name += member.name.empty() ? "" : "." + member.name;
      cell -= member.cell;
      id = member.type;
      continue;
    }
    id = types[id].element;
    // If an inner array has a variable length, its size is unknown here, so print `a[0][n]` with n counted from the start of `a`.
    int64_t step = types[id].cells;
    name += "[" + std::to_string(step ? cell / step : 0) + "]";
    cell = step ? cell % step : cell;
  }
  return name;
}

bool Program::isDeclared(llvm::ArrayRef<llvm::SMRange> declarations, llvm::SMLoc place) const {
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
