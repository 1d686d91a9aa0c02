import { type OnAnswer, overheard, type Wire } from './wire.ts';

/** Connections that are not in use, so that a new scenario need not log in again. */
export interface Pool {
  /** An idle connection, or a new one. */
  take(): Promise<Wire>;
  /** Takes a connection back; one that comes after the pool was closed is closed as well. */
  give(wire: Wire): void;
  /** Closes every connection, also one that was never given back: it would keep the process from ending. */
  close(): void;
}

/**
 * An empty pool of connections.
 * @param open makes a new one
 * @param onAnswer told of every statement on any of them
 */
export function createPool(open: () => Promise<Wire>, onAnswer?: OnAnswer): Pool {
  const idle: Wire[] = [];
  let made: Wire[] = [];
  let isClosed = false;
  return {
    take: async () => {
      for (let wire = idle.pop(); wire !== undefined; wire = idle.pop()) if (wire.isOpen()) return wire;
      const wire = onAnswer === undefined ? await open() : overheard(await open(), onAnswer);
      made = [...made.filter((each) => each.isOpen()), wire];
      return wire;
    },
    give: (wire) => {
      if (isClosed) wire.close();
      else if (wire.isOpen()) idle.push(wire);
    },
    close: () => {
      isClosed = true;
      for (const wire of [...idle.splice(0), ...made.splice(0)]) wire.close();
    },
  };
}

/** Uses a connection of the pool for a moment. */
export async function withWire<T>(pool: Pool, use: (wire: Wire) => Promise<T>): Promise<T> {
  const wire = await pool.take();
  try {
    return await use(wire);
  } finally {
    pool.give(wire);
  }
}

/** Sets something up on a connection or a pool, and closes that if it fails: left open, it would keep the process from ending. */
export async function closingOnError<T>(open: Wire | Pool, setUp: () => Promise<T>): Promise<T> {
  try {
    return await setUp();
  } catch (error) {
    open.close();
    throw error;
  }
}
