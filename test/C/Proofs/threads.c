// The direct search can only sample an arbitrary number, so the provers get `safety`.
// RUN: tenon check %s --certify --timeout 120 | FileCheck %s
// RUN: %expect_exit 3 tenon check %s -DWAITS --timeout 120 | FileCheck %s
// CHECK: main safety holds proved without a bound
//
// They find the input of a violation, and the direct search then reports the run.
// RUN: %expect_exit 1 tenon check %s -DSLIP --timeout 120 | FileCheck --check-prefix=SLIP %s
// SLIP: main safety violated assertion fails
// SLIP: 4115
#include <assert.h>
#include <pthread.h>

pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
pthread_cond_t paid = PTHREAD_COND_INITIALIZER;
int balance;

void *pay(void *amount) {
  int locks = 1;
#ifdef SLIP
  locks = *(int *)amount * 3 != 12345;
#endif
  if (locks)
    pthread_mutex_lock(&lock);
  balance += *(int *)amount;
  pthread_cond_signal(&paid);
  if (locks)
    pthread_mutex_unlock(&lock);
  return 0;
}

int main(void) {
  int amount = nondet_int();
  assume(amount > 0 && amount < 1000000);
  pthread_t payers[2];
  for (int i = 0; i < 2; i++)
    pthread_create(&payers[i], 0, pay, &amount);
#ifdef WAITS
  pthread_mutex_lock(&lock);
  while (balance <= amount)
    pthread_cond_wait(&paid, &lock);
#else
  for (int i = 0; i < 2; i++)
    pthread_join(payers[i], 0);
#endif
  assert(balance == 2 * amount);
}
