//===- tenon/Front/Sema/Meanings.h - Resolved names and types for tools ---===//
//
// Sema provides this information on request, for repair and the editor, even for a text with errors or holes. It is
// computed in two stages:
//
// 1. The constructor lists the declarations with their scopes, and looks up each name. That evaluates nothing and takes
//    nearly linear time, so an editor can afford it after each keystroke.
// 2. check() analyzes the model. The checkers add the types, and override the lookup for each name of data that they
//    reach. For example, only the expected type tells whether `busy` is a member of an enumeration or a shared
//    variable.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_MEANINGS_H
#define TENON_FRONT_SEMA_MEANINGS_H

#include "tenon/Front/Sema/Symbols.h"
#include "tenon/IR/Types/DataType.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SourceMgr.h"

#include <deque>

namespace tenon {

struct SemaOptions;

constexpr llvm::StringLiteral HoleSpelling = "??";

/// A type, together with the syntax that declares its innermost element type. For `R a[2]` with a range R, `low` and
/// `high` are the bounds of R as written.
struct SourceType {
  /// The type, or `int` if none could be inferred. If it depends on parameters, their default values are used.
  DataType type = {};
  const ast::Expr *low = nullptr, *high = nullptr;
  const ast::LabelSet *labels = nullptr;
  const Symbol *record = nullptr;

  /// Returns the element type of an array or a set.
  SourceType element() const { return {type.element(), low, high, labels, record}; }
  bool isBool() const { return type == DataType::boolean(); }
  bool isNumber() const { return type.isScalar() && !type.isEnum() && !isBool(); }
};

/// Returns the type of an FSP parameter or index whose values are labels, but not those of one named set.
DataType labelType();

/// A hole (`??`) in the source, which is a placeholder for a condition, a value or a simple statement.
struct HoleSite {
  /// A `Guard` is a condition without an else branch, and a `Branch` has code for both outcomes. A `Constraint`
  /// (`[??]`) and an `Action` are transitions of a component that is written as an automaton.
  enum class Role { Value, Guard, Branch, Constraint, Statement, Action };
  Role role = Role::Value;
  /// The expected type. Empty for a value that may be a number or a member of any set.
  std::optional<DataType> type = {};
  llvm::SMRange range = {};
  const ast::Definition *definition = nullptr;
  std::vector<ast::Node> enclosingNodes = {}; ///< The nodes from the definition down to the hole itself.

  bool isStatementOrAction() const { return role == Role::Statement || role == Role::Action; }
};

/// The resolved names, types and holes of a model. The files must outlive it. Definitions with syntax errors are
/// skipped.
class Meanings {
public:
  /// Lists the declarations and resolves the names, without computing types. Included files must come first.
  explicit Meanings(const std::deque<ast::SourceFile> &sources);
  /// Analyzes the model to add types and holes, which costs as much as analyze(). Reports no diagnostics, and reads no
  /// imports.
  void check(const llvm::SourceMgr &sources, SemaOptions options);

  /// Returns the definitions of all files.
  llvm::ArrayRef<const ast::Definition *> definitions() const { return allDefinitions; }
  /// Returns all symbols and their occurrences. If a path such as `t.x` denotes variables of several components, these
  /// count as one symbol, since they can only be renamed together.
  SymbolTable symbolTable() const;
  /// Returns the symbol that the name at the start of this range refers to, or null if that is unknown.
  const Symbol *symbolAt(llvm::SMRange name) const;
  /// Returns the variables, parameters and indices in scope at a place in a definition, innermost last. Shadowed ones
  /// and mutexes are omitted.
  std::vector<const Symbol *> variablesAt(llvm::SMLoc place, const ast::Definition &definition) const;
  /// Returns true if an expression names no variable, parameter or index.
  bool isConstant(const ast::Expr &e) const;
  /// Returns true for a library function that takes a synchronization primitive as its first argument.
  bool usesPrimitive(const ast::FunctionStatement &function) const;

  // The following queries require that check() has run.
  SourceType typeOf(const Symbol &symbol) const;
  SourceType typeOf(const ast::TypeName &type) const;
  SourceType typeOf(const ast::Expr &e) const;
  /// Returns the type of the values that an index ranges over.
  SourceType typeOf(const ast::IndexSpec &index) const;
  /// Returns the members of a record that the model defines. Empty for other types.
  std::vector<const Symbol *> membersOf(const SourceType &type) const;
  /// Returns the declaration of the channel that a label reads, writes or declares, or null for other labels.
  const ast::ChannelDefinition *channelOf(const ast::LabelElement &label) const {
    return channelByLabelPosition.lookup(label.range.Start.getPointer());
  }
  /// Returns the holes in processes, components and functions, except those in types, relabelings and assertions.
  llvm::ArrayRef<HoleSite> holes() const { return holeSites; }

private:
  friend class DeclarationLister;
  friend class MeaningRecorder;
  friend class NameLookup;

  /// The owner ID of file-level symbols. Any other symbol is owned by the symbol of its enclosing definition.
  static constexpr SymbolId FileScopeOwner = INT32_MAX;

  SymbolId idOf(const Symbol &symbol) const { return static_cast<SymbolId>(&symbol - symbols.data()); }
  /// Looks up a name among the symbols of `owner`, trying the kinds in order. Returns null if there is none.
  const Symbol *find(llvm::StringRef name, llvm::ArrayRef<SymbolKind> kinds, SymbolId owner = FileScopeOwner) const;
  /// Looks up a word that occurs in labels, such as the name of an action, a channel or an operation.
  const Symbol *findLabelWord(llvm::StringRef name) const {
    return find(name, {SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation});
  }
  /// Records a use of the symbol at `name`, unless the symbol is null. Returns the symbol.
  const Symbol *recordUse(llvm::SMRange name, const Symbol *symbol);
  SourceType withRecordedType(SourceType words, const void *key) const;
  void listDeclarations();
  void lookUpNames();
  void findHoles();
  void inferHoleTypes();

  std::vector<const ast::SourceFile *> files;
  std::vector<const ast::Definition *> allDefinitions;
  std::vector<Symbol> symbols;
  llvm::DenseMap<std::pair<SymbolId, llvm::StringRef>, llvm::SmallVector<SymbolId, 1>> symbolsByOwnerAndName;
  /// The variables of each definition. Shared variables have the key null.
  llvm::DenseMap<const ast::Definition *, std::vector<SymbolId>> variablesByDefinition;
  llvm::DenseMap<const char *, Occurrence> occurrenceByPosition;
  std::vector<std::pair<SymbolId, SymbolId>>
      symbolPairsSharingName; ///< Pairs of symbols that count as one, such as the variables of two components that the
                              ///< path `t.x` may denote.
  llvm::DenseMap<const void *, DataType> typeByNodeOrSymbol; ///< The types, keyed by syntax node or symbol.
  llvm::DenseMap<const char *, const ast::ChannelDefinition *> channelByLabelPosition;
  std::vector<HoleSite> holeSites;
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_MEANINGS_H
