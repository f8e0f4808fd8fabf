//===- Lanes.h - What a chart knows of a component --------------*- C++ -*-===//

#ifndef TENON_LIB_SERVICES_VIEW_LANES_H
#define TENON_LIB_SERVICES_VIEW_LANES_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Front/Sema/Model.h"

#include "llvm/Support/JSON.h"
#include "llvm/Support/SourceMgr.h"

namespace tenon {

/// What people call a program of a system.
std::string titleOfProgram(const ProgramSystem &system, size_t number);

/// The `lane` of programAt(): its `role` if it is a buffer or provides shared variables, the `partners` that such a one
/// serves, whether it is of the `library`, and its `variables`, whose names begin with `prefix`. For each
/// partner, `uses` has the shared variables that it only `reads`, and those that it `writes`. Where people see other
/// names, it has a `title`, and the `titles` of variables. `elements` names those of each array that is not very long.
/// `declarations` has the variables as the source has them, and `roots` the name of that for each shared column.
llvm::json::Value laneOf(const ProgramSystem &system, size_t number);

/// Where the program of a C-like component stands in the source, or null for a component of another kind:
///
///   definition   the id of its source, and its first and last line
///   spans        statements, each as the id of a source, a line, and the bytes of that line from where and up to where
///   next         for each location, the spans that the component can do next
///   done         for each transition, its span or null
llvm::json::Value sourceOf(const Program &program, const ComponentModel *component, const llvm::SourceMgr &sources);

/// For each of the programs of a run, or else each of the components of its network, what it has to do with of the
/// actions and fluents that the run waits for in vain.
std::vector<std::vector<std::string>> starvedIn(const Run &run, llvm::ArrayRef<std::string> missing,
                                                llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_LANES_H
