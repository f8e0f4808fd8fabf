//===- DraftConstants.cpp - Naming the numbers in drafted contracts -------===//

#include "DraftConstants.h"

#include "tenon/Engines/Contracts/Drafts.h"
#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// A text split into its numbers and the pieces between them.
struct TextSplitAtNumbers {
  explicit TextSplitAtNumbers(StringRef text) {
    while (!text.empty()) {
      StringRef word = text.take_while([](char c) { return isAlnum(c) || c == '_'; });
      if (word.empty())
        word = text.take_front();
      if (int64_t number = 0; to_integer(word, number, 10)) {
        numbers.push_back(number);
        textBetweenNumbers.emplace_back();
      } else {
        textBetweenNumbers.back() += word;
        words.insert(word);
      }
      text = text.drop_front(word.size());
    }
  }

  std::vector<std::string> textBetweenNumbers{""};
  std::vector<int64_t> numbers;
  StringSet<> words;
};

class NumberGeneralizer {
public:
  NumberGeneralizer(StringRef text, Workspace &workspace, const Question &question)
      : draft(text), workspace(workspace), question(question), source(workspace.model().source),
        symbolicTerms(draft.numbers.size()), constantOffsets(draft.numbers) {
    budget.inherit(workspace.lowering().theBudget());
    budget.limitWork(tuning::MaxContractGeneralizationWork);
  }

  std::string run() {
    for (const ast::Definition *definition : source.definitions)
      if (StringRef name = definition->name.name; isa<ast::ConstDefinition>(definition) && isCandidateConstant(name))
        fitLinearTermsOf(name, source.constants.at(name).number());
    std::string text = draft.textBetweenNumbers.front();
    for (size_t i = 0; i < symbolicTerms.size(); ++i)
      text += expressionAt(i) + draft.textBetweenNumbers[i + 1];
    return text;
  }

private:
  bool isCandidateConstant(StringRef constant) const {
    return source.constants.contains(constant) && source.constants.at(constant).isNumber() &&
           !dependentConstants.contains(constant) && !draft.words.contains(constant);
  }

  std::string draftWithConstantValue(StringRef constant, int64_t value) {
    const SourceMgr &sources = workspace.frontend().sourceManager();
    WorkspaceOptions options = workspace.options();
    options.sema.overrides[constant.str()] = std::to_string(value);
    Workspace other(options, budget);
    if (budget.exceeded() != Budget::Limit::None ||
        !other.frontend().parseText(workspace.text(),
                                    sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier()) ||
        !other.analyze())
      return "";
    for (const auto &entry : other.model().source.constants)
      if (entry.second != source.constants.lookup(entry.first()))
        dependentConstants.insert(entry.first());
    return draftProtocols(other.question(question.system, question.goalKind, question.property), *options.check.engines,
                          other.lowering());
  }

  void fitLinearTermsOf(StringRef constant, int64_t value) {
    std::vector<std::pair<int64_t, std::vector<int64_t>>> samples;
    for (int64_t change : {1, -1, 2, -2})
      if (samples.size() < 2)
        if (TextSplitAtNumbers other(draftWithConstantValue(constant, value + change));
            other.textBetweenNumbers == draft.textBetweenNumbers)
          samples.emplace_back(change, other.numbers);
    for (size_t i = 0; i < symbolicTerms.size() && !samples.empty(); ++i) {
      int64_t slope = (samples.front().second[i] - draft.numbers[i]) / samples.front().first;
      if (slope == 0 || any_of(samples, [&](const auto &sample) {
            return sample.second[i] != draft.numbers[i] + slope * sample.first;
          }))
        continue;
      symbolicTerms[i] += join_items("", slope < 0 ? "-" : "+",
                                     std::abs(slope) == 1 ? "" : std::to_string(std::abs(slope)) + "*", constant);
      constantOffsets[i] -= slope * value;
    }
  }

  std::string expressionAt(size_t i) const {
    std::string sum = symbolicTerms[i];
    if (sum.empty() || constantOffsets[i] != 0)
      sum += (constantOffsets[i] < 0 ? "" : "+") + std::to_string(constantOffsets[i]);
    sum = StringRef(sum).ltrim('+').str();
    StringRef tighter = "*%-";
    bool isOperand = tighter.contains(draft.textBetweenNumbers[i].back()) ||
                     tighter.contains(draft.textBetweenNumbers[i + 1].front());
    return isOperand && sum.find_first_of("+-*") != std::string::npos ? "(" + sum + ")" : sum;
  }

  TextSplitAtNumbers draft;
  Workspace &workspace;
  const Question &question;
  const ModelSource &source;
  Budget budget;
  StringSet<> dependentConstants; ///< The constants that changed when an earlier constant was varied. They are skipped,
                                  ///< since that constant's terms cover them.
  std::vector<std::string> symbolicTerms; ///< The i-th number of the draft equals `symbolicTerms[i]`, such as `+2*N`,
                                          ///< plus `constantOffsets[i]`.
  std::vector<int64_t> constantOffsets;
};

} // namespace

std::string withSymbolicConstants(StringRef draft, Workspace &workspace, const Question &question) {
  return NumberGeneralizer(draft, workspace, question).run();
}

} // namespace tenon
