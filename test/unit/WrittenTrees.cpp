//===- WrittenTrees.cpp - Trees and contexts written out ------------------===//

#include "WrittenTrees.h"

#include "llvm/ADT/Twine.h"

namespace tenon {

TreeId plug(TreeDag &trees, ContextId context, TreeId tree) {
  for (; context != TreeDag::Hole; context = trees.frame(context).outer)
    tree = trees.frame(context).isSum ? trees.sum(tree, trees.frame(context).sibling)
                                      : trees.forward(trees.frame(context).letter, tree);
  return tree;
}

std::string treeText(const TreeDag &trees, TreeId tree, TreeSpelling spelling) {
  const TreeDag::Node &node = trees[tree];
  switch (node.kind) {
  case TreeDag::Kind::Empty:
    return "λ";
  case TreeDag::Kind::Forward: {
    std::string rest = treeText(trees, node.first, spelling);
    return spelling(node.letter).str() + "•" + (trees[node.first].kind == TreeDag::Kind::Sum ? "(" + rest + ")" : rest);
  }
  case TreeDag::Kind::Sum:
    return treeText(trees, node.second, spelling) + " + " + treeText(trees, node.first, spelling);
  }
  return "";
}

std::string contextText(const TreeDag &trees, ContextId context, TreeSpelling spelling) {
  std::string result = "□";
  for (bool isSum = false; context != TreeDag::Hole; context = trees.frame(context).outer) {
    const TreeDag::Frame &frame = trees.frame(context);
    if (frame.isSum)
      result += " + " + treeText(trees, frame.sibling, spelling);
    else
      result = (spelling(frame.letter) + (isSum ? "•(" : "•") + result + (isSum ? ")" : "")).str();
    isSum = frame.isSum;
  }
  return result;
}

} // namespace tenon
