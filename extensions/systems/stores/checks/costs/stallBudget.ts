/** Judges stalls by the driver's budget. Only the time counts for which the store is certainly to blame. */

import type { CheckContext, Follower } from '../../../history/checker.ts';
import { seconds } from '../../../history/run.ts';
import { allowanceFor, MACHINE_LOSS } from '../../driver/budget.ts';
import { asSharded } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import { beginsFault, Losses } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import { outlook } from '../../state/quorum.ts';
import type { Stall } from '../../state/stalls.ts';
import type { Episode } from './episodes.ts';

/** A time in which the budget does not apply. */
interface Exemption {
  readonly fromMs: number;
  toMs: number;
}

/**
 * A cluster that states a budget for stalls thereby promises to do without any one node, unless its driver declares
 * that it cannot.
 */
function isBudgeted(driver: Store, outages: Outages): boolean {
  const promised = outlook(driver, outages);
  if (promised !== 'may') return promised === 'must';
  const { members, disturbed, cuts } = outages;
  const isCleanCut = cuts.every(({ links = [] }) => links.length === 2 * (members.length - 1));
  const canSpareOne = members.length > 1 && asSharded(driver)?.replicas !== 1;
  return canSpareOne && disturbed.size === 1 && isCleanCut && !outages.isInDoubt && !outages.isRearranged;
}

/** Follows the times in which the budget applies. */
export class StallBudget {
  private readonly driver: Store;
  private readonly context: CheckContext;
  #exemptions: Exemption[] = [];
  /** When the kit asked for the fault that is about to be recorded. A node may refuse writes from then on. */
  #askedMs: number | undefined;
  readonly #outages: Outages;
  readonly #losses: Losses;

  constructor(driver: Store, context: CheckContext) {
    this.driver = driver;
    this.context = context;
    this.#outages = context.view(Outages);
    this.#losses = context.view(Losses);
  }

  readonly follow: Follower = (event, _line, call) => {
    if (this.driver.budget === undefined) return;
    if (beginsFault(event)) this.#askedMs ??= event.atMs;
    else if (event.type === 'fault') this.#change(event.atMs);
    else if (event.type === 'scenario') this.#exemptions = [];
    // The time until an operator has come is not the store's.
    else if (call?.method === 'restoreQuorum') {
      const last = this.#exemptions.at(-1);
      this.#exemptions.push({ fromMs: last?.fromMs ?? call.atMs, toMs: event.atMs });
    }
  };

  /**
   * Of several faults, the most generous allowance counts.
   * @param untilMs when a further fault began. A stall that it prolongs says nothing of either.
   */
  judge(stall: Stall, episode: Episode, cause: string, untilMs: number): void {
    const { driver, context } = this;
    const names = this.#losses.losesMachine
      ? [MACHINE_LOSS]
      : [...episode.faults, ...(episode.procedure ? ['procedure'] : [])];
    const allowedMs = Math.max(
      ...names.map((name) => allowanceFor(driver.budget, name).stalledMs ?? Number.POSITIVE_INFINITY),
    );
    const ms = this.#longestPart(stall.from.atMs, Math.min(stall.from.atMs + stall.atLeastMs, untilMs));
    if (names.length === 0 || ms <= allowedMs) return;
    const what = stall.isPartial ? 'some writes were refused or held' : 'no write was acknowledged';
    context.suspect({
      property: asSharded(driver) ? 'SC-24' : 'WQ-12',
      kind: 'stall beyond the budget',
      message: `${what} for ${seconds(ms)} after ${cause}, and the budget is ${seconds(allowedMs)}`,
      isLate: true,
      lines: [stall.from.line, episode.began.line, stall.to.line],
    });
  }

  #change(atMs: number): void {
    const open = this.#exemptions.find(({ toMs }) => toMs === Number.POSITIVE_INFINITY);
    const applies = isBudgeted(this.driver, this.#outages);
    if (applies && open) open.toMs = atMs;
    else if (!applies && !open)
      this.#exemptions.push({ fromMs: this.#askedMs ?? atMs, toMs: Number.POSITIVE_INFINITY });
    this.#askedMs = undefined;
  }

  /** The longest time between these two that no exemption interrupts. */
  #longestPart(beginMs: number, endMs: number): number {
    let longestMs = 0;
    let sinceMs = beginMs;
    for (const { fromMs, toMs } of this.#exemptions) {
      longestMs = Math.max(longestMs, Math.min(fromMs, endMs) - sinceMs);
      sinceMs = Math.max(sinceMs, toMs);
    }
    return Math.max(longestMs, endMs - sinceMs);
  }
}
