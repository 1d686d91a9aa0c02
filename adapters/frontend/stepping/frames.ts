import type { Cursor } from '../wire/cursor.ts';
import { Malformed } from '../wire/fields.ts';

/** By their numbers on the line, as in `Driver.java`. */
const kinds = [
  /** Ends what one side says. From the agent it holds the time. From the kit it holds how far time may pass; the id is 1 if a client waits. */
  'turn',
  /** A request of Thrift or bRPC. One from the frontend begins with a line `host:port`. */
  'call',
  'reply',
  'refusal',
  /** For `Orders.java`. */
  'order',
  /** Admits a statement that is on its way to the MySQL port. The reply says that it is answered. */
  'statement',
  /** The simulation cannot go on. */
  'failure',
  /** Rows of `Notices.java`. */
  'notice',
] as const;

/** One message between the kit and the agent. */
export interface Frame {
  readonly kind: (typeof kinds)[number];
  /** A reply or a refusal has that of its request. */
  readonly id: number;
  readonly payload: Buffer;
}

const HEAD_BYTES = 9;

/** The bytes of a frame. */
export function bytesOf({ kind, id, payload }: Frame): Buffer {
  const bytes = Buffer.allocUnsafe(HEAD_BYTES + payload.length);
  payload.copy(
    bytes,
    bytes.writeInt32BE(payload.length, bytes.writeInt32BE(id, bytes.writeUInt8(kinds.indexOf(kind)))),
  );
  return bytes;
}

/**
 * The next frame.
 * @throws Malformed when there is none
 */
export function readFrame(cursor: Cursor): Frame {
  const [kind, id, payload] = [kinds[cursor.byte()], cursor.integer(4), cursor.take(cursor.integer(4))];
  if (kind === undefined || (kind === 'turn' && payload.length !== 8))
    throw new Malformed('this is no frame of the agent');
  return { kind, id, payload };
}
