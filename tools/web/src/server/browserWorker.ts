// The script of each thread of the language server in a browser.

import type { ToThread } from './protocol';
import { serveThread, type CreateModule } from './thread';

/** tenon-module.js stands before this code. */
declare const createTenonModule: CreateModule;

const take = serveThread(createTenonModule, (message, transfer = []) => self.postMessage(message, { transfer }));
self.onmessage = (event: MessageEvent<ToThread>) => take(event.data);
