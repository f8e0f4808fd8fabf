//===- Printer.cpp - AST to source text -----------------------------------===//

#include "tenon/Front/Syntax/Printer.h"

#include "CommentWeaver.h"
#include "DocumentBuilder.h"
#include "Layout.h"

using namespace llvm;
using namespace tenon::layout;

namespace tenon {

constexpr unsigned StandardWidth = 100;

void printSource(const ast::SourceFile &file, const SourceMgr &sources, raw_ostream &os) {
  Renderer renderer(os, StandardWidth);
  CommentWeaver weaver(file, sources.getMemoryBuffer(file.bufferId)->getBuffer());
  for (const ast::Definition *definition : file.definitions) {
    if (definition->continues)
      continue;
    Document document;
    document.hardLine();
    DocumentBuilder(document).printDefinition(*definition);
    if (definition->hasSemicolon && !is_contained(document.loose, ";"))
      document.terminator(";");
    if (!weaver.covers(definition->range)) {
      document.markBroken();
      renderer.render(document);
    } else if (weaver.weave(document, definition->range)) {
      renderer.render(document);
    } else {
      // Tokens that the AST does not keep: LTSA takes any token in place of a `;` behind arguments.
      Gap gap = weaver.skip(definition->range);
      const char *start = definition->range.Start.getPointer();
      renderer.verbatim(StringRef(start, definition->range.End.getPointer() - start), gap);
    }
  }
  renderer.renderGap(weaver.finish());
  renderer.finish();
}

} // namespace tenon
