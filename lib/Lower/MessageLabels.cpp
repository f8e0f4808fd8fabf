//===- MessageLabels.cpp - Labels that stand for messages -----------------===//

#include "tenon/Lower/MessageLabels.h"

using namespace llvm;

namespace tenon {

std::vector<StringRef> channelsOfMessage(LabelId label, const Model &model,
                                         function_ref<bool(const ChannelModel &, StringRef)> isCalled) {
  std::vector<StringRef> names;
  StringRef text = model.labels->text(label);
  for (size_t dot = text.find('.'); dot != StringRef::npos; dot = text.find('.', dot + 1)) {
    auto fits = [&](const ChannelModel &channel) {
      return isCalled(channel, text.take_front(dot)) && channel.valuesNamed(text.substr(dot + 1));
    };
    if (any_of(model.channels, fits))
      names.push_back(text.take_front(dot));
  }
  return names;
}

} // namespace tenon
