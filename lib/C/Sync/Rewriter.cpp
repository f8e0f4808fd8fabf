//===- Rewriter.cpp - Edits that follow the layout of a file --------------===//

#include "Rewriter.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

StringRef Rewriter::lineBefore(const char *place) const {
  StringRef head = textBetween(outline.fileOf({place, 0})->text.begin(), place);
  return head.substr(head.rfind('\n') + 1);
}

/// Returns the rest of the line from `place`, including the line terminator.
StringRef Rewriter::lineAfter(const char *place) const {
  StringRef tail = textBetween(place, outline.fileOf({place, 0})->text.end());
  return tail.take_front(tail.split('\n').first.size() + 1);
}

StringRef Rewriter::indentationAt(const char *place) const {
  return lineBefore(place).take_while(isSpace);
}

static bool isBlankOrComment(StringRef rest) {
  rest = rest.trim();
  return rest.empty() || rest.starts_with("//") || (rest.starts_with("/*") && rest.find("*/") == rest.size() - 2);
}

bool Rewriter::endsLine(const StatementNode &node) const {
  return isBlankOrComment(lineAfter(node.text.end()));
}

static std::string asIndentedLines(ArrayRef<std::string> pieces, StringRef indentation) {
  std::string text;
  for (StringRef code : pieces)
    for (StringRef line : split(code, '\n'))
      text += ((line.empty() ? "" : indentation) + line + "\n").str();
  return text;
}

std::string Rewriter::codeOf(const StatementNode &node) const {
  const char *end = beginsLine(node) && endsLine(node) ? lineAfter(node.text.end()).end() : node.text.end();
  SmallVector<StringRef> lines;
  for (StringRef line : split(textBetween(node.text.begin(), end).rtrim(), '\n')) {
    line.consume_front(indentationAt(node.text.begin()));
    lines.push_back(line.rtrim('\r'));
  }
  return join(lines, "\n");
}

std::string Rewriter::indented(StringRef code, const StatementNode &near) const {
  const StatementNode *outermost = &near;
  while (outermost->parent && outermost->parent->parent)
    outermost = outermost->parent;
  StringRef level = indentationAt(outermost->text.begin());
  std::string text = asIndentedLines(code.str(), level.empty() ? "  " : level);
  text.pop_back();
  return text;
}

std::string Rewriter::freshName(const std::string &wanted) const {
  auto isLetter = [](char c) { return isAlnum(c) || c == '_'; };
  std::string name = wanted;
  auto hasName = [&](const SourceFile &file) {
    for (StringRef rest = file.text; !rest.empty(); rest = rest.drop_while(isLetter).drop_until(isLetter))
      if (rest.take_while(isLetter) == name)
        return true;
    return false;
  };
  for (unsigned number = 2; any_of(outline.files, hasName); ++number)
    name = wanted + std::to_string(number);
  return name;
}

void Rewriter::replace(const StatementNode &node, std::string code) {
  insertBefore(node, std::move(code));
  remove(node);
}

void Rewriter::insertDeclaration(const ast::CFunction &function, ArrayRef<VarId> variables, const std::string &code) {
  const char *start = function.range.Start.getPointer();
  StringRef head = textBetween(outline.fileOf({start, 0})->text.begin(), start), best;
  bool isBestWanted = false;
  for (const ast::CFile &file : outline.frontend.files())
    for (const ast::CExternal &item : file.items) {
      StringRef text = item.declaration && !item.declaration->items.empty() ? textAt(item.declaration->range) : "";
      if (!encloses(head, text) || !isBlankOrComment(lineAfter(text.end())) ||
          textBetween(text.end(), start).contains("#include"))
        continue;
      bool isWanted =
          any_of(variables, [&](VarId id) { return encloses(text, textAt(outline.program.variables[id].range)); });
      if (isWanted || !isBestWanted)
        best = text;
      isBestWanted |= isWanted;
    }
  if (!best.empty())
    return replaceText(lineAfter(best.end()).take_back(0), code + "\n");
  // Insert above any comment that precedes the function.
  while (start > head.begin() && start[-1] == '\n') {
    StringRef line = lineBefore(start - 1), above = textBetween(head.begin(), start);
    if (line.rtrim().ends_with("*/") && above.contains("/*"))
      line = lineBefore(above.substr(above.rfind("/*") + 2).begin());
    if (!line.starts_with("//") && !line.starts_with("/*"))
      break;
    start = line.begin();
  }
  replaceText({start, 0}, code + "\n\n");
}

void Rewriter::insertInclude(const ast::CFunction &function, StringRef header) {
  const char *start = function.range.Start.getPointer();
  StringRef head = textBetween(outline.fileOf({start, 0})->text.begin(), start);
  std::string name = "<" + header.str() + ">";
  const char *place = head.begin();
  for (StringRef line : split(head, '\n')) {
    if (line.starts_with("#include") && line.contains(name))
      return;
    // Insert after the first group of `#include` lines, since later ones may be conditional.
    if (line.starts_with("#include") && (place == head.begin() || place == line.begin()))
      place = line.end() + 1;
  }
  splices.push_back({{place, 0}, "#include " + name + "\n", -1});
}

void Rewriter::layOutInLine(const StatementNode &node, const StatementEdits &plan, int depth, bool needsBraces) {
  auto inLine = [&](StringRef code) {
    StringRef indentation = indentationAt(node.text.begin());
    if (code.contains("//"))
      return StringRef(asIndentedLines(code.str(), indentation)).ltrim().str() + indentation.str();
    return join(map_range(split(code, '\n'), [](StringRef line) { return line.ltrim(); }), " ");
  };
  std::string head = needsBraces ? "{ " : "", tail;
  for (StringRef code : plan.codeBefore)
    head += inLine(code) + " ";
  for (StringRef code : plan.codeAfter)
    tail += " " + inLine(code);
  if (plan.isRemoved && !head.empty())
    head.pop_back();
  splices.push_back({plan.isRemoved ? node.text : node.text.take_front(0), head, depth});
  splices.push_back({node.text.take_back(0), tail + (needsBraces ? " }" : ""), -depth});
}

void Rewriter::layOut(const StatementNode &node, const StatementEdits &plan) {
  int depth = 0;
  for (const StatementNode *at = &node; at; at = at->parent)
    ++depth;
  bool needsBraces = node.parent->kind != StmtSyntaxKind::Block;
  if (!endsLine(node) || !(beginsLine(node) || (needsBraces && beginsLine(*node.parent))))
    return layOutInLine(node, plan, depth, needsBraces);
  StringRef lines = textBetween(lineBefore(node.text.begin()).begin(), lineAfter(node.text.end()).end());
  std::string outer = indentationAt(node.parent->text.begin()).str(), inner = indentationAt(node.text.begin()).str();
  std::string head;
  if (!beginsLine(node)) {
    inner = outer + StringRef(indented(";", node)).drop_back().str();
    lines = textBetween(node.text.begin(), lines.end());
    head = "{\n";
  } else if (needsBraces) {
    StringRef above = lineBefore(lines.begin() - 1).rtrim();
    if (above.contains("//") || !(above.ends_with(")") || above.ends_with("else")))
      head = outer + "{\n";
    else
      replaceText(above.take_back(0), " {");
  }
  head += asIndentedLines(plan.codeBefore, inner) + (beginsLine(node) || plan.isRemoved ? "" : inner);
  splices.push_back({plan.isRemoved ? lines : lines.take_front(0), head, depth});
  splices.push_back(
      {lines.take_back(0), asIndentedLines(plan.codeAfter, inner) + (needsBraces ? outer + "}\n" : ""), -depth});
}

std::optional<FileEdits> Rewriter::finish() {
  for (const auto &[node, plan] : editsOfStatement) {
    // Reject an insertion before or after the braces of a function, branch or loop body, or an `else if`, since no
    // statement can go there.
    if (!node->parent || node->isElseIf ||
        (node->kind == StmtSyntaxKind::Block && node->parent->kind != StmtSyntaxKind::Block))
      return std::nullopt;
    layOut(*node, plan);
  }
  std::ranges::stable_sort(splices, {}, [](const Splice &one) {
    return std::tuple(one.oldText.begin(), one.oldText.size(), one.insertionOrder);
  });
  // Several uses of a macro may ask for the same replacement in its definition.
  auto isSameReplacement = [](const Splice &a, const Splice &b) {
    return !a.oldText.empty() && a.oldText.begin() == b.oldText.begin() && a.oldText.size() == b.oldText.size() &&
           a.newText == b.newText;
  };
  splices.erase(std::unique(splices.begin(), splices.end(), isSameReplacement), splices.end());
  FileEdits edits(outline.files.size());
  for (const Splice &splice : splices) {
    const SourceFile *file = outline.fileOf(splice.oldText);
    if (!file)
      return std::nullopt;
    std::vector<SourceEdit> &own = edits[file - outline.files.data()];
    size_t offset = splice.oldText.begin() - file->text.begin();
    if (!own.empty() && own.back().offset + own.back().length > offset)
      return std::nullopt;
    SmallVector<StringRef> lines;
    for (StringRef line : split(splice.newText, '\n'))
      lines.push_back(line.rtrim('\r'));
    own.push_back({offset, splice.oldText.size(),
                   join(lines, lineAfter(splice.oldText.begin()).ends_with("\r\n") ? "\r\n" : "\n")});
  }
  return edits;
}

} // namespace tenon::seq::sync
