// What a check marks in the text: the lines of the step that is shown, and what never runs. An edit takes both away.

import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';
import { spanOf, type Problem } from './protocol';

function layer() {
  const set = StateEffect.define<DecorationSet>();
  const field = StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update: (before, { effects, docChanged }) => effects.find((effect) => effect.is(set))?.value ?? (docChanged ? Decoration.none : before),
    provide: (self) => EditorView.decorations.from(self),
  });
  return { set, field };
}

const step = layer(), neverRun = layer();

export const marks = [step.field, neverRun.field];

export function markStep(view: EditorView, lines: number[], reveals: boolean): void {
  const { doc } = view.state, starts = lines.filter((line) => line <= doc.lines).map((line) => doc.line(line).from);
  const mark = step.set.of(Decoration.set(starts.map((from) => Decoration.line({ class: 'step-line' }).range(from)), true));
  view.dispatch({ effects: reveals && starts.length ? [mark, EditorView.scrollIntoView(starts[0], { y: 'nearest', yMargin: 24 })] : mark });
}

export function dim(view: EditorView, hints: Problem[]): void {
  const spans = hints.map(({ range, message }) => ({ ...spanOf(view.state.doc, range), title: sentence(message) })).filter(({ from, to }) => from < to);
  const dimmed = spans.map(({ from, to, title }) => Decoration.mark({ class: 'never-run', attributes: { title } }).range(from, to));
  view.dispatch({ effects: neverRun.set.of(Decoration.set(dimmed, true)) });
}
