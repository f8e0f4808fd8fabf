// The library gives the results of glibc, and finds its own undefined behavior.
// RUN: tenon check %s -D CASE=-1
// RUN: tenon check %s -D CASE=-2 --undefined=ignore
// RUN: rm -f %t
// RUN: %expect_exit 1 tenon check %s -D CASE=0 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=1 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=2 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=3 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=4 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=5 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=6 >> %t
// RUN: %expect_exit 1 tenon check %s -D CASE=7 >> %t
// RUN: FileCheck %s < %t
int test(int n) {
  char s[8] = ",a,,bc";
  long wide;
  switch (CASE) {
  case -2:
    assert(strcmp(s, "/") == -3 && isdigit('1') == 2048 && !isalpha(1000) && toupper(-23) == 233);
    assert(sscanf("5", "%d", &wide) == 1 && wide == 5);
    return 0;
  case -1:
    assert(strcmp(s, "/") == -3 && memcmp("/", s, 2) == 3 && strcmp("a", "d") == -1 && isupper('A') == 256);
    assert(atoi("-2147483648") < 0 && atol("-9223372036854775808") < 0 && atoi("-0") == 0);
    assert(sscanf("18446744073709551615 -1", "%lu%u", &wide, &n) == 2 && wide == n);
    assert(!strcmp(strtok(s, ","), "a") && !strcmp(strtok(0, ","), "bc") && !strtok(0, ","));
    memcpy(s, s + 2, 2);
    return system("pause");
  // CHECK: violated invalid character at library.c:[[@LINE+1]]:{{[0-9]+}}: 256 is neither
  case 0: return n < 0 || isalpha(n);
  // CHECK: violated pointer outside of the array at library.c:[[@LINE+1]]:{{[0-9]+}}: index 9 of `s`
  case 1: return memcmp(s, "different", n ? 9 : 8);
  // CHECK: violated number out of range at library.c:[[@LINE+1]]:{{[0-9]+}}: {{.*}} 32 bits
  case 2: return sscanf("2147483648", "%d", &n);
  // CHECK: violated number out of range at library.c:[[@LINE+1]]:{{[0-9]+}}: {{.*}} 64 bits
  case 3: return atol("18446744073709551617");
  // CHECK: violated wrong format at library.c:[[@LINE+1]]:{{[0-9]+}}: argument 1 after the format has 32 bits
  case 4: return sprintf(s, "%lld", n & 1);
  // CHECK: violated missing `&` at library.c:[[@LINE+1]]:{{[0-9]+}}: argument 2
  case 5: return scanf("%d%d", &n, n);
  // CHECK: violated overlapping copy at library.c:[[@LINE+1]]:{{[0-9]+}}: source
  case 6: return *strcpy(s, s + 1);
  // CHECK: violated overlapping copy at library.c:[[@LINE+1]]:{{[0-9]+}}: source
  case 7: return !memcpy(s, s + 2, n & 3);
  }
}
