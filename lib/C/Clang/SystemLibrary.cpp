//===- SystemLibrary.cpp - Models of what glibc's headers call ------------===//
//
// The models are written in C like those of lib/C/Read/CLibrary.cpp and CThreadLibrary.cpp, and may call them. Three
// prefixes have a meaning:
//
//   - `__system_f` replaces the model of `f` where glibc's types or macros need a different version.
//   - `__llvm_ctpop` and the like model intrinsics such as `llvm.ctpop`. Operands are sign-extended from `bits` bits.
//   - `__before_f` is called before `f`, with the same arguments.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"

namespace tenon::seq::bitcode {

const llvm::StringLiteral SystemVariablesSource = R"c(
enum { FUTEXES = 32, HANDLERS = 256, ENOMEM = 12, WORDS_OF_SIGNALS = 16, ACTION = 152 };
char __streams[3];
char *stdin = __streams;
char *stdout = __streams + 1;
char *stderr = __streams + 2;
char __dso_handle, __libc_single_threaded;
int __processors[2], __handlers, __has_main_left, __futex_sleepers[FUTEXES];
char *__futex_word[FUTEXES];
void (*__handler[HANDLERS])(void *), *__handled[HANDLERS];
_Thread_local int __thread_objects, __is_started, __has_left;
_Thread_local void (*__thread_destructor[HANDLERS])(void *), *__thread_object[HANDLERS];
_Thread_local long __results[16];
)c";

const llvm::StringLiteral SystemFunctionsSource =
    // Thread and program termination.
    R"c(
int __cxa_atexit(void (*handler)(void *), void *argument) {
  __begin();
  if (__handlers == HANDLERS || __has_main_left) __unsupported();
  __handler[__handlers] = handler;
  __handled[__handlers++] = argument;
  __end();
  return 0;
}
int atexit(void *handler) { return __cxa_atexit(handler, 0); }
int __cxa_thread_atexit(void (*destructor)(void *), void *object) {
  if (__thread_objects == HANDLERS || __has_left) __unsupported();
  __thread_destructor[__thread_objects] = destructor;
  __thread_object[__thread_objects++] = object;
  return 0;
}
void __destroy_thread_objects(void) {
  while (__thread_objects) { int last = --__thread_objects; __thread_destructor[last](__thread_object[last]); }
}
void __system_exit(int status) { __end_program(); }
void __end_program(void) {
  __destroy_thread_objects();
  for (;;) {
    __begin();
    if (!__handlers) __exit();
    void (*handler)(void *) = __handler[--__handlers], *argument = __handled[__handlers];
    __end();
    handler(argument);
  }
}
void __leave_thread(void) {
  while (__cleanups) pthread_cleanup_pop(1);
  if (!__is_started) {
    /* The last thread would run the handlers of `exit`, and only then would its own objects be destroyed. */
    __begin(); if (__handlers || __thread_objects) __unsupported(); __has_main_left = 1; __end();
  }
  __destroy_thread_objects();
  __has_left = 1;
}
void __system_pthread_exit(void *result) { __leave_thread(); pthread_exit(result); }
void __system_thrd_exit(int result) { __leave_thread(); thrd_exit(result); }
void __run_to_exit(void *(*routine)(void *), void *argument) {
  __is_started = 1;
  __system_pthread_exit(__thread_returns(__loosely(routine(argument))));
}
void __run_int_to_exit(int (*routine)(void *), void *argument) {
  __is_started = 1;
  __system_thrd_exit(__loosely(routine(argument)));
}
int __system_pthread_create(unsigned long *thread, int *attributes, void *routine, void *argument) {
  int detaches = __thread_prepare(thread, attributes, routine), stack = attributes ? attributes[STACK] : 0;
  __begin();
  int id = __thread_admit_with_stack(detaches, stack);
  *thread = __start(id, __run_to_exit(routine, argument));
  __end();
  return 0;
}
int __system_thrd_create(unsigned long *thread, void *routine, void *argument) {
  __thread_prepare(thread, 0, routine);
  __begin();
  int id = __thread_admit(0);
  *thread = __start(id, __run_int_to_exit(routine, argument));
  __end();
  return 0;
}
void __fail(char *why) { __misuse(why); assert(0); }
void __assert_perror_fail(void) { assert(0); }
int _setjmp(char *buffer) {
  enum { JUMP_BUFFER = 200 };
  return memset(buffer, 0, JUMP_BUFFER), 0; /* It returns only once, since no run is followed through `longjmp`. */
}
int __sigsetjmp(char *buffer) { return _setjmp(buffer); }
)c"
    // Locks. The models ignore which clock a deadline refers to.
    R"c(
int __read_lock(int *l, int busy) {
  /* glibc's initializer for a lock that prefers writers sets this flag, where the first readers are never listed. */
  enum { FLAGS = 12 };
  __begin();
  if (!l[READERS] && __number_of(l[FLAGS])) __unsupported();
  int result = __thread_rwlock(l, 0, busy);
  __end();
  return result;
}
int __system_pthread_rwlock_rdlock(int *l) { return __read_lock(l, 0); }
int __system_pthread_rwlock_tryrdlock(int *l) { return __read_lock(l, EBUSY); }
int __system_pthread_rwlock_timedrdlock(int *l, long *time) {
  return __thread_refuses(time) ? EINVAL : __thread_timed(__read_lock(l, ETIMEDOUT), time);
}
int __is_deadline_clock(int clock) { return clock == 0 || clock == 1; }
int pthread_cond_clockwait(int *c, int *m, int clock, long *time) {
  return __is_deadline_clock(clock) ? pthread_cond_timedwait(c, m, time) : EINVAL;
}
int pthread_mutex_clocklock(int *m, int clock, long *time) {
  return __is_deadline_clock(clock) ? pthread_mutex_timedlock(m, time) : EINVAL;
}
int pthread_rwlock_clockrdlock(int *l, int clock, long *time) {
  return __is_deadline_clock(clock) ? __system_pthread_rwlock_timedrdlock(l, time) : EINVAL;
}
int pthread_rwlock_clockwrlock(int *l, int clock, long *time) {
  return __is_deadline_clock(clock) ? pthread_rwlock_timedwrlock(l, time) : EINVAL;
}
int sem_clockwait(int *s, int clock, long *time) {
  return __is_deadline_clock(clock) ? sem_timedwait(s, time) : (errno = EINVAL, -1);
}
int clock_nanosleep(int clock, int flags, long *time) {
  if (!__is_deadline_clock(clock)) __unsupported();
  return *time < 0 || !__thread_is_time(time) ? EINVAL : __pause(1);
}
)c"
    // Futexes. The futex word belongs to the program, so a separate table counts the threads that sleep on each word.
    // An entry without sleepers is free. Private and shared futex calls do not interact, so private ones use the word's
    // address plus 1 as their key.
    R"c(
int __futex_place(char *word) {
  int free_place = FUTEXES;
  for (int i = FUTEXES; i-- > 0;)
    if (!__futex_sleepers[i]) free_place = i;
    else if (__futex_word[i] == word) return i;
  if (free_place == FUTEXES) __unsupported();
  return free_place;
}
int __futex_wait(int *word, int is_private, int expected, int is_timed) {
  __pause(0);
  __begin();
  if (*word != expected) { __end(); return EAGAIN; }
  return __futex_sleep((char *)word + is_private, (char *)word, is_timed);
}
int __futex_sleep(char *key, char *word, int is_timed) {
  /* The caller has begun a section, and has tested the word in it. */
  int place = __futex_place(key), result = 0;
  __futex_word[place] = key;
  __sleep(__futex_sleepers + place, 0);
  __end();
  __begin();
  if (__rest() == ASLEEP) {
    if (!__spurious()) __await(is_timed, SIGNAL, word, 0), result = ETIMEDOUT;
    __wake(0, SELF);
    if (!__futex_sleepers[place]) __futex_word[place] = 0;
  }
  __end();
  if (result) __pause(1);
  return result;
}
int __futex_wake(int *word, int is_private, int most) {
  __begin();
  int place = __futex_place((char *)word + is_private), count = __futex_sleepers[place];
  /* Linux wakes one thread even if it is asked for none. */
  if (most < 1) most = 1;
  if (most >= count) __wake(__futex_sleepers + place, ALL), __futex_word[place] = 0;
  else for (count = 0; count < most; count++) __wake(__futex_sleepers + place, ONE);
  __end();
  return count;
}
long __futex(int *word, int operation, int value, long *time, int bits) {
  enum { WAIT, WAKE, WAIT_BITSET = 9, WAKE_BITSET, PRIVATE = 128, REAL_TIME = 256 };
  int is_private = (operation & PRIVATE) != 0;
  if ((long)word & 3) return errno = EINVAL, -1;
  operation &= ~PRIVATE;
  if (operation == (WAIT_BITSET | REAL_TIME)) operation = WAIT_BITSET;
  if ((operation == WAIT_BITSET || operation == WAKE_BITSET) && bits == -1) operation -= WAIT_BITSET;
  if (!word) __unsupported();
  if (operation == WAKE) return __futex_wake(word, is_private, value);
  if (operation != WAIT) __unsupported();
  int error = time && (*time < 0 || !__thread_is_time(time)) ? EINVAL : __futex_wait(word, is_private, value, time != 0);
  return error ? (errno = error, -1) : 0;
}
long syscall(long number, int *word, long operation, long value, long *time, void *other, long bits) {
  enum { SCHED_YIELD = 24, GETPID = 39, GETTID = 186, FUTEX = 202 };
  if (number == FUTEX) return __futex(word, operation, value, time, bits);
  if (number == SCHED_YIELD) return sched_yield();
  if (number == GETPID) return getpid();
  if (number != GETTID) __unsupported();
  return __self(1);
}
int gettid(void) { return __self(1); }
)c"
    // The libatomic operations, for objects too large for the processor's atomic instructions.
    R"c(
void __system___atomic_load(size_t size, char *p, char *to) {
  char held[size];
  __begin(); memmove(held, p, size); __end();
  memmove(to, held, size);
}
void __system___atomic_store(size_t size, char *p, char *from) {
  char given[size];
  memmove(given, from, size);
  __begin(); memmove(p, given, size); __end();
}
void __system___atomic_exchange(size_t size, char *p, char *from, char *to) {
  char given[size], held[size];
  memmove(given, from, size);
  __begin(); memmove(held, p, size); memmove(p, given, size); __end();
  memmove(to, held, size);
}
int __are_same_words(char *a, char *b, size_t size) {
  /* A pointer has no bytes that could be compared one by one. */
  enum { DECIDES = 1 };
  for (char *end = a + size; a < end;) {
    int is_word = end - a >= sizeof(long);
    int padding = is_word ? __padding(*(long *)a, *(long *)b, sizeof(long)) : __padding(*a, *b, 1);
    if (padding ? padding != DECIDES || __upto(1) : is_word ? *(long *)a != *(long *)b : *a != *b) return 0;
    a += is_word ? sizeof(long) : 1;
    b += is_word ? sizeof(long) : 1;
  }
  return 1;
}
int __system___atomic_compare_exchange(size_t size, char *p, char *expected, char *from) {
  char wanted[size], given[size];
  memmove(wanted, expected, size);
  memmove(given, from, size);
  __begin();
  int swaps = __are_same_words(p, wanted, size);
  if (swaps) memmove(p, given, size); else memmove(wanted, p, size);
  __end();
  if (!swaps) memmove(expected, wanted, size);
  return swaps;
}
int __atomic_is_lock_free(size_t size, char *p) {
  return size <= 8 && __is_alignment(size) && !((long)p & (size - 1)) ? 1 : size <= 16 && __upto(1);
}
)c"
    // Checks for arguments that AddressSanitizer or `_FORTIFY_SOURCE` reject, although the call itself could handle
    // them.
    R"c(
void __before_calloc(size_t n, size_t size) {
  if (size && n > (1UL << 40) / size) __misuse("the size of the block is negative, overflows, or is above 2^40 bytes");
}
void __before_malloc(size_t size) { __before_calloc(size, 1); }
void __before_valloc(size_t size) { __before_malloc(size); }
void __before_realloc(char *old, size_t size) { __before_malloc(size); }
void __before_reallocarray(char *old, size_t n, size_t size) { __before_calloc(n, size); }
void __before_memalign(size_t alignment, size_t size) {
  if (!__is_alignment(alignment)) __misuse("the alignment is no power of 2");
  __before_malloc(size);
}
void __before_aligned_alloc(size_t alignment, size_t size) {
  __before_memalign(alignment, size);
  if (alignment && size % alignment) __misuse("the size is no multiple of the alignment");
}
void __before_posix_memalign(char **to, size_t alignment, size_t size) {
  __before_memalign(alignment, size);
  if (alignment < sizeof(void *)) __misuse("the alignment is less than the size of a pointer");
}
void __need_room(char *to, size_t room) { if (room) __need_valid(to + room); }
void __before_snprintf(char *to, size_t room) { __need_room(to, room); }
void __before_vsnprintf(char *to, size_t room) { __need_room(to, room); }
void __before_strftime(char *to, size_t room) { __need_room(to, room); }
void __before_fgets(char *to, int room) { if (room > 0) __need_room(to, room); }
void __before_read(int file, char *to, size_t room) { __need_room(to, room); }
)c"
    // Memory and strings.
    R"c(
int __is_alignment(size_t n) { return n && !(n & (n - 1)); }
char *__aligned_block(size_t alignment, size_t size, int has_zeros) {
  if (!__is_alignment(alignment) || alignment > 1 << 30) __unsupported();
  char *p = __allocate(size, has_zeros, alignment);
  if (!p) errno = ENOMEM;
  return p;
}
char *aligned_alloc(size_t alignment, size_t size) { return __aligned_block(alignment, size, 0); }
char *memalign(size_t alignment, size_t size) { return __aligned_block(alignment, size, 0); }
char *valloc(size_t size) { return __aligned_block(getpagesize(), size, 0); }
int posix_memalign(char **to, size_t alignment, size_t size) {
  if (!__is_alignment(alignment) || alignment < sizeof(void *)) return EINVAL;
  char *p = __aligned_block(alignment, size, 0);
  return p ? (*to = p, 0) : ENOMEM;
}
char *reallocarray(char *old, size_t n, size_t size) {
  return n && n * size / n != size ? (errno = ENOMEM, (char *)0) : realloc(old, n * size);
}
int getpagesize(void) { return 4096; }
size_t __whole_pages(size_t size) { return (size + getpagesize() - 1) / getpagesize() * getpagesize(); }
char *mmap(char *hint, size_t size, int protection, int flags, int file, long offset) {
  enum { READ_AND_WRITE = 3, SHARED = 1, PRIVATE, ANONYMOUS = 32 };
  int is_plain = flags == (ANONYMOUS | PRIVATE) || flags == (ANONYMOUS | SHARED);
  char *p = is_plain && size && !offset && protection == READ_AND_WRITE ? __aligned_block(getpagesize(), __whole_pages(size), 1) : 0;
  if (!p) __unsupported();
  return p;
}
int munmap(char *p, size_t size) {
  if (__extent(p) != __whole_pages(size) || (long)p & (getpagesize() - 1)) __unsupported();
  return free(p), 0;
}
void bzero(char *p, size_t n) { memset(p, 0, n); }
int bcmp(char *a, char *b, size_t n) { return memcmp(a, b, n); }
char *memchr(char *s, char c, size_t n) { for (size_t i = 0; i < n; i++) if (s[i] == c) return s + i; return 0; }
char *strndup(char *s, size_t most) {
  size_t n = strnlen(s, most);
  char *copy = memcpy(malloc(n + 1), s, n);
  return copy[n] = 0, copy;
}
int strncasecmp(unsigned char *a, unsigned char *b, size_t n) {
  for (size_t i = 0; i < n; i++) if (tolower(a[i]) != tolower(b[i]) || !a[i]) return tolower(a[i]) - tolower(b[i]);
  return 0;
}
int strcasecmp(char *a, char *b) { return strncasecmp((void *)a, (void *)b, -1); }
char *bsearch(void *key, char *items, size_t n, size_t size, int (*compare)(void *, void *)) {
  for (size_t low = 0, high = n; low < high;) {
    size_t middle = (low + high) / 2;
    int order = compare(key, items + middle * size);
    if (!order) return items + middle * size;
    if (order < 0) high = middle; else low = middle + 1;
  }
  return 0;
}
int ffsll(long x) { return x ? __llvm_cttz(64, x, 0) + 1 : 0; }
int ffsl(long x) { return ffsll(x); }
int ffs(int x) { return ffsll(x); }
unsigned htonl(unsigned x) { return __llvm_bswap(32, x); }
unsigned ntohl(unsigned x) { return htonl(x); }
unsigned short htons(unsigned short x) { return __llvm_bswap(16, x); }
unsigned short ntohs(unsigned short x) { return htons(x); }
)c"
    // Processors and signals. No signal is ever delivered, since a call that sends one ends the run as unsupported.
    R"c(
int __count_processors(int are_configured) {
  __begin();
  if (!__processors[are_configured]) __processors[are_configured] = __upto(8192, 1);
  if (__processors[!are_configured]) assume(__processors[0] <= __processors[1]);
  int count = __processors[are_configured];
  __end();
  return count;
}
int get_nprocs(void) { return __count_processors(0); }
long sysconf(int name) {
  enum { PAGE_SIZE = 30, PROCESSORS_CONFIGURED = 83, PROCESSORS_ONLINE };
  if (name != PAGE_SIZE && name != PROCESSORS_CONFIGURED && name != PROCESSORS_ONLINE) __unsupported();
  return name == PAGE_SIZE ? getpagesize() : __count_processors(name == PROCESSORS_CONFIGURED);
}
int prctl(int option, char *name) { enum { SET_NAME = 15 }; if (option != SET_NAME) __unsupported(); return strnlen(name, 15), 0; }
int pthread_setname_np(unsigned long thread, char *name) {
  enum { ENOENT = 2, ERANGE = 34 };
  if (strlen(name) > 15) return ERANGE;
  __begin(); int id = __find(thread, 0), exists = __exists[id], has_ended = __has_ended[id]; __end();
  if (!exists) __misuse("the thread has not been created, or is gone");
  return has_ended ? ENOENT : 0;
}
void __need_signals(long *set) { long *end = set + WORDS_OF_SIGNALS; /* The set must be that long. */ }
int sigemptyset(long *set) { return __need_signals(set), *set = 0; }
int sigfillset(long *set) { return sigemptyset(set), *set = ~(3L << 31), 0; /* The library keeps two signals for itself. */ }
int __is_signal(int number) { return number >= 1 && number <= 64 && number != 32 && number != 33; }
int sigaddset(unsigned long *set, int number) {
  return __is_signal(number) ? (__need_signals((long *)set), *set |= 1UL << (number - 1), 0) : (errno = EINVAL, -1);
}
int sigdelset(unsigned long *set, int number) {
  return __is_signal(number) ? (__need_signals((long *)set), *set &= ~(1UL << (number - 1)), 0) : (errno = EINVAL, -1);
}
int pthread_sigmask(int how, long *set, long *old) {
  if (set && (__need_signals(set), *set, how < 0 || how > 2)) return EINVAL;
  if (old) sigemptyset(old), *old = nondet_long();
  return 0;
}
int sigprocmask(int how, long *set, long *old) { return pthread_sigmask(how, set, old) ? (errno = EINVAL, -1) : 0; }
int sigaction(int number, void **action, void *old) {
  enum { KILL = 9, STOP = 19 };
  if (old) __unsupported();
  if (action) __read_all((char *)action, ACTION);
  return __is_signal(number) && (!action || (number != KILL && number != STOP)) ? 0 : (errno = EINVAL, -1);
}
void *signal(int number, void *handler) { if (__is_used()) __unsupported(); char action[ACTION]; return sigaction(number, (void *)action, 0), (void *)0; }
)c"
    // Output. If a format is not a string literal, its arguments are read from a buffer that the variadic call has
    // filled.
    R"c(
void __use_stream(char *stream) { if (stream != stdin && stream != stdout && stream != stderr) __fail("this is no stream"); }
void __use_any_streams(char *stream) { if (stream) __use_stream(stream); }
void __use_input(char *stream) { if (__use_stream(stream), stream != stdin) __unsupported(); }
void __use_output(char *stream) { if (__use_stream(stream), stream == stdin) __unsupported(); }
void __read_all(char *p, size_t n) { for (size_t i = 0; i < n; i++) { char byte; memmove(&byte, p + i, 1); } }
size_t fwrite(char *p, size_t size, size_t n) { return __read_all(p, size * n), size ? n : 0; }
void __put_digits(size_t n, size_t unit) { for (; unit; unit /= 10) __put('0' + n / unit % 10); }
int __format_count(char **format, long **next) {
  if (**format == '*') return ++*format, *(int *)(*next)++;
  int n = 0;
  for (; isdigit(**format); ++*format) { if (n > 99999) __unsupported(); n = 10 * n + **format - '0'; }
  return n;
}
void __format_number(long *slot, int letter, int bits, int plus, int width, int least, int zeros) {
  int is_signed = letter == 'd' || letter == 'i';
  long n = bits == 64 ? *slot : *(int *)slot;
  if (bits < 64) n = is_signed ? (long)((size_t)n << (64 - bits)) >> (64 - bits) : n & ((1L << bits) - 1);
  size_t size = is_signed && n < 0 ? -(size_t)n : n;
  __put_number(&size, !is_signed ? 0 : n < 0 ? '-' : plus, letter == 'o' ? 8 : tolower(letter) == 'x' ? 16 : 10,
               letter == 'X' ? 'A' : 'a', width, least, zeros);
}
void __format(char *format, long *next, int is_wanted) {
  for (__count = 0; *format; format++) {
    if (*format != '%' || *++format == '%') { if (is_wanted) __put(*format); continue; }
    int left = 0, plus = 0, zeros = 0, point = 0, bits = 32, precision = -1;
    for (; *format && strchr("-+ 0#", *format); format++) {
      left |= *format == '-', zeros |= *format == '0', point |= *format == '#';
      if (*format == '+' || (*format == ' ' && !plus)) plus = *format;
    }
    int width = __format_count(&format, &next);
    if (left) width = -abs(width);
    if (*format == '.') format++, precision = __format_count(&format, &next);
    for (; *format && strchr("hljzt", *format); format++) bits = *format == 'h' ? bits / 2 : 64;
    int letter = *format, is_real = letter && strchr("fFeEgG", letter), is_text = letter == 's' || letter == 'c';
    if (!letter || (!is_real && !strchr("diuxXopsc", letter)) || (is_text && bits != 32)) __unsupported();
    long *slot = next++;
    if (!is_wanted) letter == 's' ? strnlen(*(char **)slot, precision) : *(char *)slot;
    else if (is_real) __put_real(*(double *)slot, plus, letter, width, precision, zeros, point);
    else if (point || letter == 'p') __unsupported();
    else if (letter == 's') __put_string(*(char **)slot, width, precision);
    else if (letter == 'c') __pad(width, 1, ' '), __put(*(int *)slot), __pad(-width, 1, ' ');
    else __format_number(slot, letter, bits, plus, width, precision, zeros);
  }
}
int __any_printf(char *format, long *next) { return __format(format, next, __is_used()), __count; }
int __any_snprintf(char *to, long room, char *format, long *next) {
  __to = to;
  __room = room < 0 ? 2147483647 : room;
  __format(format, next, 1);
  if (__room) to[__count < __room ? __count : __room - 1] = 0;
  return __to = 0, __room = -1, __count;
}
int __any_sprintf(char *to, char *format, long *next) { return __any_snprintf(to, -1, format, next); }
long *__use_up(long **list) {
  long *next = list[1], *none;
  return memmove(list + 1, &none, sizeof none), next; /* The list has no value afterwards (C11 7.21.6.8). */
}
int vprintf(char *format, long **list) { return __format(format, __use_up(list), __is_used()), __count; }
int vsprintf(char *to, char *format, long **list) { return __any_sprintf(to, format, __use_up(list)); }
int vsnprintf(char *to, long room, char *format, long **list) { return __any_snprintf(to, room, format, __use_up(list)); }
)c"
    // The functions that Clang's sanitizer checks and intrinsics are translated to.
    R"c(
void __ubsan_report_out_of_bounds(void) { __bad_index(); }
void __ubsan_report_shift_out_of_bounds(void) { __bad_shift(); }
void __ubsan_report_load_invalid_value(void) { __bad_value(); }
void __ubsan_report_vla_bound_not_positive(void) { __bad_length(); }
void __ubsan_report_nonnull_arg(void) { __bad_null(); }
void __ubsan_report_nonnull_return_v1(void) { __bad_null(); }
void __bad_constant(void) { __bad_number(); }
void __llvm_unreachable(void) { __unreachable(); assert(0); }
void __llvm_trap(void) { __llvm_unreachable(); }
void __llvm_assume(int bits, int holds) { if (!holds) __llvm_unreachable(); }
void __llvm_x86_sse2_pause(void) {}
void __llvm_x86_sse2_mfence(void) {}
void __llvm_x86_sse2_lfence(void) {}
void __llvm_x86_sse_sfence(void) {}
size_t __low_bits(int bits, size_t x) { return x << (64 - bits) >> (64 - bits); }
int __llvm_ctpop(int bits, size_t x) { int n = 0; for (x = __low_bits(bits, x); x; x &= x - 1) n++; return n; }
void __need_bit(size_t x, int is_needed) { if (!x && is_needed) __misuse("0 has no first and no last bit"); }
int __llvm_cttz(int bits, size_t x, int needs_bit) { return __need_bit(x, needs_bit), __llvm_ctpop(bits, ~x & (x - 1)); }
int __llvm_ctlz(int bits, size_t x, int needs_bit) {
  __need_bit(x, needs_bit);
  for (x = __low_bits(bits, x); x; x >>= 1) bits--;
  return bits;
}
size_t __reversed(int bits, size_t x, int step) {
  size_t result = 0;
  for (; bits > 0; bits -= step, x >>= step) result = result << step | __low_bits(step, x);
  return result;
}
size_t __llvm_bswap(int bits, size_t x) { return __reversed(bits, x, 8); }
size_t __llvm_bitreverse(int bits, size_t x) { return __reversed(bits, x, 1); }
size_t __llvm_fshl(int bits, size_t high, size_t low, size_t count) {
  count = __low_bits(bits, count) % bits;
  return count ? high << count | __low_bits(bits, low) >> (bits - count) : high;
}
size_t __llvm_fshr(int bits, size_t high, size_t low, size_t count) {
  count = __low_bits(bits, count) % bits;
  return count ? __llvm_fshl(bits, high, low, bits - count) : low;
}
long __llvm_abs(int bits, long x) { return bits == 32 ? abs(x) : labs(x); }
long __llvm_smax(int bits, long a, long b) { return a > b ? a : b; }
long __llvm_smin(int bits, long a, long b) { return a < b ? a : b; }
size_t __llvm_umax(int bits, size_t a, size_t b) { return a > b ? a : b; }
size_t __llvm_umin(int bits, size_t a, size_t b) { return a < b ? a : b; }
int __llvm_sadd_with_overflow(int bits, long a, long b, long sum) { return ((a ^ sum) & (b ^ sum)) < 0; }
int __llvm_ssub_with_overflow(int bits, long a, long b, long difference) { return ((a ^ b) & (a ^ difference)) < 0; }
int __llvm_uadd_with_overflow(int bits, size_t a, size_t b, size_t sum) { return sum < a; }
int __llvm_usub_with_overflow(int bits, size_t a, size_t b) { return a < b; }
int __llvm_smul_with_overflow(int bits, long a, long b, long product) {
  return a == -1 ? b && product == b : a && product / a != b;
}
int __llvm_umul_with_overflow(int bits, size_t a, size_t b, size_t product) {
  return a && __low_bits(bits, product) / __low_bits(bits, a) != __low_bits(bits, b);
}
int __llvm_is_fpclass(int bits, double x, int classes) {
  /* The bits 2 to 9 stand for the classes from the negative infinity to the positive one. */
  if (isnan(x)) return classes & 2 ? 1 : 0;
  int size = isinf(x) ? 3 : fabs(x) >= (bits == 32 ? 0x1p-126 : 0x1p-1022) ? 2 : x != 0;
  return classes >> (signbit(x) ? 5 - size : 6 + size) & 1;
}
)c";

} // namespace tenon::seq::bitcode
