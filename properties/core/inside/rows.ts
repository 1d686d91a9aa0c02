/** The checks `rows` and `credit`, which hold after every command. */

import type { Catalog, HeldCopy, Incident, Inventory, ListedReplica, Member } from '../../../adapters/adapter.ts';
import { countOf } from '../../../model/util/lists.ts';
import { copyOn, nameOf, type Placed, tabletsIn } from './catalog.ts';
import type { History, Owed, Threats } from './history.ts';

/** Holds each tablet against what its backends have. One that fails, or whose rows a fault has destroyed, is written off. */
export function auditTablets(cluster: Inventory, history: History): readonly Incident[] {
  return tabletsIn(cluster.catalog).flatMap((placed) => {
    const { id } = placed.tablet;
    if (history.writtenOff.has(id)) return [];
    const { isLost, incident } = examined(cluster, history, placed);
    if (isLost || incident !== undefined) history.writtenOff.add(id);
    if (incident !== undefined) history.failed.add(id);
    if (history.damaged.has(id) && !dependsOnClone(cluster, history, placed)) forgetKnownDamage(history, placed);
    history.threats.set(id, threatsTo(cluster, history, placed));
    return incident === undefined ? [] : { ...incident, table: placed.partition.table.name };
  });
}

/** What is still wrong with the tablets that have failed. */
export function lastingFailures(cluster: Inventory, history: History): readonly Incident[] {
  const failed = tabletsIn(cluster.catalog).filter(({ tablet }) => history.failed.has(tablet.id));
  return failed.flatMap((placed) => examined(cluster, history, placed).incident ?? []);
}

function examined(cluster: Inventory, history: History, placed: Placed) {
  const [{ id, replicas }, owed] = [placed.tablet, history.owedBy(placed)];
  const lost = owed.find((each) => !replicas.some(({ backendId }) => keeps(copyOn(cluster, backendId, id), each)));
  const incident =
    lost === undefined ? wrongCredit(cluster, history, placed, owed) : lossOf(cluster, history, placed, lost);
  return { isLost: lost !== undefined, incident };
}

/** A load that was answered as committed stays so, and only a command takes a partition out of its table. */
export function auditCatalog(catalog: Catalog, history: History, kept: Catalog['partitions']): readonly Incident[] {
  const committed = new Set(history.committed.map(({ label }) => label));
  const undone = catalog.loads.filter(
    ({ id, status }) =>
      !['COMMITTED', 'VISIBLE'].includes(status) &&
      history.committed.some((each) => each.id === id) &&
      catalog.partitions.some((each) => each.place !== 'ERASED' && history.hasWritten(id, each.id)),
  );
  for (const { id } of undone) history.forget(id);
  const forgotten = [
    ...[...history.acknowledged].filter((label) => !committed.has(label)),
    ...undone.map(({ label }) => label),
  ];
  history.acknowledged.clear();
  const now = new Map(
    catalog.partitions.flatMap(({ id, place, visibleVersion }) =>
      place === 'LIVE' ? [[id, visibleVersion] as const] : [],
    ),
  );
  const shrunk = kept.filter(
    ({ id, place, visibleVersion }) => place === 'LIVE' && (now.get(id) ?? 1) < visibleVersion,
  );
  return [
    ...halfCommitted(catalog, history),
    ...recoveredTooLate(catalog, history, kept),
    ...leftOut(catalog, history),
    ...forgotten.map(
      (label): Incident => ({
        check: 'rows',
        kind: 'commit undone',
        message: `${label} was committed, but the leader does not have it so`,
      }),
    ),
    ...shrunk.map(
      ({ id, table, name, visibleVersion }): Incident => ({
        check: 'rows',
        kind: now.has(id) ? 'visible version fell' : 'partition vanished',
        message: `${table.name}.${name} had the visible version ${visibleVersion}, and ${now.has(id) ? `now has ${now.get(id)}` : 'is gone'}`,
      }),
    ),
  ];
}

/** The leader takes the tablets of such a partition for strays, and has them deleted. */
function recoveredTooLate(
  { partitions }: Catalog,
  history: History,
  before: Catalog['partitions'],
): readonly Incident[] {
  const erased = new Set(before.flatMap(({ id, place }) => (place === 'ERASED' ? [id] : [])));
  const back = partitions.filter(({ id, place }) => place === 'LIVE' && erased.has(id));
  for (const { id } of back) history.recoveredAfterErasure.add(id);
  return back.map(({ table, name }) => ({
    check: 'rows',
    kind: 'erased partition recovered',
    table: table.name,
    message: `${table.name}.${name} is back in its table, although the recycle bin had given up its tablets`,
    facts: { recoveredAfterErasure: true },
  }));
}

/** The versions that such a load has got may be given out again, so its tablets are written off. */
function halfCommitted(catalog: Catalog, history: History): readonly Incident[] {
  const loads = history.committed.filter(
    ({ id, versions }) => !history.halfCommitted.has(id) && versions.some(({ version }) => version < 0),
  );
  const live = new Set(catalog.partitions.flatMap(({ id, place }) => (place === 'LIVE' ? [id] : [])));
  return loads.map(({ id, label, versions }) => {
    history.halfCommitted.add(id);
    for (const { tablet } of tabletsIn(catalog).filter(({ partition }) => history.hasWritten(id, partition.id))) {
      history.writtenOff.add(tablet.id);
      history.failed.add(tablet.id);
    }
    // A known bug is recognised by this kind alone, so a commit that has failed otherwise gets another one.
    const hasLostPartition = history.prepared.has(label) && versions.some(({ partitionId }) => !live.has(partitionId));
    return {
      check: 'rows',
      kind: hasLostPartition ? 'commit half done' : 'commit without a version',
      message: `${label} is committed, but has no version for one of its partitions`,
    };
  });
}

/** A commit rightly leaves out a partition that lies in the recycle bin. */
function leftOut(catalog: Catalog, history: History): readonly Incident[] {
  if ([...history.happened].some((each) => /^(recycle|recover(Partition)?$|statement)/.test(each))) return [];
  return tabletsIn(catalog).flatMap((placed) => {
    const isJudged = placed.partition.place === 'LIVE' && !history.writtenOff.has(placed.tablet.id);
    const load = isJudged ? history.leftOutBy(placed) : undefined;
    if (load === undefined) return [];
    history.writtenOff.add(placed.tablet.id);
    return {
      check: 'rows',
      kind: 'rows left out of a commit',
      message: `${load.label} is ${load.status}, but its rows in ${nameOf(placed)} have no version`,
    };
  });
}

/** Whether a query of the copy can find these rows. */
function holds(copy: HeldCopy | undefined, { version, rows }: Owed): boolean {
  const rowset = copy?.copy.rowsets.find(({ first, last }) => first <= version && version <= last);
  return rowset !== undefined && rows.every((row) => rowset.loads.includes(row));
}

function keeps(copy: HeldCopy | undefined, owed: Owed): boolean {
  return holds(copy, owed) || copy?.pending.has(owed.load.id) === true;
}

/** Undefined if a fault may be to blame. */
function lossOf(cluster: Inventory, history: History, placed: Placed, lost: Owed): Incident | undefined {
  const { id, replicas } = placed.tablet;
  if (history.damaged.has(id) || history.wasStruck(lost.load.id, id)) return undefined;
  const others = [...cluster.members].filter(([backendId]) => keeps(copyOn(cluster, backendId, id), lost));
  const where =
    others.length === 0
      ? 'no backend has them'
      : `only ${others.map(([, { name }]) => name).join(', ')} has them, without a replica`;
  const credited = replicas.filter(({ version }) => version >= lost.version);
  const threats = [history.threats.get(id) ?? {}, threatsTo(cluster, history, placed)].flatMap(Object.entries<boolean>);
  return {
    check: 'rows',
    kind: others.length === 0 ? 'last copy dropped' : 'last copy removed',
    message: `${lost.load.label} is ${lost.load.status}, and no fault has hit its rows in ${nameOf(placed)}, but ${where}`,
    facts: { ...factsOf(history, placed, credited, lost), ...Object.fromEntries(threats.filter(([, isSo]) => isSo)) },
  };
}

function wrongCredit(
  cluster: Inventory,
  history: History,
  placed: Placed,
  owed: readonly Owed[],
): Incident | undefined {
  const { id, replicas } = placed.tablet;
  for (const replica of replicas) {
    const [member, copy] = [cluster.members.get(replica.backendId), copyOn(cluster, replica.backendId, id)];
    if (member === undefined || replica.isBad || history.damaged.get(id)?.has(replica.backendId) === true) continue;
    const lacking = owed.find((each) => each.version <= replica.version && !holds(copy, each));
    if (lacking === undefined) continue;
    const truth =
      copy === undefined
        ? 'has no data of that tablet'
        : `has the version ${copy.copy.version}, without the rows of ${lacking.load.label}`;
    return {
      check: 'credit',
      kind: copy === undefined ? 'replica without data' : 'credited with a load that it lacks',
      message: `the ${replica.state} replica of ${nameOf(placed)} on ${member.name} is recorded with the version ${replica.version}, but ${member.name} ${truth}`,
      facts: {
        state: replica.state,
        ...factsOf(history, placed, [replica], lacking),
        isUnpublished: keeps(copy, lacking),
      },
    };
  }
  return undefined;
}

/** @param credited the replicas that are recorded with the load, and lack it */
function factsOf(history: History, { partition, tablet }: Placed, credited: readonly ListedReplica[], { load }: Owed) {
  const isWriter = (each: ListedReplica): boolean =>
    history.wasStored(load.id, tablet.id, each.backendId) && !history.isNewcomer(load.id, each);
  return {
    isCredited: credited.length > 0,
    wasStoredThere: credited.some(({ backendId }) => history.wasStored(load.id, tablet.id, backendId)),
    isSuccessor: credited.some((each) => history.isSuccessor(load.id, tablet.id, each)),
    forcedUnderLoad:
      load.status === 'COMMITTED' && history.happened.has('tablet_sched_always_force_decommission_replica'),
    wasCrowded: history.threats.get(tablet.id)?.wasCrowded === true,
    wasCloning: credited.some((each) => history.wasCloning(load.id, each)),
    wasReplayed: history.replayed.has(load.id),
    wasPrepared: history.prepared.has(load.label),
    // A new leader forgets who has written a load, which does no harm where every replica has.
    outlivedItsLeader: history.handedOver.has(load.id) && !tablet.replicas.every(isWriter),
    overtookDrop: credited.some((each) => history.mayHaveOvertakenDrop(tablet.id, each)),
    isRevived: credited.some((each) => history.isRevived(tablet.id, each)),
    ...(history.recoveredAfterErasure.has(partition.id) && { recoveredAfterErasure: true }),
  };
}

function threatsTo(cluster: Inventory, history: History, placed: Placed): Threats {
  const { id, replicas } = placed.tablet;
  const unpublished = history.owedBy(placed).filter(({ load }) => load.status === 'COMMITTED');
  // Until the publication nobody is credited, and a commit has counted the replicas that it has not marked as failed.
  const counted = replicas.filter(({ lastFailedVersion }) => lastFailedVersion < 0);
  const isMistaken = (replica: ListedReplica, owed: Owed): boolean =>
    history.isSuccessor(owed.load.id, id, replica) && !keeps(copyOn(cluster, replica.backendId, id), owed);
  return {
    wasCrowded: isCrowded(cluster, placed),
    isRevived: counted.some((each) => history.isRevived(id, each)),
    isSuccessor: counted.some((each) => unpublished.some((owed) => isMistaken(each, owed))),
  };
}

/** `FORCE_REDUNDANT` compares the numbers of replicas and of available backends. */
function isCrowded({ members }: Inventory, { partition, tablet: { replicas } }: Placed): boolean {
  const isAvailable = (member: Member | undefined): boolean =>
    member?.isAlive === true && member.isUp && !member.isDecommissioned;
  const available = countOf([...members.values()], isAvailable);
  const leaves = ({ state, backendId }: ListedReplica): boolean =>
    state === 'DECOMMISSION' || !isAvailable(members.get(backendId));
  return partition.replicationNum > 1 && replicas.length >= available && replicas.some(leaves);
}

/** The destination of an unfinished clone may have the rows, but the leader cannot know that, and may give the clone up. */
function dependsOnClone(cluster: Inventory, history: History, placed: Placed): boolean {
  const { id, replicas } = placed.tablet;
  return history.owedBy(placed).some((owed) => {
    const holders = replicas.filter(({ backendId }) => keeps(copyOn(cluster, backendId, id), owed));
    return holders.length > 0 && holders.every(({ state }) => state === 'CLONE');
  });
}

/** Damage excuses the leader only until it has given up that replica. */
function forgetKnownDamage({ damaged }: History, { tablet: { id, replicas } }: Placed): void {
  const left = new Map<number, number>();
  for (const [backendId, replicaId] of damaged.get(id) ?? []) {
    const replica = replicas.find((each) => each.backendId === backendId && each.id === (replicaId ?? each.id));
    if (replica !== undefined) left.set(backendId, replica.id);
  }
  if (left.size === 0) damaged.delete(id);
  else damaged.set(id, left);
}
