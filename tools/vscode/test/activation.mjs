// Opens a C file in the bundled extension, with or without the setting for C.
// usage: node activation.mjs BUNDLE on|off

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { compileFunction } from 'node:vm';

import { makeEditor } from './editor.mjs';

const [bundle, setting] = process.argv.slice(2);
const beside = (path) => resolve(bundle, '..', path);
const { vscode, seen } = makeEditor(beside('main.c'), '', { checkCPrograms: setting === 'on' });
const [document] = vscode.workspace.textDocuments;
document.languageId = 'c';
const opened = new vscode.EventEmitter();
vscode.workspace.onDidOpenTextDocument = opened.event;

const require = createRequire(import.meta.url);
assert.ok(require('../package.json').activationEvents.includes('onLanguage:c'));
const extension = { exports: {} };
const load = compileFunction(readFileSync(bundle, 'utf8'), ['module', 'require']);
load(extension, (name) => (name === 'vscode' ? vscode : require(name)));

await extension.exports.activate({ subscriptions: [], asAbsolutePath: beside });
if (setting === 'off') {
  assert.equal(seen.lenses, undefined);
  document.languageId = 'fsp';
  await Promise.all([...opened.listeners].map((listener) => listener(document)));
}
assert.deepEqual(await seen.lenses(), []);
await extension.exports.deactivate();
assert.deepEqual(seen.errors, []);
