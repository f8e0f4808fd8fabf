//===- Session.h - The state of a server ----------------------------------===//
//
// One class, six files: the loop, messages and workers (Server.cpp), the life of documents (Documents.cpp), their
// diagnostics (Publishing.cpp), requests about names and texts (Requests.cpp), checks and repairs (GoalRequests.cpp),
// and their lenses and actions (Offers.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_SESSION_H
#define TENON_LIB_SERVICES_LSP_SESSION_H

#include "Client.h"
#include "FaultMarks.h"
#include "Features.h"

#include "tenon/Support/Host/Worker.h"

#include "llvm/Support/LSP/Protocol.h"

#include <chrono>
#include <deque>
#include <list>
#include <map>
#include <set>

namespace tenon::lsp {

class Session {
public:
  Session(const ServerOptions &options, MessageSink sink) : options(options), sink(std::move(sink)) {}
  /// Serves a stream until its end, and says whether that was a proper one.
  bool run(std::FILE *input);
  void receive(llvm::StringRef content);
  /// Does the next thing that is due and returns 0, or else returns the milliseconds until one is, or -1.
  int step();

private:
  using Clock = std::chrono::steady_clock;
  using ErrorCode = llvm::lsp::ErrorCode;
  using Params = llvm::json::Object;

  //===--- Messages (Server.cpp) ------------------------------------------===//

  /// What a request is answered with: once, at once or later.
  struct Request {
    llvm::json::Value id = nullptr;
  };
  void readInput(std::FILE *input);
  void handle(llvm::json::Value message);
  void handleRequest(llvm::StringRef method, const Params &params, const Request &request);
  void handleNotification(llvm::StringRef method, const Params &params);
  void send(llvm::json::Object message);
  void reply(const Request &request, llvm::json::Value result);
  void fail(const Request &request, ErrorCode code, const llvm::Twine &message);
  void notify(llvm::StringRef method, llvm::json::Value params);
  void ask(llvm::StringRef method, llvm::json::Value params,
           std::function<void(const llvm::json::Value &)> answer = {});
  void log(const llvm::Twine &message);
  void initialize(const Params &params, const Request &request);
  void cancel(const llvm::json::Value &id);
  bool isCancelledInQueue(const llvm::json::Value &id) const;

  //===--- Workers (Server.cpp) -------------------------------------------===//

  struct OpenDocument;
  enum class JobKind { Analysis, Lowering, Look, Search, Rename, Check, Repair };
  struct Job {
    JobKind kind = JobKind::Look;
    std::string uri;
    std::function<llvm::json::Value()> work;
    std::function<void(llvm::json::Value)> done;
    std::optional<Request> request; ///< To be told if nothing comes of it.
    std::unique_ptr<Worker> worker; ///< Null: it waits.
    Clock::time_point deadline;     ///< Then it is abandoned.
    std::string progressToken;
    bool showsProgress = false; ///< The client has accepted the token.
    std::string lastWords;      ///< Why it is breaking down, if its host can tell.
    std::optional<GoalNumber> goal;
    /// The identities of the files that the editor has changed or closed while the worker ran.
    std::set<std::string> changedFiles, closedFiles;

    bool readsFolders() const { return kind == JobKind::Search || kind == JobKind::Rename; }
    bool isHeavy() const { return kind == JobKind::Check || kind == JobKind::Repair; }
  };
  using Task = std::function<llvm::json::Value(const Snapshot &)>;
  /// A job that does the task with the document as it is then. What is to be done with the answer is left open.
  Job jobAbout(const OpenDocument &open, JobKind kind, Task task);
  void start(Job job, const llvm::Twine &progressTitle = "");
  void startWaiting();
  int tendWorkers();
  void hear(Job &job, llvm::StringRef report);
  void finish(std::list<Job>::iterator job);
  void abandon(std::list<Job>::iterator job, ErrorCode code, const llvm::Twine &why);
  template <typename Predicate> void abandonAll(Predicate which, ErrorCode code, const llvm::Twine &why) {
    for (auto job = jobs.begin(); job != jobs.end();) {
      auto next = std::next(job);
      if (which(*job))
        abandon(job, code, why);
      job = next;
    }
  }
  void beginProgress(const std::string &token, llvm::StringRef title);
  void sendProgress(const std::string &token, llvm::json::Value value);
  void endProgress(const Job &job);

  //===--- Documents (Documents.cpp) --------------------------------------===//

  /// What is known of a goal since the last edit.
  struct GoalState {
    std::string checkTitle, repairTitle;
    bool isViolated = false;
    llvm::json::Array fixes;
    std::vector<FaultMark> marks;
  };
  struct OpenDocument {
    explicit OpenDocument(std::unique_ptr<Document> text) : document(std::move(text)) {}
    std::unique_ptr<Document> document;
    std::vector<KnownName> known;
    bool needsAnalysis = true, needsLowering = false;
    Clock::time_point edited = Clock::now();
    int64_t lastChange = 0; ///< It orders the documents by the editor's last word about their texts.
    int64_t revision = 0;   ///< It changes with the text and with what that includes, and is never used again.
    std::map<std::optional<GoalNumber>, GoalState> goals;
    llvm::json::Array diagnostics;         ///< Those of the text itself, without the marks of checks.
    std::optional<std::string> faultyText; ///< It is the last text in which a check has found a violation.
  };
  void didOpen(const Params &params);
  void didChange(const Params &params);
  void didClose(const Params &params);
  void touch(OpenDocument &open);
  void changeFolders(const llvm::json::Array *added, const llvm::json::Array *removed);
  void touchIncluders(const std::string &identity);
  void noticeChangesOnDisk();
  /// Lets a job's document depend on the files that its worker has read. It is false if one has changed since.
  bool adoptFiles(const Job &job, const llvm::json::Array &files);
  void reread(OpenDocument &open);
  OpenDocument *find(const Params &params);
  /// Finds the document with this URI, or else one that is the same file.
  OpenDocument *findUri(llvm::StringRef uri);
  /// Returns the open documents, the one that the editor has changed last first.
  std::vector<const Document *> latestDocuments() const;
  const Document *documentAt(llvm::StringRef path) const;
  ParsedText &parsed(OpenDocument &open);
  Overlay overlay() const;
  std::string uriOf(llvm::StringRef path) const;
  /// Makes a WorkspaceEdit of the text edits for each URI. A client that checks versions is given them.
  llvm::json::Object workspaceEdit(llvm::json::Object changes);
  /// Calls with a view of the document as it is.
  template <typename Function> auto with(OpenDocument &open, Function function) {
    ParsedText &text = parsed(open);
    Locator locator(*open.document, text, client.encoding, [this](llvm::StringRef path) { return uriOf(path); });
    Snapshot snapshot{*open.document, text, locator, options};
    return function(snapshot);
  }
  /// Starts what is due; how long until more is, in milliseconds, or -1.
  int schedule();
  void analyze(OpenDocument &open, bool lower);

  //===--- Diagnostics (Publishing.cpp) -----------------------------------===//

  /// The diagnostics of all checks of all documents, by the URI of the file that they are in.
  std::map<std::string, llvm::json::Array> marksByFile() const;
  /// Sends the diagnostics of a file's text, if it is open, and the marks in it.
  void publish(const std::string &uri);
  /// Publishes each file whose marks have changed.
  void publishMarks();

  //===--- Requests (Requests.cpp) ----------------------------------------===//

  using Handler = void (Session::*)(OpenDocument &, const Params &, const Request &);
  static Handler handlerOf(llvm::StringRef method);
  static bool needsPosition(llvm::StringRef method);
  std::optional<size_t> offsetIn(OpenDocument &open, const Params &params);
  const Occurrence *nameAt(OpenDocument &open, const Params &params);
  /// Has a worker do a task with the name at the position. Without `done`, its answer is the reply.
  void searchName(OpenDocument &open, const Params &params, const Request &request, JobKind kind,
                  std::function<llvm::json::Value(NameSearch &)> task,
                  std::function<void(llvm::json::Value)> done = {});
  void completion(OpenDocument &open, const Params &params, const Request &request);
  void hover(OpenDocument &open, const Params &params, const Request &request);
  void definition(OpenDocument &open, const Params &params, const Request &request);
  void references(OpenDocument &open, const Params &params, const Request &request);
  void highlight(OpenDocument &open, const Params &params, const Request &request);
  void outline(OpenDocument &open, const Params &params, const Request &request);
  void formatting(OpenDocument &open, const Params &params, const Request &request);
  void prepareRename(OpenDocument &open, const Params &params, const Request &request);
  void rename(OpenDocument &open, const Params &params, const Request &request);

  //===--- Goals (GoalRequests.cpp) ---------------------------------------===//

  void resolveAction(const Params &params, const Request &request);
  void executeCommand(const Params &params, const Request &request);
  std::string problemWith(OpenDocument &open, llvm::StringRef command, const llvm::json::Array &arguments);
  /// Starts a check or a repair; the answer goes to `done` if the document is still open then.
  void startAbout(const OpenDocument &open, std::optional<GoalNumber> goal, const Request &request, Job job,
                  llvm::StringRef title, std::function<void(OpenDocument &, llvm::json::Object)> done);
  void check(OpenDocument &open, std::optional<GoalNumber> goal, bool withPage, const Request &request);
  /// `then` is given what repairTask answers.
  void repair(OpenDocument &open, std::optional<GoalNumber> goal, const Request &request,
              std::function<void(OpenDocument &, llvm::json::Object)> then);
  void judgeFix(OpenDocument &open, const llvm::json::Array &arguments, const Request &request);
  void takeCheck(OpenDocument &open, llvm::json::Object answer, const Request &request);
  void offerRepair(OpenDocument &open, const llvm::json::Object &answer);
  llvm::json::Object editOf(const OpenDocument &open, const llvm::json::Value &fix);
  void apply(const OpenDocument &open, const llvm::json::Value &fix);
  void refreshLenses();
  void show(int64_t type, const llvm::Twine &message);

  //===--- Lenses and actions (Offers.cpp) --------------------------------===//

  /// A check or a repair that the user can start. A lens and a code action are two ways to show it.
  struct Offer {
    JobKind kind = JobKind::Check;
    std::optional<GoalNumber> goal;
    llvm::SMRange range;
    std::string subject;
    const GoalState *state = nullptr; ///< It is empty, but not null, if nothing is known.
    bool isRunning = false;
  };
  Offer offerOf(const OpenDocument &open, JobKind kind, std::optional<GoalNumber> goal, llvm::SMRange range,
                std::string subject) const;
  std::vector<Offer> offersIn(OpenDocument &open);
  static llvm::json::Object commandOf(const OpenDocument &open, const Offer &offer, const llvm::Twine &title);
  std::vector<llvm::json::Object> actionsOf(const OpenDocument &open, const Offer &offer);
  void codeLens(OpenDocument &open, const Params &params, const Request &request);
  void codeAction(OpenDocument &open, const Params &params, const Request &request);

  ServerOptions options;
  MessageSink sink;
  std::deque<llvm::json::Value> queue;
  bool isInitialized = false, isShutDown = false, isOver = false, hasFailed = false;
  int64_t lastId = 0;
  std::map<int64_t, std::function<void(const llvm::json::Value &)>> questions; ///< Put to the client.
  Client client;
  std::optional<int64_t> editorProcess; ///< The server ends with it.
  bool showsMessages = true;
  std::vector<std::string> folders;
  std::map<std::string, OpenDocument> documents;           ///< By URI.
  std::map<std::string, llvm::json::Array> publishedMarks; ///< By URI.
  int64_t lastRevision = 0;
  std::list<Job> jobs;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_SESSION_H
