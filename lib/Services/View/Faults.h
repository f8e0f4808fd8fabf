//===- Faults.h - The faulty lines that a page highlights -----------------===//

#ifndef TENON_LIB_SERVICES_VIEW_FAULTS_H
#define TENON_LIB_SERVICES_VIEW_FAULTS_H

#include "tenon/Services/View/ModelPage.h"

#include "llvm/Support/JSON.h"

namespace tenon {

/// Writes the member `faults`, with the lines that the counterexample of each violated goal blames. A C program has a
/// further entry for each further race.
void writeFaults(llvm::ArrayRef<Answer> results, llvm::json::OStream &json);

/// Writes the member `rejections`, unless there are none.
void writeRejections(llvm::ArrayRef<RejectedEvent> rejections, llvm::json::OStream &json);

} // namespace tenon

#endif // TENON_LIB_SERVICES_VIEW_FAULTS_H
