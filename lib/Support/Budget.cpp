//===- Budget.cpp - Limits on time and memory -----------------------------===//

#include "tenon/Support/Budget.h"

#include "tenon/Support/Activity.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Host/SystemLimits.h"

#include <cassert>
#include <cstdio>
#include <memory>
#include <utility>

namespace tenon {

/// A run stops short of a limit of the system, since it needs memory to end, too.
static size_t mostOf(size_t limit) {
  return limit / 10 * 9;
}

static Budget::Clock::time_point timeIn(double seconds) {
  using Clock = Budget::Clock;
  return Clock::now() + std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(seconds));
}

static std::atomic<uint64_t> workerMicroseconds{0};

void Budget::addWorkerSeconds(double seconds) {
  workerMicroseconds += static_cast<uint64_t>(seconds * 1e6);
}

static double processorSecondsWithWorkers() {
  return ownProcessorSeconds() + static_cast<double>(workerMicroseconds) / 1e6;
}

void Budget::setTimeout(double seconds) {
  timeoutSeconds = seconds;
  deadline = timeIn(seconds);
  attemptEnd.reset();
}

void Budget::setMaxMemory(double gib, size_t foreignBytes) {
  uncountedBytes = foreignBytes;
  maxBytes = static_cast<size_t>(gib * 1024 * 1024 * 1024);
}

void Budget::inherit(const Budget &outer, double memoryShare) {
  parent = &outer;
  deadline = outer.deadline;
  attemptEnd = outer.attemptEnd;
  timeoutSeconds = outer.timeoutSeconds;
  maxStates = outer.maxStates;
  uncountedBytes = outer.uncountedBytes;
  if (outer.maxBytes)
    maxBytes = static_cast<size_t>(static_cast<double>(*outer.maxBytes) * memoryShare);
  // Workers share a container as they share the machine.
  if (maxBytes && memoryShare < 1)
    maxBytes =
        std::min(*maxBytes, static_cast<size_t>(static_cast<double>(mostOf(systemLimits().container)) * memoryShare));
}

void Budget::limitTo(double seconds) {
  AttemptEnd own{timeIn(seconds), processorSecondsWithWorkers() + seconds}, earlier = attemptEnd.value_or(own);
  attemptEnd = AttemptEnd{std::min(own.time, earlier.time), std::min(own.processorSeconds, earlier.processorSeconds)};
}

void Budget::limitWork(Work work) {
  // Engines that inherit from this budget may run in several threads at once.
  onWork = [work, total = std::make_shared<std::atomic<Work>>(0)](Work more) { return (*total += more) <= work; };
}

Budget::Limit Budget::spend(Work work) const {
  Activity::countWork(work);
  for (const Budget *budget = this; budget; budget = budget->parent)
    if (budget->onWork && !budget->spent && !budget->onWork(work))
      budget->spent = true;
  pauseAfter(work);
  return exceeded();
}

void Budget::pauseAfter(Work work) const {
  for (const Budget *budget = this; budget && !budget->isConcurrent; budget = budget->parent)
    if (budget->onPause) {
      std::function<void(Work)> interlude = std::exchange(budget->onPause, nullptr);
      interlude(work);
      budget->onPause = std::move(interlude);
    }
}

Budget::Interludes::Interludes(const Budget &host, std::function<void(Work)> interlude) : budget(host) {
  assert(!budget.onPause && "a budget has one kind of interlude");
  budget.onPause = std::move(interlude);
}

Budget::Interludes::~Interludes() {
  budget.onPause = nullptr;
}

Budget::Limit Budget::exceeded() const {
  for (const Budget *budget = this; budget; budget = budget->parent)
    if (budget->cancelled.load(std::memory_order_relaxed))
      return Limit::Cancelled;
  if (deadline && Clock::now() >= *deadline)
    return Limit::Time;
  if (attemptEnd && Clock::now() >= attemptEnd->time && processorSecondsWithWorkers() >= attemptEnd->processorSeconds)
    return Limit::Time;
  for (const Budget *budget = this; budget; budget = budget->parent)
    if (budget->spent.load(std::memory_order_relaxed))
      return Limit::States;
  if (!allows(0))
    return Limit::Memory;
  return Limit::None;
}

Budget::Limit Budget::causeOfFailure() const {
  Limit limit = exceeded();
  return limit == Limit::None ? Limit::Memory : limit;
}

/// To ask the system takes as long as hundreds of steps, and many short searches poll in quick succession.
static MemoryUse recentMemoryUse() {
  constexpr std::chrono::milliseconds Validity(4);
  thread_local Budget::Clock::time_point expiry;
  thread_local MemoryUse reading;
  if (Budget::Clock::time_point now = Budget::Clock::now(); now >= expiry) {
    reading = memoryUse();
    expiry = now + Validity;
  }
  return reading;
}

bool Budget::allows(size_t bytes) const {
  if (!maxBytes)
    return true;
  const SystemLimits &system = systemLimits();
  size_t most = std::min(uncountedBytes + *maxBytes, mostOf(system.container));
  // Only a mere poll that is far from all limits can do with an older reading.
  if (bytes == 0 && system.reservationLimit() == SystemLimits::None && recentMemoryUse().resident < most / 2)
    return true;
  MemoryUse use = memoryUse();
  // What an earlier search has freed must not count against this one.
  if (use.resident + bytes > most && releaseSpareMemory())
    use = memoryUse();
  if (use.addressSpace + bytes > mostOf(system.addressSpace) || use.data + bytes > mostOf(system.data))
    recordShortage(Shortage::Allocation);
  else if (use.resident + bytes > most)
    recordShortage(Shortage::Budget);
  else
    return true;
  return false;
}

bool Budget::allowsStates(uint64_t states) const {
  if (!maxStates || states <= *maxStates)
    return true;
  recordShortage(Shortage::States);
  return false;
}

std::string describeShortage(Shortage shortage) {
  if (shortage == Shortage::Threads)
    return "the system starts no more threads or processes (ulimit or container)";
  const SystemLimits &limits = systemLimits();
  std::string text = "the system gives this process no more memory";
  if (shortage == Shortage::Container)
    return text + " (its container has " + std::to_string(limits.container >> 20) + " MiB)";
  if (limits.reservationLimit() == SystemLimits::None)
    return text;
  return text + (limits.data < limits.addressSpace ? " (ulimit -d " : " (ulimit -v ") +
         std::to_string(limits.reservationLimit() >> 10) + ")";
}

std::string Budget::describe(Limit limit) const {
  char buffer[128];
  switch (limit) {
  case Limit::None:
    return "no limit reached";
  case Limit::Time:
    std::snprintf(buffer, sizeof buffer, "the time limit of %g s was reached", timeoutSeconds);
    return buffer + optionAdvice("; --timeout raises it");
  case Limit::Memory:
    if (maxStates && lastShortage() == Shortage::States)
      return "the state limit of " + std::to_string(*maxStates) + " was reached" +
             optionAdvice("; --max-states raises it");
    if (!maxBytes)
      return "the system has no more memory for this process";
    if (Shortage last = lastShortage(); last == Shortage::Allocation || last == Shortage::Threads)
      return describeShortage(last);
    if (systemLimits().reservationLimit() < std::min(*maxBytes, systemLimits().container))
      return describeShortage(Shortage::Allocation);
    if (mostOf(systemLimits().container) < uncountedBytes + *maxBytes)
      return describeShortage(Shortage::Container);
    std::snprintf(buffer, sizeof buffer, "the memory limit of %.4g GiB was reached",
                  static_cast<double>(*maxBytes) / (1024.0 * 1024 * 1024));
    return buffer + optionAdvice("; --max-memory raises it");
  case Limit::States:
    return "the search was to end at this number of states";
  case Limit::Cancelled:
    return "it was interrupted";
  }
  return "";
}

size_t Budget::residentBytes() {
  return memoryUse().resident;
}

size_t Budget::peakResidentBytes() {
  return peakMemoryUse();
}

} // namespace tenon
