//===- IgnoredOptions.cpp - Remarks on options that have no effect --------===//

#include "IgnoredOptions.h"

using namespace llvm;

namespace tenon::driver {

void remarkIfGiven(const Session &session, std::initializer_list<StringRef> names, const Twine &why) {
  for (StringRef name : names)
    if (session.options().isGiven(name))
      session.remark(Warning::IgnoredOption, (nameWithDashes(name) + " has no effect here: " + why).str());
}

void remarkOnIgnoredOptions(const Session &session, const Invocation &call) {
  for (const OptionRow &row : optionTable().rows)
    if (const InapplicableCase *condition = row.findInapplicableCase(InapplicableCase::Response::Remark, call))
      remarkIfGiven(session, {row.name}, condition->text);
  if (!call.options.droppedFlags.empty())
    session.remark(Warning::IgnoredOption, "the compiler's flag " + call.options.droppedFlags.front() +
                                               " has no effect here: it is none that Tenon passes on to Clang");
}

void remarkOnIgnoredOptions(const Session &session) {
  if (session.options().command != Command::Test)
    remarkOnIgnoredOptions(session, invocationOf(session.options()));
}

void remarkOnOptionsOfProgram(const Session &session, const seq::Program &program) {
  if (program.clangBytecode)
    remarkIfGiven(session, {"unwind"}, "the loops of a program that Clang reads are followed to their ends");
  else if (program.hasThreads)
    remarkIfGiven(session, {"unwind"}, "the loops of a program with threads are followed to their ends");
  if (program.hasThreads)
    return;
  remarkIfGiven(session, {"max-threads", "no-spurious"}, "the program has no threads");
  if (!session.options().programArguments.empty() && !program.takesArguments)
    session.remark(Warning::IgnoredOption, "the words after -- have no effect here: the program does not read `argv`");
}

} // namespace tenon::driver
