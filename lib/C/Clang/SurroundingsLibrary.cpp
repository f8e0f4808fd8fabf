//===- SurroundingsLibrary.cpp - Calendar, environment and scheduler ------===//
//
// The models follow the conventions of SystemLibrary.cpp. The search keeps the current time and the number of
// processors symbolic, as intervals, until a branch or an index depends on them. So these models do arithmetic on such
// numbers, but branch on them only where the intervals already decide the outcome.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"

namespace tenon::seq::bitcode {

const llvm::StringLiteral EnvironmentVariablesSource = R"c(
enum { SECOND, MINUTE, HOUR, DAY, MONTH, YEAR, WEEKDAY, DAY_OF_YEAR, IS_SUMMER, ZONE_OFFSET = 10, ZONE_NAME = 12 };
enum { QUARTER = 900, SECONDS_OF_DAY = 86400, DAYS_OF_ERA = 146097, DAYS_BEFORE_1970 = 719468, SETTINGS = 64 };
enum { AFFINITY, POLICY, BY_ITSELF = 1, BY_OTHERS, WORDS_OF_CPUS = 16, FIFO = 1, ROUND_ROBIN };
int __has_zone, __zone, __wishes[2];
long __calendar[7];
char __date[26];
char __home[] = "HOME=/home/user", __login[] = "LOGNAME=user", __path[] = "PATH=/usr/local/bin:/usr/bin:/bin";
char __folder[] = "PWD=/home/user/project", __shell[] = "SHELL=/bin/bash", __user[] = "USER=user";
char *__settings[SETTINGS] = {__home, __login, __path, __folder, __shell, __user}, **environ = __settings;
_Thread_local int __has_wished[2], __policy, __priority;
_Thread_local size_t __affinity[WORDS_OF_CPUS];
)c";

const llvm::StringLiteral EnvironmentFunctionsSource =
    // The environment variables, which `main` also gets as `envp`. Initially they are HOME, PATH and a few others that
    // any login has. Accesses to them can race.
    R"c(
char **__setting(char *name, size_t length) {
  if (environ != __settings) __unsupported();
  char **entry = environ;
  while (*entry && (strncmp(*entry, name, length) || (*entry)[length] != '=')) entry++;
  return entry;
}
char *getenv(char *name) { size_t n = strlen(name); char *entry = *__setting(name, n); return entry ? entry + n + 1 : 0; }
char *secure_getenv(char *name) { return getenv(name); }
int unsetenv(char *name) {
  if (!*name || strchr(name, '=')) return errno = EINVAL, -1;
  for (char **entry = __setting(name, strlen(name)); *entry; entry++) *entry = entry[1];
  return 0;
}
int putenv(char *text) {
  if (!strchr(text, '=')) return unsetenv(text);
  char **entry = __setting(text, strcspn(text, "="));
  if (entry == environ + SETTINGS - 1) __unsupported();
  return *entry = text, 0;
}
int setenv(char *name, char *value, int replaces) {
  if (!name || !*name || strchr(name, '=')) return errno = EINVAL, -1;
  if (!replaces && getenv(name)) return 0;
  return putenv(strcat(strcat(strcpy(malloc(strlen(name) + strlen(value) + 2), name), "="), value));
}
)c"
    // The calendar, after Howard Hinnant, "chrono-Compatible Low-Level Date Algorithms". Years begin in March, and an
    // era has 400 years. The local time zone is any multiple of 15 minutes from -12 to +14 hours, without daylight
    // saving.
    R"c(
int __zone_offset(void) {
  char *named = getenv("TZ");
  if (named && strcmp(named, "UTC") && strcmp(named, "UTC0")) __unsupported();
  if (named) return 0;
  __begin();
  if (!__has_zone) __has_zone = 1, __zone = __upto(14 * 4, -12 * 4);
  int quarters = __zone;
  __end();
  return quarters;
}
void tzset(void) { __zone_offset(); }
long __days_before(long year) { return year * 365 + year / 4 - year / 100 + year / 400; }
int *__split_time(long time, int quarters, int *to) {
  if (time < -30000000000 || time > 250000000000) __unsupported(); /* The year has four digits. */
  /* A search would try each zone if the quarters were multiplied before they are added to an open time. */
  size_t seconds = (time / QUARTER + quarters) * QUARTER + time % QUARTER + (long)DAYS_BEFORE_1970 * SECONDS_OF_DAY;
  size_t days = seconds / SECONDS_OF_DAY, century = (4 * days + 3) / DAYS_OF_ERA;
  /* These two count quarters of days. A search would try each value of a smaller number on the way to the month. */
  size_t in_century = (4 * days + 3) % DAYS_OF_ERA / 4 * 4 + 3, in_year = in_century % 1461;
  size_t month_from_january = (5 * (in_year + 4 - in_year % 4) + 1212) / 612;
  size_t year = century * 100 + in_century / 1461, day = in_year / 4, month = (5 * day + 2) / 153, is_next_year = month >= 10;
  size_t is_leap = (year % 4 == 0) - (year % 100 == 0) + (year % 400 == 0);
  to[SECOND] = seconds % 60;
  to[MINUTE] = seconds / 60 % 60;
  to[HOUR] = seconds / 3600 % 24;
  to[DAY] = (day - (153 * month + 2) / 5) % 31 + 1;
  to[MONTH] = month_from_january % 12;
  to[YEAR] = (long)(year + is_next_year) - 1900;
  to[WEEKDAY] = (days + 3) % 7;
  to[DAY_OF_YEAR] = (day + 59 + is_leap - is_next_year * (365 + is_leap)) % 366;
  to[IS_SUMMER] = 0;
  *(long *)(to + ZONE_OFFSET) = quarters * QUARTER;
  *(char **)(to + ZONE_NAME) = "GMT";
  return to;
}
int *gmtime_r(long *time, int *to) { return __split_time(*time, 0, to); }
int *localtime_r(long *time, int *to) { return __split_time(*time, __zone_offset(), to); }
int *gmtime(long *time) { return gmtime_r(time, (int *)__calendar); }
int *localtime(long *time) { return localtime_r(time, (int *)__calendar); }
long __seconds_of(int *t) {
  long months = (t[YEAR] + 1900L) * 12 + t[MONTH] - 2;
  if (months < 0) __unsupported();
  long days = __days_before(months / 12) + (153 * (months % 12) + 2) / 5 + t[DAY] - 1 - DAYS_BEFORE_1970;
  return ((days * 24 + t[HOUR]) * 60 + t[MINUTE]) * 60 + t[SECOND];
}
long __join_time(int *t, int quarters) {
  long time = __seconds_of(t) - quarters * QUARTER;
  return __split_time(time, quarters, t), time;
}
long timegm(int *t) { return __join_time(t, 0); }
long mktime(int *t) { if (t[IS_SUMMER] > 0) __unsupported(); return __join_time(t, __zone_offset()); }
char *__two_digits(char *to, unsigned n) { if (n > 99) __unsupported(); return *to = '0' + n / 10, to[1] = '0' + n % 10, to + 2; }
char *__one_digit(char *to, unsigned n) { if (n > 9) __unsupported(); return *to = '0' + n, to + 1; }
char *__padded_digits(char *to, unsigned n) { return __two_digits(to, n), *to -= (n < 10) * ('0' - ' '), to + 2; }
char *__four_digits(char *to, int n) { if (n < 1000) __unsupported(); return __two_digits(__two_digits(to, n / 100), n % 100); }
int __guessed_truth(int is_true) { if (is_true) return 1; return 0; }
char *__all_digits(char *to, long n) {
  long units[] = {100000000000, 10000000000, 1000000000, 100000000, 10000000, 1000000, 100000, 10000, 1000, 100, 10, 1, 0};
  long *unit = units, size = n * (1 - 2 * (n < 0));
  if (size / 10 >= *unit) __unsupported();
  if (__guessed_truth(n < 0)) *to++ = '-';
  while (unit[1] && __guessed_truth(size < *unit)) unit++;
  for (; *unit; unit++) *to++ = '0' + (size_t)size / *unit % 10;
  return to;
}
int __days_of_year(int year) { return 365 + (year % 4 == 0) - (year % 100 == 0) + (year % 400 == 0); }
unsigned __thursday_of(int *t, int *shift) {
  /* A week of ISO 8601 belongs to the year of its Thursday, which may be the one before or the next. */
  int year = t[YEAR] + 1900, day = t[DAY_OF_YEAR] + 3 - (t[WEEKDAY] + 6) % 7;
  int is_early = day < 0, is_late = day >= __days_of_year(year);
  *shift = is_late - is_early;
  return day + is_early * __days_of_year(year - 1) - is_late * __days_of_year(year);
}
char *__date_name(char *to, int n, int count, char *names, int is_unknown) {
  if (is_unknown) __unsupported();
  for (int i = 0; i < 3; i++) {
    unsigned letter = 0;
    for (int other = 0; other < count; other++) letter += (n == other) * names[3 * other + i];
    *to++ = (i ? 'a' : 'A') + (letter - 'a') % 26;
  }
  return to;
}
char *__date_word(char *to, int n, int count, char *words) {
  if (n < 0 || n >= count) __unsupported();
  for (int i = 0; i < n; i++) words = strchr(words, ' ') + 1;
  return memcpy(to, words, strcspn(words, " ")) + strcspn(words, " ");
}
char *__date_field(char *to, char letter, int *t) {
  char *parts = letter == 'F' ? "Y-m-d" : letter == 'T' || letter == 'X' ? "H:M:S" : letter == 'R' ? "H:M"
              : letter == 'D' || letter == 'x' ? "m/d/y" : letter == 'c' ? "a b e T Y"
              : letter == 'r' ? "I:M:S p" : letter == 'h' ? "b" : letter == 'n' ? "\n" : letter == 't' ? "\t" : 0;
  for (char *part = parts; part && *part; part++) if (isalpha(*part)) to = __date_field(to, *part, t); else *to++ = *part;
  if (parts) return to;
  int shift;
  switch (letter) {
  case 'S': return __two_digits(to, t[SECOND]);
  case 'M': return __two_digits(to, t[MINUTE]);
  case 'H': return __two_digits(to, t[HOUR]);
  case 'I': return __two_digits(to, (t[HOUR] + 11) % 12 + 1);
  case 'p': return *to = 'A' + (t[HOUR] >= 12) * ('P' - 'A'), to[1] = 'M', to + 2;
  case 'd': return __two_digits(to, t[DAY]);
  case 'e': return __padded_digits(to, t[DAY]);
  case 'k': return __padded_digits(to, t[HOUR]);
  case 'l': return __padded_digits(to, (t[HOUR] + 11) % 12 + 1);
  case 'P': return *to = 'a' + (t[HOUR] >= 12) * ('p' - 'a'), to[1] = 'm', to + 2;
  case 'j': return __two_digits(__one_digit(to, (t[DAY_OF_YEAR] + 1) / 100), (t[DAY_OF_YEAR] + 1) % 100);
  case 'w': return __one_digit(to, t[WEEKDAY]);
  case 'u': return __one_digit(to, (t[WEEKDAY] + 6) % 7 + 1);
  case 'U': return __two_digits(to, (t[DAY_OF_YEAR] + 7 - t[WEEKDAY]) / 7);
  case 'W': return __two_digits(to, (t[DAY_OF_YEAR] + 7 - (t[WEEKDAY] + 6) % 7) / 7);
  case 'V': return __two_digits(to, __thursday_of(t, &shift) / 7 % 53 + 1);
  case 'G': return __thursday_of(t, &shift), __four_digits(to, t[YEAR] + 1900 + shift);
  case 'g': return __thursday_of(t, &shift), __two_digits(to, (t[YEAR] + 1900 + shift) % 100);
  case 'C': return __two_digits(to, (t[YEAR] + 1900) / 100);
  case 's': return __all_digits(to, __seconds_of(t) - __zone_offset() * QUARTER);
  case 'm': return __two_digits(to, t[MONTH] + 1);
  case 'y': return __two_digits(to, (t[YEAR] + 1900) % 100);
  case 'Y': return __four_digits(to, t[YEAR] + 1900);
  case 'a': return __date_name(to, t[WEEKDAY], 7, "sunmontuewedthufrisat", t[WEEKDAY] >= 7U);
  case 'b': return __date_name(to, t[MONTH], 12, "janfebmaraprmayjunjulaugsepoctnovdec", t[MONTH] >= 12U);
  case 'A': return __date_word(to, t[WEEKDAY], 7, "Sunday Monday Tuesday Wednesday Thursday Friday Saturday");
  case 'B': return __date_word(to, t[MONTH], 12, "January February March April May June July August September October "
                                                 "November December");
  case 'Z': return __date_word(to, 0, 1, "GMT");
  case '%': return *to = '%', to + 1;
  }
  if (letter != 'z') __unsupported();
  int minutes = *(long *)(t + ZONE_OFFSET) / 60, is_west = minutes < 0;
  unsigned size = minutes * (1 - 2 * is_west);
  *to = '+' + is_west * ('-' - '+');
  return __two_digits(__two_digits(to + 1, size / 60 % 100), size % 60);
}
size_t strftime(char *to, size_t room, char *format, int *t) {
  size_t n = 0;
  for (char field[32]; *format; format++) {
    size_t length = *format == '%' ? __date_field(field, *++format, t) - field : (*field = *format, 1);
    if (n + length >= room) return 0;
    memcpy(to + n, field, length);
    n += length;
  }
  if (room) to[n] = 0;
  return n;
}
char *asctime_r(int *t, char *to) { return strftime(to, 26, "%c\n", t), to; }
char *asctime(int *t) { return asctime_r(t, __date); }
char *ctime_r(long *time, char *to) { long fields[7]; return asctime_r(localtime_r(time, (int *)fields), to); }
char *ctime(long *time) { return asctime(localtime(time)); }
)c"
    // CPU affinity and scheduling policies, which do not affect the interleavings. A thread can read back its own
    // settings. Any other query is supported only until some thread changes a setting, since new threads inherit the
    // settings.
    R"c(
int __is_caller(unsigned long thread) {
  __begin(); int id = __find(thread, 0), exists = __exists[id], is_caller = id == __number_of(__self()); __end();
  if (!exists) __misuse("the thread has not been created, or is gone");
  return is_caller;
}
void __wish(int kind, int is_own) {
  __begin(); __wishes[kind] |= is_own ? BY_ITSELF : BY_OTHERS; __end();
  __has_wished[kind] = is_own;
}
int __wisher(int kind, int is_own) {
  __begin(); int wishes = __wishes[kind]; __end();
  return !wishes ? 0 : wishes == BY_ITSELF && is_own && __has_wished[kind] ? BY_ITSELF : BY_OTHERS;
}
int __has_own_wish(int kind, int is_own) {
  int wisher = __wisher(kind, is_own);
  if (wisher == BY_OTHERS) __unsupported();
  return wisher;
}
int __with_errno(int error) { return error ? (errno = error, -1) : 0; }
int __sched_cpucount(size_t size, size_t *set) {
  unsigned count = 0;
  for (int i = 0; i < size / 8; i++) {
    size_t pairs = set[i] - (set[i] >> 1 & 0x5555555555555555);
    size_t nibbles = (pairs & 0x3333333333333333) + (pairs >> 2 & 0x3333333333333333);
    count += ((nibbles + (nibbles >> 4)) & 0x0f0f0f0f0f0f0f0f) % 255;
  }
  return count;
}
int __set_affinity(int is_own, size_t size, size_t *set) {
  if (size != sizeof __affinity) __unsupported();
  if (!__sched_cpucount(size, set)) return EINVAL;
  memcpy(__affinity, set, size);
  return __wish(AFFINITY, is_own), 0;
}
int __get_affinity(int is_own, size_t size, size_t *set) {
  if (size != sizeof __affinity) __unsupported();
  if (__has_own_wish(AFFINITY, is_own)) return memcpy(set, __affinity, size), 0;
  int processors = get_nprocs();
  assume(processors <= 64 * WORDS_OF_CPUS);
  for (int i = 0; i < WORDS_OF_CPUS; i++)
    set[i] = -(size_t)(processors / 64 > i) | (processors / 64 == i) * ((1UL << processors % 64) - 1);
  return 0;
}
int pthread_setaffinity_np(unsigned long thread, size_t size, size_t *set) { return __set_affinity(__is_caller(thread), size, set); }
int pthread_getaffinity_np(unsigned long thread, size_t size, size_t *set) { return __get_affinity(__is_caller(thread), size, set); }
int sched_setaffinity(int process, size_t size, size_t *set) { return __with_errno(__set_affinity(!process, size, set)); }
int sched_getaffinity(int process, size_t size, size_t *set) { return __get_affinity(!process, size, set); }
int pthread_attr_setaffinity_np(int *attributes, size_t size, char *set) {
  return __read_all(set, size), __wish(AFFINITY, 0), __thread_change(attributes);
}
int sched_getcpu(void) {
  int wisher = __wisher(AFFINITY, 1);
  if (!wisher) return __upto(8191) % get_nprocs();
  if (wisher == BY_OTHERS) return gettid() % 8192U; /* This number can be printed, but cannot decide anything. */
  int passed_over = __upto(__sched_cpucount(sizeof __affinity, __affinity) - 1), cpu = 0;
  while (!(__affinity[cpu / 64] >> cpu % 64 & 1) || passed_over--) cpu++;
  return cpu;
}
int sched_get_priority_min(int policy) { return policy == FIFO || policy == ROUND_ROBIN; }
int sched_get_priority_max(int policy) { return 99 * sched_get_priority_min(policy); }
int __set_policy(int is_own, int policy, int priority) {
  enum { BATCH = 3, IDLE = 5 };
  if (policy < 0 || (policy > BATCH && policy != IDLE)) __unsupported();
  if (priority < sched_get_priority_min(policy) || priority > sched_get_priority_max(policy)) return EINVAL;
  if (priority && __upto(1)) return EPERM; /* Real time needs a privilege. */
  __policy = policy, __priority = priority;
  return __wish(POLICY, is_own), 0;
}
int pthread_setschedparam(unsigned long thread, int policy, int *priority) { return __set_policy(__is_caller(thread), policy, *priority); }
int sched_setscheduler(int process, int policy, int *priority) { return __with_errno(__set_policy(!process, policy, *priority)); }
int pthread_getschedparam(unsigned long thread, int *policy, int *priority) {
  return __has_own_wish(POLICY, __is_caller(thread)), *policy = __policy, *priority = __priority, 0;
}
int pthread_attr_setschedpolicy(int *attributes, int policy) {
  return __wish(POLICY, 0), __thread_change(attributes), policy < 0 || policy > ROUND_ROBIN ? EINVAL : 0;
}
int pthread_attr_setschedparam(int *attributes, int *priority) {
  return __thread_change(attributes), *priority < 0 || *priority > 99 ? EINVAL : 0;
}
int pthread_attr_setinheritsched(int *attributes, int mode) { return __thread_change(attributes), mode < 0 || mode > 1 ? EINVAL : 0; }
int setpriority(int which, int who, int niceness) { enum { EACCES = 13 }; return __with_errno(niceness < 0 && __upto(1) ? EACCES : 0); }
)c";

} // namespace tenon::seq::bitcode
