//===- StatementCoverage.h - The statements that no run reaches -----------===//

#ifndef TENON_LIB_C_THREADS_STATEMENTCOVERAGE_H
#define TENON_LIB_C_THREADS_STATEMENTCOVERAGE_H

#include "StepMachine.h"

namespace tenon::seq::threads {

/// Lists the functions and statements that the machine has not run so far.
std::vector<Coverage::Gap> findUnreachedCode(const StepMachine &machine, const llvm::SourceMgr &sources);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STATEMENTCOVERAGE_H
