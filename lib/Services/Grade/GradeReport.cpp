//===- GradeReport.cpp - Grades as text, CSV, JSON and pages --------------===//

#include "tenon/Services/Grade/Grade.h"

#include "tenon/Services/Report/Report.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Format.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"
#include "llvm/Support/ScopedPrinter.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon {

std::string Mark::verdictText() const {
  static constexpr const char *Names[] = {"holds", "violated", "vacuous", "unknown"};
  return Names[static_cast<size_t>(verdict)];
}

std::string Submission::statusText() const {
  static constexpr const char *Names[] = {"passed", "failed", "error", "undecided"};
  return Names[static_cast<size_t>(status)];
}

/// Replaces control characters with spaces, so that submitted names and text cannot break a row or control a terminal.
static std::string sanitizedLine(StringRef text) {
  std::string line = toValidUtf8(text);
  std::ranges::replace_if(
      line, [](char c) { return isASCII(c) && !isPrint(c); }, ' ');
  return line;
}

static std::string pointsText(double points) {
  return to_string(format("%.10g", points));
}

static double maxTotalPoints(const Gradebook &book) {
  double sum = 0;
  for (const Criterion &criterion : book.criteria)
    sum += criterion.points;
  return sum;
}

static std::string statusAndPointsText(const Gradebook &book, const Submission &submission) {
  return submission.marks.empty() && submission.points == 0
             ? submission.statusText()
             : submission.statusText() + ", " + pointsText(submission.points) + " of " +
                   pointsText(maxTotalPoints(book)) + " points";
}

static std::string groupTitle(const Gradebook &book, size_t number) {
  const std::vector<Submission> &group = book.submissionGroups[number];
  return formatv("group {0}: {1}, {2}", number + 1, countWithNoun(group.size(), "submission"),
                 statusAndPointsText(book, group.front()));
}

static std::string counterexampleText(const Mark &mark) {
  std::vector<std::string> parts{
      join(mark.trace, ", "), mark.cycle.empty() ? "" : "then for ever " + join(mark.cycle, ", "), mark.shownReason()};
  if (mark.trace.empty() && mark.cycle.empty() && mark.reasonDescribesFinalState)
    parts.back() = "at the start " + mark.reason;
  erase(parts, "");
  return join(parts, "; ");
}

static std::string studentOrFileName(const Submission &submission) {
  return submission.student.empty() ? submission.file
                                    : submission.student + (submission.id.empty() ? "" : " (" + submission.id + ")");
}

/// Returns the assumptions and remarks that a submission's grade depends on.
static std::vector<std::string> assumptionsAndRemarksOf(const Submission &submission) {
  std::vector<std::string> remarks = submission.remarks;
  if (!submission.assumptions.empty())
    remarks.insert(remarks.begin(), "assumed: " + join(submission.assumptions, "; "));
  return remarks;
}

/// Returns all remarks on a submission: assumptions, grading notes, diagnostics and hints. `owner` is prepended to each
/// remark that has no position in the submitted file.
static std::vector<std::string> remarksOn(const Submission &submission, const Gradebook &book, StringRef owner = "") {
  std::vector<std::string> remarks;
  auto add = [&](const std::string &remark, bool isPlaced = false) {
    remarks.push_back(isPlaced ? remark : owner.str() + remark);
  };
  for_each(assumptionsAndRemarksOf(submission), add);
  if (!submission.reason.empty())
    add(submission.reason);
  for (const PlacedDiagnostic &one : submission.diagnostics) {
    std::string place =
        one.file.empty() ? "" : formatv("{0}:{1}:{2}: ", one.file, one.begin.line, one.begin.column).str();
    add(place + severityName(one.severity).str() + ": " + one.message + (one.name.empty() ? "" : " [" + one.name + "]"),
        !place.empty() && one.file == submission.file);
  }
  for (const GradeHint &hint : submission.hints)
    add(hint.edit.empty() ? formatv("look at line {0}", hint.line).str()
                          : formatv("line {0}: {1}", hint.line, hint.edit).str());
  if (book.hintLevel >= HintLevel::LineToEdit && book.stopReason.empty() &&
      submission.status == Submission::Status::Failed && submission.hints.empty())
    add("no small edit was found that fixes it");
  return remarks;
}

static void writeTable(const Gradebook &book, bool quiet, raw_ostream &os) {
  std::vector<std::vector<std::string>> rows{{"group", "points"}};
  for (const Criterion &criterion : book.criteria)
    rows.back().push_back(criterion.name);
  rows.back().emplace_back(book.modes.byStudent ? "student" : "submission");
  for (auto [number, group] : enumerate(book.submissionGroups))
    for (const Submission &submission : group) {
      if (quiet && submission.status == Submission::Status::Passed)
        continue;
      rows.push_back({std::to_string(number + 1),
                      submission.status == Submission::Status::Undecided ? "?" : pointsText(submission.points)});
      for (size_t i = 0; i < book.criteria.size(); ++i)
        rows.back().push_back(submission.marks.empty() ? submission.statusText() : submission.marks[i].verdictText());
      rows.back().push_back(sanitizedLine(studentOrFileName(submission)));
    }
  std::vector<size_t> widths(rows.front().size() - 1);
  for (const auto &row : rows)
    for (auto [width, cell] : zip(widths, row))
      width = std::max(width, cell.size() + 2);
  for (const auto &row : rows) {
    for (auto [width, cell] : zip(widths, row))
      os << left_justify(cell, width);
    os << row.back() << '\n';
  }
}

void writeGradeText(const Gradebook &book, bool quiet, raw_ostream &os) {
  writeTable(book, quiet, os);
  size_t count = 0, passed = 0;
  for (auto [number, group] : enumerate(book.submissionGroups)) {
    count += group.size();
    bool passes = group.front().status == Submission::Status::Passed;
    passed += passes ? group.size() : 0;
    if (passes && quiet)
      continue;
    std::vector<std::string> lines;
    for (auto [criterion, mark] : zip(book.criteria, group.front().marks))
      if (std::string run = counterexampleText(mark); !run.empty() && !passes)
        lines.push_back(criterion.name + ": " + run);
    for (const Submission &submission : group)
      if (std::string owner = studentOrFileName(submission) + ": "; passes)
        for (const std::string &condition : assumptionsAndRemarksOf(submission))
          lines.push_back(owner + condition);
      else
        append_range(lines, remarksOn(submission, book, owner));
    if (!lines.empty())
      os << '\n' << groupTitle(book, number) << '\n';
    for (const std::string &line : lines)
      os << "  " << sanitizedLine(line) << '\n';
  }
  os << '\n';
  for (const auto &[file, skipped] : book.skippedFiles)
    os << "skipped " << sanitizedLine(file) << ": " << sanitizedLine(skipped.reason) << '\n';
  os << countWithNoun(count, "submission") << " in " << countWithNoun(book.submissionGroups.size(), "group") << ": "
     << passed << " passed\n";
}

/// Quotes a CSV cell, and escapes anything that could start a formula. That includes text after a semicolon, where some
/// spreadsheets split cells.
static std::string csvCell(StringRef text) {
  std::string cell = "\"";
  bool mayBegin = true;
  for (char c : sanitizedLine(text)) {
    if (mayBegin && StringRef("=+-@").contains(c))
      cell += '\'';
    mayBegin = c == ';' || (mayBegin && (c == ' ' || c == '"'));
    cell.append(c == '"' ? 2 : 1, c);
  }
  return cell + '"';
}

void writeGradeCsv(const Gradebook &book, raw_ostream &os) {
  os << (book.modes.byStudent ? "name,id," : "") << "submission,group,status,points";
  for (const Criterion &criterion : book.criteria)
    os << ',' << csvCell(criterion.name);
  os << ",runs,remarks\r\n";
  for (auto [number, group] : enumerate(book.submissionGroups))
    for (const Submission &submission : group) {
      if (book.modes.byStudent)
        os << csvCell(submission.student) << ',' << csvCell(submission.id) << ',';
      os << csvCell(submission.file) << ',' << number + 1 << ',' << submission.statusText() << ','
         << (submission.status == Submission::Status::Undecided ? "" : pointsText(submission.points));
      std::vector<std::string> runs;
      for (auto [criterion, mark] : zip(book.criteria, submission.marks)) {
        os << ',' << mark.verdictText();
        if (std::string run = counterexampleText(mark); !run.empty())
          runs.push_back(criterion.name + ": " + run);
      }
      os << std::string(book.criteria.size() - submission.marks.size() + 1, ',') << csvCell(join(runs, " | ")) << ','
         << csvCell(join(remarksOn(submission, book), " | ")) << "\r\n";
    }
  for (const auto &[file, skipped] : book.skippedFiles)
    if (!book.modes.byStudent)
      os << csvCell(file) << ",,skipped,," << std::string(book.criteria.size() + 1, ',') << csvCell(skipped.reason)
         << "\r\n";
}

static void writeSubmission(const Gradebook &book, const Submission &submission, size_t group, json::OStream &json) {
  auto text = [&](StringRef name, StringRef value) {
    if (!value.empty())
      json.attribute(name, toValidUtf8(value));
  };
  text("file", submission.file);
  text("name", submission.student);
  text("id", submission.id);
  json.attribute("group", group);
  text("status", submission.statusText());
  text("reason", submission.reason);
  if (submission.status != Submission::Status::Undecided)
    json.attribute("points", submission.points);
  json.attributeArray("goals", [&] {
    for (auto [criterion, mark] : zip(book.criteria, submission.marks)) {
      json.objectBegin();
      text("name", criterion.name);
      text("verdict", mark.verdictText());
      if (!counterexampleText(mark).empty())
        writeStringArray(json, "trace", mark.trace);
      if (!mark.cycle.empty())
        writeStringArray(json, "cycle", mark.cycle);
      text("reason", mark.shownReason());
      json.objectEnd();
    }
  });
  writeObjects(json, "hints", submission.hints, [&](const GradeHint &hint) {
    json.attribute("line", hint.line);
    text("edit", hint.edit);
  });
  text("diff", submission.diff);
  if (!submission.assumptions.empty())
    writeStringArray(json, "assumed", submission.assumptions);
  if (!submission.remarks.empty())
    writeStringArray(json, "remarks", submission.remarks);
  writeDiagnostics(submission.diagnostics, json);
}

void writeGradeJson(const Gradebook &book, raw_ostream &os) {
  writeDocument(os, [&](json::OStream &json) {
    json.attribute("exercise", toValidUtf8(book.exercise));
    json.attribute("system", book.system);
    json.attributeArray("goals", [&] {
      for (const Criterion &criterion : book.criteria)
        json.value(json::Object{{"name", toValidUtf8(criterion.name)}, {"points", criterion.points}});
    });
    json.attributeArray("submissions", [&] {
      for (size_t number = 0; number < book.submissionGroups.size(); ++number)
        for (const Submission &submission : book.submissionGroups[number])
          json.object([&] { writeSubmission(book, submission, number + 1, json); });
    });
    json.attributeArray("skipped", [&] {
      for (const auto &[file, skipped] : book.skippedFiles)
        json.value(json::Object{{"file", toValidUtf8(file)},
                                {"reason", toValidUtf8(skipped.reason)},
                                {"may_be_submission", skipped.mayBeSubmission}});
    });
    if (!book.stopReason.empty())
      json.attribute("stopped", book.stopReason);
  });
}

//===----------------------------------------------------------------------===//
// Pages
//===----------------------------------------------------------------------===//

/// The start of each page, by which a later run recognizes the files that it may replace.
static constexpr StringLiteral GradePageSignature =
    R"(<!doctype html><html lang="en"><meta name="generator" content="tenon grade">)";
static constexpr StringLiteral PageHead = R"(
<meta charset="utf-8"><meta name="viewport" content="width=device-width">
<style>
body { font: 17px/1.4 system-ui, sans-serif; margin: 1em 2em }
h1 { font-size: 1.4em } h2 { font-size: 1em; margin: .7em 0 .2em }
summary { border-top: 1px solid #bbb; padding: .4em 0; cursor: pointer }
section { display: flex; flex-wrap: wrap; gap: 0 2em } section > div { flex: 1 20em } section > div + div { flex: 2 30em }
td { padding: 0 1em 0 0; vertical-align: top } p { margin: .2em 0 }
code, pre { font: 15px/1.5 monospace; white-space: pre-wrap; overflow-wrap: anywhere }
.holds { color: #176c2e } .violated, .vacuous { color: #b3261e } li:target { outline: 2px solid #06c }
</style>
)";

static std::string escapedHtml(StringRef text) {
  std::string escaped;
  raw_string_ostream os(escaped);
  printHTMLEscaped(toValidUtf8(text), os);
  return escaped;
}

static void writeSteps(ArrayRef<std::string> steps, const Submission &submission, size_t member, raw_ostream &os) {
  os << "<table>";
  for (const std::string &step : steps) {
    os << "<tr><td><code>" << escapedHtml(step) << "</code><td>";
    for (int line : submission.linesOfAction.at(step))
      os << formatv(R"(<a href="#s{0}-{1}">line {1}</a> )", member, line);
  }
  os << "</table>\n";
}

static void writeSubmissionHtml(const Gradebook &book, const Submission &submission, size_t member, raw_ostream &os) {
  os << (member == 0 ? "<details open>" : "<details>") << "<summary>" << escapedHtml(submission.file)
     << "</summary><section><div>\n";
  for (auto [criterion, mark] : zip(book.criteria, submission.marks)) {
    os << formatv(R"(<h2 class="{0}">{1}: {0}</h2>)", mark.verdictText(), escapedHtml(criterion.name));
    writeSteps(mark.trace, submission, member, os);
    if (!mark.cycle.empty())
      writeSteps(mark.cycle, submission, member, os << "<p>then for ever</p>");
    os << "<p>" << escapedHtml(mark.shownReason()) << "</p>\n";
  }
  os << "</div><div>\n";
  for (const std::string &remark : remarksOn(submission, book))
    os << "<p><b>" << escapedHtml(remark) << "</b></p>\n";
  os << "<ol>\n";
  int number = 0;
  for (StringRef line : split(StringRef(submission.text).rtrim(), "\n")) {
    ++number;
    bool isMarked = any_of(submission.hints, [&](const GradeHint &hint) { return hint.line == number; }) ||
                    any_of(submission.diagnostics, [&](const PlacedDiagnostic &one) {
                      return one.severity == PlacedDiagnostic::Error && one.file == submission.file &&
                             int(one.begin.line) == number;
                    });
    os << formatv("<li id=\"s{0}-{1}\"><code>{2}</code>\n", member, number,
                  isMarked ? "<mark>" + escapedHtml(line) + "</mark>" : escapedHtml(line));
  }
  os << "</ol><pre>" << escapedHtml(submission.diff) << "</pre></div></section></details>\n";
}

static bool isGradePage(const std::string &path) {
  auto start = MemoryBuffer::getFileSlice(path, GradePageSignature.size(), 0);
  return start && (*start)->getBuffer() == GradePageSignature;
}

/// A tag near the top of a page that says a checksum follows at the end. It makes deleting the checksum line detectable
/// as an edit.
static constexpr StringLiteral ChecksumNotice = R"(<meta name="integrity" content="see the last line">)";
static constexpr StringLiteral ChecksumPrefix = "<!-- checksum ";

static std::string withChecksum(StringRef page) {
  return (page + ChecksumPrefix + utohexstr(xxh3_64bits(page)) + " -->\n").str();
}

/// Fails if the file exists and is not an unedited grade page, since replacing or removing it would lose a user's work.
static Error checkSafeToOverwrite(const std::string &path) {
  if (!sys::fs::exists(path))
    return Error::success();
  if (!isGradePage(path))
    return problem("'" + path + "' would be replaced, which 'tenon grade' has not written");
  ErrorOr<std::unique_ptr<MemoryBuffer>> page = MemoryBuffer::getFile(path);
  if (!page)
    return problem("cannot read '" + path + "': " + page.getError().message());
  StringRef text = (*page)->getBuffer();
  if (text.contains(ChecksumNotice) && text != withChecksum(text.rsplit(ChecksumPrefix).first))
    return problem("'" + path + "' was edited after 'tenon grade' wrote it; move it away, or name another folder");
  return Error::success();
}

static Error writeGradePage(const std::string &path, const std::string &title, function_ref<void(raw_ostream &)> body) {
  if (Error error = checkSafeToOverwrite(path))
    return error;
  std::string page;
  raw_string_ostream content(page);
  body(content << GradePageSignature << ChecksumNotice << PageHead
               << formatv("<title>{0}</title><h1>{0}</h1>\n", escapedHtml(title)));
  return writeOutput(path, [&](raw_ostream &os) {
    os << withChecksum(page);
    return Error::success();
  });
}

/// Returns a unique file name for a student's page. The student's name is untrusted, so only ASCII letters and digits
/// are kept.
static std::string pageNameOf(const Submission &submission, StringSet<> &taken) {
  constexpr size_t MaxLength = 60;
  std::string stem = StringRef(submission.id + " " + submission.student).trim().take_front(MaxLength).str();
  std::ranges::replace_if(stem, std::not_fn(isAlnum), '-');
  stem.erase(llvm::unique(stem, [](char a, char b) { return a == '-' && b == '-'; }), stem.end());
  while (!taken.insert(StringRef(stem).lower()).second)
    stem += '_';
  return "student-" + stem + ".html";
}

static std::vector<std::string> earlierPagesIn(StringRef folder) {
  static const Regex PageName("^(group-[0-9]+|student-.*)[.]html$");
  std::vector<std::string> pages;
  std::error_code unread;
  for (sys::fs::directory_iterator entry(folder, unread), end; !unread && entry != end; entry.increment(unread))
    if (PageName.match(sys::path::filename(entry->path())) && isGradePage(entry->path()))
      pages.push_back(entry->path());
  std::ranges::sort(pages);
  return pages;
}

Error prepareGradePages(StringRef folder) {
  if (std::error_code error = sys::fs::create_directories(folder))
    return problem("cannot write '" + folder + "': " + error.message());
  std::vector<std::string> pages = earlierPagesIn(folder);
  pages.push_back((folder + "/index.html").str());
  for (const std::string &page : pages) {
    if (Error error = checkSafeToOverwrite(page))
      return error;
    if (Error error = checkWritable(page))
      return error;
  }
  return Error::success();
}

Error writeGradePages(const Gradebook &book, StringRef folder) {
  if (Error error = prepareGradePages(folder))
    return error;
  // Remove the pages of earlier runs, which could contain hints of a higher level.
  for (const std::string &page : earlierPagesIn(folder))
    if (std::error_code failure = sys::fs::remove(page))
      return problem("cannot remove '" + page + "': " + failure.message());
  std::string index;
  StringSet<> taken;
  // A student's page has no links to other pages and no group number, so that it can be sent to the student as it is.
  for (auto [number, group] : enumerate(book.submissionGroups))
    for (ArrayRef<Submission> rest = group; !rest.empty();) {
      bool isOne = book.modes.byStudent;
      ArrayRef<Submission> members = isOne ? rest.take_front() : rest;
      rest = rest.drop_front(members.size());
      std::string name = isOne ? pageNameOf(members[0], taken) : formatv("group-{0}.html", number + 1).str();
      std::string title = isOne ? studentOrFileName(members[0]) + ": " + statusAndPointsText(book, members[0])
                                : groupTitle(book, number);
      index += formatv("<h2><a href=\"{0}\">{1}</a></h2><p>{2}</p>\n", name, escapedHtml(title),
                       escapedHtml(join(map_range(members, std::mem_fn(&Submission::file)), ", ")));
      if (Error error = writeGradePage((folder + "/" + name).str(), book.system + ", " + title, [&](raw_ostream &os) {
            for (auto [member, submission] : enumerate(members))
              writeSubmissionHtml(book, submission, member, os);
          }))
        return error;
    }
  return writeGradePage((folder + "/index.html").str(), book.system, [&](raw_ostream &os) { os << index; });
}

} // namespace tenon
