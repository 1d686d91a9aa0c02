import type { Evidence } from '../evidence/evidence.ts';
import type { SeenTablet } from '../evidence/tablets.ts';
import type { Remedy } from '../problem.ts';
import { diskReturn, stepOf } from '../remedies.ts';

/** For data of which no complete copy is left. No rule of the cluster brings it back. */
const lastResorts: readonly Remedy[] = [
  [
    {
      act: 'other',
      text: 'restore the partition from a backup, or load it anew from its source',
      risk: 'Rows that the backup or the source does not have are lost.',
    },
  ],
  [
    {
      act: 'other',
      text: 'give up the data of the partition, so that the rest of the table can be read',
      statements: ['TRUNCATE TABLE <table> PARTITION (<partition>)'],
      risk: 'All rows of the partition are lost. List the replicas once more right before.',
    },
  ],
];

/**
 * For tablets that the model cannot cure. A frontend knows only what was reported last, so a copy may still lie on a disk or a backend
 * that is away. Its next report would clear the mark of a bad replica.
 */
export function remediesForLost(evidence: Evidence, tablets: readonly SeenTablet[]): readonly Remedy[] {
  const { backends, disks, hasAllBackends } = evidence;
  const replicas = tablets.flatMap((tablet) => tablet.replicas);
  const holders = new Set(replicas.map(({ backendId }) => backendId));
  const offline = disks.filter(
    ({ isOnline, backendId }) => !isOnline && (backendId === undefined || holders.has(backendId)),
  );
  const dead = backends.filter(({ alive }) => !alive).map(({ id }) => id);
  const isDropped = hasAllBackends && [...holders].some((id) => !backends.some((backend) => backend.id === id));
  const ways = [
    offline.length > 0 && diskReturn(offline).text,
    dead.length > 0 &&
      `${stepOf(evidence, { act: 'start backends', backends: dead }, []).text}, in case a better copy lies there`,
    isDropped &&
      'if a backend that was dropped still has its files, copy them to a safe place and add it again; otherwise load the data into a new table, from a backup or its source',
  ].filter((text) => text !== false);
  if (ways.length > 0) return [ways.map((text) => ({ act: 'other', text }))];
  const marked = tablets.filter((tablet) => tablet.replicas.some(({ setBadForce }) => setBadForce));
  if (marked.length === 0) return lastResorts;
  return [
    [
      stepOf(evidence, { act: 'mark as ok', backends: [] }, marked),
      { act: 'other', text: 'see what is still wrong then' },
    ],
  ];
}
