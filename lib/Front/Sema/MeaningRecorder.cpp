//===- MeaningRecorder.cpp - Recording the checkers' results in Meanings --===//

#include "MeaningRecorder.h"

#include "Analyzer.h"

#include "tenon/IR/Code/Build.h"

using namespace llvm;

namespace tenon {

std::optional<DataType> MeaningRecorder::note(const void *key, std::optional<DataType> found) const {
  if (meanings && key && found)
    meanings->types.try_emplace(key, *found);
  return found;
}

ir::ExprRef MeaningRecorder::expression(const ast::Expr &e, ir::ExprRef value) const {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  if (!meanings || !value || (name && name->isHole()))
    return value;
  note(&e, storedType(*value));
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  const Symbol *byScope = meanings->symbolAt(e.range);
  if ((name || path) && rootOf(*value))
    use(path ? path->root.range : e.range, rootOf(*value)->range);
  else if (name && value->type.isEnum() && (!byScope || byScope->kind == SymbolKind::SharedVariable))
    meanings->refer(e.range, meanings->findWord(name->name));
  return value;
}

ir::ExprRef MeaningRecorder::hole(const ast::Expr &e, std::optional<DataType> expected) const {
  if (!meanings)
    return nullptr;
  note(&e, expected);
  for (const HoleSite &site : meanings->sites)
    if (site.range.Start == e.range.Start && !expected)
      expected = site.type;
  return ir::use(ir::newVariable(HoleSpelling, expected.value_or(DataType()), ir::Storage::Own), e.range);
}

std::optional<DataType> MeaningRecorder::type(const ast::TypeName &written, std::optional<DataType> found) const {
  return note(&written, found);
}

std::optional<DataType> MeaningRecorder::declaration(SMRange name, std::optional<DataType> found) const {
  return note(meanings ? meanings->symbolAt(name) : nullptr, found);
}

void MeaningRecorder::domain(const ast::IndexSpec &index, const ir::ExprRef &values) const {
  if (meanings && values)
    note(&index, memberType(*values));
}

void MeaningRecorder::use(SMRange name, SMRange declared) const {
  if (meanings)
    meanings->refer(name, meanings->symbolAt(declared));
}

void MeaningRecorder::member(const ast::Identifier &name, DataType record) const {
  if (const Symbol *owner = meanings ? meanings->find(record.name(), SymbolKind::Record) : nullptr)
    meanings->refer(name.range, meanings->find(name.name, SymbolKind::Member, meanings->idOf(*owner)));
}

void MeaningRecorder::channel(const ast::LabelElement &label, SMRange declared) const {
  if (meanings)
    meanings->channels.try_emplace(label.range.Start.getPointer(),
                                   meanings->channels.lookup(declared.Start.getPointer()));
}

static std::optional<DataType> rangeUnlessEmpty(int32_t low, int32_t high) {
  return low <= high ? std::optional(DataType::range(DynamicAPInt(low), DynamicAPInt(high))) : std::nullopt;
}

/// Returns the type of a range, a set, or an index or parameter of FSP. A non-constant bound is replaced by the limit
/// of 32-bit integers.
std::optional<DataType> MeaningRecorder::typeOfValues(const Symbol &symbol, Analyzer &analyzer) const {
  auto valueOf = [&](const ast::Expr &e, Value otherwise) {
    size_t mark = analyzer.diagnostics.all().size();
    const Expression *resolved = meanings->isConstant(e) ? analyzer.resolve(e) : nullptr;
    std::optional<Value> value = resolved && analyzer.diagnostics.all().size() == mark
                                     ? analyzer.evaluator.evaluate(*resolved, Environment(analyzer.scope.slotCount()))
                                     : std::nullopt;
    analyzer.diagnostics.takeSince(mark);
    return value.value_or(otherwise);
  };
  if (const auto *parameter = symbol.as<ast::Parameter>())
    return valueOf(*parameter->defaultValue, 0).isLabel() ? labelType() : DataType();
  if (const auto *index = symbol.as<ast::IndexSpec>(); index && index->high && !meanings->types.contains(index)) {
    Value low = valueOf(*index->low, INT32_MIN), high = valueOf(*index->high, INT32_MAX);
    return low.isNumber() && high.isNumber() ? rangeUnlessEmpty(low.number(), high.number()) : std::nullopt;
  }
  if (const auto *range = symbol.kind == SymbolKind::Range ? analyzer.lookup(analyzer.ranges, symbol.name) : nullptr)
    return rangeUnlessEmpty(range->low, range->high);
  std::vector<std::string> labels;
  if (const auto *set = symbol.kind == SymbolKind::Set ? analyzer.lookup(analyzer.sets, symbol.name) : nullptr)
    for (LabelId label : set->labels)
      labels.push_back(analyzer.model->labels->text(label).str());
  return labels.empty() ? std::nullopt : std::optional(DataType::enumeration(symbol.name, std::move(labels)));
}

void MeaningRecorder::finish(Analyzer &analyzer) const {
  if (!meanings)
    return;
  analyzer.scope = Scope();
  analyzer.order = SIZE_MAX;
  for (const Symbol &symbol : meanings->symbols)
    note(&symbol, typeOfValues(symbol, analyzer));
  for (const auto &entry : *analyzer.shared)
    if (const SharedDeclaration &shared = entry.second; shared.variable && !shared.channel)
      declaration(shared.range, shared.variable->type);
  for (const auto &entry : analyzer.records)
    if (const Analyzer::Entry &record = entry.second; record.valid) {
      declaration(record.range, record.type);
      for (auto [i, member] : enumerate(meanings->membersOf(meanings->typeOf(*meanings->symbolAt(record.range)))))
        note(member, record.type.part(i));
    }
}

} // namespace tenon
