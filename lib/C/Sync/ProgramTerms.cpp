//===- ProgramTerms.cpp - Constants, assumptions and marks ----------------===//

#include "ProgramQuestion.h"

#include "tenon/Support/AllowComments.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

namespace {

using Expressions = std::vector<const ast::CExpr *>;

/// A variable or a constant of an enumeration, with what its declaration says.
struct Declared {
  const ast::CName *name;
  const ast::CType *type; ///< It is null in an enumeration.
  Expressions sizes, values;
  StringRef initial; ///< The text behind the `=`.
};

/// Compares the constants of two versions.
class ConstantComparison {
public:
  explicit ConstantComparison(const ProgramVersions &versions);
  void report(ChangesOfQuestion &changes) const;

private:
  /// What the uses of one typed constant say about it.
  struct Changed {
    StringRef old = {}, now = {};
    std::string subject = {};
    bool isRaised = false, sizes = false, isAsserted = false;
  };
  Changed &note(ConstantPair pair, const std::string &subject);
  void noteUses(const Node &node);
  void compare(const Node &old, const Node &now);
  void compare(const Declared &old, const Declared &now);

  const ProgramVersions &versions;
  Names variables; ///< These change after their declaration, or have their address taken.
  Names asserted, sizing;
  MapVector<const char *, Changed> found; ///< By their places in the new text.
};

} // namespace

static bool startsThreads(const Node &node) {
  return node.isLoop() && node.roles & Creates;
}

static void addDeclared(const ast::CDeclaration &declaration, StringRef function,
                        std::map<std::string, Declared> &all) {
  if (declaration.base.enumeration && declaration.base.isDefinition)
    for (const ast::CConstant &constant : declaration.base.enumeration->constants) {
      Declared one{&constant.name, nullptr, {}, {}, constant.value ? textAt(constant.value->source.range) : ""};
      flatten(constant.value, one.values);
      all.emplace((function + ":" + constant.name.name).str(), one);
    }
  auto add = [&](const ast::CDeclarator &item, const Twine &scope) {
    Declared one{&item.name, &item.type, {}, {}, item.initial ? textAt(item.initial->range) : ""};
    for (const ast::CType *type = &item.type; type; type = type->inner)
      if (type->kind == ast::CType::Kind::Array)
        flatten(type->size, one.sizes);
    flatten(item.initial, one.values);
    all.emplace((scope + item.name.name).str(), one);
  };
  if (declaration.base.record && declaration.base.isDefinition)
    for (const ast::CDeclarator &member : declaration.base.record->members)
      add(member, declaration.base.record->tag + ".");
  for (const ast::CDeclarator &item : declaration.items)
    if (!declaration.isExtern)
      add(item, function + ":");
}

/// The declarations by their scopes and names.
static std::map<std::string, Declared> declaredIn(const CodeOutline &outline) {
  std::map<std::string, Declared> all;
  for (const ast::CFile &file : outline.frontend.files())
    for (const ast::CExternal &item : file.items)
      if (item.declaration)
        addDeclared(*item.declaration, "", all);
  for (const Node &node : outline.nodes)
    addDeclared(node.syntax->declaration, node.function->name.name, all);
  return all;
}

void ConstantComparison::noteUses(const Node &node) {
  if (node.children.empty() && node.form != Form::Declare)
    variables.insert(node.assigned.begin(), node.assigned.end());
  for (const ast::CExpr *expr : node.expressions)
    if (expr->kind == ExprForm::Address || expr->kind == ExprForm::Step || expr->kind == ExprForm::Assign)
      variables.merge(namesIn(expr->operands.front()));
  if (isAssertion(node))
    asserted.merge(versions.old.namesWithCallees(node));
  if (startsThreads(node))
    sizing.merge(namesIn(node.syntax->expr));
}

ConstantComparison::Changed &ConstantComparison::note(ConstantPair pair, const std::string &subject) {
  StringRef now = textAt(pair.now->source.origin);
  Changed &changed = found[now.begin()];
  if (changed.subject.empty())
    changed = {textAt(pair.old->source.origin), now, subject,
               pair.old->kind == ExprForm::Integer && pair.now->kind == ExprForm::Integer &&
                   pair.old->value < pair.now->value};
  return changed;
}

/// A number within a statement belongs to the program, unless it has a name, bounds a loop or says what to do.
void ConstantComparison::compare(const Node &old, const Node &now) {
  // The count of a semaphore or of a barrier is synchronization.
  if (old.operation.role && !old.is(Creates))
    return;
  bool isBound = old.form == Form::For || (old.isLoop() && !(old.roles & Waits) && !old.assigned.empty());
  bool givesWork = old.form == Form::Expression && (old.effects & CallsOwn || old.is(Creates));
  for (ConstantPair pair : differentConstants(old.expressions, now.expressions)) {
    bool isNamed = !encloses(old.text, textAt(pair.old->source.origin));
    if (!isNamed && !isBound && !givesWork && !isAssertion(old))
      continue;
    // As an argument, `NULL` says the same as `0`.
    auto isZero = [](const ast::CExpr *constant) {
      return constant->kind == ExprForm::Integer && constant->value == 0;
    };
    if (givesWork && isZero(pair.old) && isZero(pair.now))
      continue;
    Changed &changed = note(pair, describe(old));
    changed.sizes |= startsThreads(old) && encloses(old.condition(), textAt(pair.old->source.range));
    changed.isAsserted |= isAssertion(old);
  }
}

void ConstantComparison::compare(const Declared &old, const Declared &now) {
  StringRef name = old.name->name;
  for (ConstantPair pair : differentConstants(old.sizes, now.sizes))
    note(pair, "the length of " + quote(name)).sizes = true;
  bool isNumber = !old.type || old.type->kind == ast::CType::Kind::Integer || old.type->kind == ast::CType::Kind::Bool;
  if (!asserted.contains(name) && (variables.contains(name) || !isNumber))
    return;
  std::string subject = (variables.contains(name) ? "the initial value of " : "the constant ") + quote(name);
  for (ConstantPair pair : differentConstants(old.values, now.values))
    note(pair, subject).sizes |= sizing.contains(name) && !variables.contains(name);
  // Outside of functions, a variable without an initial value starts with 0.
  bool isGlobal = old.type && !versions.old.nodeAt(old.name->source.range.Start);
  if (!isGlobal || !isNumber || old.initial.empty() == now.initial.empty() || old.initial == "0" || now.initial == "0")
    return;
  if (StringRef typed = textAt(now.name->source.range); now.initial.empty())
    found[typed.begin()] = {between(old.name->source.range.Start.getPointer(), old.initial.end()), typed, subject};
  else
    found[now.initial.begin()] = {"0", now.initial, subject};
}

ConstantComparison::ConstantComparison(const ProgramVersions &versions) : versions(versions) {
  std::map<std::string, Declared> old = declaredIn(versions.old), now = declaredIn(versions.now);
  for (const Node &node : versions.old.nodes)
    noteUses(node);
  for (const Declared &one : make_second_range(old))
    for (const ast::CExpr *size : one.sizes)
      sizing.merge(namesIn(size));
  for (const auto &[key, one] : old)
    if (auto other = now.find(key); other != now.end())
      compare(one, other->second);
  for (const Node &node : versions.old.nodes)
    if (const Node *twin = versions.twinOf(node))
      compare(node, *twin);
}

void ConstantComparison::report(ChangesOfQuestion &changes) const {
  using enum ChangeOfQuestion::Effect;
  for (const Changed &changed : make_second_range(found)) {
    bool isLarger = changed.isRaised && changed.sizes;
    if (changed.isAsserted && !isLarger) {
      changes.push_back({Other, "the new text changes or removes an assertion"});
      continue;
    }
    changes.push_back({isLarger ? Fair : Easier,
                       "it writes " + quote(changed.now) + " for " + quote(changed.old) + " in " + changed.subject,
                       [changed](Rewriter &rewriter) { rewriter.replaceText(changed.now, changed.old.str()); }});
  }
}

/// A loop that counts its rounds may get fewer by any change of its head.
static void findChangedBounds(const ProgramVersions &versions, ChangesOfQuestion &changes) {
  auto headOf = [](const Node &loop) { return between(loop.text.begin(), loop.children.front()->text.begin()); };
  for (const Node &old : versions.old.nodes) {
    const Node *now = versions.counterpartOf(old);
    if (old.form != Form::For || !old.syntax->step || !now || versions.twinOf(old) || old.children.empty() ||
        now->children.empty())
      continue;
    // A head that reads what other threads write is a part of the program.
    if (any_of(versions.old.nodes, [&](const Node &other) {
          return other.children.empty() && other.effects & WritesMemory && other.function != old.function &&
                 haveCommonName(other.assigned, namesIn(old.syntax->expr));
        }))
      continue;
    changes.push_back(
        {ChangeOfQuestion::Effect::Easier, "it changes the rounds of " + describe(old),
         [from = headOf(*now), to = headOf(old).str()](Rewriter &rewriter) { rewriter.replaceText(from, to); }, now});
  }
}

/// Whether the statement jumps over an assertion of both versions, without an `if` that is a guard of that.
static bool evadesAssertion(const Node &jump, const ProgramVersions &versions) {
  const Node *branch = &jump;
  while (branch->parent && branch->parent->form != Form::If)
    branch = branch->parent;
  return jump.isJump() && any_of(bodyAround(jump).all(), [&](const Node *node) {
           return isAssertion(*node) && versions.twinOf(*node) && jump.precedes(*node) && passesOver(jump, *node) &&
                  encloses(branch->text, node->text);
         });
}

/// What decides, apart from an `if`, whether a run takes the jump or comes to an assertion, in a form that can be
/// compared: the loops around the jump, and the switches, labels, jumps and assertions of its function in their order.
static std::string waysTo(const Node &jump) {
  std::string ways;
  for (const Node *part : bodyAround(jump).all())
    if (part->isLoop()
            ? encloses(part->text, jump.text)
            : part->isJump() || isAssertion(*part) || is_contained({Form::Switch, Form::Case, Form::Label}, part->form))
      ways += keyOf(*part, Detail::Exact);
  return ways;
}

/// An assumption, a failure that is no violation, and a way around an assertion take runs away.
static void findNewAssumptions(const ProgramVersions &versions, ChangesOfQuestion &changes) {
  for (const Node &now : versions.now.nodes) {
    bool evades = evadesAssertion(now, versions);
    if (!now.assumes && !(now.mayExit && !now.asserts && (isAssertion(now) || !now.fails)) && !evades)
      continue;
    const Node *old = versions.counterpartOf(now);
    if (versions.twinOf(now) && differentConstants(old->expressions, now.expressions).empty() &&
        (!evades || (evadesAssertion(*old, versions) && waysTo(*old) == waysTo(now))))
      continue;
    std::string code = old && old->assumes ? old->text.str() : ";";
    changes.push_back({ChangeOfQuestion::Effect::Easier, "it leaves runs out with " + describe(now),
                       [&now, code](Rewriter &rewriter) { rewriter.replaceText(now.text, code); }});
  }
}

/// The name that marks a race, wherever it stands in a line that the other version does not have.
static std::vector<StringRef> marksOnlyIn(const CodeOutline &version, const CodeOutline &other, StringRef name) {
  std::multiset<StringRef> known;
  for (const SourceFile &file : other.files)
    for (StringRef line : split(file.text, '\n'))
      if (line.contains(name))
        known.insert(line.trim());
  std::vector<StringRef> marks;
  for (const SourceFile &file : version.files)
    for (StringRef line : split(file.text, '\n'))
      if (line.contains(name) && known.extract(line.trim()).empty())
        marks.push_back(line.substr(line.find(name), name.size()));
  return marks;
}

/// A mark can come to cover an access or a variable because it is new, or because either has moved.
static void findNewMarks(const ProgramVersions &versions, ChangesOfQuestion &changes) {
  StringRef name = warningName(Warning::DataRace);
  AllowComments old(versions.old.frontend.sourceManager()), now(versions.now.frontend.sourceManager());
  auto covers = [&](const AllowComments &comments, StringRef text) {
    return comments.silences({Severity::Remark, SourceSpan::of(text).range, "", {}, name});
  };
  bool hasMoved = any_of(versions.now.nodes, [&](const Node &node) {
    const Node *earlier = versions.counterpartOf(node);
    return earlier && node.effects & UsesMemory && !node.operation.role && covers(now, node.text) &&
           !covers(old, earlier->text);
  });
  std::map<std::string, Declared> declared = declaredIn(versions.old);
  for (const auto &[key, later] : declaredIn(versions.now))
    if (auto earlier = declared.find(key); earlier != declared.end())
      hasMoved |=
          covers(now, textAt(later.name->source.range)) && !covers(old, textAt(earlier->second.name->source.range));
  std::vector<StringRef> marks = marksOnlyIn(versions.now, versions.old, name);
  // A marked line may be edited, as long as no mark is added and none covers more.
  if (!hasMoved && marks.size() <= marksOnlyIn(versions.old, versions.now, name).size())
    return;
  changes.push_back({ChangeOfQuestion::Effect::Easier, "it marks a race as intended"});
  if (!marks.empty())
    changes.back().undo = [marks](Rewriter &rewriter) {
      for (StringRef mark : marks)
        rewriter.replaceText(mark, "");
    };
}

void findChangedTerms(const ProgramVersions &versions, ChangesOfQuestion &changes) {
  ConstantComparison(versions).report(changes);
  findChangedBounds(versions, changes);
  findNewAssumptions(versions, changes);
  findNewMarks(versions, changes);
}

} // namespace tenon::seq::sync
