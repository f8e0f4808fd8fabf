//===- MessageSource.h - Interfaces over calls and records ------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_INTERFACE_MESSAGESOURCE_H
#define TENON_LIB_ENGINES_INTERFACE_MESSAGESOURCE_H

#include "EnvironmentProgram.h"

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns the operations that the system offers but does not call, or calls but does not offer.
std::vector<LabelId> openOperations(const ProgramSystem &system);

/// Returns the scalar fields of a message, under the names that conditions use: `put_1`, `put_2.id`, `put_result`.
std::vector<ProgramVariable> fieldsOf(llvm::StringRef label, const MessageType &message);

/// Expands the interface to labels with values, such as `put.3.true`. Returns nullopt if a label with a condition has
/// too many values.
std::optional<Lts> expandValueLabels(const LetterAutomaton &automaton, llvm::ArrayRef<LabelUse> uses,
                                     const OpenProgram &program, const std::shared_ptr<LabelTable> &labels);

/// Returns the source of a component that does whatever the interface allows, or the reason why none can be written.
llvm::Expected<std::string> environmentSource(const LetterAutomaton &automaton, llvm::ArrayRef<LabelUse> uses,
                                              const std::string &name, const Model &model, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_MESSAGESOURCE_H
