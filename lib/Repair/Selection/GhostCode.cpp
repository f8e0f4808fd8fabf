//===- GhostCode.cpp - Variables that only goals and assertions read ------===//

#include "GhostCode.h"

#include "tenon/Repair/Edits/GivenEdits.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the source position of the target variable if the item is a plain store, or null. A `fetchAdd` or `exchange`
/// whose result is unused counts as a store.
static const char *targetOfStore(const CodeItem &item) {
  using Form = ast::SimpleStatement::Kind;
  const auto *statement =
      item.kind == CodeItem::Kind::StoreMessageOrCall ? dyn_cast<ast::StepStatement>(item.statement) : nullptr;
  if (!statement)
    return nullptr;
  const ast::SimpleStatement &step = statement->step;
  if (step.kind == Form::Assign || step.kind == Form::Step)
    return step.target->range.Start.getPointer();
  bool isBuiltInStore = step.kind == Form::Call && step.target->parts.size() == 1 && step.arguments.size() == 2 &&
                        is_contained({"fetchAdd", "exchange"}, step.target->parts.front().name);
  return isBuiltInStore ? step.arguments.front()->range.Start.getPointer() : nullptr;
}

static bool liesWithin(SMLoc place, SMRange range) {
  return range.Start.getPointer() <= place.getPointer() && place.getPointer() < range.End.getPointer();
}

namespace {

/// A flow-insensitive analysis of where the values of variables and functions are used.
class ValueFlow {
public:
  explicit ValueFlow(const CodeItems &items) : items(items) {
    for (const Occurrence &name : items.symbols.occurrences())
      if (!name.isDefinition && !items.symbols[name.symbol].isMutex() &&
          is_contained({SymbolKind::DataVariable, SymbolKind::SharedVariable, SymbolKind::Function},
                       items.symbols[name.symbol].kind))
        addUse(name);
    directlyCheckedSymbols = checkedVariables;
    addTransitiveSources(checkedVariables);
    addTransitiveSources(controlVariables);
  }

  std::optional<SymbolId> symbolAt(const char *name) const {
    const Occurrence *found = name ? items.symbols.find(SMLoc::getFromPointer(name)) : nullptr;
    return found ? std::optional(found->symbol) : std::nullopt;
  }

  /// The symbols that a goal or an assertion reads, directly and transitively.
  DenseSet<SymbolId> directlyCheckedSymbols, checkedVariables;
  DenseSet<SymbolId>
      controlVariables; ///< The symbols whose values reach a condition, a message or a call of the program.

private:
  void addUse(const Occurrence &name) {
    SMLoc place = name.range.Start;
    auto item = find_if(items.itemList, [&](const CodeItem &one) { return liesWithin(place, one.range); });
    if (item == items.itemList.end())
      return addUseOutsideOfStatements(name);
    if (item->kind == CodeItem::Kind::Assertion)
      checkedVariables.insert(name.symbol);
    else if (std::optional<SymbolId> receiver = flowTargetOf(place, *item))
      sourcesOfSymbol[*receiver].push_back(name.symbol);
    else if (!isReceiveTarget(place, *item))
      controlVariables.insert(name.symbol);
  }

  void addUseOutsideOfStatements(const Occurrence &name) {
    for (const ast::Definition *definition : items.loaded.definitions())
      if (!liesWithin(name.range.Start, definition->range))
        continue;
      else if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
        controlVariables.insert(name.symbol);
      else if (!isa<ast::RestrictionDefinition, ast::SharedDefinition>(definition))
        checkedVariables.insert(name.symbol);
  }

  static bool isReceiveTarget(SMLoc place, const CodeItem &item) {
    const auto *statement = dyn_cast_or_null<ast::StepStatement>(item.statement);
    return statement && statement->step.place && statement->step.place->range.Start == place;
  }

  /// Returns the symbol that the value read at `place` flows into: the assigned variable, or else the enclosing
  /// function, whose result may depend on the value.
  std::optional<SymbolId> flowTargetOf(SMLoc place, const CodeItem &item) const {
    const Occurrence &name = *items.symbols.find(place);
    // A call within a store may have side effects, so its operands do not just flow into the target.
    bool isCall = items.symbols[name.symbol].kind == SymbolKind::Function;
    if (const char *target = targetOfStore(item); target && !isCall && !hasCall(item))
      return symbolAt(target);
    if (const auto *declare = dyn_cast_or_null<ast::DeclareStatement>(item.statement); declare && !hasCall(item))
      for (const ast::Declarator &variable : declare->declaration.items)
        if (variable.initial && liesWithin(place, variable.initial->range))
          return symbolAt(variable.name.range.Start.getPointer());
    for (const CodeItem *outer = item.parent; outer; outer = outer->parent)
      if (const auto *function = dyn_cast_or_null<ast::FunctionStatement>(outer->statement))
        return function->isOperation ? std::nullopt : symbolAt(function->name.range.Start.getPointer());
    return std::nullopt;
  }

  /// Returns true if the item calls a function of the model or an operation, which may use its arguments in any way.
  bool hasCall(const CodeItem &item) const {
    return any_of(items.symbols.occurrences(), [&](const Occurrence &name) {
      return liesWithin(name.range.Start, item.range) &&
             is_contained({SymbolKind::Function, SymbolKind::Operation}, items.symbols[name.symbol].kind);
    });
  }

  void addTransitiveSources(DenseSet<SymbolId> &reached) const {
    for (SmallVector<SymbolId> pending(reached.begin(), reached.end()); !pending.empty();)
      for (SymbolId source : sourcesOfSymbol.lookup(pending.pop_back_val()))
        if (reached.insert(source).second)
          pending.push_back(source);
  }

  const CodeItems &items;
  DenseMap<SymbolId, SmallVector<SymbolId>> sourcesOfSymbol; ///< The symbols that each symbol's value is computed from.
};

} // namespace

static bool shareVariable(const CodeItem &one, const CodeItem &other, const CodeItems &items) {
  ArrayRef<Occurrence> names = items.symbols.occurrences();
  return any_of(names, [&](const Occurrence &name) {
    return liesWithin(name.range.Start, one.range) && items.symbols[name.symbol].kind == SymbolKind::SharedVariable &&
           any_of(names, [&](const Occurrence &same) {
             return same.symbol == name.symbol && liesWithin(same.range.Start, other.range);
           });
  });
}

static std::set<std::string> findAssertionsAfterWaits(const CodeItems &items) {
  std::set<std::string> assertions;
  const CodeItem *previous = nullptr;
  for (const CodeItem &item : items.itemList) {
    if (item.kind == CodeItem::Kind::Assertion && previous && previous->kind == CodeItem::Kind::Guard &&
        shareVariable(*previous, item, items))
      assertions.insert(quotedCode(spellingOf(item.range)));
    if (item.kind != CodeItem::Kind::LockOrAtomicBoundary)
      previous = &item;
  }
  return assertions;
}

GhostCode::GhostCode(const CodeItems &items) : assertionsAfterWaits(findAssertionsAfterWaits(items)) {
  ValueFlow flow(items);
  // A local variable is a ghost only if a goal or an assertion reads it directly. Otherwise it is just a temporary.
  auto isGhost = [&](SymbolId id) {
    bool isShared = items.symbols[id].kind == SymbolKind::SharedVariable;
    return !flow.controlVariables.contains(id) &&
           (isShared ? flow.checkedVariables : flow.directlyCheckedSymbols).contains(id);
  };
  for (const CodeItem &item : items.itemList)
    if (std::optional<SymbolId> target = flow.symbolAt(targetOfStore(item))) {
      storeCodeByVariable[items.symbols[*target].name].insert(item.code);
      storeOrders[{items.symbols[*target].name.str(), item.definition->name.name.str()}].push_back(item.code);
      if (item.parent->kind == CodeItem::Kind::CompoundHead && !items.neighborOf(item, -1) &&
          !items.neighborOf(item, 1))
        storeConditions[items.symbols[*target].name].insert(item.parent->code);
    }
  for (const CodeItem &item : items.itemList)
    if (const auto *declare = dyn_cast_or_null<ast::DeclareStatement>(item.statement))
      for (const ast::Declarator &variable : declare->declaration.items)
        if (variable.initial)
          storeCodeByVariable[variable.name.name].insert(codeWithoutLayout(spellingOf(variable.initial->range)));
  for (bool isGiven : {true, false})
    for (const CodeItem &item : items.itemList) {
      std::optional<SymbolId> target = flow.symbolAt(targetOfStore(item));
      if (!target || items.symbols[*target].kind != SymbolKind::SharedVariable || item.definition->given != isGiven)
        continue;
      if (isGiven)
        storedOnlyByGiven.insert(items.symbols[*target].name);
      else
        storedOnlyByGiven.erase(items.symbols[*target].name);
    }
  for (auto [id, symbol] : enumerate(items.symbols.symbols())) {
    if (symbol.kind != SymbolKind::Function && flow.controlVariables.contains(id))
      controlVariables.insert(symbol.name);
    if (symbol.kind != SymbolKind::Function && flow.checkedVariables.contains(id))
      checkedVariables.insert(symbol.name);
    if (symbol.kind != SymbolKind::Function && isGhost(id))
      ghostVariables.insert(symbol.name);
    if (symbol.kind == SymbolKind::SharedVariable && isGhost(id))
      sharedGhosts.insert(symbol.name);
    if (const auto *function = symbol.as<ast::FunctionStatement>();
        function && function->result.kind == ast::TypeName::Kind::Bool && isGhost(id))
      predicates.insert(symbol.name);
  }
}

/// Returns true if a definition of `version` has the same stores to a variable, but in another order.
bool GhostCode::hasOtherStoreOrder(const GhostCode &version, StringRef variable) const {
  return any_of(storeOrders, [&](const auto &entry) {
    const auto &[place, stores] = entry;
    auto other = version.storeOrders.find(place);
    return place.first == variable && other != version.storeOrders.end() && other->second != stores &&
           std::ranges::is_permutation(other->second, stores);
  });
}

void GhostCode::compareWith(const GhostCode &version, Comparison &comparison) const {
  for (const std::string &assertion : version.assertionsAfterWaits)
    if (!assertionsAfterWaits.contains(assertion))
      comparison.addDifference(Difference::Kind::GhostConditionChanged,
                               "the program now waits for what " + assertion + " tests");
  for (StringRef ghost : ghostVariables)
    if (version.controlVariables.contains(ghost) && !controlVariables.contains(ghost))
      comparison.addDifference(Difference::Kind::GhostRead, join_items("", "the program now reads `", ghost,
                                                                       "`, which only goals and assertions read"));
    else if (!controlVariables.contains(ghost) &&
             (storeCodeByVariable.lookup(ghost) != version.storeCodeByVariable.lookup(ghost) ||
              hasOtherStoreOrder(version, ghost)))
      comparison.addDifference(
          Difference::Kind::GhostStoresChanged,
          join_items("", "the stores to `", ghost, "` have changed, which only goals and assertions read"));
    else if (!controlVariables.contains(ghost) &&
             storeConditions.lookup(ghost) != version.storeConditions.lookup(ghost))
      comparison.addDifference(Difference::Kind::GhostConditionChanged,
                               join_items("", "another condition decides on a store to `", ghost,
                                          "`, which only goals and assertions read"));
}

} // namespace tenon
