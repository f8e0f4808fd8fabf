//===- Analyzer.h - The state of one semantic analysis --------------------===//
//
// The Analyzer is one class that is implemented in many files. Its members are grouped below by the file that defines
// them. The checkers of data, and the elaborators of automata and systems, all work on this state.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_ANALYZER_H
#define TENON_LIB_FRONT_SEMA_ANALYZER_H

#include "DataSyntax.h"
#include "Declarations.h"
#include "MeaningRecorder.h"
#include "Scope.h"

#include "tenon/Front/Sema/Sema.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/EquivalenceClasses.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

namespace tenon {

class ComponentChecker;
class ExprChecker;
namespace ir {
struct Thread;
} // namespace ir
struct IndexDomain;

/// The maximum number of instances that a formula, progress test or fluent with quantifiers or sets can expand to.
inline constexpr size_t MaxExpandedInstances = size_t(1) << 20;

/// The processes that the language itself defines.
inline constexpr std::array<llvm::StringRef, 3> ReservedProcessNames = {"STOP", "END", "ERROR"};
inline bool isReservedProcessName(llvm::StringRef name) {
  return llvm::is_contained(ReservedProcessNames, name);
}

/// The minimum number of waiting threads that each condition variable has room for.
constexpr uint32_t MinCondWaiterSlots = 2;
/// Returns how many waiting threads the model's condition variables need room for, which is at least
/// MinCondWaiterSlots.
uint32_t condWaiterSlotsFor(const Model &model);

class Analyzer {
public:
  Analyzer(const SemaOptions &options, DiagnosticEngine &diagnostics,
           std::shared_ptr<Declarations> declared = std::make_shared<Declarations>())
      : options(options), diagnostics(diagnostics), model(std::make_unique<Model>(options.labels)),
        evaluator(*model->labels, diagnostics, options.language), declarations(std::move(declared)) {}

  std::unique_ptr<Model> run(llvm::ArrayRef<const ast::SourceFile *> files);
  bool expandSetInScopeOfFiles(llvm::ArrayRef<const ast::SourceFile *> files, const ast::LabelSet &set,
                               std::vector<LabelId> &labels);

  /// The buffered channels that are treated as `shared` because one step uses several buffers. Maps the source position
  /// of each declaration to that step. If run() adds an entry, the analysis must be repeated.
  llvm::DenseMap<const char *, llvm::SMRange> implicitlySharedChannels;
  /// The number of threads that can wait on a condition variable. If a system has more, run() must be repeated.
  uint32_t condWaiterSlots = MinCondWaiterSlots;
  /// The (component, file-level function) pairs for which the function has been checked without a caller. That is done
  /// once per component definition, while calls are checked in every instance.
  llvm::DenseSet<std::pair<const ast::ComponentDefinition *, const ast::FunctionStatement *>> functionsCheckedAlone;

  const Model *modelBeforeEdit = nullptr; ///< The model that was passed to analyzeAfterEdit(), or null.
  bool canReuseComponents = false;        ///< True if compiled components of `modelBeforeEdit` can be reused.
  /// The definitions that cannot be reused, because they are new or call a new function.
  llvm::StringSet<> changedDefinitions;

  llvm::StringSet<> stateChangingOperations; ///< The operations for which ir::Ports::operationChangesState() is true.

  using Entry = Declarations::Entry;
  using EntryTable = llvm::StringMap<Entry>;

  // Reanalysis.cpp
  /// Decides which components of `modelBeforeEdit` can be reused. Runs after the channels are declared, and before any
  /// component is checked.
  void findReusableComponents(llvm::ArrayRef<const ast::Definition *> definitions);
  /// Copies the compiled code of a type-checked component, except for its threads, from `modelBeforeEdit`. Returns
  /// false if that model has no reusable instance.
  bool reuseCompiledComponent(ComponentModel &component);

  // Sema.cpp
  void declareDefinitionName(const ast::Definition &definition);
  void declareUniqueName(llvm::StringMap<llvm::SMRange> &table, const ast::Identifier &name, llvm::StringRef what);
  void define(const ast::Definition &definition);
  void addUniqueEntry(EntryTable &table, const ast::Identifier &name, llvm::StringRef what);
  void defineRange(const ast::RangeDefinition &definition);
  void defineSet(const ast::SetDefinition &definition);
  bool expandSet(const ast::LabelSet &set, llvm::StringRef note, std::vector<LabelId> &labels);
  void defineImport(const ast::ImportDefinition &definition);
  void defineMenu(const ast::MenuDefinition &definition);
  void checkOverrides();
  void exportNamedValues(NamedValues &values) const;
  void fillModelSource(std::vector<const ast::Definition *> definitions);
  std::optional<Value> overrideValue(llvm::StringRef name, llvm::SMRange where);
  std::vector<ParameterModel> resolveParameters(llvm::ArrayRef<ast::Parameter> parameters);
  const Entry *lookupVisible(const EntryTable &table, llvm::StringRef name) const;
  Name nameOf(const ast::Identifier &identifier);

  // ResolveLabels.cpp
  const Expression *resolve(const ast::Expr &expr);
  const Expression *refuseDataInFspExpr(const ast::Expr &expr, llvm::StringRef what, llvm::SMRange where = {});
  const Expression *resolveName(const ast::NameExpr &expr);
  Expression *constantExpression(const Value &value, llvm::SMRange range);
  IndexPattern resolve(const ast::IndexSpec &index);
  void resolveNamedIndex(const ast::NameExpr &name, bool isBinding, IndexPattern &pattern);
  llvm::ArrayRef<IndexPattern> resolveIndices(llvm::ArrayRef<ast::IndexSpec> indices);
  Slot declareVariable(const ast::Identifier &variable, std::optional<Value> example = {});
  const LabelPattern *resolve(const ast::LabelElement &label);
  const SetPattern *resolve(const ast::LabelSet &set);
  llvm::ArrayRef<const RelabelPattern *> resolve(llvm::ArrayRef<const ast::RelabelClause *> clauses);
  std::optional<HidingPattern> resolve(const std::optional<ast::HidingClause> &hiding);
  enum class UpperCaseNameUse {
    SingleValue,
    RangeOrSet
  }; ///< Whether a name is used as one value, or as the values of a variable.
  void reportUndefinedUpperCaseName(llvm::StringRef name, llvm::SMRange range, UpperCaseNameUse use);
  bool areVariablesForbidden() const { return !whyVariablesAreForbidden.empty(); }
  void reportUndefinedVariable(llvm::StringRef name, llvm::SMRange range);

  // ResolveConstants.cpp
  void defineConst(const ast::ConstDefinition &definition);
  /// Evaluates an expression as a component would. Returns null, without a diagnostic, if it has no single value.
  ir::ExprRef evaluateAsComponentCode(const ast::Expr &e, std::optional<DataType> declared = {});

  // TypesInFsp.cpp
  /// Reports an error and returns true if FSP would evaluate an operator differently from a component, because an
  /// operand is a real, bits or a member of an `enum`. Only the first `known` variables in scope have values.
  bool refusesTypedOperand(const Expression &e, size_t known);
  /// Reports an error and returns true if FSP's evaluator may give `e` another value than a component's code would,
  /// because of a typed operand or a 32-bit overflow on a typed constant. `resolved` is `e` as an FSP expression.
  bool refusesIfFspValueDiffers(const ast::Expr &e, const Expression &resolved, size_t known);
  /// Applies refusesIfFspValueDiffers() to each index of a label in a component.
  bool refusesIfFspLabelDiffers(const ast::LabelElement &label, const LabelPattern &pattern, size_t known);
  /// Evaluates a number as a component would, but also allows FSP's operators. Returns nothing after an error.
  std::optional<Rational> evaluateExactNumber(const ast::Expr &e);

  // ResolveEnums.cpp
  void collectEnum(const ast::SetDefinition &definition);
  void defineEnum(const ast::SetDefinition &definition);
  /// Returns true if the type is declared with `enum`, so that its members convert to integers where needed.
  bool isCStyleEnum(DataType type) const;
  /// Resolves an FSP expression in which `true`, `false` and the members of sets are accepted as values.
  const Expression *resolveWithTypedLiterals(const ast::Expr &expr);
  /// Converts an FSP value to a constant of a type. If it does not fit, reports an error about `holder` and returns
  /// null.
  ir::ExprRef toTypedConstant(DataType type, const Value &value, const ast::Identifier &holder);
  /// Converts a scalar constant of 32 bits to an FSP value.
  Value toFspValue(const ir::Expr &constant);
  /// Returns true if a name is capitalized or declared as a constant. It then denotes a constant, unless a variable
  /// shadows it.
  bool mayBeConstant(llvm::StringRef name) const { return llvm::isUpper(name.front()) || constants.contains(name); }

  // ResolveThreads.cpp
  void collectSpawnedComponents(llvm::ArrayRef<const ast::Definition *> definitions);
  Value unknownArgument() const;
  std::optional<DataType> parameterType(const ast::ComponentDefinition &definition, const ast::Formal &parameter);
  /// Compiles the instance of a component that has the default arguments.
  void compileDefaultInstance(ComponentChecker &checker, ComponentModel &component);
  /// Instantiates the threads of a component. Returns false after an error.
  bool instantiateThreads(ComponentModel &parent);
  const ComponentModel *findOrCompileThread(const ir::Thread &thread);
  /// Reports an error and returns false if a goal names a component that can be compiled only with concrete arguments.
  bool checkNeedsNoArguments(const ast::Identifier &name);

  // ResolveProcesses.cpp
  void defineProcess(const ast::ProcessDefinition &definition);
  void declareLocalProcesses(const ast::ProcessDefinition &definition, ProcessModel &process);
  const BodyModel *resolve(const ast::ProcessBody &body, const ProcessModel &process);
  const BodyModel *resolveReference(const ast::ReferenceBody &body, const ProcessModel &process);
  void reportNonLocalProcessTarget(const ast::Identifier &target, const ProcessModel &process);
  void resolveReferenceTarget(const ast::ReferenceBody &body, const ProcessModel &process, BodyModel &reference);
  const AlternativeModel *resolve(const ast::Alternative &alternative, const ProcessModel &process);
  /// Returns the model's name for a composite, which is `||P` if `P` denotes another definition.
  Name compositeName(const ast::CompositeDefinition &definition);
  void defineComposite(const ast::CompositeDefinition &definition);
  const CompositeBodyModel *resolve(const ast::CompositeBody &body);
  void resolveDecoration(const ast::Decoration &decoration, CompositeBodyModel &body);
  bool resolveInstance(const ast::CompositeInstance &instance, CompositeBodyModel &body);
  llvm::ArrayRef<const Expression *> resolveArguments(const ast::Identifier &name,
                                                      llvm::ArrayRef<const ast::Expr *> arguments,
                                                      size_t parameterCount, llvm::SMRange declaration);

  // ResolveProperties.cpp
  void defineProgress(const ast::ProgressDefinition &definition);
  /// Saves a condition with the current scope, so that it can be resolved against each system later. Reports unknown
  /// names.
  UnboundConstraint captureCondition(const ast::Expr &e, bool allowsOld = false);
  void resolveFormulaCondition(const ast::Expr &condition, FormulaPattern &pattern);
  void defineConditionFluent(const FormulaPattern &pattern, Fluent fluent);
  void defineFluent(const ast::FluentDefinition &definition);
  void defineFormula(const ast::FormulaDefinition &definition);
  const FormulaDeclaration *declarationOf(const ast::FormulaDefinition &definition);
  const FormulaPattern *resolve(const ast::FormulaNode &formula);
  const FormulaPattern *resolveFormulaName(const ast::NameFormula &formula);
  bool forEachIndexedInstance(const ast::Identifier &name, llvm::ArrayRef<ast::IndexSpec> indices,
                              llvm::function_ref<bool(llvm::StringRef instance)> each);
  bool expandLabels(const ast::LabelElement &label, llvm::StringRef note, std::vector<LabelId> &labels);

  // ResolveComponents.cpp
  void elaborateComponentsAndData(llvm::ArrayRef<const ast::Definition *> definitions);
  void defineChannel(const ast::ChannelDefinition &definition);
  void addChannel(LabelId label, const DataType &type, llvm::SMRange range);
  const ChannelModel *findChannel(LabelId label) const;
  const ChannelModel *findChannel(llvm::StringRef name) const;
  void declareOperation(const ast::FunctionStatement &operation);
  /// Reports an error and returns false if the label is a message of a channel or an operation.
  bool checkLabelIsNotMessage(LabelId label, llvm::SMRange range);
  bool isInLibrary(llvm::SMRange place) const;
  void defineComponent(const ast::ComponentDefinition &definition);
  std::unique_ptr<ComponentChecker> typeCheckComponent(const ast::ComponentDefinition &definition,
                                                       llvm::ArrayRef<Value> arguments, ComponentModel &result);
  const ComponentModel *findOrCompileComponent(const Name &name, llvm::ArrayRef<Value> arguments);
  void elaborateObserver(const ast::ProcessDefinition &definition);
  void flattenSystems(bool hasGoals);
  void flattenComposites();
  void addConstraintsToDefaultSystem();
  void warnUnusedChannels();
  bool hasComponents(llvm::StringRef composite);
  bool hasComponents(const CompositeBodyModel &body);
  bool isObserver(const ast::ProcessDefinition &definition) const {
    return definition.modifiers.observer ||
           (definition.modifiers.property &&
            usesNonFspFeatures(definition, [&](llvm::StringRef name) { return sharedDeclarations->contains(name); }));
  }
  bool isDefinedProcess(llvm::StringRef name, llvm::SMRange &where) const;

  // UnitChecker.cpp
  void withConstantChecker(llvm::function_ref<void(ExprChecker &)> use);

  // ResolveTypes.cpp
  void defineRecord(const ast::StructDefinition &definition);
  void defineTypedef(const ast::TypedefDefinition &definition);
  /// Returns the entry of a record or a `typedef`, unless this definition is a duplicate of the name.
  Entry *typeEntryToDefine(const ast::Identifier &name);
  DataType resolveRecordMembers(llvm::StringRef name, llvm::ArrayRef<ast::Declaration> declarations,
                                llvm::StringRef owner);
  std::optional<DataType> resolveContainerType(const ast::TypeName &type, ExprChecker &checker);
  std::vector<DataType> unionsWithTag(llvm::StringRef tag) const;
  /// Returns the range or enumeration that an expression names, unless a constant has that name too.
  std::optional<DataType> rangeOrEnumNamedBy(const ast::Expr &e) const;
  std::optional<DataType> resolveType(const ast::TypeName &type, ExprChecker &checker);
  /// Returns true if a type is the built-in type called `word`, or an array of it.
  bool isBuiltinType(const ast::TypeName &type, llvm::StringRef word) const {
    return type.name.name == word && !records.contains(word) && !sets.contains(word) && !ranges.contains(word);
  }
  std::optional<DataType> resolveRangeType(const ast::TypeName &type, ExprChecker &checker);
  std::optional<DataType> resolveBitsType(const ast::Expr &width, ExprChecker &checker);
  std::optional<DataType> resolveNamedType(const ast::TypeName &type);
  std::optional<DataType> resolveArrayType(std::optional<DataType> element, llvm::ArrayRef<const ast::Expr *> sizes,
                                           ExprChecker &checker);
  bool checkScalarCountLimit(uint64_t count, llvm::SMRange where);
  std::optional<DataType> enumerationOf(llvm::StringRef name, const Entry &set) const;
  /// Returns the visible enumerations that have this member, sorted by name.
  std::vector<DataType> enumerationsWithMember(llvm::StringRef member) const;
  /// Returns the set member that a name would denote. For a constant or an index whose value is a label, that is the
  /// label. For an undeclared lower-case name, it is the name itself.
  std::optional<llvm::StringRef> setMemberNamed(llvm::StringRef name) const;
  bool isInSomeSet(llvm::StringRef name) const;
  /// Returns the values of a named range, a record or a set of labels.
  std::optional<IndexDomain> domainOf(const ast::IndexSpec &index);
  /// Returns the value of a constant, parameter or index variable, or null. Sets `found` unless the caller still has to
  /// report an unknown name.
  ir::ExprRef constantNamed(const ast::Identifier &name, bool &found);
  ir::ExprRef checkSetSizeExpr(const ast::SetSizeExpr &size);

  // UnusedCode.cpp
  /// Checks the code that is not in `checkedSyntaxNodes`, and reports the errors in all unused code as remarks.
  void checkUnusedCode(llvm::ArrayRef<const ast::Definition *> definitions);

  // SharedVariables.cpp
  void collectSharedVariables(const ast::SharedDefinition &definition);
  void defineSharedVariables(const ast::SharedDefinition &definition);
  bool checkSharedNameIsUnused(const ast::Identifier &name);
  /// Returns true if the name denotes a shared variable, unless a component or a quantifier shadows it.
  bool namesSharedVariable(llvm::StringRef name) const {
    Slot slot;
    return sharedDeclarations->contains(name) && !scope.find(name, slot);
  }

  // SharedChannels.cpp
  bool isSharedBufferedChannel(const ast::ChannelDefinition &definition) const {
    return definition.capacity &&
           (definition.isShared || implicitlySharedChannels.contains(definition.range.Start.getPointer()));
  }
  void collectSharedChannels(const ast::ChannelDefinition &definition);
  void defineSharedChannels(const ast::ChannelDefinition &definition, DataType queue);
  std::optional<DataType> sharedChannelIndexType(const ast::LabelPart &part);
  /// Creates a shared variable with an empty queue for each channel that the label declares. Returns null after an
  /// error.
  ir::VariableRef newQueueVariable(const ast::LabelElement &label, DataType queue);
  /// Reports a label that uses a shared channel as an action.
  void refuseSharedChannelAsAction(const ast::LabelElement &label);
  void findImplicitlySharedChannels(const ir::Stmt &statement);
  bool isChannelUsedUnderPrefix(const ast::Definition &channel) const;
  void checkImplicitChannelSharing();

  // CheckPeeks.cpp
  /// Returns true if a buffered channel that is not `shared` has this name, ignoring indices: `c` matches `c[1]`.
  bool hasUnsharedBuffer(llvm::StringRef name) const;
  /// Returns the hidden shared variable from which components read the contents of the unshared buffers with this name
  /// (BufferMirrors.h). Returns null after an error.
  ir::VariableRef bufferMirrorVariableOf(const ast::Identifier &name);
  void refusePeeksAfterBufferUse();
  struct BufferedChannel {
    std::vector<const ast::LabelElement *>
        declaredLabels; ///< The declared labels, such as `c[0..2]`, that begin with the channel's name.
    DataType queueType;
    size_t sourceOrder = 0;
    ir::VariableRef mirrorVariable; ///< The hidden shared copy of the buffer's contents. Null until a component reads
                                    ///< `c.length` or `c.item`.
  };
  llvm::StringMap<BufferedChannel> bufferedChannels;

  // ResolveSpecs.cpp

  void defineMacro(const ast::MacroDefinition &definition);
  const Expression *resolveMacroCall(const ast::CallExpr &call);
  /// Returns the body of the `def` that is called, or null after an error.
  const Expression *calledMacroBody(const ast::CallExpr &call);
  void defineControllerSpec(const ast::SpecDefinition &definition);
  void checkControllerSpecCondition(const Name &name);
  void resolveControllerSpecUse(const ast::CompositeDefinition &definition, CompositeModel &composite);

  // Conditions.cpp
  void defineConditionsOnVariables(llvm::ArrayRef<const ast::Definition *> definitions);
  /// Returns a name for a `reaches` target or a condition in a formula, made from its source text. Two of them get the
  /// same name only if they have the same meaning.
  llvm::StringRef nameFromSourceText(llvm::StringRef prefix, llvm::SMRange range, bool isCondition);
  void defineInvariant(const ast::InvariantDefinition &definition);
  /// Adds a property that is violated where the target of a `reaches` goal is reached, and assigns it to the goal.
  /// Returns false after an error.
  bool defineReachTarget(const ast::GoalDefinition &definition, Goal &goal);
  bool expandReachTarget(const ast::GoalDefinition &definition, llvm::SetVector<uint32_t> &targetFluents,
                         std::vector<LabelId> &labels);
  void reportUnknownReachTarget(const ast::Identifier &name, llvm::StringRef system);
  /// Reports the invariants and fluents over variables that are used on a system that lacks those variables.
  void checkConditionsFitSystems();
  void checkConditionsOfGoal(const Goal &goal);
  void refuseVariableFluentsIn(const Name &name, llvm::StringRef what);

  // ResolveSteps.cpp
  void collectStepsWithArgsInLabel(llvm::ArrayRef<const ast::Definition *> definitions);
  /// Returns true if an expression is `old(…)`, and no definition hides that word.
  bool isOldCall(const ast::Expr &e) const;
  /// Fills `namesUsedInBounds` from the `bound` definitions and the functions that they call.
  void collectNamesUsedInBounds(llvm::ArrayRef<const ast::Definition *> definitions);
  /// Adds each `initially` and `bound` definition to every system that has the variables of its condition.
  void defineInitiallyAndBound(llvm::ArrayRef<const ast::Definition *> definitions);
  /// Resolves the `with { … }` mapping of a refinement goal into Goal::mapping. Returns false after an error.
  bool defineRefinementMapping(const ast::GoalDefinition &definition, Goal &goal);

  // ResolveContracts.cpp
  /// Sets the goal's contract and name. Returns false after an error.
  bool defineContract(const ast::GoalDefinition &definition, Goal &goal);
  std::vector<ContractModel::Clause> resolveContractClauses(llvm::ArrayRef<ast::GoalDefinition::Clause> clauses);
  bool isConditionClause(const ast::GoalDefinition::Clause &clause) const;
  void addContractConditions(llvm::ArrayRef<ast::GoalDefinition::Clause> clauses, bool areGuarantees,
                             ContractModel &contract);
  void checkContractConditions(ContractModel &contract);
  /// Saves a contract's condition `[e]` with the current scope. The condition can name the variables of the component
  /// `owner`, which may be null (ConditionChecker.cpp).
  UnboundConstraint captureContractClause(const ast::Expr &e, const ComponentModel *owner);
  llvm::StringSet<> invariantsInContracts; ///< The invariants used in contracts, which need not match any system.
  /// Returns the number of parameters of a process, component, composite or formula, and the range of its name.
  std::pair<size_t, llvm::SMRange> parameterCountAndRangeOf(llvm::StringRef name) const;
  /// Compiles the component instances that a contract's subject contains when it gets the contract's default arguments.
  void instantiateContractSubject(const ContractModel &contract);
  /// If SemaOptions::isolated names some composites, removes the goals about other systems, all invariants, each
  /// `initially` and `bound`, and the composites in SemaOptions::leftOut.
  void dropIgnoredByIsolation(std::vector<const ast::Definition *> &definitions);

  // Requirements.cpp
  /// Adds to each `check S;` a goal for each standalone requirement whose variables S has.
  void addRequirementsToGoals(llvm::ArrayRef<const ast::Definition *> definitions);

  // ResolveGoals.cpp
  void defineGoal(const ast::GoalDefinition &definition);
  void addGoalsImpliedByCheck(const ast::GoalDefinition &definition);
  void reportUndefinedProcess(const ast::Identifier &name);
  void checkGoalModifiers(const ast::GoalDefinition &definition);
  /// Reports a name in a goal that could mean two definitions, and returns whether it does.
  bool reportsAmbiguousGoalName(const ast::Identifier &name, bool isProperty);
  bool checkSystemName(const ast::Identifier &name);
  bool checkPropertyName(const ast::Identifier &name);
  bool bindGoalToSystem(const ast::GoalDefinition &definition, Goal &goal);
  void checkObserverLabels(const BoundObserver &observer, const SystemModel &system, llvm::SMRange goal);

  const SemaOptions &options;
  DiagnosticEngine &diagnostics;
  std::unique_ptr<Model> model;
  Evaluator evaluator;
  std::vector<llvm::SMRange> overflowSourceRanges; ///< The expressions that have overflowed in the evaluator.
  MeaningRecorder recorder{options.meanings};
  llvm::DenseSet<const void *>
      checkedSyntaxNodes; ///< The functions and the actions of automata that have been checked.
  std::vector<Diagnostic> errorsInUnusedCode;

  std::shared_ptr<Declarations> declarations;
  EntryTable &constants = declarations->constants, &ranges = declarations->ranges, &sets = declarations->sets,
             &records = declarations->records;
  decltype(Declarations::functions) &functions = declarations->functions;
  decltype(Declarations::sourceOrderOfFunction) &sourceOrderOfFunction = declarations->sourceOrderOfFunction;
  llvm::StringSet<> &namesUsedInBounds = declarations->namesUsedInBounds;
  SharedDeclarations *sharedDeclarations = &declarations->shared;
  ParametricAnalysis *&parametric = declarations->parametric;
  struct OperationSignature {
    llvm::SMRange range;
    std::shared_ptr<const MessageType> messageType; ///< Null after an error.
  };
  llvm::StringMap<OperationSignature> operationSignatures;
  llvm::DenseMap<LabelId, uint32_t> channelIndexOfOperation; ///< Indices into Model::channels.
  std::vector<unsigned> librarySourceBufferIds;
  llvm::StringMap<llvm::SMRange> progressNames, menuNames, specNames, &macroNames = declarations->macroNames;
  using Macro = Declarations::Macro;
  llvm::StringMap<Macro> &macros = declarations->macros;
  uint64_t expandedMacroLength =
      0; ///< The length in characters of the `def` being resolved, with the calls seen so far expanded.
  llvm::StringMap<const ast::ProcessDefinition *> processes;
  llvm::StringMap<const ast::ImportDefinition *> imports;
  llvm::StringMap<const ast::CompositeDefinition *> composites;
  llvm::StringMap<const ast::FluentDefinition *> fluents;
  llvm::StringMap<const ast::FormulaDefinition *> formulas;
  llvm::StringMap<const ast::InvariantDefinition *> invariants;
  llvm::StringMap<const ast::ComponentDefinition *> componentDefinitions;
  llvm::StringMap<const ast::ProcessDefinition *> observerDefinitions;
  llvm::DenseMap<LabelId, uint32_t> channelIndexOfLabel; ///< Indices into Model::channels.
  llvm::DenseMap<const ast::Definition *, size_t>
      sourceOrderOfDefinition; ///< The source order of channels, components and observers.
  llvm::StringMap<bool> compositeHasComponents;
  llvm::StringMap<const ComponentModel *> threadInstances; ///< An entry is null while its instance is being built.
  size_t spawnDepth = 0;
  bool acceptsTypedLiterals =
      false; ///< True inside resolveWithTypedLiterals(), where `true`, `false` and set members are values.
  /// While true, a named constant of a `bits` type evaluates to a plain integer. As in C, this applies in the
  /// initializer of a constant of another type.
  bool readsBitsAsNumbers = false;
  /// The composites that have been flattened, with their default arguments, as a part of another composite.
  llvm::DenseSet<const CompositeModel *> nestedComposites;
  llvm::DenseMap<const ast::FormulaDefinition *, size_t> sourceOrderOfFormula;
  llvm::DenseMap<const ast::FormulaDefinition *, const FormulaDeclaration *> formulaDeclarations;
  llvm::DenseMap<const ast::Expr *, size_t> sourceOrderOfCondition; ///< The source order of each condition's formula.
  /// For each name from nameFromSourceText(), the distinct meanings that its text has had. A meaning is identified by
  /// the source order of the latest definition that the text refers to.
  llvm::StringMap<std::vector<size_t>> versionsOfGeneratedName;
  llvm::StringSet<> usedOverrides;
  llvm::StringSet<> propertyNames; ///< The processes that are properties.

  size_t currentSourceOrder = 0; ///< The position of the current definition in source order.
  Scope scope;
  Environment environment;                  ///< The values of the variables in scope, where known (in formulas).
  llvm::StringRef whyVariablesAreForbidden; ///< If not empty, no variable can be used here, as in a `set` definition.
                                            ///< The text is the note for the error.
  llvm::StringMap<uint32_t> localProcessGroupByName; ///< Maps the name of a local process in the current process to its
                                                     ///< index in ProcessModel::groups.
  /// The sets of processes that an error has already advised to merge into one definition, so that the advice is not
  /// repeated.
  llvm::EquivalenceClasses<llvm::StringRef> processesSuggestedToMerge;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_ANALYZER_H
