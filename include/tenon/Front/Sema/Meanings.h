//===- tenon/Front/Sema/Meanings.h - What names and expressions mean ------===//
//
// Sema publishes this for repair and the editor, only on request, and also for a text with errors or holes. It comes in
// two stages:
//
// 1. The constructor lists the declarations with their scopes, and looks each name up there. That evaluates nothing and
//    takes nearly linear time, so an editor can afford it after each key.
// 2. check() analyzes the model. The checkers add the types, and have the last word on each name of data that they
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

/// A type, with the words that the source has for its innermost values. For `R a[2]` they are the bounds of `R`.
struct WrittenType {
  /// It is `int` where the check has found none. If it depends on parameters, it is that of their defaults.
  DataType type = {};
  const ast::Expr *low = nullptr, *high = nullptr;
  const ast::LabelSet *labels = nullptr;
  const Symbol *record = nullptr;

  /// What an array or a set holds.
  WrittenType element() const { return {type.element(), low, high, labels, record}; }
  bool isTruth() const { return type == DataType::boolean(); }
  bool isNumber() const { return type.isScalar() && !type.isEnum() && !isTruth(); }
};

/// The type of a parameter or an index of FSP whose values are labels, but not those of one named set.
DataType labelType();

/// A `??` that stands for a condition, a value or a simple statement.
struct HoleSite {
  /// A `Branch` is a condition with code for either outcome. A `Constraint` and an `Action` are steps of the automaton
  /// form.
  enum class Role { Value, Guard, Branch, Constraint, Statement, Action };
  Role role = Role::Value;
  std::optional<DataType> type = {}; ///< A value has none if a number or a member of any set may do.
  llvm::SMRange range = {};
  const ast::Definition *definition = nullptr;
  std::vector<ast::Node> around = {}; ///< The nodes from the definition down to the hole itself.

  bool isStep() const { return role == Role::Statement || role == Role::Action; }
};

/// The files must outlive it. Definitions with syntax errors are left out.
class Meanings {
public:
  /// Included files come first.
  explicit Meanings(const std::deque<ast::SourceFile> &sources);
  /// Runs the second stage, at the cost of analyze(). It reports nothing, and reads no imports.
  void check(const llvm::SourceMgr &sources, SemaOptions options);

  /// The definitions of all files.
  llvm::ArrayRef<const ast::Definition *> definitions() const { return allDefinitions; }
  /// Lists all names. If a path such as `t.x` means variables of several components, they are one symbol here, since
  /// they have to keep the same name.
  SymbolTable table() const;
  /// What the name at the start of this range means. It is null if that is unknown.
  const Symbol *symbolAt(llvm::SMRange name) const;
  /// The variables, parameters and indices in scope at a place of a definition, the innermost last. Hidden ones are
  /// left out, and so are mutexes.
  std::vector<const Symbol *> variablesAt(llvm::SMLoc place, const ast::Definition &definition) const;
  /// Whether an expression names no variable, parameter or index.
  bool isConstant(const ast::Expr &e) const;
  /// Whether a function belongs to the library, and takes one of its primitives as the first argument.
  bool usesPrimitive(const ast::FunctionStatement &function) const;

  // These need the second stage.
  WrittenType typeOf(const Symbol &symbol) const;
  WrittenType typeOf(const ast::TypeName &type) const;
  WrittenType typeOf(const ast::Expr &e) const;
  /// The type of the values that an index ranges over.
  WrittenType typeOf(const ast::IndexSpec &index) const;
  /// The members of a record of the model. Other types have none.
  std::vector<const Symbol *> membersOf(const WrittenType &type) const;
  /// The declaration of what a label reads from, writes to or declares. It is null for other labels.
  const ast::ChannelDefinition *channelOf(const ast::LabelElement &label) const {
    return channels.lookup(label.range.Start.getPointer());
  }
  /// The holes of processes, components and functions, without those in types, relabellings and assertions.
  llvm::ArrayRef<HoleSite> holes() const { return sites; }

private:
  friend class DeclarationLister;
  friend class MeaningRecorder;
  friend class NameLookup;

  /// A name counts as declared in the definition around it, or else in the file.
  static constexpr SymbolId File = INT32_MAX;

  SymbolId idOf(const Symbol &symbol) const { return static_cast<SymbolId>(&symbol - symbols.data()); }
  /// Tries the kinds in their order.
  const Symbol *find(llvm::StringRef name, llvm::ArrayRef<SymbolKind> kinds, SymbolId owner = File) const;
  /// The symbol of this part of labels.
  const Symbol *findWord(llvm::StringRef name) const {
    return find(name, {SymbolKind::Action, SymbolKind::Channel, SymbolKind::Operation});
  }
  /// Does nothing without a symbol, which it returns.
  const Symbol *refer(llvm::SMRange name, const Symbol *symbol);
  WrittenType withType(WrittenType words, const void *key) const;
  void listDeclarations();
  void lookUpNames();
  void findHoles();
  void typeHoles();

  std::vector<const ast::SourceFile *> files;
  std::vector<const ast::Definition *> allDefinitions;
  std::vector<Symbol> symbols;
  llvm::DenseMap<std::pair<SymbolId, llvm::StringRef>, llvm::SmallVector<SymbolId, 1>> declared;
  llvm::DenseMap<const ast::Definition *, std::vector<SymbolId>> variables; ///< The shared ones stand under null.
  llvm::DenseMap<const char *, Occurrence> uses;
  std::vector<std::pair<SymbolId, SymbolId>> namesakes; ///< One path means both.
  llvm::DenseMap<const void *, DataType> types;         ///< By node or symbol.
  llvm::DenseMap<const char *, const ast::ChannelDefinition *> channels;
  std::vector<HoleSite> sites;
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_MEANINGS_H
