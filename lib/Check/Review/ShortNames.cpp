//===- ShortNames.cpp - Names of components in traces ---------------------===//

#include "ShortNames.h"

#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Returns all spellings of a name that omit some kinds of qualifiers: prefixes, sharing, composites or arguments.
static std::set<std::string> abbreviationsOf(StringRef name) {
  constexpr unsigned Prefix = 1, Sharing = 2, Composite = 4, Arguments = 8;
  std::vector<std::pair<unsigned, StringRef>> pieces;
  while (!name.empty()) {
    unsigned kind = name.front() == '{' ? Sharing : isUpper(name.front()) ? Composite : Prefix;
    size_t end = name.find_first_of(kind == Composite ? "(." : ":");
    if (end != StringRef::npos && name[end] == '(')
      end = name.find('.', name.find(')', end));
    if (end == StringRef::npos)
      break;
    pieces.emplace_back(kind, name.take_front(end + (kind == Sharing ? 2 : 1)));
    name = name.drop_front(pieces.back().second.size());
  }
  pieces.emplace_back(0, name.split('(').first);
  pieces.emplace_back(Arguments, name.substr(name.find('(')));
  std::set<std::string> spellings;
  for (unsigned omitted = 0; omitted < 2 * Arguments; ++omitted) {
    std::string text;
    for (auto [kind, piece] : pieces)
      if (!(kind & omitted))
        text += piece;
    spellings.insert(text);
  }
  return spellings;
}

StringMap<std::string> shortNames(ArrayRef<StringRef> names) {
  StringMap<std::string> shortest;
  StringMap<unsigned> bearers;
  for (StringRef name : names)
    if (shortest.try_emplace(name, name).second)
      for (const std::string &spelling : abbreviationsOf(name))
        ++bearers[spelling];
  for (auto &entry : shortest)
    for (const std::string &spelling : abbreviationsOf(entry.getKey()))
      if (bearers[spelling] == 1 && spelling.size() < entry.second.size())
        entry.second = spelling;
  return shortest;
}

} // namespace tenon
