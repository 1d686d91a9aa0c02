import type { History } from '../../history/history.ts';
import { placeOf } from '../../history/keys.ts';
import type { Command, OnDisk, TabletRef } from '../../scenario.ts';
import { between, count, flag, optional } from '../../util/schema.ts';
import { bytesText } from '../../util/words.ts';
import { type Definitions, momentary } from '../definition.ts';
import { name, onReplica } from '../members.ts';
import { aWhile, firstDisk, loaded, replica, untilStatistics } from '../probes.ts';
import { crash, heal } from '../script.ts';
import { inFirstBucket, lower } from '../simpler.ts';
import { tabletText } from '../words.ts';

const onDisk = { backend: name, disk: between(0, 64) };
const fills: readonly number[] = [0, 300_000_000_000, 600_000_000_000, 900_000_000_000];

/** Commands that befall replicas and disks. */
export const damageCommands: Definitions<
  'loseReplica' | 'loseVersion' | 'compact' | 'failDisk' | 'replaceDisk' | 'fillDisk'
> = {
  loseReplica: {
    description: 'Destroys the data of a replica on its disk.',
    members: {
      ...onReplica,
      leavesRuin: optional('A simulated backend reports it as unusable, and has it again after heal.', flag),
    },
    traits: [],
    isFault: true,
    weight: { replication: 3, operations: 4, balancing: 3 },
    words: (command) =>
      `${command.leavesRuin === true ? 'ruin' : 'lose'} the replica of ${tabletText(command)} on ${command.backend}`,
    mark: () => momentary('data lost'),
    simpler: inFirstBucket,
    record: (command, history) => recordLoss(history, command.backend, command),
    probe: (table) => [...loaded(table), { do: 'loseReplica', ...replica }, { do: 'readReplica', ...replica }],
  },
  loseVersion: {
    description: 'Destroys the newest version of a replica while its backend is stopped.',
    members: onReplica,
    traits: ['wholeCluster'],
    isFault: true,
    weight: 4,
    words: (command) => `lose the newest version of ${tabletText(command)} on ${command.backend}`,
    mark: () => momentary('version lost'),
    simpler: inFirstBucket,
    general: (command) => ({ ...command, do: 'loseReplica' }),
    probe: (table) => [
      ...loaded(table),
      crash('b1'),
      { do: 'loseVersion', ...replica },
      heal,
      { do: 'readReplica', ...replica },
    ],
  },
  compact: {
    description: 'Merges the versions of a replica, so that single ones can no longer be copied from it.',
    members: onReplica,
    traits: ['unseen'],
    isFault: true,
    weight: { replication: 6, operations: 1, balancing: 0 },
    words: (command) => `compact the replica of ${tabletText(command)} on ${command.backend}`,
    simpler: inFirstBucket,
    // A backend may merge what it has of committed loads as well.
    record: (tablet, { ledger, seen }) => {
      ledger.compacted.add(placeOf(tablet));
      ledger.mergedUpTo?.set(placeOf(tablet), seen.versionOf(tablet.table, tablet.partition) + ledger.waiting.size);
    },
    probe: (table) => [...loaded(table), { do: 'compact', ...replica }],
  },
  failDisk: {
    description: 'Breaks a disk of a backend, with all that it holds.',
    members: onDisk,
    traits: ['wholeCluster'],
    isFault: true,
    weight: { replication: 1, operations: 1, balancing: 1 },
    words: ({ disk, backend }) => `let disk ${disk} of ${backend} fail`,
    mark: ({ disk }) => momentary(`disk ${disk} fails`),
    simpler: onFirstDisk,
    record: ({ backend, disk }, history) => {
      history.ledger.disturbedBackends.add(backend);
      history.ledger.spoiledBytes?.set(`${backend}/${disk}`, Number.POSITIVE_INFINITY);
      // Which replicas were on that disk nobody knows, so all of the backend count.
      recordLoss(history, backend);
    },
    end: (command) => ({ ...command, do: 'replaceDisk' }),
    probe: () => [{ do: 'failDisk', ...firstDisk }, aWhile],
  },
  replaceDisk: {
    description: 'Puts a new disk in the place of a broken one.',
    members: onDisk,
    traits: ['wholeCluster'],
    isFault: true,
    weight: { replication: 2, operations: 2, balancing: 3 },
    words: ({ disk, backend }) => `replace disk ${disk} of ${backend}`,
    simpler: onFirstDisk,
    record: ({ backend, disk }, { ledger }) => ledger.spoiledBytes?.delete(`${backend}/${disk}`),
    probe: () => [{ do: 'failDisk', ...firstDisk }, aWhile, { do: 'replaceDisk', ...firstDisk }, untilStatistics],
  },
  fillDisk: {
    description: 'Lets other programs take so much of a disk.',
    members: {
      ...onDisk,
      usedBytes: count,
      isData: optional('A simulated backend reports these bytes as the data of other tables.', flag),
    },
    traits: ['wholeCluster'],
    isFault: true,
    weight: { replication: 3, operations: 1, balancing: 8 },
    words: ({ isData, usedBytes, disk, backend }) =>
      `let ${isData === true ? 'other tables' : 'others'} use ${bytesText(usedBytes)} of disk ${disk} of ${backend}`,
    simpler: (command) => [
      ...onFirstDisk(command),
      ...lower(fills, command.usedBytes).map((usedBytes) => ({ ...command, usedBytes })),
    ],
    record: ({ backend, disk, usedBytes }, { ledger }) => ledger.spoiledBytes?.set(`${backend}/${disk}`, usedBytes),
    end: (command) => ({ ...command, usedBytes: 0 }),
    probe: () => [{ do: 'fillDisk', ...firstDisk, usedBytes: 0.875 * 2 ** 40 }, untilStatistics],
  },
};

function onFirstDisk(command: Extract<Command, OnDisk<string>>): Command[] {
  return command.disk > 0 ? [{ ...command, disk: 0 }] : [];
}

function recordLoss({ ledger, seen }: History, backend: string, only?: TabletRef): void {
  for (const { tablet, id } of seen.replicasOn(backend, only)) {
    ledger.lost.add(`${placeOf(tablet)}/${backend}`);
    ledger.lostIds?.add(id);
  }
}
