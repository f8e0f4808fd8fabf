//===- WrappedLines.cpp - Lines that fit a wide terminal ------------------===//

#include "WrappedLines.h"

using namespace llvm;

namespace tenon {

/// The best blank in the later two thirds of the room, or else the first behind it.
static size_t placeToBreak(StringRef line, size_t room) {
  size_t best = line.find(' ', room);
  std::pair<bool, int> leastCost{true, INT_MAX};
  int depth = 0;
  for (size_t i = 0; i <= room; ++i) {
    depth += StringRef("([{").contains(line[i]) - StringRef(")]}").contains(line[i]);
    if (i < room / 3 || line[i] != ' ')
      continue;
    if (std::pair cost(line[i - 1] != ',' && line[i - 1] != ';', depth); cost <= leastCost) {
      leastCost = cost;
      best = i;
    }
  }
  return best;
}

void writeWrapped(StringRef line, size_t indentation, raw_ostream &os) {
  for (size_t used = 0; !line.empty(); used = indentation) {
    size_t room = MaxTraceLine - used, end = line.size() <= room ? line.size() : placeToBreak(line, room);
    os.indent(used) << line.take_front(end).rtrim() << '\n';
    line = line.substr(end).ltrim();
  }
}

} // namespace tenon
