//===- CLibrary.cpp - The functions of C that Tenon provides --------------===//
//
// The library is written in C, so the machine and the bounded model checker need no special knowledge of it. Its source
// uses some extensions:
//   - `struct T` is the type that the caller's first argument points to, or that the result of `malloc` is to point to.
//     It is `char` if that type is not known. `__compare` is the function that was given to `qsort`.
//   - `__is_used()` says whether the caller looks at the result, `__is_seen()` whether anything calls `tenon_output`.
//   - `__allocate`, `__free`, `__extent`, `__whole`, `__fill`, `__copy`, `__gap`, `__may_reuse`, `__text`, `__digits`,
//     `__span`, `__real`, `__write` and `__catches` are the seq::Primitives, and `__exit` and `__unsupported` are
//     statements.
//   - `__is_strict`, `__is_known`, `__padding` and the faults are in CLibraryFaults.h. `__starts_threads()` and
//     `__reads_errno()` are as in the Program.
//   - `__unsupported_if(c)` is a statement for formulas, which may stand only where `__is_known` has given 0.
//   - Only the loops of `qsort` and of functions named `__any…` are subject to the bound.
// There are no operators on bits, since mathematical integers have none. Results that C leaves open are those of glibc.
//
//===----------------------------------------------------------------------===//

#include "CLibrary.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

#include <mutex>

namespace tenon {

/// The source of the C library. Each function must begin at the start of a line.
static constexpr llvm::StringLiteral CLibrarySource = R"c(
int __same_letter(int c) {
  if (c < -128 || c > 255) return __no_character(c), c;
  /* A mathematical `char` would not wrap back. */
  return c < -1 && (char)255 < 0 ? c + 256 : c;
}
int toupper(int c) { if (c >= 'a' && c <= 'z') return c - 32; return __same_letter(c); }
int tolower(int c) { if (c >= 'A' && c <= 'Z') return c + 32; return __same_letter(c); }
int __class(int c, int bit, int is) {
  if (c < -128 || c > 255) __no_character(c);
  return is ? bit : 0;
}
int isupper(int c) { return __class(c, 256, c >= 'A' && c <= 'Z'); }
int islower(int c) { return __class(c, 512, c >= 'a' && c <= 'z'); }
int isalpha(int c) { return __class(c, 1024, (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')); }
int isdigit(int c) { return __class(c, 2048, c >= '0' && c <= '9'); }
int isalnum(int c) { return __class(c, 8, __digit(c) < 36); }
int isxdigit(int c) { return __class(c, 4096, __digit(c) < 16); }
int isspace(int c) { return __class(c, 8192, c == ' ' || (c >= 9 && c <= 13)); }
int isblank(int c) { return __class(c, 1, c == ' ' || c == 9); }
int isprint(int c) { return __class(c, 16384, c >= ' ' && c < 127); }
int ispunct(int c) { return __class(c, 4, c > ' ' && c < 127 && __digit(c) >= 36); }
int isgraph(int c) { return __class(c, 32768, c > ' ' && c < 127); }
int iscntrl(int c) { return __class(c, 2, (c >= 0 && c < ' ') || c == 127); }
int isascii(int c) { return c >= 0 && c < 128; }
int toascii(int c) { return (c % 128 + 128) % 128; }
int abs(int x) { if (x < 0) return -x; return x; }
long labs(long x) { if (x < 0) return -x; return x; }
long llabs(long x) { return labs(x); }
long imaxabs(long x) { return labs(x); }
void exit(int status) { __exit(); }
void abort(void) { assert(0); }
void __allowed_abort(void) { __exit(); }
int __check_status(int status) { assert(status % 256 == 0 || __text()); return status; }
int __check_status_for(int status, int count, int given) { return count == given ? __check_status(status) : status; }
void __assert_fail(char *condition, char *file, unsigned line, char *function) { assert(0); }
void __VERIFIER_error(void) { assert(0); }
void reach_error(void) { assert(0); }
int __unknown_command(char *command) { return 127 * 256; }

size_t strlen(char *s) { int n = 0; while (s[n]) n++; return n; }
void __need_valid(struct T *p) { struct T none; memmove(&none, p, 0); /* C asks for that even if no byte is read. */ }
size_t strnlen(char *s, size_t most) {
  if (!most) __need_valid(s);
  int n = 0;
  while (n != most && s[n]) n++;
  return n;
}
void __keep_ranges_apart(char *to, long written, char *from, long read) {
  long gap = __gap(to, from);
  if (written && read) __keep_apart(gap, gap < 0 ? written : read);
}
void __keep_apart(long gap, long n) { if (__is_strict() && labs(gap) < 2147483647 && labs(gap) < n) __overlap(); }
char *strcpy(char *to, char *from) {
  long gap = __gap(to, from);
  /* The loop would overwrite the end of such a source. */
  if (gap > 0 && gap < 2147483647 && strlen(from) >= gap) return memcpy(to, from, strlen(from) + 1);
  int i = 0;
  while ((to[i] = from[i])) i++;
  __keep_apart(gap, i + 1);
  return to;
}
char *strncpy(char *to, char *from, size_t n) {
  size_t length = strnlen(from, n);
  __keep_ranges_apart(to, n, from, length + (length < n));
  memcpy(to, from, length);
  memset(to + length, 0, n - length);
  return to;
}
char *strcat(char *to, char *from) { strcpy(to + strlen(to), from); return to; }
char *strncat(char *to, char *from, size_t n) {
  size_t kept = strlen(to), length = strnlen(from, n);
  __keep_ranges_apart(to, kept + length + 1, from, length + (length < n));
  memcpy(to + kept, from, length)[length] = 0;
  return to;
}
int __sign(int n) { return (n > 0) - (n < 0); }
int __literal_strcmp(char *a, char *b) { return __sign(strcmp(a, b)); }
int __literal_strncmp(char *a, char *b, size_t n) { return __sign(strncmp(a, b, n)); }
int __literal_memcmp(char *a, char *b, size_t n) { return __sign(memcmp(a, b, n)); }
int strcmp(char *a, char *b) { return strncmp(a, b, -1); }
int strncmp(unsigned char *a, unsigned char *b, size_t n) {
  if (!n) __need_valid(a), __need_valid(b);
  for (int i = 0; i != n; i++) {
    if (a[i] != b[i]) return a[i] - b[i];
    if (!a[i] || !b[i]) break;
  }
  return 0;
}
int memcmp(unsigned char *a, unsigned char *b, size_t n) {
  if (!n) __need_valid(a), __need_valid(b);
  unsigned char *endOfA = a + n, *endOfB = b + n; /* Both must be long enough, wherever they differ. */
  for (int i = 0; i != n; i++) {
    if (a[i] == b[i]) continue;
    int order = a[i] - b[i];
    /* The bytes behind the difference may be read too, which matters for races. */
    if (__starts_threads()) for (unsigned char byte; ++i != n;) __copy(&byte, a + i, 1), __copy(&byte, b + i, 1);
    return order;
  }
  return 0;
}
char *strchr(char *s, char c) { for (; *s != c; s++) if (!*s) return 0; return s; }
char *strrchr(char *s, char c) { char *last = 0; do if (*s == c) last = s; while (*s++); return last; }
char *strstr(char *s, char *part) { for (int n = strlen(part); strncmp(s, part, n); s++) if (!*s) return 0; return s; }
size_t strspn(char *s, char *set) { int n = 0; while (strchr(set, s[n]) && s[n]) n++; return n; }
size_t strcspn(char *s, char *set) { int n = 0; strlen(set); while (!strchr(set, s[n])) n++; return n; }
char *strpbrk(char *s, char *set) { s += strcspn(s, set); return *s ? s : 0; }
char *strdup(char *s) { return strcpy(malloc(strlen(s) + 1), s); }
char *strtok(char *s, char *set) {
  if (!s) s = __token;
  s += strspn(s, set);
  __token = s + strcspn(s, set);
  if (*__token) *__token++ = 0;
  return *s ? s : 0;
}
int atoi(char *s) { int n = 0; sscanf(s, "%d", &n); return n; }
long atol(char *s) { long n = 0; sscanf(s, "%ld", &n); return n; }
long atoll(char *s) { return atol(s); }

double __to_real(char *s, char **end, int isFloat) {
  char *first = s + strspn(s, " \t\n\v\f\r");
  int n = __span(first, 2147483647);
  if (end) *end = n ? first + n : s;
  return __real(first, n, isFloat);
}
double atof(char *s) { return __to_real(s, 0, 0); }
float strtof(char *s, char **end) { return __to_real(s, end, 1); }
double strtod(char *s, char **end) { return __to_real(s, end, 0); }
long double strtold(char *s, char **end) { return __to_real(s, end, 0); }
int isnan(double x) { return x != x; }
int isinf(double x) { return (x == 1e999) - (x == -1e999); }
int isfinite(double x) { return fabs(x) < 1e999; }
int signbit(double x) { return copysign(1, x) < 0; }
long lround(double x) { return fabs(x) < 0x1p63 ? (long)round(x) : -9223372036854775807 - 1; }
long llround(double x) { return lround(x); }
double modf(double x, double *whole) { *whole = trunc(x); return copysign(isinf(x) ? 0 : x - *whole, x); }

struct T *malloc(size_t n) {
  struct T *p = __allocate(n, 0);
  if (__reads_errno() && !p) __unsupported();
  return p;
}
struct T *calloc(size_t n, size_t size) {
  /* A product that could wrap around is at least 2^47. Telling that by a division would slow the solver down. */
  size_t less = n < size ? n : size, more = n < size ? size : n;
  struct T *p = less && more >= (less < 32768 ? 140737488355328 : 4294967296) ? 0 : __allocate(n * size, 1);
  if (__reads_errno() && !p) __unsupported();
  return p;
}
struct T *realloc(struct T *old, size_t n) {
  if (old && !n) { __free(old); return 0; }
  if (__may_reuse() && old && n < 268435456) {
    /* The block makes room first, so that the new one can have its address. */
    struct T *aside = __copy(malloc(__extent(old)), __whole(old), __extent(old));
    __free(old);
    old = aside;
  }
  struct T *p = malloc(n);
  if (p && old) { __copy(p, __whole(old), __extent(p) < __extent(old) ? __extent(p) : __extent(old)); __free(old); }
  return p;
}
void free(struct T *p) { if (p) __free(p); }
struct T *memset(struct T *p, int c, size_t n) { return __fill(p, (c % 256 + 256) % 256, n); }
struct T *memcpy(struct T *to, struct T *from, size_t n) {
  __copy(to, from, n);
  __keep_apart(__gap(to, from), n);
  return to;
}
struct T *memmove(struct T *to, struct T *from, size_t n) { return __copy(to, from, n); }
void qsort(struct T *a, size_t n, size_t size) {
  if (size != sizeof *a) return __any_qsort((void *)a, n, size, __compare);
  if (n < 2) __need_valid(a);
  struct T held, *end = a + n; /* The array must be long enough, whatever is compared. */
  for (int i = 1; i < n; i++)
    for (int j = i; j > 0 && __compare((void *)(a + j - 1), (void *)(a + j)) > 0; j--) {
      __copy(&held, a + j, sizeof held);
      __copy(a + j, a + j - 1, sizeof held);
      __copy(a + j - 1, &held, sizeof held);
    }
  if (n < 2) return;
  /* Another algorithm would write although all is in order, and would compare other pairs. It gives the same result if
     equal items stand together, and the comparison swaps either all of those or none. */
  __copy(a, a, (__starts_threads() ? n : 1) * sizeof held);
  if (__is_strict() && !__text())
    for (int i = 1, first_equal = 0, swaps_equal = 0; i < n; i++)
      for (int j = i - 1; j >= 0; j--) {
        int swaps = __compare((void *)(a + j), (void *)(a + i)) > 0;
        int is_equal = swaps == (__compare((void *)(a + i), (void *)(a + j)) > 0);
        if (j == i - 1 && !is_equal) first_equal = i;
        if (j == i - 1 && j == first_equal) swaps_equal = swaps;
        if (is_equal != (j >= first_equal) || swaps != (is_equal && swaps_equal)) __no_order();
      }
}
void __any_qsort(char *a, size_t n, size_t size, int (*compare)(void *, void *)) {
  __need_valid(a);
  if (!compare) compare(a, a); /* This fails, as it would with more items. */
  char *end = a + n * size;
  if (n < 2 || !size) return;
  char held[size];
  for (int i = 1; i < n; i++)
    for (char *p = a + i * size; p > a && compare(p - size, p) > 0; p -= size) {
      memmove(held, p, size);
      memmove(p, p - size, size);
      memmove(p - size, held, size);
    }
  memmove(a, a, (__starts_threads() ? n : 1) * size);
  if (__is_strict() && !__text())
    for (int i = 1, first_equal = 0, swaps_equal = 0; i < n; i++)
      for (int j = i - 1; j >= 0; j--) {
        int swaps = compare(a + j * size, a + i * size) > 0;
        int is_equal = swaps == (compare(a + i * size, a + j * size) > 0);
        if (j == i - 1 && !is_equal) first_equal = i;
        if (j == i - 1 && j == first_equal) swaps_equal = swaps;
        if (is_equal != (j >= first_equal) || swaps != (is_equal && swaps_equal)) __no_order();
      }
}

char *tenon_output(void) { if (__starts_threads()) __unsupported(); return __output; }
void __put(char c) {
  if (__room >= 0) {
    if (__count < __room - 1) __to[__count] = c;
  } else {
    __write(c);
    if (__is_seen()) { if (__length >= sizeof __output - 1) __unsupported(); __output[__length++] = c; }
  }
  __count++;
}
void __put_some(char *s, int n) { for (int i = 0; i != n && s[i]; i++) __put(s[i]); }
void __pad(int width, int used, char c) { for (int i = 0; i < width; i++) if (i >= used) __put(c); }
void __put_string(char *s, int width, int most) {
  int n = width || !most ? strnlen(s, most) : 0;
  __pad(width, n, ' '); __put_some(s, most); __pad(-width, n, ' ');
}
void __put_number(struct T *size, int sign, unsigned base, int ten, int width, int least, int zeros) {
  char digits[22];
  int n = 0, most = base == 10 ? sizeof *size * 5 / 2 : sizeof *size * 11 / 4;
  for (struct T v = *size; n < most && (v || (!n && least)); v /= base) digits[n++] = v % base;
  int used = (n < least ? least : n) + (sign != 0);
  if (least >= 0) zeros = 0;
  if (width && !zeros) __pad(width, used, ' ');
  if (sign) __put(sign);
  if (zeros) __pad(width, used, '0'); else if (least > 0) __pad(least, n, '0');
  for (int i = __text() ? n : most; i-- > 0;) if (i < n) __put(digits[i] + (digits[i] < 10 ? '0' : ten - 10));
  if (width) __pad(-width, used, ' ');
}
int __is_overlong(unsigned long size, unsigned base, int bits) {
  /* From this limit on, a mathematical integer has more digits than `__put_number` computes. */
  unsigned long limit = base == 10 ? 10000000000 : base == 8 ? 0100000000000 : 0x100000000000;
  if (bits == 64) limit *= limit;
  if (__is_known(size)) return size >= limit;
  __unsupported_if(size >= limit);
  return 0;
}
void __put_overlong(unsigned long size, int sign, unsigned base, int ten, int width, int least, int zeros) {
  unsigned long unit = 1;
  int rest = 0;
  for (; unit * base <= size; unit *= base) rest++;
  /* The first digit takes the sign and the padding on the left. */
  unsigned long first = size / unit;
  __put_number(&first, sign, base, ten, width > rest ? width - rest : 0, least - rest, zeros && least < 0);
  while (unit /= base) { int digit = size / unit % base; __put(digit + (digit < 10 ? '0' : ten - 10)); }
  __pad(-width, (least > rest ? least : rest + 1) + (sign != 0), ' ');
}
void __put_real(double x, int plus, int letter, int width, int precision, int zeros, int point) {
  if (precision > 4095) __unsupported(); /* C promises no longer conversions. */
  char digits[4608];
  __digits(digits, fabs(x), letter, precision, point);
  int sign = signbit(x) ? '-' : plus, used = strlen(digits) + (sign != 0);
  if (!zeros || !isfinite(x)) __pad(width, used, ' ');
  if (sign) __put(sign);
  if (zeros && isfinite(x)) __pad(width, used, '0');
  __put_some(digits, -1);
  __pad(-width, used, ' ');
}
int __print_plain(char *s) { if (strchr(s, '%')) __unsupported(); return printf("%s", s); }
int putchar(int c) { __count = 0; __put(c); return (unsigned char)c; }
int putc(int c) { return putchar(c); }
int fputc(int c) { return putchar(c); }
int __drop_character(int c) { return (unsigned char)c; }
int __drop_string(char *s) { strlen(s); return 1; }
int puts(char *s) { __count = 0; __put_some(s, -1); __put('\n'); return __count; }
int fputs(char *s) { __count = 0; __put_some(s, -1); return 1; }
int fflush(void) { return 0; }
void setbuf(char *buffer) { if (buffer) buffer[8191] = 0; /* It has BUFSIZ bytes. */ }

void tenon_input(char *text) { if (__starts_threads()) __unsupported(); __in = text; }
int __has_text(void) { return __in || (__in = __text()); }
int __ends(void) { return __ended || (nondet_bool() && (__ended = 1)); }
int getchar(void) {
  if (__has_text()) return *__in ? (unsigned char)*__in++ : -1;
  if (__ended) return -1;
  int c = nondet_short();
  assume(c >= -1 && c <= 255);
  if (c < 0) __ended = 1;
  return c;
}
int getc(void) { return getchar(); }
int fgetc(void) { return getchar(); }
void __skip(void) { while (*__in == ' ' || (*__in <= 13 && *__in >= 9)) __in++; }
int __digit(int c) {
  return c <= '9' ? (c >= '0' ? c - '0' : 99) : c >= 'a' && c <= 'z' ? c - 87 : c >= 'A' && c <= 'Z' ? c - 55 : 99;
}
int __get_number(int base, int most) {
  __skip();
  int found = 0, digit;
  __is_huge = 0;
  if ((__is_minus = *__in == '-') || *__in == '+') __in++, most--;
  if ((base == 0 || base == 16) && most > 1 && *__in == '0' && tolower(__in[1]) == 'x') __in += 2, most -= 2, base = 16, found = 1;
  if (!base) base = *__in == '0' ? 8 : 10;
  for (__number = 0; *__in && most-- > 0 && (digit = __digit(*__in)) < base; __in++) {
    if (++found > (base > 16 ? 12 : 16) && (__number * base + digit) / base != __number) __is_huge = 1;
    __number = __number * base + digit;
  }
  return found;
}
void __drop_no_real(int most) {
  char *first = __in;
  if (*__in == '-' || *__in == '+') __in++;
  char *word = tolower(*__in) == 'n' ? "nan" : tolower(*__in) == 'i' ? "inf" : *__in == '.' ? "." : "";
  while (*word && *__in && __in - first < most && tolower(*__in++) == *word++) {}
}
int __get_real(int most) {
  /* Unlike `strtod`, `scanf` does not give back what has only looked like a part of a number. */
  int n = __span(__in, most);
  if (!n) return __drop_no_real(most), 0;
  int next = n < most ? tolower(__in[n]) : 0, last = tolower(__in[n - 1]);
  int is_zero = last == '0' && n == 1 + (*__in == '-' || *__in == '+');
  int is_hex = n > 2 && (tolower(__in[1]) == 'x' || tolower(__in[2]) == 'x');
  if (next == (is_hex ? 'p' : 'e') || (is_zero && next == 'x') || (last == 'f' && next == 'i') || last == ')') __unsupported();
  __in += n;
  return n;
}
int __is_among(unsigned char c, unsigned char *ranges) {
  for (; *ranges; ranges += 2) if (c <= ranges[1] && c >= *ranges) return 1;
  return 0;
}
int __get_word(char *to, int isKept, int most, char *ranges, int wanted) {
  int n = 0;
  for (; n < most && *__in && __is_among(*__in, ranges) == wanted; n++, __in++) if (isKept) to[n] = *__in;
  if (isKept && n) to[n] = 0;
  return n;
}
void __any_word(char *to, int most, char *ranges, int wanted) {
  for (int n = 0; (to[n] = n < most ? nondet_char() : 0); n++) assume(__is_among(to[n], ranges) == wanted);
  assume(*to);
}
char *__any_line(char *to, int most, int end) {
  int n = 0, c = 0;
  while (n < most && c != '\n' && (c = getchar()) >= 0) to[n++] = c == '\n' ? end : c;
  if (c < 0 && !n) return 0;
  if (end || c != '\n') to[n] = 0;
  return to;
}
char *gets(char *to) {
  int had_ended = __ended;
  to = __any_line(to, 2147483647, 0);
  assume(to || __is_used() || __in || had_ended);
  return to;
}
char *fgets(char *to, int n) {
  if (n <= 0) return 0;
  int had_ended = __ended;
  to = __any_line(to, n - 1, '\n');
  assume(to || __is_used() || __in || had_ended);
  return to;
}
)c";

/// The library's variables. Those for formatting and scanning are thread-local. The state of `strtok` and the
/// end-of-input flag are shared.
static constexpr llvm::StringLiteral CLibraryVariables = R"c(
char *__token;
_Thread_local char *__in, *__to;
_Thread_local char __output[65536];
_Atomic int __ended;
_Thread_local int __count, __length, __is_minus, __is_huge;
_Thread_local long __room = -1;
_Thread_local size_t __number;
)c";

static llvm::StringSet<> wordsOf(llvm::StringRef text) {
  auto isInWord = [](char letter) { return llvm::isAlnum(letter) || letter == '_'; };
  llvm::StringSet<> words;
  for (; !(text = text.drop_until(isInWord)).empty(); text = text.drop_while(isInWord))
    words.insert(text.take_while(isInWord));
  return words;
}

llvm::StringMap<const ast::CDeclaration *> declarationsIn(llvm::StringRef text) {
  llvm::StringMap<const ast::CDeclaration *> byName;
  for (const ast::CExternal &item : parseLibrary(text)) {
    const ast::CDeclaration *declaration = item.declaration ? &*item.declaration : nullptr;
    for (const ast::CDeclarator &variable : declaration->items)
      byName[variable.name.name] = declaration;
    if (const ast::CEnum *enumeration = declaration->base.enumeration)
      for (const ast::CConstant &constant : enumeration->constants)
        byName[constant.name.name] = declaration;
  }
  return byName;
}

const ast::CDeclaration *libraryDeclaration(llvm::StringRef name) {
  using Declarations = llvm::StringMap<const ast::CDeclaration *>;
  // Parse each block of declarations lazily, when a name that occurs in it is first requested.
  static const llvm::StringSet<> plainWords = wordsOf(CLibraryVariables),
                                 threadWords = wordsOf(threadLibraryVariables());
  if (plainWords.contains(name)) {
    static const Declarations plain = declarationsIn(CLibraryVariables);
    if (const ast::CDeclaration *found = plain.lookup(name))
      return found;
  }
  if (!threadWords.contains(name))
    return nullptr;
  static const Declarations others = declarationsIn(threadLibraryVariables());
  return others.lookup(name);
}

llvm::StringMap<std::string> splitIntoFunctions(llvm::StringRef source) {
  llvm::StringMap<std::string> result;
  llvm::StringRef current;
  for (llvm::StringRef line : llvm::split(source, '\n')) {
    if (!line.empty() && (llvm::isAlpha(line.front()) || line.front() == '_'))
      current = line.split('(').first.rsplit(' ').second.ltrim('*');
    result[current] += line;
  }
  return result;
}

std::string libraryFunctionSource(llvm::StringRef name) {
  static const llvm::StringMap<std::string> texts = splitIntoFunctions(CLibrarySource);
  return texts.lookup(name);
}

llvm::ArrayRef<ast::CExternal> parseLibrary(llvm::StringRef text) {
  static std::mutex mutex;
  static llvm::SourceMgr sources;
  static ast::AstContext context;
  static llvm::StringMap<ast::CFile> files;
  std::lock_guard lock(mutex);
  auto [entry, isNew] = files.try_emplace(text);
  if (isNew) {
    DiagnosticEngine diagnostics(sources);
    unsigned id = sources.AddNewSourceBuffer(llvm::MemoryBuffer::getMemBufferCopy(text, "library"), llvm::SMLoc());
    entry->second = parseC(sources, id, {}, context, diagnostics);
    assert(!diagnostics.hasErrors());
  }
  return entry->second.items;
}

/// The unsupported functions, grouped by the start of their error message: those of C11 that Tenon does not model, and
/// some deterministic ones of POSIX. They are rejected even if the program declares them, instead of being taken to
/// return arbitrary values. A `*` matches any suffix.
static constexpr std::pair<const char *, const char *> UnsupportedFunctions[] = {
    {"files are", "clearerr fclose feof ferror fgetpos fopen fread freopen fseek fsetpos ftell fwrite remove rename "
                  "rewind tmpfile tmpnam"},
    {"this part of floating point is",
     "feclearexcept fegetenv fegetexceptflag fegetround feholdexcept feraiseexcept fesetenv fesetexceptflag "
     "fesetround fetestexcept feupdateenv fpclassify isgreater isgreaterequal isless islessequal islessgreater "
     "isnormal isunordered"},
    {"the surroundings of a program are",
     "asctime ctime getenv gmtime localeconv localtime mktime setlocale strftime system"},
    {"jumps out of a function are", "at_quick_exit atexit longjmp raise setjmp signal"},
    {"functions with any number of arguments are",
     "va_arg va_copy va_end va_start vfprintf vfscanf vprintf vscanf vsnprintf vsprintf vsscanf"},
    {"wide characters are",
     "btowc c16rtomb c32rtomb fgetwc fgetws fputwc fputws fwide fwprintf fwscanf getwc getwchar iswalnum "
     "iswalpha iswblank iswcntrl iswctype iswdigit iswgraph iswlower iswprint iswpunct iswspace iswupper "
     "iswxdigit mblen mbrlen mbrtoc16 mbrtoc32 mbrtowc mbsinit mbsrtowcs mbstowcs mbtowc putwc putwchar swprintf"
     " swscanf towctrans towlower towupper ungetwc vfwprintf vfwscanf vswprintf vswscanf vwprintf vwscanf "
     "wcrtomb wcs* wctob wctomb wctrans wctype wcwidth wmem* wprintf wscanf"},
    {"this part of threads is", "atomic_flag_* cnd_* mtx_* thrd_* tss_*"},
    {"this function is",
     "_tolower _toupper __builtin_* aligned_alloc bcmp bsearch div ffs ffsl ffsll getline htonl htons "
     "imaxdiv ldiv lldiv memchr ntohl ntohs quick_exit strcasecmp strcoll strncasecmp strndup strtoimax"
     " strtoumax strxfrm ungetc"},
};

/// The unsupported math functions. Each also has variants with the suffixes `f` and `l`.
static constexpr llvm::StringLiteral UnsupportedMathFunctions =
    "cabs cacos cacosh carg casin casinh catan catanh ccos ccosh cexp cimag clog conj cpow cproj creal csin csinh "
    "csqrt ctan ctanh fma frexp ilogb ldexp llrint llround lrint lround modf nan nexttoward remquo scalbln scalbn";

namespace {

/// An index of the unsupported functions by name, since a repair looks up every call of every candidate.
struct UnsupportedFunctionIndex {
  UnsupportedFunctionIndex() {
    for (auto [reason, names] : UnsupportedFunctions)
      for (llvm::StringRef name : llvm::split(names, ' '))
        if (name.consume_back("*"))
          reasonOfPrefix.emplace_back(name, reason);
        else
          reasonOfName.try_emplace(name, reason);
    for (llvm::StringRef name : llvm::split(UnsupportedMathFunctions, ' '))
      for (const char *ending : {"", "f", "l"})
        reasonOfName.try_emplace((name + ending).str(), "this part of floating point is");
  }

  std::vector<std::pair<llvm::StringRef, llvm::StringRef>> reasonOfPrefix;
  llvm::StringMap<llvm::StringRef> reasonOfName;
};

} // namespace

llvm::StringRef whyUnsupported(llvm::StringRef name, bool mayOwnName) {
  for (llvm::StringRef family : {"pthread_", "sem_", "sched_", "atomic_", "__atomic_", "__sync_"})
    if (!mayOwnName && name.starts_with(family))
      return "this part of threads is";
  if (!mayOwnName && llvm::is_contained({"fork", "wait", "waitpid", "kill", "pipe", "open", "close", "read", "write",
                                         "mmap", "syscall", "alarm", "sigaction", "getopt"},
                                        name))
    return "calls of the operating system are";
  static const UnsupportedFunctionIndex Refused;
  for (auto [beginning, reason] : Refused.reasonOfPrefix)
    if (name.starts_with(beginning))
      return reason;
  return Refused.reasonOfName.lookup(name);
}

} // namespace tenon
