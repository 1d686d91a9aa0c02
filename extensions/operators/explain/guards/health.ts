import type { SessionAnswer } from '../../../../fixtures/runs/session.ts';
import { grouped } from '../../../../model/util/lists.ts';
import { linesIn } from '../../pasted/lines.ts';
import {
  chatter,
  computeNodesIn,
  has,
  intervalName,
  isIdleError,
  lastWith,
  type Snapshots,
  sharesData,
} from '../evidence/index.ts';
import type { Known } from '../forecast/examine.ts';
import { type Doubt, doubt, type Problem, type Quote } from '../problem.ts';
import * as ask from '../questions.ts';
import { distinct, durationText, listed, plural, sentence } from '../words.ts';
import { type Sign, signsIn } from './normalRows.ts';

/* What makes the verdict unknown although no problem was found: a missing answer, or a sign of trouble. */

/** What the text would have to show too: the nodes and all tablets or the snapshots, as they are now. */
export function unseenIn(evidence: Known): readonly Doubt[] {
  const { snapshots, tabletId } = evidence;
  const ofCluster = snapshots ? unseenSnapshots(snapshots) : unseenStatistic(evidence);
  const unseen = tabletId === undefined ? ofCluster : unseenTablet(evidence, tabletId);
  return [unseen ?? unseenNodes(evidence) ?? outdatedAnswer(evidence) ?? []].flat();
}

/** The rows with a sign of trouble, and the lines in which a person may tell of it. Lines are not repeated, because they may hold a password. */
export function unjudgedIn(known: Known): readonly Doubt[] {
  const { tabletId } = known;
  const isOfOthers = ({ row }: Quote) =>
    tabletId !== undefined &&
    (has(row.sheet, 'UnhealthyTabletNum|UnhealthyTablets') || (row.id('TabletId') ?? tabletId) !== tabletId);
  // Errors are told elsewhere, with the replicas that they list.
  const errors = new Set(known.messages.map(({ line }) => line));
  const sheets = known.sheets.filter((sheet) => !has(sheet, 'MinReadableVersion') || !errors.has(sheet.line));
  const quotes = sheets.flatMap((sheet) => signsIn(sheet, known)).filter((quote) => !isOfOthers(quote));
  const lines = unvouchedLines(known).filter((line) => !errors.has(line));
  const text = `The kit did not judge the text at ${plural(lines.length, 'line')} ${listed(lines)}. If it does not matter, take it out.`;
  return [...aboutRows(known, quotes), ...(lines.length === 0 ? [] : [doubt(text)])];
}

/** The rows about frontends, compute nodes, colocate groups, consistency and tables that are not normal. No problem tells of these. */
export function unjudgedBeside(known: Known, problems: readonly Problem[]): readonly Doubt[] {
  if (known.tabletId !== undefined) return [];
  const latest = ['Role', 'ComputeNodeId', 'IsStable', 'InconsistentTabletNum'].flatMap(
    (name) => lastWith(known.sheets, name) ?? [],
  );
  const isOwn = ({ row, columns }: Quote) =>
    !has(row.sheet, 'DbId') || columns.some((name) => /^(?:Inconsistent|ErrorState)/i.test(name));
  const isReported = problems.some(({ cause }) => cause === 'schema-change');
  const tables = known.sheets.filter((sheet) => !isReported && has(sheet, 'TableId', 'State'));
  return aboutRows(known, [...latest, ...tables].flatMap((sheet) => signsIn(sheet, known)).filter(isOwn));
}

function aboutRows(known: Known, signs: readonly Sign[]): readonly Doubt[] {
  return [...grouped(signs, ({ sign }) => sign)].slice(0, 10).map(([sign, quotes]) => {
    const sheets = distinct(quotes.map(({ row }) => row.sheet)).slice(0, 20);
    return { text: sentence(sign), quotes, questions: sheets.flatMap((sheet) => ask.behind(known, sheet)) };
  });
}

function unseenTablet(evidence: Known, id: number): Doubt | undefined {
  if (evidence.uncounted.has(id))
    return doubt(`The text does not show how many replicas tablet ${id} should have.`, ...ask.partition(evidence, id));
  if (evidence.tablets.get(id)?.isWhole === true) return undefined;
  if (evidence.catalog.gone.has(id)) return doubt(`The cluster has no tablet ${id}.`);
  return doubt(`The replicas of tablet ${id} were not shown.`, ...ask.replicas(evidence, [id]));
}

function unseenStatistic(evidence: Known): Doubt | undefined {
  const hint = evidence.loose?.some(({ text }) => /\|.*\|/.test(text))
    ? ' Rows are read only below their column names.'
    : '';
  const text = `The text does not show whether all tablets are healthy.${hint}`;
  return evidence.statistic.tablets === undefined ? doubt(text, ...ask.unseenOverviews(evidence)) : undefined;
}

function unseenSnapshots(seen: Snapshots): Doubt | undefined {
  if (seen.jobs?.[0]?.sheet.isComplete !== true)
    return doubt('The text does not show all snapshot jobs, so later ones may have failed.', ask.inFull(ask.jobs));
  if (!seen.hasClock) return doubt('The text does not tell how old the newest snapshot is.', ask.anew(ask.clock));
  // Between two jobs there may have been a long outage, and not an interval.
  const intervalMs = seen.isIntervalShown ? seen.intervalMs : seen.config.snapshotIntervalMs;
  const ageMs = seen.nowMs - (seen.newest?.moment('CREATED_TIME') ?? -Infinity);
  const text = `The text shows no snapshot of the last two intervals of ${durationText(intervalMs)}.`;
  const questions = seen.isIntervalShown ? [] : [ask.settings(intervalName, 'the interval')];
  return ageMs < 2 * intervalMs ? undefined : doubt(text, ...questions, ask.snapshots);
}

/** Compute nodes stand in for backends only with shared data. */
function unseenNodes({ sheets, backends, hasAllBackends, snapshots }: Known): Doubt | undefined {
  const nodes = computeNodesIn(sheets);
  const isShared = snapshots !== undefined || sharesData(nodes.map((row) => ({ row })));
  if (hasAllBackends || (isShared && backends.length === 0 && nodes[0]?.sheet.isWhole === true)) return undefined;
  const lists = [ask.backends, ask.computeNodes];
  return doubt('The text does not show that all nodes are alive.', ...(isShared ? lists.reverse() : lists));
}

function outdatedAnswer(known: Known): Doubt | undefined {
  const { backends, statistic, tablets, outdated, tabletId = -1 } = known;
  const old = [backends[0]?.row, statistic.rows[0], tablets.get(tabletId)].find(
    (each) => each && outdated.has(each.sheet),
  )?.sheet;
  const text = `The text shows that the cluster has changed since the answer at line ${old?.line}.`;
  return old && doubt(text, ...ask.behind(known, old, [tabletId]).map(ask.anew));
}

/** The prompt of a shell with the call of a client, or the prompt of a client. */
const prompt =
  /^(?:(?:\S+(?: \S+\])? ?)?[$#%] *)?(?:(?:kubectl|oc|docker|podman|ssh|sudo) (?:\S+ ){0,12})?(?:mysql|mariadb)(?: +-\S+(?: +[^-\s"']\S*)?)+|^\S+@\S+(?: \S+\])? ?[$#%] *$|^[\w()@:.-]+(?: ?\[[\w()]*\])?(?: [\d:]+)? ?>/;

/** Lines that say nothing of a cluster: those of a client about itself, and courtesies. */
const idle = [
  chatter,
  /^(?:Welcome to the M|Your M\w+ connection|Copyright \(c\)|Oracle is a reg|affiliates\. Other|Type 'help;'|Reading table)/,
  /^(?:Server version|Connection id|Current database): +(?:[\w.-]+(?: (?:StarRocks version )?[\w.-]+)?|\*+ NONE \*+)$|^[-=_*#>\s]*$/,
  /^(?:Enter password|ERROR|owners|exit|quit|bye|(?:hello|hi)(?: all)?|thanks|result|output)[,.:;!]?$/i,
];

/** What clients print around the cells of an answer, in text and in JSON. */
const framing = 'g row rows in set sec empty null n query ok affected database changed meta data name type columns';

/** Anything behind the count of rows, and a comment behind a row or a statement. */
const remark = /(?:rows? in|Empty) set \([^()]*\) *[^\s`]|[|;] *(?:--|#|\/\/) +[^\s|][^|]*$/;

/** Words, and the arrows with which people point at a cell. */
function wordsIn(text: string): readonly string[] {
  return text.toLowerCase().match(/(?<![\p{L}\p{N}_])\p{L}[\p{L}\p{N}_]*|<[-=]|←/gu) ?? [];
}

/**
 * The numbers of the lines that nothing vouches for. The reader of pastes passes over remarks behind a row, a count or a statement. So a
 * line that it has read counts only if each of its words has arrived in an answer.
 */
function unvouchedLines({ answers, loose = [], texts = [], isCopied }: Known): readonly number[] {
  const parts = (texts.length === 0 ? [] : answers).flatMap(({ sql, columns = [], rows = [], error }) => [
    sql,
    ...columns,
    error && `error hy000 ${error.message}`,
    rows.join(' '),
  ]);
  const read = new Set(wordsIn([framing, ...parts].join(' ')));
  const unread = new Set(loose.map(({ line }) => line));
  const ofText = linesIn(texts).flatMap(({ number, text: whole }) => {
    const text = whole.replace(prompt, '').trim();
    return idle.some((each) => each.test(text)) ||
      (!unread.has(number) && !remark.test(text) && wordsIn(text).every((word) => read.has(word)))
      ? []
      : number;
  });
  const ofAnswers = answers.filter((each) => !each.rows?.length && !isHarmless(each, isCopied)).map(({ line }) => line);
  return [...new Set([...ofText, ...ofAnswers])].sort((one, other) => one - other);
}

/** An empty answer to these is a sign of trouble: a table without rows or sound replicas, a backend without disks, no snapshot. */
const needsRows =
  /^$|^SELECT\b(?!.*information_schema)|snapshots\W*$|(?:TABLET?S?|PARTITIONS|STATUS|DISTRIBUTION|DATA) FROM [\w.`]+$|be_tablets$|[\w ]= ?['"]OK|backends\/\d|FRONTENDS|VOLUMES|statistic/i;

function isHarmless(answer: SessionAnswer, isCopied: boolean): boolean {
  const { sql = '', ok, error, gap } = answer;
  if (error !== undefined) return isIdleError(answer, isCopied);
  if (ok === true) return /^(?:USE \S+$|ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON\b)/i.test(sql);
  return gap === undefined && !needsRows.test(sql);
}
