import { tabletsOfTable } from '../../../model/operations/lookup.ts';
import { tabletWith } from '../../../model/replication/change.ts';
import { putTablet } from '../../../model/replication/draft.ts';
import { done } from '../../../model/replication/outcomes.ts';
import { suspect } from '../../../model/replication/shortcuts/suspects.ts';
import type { State, Tablet } from '../../../model/replication/state.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { KnownTable } from '../data/definition.ts';
import type { Reply } from '../protocol/index.ts';
import { ok, refusal } from '../replies/index.ts';
import { carryOutChange, type Session } from '../session/session.ts';
import { databaseNamed, findTable } from '../session/tables.ts';
import type { StatementOf } from '../sql/index.ts';

/** Tables that can be recovered at most; the oldest are forgotten. */
const mostDropped = 16;

/** Remembers a table that is about to be dropped. */
export function keepDropped(cluster: Cluster, { table, definition }: KnownTable): void {
  const tablets = tabletsOfTable(cluster.state, table);
  const ordinals = new Set(tablets.map(({ ordinal }) => ordinal));
  cluster.recycled.push({
    table,
    tablets,
    lost: cluster.state.lost.filter(({ ordinal }) => ordinals.has(ordinal)),
    definition,
    rows: [...cluster.rows].filter(([, { tableId }]) => tableId === table.id),
  });
  if (cluster.recycled.length > mostDropped) cluster.recycled.shift();
}

/** A tablet without the copies that were on backends or disks which are gone by now. */
function withSurvivingCopies({ backends }: State, tablet: Tablet): Tablet {
  const copies = tablet.copies.filter(({ backendId }) => {
    const path = tablet.replicas.find((replica) => replica.backendId === backendId)?.pathHash;
    const backend = backends.find(({ id }) => id === backendId);
    return backend?.disks.some((disk) => disk.online && disk.pathHash === path) === true;
  });
  return copies.length === tablet.copies.length ? tablet : tabletWith(tablet, { copies });
}

/** RECOVER TABLE: the table dropped last under that name comes back as it was; loads that it had in flight do not. */
export function recoverTable(session: Session, { table: name }: StatementOf<'recoverTable'>): Reply {
  const { cluster } = session;
  const database = databaseNamed(session, name.database);
  if (findTable(session, name) !== undefined) throw refusal(`Table '${name.table}' already exists`, 'tableExists');
  const dropped = cluster.recycled.findLast(({ table }) => table.database === database && table.name === name.table);
  if (dropped === undefined) throw refusal(`Unknown table '${name.table}'`, 'unknownTable');
  carryOutChange(session, (draft) => {
    const partitions = dropped.table.partitions.map((partition) => ({
      ...partition,
      committedVersion: partition.visibleVersion,
    }));
    draft.state.tables = [...draft.state.tables, { ...dropped.table, partitions, altering: false }];
    for (const tablet of dropped.tablets) {
      putTablet(draft, withSurvivingCopies(draft.state, tablet));
      suspect(draft, tablet.ordinal);
    }
    draft.state.lost = [...draft.state.lost, ...dropped.lost];
    return done;
  });
  cluster.definitions.set(dropped.table.id, dropped.definition);
  for (const [load, rows] of dropped.rows) cluster.rows.set(load, rows);
  cluster.recycled.splice(cluster.recycled.indexOf(dropped), 1);
  return ok;
}
