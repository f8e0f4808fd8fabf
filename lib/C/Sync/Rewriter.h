//===- Rewriter.h - Edits that follow the layout of a file ----------------===//

#ifndef TENON_LIB_C_SYNC_REWRITER_H
#define TENON_LIB_C_SYNC_REWRITER_H

#include "CodeOutline.h"

#include "tenon/Repair/Edits/SourceEdit.h"

#include "llvm/ADT/MapVector.h"

namespace tenon::seq::sync {

/// The edits of each file of a program.
using FileEdits = std::vector<std::vector<SourceEdit>>;

/// Collects insertions and removals of statements, and turns them into text edits with the right indentation, braces
/// and line endings. Multi-line code must be passed as if it began in the first column.
class Rewriter {
public:
  explicit Rewriter(const CodeOutline &outline) : outline(outline) {}

  void insertBefore(const StatementNode &node, std::string code) {
    editsOfStatement[&node].codeBefore.push_back(std::move(code));
  }
  void insertAfter(const StatementNode &node, std::string code) {
    editsOfStatement[&node].codeAfter.push_back(std::move(code));
  }
  void remove(const StatementNode &node) { editsOfStatement[&node].isRemoved = true; }
  void replace(const StatementNode &node, std::string code);
  /// Replaces any part of a file.
  void replaceText(llvm::StringRef part, std::string text) { splices.push_back({part, std::move(text)}); }
  /// Inserts top-level code before a function, and after the last of `variables` that is declared before that function.
  void insertDeclaration(const ast::CFunction &function, llvm::ArrayRef<VarId> variables, const std::string &code);
  /// Includes a standard header before a function, unless its file already does.
  void insertInclude(const ast::CFunction &function, llvm::StringRef header);

  /// Returns the statement's text and trailing comment without their indentation, ready to be inserted elsewhere.
  std::string codeOf(const StatementNode &node) const;
  /// Indents code by one level, in the style of the function that contains `near`.
  std::string indented(llvm::StringRef code, const StatementNode &near) const;
  llvm::StringRef indentationAt(const char *place) const;
  /// Returns a variant of `wanted` that the program does not use.
  std::string freshName(const std::string &wanted) const;

  /// Returns the edits, or nothing if changes overlap or lie outside all files.
  std::optional<FileEdits> finish();

private:
  struct StatementEdits {
    std::vector<std::string> codeBefore, codeAfter;
    bool isRemoved = false;
  };
  struct Splice {
    llvm::StringRef oldText;
    std::string newText;
    int insertionOrder = 0; ///< Insertions at the same position are applied in ascending order of this number.
  };

  llvm::StringRef lineBefore(const char *place) const;
  llvm::StringRef lineAfter(const char *place) const;
  bool beginsLine(const StatementNode &node) const { return lineBefore(node.text.begin()).trim().empty(); }
  bool endsLine(const StatementNode &node) const;
  void layOutInLine(const StatementNode &node, const StatementEdits &plan, int depth, bool needsBraces);
  void layOut(const StatementNode &node, const StatementEdits &plan);

  const CodeOutline &outline;
  llvm::MapVector<const StatementNode *, StatementEdits> editsOfStatement;
  std::vector<Splice> splices;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_REWRITER_H
