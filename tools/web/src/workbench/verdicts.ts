// Verdicts in the editor. Each stands at the end of its goal's line, and moves with the text.

import { StateEffect, StateField, type EditorState, type Extension, type Text } from '@codemirror/state';
import { Decoration, EditorView, WidgetType } from '@codemirror/view';
import { spanOf, type Result } from './protocol';

interface Placed { result: Result; from: number; to: number; isOlder: boolean }

export interface VerdictActions {
  show(result: Result): void;
  /** The buttons for what can be done about a result. */
  offers(result: Result): HTMLElement[];
}

/** The results for the present text. Until they are complete, the other goals keep their older verdicts. */
export const setVerdicts = StateEffect.define<{ results: Result[]; isComplete: boolean }>();

const placed = StateField.define<Placed[]>({
  create: () => [],
  update(before, { changes, docChanged, effects, newDoc }) {
    const moved = ({ result, from, to }: Placed) => ({ result, from: changes.mapPos(from, 1), to: changes.mapPos(to, -1), isOlder: true });
    const remains = ({ from, to }: Placed) => changes.touchesRange(from, to) !== 'cover';
    let all = docChanged ? before.filter(remains).map(moved).filter(({ from, to }) => from < to) : before;
    for (const effect of effects) {
      if (!effect.is(setVerdicts)) continue;
      const fresh = effect.value.results.map((result) => ({ result, ...spanOf(newDoc, result.range), isOlder: false }));
      all = effect.value.isComplete ? fresh : [...fresh, ...all.filter((old) => old.isOlder && !fresh.some(({ from, to }) => from < old.to && old.from < to))];
    }
    return all;
  },
});

function subjectOf({ kind, property, namesCulprit }: Result): string {
  return `${kindNames[kind as keyof typeof kindNames] ?? kind} ${namesCulprit ? '' : property}`.trim();
}

/** As in the page, a violation that the goal expects is neither green nor red. */
export function lookOf({ verdict, wanted }: Result): string {
  return `badge ${verdict === 'unknown' || (wanted && verdict === 'violated') ? 'unknown' : wanted ? 'holds' : 'violated'}`;
}

class Verdicts extends WidgetType {
  constructor(private readonly list: Placed[], private readonly actions: VerdictActions) {
    super();
  }

  override eq({ list }: Verdicts): boolean {
    return list.length === this.list.length && list.every(({ result, isOlder }, i) => result === this.list[i].result && isOlder === this.list[i].isOlder);
  }

  toDOM(): HTMLElement {
    const whose = this.list[0].result.system === 'DEFAULT' && make('span', { class: 'quiet' }, 'All processes together:');
    const element = make('span', { class: 'beside' }, whose, this.list.map(({ result, isOlder }) => {
      // One line can have several goals, and a system without goals gets several checks.
      const text = this.list.length > 1 ? `${subjectOf(result)}: ${result.title}` : result.title;
      if (isOlder) return make('span', { class: 'badge older' }, `${text} (older text)`);
      return [make('button', { type: 'button', class: lookOf(result), title: result.text, click: () => this.actions.show(result) }, text), this.actions.offers(result)];
    }));
    // The results have the same buttons, so Tab leaves the editor at once.
    for (const button of element.querySelectorAll('button')) button.tabIndex = -1;
    return element;
  }
}

/** A default check has only the name of its system as its place. Its verdict follows the period, so that it splits no definition. */
function endOf(text: Text, { from, to }: Placed): number {
  let line = text.lineAt(to);
  if (/^\w+$/.test(text.sliceString(from, to)))
    while (line.number < text.lines && !/\.\s*(\/[/*]|$)/.test(line.text)) line = text.line(line.number + 1);
  return line.to;
}

export function verdicts(actions: VerdictActions): Extension {
  const decorate = (state: EditorState) => {
    const byLine = new Map<number, Placed[]>();
    for (const one of state.field(placed)) {
      const end = endOf(state.doc, one);
      byLine.set(end, [...(byLine.get(end) ?? []), one]);
    }
    return Decoration.set([...byLine].map(([end, list]) => Decoration.widget({ widget: new Verdicts(list, actions), side: 1 }).range(end)), true);
  };
  return [placed, EditorView.decorations.compute([placed], decorate)];
}
