import type { BackendView, TabletView, TableView } from '../../adapters/adapter.ts';
import { nearestQuorum, offersQuorum } from '../../model/design.ts';
import { offersTable } from '../../model/replicaGroup.ts';
import type { Command, CommandKind } from '../../model/scenario.ts';
import {
  type Basis,
  Cluster,
  convention,
  excuses,
  Faults,
  hasRoomOnEveryDisk,
  implied,
  Limits,
  Loads,
  mayFailToCreate,
  type Property,
  roomsIn,
  type Say,
  type Step,
  stated,
  Tablets,
} from '../questions/index.ts';

const described = { suite: 'operations', needs: [], form: 'outcome' } as const;

/** Whether nothing stands in the way of a statement, by the kind of that. */
type IsPermitted = (step: Step) => boolean;

/** What the documents allow. Other properties judge loads, reads, decommissions and what is shown. */
const permitted: Readonly<Partial<Record<CommandKind, IsPermitted>>> = {
  createTable: canCreate,
  dropTable: isAtRest,
  alterWriteQuorum: (step) =>
    step.command.do === 'alterWriteQuorum' && isAtRest(step) && offersQuorum(step.profile, step.command.writeQuorum),
  alterReplicationNum: canAlterNumber,
  setReplicaStatus: canMark,
  setConfig: ({ command }) => {
    const slots = Limits.slotsSetBy(command);
    return slots !== undefined && Number.isInteger(slots) && slots >= 2 && slots <= 64;
  },
  repairTable: hasPartitions,
  cancelRepair: (step) => hasPartitions(step) && isHinted(step),
  addBackend: ({ command, before }) =>
    command.do === 'addBackend' && Cluster.backendNamed(before, command.backend) === undefined,
  dropBackend: canDrop,
  beginLoad: canBegin,
  abortLoad: canAbort,
};

const hinting = stated(
  'Set replica priority level',
  'ADMIN REPAIR TABLE gives a hint, and its CANCEL withdraws it',
  'R21',
  'R22',
);
const changingNodes = implied('Automatic replica repair', 'backends are deployed in a cluster and dropped from it');

/** Why a statement must not be refused, by the kind of failure. */
export const basisOfRefusals: Readonly<Record<string, Basis>> = {
  'createTable refused': stated(
    'Overview',
    'a table is created with its replication_num, given as many backends',
    'R01',
  ),
  'alterWriteQuorum refused': stated('Write quorum', 'ALTER TABLE gives an existing table a write_quorum', 'R04'),
  'beginLoad refused': stated(
    'Automatic replica repair',
    'a repair holds up no load whose quorum can still be met',
    'R13',
  ),
  'repairTable refused': hinting,
  'cancelRepair refused': hinting,
  'setConfig refused': stated('Resource control', 'tablet_sched_slot_num_per_path can be raised at run time', 'R30'),
  'addBackend refused': changingNodes,
  'dropBackend refused': changingNodes,
  'older name refused': convention('the page FE Configuration', 'schedule_slot_num_per_path names the same item'),
  'dropTable refused': convention('the page DROP TABLE', 'a table can be dropped'),
  'alterReplicationNum refused': convention('the page ALTER TABLE', 'replication_num can be changed'),
  'setReplicaStatus refused': convention('the page ADMIN SET REPLICA STATUS', 'a replica can be set bad or ok'),
  'abortLoad refused': convention('DatabaseTransactionMgr', 'a load that is not committed can be aborted'),
};

/** Every statement that a system may refuse. */
const statements: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'alterReplicationNum',
  'load',
  'beginLoad',
  'prepareLoad',
  'commitLoad',
  'abortLoad',
  'query',
  'addBackend',
  'dropBackend',
  'decommissionBackend',
  'cancelDecommission',
  'setReplicaStatus',
  'setConfig',
  'repairTable',
  'cancelRepair',
  'showReplicaStatus',
  'showReplicaDistribution',
  'showTablets',
  'showTablet',
  'showStatistic',
  'showProc',
];

/** Properties of refusals: only with cause, and with the cause named (R03, R04, R21). */
export const permissionProperties: readonly Property[] = [
  {
    ...described,
    id: 'RF-3',
    title: 'a statement that the documentation allows is carried out',
    clauses: ['R01', 'R04', 'R21', 'R30'],
    basis: implied('Overview', 'a statement that the page offers can be used'),
    basisOfKinds: basisOfRefusals,
    level: 'must',
    on: statements.filter((kind) => permitted[kind] !== undefined),
    judge: judgePermitted,
  },
  {
    ...described,
    id: 'RF-4',
    title: 'every refusal gives a reason',
    clauses: ['R03', 'R04'],
    basis: convention('ErrorReport', 'every error has a message'),
    level: 'should',
    on: statements,
    judge: judgeReason,
  },
];

/** The frontend carries these out alone, whatever is wrong with backends. */
const needNoBackend: readonly CommandKind[] = [
  'setConfig',
  'repairTable',
  'cancelRepair',
  'setReplicaStatus',
  'addBackend',
  'abortLoad',
];

const isExcused = excuses<[Step]>({
  'the outcome is unknown': ({ outcome }) => outcome.kind === 'indefinite',
  'a fault is in force': meetsFault,
  'a backend may be unable to create replicas': mayFailToCreate,
});

function meetsFault({ command, ledger }: Step): boolean {
  return !Faults.areNone(ledger) && !needNoBackend.includes(command.do);
}

/** Whether nothing forbids the statement, and no fault can stand in its way. */
export function mustBeCarriedOut(step: Step): boolean {
  return permitted[step.command.do]?.(step) === true && !meetsFault(step) && !mayFailToCreate(step);
}

/** Judges that a statement which nothing forbids is accepted. */
export function judgePermitted(step: Step, say: Say): void {
  const { command, outcome } = step;
  const isPermitted = permitted[command.do]?.(step) === true;
  if (!isPermitted || isExcused(say, step)) return;
  say.exercised();
  const isOlderName = command.do === 'setConfig' && !command.name.startsWith('tablet_sched_');
  if (outcome.kind === 'refused')
    say.violated(
      isOlderName ? 'older name refused' : `${command.do} refused`,
      `nothing forbids ${JSON.stringify(command)}, but: ${outcome.message}`,
    );
}

function judgeReason({ command, outcome }: Step, say: Say): void {
  if (outcome.kind !== 'refused') return;
  say.exercised();
  if (outcome.message.trim() === '') say.violated('no reason', `${command.do} was refused without a word`);
}

function tableOf({ command, before }: Step): TableView | undefined {
  return 'table' in command ? Cluster.table(before, command.table) : undefined;
}

/** Neither loads nor a change of its schema keep the table busy. */
function isAtRest(step: Step): boolean {
  const table = tableOf(step);
  const { altering, waiting, inFlight } = step.ledger;
  if (table === undefined || table.altering || altering.has(table.name)) return false;
  return (
    ![...waiting.values()].includes(table.name) && ![...inFlight.values()].some((load) => load.table === table.name)
  );
}

/** The backends that could have a replica of any table; all of them answer. */
function places(step: Step): readonly BackendView[] {
  return roomsIn(step).filter((each) => each.alive && Faults.disksOf(step.ledger, each).every(({ online }) => online));
}

function canCreate(step: Step): boolean {
  const { command, before, profile } = step;
  if (command.do !== 'createTable' || Cluster.table(before, command.table) !== undefined) return false;
  const {
    medium = 'HDD',
    replicationNum,
    writeQuorum = nearestQuorum(profile, 'MAJORITY'),
    buckets,
    partitions,
  } = command;
  const suiting = places(step).filter(({ disks }) => disks.some((disk) => disk.medium === medium));
  return (
    // Other letters may be refused (WQ-15).
    offersQuorum(profile, writeQuorum) &&
    offersTable(profile, command, before.tables.length) &&
    buckets > 0 &&
    partitions.length > 0 &&
    replicationNum > 0 &&
    replicationNum <= suiting.length
  );
}

function canAlterNumber(step: Step): boolean {
  const { command } = step;
  if (command.do !== 'alterReplicationNum' || !isAtRest(step)) return false;
  const { partition, replicationNum } = command;
  const isThere = partition === undefined || Cluster.partition(tableOf(step), partition) !== undefined;
  return isThere && replicationNum > 0 && replicationNum <= places(step).length;
}

function hasPartitions(step: Step): boolean {
  const table = tableOf(step);
  const named = namedBy(step.command);
  return table !== undefined && named.every((name) => Cluster.partition(table, name) !== undefined);
}

/** Whether all that is named, or anything of the table, has a hint that could be withdrawn. */
function isHinted({ command, ledger }: Step): boolean {
  if (command.do !== 'cancelRepair') return false;
  const hinted = (name: string): boolean => ledger.hints.has(Cluster.partitionKey(command.table, name));
  return (
    command.partitions?.every(hinted) ?? [...ledger.hints.keys()].some((key) => key.startsWith(`${command.table}/`))
  );
}

/** Whether the replica that is set bad or ok is there. */
function canMark({ command, before }: Step): boolean {
  if (command.do !== 'setReplicaStatus' || !['bad', 'ok'].includes(command.status)) return false;
  const tablet = Cluster.tabletsIn(before, command.table, [command.partition])?.[command.bucket];
  return Tablets.rowOn(tablet, Cluster.backendNamed(before, command.backend)?.id ?? '') !== undefined;
}

function namedBy(command: Command): readonly string[] {
  return 'partitions' in command ? (command.partitions ?? []) : [];
}

/** Without the backend every tablet is still whole, and there are enough others for all of its replicas. */
function canDrop(step: Step): boolean {
  const { command, before } = step;
  const backend = command.do === 'dropBackend' ? Cluster.backendNamed(before, command.backend) : undefined;
  if (backend === undefined) return false;
  const others = roomsIn(step).filter(({ id, alive }) => alive && id !== backend.id).length;
  return Cluster.allTablets(before).every(
    (tablet) =>
      tablet.replicationNum <= others &&
      isIntact(step, tablet) &&
      (isReplicated(step, tablet) || Tablets.rowOn(tablet, backend.id) === undefined),
  );
}

/** Without FORCE a release goes by the number that the table was created with (statements.md#drops-without-force). */
function isReplicated({ issued, ledger }: Step, { table, replicationNum }: TabletView): boolean {
  return replicationNum > 1 && (issued?.do !== 'dropBackendWithoutForce' || ledger.createdWith?.get(table) !== 1);
}

function canBegin(step: Step): boolean {
  const { command, before, ledger } = step;
  if (command.do !== 'beginLoad' || ledger.labels.has(command.load) || !hasPartitions(step) || !isAtRest(step))
    return false;
  const tablets = Cluster.tabletsIn(before, command.table, command.partitions) ?? [];
  return (
    tablets.length > 0 &&
    before.backends.every((backend) => hasRoomOnEveryDisk(step, backend)) &&
    roomsIn(step).length === before.backends.length &&
    tablets.every((tablet) => isIntact(step, tablet))
  );
}

/** A load that was open when the leader was lost may have ended with it, and a prepared one with its timeout. */
function canAbort({ command, ledger, after }: Step): boolean {
  const load = command.do === 'abortLoad' ? ledger.inFlight.get(command.load) : undefined;
  return load !== undefined && load.sawLeaderChange !== true && !Loads.mayBeExpired(ledger, load, after.nowMs);
}

/** Healthy, and not only in what the system has noticed so far. */
function isIntact({ before, ledger }: Step, tablet: TabletView): boolean {
  return (
    Tablets.isHealthy(tablet, before) &&
    !tablet.replicas.some((row) => Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, row.BackendId)))
  );
}
