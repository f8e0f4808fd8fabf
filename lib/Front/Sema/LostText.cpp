//===- LostText.cpp - Text that is left out of a model, or misread --------===//

#include "Misreadings.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Rejects a block comment that contains `/*`. Comments do not nest, so one that lacks its `*/` swallows all code up to
/// the end of the next one.
static void refuseNestedCommentStart(const ast::Comment &comment, DiagnosticEngine &diagnostics) {
  StringRef text(comment.range.Start.getPointer(), comment.range.End.getPointer() - comment.range.Start.getPointer());
  auto markAt = [&](size_t offset) {
    return SMRange(SMLoc::getFromPointer(text.data() + offset), SMLoc::getFromPointer(text.data() + offset + 2));
  };
  size_t inner = text.find("/*", 2);
  while (inner != StringRef::npos && !isSpace(text[inner - 1]) && text[inner - 1] != ';') // Skip paths: `a/*.fsp`.
    inner = text.find("/*", inner + 2);
  if (comment.block && inner != StringRef::npos)
    diagnostics.refuse(Warning::RunawayComment, markAt(0), "this comment is not closed before the next one begins")
        .note(markAt(inner), "all the text up to here belongs to it, because comments do not nest")
        .note("close it with `*/`; within it, no other comment counts, not even one that allows this");
}

/// Whether a file ends in an unclosed block comment that contains `=`, `;` or `{`, and so probably hides definitions.
static bool unclosedCommentMayHideCode(const ast::SourceFile *file) {
  if (file->comments.empty() || !file->comments.back().block)
    return false;
  auto [start, end] = file->comments.back().range;
  StringRef text(start.getPointer(), end.getPointer() - start.getPointer());
  return !text.drop_front(2).ends_with("*/") && text.find_first_of("=;{") != StringRef::npos;
}

void refuseSkippedOrMisreadText(ArrayRef<const ast::SourceFile *> files, bool imitatesLtsa,
                                DiagnosticEngine &diagnostics) {
  auto defines = [&](auto isOfKind) {
    return any_of(files, [&](const ast::SourceFile *file) { return any_of(file->definitions, isOfKind); });
  };
  bool hasComponents = defines(IsaPred<ast::ComponentDefinition>);
  // A file that LTSA can read must give LTSA's results, unless a comment has swallowed part of it.
  bool isPlainFsp = !hasComponents && (imitatesLtsa || !defines(IsaPred<ast::GoalDefinition>));
  SmallVector<Warning, 3> refused;
  if (!isPlainFsp)
    refused.push_back(Warning::MissingInclude);
  if (!isPlainFsp || (!imitatesLtsa && any_of(files, unclosedCommentMayHideCode)))
    refused.push_back(Warning::RunawayComment);
  if (hasComponents)
    refused.push_back(Warning::SuspectSign);
  for (const Diagnostic &found : diagnostics.takeSince(0)) {
    const Warning *kind = find_if(refused, [&](Warning one) { return warningName(one) == found.name; });
    if (kind == refused.end())
      diagnostics.add(found);
    else
      diagnostics.refuse(*kind, found.range, found.message).notes = found.notes;
  }
  if (!isPlainFsp)
    for (const ast::SourceFile *file : files)
      for (const ast::Comment &comment : file->comments)
        refuseNestedCommentStart(comment, diagnostics);
}

} // namespace tenon
