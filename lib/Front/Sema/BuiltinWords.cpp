//===- BuiltinWords.cpp - What is built into components -------------------===//

#include "tenon/Front/Sema/BuiltinWords.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

ArrayRef<BuiltinWord> builtinWords() {
  using enum BuiltinWord::Kind;
  static constexpr BuiltinWord Words[] = {
      {FunctionWithEffect, "cas", "bool cas(T &x, T old, T new)",
       "Compare-and-swap: in one step, stores `new` if `x` equals `old`, and returns whether it did."},
      {FunctionWithEffect, "exchange", "T exchange(T &x, T value)",
       "In one step, stores `value` in `x` and returns the old value."},
      {FunctionWithEffect, "fetchAdd", "int fetchAdd(int &x, int n)",
       "In one step, adds `n` to `x` and returns the old value."},
      {FunctionWithEffect, "joinAll", "void joinAll()",
       "Waits until all threads that this one has started have ended."},
      {FunctionWithEffect, "any", "T any(T)",
       "An arbitrary value of a finite type or a range, as in `any(0..3)`. All are tried."},

      {Function, "min", "T min(T a, T b)", "The lesser of two values."},
      {Function, "max", "T max(T a, T b)", "The greater of two values."},
      {Function, "old", "T old(T e)", "In an invariant or a contract, the value of `e` before the step."},
      {Function, "holds", "bool holds(mutex m)", "In a contract, whether this thread has locked `m`."},
      {Function, "subsets", "[q:subsets(s)]", "In an index, every subset of the set `s`."},
      {Function, "permutations", "[o:permutations(s)]", "In an index, every order of the members of `s`, as a list."},

      {Quantifier, "forall", "forall [i:R] (e)", "Whether `e` holds for all values of the index."},
      {Quantifier, "exists", "exists [i:R] (e)", "Whether `e` holds for some value of the index."},
      {Quantifier, "count", "count [i:R] (e)", "For how many values of the index `e` holds."},
      {Quantifier, "sum", "sum [i:R] (e)", "The sum of `e` over all values of the index."},
      {Quantifier, "min", "min [i:R] (e) else d",
       "The least `e`. Without any value it is `d`, or fails if that is left out."},
      {Quantifier, "max", "max [i:R] (e) else d",
       "The greatest `e`. Without any value it is `d`, or fails if that is left out."},
      {Quantifier, "set", "set [i:R] (e)", "The set of all `e`."},
      {Quantifier, "first", "first [i:R if c] else d",
       "The first value of the index. Without any it is `d`, or fails if that is left out."},

      {Value, "none", "none", "The value of an option `T?` that holds nothing. Using it as a `T` is an error."},
      {Value, "true", "true", "The `bool` that holds."},
      {Value, "false", "false", "The `bool` that does not hold."},
      {Value, "is", "m is tag", "Whether the union `m` has this tag."},
      {Value, "in", "x in s", "Whether the set or list `s` contains `x`."},

      {Statement, "spawn", "thread spawn Component(arguments)", "Starts a thread, which goes on when its parent ends."},
      {Statement, "assert", "assert(e);", "Fails unless `e` holds."},
      {Statement, "assume", "assume(e);", "Waits until `e` holds."},
      {Statement, "when", "when (e) statement",
       "Waits until `e` holds. A simple statement runs in the step of the test, and so does the first step of any "
       "other."},
      {Statement, "atomic", "atomic { … }", "Runs the block as one step. The thread waits until all of it can run."},
      {Statement, "synchronized", "synchronized (m) statement", "Takes the mutex, and releases it on every way out."},
      {Statement, "select", "select { … or … }",
       "Takes any branch whose first step is possible, and waits if there is none."},
      {Statement, "or", "select { … or … }", "Begins another branch of a `select`."},
      {Statement, "choose", "choose [i:R] statement", "A `select` with one branch for each value of the index."},
      {Statement, "step", "step name(arguments) statement",
       "Runs the statement as one step, which traces and goals can name."},
      {Statement, "idle", "idle statement", "Waiting here for ever is no deadlock, as for a server without requests."},
      {Statement, "weak", "weak statement",
       "Weak fairness: under `fair weak`, its first step is taken if it stays possible."},
      {Statement, "strong", "strong statement",
       "Strong fairness: under `fair weak`, its first step is taken if it is possible again and again."},
      {Statement, "unfair", "unfair statement", "Its steps may happen, but fairness never forces them."},
      {Statement, "durable", "durable T x;", "The variable keeps its value when the component restarts."},
      {Statement, "operation", "operation T name(parameters) when (e) { … }",
       "A function that other threads call. The call is one step, and waits while `e` is false."},
      {Statement, "for", "for (…; …; …) statement, for [i:R] statement",
       "A loop as in C, or over the values of an index."},
      {Statement, "switch", "switch (e) { case A: … default: … }",
       "Branches on an integer or an enumeration, as in C."},

      {Type, "int", "int", "An integer that never overflows."},
      {Type, "real", "real", "An exact rational number."},
      {Type, "bool", "bool", "Either `true` or `false`."},
      {Type, "bits", "bits[N]", "An unsigned number of N bits, which wraps around."},
      {Type, "list", "list<T, N>", "A sequence of up to N elements."},
      {Type, "set", "set<T>, set<T, N>",
       "A set of values of T. With N, it holds up to N members, which suits large types."},
      {Type, "thread", "thread t = spawn Worker;", "A thread that has been started, and can be joined."},
      {Type, "mutex", "shared mutex m;",
       "A lock that is not re-entrant. An invariant sees it as true while it is held."},
      {Type, "cond", "shared cond c;", "A condition variable. A wait may end without a signal."},

      {MutexMember, "lock", "void lock()", "Waits until the mutex is free, and takes it."},
      {MutexMember, "unlock", "void unlock()", "Releases the mutex. It is an error if that is free."},
      {MutexMember, "wait", "void wait()",
       "Releases the mutex, sleeps, and takes it again. It may wake without a `notify()`."},
      {MutexMember, "notify", "void notify()", "Wakes any one thread in `wait()`, and is lost if there is none."},
      {MutexMember, "notifyAll", "void notifyAll()", "Wakes all threads in `wait()`."},
      {CondVariableMember, "wait", "void wait(mutex m)",
       "Releases `m`, sleeps, and takes `m` again. It may wake without a signal."},
      {CondVariableMember, "signal", "void signal()", "Wakes any one sleeper, and is lost if there is none."},
      {CondVariableMember, "broadcast", "void broadcast()", "Wakes all sleepers."},
      {ThreadMember, "join", "void join()", "Waits until the thread has ended."},
      {ListMember, "last", "T last", "The last element. It is an error if the list is empty."},
      {BufferMember, "length", "int length", "The number of messages in the buffer."},
      {BufferMember, "item", "T item[i]",
       "A message in the buffer, for `i` below `length`. `item[0]` is received next."},
      {BufferMember, "clear", "c.clear;", "Empties the buffer."},
  };
  return Words;
}

const BuiltinWord *findBuiltin(BuiltinWord::Kind kind, StringRef name) {
  const auto *found =
      find_if(builtinWords(), [&](const BuiltinWord &word) { return word.kind == kind && word.name == name; });
  return found == builtinWords().end() ? nullptr : found;
}

} // namespace tenon
