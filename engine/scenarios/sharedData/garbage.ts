import { createObject, restore, setting, snapshotInterval, wait } from '../../../model/commands/script.ts';
import type { Command } from '../../../model/scenario.ts';
import type { ClusterObject } from '../../../model/snapshot/commands.ts';

/** A job is due for so many seconds, and garbage is collected for so many more. */
const seconds = { due: 3, running: 12 };

/**
 * In every second of a job, what it may just have captured becomes garbage and is collected; then its snapshot is restored. Episodes aim at
 * the moments of the reference's jobs, and miss those of a system that is faster or starts at another time.
 *
 * @param turn four turns cover the first job and a later one, each with both kinds of vacuum.
 */
export function garbageDuringJob(turn: number): readonly Command[] {
  const garbage = Array.from({ length: seconds.due + seconds.running }, (_, nth) =>
    secondOfGarbage(nth, turn % 4 >= 2),
  );
  const earlierJob = turn % 2 === 0 ? [] : [wait(seconds.due * 1000), noMoreJobs, untilFinished, jobDue];
  return [
    createObject({ kind: 'database', name: 'd1' }),
    createObject(tableNamed('t1')),
    jobDue,
    { do: 'enableSnapshots', volume: 'v1' },
    ...earlierJob,
    ...garbage.slice(0, seconds.due).flat(),
    noMoreJobs,
    ...garbage.slice(seconds.due).flat(),
    untilFinished,
    restore(),
    { do: 'readTable', table: 't1' },
  ];
}

/**
 * The store breaks ever later in a job, each time for several jobs, while the history keeps only two. What these
 * jobs leave must be deleted all the same, at the latest after OFF.
 */
export function outagesWithShortHistory(): readonly Command[] {
  const outage = (second: number): readonly Command[] => [
    jobDue,
    wait(second * 1000),
    { do: 'breakStore', on: true },
    wait(30_000),
    noMoreJobs,
    { do: 'breakStore', on: false },
    untilFinished,
  ];
  return [
    createObject({ kind: 'database', name: 'd1' }),
    createObject(tableNamed('t1')),
    setting('max_historical_automated_cluster_snapshot_jobs', 2),
    { do: 'enableSnapshots', volume: 'v1' },
    ...Array.from({ length: seconds.running }, (_, nth) => outage(2 * nth + 1)).flat(),
    ...untilDeleted,
    { do: 'disableSnapshots' },
    ...untilDeleted,
  ];
}

const jobDue = snapshotInterval(1);
const noMoreJobs = snapshotInterval(600);
const untilFinished = wait(60_000);
const untilDeleted = [wait(70_000), wait(200_000)];

/** A version of t1 and a whole table last for one second, so that no earlier snapshot protects them. */
function secondOfGarbage(nth: number, full: boolean): readonly Command[] {
  const name = `t${nth + 2}`;
  return [
    { do: 'writeTable', table: 't1', load: `l${2 * nth + 1}` },
    { do: 'vacuum', full },
    createObject(tableNamed(name)),
    { do: 'writeTable', table: name, load: `l${2 * nth + 2}` },
    wait(1_000),
    { do: 'dropObject', object: tableNamed(name) },
    { do: 'eraseRecycleBin' },
  ];
}

function tableNamed(name: string): ClusterObject {
  return { kind: 'table', name, database: 'd1' };
}
