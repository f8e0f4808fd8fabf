//===- tenon/Lower/StateNames.h - What the text calls states --------------===//
//
// A transition system has numbers for its states. Their names are found on demand, by expanding the process once more,
// so that checks and repairs do not pay for them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_STATENAMES_H
#define TENON_LOWER_STATENAMES_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Where a state of a process is written.
struct WrittenState {
  std::string name;    ///< As namesOfStates() has it.
  std::string local;   ///< The local process that the state is, or lies within.
  llvm::SMRange range; ///< The first action that it offers, or else its local process.
  struct Offer {
    LabelId label = LabelTable::Tau; ///< After the process's own relabelling and hiding.
    llvm::SMRange range;
  };
  std::vector<Offer> offers = {}; ///< Those of a process that it runs in sequence are left out.
};

/// Describes the states of the instance of a process whose LTS has this name and so many states. The result is empty
/// where namesOfStates() is.
std::vector<WrittenState> writtenStates(llvm::StringRef instance, size_t count, Lowering &lowering);

/// The statement at a place of the source, on one line. The middle of a long one is left out.
std::string quoteOf(llvm::SMRange range);

/// The text of a transition for people. An assignment, an `assert` and an `assume` read as they do in the source, and
/// any other stays as describeAction() has `described` it.
std::string asWritten(const ProgramTransition &transition, const std::string &described);

/// Names the states of a process that `lowering` has made, even if it was relabelled. A state's name is its local
/// process (`INSIDE[2]`), STOP, END, or its number if it lies within a sequence of actions. The result is empty for an
/// LTS that was composed, minimized or imported.
std::vector<std::string> namesOfStates(const Lts &lts, Lowering &lowering);

/// Names the locations of programAt() in the same way. The result is empty for a component, whose locations already
/// have names.
std::vector<std::string> namesOfLocations(const ProgramSystem &system, size_t number, const SystemModel &model,
                                          Lowering &lowering);

/// Whether the LTS is an instance of a definition with the word `property`.
bool isDeclaredProperty(const Lts &lts, const Model &model);
bool isDeclaredProperty(llvm::StringRef instance, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_STATENAMES_H
