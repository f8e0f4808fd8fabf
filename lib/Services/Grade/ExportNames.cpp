//===- ExportNames.cpp - What Moodle and Canvas put into file names -------===//

#include "ExportNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

#include <cmath>
#include <map>
#include <set>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Moodle: NAME_ID_assignsubmission_file_OWN
//===----------------------------------------------------------------------===//

/// Parses a file name from a Moodle export. Splits at the first `_assign`, because the rest is the student's own file
/// name. The ID is empty for Moodle's default group of ungrouped students.
static std::optional<FileOwner> moodleOwnerOf(StringRef entry) {
  static const Regex Mark("_assign(submission|feedback)_[a-z]+_?(.*)$");
  SmallVector<StringRef, 3> match;
  if (!entry.contains("_assign") || !Mark.match(entry, &match))
    return std::nullopt;
  StringRef prefix = entry.take_front(match[0].begin() - entry.begin());
  auto [name, id] = prefix.rsplit('_');
  if (!all_of(id, isDigit))
    std::tie(name, id) = std::pair(prefix, "");
  FileOwner owner{FileOwner::Source::Moodle, "", join(split(name, "_"), " "), id.str(), match[2].str()};
  owner.studentKey = id.empty() ? owner.name : owner.id;
  owner.isFeedback = match[1] == "feedback";
  return owner;
}

//===----------------------------------------------------------------------===//
// Canvas: NAME_ID_UPLOAD_OWN (OWN is the original file name, and LATE may precede ID), or NAME_ID_text.html
//===----------------------------------------------------------------------===//

static constexpr StringLiteral AnonymousName = "anon";

namespace {

/// One possible parse of a Canvas file name, NAME_ID_UPLOAD_FILE. There are several if the student's name ends with a
/// number or the original file name begins with one.
struct CanvasNameParse {
  FileOwner owner;
  uint64_t id = 0;
  bool isRepeatedUpload =
      false; ///< True if Canvas has appended a number to the file name (`a-1.lts`), as it does for a repeated upload.
  bool hasDateAsId = false;
  bool hasAnonymousId = false; ///< True if the ID is an anonymous code, which identifies the student instead of a name.
};

/// Detects parses of Canvas file names that contradict each other: one ID with two student names, or two files of a
/// student with the same upload number.
class CanvasConflictDetector {
public:
  void add(const CanvasNameParse &reading) {
    studentNamesOfId[reading.owner.id].insert(reading.owner.name);
    ++parseCountOfUpload[{reading.owner.studentKey, reading.owner.canvasUploadNumber}];
  }
  /// Returns true if no other parse contradicts `reading`, and its ID is not a date. `reading` must have been passed to
  /// add().
  bool isConsistent(const CanvasNameParse &reading) const {
    const FileOwner &owner = reading.owner;
    return !reading.hasDateAsId && studentNamesOfId.at(owner.id).size() == 1 &&
           (owner.canvasUploadNumber == 0 || parseCountOfUpload.at({owner.studentKey, owner.canvasUploadNumber}) == 1);
  }

private:
  std::map<std::string, std::set<std::string>> studentNamesOfId;
  std::map<std::pair<std::string, uint64_t>, size_t> parseCountOfUpload;
};

} // namespace

/// Returns true if the field at `place` is a date such as 20261001, or part of one such as 2026_10_01 or 1_10_2026.
static bool isPartOfDate(ArrayRef<StringRef> fields, size_t place) {
  static const Regex Whole("^20[0-9][0-9](0[1-9]|1[0-2])(0[1-9]|[12][0-9]|3[01])$");
  static const Regex Parts("^(20[0-9][0-9]_[01]?[0-9]_[0-3]?[0-9]|[0-3]?[0-9]_[0-3]?[0-9]_20[0-9][0-9])([^0-9]|$)");
  for (size_t first = place < 2 ? 0 : place - 2; first <= place; ++first)
    if (Parts.match(join(fields.drop_front(first).take_front(3), "_")))
      return true;
  return Whole.match(fields[place]);
}

/// Parses the `_`-separated fields of a Canvas file name with `fields[place]` as the student's ID. Returns nullopt
/// unless an upload number, `text.html` or `link.html` follows that field.
static std::optional<CanvasNameParse> parseCanvasNameWithIdAt(ArrayRef<StringRef> fields, size_t place,
                                                              std::string name) {
  static const Regex Again("-[0-9]+([.][^.]*)$");
  CanvasNameParse reading;
  FileOwner &owner = reading.owner;
  bool isTyped = place + 2 == fields.size() && is_contained({"text.html", "link.html"}, fields.back());
  if (!isTyped && !(place + 2 < fields.size() && to_integer(fields[place + 1], owner.canvasUploadNumber, 10)))
    return std::nullopt;
  std::string own = join(fields.drop_front(place + 2), "_");
  owner.source = FileOwner::Source::Canvas;
  owner.name = name.empty() ? AnonymousName.str() : std::move(name);
  owner.id = fields[place];
  owner.studentKey = owner.name + "/" + owner.id;
  owner.originalName = Again.sub("\\1", own);
  reading.isRepeatedUpload = owner.originalName != own;
  reading.hasDateAsId = isPartOfDate(fields, place);
  return reading;
}

/// Parses a name from anonymous grading, where Canvas writes `anon` and a five-character code instead of the name and
/// ID.
static std::optional<CanvasNameParse> parseAnonymousCanvasName(ArrayRef<StringRef> fields) {
  constexpr size_t AnonymousIdLength = 5;
  fields = fields.drop_front(size_t(fields.front() == "LATE"));
  if (fields.size() < 2 || fields[0] != AnonymousName || fields[1].size() != AnonymousIdLength ||
      !all_of(fields[1], isAlnum))
    return std::nullopt;
  std::optional<CanvasNameParse> reading = parseCanvasNameWithIdAt(fields, 1, "");
  if (reading)
    reading->hasAnonymousId = true;
  return reading;
}

/// Returns the possible parses of a Canvas file name, NAME_ID_UPLOAD_FILE. The ID must lie in the first run of numeric
/// fields that fits, because the student chooses the rest. NAME may be missing if the leading numbers look like a
/// Canvas ID and upload number.
static std::vector<CanvasNameParse> canvasParsesOf(StringRef entry) {
  static const Regex Nameless("^[1-9][0-9]{2,}_([1-9][0-9]{2,}_|(text|link)[.]html$)");
  constexpr size_t MaxParsesPerName = 8;
  SmallVector<StringRef> all;
  entry.split(all, '_');
  ArrayRef<StringRef> fields = all;
  if (std::optional<CanvasNameParse> reading = parseAnonymousCanvasName(fields))
    return {*reading};
  std::vector<CanvasNameParse> readings;
  auto addReading = [&](size_t place, ArrayRef<StringRef> name) {
    std::optional<CanvasNameParse> reading = parseCanvasNameWithIdAt(fields, place, join(name, " "));
    if (!reading || !to_integer(fields[place], reading->id, 10))
      return false;
    readings.push_back(std::move(*reading));
    return true;
  };
  for (size_t i = 1; i + 1 < fields.size() && readings.size() < MaxParsesPerName; ++i) {
    bool isLate = i > 1 ? fields[i - 1].equals_insensitive("late") : fields[0] == "LATE";
    if (addReading(i, fields.take_front(i - size_t(isLate))) ? isLate : !readings.empty())
      break;
  }
  if (Nameless.match(entry))
    addReading(0, {});
  return readings;
}

/// Returns the logarithm of the median of the nonzero numbers, if there are any.
static std::optional<double> logOfMedian(std::vector<uint64_t> numbers) {
  erase(numbers, 0);
  std::ranges::sort(numbers);
  return numbers.empty() ? std::nullopt : std::optional(std::log(double(numbers[numbers.size() / 2])));
}

/// Keeps one parse for each ambiguous Canvas file name. Canvas numbers users and uploads sequentially, so the best
/// parse has numbers close to those in the unambiguous names. If all names are ambiguous, a small number is assumed to
/// be part of the student's name.
static void keepBestParses(std::vector<std::vector<CanvasNameParse>> &entries) {
  constexpr uint64_t MinPlausibleCanvasNumber = 100;
  CanvasConflictDetector clashes;
  std::set<std::string> sureOwners;
  std::vector<uint64_t> ids, uploads;
  for (const std::vector<CanvasNameParse> &readings : entries)
    for (const CanvasNameParse &reading : readings) {
      clashes.add(reading);
      if (readings.size() > 1)
        continue;
      sureOwners.insert(reading.owner.studentKey);
      ids.push_back(reading.id);
      uploads.push_back(reading.owner.canvasUploadNumber);
    }
  std::optional<double> typicalId = logOfMedian(ids), typicalUpload = logOfMedian(uploads);
  auto distance = [](uint64_t number, std::optional<double> typical) {
    return number != 0 && typical ? std::abs(std::log(double(number)) - *typical) : 0;
  };
  auto doubts = [&](const CanvasNameParse &reading) {
    uint64_t upload = reading.owner.canvasUploadNumber,
             least = std::min({reading.id, upload ? upload : reading.id, MinPlausibleCanvasNumber});
    return std::tuple(!sureOwners.contains(reading.owner.studentKey), !clashes.isConsistent(reading),
                      std::max(distance(reading.id, typicalId), distance(upload, typicalUpload)),
                      MinPlausibleCanvasNumber - least);
  };
  for (std::vector<CanvasNameParse> &readings : entries)
    if (readings.size() > 1)
      readings = {*std::ranges::min_element(readings, {}, doubts)};
}

/// Returns true if the entries look like a Canvas export: the students with consistent parses outnumber the other
/// possible submissions. If all parses give the same student name, which is suspicious (`lab_1_ID_gate.lts`), each ID
/// must also have at most one model.
static bool isCanvasExport(ArrayRef<NamedEntry> entries, ArrayRef<std::vector<CanvasNameParse>> chosen) {
  CanvasConflictDetector clashes;
  for (const std::vector<CanvasNameParse> &readings : chosen)
    for (const CanvasNameParse &reading : readings)
      clashes.add(reading);
  std::set<std::string> names;
  std::map<std::string, size_t> models;
  size_t others = 0;
  for (auto [entry, readings] : zip(entries, chosen))
    if (readings.empty() || !clashes.isConsistent(readings.front()) || moodleOwnerOf(entry.name)) {
      others += size_t(entry.mayBeSubmission);
    } else {
      names.insert(readings.front().hasAnonymousId ? readings.front().owner.studentKey : readings.front().owner.name);
      models[readings.front().owner.studentKey] += size_t(entry.definesSystem && !readings.front().isRepeatedUpload);
    }
  return models.size() > others &&
         (names.size() > 1 || all_of(make_second_range(models), [](size_t count) { return count <= 1; }));
}

std::vector<std::optional<FileOwner>> exportedOwners(ArrayRef<NamedEntry> entries) {
  std::vector<std::vector<CanvasNameParse>> readings;
  for (const NamedEntry &entry : entries)
    readings.push_back(canvasParsesOf(entry.isFile ? entry.name : ""));
  keepBestParses(readings);
  bool isCanvas = isCanvasExport(entries, readings);
  std::vector<std::optional<FileOwner>> owners;
  for (auto [entry, chosen] : zip(entries, readings))
    owners.push_back(isCanvas && !chosen.empty() ? chosen.front().owner : moodleOwnerOf(entry.name));
  return owners;
}

} // namespace tenon
