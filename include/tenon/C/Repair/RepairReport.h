//===- tenon/C/Repair/RepairReport.h - Reports on repairs of C ------------===//

#ifndef TENON_C_REPAIR_REPAIRREPORT_H
#define TENON_C_REPAIR_REPAIRREPORT_H

#include "tenon/C/Repair/TestRepair.h"
#include "tenon/Repair/Selection/MutationReport.h"

namespace tenon {

/// Returns the diff that turns the files into these texts.
std::string diffOfProgram(llvm::ArrayRef<seq::SourceFile> files, llvm::ArrayRef<std::string> texts);

/// Builds the report for a program. The report refers to the texts of the files.
MutationReport reportOf(const seq::Program &program, const seq::MutationRepairResult &result,
                        llvm::ArrayRef<seq::SourceFile> files, const seq::MutationRepairOptions &options,
                        const Budget &budget);
MutationReport reportOf(const seq::Program &program, const seq::TestRepairResult &result,
                        llvm::ArrayRef<seq::SourceFile> files, const Budget &budget);

} // namespace tenon

#endif // TENON_C_REPAIR_REPAIRREPORT_H
