//===- CxxLibrary.cpp - Models of the compiled part of libstdc++ ----------===//
//
// Nearly all of the C++ library is templates, which Clang compiles with the program. These models replace the rest, and
// follow the conventions of SystemLibrary.cpp. They treat an object as an array of pointers.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"
#include "Linkage.h"

using namespace llvm;

namespace tenon::seq::bitcode {

const StringLiteral CxxVariablesSource = R"c(
enum { COLOR, PARENT, LEFT, RIGHT, HEADER_COLOR = 0, NODE_COLOR };
enum { NEXT, PREVIOUS };
enum { NEW = 1 }; /* This is the form of a block from a plain `new`. */
enum { DELETING_DESTRUCTOR = 1, RUN };
void *_ZTVN10__cxxabiv119__pointer_type_infoE[3];
void *_ZTVN10__cxxabiv123__fundamental_type_infoE[3];
void *_ZTVN10__cxxabiv116__enum_type_infoE[3];
void *_ZTVN10__cxxabiv117__class_type_infoE[3];
void *_ZTVN10__cxxabiv120__si_class_type_infoE[3];
void *_ZTVN10__cxxabiv121__vmi_class_type_infoE[3];
_Thread_local void *_ZSt15__once_callable;
_Thread_local void (*_ZSt11__once_call)(void);
)c";

const StringLiteral CxxFunctionsSource =
    // Language support, such as `new` and `delete`.
    R"c(
void __nothing(void) {}
char *__granted(char *block) { if (!block) __unsupported(); return block; }
char *__new(size_t size) { return __granted(malloc(size)); }
char *__operator_try_new(int form, size_t size) { return __before_malloc(size), __allocate(size, 0, 0, form); }
char *__operator_try_new_aligned(int form, size_t size, size_t alignment) {
  if (!__is_alignment(alignment) || alignment > 1 << 30) __unsupported();
  return __before_malloc(size), __allocate(size, 0, alignment, form);
}
char *__operator_new(int form, size_t size) { return __granted(__operator_try_new(form, size)); }
char *__operator_new_aligned(int form, size_t size, size_t alignment) { return __granted(__operator_try_new_aligned(form, size, alignment)); }
void __operator_delete(int form, char *block) { if (block) __free(block, form); }
void __operator_delete_sized(int form, char *block, size_t size) { if (block) __free(block, form, size); }
void __delete_object(void *object) { __free(object, NEW); }
void __terminate(void) { __fail("`std::terminate` is called, as for a thread that is not joined, or an exception that leaves `noexcept`"); }
void __cxa_pure_virtual(void) { __fail("the virtual function is pure"); }
void __cxa_deleted_virtual(void) { __fail("the virtual function is deleted"); }
void __broken_precondition(void) { __fail("a precondition of the library of C++ does not hold, such as the range of an index"); }
int __cxa_guard_acquire(int *guard) {
  __begin();
  int owner = __number_of(guard[1]), is_first = !*(char *)guard;
  __await(!owner, LOCK, guard, owner);
  if (is_first) guard[1] = __self();
  __end();
  return is_first;
}
void __cxa_guard_release(int *guard) { __begin(); *(char *)guard = 1; guard[1] = 0; __end(); }
void __cxa_guard_abort(int *guard) { __begin(); guard[1] = 0; __end(); }
int __derives_from(void **type, void *base) {
  for (; type != base; type = type[2]) {
    /* With several bases, the answer depends on their offsets and on whether they are public. */
    if (*type == _ZTVN10__cxxabiv121__vmi_class_type_infoE + 2) __unsupported();
    if (*type != _ZTVN10__cxxabiv120__si_class_type_infoE + 2) return 0;
  }
  return 1;
}
int __has_base(void **type, void *base, long offset, int is_anywhere) {
  /* A class with several bases has their number in its third word, and then two words for each. The second of these
     has flags and the offset. The place of a virtual base is not checked, as in the sanitizer. */
  enum { VIRTUAL = 1, BITS_OF_FLAGS = 8 };
  if (type == base) return is_anywhere || !offset;
  if (*type == _ZTVN10__cxxabiv120__si_class_type_infoE + 2) return __has_base(type[2], base, offset, is_anywhere);
  if (*type != _ZTVN10__cxxabiv121__vmi_class_type_infoE + 2) return 0;
  for (int i = 0; i < ((int *)(type + 2))[1]; i++) {
    long place = ((long *)type)[4 + 2 * i];
    if (__has_base(type[3 + 2 * i], base, offset - (place >> BITS_OF_FLAGS), is_anywhere || place & VIRTUAL)) return 1;
  }
  return 0;
}
void __ubsan_expect_class(void ***object, void *wanted) {
  if (!object) return;
  /* A plain read would race with a constructor that has started a thread, or a destructor that joins one. */
  __begin_quiet();
  void **table = *object;
  if (!table) __misuse("the object has no virtual table, so it has not been constructed or has been overwritten");
  else if (table[-1] && !__has_base(table[-1], wanted, -((long *)table)[-2], 0)) __bad_cast();
  __end_quiet();
}
char *__dynamic_cast(char *object, void *from, void *wanted) {
  long *table = *(long **)object;
  return __derives_from((void *)table[-1], from) && __derives_from((void *)table[-1], wanted) ? object + table[-2] : 0;
}
)c"
    // Threads.
    R"c(
void __run_state(void (*run)(void *), void ***state) {
  __is_started = 1;
  run(state);
  void (*destroy)(void *) = (*state)[DELETING_DESTRUCTOR];
  destroy(state);
  __system_pthread_exit(0);
}
void __start_object(unsigned long *thread, void ****owner) {
  void ***state = *owner, *run = (*state)[RUN];
  *owner = 0;
  __thread_prepare(thread, 0, run);
  __begin();
  int id = __thread_admit(0);
  *thread = __start(id, __run_state(run, state));
  __end();
}
void __need_joinable(unsigned long thread) { if (!thread) __fail("the thread is not joinable, so an exception is thrown"); }
void __join_object(unsigned long *thread) {
  __need_joinable(*thread);
  if (pthread_join(*thread, 0)) __fail("a thread joins itself, so an exception is thrown");
  *thread = 0;
}
void __detach_object(unsigned long *thread) { __need_joinable(*thread); pthread_detach(*thread); *thread = 0; }
void __make_condition(int *c) { pthread_cond_init(c, 0); }
void __wait_with_lock(int *c, int **lock) { pthread_cond_wait(c, *lock); }
void __once_proxy(void) { _ZSt11__once_call(); }
void __make_result(void **result) { result[1] = 0; }
void __destroy_result(void **result) { __drop_exception(result + 1); }
int __wait_for_word(void *base, int *word, int expected, int is_timed) {
  return __futex_wait(word, 0, expected, is_timed) != ETIMEDOUT;
}
void __wake_all_at(int *word) { __futex_wake(word, 0, 2147483647); }
long __nanoseconds(void) { return __clock(1800000000000000000, 100000000000000, 8589934591000000000); }
)c"
    // Maps and sets. The tree's header node is the parent of the root, and links to the root and the first and last
    // nodes. The model does not balance the tree. Since real balancing may change any link, each modification writes
    // the root link and each iterator step reads it. So the model has a race wherever libstdc++ could have one.
    R"c(
void **__outermost(void **node, int side) { while (node[side]) node = node[side]; return node; }
void **__neighbor(void **node, int side) {
  if (*(int *)node == HEADER_COLOR) {
    if (side == RIGHT) __fail("an iterator leaves its container");
    return node[RIGHT];
  }
  if (node[side]) return __outermost(node[side], LEFT + RIGHT - side);
  void **parent = node[PARENT];
  while (*(int *)parent != HEADER_COLOR && node == parent[side]) node = parent, parent = node[PARENT];
  return parent;
}
void **__in_tree(void **node) {
  void **header = node;
  while (*(int *)header != HEADER_COLOR) header = header[PARENT];
  if (!header[PARENT]) __fail("an iterator leaves its container");
  return node;
}
void __balance(void **header) { void *root = header[PARENT]; header[PARENT] = root; }
void **__tree_next(void **node) { return __neighbor(__in_tree(node), RIGHT); }
void **__tree_previous(void **node) {
  void **previous = __neighbor(__in_tree(node), LEFT);
  if (*(int *)previous == HEADER_COLOR) __fail("an iterator leaves its container");
  return previous;
}
void __tree_insert(int is_left, void **node, void **parent, void **header) {
  int side = is_left ? LEFT : RIGHT;
  *(int *)node = NODE_COLOR;
  node[PARENT] = parent;
  node[LEFT] = node[RIGHT] = 0;
  if (parent == header) { header[PARENT] = header[LEFT] = header[RIGHT] = node; return; }
  parent[side] = node;
  __balance(header);
  if (header[side] == parent) header[side] = node;
}
void __tree_replace(void **old, void **node, void **header) {
  void **parent = old[PARENT];
  parent[parent == header ? PARENT : parent[LEFT] == old ? LEFT : RIGHT] = node;
  if (node) node[PARENT] = parent;
}
void **__tree_erase(void **node, void **header) {
  if (header[LEFT] == node) header[LEFT] = __neighbor(node, RIGHT);
  if (header[RIGHT] == node) header[RIGHT] = __neighbor(node, LEFT);
  void **left = node[LEFT], **right = node[RIGHT];
  if (left && right) { void **next = __outermost(right, LEFT); next[LEFT] = left; left[PARENT] = next; }
  __tree_replace(node, right ? right : left, header);
  __balance(header);
  return node;
}
)c"
    // Lists, which are circular and have a header node.
    R"c(
void __link(void **first, void **second) { first[NEXT] = second; second[PREVIOUS] = first; }
void __list_hook(void **node, void **next) { __link(next[PREVIOUS], node); __link(node, next); }
void __list_unhook(void **node) { __link(node[PREVIOUS], node[NEXT]); }
void __list_transfer(void **next, void **first, void **end) {
  if (next == end) return;
  void **last = end[PREVIOUS];
  __link(first[PREVIOUS], end);
  __link(next[PREVIOUS], first);
  __link(last, next);
}
void __list_reverse(void **header) {
  void **node = header;
  do { void **next = node[NEXT]; node[NEXT] = node[PREVIOUS]; node[PREVIOUS] = next; node = next; } while (node != header);
}
void __list_adopt(void **header, void **old, void **first, void **last) {
  if (first == old) __link(header, header); else __link(header, first), __link(last, header);
}
void __list_swap(void **a, void **b) {
  if (a == b) return;
  void **first = a[NEXT], **last = a[PREVIOUS];
  __list_adopt(a, b, b[NEXT], b[PREVIOUS]);
  __list_adopt(b, a, first, last);
}
)c"
    // Unordered containers. Their iteration order depends on the hashes and the bucket count, so both match libstdc++:
    // Austin Appleby's 64-bit MurmurHash2, and its table of primes. A rehash policy stores its load factor, followed by
    // the size at which it grows.
    R"c(
size_t __hash_bytes(unsigned char *p, size_t n, size_t seed) {
  size_t factor = 0xc6a4a7935bd1e995, hash = seed ^ n * factor;
  for (size_t first = 0; first < n; first += 8) {
    size_t word = 0;
    for (size_t i = 0; i < 8 && first + i < n; i++) word |= (size_t)p[first + i] << 8 * i;
    if (first + 8 <= n) word *= factor, word = (word ^ word >> 47) * factor;
    hash = (hash ^ word) * factor;
  }
  hash = (hash ^ hash >> 47) * factor;
  return hash ^ hash >> 47;
}
size_t __next_buckets(float *policy, size_t least) {
  short primes[] = {2, 3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47, 53, 59, 61, 67, 71, 73, 79, 83, 89, 97, 103,
                    109, 113, 127, 137, 139, 149, 157, 167, 179, 193, 199, 211, 227, 241, 257, 277, 293, 313, 337, 359,
                    383, 409, 439, 467, 503, 541, 577, 619, 661, 709, 761, 823, 887, 953, 1031, 1109};
  if (!least) return 1;
  if (least > 1109) __unsupported();
  short *prime = primes;
  while (*prime < least) prime++;
  ((size_t *)policy)[1] = *prime * (double)*policy;
  return *prime;
}
void __needs_buckets(float *policy, size_t buckets, size_t size, size_t added) {
  size_t *limit = (size_t *)policy + 1, wanted = !*limit && size + added < 11 ? 11 : size + added, more = 0;
  double least = wanted / (double)*policy;
  if (size + added > *limit && least >= buckets)
    more = __next_buckets(policy, __llvm_umax(64, (size_t)least + 1, 2 * buckets));
  else if (size + added > *limit)
    *limit = buckets * (double)*policy;
  *(char *)__results = more != 0;
  __results[2] = more;
}
)c"
    // I/O streams. Only the standard streams are modeled. Constructing any other stream ends the run as unsupported.
    R"c(
void *__print(char *stream) { char *within = stream + 1; /* NULL and a dead object have no bytes. */ return stream; }
void *__print_text(void *stream, char *text) { return strlen(text), __print(stream); }
void *__print_bytes(void *stream, char *text, size_t n) { return __read_all(text, n), __print(stream); }
void *__print_string(void *stream, char **string) { return __print_bytes(stream, *string, ((size_t *)string)[1]); }
void *__manipulate(void *stream, void *(*manipulator)(void *)) { return manipulator(stream); }
)c";

static constexpr NamePattern CxxModelPatterns[] = {
    {"operator new%(unsigned long, std::align_val_t)", "__operator_new_aligned"},
    {"operator new%(unsigned long, std::align_val_t, std::nothrow_t", "__operator_try_new_aligned"},
    {"operator new%(unsigned long)", "__operator_new"},
    {"operator new%(unsigned long, std::nothrow_t", "__operator_try_new"},
    {"operator delete%(void*, unsigned long", "__operator_delete_sized"},
    {"operator delete", "__operator_delete"},
    {"std::allocator<char>::%allocator(", "__nothing"},
    {"std::terminate(", "__terminate"},
    {"std::__glibcxx_assert_fail(", "__broken_precondition"},
    {"std::current_exception(", "__current_exception"},
    {"std::uncaught_exceptions(", "__count_uncaught"},
    {"std::uncaught_exception(", "__count_uncaught"},
    {"std::__exception_ptr::exception_ptr::exception_ptr(void*)", "__point_to_new_exception"},
    {"std::__exception_ptr::exception_ptr::_M_addref(", "__share_exception"},
    {"std::__exception_ptr::exception_ptr::_M_release(", "__drop_exception"},
    {"std::thread::_M_start_thread(std::unique_ptr", "__start_object"},
    {"std::thread::join(", "__join_object"},
    {"std::thread::detach(", "__detach_object"},
    {"std::thread::hardware_concurrency(", "get_nprocs"},
    {"std::thread::_State::~_State(", "__nothing"},
    {"std::condition_variable::condition_variable(", "__make_condition"},
    {"std::condition_variable::~condition_variable(", "pthread_cond_destroy"},
    {"std::condition_variable::wait(", "__wait_with_lock"},
    {"std::condition_variable::notify_one(", "pthread_cond_signal"},
    {"std::condition_variable::notify_all(", "pthread_cond_broadcast"},
    {"std::__future_base::_Result_base::_Result_base(", "__make_result"},
    {"std::__future_base::_Result_base::~_Result_base(", "__destroy_result"},
    {"std::__atomic_futex_unsigned_base::_M_futex_wait_until", "__wait_for_word"},
    {"std::__atomic_futex_unsigned_base::_M_futex_notify_all(", "__wake_all_at"},
    {"std::chrono::_V2::%_clock::now(", "__nanoseconds"},
    {"std::_Rb_tree_increment(", "__tree_next"},
    {"std::_Rb_tree_decrement(", "__tree_previous"},
    {"std::_Rb_tree_insert_and_rebalance(", "__tree_insert"},
    {"std::_Rb_tree_rebalance_for_erase(", "__tree_erase"},
    {"std::__detail::_List_node_base::_M_hook(", "__list_hook"},
    {"std::__detail::_List_node_base::_M_unhook(", "__list_unhook"},
    {"std::__detail::_List_node_base::_M_transfer(", "__list_transfer"},
    {"std::__detail::_List_node_base::_M_reverse(", "__list_reverse"},
    {"std::__detail::_List_node_base::swap(", "__list_swap"},
    {"std::_Hash_bytes(", "__hash_bytes"},
    {"std::__detail::_Prime_rehash_policy::_M_next_bkt(", "__next_buckets"},
    {"std::__detail::_Prime_rehash_policy::_M_need_rehash(", "__needs_buckets"},
    {"std::ios_base::Init::", "__nothing"},
    {"std::ostream::operator<<(std::ostream& (*)(std::ostream&))", "__manipulate"},
    {"std::ostream::operator<<(std::basic_streambuf", ""},
    {"std::ostream::operator<<(", "__print"},
    {"std::ostream::put(", "__print"},
    {"std::ostream::flush(", "__print"},
    {"std::ostream::write(", "__print_bytes"},
    {"std::endl<char,", "__print"},
    {"std::flush<char,", "__print"},
    {"std::__ostream_insert<char,", "__print_bytes"},
    {"std::operator<<%(std::basic_ostream<char%char const*)", "__print_text"},
    {"std::operator<<%(std::basic_ostream<char%&, std::__cxx11::basic_string<char", "__print_string"},
    {"std::operator<<%(std::basic_ostream<char%char)", "__print"},
    {"std::operator<<%(std::basic_ostream<char%&, std::_Set", "__print"},
};

StringRef cxxModelFor(StringRef symbol) {
  return findModelByPattern(symbol, CxxModelPatterns);
}

StringRef findModelByPattern(StringRef symbol, ArrayRef<NamePattern> patterns) {
  std::string name = demangledName(symbol, /*withParameters=*/true);
  for (auto [pattern, function] : patterns) {
    auto [start, rest] = pattern.split('%');
    StringRef text = name;
    bool fits = text.consume_front(start);
    while (fits && !rest.empty()) {
      std::tie(start, rest) = rest.split('%');
      fits = text.contains(start);
      text = text.split(start).second;
    }
    if (fits)
      return function;
  }
  return "";
}

} // namespace tenon::seq::bitcode
