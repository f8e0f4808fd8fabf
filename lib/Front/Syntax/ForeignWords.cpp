//===- ForeignWords.cpp - Words of other languages ------------------------===//

#include "tenon/Front/Syntax/ForeignWords.h"

#include "llvm/ADT/StringExtras.h"

namespace tenon {

namespace {

/// One concept of other languages, such as threads: the words for it in each WordUse, and the advice on what to write
/// in Tenon. Words are separated by spaces, and a trailing `*` matches any suffix.
struct ForeignConcept {
  llvm::StringRef definitions = {}, statements = {}, qualifiers = {}, types = {}, calls = {}, values = {};
  llvm::StringRef advice;

  llvm::StringRef wordsFor(WordUse use) const {
    const llvm::StringRef byUse[] = {definitions, statements, qualifiers, types, calls, values};
    return byUse[static_cast<size_t>(use)];
  }
};

} // namespace

/// The advice on words of other languages. If several entries contain a word, the first applies.
static constexpr ForeignConcept ForeignConcepts[] = {
    // Threads
    {.definitions = "thread process proc proctype active task actor goroutine",
     .advice = "the code of a thread is `component Worker(int id) { … }`, and another component starts it with `spawn "
               "Worker(1);`"},
    {.definitions = "main init system",
     .advice = "a model begins in a component: write `component Main { spawn Worker; }` and `check Main;`"},
    {.statements = "go run start fork async par parallel cobegin",
     .types = "thread pthread_t thrd_t runnable",
     .calls = "pthread_create thrd_create spawn go fork start",
     .advice = "define `component Worker(int id) { … }`, and start it with `spawn Worker(1);` or `thread t = spawn "
               "Worker(1);`"},
    {.statements = "join",
     .calls = "join pthread_join thrd_join waitall join_all",
     .advice = "after `thread t = spawn Worker;`, `t.join();` waits for that thread; `joinAll();` waits for all that "
               "this one has started"},
    {.calls = "pthread_self gettid currentthread",
     .values = "this self _pid",
     .advice = "a thread gets its number as a parameter: `component Worker(int id) { … }`"},
    {.calls = "exit pthread_exit", .advice = "a thread ends at the end of its component, or at a `return;` there"},

    // Synchronization
    {.calls = "pthread_mutex_init pthread_mutex_destroy pthread_cond_init pthread_cond_destroy pthread_detach "
              "pthread_attr_*",
     .advice = "leave it out: `shared mutex m;`, `shared cond c;` and threads need no setting up or cleaning up"},
    {.calls = "trylock pthread_mutex_trylock",
     .advice = "a lock that can be tried is `shared bool held = false;` with `cas(held, false, true)`; `include "
               "<trylock>` has one too"},
    {.types = "rwmutex rwlock readwritelock reentrantreadwritelock pthread_rwlock_t",
     .calls = "rlock runlock pthread_rwlock_*",
     .advice = "after `include <sync>`, `shared RWMutex rw;` is the lock of Go, with `rLock(rw)`, `rUnlock(rw)`, "
               "`lock(rw)` and `unlock(rw)`; a `ReadWriteLock` does not prefer writers"},
    {.types = "barrier cyclicbarrier pthread_barrier_t",
     .calls = "pthread_barrier_*",
     .advice = "after `include <barrier>` and `||S = (Main || Barrier(2)).`, the threads of S call `await();`"},
    {.statements = "lock unlock acquire release",
     .types = "mutex lock reentrantlock spinlock object pthread_mutex_t pthread_spinlock_t mtx_t mutex_t",
     .calls = "lock unlock acquire release mutex_* mtx_* pthread_mutex_* pthread_spin_*",
     .advice = "declare `shared mutex m;`, and write `m.lock();` and `m.unlock();`, or `synchronized (m) { … }`"},
    {.qualifiers = "synchronized",
     .advice = "declare `shared mutex m;`, and put the body of the function into `synchronized (m) { … }`"},
    {.types = "cond condition condvar condition_variable pthread_cond_t cnd_t cond_t",
     .calls = "wait signal signalall broadcast notify* cond_* cnd_* pthread_cond_*",
     .advice =
         "declare `shared cond c;`, and write `c.wait(m);` with the mutex held, `c.signal();` or `c.broadcast();`"},
    {.statements = "await wait until",
     .calls = "await waituntil wait_until waitfor",
     .advice = "`when (x > 0) { … }` waits until its condition is true"},
    {.types = "sem sem_t semaphore",
     .calls = "sem_*",
     .advice =
         "after `include <sync>`, write `shared Semaphore s = makeSemaphore(1);`, `acquire(s);` and `release(s);`"},
    {.types = "waitgroup countdownlatch",
     .advice = "`joinAll();` waits for all threads that this one has started; after `include <sync>`, `shared "
               "WaitGroup wg;` has `add(wg, 1)`, `done(wg)` and `wait(wg)`"},
    {.qualifiers = "atomic _Atomic",
     .types = "atomic*",
     .calls = "atomic_* __sync_* __atomic_* compareand* compare_* getand* incrementandget decrementandget testandset "
              "test_and_set fetch_* addint* loadint* storeint*",
     .advice = "each read or write of `shared int x = 0;` is one step, but `x++` is two; `fetchAdd(x, 1)`, `cas(x, 0, "
               "1)`, `exchange(x, 1)` and `atomic { … }` are one"},
    {.statements = "d_step", .advice = "`atomic { … }` is one step"},
    {.types = "pthread_*",
     .calls = "pthread_*",
     .advice = "a model has `spawn Worker;`, `t.join();`, `shared mutex m;` and `shared cond c;` in place of pthreads"},

    // Channels
    {.definitions = "chan",
     .statements = "send receive recv",
     .types = "chan channel blockingqueue",
     .calls = "make send receive recv",
     .advice = "declare `shared channel c : int;` or `shared channel c : int buffer 3;` outside of components; `c!1;` "
               "sends, and `c?v;` receives into a declared variable"},
    {.calls = "close",
     .advice = "a `channel` cannot be closed; after `include <sync>`, `shared Chan c;` has `send(c, v)`, `recv(c)` and "
               "`close(c)`"},

    // Code
    {.definitions = "func fn fun function procedure inline",
     .advice = "a function is `int f(int x) { … }` or `void f() { … }`, and the code of a thread is `component Worker "
               "{ … }`"},
    {.definitions = "class monitor",
     .advice = "write the fields as `shared int x = 0;`, the methods as functions, and each thread as `component "
               "Worker { … }`"},
    {.definitions = "package module namespace", .advice = "leave it out: a model is a plain list of definitions"},
    {.statements = "defer",
     .advice = "write the statement at each way out; `synchronized (m) { … }` unlocks its mutex on all of them"},
    {.statements = "try catch finally",
     .advice = "there are no exceptions, so write the statements one after the other; `synchronized (m) { … }` unlocks "
               "its mutex on every way out"},
    {.statements = "throw",
     .calls = "panic abort fail fatal*",
     .advice = "`assert(false);` marks a place that no run may reach"},
    {.statements = "loop forever repeat", .advice = "an endless loop is `while (true) { … }`"},
    {.statements = "either choice", .advice = "a free choice is `select { a; or b; }`"},
    {.statements = "goto", .advice = "use a loop with `break` and `continue`, or the automaton form"},
    {.calls = "print printf println fprintf puts",
     .advice = "a model prints nothing: leave it out, or write an action such as `served;`, which traces show"},
    {.calls = "sleep usleep nanosleep delay yield sched_yield gosched",
     .advice = "leave it out: every order of the threads' steps is checked, so a thread can be delayed anywhere"},
    {.calls = "rand random nextint nextboolean intn nondet* __verifier_nondet_*",
     .advice = "`any(bool)` and `any(0..3)` are arbitrary values"},
    {.definitions = "ltl never",
     .advice = "a formula is `assert Served = [](ask -> <>enter)`, and a goal `check S satisfies Served;`"},

    // Data
    {.definitions = "var let auto global VARIABLE VARIABLES",
     .advice =
         "a variable is declared with its type first: `int x = 0;` in a component, or `shared int x = 0;` outside"},
    {.definitions = "type record",
     .advice =
         "a type gets its name from `struct Packet { int id; }`, `enum Kind { DATA, ACK }` or `typedef 0..3 Id;`"},
    {.definitions = "mtype", .advice = "an enumeration is `enum Kind { DATA, ACK }`"},
    {.qualifiers = "volatile", .advice = "write `shared int x = 0;`: all threads see each write to it at once"},
    {.qualifiers = "static extern public private protected",
     .advice = "leave it out; a variable that exists once is declared outside of components, as `shared int x = 0;`"},
    {.qualifiers = "final constexpr", .advice = "a constant is `const int N = 2;`"},
    {.types = "bool boolean _bool", .advice = "the type of `true` and `false` is `bool`"},
    {.types = "float double float32 float64", .advice = "a number with a fraction is a `real`"},
    {.types = "int unsigned signed char byte long short integer size_t uint* int8* int16* int32* int64*",
     .advice = "a number with a fixed number of bits is `bits[N]`, any other whole number `int`"},
    {.types = "string", .advice = "name the texts that matter in an enumeration: `enum Kind { DATA, ACK }`"},
    {.calls = "new malloc calloc free",
     .advice = "nothing is allocated: declare a variable or an array, as in `shared Node pool[3];`; `spawn Worker;` "
               "starts a thread"},
    {.values = "null nil nullptr",
     .advice =
         "there are no pointers: use an index into an array, of a type such as `Id?`, which has the value `none`"},
    {.values = "none nothing", .advice = "a type with `?`, such as `Id?`, has the value `none`"},
    {.calls = "len cardinality", .advice = "`#l` is the length of a list, and `#s` the size of a set"},
    {.calls = "append head tail subseq", .advice = "a list has `l + {x}`, `l[0]`, `l[1..#l-1]` and `l[a..b]`"},
    {.calls = "subsets permutations",
     .advice = "only an index can use this, as in `[q:subsets(s)]`; `q <= s` tests for a subset"},
    {.types = "unchanged", .advice = "leave it out: a step changes only what it assigns"},
    {.types = "fair", .advice = "`weak` or `strong` in front of a statement asks for fairness"},
    {.definitions = "CONSTANT CONSTANTS",
     .advice = "a constant is `const N = 3`, and a set of model values is `range Id = 0..N-1`"},
    {.definitions = "CONSTRAINT", .advice = "`bound e;` leaves out the steps after which e is false"},
    {.values = "true false", .advice = "the values of `bool` are `true` and `false`"},
};

llvm::StringRef adviceForForeignWord(WordUse use, llvm::StringRef word) {
  bool ignoresCase = use == WordUse::Type || use == WordUse::Call || use == WordUse::Value;
  std::string wanted = ignoresCase ? word.lower() : word.str();
  if (wanted.empty())
    return {};
  for (const ForeignConcept &idea : ForeignConcepts)
    for (llvm::StringRef known : llvm::split(idea.wordsFor(use), " "))
      if (known.consume_back("*") ? llvm::StringRef(wanted).starts_with(known) : wanted == known)
        return idea.advice;
  return {};
}

} // namespace tenon
