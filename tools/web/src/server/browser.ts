// The language server in a browser.

import { Broker, type Server } from './broker';
import type { FromThread } from './protocol';

export type { Server };

/** `workerScript` is tenon-module.js, followed by the bundle of browserWorker.ts. */
export function startServer(assets: { workerScript: string; wasm: Uint8Array | Promise<Uint8Array> }): Server {
  const url = URL.createObjectURL(new Blob([assets.workerScript], { type: 'text/javascript' }));
  return new Broker((listener) => {
    const worker = new Worker(url);
    worker.onmessage = (event: MessageEvent<FromThread>) => listener(event.data);
    worker.onerror = (event) => listener({ kind: 'failed', reason: event.message || 'the browser has started no worker' });
    return { post: (message, transfer = []) => worker.postMessage(message, transfer), terminate: () => worker.terminate() };
  }, assets.wasm);
}
