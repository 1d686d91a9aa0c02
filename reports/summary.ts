import {
  gateVerdict,
  type PropertyResult,
  type RunResult,
  situationsLacking,
  subjectResults,
  unconfirmedIn,
} from '../engine/index.ts';
import { grouped } from '../model/util/lists.ts';
import { isCycle } from '../properties/incidents.ts';
import { verdicts } from '../properties/questions/index.ts';
import { disagreementFolder } from './stepped/disagreements.ts';
import { counted } from './text.ts';
import { unconfirmedLines } from './unconfirmed.ts';
import { version } from './version.ts';

const besideBaseline = {
  conforms: 'no worse than the baseline',
  violates: 'worse than the baseline',
  unknown: 'unknown',
};

/** The verdict in words. A target that shares its bugs with a baseline is never said to conform. */
export function verdictText(result: Pick<RunResult, 'verdict' | 'baseline'>): string {
  return result.baseline === undefined ? result.verdict : besideBaseline[gateVerdict(result)];
}

/** Whether a run has checked too few properties for a verdict on any whole subject, as a run with `--property` has. */
export function isPartial(result: Pick<RunResult, 'properties' | 'scopes'>): boolean {
  const isSelection = result.scopes?.some(({ notSelected = [] }) => notSelected.length > 0) ?? true;
  return (
    isSelection && subjectResults(result).every(({ verdict }) => verdict === 'unknown' || verdict === 'not checked')
  );
}

/**
 * The verdict and what it rests on in one sentence, for example `conforms: 40 pass, 1 vacuous` or
 * `conforms with 2 known deviations: 39 pass, 2 known`.
 */
export function verdictLine(
  result: Pick<RunResult, 'verdict' | 'properties' | 'deviations' | 'setAside' | 'baseline'>,
): string {
  const { verdict, properties, deviations } = result;
  if (result.baseline !== undefined) return `${verdictText(result)}: ${tally(properties)}`;
  const seen = (deviations?.known ?? []).filter((known) => known.seen).length;
  const notes = properties.flatMap((each) => each.notes ?? []).length;
  const unconfirmed = unconfirmedIn(result).length;
  const beside = [
    ...(seen > 0 ? [counted(seen, 'known deviation')] : []),
    ...(notes > 0 ? [counted(notes, 'note')] : []),
    ...(unconfirmed > 0 ? [counted(unconfirmed, 'unconfirmed failure')] : []),
  ];
  const known = verdict === 'conforms' && beside.length > 0 ? ` with ${beside.join(' and ')}` : '';
  const extent = verdict === 'conforms' && isPartial(result) ? ' in part' : '';
  return `${verdict}${extent}${known}: ${tally(properties)}`;
}

/**
 * A verdict as it is told: a tolerated failure is `known`, what cannot be judged by its nature is `not checked`, a pass with a failure that
 * did not come again is `unconfirmed`, and one that departs from conventions `differs`.
 */
export function toldVerdict({ id, verdict, tolerated, notes, unconfirmed }: PropertyResult): string {
  if (verdict === 'pass' && unconfirmed === true) return 'unconfirmed';
  if (verdict === 'pass' && notes !== undefined && !isCycle({ property: id })) return 'differs';
  if (tolerated !== true) return verdict;
  return verdict === 'fail' ? 'known' : 'not checked';
}

/** Whether a property has neither passed nor failed, and nothing excuses that. */
export function isOpen({ verdict, tolerated }: PropertyResult): boolean {
  return (verdict === 'unknown' || verdict === 'vacuous') && !tolerated;
}

/** The name of a target, so that nobody takes the reference for a system of their own. */
export function targetText(target: string): string {
  return target === 'memory' ? 'memory, the built-in reference' : target;
}

/** Who has judged what, and on which day in UTC, for example `2026-01-31: tabletproof 1.2.0 checked my scheduler`. */
export function issueLine({ result, date }: { readonly result: RunResult; readonly date?: Date }): string {
  const day = date === undefined ? '' : `${date.toISOString().slice(0, 'YYYY-MM-DD'.length)}: `;
  const against = result.baseline === undefined ? '' : ` against the baseline ${result.baseline.target}`;
  return `${day}tabletproof ${result.checkedBy ?? version} checked ${targetText(result.target)}${against}`;
}

/** The profile, the seed and how much was run. */
export function effortLine({
  profile,
  seed,
  runs,
  commands,
}: Pick<RunResult, 'profile' | 'seed' | 'runs' | 'commands'>): string {
  // `runs` counts only the random scenarios, which come after the fixed ones.
  const effort =
    runs === 0 && commands > 0
      ? `${counted(commands, 'command')} before the first random scenario`
      : `${counted(runs, 'run')}, ${counted(commands, 'command')}`;
  return `profile ${profile}, seed ${seed}, ${effort}`;
}

function tally(properties: readonly PropertyResult[]): string {
  const told = properties.map(toldVerdict);
  const parts = [...verdicts, 'unconfirmed', 'differs', 'known', 'not checked']
    .map((verdict) => ({ verdict, count: told.filter((each) => each === verdict).length }))
    .filter(({ count }) => count > 0);
  return parts.length === 0
    ? 'nothing was checked'
    : parts
        .map(({ verdict, count }) => `${count} ${verdict === 'differs' && count > 1 ? 'differ' : verdict}`)
        .join(', ');
}

/** What went wrong with the run itself, and what it could not confirm, in sentences that may quote the target. */
export function warningsOf(
  result: Pick<
    RunResult,
    'verdict' | 'bailed' | 'interrupted' | 'deviations' | 'setAside' | 'situations' | 'baseline' | 'goals'
  >,
): readonly string[] {
  const { verdict, bailed, interrupted, deviations } = result;
  const lacking =
    verdict === 'unknown' && !bailed && interrupted === undefined ? situationsLacking(result.situations) : 0;
  const withdrawn = 'the finding that ended the search was withdrawn: for a verdict, run again without --bail';
  return [
    ...(bailed && verdict === 'unknown' ? [withdrawn] : []),
    ...(interrupted === undefined
      ? []
      : [`${result.baseline ? 'a build' : 'the target'} broke off: ${interrupted.message}`]),
    ...(interrupted?.disagreement === undefined
      ? []
      : [`the report keeps that scenario with both answers in ${disagreementFolder(0)}`]),
    ...(lacking === 0
      ? []
      : [
          `too little was covered: a certificate needs ${counted(lacking, 'more coverage goal')}; give it more --time or --runs`,
        ]),
    ...(deviations?.outdated ?? []).map((sentence) => `known deviations out of date: ${sentence}`),
    ...blockedLines(result),
    ...unconfirmedLines(result),
  ];
}

/** For each fixed scenario that neither the target nor its baseline gets through, the promises and the bugs that this hides. */
function blockedLines({ goals = [] }: Pick<RunResult, 'goals'>): readonly string[] {
  const blocked = goals.filter(({ missedByBaseline }) => missedByBaseline);
  return [...grouped(blocked, ({ scenario }) => scenario)].map(([scenario, own]) => {
    const failed = own[0]?.missedByBaseline?.failed ?? [];
    const cause = failed.length === 0 ? own[0]?.reason : `old failures of ${failed.join(', ')}`;
    const promises = [...new Set(own.flatMap(({ decides }) => decides))];
    const bugs = own.flatMap(({ exposes }) => exposes.map(({ name }) => name));
    const examples = bugs.length === 0 ? '' : `, such as: ${bugs.join('; ')}`;
    return `both builds fall short in the scenario "${scenario}" (${cause}). That may hide new bugs of ${promises.join(', ')}${examples}`;
  });
}
