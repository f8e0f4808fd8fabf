// The search for repairs of one goal, the choice among them, and the verdict on a fix of the user's own.

import { button, reasonOf } from './frame';
import type { Fix, Repairs, Result, Trial } from './protocol';
import type { Session } from './session';

export function canRepair({ kind, verdict }: Result): boolean {
  return verdict === 'violated' && !['interface', 'controller', 'compatibility'].includes(kind);
}

function choice({ title, text, fixes }: Repairs, apply: (fix: Fix) => void): HTMLElement[] {
  if (!fixes.length) return [make('p', {}, sentence(title.replace(/^\W+/, ''))), make('pre', { tabindex: 0 }, text)];
  const heading = (fix: Fix, i: number) => {
    const isGuess = fix.kind === 'guess', noun = isGuess ? 'Guess' : 'Repair', isPreferred = i === 0 && !isGuess;
    return [fixes.length > 1 ? `${noun} ${i + 1} of ${fixes.length}${isPreferred ? ', the best' : ''}` : `One ${noun.toLowerCase()} was found`,
      button('Apply', () => apply(fix), { class: isPreferred ? 'apply primary' : 'apply' })];
  };
  return [make('p', { class: 'quiet' }, 'A repair meets the goals that you wrote, which may not be all that you meant. Ctrl+Z takes it back.'),
    make('div', { class: 'alternatives' }, fixes.map((fix, i) => alternativeBlock(fix, heading(fix, i))))];
}

/** Returns an element that shows that work is under way, and then its outcome. */
function awaiting(outcome: Promise<HTMLElement[]>, work: AbortController, words: { busy: string; stopped: string; failed: string }): HTMLElement {
  const body = make('div', {}, make('p', { role: 'status' }, `${words.busy} … `, button('Stop', () => work.abort())));
  const show = (content: HTMLElement[]) => {
    const hadFocus = body.contains(document.activeElement);
    body.replaceChildren(...content);
    if (hadFocus) body.closest<HTMLElement>('.sheet')?.focus();
  };
  outcome.then(show, (error) => show([make('p', { role: 'status' }, work.signal.aborted ? words.stopped : sentence(`${words.failed}: ${reasonOf(error)}`))]));
  return body;
}

/** Returns an element that shows the search, and then what it has found. `search` stops it. Without a result, it fills the holes. */
export function repairSheet(session: Session, result: Result | null, search: AbortController, apply: (fix: Fix) => void, fixByHand: () => void): HTMLElement {
  const found = session.command<Repairs>('tenon.repair', [result?.goal ?? null], search.signal).then((repairs) => choice(repairs, apply));
  const heading = result ? ['Repairs for the goal ', make('q', {}, questionOf(result))] : 'Repairs that fill the holes';
  return make('section', {}, make('h2', {}, heading),
    awaiting(found, search, { busy: 'Looking for repairs', stopped: 'The search was stopped.', failed: 'no repair was found' }),
    result && make('p', { class: 'quiet' }, button('Fix it myself', fixByHand), ' Edit the text, and then let Tenon judge your fix.'));
}

function judgment({ title, text, diff, results }: Trial): HTMLElement[] {
  const verdict = make('p', { role: 'status' }, sentence(title.replace(/^\W+/, '')));
  if (!results.length) return [verdict, make('pre', { tabindex: 0 }, text)];
  const goals = results.map(({ system, property, reason, notes }) => make('div', {},
    make('h3', {}, `${system}, ${property}: ${reason}`), notes.map((note) => make('p', {}, withCode(sentence(note))))));
  return [verdict, make('div', { class: 'alternatives' }, make('div', {}, goals, diff ? diffTable(diff) : null))];
}

/** Returns an element that shows what can be said of the present text as a fix of the `faulty` one. */
export function trialSheet(session: Session, faulty: string, trial: AbortController): HTMLElement {
  const judged = session.command<Trial>('tenon.try', [null, faulty], trial.signal).then(judgment);
  return make('section', {}, make('h2', {}, 'Your fix'),
    awaiting(judged, trial, { busy: 'Comparing it with the faulty text', stopped: 'The comparison was stopped.', failed: 'the fix was not judged' }));
}
