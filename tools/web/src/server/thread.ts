// One instance of the module in a thread. It is either the language server, or it runs the server's workers one after
// another. ../../module/Module.cpp is the other side of this file.

import type { Copy, FromThread, ToThread } from './protocol';

/** The part of Emscripten's file system that is used here. */
interface FileSystem {
  mkdirTree(path: string): void;
  writeFile(path: string, text: string): void;
  mount(type: unknown, options: { root: string }, path: string): void;
  filesystems: { NODEFS: unknown };
}

interface Instance {
  FS: FileSystem;
  HEAPU8: Uint8Array;
  stackSave(): number;
  stackRestore(pointer: number): void;
  _malloc(bytes: number): number;
  _sbrk(bytes: number): number;
  _startServer(): void;
  _receive(text: number, length: number): void;
  _work(): number;
  _hear(worker: number, text: number, length: number, isAnswer: boolean): void;
  _hearEnd(worker: number): void;
  _runCopy(work: number): number;
}

/** The function that tenon-module.js defines. */
export type CreateModule = (settings: object) => Promise<Instance>;

type Post = (message: FromThread, transfer?: ArrayBuffer[]) => void;

/** The memory of an instance never shrinks, so one that has grown beyond this is not used again. */
const mostKeptBytes = 128 << 20;

const outOfMemory = 'it needs more memory than it gets here, which is at most 2 GiB; the installed program tenon can use more';

function reasonOf(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  // Firefox speaks of recursion, and the other engines of the stack.
  return /call stack|recursion/.test(text) ? 'the model is nested too deeply for the stack that there is here; the installed program tenon has a larger one' : text;
}

class Runner {
  private instance!: Instance;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly create: CreateModule,
    private readonly post: Post,
  ) {}

  async take(message: ToThread): Promise<void> {
    const { instance } = this;
    switch (message.kind) {
      case 'start':
        return this.start(message.module, message.isServer);
      case 'file':
        instance.FS.mkdirTree(message.path.slice(0, message.path.lastIndexOf('/') + 1));
        return instance.FS.writeFile(message.path, message.text);
      case 'run':
        return this.run(message.copy);
      case 'message':
        instance._receive(...this.stored(message.text));
        break;
      case 'said':
        instance._hear(message.worker, ...this.stored(message.text), message.isAnswer);
        break;
      case 'ended':
        instance._hearEnd(message.worker);
    }
    this.workAfter(0);
  }

  fail(error: unknown): void {
    clearTimeout(this.timer);
    this.post({ kind: 'failed', reason: reasonOf(error) });
  }

  private async start(module: WebAssembly.Module, isServer: boolean): Promise<void> {
    const textAt = (start: number, length: number): string => new TextDecoder().decode(this.instance.HEAPU8.subarray(start, start + length));
    this.instance = await this.create({
      instantiateWasm: (imports: WebAssembly.Imports, use: (instance: WebAssembly.Instance) => void) => {
        WebAssembly.instantiate(module, imports).then(use, (error: unknown) => this.fail(error));
      },
      print: console.error, // The standard output may carry the protocol.
      host: {
        send: (start: number, length: number) => this.post({ kind: 'message', text: textAt(start, length) }),
        say: (start: number, length: number, isAnswer: number) => this.post({ kind: 'said', text: textAt(start, length), isAnswer: isAnswer !== 0 }),
        startCopy: (worker: number, work: number) => {
          const start = this.instance.stackSave();
          const image = this.instance.HEAPU8.slice(start, this.instance._sbrk(0));
          this.post({ kind: 'copy', worker, copy: { image, start, work } }, [image.buffer]);
        },
        endCopy: (worker: number) => this.post({ kind: 'end', worker }),
      },
    });
    if (isServer) this.instance._startServer();
  }

  /** Puts a text into the memory of the module, which frees it. */
  private stored(text: string): [start: number, length: number] {
    const bytes = new TextEncoder().encode(text);
    const start = this.instance._malloc(bytes.length + 1);
    if (!start) throw new Error(outOfMemory);
    this.instance.HEAPU8.set(bytes, start);
    return [start, bytes.length];
  }

  /** Even without a delay the messages that wait come first, so that of many edits only the last is analyzed. */
  private workAfter(milliseconds: number): void {
    clearTimeout(this.timer);
    if (milliseconds < 0) return;
    this.timer = setTimeout(() => {
      try {
        this.workAfter(this.instance._work());
      } catch (error) {
        this.fail(error);
      }
    }, milliseconds);
  }

  private run({ image, start, work }: Copy): void {
    const { instance } = this;
    if (instance._sbrk(Math.max(0, start + image.length - instance._sbrk(0))) === -1) throw new Error(outOfMemory);
    instance.HEAPU8.set(image, start);
    instance.stackRestore(start);
    if (!instance._runCopy(work)) throw new Error(outOfMemory);
    this.post({ kind: 'done', isReusable: instance.HEAPU8.length <= mostKeptBytes });
  }
}

/** Returns the function that takes the messages of the broker. */
export function serveThread(create: CreateModule, post: Post): (message: ToThread) => void {
  const runner = new Runner(create, post);
  let last = Promise.resolve();
  return (message) => {
    last = last.then(() => runner.take(message)).catch((error: unknown) => runner.fail(error));
  };
}
