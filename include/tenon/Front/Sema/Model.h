//===- tenon/Front/Sema/Model.h - A model with all names resolved ---------===//
//
// Sema turns the AST into a Model: constants, ranges and named sets are evaluated, names are bound, variables are slots
// of an environment. Anything that depends on index values is still symbolic; Lower expands it. Source ranges are kept
// for diagnostics.
//
// Nodes live in the Model's arena and are trivially destructible.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_MODEL_H
#define TENON_FRONT_SEMA_MODEL_H

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Front/Sema/Value.h"
#include "tenon/IR/Formulas/TemporalFormula.h"
#include "tenon/Support/Diagnostics.h"
#include "tenon/Support/Sizes.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/Allocator.h"
#include "llvm/Support/SMLoc.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringSet.h"
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

namespace ast {
class Definition;
class Expr;
} // namespace ast

/// Index of a variable or parameter in an environment.
using Slot = uint32_t;
constexpr Slot NoSlot = ~Slot(0);

struct LabelPattern;
struct SetPattern;
struct ParametricConstant;
struct SemaOptions;

enum class ExprOp {
  Constant,
  Variable,
  Label,
  SetSize,
  SetElement,
  Conditional,
  Call,
  Plus,
  Minus,
  Not,
  Or,
  And,
  BitOr,
  BitXor,
  BitAnd,
  Equal,
  NotEqual,
  Less,
  LessEqual,
  Greater,
  GreaterEqual,
  ShiftLeft,
  ShiftRight,
  Add,
  Subtract,
  Multiply,
  Divide,
  Remainder,
};

/// A resolved expression.
struct Expression {
  ExprOp op = ExprOp::Constant;
  llvm::SMRange range;
  Value constant;                      ///< Constant
  Slot slot = NoSlot;                  ///< Variable
  const LabelPattern *label = nullptr; ///< Label: `'a[i]`
  const SetPattern *set = nullptr;     ///< SetSize, SetElement
  const Expression *lhs = nullptr;     ///< Operand of unary operators; position of SetElement
  const Expression *rhs = nullptr;
  const ir::Expr *typed = nullptr; ///< Constant: what components see of it, unless that is the same int.
  /// Conditional: the condition, which chooses `lhs` or `rhs`. Call: the first of the `slot` variables of the body
  /// `lhs`.
  llvm::ArrayRef<const Expression *> arguments;
};

/// Values that an index ranges over; binds `slot` if there is one.
struct IndexPattern {
  enum class Kind { Expression, Range, Set };
  Kind kind = Kind::Expression;
  llvm::SMRange range;
  Slot slot = NoSlot;
  llvm::StringRef variable;        ///< For messages and printing.
  const Expression *low = nullptr; ///< The expression, or the lower bound.
  const Expression *high = nullptr;
  const SetPattern *set = nullptr;
};

/// A label element: denotes the product of its parts, the left-most varying slowest.
struct LabelPattern {
  struct Part {
    enum class Kind { Text, Set, Index };
    Kind kind = Kind::Text;
    llvm::StringRef text;
    const SetPattern *set = nullptr;
    IndexPattern index;
  };
  llvm::SMRange range;
  llvm::ArrayRef<Part> parts;
};

/// A set of labels, in the order written, without duplicates.
struct SetPattern {
  enum class Kind { Constant, Explicit, Difference };
  Kind kind = Kind::Constant;
  llvm::SMRange range;
  llvm::ArrayRef<LabelId> constant; ///< A named set.
  llvm::ArrayRef<const LabelPattern *> elements;
  const SetPattern *left = nullptr;
  const SetPattern *right = nullptr;
};

/// `new/old`, or clauses under `forall`.
struct RelabelPattern {
  llvm::SMRange range;
  const LabelPattern *newLabel = nullptr; ///< Null for forall.
  const LabelPattern *oldLabel = nullptr;
  llvm::ArrayRef<IndexPattern> indices;
  llvm::ArrayRef<const RelabelPattern *> clauses;
};

struct HidingPattern {
  bool expose = false;
  const SetPattern *set = nullptr;
};

/// A name with its place.
struct Name {
  llvm::StringRef text;
  llvm::SMRange range;
};

struct ParameterModel {
  Name name;
  Value defaultValue; ///< After -D.
};

struct ModifierSet {
  bool deterministic = false;
  bool minimal = false;
  bool compose = false;
  bool property = false;
};

//===----------------------------------------------------------------------===//
// Primitive processes
//===----------------------------------------------------------------------===//

struct BodyModel;

/// A global process run to its END before what follows.
struct CallModel {
  Name name;
  llvm::ArrayRef<const Expression *> arguments; ///< Empty: the defaults.
};

struct AlternativeModel {
  const Expression *guard = nullptr;
  llvm::ArrayRef<const LabelPattern *> actions;
  const BodyModel *body = nullptr;
};

struct BodyModel {
  enum class Kind { Reference, If, Choice };
  enum class Target { Local, Stop, End, Error };
  struct Branch {
    const Expression *condition;
    const BodyModel *body;
  };
  Kind kind = Kind::Reference;
  llvm::SMRange range;
  // Reference
  llvm::ArrayRef<CallModel> calls;
  Target target = Target::Stop;
  uint32_t group = 0; ///< Target::Local: index into ProcessModel::groups.
  llvm::ArrayRef<const Expression *> indices;
  // If
  llvm::ArrayRef<Branch> branches;
  const BodyModel *otherwise = nullptr; ///< Null: STOP.
  // Choice
  llvm::ArrayRef<const AlternativeModel *> alternatives;
};

struct LocalModel {
  Name name;
  uint32_t group = 0;
  bool accepting = false;
  llvm::ArrayRef<IndexPattern> indices;
  const BodyModel *body = nullptr;
  bool idle = false;
};

/// A primitive process.
struct ProcessModel {
  Name name;
  ModifierSet modifiers;
  std::vector<ParameterModel> parameters;    ///< Slots 0, 1, ….
  Slot slotCount = 0;                        ///< Size of an environment.
  std::vector<LocalModel> locals;            ///< The first is the start.
  std::vector<std::vector<uint32_t>> groups; ///< Locals of one name, in textual order.
  const SetPattern *extension = nullptr;
  llvm::ArrayRef<const RelabelPattern *> relabels;
  std::optional<HidingPattern> hiding;
  /// LTSA's reading: errors in the definition count only when it is lowered.
  std::vector<Diagnostic> deferredErrors;
};

/// `import P = "file.aut"`, already read; see Sema.
struct ImportModel {
  Name name;
  std::string path; ///< Resolved against the directory of the source.
  std::string text; ///< The file's contents.
  llvm::SMRange fileRange;
};

//===----------------------------------------------------------------------===//
// Composites
//===----------------------------------------------------------------------===//

enum class DefinitionKind { Process, Import, Composite, Constraint, Component };

/// `process`, `import`, and so on, as reports and pages have it.
llvm::StringRef definitionKindName(DefinitionKind kind);

struct CompositeBodyModel {
  enum class Kind { If, Forall, Parallel, Instance };
  struct Branch {
    const Expression *condition;
    const CompositeBodyModel *body;
  };
  Kind kind = Kind::Parallel;
  llvm::SMRange range;
  // If
  llvm::ArrayRef<Branch> branches;
  const CompositeBodyModel *otherwise = nullptr; ///< Null: nothing.
  // Forall
  llvm::ArrayRef<IndexPattern> indices;
  const CompositeBodyModel *body = nullptr;
  // Parallel and Instance
  const LabelPattern *share = nullptr;
  const LabelPattern *prefix = nullptr;
  llvm::ArrayRef<const RelabelPattern *> relabels;
  llvm::ArrayRef<const CompositeBodyModel *> operands;
  // Instance
  Name name;
  DefinitionKind target = DefinitionKind::Process;
  llvm::ArrayRef<const Expression *> arguments; ///< Empty: the defaults.
};

/// What a composite makes of its body and a `controllerSpec`.
enum class ControlKind { None, Controller, Heuristic, Director, Compatibility, Plant, Determinized };

struct CompositeModel {
  Name name; ///< Its text is `||P` if the name `P` means a process, an import or a component.
  ModifierSet modifiers;
  std::vector<ParameterModel> parameters;
  Slot slotCount = 0;
  const CompositeBodyModel *body = nullptr;
  const SetPattern *prioritySet = nullptr;
  bool priorityListsLow = false;
  ControlKind control = ControlKind::None;
  Name spec;
  bool isController() const { return control >= ControlKind::Controller && control <= ControlKind::Director; }
  bool hasVerdict() const { return isController() || control == ControlKind::Compatibility; }
  std::optional<HidingPattern> hiding;
  std::optional<uint32_t> system; ///< Into Model::systems, if it has components.
  /// LTSA's reading: errors in the definition count only when it is lowered.
  std::vector<Diagnostic> deferredErrors;
};

/// Adds the names of the composites that a body uses.
void collectUses(const CompositeBodyModel &body, llvm::StringSet<> &used);

//===----------------------------------------------------------------------===//
// Properties over traces
//===----------------------------------------------------------------------===//

/// One progress test; indexed definitions give one for each index value: `G.1`.
struct ProgressTest {
  std::string name;
  llvm::SMRange range;
  bool conditional = false;
  std::vector<LabelId> condition;
  std::vector<LabelId> labels;
};

/// Whether a test with this full name, `P.1`, is what `name` stands for: `P` is all of them.
inline bool isInFamily(llvm::StringRef test, llvm::StringRef name) {
  return test.consume_front(name) && (test.empty() || test.front() == '.');
}

/// One fluent, fully indexed: `F.1`.
struct Fluent : ActionFluent {
  /// With a condition, it has no labels, and is true in the states where that holds. See bindCondition().
  std::shared_ptr<const UnboundConstraint> condition = {};
  /// If a formula has the condition in brackets, this is its text, with the values of the indices that it uses.
  const ast::Expr *written = nullptr;
  std::vector<std::pair<llvm::StringRef, Value>> indices = {};
};

struct FormulaDeclaration;

/// A formula with its names resolved. Parts that depend on parameters or index values stay symbolic until
/// FormulaExpander expands them.
struct FormulaPattern {
  enum class Kind { Operator, Quantifier, Rigid, Action, Fluent, Reference, Condition };
  Kind kind = Kind::Operator;
  llvm::SMRange range;
  TemporalFormula::Op op = TemporalFormula::Op::Not; ///< Operator; Quantifier: And or Or.
  const FormulaPattern *lhs = nullptr;               ///< Operator, Quantifier
  const FormulaPattern *rhs = nullptr;               ///< Operator with two operands
  llvm::ArrayRef<IndexPattern> indices;              ///< Quantifier, Fluent. Condition: the variables that it uses.
  const ast::Expr *condition = nullptr;              ///< Condition, whose `name` is its text.
  const Expression *value = nullptr;                 ///< Rigid: true if it is > 0.
  const LabelPattern *label = nullptr;               ///< Action
  Name name;                                         ///< Fluent: its name, and the place of its definition.
  const FormulaDeclaration *target = nullptr;        ///< Reference to an assertion
  llvm::ArrayRef<const Expression *> arguments;      ///< Reference; empty: the defaults.
};

/// `assert` or `constraint` with its parameters.
struct FormulaDeclaration {
  Name name;
  llvm::ArrayRef<ParameterModel> parameters; ///< Slots 0, 1, ….
  Slot slotCount = 0;
  const FormulaPattern *formula = nullptr;
  const SetPattern *extension = nullptr; ///< Null: none.
  bool isValid = false;                  ///< Resolved without errors; the others are not expanded.
};

/// `assert` or `constraint`, expanded with default parameters.
struct AssertionModel {
  Name name;
  bool constraint = false;
  TemporalFormulaRef formula;
  std::vector<LabelId> extension;
  const FormulaDeclaration *declaration = nullptr; ///< For other parameters.
  bool property = false; ///< A constraint that goes to ERROR where another would forbid: `ltl_property`.
  std::vector<Diagnostic> deferredErrors = {}; ///< They count where it is used; the formula means nothing then.
};

/// Whether a formula has no temporal operator.
bool isPropositional(const TemporalFormula &formula);

/// A `controllerSpec`.
struct SpecModel {
  struct Labels {
    llvm::SMRange range; ///< Invalid if the member is left out.
    std::vector<LabelId> labels;
  };
  Name name;
  std::vector<Name> safety;                                 ///< Definitions or assertions.
  std::vector<Name> assumptions, liveness, failures, buchi; ///< Assertions without temporal operators, or else fluents.
  Labels controllable, marking, disturbances;
  std::vector<Diagnostic> deferredErrors;
};

struct Menu {
  std::string name;
  std::vector<LabelId> labels;
};

//===----------------------------------------------------------------------===//
// Goals
//===----------------------------------------------------------------------===//

/// `contract M(I=1) assumes A(I) guarantees G(I+1);`
struct ContractModel {
  /// A property or safety formula.
  struct Clause {
    Name name;
    llvm::ArrayRef<const Expression *> arguments; ///< Empty: the defaults.
  };
  Name definition;
  std::vector<ParameterModel> parameters; ///< Slots 0, 1, …. There are none, or as many as the definition has.
  Slot slotCount = 0;
  std::vector<Clause> assumptions, guarantees;
  std::vector<Clause> followed; ///< It guarantees these for what it sends, and assumes them for what it receives.

  /// An invariant, or a condition in brackets (ContractScope.h).
  struct Condition {
    Name name; ///< A condition in brackets is named by its text.
    std::shared_ptr<const UnboundConstraint> unbound;
    bool isNamed = false, isGuarantee = false;
    bool isAboutSteps = false;              ///< It has `old`.
    std::vector<VariableModel> shared = {}; ///< The columns of the shared variables that it reads.
  };
  std::vector<Condition> conditions;
};

/// The `property` of the goal that a contract is has this in front of its guarantees, so that no definition has its
/// name.
constexpr llvm::StringLiteral ContractPrefix = "contract ";

struct Goal {
  enum class Kind {
    Satisfies,
    DeadlockFree,
    Refines,
    Simulates,
    Interface,
    Repair,
    Reaches,
    ErrorFree,
    StuckFree,
    Contract,
    RaceFree
  };
  enum class Fairness { Default, On, Off, Weak };
  enum class Expectation { None, Holds, Violated, Vacuous };
  Kind kind = Kind::DeadlockFree;
  llvm::SMRange range;
  Name subject;
  Name system;
  Name property;
  Name method; ///< What stands after `using`, if anything.
  Expectation expectation = Expectation::None;
  Fairness fairness = Fairness::Default;
  /// It is one of those that `check S;` stands for. They follow each other, and have the same range.
  bool isPart = false;
  std::optional<Sizes> every; ///< It asks about all these sizes.
  /// The property or observer with data that `property` names, bound to the goal's system; null for other properties.
  std::shared_ptr<const BoundObserver> observer;
  std::shared_ptr<const ContractModel> contract; ///< It is null for the other kinds.
  /// A variable of the specification in `refines … with`, and its value in the system. Both are Tuples of scalars.
  struct Mapped {
    std::string name;
    DataType type;
    llvm::SMRange range;
    ir::ExprRef target, value;
  };
  std::vector<Mapped> mapping;
};

/// A definition that denotes an LTS, in textual order.
struct DefinitionRef {
  DefinitionKind kind = DefinitionKind::Process;
  uint32_t index = 0; ///< Into the Model's vector of that kind.
};

/// What the reference interpreter needs to read the components as they are written. The syntax trees belong to whoever
/// has parsed them.
struct ModelSource {
  std::vector<const ast::Definition *> definitions;
  std::vector<const ast::Definition *> queues; ///< Those of the shared channels with buffers.
  /// A step has its arguments in its labels only if a label outside of the components goes on behind its name. These
  /// are all such words, with the types of the arguments once a step has the name.
  llvm::StringMap<std::shared_ptr<const MessageType>> spelledSteps;
  llvm::StringMap<Value> constants;
  llvm::StringSet<> overridden; ///< The constants whose values come from -D.
  llvm::StringMap<std::pair<int32_t, int32_t>> ranges;
  llvm::StringMap<llvm::ArrayRef<LabelId>> sets;
  std::map<std::string, std::vector<Value>> defaults; ///< Of the parameters of properties and observers with data.
  llvm::DenseSet<const char *> assignedParameters;    ///< Those of components, by where their names begin.
};

/// A whole model: one or several files.
class Model final : public FluentTable {
public:
  explicit Model(std::shared_ptr<LabelTable> table = nullptr)
      : FluentTable(table ? std::move(table) : std::make_shared<LabelTable>()) {}

  const ActionFluent &fluent(uint32_t number) const override { return fluents[number]; }

  std::vector<ProcessModel> processes;
  std::vector<ImportModel> imports;
  std::vector<CompositeModel> composites;
  std::vector<AssertionModel> assertions; ///< Asserts and constraints.
  std::vector<ProgressTest> progressTests;
  std::vector<Fluent> fluents;
  std::vector<Menu> menus;
  /// If the model has a `controllerSpec`, errors in a definition count only where it is needed, as in MTSA.
  std::vector<SpecModel> specs;
  std::vector<Goal> goals;
  std::vector<DefinitionRef> definitions;
  llvm::StringSet<> given;    ///< The names of definitions that repairs leave alone.
  llvm::StringSet<> library;  ///< Those of them that come from the library.
  llvm::StringSet<> isolated; ///< See SemaOptions::isolated.
  llvm::StringSet<> spawned;  ///< The components that the `spawn` of another one names.
  // Components with data (ComponentModel.h, SystemModel.h).
  std::vector<ChannelModel> channels;
  std::vector<LabelId> unprefixed; ///< The shared channels without buffers. Those with one are shared variables.
  /// The instances that the file uses; the first of a name has the default parameters. (DefinitionKind::Component)
  std::deque<ComponentModel> components;
  /// A nested composite may stand here without leaves, until findSystem() or systemOf() is asked for it.
  mutable std::deque<SystemModel> systems;
  std::vector<ObserverModel> observers;
  bool hasIdle = false; ///< Some definition has an idle state.
  ModelSource source;   ///< The syntax tree has to outlive whoever reads this.
  /// See SemaOptions::writesOutDecisions.
  bool writesOutDecisions = false;
  /// What depends on SemaOptions::parametricConstant. It is null without one.
  std::shared_ptr<ParametricConstant> parametric;
  /// Analyzes the same files once more, with a table of labels of its own and the options as `change` leaves them. It
  /// gives null after an error. Only the model of a Frontend has it, and that must still be alive.
  std::function<std::unique_ptr<Model>(llvm::function_ref<void(SemaOptions &)> change, DiagnosticEngine &)>
      analyzeAgain;

  const ProcessModel *findProcess(llvm::StringRef name) const;
  const ImportModel *findImport(llvm::StringRef name) const;
  const CompositeModel *findComposite(llvm::StringRef name) const;
  const AssertionModel *findAssertion(llvm::StringRef name) const;
  /// A component with actual parameters; empty: the defaults.
  const ComponentModel *findComponent(llvm::StringRef name, llvm::ArrayRef<Value> arguments = {}) const;
  /// A composite with components, or a component by itself, with default parameters.
  const SystemModel *findSystem(llvm::StringRef name) const;
  /// The same for a composite.
  const SystemModel *systemOf(const CompositeModel &composite) const;
  /// Whether findSystem() finds something. It takes no composite apart.
  bool hasData(llvm::StringRef name) const { return systemNumbers.contains(name); }
  const ObserverModel *findObserver(llvm::StringRef name) const;
  std::optional<uint32_t> findChannel(LabelId label) const;
  /// By the name with its indices: index into `fluents`.
  std::optional<uint32_t> findFluent(llvm::StringRef name) const;
  /// Looks up a name where a process is expected. A process, an import or a constraint takes precedence over a
  /// composite of the same name (docs/semantics.md, Names).
  std::optional<DefinitionRef> findDefinition(llvm::StringRef name) const;
  llvm::StringRef definitionName(const DefinitionRef &definition) const;
  /// The tests that a name stands for (isInFamily).
  std::vector<const ProgressTest *> findProgressTests(llvm::StringRef name) const;
  /// The goals that have this subject or, for repairs, this system, in textual order.
  llvm::ArrayRef<const Goal *> goalsAbout(llvm::StringRef system) const { return goalsAbout(system, "*"); }
  /// Those of them that name this property.
  llvm::ArrayRef<const Goal *> goalsAbout(llvm::StringRef system, llvm::StringRef property) const;
  /// The composites whose own bodies name this composite, in textual order.
  llvm::ArrayRef<const CompositeModel *> usersOf(const CompositeModel &part) const;
  /// Makes the look-ups work for what has been added. They take constant time, and this takes linear time.
  void indexNames();
  /// Adds an instance, which findComponent() finds at once.
  ComponentModel &addComponent(ComponentModel component);
  /// Adds a fluent, which findFluent() finds at once.
  void addFluent(Fluent fluent) {
    fluentNumbers.try_emplace(fluent.name, static_cast<uint32_t>(fluents.size()));
    fluents.push_back(std::move(fluent));
  }
  /// Gives a composite that stands in `systems` without leaves its leaves.
  std::function<void(const CompositeModel &, SystemModel &)> takeApart;

  /// The arena of the nodes.
  template <typename Node> Node *create() { return new (allocator.Allocate<Node>()) Node(); }
  template <typename T> llvm::ArrayRef<T> copy(llvm::ArrayRef<T> items) { return items.copy(allocator); }

private:
  llvm::BumpPtrAllocator allocator;
  llvm::StringMap<uint32_t> processNumbers, importNumbers, compositeNumbers, assertionNumbers, fluentNumbers;
  llvm::StringMap<uint32_t> componentNumbers, systemNumbers, observerNumbers;
  llvm::StringMap<DefinitionRef> definitionsByName;
  llvm::StringMap<llvm::SmallVector<uint32_t, 1>> progressFamilies;
  llvm::DenseMap<std::pair<llvm::StringRef, llvm::StringRef>, llvm::SmallVector<const Goal *, 1>> goalsBySubject;
  llvm::StringMap<llvm::SmallVector<const CompositeModel *, 1>> users;
  llvm::DenseMap<LabelId, uint32_t> channelNumbers;
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_MODEL_H
