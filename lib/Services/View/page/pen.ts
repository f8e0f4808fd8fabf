// The rows of a sequence chart: how high they are, and their arrows, signs and labels.

/** `y` is where the sign of a step stands. */
type ChartShape = Pick<ChartRow, "height" | "lanes" | "marks"> & { y?: number };

/** An exchange among the lanes that are shown. Without the lane of its shared variables, an access is an own step. */
function exchangeAmong(shown: { has(lane: number): boolean }, exchange: Exchange): Exchange {
  const ifShown = (lane?: number) => (shown.has(lane ?? -1) ? lane : undefined), { kind, from, to } = exchange;
  const rest = { ...exchange, lanes: exchange.lanes.filter((lane) => shown.has(lane)), from: ifShown(from), to: ifShown(to) };
  return (kind === "read" || kind === "write") && rest.to === undefined ? { ...rest, kind: "local", from: undefined, result: kind === "read" ? rest.result : undefined } : rest;
}

/** What a lane needs beside it for an arrow that leads out of the system. */
const outsideLength = 26;

const boxPadding = 4;

/** Lines of text, and the class that gives them their look. */
type Paragraph = [string[], string];

/** The texts of a step. Its sign stands at `y`, and they reach down to `below`. */
interface StepTexts {
  y: number;
  below: number;
  marks(): SVGElement[];
}

function widestOf(lines: string[]): number {
  return Math.max(0, ...lines.map((line) => textWidth(line.trimEnd())));
}

function heightOf(paragraphs: Paragraph[]): number {
  return paragraphs.reduce((sum, [lines]) => sum + lines.length * chartSize.line, 0);
}

class ChartPen {
  private readonly story: Story;
  private readonly post: Post;

  constructor(private readonly chart: SequenceChart) {
    this.story = chart.story;
    this.post = new Post((chart.story.run.receipts ?? []).filter(({ from, to }) => chart.columns.has(from) && chart.columns.has(to)));
  }

  private xOf(lane: number): number {
    return this.chart.columns.get(lane)?.x ?? chartSize.gutter;
  }

  /** The messages of a buffer lie on both sides of its lifeline. Very many share tracks. */
  private trackOf(lane: number, { track }: Parcel): number {
    const place = track % 7;
    return this.xOf(lane) + (place % 2 ? (place + 1) / 2 : -place / 2) * chartSize.track;
  }

  private isInSight(x: number): boolean {
    const { left, right } = this.chart.span;
    return x >= left + chartSize.gutter && x <= right;
  }

  // Signs

  /** Where a text of some width begins: around its middle, but in sight. So a step between distant lanes can still be read. */
  private startOf(middle: number, width: number): number {
    const { left, right } = this.chart.span;
    return Math.max(left + chartSize.gutter + 2, Math.min(middle - width / 2, right - width - 4));
  }

  /** A text in front of the lines. */
  private label(whole: string, middle: number, y: number, kind: string): SVGElement {
    const { gutter } = chartSize, text = fitted(whole, this.chart.sight - gutter - 8), width = textWidth(text);
    const x = this.startOf(middle, width);
    return draw("g", { class: kind }, draw("rect", { class: "back", x: x - 2, y: y - 11, width: width + 4, height: 14, rx: 3 }), draw("text", { x, y }, text));
  }

  /** Lines of text in front of the lifelines, as near to `middle` as their room allows. `y` is the base of the first. */
  private block(lines: string[], middle: number, y: number, room: Stretch, kind: string): SVGElement {
    const { line } = chartSize, width = widestOf(lines);
    const x = Math.max(room.left + 2, Math.min(this.startOf(middle, width), room.right - width - 2));
    return draw("g", { class: kind }, draw("rect", { class: "back", x: x - 2, y: y - 11, width: width + 4, height: lines.length * line, rx: 3 }),
      lines.map((text, i) => draw("text", { x, y: y + i * line }, text)));
  }

  /** What a lane does alone stands in a box on its lifeline. Each paragraph has its lines and its look. */
  private box(lane: number, top: number, paragraphs: Paragraph[], kind: string): SVGElement {
    const { line } = chartSize, all = paragraphs.flatMap(([lines]) => lines), width = widestOf(all), x = this.xOf(lane) - width / 2;
    let y = top;
    return draw("g", { class: kind }, draw("rect", { class: "frame", x: x - boxPadding, y: top, width: width + 2 * boxPadding, height: all.length * line + 5, rx: 3 }),
      paragraphs.map(([lines, look]) => draw("g", { class: look }, lines.map((text) => draw("text", { x, y: (y += line) - 1 }, text)))));
  }

  private arrow(from: number, to: number, y: number, kind: string): SVGElement {
    const back = from < to ? -8 : 8;
    return draw("g", { class: `arrow ${kind}` }, draw("path", { class: "line", d: `M${from} ${y}H${to + back}` }),
      draw("path", { class: "tip", d: `M${to} ${y}l${back} -4v8z` }));
  }

  private cross(x: number, y: number): SVGElement {
    return draw("path", { class: "cross", d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10` });
  }

  private bar(lane: number, parcel: Parcel, top: number, bottom: number): SVGElement {
    return draw("path", { class: `parcel ${parcel.copies > 1 ? "twice" : ""}`, d: `M${this.trackOf(lane, parcel)} ${top}V${bottom}` });
  }

  /** The messages that are under way, down to `y` as they are before a step and from there on as they are after it. */
  private bars(before: number, after: number, y: number, height: number): SVGElement[] {
    const of = (position: number, top: number, bottom: number) =>
      [...this.story.moments[position].parcels].filter(([lane]) => this.chart.columns.has(lane))
        .flatMap(([lane, parcels]) => parcels.map((parcel) => this.bar(lane, parcel, top, bottom)));
    return [...of(before, 0, y), ...of(after, y, height)];
  }

  // Rows

  caption(text: string, kind: "begin" | "cycle"): ChartShape {
    const height = 20, after = kind === "cycle" ? this.story.run.cycle ?? 0 : 0;
    const passing = () => this.post.underWayAt(after + 0.5).map((posting) => draw("path", { class: "posting", d: `M${this.xOfPosting(posting)} 0v${height}` }));
    return { height, marks: () => [...passing(), ...this.bars(after, after, 0, height), this.label(text, 0, 14, kind)] };
  }

  nextStep({ text, tone }: Remark, lane: number): ChartShape {
    const { left, right } = this.chart.roomOf(lane, []), paragraphs: Paragraph[] = [[labelLinesOf(text, right - left - 2 * boxPadding, 4), ""]];
    return { height: heightOf(paragraphs) + 11, marks: () => [this.box(lane, 3.5, paragraphs, `remark ${tone}`)] };
  }

  /** A remark may be wide, so the other lanes end above it. */
  remark({ text, tone, lane }: Remark): ChartShape {
    const { gutter, line } = chartSize, { last } = this.story;
    const lines = wrapped(text, this.chart.sight - gutter - 24, /(?<= )/), height = lines.length * line + 16;
    return { height, lanes: lane === undefined ? [] : [lane], marks: () => {
      const width = Math.max(...lines.map((one) => textWidth(one))) + 14, middle = lane === undefined ? 0 : this.xOf(lane);
      const x = this.startOf(middle, width);
      return [...this.bars(last, last, 0, lane !== undefined && this.story.lanes[lane].role === "buffer" ? 8 : 0),
        draw("g", { class: `remark ${tone}` }, draw("rect", { x, y: 7.5, width, height: height - 9, rx: 4 }),
          lane === undefined ? null : draw("path", { d: `M${middle} 1l5 6.5h-10z` }),
          lines.map((one, i) => draw("text", { x: x + 7, y: 22 + i * line }, one)))];
    } };
  }

  /** Where the arrow of a step begins and ends. Without one, these are the outermost lanes that take part. */
  private endsOf(position: number, exchange: Exchange): [number, number] {
    const { lanes, from, to } = exchange, { moments } = this.story;
    if (from === undefined && to === undefined) {
      const own = lanes.filter((lane) => this.story.lanes[lane].role !== "property"), xs = (own.length ? own : lanes).map((lane) => this.xOf(lane));
      return xs.length ? [Math.min(...xs), Math.max(...xs)] : [chartSize.gutter, chartSize.gutter];
    }
    const at = (lane: number, parcel?: Parcel) => (parcel ? this.trackOf(lane, parcel) : this.xOf(lane));
    const start = from === undefined ? null : at(from, moments[position - 1].parcels.get(from)?.[exchange.position ?? 0]);
    const end = to === undefined ? null : at(to, moments[position].parcels.get(to)?.find(({ sent }) => sent === position));
    return [start ?? end! - outsideLength, end ?? start! + outsideLength];
  }

  /** The lines below the arrow. */
  private notesOf(position: number, exchange: Exchange, width: number): Paragraph[] {
    const { story } = this, { step, breaks } = story.moments[position], before = story.moments[position - 1], { kind, result, fate } = exchange;
    const emptied = kind === "action" || kind === "crash" ? exchange.lanes.flatMap((lane) => before.parcels.get(lane) ?? []) : [];
    const fluents = step?.fluents ?? [], earlier = before.step?.fluents ?? [];
    const flipped = [...fluents.filter((name) => !earlier.includes(name)).map((name) => `${name} is true`),
      ...earlier.filter((name) => !fluents.includes(name)).map((name) => `${name} is false`)];
    const notes: [string, string][] = [[(kind === "read" || kind === "local") && result ? `reads ${result}` : "", "result"], [fate ?? "", "fate"],
      [emptied.length ? `lost: ${fewOf(emptied.map(({ text }) => text))}` : "", "fate"], [step?.alone ? "alone: it has no partner" : "", "fate"],
      [kind === "message" ? "" : story.changesAt(position).filter((change) => change !== exchange.text.replace(":=", "=")).join(", "), "changes"],
      [flipped.join(", "), "fluents"], [breaks.length ? `breaks ${breaks.join(", ")}` : "", "fate"]];
    return notes.filter(([text]) => text).map(([text, look]) => [labelLinesOf(text, width, 3), look]);
  }

  /** The lanes that a step takes to ERROR, or to a local process other than the process itself. */
  private arrivalsOf(position: number, exchange: Exchange): [Lane, string][] {
    const { story } = this, { states } = story.moments[position], before = story.moments[position - 1].states;
    return exchange.lanes.filter((lane) => states[lane] !== before[lane]).flatMap((index): [Lane, string][] => {
      const lane = story.lanes[index], name = story.localOf(lane, states[index]);
      if (typeof name === "number") return [];
      return name === "ERROR" || (lane.automaton?.hasLocals && name !== kindOf(lane.component).split("(")[0]) ? [[lane, name]] : [];
    });
  }

  /** The arrows of a step, and the signs of those who take part in another way. */
  private signsOf(position: number, exchange: Exchange, [start, end]: [number, number], y: number): SVGElement[] {
    const { story } = this, { kind, from, to, fate, lanes } = exchange, signs: SVGElement[] = [];
    const own = lanes.filter((lane) => story.lanes[lane].role !== "property"), watching = lanes.filter((lane) => !own.includes(lane));
    const low = Math.min(start, end), high = Math.max(start, end), xs = own.map((lane) => this.xOf(lane));
    const joined = own.filter((lane) => lane !== from && lane !== to);
    if (watching.length) signs.push(draw("path", { class: "watch", d: `M${high} ${y}H${Math.max(...watching.map((lane) => this.xOf(lane)))}` }));
    if (joined.length) signs.push(draw("path", { class: "joint", d: `M${Math.min(low, ...xs)} ${y}H${Math.max(high, ...xs)}` }));
    if (kind === "read") signs.push(this.arrow(end, start, y, "reply"));
    else if (fate === "lost") signs.push(draw("path", { class: "joint", d: `M${start} ${y}H${end}` }), this.cross(end, y));
    else if (from !== undefined || to !== undefined) signs.push(this.arrow(start, end, y, kind));
    if ((from === undefined) !== (to === undefined)) signs.push(draw("circle", { class: "outside", cx: from === undefined ? start - 3 : end + 3, cy: y, r: 3 }));
    for (const lane of joined) {
      const x = this.xOf(lane), lost = story.moments[position - 1].parcels.get(lane) ?? [];
      if (lost.length) signs.push(...lost.map((parcel) => this.cross(this.trackOf(lane, parcel), y)));
      else if (kind === "crash" && story.isOver(story.lanes[lane], position)) signs.push(this.cross(x, y));
      else signs.push(draw("circle", { class: "spot", cx: x, cy: y, r: kind === "local" ? 3 : 4 }));
    }
    return [...signs, ...watching.map((lane) => draw("path", { class: "eye", d: `M${this.xOf(lane) - 5} ${y}l5 -5l5 5l-5 5z` }))];
  }

  /** A hidden lane is drawn as if it were outside the system. A step of hidden lanes alone is an empty row. */
  step(position: number): ChartShape {
    const whole = this.story.moments[position].exchange!, exchange = exchangeAmong(this.chart.columns, whole), height = chartSize.line;
    return this.withPost(position, whole.lanes.length && !exchange.lanes.length ? { height, marks: () => this.bars(position, position, 0, height) }
      : this.exchange(position, exchange));
  }

  /** Very many postings share tracks. */
  private xOfPosting({ from, track }: Posting): number {
    return this.xOf(from) - (1 + (track % 6)) * chartSize.track;
  }

  /** Puts an arrow above a step for each message that it uses, and draws those that it sends or that pass by. */
  private withPost(position: number, step: ChartShape): ChartShape {
    if (!this.story.run.receipts) return step;
    const { post } = this, receipts = post.receivedAt(position), rooms = receipts.map(({ from, to }) => this.chart.roomOf(to, [from]));
    const labels = receipts.map((receipt, i) => labelLinesOf(textOfReceipt(receipt), rooms[i].right - rooms[i].left - 4, 3));
    const heightOfFirst = (number: number) => labels.slice(0, number).reduce((sum, lines) => sum + lines.length * chartSize.line + 5, 0);
    const top = heightOfFirst(receipts.length), height = top + step.height, yOf = (i: number) => heightOfFirst(i + 1) - 1.5;
    const track = (posting: Posting) => {
      const x = this.xOfPosting(posting), end = posting.last === position ? yOf(receipts.findLastIndex(({ sent }) => sent === posting.sent)) : height;
      return draw("path", { class: "posting", d: `${posting.sent === position ? `M${this.xOf(posting.from)} ${top + (step.y ?? 0)}H${x}` : `M${x} 0`}V${end}` });
    };
    const arrival = (receipt: ReceiptData, i: number) => {
      const start = this.xOfPosting(post.sentAt(receipt.sent)), end = this.xOf(receipt.to);
      return draw("g", { class: "receipt" }, this.block(labels[i], (start + end) / 2, heightOfFirst(i) + 12.5, rooms[i], "result"),
        draw("circle", { class: "spot", cx: start, cy: yOf(i), r: 2.5 }), this.arrow(start, end, yOf(i), "message"));
    };
    return { height, marks: () => [draw("path", { class: "rule", d: `M0 0.5H${this.chart.width}` }), ...post.underWayAt(position).map(track), ...this.bars(position - 1, position - 1, 0, top),
      draw("g", { transform: `translate(0 ${top})` }, step.marks()), ...receipts.map(arrival)] };
  }

  /** The names of the local processes that a step leads to, each below its lane. */
  private arrivalLabels(arrivals: [Lane, string][], y: number): SVGElement[] {
    return arrivals.filter(([{ index }]) => this.isInSight(this.xOf(index))).map(([{ index }, name]) => {
      const room = this.chart.roomOf(index, []);
      return this.block([fitted(name, room.right - room.left - 4)], this.xOf(index), y, room, name === "ERROR" ? "failure" : "arrival");
    });
  }

  /** All texts of a step keep to the lane of its mover, and to those of its partners that are next to it. */
  private exchange(position: number, exchange: Exchange): ChartShape {
    const { story, chart } = this, { line, gutter } = chartSize, ends = this.endsOf(position, exchange), [start, end] = ends;
    const mover = story.moverAt(position)?.index ?? -1, lane = chart.columns.has(mover) ? mover : exchange.lanes[0];
    const isBoxed = exchange.kind === "local" && start === end && lane !== undefined;
    const room = chart.roomOf(lane, isBoxed ? [] : exchange.lanes), arrivals = this.arrivalsOf(position, exchange);
    const { y, below, marks } = isBoxed ? this.boxedStep(position, exchange, lane, room) : this.signedStep(position, exchange, ends, room);
    const height = Math.round(below + (arrivals.length ? line : 0) + 5.5);
    // Where the mover is out of sight, the row says in which direction it is.
    const away = () => (lane === undefined ? "" : room.right < chart.span.left + gutter ? `◀ ${story.lanes[lane].title}` : room.left > chart.span.right ? `${story.lanes[lane].title} ▶` : "");
    return { height, y, marks: () => [...this.bars(position - 1, position, y, height),
      draw("g", { class: `exchange is-${exchange.kind} ${exchange.hidden ? "hidden" : ""}` }, this.signsOf(position, exchange, ends, y), marks()),
      ...this.arrivalLabels(arrivals, below + line + 1), ...(away() ? [this.label(away(), this.xOf(lane), 14, "away")] : [])] };
  }

  private boxedStep(position: number, exchange: Exchange, lane: number, room: Stretch): StepTexts {
    const width = room.right - room.left - 2 * boxPadding, top = 2.5;
    const paragraphs: Paragraph[] = [[labelLinesOf(exchange.text, width, 4), "what"], ...this.notesOf(position, exchange, width)];
    return { y: top + 9, below: top + heightOf(paragraphs) + 2, marks: () => [this.box(lane, top, paragraphs, "own")] };
  }

  /** The label stands above the arrow or the dots, and the answer and the notes below. */
  private signedStep(position: number, exchange: Exchange, [start, end]: [number, number], room: Stretch): StepTexts {
    const { line } = chartSize, { kind, result } = exchange, width = Math.min(room.right - room.left, this.chart.sight - chartSize.gutter - 4) - 4;
    const label = labelLinesOf(exchange.text, width, 3), notes = this.notesOf(position, exchange, width);
    const hasReply = result && kind !== "read" && kind !== "local";
    const answer = hasReply ? labelLinesOf(kind === "call" ? result : `reads ${result}`, width, 2) : [];
    // A short label of a single lane stands beside its dot, which saves a line.
    const widest = widestOf([...label, ...notes.flatMap(([lines]) => lines)]), isBeside = start === end && start + widest + 13 <= room.right;
    // A label keeps clear of the bar by which a message leaves its buffer, and of the one between a call and its result.
    const clearOf = (from: number, to: number, lines: string[]) => from + Math.sign(to - from) * Math.max(Math.abs(to - from) / 2, widestOf(lines) / 2 + 7);
    const isTaken = exchange.from !== undefined && this.story.lanes[exchange.from].role === "buffer";
    const middleOf = (lines: string[]) => (isBeside ? start + widestOf(lines) / 2 + 11 : isTaken ? clearOf(start, end, lines) : (start + end) / 2);
    const y = isBeside ? 10.5 : label.length * line + 7.5, reply = answer.length ? answer.length * line + 8 : 0, first = y + reply + (isBeside ? 4 : 2);
    return { y, below: first + heightOf(notes), marks: () => [this.block(label, middleOf(label), isBeside ? y + 4 : 13.5, room, "what"),
      ...(reply ? [this.block(answer, clearOf(end, start, answer), y + line + 2, room, "result"),
        draw("rect", { class: "busy", x: end - 2, y, width: 4, height: reply }), this.arrow(end, start, y + reply, "reply")] : []),
      ...notes.map(([lines, look], i) => this.block(lines, middleOf(lines), first + heightOf(notes.slice(0, i)) + line, room, look))] };
  }
}

/** What the signs of this chart mean. */
function chartLegend({ lanes, moments, run }: Story, shown: Set<number>): string {
  const has = (test: (exchange: Exchange) => unknown) => moments.some(({ exchange }) => exchange && test(exchangeAmong(shown, exchange)));
  const isOwn = (lane: number) => lanes[lane].role !== "property";
  return ["Time runs downwards", run.receipts && "↳ uses what an earlier step has sent",
    has(({ kind, lanes }) => kind === "action" && lanes.filter(isOwn).length > 1) && "●─● done together",
    has(({ kind }) => kind === "local") && "▭ own step", has(({ from, to }) => (from === undefined) !== (to === undefined)) && "○ outside the system",
    has(({ kind, result }) => kind === "read" || (result && kind !== "local")) && "⇠ result or read", lanes.some(({ role }) => role === "buffer") && "┃ message in a buffer",
    has(({ hidden }) => hidden) && "gray: hidden", has(({ lanes }) => !lanes.every(isOwn)) && "◇ a property watches"]
    .flatMap((sign) => (sign ? [sign.replaceAll(" ", "\u00a0")] : [])).join("    ");
}
