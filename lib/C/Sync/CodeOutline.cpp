//===- CodeOutline.cpp - Source statements with their effects -------------===//

#include "CodeOutline.h"

#include "tenon/C/Repair/RepairedText.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

std::string replaceSubstring(StringRef whole, StringRef part, StringRef other) {
  return (textBetween(whole.begin(), part.begin()) + other + textBetween(part.end(), whole.end())).str();
}

std::string SyncOperation::statementTextForObject(StringRef other) const {
  return replaceSubstring(callText, objectArgumentText, other) + ";";
}

std::string quote(StringRef text) {
  return "`" + text.split('\n').first.rtrim(" \t\r;{").str() + "`";
}

bool haveCommonName(const Names &a, const Names &b) {
  return any_of(a, [&](StringRef name) { return b.contains(name); });
}

bool StatementNode::isJump() const {
  return is_contained({StmtSyntaxKind::Return, StmtSyntaxKind::Break, StmtSyntaxKind::Continue, StmtSyntaxKind::Goto},
                      kind) ||
         isSyncCall(EndsThread);
}

bool StatementNode::onlySleeps() const {
  bool mayWork = effects & (WritesMemory | Asserts) || (effects & CallsUserCode && effects & MayAccessShared);
  return kind == StmtSyntaxKind::Expression && effects & Sleeps && !syncRoles && !mayWork;
}

bool StatementNode::alwaysLeadsToFailure() const {
  const StatementNode *at = this;
  while (at && !at->alwaysEndsInError && at->children.empty() && !at->isJump())
    at = at->next;
  return at &&
         (at->alwaysEndsInError || (at->kind == StmtSyntaxKind::Block && at->children.front()->alwaysLeadsToFailure()));
}

const StatementNode *StatementNode::enclosingLoop() const {
  return !parent || parent->isLoop() ? parent : parent->enclosingLoop();
}

std::vector<const StatementNode *> StatementNode::selfAndDescendants() const {
  std::vector<const StatementNode *> found{this};
  for (const StatementNode *child : children)
    append_range(found, child->selfAndDescendants());
  return found;
}

StringRef StatementNode::expressionText() const {
  return syntax->expr ? textAt(syntax->expr->source.range) : "";
}

/// Appends an expression and all its subexpressions in preorder. `expr` may be null.
static void collectSubexpressions(const ast::CExpr *expr, std::vector<const ast::CExpr *> &found) {
  if (!expr)
    return;
  found.push_back(expr);
  for (const ast::CExpr *operand : expr->operands)
    collectSubexpressions(operand, found);
}

static void collectSubexpressions(const ast::CInitializer *initial, std::vector<const ast::CExpr *> &found) {
  if (!initial)
    return;
  collectSubexpressions(initial->value, found);
  for (const ast::CInitializer *item : initial->items)
    collectSubexpressions(item, found);
}

Names namesIn(const ast::CExpr *expr) {
  std::vector<const ast::CExpr *> parts;
  collectSubexpressions(expr, parts);
  Names names;
  for (const ast::CExpr *part : parts)
    if (part->kind == ExprSyntaxKind::Name || part->kind == ExprSyntaxKind::Member)
      names.insert(part->name);
  return names;
}

static SmallVector<const ast::CStmt *> substatementsOf(const ast::CStmt *syntax) {
  SmallVector<const ast::CStmt *> parts(syntax->items);
  for (const ast::CStmt *part : {syntax->first, syntax->second})
    if (part)
      parts.push_back(part);
  return parts;
}

static void collectExpressions(const ast::CStmt *syntax, bool withParts, StatementNode &node) {
  for (const ast::CExpr *expr : {syntax->initial, syntax->expr, syntax->step})
    collectSubexpressions(expr, node.expressions);
  for (const ast::CDeclarator &item : syntax->declaration.items) {
    collectSubexpressions(item.initial, node.expressions);
    node.assignedNames.insert(item.name.name);
  }
  if (withParts)
    for (const ast::CStmt *part : substatementsOf(syntax))
      collectExpressions(part, withParts, node);
}

static void collectNames(StatementNode &node) {
  for (const ast::CExpr *expr : node.expressions) {
    if (expr->kind == ExprSyntaxKind::Name || expr->kind == ExprSyntaxKind::Member)
      node.mentionedNames.insert(expr->name);
    if (expr->kind != ExprSyntaxKind::Assign && expr->kind != ExprSyntaxKind::Step)
      continue;
    const ast::CExpr *target = expr;
    while (target->name.empty() && !target->operands.empty())
      target = target->operands.front();
    node.assignedNames.insert(target->name);
  }
  for (const StatementNode *child : node.children) {
    node.mentionedNames.insert(child->mentionedNames.begin(), child->mentionedNames.end());
    node.assignedNames.insert(child->assignedNames.begin(), child->assignedNames.end());
  }
}

/// Returns true if the statement's text begins with its own keyword or token, and not with a macro.
static bool beginsWithoutMacro(StmtSyntaxKind form, StringRef text) {
  static constexpr std::pair<StmtSyntaxKind, const char *> Keywords[] = {
      {StmtSyntaxKind::If, "if"},   {StmtSyntaxKind::While, "while"},   {StmtSyntaxKind::DoWhile, "do"},
      {StmtSyntaxKind::For, "for"}, {StmtSyntaxKind::Switch, "switch"}, {StmtSyntaxKind::Return, "return"}};
  for (auto [introduced, keyword] : Keywords)
    if (form == introduced)
      return text.take_while([](char c) { return isAlnum(c) || c == '_'; }) == keyword;
  return form != StmtSyntaxKind::Block || text.starts_with("{");
}

StatementNode *CodeOutline::addNode(const ast::CStmt *syntax, const ast::CFunction &function, StatementNode *parent) {
  StatementNode &node = nodes.emplace_back();
  node.syntax = syntax;
  node.function = &function;
  node.parent = parent;
  node.text = textAt(syntax->range);
  node.isElseIf = parent && parent->syntax->second == syntax && syntax->kind == StmtSyntaxKind::If &&
                  syntax->first->range.Start != syntax->range.Start;
  if (node.isElseIf)
    node.text = textBetween(node.text.begin(), parent->text.end());
  bool isMacro = !node.isElseIf && !beginsWithoutMacro(syntax->kind, node.text);
  collectExpressions(syntax, isMacro, node);
  if (isMacro)
    return &node;
  node.kind = syntax->kind;
  for (const ast::CStmt *part : substatementsOf(syntax)) {
    StatementNode *last = node.kind == StmtSyntaxKind::Block && !node.children.empty() ? node.children.back() : nullptr;
    StringRef text = textAt(part->range);
    if (!encloses(node.text, text))
      continue;
    // Merge this statement into the previous node if both come from one macro use, or if it is the `;` after that use.
    if (last && text.begin() < last->text.end() + (part->kind == StmtSyntaxKind::Empty)) {
      for (StatementNode *at = last; at;
           at = at->children.empty() || at->kind == StmtSyntaxKind::Block ? nullptr : at->children.back())
        at->text = textBetween(at->text.begin(), text.end());
      collectExpressions(part, /*withParts=*/true, *last);
      continue;
    }
    node.children.push_back(addNode(part, function, &node));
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
          !findInnermostNode(item.function->body->range.Start))
        functionBodies.push_back(addNode(item.function->body, *item.function, nullptr));
  for (StatementNode &node : reverse(nodes))
    collectNames(node);
  annotateNodesFromProgram();
  propagateEffects();
  for (StatementNode &node : nodes)
    node.syncOperation = operationOf(node, {}, 0);
}

StatementNode *CodeOutline::findInnermostNode(SMLoc place) const {
  auto hasPlace = [&](const StatementNode *node) { return encloses(node->text, {place.getPointer(), 1}); };
  StatementNode *found = nullptr;
  for (ArrayRef<StatementNode *> level = functionBodies; place.isValid(); level = found->children) {
    const auto *inner = find_if(level, hasPlace);
    if (inner == level.end())
      break;
    found = *inner;
  }
  return found;
}

std::vector<const StatementNode *> CodeOutline::nodesAt(ArrayRef<SMRange> places) const {
  std::vector<const StatementNode *> found;
  for (SMRange place : places)
    if (const StatementNode *node = findInnermostNode(place.Start); node && node->parent)
      found.push_back(node);
  return found;
}

const StatementNode *CodeOutline::bodyOf(FunctionId function) const {
  StmtId body = program.functions[function].body;
  if (body == None || program.functions[function].isLibrary)
    return nullptr;
  for (const StatementNode *node : functionBodies)
    if (node->function->name.source.range.Start == program.functions[function].range.Start)
      return node;
  return findInnermostNode(program.stmt(body).range.Start);
}

std::vector<const StatementNode *> CodeOutline::calleesOf(const std::vector<const StatementNode *> &statements) const {
  SetVector<const StatementNode *, std::vector<const StatementNode *>> reached;
  for (size_t next = 0; next <= reached.size(); ++next)
    for (const StatementNode *part : next == 0 ? statements : reached[next - 1]->selfAndDescendants())
      for (ExprId call : part->calls)
        if (const StatementNode *callee = bodyOf(program.expr(call).callee))
          reached.insert(callee);
  return reached.takeVector();
}

Names CodeOutline::namesMentionedInCalls(const StatementNode &node) const {
  Names names = node.mentionedNames;
  for (const StatementNode *callee : calleesOf(node.selfAndDescendants()))
    names.insert(callee->mentionedNames.begin(), callee->mentionedNames.end());
  return names;
}

const SourceFile *CodeOutline::fileOf(StringRef text) const {
  auto found = find_if(files, [&](const SourceFile &file) { return encloses(file.text, text); });
  return found == files.end() ? nullptr : &*found;
}

} // namespace tenon::seq::sync
