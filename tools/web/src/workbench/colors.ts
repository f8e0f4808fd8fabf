// The colors of a model's text. They come from single words, so they are there at once, and in a text with errors too.

import { StreamLanguage, syntaxHighlighting } from '@codemirror/language';
import { classHighlighter, highlightCode } from '@lezer/highlight';

const reserved = new Set(`const property range if then else forall when set progress menu animation actions controls deterministic
  minimal compose target import include assert fluent exists rigid constraint initially`.split(/\s+/));

/** These are also allowed as the names of actions. */
const contextual = new Set(`component struct channel shared observer invariant given check repair interface satisfies refines simulates
  reaches deadlockfree errorfree stuckfree racefree using expect holds violated vacuous fair int real bool bits void while for in do select or break
  continue return accept reject assume atomic idle operation buffer lossy duplicating reordering controllerSpec ltl_property def
  mutex synchronized choose unfair durable contract assumes guarantees follows spawn thread cond enum switch case any
  step weak strong bound with list union none is every`.split(/\s+/));

const language = StreamLanguage.define({
  name: 'fsp',
  startState: () => ({ isInComment: false }),
  token(stream, state) {
    if (state.isInComment || stream.match('/*')) {
      state.isInComment = !stream.match(/^.*?\*\//);
      if (state.isInComment) stream.skipToEnd();
      return 'comment';
    }
    if (stream.match(/^\/\/.*/)) return 'comment';
    if (stream.match(/^"[^"]*"?/)) return 'string';
    if (stream.match(/^(#define\b|default(?=\s*:(\s|$)))/)) return 'keyword';
    if (stream.match(/^\d\w*/)) return 'number';
    if (stream.match(/^(STOP|END|ERROR)\b/)) return 'atom';
    if (stream.match(/^[A-Z]\w*/)) return 'typeName';
    if (!stream.match(/^\w+/)) return (stream.next(), null);
    const isAction = stream.string[stream.start - 1] === '.' || stream.match(/^(\s*(->|[,}/?!:>])|[.])/, false);
    return reserved.has(stream.current()) || (contextual.has(stream.current()) && !isAction) ? 'keyword' : null;
  },
  languageData: { commentTokens: { line: '//', block: { open: '/*', close: '*/' } } },
});

/** A text in these colors, outside of the editor. */
export function colored(text: string): (string | HTMLElement)[] {
  const parts: (string | HTMLElement)[] = [];
  highlightCode(text, language.parser.parse(text), classHighlighter, (code, classes) => parts.push(classes ? make('span', { class: classes }, code) : code), () => parts.push('\n'));
  return parts;
}

export const colors = [language, syntaxHighlighting(classHighlighter)];
