// The language server for Node: `node tenon-server.js` serves on standard input and output, as `tenon lsp` does.
// tenon-module.js and tenon-module.wasm lie beside it. The same file is the script of its threads.

import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Worker, parentPort, type MessagePort } from 'node:worker_threads';
import { StreamMessageReader, StreamMessageWriter, type Message } from 'vscode-jsonrpc/node';
import { Broker } from './broker';
import type { StartThread } from './protocol';
import { serveThread, type CreateModule } from './thread';

/** Pairs each place in the module's file system with a folder of the machine. The URI of `C:\a` has the path `/c:/a`. */
function mounts(): [path: string, root: string][] {
  if (process.platform === 'win32') {
    const drives = [...'abcdefghijklmnopqrstuvwxyz'].filter((letter) => existsSync(`${letter}:\\`));
    return drives.flatMap((letter) => [letter, letter.toUpperCase()]).map((letter) => [`/${letter}:`, `${letter}:\\`]);
  }
  const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();
  const folders = readdirSync('/').map((name) => `/${name}`);
  return folders.filter((path) => !['/dev', '/proc'].includes(path) && isFolder(path)).map((path) => [path, path]);
}

function runThread(port: MessagePort): void {
  const create = createRequire(__filename)('./tenon-module.js') as CreateModule;
  const createWithFiles: CreateModule = async (settings) => {
    const instance = await create(settings);
    for (const [path, root] of mounts()) {
      instance.FS.mkdirTree(path);
      instance.FS.mount(instance.FS.filesystems.NODEFS, { root }, path);
    }
    return instance;
  };
  port.on('message', serveThread(createWithFiles, (message, transfer = []) => port.postMessage(message, transfer)));
}

const startThread: StartThread = (listener) => {
  const worker = new Worker(__filename, { resourceLimits: { stackSizeMb: 64 } });
  worker.on('message', listener);
  worker.on('error', (error: Error) => listener({ kind: 'failed', reason: error.message }));
  return { post: (message, transfer = []) => worker.postMessage(message, transfer), terminate: () => void worker.terminate() };
};

function serve(): void {
  const server = new Broker(startThread, readFileSync(join(__dirname, 'tenon-module.wasm')));
  const reader = new StreamMessageReader(process.stdin), writer = new StreamMessageWriter(process.stdout);
  let exitCode = 1;
  server.onMessage = (message) => void writer.write(message as Message);
  server.onCrash = (reason) => {
    console.error(`tenon: the language server broke down: ${reason}`);
    process.exit(1);
  };
  reader.onClose(() => process.exit(exitCode));
  reader.listen((message) => {
    const { method } = message as { method?: string };
    if (method === 'shutdown') exitCode = 0;
    if (method === 'exit') process.exit(exitCode);
    server.send(message);
  });
}

if (parentPort) runThread(parentPort);
else serve();
