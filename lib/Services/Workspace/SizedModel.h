//===- SizedModel.h - A model at one size ---------------------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEDMODEL_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEDMODEL_H

#include "tenon/Services/Workspace/Workspace.h"

namespace tenon {

/// Returns a text such as `N = 4`.
std::string nameOfSize(const Sizes &sizes, int64_t size);

/// Returns the option or clause with which the user would request this range of N, such as `--every N=1..8`.
std::string everyClauseFor(const Question &question, const Sizes &sizes);

/// Returns the option or clause with which the user would request the values of N above `size`, such as `--every
/// N=2..`.
std::string everyClauseAbove(const Question &question, const Sizes &sizes, int64_t size);

/// The workspace's model, analyzed again with another value of the constant N. SizeReport::counterexampleOwner points
/// to such an object.
struct SizedModel {
  SizedModel(const Workspace &workspace, const Sizes &sizes, int32_t value);

  int32_t size;
  DiagnosticEngine diagnostics;
  std::unique_ptr<Model> model; ///< Null after an error.
};

/// Answers questions about a workspace's model for one value of N, with a work limit for each question. The questions
/// share the lowered systems.
class SizedChecker {
public:
  struct Outcome {
    std::shared_ptr<const SizedModel> sizedModel;
    std::vector<Answer> answers = {};
    std::vector<Diagnostic> errors = {}, warnings = {};
    Work workSpent = 0;
    /// True if the work limit was reached. Even an answer with a verdict may then lack its counterexample or its
    /// vacuity check.
    bool ranOutOfWork = false;
  };

  /// The work limit that lets a search run until the workspace's budget ends.
  static constexpr Work UnlimitedWork = UINT64_MAX;

  SizedChecker(Workspace &workspace, const Sizes &sizes, int32_t size, bool certifies = false);
  ~SizedChecker();

  /// Answers a question, which must belong to the workspace's own model.
  Outcome ask(const Question &question, Work allowance);

private:
  struct CheckerState;

  std::vector<Answer> answerInSizedModel(Question question);

  Workspace &workspace;
  CheckOptions options;
  std::string progressTitle;
  std::shared_ptr<const SizedModel> sizedModel;
  std::unique_ptr<CheckerState> checkerState;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEDMODEL_H
