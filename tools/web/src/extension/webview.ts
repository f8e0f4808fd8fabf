// The script of the panel that shows the page beside a model in VS Code. The extension posts what it is to show.

/** Either the data of the page, or why what is shown is not up to date. */
export type PanelMessage = { page: string } | { status: string };

declare function acquireVsCodeApi(): { postMessage(message: 'ready' | { lines: number[]; reveals: boolean } | { open: number }): void };

const frame = make('div', { hidden: true }), status = make('p', { class: 'quiet', role: 'status' });
document.body.append(status, frame);
const editor = acquireVsCodeApi();
const page = new EmbeddedPage(frame, {
  markLines: (lines, reveals) => editor.postMessage({ lines, reveals }),
  openLine: (line) => editor.postMessage({ open: line }),
});

addEventListener('message', ({ data }: MessageEvent<PanelMessage>) => {
  if ('status' in data) return status.replaceChildren(data.status, frame.hidden ? '' : ' The results below are for older text.');
  frame.hidden = false;
  page.show(parsePageData(data.page));
  status.replaceChildren(...page.tally());
});
editor.postMessage('ready');
