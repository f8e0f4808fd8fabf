//===- WaitLibrary.cpp - Models of the blocking functions of C++ ----------===//
//
// The models follow the conventions of SystemLibrary.cpp. Most of them replace functions that the headers of libstdc++
// do define, because these spin, compare clocks, or hash an address or a thread ID. The replacements block instead, and
// any of them can time out, since any thread can be delayed until its deadline has passed. A wait on a user-defined
// clock is not replaced.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"

#include "llvm/IR/InstIterator.h"
#include "llvm/IR/Instructions.h"

using namespace llvm;

namespace tenon::seq::bitcode {

const StringLiteral WaitVariablesSource = R"c(
long __no_time[2];
char *__waiter_pool;
_Thread_local char *__awaited;
)c";

const StringLiteral WaitFunctionsSource =
    // Timed waits. The argument `time` is a reference to a duration or a time point.
    R"c(
long *__deadline(char *time) { return __read_all(time, 1), __no_time; }
void __sleep_for(char *time) { __deadline(time); __pause(1); }
int __wait_until(int *c, int **lock, long *time) {
  /* The deadline may also pass before or after the thread has been woken. The clock is that of `__nanoseconds`. */
  if (!pthread_cond_timedwait(c, *lock, __deadline((char *)time)) &&
      !__clock(1800000000000000000, 100000000000000, 8589934591000000000, *time) && !__upto(1)) return 0;
  return __pause(1), 1;
}
int __wait_until_any(int *c, int **lock, char *time) {
  /* The deadline is no `long`, so it is not compared with the clock. */
  if (!pthread_cond_timedwait(c, *lock, __deadline(time)) && !__upto(1)) return 0;
  return __pause(1), 1;
}
int __is_locked(int error) { if (error && error != ETIMEDOUT) __broken_precondition(); return !error; }
int __lock_until(int *m, char *time) { return __is_locked(pthread_mutex_timedlock(m, __deadline(time))); }
int __write_lock_until(int *l, char *time) { return __is_locked(pthread_rwlock_timedwrlock(l, __deadline(time))); }
int __read_lock_until(int *l, char *time) { return __is_locked(__system_pthread_rwlock_timedrdlock(l, __deadline(time))); }
int __await_result_until(unsigned *word, unsigned ready, int ignored, char *time) {
  /* The highest bit says that some thread sleeps. */
  __begin(); int is_ready = (*word & 2147483647) == ready; __end();
  if (!is_ready) __sleep_for(time);
  return is_ready;
}
void *__print_time(void *stream, char *time) { return __print_bytes(stream, time, 1); }
void *__put_time(void *stream, int *fields, char *format) {
  char text[256];
  if (!strftime(text, sizeof text, format, fields)) __unsupported();
  return __print(stream);
}
)c"
    // Semaphores and latches, whose first member is their count.
    R"c(
int __take_unit(unsigned *count, int waits) {
  __begin();
  int is_free = *count != 0;
  if (waits) __await(is_free, SEMAPHORE, count, 0);
  else is_free = !__attempt_fails(!is_free);
  if (is_free) --*count, __holds(count, COUNTED_DOWN);
  __end();
  return is_free;
}
void __acquire(unsigned *count) { __pause(0); __take_unit(count, 1); }
int __try_acquire(unsigned *count) { return __take_unit(count, 0); }
int __acquire_until(unsigned *count, char *time) { return __take_unit(count, 0) || (__sleep_for(time), 0); }
long __release(unsigned *count, long units) {
  if (units < 0) __broken_precondition();
  __begin();
  long old = *count;
  if (units > 2147483647 - old) __unsupported();
  if (units) *count += units, __holds(count, POSTED);
  __end();
  return old;
}
void __count_down(int *count, long units) {
  __begin();
  if (units < 0 || units > *count) __fail("the latch is counted down below 0");
  *count -= units;
  __end();
}
void __await_latch(int *count) { __pause(0); __begin(); __await(!*count, BARRIER, count, 0); __end(); }
void __arrive_at_latch(int *count, long units) { __count_down(count, units); __await_latch(count); }
)c"
    // Barriers. A barrier stores its thread count, followed by a pointer to zeroed memory, which libstdc++ uses as a
    // tree indexed by thread hash. The model uses that memory for the number of arrivals and the current phase. The
    // phase advances in steps of 2.
    R"c(
int __arrive_at_barrier(long *barrier, unsigned char phase) {
  enum { ARRIVALS, OPEN_PHASE };
  __begin();
  int *state = (int *)barrier[1];
  if (*barrier <= 0 || state[OPEN_PHASE] != phase) __fail("more threads arrive than the barrier expects");
  int is_last = ++state[ARRIVALS] == *barrier;
  if (is_last) state[ARRIVALS] = 0, state[OPEN_PHASE] = (phase + 2) % 256;
  __end();
  return is_last;
}
)c"
    // Atomic waits. A thread in `atomic::wait` sleeps on the atomic's address, so that notifying a different atomic
    // does not wake the thread. From GCC 16 on, libstdc++ passes a record with the old value and its size. The size is
    // 0 if the value is a struct.
    R"c(
int __needs_proxy(char *record) { enum { SIZE_OF_VALUE = 32 }; if (!record[SIZE_OF_VALUE]) __unsupported(); return 0; }
void __await_change(char *atomic, char *record) {
  enum { OLD_VALUE = 8, SIZE_OF_VALUE = 32 };
  long old = *(long *)(record + OLD_VALUE), size = record[SIZE_OF_VALUE];
  __pause(0);
  __begin();
  long now = size == 8 ? *(long *)atomic : size == 4 ? *(unsigned *)atomic
           : size == 2 ? *(unsigned short *)atomic : *(unsigned char *)atomic;
  if (now == old) __futex_sleep(atomic, atomic, 0); else __end();
  __results[0] = __results[2] = 0; /* The caller has to load the value again. */
}
int __are_same_pointers(void **a, void **b) { return *a == *b; /* The headers would compare their bytes. */ }
void __notify(int *atomic, int wakes_all) { __futex_wake(atomic, 0, wakes_all ? 2147483647 : 1); }
)c"
    // Before GCC 16, libstdc++ first looks up the waiter pool for the atomic's address, and then waits on the pool's
    // notification counter unless the atomic is an `int`. The model has a single pool, and each thread remembers the
    // address that it looked up.
    R"c(
char *__pool_for(char *atomic) {
  enum { CACHE_LINE = 64 };
  __awaited = atomic;
  __begin();
  if (!__waiter_pool) __waiter_pool = __aligned_block(CACHE_LINE, 2 * CACHE_LINE, 1);
  char *pool = __waiter_pool;
  __end();
  return pool;
}
void __await_in_pool(int *word, int old) {
  __pause(0);
  __begin();
  if (*word == old) __futex_sleep(__awaited, __awaited, 0); else __end();
}
void __notify_in_pool(int *word, int wakes_all) { __notify((int *)__awaited, wakes_all); }
)c";

static constexpr NamePattern WaitModelPatterns[] = {
    {"std::this_thread::sleep_for<", "__sleep_for"},
    {"std::this_thread::sleep_until<std::chrono::_V2::", "__sleep_for"},
    {"std::condition_variable::wait_until<%(std::unique_lock<std::mutex>&, "
     "std::chrono::time_point<std::chrono::_V2::%_clock, std::chrono::duration<long,",
     "__wait_until"},
    {"std::condition_variable::wait_until<%(std::unique_lock<std::mutex>&, "
     "std::chrono::time_point<std::chrono::_V2::%_clock, std::chrono::duration<",
     "__wait_until_any"},
    {"std::shared_mutex::unlock(", "__unlock_exclusive"},
    {"std::shared_mutex::unlock_shared(", "__unlock_shared"},
    {"std::shared_timed_mutex::unlock(", "__unlock_exclusive"},
    {"std::shared_timed_mutex::unlock_shared(", "__unlock_shared"},
    {"std::__timed_mutex_impl<%::_M_try_lock_until<%(std::chrono::time_point<std::chrono::_V2::", "__lock_until"},
    {"std::shared_timed_mutex::try_lock_until<%(std::chrono::time_point<std::chrono::_V2::", "__write_lock_until"},
    {"std::shared_timed_mutex::try_lock_shared_until<%(std::chrono::time_point<std::chrono::_V2::",
     "__read_lock_until"},
    {"std::__atomic_futex_unsigned<%::_M_load_when_equal_until<%std::chrono::time_point<std::chrono::_V2::",
     "__await_result_until"},
    {"std::chrono::operator<<%(std::basic_ostream<char%&, std::chrono::duration<", "__print_time"},
    {"std::operator<<%(std::basic_ostream<char%&, std::_Put_time<char>", "__put_time"},
    {"std::counting_semaphore<%::acquire(", "__acquire"},
    {"std::counting_semaphore<%::try_acquire(", "__try_acquire"},
    {"std::counting_semaphore<%::try_acquire_for<", "__acquire_until"},
    {"std::counting_semaphore<%::try_acquire_until<std::chrono::_V2::", "__acquire_until"},
    {"std::__semaphore_impl::_M_release(", "__release"},
    {"std::__platform_semaphore_impl<%::_M_release(", "__release"},
    {"std::__atomic_semaphore::_M_release(", "__release"},
    {"std::latch::count_down(", "__count_down"},
    {"std::latch::wait(", "__await_latch"},
    {"std::latch::arrive_and_wait(", "__arrive_at_latch"},
    {"std::__tree_barrier%::_M_arrive(", "__arrive_at_barrier"},
    {"std::__detail::__atomic_eq<%*>(", "__are_same_pointers"},
    {"std::__detail::__atomic_compare<%*>(", "__are_same_pointers"},
    {"std::__detail::__wait_args::_M_setup_proxy_wait(", "__needs_proxy"},
    {"std::__detail::__wait_impl(", "__await_change"},
    {"std::__detail::__notify_impl(", "__notify"},
    {"std::__detail::__waiter_pool_base::_S_for(", "__pool_for"},
    {"std::__detail::__platform_wait<", "__await_in_pool"},
    {"std::__detail::__platform_notify<", "__notify_in_pool"},
};

StringRef waitModelFor(StringRef symbol) {
  StringRef function = symbol.starts_with("_Z") ? findModelByPattern(symbol, WaitModelPatterns) : "";
  // Exclude the overload of `wait_until` with a predicate. It differs in its result type, which only the mangled name
  // shows.
  return function.starts_with("__wait_until") && !symbol.contains("St9cv_statusRSt11unique_lock") ? "" : function;
}

void limitAtomicSpinToOneTry(llvm::Function &function) {
  // The function's first comparison with a constant is the limit on its spin count, so set that to 1.
  if (!function.getName().starts_with("_ZNSt8__detail13__atomic_spinI"))
    return;
  for (llvm::Instruction &instruction : instructions(function))
    if (auto *test = dyn_cast<ICmpInst>(&instruction);
        test && test->getPredicate() == ICmpInst::ICMP_SLT && isa<ConstantInt>(test->getOperand(1)))
      return test->setOperand(1, ConstantInt::get(test->getOperand(1)->getType(), 1));
}

} // namespace tenon::seq::bitcode
