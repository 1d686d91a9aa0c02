import { counted } from '../../../reports/text.ts';
import { computeNodesIn, sharesData } from '../evidence/backends.ts';
import type { Evidence, Told } from '../evidence/evidence.ts';
import { has } from '../evidence/sheets.ts';
import { intervalName, type Snapshots } from '../evidence/snapshots.ts';
import { type Doubt, doubt, type Quote } from '../problem.ts';
import * as ask from '../questions.ts';
import { agreeing, distinct, durationText, listed } from '../words.ts';
import { unvouchedLines } from './normalLines.ts';
import { type Known, unvouchedIn } from './normalRows.ts';

/* The one place that decides on "healthy". That nothing wrong was found is not enough. */

/** What the text would have to show too: the nodes and all tablets or the snapshots, as they are now. */
export function unseenIn(evidence: Evidence, snapshots: Snapshots | undefined, told: Told): readonly Doubt[] {
  const unseen =
    told.tabletId === undefined ? unseenCluster(evidence, snapshots, told) : unseenTablet(evidence, told.tabletId);
  return [unseen ?? unseenNodes(evidence, snapshots) ?? outdatedAnswer(evidence, told) ?? []].flat();
}

/** Every row and line that was not both understood and found normal. Lines are not repeated, because they may hold a password. */
export function unjudgedIn(known: Known, told: Told): readonly Doubt[] {
  const { tabletId } = told;
  const isOfOthers = ({ row }: Quote): boolean =>
    tabletId !== undefined &&
    (has(row.sheet, 'UnhealthyTabletNum|UnhealthyTablets') || (row.id('TabletId') ?? tabletId) !== tabletId);
  // Errors are told elsewhere, with the replicas that they list.
  const errors = new Set(known.messages.map(({ line }) => line));
  const sheets = known.sheets.filter((sheet) => !has(sheet, 'MinReadableVersion') || !errors.has(sheet.line));
  const quotes = sheets.flatMap((sheet) => unvouchedIn(sheet, known)).filter((quote) => !isOfOthers(quote));
  const lines = unvouchedLines(told).filter((line) => !errors.has(line));
  const text = `The kit did not judge the text at ${agreeing(lines.length, 'line', 'lines')} ${listed(lines)}. If it does not matter, take it out.`;
  return [...aboutRows(known, quotes), ...(lines.length === 0 ? [] : [doubt(text)])];
}

/** The rows about frontends, compute nodes, colocate groups and consistency that are not normal. No problem tells of these. */
export function unjudgedBeside(known: Known): readonly Doubt[] {
  const latest = ['Role', 'ComputeNodeId', 'IsStable', 'InconsistentTabletNum'].flatMap(
    (name) => known.sheets.findLast((sheet) => has(sheet, name)) ?? [],
  );
  const isOwn = ({ row, columns }: Quote): boolean =>
    !has(row.sheet, 'DbId') || columns.some((name) => /^(?:Inconsistent|ErrorState)/i.test(name));
  return aboutRows(known, latest.flatMap((sheet) => unvouchedIn(sheet, known)).filter(isOwn));
}

function aboutRows(known: Known, quotes: readonly Quote[]): readonly Doubt[] {
  const sheets = distinct(quotes.map(({ row }) => row.sheet));
  const text = `The kit cannot call ${counted(quotes.length, 'row')} normal: a value is unusual or does not fit the other rows, or the view is unknown or filtered.`;
  const questions = sheets.slice(0, 20).flatMap((sheet) => ask.questionsBehind(known, sheet));
  return quotes.length === 0 ? [] : [{ text, quotes, questions }];
}

function unseenTablet(evidence: Evidence, id: number): Doubt | undefined {
  if (evidence.tablets.get(id)?.isWhole === true) return undefined;
  if (evidence.catalog.gone.has(id)) return doubt(`The cluster has no tablet ${id}.`);
  return doubt(`The replicas of tablet ${id} were not shown.`, ...ask.replicaQuestions(evidence, [id]));
}

function unseenCluster(evidence: Evidence, snapshots: Snapshots | undefined, { loose = [] }: Told): Doubt | undefined {
  if (snapshots !== undefined) return unseenSnapshots(evidence, snapshots);
  if (evidence.statistic.tablets !== undefined) return undefined;
  const headless = loose.some(({ text }) => /\|.*\|/.test(text))
    ? ' Rows can be read only below the names of their columns.'
    : '';
  return doubt(
    `The text does not show whether all tablets are healthy.${headless}`,
    ...(loose.some(({ text }) => /cluster.snapshot/i.test(text)) ? [ask.jobsQuestion] : []),
    ...(evidence.hasAllBackends ? [] : [ask.backendsQuestion]),
    ask.statisticQuestion,
  );
}

function unseenSnapshots({ config }: Evidence, seen: Snapshots): Doubt | undefined {
  if (seen.jobs?.[0]?.sheet.isComplete !== true)
    return doubt(
      'The text does not show all snapshot jobs, so later ones may have failed.',
      ask.inFull(ask.jobsQuestion),
    );
  if (!seen.hasClock)
    return doubt('The text does not tell how old the newest snapshot is.', ask.anew(ask.clockQuestion));
  // Between two jobs there may have been a long outage, and not an interval.
  const intervalMs = seen.isIntervalShown ? seen.intervalMs : config.snapshotIntervalMs;
  const ageMs = seen.nowMs - (seen.newest?.moment('CREATED_TIME') ?? Number.NEGATIVE_INFINITY);
  const text = `The text shows no snapshot of the last two intervals of ${durationText(intervalMs)}.`;
  const questions = seen.isIntervalShown ? [] : [ask.settingsQuestion(intervalName, 'the interval')];
  return ageMs < 2 * intervalMs ? undefined : doubt(text, ...questions, ask.snapshotsQuestion);
}

/** Compute nodes stand in for backends only with shared data. */
function unseenNodes(evidence: Evidence, snapshots: Snapshots | undefined): Doubt | undefined {
  const { sheets, backends, hasAllBackends } = evidence;
  const nodes = computeNodesIn(sheets);
  const isShared = snapshots !== undefined || sharesData(nodes.map((row) => ({ row })));
  if (hasAllBackends || (isShared && backends.length === 0 && nodes[0]?.sheet.isWhole === true)) return undefined;
  const lists = [ask.backendsQuestion, ask.computeNodesQuestion];
  return doubt('The text does not show that all nodes are alive.', ...(isShared ? lists.reverse() : lists));
}

function outdatedAnswer(evidence: Evidence, { tabletId = -1 }: Told): Doubt | undefined {
  const { backends, statistic, tablets, outdated } = evidence;
  const sheets = [backends[0]?.row, statistic.rows[0], tablets.get(tabletId)].flatMap((each) => each?.sheet ?? []);
  const old = sheets.find((sheet) => outdated.has(sheet));
  const text = `The text shows that the cluster has changed since the answer at line ${old?.line}.`;
  return old && doubt(text, ...ask.questionsBehind(evidence, old, [tabletId]).map(ask.anew));
}
