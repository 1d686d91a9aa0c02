import { countOf } from '../../../model/util/lists.ts';
import { type Client, expectIds } from '../client.ts';
import type { Run, Violation } from '../run.ts';
import { situations } from './bugs.ts';
import { isOverLimit, type SlotUse, slotUses } from './copies.ts';
import type { Sharded } from './driver.ts';
import type { Observer } from './observer.ts';

/** The crash of a node in a cluster at rest. */
export interface Outage {
  readonly node: string;
  /** Its shards, without those that the system has begun to rebuild elsewhere. */
  shards: readonly string[];
  /** How many copies had ended before it. */
  readonly copiesBefore: number;
  hasMissedWrites: boolean;
}

type Interruption = 'brokenRepair' | 'brokenMove';

/** What has happened since the cluster was last at rest, and the checks of its way back. */
export class Recovery {
  outage: Outage | undefined;
  /** A node that has started without data. */
  emptyNode: string | undefined;
  /** The slots that were in use when slow copies were watched, and how many copies had ended before. */
  watched: { readonly uses: readonly SlotUse[]; readonly copiesBefore: number } | undefined;
  readonly #interruptions = new Set<Interruption>();

  constructor(
    private readonly driver: Sharded,
    private readonly run: Run,
    private readonly observer: Observer,
    private readonly client: Client,
  ) {}

  /** To be called just before a node is stopped. */
  noteStop(node: string, losesDisk: boolean): void {
    const { placement, isAtRest, ended, steady } = this.observer;
    const isPlain = !losesDisk && isAtRest && this.emptyNode === undefined;
    const shards = placement.shardsOn(node);
    this.outage = isPlain ? { node, shards, copiesBefore: ended.length, hasMissedWrites: false } : undefined;
    for (const { shard } of steady.filter(({ from, to }) => from === node || to === node))
      this.#interruptions.add(placement.degraded.includes(shard) ? 'brokenRepair' : 'brokenMove');
  }

  /** With a node lost, the others must take over its replicas. */
  async awaitRebuild(): Promise<void> {
    const { observer } = this;
    await this.#awaitComplete('SC-11', `the replicas of the lost node ${observer.down} are not rebuilt on other nodes`);
    await observer.until(() => observer.isAtRest);
    await this.#checkContents();
    this.#noteQueue();
  }

  /** With all nodes up, the cluster must come to rest, complete and balanced. */
  async awaitHealth(): Promise<void> {
    await this.#awaitComplete(
      'SC-24',
      'shards stay short of complete replicas although all nodes are up',
      this.#interruptions.size > 0,
    );
    await this.#awaitBalance();
    await this.#checkContents();
    this.#checkCatchUp();
    this.#noteQueue();
    for (const each of this.#interruptions) this.run.saw(situations[each]);
  }

  #awaitComplete(property: string, message: string, wasInterrupted = false): Promise<void> {
    const { observer } = this;
    const isComplete = (): boolean => observer.placement.shards.length > 0 && observer.placement.degraded.length === 0;
    return this.#await({ property, kind: 'replicas stay missing', message }, isComplete, wasInterrupted);
  }

  async #awaitBalance(): Promise<void> {
    const { observer, run, emptyNode } = this;
    const balances = this.driver.notPromised?.['LB-10'] === undefined;
    const isDone = (): boolean => observer.isAtRest && !(balances && observer.placement.isUneven);
    const late = {
      property: 'LB-10',
      kind: 'no convergence',
      message: 'the replicas do not come to rest evenly spread',
    };
    // Only a cluster that was seen to move replicas can be blamed for not resuming.
    const wasInterrupted = this.#interruptions.has('brokenMove') && run.isChecked('SL-4');
    if (run.isChecked('LB-10') || wasInterrupted) await this.#await(late, isDone, wasInterrupted);
    else await observer.until(isDone);
    if (emptyNode !== undefined && observer.placement.shardsOn(emptyNode).length > 0) run.saw(situations.evened);
  }

  #await(usual: Violation, holds: () => boolean, wasInterrupted: boolean): Promise<void> {
    const { observer, run } = this;
    const stuck = {
      property: 'SL-4',
      kind: 'copies do not resume',
      message: `after a crash during a copy, ${usual.message}`,
    };
    const blamed = wasInterrupted && run.isChecked('SL-4') ? stuck : usual;
    const late = {
      ...blamed,
      get message() {
        return `${blamed.message}: ${observer.placement.counts}`;
      },
    };
    return run.eventually(late, async () => (await observer.poll()) && holds());
  }

  /** A replica that is listed as complete must have the data. */
  async #checkContents(): Promise<void> {
    const { driver, run, client, observer } = this;
    const unreadable = {
      property: 'DU-1',
      kind: 'nothing can be read',
      message: 'reads fail although every shard is complete',
    };
    await run.eventually(unreadable, async () => (await client.read()) !== undefined);
    if (driver.readNode === undefined) return;
    const due = [...client.acknowledged];
    const message = `all replicas are listed as complete, but an acknowledged write is on fewer than ${driver.replicas} nodes`;
    await run.eventually({ property: 'SC-24', kind: 'complete replica lacks writes', message }, async () => {
      await observer.poll();
      const holders = observer.placement.nodes.filter((node) => observer.placement.shardsOn(node).length > 0);
      const read = async (node: string) => expectIds('readNode', await driver.readNode?.(node));
      const held = await run.attempt('readNode', () => Promise.all(holders.map(read)));
      for (const ids of held ?? []) client.expectOwn('readNode', ids);
      return held !== undefined && due.every((id) => countOf(held, (ids) => ids.has(id)) >= driver.replicas);
    });
    if (this.outage?.hasMissedWrites) run.saw(situations.caughtUp);
  }

  #checkCatchUp(): void {
    const { outage, run } = this;
    if (outage === undefined) return;
    const since = this.observer.ended.slice(outage.copiesBefore);
    // Later copies of a shard are moves.
    const repairs = outage.shards.flatMap((shard) => since.find((copy) => copy.shard === shard) ?? []);
    const inPlace = repairs.filter(({ to }) => to === outage.node);
    if (inPlace.length === 0) return;
    run.checked('CL-1');
    if (outage.hasMissedWrites) run.saw(situations.copiedBack);
    const full = inPlace.find((copy) => copy.full);
    if (full === undefined) return;
    const message = `${outage.node} came back with its data after a short outage, but received shard ${full.shard} in full`;
    // On a slow machine the outage may have been a long one.
    run.fail({ property: 'CL-1', kind: 'full copy after a short outage', message, isLate: true });
  }

  /** Only the copies that followed tell that a limit was put to the test. */
  #noteQueue(): void {
    if (this.watched === undefined) return;
    const { uses, copiesBefore } = this.watched;
    const wanted = slotUses(this.observer.ended.slice(copiesBefore), this.driver.limits).filter(isOverLimit);
    const wasWatched = ({ node, direction }: SlotUse): boolean =>
      uses.some((use) => use.node === node && use.direction === direction);
    if (wanted.some(wasWatched)) this.run.saw(situations.queue);
    this.watched = undefined;
  }
}
