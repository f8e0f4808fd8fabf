//===- CodeOutline.cpp - Source statements with their effects -------------===//

#include "CodeOutline.h"

#include "tenon/C/Repair/RepairedText.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

std::string replaceSubstring(StringRef whole, StringRef part, StringRef other) {
  return (between(whole.begin(), part.begin()) + other + between(part.end(), whole.end())).str();
}

std::string Operation::statementFor(StringRef other) const {
  return replaceSubstring(call, argument, other) + ";";
}

std::string quote(StringRef text) {
  return "`" + text.split('\n').first.rtrim(" \t\r;{").str() + "`";
}

bool haveCommonName(const Names &a, const Names &b) {
  return any_of(a, [&](StringRef name) { return b.contains(name); });
}

bool Node::isJump() const {
  return is_contained({Form::Return, Form::Break, Form::Continue, Form::Goto}, form) || is(EndsThread);
}

bool Node::onlySleeps() const {
  bool mayWork = effects & (WritesMemory | Asserts) || (effects & CallsUserCode && effects & MayAccessShared);
  return form == Form::Expression && effects & Sleeps && !roles && !mayWork;
}

bool Node::alwaysLeadsToFailure() const {
  const Node *at = this;
  while (at && !at->fails && at->children.empty() && !at->isJump())
    at = at->next;
  return at && (at->fails || (at->form == Form::Block && at->children.front()->alwaysLeadsToFailure()));
}

const Node *Node::loop() const {
  return !parent || parent->isLoop() ? parent : parent->loop();
}

std::vector<const Node *> Node::all() const {
  std::vector<const Node *> found{this};
  for (const Node *child : children)
    append_range(found, child->all());
  return found;
}

StringRef Node::condition() const {
  return syntax->expr ? textAt(syntax->expr->source.range) : "";
}

/// Appends an expression and all its subexpressions in preorder. `expr` may be null.
static void flatten(const ast::CExpr *expr, std::vector<const ast::CExpr *> &found) {
  if (!expr)
    return;
  found.push_back(expr);
  for (const ast::CExpr *operand : expr->operands)
    flatten(operand, found);
}

static void flatten(const ast::CInitializer *initial, std::vector<const ast::CExpr *> &found) {
  if (!initial)
    return;
  flatten(initial->value, found);
  for (const ast::CInitializer *item : initial->items)
    flatten(item, found);
}

Names namesIn(const ast::CExpr *expr) {
  std::vector<const ast::CExpr *> parts;
  flatten(expr, parts);
  Names names;
  for (const ast::CExpr *part : parts)
    if (part->kind == ExprForm::Name || part->kind == ExprForm::Member)
      names.insert(part->name);
  return names;
}

static SmallVector<const ast::CStmt *> partsOf(const ast::CStmt *syntax) {
  SmallVector<const ast::CStmt *> parts(syntax->items);
  for (const ast::CStmt *part : {syntax->first, syntax->second})
    if (part)
      parts.push_back(part);
  return parts;
}

static void takeExpressions(const ast::CStmt *syntax, bool withParts, Node &node) {
  for (const ast::CExpr *expr : {syntax->initial, syntax->expr, syntax->step})
    flatten(expr, node.expressions);
  for (const ast::CDeclarator &item : syntax->declaration.items) {
    flatten(item.initial, node.expressions);
    node.assignedNames.insert(item.name.name);
  }
  if (withParts)
    for (const ast::CStmt *part : partsOf(syntax))
      takeExpressions(part, withParts, node);
}

static void collectNames(Node &node) {
  for (const ast::CExpr *expr : node.expressions) {
    if (expr->kind == ExprForm::Name || expr->kind == ExprForm::Member)
      node.mentionedNames.insert(expr->name);
    if (expr->kind != ExprForm::Assign && expr->kind != ExprForm::Step)
      continue;
    const ast::CExpr *target = expr;
    while (target->name.empty() && !target->operands.empty())
      target = target->operands.front();
    node.assignedNames.insert(target->name);
  }
  for (const Node *child : node.children) {
    node.mentionedNames.insert(child->mentionedNames.begin(), child->mentionedNames.end());
    node.assignedNames.insert(child->assignedNames.begin(), child->assignedNames.end());
  }
}

/// Returns true if the statement's text begins with its own keyword or token, and not with a macro.
static bool isWrittenOut(Form form, StringRef text) {
  static constexpr std::pair<Form, const char *> Keywords[] = {{Form::If, "if"},         {Form::While, "while"},
                                                               {Form::DoWhile, "do"},    {Form::For, "for"},
                                                               {Form::Switch, "switch"}, {Form::Return, "return"}};
  for (auto [introduced, keyword] : Keywords)
    if (form == introduced)
      return text.take_while([](char c) { return isAlnum(c) || c == '_'; }) == keyword;
  return form != Form::Block || text.starts_with("{");
}

Node *CodeOutline::add(const ast::CStmt *syntax, const ast::CFunction &function, Node *parent) {
  Node &node = nodes.emplace_back();
  node.syntax = syntax;
  node.function = &function;
  node.parent = parent;
  node.text = textAt(syntax->range);
  node.isElseIf = parent && parent->syntax->second == syntax && syntax->kind == Form::If &&
                  syntax->first->range.Start != syntax->range.Start;
  if (node.isElseIf)
    node.text = between(node.text.begin(), parent->text.end());
  bool isMacro = !node.isElseIf && !isWrittenOut(syntax->kind, node.text);
  takeExpressions(syntax, isMacro, node);
  if (isMacro)
    return &node;
  node.form = syntax->kind;
  for (const ast::CStmt *part : partsOf(syntax)) {
    Node *last = node.form == Form::Block && !node.children.empty() ? node.children.back() : nullptr;
    StringRef text = textAt(part->range);
    if (!encloses(node.text, text))
      continue;
    // Merge this statement into the previous node if both come from one macro use, or if it is the `;` after that use.
    if (last && text.begin() < last->text.end() + (part->kind == Form::Empty)) {
      for (Node *at = last; at; at = at->children.empty() || at->form == Form::Block ? nullptr : at->children.back())
        at->text = between(at->text.begin(), text.end());
      takeExpressions(part, /*withParts=*/true, *last);
      continue;
    }
    node.children.push_back(add(part, function, &node));
    node.children.back()->previous = last;
    if (last)
      last->next = node.children.back();
  }
  return &node;
}

CodeOutline::CodeOutline(const CFrontend &frontend)
    : frontend(frontend), program(frontend.program()), files(sourceFilesOf(frontend)) {
  for (const ast::CFile &file : frontend.files())
    for (const ast::CExternal &item : file.items)
      if (item.function && item.function->body && fileOf(textAt(item.function->body->range)) &&
          !find(item.function->body->range.Start))
        bodies.push_back(add(item.function->body, *item.function, nullptr));
  for (Node &node : reverse(nodes))
    collectNames(node);
  attachProgram();
  propagateEffects();
  for (Node &node : nodes)
    node.operation = operationOf(node, {}, 0);
}

Node *CodeOutline::find(SMLoc place) const {
  auto hasPlace = [&](const Node *node) { return encloses(node->text, {place.getPointer(), 1}); };
  Node *found = nullptr;
  for (ArrayRef<Node *> level = bodies; place.isValid(); level = found->children) {
    const auto *inner = find_if(level, hasPlace);
    if (inner == level.end())
      break;
    found = *inner;
  }
  return found;
}

std::vector<const Node *> CodeOutline::nodesAt(ArrayRef<SMRange> places) const {
  std::vector<const Node *> found;
  for (SMRange place : places)
    if (const Node *node = find(place.Start); node && node->parent)
      found.push_back(node);
  return found;
}

const Node *CodeOutline::bodyOf(FunctionId function) const {
  StmtId body = program.functions[function].body;
  if (body == None || program.functions[function].isLibrary)
    return nullptr;
  for (const Node *node : bodies)
    if (node->function->name.source.range.Start == program.functions[function].range.Start)
      return node;
  return find(program.stmt(body).range.Start);
}

std::vector<const Node *> CodeOutline::calleesOf(const std::vector<const Node *> &statements) const {
  SetVector<const Node *, std::vector<const Node *>> reached;
  for (size_t next = 0; next <= reached.size(); ++next)
    for (const Node *part : next == 0 ? statements : reached[next - 1]->all())
      for (ExprId call : part->calls)
        if (const Node *callee = bodyOf(program.expr(call).callee))
          reached.insert(callee);
  return reached.takeVector();
}

Names CodeOutline::namesMentionedInCalls(const Node &node) const {
  Names names = node.mentionedNames;
  for (const Node *callee : calleesOf(node.all()))
    names.insert(callee->mentionedNames.begin(), callee->mentionedNames.end());
  return names;
}

const SourceFile *CodeOutline::fileOf(StringRef text) const {
  auto found = find_if(files, [&](const SourceFile &file) { return encloses(file.text, text); });
  return found == files.end() ? nullptr : &*found;
}

} // namespace tenon::seq::sync
