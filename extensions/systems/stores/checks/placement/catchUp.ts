/**
 * Checks that a node of a sharded store which returns from a short outage receives only the writes that it missed, and
 * no full copy of a shard (CL-1). It also notes for the certificate which missed writes, overwrites and deletions the
 * node was seen to catch up on.
 */

import type { CheckContext, Follower } from '../../../history/checker.ts';
import type { FaultEvent, HistoryEvent } from '../../../history/events.ts';
import type { Sharded } from '../../driver/sharded.ts';
import { outage } from '../../goals/placementScenarios.ts';
import { shown, situations } from '../../goals/placementSituations.ts';
import type { StoreCheck } from '../../goals/shorthands.ts';
import { Data } from '../../state/data.ts';
import type { Write } from '../../state/dataset.ts';
import { isSettled, Layout, LOSS } from '../../state/layout.ts';
import { Outages } from '../../state/outages.ts';

interface Crash {
  readonly node: string;
  readonly line: number;
  readonly atMs: number;
  /** The acknowledgement before it. */
  readonly written: number;
  /** The node's shards, without those that the system has rebuilt elsewhere. */
  shards: readonly string[];
  /** The line at which a whole batch was acknowledged without the node. */
  batch?: number;
  /** The line at which a copy to one of its old replicas had ended. */
  copied?: number;
  /** The writes without it: of new keys, and of those that it was seen to have. */
  readonly missed: Write[];
}

class CatchUp {
  private readonly context: CheckContext;
  #crash: Crash | undefined;
  #loadEndedMs = Number.NEGATIVE_INFINITY;
  readonly #layout: Layout;
  readonly #data: Data;
  readonly #outages: Outages;

  constructor(context: CheckContext) {
    this.context = context;
    [this.#layout, this.#data, this.#outages] = [context.view(Layout), context.view(Data), context.view(Outages)];
  }

  readonly follow: Follower = (event, line) => {
    const [crash, { written, read }] = [this.#crash, this.#data];
    if (written?.answer === 'failed') this.context.saw(situations.refused, written.called);
    else if (event.type === 'observed' && event.what === 'load')
      this.#loadEndedMs = event.value ? Number.POSITIVE_INFINITY : event.atMs;
    else if (read && read.copy.node === undefined) this.context.saw(situations.read);
    else if (event.type === 'fault') this.#takeFault(event, line);
    else if (crash && !this.#outages.isFaultless) this.#noteMissed(crash, event, line);
    else if (crash && event.type === 'waited' && event.for === 'balance') this.#checkCopies(crash);
    else if (crash && isSettled(event)) this.#noteContents(crash);
  };

  #takeFault({ edge, fault, nodes: [node = ''], atMs }: FaultEvent & HistoryEvent, line: number): void {
    const [{ placement, isAtRest, empty }, written] = [this.#layout, this.#data.newest?.due];
    const shards = placement.shardsOn(node);
    const isPlain = fault !== LOSS && isAtRest && empty === undefined && !this.#layout.isUnreliable;
    if (edge === 'begins')
      this.#crash = isPlain && written ? { node, line, atMs, written, shards, missed: [] } : undefined;
    else if (this.#crash) this.#crash.shards = this.#crash.shards.filter((shard) => placement.degraded.includes(shard));
  }

  #noteMissed(crash: Crash, event: HistoryEvent, line: number): void {
    const { written, sets } = this.#data;
    if (event.type === 'observed' && event.what === 'batch') crash.batch = line;
    if (written?.answer !== 'ok' || written.called < crash.line) return;
    if (!written.previous || sets.some((set) => set.copy(crash.node).held.has(written.key))) crash.missed.push(written);
  }

  #checkCopies(crash: Crash): void {
    const [{ context }, { node, line, atMs, shards }] = [this, crash];
    // Later copies of a shard are moves.
    const repairs = shards.flatMap(
      (shard) => this.#layout.ended.find((each) => each.line > line && each.shard === shard) ?? [],
    );
    const inPlace = repairs.filter(({ to }) => to === node);
    const full = inPlace.find((copy) => copy.full);
    // A replica that is far behind, or not yet known to have the recent load, may rightly get a full copy.
    if (inPlace[0] === undefined || (full && atMs - this.#loadEndedMs < context.header.settleMs)) return;
    context.checked('CL-1');
    crash.copied = inPlace[0].line;
    if (full === undefined) return;
    const message = `${node} came back with its data after a short outage, but received shard ${full.shard} in full`;
    // On a slow machine the outage may have been a long one.
    context.suspect({
      property: 'CL-1',
      kind: 'full copy after a short outage',
      message,
      isLate: true,
      lines: [line, full.line],
    });
  }

  #noteContents({ node, line, written, shards, batch, copied, missed }: Crash): void {
    const [{ context }, { ids, sets }] = [this, this.#data];
    this.#crash = undefined;
    if (ids.copy().called > line) context.saw(situations.readAfterCrash, written, line, ids.copy().answered);
    const behind = missed.find(({ key }) => ids.copy(node).held.has(key))?.due ?? batch;
    if (behind) context.saw(situations.caughtUp, line, behind);
    if (behind && copied) shown(context, situations.copiedBack, line, behind, copied);
    // A shard that has moved brings or takes its keys without any catching up.
    if (shards.length === 0 || this.#layout.placement.shardsOn(node).join() !== shards.join()) return;
    for (const write of missed) {
      const copy = sets.find(({ latest }) => latest.get(write.key) === write)?.copy(node);
      const got = write.previous ? situations[write.item ? 'gotOverwrite' : 'gotDeletion'] : situations.gotWrite;
      if (copy?.shows(write)) shown(context, got, line, write.due, copy.answered);
    }
  }
}

/** Follows each crash until the cluster has settled. */
export const catchUp: StoreCheck<Sharded> = {
  properties: [
    {
      id: 'CL-1',
      title: 'after a short outage a replica receives only the writes that it missed',
      subjects: ['clones'],
    },
  ],
  checker: () => (context) => new CatchUp(context).follow,
  goals: () => [{ properties: ['CL-1'], situation: situations.copiedBack, needs: ['copies'], scenarios: [outage] }],
};
