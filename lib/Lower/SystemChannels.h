//===- SystemChannels.h - The channels and operations of a whole system ---===//

#ifndef TENON_LIB_LOWER_SYSTEMCHANNELS_H
#define TENON_LIB_LOWER_SYSTEMCHANNELS_H

#include "tenon/Program/ProgramSystem.h"
#include "tenon/Sema/Model.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// The channels of a system's components, by the names that the system knows them by.
class SystemChannels {
public:
  SystemChannels(const SystemModel &system, const Model &model);

  /// A label below the name of a channel, such as `enc.3`.
  struct Suffix {
    LabelId name = 0;
    const ChannelModel *channel = nullptr;
    llvm::StringRef text;
    std::optional<std::vector<int64_t>> values; ///< Nothing unless it names a whole message.
  };
  std::optional<Suffix> suffixOf(LabelId label) const;

  /// False, with an error at `where`, if a process or property names a value of a channel that has too many, or a
  /// property names a part of a message.
  bool checkValues(const Program &program, bool isMonitor, llvm::SMRange where, DiagnosticEngine &diagnostics) const;

  /// Makes each label `ch.v` of a program an event `ch` that picks this value. Where it has `ch`, too, that stands for
  /// the other values; otherwise these pass it by.
  void followValues(Program &program, TermContext &terms) const;

  /// Decides what depends on who else is there, given a program for each leaf. An operation that nobody calls does not
  /// happen, unless the system `isOpen`. A call of a provider that is not there, `p[i].f()`, goes to ERROR. A buffer is
  /// cleared by any one of those who can.
  void settleCalls(std::vector<Program> &programs, bool isOpen, TermContext &terms) const;

private:
  struct Users {
    const ChannelModel *channel = nullptr;
    llvm::SmallVector<size_t, 2> readers, writers; ///< Numbers of leaves.
  };
  void settleClearing(std::vector<Program> &programs, size_t buffer, LabelId clear) const;

  const SystemModel &system;
  LabelTable &labels;
  llvm::DenseMap<LabelId, Users> channels;
  llvm::DenseSet<LabelId> actions; ///< The plain ones of components.
};

} // namespace tenon

#endif // TENON_LIB_LOWER_SYSTEMCHANNELS_H
