//===- CxxLockLibrary.cpp - The rules of C++ for its locks ----------------===//
//
// POSIX lets a thread call `trylock` on a mutex that it holds, and take a read lock twice. In C++, a thread that owns a
// mutex in any mode must not request it again, unless the mutex is recursive. So a call of the pthreads function `f`
// from the libstdc++ headers is redirected to the stricter model `__cxx_f`, if that exists. The models follow the
// conventions of CxxLibrary.cpp.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"
#include "Linkage.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// The C source of the stricter lock functions. Each checks ownership in the same atomic section as its pthreads call,
/// so that the check adds no scheduling point.
const StringLiteral CxxLockFunctionsSource = R"c(
void __locked_again(void) { __misuse("this thread already owns the mutex, so C++ forbids it to lock or try it again"); }
void __begin_locking(int *m) {
  __begin();
  if (__number_of(m[OWNER]) == __number_of(__self()) && m[KIND] != RECURSIVE) __locked_again();
}
void __begin_shared_locking(int *l) {
  __begin();
  int self = __number_of(__self()), owns = __number_of(l[OWNER]) == self;
  for (int *reader = l + FIRST_READER; reader <= l + LAST_READER && __number_of(*reader); reader++)
    if (__number_of(*reader) == self) owns = 1;
  if (owns) __locked_again();
  else if (__unlisted_reads && __thread_has_unlisted(l)) __unsupported();
}
int __end_locking(int result) { __end(); return result; }
int __cxx_pthread_mutex_lock(int *m) {
  return __defer(__thread_acquire(m)) ? 0 : (__begin_locking(m), __end_locking(pthread_mutex_lock(m)));
}
int __cxx_pthread_mutex_trylock(int *m) { return __begin_locking(m), __end_locking(pthread_mutex_trylock(m)); }
int __cxx_pthread_mutex_timedlock(int *m, long *time) {
  return __begin_locking(m), __end_locking(pthread_mutex_timedlock(m, time));
}
int __cxx_pthread_mutex_clocklock(int *m, int clock, long *time) {
  return __begin_locking(m), __end_locking(pthread_mutex_clocklock(m, clock, time));
}
int __cxx_pthread_rwlock_rdlock(int *l) {
  return __begin_shared_locking(l), __end_locking(__system_pthread_rwlock_rdlock(l));
}
int __cxx_pthread_rwlock_tryrdlock(int *l) {
  return __begin_shared_locking(l), __end_locking(__system_pthread_rwlock_tryrdlock(l));
}
int __cxx_pthread_rwlock_timedrdlock(int *l, long *time) {
  return __begin_shared_locking(l), __end_locking(__system_pthread_rwlock_timedrdlock(l, time));
}
int __cxx_pthread_rwlock_clockrdlock(int *l, int clock, long *time) {
  return __begin_shared_locking(l), __end_locking(pthread_rwlock_clockrdlock(l, clock, time));
}
int __cxx_pthread_rwlock_wrlock(int *l) { return __begin_shared_locking(l), __end_locking(pthread_rwlock_wrlock(l)); }
int __cxx_pthread_rwlock_trywrlock(int *l) {
  return __begin_shared_locking(l), __end_locking(pthread_rwlock_trywrlock(l));
}
int __cxx_pthread_rwlock_timedwrlock(int *l, long *time) {
  return __begin_shared_locking(l), __end_locking(pthread_rwlock_timedwrlock(l, time));
}
int __cxx_pthread_rwlock_clockwrlock(int *l, int clock, long *time) {
  return __begin_shared_locking(l), __end_locking(pthread_rwlock_clockwrlock(l, clock, time));
}
int __unlock_in_mode(int *l, int is_shared) {
  __begin();
  int writer = __number_of(l[OWNER]);
  if (is_shared && writer == __number_of(__self())) __misuse("the mutex is not locked in shared mode, so it needs `unlock`");
  if (!is_shared && !writer && l[READERS]) __misuse("the mutex is locked in shared mode, so it needs `unlock_shared`");
  return __end_locking(pthread_rwlock_unlock(l));
}
void __unlock_exclusive(int *l) { __unlock_in_mode(l, 0); }
void __unlock_shared(int *l) { __unlock_in_mode(l, 1); }
)c";

std::string cxxLockModelFor(StringRef symbol, StringRef caller) {
  std::string function = ("__cxx_" + symbol).str();
  if (!LibraryLinker::hasFunction(function, clangOnlyLibrary()))
    return "";
  std::string name = demangledName(caller);
  return name.starts_with("std::") || name.starts_with("__gthread_") ? function : "";
}

} // namespace tenon::seq::bitcode
