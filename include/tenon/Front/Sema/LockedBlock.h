//===- tenon/Front/Sema/LockedBlock.h - Statements under a lock -----------===//

#ifndef TENON_FRONT_SEMA_LOCKEDBLOCK_H
#define TENON_FRONT_SEMA_LOCKEDBLOCK_H

#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

/// What `synchronized` does once it has its lock. As a Statement, it is a Block with `hasStep`, whose children are
/// these members. It never stands within one step.
struct LockedBlock {
  StatementRef body;
  /// This step follows the body on each way out of it, even a jump from within an atomic action.
  StatementRef release;
  /// If it is not null, a Return goes on with this step after the release. It returns the value that the body has kept.
  StatementRef handOver;

  /// There is none if the statement is anything else.
  static std::optional<LockedBlock> of(const Statement &statement) {
    if (statement.kind != Statement::Kind::Block || !statement.hasStep)
      return std::nullopt;
    const std::vector<StatementRef> &parts = statement.children;
    return LockedBlock{parts[0], parts[1], parts.size() > 2 ? parts[2] : nullptr};
  }

  StatementRef asStatement() const {
    auto statement = std::make_shared<Statement>();
    statement->range = body->range;
    statement->hasStep = true;
    statement->children = {body, release};
    if (handOver)
      statement->children.push_back(handOver);
    return statement;
  }
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_LOCKEDBLOCK_H
