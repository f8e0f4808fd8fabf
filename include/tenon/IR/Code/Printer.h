//===- tenon/IR/Code/Printer.h - The IR as text ---------------------------===//

#ifndef TENON_IR_CODE_PRINTER_H
#define TENON_IR_CODE_PRINTER_H

#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// Without these, labels and channels are printed as numbers.
struct PrintNames {
  const LabelTable *labels = nullptr;
  llvm::function_ref<std::string(uint32_t)> channel = {};
};

/// The sign or the word of an operator.
llvm::StringRef spellingOf(Op op);

/// The unit as docs/ir.md shows it. Variables and functions that have the same name get `'2` and so on behind it. An
/// expression that is used twice is printed twice.
std::string print(const Unit &unit, const PrintNames &names = {});

/// The lines of each statement, as they would stand in one unit.
std::vector<std::string> print(llvm::ArrayRef<const Stmt *> statements, const PrintNames &names = {});

} // namespace tenon::ir

#endif // TENON_IR_CODE_PRINTER_H
