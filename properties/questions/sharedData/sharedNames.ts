import { memoized } from '../../../model/util/memo.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import type { SharedDataStep } from '../property.ts';
import * as Jobs from './jobs.ts';

let latest: { readonly step: SharedDataStep; readonly areShared: boolean } | undefined;

/**
 * Whether two snapshots of one name exist or come to exist in the step. A release names them by the wall clock as it is
 * (snapshots.md#interval), so that they share a folder and a row in the view once the clock was set back, and the end
 * of the one is that of the other: nobody can tell what should become of them. It is over when none of them has a
 * folder or may get one. Many properties ask about the same step, so the latest answer is kept.
 *
 * Another system may take the name of a deleted snapshot again, which confuses only while both jobs are shown. The properties
 * about names themselves (S04) go on then.
 */
export function areNamesShared(step: SharedDataStep, clauses: readonly string[]): boolean {
  const { before, after, story, profile } = step;
  if (story.clockBackMs === 0) return false;
  if (profile.measuredBy !== 'wallClock')
    return (showsNameTwice(before.jobs) || showsNameTwice(after.jobs)) && !clauses.includes('S04');
  if (latest?.step !== step) latest = { step, areShared: hasSharedNames(step) };
  return latest.areShared;
}

const showsNameTwice = memoized(
  (jobs: SharedDataView['jobs']) => new Set(jobs.map((row) => row.SNAPSHOT_NAME)).size < jobs.length,
);

function hasSharedNames(step: SharedDataStep): boolean {
  const { before, after, story } = step;
  const known = new Set(story.numbered);
  if (Jobs.newIn(step).some((row) => known.has(row.SNAPSHOT_NAME))) return true;
  return [before, after].some((view) => namesInUse(view).some((name) => Jobs.isNameRepeated(story, name)));
}

function namesInUse({ bucket, jobs }: SharedDataView): readonly string[] {
  const open = jobs.filter((row) => !Jobs.isTerminal(row)).map((row) => row.SNAPSHOT_NAME);
  return [...open, ...bucket.folders.map(({ name }) => name)];
}
