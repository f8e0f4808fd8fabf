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

/// Returns true if the column of a shared variable belongs to a mirror.
bool isMirror(const VariableModel &column);

bool peeksIntoBuffers(const SystemModel &system);

/// Explains why a system's peeks are undefined, or returns an empty string. They are undefined if a channel has several
/// buffers or one of another type, if a peek follows an action of the buffer in the same step, or if the environment
/// takes the buffer's place.
std::string whyPeeksUndefined(const SystemModel &system, const Model &model);

/// Returns a phrase that names a buffer which the system peeks into but does not contain, although some component of
/// the model uses it. Returns an empty string if there is none.
std::string whyPeeksOutside(const SystemModel &system, const Model &model);

} // namespace tenon

#endif // TENON_FRONT_SEMA_BUFFERMIRRORS_H
