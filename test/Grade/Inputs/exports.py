"""Writes exports of Moodle and Canvas, each as a ZIP archive and as a folder, and some archives that are wrong."""
import io
import pathlib
import zipfile

RIGHT = "Fan = (on -> off -> Fan).\n"
WRONG = "Fan = (on -> on -> Fan).\n"
MAIN, PART = 'include "part.lts"\n||Fan = (Motor).\n', 'include "main.lts"\ninclude "old/part.lts"\nMotor = (on -> off -> Motor).\n'


def packed(files):
    """Later files are younger."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for number, (name, content) in enumerate(files.items()):
            archive.writestr(zipfile.ZipInfo(name, (2020, 1, 1, number // 60 % 24, number % 60, 0)), content, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()


def export(folder, files):
    pathlib.Path(folder + ".zip").write_bytes(packed(files))
    for name, content in files.items():
        path = pathlib.Path(folder, name)
        (path if str(name).endswith("/") else path.parent).mkdir(parents=True, exist_ok=True)
        if not path.is_dir():
            path.write_bytes(content if isinstance(content, bytes) else content.encode())


export("moodle", {
    "Zoë A_11_assignsubmission_file_/fan.lts": (RIGHT + "// secret 11").encode("utf-16"),
    "Zoë A_11_assignsubmission_file_/README.txt": "See fan.lts.",
    "Zoë A_11_assignsubmission_file_/.DS_Store": "\0",
    "__MACOSX/Zoë A_11_assignsubmission_file_/._fan.lts": "\0",
    "Jürgen B_12_assignsubmission_file/fan.lts": WRONG,
    "Jürgen B_12_assignsubmission_file/fan (1).lts": RIGHT + "// secret 12",
    "Flat_C_13_assignsubmission_file_main.lts": MAIN,
    "Flat_C_13_assignsubmission_file_part.lts": PART,
    "Participant_14_assignsubmission_file_/work.zip": packed({"src/main.lts": MAIN, "src/part.lts": PART, "Zoë A_11_assignsubmission_file_x.txt": "mine"}),
    "Typed D_15_assignsubmission_onlinetext_/onlinetext.html": "<p>It was too hard.</p>",
    "Paper E_16_assignsubmission_file_/fan.pdf": "%PDF",
    "Empty F_17_assignsubmission_file_/": "",
    "=1+1 G_18_assignsubmission_file_/fan.lts": 'include "../Flat_C_13_assignsubmission_file_part.lts"\ninclude "../../task.fsp"\n||Fan = (Motor).',
    "Bomb H_19_assignsubmission_file_/big.zip": packed({f"{n}.lts": " " * 4_000_000 for n in range(9)}),
    "Deep I_20_assignsubmission_file_/1.zip": packed({"2.zip": packed({"3.zip": packed({"4.zip": packed({"fan.lts": RIGHT})})})}),
})
export("canvas", {
    "aone_21_999_fan.lts": WRONG,
    "aone_LATE_21_1000_fan-1.lts": RIGHT,
    "b_two_22_700_fan.lts": RIGHT,
    "b_two_22_701_fan-1.lts": "Fun = STOP.",
    "cthree_23_702_main.lts": MAIN,
    "cthree_23_703_part.lts": "Motor = STOP.",
    "cthree_23_704_part-1.lts": PART,
    "dfour_24_705_work.zip": packed({"fan.lts": WRONG}),
    "dfour_24_706_work-1.zip": packed({"fan.lts": RIGHT}),
    "efive_25_text.html": "<p>See my mail.</p>",
    "fsix_26_707_main-2.lts": MAIN,
    "fsix_26_708_part-2.lts": PART,
    "stray.lts": RIGHT,
})
export("plain", {"class/ada/lab_2_1_fan.lts": RIGHT, "class/bob/lab_2_1_fan.lts": WRONG, "class/cy.lts": RIGHT})
pathlib.Path("paths.zip").write_bytes(packed({"../../up.lts": RIGHT, "/root.lts": RIGHT, "a\\main.lts": MAIN, "a\\part.lts": PART, "b/main.lts": MAIN.replace("part", "../a/part"), "huge.lts": " " * 5_000_000}))
pathlib.Path("cut.zip").write_bytes(packed({"fan.lts": RIGHT})[:-30])
