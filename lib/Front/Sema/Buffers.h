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

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_BUFFERS_H
