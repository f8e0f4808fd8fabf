//===- tenon/Lower/Substitution.h - Whether a lowering follows its source -===//

#ifndef TENON_LOWER_SUBSTITUTION_H
#define TENON_LOWER_SUBSTITUTION_H

namespace tenon {

class Lowering;

/// Whether its systems are those that the source describes, with their properties and without any substitute().
bool followsSource(Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_SUBSTITUTION_H
