// The page of a model, in a panel beside it. It follows the text.

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { LSPErrorCodes, ResponseError, type LanguageClient } from 'vscode-languageclient/node';

/** The pause in typing that starts a check, in milliseconds. */
const pause = 300;

/** What tools/web/src/extension/webview.ts says. Its lines count from 1. */
type PageMessage = 'ready' | { lines: number[]; reveals: boolean } | { open: number };

export class PagePanel {
  private static readonly open = new Map<string, PagePanel>();
  private readonly panel: vscode.WebviewPanel;
  private readonly stepMark = vscode.window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new vscode.ThemeColor('editor.stackFrameHighlightBackground'),
  });
  private running?: vscode.CancellationTokenSource;
  private timer?: NodeJS.Timeout;

  /** Opens the panel of a document, or brings it to the front and renews it. */
  static show(document: vscode.TextDocument, html: string, client: () => LanguageClient | undefined): void {
    const known = PagePanel.open.get(document.uri.toString());
    known?.panel.reveal(undefined, true);
    if (known) known.renew(0);
    else PagePanel.open.set(document.uri.toString(), new PagePanel(document.uri, html, client));
  }

  private constructor(
    private readonly uri: vscode.Uri,
    html: string,
    private readonly client: () => LanguageClient | undefined,
  ) {
    const place = { viewColumn: vscode.ViewColumn.Beside, preserveFocus: true };
    const options = { enableScripts: true, retainContextWhenHidden: true, localResourceRoots: [] };
    this.panel = vscode.window.createWebviewPanel('tenon.page', `Tenon: ${basename(uri.toString(true))}`, place, options);
    // Any model may be one that this one includes.
    const edits = vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (document.languageId === 'fsp' && contentChanges.length) this.renew(pause);
    });
    this.panel.webview.onDidReceiveMessage((message: PageMessage) => this.hear(message));
    this.panel.onDidDispose(() => {
      PagePanel.open.delete(uri.toString());
      edits.dispose();
      this.stepMark.dispose();
      this.stop();
    });
    this.panel.webview.html = html;
  }

  private hear(message: PageMessage): void {
    if (message === 'ready') return this.renew(0);
    const rangeOf = (line: number) => new vscode.Range(line - 1, 0, line - 1, 0);
    const editors = vscode.window.visibleTextEditors.filter(({ document }) => document.uri.toString() === this.uri.toString());
    if ('open' in message) {
      const viewColumn = editors[0]?.viewColumn ?? vscode.ViewColumn.One;
      return void vscode.window.showTextDocument(this.uri, { viewColumn, selection: rangeOf(message.open) });
    }
    for (const editor of editors) {
      editor.setDecorations(this.stepMark, message.lines.map(rangeOf));
      if (message.reveals && message.lines.length) editor.revealRange(rangeOf(message.lines[0]));
    }
  }

  private stop(): void {
    clearTimeout(this.timer);
    this.running?.cancel();
  }

  private renew(delay: number): void {
    this.stop();
    void this.panel.webview.postMessage({ status: 'Checking …' });
    this.timer = setTimeout(async () => {
      const { token } = (this.running = new vscode.CancellationTokenSource());
      const message = await this.check(token);
      if (!token.isCancellationRequested) void this.panel.webview.postMessage(message);
    }, delay);
  }

  /** Returns a message for tools/web/src/extension/webview.ts. */
  private async check(token: vscode.CancellationToken): Promise<{ page: string } | { status: string }> {
    const client = this.client();
    if (!client) return { status: 'The language server does not run.' };
    if (!client.initializeResult?.capabilities.executeCommandProvider?.commands.includes('tenon.view')) {
      return { status: 'The installed tenon is too old to show a page here.' };
    }
    try {
      const params = { command: 'tenon.view', arguments: [client.code2ProtocolConverter.asUri(this.uri)] };
      const { page } = await client.sendRequest<{ page: string | null }>('workspace/executeCommand', params, token);
      return page === null ? { status: 'The text has errors.' } : { page };
    } catch (error) {
      // The server notices by itself that an included file has changed on disk.
      const isOutdated = error instanceof ResponseError && error.code === LSPErrorCodes.ContentModified;
      if (isOutdated && !token.isCancellationRequested) this.renew(pause);
      return { status: `The check has ended without a result: ${error instanceof Error ? error.message : error}.` };
    }
  }
}
