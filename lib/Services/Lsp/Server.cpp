//===- Server.cpp - The loop of a server ----------------------------------===//

#include "tenon/Services/Lsp/Server.h"

#include "FileNames.h"
#include "Session.h"

#include "tenon/Config/Version.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Host/Files.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/LSP/Transport.h"

#include <algorithm>

using namespace llvm;

namespace tenon::lsp {

bool serve(std::FILE *input, int output, const ServerOptions &options) {
  raw_fd_ostream os(output, /*shouldClose=*/false);
  auto write = [&os](const json::Value &message) {
    std::string content = formatv("{0}", message);
    os << "Content-Length: " << content.size() << "\r\n\r\n" << content;
    os.flush();
    bool isWritten = !os.has_error();
    os.clear_error();
    return isWritten;
  };
  return Session(options, write).run(input);
}

Server::Server(const ServerOptions &options, MessageSink sink)
    : session(std::make_unique<Session>(options, std::move(sink))) {}
Server::~Server() = default;

void Server::receive(StringRef content) {
  session->receive(content);
}

int Server::processPendingWork() {
  int wait = 0;
  while (wait == 0)
    wait = session->step();
  return wait;
}

static bool processExists(int64_t process) {
  return sys::fs::exists("/proc/" + Twine(process));
}

/// All messages that are there are read before the first is answered: so a request can be taken back, and of many edits
/// only the last is analyzed.
bool Session::run(std::FILE *input) {
  std::setvbuf(input, nullptr, _IONBF, 0); // Polling would not see a message that waits in a buffer.
  for (readInput(input); !isOver; readInput(input)) {
    int wait = step();
    // Another process may hold the input open after the editor has died.
    if (isOver || (wait != 0 && editorProcess && !processExists(*editorProcess)))
      break;
    if (editorProcess && (wait < 0 || wait > tuning::EditorAlivePollMilliseconds))
      wait = tuning::EditorAlivePollMilliseconds;
    std::vector<int> descriptors = {fileno(input)};
    for (const Job &job : jobs)
      if (job.worker)
        descriptors.push_back(job.worker->pollDescriptor());
    waitForInput(descriptors, wait);
  }
  return isShutDown && !hasFailed;
}

int Session::step() {
  if (isOver)
    return -1;
  if (queue.empty())
    return tendWorkers();
  json::Value message = std::move(queue.front());
  queue.pop_front();
  handle(std::move(message));
  return 0;
}

//===----------------------------------------------------------------------===//
// Messages
//===----------------------------------------------------------------------===//

void Session::receive(StringRef content) {
  Expected<json::Value> message = json::parse(content);
  if (message)
    queue.push_back(std::move(*message));
  else
    fail(Request(), ErrorCode::ParseError, toString(message.takeError()));
}

/// LLVM's JSONTransport has a loop of its own, which could not wait for workers too. So only its input is used.
void Session::readInput(std::FILE *input) {
  llvm::lsp::JSONTransportInputOverFile stream(input);
  while (waitForInput(fileno(input), 0)) {
    if (std::string content; succeeded(stream.readMessage(content))) {
      receive(content);
    } else if (stream.isEndOfInput() || stream.hasError()) {
      isOver = queue.empty();
      break;
    } else {
      log("something that is no message was skipped");
    }
  }
}

void Session::send(json::Object message) {
  message["jsonrpc"] = "2.0";
  if (!sink(std::move(message))) {
    isOver = true;
    hasFailed = true;
  }
}

void Session::reply(const Request &request, json::Value result) {
  if (request.id != json::Value(nullptr))
    send(json::Object{{"id", request.id}, {"result", std::move(result)}});
}

void Session::fail(const Request &request, ErrorCode code, const Twine &message) {
  send(json::Object{
      {"id", request.id},
      {"error", json::Object{{"code", static_cast<int64_t>(code)}, {"message", toValidUtf8(message.str())}}}});
}

void Session::notify(StringRef method, json::Value params) {
  send(json::Object{{"method", method}, {"params", std::move(params)}});
}

void Session::ask(StringRef method, json::Value params, std::function<void(const json::Value &)> answer) {
  questions[++lastId] = std::move(answer);
  send(json::Object{{"id", lastId}, {"method", method}, {"params", std::move(params)}});
}

void Session::log(const Twine &message) {
  notify("window/logMessage", json::Object{{"type", 2}, {"message", toValidUtf8(message.str())}});
}

void Session::handle(json::Value message) {
  const json::Object *object = message.getAsObject();
  if (!object)
    return fail(Request(), ErrorCode::InvalidRequest, "a message is an object");
  std::optional<StringRef> method = object->getString("method");
  const json::Value *id = object->get("id");
  if (!method) {
    std::optional<int64_t> number = id ? id->getAsInteger() : std::nullopt;
    auto question = number ? questions.find(*number) : questions.end();
    bool isAnswer = object->get("result") || object->get("error");
    if (question == questions.end()) {
      if (!isAnswer)
        fail(Request{id ? *id : json::Value(nullptr)}, ErrorCode::InvalidRequest, "a message needs a method");
      return;
    }
    std::function<void(const json::Value &)> answer = std::move(question->second);
    questions.erase(question);
    if (const json::Value *result = object->get("result"); result && answer)
      answer(*result);
    return;
  }
  static const Params None;
  const Params *params = object->getObject("params");
  if (!id)
    return handleNotification(*method, params ? *params : None);
  if (id->kind() != json::Value::Number && id->kind() != json::Value::String)
    return fail(Request(), ErrorCode::InvalidRequest, "an id is a number or a string");
  handleRequest(*method, params ? *params : None, Request{*id});
}

bool Session::isCancelledInQueue(const json::Value &id) const {
  return any_of(queue, [&](const json::Value &message) {
    const json::Object *object = message.getAsObject();
    if (!object || object->getString("method") != StringRef("$/cancelRequest"))
      return false;
    const json::Object *params = object->getObject("params");
    const json::Value *other = params ? params->get("id") : nullptr;
    return other && *other == id;
  });
}

void Session::handleRequest(StringRef method, const Params &params, const Request &request) {
  if (method == "initialize")
    return initialize(params, request);
  if (!isInitialized)
    return fail(request, ErrorCode::ServerNotInitialized, "the first request is initialize");
  if (isShutDown)
    return fail(request, ErrorCode::InvalidRequest, "after shutdown there are no requests");
  if (isCancelledInQueue(request.id))
    return fail(request, ErrorCode::RequestCancelled, "cancelled");
  if (method == "shutdown") {
    isShutDown = true;
    abandonAll([](const Job &) { return true; }, ErrorCode::RequestCancelled, "the server shuts down");
    return reply(request, nullptr);
  }
  noticeChangesOnDisk();
  if (method == "workspace/executeCommand")
    return executeCommand(params, request);
  if (method == "codeAction/resolve")
    return resolveAction(params, request);
  Handler handler = handlerOf(method);
  if (!handler)
    return fail(request, ErrorCode::MethodNotFound, "there is no method '" + method + "'");
  OpenDocument *open = find(params);
  if (!open)
    return fail(request, ErrorCode::InvalidParams, "the document is not open");
  if (needsPosition(method) && !offsetIn(*open, params))
    return fail(request, ErrorCode::InvalidParams, "a position is needed: a line and a character, from 0");
  (this->*handler)(*open, params, request);
}

void Session::handleNotification(StringRef method, const Params &params) {
  if (method == "exit") {
    isOver = true;
    return;
  }
  if (!isInitialized || isShutDown)
    return;
  if (method == "textDocument/didOpen")
    return didOpen(params);
  if (method == "textDocument/didChange")
    return didChange(params);
  if (method == "textDocument/didClose")
    return didClose(params);
  if (method == "workspace/didChangeWorkspaceFolders") {
    if (const json::Object *event = params.getObject("event"))
      changeFolders(event->getArray("added"), event->getArray("removed"));
  } else if (method == "$/cancelRequest") {
    if (const json::Value *id = params.get("id"))
      cancel(*id);
  } else if (method == "window/workDoneProgress/cancel") {
    std::optional<StringRef> token = params.getString("token");
    abandonAll([&](const Job &job) { return token && job.progressToken == *token; }, ErrorCode::RequestCancelled,
               "cancelled");
  }
}

void Session::cancel(const json::Value &id) {
  abandonAll([&](const Job &job) { return job.request && job.request->id == id; }, ErrorCode::RequestCancelled,
             "cancelled");
}

void Session::initialize(const Params &params, const Request &request) {
  if (isInitialized)
    return fail(request, ErrorCode::InvalidRequest, "initialize comes once");
  isInitialized = true;
  client = Client(params.getObject("capabilities"));
  // A server in a container cannot see its editor's process, and must not take that for its end.
  if (std::optional<int64_t> process = params.getInteger("processId"); process && processExists(*process))
    editorProcess = process;
  changeFolders(params.getArray("workspaceFolders"), nullptr);
  if (std::optional<StringRef> uri = params.getString("rootUri"); uri && folders.empty())
    folders.push_back(pathOfUri(*uri));
  if (std::optional<StringRef> path = params.getString("rootPath"); path && folders.empty())
    folders.push_back(path->str());
  if (const json::Object *own = params.getObject("initializationOptions")) {
    showsMessages = own->getBoolean("messages").value_or(true);
    if (std::optional<double> seconds = own->getNumber("timeout"); seconds && *seconds > 0)
      options.checkTimeoutSeconds = *seconds;
  }
  reply(request, json::Object{{"capabilities", client.serverCapabilities()},
                              {"serverInfo", json::Object{{"name", "tenon"}, {"version", TENON_VERSION_STRING}}}});
}

//===----------------------------------------------------------------------===//
// Workers
//===----------------------------------------------------------------------===//

Session::Job Session::jobAbout(const OpenDocument &open, JobKind kind, Task task) {
  Job job;
  job.kind = kind;
  job.uri = open.document->uri;
  job.work = [this, uri = job.uri, task = std::move(task)] {
    return with(*findUri(uri), [&](const Snapshot &snapshot) {
      json::Value answer = task(snapshot);
      return json::Value(json::Object{{"answer", std::move(answer)}, {"files", snapshot.parsed.dependencies.toJson()}});
    });
  };
  return job;
}

void Session::start(Job job, const Twine &progressTitle) {
  if (job.isHeavy() && client.canShowProgress) {
    job.progressToken = "tenon/" + std::to_string(++lastId);
    ask("window/workDoneProgress/create", json::Object{{"token", job.progressToken}},
        [this, token = job.progressToken, title = progressTitle.str()](const json::Value &) {
          beginProgress(token, title);
        });
  }
  jobs.push_back(std::move(job));
  startWaiting();
}

/// A client keeps a token until it hears of its end, so it is told of a job that is already over, too.
void Session::beginProgress(const std::string &token, StringRef title) {
  sendProgress(token, json::Object{{"kind", "begin"}, {"title", toValidUtf8(title)}, {"cancellable", true}});
  auto job = find_if(jobs, [&](const Job &other) { return other.progressToken == token; });
  if (job == jobs.end())
    sendProgress(token, json::Object{{"kind", "end"}});
  else
    job->showsProgress = true;
}

void Session::sendProgress(const std::string &token, json::Value value) {
  notify("$/progress", json::Object{{"token", token}, {"value", std::move(value)}});
}

/// The last resort for steps that do not ask a budget, such as the expansion of a set with too many labels: then the
/// worker breaks down, and nothing else.
static void limitMemory(double gib) {
  constexpr double Own = 2, GiB = 1073741824.0; // Its stack is counted.
  limitData(static_cast<size_t>(std::min((gib * 1.25 + Own) * GiB, static_cast<double>(SIZE_MAX / 2))));
}

/// A failure of the system, such as a full disk, ends the job with its cause, and the server goes on.
static void failAlone() {
  remove_fatal_error_handler();
  install_fatal_error_handler([](void *, const char *reason, bool) {
    Worker::report(formatv("{0}", json::Value(json::Object{{"failure", toValidUtf8(reason)}})).str());
    std::_Exit(1);
  });
}

void Session::startWaiting() {
  auto runsHeavily = [](const Job &job) { return job.worker && job.isHeavy(); };
  for (auto job = jobs.begin(); job != jobs.end();) {
    auto current = job++;
    if (current->worker || (current->isHeavy() && count_if(jobs, runsHeavily) >= tuning::MaxConcurrentEditorJobs))
      continue;
    double seconds = current->isHeavy() ? options.checkTimeoutSeconds : options.backgroundTimeoutSeconds + 5;
    if (current->readsFolders())
      seconds = std::max(seconds, options.checkTimeoutSeconds);
    current->deadline = Clock::now() + std::chrono::milliseconds(static_cast<int64_t>((seconds * 1.2 + 3) * 1000));
    recordShortage(Shortage::Unknown);
    current->worker = Worker::start([&] {
      limitMemory(options.maxMemory);
      failAlone();
      std::string text;
      raw_string_ostream(text) << current->work();
      return text;
    });
    if (!current->worker)
      abandon(current, ErrorCode::InternalError, "cannot start a process: " + errnoAsErrorCode().message());
  }
}

void Session::endProgress(const Job &job) {
  if (job.showsProgress)
    sendProgress(job.progressToken, json::Object{{"kind", "end"}});
}

void Session::abandon(std::list<Job>::iterator job, ErrorCode code, const Twine &why) {
  Job ended = std::move(*job);
  jobs.erase(job);
  endProgress(ended);
  if (ended.request)
    fail(*ended.request, code, why);
  if (ended.isHeavy())
    refreshLenses();
}

void Session::finish(std::list<Job>::iterator job) {
  Job ended = std::move(*job);
  jobs.erase(job);
  endProgress(ended);
  const std::optional<std::string> &answer = ended.worker->answer();
  Expected<json::Value> value = json::parse(answer ? *answer : std::string("no answer"));
  if (!value) {
    consumeError(value.takeError());
    static constexpr const char *Names[] = {"analysis", "lowering", "look", "search", "renaming", "check", "repair"};
    std::string message =
        std::string("the ") + Names[static_cast<size_t>(ended.kind)] + " of " + ended.uri + " broke down";
    if (Shortage last = lastShortage(); last == Shortage::Allocation)
      message += ": " + describeShortage(last);
    else if (!ended.lastWords.empty())
      message += ": " + ended.lastWords;
    log(message);
    if (ended.request)
      fail(*ended.request, ErrorCode::InternalError, message);
    return;
  }
  json::Object &sent = *value->getAsObject();
  if (adoptFiles(ended, *sent.getArray("files")))
    return ended.done(std::move(sent["answer"]));
  if (ended.request)
    fail(*ended.request, ErrorCode::ContentModified, "a file of the text has changed");
  if (ended.isHeavy())
    refreshLenses();
}

void Session::hear(Job &job, StringRef report) {
  json::Value value = cantFail(json::parse(report));
  json::Object &said = *value.getAsObject();
  if (std::optional<StringRef> reason = said.getString("failure")) {
    job.lastWords = *reason;
  } else if (said.get("result")) {
    said["uri"] = toValidUtf8(job.uri);
    said["version"] = findUri(job.uri)->document->version;
    notify("tenon/result", std::move(value));
  } else if (job.showsProgress) {
    said["kind"] = "report";
    sendProgress(job.progressToken, std::move(value));
  }
}

int Session::tendWorkers() {
  noticeChangesOnDisk();
  int wait = schedule();
  startWaiting();
  for (auto job = jobs.begin(); job != jobs.end(); ++job) {
    Worker *worker = job->worker.get();
    if (!worker)
      continue;
    bool hasEnded = Worker::waitForAny(worker, 0).has_value();
    for (const std::string &report : worker->takeReports())
      hear(*job, report);
    int64_t left = std::chrono::ceil<std::chrono::milliseconds>(job->deadline - Clock::now()).count();
    if (hasEnded || left <= 0) {
      hasEnded ? finish(job) : abandon(job, ErrorCode::RequestFailed, "it took too long");
      return 0; // The list has changed.
    }
    int rest = static_cast<int>(std::min<int64_t>(left, 60000));
    wait = wait < 0 ? rest : std::min(wait, rest);
  }
  return wait;
}

} // namespace tenon::lsp
