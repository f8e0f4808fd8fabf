//===- main.cpp - Checks a model without a solver -------------------------===//

#include "tenon/Services/Workspace/Workspace.h"

int main(int argc, char **argv) {
  tenon::Budget budget;
  tenon::Workspace workspace({}, budget);
  if (argc == 2 && workspace.load(argv[1]))
    for (const tenon::Answer &result : workspace.check())
      llvm::outs() << result.system << ' ' << result.verdictText() << ' ' << result.reason << '\n';
  workspace.diagnostics().print(llvm::errs());
  return argc != 2 || workspace.diagnostics().hasErrors() ? 2 : 0;
}
