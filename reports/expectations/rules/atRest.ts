import { isDeepStrictEqual } from 'node:util';
import { plainDisk } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Pattern } from '../expectation.ts';
import { anyOf, type Rule, some } from './rule.ts';

/** Numbers of replicas say what can be moved only while all tablets weigh alike, all disks are alike, and nothing is lost for good. */
function blursBalance(command: Command, { topology, commands }: Scenario): boolean {
  const [table, ...others] = commands.filter((each) => each.do === 'createTable');
  const plain = { ...plainDisk, medium: table?.medium ?? plainDisk.medium };
  const isPlain = topology.backends.every(({ disks }) => isDeepStrictEqual(disks, [plain]));
  if (!isPlain || others.length > 0) return true;
  if (command.do === 'load') return command.partitions.length !== table?.partitions.length;
  const faults = anyOf(
    'crashBackend',
    'restartBackend',
    'failWrites',
    'failClones',
    'stallClones',
    'changeLeader',
    'heal',
  );
  return !faults(command) && !anyOf('createTable', 'query', 'advance', 'addBackend')(command);
}

/** A tablet that has a source, and enough backends for its replicas. */
const repairable: Pattern = { healthy: some, homes: { not: { below: 'replicationNum' } } };

/** These hold once all faults have long been over. */
export const ofRest: readonly Rule[] = [
  ['SC-24', 'a tablet was not repaired', 'tablets', { ...repairable, staying: { below: 'replicationNum' } }],
  [
    'SC-24',
    'a tablet keeps a replica too many',
    'tablets',
    { ...repairable, moves: 0, replicas: { above: 'replicationNum' } },
  ],
  [
    'LB-19',
    'the load is clearly uneven, and nothing is moved',
    'statistics',
    { Available: true, Class: 'HIGH', takers: some, work: 0 },
    blursBalance,
  ],
];
