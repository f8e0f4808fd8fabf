// Checks that follow the text: each edit ends the running one, and a pause in typing starts the next.

import type { EditorView } from '@codemirror/view';
import { applyEdits } from './assist';
import { reveal, showProblems } from './editor';
import { button, byId, reasonOf } from './frame';
import type { TextFile } from './models';
import { RequestError, contentModified, spanOf, type Fix, type Result, type View } from './protocol';
import { canRepair, repairSheet, trialSheet } from './repairs';
import { Results } from './results';
import type { Session } from './session';
import { setVerdicts, type VerdictActions } from './verdicts';

/** The pause in typing that starts a check, and the time after which a check shows its progress, in milliseconds. */
const pause = 80, tick = 500;

export class Checker implements VerdictActions {
  readonly results: Results;
  private known: Result[] = [];
  /** The present check, until it has ended or the text has changed. */
  private running?: AbortController;
  private repairSearch?: AbortController;
  private timer = 0;
  private progress = '';
  /** The version of the text whose check has ended. It has then reported more warnings than the analysis does. */
  private checkedVersion = 0;

  constructor(private readonly session: Session, private readonly view: EditorView, private readonly files: () => TextFile[]) {
    this.results = new Results(view, (result) => this.offers(result));
    session.on['textDocument/publishDiagnostics'] = ({ version, diagnostics }) => {
      if (version === session.version && version !== this.checkedVersion) showProblems(view, diagnostics);
    };
    session.on['tenon/result'] = ({ version, result }) => {
      if (version !== session.version || !this.running) return;
      this.known.push(result);
      view.dispatch({ effects: setVerdicts.of({ results: this.known, isComplete: false }) });
    };
    session.on['$/progress'] = ({ value }) => (this.progress = value.message ?? '');
    session.onCrash = (reason) => this.giveUp(`${sentence(`the checker has broken down: ${reason}`)} Your text is safe, and the next edit starts it again.`);
  }

  /** Hears that the text has changed, and checks it after `delay`. */
  restart(delay = pause): void {
    this.stopWaiting();
    this.known = [];
    this.session.sync(this.files());
    this.results.markAsOlder();
    this.results.setStatus('Checking …');
    this.timer = window.setTimeout(() => this.check(), delay);
  }

  /** Checks the text, unless that is done or under way. */
  resume(): void {
    if (!this.running && this.checkedVersion !== this.session.version) this.restart(0);
  }

  show(result: Result): void {
    this.results.showResult(this.known.indexOf(result));
  }

  offers(result: Result): HTMLElement[] {
    return canRepair(result) ? [button('Repair', () => this.repair(result), { class: 'offer', title: 'Look for small edits that make this goal hold' })] : [];
  }

  /** Forgets the results and the faulty text, for another model. */
  clear(): void {
    this.results.clear();
    byId('judge').hidden = true;
  }

  private showSheet(sheetOf: (work: AbortController) => HTMLElement): void {
    this.repairSearch?.abort();
    const work = (this.repairSearch = new AbortController());
    this.results.showRepairs(sheetOf(work), () => work.abort());
  }

  private repair(result: Result | null): void {
    this.showSheet((search) => repairSheet(this.session, result, search, (fix) => this.apply(fix), () => this.fixByHand()));
  }

  /** Keeps the present text as the faulty one, since each of the texts on the way to a fix is checked, too. */
  private fixByHand(): void {
    const faulty = this.view.state.doc.toString(), judge = byId('judge');
    this.repairSearch?.abort();
    judge.hidden = false;
    judge.onclick = () => this.showSheet((trial) => trialSheet(this.session, faulty, trial));
    this.view.focus();
  }

  /** An edit closes the repairs, so a fix is always for the present text. */
  private apply({ edits }: Fix): void {
    const first = Math.min(...edits.map(({ range }) => spanOf(this.view.state.doc, range).from));
    applyEdits(this.view, edits);
    reveal(this.view, first);
  }

  private async check(): Promise<void> {
    const running = (this.running = new AbortController()), start = Date.now();
    this.timer = window.setInterval(() => {
      const seconds = (Date.now() - start) / 1000;
      if (this.known.length) this.results.showList(this.known);
      if (byId('run').hidden || this.known.length) this.results.setStatus('Checking …', { text: 'Stop', act: () => this.giveUp('The check was stopped.') });
      byId('progress').textContent = [`${Math.floor(seconds)} s`, this.progress].filter(Boolean).join(', ');
    }, tick);
    try {
      const answer = await this.session.command<View>('tenon.view', [], running.signal);
      if (running === this.running) this.finish(answer, Date.now() - start >= this.session.seconds * 1000);
    } catch (error) {
      if (running !== this.running) return;
      // The server notices by itself that an included file has changed.
      if (error instanceof RequestError && error.code === contentModified) this.restart();
      else this.giveUp(`${sentence(`there is no answer: ${reasonOf(error).replaceAll('file:///models/', '')}`)} Your text is safe.`);
    }
  }

  private finish({ results, diagnostics, page, holes }: View, isTimeOver: boolean): void {
    this.stopWaiting();
    this.checkedVersion = this.session.version;
    const isEmpty = !this.view.state.doc.toString().trim();
    showProblems(this.view, isEmpty ? [] : diagnostics);
    if (isEmpty) {
      this.results.clear();
      return this.results.setStatus('Write a model, open a file, or choose one of the examples.');
    }
    if (page === null && /\.[chi]$/i.test(this.session.uri)) {
      this.results.clear();
      return this.results.setStatus('The workbench does not check C programs. The installed program tenon can answer.');
    }
    if (holes) return this.results.setStatus('The text has holes.', { text: 'Fill the holes', act: () => this.repair(null) });
    if (page === null) return this.results.setStatus('The text has an error, which is named below the editor.');
    this.known = results;
    this.view.dispatch({ effects: setVerdicts.of({ results, isComplete: true }) });
    const tally = this.results.showPage(results, parsePageData(page));
    if (!isTimeOver) return this.results.setStatus(tally);
    this.results.setStatus([...tally, make('span', {}, `The check has used up its ${count(this.session.seconds / 60, 'minute')}.`)], { text: 'Allow ten times as long', act: () => {
      this.session.seconds *= 10;
      this.session.end();
      this.restart(0);
    } });
  }

  private giveUp(message: string): void {
    this.stopWaiting();
    if (this.known.length && this.checkedVersion !== this.session.version) this.results.showList(this.known);
    this.results.setStatus(message, { text: 'Check again', act: () => this.restart(0) });
  }

  private stopWaiting(): void {
    clearTimeout(this.timer);
    this.running?.abort();
    this.running = undefined;
  }
}
