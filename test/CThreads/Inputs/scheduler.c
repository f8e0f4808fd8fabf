// Runs compiled programs in all their interleavings. They are compiled with -fsanitize=thread, which calls a function
// before each access, and are linked with this file in place of the sanitizer and of the library of threads.
//
// Each run starts from the beginning. It ends early in a state that an earlier one has had, which is known by the memory
// and by all that each thread has read so far.
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <ucontext.h>

enum { Threads = 5, MostChoices = 4096, MostPlaces = 256, TableSize = 1 << 21, StackSize = 1 << 15 };
enum Need { Nothing, Zero, Positive, NotNegative };

static struct Thread {
  ucontext_t context;
  void *(*routine)(void *);
  void *value, *sleepsAt;
  int lives, sleeps;
  uint64_t history;
  // The next access.
  int *place, writes, isAtomic;
  enum Need need;
} threads[Threads], *self;
static char stacks[Threads][StackSize];
static int heap[64];
static ucontext_t scheduler;
static int threadCount, placeCount, choicesMade, choiceCount, hasRace, hasDeadlock;
static int *places[MostPlaces];
static struct {
  int taken, count;
} choices[MostChoices];
static uint64_t seen[TableSize], seenCount;

static uint64_t mix(uint64_t a, uint64_t b) {
  a = (a + 0x632be59bd9b4e019) * 0x9e3779b97f4a7c15;
  a = (a ^ a >> 31 ^ b) * 0xbf58476d1ce4e5b9;
  return a ^ a >> 29;
}

static int choose(int count) {
  if (choicesMade == choiceCount) {
    choices[choiceCount].taken = 0;
    choices[choiceCount++].count = count;
  }
  return choices[choicesMade++].taken;
}

// Waits for this thread's turn. The low half of a pointer is enough to tell it from others.
static int *turn(void *place, int writes, int isAtomic, enum Need need) {
  self->place = place, self->writes = writes, self->isAtomic = isAtomic, self->need = need;
  if (threadCount > 1)
    swapcontext(&self->context, &scheduler);
  self->history = mix(self->history, (writes && !isAtomic) || need ? 0 : *self->place);
  int known = 0;
  while (known < placeCount && places[known] != place)
    known++;
  places[known] = place;
  placeCount += known == placeCount;
  return place;
}

static void runThread(void) {
  self->value = self->routine(self->value);
  self->lives = 0;
}

int pthread_create(unsigned long *id, void *attributes, void *(*routine)(void *), void *argument) {
  struct Thread *made = &threads[*id = threadCount++];
  *made = (struct Thread){.routine = routine, .value = argument, .lives = 1};
  getcontext(&made->context);
  made->context.uc_stack = (stack_t){.ss_sp = stacks[*id], .ss_size = StackSize};
  made->context.uc_link = &scheduler;
  makecontext(&made->context, runThread, 0);
  return 0;
}

int pthread_join(unsigned long id, void **result) {
  turn(&threads[id].lives, 0, 1, Zero);
  *result = threads[id].value;
  return 0;
}

// clang-format off
void *allocate(size_t count, size_t size) { return memset(heap, 0, count * size); }
void finish(long outcome) { printf("%ld ", outcome); }
void __tsan_init(void) {}
void __tsan_func_entry(void *caller) {}
void __tsan_func_exit(void) {}
void __tsan_read4(void *p) { turn(p, 0, 0, Nothing); }
void __tsan_read8(void *p) { turn(p, 0, 0, Nothing); }
void __tsan_write4(void *p) { turn(p, 1, 0, Nothing); }
void __tsan_write8(void *p) { turn(p, 1, 0, Nothing); }
int __tsan_atomic32_load(int *p, int order) { return *turn(p, 0, 1, Nothing); }
void __tsan_atomic32_store(int *p, int v, int order) { *turn(p, 1, 1, Nothing) = v; }
int __tsan_atomic32_fetch_add(int *p, int v, int order) { return (*turn(p, 1, 1, Nothing) += v) - v; }
int __tsan_atomic32_exchange(int *p, int v, int order) { int old = *turn(p, 1, 1, Nothing); *p = v; return old; }
int pthread_mutex_init(int *m, void *attributes) { return *m = 0; }
int pthread_mutex_lock(int *m) { return (*turn(m, 1, 1, Zero))++; }
int pthread_mutex_trylock(int *m) { return __tsan_atomic32_exchange(m, 1, 0); }
int pthread_mutex_unlock(int *m) { return *turn(m, 1, 1, Nothing) = 0; }
int pthread_rwlock_init(int *l, void *attributes) { return *l = 0; }
int pthread_rwlock_rdlock(int *l) { return !++*turn(l, 1, 1, NotNegative); }
int pthread_rwlock_wrlock(int *l) { return (*turn(l, 1, 1, Zero))--; }
int pthread_rwlock_unlock(int *l) { turn(l, 1, 1, Nothing); *l += *l < 0 ? 1 : -1; return 0; }
int sem_init(int *s, int shared, unsigned value) { *s = value; return 0; }
int sem_wait(int *s) { return !(*turn(s, 1, 1, Positive))--; }
int sem_post(int *s) { return !++*turn(s, 1, 1, Nothing); }
// clang-format on

int __tsan_atomic32_compare_exchange_strong(int *p, int *expected, int value, int order, int otherwise) {
  int old = *turn(p, 1, 1, Nothing), swaps = old == *expected;
  *p = swaps ? value : old;
  *expected = old;
  return swaps;
}

int pthread_cond_wait(void *c, int *m) {
  pthread_mutex_unlock(m);
  self->sleeps = 1;
  self->sleepsAt = c;
  turn(&self->sleeps, 0, 1, Zero);
  return pthread_mutex_lock(m);
}

static int wake(void *c, int wakesAll) {
  int sleepers[Threads], count = 0;
  turn(c, 1, 1, Nothing);
  for (int i = 0; i < threadCount; i++)
    if (threads[i].sleeps && threads[i].sleepsAt == c)
      sleepers[count++] = i;
  for (int i = 0, chosen = count && !wakesAll ? choose(count) : 0; i < count; i++)
    if (wakesAll || i == chosen)
      threads[sleepers[i]].sleeps = 0;
  return 0;
}

int pthread_cond_signal(void *c) {
  return wake(c, 0);
}

int pthread_cond_broadcast(void *c) {
  return wake(c, 1);
}

static int isNewState(void) {
  uint64_t hash = 0;
  for (int i = 0; i < placeCount; i++)
    hash += mix((uintptr_t)places[i], *places[i]);
  for (int i = 0; i < threadCount; i++)
    hash = mix(mix(hash, threads[i].history), threads[i].sleeps + 2 * threads[i].lives + 4 * !threads[i].place);
  size_t at = hash % TableSize;
  while (seen[at] && seen[at] != hash)
    at = (at + 1) % TableSize;
  if (seen[at])
    return 0;
  if (++seenCount == TableSize)
    abort();
  seen[at] = hash;
  return 1;
}

static int canRun(struct Thread *t) {
  return t->need == Nothing || (t->need == Zero ? *t->place == 0 : *t->place >= (t->need == Positive));
}

static void runOnce(void *(*program)(void *)) {
  unsigned long first;
  threadCount = placeCount = choicesMade = 0;
  for (pthread_create(&first, 0, program, 0); threads[0].lives; swapcontext(&scheduler, &self->context)) {
    struct Thread *ready[Threads];
    int count = 0;
    for (self = threads; self < threads + threadCount; self++) {
      if (self->lives && !self->place)
        swapcontext(&scheduler, &self->context);
    }
    for (struct Thread *t = threads; t < threads + threadCount; t++) {
      if (!t->lives || !canRun(t))
        continue;
      for (int i = 0; i < count; i++)
        hasRace |= ready[i]->place == t->place && (ready[i]->writes || t->writes) && !(ready[i]->isAtomic && t->isAtomic);
      ready[count++] = t;
    }
    hasDeadlock |= count == 0;
    if (count == 0 || (choicesMade == choiceCount && !isNewState()))
      return;
    self = ready[choose(count)];
  }
}

extern void *(*programs[])(void *);

// Prints the outcomes of one program, and then whether it has a race and a deadlock.
int main(int argc, char **argv) {
  do {
    runOnce(programs[atoi(argv[1])]);
    while (choiceCount > 0 && ++choices[choiceCount - 1].taken == choices[choiceCount - 1].count)
      choiceCount--;
  } while (choiceCount > 0);
  printf("%d %d\n", hasRace, hasDeadlock);
}
