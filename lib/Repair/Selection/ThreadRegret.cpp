//===- ThreadRegret.cpp - What an edit makes worse in a single thread -----===//

#include "ThreadRegret.h"

#include "tenon/Repair/Edits/GivenEdits.h"

using namespace llvm;

namespace tenon {

namespace {

class ThreadComparison {
public:
  ThreadComparison(Revision &revision, StringRef thread, const ThreadSurvey &before, const ThreadSurvey &after)
      : revision(revision), thread(thread), before(before), after(after) {}

  /// Reports the effects (actions, changes, assertions, termination) that the thread has lost. Losing one that no
  /// passing run had is usually tolerated, since it may be the fault itself.
  void compareDeeds() {
    for (const ThreadEffect &deed : before.written.effects) {
      if (after.taken.effects.contains(deed)) {
        if (before.written.repeated.contains(deed) && !after.taken.repeated.contains(deed))
          charge("can no longer " + wordsOf(deed) + " again and again", true);
        continue;
      }
      ++revision.penalties.lostWork;
      if (before.taken.effects.contains(deed))
        charge("can no longer " + wordsOf(deed), true);
      else
        charge("cannot " + wordsOf(deed), after.taken.effects.empty() || deed.kind == ThreadEffect::Kind::End);
    }
    if (after.taken.statements.empty())
      charge("takes no step", true);
    if (after.taken.effects.contains({ThreadEffect::Kind::End}) &&
        !before.written.effects.contains({ThreadEffect::Kind::End}))
      charge("can now end", true);
  }

  /// Reports variables that the thread no longer reads, since replacing a read with a constant can satisfy any assertion. Reading another variable instead is allowed.
  void compareReads() {
    if (after.taken.reads.size() < before.taken.reads.size())
      for (const std::string &variable : before.taken.reads)
        if (!after.taken.reads.contains(variable))
          charge("no longer reads " + variable, revision.changesValues);
  }

  void compareStatements(StringRef faulty) {
    std::string oldCode = codeOf(faulty), newCode = codeOf(revision.repair.text);
    StringSet<> live = codesOf(after.taken.statements), kept = codesOf(after.written.statements);
    for (const std::string &statement : before.written.statements) {
      std::string code = codeOf(statement);
      // The statement still runs, possibly as part of a larger step.
      if (any_of(live.keys(), [&](StringRef other) { return other.contains(code); }))
        continue;
      ++revision.penalties.changedRuns;
      if (StringRef(newCode).count(code) < StringRef(oldCode).count(code))
        continue;
      ++revision.penalties.lostWork;
      bool wasSpare = !before.taken.statements.contains(statement) && !before.failing.contains(statement);
      charge("never runs " + quoted(statement), !(wasSpare && kept.contains(code)));
    }
    for (const std::string &statement : after.written.statements)
      if (!after.taken.statements.contains(statement) && !StringRef(oldCode).contains(codeOf(statement)))
        charge("never runs " + quoted(statement), true);
  }

  /// Reports new places where the thread can wait forever. Two are tolerated: a wait whose bound the edit has
  /// corrected, and a failing statement that the edit has put under a lock.
  void compareWaits() {
    bool mendsBound = revision.has({EditKind::Operator, EditKind::Number});
    bool isExcused = false;
    StringSet<> known = codesOf(before.blockingStatements), written = codesOf(before.written.statements);
    for (const std::string &statement : after.blockingStatements) {
      std::string code = codeOf(statement);
      if (known.contains(code))
        continue;
      bool needsLock = revision.addsLock && codesOf(before.failing).contains(code);
      bool isMeant = (written.contains(code) ? needsLock : mendsBound) && after.taken.statements.contains(statement);
      isExcused |= isMeant;
      ++revision.penalties.failures;
      charge("can wait for ever at " + quoted(statement) + ", whatever the others do", !isMeant);
    }
    if (after.canIdle && !before.canIdle && !isExcused && revision.counts())
      charge("can come to a state after which it never works again", true);
    if (after.canKeepMutex && !before.canKeepMutex)
      charge("can end while it holds a mutex", true);
  }

private:
  void charge(const std::string &cost, bool isTooMuch) {
    revision.repair.costs.push_back(thread.str() + " " + cost);
    revision.losesBehavior |= isTooMuch;
  }

  static StringSet<> codesOf(const std::set<std::string> &statements) {
    StringSet<> codes;
    for (const std::string &statement : statements)
      codes.insert(codeOf(statement));
    return codes;
  }

  static std::string quoted(const std::string &statement) {
    return ("`" + StringRef(statement).split('\n').first.rtrim(" \r;{") + "`").str();
  }

  static std::string wordsOf(const ThreadEffect &deed) {
    switch (deed.kind) {
    case ThreadEffect::Kind::Action:
      return "do " + deed.name;
    case ThreadEffect::Kind::Change:
      return "change " + deed.name;
    case ThreadEffect::Kind::Assertion:
      return "pass an assertion";
    case ThreadEffect::Kind::End:
      return "end";
    }
    llvm_unreachable("all deeds have words");
  }

  Revision &revision;
  StringRef thread;
  const ThreadSurvey &before, &after;
};

} // namespace

void assessThreadRegret(Revision &revision, StringRef thread, StringRef faulty, const ThreadSurvey &before,
                        const ThreadSurvey &after) {
  revision.repair.costs.clear();
  revision.losesBehavior = false;
  revision.penalties.failures = revision.penalties.lostWork = 0;
  revision.penalties.changedRuns = 0;
  ThreadComparison comparison(revision, thread, before, after);
  comparison.compareDeeds();
  comparison.compareStatements(faulty);
  comparison.compareReads();
  comparison.compareWaits();
}

} // namespace tenon
