//===- DriverChannels.h - Processes on the channels of a graded system ----===//
//
// A *driver* is a process of the exercise that tests a graded system. The graded system appears in the exercise as a
// plain process, whose alphabet has only the values that it can pass. So a composition cannot know that the driver's
// `c[0]` must synchronize with the system, or that the driver's `c` stands for all values. This file restores both
// facts.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_DRIVERCHANNELS_H
#define TENON_LIB_SERVICES_GRADE_DRIVERCHANNELS_H

#include "Exercise.h"

namespace tenon {

/// How the compositions of one goal are connected to the channels of the graded systems.
class DriverChannels {
public:
  /// `exerciseLowering` lowers the exercise with an empty process in place of each system.
  DriverChannels(const Goal &goal, llvm::ArrayRef<GradedSystem> systems, const SystemVersions &versions,
                 Lowering &exerciseLowering);

  bool empty() const { return blocked.empty() && drivers.empty(); }
  /// Returns the messages that other parts use, and that the system must block because this version lacks them.
  std::set<LabelId> messagesBlockedBy(const GradedSystem &system) const { return blocked.lookup(system.name); }
  /// Replaces each process that names a whole channel by one that names its single values.
  void expandWholeChannels(Lowering &lowering) const;

private:
  struct Member;
  void recordDriverValues(const Member &member, LabelId action, const GradedChannel &channel,
                          const std::set<LabelId> &messages);
  void connect(const Member &owner, const GradedChannel &channel, const Member &other);

  struct Driver {
    SystemLeaf leaf;
    std::map<LabelId, std::set<LabelId>> values; ///< The values of each channel, by its name in the definition.
  };
  Lowering &exerciseLowering;
  LabelTable &labels;
  llvm::StringMap<std::set<LabelId>> blocked;
  std::map<std::string, Driver> drivers;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_DRIVERCHANNELS_H
