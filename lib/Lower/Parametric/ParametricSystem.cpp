//===- ParametricSystem.cpp - A system for every N ------------------------===//
//
// These constructs keep the symbol N:
// - A constant, an argument or an initializer becomes an expression over N and the member's position.
// - A range from a number to N plus a number becomes an `int` whose stores are checked. An array or a set over it
//   becomes a flat array whose indices are checked against N.
// - A `spawn` in a counted loop becomes one flag per iteration, and a wait on a condition variable a spurious wakeup.
// - A quantifier, `count` or `sum` between steps becomes a loop that reads one value in each step.
// - An atomic loop over the threads becomes binders if its iterations are independent, or else steps under a lock.
// - `w[1..N]` becomes one label for each representative, and an index of a process up to N becomes a variable.
//
// Any other use is an obstacle. The ordinary analysis sees no value for a name that depends on N, so an unforeseen use
// is an error. But constants also influence some things silently. For each of these, one file accepts what is the same
// for all N, and declines the rest: which threads exist (ParametricAlwaysPassed.cpp), the alphabet
// (ParametricNames.cpp), the calls and choices that contribute to it (ParametricUses.cpp), whether an initializer holds
// from the start (ParametricInstances.cpp), whether a buffer is shared (ParametricBuffers.cpp), and whether two labels
// are equal (ParametricAlphabets.cpp).
//
//===----------------------------------------------------------------------===//

#include "ParametricLowering.h"

#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Front/Sema/Sema.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/SourceText.h"

using namespace llvm;

namespace tenon {

namespace {

/// Completes a ParametricSystem whose programs are set, by recording its arrays, initial condition and invariant
/// violation.
class ParametricSystemFinisher {
public:
  ParametricSystemFinisher(ParametricSystem &system, const ParametricConstant &parametric)
      : system(system), parametric(parametric) {}

  void run() {
    VariableId id = 0;
    for (const SystemLeaf &leaf : parametric.system.leaves)
      for (const VariableModel &column : leaf.component->variables)
        recordVariable(id++, column);
    system.size = terms.variable(id - parametric.system.leaves.back().component->variables.size(), Sort::integer());
    if (Term all = substituteSizeSymbol(simplifier(terms.andOf(initialConditions))); all != terms.boolean(true))
      programs.initially = all;
    Term isWithinStep = guardSplitSteps(system, parametric);
    if (parametric.invariant) {
      addMemberVariableArrays(*parametric.invariant);
      system.violation =
          substituteSizeSymbol(terms.andOf({terms.notOf(isWithinStep), terms.notOf(termOf(*parametric.invariant))}));
      system.violationRange = parametric.invariant->range;
    }
    for (ProgramVariable &variable : programs.variables)
      variable.initial = substituteSizeSymbol(variable.initial);
    for (Program &program : programs.components)
      for (ProgramTransition &transition : program.transitions)
        transition.action.rewrite([&](Term term) { return substituteSizeSymbol(term); });
  }

private:
  Term substituteSizeSymbol(Term term) { return term ? terms.instantiate(term, sizeSymbol, system.size) : nullptr; }

  void recordVariable(VariableId id, const VariableModel &column) {
    ProgramVariable &variable = programs.variables[id];
    Term length = terms.integer(column.type.size());
    if (ir::isParametricContainer(column.type)) {
      uint32_t width = column.type.size() / DataType::array(DataType(), column.type.index()).size();
      system.arrays.push_back({id, ir::sizeOffsetOf(column.type), width});
      length =
          terms.multiply(terms.integer(width), terms.add(sizeSymbol, terms.integer(ir::sizeOffsetOf(column.type))));
    }
    if (Term position =
            variable.initial ? findGeneratedVariable(programs, variable.component, PositionVariableName) : nullptr)
      variable.initial = terms.instantiate(variable.initial, termOfSymbol(ir::positionSymbol(), terms), position);
    // Do not constrain a local's initial value to its range. A local is usually assigned before it is read, and extra
    // initial values only overapproximate.
    if (variable.initial || column.isLocal || !column.sourceType.parametricOffset())
      return;
    ExprToTermTranslator ranges(terms, {}, {});
    Term whole = terms.variable(id, variable.sort), at = terms.index(0, std::nullopt, std::nullopt);
    Term isOutside = terms.notOf(
        ranges.inParametricRangeCondition(column.type.isArray() ? terms.select(whole, at) : whole, column.sourceType));
    if (column.type.isArray())
      isOutside = terms.bind(TermOp::Exists, at, terms.integer(0), terms.add(length, terms.integer(-1)),
                             terms.boolean(true), isOutside);
    initialConditions.push_back(terms.notOf(isOutside));
  }

  void addMemberVariableArrays(const ir::Expr &condition) {
    auto count = static_cast<VariableId>(programs.variables.size());
    auto note = [&](const ir::Expr &e) {
      if (e.op != ir::Op::Variable || e.variable->storage != ir::Storage::Observed)
        return;
      VariableId id = idOfIrVariable(*e.variable);
      if (id < count || !arrayOfMemberVariable.try_emplace(id, programs.variables.size()).second)
        return;
      system.memberVariableArrays.push_back({arrayOfMemberVariable[id], id - count});
      ProgramVariable all = programs.variables[id - count];
      all.name = "each " + all.name;
      all.sort = sortOf(e.type);
      all.initial = nullptr;
      all.component = programs.components.size() - 1;
      all.isScratch = all.isShared = true;
      programs.variables.push_back(std::move(all));
    };
    walk(condition, {.expression = note});
  }

  /// Returns a term that holds where the condition is defined and true.
  Term termOf(const ir::Expr &condition) {
    ExprToTermTranslator expressions(terms, programs.variables, [&](const ir::Variable &variable) {
      VariableId id = idOfIrVariable(variable);
      return arrayOfMemberVariable.contains(id) ? arrayOfMemberVariable.lookup(id) : id;
    });
    DefinedTerm lowered = expressions.lower(condition);
    if (expressions.unboundedLoopError)
      parametric.passContext.reportUnsupported(
          expressions.unboundedLoopError->range,
          "a condition loops over the threads in rounds that depend on each other");
    return simplifier(terms.andOf({lowered.defined, lowered.value}));
  }

  ParametricSystem &system;
  const ParametricConstant &parametric;
  ProgramSystem &programs = system.programs;
  TermContext &terms = *programs.terms;
  Term sizeSymbol = termOfSymbol(ir::sizeSymbol(), terms);
  ParametricSimplifier simplifier{terms, parametric.passContext, std::nullopt};
  VariableIdMapper idOfIrVariable = systemVariableIdMapper(parametric.system);
  DenseMap<VariableId, VariableId> arrayOfMemberVariable; ///< Maps the ID under which the invariant reads a variable of
                                                          ///< an arbitrary member to its MemberVariableArray.
  std::vector<Term> initialConditions;
};

} // namespace

static std::string whyNotParametric(const Model &model, StringRef system, StringRef property) {
  // Feature::Initially is unsupported, since an `initially` applies only at the sizes where the system uses its
  // variables.
  constexpr FeatureSet SupportedFeatures{Feature::Invariant, Feature::Acceptance, Feature::Fairness,
                                         Feature::StepArguments, Feature::StepValues};
  if (!model.analyzeAgain)
    return "the model has no source";
  if (!model.findDefinition(system) && system != defaultSystemName(model))
    return "'" + system.str() + "' is no system";
  const ProcessModel *process = model.findProcess(property);
  if (!property.empty() && !isInvariant(property, model) &&
      !(process && process->modifiers.property && !isTarget(property)))
    return "'" + property.str() + "' is neither an invariant nor a `property` over actions";
  return whyDeclined(featuresOf(system, property, model), SupportedFeatures);
}

/// Gives the representatives the user-visible names `w[i]` and `w[j]`.
static void nameRepresentatives(ParametricConstant &parametric) {
  for (SystemLeaf &leaf : parametric.system.leaves) {
    leaf.shownName.clear();
    for (PathPart part : leaf.prefix)
      if (std::optional<MemberIndex> member = parametric.memberIndexIn(part))
        if (size_t at = leaf.name.find("." + part.text().str()); at != std::string::npos)
          leaf.name.replace(at, part.text().size() + 1, member->representativeNumber == 0 ? "[i]" : "[j]");
  }
}

static std::optional<ParametricSystem> lowerReanalyzedModel(const Model &model, DiagnosticEngine &diagnostics,
                                                            const Budget &budget, const LanguageOptions &language) {
  ParametricConstant &parametric = *model.parametric;
  if (std::string why = whyPeeksUndefined(parametric.system, model); !why.empty())
    parametric.passContext.reportUnsupported({}, why);
  nameRepresentatives(parametric);
  Lowering lowering(model, diagnostics, budget, language);
  SystemParts parts = lowerParametricParts(parametric, lowering, language);
  checkParametricAlphabets(parametric, parts.programs, model);
  if (diagnostics.hasErrors())
    return std::nullopt;
  Lowered<ProgramSystem> programs = joinParts(parametric.system, std::move(parts), lowering, {.keepsChoices = true});
  if (!programs)
    return std::nullopt;
  ParametricSystem system{.programs = std::move(*programs), .minimumSize = parametric.passContext.minSize};
  findFamilies(system, parametric);
  // Ignore 32-bit overflow only if N counts threads or copies, since it then stays far below that limit.
  if (system.families.empty() && parametric.passContext.overflowProneRange.isValid())
    parametric.passContext.reportUnsupported(parametric.passContext.overflowProneRange,
                                             "FSP computes this with 32 bits, which a large " +
                                                 parametric.passContext.sizeConstantName + " may exceed");
  ParametricSystemFinisher(system, parametric).run();
  return diagnostics.hasErrors() ? std::nullopt : std::optional(std::move(system));
}

/// Converts the first error to an obstacle. `clauses` holds the messages of the constructs that were reported as
/// unsupported. The model has no errors for a concrete N, so any other error is also due to the symbolic N.
static ParametricObstacle firstObstacleIn(const DiagnosticEngine &diagnostics, const StringSet<> &clauses,
                                          StringRef constant) {
  for (const Diagnostic &error : diagnostics.all()) {
    if (error.severity != Severity::Error)
      continue;
    if (clauses.contains(error.message))
      return {error.range, error.message};
    constexpr size_t MaxQuotedLength = 40;
    std::string text = sourceText(error.range);
    return {error.range, (text.empty() || text.size() > MaxQuotedLength ? "this" : "`" + text + "`") +
                             " can only be translated for a fixed " + constant.str()};
  }
  return {{}, "the translation has reached a limit"};
}

std::variant<ParametricSystem, ParametricObstacle> lowerParametricSystem(const Model &model, const SourceMgr &sources,
                                                                         StringRef constant, StringRef system,
                                                                         StringRef property, const Budget &budget) {
  if (std::string why = whyNotParametric(model, system, property); !why.empty())
    return ParametricObstacle{{}, why};
  DiagnosticEngine diagnostics(sources);
  StringSet<> clauses;
  auto parametric = std::make_shared<ParametricConstant>();
  parametric->concreteModel = &model;
  parametric->systemName = system;
  parametric->propertyName = property;
  parametric->passContext.sizeConstantName = constant;
  parametric->passContext.reportUnsupported = [&](SMRange range, const Twine &clause) {
    clauses.insert(clause.str());
    diagnostics.error(range, clause);
  };
  LanguageOptions language;
  auto change = [&](SemaOptions &options) {
    options.parametricConstant = parametric;
    language = options.language;
  };
  std::shared_ptr<const Model> again = model.analyzeAgain(change, diagnostics);
  std::optional<ParametricSystem> result =
      again ? lowerReanalyzedModel(*again, diagnostics, budget, language) : std::nullopt;
  parametric->passContext.reportUnsupported = nullptr;
  if (!result)
    return firstObstacleIn(diagnostics, clauses, constant);
  result->keptAliveModel = again;
  return std::move(*result);
}

} // namespace tenon
