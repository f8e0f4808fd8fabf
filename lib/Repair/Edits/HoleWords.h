//===- HoleWords.h - What a filling can be made of ------------------------===//

#ifndef TENON_LIB_REPAIR_EDITS_HOLEWORDS_H
#define TENON_LIB_REPAIR_EDITS_HOLEWORDS_H

#include "HoleTypes.h"

namespace tenon {

/// What the definitions of a model have written, and a filling may borrow.
struct HoleUsage {
  std::vector<const ast::LabelElement *> actions, channels, callees;
  std::vector<const ast::LabelElement *> builtInCallees; ///< No function has their names, as with those of a mutex.
  std::vector<const ast::Expr *> readings;               ///< These are elements, fields and calls.
};

/// Completes the terms and steps of a hole. It comes with the names in its scope as its terms, the innermost last.
void addHoleWords(Hole &hole, const HoleTypes &types, const HoleUsage &usage);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_HOLEWORDS_H
