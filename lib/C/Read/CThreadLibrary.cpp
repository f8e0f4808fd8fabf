//===- CThreadLibrary.cpp - Threads, locks and atomics --------------------===//
//
// The texts have the words of CLibrary.cpp, and the ThreadPrimitives as `__begin`, `__await` and so on. Functions named
// `__thread_…` are private. A parameter whose name ends in `order` is a memory order.
//
//===----------------------------------------------------------------------===//

#include "CLibrary.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

std::string threadLibraryVariables() {
  return "enum { THREADS = " + std::to_string(seq::MostThreads + 2) + R"c( };
enum { LOCK, THREAD, SIGNAL, SEMAPHORE, BARRIER };
enum { EPERM = 1, ESRCH = 3, EAGAIN = 11, EBUSY = 16, EINVAL = 22, ERANGE = 34, EDEADLK = 35, ETIMEDOUT = 110 };
enum { OWNER, DEPTH, KIND, READERS = 1, SIZE = 1, ARRIVED = 2, RECURSIVE = 1, KEYS = 128, DESTROYED = -1 };
enum { FIRST_READER = 2, LAST_READER = 13 };
int __exists[THREADS] = {0, 1}, __has_ended[THREADS], __is_detached[THREADS], __sleeps[THREADS], __next[THREADS], __keys;
void *__result[THREADS], (*__destructor[KEYS])(void *);
_Thread_local int errno, __keys_set, __cleanups;
_Thread_local void *__specific[KEYS], (*__cleanup[KEYS])(void *), *__to_clean[KEYS];
)c";
}

static constexpr StringLiteral ThreadsSource = R"c(
int pthread_create(unsigned long *thread, int *attributes, void *(*routine)(void *), void *argument) {
  int detaches = attributes && *attributes, id = 2;
  if (!routine) __misuse("the start routine is NULL");
  __begin();
  while (__exists[id]) id++;
  __admit(id);
  __exists[id] = 1;
  __is_detached[id] = detaches;
  *thread = id;
  __start(id, __thread_run(routine, argument));
  __end();
  return 0;
}
void __thread_run(void *(*routine)(void *), void *argument) { pthread_exit(routine(argument)); }
void __thread_forget(int id) { __exists[id] = __has_ended[id] = __is_detached[id] = 0; __result[id] = 0; }
void pthread_cleanup_push(void (*routine)(void *), void *argument) {
  if (__cleanups == KEYS) __unsupported();
  __cleanup[__cleanups] = routine;
  __to_clean[__cleanups++] = argument;
}
void pthread_cleanup_pop(int runs) { int top = --__cleanups; if (runs) __cleanup[top](__to_clean[top]); }
void pthread_exit(void *result) {
  while (__cleanups) pthread_cleanup_pop(1);
  for (int key = 0; key < __keys_set; key++) {
    void *value = __specific[key];
    __specific[key] = 0;
    if (value && __destructor[key]) __destructor[key](value);
  }
  __begin();
  __has_ended[__self()] = 1;
  __result[__self()] = result;
  if (__is_detached[__self()]) __thread_forget(__self());
  __halt();
}
int __thread_is_joinable(unsigned long id) {
  if (id < THREADS && __exists[id] && !__is_detached[id]) return 1;
  __misuse("the thread has not been created, or has been joined or detached before");
  return 0;
}
int pthread_join(unsigned long id, void **result) {
  if (id == __self()) return EDEADLK;
  __begin();
  if (!__thread_is_joinable(id)) { __end(); return ESRCH; }
  __await(__has_ended[id], THREAD, 0, id);
  void *value = __result[id];
  __joined(id);
  __thread_forget(id);
  __end();
  if (result) *result = value;
  return 0;
}
int pthread_detach(unsigned long id) {
  __begin();
  if (!__thread_is_joinable(id)) { __end(); return ESRCH; }
  __is_detached[id] = 1;
  if (__has_ended[id]) __thread_forget(id);
  __end();
  return 0;
}
unsigned long pthread_self(void) { return __self(); }
int pthread_equal(unsigned long a, unsigned long b) { return a == b; }
int pthread_attr_setdetachstate(int *attributes, int state) { *attributes = state; return 0; }
int pthread_attr_getdetachstate(int *attributes, int *state) { *state = *attributes; return 0; }
int pthread_attr_getstacksize(int *attributes, size_t *size) { *size = 8388608; return 0; }
int pthread_once(int *control, void (*routine)(void)) {
  __begin();
  int state = *control;
  __await(state <= 0, LOCK, control, state);
  if (!state) *control = __self();
  __end();
  if (state) return 0;
  routine();
  __begin(); *control = -1; __end();
  return 0;
}
int pthread_key_create(unsigned *key, void (*destructor)(void *)) {
  __begin();
  int fresh = __keys;
  if (fresh == KEYS) __unsupported();
  __destructor[__keys++] = destructor;
  __end();
  *key = fresh;
  return 0;
}
int pthread_key_delete(unsigned key) { __destructor[key] = 0; return 0; }
void *pthread_getspecific(unsigned key) { return __specific[key]; }
int pthread_setspecific(unsigned key, void *value) {
  __specific[key] = value;
  if (key >= __keys_set) __keys_set = key + 1;
  return 0;
}
)c";

static constexpr StringLiteral LocksSource = R"c(
int pthread_mutexattr_settype(int *attributes, int kind) { *attributes = kind; return 0; }
int pthread_mutexattr_gettype(int *attributes, int *kind) { *kind = *attributes; return 0; }
int pthread_mutex_init(int *m, int *attributes) {
  m[OWNER] = m[DEPTH] = 0;
  m[KIND] = attributes ? *attributes : 0;
  return 0;
}
int pthread_mutex_destroy(int *m) {
  if (m[OWNER] <= 0) return m[OWNER] = DESTROYED, 0;
  if (!__is_used()) __misuse("the mutex is still locked");
  return EBUSY;
}
int __thread_lock(int *m, int busy) {
  __begin();
  int owner = m[OWNER], result = 0;
  if (owner < 0) __misuse("the mutex has been destroyed");
  if (owner <= 0) m[OWNER] = __self(), __holds(m, 1);
  else if (owner == __self() && m[KIND] == RECURSIVE) m[DEPTH]++;
  else if (owner == __self() && m[KIND] && busy != EBUSY) result = EDEADLK;
  else __await(result = busy, LOCK, m, owner);
  __end();
  return result;
}
int pthread_mutex_lock(int *m) { return __thread_lock(m, 0); }
int pthread_mutex_trylock(int *m) { return __thread_lock(m, EBUSY); }
int pthread_mutex_timedlock(int *m, void *time) { return __thread_lock(m, ETIMEDOUT); }
int pthread_mutex_unlock(int *m) {
  __begin();
  if (m[OWNER] != __self()) {
    if (m[KIND]) { __end(); return EPERM; }
    __misuse("this thread does not hold the mutex");
  }
  if (m[DEPTH]) m[DEPTH]--;
  else m[OWNER] = 0, __holds(m, 0);
  __end();
  return 0;
}
int pthread_spin_init(int *m, int shared) { return pthread_mutex_init(m, 0); }
int pthread_spin_lock(int *m) { return pthread_mutex_lock(m); }
int pthread_spin_trylock(int *m) { return pthread_mutex_trylock(m); }
int pthread_spin_unlock(int *m) { return pthread_mutex_unlock(m); }

int pthread_rwlock_init(int *l, void *attributes) { for (int i = 0; i <= LAST_READER; i++) l[i] = 0; return 0; }
void __thread_list_reader(int *l, int old, int now) {
  /* The lock lists as many readers as it has room for, in descending order, so that a cycle through them is seen. */
  int i = FIRST_READER;
  while (i <= LAST_READER && l[i] != old) i++;
  if (i > LAST_READER) return;
  for (; i > FIRST_READER && l[i - 1] < now; i--) l[i] = l[i - 1];
  for (; i < LAST_READER && l[i + 1] > now; i++) l[i] = l[i + 1];
  l[i] = now;
}
int __thread_some_holder(int *l) {
  int i = FIRST_READER;
  while (i < LAST_READER && l[i + 1] && __upto(1)) i++;
  return l[OWNER] ? l[OWNER] : l[i];
}
int __thread_rwlock(int *l, int writes, int busy) {
  __begin();
  int is_free = !l[OWNER] && !(writes && l[READERS]);
  if (!is_free && !busy) __await(0, LOCK, l, __thread_some_holder(l));
  if (is_free && writes) l[OWNER] = __self();
  else if (is_free) l[READERS]++, __thread_list_reader(l, 0, __self());
  if (is_free) __holds(l, 1);
  __end();
  return is_free ? 0 : busy;
}
int pthread_rwlock_rdlock(int *l) { return __thread_rwlock(l, 0, 0); }
int pthread_rwlock_wrlock(int *l) { return __thread_rwlock(l, 1, 0); }
int pthread_rwlock_tryrdlock(int *l) { return __thread_rwlock(l, 0, EBUSY); }
int pthread_rwlock_trywrlock(int *l) { return __thread_rwlock(l, 1, EBUSY); }
int pthread_rwlock_timedrdlock(int *l, void *time) { return __thread_rwlock(l, 0, ETIMEDOUT); }
int pthread_rwlock_timedwrlock(int *l, void *time) { return __thread_rwlock(l, 1, ETIMEDOUT); }
int pthread_rwlock_unlock(int *l) {
  __begin();
  if (l[OWNER] == __self()) l[OWNER] = 0;
  else if (l[READERS]) l[READERS]--, __thread_list_reader(l, __self(), 0);
  else __misuse("this thread does not hold the lock");
  __holds(l, 0);
  __end();
  return 0;
}
)c";

/// The threads that sleep at a condition variable or a barrier are a list, sorted so that equal sets are equal states.
static constexpr StringLiteral WaitingSource = R"c(
int *__thread_own_link(int *link) { while (*link && *link < __self()) link = &__next[*link]; return link; }
void __thread_sleep(int *list) {
  int *link = __thread_own_link(list);
  __next[__self()] = *link;
  *link = __self();
  __sleeps[__self()] = 1;
}
void __thread_wake(int *link) { int id = *link; *link = __next[id]; __next[id] = __sleeps[id] = 0; }
int pthread_cond_init(int *c, void *attributes) { return *c = 0; }
int __thread_wait(int *c, int *m, int is_timed) {
  __begin();
  int result = pthread_mutex_unlock(m);
  if (!result) __thread_sleep(c);
  __end();
  if (result) return result;
  __begin();
  if (__sleeps[__self()]) {
    if (!__spurious()) __await(is_timed, SIGNAL, c, 0), result = ETIMEDOUT;
    __thread_wake(__thread_own_link(c));
  }
  __end();
  pthread_mutex_lock(m);
  return result;
}
int pthread_cond_wait(int *c, int *m) { return __thread_wait(c, m, 0); }
int pthread_cond_timedwait(int *c, int *m, long *time) { return *time, __thread_wait(c, m, 1); }
int pthread_cond_signal(int *c) {
  __begin();
  while (*c && __next[*c] && __upto(1)) c = &__next[*c];
  if (*c) __thread_wake(c);
  __end();
  return 0;
}
int pthread_cond_broadcast(int *c) { __begin(); while (*c) __thread_wake(c); __end(); return 0; }

int pthread_barrier_init(int *b, void *attributes, unsigned size) {
  *b = b[ARRIVED] = 0;
  b[SIZE] = size;
  return size ? 0 : EINVAL;
}
int pthread_barrier_wait(int *b) {
  __begin();
  int is_last = ++b[ARRIVED] == b[SIZE];
  if (is_last) b[ARRIVED] = 0, pthread_cond_broadcast(b);
  else __thread_sleep(b);
  __end();
  if (is_last) return -1;
  __begin(); __await(!__sleeps[__self()], BARRIER, b, 0); __end();
  return 0;
}

int sem_init(int *s, int shared, unsigned value) { *s = value; return 0; }
int __thread_down(int *s, int busy) {
  __begin();
  if (*s < 0) __misuse("the semaphore has been destroyed");
  int is_free = *s > 0;
  __await(is_free || busy, SEMAPHORE, s, 0);
  if (is_free) --*s, __holds(s, 1);
  else errno = busy;
  __end();
  return is_free - 1;
}
int sem_destroy(int *s) { *s = DESTROYED; return 0; }
int sem_wait(int *s) { return __thread_down(s, 0); }
int sem_trywait(int *s) { return __thread_down(s, EAGAIN); }
int sem_timedwait(int *s, void *time) { return __thread_down(s, ETIMEDOUT); }
int sem_post(int *s) {
  __begin();
  if (++*s == 0) __misuse("the semaphore has been destroyed");
  __holds(s, 0);
  __end();
  return 0;
}
int sem_getvalue(int *s, int *value) { __begin(); int now = *s; __end(); *value = now; return 0; }
)c";

/// These are the functions of C11's threads.h.
static constexpr StringLiteral StandardThreadsSource = R"c(
int thrd_create(unsigned long *thread, void *routine, void *argument) {
  return pthread_create(thread, 0, routine, argument);
}
int thrd_join(unsigned long id, int *result) {
  void *value;
  if (pthread_join(id, &value)) return 2;
  if (result) *result = (long)value;
  return 0;
}
int thrd_detach(unsigned long id) { return pthread_detach(id) ? 2 : 0; }
void thrd_exit(long result) { pthread_exit((void *)result); }
unsigned long thrd_current(void) { return __self(); }
int thrd_equal(unsigned long a, unsigned long b) { return a == b; }
void call_once(int *flag, void *routine) { pthread_once(flag, routine); }
int mtx_init(int *m, int kind) { kind %= 2; return pthread_mutex_init(m, &kind); }
void mtx_destroy(int *m) { pthread_mutex_destroy(m); }
int mtx_lock(int *m) { return pthread_mutex_lock(m); }
int mtx_trylock(int *m) { return __thread_lock(m, 1); }
int mtx_timedlock(int *m, void *time) { return __thread_lock(m, 4); }
int mtx_unlock(int *m) { return pthread_mutex_unlock(m) ? 2 : 0; }
int cnd_init(int *c) { return *c = 0; }
int cnd_wait(int *c, int *m) { return pthread_cond_wait(c, m); }
int cnd_timedwait(int *c, int *m, void *time) { return __thread_wait(c, m, 1) ? 4 : 0; }
int cnd_signal(int *c) { return pthread_cond_signal(c); }
int cnd_broadcast(int *c) { return pthread_cond_broadcast(c); }
)c";

static constexpr StringLiteral SurroundingsSource = R"c(
int rand(void) { return __upto(2147483647); }
int rand_r(unsigned *seed) { *seed = rand(); return rand(); }
int getpid(void) { return __clock(); }
void perror(char *text) { if (text) strlen(text); }
long random(void) { return rand(); }
long clock(void) { return __clock(); }
long time(long *to) { if (to) *to = __clock(); return __clock(); }
int gettimeofday(long *to, void *zone) { to[0] = to[1] = __clock(); return 0; }
int clock_gettime(int which, long *to) { return gettimeofday(to, 0); }
int timespec_get(long *to, int base) { gettimeofday(to, 0); return base; }
double difftime(long a, long b) { return a - b; }
int *__errno_location(void) { return &errno; }
char *strerror(int number) { return "error"; }
int setvbuf(char *buffer, int mode, size_t size) { return 0; }
void _exit(int status) { exit(status); }
void _Exit(int status) { exit(status); }
long __builtin_expect(long value, long usual) { return value; }
void __builtin_unreachable(void) { assert(0); }
void __ESBMC_assume(_Bool condition) { assume(condition); }
void __ESBMC_assert(_Bool condition, char *reason) { assert(condition); }
unsigned long strtoul(char *s, char **end, int base) {
  char *outer = __in;
  __in = s;
  int found = __get_number(base, 2147483647);
  if (end) *end = found ? __in : s;
  __in = outer;
  if (__is_huge || __number > 9223372036854775807) __unsupported();
  return __is_minus ? -__number : __number;
}
unsigned long strtoull(char *s, char **end, int base) { return strtoul(s, end, base); }
long strtol(char *s, char **end, int base) { return strtoul(s, end, base); }
long strtoll(char *s, char **end, int base) { return strtoul(s, end, base); }
char *tenon_output(void) { __unsupported(); }
)c";

static constexpr StringLiteral AtomicsSource = R"c(
void atomic_init(struct T *p, struct T value) { *p = value; }
int atomic_is_lock_free(void *p) { return 1; }
struct T __sync_val_compare_and_swap(struct T *p, struct T expected, struct T value) {
  __begin(); struct T old = *p; if (old == expected) *p = value; __end();
  return old;
}
int __sync_bool_compare_and_swap(struct T *p, struct T expected, struct T value) {
  return __sync_val_compare_and_swap(p, expected, value) == expected;
}
int __thread_swap_if(struct T *p, struct T *expected, struct T value, int is_weak) {
  struct T wanted = *expected;
  __begin();
  struct T old = *p;
  int swaps = old == wanted && !(is_weak && __spurious());
  if (swaps) *p = value;
  __end();
  if (!swaps) *expected = old;
  return swaps;
}
struct T __sync_lock_test_and_set(struct T *p, struct T value) { return atomic_exchange(p, value); }
void __sync_lock_release(struct T *p) { atomic_store(p, 0); }
void __atomic_load(struct T *p, struct T *to, int order) { *to = atomic_load(p); }
void __atomic_store(struct T *p, struct T *from, int order) { atomic_store(p, *from); }
void __atomic_exchange(struct T *p, struct T *from, struct T *to, int order) { *to = atomic_exchange(p, *from); }
int __atomic_compare_exchange_n(struct T *p, struct T *expected, struct T value, int weak, int order, int else_order) {
  return __thread_swap_if(p, expected, value, weak);
}
int __atomic_compare_exchange(struct T *p, struct T *expected, struct T *value, int weak, int order, int else_order) {
  return __thread_swap_if(p, expected, *value, weak);
}
)c";

/// Most atomic operations have three names: that of C, the same with an order, and that of GCC.
static std::string atomicOperations() {
  std::string text;
  auto define = [&](StringRef result, const Twine &name, const Twine &parameters, StringRef body) {
    text += (result + " " + name + "(struct T *p" + parameters + ") {" + body + "}\n").str();
  };
  auto defineThrice = [&](StringRef result, const Twine &name, const Twine &builtIn, StringRef parameters,
                          StringRef body) {
    define(result, "atomic_" + name, parameters, body);
    define(result, "atomic_" + name + "_explicit", parameters + ", int order", body);
    define(result, "__atomic_" + builtIn, parameters + ", int order", body);
  };
  defineThrice("struct T", "load", "load_n", "", "__begin(); struct T old = *p; __end(); return old;");
  defineThrice("void", "store", "store_n", ", struct T v", "__begin(); *p = v; __end();");
  defineThrice("struct T", "exchange", "exchange_n", ", struct T v",
               "__begin(); struct T old = *p; *p = v; __end(); return old;");
  defineThrice("int", "flag_test_and_set", "test_and_set", "", "return atomic_exchange(p, 1) != 0;");
  defineThrice("void", "flag_clear", "clear", "", "atomic_store(p, 0);");
  for (StringRef strength : {"strong", "weak"}) {
    std::string body = formatv("return __thread_swap_if(p, e, v, {0});", int(strength == "weak"));
    define("int", "atomic_compare_exchange_" + strength, ", struct T *e, struct T v", body);
    define("int", "atomic_compare_exchange_" + strength + "_explicit",
           ", struct T *e, struct T v, int order, int else_order", body);
  }
  using Operation = std::pair<StringRef, StringRef>;
  for (auto [name, formula] : {Operation("add", "n + v"), Operation("sub", "n - v"), Operation("or", "n | v"),
                               Operation("and", "n & v"), Operation("xor", "n ^ v"), Operation("nand", "~(n & v)")}) {
    // Atomic arithmetic wraps around.
    std::string update = formatv("__begin(); size_t n = *p; struct T now = *p = {0}; __end();", formula);
    defineThrice("struct T", "fetch_" + name, "fetch_" + name, ", long v", update + "return n;");
    define("struct T", "__sync_fetch_and_" + name, ", long v", update + "return n;");
    define("struct T", "__sync_" + name + "_and_fetch", ", long v", update + "return now;");
    define("struct T", "__atomic_" + name + "_fetch", ", long v, int order", update + "return now;");
  }
  return text;
}

/// These share their whole text with others. Most do nothing, as any thread may be delayed anywhere.
static std::string uniformFunctions() {
  static constexpr std::pair<const char *, const char *> Groups[] = {
      {"(void) { return 0; }", "sched_yield pthread_yield thrd_yield __sync_synchronize __builtin_ia32_pause"},
      {"(long n) { return 0; }", "sleep usleep srand srandom pthread_setconcurrency"},
      {"(int order) { return 0; }",
       "atomic_thread_fence atomic_signal_fence __atomic_thread_fence __atomic_signal_fence"},
      {"(long *time, void *rest) { return *time, 0; }", "nanosleep thrd_sleep"},
      {"(void *p) { return 0; }", "pthread_attr_destroy pthread_mutexattr_destroy pthread_condattr_destroy "
                                  "pthread_rwlockattr_destroy pthread_barrierattr_destroy"},
      {"(int *p) { if (*p) return __misuse(\"a thread still holds it, or waits for it\"); return *p = 0; }",
       "pthread_cond_destroy pthread_rwlock_destroy pthread_barrier_destroy pthread_spin_destroy cnd_destroy"},
      {"(void *p, long n) { return 0; }",
       "pthread_attr_setscope pthread_attr_setstacksize pthread_mutexattr_setpshared pthread_condattr_setpshared "
       "pthread_condattr_setclock"},
      {"(int *p) { return *p = 0; }", "pthread_attr_init pthread_mutexattr_init pthread_condattr_init "
                                      "pthread_rwlockattr_init pthread_barrierattr_init"},
      {"(void) { return __begin(); }", "__VERIFIER_atomic_begin __CPROVER_atomic_begin __ESBMC_atomic_begin"},
      {"(void) { return __end(); }", "__VERIFIER_atomic_end __CPROVER_atomic_end __ESBMC_atomic_end"},
  };
  std::string text;
  for (auto [rest, names] : Groups)
    for (StringRef name : split(names, ' '))
      text += ("int " + name + rest + "\n").str();
  return text;
}

std::string threadLibraryText(StringRef name) {
  static const StringMap<std::string> texts =
      functionsOf((ThreadsSource + LocksSource + WaitingSource + StandardThreadsSource + SurroundingsSource +
                   AtomicsSource + atomicOperations() + uniformFunctions())
                      .str());
  return texts.lookup(name);
}

} // namespace tenon
