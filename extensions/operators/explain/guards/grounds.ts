import { has, mayBeSame, type SeenTablet, type Sheet } from '../evidence/index.ts';
import type { Known } from '../forecast/examine.ts';
import type { Cause, Problem, Question, Quote } from '../problem.ts';
import { flawOf } from '../problems/tabletWords.ts';
import * as ask from '../questions.ts';

/* The one place that decides whether the answers are complete and current enough to name a cause. */

/** The causes that one more row in each of these lists could overturn. The other causes stand in the rows that are there. */
const overturned: readonly (readonly [keyof ReturnType<typeof listsOf>, readonly Cause[]])[] = [
  [
    'backends',
    ['too-few-backends', 'no-free-backend', 'no-room', 'recycle-bin', 'below-threshold', 'nothing-can-move'],
  ],
  ['replicas', ['no-complete-replica', 'source-on-dead-backend', 'load-not-published', 'no-free-backend']],
  ['disks', ['no-room', 'below-threshold', 'nothing-can-move', 'other-medium']],
  ['tasks', ['slots-leaked']],
  ['snapshots', ['snapshot-jobs-fail', 'snapshot-job-hangs', 'snapshot-overdue', 'snapshots-off']],
];

/** A problem whose answers may be outdated or cut keeps its words under that condition, loses its cause, and asks for them again. */
export function grounded(evidence: Known, problem: Problem): Problem {
  const behind = (sheet: Sheet) => ask.behind(evidence, sheet, problem.tablets);
  const { cause, harm, quotes } = problem;
  const tablets = problem.tablets?.flatMap((id) => evidence.tablets.get(id) ?? []) ?? [];
  const lists = listsOf(evidence, tablets, sheetsOf(quotes));
  const used = [...lists.backends, ...(cause === 'no-room' ? lists.disks : []), ...lists.replicas, ...sheetsOf(quotes)];
  const old = used.find((sheet) => evidence.outdated.has(sheet));
  if (old !== undefined && harm !== 'unrestorable') {
    const why = 'The text shows that the cluster has changed since one of these answers.';
    return conditional(problem, 'If the older answers still hold', why, behind(old).map(ask.anew));
  }
  const unsure = tablets.find((tablet) => mayBeReadable(evidence, cause, tablet));
  if (unsure !== undefined) {
    const why = 'The text does not show the visible version.';
    const questions = ask.partition(evidence, unsure.id);
    return conditional(problem, 'If the newest version is the visible one', why, questions);
  }
  if (cause === 'snapshots-off' && evidence.snapshots?.isOn === false) return problem;
  const cut = overturned
    .flatMap(([list, causes]) => (causes.includes(cause) ? lists[list] : []))
    .find(({ isComplete, sql = '' }) => !isComplete && !(cause === 'snapshot-jobs-fail' && newestJobs.test(sql)));
  if (cut === undefined) return problem;
  const why = `Nothing shows that the answer at line ${cut.line} has all its rows.`;
  return conditional(problem, 'If no row was left out', why, behind(cut).map(ask.inFull));
}

/** No older job overturns that the latest ones have failed. */
const newestJobs = /_jobs\s+ORDER\s+BY\s+(?:created_time|job_id)\s+DESC\s+LIMIT\s+\d+$/i;

/** A replica that is only behind another one can be read while the newer version is not visible. */
function mayBeReadable(evidence: Known, cause: Cause, { visibleVersion, home, replicas }: SeenTablet): boolean {
  if ((cause !== 'no-complete-replica' && cause !== 'source-on-dead-backend') || visibleVersion !== undefined)
    return false;
  const harmless = ['leaving', undefined, ...(cause === 'no-complete-replica' ? ['dead'] : [])];
  const whole = replicas.filter(({ state, lastFailedVersion }) => state !== 'CLONE' && lastFailedVersion <= 0);
  const hasSound = whole.some((replica) => harmless.includes(flawOf(evidence, replica, false)));
  return hasSound && !evidence.catalog.partitions.some((each) => mayBeSame(each.home, home));
}

function conditional(problem: Problem, condition: string, why: string, questions: readonly Question[]): Problem {
  const { what, outlook } = problem;
  const text = `In that case ${outlook.text.charAt(0).toLowerCase()}${outlook.text.slice(1)}`;
  return {
    ...problem,
    cause: 'undecided',
    what: `${condition}, ${what}`,
    why: `${problem.why} ${why}`,
    outlook: outlook.ends === 'unknown' ? outlook : { ends: 'unknown', text },
    questions: [...questions, ...(problem.questions ?? [])],
  };
}

function listsOf(
  { backends, disks, lists, snapshots }: Known,
  tablets: readonly SeenTablet[],
  quoted: readonly Sheet[],
) {
  return {
    backends: [...sheetsOf(backends.slice(0, 1)), ...quoted.filter((sheet) => has(sheet, 'BeId'))],
    disks: sheetsOf(disks),
    replicas: tablets.map(({ sheet }) => sheet),
    tasks: [lists.get('running') ?? []].flat(),
    snapshots: [snapshots?.jobs, snapshots?.listed].flatMap((rows) => rows?.[0]?.sheet ?? []),
  };
}

function sheetsOf(shown: readonly Pick<Quote, 'row'>[] = []): readonly Sheet[] {
  return shown.map(({ row }) => row.sheet);
}
