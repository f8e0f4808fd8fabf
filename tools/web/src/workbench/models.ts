// Models as named texts.

export interface TextFile {
  name: string;
  text: string;
}

/** A browser keeps about 5 MB for a site, so a file or a link may take only a part of that. */
export const maxBytes = 2_000_000, tooLarge = 'it has more than 2 MB';

export function isFileName(name: unknown): name is string {
  return typeof name === 'string' && /^(?!\.+$)[^/\\\p{Cc}\p{Cs}]{1,255}$/u.test(name);
}

/** Returns the file, and then those of `folder` that it names in quotes, directly or through others. */
export function withIncluded(file: TextFile, folder: TextFile[]): TextFile[] {
  const found = [file];
  for (const { text } of found)
    found.push(...folder.filter(({ name }) => !found.some((known) => known.name === name) && [`"${name}"`, `"./${name}"`].some((quoted) => text.includes(quoted))));
  return found;
}

export const firstModel: TextFile = {
  name: 'welcome.fsp',
  text: `// Tenon checks this model while you type.
// The door should let in one guest at a time,
// but it has a mistake. Select "violated" below
// to see what goes wrong, and then "Repair".

GUEST = (enter -> leave -> GUEST).

DOOR = IN[0],
IN[n:0..2] = ( when (n <= 1) enter -> IN[n+1]
             | when (n > 0) leave -> IN[n-1] ).

||ROOM = (a:GUEST || b:GUEST || {a, b}::DOOR).

property ALONE = ( a.enter -> a.leave -> ALONE
                 | b.enter -> b.leave -> ALONE ).

check ROOM satisfies ALONE;
check deadlockfree ROOM;
`,
};
