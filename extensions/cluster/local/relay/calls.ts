import type { Duplex } from 'node:stream';
import { onMessages } from '../../../simulation/wire/stream.ts';
import { opaque } from '../../../simulation/wire/thrift.ts';
import { message, readHead } from '../../../simulation/wire/thriftCalls.ts';

/** Gives the body with which a Thrift message goes on, when it may. If it rejects, the connection breaks. */
export type Filter = (method: string, body: Buffer) => Promise<Buffer>;

/** Passes the Thrift messages of one direction through a filter, in their order. */
export function filterCalls(from: Duplex, to: Duplex, filter: Filter): void {
  let passed = Promise.resolve();
  onMessages(from, (cursor) => {
    const { kind, name, sequence } = readHead(cursor);
    const body = opaque.read(cursor);
    passed = passed
      .then(async () => void to.write(message(kind, name, sequence, await filter(name, body))))
      .catch(() => void from.destroy());
  });
  from.on('close', () => void passed.then(() => to.end()));
}
