// The data of the HTML report, which `tenon view --format=json` writes. Beside `results` and `diagnostics`
// (docs/schema.json), it has these fields, where they apply:
//
//   sources                  each file's `id`, `name` and `text`
//   repairs                  the results of repair goals
//   systems, definitions     their `automaton` or else a `reason`, and a system's `components` and `properties`
//   runs                     the `steps` of each `result`, and what its chart needs
//   never_run                the spans of source that never run
//   naming_culprits          the results whose `property` only says who has reached ERROR
//   foreign_counts           the results whose counts come from another goal's search
//   assumptions, interfaces  the automata that were found
//   automata                 `states`, `labels`, `ends`, `names`, their source names `locals`, and the index of the
//                            `minimal` form
//
// Each field `automaton` is an index into `automata`. There, `rows` has the number of transitions of each state, and
// `actions` and `targets` have one entry for each transition. A target that equals the number of states is ERROR. Each
// list is a string such as `1:AAEC`: the bytes per number, a colon, and the little-endian numbers in base64. `files`
// and `lines` give the source of each transition in the same way.
//
// The types below describe runs and systems. A lane is an index into the components of a run, and the numbers of steps
// in waits and receipts count from 1.

/** An integer that a `number` would round is a `bigint` (see `parsePageData`). */
type Value = string | number | bigint | boolean | Value[];

/** Who does what to whom in a step (Explore/Exchange.h). Numbers of components are lanes. */
interface Exchange {
  kind: "local" | "action" | "message" | "call" | "read" | "write" | "crash";
  text: string;
  lanes: number[];
  transitions?: number[];
  result?: string;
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
  /** Its last value decides the goal. */
  decides?: boolean;
  /** The goal reads only these members of a set. */
  deciding_members?: string[];
}

/** A step uses what an earlier one has put into a shared container (Runs/MessageTransfers.h). */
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

/**
 * In a system, a component with data also lists its `variables`, and the channels that it `reads` and `writes`, unless
 * they are shared. A spawned thread has the index of its `parent`. In `lane`, `uses` has the shared variables that each
 * partner `writes`, or only `reads`.
 */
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
    /** These are the source's names of the component, its variables and their elements. */
    title?: string; titles?: Record<string, string>; elements?: Record<string, string[]>;
    /** These are the variables as the source declares them, and for each shared column the name of its variable. */
    declarations?: string[]; roots?: Record<string, string>;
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
  /** The numbers of the steps that are more than bookkeeping, each with the folded loop counters that it tells. */
  kept: [position: number, counters: string][];
  components?: ComponentData[];
  /** The components have these states at the start and after each step. */
  states?: string[][];
  exchanges?: (Exchange | null)[];
  initial?: Record<string, Value>;
  /** The initial values of a model that a reader of the steps needs. */
  initially?: string[];
  short_names?: Record<string, string>;
  stepping?: SteppingData;
  /** This is the first step that repeats. */
  cycle?: number;
  culprit?: string;
  /** The statement that has failed, or the condition that is met or broken. */
  ending?: string[];
  /** Each of the two accesses of a data race has a text with its calls and locks. */
  race?: { thread: string; text: string; access: string; line: number }[];
  /** The values of `initial` are the inputs of a C program. */
  inputs?: boolean;
  /** There is one for each entry of the result's `stuck`. */
  leaves?: { lane: number; standing: "waits" | "stopped" | "ended" | "idle" | "spins"; statement: string; for: string[] }[];
  waits?: WaitData[];
  /** These positions in `waits` form a cycle. */
  wait_cycle?: number[];
  shown_values?: ShownValues;
  cells?: CellData[];
  receipts?: ReceiptData[];
  /** The run waits in vain for these actions and fluents. `starved` has those that concern each lane. */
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
  as_wanted?: boolean;
  /** The page sets this if `property` only says who has reached ERROR. */
  namesCulprit?: boolean;
}

interface MarkData {
  file: string;
  line: number;
  text: string;
  related?: boolean;
}

/** The lines that the counterexample of a result blames (View/Faults.h). `race` names what two threads race on. */
interface FaultData {
  result: number;
  race?: string;
  marks: MarkData[];
}

/** The event at which a log fails. `lines` are those around it, and may be missing. */
interface RejectionData {
  result: number;
  file: string;
  line: number;
  reason: string;
  first_line: number;
  lines: string[];
  allowed: string[];
  refusal?: MarkData;
}

/** The id of a source, a line, and the bytes of that line from where and up to where. */
type Span = [number, number, number, number];

/** The id of a source, and a line of it. */
type SourceLine = [number, number];

/** Where a C-like component is written (View/Lanes.h). */
interface SourceData {
  /** These are the id of a source, and the first and the last line. */
  definition: [number, number, number];
  spans: Span[];
  /** These spans come next in each state, even if they are blocked, apart from crashes and own operations. */
  next: number[][];
  /** This is the span of each transition. */
  done: (number | null)[];
}
