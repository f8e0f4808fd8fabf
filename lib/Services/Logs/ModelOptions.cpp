//===- ModelOptions.cpp - Options in the comments of a model --------------===//

#include "tenon/Services/Logs/Follow.h"

#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

#include <map>
#include <variant>

using namespace llvm;

namespace tenon::logs {

/// Splits a comment into words, with quotes as in a shell. A backslash is literal, because patterns are full of them.
static Expected<std::vector<std::string>> wordsOfComment(StringRef text) {
  std::vector<std::string> words;
  for (text = text.ltrim(); !text.empty(); text = text.ltrim()) {
    std::string &word = words.emplace_back();
    while (!text.empty() && !isSpace(text.front())) {
      bool isQuote = text.front() == '\'' || text.front() == '"';
      size_t last = isQuote ? text.find(text.front(), 1) : 0;
      if (last == StringRef::npos)
        return problem("a quote is not closed");
      word += isQuote ? text.slice(1, last) : text.take_front();
      text = text.substr(last + 1);
    }
  }
  return words;
}

void FollowOptions::addSessionFields(StringRef names) {
  for (StringRef name : split(names, ','))
    if (!name.empty() && !is_contained(split(sessionFields, ','), name))
      sessionFields += (sessionFields.empty() ? "" : ",") + name.str();
}

Error FollowOptions::addField(StringRef field) {
  StringRef name = field.split('=').first;
  if (any_of(fieldMappings, [&](StringRef earlier) { return earlier.split('=').first == name; }))
    return problem(name + " is given more than once");
  fieldMappings.push_back(field.str());
  return Error::success();
}

static Error parseOptionsComment(StringRef text, FollowOptions &options) {
  const std::map<StringRef, std::variant<bool *, std::string *, std::vector<std::string> *>> targets{
      {"--by", &options.sessionFields},
      {"--field", &options.fieldMappings},
      {"--from-anywhere", &options.startsInAnyState},
      {"--ignore", &options.ignoredActions},
      {"--ignore-others", &options.ignoresUnknownLines},
      {"--merge", &options.mergesLogs},
      {"--null", &options.nullMeaning},
      {"--number", &options.numberedFields},
      {"--pattern", &options.patterns},
      {"--require-end", &options.requiresEnd},
      {"--skew", &options.clockSkew},
      {"--system", &options.system},
      {"--unlogged", &options.unloggedActions}};
  Expected<std::vector<std::string>> words = wordsOfComment(text);
  if (!words)
    return words.takeError();
  for (auto word = words->begin(); word != words->end(); ++word) {
    auto [name, value] = StringRef(*word).split('=');
    auto target = targets.find(name);
    if (target == targets.end()) {
      SmallVector<StringRef> names(make_first_range(targets));
      std::string meant = suggestion(name, names);
      return problem("'" + name + "' is no option that a model can give" +
                     (meant.empty() ? "; these are " + join(names, ", ") : meant));
    }
    bool hasValue = name != *word;
    if (bool *const *flag = std::get_if<bool *>(&target->second)) {
      if (hasValue)
        return problem(name + " takes no value");
      **flag = true;
      continue;
    }
    if (!hasValue && ++word == words->end())
      return problem(name + " needs a value");
    value = hasValue ? value : StringRef(*word);
    if (name == "--by") {
      options.addSessionFields(value);
    } else if (std::string *const *single = std::get_if<std::string *>(&target->second)) {
      if (!std::exchange(**single, value.str()).empty())
        return problem(name + " takes one value, but is given more than once");
    } else if (name == "--field") {
      if (Error error = options.addField(value))
        return problem(name + " " + toString(std::move(error)));
    } else {
      std::get<std::vector<std::string> *>(target->second)->push_back(value.str());
    }
  }
  return Error::success();
}

Error addOptionsFromComments(Frontend &frontend, FollowOptions &options) {
  FollowOptions own;
  const SourceMgr &sources = frontend.sourceManager();
  for (const ast::SourceFile &file : frontend.files())
    for (const ast::Comment &comment : file.comments) {
      const char *begin = comment.range.Start.getPointer();
      StringRef text(begin, comment.range.End.getPointer() - begin);
      text = text.drop_back(comment.block ? 2 : 0).ltrim("/* \t\r\n");
      if (!text.consume_front_insensitive("follow:") || !text.ltrim().starts_with("--"))
        continue;
      if (Error error = parseOptionsComment(text, own))
        return problem(sources.getMemoryBuffer(file.bufferId)->getBufferIdentifier() + ":" +
                       Twine(sources.FindLineNumber(comment.range.Start)) + ": " + toString(std::move(error)));
    }
  for (auto text :
       {&FollowOptions::system, &FollowOptions::sessionFields, &FollowOptions::nullMeaning, &FollowOptions::clockSkew})
    if ((options.*text).empty())
      options.*text = own.*text;
  for (auto flag : {&FollowOptions::mergesLogs, &FollowOptions::ignoresUnknownLines, &FollowOptions::startsInAnyState,
                    &FollowOptions::requiresEnd})
    options.*flag |= own.*flag;
  for (auto names : {&FollowOptions::unloggedActions, &FollowOptions::numberedFields})
    for (const std::string &list : own.*names)
      for (StringRef name : split(list, ','))
        (options.*names).push_back(name.str());
  append_range(options.ignoredActions, own.ignoredActions);
  if (options.patterns.empty()) {
    options.patterns = own.patterns;
    options.arePatternsFromModel = true;
  }
  options.fieldMappingsFromModel = own.fieldMappings;
  return Error::success();
}

} // namespace tenon::logs
