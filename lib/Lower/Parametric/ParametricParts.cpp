//===- ParametricParts.cpp - Lowering the leaves of a parametric system ---===//

#include "ParametricLowering.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Lower/Components/VariableTypes.h"

using namespace llvm;

namespace tenon {

namespace {

class ParametricPartLowering {
public:
  ParametricPartLowering(ParametricConstant &open, Lowering &lowering, const LanguageOptions &language)
      : parametricConstant(open), lowering(lowering), language(language) {}

  SystemParts run() {
    for (auto [leaf, own] : zip(parametricConstant.system.leaves, parametricConstant.leaves)) {
      parts.programs.push_back(leaf.component ? lowerComponentLeaf(leaf, own) : lowerProcessLeaf(leaf, own));
      if (diagnostics.hasErrors())
        return {};
    }
    for (auto [program, own] : zip(parts.programs, parametricConstant.leaves))
      applyInitializer(own.initializer, program, program);
    size_t memories = count_if(parts.programs, std::mem_fn(&Program::isShared));
    applyInitializer(parametricConstant.sharedInitializer, MutableArrayRef(parts.programs).take_back(memories),
                     MutableArrayRef(parts.programs).drop_back(memories));
    for (auto [program, own] : zip(parts.programs, parametricConstant.leaves))
      simplify(program, own);
    return std::move(parts);
  }

private:
  static VariableModel makeGeneratedVariable(StringRef name, DataType type, const ir::ConstantRef &initial) {
    return ir::columnsOf({.name = name.str(),
                          .type = type,
                          .storage = ir::Storage::Own,
                          .initial = initial,
                          .isLoopCursor = true},
                         name.str())
        .front();
  }

  static void replaceComponent(SystemLeaf &leaf, ComponentModel component) {
    auto kept = std::make_shared<std::pair<ComponentModel, std::shared_ptr<const void>>>(std::move(component),
                                                                                         leaf.operationStorage);
    leaf.component = &kept->first;
    leaf.operationStorage = kept;
  }

  Program lowerComponentLeaf(SystemLeaf &leaf, const ParametricLeaf &own) {
    ComponentModel component = *leaf.component;
    if (own.representative)
      component.variables.push_back(makeGeneratedVariable(PositionVariableName, DataType(), nullptr));
    if (const ir::VariableRef &lock = parametricConstant.passContext.splitStepLock;
        lock && is_contained(map_range(component.shared, std::mem_fn(&VariableModel::name)), lock->name))
      component.variables.push_back(makeGeneratedVariable(HoldsStepLockVariableName, lock->type, lock->initial));
    replaceComponent(leaf, std::move(component));
    return programFor(*leaf.component, {});
  }

  Program programFor(const ComponentModel &component, const ProgramOptions &options) {
    std::optional<Program> program = lowering.program(component, terms, options);
    if (!program)
      parametricConstant.passContext.reportUnsupported(component.range, "the translation has reached a limit");
    return std::move(program).value_or(Program());
  }

  /// Returns true if this process, or one that it runs in sequence, may have a parameter that depends on N. The
  /// ordinary lowering rejects a symbolic constant, but would silently mistake such a parameter for a label.
  bool mayHaveSymbolicParameter(const ProcessModel &process, const ParametricLeaf &own) const {
    auto isSymbolic = [&](const ParameterModel &one) {
      return parametricConstant.decodeFspValue(one.defaultValue).symbolic != nullptr;
    };
    return any_of(own.arguments, [](const ParametricValue &value) { return value.symbolic != nullptr; }) ||
           (usesSequentialComposition(process) && any_of(lowering.theModel().processes, [&](const ProcessModel &other) {
              return any_of(other.parameters, isSymbolic);
            }));
  }

  static bool usesSequentialComposition(const BodyModel *body) {
    return body && (!body->calls.empty() || usesSequentialComposition(body->otherwise) ||
                    any_of(body->branches,
                           [](const BodyModel::Branch &branch) { return usesSequentialComposition(branch.body); }) ||
                    any_of(body->alternatives, [](const AlternativeModel *alternative) {
                      return usesSequentialComposition(alternative->body);
                    }));
  }

  static bool usesSequentialComposition(const ProcessModel &process) {
    return any_of(process.locals, [](const LocalModel &local) { return usesSequentialComposition(local.body); });
  }

  Program lowerProcessLeaf(SystemLeaf &leaf, const ParametricLeaf &own) {
    const ProcessModel *process = lowering.theModel().findProcess(leaf.definition);
    Program program;
    if (process && !usesSequentialComposition(*process)) {
      program = lowerParametricProcess(*process, own, lowering, language, terms);
    } else if (LtsRef lts = process && mayHaveSymbolicParameter(*process, own)
                                ? nullptr
                                : lowering.process(leaf).value_or(nullptr)) {
      program = programOf(*lts, leaf.name);
    } else {
      parametricConstant.passContext.reportUnsupported(
          leaf.range, "'" + leaf.definition + "' runs other processes in sequence, and may depend on " +
                          parametricConstant.passContext.sizeConstantName);
    }
    if (own.representative) {
      ProgramVariable &position =
          program.variables.emplace_back(programVariableOfType(PositionVariableName.str(), DataType()));
      position.isScratch = true;
      position.sourcePath = std::make_shared<const ColumnPath>(ColumnPath{position.name});
    }
    ComponentModel component;
    component.name = component.declaredName = leaf.definition;
    component.checked = component.code = std::make_shared<const ir::Unit>();
    component.alphabet = program.events;
    for (const ProgramVariable &variable : program.variables)
      component.variables.push_back(makeGeneratedVariable(variable.name, DataType(), nullptr));
    replaceComponent(leaf, std::move(component));
    return program;
  }

  /// Returns an initial value, replaced by the least value where computing it fails. An out-of-range value would leave
  /// no initial state from which to report the failure.
  Term valueOrLeastOnFailure(const ProgramVariable &variable, Term value, Term defined) {
    return variable.low && defined ? terms.ifThenElse(defined, value, constantOf(terms, valueNearestZero(variable)))
                                   : value;
  }

  /// Sets the initial values of the variables of `owners`. If computing one fails, each of the `reporters` gets a step
  /// to ERROR from its initial location. They differ from `owners` for shared variables, whose owner has no steps.
  void applyInitializer(const ComponentModel *initializer, MutableArrayRef<Program> owners,
                        MutableArrayRef<Program> reporters) {
    if (!initializer)
      return;
    Program code = programFor(*initializer, {.clean = false});
    if (code.transitions.size() != 1 || !code.transitions.front().action.variablesRead().empty())
      return parametricConstant.passContext.reportUnsupported(
          {}, "an initial value depends on " + parametricConstant.passContext.sizeConstantName + ", and is no formula");
    const ProgramAction &action = code.transitions.front().action;
    for (const ProgramAction::Store &store : action.stores)
      for (Program &owner : owners)
        for (ProgramVariable &variable : owner.variables)
          if (variable.isShared == owner.isShared && variable.name == code.variables[store.variable].name)
            variable.initial = valueOrLeastOnFailure(variable, store.value, action.defined);
    if (!action.defined)
      return;
    ProgramAction failure = ProgramAction::constraint(terms.boolean(false));
    failure.defined = action.defined;
    failure.failureCauses = action.failureCauses;
    SMRange range = action.failureCauses.causes.empty() ? SMRange() : action.failureCauses.causes.front().range;
    for (Program &reporter : reporters) {
      reporter.transitions.push_back({reporter.initial, failure, reporter.initial, range, {}});
      sortBySourceLocation(reporter);
    }
  }

  void simplify(Program &program, const ParametricLeaf &own) {
    ParametricSimplifier simplified(terms, parametricConstant.passContext, own.representative);
    Term symbol = termOfSymbol(ir::positionSymbol(), terms), position = symbol;
    for (auto [id, variable] : enumerate(program.variables))
      if (variable.isScratch && variable.name == PositionVariableName)
        position = terms.variable(id, variable.sort);
    for (ProgramTransition &transition : program.transitions)
      transition.action.rewrite([&](Term term) { return terms.instantiate(simplified(term), symbol, position); });
    // Initial values keep the position symbol until the variables have their system-wide IDs.
    for (ProgramVariable &variable : program.variables)
      variable.initial = simplified(variable.initial);
    std::vector<ProgramVariable> variables = program.variables;
    program = cleaned(std::move(program), variables, terms);
  }

  ParametricConstant &parametricConstant;
  Lowering &lowering;
  const LanguageOptions &language;
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  SystemParts parts{std::make_shared<TermContext>(), {}};
  TermContext &terms = *parts.terms;
};

} // namespace

SystemParts lowerParametricParts(ParametricConstant &open, Lowering &lowering, const LanguageOptions &language) {
  return ParametricPartLowering(open, lowering, language).run();
}

} // namespace tenon
