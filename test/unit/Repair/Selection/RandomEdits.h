//===- RandomEdits.h - Small random threads, and any edits of them --------===//

#ifndef TENON_TEST_UNIT_REPAIR_SELECTION_RANDOMEDITS_H
#define TENON_TEST_UNIT_REPAIR_SELECTION_RANDOMEDITS_H

#include "RandomSystems.h"

namespace tenon::test {

/// The system S of two threads A and B, which is to be free of ERROR and of deadlock. Each assignment is one step, and
/// no step has two for one variable.
struct EditableModel {
  enum class Frame { Plain, Endless, Restarting, Started, Spawned };
  Frame frame = Frame::Plain;
  std::vector<std::string> threads[2]; ///< Their statements.

  static EditableModel draw(RandomSystems &random);
  /// Moves, drops, copies, replaces, adds, guards, joins or locks some statements.
  EditableModel edited(RandomSystems &random) const;
  std::string text() const;
};

} // namespace tenon::test

#endif // TENON_TEST_UNIT_REPAIR_SELECTION_RANDOMEDITS_H
