// A run, step by step: its sequence chart, and beside it all components.

/** What stepping by hand adds to the view of a run. */
interface Steering {
  heading(): HTMLElement;
  /** It stands below the chart. */
  choices: HTMLElement;
  /** Called at each position, before anything is drawn. */
  arrive(position: number): void;
  ending(): Remark[];
  standstill(): Standstill;
}

/** Scrolls a box, and nothing around it. */
function scrollWithin(box: Element, element: HTMLElement): void {
  const top = element.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop;
  if (top < box.scrollTop || top + element.offsetHeight > box.scrollTop + box.clientHeight)
    box.scrollTop = top - Math.max(0, box.clientHeight - element.offsetHeight) / 2;
}

/** Gives an element, as `--room`, the height that is left below its top in the box that scrolls it, or else in the window. */
function fillRoom(element: HTMLElement): void {
  const parentOf = (node: Element) => node.parentElement ?? (node.getRootNode() as ShadowRoot).host;
  const measure = () => {
    if (!element.isConnected) return window.removeEventListener("resize", measure);
    let box: Element | undefined = parentOf(element);
    while (box && !/auto|scroll/.test(getComputedStyle(box).overflowY)) box = parentOf(box);
    if (box && !observed.has(box)) observer.observe(box);
    observed.add(box);
    const bottom = box ? box.getBoundingClientRect().top + box.clientHeight - box.scrollTop : window.innerHeight - window.scrollY;
    element.style.setProperty("--room", `${Math.floor(bottom - element.getBoundingClientRect().top)}px`);
  };
  const observed = new Set<Element | undefined>(), observer = new ResizeObserver(() => requestAnimationFrame(measure));
  queueMicrotask(measure);
  observer.observe(element.parentElement!);
  window.addEventListener("resize", measure);
}

class RunView {
  readonly story: Story;
  at = 0;
  private readonly fault: Fault | null;
  private readonly chart: SequenceChart;
  private readonly cards: ComponentCard[];
  private readonly tables: StateTables | null;
  private readonly source: SourceView | null;
  private readonly slider: HTMLInputElement = make("input", { type: "range", id: "position", min: 0, step: 1, "aria-label": "Position in the run",
    input: () => this.goTo(Number(this.slider.value)) });
  private readonly position: HTMLElement = make("output", { for: "position", id: "position-text" });
  private readonly branch: HTMLAnchorElement = make("a", { class: "button" }, make("span", { class: "if-wide" }, "Go on by hand"), make("span", { class: "if-narrow" }, "By hand"), make("kbd", {}, "h"));
  private readonly panesButton: HTMLElement = make("button", { type: "button", click: () => this.showPanes(this.panes + 1) });
  private readonly legend: HTMLElement = make("p", { class: "legend" });
  private readonly free: HTMLElement = make("ul", { class: "values", "aria-label": "Variables" });
  private readonly stage: HTMLElement = make("div", { class: "stage-area" });
  private readonly split: HTMLElement = make("div", { class: "run-split" });
  private panes = 0;
  private readonly lines: HTMLElement = make("span", { class: "step-lines" });
  private readonly standstill: HTMLElement = make("section", { class: "standstill" });
  private readonly filter: RunFilter;

  constructor(readonly run: RunData, private readonly result: ResultData, private readonly page: Page, private readonly steering?: Steering) {
    this.story = new Story(run, result, page);
    this.fault = steering || result.verdict !== "violated" ? null : new Fault(page.data.results.indexOf(result), page, this.story);
    const marks = this.fault?.marks ?? [];
    this.cards = run.components ? this.story.lanes.map((lane) => new ComponentCard(lane, this.story, marks)) : [];
    this.tables = run.cells?.length ? new StateTables(run.cells, this.story) : null;
    this.source = page.isProgram ? new SourceView(page, 0, marks) : null;
    this.chart = new SequenceChart(this.story, `Run of ${result.system}`, (position) => this.goTo(position), (lane) => this.showCard(lane));
    const lanes = !steering && this.cards.length > 12 ? this.involved() : this.story.lanes;
    this.filter = new RunFilter(this.story, lanes.filter((lane) => !this.story.isGoBetween(lane)), () => this.retell(this.at));
  }

  build(): HTMLElement {
    const { page, result, steering, cards } = this, outcome = this.story.outcome(), cause = causeOf(this.run);
    const save = make("button", { type: "button", title: "Save the chart as SVG (s)", click: () => this.save() }, "SVG");
    // Buffers and shared variables need little room, so they come first.
    const stageOf = (...roles: Lane["role"][]) =>
      make("div", { class: "stage" }, roles.map((role) => cards.filter(({ lane }) => lane.role === role).map(({ element }) => element)));
    appendAll(this.stage, [this.free, stageOf("shared", "buffer"), stageOf("process", "property"), this.source?.build(),
      this.story.lanes.some(({ automaton }) => automaton?.source) && make("p", { class: "legend" }, "In a source, ", make("mark", { class: "next" }, "this comes next"),
        ", and ", make("mark", { class: "done" }, "this was just done"), ".")]);
    this.split.style.setProperty("--lanes", String(this.story.lanes.length + Number(Boolean(this.run.receipts))));
    this.split.append(make("div", { class: "chart-area" }, this.chart.element,
      make("div", { class: "chart-foot" }, this.legend, this.lines, this.filter.element, save), steering?.choices),
      make("div", { class: "side-area" }, this.standstill, this.tables?.element, this.stage));
    const element = make("section", { class: `run ${steering ? "by-hand" : ""} ${page.isProgram ? "of-program" : ""}` },
      steering?.heading() ?? [make("h2", {}, page.titleOf(result), verdictBadge(wordOf(result), verdictTextOf(result))),
        make("div", { class: "summary" }, outcome && make("p", { class: `outcome ${outcome.tone}` }, withCode(page.isProgram && this.fault ? sentence(this.fault.headline()) : outcome.text)),
          cause && !page.isProgram && make("p", { class: "cause" }, withCode(sentence(cause))), !page.isProgram && page.remarksOf(result))],
      this.controls(), this.split);
    this.showPanes(cards.length || this.source ? 0 : 2);
    this.retell(this.at);
    fillRoom(this.split);
    queueMicrotask(() => this.at === 0 && this.source?.showFault()); // By then it is in the page.
    return element;
  }

  private controls(): HTMLElement {
    const button = (text: string, label: string, target: () => number) =>
      make("button", { type: "button", "aria-label": label, title: label, click: () => this.goTo(target()) }, text);
    return make("div", { class: "controls", role: "group", "aria-label": "Stepping" },
      button("Start", "To the beginning (Home)", () => 0), button("◀", "Back (left arrow)", () => this.at - 1), this.slider,
      button("Next ▶", "Next step (right arrow)", () => this.at + 1), button("End", "To the end (End)", () => this.story.last),
      this.position, canStep(this.run) && this.branch, (this.cards.length > 0 || this.source) && this.panesButton);
  }

  /** Those who take part in a step, or of whom something is said at the end. */
  private involved(): Lane[] {
    const { lanes, moments } = this.story;
    const numbers = new Set([...moments.flatMap(({ exchange }) => exchange?.lanes ?? []), ...this.story.ending().filter(({ tone }) => tone === "bad").map(({ lane }) => lane),
      ...(this.run.leaves ?? []).map(({ lane }) => lane)]);
    const involved = lanes.filter(({ index }) => numbers.has(index));
    return involved.length ? involved : lanes;
  }

  /** Both, the components alone, or the chart alone. */
  private showPanes(number: number): void {
    this.panes = number % 3;
    this.split.dataset.panes = ["both", "components", "chart"][this.panes];
    this.stage.scrollTop = 0;
    this.panesButton.replaceChildren(`${[this.source ? "Source" : "Components", "Chart", "Both"][this.panes]} `, make("kbd", {}, "c"));
    this.panesButton.title = ["Hide the chart", "Show only the chart", "Show both side by side"][this.panes];
  }

  private showCard(lane: number): void {
    if (!this.cards[lane]) return;
    if (this.split.dataset.panes === "chart") this.showPanes(0);
    scrollWithin(this.stage, this.cards[lane].element);
  }

  /** A file has nothing beside its chart, so there the chart itself says who waits. */
  private async save(): Promise<void> {
    const { cycle, others } = (this.steering ?? this.story).standstill();
    this.retell(this.at, [...cycle.map((wait) => remarkOfWait(wait, this.story)), ...others]);
    await savePicture(this.chart, "svg");
    this.retell(this.at);
  }

  /** The steps or the lanes have changed. */
  retell(position: number, remarks: Remark[] = []): void {
    const lanes = this.story.lanes.filter((lane) => this.filter.shows(lane)), shown = new Set(lanes.map(({ index }) => index));
    for (const { element, lane } of this.cards) element.hidden = !shown.has(lane.index);
    this.tables?.arrange();
    this.slider.max = String(this.story.last);
    this.legend.title = this.legend.textContent = chartLegend(this.story, shown);
    const teller = this.steering ?? this.story;
    this.standstill.replaceChildren(...standstillBlock(teller.standstill(), this.story));
    this.chart.show(lanes, [...remarks, ...teller.ending()].map((remark) => (shown.has(remark.lane ?? -1) ? remark : { ...remark, lane: undefined })));
    this.goTo(position);
  }

  key(event: KeyboardEvent): boolean {
    const { at } = this, page = 10;
    const ways: Record<string, [number, number]> = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
    const places: Record<string, number> = { ArrowRight: at + 1, ArrowDown: at + 1, ArrowLeft: at - 1, ArrowUp: at - 1,
      PageDown: at + page, PageUp: at - page, Home: 0, End: this.story.last };
    // Among the components, the keys that lead up and down scroll.
    if (/Up|Down/.test(event.key) && this.stage.parentElement?.matches(":focus-within")) return false;
    if (event.shiftKey && event.key in ways) this.chart.move(...ways[event.key]);
    else if (event.key in places) this.goTo(places[event.key]);
    else if (event.key === "c" && this.panesButton.isConnected) this.showPanes(this.panes + 1);
    else if (event.key === "s") this.save();
    else if (event.key === "v") this.filter.toggle();
    else if (event.key === "l") this.lines.querySelector("button")?.click();
    else return false;
    return true;
  }

  private showLines(lines: SourceLine[]): void {
    const { page } = this, most = 3;
    this.lines.replaceChildren(...lines.slice(0, most).map(([id, line]) => make("button", { type: "button", click: () => page.openLine([id, line]), title: "Go to this step in the source (l)" },
      page.isMain(id) ? `line ${line}` : `${sourceWithId(id, page).name}:${line}`)));
    page.markLines(lines);
  }

  goTo(position: number): void {
    const { story } = this, at = (this.at = Math.max(0, Math.min(story.last, position))), { values } = story.moments[at];
    this.steering?.arrive(at);
    this.chart.goTo(at);
    this.tables?.update(at);
    const drawings = this.cards.filter(({ element }) => !element.hidden).map((card) => card.update(at));
    this.free.replaceChildren(...valueList(story, at, this.cards.length ? [] : [...values.keys()]));
    this.source?.showLine(story.linesOf(at)[0]);
    this.showLines(this.source ? [] : story.linesOf(at));
    const mover = story.moverAt(at)?.index;
    // The cards have their heights when they are drawn.
    if (mover !== undefined && this.cards[mover]) Promise.all(drawings).then(() => this.at === at && scrollWithin(this.stage, this.cards[mover].element));
    const text = story.describe(at);
    this.slider.value = String(at);
    this.slider.setAttribute("aria-valuetext", text);
    this.position.textContent = `${at} / ${story.last}`;
    this.branch.href = `#branch/${this.page.data.runs.indexOf(this.run)}/${at}`;
    announce(text);
  }
}
