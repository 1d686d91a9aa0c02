import { quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { referenceJobRules } from '../../../../model/snapshot/jobRules.ts';
import { counted } from '../../../../reports/text.ts';
import { intervalName, lastWith, type Row, type Snapshots, textsIn } from '../evidence/index.ts';
import {
  advice,
  advised,
  asking,
  endedBy,
  type Outlook,
  type Problem,
  type Proviso,
  passing,
  provided,
  type Question,
  quotesOf,
  type Step,
  stuck,
  uncertain,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { agreeing, durationText } from '../words.ts';

const jobColumns = 'JOB_ID|SNAPSHOT_NAME|CREATED_TIME|STATE';

/** A checkpoint and its upload take minutes at most. */
const HANGS_MS = 1_800_000;

export function snapshotProblems(seen: Snapshots): readonly Problem[] {
  if (seen.isOn === false) return [offProblem(seen)];
  const { refusedVolume, volume, newest } = seen;
  const problems = jobProblems(seen);
  if (refusedVolume === undefined || (volume ?? newest) === undefined) return problems;
  const what = `switching snapshots on for the volume ${refusedVolume} was refused, so they still go only to ${volume ?? 'the first one'}`;
  const why =
    'Automated snapshots have one volume at a time. Switching them off to change it takes the last snapshot away.';
  return [...problems, { ...schedule, cause: 'statement-refused', what, why, outlook: stuck }];
}

function jobProblems(seen: Snapshots): readonly Problem[] {
  const { jobs = [] } = seen;
  const failed = failedAtEnd(jobs);
  const [running] = jobs.slice(-1).filter(isUnfinished);
  const ranMs = ageOf(seen, running) ?? 0;
  const mayBeLeft = failed.length > 0 && mayBeLeftAtOff(seen) && isOverdue(seen, ranMs);
  if (running !== undefined && (ranMs > HANGS_MS || mayBeLeft)) return unendedProblems(seen, running, failed);
  // Failures say nothing of today once no job starts any more.
  const haveStopped = running === undefined && isOverdue(seen, ageOf(seen, jobs.at(-1)));
  if (haveStopped && wereTakenAway(seen)) return [takenAwayProblem(seen)];
  if (failed.length > 0 && !haveStopped) return [unlessStopped(seen, failingProblem(seen, failed))];
  const late = running === undefined ? lateProblems(seen) : [];
  return late.map((each) => ({ ...each, messages: textsIn(failed, 'ERROR_MESSAGE') }));
}

/** Failures may be long past, and snapshots switched off since. Where something points to that, the time decides. */
function unlessStopped(seen: Snapshots, failing: Problem): Problem {
  const isLate = seen.slackMs > 0 && isOverdue(seen, (ageOf(seen, seen.jobs?.at(-1)) ?? 0) + seen.slackMs);
  if (isLate || (!seen.hasClock && wereTakenAway(seen))) return { ...failing, ...asking(ask.clock, ask.schedule) };
  return { ...failing, provisos: provided('jobs still start', seen.hasClock ? [] : [ask.clock]) };
}

/** Whether a job is still at work. */
export function isUnfinished(job: Row): boolean {
  return ['INITIALIZING', 'SNAPSHOTING', 'UPLOADING'].includes(job.text('STATE') ?? '');
}

function failedAtEnd(jobs: readonly Row[]): readonly Row[] {
  const ended = jobs.filter((job) => !isUnfinished(job));
  return ended.slice(ended.findLastIndex((job) => job.text('STATE') !== 'ERROR') + 1);
}

function leftText(seen: Snapshots): string {
  const { newest, listed, hasClock } = seen;
  if (newest === undefined)
    return listed === undefined ? 'none that is listed has finished' : 'there is no snapshot to restore from';
  const ageMs = ageOf(seen, newest) ?? 0;
  return `the newest snapshot is ${ageMs > 0 ? `${hasClock ? '' : 'at least '}${durationText(ageMs)} old` : `of ${newest.text('CREATED_TIME', 'FINISHED_TIME') ?? 'an earlier job'}`}`;
}

function failingProblem(seen: Snapshots, failed: readonly Row[]): Problem {
  const { jobs = [], listed, newest, intervalMs } = seen;
  const messages = textsIn(failed.toReversed(), 'ERROR_MESSAGE');
  const atUpload = messages.length === failed.length && messages.every((message) => /\bupload/i.test(message));
  const last = `the last ${failed.length === 1 ? 'snapshot job' : `${failed.length} snapshot jobs`}`;
  const count =
    failed.length === jobs.length && jobs.length > 1 && jobs[0]?.sheet.isWhole === true
      ? `${failed.length} of ${counted(jobs.length, 'snapshot job')}`
      : last;
  const text = `fix what the message names${atUpload ? ': the leader FE must be able to write to the storage volume' : '; fe.log of the leader has more'}`;
  const every = `A new job starts every ${durationText(intervalMs)}`;
  return {
    cause: 'snapshot-jobs-fail',
    harm: 'unrestorable',
    what: `${count} ${agreeing(failed.length, 'has')} failed${atUpload ? ' at the upload' : ''}, and ${leftText(seen)}`,
    quotes: quotesOf(failed.toReversed().slice(0, 3), jobColumns),
    messages,
    why: 'A job makes a checkpoint, and uploads its image to the storage volume. Only a job that has finished leaves a snapshot, and the one before stays until then.',
    clauses: ['S03', 'S09'],
    outlook:
      failed.length > 1
        ? { ...stuck, text: `${every}, and fails too while the error lasts.` }
        : uncertain(`${every}. It ends with the next one, unless the error lasts.`),
    remedies: advised(text),
    questions: listed === undefined && newest === undefined ? [ask.snapshots] : [],
  };
}

/** In some releases a job that was under way at OFF stays as it is (snapshots.md#off-during-a-job). A snapshot shows that they are on. */
function mayBeLeftAtOff({ config, isOn, newest }: Snapshots): boolean {
  return config.jobAtOff === 'losesVolume' && isOn !== true && newest === undefined;
}

function unendedProblems(seen: Snapshots, job: Row, failed: readonly Row[]): readonly Problem[] {
  const hanging = hangingProblem(seen, job);
  if (!mayBeLeftAtOff(seen)) return [hanging, ...(failed.length > 0 ? [failingProblem(seen, failed)] : [])];
  if (wereTakenAway(seen)) return [takenAwayProblem(seen)];
  const why = `${hanging.why} In this release a job also stays like this when snapshots are switched off while it runs.`;
  const [messages, questions] = [textsIn(failed, 'ERROR_MESSAGE'), [ask.snapshots, ask.schedule]];
  return [{ ...hanging, cause: 'undecided', messages, why, lookAt: WHETHER_ON, questions }];
}

function hangingProblem(seen: Snapshots, job: Row): Problem {
  const text = 'restart the leader FE: a new leader ends the job as failed, and starts the next one';
  return {
    cause: 'snapshot-job-hangs',
    harm: 'unrestorable',
    what: `a snapshot job is still ${job.text('STATE')} after ${durationText(ageOf(seen, job) ?? 0)}, and ${leftText(seen)}`,
    quotes: quotesOf([job], `${jobColumns}|DETAIL_INFO`),
    messages: [job.text('ERROR_MESSAGE') ?? ''],
    why: 'Only one job runs at a time. So no new snapshot is made until this one ends.',
    clauses: ['S03', 'S09'],
    outlook: uncertain('It ends only if the checkpoint or the upload does. fe.log shows which it waits for.'),
    remedies: advised(text, 'restart leader'),
  };
}

/** Without a volume the statement means the built-in one, which most clusters do not have. */
function switchOn({ sheets, volume }: Snapshots): Step {
  const all = lastWith(sheets, 'Storage Volume')?.rows.map((row) => row.word('Storage Volume'));
  const name = all?.length === 1 ? all[0] : (all?.includes(volume) ?? true) ? volume : undefined;
  return {
    ...advice(`switch them on${name ? '' : ', for a volume that SHOW STORAGE VOLUMES lists'}`),
    statements: [`ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON STORAGE VOLUME ${name ? quoted(name) : '<volume>'}`],
  };
}

const WHETHER_ON =
  'find out whether snapshots are on: fe.audit.log has the last AUTOMATED CLUSTER SNAPSHOT ON or OFF. Add it and its answer to the text';
const schedule = {
  harm: 'unrestorable',
  why: 'While automated snapshots are on, a job starts once in each interval. They are off until somebody switches them on.',
  clauses: ['S02', 'S03'],
} as const;

function offProblem(seen: Snapshots): Problem {
  const what = `automated snapshots are switched off${seen.listed === undefined ? '' : `, and ${leftText(seen)}`}`;
  return {
    ...schedule,
    cause: 'snapshots-off',
    what,
    quotes: quotesOf(seen.status?.flag('Enabled') === false ? [seen.status] : [], 'Enabled'),
    ...endedBy([switchOn(seen)]),
  };
}

/** Only OFF takes the newest snapshot away. */
function wereTakenAway({ jobs = [], isOn, newest }: Snapshots): boolean {
  const hasFinished = (job: Row) => ['FINISHED', 'EXPIRED', 'DELETED'].includes(job.text('STATE') ?? '');
  return isOn === undefined && newest === undefined && jobs.some(hasFinished);
}

function takenAwayProblem(seen: Snapshots): Problem {
  const last = seen.jobs?.slice(-1) ?? [];
  return {
    ...offProblem(seen),
    what: `automated snapshots were switched off, which has taken the last one away, and no job has started since ${last[0]?.text('CREATED_TIME')}`,
    quotes: quotesOf(last, jobColumns),
    provisos: provided('nobody has just switched them on again', [ask.schedule]),
  };
}

function openQuestions({ jobs, isOn }: Snapshots): readonly Question[] {
  return [...(jobs === undefined ? [ask.jobs] : []), ...(isOn === undefined ? [ask.schedule] : [])];
}

/** Whether the model would long have started another job, so much time after one. */
function isOverdue({ config, intervalMs }: Snapshots, afterMs: number | undefined): boolean {
  const facts = { onSinceMs: 0, leaderSinceMs: 0, lastStartedMs: 0, lastStartedHereMs: 0, lastFailed: false };
  // A new leader waits a whole interval before its first job, and the job takes a while.
  return (afterMs ?? 0) >= referenceJobRules.jobDueMs(facts, intervalMs, config) + 2 * intervalMs;
}

function ageOf({ nowMs }: Snapshots, row: Row | undefined): number | undefined {
  const ms = row?.moment('CREATED_TIME', 'LastSnapshotTime');
  return ms === undefined ? undefined : nowMs - ms;
}

function lateProblems(seen: Snapshots): readonly Problem[] {
  const ageMs = ageOf(seen, seen.newest ?? seen.status);
  if (ageMs === undefined) return seen.listed?.length === 0 ? [noneProblem(seen)] : [];
  return isOverdue(seen, ageMs) ? [lateProblem(seen, ageMs)] : [];
}

function noneProblem(seen: Snapshots): Problem {
  const { jobs, isOn, steadyMs, intervalMs } = seen;
  const none = { ...schedule, what: leftText(seen) };
  if (jobs !== undefined && isOn === true)
    return { ...none, cause: 'snapshot-overdue', outlook: firstJobOutlook(seen) };
  if (jobs === undefined || steadyMs === undefined || !isOverdue(seen, steadyMs)) {
    const why = `${schedule.why} A new leader may wait for an interval or two before its first job.`;
    const questions = [...openQuestions(seen), ask.frontends];
    return { ...none, why, ...asking(...questions), lookAt: WHETHER_ON };
  }
  return {
    ...offProblem(seen),
    why: `${schedule.why} The leader has been up for ${durationText(steadyMs)}, and has started no job in the last ${durationText(3 * intervalMs)}.`,
    provisos: [...provided('nobody has just switched them on', [ask.schedule]), ...ofInterval(seen)],
  };
}

/** Releases count the interval anew under each leader (snapshots.md#first-job). */
function firstJobOutlook({ config, intervalMs }: Snapshots): Outlook {
  const inMs = config.firstJobAfter === 'firstRound' ? 2 * intervalMs : intervalMs;
  const text = `Snapshots are on, so the next job starts within ${durationText(inMs)}`;
  return config.firstJobAfter === 'on'
    ? passing(`${text}.`, inMs)
    : uncertain(`${text}, unless the leader FE restarts or changes before that.`);
}

function ofInterval({ isIntervalShown, intervalMs }: Snapshots): readonly Proviso[] {
  const questions = isIntervalShown ? [] : [ask.settings(intervalName, 'the interval')];
  return provided(`the interval is ${durationText(intervalMs)}`, questions);
}

function lateProblem(seen: Snapshots, ageMs: number): Problem {
  const { jobs, listed, status, isOn, newest } = seen;
  const interval = durationText(seen.intervalMs);
  const what = `the newest snapshot is ${durationText(ageMs)} old, although one is due every ${interval}${jobs === undefined ? '' : `, and no job has started since ${jobs.at(-1)?.text('CREATED_TIME') ?? 'then'}`}`;
  const late = {
    ...schedule,
    what,
    quotes: quotesOf([newest ?? status ?? []].flat(), 'SNAPSHOT_NAME|CREATED_TIME|LastSnapshotTime'),
    provisos: ofInterval(seen),
  };
  // OFF takes the snapshots away, so that one which is still listed shows that they are on.
  if (jobs === undefined || (isOn === undefined && listed === undefined))
    return { ...late, ...asking(...openQuestions(seen)) };
  const restart =
    'see in fe.log whether the leader FE restarts more often than the interval; if it does not, its scheduler hangs, so restart it';
  const text = 'It ends by itself only if the leader was down or has changed, and now stays for a whole interval.';
  const remedies = advised(restart, 'restart leader');
  return { ...late, cause: 'snapshot-overdue', outlook: uncertain(text), remedies };
}
