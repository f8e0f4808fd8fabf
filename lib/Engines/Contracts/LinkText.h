//===- LinkText.h - The facts of a link as a property ---------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKTEXT_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKTEXT_H

#include "LinkFacts.h"

namespace tenon {

/// The text of a property as a template, with a gap for each number and each part of a channel's name.
struct LinkPattern {
  static constexpr llvm::StringLiteral Name = "@"; ///< The placeholder for the name of the property.
  enum class Gap : char { Number = '#', FirstPart = '^', LaterPart = '.' };

  /// The text after the first `=`, split at the gaps. Each piece but the last ends with the Gap that follows it.
  std::vector<std::string> fixedPieces;
  std::vector<std::string> gapValues;
};

/// Returns the text of a link's facts as a pattern. Each phase becomes a local process, and each other fact an index of
/// these processes. The pattern has no pieces if the facts allow everything.
LinkPattern patternOf(const LinkFacts &link, llvm::ArrayRef<LabelPath> channelNames);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKTEXT_H
