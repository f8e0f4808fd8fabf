//===- SuiteReport.cpp - The results of a suite as text, JSON and XML -----===//

#include "Suite.h"

#include "tenon/Services/Report/Report.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Printable.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::driver {

/// The name of each TestCase::Status.
static constexpr StringRef StatusNames[] = {"passed", "failed", "error", "undecided", "skipped", "unchecked"};

static StringRef nameOf(TestCase::Status status) {
  return StatusNames[static_cast<size_t>(status)];
}

static size_t countTestsWithStatus(ArrayRef<TestCase> tests, TestCase::Status status) {
  return count_if(tests, [&](const TestCase &test) { return test.status == status; });
}

ExitCode exitCodeOf(ArrayRef<TestCase> tests) {
  using enum TestCase::Status;
  if (countTestsWithStatus(tests, Error) != 0)
    return ExitCode::BadInput;
  if (countTestsWithStatus(tests, Failed) != 0)
    return ExitCode::Failure;
  return countTestsWithStatus(tests, Undecided) + countTestsWithStatus(tests, Unchecked) != 0 ? ExitCode::Undecided
                                                                                              : ExitCode::Success;
}

void writeTestText(const TestCase &test, bool withTime, raw_ostream &os) {
  bool isGood = test.status == TestCase::Status::Passed || test.status == TestCase::Status::Skipped;
  os << formatv("{0,-9}  {1}  {2}", isGood ? nameOf(test.status).str() : nameOf(test.status).upper(),
                printable(test.path), printable(test.summary));
  if (withTime)
    os << formatv("; {0:F3} s", test.seconds);
  os << '\n';
  if (test.details.empty())
    return;
  for (StringRef line : split(StringRef(test.details).rtrim('\n'), '\n'))
    os << "    " << printable(line, "\t") << '\n';
}

void writeSuiteSummary(ArrayRef<TestCase> tests, raw_ostream &os) {
  os << countWithNoun(tests.size(), "file") << ": ";
  ListSeparator separator;
  for (size_t number = 0; number < std::size(StatusNames); ++number) {
    auto status = static_cast<TestCase::Status>(number);
    if (size_t count = countTestsWithStatus(tests, status); count != 0)
      os << separator << count << ' ' << (status == TestCase::Status::Error ? "with errors" : nameOf(status));
  }
  os << '\n';
}

void writeSuiteJson(ArrayRef<TestCase> tests, ArrayRef<PlacedDiagnostic> diagnostics, double seconds, raw_ostream &os) {
  writeDocument(os, [&](json::OStream &json) {
    writeObjects(json, "tests", tests, [&](const TestCase &test) {
      json.attribute("file", toValidUtf8(test.path));
      json.attribute("status", nameOf(test.status));
      json.attribute("summary", toValidUtf8(test.summary));
      if (test.jsonReport.empty())
        return;
      json.attributeBegin("report");
      json.rawValue(join(split(StringRef(test.jsonReport).rtrim(), '\n'), "\n      "));
      json.attributeEnd();
    });
    writeDiagnostics(diagnostics, json);
    json.attributeObject("run", [&] { json.attribute("seconds", seconds); });
  });
}

std::vector<Alert> alertsOfSuite(ArrayRef<TestCase> tests) {
  using enum TestCase::Status;
  std::vector<Alert> all;
  for (const TestCase &test : tests) {
    append_range(all, test.alerts);
    if (!test.alerts.empty() || test.status == Passed || test.status == Skipped)
      continue;
    PlacedDiagnostic why{test.status == Error ? PlacedDiagnostic::Error : PlacedDiagnostic::Undecided, test.summary};
    append_range(all, alertsOf({}, why, [&](StringRef) { return test.path; }));
  }
  return all;
}

static std::string xmlText(StringRef text, bool isAttribute = false) {
  std::string escaped;
  raw_string_ostream os(escaped);
  printHTMLEscaped(printable(text, "\t\n\r"), os);
  // Escape the white space that XML parsers normalize: any in an attribute, and a carriage return anywhere.
  for (char c : StringRef(isAttribute ? "\r\t\n" : "\r"))
    escaped = join(split(escaped, c), "&#" + std::to_string(c) + ";");
  return escaped;
}

static std::string xmlAttribute(StringRef name, StringRef value) {
  return (" " + name + "=\"" + xmlText(value, /*isAttribute=*/true) + "\"").str();
}

/// Returns the JUnit class name for a path's folder. JUnit tools group cases by class, and treat dots as package
/// separators.
static std::string junitClassNameOf(StringRef path) {
  std::string name = "tenon";
  for (StringRef folder : split(sys::path::parent_path(path), '/'))
    if (!folder.trim('.').empty())
      name += "." + join(split(folder, '.'), "_");
  return name;
}

static void writeJUnitCase(const TestCase &test, raw_ostream &os) {
  constexpr size_t MaxDetailBytes = size_t(1) << 20; // libxml2 refuses texts of ten megabytes.
  // The XML element for each TestCase::Status. An undecided test is an error, so that it cannot look like a pass.
  constexpr StringRef JUnitElementOfStatus[] = {"", "failure", "error", "error", "skipped", "skipped"};
  StringRef element = JUnitElementOfStatus[static_cast<size_t>(test.status)];
  os << "    <testcase" << xmlAttribute("classname", junitClassNameOf(test.path)) << xmlAttribute("name", test.path)
     << xmlAttribute("file", sys::path::remove_leading_dotslash(test.path))
     << formatv(" time=\"{0:F3}\"", test.seconds);
  if (element.empty()) {
    if (test.junitSystemOut.empty())
      os << "/>\n";
    else
      os << ">\n      <system-out>" << xmlText(test.junitSystemOut) << "</system-out>\n    </testcase>\n";
    return;
  }
  os << ">\n      <" << element << xmlAttribute("message", test.summary);
  if (element != "skipped")
    os << xmlAttribute("type", nameOf(test.status));
  // Always give the element a text, since some JUnit tools do not show its message.
  StringRef text = test.details.empty() ? test.summary : test.details;
  os << '>' << xmlText(text.take_front(MaxDetailBytes))
     << (text.size() > MaxDetailBytes ? "\n(The rest is cut off; `tenon check` prints all of it.)" : "") << "</"
     << element << ">\n    </testcase>\n";
}

void writeJUnit(ArrayRef<TestCase> tests, double seconds, raw_ostream &os) {
  using enum TestCase::Status;
  std::string totals = formatv(R"( name="tenon" tests="{0}" failures="{1}" errors="{2}" time="{3:F3}")", tests.size(),
                               countTestsWithStatus(tests, Failed),
                               countTestsWithStatus(tests, Error) + countTestsWithStatus(tests, Undecided), seconds);
  os << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites" << totals << ">\n  <testsuite" << totals
     << " skipped=\"" << countTestsWithStatus(tests, Skipped) + countTestsWithStatus(tests, Unchecked) << "\">\n";
  for (const TestCase &test : tests)
    writeJUnitCase(test, os);
  os << "  </testsuite>\n</testsuites>\n";
}

} // namespace tenon::driver
