//===- Log.cpp - A log for developers -------------------------------------===//

#include "tenon/Support/Log.h"

#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

#include <bitset>
#include <cstdio>
#include <cstdlib>

using namespace llvm;

namespace tenon {

/// The names of the topics, in the order of LogTopic.
static constexpr StringLiteral TopicNames[] = {"schedule", "repair", "work"};
using LoggedTopics = std::bitset<std::size(TopicNames)>;

static const Stopwatch SinceProgramBegan;

/// Writes a line to standard error. That stream is unbuffered, so one call writes the line in one piece.
static void writeLine(const std::string &line) {
  std::fputs((line + "\n").c_str(), stderr);
}

static LoggedTopics readLoggedTopics() {
  LoggedTopics topics;
  const char *setting = std::getenv("TENON_LOG");
  for (StringRef word : split(setting ? setting : "", ',')) {
    std::string name = word.trim().lower();
    if (const StringLiteral *known = find(TopicNames, name); known != std::end(TopicNames))
      topics.set(known - TopicNames);
    else if (name == "all")
      topics.set();
    else if (!name.empty())
      writeLine("tenon: TENON_LOG has no topic '" + word.trim().str() + "'; the topics are " +
                join(ArrayRef(TopicNames), ", ") + " and all");
  }
  return topics;
}

bool isLogged(LogTopic topic) {
  static const LoggedTopics topics = readLoggedTopics();
  return topics[static_cast<size_t>(topic)];
}

void writeLog(LogTopic topic, const Twine &line) {
  if (isLogged(topic))
    writeLine(formatv("[{0} {1:f3}] {2}", TopicNames[static_cast<size_t>(topic)], SinceProgramBegan.seconds(), line));
}

} // namespace tenon
