// One component of a run: where it is, in its source or in its automaton, and its values.

/** Up to so many states a component is drawn as a whole, of others there is a neighborhood. What is seen in part has a box of this width. */
const wholeBox = 60, partWidth = 340;

/** Smaller than this, a drawing is hard to read; so small it may be, if there is room beside it then. */
const readable = 0.8;

/** The values of some variables at a position, and which of them the step before has set. */
function valueList(story: Story, position: number, names: string[]): HTMLElement[] {
  const { step, values } = story.moments[position], before = story.moments[Math.max(0, position - 1)].values;
  return names.filter((name) => values.has(name) && story.showsVariable(name)).map((name) => {
    const text = story.textOfValue(name, values.get(name)), isSet = name in (step?.values ?? {});
    const isChanged = isSet && story.textOfValue(name, before.get(name)) !== text;
    return make("li", { class: isChanged ? "changed" : isSet ? "set" : null, title: `${story.titleOf(name)} = ${text}` }, `${story.ownName(name)} = `,
      make("b", {}, shorten(text, 80)), isChanged ? make("span", { class: "visually-hidden" }, " changed") : null);
  });
}

class ComponentCard {
  readonly element: HTMLElement;
  private readonly badge: HTMLElement = make("span", { class: "state" });
  private readonly values: HTMLElement = make("ul", { class: "values" });
  private readonly code: CodeView | null;
  private readonly view: GraphView | null;
  private shape?: Promise<string>;
  private shown = "";
  private at = 0;

  constructor(readonly lane: Lane, private readonly story: Story, marks: Mark[]) {
    const { title, role, automaton, component } = lane, name = fullNameOf(lane), isPassive = role === "buffer" || role === "shared";
    this.code = automaton?.source ? new CodeView(automaton.source, name, story.page, marks) : null;
    this.view = automaton && !this.code && !isPassive ? Object.assign(new GraphView(`Automaton of ${name}`), { heights: [80, 250], margin: 10 }) : null;
    this.element = make("article", { class: `part ${role} ${role === "property" ? "monitor" : ""} ${this.code ? "written" : ""}`, "aria-label": name },
      make("header", {}, make("h3", { title: name }, breakable(shorten(title, 40))), role === "process" ? null : make("span", { class: "quiet" }, role), this.badge),
      this.code?.element, this.view?.element, automaton || isPassive ? null : make("p", { class: "quiet" }, "Its automaton is not in the page."),
      this.values, story.page.statementsAbout({ name: story.result.system }, [component]));
    this.element.classList.toggle("tabled", Boolean(story.run.cells?.some((cell) => cell.lane === lane.index)));
  }

  async update(position: number): Promise<void> {
    const { story, lane } = this, { automaton, index, role, component } = lane, { states, exchange, parcels } = story.moments[position];
    const hasMoved = story.moves(lane, position), hasFailed = states[index] === "ERROR", state = story.stateOf(lane, position);
    this.at = position;
    this.element.classList.toggle("moved", hasMoved);
    this.element.classList.toggle("failed", hasFailed);
    const standing = (role === "shared" || parcels.get(index)?.length) && !hasFailed ? "" : shorten(story.standing(lane, position), 30);
    const isHeld = standing !== "" && !hasFailed && story.holderTitles(lane, position).length > 0;
    const verb = role === "shared" || role === "buffer" || story.onlyProvides(lane) || isHeld ? "" : hasMoved ? "moved to " : automaton?.source ? "at " : "in ";
    this.badge.replaceChildren(make("span", { class: "verb" }, standing === "idle" || story.isUnstarted(lane, position) ? "" : verb), standing);
    const parts: { name: string; state: string }[] = automaton && state !== null ? automaton.parts(state) : [];
    this.values.replaceChildren(...parts.map((part) => make("li", {}, `${part.name} in `, make("b", {}, part.state))), ...(role === "buffer"
      ? (parcels.get(index) ?? []).map(({ text, sent, copies }) => make("li", {}, make("b", {}, text), ` from step ${sent}${copies > 1 ? ", twice" : ""}`))
      : valueList(story, position, (component.lane?.variables ?? []).filter((name) => !story.run.cells || !component.lane?.pieces?.includes(name)))));
    // Most cards stay as they are in a step, and drawing takes time.
    const before = hasMoved ? story.stateOf(lane, position - 1) : null, transition = exchange?.transitions?.[exchange.lanes.indexOf(index)];
    const shown = `${before} ${transition} ${state}`;
    if (shown === this.shown || state === null || !automaton) return;
    this.shown = shown;
    this.code?.show(hasFailed ? null : state, transition);
    if (this.view) await this.drawAt(this.view, automaton, state, before);
  }

  /** All, or where the component is and was; very much can lead to ERROR, which says nothing of this run. */
  private statesAround(automaton: Automaton, state: number, before: number | null): number[] {
    if (automaton.states <= wholeBox) return [...Array(automaton.states).keys()];
    const earlier = before ?? (this.at ? this.story.stateOf(this.lane, this.at - 1) : null);
    const center = state === automaton.error && earlier !== null ? earlier : state;
    return [...new Set([center, ...(earlier === null ? [] : [earlier]), ...automaton.around(center, 1, 15)])].filter((s) => s !== automaton.error);
  }

  /** Its own drawing, or in ranks across or down: whichever can be read in the smaller box; the box gets the width that this takes. */
  private async chooseShape(view: GraphView, automaton: Automaton, graphFor: (rankdir: string) => object): Promise<string> {
    const mostHeight = 250, margins = 2 * view.margin, frame = 22;
    view.say("Drawing …");
    await null; // The box comes into the page first.
    const room = this.element.parentElement?.clientWidth || 720;
    const shapeOf = async (rankdir: string) => {
      const { width, height } = await layouter.place(graphFor(rankdir)).catch(() => ({ width: room, height: mostHeight }));
      const scale = Math.min(readable, (room - margins - frame) / width, (mostHeight - margins) / height);
      return { rankdir, scale, box: width * scale + margins + frame };
    };
    const shapes = await Promise.all(["", "LR", "TB"].map(shapeOf));
    const best = shapes.filter(({ scale }) => scale >= leastScale).sort((a, b) => a.box / a.scale ** 2 - b.box / b.scale ** 2)[0] ??
      shapes.sort((a, b) => b.scale - a.scale)[0];
    // Other neighborhoods will need other sizes; what is too large for any box shall not take the place of the others.
    const width = automaton.states > wholeBox || best.scale < leastScale ? partWidth : best.box, half = room / 2 - 12;
    // To be seen side by side matters more than size.
    const most = (best.scale * (half - margins - frame)) / (width - margins - frame) >= leastScale ? half : room;
    this.element.style.setProperty("--width", `${Math.ceil(Math.min(width, most))}px`);
    return best.rankdir;
  }

  private async drawAt(view: GraphView, automaton: Automaton, state: number, before: number | null): Promise<void> {
    const states = this.statesAround(automaton, state, before), { shown } = this;
    const graphFor = (rankdir: string) => automatonGraph(automaton, states, { labelLimit: 3, labelLength: 24, rankdir, isTight: true });
    const rankdir = await (this.shape ??= this.chooseShape(view, automaton, graphFor));
    if (shown !== this.shown || !(await view.show(graphFor(rankdir), state))) return;
    view.mark("current", [state], before === null ? [] : [`${before} ${state}`]);
    view.showIfOutside(state);
  }
}
