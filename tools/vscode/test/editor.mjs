// A stand-in for the module `vscode`, which exists only inside the editor. It has what the extension and its client
// library use, and keeps what a user would see.

import { pathToFileURL } from 'node:url';

const disposable = () => ({ dispose() {} });

/** Adds the events that never fire here, and the registration of providers that nobody asks. */
function withIdleParts(members) {
  return new Proxy(members, {
    get: (known, name) => known[name] ?? (/^(on|register)[A-Z]/.test(String(name)) ? disposable : undefined),
  });
}

/** Makes a class whose constructor stores its arguments under these names. */
function record(...names) {
  return class {
    constructor(...values) {
      names.forEach((name, i) => (this[name] = values[i]));
    }
  };
}

class EventEmitter {
  listeners = new Set();
  event = (listener) => {
    this.listeners.add(listener);
    return { dispose: () => this.listeners.delete(listener) };
  };
  fire(value) {
    this.listeners.forEach((listener) => listener(value));
  }
  dispose() {}
}

const token = { isCancellationRequested: false, onCancellationRequested: disposable };

/**
 * Returns the module `vscode` of an editor that shows one model, and `seen`, which tells what it displays.
 * @param {string} path
 * @param {string} text
 * @param {Record<string, unknown>} settings
 */
export function makeEditor(path, text, settings) {
  const document = { uri: pathToFileURL(path), languageId: 'fsp', version: 1, getText: () => text };
  const commands = new Map();
  const seen = { errors: [], output: [], diagnostics: undefined, lensRefreshes: 0, lenses: undefined, panel: undefined, posted: [] };
  const print = (line) => void seen.output.push(line);
  const subclassed = ['CompletionItem', 'DocumentLink', 'CodeAction', 'CallHierarchyItem', 'TypeHierarchyItem',
    'SymbolInformation', 'InlayHint'];
  const vscode = {
    ...Object.fromEntries(subclassed.map((name) => [name, record()])),
    version: '1.91.0',
    env: { appName: 'test', language: 'en' },
    EventEmitter,
    CancellationError: class extends Error {},
    CodeActionKind: { Empty: { append: (name) => name }, QuickFix: 'quickfix' },
    CodeLens: record('range', 'command'),
    Diagnostic: record('range', 'message', 'severity'),
    DiagnosticRelatedInformation: record('location', 'message'),
    DiagnosticSeverity: { Error: 0, Warning: 1, Information: 2, Hint: 3 },
    CancellationTokenSource: class {
      token = token;
      cancel() {}
    },
    Disposable: record('dispose'),
    Location: record('uri', 'range'),
    LogLevel: { Off: 0, Trace: 1, Debug: 2, Info: 3, Warning: 4, Error: 5 },
    ProgressLocation: {},
    ThemeColor: record('id'),
    ViewColumn: {},
    Range: record('line', 'character', 'endLine', 'endCharacter'),
    Uri: { parse: (uri) => new URL(uri) },
    commands: {
      registerCommand(name, run) {
        if (commands.has(name)) throw new Error(`command '${name}' already exists`);
        commands.set(name, run);
        return { dispose: () => commands.delete(name) };
      },
      executeCommand: (name, ...values) => commands.get(name)(...values),
    },
    languages: withIdleParts({
      match: (selector, { languageId }) => Number(selector.some(({ language }) => language === languageId)),
      createDiagnosticCollection: () => ({ set: (_, list) => (seen.diagnostics = list), dispose() {} }),
      registerCodeLensProvider(_, provider) {
        seen.lenses = async () => (await provider.provideCodeLenses(document, token)).map((lens) => lens.command);
        return provider.onDidChangeCodeLenses(() => ++seen.lensRefreshes);
      },
    }),
    window: withIdleParts({
      activeTextEditor: { document },
      visibleTextEditors: [{ document, setDecorations: (_, ranges) => (seen.marked = ranges), revealRange: (range) => (seen.revealed = range) }],
      showTextDocument: async (_, { selection }) => (seen.selection = selection),
      createTextEditorDecorationType: disposable,
      tabGroups: withIdleParts({ all: [] }),
      createOutputChannel: () => withIdleParts({
        ...Object.fromEntries(['append', 'appendLine', 'trace', 'debug', 'info', 'warn', 'error'].map((name) => [name, print])),
        logLevel: vscode.LogLevel.Info,
        show() {},
        dispose() {},
      }),
      createWebviewPanel: () => (seen.panel = withIdleParts({
        webview: { postMessage: (message) => seen.posted.push(message), onDidReceiveMessage: (listener) => setTimeout((seen.tell = listener), 0, 'ready') },
      })),
      showErrorMessage: async (message) => void seen.errors.push(message),
      showWarningMessage: async (message) => print(message),
      showInformationMessage: async (message) => print(message),
      withProgress: (_, task) => task({ report() {} }, token),
    }),
    workspace: withIdleParts({
      textDocuments: [document],
      getConfiguration: () => ({ get: (name, otherwise) => settings[name] ?? otherwise }),
    }),
  };
  return { vscode, seen };
}
