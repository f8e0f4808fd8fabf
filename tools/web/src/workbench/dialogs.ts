// The examples, the link and the help.

import { assets } from './assets';
import { colored } from './colors';
import { button, notify, reasonOf, showDialog } from './frame';
import { linkTo } from './link';
import type { TextFile } from './models';

/** An example says in its first sentence what it is about. */
function summaryOf({ text }: TextFile): string {
  const comment = (/^(\/\/.*\n)*/.exec(text)?.[0] ?? '').replace(/\s*^\/\/\s*/gm, ' ').trim();
  return /^.*?[.?](?=\s+[A-Z`]|$)/.exec(comment)?.[0] ?? comment;
}

const groups = ['In FSP', 'With components and finite data', 'With unbounded data, which may need the installed program'];

function groupOf({ text }: TextFile): number {
  const code = text.replace(/\/\/.*/g, '');
  return /\b(int|real|bits)\b/.test(code) ? 2 : /\b(component|shared)\b/.test(code) ? 1 : 0;
}

export function showExamples(open: (files: TextFile[]) => void): void {
  const entry = (files: TextFile[]) => make('button', { type: 'button', class: 'example', click: () => (dialog.close(), open(files)) },
    make('b', {}, files[0].name), make('span', {}, withCode(summaryOf(files[0]))));
  const dialog = showDialog('Examples', groups.map((title, group) =>
    [make('h3', {}, title), assets.examples.filter(([model]) => groupOf(model) === group).map(entry)]));
}

export async function showLink(files: TextFile[]): Promise<void> {
  let link: string;
  try {
    link = await linkTo(files);
  } catch (error) {
    return notify(`No link can hold this model: ${reasonOf(error)}. Save it as a file.`);
  }
  const field = make('input', { id: 'link', readonly: true, value: link, 'aria-label': 'The link' });
  const copy = button('Copy', async () => {
    field.select();
    copy.textContent = await Promise.resolve().then(() => navigator.clipboard.writeText(link)).then(() => 'Copied', () => 'Press Ctrl+C to copy');
  }, { class: 'primary' });
  showDialog('A link to this model', [
    make('p', {}, 'The link itself holds ', nameList(files.map(({ name }) => name)), ', with the text of this moment. Nothing is uploaded.'), field,
    location.protocol === 'file:' && make('p', {}, 'This workbench is a file on your computer. Others put the part from # on behind the address of their own copy.'),
  ], copy);
  field.select();
}

function showSyntax(): void {
  const intro = make('p', { tabindex: -1 }, 'Each part is a whole model that you can copy. Names of actions and variables begin in lower case, and those of components, processes, constants and types in upper case.');
  showDialog('Syntax', [intro, assets.syntax.map(({ text }) => {
    const [title, ...lines] = text.trimEnd().split('\n');
    return make('section', { class: 'syntax' }, make('h3', {}, title.replace('// ', '')), make('pre', { tabindex: 0 }, colored(lines.join('\n'))));
  })]);
  intro.focus();
}

export function showHelp(): void {
  const keys = [['Ctrl+Enter', 'check now, and go to the results'], ['Tab, Shift+Tab', 'leave the editor, and go from button to button'], ['Escape', 'go back to the editor'],
    ['Ctrl+Space', 'list the names that fit; Tab takes one'], ['F8', 'go to the next error'], ['Ctrl+F', 'find and replace'], ['Ctrl+/', 'turn lines into comments, and back'],
    ['Shift+Alt+F', 'format the text'], ['Ctrl+Z', 'undo, also a repair'], ['Ctrl+O, Ctrl+S', 'open files, save the model'], ['?', 'in the results: show their keys']];
  showDialog('Tenon’s workbench', [
    make('p', { tabindex: -1, autofocus: true }, withCode('Write a model in the editor, and Tenon checks it while you type. Ask with goals such as `check deadlockfree SYSTEM;` and ' +
      '`check SYSTEM satisfies PROPERTY;`. A model without goals gets the checks of LTSA: safety, deadlock and progress.')),
    make('p', {}, button('Syntax', showSyntax, { id: 'syntax', class: 'primary' }), ' shows threads, channels, processes and goals on one page.'),
    make('p', {}, 'Your models stay in this browser, and nothing is sent anywhere. Use Save for what you want to keep, because clearing the browser’s data removes them.'),
    make('table', {}, keys.map(([key, text]) => make('tr', {}, make('td', {}, make('kbd', {}, key)), make('td', {}, text)))),
    make('p', { class: 'quiet' }, 'On a Mac, press ⌘ for Ctrl, except in Ctrl+Space.'),
    make('details', { id: 'licenses' }, make('summary', {}, 'Licenses'),
      assets.licenses.map(({ name, text }) => make('details', {}, make('summary', {}, name), make('pre', { tabindex: 0 }, text)))),
  ]);
}
