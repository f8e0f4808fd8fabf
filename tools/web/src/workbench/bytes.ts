// Bytes in text, and text in bytes.

type Bytes = Uint8Array<ArrayBuffer>;

export function fromBase64(text: string): Bytes {
  const letters = atob(text), bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = letters.charCodeAt(i);
  return bytes;
}

export function toBase64(bytes: Bytes): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

async function collect(stream: ReadableStream<Bytes>): Promise<Bytes> {
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

export function deflate(text: string): Promise<Bytes> {
  return collect(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip')));
}

/** Fails if the bytes are damaged, which their checksum shows, and as soon as more than `limit` bytes come out. */
export async function inflate(bytes: Bytes, limit = Infinity): Promise<Bytes> {
  const parts: Bytes[] = [];
  const reader = new Blob([bytes]).stream().pipeThrough<Bytes>(new DecompressionStream('gzip')).getReader();
  let size = 0;
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    if ((size += part.value.length) > limit) throw new RangeError('too many bytes');
    parts.push(part.value);
  }
  const all = new Uint8Array(size);
  parts.reduce((at, part) => (all.set(part, at), at + part.length), 0);
  return all;
}

/** Reads UTF-8, UTF-16 with or without a byte order mark, and Latin-1 as Windows writes it. Returns null for what is no text. */
export function decodeText(bytes: Bytes): string | null {
  const [first, second] = bytes;
  const wide = (first === 0xff && second === 0xfe) || second === 0 ? 'utf-16le' : (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : null;
  let text: string;
  try {
    text = new TextDecoder(wide ?? 'utf-8', { fatal: true }).decode(bytes);
  } catch {
    text = new TextDecoder('windows-1252').decode(bytes);
  }
  return text.includes('\0') ? null : text;
}
