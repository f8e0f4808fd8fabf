//===- LoadedModel.cpp - A model with its front end and lowering ----------===//

#include "tenon/Lower/LoadedModel.h"

#include "tenon/Support/PrintedDiagnostics.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

LoadedModel::LoadedModel(StringRef text, StringRef file, const SemaOptions &options, const Budget &budget,
                         decltype(Frontend::overlay) overlay) {
  ownedFrontend.overlay = std::move(overlay);
  if (ownedFrontend.parseText(text, file))
    model = ownedFrontend.analyze(options);
  if (model)
    ownedLowering = std::make_unique<Lowering>(*model, ownedFrontend.diagnosticEngine(), budget, options.language);
}

StringRef LoadedModel::text() const {
  const SourceMgr &sources = ownedFrontend.sourceManager();
  return sources.getMemoryBuffer(sources.getMainFileID())->getBuffer();
}

std::vector<const ast::Definition *> LoadedModel::definitions() const {
  std::vector<const ast::Definition *> result;
  for (const ast::SourceFile &file : ownedFrontend.files())
    append_range(result, file.definitions);
  return result;
}

const ast::Definition *LoadedModel::definitionOf(StringRef name) const {
  for (const ast::SourceFile &file : ownedFrontend.files())
    for (const ast::Definition *definition : file.definitions)
      if (file.bufferId == ownedFrontend.sourceManager().getMainFileID() && !definition->given &&
          definition->name.name == name &&
          isa<ast::ProcessDefinition, ast::ComponentDefinition, ast::CompositeDefinition>(definition))
        return definition;
  return nullptr;
}

Error LoadedModel::describeFailure(const LoweringFailure &cause) const {
  const DiagnosticEngine &diagnostics = const_cast<Frontend &>(ownedFrontend).diagnosticEngine();
  if (!diagnostics.hasErrors() && cause.isLimit())
    return createStringError(make_error_code(std::errc::operation_canceled), cause.reason);
  return make_error<PrintedDiagnostics>(diagnostics);
}

StringRef definitionName(StringRef componentName) {
  StringRef name = componentName.take_until([](char c) { return c == '('; });
  return name.substr(name.find_last_of(":.") + 1); // Without a separator, npos + 1 wraps to 0.
}

} // namespace tenon
