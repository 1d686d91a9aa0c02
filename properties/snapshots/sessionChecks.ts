import type { Profile } from '../../model/profile.ts';
import { EPOCH_MS, time } from '../../model/views/columns.ts';
import {
  type Answer,
  eachAnswer,
  hasAllRows,
  hasColumns,
  isElided,
  type SessionCheck,
  type Shown,
  shownRows,
} from '../operations/index.ts';
import type { Say } from '../questions/index.ts';

const UNFINISHED = ['INITIALIZING', 'SNAPSHOTING', 'UPLOADING'];
const HAS_FINISHED = ['FINISHED', 'EXPIRED', 'DELETED'];

/** Time zones are whole quarters of an hour apart. */
const ZONE_STEP_MS = 15 * 60_000;
const FARTHEST_ZONE_MS = 14 * 3_600_000;

const wholeName = /automated_cluster_snapshot_(\d{13})(?!\d)/;

/** What the two views of snapshots prove by themselves (S04 to S09). */
export const snapshotSessionChecks: readonly SessionCheck[] = [
  eachAnswer('SJ-2', 'snapshotJobs', judgeUnfinished),
  eachRow('SJ-4', 'snapshotJobs', judgeFinishTime),
  eachRow('SJ-5', 'snapshotJobs', judgeOrderOfTimes),
  eachRow('SJ-6', 'snapshotJobs', judgeReason),
  eachAnswer('SN-4', 'snapshotJobs', judgeFinished),
  { property: 'SN-6', judge: judgeListed },
  eachRow('SN-7', 'snapshots', judgeJournalIds),
  eachRow('SN-16', 'snapshotJobs', judgeName),
  eachRow('SN-16', 'snapshots', judgeName),
  eachAnswer('SN-17', 'snapshotJobs', judgeRepeatedNames),
  eachRow('SP-1', 'snapshots', judgePath),
];

function eachRow(
  property: string,
  subject: Answer['subject'],
  judge: (row: Shown, say: Say, answer: Answer) => void,
): SessionCheck {
  return eachAnswer(property, subject, (answer, rows, say) => {
    for (const row of rows) judge(row, say, answer);
  });
}

function describe(row: Shown): string {
  const [id, name] = [row.cell('JOB_ID'), row.cell('SNAPSHOT_NAME')];
  return id === '' ? name || 'a job' : `job ${id}${name === '' ? '' : ` (${name})`}`;
}

/** The jobs in these states, each once. Snapshots that were made by hand, as some editions allow, are outside of the promises. */
function jobsIn(rows: readonly Shown[], states: readonly string[]): readonly string[] {
  const isAutomated = (row: Shown): boolean => /^(?:automated_|$)/.test(row.cell('SNAPSHOT_NAME'));
  return [...new Set(rows.filter((row) => states.includes(row.cell('STATE')) && isAutomated(row)).map(describe))];
}

/** Milliseconds since 1970, in the unknown zone of the session. Null: it has not come, which some print as the start of 1970. */
function momentIn(row: Shown, column: string, answer: Answer): number | null | undefined {
  if (!hasColumns(answer, column)) return undefined;
  const moment = row.cell(column) === '' ? null : time.decode(row.cell(column))?.value;
  if (typeof moment !== 'number') return moment;
  return EPOCH_MS + moment <= FARTHEST_ZONE_MS ? null : EPOCH_MS + moment;
}

function judgeUnfinished(_answer: Answer, rows: readonly Shown[], say: Say, { jobAtOff }: Profile): void {
  const unfinished = jobsIn(rows, UNFINISHED);
  if (unfinished.length === 0) return;
  if (jobAtOff === 'losesVolume')
    return void say.skipped?.('this release may never end a job that has lost its volume');
  say.exercised();
  if (unfinished.length > 1)
    say.violated('two jobs at once', `${unfinished.slice(0, 2).join(' and ')} are under way at once`);
}

/** Two may be finished during the hand-over. */
function judgeFinished(_answer: Answer, rows: readonly Shown[], say: Say): void {
  const finished = jobsIn(rows, ['FINISHED']);
  if (finished.length > 0) say.exercised();
  if (finished.length > 2)
    say.violated(
      'superseded stays finished',
      `${finished.length} jobs are FINISHED at once, among them ${finished[0]}`,
    );
}

function judgeFinishTime(row: Shown, say: Say, answer: Answer): void {
  const [state, finished] = [row.cell('STATE'), momentIn(row, 'FINISHED_TIME', answer)];
  if (finished === undefined || ![...UNFINISHED, ...HAS_FINISHED].includes(state)) return;
  say.exercised();
  if (finished === null && HAS_FINISHED.includes(state))
    say.violated('no finish time', `${describe(row)} is ${state}, but has no FINISHED_TIME`);
  if (finished !== null && UNFINISHED.includes(state))
    say.violated('finish time too early', `${describe(row)} is ${state}, but has a FINISHED_TIME`);
}

function judgeOrderOfTimes(row: Shown, say: Say, answer: Answer): void {
  const [created, finished] = [momentIn(row, 'CREATED_TIME', answer), momentIn(row, 'FINISHED_TIME', answer)];
  if (typeof created !== 'number' || typeof finished !== 'number') return;
  say.exercised();
  if (finished < created) say.violated('finished before created', `${describe(row)} finished before it was created`);
}

function judgeReason(row: Shown, say: Say, answer: Answer): void {
  const [state, message] = [row.cell('STATE'), row.cell('ERROR_MESSAGE').trim()];
  if (!hasColumns(answer, 'ERROR_MESSAGE') || ![...UNFINISHED, ...HAS_FINISHED, 'ERROR'].includes(state)) return;
  if (answer.isCopied && isElided(message)) return void say.skipped?.('the message was left out');
  say.exercised();
  if (state !== 'ERROR' && message !== '')
    say.violated('reason without a failure', `${describe(row)} is ${state}, but has an error message`);
  // In a text that is cut off, the message may have stood in the next line.
  if (state === 'ERROR' && message === '' && hasAllRows(answer))
    say.violated('failed without a reason', `${describe(row)} is ERROR`);
}

/**
 * Nothing becomes of a job that is deleted or has failed. Only the answer right before a listing is surely older than it: in a mail
 * the later part stands on top.
 */
function judgeListed(session: readonly Answer[], sayOf: (answer: Answer) => Say): void {
  session.forEach((answer, nth) => {
    const jobs = session[nth - 1];
    if (answer.subject !== 'snapshots' || jobs?.subject !== 'snapshotJobs') return;
    const states = new Map(shownRows(jobs.result).map((row) => [row.cell('SNAPSHOT_NAME'), row.cell('STATE')]));
    for (const name of shownRows(answer.result).map((row) => row.cell('SNAPSHOT_NAME'))) {
      const state = states.get(name);
      if (state === undefined || !wholeName.test(name)) continue;
      sayOf(answer).exercised();
      if (state === 'ERROR' || state === 'DELETED')
        sayOf(answer).violated('listed though not there', `${name} is listed, but its job was ${state} before`);
    }
  });
}

function judgeJournalIds(row: Shown, say: Say): void {
  const ids = [row.cell('FE_JOURNAL_ID'), row.cell('STARMGR_JOURNAL_ID')].filter((id) => /^-?\d+$/.test(id));
  if (ids.length > 0) say.exercised();
  if (ids.some((id) => Number(id) <= 0))
    say.violated('no journal id', `${describe(row)} is listed with the journal ids ${ids.join(' and ')}`);
}

function judgeName(row: Shown, say: Say, answer: Answer): void {
  const name = row.cell('SNAPSHOT_NAME');
  const [, digits] = wholeName.exec(name) ?? [];
  const created = momentIn(row, 'CREATED_TIME', answer);
  if (digits === undefined && hasAllRows(answer) && /^automated_cluster_snapshot_\d+$/.test(name)) {
    say.exercised();
    say.violated('malformed name', `${name} is not automated_cluster_snapshot_ and a time in milliseconds`);
  }
  if (digits === undefined || typeof created !== 'number') return;
  say.exercised();
  const apartMs = Math.abs(created - Math.floor(Number(digits) / 1000) * 1000);
  if (apartMs % ZONE_STEP_MS !== 0 || apartMs > FARTHEST_ZONE_MS)
    say.violated('time of the name', `${name} does not carry its CREATED_TIME, in whatever time zone`);
}

function judgeRepeatedNames(_answer: Answer, rows: readonly Shown[], say: Say, { measuredBy }: Profile): void {
  if (measuredBy === 'wallClock')
    return void say.skipped?.('this release names by a clock that may have been set back');
  const owners = new Map<string, string>();
  for (const row of rows) {
    const [name, id] = [row.cell('SNAPSHOT_NAME'), row.cell('JOB_ID')];
    if (!wholeName.test(name) || !/^\d+$/.test(id)) continue;
    if (owners.size > 0) say.exercised();
    const owner = owners.get(name) ?? id;
    owners.set(name, owner);
    if (owner !== id) say.violated('name used twice', `jobs ${owner} and ${id} both make ${name}`);
  }
}

/** People mask the location, so that only the end of a path is judged. */
function judgePath(row: Shown, say: Say): void {
  const [name, path] = [row.cell('SNAPSHOT_NAME'), row.cell('STORAGE_PATH')];
  const found = wholeName.exec(path);
  if (found === null || !wholeName.test(name)) return;
  say.exercised();
  const folder = path.slice(0, found.index);
  if (found[0] !== name) say.violated('wrong path', `${name} has the path of another snapshot, ${found[0]}`);
  else if (!folder.endsWith('/meta/image/') && !isElided(folder))
    say.violated('wrong path', `the path of ${name} does not lead through meta/image`);
}
