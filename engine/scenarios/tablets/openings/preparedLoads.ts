import {
  changeLeader,
  crash,
  createTable,
  decommission,
  during,
  fault,
  heal,
  load,
  markBad,
  noBalance,
  query,
  readReplica,
  replicaOn,
  replicate,
  resumeBalance,
  setting,
  switched,
  times,
  wait,
} from '../../../../model/commands/script.ts';
import type { Profile } from '../../../../model/profile.ts';
import { preparedTimeout } from '../../../../model/replication/configItems.ts';
import type { Command } from '../../../../model/scenario.ts';
import { inTurn, oneIn, oneOf, type Random } from '../../random.ts';
import { type CommandGenerator, just } from '../../walking/generators.ts';
import { generatorOf } from '../fitting.ts';
import { addSpare, missedLoad, perhaps, restart, untilCloned, untilRepair } from './steps.ts';

const backends = ['b1', 'b2', 'b3'];
const TIMEOUT_SECONDS = 10;
/** Other loads are labelled by their place in the scenario, from 1. */
const LABEL = 'l0';

interface Stage {
  readonly profile: Profile;
  readonly replicationNum: number;
  readonly backend: string;
}

type Event = (stage: Stage) => readonly Command[];

const repair = (profile: Profile): readonly Command[] => [untilRepair(profile), untilCloned(profile)];
const grow: Event = ({ replicationNum, profile }) => [
  ...(replicationNum < backends.length ? [] : [addSpare]),
  replicate('t1', replicationNum + 1),
  ...repair(profile),
];
const elect: Event = () => [changeLeader];
const outwait: Event = () => [wait(5_000 * TIMEOUT_SECONDS)];

/** What may happen between the two phases. */
const events: readonly Event[] = [
  outwait,
  elect,
  grow,
  (stage) => [...switched('stallClones', backends), ...grow(stage)],
  ({ profile }) => [addSpare, resumeBalance, wait(2 * profile.statisticsIntervalMs), untilCloned(profile)],
  ({ backend }) => restart(backend),
  ({ replicationNum, profile }) => [replicate('t1', Math.max(1, replicationNum - 1)), ...repair(profile)],
  ({ backend, profile }) => [addSpare, decommission(backend), ...repair(profile)],
  ({ backend, profile }) => [crash(backend), wait(profile.backendDownToleranceMs), ...repair(profile)],
  ({ backend, profile }) => [markBad(backend), ...repair(profile)],
  ({ backend, profile }) => [{ do: 'loseReplica', ...replicaOn(backend) }, ...repair(profile)],
  ({ backend }) => missedLoad(backend),
  ({ backend }) => [fault('stallPublish', backend)],
  () => [{ do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ALL' }],
];

/**
 * A load is prepared on the backends b1 to b3, one or two things happen, and it is committed or aborted.
 *
 * @param turn chooses the first of those things. In its first turn nothing else disturbs the load.
 */
export function aroundPreparedLoad(turn: number, profile: Profile, random: Random): readonly CommandGenerator[] {
  const sometimes = (count: number): boolean => turn >= events.length && oneIn(random, count);
  const replicationNum = sometimes(2) ? oneOf(random, [1, 3, 3]) : 2;
  const writeQuorum = sometimes(2) ? oneOf(random, ['ONE', 'ONE', 'ALL']) : 'MAJORITY';
  const chosen = [
    inTurn(events, turn),
    ...(sometimes(2) ? [oneOf(random, events)] : []),
    ...(sometimes(3) ? [elect] : []),
  ];
  const failing = sometimes(4) ? [oneOf(random, backends)] : [];
  const script: readonly Command[] = [
    noBalance,
    ...(chosen.includes(outwait) ? [setting(preparedTimeout.name, TIMEOUT_SECONDS)] : []),
    createTable({ replicationNum, writeQuorum, buckets: sometimes(2) ? 1 : 6 }),
    load(),
    ...during('failWrites', failing, { do: 'beginLoad', load: LABEL, table: 't1', partitions: ['p1'] }),
    { do: 'prepareLoad', load: LABEL },
    query,
    ...chosen.flatMap((event) => event({ profile, replicationNum, backend: oneOf(random, backends) })),
    { do: sometimes(8) ? 'abortLoad' : 'commitLoad', load: LABEL },
    ...perhaps(random, heal),
    query,
    ...times(2, () => [readReplica(oneOf(random, backends))]),
  ];
  return script.map((command) => (command.do === 'load' ? generatorOf(command) : just(command)));
}
