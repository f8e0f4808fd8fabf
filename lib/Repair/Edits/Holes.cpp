//===- Holes.cpp - The terms and statements available at a hole -----------===//

#include "tenon/Repair/Edits/Holes.h"

#include "CodeContents.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static FillingPrecedence requiredPrecedenceIn(ast::Node user) {
  using enum ast::BinaryOperator;
  if (const auto *binary = user.as<ast::BinaryExpr>())
    return binary->op == Or                                       ? FillingPrecedence::Or
           : binary->op == And                                    ? FillingPrecedence::And
           : binary->op == In || isComparisonOperator(binary->op) ? FillingPrecedence::Sum
                                                                  : FillingPrecedence::Primary;
  return user.is<ast::UnaryExpr, ast::QuantifierExpr, ast::Alternative>() ? FillingPrecedence::Primary
                                                                          : FillingPrecedence::Or;
}

/// Returns true if another statement directly follows the hole's statement. A jump in the hole would make it dead code.
static bool isFollowedByStatement(const Hole &hole) {
  const auto *own = hole.enclosingNodes.end()[-3].as<ast::StepStatement>();
  ast::Node outer = hole.enclosingNodes.end()[-4];
  auto hasLaterStatement = [&](ArrayRef<const ast::Statement *> sequence) {
    return is_contained(sequence, own) && sequence.back() != own;
  };
  if (const auto *select = outer.as<ast::SelectStatement>())
    return any_of(select->branches, hasLaterStatement);
  if (const auto *component = outer.as<ast::ComponentDefinition>())
    return hasLaterStatement(component->items);
  return outer.is<ast::BlockStatement>() && hasLaterStatement(outer.as<ast::BlockStatement>()->items);
}

namespace {

/// The actions, channels, callees and expressions that a model uses outside assertions. A filling may reuse them.
struct ReusableCode {
  explicit ReusableCode(const Meanings &meanings) {
    for (const ast::Definition *definition : meanings.definitions())
      if (const auto *channel = dyn_cast<ast::ChannelDefinition>(definition))
        append_range(channels, channel->names);
      else if (isa<ast::ProcessDefinition, ast::ComponentDefinition, ast::FunctionDefinition>(definition))
        ast::walk(definition, [&](ast::Node node) { return add(node, *definition); });
  }

  bool add(ast::Node node, const ast::Definition &owner) {
    if (const auto *step = node.as<ast::SimpleStatement>())
      add(*step);
    if (const auto *action = node.as<ast::Action>();
        action && action->label && (isa<ast::ProcessDefinition>(owner) || !bracketedConditionOf(*action)))
      add(asSimpleStatement(*action));
    if (const auto *call = node.as<ast::CallExpr>(); call && call->label)
      callees.push_back(call->label);
    if (node.is<ast::PathExpr, ast::CallExpr>())
      readExpressions.push_back(node.as<ast::Expr>());
    return !node.is<ast::ClaimStatement>() || !node.as<ast::ClaimStatement>()->isAssert;
  }

  void add(const ast::SimpleStatement &step) {
    using Kind = ast::SimpleStatement::Kind;
    if (step.kind != Kind::Assign && step.kind != Kind::Step)
      (step.kind == Kind::Label ? actions : step.kind == Kind::Call ? callees : channels).push_back(step.target);
  }

  std::vector<const ast::LabelElement *> actions, channels, callees;
  std::vector<const ast::Expr *> readExpressions; ///< The array elements, fields and calls that expressions read.
};

class HoleVocabularyCollector {
public:
  HoleVocabularyCollector(Hole &hole, const Meanings &meanings, const NamedValues &values, StringRef file)
      : hole(hole), meanings(meanings), values(values), file(file), reusableCode(meanings),
        variablesInScope(meanings.variablesAt(hole.range.Start, *hole.definition)) {}

  void run() {
    for (const Symbol *name : reverse(variablesInScope))
      addTerm({name->name.str(), typeCoveringAllInstances(meanings.typeOf(*name)),
               name->type                            ? Role::Variable
               : name->kind == SymbolKind::Parameter ? Role::Parameter
                                                     : Role::ReadOnlyValue});
    addNumbers();
    addEnumMembers(hole.type.value_or(DataType()));
    if (hole.isStatementOrAction())
      addSteps();
    addElementsAndCallsOfModel();
    // `hole.terms` is a worklist: the fields and elements of a term are appended, and then expanded in turn.
    for (size_t next = 0; next < hole.terms.size() && hole.terms.size() < tuning::MaxHoleTerms;)
      addFieldsAndElementsOf(HoleTerm(hole.terms[next++]));
    if (hole.role == Hole::Role::Value && !hole.type)
      addMembersOfOtherEnums();
    erase_if(hole.terms, [&](const HoleTerm &term) {
      return (term.type.isArray() || term.type.isSet()) && term.type != hole.type;
    });
    std::stable_partition(hole.terms.begin(), hole.terms.end(),
                          [](const HoleTerm &term) { return term.role < Role::Parameter; });
  }

private:
  using Role = HoleTerm::Role;
  using Form = HoleStep::Form;

  /// Returns a type that covers all instances of the definition. A bound that depends on a parameter is widened to at
  /// least the 32-bit limit.
  DataType typeCoveringAllInstances(const SourceType &written) const {
    DataType type = written.type;
    if (type.isArray())
      return DataType::array(typeCoveringAllInstances(written.element()), type.size());
    if (!type.is(DataType::Kind::Range) || !written.low)
      return type;
    return DataType::range(
        meanings.isConstant(*written.low) ? type.low() : std::min(type.low(), DynamicAPInt(INT32_MIN)),
        meanings.isConstant(*written.high) ? type.high() : std::max(type.high(), DynamicAPInt(INT32_MAX)));
  }

  void addTerm(const HoleTerm &term) {
    if (addedTermTexts.insert(term.text).second)
      hole.terms.push_back(term);
  }

  /// Adds the named constants and the literals. If several have the same value, fillings use the first. A literal that
  /// does not occur in the file counts as size 2, so it is tried later.
  void addNumbers() {
    auto addLiteral = [&](int64_t value, unsigned size) {
      addTerm({std::to_string(value), DataType(), Role::Literal, size, value});
    };
    addLiteral(0, 1);
    addLiteral(1, 1);
    SetVector<StringRef> earlier;
    for (const ast::Definition *definition :
         meanings.definitions().take_until([&](const auto *one) { return one == hole.definition; }))
      earlier.insert(definition->name.name);
    auto addConstant = [&](StringRef name) {
      if (int32_t value = 0; earlier.contains(name) && to_integer(values.constants.lookup(name), value))
        addTerm({name.str(), DataType(), Role::Constant, 1, value});
    };
    for (const TextToken &token : tokenize(spellingOf(hole.definition->range)))
      addConstant(token.text);
    for_each(earlier, addConstant);
    for (const TextToken &token : tokenize(file))
      if (int64_t value = 0; token.kind == TextToken::Kind::Number && to_integer(token.text, value))
        addLiteral(value, 1);
    for (int value = -1; value <= tuning::MaxInventedHoleLiteral; ++value)
      addLiteral(value, 2);
  }

  void addEnumMembers(DataType set, unsigned size = 1) {
    const char *quote = isa<ast::ProcessDefinition>(hole.definition) ? "'" : "";
    if (set.isEnum() && set != labelType() && addedEnumNames.insert(set.name()).second)
      for (int64_t position = 0; const std::string &member : set.memberNames())
        hole.terms.push_back({quote + member, set, Role::Constant, size, position++});
  }

  /// Adds the members of the enumerations that no term in scope has as its type. They count as size 2, so they are
  /// tried later.
  void addMembersOfOtherEnums() {
    auto isWord = [](StringRef member) { return !member.empty() && isLower(member.front()) && !member.contains('.'); };
    for (const ast::Definition *definition : meanings.definitions())
      if (isa<ast::SetDefinition>(definition))
        if (DataType set = meanings.typeOf(*meanings.symbolAt(definition->name.range)).type;
            all_of(set.memberNames(), isWord))
          addEnumMembers(set, 2);
  }

  void addSetOperations(const HoleTerm &set) {
    DataType member = fillingSortOf(set.type.element());
    addEnumMembers(member);
    addTerm(
        {"#" + set.text, DataType::range(DynamicAPInt(0), DynamicAPInt(INT32_MAX)), Role::ReadOnlyValue, set.size + 1});
    if (hole.role == Hole::Role::Statement && set.role == Role::Variable)
      addStep({Form::SetUpdate, set.text, {member}});
    for (const HoleTerm &value : std::vector(hole.terms))
      if (value.size == 1 && value.sort() == member)
        addTerm({"(" + value.text + " in " + set.text + ")", DataType::boolean(), Role::ReadOnlyValue, set.size + 2});
  }

  void addFieldsAndElementsOf(const HoleTerm &whole) {
    addEnumMembers(whole.type.innermostElement());
    if (whole.type.isSet())
      addSetOperations(whole);
    else if (whole.type.hasFields())
      for (auto [i, field] : enumerate(whole.type.memberNames()))
        addTerm({whole.text + "." + field, whole.type.part(i), whole.role, whole.size});
    else if (whole.type.isArray())
      for (const HoleTerm &index : std::vector(hole.terms))
        if (index.size == 1 && index.sort() == DataType())
          addTerm({whole.text + "[" + index.text + "]", whole.type.element(), whole.role, whole.size + 1});
  }

  /// Returns the source text of `range` without white space and comments, for use in the hole. Returns an empty string
  /// if it contains a hole, or an index or argument that is not in scope.
  std::string textIfUsableAtHole(SMRange range) const {
    std::string text;
    int depth = 0;
    for (const TextToken &token : tokenize(spellingOf(range))) {
      depth += int(is_contained({"[", "("}, token.text)) - int(is_contained({"]", ")"}, token.text));
      bool isName = token.kind == TextToken::Kind::LowerName && !text.ends_with(".");
      if (token.text == "?" || (depth > 0 && isName && !addedTermTexts.contains(token.text)))
        return "";
      if (token.kind != TextToken::Kind::Comment)
        text += token.text == "," ? StringRef(", ") : token.text;
    }
    return text;
  }

  void addElementsAndCallsOfModel() {
    if (isa<ast::ProcessDefinition>(hole.definition))
      return;
    for (const ast::Expr *reading : reusableCode.readExpressions) {
      const auto *path = dyn_cast<ast::PathExpr>(reading);
      bool isField = path && none_of(path->steps, [](const ast::PathStep &step) { return step.index != nullptr; });
      if (std::string text = textIfUsableAtHole(reading->range); !text.empty() && !isField && isValidAtHole(*reading))
        addTerm({text, typeCoveringAllInstances(meanings.typeOf(*reading)), path ? Role::Variable : Role::ReadOnlyValue,
                 2});
    }
    for (const auto &[name, function] : callableFunctionsWithNames())
      if (function->formals.empty() && function->result.kind != ast::TypeName::Kind::Void)
        addTerm({name + "()", typeCoveringAllInstances(meanings.typeOf(function->result)), Role::ReadOnlyValue, 2});
  }

  /// Returns the function that `callee` names, or null for a mutex operation or a `def`.
  const ast::FunctionStatement *functionNamedBy(const ast::LabelElement &callee) const {
    const Symbol *symbol = meanings.symbolAt(callee.parts.back().range);
    return symbol ? symbol->as<ast::FunctionStatement>() : nullptr;
  }

  /// Returns true if an expression from elsewhere in the model is valid at the hole: its function can be called there,
  /// or its variable exists there with the same type.
  bool isValidAtHole(const ast::Expr &reading) const {
    if (const auto *call = dyn_cast<ast::CallExpr>(&reading))
      return call->label && is_contained(callableFunctions(), functionNamedBy(*call->label));
    const Symbol *root = meanings.symbolAt(reading.range);
    return root && any_of(variablesInScope, [&](const Symbol *own) {
             return own->name == root->name && meanings.typeOf(*own).type == meanings.typeOf(*root).type;
           });
  }

  /// Returns the functions and operations that the hole could call, starting with those of its own definition.
  std::vector<const ast::FunctionStatement *> callableFunctions() const {
    std::vector<const ast::FunctionStatement *> own, others;
    for (const ast::Definition *definition : meanings.definitions())
      ast::forEachChild(definition, [&](ast::Node node) {
        bool isGlobal = isa<ast::FunctionDefinition>(definition), isOwn = !isGlobal && definition == hole.definition;
        if (const auto *function = node.as<ast::FunctionStatement>();
            function && (isGlobal || isOwn || function->isOperation))
          (isOwn ? own : others).push_back(function);
      });
    append_range(own, others);
    return own;
  }

  /// Returns each callable function with the name to call it by. An operation is listed once for each label prefix,
  /// such as `left.`, that the model uses in any call.
  std::vector<std::pair<std::string, const ast::FunctionStatement *>> callableFunctionsWithNames() const {
    std::vector<std::string> prefixes{""};
    for (const ast::LabelElement *callee : reusableCode.callees) {
      std::string text = textIfUsableAtHole(callee->range);
      text.resize(text.rfind('.') + 1);
      if (functionNamedBy(*callee) && !is_contained(prefixes, text))
        prefixes.push_back(text);
    }
    std::vector<std::pair<std::string, const ast::FunctionStatement *>> found;
    for (const ast::FunctionStatement *function : callableFunctions())
      for (const std::string &prefix : prefixes)
        if (prefix.empty() || function->isOperation)
          found.emplace_back(prefix + function->name.name.str(), function);
    return found;
  }

  void addStep(const HoleStep &step) {
    if (step.name.empty() || step.name == HoleSpelling || is_contained(hole.steps, step))
      return;
    hole.steps.push_back(step);
    for (DataType sort : step.operandTypes)
      addEnumMembers(sort);
  }

  void addSteps() {
    for (const auto &[name, function] : callableFunctionsWithNames()) {
      HoleStep call{Form::Call, name};
      for (const ast::Formal &formal : function->formals)
        call.operandTypes.push_back(fillingSortOf(meanings.typeOf(formal.type).type));
      addStep(call);
    }
    for (const ast::Definition *definition : meanings.definitions())
      if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition); shared && shared->isMutex)
        for (const ast::Declarator &mutex : shared->declaration.items)
          for (const char *operation : {".lock", ".unlock"})
            addStep({Form::Call, mutex.name.name.str() + operation});
    // For an array of mutexes, reuse the indices that occur in the model.
    for (const ast::LabelElement *callee : reusableCode.callees)
      if (std::string text = textIfUsableAtHole(callee->range); text.ends_with("].lock") || text.ends_with("].unlock"))
        for (const char *operation : {".lock", ".unlock"})
          addStep({Form::Call, text.substr(0, text.rfind('.')) + operation});
    for (const ast::LabelElement *channel : reusableCode.channels)
      if (const ast::ChannelDefinition *declared = meanings.channelOf(*channel))
        addStep({Form::SendOrReceive,
                 textIfUsableAtHole(channel->range),
                 {fillingSortOf(meanings.typeOf(declared->type).type)}});
    for (const ast::LabelElement *action : reusableCode.actions) {
      // Also offer the action without its prefix, because the composition may add that prefix to this definition.
      addStep({Form::Action, action->parts.back().name.str()});
      addStep({Form::Action, textIfUsableAtHole(action->range)});
    }
    if (hole.role == Hole::Role::Statement && !isFollowedByStatement(hole))
      for (const char *jump : {"break", "continue", "return"})
        addStep({Form::Jump, jump});
  }

  Hole &hole;
  const Meanings &meanings;
  const NamedValues &values;
  StringRef file;
  ReusableCode reusableCode;
  std::vector<const Symbol *> variablesInScope;
  StringSet<> addedTermTexts{"true", "false"}, addedEnumNames;
};

} // namespace

Hole holeWithVocabulary(const HoleSite &site, const Meanings &meanings, const NamedValues &values, StringRef text) {
  Hole hole{site, requiredPrecedenceIn(site.enclosingNodes.end()[-2])};
  HoleVocabularyCollector(hole, meanings, values, text).run();
  return hole;
}

} // namespace tenon
