//===- ControlWords.cpp - The keywords of controller synthesis ------------===//

#include "AstBuilder.h"
#include "ContextualWords.h"
#include "SyntaxErrors.h"

#include "tenon/Support/NameSuggestion.h"

namespace tenon {

using MemberForm = ast::SpecDefinition::Member::Form;

static constexpr llvm::StringRef ControlKeywords[] = {
    "controller", "gr", "heuristic", "monolithicDirector", "checkCompatibility", "plant", "controlled_det"};

static constexpr std::pair<llvm::StringRef, MemberForm> SpecMembers[] = {{"safety", MemberForm::Names},
                                                                         {"assumption", MemberForm::Names},
                                                                         {"liveness", MemberForm::Names},
                                                                         {"failure", MemberForm::Names},
                                                                         {"buchi", MemberForm::Names},
                                                                         {"concurrencyFluents", MemberForm::Names},
                                                                         {"activityFluents", MemberForm::Names},
                                                                         {"controllable", MemberForm::Labels},
                                                                         {"marking", MemberForm::Labels},
                                                                         {"disturbances", MemberForm::Labels},
                                                                         {"nonblocking", MemberForm::Flag},
                                                                         {"permissive", MemberForm::Flag},
                                                                         {"non_transient", MemberForm::Flag},
                                                                         {"reachability", MemberForm::Flag},
                                                                         {"exceptionHandling", MemberForm::Flag},
                                                                         {"lazyness", MemberForm::Number},
                                                                         {"test_latency", MemberForm::Pair}};

static std::optional<MemberForm> formOfMember(llvm::StringRef word) {
  for (const auto &[known, form] : SpecMembers)
    if (known == word)
      return form;
  return std::nullopt;
}

/// Marks the member names of a `controllerSpec`, starting at the first token inside its braces. An unknown member is
/// marked like a known one, so that a later error can name it.
static void markSpecMembers(TokenBuffer &tokens, size_t i) {
  for (size_t depth = 1; depth > 0 && i < tokens.eofIndex() && !isDefinitionStart(tokens, i); ++i) {
    size_t type = tokens.at(i).type;
    depth = depth + (type == TokenType::LeftBrace) - (type == TokenType::RightBrace);
    if (type != TokenType::Lower || tokens.at(i + 1).type != TokenType::Equal ||
        tokens.at(i + 2).type == TokenType::Integer)
      continue;
    std::optional<MemberForm> form = formOfMember(tokens.spelling(tokens.at(i)));
    if (form == MemberForm::Names || (!form && tokens.at(i + 3).type == TokenType::RightBrace))
      tokens.retype(i, TokenType::NamesWord);
    else if (form != MemberForm::Pair)
      tokens.retype(i, TokenType::LabelsWord);
  }
}

void markControlWord(TokenBuffer &tokens, size_t i) {
  auto is = [&](size_t ahead, size_t type) { return tokens.at(i + ahead).type == type; };
  llvm::StringRef word = tokens.spelling(tokens.at(i));
  if (is(1, TokenType::BarBar) && isHeader(tokens, i + 2) && llvm::is_contained(ControlKeywords, word)) {
    tokens.retype(i, TokenType::ControlWord);
  } else if (word == "ltl_property" && isHeader(tokens, i + 1)) {
    tokens.retype(i, TokenType::LtlProperty);
  } else if (word == "def" && is(2, TokenType::LeftParen) && !isHeader(tokens, i + 1)) {
    tokens.retype(i, TokenType::Def);
  } else if (word == "controllerSpec" && (is(2, TokenType::LeftBrace) || is(3, TokenType::LeftBrace))) {
    tokens.retype(i, TokenType::ControllerSpec);
    markSpecMembers(tokens, i + (is(2, TokenType::LeftBrace) ? 3 : 4));
  }
}

llvm::ArrayRef<ast::Identifier> AstBuilder::identifiers(const std::vector<antlr4::Token *> &names) {
  auto all = llvm::map_range(names, [&](const antlr4::Token *name) { return identifier(name); });
  return context.copy(std::vector<ast::Identifier>(all.begin(), all.end()));
}

ast::Definition *AstBuilder::macroDefinition(P::MacroDefinitionContext *rule) {
  auto *definition = context.create<ast::MacroDefinition>(range(rule), identifier(rule->name));
  definition->isDirective = identifier(rule->start).name.front() == '#';
  definition->formals = identifiers(rule->formals);
  definition->value = expr(rule->value);
  return definition;
}

ast::Definition *AstBuilder::specDefinition(P::SpecDefinitionContext *rule) {
  static constexpr const char *Examples[] = {"", " = 1", " = {1, 2}", " = {A, B}", " = {a, b}"};
  std::vector<ast::SpecDefinition::Member> members;
  for (P::SpecMemberContext *item : rule->members) {
    ast::SpecDefinition::Member &member = members.emplace_back();
    member.word = identifier(item->word);
    member.items = identifiers(item->items);
    if (!item->sets.empty())
      member.labels = labelSetDifference(set(item->sets.front()), llvm::ArrayRef(item->sets).drop_front());
    member.form = member.labels                                    ? MemberForm::Labels
                  : token(item->word).type == TokenType::NamesWord ? MemberForm::Names
                                                                   : static_cast<MemberForm>(member.items.size());
    const auto &[word, where] = member.word;
    if (std::optional<MemberForm> form = formOfMember(word); !form)
      diagnostics.wrongName(
          where, "a controllerSpec has no member '" + word + "'",
          nearestName(word, llvm::to_vector_of<llvm::StringRef>(llvm::make_first_range(SpecMembers))));
    else if (form != member.form)
      diagnostics.error(where, "this member is written like `" + word + Examples[static_cast<int>(*form)] + "`");
  }
  auto *definition = context.create<ast::SpecDefinition>(range(rule), identifier(rule->name));
  definition->members = context.copy(members);
  return definition;
}

/// Diagnoses common mistakes in the definition and the use of a `controllerSpec`.
bool SyntaxErrorReporter::diagnoseControllerSpec() {
  size_t rule = rules.empty() ? size_t{P::RuleFile} : rules.front();
  if (rule == P::RuleSpecUse) {
    error(at,
          "unexpected " + quoted(at) + ": the plant is followed by the name of one controllerSpec, as in `~{GOAL}`");
  } else if (rule == P::RuleSpecDefinition && is(at, {T::Comma, T::Semicolon})) {
    error(at, "the members of a controllerSpec have no " + quoted(at) + " between them");
    erase(at);
  } else if (rule == P::RuleSpecMember) {
    error(at, "unexpected " + quoted(at) + " in a member of a controllerSpec")
        .note("goals are lists of plain names, `liveness = {A, B}`; `assert A = …` gives a condition its name");
  } else {
    return false;
  }
  return true;
}

} // namespace tenon
