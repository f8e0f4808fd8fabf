// Stepping by hand: a run that the reader makes, from the beginning of a system or from a step of a counterexample.

/** A state of a machine, or null for one that the page does not have. */
type MachineState = number | number[] | null;

interface Move extends StepData {
  exchange: Exchange;
  target: MachineState;
}

/** The system with those properties of its goals that only watch it. One with actions of its own would add moves. */
function watchedComponents({ components, properties = [], stepping }: SystemData): ComponentData[] {
  const labels = new Set(components.flatMap(({ alphabet }) => alphabet));
  const watches = ({ name, property, automaton, alphabet = [] }: ComponentData) => property && automaton !== undefined && !stepping.table &&
    alphabet.every((label) => labels.has(label)) && !components.some((component) => component.name === name);
  return [...components, ...properties.filter(watches).map((property) => ({ ...property, monitor: true }))];
}

/** The steps of a run that a machine can go on with. A table has only the programs, and itself knows what breaks a property. */
function steppableRun({ system, steps, initial, short_names, shown_values, components = [], states = [], exchanges = [], stepping }: RunData): RunData {
  const width = stepping?.columns && stepping.variables ? stepping.columns.length - stepping.variables.length : components.length;
  return { system, steps, kept: [], initial, short_names, shown_values, components: components.slice(0, width), states: states.map((names) => names.slice(0, width)),
    exchanges: exchanges.map((exchange) => exchange && { ...exchange, lanes: exchange.lanes.filter((lane) => lane < width) }) };
}

class HandView implements Steering {
  readonly choices: HTMLElement = make("div", { class: "choices" });
  private readonly machine: Machine;
  private readonly view: RunView;
  private readonly story: Story;
  /** The state of the machine at each position. */
  private readonly reached: MachineState[];
  private readonly note: HTMLElement = make("span", { class: "trail-note quiet", role: "status" });
  /** What an edit has cut short. It is kept until the reader moves, because the next edit may make it fit again. */
  private wanted: Trail | null = null;

  /** `subject` is a system, or a run of which `position` steps are done. */
  constructor(subject: SystemData | RunData, private readonly page: Page, position = 0) {
    const isRun = "steps" in subject, run = isRun ? steppableRun(subject) : { steps: [], kept: [], components: watchedComponents(subject) };
    const machine = (this.machine = machineOf(run.components, subject.stepping, page));
    if (!isRun) Object.assign(run, { states: [machine.namesOf(machine.start)], initial: Object.fromEntries(machine.valuesOf(machine.start)) });
    this.view = new RunView(run, { system: isRun ? subject.system ?? "" : subject.name }, page, this);
    this.view.at = position;
    this.story = this.view.story;
    this.story.shownValues.push(subject.stepping?.shown_values ?? {});
    this.reached = [];
    for (const moment of this.story.moments) {
      this.reached.push(isRun ? machine.follow(this.reached.at(-1), moment) : machine.start);
      moment.breaks = this.newlyBroken(this.reached.at(-1)!, this.reached.length - 2);
    }
  }

  /** Steps that only a watcher does are left out. */
  trail(): Trail {
    const { story, view: { at } } = this;
    if (this.wanted && at === Math.min(this.wanted.at, story.last)) return this.wanted;
    const isOwn = ({ exchange }: Moment) => exchange && (exchange.text === beginningText || exchange.lanes.some((lane) => !story.lanes[lane].component.monitor));
    return { system: story.result.system, at: story.moments.slice(0, at + 1).filter(isOwn).length,
      steps: story.moments.filter(isOwn).map(({ exchange, states, values }) => footprintOf(story, exchange!, states, values)) };
  }

  /** Replaces the run by as much of a trail as fits. */
  resume(trail: Trail): void {
    const { story, machine } = this, beginning = footprintOf(story, { kind: "local", text: beginningText, lanes: [] }, [], new Map());
    // The choice of initial values is a step only where there is a choice.
    const more = Number(this.reached[0] === -1) - Number(trail.steps[0]?.text === beginning.text);
    const steps = more > 0 && trail.steps.length ? [beginning, ...trail.steps] : trail.steps.slice(more < 0 ? 1 : 0);
    const moves = retrace(steps, this.reached[0], machine, story), isCut = moves.length < steps.length;
    this.goOn(0, moves);
    this.wanted = isCut ? { ...trail, steps, at: trail.at + more } : null;
    this.note.textContent = isCut ? `After the edit, step ${moves.length + 1} of your ${steps.length} does not fit.` : "";
    this.view.retell(trail.at + more);
  }

  /** Makes the run a sample, before it is built. `another` is the address of the next one. */
  sample(seed: number, another: string): this {
    this.goOn(0, sampleRun(this.machine, seed));
    this.note.append("This run is a random sample. ", make("a", { href: another }, "Another one"));
    return this;
  }

  build(): HTMLElement {
    return this.view.build();
  }

  heading(): HTMLElement {
    const { page } = this, { system } = this.story.result;
    const links = page.data.runs.map((run: RunData, i: number) => run.system === system && canStep(run) &&
      make("a", { href: `#branch/${i}/${run.steps.length}` }, `${page.isWitness(run) ? "Run" : "Counterexample"}: ${page.runTitle(i)}`)).filter(Boolean);
    return make("div", { class: "hand-heading" }, make("h2", {}, `${system}, step by step`), this.note, links.slice(0, 3));
  }

  /** What is violated in a state, and was not up to a position. */
  private newlyBroken(state: MachineState, position: number): string[] {
    return this.machine.brokenIn(state).filter((name: string) => !this.story.moments.some(({ breaks }, at) => at <= position && breaks.includes(name)));
  }

  /** Why nothing is possible at a position; empty if something is. */
  private outcomeAt(position: number, moves: Move[] = this.machine.moves(this.reached[position])): string {
    const culprit = this.story.lanes[this.story.moments[position].states.indexOf("ERROR")];
    return moves.length ? "" : culprit ? `${fullNameOf(culprit)} is in ERROR.` : this.machine.whyStuck(this.reached[position]);
  }

  ending(): Remark[] {
    return this.outcomeAt(this.story.last) === deadlockText ? this.story.underWay() : [];
  }

  /** Who holds what is known if a counterexample comes to the same states by the same steps, in whatever order. */
  standstill(): Standstill {
    const { story, page } = this;
    if (this.outcomeAt(story.last) !== deadlockText) return { cycle: [], others: [] };
    const stepsOf = (exchanges: (Exchange | null)[] = []) => String(exchanges.flatMap((one) =>
      (one ? [`${one.text} ${one.lanes.filter((lane) => story.lanes[lane]?.role !== "property")}`] : [])).sort());
    const own = stepsOf(story.moments.map(({ exchange }) => exchange));
    const isHere = (name: string, i: number) => story.lanes[i] && story.lanes[i].automaton?.numberOf(name) === story.stateOf(story.lanes[i], story.last);
    const twin = (page.data.runs as RunData[]).find((run) =>
      run.system === story.result.system && run.waits && run.states?.at(-1)?.every(isHere) && stepsOf(run.exchanges) === own);
    const waits = twin?.waits?.map((wait) => ({ ...wait, holders: wait.holders.map(({ lane }) => ({ lane })) }));
    return twin ? standstillOf({ ...twin, waits }, story) : { cycle: [], others: story.waiting() };
  }

  arrive(position: number): void {
    const moves: Move[] = this.machine.moves(this.reached[position]), limit = 1000;
    const outcome = this.outcomeAt(position, moves), hadFocus = this.choices.matches(":focus-within");
    const when = (name: string, steps: number) => (steps === 0 ? `${name} is violated from the beginning.`
      : steps === position ? `This step breaks ${name}.` : `${name} is violated already, since step ${steps}.`);
    const breaches = this.story.moments.slice(0, position + 1).flatMap(({ breaks }, steps) => breaks.map((name) => when(name, steps)));
    const shown = moves.slice(0, limit);
    this.choices.replaceChildren(...[...breaches, outcome].filter(Boolean).map((text) => make("p", { class: `outcome ${text === endedText ? "good" : "bad"}`, role: "status" }, text)),
      ...(outcome ? [] : [make("h3", {}, "Choose the next action"), make("div", { class: "actions" },
        shown.map((move, i) => this.button(move, i, shown, position)), moves.length > limit ? `and ${moves.length - limit} more` : null)]));
    if (hadFocus) this.choices.querySelector("button")?.focus();
  }

  private changesBy({ target }: Move, position: number): Record<string, Value> {
    const { values } = this.story.moments[position];
    return Object.fromEntries([...this.machine.valuesOf(target)].filter(([name, text]) => printValue(values.get(name)) !== text));
  }

  private button(move: Move, i: number, all: Move[], position: number): HTMLElement {
    const { story } = this, { text, result, fate, hidden, lanes, transitions } = move.exchange, names: string[] = this.machine.namesOf(move.target);
    const movers = lanes.map((lane) => story.lanes[lane]).filter(({ role }) => role === "process" || role === "property");
    const targets = movers.filter((lane) => !story.onlyProvides(lane)).map((lane) => `${lane.title} → ${story.stateName(lane, names[lane.index])}`).join(", ");
    const hasTwin = all.some((other) => other !== move && other.exchange.text === move.exchange.text);
    const buffered = new Set(story.lanes.flatMap(({ role, component }) => (role === "buffer" && component.lane?.variables) || []));
    const changes = Object.entries(this.changesBy(move, position)).filter(([name]) => !buffered.has(name) && story.showsVariable(name))
      .flatMap(([name, value]) => story.differences(name, story.moments[position].values.get(name), value)).join(", ");
    const breaks = this.newlyBroken(move.target, position);
    return make("button", { type: "button", class: "action", title: targets, click: () => this.take(move) },
      i < 9 ? make("kbd", {}, String(i + 1)) : null,
      make("span", { class: "what" }, make("code", {}, text, move.exchange.kind === "call" && result ? ` = ${result}` : null, fate ? ` (${fate})` : null, hidden ? " (hidden)" : null),
        hasTwin || transitions ? make("span", { class: "who" }, targets) : null, changes ? make("span", { class: "changes" }, changes) : null,
        names.includes("ERROR") ? make("span", { class: "unwanted" }, "leads to ERROR") : null,
        breaks.length ? make("span", { class: "unwanted" }, `breaks ${breaks.join(", ")}`) : null));
  }

  /** Does moves from a position on. The steps that came after it are forgotten. */
  private goOn(position: number, moves: Move[]): void {
    const { story, machine } = this;
    story.moments.length = this.reached.length = position + 1;
    for (const move of moves) {
      const { action, exchange, target } = move, at = story.last;
      story.add({ action, values: this.changesBy(move, at) }, exchange, machine.namesOf(target), machine.valuesOf(target), this.newlyBroken(target, at));
      this.reached.push(target);
    }
  }

  private take(move: Move): void {
    this.wanted = null;
    this.note.replaceChildren();
    this.goOn(this.view.at, [move]);
    this.view.retell(this.story.last);
  }

  key(event: KeyboardEvent): boolean {
    const buttons = [...this.choices.querySelectorAll("button")], focus = buttons.findIndex((button) => button.matches(":focus"));
    if (/^[1-9]$/.test(event.key)) buttons[Number(event.key) - 1]?.click();
    else if (event.key === "Backspace") this.view.goTo(this.view.at - 1);
    else if (event.key === "ArrowDown" && !event.shiftKey) buttons[(focus + 1) % buttons.length]?.focus();
    else if (event.key === "ArrowUp" && !event.shiftKey) buttons.at(Math.max(0, focus) - 1)?.focus();
    else return this.view.key(event);
    return true;
  }
}
