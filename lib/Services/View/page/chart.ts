// A run as a sequence chart. Only the rows in sight are drawn, so its length does not matter.

const chartSize = { font: 12, headFont: 11, line: 14, gutter: 38, leastLane: 64, widestHead: 128, widestLane: 200, leastLabel: 108, widestLabel: 300, track: 7, fewLanes: 6 };

/** A strip of the chart: a step, or something that is said between steps. */
interface ChartRow {
  top: number;
  height: number;
  /** The steps that are done when the row begins. */
  after: number;
  /** The position that a click leads to. */
  position?: number;
  /** If this is set, only these lanes go on through the row. */
  lanes?: number[];
  marks(): SVGElement[];
}

/** A part of the width of the chart. */
interface Stretch {
  left: number;
  right: number;
}

function textWidth(text: string, font = chartSize.font): number {
  return measureText(text, font);
}

/** As much of a text as fits. */
function fitted(text: string, width: number, font = chartSize.font): string {
  const whole = textWidth(text, font);
  return whole <= width ? text : shorten(text, Math.max(2, Math.floor((text.length * width) / whole)));
}

/** Breaks a text into lines where `breaks` allows it. */
function wrapped(text: string, width: number, breaks: RegExp, font = chartSize.font): string[] {
  const lines = [""];
  for (const part of text.split(breaks))
    if (lines[lines.length - 1] && textWidth(lines[lines.length - 1] + part.trimEnd(), font) > width) lines.push(part);
    else lines[lines.length - 1] += part;
  return lines.map((line) => fitted(line.trimEnd(), width, font));
}

/** Breaks a label into lines: between words, or else behind signs, or else anywhere. Of too many lines, the last words stay. */
function labelLinesOf(text: string, width: number, most: number): string[] {
  const fits = (part: string) => textWidth(part.trimEnd()) <= width;
  if (fits(text)) return [text];
  const letters = Math.max(1, Math.floor(width / textWidth("0"))), lines = [""];
  const partsOf = (parts: string[], breaks: (part: string) => string[]) => parts.flatMap((part) => (fits(part) ? [part] : breaks(part)));
  const words = partsOf(text.split(/(?<= )/), (word) => word.split(/(?<=[(.,:!?_[{])(?![ )])/));
  for (const part of partsOf(words, (word) => word.match(new RegExp(`.{1,${letters}} ?`, "gu")) ?? []))
    if (lines[lines.length - 1] && !fits(lines[lines.length - 1] + part)) lines.push(part);
    else lines[lines.length - 1] += part;
  if (lines.length <= most) return lines;
  const end = most > 1 && lines[lines.length - 2].endsWith(" ") ? lines.slice(-1) : [], kept = lines.slice(0, most - end.length);
  return [...kept.slice(0, -1), `${kept[kept.length - 1].trimEnd().slice(0, letters - 1)}…`, ...end];
}

/** Gives each width as much of what it wants as there is to spare, the modest ones first. */
function grownWidths(widths: number[], wanted: number[], spare: number): number[] {
  const grown = [...widths], order = [...widths.keys()].sort((a, b) => wanted[a] - widths[a] - (wanted[b] - widths[b]));
  order.forEach((i, done) => {
    const more = Math.max(0, Math.min(wanted[i] - widths[i], spare / (order.length - done)));
    grown[i] += more;
    spare -= more;
  });
  return grown;
}

class SequenceChart {
  readonly element: HTMLElement;
  readonly svg: SVGSVGElement = draw("svg", { class: "rows", "aria-hidden": "true" });
  readonly content: SVGGElement = draw("g");
  private readonly heads: SVGSVGElement = draw("svg", { class: "heads", "aria-hidden": "true" });
  private readonly box: HTMLElement;
  /** The middle and the width of each lane that is shown, by its index. */
  readonly columns = new Map<number, { x: number; width: number }>();
  private rows: ChartRow[] = [];
  private steps: ChartRow[] = [];
  private shown: Lane[] = [];
  private remarks: Remark[] = [];
  private at = 0;
  private left = 0;
  private headHeight = 0;
  private isWhole = false;
  /** The lanes in the order in which they first move. Later steps by hand do not change it. */
  private readonly byFirstStep: number[];
  /** The width of all, and of what is in sight. */
  width = 0;
  sight = 0;

  constructor(readonly story: Story, readonly name: string, onStep: (position: number) => void, onLane: (lane: number) => void) {
    const pick = (attribute: string, act: (number: number) => void) => (event: Event) => {
      const picked = (event.target as Element).closest(`[${attribute}]`);
      if (picked) act(Number(picked.getAttribute(attribute)));
    };
    this.byFirstStep = [...new Set([...story.moments.flatMap(({ exchange }) => exchange?.lanes ?? []), ...story.lanes.keys()])];
    this.svg.append(this.content);
    this.svg.addEventListener("click", pick("data-step", onStep));
    this.heads.addEventListener("click", pick("data-lane", onLane));
    this.box = make("div", { class: "chart-box", tabindex: 0, role: "group", scroll: () => this.paint(),
      "aria-label": `${name}. Arrows lead through the steps, and Shift with arrows moves it.` }, this.heads, this.svg);
    this.element = Object.assign(make("div", { class: "chart" }, this.box), { view: this });
    queueMicrotask(() => this.arrange()); // By then it is in the page.
    new ResizeObserver(() => (this.box.clientWidth === this.sight ? this.goTo(this.at) : this.arrange())).observe(this.box, { box: "border-box" });
  }

  /**
   * Buffers and shared variables stand amid those who use them, and properties at the right. Many lanes stand in the order
   * in which they first move, which keeps partners near each other.
   */
  show(lanes: Lane[], remarks: Remark[]): void {
    const placeOf = (lane: number) => (lanes.length > chartSize.fewLanes ? this.byFirstStep.indexOf(lane) : lane);
    const ranks = this.story.lanes.map(({ index, role, component }) => {
      const partners = component.lane?.partners ?? [];
      return role === "property" ? this.story.lanes.length : partners.length ? partners.reduce((sum, lane) => sum + placeOf(lane), 0) / partners.length : placeOf(index);
    });
    this.shown = [...lanes].sort((a, b) => ranks[a.index] - ranks[b.index]);
    this.remarks = remarks;
    this.arrange();
  }

  private arrange(): void {
    const { gutter, headFont, leastLane, widestHead, widestLane } = chartSize;
    if (!this.box.clientWidth) return;
    this.sight = this.box.clientWidth;
    // A name takes several lines rather than push other lanes out of sight.
    const widthsOf = (partsOf: (title: string) => string[]) => this.shown.map(({ title }) =>
      Math.min(widestHead, Math.max(leastLane, ...partsOf(title).map((part) => textWidth(part, headFont) + 16))));
    const spareWith = (widths: number[]) => this.sight - gutter - widths.reduce((a, b) => a + b, 0);
    const choices = [/$/, /(?<=:)(?!:)/, /(?<=[:,])(?!:)/].map((breaks) => widthsOf((title) => title.split(breaks)));
    const heads = choices.find((choice) => spareWith(choice) >= 0) ?? choices[choices.length - 1], wanted = this.labelWidths();
    // Labels keep to their lanes, so a lane with long ones needs some width even if others then go out of sight.
    const least = heads.map((width, i) => Math.max(width, Math.min(wanted[i], chartSize.leastLabel)));
    const widths = grownWidths(least, wanted, spareWith(least));
    const spare = Math.max(0, spareWith(widths)) / widths.length;
    this.columns.clear();
    let left = gutter;
    this.shown.forEach(({ index }, i) => {
      const width = Math.floor(Math.max(widths[i], Math.min(widestLane, widths[i] + spare)));
      this.columns.set(index, { x: left + Math.floor(width / 2) + 0.5, width });
      left += width;
    });
    this.width = Math.max(this.sight, left);
    this.addRows();
    this.goTo(this.at);
  }

  /** For each lane that is shown, the width that its labels would like. An arrow to a neighbor has room in both lanes. */
  private labelWidths(): number[] {
    const { story, shown } = this, positions = new Map(shown.map(({ index }, i) => [index, i])), margins = 20;
    // The head of a lock says in the end who holds it.
    const wanted = shown.map((lane) => (story.holderTitles(lane, story.last).length ? textWidth(story.standing(lane, story.last), chartSize.headFont) + 12 : 0));
    for (let position = 1; position <= story.last; ++position) {
      const { text, lanes } = story.moments[position].exchange!, own = positions.get(story.moverAt(position)?.index ?? -1);
      if (own === undefined) continue;
      const hasNeighbor = lanes.some((lane) => Math.abs((positions.get(lane) ?? own) - own) === 1);
      wanted[own] = Math.max(wanted[own], Math.min(chartSize.widestLabel, (textWidth(text) + margins) / (hasNeighbor ? 2 : 1)));
    }
    return wanted;
  }

  /** The stretch in which a label of a lane may stand. It reaches towards its `partners`, but never over a process that is none. */
  roomOf(lane: number, partners: number[]): Stretch {
    const { shown, columns } = this, at = shown.findIndex(({ index }) => index === lane);
    if (at < 0) return { left: chartSize.gutter, right: this.width };
    let first = at, last = at;
    const places = shown.flatMap(({ index }, i) => (partners.includes(index) ? [i] : []));
    const isOpen = (i: number) => places.includes(i) || shown[i].role !== "process";
    while (first > places[0] && isOpen(first - 1)) --first;
    while (last < places[places.length - 1] && isOpen(last + 1)) ++last;
    const [from, to] = [first, last].map((i) => columns.get(shown[i].index)!), gap = 3;
    return { left: from.x - from.width / 2 + gap, right: to.x + to.width / 2 - gap };
  }

  private addRows(): void {
    const { last, run } = this.story, pen = new ChartPen(this);
    this.rows = [];
    this.steps = [];
    const add = (after: number, shape: ChartShape, position?: number) => {
      const row = { ...shape, top: this.height, after, position };
      this.rows.push(row);
      if (position !== undefined) this.steps.push(row);
    };
    add(0, pen.caption("beginning", "begin"), 0);
    for (let position = 1; position <= last; ++position) {
      if (position - 1 === run.cycle) add(position - 1, pen.caption("↻ from here on, repeated for ever", "cycle"));
      add(position - 1, pen.step(position), position);
    }
    for (const remark of this.remarks) add(last, remark.isNextStep && remark.lane !== undefined ? pen.nextStep(remark, remark.lane) : pen.remark(remark));
    setAttributes(this.svg, { width: this.width, height: this.height + 6 });
  }

  private get height(): number {
    const row = this.rows.at(-1);
    return row ? row.top + row.height : 0;
  }

  // Drawing

  private drawHeads(): SVGElement[] {
    const { headFont, line } = chartSize;
    const names = this.shown.map(({ title, index }) => {
      const width = this.columns.get(index)!.width - 12, lines = wrapped(title, width, /(?<=[:,])(?!:)/, headFont);
      return lines.length > 3 ? [lines[0], "…", lines[lines.length - 1]] : lines;
    });
    const lines = Math.max(1, ...names.map(({ length }) => length)) + (this.story.run.states ? 1 : 0);
    this.headHeight = lines * line + 14;
    return this.shown.map((lane, i) => {
      const { x, width } = this.columns.get(lane.index)!, standing = this.story.standing(lane, this.at);
      const kind = { process: "", property: "property ", buffer: "buffer ", shared: "shared variables " }[lane.role];
      const marks = `${this.story.moves(lane, this.at) ? "moved" : ""} ${standing === "ERROR" ? "failed" : ""}`;
      return draw("g", { class: `head ${lane.role} ${marks}`, "data-lane": lane.index }, draw("title", {}, `${kind}${fullNameOf(lane)}\n${standing}`),
        draw("rect", { x: x - width / 2 + 3, y: 4.5, width: width - 6, height: this.headHeight - 7, rx: lane.component.lane?.role ? 12 : 4 }),
        names[i].map((text, row) => draw("text", { x, y: 18 + row * line, class: "name" }, text)),
        draw("text", { x, y: 18 + (lines - 1) * line, class: "standing" }, fitted(standing, width - 10, headFont)));
    });
  }

  private drawRow({ top, height, after, position, lanes, marks }: ChartRow): SVGElement {
    const { story } = this, { cycle = Infinity } = story.run, { left } = this.span;
    const lifelines = new Map<string, string>();
    for (const lane of lanes ? this.shown.filter(({ index }) => lanes.includes(index)) : this.shown) {
      const kind = story.isOver(lane, after) || story.isUnstarted(lane, position ?? after) ? "over" : lane.role;
      lifelines.set(kind, `${lifelines.get(kind) ?? ""}M${this.columns.get(lane.index)!.x} 0v${height}`);
    }
    const repeats = after >= cycle && after < story.last;
    return draw("g", { class: `row ${position === undefined ? "" : "step"} ${repeats ? "repeats" : ""} ${after >= this.at && position && !this.isWhole ? "later" : ""}`, transform: `translate(0 ${top})`,
      "data-step": position, "aria-current": position === this.at && !this.isWhole && "step" },
      position ? draw("title", {}, story.describe(position)) : null, draw("rect", { class: "back", width: this.width, height }),
      [...lifelines].map(([kind, d]) => draw("path", { class: `lifeline ${kind}`, d })), marks(),
      position ? [draw("rect", { class: "back", x: left, width: chartSize.gutter - 2, height }),
        draw("text", { class: "number", x: left + chartSize.gutter - 6, y: Math.min(height / 2 + 4, 20) }, String(position))] : null,
      repeats ? draw("rect", { class: "loop", x: left, width: 3, height }) : null);
  }

  private paint(): void {
    if (this.isWhole) return;
    const { scrollTop, clientHeight } = this.box, margin = 200;
    this.left = this.box.scrollLeft;
    this.content.replaceChildren(...this.rows.filter(({ top, height }) => top + height > scrollTop - margin && top < scrollTop + clientHeight + margin)
      .map((row) => this.drawRow(row)));
  }

  /** For a file or for paper, all rows are drawn below the heads, until the function that it returns is called. */
  whole(): () => void {
    this.isWhole = true;
    const heads = this.drawHeads(), rows = draw("g", { transform: `translate(0 ${this.headHeight})` });
    for (const row of this.rows) rows.append(this.drawRow(row));
    this.content.replaceChildren(draw("title", {}, this.name), ...heads, rows);
    return () => {
      this.isWhole = false;
      this.paint();
    };
  }

  /** The part of the width in which texts can be read now. */
  get span(): Stretch {
    return this.isWhole ? { left: 0, right: this.width } : { left: this.left, right: this.left + this.sight };
  }

  get isDrawn(): boolean {
    return this.rows.length > 0;
  }

  // Moving

  /** Marks a step and brings it into sight, the last one with what is said below it. */
  goTo(position: number): void {
    this.at = position;
    const row = this.steps[position], { box } = this;
    if (!row) return;
    this.heads.replaceChildren(...this.drawHeads());
    setAttributes(this.heads, { width: this.width, height: this.headHeight });
    const room = box.clientHeight - this.headHeight, context = Math.min(60, room / 4);
    const bottom = position === this.story.last ? this.height + 6 : row.top + row.height + context;
    box.scrollTop = Math.min(row.top - context, Math.max(box.scrollTop, bottom - room));
    const { lanes, moments } = this.story, all = moments[position].exchange?.lanes ?? [];
    const involved = all.filter((lane) => lanes[lane].role !== "property" || all.length === 1).flatMap((lane) => this.columns.get(lane) ?? []);
    if (involved.length) {
      const right = Math.max(...involved.map(({ x, width }) => x + width)), left = Math.min(...involved.map(({ x, width }) => x - width));
      box.scrollLeft = Math.min(left - chartSize.gutter, Math.max(box.scrollLeft, right - this.sight));
    }
    this.paint();
  }

  move(right: number, down: number): void {
    this.box.scrollBy(right * this.sight / 3, down * this.box.clientHeight / 3);
  }
}
