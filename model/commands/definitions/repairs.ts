import type { History } from '../../history/history.ts';
import { partitionKey } from '../../history/keys.ts';
import type { OnPartitions } from '../../scenario.ts';
import { quoted } from '../../util/words.ts';
import type { Definitions } from '../definition.ts';
import { onPartitions, onReplica, word } from '../members.ts';
import { onT1 } from '../probes.ts';
import { markBad } from '../script.ts';
import { inFirstBucket, withFewerPartitions } from '../simpler.ts';
import { partitionsText, tabletText } from '../words.ts';

/** Commands with which an operator steers repairs. */
export const repairCommands: Definitions<'setReplicaStatus' | 'repairTable' | 'cancelRepair'> = {
  setReplicaStatus: {
    description: 'Marks a replica, as ADMIN SET REPLICA STATUS does.',
    members: { ...onReplica, status: word },
    traits: ['ownTables'],
    weight: { replication: 3, operations: 5, balancing: 3 },
    words: (command) => `mark the replica of ${tabletText(command)} on ${command.backend} as ${quoted(command.status)}`,
    simpler: inFirstBucket,
    record: ({ table, partition }, { ledger }) => ledger.statusSet.add(partitionKey(table, partition)),
    probe: (table) => [table, markBad('b1')],
  },
  repairTable: {
    description: 'Asks for the repair of partitions, or of all of a table, before others (R21).',
    members: onPartitions,
    traits: ['ownTables'],
    weight: { replication: 0, operations: 10, balancing: 0 },
    words: (command) => `ask for the repair of ${partitionsText(command)}`,
    simpler: withFewerPartitions,
    record: recordHints,
    probe: (table) => [table, { do: 'repairTable', ...onT1 }],
  },
  cancelRepair: {
    description: 'Withdraws that wish (R22).',
    members: onPartitions,
    traits: ['ownTables'],
    weight: { replication: 0, operations: 5, balancing: 0 },
    words: (command) => `cancel the repair of ${partitionsText(command)}`,
    simpler: withFewerPartitions,
    record: ({ table, partitions }, { ledger, seen }) => {
      for (const partition of partitions ?? seen.partitionsOf(table) ?? [])
        ledger.hints.delete(partitionKey(table, partition));
    },
    probe: (table) => [table, { do: 'repairTable', ...onT1 }, { do: 'cancelRepair', ...onT1 }],
  },
};

function recordHints({ table, partitions }: OnPartitions<string>, { ledger, seen, profile }: History): void {
  const { nowMs } = seen;
  for (const partition of partitions ?? seen.partitionsOf(table) ?? []) {
    const key = partitionKey(table, partition);
    const known = ledger.hints.get(key);
    // The first hint may have been dropped early, so any later one may be the one that is in force.
    const isOver = known === undefined || nowMs - known.latestMs >= profile.hintLifetimeMs;
    const given = { firstMs: isOver ? nowMs : known.firstMs, latestMs: nowMs };
    const unlistedFor = seen.needyUnlessListed(table, partition);
    ledger.hints.set(key, unlistedFor === undefined ? given : { ...given, unlistedFor });
  }
}
