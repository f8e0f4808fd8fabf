// The language server as its client sees it. The broker owns the thread of the server and those of its workers, and
// passes on what they say. It is to the module what the operating system is to `tenon lsp`.

import type { Copy, FromThread, StartThread, Thread } from './protocol';

export interface Server {
  /** Takes a message of the language server protocol. */
  send(message: object): void;
  onMessage: (message: object) => void;
  /** Puts a file where `include`, `import` and repairs find it. The path is absolute. */
  writeFile(path: string, text: string): void;
  /** The server has broken down, and answers no more. */
  onCrash: (reason: string) => void;
  /** Ends the server and its workers at once. */
  stop(): void;
}

/** Most abandoned workers end within this many milliseconds, which is cheaper than to start another thread. */
const grace = 100;

/** While the user types, an analysis and a check run side by side. */
const mostIdle = 2;

interface Helper {
  thread: Thread;
  /** The number of the server's worker that it runs, unless it is idle. */
  worker?: number;
  timer?: ReturnType<typeof setTimeout>;
}

export class Broker implements Server {
  onMessage: (message: object) => void = () => undefined;
  onCrash: (reason: string) => void = () => undefined;

  private readonly files = new Map<string, string>();
  private readonly helpers = new Set<Helper>();
  private readonly module: Promise<WebAssembly.Module>;
  private readonly server: Thread;
  private isOver = false;

  constructor(
    private readonly startThread: StartThread,
    wasm: Uint8Array | Promise<Uint8Array>,
  ) {
    this.module = Promise.resolve(wasm).then((bytes) => WebAssembly.compile(bytes as BufferSource));
    this.module.catch((error: unknown) => this.crash(String(error)));
    this.server = this.start(true, (message) => this.hearServer(message));
    this.addHelper();
  }

  send(message: object): void {
    this.server.post({ kind: 'message', text: JSON.stringify(message) });
  }

  writeFile(path: string, text: string): void {
    this.files.set(path, text);
    for (const thread of [this.server, ...[...this.helpers].map((helper) => helper.thread)]) thread.post({ kind: 'file', path, text });
  }

  /** Starts a thread at once, although the module may still be compiling. Messages to it wait for that in their order. */
  private start(isServer: boolean, listener: (message: FromThread) => void): Thread {
    const thread = this.startThread((message) => this.isOver || listener(message));
    const started = this.module.then((module) => thread.post({ kind: 'start', module, isServer }));
    const post: Thread['post'] = (message, transfer) => void started.then(() => thread.post(message, transfer), () => undefined);
    for (const [path, text] of this.files) post({ kind: 'file', path, text });
    return { post, terminate: () => thread.terminate() };
  }

  stop(): void {
    this.isOver = true;
    this.server.terminate();
    this.helpers.forEach((helper) => this.remove(helper));
  }

  private crash(reason: string): void {
    this.stop();
    this.onCrash(reason);
  }

  private hearServer(message: FromThread): void {
    if (message.kind === 'message') this.onMessage(JSON.parse(message.text) as object);
    if (message.kind === 'copy') this.run(message.worker, message.copy);
    if (message.kind === 'failed') this.crash(message.reason);
    if (message.kind !== 'end') return;
    for (const helper of this.helpers)
      if (helper.worker === message.worker) helper.timer = setTimeout(() => this.remove(helper), grace);
  }

  private idle(): Helper[] {
    return [...this.helpers].filter((helper) => helper.worker === undefined);
  }

  private addHelper(): Helper {
    const helper: Helper = { thread: this.start(false, (message) => this.hearHelper(helper, message)) };
    this.helpers.add(helper);
    return helper;
  }

  private remove(helper: Helper): void {
    clearTimeout(helper.timer);
    this.helpers.delete(helper);
    helper.thread.terminate();
  }

  private run(worker: number, copy: Copy): void {
    const helper = this.idle()[0] ?? this.addHelper();
    helper.worker = worker;
    helper.thread.post({ kind: 'run', copy }, [copy.image.buffer as ArrayBuffer]);
    if (!this.idle().length) this.addHelper(); // The next worker does not have to wait for a thread.
  }

  private hearHelper(helper: Helper, message: FromThread): void {
    const { worker } = helper;
    if (worker === undefined) return this.remove(helper); // It has failed to start.
    if (message.kind === 'said') return this.server.post({ ...message, worker });
    if (message.kind === 'failed') this.server.post({ kind: 'said', worker, text: JSON.stringify({ failure: message.reason }), isAnswer: false });
    this.server.post({ kind: 'ended', worker });
    clearTimeout(helper.timer);
    if (message.kind === 'done' && message.isReusable && this.idle().length < mostIdle) helper.worker = undefined;
    else this.remove(helper);
  }
}
