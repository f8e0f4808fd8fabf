// Runs the bundled extension, with the client library that it ships, against the `tenon` in PATH. Given the folder of
// an unpacked package, it has no PATH, so that it needs the server in there, and it also opens the page.
// usage: node extension.mjs BUNDLE SCRATCH-FOLDER [PACKAGE-FOLDER]

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { compileFunction } from 'node:vm';

import { makeEditor } from './editor.mjs';

const [bundle, folder, unpacked] = process.argv.slice(2);
if (unpacked) process.env.PATH = '';
const part = resolve(folder, 'door.fsp');
writeFileSync(part, 'Door = (open -> shut -> Door).\n');
const model = 'include "door.fsp"\ncheck deadlockfree Door;\n';
const { vscode, seen } = makeEditor(resolve(folder, 'main.fsp'), model, { arguments: ['--jobs=2'] });
process.on('exit', (code) => code && console.error(seen.output.join('\n')));

const require = createRequire(import.meta.url);
const extension = { exports: {} };
const load = compileFunction(readFileSync(bundle, 'utf8'), ['module', 'require']);
load(extension, (name) => (name === 'vscode' ? vscode : require(name)));

async function until(condition) {
  for (const end = Date.now() + 120_000; !condition(); await sleep(20)) assert.ok(Date.now() < end, String(condition));
}
const checkLens = async () => (await seen.lenses())[0];

await extension.exports.activate({ subscriptions: [], asAbsolutePath: (path) => resolve(unpacked ?? folder, path) });
assert.deepEqual(seen.errors, []);
await until(() => seen.diagnostics);
assert.deepEqual(seen.diagnostics, []);

const lens = await checkLens();
await vscode.commands.executeCommand(lens.command, ...lens.arguments);
assert.match((await checkLens()).title, /holds/);

const refreshes = seen.lensRefreshes;
writeFileSync(part, 'Door = (open -> STOP).\n');
await until(() => seen.lensRefreshes > refreshes);
assert.equal((await checkLens()).title, 'check');

seen.diagnostics = undefined;
await vscode.commands.executeCommand('tenon.restartServer');
await until(() => seen.diagnostics);
await vscode.commands.executeCommand('tenon.checkFile');
await until(() => seen.diagnostics.length > 0);
assert.match(seen.diagnostics[0].message, /deadlock/);

if (unpacked) {
  assert.match(seen.output.join('\n'), /uses its own/);
  await vscode.commands.executeCommand('tenon.showPage');
  await until(() => seen.posted.some((message) => message.page));
  seen.tell({ lines: [2], reveals: true });
  seen.tell({ open: 1 });
  assert.deepEqual([seen.marked[0].line, seen.revealed.line, seen.selection.line], [1, 1, 0]);
  writeFileSync(resolve(folder, 'panel.html'), seen.panel.webview.html);
  writeFileSync(resolve(folder, 'posted.json'), JSON.stringify(seen.posted));
}

await extension.exports.deactivate();
assert.deepEqual(seen.errors, []);
console.log('passed');
