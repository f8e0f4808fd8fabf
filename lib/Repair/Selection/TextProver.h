//===- TextProver.h - Whether a whole text meets the goals ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
#define TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H

#include "FaultyModel.h"

#include "tenon/Support/Parcel.h"
#include "tenon/Support/WorkerPool.h"

namespace tenon {

/// Decides versions of a faulty model, wherever their texts come from.
class TextProver {
public:
  explicit TextProver(FaultyModel &faulty) : faulty(faulty) {}

  /// Reads the whole text again, answers its questions, and compares all its systems with what they were.
  void proveWithin(Revision &revision, const Budget &allowance);
  /// This is the part of that which answers the questions. It marks the revision if it breaks a goal, and sets its
  /// outcome.
  void checkGoals(Revision &revision, LoadedModel &loaded);
  /// Begins the work of certify() in a worker, if there are several jobs. It gives up the text that it had begun
  /// before.
  void beginToCertify(const FoundRepair &repair);
  void ceaseToCertify();
  /// Whether the text that is handed out passes the independent check, where there is one and the budget allows it.
  bool certify(FoundRepair &repair);

private:
  using Outcome = Assessment::Outcome;

  struct Certification {
    bool isDecided = false, isValid = false, isAfterTranslation = false;

    friend void carryMembers(Parcel &parcel, Certification &own) {
      parcel.carry(own.isDecided, own.isValid, own.isAfterTranslation);
    }
  };

  void compareSystems(Revision &revision);
  void compareSystem(Revision &revision, const std::string &system);
  Certification certificationOf(llvm::StringRef text, const Budget &budget) const;
  std::optional<Certification> awaitCertification(llvm::StringRef text);

  FaultyModel &faulty;
  std::map<std::string, std::map<std::string, Verdict>> defaults; ///< The faulty model has these, for each system.
  WorkerPool certifier{1};
  std::string textOfCertifier;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TEXTPROVER_H
