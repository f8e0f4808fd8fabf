//===- Module.cpp - The language server as WebAssembly --------------------===//
//
// This file is the whole interface between the module and its scripts (../src/server/thread.ts).
//
// The server does its long work in workers, which on Linux are forked processes. Here the script copies the module's
// memory into another instance in another thread, and calls the worker's function there. That works because everything
// that the function refers to, including the stack, is in that memory, and a worker never returns to the caller of
// start().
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

/// The unread messages from a worker.
struct Mail {
  std::vector<std::string> reports;
  std::optional<std::string> answer;
  bool hasEnded = false;
};

std::optional<tenon::lsp::Server> server;
std::map<int, Mail> mailOfWorker;
int lastWorker = 0;
bool isCopy = false;

/// Copies a string that the script has allocated, and frees the original.
std::string taken(char *text, size_t length) {
  std::string own(text, length);
  std::free(text);
  return own;
}

} // namespace

namespace tenon {

/// A worker cannot start workers, because it could not wait for them.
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

/// Never blocks, since messages arrive only between the script's calls into the module.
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
  // Leaves headroom below the module's 2 GiB, since the plain host counts only the tables of searches.
  options.maxMemory = 1.5;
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
  return server->processPendingWork();
}

/// Stores a progress report or the final answer of a worker.
EMSCRIPTEN_KEEPALIVE void hear(int worker, char *text, size_t length, bool isAnswer) {
  std::string said = taken(text, length);
  if (auto mail = mailOfWorker.find(worker); mail != mailOfWorker.end())
    (isAnswer ? mail->second.answer.emplace() : mail->second.reports.emplace_back()) = std::move(said);
}

EMSCRIPTEN_KEEPALIVE void hearEnd(int worker) {
  if (auto mail = mailOfWorker.find(worker); mail != mailOfWorker.end())
    mail->second.hasEnded = true;
}

/// Runs a worker's function in a copy of the module. Returns false if memory has run out.
EMSCRIPTEN_KEEPALIVE bool runCopy(const Function *work) {
  isCopy = true;
  // Make allocation failures in LLVM's containers throw too, so that they are caught below.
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
