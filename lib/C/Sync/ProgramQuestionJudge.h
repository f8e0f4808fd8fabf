//===- ProgramQuestionJudge.h - Whether a patch rests on another question -===//

#ifndef TENON_LIB_C_SYNC_PROGRAMQUESTIONJUDGE_H
#define TENON_LIB_C_SYNC_PROGRAMQUESTIONJUDGE_H

#include "ProgramQuestion.h"

#include "tenon/C/Threads/ThreadSurvey.h"

namespace tenon::seq::sync {

struct QuestionVerdict {
  std::vector<std::string> costs;
  bool isEasier = false;    ///< The patch changes the question, or rests on an easier one.
  bool isUndecided = false; ///< The budget has not sufficed to find that out.
};

/// Surveys the program with these texts of the new version's files. There is no result if they have an error.
using SurveyOfTexts = llvm::function_ref<std::optional<ThreadSurvey>(std::vector<std::string> texts)>;

/// Undoes the changes of the question, and searches again for those goals that the new version does not violate. A
/// patch without such changes costs no search.
QuestionVerdict judgeQuestion(const ProgramVersions &versions, const ThreadSurvey &after, SurveyOfTexts survey);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PROGRAMQUESTIONJUDGE_H
