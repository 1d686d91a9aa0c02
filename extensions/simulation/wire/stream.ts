import type { Duplex } from 'node:stream';
import { Cursor, CutOff } from './cursor.ts';
import { Malformed, MOST_BYTES } from './fields.ts';

const nothing = Buffer.alloc(0);

/**
 * Takes one message after the other from a connection, and ends the connection at the first that is malformed or too large.
 * @param take reads one message, and acts only when it has all of it
 */
export function onMessages(connection: Duplex, take: (cursor: Cursor) => void): void {
  let pending: Buffer = nothing;
  connection.on('data', (chunk: Buffer) => {
    pending = pending.length === 0 ? chunk : Buffer.concat([pending, chunk]);
    try {
      while (pending.length > 0) {
        const cursor = new Cursor(pending);
        take(cursor);
        pending = cursor.isAtEnd ? nothing : cursor.rest;
      }
    } catch (error) {
      if (!(error instanceof Malformed)) throw error;
      if (!(error instanceof CutOff)) connection.destroy(error);
      else if (pending.length > MOST_BYTES) connection.destroy(new Malformed(`a message has over ${MOST_BYTES} bytes`));
    }
  });
}
