/** The commands of which the probes of several definitions are made. */

import type { Command, CreateTable } from '../scenario.ts';
import { crash, replicaOn, snapshotsOn, write } from './script.ts';

export const b1 = { backend: 'b1' } as const;
export const firstDisk = { ...b1, disk: 0 } as const;
export const replica = replicaOn('b1');
export const onT1 = { table: 't1', partitions: ['p1'] } as const;
export const firstLoad = { do: 'load', load: 'l1', ...onT1 } as const;
export const begin = { do: 'beginLoad', load: 'l1', ...onT1 } as const;
export const aWhile = { do: 'advance', seconds: 30 } as const;
/** What a disk holds shows in the load statistics, which are due once a minute. */
export const untilStatistics = { do: 'advance', seconds: 65 } as const;
export const loaded = (table: CreateTable): Command[] => [table, firstLoad];
export const crashed = (table: CreateTable): Command[] => [table, crash('b1'), aWhile];

const sharedTable = { kind: 'table', name: 't1', database: 'd1' } as const;
export const database = { do: 'createObject', object: { kind: 'database', name: 'd1' } } as const;
export const stored = [database, { do: 'createObject', object: sharedTable }] as const;
export const written = [...stored, write('l1')] as const;
export const dropped = [...stored, { do: 'dropObject', object: sharedTable }] as const;
export const snapshot = [snapshotsOn, { do: 'advance', seconds: 1_900 }] as const;
