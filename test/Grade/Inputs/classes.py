"""usage: classes.py FIRST-SEED COUNT

Makes random classes, and grades each as a folder and as a ZIP archive. A wrong model gets stuck after an action that
only its author has, so the run in a row tells whose files were graded. Each student has to come out once, and each
file has to be graded or named. TENON_RUNS replaces the count.
"""
import dataclasses
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys

from zips import Style, packed

TASK = "Fan = (on -> off -> Fan).\ncheck deadlockfree Fan;\n"
FIRST = ["Ada", "Bob", "Cy", "Dee", "Zoë", "Jürgen", "Jörgen", "李", "O'Neil", "Ann-Kathrin", "J.", ".", "Late"]
LAST = ["Example", "Sample", "Müller", "van Test", "Ødegård", "Jr.", "100%"]
GROUPS = ["red", "blue", "team", "group", "lab_a", "late"]


@dataclasses.dataclass
class Student:
    name: str
    id: str
    own_action: str  # It is empty if the model is right.


class Course:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.students, self.files, self.strays = [], {}, []
        self.all_pass = self.chance(0.3)
        self.size = self.random.randint(2, 7)
        self.random.choice([self.moodle, self.canvas, self.plain, self.anonymous, self.sections])()
        wrapper = self.random.choice(["", "", "class/", "term_2026_10_01/lab 2/"])
        for litter in self.random.sample([".DS_Store", "Thumbs.db", "__MACOSX/._x.lts", ".git/HEAD"], self.random.randrange(3)):
            self.files[self.random.choice(["", wrapper]) + "\0" + litter] = b"\0"
        self.files = {name.replace("\0", "") if "\0" in name else wrapper + name: text for name, text in self.files.items()}

    def chance(self, share):
        return self.random.random() < share

    def date(self):
        year, month, day = self.random.randint(2025, 2026), self.random.randint(9, 12), self.random.randint(1, 28)
        forms = ["{}_{:02}_{:02}", "{2:02}_{1:02}_{0}", "{2}_{1}_{0}", "{}{:02}{:02}_1200", "{}-{:02}-{:02}"]
        return self.random.choice(forms).format(year, month, day)

    def people(self):
        return self.random.sample([f"{first} {last}" for first in FIRST for last in LAST], self.size)

    def numbers(self, count):
        """A platform counts, so the numbers of one course are near each other."""
        start = 10 ** self.random.randint(2, 6)
        return [str(number) for number in self.random.sample(range(start, 2 * start), count)]

    def style(self):
        pick = self.random.choice
        wide = pick([(), ("size",), ("size", "packed"), ("offset",), ("size", "packed", "offset", "end"), ("end",)])
        # libarchive refuses a program before the entries if their offsets are in ZIP64.
        before = b"" if "offset" in wide or "end" in wide else pick([b"", b"#!/bin/sh\n"])
        return Style(wide=wide, slash=pick("/\\"), folders=self.chance(0.5), stored=self.chance(0.3), streamed=self.chance(0.3),
                     names=pick(["utf-8", "cp437", "extra"]), before=before, comment=pick([b"", b"x" * 30]))

    def enroll(self, name, number=""):
        """Returns the model of a new student."""
        action = "" if self.all_pass or self.chance(0.3) else f"own{len(self.students)}"
        self.students.append(Student(name, number, action))
        return f"Fan = (on -> {action} -> STOP).\n" if action else "Fan = (on -> off -> Fan).\n"

    def uploads(self, model):
        """Returns a student's files under the names that the student has chosen."""
        name = self.random.choice(["fan", "fan", f"fan_{self.date()}", f"{self.date()}_fan", "2_fan", "lab_2_1_fan", "Ada_11_assignsubmission_file_fan"])
        files = {name + self.random.choice([".lts", ".fsp", ".txt"]): model.encode()}
        if self.chance(0.3):
            files = {name + ".lts": b'include "part.lts"\n||Fan = (Motor).\n', "part.lts": model.replace("Fan", "Motor").encode()}
        if self.chance(0.3):
            files["report.pdf"] = b"%PDF"
        return {"work.zip": packed(files.items(), self.style())} if self.chance(0.2) else files

    def add_stray(self):
        if len(self.students) > 3 and self.chance(0.3):
            self.strays.append(self.random.choice(["stray.lts", ".fan.lts", "by mail.txt"]))
            self.files[self.strays[0]] = TASK.encode()

    def moodle(self):
        names = [f"Group {n}" for n in range(self.size)] if self.chance(0.3) else self.people()
        ending = self.random.choice(["_/", "/", "_"])
        owners = list(zip(names + names[:1], self.numbers(self.size + 1))) + [("Default group", "")] * self.chance(0.3)
        sections = ["monday/", "friday/"] if self.chance(0.2) else [""]
        for name, number in owners:
            prefix = self.random.choice(sections) + "_".join(filter(None, [name, number, "assignsubmission_file"])) + ending
            self.files.update({prefix + own: text for own, text in self.uploads(self.enroll(name, number)).items()})
        self.add_stray()

    def canvas(self):
        names = ["".join(filter(str.isalnum, name.lower())) for name in self.people()]
        groups = self.random.sample([f"{group}_{n}" for group in GROUPS for n in (1, 2, 12)], self.size)
        share, uploads = self.random.choice([0, 0.5, 1]), iter(self.numbers(40))
        for name, group, number in zip(names, groups, self.numbers(self.size)):
            name = group if self.chance(share) else name
            prefix = f"{name}{'_LATE' * self.chance(0.2)}_{number}"
            for own, text in self.uploads(self.enroll(name.replace("_", " "), number)).items():
                # The layout is what most names say, so only one student imitates another platform.
                own = own.replace("assignsubmission", "copy") if len(self.students) != 4 else own
                self.files[f"{prefix}_{next(uploads)}_{own}"] = text
        self.add_stray()

    def anonymous(self):
        uploads = iter(self.numbers(40))
        for _ in range(self.size):
            code = "".join(self.random.choices("abXY0123456789", k=5))
            prefix = f"{'LATE_' * self.chance(0.2)}anon_{code}"
            for own, text in self.uploads(self.enroll("anon", code)).items():
                self.files[f"{prefix}_{next(uploads)}_{own.replace('assignsubmission', 'copy')}"] = text
        self.add_stray()

    def sections(self):
        self.size += 2
        form = self.random.choice(["{}", "fan_{}", "lab 2 {}", "{}_" + self.date()])
        people = self.random.sample([name for name in FIRST if name != "."], self.size)
        for place, name in enumerate(map(form.format, people)):
            section = ["monday", "group 2", "friday.pm"][place // 2 % 3]
            self.files[f"{section}/{name}{self.random.choice(['.lts', '/fan.lts'])}"] = self.enroll(name).encode()

    def plain(self):
        date = self.date()
        for place, person in enumerate(self.people()):
            forms = [person, f"{person}_{date}_fan", f"{person}_{self.date()}_fan", f"lab_{date}_{person}", f"lab_2_1_{person}", "." + person]
            name = f"{person}_7_8_fan" if place == 3 else self.random.choice(forms)
            model, kind = self.enroll(name), self.random.choice(["file", "folder", "archive"])
            # A student may have passed off one file as that of an export.
            files = {own.replace("assignsubmission", "copy") if place else own: text for own, text in self.uploads(model).items()}
            if kind == "file":
                self.files[name + ".lts"] = model.encode()
            elif kind == "folder":
                self.files.update({f"{name}/{own}": text for own, text in files.items()})
            else:
                self.files[name + ".zip"] = packed(files.items(), self.style())


def mistakes(course, path):
    done = subprocess.run(["tenon", "grade", "task.fsp", path, "--by-student", "--format=json", "--jobs=1", "--timeout=1000"], capture_output=True)
    report = json.loads(done.stdout)
    rows = report.get("submissions", [])
    found = sorted((row.get("name", ""), row.get("id", ""), row["status"], row["goals"][0].get("trace", [""])[-1] if row["goals"] else "") for row in rows)
    wanted = sorted((one.name, one.id, "failed" if one.own_action else "passed", one.own_action) for one in course.students)
    if found != wanted:
        yield f"the rows are {found}, and not {wanted}"
    named = [entry["file"] + "/" for entry in rows + report.get("skipped", [])]
    for name in course.files:
        file = f"{path}/{name}/"
        if not any(file.startswith(other) or other.startswith(file) for other in named):
            yield f"nothing is said of {name}"
    missed = [entry["file"].split("/")[-1] for entry in report.get("skipped", []) if entry["may_be_submission"]]
    if missed != course.strays:
        yield f"it has missed {missed}, and not {course.strays}"
    code = 1 if any(one.own_action for one in course.students) else 3 if course.strays else 0
    if done.returncode != code:
        yield f"the exit code is {done.returncode}, and not {code}"


def main(first, count):
    pathlib.Path("task.fsp").write_text(TASK)
    seeds, wrong = range(first, first + int(os.environ.get("TENON_RUNS") or count)), 0
    for seed in seeds:
        course = Course(seed)
        shutil.rmtree("in", ignore_errors=True)
        for name, content in course.files.items():
            path = pathlib.Path("in", name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
        entries = course.random.sample(list(course.files.items()), len(course.files))
        pathlib.Path("in.zip").write_bytes(packed(entries, course.style()))
        found = [f"seed {seed}, {path}: {mistake}" for path in ("in", "in.zip") for mistake in mistakes(course, path)]
        if found:
            print(*found, *course.files, sep="\n  ")
            wrong += 1
    print(f"{wrong} of {len(seeds)} classes are wrong")
    return wrong > 0


sys.exit(main(*map(int, sys.argv[1:])))
