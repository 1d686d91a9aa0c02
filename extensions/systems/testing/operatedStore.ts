/** Simulates stores on which an operator works, for the tests of procedures: a pair with a primary, and two shards. */

import { type Procedure, procedures, type StepFunction } from '../stores/driver/procedures.ts';
import type { Answer, Replicated, Store } from '../stores/driver/store.ts';
import { pause } from './memoryCluster.ts';

const SETTLE_MS = 10_000;
const CALL_MS = 100;

/** Lets time pass in a command, which may be killed meanwhile. */
export async function working(ms: number, signal: AbortSignal): Promise<void> {
  for (let spent = 0; spent < ms; spent += CALL_MS) await pause(CALL_MS).then(() => signal.throwIfAborted());
}

/** What both stores have: nodes that keep their ids through a crash. */
class Machines {
  readonly ids = new Map<string, Set<string>>();
  readonly down = new Set<string>();

  of(node: string): Set<string> {
    if (this.down.has(node)) throw new Error(`${node} is down`);
    const ids = this.ids.get(node) ?? new Set();
    this.ids.set(node, ids);
    return ids;
  }

  driver(given: Procedure<StepFunction>) {
    return {
      nodes: ['a', 'b'],
      settleMs: SETTLE_MS,
      // The kit then writes few old ids, which keeps the tests quick.
      outageMs: 200,
      stop: async (node: string) => this.down.add(node),
      start: async (node: string) => this.down.delete(node),
      close: async () => {},
      ...procedures({ work: given }),
    };
  }
}

/** A primary whose followers fetch its writes whenever somebody reads their copies, or an operator waits for them. */
export class Pair extends Machines {
  primary = 'a';
  isFenced = false;
  /** The ids that a node does not apply, as if its release could not read them. */
  skips: (node: string, id: string) => boolean = () => false;

  catchUp(node: string): readonly string[] {
    for (const id of this.of(this.primary)) if (!this.skips(node, id)) this.of(node).add(id);
    return [...this.of(node)];
  }

  open(given: Procedure<StepFunction>): Replicated {
    const write = (id: string): Answer => (this.isFenced ? 'failed' : this.of(this.primary).add(id) && 'ok');
    return {
      ...this.driver(given),
      quorum: 1,
      fixedLeader: 'a',
      write: (id) => pause(CALL_MS).then(() => write(id)),
      read: () => pause(CALL_MS).then(() => [...this.of(this.primary)]),
      readNode: async (node) => this.catchUp(node),
    };
  }
}

/** Even ids lie on `a`, and odd ones on `owner`. */
export class Shards extends Machines {
  owner = 'b';
  isMoving = false;
  /** Whether the odd ids are not taken. */
  isLocked = false;
  /** What a write of one does meanwhile. */
  whileLocked: 'fails' | 'waits' = 'fails';

  open(given: Procedure<StepFunction>): Store {
    const isOdd = (id: string): boolean => Number(id.slice(1)) % 2 === 1;
    const write = async (id: string): Promise<Answer> => {
      while (this.isLocked && isOdd(id) && this.whileLocked === 'waits') await pause(CALL_MS);
      return this.isLocked && isOdd(id) ? 'failed' : this.of(isOdd(id) ? this.owner : 'a').add(id) && 'ok';
    };
    return {
      ...this.driver(given),
      write: (id) => pause(CALL_MS).then(() => write(id)),
      read: () => pause(CALL_MS).then(() => [...this.of('a'), ...this.of(this.owner)]),
      openMoves: async () => (this.isMoving ? ['the move of the odd ids'] : []),
    };
  }
}
