// The workbench: this file connects its parts, its buttons and its keys.

import { EditorView } from '@codemirror/view';
import { assistance, format } from './assist';
import { Checker } from './checker';
import { showExamples, showHelp, showLink } from './dialogs';
import { editorState, showProblems } from './editor';
import { byId, enableDivider, followFocus, notify } from './frame';
import { Library } from './library';
import { Session } from './session';
import { verdicts } from './verdicts';

const session = new Session();
const view = new EditorView({ parent: byId('editor') });
const checker: Checker = new Checker(session, view, () => library.filesToCheck());
const library = new Library(showText, () => checker.restart());

const extensions = [assistance(session), verdicts(checker), EditorView.updateListener.of(({ docChanged, state }) => {
  if (!docChanged) return;
  library.edited(state.doc.toString());
  checker.restart();
})];

function showText(text: string): void {
  view.setState(editorState(text, extensions));
  showProblems(view, []);
  checker.clear();
  checker.restart(0);
}

const picker = byId<HTMLInputElement>('files');
const commands = {
  new: () => (notify(), library.create(), view.focus()),
  open: () => picker.click(),
  save: () => library.save(),
  examples: () => showExamples((files) => (library.open('examples', files), view.focus())),
  share: () => showLink(library.files()),
  about: showHelp,
  rename: () => library.rename(),
  remove: () => library.remove(),
  format: async () => notify((await format(session, view)) ? '' : 'Only a model without syntax errors can be formatted.'),
};
for (const [id, command] of Object.entries(commands)) byId(id).addEventListener('click', command);

picker.addEventListener('change', () => {
  library.openFiles([...(picker.files ?? [])]);
  picker.value = ''; // Otherwise the same file could not be opened again.
});

// The editor would insert a dropped file into the text, so these listeners come before its own.
for (const type of ['dragover', 'drop'] as const)
  addEventListener(type, (event) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    event.stopPropagation();
    if (type === 'drop') library.openFiles([...event.dataTransfer.files]);
  }, true);

function commandOf({ key, code, ctrlKey, metaKey, shiftKey, altKey, target }: KeyboardEvent): (() => unknown) | undefined {
  if (document.querySelector('dialog[open]')) return undefined;
  if (shiftKey && altKey && code === 'KeyF') return commands.format;
  // In the editor and in a field, Escape closes what is open there.
  if (key === 'Escape' && !(target as Element).closest('.cm-editor, input[type=search], select, .filter[open]')) return () => view.focus();
  if (!(ctrlKey || metaKey) || shiftKey || altKey) return undefined;
  return { s: commands.save, o: commands.open, Enter: () => (checker.resume(), checker.results.focus()) }[key];
}

addEventListener('keydown', (event) => {
  const command = commandOf(event);
  if (!command) return;
  event.preventDefault();
  event.stopPropagation();
  command();
}, true);

enableDivider();
followFocus();
library.start().then(() => view.focus());
