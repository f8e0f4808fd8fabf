//===- CAstBuilder.cpp - ANTLR's rule contexts to the AST of C ------------===//

#include "CAstBuilder.h"

#include "tenon/Front/Syntax/OperatorOrder.h"

#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/APFloat.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/Error.h"

#include <numeric>

namespace tenon {

using namespace ast;

//===----------------------------------------------------------------------===//
// Types
//===----------------------------------------------------------------------===//

namespace {
enum TypeKeyword { CharWord, ShortWord, IntWord, LongWord, SignedWord, UnsignedWord, VoidWord, BoolWord };
} // namespace

template <typename Node>
Node *CAstBuilder::lookup(llvm::StringMap<Node *> TypeScope::*table, llvm::StringRef name) const {
  for (const TypeScope &scope : llvm::reverse(scopes))
    if (Node *found = (scope.*table).lookup(name))
      return found;
  return nullptr;
}

/// Looks up or creates the type with this tag. A definition, or `struct tag;` alone, never refers to an outer scope
/// (C11 6.7.2.3).
template <typename Node>
Node *CAstBuilder::tagged(llvm::StringMap<Node *> TypeScope::*table, P::SpecifierContext *rule, bool isAlone) {
  if (!rule->tag)
    return context.create<Node>();
  llvm::StringRef tag = token(rule->tag).text;
  Node *node = rule->open || isAlone ? (scopes.back().*table).lookup(tag) : lookup(table, tag);
  if (!node || (rule->open && definedTags.contains(node)))
    node = (scopes.back().*table)[tag] = context.create<Node>();
  if (rule->open)
    definedTags.insert(node);
  return node;
}

void CAstBuilder::namedType(const CToken &word, Specifiers &result) {
  if (const CType *known = lookup(&TypeScope::typedefs, word.text)) {
    result.type = *known;
    result.type.alias = known;
    result.type.isDefinition = false;
    return;
  }
  if (word.text == "FILE") {
    refuse(word.source, "the type `" + word.text + "` is");
    result.type.kind = CType::Kind::Bad;
    return;
  }
  llvm::StringRef bare = word.text;
  result.type.isSigned = !bare.consume_front("u") && bare != "size_t";
  result.type.kind = word.text == "bool" ? CType::Kind::Bool : CType::Kind::Integer;
  result.type.width = llvm::StringSwitch<unsigned>(bare)
                          .Case("bool", 1)
                          .Case("int8_t", 8)
                          .Case("int16_t", 16)
                          .Case("int32_t", 32)
                          .Default(64);
}

void CAstBuilder::addWord(const CToken &word, Specifiers &result, unsigned (&counts)[8]) {
  switch (word.type) {
  case CTokenType::Typedef:
    result.isTypedef = true;
    return;
  case CTokenType::Extern:
    result.isExtern = true;
    return;
  case CTokenType::Static:
    result.isStatic = true;
    return;
  case CTokenType::Const:
    result.isConst = true;
    return;
  case CTokenType::Atomic:
    result.isAtomic = true;
    return;
  case CTokenType::ThreadLocal:
    result.isThreadLocal = true;
    return;
  case CTokenType::Char:
    ++counts[CharWord];
    return;
  case CTokenType::Short:
    ++counts[ShortWord];
    return;
  case CTokenType::Int:
    ++counts[IntWord];
    return;
  case CTokenType::Long:
    ++counts[LongWord];
    return;
  case CTokenType::Signed:
    ++counts[SignedWord];
    return;
  case CTokenType::Unsigned:
    ++counts[UnsignedWord];
    return;
  case CTokenType::Void:
    ++counts[VoidWord];
    return;
  case CTokenType::Bool:
    ++counts[BoolWord];
    return;
  case CTokenType::Float:
  case CTokenType::Double:
    result.type.kind = CType::Kind::Floating;
    result.type.width = word.type == CTokenType::Float ? 32 : 64;
    return;
  case CTokenType::TypeName:
    return namedType(word, result);
  default:
    return; // The other storage classes and qualifiers have no effect here.
  }
}

void CAstBuilder::finishType(Specifiers &result, const unsigned (&counts)[8]) {
  if (counts[VoidWord])
    result.type.kind = CType::Kind::Void;
  if (counts[BoolWord]) {
    result.type.kind = CType::Kind::Bool;
    result.type.width = 1;
    result.type.isSigned = false;
  }
  if (counts[CharWord])
    result.type.width = 8;
  if (counts[ShortWord])
    result.type.width = 16;
  if (counts[LongWord])
    result.type.width = result.type.kind == CType::Kind::Floating ? 128 : 64;
  if (counts[UnsignedWord])
    result.type.isSigned = false;
  if (counts[SignedWord])
    result.type.isSigned = true;
}

void CAstBuilder::enumeration(P::SpecifierContext *rule, Specifiers &result) {
  CEnum *node = tagged(&TypeScope::enums, rule, /*isAlone=*/false);
  result.type.enumeration = node;
  result.type.isDefinition = rule->open != nullptr;
  if (!rule->open)
    return;
  std::vector<CConstant> constants;
  for (P::EnumeratorContext *item : rule->constants)
    constants.push_back({name(item->name), item->value ? conditional(item->value) : nullptr});
  node->constants = context.copy(constants);
}

/// Reads declaration specifiers. Without any, the type is `int`, as before C99.
CAstBuilder::Specifiers CAstBuilder::specifiers(P::SpecifiersContext *rule, bool isAlone) {
  Specifiers result;
  if (!rule)
    return result;
  unsigned counts[8] = {};
  for (P::SpecifierContext *item : rule->items) {
    if (item->word) {
      addWord(token(item->word), result, counts);
    } else if (item->type || item->value) {
      typeInParentheses(item, result);
    } else if (token(item->kind).type == CTokenType::Enum) {
      enumeration(item, result);
    } else if (token(item->kind).type == CTokenType::Struct) {
      structure(item, result, isAlone && rule->items.size() == 1);
    } else {
      if (!item->tag || refusedUnions.insert(token(item->tag).text).second)
        refuse(span(item->kind), "unions are");
      result.type.kind = CType::Kind::Bad;
    }
  }
  bool isDouble = result.type.width == 64;
  finishType(result, counts);
  result.type.range = range(rule);
  if (result.type.kind == CType::Kind::Floating) {
    if (std::accumulate(counts, std::end(counts), 0U) > (isDouble && counts[LongWord] ? 1U : 0U))
      diagnostics.error(range(rule), "the floating types are `float`, `double` and `long double`");
    else if (counts[LongWord])
      diagnostics.remark(Warning::IgnoredConstruct, range(rule), "`long double` has the precision of `double` here");
  }
  result.type.isConst |= result.isConst;
  result.type.isAtomic |= result.isAtomic;
  return result;
}

/// Reads `_Atomic(T)` and `typeof(…)`.
void CAstBuilder::typeInParentheses(P::SpecifierContext *rule, Specifiers &result) {
  result.isAtomic |= token(rule->kind).type == CTokenType::AtomicOf;
  if (rule->type) {
    result.type = typeName(rule->type);
    return;
  }
  result.type.kind = CType::Kind::Typeof;
  result.type.size = expression(rule->value);
}

/// Builds a function type without its parameter types, which are not needed: a call through a pointer converts its
/// arguments to the parameter types of the function that is actually called.
CType CAstBuilder::functionType(const CType &result, llvm::SMRange where) {
  CType type;
  type.kind = CType::Kind::Function;
  type.range = where;
  type.inner = context.create<CType>(result);
  return type;
}

void CAstBuilder::structure(P::SpecifierContext *rule, Specifiers &result, bool isAlone) {
  CStruct *record = tagged(&TypeScope::structs, rule, isAlone);
  record->tag = rule->tag ? token(rule->tag).text : "";
  result.type.isDefinition = rule->open != nullptr;
  result.type.kind = CType::Kind::Struct;
  result.type.record = record;
  if (!rule->open)
    return;
  record->hasRefusedMembers = rule->members.empty();
  if (rule->members.empty())
    refuse(span(rule), "structs without members are");
  std::vector<CDeclarator> members;
  std::vector<CAssertion> assertions;
  for (P::MemberContext *member : rule->members) {
    if (member->claim) {
      assertions.push_back(assertion(member->claim).assertion);
      continue;
    }
    Specifiers specs = specifiers(member->specs);
    record->hasRefusedMembers |= member->items.empty();
    if (member->items.empty() && specs.type.kind != CType::Kind::Bad)
      refuse(span(member), "members without a name are");
    for (P::MemberDeclaratorContext *item : member->items) {
      if (item->bits)
        refuse(span(item), "bit fields are");
      if (item->name)
        members.push_back(declared(shape(specs, item->name)));
    }
  }
  record->members = context.copy(members);
  record->assertions = context.copy(assertions);
}

CType CAstBuilder::typeName(P::TypeNameContext *rule) {
  return declared(shape(specifiers(rule->specs), rule->abstract)).type;
}

//===----------------------------------------------------------------------===//
// Declarators
//===----------------------------------------------------------------------===//

template <typename Declarator> CAstBuilder::Shape CAstBuilder::shape(const Specifiers &specs, Declarator *rule) {
  Shape result{{}, specs.type};
  auto derive = [&](CType::Kind kind, const CExpr *size) {
    if (std::exchange(result.function, nullptr))
      result.type = functionType(result.type, range(rule));
    if (result.type.kind == CType::Kind::Bad)
      return;
    CType outer;
    outer.kind = kind;
    outer.range = result.type.range;
    outer.isConst = kind == CType::Kind::Array && result.type.isConst;
    outer.inner = context.create<CType>(result.type);
    outer.size = size;
    result.type = outer;
  };
  for (Declarator *part = rule; part; part = part->inner) {
    for (size_t i = 0; i < part->stars.size(); ++i) {
      derive(CType::Kind::Pointer, nullptr);
      size_t next = i + 1 < part->stars.size() ? token(part->stars[i + 1]).index : SIZE_MAX;
      for (const antlr4::Token *word : part->atomics)
        result.type.isAtomic |= token(word).index > token(part->stars[i]).index && token(word).index < next;
    }
    for (P::DeclaratorSuffixContext *suffix : llvm::reverse(part->suffixes))
      if (suffix->open)
        derive(CType::Kind::Array, suffix->size ? assignment(suffix->size) : nullptr);
      else
        result.function = suffix;
    if constexpr (std::is_same_v<Declarator, P::DeclaratorContext>)
      if (part->name)
        result.name = name(part->name);
  }
  return result;
}

CInitializer *CAstBuilder::initializers(llvm::ArrayRef<P::InitializerContext *> rules, llvm::SMRange where) {
  std::vector<const CInitializer *> items;
  for (P::InitializerContext *item : rules)
    items.push_back(initializer(item));
  auto *node = context.create<CInitializer>();
  node->range = where;
  node->items = context.copy(items);
  return node;
}

CInitializer *CAstBuilder::initializer(P::InitializerContext *rule) {
  if (!rule->designated) {
    CInitializer *node = initializers(rule->items, range(rule));
    node->value = rule->value ? assignment(rule->value) : nullptr;
    return node;
  }
  std::vector<CDesignator> designators;
  for (P::DesignatorContext *item : rule->designators)
    designators.push_back({item->index ? conditional(item->index) : nullptr, item->name ? token(item->name).text : ""});
  CInitializer *node = initializer(rule->designated);
  node->designators = context.copy(designators);
  return node;
}

CDeclarator CAstBuilder::declared(const Shape &shape, P::InitializerContext *initial) {
  CDeclarator result{shape.name, shape.type, initial ? initializer(initial) : nullptr};
  if (shape.function)
    result.type = functionType(shape.type, range(shape.function));
  return result;
}

CDeclaration CAstBuilder::declaration(const Specifiers &specs, llvm::ArrayRef<InitDeclarator> rules,
                                      llvm::SMRange where) {
  std::vector<CDeclarator> items;
  std::vector<const CType *> typedefs;
  std::vector<CName> functions;
  for (auto [rule, initial] : rules) {
    Shape form = shape(specs, rule);
    if (specs.isTypedef) {
      typedefs.push_back(context.create<CType>(declared(form).type));
      scopes.back().typedefs[form.name.name] = typedefs.back();
    } else if (form.function) {
      auto scope = openScope();
      output->push_back({function(specs, form, range(rule)), std::nullopt});
      functions.push_back(form.name);
    } else {
      items.push_back(declared(form, initial));
    }
  }
  return {where,
          context.copy(items),
          specs.isExtern,
          specs.isStatic,
          specs.type,
          context.copy(typedefs),
          context.copy(functions),
          {},
          specs.isThreadLocal};
}

CDeclaration CAstBuilder::assertion(P::StaticAssertionContext *rule) {
  CDeclaration result{range(rule), {}};
  result.assertion = {conditional(rule->condition), rule->reason.empty() ? "" : string(rule->reason)->text};
  return result;
}

CDeclaration CAstBuilder::declaration(P::DeclarationContext *rule) {
  std::vector<InitDeclarator> rules;
  for (P::InitDeclaratorContext *item : rule->items)
    rules.emplace_back(item->name, item->initial);
  return declaration(specifiers(rule->specs, rules.empty()), rules, range(rule));
}

//===----------------------------------------------------------------------===//
// Functions
//===----------------------------------------------------------------------===//

CDeclarator CAstBuilder::parameter(P::ParameterContext *rule) {
  Specifiers specs = specifiers(rule->specs);
  if (rule->name)
    return declared(shape(specs, rule->name));
  CDeclarator result = declared(shape(specs, rule->abstract));
  result.name.source = span(rule);
  return result;
}

std::vector<CDeclarator> CAstBuilder::parameters(P::DeclaratorSuffixContext *rule) {
  std::vector<CDeclarator> result;
  for (P::ParameterContext *item : rule->params)
    result.push_back(parameter(item));
  bool isVoid = result.size() == 1 && result[0].type.kind == CType::Kind::Void && result[0].name.name.empty();
  if (isVoid)
    result.clear();
  return result;
}

/// Reads K&R parameters, as in `f(a, b) int a; char b[]; { … }`. An undeclared parameter is an `int`.
std::vector<CDeclarator> CAstBuilder::oldStyleParameters(P::ExternalContext *rule, P::DeclaratorSuffixContext *suffix) {
  std::vector<CDeclarator> declarators;
  for (P::DeclarationContext *item : rule->oldStyle) {
    Specifiers specs = specifiers(item->specs);
    for (P::InitDeclaratorContext *declares : item->items)
      declarators.push_back(declared(shape(specs, declares->name)));
  }
  std::vector<CDeclarator> result;
  for (const antlr4::Token *word : suffix->names) {
    CDeclarator parameter;
    parameter.name = name(word);
    for (const CDeclarator &candidate : declarators)
      if (candidate.name.name == parameter.name.name)
        parameter = candidate;
    result.push_back(parameter);
  }
  for (const CDeclarator &candidate : declarators)
    if (llvm::none_of(result, [&](const CDeclarator &known) { return known.name.name == candidate.name.name; }))
      diagnostics.error(candidate.name.source.range, "`" + candidate.name.name + "` is no parameter of this function");
  return result;
}

CFunction CAstBuilder::function(const Specifiers &specs, const Shape &shape, llvm::SMRange where) {
  CFunction result;
  result.range = where;
  result.name = shape.name;
  result.result = shape.type;
  result.isStatic = specs.isStatic;
  result.isInBlock = !functionName.empty();
  result.isBad = shape.type.kind == CType::Kind::Bad;
  std::vector<CDeclarator> formals = parameters(shape.function);
  result.hasParameters = !shape.function->params.empty();
  result.parameters = context.copy(formals);
  return result;
}

void CAstBuilder::external(P::ExternalContext *rule, std::vector<CExternal> &items) {
  output = &items;
  if (rule->claim)
    return items.push_back({std::nullopt, assertion(rule->claim)});
  Specifiers specs = specifiers(rule->specs);
  if (specs.type.isDefinition && !rule->tail)
    items.push_back({std::nullopt, declaration(specs, {}, range(rule))});
  if (!rule->first)
    return;
  if (rule->content) {
    Shape form = shape(specs, rule->first);
    if (!form.function) {
      diagnostics.error(range(rule->first), "a function has parameters: `" + form.name.name + "()`");
      return;
    }
    auto scope = openScope();
    CExternal item;
    item.function = function(specs, form, range(rule));
    if (form.function->more) {
      refuse(span(form.function->more), "functions with any number of arguments (`...`) are");
      item.function->isBad = true;
    }
    if (!form.function->names.empty() || !rule->oldStyle.empty()) {
      item.function->parameters = context.copy(oldStyleParameters(rule, form.function));
      item.function->isOldStyle = true;
    }
    item.function->hasParameters = true;
    functionName = form.name.name;
    item.function->body = block(rule->content);
    functionName = {};
    items.push_back(item);
    return;
  }
  std::vector<InitDeclarator> rules{{rule->first, rule->tail->initial}};
  for (P::InitDeclaratorContext *other : rule->tail->others)
    rules.emplace_back(other->name, other->initial);
  items.push_back({std::nullopt, declaration(specs, rules, range(rule))});
}

//===----------------------------------------------------------------------===//
// Statements of C
//===----------------------------------------------------------------------===//

CStmt *CAstBuilder::make(CStmt::Kind kind, const Rule *rule) {
  auto *node = context.create<CStmt>();
  node->kind = kind;
  node->range = range(rule);
  return node;
}

const CStmt *CAstBuilder::block(P::BlockContext *rule) {
  CStmt *node = make(CStmt::Kind::Block, rule);
  std::vector<const CStmt *> items;
  auto scope = openScope();
  for (P::StatementContext *item : rule->items)
    items.push_back(statement(item));
  node->items = context.copy(items);
  return node;
}

/// Builds a substatement, which has its own scope even without braces.
const CStmt *CAstBuilder::innerStatement(P::StatementContext *rule) {
  auto scope = openScope();
  return statement(rule);
}

/// Builds a substatement that may have labels, and wraps it in a block if it does.
const CStmt *CAstBuilder::branchStatement(P::BranchContext *rule) {
  if (rule->labels.empty())
    return innerStatement(rule->content);
  std::vector<const CStmt *> items;
  for (const antlr4::Token *name : rule->labels) {
    CStmt *label = make(CStmt::Kind::Label, rule);
    label->label = token(name).text;
    label->range = span(name).range;
    items.push_back(label);
  }
  items.push_back(innerStatement(rule->content));
  CStmt *node = make(CStmt::Kind::Block, rule);
  node->items = context.copy(items);
  return node;
}

const CStmt *CAstBuilder::ifStatement(P::StatementContext *rule) {
  auto scope = openScope();
  std::vector<CStmt *> branches;
  for (size_t i = 0; i < rule->conditions.size(); ++i) {
    CStmt *branch = make(CStmt::Kind::If, rule->inner[i]);
    branch->range.Start = range(rule->conditions[i]).Start;
    branch->expr = expression(rule->conditions[i]);
    branch->first = branchStatement(rule->inner[i]);
    branches.push_back(branch);
  }
  const CStmt *otherwise = rule->otherwise ? branchStatement(rule->otherwise) : nullptr;
  for (size_t i = 0; i < branches.size(); ++i)
    branches[i]->second = i + 1 < branches.size() ? branches[i + 1] : otherwise;
  branches.front()->range = range(rule);
  return branches.front();
}

const CStmt *CAstBuilder::loop(P::StatementContext *rule, size_t word) {
  CStmt *node = make(word == CTokenType::While ? CStmt::Kind::While
                     : word == CTokenType::Do  ? CStmt::Kind::DoWhile
                                               : CStmt::Kind::For,
                     rule);
  auto scope = openScope();
  if (word == CTokenType::Do)
    node->first = innerStatement(rule->content);
  if (rule->declares)
    node->declaration = declaration(rule->declares);
  if (rule->initial)
    node->initial = expression(rule->initial);
  if (rule->condition)
    node->expr = expression(rule->condition);
  if (rule->step)
    node->step = expression(rule->step);
  if (word != CTokenType::Do)
    node->first = innerStatement(rule->content);
  return node;
}

const CStmt *CAstBuilder::jumpOrLabel(P::StatementContext *rule, CStmt::Kind kind) {
  if (rule->more || (kind == CStmt::Kind::Goto && !rule->label)) {
    refuse(span(rule), rule->more ? "ranges of cases are" : "`goto` to an address is");
    return make(CStmt::Kind::Empty, rule);
  }
  CStmt *node = make(kind, rule);
  if (rule->label)
    node->label = token(rule->label).text;
  if (rule->value)
    node->expr = conditional(rule->value);
  if (kind == CStmt::Kind::Switch) {
    auto scope = openScope();
    node->expr = expression(rule->condition);
    node->first = statement(rule->content);
  }
  return node;
}

const CStmt *CAstBuilder::statement(P::StatementContext *rule) {
  if (rule->compound)
    return block(rule->compound);
  size_t word = rule->kind ? token(rule->kind).type : 0;
  switch (word) {
  case CTokenType::If:
    return ifStatement(rule);
  case CTokenType::While:
  case CTokenType::Do:
  case CTokenType::For:
    return loop(rule, word);
  case CTokenType::Switch:
    return jumpOrLabel(rule, CStmt::Kind::Switch);
  case CTokenType::Case:
  case CTokenType::Default:
    return jumpOrLabel(rule, CStmt::Kind::Case);
  case CTokenType::Goto:
    return jumpOrLabel(rule, CStmt::Kind::Goto);
  case CTokenType::Break:
    return make(CStmt::Kind::Break, rule);
  case CTokenType::Continue:
    return make(CStmt::Kind::Continue, rule);
  case CTokenType::Return: {
    CStmt *node = make(CStmt::Kind::Return, rule);
    if (rule->value2)
      node->expr = expression(rule->value2);
    return node;
  }
  default:
    break;
  }
  if (rule->label)
    return jumpOrLabel(rule, CStmt::Kind::Label);
  if (rule->declares || rule->claim) {
    CDeclaration declared = rule->claim ? assertion(rule->claim) : declaration(rule->declares);
    CStmt *node = make(CStmt::Kind::Declare, rule);
    node->declaration = declared;
    return node;
  }
  if (rule->value3) {
    CStmt *node = make(CStmt::Kind::Expression, rule);
    node->expr = expression(rule->value3);
    return node;
  }
  return make(CStmt::Kind::Empty, rule);
}

//===----------------------------------------------------------------------===//
// Expressions of C
//===----------------------------------------------------------------------===//

using Kind = CExpr::Kind;

CExpr *CAstBuilder::make(Kind kind, const SourceSpan &source, const SourceSpan &mark,
                         const std::vector<const CExpr *> &operands) {
  auto *node = context.create<CExpr>();
  node->kind = kind;
  node->source = source;
  node->mark = mark;
  node->operands = context.copy(operands);
  return node;
}

//===----------------------------------------------------------------------===//
// Operators
//===----------------------------------------------------------------------===//

static std::pair<BinaryOperator, unsigned> binaryOperatorOfC(size_t type) {
  switch (type) {
  case CTokenType::BarBar:
    return {BinaryOperator::Or, 1};
  case CTokenType::AmpAmp:
    return {BinaryOperator::And, 2};
  case CTokenType::Bar:
  case CTokenType::BarSet:
    return {BinaryOperator::BitOr, 3};
  case CTokenType::Caret:
  case CTokenType::CaretSet:
    return {BinaryOperator::BitXor, 4};
  case CTokenType::Ampersand:
  case CTokenType::AmpersandSet:
    return {BinaryOperator::BitAnd, 5};
  case CTokenType::EqualEqual:
    return {BinaryOperator::Equal, 6};
  case CTokenType::NotEqual:
    return {BinaryOperator::NotEqual, 6};
  case CTokenType::Less:
    return {BinaryOperator::Less, 7};
  case CTokenType::LessEqual:
    return {BinaryOperator::LessEqual, 7};
  case CTokenType::Greater:
    return {BinaryOperator::Greater, 7};
  case CTokenType::GreaterEqual:
    return {BinaryOperator::GreaterEqual, 7};
  case CTokenType::ShiftLeft:
  case CTokenType::ShiftLeftSet:
    return {BinaryOperator::ShiftLeft, 8};
  case CTokenType::ShiftRight:
  case CTokenType::ShiftRightSet:
    return {BinaryOperator::ShiftRight, 8};
  case CTokenType::Plus:
  case CTokenType::PlusSet:
    return {BinaryOperator::Add, 9};
  case CTokenType::Minus:
  case CTokenType::MinusSet:
    return {BinaryOperator::Subtract, 9};
  case CTokenType::Star:
  case CTokenType::StarSet:
    return {BinaryOperator::Multiply, 10};
  case CTokenType::Slash:
  case CTokenType::SlashSet:
    return {BinaryOperator::Divide, 10};
  default:
    return {BinaryOperator::Remainder, 10};
  }
}

const CExpr *CAstBuilder::expression(P::ExpressionContext *rule) {
  const CExpr *result = assignment(rule->items.front());
  for (P::AssignmentContext *item : llvm::ArrayRef(rule->items).drop_front()) {
    const CExpr *next = assignment(item);
    result = make(Kind::Comma, SourceSpan::join(result->source, next->source), next->source, {result, next});
  }
  return result;
}

const CExpr *CAstBuilder::assignment(P::AssignmentContext *rule) {
  const CExpr *target = conditional(rule->target);
  if (!rule->op)
    return target;
  const CExpr *value = assignment(rule->value);
  CExpr *node = make(Kind::Assign, span(rule), span(rule->op), {target, value});
  node->isCompound = token(rule->op).type != CTokenType::Equal;
  if (node->isCompound)
    node->binaryOp = binaryOperatorOfC(token(rule->op).type).first;
  return node;
}

const CExpr *CAstBuilder::conditional(P::ConditionalContext *rule) {
  if (rule->ops.size() > MaxExpressionDepth) {
    diagnostics.error(span(rule->ops[MaxExpressionDepth]).range, "this expression has too many operators");
    return bad(span(rule));
  }
  std::vector<const CExpr *> operands;
  for (P::CastContext *operand : rule->operands)
    operands.push_back(cast(operand));
  auto precedence = [&](size_t i) { return binaryOperatorOfC(token(rule->ops[i]).type).second; };
  const CExpr *result = resolveOperators<const CExpr *>(
      operands, rule->ops.size(), precedence, [&](const CExpr *left, size_t i, const CExpr *right) -> const CExpr * {
        CExpr *node =
            make(Kind::Binary, SourceSpan::join(left->source, right->source), span(rule->ops[i]), {left, right});
        node->binaryOp = binaryOperatorOfC(token(rule->ops[i]).type).first;
        return node;
      });
  if (!rule->whenTrue)
    return result;
  const CExpr *whenTrue = expression(rule->whenTrue), *whenFalse = conditional(rule->whenFalse);
  return make(Kind::Conditional, span(rule), result->source, {result, whenTrue, whenFalse});
}

const CExpr *CAstBuilder::cast(P::CastContext *rule) {
  if (rule->value)
    return unary(rule->value);
  CType type = typeName(rule->type);
  if (!rule->operand) {
    CExpr *node = make(Kind::Literal, span(rule), span(rule->type));
    node->type = type;
    node->initial = initializers(rule->items, range(rule));
    return postfixed(node, rule->suffixes);
  }
  const CExpr *operand = cast(rule->operand);
  CExpr *node = make(Kind::Cast, span(rule), span(rule->type), {operand});
  node->type = type;
  return node;
}

const CExpr *CAstBuilder::unary(P::UnaryContext *rule) {
  if (rule->base)
    return postfixed(primary(rule->base), rule->suffixes);
  return token(rule->op).type == CTokenType::Sizeof ? sizeOf(rule) : prefixed(rule);
}

const CExpr *CAstBuilder::sizeOf(P::UnaryContext *rule) {
  CExpr *node = nullptr;
  if (rule->type) {
    node = make(Kind::SizeOf, span(rule), span(rule));
    node->type = typeName(rule->type);
  } else {
    node = make(Kind::SizeOf, span(rule), span(rule), {unary(rule->value)});
  }
  return node;
}

const CExpr *CAstBuilder::prefixed(P::UnaryContext *rule) {
  SourceSpan mark = span(rule->op), source = span(rule);
  size_t type = token(rule->op).type;
  const CExpr *operand = cast(rule->operand);
  switch (type) {
  case CTokenType::PlusPlus:
  case CTokenType::MinusMinus: {
    CExpr *node = make(Kind::Step, source, mark, {operand});
    node->binaryOp = type == CTokenType::PlusPlus ? BinaryOperator::Add : BinaryOperator::Subtract;
    return node;
  }
  case CTokenType::Star:
    return make(Kind::Dereference, source, mark, {operand});
  case CTokenType::Ampersand:
    return make(Kind::Address, source, mark, {operand});
  default:
    break;
  }
  CExpr *node = make(Kind::Unary, source, mark, {operand});
  node->unaryOp = type == CTokenType::Plus    ? UnaryOperator::Plus
                  : type == CTokenType::Minus ? UnaryOperator::Minus
                  : type == CTokenType::Bang  ? UnaryOperator::Not
                                              : UnaryOperator::Complement;
  return node;
}

const CExpr *CAstBuilder::postfixed(const CExpr *result, llvm::ArrayRef<P::SuffixContext *> suffixes) {
  for (P::SuffixContext *suffix : suffixes) {
    SourceSpan source = SourceSpan::join(result->source, span(suffix));
    if (suffix->index) {
      result = make(Kind::Element, source, result->mark, {result, expression(suffix->index)});
    } else if (suffix->call) {
      std::vector<const CExpr *> arguments;
      for (P::AssignmentContext *argument : suffix->args)
        arguments.push_back(assignment(argument));
      if (result->kind == Kind::Name) {
        CExpr *call = make(Kind::Call, source, result->mark, arguments);
        call->name = result->name;
        result = call;
      } else {
        arguments.insert(arguments.begin(), result);
        result = make(Kind::CallThrough, source, span(suffix), arguments);
      }
    } else if (suffix->access) {
      if (token(suffix->access).type == CTokenType::Arrow)
        result = make(Kind::Dereference, result->source, span(suffix->access), {result});
      CExpr *member = make(Kind::Member, source, span(suffix->name), {result});
      member->name = token(suffix->name).text;
      result = member;
    } else {
      CExpr *step = make(Kind::Step, source, span(suffix->op), {result});
      step->binaryOp = token(suffix->op).type == CTokenType::PlusPlus ? BinaryOperator::Add : BinaryOperator::Subtract;
      step->isPostfix = true;
      result = step;
    }
  }
  return result;
}

//===----------------------------------------------------------------------===//
// Names and literals
//===----------------------------------------------------------------------===//

const CExpr *CAstBuilder::primary(P::PrimaryContext *rule) {
  if (rule->name) {
    CExpr *node = make(Kind::Name, span(rule), span(rule));
    llvm::StringRef word = token(rule->name).text;
    if (!functionName.empty() && llvm::is_contained({"__func__", "__FUNCTION__", "__PRETTY_FUNCTION__"}, word)) {
      node->kind = Kind::String;
      node->text = functionName;
    } else {
      node->name = word;
    }
    return node;
  }
  if (rule->integer)
    return integer(token(rule->integer));
  if (rule->character)
    return character(token(rule->character));
  if (rule->floating)
    return floating(token(rule->floating));
  if (!rule->strings.empty())
    return string(rule->strings);
  if (rule->compound) {
    CExpr *node = make(Kind::Block, span(rule), span(rule));
    node->body = block(rule->compound);
    return node;
  }
  // Parentheses get no node, but extend the source range of their content.
  const CExpr *inner = expression(rule->inner);
  auto *node = context.create<CExpr>(*inner);
  node->source = span(rule);
  return node;
}

/// Builds an integer literal. Its type is the first one that C allows for its base and suffix and that can represent
/// its value (C11 6.4.4.1).
const CExpr *CAstBuilder::integer(const CToken &number) {
  CExpr *node = make(Kind::Integer, number.source, number.source);
  llvm::StringRef digits = number.text.rtrim("uUlL");
  llvm::StringRef suffix = number.text.drop_front(digits.size());
  bool isUnsigned = suffix.contains_insensitive("u"), isLong = suffix.contains_insensitive("l");
  bool isDecimal = digits == "0" || !digits.starts_with("0");
  if (digits.getAsInteger(0, node->value)) {
    bool isOctal = !isDecimal && !digits.starts_with_insensitive("0x");
    diagnostics.error(number.source.range, isOctal && digits.find_first_of("89") != llvm::StringRef::npos
                                               ? "an octal number has the digits 0 to 7 only"
                                               : "this number does not fit into 64 bits");
    return node;
  }
  bool fitsInt = node->value <= INT32_MAX, fitsUnsigned = node->value <= UINT32_MAX,
       fitsLong = node->value <= INT64_MAX;
  node->type.width = !isLong && (fitsInt || (fitsUnsigned && (isUnsigned || !isDecimal))) ? 32 : 64;
  bool fitsSigned = node->type.width == 32 ? fitsInt : fitsLong;
  node->type.isSigned = !isUnsigned && fitsSigned;
  return node;
}

const CExpr *CAstBuilder::floating(const CToken &number) {
  CExpr *node = make(Kind::Floating, number.source, number.source);
  char suffix = llvm::toLower(number.text.back());
  node->type.kind = CType::Kind::Floating;
  node->type.width = suffix == 'f' ? 32 : suffix == 'l' ? 128 : 64;
  llvm::APFloat real(suffix == 'f' ? llvm::APFloat::IEEEsingle() : llvm::APFloat::IEEEdouble());
  if (auto read = real.convertFromString(number.text.rtrim("fFlL"), llvm::APFloat::rmNearestTiesToEven); !read)
    diagnostics.error(number.source.range, "this number cannot be read: " + llvm::toString(read.takeError()));
  node->value = llvm::bit_cast<uint64_t>(real.convertToDouble());
  return node;
}

uint64_t CAstBuilder::escape(llvm::StringRef &rest, llvm::SMRange where) {
  char first = rest.front();
  rest = rest.drop_front();
  if (first != '\\' || rest.empty())
    return static_cast<uint64_t>(static_cast<int64_t>(static_cast<signed char>(first)));
  char c = rest.front();
  if (c >= '0' && c <= '7') {
    llvm::StringRef digits = rest.take_front(3).take_while([](char d) { return d >= '0' && d <= '7'; });
    uint64_t value = 0;
    (void)digits.getAsInteger(8, value);
    rest = rest.drop_front(digits.size());
    return value;
  }
  rest = rest.drop_front();
  if (c == 'x') {
    llvm::StringRef digits = rest.take_while([](char d) { return llvm::isHexDigit(d); });
    uint64_t value = 0;
    if (digits.getAsInteger(16, value))
      diagnostics.error(where, "`\\x` needs hexadecimal digits");
    rest = rest.drop_front(digits.size());
    return value;
  }
  static constexpr llvm::StringLiteral Names = "abfnrtv\\'\"?", Values = "\a\b\f\n\r\t\v\\'\"?";
  size_t position = Names.find(c);
  if (position == llvm::StringRef::npos) {
    diagnostics.error(where, "unknown escape `\\" + llvm::Twine(c) + "`");
    return 0;
  }
  return static_cast<uint64_t>(Values[position]);
}

const CExpr *CAstBuilder::character(const CToken &literal) {
  CExpr *node = make(Kind::Integer, literal.source, literal.source);
  llvm::StringRef rest = literal.text.drop_front().drop_back();
  node->value = static_cast<uint64_t>(static_cast<int64_t>(static_cast<int8_t>(escape(rest, literal.source.range))));
  if (!rest.empty())
    diagnostics.error(literal.source.range, "a character literal has one character");
  return node;
}

const CExpr *CAstBuilder::string(const std::vector<antlr4::Token *> &parts) {
  SourceSpan source = SourceSpan::join(span(parts.front()), span(parts.back()));
  CExpr *node = make(Kind::String, source, source);
  std::string text;
  for (const antlr4::Token *part : parts)
    for (llvm::StringRef rest = token(part).text.drop_front().drop_back(); !rest.empty();)
      text += static_cast<char>(escape(rest, span(part).range));
  node->text = context.copy(llvm::StringRef(text));
  return node;
}

} // namespace tenon
