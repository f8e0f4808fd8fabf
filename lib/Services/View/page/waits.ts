// Why nothing goes on: the cycle of waiting as a drawing, and the others who wait as a list.

const waitSize = { width: 270, font: 11, line: 12, margin: 10, arrow: 38, gap: 17, mostRows: 6 };

/** Who waits at the end of a run. */
interface Standstill {
  /** The lane of each holds the resource of the one before. */
  cycle: WaitData[];
  others: Remark[];
}

function heldBy({ holders }: WaitData, story: Story): string {
  return `held by ${fewOf(holders.map(({ lane, step }) => `${story.lanes[lane].title}${step ? ` since step ${step}` : ""}`))}`;
}

function describeWait(wait: WaitData, story: Story): string {
  return `${story.lanes[wait.lane].title} waits${wait.statement ? ` in ${wait.statement}` : ""} for ${wait.resource}${wait.holders.length ? `, ${heldBy(wait, story)}` : ""}`;
}

function remarkOfWait(wait: WaitData, story: Story): Remark {
  return { lane: wait.lane, tone: "open", text: describeWait(wait, story) };
}

/** A lane that is held waits only to be given back, so nothing is said of it. */
function standstillOf({ leaves = [], waits = [], wait_cycle = [] }: Partial<RunData>, story: Story): Standstill {
  const cycle = wait_cycle.map((number) => waits[number]);
  const held = waits.filter((wait) => !cycle.includes(wait)).map((wait) => remarkOfWait(wait, story));
  const rest = leaves.flatMap(({ lane, standing, statement, for: awaited }): Remark[] => {
    if (waits.some((wait) => wait.resource_lane === lane || (wait.lane === lane && wait.statement === statement))) return [];
    const where = statement ? ` in ${statement}` : "";
    const text = { waits: `waits${where} for ${fewOf(awaited, "or")}`, spins: `spins${where}`, stopped: "has stopped", ended: "", idle: "" }[standing];
    return text ? [{ lane, tone: "open", text: `${story.lanes[lane].title} ${text}` }] : [];
  });
  return { cycle, others: [...held, ...rest] };
}

/** Each wait is a row with a thread and its resource. From there an arrow leads to the holder, who is the thread of the next row. */
class CycleDrawing {
  private readonly marks: SVGElement[] = [];
  private readonly threadWidth: number;
  private readonly resourceLeft: number;
  private readonly resourceWidth: number;
  private top = 1.5;

  constructor(private readonly cycle: WaitData[], private readonly story: Story) {
    const { width, font, margin, arrow } = waitSize, room = width - margin - arrow - 2;
    const widest = (texts: string[]) => Math.max(50, ...texts.map((text) => textWidth(text, font))) + 12;
    const thread = widest(cycle.flatMap(({ lane, statement }) => [story.lanes[lane].title, statement])), resource = widest(cycle.map((wait) => wait.resource));
    this.threadWidth = Math.min(thread, Math.max(room / 2, room - resource));
    this.resourceLeft = margin + this.threadWidth + arrow;
    this.resourceWidth = room - this.threadWidth;
  }

  build(): SVGElement {
    const { cycle, story } = this, { width, mostRows, margin } = waitSize;
    const shown = cycle.length > mostRows ? [...cycle.slice(0, mostRows - 2), null, cycle.at(-1)!] : cycle;
    shown.forEach((wait, i) => {
      if (wait) this.addRow(wait);
      else this.addGap(cycle.length - mostRows + 1);
      const next = wait && cycle[(cycle.indexOf(wait) + 1) % cycle.length];
      this.addHolder(wait?.holders.find(({ lane }) => lane === next?.lane)?.step, i + 1 === shown.length);
    });
    this.marks.push(draw("path", { class: "held tip", d: `M${margin} 10l-6 -3.5v7z` }));
    return draw("svg", { class: "wait-cycle", viewBox: `0 0 ${width} ${this.top}`, role: "img",
      "aria-label": cycle.map((wait) => describeWait(wait, story)).join("; ") }, this.marks);
  }

  private box(kind: string, x: number, width: number, height: number, lines: string[]): SVGElement {
    const { line, font } = waitSize, first = this.top + (height - lines.length * line) / 2 + 10;
    return draw("g", { class: kind }, draw("rect", { x, y: this.top, width, height, rx: kind === "resource" ? 9 : 3 }),
      lines.map((text, i) => draw("text", { x: x + width / 2, y: first + i * line }, fitted(text, width - 6, font))));
  }

  private addRow(wait: WaitData): void {
    const { margin, line, font, arrow } = waitSize, left = this.resourceLeft;
    const thread = [this.story.lanes[wait.lane].title, wait.statement].filter(Boolean);
    const resource = wrapped(wait.resource, this.resourceWidth - 6, /(?<=[:,])(?!:)/, font).slice(0, 3);
    const height = Math.max(thread.length, resource.length) * line + 6, y = this.top + height / 2 + 3;
    this.marks.push(draw("g", {}, draw("title", {}, describeWait(wait, this.story)),
      this.box("thread", margin, this.threadWidth, height, thread), this.box("resource", left, this.resourceWidth, height, resource),
      draw("path", { class: "waits", d: `M${left - arrow} ${y}H${left - 6}` }), draw("path", { class: "waits tip", d: `M${left} ${y}l-6 -3.5v7z` }),
      draw("text", { class: "waits", x: left - arrow / 2 - 1, y: y - 4 }, "wants")));
    this.top += height;
  }

  private addGap(missing: number): void {
    const { margin, width, line } = waitSize;
    this.marks.push(this.box("gap", margin, width - margin - 2, line + 6, [`${missing} more who wait in turn`]));
    this.top += line + 6;
  }

  /** The last holder is the thread of the first row. */
  private addHolder(step: number | undefined, isLast: boolean): void {
    const { margin, gap, width } = waitSize, x = margin + 16, y = this.top + gap / 2, end = this.top + gap;
    const label = step ? `held since step ${step} by` : "held by", half = textWidth(label, waitSize.font - 1) / 2 + 2;
    this.marks.push(draw("path", { class: "held", d: `M${width - 20} ${this.top}V${y}H${width / 2 + half}m${-2 * half} 0${isLast ? `H1.5V10H${margin - 6}` : `H${x}V${end - 5}`}` }),
      draw("text", { class: "held", x: width / 2, y: y + 3.5 }, label));
    if (!isLast) this.marks.push(draw("path", { class: "held tip", d: `M${x} ${end}l-3.5 -6h7z` }));
    this.top = end;
  }
}

/** It is empty if nobody waits. */
function standstillBlock({ cycle, others }: Standstill, story: Story): Element[] {
  if (!cycle.length && !others.length) return [];
  return [make("h3", {}, cycle.length ? "At the end: a cycle of waiting" : "At the end"), ...(cycle.length ? [new CycleDrawing(cycle, story).build()] : []),
    ...(others.length ? [make("ul", { tabindex: 0, "aria-label": "Who waits" }, others.map(({ text }) => make("li", {}, text)))] : [])];
}
