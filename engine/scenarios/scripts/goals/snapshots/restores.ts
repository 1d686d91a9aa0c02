import {
  crashFrontend,
  heal,
  restartFrontend,
  restore,
  snapshotsOn,
  wait,
  write,
} from '../../../../../model/commands/script.ts';
import type { Command, Topology } from '../../../../../model/scenario.ts';
import type { Restore, RestoredFrontend } from '../../../../../model/snapshot/commands.ts';
import type { Roles } from '../script.ts';
import { about, expecting, type Script } from '../situation.ts';
import { create, jobsFailingAt, jobUntilFile, next, oneJob } from './snapshotSteps.ts';

const restores = about('restores');
const retention = about('single-snapshot retention');

const byName = restore();
const byMeta: Restore = { do: 'restore', source: { from: 'meta', trailingSlashes: 1 } };
/** A release looks for what it can erase every 30 s, and for versions that it can vacuum more often. */
const untilErased = wait(35_000);

const t2 = { kind: 'table', name: 't2', database: 'd1' } as const;
const t4 = { ...t2, name: 't4' } as const;
const d2 = { kind: 'database', name: 'd2' } as const;

/** Nothing runs there. */
const frontends: readonly RestoredFrontend[] = [{ host: '127.0.1.2' }, { host: '127.0.1.3', type: 'observer' }];

/** Four tables with a row each, in two databases. */
const tables: readonly Command[] = [
  ...create({ kind: 'database', name: 'd1' }, { ...t2, name: 't1' }, t2, d2, { ...t2, name: 't3', database: 'd2' }, t4),
  ...['t1', 't2', 't3', 't4'].map((table) => write(`first_${table}`, table)),
];

/** After a snapshot, one table gets a new version, one is dropped, one is truncated before that, and one goes with its database. */
function losses(load: string): readonly Command[] {
  return [
    write(load, 't1'),
    { do: 'dropObject', object: t2 },
    { do: 'dropObject', object: t4, truncatedFirst: true },
    { do: 'dropObject', object: d2 },
  ];
}

/** What is replaced or dropped after the first snapshot of a cluster, or after a later one, comes back with a restore. */
export function protectedData(): Script {
  return [
    ...tables,
    ...create({ kind: 'view', name: 'w1', database: 'd1' }, { kind: 'user', name: 'u1' }, { kind: 'role', name: 'r1' }),
    ...create({ kind: 'grant', user: 'u1', table: 't1' }, { kind: 'resourceGroup', name: 'g1' }),
    snapshotsOn,
    ...oneJob,
    ...losses('l4'),
    untilErased,
    expecting(
      [
        retention('the first snapshot keeps what is dropped or replaced', 'SN-19'),
        restores('a snapshot is restored by its path', ['RS-1', 'RS-2', 'RS-8', 'RS-10', 'RS-11', 'RS-12']),
      ],
      byName,
    ),
    write('l5', 't1'),
    expecting(restores('the same snapshot is restored by the folder meta', ['RS-4', 'RS-13']), byMeta),
    write('l6', 't1'),
    expecting(restores('snapshots go on after a restore', 'RS-9'), ...oneJob),
    // The next snapshot is older than these losses though it ends after them, and jobs that fail do not replace it.
    ...jobUntilFile(2),
    ...losses('l7'),
    heal,
    next,
    ...jobsFailingAt(1, 1),
    untilErased,
    expecting(
      [
        retention('a later snapshot keeps what is dropped or replaced', 'SN-19'),
        restores('a snapshot of a restored cluster is restored with other nodes', ['RS-11', 'RS-18']),
      ],
      { ...byName, computeNodes: ['cn2', 'cn3'], frontends },
    ),
    write('l8', 't1'),
    expecting(restores('a restored cluster is started again', 'SJ-15'), crashFrontend, restartFrontend),
  ];
}

/** A damaged snapshot is not restored, and its copy is, also after a try that was broken off. */
export function disaster(_: Roles, { sharedData }: Topology): Script {
  const names = (sharedData?.volumes ?? []).map(({ name }) => name);
  const placesBelow = (folder: string) => names.map((name, nth) => ({ name, location: `${folder}/volume${nth + 1}` }));
  const copiesTo = (folder: string): readonly Command[] =>
    placesBelow(folder).map(({ name: volume, location }) => ({ do: 'copyVolume', volume, location }));
  const elsewhere = (folder: string): Restore => ({
    ...byName,
    source: { from: 'snapshot', job: 1 },
    volumes: placesBelow(folder),
  });
  const [first, second] = ['s3://lake/first-copy', 's3://lake/second-copy'];
  return [
    ...create({ kind: 'database', name: 'd1' }),
    ...names.flatMap((volume, nth) => [
      ...create({ ...t2, name: `t${nth + 1}`, volume }),
      write(`l${nth + 1}`, `t${nth + 1}`),
    ]),
    snapshotsOn,
    ...oneJob,
    ...copiesTo(first),
    expecting(restores('a copy is restored at another location', ['RS-12', 'RS-14']), elsewhere(first)),
    ...copiesTo(second),
    write('later', 't1'),
    expecting(
      restores('a restore is broken off and begun again', 'RS-19'),
      { ...elsewhere(second), killedAfter: 3 },
      elsewhere(second),
    ),
    { do: 'damageSnapshot', job: 1, part: 'VERSION', how: 'remove' },
    expecting(restores('a damaged snapshot is refused', 'RS-6'), byName),
  ];
}
