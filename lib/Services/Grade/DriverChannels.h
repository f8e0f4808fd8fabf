//===- DriverChannels.h - Processes on the channels of a graded system ----===//
//
// A *driver* is a process of the exercise that tests a graded system. The graded system is inserted into the exercise
// as a plain LTS, whose alphabet has only the messages that it can actually send or receive. Composition thus loses two
// facts about a channel `c`: a driver's `c[0]` must synchronize with the system even if the system never offers it, and
// a driver's bare `c` means any message on `c`. This file restores both.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_DRIVERCHANNELS_H
#define TENON_LIB_SERVICES_GRADE_DRIVERCHANNELS_H

#include "Exercise.h"

namespace tenon {

/// Connects the exercise's test processes (drivers) to the channels of the graded systems, for the compositions of one
/// goal.
class DriverChannels {
public:
  /// `exerciseLowering` lowers the exercise with an empty process in place of each system.
  DriverChannels(const Goal &goal, llvm::ArrayRef<GradedSystem> systems, const SystemVersions &versions,
                 Lowering &exerciseLowering);

  bool empty() const { return blockedMessagesOfSystem.empty() && drivers.empty(); }
  /// Returns the channel messages that other processes use but the submitted system lacks. They must be added to the
  /// system's alphabet, so that they are blocked.
  std::set<LabelId> messagesBlockedBy(const GradedSystem &system) const {
    return blockedMessagesOfSystem.lookup(system.name);
  }
  /// In each test process, replaces a transition on a bare channel name `c` with one for each message `c[0]`, `c[1]`,
  /// ….
  void expandWholeChannels(Lowering &lowering) const;

private:
  struct Member;
  void recordChannelExpansion(const Member &member, LabelId action, const GradedChannel &channel,
                              const std::set<LabelId> &messages);
  void connectMemberToChannel(const Member &owner, const GradedChannel &channel, const Member &other);

  struct Driver {
    SystemLeaf leaf;
    std::map<LabelId, std::set<LabelId>>
        messagesOfChannel; ///< Maps each channel, as the driver's definition names it, to its messages.
  };
  Lowering &exerciseLowering;
  LabelTable &labels;
  llvm::StringMap<std::set<LabelId>> blockedMessagesOfSystem;
  std::map<std::string, Driver> drivers;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_DRIVERCHANNELS_H
