//===- ThreadRegressions.cpp - What an edit makes worse in a single thread -===//

#include "ThreadRegressions.h"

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
  void compareEffects() {
    for (const ThreadEffect &effect : before.stepsInCode.effects) {
      if (after.reachableSteps.effects.contains(effect)) {
        if (before.stepsInCode.effectsOnCycles.contains(effect) &&
            !after.reachableSteps.effectsOnCycles.contains(effect))
          addDrawback("can no longer " + describeEffect(effect) + " again and again", true);
        continue;
      }
      ++revision.penalties.lostBehaviorCount;
      if (before.reachableSteps.effects.contains(effect))
        addDrawback("can no longer " + describeEffect(effect), true);
      else
        addDrawback("cannot " + describeEffect(effect),
                    after.reachableSteps.effects.empty() || effect.kind == ThreadEffect::Kind::End);
    }
    if (after.reachableSteps.statements.empty())
      addDrawback("takes no step", true);
    if (after.reachableSteps.effects.contains({ThreadEffect::Kind::End}) &&
        !before.stepsInCode.effects.contains({ThreadEffect::Kind::End}))
      addDrawback("can now end", true);
  }

  /// Reports variables that the thread no longer reads, since replacing a read with a constant can satisfy any
  /// assertion. Reading another variable instead is allowed.
  void compareReads() {
    if (after.reachableSteps.readVariables.size() < before.reachableSteps.readVariables.size())
      for (const std::string &variable : before.reachableSteps.readVariables)
        if (!after.reachableSteps.readVariables.contains(variable))
          addDrawback("no longer reads " + variable, revision.changesValues);
  }

  void compareStatements(StringRef faulty) {
    std::string oldCode = codeWithoutLayout(faulty), newCode = codeWithoutLayout(revision.repair.text);
    StringSet<> live = normalizedCodesOf(after.reachableSteps.statements),
                kept = normalizedCodesOf(after.stepsInCode.statements);
    for (const std::string &statement : before.stepsInCode.statements) {
      std::string code = codeWithoutLayout(statement);
      // The statement still runs, possibly as part of a larger step.
      if (any_of(live.keys(), [&](StringRef other) { return other.contains(code); }))
        continue;
      ++revision.penalties.changedRuns;
      if (StringRef(newCode).count(code) < StringRef(oldCode).count(code))
        continue;
      ++revision.penalties.lostBehaviorCount;
      bool wasSpare =
          !before.reachableSteps.statements.contains(statement) && !before.violatingStatements.contains(statement);
      addDrawback("never runs " + quoted(statement), !(wasSpare && kept.contains(code)));
    }
    for (const std::string &statement : after.stepsInCode.statements)
      if (!after.reachableSteps.statements.contains(statement) &&
          !StringRef(oldCode).contains(codeWithoutLayout(statement)))
        addDrawback("never runs " + quoted(statement), true);
  }

  /// Reports new places where the thread can wait forever. Two are tolerated: a wait whose bound the edit has
  /// corrected, and a failing statement that the edit has put under a lock.
  void compareWaits() {
    bool mendsBound = revision.hasEditOfKind({EditKind::ReplaceOperator, EditKind::OffByOne});
    bool isExcused = false;
    StringSet<> known = normalizedCodesOf(before.blockingStatements),
                written = normalizedCodesOf(before.stepsInCode.statements);
    for (const std::string &statement : after.blockingStatements) {
      std::string code = codeWithoutLayout(statement);
      if (known.contains(code))
        continue;
      bool needsLock = revision.addsLock && normalizedCodesOf(before.violatingStatements).contains(code);
      bool isMeant =
          (written.contains(code) ? needsLock : mendsBound) && after.reachableSteps.statements.contains(statement);
      isExcused |= isMeant;
      ++revision.penalties.remainingFailureCount;
      addDrawback("can wait for ever at " + quoted(statement) + ", whatever the others do", !isMeant);
    }
    if (after.canLoseAllEffects && !before.canLoseAllEffects && !isExcused && revision.isAcceptable())
      addDrawback("can come to a state after which it never works again", true);
    if (after.canEndHoldingMutex && !before.canEndHoldingMutex)
      addDrawback("can end while it holds a mutex", true);
  }

private:
  void addDrawback(const std::string &cost, bool isTooMuch) {
    revision.repair.drawbacks.push_back(thread.str() + " " + cost);
    revision.losesBehavior |= isTooMuch;
  }

  static StringSet<> normalizedCodesOf(const std::set<std::string> &statements) {
    StringSet<> codes;
    for (const std::string &statement : statements)
      codes.insert(codeWithoutLayout(statement));
    return codes;
  }

  static std::string quoted(const std::string &statement) {
    return ("`" + StringRef(statement).split('\n').first.rtrim(" \r;{") + "`").str();
  }

  static std::string describeEffect(const ThreadEffect &effect) {
    switch (effect.kind) {
    case ThreadEffect::Kind::Action:
      return "do " + effect.name;
    case ThreadEffect::Kind::VariableChange:
      return "change " + effect.name;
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

void assessThreadRegressions(Revision &revision, StringRef thread, StringRef faulty, const ThreadSurvey &before,
                             const ThreadSurvey &after) {
  revision.repair.drawbacks.clear();
  revision.losesBehavior = false;
  revision.penalties.remainingFailureCount = revision.penalties.lostBehaviorCount = 0;
  revision.penalties.changedRuns = 0;
  ThreadComparison comparison(revision, thread, before, after);
  comparison.compareEffects();
  comparison.compareStatements(faulty);
  comparison.compareReads();
  comparison.compareWaits();
}

} // namespace tenon
