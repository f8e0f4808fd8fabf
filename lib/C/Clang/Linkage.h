//===- Linkage.h - Which module defines a name ----------------------------===//

#ifndef TENON_LIB_C_CLANG_LINKAGE_H
#define TENON_LIB_C_CLANG_LINKAGE_H

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/IR/InstrTypes.h"
#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// Resolves symbols among LLVM modules as a linker does, without merging or changing the modules.
class Linkage {
public:
  /// Two conflicting definitions of one name, neither of which overrides the other.
  using SymbolClash = std::pair<const llvm::GlobalValue *, const llvm::GlobalValue *>;

  /// Adds a module, and returns its first clash with an earlier one, if any.
  std::optional<SymbolClash> add(std::unique_ptr<llvm::Module> module);
  /// Returns the externally visible definition of a name, or null.
  llvm::GlobalValue *definitionOf(llvm::StringRef name) const { return definitions.lookup(name); }
  /// Resolves a symbol of any module. The result is never an alias, and is a declaration only if there is no
  /// definition.
  llvm::GlobalValue *resolve(llvm::GlobalValue *named) const;
  /// Returns the function that a call names, or null for an indirect call.
  llvm::Function *calleeOf(const llvm::CallBase &call) const;

  /// Return the functions that run before `main` and after it, in execution order.
  std::vector<llvm::Function *> constructors() const { return functionsInTable("llvm.global_ctors"); }
  std::vector<llvm::Function *> destructors() const { return functionsInTable("llvm.global_dtors"); }
  /// Returns all resolved symbols that are reachable from `main`, the constructors and the destructors.
  llvm::SetVector<llvm::GlobalValue *> reachableSymbols() const;

  llvm::ArrayRef<std::unique_ptr<llvm::Module>> modules() const { return ownedModules; }

private:
  std::vector<llvm::Function *> functionsInTable(llvm::StringRef table) const;

  std::vector<std::unique_ptr<llvm::Module>> ownedModules;
  llvm::StringMap<llvm::GlobalValue *> definitions;
};

/// Returns the strength of a definition, where a higher number overrides a lower one: 0 for a declaration or an
/// inline-only body, 1 for weak, 2 for tentative, and 3 for a regular definition.
int linkageStrengthOf(const llvm::GlobalValue &value);
/// Returns the qualified C++ name of a symbol, optionally with its parameter types.
std::string demangledName(llvm::StringRef symbol, bool withParameters = false);
bool isConstructorOrDestructor(llvm::StringRef symbol);
/// Returns a symbol's unqualified name as the source spells it, such as `push` for `ns::Stack<int>::push(int)`.
std::string identifierOf(llvm::StringRef symbol);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_LINKAGE_H
