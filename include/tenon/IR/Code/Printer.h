//===- tenon/IR/Code/Printer.h - The IR as text ---------------------------===//

#ifndef TENON_IR_CODE_PRINTER_H
#define TENON_IR_CODE_PRINTER_H

#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// Optional tables that give the printer the names of labels and channels. Without them, it prints numbers.
struct PrintNames {
  const LabelTable *labels = nullptr;
  llvm::function_ref<std::string(uint32_t)> channel = {};
};

/// Returns the symbol or keyword of an operator.
llvm::StringRef spellingOf(Op op);

/// Returns the unit in the format of docs/ir.md. Variables and functions with the same name get suffixes such as `'2`.
/// An expression that is used twice is printed twice.
std::string print(const Unit &unit, const PrintNames &names = {});

/// Returns the text of each statement, with names disambiguated as if all were in one unit.
std::vector<std::string> print(llvm::ArrayRef<const Stmt *> statements, const PrintNames &names = {});

} // namespace tenon::ir

#endif // TENON_IR_CODE_PRINTER_H
