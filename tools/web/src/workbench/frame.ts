// The small parts of the window: buttons, the notice, the dialog and the divider.

export function byId<Kind extends HTMLElement>(id: string): Kind {
  return document.getElementById(id) as Kind;
}

export function button(text: string, click: () => unknown, attributes: object = {}): HTMLButtonElement {
  return make('button', { type: 'button', click, ...attributes }, text);
}

export const reasonOf = (error: unknown) => (error instanceof Error ? error.message : String(error));

/** Says something above both panes, until the next notice. Without a text, it takes the notice away. */
export function notify(text = ''): void {
  byId('notice').replaceChildren(...(text ? [text, button('Dismiss', () => notify())] : []));
}

export function showDialog(title: string, content: unknown[], ...buttons: HTMLElement[]): HTMLDialogElement {
  const dialog = byId<HTMLDialogElement>('dialog');
  dialog.replaceChildren(make('h2', { id: 'dialog-title' }, title), make('div', {}, content), make('form', { method: 'dialog' }, buttons, make('button', {}, 'Close')));
  if (!dialog.open) dialog.showModal();
  return dialog;
}

/** In a narrow window, the pane with the focus gets most of the height. That waits for the end of a click, so that its target stays put. */
export function followFocus(): void {
  for (const type of ['click', 'keyup'])
    addEventListener(type, () => setTimeout(() => {
      const pane = document.activeElement?.closest('#text-pane, #result-pane');
      if (pane) byId('panes').classList.toggle('reading', pane.id === 'result-pane');
    }), true);
}

export function enableDivider(): void {
  const divider = byId('divider');
  const moveTo = (percent: number) => {
    divider.ariaValueNow = String(Math.max(15, Math.min(80, percent)));
    byId('panes').style.setProperty('--editor', `${divider.ariaValueNow}%`);
  };
  divider.onpointerdown = (event) => (event.preventDefault(), divider.setPointerCapture(event.pointerId));
  divider.onpointermove = (event) => divider.hasPointerCapture(event.pointerId) && moveTo((100 * event.clientX) / innerWidth);
  divider.onkeydown = ({ key }) => moveTo(Number(divider.ariaValueNow) + ({ ArrowLeft: -5, ArrowRight: 5 }[key] ?? 0));
}
