// The client: starts `tenon lsp`, or the same server as WebAssembly, and leaves the rest to the protocol.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import * as vscode from 'vscode';
import { LanguageClient, LanguageClientOptions, ServerOptions, TransportKind } from 'vscode-languageclient/node';
import { PagePanel } from './panel';

let client: LanguageClient | undefined;
/** It stays set if the server could not be started, so that the next document does not repeat the error. */
let hasTriedToStart = false;
let output: vscode.LogOutputChannel;
/** The folder with the server and the page that the extension carries. */
let carried: string;

function settings() {
  return vscode.workspace.getConfiguration('tenon');
}

function isInstalled(): boolean {
  const name = process.platform === 'win32' ? 'tenon.exe' : 'tenon';
  const paths = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, name));
  return paths.some((path) => existsSync(path) && statSync(path).isFile());
}

/** A program that the user has named is never replaced in silence. */
function serverOptions(): ServerOptions {
  const command = settings().get<string>('path', 'tenon');
  const module = join(carried, 'tenon-server.js');
  if (command === 'tenon' && !isInstalled() && existsSync(module)) {
    output.info('No tenon is installed, so the extension uses its own, which has no solver.');
    return { module, transport: TransportKind.stdio };
  }
  return { command, args: ['lsp', ...settings().get<string[]>('arguments', [])], transport: TransportKind.stdio };
}

function languages(): string[] {
  return settings().get<boolean>('checkCPrograms', false) ? ['fsp', 'c', 'cpp'] : ['fsp'];
}

function makeClient(): LanguageClient {
  const options: LanguageClientOptions = {
    documentSelector: languages().map((language) => ({ language })),
    outputChannel: output,
    initializationOptions: { timeout: settings().get<number>('timeout', 60) },
  };
  return new LanguageClient('tenon', 'Tenon', serverOptions(), options);
}

/** Any C file activates the extension, so the server waits until a document is open that it is to analyze. */
async function startIfNeeded(): Promise<void> {
  if (hasTriedToStart || !vscode.workspace.textDocuments.some(({ languageId }) => languages().includes(languageId))) {
    return;
  }
  hasTriedToStart = true;
  client = makeClient();
  try {
    await client.start();
  } catch (error) {
    client = undefined;
    const path = settings().get<string>('path', 'tenon');
    const choice = await vscode.window.showErrorMessage(
      `Tenon: '${path} lsp' cannot be started. Install Tenon, or say where it is in the setting tenon.path. (${error})`,
      'Open Settings',
    );
    if (choice) {
      await vscode.commands.executeCommand('workbench.action.openSettings', 'tenon.path');
    }
  }
}

async function stop(): Promise<void> {
  const old = client;
  client = undefined;
  await old?.stop();
}

async function restart(): Promise<void> {
  await stop();
  hasTriedToStart = false;
  await startIfNeeded();
}

async function execute(command: string): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  if (!editor || !client) {
    return;
  }
  const uri = client.code2ProtocolConverter.asUri(editor.document.uri);
  try {
    await client.sendRequest('workspace/executeCommand', { command, arguments: [uri, null] });
  } catch (error) {
    // An edit or the user has ended it; anything else is in the output.
    output.info(String(error));
  }
}

function showPage(): void {
  const document = vscode.window.activeTextEditor?.document;
  const page = join(carried, 'panel.html');
  if (document?.languageId !== 'fsp') {
    void vscode.window.showErrorMessage('Tenon: open a model first, and put the cursor into it.');
  } else if (!existsSync(page)) {
    void vscode.window.showErrorMessage('Tenon: this extension was packed without the page. ./dev web packs one that has it.');
  } else {
    PagePanel.show(document, readFileSync(page, 'utf8'), () => client);
  }
}

export async function activate(context: vscode.ExtensionContext): Promise<void> {
  output = vscode.window.createOutputChannel('Tenon', { log: true });
  carried = context.asAbsolutePath('dist');
  context.subscriptions.push(
    output,
    vscode.commands.registerCommand('tenon.showPage', showPage),
    vscode.commands.registerCommand('tenon.checkFile', () => execute('tenon.check')),
    vscode.commands.registerCommand('tenon.judgeFix', () => execute('tenon.try')),
    vscode.commands.registerCommand('tenon.cancelFile', () => execute('tenon.cancel')),
    vscode.commands.registerCommand('tenon.restartServer', restart),
    vscode.commands.registerCommand('tenon.showOutput', () => output.show()),
    vscode.workspace.onDidOpenTextDocument(startIfNeeded),
    vscode.workspace.onDidChangeConfiguration(async (change) => {
      const affects = ['path', 'arguments', 'timeout', 'checkCPrograms'].some((name) =>
        change.affectsConfiguration(`tenon.${name}`),
      );
      if (affects) {
        await restart();
      }
    }),
  );
  await startIfNeeded();
}

export async function deactivate(): Promise<void> {
  await stop();
}
