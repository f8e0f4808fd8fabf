"""Translates a model of the BEEM benchmark from Promela into Tenon's language, as the system S without goals.

Each option of an `if` is one step, as in Spin. So without channels the state graph is Spin's, but for the two states of
an `init`. A rendezvous within `atomic` is cut into the guard, the rendezvous and the effect, which makes the graph
larger. A receiver's effect stays with the rendezvous unless either uses global variables, which Tenon does not allow.

A value that leaves the range of its variable is an error, and an `int` has 16 bits. The operands of `&`, `|` and `^`
have to fit into a byte. Labels that begin with `end` have no special meaning. promela.py describes the subset.
"""

import argparse
import pathlib
import sys
from collections.abc import Iterator

import promela
from promela import Access, Assignment, Binary, Expression, Guard, Receive, Send, Statement, Unary

TYPES = {"byte": "Byte", "int": "Short"}
COMPARISONS = ("==", "!=", "<", "<=", ">", ">=")
CONNECTIVES = ("&&", "||")
RESERVED = set("""
    accept assume bits buffer channel check choose const count crash def do else end exists fluent for forall given
    idle if in include item length max menu min mutex or progress property range real reject restart select set shared
    state sum tau then when while
""".split())


def name_of(variable: promela.Variable) -> str:
    """Names with a capital letter are those of processes and constants in Tenon."""
    return f"v_{variable.name}" if variable.name[0].isupper() or variable.name in RESERVED else variable.name


def is_condition(expression: Expression) -> bool:
    return isinstance(expression, Unary | Binary) and expression.operator in ("!", *COMPARISONS, *CONNECTIVES)


def number(expression: Expression) -> str:
    """The text of an expression as a number. Unlike Promela, Tenon keeps numbers and conditions apart."""
    if is_condition(expression):
        return f"({condition(expression)} ? 1 : 0)"
    match expression:
        case int():
            return str(expression) if expression >= 0 else f"({expression})"
        case Access(variable, index):
            return name_of(variable) if index is None else f"{name_of(variable)}[{number(index)}]"
        case Unary(_, operand):
            return f"(-{number(operand)})"
        case Binary("&", left, int(mask)) if mask > 0 and mask.bit_count() == 1:
            return f"({number(left)}/{mask}%2*{mask})"
        case Binary("&" | "|" | "^" as symbol, left, right):
            return f"int(bits[8]({number(left)}) {symbol} bits[8]({number(right)}))"
        case Binary("*", left, right) if is_condition(left):
            return f"({condition(left)} ? {number(right)} : 0)"
        case Binary("*", left, right) if is_condition(right):
            return f"({condition(right)} ? {number(left)} : 0)"
    return f"({number(expression.left)}{expression.operator}{number(expression.right)})"


def condition(expression: Expression) -> str:
    match expression:
        case int():
            return "true" if expression else "false"
        case Unary("!", operand):
            return f"(!{condition(operand)})"
        case Binary(symbol) if symbol in CONNECTIVES:
            return "(" + f" {symbol} ".join(map(condition, chain(symbol, expression))) + ")"
        case Binary(symbol, left, right) if symbol in COMPARISONS:
            return f"({number(left)} {symbol} {number(right)})"
    return f"({number(expression)} != 0)"


def chain(symbol: str, expression: Expression) -> list[Expression]:
    """The operands of `a && b && c`. Parentheses around each pair would nest too deeply in a long guard."""
    operands = []
    while isinstance(expression, Binary) and expression.operator == symbol:
        operands.append(expression.right)
        expression = expression.left
    return [expression, *reversed(operands)]


def uses_globals(part: Statement | Expression | None) -> bool:
    match part:
        case Access(variable, index):
            return variable.is_global or uses_globals(index)
        case Binary(_, left, right) | Assignment(left, right):
            return uses_globals(left) or uses_globals(right)
        case Unary(_, inner) | Guard(inner) | Send(_, inner) | Receive(_, inner):
            return uses_globals(inner)
    return False


def cut(body: list[Statement]) -> list[list[Statement]]:
    """The steps that the body of a transition takes."""
    for place, statement in enumerate(body):
        if isinstance(statement, Send | Receive):
            before, after = body[:place], body[place + 1 :]
            if isinstance(statement, Receive) and not any(map(uses_globals, body[place:])):
                steps = [before, body[place:]]
            else:
                steps = [before, [statement], after]
            return [step for step in steps if step]
    return [body]


def declaration(variable: promela.Variable) -> str:
    values = variable.values
    length = f"[{len(values)}]" if variable.is_array else ""
    initial = str(values[0]) if len(set(values)) == 1 else "{" + ", ".join(map(str, values)) + "}"
    return f"{TYPES[variable.type]} {name_of(variable)}{length} = {initial};"


def channel_types(model: promela.Model) -> dict[str, str]:
    """The type of each channel that has both a sender and a receiver. It is as wide as the widest receiver."""
    sent, received, wide = set(), set(), set()
    for statement in statements(model):
        if isinstance(statement, Send):
            sent.add(statement.channel)
        elif isinstance(statement, Receive):
            received.add(statement.channel)
            if isinstance(statement.message, Access) and statement.message.variable.type == "int":
                wide.add(statement.channel)
    return {name: "Short" if name in wide else "Byte" for name in model.channels if name in sent & received}


def statements(model: promela.Model) -> Iterator[Statement]:
    for process in model.processes:
        for transitions in process.states.values():
            for transition in transitions:
                yield from transition.body


class Writer:
    def __init__(self, model: promela.Model, wraps: bool) -> None:
        self.model = model
        self.wraps = wraps
        self.channels = channel_types(model)

    def assignment(self, target: Access, value: Expression) -> str:
        can_overflow = isinstance(value, Binary) and value.operator in ("+", "-", "*")
        if self.wraps and can_overflow and target.variable.type == "byte":
            return f"{number(target)} = ({number(value)}+256)%256;"
        return f"{number(target)} = {number(value)};"

    def statement(self, statement: Statement) -> str:
        if isinstance(statement, Guard):
            return f"assume({condition(statement.condition)});"
        if isinstance(statement, Assignment):
            return self.assignment(statement.target, statement.value)
        channel, message = statement.channel, number(statement.message)
        if channel not in self.channels:
            return "assume(false);"
        if isinstance(statement, Send):
            return f"c_{channel}!{message};"
        if isinstance(statement.message, int):
            return f"{self.channels[channel]} got_; c_{channel}?got_; assume(got_ == {message});"
        return f"c_{channel}?{message};"

    def step(self, body: list[Statement]) -> str:
        match body:
            case []:
                return "atomic { assume(true); }"
            case [Send(channel) | Receive(channel, Access()) as rendezvous] if channel in self.channels:
                return self.statement(rendezvous).removesuffix(";")
        return "atomic { " + " ".join(map(self.statement, body)) + " }"

    def transition(self, transition: promela.Transition) -> str:
        return " -> ".join([*map(self.step, cut(transition.body)), f"L{transition.target}"])

    def state(self, label: str, transitions: list[promela.Transition]) -> str:
        choice = "\n    | ".join(map(self.transition, transitions))
        return f"  L{label} = ({choice})" if transitions else f"  L{label} = STOP"

    def process(self, process: promela.Process) -> str:
        variables = " ".join(["{", *map(declaration, process.variables), "}"])
        head = f"component P{process.name} {variables} = L{next(iter(process.states))}"
        states = [self.state(label, transitions) for label, transitions in process.states.items()]
        return ",\n".join([head, *states]) + "."

    def text(self) -> str:
        lines = ["range Byte = 0..255", "range Short = -32768..32767"]
        lines += [f"shared {declaration(variable)}" for variable in self.model.variables]
        lines += [f"channel c_{name} : {type_name};" for name, type_name in self.channels.items()]
        lines += map(self.process, self.model.processes)
        lines.append("||S = (" + " || ".join(f"P{process.name}" for process in self.model.processes) + ").")
        return "\n".join(lines) + "\n"


def read(file: pathlib.Path) -> promela.Model:
    return promela.parse(file.read_text(errors="replace"), str(file))


def translate(model: promela.Model, wraps: bool = False) -> str:
    """With `wraps`, a sum, difference or product that is assigned to a byte wraps around, as it does in Spin."""
    return Writer(model, wraps).text()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("file", type=pathlib.Path, help="a model in Promela")
    parser.add_argument("--wrap", action="store_true", help="let bytes wrap around")
    options = parser.parse_args()
    try:
        print(translate(read(options.file), options.wrap), end="")
    except OSError as error:
        parser.error(f"cannot read {options.file}: {error.strerror}")
    except promela.Untranslatable as error:
        print(error, file=sys.stderr)
        return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
