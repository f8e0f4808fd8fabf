//===- ThreadTranslationTest.cpp - Threads in the IR ----------------------===//

#include "RandomSystems.h"

#include "tenon/C/Prove/TranslatedSystem.h"
#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Threads/ThreadCheck.h"
#include "tenon/Engines/Provers/GuessedProof.h"

#include <gtest/gtest.h>

#include <random>

using namespace tenon;

static std::string randomThreads(std::mt19937 &random) {
  static constexpr const char *Statements[] = {
      "x++;",
      "y = x + 1;",
      "x = 2; x = 0;",
      "*p += 1;",
      "y = *p;",
      "z++;",
      "z += x;",
      "y = ++own;",
      "a[x & 1] = 1; y = a[0];",
      "if (x && y) z = 2;",
      "y = 2; assume(x);",
      "while (!x) {}",
      "if (y) exit(0);",
      "assert(x != 2);",
      "pthread_mutex_lock(&m); x++; pthread_cond_signal(&c); pthread_mutex_unlock(&m);",
      "pthread_mutex_lock(&m); if (!x) pthread_cond_wait(&c, &m); y = x; pthread_mutex_unlock(&m);",
      "if (!pthread_mutex_trylock(&m)) { y++; pthread_mutex_unlock(&m); }",
      "__VERIFIER_atomic_begin(); x = 2; assume(!y); x = 1; __VERIFIER_atomic_end();",
      "__sync_bool_compare_and_swap(&x, 0, 1);"};
  auto statement = [&] { return std::string(Statements[random() % std::size(Statements)]); };
  std::string text = "#include <pthread.h>\n"
                     "int x, y, a[2]; _Atomic int z; _Thread_local int own; pthread_mutex_t m; pthread_cond_t c;\n";
  for (std::string name : {"f", "g"}) {
    text += "void *" + name + "(void *given) { int *p = given; " + statement();
    text += statement() + " return 0; }\n";
  }
  text += "int main(void) { int local = 0, *p = &local; pthread_t s, t; pthread_create(&s, 0, f, p);\n" + statement();
  text += random() % 2 ? "pthread_create(&t, 0, g, p); pthread_join(s, 0);"
                       : "pthread_join(s, 0); pthread_create(&t, 0, g, &x);";
  return text + "pthread_join(t, 0); assert(x + y + z + local != " + std::to_string(1 + random() % 4) + "); }";
}

TEST(ThreadTranslationTest, AgreesWithTheDirectSearch) {
  std::mt19937 random;
  std::map<Verdict, unsigned> counts;
  Budget budget;
  for (unsigned round = 0; round < test::systemsToTry(120) && !HasFailure(); ++round) {
    std::string text = randomThreads(random);
    SCOPED_TRACE(text);
    CFrontend frontend;
    frontend.parseText(text, "random.c");
    const seq::Program *program = frontend.analyze(/*isMath=*/false);
    ASSERT_TRUE(program);
    Verdict direct = searchThreads(*program, frontend.sourceManager(), {}, budget).answers.front().verdict;
    std::optional<seq::TranslatedSystem> translated = seq::TranslatedSystem::of(translate(*program, {}, budget));
    ASSERT_TRUE(translated);
    EXPECT_EQ(checkProgram(translated->system, {.maxStates = 100'000}, budget).verdict, direct);
    if (++counts[direct] <= 4 && direct == Verdict::Violated) {
      EXPECT_NE(proveByGuessing(translated->system, /*certifies=*/false, budget).verdict, Verdict::Holds);
    }
  }
  EXPECT_GT(counts[Verdict::Holds], test::casesToSee(20));
  EXPECT_GT(counts[Verdict::Violated], test::casesToSee(20));
}
