import { inTurn, type Random } from '../../../engine/scenarios/random.ts';
import { disturbances, settings, switched } from '../../../engine/scenarios/swarm/disturbances.ts';
import { Stage } from '../../../engine/scenarios/swarm/stage.ts';
import { scenarioOn } from '../../../engine/scenarios/swarm/swarm.ts';
import type { WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';

type Script = (stage: Stage) => readonly Command[];

const crash: Command = { do: 'crashBackend', backend: 'b1' };
const restart: Command = { do: 'restartBackend', backend: 'b1' };

/** Each statement that counts backends, while one is healthy, leaving, or dead. */
const statements: Script = (stage) => {
  const { table, creation } = stage;
  const all: readonly Command[] = [
    ...[5, 4, 3].map((replicationNum): Command => ({ do: 'alterReplicationNum', table, replicationNum })),
    { ...creation, table: 't2', replicationNum: 4, buckets: 1 },
    { do: 'dropTable', table: 't2' },
    ...['b2', 'b1'].flatMap((backend): Command[] => [
      { do: 'decommissionBackend', backend },
      { do: 'cancelDecommission', backend },
    ]),
  ];
  return [...all, { do: 'decommissionBackend', backend: 'b1' }, ...all, crash, stage.wait(7), ...all];
};

/** All settings at their lowest and then at their highest, each time with repairs to do. */
const extremes: Script = (stage) =>
  [0, -1].flatMap((place) => [
    ...settings.map(([name, ...values]): Command => ({ do: 'setConfig', name, value: values.at(place) ?? '' })),
    stage.wait(2),
    ...disturbances.lag(stage)[0],
    stage.wait(25),
  ]);

/** A clone begins before or after the commit of a load, and ends while only so many backends publish. */
function overlap(begin: 'before' | 'after', publishing: number): Script {
  return (stage) => {
    // With one tablet, the destination takes no part in the load.
    const table = 't2';
    const load = { ...stage.load('beginLoad'), table };
    const commit: Command = { do: 'commitLoad', load: load.load };
    const clone: Command[] = [{ do: 'alterReplicationNum', table, replicationNum: 4 }, stage.wait(5)];
    const [hold, publish] = switched('stallPublish', stage.backends.slice(publishing));
    const race = begin === 'before' ? [...clone, commit] : [commit, ...clone];
    const end = [stage.wait(4), ...publish, stage.wait(1), stage.wait(12)];
    return [{ ...stage.creation, table, buckets: 1 }, ...hold, load, ...race, ...end];
  };
}

/** A load under each quorum, while one and then two replicas lack it. Each has its own table, so that none waits for another. */
function quorums(fault: (backend: string) => Command): Script {
  return (stage) => {
    const rounds = ['b1', 'b2'].map((backend, round) => ({
      backend,
      tables: ['ONE', 'MAJORITY', 'ALL'].map((writeQuorum, nth) => ({
        ...stage.creation,
        table: `t${2 + 3 * round + nth}`,
        writeQuorum,
        buckets: 2,
      })),
    }));
    const loads = rounds.flatMap(({ backend, tables }) => [
      fault(backend),
      stage.wait(7),
      ...tables.map(({ table }) => ({ ...stage.load('load'), table })),
    ]);
    return [...rounds.flatMap(({ tables }) => tables), ...loads, { do: 'heal' }, stage.wait(12)];
  };
}

/** Each statement and its reverse, with a new leader after each. The waits make one start from the journal, and one from an image. */
const journaled: Script = (stage) => {
  // Of two tablets, any backend has at least one.
  const mark = (status: 'bad' | 'ok') =>
    [0, 1].map((bucket): Command => ({ do: 'setReplicaStatus', ...stage.tablet(), bucket, backend: 'b2', status }));
  const { table } = stage;
  const leaders: Command[] = [{ do: 'changeLeader' }, stage.wait(1), { do: 'changeLeader' }];
  const altered = (writeQuorum: string, replicationNum: number): Command[] => [
    { do: 'alterWriteQuorum', table, writeQuorum },
    { do: 'alterReplicationNum', table, replicationNum },
  ];
  const done: Command[] = [...altered('ONE', 2), { do: 'decommissionBackend', backend: 'b1' }, ...mark('bad')];
  const undone: Command[] = [...mark('ok'), { do: 'cancelDecommission', backend: 'b1' }, ...altered('MAJORITY', 3)];
  return [...done, ...undone, ...leaders, ...done, ...leaders, ...undone, ...leaders];
};

/** A backend misses a drop, of which the next leader knows nothing. What it then reports goes after two minutes. */
const orphans: Script = (stage) => [
  { ...stage.creation, table: 't2' },
  ...[crash, stage.wait(7)],
  { do: 'dropTable', table: 't2' },
  { do: 'changeLeader' },
  ...[restart, stage.wait(100), stage.wait(40)],
];

const scripts: readonly Script[] = [
  statements,
  quorums((backend) => ({ do: 'stallPublish', backend, on: true })),
  journaled,
  extremes,
  overlap('after', 0),
  quorums((backend) => ({ do: 'crashBackend', backend })),
  orphans,
  overlap('before', 2),
];

/** How many scenarios combine values. */
export const combinationCount = scripts.length;

/** The nth scenario that combines values, from 0. These take no branch of their own, so coverage does not lead to them. */
export function combination(nth: number, options: WalkOptions, random: Random): Scenario {
  const creation = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 4 } as const;
  const stage = new Stage(plainCluster(4), creation, random);
  return scenarioOn(stage, [creation, stage.load('load'), ...inTurn(scripts, nth)(stage)], options);
}
