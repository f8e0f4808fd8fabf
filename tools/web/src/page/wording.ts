// Tenon's messages advise options of the command line, which nobody can give beside an editor.

/** Words follow an option in a message, and none follow a decrement such as `--seed` in quoted code. */
const advisedOption = String.raw`--(?:(?:max|no|allow|edit|emit)-[a-z]+|(?:timeout|verbose|method|seed|system|property|component|split|assume|given|emit)(?= [a-zA-Z]{2})|(?:method|coverage)(?=\x60 (?:chooses|lists)))`;

/** A method can also be chosen in a goal. Other advice goes, with the parentheses, the clause or the line that it stands in. */
function withoutOptions(message: string): string {
  const removed = [String.raw` \(${advisedOption}[^)\n]*\)`, String.raw`(?:[;:]|, (?:or|and|which)) (?:(?!, (?:or|and|which) )[^;:\n])*${advisedOption}[^;\n]*`,
    String.raw`\n.*${advisedOption}.*|^.*${advisedOption}.*\n?`];
  return removed.reduce((text, pattern) => text.replace(new RegExp(pattern, 'g'), ''), message.replace(/--method=([\w-]+)/g, '`using $1`')).replace(/\nnote$/gm, '');
}

/** Does that to all strings within a value of JSON that stand under one of these keys, in place. */
function dropOptions(value: unknown, keys: string[], isMessage = false): void {
  if (!value || typeof value !== 'object') return;
  const members = value as Record<string, unknown>;
  for (const [key, member] of Object.entries(members)) {
    const counts = Array.isArray(value) ? isMessage : keys.includes(key);
    if (typeof member !== 'string') dropOptions(member, keys, counts);
    else if (counts && member.includes('--')) members[key] = withoutOptions(member);
  }
}
