//===- HoleSketch.h - A text with holes -----------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_HOLESKETCH_H
#define TENON_LIB_REPAIR_SELECTION_HOLESKETCH_H

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Edits/Fillings.h"
#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon {

/// A text for each hole.
using HoleFilling = std::vector<const Fillings::Text *>;

/// The holes of a file, and a *draft*: the model with an arbitrary filling that compiles.
class HoleSketch {
public:
  explicit HoleSketch(Frontend &frontend);

  /// Finds the holes and makes the draft. Returns false after an error, or at the end of the budget.
  bool read(const SemaOptions &options, const Budget &budget);

  std::string textWith(const HoleFilling &filling) const;
  /// Returns the edit of the draft that gives a hole another text.
  SourceEdit editOfDraft(size_t hole, const Fillings::Text &other) const;
  /// Gives the front end the diagnostics of a filled text, at their places in the text with the holes.
  void adoptDiagnostics(LoadedModel &filled, const HoleFilling &filling);

  Frontend &frontend;
  llvm::StringRef text, file;
  std::deque<Fillings> holes; ///< In source order.
  /// The filling that `draft` has.
  HoleFilling draftFilling;
  std::unique_ptr<LoadedModel> draft;

private:
  bool locateHoles(SemaOptions options);
  bool makeDraft(const SemaOptions &options, const Budget &budget);
  size_t offsetOf(size_t hole, const HoleFilling &filling) const;
  llvm::SMLoc originOf(llvm::SMLoc place, const llvm::SourceMgr &filled, const HoleFilling &filling) const;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_HOLESKETCH_H
