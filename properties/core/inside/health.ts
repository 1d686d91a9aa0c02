/** The checks `visibility` and `recovery`: what is still wrong with a cluster whose faults have ended. */

import type { Incident, Inventory, ListedLoad, ListedReplica } from '../../../adapters/adapter.ts';
import { quorumSize } from '../../../model/replication/decisions/quorum.ts';
import { countOf, grouped } from '../../../model/util/lists.ts';
import { copyOn, nameOf, type Placed, tabletsIn } from './catalog.ts';
import type { History, Owed } from './history.ts';

/** Something that is not well. */
export interface Symptom extends Incident {
  /** What it is about. One subject may go from one kind to another without ever being well. */
  readonly subject: string;
}

/** All symptoms, causes before their effects: all waits for loads, repairs wait for a schema change that has begun, and one that has not for repairs. */
export function symptomsOf(cluster: Inventory, history: History): readonly Symptom[] {
  const all = tabletsIn(cluster.catalog);
  const hopeless = all.filter((each) => isHopeless(cluster, history, each));
  const isSpoilt = ({ versions }: ListedLoad): boolean =>
    all.some(
      ({ partition }) =>
        versions.some(({ partitionId }) => partitionId === partition.id) && isInSpoiltTable(partition.table.id),
    );
  const isInSpoiltTable = (id: number): boolean => hopeless.some(({ partition }) => partition.table.id === id);
  const running = unpublished(cluster);
  const loads = running.filter((each) => !isSpoilt(each)).map((each) => invisible(cluster, history, each));
  // No client can end a load whose database is dropped, so removals wait for its timeout.
  const isOpen = cluster.catalog.loads.some(({ status }) => status.startsWith('PREPARE'));
  if (isOpen || running.some(isSpoilt)) return loads;
  const curable = all.filter(({ partition }) => !isInSpoiltTable(partition.table.id));
  return [
    ...loads,
    ...lostTasks(cluster, history, curable),
    ...altering(
      cluster,
      history,
      curable.filter(
        ({ partition: { table } }) => table.state !== 'WAITING_STABLE' || history.droppedUnderAlter.has(table.id),
      ),
    ),
    ...curable.flatMap((each) => unhealthy(cluster, history, each) ?? []),
    ...altering(
      cluster,
      history,
      curable.filter(({ partition }) => partition.table.state === 'WAITING_STABLE'),
    ),
    ...(hopeless.length === 0 ? scattered(history, curable) : []),
    ...leftovers(cluster, history),
  ];
}

/** Nobody can repair it: it is written off, or faults have left it no usable copy of its visible version. */
export function isHopeless(cluster: Inventory, history: History, placed: Placed): boolean {
  const { id } = placed.tablet;
  return history.writtenOff.has(id) || (history.wasDamaged(id) && usableCopies(cluster, placed).length === 0);
}

/** The replicas that are not bad and whose backends hold the visible version, whatever the leader has recorded. */
function usableCopies(cluster: Inventory, { partition, tablet: { id, replicas } }: Placed): readonly ListedReplica[] {
  return replicas.filter(
    ({ backendId, isBad }) => !isBad && (copyOn(cluster, backendId, id)?.copy.version ?? 0) >= partition.visibleVersion,
  );
}

/** The symptoms of those tablets that have too few replicas for a query or a load. They name the cause, which the client's error does not. */
export function unfitFor(
  use: 'query' | 'load',
  cluster: Inventory,
  history: History,
  tablets: readonly Placed[],
): readonly Symptom[] {
  const isFit = ({ partition, tablet }: Placed): boolean => {
    const sound = tablet.replicas.filter(({ backendId, isBad }) => !isBad && cluster.members.has(backendId));
    return use === 'query'
      ? sound.some(({ state, version }) => state === 'NORMAL' && version >= partition.visibleVersion)
      : countOf(sound, ({ lastFailedVersion }) => lastFailedVersion < 0) >= quorumOf(partition);
  };
  return tablets.flatMap((each) => (isFit(each) ? [] : (unhealthy(cluster, history, each) ?? [])));
}

function quorumOf({ replicationNum, table }: Placed['partition']): number {
  const named = table.writeQuorum.toUpperCase();
  return quorumSize(replicationNum, named === 'ONE' || named === 'ALL' ? named : 'MAJORITY');
}

/** The committed loads, with those first that wait for no other. */
function unpublished({ catalog }: Inventory): readonly ListedLoad[] {
  const loads = catalog.loads.filter(({ status }) => status === 'COMMITTED');
  const due = loads.flatMap(({ versions }) => versions);
  const waits = ({ versions }: ListedLoad): boolean =>
    versions.some((own) =>
      due.some(({ partitionId, version }) => partitionId === own.partitionId && version < own.version),
    );
  return loads.sort((one, other) => Number(waits(one)) - Number(waits(other)) || one.id - other.id);
}

/** The events that bring a partition back. One that was dropped under a committed load never gets that version. */
const recoveries = ['recycle', 'recoverPartition'];

/** Whether a load has become visible without a partition that has come back since. */
export function wasDroppedUnder({ version }: Owed, { partition }: Placed, history: History): boolean {
  return version > partition.visibleVersion && recoveries.some((each) => history.happened.has(each));
}

function invisible(cluster: Inventory, history: History, { id, label, versions }: ListedLoad): Symptom {
  const due = new Map(versions.map(({ partitionId, version }) => [partitionId, version]));
  const tablets = tabletsIn(cluster.catalog).filter(({ partition }) => due.has(partition.id));
  const lacks = (each: Placed): boolean => lacksQuorum(cluster, history, each, id, due.get(each.partition.id) ?? 0);
  const followsGap = tablets.some(({ partition }) => (due.get(partition.id) ?? 0) > partition.visibleVersion + 1);
  const predatesAlter = tablets
    .flatMap(({ partition }) => partition.shadowTablets)
    .some((each) => !each.replicas.some(({ backendId }) => history.wasStored(id, each.id, backendId)));
  const shown = tablets.find(lacks) ?? tablets[0];
  const state =
    shown === undefined
      ? ''
      : `; ${nameOf(shown)} awaits the version ${due.get(shown.partition.id)} with ${replicasOf(cluster, shown)}`;
  return {
    check: 'visibility',
    subject: `load ${id}`,
    kind: 'never visible',
    ...(shown && { table: shown.partition.table.name }),
    message: `${label} is committed, but not visible${state}`,
    facts: {
      lacksQuorum: tablets.some(lacks),
      droppedUnderLoad: followsGap && recoveries.some((each) => history.happened.has(each)),
      ...(predatesAlter && history.handedOver.has(id) && { handedOverUnderAlter: true }),
    },
  };
}

/** Too few replicas have failed in no version, and have this one or only await its publication. */
function lacksQuorum(
  cluster: Inventory,
  history: History,
  { partition, tablet }: Placed,
  loadId: number,
  version: number,
): boolean {
  const whole = tablet.replicas.filter(({ backendId, lastFailedVersion }) => {
    const held = copyOn(cluster, backendId, tablet.id);
    // A backend that has joined again has another id than the one which is told to publish.
    const awaits = held?.pending.has(loadId) === true && history.wasStored(loadId, tablet.id, backendId);
    return lastFailedVersion < 0 && held !== undefined && held.copy.version + Number(awaits) >= version;
  });
  return whole.length < quorumOf(partition);
}

function unhealthy(cluster: Inventory, history: History, placed: Placed): Symptom | undefined {
  const { partition, tablet } = placed;
  const surplus = tablet.replicas.length - partition.replicationNum;
  const [flaw] = [
    ...tablet.replicas.flatMap((replica) => flawOf(cluster, placed, replica) ?? []).sort(),
    ...(surplus === 0 ? [] : [surplus > 0 ? 'too many replicas' : 'too few replicas']),
  ];
  if (flaw === undefined) return undefined;
  const complete = tablet.replicas.filter(
    ({ version, lastFailedVersion, isBad, backendId }) =>
      version >= partition.visibleVersion && lastFailedVersion < 0 && !isBad && cluster.members.has(backendId),
  );
  return {
    check: 'recovery',
    subject: `tablet ${tablet.id}`,
    kind: 'tablet stays unhealthy',
    table: partition.table.name,
    message: `${nameOf(placed)} should have ${partition.replicationNum} replicas of the version ${partition.visibleVersion}, but has ${replicasOf(cluster, placed)}`,
    facts: {
      flaw,
      place: partition.place,
      isOutOfItsTable:
        partition.place !== 'LIVE' &&
        cluster.catalog.partitions.some(({ table, place }) => table.id === partition.table.id && place === 'LIVE'),
      isColocated: partition.table.group !== '',
      ...colocationFacts(history, placed),
      hasItsNumber: surplus === 0,
      hasSource: complete.length > 0,
      ...sourceFacts(cluster, tablet.id, complete),
      ...(complete.length === 0 && areMarked(usableCopies(cluster, placed)) && { markedSourceUnknown: true }),
      lostVersion:
        ['loseVersion', 'forgetLoads'].some((each) => history.happened.has(each)) && history.wasDamaged(tablet.id),
    },
  };
}

/** A repair that was queued, and has then refused the only source, has another cause than one that was never queued. */
function sourceFacts({ ended }: Inventory, tabletId: number, complete: readonly ListedReplica[]) {
  const leaves = areMarked(complete);
  const isRefused = ended.some(
    ({ TabletId, ErrMsg }) => Number(TabletId) === tabletId && leavingSourceRefused.test(ErrMsg),
  );
  return { onlySourceLeaves: leaves && !isRefused, leavingSourceRefused: leaves && isRefused };
}

function areMarked(replicas: readonly ListedReplica[]): boolean {
  return replicas.length > 0 && replicas.every(({ state }) => state === 'DECOMMISSION');
}

/** On main the message lists each replica with its version, its failed version, two more, its state and that of its backend. */
const leavingSourceRefused = /^unable to find source replica.*:\d+\/-1\/\d+\/\d+:DECOMMISSION:(ALIVE|DECOMM)/;

function flawOf(cluster: Inventory, { partition, tablet }: Placed, replica: ListedReplica): string | undefined {
  const [member, copy] = [cluster.members.get(replica.backendId), copyOn(cluster, replica.backendId, tablet.id)];
  if (member?.isAlive !== true) return 'replica on a lost backend';
  if (replica.isBad) return 'bad replica stays';
  if ((copy?.copy.version ?? 0) < replica.version) return 'loss never noticed';
  if (replica.state !== 'NORMAL') return `replica stays in state ${replica.state}`;
  if (replica.version < partition.visibleVersion || replica.lastFailedVersion > 0) return 'replica lags';
  return member.isDecommissioned ? 'decommission never ends' : undefined;
}

function replicasOf(cluster: Inventory, { tablet }: Placed): string {
  const each = tablet.replicas.map(({ backendId, state, version, lastFailedVersion, isBad }) => {
    const [member, held] = [cluster.members.get(backendId), copyOn(cluster, backendId, tablet.id)?.copy.version];
    const marks = [
      `version ${version}`,
      held !== version && `holds ${held ?? 'nothing'}`,
      lastFailedVersion > 0 && `failed ${lastFailedVersion}`,
      state !== 'NORMAL' && state,
      isBad && 'bad',
      member?.isDecommissioned === true && 'backend decommissioned',
    ];
    return `${member?.name ?? 'a dropped backend'} (${marks.filter(Boolean).join(', ')})`;
  });
  return each.join(', ') || 'none';
}

function symptom(subject: string, kind: string, message: string): Symptom {
  return { check: 'recovery', subject, kind, message };
}

function altering(
  { members }: Inventory,
  { droppedUnderAlter }: History,
  tablets: readonly Placed[],
): readonly Symptom[] {
  const tables = grouped(
    tablets.map(({ partition }) => partition),
    ({ table }) => (table.state === 'NORMAL' ? undefined : table.id),
  );
  return [...tables].map(([id, partitions]) => {
    const [{ table }] = partitions;
    const replicas = partitions.flatMap(({ shadowTablets }) => shadowTablets.flatMap((each) => each.replicas));
    return {
      ...symptom(`table ${id}`, 'alter never ends', `${table.name} is still in the state ${table.state}`),
      table: table.name,
      facts: {
        droppedUnderAlter: droppedUnderAlter.has(id),
        waitsForRepairs: table.state === 'WAITING_STABLE',
        onDroppedBackend: replicas.some(({ backendId }) => !members.has(backendId)),
      },
    };
  });
}

/** The tablets of one bucket of a colocate group belong on the same backends. */
function scattered(history: History, tablets: readonly Placed[]): readonly Symptom[] {
  const buckets = grouped(tablets, ({ partition: { table, place }, tablet }) =>
    table.group === '' || place !== 'LIVE' ? undefined : `bucket ${tablet.bucket} of the group ${table.group}`,
  );
  const backendsOf = ({ tablet }: Placed): string =>
    tablet.replicas
      .map(({ backendId }) => backendId)
      .sort()
      .join();
  return [...buckets]
    .filter(([, members]) => new Set(members.map(backendsOf)).size > 1)
    .map(([bucket, [first]]) => ({
      ...symptom(bucket, 'not colocated', `the tablets of ${bucket} lie on different backends`),
      table: first.partition.table.name,
      facts: colocationFacts(history, first),
    }));
}

function colocationFacts({ colocatedAgain, colocatedAfterResize }: History, { partition: { table } }: Placed) {
  return { colocatedAgain: colocatedAgain.has(table.id), colocatedAfterResize: colocatedAfterResize.has(table.id) };
}

/** No new task is taken for a tablet that is registered. */
function lostTasks({ tasks }: Inventory, { happened }: History, tablets: readonly Placed[]): readonly Symptom[] {
  const lost = tablets.filter(({ tablet }) =>
    tasks.some(({ state, tabletId }) => state === 'lost' && tabletId === tablet.id),
  );
  return lost.map((each) => ({
    ...symptom(
      `task ${each.tablet.id}`,
      'task lost',
      `the scheduler has registered ${nameOf(each)}, but has no task for it`,
    ),
    table: each.partition.table.name,
    facts: { binExpired: happened.has('catalog_trash_expire_second') },
  }));
}

/** A backend whose count never falls to 0 cannot be decommissioned. */
function leftovers({ catalog, members }: Inventory, history: History): readonly Symptom[] {
  // The tablets of a pending job are in the index, but not yet in their table.
  if (catalog.partitions.some(({ table }) => table.state !== 'NORMAL')) return [];
  const replicas = catalog.partitions
    .flatMap((each) => [...each.tablets, ...each.shadowTablets])
    .flatMap((each) => each.replicas);
  return [...members].flatMap(([id, { name, replicaCount }]) => {
    const listed = countOf(replicas, ({ backendId }) => backendId === id);
    const message = `${name} has TabletNum ${replicaCount}, but tables and recycle bin have ${listed} replicas there`;
    const facts = { droppedUnderAlter: history.droppedUnderAlter.size > 0 };
    return replicaCount > listed ? { ...symptom(name, 'replica of no table', message), facts } : [];
  });
}
