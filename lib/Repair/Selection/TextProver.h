//===- TextProver.h - Whether a whole text meets the goals ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
#define TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H

#include "FaultyModel.h"

namespace tenon {

/// Decides versions of a faulty model, wherever their texts come from.
class TextProver {
public:
  explicit TextProver(FaultyModel &faulty) : faulty(faulty) {}

  /// Reads the whole text again, answers its questions, and compares all its systems with what they were.
  void proveWithin(Revision &revision, const Budget &allowance);
  /// Whether the text that is handed out passes the independent check, where there is one and the budget allows it.
  bool certify(FoundRepair &repair);

private:
  using Outcome = Assessment::Outcome;

  void compareSystem(Revision &revision, const std::string &system);

  FaultyModel &faulty;
  std::map<std::string, std::map<std::string, Verdict>> defaults; ///< The faulty model has these, for each system.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
