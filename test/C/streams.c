// Assertions see the streams; without a text, the input is arbitrary.
// RUN: tenon check %s
// RUN: %expect_exit 1 tenon check %s -D MOST=100 | FileCheck %s
// CHECK: inputs n = 100
// CHECK: main line 14 scanf("%d", &n) // n = 100
#include <stdio.h>
#include <string.h>
#define MOST 99

int main(void) {
  int n, hour;
  long long big;
  char word[8], line[8], c, text[30];
  scanf("%d", &n); // tenon: allow unchecked-input
  assume(n >= 0 && n <= MOST);
  tenon_input(" 07:-12345678901 word, x\nrest\nlast");
  assert(scanf("%d:%I64d %[a-z],%*c%c", &hour, &big, word, &c) == 4 && getchar() == '\n');
  assert(scanf("%d", &hour) == 0 && !strcmp(gets(line), "rest") && !strcmp(fgets(line, 3, stdin), "la"));
  assert(scanf("%s", line) == 1 && scanf("%d", &hour) == EOF && getchar() == EOF);
  sprintf(text, "%03d|%lld|%-5s|%c%%%X", hour, big, word, c, 255);
  assert(!strcmp(text, "007|-12345678901|word |x%FF"));
  puts(line);
  fprintf(stderr, "%d", n);
  assert(fputc('a', stderr) == 'a' && putc(-1, stderr) == 255);
  putchar('>');
  assert(!strcmp(tenon_output(), "st\n>"));
  printf(n > 9 ? "%d\n" : " %d\n", n);
  assert(strlen(tenon_output()) <= 7);
}
