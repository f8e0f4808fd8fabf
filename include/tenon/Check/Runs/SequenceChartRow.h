//===- tenon/Check/Runs/SequenceChartRow.h - A step as a row of a sequence chart -===//
//
// A SequenceChartRow shows one step in a sequence chart, which has a column for each component. It has a direction only
// where the system has one: between a writer and a reader, a caller and a provider, or a thread and its shared
// variables. Components are numbered as in programAt().
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_SEQUENCECHARTROW_H
#define TENON_CHECK_RUNS_SEQUENCECHARTROW_H

#include "tenon/Check/Runs/Run.h"

#include "llvm/Support/JSON.h"

namespace tenon {

struct SequenceChartRow {
  enum class Kind : uint8_t {
    Local,   ///< An assignment, a test or a silent step.
    Action,  ///< A plain action, which has no direction. If a channel's buffer takes part in it, the buffer is emptied.
    Message, ///< A value on a channel, or into or out of a buffer.
    Call,
    Read,  ///< A step that only reads shared variables.
    Write, ///< A step that writes shared variables, and may also read them.
    Crash
  };
  Kind kind = Kind::Local;
  std::string text;   ///< The row's caption: `up!{publish, 0}`, `swap(0, 3)`, or the action or statement.
  std::string result; ///< The return value of a call, or the shared values that are read, as in `turn = 1`.
  /// The sending and the receiving component. If one is missing for a message or a call, that side is the environment.
  std::optional<uint32_t> from, to;
  std::vector<uint32_t> participants; ///< The components that take part.
  /// The transition that each component in `participants` takes. A monitor that goes to ERROR is the last participant,
  /// and has no entry here.
  std::vector<uint32_t> transitions;
  std::string deliveryFault;   ///< For a message into a buffer, `lost` or `duplicated` if that happens to it.
  uint32_t overtakenCount = 0; ///< For a message out of a buffer, the number of older messages that it overtakes.
  bool isHidden = false;

  friend bool operator==(const SequenceChartRow &, const SequenceChartRow &) = default;
};

/// Whether the transition comes from `or crash` or `or restart`.
bool isCrash(const Program &program, const ProgramTransition &transition);

/// Describes a step that is possible in the state `before`, with the values of its message.
SequenceChartRow chartRowOf(const ProgramSystem &system, const SystemStep &step, const ConcreteState &before,
                            llvm::ArrayRef<DataValue> message);

/// Calls `visit` for each step of a run in which some program takes a transition. The arguments are the step's position
/// (counting through the trace and then the cycle), the step itself, all steps from the same locations, and the states
/// before and after.
void forEachProgramStep(const Run &run, llvm::function_ref<void(size_t, const SystemStep &, llvm::ArrayRef<SystemStep>,
                                                                const ConcreteState &, const ConcreteState &)>
                                            visit);

/// Describes each step of the trace and the cycle of a run that has programs. The entry is empty for a step in which no
/// program moves. This costs as much as listing the steps of each state on the run.
std::vector<std::optional<SequenceChartRow>> chartRowsOf(const Run &run);

/// Returns the JSON object whose members View/page/data.d.ts describes.
llvm::json::Value toJSON(const SequenceChartRow &exchange);

} // namespace tenon

#endif // TENON_CHECK_RUNS_SEQUENCECHARTROW_H
