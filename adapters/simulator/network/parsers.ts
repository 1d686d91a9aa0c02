/**
 * Node.js never collects an HTTP parser: it closes it with its socket, or keeps it in a pool. A killed process closes no socket, and a
 * parser refers to its process, and so to the whole world. Therefore each process has its own pool, which is closed after its end.
 */
import { createRequire } from 'node:module';
import { realSetImmediate } from '../../realTime.ts';
import { intercept } from '../intercept.ts';
import { type SimulatedProcess, unsimulated } from '../process.ts';

interface Parser {
  /** Null while the parser is in a pool. */
  readonly socket: unknown;
  /** Whether it reads straight from the socket's handle. */
  readonly _consumed: boolean;
  unconsume(): void;
  /** Takes it off its server's list of connections. */
  remove(): void;
  close(): void;
}

interface Pool {
  readonly all: Parser[];
  readonly idle: unknown[];
}

/** The process may have ended within a parser's callback, so this waits until the stack has unwound. */
function closeSoon({ all, idle }: Pool): void {
  const close = (): void => {
    idle.length = 0;
    for (const parser of all.splice(0)) {
      if (parser._consumed) parser.unconsume();
      if (parser.socket !== null) parser.remove();
      parser.close();
    }
  };
  unsimulated(() => realSetImmediate(close));
}

export function interceptParserPool(): void {
  const shared: { ctor(): Parser } = createRequire(import.meta.url)('node:_http_common').parsers;
  const pools = new WeakMap<SimulatedProcess, Pool>();
  const poolOf = (process: SimulatedProcess): Pool => {
    const known = pools.get(process);
    if (known !== undefined) return known;
    const pool = { all: [], idle: [] };
    pools.set(process, pool);
    process.onEnd(() => closeSoon(pool));
    return pool;
  };
  intercept(shared, 'alloc', (process) => {
    const pool = poolOf(process);
    if (process.isAlive && pool.idle.length > 0) return pool.idle.pop();
    const parser = shared.ctor();
    pool.all.push(parser);
    if (!process.isAlive) closeSoon(pool);
    return parser;
  });
  intercept(shared, 'free', (process, [parser]) => poolOf(process).idle.push(parser) > 0);
}
