//===- LinkText.h - The facts of a link as a property ---------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_LINKTEXT_H
#define TENON_LIB_ENGINES_CONTRACTS_LINKTEXT_H

#include "LinkFacts.h"

namespace tenon {

/// The text of a property as a template, with a placeholder (gap) for each number and each part of a channel's name.
struct LinkPattern {
  static constexpr llvm::StringLiteral NamePlaceholder = "@"; ///< The placeholder for the name of the property.
  enum class GapKind : char { Number = '#', FirstNamePart = '^', LaterNamePart = '.' };

  /// The property's text after the first `=`, split at the gaps. Each piece but the last ends with the GapKind
  /// character of the gap that follows it.
  std::vector<std::string> fixedPieces;
  std::vector<std::string> gapValues;
};

/// Prints a link's protocol as the template of an FSP property. The OrderOnLink fact gives the local processes, and
/// each other fact an index of these processes. The template is empty if the protocol allows everything.
LinkPattern patternOf(const LinkFacts &link, llvm::ArrayRef<LabelPath> channelNames);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_LINKTEXT_H
