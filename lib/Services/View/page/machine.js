// What a system can do next. A machine has a `start`, and for each of its states the moves, the states of the components
// as a run calls them, the values of the variables, and what to say if there is no move. It can `follow` the steps of a run.

const endedText = "The system has come to rest as it should: this is no deadlock.";
const deadlockText = "Nothing is possible any more: a deadlock.";
const beginningText = "begin with";
const labelOrder = new Intl.Collator("en", { numeric: true });

/** Composes automata step by step, by the rules of Search/Interpreter.h, so the size of their product does not matter. */
class NetworkMachine {
  constructor(components, stepping, page) {
    this.parts = components.map(({ name, monitor, automaton }, i) => ({ i, name, monitor, automaton: page.automaton(automaton) }));
    this.hidden = new Set(stepping.hidden);
    this.low = new Set(stepping.low);
    this.rest = stepping.rest;
    this.start = this.parts.map(() => 0);
    this.owners = new Map();
    for (const part of this.parts)
      for (const label of part.automaton.rules.slice(1))
        if (!part.monitor || !this.hidden.has(label)) this.owners.set(label, [...(this.owners.get(label) || []), part]);
  }

  moves(state) {
    if (this.parts.some(({ automaton, i }) => state[i] === automaton.error)) return [];
    const offers = this.parts.map(({ automaton, i }) => {
      const targets = new Map();
      for (const { action, to } of automaton.outgoing(state[i]))
        targets.set(automaton.rules[action], [...(targets.get(automaton.rules[action]) || []), to]);
      return targets;
    });
    const together = (label, parts) => {
      if (!parts.every(({ i }) => offers[i].has(label))) return [];
      const targets = parts.reduce((some, { i }) => some.flatMap((one) => offers[i].get(label).map((to) => one.with(i, to))), [state]);
      const hidden = this.hidden.has(label), text = nameOfRule(label);
      const exchange = { kind: label === "tau" ? "local" : "action", text, hidden, lanes: parts.map(({ i }) => i) };
      return targets.map((target) => ({ label, action: hidden ? "tau" : text, exchange, target }));
    };
    const moves = [...this.parts.flatMap((part) => together("tau", [part])), ...[...this.owners].flatMap(([label, parts]) => together(label, parts))];
    const high = moves.filter(({ label }) => !this.low.has(label));
    return (high.length ? high : moves).sort((a, b) => labelOrder.compare(a.label, b.label));
  }

  namesOf(state) {
    return this.parts.map(({ automaton, i }) => (state[i] === automaton.error ? "ERROR" : String(state[i])));
  }

  valuesOf() {
    return new Map();
  }

  follow(state, { states }) {
    return this.parts.map(({ automaton, i }) => automaton.numberOf(states[i]));
  }

  /** Properties are among the components here, and go to ERROR. */
  brokenIn() {
    return [];
  }

  whyStuck(state) {
    const own = this.parts.filter(({ monitor }) => !monitor);
    const isMet = ({ part, states }) => unpack(states).includes(state[own[part].i]);
    return this.rest.every((condition) => condition.some(isMet)) ? endedText : deadlockText;
  }
}

/** Looks up the states of a system with data (Explore/Stepping.h). State -1 chooses initial values; null is not listed. */
class TableMachine {
  constructor(components, stepping, page) {
    this.stepping = stepping;
    this.automata = components.map(({ automaton }) => page.automaton(automaton));
    this.table = new Automaton(stepping.table);
    this.columns = stepping.columns.map(unpack);
    this.start = stepping.beginnings > 1 ? -1 : 0;
    this.broken = (stepping.broken || []).map(({ name, states }) => ({ name, states: new Set(unpack(states)) }));
  }

  /** The names of the invariants and properties that are violated in a state. */
  brokenIn(state) {
    return this.broken.filter(({ states }) => states.has(state)).map(({ name }) => name);
  }

  moves(state) {
    if (state === null) return [];
    const action = beginningText, exchange = { kind: "local", text: action, lanes: [] };
    if (state < 0) return Array.from({ length: this.stepping.beginnings }, (_, target) => ({ action, exchange, target }));
    return this.table.outgoing(state).map(({ action, to }) => ({ ...this.table.labels[action], target: to }));
  }

  namesOf(state) {
    return this.automata.map((_, i) => this.stepping.texts[this.columns[i][Math.max(0, state)]]);
  }

  /** A variable is left out where its value will not be read any more. */
  valuesOf(state) {
    const { variables, texts } = this.stepping;
    return new Map(variables.map((name, i) => [name, texts[this.columns[this.automata.length + i][state]]]).filter(([, text]) => text));
  }

  /** Values alone would not say where the properties are. */
  follow(state, { exchange, values }) {
    if (!exchange) return [...Array(this.stepping.beginnings).keys()].find((first) => [...this.valuesOf(first)].every(([name, text]) => printValue(values.get(name)) === text)) ?? null;
    if (!exchange.transitions) return state;
    const keyOf = ({ text, result, lanes, transitions }) => JSON.stringify([text, result, lanes, transitions]);
    return this.moves(state).find((move) => keyOf(move.exchange) === keyOf(exchange))?.target ?? null;
  }

  whyStuck(state) {
    if (state === null || unpack(this.stepping.open).includes(state))
      return "The page does not have the steps from this state. The command “tenon animate” goes on with any data.";
    return this.table.rejecting.has(state) ? "The property is violated." : this.table.ends.has(state) ? endedText : deadlockText;
  }
}

/** `subject` is a system or a run. */
function canStep(subject) {
  return Boolean(subject?.stepping && subject.components.length) && subject.components.every(({ automaton }) => automaton !== undefined);
}

/** @returns {any} */
function machineOf(components, stepping, page) {
  return new (stepping.table ? TableMachine : NetworkMachine)(components, stepping, page);
}
