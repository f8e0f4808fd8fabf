//===- DraftAtoms.cpp - The atoms of inferred clauses ---------------------===//

#include "DraftAtoms.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/SourceText.h"

#include "llvm/Support/FormatVariadic.h"

#include <numeric>

using namespace llvm;

namespace tenon::rely {

std::set<int64_t> SystemWithViews::valuesOf(VariableId id) const {
  RowLayout layout(programs.variables);
  size_t first = programs.components.size() + layout.offset(id);
  std::set<int64_t> values;
  for (auto [slots, pieces] : zip(graph.slots, graph.pieces))
    for (auto [position, slot] : enumerate(slots))
      if (slot >= first && slot < first + layout.size(id))
        for (const StateRow &piece : pieces)
          values.insert(piece[position]);
  return values;
}

bool isNameable(const VariableModel &own) {
  return !own.isLocal && !own.isScratch && (own.initial || own.type.isFinite());
}

namespace {

class AtomCollector {
public:
  AtomCollector(StringRef definition, const SystemWithViews &system, Lowering &lowering)
      : definition(definition), system(system), lowering(lowering) {}
  std::vector<Atom> run();

private:
  /// A variable, or a member or element of one, such as `q.head` or `flag[i]`. `firstVariable` is the first program variable that stores it.
  struct Part {
    std::string text;
    DataType type;
    VariableId column;
  };

  void add(const std::string &text, bool isInvariantName = false) {
    if (known.insert(text).second)
      atoms.push_back({text, isInvariantName});
  }
  const ProgramVariable &columnOf(const Part &part) const { return system.programs.variables[part.column]; }
  void findIdentities(const ComponentModel &component);
  bool namesOwnVariables(const ir::Expr &condition) const;
  void addTest(const ir::Expr &e);
  void addCode(const ComponentModel &component);
  void addInvariants();
  void addPart(const Part &part);
  void addNumber(const Part &part);
  void addElements(const Part &array);

  StringRef definition;
  const SystemWithViews &system;
  Lowering &lowering;
  std::vector<std::string> identities; ///< The names of the parameters that differ between the instances, such as a thread number.
  std::vector<Part> numbers;
  std::vector<Atom> atoms;
  StringSet<> known;
};

} // namespace

void AtomCollector::findIdentities(const ComponentModel &component) {
  auto isNumber = [](const ir::ExprRef &value) { return value && value->constant && value->type.isScalar(); };
  for (const SystemLeaf &leaf : system.source.leaves)
    if (leaf.definition == definition)
      for (auto [own, other] : zip(component.constants, leaf.component->constants))
        if (isNumber(own.second) && isNumber(other.second) && own.second->number() != other.second->number() &&
            !is_contained(identities, own.first))
          identities.push_back(own.first.str());
}

/// Returns true if a condition mentions a thread's own variables. Such a clause would need a separate premise for each
/// instance.
bool AtomCollector::namesOwnVariables(const ir::Expr &condition) const {
  ArrayRef<SystemLeaf> leaves = system.source.leaves;
  return ir::mentions(condition, [&](const ir::Variable &variable) {
    return variable.storage == ir::Storage::Observed && !leaves[variable.leaf % leaves.size()].component->isShared;
  });
}

void AtomCollector::addTest(const ir::Expr &e) {
  bool isTest = ir::isComparison(e.op) || is_contained({ir::Op::In, ir::Op::Forall, ir::Op::Exists}, e.op) ||
                (e.op == ir::Op::Element && e.type == DataType::boolean());
  if (isTest && e.range.isValid() && !e.constant && e.effects.isPure() && !namesOwnVariables(e))
    add(sourceText(e.range));
}

void AtomCollector::addCode(const ComponentModel &component) {
  auto addAssignment = [&](const ir::Stmt &s) {
    if (s.kind != ir::Stmt::Kind::Assign || s.target->type == DataType::boolean())
      return;
    const ir::Expr &value = *s.value();
    bool isSimple =
        value.constant ||
        is_contained({ir::Op::Variable, ir::Op::Element, ir::Op::Member, ir::Op::Add, ir::Op::Subtract}, value.op);
    if (isSimple && s.target->range.isValid() && value.range.isValid())
      add(sourceText(s.target->range) + " == " + sourceText(value.range));
  };
  ir::walk(*component.checked, {addAssignment, [&](const ir::Expr &e) { addTest(e); }, /*entersCalls=*/true});
}

void AtomCollector::addInvariants() {
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  for (const ObserverModel *invariant :
       invariantsOf(system.source.name, lowering.theModel(), diagnostics.sourceManager())) {
    bool isAboutShared = true;
    for (const std::shared_ptr<const UnboundConstraint> &unbound : invariant->conditions) {
      ir::ExprRef condition = bindCondition(*unbound, system.source, diagnostics);
      isAboutShared &= condition && !namesOwnVariables(*condition);
      if (condition)
        ir::walk(*condition, {.expression = [&](const ir::Expr &e) { addTest(e); }});
    }
    if (isAboutShared)
      add(invariant->name, /*isInvariantName=*/true);
  }
}

/// Returns true if a step adds to the variable or compares it with `<` or `<=`. Inequalities on mere identifiers, such as thread numbers, would give clauses that are true but hard to understand.
static bool isQuantity(VariableId id, const ProgramSystem &programs) {
  auto computes = [](Term term) { return term->op() == TermOp::Add; };
  auto uses = [&](Term term) {
    return (computes(term) || term->op() == TermOp::Less || term->op() == TermOp::LessEqual) &&
           is_contained(variablesOf(term), id);
  };
  for (const Program &program : programs.components)
    for (const ProgramTransition &step : program.transitions) {
      for (const ProgramAction::Store &store : step.action.stores)
        if (store.variable == id && any_of(subtermsOf(store.value), computes))
          return true;
      if (any_of(step.action.terms(), [&](Term term) { return any_of(subtermsOf(term), uses); }))
        return true;
    }
  return false;
}

void AtomCollector::addNumber(const Part &part) {
  for (const std::string &identity : identities)
    add(part.text + " == " + identity);
  for (const Part &other : numbers)
    if (columnOf(part).isShared || columnOf(other).isShared)
      for (const char *relation : {" == ", " <= ", " >= "})
        add(other.text + relation + part.text);
  numbers.push_back(part);
  if (isQuantity(part.column, system.programs))
    for (const char *change : {"{0} >= old({0})", "{0} <= old({0})", "{0} == old({0}) + 1", "{0} == old({0}) - 1"})
      add(formatv(change, part.text));
  if (!columnOf(part).isShared)
    return;
  std::set<int64_t> values = system.valuesOf(part.column);
  int64_t least = *values.begin(), stride = 0;
  add(formatv("{0} >= {1}", part.text, least));
  add(formatv("{0} <= {1}", part.text, *values.rbegin()));
  for (int64_t value : values)
    stride = least < 0 ? 1 : std::gcd(stride, value - least);
  if (stride > 1 && values.size() > 2)
    add(formatv("{0} % {1} == {2}", part.text, stride, least % stride));
  if (Term initial = columnOf(part).initial; initial && isConstant(initial))
    add(part.text + " == " + printValue({initial->sort(), {initial->constant()}}));
}

void AtomCollector::addElements(const Part &array) {
  constexpr uint32_t FewElements = 4;
  DataType index = array.type.index();
  for (const std::string &identity : identities) {
    addPart({array.text + "[" + identity + "]", array.type.element(), array.column});
    add(formatv("forall [{0}:{1}] ({0} == {2} || {3}[{0}] == old({3}[{0}]))", identity == "i" ? "j" : "i", index.name(),
                identity, array.text));
  }
  for (uint32_t i = 0; identities.empty() && array.type.size() <= FewElements && i < array.type.size(); ++i)
    addPart(
        {array.text + "[" + textOf(index, index.valueAt(DynamicAPInt(i))) + "]", array.type.element(), array.column});
}

void AtomCollector::addPart(const Part &part) {
  const auto &[text, type, column] = part;
  if (columnOf(part).written->isMutex && type.isScalar()) {
    add("holds(" + text + ")");
    add(text);
    return;
  }
  add(formatv("{0} == old({0})", text));
  if (type == DataType::boolean()) {
    add(text);
  } else if (type.isScalar() && !type.isEnum()) {
    addNumber(part);
  } else if (type.isArray()) {
    addElements(part);
  } else if (type.isOption()) {
    add(text + " == none");
  } else if (type.is(DataType::Kind::Record)) {
    for (auto [field, member] : enumerate(type.members()))
      addPart({formatv("{0}.{1}", text, member).str(), type.part(field), column + type.columnOf(field)});
  } else if (type.isContainer()) {
    for (const char *change : {"{0} >= old({0})", "{0} <= old({0})", "#{0} >= old(#{0})", "#{0} <= old(#{0})"})
      add(formatv(change, text));
    for (const std::string &identity : identities) {
      add(formatv("{0} in {1}", identity, text));
      add(formatv("({0} in {1}) == old({0} in {1})", identity, text));
      add(formatv("{1} - {{{0}} == old({1}) - {{{0}}", identity, text));
    }
  }
}

std::vector<Atom> AtomCollector::run() {
  ArrayRef<SystemLeaf> leaves = system.source.leaves;
  const SystemLeaf *own = find_if(leaves, [&](const SystemLeaf &leaf) { return leaf.definition == definition; });
  add("true"); // A contract needs at least one clause.
  findIdentities(*own->component);
  addInvariants();
  StringSet<> walked;
  VariableId id = 0;
  for (const SystemLeaf &leaf : leaves) {
    if (!leaf.component)
      continue;
    if (leaf.component->checked && !leaf.component->isBuffer && walked.insert(leaf.definition).second)
      addCode(*leaf.component);
    for (const VariableModel &column : leaf.component->variables) {
      if ((&leaf == own || leaf.component->isShared) && isNameable(column) && column.written.column == 0 &&
          system.programs.variables[id].written)
        addPart({column.written.root, column.written.type, id});
      ++id;
    }
  }
  return std::move(atoms);
}

std::vector<Atom> atomsFor(StringRef definition, const SystemWithViews &system, Lowering &lowering) {
  return AtomCollector(definition, system, lowering).run();
}

} // namespace tenon::rely
