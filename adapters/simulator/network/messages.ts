/** Says in a line what some bytes on a socket are, for the trace. */
import { isUtf8 } from 'node:buffer';

const SHOWN_CHARACTERS = 200;
const HTTP_HEAD = /^(?:([A-Z]+ \S+) HTTP\/1\.[01]|HTTP\/1\.[01] (\d{3}[^\r]*))\r\n(?:[^\r]+\r\n)*\r\n/;
/** The first byte of a whole WebSocket frame, with text or with binary data. */
const DATA_FRAMES = [0x81, 0x82];
const CONTROL_FRAMES = new Map([
  [0x88, 'close'],
  [0x89, 'ping'],
  [0x8a, 'pong'],
]);

/** The headers of HTTP are left out. They are long, and may hold secrets. */
export function describeMessage(bytes: Buffer): string {
  const head = HTTP_HEAD.exec(bytes.toString('latin1', 0, 16_384));
  if (head === null) return describeFrame(bytes) ?? describeBytes(bytes);
  const rest = bytes.subarray(head[0].length);
  const body = /^transfer-encoding: *chunked/im.test(head[0]) ? withoutChunkSizes(rest) : rest;
  return `${head[1] ?? head[2]} ${describeBytes(body)}`.trimEnd();
}

function withoutChunkSizes(body: Buffer): Buffer {
  return Buffer.from(body.toString('latin1').replace(/(?:^|\r\n)[\da-f]+\r\n(?:\r\n$)?/gi, ''), 'latin1');
}

/** A client masks each frame with random bytes, which would hide its text and differ from run to run. */
function describeFrame(bytes: Buffer): string | undefined {
  const [first = 0, second] = bytes;
  if (second === undefined || !(DATA_FRAMES.includes(first) || CONTROL_FRAMES.has(first))) return undefined;
  const shortLength = second & 0x7f;
  const maskStart = 2 + (shortLength === 126 ? 2 : 0) + (shortLength === 127 ? 8 : 0);
  const start = maskStart + (second & 0x80 ? 4 : 0);
  if (bytes.length < start) return undefined;
  // The lower six bytes of the longest form hold any length that can occur.
  const lengthBytes = Math.min(6, maskStart - 2);
  const length = lengthBytes === 0 ? shortLength : bytes.readUIntBE(maskStart - lengthBytes, lengthBytes);
  if (bytes.length !== start + length) return undefined;
  const mask = bytes.subarray(maskStart, start);
  const payload = Buffer.from(bytes.subarray(start).map((byte, index) => byte ^ (mask[index % 4] ?? 0)));
  return CONTROL_FRAMES.get(first) ?? describeBytes(payload);
}

function describeBytes(bytes: Buffer): string {
  const text = bytes.toString('utf8', 0, 4 * SHOWN_CHARACTERS).replace(/\s+/g, ' ');
  if (!isUtf8(bytes) || /\p{Cc}/u.test(text)) return describeBinary(bytes);
  return text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)}...` : text.trim();
}

/** Many protocols put a binary length before JSON. */
function describeBinary(bytes: Buffer): string {
  const json = /^.{1,16}?([[{]["[{][ -~]*)$/s.exec(bytes.toString('latin1', 0, SHOWN_CHARACTERS))?.[1];
  if (json !== undefined) return bytes.length > SHOWN_CHARACTERS ? `${json}...` : json;
  return bytes.length === 1 ? '1 byte' : `${bytes.length} bytes`;
}
