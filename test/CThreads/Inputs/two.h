// Runs two threads, which get the numbers 0 and 1.
#include <assert.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdio.h>
static void run(void *(*f)(void *), void *(*g)(void *)) {
  pthread_t a, b;
  pthread_create(&a, NULL, f, (void *)0);
  pthread_create(&b, NULL, g, (void *)1);
  pthread_join(a, NULL);
  pthread_join(b, NULL);
}
