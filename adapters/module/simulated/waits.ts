/** Lets time pass until a change that the system's own timers make, so that the next command meets their work halfway. */
import type { WireShown, WireTask } from '../../stdio/wireTypes.ts';
import type { Runner } from './runner.ts';

/**
 * Fires timers until they have changed what the system shows so many times, or until that time.
 *
 * @param onChange told of what is shown after each change.
 * @returns whether the last of those changes has come.
 */
export async function passChanges(
  runner: Runner,
  look: () => Promise<WireShown>,
  { changes, untilMs }: { readonly changes: number; readonly untilMs: number },
  onChange: (shown: WireShown) => void,
): Promise<boolean> {
  let gist = gistOf(await look());
  for (let left = changes; left > 0;) {
    if (!(await runner.passOne(untilMs))) return false;
    const shown = await look();
    const earlier = gist;
    gist = gistOf(shown);
    if (gist === earlier) continue;
    onChange(shown);
    left -= 1;
  }
  return true;
}

/** What counts as a change: not the times, counters and statistics that each round of a scheduler renews. */
function gistOf(shown: WireShown): string {
  if ('sharedData' in shown) {
    const { jobs, snapshots, bucket, isUp } = shown.sharedData;
    const folders = bucket.folders.map(({ name, files, isIntact }) => [name, files.length, isIntact]);
    return JSON.stringify([isUp, jobs.map(({ JOB_ID, STATE }) => [JOB_ID, STATE]), snapshots.length, folders]);
  }
  const { backends, tables, pending, running, slots } = shown;
  const tasks = [...pending, ...running].map(({ TabletId, State }: WireTask) => [TabletId, State]);
  return JSON.stringify([backends.map(({ alive }) => alive), tables, tasks, slots]);
}
