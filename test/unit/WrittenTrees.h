//===- WrittenTrees.h - Trees and contexts written out --------------------===//

#ifndef TENON_TEST_UNIT_WRITTENTREES_H
#define TENON_TEST_UNIT_WRITTENTREES_H

#include "tenon/Core/Lts/Tree.h"

namespace tenon {

/// c[t]. O(depth of the hole), new trees for the frames.
TreeId plug(TreeDag &trees, ContextId context, TreeId tree);

using TreeSpelling = llvm::function_ref<llvm::StringRef(TreeLetter)>;
/// As in the paper, letter by letter: `a•(b•λ + c•λ)`.
std::string treeText(const TreeDag &trees, TreeId tree, TreeSpelling spelling);
std::string contextText(const TreeDag &trees, ContextId context, TreeSpelling spelling);

} // namespace tenon

#endif // TENON_TEST_UNIT_WRITTENTREES_H
