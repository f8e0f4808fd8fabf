// A run as the chart and the cards tell it: its lanes, and after each step their states, the values and what is under way.

interface Lane {
  index: number;
  name: string;
  /** The name without what all have in common. */
  title: string;
  role: "process" | "property" | "buffer" | "shared";
  automaton: Automaton | null;
  component: ComponentData;
}

/** A message in a buffer. Those that are there at the same time have different tracks. */
interface Parcel {
  text: string;
  sent: number;
  track: number;
  copies: number;
}

/** A step and how things stand after it. The first moment has no step. */
interface Moment {
  step: StepData | null;
  exchange: Exchange | null;
  states: string[];
  values: Map<string, Value>;
  /** For each lane that is a buffer, its messages, the oldest first. */
  parcels: Map<number, Parcel[]>;
  /** The invariants and properties without a lane that this step breaks. */
  breaks: string[];
}

/** What there is to say at the end, of a lane or of the whole. */
interface Remark {
  text: string;
  tone: "bad" | "good" | "open";
  lane?: number;
}

class Story {
  readonly lanes: Lane[];
  readonly moments: Moment[];

  constructor(readonly run: RunData, readonly result: ResultData, readonly page: Page) {
    // Where the steps come without components, those who move are the lanes.
    const movers = [...new Set(run.steps.flatMap((step) => step.movers ?? []))];
    const components: ComponentData[] = run.components ?? (movers.length ? movers : [result.system]).map((name) => ({ name }));
    this.lanes = components.map((component, index) => ({ index, component, name: component.name,
      title: run.short_names?.[component.name] ?? component.name, automaton: page.automaton(component.automaton),
      role: component.monitor || component.property ? "property" : component.lane?.role ?? "process" }));
    this.moments = [{ step: null, exchange: null, states: run.states?.[0] ?? [], values: new Map(Object.entries(run.initial ?? {})), parcels: new Map(), breaks: [] }];
    run.steps.forEach((step, i) => {
      const lanes = run.components ? [] : movers.length ? (step.movers ?? []).map((name) => movers.indexOf(name)) : [0];
      const { values } = this.moments[i];
      this.add(step, run.exchanges?.[i] ?? { kind: page.isProgram ? "local" : "action", text: this.textOf(step), hidden: Boolean(step.hidden), lanes },
        run.states?.[i + 1] ?? [], step.values ? new Map([...values, ...Object.entries(step.values)]) : values);
    });
  }

  get last(): number {
    return this.moments.length - 1;
  }

  /** With one file of C, the line is enough to say. */
  private textOf(step: StepData): string {
    if (!this.page.isProgram) return this.run.cycle !== undefined && !step.movers ? "nothing happens" : step.hidden ?? step.action;
    return this.page.data.sources.length === 1 ? step.action.replace(/^[^:]+:(\d+)(:\d+)?\s*/, "line $1: ") : step.action;
  }

  add(step: StepData, exchange: Exchange, states: string[], values: Map<string, Value>, breaks: string[] = []): void {
    let { parcels } = this.moments[this.last];
    // A step that fails leaves the buffers as they are, but a property only watches.
    const hasFailed = exchange.lanes.some((lane) => states[lane] === "ERROR" && this.lanes[lane].role !== "property");
    for (const lane of exchange.lanes)
      if (this.lanes[lane].role === "buffer" && !hasFailed) parcels = new Map(parcels).set(lane, this.passOn(parcels.get(lane) ?? [], exchange, lane));
    this.moments.push({ step, exchange, states, values, parcels, breaks });
  }

  private passOn(parcels: Parcel[], { from, to, fate, position = 0, text }: Exchange, buffer: number): Parcel[] {
    if (from === buffer) return parcels.map((parcel, i) => (i === position ? { ...parcel, copies: parcel.copies - 1 } : parcel)).filter(({ copies }) => copies);
    if (to !== buffer) return [];
    if (fate === "lost") return parcels;
    let track = 0;
    while (parcels.some((parcel) => parcel.track === track)) ++track;
    return [...parcels, { text, track, sent: this.moments.length, copies: fate === "duplicated" ? 2 : 1 }];
  }

  /** The number of a lane's state in its automaton. */
  stateOf({ automaton, index }: Lane, position: number): number | null {
    return automaton?.numberOf(this.moments[position].states[index]) ?? null;
  }

  isOver(lane: Lane, position: number): boolean {
    const name = this.moments[position].states[lane.index];
    return name === "ERROR" || name === "END" || Boolean(lane.automaton?.ends.has(this.stateOf(lane, position)));
  }

  moves(lane: Lane, position: number): boolean {
    return Boolean(this.moments[position].exchange?.lanes.includes(lane.index));
  }

  /** A state as people know it, given its name in a run. */
  stateName({ automaton }: Lane, name: string): string {
    const number = name === "END" ? null : automaton?.numberOf(name) ?? null;
    return (automaton && number !== null ? automaton.nameOf(number) : name).replace(/^\d+$/, "state $&");
  }

  /** How a lane stands, in a word or two. */
  standing(lane: Lane, position: number): string {
    const { states, parcels, values } = this.moments[position], name = states[lane.index];
    if (name === undefined || name === "ERROR") return name ?? "";
    if (lane.role === "shared") return (lane.component.lane?.variables ?? []).map((variable) => printValue(values.get(variable) ?? "–")).join(", ");
    if (lane.role !== "buffer") return this.stateName(lane, name);
    const held = parcels.get(lane.index)?.length;
    return held ? `holds ${held}` : "empty";
  }

  /** The variables that a step changes or an own step sets, as `x = 1`. Those of buffers and of the library are only on their cards. */
  changesAt(position: number): string[] {
    const { step, exchange, values } = this.moments[position], before = this.moments[position - 1].values;
    const lanes = (exchange?.lanes ?? []).map((lane) => this.lanes[lane]), own = lanes.filter(({ role }) => role === "process");
    const prefix = (own.length === 1 && own[0].component.lane?.prefix) || "";
    return Object.keys(step?.values ?? {})
      .filter((name) => (exchange?.kind === "local" || printValue(values.get(name)) !== printValue(before.get(name))) &&
        !lanes.some(({ role, component: { lane } }) => (role === "buffer" || lane?.library) && lane?.variables.includes(name)))
      .map((name) => `${name.startsWith(prefix) ? name.slice(prefix.length) : name} = ${shorten(printValue(values.get(name)), 40)}`);
  }

  /** A step in words, for those who do not see the chart. */
  describe(position: number): string {
    const { step, exchange } = this.moments[position];
    if (!step || !exchange) return `Beginning, ${count(this.last, "step")} follow`;
    const { kind, text, result, fate, lanes, from, to, hidden } = exchange;
    const name = (lane?: number) => (lane === undefined ? "outside" : this.lanes[lane].title);
    const who = kind === "message" || kind === "call" ? `from ${name(from)} to ${name(to)}` : lanes.length ? `by ${lanes.map(name).join(", ")}` : "";
    return [`Step ${position} of ${this.last}: ${text} ${who}`.trim(), result && `${kind === "call" ? "returns" : "reads"} ${result}`, fate,
      hidden && "hidden", ...this.changesAt(position), step.lines].filter(Boolean).join("; ");
  }

  // The end

  /** What the run shows, in a sentence. */
  outcome(): Remark | null {
    const { run, result, last } = this, bad = (text: string): Remark => ({ text, tone: "bad" }), after = `after ${count(last, "step")}`;
    if (result.kind === "reachability") return { text: `${result.property} is reached ${after}${run.culprit ? `, and ${run.culprit} is in ERROR` : ""}.`, tone: "good" };
    if (this.page.isProgram || result.method === "follow") return result.reason ? bad(sentence(result.reason)) : null;
    if (result.kind === "stuck") return bad(`A thread is stuck for ever after ${count(run.cycle ?? last, "step")}.`);
    const missing = run.missing ? `, without ${fewOf(run.missing)}` : "";
    if (run.cycle !== undefined) return bad(`${run.cycle + 1 === last ? `Step ${last} repeats` : `Steps ${run.cycle + 1} to ${last} repeat`} for ever${missing}.`);
    if (run.culprit) return bad(`${run.culprit} is in ERROR ${after}.`);
    if (result.kind === "invariant") return bad(`${result.property} is violated ${after}.`);
    if (result.kind === "deadlock") return bad(`Nothing is possible ${after}: a deadlock.`);
    return result.kind === "progress" ? bad(`The run ends ${after}${missing}.`) : null;
  }

  /** What a lane could do next, if the others let it. */
  private awaitedBy(lane: Lane): string {
    const { automaton } = lane, state = this.stateOf(lane, this.last);
    if (!automaton || state === null || this.isOver(lane, this.last) || automaton.idle.has(state)) return "";
    if (automaton.source) return `stays at ${automaton.nameOf(state)}: ${nextStatements(automaton.source, state, this.page).join(" or ")}`;
    const offers = [...new Set(automaton.outgoing(state).map(({ action }) => automaton.labels[action]))];
    return offers.length ? `waits for ${fewOf(offers, "or")}` : "has stopped";
  }

  /** Who waits for what where nothing is possible. */
  waiting(): Remark[] {
    return this.lanes.filter((lane) => lane.role === "process" && this.awaitedBy(lane))
      .map((lane) => ({ lane: lane.index, tone: "open", text: `${lane.title} ${this.awaitedBy(lane)}` }));
  }

  /** Who stands still on the cycle, and who moves but never gets what the goal asks for. */
  private starving(cycle: number): Remark[] {
    const moving = new Set(this.moments.slice(cycle + 1).flatMap(({ exchange }) => exchange?.lanes ?? []));
    return this.lanes.filter(({ role }) => role === "process").flatMap((lane) => {
      const missed = this.run.starved?.[lane.index] ?? [], awaited = moving.has(lane.index) ? "" : this.awaitedBy(lane);
      const text = awaited ? `moves no more, and ${awaited}` : missed.length && moving.has(lane.index) ? `goes on, but never gets to ${fewOf(missed, "or")}` : "";
      return text ? [{ lane: lane.index, tone: missed.length ? "bad" : "open", text: `${lane.title} ${text}` }] : [];
    });
  }

  underWay(): Remark[] {
    return [...this.moments[this.last].parcels].filter(([, parcels]) => parcels.length)
      .map(([lane, parcels]) => ({ lane, tone: "open", text: `still under way: ${fewOf(parcels.map(({ text }) => text))}` }));
  }

  /** All that the chart says below the last step of a counterexample. */
  ending(): Remark[] {
    const { run } = this, outcome = this.outcome();
    const leaves = (run.leaves ?? []).flatMap(({ lane, standing, statement, for: awaited }): Remark[] => {
      const where = statement ? ` in ${statement}` : "";
      const text = { waits: `waits${where} for ${fewOf(awaited, "or")}`, spins: `spins${where}`, stopped: "has stopped", ended: "", idle: "" }[standing];
      return text ? [{ lane, tone: "open", text: `${this.lanes[lane].title} ${text}` }] : [];
    });
    const lane = this.lanes.find(({ name }) => name === run.culprit)?.index;
    const details = leaves.length ? leaves : run.cycle !== undefined ? this.starving(run.cycle) : [];
    // The statement that has failed or the condition that is met says more than the outcome.
    const cause = run.leaves?.length || run.cycle !== undefined ? "" : run.ending?.join(" ").replaceAll("`", "");
    return [...this.underWay(), ...details, ...(outcome ? [{ ...outcome, lane, text: cause || outcome.text }] : [])];
  }
}

/** `a, b or c`, or the first of many. */
function fewOf(names: string[], word = "and"): string {
  const most = 4, shown = names.length > most ? [...names.slice(0, most - 1), `${names.length - most + 1} more`] : names;
  return shown.length > 1 ? `${shown.slice(0, -1).join(", ")} ${word} ${shown.at(-1)}` : shown.join("");
}
