//===- TextProver.h - Whether a whole text meets the goals ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
#define TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H

#include "FaultyModel.h"

#include "tenon/Support/Parcel.h"
#include "tenon/Support/WorkerPool.h"

namespace tenon {

/// Runs the full check and the certification of edited versions of a faulty model, whichever method produced them.
class TextProver {
public:
  explicit TextProver(FaultyModel &faulty) : faulty(faulty) {}

  /// Parses a candidate's whole text again, checks its goals, and compares each of its systems with the faulty model's,
  /// within `allowance`.
  void proveWithin(Revision &revision, const Budget &allowance);
  /// Checks a candidate's goals, as the first part of proveWithin(). Sets its outcome, and sets `addsFault` if a goal
  /// that held is now violated.
  void checkGoals(Revision &revision, LoadedModel &loaded);
  /// Starts the work of certify() in a worker, if there are several jobs. Abandons any certification started earlier.
  void startCertification(const FoundRepair &repair);
  void cancelCertification();
  /// Checks the repaired text's certificate with independent code. Returns false only if that check fails, and true if
  /// it passes or cannot be completed.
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
      defaultVerdicts; ///< The verdicts of the default checks in the faulty model, keyed by system and then by the
                       ///< check's statement.
  WorkerPool certifier{1};
  std::string textBeingCertified;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
