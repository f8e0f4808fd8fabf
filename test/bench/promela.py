"""Reads the subset of Promela in which the BEEM benchmark is written.

A model has variables and arrays of `byte` and `int`, rendezvous channels with one field, and processes without
parameters. A process is an automaton: each label is followed by `false`, or by an `if` whose options end in a `goto`.
An `init` may set global variables in one `d_step`, and then runs each process once. All else raises Untranslatable.
"""

import dataclasses
import operator
import re
from typing import NoReturn


class Untranslatable(Exception):
    """The text is not in the subset. The message begins with the file and the line."""


@dataclasses.dataclass
class Variable:
    name: str
    type: str
    is_array: bool
    is_global: bool
    values: list[int]  # The initial value of each cell. A scalar has one.


@dataclasses.dataclass
class Access:
    variable: Variable
    index: "Expression | None"


@dataclasses.dataclass
class Unary:
    operator: str
    operand: "Expression"


@dataclasses.dataclass
class Binary:
    operator: str
    left: "Expression"
    right: "Expression"


Expression = int | Access | Unary | Binary


@dataclasses.dataclass
class Guard:
    condition: Expression


@dataclasses.dataclass
class Assignment:
    target: Access
    value: Expression


@dataclasses.dataclass
class Send:
    channel: str
    message: Expression


@dataclasses.dataclass
class Receive:
    channel: str
    message: Access | int  # A number accepts only the message that equals it.


Statement = Guard | Assignment | Send | Receive


@dataclasses.dataclass
class Transition:
    body: list[Statement]  # A guard can only be first, and there is at most one rendezvous.
    target: str


@dataclasses.dataclass
class Process:
    name: str
    variables: list[Variable]
    states: dict[str, list[Transition]]  # The first state is the initial one.


@dataclasses.dataclass
class Model:
    variables: list[Variable]
    channels: list[str]
    processes: list[Process]


@dataclasses.dataclass
class Token:
    text: str  # Empty at the end of the file.
    line: int


TOKEN = re.compile(r"(?P<blank>\s+|/\*.*?\*/|//[^\n]*)|[A-Za-z_]\w*|\d+|::|->|<<|>>|\+\+|--|[=!<>]=|&&|\|\||\S", re.S)

# From the loosest binding to the tightest.
PRECEDENCE = [["||"], ["&&"], ["|"], ["^"], ["&"], ["==", "!="], ["<", "<=", ">", ">="], ["+", "-"], ["*", "/", "%"]]

ARITHMETIC = {"+": operator.add, "-": operator.sub, "*": operator.mul, "/": operator.floordiv, "%": operator.mod}


def tokenize(text: str) -> list[Token]:
    tokens, line = [], 1
    for found in TOKEN.finditer(text):
        if not found["blank"]:
            tokens.append(Token(found[0], line))
        line += found[0].count("\n")
    return [*tokens, Token("", tokens[-1].line if tokens else 1)]


def combine(symbol: str, left: Expression, right: Expression) -> Expression:
    """Folds arithmetic on numbers, where Python and C agree on the result."""
    if isinstance(left, int) and isinstance(right, int) and symbol in ARITHMETIC and left >= 0 and right > 0:
        return ARITHMETIC[symbol](left, right)
    return Binary(symbol, left, right)


def evaluate(expression: Expression) -> int | None:
    """The value of constant arithmetic, or None for any other expression."""
    match expression:
        case int():
            return expression
        case Unary("-", operand):
            return evaluate(Binary("-", 0, operand))
        case Binary(symbol, left, right) if symbol in ARITHMETIC:
            first, second = evaluate(left), evaluate(right)
            if first is None or second is None or (symbol in ("/", "%") and (first < 0 or second <= 0)):
                return None
            return ARITHMETIC[symbol](first, second)
    return None


def stored(value: int, type_name: str) -> int:
    return value % 256 if type_name == "byte" else value


class Parser:
    def __init__(self, text: str, file: str) -> None:
        self.file = file
        self.tokens = tokenize(text)
        self.position = 0
        self.globals: dict[str, Variable] = {}
        self.locals: dict[str, Variable] = {}
        self.channels: list[str] = []
        self.jumps: list[Token] = []  # The labels behind `goto` in the current process.
        self.active: list[str] = []
        self.run_by_init: list[str] = []

    def fail(self, message: str, token: Token | None = None) -> NoReturn:
        raise Untranslatable(f"{self.file}:{(token or self.token()).line}: cannot translate: {message}")

    def fail_expecting(self, wanted: str) -> NoReturn:
        found = f"'{self.peek()}'" if self.peek() else "the end of the file"
        self.fail(f"expected {wanted}, but found {found}")

    def token(self, ahead: int = 0) -> Token:
        return self.tokens[min(self.position + ahead, len(self.tokens) - 1)]

    def peek(self, ahead: int = 0) -> str:
        return self.token(ahead).text

    def take(self) -> str:
        text = self.peek()
        self.position += 1
        return text

    def accept(self, text: str) -> bool:
        if self.peek() != text:
            return False
        self.take()
        return True

    def expect(self, *texts: str) -> None:
        for text in texts:
            if not self.accept(text):
                self.fail_expecting(f"'{text}'")

    def name(self) -> str:
        if not self.peek().isidentifier():
            self.fail_expecting("a name")
        return self.take()

    def expression(self, level: int = 0) -> Expression:
        if level == len(PRECEDENCE):
            return self.operand()
        left = self.expression(level + 1)
        while self.peek() in PRECEDENCE[level]:
            left = combine(self.take(), left, self.expression(level + 1))
        return left

    def operand(self) -> Expression:
        if self.accept("("):
            inner = self.expression()
            self.expect(")")
            return inner
        if self.peek() in ("!", "-"):
            return Unary(self.take(), self.operand())
        if self.peek().isdecimal():
            return int(self.take())
        if self.peek() in ("true", "false"):
            return int(self.take() == "true")
        return self.access()

    def access(self) -> Access:
        variable = self.locals.get(self.peek()) or self.globals.get(self.peek())
        if not variable:
            self.fail_expecting("a declared variable or a number")
        self.take()
        if not variable.is_array:
            return Access(variable, None)
        if not self.accept("["):
            self.fail(f"the array '{variable.name}' needs an index")
        index = self.expression()
        self.expect("]")
        return Access(variable, index)

    def constant(self) -> int:
        value = evaluate(self.expression())
        if value is None:
            self.fail("this has to be constant arithmetic")
        return value

    def declaration(self, scope: dict[str, Variable]) -> None:
        type_name, name = self.take(), self.name()
        is_array, length = self.accept("["), 1
        if is_array:
            length = self.constant()
            if length < 1:
                self.fail(f"the array '{name}' has no cells")
            self.expect("]")
        value = stored(self.constant(), type_name) if self.accept("=") else 0
        self.expect(";")
        scope[name] = Variable(name, type_name, is_array, scope is self.globals, [value] * length)

    def channel(self) -> None:
        self.channels.append(self.name())
        self.expect("=", "[")
        if self.constant() != 0:
            self.fail("a channel has to be a rendezvous, with the capacity 0")
        self.expect("]", "of", "{", "int", "}", ";")

    def statement(self) -> Statement:
        if self.peek() in self.channels:
            channel = self.take()
            if self.accept("!"):
                return Send(channel, self.expression())
            self.expect("?")
            return Receive(channel, self.access() if self.peek().isidentifier() else self.constant())
        left = self.expression()
        if isinstance(left, Access) and self.accept("="):
            return Assignment(left, self.expression())
        return Guard(left)

    def block(self) -> list[Statement]:
        """Reads a `d_step` or an `atomic`."""
        rendezvous_left = 1 if self.take() == "atomic" else 0
        self.expect("{")
        body: list[Statement] = []
        while not self.accept("}"):
            statement = self.statement()
            if isinstance(statement, Guard) and body:
                self.fail("a guard has to be the first statement of its block")
            if isinstance(statement, Send | Receive):
                if not rendezvous_left:
                    self.fail("an 'atomic' may have one rendezvous, and a 'd_step' none")
                rendezvous_left -= 1
            body.append(statement)
            if self.peek() != "}":
                self.expect(";")
        return body

    def transition(self) -> Transition:
        body: list[Statement] = []
        if self.peek() in ("d_step", "atomic"):
            body = self.block()
        elif self.peek() != "goto":
            body = [self.statement()]
        self.accept(";")
        self.expect("goto")
        self.jumps.append(self.token())
        target = self.name()
        self.expect(";")
        return Transition(body, target)

    def state(self) -> dict[str, list[Transition]]:
        """Reads the labels of one state, and gives each of them its transitions."""
        labels = []
        while self.peek(1) == ":":
            labels.append(self.name())
            self.expect(":")
        if not labels:
            self.fail_expecting("a label")
        transitions = []
        if not self.accept("false"):
            self.expect("if")
            while self.accept("::"):
                transitions.append(self.transition())
            self.expect("fi")
        self.accept(";")
        return dict.fromkeys(labels, transitions)

    def process(self) -> Process:
        is_active = self.accept("active")
        self.expect("proctype")
        name = self.name()
        if is_active:
            self.active.append(name)
        self.expect("(", ")", "{")
        while self.peek() in ("byte", "int"):
            self.declaration(self.locals)
        states = self.state()
        while not self.accept("}"):
            states |= self.state()
        for jump in self.jumps:
            if jump.text not in states:
                self.fail(f"'{name}' has no label '{jump.text}'", jump)
        process = Process(name, list(self.locals.values()), states)
        self.locals, self.jumps = {}, []
        return process

    def initial_value(self) -> None:
        target = self.access()
        cell = evaluate(target.index or 0)
        if cell is None or not 0 <= cell < len(target.variable.values):
            self.fail(f"the index has to be a constant within '{target.variable.name}'")
        self.expect("=")
        target.variable.values[cell] = stored(self.constant(), target.variable.type)
        self.expect(";")

    def init(self) -> None:
        self.expect("{", "d_step", "{")
        while not self.accept("}"):
            self.initial_value()
        self.accept(";")
        self.expect("atomic", "{")
        while self.accept("run"):
            self.run_by_init.append(self.name())
            self.expect("(", ")", ";")
        self.expect("}", "}")

    def model(self) -> Model:
        processes, has_init = [], False
        while self.peek():
            if self.peek() in ("byte", "int"):
                self.declaration(self.globals)
            elif self.peek() in ("active", "proctype"):
                processes.append(self.process())
            elif self.accept("chan"):
                self.channel()
            elif self.accept("init"):
                self.init()
                has_init = True
            else:
                self.fail_expecting("'byte', 'int', 'chan', 'init' or a process")
        if not processes:
            self.fail("there is no process")
        started = sorted(self.active + self.run_by_init)
        if (has_init and self.active) or started != sorted(process.name for process in processes):
            self.fail("either all processes have to be active, or 'init' has to run each once")
        return Model(list(self.globals.values()), self.channels, processes)


def parse(text: str, file: str) -> Model:
    """Reads a model. The name of the file is only for messages."""
    return Parser(text, file).model()
