// Stepping by hand: a run that the reader makes, from the beginning of a system or from a step of a counterexample.

/** The system with those properties of its goals that only watch it. One with actions of its own would add moves. */
function watchedComponents({ components, properties = [], stepping }) {
  const labels = new Set(components.flatMap(({ alphabet }) => alphabet));
  const watches = ({ name, property, automaton, alphabet }) => property && automaton !== undefined && !stepping.table &&
    alphabet.every((label) => labels.has(label)) && !components.some((component) => component.name === name);
  return [...components, ...properties.filter(watches).map((property) => ({ ...property, monitor: true }))];
}

class HandView extends RunView {
  /** `subject` is a system, or a run of which `position` steps are done. */
  constructor(subject, page, position = 0) {
    const components = subject.steps ? subject.components : watchedComponents(subject);
    super({ components, initial: subject.initial, steps: [...(subject.steps || [])] }, { system: subject.system ?? subject.name }, page);
    const machine = (this.machine = machineOf(components, subject.stepping, page));
    this.run.states = [...(subject.states || [machine.namesOf(machine.start)])];
    this.reached = subject.steps ? [] : [machine.start];
    if (!subject.steps) this.values = [machine.valuesOf(machine.start)];
    this.at = position;
    this.onlyMovers = false;
    this.choices = make("div", { class: "choices" });
  }

  heading() {
    const { page, result } = this;
    const links = page.data.runs.map((run, i) => run.system === result.system && canStep(run) &&
      make("a", { href: `#branch/${i}/${run.steps.length}` }, `${page.isWitness(run) ? "Run" : "Counterexample"}: ${page.runTitle(i)}`)).filter(Boolean);
    return make("div", { class: "hand-heading" }, make("h2", {}, `${result.system}, step by step`), links.slice(0, 3), make("a", { href: "#overview" }, "Overview"));
  }

  panel() {
    return make("div", { class: "hand-panel" }, this.choices, make("h3", {}, "The run"), this.stepList());
  }

  toggle() {
    return null;
  }

  update() {
    const { machine, at } = this, names = this.run.states[at], limit = 1000;
    const state = (this.reached[at] ??= machine.find(names, this.values[at]));
    this.moves = machine.moves(state).map((move) => ({ ...move, names: machine.namesOf(move.target),
      values: Object.fromEntries([...machine.valuesOf(move.target)].filter(([name, text]) => printValue(this.values[at].get(name)) !== text)) }));
    const culprit = this.components[names.indexOf("ERROR")], hadFocus = this.choices.contains(document.activeElement);
    const outcome = this.moves.length ? "" : culprit ? `${culprit.name} is in ERROR.` : machine.whyStuck(state);
    this.choices.replaceChildren(make("h3", {}, "Choose the next action"), ...this.breaches(), outcome
      ? make("p", { class: outcome === endedText ? "outcome good" : "outcome", role: "status" }, outcome)
      : make("div", { class: "actions" }, this.moves.slice(0, limit).map((move, i) => this.button(move, i)),
        this.moves.length > limit ? `and ${this.moves.length - limit} more` : null));
    if (hadFocus) this.choices.querySelector("button")?.focus();
    super.update();
  }

  /** A sentence for each invariant or property that the steps so far have violated. */
  breaches() {
    this.broken = new Map();
    this.reached.slice(0, this.at + 1).forEach((state, steps) => {
      for (const name of this.machine.brokenIn(state)) if (!this.broken.has(name)) this.broken.set(name, steps);
    });
    const when = (name, steps) => (steps === 0 ? `${name} is violated from the beginning.`
      : steps === this.at ? `This step breaks ${name}.` : `${name} is violated already, since step ${steps}.`);
    return [...this.broken].map(([name, steps]) => make("p", { class: "outcome", role: "status" }, when(name, steps)));
  }

  button(move, i) {
    const targets = this.cards.filter(({ component }) => move.movers.includes(component.name))
      .map((card) => `${card.component.name} → ${card.shownName(move.names[card.index])}`).join(", ");
    const hasTwin = this.moves.some((other) => other !== move && other.action === move.action && other.hidden === move.hidden);
    const changes = Object.entries(move.values).map(([name, text]) => `${name} = ${text}`).join(", ");
    const breaks = this.machine.brokenIn(move.target).filter((name) => !this.broken.has(name));
    return make("button", { type: "button", class: "action", title: targets, click: () => this.take(move) },
      i < 9 ? make("kbd", {}, String(i + 1)) : null,
      make("span", { class: "what" }, make("code", {}, move.action, move.hidden ? ` (${move.hidden})` : null),
        hasTwin || !move.label ? make("span", { class: "who" }, targets) : null, changes ? make("span", { class: "changes" }, changes) : null,
        move.names.includes("ERROR") ? make("span", { class: "unwanted" }, "leads to ERROR") : null,
        breaks.length ? make("span", { class: "unwanted" }, `breaks ${breaks.join(", ")}`) : null));
  }

  /** The steps that were undone are forgotten. */
  take(move) {
    const { run, at } = this;
    run.steps.splice(at, Infinity, move);
    run.states.splice(at + 1, Infinity, move.names);
    this.reached.splice(at + 1, Infinity, move.target);
    this.values.splice(at + 1, Infinity, this.machine.valuesOf(move.target));
    this.slider.max = this.last = at + 1;
    this.list.parentElement.replaceWith(this.stepList());
    this.goTo(at + 1);
  }

  key(event) {
    const buttons = [...this.choices.querySelectorAll("button")], focus = buttons.indexOf(document.activeElement);
    if (/^[1-9]$/.test(event.key)) buttons[event.key - 1]?.click();
    else if (event.key === "Backspace") this.goTo(this.at - 1);
    else if (event.key === "ArrowDown") buttons[(focus + 1) % buttons.length]?.focus();
    else if (event.key === "ArrowUp") buttons.at(Math.max(0, focus) - 1)?.focus();
    else return super.key(event);
    return true;
  }
}
