//===- SourceInput.h - What the reference interpreter gets of a model -----===//

#ifndef TENON_LIB_CHECK_GOALS_SOURCEINPUT_H
#define TENON_LIB_CHECK_GOALS_SOURCEINPUT_H

#include "tenon/Check/Reference/Source.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// The lowering has to outlive the result. The time is linear in the definitions and the members of the named sets.
reference::Source sourceOf(Lowering &lowering);

/// The definition whose name stands at this place, or null.
const ast::Definition *definitionAt(llvm::SMRange name, const Model &model);

reference::Words wordsOfLabel(LabelId label, const LabelTable &labels);
LabelId labelOfWords(reference::WordsRef words, LabelTable &labels);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_SOURCEINPUT_H
