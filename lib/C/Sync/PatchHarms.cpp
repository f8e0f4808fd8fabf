//===- PatchHarms.cpp - What a patch makes worse although all goals hold --===//

#include "PatchHarms.h"

#include "Sections.h"

using namespace llvm;

namespace tenon::seq::sync {

/// A statement and the calls around it, from the inside out.
using Chain = std::vector<const Node *>;

/// The same chain in the other version. It has null for a statement that is not there.
static Chain counterpartsOf(Chain chain, const ProgramVersions &code) {
  for (const Node *&node : chain)
    node = code.counterpartOf(*node);
  return chain;
}

static bool hasPlaceAt(const Symptom &symptom, const Node *node, const CodeOutline &outline) {
  Chain chain = outline.nodesAt(symptom.calls);
  return node && !chain.empty() && chain.front() == node;
}

std::vector<Harm> findStuckThreads(const SurveyedVersions &versions) {
  const ProgramVersions &code = versions.code;
  bool knowsStuck = versions.before.isComplete && !versions.before.violates(CheckKind::Deadlock);
  std::vector<Harm> harms;
  if (versions.after.mayPoll)
    harms.push_back({MayPollSentence, knowsStuck && versions.before.canSpin && !versions.before.mayPoll});
  for (const Symptom &stuck : versions.after.stuck) {
    Chain chain = code.now.nodesAt(stuck.calls);
    if (chain.empty()) {
      harms.push_back({"a thread can get stuck", versions.before.stuck.empty()});
      continue;
    }
    // Any statement of a loop may stand for a thread that spins in it.
    const Node *place = chain.front(), *old = code.counterpartOf(*place);
    const Node *loop = place->isLoop() ? place : place->loop();
    const Node *oldLoop = loop && !place->operation.role ? code.counterpartOf(*loop) : nullptr;
    auto isHere = [&](const Symptom &symptom) {
      return hasPlaceAt(symptom, old, code.old) ||
             (oldLoop && any_of(oldLoop->all(), [&](const Node *part) { return hasPlaceAt(symptom, part, code.old); }));
    };
    // A thread may be meant to rest for ever, unless it waits for a lock or has been a part of the deadlock.
    bool wasInDeadlock = any_of(versions.before.symptoms, [&](const Symptom &symptom) {
      return symptom.goal == CheckKind::Deadlock && isHere(symptom);
    });
    bool mayHaveRested = knowsStuck ? any_of(versions.before.stuck, isHere) : old || oldLoop;
    harms.push_back(
        {"a thread can get stuck at " + describe(*place), place->is(Locks) || wasInDeadlock || !mayHaveRested});
  }
  return harms;
}

std::vector<Harm> findAbandonedThreads(const ThreadSurvey &before, const ThreadSurvey &after) {
  bool hadDeadlock = before.violates(CheckKind::Deadlock), knowsEnds = before.isComplete && before.canEnd;
  std::vector<Harm> harms;
  for (const AbandonedThread &left : after.abandoned) {
    auto isAlike = [&](const AbandonedThread &old) {
      return old.routine == left.routine && old.obstacle == left.obstacle;
    };
    // An idle server waits at the end too. If no run has ended before, only a join shows that a thread was meant to
    // end.
    bool wasJoined = before.joinedInVain.contains(left.routine);
    if (any_of(before.abandoned, isAlike) || !(hadDeadlock || knowsEnds || wasJoined))
      continue;
    bool isCertain = left.obstacle == Obstacle::Lock || wasJoined || (hadDeadlock && knowsEnds);
    std::string sentence = "the program can now end while a thread still ";
    sentence += isCertain ? "hangs" : "waits";
    if (!left.calls.empty())
      sentence += " at " + quote(textAt(left.calls.front()));
    harms.push_back({sentence, isCertain});
  }
  return harms;
}

/// The objects of the sections of the text around a chain that a statement with this role opens.
static std::set<StringRef> sectionsAround(const Chain &chain, unsigned role) {
  std::set<StringRef> objects;
  for (const Node *node : chain)
    for (const Node *taker : node ? bodyAround(*node).all() : Chain())
      if (taker->is(role) && takerOf(*node, taker->operation.object) == taker && (taker->is(Locks) || giverOf(*taker)))
        objects.insert(taker->operation.object);
  return objects;
}

static size_t countSections(const Chain &chain, unsigned role) {
  return sectionsAround(chain, role).size();
}

/// The most locks that the old version held at the chain, or else at its first statement, if a run was seen there.
static std::optional<unsigned> locksBefore(const Chain &chain, Exposure::Kind kind, const SurveyedVersions &versions) {
  std::optional<unsigned> atChain, atPlace;
  for (const Exposure &exposure : versions.before.exposures) {
    Chain other = versions.code.old.nodesAt(exposure.calls);
    if (exposure.kind != kind || other.empty() || other.front() != chain.front())
      continue;
    atPlace = std::max(atPlace.value_or(0), exposure.locks);
    if (other == chain)
      atChain = std::max(atChain.value_or(0), exposure.locks);
  }
  return atChain || !is_contained(chain, nullptr) ? atChain : atPlace;
}

std::vector<Harm> findExposures(const SurveyedVersions &versions) {
  std::vector<Harm> harms;
  for (const Exposure &exposure : versions.after.exposures) {
    Chain now = versions.code.now.nodesAt(exposure.calls);
    if (now.empty())
      continue;
    Chain old = counterpartsOf(now, versions.code);
    // The text has to tell where the fault has kept all runs away, and which semaphores serve as locks.
    std::optional<unsigned> known = locksBefore(old, exposure.kind, versions);
    bool hasMore = known ? exposure.locks > *known
                         : exposure.locks && (!old.front() || countSections(now, Locks) > countSections(old, Locks));
    bool takesSemaphore = now.front()->is(CountsDown) && giverOf(*now.front());
    if (!hasMore && (takesSemaphore || countSections(now, CountsDown) <= countSections(old, CountsDown)))
      continue;
    bool isCallback = exposure.kind == Exposure::Kind::Callback;
    harms.push_back({(isCallback ? "the callback " : "the wait ") + describe(*now.front()) + " comes under a lock"});
  }
  return harms;
}

static bool hasPart(const ast::CExpr *whole, const ast::CExpr &wanted) {
  std::vector<const ast::CExpr *> parts;
  flatten(whole, parts);
  return any_of(parts, [key = keyOf(wanted, Detail::Exact)](const ast::CExpr *part) {
    return keyOf(*part, Detail::Exact) == key;
  });
}

/// Whether a place can make a condition false by its own value, and not only as an index or an argument.
static bool decides(const ast::CExpr &place, const ast::CExpr *condition) {
  if (!condition)
    return false;
  bool passesOn = is_contained({ExprForm::Unary, ExprForm::Step, ExprForm::Cast}, condition->kind) ||
                  (condition->kind == ExprForm::Binary && condition->binaryOp != ast::BinaryOperator::Or);
  return keyOf(*condition, Detail::Exact) == keyOf(place, Detail::Exact) ||
         (passesOn && any_of(condition->operands, [&](const ast::CExpr *operand) { return decides(place, operand); }));
}

bool advancesItself(const Node &loop) {
  auto advances = [&](const ast::CExpr *expr) {
    if (expr->kind != ExprForm::Step && expr->kind != ExprForm::Assign)
      return false;
    const ast::CExpr &place = *expr->operands.front();
    return decides(place, loop.syntax->expr) &&
           (expr->kind == ExprForm::Step || expr->isCompound || hasPart(expr->operands.back(), place));
  };
  return loop.isLoop() && any_of(loop.all(), [&](const Node *part) { return any_of(part->expressions, advances); });
}

/// Whether a statement repeats something, and may need another thread to come to an end. A wait for a condition
/// variable would be among the exposures.
static bool mayPoll(const Node &node, const Program &program) {
  bool repeats = any_of(node.statements, [&](StmtId id) {
    const Stmt &statement = program.stmt(id);
    return statement.leadsBack ||
           (statement.kind == StmtKind::Loop && (statement.expr == None || truthOf(program, statement.expr) != false));
  });
  return repeats && !(node.roles & Waits) && !advancesItself(node);
}

/// Counts the locks around a statement that a loop, which it is or calls, does not give back and take again. Both may
/// be null.
static size_t countKeptLocks(const Node *statement, const Node *loop) {
  Chain parts = loop ? loop->all() : Chain();
  return count_if(sectionsAround({statement}, Takes), [&](StringRef object) {
    return none_of(parts, [&](const Node *part) { return part->is(Takes, object); });
  });
}

std::vector<Harm> findLockedLoops(const SurveyedVersions &versions) {
  const ProgramVersions &code = versions.code;
  if (versions.after.isComplete)
    return {};
  auto isSuspect = [&](const Node *node) { return mayPoll(*node, code.now.program); };
  std::vector<Harm> harms;
  for (const Node &now : code.now.nodes) {
    if ((now.calls.empty() && !isSuspect(&now)) || !countSections({&now}, Takes))
      continue;
    Chain places{&now};
    for (const Node *callee : code.now.calleesOf({&now}))
      append_range(places, callee->all());
    auto isNewlyLocked = [&](const Node *loop) {
      return isSuspect(loop) &&
             countKeptLocks(&now, loop) > countKeptLocks(code.counterpartOf(now), code.counterpartOf(*loop));
    };
    if (auto loop = find_if(places, isNewlyLocked); loop != places.end())
      harms.push_back({"the loop " + describe(**loop) +
                       " comes under a lock, and there are too many runs to tell whether it waits there for ever"});
  }
  return harms;
}

/// Whether the value of one statement decides what a later one of the same function does.
static bool flowsTo(const Node &source, const Node &target) {
  if (source.form == Form::If && encloses(source.text, target.text))
    return true;
  if (!source.children.empty() || !source.precedes(target))
    return &source == &target;
  // A statement that writes memory may leave its result behind any of its pointers.
  Names copies = source.effects & WritesMemory ? source.mentioned : Names();
  copies.insert(source.assigned.begin(), source.assigned.end());
  for (const Node *node : bodyAround(source).all()) {
    if (!source.precedes(*node) || !node->precedes(target))
      continue;
    if (node->form == Form::If && encloses(node->text, target.text) &&
        haveCommonName(namesIn(node->syntax->expr), copies))
      return true;
    if (node->children.empty() && haveCommonName(node->mentioned, copies))
      copies.insert(node->assigned.begin(), node->assigned.end());
  }
  return haveCommonName(target.mentioned, copies);
}

/// Whether some lock is held from one statement to the other. The callers are those of their function.
static bool shareSection(const Node &first, const Node &last, ArrayRef<const Node *> callers) {
  if (countSections(callers.vec(), Takes))
    return true;
  Chain all = bodyAround(first).all();
  return any_of(all, [&](const Node *taker) {
    StringRef object = taker->operation.object;
    auto interrupts = [&](const Node *node) {
      return node->is(Takes, object) && first.precedes(*node) && node->precedes(last);
    };
    return taker->is(Takes) && takerOf(first, object) == taker && takerOf(last, object) && none_of(all, interrupts);
  });
}

/// Whether both statements may access the same part of their object.
static bool haveSameMember(const Node &reader, const Node &writer) {
  auto isMember = [](const ast::CExpr *expr) { return expr->kind == ExprForm::Member; };
  return none_of(writer.expressions, isMember) || haveCommonName(reader.mentioned, writer.assigned);
}

static std::optional<Harm> splitOf(const Symptom &read, const Symptom &write, const ProgramVersions &code) {
  Chain reading = code.old.nodesAt(read.calls), writing = code.old.nodesAt(write.calls), callers;
  if (reading.empty() || writing.empty() || reading == writing || !haveSameMember(*reading.front(), *writing.front()))
    return std::nullopt;
  while (reading.size() > 1 && writing.size() > 1 && reading.back() == writing.back() &&
         reading.end()[-2]->function == writing.end()[-2]->function) {
    callers.push_back(reading.back());
    reading.pop_back();
    writing.pop_back();
  }
  const Node &source = *reading.back(), &target = *writing.back();
  const Node *first = code.twinOf(source), *last = code.twinOf(target);
  if (source.function != target.function || !first || !last || !flowsTo(source, target) ||
      shareSection(*first, *last, counterpartsOf(callers, code)))
    return std::nullopt;
  std::string where = first == last ? "within " : "between " + quote(first->text) + " and ";
  return Harm{"another thread can still come " + where + describe(*last) + ", so an update may be lost", false};
}

std::vector<Harm> findSplitUpdates(const SurveyedVersions &versions) {
  const Program &program = versions.code.old.program;
  std::vector<Harm> harms;
  for (const Symptom &write : versions.before.symptoms) {
    const Variable *variable = write.variable == None ? nullptr : &program.variables[write.variable];
    bool isCompared = variable && variable->function == None && variable->isScalar() && !variable->type.isPointer() &&
                      versions.after.canEnd;
    if (write.goal != CheckKind::Race || !write.isWrite || isCompared)
      continue;
    for (const Symptom &read : versions.before.symptoms)
      if (read.goal == CheckKind::Race && !read.isWrite && read.variable == write.variable && read.block == write.block)
        if (std::optional<Harm> harm = splitOf(read, write, versions.code))
          harms.push_back(std::move(*harm));
  }
  return harms;
}

} // namespace tenon::seq::sync
