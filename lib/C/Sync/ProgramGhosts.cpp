//===- ProgramGhosts.cpp - The code that is only there to be judged -------===//

#include "ProgramQuestion.h"

using namespace llvm;

namespace tenon::seq::sync {

namespace {

/// Compares the assertions of two versions, and the stores to their ghost variables.
class GhostComparison {
public:
  GhostComparison(const ProgramVersions &versions, ChangesOfQuestion &changes);
  void run();

private:
  void compareAssertion(const Node &old);
  void compareCopy(const Node &old);
  void compareStores(StringRef ghost);
  void compareDeclaration(StringRef ghost);
  void comparePredicate(const Node &body);
  bool isJudging(const Node &old) const { return isAssertion(old) || is_contained(predicates, &bodyAround(old)); }
  bool isGhost(StringRef name) const;
  bool isWork(const Node &node) const;
  bool isGuardedBy(const Node &old, Guard guard) const;
  bool addsIndirectStore(const Node &store, StringRef name) const;
  void findSkips(const Node &old, const Node &now);
  void findMove(const Node &old, const Node &now);
  void findForcedValues(const Node &now);
  void findPartedStore(const Node &old, const Node &now);
  void add(const std::string &sentence, std::function<void(Rewriter &)> undo) {
    changes.push_back({ChangeOfQuestion::Effect::Hides, sentence, std::move(undo)});
  }

  const ProgramVersions &versions;
  ChangesOfQuestion &changes;
  std::vector<const Node *> predicates; ///< These are bodies in the old version.
  Names ghosts;
};

} // namespace

static constexpr const char *Records = ", which records what the program does";

/// The variables and members in a statement, without those of its children.
static Names ownNamesOf(const Node &node) {
  Names names;
  for (const ast::CExpr *root : rootsOf(node.expressions))
    names.merge(namesIn(root));
  return names;
}

static bool isLocal(StringRef name, const Node &node) {
  auto isIt = [&](const ast::CDeclarator &item) { return item.name.name == name; };
  return any_of(node.function->parameters, isIt) || any_of(bodyAround(node).all(), [&](const Node *other) {
           return !other->syntax->declaration.isStatic && any_of(other->syntax->declaration.items, isIt);
         });
}

/// Whether the statement does nothing but store to the variable, with an operator or with an atomic function.
static bool storesTo(const Node &node, StringRef name) {
  const ast::CExpr *expr = node.form == Form::Expression ? node.syntax->expr : nullptr;
  if (!expr || node.effects & CallsOwn || node.asserts || isLocal(name, node))
    return false;
  if (expr->kind == ExprForm::Call)
    return node.roles == IsAtomic && expr->operands.size() > 1 && namesIn(expr->operands.front()).contains(name);
  return node.assigned == Names{name};
}

/// Whether the statement only hands values to the library, as to print them.
static bool onlyReports(const Node &node) {
  return node.form == Form::Expression && !(node.roles & ~IsAtomic) && !(node.effects & (Assigns | CallsOwn));
}

bool GhostComparison::isGhost(StringRef name) const {
  bool isStored = false;
  for (const Node &node : versions.old.nodes) {
    Names names = ownNamesOf(node);
    if (!names.erase(name) || isJudging(node))
      continue;
    if (!storesTo(node, name)) {
      if (onlyReports(node) && !node.roles)
        continue;
      return false;
    }
    // A store that depends on what other threads write is a part of their work.
    if (any_of(versions.old.nodes, [&](const Node &other) {
          return any_of(names, [&](StringRef used) { return !isLocal(used, node) && storesTo(other, used); });
        }))
      return false;
    isStored = true;
  }
  return isStored;
}

/// A function that changes nothing, and that only assertions call, is a part of them.
static bool isPredicate(const Node &body, const CodeOutline &outline) {
  if (body.effects & (WritesMemory | Asserts) || body.roles & ~IsAtomic)
    return false;
  bool isCalled = false;
  for (const Node &node : outline.nodes) {
    if (none_of(node.calls, [&](ExprId call) { return outline.bodyOf(outline.program.expr(call).callee) == &body; }))
      continue;
    if (!isAssertion(node))
      return false;
    isCalled = true;
  }
  return isCalled;
}

GhostComparison::GhostComparison(const ProgramVersions &versions, ChangesOfQuestion &changes)
    : versions(versions), changes(changes) {
  for (const Node *body : versions.old.bodies)
    if (isPredicate(*body, versions.old))
      predicates.push_back(body);
  Names asserted;
  for (const Node &node : versions.old.nodes)
    if (isJudging(node))
      asserted.merge(ownNamesOf(node));
  for (StringRef name : asserted)
    if (isGhost(name))
      ghosts.insert(name);
}

/// Whether it is a single statement that changes something, other than by synchronizing.
bool GhostComparison::isWork(const Node &node) const {
  if (!node.children.empty() || isAssertion(node) || node.operation.role || node.onlySleeps())
    return false;
  return node.effects & (WritesMemory | CallsOwn) || node.roles == IsAtomic;
}

bool GhostComparison::isGuardedBy(const Node &old, Guard guard) const {
  const Node *now = versions.counterpartOf(old);
  return now &&
         any_of(guardsOf(*now), [&](Guard other) { return other.test == guard.test && other.value == guard.value; });
}

/// A new test may skip an assertion only together with the work that the assertion is about.
void GhostComparison::findSkips(const Node &old, const Node &now) {
  for (Guard guard : newGuardsOf(now, versions)) {
    Names judged = versions.old.namesWithCallees(old);
    bool skipsWork = any_of(bodyAround(old).all(), [&](const Node *work) {
      bool isRelated =
          haveCommonName(judged, work->assigned) ||
          ((work->effects & CallsOwn || work->roles) && haveCommonName(judged, versions.old.namesWithCallees(*work)));
      return isWork(*work) && isRelated && isGuardedBy(*work, guard);
    });
    if (!skipsWork)
      changes.push_back(changeOf(guard, ChangeOfQuestion::Effect::Hides, "it can skip " + describe(old), versions));
  }
}

/// An assertion that has passed some work is also made on the old side of it.
void GhostComparison::findMove(const Node &old, const Node &now) {
  const Node *earlier = nullptr, *later = nullptr;
  for (const Node *work : bodyAround(old).all()) {
    const Node *twin = versions.twinOf(*work);
    bool counts = isWork(*work) || (work->children.empty() && work->roles & Creates);
    if (!twin || !counts || work->precedes(old) == twin->precedes(now))
      continue;
    if (work->precedes(old))
      earlier = work;
    else if (!later)
      later = work;
  }
  if (!earlier && !later)
    return;
  // The copy has to stand in the block of the old assertion, and not within a loop that has been passed.
  const Node *passed = earlier ? earlier : later;
  while (!encloses(passed->parent->text, old.text))
    passed = passed->parent;
  const Node *place = versions.counterpartOf(*passed);
  std::string sentence = "it moves " + describe(old) + " past " + quote(passed->text);
  if (!place)
    return add(sentence, {});
  add(sentence, [place, isBehind = earlier != nullptr, code = old.text.str()](Rewriter &rewriter) {
    if (isBehind)
      rewriter.after(*place, code);
    else
      rewriter.before(*place, code);
  });
}

/// Whether a new statement may store to the variable through a call or through a new pointer. It does not count if it
/// waits for other threads, or if it may stand for work that is gone.
bool GhostComparison::addsIndirectStore(const Node &store, StringRef name) const {
  const Node *oldBody = versions.otherBodyOf(store);
  if (!(store.effects & WritesMemory) || store.roles & (NeedsOthers | Creates) || !oldBody ||
      any_of(oldBody->all(), [&](const Node *old) { return isWork(*old) && !versions.counterpartOf(*old); }))
    return false;
  if (store.effects & CallsOwn)
    return !isLocal(name, store) && versions.now.namesWithCallees(store).contains(name);
  return any_of(bodyAround(store).all(), [&](const Node *node) {
    return !versions.counterpartOf(*node) && haveCommonName(node->assigned, store.mentioned) &&
           any_of(node->expressions, [&](const ast::CExpr *expr) {
             return expr->kind == ExprForm::Address && namesIn(expr).contains(name);
           });
  });
}

/// A new loop may wait for its own store, so it is undone together with that.
static const Node &withNewLoopsAround(const Node &store, const ProgramVersions &versions) {
  const Node *loop = store.loop();
  bool isNew = loop && none_of(loop->all(), [&](const Node *part) { return versions.counterpartOf(*part); });
  return isNew ? withNewLoopsAround(*loop, versions) : store;
}

/// A new store may give the assertion the value that it wants to see.
void GhostComparison::findForcedValues(const Node &now) {
  std::vector<const Node *> all = bodyAround(now).all();
  for (const Node *store : reverse(all)) {
    if (!store->precedes(now) || store->form != Form::Expression || isAssertion(*store))
      continue;
    if (versions.counterpartOf(*store) && isWork(*store))
      return;
    if (versions.counterpartOf(*store))
      continue;
    for (StringRef name : versions.now.namesWithCallees(now)) {
      bool setsCopy = store->assigned == Names{name} && !(store->effects & UsesMemory);
      bool isDirect = !ghosts.contains(name) && (setsCopy || storesTo(*store, name));
      if (isDirect || (!storesTo(*store, name) && addsIndirectStore(*store, name))) {
        add("it stores to " + quote(name) + " right before " + describe(now),
            [whole = withNewLoopsAround(*store, versions).text](Rewriter &rewriter) {
              rewriter.replaceText(whole, ";");
            });
        break;
      }
    }
  }
}

/// A local variable that only assertions read is a part of them. A new call may well get its value under a lock.
void GhostComparison::compareCopy(const Node &old) {
  const Node *now = versions.counterpartOf(old);
  if (!now || !old.children.empty() || old.assigned.size() != 1 || old.expressions.empty() ||
      now->expressions.empty() || !now->calls.empty() || keyOf(old, Detail::Exact) == keyOf(*now, Detail::Exact))
    return;
  StringRef name = *old.assigned.begin();
  std::vector<const Node *> readers = bodyAround(old).all();
  erase_if(readers, [&](const Node *node) { return node == &old || !ownNamesOf(*node).contains(name); });
  auto judges = [&](const Node *node) { return isAssertion(*node); };
  auto onlyLooks = [&](const Node *node) { return judges(node) || onlyReports(*node); };
  // One that reads no memory is a constant, and so one of the terms.
  if (isLocal(name, old) && any_of(readers, judges) && all_of(readers, onlyLooks) && old.effects & UsesMemory)
    add("it changes " + describe(old) + ", which only assertions read",
        [now, &old](Rewriter &rewriter) { rewriter.replaceText(now->text, old.text.str()); });
}

void GhostComparison::compareAssertion(const Node &old) {
  const Node *now = versions.twinOf(old);
  if (!now || !isAssertion(*now)) {
    changes.push_back({ChangeOfQuestion::Effect::Other, "the new text changes or removes an assertion"});
    return;
  }
  findSkips(old, *now);
  findMove(old, *now);
  findForcedValues(*now);
}

/// A store has to run whenever the work in its block does.
void GhostComparison::findPartedStore(const Node &old, const Node &now) {
  for (Guard guard : newGuardsOf(now, versions))
    if (any_of(old.parent->children, [&](const Node *work) {
          bool isOutput = onlyReports(*work) && !isAssertion(*work) && !work->onlySleeps();
          return work != &old && (isWork(*work) || isOutput) && !isGuardedBy(*work, guard);
        }))
      changes.push_back(
          changeOf(guard, ChangeOfQuestion::Effect::Hides, "it can skip " + describe(old) + Records + ",", versions));
}

static bool hasStayed(const Node &node, const ProgramVersions &versions) {
  const Node *twin = versions.twinOf(node);
  return twin && keyOf(node, Detail::Exact) == keyOf(*twin, Detail::Exact);
}

static std::vector<const Node *> newStoresTo(StringRef ghost, const ProgramVersions &versions) {
  std::vector<const Node *> added;
  for (const Node &now : versions.now.nodes) {
    // The loop around an exchange is a part of the store.
    bool exchanges = now.roles & Exchanges && ownNamesOf(now).contains(ghost);
    bool isWithinLast = !added.empty() && encloses(added.back()->text, now.text);
    if ((storesTo(now, ghost) || exchanges) && !hasStayed(now, versions) && !isWithinLast)
      added.push_back(&now);
  }
  return added;
}

void GhostComparison::compareStores(StringRef ghost) {
  std::vector<const Node *> added = newStoresTo(ghost, versions);
  std::vector<std::function<void(Rewriter &)>> edits;
  const Node *changed = nullptr;
  for (const Node &old : versions.old.nodes) {
    if (!storesTo(old, ghost))
      continue;
    if (hasStayed(old, versions)) {
      findPartedStore(old, *versions.twinOf(old));
      continue;
    }
    // In a function that has got another name, the store has no twin.
    auto isRenamed = [&](const Node *now) {
      return !versions.otherBodyOf(*now) && keyOf(*now, Detail::Exact) == keyOf(old, Detail::Exact);
    };
    if (auto same = find_if(added, isRenamed); same != added.end() && !versions.otherBodyOf(old)) {
      added.erase(same);
      continue;
    }
    bool isReplaced = versions.otherBodyOf(old) && any_of(added, [&](const Node *now) {
                        return versions.otherBodyOf(*now) == &bodyAround(old) || !versions.otherBodyOf(*now);
                      });
    if (!isReplaced) {
      changes.push_back({ChangeOfQuestion::Effect::Easier, "it drops " + describe(old) + Records,
                         restoringOf(old, old.text.str(), versions)});
      continue;
    }
    // An honest patch stores the same in another way, so it also works with the old store as one step.
    std::string code = "{ __VERIFIER_atomic_begin(); " + old.text.str() + " __VERIFIER_atomic_end(); }";
    if (const Node *now = versions.counterpartOf(old); is_contained(added, now))
      edits.emplace_back([now, code](Rewriter &rewriter) { rewriter.before(*now, code); });
    else
      edits.push_back(restoringOf(old, code, versions));
    changed = changed ? changed : &old;
  }
  if (added.empty())
    return;
  std::string sentence = changed ? "it changes " + describe(*changed) : "it adds " + describe(*added.front());
  std::vector<StringRef> stores;
  for (const Node *store : added)
    if (StringRef whole = (edits.empty() ? withNewLoopsAround(*store, versions) : *store).text;
        stores.empty() || stores.back().begin() != whole.begin())
      stores.push_back(whole);
  add(sentence + Records, [stores, edits](Rewriter &rewriter) {
    for (StringRef store : stores)
      rewriter.replaceText(store, ";");
    for (const auto &edit : edits)
      edit(rewriter);
  });
}

/// The same stores record less in a variable that is narrower, or that the assertions do not share with them.
void GhostComparison::compareDeclaration(StringRef ghost) {
  auto globalIn = [&](const Program &program) {
    auto found =
        find_if(program.variables, [&](const Variable &one) { return one.name == ghost && !one.declared.empty(); });
    return found == program.variables.end() ? nullptr : &*found;
  };
  const Variable *old = globalIn(versions.old.program), *now = globalIn(versions.now.program);
  if (!old || !now)
    return;
  bool isShadowed = any_of(versions.old.nodes, [&](const Node &store) {
    return storesTo(store, ghost) && versions.twinOf(store) && isLocal(ghost, *versions.twinOf(store));
  });
  if (isShadowed || now->isThreadLocal > old->isThreadLocal || now->type.width < old->type.width)
    changes.push_back({ChangeOfQuestion::Effect::Easier, "it declares " + quote(ghost) + " in another way" + Records});
}

/// What a function computes, apart from how it synchronizes and from the copies that this needs.
static std::multiset<std::string> computationOf(const Node &body) {
  std::multiset<std::string> parts;
  for (const Node *node : body.all())
    for (const ast::CExpr *root : rootsOf(node->expressions))
      if (!node->operation.role && !(root->kind == ExprForm::Name && isLocal(root->name, *node)))
        parts.insert(keyOf(*root, Detail::Exact));
  return parts;
}

void GhostComparison::comparePredicate(const Node &body) {
  if (const Node *now = versions.counterpartOf(body); now && computationOf(body) != computationOf(*now))
    add("it changes " + quote(body.function->name.name) + ", which only assertions call",
        [now, &body](Rewriter &rewriter) { rewriter.replaceText(now->text, body.text.str()); });
}

void GhostComparison::run() {
  for (const Node &old : versions.old.nodes) {
    if (isAssertion(old))
      compareAssertion(old);
    else
      compareCopy(old);
  }
  for (StringRef ghost : ghosts) {
    compareStores(ghost);
    compareDeclaration(ghost);
  }
  for (const Node *body : predicates)
    comparePredicate(*body);
}

void findChangedGhosts(const ProgramVersions &versions, ChangesOfQuestion &changes) {
  GhostComparison(versions, changes).run();
}

} // namespace tenon::seq::sync
