"""Makes a model and its variant smaller, as long as they show the same kind of fault."""

from spots import OMIT, numbers_in
from words import WORD


def needed(items, still_fails):
    """Leaves out as many items as a failure allows, first in large pieces."""
    size = len(items)
    while size:
        for start in reversed(range(0, len(items), size)):
            if still_fails(items[:start] + items[start + size:]):
                items = items[:start] + items[start + size:]
        size = min(size // 2, len(items))
    return items


def shrink_names(variant, fails):
    def fails_with(spellings):
        variant.spellings = dict(spellings)
        return fails()

    variant.spellings = dict(needed(list(variant.spellings.items()), fails_with))


def leave_out(pair, member, numbers, fails):
    """Adds as many of the numbers as it can to a set that both models have, such as `dropped`."""
    before = [getattr(model, member) for model in pair]

    def fails_with(kept):
        for model, old in zip(pair, before):
            setattr(model, member, old | set(numbers).difference(kept))
        return fails()

    fails_with(needed(numbers, fails_with))


def unused_definitions(pair):
    """The definitions of which no other text uses the first name. A bound or an initial condition has no name."""
    unused = []
    for definition in pair[0].printed_definitions():
        names = [word for word in WORD.findall(definition.text) if word in pair[0].kinds]
        if all(WORD.findall(model.text()).count(model.spellings.get(name, name)) <= names.count(name)
               for model in pair for name in names[:1]):
            unused.append(definition.number)
    return unused


def shrink(original, variant, fails):
    """Leaves out goals, statements and definitions, always in both models."""
    pair = original, variant
    leave_out(pair, "dropped", [goal.number for goal in original.goals],
              lambda: variant.printed_goals() and original.printed_goals() and fails())
    written = numbers_in("".join(definition.text for definition in original.printed_definitions()))
    leave_out(pair, "chosen", [number for number in sorted(written) if original.spots[number].purpose == OMIT], fails)
    tried = set()
    while unused := [number for number in unused_definitions(pair) if number not in tried]:
        tried.update(unused)
        leave_out(pair, "dropped", unused, fails)
