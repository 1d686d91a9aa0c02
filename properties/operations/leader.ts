import type { Observation } from '../../adapters/adapter.ts';
import { at } from '../../model/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import { Cluster, Limits, type Property, type Say, Slots, type Step, Tablets } from '../judging/index.ts';

/** What an ordinary restart or another leader leaves as it was (R22). */
export const leaderProperties: readonly Property[] = [
  {
    id: 'CK-13',
    title: 'another leader and a restarted backend find the same tables, backends, replicas, bad marks and slots',
    clauses: ['R12', 'R22', 'R30'],
    level: 'must',
    suite: 'operations',
    needs: [],
    occasions: ['changeLeader', 'restartBackend'],
    form: 'outcome',
    on: ['changeLeader', 'restartBackend'],
    judge: judgeKept,
  },
];

function judgeKept(step: Step, say: Say): void {
  if (step.outcome.kind !== 'done') return;
  say.exercised();
  const event = step.command.do === 'changeLeader' ? 'the leader changed' : 'a backend was restarted';
  const changes = {
    table: changedTable(step),
    backend: changedBackend(step),
    replica: changedReplica(step),
    slots: changedSlots(step),
  };
  for (const [kind, name] of Object.entries(changes))
    if (name !== undefined) say.violated(`${kind} changed`, `${name} is not what it was before ${event}`);
}

function changedTable({ before, after }: Step): string | undefined {
  if (before.tables === after.tables) return undefined;
  const table = [...before.tables, ...after.tables].find(
    ({ name }) => definition(before, name) !== definition(after, name),
  );
  return table && `the table ${table.name}`;
}

function changedBackend({ before, after }: Step): string | undefined {
  return [...before.backends, ...after.backends].find(({ id }) => standing(before, id) !== standing(after, id))?.name;
}

function changedReplica(step: Step): string | undefined {
  for (const index of step.after.touched) {
    const tablet = at(step.before.tablets, index);
    if (tablet === undefined) continue;
    const now = Cluster.tabletWithId(step.after, tablet.tabletId);
    if (now === undefined || now === tablet) continue;
    const changed = tablet.replicas.find((row) => !isKept(step, row, Tablets.rowWithId(now, row.ReplicaId)));
    if (changed !== undefined)
      return `the replica of ${Tablets.describe(tablet)} on ${Cluster.backendName(step.before, changed.BackendId)}`;
  }
  return undefined;
}

/** An unfinished copy may go or stay. Where time passes by itself, the old leader may have ended a task that nobody has seen. */
function isKept({ after, isRunning }: Step, was: ReplicaStatusRow, is: ReplicaStatusRow | undefined): boolean {
  if (is !== undefined && is.Version < was.Version) return false;
  if (after.ended.some((task) => task.TabletId === was.TabletId)) return true;
  if (is !== undefined && Tablets.isBad(was) && !Tablets.isBad(is)) return false;
  if (isRunning === true) return true;
  if (is === undefined) return was.State !== 'NORMAL' || was.Status !== 'OK';
  return (was.State === 'CLONE') === (is.State === 'CLONE');
}

/** A number that was configured may take a round to show, which SL-7 judges. */
function changedSlots({ before, after, ledger }: Step): string | undefined {
  if (Limits.slots(ledger) !== undefined) return undefined;
  const path = before.slots.find(({ BeId, PathHash, TotalSlots }) =>
    after.slots.some((now) => now.BeId === BeId && now.PathHash === PathHash && now.TotalSlots !== TotalSlots),
  );
  return path && `the number of slots of ${Slots.pathName(path)}`;
}

/** What a client has decided about a table. Loads go on meanwhile, so that its versions may be higher. */
function definition(observation: Observation, name: string): string {
  const table = Cluster.table(observation, name);
  const partitions = table?.partitions.map((each) => [each.name, each.replicationNum, each.buckets]);
  return JSON.stringify([table?.replicationNum, table?.writeQuorum, table?.medium, partitions]);
}

function standing(observation: Observation, id: string): string {
  const backend = Cluster.backendWithId(observation, id);
  return JSON.stringify([backend?.name, backend?.decommissioned, backend?.disks.map(({ pathHash }) => pathHash)]);
}
