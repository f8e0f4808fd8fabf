// Loops are proved with the integers of the machine, and each proof has a certificate.
// REQUIRES: long
// DEFINE: %{check} = tenon check %s --certify --timeout 120
// RUN: %{check} -DLINEAR --verbose | FileCheck --check-prefixes=CHECK,LINEAR %s
// RUN: %{check} -DWRAPS | FileCheck %s
// RUN: %{check} -DSQUARE | FileCheck %s
// RUN: %{check} -DRATE | FileCheck %s
// RUN: %{check} -DJUMPS --undefined=ignore | FileCheck %s
// RUN: %{check} -DGROWS --int=math | FileCheck %s
// CHECK: main safety holds proved without a bound; certified after translation
//
// What holds of mathematical integers is not claimed of those that overflow.
// RUN: %expect_exit 3 tenon check %s -DGROWS | FileCheck --check-prefix=OPEN %s
// RUN: %expect_exit 3 tenon check %s -DGROWS --undefined=ignore | FileCheck --check-prefix=OPEN %s
// OPEN: main safety unknown no violation where loops are entered at most 5 times
// OPEN-NEXT: no proof without a bound was found
//
// RUN: %expect_exit 1 %{check} -DNARROW | FileCheck --check-prefix=NARROW %s
// RUN: %expect_exit 1 %{check} -DDEEP | FileCheck --check-prefix=DEEP %s
int main(void) {
  int n = nondet_int(), i = 0, sum = 0;
  assume(n >= 0 && n <= 10000);
#if LINEAR
  // LINEAR: at (integers.c:[[@LINE+1]]:3): {{.*(sum == 3\*i|3\*i == sum)}}
  for (; i < n; i++)
    sum += 3;
  assert(sum == 3 * n);
#elif WRAPS
  unsigned x = 5;
  while (nondet_bool())
    x -= 8;
  assert((x & 7) == 5);
#elif SQUARE
  for (; i < n; i++)
    sum += i;
  assert(2 * sum == n * (n - 1));
#elif RATE
  for (; i < n; i++)
    sum += nondet_uchar();
  assert(sum <= 255 * n);
#elif JUMPS
  while (nondet_bool())
    switch (i) {
    case 0:
      sum++;
    case 1:
      i++;
      continue;
    case 2:
      i = --sum;
      break;
    default:
      goto ERROR;
    }
  return 0;
ERROR:
  reach_error();
#elif GROWS
  while (nondet_bool())
    i++;
  assert(i >= 0);
#elif NARROW
  unsigned char small = 240;
  for (; i < n; i++)
    small++;
  // NARROW: violated assertion fails at integers.c:[[@LINE+1]]:3
  assert(small != 3);
#elif DEEP
  // DEEP: violated signed overflow at integers.c:[[@LINE+2]]:5
  for (; i < n; i++)
    sum += 1000000;
#endif
}
