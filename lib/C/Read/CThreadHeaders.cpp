//===- CThreadHeaders.cpp - The headers that threads need -----------------===//
//
// Constants have their Linux values, and the kind of a mutex is at the same offset as in glibc. The library sees a
// struct with the member `__opaque` as an array of `int`.
//
//===----------------------------------------------------------------------===//

#include "CThreadHeaders.h"

#include "CLibrary.h"

using namespace llvm;

namespace tenon {

static constexpr StringLiteral PthreadMacros = R"c(
PTHREAD_MUTEX_INITIALIZER {{0}}
PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP {{0, 0, 0, 0, 1}}
PTHREAD_ERRORCHECK_MUTEX_INITIALIZER_NP {{0, 0, 0, 0, 2}}
PTHREAD_COND_INITIALIZER {{0}}
PTHREAD_RWLOCK_INITIALIZER {{0}}
PTHREAD_ONCE_INIT 0
PTHREAD_MUTEX_DEFAULT 0
PTHREAD_MUTEX_NORMAL 0
PTHREAD_MUTEX_RECURSIVE 1
PTHREAD_MUTEX_RECURSIVE_NP 1
PTHREAD_MUTEX_ERRORCHECK 2
PTHREAD_MUTEX_ERRORCHECK_NP 2
PTHREAD_CREATE_JOINABLE 0
PTHREAD_CREATE_DETACHED 1
PTHREAD_PROCESS_PRIVATE 0
PTHREAD_PROCESS_SHARED 1
PTHREAD_SCOPE_SYSTEM 0
PTHREAD_SCOPE_PROCESS 1
PTHREAD_STACK_MIN 16384
PTHREAD_BARRIER_SERIAL_THREAD (-1)
pthread_cleanup_push(routine, argument) { pthread_cleanup_push(routine, argument)
pthread_cleanup_pop(runs) ; pthread_cleanup_pop(runs); }
)c";

static constexpr StringLiteral PthreadTypes = R"c(
typedef unsigned long pthread_t;
typedef unsigned pthread_key_t;
typedef int pthread_once_t;
typedef struct pthread_mutex_t { int __opaque[10]; } pthread_mutex_t;
typedef struct pthread_spinlock_t { int __opaque[1]; } pthread_spinlock_t;
typedef struct pthread_cond_t { int __opaque[12]; } pthread_cond_t;
typedef struct pthread_rwlock_t { int __opaque[14]; } pthread_rwlock_t;
typedef struct pthread_barrier_t { int __opaque[8]; } pthread_barrier_t;
typedef struct pthread_attr_t { int __opaque[14]; } pthread_attr_t;
typedef struct pthread_mutexattr_t { int __opaque[1]; } pthread_mutexattr_t, pthread_condattr_t, pthread_barrierattr_t;
typedef struct pthread_rwlockattr_t { int __opaque[2]; } pthread_rwlockattr_t;
)c";

static constexpr StringLiteral MemoryOrderMacros = R"c(
__ATOMIC_RELAXED 0
__ATOMIC_CONSUME 1
__ATOMIC_ACQUIRE 2
__ATOMIC_RELEASE 3
__ATOMIC_ACQ_REL 4
__ATOMIC_SEQ_CST 5
)c";

static constexpr StringLiteral AtomicTypes = R"c(
typedef enum memory_order { memory_order_relaxed, memory_order_consume, memory_order_acquire, memory_order_release,
  memory_order_acq_rel, memory_order_seq_cst } memory_order;
typedef _Atomic _Bool atomic_bool, atomic_flag;
typedef _Atomic char atomic_char, atomic_schar, atomic_int_least8_t, atomic_int_fast8_t;
typedef _Atomic unsigned char atomic_uchar, atomic_uint_least8_t, atomic_uint_fast8_t;
typedef _Atomic short atomic_short, atomic_int_least16_t;
typedef _Atomic unsigned short atomic_ushort, atomic_uint_least16_t;
typedef _Atomic int atomic_int, atomic_int_least32_t;
typedef _Atomic unsigned atomic_uint, atomic_uint_least32_t;
typedef _Atomic long atomic_long, atomic_llong, atomic_intptr_t, atomic_ptrdiff_t, atomic_intmax_t,
  atomic_int_least64_t, atomic_int_fast16_t, atomic_int_fast32_t, atomic_int_fast64_t;
typedef _Atomic unsigned long atomic_ulong, atomic_ullong, atomic_uintptr_t, atomic_size_t, atomic_uintmax_t,
  atomic_uint_least64_t, atomic_uint_fast16_t, atomic_uint_fast32_t, atomic_uint_fast64_t;
)c";

static constexpr StringLiteral IntegerTypes = R"c(
typedef char int_least8_t, int_fast8_t;
typedef unsigned char uint_least8_t, uint_fast8_t;
typedef short int_least16_t;
typedef unsigned short uint_least16_t;
typedef int int_least32_t;
typedef unsigned uint_least32_t;
typedef long int_least64_t, int_fast16_t, int_fast32_t, int_fast64_t;
typedef unsigned long uint_least64_t, uint_fast16_t, uint_fast32_t, uint_fast64_t;
)c";

static constexpr StringLiteral TimeTypes = R"c(
typedef long time_t, clock_t, suseconds_t;
typedef int clockid_t, pid_t;
typedef unsigned useconds_t;
struct timespec { time_t tv_sec; long tv_nsec; };
struct timeval { time_t tv_sec; long tv_usec; };
)c";

static constexpr StringLiteral StandardThreadTypes = R"c(
typedef pthread_t thrd_t;
typedef pthread_mutex_t mtx_t;
typedef pthread_cond_t cnd_t;
typedef int once_flag, (*thrd_start_t)(void *);
enum { thrd_success, thrd_busy, thrd_error, thrd_nomem, thrd_timedout };
enum { mtx_plain, mtx_recursive, mtx_timed };
)c";

/// The supported headers. A header is listed after the headers whose types it uses.
static constexpr ThreadHeader ThreadHeaders[] = {
    {"", "", MemoryOrderMacros},
    {"stdint.h", "", "", IntegerTypes},
    {"inttypes.h", "stdint.h"},
    {"stddef.h", "", "offsetof(type, member) ((unsigned long)&((type *)0)->member)"},
    {"limits.h", "", "SEM_VALUE_MAX 2147483647\nPTHREAD_STACK_MIN 16384"},
    {"time.h", "", "CLOCK_REALTIME 0\nCLOCK_MONOTONIC 1\nCLOCKS_PER_SEC 1000000L\nTIME_UTC 1", TimeTypes},
    {"sys/time.h", "time.h"},
    {"sched.h", "time.h"},
    {"stdio.h", "", "_IOFBF 0\n_IOLBF 1\n_IONBF 2"},
    {"stdalign.h", "", "alignas _Alignas\nalignof _Alignof"},
    {"pthread.h", "time.h stddef.h", PthreadMacros, PthreadTypes},
    {"semaphore.h", "time.h", "", "typedef struct sem_t { int __opaque[8]; } sem_t;"},
    {"stdatomic.h", "stdint.h", "ATOMIC_VAR_INIT(v) (v)\nATOMIC_FLAG_INIT {0}\nkill_dependency(v) (v)", AtomicTypes},
    {"threads.h", "pthread.h", "thread_local _Thread_local\nONCE_FLAG_INIT 0", StandardThreadTypes},
    {"signal.h", "", "", "typedef int sig_atomic_t;"},
    // The following headers are empty. Programs often include them without using them.
    {"fcntl.h"},
    {"sys/stat.h"},
    {"sys/wait.h"},
    {"sys/mman.h"},
    {"sys/syscall.h"},
    {"sys/resource.h"},
};

const ThreadHeader *findThreadHeader(StringRef name) {
  const auto *found = find_if(ThreadHeaders, [&](const ThreadHeader &header) { return header.name == name; });
  return found == std::end(ThreadHeaders) ? nullptr : found;
}

bool mentionsThreads(const StringSet<> &headers, ArrayRef<CToken *> tokens) {
  for (StringRef name : {"pthread.h", "semaphore.h", "stdatomic.h"})
    if (headers.contains(name))
      return true;
  return any_of(tokens, [](const CToken *token) {
    StringRef word = token->text;
    return is_contained({"_Atomic", "_Thread_local", "__thread", "pthread_create"}, word) ||
           ((word.starts_with("__sync_") || word.starts_with("__atomic_")) && !threadFunctionSource(word).empty());
  });
}

std::string headerDeclarations(const StringSet<> &headers) {
  std::string text;
  for (const ThreadHeader &header : ThreadHeaders)
    if (headers.contains(header.name))
      text += header.declarations;
  return text;
}

} // namespace tenon
