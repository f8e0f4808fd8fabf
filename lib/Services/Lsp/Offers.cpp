//===- Offers.cpp - Code lenses and code actions --------------------------===//

#include "Session.h"

#include "tenon/C/Read/RoughTokens.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::lsp {

Session::Offer Session::offerOf(const OpenDocument &open, JobKind kind, std::optional<GoalNumber> goal, SMRange range,
                                std::string subject) const {
  static const GoalState Unknown;
  // An action without a source range, such as checking the whole file, has no stored verdict.
  auto state = range.isValid() ? open.goals.find(goal) : open.goals.end();
  bool isRunning = any_of(jobs, [&](const Job &job) {
    return job.kind == kind && job.uri == open.document->uri && (job.goal == goal || !job.goal);
  });
  return {kind, goal, range, std::move(subject), state == open.goals.end() ? &Unknown : &state->second, isRunning};
}

/// Returns the range of the name `main`, if the program defines it. Falls back to tokens, since a text that only Clang
/// can parse has no symbols.
static std::optional<SMRange> rangeOfMainFunction(const ParsedText &text) {
  if (std::optional<SymbolId> entry = text.symbols.findGlobal("main"))
    return text.symbols[*entry].definition;
  std::vector<StringRef> tokens = seq::roughTokensOf(text.text());
  for (size_t i = 1; i + 1 < tokens.size(); ++i)
    if (tokens[i] == "main" && tokens[i + 1] == "(" && is_contained({"int", "auto"}, tokens[i - 1]))
      return SMRange(SMLoc::getFromPointer(tokens[i].begin()), SMLoc::getFromPointer(tokens[i].end()));
  return std::nullopt;
}

std::vector<Session::Offer> Session::offersIn(OpenDocument &open) {
  const ParsedText &text = parsed(open);
  std::vector<Offer> offers;
  for (const Question &question : questionsOf(text)) {
    StringRef subject = question.text;
    subject.consume_front("check ");
    offers.push_back(offerOf(open, JobKind::Check, question.number, question.range, subject.str()));
    if (question.canRepair)
      offers.push_back(offerOf(open, JobKind::Repair, question.number, question.range, subject.str()));
  }
  if (std::optional<SMRange> entry = text.isC() ? rangeOfMainFunction(text) : std::nullopt)
    for (JobKind kind : {JobKind::Check, JobKind::Repair})
      offers.push_back(offerOf(open, kind, std::nullopt, *entry, "the program"));
  return offers;
}

json::Object Session::commandOf(const OpenDocument &open, const Offer &offer, const Twine &title) {
  StringRef command = offer.isRunning ? "tenon.cancel" : offer.kind == JobKind::Check ? "tenon.check" : "tenon.repair";
  return json::Object{{"title", toValidUtf8(title.str())},
                      {"command", command},
                      {"arguments", json::Array{open.document->uri, goalJson(offer.goal)}}};
}

void Session::codeLens(OpenDocument &open, const Params &, const Request &request) {
  json::Array lenses;
  for (const Offer &offer : offersIn(open)) {
    bool isCheck = offer.kind == JobKind::Check;
    std::string title = isCheck ? "check" : "repair";
    const std::string &outcome = isCheck ? offer.state->checkTitle : offer.state->repairTitle;
    title += offer.isRunning ? "ing … (cancel)" : outcome.empty() ? "" : ": " + outcome;
    Position start = open.document->lines().positionOf(parsed(open).offsetOf(offer.range.Start));
    lenses.push_back(json::Object{{"range", json::Object{{"start", toJson(start)}, {"end", toJson(start)}}},
                                  {"command", commandOf(open, offer, title)}});
  }
  reply(request, std::move(lenses));
}

//===----------------------------------------------------------------------===//
// Code actions
//===----------------------------------------------------------------------===//

/// Returns the LSP code actions for checking or repairing one goal. Only the repair of a known violation is a quick
/// fix, so that editors do not mark every goal as faulty.
std::vector<json::Object> Session::actionsOf(const OpenDocument &open, const Offer &offer) {
  const GoalState &state = *offer.state;
  auto actionOf = [&](StringRef kind, const Twine &title) {
    return json::Object{
        {"title", toValidUtf8(title.str())}, {"kind", kind}, {"command", commandOf(open, offer, title)}};
  };
  auto repairOf = [&](StringRef kind, const Twine &title, json::Value third) {
    json::Object action = actionOf(kind, title);
    json::Array &arguments = *action.getObject("command")->getArray("arguments");
    arguments.push_back(std::move(third));
    arguments.push_back(open.revision);
    return action;
  };
  bool isCheck = offer.kind == JobKind::Check;
  if (offer.isRunning)
    return {actionOf("source.cancel", (isCheck ? "Cancel the check: " : "Cancel the repair: ") + offer.subject)};
  if (isCheck && state.checkTitle.empty())
    return {actionOf("source.check", "Check: " + offer.subject)};
  if (isCheck)
    return {actionOf("source.check", "Check again: " + offer.subject + " (" + state.checkTitle + ")")};
  if (state.fixes.empty()) {
    json::Object action =
        repairOf(state.isViolated ? "quickfix" : "source.repair", "Look for a repair: " + offer.subject, true);
    if (client.canResolveEdits && state.isViolated) {
      action["data"] = json::Object{{"arguments", *action.getObject("command")->get("arguments")}};
      action.erase("command");
    }
    return {action};
  }
  std::vector<json::Object> actions;
  for (size_t i = 0; i < state.fixes.size() && (client.supportsCodeActionLiterals || client.canApplyEdits); ++i) {
    json::Object action = repairOf("quickfix", *state.fixes[i].getAsObject()->getString("title"), i);
    action["isPreferred"] =
        i == 0 && state.fixes[i].getAsObject()->getString("kind") != repairKindName(RepairKind::Guess);
    if (client.supportsCodeActionLiterals) {
      action["edit"] = editOf(open, state.fixes[i]);
      action.erase("command");
    } else {
      (*action.getObject("command"))["command"] = "tenon.apply";
    }
    actions.push_back(std::move(action));
  }
  return actions;
}

/// Returns those diagnostics of a request's context that are about the goal.
static json::Array diagnosticsAbout(const json::Object *context, std::optional<GoalNumber> goal) {
  json::Array found;
  const json::Array *all = context ? context->getArray("diagnostics") : nullptr;
  if (!all)
    return found;
  for (const json::Value &diagnostic : *all)
    if (isMarkOfGoal(diagnostic, goal))
      found.push_back(diagnostic);
  return found;
}

static bool hasMarkInLines(ArrayRef<FaultMark> marks, StringRef uri, int64_t firstLine, int64_t lastLine) {
  return any_of(marks, [&](const FaultMark &mark) {
    const json::Object &range = *mark.diagnostic.getObject("range");
    return mark.uri == uri && positionFrom(range.getObject("start"))->line <= lastLine &&
           firstLine <= positionFrom(range.getObject("end"))->line;
  });
}

/// Returns true if the request asks for actions of this kind. Kinds are hierarchical: `source` includes `source.check`,
/// and the empty kind includes all.
static bool isActionKindRequested(const json::Object *context, StringRef kind) {
  const json::Array *only = context ? context->getArray("only") : nullptr;
  return !only || only->empty() || any_of(*only, [&](const json::Value &item) {
    std::optional<StringRef> wanted = item.getAsString();
    return wanted && (wanted->empty() || kind == *wanted || kind.starts_with((*wanted + ".").str()));
  });
}

/// Lists the code actions for a range. Editors ask at each cursor move, so this uses only the syntax tree and starts no
/// worker.
void Session::codeAction(OpenDocument &open, const Params &params, const Request &request) {
  const json::Object *range = params.getObject("range"), *context = params.getObject("context");
  std::optional<Position> start = range ? positionFrom(range->getObject("start")) : std::nullopt;
  std::optional<Position> end = range ? positionFrom(range->getObject("end")) : std::nullopt;
  if (!start || !end)
    return fail(request, ErrorCode::InvalidParams, "a range is needed");
  // Extend the range to whole lines, but exclude a line if the selection ends at its first column.
  int64_t lastLine = end->line > start->line && end->character == 0 ? end->line - 1 : end->line;
  size_t from = open.document->lines().offsetOf({start->line, 0});
  size_t to = open.document->lines().offsetOf({lastLine, INT64_MAX});
  // Actions that apply to every line are offered only on explicit request, or the editor would always show its light
  // bulb.
  constexpr int64_t Automatic = 2;
  bool isInvoked = !context || context->getInteger("triggerKind") != Automatic;
  const ParsedText &text = parsed(open);
  std::vector<Offer> offers = offersIn(open);
  size_t checks = count_if(offers, [](const Offer &offer) { return offer.kind == JobKind::Check; });
  erase_if(offers, [&](const Offer &offer) {
    bool isHere = text.offsetOf(offer.range.Start) <= to && from <= text.offsetOf(offer.range.End);
    isHere |= hasMarkInLines(offer.state->marks, open.document->uri, start->line, lastLine);
    return !isHere && !(text.isC() && (isInvoked || offer.state->isViolated));
  });
  if (isInvoked && !text.definitions().empty() && (offers.empty() || checks > 1))
    offers.push_back(offerOf(open, JobKind::Check, std::nullopt, {}, "the whole file"));

  json::Array fixes, others;
  for (const Offer &offer : offers)
    for (json::Object &action : actionsOf(open, offer)) {
      StringRef kind = *action.getString("kind");
      if (!isActionKindRequested(context, kind))
        continue;
      bool isFix = kind == "quickfix";
      if (isFix)
        action["diagnostics"] = diagnosticsAbout(context, offer.goal);
      (isFix ? fixes : others)
          .push_back(client.supportsCodeActionLiterals ? json::Value(std::move(action)) : *action.get("command"));
    }
  if (isInvoked && open.faultyText && *open.faultyText != text.text() && isActionKindRequested(context, "source.try")) {
    constexpr StringLiteral Title = "Judge my fix";
    json::Object command{{"title", Title}, {"command", "tenon.try"}, {"arguments", json::Array{open.document->uri}}};
    if (client.supportsCodeActionLiterals)
      others.push_back(json::Object{{"title", Title}, {"kind", "source.try"}, {"command", std::move(command)}});
    else
      others.push_back(std::move(command));
  }
  for (json::Value &action : others)
    fixes.push_back(std::move(action));
  reply(request, std::move(fixes));
}

} // namespace tenon::lsp
