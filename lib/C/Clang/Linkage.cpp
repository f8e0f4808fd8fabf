//===- Linkage.cpp - Which module defines a name --------------------------===//

#include "Linkage.h"

#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Demangle/Demangle.h"
#include "llvm/IR/Constants.h"
#include "llvm/IR/InstIterator.h"

#include <map>

using namespace llvm;

namespace tenon::seq::bitcode {

int linkageStrengthOf(const GlobalValue &value) {
  if (value.isDeclarationForLinker())
    return 0;
  return value.hasCommonLinkage() ? 2 : value.isWeakForLinker() ? 1 : 3;
}

/// Returns the size of a tentative definition, or 0 for any other. The largest tentative definition wins.
static uint64_t tentativeDefinitionSize(const GlobalValue &value) {
  return value.hasCommonLinkage() ? value.getDataLayout().getTypeAllocSize(value.getValueType()).getFixedValue() : 0;
}

std::optional<Linkage::SymbolClash> Linkage::add(std::unique_ptr<Module> module) {
  std::optional<SymbolClash> clash;
  for (GlobalValue &value : ownedModules.emplace_back(std::move(module))->global_values()) {
    // Skip what other modules cannot link to, including inline-only bodies.
    if (value.isDeclarationForLinker() || value.hasLocalLinkage() || value.hasAppendingLinkage())
      continue;
    GlobalValue *&known = definitions[value.getName()];
    if (known && !clash && known->isStrongDefinitionForLinker() && value.isStrongDefinitionForLinker())
      clash = {known, &value};
    if (!known || std::pair(linkageStrengthOf(value), tentativeDefinitionSize(value)) >
                      std::pair(linkageStrengthOf(*known), tentativeDefinitionSize(*known)))
      known = &value;
  }
  return clash;
}

GlobalValue *Linkage::resolve(GlobalValue *named) const {
  if (GlobalValue *definition = named->hasLocalLinkage() ? nullptr : definitionOf(named->getName()))
    named = definition;
  return isa<GlobalAlias>(named) ? named->getAliaseeObject() : named;
}

llvm::Function *Linkage::calleeOf(const CallBase &call) const {
  auto *named = dyn_cast<GlobalValue>(call.getCalledOperand());
  // An `always_inline` body is used regardless of what other files define.
  if (auto *function = dyn_cast_or_null<llvm::Function>(named);
      function && function->hasAvailableExternallyLinkage() && function->hasFnAttribute(Attribute::AlwaysInline))
    return function;
  return named ? dyn_cast<llvm::Function>(resolve(named)) : nullptr;
}

std::vector<llvm::Function *> Linkage::functionsInTable(StringRef table) const {
  std::multimap<uint64_t, llvm::Function *> byPriority;
  for (const std::unique_ptr<Module> &module : ownedModules)
    if (GlobalVariable *list = module->getNamedGlobal(table))
      for (llvm::Value *item : list->getInitializer()->operand_values()) {
        auto *entry = cast<Constant>(item);
        byPriority.emplace(entry->getAggregateElement(0U)->getUniqueInteger().getZExtValue(),
                           cast<llvm::Function>(resolve(cast<GlobalValue>(entry->getAggregateElement(1U)))));
      }
  auto functions = make_second_range(byPriority);
  return {functions.begin(), functions.end()};
}

SetVector<GlobalValue *> Linkage::reachableSymbols() const {
  SetVector<GlobalValue *> found;
  SmallPtrSet<Constant *, 32> seen;
  auto visit = [&](llvm::Value *used) {
    for (SmallVector<llvm::Value *, 8> open{used}; !open.empty();) {
      auto *constant = dyn_cast<Constant>(open.pop_back_val());
      if (auto *global = dyn_cast_or_null<GlobalValue>(constant)) {
        found.insert(resolve(global));
        // Record the alias itself too, since another file may still override a weak one.
        if (GlobalValue *named = global->hasLocalLinkage() ? nullptr : definitionOf(global->getName());
            isa_and_nonnull<GlobalAlias>(named))
          found.insert(named);
      } else if (constant && constant->getNumOperands() && seen.insert(constant).second) {
        append_range(open, constant->operand_values());
      }
    }
  };
  visit(definitionOf("main"));
  for (const std::vector<llvm::Function *> &functions : {constructors(), destructors()})
    for_each(functions, visit);
  // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
  for (size_t next = 0; next < found.size(); ++next) {
    if (found[next]->isDeclaration())
      continue;
    if (auto *variable = dyn_cast<GlobalVariable>(found[next]))
      visit(variable->getInitializer());
    else if (auto *function = dyn_cast<llvm::Function>(found[next]))
      for (llvm::Instruction &instruction : instructions(function)) {
        for_each(instruction.operand_values(), visit);
        if (auto *call = dyn_cast<CallBase>(&instruction); call && calleeOf(*call))
          found.insert(calleeOf(*call));
      }
  }
  return found;
}

/// Copies and frees a string that the demangler allocated with `malloc`.
static std::string copyAndFreeString(char *text) {
  std::unique_ptr<char, decltype(&std::free)> owner(text, std::free);
  return text ? text : "";
}

std::string demangledName(StringRef symbol, bool withParameters) {
  std::string mangled = symbol.str();
  ItaniumPartialDemangler parts;
  if (!symbol.starts_with("_Z") || parts.partialDemangle(mangled.c_str()) || !parts.isFunction())
    return demangle(mangled);
  std::string name = copyAndFreeString(parts.getFunctionName(nullptr, nullptr));
  return withParameters ? name + copyAndFreeString(parts.getFunctionParameters(nullptr, nullptr)) : name;
}

bool isConstructorOrDestructor(StringRef symbol) {
  std::string mangled = symbol.str();
  ItaniumPartialDemangler parts;
  return symbol.starts_with("_Z") && !parts.partialDemangle(mangled.c_str()) && parts.isCtorOrDtor();
}

std::string identifierOf(StringRef symbol) {
  std::string name = demangledName(symbol), plain;
  int depth = 0;
  for (char letter : name) {
    depth += letter == '<' || letter == '[';
    if (depth == 0)
      plain += letter;
    depth -= letter == '>' || letter == ']';
  }
  // Reduce any operator's name to `operator`, since the source may spell it with spaces. For `vtable for Foo`, return
  // `Foo`.
  StringRef last = StringRef(plain).substr(StringRef(plain).find_last_of(":~") + 1);
  StringRef word = last.take_while([](char letter) { return isAlnum(letter) || letter == '_'; });
  return (word == "operator" ? word : last.substr(last.rfind(' ') + 1)).str();
}

} // namespace tenon::seq::bitcode
