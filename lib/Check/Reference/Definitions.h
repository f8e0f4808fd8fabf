//===- Definitions.h - What the names of a file stand for -----------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_DEFINITIONS_H
#define TENON_LIB_CHECK_REFERENCE_DEFINITIONS_H

#include "Thread.h"

#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/StringSaver.h"

#include <set>

namespace tenon::reference {

class Definitions;

/// What a function does, with all that it calls (docs/semantics.md, Functions).
struct Effects {
  bool acts = false;        ///< It communicates, has marks, or assigns a variable that is not its own.
  bool hasSteps = false;    ///< It has more than initialized declarations, assignments, `if` and `return`.
  bool readsShared = false; ///< It reads a shared variable.
  bool hasRanges = false;   ///< It has ranges, arrays or records of its own.
  bool readsOwn = false, writesOwn = false; ///< It does so with a variable at the top of the component.
  bool mayVary = false;  ///< A second run may differ although the same shared variables and calls give the same values.
  unsigned accesses = 0; ///< Of an expression: its reads of shared variables and its calls. Above 1, it means several.
  llvm::SmallVector<llvm::StringRef, 2> assigned = {}; ///< Those of its own variables that it assigns.

  bool onlyComputes() const { return !acts && !hasSteps; }
};

/// A component, a property or a condition, with values for its parameters.
struct Instance {
  Definitions *file = nullptr;
  uint32_t leaf = 0;
  Variables parameters = {};
  const ast::ComponentDefinition *component = nullptr; ///< It is null for the others.
  llvm::ArrayRef<ast::LocalProcess> locals = {};       ///< Those of the automaton form, or of a property.
  llvm::StringMap<const ast::FunctionStatement *> functions = {}, operations = {};
  /// By a function, and the number of the component's variables that it sees.
  mutable std::map<std::pair<const ast::FunctionStatement *, uint32_t>, Effects> effects = {};

  Instance(Definitions &file, uint32_t leaf = 0, const ast::ComponentDefinition *component = nullptr);
  bool defines(const ast::FunctionStatement &function) const;
};

/// A shared channel with a buffer, with all its indices.
struct SharedChannel {
  ast::Identifier name;
  llvm::ArrayRef<ast::LabelPart> indices;
  const ast::ChannelDefinition *definition;
};

/// The definitions of a model by their names. It also owns the types and the texts that values refer to.
class Definitions {
public:
  explicit Definitions(const Model &model);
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
  const ChannelModel *channel(llvm::StringRef label) const;
  bool isMutex(llvm::StringRef name) const { return mutexes.contains(name); }
  bool isMemberOfSet(llvm::StringRef name) const { return members.contains(name); }

  Datum valueOf(const Value &value) const;
  /// A label as a value, which is a number if it is written like one.
  Datum valueOf(llvm::StringRef label);
  /// The members of a named set. They are values of an enumeration if all of them are plain names.
  std::vector<Datum> membersOf(llvm::ArrayRef<LabelId> set);

  const Type &intern(Type type) { return *types.insert(std::move(type)).first; }
  const Type &rangeType(const Integer &low, const Integer &high);
  const Type &bitsType(uint32_t width);
  const Type &arrayType(const Type &element, uint32_t length);
  const Type &setType(const Type &member);
  /// The values that a set can hold, in the order of its flags.
  llvm::ArrayRef<Datum> candidatesOf(const Type &set) const { return candidates.at(set.setOf); }
  const Type &typeOf(const DataType &type);
  llvm::StringRef save(const llvm::Twine &text) { return texts.save(text); }

  const Model &model;
  std::map<llvm::StringRef, SharedChannel> queues;
  const Instance outside; ///< What stands outside of all components sees only this.
  /// The statements that have run for the value of a constant, by their beginnings.
  llvm::DenseMap<const char *, llvm::SMRange> computed;

private:
  const Type &enumType(std::vector<llvm::StringRef> names);

  struct TypeOrder {
    bool operator()(const Type &a, const Type &b) const;
  };
  llvm::StringMap<llvm::SmallVector<const ast::Definition *, 1>> byName;
  llvm::StringMap<const ast::FunctionStatement *> functions, operations;
  llvm::StringSet<> members, mutexes;
  std::set<Type, TypeOrder> types;
  std::map<const Type *, std::vector<Datum>> candidates;
  llvm::BumpPtrAllocator memory;
  llvm::UniqueStringSaver texts{memory};
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_DEFINITIONS_H
