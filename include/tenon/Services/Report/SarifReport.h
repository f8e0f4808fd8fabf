//===- tenon/Services/Report/SarifReport.h - Results for code scanning ----===//

#ifndef TENON_SERVICES_REPORT_SARIFREPORT_H
#define TENON_SERVICES_REPORT_SARIFREPORT_H

#include "tenon/Services/Report/Alerts.h"

namespace tenon {

/// Writes a log in SARIF 2.1.0, which has one run with all of Tenon's rules and a result for each alert. The texts may
/// hold any bytes. Files below the current folder are named relative to it, and all others by absolute URIs.
void writeSarif(llvm::ArrayRef<Alert> alerts, llvm::raw_ostream &os);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_SARIFREPORT_H
