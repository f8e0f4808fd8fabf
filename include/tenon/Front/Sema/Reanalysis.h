//===- tenon/Front/Sema/Reanalysis.h - Analyzing a model after an edit ----===//

#ifndef TENON_FRONT_SEMA_REANALYSIS_H
#define TENON_FRONT_SEMA_REANALYSIS_H

#include "tenon/Front/Sema/Sema.h"

namespace tenon {

/// An incremental analyze(), for files that share most of their definitions' syntax nodes with an `earlier` model. The
/// passes run only on new components, unless something has changed that the others depend on. So the passes' warnings
/// about reused components are missing. Both models must have the same options. The earlier model must outlive the
/// result, and is reused only if the options have its label table.
std::unique_ptr<Model> analyzeAfterEdit(llvm::ArrayRef<const ast::SourceFile *> files, const SemaOptions &options,
                                        DiagnosticEngine &diagnostics, const Model &earlier);

} // namespace tenon

#endif // TENON_FRONT_SEMA_REANALYSIS_H
