//===- Definitions.h - What the names of a file stand for -----------------===//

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

/// A label that the Definitions keep. Equal labels have the same address.
using Name = const Words *;

/// What the text of a component or an observer names, whether or not a run gets there.
struct Uses {
  llvm::SetVector<Name> actions;
  llvm::SetVector<Name> steps;                          ///< Those of the actions that are the names of steps.
  llvm::MapVector<Name, const Channel *> reads, writes; ///< A provider reads its operations, and callers write them.
  llvm::StringSet<> shared;
  bool hasAccept = false, hasIdle = false, hasFairness = false;
};

/// What a function does, with all that it calls (docs/semantics.md, Functions).
struct Effects {
  bool acts = false;        ///< It communicates, has marks, or assigns a variable that is not its own.
  bool hasSteps = false;    ///< It has more than initialized declarations, assignments, `if` and `return`.
  bool readsShared = false; ///< It reads a shared variable.
  bool hasRanges = false;   ///< It has ranges, arrays or records of its own.
  bool readsOwn = false, writesOwn = false; ///< It does so with a variable at the top of the component.
  bool mayVary = false; ///< A second run may differ although the same shared variables and calls give the same values.
  bool callsSteps = false; ///< It calls a function that takes steps of its own.
  unsigned accesses = 0; ///< Of an expression: its reads of shared variables and its calls. Above 1, it means several.
  llvm::SmallVector<llvm::StringRef, 2> assigned = {}; ///< Its own variables that it assigns, unless they hide one.
  std::set<llvm::StringRef> changed = {};              ///< The other variables that it assigns.

  bool onlyComputes() const { return !acts && !hasSteps; }
};

enum ThreadStatus { Unstarted, Started, Ended };

/// A component, a property or a condition, with values for its parameters.
struct Instance {
  Definitions *file = nullptr;
  uint32_t leaf = 0;
  Variables parameters = {};
  const ast::ComponentDefinition *component = nullptr; ///< It is null for the others.
  llvm::ArrayRef<ast::LocalProcess> locals = {};       ///< Those of the automaton form, or of a property.
  llvm::StringMap<const ast::FunctionStatement *> functions = {}, operations = {};
  /// A thread has a shared record that no text names. Its members are its ThreadStatus and its arguments.
  struct Child {
    const ThreadPlan::Entry *planned;
    const ast::Identifier *record;
  };
  std::vector<Child> children = {};
  const ast::Identifier *record = nullptr; ///< It is null unless a `spawn` starts this instance.
  bool isJoined = false;
  bool hasFairness = false; ///< It has `weak` or `strong`.
  /// Puts the contents of the buffers that it knows by this name into the value of the empty queues.
  std::function<void(llvm::StringRef, Datum &)> look = {};
  /// By a function, and the number of the component's variables that it sees.
  mutable std::map<std::pair<const ast::FunctionStatement *, uint32_t>, Effects> effects = {};

  Instance(Definitions &file, uint32_t leaf = 0, const ast::ComponentDefinition *component = nullptr);
  bool defines(const ast::FunctionStatement &function) const;
};

/// A channel with a buffer that is shared or is looked into, with all its indices.
struct SharedChannel {
  ast::Identifier name;
  llvm::ArrayRef<ast::LabelPart> indices;
  const ast::ChannelDefinition *definition;
  /// These are its channels if it is not shared. Its variable then stays empty, and a read gets what the buffers hold.
  std::vector<const Channel *> viewed = {};
};

/// The definitions of a model by their names. It also owns the types and the labels that others refer to.
class Definitions {
public:
  explicit Definitions(const Source &source);
  Definitions(const Definitions &) = delete;

  template <typename Kind> const Kind *find(llvm::StringRef name) const {
    auto all = byName.find(name);
    for (const ast::Definition *definition :
         all == byName.end() ? llvm::ArrayRef<const ast::Definition *>() : all->second)
      if (const auto *sought = llvm::dyn_cast<Kind>(definition))
        return sought;
    return nullptr;
  }
  /// The function of the file with this name, or null.
  const ast::FunctionStatement *function(llvm::StringRef name) const { return functions.lookup(name); }
  /// Some operation with this name, or null. All of them have the same types.
  const ast::FunctionStatement *operation(llvm::StringRef name) const { return operations.lookup(name); }
  const Channel &signature(llvm::StringRef operation) const { return signatures.at(operation); }
  /// It is null for an operation, and for a shared channel with a buffer.
  const Channel *channel(const Words &name) const;
  /// All numbers in the names of channels.
  std::vector<Datum> channelIndices() const;
  /// What a name means in a composition. If it means nothing, that is an obstacle.
  const ast::Definition *operand(llvm::StringRef name);
  /// A definition sees the constants, ranges and sets before it. `earlier` may be null.
  bool isBefore(const ast::Definition *earlier, const ast::Definition &user) const {
    return earlier && positions.at(earlier) < positions.at(&user);
  }
  /// An `enum` with numbers is a range.
  const ast::Definition *setNamed(llvm::StringRef name) const;
  const ast::Definition *rangeNamed(llvm::StringRef name) const;
  /// The `typedef` that gives this name to another type, or null.
  const ast::TypedefDefinition *typedefNamed(llvm::StringRef name) const;
  bool mayBeConstant(llvm::StringRef name) const;
  /// Whether the name of a type is this built-in one.
  bool isBuiltin(llvm::StringRef type, llvm::StringRef word) const {
    return type == word && !find<ast::SetDefinition>(word) && !find<ast::StructDefinition>(word) && !typedefNamed(word);
  }
  /// Whether an expression is `old(…)`, and no definition hides that word.
  bool isOld(const ast::Expr &e) const;
  bool isReference(const ast::Formal &formal) const;
  const Type &threadType() { return intern({Type::Kind::Int, std::nullopt, 0, {ast::ThreadWord}}); }
  /// It counts those who sleep, and those who have been woken and have not noticed yet.
  const Type &condType() { return intern({Type::Kind::Record, std::nullopt, 0, {"", ""}, {&intType(), &intType()}}); }
  /// Adds a shared variable that no text can name, with the value nearest to zero.
  const ast::Identifier &addHidden(const Type &type);
  /// `#l - 1`, for the list that a path names before its step `last`. It is made once for each such step.
  const ast::Expr &lastPositionOf(const ast::Identifier &root, llvm::ArrayRef<ast::PathStep> before,
                                  llvm::SMRange last);
  llvm::StringMap<const ast::Identifier *> condsOfMutexes;
  llvm::DenseSet<const ast::LabelElement *> chanPolls; ///< The ast::pollsOf() each `select`.
  llvm::StringSet<> spawned;                           ///< The components that the `spawn` of another one names.
  bool isMutex(llvm::StringRef name) const { return mutexes.contains(name); }
  /// Whether the name is that of unshared buffers which a component may look into.
  bool isViewed(llvm::StringRef name) const { return queues.contains(name) && !queues.at(name).viewed.empty(); }

  /// The members of a named set. They are values of an enumeration if all of them are plain names.
  std::vector<Datum> membersOf(llvm::ArrayRef<Words> set);

  const Type &intern(Type type) { return *types.insert(std::move(type)).first; }
  const Type &rangeType(const Integer &low, const Integer &high);
  const Type &rangeType(llvm::StringRef name);
  const Type &bitsType(uint32_t width);
  const Type &arrayType(const Type &element, uint32_t length);
  const Type &enumType(std::vector<llvm::StringRef> names);
  const Type &optionType(const Type &value);
  /// Without a capacity, it is loose.
  const Type &sequenceType(Type::Shape shape, const Type &element, uint32_t capacity);
  const Type &setType(const Type &member);
  /// The values that a set can hold, in the order of its flags.
  llvm::ArrayRef<Datum> candidatesOf(const Type &set) const { return candidates.at(set.setOf); }
  Name nameOf(const Words &label) { return &*labels.insert(label).first; }
  /// `c.clear`, for either end of a buffer.
  Name clearingOf(const Channel &channel) {
    return nameOf(followedBy(channel.input->name, {channel.freeWord("clear")}));
  }
  /// Whether an action is the clearingOf() some channel.
  bool isClearing(Name action) {
    const Channel *cleared = channel(WordsRef(*action).drop_back());
    return cleared && cleared->input && clearingOf(*cleared) == action;
  }
  /// Whether an action differs from the clearingOf() some channel only in numbers, for which none is declared. If
  /// a computed word may be the wrong index, that is an obstacle.
  bool clearsUndeclared(WordsRef action, bool mayHaveComputedWords = false);
  const Process &keep(Process process) { return kept.emplace_back(std::move(process)); }
  /// Calls Source::translate. If that fails, there is an obstacle.
  Process translate(const ast::Definition &definition, llvm::ArrayRef<Words> arguments, const Messages &named = {});

  /// Notes why the interpreter cannot take a system. The first reason counts.
  void giveUp(llvm::StringRef reason);
  /// Whether there is no obstacle. It makes one of the end of the budget, and of too great a `size` or depth.
  bool goesOn(size_t size = 0);
  llvm::Error takeObstacle();

  const Source &source;
  llvm::StringMap<Datum> typedConstants; ///< Components see these values in the place of Source::constants.
  Channels sharedChannels;               ///< Those without buffers.
  std::shared_ptr<Variables> shared;     ///< The shared variables as they start.
  std::map<std::pair<const ast::Definition *, std::vector<Words>>, Process> processes; ///< See processOf().
  std::optional<bool> hasIdle;                                                         ///< See hasIdleStates().
  size_t depth = 0;                ///< So many definitions are being written out within each other.
  bool isPartial = false;          ///< A step from the state at hand has too many ways, and some were left out.
  bool hasBound = false;           ///< The system has a bound, so a step goes on when a value has left its range.
  llvm::StringSet<> namedByBounds; ///< The names in the bounds of the system, and in the functions that they call.
  bool isBeyondBound = false;      ///< The bound cuts no step, and numbers may leave their ranges.
  std::map<llvm::StringRef, SharedChannel> queues;
  const Instance outside; ///< What stands outside of all components sees only this.
  /// The statements that have run for the value of a constant, by their beginnings.
  llvm::DenseMap<const char *, llvm::SMRange> computed;

private:
  void addChannels(const ast::ChannelDefinition &definition);
  void addTypedConstant(const ast::ConstDefinition &definition);
  void addViews();
  void addSharedVariables();
  void noteCallsOfThreads();

  struct TypeOrder {
    bool operator()(const Type &a, const Type &b) const;
  };
  llvm::StringMap<llvm::SmallVector<const ast::Definition *, 1>> byName;
  llvm::StringMap<const ast::FunctionStatement *> functions, operations;
  llvm::StringSet<> mutexes;
  std::set<Type, TypeOrder> types;
  std::map<const Type *, std::vector<Datum>> candidates;
  llvm::DenseMap<const ast::Definition *, size_t> positions;
  std::map<Words, Channel> channels;
  llvm::StringMap<Channel> signatures;
  std::set<Words> labels;
  std::deque<Process> kept;
  std::deque<ast::Identifier> hidden;
  llvm::BumpPtrAllocator nodes;
  llvm::DenseMap<const char *, const ast::Expr *> lastPositions;
  std::string obstacle;
  size_t polls = 0;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_DEFINITIONS_H
