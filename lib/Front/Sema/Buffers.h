//===- Buffers.h - Buffered channels as components ------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_BUFFERS_H
#define TENON_LIB_FRONT_SEMA_BUFFERS_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/Front/Syntax/Ast.h"

namespace tenon {

/// The component between two channels of the model, `c` and `c.out`. Its only plain action is `c.clear`. Free places
/// hold the least value, so that equal contents are one state.
std::shared_ptr<const ComponentModel> makeBuffer(const Model &model, uint32_t input, uint32_t output, DataType queue,
                                                 const ast::ChannelDefinition &definition,
                                                 DiagnosticEngine &diagnostics);

/// Where one copy of a view has the contents of a buffer (BufferViews.h).
struct ViewPlace {
  ir::VariableRef view;
  unsigned copy = 0;
  std::vector<uint32_t> positions; ///< One for each index of the channel.
};

/// The same buffer, but each of its steps also stores its contents into these places.
ComponentModel withViews(ComponentModel buffer, llvm::ArrayRef<ViewPlace> places, DiagnosticEngine &diagnostics);

/// Makes the shared variable `root` of a component this copy of a view.
void nameView(ComponentModel &component, llvm::StringRef root, const ir::Variable &view, unsigned copy);

/// The steps that look into a buffer behind a statement that `isUse` picks. The buffer is a partner in such a step, so
/// it may or may not have changed when the step goes on.
std::vector<llvm::SMRange> lateLooksOf(const ComponentModel &component,
                                       llvm::function_ref<bool(const ir::Stmt &)> isUse);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_BUFFERS_H
