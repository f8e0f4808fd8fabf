//===- HoleWords.cpp - What a filling can be made of ----------------------===//

#include "HoleWords.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Repair/Edits/ModelEdits.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

class HoleWordCollector {
public:
  HoleWordCollector(Hole &hole, const HoleTypes &types, const HoleUsage &usage)
      : hole(hole), types(types), usage(usage), scope(std::exchange(hole.terms, {})) {}

  void run() {
    for (const HoleTerm &name : reverse(scope))
      add(name);
    addNumbers();
    addMembers(hole.type.sort);
    if (hole.isStep())
      addSteps();
    addReadings();
    // The parts of a term are appended, and so get their own turn.
    for (size_t next = 0; next < hole.terms.size() && hole.terms.size() < MaxTerms;)
      addPartsOf(HoleTerm(hole.terms[next++]));
    if (hole.role == Hole::Role::Value && hole.type.sort.empty())
      addOtherMembers();
    erase_if(hole.terms, [](const HoleTerm &term) { return !term.type.indices.empty(); });
    std::stable_partition(hole.terms.begin(), hole.terms.end(),
                          [](const HoleTerm &term) { return term.role < Role::Parameter; });
  }

private:
  using Role = HoleTerm::Role;
  using Form = HoleStep::Form;
  static constexpr size_t MaxTerms = 500;

  void add(const HoleTerm &term) {
    if (known.insert(term.text).second)
      hole.terms.push_back(term);
  }
  void addValue(const std::string &text, StringRef sort, double value, Role role, unsigned size = 1) {
    add({text, {sort, value, value}, role, size});
  }

  /// Of several texts for one number, the first is used. A number that the file does not have counts as two words.
  void addNumbers() {
    constexpr int LargestInvented = 16;
    auto addLiteral = [&](int64_t value, unsigned size) {
      addValue(std::to_string(value), HoleType::Number, static_cast<double>(value), Role::Literal, size);
    };
    addLiteral(0, 1);
    addLiteral(1, 1);
    SetVector<StringRef> earlier;
    for (const ast::Definition *definition :
         ArrayRef(types.context.definitions).take_until([&](const auto *one) { return one == hole.definition; }))
      earlier.insert(definition->name.name);
    auto addConstant = [&](StringRef name) {
      if (int32_t value = 0; earlier.contains(name) && to_integer(types.context.constants.lookup(name), value))
        addValue(name.str(), HoleType::Number, value, Role::Constant);
    };
    for (const TextToken &token : tokenize(spellingOf(hole.definition->range)))
      addConstant(token.text);
    for_each(earlier, addConstant);
    for (const TextToken &token : tokenize(types.context.text))
      if (int64_t value = 0; token.kind == TextToken::Kind::Number && to_integer(token.text, value))
        addLiteral(value, 1);
    for (int value = -1; value <= LargestInvented; ++value)
      addLiteral(value, 2);
  }

  void addMembers(StringRef set, unsigned size = 1) {
    const char *quote = isa<ast::ProcessDefinition>(hole.definition) ? "'" : "";
    if (!sets.insert(set).second)
      return;
    for (double position = 0; const std::string &member : types.context.sets.lookup(set)) {
      hole.terms.push_back({quote + member, {set, position, position}, Role::Constant, size});
      ++position;
    }
  }

  /// A member of an enumeration that nothing in scope points to counts as two words, as an invented number does.
  void addOtherMembers() {
    auto isWord = [](StringRef member) { return !member.empty() && isLower(member.front()) && !member.contains('.'); };
    for (const ast::Definition *definition : types.context.definitions)
      if (StringRef name = definition->name.name;
          isa<ast::SetDefinition>(definition) && all_of(types.context.sets.lookup(name), isWord))
        addMembers(name, 2);
  }

  void addUsesOfSet(const HoleTerm &set) {
    add({"#" + set.text, {HoleType::Number, 0}, Role::Reading, set.size + 1});
    if (set.type.indices.size() > 1)
      return;
    if (hole.role == Hole::Role::Statement && set.role == Role::Variable)
      addStep({Form::Member, set.text, {set.type.sort}});
    for (const HoleTerm &value : std::vector(hole.terms))
      if (value.size == 1 && value.type.indices.empty() && value.type.sort == set.type.sort)
        add({"(" + value.text + " in " + set.text + ")", {HoleType::Truth}, Role::Reading, set.size + 2});
  }

  void addPartsOf(const HoleTerm &whole) {
    addMembers(whole.type.sort);
    if (isSetType(whole.type))
      return addUsesOfSet(whole);
    if (whole.type.indices.empty()) {
      if (!whole.text.ends_with(")")) // The result of a call has no path.
        for (const HoleTerm &field : types.fieldsOf(whole.type.sort))
          add({whole.text + "." + field.text, field.type, whole.role, whole.size});
      return;
    }
    addMembers(whole.type.indices.front());
    for (const HoleTerm &index : std::vector(hole.terms))
      if (index.size == 1 && index.type.indices.empty() && index.type.sort == whole.type.indices.front())
        add({whole.text + "[" + index.text + "]", types.ofPart(whole.type, ""), whole.role, whole.size + 1});
  }

  /// Returns a text without its layout. It is empty if the text has a hole, or an index or argument that is not in
  /// scope.
  std::string borrowed(SMRange range) const {
    std::string text;
    int depth = 0;
    for (const TextToken &token : tokenize(spellingOf(range))) {
      depth += int(is_contained({"[", "("}, token.text)) - int(is_contained({"]", ")"}, token.text));
      bool isName = token.kind == TextToken::Kind::LowerName && !text.ends_with(".");
      if (token.text == "?" || (depth > 0 && isName && !known.contains(token.text)))
        return "";
      if (token.kind != TextToken::Kind::Comment)
        text += token.text == "," ? StringRef(", ") : token.text;
    }
    return text;
  }

  void addReadings() {
    if (isa<ast::ProcessDefinition>(hole.definition))
      return;
    for (const ast::Expr *reading : usage.readings) {
      const auto *path = dyn_cast<ast::PathExpr>(reading);
      bool isField = path && none_of(path->steps, [](const ast::PathStep &step) { return step.index != nullptr; });
      HoleType type = types.of(*reading, scope, *hole.definition);
      if (std::string text = borrowed(reading->range); !text.empty() && !type.sort.empty() && !isField)
        add({text, type, path ? Role::Variable : Role::Reading, 2});
    }
    for (const auto &[name, function] : callables())
      if (function->formals.empty() && function->result.kind != ast::TypeName::Kind::Void)
        add({name + "()", types.of(function->result, {}, scope), Role::Reading, 2});
  }

  /// An operation comes with each prefix under which the model calls any.
  std::vector<std::pair<std::string, const ast::FunctionStatement *>> callables() const {
    std::vector<std::string> prefixes{""};
    for (const ast::LabelElement *callee : usage.callees) {
      std::string text = borrowed(callee->range);
      text.resize(text.rfind('.') + 1);
      if (!is_contained(prefixes, text))
        prefixes.push_back(text);
    }
    std::vector<std::pair<std::string, const ast::FunctionStatement *>> found;
    for (const ast::FunctionStatement *function : types.functionsFor(*hole.definition))
      for (const std::string &prefix : prefixes)
        if (prefix.empty() || function->isOperation)
          found.emplace_back(prefix + function->name.name.str(), function);
    return found;
  }

  void addStep(const HoleStep &step) {
    if (step.name.empty() || step.name == HoleSpelling || is_contained(hole.steps, step))
      return;
    hole.steps.push_back(step);
    for (StringRef sort : step.operands)
      addMembers(sort);
  }

  void addSteps() {
    for (const auto &[name, function] : callables()) {
      HoleStep call{Form::Call, name};
      for (const ast::Formal &formal : function->formals)
        call.operands.push_back(types.of(formal.type, {}, {}).sort);
      addStep(call);
    }
    for (const ast::Definition *definition : types.context.definitions)
      if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition); shared && shared->isMutex)
        for (const ast::Declarator &mutex : shared->declaration.items)
          for (const char *operation : {".lock", ".unlock"})
            addStep({Form::Call, mutex.name.name.str() + operation});
    // An array of mutexes gets the indices that the model writes.
    for (const ast::LabelElement *callee : usage.builtInCallees)
      if (std::string text = borrowed(callee->range); text.ends_with("].lock") || text.ends_with("].unlock"))
        for (const char *operation : {".lock", ".unlock"})
          addStep({Form::Call, text.substr(0, text.rfind('.')) + operation});
    for (const ast::LabelElement *channel : usage.channels)
      addStep({Form::Channel, borrowed(channel->range), {types.ofChannel(*channel).sort}});
    for (const ast::LabelElement *action : usage.actions) {
      // Another definition may name the action with the prefix that this one gets in the system.
      addStep({Form::Plain, action->parts.back().name.str()});
      addStep({Form::Plain, borrowed(action->range)});
    }
    if (hole.role == Hole::Role::Statement && !hole.isFollowed)
      for (const char *jump : {"break", "continue", "return"})
        addStep({Form::Jump, jump});
  }

  Hole &hole;
  const HoleTypes &types;
  const HoleUsage &usage;
  std::vector<HoleTerm> scope;
  StringSet<> known{"true", "false"}, sets;
};

} // namespace

void addHoleWords(Hole &hole, const HoleTypes &types, const HoleUsage &usage) {
  HoleWordCollector(hole, types, usage).run();
}

} // namespace tenon
