//===- tenon/C/Repair/MutationText.h - Mutations as edits of C files ------===//

#ifndef TENON_C_REPAIR_MUTATIONTEXT_H
#define TENON_C_REPAIR_MUTATIONTEXT_H

#include "tenon/C/Repair/MutationRepair.h"

#include <string>
#include <vector>

namespace tenon::seq {

using SourceFile = MutatedFile;

/// How an edit is written. A text may be read as something else where it is put in: the name of a macro has another
/// meaning there, or a macro is half of an expression. The later styles depend less on what stands around.
enum class TextStyle : uint8_t {
  WhereTyped, ///< In the argument or the definition of a macro with parameters.
  AsWritten,  ///< As the program has it elsewhere, by names of macros.
  Expanded,   ///< The added text is written without macros.
  SpelledOut, ///< All of the expression that changes, without macros.
};

/// Returns the files with the repair in them, in their order: the user's text with the mutated expressions changed in
/// place, and nothing else but parentheses that are needed. Code that comes from a macro is changed where the macro is
/// used, by the macro's text with the change. Linear in the text.
std::vector<std::string> applyRepair(const Program &program, llvm::ArrayRef<Mutation> mutations,
                                     const ProgramRepair &repair, llvm::ArrayRef<SourceFile> files,
                                     TextStyle style = TextStyle::AsWritten);

/// Line number of a position, from 1, and the file; nullopt if it is in none of them.
std::optional<std::pair<size_t, unsigned>> lineOf(llvm::SMLoc place, llvm::ArrayRef<SourceFile> files);

} // namespace tenon::seq

#endif // TENON_C_REPAIR_MUTATIONTEXT_H
