//===- tenon/Lower/MessageLabels.h - Labels that stand for messages -------===//

#ifndef TENON_LOWER_MESSAGELABELS_H
#define TENON_LOWER_MESSAGELABELS_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns the beginnings of a label that name a channel, if the rest is a value of it: `p.c` for `p.c.1`, and nothing
/// for `c.close`. `isCalled` says whether a channel goes by a name, since compositions rename channels. It takes time
/// for each channel of the model and each dot of the label.
std::vector<llvm::StringRef>
channelsOfMessage(LabelId label, const Model &model,
                  llvm::function_ref<bool(const ChannelModel &, llvm::StringRef)> isCalled);

} // namespace tenon

#endif // TENON_LOWER_MESSAGELABELS_H
