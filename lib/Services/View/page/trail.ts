// Runs that the page makes by itself: one that was stepped by hand in an earlier text, and a sample.

type Machine = ReturnType<typeof machineOf>;

/** A step without the numbers and lines that an edit changes. */
interface Footprint {
  text: string;
  movers: string[];
  /** The states and values after it, which decide between moves that read alike. */
  marks: string[];
}

/** The steps of a run, and how many of them are done. */
interface Trail {
  system: string;
  steps: Footprint[];
  at: number;
}

function footprintOf(story: Story, { text, fate, lanes }: Exchange, states: string[], values: Map<string, Value>): Footprint {
  const movers = lanes.map((lane) => story.lanes[lane]).filter(({ role }) => role === "process");
  return { text: `${text.replace(/\s/g, "")} ${fate ?? ""}`, movers: movers.map(({ name }) => name),
    marks: [...movers.map((lane) => `${lane.name} ${lane.automaton?.source ? states[lane.index] : story.stateName(lane, states[lane.index])}`),
      ...[...values].map(([name, value]) => `${name} = ${printValue(value)}`)] };
}

/** The moves for as many of the steps as fit. Where several moves fit a step, it follows those that have most in common with it. */
function retrace(steps: Footprint[], start: MachineState, machine: Machine, story: Story): Move[] {
  interface Way { state: MachineState; likeness: number; last?: { move: Move; before: Way } }
  const mostWays = 50, names = new Set(story.lanes.map(({ name }) => name));
  let ways: Way[] = [{ state: start, likeness: 0 }];
  for (const step of steps) {
    const next = new Map<string, Way>(), remaining = step.movers.filter((name) => names.has(name)), marks = new Set(step.marks);
    for (const before of ways)
      for (const move of machine.moves(before.state) as Move[]) {
        const now = footprintOf(story, move.exchange, machine.namesOf(move.target), machine.valuesOf(move.target));
        if (now.text !== step.text || (remaining.length && !remaining.some((name) => now.movers.includes(name)))) continue;
        const likeness = before.likeness + now.marks.filter((mark) => marks.has(mark)).length, key = String(move.target);
        if (likeness > (next.get(key)?.likeness ?? -1)) next.set(key, { state: move.target, likeness, last: { move, before } });
      }
    if (!next.size) break;
    ways = [...next.values()].sort((a, b) => b.likeness - a.likeness).slice(0, mostWays);
  }
  const moves = [];
  for (let { last } = ways[0]; last; last = last.before.last) moves.push(last.move);
  return moves.reverse();
}

/** A random run that prefers what it has done least, so that it shows much of the system. The same seed gives the same run. */
function sampleRun(machine: Machine, seed: number): Move[] {
  const length = 20, moves: Move[] = [], done = new Map<string, number>();
  const keyOf = ({ exchange }: Move) => `${exchange.lanes} ${exchange.text}`, timesOf = (move: Move) => done.get(keyOf(move)) ?? 0;
  let random = Math.imul(seed, 0x9e3779b9);
  while (moves.length < length) {
    const possible: Move[] = machine.moves(moves.at(-1)?.target ?? machine.start);
    if (!possible.length) break;
    const least = possible.reduce((times, move) => Math.min(times, timesOf(move)), Infinity), rare = possible.filter((move) => timesOf(move) === least);
    random = (Math.imul(random, 1664525) + 1013904223) >>> 0;
    const move = rare[Math.floor((random / 2 ** 32) * rare.length)];
    done.set(keyOf(move), least + 1);
    moves.push(move);
  }
  return moves;
}
