"""The instances of the BEEM benchmark that beem.py measures: one of each of 42 families.

BEEM is by Radek Pelánek ("BEEM: Benchmarks for Explicit Model Checkers", 2007). Its models are not part of Tenon. They
are read from a checkout of the repository below, which has them in Promela.
"""

import pathlib

REPOSITORY = "https://github.com/utwente-fmt/spins"
COMMIT = "bcc898c3610208c6ae0063d2353d1631e7fe7de1"  # The one that this list was tried with.
FOLDER = pathlib.Path("tests", "beem")

# Tenon was tuned on the first set. Do not tune it on the second, whose figure says what to expect on a new model.
SETS = {
    "tuning": """
        at.4 blocks.3 brp.3 cambridge.4 driving_phils.4 elevator_planning.2 extinction.2 firewire_link.7
        lamport_nonatomic.3 leader_filters.5 mcs.3 msmie.4 peterson.4 phils.5 pouring.2 protocols.5 rether.3
        rushhour.4 schedule_world.2 sokoban.2 sorter.3
    """.split(),
    "held-out": """
        adding.3 bakery.6 bopdp.3 bridge.2 elevator.3 elevator2.3 fischer.6 frogs.3 gear.2 hanoi.2 iprotocol.4
        krebs.4 lamport.6 lann.3 loyd.2 needham.4 peg_solitaire.4 public_subscribe.2 reader_writer.3 szymanski.4
        telephony.3
    """.split(),
}


def set_of(name: str) -> str:
    """The set of an instance, which is `other` if it is not listed."""
    return next((title for title, names in SETS.items() if name in names), "other")


def find(checkout: pathlib.Path, name: str) -> pathlib.Path | None:
    """The repository has one selected instance of most families, and more of them in a subfolder."""
    candidates = [checkout / FOLDER / f"{name}.prom", checkout / FOLDER / "all" / f"{name}.pm"]
    return next((file for file in candidates if file.is_file()), None)
