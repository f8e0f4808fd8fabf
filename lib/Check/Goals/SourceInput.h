//===- SourceInput.h - Building the reference interpreter's input ---------===//

#ifndef TENON_LIB_CHECK_GOALS_SOURCEINPUT_H
#define TENON_LIB_CHECK_GOALS_SOURCEINPUT_H

#include "tenon/Check/Reference/Source.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Builds the reference interpreter's input. The lowering must outlive it. The time is linear in the definitions and
/// the members of named sets.
reference::Source buildInterpreterInput(Lowering &lowering);

/// Returns the definition whose name is at this source range, or null.
const ast::Definition *definitionAt(llvm::SMRange name, const Model &model);

reference::LabelWords wordsOfLabel(LabelId label, const LabelTable &labels);
LabelId labelOfWords(reference::LabelWordsRef words, LabelTable &labels);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_SOURCEINPUT_H
