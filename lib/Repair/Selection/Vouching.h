//===- Vouching.h - The claims and doubts of a repair ---------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_VOUCHING_H
#define TENON_LIB_REPAIR_SELECTION_VOUCHING_H

#include "FaultyModel.h"

namespace tenon {

/// Says of edited texts what can be claimed for them.
class Vouching {
public:
  explicit Vouching(FaultyModel &faulty) : faulty(faulty) {}

  /// These two are those of an EditJudge.
  bool canVouch();
  void vouch(Revision &revision);
  /// Gives a guess its grounds. What gives up too much is a guess, whatever it keeps.
  void explain(FoundRepair &repair);

private:
  FaultyModel &faulty;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_VOUCHING_H
