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
  /// Two definitions of one name, neither of which gives way to the other.
  using Clash = std::pair<const llvm::GlobalValue *, const llvm::GlobalValue *>;

  /// Returns the first clash with an earlier module, if any.
  std::optional<Clash> add(std::unique_ptr<llvm::Module> module);
  /// It is null if no module defines the name for others.
  llvm::GlobalValue *definitionOf(llvm::StringRef name) const { return definitions.lookup(name); }
  /// What a name of some module stands for. That is no alias, and it is a declaration only if there is no definition.
  llvm::GlobalValue *resolve(llvm::GlobalValue *named) const;
  /// The function that a call names, or null if it goes through a pointer.
  llvm::Function *calleeOf(const llvm::CallBase &call) const;

  /// The functions that run before `main`, or else after it, in the order in which they do.
  std::vector<llvm::Function *> constructors() const { return listedIn("llvm.global_ctors"); }
  std::vector<llvm::Function *> destructors() const { return listedIn("llvm.global_dtors"); }
  /// All that these and `main` refer to, directly or not, resolved.
  llvm::SetVector<llvm::GlobalValue *> reached() const;

  llvm::ArrayRef<std::unique_ptr<llvm::Module>> modules() const { return all; }

private:
  std::vector<llvm::Function *> listedIn(llvm::StringRef table) const;

  std::vector<std::unique_ptr<llvm::Module>> all;
  llvm::StringMap<llvm::GlobalValue *> definitions;
};

/// A definition gives way to one of a higher rank. From low to high, it is a copy, weak, tentative or proper.
int rankOf(const llvm::GlobalValue &value);
/// The name of a symbol as C++ spells it, with its scopes, and perhaps with the types of its parameters.
std::string demangledName(llvm::StringRef symbol, bool withParameters = false);
bool isConstructorOrDestructor(llvm::StringRef symbol);
/// The identifier that its definition has in the text.
std::string identifierOf(llvm::StringRef symbol);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_LINKAGE_H
