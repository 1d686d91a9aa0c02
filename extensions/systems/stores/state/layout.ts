/**
 * Tracks which nodes of a sharded store hold the replicas of each shard, and which shards are being copied, from the
 * driver's answers to `placement()` and `copies()` in a history. Both the checkers and the steps of a scenario read
 * this state.
 */

import { flag, listOf, number, open, optional, words } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import { answerOf } from '../../history/answers.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import type { HistoryEvent } from '../../history/events.ts';
import { DriverError } from '../../history/run.ts';
import type { Copy, Replica, Sharded } from '../driver/sharded.ts';
import { Membership } from './membership.ts';
import { Outages } from './outages.ts';
import { Placement } from './placement.ts';

const replica = open<Replica>({ shard: words, node: words, complete: flag });
const copy = open<Copy>({ shard: words, from: words, to: words, full: flag, startMs: number, endMs: optional(number) });

/** The checks of the answers that make up a layout. */
export const asAnswer = {
  placement: answerOf('placement', listOf(replica)),
  copies: answerOf('copies', listOf(copy)),
};

/** The fault of a node that comes back with an empty disk. */
export const LOSS = 'loss';

/** A copy, with the listing that first showed it running, or ended. */
export interface SeenCopy extends Copy {
  readonly line: number;
  readonly seenMs: number;
}

/** Whether the cluster has been checked without any fault in force, so that what follows is a new story. */
export function isSettled(event: HistoryEvent): boolean {
  return event.type === 'waited' && event.for === 'contents';
}

/** Where the replicas are and which are being copied, by the latest listings. An answer without a value repeats the last. */
export class Layout implements View {
  private readonly context: CheckContext;
  readonly nodes: readonly string[];
  /** The replicas as the driver has listed them. */
  listed: readonly Replica[] = [];
  /** The same without the stopped nodes. */
  placement: Placement;
  /** The lines of the latest answers. */
  readonly lines = { placement: 0, copies: 0 };
  running: readonly SeenCopy[] = [];
  /** The running copies that were also seen `overlapMs` earlier. They certainly ran at once. */
  steady: readonly SeenCopy[] = [];
  /** The copies that were seen to end since the cluster last settled, in that order. */
  ended: SeenCopy[] = [];
  /** The node that has started without data since then. */
  empty: { readonly node: string; readonly line: number } | undefined;
  /** Whether a machine had a fault since then. Running nodes may then be taken for dead, and listings be out of date. */
  isUnreliable = false;
  /** A briefer overlap of two copies proves nothing. */
  readonly overlapMs: number;
  #copies: readonly SeenCopy[] = [];
  #steps: readonly object[] = [];
  readonly #seen = new Map<string, SeenCopy>();
  readonly #promised: ConstructorParameters<typeof Placement>[0];
  readonly #outages: Outages;
  readonly #left: ReadonlySet<string>;

  constructor(context: CheckContext) {
    this.context = context;
    const { replicas, spread = 1, settleMs } = context.header.driver;
    this.nodes = context.view(Outages).members;
    this.#promised = { replicas: Number(replicas), spread: Number(spread) };
    this.placement = new Placement(this.#promised, [], [], []);
    this.overlapMs = durations.placement.overlapMs(Number(settleMs));
    this.#outages = context.view(Outages);
    this.#left = context.view(Membership).left;
  }

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'scenario') this.#steps = event.steps;
    else if (event.type === 'fault') this.isUnreliable ||= this.#isInStepOfMachines;
    else if (event.type === 'exited' || (event.type === 'call' && event.method === 'removeNode'))
      this.isUnreliable = true;
    else if (event.type === 'observed' && event.what === 'members') this.isUnreliable = true;
    else if (event.type === 'call' && event.method === 'replace') this.empty = { node: event.node ?? '', line };
    else if (isSettled(event)) [this.ended, this.empty, this.isUnreliable] = [[], undefined, false];
    if (event.type !== 'answer' || event.error !== undefined) return;
    if (call?.method === 'addNode') this.empty = { node: String(event.value), line };
    else if (call?.method === 'placement') this.#takePlacement(event.value, line);
    else if (call?.method === 'copies') this.#takeCopies(event.value, { line, seenMs: event.atMs }, call.atMs);
  };

  /** Whether no replica is missing or in motion. */
  get isAtRest(): boolean {
    return this.placement.isComplete && this.placement.moving.length + this.running.length === 0;
  }

  /** The running nodes that have a complete replica. */
  get holders(): readonly string[] {
    return this.placement.nodes.filter((node) => this.placement.shardsOn(node).length > 0);
  }

  /** The kind's own steps name one node, and wait until the system has noticed its loss. The steps of other faults do not. */
  get #isInStepOfMachines(): boolean {
    return 'nodes' in (this.#steps[this.context.step] ?? {});
  }

  #takePlacement(value: unknown, line: number): void {
    const [earlier, stopped] = [this.placement, this.#outages.nodes('stopped')];
    const running = this.nodes.filter((node) => !stopped.includes(node));
    this.lines.placement = line;
    if (value !== undefined) this.listed = asAnswer.placement(value);
    else if (running.join() === earlier.nodes.join()) return;
    for (const { node } of this.listed) this.#expectNode('placement', node);
    const shards = [...new Set([...earlier.shards, ...this.listed.map(({ shard }) => shard)])].sort();
    this.placement = new Placement(this.#promised, running, shards, this.listed);
    for (const node of running) {
      const held = this.placement.shardsOn(node).join(', ');
      if (held !== earlier.shardsOn(node).join(', ')) this.context.note(node, `has complete shards: ${held || 'none'}`);
    }
  }

  #takeCopies(value: unknown, now: Omit<SeenCopy, keyof Copy>, askedMs: number): void {
    const stopped = this.#outages.nodes('stopped');
    this.lines.copies = now.line;
    if (value !== undefined) this.#copies = asAnswer.copies(value).map((each) => this.#firstSight({ ...each, ...now }));
    const isAlive = ({ from, to }: Copy): boolean => !stopped.includes(from) && !stopped.includes(to);
    this.running = this.#copies.filter((each) => each.endMs === undefined && isAlive(each));
    this.steady = this.running.filter(({ seenMs }) => askedMs - seenMs >= this.overlapMs);
  }

  #firstSight(copy: SeenCopy): SeenCopy {
    const [{ shard, from, to, startMs, full }, hasEnded] = [copy, copy.endMs !== undefined];
    const key = JSON.stringify([shard, from, to, startMs, hasEnded]);
    const known = this.#seen.get(key);
    if (known !== undefined) return known;
    this.#seen.set(key, copy);
    if (hasEnded) this.ended.push(copy);
    else for (const node of [from, to]) this.#expectNode('copies', node);
    const what = hasEnded ? `has received ${full ? 'all' : 'the missed writes'} of` : 'receives';
    this.context.note(to, `${what} shard ${shard} from ${from}`);
    return copy;
  }

  #expectNode(method: string, node: string): void {
    if (!this.nodes.includes(node) && !this.#left.has(node))
      throw new DriverError(method, `names ${JSON.stringify(node)}, which is not one of its nodes`);
  }
}

/** Whether no repair or move is due or under way. */
export function isBalanced({ notPromised }: Sharded, { isAtRest, placement }: Layout): boolean {
  return isAtRest && (notPromised?.['LB-10'] !== undefined || !placement.isUneven);
}
