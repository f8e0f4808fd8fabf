//===- ContractFiles.h - Included files of contracts ----------------------===//

#ifndef TENON_LIB_FRONT_SEMA_CONTRACTFILES_H
#define TENON_LIB_FRONT_SEMA_CONTRACTFILES_H

#include "tenon/Front/Syntax/Ast.h"

#include "llvm/Support/SourceMgr.h"

#include <vector>

namespace tenon {

/// Moves the definitions of an included file to the end, if it has only contracts and properties, and names a constant,
/// an enumerator or a tag that a later file defines. Included files normally come first, but such a file describes the
/// model that includes it.
void deferContractFiles(std::vector<const ast::Definition *> &definitions, const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_CONTRACTFILES_H
