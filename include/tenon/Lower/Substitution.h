//===- tenon/Lower/Substitution.h - Whether a lowering follows its source -===//

#ifndef TENON_LOWER_SUBSTITUTION_H
#define TENON_LOWER_SUBSTITUTION_H

namespace tenon {

class Lowering;

/// Returns true if a lowering builds the systems as written: it keeps their properties, and substitutes no definition.
bool isUnmodifiedLowering(Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_SUBSTITUTION_H
