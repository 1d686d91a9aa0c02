/**
 * Makes the values of overwritten keys, and names them for the history. A short value is its own name. A long one is
 * called as in `v17 (4096 bytes)`, and follows from that name, so that a history stays small.
 */

import { createHash } from 'node:crypto';

/** Values up to this length stand in a history as they are. */
export const LONGEST_SHOWN = 24;

const NOISE_BYTES = 2 ** 17;
/** A prime, so that the values of neighbouring turns differ at nearly every place. */
const STRIDE = 7919;

let noise: string | undefined;

/** Text that hardly compresses. Each read compares all values, so it is cut from one stock and not hashed anew. */
function filled(head: string, turn: number, bytes: number): string {
  noise ??= createHash('shake256', { outputLength: 0.75 * NOISE_BYTES }).digest('base64url');
  return head.padEnd(bytes, noise.slice((STRIDE * turn) % (NOISE_BYTES / 2)));
}

const longName = (turn: number, bytes: number): string => `v${turn} (${bytes} bytes)`;
const longValue = (turn: number, bytes: number): string => filled(`v${turn}:${bytes}:`, turn, bytes);

/**
 * The name of the value of a turn. Values of no byte or of one cannot hold the turn, so a key may get each only once.
 * @param bytes when absent, or else too few, the value is as short as the turn allows.
 */
export function valueName(turn: number, bytes?: number): string {
  const plain = `v${turn}`;
  if (bytes === undefined) return plain;
  if (bytes <= 1) return plain.slice(0, bytes);
  if (bytes > LONGEST_SHOWN) return longName(turn, bytes);
  return bytes > plain.length ? filled(`${plain}:`, turn, bytes) : plain;
}

/** The value that has this name. */
export function valueNamed(name: string): string {
  const [, turn, bytes] = /^v(\d+) \((\d+) bytes\)$/.exec(name) ?? [];
  return turn === undefined ? name : longValue(Number(turn), Number(bytes));
}

/** The name of what a read has returned. Long text that the kit has not written is described, and not quoted. */
export function nameOfValue(value: string): string {
  const [, turn, bytes] = /^v(\d{1,15}):(\d{1,15}):/.exec(value) ?? [];
  const garbled = `(${value.length} bytes, garbled)`;
  if (turn === undefined) return value.length > 4 * LONGEST_SHOWN ? garbled : value;
  const isIntact = value.length === Number(bytes) && value === longValue(Number(turn), value.length);
  return isIntact ? longName(Number(turn), value.length) : `v${turn} ${garbled}`;
}
