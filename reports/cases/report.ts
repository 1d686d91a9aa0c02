/** Has the record of a search judged, and puts its findings into words. */

import { join } from 'node:path';
import {
  appliedTo,
  type CaseVerdict,
  caseResult,
  type DatedList,
  gateVerdict,
  type JudgedCase,
  markedByList,
  type OldBugResult,
  type RunResult,
} from '../../engine/index.ts';
import {
  type CaseFinding,
  doubtOf,
  type FindingStatus,
  factsOf,
  findingStatuses,
  idWithinPart,
  isAwaited,
  leavesDoubt,
  propertiesBrokenBy,
  type Totals,
  unseenIn,
} from '../../engine/search/index.ts';
import { distinctBy, sumOf } from '../../model/util/lists.ts';
import { kitCommand } from '../namedTarget.ts';
import { headlineOf, type Wording } from '../outline/headline.ts';
import { foldersOf } from '../report.ts';
import { isOpen, isPartial, verdictText } from '../summary.ts';
import { counted } from '../text.ts';
import type { Changes } from './changes.ts';
import { dateLine, faultLine, notTriedIn, promisesText, writeLines } from './figures.ts';
import { gridFacts } from './grid.ts';
import { caseWording, harmOf } from './headline.ts';
import { incidentsIn, writesLostIn } from './incidents.ts';
import type { CaseKind, DescribedCase } from './kind.ts';
import { merged } from './merging.ts';
import { outOfTimeText } from './outOfTime.ts';
import { inOwnWords } from './ownWords.ts';
import { pairLines } from './pairs.ts';
import { adviceForPart, partOfFinding } from './parts.ts';
import type { CaseRecord } from './record.ts';

/** Where a report goes, and whether its search has ended. */
export interface CaseSetting {
  readonly out: string;
  readonly complete: boolean;
  /** The user's list of known deviations. */
  readonly listed?: DatedList | undefined;
  /** Whether it is a shard, which cannot tell that a listed failure never happens. */
  readonly isPart?: boolean | undefined;
  /** What became of the bugs in the folder of `--old-bugs`. */
  readonly oldBugs?: readonly OldBugResult[] | undefined;
}

/** A finding with its words and its place in a report. */
export interface ReportedFinding extends CaseFinding<DescribedCase> {
  /** Within the report. */
  readonly folder: string;
  /** Of its fixture, from the working directory. */
  readonly path: string;
  readonly heading: string;
  readonly expected: string;
  /** How it was found, and whether it came again. */
  readonly about: string;
  /** The line for a shell that replays it. */
  readonly command: string;
  /** The line that replays it under `node --inspect`, if it is simulated. */
  readonly debugging: string | undefined;
  /** The line that keeps it as a regression test. A stored history has no system to run that on. */
  readonly promotion: string | undefined;
}

/** A record with its verdicts, in words. */
export interface CaseReport extends Pick<CaseSetting, 'out' | 'complete'>, Pick<CaseVerdict, 'claims' | 'unproven'> {
  readonly record: CaseRecord;
  readonly result: RunResult<JudgedCase<DescribedCase>>;
  /** Beside a baseline, `conforms` means no more than that the target is no worse. */
  readonly verdict: RunResult['verdict'];
  readonly wording: Wording;
  /** The first sentence, in plain words. */
  readonly headline: string;
  /** The verdict in a few words, for the last line of a terminal. */
  readonly verdictLine: string;
  /** Why there is no verdict, if there is none. */
  readonly causeOfUnknown: string;
  readonly extent: string;
  /** Those of the record, but `lost` is the sum of the table's rows, so that the two agree. */
  readonly totals: Totals | undefined;
  /** Sentences with the date, the versions and the counts, if the target records histories. */
  readonly facts: readonly string[];
  readonly notTried: readonly string[];
  /** The gravest first. */
  readonly findings: readonly ReportedFinding[];
  readonly changes: Changes | undefined;
}

const labels: Record<FindingStatus, string> = {
  violation: 'Violation',
  untried: 'Not run again',
  old: 'Also on the baseline',
  unconfirmed: 'Did not come again',
  known: 'Known bug',
  note: 'Note',
};

/** Gives the verdict on a record, and puts its findings into words. */
export function caseReport(
  kind: Pick<CaseKind, 'stepNoun' | 'extent'>,
  given: CaseRecord,
  setting: CaseSetting,
): CaseReport {
  const { out, complete, listed, oldBugs } = setting;
  const { target, seed, baseline } = given;
  const marked = markedByList(given.result, listed);
  const ordered = { ...given, result: { ...marked, findings: byHarm(marked.findings) } };
  const record = { ...given, result: { ...marked, findings: merged(ordered.result.findings) } };
  const result = caseResult(record, record.result, {
    ...{ target, seed, isRunning: !complete },
    ...(baseline !== undefined && { baseline: { target: baseline, ...(oldBugs && { oldBugs }) } }),
    list: listed && appliedTo(marked, listed, isWhole(record, setting)),
  });
  const { stepNoun = 'step' } = kind;
  const extent = kind.extent?.(record.result, record) ?? extentText(record, stepNoun);
  const cause = causeOfUnknown(result, record.result);
  const wording = caseWording(record, result, cause);
  const lost = sumOf(incidentsIn(record).map(writesLostIn));
  const totals = marked.totals && { ...marked.totals, lost };
  return {
    ...{ record, result, out, complete, wording },
    verdict: gateVerdict(result),
    claims: factsOf(marked),
    unproven: unseenIn(marked, result.properties),
    headline: headlineOf(result, wording),
    verdictLine: gateVerdict(result) === 'unknown' ? `unknown: ${cause}` : verdictLine(result, wording),
    causeOfUnknown: cause,
    extent: baseline === undefined ? extent : `${extent} The baseline is ${baseline}.`,
    totals,
    facts: totals
      ? [
          dateLine(totals, record),
          ...writeLines(totals),
          faultLine(totals),
          ...pairLines(record.pairs, totals),
          ...gridFacts(marked.summaries),
          ...(record.notes ?? []),
        ]
      : [],
    notTried: notTriedIn(record, marked),
    findings: reportedFindings(record, result, out, stepNoun),
    // Each of the violations of a finding may have its own repair.
    changes: changesIn(ordered),
  };
}

/** Only such a run can tell that a listed failure never happens. */
function isWhole({ properties, notSelected = [] }: CaseRecord, { complete, isPart }: CaseSetting): boolean {
  // Under `--scenario`, a property is listed both ways, and the scenario that shows its bug may have been left out.
  return complete && !isPart && !notSelected.some(({ id }) => properties.some((each) => each.id === id));
}

/** The target's own proposals, and then the usual repair of each violation. Undefined if there is nothing to say. */
function changesIn({ changes, result }: CaseRecord): Changes | undefined {
  const repairs = result.findings.flatMap((finding) => {
    const { advice } = finding.scenario;
    if (finding.status !== 'violation' || advice === undefined) return [];
    return { what: adviceForPart(partOfFinding(finding), advice), isTried: false };
  });
  const proposed = distinctBy([...(changes?.proposed ?? []), ...repairs], ({ what }) => what);
  const remarks = changes?.remarks ?? [];
  // A stored shard may have a file of untried changes, which nobody must merge.
  const file = proposed.some(({ isTried }) => isTried) ? changes?.file : undefined;
  return proposed.length + remarks.length === 0 ? undefined : { ...changes, proposed, remarks, file };
}

/**
 * Harm to data comes first, and the milder the fault that it takes, the earlier. A missed deadline comes last. Findings
 * with a cause are otherwise in the order of their harm already.
 */
export function byHarm(findings: readonly CaseFinding<DescribedCase>[]): CaseFinding<DescribedCase>[] {
  const rank = ({ scenario, failure }: CaseFinding<DescribedCase>): number => {
    if (failure.harshness !== undefined || scenario.proof?.lost?.length) return 0;
    if (failure.cause) return 1;
    return failure.mustRecur && !failure.isGrave ? 3 : 2;
  };
  const harshness = ({ failure }: CaseFinding): number => failure.harshness ?? 0;
  return findings.toSorted((one, other) => rank(one) - rank(other) || harshness(one) - harshness(other));
}

function extentText({ result: { goals, runs, steps, summaries, totals }, seed }: CaseRecord, noun: string): string {
  if (summaries === undefined || totals === undefined)
    return `${counted(steps, noun)} in ${goals.length > 0 ? 'the fixed cases and ' : ''}${counted(runs, 'generated case')}, with seed ${seed}.`;
  const fixed = summaries.filter(({ isFixed, purpose }) => isFixed && purpose === 'search').length;
  const more = totals.scenarios - fixed - runs;
  const again = more > 0 ? ` The counts include ${more} more, to replay, confirm or shrink a finding.` : '';
  return `${fixed} fixed and ${counted(runs, 'random scenario')}, ${counted(steps, noun)} in all, with seed ${seed}.${again}`;
}

/** One cause often leaves several properties open, and the first of them may name only its consequence. */
function causeOfUnknown({ properties, deviations }: RunResult, result: CaseRecord['result']): string {
  const { findings, goals } = result;
  const [outdated] = deviations?.outdated ?? [];
  if (outdated !== undefined) return `known deviations out of date: ${outdated}`;
  const interrupted =
    result.interrupted?.message ?? properties.find(({ reasonId }) => reasonId === 'interrupted')?.reason;
  if (interrupted !== undefined) return interrupted;
  const open = properties.filter(isOpen);
  const missed = goals.filter((goal) => isAwaited(goal) && open.some(({ id }) => goal.decides.includes(id)));
  const untried = findings.find(({ status }) => status === 'untried')?.failure;
  if (untried)
    return `${untried.property} failed, and was not run again to decide whether that counts: ${untried.message}`;
  const doubted = findings.find(leavesDoubt);
  if (doubted) return doubtOf(doubted);
  const blocks = ({ property }: CaseFinding['failure']) =>
    missed.some(({ failedProperty }) => failedProperty === property);
  const late = findings.find(({ status, failure }) => status === 'unconfirmed' && blocks(failure));
  if (late)
    return `${late.failure.property} failed ${counted(late.times, 'time')}, though never on a fresh target: ${late.failure.message}`;
  const outOfTime = outOfTimeText(result);
  if (outOfTime !== undefined) return outOfTime;
  const cause = missed.find(({ obstacleId }) => obstacleId !== 'not-brought-about')?.obstacle;
  const ids = new Set(missed.flatMap(({ obstacle, decides }) => (obstacle === cause ? decides : [])));
  if (cause !== undefined) return `${cause}; no verdict on ${promisesText(properties.filter(({ id }) => ids.has(id)))}`;
  const [unchecked] = Object.values(result.notChecked ?? {});
  return open[0] ? `"${open[0].title}" (${open[0].id}): ${open[0].reason}` : (unchecked ?? 'too little was checked');
}

function verdictLine(result: RunResult, wording: Wording): string {
  const { properties, counterexamples, baseline } = result;
  const tolerated = counterexamples.filter((each) => each.tolerated).length;
  const unknown = properties.filter(({ verdict }) => verdict === 'unknown');
  if (result.verdict === 'violates')
    return `${verdictText(result)}: ${counted(counterexamples.length - tolerated, 'finding')}`;
  if (baseline !== undefined) {
    const hidden = unknown.filter(({ reasonId }) => reasonId !== 'not-applicable').map(({ id }) => id);
    const hiding = hidden.length === 0 ? '' : `, which may hide new ones of ${hidden.join(', ')}`;
    return `${verdictText(result)}: ${counted(tolerated, 'old bug')}${hiding}`;
  }
  const known = tolerated === 0 ? '' : ` apart from ${counted(tolerated, 'known bug')}`;
  const left = unknown.length === 0 ? '' : `; ${counted(unknown.length, 'promise')} not checked`;
  const checkedPart = wording.isPartial ? ' in the part that was checked' : '';
  return `conforms${isPartial(result) ? ' in the part that was selected' : checkedPart}${known}${left}`;
}

function reportedFindings(record: CaseRecord, { properties }: RunResult, out: string, noun: string): ReportedFinding[] {
  const { result, target } = record;
  const findings = findingStatuses.flatMap((status) => result.findings.filter((each) => each.status === status));
  const folders = foldersOf(findings.map(({ failure }) => failure));
  return findings.map((finding, nth) => {
    const { scenario, status, failure } = finding;
    const part = partOfFinding(finding);
    const folder = folders[nth] ?? '';
    const path = join(out, folder, 'fixture.json');
    return {
      ...finding,
      folder,
      path,
      heading: `${leavesDoubt(finding) ? 'Not confirmed' : labels[status]}${part ? ` in ${part}` : ''}: ${failure.known ?? inOwnWords(record, harmOf(finding))} (${propertiesBrokenBy(finding).map(idWithinPart).join(', ')})`,
      expected: scenario.expected ?? properties.find(({ id }) => id === failure.property)?.title ?? failure.property,
      about: originText(finding, noun),
      command: kitCommand(
        target.startsWith('recording:')
          ? ['certify', '--target', `recording:${out}`, '--out', out]
          : ['replay', path, '--target', target, ...(record.isSimulated ? ['--simulate'] : [])],
      ),
      debugging: record.isSimulated
        ? kitCommand(['replay', path, '--target', target, '--simulate'], '--inspect-wait')
        : undefined,
      promotion: target.startsWith('recording:') ? undefined : kitCommand(['promote', path]),
    };
  });
}

function repetitionText({ status, replay, repetition, scenario }: CaseFinding<DescribedCase>): string {
  const runs = counted(repetition?.runs ?? 0, 'run');
  if (status !== 'violation' || replay === undefined)
    return repetition?.runs ? ` Repeated afterwards, it failed in ${repetition.failures} of ${runs}.` : '';
  const how = scenario.earlier ? 'after its earlier scenarios' : `at attempt ${repetition?.runs}`;
  return {
    reproduced: ` It failed again on a fresh system, ${how}.`,
    'not reproduced': ` It did not replay in ${runs} on fresh systems. It counts, since its history shows it.`,
    'not finished':
      ' It was not replayed on a fresh system: the run ended first. It counts, since its history shows it.',
  }[replay];
}

function originText(finding: CaseFinding<DescribedCase>, noun: string): string {
  const { times, foundSize, shrinkExecutions, source } = finding;
  const isAsFound = shrinkExecutions === 0 || (noun === 'step' && foundSize === finding.scenario.steps.length);
  const shrunk = isAsFound ? '' : ` Shrunk from ${counted(foundSize, noun)}.`;
  const found = source === undefined ? '' : `Found by "${source}". `;
  return `${found}Seen ${times === 1 ? 'once' : `${times} times`}.${shrunk}${repetitionText(finding)}`;
}
