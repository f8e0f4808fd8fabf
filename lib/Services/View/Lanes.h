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

/// Returns the JSON object `lane` for programAt(), which describes the component's lane in a chart:
/// - `role`, if it is a buffer or provides shared variables, and the `partners` that it then serves.
/// - `library`, which says whether it belongs to the library.
/// - `variables`, whose names begin with `prefix`.
/// - `uses`, with the shared variables that each partner only `reads`, and those that it `writes`.
/// - `title`, and the `titles` of variables, where the user-visible names differ.
/// - `elements`, with the element names of each array that is not very long.
/// - `declarations`, with the variables as declared in the source, and `roots`, with the declared name for each shared
///   column.
llvm::json::Value laneOf(const ProgramSystem &system, size_t number);

/// Returns the source positions of a C-like component's program, or null for a component of another kind:
///
///   definition   the id of its source, and its first and last line
///   spans        statements, each as the id of a source, a line, and the bytes of that line from where and up to where
///   next         for each location, the spans that the component can do next
///   done         for each transition, its span or null
llvm::json::Value sourceOf(const Program &program, const ComponentModel *component, const llvm::SourceMgr &sources);

/// Returns, for each program of a run or else each component of its network, the `missing` actions and fluents that
/// concern it. These are the ones that the run waits for in vain.
std::vector<std::vector<std::string>> starvedActionsIn(const Run &run, llvm::ArrayRef<std::string> missing,
                                                       llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_LANES_H
