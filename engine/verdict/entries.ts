/** Holds the entries of a list of known deviations against what a run has shown, on every kind of target. */

import type { Capability } from '../../adapters/adapter.ts';
import { waived } from '../search/evidence/records.ts';
import {
  type Deviations,
  type Inability,
  isExpired,
  isShownBy,
  type JudgedDeviation,
  type JudgedDeviations,
  type KnownDeviation,
  nameOf,
  type Shown,
} from '../tolerating/deviation.ts';
import { unconfirmedIn } from '../tolerating/doubts.ts';
import type { RecordWithLack } from './records.ts';
import type { PropertyResult, RunResult } from './types.ts';

/** On what day, and whether the run has ended. */
export interface Circumstances {
  /** As `YYYY-MM-DD`. */
  readonly today: string;
  /** What the target can do. */
  readonly capabilities: ReadonlySet<Capability>;
  /** Before the end, and in a shard, nothing can be called outdated. */
  readonly complete: boolean;
}

/** A list, with what its entries are held against. */
export interface AppliedList extends Circumstances {
  readonly list: Deviations;
  /** Each way in which a property has failed. */
  readonly failures: readonly Shown[];
  /** How many scenarios count toward the `withinRuns` of an entry. */
  runsFor(entry: KnownDeviation): number;
}

/** Why the target cannot do what a property needs; undefined when not all of it is listed. */
function inabilityOf(
  { unable, isMain }: Pick<PropertyResult, 'unable' | 'isMain'>,
  listed: readonly Inability[],
): string | undefined {
  if (unable === undefined || isMain) return undefined;
  const reasons = unable.map((need) => listed.find(({ capabilities }) => capabilities.includes(need))?.reason);
  return reasons.includes(undefined) ? undefined : [...new Set(reasons)].join('; ');
}

/**
 * Waives the records for which nothing but listed inabilities are to blame. An inability that the target does not have
 * is no mistake: it excuses nothing. One to answer laws also covers those that a target leaves out, while it answers others.
 */
export function waivedByList(
  records: readonly RecordWithLack[],
  run: Pick<RunResult, 'interrupted'> & { readonly properties: readonly Pick<PropertyResult, 'id' | 'isMain'>[] },
  { unable }: Deviations,
): readonly RecordWithLack[] {
  const lacksLaws = run.interrupted === undefined && unable.some(({ capabilities }) => capabilities.includes('laws'));
  const main = new Set(run.properties.flatMap(({ id, isMain }) => (isMain ? id : [])));
  return records.map((given) => {
    const record: RecordWithLack =
      lacksLaws && given.reasonId === 'unanswered' ? { ...given, unable: ['laws'] } : given;
    return main.has(record.promise) || inabilityOf(record, unable) === undefined ? record : waived(record);
  });
}

/** Which entries were seen, and which no longer describe the target. Those about properties that the run has not checked are left out. */
export function judgedEntries(run: Omit<RunResult, 'verdict'>, applied: AppliedList): JudgedDeviations {
  const { list, failures, capabilities, complete } = applied;
  const notJudged = run.properties.flatMap((property) => {
    const reason = inabilityOf(property, list.unable);
    return reason === undefined ? [] : [{ property: property.id, unable: property.unable ?? [], reason }];
  });
  const properties = run.properties.filter(
    ({ id, reasonId }) => reasonId !== 'not-applicable' && !notJudged.some(({ property }) => property === id),
  );
  const known = list.deviations
    .filter(({ property }) => properties.some(({ id }) => id === property))
    .map((entry) => {
      const lacking = (entry.needs ?? []).filter((need) => !capabilities.has(need));
      const unjudged = run.unjudged?.[nameOf(entry)];
      const seen = [...failures, ...unconfirmedIn(run)].some((failure) => isShownBy(entry, failure));
      return { ...entry, seen, ...(unjudged && { unjudged }), ...(lacking.length > 0 && { lacking }) };
    });
  const outdated = complete ? known.flatMap((each) => whyOutdated(each, properties, applied) ?? []) : [];
  return { known, outdated, notJudged };
}

function whyOutdated(
  known: JudgedDeviation,
  properties: readonly PropertyResult[],
  { today, failures, runsFor }: AppliedList,
): string | undefined {
  const named = `${known.property} (${known.kinds.join(', ')})${known.habit === undefined ? '' : ` of the known deviation ${known.habit}`}`;
  if (isExpired(known, today)) {
    const still = known.seen ? 'it still fails; repair it, or give it a new date' : 'it was not seen; remove it';
    return `${named} was tolerated until ${known.until}: ${still}`;
  }
  const { withinRuns = known.habit === undefined ? 1 : Number.POSITIVE_INFINITY } = known;
  if (known.seen || known.lacking !== undefined || runsFor(known) < withinRuns) return undefined;
  const { verdict, reason } = properties.find(({ id }) => id === known.property) ?? {};
  if (verdict === 'unknown' || verdict === 'vacuous') {
    return `${named} is listed, but was not exercised: the property is ${verdict}, ${reason ?? 'without a reason'}`;
  }
  const kinds = new Set(failures.flatMap(({ property, kind }) => (property === known.property ? kind : [])));
  return verdict === 'fail'
    ? `${named} is listed, but fails differently: ${[...kinds].join(', ')}`
    : `${named} is listed, but passes: remove it if it is repaired, or say with withinRuns how seldom it shows`;
}
