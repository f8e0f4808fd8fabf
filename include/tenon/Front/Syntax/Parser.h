//===- tenon/Front/Syntax/Parser.h - Source text to AST -------------------===//

#ifndef TENON_FRONT_SYNTAX_PARSER_H
#define TENON_FRONT_SYNTAX_PARSER_H

#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Support/Diagnostics.h"

#include <optional>

namespace tenon {

/// Brackets, `if`s and prefix operators may be nested this deep; deeper input is refused before it is parsed.
constexpr unsigned MaxNesting = 512;

/// An expression or formula may have this many levels (`1+1+1` has two); a deeper one is refused, since later stages
/// follow its structure recursively.
constexpr unsigned MaxExpressionDepth = 2000;

/// How many syntax errors of a file are reported before the rest of it is skipped.
constexpr unsigned MaxSyntaxErrors = 100;

/// Parses one buffer of `sources`, a model in the language of docs/semantics.md.
///
/// Several syntax errors are reported in one call. The result holds the definitions that could be read; it must not
/// be used beyond formatting diagnostics if errors were reported. Bytes over 0x7f may stand in comments, in strings
/// and after the first character of an identifier, whatever their encoding. A NUL byte is an error (a binary file).
/// Time and space are linear in the buffer for FSP without pathological lookahead.
ast::SourceFile parseSource(const llvm::SourceMgr &sources, unsigned bufferId, ast::AstContext &context,
                            DiagnosticEngine &diagnostics);

/// Parses a buffer that lists labels, as they stand between the braces of a set. Outside of square brackets every word
/// is a part of a label, also a number, a keyword and a word in upper case, unless `isSet` knows it. So labels can be
/// typed as Tenon prints them. Returns null after an error.
const ast::LabelSet *parseLabels(const llvm::SourceMgr &sources, unsigned bufferId,
                                 llvm::function_ref<bool(llvm::StringRef)> isSet, ast::AstContext &context,
                                 DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SYNTAX_PARSER_H
