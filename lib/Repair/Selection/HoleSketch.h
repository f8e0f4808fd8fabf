//===- HoleSketch.h - A text with holes -----------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_HOLESKETCH_H
#define TENON_LIB_REPAIR_SELECTION_HOLESKETCH_H

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Edits/Fillings.h"
#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon {

/// The replacement text chosen for each hole (`??`), in source order.
using HoleFilling = std::vector<const Fillings::Candidate *>;

/// The holes of a file, and a *draft*: the model with an arbitrary filling that compiles.
class HoleSketch {
public:
  explicit HoleSketch(Frontend &frontend);

  /// Finds the holes and makes the draft. Returns false after an error, or at the end of the budget.
  bool findHolesAndMakeDraft(const SemaOptions &options, const Budget &budget);

  std::string filledText(const HoleFilling &filling) const;
  /// Returns the edit of the draft model that replaces the text in hole number `hole` with `other`.
  SourceEdit editOfDraft(size_t hole, const Fillings::Candidate &other) const;
  /// Copies the diagnostics of a filled model to `frontend`, with their positions mapped back to the text with holes.
  void adoptDiagnostics(LoadedModel &filled, const HoleFilling &filling);

  Frontend &frontend;
  llvm::StringRef text, file;
  std::deque<Fillings> holes; ///< The candidate texts for each hole, in source order.
  /// The filling that `draft` has.
  HoleFilling draftFilling;
  std::unique_ptr<LoadedModel> draft;

private:
  bool locateHoles(SemaOptions options);
  bool makeDraft(const SemaOptions &options, const Budget &budget);
  size_t offsetOf(size_t hole, const HoleFilling &filling) const;
  llvm::SMLoc locationInSketch(llvm::SMLoc place, const llvm::SourceMgr &filled, const HoleFilling &filling) const;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_HOLESKETCH_H
