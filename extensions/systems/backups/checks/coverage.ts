/**
 * Notes which situations the history of a backup job shows, such as a refused upload, and at which requests a fault was
 * tried. This checker reports no violation: its notes decide whether a property was tested enough to pass.
 */

import { counted } from '../../../../model/util/words.ts';
import type { CheckContext, Checker, Follower } from '../../history/checker.ts';
import { NIGHTS, ORDINARY_NIGHTS, situations } from '../goals.ts';
import { observed } from '../observations.ts';
import { waitedOut } from '../strikes.ts';
import { hasGainedDigit, runsToNextDigit } from './counter.ts';
import { Repository } from './repository.ts';
import { Runs } from './runs.ts';

/** It must come before the checkers that mark a point as failed. */
export const coverage: Checker = (context) => new Coverage(context).follow;

class Coverage {
  private readonly context: CheckContext;
  readonly #runs: Runs;
  readonly #repository: Repository;
  /** The runs in a row whose uploads were denied. */
  #outage: number[] = [];
  #neighbour: number | undefined;

  constructor(context: CheckContext) {
    this.context = context;
    [this.#runs, this.#repository] = [context.view(Runs), context.view(Repository)];
  }

  readonly follow: Follower = (event, line) => {
    const { context } = this;
    const { point, cause } = this.#runs;
    const [refusals, listing] = [observed.refusals.in(event), observed.listing.in(event)];
    const [swept, foreign] = [observed.swept.in(event), observed.neighbour.in(event)];
    for (const each of observed.points.in(event) ?? []) context.cell({ ...each, outcome: 'untried' });
    if (swept && point && cause) context.saw(situations.swept(swept), cause.line);
    if (foreign) this.#neighbour = foreign.length > 0 ? line : undefined;
    if (observed.source.in(event) !== undefined) context.saw(situations.source);
    if (observed.restore.in(event)) context.saw(situations.restore);
    const notInjected = observed.notInjected.in(event);
    if (notInjected) context.failedToInject(notInjected);
    const crash = observed.crash.in(event);
    if (crash?.hasNoDisk) context.cannotCheck(crash.text);
    const waitedMs = observed.waitedOut.in(event);
    if (waitedMs !== undefined) this.#waitedOut(waitedMs);
    if (refusals) this.#refused(refusals);
    if (listing) this.#listed(line);
    if (listing?.isAtRest) this.#ran();
  };

  /**
   * A job that waits for its source has met nothing, so its scenario stays undecided. One that retries a request has met
   * the refusals, and what the store holds meanwhile is judged. Only what it would report in the end is unknown.
   */
  #waitedOut(ms: number): void {
    const { disturbance } = this.#runs.latest;
    if (disturbance?.do === 'breakSource') this.context.doubts(waitedOut(ms, disturbance.fault));
    else this.context.cannotCheck(waitedOut(ms), 'SN-25');
  }

  #refused(count: number): void {
    const [request, other] = this.#runs.denying;
    this.context.note('store', `refused ${counted(count, 'request')}`);
    if (
      (request === 'put' || request === 'delete') &&
      !other &&
      this.#repository.finished >= this.#repository.retention.keep
    )
      this.context.saw(situations[request], this.#repository.line);
  }

  #listed(line: number): void {
    const { context } = this;
    const { grownAt, finished, retention, hasExpired } = this.#repository;
    if (this.#runs.point) context.cell({ ...this.#runs.point, outcome: 'passes' });
    if (grownAt !== line) return;
    if (finished > retention.runsToFill) context.saw(situations.rotation);
    if (hasExpired && retention.horizonDays > 0) context.saw(situations.expiry);
    if (this.#neighbour) context.saw(situations.neighbour, this.#neighbour);
    if (finished > ORDINARY_NIGHTS && this.#runs.isCalm) context.saw(situations.ordinary);
    if (finished >= NIGHTS) context.saw(situations.nights);
    const { ids } = this.#repository;
    // Most jobs name their backups by date, and a report must not say that their nights have missed their aim.
    const hasNoCounter = finished >= NIGHTS && this.#runs.isCalm && runsToNextDigit(ids.slice(-NIGHTS)) === undefined;
    if (hasNoCounter || hasGainedDigit(ids.slice(-3, -1))) context.saw(situations.digit);
  }

  #ran(): void {
    const { context } = this;
    const { line, disturbance, requests, hit, crash, wasDenied, wasSpared, hasWaitedOut } = this.#runs.latest;
    if (hasWaitedOut) return;
    if (disturbance?.do === 'breakSource') context.saw(situations.faced(disturbance.fault), line);
    if (disturbance?.do === 'breakSource' && !wasSpared) context.saw(situations[disturbance.fault], line);
    if (this.#runs.hasVariedData && this.#repository.hasLatest) context.saw(situations.changeData, line);
    if (disturbance?.do === 'fillTemp' || disturbance?.do === 'restoreLate' || disturbance?.do === 'loseMachine')
      context.saw(situations[disturbance.do], line);
    if (disturbance?.do === 'interrupt' && (crash ? crash.states > 0 : hit))
      context.saw(situations.met(disturbance.fault), line);
    if (wasDenied) context.saw(situations.met('outage'), line);
    if (requests.some(({ isTruncated }) => isTruncated)) context.saw(situations.pages, line);
    if (hit?.fault === 'refuse' && /\((part \d+|completion)\)$/.test(hit.text)) context.saw(situations.multipart, line);
    this.#outage = wasDenied && !this.#repository.hasLatest ? [...this.#outage, line] : [];
    if (this.#outage.length >= this.#repository.retention.outageRuns) context.saw(situations.outage, ...this.#outage);
  }
}
