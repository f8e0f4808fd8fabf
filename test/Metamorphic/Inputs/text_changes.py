"""Changes that are safe on the text of any model, such as an example."""

import copy
import re

from model import Goal, Model, System
from verdicts import COMPLETE_METHODS
from words import BUILT_IN, ENDINGS, KEYWORDS, OF_PROTOCOLS, OF_THREADS_AND_C, WORD, inner_word

STRING_OR_COMMENT = re.compile(r'("[^"\n]*")|//[^\n]*|/\*.*?(?:\*/|\Z)', re.DOTALL)
GOAL = re.compile(r"\b(?:check\s+(?:\w+free\s+)?|(?:interface|repair|contract)\s+)([A-Z]\w*)[^;]*;")
COMMENTS = ["/* see https://example.org/a */", "// ] } ) */ ;\n", "/* check errorfree S; */", '/* " */', "/*/* #1 */",
            "// /* \n", "/**/", "\n", "\t"]


def without_comments(text):
    return STRING_OR_COMMENT.sub(lambda found: found[1] or " ", text)


def read_model(path, library):
    """Takes a file apart into its goals and the rest. A word is `fixed` if its spelling may have a meaning."""
    text = without_comments(path.read_text(errors="replace"))
    model = Model()
    model.max_states = 20_000
    model.define(GOAL.sub("", text).rstrip())
    for found in GOAL.finditer(text):
        form = text[found.start():found.start(1)] + "$system" + text[found.end(1):found.end() - 1]
        model.goals.append(Goal(form.split()[0], form, System(found[1]), number=model.number()))
        model.goals[-1].origin = model.goals[-1].number
    fixed = re.findall(r'"[^"\n]*"|\b(?:using|fair)\s+[\w-]+', text)
    fixed += ["out clear"] * ("buffer" in text)
    for name in re.findall(r"\binclude\s*<(\w+)>", text):
        fixed += [name, without_comments((library / f"{name}.fsp").read_text())]
    for members in re.findall(r"\bcontrollerSpec\s+\w+\s*=\s*\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}", text):
        fixed.append(re.sub(r"\{[^{}]*\}", "", members))
    model.kinds = dict.fromkeys(WORD.findall(text), "name")
    model.kinds.update(dict.fromkeys([*WORD.findall(" ".join(fixed)), *KEYWORDS], "fixed"))
    fixed = BUILT_IN + OF_THREADS_AND_C + OF_PROTOCOLS + ["DEFAULT"]
    model.kinds.update((word, "fixed") for word in fixed if word in model.kinds)
    return model


def needs_other_files(path):
    return bool(re.search(r'\binclude\s*"|\bimport\s', without_comments(path.read_text(errors="replace"))))


def add_comments(model, dice):
    """Puts comments after signs. Equal signs get the same, so that texts which begin alike still do."""
    comments = {sign: " ".join(dice.some(COMMENTS, 0, 4)) for sign in ["[", "(", "{", ";", ",", "->", "==", "&&", "||"]}
    signs = re.compile(r'("[^"\n]*"|\[\]|==>)|' + "|".join(map(re.escape, comments)))
    model.layouts.append(lambda text: signs.sub(lambda sign: sign[1] or f"{sign[0]} {comments[sign[0]]} ", text))


def reorder_goals(model, dice):
    """Shuffles the goals, and repeats some."""
    model.goals += map(copy.copy, dice.some([goal for goal in model.goals if "contract" not in goal.kind], 0, 2))
    dice.shuffle(model.goals)


def wrap_systems(model, dice):
    """Priorities and modifiers mean more in a nested composition, and rules and comparisons look at the operands."""
    if re.search(r"<<|>>|\b(minimal|deterministic|compose|controllerSpec)\b", model.definitions[0].text):
        return
    for goal in model.goals:
        if goal.kind == "check" and not re.search(r"\b(using|refines|simulates)\b", goal.form) and dice.chance(0.7):
            name = model.name("Wrapper")
            model.define(f"||{name} = ({goal.system.text}).")
            goal.system = System(name)


def add_definitions(model, dice):
    """Adds declarations. A model with goals, and so without default checks, also gets a component with a goal."""
    kind, first, second, channel, variable, thread = map(model.name, ["Extra", *["extra"] * 4, "Extra"])
    model.define(f"set {kind} = {{{first}, {second}}}\nchannel {channel} : {kind};\nshared {kind} {variable} = {first};")
    if model.goals:
        model.define(f"component {thread} {{ {channel}!{second}; {variable} = {second}; }}")
        model.goals.insert(0, Goal("check", "check stuckfree $system", System(thread)))


def change_method(model, dice):
    model.method = dice.choice(COMPLETE_METHODS)


def rename_words(model, dice):
    """Renames word for word: to the words of Tenon, to each other, and to prefixes of each other."""
    names = [name for name, kind in model.kinds.items() if kind != "fixed"]
    taken = set(model.kinds).difference(names)
    dice.shuffle(names)
    for name in names:
        other = dice.choice([other for other in names if other[0].isupper() == name[0].isupper()])
        spelling = dice.choice([inner_word(name, dice), model.spellings.get(other, other)])
        while spelling in taken:
            spelling += dice.choice(ENDINGS)
        taken.add(spelling)
        model.spellings[name] = spelling


# A variant has each change with this probability, and they apply in this order.
CHANGES = [(wrap_systems, 0.5), (add_definitions, 0.5), (reorder_goals, 0.8), (change_method, 0.3), (rename_words, 0.9),
           (add_comments, 0.5)]
