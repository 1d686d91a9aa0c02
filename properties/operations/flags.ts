import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  Faults,
  type Property,
  type Say,
  type Step,
  Tablets,
  type Watcher,
} from '../questions/index.ts';
import { replicaKey } from './results.ts';

/** ADMIN SET REPLICA STATUS (R17; statements.md#admin-set-replica-status). */
export const flagProperties: readonly Property[] = [
  {
    id: 'SQL-13',
    title: 'setting a replica bad takes effect, and setting it ok undoes that',
    clauses: ['R17'],
    basis: convention('the page ADMIN SET REPLICA STATUS', 'a replica can be set bad or ok by hand'),
    level: 'must',
    suite: 'operations',
    needs: ['setReplicaStatus'],
    form: 'eventually',
    start: watchFlags,
  },
];

/** A statement that was carried out, and the tablet that it names as it was and is. */
interface Marking {
  readonly status: string;
  readonly backend: { readonly id: string; readonly name: string };
  readonly before: TabletView;
  readonly after: TabletView;
}

/** Remembers the sound replica that was set bad last, as it was before, while nothing else has happened. */
function watchFlags(): Watcher {
  let spoiled: ReplicaStatusRow | undefined;
  return (step, say) => {
    const marking = markingIn(step);
    const isReading = step.command.do === 'query' || step.command.do.startsWith('show');
    if (marking === undefined) {
      if (!isReading) spoiled = undefined;
      return;
    }
    const was = Tablets.rowOn(marking.before, marking.backend.id);
    if (was === undefined) return void judgeWithoutReplica(step, say, marking);
    if (!mayBeMarkedAgain(say, step, marking)) judgeFlag(say, marking, was, spoiled);
    const isSpoiled = marking.status === 'bad' && Tablets.isComplete(was, marking.before.visibleVersion);
    spoiled = isSpoiled ? was : undefined;
  };
}

const mayBeMarkedAgain = excuses<[Step, Marking]>({
  'a report may have shown that its data is gone': ({ isRunning, ledger }, { status, before, backend }) =>
    isRunning === true && status === 'ok' && Faults.mayBeLost(ledger, before, backend.name),
});

function markingIn(step: Step): Marking | undefined {
  const { command, outcome } = step;
  if (command.do !== 'setReplicaStatus' || outcome.kind !== 'done') return undefined;
  const backend = Cluster.backendNamed(step.before, command.backend);
  const [before, after] = [step.before, step.after].map(
    (seen) => Cluster.tabletsIn(seen, command.table, [command.partition])?.[command.bucket],
  );
  return backend && before && after && { status: command.status.toLowerCase(), backend, before, after };
}

function judgeWithoutReplica(step: Step, say: Say, { backend, before, after }: Marking): void {
  if (step.before.nowMs !== step.after.nowMs) return void say.skipped?.('time has passed meanwhile');
  const isLost = ({ name }: BackendView): boolean => Faults.mayBeLost(step.ledger, before, name);
  if (step.isRunning === true && step.before.backends.some(isLost))
    return void say.skipped?.('a report may have shown that its data is gone');
  say.exercised();
  if (flagsOf(before) !== flagsOf(after))
    about(say, after).violated('no replica, but an effect', `${Tablets.describe(after)} has none on ${backend.name}`);
}

/** What ADMIN SET REPLICA STATUS can change. The rest of a row changes by itself, with each report of a backend. */
function flagsOf({ replicas }: TabletView): string {
  return replicas.map((row) => `${replicaKey(row)} ${row.IsBad} ${row.IsSetBadForce}`).join();
}

function judgeFlag(say: Say, marking: Marking, was: ReplicaStatusRow, spoiled: ReplicaStatusRow | undefined): void {
  const { status, backend, after } = marking;
  const is = Tablets.rowOn(after, backend.id);
  if (is?.ReplicaId !== was.ReplicaId) return void say.skipped?.('the replica has gone meanwhile');
  say.exercised();
  const key = replicaKey(is);
  if (Tablets.isBad(is) !== (status === 'bad'))
    about(say, was).violated('flag not set', `replica ${key} was set ${status}, and IsBad is ${is.IsBad}`);
  if (status === 'bad' && is.Status === 'OK')
    about(say, was).violated('bad, but OK', `replica ${key} was set bad, and its status is OK`);
  if (status === 'ok' && spoiled !== undefined && replicaKey(spoiled) === key && is.Status !== spoiled.Status)
    about(say, was).violated(
      'not what it was',
      `replica ${key} was ${spoiled.Status} and is ${is.Status} after bad and ok`,
    );
}
