//===- Linkage.h - Which module defines a name ----------------------------===//

#ifndef TENON_LIB_C_CLANG_LINKAGE_H
#define TENON_LIB_C_CLANG_LINKAGE_H

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/IR/InstrTypes.h"
#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// Resolves names among modules as a linker does, but leaves the modules as they are.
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
  llvm::SetVector<llvm::GlobalValue *> reached() const;

  llvm::ArrayRef<std::unique_ptr<llvm::Module>> modules() const { return all; }

private:
  std::vector<llvm::Function *> functionsInTable(llvm::StringRef table) const;

  std::vector<std::unique_ptr<llvm::Module>> all;
  llvm::StringMap<llvm::GlobalValue *> definitions;
};

/// Returns the strength of a definition, where a higher rank overrides a lower one. From low to high: a copy, weak,
/// tentative, regular.
int linkageStrengthOf(const llvm::GlobalValue &value);
/// Returns the qualified C++ name of a symbol, optionally with its parameter types.
std::string demangledName(llvm::StringRef symbol, bool withParameters = false);
bool isConstructorOrDestructor(llvm::StringRef symbol);
/// Returns the identifier by which the source defines a symbol.
std::string identifierOf(llvm::StringRef symbol);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_LINKAGE_H
