"""Notes which constructs meet in a model. It reads the text, and does not rely on what the generator meant to write."""

import itertools
import re

CONSTRUCTS = {
    "spawn": r"\bspawn ", "join": r"\.join\(", "joinAll": r"\bjoinAll\(", "composition": r"\|\|Composition",
    "process": r"^(idle )?Process", "automaton": r"^} = Local", "parameter": r"^component \w+\([^)=]* own",
    "int": r"\bint (own|global)", "real": r"\breal (own|global|Constant)", "bits": r"\bbits\[", "array": r"\[2\] \w",
    "record": r"^struct ", "enumeration": r"^set Set", "enum with gaps": r"^enum .*=", "option": r"\? \w",
    "union": r"\btag\d+\{", "list": r"\blist<", "set": r"\bset<", "quantifier": r"\b(forall|exists|count) \[",
    "typed constant": r"\(Constant\d+ [^()?]*\? ", "function": r"[=(!] ?function\d+\(", "reference": r" &own",
    "mutex": r"\bsynchronized ", "cond": r"\.wait\(", "cas": r"\b(cas|exchange)\(", "atomic": r"\batomic ",
    "for over an index": r"\bfor \[index",
    "when": r"\bwhen \(", "select": r"\bselect ", "choose": r"\bchoose ", "any": r"\bany\(",
    "channel": r"\b(channel|link)\d+\S*[?!]", "buffer": r"\bbuffer\d+\S*[?!]",
    "faulty buffer": r"\b(lossy|duplicating|reordering);", "operation": r"^  operation ", "answer": r"^operation ",
    "crash": r" or crash", "restart": r" or restart", "durable": r"\bdurable ", "idle": r"\bidle ",
    "accept": r"\baccept;", "assert": r"\bassert\(", "step with arguments": r"\bstep \w+\(", "bound": r"\bbound ",
    "initially": r"^initially ", "old": r"^invariant .*\bold\(", "weak or strong": r"(?<!fair )\b(weak|strong) ",
    "unfair": r"\bunfair ", "errorfree": r"^check errorfree", "deadlockfree": r"^check deadlockfree",
    "stuckfree": r"^check stuckfree", "racefree": r"^check racefree", "invariant": r"^invariant ",
    "reaches": r" reaches ", "property": r"^property ", "formula": r"^assert ", "fluent": r"^fluent ",
    "progress": r"^progress ", "fair weak": r" fair weak", "fair off": r" fair off", "refines": r" refines \w+;",
    "simulates": r" simulates ", "mapping": r" with \{", "contract of a thread": r"^contract .*\[",
}
PATTERNS = {name: re.compile(pattern, re.MULTILINE) for name, pattern in CONSTRUCTS.items()}
ALL_PAIRS = list(itertools.combinations(CONSTRUCTS, 2))


def pairs_in(text):
    return set(itertools.combinations([name for name, pattern in PATTERNS.items() if pattern.search(text)], 2))


def describe_missing(met):
    """Returns a line for each construct that never met some later ones."""
    missing = [pair for pair in ALL_PAIRS if pair not in met]
    lines = [f"  {name}: {', '.join(other for _, other in pairs)}"
             for name, pairs in itertools.groupby(missing, key=lambda pair: pair[0])]
    return "\n".join([f"{len(missing)} of {len(ALL_PAIRS)} pairs of constructs never met", *lines])
