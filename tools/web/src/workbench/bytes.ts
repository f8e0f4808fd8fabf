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

/** The encoding of a file without a byte order mark. A model begins with an ASCII character, which has a zero byte in UTF-16. */
function unmarkedEncoding(bytes: Bytes): string {
  if (bytes[0] === 0) return 'utf-16be';
  if (bytes[1] === 0) return 'utf-16le';
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return 'utf-8';
  } catch {
    return 'windows-1252';
  }
}

/** Reads UTF-8, UTF-16 and Windows-1252. The browser lets a byte order mark decide. Returns null for what is no text. */
export async function readText(file: Blob): Promise<string | null> {
  const reader = new FileReader();
  reader.readAsText(file, unmarkedEncoding(new Uint8Array(await file.arrayBuffer())));
  const text = await new Promise<string>((resolve, reject) => {
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(reader.error);
  });
  return text.includes('\0') ? null : text;
}
