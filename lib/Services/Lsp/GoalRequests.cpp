//===- GoalRequests.cpp - Checks and repairs on request -------------------===//
//
// docs/formats.md has the commands and their arguments. Clients rely on these fields of the answers:
// - `tenon.check` has `results` and `diagnostics`, and `"holes": true` for a model with holes. Each result has `goal`,
//   `range`, `kind`, `system`, `property`, `verdict`, `wanted`, `title` and `text`, and may have `trace` and
//   `diagnostic`. With `propertyNamesFailedComponent`, its `property` only says who has reached ERROR.
// - `tenon.view` checks the whole file, and adds the text `page`. The notification `tenon/result` has `result`, `uri`
//   and `version`. Hints at what never runs have the source `tenon coverage`.
// - `tenon.repair` has `title`, `text`, `verdict` and `fixes`. Each fix has `title`, `edits`, `diff` and `costs`, and
//   unless it is a mutation also `changes`, `kind` and `grounds`. A model with goals and no holes needs a goal.
// - `tenon.try` has `title`, `text`, `verdict`, `diff` and `results`. Each result has `system`, `property`, `verdict`,
//   `reason` and `notes`, and a `kind` if the fix is taken.
//
// Code actions have the kinds `source.check`, `source.repair`, `source.try`, `source.cancel` and `quickfix`. Listing
// them starts no work, and automatic requests get none for the whole file. Their fourth argument stands for the state
// of the text. The server uses these capabilities of a client:
// - With `codeActionLiteralSupport`, repairs that were found carry their edits.
// - With `resolveSupport` for `edit`, the quick fix searches in `codeAction/resolve`.
// - With `workspace.applyEdit`, commands can apply a repair. With `window.showMessage`, the lens `repair` asks first.
// - With `window.workDoneProgress`, checks and repairs report their progress.
// - With `workspaceEdit.documentChanges`, edits name their version. Other clients must drop their actions after a
//   change.
//
// Positions count in UTF-8 if the client offers that, and otherwise in UTF-16. Documents with another scheme than
// `file:` see their neighbors only if those are open.
//
//===----------------------------------------------------------------------===//

#include "FileNames.h"
#include "Session.h"

#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::lsp {

static std::optional<GoalNumber> goalFrom(const json::Value *value) {
  std::optional<int64_t> number = value ? value->getAsInteger() : std::nullopt;
  return number && *number >= 0 ? std::optional<GoalNumber>(static_cast<GoalNumber>(*number)) : std::nullopt;
}

void Session::refreshLenses() {
  if (client.canRefreshLenses)
    ask("workspace/codeLens/refresh", nullptr);
}

void Session::show(int64_t type, const Twine &message) {
  if (showsMessages)
    notify("window/showMessage", json::Object{{"type", type}, {"message", toValidUtf8(message.str())}});
}

//===----------------------------------------------------------------------===//
// Commands
//===----------------------------------------------------------------------===//

/// A code action names the revision that it was offered for, because the numbers of goals and fixes hold only there.
static bool isOutdated(const json::Array &arguments, int64_t revision) {
  return arguments.size() > 3 && arguments[3].getAsInteger() != revision;
}

constexpr StringLiteral Outdated = "the text has changed since this repair was offered";

/// What is wrong with the arguments behind the first; empty if they can be used.
std::string Session::problemWith(OpenDocument &open, StringRef command, const json::Array &arguments) {
  bool hasGoal = arguments.size() > 1 && arguments[1].kind() != json::Value::Null;
  std::optional<GoalNumber> goal = goalFrom(arguments.size() > 1 ? &arguments[1] : nullptr);
  if (hasGoal && !goal)
    return "the second argument is the number of a goal among the definitions, or null for the whole file";
  if (command != "tenon.apply" && arguments.size() > 2 && arguments[2].kind() != json::Value::Null &&
      !arguments[2].getAsBoolean())
    return "the third argument is true, if a repair is to be applied, or false";
  bool isRepair = command == "tenon.repair", isView = command == "tenon.view";
  if (isView && hasGoal)
    return "an HTML report is about the whole file, so it takes no goal";
  return with(open, [&](const Snapshot &snapshot) -> std::string {
    if (snapshot.parsed.isForeign() && (command == "tenon.check" || isRepair || isView))
      return "the file is no model: 'tenon check' reads it, an editor only shows whether it can";
    if (snapshot.parsed.isC() || (command != "tenon.check" && !isRepair) || (!goal && !isRepair))
      return "";
    if (!goal && (hasHoles(snapshot) || snapshot.parsed.includesGoals()))
      return "";
    bool hasGoals = any_of(snapshot.parsed.definitions(), IsaPred<ast::GoalDefinition>);
    if (!hasGoals && goal.value_or(0) < snapshot.parsed.definitions().size())
      return ""; // Any definition can get the default checks.
    for (const Question &question : questionsOf(snapshot.parsed))
      if (goal == question.number)
        return isRepair && !question.canRepair ? "there is no repair for this goal: only for a system and a property"
                                               : "";
    return goal ? "there is no goal with this number" : "a repair is for one goal: its number is needed";
  });
}

void Session::executeCommand(const Params &params, const Request &request) {
  std::optional<StringRef> command = params.getString("command");
  const json::Array *arguments = params.getArray("arguments");
  std::optional<StringRef> uri = arguments && !arguments->empty() ? (*arguments)[0].getAsString() : std::nullopt;
  OpenDocument *open = uri ? findUri(*uri) : nullptr;
  if (!open)
    return fail(request, ErrorCode::InvalidParams, "the first argument is the URI of an open document");
  if (command == StringRef("tenon.try"))
    return judgeFix(*open, *arguments, request);
  std::optional<GoalNumber> goal = goalFrom(arguments->size() > 1 ? &(*arguments)[1] : nullptr);
  if (isOutdated(*arguments, open->revision))
    return fail(request, ErrorCode::RequestFailed, Outdated);
  if (std::string problem = problemWith(*open, command.value_or(""), *arguments); !problem.empty())
    return fail(request, ErrorCode::InvalidParams, problem);
  if (bool isView = command == StringRef("tenon.view"); isView || command == StringRef("tenon.check"))
    return check(*open, goal, isView, request);
  if (command == StringRef("tenon.repair")) {
    bool applies = arguments->size() > 2 && (*arguments)[2].getAsBoolean().value_or(false);
    return repair(*open, goal, request, [this, request, applies](OpenDocument &document, json::Object answer) {
      const json::Array *fixes = answer.getArray("fixes");
      if (applies && client.canApplyEdits && !fixes->empty())
        apply(document, fixes->front());
      else
        offerRepair(document, answer);
      reply(request, std::move(answer));
    });
  }
  if (command == StringRef("tenon.apply")) {
    auto state = open->goals.find(goal);
    std::optional<uint64_t> number = arguments->size() > 3 ? (*arguments)[2].getAsUINT64() : std::nullopt;
    if (!client.canApplyEdits)
      return fail(request, ErrorCode::RequestFailed, "the editor takes no edits from the server");
    if (!number || state == open->goals.end() || *number >= state->second.fixes.size())
      return fail(request, ErrorCode::InvalidParams, "no such repair was offered");
    apply(*open, state->second.fixes[*number]);
    return reply(request, nullptr);
  }
  if (command == StringRef("tenon.cancel")) {
    abandonAll(
        [&](const Job &job) {
          return job.isHeavy() && job.uri == open->document->uri && (!goal || job.goal == goal || !job.goal);
        },
        ErrorCode::RequestCancelled, "cancelled");
    return reply(request, nullptr);
  }
  fail(request, ErrorCode::InvalidParams, "there is no command '" + command.value_or("") + "'");
}

void Session::startAbout(const OpenDocument &open, std::optional<GoalNumber> goal, const Request &request, Job job,
                         StringRef title, std::function<void(OpenDocument &, json::Object)> done) {
  job.request = request;
  job.goal = goal;
  job.done = [this, uri = open.document->uri, done = std::move(done)](json::Value answer) {
    if (OpenDocument *document = findUri(uri))
      done(*document, std::move(*answer.getAsObject()));
  };
  start(std::move(job), title);
  refreshLenses();
}

void Session::check(OpenDocument &open, std::optional<GoalNumber> goal, bool withPage, const Request &request) {
  Job job =
      jobAbout(open, JobKind::Check, [=](const Snapshot &snapshot) { return checkTask(snapshot, goal, withPage); });
  startAbout(open, goal, request, std::move(job), "Checking",
             [this, request](OpenDocument &document, json::Object answer) {
               takeCheck(document, std::move(answer), request);
             });
}

void Session::takeCheck(OpenDocument &open, json::Object answer, const Request &request) {
  std::map<std::optional<GoalNumber>, std::vector<const json::Object *>> byGoal;
  for (const json::Value &result : *answer.getArray("results"))
    byGoal[goalFrom(result.getAsObject()->get("goal"))].push_back(result.getAsObject());
  std::string summary;
  bool isGood = true;
  for (auto &[goal, results] : byGoal) {
    GoalState &state = open.goals[goal];
    // Of several, the first that is not as wanted; violations go before what is unknown, and that before the rest.
    const json::Object *worst = results.front();
    for (StringRef verdict : {"holds", "unknown", "violated"})
      for (const json::Object *result : reverse(results))
        if (result->getString("verdict") == verdict && !result->getBoolean("wanted").value_or(false))
          worst = result;
    bool isWanted = worst->getBoolean("wanted").value_or(false);
    state.checkTitle = worst->getString("title")->str();
    if (results.size() > 1 && !isWanted)
      state.checkTitle.insert(0, worst->getString("kind")->str() + " ");
    state.marks.clear();
    for (const json::Object *result : results)
      if (const json::Array *marks = result->getArray("marks"))
        append_range(state.marks, map_range(*marks, markFromJson));
    state.isViolated = worst->getString("verdict") == StringRef("violated") && !isWanted;
    if (state.isViolated && !parsed(open).isC())
      open.faultyText = parsed(open).text();
    isGood &= isWanted;
    StringRef system = *worst->getString("system"), property = *worst->getString("property");
    summary += (summary.empty() ? "" : "; ") +
               (system + (property.empty() ? "" : ", " + property) + ": " + state.checkTitle).str();
  }
  if (byGoal.empty()) // Without a title, an analysis that ends later would take these errors back.
    open.goals[std::nullopt].checkTitle = "nothing was checked";
  open.diagnostics = *answer.getArray("diagnostics");
  publish(open.document->uri);
  publishMarks();
  if (!answer.get("page")) // A page says it all.
    byGoal.empty() ? show(1, "nothing was checked: the text has errors") : show(isGood ? 3 : 2, summary);
  reply(request, std::move(answer));
  refreshLenses();
}

void Session::repair(OpenDocument &open, std::optional<GoalNumber> goal, const Request &request,
                     std::function<void(OpenDocument &, json::Object)> then) {
  Job job = jobAbout(open, JobKind::Repair, [goal](const Snapshot &snapshot) { return repairTask(snapshot, goal); });
  startAbout(open, goal, request, std::move(job), "Looking for a repair",
             [this, goal, then = std::move(then)](OpenDocument &document, json::Object answer) {
               GoalState &state = document.goals[goal];
               state.repairTitle = answer.getString("title")->str();
               state.fixes = *answer.getArray("fixes");
               refreshLenses();
               then(document, std::move(answer));
             });
}

void Session::judgeFix(OpenDocument &open, const json::Array &arguments, const Request &request) {
  if (parsed(open).isC() || parsed(open).isForeign())
    return fail(request, ErrorCode::InvalidParams, "only the fix of a model can be judged");
  if ((arguments.size() > 1 && !arguments[1].getAsNull()) || (arguments.size() > 2 && !arguments[2].getAsString()))
    return fail(request, ErrorCode::InvalidParams, "the second argument is null, and the third is the faulty text");
  std::optional<std::string> faulty = arguments.size() > 2 ? arguments[2].getAsString()->str() : open.faultyText;
  if (!faulty)
    faulty = readTextFromDisk(open.document->path);
  if (!faulty)
    return fail(request, ErrorCode::RequestFailed,
                "there is no older text; check or save the faulty model before you edit it");
  Job job =
      jobAbout(open, JobKind::Repair, [faulty](const Snapshot &snapshot) { return trialTask(snapshot, *faulty); });
  startAbout(open, std::nullopt, request, std::move(job), "Judging the fix",
             [this, request](OpenDocument &, json::Object answer) {
               show(answer.getString("verdict") == verdictName(Verdict::Holds) ? 3 : 2,
                    *answer.getString("title") + ": " + *answer.getString("text"));
               reply(request, std::move(answer));
               refreshLenses();
             });
}

/// The person is asked; the quick fix is there as well.
void Session::offerRepair(OpenDocument &open, const json::Object &answer) {
  const json::Array &fixes = *answer.getArray("fixes");
  std::string title = answer.getString("title")->str();
  if (fixes.empty()) {
    StringRef text = *answer.getString("text");
    return show(answer.getString("verdict") == verdictName(Verdict::Holds) ? 3 : 2,
                title + ": " + text.split('\n').first);
  }
  std::string label = fixes.front().getAsObject()->getString("title")->str();
  if (!client.canApplyEdits && !client.supportsCodeActionLiterals)
    return show(3, *answer.getString("text")); // This editor can take the repair in no form.
  if (!showsMessages || !client.canApplyEdits || !client.canShowMessageRequests)
    return show(3, label + "; choose it among the code actions");
  ask("window/showMessageRequest",
      json::Object{{"type", 3}, {"message", label}, {"actions", json::Array{json::Object{{"title", "Apply"}}}}},
      [this, uri = open.document->uri, revision = open.revision, fix = fixes.front()](const json::Value &choice) {
        if (!choice.getAsObject())
          return;
        noticeChangesOnDisk();
        if (const OpenDocument *document = findUri(uri); document && document->revision == revision)
          apply(*document, fix);
        else
          show(2, Outdated);
      });
}

json::Object Session::editOf(const OpenDocument &open, const json::Value &fix) {
  return workspaceEdit(json::Object{{open.document->uri, *fix.getAsObject()->get("edits")}});
}

/// The message matters when the user has not seen the title, which also says what the repair costs.
void Session::apply(const OpenDocument &open, const json::Value &fix) {
  std::string label = fix.getAsObject()->getString("title")->str();
  ask("workspace/applyEdit", json::Object{{"label", label}, {"edit", editOf(open, fix)}},
      [this, label](const json::Value &answer) {
        const json::Object *result = answer.getAsObject();
        if (result && result->getBoolean("applied").value_or(false))
          show(3, label);
        else
          show(2, "the editor has not applied the repair");
      });
}

void Session::resolveAction(const Params &params, const Request &request) {
  const json::Object *data = params.getObject("data");
  const json::Array *arguments = data ? data->getArray("arguments") : nullptr;
  std::optional<StringRef> uri = arguments && !arguments->empty() ? (*arguments)[0].getAsString() : std::nullopt;
  OpenDocument *open = uri ? findUri(*uri) : nullptr;
  if (!open)
    return reply(request, json::Object(params));
  if (isOutdated(*arguments, open->revision))
    return fail(request, ErrorCode::RequestFailed, Outdated);
  std::optional<GoalNumber> goal = goalFrom(arguments->size() > 1 ? &(*arguments)[1] : nullptr);
  repair(*open, goal, request,
         [this, request, action = json::Object(params)](OpenDocument &document, const json::Object &answer) {
           const json::Array &fixes = *answer.getArray("fixes");
           if (fixes.empty())
             return fail(request, ErrorCode::RequestFailed,
                         *answer.getString("title") + ": " + *answer.getString("text"));
           json::Object resolved = action;
           resolved["title"] = *fixes.front().getAsObject()->getString("title");
           resolved["edit"] = editOf(document, fixes.front());
           show(3, *resolved.getString("title")); // The user has chosen the action before it had this title.
           reply(request, std::move(resolved));
         });
}

} // namespace tenon::lsp
