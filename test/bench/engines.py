"""engines.py TENON [MODEL...]: the default and each single method, on models with one goal or those of Inputs/large.

The figures are CPU seconds with one job. A method gets two seconds, or twice the time of the default if that is more. A
dash says that it has not decided by then, or has left the goal to another. The script fails if verdicts differ.

A walk can decide only `bank` and `parking`, whose goals are violated. `parts` falls back on the other engines, which
explains its times on `gears` and `puzzle`.
"""

import pathlib
import sys

from methods import LIMIT, run

METHODS = ["direct", "reduced", "compositional", "saturation", "parts", "counting", "walk"]


def measure(tenon: str, model: pathlib.Path) -> list[str]:
    check = [tenon, "check", str(model)]
    default = run(check, LIMIT)
    if not default.verdicts():
        sys.exit(f"The default has not decided {model.name}.")
    limit = max(2, 2 * default.seconds)
    cells = [model.stem, f"{default.seconds:.2f}"]
    for method in METHODS:
        alone = run([*check, f"--method={method}"], limit, slack=10)
        if alone.verdicts() not in ([], default.verdicts()):
            sys.exit(f"{method} has another verdict on {model.name}.")
        has_decided = alone.verdicts() and alone.results[0]["method"] == method and alone.seconds <= limit
        cells.append(f"{alone.seconds:.2f}" if has_decided else "-")
    return cells


def main(tenon: str, *names: str) -> None:
    large = pathlib.Path(__file__).parent / "Inputs" / "large"
    heads = ["default", *METHODS]
    print(f"{'model':9}", *heads, sep="  ")
    for model in map(pathlib.Path, names or sorted(large.glob("*.fsp"))):
        name, *times = measure(tenon, model)
        print(f"{name:9}", *(time.rjust(len(head)) for time, head in zip(times, heads)), sep="  ", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
