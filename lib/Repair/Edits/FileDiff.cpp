//===- FileDiff.cpp - Diffs that apply to files on disk -------------------===//

#include "tenon/Repair/Edits/FileDiff.h"

#include "tenon/Repair/Edits/SourceEdit.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

std::string diffOfFiles(ArrayRef<FileChange> files) {
  std::string current = realPathOf(".");
  StringRef folder = current;
  SmallString<32> wayUp;
  for (const FileChange &file : files) {
    std::string real = file.before == file.after ? "" : realPathOf(file.path);
    for (; !real.empty() && !isWithin(real, folder); folder = sys::path::parent_path(folder))
      sys::path::append(wayUp, "..");
  }
  std::string all;
  for (const FileChange &file : files) {
    std::string real = realPathOf(file.path);
    StringRef name = real.empty() ? file.path : StringRef(real).substr(folder.size()).ltrim('/');
    FileEncoding encoding = file.encoding.value_or(savedEncodingOf(file.path));
    auto asSaved = [&](StringRef text) {
      return encodedText(withSavedLineEnds(file.path, text), withoutUtf16(encoding));
    };
    std::string diff = unifiedDiff(asSaved(file.before), asSaved(file.after), name);
    // Add notes to the diff header after a tab, where `patch` ignores them.
    if (!diff.empty() && !wayUp.empty())
      diff.insert(diff.find('\n'), ("\t(apply in " + wayUp + ")").str());
    if (!diff.empty() && encoding != withoutUtf16(encoding))
      diff.insert(diff.find('\n'), "\t(convert the file from UTF-16 to UTF-8 first)");
    all += diff;
  }
  return all;
}

} // namespace tenon
