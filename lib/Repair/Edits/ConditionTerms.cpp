//===- ConditionTerms.cpp - The terms that a synthesized condition can use -===//

#include "ConditionTerms.h"

#include "SystemCode.h"
#include "UnreadableVariables.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

SiteTermFinder::SiteTermFinder(const EditContext &editContext, const ast::Definition &own)
    : editContext(editContext), editedDefinition(own), isComponentCode(!isa<ast::ProcessDefinition>(own)),
      contents(&own), unreadableVariables(unreadableVariablesIn(own, editContext)) {
  // An assertion may look at the array elements of other nodes, which a node that sends messages cannot see.
  if (contents.hasSendOrReceive)
    contents = contentsOutsideAssertions(own);
  for (Outline outline(own, editContext); const Outline::Expression &expression : outline.expressions)
    collectArithmetic(*expression.root);
  for (const ast::Definition *other : editContext.systemDefinitions)
    if (other != &own && isa<ast::ComponentDefinition, ast::FunctionDefinition>(other))
      otherContents.add(other);
}

std::vector<SiteTerm> SiteTermFinder::termsIn(SMLoc place, const SiteScope &scope, bool mayCall) {
  visibleVariables = meanings.variablesAt(place, editedDefinition);
  erase_if(visibleVariables, [&](const Symbol *variable) {
    return (variable->kind == SymbolKind::SharedVariable &&
            (!scope.mayReadSharedVariables || unreadableVariables.contains(variable->name))) ||
           (variable->kind == SymbolKind::Parameter && !meanings.typeOf(*variable).isNumber());
  });
  for (const Symbol *variable : reverse(visibleVariables))
    if (variable->sizes.empty())
      addTerm(variable->name, meanings.typeOf(*variable),
              variable->kind == SymbolKind::Parameter ? Role::Parameter : Role::Variable);
    else
      addArrayElementTerms(*variable);
  addSetMembershipTerms();
  if (mayCall) {
    currentOrigin = SiteTerm::Origin::Call;
    for (const CodeContents::Call &call : contents.calls)
      addReadOnlyCalls(call);
    currentOrigin = SiteTerm::Origin::CopiedCall;
    for (const CodeContents::Call &call : otherContents.calls)
      if (terms.size() < tuning::MaxTermsBeforeCopiedCalls)
        addReadOnlyCalls(call);
    currentOrigin = SiteTerm::Origin::Variables;
  }
  for (size_t most = terms.size() + tuning::MaxArithmeticConditionTerms; const ast::Expr *formula : arithmeticExprs)
    if (terms.size() < most)
      addArithmeticTerm(*formula);
  addConstants();
  return std::exchange(terms, {});
}

/// Returns the thread-local variables of type `member`, which is the element type of a set or an option.
std::vector<StringRef> SiteTermFinder::variablesOfType(const SourceType &member) {
  auto areSame = [&](const ast::Expr *one, const ast::Expr *other) {
    return one && other ? normalizedCode.isSameCode(spellingOf(one->range), spellingOf(other->range)) : one == other;
  };
  std::vector<StringRef> names;
  for (const Symbol *variable : visibleVariables)
    if (SourceType type = meanings.typeOf(*variable); variable->kind != SymbolKind::SharedVariable &&
                                                      areInterchangeable(member, type) &&
                                                      areSame(member.low, type.low) && areSame(member.high, type.high))
      names.push_back(variable->name);
  return names;
}

void SiteTermFinder::addBooleanTerm(StringRef text, StringRef negatedText, StringRef isDefined) {
  size_t known = terms.size();
  addTerm(text, {DataType::boolean()}, Role::Variable, isDefined);
  if (terms.size() > known)
    terms.back().negatedText = oneLineOf(negatedText);
}

/// Adds the term `x in s` for each set `s` and each thread-local variable `x` of its element type.
void SiteTermFinder::addSetMembershipTerms() {
  for (const Symbol *set : visibleVariables)
    if (SourceType type = meanings.typeOf(*set); type.type.isSet())
      for (StringRef name : variablesOfType(type.element()))
        addBooleanTerm(cat(name, " in ", set->name), cat("!(", name, " in ", set->name, ")"));
}

/// Returns true if the type is Boolean. FSP processes have no `bool`, so in them a range such as `False..True`, between
/// named constants 0 and 1, counts as Boolean.
bool SiteTermFinder::isBooleanType(const SourceType &type) const {
  auto isConstant = [&](const ast::Expr *bound, int32_t value) {
    const Symbol *name = isa_and_nonnull<ast::NameExpr>(bound) ? meanings.symbolAt(bound->range) : nullptr;
    const ast::ConstDefinition *constant = name ? name->as<ast::ConstDefinition>() : nullptr;
    return constant && isNumberLiteral(*constant->value, value);
  };
  return isComponentCode ? type.isBool() : isConstant(type.low, 0) && isConstant(type.high, 1);
}

/// Adds a scalar term, or the scalar terms derived from a set, option or record. `isDefined`, unless empty, is the
/// condition under which the term has a value.
void SiteTermFinder::addTerm(StringRef text, const SourceType &type, Role role, StringRef isDefined) {
  if (type.type.isSet())
    return addTerm(cat("#", text), {}, role, isDefined);
  if (type.type.isOption() && currentOrigin == SiteTerm::Origin::Variables) {
    std::vector<StringRef> values =
        type.element().type.isScalar() ? variablesOfType(type.element()) : std::vector<StringRef>();
    values.insert(values.begin(), "none");
    for (StringRef value : values)
      addBooleanTerm(cat(text, " == ", value), cat(text, " != ", value), isDefined);
  }
  for (const Symbol *member : meanings.membersOf(type))
    if (currentOrigin == SiteTerm::Origin::Variables)
      addTerm(cat(text, ".", member->name), meanings.typeOf(*member), role, isDefined);
  if (!type.type.isScalar() || type.type == DataType::real() ||
      any_of(terms, [&](const SiteTerm &term) { return normalizedCode.isSameCode(term.text, text); }))
    return;
  SiteTerm &term = terms.emplace_back(SiteTerm{{oneLineOf(text), role, isBooleanType(type)}, currentOrigin});
  auto isOneLabel = [](const ast::LabelElement *member) {
    return all_of(member->parts, [](const ast::LabelPart &part) { return part.kind == ast::LabelPart::Kind::Name; });
  };
  if (type.labels && all_of(type.labels->elements, isOneLabel))
    for (const ast::LabelElement *member : type.labels->elements) {
      auto names = map_range(member->parts, std::mem_fn(&ast::LabelPart::name));
      term.enumMembers.push_back(cat(isComponentCode ? "" : "'", join(names, ".")));
    }
  term.intValueText = term.isBoolean ? cat("(", term.text, " ? 1 : 0)") : cat("int(", term.text, ")");
  if (!isDefined.empty())
    term.intValueText = cat(isDefined, " ? ", term.intValueText, " : 0");
  for (const ast::Expr *bound : {type.low, type.high})
    if (bound && !isa<ast::IntegerExpr>(bound) && CodeContents(bound).freeNames().empty())
      rangeBounds.push_back(bound);
}

/// Returns true if the indices or arguments in `used` have no calls, and use only visible variables that are neither
/// shared nor arrays.
bool SiteTermFinder::usesOnlyLocalScalars(const CodeContents &used) const {
  return used.calls.empty() && all_of(used.freeNames(), [&](StringRef name) {
           return any_of(visibleVariables, [&](const Symbol *variable) {
             return variable->name == name && variable->sizes.empty() && variable->kind != SymbolKind::SharedVariable;
           });
         });
}

/// Adds a term for each element of `array` that the definition mentions.
void SiteTermFinder::addArrayElementTerms(const Symbol &array) {
  for (const CodeContents::NameUse &use : contents.names) {
    if (use.name != array.name || use.indices.size() < array.sizes.size())
      continue;
    std::string isDefined = "true";
    CodeContents indices;
    for (auto [size, index] : zip(array.sizes, use.indices)) {
      indices.add(index.first);
      std::string text = spellingOf(index.first->range).str();
      const Symbol *named = isa<ast::NameExpr>(size) ? meanings.symbolAt(size->range) : nullptr;
      if (named && isa_and_nonnull<ast::RangeDefinition, ast::SetDefinition, ast::TypedefDefinition>(
                       named->as<ast::Definition>())) {
        isDefined += cat(" && (", text, ") in ", named->name);
        continue;
      }
      if (!meanings.typeOf(*index.first).isNumber())
        text = cat("int(", text, ")");
      isDefined += cat(" && (", text, ") >= 0 && (", text, ") < (", spellingOf(size->range), ")");
    }
    if (usesOnlyLocalScalars(indices))
      addTerm(spellingOf({use.start, use.indices[array.sizes.size() - 1].second}), meanings.typeOf(*array.type),
              Role::Variable, isDefined);
  }
}

bool SiteTermFinder::isReadOnlyOperation(const ast::FunctionStatement &operation) const {
  if (operation.guard || operation.result.kind == ast::TypeName::Kind::Void)
    return false;
  CodeContents body(operation.body);
  return EffectFinder(meanings, editContext.systemDefinitions).effectsOf(operation.body).writes.empty() &&
         body.calls.empty() && none_of(body.statements, IsaPred<ast::ClaimStatement, ast::WhenStatement>);
}

/// Adds terms that call read-only operations of the component that `call` targets: those without arguments, and `call`
/// itself.
void SiteTermFinder::addReadOnlyCalls(const CodeContents::Call &call) {
  CodeContents used(call.callee);
  if (!usesOnlyLocalScalars(used))
    return;
  for (const ast::Expr *argument : call.arguments)
    used.add(argument);
  auto isCalled = [&](const ast::FunctionStatement *one) {
    return one->name.name == lastNamePartOf(*call.callee).name;
  };
  for (const ast::Definition *definition : editContext.systemDefinitions) {
    const auto *provider = dyn_cast<ast::ComponentDefinition>(definition);
    if (!provider || provider == &editedDefinition || none_of(operationsOf(*provider), isCalled))
      continue;
    for (const ast::FunctionStatement *operation : operationsOf(*provider)) {
      if (!isReadOnlyOperation(*operation))
        continue;
      SourceType type = meanings.typeOf(operation->result);
      if (operation->formals.empty())
        addTerm(cat(labelPrefixOf(*call.callee), operation->name.name, "()"), type, Role::Variable);
      else if (isCalled(operation) && usesOnlyLocalScalars(used))
        addTerm(spellingOf(call.range), type, Role::Variable);
    }
  }
}

/// Collects the arithmetic subexpressions, such as `(tail+1)%N` or `1-Me`, except those that just add or subtract a
/// literal.
void SiteTermFinder::collectArithmetic(const ast::Expr &expression) {
  using Op = ast::BinaryOperator;
  const auto *binary = dyn_cast<ast::BinaryExpr>(&expression);
  if (isa<ast::ParenExpr, ast::UnaryExpr>(expression) || (binary && binary->op < Op::Add))
    for (const ast::Expr *part : subexpressionsOf(expression))
      collectArithmetic(*part);
  else if (binary && (binary->op > Op::Subtract || !isa<ast::IntegerExpr>(binary->rhs)))
    arithmeticExprs.push_back(&expression);
}

/// Adds an arithmetic expression as a term if it uses only existing terms and constants, and does not divide by a
/// variable.
void SiteTermFinder::addArithmeticTerm(const ast::Expr &formula) {
  Role role = Role::Constant;
  bool divides = false;
  for (std::vector pending{&formula}; !pending.empty();) {
    const ast::Expr *part = pending.back();
    pending.pop_back();
    append_range(pending, subexpressionsOf(*part));
    if (const auto *binary = dyn_cast<ast::BinaryExpr>(part)) {
      bool isDivision = binary->op == ast::BinaryOperator::Divide || binary->op == ast::BinaryOperator::Remainder;
      if (isDivision && !CodeContents(binary->rhs).freeNames().empty())
        return;
      divides |= isDivision;
    } else if (const auto *name = dyn_cast<ast::NameExpr>(part)) {
      auto term = find_if(terms, [&](const SiteTerm &one) { return one.text == name->name; });
      if (term != terms.end())
        role = std::min(role, term->role);
      else if (!CodeContents(part).freeNames().empty())
        return;
    } else if (!isa<ast::IntegerExpr, ast::ParenExpr, ast::UnaryExpr, ast::ConditionalExpr, ast::SetSizeExpr>(part)) {
      return;
    }
  }
  // A quotient or remainder of parameters, such as `(Me+1)%N`, is not a mere limit to compare with, so it counts as a
  // variable.
  addTerm(spellingOf(formula.range), {}, role == Role::Parameter && divides ? Role::Variable : role);
}

/// Adds constant terms: the bounds of the terms' types, the constants that the definition uses, and a few other
/// constants.
void SiteTermFinder::addConstants() {
  size_t most = terms.size() + tuning::MaxConditionConstantTerms;
  for (const ast::Expr *bound : std::exchange(rangeBounds, {}))
    addTerm(spellingOf(bound->range), {}, Role::Constant);
  for (bool mustBeUsed : {true, false})
    for (const ast::Definition *other : editContext.systemDefinitions) {
      const auto *constant = dyn_cast<ast::ConstDefinition>(other);
      if (!constant || CodeContents(constant->value).hasLabelConstant)
        continue;
      auto isUse = [&](const CodeContents::NameUse &use) { return use.name == constant->name.name; };
      if (mustBeUsed ? any_of(contents.names, isUse) : terms.size() < most)
        addTerm(constant->name.name, {}, Role::Constant);
    }
}

} // namespace tenon
