//===- TextGrammar.h - Random texts from a grammar ------------------------===//

#ifndef TENON_TEST_UNIT_TEXTGRAMMAR_H
#define TENON_TEST_UNIT_TEXTGRAMMAR_H

#include "RandomSystems.h"

#include <map>

namespace tenon::test {

/// `$` and a letter stand for one of the letter's texts. The first of each ends the recursion.
using TextGrammar = std::map<char, std::vector<std::string>>;

inline std::string derived(const TextGrammar &grammar, llvm::StringRef text, RandomSystems &random,
                           unsigned depth = 0) {
  std::string result;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '$') {
      result += text[i];
      continue;
    }
    const std::vector<std::string> &texts = grammar.at(text[++i]);
    result += derived(grammar, depth > 4 ? texts.front() : random.pick(texts), random, depth + 1);
  }
  return result;
}

} // namespace tenon::test

#endif // TENON_TEST_UNIT_TEXTGRAMMAR_H
