// The rows of a sequence chart: how high they are, and their arrows, signs and labels.

/** `y` is where the sign of a step stands. */
type ChartShape = Pick<ChartRow, "height" | "marks"> & { y?: number };

/** An exchange among the lanes that are shown. Without the lane of its shared variables, an access is an own step. */
function exchangeAmong(shown: { has(lane: number): boolean }, exchange: Exchange): Exchange {
  const ifShown = (lane?: number) => (shown.has(lane ?? -1) ? lane : undefined), { kind, from, to } = exchange;
  const rest = { ...withNames(exchange), lanes: exchange.lanes.filter((lane) => shown.has(lane)), from: ifShown(from), to: ifShown(to) };
  return (kind === "read" || kind === "write") && rest.to === undefined ? { ...rest, kind: "local", from: undefined, result: kind === "read" ? rest.result : undefined } : rest;
}

/** What a lane needs beside it for an arrow that leads out of the system. */
const outsideLength = 26;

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

  remark({ text, tone, lane }: Remark): ChartShape {
    const { gutter, line } = chartSize, { last } = this.story;
    const lines = wrapped(text, this.chart.sight - gutter - 24, /(?<= )/), height = lines.length * line + 16;
    return { height, marks: () => {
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
  private notesOf(position: number, exchange: Exchange, width: number): [string, string][] {
    const { story } = this, { step, breaks } = story.moments[position], before = story.moments[position - 1], { kind, result, fate } = exchange;
    const emptied = kind === "action" || kind === "crash" ? exchange.lanes.flatMap((lane) => before.parcels.get(lane) ?? []) : [];
    const fluents = step?.fluents ?? [], earlier = before.step?.fluents ?? [];
    const flipped = [...fluents.filter((name) => !earlier.includes(name)).map((name) => `${name} is true`),
      ...earlier.filter((name) => !fluents.includes(name)).map((name) => `${name} is false`)];
    const notes: [string, string][] = [[(kind === "read" || kind === "local") && result ? `reads ${result}` : "", "result"], [fate ?? "", "fate"],
      [emptied.length ? `lost: ${fewOf(emptied.map(({ text }) => text))}` : "", "fate"], [step?.alone ? "alone: it has no partner" : "", "fate"],
      [kind === "message" ? "" : story.changesAt(position).filter((change) => change !== exchange.text.replace(":=", "=")).join(", "), "changes"],
      [flipped.join(", "), "fluents"], [breaks.length ? `breaks ${breaks.join(", ")}` : "", "fate"]];
    const mostLines = 3;
    return notes.filter(([text]) => text).flatMap(([text, look]) => {
      const lines = look === "changes" ? wrapped(text, width, /(?<=, )(?=[^ ]+ [-+]?= )/) : [text];
      return [...lines.slice(0, mostLines - 1), lines.slice(mostLines - 1).join(" ")].filter(Boolean).map((line): [string, string] => [line, look]);
    });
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
      else signs.push(kind === "local" ? draw("rect", { class: "spot", x: x - 3, y: y - 3, width: 6, height: 6 }) : draw("circle", { class: "spot", cx: x, cy: y, r: 4 }));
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
    const { post } = this, receipts = post.receivedAt(position), pitch = 19, top = receipts.length * pitch, height = top + step.height;
    const yOf = (i: number) => (i + 1) * pitch - 1.5;
    const track = (posting: Posting) => {
      const x = this.xOfPosting(posting), end = posting.last === position ? yOf(receipts.findLastIndex(({ sent }) => sent === posting.sent)) : height;
      return draw("path", { class: "posting", d: `${posting.sent === position ? `M${this.xOf(posting.from)} ${top + (step.y ?? 0)}H${x}` : `M${x} 0`}V${end}` });
    };
    const arrival = (receipt: ReceiptData, i: number) => {
      const start = this.xOfPosting(post.sentAt(receipt.sent)), end = this.xOf(receipt.to);
      return draw("g", { class: "receipt" }, this.label(textOfReceipt(receipt), (start + end) / 2, yOf(i) - 5, "result"),
        draw("circle", { class: "spot", cx: start, cy: yOf(i), r: 2.5 }), this.arrow(start, end, yOf(i), "message"));
    };
    return { height, marks: () => [draw("path", { class: "rule", d: `M0 0.5H${this.chart.width}` }), ...post.underWayAt(position).map(track), ...this.bars(position - 1, position - 1, 0, top),
      draw("g", { transform: `translate(0 ${top})` }, step.marks()), ...receipts.map(arrival)] };
  }

  private exchange(position: number, exchange: Exchange): ChartShape {
    const { line, gutter } = chartSize, { kind, result, hidden } = exchange, { sight } = this.chart, widestStatement = 320;
    const ends = this.endsOf(position, exchange), [start, end] = ends;
    // Among messages, an own step keeps to one side of its lane and a long statement is cut, so that the arrows stand out.
    const isBrief = start === end && this.story.run.receipts?.some(({ container }) => container);
    const room = isBrief ? Math.min(Math.max(this.chart.width - start, start - gutter), sight - 2 * gutter) - 17 : sight - gutter - 8;
    const text = isBrief ? (this.post.receivedAt(position).length ? fitted : fittedWithEnd)(exchange.text, Math.min(room, widestStatement)) : exchange.text;
    const notes = this.notesOf(position, exchange, isBrief ? Math.max(room, ...this.story.changesAt(position).map((one) => textWidth(`${one},`))) : room);
    const arrivals = this.arrivalsOf(position, exchange);
    // What one lane does alone is written beside it, if there is room.
    const width = Math.max(...[text, ...notes.map(([note]) => note)].map((one) => textWidth(one)));
    const side = start !== end ? 0 : width + 16 < Math.min(this.chart.width - start, this.chart.sight - 2 * gutter) ? 1 : width + 16 < Math.min(start, this.chart.sight) - gutter ? -1 : 0;
    // A label keeps clear of the bar by which a message leaves its buffer, and of the one between a call and its result.
    const isTaken = exchange.from !== undefined && this.story.lanes[exchange.from].role === "buffer";
    const clearOf = (from: number, to: number, one: string) => from + Math.sign(to - from) * Math.max(Math.abs(to - from) / 2, textWidth(one) / 2 + 7);
    const middleOf = (one: string) => (isTaken ? clearOf(start, end, one) : (start + end) / 2 + side * (textWidth(one) / 2 + 11));
    const answer = kind === "call" ? result : `reads ${result}`;
    // Of a step that reads more than a line can tell, the changes matter. Its tooltip has the rest.
    const hasReply = result && kind !== "read" && kind !== "local" && (kind === "call" || textWidth(`reads ${result}`) < this.chart.sight - gutter);
    const y = side ? 10.5 : 21.5, reply = hasReply ? 22 : 0;
    const below = y + reply + (side ? 4 : 2), height = Math.round(below + (notes.length + (arrivals.length ? 1 : 0)) * line + 5.5);
    // The label of a step whose lanes are all out of sight stands at the edge, and would seem to be another lane's.
    const isAway = () => Math.max(start, end) < this.chart.span.left + gutter || Math.min(start, end) > this.chart.span.right;
    return { height, y, marks: () => [...this.bars(position - 1, position, y, height), ...(start > gutter && isAway()
      ? [this.label(start < this.chart.span.right ? `◀ ${text}` : `${text} ▶`, start, y, "away")] : [
      draw("g", { class: `exchange is-${kind} ${hidden ? "hidden" : ""}` }, this.signsOf(position, exchange, ends, y),
        this.label(text, middleOf(text), side ? y + 4 : y - 8, "what"),
        answer && reply ? [this.label(answer, clearOf(end, start, answer), y + reply - 6, "result"),
          draw("rect", { class: "busy", x: end - 2, y, width: 4, height: reply }), this.arrow(end, start, y + reply, "reply")] : null),
      ...notes.map(([note, look], i) => this.label(note, middleOf(note), below + (i + 1) * line, look)),
      ...arrivals.filter(([{ index }]) => this.isInSight(this.xOf(index))).map(([{ index }, name]) => this.label(fitted(name, this.chart.columns.get(index)?.width ?? 0), this.xOf(index),
        below + (notes.length + 1) * line + 1, name === "ERROR" ? "failure" : "arrival"))])] };
  }
}

/** What the signs of this chart mean. */
function chartLegend({ lanes, moments, run }: Story, shown: Set<number>): string {
  const has = (test: (exchange: Exchange) => unknown) => moments.some(({ exchange }) => exchange && test(exchangeAmong(shown, exchange)));
  const isOwn = (lane: number) => lanes[lane].role !== "property";
  return ["Time runs downwards", run.receipts && "↳ uses what an earlier step has sent",
    has(({ kind, lanes }) => kind === "action" && lanes.filter(isOwn).length > 1) && "●─● done together",
    has(({ kind }) => kind === "local") && "▪ own step", has(({ from, to }) => (from === undefined) !== (to === undefined)) && "○ outside the system",
    has(({ kind, result }) => kind === "read" || (result && kind !== "local")) && "⇠ result or read", lanes.some(({ role }) => role === "buffer") && "┃ message in a buffer",
    has(({ hidden }) => hidden) && "gray: hidden", has(({ lanes }) => !lanes.every(isOwn)) && "◇ a property watches"]
    .flatMap((sign) => (sign ? [sign.replaceAll(" ", "\u00a0")] : [])).join("    ");
}
