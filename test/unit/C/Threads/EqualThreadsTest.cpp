//===- EqualThreadsTest.cpp - Proofs that do not tell threads apart -------===//
//
// In a small program the exact search is done before a proof gets its turn. So these tests run each by itself.
//
//===----------------------------------------------------------------------===//

#include "../../../../lib/C/Threads/InterleavingSearch.h"
#include "RandomSystems.h"

#include "tenon/C/Read/CFrontend.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::seq::threads;

/// Two kinds of threads, which give and take in loops. Most pairs fit together, and some are off in one detail.
static std::string randomWorkers(std::mt19937 &random) {
  auto oneOf = [&](std::initializer_list<std::string> choices) { return choices.begin()[random() % choices.size()]; };
  auto rarely = [&](std::initializer_list<std::string> choices) { return random() % 8 ? "" : oneOf(choices); };
  bool hasSemaphores = random() % 4 == 0;
  std::string capacity = oneOf({"1", "2"}), otherCondition = oneOf({"d", "d", "d", "c"});
  auto work = [&](bool gives) {
    std::string change = gives ? "n++; assert(n <= " + capacity + ");" : "n--; assert(n >= 0);";
    change += rarely({"total++;", "last = i;", "assert(++own < 3);", "if (n == 2) flag = 1;", "assert(++total < 6);"});
    if (hasSemaphores)
      return std::string(gives ? "sem_wait(&room);" : "sem_wait(&items);") + "LOCK;" + change + "UNLOCK;" +
             (gives ? "sem_post(&items);" : "sem_post(&room);");
    std::string wait = oneOf({"while", "while", "while", "while", "while", "while", "while", "if"}) +
                       (gives ? "(n == " + capacity + ")" : "(n == 0)") + " pthread_cond_wait(&" +
                       (gives ? "c" : otherCondition) + ", &m);";
    std::string wake = rarely({"if (n == 1)", "if (n != 1)"}) + " pthread_cond_" + oneOf({"signal", "broadcast"}) +
                       "(&" + (gives ? otherCondition : "c") + ");";
    return oneOf({"LOCK;", "if (pthread_mutex_lock(&m)) abort();"}) + wait + change +
           oneOf({wake + "UNLOCK;", wake + "UNLOCK;", "UNLOCK;" + wake});
  };
  auto routine = [&](bool gives, unsigned rounds) {
    std::string count = std::to_string(rounds);
    std::string head = oneOf({"for (i = 0; i < " + count + "; i++)", "for (i = 1; i <= " + count + "; i += 1)",
                              "for (i = " + count + "; i > 0; i--)", "for (i = " + count + "; i-- != 0;)"});
    std::string aside = rarely({"if (flag) total++;", "pthread_barrier_wait(&b);", "if (flag) break;",
                                "if (flag) i = 1;", "LOCK; if (n == 2) return 0; UNLOCK;", "if (i == 1) continue;",
                                "free(block);", "LOCK; if (!n) pthread_cond_destroy(&c); UNLOCK;"});
    return "(void *id) { int i, own = 0; " + (rounds ? head : "for (i = 0;;)") + "{" + work(gives) + aside +
           "} return 0; }\n";
  };
  struct Sizes {
    unsigned givers, gifts, takers, takes;
  };
  static constexpr Sizes AllSizes[] = {{3, 1, 1, 3}, {2, 2, 2, 2}, {2, 3, 2, 3}, {3, 2, 2, 3}, {1, 4, 2, 2},
                                       {2, 0, 2, 0}, {2, 2, 1, 3}, {1, 3, 2, 2}, {2, 1, 2, 1}};
  Sizes sizes = AllSizes[random() % std::size(AllSizes)];
  std::string all = std::to_string(sizes.givers + sizes.takers);
  std::string text = "#include <pthread.h>\n#include <semaphore.h>\n"
                     "#define LOCK pthread_mutex_lock(&m)\n#define UNLOCK pthread_mutex_unlock(&m)\n"
                     "pthread_mutex_t m; pthread_cond_t c, d; pthread_barrier_t b; sem_t room, items;\n"
                     "int n, flag, last, *block; unsigned char total;\n";
  text += "void *give" + routine(true, sizes.gifts);
  text += "void *take" + routine(false, sizes.takes);
  text += "int main(void) { pthread_t t[5]; block = malloc(4); pthread_barrier_init(&b, 0, 2);\n";
  text += "sem_init(&room, 0, " + capacity + "); sem_init(&items, 0, 0);\n";
  text += "for (int i = 0; i < " + all + "; i++) pthread_create(&t[i], 0, i < " + std::to_string(sizes.givers) +
          " ? give : take, 0);\n";
  text += rarely({"LOCK; flag = 1; UNLOCK;", "LOCK; while (!n) pthread_cond_wait(&d, &m); UNLOCK;"});
  text += "for (int i = 0; i < " + all + "; i++) pthread_join(t[i], 0);\n";
  return text + rarely({"assert(n == 0);", "assert(last != 1);", "assert(total != 4);"}) + "}\n";
}

namespace {
struct Tally {
  unsigned proofs = 0, violations = 0;
};
} // namespace

static void compareWithExactSearch(const std::string &text, const seq::ThreadOptions &options, std::mt19937 &random,
                                   Tally &tally) {
  constexpr Work Patience = 2000 * WorkPerMillisecond;
  SCOPED_TRACE(text + (options.allowsSpuriousSteps ? "" : "--no-spurious"));
  Budget budget;
  CFrontend frontend;
  frontend.parseText(text, "random.c");
  const seq::Program *program = frontend.analyze(/*isMath=*/false);
  ASSERT_TRUE(program);
  StepMachine exactMachine(*program, options);
  InterleavingSearch exact(exactMachine, frontend.sourceManager(), budget);
  exact.advance(Patience);
  tally.violations += exact.fault.has_value() + exact.race.has_value() + exact.deadlock.has_value();
  for (Precision precision : {Precision::BranchConditions, Precision::IndicesOnly}) {
    StepMachine machine(*program, options, precision, /*isSymmetric=*/true);
    InterleavingSearch search(machine, frontend.sourceManager(), budget);
    // In a small program, the walks would find what a wrong reduction misses.
    search.learnsFromRandomWalks = false;
    // A goal that the exact search has violated is no longer wanted, but a proof of it would be wrong all the same.
    search.checksFaults = !exact.fault || random() % 2;
    search.checksDeadlocks = !exact.deadlock || random() % 2;
    for (bool keepsDoubts : {false, true}) {
      if (keepsDoubts) {
        machine.refinePossibleFaults();
        search.restartAfterRefinement();
      }
      search.advance(Patience);
      if (!search.isComplete || machine.gap)
        break;
      bool isSafe = !search.fault && !machine.mayHideFault(), goesOn = !search.deadlock && !machine.mayHideDeadlock;
      EXPECT_FALSE(isSafe && exact.fault);
      EXPECT_FALSE(!search.race && exact.race);
      EXPECT_FALSE(goesOn && exact.deadlock);
      tally.proofs += keepsDoubts && precision == Precision::BranchConditions && isSafe && goesOn;
    }
  }
}

TEST(EqualThreadsTest, NoProofHidesAViolation) {
  std::mt19937 random;
  Tally tally;
  for (unsigned round = 0; round < test::systemsToTry(100) && !HasFailure(); ++round) {
    std::string text = randomWorkers(random);
    compareWithExactSearch(text, {.allowsSpuriousSteps = random() % 4 != 0}, random, tally);
  }
  EXPECT_GT(tally.proofs, test::casesToSee(20));
  EXPECT_GT(tally.violations, test::casesToSee(20));
}

/// Threads sleep at one condition variable until they get a ticket, and others signal outside of the lock. Whether all
/// get on often depends on whom a signal wakes, and when.
static std::string randomSleepers(std::mt19937 &random) {
  auto oneOf = [&](std::initializer_list<std::string> choices) { return choices.begin()[random() % choices.size()]; };
  auto rarely = [&](std::initializer_list<std::string> choices) { return random() % 4 ? "" : oneOf(choices); };
  auto wake = [&] { return oneOf({"SIGNAL;", "SIGNAL;", "pthread_cond_broadcast(&c);"}); };
  auto take = [&](const std::string &tickets) {
    std::string text = rarely({"sem_wait(&go);"}) + "LOCK;";
    text += rarely({"sem_post(&go);"}) + "while (!" + tickets + ")";
    text += random() % 8 ? "pthread_cond_wait(&c, &m);" : "pthread_cond_timedwait(&c, &m, &later);";
    text += tickets + "--; UNLOCK;";
    text += rarely({"SIGNAL;", "LOCK; b++; UNLOCK; SIGNAL;", "sem_post(&go);"});
    return text;
  };
  std::string text = "#include <pthread.h>\n#include <semaphore.h>\n#define SIGNAL pthread_cond_signal(&c)\n"
                     "#define LOCK pthread_mutex_lock(&m)\n#define UNLOCK pthread_mutex_unlock(&m)\n"
                     "pthread_mutex_t m; pthread_cond_t c; sem_t go; struct timespec later; int a, b;\n";
  bool areEqual = random() % 2;
  text += "void *first(void *id) {" + take("a") + "return 0; }\n";
  text += "void *second(void *id) {" + take("b") + "return 0; }\n";
  text += "void *give(void *id) {";
  for (const char *tickets : {"a", areEqual ? "a" : "b"}) {
    text += std::string("LOCK; ") + tickets + "++;";
    text += rarely({"sem_post(&go);"}) + "UNLOCK;";
    text += random() % 8 ? wake() : "";
    text += rarely({"sem_wait(&go);", "sem_post(&go);"});
  }
  text += rarely({"pthread_cond_destroy(&c);", "pthread_cond_broadcast(&c);"}) + "return 0; }\n";
  text += "int main(void) { pthread_t t[3]; sem_init(&go, 0, " + oneOf({"0", "1"}) + ");\n";
  text += "pthread_create(&t[0], 0, give, 0); pthread_create(&t[1], 0, first, 0);\n";
  text += std::string("pthread_create(&t[2], 0, ") + (areEqual ? "first" : "second") + ", 0);\n";
  return text + "for (int i = 0; i < 3; i++) pthread_join(t[i], 0);\n}\n";
}

TEST(EqualThreadsTest, NoProofHidesALostSignal) {
  std::mt19937 random;
  Tally tally;
  for (unsigned round = 0; round < test::systemsToTry(100) && !HasFailure(); ++round)
    compareWithExactSearch(randomSleepers(random), {}, random, tally);
  EXPECT_GT(tally.proofs, test::casesToSee(20));
  EXPECT_GT(tally.violations, test::casesToSee(20));
}

/// Three threads get records as their arguments. In some programs, these are written or freed at a wrong time.
static std::string randomArguments(std::mt19937 &random) {
  auto oneOf = [&](std::initializer_list<std::string> choices) { return choices.begin()[random() % choices.size()]; };
  auto rarely = [&](std::initializer_list<std::string> choices) { return random() % 4 ? "" : oneOf(choices); };
  bool isOnHeap = random() % 3 != 0;
  auto maybeFree = [&] { return isOnHeap && random() % 3 == 0 ? "free(job);" : ""; };
  auto aside = [&] {
    return rarely({"LOCK; last = job; UNLOCK;", "if (!job) abort();", "printf(\"%d\", job->id);",
                   "LOCK; if (last) assert(last->limit == 3); UNLOCK;", "if (rand() % 2) return 0;"});
  };
  std::string text = "#include <pthread.h>\n"
                     "#define LOCK pthread_mutex_lock(&m)\n#define UNLOCK pthread_mutex_unlock(&m)\n"
                     "typedef struct { int id, limit; } Job;\n"
                     "pthread_mutex_t m; int n; Job *last, jobs[3];\n"
                     "void *work(void *given) { Job *job = given;\n";
  text += aside() + "LOCK; assert(++n <= job->limit); UNLOCK;\n";
  text += maybeFree();
  text += aside();
  text += maybeFree();
  text += "return 0; }\nint main(void) { pthread_t t[3]; Job *job = 0;\nfor (int i = 0; i < 3; i++) {\n";
  text += rarely({"if (i != 2)"});
  text += isOnHeap ? "job = malloc(sizeof *job);" : "job = &jobs[i];";
  text += "job->id = i; job->limit = 3;" + rarely({"LOCK; last = job; UNLOCK;", "if (i == 1) job->limit = 2;"});
  text += "pthread_create(&t[i], 0, work, job);\n";
  text += rarely({"job->limit = 3;", "LOCK; job->limit = 1; UNLOCK;", "LOCK; jobs[0].limit = 0; UNLOCK;",
                  "if (i == 2) free(job);"});
  return text + "}\nfor (int i = 0; i < 3; i++) pthread_join(t[i], 0);\n}\n";
}

TEST(EqualThreadsTest, NoProofHidesAMisuseOfArguments) {
  std::mt19937 random;
  Tally tally;
  for (unsigned round = 0; round < test::systemsToTry(100) && !HasFailure(); ++round)
    compareWithExactSearch(randomArguments(random), {}, random, tally);
  EXPECT_GT(tally.proofs, test::casesToSee(20));
  EXPECT_GT(tally.violations, test::casesToSee(20));
}

static void expectNoProofOfBug(const std::string &code) {
  std::mt19937 random;
  Tally tally;
  compareWithExactSearch("#include <pthread.h>\n#include <semaphore.h>\n#include <stdatomic.h>\n"
                         "pthread_mutex_t m, copy; pthread_t t[4]; sem_t s, go; atomic_int done; int *_Atomic seen;\n" +
                             code,
                         {}, random, tally);
  EXPECT_GT(tally.violations, 0U);
}

TEST(EqualThreadsTest, TwoThreadsJoinEqualOnes) {
  expectNoProofOfBug(R"(
    void *work(void *id) { sem_wait(&s); done++; return 0; }
    void *first(void *id) { pthread_join(t[0], 0); return 0; }
    void *second(void *id) { pthread_join(t[1], 0); assert(done == 2); return 0; }
    int main(void) {
      sem_init(&s, 0, 0);
      pthread_create(&t[0], 0, work, 0); pthread_create(&t[1], 0, work, 0);
      pthread_create(&t[2], 0, first, 0); pthread_create(&t[3], 0, second, 0);
      sem_post(&s); sem_post(&s);
      pthread_join(t[2], 0); pthread_join(t[3], 0);
    })");
}

TEST(EqualThreadsTest, AThreadWritesALocalVariableBeforeItJoins) {
  expectNoProofOfBug(R"(
    void *work(void *flag) {
      if (rand() % 2) { assert(*(int *)flag == 0); pthread_mutex_lock(&m); pthread_mutex_unlock(&m); }
      return 0;
    }
    void *boss(void *id) { int flag = 0; pthread_create(&t[0], 0, work, &flag); flag = 1; pthread_join(t[0], 0); exit(0); }
    int main(void) { pthread_create(&t[1], 0, boss, 0); pthread_join(t[1], 0); })");
}

TEST(EqualThreadsTest, MainWritesALocalVariableOfAnotherThreadBeforeItJoins) {
  expectNoProofOfBug(R"(
    void *work(void *id) {
      int flag = 0;
      seen = &flag;
      sem_post(&s);
      if (rand() % 2) { assert(flag == 0); pthread_mutex_lock(&m); pthread_mutex_unlock(&m); }
      sem_wait(&go);
      return 0;
    }
    void *idle(void *id) { return 0; }
    int main(void) {
      sem_init(&s, 0, 0); sem_init(&go, 0, 0);
      pthread_create(&t[0], 0, idle, 0); pthread_create(&t[1], 0, work, 0);
      sem_wait(&s);
      int *flag = seen;
      *flag = 1;
      pthread_join(t[0], 0);
      sem_post(&go);
      pthread_join(t[1], 0);
    })");
}

TEST(EqualThreadsTest, AMutexIsCopiedWhileThreadsWaitForASemaphore) {
  expectNoProofOfBug(R"(
    void *work(void *id) {
      sem_wait(&s); pthread_mutex_lock(&m); sem_wait(&go); pthread_mutex_unlock(&m); sem_post(&go); sem_post(&s);
      return 0;
    }
    int main(void) {
      sem_init(&s, 0, 1); sem_init(&go, 0, 0);
      for (int i = 0; i < 3; i++) pthread_create(&t[i], 0, work, 0);
      copy = m;
      sem_post(&go);
      for (int i = 0; i < 3; i++) pthread_join(t[i], 0);
    })");
}

TEST(EqualThreadsTest, AResultIsFreedBeforeItsThreadIsJoined) {
  expectNoProofOfBug(R"(
    int *block;
    void *work(void *id) { sem_wait(&go); void *result = block; sem_post(&s); return result; }
    int main(void) {
      void *result;
      sem_init(&s, 0, 0); sem_init(&go, 0, 0);
      for (int i = 0; i < 3; i++) pthread_create(&t[i], 0, work, 0);
      for (int i = 0; i < 3; i++) { block = calloc(1, 4); sem_post(&go); sem_wait(&s); if (i < 2) free(block); }
      for (int i = 0; i < 3; i++) pthread_join(t[i], &result);
      return *(int *)result;
    })");
}

TEST(EqualThreadsTest, AJoinIsAPartOfAnAtomicSection) {
  expectNoProofOfBug(R"(
    void *work(void *id) { if (done++ == 0) sem_wait(&s); return 0; }
    int main(void) {
      sem_init(&s, 0, 0);
      for (int i = 0; i < 3; i++) pthread_create(&t[i], 0, work, 0);
      __VERIFIER_atomic_begin(); pthread_join(t[0], 0); sem_post(&s); __VERIFIER_atomic_end();
      pthread_join(t[1], 0); pthread_join(t[2], 0);
    })");
}

TEST(EqualThreadsTest, OnlyALateSignalWakesTheWrongThread) {
  expectNoProofOfBug(R"(
    pthread_cond_t c; int ready, over;
    void *early(void *id) {
      pthread_mutex_lock(&m); sem_post(&s); while (!ready) pthread_cond_wait(&c, &m);
      over = 1; pthread_cond_broadcast(&c); pthread_mutex_unlock(&m);
      return 0;
    }
    void *late(void *id) {
      sem_wait(&go); pthread_mutex_lock(&m); while (!over) pthread_cond_wait(&c, &m); pthread_mutex_unlock(&m);
      return 0;
    }
    void *give(void *id) {
      sem_wait(&s); pthread_mutex_lock(&m); ready = 1; sem_post(&go); pthread_mutex_unlock(&m); pthread_cond_signal(&c);
      return 0;
    }
    int main(void) {
      sem_init(&s, 0, 0); sem_init(&go, 0, 0);
      pthread_create(&t[0], 0, give, 0); pthread_create(&t[1], 0, early, 0); pthread_create(&t[2], 0, late, 0);
      for (int i = 0; i < 3; i++) pthread_join(t[i], 0);
    })");
}

TEST(EqualThreadsTest, ASecondMutexComesBeforeTheBroadcast) {
  expectNoProofOfBug(R"(
    pthread_cond_t c; int ready;
    void *early(void *id) {
      pthread_mutex_lock(&m); sem_post(&s); while (!ready) pthread_cond_wait(&c, &m); pthread_mutex_unlock(&m);
      return 0;
    }
    void *late(void *id) { sem_wait(&go); pthread_mutex_lock(&copy); for (;;) pthread_cond_wait(&c, &copy); }
    void *give(void *id) {
      sem_wait(&s); pthread_mutex_lock(&m); ready = 1; pthread_mutex_unlock(&m);
      sem_post(&go); pthread_cond_broadcast(&c);
      return 0;
    }
    int main(void) {
      sem_init(&s, 0, 0); sem_init(&go, 0, 0);
      pthread_create(&t[0], 0, give, 0); pthread_create(&t[1], 0, early, 0); pthread_create(&t[2], 0, late, 0);
      pthread_join(t[0], 0);
    })");
}

TEST(EqualThreadsTest, TheFirstMutexComesBackBeforeTheBroadcast) {
  expectNoProofOfBug(R"(
    pthread_cond_t c;
    void waitWith(pthread_mutex_t *lock) {
      pthread_mutex_lock(lock); sem_post(&s); pthread_cond_wait(&c, lock); pthread_mutex_unlock(lock);
    }
    void *first(void *id) { waitWith(&m); return 0; }
    void *second(void *id) { waitWith(&copy); return 0; }
    void *late(void *id) { sem_wait(&go); waitWith(&m); return 0; }
    int main(void) {
      sem_init(&s, 0, 0); sem_init(&go, 0, 0);
      pthread_create(&t[0], 0, first, 0);
      sem_wait(&s); pthread_mutex_lock(&m); pthread_cond_broadcast(&c); pthread_mutex_unlock(&m);
      pthread_join(t[0], 0);
      pthread_create(&t[1], 0, second, 0); pthread_create(&t[2], 0, late, 0);
      sem_wait(&s); pthread_mutex_lock(&copy); pthread_mutex_unlock(&copy);
      sem_post(&go); pthread_cond_broadcast(&c);
      pthread_join(t[1], 0);
    })");
}

TEST(EqualThreadsTest, AConditionVariableMovesWithItsThread) {
  expectNoProofOfBug(R"(
    pthread_cond_t *c;
    void waitWith(pthread_mutex_t *lock) {
      pthread_mutex_lock(lock); sem_post(&s); pthread_cond_wait(c, lock); pthread_mutex_unlock(lock);
    }
    void *late(void *id) { sem_wait(&go); waitWith(&copy); return 0; }
    void *first(void *id) { waitWith(&m); return 0; }
    void *own(void *id) { pthread_cond_t mine; pthread_cond_init(&mine, 0); c = &mine; sem_post(&s); for (;;); }
    int main(void) {
      sem_init(&s, 0, 0); sem_init(&go, 0, 0);
      if (0) pthread_create(&t[0], 0, late, 0); // This routine is sorted first, so its start moves the others.
      pthread_create(&t[2], 0, own, 0); sem_wait(&s);
      pthread_create(&t[1], 0, first, 0); sem_wait(&s);
      pthread_mutex_lock(&m); pthread_mutex_unlock(&m);
      pthread_create(&t[0], 0, late, 0);
      sem_post(&go); pthread_cond_broadcast(c);
      pthread_join(t[1], 0);
    })");
}

TEST(EqualThreadsTest, TheMutexOfASleeperIsDestroyedAndMadeAnew) {
  expectNoProofOfBug(R"(
    pthread_cond_t c;
    void *sleeper(void *id) {
      pthread_mutex_lock(&m); sem_post(&s); pthread_cond_wait(&c, &m); pthread_mutex_unlock(&m);
      return 0;
    }
    void __VERIFIER_atomic_renew(void) {
      if (!pthread_mutex_trylock(&m)) { pthread_mutex_unlock(&m); pthread_mutex_destroy(&m); pthread_mutex_init(&m, 0); }
    }
    void *renew(void *id) { sem_wait(&go); __VERIFIER_atomic_renew(); return 0; }
    int main(void) {
      sem_init(&s, 0, 0); sem_init(&go, 0, 0);
      pthread_create(&t[0], 0, sleeper, 0); pthread_create(&t[1], 0, renew, 0);
      sem_wait(&s); pthread_mutex_lock(&m); pthread_mutex_unlock(&m);
      sem_post(&go); pthread_cond_broadcast(&c);
      pthread_join(t[0], 0); pthread_join(t[1], 0);
    })");
}

TEST(EqualThreadsTest, AnInitializationRacesWithTwoWaits) {
  expectNoProofOfBug(R"(
    pthread_cond_t c;
    void *sleeper(void *id) { pthread_mutex_lock(&m); pthread_cond_wait(&c, &m); pthread_mutex_unlock(&m); return 0; }
    int main(void) {
      for (int i = 0; i < 2; i++) pthread_create(&t[i], 0, sleeper, 0);
      pthread_cond_init(&c, 0); pthread_cond_broadcast(&c);
      for (int i = 0; i < 2; i++) pthread_join(t[i], 0);
    })");
}

TEST(EqualThreadsTest, AJoinFreesAnIdentityThatTheStateNames) {
  CFrontend frontend;
  frontend.parseText(R"(
    #include <pthread.h>
    #include <stdatomic.h>
    atomic_int ended; pthread_t who, t[4];
    void *work(void *isLast) {
      if (isLast) { while (ended < 2); who = pthread_self(); }
      __VERIFIER_atomic_begin(); ended++; return 0;
    }
    void *late(void *id) { assert(!pthread_equal(who, pthread_self())); return 0; }
    int main(void) {
      for (long i = 0; i < 3; i++) pthread_create(&t[i], 0, work, (void *)(long)(i == 1));
      while (ended < 3);
      pthread_join(t[1], 0); pthread_create(&t[3], 0, late, 0); pthread_join(t[3], 0);
    })",
                     "identity.c");
  const seq::Program *program = frontend.analyze(/*isMath=*/false);
  ASSERT_TRUE(program);
  Budget budget;
  seq::ThreadOptions options;
  StepMachine machine(*program, options, Precision::BranchConditions, /*isSymmetric=*/true);
  InterleavingSearch search(machine, frontend.sourceManager(), budget);
  search.advance(2000 * WorkPerMillisecond);
  EXPECT_TRUE(machine.gap);
}
