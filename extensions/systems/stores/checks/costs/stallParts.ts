/**
 * Finds the parts of a stall for which the store is certainly to blame. The kit decides for how long too few nodes run,
 * and when a further fault comes, so neither may add to a figure of the table or count against a budget.
 */

import type { CheckContext, Follower } from '../../../history/checker.ts';
import type { FaultEvent, HistoryEvent } from '../../../history/events.ts';
import { asSharded } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import { beginsFault } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import { outlook } from '../../state/quorum.ts';

/** A time in which the store need not serve. A fault on a further node begins with one without length, and so divides a stall. */
interface Exemption {
  readonly fromMs: number;
  toMs: number;
}

/** A time without a break in which the store could have served. */
export interface StallPart {
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether it begins where the kit has ended a fault. */
  readonly followsFault: boolean;
}

/** A cluster is expected to do without any one node, unless its driver declares that it cannot. */
function shouldServe(driver: Store, outages: Outages): boolean {
  const promised = outlook(driver, outages);
  if (promised !== 'may') return promised === 'must';
  const { members, disturbed, cuts } = outages;
  const isCleanCut = cuts.every(({ links = [] }) => links.length === 2 * (members.length - 1));
  const canSpareOne = members.length > 1 && asSharded(driver)?.replicas !== 1;
  return canSpareOne && disturbed.size === 1 && isCleanCut && !outages.isInDoubt && !outages.isRearranged;
}

/** Follows the times of a scenario in which the store should serve. */
export class StallParts {
  private readonly driver: Store;
  #exemptions: Exemption[] = [];
  /** The latest of them that faults have given a length. */
  #outage: Exemption | undefined;
  /** The times at which the kit has begun or ended a fault. */
  #changes: Omit<StallPart, 'toMs'>[] = [];
  /** When the kit asked for the fault that is about to be recorded. A node may refuse writes from then on. */
  #askedMs: number | undefined;
  readonly #outages: Outages;

  constructor(driver: Store, context: CheckContext) {
    this.driver = driver;
    this.#outages = context.view(Outages);
  }

  readonly follow: Follower = (event, _line, call) => {
    if (beginsFault(event)) this.#askedMs ??= event.atMs;
    else if (event.type === 'fault') this.#change(event);
    else if (event.type === 'scenario') this.#forget();
    // The time until an operator has come is not the store's.
    else if (call?.method === 'restoreQuorum')
      this.#exemptions.push({ fromMs: this.#outage?.fromMs ?? call.atMs, toMs: event.atMs });
  };

  /** The parts of this time in which the store should have served, in their order. */
  between(beginMs: number, endMs: number): readonly StallPart[] {
    const parts: StallPart[] = [];
    let since = { fromMs: beginMs, followsFault: false };
    for (const { fromMs, toMs } of this.#exemptions.toSorted((one, other) => one.fromMs - other.fromMs)) {
      parts.push({ ...since, toMs: Math.min(fromMs, endMs) });
      if (toMs > since.fromMs) since = { fromMs: toMs, followsFault: toMs > fromMs };
    }
    return [...parts, { ...since, toMs: endMs }].filter(({ fromMs, toMs }) => fromMs < toMs);
  }

  /**
   * The same for a stall that has ended. The store has then shown that it can serve under the faults that were last in
   * force, so the time under those is its own even if it had promised nothing.
   */
  untilServed(beginMs: number, endMs: number): readonly StallPart[] {
    const parts = this.between(beginMs, endMs);
    if (parts.at(-1)?.toMs === endMs) return parts;
    const last = this.#changes.findLast(({ fromMs }) => beginMs <= fromMs && fromMs < endMs);
    return [...parts, { fromMs: beginMs, followsFault: false, ...last, toMs: endMs }];
  }

  #forget(): void {
    this.#exemptions = [];
    this.#changes = [];
    this.#outage = undefined;
  }

  /** Whether a fault hits only nodes that have another already, as when a leader is cut off and then stopped. */
  #hitsNoFurtherNode({ fault, nodes }: FaultEvent): boolean {
    const { all, links } = this.#outages;
    const others = [...all, ...links].map((each) => each.fault).filter((name) => name !== fault);
    return nodes.length > 0 && nodes.every((node) => others.some((name) => this.#outages.under(name).includes(node)));
  }

  #change(event: FaultEvent & HistoryEvent): void {
    const { atMs } = event;
    const fromMs = this.#askedMs ?? atMs;
    this.#askedMs = undefined;
    const isEnd = event.edge === 'ends';
    this.#changes.push({ fromMs: isEnd ? atMs : fromMs, followsFault: isEnd });
    if (!isEnd && !this.#hitsNoFurtherNode(event)) this.#exemptions.push({ fromMs, toMs: fromMs });
    const open = this.#outage?.toMs === Number.POSITIVE_INFINITY ? this.#outage : undefined;
    const isDue = shouldServe(this.driver, this.#outages);
    if (isDue && open) open.toMs = atMs;
    else if (!isDue && !open) {
      this.#outage = { fromMs, toMs: Number.POSITIVE_INFINITY };
      this.#exemptions.push(this.#outage);
    }
  }
}
