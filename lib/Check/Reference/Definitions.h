//===- Definitions.h - The symbol table of the reference interpreter ------===//

#ifndef TENON_LIB_CHECK_REFERENCE_DEFINITIONS_H
#define TENON_LIB_CHECK_REFERENCE_DEFINITIONS_H

#include "Messages.h"
#include "Thread.h"

#include "tenon/Check/Reference/Source.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/Allocator.h"
#include "llvm/Support/Error.h"

#include <deque>
#include <set>

namespace tenon::reference {

class Definitions;

/// An interned label, owned by Definitions. Equal labels have the same address.
using InternedLabel = const LabelWords *;

/// The actions, channels and shared variables that a component or observer mentions, even in dead code.
struct MentionedNames {
  llvm::SetVector<InternedLabel> actions;
  llvm::SetVector<InternedLabel> stepNames; ///< The actions that are the names of `step` statements.
  /// The channels that the component receives from and sends on. An operation counts as a channel that its provider
  /// reads and its callers write.
  llvm::MapVector<InternedLabel, const Channel *> readChannels, writtenChannels;
  llvm::StringSet<> sharedVariableNames;
  bool hasAccept = false, hasIdle = false, hasFairness = false;
};

/// The effects of a function, including those of its callees (docs/semantics.md, Functions).
struct Effects {
  bool hasSideEffects =
      false; ///< True if the function communicates, has `idle` or `accept`, or assigns a non-local variable.
  bool hasSteps =
      false; ///< True if the function has more than initialized declarations, assignments, `if` and `return`.
  bool readsShared = false;               ///< True if the function reads a shared variable.
  bool declaresRangesOrCompounds = false; ///< True if the function declares variables with ranges, arrays or records.
  bool readsComponentVariable = false,
       writesComponentVariable = false; ///< True if a top-level variable of the component is read, or written.
  bool mayBeNondeterministic =
      false; ///< True if two executions can differ even when all shared reads and calls give the same values.
  bool callsFunctionWithSteps = false; ///< True if the code calls a function that takes steps of its own.
  unsigned accessCount = 0; ///< The number of shared reads and calls in an expression. Any value above 1 means several.
  /// The local variables and parameters that the function assigns, except those that shadow another local name.
  llvm::SmallVector<llvm::StringRef, 2> assignedLocals = {};
  std::set<llvm::StringRef> assignedNonLocals = {}; ///< The non-local variables that the function assigns.

  bool isPureComputation() const { return !hasSideEffects && !hasSteps; }
};

enum ThreadStatus { Unstarted, Started, Ended };

/// A component, a property or a condition, with values for its parameters.
struct Instance {
  Definitions *file = nullptr;
  uint32_t leaf = 0;
  Variables parameters = {};
  const ast::ComponentDefinition *component = nullptr; ///< Null for a property or a condition.
  llvm::ArrayRef<ast::LocalProcess> localProcesses =
      {}; ///< The local processes of the automaton form, or of a property.
  llvm::StringMap<const ast::FunctionStatement *> functions = {}, operations = {};
  /// A thread that this instance may spawn. `threadRecord` names an internal shared variable with the thread's
  /// ThreadStatus and arguments.
  struct Child {
    const ThreadPlan::Entry *planEntry;
    const ast::Identifier *threadRecord;
  };
  std::vector<Child> spawnedThreads = {};
  /// The internal shared variable with this thread's ThreadStatus and arguments. Null unless a `spawn` starts the
  /// thread.
  const ast::Identifier *threadRecord = nullptr;
  bool isJoinedByParent = false;
  bool hasFairness = false; ///< True if the component has a `weak` or `strong` statement.
  /// Copies the contents of the buffers of the named channel into the Datum, which holds empty queues on entry.
  std::function<void(llvm::StringRef, Datum &)> readBuffers = {};
  /// The cache of Machine::effectsOf(), keyed by the function and the number of top-level variables that it sees.
  mutable std::map<std::pair<const ast::FunctionStatement *, uint32_t>, Effects> effectsCache = {};

  Instance(Definitions &file, uint32_t leaf = 0, const ast::ComponentDefinition *component = nullptr);
  bool defines(const ast::FunctionStatement &function) const;
};

/// A buffered channel, with all its indices, that is represented as a shared variable. That applies if the channel is
/// declared `shared`, or if a component reads its contents, as in `c.length`.
struct SharedChannel {
  ast::Identifier name;
  llvm::ArrayRef<ast::LabelPart> indices;
  const ast::ChannelDefinition *definition;
  /// If the channel is not declared `shared`, the channels for each of its indices. The shared variable then stays
  /// empty, and a read fetches the contents from the buffers of these channels.
  std::vector<const Channel *> unsharedBuffers = {};
};

/// The symbol table of a model. It also owns the interned types and labels, and records why the interpreter has given
/// up on a system, if it has.
class Definitions {
public:
  explicit Definitions(const Source &source);
  Definitions(const Definitions &) = delete;

  template <typename Kind> const Kind *find(llvm::StringRef name) const {
    auto all = definitionsByName.find(name);
    for (const ast::Definition *definition :
         all == definitionsByName.end() ? llvm::ArrayRef<const ast::Definition *>() : all->second)
      if (const auto *sought = llvm::dyn_cast<Kind>(definition))
        return sought;
    return nullptr;
  }
  /// Returns the top-level function with this name, or null.
  const ast::FunctionStatement *function(llvm::StringRef name) const { return functions.lookup(name); }
  /// Returns one of the operations with this name, or null. All operations with one name have the same signature.
  const ast::FunctionStatement *operation(llvm::StringRef name) const { return operations.lookup(name); }
  const Channel &signature(llvm::StringRef operation) const { return signatures.at(operation); }
  /// Returns the channel with this name. Null for an operation, and for a shared buffered channel.
  const Channel *channel(const LabelWords &name) const;
  /// Returns all numbers that occur in the names of channels.
  std::vector<Datum> channelIndices() const;
  /// Returns the definition that a name in a composition refers to. Calls giveUp() if there is none.
  const ast::Definition *findCompositionOperand(llvm::StringRef name);
  /// Whether `earlier`, which may be null, precedes `user`. A definition sees only the constants, ranges and sets
  /// before it.
  bool isBefore(const ast::Definition *earlier, const ast::Definition &user) const {
    return earlier && positionOfDefinition.at(earlier) < positionOfDefinition.at(&user);
  }
  /// These two functions return the definition of a named set or range, or null. An `enum` with numbers counts as a
  /// range.
  const ast::Definition *setNamed(llvm::StringRef name) const;
  const ast::Definition *rangeNamed(llvm::StringRef name) const;
  /// Returns the `typedef` that gives this name to another type, or null.
  const ast::TypedefDefinition *typedefNamed(llvm::StringRef name) const;
  bool mayBeConstant(llvm::StringRef name) const;
  /// Whether the type name `type` is the built-in type `word`, and no definition of the model hides that type.
  bool isBuiltinTypeName(llvm::StringRef type, llvm::StringRef word) const {
    return type == word && !find<ast::SetDefinition>(word) && !find<ast::StructDefinition>(word) && !typedefNamed(word);
  }
  /// Whether an expression is `old(…)`, and no definition hides that word.
  bool isOldCall(const ast::Expr &e) const;
  bool isReference(const ast::Formal &formal) const;
  const Type &threadType() { return intern({Type::Kind::Int, std::nullopt, 0, {ast::ThreadWord}}); }
  /// Returns the type of a condition variable. It counts the sleeping threads, and those that were woken but have not
  /// resumed yet.
  const Type &conditionVariableType() {
    return intern({Type::Kind::Record, std::nullopt, 0, {"", ""}, {&intType(), &intType()}});
  }
  /// Adds a shared variable that the source cannot name, initialized to the value nearest to zero.
  const ast::Identifier &addInternalVariable(const Type &type);
  /// Returns the expression `#l - 1`, which is the index that `l.last` denotes. The list l is the variable `root`
  /// followed by the selectors `before`. The result is cached by the source position `last`.
  const ast::Expr &lastIndexExpression(const ast::Identifier &root, llvm::ArrayRef<ast::PathStep> before,
                                       llvm::SMRange last);
  /// The implicit condition variable of each mutex.
  llvm::StringMap<const ast::Identifier *> conditionVariableOfMutex;
  llvm::DenseSet<const ast::LabelElement *>
      nonblockingCalls;                    ///< The callees that ast::nonblockingCallsOf() finds in any `select`.
  llvm::StringSet<> spawnedComponentNames; ///< The names of the components that another component spawns.
  bool isMutex(llvm::StringRef name) const { return mutexes.contains(name); }
  /// Whether `name` is a buffered channel that is not `shared`, and whose contents a component may read, as in
  /// `c.length`.
  bool isReadableBuffer(llvm::StringRef name) const {
    return queueChannelsByName.contains(name) && !queueChannelsByName.at(name).unsharedBuffers.empty();
  }

  /// Returns the members of a named set. They are values of an enumeration if all of them are plain names.
  std::vector<Datum> membersOf(llvm::ArrayRef<LabelWords> set);

  const Type &intern(Type type) { return *types.insert(std::move(type)).first; }
  const Type &rangeType(const Integer &low, const Integer &high);
  const Type &rangeType(llvm::StringRef name);
  const Type &bitsType(uint32_t width);
  const Type &arrayType(const Type &element, uint32_t length);
  const Type &enumType(std::vector<llvm::StringRef> names);
  const Type &optionType(const Type &value);
  /// Returns the type of a list or sorted set. A capacity of 0 gives the unsized type of intermediate results.
  const Type &sequenceType(Type::Shape shape, const Type &element, uint32_t capacity);
  const Type &setType(const Type &member);
  /// Returns all values of T for the type `set<T>`, in the order of the set's membership flags.
  llvm::ArrayRef<Datum> possibleMembersOf(const Type &set) const {
    return valuesOfSetElementType.at(set.setElementType);
  }
  InternedLabel internLabel(const LabelWords &label) { return &*labels.insert(label).first; }
  /// Returns the label `c.clear`, for either end of a buffer.
  InternedLabel clearLabelOf(const Channel &channel) {
    return internLabel(concatLabels(channel.inputEnd->name, {channel.escapedWord("clear")}));
  }
  /// Whether an action is `c.clear` for some buffered channel `c`.
  bool isBufferClearAction(InternedLabel action) {
    const Channel *clearedChannel = channel(LabelWordsRef(*action).drop_back());
    return clearedChannel && clearedChannel->inputEnd && clearLabelOf(*clearedChannel) == action;
  }
  /// Whether an action clears a buffered channel with a numeric index that is not declared, as `c.7.clear` does for
  /// `c[0..3]`. Calls giveUp() if a computed non-numeric index might be wrong in the same way.
  bool clearsUndeclaredChannel(LabelWordsRef action, bool mayHaveComputedWords = false);
  const Process &storeProcess(Process process) { return storedProcesses.emplace_back(std::move(process)); }
  /// Calls Source::translate, and calls giveUp() if the translation fails.
  Process translate(const ast::Definition &definition, llvm::ArrayRef<LabelWords> arguments,
                    const MessagesByChannel &named = {});

  /// Records why the interpreter cannot handle a system. Only the first reason is kept.
  void giveUp(llvm::StringRef reason);
  /// Returns false if the interpreter has given up. It gives up here if the budget is exhausted, or if `size` or
  /// `nestingDepth` is too large.
  bool canContinue(size_t size = 0);
  llvm::Error takeGiveUpError();

  const Source &source;
  llvm::StringMap<Datum> typedConstants; ///< Components see these values instead of those in Source::constants.
  Channels sharedChannels;               ///< The shared channels without buffers.
  std::shared_ptr<Variables> initialSharedVariables; ///< The initial values of the shared variables.
  std::map<std::pair<const ast::Definition *, std::vector<LabelWords>>, Process>
      processCache;                        ///< The cache of processOf().
  std::optional<bool> cachedHasIdleStates; ///< The cache of hasIdleStates().
  size_t nestingDepth = 0;                 ///< The nesting depth of the definitions being expanded.
  bool hasSkippedPaths = false; ///< True if a step from the current state has too many paths, and some were skipped.
  bool hasBound =
      false; ///< True if the system has a `bound`. A step then runs to its end even if a value leaves its range.
  llvm::StringSet<>
      namesInBoundConditions;         ///< The names that the system's `bound` conditions mention, also through calls.
  bool ignoresBoundAndRanges = false; ///< If true, the `bound` excludes no step, and numbers may leave their ranges.
  /// The buffered channels that are shared or whose contents are read, by name.
  std::map<llvm::StringRef, SharedChannel> queueChannelsByName;
  const Instance globalScope; ///< The scope of code outside all components.
  /// The source ranges of the statements that have run to compute constants, keyed by their start.
  llvm::DenseMap<const char *, llvm::SMRange> statementsRunForConstants;

private:
  void addChannels(const ast::ChannelDefinition &definition);
  void addTypedConstant(const ast::ConstDefinition &definition);
  void addReadableBuffers();
  void addSharedVariables();
  void scanForSpawnsAndWaits();

  struct TypeOrder {
    bool operator()(const Type &a, const Type &b) const;
  };
  llvm::StringMap<llvm::SmallVector<const ast::Definition *, 1>> definitionsByName;
  llvm::StringMap<const ast::FunctionStatement *> functions, operations;
  llvm::StringSet<> mutexes;
  std::set<Type, TypeOrder> types;
  std::map<const Type *, std::vector<Datum>> valuesOfSetElementType;
  llvm::DenseMap<const ast::Definition *, size_t> positionOfDefinition;
  std::map<LabelWords, Channel> channels;
  llvm::StringMap<Channel> signatures;
  std::set<LabelWords> labels;
  std::deque<Process> storedProcesses;
  std::deque<ast::Identifier> internalVariableNames;
  llvm::BumpPtrAllocator astAllocator;
  llvm::DenseMap<const char *, const ast::Expr *> lastIndexExpressionCache;
  std::string giveUpReason;
  size_t budgetPollCount = 0;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_DEFINITIONS_H
