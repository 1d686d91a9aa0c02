/** A made-up cluster for the checks of the core promises, into which tests plant bugs. */

import type { Incident } from '../../../adapters/adapter.ts';
import { catalogIn } from '../../../extensions/simulation/replicas/audited.ts';
import { holding, threeMachines } from '../../../extensions/simulation/testing/machines.ts';
import { tabletsIn } from '../inside/catalog.ts';
import { symptomsOf } from '../inside/health.ts';
import { History } from '../inside/history.ts';
import { auditCatalog, auditTablets } from '../inside/rows.ts';
import { wrongAnswer } from '../inside/settle.ts';

/** A sound cluster whose tablet has two replicas and one load. A test plants its bug by changing the parts. */
export function sound() {
  const { machines } = threeMachines();
  const replicaOn = (id: number) => ({
    id,
    backendId: id,
    state: 'NORMAL',
    version: 2,
    lastFailedVersion: -1,
    isBad: false,
  });
  const memberOn = (nth: 0 | 1 | 2) => ({
    name: `b${nth + 1}`,
    isAlive: true,
    isDecommissioned: false,
    replicaCount: Number(nth < 2),
    isUp: true,
    copies: machines[nth].storage.tablets,
    late: [],
  });
  const [replica, member] = [replicaOn(1), memberOn(0)];
  const tablet = { id: 7, bucket: 0, replicas: [replica, replicaOn(2)] };
  const table = { id: 9, database: 'd1', name: 't1', state: 'NORMAL', group: '', writeQuorum: '' };
  const partition = {
    id: 70,
    name: 'p1',
    table,
    place: 'LIVE',
    replicationNum: 2,
    visibleVersion: 2,
    tablets: [tablet],
    shadowTablets: [],
  };
  const load = { id: 5, label: 'l1', status: 'VISIBLE', versions: [{ partitionId: 70, version: 2 }] };
  const history = new History();
  history.noteReplicas([1, 2]);
  history.noteWrite({
    transactionId: 5,
    rows: new Map([[70, [['v2']]]]),
    stored: [1, 2].map((backendId) => ({ tabletId: 7, backendId })),
  });
  for (const machine of machines.slice(0, 2)) holding(machine, 2);
  const members = [member, memberOn(1), memberOn(2)];
  const cluster = () => ({
    catalog: catalogIn(JSON.stringify({ partitions: [partition], loads: [load] })),
    members: new Map(members.map((each, nth) => [nth + 1, each])),
    tasks: [],
    ended: [],
  });
  return { machines, replica, member, members, tablet, table, partition, load, history, cluster };
}

/** Changes the parts of a sound cluster. */
export type Plant = (parts: ReturnType<typeof sound>) => unknown;

/** What the checks find once a bug is planted. */
export function findings(plant: Plant) {
  const parts = sound();
  const { history } = parts;
  const before = parts.cluster().catalog;
  history.noteCatalog(before);
  plant(parts);
  const cluster = parts.cluster();
  history.noteCatalog(cluster.catalog);
  return [
    ...auditCatalog(cluster.catalog, history, before.partitions),
    ...auditTablets(cluster, history),
    ...symptomsOf(cluster, history),
  ];
}

/** All backends lose the tablet. */
export const dropAll: Plant = ({ machines }) => machines.map(({ storage }) => storage.tablets.clear());

/** What is found if a query then has none of the rows. */
export function readEmpty(...plants: readonly Plant[]): Promise<readonly Incident[]> {
  const parts = sound();
  for (const plant of plants) plant(parts);
  const { catalog } = parts.cluster();
  parts.history.noteCatalog(catalog);
  const target = { read: async () => ({ kind: 'listed', results: [] }) as const, labelOf: () => 'l1' };
  return wrongAnswer({ target, history: parts.history }, 't1', tabletsIn(catalog));
}

/** The cluster is audited as it is now. */
export const audited: Plant = ({ cluster, history }) => {
  history.noteCatalog(cluster().catalog);
  auditTablets(cluster(), history);
};
