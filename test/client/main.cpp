//===- main.cpp - A program that uses the library -------------------------===//
//
// usage: tenon-client check|repair|follow FILE [NAME=VALUE...]
//
// It prints the members of the report, or the one that `print=` names, and exits with its status. The other names are
// those of the options and of Settings below. A name in upper case is a constant of the model.
//
//===----------------------------------------------------------------------===//

#include "tenon/Tenon.h"

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <sstream>
#include <stdexcept>

#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

using namespace tenon::api;

[[noreturn]] static void trap(const char *function) {
  std::fprintf(stderr, "the library has called %s\n", function);
  std::_Exit(99);
}

// These replace the functions of the system, also for Z3.
// NOLINTBEGIN
// clang-format off
extern "C" {
pid_t fork() noexcept { trap("fork"); }
sighandler_t signal(int, sighandler_t) noexcept { trap("signal"); }
int sigaction(int, const struct sigaction *, struct sigaction *) noexcept { trap("sigaction"); }
}
// clang-format on
// NOLINTEND

namespace {

struct Settings {
  std::string command, file, print;
  std::string name;       ///< If it is not empty, the file is given as a text of this name.
  std::string log;        ///< The file to follow.
  std::string tried;      ///< If it is not empty, the text of this file is judged as a repair.
  std::string about;      ///< If it is not empty, only the goals about this system are checked.
  size_t threads = 1;     ///< So many make the call at once, each on a small stack, and have to agree.
  size_t ballast = 0;     ///< The MiB that this program holds itself.
  size_t spare = 0;       ///< The system grants only so many MiB more than are in use after loading.
  size_t cancelAfter = 0; ///< The call is cancelled when it asks for this time,
  size_t throwAfter = 0;  ///< or it gets an exception then.
  Options options;
  Values constants;
};

Settings readSettings(const std::vector<std::string> &words) {
  Settings s;
  s.command = words.at(0);
  s.file = words.at(1);
  std::map<std::string, std::string *> texts{{"print", &s.print},
                                             {"name", &s.name},
                                             {"about", &s.about},
                                             {"log", &s.log},
                                             {"try", &s.tried},
                                             {"system", &s.options.system},
                                             {"property", &s.options.property},
                                             {"component", &s.options.component}};
  std::map<std::string, size_t *> counts{{"threads", &s.threads},
                                         {"ballast", &s.ballast},
                                         {"spare", &s.spare},
                                         {"cancelAfter", &s.cancelAfter},
                                         {"throwAfter", &s.throwAfter}};
  for (size_t i = 2; i < words.size(); ++i) {
    std::string key = words[i].substr(0, words[i].find('=')), value = words[i].substr(key.size() + 1);
    if (texts.count(key))
      *texts[key] = value;
    else if (counts.count(key))
      *counts[key] = std::stoul(value);
    else if (key == "timeout" || key == "maxMemory")
      (key == "timeout" ? s.options.timeout : s.options.maxMemory) = std::stod(value);
    else if (key == "certify")
      s.options.certify = true;
    else
      s.constants[key] = value;
  }
  return s;
}

void show(const Diagnostic &diagnostic, std::ostream &os) {
  static constexpr const char *Severities[] = {"error", "warning", "note"};
  os << Severities[static_cast<int>(diagnostic.severity)] << " [" << diagnostic.name << "] " << diagnostic.begin.file
     << ':' << diagnostic.begin.line << ':' << diagnostic.begin.column << '-' << diagnostic.end.column << ' '
     << diagnostic.message << '\n';
  for (const Diagnostic &note : diagnostic.notes)
    show(note, os);
}

void show(const Values &values, std::ostream &os) {
  for (const auto &[name, value] : values)
    os << ' ' << name << '=' << value;
  os << '\n';
}

void show(const char *title, const std::vector<Step> &steps, std::ostream &os) {
  for (const Step &step : steps) {
    os << "  " << title << ' ' << step.action << " by";
    for (const std::string &component : step.components)
      os << ' ' << component;
    for (const Position &statement : step.statements)
      os << " @" << statement.line;
    show(step.values, os);
  }
}

std::string shown(const Report &report) {
  static constexpr const char *Verdicts[] = {"holds", "violated", "unknown"};
  std::ostringstream os;
  for (const Diagnostic &diagnostic : report.diagnostics)
    show(diagnostic, os);
  for (const Result &result : report.results) {
    os << result.kind << ' ' << result.system << " [" << result.property << "] "
       << Verdicts[static_cast<int>(result.verdict)] << (result.isVacuous ? " vacuous" : "")
       << (result.isAsWanted ? " wanted" : " unwanted") << ": " << result.reason << '\n';
    if (result.trace) {
      show(result.trace->initialValues, os << "  start");
      show("step", result.trace->steps, os);
      show("cycle", result.trace->cycle, os);
    }
  }
  return os.str() + report.diff;
}

void limitAddressSpace(size_t spareMiB) {
  size_t pages = 0;
  std::ifstream("/proc/self/statm") >> pages;
  rlimit limit{};
  getrlimit(RLIMIT_AS, &limit);
  limit.rlim_cur = pages * static_cast<size_t>(getpagesize()) + (spareMiB << 20);
  setrlimit(RLIMIT_AS, &limit);
}

Report call(const Settings &s) {
  std::ostringstream text;
  if (!s.name.empty())
    text << std::ifstream(s.file).rdbuf();
  Model model =
      s.name.empty() ? Model::fromFile(s.file, s.constants) : Model::fromText(text.str(), s.name, s.constants);
  if (s.spare != 0)
    limitAddressSpace(s.spare);
  Options options = s.options;
  if (s.cancelAfter != 0 || s.throwAfter != 0)
    options.shouldCancel = [&s, count = size_t(0)]() mutable {
      if (++count == s.throwAfter)
        throw std::runtime_error("enough");
      return count == s.cancelAfter;
    };
  try {
    if (s.command == "follow")
      return model.follow({{s.log, std::nullopt}}, {}, options);
    if (!s.tried.empty()) {
      std::ostringstream tried;
      tried << std::ifstream(s.tried).rdbuf();
      return model.tryRepair(tried.str(), options);
    }
    if (!s.about.empty())
      return model.checkGoalsAbout(s.about, options);
    return s.command == "repair" ? model.repair(options) : model.check(options);
  } catch (const std::runtime_error &error) {
    std::cout << "caught " << error.what() << '\n';
    return {};
  }
}

} // namespace

int main(int argc, char **argv) {
  constexpr size_t SmallStack = 256 << 10;
  Settings settings = readSettings({argv + 1, argv + argc});
  std::string ballast(settings.ballast << 20, 'x');
  struct Caller {
    const Settings *settings;
    pthread_t thread;
    Report report;
  };
  std::vector<Caller> callers(settings.threads, {&settings, {}, {}});
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, SmallStack);
  auto run = [](void *argument) -> void * {
    auto *caller = static_cast<Caller *>(argument);
    caller->report = call(*caller->settings);
    return nullptr;
  };
  for (Caller &caller : callers)
    pthread_create(&caller.thread, &attributes, run, &caller);
  for (Caller &caller : callers)
    pthread_join(caller.thread, nullptr);
  const Report &report = callers.front().report;
  for (const Caller &caller : callers)
    if (shown(caller.report) != shown(report) || ballast.find('y') != std::string::npos) {
      std::cerr << "the threads disagree:\n" << shown(caller.report) << shown(report);
      return 98;
    }
  std::cout << (settings.print == "json"           ? report.json
                : settings.print == "text"         ? report.text
                : settings.print == "repairedText" ? report.repairedText
                                                   : shown(report));
  return static_cast<int>(report.status);
}
