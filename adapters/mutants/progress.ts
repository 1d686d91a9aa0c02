import type { ReplicaFacts } from '../../model/replication/decisions/health.ts';
import { referenceRules as reference } from '../../model/replication/rules.ts';
import { type Mutant, withFault } from './mutant.ts';

function isOnDeadBackend({ backend }: ReplicaFacts): boolean {
  return backend?.alive === false;
}

/** Faults by which a cluster gets stuck, or is busy with nothing (R02, R07, R13, R14). */
export const progressMutants: readonly Mutant[] = [
  {
    name: 'only-writers-publish',
    clauses: ['R02', 'R13', 'R14'],
    expected: ['WQ-21'],
    story:
      'A committed load waits for the replicas that it was written to, also when one of them is lost, and keeps all later loads waiting.',
    source: 'https://github.com/StarRocks/starrocks/pull/49349',
    rules: withFault({ countsForPublication: (written) => written }),
  },
  {
    name: 'clones-without-committed-data',
    clauses: ['R10', 'R14'],
    expected: ['WQ-21'],
    story:
      'A clone leaves out what is committed and not visible yet, so that a load whose backend is lost never gets its quorum.',
    source: 'https://github.com/StarRocks/starrocks/issues/52769',
    rules: withFault({ clonesUpTo: ({ visibleVersion }) => visibleVersion }),
  },
  {
    name: 'successor-waits-for-load',
    clauses: ['R08', 'R14'],
    expected: ['WQ-21'],
    story: 'A lost replica gives its place to a successor only after the load that waits for just that successor.',
    rules: withFault({ forcesAtOnce: () => false }),
  },
  {
    name: 'removal-waits-for-newer-loads',
    clauses: ['R11', 'R13'],
    expected: ['SC-30'],
    story: 'A redundant replica waits until no load at all is open, which never happens while loads overlap.',
    rules: withFault({ waitsForLoad: () => true }),
  },
  {
    name: 'repaired-in-vain',
    clauses: ['R07', 'R14'],
    expected: ['SC-26'],
    story: 'A replica that lacks only what nobody has published yet is cloned again in every round of the checker.',
    source: 'https://github.com/StarRocks/starrocks/issues/8251',
    rules: withFault({
      versionToCopy: (visibleVersion) => visibleVersion,
      clonesUpTo: ({ visibleVersion }) => visibleVersion,
    }),
  },
  {
    name: 'same-replica-always-repaired',
    clauses: ['R07', 'R14'],
    expected: ['SC-28'],
    story: 'Of two lagging replicas the one with the higher version is repaired every time, and the other one never.',
    source: 'https://github.com/StarRocks/starrocks/pull/50561',
    rules: withFault({
      repairsFirst: (lagging) => lagging.toSorted((left, right) => right.version - left.version).slice(0, 1),
    }),
  },
  {
    name: 'failed-version-survives-repair',
    clauses: ['R07', 'R14'],
    expected: ['SC-24', 'SC-26', 'SC-20'],
    story: 'A clone brings all that a replica lacks, but its failed version is never cleared.',
    source: 'https://github.com/apache/doris/pull/25898',
    rules: withFault({
      updateVersions: (current, ...reported) => ({
        ...reference.updateVersions(current, ...reported),
        lastFailedVersion: current.lastFailedVersion,
      }),
    }),
  },
  {
    name: 'lagging-replica-waits-for-dead-backend',
    clauses: ['R07', 'R14'],
    expected: ['SC-31'],
    story: 'While a lost replica finds no backend, a lagging one is not repaired either, and loads stay refused.',
    source: 'https://github.com/apache/doris/issues/38528',
    rules: withFault({ catchesUpInstead: () => false }),
  },
  {
    name: 'dead-backend-awaited',
    clauses: ['R08', 'R14'],
    expected: ['SC-31'],
    story: 'The replica of a dead backend is taken for one that lags, so that its task waits for that backend.',
    rules: withFault({
      diagnose: (facts, rules) => {
        const found = reference.diagnose(facts, rules);
        const isAwaited = found.status === 'REPLICA_MISSING' && facts.replicas.some(isOnDeadBackend);
        return isAwaited ? { ...found, status: 'VERSION_INCOMPLETE' } : found;
      },
    }),
  },
  {
    name: 'dead-replica-repaired-in-place',
    clauses: ['R07', 'R08'],
    expected: ['SC-31'],
    story: 'The replica that is furthest behind gets the incremental clone, also if its backend is dead.',
    rules: withFault({ sparesDeadReplica: () => false }),
  },
  {
    name: 'failed-clone-filed-as-finished',
    clauses: ['R10', 'R11'],
    expected: ['CL-14'],
    story: 'A full clone that has failed leaves no replica, but the history calls it FINISHED.',
    rules: withFault({ hidesFailure: () => true }),
  },
  {
    name: 'move-between-disks-changes-nothing',
    clauses: ['R23'],
    expected: ['LB-25'],
    story: 'A move between two disks of a backend is FINISHED, and the replica lies where it was.',
    profile: 'starrocks-main',
    source: 'https://github.com/apache/doris/issues/47308',
    rules: withFault({ switchesPath: () => false }),
  },
  {
    name: 'only-the-last-copy-guarded',
    clauses: ['R11', 'R12'],
    expected: ['SC-27'],
    story:
      'A tablet with too many records loses a complete replica before a lagging one, as long as one complete copy is left.',
    rules: withFault({
      diagnose: (facts, rules) =>
        facts.replicas.length > facts.replicationNum
          ? { status: 'REDUNDANT', priority: 'VERY_HIGH' }
          : reference.diagnose(facts, rules),
      redundancyRank: (candidate, reasons) => reference.redundancyRank({ ...candidate, complete: true }, reasons),
    }),
  },
];
