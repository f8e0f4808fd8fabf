//===- VariableEdits.cpp - Atomic variables and copies --------------------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

/// Rewrites `x = x + e` as `x += e`, which is one step if x is atomic. Returns true if the statement has that form.
static bool rewriteAsCompoundAssignment(const StatementNode &node, Rewriter &rewriter) {
  const ast::CExpr *update = node.kind == StmtSyntaxKind::Expression ? node.syntax->expr : nullptr;
  if (!update || update->kind != ExprSyntaxKind::Assign || update->isCompound || update->source.isInMacro())
    return false;
  const ast::CExpr &value = *update->operands[1];
  StringRef target = textAt(update->operands[0]->source.range), sign = textAt(value.mark.range);
  if (value.kind != ExprSyntaxKind::Binary || textAt(value.operands[0]->source.range) != target ||
      !is_contained({"+", "-", "*", "|", "&", "^"}, sign) || !node.calls.empty())
    return false;
  rewriter.replaceText(node.expressionText(),
                       (target + " " + sign + "= " + textAt(value.operands[1]->source.range)).str());
  return true;
}

/// Adds `_Atomic` to the declarator at index `position`. If the declaration has several declarators, it is split so
/// that only this one becomes atomic.
static void declareAtomic(const ast::CDeclaration &declaration, size_t position, Rewriter &rewriter) {
  const ast::CDeclarator &item = declaration.items[position];
  StringRef whole = textAt(declaration.range), name = textAt(item.name.source.range);
  StringRef specifiers = textAt({declaration.range.Start, declaration.items[0].name.source.range.Start}).rtrim("* \t");
  StringRef type = specifiers;
  if (type.consume_front("static") || type.consume_front("extern"))
    type = type.ltrim();
  if (item.type.kind == ast::CType::Kind::Pointer)
    return rewriter.replaceText(name.take_front(0), "_Atomic ");
  std::string restart = ";\n" + rewriter.indentationAt(whole.begin()).str();
  auto commaBefore = [&](size_t later) {
    StringRef head = textAt({declaration.range.Start, declaration.items[later].name.source.range.Start});
    StringRef rest = head.substr(head.rfind(','));
    return textBetween(rest.begin(), rest.substr(1).ltrim().begin());
  };
  if (position == 0)
    rewriter.replaceText(type.take_front(0), "_Atomic ");
  else
    rewriter.replaceText(commaBefore(position),
                         restart + replaceSubstring(specifiers, type.take_front(0), "_Atomic ") + " ");
  if (position + 1 < declaration.items.size())
    rewriter.replaceText(commaBefore(position + 1), restart + specifiers.str() + " ");
}

static void proposeAtomicVariable(Proposer &proposer, VarId id) {
  const Variable &variable = proposer.outline.program.variables[id];
  // Skip variables whose address is taken, since the pointers would need another type. Atomic floating point would need
  // another library.
  if (variable.isObject() || variable.isGenerated || variable.type.isFloat || variable.declarationRanges.empty())
    return;
  Rewriter rewriter(proposer.outline);
  std::set<const char *> open;
  for (SMRange name : variable.declarationRanges)
    open.insert(name.Start.getPointer());
  for (const ast::CFile &file : proposer.outline.frontend.files())
    for (const ast::CExternal &external : file.items)
      for (size_t i = 0; external.declaration && i < external.declaration->items.size(); ++i)
        if (open.erase(external.declaration->items[i].name.source.range.Start.getPointer()))
          declareAtomic(*external.declaration, i, rewriter);
  // Propose nothing if a function reads the variable and later writes it, since atomic accesses would remove the race
  // but could still lose an update.
  unsigned total = price::MakeVariableAtomic;
  std::set<const ast::CFunction *> readers;
  for (const StatementNode &node : proposer.outline.nodes) {
    auto isHere = [&](const SymptomSite &site) {
      return site.symptom->variable == id && site.callStack.front() == &node;
    };
    auto site = find_if(proposer.raceSites, isHere);
    if (site == proposer.raceSites.end())
      continue;
    if (proposer.holdsAnyLock(*site))
      total = price::LastResort;
    auto uses = count_if(node.expressions, [&](const ast::CExpr *expr) { return expr->name == variable.name; });
    bool writes =
        any_of(proposer.raceSites, [&](const SymptomSite &one) { return isHere(one) && one.symptom->isWrite; });
    if (writes && uses > 1 && (uses > 2 || !rewriteAsCompoundAssignment(node, rewriter)))
      return;
    if (writes && readers.contains(node.function))
      return;
    bool spins = node.isLoop() && !node.assignedNames.contains(variable.name);
    if (!writes && !spins)
      readers.insert(node.function);
    // A function that writes and later reads the variable may expect its own value, which an atomic does not ensure.
    if (!writes && !spins && node.parent->assignedNames.contains(variable.name))
      total = price::LastResort;
  }
  proposer.addProposal(rewriter, total, "make " + quote(variable.name) + " atomic");
}

/// Returns a declaration of `declarator`, such as `copies[n]`, with the type of the local `variable`. Returns an empty
/// string if that variable is an array or a pointer, or its declaration is not found.
static std::string arrayDeclarationLike(const Proposer &proposer, const Variable &variable,
                                        const std::string &declarator) {
  const StatementNode *node = proposer.outline.nodeAt(variable.range.Start);
  if (!node || node->syntax->declaration.items.empty() || variable.isArray || variable.type.isPointer())
    return "";
  const ast::CDeclaration &declaration = node->syntax->declaration;
  return textAt({declaration.range.Start, declaration.items[0].name.source.range.Start}).rtrim("* \t").str() + " " +
         declarator + ";";
}

/// Proposes a separate copy of the argument for each thread, where a loop passes all threads the address of one
/// variable.
static void proposePerThreadArgumentCopy(Proposer &proposer, const StatementNode &start) {
  const StatementNode *loop = start.enclosingLoop();
  const ast::CExpr *test = loop ? loop->syntax->expr : nullptr;
  if (!test || test->kind != ExprSyntaxKind::Binary || test->operands[0]->kind != ExprSyntaxKind::Name)
    return;
  StringRef relation = textAt(test->mark.range);
  std::string length = textAt(test->operands[1]->source.range).str() + (relation == "<=" ? " + 1" : "");
  for (const Expr &expr : proposer.outline.program.exprs) {
    StringRef address = textAt(expr.source.origin);
    if (expr.op != Op::Address || !encloses(start.syncOperation.callText, address) ||
        encloses(start.syncOperation.objectArgumentText, address))
      continue;
    const Variable &variable = proposer.outline.program.variables[expr.variable];
    if (!loop->assignedNames.contains(variable.name) && none_of(proposer.raceSites, [&](const SymptomSite &site) {
          return site.symptom->variable == expr.variable && site.symptom->isWrite &&
                 proposer.containsAnySite(site, *loop);
        }))
      continue;
    Rewriter rewriter(proposer.outline);
    std::string name = rewriter.freshName(variable.name + "_copies");
    std::string declaration = arrayDeclarationLike(proposer, variable, (Twine(name) + "[" + length + "]").str());
    std::string element = name + "[" + test->operands[0]->name.str() + "]";
    if (declaration.empty() || !address.contains(variable.name))
      continue;
    rewriter.insertBefore(*loop, declaration);
    rewriter.insertBefore(start, element + " = " + variable.name + ";");
    rewriter.replaceText(address.substr(address.rfind(variable.name), variable.name.size()), element);
    proposer.addProposal(rewriter, price::ObviousOmission, "give each thread its own copy of " + quote(variable.name),
                         start);
  }
}

void proposeVariableEdits(Proposer &proposer) {
  std::set<VarId> racy;
  for (const SymptomSite &site : proposer.raceSites)
    if (VarId id = site.symptom->variable; id != None && racy.insert(id).second)
      proposeAtomicVariable(proposer, id);
  for (const StatementNode *node : proposer.editableStatements) {
    if (node->isSyncCall(CreatesThread))
      proposePerThreadArgumentCopy(proposer, *node);
    if (Rewriter rewriter(proposer.outline);
        node->syncRoles == IsAtomic && rewriteAsCompoundAssignment(*node, rewriter))
      proposer.addProposal(rewriter, price::ObviousOmission, "do " + quote(node->text) + " in one step", *node);
  }
}

} // namespace tenon::seq::sync
