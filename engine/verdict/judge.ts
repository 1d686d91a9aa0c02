/** Makes the verdict on a search, on every kind of target: from its records, its findings, and the user's list of known deviations. */

import { fold, targetVerdicts } from '../search/evidence/fold.ts';
import {
  checked,
  notJudged,
  type PromiseRecord,
  promised,
  recordOf,
  standingOf,
  violated,
  WHOLE_RUN,
  waived,
} from '../search/evidence/records.ts';
import { isUntried, reasonOf, unconfirmedIn } from '../tolerating/doubts.ts';
import { type AppliedList, judgedEntries, waivedByList } from './entries.ts';
import type { RecordWithLack } from './records.ts';
import type { PropertyResult, RunFinding, RunResult, SituationResult } from './types.ts';

/** A property without its verdict. */
export type PropertyHead = Omit<PropertyResult, 'verdict'> & Partial<Pick<PropertyResult, 'verdict'>>;

/** A search without its verdicts. Its findings say already whether they are tolerated. */
export type Unjudged<Found extends RunFinding> = Omit<RunResult<Found>, 'verdict' | 'properties'> & {
  readonly properties: readonly PropertyHead[];
};

type Verdicts = Pick<RunResult, 'verdict' | 'baseline'>;

/** Gives each property and the whole run their verdicts. Verdicts that the run has already are replaced. */
export function judged<Found extends RunFinding>(run: Unjudged<Found>, list?: AppliedList): RunResult<Found> {
  const given = run.records ?? [];
  const { promises } = fold([...findingRecords(run), ...(list ? waivedByList(given, run, list.list) : given)]);
  const properties = run.properties.map((head) => withVerdict(head, promises.get(head.id) ?? promised(head.id), run));
  const result = { ...run, properties, ...(list && { deviations: judgedEntries({ ...run, properties }, list) }) };
  return { ...result, ...verdictsOf(targetVerdicts[fold(runRecords(result)).verdict], run.baseline) };
}

function withVerdict(
  {
    verdict: _,
    reason: _why,
    reasonId: _id,
    tolerated: _waived,
    unable: _unable,
    unshown: _unshown,
    ...head
  }: PropertyHead,
  record: RecordWithLack,
  run: Pick<RunResult, 'setAside'>,
): PropertyResult {
  const unconfirmed = unconfirmedIn(run).find(({ property }) => property === head.id);
  return {
    ...head,
    ...(unconfirmed && { unconfirmed: true, reason: `a failure did not come again: ${unconfirmed.message}` }),
    ...standingOf(record),
    ...(record.unable && { unable: record.unable }),
    ...(record.unshown && { unshown: record.unshown }),
  };
}

/** The violations, the clearest first, and the failures of which nobody knows yet whether they count. */
function findingRecords({
  counterexamples,
  setAside = [],
}: Pick<RunResult, 'counterexamples' | 'setAside'>): readonly RecordWithLack[] {
  const isClear = (each: RunFinding): number => Number(reasonOf(each) === each.message);
  const brokenBy = ({ property, alsoBreaks = [] }: RunFinding): readonly string[] => [property, ...alsoBreaks];
  const falseAlarms = setAside.filter(({ toleratedBy }) => toleratedBy?.rule === 'false alarm');
  return [
    ...counterexamples
      .toSorted((one, other) => isClear(other) - isClear(one))
      .flatMap((each) =>
        brokenBy(each).map((id) =>
          each.tolerated ? waived(violated(id, reasonOf(each))) : violated(id, reasonOf(each)),
        ),
      ),
    ...setAside
      .filter(isUntried)
      .flatMap((each) => brokenBy(each).map((id) => notJudged(id, 'untried', reasonOf(each)))),
    ...falseAlarms.map((each) => notJudged(each.property, 'false-alarm', apologyFor(each))),
  ];
}

function apologyFor({ soundSystem, kind, message, foundRun }: RunFinding): string {
  return `the kit is at fault, not the target: the conforming implementation ${soundSystem} fails alike (run ${foundRun}, ${kind}: ${message})`;
}

/** What the verdict on a whole run is made of. A violation counts also if the run has not set out to check its property. */
export function runRecords(result: Omit<RunResult, 'verdict'>): readonly PromiseRecord[] {
  const { interrupted, deviations, records = [] } = result;
  return [
    ...propertyRecords(result),
    ...findingRecords(result).filter(({ is, isWaived }) => is === 'violated' && !isWaived),
    ...records.filter(({ promise }) => promise === WHOLE_RUN),
    ...(interrupted ? [notJudged(WHOLE_RUN, 'interrupted', interrupted.message)] : []),
    ...(isUnfinished(result) ? [notJudged(WHOLE_RUN, 'unfinished', 'it has ended with work left')] : []),
    // A list that no longer describes the target could hide a new bug. It forbids a pass, but proves no violation.
    ...(deviations?.outdated ?? []).map((text) => notJudged(WHOLE_RUN, 'outdated', text)),
  ];
}

/**
 * A SHOULD counts only if it fails, so the evidence for a certificate must come from a MUST, unless none was chosen.
 * Beside a baseline, a property whose failures are all old is evidence too: the target is no worse there.
 */
function propertyRecords({ properties, baseline }: Omit<RunResult, 'verdict'>): readonly PromiseRecord[] {
  const hasMusts = properties.some(({ level }) => level === 'must');
  return properties.flatMap((property) => {
    const record = recordOf(property.id, property);
    const isEvidence = property.level === 'must' || !hasMusts;
    if (record.is === 'violated') return [record, ...checked(WHOLE_RUN, Number(isEvidence && baseline !== undefined))];
    return property.level === 'must' || (record.is === 'checked' && isEvidence) ? record : waived(record);
  });
}

/** The records of a run that still goes on: what has not failed is not known yet. */
export function notEnded(properties: readonly { readonly id: string }[]): readonly PromiseRecord[] {
  return [...properties, { id: WHOLE_RUN }].map(({ id }) => notJudged(id, 'interrupted', 'the run has not ended'));
}

const baselineVerdicts = { conforms: 'no worse', violates: 'worse', unknown: 'unknown' } as const;

/** A target that shares its bugs with a baseline is never said to conform. */
function verdictsOf(verdict: RunResult['verdict'], baseline: RunResult['baseline']): Verdicts {
  if (baseline === undefined) return { verdict };
  return {
    verdict: verdict === 'conforms' ? 'unknown' : verdict,
    baseline: { ...baseline, verdict: baselineVerdicts[verdict] },
  };
}

/** The verdict that decides exit codes, colours and advice. For those, being no worse than a baseline is as good as conforming. */
export function gateVerdict({ verdict, baseline }: Verdicts): RunResult['verdict'] {
  return baseline?.verdict === 'no worse' ? 'conforms' : verdict;
}

/** Whether a run has left work undone that a certificate needs, whatever its properties say. */
function isUnfinished(result: Omit<RunResult, 'verdict'>): boolean {
  // A main promise that fails by a known deviation does not say that its fixed scenarios were cut short.
  const isCutShort = result.bailed === true || (result.goals ?? []).some(({ isOutOfTime }) => isOutOfTime);
  return isCutShort || unconfirmedIn(result).some(isUntried) || situationsLacking(result.situations) > 0;
}

/** A certificate needs this share of the situations that the target can be brought into. */
const LEAST_SHARE = 3 / 4;

/** How many more situations a run would have had to reach for a certificate. */
export function situationsLacking(situations: readonly SituationResult[] = []): number {
  const reached = situations.filter(({ reason }) => reason === undefined).length;
  const missed = situations.filter((each) => each.missed).length;
  return Math.max(0, Math.ceil(LEAST_SHARE * (reached + missed)) - reached);
}
