//===- tenon/Support/LabelPath.h - The names and numbers in a label -------===//
//
// The path of `phil[0].eat` has the three parts `phil`, `0` and `eat`. The values of a message are the last parts of
// its path; Lower/Channels/ChannelNames.h says for one system where they begin.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_LABELPATH_H
#define TENON_SUPPORT_LABELPATH_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"

#include <optional>
#include <string>

namespace tenon {

/// One dot-separated part of a label: a name or a decimal number. It does not own its text.
class PathPart {
public:
  explicit PathPart(llvm::StringRef text);

  llvm::StringRef text() const { return {characters, length}; }
  bool isNumber() const { return hasOnlyDigits; }
  /// Returns the value of a number, or nullopt for a name or a number that needs more than 64 bits.
  std::optional<int64_t> number() const;

  friend bool operator==(const PathPart &a, const PathPart &b) { return a.text() == b.text(); }

private:
  const char *characters;
  uint32_t length;
  bool hasOnlyDigits;
};

using LabelPath = llvm::ArrayRef<PathPart>;
using PathBuffer = llvm::SmallVector<PathPart, 6>;

/// Parses a dotted label such as `phil.0.eat`. The parts point into `text`.
PathBuffer readPath(llvm::StringRef text);

/// Prints a path as traces and JSON have it: `phil.0.eat`.
std::string dottedText(LabelPath path);
/// Prints a path as the source writes it: `phil[0].eat`.
std::string sourceName(LabelPath path);

PathBuffer joinedPath(LabelPath front, LabelPath back);
/// Returns the parts that are not numbers: `phil` and `eat` for `phil.0.eat`.
PathBuffer wordsOfPath(LabelPath path);

/// Drops the trailing numbers of a path: `car.1.enter` for `car.1.enter.3`.
LabelPath upToLastWord(LabelPath path);
/// Returns the last part that is not a number, such as `enter`. Empty if there are only numbers.
llvm::StringRef lastWordOf(LabelPath path);

/// Tests for a prefix of whole parts: `a.b.c` starts with `a.b` and with itself, but `a.bc` does not.
inline bool startsWith(LabelPath path, LabelPath front) {
  return path.take_front(front.size()) == front;
}

inline bool endsWith(LabelPath path, LabelPath back) {
  return path.take_back(back.size()) == back;
}

/// Compares part by part: numbers by value before names, and names by bytes. A proper prefix comes first. Returns <0, 0
/// or >0.
int comparePaths(LabelPath a, LabelPath b);

} // namespace tenon

#endif // TENON_SUPPORT_LABELPATH_H
