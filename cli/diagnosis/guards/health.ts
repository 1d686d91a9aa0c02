import { computeNodesIn, sharesData } from '../evidence/backends.ts';
import { suspectAmong, unreadCellsIn } from '../evidence/errorLines.ts';
import type { Evidence, Told } from '../evidence/evidence.ts';
import { rowsWith } from '../evidence/sheets.ts';
import type { Snapshots } from '../evidence/snapshots.ts';
import { seenIn } from '../limits.ts';
import type { Doubt } from '../problem.ts';
import {
  anew,
  backendsQuestion,
  clockQuestion,
  computeNodesQuestion,
  jobsQuestion,
  questionsBehind,
  replicaQuestions,
  statisticQuestion,
  unseenTasks,
} from '../questions.ts';

/**
 * The one place that decides on "healthy". That nothing wrong was found is not enough: the text must show the nodes and all tablets or
 * the snapshots, as they are now, and have no line that may tell of trouble.
 *
 * @returns why the cluster cannot be called healthy; nothing if it can.
 */
export function doubtsOfHealth(evidence: Evidence, snapshots: Snapshots | undefined, told: Told): readonly Doubt[] {
  const doubt =
    (told.tabletId === undefined ? unseenCluster(evidence, snapshots, told) : unseenTablet(evidence, told.tabletId)) ??
    unseenNodes(evidence, snapshots) ??
    outdatedAnswer(evidence, told) ??
    unexplainedLine(evidence, told);
  return doubt === undefined ? [] : [doubt];
}

function unseenTablet(evidence: Evidence, id: number): Doubt | undefined {
  if (evidence.tablets.get(id)?.isWhole === true) return undefined;
  const text = evidence.catalog.gone.has(id)
    ? `The cluster has no tablet ${id}.`
    : `The replicas of tablet ${id} were not shown.`;
  return { text, questions: replicaQuestions(evidence, [id]) };
}

function unseenCluster(evidence: Evidence, snapshots: Snapshots | undefined, { loose = [] }: Told): Doubt | undefined {
  if (snapshots?.hasClock === false)
    return { text: 'The text does not tell how old the newest snapshot is.', questions: [anew(clockQuestion)] };
  if (evidence.statistic.tablets !== undefined || snapshots !== undefined) return undefined;
  const text =
    seenIn(evidence, snapshots).length === 0
      ? `The text has no answer that tells how the cluster is.${loose.some((line) => /\|.*\|/.test(line.text)) ? ' Rows can be read only below the names of their columns.' : ''}`
      : 'Nothing is wrong in what the text shows, but it does not show whether all tablets are healthy.';
  const hasWaiting = rowsWith(evidence.sheets, 'Item', 'Number').some(
    (row) => row.text('Item') === 'pending_tablets' && (row.id('Number') ?? 0) > 0,
  );
  const questions = [
    ...(loose.some((line) => /cluster.snapshot/i.test(line.text)) ? [jobsQuestion] : []),
    ...(hasWaiting ? unseenTasks(evidence, 'pending') : []),
    ...(evidence.hasAllBackends ? [] : [backendsQuestion]),
    statisticQuestion,
  ];
  return { text, questions };
}

/** Compute nodes stand in for backends only with shared data. */
function unseenNodes(
  { sheets, backends, hasAllBackends }: Evidence,
  snapshots: Snapshots | undefined,
): Doubt | undefined {
  const nodes = computeNodesIn(sheets);
  const isShared = snapshots !== undefined || sharesData(nodes.map((row) => ({ row })));
  if (hasAllBackends || (isShared && backends.length === 0 && nodes[0]?.sheet.isWhole === true)) return undefined;
  return {
    text: 'Nothing is wrong in what the text shows, but it does not show that all backends or compute nodes are alive.',
    questions: isShared ? [computeNodesQuestion, backendsQuestion] : [backendsQuestion, computeNodesQuestion],
  };
}

function outdatedAnswer(evidence: Evidence, { tabletId = -1 }: Told): Doubt | undefined {
  const { backends, statistic, tablets, outdated } = evidence;
  const old = [backends[0]?.row, statistic.rows[0], tablets.get(tabletId)].find(
    (each) => each !== undefined && outdated.has(each.sheet),
  );
  if (old === undefined) return undefined;
  const text = `Nothing is wrong in the answer at line ${old.sheet.line}, but the text shows that the cluster has changed since.`;
  return { text, questions: questionsBehind(evidence, old.sheet, [tabletId]).map(anew) };
}

/** The line is not repeated, because it may hold a password. */
function unexplainedLine({ sheets, backends }: Evidence, { loose = [], isCopied }: Told): Doubt | undefined {
  const ofBackends = backends.map(({ row }) => ({ line: row.sheet.line, text: row.text('ErrMsg') ?? '' }));
  const suspect = suspectAmong([...loose, ...(isCopied === true ? unreadCellsIn(sheets) : []), ...ofBackends]);
  if (suspect === undefined) return undefined;
  const text = `The views show nothing wrong, but the text at line ${suspect.line} may tell of trouble, and the kit does not understand it. If it does not matter, take it out.`;
  return { text, questions: [] };
}
