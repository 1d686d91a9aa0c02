import { counted } from '../text.ts';
import type { Evidence, Told } from './evidence/evidence.ts';
import { rowsWith } from './evidence/sheets.ts';
import type { Snapshots } from './evidence/snapshots.ts';
import type { Doubt } from './problem.ts';
import { hasColocation, ofColocation } from './problems/beyond.ts';
import { backendsQuestion, jobsQuestion, replicaQuestions, statisticQuestion, unseenTasks } from './questions.ts';
import { durationText, listed } from './words.ts';

/* How far the text and the knowledge of the kit reach. */

/** Nothing is wrong in the text. That makes a cluster healthy only if the text speaks of all of it. */
export function doubtsOfHealth(
  evidence: Evidence,
  snapshots: Snapshots | undefined,
  { tabletId, loose = [] }: Told,
): readonly Doubt[] {
  const { statistic, tablets, hasAllBackends } = evidence;
  if (tabletId !== undefined) {
    if (tablets.get(tabletId)?.isWhole !== true)
      return [
        {
          text: evidence.catalog.gone.has(tabletId)
            ? `The cluster has no tablet ${tabletId}.`
            : `The replicas of tablet ${tabletId} were not shown.`,
          questions: replicaQuestions(evidence, [tabletId]),
        },
      ];
    return hasAllBackends
      ? []
      : [
          {
            text: `The replicas of tablet ${tabletId} look well, if their backends are.`,
            questions: [backendsQuestion],
          },
        ];
  }
  if (statistic.tablets !== undefined || snapshots !== undefined) return [];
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
    statisticQuestion,
    ...(hasAllBackends ? [] : [backendsQuestion]),
  ];
  return [{ text, questions }];
}

/** What was looked at, in words. */
export function seenIn(
  { backends, disks, tablets, tasks, statistic }: Evidence,
  snapshots: Snapshots | undefined,
): readonly string[] {
  const some = (count: number, noun: string, before = ''): readonly string[] =>
    count === 0 ? [] : [`${before}${counted(count, noun)}`];
  return [
    ...some(backends.length, 'backend'),
    ...some(disks.length, 'disk'),
    ...(statistic.tablets === undefined ? [] : [`the statistic of ${counted(statistic.tablets, 'tablet')}`]),
    ...some(tablets.size, 'tablet', 'the replicas of '),
    ...some(tasks.size, 'tablet', 'the tasks of '),
    ...some(snapshots?.jobs?.length ?? 0, 'snapshot job'),
    ...some(snapshots?.listed?.length ?? 0, 'snapshot'),
  ];
}

/** Where the knowledge of the kit ends, as far as that matters here. */
export function notesOn(
  evidence: Evidence,
  snapshots: Snapshots | undefined,
  told: Told,
  isHealthy: boolean,
): readonly string[] {
  const { statistic, hasAllBackends, version = '' } = evidence;
  const unseen = [!hasAllBackends && 'backends', evidence.catalog.unpublished === undefined && 'loads'].filter(
    (each) => each !== false,
  );
  const notes = [
    hasColocation(evidence) && `The cluster has colocate groups. ${ofColocation}`,
    told.profile === undefined &&
      /^(?:[12]\.\d|3\.[0-3]\.)/.test(version) &&
      `The kit does not know release ${version}, and has used the rules of 3.4.`,
    isHealthy && statistic.tablets !== undefined && unseen.length > 0 && `Nothing was shown about ${listed(unseen)}.`,
    isHealthy &&
      snapshots?.hasClock === false &&
      `The newest snapshot is of ${snapshots.newest?.text('CREATED_TIME')}. If that is much more than ${durationText(snapshots.intervalMs)} ago, add the answer to SELECT NOW().`,
  ];
  return notes.filter((note) => note !== false);
}
