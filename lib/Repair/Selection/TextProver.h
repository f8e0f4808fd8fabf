//===- TextProver.h - Whether a whole text meets the goals ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
#define TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H

#include "FaultyModel.h"

#include "tenon/Support/Parcel.h"
#include "tenon/Support/WorkerPool.h"

namespace tenon {

/// Proves or refutes edited versions of a faulty model, whatever produced their texts.
class TextProver {
public:
  explicit TextProver(FaultyModel &faulty) : faulty(faulty) {}

  /// Parses the whole text again, checks its goals, and compares all its systems with the faulty model's.
  void proveWithin(Revision &revision, const Budget &allowance);
  /// Checks the goals, which is the first part of proveWithin(). Sets the revision's outcome, and marks it if it breaks
  /// a goal.
  void checkGoals(Revision &revision, LoadedModel &loaded);
  /// Starts the work of certify() in a worker, if there are several jobs. Abandons any certification started earlier.
  void startCertification(const FoundRepair &repair);
  void cancelCertification();
  /// Returns true if the repaired text passes the independent check, where one exists and the budget allows it.
  bool certify(FoundRepair &repair);

private:
  using Outcome = Assessment::Outcome;

  struct Certification {
    bool isDecided = false, isValid = false, trustsTranslation = false;

    friend void serializeMembers(Parcel &parcel, Certification &own) {
      parcel.serialize(own.isDecided, own.isValid, own.trustsTranslation);
    }
  };

  void compareSystems(Revision &revision);
  void compareSystem(Revision &revision, const std::string &system);
  Certification certificationOf(llvm::StringRef text, const Budget &budget) const;
  std::optional<Certification> awaitCertification(llvm::StringRef text);

  FaultyModel &faulty;
  std::map<std::string, std::map<std::string, Verdict>>
      defaultVerdicts; ///< The faulty model's default verdicts, by system.
  WorkerPool certifier{1};
  std::string textBeingCertified;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
