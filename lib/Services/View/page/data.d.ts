// What the page reads of a run and of a system; docs/formats.md describes it.

type Value = string | number | boolean | Value[];

/** Who does what to whom in a step (Explore/Exchange.h). Numbers of components are lanes. */
interface Exchange {
  kind: "local" | "action" | "message" | "call" | "read" | "write" | "crash";
  text: string;
  lanes: number[];
  transitions?: number[];
  result?: string;
  named_text?: string;
  named_result?: string;
  from?: number;
  to?: number;
  fate?: "lost" | "duplicated";
  position?: number;
  hidden?: boolean;
}

interface StepData {
  action: string;
  hidden?: string;
  movers?: string[];
  alone?: boolean;
  fluents?: string[];
  lines?: string;
  /** What a step of a C program does, and where. */
  code?: { file: string; line: number; text: string };
  values?: Record<string, Value>;
  /** For each of these variables, the elements that change, as in `m[1][2] = true`. */
  changed?: Record<string, string[]>;
  /** The same with the names of the members of records. One column of a variable has the texts of all. */
  named_changes?: Record<string, string[]>;
}

/** A part of a variable that is neither an array nor a record (View/StateCells.h). */
interface CellData {
  lane: number;
  variable: string;
  root: string;
  path: string;
  /** Its first index and the size of the array, if the variable is one and all its cells are listed. */
  index?: number;
  size?: number;
  /** From each of these positions on, it has this text or these members. */
  values: [number, string | string[]][];
  ordered?: boolean;
  decides?: boolean;
  /** The goal reads only these members of a set. */
  deciding_members?: string[];
}

/** A step uses what an earlier one has put into a shared container (Runs/Receipts.h). */
interface ReceiptData {
  sent: number;
  received: number;
  from: number;
  to: number;
  lane: number;
  /** It is empty where a thread is spawned or joined. */
  container: string;
  text: string;
}

/** For each variable, how the source would write those of its values that `printValue` writes otherwise. */
type ShownValues = Record<string, Record<string, string>>;

/** A lane waits for a resource, which others have taken in some step. */
interface WaitData {
  lane: number;
  statement: string;
  resource: string;
  resource_lane?: number;
  holders: { lane: number; step?: number }[];
}

interface ComponentData {
  name: string;
  automaton?: number;
  monitor?: boolean;
  property?: boolean;
  alphabet?: string[];
  lane?: { role?: "buffer" | "shared"; partners?: number[]; library?: boolean; spawned?: boolean; links_threads?: boolean;
    /** These variables are pieces of lists, options and unions, or keep the index of a `choose`. The tables say more. */
    pieces?: string[];
    variables: string[]; prefix: string;
    title?: string; titles?: Record<string, string>; elements?: Record<string, string[]>;
    /** For each shared channel, this is the variable that counts its messages. */
    lengths?: string[] };
}

interface SteppingData {
  table?: object;
  columns?: string[];
  variables?: string[];
  shown_values?: ShownValues;
}

interface SystemData {
  name: string;
  components: ComponentData[];
  properties?: ComponentData[];
  stepping: SteppingData;
}

interface RunData {
  system?: string;
  steps: StepData[];
  components?: ComponentData[];
  states?: string[][];
  exchanges?: (Exchange | null)[];
  initial?: Record<string, Value>;
  short_names?: Record<string, string>;
  stepping?: SteppingData;
  cycle?: number;
  culprit?: string;
  ending?: string[];
  race?: { thread: string; text: string }[];
  leaves?: { lane: number; standing: "waits" | "stopped" | "ended" | "idle" | "spins"; statement: string; for: string[] }[];
  waits?: WaitData[];
  wait_cycle?: number[];
  shown_values?: ShownValues;
  cells?: CellData[];
  receipts?: ReceiptData[];
  missing?: string[];
  starved?: string[][];
}

interface ResultData {
  system: string;
  kind?: string;
  property?: string;
  verdict?: string;
  reason?: string;
  method?: string;
}

/** The id of a source, a line, and the bytes of that line from where and up to where. */
type Span = [number, number, number, number];

/** The id of a source, and a line of it. */
type SourceLine = [number, number];

/** Where a C-like component is written (View/Lanes.h). */
interface SourceData {
  definition: [number, number, number];
  spans: Span[];
  next: number[][];
  done: (number | null)[];
}
