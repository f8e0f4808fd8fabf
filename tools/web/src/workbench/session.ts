// The client of the language server. It has one document open, and starts a server whenever it has none.

import { startServer, type Server } from '../server/browser';
import { assets, unpackModule } from './assets';
import type { TextFile } from './models';
import { RequestError, requestCancelled, type Problem, type Result } from './protocol';

interface Notifications {
  'textDocument/publishDiagnostics': { version?: number; diagnostics: Problem[] };
  'tenon/result': { version: number; result: Result };
  '$/progress': { value: { message?: string } };
}

interface Message { id?: number; method?: string; params?: never; result?: never; error?: { code: number; message: string } }

export class Session {
  uri = '';
  /** It grows with each text that the server gets, across documents and servers. */
  version = 0;
  /** The time that a check or a repair may take. A change counts from the next server on. */
  seconds = 60;
  readonly on: { [Method in keyof Notifications]?: (params: Notifications[Method]) => void } = {};
  onCrash: (reason: string) => void = () => {};

  private server?: Server;
  private readonly wasm = unpackModule();
  private readonly written = new Map<string, string>();
  private readonly waiting = new Map<number, { resolve: (result: never) => void; reject: (error: RequestError) => void }>();
  private lastId = 0;

  /** Tells the server the text of a model, and of the files that it includes. That ends all work on the text before. */
  sync([model, ...included]: TextFile[]): void {
    // A file that was written cannot be taken away, and must not be found by a model that has no such file.
    if ([...this.written.keys()].some((name) => !included.some((file) => file.name === name))) this.end();
    const server = this.server ?? this.start();
    for (const { name, text } of included.filter((file) => this.written.get(file.name) !== file.text)) {
      server.writeFile(`/models/${name}`, text);
      this.written.set(name, text);
    }
    const uri = `file:///models/${encodeURIComponent(model.name)}`, version = ++this.version, { text } = model;
    if (uri === this.uri) return this.send({ method: 'textDocument/didChange', params: { textDocument: { uri, version }, contentChanges: [{ text }] } });
    if (this.uri) this.send({ method: 'textDocument/didClose', params: { textDocument: { uri: this.uri } } });
    this.uri = uri;
    this.send({ method: 'textDocument/didOpen', params: { textDocument: { uri, version, languageId: 'fsp', text } } });
  }

  /** Fails with a `RequestError`. */
  request<Answer>(method: string, params: object, signal?: AbortSignal): Promise<Answer> {
    if (!this.server) return Promise.reject(new RequestError(0, 'the checker starts again after your next edit'));
    const id = ++this.lastId;
    signal?.addEventListener('abort', () => this.waiting.has(id) && this.send({ method: '$/cancelRequest', params: { id } }));
    return new Promise((resolve, reject) => {
      this.waiting.set(id, { resolve, reject });
      this.send({ id, method, params });
    });
  }

  command<Answer>(command: string, more: unknown[], signal: AbortSignal): Promise<Answer> {
    return this.request('workspace/executeCommand', { command, arguments: [this.uri, ...more] }, signal);
  }

  /** Lets the server go. The next `sync` starts another. */
  end(): void {
    this.server?.stop();
    this.forget();
  }

  private start() {
    const server = (this.server = startServer({ workerScript: assets.workerScript, wasm: this.wasm }));
    server.onMessage = (message) => server === this.server && this.receive(message);
    server.onCrash = (reason) => {
      if (server !== this.server) return;
      this.forget();
      this.onCrash(reason);
    };
    // The server takes messages in their order, so nothing has to wait for this answer.
    this.send({ id: ++this.lastId, method: 'initialize', params: {
      capabilities: { window: { workDoneProgress: true }, textDocument: { hover: { contentFormat: ['markdown'] } } },
      initializationOptions: { timeout: this.seconds, messages: false } } });
    this.send({ method: 'initialized', params: {} });
    return server;
  }

  private forget(): void {
    this.server = undefined;
    this.uri = '';
    this.written.clear();
    for (const { reject } of this.waiting.values()) reject(new RequestError(requestCancelled, 'the checker has ended'));
    this.waiting.clear();
  }

  private send(message: object): void {
    this.server?.send({ jsonrpc: '2.0', ...message });
  }

  private receive({ id, method, params, result, error }: Message): void {
    if (id === undefined) return this.on[method as keyof Notifications]?.(params as never);
    if (method) return this.send({ id, result: null });
    const waiter = this.waiting.get(id);
    this.waiting.delete(id);
    if (error) waiter?.reject(new RequestError(error.code, error.message));
    else waiter?.resolve(result as never);
  }
}
