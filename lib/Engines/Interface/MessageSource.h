//===- MessageSource.h - Interfaces over calls and records ------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_INTERFACE_MESSAGESOURCE_H
#define TENON_LIB_ENGINES_INTERFACE_MESSAGESOURCE_H

#include "EnvironmentProgram.h"

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The operations that the system offers and does not call, or calls and does not offer.
std::vector<LabelId> openOperations(const ProgramSystem &system);

/// The single values of a message as conditions call them: `put_1`, `put_2.id`, `put_result`.
std::vector<ProgramVariable> fieldsOf(llvm::StringRef label, const MessageType &message);

/// The interface over labels with values, `put.3.true`. Nothing if a label with a condition has too many.
std::optional<Lts> overValueLabels(const LetterAutomaton &automaton, llvm::ArrayRef<LabelUse> uses,
                                   const OpenProgram &program, const std::shared_ptr<LabelTable> &labels);

/// A component that does what the interface allows. Fails with the reason why none can be written.
llvm::Expected<std::string> messageEnvironment(const LetterAutomaton &automaton, llvm::ArrayRef<LabelUse> uses,
                                               const std::string &name, const Model &model, TermContext &terms);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_MESSAGESOURCE_H
