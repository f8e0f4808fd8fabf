//===- tenon/Front/Sema/Reanalysis.h - Analyzing a model after an edit ----===//

#ifndef TENON_FRONT_SEMA_REANALYSIS_H
#define TENON_FRONT_SEMA_REANALYSIS_H

#include "tenon/Front/Sema/Sema.h"

namespace tenon {

/// An incremental analyze(), for files that share most syntax nodes with the `earlier` model. Only new or changed
/// components are compiled, unless the edit may affect the rest. The result lacks the passes' warnings about reused
/// components. Both models must have the same options, and the earlier one must outlive the result. Nothing is reused
/// unless SemaOptions::labels is the earlier model's label table.
std::unique_ptr<Model> analyzeAfterEdit(llvm::ArrayRef<const ast::SourceFile *> files, const SemaOptions &options,
                                        DiagnosticEngine &diagnostics, const Model &earlier);

} // namespace tenon

#endif // TENON_FRONT_SEMA_REANALYSIS_H
