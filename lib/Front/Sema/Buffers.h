//===- Buffers.h - Buffered channels as components ------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_BUFFERS_H
#define TENON_LIB_FRONT_SEMA_BUFFERS_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/Front/Syntax/Ast.h"

namespace tenon {

/// Builds the buffer component between the channels `c` and `c.out`. Its only plain action is `c.clear`. Unused slots
/// hold the least value of the type, so that equal contents give equal states.
std::shared_ptr<const ComponentModel> makeBuffer(const Model &model, uint32_t input, uint32_t output, DataType queue,
                                                 const ast::ChannelDefinition &definition,
                                                 DiagnosticEngine &diagnostics);

/// Says where a buffer's contents are copied to: an element of a mirror, which is the hidden shared variable that
/// `c.length` and `c.item[i]` read (BufferMirrors.h).
struct MirrorPlace {
  ir::VariableRef mirror;
  unsigned copyNumber = 0;
  std::vector<uint32_t> arrayIndices; ///< The position in the mirror's arrays, one for each index of the channel.
};

/// Returns the buffer with each step extended to copy its contents into these places.
ComponentModel withCopiesToMirrors(ComponentModel buffer, llvm::ArrayRef<MirrorPlace> places,
                                   DiagnosticEngine &diagnostics);

/// Renames the columns of a component's shared variable `root`, so that they belong to copy number `copy` of a
/// buffer's mirror variable.
void renameMirrorColumns(ComponentModel &component, llvm::StringRef root, const ir::Variable &mirror, unsigned copy);

/// Returns the source ranges of the steps that read a buffer's contents after a statement that satisfies `isUse`. The
/// buffer takes part in such a step, so it is undefined whether the read sees the change.
std::vector<llvm::SMRange> stepsPeekingAfterBufferUse(const ComponentModel &component,
                                                      llvm::function_ref<bool(const ir::Stmt &)> isUse);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_BUFFERS_H
