import { TargetError } from '../../adapter.ts';
import type { Answer, Wire } from './wire.ts';

/** So often in a row a statement may break the connection until it counts as what does it. */
const ATTEMPTS = 20;

/** Statements that change nothing, so that they may be sent again when their answer got lost. */
const reading =
  /^\s*(SHOW|SELECT|DESC|DESCRIBE|ADMIN\s+SHOW)\b|^\s*CALL\s+chaos\.(now|clock|restore_state|capabilities|clusters|law)\s*\(/i;

/**
 * A connection that outlives its breaks. What only reads is asked again; what changes something is sent once, and whoever sent
 * it learns that its answer got lost.
 * @param first the connection as it is
 * @param reopen makes another one that stands where the first one stood
 */
export function lastingWire(first: Wire, reopen: () => Promise<Wire>): Wire {
  let wire = first;
  let loss: TargetError | undefined;
  let opening: Promise<Wire> | undefined;
  const connected = async (): Promise<Wire> => {
    if (wire.isOpen()) return wire;
    try {
      // Several statements may wait for the same connection.
      opening ??= reopen();
      wire = await opening;
      return wire;
    } catch (error) {
      // Where no other connection comes about the first problem is the one that counts.
      throw loss ?? error;
    } finally {
      opening = undefined;
    }
  };
  return {
    ask: async (sql, widths) => {
      const ask = async (): Promise<Answer> => {
        const open = await connected();
        try {
          return await open.ask(sql, widths);
        } catch (error) {
          if (isLost(error)) loss = error;
          throw error;
        }
      };
      if (!reading.test(sql)) return ask();
      const answer = await unlessLost(ask);
      const wasMalformed = answer.kind === 'ok' && !wire.isOpen();
      return wasMalformed ? unlessLost(ask) : answer;
    },
    isOpen: () => wire.isOpen(),
    close: () => wire.close(),
  };
}

/** Does again what a broken connection has ended; what may not be done twice does not belong here. */
export async function unlessLost<T>(act: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await act();
    } catch (error) {
      if (!isLost(error) || attempt === ATTEMPTS) throw error;
    }
  }
}

/** Whether the connection broke and nothing else is known. */
export function isLost(error: unknown): error is TargetError {
  return error instanceof TargetError && error.fault === 'disconnected';
}
