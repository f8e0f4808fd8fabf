//===- CThreadLibrary.cpp - Threads, locks and atomics --------------------===//
//
// This code uses the extensions of CLibrary.cpp, and the ThreadPrimitives as `__begin`, `__await` and so on. Functions
// named `__thread_…` are private. A parameter whose name ends in `order` is a memory order. `__loosely(call)` accepts a
// function that returns nothing or another type, as many start routines do. The result is then platform-dependent.
//
//===----------------------------------------------------------------------===//

#include "CLibrary.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

std::string threadLibraryVariables() {
  return "enum { THREADS = " + std::to_string(seq::MaxLibraryThreads + 2) + R"c( };
enum { LOCK, THREAD, SIGNAL, SEMAPHORE, BARRIER };
enum { SELF, ONE, ALL, CHOSEN, DESTROYS };
enum { AWAKE, ASLEEP };
enum { RELEASED, TAKEN, POSTED, COUNTED_DOWN };
enum { EPERM = 1, ESRCH = 3, EAGAIN = 11, EBUSY = 16, EINVAL = 22, EDEADLK = 35, EOVERFLOW = 75, ENOTSUP = 95,
       ETIMEDOUT = 110 };
enum { OWNER, DEPTH, KIND = 4, IS_UNTIMED, RECURSIVE = 1, ERRORCHECK };
enum { READERS = 1, FIRST_READER, LAST_READER = 12 };
enum { SLEEPERS, STATE, SIZE, ARRIVED, CURIOUS, VALUE = 0, STACK = 1 };
/* The last `int` of an object tells whether it lives or is a copy. Each use looks at it, and so finds one that is too small. */
enum { IS_USED, BEGINS };
enum { END_OF_MUTEX = 9, END_OF_RWLOCK = 13, END_OF_CONDITION = 11, END_OF_BARRIER = 7, END_OF_SEMAPHORE = 7, END_OF_ATTRIBUTES = 13 };
enum { READY = 1, DESTROYED = -1, TOO_LARGE = -2, FREE_SPIN_LOCK = -3 };
enum { KEYS = 128, DESTRUCTOR_ROUNDS = 4 };
int __exists[THREADS] = {0, 1}, __has_ended[THREADS], __is_detached[THREADS];
void *__result[THREADS];
int __keys, __is_deleted[KEYS];
void (*__destructor[KEYS])(void *);
int __process;
_Thread_local int errno;
_Thread_local int __keys_set, __cleanups, __unlisted_reads, __once_routines;
_Thread_local void *__specific[KEYS], (*__cleanup[KEYS])(void *), *__to_clean[KEYS];
)c";
}

static constexpr StringLiteral ThreadsSource = R"c(
int __thread_attribute(int *attributes) {
  if (!attributes) return 0;
  if (*attributes == DESTROYED) return __misuse("the attributes have been destroyed");
  return *attributes;
}
int __thread_change(int *attributes) { return *attributes = __thread_attribute(attributes), 0; }
int __thread_prepare(unsigned long *thread, int *attributes, void *routine) {
  int detaches = __thread_attribute(attributes);
  if (!routine) __misuse("the start routine is NULL");
  *thread = 0; /* The store is not atomic, but it comes before the new thread runs, as in glibc. */
  return detaches;
}
int __thread_admit(int detaches) { return __thread_admit_with_stack(detaches, 0); }
int __thread_admit_with_stack(int detaches, int bytes) {
  int id = __admit(detaches, bytes);
  __exists[id] = 1;
  __is_detached[id] = detaches;
  return id;
}
int pthread_create(unsigned long *thread, int *attributes, void *routine, void *argument) {
  int detaches = __thread_prepare(thread, attributes, routine), stack = attributes ? attributes[STACK] : 0;
  __begin();
  int id = __thread_admit_with_stack(detaches, stack);
  *thread = __start(id, __thread_run(routine, argument));
  __end();
  return 0;
}
void *__thread_returns(void *result) {
  if (__cleanups) __misuse("the thread has left a `pthread_cleanup_push` without its `pthread_cleanup_pop`"), __cleanups = 0;
  return result;
}
void __thread_run(void *(*routine)(void *), void *argument) { pthread_exit(__thread_returns(__loosely(routine(argument)))); }
void __thread_run_int(int (*routine)(void *), void *argument) { thrd_exit(__loosely(routine(argument))); }
void __thread_forget(int id, int is_joined) {
  __exists[id] = __has_ended[id] = __is_detached[id] = 0;
  __result[id] = 0;
  __forget(id, is_joined);
}
void pthread_cleanup_push(void (*routine)(void *), void *argument) {
  if (__cleanups == KEYS) __unsupported();
  __cleanup[__cleanups] = routine;
  __to_clean[__cleanups++] = argument;
}
void pthread_cleanup_pop(int runs) { int top = --__cleanups; if (runs) __cleanup[top](__to_clean[top]); }
void __thread_destroy_values(void) {
  int count = __keys_set;
  __keys_set = 0;
  for (int key = 0; key < count; key++) {
    void *value = __specific[key];
    if (!value) continue;
    __specific[key] = 0;
    __begin(); void (*destructor)(void *) = __destructor[key]; __end();
    if (destructor) destructor(value);
  }
}
void pthread_exit(void *result) {
  if (__once_routines) __unsupported(); /* Another thread would run the routine again. */
  while (__cleanups) pthread_cleanup_pop(1);
  for (int round = 0; __keys_set && round < DESTRUCTOR_ROUNDS; round++) __thread_destroy_values();
  __begin();
  int id = __number_of(__self());
  __has_ended[id] = 1;
  __result[id] = result;
  if (__is_detached[id]) __thread_forget(id, 0);
  __halt(result);
}
int __thread_joinable(unsigned long thread, int joins) {
  int id = __find(thread, joins);
  if (__exists[id] && !__is_detached[id]) return id;
  return __misuse("the thread has not been created, or has been joined or detached before");
}
int pthread_join(unsigned long thread, void **result) {
  __pause(0);
  __begin();
  int id = __thread_joinable(thread, 1);
  if (!id || id == __number_of(__self())) { __end(); return id ? EDEADLK : ESRCH; }
  __await(__has_ended[id], THREAD, 0, id);
  void *value = __result[id];
  __thread_forget(id, 1);
  __end();
  if (result) *result = value;
  return 0;
}
int pthread_detach(unsigned long thread) {
  __begin();
  int id = __thread_joinable(thread, 0);
  if (!id) { __end(); return ESRCH; }
  __is_detached[id] = 1;
  if (__has_ended[id]) __thread_forget(id, 0);
  __end();
  return 0;
}
unsigned long pthread_self(void) { return __self(); }
int pthread_equal(unsigned long a, unsigned long b) { return a == b; }
int pthread_setconcurrency(int level) { return level < 0 ? EINVAL : 0; }
int pthread_attr_init(int *attributes) { return *attributes = attributes[STACK] = attributes[END_OF_ATTRIBUTES] = 0; }
int pthread_attr_setdetachstate(int *attributes, int state) {
  if (__thread_attribute(attributes), state < 0 || state > 1) return EINVAL;
  *attributes = state;
  return 0;
}
int pthread_attr_getdetachstate(int *attributes, int *state) { *state = __thread_attribute(attributes); return 0; }
int pthread_attr_setscope(int *attributes, int scope) {
  __thread_change(attributes);
  return scope == 0 ? 0 : scope == 1 ? ENOTSUP : EINVAL;
}
int pthread_attr_setstacksize(int *attributes, size_t size) {
  if (__thread_change(attributes), size < 16384) return EINVAL;
  attributes[STACK] = size > 2147483647 ? -1 : size;
  return 0;
}
int pthread_attr_getstacksize(int *attributes, size_t *size) {
  if (__thread_attribute(attributes), attributes[STACK] < 0) __unsupported();
  *size = attributes[STACK] ? attributes[STACK] : 16384L + __random();
  return 0;
}
int pthread_once(int *control, void (*routine)(void)) {
  __begin();
  int state = __number_of(*control);
  __await(state <= 0, LOCK, control, state);
  if (!state) *control = __self();
  __end();
  if (state) return 0;
  __once_routines++;
  routine();
  __once_routines--;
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
int __thread_is_key(unsigned key) {
  __begin(); int is_key = key < __keys && !__is_deleted[key]; __end();
  if (!is_key) __misuse("the key has not been created, or has been deleted");
  return is_key;
}
int pthread_key_delete(unsigned key) {
  __begin();
  int is_key = __thread_is_key(key);
  if (is_key) __is_deleted[key] = 1, __destructor[key] = 0;
  __end();
  return is_key ? 0 : EINVAL;
}
void *pthread_getspecific(unsigned key) { return __thread_is_key(key) ? __specific[key] : 0; }
int pthread_setspecific(unsigned key, void *value) {
  if (!__thread_is_key(key)) return EINVAL;
  __specific[key] = value;
  if (key >= __keys_set) __keys_set = key + 1;
  return 0;
}
)c";

/// The C source of the lock functions. A deadline matters only if the call would block. The parameter `busy` is the
/// error code to return instead of blocking, such as EBUSY, or 0 to block.
static constexpr StringLiteral LocksSource = R"c(
int __thread_is_time(long *time) { return *time, time[1] >= 0 && time[1] <= 999999999; }
int __thread_timed(int result, long *deadline) {
  if (result != ETIMEDOUT) return result;
  __pause(1);
  return __thread_is_time(deadline) ? result : EINVAL;
}
int pthread_mutexattr_settype(int *attributes, int kind) {
  if (__thread_attribute(attributes), kind < 0 || kind > 3) return EINVAL;
  *attributes = kind;
  return 0;
}
int pthread_mutexattr_gettype(int *attributes, int *kind) { *kind = __thread_attribute(attributes); return 0; }
int pthread_mutex_init(int *m, int *attributes) {
  if (__is_held(m)) __misuse("the mutex is locked");
  __life(m + END_OF_MUTEX, BEGINS);
  m[OWNER] = m[DEPTH] = m[IS_UNTIMED] = 0;
  m[KIND] = __thread_attribute(attributes);
  return 0;
}
int pthread_mutex_destroy(int *m) {
  __life(m + END_OF_MUTEX, IS_USED);
  int owner = __number_of(m[OWNER]);
  if (owner < 0) __misuse("the mutex has been destroyed");
  if (owner <= 0 && !__sleepers(m)) return m[OWNER] = DESTROYED, m[END_OF_MUTEX] = 0;
  __misuse(owner > 0 ? "the mutex is still locked" : "a thread waits for a condition with this mutex");
  return EBUSY;
}
int __thread_lock(int *m, int busy) {
  __begin();
  __life(m + END_OF_MUTEX, IS_USED);
  int owner = __number_of(m[OWNER]), is_own = owner > 0 && owner == __number_of(__self()), result = 0;
  if (owner < 0) __misuse("the mutex has been destroyed");
  if (owner <= 0 && !busy) __await(1, LOCK, m, 0); /* A search learns from this that the call can block. */
  if (is_own && m[KIND] == RECURSIVE) m[DEPTH]++;
  else if (is_own && m[KIND] == ERRORCHECK && busy != EBUSY) result = EDEADLK;
  else if (busy && __attempt_fails(owner > 0)) result = busy;
  else if (owner <= 0) m[OWNER] = __self(), __holds(m, TAKEN);
  else __await(0, LOCK, m, owner);
  __end();
  return result;
}
void __thread_acquire(int *m) {
  /* This stands for a lock and for the end of a wait, both of which have already returned 0. */
  __begin();
  if (__thread_lock(m, 0)) __unsupported();
  if (__rest() == ASLEEP) __await(__spurious(), SIGNAL, 0, 0), __wake(0, SELF);
  __end();
}
int pthread_mutex_lock(int *m) { return __defer(__thread_acquire(m)) ? 0 : __thread_lock(m, 0); }
int pthread_mutex_trylock(int *m) { return __thread_lock(m, EBUSY); }
int pthread_mutex_timedlock(int *m, long *time) { return __thread_timed(__thread_lock(m, ETIMEDOUT), time); }
int pthread_mutex_unlock(int *m) {
  __begin();
  __life(m + END_OF_MUTEX, IS_USED);
  int owner = __number_of(m[OWNER]);
  if (owner != __number_of(__self())) {
    if (owner >= 0 && (m[KIND] == RECURSIVE || m[KIND] == ERRORCHECK)) { __end(); return EPERM; }
    __misuse(owner < 0 ? "the mutex has been destroyed" : "this thread does not hold the mutex");
  }
  if (m[DEPTH]) m[DEPTH]--;
  else m[OWNER] = 0, __holds(m, RELEASED);
  __end();
  return 0;
}
int pthread_spin_init(int *lock, int shared) {
  if (__is_held(lock)) __misuse("the spin lock is locked");
  return *lock = FREE_SPIN_LOCK, 0;
}
int __thread_spin_owner(int *lock) {
  int owner = __number_of(*lock);
  if (!owner) __misuse("the spin lock has not been initialized");
  if (owner == DESTROYED) __misuse("the spin lock has been destroyed");
  return owner;
}
int __thread_spin_lock(int *lock, int waits) {
  __begin();
  int owner = __thread_spin_owner(lock);
  if (waits) __await(owner <= 0, LOCK, lock, owner);
  int fails = !waits && __attempt_fails(owner > 0);
  if (!fails) *lock = __self(), __holds(lock, TAKEN);
  __end();
  return fails ? EBUSY : 0;
}
int pthread_spin_lock(int *lock) { return __thread_spin_lock(lock, 1); }
int pthread_spin_trylock(int *lock) { return __thread_spin_lock(lock, 0); }
int pthread_spin_unlock(int *lock) {
  __begin();
  if (__thread_spin_owner(lock) != __number_of(__self())) __misuse("this thread does not hold the spin lock");
  *lock = FREE_SPIN_LOCK;
  __holds(lock, RELEASED);
  __end();
  return 0;
}
int pthread_spin_destroy(int *lock) {
  if (__thread_spin_owner(lock) > 0) return __misuse("the spin lock is still locked"), EBUSY;
  return *lock = DESTROYED, 0;
}

int pthread_rwlock_init(int *l, int *attributes) {
  __thread_attribute(attributes);
  if (__is_held(l) || __is_held(l + FIRST_READER)) __misuse("the lock is held");
  __life(l + END_OF_RWLOCK, BEGINS);
  for (int i = 0; i <= LAST_READER; i++) l[i] = 0;
  return 0;
}
int __thread_writer(int *l) {
  __life(l + END_OF_RWLOCK, IS_USED);
  int owner = __number_of(l[OWNER]);
  return owner < 0 ? __misuse("the lock has been destroyed") : owner;
}
int pthread_rwlock_destroy(int *l) {
  if (__thread_writer(l) || l[READERS]) return __misuse("a thread still holds it, or waits for it"), EBUSY;
  return l[OWNER] = DESTROYED, l[END_OF_RWLOCK] = 0;
}
int __thread_list_reader(int *l, int old, int now) {
  /* The lock lists as many readers as it has room for, in descending order, so that a cycle through them is seen. */
  int i = FIRST_READER;
  while (i <= LAST_READER && __number_of(l[i]) != __number_of(old)) i++;
  if (i > LAST_READER) return 0;
  for (; i > FIRST_READER && __number_of(l[i - 1]) < __number_of(now); i--) l[i] = l[i - 1];
  for (; i < LAST_READER && __number_of(l[i + 1]) > __number_of(now); i++) l[i] = l[i + 1];
  l[i] = now;
  return 1;
}
int __thread_some_holder(int *l) {
  int i = FIRST_READER;
  while (i < LAST_READER && __number_of(l[i + 1]) && __upto(1)) i++;
  return __number_of(__number_of(l[OWNER]) ? l[OWNER] : l[i]);
}
int __thread_rwlock(int *l, int writes, int busy) {
  __begin();
  int writer = __thread_writer(l), is_free = !writer && !(writes && l[READERS]);
  if (busy) is_free = !__attempt_fails(!is_free);
  /* POSIX lets a thread that holds the lock for writing either wait or fail. */
  if (writer == __number_of(__self()) && !busy && __spurious()) busy = EDEADLK;
  if (!is_free && !busy) __await(0, LOCK, l, __thread_some_holder(l));
  if (writer == __number_of(__self()) && busy == ETIMEDOUT) busy = EDEADLK;
  if (is_free && writes) l[OWNER] = __self();
  else if (is_free && (l[READERS]++, !__thread_list_reader(l, 0, __self()))) __unlisted_reads++;
  if (is_free) __holds(l, TAKEN);
  __end();
  return is_free ? 0 : busy;
}
int pthread_rwlock_rdlock(int *l) { return __thread_rwlock(l, 0, 0); }
int pthread_rwlock_wrlock(int *l) { return __thread_rwlock(l, 1, 0); }
int pthread_rwlock_tryrdlock(int *l) { return __thread_rwlock(l, 0, EBUSY); }
int pthread_rwlock_trywrlock(int *l) { return __thread_rwlock(l, 1, EBUSY); }
int __thread_refuses(long *time) {
  /* POSIX lets a call look at a deadline that it does not need. */
  return !__thread_is_time(time) && __upto(1);
}
int pthread_rwlock_timedrdlock(int *l, long *time) {
  return __thread_refuses(time) ? EINVAL : __thread_timed(__thread_rwlock(l, 0, ETIMEDOUT), time);
}
int pthread_rwlock_timedwrlock(int *l, long *time) {
  return __thread_refuses(time) ? EINVAL : __thread_timed(__thread_rwlock(l, 1, ETIMEDOUT), time);
}
int __thread_has_unlisted(int *l) {
  int listed = 0;
  for (int i = FIRST_READER; i <= LAST_READER; i++) listed += __number_of(l[i]) != 0;
  return l[READERS] > listed;
}
int pthread_rwlock_unlock(int *l) {
  __begin();
  if (__thread_writer(l) == __number_of(__self())) l[OWNER] = 0;
  else if (__thread_list_reader(l, __self(), 0)) l[READERS]--;
  else if (__unlisted_reads && __thread_has_unlisted(l)) __unlisted_reads--, l[READERS]--;
  else __misuse("this thread does not hold the lock");
  __holds(l, RELEASED);
  __end();
  return 0;
}
)c";

/// The C source of the functions that wait, as on a condition variable. The first `int` of such an object counts the
/// threads that sleep on it. A destroyed object has 0 there, and DESTROYED in its second `int`.
static constexpr StringLiteral WaitingSource = R"c(
int pthread_condattr_setclock(int *attributes, int clock) {
  return __thread_change(attributes), clock == 0 || clock == 1 ? 0 : EINVAL;
}
int pthread_cond_init(int *c, int *attributes) {
  __thread_attribute(attributes);
  if (__sleepers(c)) __misuse("a thread waits for it");
  __life(c + END_OF_CONDITION, BEGINS);
  return c[SLEEPERS] = c[STATE] = 0;
}
int *__thread_condition(int *c) {
  __life(c + END_OF_CONDITION, IS_USED);
  if (c[STATE] == DESTROYED) __misuse("the condition variable has been destroyed");
  return c;
}
int pthread_cond_destroy(int *c) {
  if (__sleepers(__thread_condition(c))) return __misuse("a thread still holds it, or waits for it");
  __wake(c, DESTROYS);
  c[STATE] = DESTROYED;
  return c[SLEEPERS] = c[END_OF_CONDITION] = 0;
}
int __thread_wait(int *c, int *m, long *deadline) {
  int is_timed = deadline != 0;
  __begin();
  int result = pthread_mutex_unlock(m);
  if (!result && __sleep(__thread_condition(c), m)) __misuse("another thread waits there with another mutex");
  __pause(0);
  __end();
  if (result || (!is_timed && __defer(__thread_acquire(m)))) return result;
  if (deadline) __thread_is_time(deadline); /* glibc reads it after the mutex has been released. */
  __begin();
  if (__rest() == ASLEEP) {
    if (!__spurious()) __await(is_timed, SIGNAL, c, 0), result = ETIMEDOUT;
    __wake(0, SELF);
    /* Signals go elsewhere while a thread whose time is up waits for the mutex. */
    if (result) __end(), __begin();
  } else if (is_timed && __spurious()) {
    result = ETIMEDOUT; /* POSIX lets a timeout use up a signal. */
  }
  pthread_mutex_lock(m);
  __end();
  if (result) __pause(1);
  return result;
}
int pthread_cond_wait(int *c, int *m) { return __thread_wait(c, m, 0); }
int pthread_cond_timedwait(int *c, int *m, long *time) {
  return __thread_is_time(time) ? __thread_wait(c, m, time) : EINVAL;
}
int pthread_cond_signal(int *c) { __begin(); __wake(__thread_condition(c), ONE); __end(); return 0; }
int pthread_cond_broadcast(int *c) { __begin(); __wake(__thread_condition(c), ALL); __end(); return 0; }

int pthread_barrier_init(int *b, int *attributes, unsigned size) {
  if (__thread_attribute(attributes), !size || size >= 2147483647) return EINVAL;
  if (__sleepers(b)) __misuse("a thread waits for it");
  __life(b + END_OF_BARRIER, BEGINS);
  b[SLEEPERS] = b[ARRIVED] = b[CURIOUS] = 0;
  b[STATE] = READY;
  b[SIZE] = size;
  return 0;
}
void __thread_check_barrier(int *b) {
  __life(b + END_OF_BARRIER, IS_USED);
  if (b[STATE] != READY) __misuse(b[STATE] ? "the barrier has been destroyed" : "the barrier has not been initialized");
}
int pthread_barrier_destroy(int *b) {
  __thread_check_barrier(b);
  if (b[ARRIVED]) return __misuse("a thread still holds it, or waits for it");
  __wake(b, DESTROYS);
  return b[STATE] = DESTROYED, b[END_OF_BARRIER] = 0;
}
int pthread_barrier_wait(int *b) {
  __pause(0);
  __begin();
  __thread_check_barrier(b);
  if (__is_used()) b[CURIOUS] = 1;
  if (++b[ARRIVED] != b[SIZE]) {
    __sleep(b, 0);
    __end();
    __begin(); int rest = __rest(); __await(rest != ASLEEP, BARRIER, b, 0); __end();
    return rest == AWAKE ? 0 : -1;
  }
  /* Any one thread is the serial one, which matters only if some thread looks at its result. */
  int is_serial = !b[CURIOUS] || b[SIZE] == 1 || __upto(1);
  if (!is_serial) __wake(b, CHOSEN);
  __wake(b, ALL);
  b[ARRIVED] = b[CURIOUS] = 0;
  __end();
  return is_serial ? -1 : 0;
}

int sem_init(int *s, int shared, unsigned value) {
  if (value > 2147483647) return s[VALUE] = s[END_OF_SEMAPHORE] = 0, s[STATE] = TOO_LARGE, errno = EINVAL, -1;
  __life(s + END_OF_SEMAPHORE, BEGINS);
  s[VALUE] = value;
  s[STATE] = READY;
  return 0;
}
void __thread_check_semaphore(int *s) {
  __life(s + END_OF_SEMAPHORE, IS_USED);
  if (s[STATE] == READY) return;
  __misuse(s[STATE] == DESTROYED ? "the semaphore has been destroyed"
           : s[STATE] == TOO_LARGE ? "`sem_init` has failed, because its value was negative or above SEM_VALUE_MAX"
                                   : "the semaphore has not been initialized");
}
int __thread_down(int *s, int busy) {
  __begin();
  __thread_check_semaphore(s);
  int is_free = s[VALUE] > 0;
  if (busy) is_free = !__attempt_fails(!is_free);
  else __await(is_free, SEMAPHORE, s, 0);
  if (is_free) s[VALUE]--, __holds(s, COUNTED_DOWN);
  else errno = busy;
  __end();
  return is_free ? 0 : -1;
}
int sem_destroy(int *s) { __thread_check_semaphore(s); s[STATE] = DESTROYED; return s[END_OF_SEMAPHORE] = 0; }
int sem_wait(int *s) { __pause(0); return __thread_down(s, 0); }
int sem_trywait(int *s) { return __thread_down(s, EAGAIN); }
int sem_timedwait(int *s, long *time) {
  if (__thread_refuses(time)) return errno = EINVAL, -1;
  int is_time = __thread_is_time(time);
  __pause(0);
  if (!__thread_down(s, is_time ? ETIMEDOUT : EINVAL)) return 0;
  __pause(1);
  return -1;
}
int sem_post(int *s) {
  __begin();
  __thread_check_semaphore(s);
  int is_full = s[VALUE] == 2147483647;
  if (is_full) errno = EOVERFLOW;
  else s[VALUE]++, __holds(s, POSTED);
  __end();
  return is_full ? -1 : 0;
}
int sem_getvalue(int *s, int *value) {
  /* To see an empty semaphore orders no more than a failed attempt to take it. */
  __begin(); __thread_check_semaphore(s); int now = __attempt_fails(!s[VALUE]) ? 0 : s[VALUE]; __end();
  *value = now;
  return 0;
}
)c";

/// The source of the functions of C11's threads.h.
static constexpr StringLiteral StandardThreadsSource = R"c(
int __thread_status(int error) { return !error ? 0 : error == EBUSY ? 1 : error == ETIMEDOUT ? 4 : 2; }
int thrd_create(unsigned long *thread, void *routine, void *argument) {
  __thread_prepare(thread, 0, routine);
  __begin();
  int id = __thread_admit(0);
  *thread = __start(id, __thread_run_int(routine, argument));
  __end();
  return 0;
}
int thrd_join(unsigned long id, int *result) {
  void *value;
  if (pthread_join(id, &value)) return 2;
  if (result) *result = (long)value;
  return 0;
}
int thrd_detach(unsigned long id) { return __thread_status(pthread_detach(id)); }
void thrd_exit(long result) { pthread_exit((void *)result); }
unsigned long thrd_current(void) { return __self(); }
int thrd_equal(unsigned long a, unsigned long b) { return a == b; }
int thrd_sleep(long *time, void *rest) { return nanosleep(time, rest) ? -2 : 0; }
void call_once(int *flag, void *routine) { pthread_once(flag, routine); }
int mtx_init(int *m, int kind) {
  int recursion = kind % 2;
  pthread_mutex_init(m, &recursion);
  m[IS_UNTIMED] = kind < 2;
  return 0;
}
void mtx_destroy(int *m) { pthread_mutex_destroy(m); }
int mtx_lock(int *m) { return pthread_mutex_lock(m); }
int mtx_trylock(int *m) { return __thread_status(pthread_mutex_trylock(m)); }
int mtx_timedlock(int *m, long *time) {
  if (m[IS_UNTIMED]) __misuse("the mutex has been initialized without `mtx_timed`");
  return __thread_status(pthread_mutex_timedlock(m, time));
}
int mtx_unlock(int *m) {
  if (pthread_mutex_unlock(m)) __misuse("this thread does not hold the mutex");
  return 0;
}
int cnd_init(int *c) { return pthread_cond_init(c, 0); }
void cnd_destroy(int *c) { pthread_cond_destroy(c); }
int __thread_waited(int error) {
  if (error == EPERM) __misuse("this thread does not hold the mutex");
  return __thread_status(error);
}
int cnd_wait(int *c, int *m) { return __thread_waited(pthread_cond_wait(c, m)); }
int cnd_timedwait(int *c, int *m, long *time) { return __thread_waited(pthread_cond_timedwait(c, m, time)); }
int cnd_signal(int *c) { return pthread_cond_signal(c); }
int cnd_broadcast(int *c) { return pthread_cond_broadcast(c); }
)c";

/// The source of the functions for time, random numbers and the process. Times lie before the year 2242, so that their
/// nanoseconds fit into a `long`.
static constexpr StringLiteral EnvironmentSource = R"c(
int rand(void) { return __random(); }
int rand_r(unsigned *seed) { unsigned old = *seed; *seed = nondet_uint(); return rand(); }
long random(void) { return rand(); }
int getpid(void) {
  __begin(); if (!__process) __process = 1 + __upto(4194303); int process = __process; __end();
  return process;
}
void perror(char *text) { if (text) strlen(text); }
long clock(void) { return __clock(1000, 10000, 1099511627775); }
long time(long *to) { long now = __clock(1800000000, 100000, 8589934591); if (to) *to = now; return now; }
int gettimeofday(long *to, int *zone) {
  if (to) time(to), to[1] = __clock(0, 0, 999999);
  if (zone) zone[0] = zone[1] = 0;
  return 0;
}
int clock_gettime(int which, long *to) {
  if (which < 0 || which > 7) __unsupported();
  time(to);
  to[1] = __clock(0, 0, 999999999);
  return 0;
}
int timespec_get(long *to, int base) { return base == 1 && !clock_gettime(0, to); }
double difftime(long a, long b) { return a - b; }
unsigned sleep(long n) { return __pause(1); }
int nanosleep(long *time, void *rest) {
  if (*time < 0 || !__thread_is_time(time)) return errno = EINVAL, -1;
  return __pause(1);
}
int *__errno_location(void) { return &errno; }
char *strerror(int number) {
  switch (number) {
  case 0: return "Success";
  case EPERM: return "Operation not permitted";
  case 2: return "No such file or directory";
  case ESRCH: return "No such process";
  case 4: return "Interrupted system call";
  case EAGAIN: return "Resource temporarily unavailable";
  case 12: return "Cannot allocate memory";
  case EBUSY: return "Device or resource busy";
  case EINVAL: return "Invalid argument";
  case EDEADLK: return "Resource deadlock avoided";
  case EOVERFLOW: return "Value too large for defined data type";
  case ENOTSUP: return "Operation not supported";
  case ETIMEDOUT: return "Connection timed out";
  }
  __unsupported();
}
int setvbuf(char *buffer, int mode, size_t size) {
  if (mode < 0 || mode > 2) return -1;
  if (buffer && size && mode != 2) buffer[size - 1] = 0;
  return 0;
}
void _exit(int status) { exit(status); }
void _Exit(int status) { exit(status); }
long __builtin_expect(long value, long usual) { return value; }
void __builtin_unreachable(void) { assert(0); }
void __ESBMC_assume(_Bool condition) { assume(condition); }
void __ESBMC_assert(_Bool condition, char *reason) { assert(condition); }
unsigned long strtoul(char *s, char **end, int base) {
  if (base < 0 || base == 1 || base > 36) __unsupported();
  char *outer = __in;
  __in = s;
  int found = __get_number(base, 2147483647);
  if (found == 1 && (base == 0 || base == 16) && tolower(__in[-1]) == 'x') __in--;
  if (end) *end = found ? __in : s;
  __in = outer;
  if (__is_huge || __number > 9223372036854775807) __unsupported();
  return __is_minus ? -__number : __number;
}
unsigned long strtoull(char *s, char **end, int base) { return strtoul(s, end, base); }
long strtol(char *s, char **end, int base) { return strtoul(s, end, base); }
long strtoll(char *s, char **end, int base) { return strtoul(s, end, base); }
)c";

static constexpr StringLiteral AtomicsSource = R"c(
void atomic_init(struct T *p, struct T value) { *p = value; }
_Bool atomic_is_lock_free(struct T *p) { return sizeof *p <= 8; }
struct T __sync_val_compare_and_swap(struct T *p, struct T expected, struct T value) {
  __begin(); struct T old = *p; if (old == expected) *p = value; __end();
  return old;
}
_Bool __sync_bool_compare_and_swap(struct T *p, struct T expected, struct T value) {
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
int __thread_swap_real_if(struct T *p, struct T *expected, struct T value, int is_weak) {
  /* The bytes decide, so a NaN is equal to itself, and the two zeros differ. */
  struct T wanted = *expected;
  __begin();
  struct T old = *p;
  int is_same = !memcmp(&old, &wanted, sizeof old), swaps = is_same && !(is_weak && __spurious());
  if (!is_same && old != old && wanted != wanted) __unsupported(); /* The compiler chooses the sign of a NaN. */
  if (swaps) *p = value;
  __end();
  if (!swaps) *expected = old;
  return swaps;
}
struct T __sync_lock_test_and_set(struct T *p, struct T value) {
  /* Libraries from before C11 store with this call or the next, also to memory that has no value yet. */
  return __is_used() ? atomic_exchange(p, value) : (atomic_store(p, value), value);
}
struct T __sync_fetch_and_and(struct T *p, long mask) {
  return __is_used() || mask ? atomic_fetch_and(p, mask) : (atomic_store(p, 0), 0);
}
void __sync_lock_release(struct T *p) { atomic_store(p, 0); }
void __atomic_load(struct T *p, struct T *to, int order) { *to = atomic_load(p); }
void __atomic_store(struct T *p, struct T *from, int order) { atomic_store(p, *from); }
void __atomic_exchange(struct T *p, struct T *from, struct T *to, int order) { *to = atomic_exchange(p, *from); }
_Bool __atomic_compare_exchange_n(struct T *p, struct T *expected, struct T value, int weak, int order, int else_order) {
  return __thread_swap_if(p, expected, value, weak);
}
_Bool __atomic_compare_exchange(struct T *p, struct T *expected, struct T *value, int weak, int order, int else_order) {
  return __thread_swap_if(p, expected, *value, weak);
}
)c";

/// Generates the atomic operations. Most have three names: the C one, its variant with a memory order, and GCC's
/// built-in.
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
  // An atomic flag occupies only the first byte of its object.
  defineThrice("_Bool", "flag_test_and_set", "test_and_set", "",
               "return (sizeof *p == 1 ? atomic_exchange(p, 1) : atomic_exchange((char *)p, 1)) != 0;");
  defineThrice("void", "flag_clear", "clear", "",
               "if (sizeof *p == 1) atomic_store(p, 0); else atomic_store((char *)p, 0);");
  for (StringRef strength : {"strong", "weak"}) {
    std::string body = formatv("return __thread_swap_if(p, e, v, {0});", int(strength == "weak"));
    define("_Bool", "atomic_compare_exchange_" + strength, ", struct T *e, struct T v", body);
    define("_Bool", "atomic_compare_exchange_" + strength + "_explicit",
           ", struct T *e, struct T v, int order, int else_order", body);
  }
  using Operation = std::pair<StringRef, StringRef>;
  for (auto [name, formula] : {Operation("add", "n + v"), Operation("sub", "n - v"), Operation("or", "n | v"),
                               Operation("and", "n & v"), Operation("xor", "n ^ v"), Operation("nand", "~(n & v)")}) {
    // Atomic arithmetic wraps around.
    std::string update = formatv("__begin(); size_t n = *p; struct T now = *p = {0}; __end();", formula);
    defineThrice("struct T", "fetch_" + name, "fetch_" + name, ", long v", update + "return n;");
    if (name != "and")
      define("struct T", "__sync_fetch_and_" + name, ", long v", update + "return n;");
    define("struct T", "__sync_" + name + "_and_fetch", ", long v", update + "return now;");
    define("struct T", "__atomic_" + name + "_fetch", ", long v, int order", update + "return now;");
  }
  return text;
}

/// Generates the source of the functions that share their body with others, such as fences and yields. Most do nothing,
/// since the scheduler may delay any thread anywhere anyway.
static std::string sharedBodyFunctionsSource() {
  static constexpr std::pair<const char *, const char *> Groups[] = {
      {"(void) { return 0; }", "__sync_synchronize __builtin_ia32_pause"},
      {"(void) { return __pause(0); }", "sched_yield pthread_yield thrd_yield"},
      {"(long n) { return __pause(1); }", "usleep"},
      {"(long n) { return 0; }", "srand srandom"},
      {"(int order) { return 0; }",
       "atomic_thread_fence atomic_signal_fence __atomic_thread_fence __atomic_signal_fence"},
      {"(int *p) { __thread_attribute(p); *p = DESTROYED; return 0; }",
       "pthread_attr_destroy pthread_mutexattr_destroy pthread_condattr_destroy pthread_rwlockattr_destroy "
       "pthread_barrierattr_destroy"},
      {"(int *p, int n) { return __thread_change(p), n == 0 || n == 1 ? 0 : EINVAL; }",
       "pthread_mutexattr_setpshared pthread_condattr_setpshared"},
      {"(int *p) { return *p = 0; }", "pthread_mutexattr_init pthread_condattr_init pthread_barrierattr_init"},
      {"(int *p) { return p[0] = p[1] = 0; }", "pthread_rwlockattr_init"},
      {"(void) { return __begin(); }", "__VERIFIER_atomic_begin __CPROVER_atomic_begin __ESBMC_atomic_begin"},
      {"(void) { return __end(); }", "__VERIFIER_atomic_end __CPROVER_atomic_end __ESBMC_atomic_end"},
  };
  std::string text;
  for (auto [rest, names] : Groups)
    for (StringRef name : split(names, ' '))
      text += ("int " + name + rest + "\n").str();
  return text;
}

std::string threadFunctionSource(StringRef name) {
  static const StringMap<std::string> texts =
      splitIntoFunctions((ThreadsSource + LocksSource + WaitingSource + StandardThreadsSource + EnvironmentSource +
                          AtomicsSource + atomicOperations() + sharedBodyFunctionsSource())
                             .str());
  return texts.lookup(name);
}

} // namespace tenon
