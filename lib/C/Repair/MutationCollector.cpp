//===- MutationCollector.cpp - Sites and their mutations ------------------===//

#include "tenon/C/Repair/Mutation.h"

#include "tenon/C/Read/CLibraryFaults.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

#include <array>
#include <string>

using namespace llvm;

namespace tenon::seq {

class MutationCollector {
public:
  MutationCollector(Program &program, const MutationOptions &options);
  std::vector<Mutation> collect();

private:
  struct Site {
    ExprId id;
    ExprId parent;
    bool isStatement;
    FunctionId function;
  };

  void visitStatement(StmtId id, FunctionId function);
  void visit(ExprId id, ExprId parent, bool isStatement, FunctionId function);
  bool isMutable(const Site &site) const;
  const Expr &at(ExprId id) const { return program.exprs[id]; }

  // Levels 1 and 2
  void operators(const Site &site);
  void constants(const Site &site);
  Mutation mutation(Mutation::Kind kind, const Site &site, ExprId replacement);
  void replaceOperator(const Site &site, Op op);
  void replaceConstant(const Site &site, int64_t value);
  bool canBeWritten(const Site &site) const;

  // Level 3.
  void prepareTemplates();
  void findBlocks(StmtId id, FunctionId function);
  void findPurity();
  void findForeign();
  bool isPureStatement(StmtId id) const;
  bool isPure(ExprId id) const;
  bool isInScope(VarId variable, const Site &site) const;
  bool isVisible(VarId variable, const Site &site) const;
  bool isKnown(FunctionId callee, const Site &site) const;
  bool isUsable(ExprId condition, const Site &site) const;
  bool hasCalls(ExprId id) const;
  std::string keyOf(ExprId id) const;
  ExprId copy(ExprId id, UnitId unit);
  ExprId clone(ExprId id, UnitId unit);
  ExprId make(Op op, UnitId unit, llvm::ArrayRef<ExprId> operands);
  void templates(const Site &site);
  void unknownConstant(const Site &site);
  void names(const Site &site);
  void swaps(const Site &site);
  void truths(const Site &site);
  void additions(const Site &site);
  void calls(const Site &site);
  void callInstead(const Site &site, FunctionId callee);

  Program &program;
  const MutationOptions &options;
  std::vector<bool> isReachable, isFixed, isVisited;
  std::vector<Site> sites;
  std::vector<Mutation> mutations;

  struct Block {
    llvm::SMRange range;
    FunctionId function;
  };
  struct Condition {
    ExprId id;
    std::string key; ///< What it says.
    bool hasCalls;
  };
  std::vector<Block> blocks;
  std::vector<bool> isPureFunction;
  std::vector<bool> isForeign; ///< Of variables: only fixed functions set them, as those of a reference copy.
  std::vector<uint32_t> rank;  ///< A function calls those of lower rank only.
  std::vector<Condition> pool;
  std::vector<bool> isTarget; ///< Of expressions: what a compound assignment assigns to.
  uint32_t unknowns = 0;
};

//===----------------------------------------------------------------------===//
// Sites, and mutations of levels 1 and 2
//===----------------------------------------------------------------------===//

MutationCollector::MutationCollector(Program &sequential, const MutationOptions &mutationOptions)
    : program(sequential), options(mutationOptions), isReachable(sequential.functions.size(), false) {
  for (const Function &function : program.functions)
    isFixed.push_back(function.isLibrary || llvm::is_contained(options.unmutatedFunctions, function.name));
}

//===----------------------------------------------------------------------===//
// Sites
//===----------------------------------------------------------------------===//

void MutationCollector::visitStatement(StmtId id, FunctionId function) {
  if (id == None)
    return;
  const Stmt &statement = program.stmts[id];
  if (statement.expr != None)
    visit(statement.expr, None, statement.kind == StmtKind::Evaluate, function);
  visitStatement(statement.first, function);
  visitStatement(statement.second, function);
  for (StmtId item : statement.items)
    visitStatement(item, function);
}

void MutationCollector::visit(ExprId id, ExprId parent, bool isStatement, FunctionId function) {
  // `a[i] += 1` has its index twice.
  if (isVisited[id])
    return;
  isVisited[id] = true;
  sites.push_back({id, parent, isStatement, function});
  const Expr &node = at(id);
  // The value of an assignment that is a statement belongs to it: `i++;`.
  bool passesOn =
      node.op == Op::Assign || node.op == Op::Store || node.op == Op::Convert || node.isInCompoundAssignment;
  for (auto [i, operand] : llvm::enumerate(node.operands)) {
    bool isPart = at(operand).isInCompoundAssignment || at(operand).isImplicit;
    visit(operand, id, isStatement && passesOn && isPart && (i == 0 || node.isInCompoundAssignment), function);
  }
}

/// Whether another constant, or an operator that is no step, can stand here: the 1 of `i++` has a place only where
/// `i += 2` can stand; and what Tenon puts in, as the rest of an array's initial values, has none.
bool MutationCollector::canBeWritten(const Site &site) const {
  const Expr &node = at(site.id);
  if (node.op != Op::Constant)
    return !node.isInCompoundAssignment || !at(node.operands[1]).isImplicit || site.isStatement;
  if (!node.isImplicit)
    return true;
  if (site.parent == None)
    return false;
  const Expr &parent = at(site.parent);
  return parent.isInCompoundAssignment ? site.isStatement : parent.isImplicit && parent.op == Op::NotEqual;
}

bool MutationCollector::isMutable(const Site &site) const {
  UnitId unit = at(site.id).repairUnit;
  if (at(site.id).type.isPointer() && at(site.id).op == Op::Constant)
    return false;
  return isReachable[site.function] && !isFixed[site.function] && unit != None &&
         !program.repairUnits[unit].isProtected;
}

Mutation MutationCollector::mutation(Mutation::Kind kind, const Site &site, ExprId replacement) {
  Mutation result;
  result.kind = kind;
  result.unit = at(site.id).repairUnit;
  result.site = site.id;
  result.replacement = replacement;
  result.parent = site.parent;
  result.isStatement = site.isStatement;
  return result;
}

std::vector<Mutation> MutationCollector::collect() {
  isVisited.resize(program.exprs.size(), false);
  for (FunctionId function = 0; function < program.functions.size(); ++function)
    if (program.functions[function].body != None)
      visitStatement(program.functions[function].body, function);
  isReachable[program.entry] = true;
  for (bool isChanged = true; std::exchange(isChanged, false);)
    for (const Site &site : sites)
      if (isReachable[site.function] && at(site.id).op == Op::Call && !isReachable[at(site.id).callee])
        isChanged = isReachable[at(site.id).callee] = true;
  if (options.level >= 3)
    prepareTemplates();
  for (const Site &site : std::vector<Site>(sites)) {
    if (!isMutable(site))
      continue;
    operators(site);
    if (at(site.id).op == Op::Constant && options.level == 2 && canBeWritten(site))
      constants(site);
    if (options.level >= 3)
      templates(site);
  }
  return std::move(mutations);
}

//===----------------------------------------------------------------------===//
// Levels 1 and 2
//===----------------------------------------------------------------------===//

void MutationCollector::replaceOperator(const Site &site, Op op) {
  // The condition `x` has no operator in the text that could become another, only its negation is one.
  bool isStep = (op == Op::Add || op == Op::Subtract) && at(site.id).op != Op::Multiply;
  if (at(site.id).isImplicit || (!isStep && !canBeWritten(site)))
    return;
  Expr node = at(site.id);
  node.op = op;
  mutations.push_back(mutation(Mutation::Kind::Operator, site, program.addExpr(std::move(node))));
}

void MutationCollector::replaceConstant(const Site &site, int64_t value) {
  Expr node = at(site.id);
  node.constant = value;
  mutations.push_back(mutation(Mutation::Kind::Constant, site, program.addExpr(std::move(node))));
}

/// What stands for an operator at a level: the first for level 1, and so on.
static std::array<SmallVector<Op, 3>, 3> replacements(Op op) {
  switch (op) {
  case Op::Less:
    return {{{Op::LessEqual}, {Op::Greater, Op::GreaterEqual}, {Op::Equal, Op::NotEqual}}};
  case Op::LessEqual:
    return {{{Op::Less}, {Op::Greater, Op::GreaterEqual}, {Op::Equal, Op::NotEqual}}};
  case Op::Greater:
    return {{{Op::GreaterEqual}, {Op::Less, Op::LessEqual}, {Op::Equal, Op::NotEqual}}};
  case Op::GreaterEqual:
    return {{{Op::Greater}, {Op::Less, Op::LessEqual}, {Op::Equal, Op::NotEqual}}};
  case Op::Equal:
    return {{{}, {Op::NotEqual}, {Op::LessEqual, Op::GreaterEqual, Op::Less, Op::Greater}}};
  case Op::NotEqual:
    return {{{}, {Op::Equal}, {Op::Less, Op::Greater, Op::LessEqual, Op::GreaterEqual}}};
  case Op::And:
    return {{{Op::Or}, {}, {}}};
  case Op::Or:
    return {{{Op::And}, {}, {}}};
  case Op::Add:
    return {{{Op::Subtract}, {Op::Multiply}, {}}};
  case Op::Subtract:
    return {{{Op::Add}, {Op::Multiply}, {}}};
  case Op::Multiply:
    return {{{}, {Op::Add, Op::Subtract}, {}}};
  case Op::Divide:
    return {{{Op::Remainder}, {}, {}}};
  case Op::Remainder:
    return {{{Op::Divide}, {}, {}}};
  case Op::BitAnd:
    return {{{Op::BitOr, Op::BitXor}, {}, {}}};
  case Op::BitOr:
    return {{{Op::BitAnd, Op::BitXor}, {}, {}}};
  case Op::BitXor:
    return {{{Op::BitAnd, Op::BitOr}, {}, {}}};
  case Op::ShiftLeft:
    return {{{Op::ShiftRight}, {}, {}}};
  case Op::ShiftRight:
    return {{{Op::ShiftLeft}, {}, {}}};
  default:
    return {};
  }
}

void MutationCollector::operators(const Site &site) {
  if (Expr node = at(site.id); node.op == Op::Offset && !node.isImplicit) {
    node.constant = -node.constant;
    mutations.push_back(mutation(Mutation::Kind::Operator, site, program.addExpr(std::move(node))));
  }
  std::array<SmallVector<Op, 3>, 3> all = replacements(at(site.id).op);
  for (unsigned level = 0; level < options.level; ++level)
    for (Op op : all[level])
      replaceOperator(site, op);
}

void MutationCollector::constants(const Site &site) {
  const Expr &node = at(site.id);
  int64_t value = node.constant;
  ScalarType type = node.type;
  SmallVector<int64_t, 8> others;
  auto add = [&](uint64_t other) {
    int64_t normal = program.usesUnboundedIntegers ? static_cast<int64_t>(other)
                                                   : Program::normalize(type, static_cast<int64_t>(other));
    if (normal != value && !llvm::is_contained(others, normal))
      others.push_back(normal);
  };
  uint64_t bits = static_cast<uint64_t>(value);
  add(bits + 1);
  add(bits - 1);
  add(0);
  add(-bits);
  for (int64_t other : others)
    replaceConstant(site, other);
}

std::vector<Mutation> collectMutations(Program &program, const MutationOptions &options) {
  return MutationCollector(program, options).collect();
}

Substitution substitutionOf(ArrayRef<Mutation> mutations, ArrayRef<size_t> patch) {
  Substitution result;
  for (size_t mutation : patch)
    result[mutations[mutation].site] = mutations[mutation].replacement;
  return result;
}

//===----------------------------------------------------------------------===//
// Functions and scopes
//===----------------------------------------------------------------------===//

void MutationCollector::findBlocks(StmtId id, FunctionId function) {
  if (id == None)
    return;
  const Stmt &statement = program.stmts[id];
  if (statement.kind == StmtKind::Block && statement.range.isValid())
    blocks.push_back({statement.range, function});
  findBlocks(statement.first, function);
  findBlocks(statement.second, function);
  for (StmtId item : statement.items)
    findBlocks(item, function);
}

/// Functions without effects: no assignments to globals or arrays, no inputs, claims or loops. And an order of all
/// functions in which each calls earlier ones only.
void MutationCollector::findPurity() {
  size_t count = program.functions.size();
  isPureFunction.assign(count, false);
  rank.assign(count, 0);
  for (size_t round = 0; round < count; ++round)
    for (const Site &site : sites)
      if (at(site.id).op == Op::Call)
        rank[site.function] = std::max(rank[site.function], rank[at(site.id).callee] + 1);
  std::vector<FunctionId> order;
  for (FunctionId function = 0; function < count; ++function)
    order.push_back(function);
  llvm::stable_sort(order, [&](FunctionId a, FunctionId b) { return rank[a] < rank[b]; });
  for (FunctionId function : order) {
    const Function &info = program.functions[function];
    isPureFunction[function] = info.resultType && info.body != None && isPureStatement(info.body);
  }
  for (size_t i = 0; i < count; ++i)
    rank[order[i]] = static_cast<uint32_t>(i);
}

bool MutationCollector::isPureStatement(StmtId id) const {
  if (id == None)
    return true;
  const Stmt &statement = program.stmts[id];
  switch (statement.kind) {
  case StmtKind::Loop:
  case StmtKind::Assume:
  case StmtKind::Assert:
  case StmtKind::Arbitrary:
  case StmtKind::ArbitraryString:
  case StmtKind::Exit:
    return false;
  case StmtKind::Declare:
    return statement.input == None && !program.variables[statement.variable].isObject();
  default:
    break;
  }
  if (statement.kind == StmtKind::Evaluate && at(statement.expr).op == Op::Assign) {
    const Variable &target = program.variables[at(statement.expr).variable];
    return !target.isArray && target.function != None && isPure(at(statement.expr).operands[0]);
  }
  return (statement.expr == None || isPure(statement.expr)) && isPureStatement(statement.first) &&
         isPureStatement(statement.second) &&
         llvm::all_of(statement.items, [&](StmtId item) { return isPureStatement(item); });
}

bool MutationCollector::isPure(ExprId id) const {
  const Expr &node = at(id);
  if (is_contained({Op::Assign, Op::Input, Op::Store}, node.op) ||
      (node.op == Op::Primitive && node.constant < ChecksUndefinedPrimitive) ||
      (node.op == Op::Call && !isPureFunction[node.callee]))
    return false;
  return llvm::all_of(node.operands, [&](ExprId operand) { return isPure(operand); });
}

bool MutationCollector::hasCalls(ExprId id) const {
  return at(id).op == Op::Call || llvm::any_of(at(id).operands, [&](ExprId operand) { return hasCalls(operand); });
}

void MutationCollector::findForeign() {
  std::vector<bool> isOwn(program.variables.size(), false);
  isForeign.assign(program.variables.size(), false);
  for (const Site &site : sites) {
    const Expr &node = at(site.id);
    if (node.op == Op::Address)
      isOwn[node.variable] = true;
    if (node.op != Op::Assign || program.variables[node.variable].function != None)
      continue;
    if (isFixed[site.function] && site.function != program.entry)
      isForeign[node.variable] = true;
    else
      isOwn[node.variable] = true;
  }
  for (VarId variable = 0; variable < isOwn.size(); ++variable)
    isForeign[variable] = isForeign[variable] && !isOwn[variable];
}

static bool contains(SMRange outer, SMLoc place) {
  return outer.Start.getPointer() <= place.getPointer() && place.getPointer() < outer.End.getPointer();
}

bool MutationCollector::isInScope(VarId variable, const Site &site) const {
  const Variable &info = program.variables[variable];
  SMLoc here = at(site.id).source.range.Start, declared = info.range.Start;
  if (info.function == None && info.functionOfStaticLocal == None)
    return program.isDeclaredBefore(info.declarationRanges, here);
  if ((info.functionOfStaticLocal == None ? info.function : info.functionOfStaticLocal) != site.function)
    return false;
  if (!here.isValid() || !declared.isValid())
    return true;
  return declared.getPointer() < here.getPointer() && llvm::all_of(blocks, [&](const Block &block) {
           return block.function != site.function || !contains(block.range, declared) || contains(block.range, here);
         });
}

/// Whether the variable's name means it there.
bool MutationCollector::isVisible(VarId variable, const Site &site) const {
  const Variable &info = program.variables[variable];
  if (info.isGenerated || isForeign[variable] || !isInScope(variable, site))
    return false;
  for (VarId other = 0; other < program.variables.size(); ++other)
    if (other != variable && !program.variables[other].isGenerated && program.variables[other].name == info.name &&
        isInScope(other, site))
      return false;
  return true;
}

/// Whether the function's name means it there.
bool MutationCollector::isKnown(FunctionId callee, const Site &site) const {
  const Function &function = program.functions[callee];
  return function.isLibrary || program.isDeclaredBefore(function.declarationRanges, at(site.id).source.range.Start);
}

/// Whether a condition, or a part of one, means the same there and calls no protected function.
bool MutationCollector::isUsable(ExprId condition, const Site &site) const {
  const Expr &node = at(condition);
  if (is_contained({Op::Variable, Op::Element, Op::Address}, node.op) && !isVisible(node.variable, site))
    return false;
  if (node.op == Op::Call && (rank[node.callee] >= rank[site.function] || !isKnown(node.callee, site)))
    return false;
  if (node.op == Op::Call && isFixed[node.callee] && !program.functions[node.callee].isLibrary)
    return false;
  return llvm::all_of(node.operands, [&](ExprId operand) { return isUsable(operand, site); });
}

//===----------------------------------------------------------------------===//
// The program's own conditions
//===----------------------------------------------------------------------===//

/// What an expression says, wherever it stands.
std::string MutationCollector::keyOf(ExprId id) const {
  const Expr &node = at(id);
  std::string key = "(" + std::to_string(static_cast<int>(node.op)) + ":" + std::to_string(node.type.width) +
                    (node.type.isSigned ? "s" : "u") + std::to_string(node.constant) + "," +
                    std::to_string(node.variable) + "," + std::to_string(node.callee);
  for (ExprId operand : node.operands)
    key += keyOf(operand);
  return key + ")";
}

void MutationCollector::prepareTemplates() {
  for (FunctionId function = 0; function < program.functions.size(); ++function)
    findBlocks(program.functions[function].body, function);
  findPurity();
  findForeign();
  isTarget.assign(program.exprs.size(), false);
  StringSet<> known;
  for (const Site &site : sites) {
    const Expr &node = at(site.id);
    if (node.isInCompoundAssignment) {
      ExprId target = node.operands[0];
      while (at(target).op == Op::Convert)
        target = at(target).operands[0];
      isTarget[target] = true;
    }
    // Comparisons, and other truth values that are no && or ||.
    bool isConnective = node.op == Op::And || node.op == Op::Or || node.op == Op::Not || node.op == Op::Constant;
    if (!node.type.isTruthValue() || isConnective || node.repairUnit == None || !isPure(site.id) ||
        program.functions[site.function].isLibrary || site.function == program.entry)
      continue;
    // A call of what is to stay apart is no repair.
    bool calls = hasCalls(site.id);
    if (calls && isFixed[site.function])
      continue;
    if (std::string key = keyOf(site.id); known.insert(key).second)
      pool.push_back({site.id, std::move(key), calls});
  }
}

//===----------------------------------------------------------------------===//
// Nodes
//===----------------------------------------------------------------------===//

/// All of it anew, as a part of a unit.
ExprId MutationCollector::copy(ExprId id, UnitId unit) {
  Expr node = at(id);
  node.repairUnit = unit;
  for (ExprId &operand : node.operands)
    operand = copy(operand, unit);
  return program.addExpr(std::move(node));
}

/// Only the node.
ExprId MutationCollector::clone(ExprId id, UnitId unit) {
  Expr node = at(id);
  node.repairUnit = unit;
  return program.addExpr(std::move(node));
}

ExprId MutationCollector::make(Op op, UnitId unit, ArrayRef<ExprId> operands) {
  Expr node;
  node.op = op;
  node.type = ScalarType::truthValue();
  node.repairUnit = unit;
  node.operands.assign(operands.begin(), operands.end());
  return program.addExpr(std::move(node));
}

//===----------------------------------------------------------------------===//
// Templates
//===----------------------------------------------------------------------===//

void MutationCollector::templates(const Site &site) {
  if (at(site.id).op == Op::Constant)
    unknownConstant(site);
  names(site);
  swaps(site);
  calls(site);
  if (at(site.id).type.isTruthValue()) {
    truths(site);
    additions(site);
  }
}

void MutationCollector::unknownConstant(const Site &site) {
  if (at(site.id).type.isTruthValue() || !canBeWritten(site))
    return;
  Expr node = at(site.id);
  node.op = Op::UnknownConstant;
  node.constant = unknowns;
  Mutation result = mutation(Mutation::Kind::Unknown, site, program.addExpr(std::move(node)));
  result.unknown = unknowns++;
  mutations.push_back(result);
}

void MutationCollector::names(const Site &site) {
  Op op = at(site.id).op;
  bool isValue = op == Op::Variable || op == Op::Element || op == Op::Constant ||
                 (op == Op::Call && isPureFunction[at(site.id).callee]);
  if (!isValue || at(site.id).isImplicit || isTarget[site.id])
    return;
  for (VarId variable = 0; variable < program.variables.size(); ++variable) {
    const Variable &info = program.variables[variable];
    if (info.isAggregate || info.isArray != (op == Op::Element) || !(info.type == at(site.id).type) ||
        variable == at(site.id).variable || !isVisible(variable, site))
      continue;
    Expr node = at(site.id);
    if (op != Op::Element) {
      node.op = Op::Variable;
      node.operands.clear();
    }
    node.variable = variable;
    mutations.push_back(mutation(Mutation::Kind::Name, site, program.addExpr(std::move(node))));
  }
}

void MutationCollector::swaps(const Site &site) {
  const Expr &node = at(site.id);
  bool isOrdered = node.op == Op::Subtract || node.op == Op::Divide || node.op == Op::Remainder ||
                   node.op == Op::ShiftLeft || node.op == Op::ShiftRight || node.op == Op::Conditional;
  if (!isOrdered || node.isImplicit || node.isInCompoundAssignment || !isPure(site.id))
    return;
  size_t last = node.operands.size() - 1;
  if (!(at(node.operands[last - 1]).type == at(node.operands[last]).type) ||
      keyOf(node.operands[last - 1]) == keyOf(node.operands[last]))
    return;
  Expr swapped = node;
  std::swap(swapped.operands[last - 1], swapped.operands[last]);
  bool isAlternative = node.op == Op::Conditional && hasCalls(site.id);
  mutations.push_back(mutation(Mutation::Kind::Swap, site, program.addExpr(std::move(swapped))));
  mutations.back().isAlternative = isAlternative;
}

void MutationCollector::truths(const Site &site) {
  Op op = at(site.id).op;
  UnitId unit = at(site.id).repairUnit;
  SmallVector<ExprId, 2> operands(at(site.id).operands);
  if (op == Op::Not) {
    mutations.push_back(mutation(Mutation::Kind::Affirm, site, clone(operands[0], unit)));
    return;
  }
  bool isComparison = op >= Op::Less && op <= Op::NotEqual && !at(site.id).isImplicit;
  bool isNegated = site.parent != None && at(site.parent).op == Op::Not;
  if (!isComparison && !isNegated)
    mutations.push_back(mutation(Mutation::Kind::Negate, site, make(Op::Not, unit, {clone(site.id, unit)})));
  if ((op != Op::And && op != Op::Or) || !isPure(site.id))
    return;
  for (unsigned i = 0; i < 2; ++i) {
    Mutation result = mutation(i ? Mutation::Kind::Right : Mutation::Kind::Left, site, clone(operands[i], unit));
    result.isAlternative = hasCalls(site.id);
    mutations.push_back(result);
  }
}

void MutationCollector::additions(const Site &site) {
  if (at(site.id).op == Op::Not || at(site.id).op == Op::Constant || at(site.id).op == Op::Convert)
    return;
  UnitId unit = at(site.id).repairUnit;
  Op around = site.parent == None ? Op::Constant : at(site.parent).op;
  std::string key = keyOf(site.id);
  for (const Condition &condition : pool) {
    if (condition.key == key || !isUsable(condition.id, site))
      continue;
    for (Op op : {Op::And, Op::Or}) {
      // An operand more of the operator around it is one more there.
      if (op == around)
        continue;
      for (bool isNegated : {false, true}) {
        ExprId added = isNegated ? make(Op::Not, unit, {copy(condition.id, unit)}) : copy(condition.id, unit);
        Mutation result = mutation(op == Op::And ? Mutation::Kind::Conjunct : Mutation::Kind::Disjunct, site,
                                   make(op, unit, {clone(site.id, unit), added}));
        result.added = condition.id;
        result.isNegated = isNegated;
        result.isAlternative = condition.hasCalls;
        mutations.push_back(result);
      }
    }
  }
}

void MutationCollector::callInstead(const Site &site, FunctionId callee) {
  const Function &function = program.functions[callee];
  Expr call;
  call.op = Op::Call;
  call.type = *function.resultType;
  call.callee = callee;
  call.repairUnit = at(site.id).repairUnit;
  bool isCall = at(site.id).op == Op::Call;
  if (isCall)
    call.operands = at(site.id).operands;
  ExprId replacement = program.addExpr(std::move(call));
  if (at(site.id).type.isTruthValue()) {
    Expr zero;
    zero.type = *function.resultType;
    zero.repairUnit = at(site.id).repairUnit;
    zero.isImplicit = true;
    ExprId none = program.addExpr(std::move(zero));
    ExprId test = make(Op::NotEqual, at(site.id).repairUnit, {replacement, none});
    program.exprs[test].isImplicit = true;
    replacement = test;
  }
  Mutation result = mutation(Mutation::Kind::Call, site, replacement);
  result.isAlternative = true;
  mutations.push_back(result);
}

void MutationCollector::calls(const Site &site) {
  const Expr &node = at(site.id);
  bool isTruth = node.type.isTruthValue();
  bool isComparison = node.op >= Op::Less && node.op <= Op::NotEqual;
  bool isArithmetic = node.op >= Op::Add && node.op <= Op::ShiftRight;
  bool isSite = isTruth ? isComparison
                        : node.op == Op::Variable || node.op == Op::Element || node.op == Op::Conditional ||
                              node.op == Op::Call || isArithmetic;
  if (!isSite || node.isImplicit || node.isInCompoundAssignment || isTarget[site.id] || !isPure(site.id))
    return;
  auto sameParameters = [&](const Function &a, const Function &b) {
    return llvm::equal(a.parameters, b.parameters, [&](VarId x, VarId y) {
      const Variable &left = program.variables[x], &right = program.variables[y];
      return left.type == right.type;
    });
  };
  for (FunctionId callee = 0; callee < program.functions.size(); ++callee) {
    const Function &function = program.functions[callee];
    if (!isPureFunction[callee] || isFixed[callee] || rank[callee] >= rank[site.function] || !isKnown(callee, site) ||
        (!isTruth && !(*function.resultType == at(site.id).type)))
      continue;
    if (at(site.id).op == Op::Call
            ? callee != at(site.id).callee && sameParameters(function, program.functions[at(site.id).callee])
            : function.parameters.empty())
      callInstead(site, callee);
  }
}

} // namespace tenon::seq
