"""seeded.py Cache|Bank BUG: an adapter for one of two programs, with one of ten bugs each, or with none for 0."""
import json
import sys

BUG = int(sys.argv[2])


class Cache:
    def __init__(self) -> None:
        self.values: dict[int, int] = {}
        self.order: list[int] = []
        self.count = self.evictions = 0
        self.last = (-1, -1)

    def touch(self, key: int) -> None:
        self.order = [other for other in self.order if other != key] + [key]

    def put(self, key: int, value: int) -> None:
        is_new = key not in self.values
        if BUG == 1 and self.values.get(key) == value:  # Writing the same value is no use of the key.
            return
        if len(self.values) == 3 and (is_new or BUG == 2):  # An update evicts, too.
            self.evictions += 1
            victim = self.order.pop(1 if BUG == 3 and self.evictions % 16 == 0 else 0)  # A counter wraps around.
            self.values.pop(victim, None)
            self.count -= 1
        self.count += key not in self.values
        self.values[key] = value
        self.touch(key)
        if BUG != 4 or self.last[0] == key:  # An evicted key stays in the memo.
            self.last = (-1, -1)

    def get(self, key: int) -> int:
        if BUG == 4 and self.last[0] == key:
            return self.last[1]
        if key not in self.values:
            return -1
        if BUG == 5 and len(self.order) == 3 and self.order[0] == key:  # It swaps where it should move.
            self.order.reverse()
        elif BUG != 6 or self.values[key]:  # Zero counts as a miss.
            self.touch(key)
        self.last = (key, self.values[key])
        return self.values[key]

    def has(self, key: int) -> bool:
        if BUG == 7 and key in self.values:  # A look counts as a use.
            self.touch(key)
        return key in self.values

    def remove(self, key: int) -> bool:
        self.last = (-1, -1)
        if key not in self.values:
            self.count -= BUG == 8 and self.count > 0  # A missing key is counted off.
            return False
        del self.values[key]
        self.count -= 1
        if BUG == 9:  # The last entry fills the gap.
            self.order[self.order.index(key)] = self.order[-1]
            self.order.pop()
        elif BUG != 10:  # The key stays in the list.
            self.order.remove(key)
        return True

    def size(self) -> int:
        return self.count


class Bank:
    def __init__(self) -> None:
        self.money, self.frozen = [0] * 3, [False] * 3
        self.undo: list[tuple[int, int]] = []
        self.open = False

    def write(self, account: int, amount: int) -> bool:
        if self.open and not (BUG == 1 and len(self.undo) >= 8):  # The journal is too short.
            self.undo.append((account, self.money[account]))
        self.money[account] = amount
        return True

    def deposit(self, a: int, n: int) -> bool:
        return self.money[a] + n <= (39 if BUG == 2 else 40) and self.write(a, self.money[a] + n)  # It is off by one.

    def withdraw(self, a: int, n: int) -> bool:
        is_frozen = self.frozen[a] and not (BUG == 3 and self.money[a] == n)  # Emptying skips the test.
        return not is_frozen and self.money[a] >= n and self.write(a, self.money[a] - n)

    def transfer(self, a: int, b: int, n: int) -> bool:
        old = self.money[b]
        if self.frozen[a] or self.money[a] < n or (BUG == 4 and self.frozen[b]):  # The receiver is tested, too.
            return False
        if old + n > 40:
            self.money[a] -= n if BUG == 5 else 0  # A refused transfer is still paid.
            return False
        self.write(a, self.money[a] - n)
        return self.write(b, (old if BUG == 6 else self.money[b]) + n)  # Paying oneself makes money.

    def freeze(self, a: int, on: bool) -> None:
        self.frozen[a] = on and not (BUG == 7 and self.frozen[a])  # Freezing twice thaws.

    def balance(self, a: int) -> int:
        return self.money[a]

    def start(self) -> bool:
        if BUG == 8:  # A refused start clears the journal.
            self.undo = []
        was_open, self.open = self.open, True
        return not was_open

    def commit(self) -> None:
        self.open = False
        if BUG != 9:  # The journal outlives its transaction.
            self.undo = []

    def rollback(self) -> None:
        for account, amount in self.undo if BUG == 10 else reversed(self.undo):  # It is undone forwards.
            self.money[account] = amount
        self.open, self.undo = False, []


for request in map(json.loads, sys.stdin):
    if "reset" in request:
        program, result = {"Cache": Cache, "Bank": Bank}[sys.argv[1]](), None
    else:
        result = getattr(program, request["action"])(*request["values"])
    print(json.dumps({"result": result}), flush=True)
