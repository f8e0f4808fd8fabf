//===- PlainScope.cpp - Expressions, labels and sets of plain FSP ---------===//
//
// The rules that this file implements are in docs/processes.md and docs/semantics.md.
//
//===----------------------------------------------------------------------===//

#include "PlainScope.h"

#include "Domain.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::reference {

std::vector<LabelWords> Renaming::imagesOf(LabelWordsRef label) const {
  std::vector<LabelWords> images;
  for (LabelWords old = label; !old.empty() && images.empty(); old.pop_back())
    if (auto clause = oldToNew.find(old); clause != oldToNew.end())
      for (const LabelWords &image : clause->second)
        images.push_back(concatLabels(image, label.drop_front(old.size())));
  if (images.empty())
    images.push_back(label);
  return images;
}

bool HidingSet::hides(LabelWords label) const {
  while (!label.empty() && !labelPrefixes.contains(label))
    label.pop_back();
  return label.empty() == isInterface;
}

Variables variablesOf(const Bindings &bindings) {
  Variables variables;
  for (const auto &[name, value] : bindings)
    variables.push_back({name, Datum::ofNumberOrLabel(value), Variable::Lifetime::FspParameterOrIndex});
  return variables;
}

PlainScope::PlainScope(Definitions &file, const ast::Definition &definition, ArrayRef<ast::Parameter> parameters,
                       ArrayRef<LabelWords> arguments)
    : file(&file), definition(&definition) {
  for (auto [i, parameter] : enumerate(parameters))
    bindings.emplace_back(&parameter.name, i < arguments.size() ? arguments[i]
                                                                : file.source.parameterDefaults.lookup(
                                                                      parameter.name.range.Start.getPointer()));
}

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

/// Converts a number to an FSP value. FSP computes with 32-bit integers that wrap around.
static LabelWords wrapToInt32Label(int64_t number) {
  return {std::to_string(static_cast<int32_t>(number))};
}

int32_t PlainScope::giveUpOnMissingValue() const {
  file->giveUp("an expression of a process has no value");
  return 0;
}

const LabelWords *PlainScope::find(StringRef name) const {
  for (const auto &[declared, value] : reverse(bindings))
    if (declared->name == name)
      return &value;
  return nullptr;
}

int32_t PlainScope::numberOf(const ast::Expr &e) const {
  LabelWords value = valueOf(e);
  int32_t number = 0;
  return value.size() != 1 || StringRef(value.front()).getAsInteger(10, number) ? giveUpOnMissingValue() : number;
}

int64_t PlainScope::evaluateBinary(const ast::BinaryExpr &e) const {
  using Op = ast::BinaryOperator;
  if (e.op == Op::Equal || e.op == Op::NotEqual)
    return (valueOf(*e.lhs) == valueOf(*e.rhs)) == (e.op == Op::Equal);
  int64_t left = numberOf(*e.lhs), right = numberOf(*e.rhs);
  if (e.op == Op::BitOr || e.op == Op::BitXor || e.op == Op::BitAnd)
    return e.op == Op::BitOr ? left | right : e.op == Op::BitXor ? left ^ right : left & right;
  if (e.op == Op::ShiftLeft || e.op == Op::ShiftRight)
    return e.op == Op::ShiftLeft ? left << (right & 31) : left >> (right & 31);
  std::optional<Datum> value = e.op < Op::Power ? apply(e.op, Datum::ofInt(left), Datum::ofInt(right)) : std::nullopt;
  return value ? static_cast<int64_t>(value->number.numerator) : giveUpOnMissingValue();
}

LabelWords PlainScope::elementOf(ArrayRef<LabelWords> labels, int64_t position) const {
  if (file->source.isLtsaCompatible && position == std::ssize(labels))
    --position;
  return position >= 0 && position < std::ssize(labels) ? labels[position] : wrapToInt32Label(giveUpOnMissingValue());
}

LabelWords PlainScope::valueOf(const ast::Expr &e) const {
  if (const auto *integer = dyn_cast<ast::IntegerExpr>(&e))
    return wrapToInt32Label(integer->value);
  if (const auto *name = dyn_cast<ast::NameExpr>(&e)) {
    LabelWords value = find(name->name) ? *find(name->name) : file->source.constants.lookup(name->name);
    if (value.empty() &&
        !isUpper(name->name.front())) // A lowercase name such as `true` is a literal argument for a component.
      return {name->name == "true" ? "1" : name->name == "false" ? "0" : name->name.str()};
    return value.empty() ? wrapToInt32Label(giveUpOnMissingValue()) : value;
  }
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return valueOf(*paren->inner);
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
    return wrapToInt32Label(evaluateBinary(*binary));
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e)) {
    int64_t operand = numberOf(*unary->operand);
    if (unary->op == ast::UnaryOperator::Not)
      return wrapToInt32Label(file->source.isLtsaCompatible ? operand <= 0 : operand == 0);
    return wrapToInt32Label(unary->op == ast::UnaryOperator::Minus ? -operand : operand);
  }
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e))
    return valueOf(numberOf(*choice->condition) != 0 ? *choice->whenTrue : *choice->whenFalse);
  if (const auto *quoted = dyn_cast<ast::LabelConstantExpr>(&e))
    return elementOf(labelsOf(*quoted->label), 0);
  if (const auto *size = dyn_cast<ast::SetSizeExpr>(&e))
    return wrapToInt32Label(std::ssize(membersOf(*size->set)));
  if (const auto *element = dyn_cast<ast::SetElementExpr>(&e))
    return elementOf(membersOf(*element->set), numberOf(*element->position));
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  const auto *macro = call ? file->find<ast::MacroDefinition>(call->callee.name) : nullptr;
  if (!macro)
    return wrapToInt32Label(giveUpOnMissingValue());
  PlainScope within(*file, *macro);
  for (auto [formal, argument] : zip(macro->formals, call->arguments))
    within.bindings.emplace_back(&formal, valueOf(*argument));
  return within.valueOf(*macro->value);
}

std::vector<LabelWords> PlainScope::valuesOf(ArrayRef<const ast::Expr *> list) const {
  std::vector<LabelWords> values;
  for (const ast::Expr *e : list)
    values.push_back(valueOf(*e));
  return values;
}

//===----------------------------------------------------------------------===//
// Labels and sets
//===----------------------------------------------------------------------===//

/// Returns the values of an index. A name is looked up as a set, a range, a parameter and a constant, in this order.
std::vector<LabelWords> PlainScope::domainOf(const ast::IndexSpec &index) const {
  if (index.kind == ast::IndexSpec::Kind::Set)
    return membersOf(*index.set);
  const Type *range = nullptr;
  const auto *name = dyn_cast<ast::NameExpr>(index.low);
  if (index.kind == ast::IndexSpec::Kind::Range)
    range = &file->rangeType(Integer(numberOf(*index.low)), Integer(numberOf(*index.high)));
  else if (name && file->isBefore(file->setNamed(name->name), *definition))
    return file->source.sets.at(name->name);
  else if (name && file->isBefore(file->rangeNamed(name->name), *definition))
    range = &file->rangeType(name->name);
  else
    return {valueOf(*index.low)};
  Domain all = canonicalValuesOf(*range);
  std::vector<LabelWords> values;
  for (uint32_t position = 0, count = all.size(); position < count && file->canContinue(values.size()); ++position)
    values.push_back(all[position].labelWords());
  return values;
}

void PlainScope::forEachExpansion(ArrayRef<ast::IndexSpec> indices, Visitor visit, const LabelWords &before) const {
  if (indices.empty())
    return visit(before, *this);
  for (const LabelWords &value : domainOf(indices.front())) {
    if (!file->canContinue())
      return;
    PlainScope within = *this;
    if (indices.front().variable)
      within.bindings.emplace_back(&*indices.front().variable, value);
    within.forEachExpansion(indices.drop_front(), visit, concatLabels(before, value));
  }
}

void PlainScope::forEachExpansion(ArrayRef<ast::LabelPart> parts, Visitor visit, const LabelWords &before) const {
  if (parts.empty())
    return visit(before, *this);
  auto goOn = [&](const LabelWords &words, const PlainScope &within) {
    if (file->canContinue())
      within.forEachExpansion(parts.drop_front(), visit, concatLabels(before, words));
  };
  const ast::LabelPart &part = parts.front();
  if (part.kind == ast::LabelPart::Kind::Name)
    return goOn({part.name.str()}, *this);
  if (part.kind == ast::LabelPart::Kind::Index)
    return forEachExpansion(part.index, goOn);
  for (const LabelWords &member : membersOf(*part.set))
    goOn(member, *this);
}

std::vector<LabelWords> PlainScope::labelsOf(const ast::LabelElement &label) const {
  std::vector<LabelWords> labels;
  forEachExpansion(label.parts, [&](const LabelWords &words, const PlainScope &) {
    if (file->canContinue(labels.size()))
      labels.push_back(words);
  });
  return labels;
}

/// Returns the labels of a set in source order, without duplicates.
std::vector<LabelWords> PlainScope::membersOf(const ast::LabelSet &set) const {
  if (set.kind == ast::LabelSet::Kind::Named)
    return file->setNamed(set.name.name) ? file->source.sets.at(set.name.name)
                                         : std::vector<LabelWords>(1, {set.name.name.str()});
  std::vector<LabelWords> labels;
  std::set<LabelWords> known;
  if (set.kind == ast::LabelSet::Kind::Difference) {
    labels = membersOf(*set.left);
    for (const LabelWords &removed : membersOf(*set.right))
      known.insert(removed);
  }
  for (const ast::LabelElement *element : set.elements)
    append_range(labels, labelsOf(*element));
  llvm::erase_if(labels, [&](const LabelWords &label) { return !known.insert(label).second; });
  return labels;
}

void PlainScope::addRelabelClauses(ArrayRef<const ast::RelabelClause *> clauses, Renaming &renaming) const {
  for (const ast::RelabelClause *clause : clauses)
    if (clause->isForall())
      forEachExpansion(clause->indices, [&](const LabelWords &, const PlainScope &within) {
        within.addRelabelClauses(clause->clauses, renaming);
      });
    else
      forEachExpansion(clause->newLabel->parts, [&](const LabelWords &image, const PlainScope &within) {
        for (const LabelWords &old : within.labelsOf(*clause->oldLabel))
          renaming.oldToNew[old].insert(image);
      });
}

Renaming PlainScope::renamingOf(ArrayRef<const ast::RelabelClause *> clauses) const {
  Renaming renaming;
  addRelabelClauses(clauses, renaming);
  return renaming;
}

HidingSet PlainScope::hidingSetOf(const ast::HidingClause &clause) const {
  std::vector<LabelWords> listed = membersOf(*clause.set);
  // An interface `@` never hides the internal channel of a library `Chan`, which must act like a shared variable.
  for (const ast::Definition *definition : file->source.definitions)
    if (const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
        channel && clause.expose && channel->type.name.name == "ChanHandOver" &&
        file->source.libraryDefinitionNames.contains("struct ChanHandOver"))
      listed.push_back({channel->names.front()->parts.front().name.str()});
  return {{listed.begin(), listed.end()}, clause.expose};
}

} // namespace tenon::reference
