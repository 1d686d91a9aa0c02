import { updateVersion } from '../../model/replication/decisions/versions.ts';
import type { LoadTransaction, Replica, State, Task } from '../../model/replication/state.ts';
import { isCommitted } from '../../model/writeQuorum/counting.ts';
import { type Mutant, withFault } from './mutant.ts';

const pullRequest = (number: number): string => `https://github.com/StarRocks/starrocks/pull/${number}`;

/** Mutants of loads that are prepared and commit later. */
export const preparedLoadMutants: readonly Mutant[] = [
  {
    name: 'prepared-without-quorum',
    clauses: ['R03'],
    expected: ['WQ-22'],
    story: 'A load is prepared as soon as one replica of each tablet has stored it.',
    rules: withFault({ checksQuorumAt: () => false }),
  },
  {
    name: 'prepared-load-not-journaled',
    clauses: ['R02'],
    expected: ['WQ-23'],
    story: 'A new leader does not know the loads that were prepared.',
    rules: withFault({ changesWithLeader: withoutPrepared }),
  },
  {
    name: 'restart-aborts-prepared-load',
    clauses: ['R02'],
    expected: ['WQ-23'],
    story: 'Prepared loads are aborted when a backend restarts.',
    rules: withFault({ changesWithRestart: withoutPrepared }),
  },
  {
    name: 'prepared-timeout-in-milliseconds',
    clauses: ['R02'],
    expected: ['WQ-23'],
    story: 'The timeout of prepared loads is taken for milliseconds.',
    rules: withFault({ preparedUntilMs: (preparedMs, timeoutMs) => preparedMs + timeoutMs / 1000 }),
  },
  {
    name: 'prepare-commits',
    clauses: ['R02'],
    expected: ['WQ-24'],
    story: 'A load is committed and published when it is prepared.',
    rules: withFault({ commitsWhenPrepared: () => true }),
  },
  {
    name: 'prepared-load-never-expires',
    clauses: ['R03'],
    expected: ['WQ-25'],
    story: 'A prepared load can be committed however long ago its timeout has passed.',
    rules: withFault({ preparedUntilMs: () => Number.POSITIVE_INFINITY }),
  },
  {
    name: 'clone-credited-with-prepared-load',
    clauses: ['R05'],
    expected: ['WQ-11'],
    story: 'A replica that a repair has made between the two phases of a load gets its version without its rows.',
    source: pullRequest(35115),
    rules: withFault({ versionsOfLatecomer: creditedIfMadeBy('REPAIR') }),
  },
  {
    name: 'move-credited-with-prepared-load',
    clauses: ['R05'],
    expected: ['WQ-11'],
    story: 'A replica that a move has made between the two phases of a load gets its version without its rows.',
    source: pullRequest(26788),
    rules: withFault({ versionsOfLatecomer: creditedIfMadeBy('BALANCE') }),
  },
  {
    name: 'running-clone-credited-with-prepared-load',
    clauses: ['R05'],
    expected: ['WQ-11'],
    story: 'A replica that is still being cloned gets the version of a prepared load as its last success.',
    source: pullRequest(58513),
    rules: withFault({
      versionsOfLatecomer: (replica, version) =>
        replica.state === 'CLONE' ? { ...replica, lastSuccessVersion: version } : undefined,
    }),
  },
  {
    name: 'new-leader-credits-clone',
    clauses: ['R05'],
    expected: ['WQ-11'],
    story: 'A new leader takes a replica that its predecessor has cloned for one that stored a prepared load.',
    rules: withFault({ versionsOfLatecomer: creditedIfMadeBy(undefined) }),
  },
];

function withoutPrepared({ loads }: State): Partial<State> {
  const isKept = (load: LoadTransaction): boolean => load.preparedMs === undefined || isCommitted(load);
  return { loads: loads.filter(isKept) };
}

function creditedIfMadeBy(type: Task['type'] | undefined) {
  return (replica: Replica, version: number, madeBy: Task['type'] | undefined) =>
    replica.state === 'NORMAL' && madeBy === type ? updateVersion(replica, version) : undefined;
}
