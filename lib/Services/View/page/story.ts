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
  /** It says what its lane would do next, and so keeps to that lane like a step. */
  isNextStep?: boolean;
}

/** Shared variables that are used together have one component, which has the name of the first. */
function titleOfComponent({ name, lane }: ComponentData): string {
  const others = lane?.role === "shared" && (lane.declarations ?? []).length > 1;
  return `${lane?.title ?? name}${others ? ", …" : ""}`;
}

/** The name of a lane with all that tells it from others. Lowering may have made up that of shared variables. */
function fullNameOf({ name, title, role }: Lane): string {
  return role === "shared" ? title : name;
}

class Story {
  readonly post: Post;
  readonly lanes: Lane[];
  readonly moments: Moment[];
  readonly shownValues: ShownValues[];
  /** The lane that each variable belongs to. */
  private readonly owners: Map<string, Lane>;

  constructor(readonly run: RunData, readonly result: ResultData, readonly page: Page) {
    // Where the steps come without components, the lanes are those who move, or who race with their first step.
    const racers = (run.race ?? []).map(({ thread }) => thread);
    const movers = [...new Set([...run.steps.flatMap((step) => step.movers ?? []), ...racers])];
    const components: ComponentData[] = run.components ?? (movers.length ? movers : [result.system]).map((name) => ({ name }));
    this.lanes = components.map((component, index) => ({ index, component, name: component.name,
      title: run.short_names?.[component.name] ?? titleOfComponent(component), automaton: page.automaton(component.automaton),
      role: component.monitor || component.property ? "property" : component.lane?.role ?? "process" }));
    this.post = new Post(run.receipts ?? []);
    this.shownValues = [run.shown_values ?? {}];
    this.owners = new Map(this.lanes.flatMap((lane) => (lane.component.lane?.variables ?? []).map((name) => [name, lane] as const)));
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
    return this.page.data.sources.length === 1 && step.code ? `line ${step.code.line}: ${step.code.text}` : step.action;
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

  /** The local process that a state is, given its name in a run, or else its number. */
  localOf({ automaton }: Lane, name: string): string | number {
    const number = name === "END" ? null : automaton?.numberOf(name) ?? null;
    const own = automaton && number !== null ? automaton.nameOf(number) : name;
    return /^\d+$/.test(own) ? Number(own) : own;
  }

  /** A state as people know it. */
  stateName(lane: Lane, name: string): string {
    const local = this.localOf(lane, name);
    return typeof local === "number" ? `state ${local}` : local;
  }

  /** A component that has nothing but operations is never at a line, so only its values say how it stands. */
  onlyProvides({ automaton, role }: Lane): boolean {
    return role === "process" && Boolean(automaton?.source?.next.every((spans) => !spans.length));
  }

  /** Arrows between the threads say more than the lane of a container of messages, or of what only starts and joins threads. */
  isGoBetween({ index, component }: Lane): boolean {
    return Boolean(component.lane?.links_threads || this.run.receipts?.some(({ lane, container }) => container && lane === index));
  }

  isUnstarted({ index, component }: Lane, position: number): boolean {
    return Boolean(component.lane?.spawned) && this.moments[position].states[index] === this.moments[0].states[index];
  }

  // Variables

  /** The name of a variable in the source's words, with its component. */
  titleOf(variable: string): string {
    return this.owners.get(variable)?.component.lane?.titles?.[variable] ?? variable;
  }

  /** Takes the component off a text that begins with the title of a variable. */
  ownName(variable: string, text = this.titleOf(variable)): string {
    const lane = this.owners.get(variable)?.component.lane, prefix = lane?.title ? `${lane.title}.` : lane?.prefix ?? "";
    return text.startsWith(prefix) ? text.slice(prefix.length) : text;
  }

  showsVariable(variable: string): boolean {
    return !this.page.hiddenVariables.has(this.ownName(variable));
  }

  textOfValue(variable: string, value?: Value): string {
    const plain = printValue(value);
    return this.shownValues.map((all) => all[variable]?.[plain]).find((text) => typeof text === "string") ?? plain;
  }

  /** What differs between two values of a variable. Of an array, these are the elements. */
  differences(variable: string, before?: Value, after?: Value): string[] {
    const names = this.owners.get(variable)?.component.lane?.elements?.[variable], [old, now] = [before, after].map((value) => elementsOf(printValue(value)));
    const changed = names?.length === now.length && old.length === now.length ? names.flatMap((name, i) => (old[i] === now[i] ? [] : [`${name} = ${now[i]}`])) : [];
    return changed.length ? changed : [`${this.titleOf(variable)} = ${shorten(this.textOfValue(variable, after), 60)}`];
  }

  // Steps

  /** What people call the lane with this name. */
  titleOfName(name: string): string {
    return this.lanes.find((lane) => lane.name === name)?.title ?? this.run.short_names?.[name] ?? name;
  }

  /** The process whose step this is: the one that sends or calls, or else the first that takes part. */
  moverAt(position: number): Lane | undefined {
    const { from, to, lanes = [] } = this.moments[position].exchange ?? {};
    return [from, to, ...lanes].map((lane) => this.lanes[lane ?? -1]).find((lane) => lane?.role === "process");
  }

  /** Where a step is written, for each process that takes part and is not of the library. Whoever begins it comes first. */
  linesOf(position: number): SourceLine[] {
    const { step, exchange } = this.moments[position];
    if (step?.code) return [[this.page.sourceNamed(step.code.file), step.code.line]].filter(([id]) => id) as SourceLine[];
    if (!exchange) return [];
    const lanes = [...exchange.lanes].sort((a, b) => Number(b === exchange.from) - Number(a === exchange.from)).map((lane) => this.lanes[lane]);
    const lines = lanes.filter(({ role, component }) => (role === "process" && !component.lane?.library) || lanes.length === 1).map((lane) => {
      const { automaton } = lane, span = automaton?.source?.done[exchange.transitions?.[exchange.lanes.indexOf(lane.index)] ?? -1];
      return automaton?.source?.spans[span ?? -1]?.slice(0, 2) ?? automaton?.lineOf(this.stateOf(lane, position - 1), this.stateOf(lane, position), exchange.text);
    }).filter((line) => line && sourceWithId(line[0], this.page).name);
    return [...new Map(lines.map((line) => [String(line), line as SourceLine])).values()];
  }

  /** The titles of the lanes that hold this one while somebody waits for it. */
  holderTitles(lane: Lane, position: number): string[] {
    const wait = this.run.waits?.find(({ resource_lane }) => resource_lane === lane.index);
    return (wait?.holders ?? []).filter(({ step = 0 }) => step <= position).map((holder) => this.lanes[holder.lane].title);
  }

  /** How a lane stands, in a word or two. */
  standing(lane: Lane, position: number): string {
    const { states, parcels, values } = this.moments[position], name = states[lane.index];
    if (name === undefined || name === "ERROR") return name ?? "";
    if (this.isUnstarted(lane, position)) return "not started";
    const holders = this.holderTitles(lane, position);
    if (holders.length) return `held by ${fewOf(holders)}`;
    const own = lane.component.lane?.variables ?? [], variables = own.filter((variable) => this.showsVariable(variable));
    const textOf = (variable: string) => this.textOfValue(variable, values.get(variable) ?? "–");
    if (lane.role === "shared") return variables.flatMap((variable) => sharedStanding(lane, variable, textOf(variable)) ?? []).join(", ");
    if (this.onlyProvides(lane) && own.length) return variables.map((variable) => `${this.ownName(variable)} = ${textOf(variable)}`).join(", ");
    if (lane.role !== "buffer") return this.stateName(lane, name);
    const held = parcels.get(lane.index)?.length;
    return held ? `holds ${held}` : "empty";
  }

  /** The variables that a step changes or an own step sets, as `x = 1`. Those of buffers and of the library are only on their cards. */
  changesAt(position: number): string[] {
    const { step, exchange, values } = this.moments[position], before = this.moments[position - 1].values;
    const lanes = (exchange?.lanes ?? []).map((lane) => this.lanes[lane]), own = lanes.filter(({ role }) => role === "process");
    return Object.keys(step?.values ?? {})
      .filter((name) => (exchange?.kind === "local" || step?.named_changes?.[name] ||
        printValue(values.get(name)) !== printValue(before.get(name))) && this.showsVariable(name) &&
        !lanes.some(({ role, component: { lane } }) => (role === "buffer" || lane?.library) && lane?.variables.includes(name)))
      .flatMap((name) => (step?.named_changes?.[name] ?? step?.changed?.[name] ?? this.differences(name, before.get(name), values.get(name)))
        .map((text) => (own.length === 1 && own[0] === this.owners.get(name) ? this.ownName(name, text) : text)));
  }

  /** A step in words, for those who do not see the chart. */
  describe(position: number): string {
    const { step, exchange } = this.moments[position];
    if (!step || !exchange) return `Beginning, ${count(this.last, "step")} follow`;
    const { kind, text, result, fate, lanes, from, to, hidden } = exchange;
    const receipts = this.post.receivedAt(position).map((one) => `${textOfReceipt(one)} of ${this.lanes[one.from].title}`);
    const name = (lane?: number) => (lane === undefined ? "outside" : this.lanes[lane].title);
    const who = kind === "message" || kind === "call" ? `from ${name(from)} to ${name(to)}` : lanes.length ? `by ${lanes.filter((lane) => !this.lanes[lane].component.lane?.links_threads).map(name).join(", ")}` : "";
    return [`Step ${position} of ${this.last}: ${text} ${who}`.trim(), result && `${kind === "call" ? "returns" : "reads"} ${result}`, fate,
      hidden && "hidden", ...receipts, ...this.changesAt(position), step.lines].filter(Boolean).join("; ");
  }

  // The end

  /** What the run shows, in a sentence. */
  outcome(): Remark | null {
    const { run, result, last } = this, bad = (text: string): Remark => ({ text, tone: "bad" }), after = `after ${count(last, "step")}`;
    if (result.kind === "reachability") return { text: `${result.property} is reached ${after}${run.culprit ? `, and ${this.titleOfName(run.culprit)} is in ERROR` : ""}.`, tone: "good" };
    if (run.race) return bad(`Two threads are in a data race ${after}.`);
    if (this.page.isProgram || result.method === "follow") return result.reason ? bad(sentence(result.reason)) : null;
    if (result.kind === "stuck") return bad(`A thread is stuck for ever after ${count(run.cycle ?? last, "step")}.`);
    const missing = run.missing ? `, without ${fewOf(run.missing)}` : "";
    if (run.cycle !== undefined) return bad(`${run.cycle + 1 === last ? `Step ${last} repeats` : `Steps ${run.cycle + 1} to ${last} repeat`} for ever${missing}.`);
    if (run.culprit) return bad(`${this.titleOfName(run.culprit)} is in ERROR ${after}.`);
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

  standstill(): Standstill {
    return standstillOf(this.run, this);
  }

  /** All that the chart says below the last step of a counterexample. */
  ending(): Remark[] {
    const { run } = this, outcome = this.outcome();
    if (run.race) {
      return [...this.underWay(), ...run.race.map(({ thread, text, access, line }): Remark => {
        const lane = this.lanes.find(({ name }) => name === thread)?.index;
        return lane === undefined ? { tone: "bad", text: text.replaceAll("`", "") } : { lane, tone: "bad", text: `${line ? `line ${line}: ` : ""}${access}`, isNextStep: true };
      })];
    }
    const lane = this.lanes.find(({ name }) => name === run.culprit)?.index;
    const details = !run.leaves?.length && run.cycle !== undefined ? this.starving(run.cycle) : [], cause = causeOf(run);
    return [...this.underWay(), ...details, ...(outcome ? [{ ...outcome, lane, text: (cause || outcome.text).replaceAll("`", "") }] : [])];
  }
}

/** The statement that has failed, the condition that is met or the accesses that race, with code in backquotes. It is empty for other runs. */
function causeOf({ leaves, cycle, race, ending = [] }: RunData): string {
  if (race) return `after the last step, ${race.map(({ text }) => text).join(". At the same time, ")}`;
  return leaves?.length || cycle !== undefined ? "" : ending.join(" ");
}

/** The texts between the outermost commas of `{…}`. */
function elementsOf(array: string): string[] {
  const elements = [""];
  let depth = 0;
  for (const letter of array.slice(1, -1)) {
    depth += Number(letter === "{") - Number(letter === "}");
    if (letter === "," && !depth) elements.push("");
    else elements[elements.length - 1] += letter;
  }
  return elements.map((element) => element.trim());
}

/** `a, b or c`, or the first of many. */
function fewOf(names: string[], word = "and"): string {
  const most = 4, shown = names.length > most ? [...names.slice(0, most - 1), `${names.length - most + 1} more`] : names;
  return shown.length > 1 ? `${shown.slice(0, -1).join(", ")} ${word} ${shown.at(-1)}` : shown.join("");
}

/** What the head of a lane says of a shared variable. Of a channel, it only says how many messages there are. */
function sharedStanding({ component }: Lane, variable: string, value: string): string | null {
  const [channel] = variable.split("."), length = component.lane?.lengths?.find((name) => name.startsWith(`${channel}.`));
  if (!length) return value;
  if (variable !== length) return null;
  return value === "0" ? "empty" : `holds ${value}`;
}
