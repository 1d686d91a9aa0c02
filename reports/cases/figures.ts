/** What the histories of a run add up to, in words. */
import {
  type CaseResult,
  type Citation,
  harshnesses,
  type Totals,
  type UnprovenClaim,
} from '../../engine/search/index.ts';
import { grouped } from '../../model/util/lists.ts';
import { listed } from '../outline/sentences.ts';
import { counted } from '../text.ts';
import { missedTargets } from './hits.ts';
import type { ListedProperty } from './kind.ts';
import { untriedPairLines } from './pairs.ts';
import type { CaseRecord } from './record.ts';

/** Such as `12,345`. */
export function figure(count: number): string {
  // A simulation words thousands of small counts in a second, and the formatter is slow.
  return Number.isInteger(count) && count >= 0 && count < 1000 ? String(count) : count.toLocaleString('en');
}

/** Such as `12,345 writes`. */
export function amount(count: number, noun: string): string {
  return counted(count, noun).replace(String(count), figure(count));
}

/** Such as `80 ms` or `12.3 s`. It rounds down, so that it claims no more than was held. */
export function durationText(ms: number): string {
  if (ms < 1000) return `${Math.floor(ms)} ms`;
  return ms < 600_000 ? `${Math.floor(ms / 100) / 10} s` : `${Math.floor(ms / 60_000)} min`;
}

/** A sentence names so many promises. The page and `--verbose` list all. */
const MOST_PROMISES = 3;

/** Promises by what they say, since their ids mean nothing to the owner of a store. */
export function promisesText(promises: readonly Pick<ListedProperty, 'title'>[]): string {
  const titles = promises.map(({ title }) => `"${title}"`);
  if (titles.length <= MOST_PROMISES + 1) return listed(titles);
  return listed([...titles.slice(0, MOST_PROMISES), `${titles.length - MOST_PROMISES} more promises`]);
}

/** The lines that are cited of each file, in their order. */
export function byFile(all: readonly Citation[]): readonly Citation[] {
  return [...grouped(all, ({ file }) => file)].map(([file, same]) => ({
    file,
    lines: [...new Set(same.flatMap(({ lines }) => lines))].sort((one, other) => one - other),
  }));
}

const MOST_LINES = 4;

/** Such as `histories/1.jsonl:12,40 and 3 more lines`. The page and the JSON have all. */
export function citationText(all: readonly Citation[]): string {
  const [first] = all;
  const shown = first?.lines.slice(0, MOST_LINES) ?? [];
  const more = byFile(all).flatMap(({ lines }) => lines).length - shown.length;
  return `${first?.file}:${shown.join(',')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** When the run was, and of what. */
export function dateLine(
  { began, ended }: Totals,
  {
    kit,
    version,
    isSimulated,
  }: { kit?: string | undefined; version?: string | undefined; isSimulated?: boolean | undefined },
): string {
  // The scenarios of a simulation all begin at one time, and their clocks do not tell how long the run has taken.
  const length = isSimulated ? 'in a simulation' : `for ${durationText(Date.parse(ended) - Date.parse(began))}`;
  const time = `${began.slice(0, 10)} at ${began.slice(11, 16)} UTC ${length}`;
  return `Run on ${time}, by tabletproof ${kit}. Version of the system: ${version ?? 'not given'}.`;
}

/** The counts of writes and reads; nothing for a system that takes no writes. */
export function writeLines({ attempted, acknowledged, lost, reads }: Totals): readonly string[] {
  const found = lost > 0 ? `, ${figure(lost)} lost in the cases that the table shows` : '';
  const writes = `${amount(attempted, 'write')} attempted, ${figure(acknowledged)} acknowledged${found}`;
  return attempted > 0 ? [`${writes}; ${amount(reads, 'read')} answered.`] : [];
}

/** A fault counts once for each node that it hits. */
export function faultLine({ faults }: Totals): string {
  return `Faults: ${faults.map(({ name, count }) => `${figure(count)} × ${name}`).join(', ') || 'none'}.`;
}

type Scope = Pick<CaseRecord, 'notTried' | 'faults' | 'usualLimits' | 'pairs'>;

/** The scenarios and the faults that a run has not come to. */
function notReachedIn({ faults = [] }: Scope, { totals, goals, findings, interrupted }: CaseResult): readonly string[] {
  const unused = faults.filter(({ name }) => !totals?.faults.some((each) => each.name === name));
  const extras = goals.filter(({ obstacleId }) => obstacleId === 'extra-not-run').length;
  const early = interrupted ? 'early' : 'first (see --time)';
  const cause = findings.some(({ status }) => status === 'violation') ? 'after a violation' : early;
  return [
    ...(extras > 0 ? [`${counted(extras, 'extra scenario')}, since the run ended ${cause}`] : []),
    ...unused.map(({ title }) => `${title} (in no scenario that ran)`),
  ];
}

/** What a search that has ended at a violation has not tried. */
export function afterViolationText({ findings }: CaseResult): string {
  const needsNoFault = findings.some(
    ({ status, failure }) => status === 'violation' && failure.harshness === harshnesses.none,
  );
  return needsNoFault
    ? 'all that comes after the harm without any fault (--runs goes on)'
    : 'all that comes after the first violation (see --bail)';
}

/** What another run, or one on another machine, could have tried. */
export function gapsIn(scope: Scope, result: CaseResult): readonly string[] {
  return [...notReachedIn(scope, result), ...(scope.notTried ?? [])];
}

/** What the target says that no case tries, and the faults and outages that the histories lack. */
export function notTriedIn(scope: Scope, result: CaseResult): readonly string[] {
  const { notTried = [], usualLimits = [], faults = [] } = scope;
  const { longestOutageMs: ms, missed, hits } = result.totals ?? {};
  return [
    ...notReachedIn(scope, result),
    ...missedTargets(faults, hits),
    ...untriedPairLines(scope.pairs, result.totals),
    ...notTried,
    ...usualLimits,
    ...(ms ? [`outages longer than the ${durationText(ms)} of the longest one`] : []),
    ...(missed
      ? [
          `catching up on more than ${amount(missed.writes, 'write')}, or on the writes of more than ${durationText(missed.ms)}`,
        ]
      : []),
  ];
}

/** What a fixed scenario has not shown, and why. */
export function unprovenText({ bug, missing, obstacle }: UnprovenClaim): string {
  return `${bug}: no run has shown that ${missing.join(', or that ')}${obstacle === undefined ? '' : `; ${obstacle}`}`;
}
