// Runs one of the compiled programs with real threads, under ThreadSanitizer.
#include <stdlib.h>

extern void *(*programs[])(void *);

void *allocate(size_t count, size_t size) {
  return calloc(count, size);
}

void finish(long outcome) {}

int main(int argc, char **argv) {
  programs[atoi(argv[1])](0);
}
