//===- TranslatedStatements.h - What the statements of bytecode do --------===//

#ifndef TENON_LIB_C_SYNC_TRANSLATEDSTATEMENTS_H
#define TENON_LIB_C_SYNC_TRANSLATEDSTATEMENTS_H

#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/C/Threads/ThreadSurvey.h"

#include <map>

namespace tenon::seq::sync {

/// The statements of a program that Clang has read. Those with the same words in functions of the same name count as
/// one, in this version and in another.
class TranslatedStatements {
public:
  using Key = std::pair<std::string, std::string>; ///< The function, and the words without blanks and comments.
  /// What a statement does itself, or through the library and the headers of the system.
  enum Effect : uint8_t { Asserts = 1, Quits = 2, StartsThread = 4, Stores = 8, CallsOwn = 16 };
  struct Statement {
    llvm::SMRange range;
    unsigned effects = 0;
    unsigned runningCopies = 0; ///< At so many places of the text, some run has got to it.
  };

  TranslatedStatements(const Program &program, const ThreadSurvey &survey);

  /// The key of the statement that has this place. It is empty if there is none.
  Key keyAt(llvm::SMLoc place) const;
  /// A statement without effects stands for one that is not there.
  Statement lookup(const Key &key) const { return all.contains(key) ? all.at(key) : Statement(); }

  std::map<Key, Statement> all;

private:
  std::map<const char *, Key> byEnd;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_TRANSLATEDSTATEMENTS_H
