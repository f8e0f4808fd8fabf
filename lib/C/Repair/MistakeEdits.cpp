//===- MistakeEdits.cpp - Edits that undo common mistakes in C programs ---===//

#include "MistakeEdits.h"

#include "tenon/C/Read/ClaimNames.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

namespace {

/// Walks the syntax trees and proposes MistakeEdits. A source location is a StringRef into a file's text, and an edit outside all files is dropped.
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
  using Changes = std::vector<std::pair<StringRef, std::string>>;
  /// How an expression is used by its context. Only an Operand may need parentheses.
  enum class Role { Effect, Target, Condition, Value, Operand };

  static StringRef text(SMRange range) {
    return {range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer())};
  }
  static bool isWholeMacro(const SourceSpan &span) {
    return span.isInMacro() && span.spelling.Start == span.macro.Start && span.spelling.End == span.macro.End;
  }
  static StringRef text(const Node *node) {
    return text(node->source.isInMacro() && !isWholeMacro(node->source) ? node->source.origin : node->source.range);
  }
  static StringRef front(StringRef place) { return place.take_front(0); }
  static StringRef back(StringRef place) { return place.take_back(0); }
  static bool isWithin(StringRef inner, StringRef outer) {
    return outer.begin() <= inner.begin() && inner.end() <= outer.end();
  }
  static bool isBetween(const Node *node, ast::BinaryOperator first, ast::BinaryOperator last) {
    return node->kind == Kind::Binary && node->binaryOp >= first && node->binaryOp <= last;
  }
  static bool isConnective(const Node *node) {
    return isBetween(node, ast::BinaryOperator::Or, ast::BinaryOperator::And);
  }
  static bool isComparison(const Node *node) {
    return isBetween(node, ast::BinaryOperator::Equal, ast::BinaryOperator::GreaterEqual);
  }
  static bool isArithmetic(const Node *node) {
    return isBetween(node, ast::BinaryOperator::Add, ast::BinaryOperator::Remainder);
  }
  static bool isNumber(const Node *node) { return node->kind == Kind::Integer || node->kind == Kind::Floating; }
  static bool isOutput(const Node *node) {
    return node && node->kind == Kind::Call && is_contained({"printf", "puts", "putchar"}, node->name);
  }
  static bool isClaim(const Node *node) {
    return node && node->kind == Kind::Call &&
           (isAssertOrAssume(node->name) || node->name.ends_with("assert") || node->name.ends_with("assume"));
  }
  static bool hasClaim(const Node *node) {
    return node && (isClaim(node) || any_of(node->operands, [](const Node *operand) { return hasClaim(operand); }));
  }
  static bool hasClaim(const Statement *statement) {
    return statement && (hasClaim(statement->expr) || hasClaim(statement->initial) || hasClaim(statement->step) ||
                         hasClaim(statement->first) || hasClaim(statement->second) ||
                         any_of(statement->items, [](const Statement *item) { return hasClaim(item); }));
  }
  /// Returns true if the expression needs parentheses when used as an operand.
  static bool isLoose(const Node *node) {
    return is_contained({Kind::Binary, Kind::Conditional, Kind::Assign, Kind::Comma}, node->kind) &&
           text(node).begin() == text(node->operands[0]).begin();
  }
  static std::string tight(const Node *node) { return isLoose(node) ? "(" + text(node).str() + ")" : text(node).str(); }
  static SmallVector<StringRef> matches(const Regex &pattern, StringRef text);
  static std::string escaped(StringRef text);
  static bool mentions(const Node *node, ArrayRef<StringRef> names);
  const SourceFile *fileOf(StringRef place) const;
  StringRef lineBefore(StringRef place) const;
  std::string lineBreak(StringRef place) const;
  StringRef withBlanks(StringRef statement) const;
  SetVector<StringRef> names(bool ofArrays) const;

  void add(Rarity rarity, Changes changes);
  void add(Rarity rarity, StringRef place, const Twine &to) { add(rarity, {{place, to.str()}}); }
  void exchange(Rarity rarity, StringRef a, StringRef b) { add(rarity, {{a, b.str()}, {b, a.str()}}); }
  void replaceWord(Rarity rarity, StringRef place, const Twine &to);

  void learn(ArrayRef<const ProgramTest *> failing);
  void visit(const ast::CExternal &item);
  void visitDefinition(const ast::CType &type);
  void visit(const ast::CDeclaration &declaration, bool isLocal);
  void visit(const ast::CInitializer *initial);
  void visit(const Statement *statement);
  void visitBranch(const Statement *owner, const Statement *body);
  void visit(const Node *node, Role role);
  void enlarge(const Node *size);
  void widen(Rarity rarity, ArrayRef<std::pair<StringRef, StringRef>> declared, bool toReal = false);
  void change(const Statement *statement);
  void neighbors(const Statement *first, const Statement *second);
  void insertions(const Statement *statement, function_ref<void(Rarity, const std::string &)> insert);
  void operators(const Node *node, Role role);
  void operands(const Node *node);
  void number(const Node *node);
  void floating(const Node *node, Role role);
  void literal(const Node *node);
  void call(const Node *node);
  void value(const Node *node, Role role);
  void condition(const Node *node);
  std::vector<std::string> newConditions() const;

  const MutationOptions &options;
  std::vector<SourceFile> files;
  Regex identifier{"[A-Za-z_0-9]+"};
  Regex conversion{R"(%[-+ 0-9.*]*(I64|l*|h*|L)[a-zA-Z])"}, phrase{R"(%[-+ 0-9.*]*(I64|l*|h*|L)[a-zA-Z]|\\.|[^%\]+)"};
  bool hasReals; ///< True if the program or its expected output has floating-point numbers.
  bool hasMath;  ///< True if an edit may call the functions of math.h.

  // False during the first pass, which only collects the numbers, names and phrases that edits can use.
  bool isEditing = false;
  SetVector<StringRef> numbers, characters, phrases, answers, fractions, members, elements, conditions;
  SetVector<std::pair<StringRef, size_t>> functions;
  std::vector<const Node *> formatted;

  std::vector<const ast::CDeclarator *> scope;
  std::vector<std::pair<StringRef, StringRef>> typed; ///< The type and name of each declaration.
  std::map<std::tuple<Rarity, StringRef, std::string>, Changes> repeated;
  Changes sizes, spellings;
  TakenBranch branch;
  StringRef branchText, leave;
};

} // namespace

//===----------------------------------------------------------------------===//
// Source locations
//===----------------------------------------------------------------------===//

SmallVector<StringRef> MistakeEditor::matches(const Regex &pattern, StringRef text) {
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
std::string MistakeEditor::lineBreak(StringRef place) const {
  return lineBefore(place).take_while(isSpace).str();
}

/// Extends a statement's text over the preceding line break and indentation if the statement is alone on its line, so that deleting it leaves no empty line.
StringRef MistakeEditor::withBlanks(StringRef statement) const {
  StringRef before = lineBefore(statement);
  bool isAlone = !before.empty() && before.trim().empty() && StringRef("\r\n").contains(*statement.end());
  return isAlone ? StringRef(before.data(), before.size() + statement.size()) : statement;
}

SetVector<StringRef> MistakeEditor::names(bool ofArrays) const {
  SetVector<StringRef> result;
  for (const ast::CDeclarator *variable : reverse(scope))
    if ((variable->type.inner != nullptr) == ofArrays)
      result.insert(variable->name.name);
  return result;
}

void MistakeEditor::add(Rarity rarity, Changes changes) {
  if (!isEditing || changes.empty() || rarity > 2 * options.level)
    return;
  stable_sort(changes, [](const auto &a, const auto &b) { return a.first.begin() < b.first.begin(); });
  const SourceFile *file = fileOf(changes.front().first);
  if (!file)
    return;
  MistakeEdit edit{rarity, static_cast<size_t>(file - files.data()), {}, branch};
  for (auto &[place, to] : changes) {
    if (fileOf(place) != file)
      return;
    auto offset = static_cast<size_t>(place.begin() - file->text.begin());
    // Skip a replacement that overlaps the previous one, since a location in a macro's definition occurs once for each use.
    if (place != to && (edit.parts.empty() || offset >= edit.parts.back().offset + edit.parts.back().length))
      edit.parts.push_back({offset, place.size(), std::move(to)});
    if (!isWithin(place, branchText))
      edit.branch = TakenBranch();
  }
  if (!edit.parts.empty())
    edits.push_back(std::move(edit));
}

/// Proposes replacing one token. Also records it for an edit that makes the same replacement everywhere, since a programmer may repeat a mistake.
void MistakeEditor::replaceWord(Rarity rarity, StringRef place, const Twine &to) {
  add(rarity, place, to);
  if (isEditing && rarity <= Occasional)
    repeated[{rarity, place, to.str()}].emplace_back(place, to.str());
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

MistakeEditor::MistakeEditor(const CFrontend &frontend, ArrayRef<const ProgramTest *> failing,
                             const MutationOptions &mutationOptions)
    : options(mutationOptions), files(sourceFilesOf(frontend)), hasReals(frontend.program().floating.isValid()),
      hasMath(any_of(files, [](const SourceFile &file) { return file.text.contains("math.h"); })) {
  for (bool isSecond : {false, true}) {
    isEditing = isSecond;
    typed.clear();
    if (isSecond)
      learn(failing);
    for (const ast::CFile &file : frontend.files()) {
      scope.clear();
      for (const ast::CExternal &item : file.items)
        visit(item);
    }
  }
  add(Typical, spellings);
  add(Common, sizes);
  widen(Common, typed);
  for (const auto &[key, changes] : repeated)
    add(static_cast<Rarity>(std::get<Rarity>(key) + 1), changes);
}

/// Collects the most frequent numbers, characters and phrases of the failing tests.
void MistakeEditor::learn(ArrayRef<const ProgramTest *> failing) {
  auto commonest = [&](std::string ProgramTest::*part, StringRef pattern, size_t most, SetVector<StringRef> &into) {
    constexpr size_t Beginning = 200;
    Regex regex(pattern);
    MapVector<StringRef, unsigned> counts;
    for (const ProgramTest *test : failing)
      for (StringRef found : matches(regex, StringRef(test->*part).take_front(Beginning)))
        ++counts[found];
    auto sorted = counts.takeVector();
    stable_sort(sorted, [](const auto &a, const auto &b) { return a.second > b.second; });
    for (const auto &entry : ArrayRef(sorted).take_front(most))
      into.insert(entry.first);
  };
  commonest(&ProgramTest::input, "[0-9]+", 4, numbers);
  commonest(&ProgramTest::output, "[0-9]+", 2, numbers);
  commonest(&ProgramTest::input, "[^\r\n]", 12, characters);
  commonest(&ProgramTest::output, "[^\n0-9]+", 8, phrases);
  commonest(&ProgramTest::output, "[^\n]+", 3, phrases);
  commonest(&ProgramTest::output, ".+", 2, answers);
  commonest(&ProgramTest::output, "\\.[0-9]+", 2, fractions);
  hasReals |= !fractions.empty();
}

void MistakeEditor::visit(const ast::CExternal &item) {
  if (item.declaration)
    visit(*item.declaration, false);
  if (!item.function || is_contained(options.fixedFunctions, item.function->name.name))
    return;
  const ast::CFunction &function = *item.function;
  SaveAndRestore outer(scope);
  leave = text(function.result.range).ends_with("void") ? "return;" : "return 0;";
  if (function.name.name != "main") {
    functions.insert({function.name.name, function.parameters.size()});
    typed.emplace_back(text(function.result.range), function.name.name);
    widen(Common, typed.back());
    visit(ast::CDeclaration{{}, function.parameters}, false);
  }
  visit(function.body);
}

void MistakeEditor::visitDefinition(const ast::CType &type) {
  if (type.inner && !type.alias)
    visitDefinition(*type.inner);
  if (type.isDefinition && type.record) {
    SaveAndRestore outer(scope);
    for (const ast::CDeclarator &member : type.record->members) {
      visitDefinition(member.type);
      members.insert(member.name.name);
    }
    visit(ast::CDeclaration{{}, type.record->members}, false);
  }
  if (type.isDefinition && type.enumeration)
    for (const ast::CConstant &constant : type.enumeration->constants)
      visit(constant.value, Role::Value);
}

void MistakeEditor::visit(const ast::CDeclaration &declaration, bool isLocal) {
  visitDefinition(declaration.base);
  for (const ast::CDeclarator &item : declaration.items) {
    for (const ast::CType *type = &item.type; type; type = type->inner)
      enlarge(type->size);
    visit(item.initial);
    StringRef name = text(item.name.source.origin);
    if (const SourceFile *file = fileOf(name); file && !item.initial) {
      StringRef rest = file->text.take_back(static_cast<size_t>(file->text.end() - name.end()));
      StringRef end = rest.substr(rest.find_first_of(",;"), 0);
      if (isLocal)
        add(Typical, end, item.type.size || item.type.record ? " = {0}" : " = 0");
      for (const char *initial : {" = 1", " = -1"})
        add(Common, end, initial);
    }
    // A redeclaration may shadow the intended variable, so try removing its type.
    if (isLocal && names(false).contains(item.name.name))
      add(Common, text(SMRange(declaration.range.Start, item.name.source.range.Start)), "");
    scope.push_back(&item);
    typed.emplace_back(text(item.type.range), item.name.name);
  }
  widen(Common, ArrayRef(typed).take_back(declaration.items.size()));
}

void MistakeEditor::visit(const ast::CInitializer *initial) {
  if (!initial)
    return;
  visit(initial->value, Role::Value);
  for (const ast::CInitializer *item : initial->items)
    visit(item);
}

void MistakeEditor::enlarge(const Node *size) {
  if (!size || !isEditing)
    return;
  bool isLiteral = size->kind == Kind::Integer;
  StringRef place = isLiteral ? text(size->mark.origin) : text(size);
  auto times = [&](uint64_t factor) {
    return isLiteral ? utostr(factor * size->value + 1)
                     : (factor > 1 ? utostr(factor) + " * " : "") + tight(size) + " + 1";
  };
  replaceWord(Typical, place, times(1));
  for (uint64_t factor : {2, 10, 100, 1000})
    replaceWord(factor <= 10 ? Common : Occasional, place, times(factor));
  sizes.emplace_back(place, times(10));
  if (isWholeMacro(size->source))
    add(Common, back(text(size)), " + 1");
  if (!isLiteral)
    visit(size, Role::Value);
}

/// Returns true if the expression's type depends on the type of one of the named variables, members or functions.
bool MistakeEditor::mentions(const Node *node, ArrayRef<StringRef> names) {
  if (is_contained({Kind::Name, Kind::Call, Kind::Member}, node->kind))
    return is_contained(names, node->name);
  if (isComparison(node) || isConnective(node) || node->kind == Kind::Cast)
    return false;
  return any_of(node->operands.drop_back(node->kind == Kind::Element).drop_front(node->kind == Kind::Conditional),
                [&](const Node *operand) { return mentions(operand, names); });
}

/// Proposes widening variables to `long long` or `double`, and adapts the formats that read and print them. A `char`
/// becomes an `int`, and keeps its formats.
void MistakeEditor::widen(Rarity rarity, ArrayRef<std::pair<StringRef, StringRef>> declared, bool toReal) {
  Changes changes;
  std::vector<StringRef> widened;
  for (auto [type, name] : declared)
    if (is_contained({"int", "short", "short int", "unsigned", "unsigned int"}, type) ||
        (toReal && (type == "float" || type.ends_with("long")))) {
      changes.emplace_back(type, toReal ? "double" : "long long");
      widened.push_back(name);
    }
  std::string printed = fractions.empty() ? "g" : "." + utostr(fractions.front().size() - 1) + "f";
  for (const Node *node : formatted)
    for (auto [format, argument] :
         zip(matches(conversion, text(node->operands[0]->mark.origin)), node->operands.drop_front())) {
      bool isScan = node->name == "scanf";
      if (StringRef(toReal && isScan ? "diuf" : "diu").contains(format.back()) && mentions(argument, widened))
        changes.emplace_back(format, format.rtrim("diuhlf").str() + (!toReal ? "lld" : isScan ? "lf" : printed));
    }
  add(rarity, changes);
  if (toReal)
    return;
  // Widen `char` variables in a separate edit, because most of them are not used as numbers.
  Changes characters;
  for (StringRef type : make_first_range(declared))
    if (is_contained({"char", "signed char", "unsigned char"}, type))
      characters.emplace_back(type, "int");
  add(rarity, characters);
  if (hasReals)
    widen(rarity, declared, true);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void MistakeEditor::visit(const Statement *statement) {
  if (!statement || isClaim(statement->expr))
    return;
  size_t outer = scope.size();
  if (isEditing)
    change(statement);
  visit(statement->declaration, true);
  visit(statement->initial, Role::Effect);
  visit(statement->expr, statement->kind == Statement::Kind::Expression ? Role::Effect
                         : statement->first                             ? Role::Condition
                                                                        : Role::Value);
  visit(statement->step, Role::Effect);
  visitBranch(statement, statement->first);
  visitBranch(statement, statement->second);
  for (size_t i = 0; i < statement->items.size(); ++i) {
    const Statement *item = statement->items[i];
    StringRef place = text(item->range);
    if (i == 0)
      insertions(statement,
                 [&](Rarity rarity, const std::string &added) { add(rarity, front(place), added + lineBreak(place)); });
    else
      neighbors(statement->items[i - 1], item);
    visit(item);
    insertions(item,
               [&](Rarity rarity, const std::string &added) { add(rarity, back(place), lineBreak(place) + added); });
    if (item->kind != Statement::Kind::Declare && !hasClaim(item))
      add(isOutput(item->expr) ? Common : Occasional, withBlanks(place), "");
    if (item->kind == Statement::Kind::Expression && !isClaim(item->expr))
      for (const Statement *other : statement->items)
        if (StringRef there = text(other->range); other != item)
          add(Rare, {{withBlanks(place), ""}, {back(there), lineBreak(there) + place.str()}});
  }
  if (statement->kind != Statement::Kind::Declare)
    scope.resize(outer);
}

void MistakeEditor::visitBranch(const Statement *owner, const Statement *body) {
  if (!body)
    return;
  StringRef place = text(body->range);
  SaveAndRestore outer(branch);
  SaveAndRestore outerText(branchText);
  if (owner->expr && owner->range.Start != body->range.Start &&
      is_contained({Statement::Kind::If, Statement::Kind::While, Statement::Kind::For}, owner->kind)) {
    branch = {owner->range.Start.getPointer(), body == owner->first};
    branchText = place;
  }
  visit(body);
  if (body->kind != Statement::Kind::Block)
    insertions(body,
               [&](Rarity rarity, const std::string &added) { add(rarity, place, "{ " + place + " " + added + " }"); });
}

void MistakeEditor::change(const Statement *statement) {
  StringRef place = text(statement->range);
  if (is_contained({Statement::Kind::Break, Statement::Kind::Continue, Statement::Kind::Return}, statement->kind))
    for (StringRef jump : {StringRef("break;"), StringRef("continue;"), leave})
      add(Occasional, place, jump);
  if (statement->kind == Statement::Kind::Expression)
    for (const std::string &guard : newConditions())
      add(SpecialCase, front(place), "if (" + guard + ") ");
  const Statement *body = statement->second ? statement->second : statement->first;
  if (!body)
    return;
  if (body->kind == Statement::Kind::Empty)
    add(Typical, text(body->range), "");
  StringRef word = place.take_while(isAlpha), first = text(statement->first->range);
  if (word == "if" || word == "while")
    add(Common, word, word == "if" ? "while" : "if");
  if (word == "while")
    add(Occasional, place, "do " + first + " while (" + text(statement->expr) + ");");
  if (word == "if" && !hasClaim(statement->second))
    add(Occasional, place, first);
  if (statement->second && first.end() < text(body->range).begin()) {
    add(Common, text(SMRange(statement->first->range.End, body->range.Start)), lineBreak(place));
    if (!hasClaim(body))
      add(Occasional, text(SMRange(statement->first->range.End, body->range.End)), "");
    if (!hasClaim(statement->first))
      add(Occasional, place, text(body->range));
    exchange(Occasional, first, text(body->range));
  } else if (word == "if") {
    for (StringRef name : names(false))
      for (const char *effect : {" = 0;", " = 1;"})
        add(Rare, back(place), lineBreak(place) + "else " + name + effect);
    add(Rare, back(place), lineBreak(place) + "else break;");
    if (answers.size() == 1)
      add(Rare, back(place), lineBreak(place) + "else puts(\"" + escaped(answers[0]) + "\");");
  }
  if (!body->items.empty()) {
    StringRef top = text(body->items.front()->range), last = text(body->items.back()->range);
    add(Occasional, {{withBlanks(last), ""}, {back(place), lineBreak(place) + last.str()}});
    add(Occasional, {{withBlanks(top), ""}, {front(place), top.str() + lineBreak(place)}});
  }
}

/// Proposes edits for two adjacent statements: swapping them, or moving one into the body of the other.
void MistakeEditor::neighbors(const Statement *first, const Statement *second) {
  if (isClaim(first->expr) || isClaim(second->expr))
    return;
  StringRef a = text(first->range), b = text(second->range);
  exchange(Occasional, a, b);
  if (first->kind == Statement::Kind::If)
    add(Common, front(b), "else ");
  for (const Statement *body = first; (body = body->second ? body->second : body->first);) {
    StringRef last = text((body->items.empty() ? body : body->items.back())->range);
    if (body->items.empty() && withBlanks(last) != last)
      add(Common, {{front(withBlanks(last)), " {"}, {back(b), lineBreak(a) + "}"}});
    else if (body->items.empty())
      add(Common, {{front(last), "{ "}, {back(b), " }"}});
    else
      add(Occasional, {{back(last), lineBreak(last) + b.str()}, {withBlanks(b), ""}});
  }
  if (second->first && !second->first->items.empty()) {
    StringRef top = text(second->first->items.front()->range);
    add(Occasional, {{withBlanks(a), ""}, {front(top), a.str() + lineBreak(top)}});
  }
}

/// Passes to `insert` the statements that may be missing after `statement`, such as `break;` or `x = 0;`.
void MistakeEditor::insertions(const Statement *statement, function_ref<void(Rarity, const std::string &)> insert) {
  if (!isEditing)
    return;
  insert(Common, "break;");
  insert(Occasional, leave.str());
  insert(Occasional, "continue;");
  insert(Occasional, R"(printf("\n");)");
  bool isInput = statement->expr && statement->expr->name == "scanf";
  if (isInput)
    insert(Occasional, "getchar();");
  if (answers.size() == 1)
    insert(Rare, "puts(\"" + escaped(answers[0]) + "\");");
  for (StringRef name : names(false)) {
    insert(Occasional, name.str() + " = 0;");
    for (const char *effect : {" = 1;", "++;", "--;"})
      insert(Rare, name.str() + effect);
    for (StringRef other : names(false))
      insert(Invented, (name + " = " + other + ";").str());
    for (StringRef array : names(true))
      insert(Invented, (array + "[" + name + "] = 0;").str());
    insert(Invented, ("if (" + name + " < 0) " + name + " = 0;").str());
    if (isInput && answers.size() == 1)
      for (const char *least : {"0", "1", "2"})
        insert(SpecialCase,
               ("if (" + name + " == " + least + ") { puts(\"" + escaped(answers[0]) + "\"); " + leave + " }").str());
  }
}

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

void MistakeEditor::visit(const Node *node, Role role) {
  if (!node || isClaim(node))
    return;
  StringRef mark = text(node->mark.origin);
  if (isEditing) {
    operators(node, role);
    operands(node);
    if (isNumber(node))
      number(node);
    if (hasReals)
      floating(node, role);
    if (node->kind == Kind::Call || isWholeMacro(node->source))
      call(node);
    if (role == Role::Condition)
      condition(node);
    if (node->kind == Kind::String)
      literal(node);
    else if (role != Role::Effect && !isConnective(node) && !isComparison(node))
      value(node, role);
  } else if (isNumber(node) && !mark.empty()) {
    numbers.insert(isWholeMacro(node->source) ? text(node) : mark);
  } else if (node->kind == Kind::Element) {
    elements.insert(text(node));
  } else if (isComparison(node)) {
    conditions.insert(text(node));
  } else if ((node->name == "printf" || node->name == "scanf") && !node->operands.empty()) {
    formatted.push_back(node);
  }
  for (auto [i, operand] : enumerate(node->operands)) {
    Role inner =
        is_contained({Kind::Call, Kind::Assign, Kind::Element, Kind::Conditional}, node->kind) || isComparison(node)
            ? Role::Value
            : Role::Operand;
    if (isConnective(node) || (node->kind == Kind::Conditional && i == 0))
      inner = Role::Condition;
    else if (node->kind == Kind::Comma)
      inner = role;
    else if (node->name == "scanf" ||
             (i == 0 &&
              is_contained({Kind::Assign, Kind::Step, Kind::Element, Kind::Address, Kind::Member}, node->kind)))
      inner = Role::Target;
    visit(operand, inner);
  }
}

void MistakeEditor::operators(const Node *node, Role role) {
  static const std::vector<std::pair<Rarity, std::vector<StringRef>>> Confused = {
      {Typical, {"<", "<="}},
      {Typical, {">", ">="}},
      {Typical, {"&&", "||"}},
      {Typical, {"+", "-"}},
      {Typical, {"++", "--"}},
      {Typical, {"=", "+=", "-="}},
      {Typical, {"/", "%"}},
      {Typical, {"<", ">"}},
      {Typical, {"<=", ">="}},
      {Typical, {"==", "!="}},
      {Common, {"<", "<=", ">", ">=", "==", "!="}},
      {Common, {"+", "-", "*", "/", "%"}},
      {Common, {"=", "+=", "-=", "*=", "/=", "%="}},
      {Common, {"<<", ">>"}},
      {Common, {"<<=", ">>="}},
      {Common, {"&=", "|=", "^="}},
      {Common, {"&", "|", "^"}}};
  StringRef mark = text(node->mark.origin);
  if (mark == (role == Role::Effect ? "==" : "="))
    replaceWord(Typical, mark, role == Role::Effect ? "=" : "==");
  if (node->kind == Kind::Binary && (mark == "&" || mark == "|"))
    replaceWord(Common, mark, mark + mark);
  if (node->kind == Kind::Comma && role == Role::Condition)
    add(Common, mark, " &&");
  if (node->operands.size() == 2 || node->kind == Kind::Step)
    for (const auto &[rarity, group] : Confused)
      if (is_contained(group, mark))
        for (StringRef other : group)
          replaceWord(rarity, mark, other);
  if (node->kind != Kind::Step || mark.empty())
    return;
  StringRef target = text(node->operands[0]);
  if (role != Role::Effect) {
    add(Common, text(node), node->isPostfix ? mark + target : target + mark);
    add(Occasional, text(node), target + " " + mark.take_front() + " 1");
    return;
  }
  add(Occasional, text(node), target + " " + mark.take_front() + "= 2");
  add(Rare, text(node), target + " = 1");
  for (StringRef name : names(false))
    add(Rare, text(node), target + " " + mark.take_front() + "= " + name);
}

/// Proposes dropping, swapping and regrouping operands.
void MistakeEditor::operands(const Node *node) {
  ArrayRef<const Node *> all = node->operands;
  if (is_contained({Kind::Binary, Kind::Unary, Kind::Cast, Kind::Step}, node->kind) && !isComparison(node))
    for (const Node *kept : all)
      add(isNumber(all.back()) && kept != all.back() ? Typical : Occasional, text(node),
          isLoose(node) ? text(kept).str() : tight(kept));
  if (node->kind == Kind::Element && all[0]->kind == Kind::Element)
    exchange(Common, text(all[0]->operands[1]), text(all[1]));
  else if (node->kind != Kind::Element && !isComparison(node))
    for (size_t i = 1; i < all.size(); ++i)
      exchange(Common, text(all[i - 1]), text(all[i]));
  if (node->kind == Kind::Dereference && all[0]->kind == Kind::Step)
    add(Typical, {{front(text(node)), "("}, {back(text(all[0]->operands[0])), ")"}});
  if (node->kind != Kind::Binary && node->kind != Kind::Assign)
    return;
  auto group = [&](const Node *from, const Node *to) {
    add(Common, {{front(text(from)), "("}, {back(text(to)), ")"}});
  };
  for (const Node *inner = all[1]; isLoose(inner); inner = inner->operands.front())
    group(all[0], inner->operands.front());
  for (const Node *inner = all[0]; isLoose(inner); inner = inner->operands.back())
    group(inner->operands.back(), all[1]);
  if (StringRef whole = text(node); whole.starts_with("(") && !isLoose(node))
    add(Common, whole, whole.drop_front().drop_back());
  if (isComparison(node) && isComparison(all[0]))
    add(Typical, back(text(all[0])), " && " + text(all[0]->operands[1]));
  if (isConnective(node) && isComparison(all[0]) && all[1]->kind == Kind::Integer)
    add(Typical, front(text(all[1])), text(all[0]->operands[0]) + " " + text(all[0]->mark.origin) + " ");
  StringRef mark = text(node->mark.origin);
  if (mark == "*" || mark == "+" || mark == "<<")
    add(Common, front(text(all[0])), "(long long)");
  if (mark == "/")
    add(Occasional, text(all[0]), "(" + text(all[0]) + " + " + text(all[1]) + " - 1)");
}

void MistakeEditor::number(const Node *node) {
  StringRef mark = text(node->mark.origin);
  // For a floating-point constant, change only the integer part.
  bool isReal = node->kind == Kind::Floating;
  StringRef suffix = isReal ? mark.drop_while(isDigit) : mark.substr(mark.rtrim("uUlL").size());
  uint64_t old = isReal ? std::strtoull(mark.str().c_str(), nullptr, 10) : node->value;
  auto character = [&](Rarity rarity, uint64_t code) {
    if (code < 128 && isPrint(static_cast<char>(code)))
      replaceWord(rarity, mark, "'" + Twine(static_cast<char>(code)) + "'");
  };
  if (mark.starts_with("'")) {
    for (uint64_t other : {old + 1, old - 1, old ^ ('a' - 'A')})
      character(Common, other);
    for (StringRef other : characters)
      character(Rare, other.bytes_begin()[0]);
    for (const char *other : {"'\\0'", "'\\n'", "' '"})
      replaceWord(Occasional, mark, other);
  } else {
    auto integers = [&](Rarity rarity, std::initializer_list<uint64_t> others) {
      for (uint64_t other : others)
        replaceWord(rarity, mark, itostr(static_cast<int64_t>(other)) + suffix);
    };
    integers(Typical, {old + 1, old - 1});
    integers(Common, {0, 1, -old, old * 10, old / 10});
    integers(Occasional, {INT32_MAX, -uint64_t(INT32_MAX), old + 2, old - 2, old * 2, old / 2, old * 100});
    integers(Rare, {2, 3, 4, 5, 6, 7, 8, 9, 10, 100, 1'000'000'000, INT64_MAX});
    if (old < 10)
      character(Common, '0' + old);
  }
  for (StringRef other : numbers)
    replaceWord(Occasional, mark, other);
}

/// Proposes fixes for unintended integer division, casts and rounding.
void MistakeEditor::floating(const Node *node, Role role) {
  StringRef mark = text(node->mark.origin);
  if (mark == "/" || mark == "/=") {
    StringRef divisor = text(node->operands[1]->mark.origin);
    if (node->operands[1]->kind == Kind::Integer && all_of(divisor, isDigit) && !node->operands[1]->source.isInMacro())
      replaceWord(Typical, divisor, divisor + ".0");
    else if (mark == "/")
      replaceWord(Typical, front(text(node->operands[0])), "(double)");
  }
  if (node->kind == Kind::Cast)
    for (const char *type : {"double", "float", "int"})
      replaceWord(Common, mark, type);
  if (role == Role::Value && (isArithmetic(node) || node->kind == Kind::Name || node->kind == Kind::Call)) {
    add(Occasional, text(node), "(double)" + tight(node));
    add(Rare, text(node), "(int)" + tight(node));
    for (const char *function : {"fabs(", "round(", "ceil(", "floor(", "sqrt("})
      if (hasMath)
        add(Rare, text(node), function + text(node) + ")");
  }
}

void MistakeEditor::literal(const Node *node) {
  StringRef inner = text(node->mark.origin);
  if (!inner.consume_front("\"") || !inner.consume_back("\""))
    return;
  for (StringRef part : matches(phrase, inner)) {
    if (part.starts_with("%")) {
      for (const char *other : {"%d", "%lld", "%llu", "%c", "%s", "%02d"})
        replaceWord(Common, part, other);
      bool isReal = StringRef("feg").contains(part.back());
      for (StringRef fraction : fractions)
        replaceWord(isReal ? Typical : Common, part,
                    part.drop_back().rtrim("lh").split('.').first + "." + utostr(fraction.size() - 1) +
                        (isReal && part.contains('l') ? "lf" : "f"));
      for (const char *other : {"%f", "%lf", "%g", "%e", "%.0f", "%Lf"})
        if (hasReals)
          replaceWord(Common, part, other);
      for (const char *gap : {" ", "\\n"}) {
        add(Common, back(part), gap);
        add(Common, front(part), gap);
      }
      for (StringRef other : phrases) {
        add(Occasional, front(part), escaped(other));
        add(Occasional, back(part), escaped(other));
      }
      continue;
    }
    for (const char *other : {"", " ", "\\n"})
      replaceWord(Common, part, other);
    for (StringRef other : phrases) {
      bool isMisspelled = !phrases.contains(part) && 3 * part.edit_distance_insensitive(other) <= part.size();
      replaceWord(isMisspelled ? Typical : Common, part, escaped(other));
      if (isMisspelled)
        spellings.emplace_back(part, escaped(other));
    }
  }
  add(Common, back(inner), "\\n");
  add(Common, back(inner), " ");
  if (!inner.contains('%'))
    for (StringRef other : characters)
      add(Rare, back(inner), escaped(other));
}

/// Proposes edits for a function call or a macro use.
void MistakeEditor::call(const Node *node) {
  StringRef name = text(node).take_while([](char c) { return isAlnum(c) || c == '_'; });
  for (auto [a, b] : {std::pair<StringRef, StringRef>{"min", "max"}, {"MIN", "MAX"}, {"lower", "upper"}})
    for (auto [from, to] : {std::pair(a, b), std::pair(b, a)})
      if (name.contains(from))
        add(Typical, name.substr(name.find(from), from.size()), to);
  if (node->kind != Kind::Call)
    return;
  if (name == "abs")
    replaceWord(Common, name, "llabs");
  if (name == "abs" && hasReals)
    replaceWord(Typical, name, "fabs");
  for (const char *other : {"floor", "ceil", "round"})
    if (is_contained({"floor", "ceil", "round", "trunc"}, name))
      replaceWord(Typical, name, other);
  for (auto [other, count] : functions)
    if (count == node->operands.size())
      add(Common, name, other);
  for (const Node *argument : node->operands) {
    if (name == "scanf")
      add(Typical, front(text(argument)), "&");
    else if (text(argument).starts_with("&"))
      add(Typical, text(argument).take_front(), "");
    else if (!isOutput(node))
      add(Occasional, text(node), tight(argument));
  }
}

void MistakeEditor::value(const Node *node, Role role) {
  StringRef place = text(node);
  bool isName = node->kind == Kind::Name, isArray = isName && names(true).contains(node->name);
  for (StringRef name : names(isArray))
    add(isName ? Common : isArithmetic(node) ? Rare : Occasional, place, name);
  if (node->kind == Kind::Member && place.contains(node->name))
    for (StringRef member : members)
      add(Common, place.substr(place.rfind(node->name), node->name.size()), member);
  if (isArray && role != Role::Target)
    add(Occasional, back(place), " + 1");
  if (node->kind == Kind::Address || isArray || role == Role::Target)
    return;
  bool isLiteral = isNumber(node) && !node->source.isInMacro();
  if (!isArithmetic(node)) {
    for (StringRef array : names(true))
      add(isLiteral ? Occasional : Rare, place, array + "[" + (isName ? place : "0") + "]");
    for (StringRef element : elements)
      add(Rare, place, element);
  }
  if (isLiteral)
    return;
  auto append = [&](Rarity rarity, StringRef op, StringRef operand) {
    bool isSum = op == "+" || op == "-";
    std::string result = ((isSum && isArithmetic(node) ? place.str() : tight(node)) + " " + op + " " + operand).str();
    add(rarity, place, role == Role::Operand ? "(" + result + ")" : result);
  };
  for (StringRef op : {"+", "-"})
    append(role == Role::Value ? Common : Occasional, op, "1");
  append(Rare, "-", "'0'");
  for (StringRef op : {"+", "-", "*", "/", "%"}) {
    append(Rare, op, "2");
    if (role == Role::Value)
      for (StringRef name : names(false))
        append(Invented, op, name);
  }
  add(Rare, place, "-" + tight(node));
  add(Rare, place, "abs(" + place + ")");
  add(Rare, place, "0");
  add(Rare, place, "1");
  for (StringRef other : numbers) {
    if (node->operands.empty())
      add(Rare, place, other);
    if (role == Role::Value)
      append(Invented, "%", other);
  }
}

/// Returns the conditions that an edit may add: the comparisons that the program makes elsewhere, and tests of each variable against small values, like `n == 0`.
std::vector<std::string> MistakeEditor::newConditions() const {
  std::vector<std::string> result(conditions.begin(), conditions.end());
  for (StringRef name : names(false))
    for (const char *test : {" > 0", " == 0", " != 0", " >= 0", " < 0", " > 1", " == 1", " > 2", " == 2"})
      result.push_back(name.str() + test);
  return result;
}

void MistakeEditor::condition(const Node *node) {
  StringRef place = text(node);
  if (!isComparison(node))
    add(Common, place, "!" + tight(node));
  if (!isComparison(node) && !isConnective(node))
    for (const char *test : {" > 0", " >= 0", " > 1", " == 1"})
      add(Occasional, back(place), test);
  std::string factor = text(node->mark.origin) == "||" ? tight(node) : place.str();
  auto combine = [&](Rarity rarity, const Twine &other) {
    // Put the new condition first if the old one has a subscript or a division, which the new one may have to guard.
    add(rarity, place,
        place.find_first_of("[/") == StringRef::npos ? factor + " && " + other : other + " && " + factor);
    add(rarity, place, place + " || " + other);
  };
  for (const std::string &other : newConditions())
    combine(Invented, other);
  SetVector<StringRef> scalars = names(false);
  // Add the same comparison with two variables exchanged, as `a > c` beside `a > b`, since a symmetric case may be missing.
  if (isComparison(node))
    for (StringRef a : matches(identifier, place))
      for (StringRef b : scalars) {
        std::vector<SourceEdit> exchanged;
        for (StringRef word : matches(identifier, place))
          if (word == a || word == b)
            exchanged.push_back(
                {static_cast<size_t>(word.data() - place.data()), word.size(), (word == a ? b : a).str()});
        if (scalars.contains(a) && a != b)
          combine(Invented, applyEdits(place, exchanged));
      }
  for (auto [i, a] : enumerate(scalars))
    for (StringRef b : scalars.getArrayRef().take_front(i))
      for (const char *op : {" == ", " != ", " < ", " > ", " <= ", " >= "})
        combine(SpecialCase, a + op + b);
  if (isComparison(node) && text(node->operands[1]).starts_with("'"))
    for (StringRef other : characters)
      combine(Invented, text(node->operands[0]) + " " + text(node->mark.origin) + " '" + other + "'");
}

std::vector<MistakeEdit> proposeMistakeEdits(const CFrontend &frontend, ArrayRef<const ProgramTest *> failing,
                                             const MutationOptions &options) {
  std::vector<MistakeEdit> edits = MistakeEditor(frontend, failing, options).edits;
  stable_sort(edits, [](const MistakeEdit &a, const MistakeEdit &b) { return a.rarity < b.rarity; });
  return edits;
}

} // namespace tenon::seq
