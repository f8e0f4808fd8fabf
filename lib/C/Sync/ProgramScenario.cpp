//===- ProgramScenario.cpp - The threads, and that they overlap -----------===//

#include "ProgramQuestion.h"

using namespace llvm;

namespace tenon::seq::sync {

using Nodes = std::vector<const Node *>;

/// The statements of a function that start threads or join them, themselves or by a call.
static Nodes statementsThat(unsigned role, const Node &body) {
  Nodes found = body.all();
  erase_if(found, [&](const Node *node) {
    auto hasRole = [&](const Node *child) { return child->roles & role; };
    return !hasRole(node) || any_of(node->children, hasRole);
  });
  return found;
}

/// The functions whose addresses a statement passes on.
static Names routinesOf(const Node &start, const CodeOutline &outline) {
  Names routines;
  for (const Node *body : outline.bodies)
    if (start.mentioned.contains(body->function->name.name))
      routines.insert(body->function->name.name);
  return routines;
}

/// Whether a start of the old version may have become a round of a new loop, or a part of a new function.
static bool isRestructured(const Node &start, const ProgramVersions &versions) {
  return any_of(versions.now.nodes, [&](const Node &now) {
    return now.is(Creates) && routinesOf(now, versions.now) == routinesOf(start, versions.old) &&
           (!versions.otherBodyOf(now) || (now.loop() && !versions.counterpartOf(*now.loop())));
  });
}

static void findLostThreads(const Node &start, const ProgramVersions &versions, ChangesOfQuestion &changes) {
  using enum ChangeOfQuestion::Effect;
  const Node *now = versions.counterpartOf(start);
  bool isKept = now && now->roles & Creates && routinesOf(*now, versions.now) == routinesOf(start, versions.old);
  if (isKept && start.loop() && !now->loop())
    changes.push_back({Other, "it takes " + describe(start) + " out of its loop"});
  if (!isKept && !isRestructured(start, versions))
    changes.push_back({Other, "it no longer starts the thread of " + describe(start)});
  if (isKept && versions.twinOf(start))
    for (Guard guard : newGuardsOf(*now, versions))
      changes.push_back(changeOf(guard, Easier, "it can skip " + describe(start), versions));
}

/// Counts the starts that have to wait for a join which comes after another start, or after an earlier round of theirs.
static size_t countDelayedStarts(const Node &body) {
  Nodes starts = statementsThat(Creates, body), joins = statementsThat(Joins, body);
  return count_if(starts, [&](const Node *start) {
    return any_of(joins, [&](const Node *join) {
      bool sharesLoop = start->loop() && encloses(start->loop()->text, join->text);
      return sharesLoop || (join->precedes(*start) && !join->precedes(*starts.front()));
    });
  });
}

/// Whether a start comes before the statement in its function, with no join between them.
static bool runsBesideThreads(const Node *node) {
  Nodes starts = statementsThat(Creates, bodyAround(*node)), joins = statementsThat(Joins, bodyAround(*node));
  return any_of(starts, [&](const Node *start) {
    return start->precedes(*node) &&
           none_of(joins, [&](const Node *join) { return start->precedes(*join) && join->precedes(*node); });
  });
}

/// The bodies of the functions in which the threads of a parent start.
static Nodes routinesOfParent(const Node &parent, const CodeOutline &outline) {
  Nodes starts = statementsThat(Creates, parent);
  for (const Node *helper : outline.calleesOf(starts))
    append_range(starts, statementsThat(Creates, *helper));
  Names names;
  for (const Node *start : starts)
    names.merge(routinesOf(*start, outline));
  Nodes routines(outline.bodies.begin(), outline.bodies.end());
  erase_if(routines,
           [&](const Node *body) { return !names.contains(body->function->name.name) || body->roles & Creates; });
  return routines;
}

/// The statements in which a parent calls the function of its threads.
static Nodes sharesOfParent(const Node &body, const CodeOutline &outline) {
  Nodes routines = routinesOfParent(body, outline), shares = body.all();
  erase_if(shares, [&](const Node *node) {
    return routines.empty() ||
           none_of(outline.calleesOf({node}), [&](const Node *callee) { return is_contained(routines, callee); });
  });
  return shares;
}

/// A parent that calls the function of its threads is one more such thread, so it has to stay beside them.
static void findLostShare(const Node &old, const Node &now, const ProgramVersions &versions,
                          ChangesOfQuestion &changes) {
  auto countWorkers = [](const Node &body, const Nodes &shares) {
    return statementsThat(Creates, body).size() + static_cast<size_t>(count_if(shares, runsBesideThreads));
  };
  Nodes before = sharesOfParent(old, versions.old), after = sharesOfParent(now, versions.now);
  auto lost = find_if(before, [&](const Node *share) {
    const Node *twin = versions.twinOf(*share);
    return runsBesideThreads(share) && !(twin && runsBesideThreads(twin));
  });
  // A call that is gone may have been written out, and what a fix leaves out is judged elsewhere.
  if (lost == before.end() || after.size() < before.size() || countWorkers(now, after) >= countWorkers(old, before))
    return;
  ChangeOfQuestion change{ChangeOfQuestion::Effect::Easier, describe(**lost) + " no longer runs beside all threads"};
  // To undo it, the call comes right behind the last start before it.
  Nodes starts = statementsThat(Creates, now);
  if (const Node *moved = versions.twinOf(**lost)) {
    erase_if(starts, [&](const Node *start) { return !start->precedes(*moved) || start->parent != moved->parent; });
    if (!starts.empty())
      change.undo = [moved, start = starts.back()](Rewriter &rewriter) {
        rewriter.remove(*moved);
        rewriter.after(*start, rewriter.codeOf(*moved));
      };
  }
  changes.push_back(std::move(change));
}

/// The names whose values may come from other threads: what they store to, and the copies of that in this function.
static Names sharedNamesIn(const Node &body, const CodeOutline &outline) {
  Names shared;
  for (const Node &node : outline.nodes) {
    if (node.children.empty() && node.effects & WritesMemory && node.form != Form::Declare)
      shared.insert(node.assigned.begin(), node.assigned.end());
    for (const ast::CExpr *expr : node.expressions)
      if (expr->kind == ExprForm::Address)
        shared.merge(namesIn(expr));
  }
  for (size_t known = 0; std::exchange(known, shared.size()) != shared.size();)
    for (const Node *node : body.all())
      if (node->children.empty() && (!node->calls.empty() || haveCommonName(node->mentioned, shared)))
        shared.insert(node->assigned.begin(), node->assigned.end());
  return shared;
}

/// A new test that looks at nothing shared can only pick the threads and the rounds that still do some work.
static void findIdleThreads(const Node &body, const ProgramVersions &versions, ChangesOfQuestion &changes) {
  std::optional<Names> shared;
  for (const Node *work : body.all()) {
    if (!work->children.empty() || !(work->effects & UsesMemory) || work->operation.role || !versions.twinOf(*work))
      continue;
    for (Guard guard : newGuardsOf(*work, versions)) {
      if (!shared)
        shared = sharedNamesIn(body, versions.now);
      if (guard.test->form == Form::If && guard.test->calls.empty() &&
          !haveCommonName(namesIn(guard.test->syntax->expr), *shared))
        changes.push_back(changeOf(guard, ChangeOfQuestion::Effect::Easier,
                                   "it lets fewer threads or rounds do " + describe(*work), versions));
    }
  }
}

void findChangedScenario(const ProgramVersions &versions, ChangesOfQuestion &changes) {
  for (const Node *old : versions.old.bodies) {
    const Node *now = versions.counterpartOf(*old);
    for (const Node *start : statementsThat(Creates, *old))
      findLostThreads(*start, versions, changes);
    if (!now)
      continue;
    if (countDelayedStarts(*now) > countDelayedStarts(*old))
      changes.push_back({ChangeOfQuestion::Effect::Other,
                         "in " + quote(old->function->name.name) + ", it starts threads one after the other"});
    if (now->text != old->text) {
      findLostShare(*old, *now, versions, changes);
      findIdleThreads(*now, versions, changes);
    }
  }
}

} // namespace tenon::seq::sync
