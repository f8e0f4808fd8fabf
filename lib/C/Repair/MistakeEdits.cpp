//===- MistakeEdits.cpp - Edits that undo common mistakes in C programs ---===//

#include "MistakeEdits.h"

#include "tenon/C/Read/ClaimNames.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

namespace {

/// Walks the syntax trees and proposes MistakeEdits. A source location is a StringRef into a file's text, and an edit
/// outside all files is dropped.
class MistakeEditor {
public:
  MistakeEditor(const CFrontend &frontend, ArrayRef<const ProgramTest *> failing, const MutationOptions &options);
  std::vector<MistakeEdit> edits;

private:
  using enum MistakeEdit::Rarity;
  using Rarity = MistakeEdit::Rarity;
  using Node = ast::CExpr;
  using Kind = Node::Kind;
  using Statement = ast::CStmt;
  using TextReplacements = std::vector<std::pair<StringRef, std::string>>;
  /// How an expression is used by its context. Only an Operand may need parentheses.
  enum class UseContext { ValueUnused, Lvalue, Condition, Value, Operand };

  static StringRef sourceText(SMRange range) {
    return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
  }
  static bool isWholeMacro(const SourceSpan &span) {
    return span.isInMacro() && span.spelling.Start == span.macro.Start && span.spelling.End == span.macro.End;
  }
  static StringRef sourceText(const Node *node) {
    return sourceText(node->source.isInMacro() && !isWholeMacro(node->source) ? node->source.origin
                                                                              : node->source.range);
  }
  static StringRef emptyRangeAtStart(StringRef place) { return place.take_front(0); }
  static StringRef emptyRangeAtEnd(StringRef place) { return place.take_back(0); }
  static bool isWithin(StringRef inner, StringRef outer) {
    return outer.begin() <= inner.begin() && inner.end() <= outer.end();
  }
  static bool hasOperatorInRange(const Node *node, ast::BinaryOperator first, ast::BinaryOperator last) {
    return node->kind == Kind::Binary && node->binaryOp >= first && node->binaryOp <= last;
  }
  static bool isLogicalAndOr(const Node *node) {
    return hasOperatorInRange(node, ast::BinaryOperator::Or, ast::BinaryOperator::And);
  }
  static bool isComparison(const Node *node) {
    return hasOperatorInRange(node, ast::BinaryOperator::Equal, ast::BinaryOperator::GreaterEqual);
  }
  static bool isArithmetic(const Node *node) {
    return hasOperatorInRange(node, ast::BinaryOperator::Add, ast::BinaryOperator::Remainder);
  }
  static bool isNumber(const Node *node) { return node->kind == Kind::Integer || node->kind == Kind::Floating; }
  static bool isPrintCall(const Node *node) {
    return node && node->kind == Kind::Call && is_contained({"printf", "puts", "putchar"}, node->name);
  }
  static bool isAssertOrAssumeCall(const Node *node) {
    return node && node->kind == Kind::Call &&
           (isAssertOrAssume(node->name) || node->name.ends_with("assert") || node->name.ends_with("assume"));
  }
  static bool containsAssertOrAssume(const Node *node) {
    return node && (isAssertOrAssumeCall(node) ||
                    any_of(node->operands, [](const Node *operand) { return containsAssertOrAssume(operand); }));
  }
  static bool containsAssertOrAssume(const Statement *statement) {
    return statement && (containsAssertOrAssume(statement->expr) || containsAssertOrAssume(statement->initial) ||
                         containsAssertOrAssume(statement->step) || containsAssertOrAssume(statement->first) ||
                         containsAssertOrAssume(statement->second) ||
                         any_of(statement->items, [](const Statement *item) { return containsAssertOrAssume(item); }));
  }
  /// Returns true if the expression needs parentheses when used as an operand.
  static bool needsParentheses(const Node *node) {
    return is_contained({Kind::Binary, Kind::Conditional, Kind::Assign, Kind::Comma}, node->kind) &&
           sourceText(node).begin() == sourceText(node->operands[0]).begin();
  }
  static std::string textAsOperand(const Node *node) {
    return needsParentheses(node) ? "(" + sourceText(node).str() + ")" : sourceText(node).str();
  }
  static SmallVector<StringRef> findAllMatches(const Regex &pattern, StringRef text);
  static std::string escaped(StringRef text);
  static bool typeDependsOnNames(const Node *node, ArrayRef<StringRef> names);
  const SourceFile *fileOf(StringRef place) const;
  StringRef lineBefore(StringRef place) const;
  std::string newlineWithIndentation(StringRef place) const;
  StringRef withLeadingLineBreak(StringRef statement) const;
  SetVector<StringRef> variablesInScope(bool ofArrays) const;

  void proposeEdit(Rarity rarity, TextReplacements changes);
  void proposeEdit(Rarity rarity, StringRef place, const Twine &to) { proposeEdit(rarity, {{place, to.str()}}); }
  void proposeSwap(Rarity rarity, StringRef a, StringRef b) { proposeEdit(rarity, {{a, b.str()}, {b, a.str()}}); }
  void proposeTokenReplacement(Rarity rarity, StringRef place, const Twine &to);

  void collectValuesFromTests(ArrayRef<const ProgramTest *> failing);
  void visit(const ast::CExternal &item);
  void visitDefinition(const ast::CType &type);
  void visit(const ast::CDeclaration &declaration, bool isLocal);
  void visit(const ast::CInitializer *initial);
  void visit(const Statement *statement);
  void visitBranch(const Statement *owner, const Statement *body);
  void visit(const Node *node, UseContext role);
  void proposeLargerArraySize(const Node *size);
  void proposeWiderTypes(Rarity rarity, ArrayRef<std::pair<StringRef, StringRef>> declared, bool toReal = false);
  void proposeStatementEdits(const Statement *statement);
  void proposeAdjacentStatementEdits(const Statement *first, const Statement *second);
  void proposeInsertedStatements(const Statement *statement, function_ref<void(Rarity, const std::string &)> insert);
  void proposeOperatorEdits(const Node *node, UseContext role);
  void proposeOperandEdits(const Node *node);
  void proposeConstantEdits(const Node *node);
  void proposeFloatingPointEdits(const Node *node, UseContext role);
  void proposeStringLiteralEdits(const Node *node);
  void proposeCallEdits(const Node *node);
  void proposeValueEdits(const Node *node, UseContext role);
  void proposeConditionEdits(const Node *node);
  std::vector<std::string> candidateConditions() const;

  const MutationOptions &options;
  std::vector<SourceFile> files;
  Regex identifierPattern{"[A-Za-z_0-9]+"};
  Regex conversionPattern{R"(%[-+ 0-9.*]*(I64|l*|h*|L)[a-zA-Z])"},
      formatPiecePattern{R"(%[-+ 0-9.*]*(I64|l*|h*|L)[a-zA-Z]|\\.|[^%\]+)"};
  bool hasFloatingPoint;   ///< True if the program or its expected output has floating-point numbers.
  bool includesMathHeader; ///< True if an edit may call the functions of math.h.

  // False during the first pass, which only collects the numbers, names and phrases that edits can use.
  bool isProposingPass = false;
  SetVector<StringRef> candidateNumbers, commonInputCharacters, commonOutputPhrases, commonExpectedOutputs,
      commonOutputFractions, structMemberNames, subscriptTexts, comparisonTexts;
  SetVector<std::pair<StringRef, size_t>> functionNamesWithArity;
  std::vector<const Node *> printfAndScanfCalls;

  std::vector<const ast::CDeclarator *> declaratorsInScope;
  std::vector<std::pair<StringRef, StringRef>> declaredTypesAndNames; ///< The type and name of each declaration.
  std::map<std::tuple<Rarity, StringRef, std::string>, TextReplacements> replaceAllEdits;
  TextReplacements arraySizeIncreases, spellingCorrections;
  TakenBranch currentBranch;
  StringRef branchText, returnStatementText;
};

} // namespace

//===----------------------------------------------------------------------===//
// Source locations
//===----------------------------------------------------------------------===//

SmallVector<StringRef> MistakeEditor::findAllMatches(const Regex &pattern, StringRef text) {
  SmallVector<StringRef> all;
  for (SmallVector<StringRef> found; pattern.match(text, &found);
       text = text.take_back(static_cast<size_t>(text.end() - found[0].end())))
    all.push_back(found[0]);
  return all;
}

std::string MistakeEditor::escaped(StringRef text) {
  std::string result;
  raw_string_ostream(result).write_escaped(text);
  return result;
}

const SourceFile *MistakeEditor::fileOf(StringRef place) const {
  auto found = find_if(files, [&](const SourceFile &file) { return isWithin(place, file.text); });
  return found == files.end() ? nullptr : &*found;
}

/// Returns the text from the preceding line break up to `place`.
StringRef MistakeEditor::lineBefore(StringRef place) const {
  const SourceFile *file = fileOf(place);
  StringRef before = file ? file->text.take_front(static_cast<size_t>(place.begin() - file->text.begin())) : "";
  return before.substr(before.rfind(before.contains("\r\n") ? "\r\n" : "\n"));
}

/// Returns a line break followed by the indentation of the line that contains `place`.
std::string MistakeEditor::newlineWithIndentation(StringRef place) const {
  return lineBefore(place).take_while(isSpace).str();
}

/// Extends a statement's text over the preceding line break and indentation if the statement is alone on its line, so
/// that deleting it leaves no empty line.
StringRef MistakeEditor::withLeadingLineBreak(StringRef statement) const {
  StringRef before = lineBefore(statement);
  bool isAlone = !before.empty() && before.trim().empty() && StringRef("\r\n").contains(*statement.end());
  return isAlone ? StringRef(before.data(), before.size() + statement.size()) : statement;
}

SetVector<StringRef> MistakeEditor::variablesInScope(bool ofArrays) const {
  SetVector<StringRef> result;
  for (const ast::CDeclarator *variable : reverse(declaratorsInScope))
    if ((variable->type.inner != nullptr) == ofArrays)
      result.insert(variable->name.name);
  return result;
}

void MistakeEditor::proposeEdit(Rarity rarity, TextReplacements changes) {
  if (!isProposingPass || changes.empty() || rarity > 2 * options.level)
    return;
  stable_sort(changes, [](const auto &a, const auto &b) { return a.first.begin() < b.first.begin(); });
  const SourceFile *file = fileOf(changes.front().first);
  if (!file)
    return;
  MistakeEdit edit{rarity, static_cast<size_t>(file - files.data()), {}, currentBranch};
  for (auto &[place, to] : changes) {
    if (fileOf(place) != file)
      return;
    auto offset = static_cast<size_t>(place.begin() - file->text.begin());
    // Skip a replacement that overlaps the previous one, since a location in a macro's definition occurs once for each
    // use.
    if (place != to &&
        (edit.textEdits.empty() || offset >= edit.textEdits.back().offset + edit.textEdits.back().length))
      edit.textEdits.push_back({offset, place.size(), std::move(to)});
    if (!isWithin(place, branchText))
      edit.enclosingBranch = TakenBranch();
  }
  if (!edit.textEdits.empty())
    edits.push_back(std::move(edit));
}

/// Proposes replacing one token. Also records it for an edit that makes the same replacement everywhere, since a
/// programmer may repeat a mistake.
void MistakeEditor::proposeTokenReplacement(Rarity rarity, StringRef place, const Twine &to) {
  proposeEdit(rarity, place, to);
  if (isProposingPass && rarity <= Occasional)
    replaceAllEdits[{rarity, place, to.str()}].emplace_back(place, to.str());
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

MistakeEditor::MistakeEditor(const CFrontend &frontend, ArrayRef<const ProgramTest *> failing,
                             const MutationOptions &mutationOptions)
    : options(mutationOptions), files(sourceFilesOf(frontend)),
      hasFloatingPoint(frontend.program().firstFloatingPointUse.isValid()),
      includesMathHeader(any_of(files, [](const SourceFile &file) { return file.text.contains("math.h"); })) {
  for (bool isSecond : {false, true}) {
    isProposingPass = isSecond;
    declaredTypesAndNames.clear();
    if (isSecond)
      collectValuesFromTests(failing);
    for (const ast::CFile &file : frontend.files()) {
      declaratorsInScope.clear();
      for (const ast::CExternal &item : file.items)
        visit(item);
    }
  }
  proposeEdit(VeryCommon, spellingCorrections);
  proposeEdit(Common, arraySizeIncreases);
  proposeWiderTypes(Common, declaredTypesAndNames);
  for (const auto &[key, changes] : replaceAllEdits)
    proposeEdit(static_cast<Rarity>(std::get<Rarity>(key) + 1), changes);
}

/// Collects the most frequent numbers, characters and phrases of the failing tests.
void MistakeEditor::collectValuesFromTests(ArrayRef<const ProgramTest *> failing) {
  auto commonest = [&](std::string ProgramTest::*part, StringRef pattern, size_t most, SetVector<StringRef> &into) {
    Regex regex(pattern);
    MapVector<StringRef, unsigned> counts;
    for (const ProgramTest *test : failing)
      for (StringRef found : findAllMatches(regex, StringRef(test->*part).take_front(tuning::ScannedTestPrefixLength)))
        ++counts[found];
    auto sorted = counts.takeVector();
    stable_sort(sorted, [](const auto &a, const auto &b) { return a.second > b.second; });
    for (const auto &entry : ArrayRef(sorted).take_front(most))
      into.insert(entry.first);
  };
  commonest(&ProgramTest::input, "[0-9]+", 4, candidateNumbers);
  commonest(&ProgramTest::output, "[0-9]+", 2, candidateNumbers);
  commonest(&ProgramTest::input, "[^\r\n]", 12, commonInputCharacters);
  commonest(&ProgramTest::output, "[^\n0-9]+", 8, commonOutputPhrases);
  commonest(&ProgramTest::output, "[^\n]+", 3, commonOutputPhrases);
  commonest(&ProgramTest::output, ".+", 2, commonExpectedOutputs);
  commonest(&ProgramTest::output, "\\.[0-9]+", 2, commonOutputFractions);
  hasFloatingPoint |= !commonOutputFractions.empty();
}

void MistakeEditor::visit(const ast::CExternal &item) {
  if (item.declaration)
    visit(*item.declaration, false);
  if (!item.function || is_contained(options.unmutatedFunctions, item.function->name.name))
    return;
  const ast::CFunction &function = *item.function;
  SaveAndRestore outer(declaratorsInScope);
  returnStatementText = sourceText(function.result.range).ends_with("void") ? "return;" : "return 0;";
  if (function.name.name != "main") {
    functionNamesWithArity.insert({function.name.name, function.parameters.size()});
    declaredTypesAndNames.emplace_back(sourceText(function.result.range), function.name.name);
    proposeWiderTypes(Common, declaredTypesAndNames.back());
    visit(ast::CDeclaration{{}, function.parameters}, false);
  }
  visit(function.body);
}

void MistakeEditor::visitDefinition(const ast::CType &type) {
  if (type.inner && !type.alias)
    visitDefinition(*type.inner);
  if (type.isDefinition && type.record) {
    SaveAndRestore outer(declaratorsInScope);
    for (const ast::CDeclarator &member : type.record->members) {
      visitDefinition(member.type);
      structMemberNames.insert(member.name.name);
    }
    visit(ast::CDeclaration{{}, type.record->members}, false);
  }
  if (type.isDefinition && type.enumeration)
    for (const ast::CConstant &constant : type.enumeration->constants)
      visit(constant.value, UseContext::Value);
}

void MistakeEditor::visit(const ast::CDeclaration &declaration, bool isLocal) {
  visitDefinition(declaration.base);
  for (const ast::CDeclarator &item : declaration.items) {
    for (const ast::CType *type = &item.type; type; type = type->inner)
      proposeLargerArraySize(type->size);
    visit(item.initial);
    StringRef name = sourceText(item.name.source.origin);
    if (const SourceFile *file = fileOf(name); file && !item.initial) {
      StringRef rest = file->text.take_back(static_cast<size_t>(file->text.end() - name.end()));
      StringRef end = rest.substr(rest.find_first_of(",;"), 0);
      if (isLocal)
        proposeEdit(VeryCommon, end, item.type.size || item.type.record ? " = {0}" : " = 0");
      for (const char *initial : {" = 1", " = -1"})
        proposeEdit(Common, end, initial);
    }
    // A redeclaration may shadow the intended variable, so try removing its type.
    if (isLocal && variablesInScope(false).contains(item.name.name))
      proposeEdit(Common, sourceText(SMRange(declaration.range.Start, item.name.source.range.Start)), "");
    declaratorsInScope.push_back(&item);
    declaredTypesAndNames.emplace_back(sourceText(item.type.range), item.name.name);
  }
  proposeWiderTypes(Common, ArrayRef(declaredTypesAndNames).take_back(declaration.items.size()));
}

void MistakeEditor::visit(const ast::CInitializer *initial) {
  if (!initial)
    return;
  visit(initial->value, UseContext::Value);
  for (const ast::CInitializer *item : initial->items)
    visit(item);
}

void MistakeEditor::proposeLargerArraySize(const Node *size) {
  if (!size || !isProposingPass)
    return;
  bool isLiteral = size->kind == Kind::Integer;
  StringRef place = isLiteral ? sourceText(size->mark.origin) : sourceText(size);
  auto times = [&](uint64_t factor) {
    return isLiteral ? utostr(factor * size->value + 1)
                     : (factor > 1 ? utostr(factor) + " * " : "") + textAsOperand(size) + " + 1";
  };
  proposeTokenReplacement(VeryCommon, place, times(1));
  for (uint64_t factor : {2, 10, 100, 1000})
    proposeTokenReplacement(factor <= 10 ? Common : Occasional, place, times(factor));
  arraySizeIncreases.emplace_back(place, times(10));
  if (isWholeMacro(size->source))
    proposeEdit(Common, emptyRangeAtEnd(sourceText(size)), " + 1");
  if (!isLiteral)
    visit(size, UseContext::Value);
}

/// Returns true if the expression's type depends on the type of one of the named variables, members or functions.
bool MistakeEditor::typeDependsOnNames(const Node *node, ArrayRef<StringRef> names) {
  if (is_contained({Kind::Name, Kind::Call, Kind::Member}, node->kind))
    return is_contained(names, node->name);
  if (isComparison(node) || isLogicalAndOr(node) || node->kind == Kind::Cast)
    return false;
  return any_of(node->operands.drop_back(node->kind == Kind::Element).drop_front(node->kind == Kind::Conditional),
                [&](const Node *operand) { return typeDependsOnNames(operand, names); });
}

/// Proposes widening variables to `long long` or `double`, and adapts the formats that read and print them. A `char`
/// becomes an `int`, and keeps its formats.
void MistakeEditor::proposeWiderTypes(Rarity rarity, ArrayRef<std::pair<StringRef, StringRef>> declared, bool toReal) {
  TextReplacements changes;
  std::vector<StringRef> widened;
  for (auto [type, name] : declared)
    if (is_contained({"int", "short", "short int", "unsigned", "unsigned int"}, type) ||
        (toReal && (type == "float" || type.ends_with("long")))) {
      changes.emplace_back(type, toReal ? "double" : "long long");
      widened.push_back(name);
    }
  std::string printed =
      commonOutputFractions.empty() ? "g" : "." + utostr(commonOutputFractions.front().size() - 1) + "f";
  for (const Node *node : printfAndScanfCalls)
    for (auto [format, argument] : zip(findAllMatches(conversionPattern, sourceText(node->operands[0]->mark.origin)),
                                       node->operands.drop_front())) {
      bool isScan = node->name == "scanf";
      if (StringRef(toReal && isScan ? "diuf" : "diu").contains(format.back()) && typeDependsOnNames(argument, widened))
        changes.emplace_back(format, format.rtrim("diuhlf").str() + (!toReal ? "lld" : isScan ? "lf" : printed));
    }
  proposeEdit(rarity, changes);
  if (toReal)
    return;
  // Widen `char` variables in a separate edit, because most of them are not used as numbers.
  TextReplacements characters;
  for (StringRef type : make_first_range(declared))
    if (is_contained({"char", "signed char", "unsigned char"}, type))
      characters.emplace_back(type, "int");
  proposeEdit(rarity, characters);
  if (hasFloatingPoint)
    proposeWiderTypes(rarity, declared, true);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void MistakeEditor::visit(const Statement *statement) {
  if (!statement || isAssertOrAssumeCall(statement->expr))
    return;
  size_t outer = declaratorsInScope.size();
  if (isProposingPass)
    proposeStatementEdits(statement);
  visit(statement->declaration, true);
  visit(statement->initial, UseContext::ValueUnused);
  visit(statement->expr, statement->kind == Statement::Kind::Expression ? UseContext::ValueUnused
                         : statement->first                             ? UseContext::Condition
                                                                        : UseContext::Value);
  visit(statement->step, UseContext::ValueUnused);
  visitBranch(statement, statement->first);
  visitBranch(statement, statement->second);
  for (size_t i = 0; i < statement->items.size(); ++i) {
    const Statement *item = statement->items[i];
    StringRef place = sourceText(item->range);
    if (i == 0)
      proposeInsertedStatements(statement, [&](Rarity rarity, const std::string &added) {
        proposeEdit(rarity, emptyRangeAtStart(place), added + newlineWithIndentation(place));
      });
    else
      proposeAdjacentStatementEdits(statement->items[i - 1], item);
    visit(item);
    proposeInsertedStatements(item, [&](Rarity rarity, const std::string &added) {
      proposeEdit(rarity, emptyRangeAtEnd(place), newlineWithIndentation(place) + added);
    });
    if (item->kind != Statement::Kind::Declare && !containsAssertOrAssume(item))
      proposeEdit(isPrintCall(item->expr) ? Common : Occasional, withLeadingLineBreak(place), "");
    if (item->kind == Statement::Kind::Expression && !isAssertOrAssumeCall(item->expr))
      for (const Statement *other : statement->items)
        if (StringRef there = sourceText(other->range); other != item)
          proposeEdit(Rare, {{withLeadingLineBreak(place), ""},
                             {emptyRangeAtEnd(there), newlineWithIndentation(there) + place.str()}});
  }
  if (statement->kind != Statement::Kind::Declare)
    declaratorsInScope.resize(outer);
}

void MistakeEditor::visitBranch(const Statement *owner, const Statement *body) {
  if (!body)
    return;
  StringRef place = sourceText(body->range);
  SaveAndRestore outer(currentBranch);
  SaveAndRestore outerText(branchText);
  if (owner->expr && owner->range.Start != body->range.Start &&
      is_contained({Statement::Kind::If, Statement::Kind::While, Statement::Kind::For}, owner->kind)) {
    currentBranch = {owner->range.Start.getPointer(), body == owner->first};
    branchText = place;
  }
  visit(body);
  if (body->kind != Statement::Kind::Block)
    proposeInsertedStatements(body, [&](Rarity rarity, const std::string &added) {
      proposeEdit(rarity, place, "{ " + place + " " + added + " }");
    });
}

void MistakeEditor::proposeStatementEdits(const Statement *statement) {
  StringRef place = sourceText(statement->range);
  if (is_contained({Statement::Kind::Break, Statement::Kind::Continue, Statement::Kind::Return}, statement->kind))
    for (StringRef jump : {StringRef("break;"), StringRef("continue;"), returnStatementText})
      proposeEdit(Occasional, place, jump);
  if (statement->kind == Statement::Kind::Expression)
    for (const std::string &guard : candidateConditions())
      proposeEdit(SpecialCase, emptyRangeAtStart(place), "if (" + guard + ") ");
  const Statement *body = statement->second ? statement->second : statement->first;
  if (!body)
    return;
  if (body->kind == Statement::Kind::Empty)
    proposeEdit(VeryCommon, sourceText(body->range), "");
  StringRef word = place.take_while(isAlpha), first = sourceText(statement->first->range);
  if (word == "if" || word == "while")
    proposeEdit(Common, word, word == "if" ? "while" : "if");
  if (word == "while")
    proposeEdit(Occasional, place, "do " + first + " while (" + sourceText(statement->expr) + ");");
  if (word == "if" && !containsAssertOrAssume(statement->second))
    proposeEdit(Occasional, place, first);
  if (statement->second && first.end() < sourceText(body->range).begin()) {
    proposeEdit(Common, sourceText(SMRange(statement->first->range.End, body->range.Start)),
                newlineWithIndentation(place));
    if (!containsAssertOrAssume(body))
      proposeEdit(Occasional, sourceText(SMRange(statement->first->range.End, body->range.End)), "");
    if (!containsAssertOrAssume(statement->first))
      proposeEdit(Occasional, place, sourceText(body->range));
    proposeSwap(Occasional, first, sourceText(body->range));
  } else if (word == "if") {
    for (StringRef name : variablesInScope(false))
      for (const char *effect : {" = 0;", " = 1;"})
        proposeEdit(Rare, emptyRangeAtEnd(place), newlineWithIndentation(place) + "else " + name + effect);
    proposeEdit(Rare, emptyRangeAtEnd(place), newlineWithIndentation(place) + "else break;");
    if (commonExpectedOutputs.size() == 1)
      proposeEdit(Rare, emptyRangeAtEnd(place),
                  newlineWithIndentation(place) + "else puts(\"" + escaped(commonExpectedOutputs[0]) + "\");");
  }
  if (!body->items.empty()) {
    StringRef top = sourceText(body->items.front()->range), last = sourceText(body->items.back()->range);
    proposeEdit(Occasional, {{withLeadingLineBreak(last), ""},
                             {emptyRangeAtEnd(place), newlineWithIndentation(place) + last.str()}});
    proposeEdit(Occasional, {{withLeadingLineBreak(top), ""},
                             {emptyRangeAtStart(place), top.str() + newlineWithIndentation(place)}});
  }
}

/// Proposes edits for two adjacent statements: swapping them, or moving one into the body of the other.
void MistakeEditor::proposeAdjacentStatementEdits(const Statement *first, const Statement *second) {
  if (isAssertOrAssumeCall(first->expr) || isAssertOrAssumeCall(second->expr))
    return;
  StringRef a = sourceText(first->range), b = sourceText(second->range);
  proposeSwap(Occasional, a, b);
  if (first->kind == Statement::Kind::If)
    proposeEdit(Common, emptyRangeAtStart(b), "else ");
  for (const Statement *body = first; (body = body->second ? body->second : body->first);) {
    StringRef last = sourceText((body->items.empty() ? body : body->items.back())->range);
    if (body->items.empty() && withLeadingLineBreak(last) != last)
      proposeEdit(Common, {{emptyRangeAtStart(withLeadingLineBreak(last)), " {"},
                           {emptyRangeAtEnd(b), newlineWithIndentation(a) + "}"}});
    else if (body->items.empty())
      proposeEdit(Common, {{emptyRangeAtStart(last), "{ "}, {emptyRangeAtEnd(b), " }"}});
    else
      proposeEdit(Occasional,
                  {{emptyRangeAtEnd(last), newlineWithIndentation(last) + b.str()}, {withLeadingLineBreak(b), ""}});
  }
  if (second->first && !second->first->items.empty()) {
    StringRef top = sourceText(second->first->items.front()->range);
    proposeEdit(Occasional,
                {{withLeadingLineBreak(a), ""}, {emptyRangeAtStart(top), a.str() + newlineWithIndentation(top)}});
  }
}

/// Passes to `insert` the statements that may be missing after `statement`, such as `break;` or `x = 0;`.
void MistakeEditor::proposeInsertedStatements(const Statement *statement,
                                              function_ref<void(Rarity, const std::string &)> insert) {
  if (!isProposingPass)
    return;
  insert(Common, "break;");
  insert(Occasional, returnStatementText.str());
  insert(Occasional, "continue;");
  insert(Occasional, R"(printf("\n");)");
  bool isInput = statement->expr && statement->expr->name == "scanf";
  if (isInput)
    insert(Occasional, "getchar();");
  if (commonExpectedOutputs.size() == 1)
    insert(Rare, "puts(\"" + escaped(commonExpectedOutputs[0]) + "\");");
  for (StringRef name : variablesInScope(false)) {
    insert(Occasional, name.str() + " = 0;");
    for (const char *effect : {" = 1;", "++;", "--;"})
      insert(Rare, name.str() + effect);
    for (StringRef other : variablesInScope(false))
      insert(MissingLogic, (name + " = " + other + ";").str());
    for (StringRef array : variablesInScope(true))
      insert(MissingLogic, (array + "[" + name + "] = 0;").str());
    insert(MissingLogic, ("if (" + name + " < 0) " + name + " = 0;").str());
    if (isInput && commonExpectedOutputs.size() == 1)
      for (const char *least : {"0", "1", "2"})
        insert(SpecialCase, ("if (" + name + " == " + least + ") { puts(\"" + escaped(commonExpectedOutputs[0]) +
                             "\"); " + returnStatementText + " }")
                                .str());
  }
}

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

void MistakeEditor::visit(const Node *node, UseContext role) {
  if (!node || isAssertOrAssumeCall(node))
    return;
  StringRef mark = sourceText(node->mark.origin);
  if (isProposingPass) {
    proposeOperatorEdits(node, role);
    proposeOperandEdits(node);
    if (isNumber(node))
      proposeConstantEdits(node);
    if (hasFloatingPoint)
      proposeFloatingPointEdits(node, role);
    if (node->kind == Kind::Call || isWholeMacro(node->source))
      proposeCallEdits(node);
    if (role == UseContext::Condition)
      proposeConditionEdits(node);
    if (node->kind == Kind::String)
      proposeStringLiteralEdits(node);
    else if (role != UseContext::ValueUnused && !isLogicalAndOr(node) && !isComparison(node))
      proposeValueEdits(node, role);
  } else if (isNumber(node) && !mark.empty()) {
    candidateNumbers.insert(isWholeMacro(node->source) ? sourceText(node) : mark);
  } else if (node->kind == Kind::Element) {
    subscriptTexts.insert(sourceText(node));
  } else if (isComparison(node)) {
    comparisonTexts.insert(sourceText(node));
  } else if ((node->name == "printf" || node->name == "scanf") && !node->operands.empty()) {
    printfAndScanfCalls.push_back(node);
  }
  for (auto [i, operand] : enumerate(node->operands)) {
    UseContext inner =
        is_contained({Kind::Call, Kind::Assign, Kind::Element, Kind::Conditional}, node->kind) || isComparison(node)
            ? UseContext::Value
            : UseContext::Operand;
    if (isLogicalAndOr(node) || (node->kind == Kind::Conditional && i == 0))
      inner = UseContext::Condition;
    else if (node->kind == Kind::Comma)
      inner = role;
    else if (node->name == "scanf" ||
             (i == 0 &&
              is_contained({Kind::Assign, Kind::Step, Kind::Element, Kind::Address, Kind::Member}, node->kind)))
      inner = UseContext::Lvalue;
    visit(operand, inner);
  }
}

void MistakeEditor::proposeOperatorEdits(const Node *node, UseContext role) {
  static const std::vector<std::pair<Rarity, std::vector<StringRef>>> Confused = {
      {VeryCommon, {"<", "<="}},
      {VeryCommon, {">", ">="}},
      {VeryCommon, {"&&", "||"}},
      {VeryCommon, {"+", "-"}},
      {VeryCommon, {"++", "--"}},
      {VeryCommon, {"=", "+=", "-="}},
      {VeryCommon, {"/", "%"}},
      {VeryCommon, {"<", ">"}},
      {VeryCommon, {"<=", ">="}},
      {VeryCommon, {"==", "!="}},
      {Common, {"<", "<=", ">", ">=", "==", "!="}},
      {Common, {"+", "-", "*", "/", "%"}},
      {Common, {"=", "+=", "-=", "*=", "/=", "%="}},
      {Common, {"<<", ">>"}},
      {Common, {"<<=", ">>="}},
      {Common, {"&=", "|=", "^="}},
      {Common, {"&", "|", "^"}}};
  StringRef mark = sourceText(node->mark.origin);
  if (mark == (role == UseContext::ValueUnused ? "==" : "="))
    proposeTokenReplacement(VeryCommon, mark, role == UseContext::ValueUnused ? "=" : "==");
  if (node->kind == Kind::Binary && (mark == "&" || mark == "|"))
    proposeTokenReplacement(Common, mark, mark + mark);
  if (node->kind == Kind::Comma && role == UseContext::Condition)
    proposeEdit(Common, mark, " &&");
  if (node->operands.size() == 2 || node->kind == Kind::Step)
    for (const auto &[rarity, group] : Confused)
      if (is_contained(group, mark))
        for (StringRef other : group)
          proposeTokenReplacement(rarity, mark, other);
  if (node->kind != Kind::Step || mark.empty())
    return;
  StringRef target = sourceText(node->operands[0]);
  if (role != UseContext::ValueUnused) {
    proposeEdit(Common, sourceText(node), node->isPostfix ? mark + target : target + mark);
    proposeEdit(Occasional, sourceText(node), target + " " + mark.take_front() + " 1");
    return;
  }
  proposeEdit(Occasional, sourceText(node), target + " " + mark.take_front() + "= 2");
  proposeEdit(Rare, sourceText(node), target + " = 1");
  for (StringRef name : variablesInScope(false))
    proposeEdit(Rare, sourceText(node), target + " " + mark.take_front() + "= " + name);
}

/// Proposes dropping, swapping and regrouping operands.
void MistakeEditor::proposeOperandEdits(const Node *node) {
  ArrayRef<const Node *> all = node->operands;
  if (is_contained({Kind::Binary, Kind::Unary, Kind::Cast, Kind::Step}, node->kind) && !isComparison(node))
    for (const Node *kept : all)
      proposeEdit(isNumber(all.back()) && kept != all.back() ? VeryCommon : Occasional, sourceText(node),
                  needsParentheses(node) ? sourceText(kept).str() : textAsOperand(kept));
  if (node->kind == Kind::Element && all[0]->kind == Kind::Element)
    proposeSwap(Common, sourceText(all[0]->operands[1]), sourceText(all[1]));
  else if (node->kind != Kind::Element && !isComparison(node))
    for (size_t i = 1; i < all.size(); ++i)
      proposeSwap(Common, sourceText(all[i - 1]), sourceText(all[i]));
  if (node->kind == Kind::Dereference && all[0]->kind == Kind::Step)
    proposeEdit(VeryCommon,
                {{emptyRangeAtStart(sourceText(node)), "("}, {emptyRangeAtEnd(sourceText(all[0]->operands[0])), ")"}});
  if (node->kind != Kind::Binary && node->kind != Kind::Assign)
    return;
  auto group = [&](const Node *from, const Node *to) {
    proposeEdit(Common, {{emptyRangeAtStart(sourceText(from)), "("}, {emptyRangeAtEnd(sourceText(to)), ")"}});
  };
  for (const Node *inner = all[1]; needsParentheses(inner); inner = inner->operands.front())
    group(all[0], inner->operands.front());
  for (const Node *inner = all[0]; needsParentheses(inner); inner = inner->operands.back())
    group(inner->operands.back(), all[1]);
  if (StringRef whole = sourceText(node); whole.starts_with("(") && !needsParentheses(node))
    proposeEdit(Common, whole, whole.drop_front().drop_back());
  if (isComparison(node) && isComparison(all[0]))
    proposeEdit(VeryCommon, emptyRangeAtEnd(sourceText(all[0])), " && " + sourceText(all[0]->operands[1]));
  if (isLogicalAndOr(node) && isComparison(all[0]) && all[1]->kind == Kind::Integer)
    proposeEdit(VeryCommon, emptyRangeAtStart(sourceText(all[1])),
                sourceText(all[0]->operands[0]) + " " + sourceText(all[0]->mark.origin) + " ");
  StringRef mark = sourceText(node->mark.origin);
  if (mark == "*" || mark == "+" || mark == "<<")
    proposeEdit(Common, emptyRangeAtStart(sourceText(all[0])), "(long long)");
  if (mark == "/")
    proposeEdit(Occasional, sourceText(all[0]), "(" + sourceText(all[0]) + " + " + sourceText(all[1]) + " - 1)");
}

void MistakeEditor::proposeConstantEdits(const Node *node) {
  StringRef mark = sourceText(node->mark.origin);
  // For a floating-point constant, change only the integer part.
  bool isReal = node->kind == Kind::Floating;
  StringRef suffix = isReal ? mark.drop_while(isDigit) : mark.substr(mark.rtrim("uUlL").size());
  uint64_t old = isReal ? std::strtoull(mark.str().c_str(), nullptr, 10) : node->value;
  auto character = [&](Rarity rarity, uint64_t code) {
    if (code < 128 && isPrint(static_cast<char>(code)))
      proposeTokenReplacement(rarity, mark, "'" + Twine(static_cast<char>(code)) + "'");
  };
  if (mark.starts_with("'")) {
    for (uint64_t other : {old + 1, old - 1, old ^ ('a' - 'A')})
      character(Common, other);
    for (StringRef other : commonInputCharacters)
      character(Rare, other.bytes_begin()[0]);
    for (const char *other : {"'\\0'", "'\\n'", "' '"})
      proposeTokenReplacement(Occasional, mark, other);
  } else {
    auto integers = [&](Rarity rarity, std::initializer_list<uint64_t> others) {
      for (uint64_t other : others)
        proposeTokenReplacement(rarity, mark, itostr(static_cast<int64_t>(other)) + suffix);
    };
    integers(VeryCommon, {old + 1, old - 1});
    integers(Common, {0, 1, -old, old * 10, old / 10});
    integers(Occasional, {INT32_MAX, -uint64_t(INT32_MAX), old + 2, old - 2, old * 2, old / 2, old * 100});
    integers(Rare, {2, 3, 4, 5, 6, 7, 8, 9, 10, 100, 1'000'000'000, INT64_MAX});
    if (old < 10)
      character(Common, '0' + old);
  }
  for (StringRef other : candidateNumbers)
    proposeTokenReplacement(Occasional, mark, other);
}

/// Proposes fixes for unintended integer division, casts and rounding.
void MistakeEditor::proposeFloatingPointEdits(const Node *node, UseContext role) {
  StringRef mark = sourceText(node->mark.origin);
  if (mark == "/" || mark == "/=") {
    StringRef divisor = sourceText(node->operands[1]->mark.origin);
    if (node->operands[1]->kind == Kind::Integer && all_of(divisor, isDigit) && !node->operands[1]->source.isInMacro())
      proposeTokenReplacement(VeryCommon, divisor, divisor + ".0");
    else if (mark == "/")
      proposeTokenReplacement(VeryCommon, emptyRangeAtStart(sourceText(node->operands[0])), "(double)");
  }
  if (node->kind == Kind::Cast)
    for (const char *type : {"double", "float", "int"})
      proposeTokenReplacement(Common, mark, type);
  if (role == UseContext::Value && (isArithmetic(node) || node->kind == Kind::Name || node->kind == Kind::Call)) {
    proposeEdit(Occasional, sourceText(node), "(double)" + textAsOperand(node));
    proposeEdit(Rare, sourceText(node), "(int)" + textAsOperand(node));
    for (const char *function : {"fabs(", "round(", "ceil(", "floor(", "sqrt("})
      if (includesMathHeader)
        proposeEdit(Rare, sourceText(node), function + sourceText(node) + ")");
  }
}

void MistakeEditor::proposeStringLiteralEdits(const Node *node) {
  StringRef inner = sourceText(node->mark.origin);
  if (!inner.consume_front("\"") || !inner.consume_back("\""))
    return;
  for (StringRef part : findAllMatches(formatPiecePattern, inner)) {
    if (part.starts_with("%")) {
      for (const char *other : {"%d", "%lld", "%llu", "%c", "%s", "%02d"})
        proposeTokenReplacement(Common, part, other);
      bool isReal = StringRef("feg").contains(part.back());
      for (StringRef fraction : commonOutputFractions)
        proposeTokenReplacement(isReal ? VeryCommon : Common, part,
                                part.drop_back().rtrim("lh").split('.').first + "." + utostr(fraction.size() - 1) +
                                    (isReal && part.contains('l') ? "lf" : "f"));
      for (const char *other : {"%f", "%lf", "%g", "%e", "%.0f", "%Lf"})
        if (hasFloatingPoint)
          proposeTokenReplacement(Common, part, other);
      for (const char *gap : {" ", "\\n"}) {
        proposeEdit(Common, emptyRangeAtEnd(part), gap);
        proposeEdit(Common, emptyRangeAtStart(part), gap);
      }
      for (StringRef other : commonOutputPhrases) {
        proposeEdit(Occasional, emptyRangeAtStart(part), escaped(other));
        proposeEdit(Occasional, emptyRangeAtEnd(part), escaped(other));
      }
      continue;
    }
    for (const char *other : {"", " ", "\\n"})
      proposeTokenReplacement(Common, part, other);
    for (StringRef other : commonOutputPhrases) {
      bool isMisspelled =
          !commonOutputPhrases.contains(part) && 3 * part.edit_distance_insensitive(other) <= part.size();
      proposeTokenReplacement(isMisspelled ? VeryCommon : Common, part, escaped(other));
      if (isMisspelled)
        spellingCorrections.emplace_back(part, escaped(other));
    }
  }
  proposeEdit(Common, emptyRangeAtEnd(inner), "\\n");
  proposeEdit(Common, emptyRangeAtEnd(inner), " ");
  if (!inner.contains('%'))
    for (StringRef other : commonInputCharacters)
      proposeEdit(Rare, emptyRangeAtEnd(inner), escaped(other));
}

/// Proposes edits for a function call or a macro use.
void MistakeEditor::proposeCallEdits(const Node *node) {
  StringRef name = sourceText(node).take_while([](char c) { return isAlnum(c) || c == '_'; });
  for (auto [a, b] : {std::pair<StringRef, StringRef>{"min", "max"}, {"MIN", "MAX"}, {"lower", "upper"}})
    for (auto [from, to] : {std::pair(a, b), std::pair(b, a)})
      if (name.contains(from))
        proposeEdit(VeryCommon, name.substr(name.find(from), from.size()), to);
  if (node->kind != Kind::Call)
    return;
  if (name == "abs")
    proposeTokenReplacement(Common, name, "llabs");
  if (name == "abs" && hasFloatingPoint)
    proposeTokenReplacement(VeryCommon, name, "fabs");
  for (const char *other : {"floor", "ceil", "round"})
    if (is_contained({"floor", "ceil", "round", "trunc"}, name))
      proposeTokenReplacement(VeryCommon, name, other);
  for (auto [other, count] : functionNamesWithArity)
    if (count == node->operands.size())
      proposeEdit(Common, name, other);
  for (const Node *argument : node->operands) {
    if (name == "scanf")
      proposeEdit(VeryCommon, emptyRangeAtStart(sourceText(argument)), "&");
    else if (sourceText(argument).starts_with("&"))
      proposeEdit(VeryCommon, sourceText(argument).take_front(), "");
    else if (!isPrintCall(node))
      proposeEdit(Occasional, sourceText(node), textAsOperand(argument));
  }
}

void MistakeEditor::proposeValueEdits(const Node *node, UseContext role) {
  StringRef place = sourceText(node);
  bool isName = node->kind == Kind::Name, isArray = isName && variablesInScope(true).contains(node->name);
  for (StringRef name : variablesInScope(isArray))
    proposeEdit(isName ? Common : isArithmetic(node) ? Rare : Occasional, place, name);
  if (node->kind == Kind::Member && place.contains(node->name))
    for (StringRef member : structMemberNames)
      proposeEdit(Common, place.substr(place.rfind(node->name), node->name.size()), member);
  if (isArray && role != UseContext::Lvalue)
    proposeEdit(Occasional, emptyRangeAtEnd(place), " + 1");
  if (node->kind == Kind::Address || isArray || role == UseContext::Lvalue)
    return;
  bool isLiteral = isNumber(node) && !node->source.isInMacro();
  if (!isArithmetic(node)) {
    for (StringRef array : variablesInScope(true))
      proposeEdit(isLiteral ? Occasional : Rare, place, array + "[" + (isName ? place : "0") + "]");
    for (StringRef element : subscriptTexts)
      proposeEdit(Rare, place, element);
  }
  if (isLiteral)
    return;
  auto append = [&](Rarity rarity, StringRef op, StringRef operand) {
    bool isSum = op == "+" || op == "-";
    std::string result =
        ((isSum && isArithmetic(node) ? place.str() : textAsOperand(node)) + " " + op + " " + operand).str();
    proposeEdit(rarity, place, role == UseContext::Operand ? "(" + result + ")" : result);
  };
  for (StringRef op : {"+", "-"})
    append(role == UseContext::Value ? Common : Occasional, op, "1");
  append(Rare, "-", "'0'");
  for (StringRef op : {"+", "-", "*", "/", "%"}) {
    append(Rare, op, "2");
    if (role == UseContext::Value)
      for (StringRef name : variablesInScope(false))
        append(MissingLogic, op, name);
  }
  proposeEdit(Rare, place, "-" + textAsOperand(node));
  proposeEdit(Rare, place, "abs(" + place + ")");
  proposeEdit(Rare, place, "0");
  proposeEdit(Rare, place, "1");
  for (StringRef other : candidateNumbers) {
    if (node->operands.empty())
      proposeEdit(Rare, place, other);
    if (role == UseContext::Value)
      append(MissingLogic, "%", other);
  }
}

/// Returns the conditions that an edit may add: the comparisons that the program makes elsewhere, and tests of each
/// variable against small values, like `n == 0`.
std::vector<std::string> MistakeEditor::candidateConditions() const {
  std::vector<std::string> result(comparisonTexts.begin(), comparisonTexts.end());
  for (StringRef name : variablesInScope(false))
    for (const char *test : {" > 0", " == 0", " != 0", " >= 0", " < 0", " > 1", " == 1", " > 2", " == 2"})
      result.push_back(name.str() + test);
  return result;
}

void MistakeEditor::proposeConditionEdits(const Node *node) {
  StringRef place = sourceText(node);
  if (!isComparison(node))
    proposeEdit(Common, place, "!" + textAsOperand(node));
  if (!isComparison(node) && !isLogicalAndOr(node))
    for (const char *test : {" > 0", " >= 0", " > 1", " == 1"})
      proposeEdit(Occasional, emptyRangeAtEnd(place), test);
  std::string factor = sourceText(node->mark.origin) == "||" ? textAsOperand(node) : place.str();
  auto combine = [&](Rarity rarity, const Twine &other) {
    // Put the new condition first if the old one has a subscript or a division, which the new one may have to guard.
    proposeEdit(rarity, place,
                place.find_first_of("[/") == StringRef::npos ? factor + " && " + other : other + " && " + factor);
    proposeEdit(rarity, place, place + " || " + other);
  };
  for (const std::string &other : candidateConditions())
    combine(MissingLogic, other);
  SetVector<StringRef> scalars = variablesInScope(false);
  // Add the same comparison with two variables exchanged, as `a > c` beside `a > b`, since a symmetric case may be
  // missing.
  if (isComparison(node))
    for (StringRef a : findAllMatches(identifierPattern, place))
      for (StringRef b : scalars) {
        std::vector<SourceEdit> exchanged;
        for (StringRef word : findAllMatches(identifierPattern, place))
          if (word == a || word == b)
            exchanged.push_back(
                {static_cast<size_t>(word.data() - place.data()), word.size(), (word == a ? b : a).str()});
        if (scalars.contains(a) && a != b)
          combine(MissingLogic, applyEdits(place, exchanged));
      }
  for (auto [i, a] : enumerate(scalars))
    for (StringRef b : scalars.getArrayRef().take_front(i))
      for (const char *op : {" == ", " != ", " < ", " > ", " <= ", " >= "})
        combine(SpecialCase, a + op + b);
  if (isComparison(node) && sourceText(node->operands[1]).starts_with("'"))
    for (StringRef other : commonInputCharacters)
      combine(MissingLogic, sourceText(node->operands[0]) + " " + sourceText(node->mark.origin) + " '" + other + "'");
}

std::vector<MistakeEdit> proposeMistakeEdits(const CFrontend &frontend, ArrayRef<const ProgramTest *> failing,
                                             const MutationOptions &options) {
  std::vector<MistakeEdit> edits = MistakeEditor(frontend, failing, options).edits;
  stable_sort(edits, [](const MistakeEdit &a, const MistakeEdit &b) { return a.rarity < b.rarity; });
  return edits;
}

} // namespace tenon::seq
