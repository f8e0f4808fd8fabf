//===- Faults.h - The faulty lines that a page highlights -----------------===//

#ifndef TENON_LIB_SERVICES_VIEW_FAULTS_H
#define TENON_LIB_SERVICES_VIEW_FAULTS_H

#include "tenon/Services/View/ModelPage.h"

#include "llvm/Support/JSON.h"

namespace tenon {

/// Writes the JSON member `faults`, with the source lines at fault in the counterexample of each violated goal. Each
/// data race of a C program gets its own entry.
void writeFaults(llvm::ArrayRef<Answer> results, llvm::json::OStream &json);

/// Writes the JSON member `rejections`, with the events at which logs were rejected, unless there are none.
void writeRejections(llvm::ArrayRef<RejectedEvent> rejections, llvm::json::OStream &json);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_FAULTS_H
