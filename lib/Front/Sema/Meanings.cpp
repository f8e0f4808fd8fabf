//===- Meanings.cpp - Resolved names and types for tools ------------------===//

#include "tenon/Front/Sema/Meanings.h"

#include "tenon/Front/Sema/Sema.h"
#include "tenon/IR/Types/Primitives.h"

#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

DataType labelType() {
  return DataType::enumeration("label", {"label"});
}

Meanings::Meanings(const std::deque<ast::SourceFile> &sources) {
  for (const ast::SourceFile &file : sources) {
    files.push_back(&file);
    append_range(allDefinitions, file.definitions);
  }
  listDeclarations();
  lookUpNames();
}

void Meanings::check(const SourceMgr &sources, SemaOptions options) {
  options.meanings = this;
  options.labels = nullptr;
  options.readFile = [](StringRef) { return std::string(); };
  DiagnosticEngine unheard(sources);
  findHoles();
  analyze(files, options, unheard);
  inferHoleTypes();
}

SymbolTable Meanings::symbolTable() const {
  IntEqClasses same(symbols.size());
  for (auto [one, other] : symbolPairsSharingName)
    same.join(one, other);
  SymbolTable result;
  result.all = symbols;
  for (const Occurrence &use : make_second_range(occurrenceByPosition))
    if (!symbols[use.symbol].name.empty()) // The parser inserts an empty name where one is missing, as after a dot.
      result.uses.push_back({use.range, same.findLeader(use.symbol), use.isDefinition});
  result.sort();
  return result;
}

const Symbol *Meanings::symbolAt(SMRange name) const {
  auto use = occurrenceByPosition.find(name.Start.getPointer());
  return use == occurrenceByPosition.end() ? nullptr : &symbols[use->second.symbol];
}

const Symbol *Meanings::find(StringRef name, ArrayRef<SymbolKind> kinds, SymbolId owner) const {
  if (auto found = symbolsByOwnerAndName.find({owner, name}); found != symbolsByOwnerAndName.end())
    for (SymbolKind kind : kinds)
      for (SymbolId id : found->second)
        if (symbols[id].kind == kind)
          return &symbols[id];
  return nullptr;
}

const Symbol *Meanings::recordUse(SMRange name, const Symbol *symbol) {
  if (symbol && name.isValid())
    occurrenceByPosition.try_emplace(name.Start.getPointer(), Occurrence{name}).first->second.symbol = idOf(*symbol);
  return symbol;
}

std::vector<const Symbol *> Meanings::variablesAt(SMLoc place, const ast::Definition &definition) const {
  std::vector<SymbolId> candidates;
  if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
    candidates = variablesByDefinition.lookup(nullptr);
  append_range(candidates, variablesByDefinition.lookup(&definition));
  std::vector<const Symbol *> found;
  StringSet<> seen;
  for (SymbolId id : reverse(candidates)) {
    SMRange scope = symbols[id].scope;
    bool isInScope = !scope.isValid() ||
                     (scope.Start.getPointer() <= place.getPointer() && place.getPointer() < scope.End.getPointer());
    if (isInScope && !symbols[id].isMutex() && seen.insert(symbols[id].name).second)
      found.push_back(&symbols[id]);
  }
  std::reverse(found.begin(), found.end());
  return found;
}

bool Meanings::isConstant(const ast::Expr &e) const {
  return !anySubexpression(e, [&](const ast::Expr &part) {
    const Symbol *symbol = symbolAt(part.range);
    return symbol && (symbol->scope.isValid() || symbol->kind == SymbolKind::SharedVariable);
  });
}

std::vector<const Symbol *> Meanings::membersOf(const SourceType &type) const {
  std::vector<const Symbol *> members;
  if (DataType held = type.type.isOption() ? type.type.element() : type.type;
      type.record && !isLibraryPrimitive(held) && (held.is(DataType::Kind::Record) || held.isUnion()))
    for (const std::string &name : held.memberNames())
      members.push_back(find(name, SymbolKind::Member, idOf(*type.record)));
  llvm::erase(members, nullptr);
  return members;
}

bool Meanings::usesPrimitive(const ast::FunctionStatement &function) const {
  auto isOfFunction = [&](const ast::Definition *definition) {
    const auto *global = dyn_cast<ast::FunctionDefinition>(definition);
    return global && global->function == &function;
  };
  return !function.formals.empty() && function.formals.front().isReference &&
         any_of(files, [&](const ast::SourceFile *file) {
           return file->isLibrary && any_of(file->definitions, isOfFunction);
         });
}

SourceType Meanings::withRecordedType(SourceType words, const void *key) const {
  words.type = typeByNodeOrSymbol.contains(key) ? typeByNodeOrSymbol.at(key) : words.type;
  return words;
}

/// Returns the innermost type name, such as `Key` in `list<Key, 4>`, or an empty string.
static StringRef innermostName(const ast::TypeName &type) {
  return type.member ? innermostName(*type.member) : type.name.name;
}

SourceType Meanings::typeOf(const Symbol &symbol) const {
  SourceType words;
  if (symbol.type)
    words = typeOf(*symbol.type);
  else if (const auto *index = symbol.as<ast::IndexSpec>())
    words = typeOf(*index);
  else if (const auto *range = symbol.as<ast::RangeDefinition>())
    words = {.low = range->low, .high = range->high};
  else if (const auto *set = symbol.as<ast::SetDefinition>())
    words = {.type = labelType(), .labels = set->value};
  else if (symbol.kind == SymbolKind::Record)
    words.record = &symbol;
  // Follow a `typedef` only to an earlier type, to avoid a cycle. In a text with errors, it can name itself or a later
  // `typedef`.
  if (const auto *named = symbol.as<ast::TypedefDefinition>())
    if (const Symbol *used = find(innermostName(*named->type), SymbolKind::Type); !used || idOf(*used) < idOf(symbol))
      words = typeOf(*named->type);
  return withRecordedType(words, &symbol);
}

SourceType Meanings::typeOf(const ast::TypeName &type) const {
  const Symbol *named =
      find(type.name.name, {SymbolKind::Range, SymbolKind::Record, SymbolKind::Set, SymbolKind::Type});
  return withRecordedType(named         ? typeOf(*named)
                          : type.member ? typeOf(*type.member)
                                        : SourceType{.low = type.low, .high = type.high},
                          &type);
}

SourceType Meanings::typeOf(const ast::IndexSpec &index) const {
  if (index.set)
    return {.type = labelType(), .labels = index.set};
  if (index.high || !index.low)
    return withRecordedType({.low = index.low, .high = index.high}, &index);
  const Symbol *named = symbolAt(index.low->range);
  bool hasValues =
      index.variable || (named && is_contained({SymbolKind::Range, SymbolKind::Set, SymbolKind::Type}, named->kind));
  return withRecordedType(hasValues ? typeOf(*index.low) : SourceType(), &index);
}

/// Returns the range of the name whose declaration gives an expression its type, or an invalid range.
static SMRange nameThatDeterminesType(const ast::Expr &e) {
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  const auto *part = dyn_cast<ast::PartExpr>(&e);
  for (ArrayRef<ast::PathStep> steps = path   ? path->steps
                                       : part ? part->steps
                                              : ArrayRef<ast::PathStep>();
       const ast::PathStep &step : reverse(steps))
    if (!step.index)
      return step.name.range;
  if (const auto *call = dyn_cast<ast::CallExpr>(&e); call && call->label)
    return call->label->parts.back().range;
  if (part || isa<ast::ParenExpr>(e))
    return nameThatDeterminesType(*subexpressionsOf(e).front());
  return path || isa<ast::NameExpr>(e) ? e.range : SMRange();
}

SourceType Meanings::typeOf(const ast::Expr &e) const {
  const Symbol *origin = symbolAt(nameThatDeterminesType(e));
  SourceType found = withRecordedType(origin ? typeOf(*origin) : SourceType(), &e);
  DataType inner = found.type;
  while (inner.isArray() || inner.isContainer() || inner.isOption())
    inner = inner.element();
  const Symbol *named = find(inner.name(), {SymbolKind::Record, SymbolKind::Set});
  if (named && !found.record && !found.labels)
    return withRecordedType(typeOf(*named), &e);
  return found;
}

} // namespace tenon
