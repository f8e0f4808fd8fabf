// The search for repairs of one goal, and the choice among them.

import { button, reasonOf } from './frame';
import type { Fix, Repairs, Result } from './protocol';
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

/** Returns an element that shows the search, and then what it has found. `search` stops it. Without a result, it fills the holes. */
export function repairSheet(session: Session, result: Result | null, search: AbortController, apply: (fix: Fix) => void): HTMLElement {
  const body = make('div', {}, make('p', { role: 'status' }, 'Looking for repairs … ', button('Stop', () => search.abort())));
  const show = (content: HTMLElement[]) => {
    const hadFocus = body.contains(document.activeElement);
    body.replaceChildren(...content);
    if (hadFocus) body.closest<HTMLElement>('.sheet')?.focus();
  };
  session.command<Repairs>('tenon.repair', [result?.goal ?? null], search.signal).then((repairs) => show(choice(repairs, apply)),
    (error) => show([make('p', { role: 'status' }, search.signal.aborted ? 'The search was stopped.' : sentence(`no repair was found: ${reasonOf(error)}`))]));
  const heading = result ? ['Repairs for the goal ', make('q', {}, questionOf(result))] : 'Repairs that fill the holes';
  return make('section', {}, make('h2', {}, heading), body);
}
