import type { Command } from '../../../model/scenario.ts';
import type { SharedDataView } from '../../../model/views/sharedData.ts';
import { type Combinations, wordsFor } from './combinations.ts';

type SharedDataNaming = (command: Command, before: SharedDataView, after: SharedDataView) => void;

/** Notes what the steps of one scenario meet in a cluster with shared data. */
export function sharedDataNaming(met: Combinations): SharedDataNaming {
  const asked = { 'switched on': false, restored: false };
  const faults = { breakStore: false, holdPublish: false };
  return (command, before, after) => {
    const conditions = [...wordsFor(asked), ...conditionsOf(before)];
    const inForce = wordsFor({ ...faults, crashFrontend: !before.isUp });
    if (command.do === 'enableSnapshots' || command.do === 'disableSnapshots')
      asked['switched on'] = command.do === 'enableSnapshots';
    if (command.do === 'restore') asked.restored = true;
    if (command.do === 'breakStore' || command.do === 'holdPublish') faults[command.do] = command.on;
    if (command.do === 'heal') [faults.breakStore, faults.holdPublish] = [false, false];
    const events = [kindOf(command), ...turnsOfJobs(before, after)];
    met.addPairs(events, 'with', conditions);
    met.addPairs([...events, ...conditions], 'while', inForce);
    met.addAmong(conditions);
  };
}

/** What is made, dropped or restored from tells commands of one kind apart. */
function kindOf(command: Command): string {
  if (command.do === 'createObject' || command.do === 'dropObject') return `${command.do} ${command.object.kind}`;
  if (command.do === 'restore') return `restore from ${command.source.from}`;
  return command.do === 'failStore' ? `failStore ${command.request}` : command.do;
}

function conditionsOf({ jobs, snapshots, bucket, catalog }: SharedDataView): readonly string[] {
  const states = new Set(jobs.map(({ STATE }) => STATE));
  return [
    ...[...states].sort().map((state) => `a job ${state}`),
    ...wordsFor({
      'no snapshot': snapshots.length === 0,
      'a folder too many': bucket.folders.length > snapshots.length,
      'a broken folder': bucket.folders.some(({ isIntact }) => !isIntact),
      'a table in the recycle bin': catalog.recycled.length > 0,
    }),
  ];
}

function turnsOfJobs(before: SharedDataView, after: SharedDataView): readonly string[] {
  if (before.jobs === after.jobs) return [];
  const earlier = new Map(before.jobs.map(({ JOB_ID, STATE }) => [JOB_ID, STATE]));
  return after.jobs
    .filter(({ JOB_ID, STATE }) => earlier.get(JOB_ID) !== STATE)
    .map(({ STATE }) => `job becomes ${STATE}`);
}
