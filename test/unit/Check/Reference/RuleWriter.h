//===- RuleWriter.h - Random texts from a table of rules ------------------===//

#ifndef TENON_TEST_UNIT_REFERENCE_RULEWRITER_H
#define TENON_TEST_UNIT_REFERENCE_RULEWRITER_H

#include "SourceChoices.h"

#include "llvm/Support/SaveAndRestore.h"

#include "llvm/ADT/StringRef.h"

#include <map>

namespace tenon::test::source {

/// `$x` stands for one of the texts of x. The first two of them end the nesting. `^i` declares a number and `^m` a
/// record for the rest of the text, and `@i` and `@m` use one.
using TextRules = std::map<char, std::vector<llvm::StringRef>>;

class RuleWriter {
public:
  RuleWriter(const TextRules &rules, uint64_t seed) : rules(rules), choices(seed) {}

  std::string expand(llvm::StringRef text, int depth) {
    llvm::SaveAndRestore outer(variables);
    std::string result, declared;
    for (size_t i = 0; i < text.size(); ++i) {
      if (text[i] == '$') {
        const std::vector<llvm::StringRef> &texts = rules.at(text[++i]);
        result += expand(depth > choices.between(1, 4) ? texts[choices.below(2)] : choices.pick(texts), depth + 1);
      } else if (text[i] == '^') {
        result += declared = text[++i] + std::to_string(++names);
      } else if (text[i] == '@') {
        const std::vector<std::string> &known = variables[text[++i]];
        result += !known.empty() ? choices.pick(known) : text[i] == 'm' ? "last" : std::to_string(choices.below(3));
      } else {
        result += text[i];
      }
      if (text[i] == ']' && !declared.empty()) {
        variables[declared.front()].push_back(declared);
        declared.clear();
      }
    }
    return result;
  }

private:
  const TextRules &rules;
  Choices choices;
  std::map<char, std::vector<std::string>> variables;
  unsigned names = 0;
};

} // namespace tenon::test::source

#endif // TENON_TEST_UNIT_REFERENCE_RULEWRITER_H
