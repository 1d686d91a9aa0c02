import type { Duplex } from 'node:stream';
import { Cursor, CutOff } from './cursor.ts';
import { Malformed, needed, optional, type ValueOf } from './fields.ts';
import { int32, int64, message, string } from './protobuf.ts';
import { onMessages } from './stream.ts';

/** A request or a response of bRPC: a message of protobuf, and any bytes after it. */
export interface Payload {
  readonly body: Buffer;
  readonly attachment?: Buffer | undefined;
}

/** Carries out a method. It refuses by the status in its response: for an error of bRPC itself the frontend blocklists a backend. */
export type BrpcHandler = (method: string, request: Required<Payload>) => Promise<Payload>;

/** With this each message begins. */
export const MAGIC = 'PRPC';

const metaType = message({
  request: optional(1, message({ service: optional(1, string), method: needed(2, string) })),
  response: optional(2, message({ errorCode: optional(1, int32), errorText: optional(2, string) })),
  compression: optional(3, int32),
  correlation: optional(4, int64),
  attachmentSize: optional(5, int32),
});

/** One message of the protocol baidu_std. */
export interface BrpcFrame extends Payload {
  readonly meta: ValueOf<typeof metaType>;
  readonly attachment: Buffer;
}

/** Answers the requests on a connection, each as soon as it can. */
export function serveBrpc(connection: Duplex, handle: BrpcHandler): void {
  onMessages(connection, (cursor) => {
    const { meta, ...request } = readFrame(cursor);
    handle(meta.request?.method ?? '', request).then(
      (response) => connection.write(frameOf({ correlation: meta.correlation, response: { errorCode: 0 } }, response)),
      (error: Error) => connection.destroy(error),
    );
  });
}

/**
 * The next message.
 * @throws Malformed when there is none; `CutOff` only when more bytes could make it one
 */
export function readFrame(cursor: Cursor): BrpcFrame {
  if (cursor.take(MAGIC.length).toString('latin1') !== MAGIC) throw new Malformed("this is not bRPC's baidu_std");
  const [size, metaSize] = [cursor.integer(4), cursor.integer(4)];
  const whole = new Cursor(cursor.take(size));
  try {
    const meta = metaType.decode(whole.take(metaSize));
    const attachmentSize = meta.attachmentSize ?? 0;
    return { meta, body: whole.take(whole.rest.length - attachmentSize), attachment: whole.take(attachmentSize) };
  } catch (error) {
    throw error instanceof CutOff ? new Malformed('the parts of a message are larger than the message') : error;
  }
}

/** The bytes of a message. */
export function frameOf(meta: BrpcFrame['meta'], { body, attachment = Buffer.alloc(0) }: Payload): Buffer {
  const metaBytes = metaType.encode({ ...meta, compression: 0, attachmentSize: attachment.length });
  const head = Buffer.alloc(12, MAGIC);
  head.writeUInt32BE(metaBytes.length + body.length + attachment.length, 4);
  head.writeUInt32BE(metaBytes.length, 8);
  return Buffer.concat([head, metaBytes, body, attachment]);
}
