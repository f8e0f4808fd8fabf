// Links that hold a model. It stands in the fragment, which a browser sends to no server.

import { deflate, fromBase64, inflate, toBase64 } from './bytes';
import { isFileName, maxBytes, tooLarge, type TextFile } from './models';

const prefix = '#model=';

/** A link from a stranger must not flood the list of models. */
const maxFiles = 100;
const tooMany = `it has more than ${maxFiles} files`;

/** The first of the files is the model. Fails if the link could not be opened again. */
export async function linkTo(files: TextFile[]): Promise<string> {
  if (files.length > maxFiles) throw new Error(tooMany);
  const content = JSON.stringify(files.map(({ name, text }) => ({ name, text })));
  if (new Blob([content]).size > maxBytes) throw new Error(tooLarge);
  const packed = toBase64(await deflate(content)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return location.href.split('#')[0] + prefix + packed;
}

/** Fails with the reason in words. */
export async function filesOfLink(fragment: string): Promise<TextFile[]> {
  let files: unknown;
  try {
    const packed = fragment.slice(prefix.length).replaceAll('-', '+').replaceAll('_', '/');
    if (fragment.startsWith(prefix)) files = JSON.parse(new TextDecoder().decode(await inflate(fromBase64(packed), maxBytes)));
  } catch (error) {
    if (error instanceof RangeError) throw new Error(tooLarge);
  }
  if (!Array.isArray(files) || !files.length || !files.every((file) => isFileName(file?.name) && typeof file.text === 'string'))
    throw new Error('it is damaged, perhaps because it was cut short when it was copied');
  if (files.length > maxFiles) throw new Error(tooMany);
  return files;
}
