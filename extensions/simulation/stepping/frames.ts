import type { Cursor } from '../wire/cursor.ts';
import { Malformed } from '../wire/fields.ts';
import { Output } from '../wire/output.ts';
import { decode, i64 } from '../wire/thrift.ts';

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

const TIME_BYTES = 8;

/** The bytes of one of the kit's turns: these frames, and the one that ends it. */
export function bytesOfTurn(frames: readonly Frame[], untilMs: number, isClientWaiting: boolean): Buffer {
  const out = new Output();
  for (const { kind, id, payload } of frames) {
    writeHead(out, kind, id, payload.length);
    out.push(payload);
  }
  writeHead(out, 'turn', Number(isClientWaiting), TIME_BYTES);
  i64.write(out, untilMs);
  return out.bytes;
}

function writeHead(out: Output, kind: Frame['kind'], id: number, length: number): void {
  out.integer(kinds.indexOf(kind), 1);
  out.integer(id, 4);
  out.integer(length, 4);
}

/** The time in the frame that ends a turn. */
export function timeIn({ payload }: Frame): number {
  return decode(i64, payload);
}

/**
 * The next frame.
 * @throws Malformed when there is none
 */
export function readFrame(cursor: Cursor): Frame {
  const kind = kinds[cursor.byte()];
  const id = cursor.integer(4);
  const payload = cursor.take(cursor.integer(4));
  if (kind === undefined || (kind === 'turn' && payload.length !== TIME_BYTES))
    throw new Malformed('this is no frame of the agent');
  return { kind, id, payload };
}
