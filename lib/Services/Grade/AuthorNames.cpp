//===- AuthorNames.cpp - Tells student folders from class sections --------===//

#include "AuthorNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

using NameWords = std::set<std::string>;

/// Splits a name into lowercase runs of letters and runs of digits, after removing a date and time.
static NameWords wordsOfName(StringRef name) {
  static const Regex Date("(20[0-9]{2}[-_.][0-9]{1,2}[-_.][0-9]{1,2}|[0-9]{1,2}[-_.][0-9]{1,2}[-_.]20[0-9]{2}|"
                          "[-_ ]20[0-9]{2}(0[1-9]|1[0-2])[0-3][0-9])([-_ T][0-9]{2}([-_.]?[0-9]{2}){1,2})?([^0-9]|$)");
  auto isLetter = [](char c) { return isAlpha(c) || !isASCII(c); };
  std::string text = StringRef(Date.sub(" \\5", name)).lower();
  NameWords words;
  for (StringRef rest = text; !rest.empty();) {
    StringRef word = isDigit(rest.front()) ? rest.take_while(isDigit) : rest.take_while(isLetter);
    if (!word.empty())
      words.insert(word.str());
    rest = rest.drop_front(std::max<size_t>(word.size(), 1));
  }
  return words;
}

/// Returns the words of a file name that could identify its author. Drops words that describe the assignment (`final`,
/// or those in `ofWork`), and mere version numbers. So `ada_final` gives `ada`, and `draft2` gives nothing.
static NameWords authorWordsOf(StringRef name, const NameWords &ofWork) {
  static const NameWords OfAnyWork =
      wordsOfName("answer attempt backup bak copy draft example examples exercise final first fixed last latest main "
                  "model models new old original part q question second solution src starter submission task template "
                  "test tests try v version");
  NameWords words = wordsOfName(name);
  auto isOfWork = [&](const std::string &word) { return OfAnyWork.contains(word) || ofWork.contains(word); };
  auto isSmall = [](StringRef word) { return word.size() <= 2 && isDigit(word.front()); };
  return std::erase_if(words, isOfWork) > 0 && all_of(words, isSmall) ? NameWords() : words;
}

/// Returns, for each solution in a folder, the words of its name that could identify its author. Words that occur in
/// the names of all the solutions are dropped.
static std::vector<NameWords> authorsIn(const FolderOfSolutions &folder, ArrayRef<StringRef> titles) {
  NameWords ofWork = wordsOfName(join(titles, " ") + " " + folder.name.str());
  std::erase_if(ofWork, [](StringRef word) { return word.size() == 1 || isDigit(word.front()); });
  std::vector<NameWords> authors;
  std::map<std::string, size_t> uses;
  for (const std::string &name : folder.solutions)
    for (const std::string &word : authors.emplace_back(authorWordsOf(name, ofWork)))
      ++uses[word];
  if (authors.size() > 1)
    for (NameWords &words : authors)
      std::erase_if(words, [&](const std::string &word) { return uses[word] == authors.size(); });
  return authors;
}

/// A majority vote decides whether the class is divided into sections. A folder whose solutions have several author
/// names votes for sections if at least half of those names occur in no other folder. A solution without an author
/// name, or outside any folder, votes against. A name that occurs in most folders, and in more than two, is assumed to
/// be the assignment's title and not an author.
std::vector<FolderRole> rolesOfFolders(ArrayRef<FolderOfSolutions> folders, size_t loose, ArrayRef<StringRef> titles) {
  constexpr size_t MaxStudentsWithSameName = 2;
  std::vector<std::vector<NameWords>> authors;
  std::map<NameWords, size_t> uses;
  for (const FolderOfSolutions &folder : folders) {
    const std::vector<NameWords> &found = authors.emplace_back(authorsIn(folder, titles));
    for (const NameWords &author : std::set(found.begin(), found.end()))
      ++uses[author];
  }
  auto isNobody = [&](const NameWords &name) {
    return name.empty() || uses[name] > std::max(MaxStudentsWithSameName, folders.size() / 2);
  };
  std::vector<FolderRole> roles;
  size_t sections = 0, students = loose;
  for (const std::vector<NameWords> &found : authors) {
    size_t named = count_if(found, std::not_fn(isNobody));
    size_t unique = count_if(found, [&](const NameWords &name) { return !name.empty() && uses[name] == 1; });
    roles.push_back(named > 1 ? FolderRole::MaybeSeveralStudents : FolderRole::SingleStudent);
    if (named > 1 && 2 * unique >= found.size())
      ++sections;
    else if (named < found.size())
      ++students;
  }
  // If no folder looks like a student's, a model that does not define the system may also belong to another student.
  auto isUnique = [&](const NameWords &name) { return uses[name] == 1; };
  for (auto [role, found, folder] : zip(roles, authors, folders))
    if (students == 0 && any_of(found, isUnique) &&
        !all_of(authorsIn({folder.name, folder.otherModels}, titles), isNobody))
      role = FolderRole::MaybeSeveralStudents;
  if (sections <= students || 2 * sections < folders.size())
    return roles;
  for (auto [role, found] : zip(roles, authors))
    if (role == FolderRole::MaybeSeveralStudents || (!found.empty() && none_of(found, isNobody)))
      role = FolderRole::ClassSection;
  return roles;
}

} // namespace tenon
