import type { Observation } from '../../../adapters/adapter.ts';
import type { Command } from '../../../model/scenario.ts';
import type { Subject } from '../../../properties/questions/index.ts';

/**
 * Follows the jobs that were shown as FINISHED when their leader was lost, while the job before was not yet DELETED. Only after that is
 * FINISHED recorded (snapshots.md#hand-over).
 *
 * @returns to be told of each step; gives all such jobs so far.
 */
export function watchHandOvers(): (before: Observation, command?: Command) => readonly Subject[] {
  const lost: Subject[] = [];
  return ({ sharedData }, command) => {
    const jobs = command?.do === 'crashFrontend' || command?.do === 'changeLeader' ? (sharedData?.jobs ?? []) : [];
    const undeleted = jobs.filter(({ STATE }) => STATE === 'FINISHED' || STATE === 'EXPIRED');
    const [newest, older] = undeleted.toSorted((one, other) => Number(other.JOB_ID) - Number(one.JOB_ID));
    if (newest?.STATE === 'FINISHED' && older !== undefined) lost.push({ job: newest.SNAPSHOT_NAME });
    return lost;
  };
}
