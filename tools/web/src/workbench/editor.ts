// The editor, and the list of errors and warnings below it.

import { defaultKeymap, history, historyKeymap, insertNewlineKeepIndent } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { lintKeymap, setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers, placeholder } from '@codemirror/view';
import { colors } from './colors';
import { byId } from './frame';
import { dim, marks } from './marks';
import { spanOf, type Problem } from './protocol';

/** Tab does not indent, so that it leads out of the editor. */
export function editorState(doc: string, more: Extension): EditorState {
  return EditorState.create({ doc, extensions: [more, colors, marks, history(), lineNumbers(), highlightActiveLineGutter(), highlightSpecialChars(),
    bracketMatching(), EditorView.lineWrapping, EditorView.contentAttributes.of({ 'aria-label': 'The text of the model' }),
    placeholder('Write a model, such as  SWITCH = (on -> off -> SWITCH).'),
    keymap.of([{ key: 'Enter', run: insertNewlineKeepIndent }, ...defaultKeymap, ...historyKeymap, ...searchKeymap, ...lintKeymap])] });
}

export function reveal(view: EditorView, offset: number): void {
  const anchor = Math.min(offset, view.state.doc.length);
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'nearest', yMargin: 80 }) });
  view.focus();
}

const titles = { error: 'Error', warning: 'Warning', info: 'Remark' };

export function showProblems(view: EditorView, problems: Problem[]): void {
  const { doc } = view.state;
  dim(view, problems.filter(({ source }) => source === 'tenon coverage'));
  // The server also reports verdicts in this way, but they stand beside their goals.
  const diagnostics = problems.filter(({ source }) => source !== 'tenon check' && source !== 'tenon coverage').sort((a, b) => a.severity - b.severity).map(({ range, severity, message, relatedInformation = [] }) => ({
    ...spanOf(doc, range),
    severity: severity === 1 ? 'error' as const : severity === 2 ? 'warning' as const : 'info' as const,
    message: [message, ...relatedInformation.filter((note) => !message.includes(note.message)).map((note) => `line ${note.location.range.start.line + 1}: ${note.message}`)].join('\n'),
  }));
  view.dispatch(setDiagnostics(view.state, diagnostics));
  byId('problems').replaceChildren(...diagnostics.map(({ from, severity, message }) => make('li', {},
    make('button', { type: 'button', class: severity, click: () => reveal(view, from) },
      make('b', {}, `${titles[severity]} in line ${doc.lineAt(from).number}: `), withCode(message)))));
}
