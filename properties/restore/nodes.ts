import type { Restore, RestoredVolume } from '../../model/snapshot/commands.ts';
import { memoized } from '../../model/util/memo.ts';
import type { VolumeView } from '../../model/views/sharedData.ts';
import {
  convention,
  Folders,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import { movedBy } from '../snapshots/differences.ts';
import { restoreToJudge } from '../snapshots/endedRestore.ts';

const described = { of: 'sharedData', level: 'must', suite: 'restore', needs: [], form: 'step' } as const;

/** Nodes and volumes after a restore (S14 to S16; restore.md#nodes-and-volumes). */
export const restoreNodeProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'RS-10',
    conclusive: true,
    title:
      'a restored cluster has the leader and the frontends that the restore file lists, or only the leader if the file lists none',
    clauses: ['S14'],
    basis: stated(
      'Appendix',
      'the file lists the other FEs; without the section there is only the leader',
      'S14',
      'S16',
    ),
    judge: judgeFrontends,
  },
  {
    ...described,
    id: 'RS-11',
    conclusive: true,
    title:
      'a restored cluster has the compute nodes that the restore file lists, or those of the snapshot if the file has no such section',
    clauses: ['S15'],
    basis: stated(
      'Appendix',
      'the file lists the compute nodes; without the section they stay those of the original',
      'S15',
      'S16',
    ),
    judge: judgeComputeNodes,
  },
  {
    ...described,
    id: 'RS-12',
    conclusive: true,
    title: 'after a restore, the volumes and their tables are at the locations that the restore file gives',
    clauses: ['S16'],
    basis: stated('Restore the cluster', 'the storage volumes are configured anew as the file says', 'S16'),
    judge: judgeVolumes,
  },
  {
    ...described,
    id: 'RS-16',
    title: 'the restore probe answers finished only once the nodes and volumes are in their final state',
    clauses: ['S12'],
    basis: convention('RestoreClusterSnapshotMgr', 'an FE can be asked whether its restore is over'),
    level: 'should',
    form: 'eventually',
    start: watchProbe,
  },
];

const PROBE_BOUND_MS = 600_000;

function judgeFrontends(step: SharedDataStep, say: Say): void {
  const restoration = restoreToJudge(step, say)?.restoration;
  if (restoration === undefined) return;
  say.exercised();
  const leaders = step.after.frontends.filter(({ role }) => role === 'leader');
  if (leaders.length !== 1) say.violated('not one leader', `after the restore there are ${leaders.length} leaders`);
  const is = step.after.frontends.filter(({ role }) => role !== 'leader').map(({ host, role }) => `${host} (${role})`);
  const wanted = (restoration.command.frontends ?? []).map(({ host, type }) => `${host} (${type ?? 'follower'})`);
  if (sorted(is) !== sorted(wanted))
    say.violated('other frontends', `besides the leader there are ${said(is)}, but there should be ${said(wanted)}`);
}

function judgeComputeNodes(step: SharedDataStep, say: Say): void {
  const ended = restoreToJudge(step, say);
  if (ended === undefined) return;
  const listed = ended.restoration.command.computeNodes;
  const wanted = listed === undefined ? ended.moments.map((moment) => moment.computeNodes) : [listed];
  say.exercised();
  const { computeNodes: is } = step.after;
  if (!wanted.some((nodes) => sorted(nodes) === sorted(is)))
    say.violated('other compute nodes', `there are ${said(is)}, but there should be ${said(wanted[0] ?? [])}`);
}

function judgeVolumes(step: SharedDataStep, say: Say): void {
  const ended = restoreToJudge(step, say);
  if (ended === undefined) return;
  say.exercised();
  const { volumes: is, tables } = step.after.catalog;
  const wanted = ended.moments.map(({ catalog }) =>
    [...catalog.volumes, ...madeByFile(is, catalog.volumes, ended.volumes)].map((volume) =>
      movedVolume(volume, ended.volumes),
    ),
  );
  if (!wanted.some((volumes) => sorted(volumes) === sorted(is.map(shownVolume))))
    say.violated(
      'other volumes',
      `the volumes are ${said(is.map(shownVolume))}, but should be ${said(wanted[0] ?? [])}`,
    );
  for (const { name, volume, path } of tables) {
    const location = is.find((other) => other.name === volume)?.location;
    const isListed = ended.volumes.some((other) => other.name === volume);
    if (isListed && location !== undefined && !Folders.normalised(path).startsWith(`${Folders.normalised(location)}/`))
      say.violated('table left behind', `${name} is on ${volume} at ${location}, but its path is ${path}`);
  }
}

/** The file should name only volumes of the original cluster. Another one need not be made, but if it is, it lies where the file says. */
function madeByFile(
  is: readonly VolumeView[],
  captured: readonly VolumeView[],
  listed: readonly RestoredVolume[],
): readonly VolumeView[] {
  return is.filter(
    ({ name }) => listed.some((other) => other.name === name) && !captured.some((other) => other.name === name),
  );
}

function movedVolume(volume: VolumeView, listed: readonly RestoredVolume[]): string {
  const to = movedBy(listed, [volume]).get(volume.name)?.to;
  return shownVolume(to === undefined ? volume : { ...volume, location: to });
}

function shownVolume({ name, location, isDefault, comment }: VolumeView): string {
  return `${name} at ${Folders.normalised(location)}${isDefault ? ' (default)' : ''} '${comment}'`;
}

function sorted(values: readonly string[]): string {
  return JSON.stringify([...values].sort());
}

function said(values: readonly string[]): string {
  return values.length === 0 ? 'none' : values.join(', ');
}

function watchProbe(): Watcher<SharedDataStep> {
  let sinceMs: number | undefined;
  let finished: string | undefined;
  return (step, say) => {
    const { command, after, afterMs } = step;
    if (!after.isUp) {
      judgeKilled(step, say);
      sinceMs = undefined;
      finished = undefined;
      return;
    }
    const nodes = nodesOf(step);
    if (command.do === 'restore' || command.do === 'changeLeader' || changesNodesOrVolumes(command.do))
      finished = undefined;
    if (finished !== undefined && finished !== nodes)
      say.violated('finished too early', 'the probe had answered finished when nodes or volumes still changed');
    if (after.restoreState === 'finished') {
      if (command.do === 'restore') say.exercised();
      finished = nodes;
      sinceMs = undefined;
      judgeUnfinished(step, say);
      return;
    }
    sinceMs ??= afterMs;
    if (afterMs - sinceMs > PROBE_BOUND_MS) say.violated('restoring for ever', 'the probe still answers restoring');
    if (step.story.restoration === undefined && !step.story.unsettled && command.do !== 'restore')
      say.violated('restoring without a restore', 'the probe answers restoring on a cluster that was never restored');
  };
}

/** The last answer before the FE was killed, when it had come so far that it answered. */
function judgeKilled({ command, before, after }: SharedDataStep, say: Say): void {
  if (command.do !== 'restore' || command.killedAfter === undefined || after.restoreState !== 'finished') return;
  const hasAnswered =
    JSON.stringify(after.frontends) !== JSON.stringify(before.frontends) ||
    JSON.stringify(before.jobs) !== JSON.stringify(after.jobs);
  if (hasAnswered && !hasNodesOf(after, command))
    say.violated('finished too early', 'the probe had answered finished before the nodes of the file were there');
}

/** What the file asks for must be done by then. */
function judgeUnfinished(step: SharedDataStep, say: Say): void {
  const restoration = restoreToJudge(step, say)?.restoration;
  if (restoration !== undefined && !hasNodesOf(step.after, restoration.command))
    say.violated('finished too early', 'the probe answers finished before the nodes of the file are there');
}

function hasNodesOf(view: SharedDataStep['after'], { frontends = [], computeNodes = [] }: Restore): boolean {
  const hasFrontends = frontends.every(({ host }) => view.frontends.some((other) => other.host === host));
  return hasFrontends && computeNodes.every((node) => view.computeNodes.includes(node));
}

function changesNodesOrVolumes(kind: SharedDataStep['command']['do']): boolean {
  return ['createVolume', 'dropVolume', 'alterVolume', 'setDefaultVolume', 'addNode'].includes(kind);
}

function nodesOf({ after }: SharedDataStep): string {
  return printed(after.frontends) + printed(after.computeNodes) + printed(after.catalog.volumes);
}

const printed = memoized((list: readonly unknown[]) => JSON.stringify(list));
