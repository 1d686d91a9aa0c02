/** Hands a document to the reporters, which also take comparisons. The fold decides what is green in each of them. */

import { type PropertyResult, runRecords, subjectResults } from '../../engine/index.ts';
import {
  type Folded,
  fold,
  type PromiseRecord,
  promised,
  standingOf,
  targetVerdicts,
  WHOLE_RUN,
} from '../../engine/search/index.ts';
import { declarationsOf } from '../../model/design.ts';
import { grouped } from '../../model/util/lists.ts';
import { subjectNames } from '../../properties/questions/index.ts';
import { noteLines } from '../basis.ts';
import { printedReport } from '../report.ts';
import { stackLines } from '../stacks.ts';
import { subjectExtent, subjectLines } from '../subjects.ts';
import { plain } from '../text.ts';
import { type CheckOutcome, type ReportView, type SuiteView, type VerdictView, verdictTones } from '../view.ts';
import { articleOf, summaryOf } from './article.ts';
import type { ReportDocument, ToldFinding } from './document.ts';
import { articleMarkdown } from './markdown.ts';
import { articlePage } from './page.ts';

export function reportView(document: ReportDocument): ReportView {
  const { result, out, sources, traces } = document;
  const findings = document.findings();
  const folded = fold(runRecords(result));
  const problem = [document.verdictLine, ...document.warnings].map((line) => plain(line)).join('\n');
  const suites = suitesOf(document, findings, folded);
  return {
    ...{ name: 'report', rules: document.rules(), findings, sources, traces },
    verdict: verdictView(document, findings, folded, problem),
    suites: [...suites, ...runSuite(suites, folded, problem)],
    document: () => printedReport(document.json(), out),
    page: () => articlePage(articleOf(document)),
    // The page of a job has a heading of its own above the summary.
    summary: () => articleMarkdown(summaryOf(document), 2),
  };
}

/** The scope names the subjects, unless the run was about all. */
function verdictView(
  { result, scope, verdictLine }: ReportDocument,
  findings: readonly ToldFinding[],
  folded: Folded,
  problem: string,
): VerdictView {
  const ofTarget = targetVerdicts[folded.verdict];
  const isExplained = ofTarget === 'conforms' || findings.some(({ level }) => level === 'error');
  const subjects = subjectResults(result);
  const checked = subjects.filter((each) => each.verdict !== 'not checked').map(({ subject }) => subject);
  return {
    line: plain(verdictLine),
    scope: [...scope, ...(checked.length < subjectNames.length ? checked : [])].join(', '),
    properties: { summary: subjectLines(result), subjects, ...(result.design && { design: result.design }) },
    tone: verdictTones[ofTarget],
    isConclusive: ofTarget !== 'unknown' && folded.promises.get(WHOLE_RUN)?.reasonId !== 'interrupted',
    problem: isExplained ? undefined : { level: 'error', text: problem },
  };
}

function suitesOf(
  { result, suite }: ReportDocument,
  findings: readonly ToldFinding[],
  { promises }: Folded,
): SuiteView[] {
  const subjects = subjectResults(result).map(
    (each) => [`subject.${each.subject}`, `${each.verdict} ${subjectExtent(each)}`.trim()] as const,
  );
  const design = result.design && { design: declarationsOf(result.design).join(', ') };
  const run = { target: plain(result.target), profile: result.profile, ...design, seed: String(result.seed) };
  return [...grouped(result.properties, (each) => suite ?? each.suite)].map(([name, members]) => ({
    name,
    properties: { ...run, ...(result.checkedBy && { checkedBy: result.checkedBy }), ...Object.fromEntries(subjects) },
    checks: members.map((each) => ({
      name: plain(`${each.id}: ${each.title}`),
      ...outcomeOf(each, promises.get(each.id) ?? promised(each.id), findings),
    })),
  }));
}

function outcomeOf(property: PropertyResult, record: PromiseRecord, findings: readonly ToldFinding[]): CheckOutcome {
  const { id, reason = '', notes = [], unconfirmed } = property;
  const all = findings.filter(({ breaks }) => breaks.includes(id));
  // Tolerated findings are told only where they are all that has failed.
  const own = all.some(({ level }) => level === 'error') ? all.filter(({ level }) => level === 'error') : all;
  const noted = [...noteLines({ properties: [property] }), ...notes.flatMap((note) => stackLines(note.stacks))];
  const details = own.length > 0 ? own.map(({ text }) => text).join('\n\n') : noted.join('\n');
  const { verdict } = standingOf(record);
  const message = plain((verdict === 'fail' ? own[0]?.seen : undefined) ?? reason);
  if (verdict === 'pass')
    return unconfirmed
      ? { status: 'skipped', output: `unconfirmed: ${message}` }
      : { status: 'passed', output: details };
  if (record.isWaived) return { status: 'skipped', output: details || `not checked: ${message}` };
  return verdict === 'fail'
    ? { status: 'failed', type: 'violation', message, details }
    : { status: 'error', type: verdict, message };
}

/** A run without a certificate must not look green, also where no property is to blame. */
function runSuite(suites: readonly SuiteView[], { verdict, promises }: Folded, message: string): readonly SuiteView[] {
  const isRed = suites.some(({ checks }) => checks.some(({ status }) => status === 'failed' || status === 'error'));
  const { reasonId } = promises.get(WHOLE_RUN) ?? {};
  // A search that a violation has ended is unfinished on purpose.
  const hasOwnProblem = reasonId !== undefined && !(reasonId === 'unfinished' && verdict === 'fail');
  if (verdict === 'pass' || (isRed && !hasOwnProblem)) return [];
  return [
    { name: 'run', className: 'tabletproof', checks: [{ name: 'the run', status: 'error', type: 'run', message }] },
  ];
}
