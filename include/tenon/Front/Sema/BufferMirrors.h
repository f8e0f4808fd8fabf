//===- tenon/Front/Sema/BufferMirrors.h - Peeking into unshared buffers ---===//
//
// A component *peeks* into a buffer if it reads `c.length` or `c.item[i]`. The buffer stays a component, with its
// actions and its environment. The peek reads a *mirror*, which is a hidden shared variable. Each step of the buffer
// copies its contents to the mirror, so all engines and reductions see what a peek depends on.
//
// The functions on a system take time O(leaves² × channels), or linear time if no component peeks.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_BUFFERMIRRORS_H
#define TENON_FRONT_SEMA_BUFFERMIRRORS_H

#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Returns true if a column (one field of the state) is part of a mirror, the hidden shared copy of a buffer's
/// contents.
bool isBufferMirrorColumn(const VariableModel &column);

bool peeksIntoBuffers(const SystemModel &system);

/// Explains why the reads of `c.length` or `c.item[i]` (peeks) in a system are undefined, or returns an empty string.
/// They are undefined if a channel has several buffers or one of another type, if a peek follows an action of the
/// buffer in the same step, or if the system is checked against a contract.
std::string whyPeeksUndefined(const SystemModel &system, const Model &model);

/// Returns a message if the system reads the contents of a buffer that it does not contain, although some component of
/// the model uses that buffer. Otherwise returns an empty string.
std::string whyPeekedBufferIsAbsent(const SystemModel &system, const Model &model);

} // namespace tenon

#endif // TENON_FRONT_SEMA_BUFFERMIRRORS_H
