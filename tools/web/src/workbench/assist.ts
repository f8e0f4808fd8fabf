// What the language server does for the editor: completion, hover and formatting.

import { acceptCompletion, autocompletion, completionKeymap, type Completion, type CompletionContext } from '@codemirror/autocomplete';
import { isolateHistory } from '@codemirror/commands';
import { Prec, type Extension, type Text } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, type KeyBinding } from '@codemirror/view';
import { positionAt, spanOf, type Range, type TextEdit } from './protocol';
import type { Session } from './session';

/** Gives null if the request fails, as it does when the text changes meanwhile. */
function askAt<Answer>(session: Session, method: string, text: Text, offset: number): Promise<Answer | null> {
  return session.request<Answer>(`textDocument/${method}`, { textDocument: { uri: session.uri }, position: positionAt(text, offset) }).catch(() => null);
}

async function complete(session: Session, context: CompletionContext) {
  const word = context.matchBefore(/[A-Za-z_]\w*/);
  if (!word && !context.explicit) return null;
  const items = (await askAt<{ items: Completion[] }>(session, 'completion', context.state.doc, context.pos))?.items;
  if (!items?.length) return null;
  // A word that is complete needs no list, which would take the next arrow key for itself.
  if (!context.explicit && items.some(({ label }) => label === word?.text)) return null;
  return { from: word?.from ?? context.pos, options: items };
}

/**
 * The list opens by itself while a new name is typed, and Enter then has to end the line. So Enter accepts a completion only
 * if the user has asked for the list or moved in it since the last edit. Tab always accepts one.
 */
function completionKeys(): Extension {
  let isChoosing = false;
  const listKeys = completionKeymap.filter(({ run }) => run !== acceptCompletion)
    .map((binding): KeyBinding => ({ ...binding, run: (view) => (isChoosing = binding.run!(view)) }));
  const keys = [...listKeys, { key: 'Enter', run: (view: EditorView) => isChoosing && acceptCompletion(view) }, { key: 'Tab', run: acceptCompletion }];
  return [Prec.highest(keymap.of(keys)), EditorView.updateListener.of(({ docChanged }) => (isChoosing &&= !docChanged))];
}

/** Of Markdown, the server uses only code, paragraphs and a bold word at the start. All else, such as HTML in a comment, stays text. */
function hoverBox(markdown: string): HTMLElement {
  return make('div', { class: 'hover' }, markdown.replace(/^\*\*(.*?)\*\*/, '$1').split(/^```\w*$/m).map((part, i) =>
    i % 2 ? make('pre', {}, part.trim()) : part.split('\n\n').filter((text) => text.trim()).map((text) => make('p', {}, withCode(text.trim())))));
}

export function assistance(session: Session): Extension {
  return [autocompletion({ override: [(context) => complete(session, context)], icons: false, defaultKeymap: false }), completionKeys(),
    hoverTooltip(async ({ state }, offset) => {
      const hover = await askAt<{ contents: { value: string }; range: Range }>(session, 'hover', state.doc, offset);
      if (!hover) return null;
      const { from, to } = spanOf(state.doc, hover.range);
      return { pos: from, end: to, create: () => ({ dom: hoverBox(hover.contents.value) }) };
    }, { hideOnChange: true })];
}

/** Applies edits as one step, which one undo takes back. */
export function applyEdits(view: EditorView, edits: TextEdit[]): void {
  const changes = edits.map(({ range, newText }) => ({ ...spanOf(view.state.doc, range), insert: newText }));
  view.dispatch({ changes, annotations: isolateHistory.of('full') });
}

/** Returns false if the text cannot be formatted. */
export async function format(session: Session, view: EditorView): Promise<boolean> {
  const { version } = session;
  const edits = await askAt<TextEdit[]>(session, 'formatting', view.state.doc, 0);
  if (edits && version === session.version) applyEdits(view, edits);
  return edits !== null;
}
