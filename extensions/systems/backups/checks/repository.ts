/**
 * Tracks, from the listings in a history, which snapshots a backup job has finished and which its store still holds. It
 * tells the checkers whether a snapshot is gone too early or cannot be restored, and whether too many stay.
 */

import { isExpired } from '../../../../model/retention/rules.ts';
import { isObject } from '../../../../model/util/json.ts';
import { counted } from '../../../../model/util/words.ts';
import type { CheckContext, Follower, View, Violation } from '../../history/checker.ts';
import type { ComparedSnapshot } from '../driver.ts';
import { contentsOf, observed } from '../observations.ts';
import { AROUND_NEW_MONTH, type CalendarPeriod, dateOf, Retention, type Tier, WEEK } from '../retention.ts';
import { Runs } from './runs.ts';

/** A snapshot that could once be restored. */
interface Finished {
  readonly id: string;
  /** The listing that first showed that. */
  readonly line: number;
  /** The version of its source, or else that line. Of two with one rank, either counts as newer. */
  readonly rank: number;
  readonly isUndated: boolean;
}

/** Where the content is known it tells snapshots apart, since a job may rename them or use an id again. */
const identityOf = ({ id, version }: ComparedSnapshot): string | number => version ?? id;

/** One snapshot of each version but the `repeated` ones, since a job may also offer a backup under a name such as `latest`. */
function withoutCopies(all: readonly ComparedSnapshot[], repeated?: ReadonlySet<unknown>): readonly ComparedSnapshot[] {
  return all.filter(
    ({ version }, nth) =>
      version === undefined || repeated?.has(version) || all.findIndex((each) => each.version === version) === nth,
  );
}

/** The listings of the store, and what retention demands of the last. */
export class Repository implements View {
  private readonly context: CheckContext;
  /** That of the last listing. */
  line = 0;
  /** The line of the last listing that had a new snapshot. */
  grownAt = 0;
  /** Whether the last listing differs from the one before. */
  hasChanged = false;
  /** Whether a snapshot has gone when it was allowed to. */
  hasExpired = false;
  /** The same for the last listing alone. */
  hasJustExpired = false;
  /** Those of all finished snapshots, in their order. */
  readonly ids: string[] = [];
  /** Whether the job has saved an empty source, and may still list that snapshot. */
  hasEmptySnapshots = false;
  readonly retention: Retention;
  readonly #firstDay: number;
  readonly #seesDaysPass: boolean;
  readonly #runs: Runs;
  readonly #finished = new Map<string | number, Finished>();
  /** Those that are there, or should be. */
  readonly #owed = new Map<string | number, Finished>();
  /** The versions whose run has reported that it could not read everything. */
  readonly #admitted = new Set<number | undefined>();
  /** The versions whose run has met a fault at a request. A retry or a second run may have saved them twice. */
  readonly #disturbed = new Set<number | undefined>();
  #last: readonly ComparedSnapshot[] = [];
  /** The days of the latest runs in a row that have added no snapshot. */
  readonly #failedDays = new Set<number>();

  constructor(context: CheckContext) {
    this.context = context;
    const { driver } = context.header;
    const counts = ['keepAtMost', 'keepDays', 'keepDaily', 'keepWeekly', 'keepMonthly'].flatMap((name) =>
      driver[name] === undefined ? [] : [[name, Number(driver[name])]],
    );
    this.retention = new Retention({
      keep: Number(driver.keep),
      keepsAll: driver.keepsAll === true,
      ...Object.fromEntries(counts),
    });
    this.#firstDay = Number(driver.firstDay ?? 0);
    this.#seesDaysPass = !(isObject(driver.without) && driver.without.clock);
    this.#runs = context.view(Runs);
  }

  readonly follow: Follower = (event, line) => {
    const listing = observed.listing.in(event);
    if (listing === undefined) return;
    const before = this.contents;
    const { disturbance, success, version, hit } = this.#runs.latest;
    if (disturbance?.do === 'breakSource' && success === undefined) this.#admitted.add(version);
    if (hit) this.#disturbed.add(version);
    this.line = line;
    this.#last = listing.snapshots;
    this.hasEmptySnapshots ||= disturbance?.do === 'breakSource' && disturbance.fault === 'empty';
    this.hasEmptySnapshots &&= this.#last.some(({ restorable, partial }) => !restorable && !partial);
    for (const snapshot of this.restorable) this.#add(snapshot);
    if (this.hasLatest) this.#failedDays.clear();
    else if (version !== undefined) this.#failedDays.add(version);
    this.hasJustExpired = false;
    for (const [identity, gone] of this.#gone()) {
      if (this.#whyOwed(gone) !== undefined) continue;
      this.#owed.delete(identity);
      this.hasExpired = this.hasJustExpired = true;
    }
    this.hasChanged = this.contents !== before;
    if (this.hasChanged) this.context.note('store', `holds ${this.contents}`);
  };

  /** How many snapshots have been finished so far. */
  get finished(): number {
    return this.#finished.size;
  }

  get restorable(): readonly ComparedSnapshot[] {
    return this.#last.filter(({ restorable, partial }) => restorable && !partial);
  }

  /** Those that give their plain data, though they may lack some of the rest. */
  get offered(): readonly ComparedSnapshot[] {
    return this.#last.filter(({ restorable, isIncomplete, partial }) => (restorable || isIncomplete) && !partial);
  }

  /** Whether the last listing has nothing. */
  get isEmpty(): boolean {
    return this.#last.length === 0;
  }

  /** Whether a snapshot is gone that must stay. */
  get hasLost(): boolean {
    return this.#gone().length > 0;
  }

  /** The version of the newest of those. */
  get newestLost(): number | undefined {
    return this.#gone().at(-1)?.[1].rank;
  }

  /** Whether one of those is newer than all that can be restored. */
  get hasLostNewest(): boolean {
    return this.#gone().some(([, { rank }]) => this.restorable.every((each) => this.#rankOf(each) < rank));
  }

  /** Whether the id of one of those now gives the data of another night. */
  get hasChangedInPlace(): boolean {
    // A mirror may use its name again. If its new state is incomplete, that is what has gone wrong.
    const isMirror = ({ restorable, version }: ComparedSnapshot): boolean =>
      !restorable && this.offered.filter((each) => each.version === version).length === 1;
    return this.#gone().some(([, { id, rank }]) =>
      this.offered.some((each) => each.id === id && each.version !== rank && !isMirror(each)),
    );
  }

  /**
   * A snapshot that is listed, but cannot be restored. A job may save an empty source, and what it can read if it reports
   * the failure. Such a snapshot replaces no other.
   */
  get damaged(): ComparedSnapshot | undefined {
    const isAdmitted = ({ lacksUnreadable, version }: ComparedSnapshot) =>
      version === undefined ? this.hasEmptySnapshots : lacksUnreadable && this.#admitted.has(version);
    return this.#last.find((each) => !each.restorable && !each.partial && !isAdmitted(each));
  }

  /** Whether a snapshot with this id could once be restored. */
  wasFinished(id: string): boolean {
    return this.ids.includes(id);
  }

  /** Whether the latest run has left a snapshot of its data. */
  get hasLatest(): boolean {
    const { version, line } = this.#runs.latest;
    return version === undefined ? this.grownAt > line : this.restorable.some((each) => each.version === version);
  }

  /** Whether too much stays. By age, that is known only once the job has shown that it follows the kit's clock. */
  get needsCleanUp(): boolean {
    const { keepsAll, horizonDays, days, atMost, isTiered } = this.retention;
    if (keepsAll || (horizonDays > 0 && !this.hasExpired)) return false;
    if (this.#last.some(({ partial }) => partial)) return true;
    const ranks = withoutCopies(this.#last.filter(({ restorable }) => restorable || !this.hasEmptySnapshots))
      .map((each) => this.#rankOf(each))
      .sort((one, other) => other - one);
    // Tools round ages to whole days, in either direction.
    if (days > 0 && !isTiered) return ranks.slice(atMost).some((rank) => this.#ageOf(rank) > days + 1);
    if (ranks.length > atMost) return true;
    // A job file promises only a number, so that it may keep weekly snapshots beside daily ones.
    if (this.#runs.latest.version !== undefined) return false;
    const newest = [...this.#finished.values()].slice(-atMost).map(({ rank }) => rank);
    return ranks.some((rank) => isExpired(rank, newest));
  }

  /** Whether the last listing has a snapshot that the job must keep for only one more day. */
  get hasOneOnLastDay(): boolean {
    return this.restorable.some(
      (each) => !each.isUndated && this.#ageOf(this.#rankOf(each)) === this.retention.days - 1,
    );
  }

  /** The last listing in words. */
  get contents(): string {
    return contentsOf(this.#last);
  }

  /** What must not be so at any moment. */
  violations(): readonly Violation[] {
    return [...this.#lost(), ...this.#damage()].filter(({ property }) => this.context.isChecked(property));
  }

  #add(snapshot: ComparedSnapshot): void {
    const { line } = this;
    if (this.#finished.has(identityOf(snapshot))) return;
    const finished = { id: snapshot.id, line, rank: snapshot.version ?? line, isUndated: snapshot.isUndated === true };
    for (const known of [this.#finished, this.#owed]) known.set(identityOf(snapshot), finished);
    this.ids.push(snapshot.id);
    this.grownAt = line;
  }

  #rankOf(snapshot: ComparedSnapshot): number {
    return snapshot.version ?? this.#finished.get(snapshot.id)?.rank ?? 0;
  }

  #ageOf(rank: number): number {
    return (this.#runs.latest.version ?? Number.POSITIVE_INFINITY) - rank;
  }

  #gone(): readonly (readonly [string | number, Finished])[] {
    const present = new Set(this.restorable.map(identityOf));
    return [...this.#owed].filter(([identity]) => !present.has(identity));
  }

  #whyOwed({ rank, isUndated }: Finished): string | undefined {
    const { keep, keepsAll, days, tiers } = this.retention;
    if (keepsAll) return 'although the job is declared never to delete';
    const newer = this.restorable.filter((each) => this.#rankOf(each) >= rank);
    const shortage = `before ${counted(keep, 'newer snapshot')} could be restored`;
    if (newer.length < keep) return shortage;
    if (withoutCopies(newer, this.#disturbed).length < keep) return `${shortage} (copies count once)`;
    // A job that sees no day pass takes all its backups for those of one day.
    if (!this.#seesDaysPass || isUndated) return undefined;
    if (this.#ageOf(rank) < days) return `before it was ${counted(days, 'day')} old`;
    return tiers.flatMap((tier) => this.#whyTierNeeds(rank, tier) ?? [])[0] ?? this.#whyUsedUp(rank);
  }

  /**
   * Runs that add no snapshot use up none in any tier, so its days stand still from the first of them on. A job that
   * cleans up first may make room for one more day, week and month.
   */
  #whyUsedUp(version: number): string | undefined {
    const { daily, days, tiers } = this.retention;
    const [since] = this.#failedDays;
    if (since === undefined) return undefined;
    const failedOn = this.#firstDay + since;
    // By then the job has trimmed what it keeps beyond its promise, so an old snapshot that is left stands for its period.
    const weekdays = new Set([...this.#failedDays].slice(0, -1).map((day) => day % WEEK));
    const isChosen = weekdays.size === WEEK && this.#failedDays.size > AROUND_NEW_MONTH && since - version > days + 2;
    const tier = tiers.find(({ periodOf, earliestOn }) => {
      const period = periodOf(this.#firstDay + version);
      const { first, last } = periodOf(failedOn);
      const isPromised = period.first >= earliestOn(failedOn + last - first + 1);
      return isPromised && (isChosen || this.#isWhole(period)) && !this.#hasOneOf(period);
    });
    const promise = since - version < daily ? `keepDaily: ${daily}` : tier && `${tier.name}: ${tier.count}`;
    const runs = counted(this.#failedDays.size, 'run');
    return promise && `after ${runs} in a row that added no backup, although the job promises \`${promise}\``;
  }

  /** A job may take any day for that of its week or month, so only a period with a snapshot of each day must keep one. */
  #whyTierNeeds(version: number, { name, count, periodOf, earliestOn }: Tier): string | undefined {
    const period = periodOf(this.#firstDay + version);
    const { first, last } = period;
    if (first < earliestOn(this.#firstDay + this.#runs.today)) return undefined;
    if (!this.#isWhole(period) || this.#hasOneOf(period)) return undefined;
    const today = dateOf(this.#firstDay + this.#runs.today);
    return `on ${today}, as the last from ${dateOf(first)} to ${dateOf(last)}, although the job promises \`${name}: ${count}\``;
  }

  #versionsOf({ first, last }: CalendarPeriod): readonly number[] {
    return Array.from({ length: last - first + 1 }, (_, nth) => first + nth - this.#firstDay);
  }

  #isWhole(period: CalendarPeriod): boolean {
    return this.#versionsOf(period).every((each) => this.#finished.has(each) && !this.#disturbed.has(each));
  }

  #hasOneOf(period: CalendarPeriod): boolean {
    const versions = this.#versionsOf(period);
    return this.restorable.some((each) => versions.includes(this.#rankOf(each)));
  }

  #lost(): readonly Violation[] {
    const [, gone] = this.#gone().at(-1) ?? [];
    if (gone === undefined) return [];
    // A job that rotates its backups gives the name to another.
    const isNameTaken = this.restorable.some(({ id }) => id === gone.id);
    const name = isNameTaken ? `the snapshot that was called ${gone.id}` : `snapshot ${gone.id}`;
    const loss =
      this.restorable.length === 0
        ? `no backup can be restored: ${name} was lost`
        : `${name} was lost ${this.#whyOwed(gone)}`;
    const { problem } = this.hasChangedInPlace
      ? {}
      : (this.#last.find(({ id }) => id === gone.id) ?? this.damaged ?? {});
    const message = `${loss}, and the store holds ${this.contents}${problem ? `: ${problem}` : ''}`;
    return [{ property: 'SN-2', kind: 'snapshot lost too early', message, lines: [gone.line, this.line] }];
  }

  #damage(): readonly Violation[] {
    const { damaged } = this;
    if (damaged === undefined) return [];
    const once = [...this.#finished.values()].findLast(({ id }) => id === damaged.id);
    const how = once ? 'can no longer' : 'cannot';
    const state = damaged.isIncomplete ? 'differs from its source' : `is listed, but ${how} be restored`;
    const message = `snapshot ${damaged.id} ${state}${damaged.problem ? `: ${damaged.problem}` : ''}`;
    const lines = [...(once ? [once.line] : []), this.line];
    return [{ property: 'SP-3', kind: `listed snapshot ${how} be restored`, message, lines }];
  }
}
