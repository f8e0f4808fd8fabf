//===- ManualCommands.cpp - tenon guide, help, completion and man ---------===//

#include "OptionParser.h"
#include "Session.h"

#include "tenon/Support/CommandManual.h"
#include "tenon/Support/Output.h"

#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace tenon::driver {

static ExitCode print(const Session &session, StringRef path, function_ref<void(raw_ostream &)> write) {
  Error problem = writeOutput(path, [&](raw_ostream &os) {
    write(os);
    return Error::success();
  });
  return problem ? session.fail(std::move(problem)) : ExitCode::Success;
}

ExitCode runGuide(Session &session) {
  // The build makes this literal from tools/skills/tenon/SKILL.md.
  StringRef page =
#include "tenon/Config/Guide.inc"
      ;
  return print(session, session.options().output, [&](raw_ostream &os) { os << page; });
}

ExitCode runHelp(Session &session) {
  const std::vector<std::string> &names = session.options().arguments;
  const CommandEntry *command = names.empty() ? nullptr : programHelpDescription().find(names.front());
  return print(session, session.options().output,
               [&](raw_ostream &os) { writeHelp(programHelpDescription(), command, os); });
}

ExitCode runCompletion(Session &session) {
  Shell shell = StringSwitch<Shell>(session.options().arguments.front())
                    .Case("zsh", Shell::Zsh)
                    .Case("fish", Shell::Fish)
                    .Default(Shell::Bash);
  return print(session, session.options().output,
               [&](raw_ostream &os) { writeCompletion(programHelpDescription(), shell, os); });
}

static ExitCode printManPage(const Session &session, const CommandEntry *command, StringRef path) {
  return print(session, path, [&](raw_ostream &os) { writeManPage(programHelpDescription(), command, os); });
}

/// Into a folder go all pages, under the names that man looks for.
static ExitCode printManPages(const Session &session, StringRef folder) {
  const ProgramEntry &program = programHelpDescription();
  ExitCode code = printManPage(session, nullptr, (folder + "/" + manPageName(program, nullptr)).str());
  for (const CommandEntry &command : program.commands)
    if (code == ExitCode::Success)
      code = printManPage(session, &command, (folder + "/" + manPageName(program, &command)).str());
  return code;
}

ExitCode runMan(Session &session) {
  const std::vector<std::string> &names = session.options().arguments;
  StringRef output = session.options().output;
  if (session.options().markdown)
    return print(session, output, [](raw_ostream &os) { writeOptionReference(programHelpDescription(), os); });
  if (names.empty() && sys::fs::is_directory(output))
    return printManPages(session, output);
  return printManPage(session, names.empty() ? nullptr : programHelpDescription().find(names.front()), output);
}

} // namespace tenon::driver
