//===- tenon/Services/Report/SarifReport.h - Results for code scanning ----===//

#ifndef TENON_SERVICES_REPORT_SARIFREPORT_H
#define TENON_SERVICES_REPORT_SARIFREPORT_H

#include "tenon/Services/Report/Alerts.h"

namespace tenon {

/// Writes a SARIF 2.1.0 log with a single `run`, which lists all of Tenon's rules and has one result per alert. The
/// alerts' texts need not be valid UTF-8. Files below the current folder get relative URIs, and all others absolute
/// ones.
void writeSarif(llvm::ArrayRef<Alert> alerts, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_SARIFREPORT_H
