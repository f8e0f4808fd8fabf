//===- ScheduleLog.cpp - The log of the engine schedule -------------------===//

#include "ScheduleLog.h"

#include "tenon/Support/Log.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::detail {

static std::string describeSubject(const Task &task) {
  if (!task.question)
    return "a side question";
  const Question &question = *task.question;
  return question.property.empty() ? question.system : question.system + " with " + question.property;
}

static std::string describeSystemForm(const Task &task) {
  if (task.network)
    return formatv("a network of {0}", task.network->components.size());
  if (task.programs)
    return formatv("{0} programs with {1} variables", task.programs->components.size(),
                   task.programs->variables.size());
  return "the source";
}

ScheduleLog::ScheduleLog(const Task &task) {
  static std::atomic<unsigned> tasks = 0;
  if (isLogged(LogTopic::Schedule))
    taskNumber = ++tasks;
  write([&] {
    std::string line = formatv("{0}: {1} in {2}", describeSubject(task), describeAim(task), describeSystemForm(task));
    if (task.maxStates != 0)
      line += formatv(", up to {0} states", task.maxStates);
    if (task.maxSymbolicStates != 0)
      line += formatv(", up to {0} sets of states", task.maxSymbolicStates);
    return task.wantsCertification() ? line + ", to be certified" : line;
  });
}

void ScheduleLog::write(function_ref<std::string()> line) const {
  if (taskNumber != 0)
    writeLog(LogTopic::Schedule, "task " + Twine(taskNumber) + ": " + line());
}

std::string describeWork(double work) {
  return formatv("{0:f1} ms", work / WorkPerMillisecond);
}

std::string describeAim(const Task &task) {
  if (task.question && task.question->goalKind == Goal::Kind::Interface)
    return "an interface";
  if (const auto *formula = std::get_if<FormulaAim>(&task.aim))
    return formula->monitor ? "a formula about prefixes" : "a formula about infinite runs";
  const auto *safety = std::get_if<SafetyAim>(&task.aim);
  if (!safety)
    return "progress";
  return !safety->wantDeadlock ? "ERROR" : safety->wantError ? "ERROR and deadlock" : "deadlock";
}

static StringRef nameOfLimit(Budget::Limit limit) {
  switch (limit) {
  case Budget::Limit::None:
    return "no limit";
  case Budget::Limit::Time:
    return "out of time";
  case Budget::Limit::Memory:
    return "out of memory, or at --max-states";
  case Budget::Limit::Cancelled:
    return "cancelled";
  case Budget::Limit::States:
    return "stopped, or at its own limit";
  }
  llvm_unreachable("all limits are covered");
}

std::string describeOutcome(const Finding &finding) {
  std::string verdict = verdictName(finding.verdict()).str();
  StringRef reason = finding.claim() ? finding.claim()->reason : finding.reason;
  if (finding.limit != Budget::Limit::None)
    return formatv("{0} ({1})", verdict, nameOfLimit(finding.limit));
  return finding.verdict() == Verdict::Unknown && !reason.empty() ? formatv("{0} ({1})", verdict, reason).str()
                                                                  : verdict;
}

} // namespace tenon::detail
