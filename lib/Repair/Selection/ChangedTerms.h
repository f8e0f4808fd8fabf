//===- ChangedTerms.h - Changes of the question or of the world -----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_CHANGEDTERMS_H
#define TENON_LIB_REPAIR_SELECTION_CHANGEDTERMS_H

#include "tenon/Lower/LoadedModel.h"

namespace tenon {

/// These sentences say what a version of a model changes that no repair would.
struct ChangedTerms {
  std::vector<std::string> ofGoals; ///< A goal, what it is made of, or an assertion is gone or different.
  std::vector<std::string> ofWorld; ///< So is what is `given`, an `initially`, or a type or a set that a goal uses.
  /// So is a constant or a function that an assertion uses. That may be the test, or else what is tested.
  std::vector<std::string> ofAssertions;
};

/// It is no change if a goal that expected a violation no longer does.
ChangedTerms changedTermsOf(LoadedModel &before, LoadedModel &after);

/// Returns the text with the goals of another version in the place of its own, if it has as many.
std::string withGoalsOf(const LoadedModel &other, const LoadedModel &version);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_CHANGEDTERMS_H
