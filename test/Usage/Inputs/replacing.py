"""replacing.py TENON: a file that is replaced keeps its owner and its links, and no version of it is lost."""
import os
import pathlib
import resource
import subprocess
import sys

TENON = sys.argv[1]
UNTIDY, TIDY = "Fan=(spin->Fan).\n", "Fan = (spin -> Fan).\n"
model = pathlib.Path("fan.fsp")


def tenon(*words, **how):
    return subprocess.run([TENON, *words], capture_output=True, text=True, **how)


def drafts():
    return list(pathlib.Path().glob(".tenon-*"))


def test_owner_and_permissions():
    model.chmod(0o640)
    if os.geteuid() == 0:
        os.chown(model, 1234, 1235)
    before = model.stat()
    assert tenon("fmt", "-i", model).returncode == 0
    after = model.stat()
    assert model.read_text() == TIDY
    assert (after.st_uid, after.st_gid, after.st_mode) == (before.st_uid, before.st_gid, before.st_mode)


def test_hard_link():
    model.write_text("Fan=(spin      ->      Fan).\n")
    os.link(model, "twin.fsp")
    assert tenon("fmt", "-i", model).returncode == 0
    assert model.samefile("twin.fsp") and model.read_text() == TIDY


def test_link_to_nothing():
    os.symlink("later.fsp", "early.fsp")
    assert tenon("fmt", model, "-o", "early.fsp").returncode == 0
    assert os.path.islink("early.fsp") and pathlib.Path("later.fsp").read_text() == TIDY


def test_failed_write():
    done = tenon("fmt", "-i", model, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (5, 5)))
    assert done.returncode == 2 and "File too large" in done.stderr, done
    assert model.read_text() == UNTIDY


def save_in_place(text):
    model.write_text(text)


def save_by_renaming(text):
    pathlib.Path("saved").write_text(text)
    os.replace("saved", model)


def test_saved_meanwhile():
    """The model includes a pipe, so Tenon waits after it has read the model."""
    os.mkfifo("rest.fsp")
    for save in (save_in_place, save_by_renaming):
        model.write_text('include "rest.fsp"\n' + UNTIDY)
        run = subprocess.Popen([TENON, "fmt", "-i", model], stderr=subprocess.PIPE, text=True)
        with open("rest.fsp", "w") as rest:
            save("Newer = STOP.\n")
            rest.write("Rest = STOP.\n")
        message = run.communicate()[1]
        assert run.returncode == 2 and "has changed since it was read" in message, message
        assert model.read_text() == "Newer = STOP.\n"
        [draft] = drafts()
        assert draft.name in message and TIDY in draft.read_text()
        draft.unlink()


for name, test in list(globals().items()):
    if name.startswith("test_"):
        model.unlink(missing_ok=True)
        model.write_text(UNTIDY)
        test()
        assert not drafts(), name
