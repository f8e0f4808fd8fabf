//===- Module.cpp - The language server as WebAssembly --------------------===//
//
// This is all that the module and its scripts (../src/server/thread.ts) know of each other.
//
// The server does its long work in workers, which on Linux are forked processes. Here the script copies the memory of
// the module into another instance in another thread, and calls the worker's function there. All that the function
// refers to is in that memory, also what lies on the stack, and a worker never returns to the caller of start().
//
//===----------------------------------------------------------------------===//

#include "tenon/Services/Lsp/Server.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Worker.h"

#include "llvm/Support/FormatVariadic.h"

#include <emscripten.h>

#include <map>
#include <new>

using namespace llvm;
using Function = function_ref<std::string()>;

// clang-format off
EM_JS(void, sendToClient, (const char *text, size_t length), { Module["host"].send(text, length); })
EM_JS(void, startCopy, (int worker, const Function *work), { Module["host"].startCopy(worker, work); })
EM_JS(void, endCopy, (int worker), { Module["host"].endCopy(worker); })
EM_JS(void, sendToOriginal, (const char *text, size_t length, bool isAnswer), { Module["host"].say(text, length, isAnswer); })
// clang-format on

namespace {

/// What has come from a worker, and has not been read.
struct Mail {
  std::vector<std::string> reports;
  std::optional<std::string> answer;
  bool hasEnded = false;
};

std::optional<tenon::lsp::Server> server;
std::map<int, Mail> mailOfWorker;
int lastWorker = 0;
bool isCopy = false;

/// Takes over a text that the script has allocated.
std::string taken(char *text, size_t length) {
  std::string own(text, length);
  std::free(text);
  return own;
}

} // namespace

namespace tenon {

/// A worker has none of its own, because it could not wait for them.
bool hasWorkers() {
  return !isCopy;
}

std::unique_ptr<Worker> Worker::start(Function work) {
  if (isCopy)
    return nullptr;
  mailOfWorker.try_emplace(++lastWorker);
  startCopy(lastWorker, &work);
  return std::unique_ptr<Worker>(new Worker(lastWorker, /*end=*/-1));
}

Worker::~Worker() {
  mailOfWorker.erase(child);
  endCopy(child);
}

void Worker::report(StringRef text) {
  sendToOriginal(text.data(), text.size(), /*isAnswer=*/false);
}

void Worker::setPaused(bool) const {}

double Worker::processorSeconds() const {
  return 0;
}

bool Worker::receive() {
  Mail mail = std::exchange(mailOfWorker[child], {});
  append_range(reports, mail.reports);
  if (mail.answer)
    result = std::move(mail.answer);
  return mail.hasEnded;
}

/// Mail comes only between the calls of the script, so there is nothing to wait for.
std::optional<size_t> Worker::waitForAny(ArrayRef<Worker *> workers, int) {
  for (auto [index, worker] : enumerate(workers))
    if (worker->receive())
      return index;
  return std::nullopt;
}

} // namespace tenon

extern "C" {

EMSCRIPTEN_KEEPALIVE void startServer() {
  tenon::userHasCommandLine = false;
  tenon::lsp::ServerOptions options;
  options.maxMemory = 1.5; // The module can have 2 GiB, and the plain host counts only the tables of searches.
  server.emplace(options, [](const json::Value &message) {
    std::string text = formatv("{0}", message);
    sendToClient(text.data(), text.size());
    return true;
  });
}

EMSCRIPTEN_KEEPALIVE void receive(char *text, size_t length) {
  server->receive(taken(text, length));
}

EMSCRIPTEN_KEEPALIVE int work() {
  return server->work();
}

/// Takes a report or the answer of a worker.
EMSCRIPTEN_KEEPALIVE void hear(int worker, char *text, size_t length, bool isAnswer) {
  std::string said = taken(text, length);
  if (auto mail = mailOfWorker.find(worker); mail != mailOfWorker.end())
    (isAnswer ? mail->second.answer.emplace() : mail->second.reports.emplace_back()) = std::move(said);
}

EMSCRIPTEN_KEEPALIVE void hearEnd(int worker) {
  if (auto mail = mailOfWorker.find(worker); mail != mailOfWorker.end())
    mail->second.hasEnded = true;
}

/// Runs the function of a worker in a copy. Returns false if the memory has run out.
EMSCRIPTEN_KEEPALIVE bool runCopy(const Function *work) {
  isCopy = true;
  // Most failures of LLVM's containers end up here, too.
  install_bad_alloc_error_handler([](void *, const char *, bool) { throw std::bad_alloc(); });
  try {
    std::string answer = (*work)();
    sendToOriginal(answer.data(), answer.size(), /*isAnswer=*/true);
    return true;
  } catch (const std::bad_alloc &) {
    return false;
  } catch (const std::length_error &) {
    return false;
  }
}

} // extern "C"
