//===- tenon/Core/Formats/LabelNames.h - Labels of other tools ------------===//
//
// A label of FSP is a row of parts with dots between them: names that begin with a small letter or `_`, and numbers.
// Other tools call their actions what they like: `snd(1,true)`, `a|b`, `SEND !1`. Here both are translated.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_FORMATS_LABELNAMES_H
#define TENON_CORE_FORMATS_LABELNAMES_H

#include "tenon/Core/Lts/Alphabet.h"
#include "tenon/Support/Diagnostics.h"
#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringMap.h"

#include <memory>
#include <optional>
#include <string>

namespace tenon {

/// Returns the label for an action of another tool, after applying canonicalName(). A name that FSP can spell stays as
/// it is, and so does an accept label `@NAME`. Other names change as follows:
///
/// * arguments become parts: `snd(1,true)` is `snd.1.true`, and so is `snd !1 !true`;
/// * the actions of a multi-action are joined by `_and`: `a|b(2)` is `a._and.b.2`;
/// * a part that FSP cannot spell gets `_` in front: `Send` is `_Send`, `when` is `_when`, `01` is `_01`; and
/// characters
///   that cannot be in a name become `_x` and two hexadecimal digits: `f(x)` as an argument is `_f_x28x_x29`;
/// * what has no such structure (unbalanced brackets, `f()`) is one part as a whole.
///
/// The label can always be spelled and is never `tau`. Texts without dots that have none of these escapes in them
/// differ in their labels if they differ in more than blanks and the notation of arguments.
std::string importedLabel(llvm::StringRef written);

/// How writers spell labels.
enum class LabelStyle {
  Plain, ///< As they are: `snd.1.true`.
  Mcrl2, ///< `snd(1,true)`.
  Cadp,  ///< `snd !1 !true`; in Aldebaran the silent step is `i`.
};

/// A text in the notation of mCRL2 or CADP that importedLabel() takes to this label: `snd(1,true)` for `snd.1.true`.
/// The label itself if there is none.
std::string exportedLabel(LabelPath path, LabelStyle style = LabelStyle::Mcrl2);
std::string styledLabel(const Alphabet &alphabet, Action action, LabelStyle style);

/// The actions of one file as labels; two actions never become the same label unnoticed.
class ImportedLabels {
public:
  ImportedLabels(std::shared_ptr<LabelTable> labels, DiagnosticEngine &diagnostics)
      : table(std::move(labels)), diagnostics(diagnostics) {}

  /// Returns the label of an action; `tau` is silent. If another action of the file already has that label, it reports
  /// an error at `range` and returns nullopt. An action that was seen before costs only a look-up.
  std::optional<LabelId> intern(llvm::StringRef text, llvm::SMRange range);

private:
  std::shared_ptr<LabelTable> table;
  DiagnosticEngine &diagnostics;
  llvm::StringMap<LabelId> known;
  llvm::DenseMap<LabelId, llvm::StringRef> textOf;
};

} // namespace tenon

#endif // TENON_CORE_FORMATS_LABELNAMES_H
