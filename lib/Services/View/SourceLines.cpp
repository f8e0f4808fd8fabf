//===- SourceLines.cpp - Source lines of a page's transitions -------------===//

#include "SourceLines.h"

#include "tenon/Check/Runs/Stepping.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

SMRange rangeOfAction(const SourceState &state, LabelPath label, const LabelTable &labels) {
  if (all_of(state.outgoingActions,
             [&](const SourceState::OutgoingAction &offer) { return offer.range.Start == state.range.Start; }))
    return state.range;
  for (LabelPath rest = label; !rest.empty(); rest = rest.drop_front()) {
    std::optional<LabelId> own = labels.find(rest);
    for (const SourceState::OutgoingAction &offer : state.outgoingActions)
      if (offer.label == own)
        return offer.range;
  }
  return state.range;
}

void writeLines(ArrayRef<SMRange> ranges, const SourceMgr &sources, json::OStream &json) {
  std::vector<uint32_t> files, lines;
  for (SMRange range : ranges) {
    unsigned id = range.isValid() ? sources.FindBufferContainingLoc(range.Start) : 0;
    files.push_back(id);
    lines.push_back(id == 0 ? 0 : sources.FindLineNumber(range.Start, id));
  }
  json.attribute("files", encodeNumbersAsBase64(files));
  json.attribute("lines", encodeNumbersAsBase64(lines));
}

json::Array spanOf(StringRef text, const SourceMgr &sources) {
  SMLoc start = SMLoc::getFromPointer(text.begin());
  unsigned id = sources.FindBufferContainingLoc(start);
  auto [line, column] = sources.getLineAndColumn(start, id);
  size_t begin = toValidUtf8(StringRef(text.begin() - (column - 1), column - 1)).size();
  return json::Array{id, line, begin, begin + toValidUtf8(text).size()};
}

json::Array spansOf(ArrayRef<SMRange> ranges, const SourceMgr &sources) {
  json::Array spans;
  for (SMRange range : ranges) {
    if (sources.FindBufferContainingLoc(range.Start) == 0)
      continue;
    StringRef text(range.Start.getPointer(), static_cast<size_t>(range.End.getPointer() - range.Start.getPointer()));
    for (StringRef part : split(text, '\n'))
      spans.push_back(spanOf(part.rtrim(), sources));
  }
  return spans;
}

} // namespace tenon
