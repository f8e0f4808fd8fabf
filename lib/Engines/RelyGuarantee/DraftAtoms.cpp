//===- DraftAtoms.cpp - The atoms of inferred clauses ---------------------===//

#include "DraftAtoms.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/SourceText.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/FormatVariadic.h"

#include <numeric>

using namespace llvm;

namespace tenon::rely {

std::set<int64_t> SystemWithViews::valuesOf(VariableId id) const {
  RowLayout layout(programs.variables);
  size_t first = programs.components.size() + layout.offset(id);
  std::set<int64_t> values;
  for (auto [slots, pieces] : zip(graph.slotsOfThread, graph.localStates))
    for (auto [position, slot] : enumerate(slots))
      if (slot >= first && slot < first + layout.size(id))
        for (const StateRow &piece : pieces)
          values.insert(piece[position]);
  return values;
}

bool canContractMention(const VariableModel &own) {
  return !own.isLocal && !own.isScratch && (own.initial || own.type.isFinite());
}

namespace {

class AtomCollector {
public:
  AtomCollector(StringRef definition, const SystemWithViews &system, Lowering &lowering)
      : definition(definition), system(system), lowering(lowering) {}
  std::vector<Atom> run();

private:
  /// A variable, or a member or element of one, such as `q.head` or `flag[i]`. `firstVariable` is the first program
  /// variable that stores it.
  struct AccessPath {
    std::string text;
    DataType type;
    VariableId firstVariable;
  };

  void addAtom(const std::string &text, bool isInvariantName = false) {
    if (seenAtomTexts.insert(text).second)
      atoms.push_back({text, isInvariantName});
  }
  const ProgramVariable &programVariableOf(const AccessPath &part) const {
    return system.programs.variables[part.firstVariable];
  }
  void findVaryingParameters(const ComponentModel &component);
  bool mentionsThreadLocals(const ir::Expr &condition) const;
  void addAtomIfTest(const ir::Expr &e);
  void addAtomsFromCode(const ComponentModel &component);
  void addAtomsFromInvariants();
  void addAtomsForValue(const AccessPath &part);
  void addAtomsForNumber(const AccessPath &part);
  void addAtomsForElements(const AccessPath &array);

  StringRef definition;
  const SystemWithViews &system;
  Lowering &lowering;
  std::vector<std::string>
      varyingParameters; ///< The names of the parameters that differ between the instances, such as a thread number.
  std::vector<AccessPath> numericPaths;
  std::vector<Atom> atoms;
  StringSet<> seenAtomTexts;
};

} // namespace

void AtomCollector::findVaryingParameters(const ComponentModel &component) {
  auto isNumber = [](const ir::ExprRef &value) { return value && value->constant && value->type.isScalar(); };
  for (const SystemLeaf &leaf : system.systemModel.leaves)
    if (leaf.definition == definition)
      for (auto [own, other] : zip(component.constants, leaf.component->constants))
        if (isNumber(own.second) && isNumber(other.second) &&
            own.second->constantInteger() != other.second->constantInteger() &&
            !is_contained(varyingParameters, own.first))
          varyingParameters.push_back(own.first.str());
}

/// Returns true if a condition mentions a thread's own variables. Such a clause would need a separate premise for each
/// instance.
bool AtomCollector::mentionsThreadLocals(const ir::Expr &condition) const {
  ArrayRef<SystemLeaf> leaves = system.systemModel.leaves;
  return ir::mentionsVariable(condition, [&](const ir::Variable &variable) {
    return variable.storage == ir::Storage::Observed && !leaves[variable.ownerLeaf % leaves.size()].component->isShared;
  });
}

void AtomCollector::addAtomIfTest(const ir::Expr &e) {
  bool isTest = ir::isComparison(e.op) || is_contained({ir::Op::In, ir::Op::Forall, ir::Op::Exists}, e.op) ||
                (e.op == ir::Op::Element && e.type == DataType::boolean());
  if (isTest && e.range.isValid() && !e.constant && e.effects.isPure() && !mentionsThreadLocals(e))
    addAtom(sourceText(e.range));
}

void AtomCollector::addAtomsFromCode(const ComponentModel &component) {
  auto addAssignment = [&](const ir::Stmt &s) {
    if (s.kind != ir::Stmt::Kind::Assign || s.target->type == DataType::boolean())
      return;
    const ir::Expr &value = *s.value();
    bool isSimple =
        value.constant ||
        is_contained({ir::Op::Variable, ir::Op::Element, ir::Op::Member, ir::Op::Add, ir::Op::Subtract}, value.op);
    if (isSimple && s.target->range.isValid() && value.range.isValid())
      addAtom(sourceText(s.target->range) + " == " + sourceText(value.range));
  };
  ir::walk(*component.checked, {addAssignment, [&](const ir::Expr &e) { addAtomIfTest(e); }, /*entersCalls=*/true});
}

void AtomCollector::addAtomsFromInvariants() {
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  for (const ObserverModel *invariant :
       invariantsOf(system.systemModel.name, lowering.theModel(), diagnostics.sourceManager())) {
    bool isAboutShared = true;
    for (const std::shared_ptr<const UnboundConstraint> &unbound : invariant->conditions) {
      ir::ExprRef condition = bindCondition(*unbound, system.systemModel, diagnostics);
      isAboutShared &= condition && !mentionsThreadLocals(*condition);
      if (condition)
        ir::walk(*condition, {.expression = [&](const ir::Expr &e) { addAtomIfTest(e); }});
    }
    if (isAboutShared)
      addAtom(invariant->name, /*isInvariantName=*/true);
  }
}

/// Returns true if a step adds to the variable or compares it with `<` or `<=`. Inequalities on mere identifiers, such
/// as thread numbers, would give clauses that are true but hard to understand.
static bool isUsedArithmetically(VariableId id, const ProgramSystem &programs) {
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

void AtomCollector::addAtomsForNumber(const AccessPath &part) {
  for (const std::string &identity : varyingParameters)
    addAtom(part.text + " == " + identity);
  for (const AccessPath &other : numericPaths)
    if (programVariableOf(part).isShared || programVariableOf(other).isShared)
      for (const char *relation : {" == ", " <= ", " >= "})
        addAtom(other.text + relation + part.text);
  numericPaths.push_back(part);
  if (isUsedArithmetically(part.firstVariable, system.programs))
    for (const char *change : {"{0} >= old({0})", "{0} <= old({0})", "{0} == old({0}) + 1", "{0} == old({0}) - 1"})
      addAtom(formatv(change, part.text));
  if (!programVariableOf(part).isShared)
    return;
  std::set<int64_t> values = system.valuesOf(part.firstVariable);
  int64_t least = *values.begin(), stride = 0;
  addAtom(formatv("{0} >= {1}", part.text, least));
  addAtom(formatv("{0} <= {1}", part.text, *values.rbegin()));
  for (int64_t value : values)
    stride = least < 0 ? 1 : std::gcd(stride, value - least);
  if (stride > 1 && values.size() > 2)
    addAtom(formatv("{0} % {1} == {2}", part.text, stride, least % stride));
  if (Term initial = programVariableOf(part).initial; initial && isConstant(initial))
    addAtom(part.text + " == " + printValue({initial->sort(), {initial->constant()}}));
}

void AtomCollector::addAtomsForElements(const AccessPath &array) {
  DataType index = array.type.index();
  for (const std::string &identity : varyingParameters) {
    addAtomsForValue({array.text + "[" + identity + "]", array.type.element(), array.firstVariable});
    addAtom(formatv("forall [{0}:{1}] ({0} == {2} || {3}[{0}] == old({3}[{0}]))", identity == "i" ? "j" : "i",
                    index.name(), identity, array.text));
  }
  for (uint32_t i = 0;
       varyingParameters.empty() && array.type.size() <= tuning::MaxInferredAtomArraySize && i < array.type.size(); ++i)
    addAtomsForValue({array.text + "[" + textOf(index, index.valueAt(DynamicAPInt(i))) + "]", array.type.element(),
                      array.firstVariable});
}

void AtomCollector::addAtomsForValue(const AccessPath &part) {
  const auto &[text, type, column] = part;
  if (programVariableOf(part).sourcePath->isMutex && type.isScalar()) {
    addAtom("holds(" + text + ")");
    addAtom(text);
    return;
  }
  addAtom(formatv("{0} == old({0})", text));
  if (type == DataType::boolean()) {
    addAtom(text);
  } else if (type.isScalar() && !type.isEnum()) {
    addAtomsForNumber(part);
  } else if (type.isArray()) {
    addAtomsForElements(part);
  } else if (type.isOption()) {
    addAtom(text + " == none");
  } else if (type.is(DataType::Kind::Record)) {
    for (auto [field, member] : enumerate(type.memberNames()))
      addAtomsForValue(
          {formatv("{0}.{1}", text, member).str(), type.part(field), column + type.firstColumnOfField(field)});
  } else if (type.isContainer()) {
    for (const char *change : {"{0} >= old({0})", "{0} <= old({0})", "#{0} >= old(#{0})", "#{0} <= old(#{0})"})
      addAtom(formatv(change, text));
    for (const std::string &identity : varyingParameters) {
      addAtom(formatv("{0} in {1}", identity, text));
      addAtom(formatv("({0} in {1}) == old({0} in {1})", identity, text));
      addAtom(formatv("{1} - {{{0}} == old({1}) - {{{0}}", identity, text));
    }
  }
}

std::vector<Atom> AtomCollector::run() {
  ArrayRef<SystemLeaf> leaves = system.systemModel.leaves;
  const SystemLeaf *own = find_if(leaves, [&](const SystemLeaf &leaf) { return leaf.definition == definition; });
  addAtom("true"); // A contract needs at least one clause.
  findVaryingParameters(*own->component);
  addAtomsFromInvariants();
  StringSet<> walked;
  VariableId id = 0;
  for (const SystemLeaf &leaf : leaves) {
    if (!leaf.component)
      continue;
    if (leaf.component->checked && !leaf.component->isBuffer && walked.insert(leaf.definition).second)
      addAtomsFromCode(*leaf.component);
    for (const VariableModel &column : leaf.component->variables) {
      if ((&leaf == own || leaf.component->isShared) && canContractMention(column) &&
          column.sourcePath.columnIndex == 0 && system.programs.variables[id].sourcePath)
        addAtomsForValue({column.sourcePath.variableName, column.sourcePath.variableType, id});
      ++id;
    }
  }
  return std::move(atoms);
}

std::vector<Atom> candidateAtomsFor(StringRef definition, const SystemWithViews &system, Lowering &lowering) {
  return AtomCollector(definition, system, lowering).run();
}

} // namespace tenon::rely
