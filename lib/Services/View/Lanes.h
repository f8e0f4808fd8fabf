//===- Lanes.h - The page's data about a component ------------------------===//

#ifndef TENON_LIB_SERVICES_VIEW_LANES_H
#define TENON_LIB_SERVICES_VIEW_LANES_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/JSON.h"
#include "llvm/Support/SourceMgr.h"

namespace tenon {

/// Returns the user-visible name of a program of a system.
std::string titleOfProgram(const ProgramSystem &system, size_t number);

/// Returns the JSON object `lane`, which describes the column of programAt(system, number) in a sequence chart:
/// - `role`, if it is a buffer or holds shared variables, and the `partners` that then access it.
/// - `library`, which says whether it belongs to the library.
/// - `variables`, whose names begin with `prefix`.
/// - `uses`, with the shared variables that each partner only `reads`, and those that it `writes`.
/// - `title`, and the `titles` of variables, where the user-visible names differ.
/// - `elements`, with the element names of each array that is not very long.
/// - `declarations`, with the variables as declared in the source, and `roots`, with the declared name for each lowered
///   shared variable.
llvm::json::Value laneJsonOf(const ProgramSystem &system, size_t number);

/// Returns the source positions of a C-like component's program as JSON, or null for a component of another kind:
///
///   definition   the ID of its source file, and its first and last line
///   spans        its statements, each as a source file ID, a line, and a range of byte offsets in that line
///   next         for each location, the indices of the statements that the component can execute next
///   done         for each transition, the index of its statement, or null
llvm::json::Value sourcePositionsJson(const Program &program, const ComponentModel *component,
                                      const llvm::SourceMgr &sources);

/// Distributes the `missing` actions and fluents, which never occur in the run's cycle, among the run's components.
/// Each component (a program, or else an LTS of the network) gets those that involve its actions or variables.
std::vector<std::vector<std::string>> starvedActionsIn(const Run &run, llvm::ArrayRef<std::string> missing,
                                                       llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_LANES_H
