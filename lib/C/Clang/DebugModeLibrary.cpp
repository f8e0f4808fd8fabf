//===- DebugModeLibrary.cpp - The debug mode of libstdc++ -----------------===//
//
// With _GLIBCXX_DEBUG, the headers check each use of an iterator. These models replace the compiled part of that mode,
// and follow the conventions of CxxLibrary.cpp.
//
// libstdc++ keeps the iterators of a container in lists, under a lock. Threads that only read a container would then
// depend on each other, and states would differ in the order of the lists. So here an iterator only stores a marker:
// the address of its container plus 1. When header code takes the lock to traverse the lists, they are built
// temporarily, by scanning memory for these markers.
//
// All of this runs between `__begin_quiet` and `__end_quiet`, where accesses do not race and threads do not switch. A
// thread that builds the lists writes the container's version field, and all other operations read that field, so the
// search treats them as dependent.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"
#include "Linkage.h"

using namespace llvm;

namespace tenon::seq::bitcode {

const StringLiteral DebugModeVariablesSource = R"c(
/* The words of an iterator. Outside of a list, its links hold the mark and the address of the head of its list. */
enum { ITS_CONTAINER, ITS_VERSION, ITS_PRIOR, ITS_NEXT, ITS_MARK = ITS_PRIOR, ITS_HEAD = ITS_NEXT };
/* The words of a container. Only an unordered one has the lists for the iterators of buckets. */
enum { MUTABLE_LIST, CONSTANT_LIST, CONTAINER_VERSION, MUTABLE_BUCKET_LIST, CONSTANT_BUCKET_LIST };
/* A container keeps its first version for ever, so that a loop can come back to a state. */
enum { NO_VERSION, VALID_VERSION, OLD_VERSION };
enum { KEEP_ALL, INVALIDATE_ALL, REVALIDATE_ALL, DETACH_ALL, DETACH_INVALID };
/* These are the `int`s of a report that have the states of its first two iterators, and some of those states. */
enum { FIRST_STATE = 13, SECOND_STATE = 27, IS_SINGULAR = 1, IS_AT_END = 4, IS_VALUE_INITIALIZED = 9 };
_Thread_local void **__locked_containers[2];
_Thread_local int __has_bucket_lists;
_Thread_local long __debug_report[80];
)c";

const StringLiteral DebugModeFunctionsSource =
    // Iterators.
    R"c(
int __version_of(void **container) { return *(int *)(container + CONTAINER_VERSION); }
void __reset_iterator(void **it) {
  it[ITS_CONTAINER] = it[ITS_PRIOR] = it[ITS_NEXT] = 0;
  *(int *)(it + ITS_VERSION) = NO_VERSION;
}
void __attach_to_list(void **it, void **container, int list) {
  __begin_quiet();
  if (container) {
    it[ITS_CONTAINER] = container;
    *(int *)(it + ITS_VERSION) = __version_of(container);
    it[ITS_MARK] = (char *)container + 1;
    it[ITS_HEAD] = container + list;
  } else {
    __reset_iterator(it);
  }
  __end_quiet();
}
void __attach_iterator(void **it, void **container, int is_constant) {
  __attach_to_list(it, container, is_constant ? CONSTANT_LIST : MUTABLE_LIST);
}
void __attach_bucket_iterator(void **it, void **container, int is_constant) {
  __attach_to_list(it, container, is_constant ? CONSTANT_BUCKET_LIST : MUTABLE_BUCKET_LIST);
}
void __detach_iterator(void **it) {
  __begin_quiet();
  if (it[ITS_CONTAINER]) __version_of(it[ITS_CONTAINER]);
  __reset_iterator(it);
  __end_quiet();
}
void __detach_listed_iterator(void **it) {
  void **container = it[ITS_CONTAINER], **prior = it[ITS_PRIOR], **next = it[ITS_NEXT];
  if (prior) prior[ITS_NEXT] = next;
  else container[container[MUTABLE_LIST] == it ? MUTABLE_LIST : CONSTANT_LIST] = next;
  if (next) next[ITS_PRIOR] = prior;
  __reset_iterator(it);
}
int __is_singular(void **it) {
  __begin_quiet();
  int is_singular = !it[ITS_CONTAINER] || __version_of(it[ITS_CONTAINER]) != *(int *)(it + ITS_VERSION);
  __end_quiet();
  return is_singular;
}
int __have_one_container(void **a, void **b) { return a[ITS_CONTAINER] == b[ITS_CONTAINER]; }
int __is_apart_or_below(void *less, char *a, char *b) {
  /* This only tells whether an inserted range lies outside of a vector, so the order of two objects does not matter. */
  return __gap(a, b) < 0 || __gap(a, b) > __extent(a);
}
)c"
    // The lists of a container's iterators. The libstdc++ headers request the mutexes of one or two containers, and
    // then lock them. In the model, all containers share one mutex.
    R"c(
void *__mutex_of_iterator(void) { return __locked_containers; }
void *__mutex_of_container(void **container) {
  __locked_containers[__locked_containers[0] != 0] = container;
  return __locked_containers;
}
void __build_lists(void **container) {
  *(int *)(container + CONTAINER_VERSION) = VALID_VERSION;
  for (void **mark; (mark = (void **)__referrer((char *)container + 1));) {
    void **it = mark - ITS_MARK, **head = it[ITS_HEAD], **next = *head;
    if (head > container + CONTAINER_VERSION) __has_bucket_lists = 1;
    it[ITS_PRIOR] = 0;
    it[ITS_NEXT] = next;
    if (next) next[ITS_PRIOR] = it;
    *head = it;
  }
}
void __dissolve_list(void **container, int list, int change) {
  void **next = container[list], *mark = (char *)container + 1;
  container[list] = 0;
  /* The swap of two `forward_list`s can leave a stale link at the end of a list. */
  while (next && next[ITS_CONTAINER] == container && next[ITS_MARK] != mark) {
    void **it = next;
    int *version = (int *)(it + ITS_VERSION);
    next = it[ITS_NEXT];
    it[ITS_MARK] = mark;
    it[ITS_HEAD] = container + list;
    if (change == INVALIDATE_ALL && *version == VALID_VERSION) *version = OLD_VERSION;
    if (change == REVALIDATE_ALL) *version = VALID_VERSION;
    if (change == DETACH_ALL || (change == DETACH_INVALID && *version != VALID_VERSION)) __reset_iterator(it);
  }
}
void __dissolve_lists(void **container, int change) {
  __dissolve_list(container, MUTABLE_LIST, change);
  __dissolve_list(container, CONSTANT_LIST, change);
  if (!__has_bucket_lists) return;
  __dissolve_list(container, MUTABLE_BUCKET_LIST, change);
  __dissolve_list(container, CONSTANT_BUCKET_LIST, change);
}
void __lock_containers(void) {
  if (!__locked_containers[0]) return;
  __begin_quiet();
  __build_lists(__locked_containers[0]);
  if (__locked_containers[1]) __build_lists(__locked_containers[1]);
}
void __unlock_and_change(int change) {
  if (!__locked_containers[0]) return;
  __dissolve_lists(__locked_containers[0], change);
  if (__locked_containers[1]) __dissolve_lists(__locked_containers[1], change);
  __locked_containers[0] = __locked_containers[1] = 0;
  __has_bucket_lists = 0;
  __end_quiet();
}
void __unlock_containers(void) { __unlock_and_change(KEEP_ALL); }
void __change_iterators(void **container, int change) {
  __mutex_of_container(container);
  __lock_containers();
  __unlock_and_change(change);
}
void __invalidate_all(void **container) { __change_iterators(container, INVALIDATE_ALL); }
void __revalidate_all(void **container) { __change_iterators(container, REVALIDATE_ALL); }
void __detach_all(void **container) { __change_iterators(container, DETACH_ALL); }
void __detach_invalid(void **container) { __change_iterators(container, DETACH_INVALID); }
void __adopt_list(void **container, int list, void **first) {
  container[list] = first;
  for (void **it = first; it; it = it[ITS_NEXT]) it[ITS_CONTAINER] = container;
}
void __swap_list(void **a, void **b, int list) {
  void **first = a[list];
  __adopt_list(a, list, b[list]);
  __adopt_list(b, list, first);
}
void __swap_iterators(void **a, void **b) {
  __mutex_of_container(a);
  __mutex_of_container(b);
  __lock_containers();
  __swap_list(a, b, MUTABLE_LIST);
  __swap_list(a, b, CONSTANT_LIST);
  if (__has_bucket_lists) __swap_list(a, b, MUTABLE_BUCKET_LIST), __swap_list(a, b, CONSTANT_BUCKET_LIST);
  __unlock_containers();
}
)c"
    // Error reports. The libstdc++ headers fill in a report object. The model stores the message's ID, a
    // `_Debug_msg_id`, in the object's first `int`.
    R"c(
void *__begin_report(void) { return *(int *)__debug_report = -1, __debug_report; }
void *__set_message(int *report, int message) { return *report = message, report; }
void __explain_report(int *report) {
  if (report[FIRST_STATE] == IS_VALUE_INITIALIZED && *report >= 25 && *report <= 30)
    __fail("the iterator belongs to no container");
  switch (*report) {
  case 5: case 48: __fail("the index is outside of the container");
  case 6: __fail("the container is empty");
  case 7: case 8: case 9: case 10: __fail("the range is not sorted as the algorithm requires");
  case 11: case 12: __fail("the range is no heap");
  case 13: case 14: case 15: __fail("the bit belongs to a `bitset` that is gone");
  case 16: case 17: case 18: case 19: case 20: __fail("the arguments of `splice` do not fit together");
  case 2: case 4: __fail("the iterator belongs to another container");
  case 32: case 34: case 36: case 45: __fail("the iterators belong to different containers or buckets");
  case 46: __fail("the range is empty");
  case 51: __fail("a range of a container is inserted into that container");
  case 52: __fail("the comparison says that an element is less than itself");
  }
  if (report[FIRST_STATE] == IS_SINGULAR || report[SECOND_STATE] == IS_SINGULAR)
    __fail("the iterator has been invalidated, or its container is gone");
  switch (*report) {
  case 0: case 44: __fail("the iterators are no valid range");
  case 3: case 43: __fail("there is no element to erase at the iterator");
  case 25: __fail(report[FIRST_STATE] == IS_AT_END ? "`end()` is dereferenced" : "the iterator points to no element");
  case 26: case 27: case 28: case 29: case 30: __fail("an iterator leaves its container");
  }
  __broken_precondition();
}
)c";

/// Maps the start of a mangled member name within `__gnu_debug` to its model.
static constexpr std::pair<StringLiteral, StringLiteral> DebugModeModelsByPrefix[] = {
    {"19_Safe_iterator_base9_M_attachE", "__attach_iterator"},
    {"19_Safe_iterator_base16_M_attach_singleE", "__attach_iterator"},
    {"19_Safe_iterator_base9_M_detachE", "__detach_iterator"},
    {"19_Safe_iterator_base16_M_detach_singleE", "__detach_listed_iterator"},
    {"19_Safe_iterator_base11_M_singularE", "__is_singular"},
    {"19_Safe_iterator_base14_M_can_compareE", "__have_one_container"},
    {"19_Safe_iterator_base12_M_get_mutexE", "__mutex_of_iterator"},
    {"25_Safe_local_iterator_base9_M_attachE", "__attach_bucket_iterator"},
    {"25_Safe_local_iterator_base16_M_attach_singleE", "__attach_bucket_iterator"},
    {"25_Safe_local_iterator_base9_M_detachE", "__detach_iterator"},
    {"19_Safe_sequence_base12_M_get_mutexE", "__mutex_of_container"},
    {"19_Safe_sequence_base17_M_invalidate_allE", "__invalidate_all"},
    {"19_Safe_sequence_base22_M_revalidate_singularE", "__revalidate_all"},
    {"19_Safe_sequence_base13_M_detach_allE", "__detach_all"},
    {"19_Safe_sequence_base18_M_detach_singularE", "__detach_invalid"},
    {"19_Safe_sequence_base7_M_swapE", "__swap_iterators"},
    {"30_Safe_unordered_container_base13_M_detach_allE", "__detach_all"},
    {"30_Safe_unordered_container_base7_M_swapE", "__swap_iterators"},
    {"16_Error_formatter5_S_atE", "__begin_report"},
    {"16_Error_formatter10_M_messageENS_13_Debug_msg_id", "__set_message"},
    {"16_Error_formatter8_M_errorE", "__explain_report"},
};

/// Returns the part of a mangled name that follows the mangled namespace `space`, or an empty string if the symbol is
/// not in that namespace. Lambdas inside the namespace's functions count as being in it.
static StringRef mangledNameInNamespace(StringRef space, StringRef symbol) {
  symbol = symbol.starts_with("_Z") ? symbol.ltrim("_ZNK") : "";
  return symbol.consume_front(space) ? symbol : "";
}

StringRef debugModeModelFor(StringRef symbol, StringRef caller) {
  if (StringRef member = mangledNameInNamespace("9__gnu_cxx13__scoped_lock", symbol); !member.empty()) {
    bool locksLists = !mangledNameInNamespace("11__gnu_debug", caller).empty() ||
                      !mangledNameInNamespace("St7__debug", caller).empty();
    return !locksLists ? "" : member.starts_with("C") ? "__lock_containers" : "__unlock_containers";
  }
  if (!mangledNameInNamespace("St4less", symbol).empty() &&
      !mangledNameInNamespace("11__gnu_debug23__foreign_iterator_aux4", caller).empty())
    return "__is_apart_or_below";
  StringRef member = mangledNameInNamespace("11__gnu_debug", symbol);
  for (auto [start, function] : DebugModeModelsByPrefix)
    if (member.starts_with(start))
      return function;
  return "";
}

bool isDebugModeBookkeeping(const llvm::Function &function) {
  return !mangledNameInNamespace("11__gnu_debug", function.getName()).empty() &&
         StringRef(identifierOf(function.getName())).starts_with("_M_");
}

} // namespace tenon::seq::bitcode
