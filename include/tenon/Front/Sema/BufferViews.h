//===- tenon/Front/Sema/BufferViews.h - Looks into unshared buffers -------===//
//
// A component *looks* into a buffer if it reads `c.length` or `c.item[i]`. The buffer stays a component, with its
// actions and its environment. The look reads a *view*, which is a shared variable that people are not shown. Each step
// of the buffer copies its contents there, so all engines and reductions see what a look depends on.
//
// The functions on a system take time O(leaves² × channels), and linear time if nobody looks.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_BUFFERVIEWS_H
#define TENON_FRONT_SEMA_BUFFERVIEWS_H

#include "tenon/Front/Sema/SystemModel.h"

namespace tenon {

/// Whether the column of a shared variable belongs to a view.
bool isView(const VariableModel &column);

bool looksIntoBuffers(const SystemModel &system);

/// A clause that says why the looks of a system have no meaning in it, or nothing if they have one. They have none if a
/// channel has several buffers or one of another type, if a look follows an action of its step in which the buffer
/// takes part, or if the environment stands for the buffer.
std::string whyLooksUndefined(const SystemModel &system, const Model &model);

/// A clause that names a buffer which the system looks into and lacks, although some component of the model uses it.
/// It is empty if there is none.
std::string whyLooksOutside(const SystemModel &system, const Model &model);

} // namespace tenon

#endif // TENON_FRONT_SEMA_BUFFERVIEWS_H
