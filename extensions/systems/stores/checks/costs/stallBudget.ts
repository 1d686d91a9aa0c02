/** Judges stalls by the driver's budget. Only the time counts for which the store is certainly to blame. */

import type { CheckContext } from '../../../history/checker.ts';
import { seconds } from '../../../history/run.ts';
import { allowanceFor, MACHINE_LOSS } from '../../driver/budget.ts';
import { asSharded } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import { Losses } from '../../state/losses.ts';
import type { Stall } from '../../state/stalls.ts';
import type { Episode } from './episodes.ts';
import type { StallParts } from './stallParts.ts';

/** Reports the stalls that exceed the budget. */
export class StallBudget {
  private readonly driver: Store;
  private readonly context: CheckContext;
  private readonly parts: StallParts;
  readonly #losses: Losses;

  constructor(driver: Store, context: CheckContext, parts: StallParts) {
    this.driver = driver;
    this.context = context;
    this.parts = parts;
    this.#losses = context.view(Losses);
  }

  /**
   * Of several faults, the most generous allowance counts.
   * @param untilMs when the next episode began. A stall that it prolongs says nothing of either.
   */
  judge(stall: Stall, episode: Episode, cause: string, untilMs: number): void {
    const { driver, context } = this;
    if (driver.budget === undefined) return;
    const names = this.#losses.losesMachine
      ? [MACHINE_LOSS]
      : [...episode.faults, ...(episode.procedure ? ['procedure'] : [])];
    const allowedMs = Math.max(
      ...names.map((name) => allowanceFor(driver.budget, name).stalledMs ?? Number.POSITIVE_INFINITY),
    );
    const parts = this.parts.between(stall.from.atMs, Math.min(stall.from.atMs + stall.atLeastMs, untilMs));
    const ms = Math.max(0, ...parts.map(({ fromMs, toMs }) => toMs - fromMs));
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
}
