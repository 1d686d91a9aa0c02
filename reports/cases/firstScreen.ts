/** Chooses what the first screen says below its table, alike in a terminal and on the page: what is wrong, and what was left out. */

import { join } from 'node:path';
import { grouped } from '../../model/util/lists.ts';
import { kitCommand } from '../namedTarget.ts';
import { isOpen } from '../summary.ts';
import { capitalized } from '../text.ts';
import { afterViolationText, gapsIn, promisesText } from './figures.ts';
import { harmOf } from './headline.ts';
import { hasStallTimedOnce, incidentsIn, incidentTables, writesLostIn } from './incidents.ts';
import { inOwnWords } from './ownWords.ts';
import { pairLines } from './pairs.ts';
import type { CaseReport, ReportedFinding } from './report.ts';

/** A finding in a few lines. */
export interface BriefFinding {
  /** Absent for the only finding, if the headline has said the same. */
  readonly title: string | undefined;
  readonly seen: string;
}

function circumstancesOf({ record }: CaseReport, { source, sourceId, scenario }: ReportedFinding): string {
  // The message of a crash state or of a backup job begins with its fault.
  if (scenario.advice !== undefined || scenario.steps.length === 0) return '';
  const steps = scenario.steps.map(([action]) => action).join('; ');
  if (source === undefined) return inOwnWords(record, `After the steps "${steps}": `);
  // A row has the loss of its worst round, and the finding that of all.
  const hasRounds = incidentsIn(record).some(
    (row) => row.scenarioId === sourceId && row.times > 1 && writesLostIn(row) > 0,
  );
  return inOwnWords(
    record,
    `In the scenario "${source}"${hasRounds && scenario.proof?.lost ? ', over all its rounds' : ''}: `,
  );
}

/** The advice at the end of a message is left to the list of changes. */
export function briefOf(report: CaseReport, finding: ReportedFinding): BriefFinding {
  const { heading, status, failure, scenario } = finding;
  const [message = ''] = failure.message.split('\n');
  const seen = `${circumstancesOf(report, finding)}${message.replace(` (${scenario.advice})`, '')}`;
  const isInHeadline = status === 'violation' && report.findings.length === 1 && !harmOf(finding).includes(',');
  return { title: isInHeadline ? undefined : heading, seen };
}

/** So many rows of the table fit on a screen together with the list of changes. */
const ROWS_ON_A_SCREEN = 14;

/** A finding takes about the room of so many rows. */
const ROWS_OF_A_FINDING = 3;

/** Whether the changes stand above the table, because a long table or many findings would push them off the first screen. */
export function changesComeFirst({ record, findings, changes }: CaseReport): boolean {
  // Whoever edits a service must first know that a new container would lose its data.
  if (incidentsIn(record).some((row) => row.fault === 'recreate' && writesLostIn(row) > 0)) return false;
  const rows = incidentTables(record, 'folded').flatMap(([, each]) => each).length;
  return Boolean(changes?.proposed.length) && rows + ROWS_OF_A_FINDING * findings.length > ROWS_ON_A_SCREEN;
}

/** What the file with the changes is, and the line for a shell that checks it. */
export function changesFileUse({ record, out, changes }: CaseReport): { purpose: string; line: string } | undefined {
  if (changes?.file === undefined) return undefined;
  const path = join(out, changes.file.name);
  return {
    purpose: `${path} has the same change as a file for Compose to merge. This runs all checks with it:`,
    line: kitCommand(['certify', '--target', `${record.target},${path}`]),
  };
}

/** Joins the lines that end with the same reason in parentheses. */
function byReason(lines: readonly string[]): readonly string[] {
  const parts = lines.map((line) => {
    const [, what = line, reason = ''] = /^([^(]*) (\(.*\))$/s.exec(line) ?? [];
    return { what, reason: reason.replace(/(?<=--nemesis) [\w-]+/, '') };
  });
  return [...grouped(parts, (part) => part.reason || part.what).values()].map((same) =>
    `${same.map(({ what }) => what).join(', ')} ${same[0].reason}`.trimEnd(),
  );
}

/**
 * How many pairs this run has tried, and what it has left out, without the limits that every run of its kind has. Each
 * is one paragraph.
 */
export function gapLines(report: CaseReport): readonly string[] {
  const { record, verdict, unproven } = report;
  const { properties } = report.result;
  const { bailed } = record.result;
  const open = verdict === 'violates' ? properties.filter(isOpen) : [];
  const notTried = bailed ? [afterViolationText(record.result)] : gapsIn(record, record.result);
  const skipped = record.result.goals.filter(({ isImpossible }) => isImpossible);
  const skips = skipped.map(({ name, situation, obstacle }) => `"${name ?? situation}" (${obstacle})`);
  const unseen = unproven.filter((claim) => !skipped.some(({ caseId }) => caseId === claim.caseId));
  const missing = new Set(unseen.flatMap((claim) => claim.missing));
  const inapplicable = properties.filter(({ reasonId }) => reasonId === 'not-applicable');
  const unchecked = [...grouped(inapplicable, ({ reason }) => reason)].map(
    ([reason, alike]) => `${promisesText(alike)} (${reason})`,
  );
  const paragraphs = {
    'no backup in the compose file covers': record.withoutBackup?.join('; ') ?? '',
    'timed once': hasStallTimedOnce(record)
      ? 'stalls of seconds, which another run can exceed if the store draws its timeouts or renews a lease'
      : '',
    'no verdict on': promisesText(open),
    'not checked': verdict === 'violates' ? '' : unchecked.join('; '),
    'not seen': verdict === 'conforms' ? [...missing].map((situation) => `that ${situation}`).join('; ') : '',
    skipped: byReason([...new Set(skips)]).join('; '),
    'not tried': byReason(notTried).join('; '),
  };
  const gaps = Object.entries(paragraphs).flatMap(([label, text]) =>
    text === '' ? [] : inOwnWords(record, `${capitalized(label)}: ${text}.`),
  );
  // A run that has ended at its first violation has not set out to try them.
  return bailed ? gaps : [...pairLines(record.pairs, record.result.totals), ...gaps];
}
