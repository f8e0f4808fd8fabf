//===- ContextualWords.h - Words that are keywords in components only -----===//

#ifndef TENON_LIB_FRONT_SYNTAX_CONTEXTUALWORDS_H
#define TENON_LIB_FRONT_SYNTAX_CONTEXTUALWORDS_H

#include "TokenBuffer.h"

namespace tenon {

/// Gives the words of components, observers and channels their types (see TenonLexer.g4), where one is defined: in FSP
/// none of these places is legal. Within the braces of a component a word is a keyword where a statement begins, unless
/// what follows shows that it is a channel, a label or a variable (`accept?x`, `or = 1`). Linear.
void markComponentWords(TokenBuffer &tokens);

/// The first part of that: the words and signs that come from C, and the words of threads. The
/// `includedTypes` count as if the file defined them.
void markWordsOfC(TokenBuffer &tokens, const llvm::StringSet<> &includedTypes);
/// The same goes for this, which marks the types of containers and options, and the tags of unions.
void markWordsOfData(TokenBuffer &tokens, const llvm::StringSet<> &includedTypes);
/// It also goes for this, which marks each `typedef` and the names that it defines.
void markTypedefs(TokenBuffer &tokens);
/// Adds the words that are still unmarked after all that, and can only be the names of types.
void findIncludedTypes(TokenBuffer &tokens, llvm::StringSet<> &types);

/// The same for a word of MTSA at token `i`, where a definition can begin, and for the members of a spec behind it.
void markControlWord(TokenBuffer &tokens, size_t i);

} // namespace tenon

#endif // TENON_LIB_FRONT_SYNTAX_CONTEXTUALWORDS_H
