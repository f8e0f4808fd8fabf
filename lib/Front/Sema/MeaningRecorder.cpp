//===- MeaningRecorder.cpp - Recording the checkers' results in Meanings --===//

#include "MeaningRecorder.h"

#include "Analyzer.h"

#include "tenon/IR/Code/Build.h"

using namespace llvm;

namespace tenon {

std::optional<DataType> MeaningRecorder::recordTypeIfNew(const void *key, std::optional<DataType> found) const {
  if (meanings && key && found)
    meanings->typeByNodeOrSymbol.try_emplace(key, *found);
  return found;
}

ir::ExprRef MeaningRecorder::recordExpression(const ast::Expr &e, ir::ExprRef value) const {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  if (!meanings || !value || (name && name->isHole()))
    return value;
  recordTypeIfNew(&e, storedType(*value));
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  const Symbol *byScope = meanings->symbolAt(e.range);
  if ((name || path) && rootVariableOf(*value))
    recordUse(path ? path->root.range : e.range, rootVariableOf(*value)->range);
  else if (name && value->type.isEnum() && (!byScope || byScope->kind == SymbolKind::SharedVariable))
    meanings->recordUse(e.range, meanings->findLabelWord(name->name));
  return value;
}

ir::ExprRef MeaningRecorder::recordHole(const ast::Expr &e, std::optional<DataType> expected) const {
  if (!meanings)
    return nullptr;
  recordTypeIfNew(&e, expected);
  for (const HoleSite &site : meanings->holeSites)
    if (site.range.Start == e.range.Start && !expected)
      expected = site.type;
  return ir::variableExpr(ir::newVariable(HoleSpelling, expected.value_or(DataType()), ir::Storage::Own), e.range);
}

std::optional<DataType> MeaningRecorder::recordTypeName(const ast::TypeName &written,
                                                        std::optional<DataType> found) const {
  return recordTypeIfNew(&written, found);
}

std::optional<DataType> MeaningRecorder::recordDeclarationType(SMRange name, std::optional<DataType> found) const {
  return recordTypeIfNew(meanings ? meanings->symbolAt(name) : nullptr, found);
}

void MeaningRecorder::recordIndexDomain(const ast::IndexSpec &index, const ir::ExprRef &values) const {
  if (meanings && values)
    recordTypeIfNew(&index, memberType(*values));
}

void MeaningRecorder::recordUse(SMRange name, SMRange declared) const {
  if (meanings)
    meanings->recordUse(name, meanings->symbolAt(declared));
}

void MeaningRecorder::recordMemberUse(const ast::Identifier &name, DataType record) const {
  if (const Symbol *owner = meanings ? meanings->find(record.name(), SymbolKind::Record) : nullptr)
    meanings->recordUse(name.range, meanings->find(name.name, SymbolKind::Member, meanings->idOf(*owner)));
}

void MeaningRecorder::recordChannelUse(const ast::LabelElement &label, SMRange declared) const {
  if (meanings)
    meanings->channelByLabelPosition.try_emplace(label.range.Start.getPointer(),
                                                 meanings->channelByLabelPosition.lookup(declared.Start.getPointer()));
}

static std::optional<DataType> rangeUnlessEmpty(int32_t low, int32_t high) {
  return low <= high ? std::optional(DataType::range(DynamicAPInt(low), DynamicAPInt(high))) : std::nullopt;
}

/// Returns the type of a range, a set, or an index or parameter of FSP. A non-constant bound is replaced by the limit
/// of 32-bit integers.
std::optional<DataType> MeaningRecorder::typeOfFspSymbol(const Symbol &symbol, Analyzer &analyzer) const {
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
  if (const auto *index = symbol.as<ast::IndexSpec>();
      index && index->high && !meanings->typeByNodeOrSymbol.contains(index)) {
    Value low = valueOf(*index->low, INT32_MIN), high = valueOf(*index->high, INT32_MAX);
    return low.isNumber() && high.isNumber() ? rangeUnlessEmpty(low.number(), high.number()) : std::nullopt;
  }
  if (const auto *range =
          symbol.kind == SymbolKind::Range ? analyzer.lookupVisible(analyzer.ranges, symbol.name) : nullptr)
    return rangeUnlessEmpty(range->low, range->high);
  std::vector<std::string> labels;
  if (const auto *set = symbol.kind == SymbolKind::Set ? analyzer.lookupVisible(analyzer.sets, symbol.name) : nullptr)
    for (LabelId label : set->memberLabels)
      labels.push_back(analyzer.model->labels->text(label).str());
  return labels.empty() ? std::nullopt : std::optional(DataType::enumeration(symbol.name, std::move(labels)));
}

void MeaningRecorder::recordTopLevelTypes(Analyzer &analyzer) const {
  if (!meanings)
    return;
  analyzer.scope = Scope();
  analyzer.currentSourceOrder = SIZE_MAX;
  for (const Symbol &symbol : meanings->symbols)
    recordTypeIfNew(&symbol, typeOfFspSymbol(symbol, analyzer));
  for (const auto &entry : *analyzer.sharedDeclarations)
    if (const SharedDeclaration &shared = entry.second; shared.variable && !shared.channel)
      recordDeclarationType(shared.range, shared.variable->type);
  for (const auto &entry : analyzer.records)
    if (const Analyzer::Entry &record = entry.second; record.isValid) {
      recordDeclarationType(record.range, record.type);
      for (auto [i, member] : enumerate(meanings->membersOf(meanings->typeOf(*meanings->symbolAt(record.range)))))
        recordTypeIfNew(member, record.type.part(i));
    }
}

} // namespace tenon
