// What the threads of the language server and the broker between them tell each other.

/** The memory of the server at the moment when it starts a worker, and the function that the worker runs. */
export interface Copy {
  /** The bytes from the stack pointer, which is `start`, to the end of the heap. */
  image: Uint8Array;
  start: number;
  work: number;
}

export type ToThread =
  | { kind: 'start'; module: WebAssembly.Module; isServer: boolean }
  | { kind: 'file'; path: string; text: string }
  | { kind: 'message'; text: string }
  | { kind: 'said'; worker: number; text: string; isAnswer: boolean }
  | { kind: 'ended'; worker: number }
  | { kind: 'run'; copy: Copy };

export type FromThread =
  | { kind: 'message'; text: string }
  | { kind: 'copy'; worker: number; copy: Copy }
  | { kind: 'end'; worker: number }
  | { kind: 'said'; text: string; isAnswer: boolean }
  | { kind: 'done'; isReusable: boolean }
  | { kind: 'failed'; reason: string };

/** A thread as the broker sees it: a worker of the browser or of Node. */
export interface Thread {
  post(message: ToThread, transfer?: ArrayBuffer[]): void;
  terminate(): void;
}

export type StartThread = (listener: (message: FromThread) => void) => Thread;
