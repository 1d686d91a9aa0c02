import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Match } from '../expectation.ts';
import { anyOf, type Rule, sets, some } from './rule.ts';

/** No view says which disk holds a replica, or whether a system counts a broken one. */
function blursStatistics(command: Command, { topology }: Scenario): boolean {
  const hasSsd = topology.backends.some(({ disks }) => disks.some(({ medium }) => medium !== 'HDD'));
  const asksForSsd = command.do === 'createTable' && command.medium === 'SSD';
  return hasSsd || asksForSsd || anyOf('failDisk', 'dropTable')(command) || sets(/high_water/)(command);
}

/** More than the rounding of a number that is printed. */
const tolerance = (value: number): Match => ({ not: { min: value - 0.01, max: value + 0.01 } });

/** The rules about load statistics. */
export const ofStatistics: readonly Rule[] = [
  [
    'LB-23',
    'the statistics show room that the disks do not have',
    'statistics',
    { restMs: { min: 300_000 }, Available: true, extraRoom: { min: 0.01 } },
    anyOf('failDisk'),
  ],
  [
    'LB-6',
    'a backend with clearly more load has no higher score',
    'statistics',
    { Available: true, ReplCoeff: { min: 0.25 }, underrated: some },
  ],
  ['LB-20', 'the coefficients do not sum to 1', 'statistics', { coefficients: tolerance(1) }, blursStatistics],
  [
    'LB-20',
    'the coefficient of the capacity is off its curve',
    'statistics',
    // A system may declare another mark from which it is 1.
    { offCurve: tolerance(0), CapCoeff: { max: 0.99 } },
    blursStatistics,
  ],
  [
    'LB-17',
    'the statistics count other replicas than there are',
    'statistics',
    { restMs: { min: 300_000 }, Available: true, ReplicaNum: { unlike: 'replicas' } },
    blursStatistics,
  ],
];
