//===- RepairTasks.h - What a repair is asked about -------------*- C++ -*-===//

#ifndef TENON_TOOLS_TENON_REPAIRTASKS_H
#define TENON_TOOLS_TENON_REPAIRTASKS_H

#include "Options.h"

namespace tenon::driver {

/// The `repair` goals and the violated checks that fit --component, --system and --property, or what these say where no
/// goal fits. An error if they name what is not there, or do not say enough.
llvm::Expected<std::vector<RepairTask>> repairTasks(Workspace &workspace, const Options &options);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_REPAIRTASKS_H
