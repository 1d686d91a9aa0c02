import { encodingOf } from '../../../adapters/documents/decode.ts';

/**
 * The lines of a pasted text, in whatever encoding it was saved. All that is judged is ASCII, so that a wrong guess at a code page can
 * spoil a name in a message, but no verdict.
 */
export function textLinesOf(bytes: Buffer): string[] {
  const encoding = wideEncodingOf(bytes);
  const text = encoding === undefined ? narrowText(bytes) : new TextDecoder(encoding).decode(bytes);
  const lines = text.split(/\r{0,2}\n|[\r\u0085\u2028\u2029]/);
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}

/** Whether the text stops within its last line. */
export function endsWithinLine(bytes: Buffer): boolean {
  return !bytes.subarray(-2).some((byte, nth, end) => isLineEnd(byte) && (nth === end.length - 1 || end[1] === 0));
}

function isLineEnd(byte: number): boolean {
  return byte === 0x0a || byte === 0x0d;
}

/** Without a byte order mark UTF-16 shows by its zeros, one beside each letter. */
function wideEncodingOf(bytes: Buffer): string | undefined {
  const marked = encodingOf(bytes);
  if (marked !== 'utf-8') return marked;
  const start = bytes.subarray(0, 4_096);
  if (!start.includes(0)) return undefined;
  return ['utf-16le', 'utf-16be'].find((encoding) => /[a-z]{3}/i.test(new TextDecoder(encoding).decode(start)));
}

function narrowText(bytes: Buffer): string {
  const text = bytes.toString('utf8');
  if (!text.includes('\uFFFD')) return text;
  const codePage = new TextDecoder('windows-1252');
  // Pieces from several sources may stand in one file.
  const lines = bytes.toString('latin1').split(/([\r\n])/);
  return text
    .split(/([\r\n])/)
    .map((line, nth) => (line.includes('\uFFFD') ? codePage.decode(Buffer.from(lines[nth] ?? '', 'latin1')) : line))
    .join('');
}
