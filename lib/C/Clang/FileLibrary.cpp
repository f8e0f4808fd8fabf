//===- FileLibrary.cpp - Models of pipes and eventfd ----------------------===//
//
// Threads use pipes and event counters to wake each other. The models follow the conventions of SystemLibrary.cpp. A
// file descriptor refers to a record that holds the pipe's bytes or the counter's value, and the number of open ends.
//
//===----------------------------------------------------------------------===//

#include "Externals.h"

namespace tenon::seq::bitcode {

const llvm::StringLiteral FileVariablesSource = R"c(
enum { FIRST_FILE = 3, FILES = 64, PIPE_BUF = 4096, NONBLOCK = 2048, CLOEXEC = 524288, EBADF = 9 };
enum { CLOSED, READ_END, WRITE_END, COUNTER, SEMAPHORE_COUNTER };
enum { AMOUNT, READ_ENDS, WRITE_ENDS, CHANNEL_HEADER };
int __file_kind[FILES], __file_flags[FILES];
long *__channel[FILES];
)c";

const llvm::StringLiteral FileFunctionsSource = R"c(
long *__new_channel(int bytes) {
  long *channel = malloc(CHANNEL_HEADER * sizeof(long) + bytes);
  channel[AMOUNT] = channel[READ_ENDS] = channel[WRITE_ENDS] = 0;
  return channel;
}
int __open_end(long *channel, int kind, int flags) {
  int file = FIRST_FILE;
  while (__file_kind[file]) if (++file == FILES) __unsupported();
  if (flags & ~(NONBLOCK | CLOEXEC)) __unsupported();
  __file_kind[file] = kind;
  __file_flags[file] = flags & NONBLOCK;
  __channel[file] = channel;
  channel[kind == WRITE_END ? WRITE_ENDS : READ_ENDS]++;
  return file;
}
int pipe2(int *ends, int flags) {
  __begin();
  long *channel = __new_channel(PIPE_BUF);
  int reads = __open_end(channel, READ_END, flags), writes = __open_end(channel, WRITE_END, flags);
  __end();
  return ends[0] = reads, ends[1] = writes, 0;
}
int pipe(int *ends) { return pipe2(ends, 0); }
int eventfd(unsigned count, int flags) {
  __begin();
  long *channel = __new_channel(0);
  channel[AMOUNT] = count;
  int file = __open_end(channel, flags & 1 ? SEMAPHORE_COUNTER : COUNTER, flags & ~1);
  __end();
  return file;
}
int __kind_of_file(int file) {
  if (file >= 0 && file < FIRST_FILE) __unsupported();
  return file >= 0 && file < FILES ? __file_kind[file] : CLOSED;
}
long __end_with_error(int error) { __end(); errno = error; return -1; }
int close(int file) {
  __begin();
  int kind = __kind_of_file(file);
  if (!kind) return __end_with_error(EBADF);
  long *channel = __channel[file];
  channel[kind == WRITE_END ? WRITE_ENDS : READ_ENDS]--;
  __file_kind[file] = __file_flags[file] = 0;
  __channel[file] = 0;
  __end();
  return 0;
}
int fcntl(int file, int command, int flags) {
  enum { SET_DESCRIPTOR = 2, GET_FLAGS, SET_FLAGS, ACCESS = 3 };
  __begin();
  int kind = __kind_of_file(file), result = 0;
  if (!kind) return __end_with_error(EBADF);
  if (command == GET_FLAGS) result = __file_flags[file] | (kind < COUNTER ? kind - READ_END : 2);
  else if (command == SET_FLAGS && !(flags & ~(NONBLOCK | ACCESS | CLOEXEC))) __file_flags[file] = flags & NONBLOCK;
  else if (command != SET_DESCRIPTOR) __unsupported();
  __end();
  return result;
}
long read(int file, char *to, size_t n) {
  __pause(0);
  /* A thread that waits keeps its channel, even if another one closes the descriptor. */
  __begin();
  int kind = __kind_of_file(file);
  if (!kind || kind == WRITE_END) return __end_with_error(EBADF);
  if (kind >= COUNTER && n < sizeof(long)) return __end_with_error(EINVAL);
  long *channel = __channel[file];
  int waits = !__file_flags[file];
  __end();
  if (!n) return 0;
  char taken[n < PIPE_BUF ? n : PIPE_BUF], *bytes = (char *)(channel + CHANNEL_HEADER);
  __begin();
  int is_ready = channel[AMOUNT] || (kind == READ_END && !channel[WRITE_ENDS]);
  if (!is_ready && !waits) return __end_with_error(EAGAIN);
  __await(is_ready, SIGNAL, channel, 0);
  long amount = kind == SEMAPHORE_COUNTER ? 1 : kind == COUNTER || channel[AMOUNT] < n ? channel[AMOUNT] : n;
  channel[AMOUNT] -= amount;
  n = kind == READ_END ? amount : sizeof(long);
  if (kind == READ_END) memmove(taken, bytes, n), memmove(bytes, bytes + n, channel[AMOUNT]), memset(bytes + channel[AMOUNT], 0, n);
  else memmove(taken, &amount, n);
  __end();
  return memmove(to, taken, n), n;
}
long write(int file, char *from, size_t n) {
  if (file == 1 || file == 2) return __read_all(from, n), n;
  if (!n || n > PIPE_BUF) __unsupported();
  char given[n];
  memmove(given, from, n);
  __begin();
  int kind = __kind_of_file(file);
  if (!kind || kind == READ_END) return __end_with_error(EBADF);
  if (kind >= COUNTER && n < sizeof(long)) return __end_with_error(EINVAL);
  if (kind >= COUNTER && n > sizeof(long)) __unsupported();
  long *channel = __channel[file], amount = kind == WRITE_END ? n : *(long *)given;
  /* A pipe without a reader sends a signal, and how much more a full one takes depends on the system. */
  if (!channel[READ_ENDS] || amount < 0 || amount > (kind == WRITE_END ? PIPE_BUF : 1L << 62) - channel[AMOUNT]) __unsupported();
  if (kind == WRITE_END) memmove((char *)(channel + CHANNEL_HEADER) + channel[AMOUNT], given, n);
  channel[AMOUNT] += amount;
  __end();
  return kind == WRITE_END ? n : sizeof(long);
}
int eventfd_read(int file, long *count) { return read(file, (char *)count, sizeof *count) < 0 ? -1 : 0; }
int eventfd_write(int file, long count) { return write(file, (char *)&count, sizeof count) < 0 ? -1 : 0; }
)c";

} // namespace tenon::seq::bitcode
