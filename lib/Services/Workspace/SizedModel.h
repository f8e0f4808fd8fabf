//===- SizedModel.h - A model at one size ---------------------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEDMODEL_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEDMODEL_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Returns a text such as `N = 4`.
std::string nameOfSize(const Sizes &sizes, int64_t size);

/// Returns how the user would ask the question for these sizes, such as `--every N=1..8`.
std::string everyClauseFor(const Question &question, const Sizes &sizes);

/// Returns how the user would ask the question for the sizes above `size`, such as `--every N=2..`.
std::string everyClauseAbove(const Question &question, const Sizes &sizes, int64_t size);

/// The files of a workspace, analyzed with another value of a constant. SizeReport::store points to one.
struct SizedModel {
  SizedModel(const Workspace &workspace, const Sizes &sizes, int32_t value);

  int32_t size;
  DiagnosticEngine diagnostics;
  std::unique_ptr<Model> model; ///< Null after an error.
};

/// Answers questions of a workspace at one size, with limited work for each. They share what has been lowered.
class SizedChecker {
public:
  struct Outcome {
    std::shared_ptr<const SizedModel> sized;
    std::vector<Answer> answers = {};
    std::vector<Diagnostic> errors = {}, warnings = {};
    Work work = 0;
    /// True if the work has run out, so even an answer with a verdict may lack its run or its review.
    bool ranOutOfWork = false;
  };

  /// With this allowance, only the budget of the workspace ends a search.
  static constexpr Work Unlimited = UINT64_MAX;

  SizedChecker(Workspace &workspace, const Sizes &sizes, int32_t size, bool certifies = false);
  ~SizedChecker();

  /// Answers a question, which must belong to the workspace's own model.
  Outcome ask(const Question &question, Work allowance);

private:
  struct CheckerState;

  std::vector<Answer> answer(Question question);

  Workspace &workspace;
  CheckOptions options;
  std::string title;
  std::shared_ptr<const SizedModel> sized;
  std::unique_ptr<CheckerState> checkerState;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEDMODEL_H
