//===- PlainActions.cpp - Actions that look like calls --------------------===//

#include "PlainActions.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace tenon {

static std::string lowercaseWithoutUnderscores(StringRef word) {
  std::string name = word.lower();
  llvm::erase(name, '_');
  return name;
}

/// Whether a name is almost certainly meant as a call. Others, such as `wait` and `exit`, are often real actions.
static bool isAlmostCertainlyCall(StringRef name) {
  return name.starts_with("pthread") ||
         is_contained<StringRef>({"panic", "fatal", "unreachable", "condwait", "notifyone", "notifyall", "signalall",
                                  "semwait", "sempost", "joinall", "cas", "fetchadd"},
                                 name);
}

/// Returns advice on how to write what a call of this name does in other languages. Empty if the name is unknown.
static StringRef adviceForCall(StringRef name) {
  return StringSwitch<StringRef>(name)
      .Cases({"wait", "await", "condwait", "pthreadcondwait"},
             "to wait as in a monitor, write `m.wait();` while holding a `shared mutex m;`, or `c.wait(m);` with a "
             "`shared cond c;`")
      .Cases({"notify", "notifyone", "notifyall"},
             "to wake threads as in a monitor, write `m.notify();` or `m.notifyAll();` with a `shared mutex m;`")
      .Cases({"signal", "signalall", "broadcast", "pthreadcondsignal", "pthreadcondbroadcast"},
             "to wake threads, write `c.signal();` or `c.broadcast();` with a `shared cond c;`")
      .Cases({"lock", "unlock", "rlock", "runlock", "acquire", "release", "pthreadmutexlock", "pthreadmutexunlock"},
             "to keep other threads out, write `m.lock();` and `m.unlock();` with a `shared mutex m;`")
      .Cases({"semwait", "sempost"}, "`include <semaphore>` has a Semaphore with the operations `down()` and `up()`")
      .Cases({"join", "joinall", "pthreadjoin"},
             "to wait for threads, write `joinAll();`, or `t.join();` after `thread t = spawn Worker;`")
      .Cases({"spawn", "fork", "pthreadcreate"}, "to start a thread, name its component, as in `spawn Worker;`")
      .Cases({"panic", "abort", "fatal", "error", "throw", "unreachable"},
             "to make it an error to get here, write `assert(false);`")
      .Cases({"exit", "halt", "pthreadexit"}, "to end the thread, write `return;` in its component")
      .Cases({"sleep", "yield"},
             "other threads can run between any two steps; to wait for a condition, write `when (ready) proceed;`")
      .Cases({"cas", "exchange", "fetchadd"},
             "to change a variable in one step, write `cas(x, old, new)`, `exchange(x, v)` or `fetchAdd(x, n)`")
      .Case("default",
            "unlike in Go, the word does not make a branch wait until no other is ready; say when it is meant and give "
            "it another name, as in `when (c.length == 0) empty;` for a `shared channel` with a buffer")
      .Default("");
}

namespace {
/// The words in the labels of processes, properties, formulas, compositions and goals.
struct WordsOutsideComponents : std::optional<DenseSet<StringRef>> {};
/// The pairs of a component and an action that have already been reported.
struct ReportedPlainActions : DenseSet<std::pair<const char *, StringRef>> {};
} // namespace

static bool isNamedOutsideComponents(StringRef word, Lowering &lowering) {
  auto &words = lowering.memo<WordsOutsideComponents>();
  if (!words) {
    words.emplace();
    for (const ast::Definition *definition : lowering.theModel().source.definitions)
      if (!isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
        ast::walk(definition, [&](ast::Node node) {
          if (const auto *label = node.as<ast::LabelElement>())
            for (const ast::LabelPart &part : label->parts)
              words->insert(part.name);
          return true;
        });
  }
  return words->contains(word);
}

void reviewPlainActions(const SystemActions &actions, Lowering &lowering) {
  for (const Participant &who : actions.participants) {
    const ComponentModel *component = who.leaf.component;
    if (!component || component->isBuffer || component->isAutomaton)
      continue;
    auto isStranger = [&](const SystemActions::ActionUse &use) {
      return use.participant->leaf.definition != who.leaf.definition;
    };
    for (const Participant::ParticipantAction &part : who.actions) {
      if (part.isChannel || !part.hasTransition || component->isStep(part.labelInDefinition))
        continue;
      StringRef word = actions.pathOf(part.labelInDefinition).back().text();
      std::string name = lowercaseWithoutUnderscores(word);
      StringRef advice = adviceForCall(name);
      if (advice.empty() || any_of(actions.usesOf(part.labelInSystem), isStranger) ||
          isNamedOutsideComponents(word, lowering) ||
          !lowering.memo<ReportedPlainActions>().insert({component->range.Start.getPointer(), word}).second)
        continue;
      DiagnosticEngine &diagnostics = lowering.theDiagnostics();
      SMRange place = sourceRangeOfAction(who, part.labelInDefinition, lowering.theModel());
      std::string text = ("'" + word + "' is a plain action here, which only gives a step its name").str();
      Diagnostic &finding = isAlmostCertainlyCall(name) ? diagnostics.refuse(Warning::PlainAction, place, text)
                                                        : diagnostics.remark(Warning::PlainAction, place, text);
      finding.note(advice);
    }
  }
}

} // namespace tenon
