// The right pane: a line of status, and below it the page, the verdicts known so far, or repairs.

import type { EditorView } from '@codemirror/view';
import { reveal } from './editor';
import { button, byId } from './frame';
import { markStep } from './marks';
import type { Result } from './protocol';
import { lookOf } from './verdicts';

export class Results {
  private readonly page = new EmbeddedPage(byId('page'), {
    offers: (number) => (this.isPageCurrent ? this.offers(this.results[number]) : []),
    markLines: (lines, reveals) => markStep(this.view, this.isPageCurrent ? lines : [], reveals),
    openLine: (line) => reveal(this.view, this.view.state.doc.line(Math.min(line, this.view.state.doc.lines)).from),
  });
  private results: Result[] = [];
  private hasPage = false;
  private isPageCurrent = false;
  /** What is shown unless repairs are. */
  private below: 'page' | 'list' = 'list';

  constructor(private readonly view: EditorView, private readonly offers: (result: Result) => HTMLElement[]) {}

  /** `action` is what the button of the status line does. */
  setStatus(text: string | HTMLElement[], action?: { text: string; act: () => void }): void {
    const isOlder = this.below === 'page' && !this.isPageCurrent, run = byId('run');
    byId('status').replaceChildren(...(typeof text === 'string' ? [text] : text), isOlder ? make('span', { class: 'quiet about-older' }, ' The results below are for older text.') : '');
    byId('progress').textContent = '';
    if (!action && document.activeElement === run) this.focus();
    run.hidden = !action;
    run.textContent = action?.text ?? '';
    run.onclick = action?.act ?? null;
  }

  /** Forgets all, for another model. */
  clear(): void {
    this.hasPage = false;
    this.page.forget();
    this.showList([]);
  }

  markAsOlder(): void {
    this.isPageCurrent = false;
    byId('page').classList.add('older');
    for (const offer of byId('page').querySelectorAll<HTMLButtonElement>('.offer')) offer.disabled = true;
    byId('list').replaceChildren();
    this.below = this.hasPage ? 'page' : 'list';
    this.closeRepairs();
  }

  /** Returns the count of the verdicts. */
  showPage(results: Result[], data: object): HTMLElement[] {
    this.results = results;
    this.hasPage = this.isPageCurrent = true;
    byId('page').classList.remove('older');
    this.switchTo('page');
    this.page.show(data);
    return this.page.tally();
  }

  /** A check that takes long, or was stopped, has no page. Its verdicts so far are shown as the terminal would. */
  showList(results: Result[]): void {
    const list = byId('list');
    if (!results.length) list.replaceChildren();
    list.append(...results.slice(list.children.length).map((result) => make('section', {},
      make('h3', {}, questionOf(result), make('span', { class: lookOf(result) }, result.title), this.offers(result)),
      result.text.includes('\n') && make('pre', { tabindex: 0 }, result.text.slice(result.text.indexOf('\n') + 1)))));
    this.switchTo('list');
  }

  /** Shows the run of a result, if it has one. */
  showResult(number: number): void {
    this.closeRepairs();
    if (!this.isPageCurrent) return this.focus();
    const [run] = this.page.runsOf(number);
    this.page.go(run ? `#run/${run.i}` : `#result/${number}`);
  }

  showRepairs(content: HTMLElement, onClose: () => void): void {
    const back = button('← Back to the results', () => (onClose(), this.closeRepairs(), this.focus()));
    byId('repairs').replaceChildren(back, content);
    this.reveal('repairs');
    this.focus();
  }

  focus(): void {
    byId(['repairs', 'list'].find((id) => !byId(id).hidden) ?? 'main').focus();
  }

  private closeRepairs(): void {
    this.reveal(this.below);
  }

  private switchTo(below: 'page' | 'list'): void {
    this.below = below;
    if (byId('repairs').hidden) this.reveal(below);
  }

  private reveal(shown: string): void {
    const hadFocus = ['page', 'list'].some((id) => id !== shown && byId(id).contains(document.activeElement));
    for (const id of ['page', 'list', 'repairs']) byId(id).hidden = id !== shown;
    if (hadFocus) this.focus();
  }
}
